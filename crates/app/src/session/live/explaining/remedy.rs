//! Chooses the one action that the headline offers.

use crate::session::live::open_run::OpenRun;
use crate::session::live::telling::remedy::Remedy;

impl OpenRun {
    /// Before the script's last step, an action would start a branch, so none is offered.
    pub(crate) fn remedy(&self) -> Option<Remedy> {
        let stated = self.stated_situation()?;
        if self.run().has_later_steps() {
            return None;
        }
        let Some(leader) = stated.situation.leader() else {
            return stated.remedy;
        };

        let world = self.run().world();
        if let Some(request) = stated.situation.write_to_retry() {
            let place = world
                .sender(request)?
                .place()
                .or(world.named_server_of(request));
            if place.is_none_or(|place| world.connects(place, leader)) {
                return Some(Remedy::Retry(request));
            }
        }

        let clients = self.client_views()?;
        let chosen = clients.iter().find(|client| client.is_chosen)?;
        let reaches = |beside| world.connects(beside, leader);
        let other = clients.iter().find(|client| reaches(client.beside));
        (!reaches(chosen.beside)).then(|| {
            other.map_or(Remedy::Heal, |other| {
                Remedy::WriteAs(other.beside, other.letter)
            })
        })
    }
}
