//! Draws the run with the painter of networks: the replicas in fixed places, and their clients.
//!
//! The *watched* replicas are the one that the timeline follows, and its partner if a partition cuts
//! off a pair. They show their timers, and the heartbeats to them stand out.

mod layout;
mod messages;

use super::{COLOURS, Picture, TIMELINE};
use crate::diagram::{duration_text, owners};
use crate::periods::{self, ModePeriod};
use crate::target::ModesTarget;
use diagram_kit::bars;
use diagram_kit::cast::{self, Fill, Node, Side, Value};
use diagram_kit::network::{Actor, Body, ClientBody, LEADER_GAP, Network, NodeBody};
use diagram_kit::parts::label::try_fit;
use diagram_kit::parts::text::{attributes, replica};
use diagram_kit::target::ClusterTarget;
use figure::RunTarget;
use i18n::tr;
use layout::Layout;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{self, Pace};
use protocols::store::modes::{self, Mode};
use scene::{Color, Hit, Rect, Scene, Style};
use store_kit::cluster::client_box::ClientBox;
use store_kit::cluster::{Role, SHOWN_KEY, process_name};

/// The largest number of replicas among which every link is drawn.
const LINKED_MAX: usize = 7;
/// The largest number of replicas that all show their modes.
const DETAILED_MAX: usize = 5;
/// The smallest radius of the replicas that leaves room for modes and for words between them.
const LABELLED_RADIUS_MIN: f32 = 18.0;
/// The share of the timeout that is left when the next heartbeat is due.
const OVERDUE: f32 = 0.75;

struct Stage<'a> {
    picture: &'a Picture<'a>,
    layout: Layout,
    followed: NodeId,
    watched: NodeSet,
    is_scripted: bool,
}

/// Draws the run into the present pane.
pub fn draw(picture: &Picture<'_>, followed: NodeId, scene: &mut Scene) {
    let Picture { report, monitor, run, .. } = picture;
    let (snapshot, mut groups) = (monitor.snapshot(), report.replica_groups());
    // If no groups need to be neighbours, their order is alphabetical.
    let changes = &report.record.connectivity_changes;
    if changes.iter().all(|it| [1, groups.len()].contains(&it.components.len())) {
        machine::sort_by_key(&mut groups, |it| it.iter().next());
    }
    let is_scripted = run.setup().machine.workload.pace == Pace::Manual;
    // A script's idle clients are left out, except for one at each end.
    let is_shown = |id: &NodeId| {
        !is_scripted
            || [snapshot.servers, snapshot.nodes.len() - 1].contains(&id.index())
            || report.operations().iter().any(|it| it.id.client == *id)
    };
    let clients = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers()).iter();
    let homes: Vec<_> =
        clients.filter(is_shown).map(|id| (id, snapshot.nodes[id.index()].home)).collect();
    let layout = Layout::new(scene, &groups, &homes);
    let pair = groups.iter().copied().find(|it| it.contains(followed) && it.len() == 2);
    let is_minority = |pair: &NodeSet| 2 * pair.len() <= snapshot.servers;
    let watched = pair.filter(is_minority).unwrap_or_else(|| [followed].into_iter().collect());
    let stage = Stage { picture, layout, followed, watched, is_scripted };
    let (nodes, clients) = (monitor.server_nodes(run), &stage.layout.clients);
    let replicas =
        picture.current.iter().zip(&nodes).map(|(period, node)| stage.replica(period, node));
    let network = Network {
        now: report.now,
        area: stage.layout.area,
        actors: clients.iter().map(|client| stage.client(*client)).chain(replicas).collect(),
        links: stage.links(),
        is_blocked: &|from, to| snapshot.blocked_links.is_blocked(from, to),
        changed_at: changes.iter().rfind(|it| it.at <= report.now).map_or(Time::ZERO, |it| it.at),
        messages: stage.messages(),
        token: &|id| stage.token(id),
        names_partition: scene.pane(TIMELINE).is_none(),
        is_main_run: true,
        play: picture.play,
    };
    clients.iter().for_each(|client| stage.add_operation_hit(scene, *client));
    network.draw(scene, &mut |scene| {
        clients.iter().for_each(|(id, _)| stage.draw_breakers(scene, &network, *id));
        for period in picture.current.iter().filter(|it| it.is_up()) {
            stage.draw_ring(scene, period);
        }
    });
}

