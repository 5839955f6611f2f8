//! The tab *Story*.

use std::rc::Rc;

use flotilla_app::by_address::ByAddress;
use flotilla_app::what_if::{RunChange, WhatIfMsg};
use flotilla_app::{Msg, StoryMsg};
use yew::prelude::*;

use super::context::RunContext;
use crate::ui::views::events::Events;
use crate::ui::views::story::texts::StoryTexts;
use crate::ui::views::story::{RowRequest, StoryList};
use crate::ui::widgets::button::button;
use crate::ui::widgets::checkbox::checkbox;

#[derive(Clone)]
pub(crate) struct StoryPart {
    context: Rc<RunContext>,
    on_row_request: Callback<RowRequest>,
}

#[hook]
pub(super) fn use_story(context: &Rc<RunContext>) -> StoryPart {
    let on_row_request = use_callback(context.app.clone(), |request, app| {
        app.send(match request {
            RowRequest::Why(button, act) => Msg::AskWhy(button, act),
            RowRequest::WhatIfNot(step) => {
                Msg::WhatIf(WhatIfMsg::Ask(Some(RunChange::Without(step))))
            }
        })
    });
    StoryPart {
        context: context.clone(),
        on_row_request,
    }
}

impl StoryPart {
    pub(super) fn tab(&self) -> Html {
        let context = &self.context;
        let texts = StoryTexts::new(context.lang);
        let shows_every_event = context.app.state().details().shows_every_event;
        // A tap on a row makes the sheet of a phone low.
        let is_low = context.has_phone_sheets() && !context.has_tall_sheet();
        let on_switch = context
            .app
            .on(|is_on| Msg::Story(StoryMsg::ShowEveryEvent(is_on)));

        html! {
            <section class="panel panel-story column-fills" aria-label={texts.title()}>
                if shows_every_event {
                    { events(context) }
                } else {
                    <StoryList key={format!("{:?} {:?}", context.run.id, context.moment.0)} session={context.session.clone()}
                        story={context.session.story()} is_playing={context.run.playing} offers_what_if={context.is_lab()}
                        keeps_current_in_sight={is_low && !context.run.playing} on_request={&self.on_row_request} />
                }
                <div class="story-foot row apart">
                    { checkbox(texts.every_event(), shows_every_event, &on_switch) }
                    if !shows_every_event { { button("link", texts.copy(), context.app.on(|_| Msg::Story(StoryMsg::Copy))) } }
                </div>
            </section>
        }
    }
}

pub(crate) fn events(context: &RunContext) -> Html {
    html! {
        <Events log={ByAddress::new(&context.session.events())} end={context.view.lines} nodes={context.node_ids()} />
    }
}
