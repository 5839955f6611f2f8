//! The card beside the stage. It explains the selected server, entry, message or operation, and has the usual actions
//! on it.

use yew::prelude::*;

use super::actions::ActionTexts;
use super::details::INSPECTOR;
use super::page::Page;
use crate::raft::NodeId;
use crate::ui::session::selection::Selection;
use crate::ui::session::view::RoleView;
use crate::ui::views::inspector::subject::{gone, title};
use crate::ui::views::inspector::texts::InspectorTexts;
use crate::ui::views::operations::form::OperationKind;
use crate::ui::widgets::hooks::{CLUSTER, focus};
use crate::ui::widgets::icon::{self, icon};
use crate::ui::widgets::menu::Item;
use crate::ui::widgets::popover::{Dropdown, menu_panel};
use crate::ui::widgets::text::sentence;

impl Page {
    pub(super) fn card(&self, selection: Selection) -> Html {
        let (session, lang) = (&self.session, self.lang);
        let texts = InspectorTexts::new(lang);
        let why = session.why(selection.into());
        // An inspection costs more than a reason. It names a message, and finds the fate of what is gone.
        let inspected = (why.is_none() || selection.message().is_some())
            .then(|| session.inspect(selection.into()));
        let name = title(
            selection,
            inspected.as_ref().and_then(|it| it.inspection.as_ref()),
            lang,
        );
        let explanation = (why.map(|why| sentence(why.sentence(lang))))
            .or(inspected.map(|it| gone(selection, &it, texts)));
        // While time runs, screen readers do not read every change.
        let live = if self.run.playing { "off" } else { "polite" };
        let unselect = self.selecting.on_select.reform(|_| {
            // The focused button is about to disappear.
            focus(&[CLUSTER]);
            None
        });
        let actions = match selection {
            _ if self.run.is_trace => None,
            Selection::Node(id) => self.server_actions(id),
            Selection::Message(id) => Some(
                self.menus()
                    .of_message(id)
                    .into_iter()
                    .map(|item| button(item, &name))
                    .collect(),
            ),
            _ => None,
        };
        html! {
            <section class="caption" aria-label={name.clone()}>
                <h2>{ name }</h2>
                <button type="button" class="quiet caption-inspect"
                    onclick={self.arrangement.details.on_tab.reform(|_| INSPECTOR)}>{ texts.inspect() }</button>
                <button type="button" class="quiet icon-button" aria-label={texts.unselect()} title={texts.unselect()}
                    onclick={unselect}>{ "✕" }</button>
                <p class="caption-said" aria-live={live} aria-label={texts.caption()} role="group" tabindex="0">{ for explanation }</p>
                if let Some(actions) = actions { <div class="buttons">{ actions }</div> }
            </section>
        }
    }

    fn server_actions(&self, id: NodeId) -> Option<Html> {
        let (menus, texts, name) = (self.menus(), ActionTexts::new(self.lang), id.to_string());
        let node = self.view.nodes.iter().find(|node| node.id == id)?;
        let write = Item::new(
            texts.write_here(),
            self.operation.send(OperationKind::Write, Some(id)),
        );
        let items = match node.role {
            RoleView::Down => vec![menus.crash(node), menus.wipe(id)],
            _ => vec![
                menus.crash(node),
                menus.pause(node),
                menus.isolate(id),
                write,
            ],
        };
        let on_select = self.selecting.on_select.clone();
        let panel = menu_panel(name.clone(), move || menus.of_server(id, true, &on_select));
        Some(html! {
            <>
                <>{ for items.into_iter().map(|item| button(item, &name)) }</>
                <Dropdown id="server-menu" label={format!("{}: {id}", texts.more())} {panel}>
                    { texts.more() }{ icon(icon::DOWN) }
                </Dropdown>
            </>
        })
    }
}

/// The subject in the name tells *Pause* from the run's button.
fn button(item: Item, subject: &str) -> Html {
    let onclick = item.barred.is_none().then(|| item.on_pick.reform(|_| ()));
    html! {
        <button type="button" aria-label={format!("{}: {subject}", item.label)}
            aria-disabled={item.barred.as_ref().map(|_| "true")} title={item.barred} {onclick}>
            { item.label.clone() }
        </button>
    }
}
