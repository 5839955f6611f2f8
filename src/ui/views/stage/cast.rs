//! Decides which clients the stage has, whether they have a proxy, and in which order they choose their stands.

use flotilla_app::session::view::{CLIENTS_MAX, Scene, SceneLink};
use flotilla_raft::{NodeId, NodeSet};
use flotilla_simulator::scenario::lesson::PicturePart;

use super::layout::{Layout, PHONE_WIDTH, StageRoom};
use super::sizes::ClientLook;
use super::stands::StandOwner;

/// The lab's clients, the clients of a script, and the proxy.
pub(super) const STANDS_MAX: usize = CLIENTS_MAX + 2;

/// The least width of a stage that keeps a column free at the left, and the width of that column at text size 1: for a client,
/// and for a client with the proxy beside it.
const CLIENT_COLUMN: (f64, f64) = (620.0, 7.0);
const PROXY_COLUMN: (f64, f64) = (700.0, 16.5);
/// At text size 1: the distance of a client's seat from the left edge, that of a proxy beside its client, and the distance
/// between two rows of seats.
const SEAT_INSET: f64 = 6.0;
const PROXY_INSET: f64 = 16.0;
const ROW: f64 = 7.5;

/// Everything about the clients on which the layout depends.
#[derive(Clone, PartialEq)]
pub(super) struct ClientCast {
    pub look: ClientLook,
    /// The servers of the lab's clients, in the order of their letters.
    places: Vec<NodeId>,
    /// `true` if the first client has a seat at the left, even while it has left it.
    has_seat: bool,
    /// The first client keeps its seat until a link breaks. It then stands on the bank of its server.
    is_seated: bool,
    has_script: bool,
    proxy: Option<ProxyUser>,
}

#[derive(Clone, Copy, PartialEq)]
enum ProxyUser {
    FirstClient,
    ScriptOnly,
}

impl ClientCast {
    pub fn of(scene: &Scene, groups: &[NodeSet], room: StageRoom) -> Self {
        let look = look(scene, room);
        let client = scene.client.as_ref().filter(|_| look != ClientLook::Hidden);
        let is_whole = groups.len() <= 1 && !scene.links.iter().any(SceneLink::is_broken);
        let proxy = client.and_then(|client| client.proxy).map(|proxy| {
            if proxy.serves_first_client {
                ProxyUser::FirstClient
            } else {
                ProxyUser::ScriptOnly
            }
        });

        let places = Vec::from_iter(scene.placed_clients().iter().map(|client| client.beside));
        let has_seat = scene.seats_client || proxy == Some(ProxyUser::FirstClient);
        // Before its first request, the client has no bank. It keeps its seat unless a river needs the room.
        let has_no_bank = places.is_empty() && (groups.len() <= 1 || proxy.is_some());
        Self {
            look,
            is_seated: has_seat && client.is_some() && (is_whole || has_no_bank),
            places,
            has_seat,
            has_script: look != ClientLook::TwoLines
                && client.is_some_and(|client| client.has_placeless),
            proxy,
        }
    }

    /// The width of the free column at text size 1. A narrow stage has a client's column for the proxy, which would otherwise
    /// stand among the servers. On a phone, that would cost more than three servers their labels.
    pub fn column(&self, room: StageRoom, servers: usize) -> f64 {
        let width = room.size.0 / room.scale.unwrap_or(1.0);
        let has_client = self.has_seat || self.has_script;
        match self.proxy {
            Some(_) if width >= PROXY_COLUMN.0 => PROXY_COLUMN.1,
            Some(_) if room.size.0 >= PHONE_WIDTH || servers <= 3 => CLIENT_COLUMN.1,
            None if has_client && width >= CLIENT_COLUMN.0 => CLIENT_COLUMN.1,
            Some(_) | None => 0.0,
        }
    }

    /// The same beside regions. Only the clients of a script stand outside them.
    pub fn column_beside_regions(&self, room: StageRoom) -> f64 {
        if self.has_script && room.size.0 >= PHONE_WIDTH {
            CLIENT_COLUMN.1
        } else {
            0.0
        }
    }
}

fn look(scene: &Scene, room: StageRoom) -> ClientLook {
    let client = scene.client.as_ref();
    let Some(client) = client.filter(|_| !scene.hidden.has(PicturePart::Client)) else {
        return ClientLook::Hidden;
    };

    // The buttons *Time out* stand where the lowest labels would go.
    let is_foot_free = !scene.servers.iter().any(|server| server.offers_timeout);
    if !scene.is_free && client.has_placeless {
        ClientLook::TwoLines
    } else if scene.is_free && is_foot_free && room.size.0 < PHONE_WIDTH * room.scale.unwrap_or(1.0)
    {
        ClientLook::Cards
    } else {
        ClientLook::Stands
    }
}

