//! The usual actions in the card of a server.

use yew::prelude::*;

use super::ActionTexts;
use crate::raft::NodeId;
use crate::ui::frame::page::Page;
use crate::ui::session::view::RoleView;
use crate::ui::views::operations::form::OperationKind;
use crate::ui::widgets::icon::{self, icon};
use crate::ui::widgets::menu::Item;
use crate::ui::widgets::popover::{Dropdown, menu_panel};

impl Page {
    pub(in crate::ui::frame) fn server_actions(&self, id: NodeId) -> Html {
        let (menus, texts) = (self.menus(), ActionTexts::new(self.lang));
        let Some(node) = self.view.nodes.iter().find(|node| node.id == id) else {
            return Html::default();
        };
        let write = self.operation.send(OperationKind::Write, Some(id));
        let items = match node.role {
            RoleView::Down => vec![menus.crash(node), menus.wipe(id)],
            _ => vec![
                menus.crash(node),
                menus.pause(node),
                menus.isolate(id),
                Item::new(texts.write_here(), write),
            ],
        };
        // The server in the name tells *Pause* from the run's button.
        let button = |item: Item| {
            let onclick = item.barred.is_none().then(|| item.on_pick.reform(|_| ()));
            html! {
                <button type="button" aria-label={format!("{}: {id}", item.label)}
                    aria-disabled={item.barred.as_ref().map(|_| "true")} title={item.barred} {onclick}>
                    { item.label.clone() }
                </button>
            }
        };
        let on_select = self.selecting.on_select.clone();
        let panel = menu_panel(id.to_string(), move || {
            menus.of_server(id, true, &on_select)
        });
        html! {
            <div class="buttons">
                <>{ for items.into_iter().map(button) }</>
                <Dropdown id="server-menu" label={format!("{}: {id}", texts.more())} {panel}>
                    { texts.more() }{ icon(icon::DOWN) }
                </Dropdown>
            </div>
        }
    }
}
