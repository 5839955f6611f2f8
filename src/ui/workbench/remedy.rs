//! The button beside the headline of a stuck cluster.

use flotilla_app::session::Remedy;
use flotilla_raft::NodeId;
use flotilla_simulator::sim::ClientLetter;
use flotilla_text::i18n::catalogue;
use yew::prelude::*;

use super::Workbench;
use super::actions::ActionTexts;
use crate::ui::views::operations::form::OperationKind;
use crate::ui::widgets::button::button;
use crate::ui::widgets::hooks::{CLUSTER, focus_new};

catalogue! {
    /// Buttons. Keep them short.
    RemedyTexts {
        resume(server: NodeId): "Resume {server}";
        mend_disk(server: NodeId): "Mend the disk of {server}";
        heal: "Heal the network";
        retry: "Retry";
        write_as(letter: ClientLetter): "Write as client {letter}";
    }
}

impl Workbench {
    /// `None` unless the headline offers a remedy.
    pub(super) fn remedy_name(&self) -> Option<String> {
        let texts = RemedyTexts::new(self.lang);
        let remedy = self.view.remedy.filter(|_| self.arrangement.cut.is_none());
        Some(match remedy? {
            Remedy::Restart(id) => ActionTexts::new(self.lang).restart(id),
            Remedy::Resume(id) => texts.resume(id),
            Remedy::MendDisk(id) => texts.mend_disk(id),
            Remedy::Heal => texts.heal().to_owned(),
            Remedy::Retry(_) => texts.retry().to_owned(),
            Remedy::WriteAs(_, letter) => texts.write_as(letter),
        })
    }

    pub(super) fn remedy(&self) -> Option<Html> {
        let (remedy, name) = self.view.remedy.zip(self.remedy_name())?;
        let on_act = self.on_act.clone();
        let form = self.operation.clone();
        let onclick = Callback::from(move |_| {
            // The button goes, and must not take the focus with it.
            focus_new(CLUSTER.to_owned());
            on_act.emit(remedy.act());
            if let Remedy::WriteAs(..) = remedy {
                form.submit(OperationKind::Write, None);
            }
        });
        Some(button("remedy", &name, onclick))
    }
}
