//! Draws the network in a leaf: the replicas, two clients and the messages of the followed requests.
//!
//! A leaf has its own time. That time follows the playhead while one of the leaf's requests is in
//! progress, and then rests, so that the four outcomes can be compared.

use super::diagram::Pacelc;
use super::followed::{self, has_failed, is_read, latency, waited};
use super::layout::Layout;
use super::leaf_runs::{LeafRuns, message_target};
use super::meter::{self, Quantity};
use super::replay::{Exchange, Replay};
use super::requests::{PARTITIONED, Phases};
use super::target::PacelcTarget;
use diagram_kit::cast::{self, Fill, Line, Message, Node, Side, Status};
use diagram_kit::lanes::{HAIRLINE, LOST};
use diagram_kit::parts::text::{attributes, replica as replica_name};
use diagram_kit::target::ClusterTarget;
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Outcome, Value};
use scene::label::try_fit;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, number};
use sim::LossReason;
use store_kit::cluster::client_box::ClientBox;
use store_kit::cluster::{
    ClusterAt, ClusterMonitor, LoggedMessage, NEVER_WRITTEN, Outage, Purpose, Role, SHOWN_KEY,
    message_token, newest_value, process_name, text,
};

const NOTE: TextStyle = TextStyle::new(13.0).muted();

/// The data that all four leaves share.
#[derive(Clone, Copy)]
pub struct Shared<'a> {
    /// The main run, up to the playhead.
    pub at: ClusterAt<'a, Pacelc>,
    /// The monitor, which holds the state at the playhead.
    pub monitor: &'a ClusterMonitor,
    /// The phases of the main run.
    pub phases: &'a Phases,
    /// The replays.
    pub leaf_runs: &'a LeafRuns,
    /// The crashes and the pauses, which all runs share.
    pub outages: &'a [Outage],
}

/// The network in one leaf.
pub struct Network<'a> {
    shared: Shared<'a>,
    branch: usize,
    is_chosen: bool,
    replay: &'a Replay,
    layout: Layout,
    /// The followed requests of the branch that have begun.
    begun: Vec<&'a Exchange>,
    /// The leaf's own time, unless it has nothing to show yet.
    time: Option<Time>,
}

impl<'a> Network<'a> {
    /// Arranges the network of a leaf on a branch in `area`, and notes there if its replay is missing.
    pub fn new(
        shared: Shared<'a>,
        branch: usize,
        is_chosen: bool,
        area: Rect,
        scene: &mut Scene,
    ) -> Self {
        let Shared { at: ClusterAt { report, .. }, phases, leaf_runs, .. } = shared;
        let (replay, now) =
            (if is_chosen { &leaf_runs.main } else { &leaf_runs.controls[branch] }, report.now);
        let own = || replay.exchanges.iter().filter(|it| phases.branch(it.due) == branch);
        let mut begun: Vec<_> = own().filter(|it| it.request.invoked <= now).collect();
        let is_imminent = phases.branch(now) == branch && own().next().is_some();
        let mut time = begun.iter().map(|it| it.end.min(now)).max().or(is_imminent.then_some(now));
        let mut followed = leaf_runs.followed.iter();
        let latest = followed.rfind(|it| it.invoked <= now && phases.branch(it.invoked) == branch);
        let is_missing = latest.is_some_and(|it| replay.exchange(it).is_none());
        if is_missing {
            (begun, time) = (Vec::new(), None);
        }
        let far = followed::far_side(&report, now);
        let layout = Layout::new(area, [NodeSet::first(report.servers()).minus(far), far]);
        if is_missing {
            scene.fit_text(layout.outcomes[1], &[tr!("Too long to replay")], NOTE);
        }
        Self { shared, branch, is_chosen, replay, layout, begun, time }
    }

    /// Draws the network into its `area`. Returns its latest outcome in words.
    pub fn draw(&self, area: Rect, scene: &mut Scene) -> Option<String> {
        self.draw_links(scene);
        let [near, far] = [0, 1].map(|side| self.draw_client(side, scene));
        for node in NodeSet::first(self.shared.at.report.servers()).iter() {
            self.draw_replica(node, scene);
        }
        self.draw_messages(scene);
        if self.time.is_none() && !self.is_current() {
            scene.rect(area, 0.0, Style::fill(Color::Surface).alpha(120));
        }
        near.or(far)
    }

