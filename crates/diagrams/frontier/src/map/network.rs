//! Describes a map's replicas, users and messages to the painter of networks.

use super::{DesignMap, Places};
use diagram_kit::cast::{Fill, Side, Status, Value};
use diagram_kit::network::{Actor, Body, ClientBody, Network, NodeBody, Role, Transit};
use figure::RunTarget;
use machine::{NodeId, NodeSet};
use scene::{Beat, Color, Playback, Rect, Scene};

impl DesignMap<'_> {
    /// Draws the network. `annotate` adds the map's own labels.
    pub(super) fn draw_network(
        &self,
        places: &Places,
        area: Rect,
        scene: &mut Scene,
        annotate: &mut dyn FnMut(&mut Scene),
    ) {
        let (live, request) = (self.live, self.followed_request.map(|(request, _)| request));
        let now = live.map(|it| it.report.now).or(self.followed_request.map(|(_, now)| now));
        let changes = live.iter().flat_map(|it| &it.report.record.connectivity_changes);
        let token = |id| {
            let own =
                request.and_then(|it| Some(it.word(it.messages.iter().find(|it| it.id == id)?)));
            let other = || live.map_or_default(|it| it.monitor.message_token(it.run, id));
            own.map_or_else(other, |word| Value::new(word, Fill::Hollow))
        };
        // The key messages are those of the main run, whose ids mean nothing in another design's.
        let unkeyed =
            live.is_none().then(|| Beat { key_messages: Vec::new(), ..self.play.beat.clone() });
        let network = Network {
            now: now.unwrap_or_default(),
            area,
            actors: NodeSet::first(places.nodes.len())
                .iter()
                .map(|id| self.actor(places, id, scene))
                .collect(),
            links: Vec::new(),
            is_blocked: &|from, to| {
                live.is_some_and(|it| it.monitor.snapshot().blocked_links.is_blocked(from, to))
            },
            changed_at: changes.map(|it| it.at).rfind(|at| Some(*at) <= now).unwrap_or_default(),
            messages: self.messages(),
            token: &token,
            names_partition: false,
            is_main_run: live.is_some(),
            play: Playback { beat: unkeyed.as_ref().unwrap_or(self.play.beat), ..self.play },
        };
        network.draw(scene, annotate);
    }

    /// Returns a replica or a user. A replica has its letter inside, because no value matters.
    fn actor(&self, places: &Places, id: NodeId, scene: &Scene) -> Actor {
        let (live, at, is_leader) =
            (self.live, places.nodes[id.index()], self.leaders.contains(id));
        let name = live.map_or_default(|it| it.report.name(id));
        // An author's name has no room inside the circle.
        let letter =
            live.map(|_| id.to_string()).filter(|id| scene.names.iter().all(|it| it.0 != *id));
        let body = if id.index() < self.sites.servers.len() {
            Body::Node(NodeBody {
                at,
                radius: places.radius,
                captions: Vec::new(),
                side: Side::Below,
                value: Value::new(letter.unwrap_or_default(), Fill::Hollow),
                status: live.map_or(Status::Running, |it| it.status(id)),
                was_down: live.is_some_and(|it| it.was_down(id)),
                is_leader,
            })
        } else {
            let size = places.radius * if self.followed_user() == Some(id) { 0.95 } else { 0.7 };
            let room = Rect::around(at, size, size);
            Body::Client(ClientBody {
                room,
                captions: Vec::new(),
                outcome: Vec::new(),
                color: Color::Ink,
            })
        };
        let (label, symbol) = live.map_or_default(|it| it.describe(self.sites, id, is_leader));
        let target = live.map_or_default(|it| it.report.actor(id));
        Actor { id, target, name, label, symbol, body }
    }

    /// Returns the messages of the followed request, and those that the caption is about.
    fn messages(&self) -> Vec<Transit> {
        let followed = self.followed_request.iter().flat_map(|(request, _)| &request.messages);
        let mut messages: Vec<Transit> =
            followed.map(|it| Transit { loss: it.loss, ..it.followed("") }).collect();
        if let Some(live) = self.live {
            let mut others = live.monitor.snapshot().transits(&|_, _| Role::Routine);
            others.retain(|other| {
                self.play.beat.is_key(RunTarget::Message(other.id))
                    && messages.iter().all(|it| it.id != other.id)
            });
            messages.extend(others);
        }
        messages
    }
}
