//! Gives the painter of networks the replicas, the clients and the messages of the main picture.
//! The messages of writes travel above the row of replicas, and all others below it.

use super::diagram::Register;
use super::gathering::{Gathering, is_write_id};
use super::overlap::is_scripted;
use diagram_kit::network::{Network, Role, Transit};
use protocols::store::client::WireMessage;
use protocols::store::register::{Abd, PeerMessage};
use scene::{Rect, Scene};
use store_kit::cluster::{ClusterReport, DrawContext, LoggedMessage, MessageKind, text};
use store_kit::replica_row::client_actor;
use store_kit::row_traffic::RowTraffic;

/// The indices of the two halves of the picture.
pub const BELOW: usize = 0;
pub const ABOVE: usize = 1;

/// The largest number of tokens in flight. A narrow picture has half as many.
const TOKENS_MAX: usize = 8;

/// The run, with the routes and the scripted request of each half.
pub struct RowNetwork<'a> {
    pub context: &'a DrawContext<'a, Register>,
    pub report: &'a ClusterReport<'a>,
    pub traffic: &'a [RowTraffic<'a>; 2],
    pub gatherings: &'a [Option<Gathering<'a>>; 2],
}

impl RowNetwork<'_> {
    /// Draws the network with its partitions across `area`. `annotate` gets their horizontal positions.
    pub fn draw(
        &self,
        area: Rect,
        scene: &mut Scene,
        annotate: &mut dyn FnMut(&[f32], &mut Scene),
    ) {
        let Self { context, report, traffic, .. } = *self;
        let (monitor, run) = (&*context.monitor, context.run);
        let (snapshot, byzantine) = (monitor.snapshot(), run.setup().machine.server.byzantine);
        let RowTraffic { row, clients, .. } = traffic[BELOW];
        let mut actors = row.actors(monitor, run, byzantine);
        actors.extend(clients.iter().map(|client| client_actor(monitor, run, *client)));
        let network = Network {
            now: report.now,
            area,
            actors,
            links: clients
                .iter()
                .map(|(id, _)| (*id, snapshot.nodes[id.index()].receiver))
                .collect(),
            is_blocked: &|from, to| snapshot.blocked_links.is_blocked(from, to),
            changed_at: report.record.connectivity_at(report.now).at,
            messages: self.transits(scene),
            token: &|id| match report
                .record
                .messages
                .get(id)
                .filter(|it| it.ended.is_some_and(|at| at <= report.now))
            {
                Some(ended) => report.token(ended),
                None => monitor.message_token(run, id),
            },
            names_partition: true,
            is_main_run: true,
            play: self.context.play,
        };
        let routes = |ends, message: Option<u32>| {
            traffic[usize::from(message.is_some_and(|id| self.serves_write(id)))].route(ends)
        };
        network.draw_along(Some(&routes), scene, &mut |scene| {
            row.draw_tags(run, byzantine, scene);
            let cuts: Vec<f32> = network.boundaries().iter().map(|it| it.center().x).collect();
            annotate(&cuts, scene);
        });
    }

    fn contents(&self, id: u32) -> Option<&WireMessage<PeerMessage>> {
        let run = self.context.run;
        let travelling =
            run.playhead().in_flight_messages().find(|it| it.id.0 == id).map(|it| &it.msg);
        travelling.or_else(|| run.trail().messages().find(|it| it.id.0 == id).map(|it| &it.msg))
    }

    fn serves_write(&self, id: u32) -> bool {
        let logged = self.report.record.messages.get(id).and_then(|it| it.operation);
        let request = logged.or_else(|| self.contents(id).and_then(text::operation::<Abd>));
        request.is_some_and(|it| is_write_id(self.report, it))
    }

    /// Returns true if a message in flight may get a token. In steady traffic, a write's search for
    /// the latest version is routine, and so is every message between replicas that carries no value.
    fn deserves_token(&self, id: u32) -> bool {
        match self.contents(id).filter(|_| !is_scripted(self.context)) {
            Some(WireMessage::Peer(PeerMessage::Query { .. } | PeerMessage::Stored { .. })) => {
                false
            }
            Some(WireMessage::Peer(PeerMessage::Answer { .. })) => !self.serves_write(id),
            _ => true,
        }
    }

    /// Returns the messages in flight, the recent losses, and the losses of the scripted requests.
    fn transits(&self, scene: &Scene) -> Vec<Transit> {
        let (snapshot, now) = (self.context.monitor.snapshot(), self.report.now);
        let mut tokens: Vec<_> = snapshot.in_flight.iter().collect();
        // A held write matters more than the messages that wait with it.
        machine::sort_by_key(&mut tokens, |it| {
            (!(it.is_held && it.kind == MessageKind::Append), it.id)
        });
        tokens.truncate(if scene.is_narrow() { TOKENS_MAX / 2 } else { TOKENS_MAX });
        let has_token = |message: &Transit, _| {
            tokens.iter().any(|it| it.id == message.id) && self.deserves_token(message.id)
        };
        let mut transits = snapshot.notable_transits(self.context.play.beat, &has_token);
        for gathering in self.gatherings.iter().flatten() {
            // Only the crosses stay after the request succeeds, or once the link is used again.
            let has_tokens = !scene.is_narrow() && !gathering.request.answered_by(now);
            for loss in gathering.first_losses(now) {
                transits.retain(|it| it.id != loss.id);
                let is_on_link = |it: &LoggedMessage| {
                    [it.from, it.to] == [loss.from, loss.to]
                        || [it.to, it.from] == [loss.from, loss.to]
                };
                let is_last =
                    !gathering.messages.iter().any(|it| it.id > loss.id && is_on_link(it));
                let role = if has_tokens && is_last { Role::Followed } else { Role::Marked };
                transits.push(Transit { role, ..loss.followed("lost") });
            }
        }
        transits
    }
}