    /// Draws the wait for the latest read, on a bar that `full` fills. Below it is a note, or else
    /// a mark for each of that reader's reads, if there are several. `id` names the bar's ghost.
    pub fn draw_reads(&self, id: &'static str, area: Rect, full: Time, scene: &mut Scene) {
        let ClusterAt { report, .. } = self.shared.at;
        let (row, line) = area.split_top((area.h - 1.0).min(10.0));
        let reads = self.begun.iter().map(|it| &it.request).filter(|it| is_read(it));
        let (last, mut note) = (reads.clone().next_back(), None);
        if let Some(read) = last.filter(|it| self.branch != PARTITIONED && !has_failed(it)) {
            let earlier = scene.ghosts.value(id, Some(latency(read).as_us())).map(Time::us);
            let before = meter::draw_bar(
                row,
                waited(read, report.now),
                earlier.filter(|it| *it != latency(read)),
                full,
                scene,
            );
            note = before.map(|time| tr!("before: {time}"));
        }
        if NodeSet::first(report.servers())
            .iter()
            .any(|it| matches!(self.value(it), Some((_, Fill::Pale))))
        {
            note = Some(tr!("Pale: not applied yet").to_owned());
        }
        let reader = last.map(|it| it.id.client);
        let own =
            reads.filter(|it| Some(it.id.client) == reader && it.ended_by(report.now).is_some());
        let (count, at) = (own.clone().count(), Point::new(line.x, line.center().y));
        if let Some(note) = note {
            try_fit(scene, line.inset(-1.0, -1.0), at, &[&note], NOTE);
        } else if count > 1 && line.h > row.h {
            for (index, read) in own.skip(count.saturating_sub(meter::MARKS)).enumerate() {
                let fault = if has_failed(read) {
                    Some(Quantity::Failed)
                } else {
                    read.stale.is_some().then_some(Quantity::Stale)
                };
                meter::draw_mark(line.centered(line.w, row.h), index, fault, scene);
            }
            let label = tr!("Each mark is one read of this client.");
            scene.add_hit(
                Hit::pointer_only(PacelcTarget::Request, label, line).symbol("tree-request"),
            );
        }
    }

    /// Notes in the top right corner of the leaf's `card` that the leaf rests on a stale read.
    /// Without the note, the copies in flight look as if they never arrive.
    pub fn draw_pause(&self, card: Rect, scene: &mut Scene) {
        let now = self.shared.at.report.now;
        let read = self.begun.iter().map(|it| &it.request).rfind(|it| is_read(it));
        let is_stale = read.is_some_and(|it| it.stale.is_some() && it.ended_by(now).is_some());
        if is_stale && self.branch != PARTITIONED {
            let at = Point::new(card.right() - 8.0, card.y + 12.0);
            try_fit(scene, card, at, &[tr!("paused")], NOTE.end());
        }
    }

    /// Returns a replica's value. It is pale between the arrival of a write and its commit, if that
    /// explains an outcome. The values from before the followed write are hollow.
    fn value(&self, node: NodeId) -> Option<(Value, Fill)> {
        let (time, replay) = (self.time?, self.replay);
        let write = self.begun.iter().rfind(|it| !is_read(&it.request));
        if let Some(write) = write
            && let Some(value) = replay.unapplied(write, node, time)
        {
            let is_pale = replay.delay_matters(write, node, value);
            return Some((value, if is_pale { Fill::Pale } else { Fill::Solid }));
        }
        let since = write.map_or(Time::ZERO, |it| it.due);
        let recent =
            &replay.operations[replay.operations.partition_point(|it| it.invoked < since)..];
        let value = replay.value(node, time)?;
        let is_newest = !self.begun.is_empty() && newest_value(recent, time) == Some(value);
        Some((value, if is_newest { Fill::Solid } else { Fill::Hollow }))
    }

    /// Returns true if requests take this leaf's branch at the playhead.
    fn is_current(&self) -> bool {
        self.shared.phases.branch(self.shared.at.report.now) == self.branch
    }

