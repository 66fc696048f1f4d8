//! Draws the run: the replicas in fixed places, their clients, and the partition between them.
//!
//! The *watched* replicas are the one that the timeline follows, and its partner if a partition cuts
//! off a pair. They show their modes and their timers, and the heartbeats to them stand out. A
//! *boundary* is the vertical line of a partition.

mod layout;
mod messages;

use super::{COLOURS, Picture};
use crate::diagram::{duration_text, owners};
use crate::periods::{self, ModePeriod};
use crate::target::ModesTarget;
use diagram_kit::bars;
use diagram_kit::cast::{self, Fill, Node, Side, Status};
use diagram_kit::lanes::HAIRLINE;
use diagram_kit::parts::label::try_fit;
use diagram_kit::parts::text::{attributes, replica};
use diagram_kit::target::ClusterTarget;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use layout::Layout;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{self, Pace};
use protocols::store::modes::{self, Mode};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};
use store_kit::cluster::SHOWN_KEY;
use store_kit::replica_row::draw_client;

/// The largest number of replicas among which every link is drawn.
const LINKED_MAX: usize = 7;
/// The largest number of replicas that all show their modes and their lost heartbeats.
const DETAILED_MAX: usize = 5;
/// The smallest radius of the replicas that leaves room for modes and for words between them.
const LABELLED_RADIUS_MIN: f32 = 18.0;
/// The share of the timeout that is left when the next heartbeat is due.
const OVERDUE: f32 = 0.75;
const ALARM: TextStyle = TextStyle::new(13.0).middle().color(Color::Red);

struct Stage<'a> {
    picture: &'a Picture<'a>,
    area: Rect,
    layout: Layout,
    followed: NodeId,
    watched: NodeSet,
    /// The horizontal position of each boundary, with a replica on each side.
    boundaries: Vec<(f32, NodeId, NodeId)>,
    is_scripted: bool,
}

/// Draws the run into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, followed: NodeId, scene: &mut Scene) {
    let Picture { report, monitor, run, .. } = picture;
    let (snapshot, mut groups) = (monitor.snapshot(), report.replica_groups());
    // If no groups need to be neighbours, their order is alphabetical.
    let mut changes = report.record.connectivity_changes.iter();
    if changes.all(|it| [1, groups.len()].contains(&it.components.len())) {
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
    let layout = Layout::new(scene, area, &groups, &homes);
    let pair = groups.iter().copied().find(|it| it.contains(followed) && it.len() == 2);
    let watched = pair.unwrap_or_else(|| [followed].into_iter().collect());
    let mut boundaries = layout.gaps.clone();
    boundaries.retain(|&(_, left, right)| !report.side_of(left, report.now).contains(right));
    let stage = Stage { picture, area, layout, followed, watched, boundaries, is_scripted };
    for a in snapshot.all_servers().iter() {
        NodeSet::first(a.index()).iter().for_each(|b| stage.draw_link(scene, (b, a)));
    }
    stage.layout.clients.iter().for_each(|client| stage.draw_client(scene, *client));
    stage.boundaries.iter().for_each(|boundary| stage.draw_boundary(scene, *boundary));
    stage.draw_replicas(scene);
    stage.draw_messages(scene);
}

