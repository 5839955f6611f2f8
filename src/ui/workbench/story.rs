//! The tab *Story*, and the button that leads to it.

use flotilla_app::details::STORY;
use flotilla_app::what_if::{RunChange, WhatIfMsg};
use flotilla_app::{Msg, StoryMsg};
use yew::prelude::*;

use super::Workbench;
use crate::ui::browser::AppHandle;
use crate::ui::views::story::texts::StoryTexts;
use crate::ui::views::story::{RowRequest, StoryList};
use crate::ui::widgets::button::button;
use crate::ui::widgets::checkbox::checkbox;

#[hook]
pub(super) fn use_row_requests(app: &AppHandle) -> Callback<RowRequest> {
    use_callback(app.clone(), |request, app| {
        app.send(match request {
            RowRequest::Why(button, act) => Msg::AskWhy(button, act),
            RowRequest::WhatIfNot(step) => {
                Msg::WhatIf(WhatIfMsg::Ask(Some(RunChange::Without(step))))
            }
        })
    })
}

impl Workbench {
    pub(super) fn story(&self) -> Html {
        let texts = StoryTexts::new(self.lang);
        let shows_every_event = self.app.state().details().shows_every_event;
        let on_switch = self
            .app
            .on(|is_on| Msg::Story(StoryMsg::ShowEveryEvent(is_on)));

        html! {
            <section class="panel panel-story column-fills" aria-label={texts.title()}>
                if shows_every_event {
                    { self.events() }
                } else {
                    <StoryList key={format!("{:?} {:?}", self.run.id, self.still.0)} session={self.session.clone()}
                        story={self.session.story()} is_playing={self.run.playing} offers_what_if={self.is_lab()}
                        on_request={&self.on_row_request} />
                }
                <div class="story-foot row apart">
                    { checkbox(texts.every_event(), shows_every_event, &on_switch) }
                    if !shows_every_event { { button("link", texts.copy(), self.app.on(|_| Msg::Story(StoryMsg::Copy))) } }
                </div>
            </section>
        }
    }

    pub(super) fn story_button(&self) -> Html {
        let texts = StoryTexts::new(self.lang);
        let onclick = self.app.on(|_| Msg::OpenTab(STORY));

        html! {
            <p class="story-opener">
                <button type="button" title={texts.open()} aria-label={texts.open()} {onclick}><span>{ texts.title() }</span></button>
            </p>
        }
    }
}