    /// Returns the latest followed request on a side.
    fn latest(&self, side: usize) -> Option<&'a Exchange> {
        self.begun.iter().copied().rfind(|it| self.layout.side(it.home) == side)
    }

    /// Adds the hit region of a process. Only the main run's processes take actions.
    fn add_process(&self, hit: Hit, scene: &mut Scene) {
        if self.is_chosen {
            scene.add_hit(Hit { focusable: self.is_current(), ..hit });
        }
    }

    /// Draws the two sides, and the links or the partition between them.
    fn draw_links(&self, scene: &mut Scene) {
        let (Layout { sides: [near, far], zones, boundary, .. }, report) =
            (self.layout, self.shared.at.report);
        for zone in &zones[..if far.is_empty() { 1 } else { 2 }] {
            scene.rect(*zone, 8.0, Style::fill(Color::Gray).alpha(22));
        }
        let mut changes = report.record.connectivity_changes.iter();
        let cut = changes.rfind(|it| it.at <= report.now && it.is_partitioned);
        let cut = cut.filter(|_| self.branch == PARTITIONED);
        let blocked = cut.and_then(|it| it.blocked.as_ref());
        let is_split = cut.is_some_and(|it| it.components.len() > 1);
        for from in NodeSet::first(report.servers()).iter() {
            for to in NodeSet::first(from.index()).iter() {
                let (start, end) = self.layout.link(from, to);
                let crosses = near.contains(from) != near.contains(to);
                if !blocked.is_some_and(|it| it.is_blocked(from, to) || it.is_blocked(to, from)) {
                    if crosses {
                        scene.line(start, end, HAIRLINE.alpha(56));
                    }
                } else if !(crosses && is_split) {
                    scene.line(start, end, Style::stroke(Color::Red, 1.25).dashed());
                }
            }
        }
        let Some(cut) = cut else { return };
        let rect = Rect::around(boundary.0, 6.0, 6.0).union(Rect::around(boundary.1, 6.0, 6.0));
        if is_split {
            // A healed partition stays as a faint line, because it explains the leaf's outcome.
            let faint = if self.is_current() { &[][..] } else { &[rect] };
            cast::zigzag(scene, boundary, scene.beat.grown_share(cut.at.as_us()), faint);
        }
        let label = match cut.one_way {
            None => tr!("Messages between these replicas are lost."),
            Some(_) => tr!("Messages between these replicas are lost in one direction."),
        };
        if self.is_chosen && self.is_current() {
            scene.add_hit(Hit::pointer_only(ClusterTarget::Partition, label, rect).symbol("cut"));
        }
    }

    /// Draws the client of a side, with its outcome. A read also has its duration. Returns the
    /// outcome in words, if it is the leaf's latest.
    fn draw_client(&self, side: usize, scene: &mut Scene) -> Option<String> {
        let ClusterAt { params, report, .. } = self.shared.at;
        let (body, line) = (self.layout.clients[side], self.layout.outcomes[side]);
        let (sites, mut latest) = (params.texts.sites(), None);
        let is_right = self.layout.is_low && side == 1;
        cast::person(scene, body.center(), body.h / 2.0, Status::Running);
        let mut note = followed::group_name(sites, self.layout.sides[side])
            .filter(|_| !self.layout.is_low)
            .map(str::to_owned);
        if let (Some(exchange @ Exchange { request, home, .. }), Some(time)) =
            (self.latest(side), self.time)
        {
            let (start, end) = self.layout.client_link(side, *home);
            scene.line(start, end, HAIRLINE);
            let ClientBox { activity: [long, short], color } =
                ClientBox::new(std::slice::from_ref(request), request.id.client, time);
            let is_fresh = color == Color::Ink
                && matches!(request.ended_by(time), Some(Outcome::Read(value, 1)) if value != NEVER_WRITTEN);
            let size = if body.h >= 24.0 { 15.0 } else { 13.0 };
            let style =
                TextStyle::new(size).bold().color(if is_fresh { Color::Blue } else { color });
            let is_last = self.begun.last().is_some_and(|it| std::ptr::eq(*it, exchange));
            if is_last || !self.layout.is_low {
                scene.fit_text(line, &[&long, &short], if is_right { style.end() } else { style });
                let took = waited(request, time);
                let is_waiting = request.ended_by(time).is_none() && took >= Time::ms(1);
                // The time is the price only without a partition.
                if self.branch != PARTITIONED
                    && is_read(request)
                    && (is_waiting || request.answered_by(time))
                {
                    note = Some(number::duration(took.as_us()));
                }
            }
            let region = sites.region_name_of(sites.request_origin(request.id.client, *home));
            let label =
                tr!("{name}: {outcome}", name = followed::name(request, region), outcome = long);
            latest = is_last.then(|| tr!("log line as a sentence" => "{line}.", line = label));
            if is_last && self.is_chosen {
                scene.add_hit(Hit::pointer_only(PacelcTarget::Followed(self.branch), &label, line));
            }
            let hit = Hit::new(report.actor(request.id.client), label, body);
            self.add_process(hit.symbol("client"), scene);
        }
        let (x, style) = if is_right { (line.x, NOTE) } else { (line.right(), NOTE.end()) };
        let at = Point::new(x, line.center().y);
        try_fit(scene, line.inset(-1.0, -2.0), at, &[&note.unwrap_or_default()], style);
        latest
    }

    fn draw_replica(&self, id: NodeId, scene: &mut Scene) {
        let Shared { at: ClusterAt { run, report, params }, monitor, outages, .. } = self.shared;
        let (name, layout) = (process_name(run, id), &self.layout);
        let (value, fill) = self.value(id).unzip();
        // A fault appears with its caption in every leaf, even in one that rests on an earlier request.
        let outage = outages.iter().find(|it| it.covers(id, report.now));
        let (status, state, symbol) = match outage.map(|it| it.is_crash) {
            Some(true) => (Status::Crashed, Some(tr!("down").to_owned()), "crashed"),
            Some(false) => (Status::Paused, Some(tr!("paused").to_owned()), "paused"),
            None => {
                let symbol = if fill == Some(Fill::Pale) { "unapplied" } else { "replica" };
                (Status::Running, value.map(|it| text::assignment(SHOWN_KEY, it)), symbol)
            }
        };
        let is_name_inside = layout.is_low || layout.radius < 11.0;
        let content = match value {
            _ if is_name_inside => name.clone(),
            Some(NEVER_WRITTEN) => "\u{2013}".to_owned(),
            value => value.map(text::value).unwrap_or_default(),
        };
        let was_down = (0..2).filter_map(|side| self.latest(side)).any(|exchange| {
            let overlaps =
                |it: &Outage| it.from < exchange.end.min(report.now) && exchange.due < it.to;
            outages.iter().any(|it| it.node == id && it.is_crash && overlaps(it))
        });
        let value = cast::Value::new(content, fill.unwrap_or(Fill::Hollow));
        let node = Node { target: report.actor(id), name: "", value, status, was_down };
        let body = Rect::around(layout.position(id), layout.radius, layout.radius);
        // A product's failover is part of its episode.
        let view = &monitor.snapshot().nodes[id.index()].server;
        if params.values.has_product()
            && self.is_chosen
            && self.is_current()
            && view.role == Role::Leader
        {
            scene.circle(body.center(), layout.radius + 3.0, Style::stroke(Color::Ink, 1.5));
            scene
                .add_hit(Hit::pointer_only(report.actor(id), tr!("leader"), body).symbol("leader"));
        }
        cast::node_body(scene, body, &node.value, status);
        node.draw_name(scene, body, &[], &|_| false);
        if !is_name_inside {
            let corner = layout.inward(body.center(), layout.side(id), -0.6 * layout.radius);
            let beside = Rect::around(corner, layout.radius - 3.0, layout.radius - 3.0);
            let named = Node { name: &name, was_down: false, ..node };
            if !named.draw_name(scene, beside, &[Side::Right, Side::Left], &|_| true) {
                scene.report_dropped(&[&name]);
            }
        }
        let situation = if self.is_current() { monitor.situation(run, id) } else { String::new() };
        let label = match view.special_role {
            "" => attributes(&[&replica_name(id), &state.unwrap_or_default(), &situation]),
            role => attributes(&[&text::server(id.0), role, &situation]),
        };
        self.add_process(Hit::new(report.actor(id), label, body).symbol(symbol), scene);
    }

    /// Returns the path of a request's message, which is shorter if the message is lost.
    fn path(&self, message: &LoggedMessage, side: usize) -> Line {
        let is_client = |node: NodeId| node.index() >= self.shared.at.report.servers();
        let (start, end) = if is_client(message.from) {
            self.layout.client_link(side, message.to)
        } else if is_client(message.to) {
            let (client, replica) = self.layout.client_link(side, message.from);
            (replica, client)
        } else {
            self.layout.link(message.from, message.to)
        };
        let share = match message.loss {
            None => 1.0,
            Some(LossReason::Cut) => 0.36,
            Some(_) => 0.7,
        };
        (start, start.lerp(end, share))
    }

    /// Returns the token of a message. It has no text where it would hide other objects.
    fn token(&self, exchange: &Exchange, logged: &LoggedMessage, time: Time) -> Message {
        let purpose = match logged.purpose.within(Some(exchange.request.op)) {
            Purpose::Heartbeat if is_read(&exchange.request) => Purpose::Confirmation,
            purpose => purpose,
        };
        let mut value = message_token(purpose, &self.replay.operations, time);
        let crosses = logged.from.max(logged.to).index() < self.shared.at.report.servers()
            && self.layout.side(logged.from) != self.layout.side(logged.to);
        let is_copy = matches!(purpose, Purpose::Copy(_));
        if self.layout.is_low && (is_copy || !crosses) || is_copy && !crosses {
            value.text.clear();
        }
        Message {
            target: message_target((!self.is_chosen).then_some(self.branch), logged.id),
            value,
        }
    }

    /// Draws the messages in flight, and the lost messages of each side's latest request.
    fn draw_messages(&self, scene: &mut Scene) {
        let (Some(time), report) = (self.time, self.shared.at.report) else { return };
        // A leaf has only the messages of its requests, so the caption need not fade any.
        let keys = std::mem::take(&mut scene.beat.key_messages);
        for exchange in self.begun.iter().rev() {
            let side = self.layout.side(exchange.home);
            let is_latest = self.latest(side).is_some_and(|it| it.due == exchange.due);
            let main = if time < exchange.end { exchange.key_messages() } else { Vec::new() };
            // One message stands for all those of the request that the partition has stopped.
            let is_cut = |it: &&LoggedMessage| it.loss == Some(LossReason::Cut);
            let is_copy = |it: &&LoggedMessage| matches!(it.purpose, Purpose::Copy(_));
            let cut = exchange.messages.iter().filter(is_cut).min_by_key(|it| !is_copy(it));
            for logged in exchange.messages.iter().filter(|it| it.sent <= time) {
                let (ended, path) = (logged.ended.unwrap_or(Time::MAX), self.path(logged, side));
                if time < ended {
                    let message = self.token(exchange, logged, time);
                    let progress = cast::progress(logged.sent, ended, time);
                    let is_write = matches!(logged.purpose, Purpose::Write(_) | Purpose::Copy(_));
                    let rect = match is_write || main.contains(&logged) {
                        true => message.draw(scene, path, progress),
                        false => cast::faint_dot(scene, path.0.lerp(path.1, progress)),
                    };
                    let [from, to] = [logged.from, logged.to].map(|it| report.endpoint_name(it));
                    scene.add_hit(Hit::pointer_only(
                        message.target,
                        tr!("Message from {from} to {to}"),
                        rect,
                    ));
                } else if is_latest
                    && logged.loss.is_some()
                    && (!is_cut(&logged) || cut == Some(logged))
                {
                    let message = self.token(exchange, logged, time);
                    let rect = match is_copy(&logged) {
                        true => message.draw_lost(scene, path),
                        false => cast::cross(scene, path.1),
                    };
                    scene.add_hit(
                        Hit::pointer_only(message.target, tr!("message lost"), rect).symbol(LOST),
                    );
                }
            }
        }
        scene.beat.key_messages = keys;
    }
}