impl Stage<'_> {
    fn is_blocked(&self, (from, to): (NodeId, NodeId)) -> bool {
        self.picture.monitor.snapshot().blocked_links.is_blocked(from, to)
    }

    /// Returns the point just before the first boundary on a blocked link.
    fn end_at_boundary(&self, ends: (NodeId, NodeId)) -> Option<Point> {
        let (start, end) = self.layout.link(ends);
        let between = self.boundaries.iter().filter(|(x, ..)| (x - start.x) * (end.x - x) > 0.0);
        let (x, ..) = between.min_by_key(|(x, ..)| (x - start.x).abs() as u32)?;
        let share = ((x - start.x).abs() - 13.0).max(0.0) / (end.x - start.x).abs();
        self.is_blocked(ends).then(|| start.lerp(end, share))
    }

    /// Draws a link. It is an arrow if only one direction works.
    fn draw_link(&self, scene: &mut Scene, (a, b): (NodeId, NodeId)) {
        let (report, (from, to)) = (&self.picture.report, self.layout.link((a, b)));
        if report.servers() > LINKED_MAX && a != self.followed && b != self.followed {
            return;
        }
        let (style, symbol) = match (self.is_blocked((a, b)), self.is_blocked((b, a))) {
            (false, false) => (HAIRLINE, "link"),
            (true, true) if self.end_at_boundary((a, b)).is_some() => (HAIRLINE.alpha(48), ""),
            (true, true) => (Style::stroke(Color::Red, 1.25).dashed(), "cut"),
            (forward_fails, _) => {
                let (tail, tip) = if forward_fails { (to, from) } else { (from, to) };
                scene.arrow_head(tail, tip, 6.0, Style::fill(Color::Purple));
                (Style::stroke(Color::Purple, 1.25).dashed(), "one-way")
            }
        };
        scene.line(from, to, style);
        let label = tr!("Link {from} to {to}", from = report.name(a), to = report.name(b));
        let rect = Rect::around(from.lerp(to, 0.42), 6.0, 6.0);
        let hit = Hit::pointer_only(RunTarget::Link(ServerPair(a, b)), label, rect);
        scene.add_hit(hit.along(from, to).symbol(symbol));
    }

    fn draw_boundary(&self, scene: &mut Scene, (x, a, b): (f32, NodeId, NodeId)) {
        let report = &self.picture.report;
        let is_two_way = self.is_blocked((a, b)) && self.is_blocked((b, a));
        let name = if is_two_way { tr!("partition") } else { tr!("one-way") };
        try_fit(scene, self.area, Point::new(x, self.area.y + 7.0), &[name], ALARM.bold());
        let since = report.record.connectivity_changes.iter().rfind(|it| it.at <= report.now);
        let share = since.map_or(1.0, |it| scene.beat.grown_share(it.at.as_us()));
        let line = (Point::new(x, self.area.y + 18.0), Point::new(x, self.area.bottom() - 4.0));
        cast::zigzag(scene, line, share, &[]);
        let rect = Rect { x: x - 7.0, w: 14.0, ..self.area };
        let hit = Hit::pointer_only(ClusterTarget::Partition, tr!("Network partition"), rect);
        scene.add_hit(hit.symbol("cut"));
    }

    /// Draws a client, and its link with a box for each circuit breaker.
    fn draw_client(&self, scene: &mut Scene, (id, room): (NodeId, Rect)) {
        let Picture { report, monitor, run, params, .. } = self.picture;
        let server = monitor.snapshot().nodes[id.index()].receiver;
        let (from, to) = self.layout.link((server, id));
        scene.line(from, to, HAIRLINE);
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
        let mut operations = report.operations().iter();
        if let Some(index) =
            operations.rposition(|it| it.id.client == id && it.invoked <= report.now)
        {
            scene.add_hit(Hit::pointer_only(RunTarget::Operation(index), report.name(id), room));
        }
        draw_client(monitor, run, (id, room), scene);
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

    /// Draws a ring in the colour of a replica's mode, or its timer. Returns the time left if the
    /// heartbeats of a replica without a majority are overdue.
    fn draw_ring(&self, scene: &mut Scene, period: &ModePeriod) -> Option<Time> {
        let (at, radius) = (self.layout.center(period.server), self.layout.radius);
        if period.mode != Mode::Target {
            let width = radius / 4.5;
            let style = Style::stroke(COLOURS[period.mode as usize], width);
            scene.circle(at, radius + width / 2.0, style);
        }
        let left = self.time_left(period.server)?;
        let share = cast::progress(Time::ZERO, self.picture.params.detection, left);
        let is_draining = period.is_cut_off() || share < 0.5;
        if is_draining || period.mode == Mode::Target && self.watched.contains(period.server) {
            let color = if is_draining { Color::Red } else { Color::Gray };
            cast::timer(scene, (at, radius), share, color);
            let label = tr!("times out in {time}", time = duration_text(left));
            let top = Rect::around(at.offset(0.0, -radius - 5.0), 4.0, 3.0);
            scene.add_hit(Hit::pointer_only(ClusterTarget::Timer, label, top).symbol("timeout"));
        }
        (period.is_cut_off() && share < OVERDUE).then_some(left)
    }

    fn draw_replicas(&self, scene: &mut Scene) {
        let Picture { report, monitor, run, current, .. } = self.picture;
        let (radius, outages) = (self.layout.radius, report.record.outages(report.now));
        let mut countdown = None;
        for (period, node) in current.iter().zip(monitor.server_nodes(run)) {
            let id = period.server;
            let body = Rect::around(self.layout.center(id), radius, radius);
            let left = period.is_up().then(|| self.draw_ring(scene, period)).flatten();
            countdown = countdown.or(left.filter(|_| id == self.followed));
            cast::node_body(scene, body, &node.value, node.status);
            self.label_fallback(scene, body, id, &node);
            let is_pale = node.value.fill == Fill::Pale;
            // A restarted replica begins in degraded mode, so every crash touches the episode.
            let was_down =
                self.is_scripted && outages.iter().any(|it| it.node == id && it.is_crash);
            self.draw_name(scene, body, period, Node { was_down, ..node });
            let mode = periods::mode_name(period.mode as usize);
            let (state, symbol) = match period.majority {
                None => (tr!("crashed").to_owned(), "crashed"),
                _ if run.playhead().paused(id) => (tr!("paused").to_owned(), "paused"),
                _ if period.is_wrong() => (tr!("{mode}, despite its connectivity"), "wrong"),
                _ => (mode.to_owned(), if is_pale { "pending" } else { "replica" }),
            };
            let label = attributes(&[&replica(id), &state, &monitor.situation(run, id)]);
            scene.add_hit(Hit::new(report.actor(id), label, body).symbol(symbol));
        }
        let (at, side) = self.layout.replicas[self.followed.index()];
        if let Some(time) = countdown.filter(|_| side == Side::Above).map(duration_text) {
            // The label stays below the title of a partition, and on its replica's side.
            let (_, below) = self.area.split_top(16.0);
            let reach =
                self.boundaries.iter().map(|it| (it.0 - at.x).abs()).fold(below.w, f32::min);
            let room = Rect { x: at.x - reach, w: 2.0 * reach, ..below }.inset(6.0, 0.0);
            let at = at.offset(0.0, -radius - 33.0);
            try_fit(scene, room, at, &[&tr!("times out in {time}")], ALARM);
        }
    }

    /// Labels a replica that is empty because it does not own the key.
    fn label_fallback(&self, scene: &mut Scene, body: Rect, id: NodeId, node: &Node<'_>) {
        if node.value.text.is_empty()
            && node.status == Status::Running
            && !owners(self.picture.params, SHOWN_KEY).contains(id)
        {
            let style = TextStyle::new(13.0).middle().muted();
            try_fit(
                scene,
                body.inset(2.0, 0.0),
                body.center(),
                &[tr!("replica" => "fallback")],
                style,
            );
        }
    }

    /// Names a replica. If there is room, the name explains a pale value, or includes the mode of a
    /// replica that is watched or has left normal mode.
    fn draw_name(&self, scene: &mut Scene, body: Rect, period: &ModePeriod, node: Node<'_>) {
        let (report, Layout { replicas, radius, clients, gaps }) =
            (&self.picture.report, &self.layout);
        let (id, body) = (period.server, body.inset(-1.5, -1.5));
        let has_room = |rect: Rect| {
            self.area.inset(0.0, -4.0).covers(rect)
                && gaps.iter().all(|(x, ..)| !(rect.x - 5.0..rect.right() + 5.0).contains(x))
                && replicas.iter().all(|(at, _)| rect.distance(*at) > *radius)
                && clients.iter().all(|(_, room)| !cast::Client::body(*room).overlaps(rect))
        };
        let sides = [replicas[id.index()].1, Side::Left, Side::Right, Side::Above, Side::Below];
        let is_pending = node.value.fill == Fill::Pale && period.mode == Mode::Target;
        let value =
            if is_pending { tr!("awaits commit") } else { periods::title(period.mode as usize) };
        let long = tr!("{label}: {value}", label = report.name(id));
        let shows_state = period.is_up()
            && scene.names.is_empty()
            && *radius >= LABELLED_RADIUS_MIN
            && (is_pending || self.watched.contains(id) || period.mode != Mode::Target)
            && (replicas.len() <= DETAILED_MAX || id == self.followed);
        let (was_down, short) = (node.was_down, report.names.name(id));
        let node = Node { name: &long, was_down: false, ..node };
        let is_named = shows_state && node.draw_name(scene, body, &sides[..1], &has_room);
        let name = if is_named { "" } else { &*short };
        Node { name, was_down, ..node }.draw_name(scene, body, &sides, &has_room);
    }
}