impl Layout {
    /// Gives everyone a stand. The proxy needs the way to the servers, so it chooses before its clients.
    pub fn with_cast(mut self, cast: &ClientCast, column: f64) -> Self {
        let is_wide = column >= PROXY_COLUMN.1;
        let proxy_inset = if is_wide { PROXY_INSET } else { SEAT_INSET };
        let mut places = cast.places.iter().copied();

        if !self.regions.is_empty() {
            if cast.has_seat && cast.look != ClientLook::Hidden {
                let place = places.next();
                if cast.proxy == Some(ProxyUser::FirstClient) {
                    self.stand_in_region(StandOwner::Proxy, place);
                }
                self.stand_in_region(StandOwner::Client(place), place);
            }
            for beside in places.by_ref() {
                self.stand_in_region(StandOwner::Client(Some(beside)), Some(beside));
            }
        } else if cast.proxy == Some(ProxyUser::FirstClient) {
            let place = places.next();
            match place.filter(|_| !cast.is_seated) {
                Some(beside) => self.stand_beside(StandOwner::Proxy, beside),
                None => self.seat(StandOwner::Proxy, proxy_inset, 0.0),
            }
            self.stand_at_proxy(StandOwner::Client(place), is_wide);
        } else if cast.is_seated {
            // Its requests must not seem to pass the proxy.
            let down = if cast.proxy.is_some() { -ROW } else { 0.0 };
            self.seat(StandOwner::Client(places.next()), SEAT_INSET, down);
        }
        for beside in places {
            self.stand_beside(StandOwner::Client(Some(beside)), beside);
        }

        if cast.proxy == Some(ProxyUser::ScriptOnly) {
            let has_client_below = !is_wide && !cast.is_seated;
            let down = if has_client_below { -ROW / 2.0 } else { 0.0 };
            self.seat(StandOwner::Proxy, proxy_inset, down);
        }
        match cast.proxy {
            _ if !cast.has_script => {}
            Some(_) => self.stand_at_proxy(StandOwner::Script, is_wide),
            None if cast.has_seat => self.seat(StandOwner::Script, SEAT_INSET, ROW),
            None => self.seat(StandOwner::Script, SEAT_INSET, 0.0),
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::super::layout::{Curve, overlap};
    use super::*;

    /// The first client has a proxy, and stands beside S3.
    fn with_proxy(groups: &[NodeSet], has_script: bool, stage: (f64, f64)) -> Layout {
        let cast = ClientCast {
            look: ClientLook::Stands,
            places: vec![NodeId::from_index(2)],
            has_seat: true,
            is_seated: groups.len() == 1,
            has_script,
            proxy: Some(ProxyUser::FirstClient),
        };
        let column = cast.column(stage.into(), 3);
        Layout::largest(3, cast.look, column, stage.into())
            .parted(groups, &[])
            .with_cast(&cast, column)
    }

    #[test]
    fn proxy_stands_between_its_clients_and_the_servers() {
        for stage in [(790.0, 404.0), (560.0, 404.0)] {
            let layout = with_proxy(&[NodeSet::first(3)], true, stage);
            let [proxy, client, script] = layout.stands[..] else {
                panic!("{:?}", layout.stands);
            };

            assert!(layout.seats.iter().all(|seat| proxy.middle.x < seat.x));
            assert_eq!(
                client.middle.x < proxy.middle.x - proxy.size.0,
                stage.0 > 700.0
            );
            for (one, other) in [(proxy, client), (proxy, script), (client, script)] {
                assert_eq!(
                    overlap((one.middle, one.size), (other.middle, other.size)),
                    0.0
                );
            }
        }
    }

    #[test]
    fn after_a_cut_the_client_stands_behind_the_proxy_on_its_bank() {
        for alone in (0..3).map(|index| NodeSet::from(NodeId::from_index(index))) {
            let groups = [alone, NodeSet::first(3).difference(alone)];
            let layout = with_proxy(&groups, false, (790.0, 404.0));

            let [proxy, client] = layout.stands[..] else {
                panic!("{:?}", layout.stands);
            };
            for &seat in &layout.seats {
                let line = Curve::straight(proxy.middle, seat);
                assert!(!line.touches((client.middle, client.size)), "{alone:?}");
            }

            let server = layout.seats[layout.position_of(NodeId::from_index(2))];
            for end in [client.middle, server] {
                let way = Curve::straight(proxy.middle, end);
                assert_eq!(layout.rivers.crossing(way), None, "{alone:?}");
            }
        }
    }
}