impl Stage<'_> {
    fn receiver(&self, client: NodeId) -> NodeId {
        self.picture.monitor.snapshot().nodes[client.index()].receiver
    }

    fn is_leader(&self, id: NodeId) -> bool {
        self.picture.monitor.snapshot().nodes[id.index()].server.role == Role::Leader
    }

    fn links(&self) -> Vec<(NodeId, NodeId)> {
        let count = self.picture.report.servers();
        let all = NodeSet::first(count).iter();
        let pairs = all.flat_map(|b| NodeSet::first(b.index()).iter().map(move |a| (a, b)));
        pairs
            .filter(|(a, b)| count <= LINKED_MAX || [*a, *b].contains(&self.followed))
            .chain(self.layout.clients.iter().map(|(id, _)| (self.receiver(*id), *id)))
            .collect()
    }

    fn client(&self, (id, room): (NodeId, Rect)) -> Actor {
        let Picture { report, run, .. } = self.picture;
        let (name, state) = (report.name(id), ClientBox::new(report.operations(), id, report.now));
        let label = state.label(&name, self.receiver(id));
        let captions = vec![name.clone(), process_name(run, id).to_string()];
        let body =
            ClientBody { room, captions, outcome: state.activity.into(), color: state.color };
        Actor {
            id,
            target: report.actor(id),
            name,
            label,
            symbol: "client",
            body: Body::Client(body),
        }
    }

    fn replica(&self, period: &ModePeriod, node: &Node<'_>) -> Actor {
        let (Picture { report, monitor, run, .. }, id) = (self.picture, period.server);
        let is_pale = node.value.fill == Fill::Pale;
        let mode = periods::mode_name(period.mode as usize);
        let (state, symbol) = match period.majority {
            None => (tr!("crashed").to_owned(), "crashed"),
            _ if run.playhead().paused(id) => (tr!("paused").to_owned(), "paused"),
            _ if period.is_wrong() => (tr!("{mode}, despite its connectivity"), "wrong"),
            _ => (mode.to_owned(), if is_pale { "pending" } else { "replica" }),
        };
        let is_leader = period.is_up() && self.is_leader(id);
        let role = if is_leader { tr!("leader") } else { "" };
        let label = attributes(&[&replica(id), &state, role, &monitor.situation(run, id)]);
        // A restarted replica begins in degraded mode, so every crash touches the episode.
        let was_down = self.is_scripted
            && report.record.outages(report.now).iter().any(|it| it.node == id && it.is_crash);
        let (at, side) = self.layout.replicas[id.index()];
        let body = Body::Node(NodeBody {
            at,
            radius: self.layout.radius,
            captions: self.captions(period, &node.value, is_leader),
            side,
            value: if node.value.text.is_empty() {
                Value::new("–", Fill::Hollow)
            } else {
                node.value.clone()
            },
            status: node.status,
            was_down,
            is_leader,
        });
        Actor { id, target: report.actor(id), name: report.name(id), label, symbol, body }
    }

    /// Returns the wordings of a replica's name, longest first. The long ones add a mode other than
    /// normal, explain an empty or a pale value, or mark the leader.
    fn captions(&self, period: &ModePeriod, stored: &Value, is_leader: bool) -> Vec<String> {
        let (report, id) = (&self.picture.report, period.server);
        let (name, mut captions) = (report.name(id), Vec::new());
        let is_detailed = period.is_up()
            && self.layout.radius >= LABELLED_RADIUS_MIN
            && (report.servers() <= DETAILED_MAX || id == self.followed);
        let is_fallback =
            stored.text.is_empty() && !owners(self.picture.params, SHOWN_KEY).contains(id);
        if is_fallback && period.is_up() && report.servers() <= DETAILED_MAX {
            captions.push(tr!(
                "{label}: {value}",
                label = name,
                value = tr!("replica" => "fallback")
            ));
        } else if is_detailed && (stored.fill == Fill::Pale || period.mode != Mode::Target) {
            let value = match period.mode {
                Mode::Target => tr!("awaits commit"),
                mode => periods::title(mode as usize),
            };
            captions.push(tr!("{label}: {value}", label = name));
        }
        captions.extend(is_leader.then(|| tr!("{name}, leader")));
        captions.push(report.names.name(id).to_string());
        captions
    }

    /// Adds the region of a client's latest operation, which lies under the client's own.
    fn add_operation_hit(&self, scene: &mut Scene, (id, room): (NodeId, Rect)) {
        let report = &self.picture.report;
        let mut operations = report.operations().iter();
        if let Some(index) =
            operations.rposition(|it| it.id.client == id && it.invoked <= report.now)
        {
            scene.add_hit(Hit::pointer_only(RunTarget::Operation(index), report.name(id), room));
        }
    }

    /// Draws a box for each circuit breaker on a client's link.
    fn draw_breakers(&self, scene: &mut Scene, network: &Network<'_>, client: NodeId) {
        let (Picture { report, params, .. }, server) = (self.picture, self.receiver(client));
        let Some((from, to)) = network.line(server, client) else { return };
        for service in 0..params.callers as u8 {
            let changes =
                report.service_mode_changes().filter(|it| (it.1, it.2) == (server, service));
            let mode = changes.last().map_or(Mode::Target, |(.., mode)| mode);
            let at = from.lerp(to, f32::from(service + 1) / (params.callers + 1) as f32);
            let (rect, number) = (Rect::around(at, 5.0, 8.0), service + 1);
            bars::draw_box(scene, rect, COLOURS[mode as usize]);
            let hit = Hit::pointer_only(ModesTarget::Breaker, tr!("Breaker {number}"), rect);
            scene.add_hit(hit.symbol("call"));
        }
    }

    /// Returns the time until a replica degrades, unless a message arrives. It has a timer for each
    /// peer, and needs enough running timers for a majority.
    fn time_left(&self, server: NodeId) -> Option<Time> {
        let (world, count) = (self.picture.run.playhead(), self.picture.report.servers());
        let timer =
            |peer| world.timer(server, client::Timer::Server(modes::Timer::PeerTimeout(peer)));
        let mut deadlines: Vec<Time> = NodeSet::first(count).iter().filter_map(timer).collect();
        machine::sort(&mut deadlines);
        Some(deadlines.iter().nth_back(count / 2 - 1)?.saturating_sub(world.now()))
    }

    /// Draws the timer of a replica that is watched, has left normal mode, or misses heartbeats. The
    /// empty timer of a degraded replica has the colour of that mode.
    fn draw_ring(&self, scene: &mut Scene, period: &ModePeriod) {
        let (id, left) = (period.server, self.time_left(period.server));
        let (at, side) = self.layout.replicas[id.index()];
        let radius = self.layout.radius + if self.is_leader(id) { LEADER_GAP } else { 0.0 };
        let Some(left) = left else {
            return cast::timer(scene, (at, radius), 1.0, COLOURS[period.mode as usize]);
        };
        let share = cast::progress(Time::ZERO, self.picture.params.detection, left);
        let is_draining = period.is_cut_off() || share < 0.5;
        if !is_draining && period.mode == Mode::Target && !self.watched.contains(id) {
            return;
        }
        scene.circle(at, radius + 4.0, Style::stroke(Color::Line, 4.0).alpha(80));
        // Two rings make a bold one, because the timer is the subject of this picture.
        for radius in [radius, radius - radius / 20.0] {
            cast::timer(scene, (at, radius), share, Color::Green);
        }
        let label = tr!("times out in {time}", time = duration_text(left));
        if id == self.followed && is_draining && share < OVERDUE {
            let style = scene.typography().note;
            let lines = if side == Side::Above { 2.0 } else { 1.0 };
            let above = at.offset(0.0, -radius - 3.0 - lines * style.font.size);
            try_fit(scene, scene.bounds(), above, &[&label], style);
        }
        let top = Rect::around(at.offset(0.0, -radius - 5.0), 4.0, 3.0);
        scene.add_hit(Hit::pointer_only(ClusterTarget::Timer, label, top).symbol("timeout"));
    }
}
