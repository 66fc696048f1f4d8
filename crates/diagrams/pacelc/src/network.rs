//! Gives the run of a leaf to the shared painter: the replicas, two clients and the messages of the
//! followed requests, all at the leaf's [one time](super::moment).

use super::followed::{self, is_read};
use super::layout::Layout;
use super::leaf_runs::message_target;
use super::moment::Moment;
use super::replay::Exchange;
use super::tree::Tree;
use diagram_kit::cast::{self, Fill, Status};
use diagram_kit::network::{Actor, Body, ClientBody, Network, NodeBody, Role, Transit};
use diagram_kit::parts::text::{attributes, replica as replica_name};
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::{Beat, Color, Hit, Playback, Rect, Scene, Style, Typography};
use sim::LossReason;
use store_kit::cluster::{
    ClusterAt, LoggedMessage, NEVER_WRITTEN, Purpose, SHOWN_KEY, message_token, process_name, text,
};

/// The network in one leaf.
pub struct LeafNetwork<'a> {
    /// The data of the whole picture.
    pub tree: &'a Tree<'a>,
    /// The leaf's index.
    pub index: usize,
    /// The leaf's run at its time.
    pub moment: &'a Moment<'a>,
    /// The replicas of the near and the far side.
    pub sides: [NodeSet; 2],
    /// The positions.
    pub layout: Layout,
}

impl<'a> LeafNetwork<'a> {
    /// Arranges the network of the leaf with an index in `area`.
    pub fn new(
        tree: &'a Tree<'a>,
        (index, moment): (usize, &'a Moment<'a>),
        area: Rect,
        text: Typography,
    ) -> Self {
        let report = &tree.at.report;
        let far = followed::far_side(report, report.now);
        let sides = [NodeSet::first(report.servers()).minus(far), far];
        let layout = Layout::new(area, sides[0].len().max(far.len()), text);
        Self { tree, index, moment, sides, layout }
    }

    /// Returns the latest followed request that has begun on a side.
    pub fn latest(&self, side: usize) -> Option<&'a Exchange> {
        self.moment.begun().iter().copied().rfind(|it| self.sides[side].contains(it.home))
    }

    fn first(&self, side: usize) -> Option<&'a Exchange> {
        self.moment.exchanges.iter().copied().find(|it| self.sides[side].contains(it.home))
    }

    /// Returns the replicas of a side from left to right. The one beside the client comes first.
    fn row(&self, side: usize) -> Vec<NodeId> {
        let home = self.first(side).map(|it| it.home);
        home.into_iter().chain(self.sides[side].iter().filter(|it| Some(*it) != home)).collect()
    }

    /// Draws the area behind each side.
    pub fn draw_zones(&self, scene: &mut Scene) {
        for zone in &self.layout.zones[..if self.sides[1].is_empty() { 1 } else { 2 }] {
            scene.rect(*zone, 8.0, Style::fill(Color::Gray).alpha(22));
        }
    }

    /// Draws the network. `annotate` adds the leaf's marks, whose texts the messages avoid.
    pub fn draw(&self, scene: &mut Scene, annotate: &mut dyn FnMut(&Network<'_>, &mut Scene)) {
        let (Moment { replay, time, .. }, [near, far]) = (self.moment, self.layout.zones);
        let change = replay.record.blocked_links.iter().rfind(|(at, _)| at <= time);
        let (messages, control) = (self.messages(), self.tree.leaf_runs.control_number(self.index));
        let (actors, links) = self.actors_and_links(&messages);
        // A leaf has only the messages of its requests, so the caption need not fade any.
        let beat = &Beat { key_messages: Vec::new(), ..self.tree.play.beat.clone() };
        let network = Network {
            now: *time,
            area: near.union(far),
            actors,
            links,
            is_blocked: &|from, to| change.is_some_and(|(_, links)| links.is_blocked(from, to)),
            changed_at: change.map_or_default(|(at, _)| *at),
            messages,
            token: &|id| self.token(id),
            names_partition: false,
            is_main_run: control.is_none(),
            play: Playback { beat, ..self.tree.play },
        };
        let first_hit = scene.hits.len();
        // The first replica's name keeps clear of the round trips below it.
        let (below, index) = (
            self.layout.replica(0, (0, 1)).0.offset(0.0, self.layout.radius + 9.0),
            scene.reserved.len(),
        );
        scene.reserved.push(Rect::around(below, 4.0, 4.0));
        network.draw(scene, &mut |scene| {
            scene.reserved.remove(index);
            annotate(&network, scene);
        });
        if control.is_some() {
            add_control_messages(&network, control, scene);
        } else if !self.is_current() {
            // The other branch has the same processes, and the keyboard visits each only once.
            scene.hits[first_hit..].iter_mut().for_each(|hit| hit.focusable = false);
        }
    }

    /// Returns true if the leaf shows the events at the playhead.
    pub fn is_current(&self) -> bool {
        self.tree.leaf_runs.takes(self.index / 2, self.tree.at.report.now)
    }

    /// Returns the actors, and the links from the first replica and of the drawn `messages`.
    fn actors_and_links(&self, messages: &[Transit]) -> (Vec<Actor>, Vec<(NodeId, NodeId)>) {
        let (mut actors, mut links) = (Vec::<Actor>::new(), Vec::new());
        let mut link = |a: NodeId, b: NodeId| {
            if a != b && !links.contains(&(a.min(b), a.max(b))) {
                links.push((a.min(b), a.max(b)));
            }
        };
        let rows = [0, 1].map(|side| self.row(side));
        for (side, row) in rows.iter().enumerate() {
            for (index, &id) in row.iter().enumerate() {
                actors.push(self.replica(id, side, index));
                link(rows[0][0], id);
                link(row[0], id);
            }
        }
        let [near, far] = [0, 1].map(|side| self.latest(side).or_else(|| self.first(side)));
        // A client that has used both sides appears on the side of its latest request.
        let is_far_later =
            self.moment.begun().last().is_some_and(|it| self.sides[1].contains(it.home));
        let mut clients = [(0, near), (1, far)];
        clients.rotate_left(usize::from(is_far_later));
        for (side, exchange) in clients {
            let is_new =
                |it: &&Exchange| actors.iter().all(|actor| actor.id != it.request.id.client);
            if let Some(exchange) = exchange.filter(is_new) {
                actors.push(self.client(exchange, side));
                link(exchange.request.id.client, exchange.home);
            }
        }
        for it in messages.iter().filter(|it| it.role != Role::Routine) {
            if it.sent <= self.moment.time && (it.loss.is_some() || self.moment.time < it.ended) {
                link(it.ends.0, it.ends.1);
            }
        }
        (actors, links)
    }

    fn replica(&self, id: NodeId, side: usize, index: usize) -> Actor {
        let Tree { at: ClusterAt { run, report, .. }, monitor, outages, .. } = self.tree;
        let (name, time) = (process_name(run, id), self.moment.time);
        let (value, fill) = self.moment.value(id).unzip();
        let is_leader = self.moment.replay.is_leader(id, time);
        let outage = outages.iter().find(|it| it.covers(id, time));
        let (status, state, symbol) = match outage.map(|it| it.is_crash) {
            Some(true) => (Status::Crashed, Some(tr!("down").to_owned()), "crashed"),
            Some(false) => (Status::Paused, Some(tr!("paused").to_owned()), "paused"),
            None => {
                let symbol = match fill {
                    Some(Fill::Pale) => "unapplied",
                    _ if is_leader => "leader",
                    _ => "replica",
                };
                (Status::Running, value.map(|it| text::assignment(SHOWN_KEY, it)), symbol)
            }
        };
        let content = match value {
            Some(NEVER_WRITTEN) => "\u{2013}".to_owned(),
            value => value.map_or_default(text::value),
        };
        let was_down = (0..2).filter_map(|side| self.latest(side)).any(|exchange| {
            let mut crashes = outages.iter().filter(|it| it.node == id && it.is_crash);
            crashes.any(|it| it.from < exchange.end.min(time) && exchange.due < it.to)
        });
        let situation = if time == report.now { monitor.situation(run, id) } else { String::new() };
        let label = match monitor.snapshot().nodes[id.index()].server.special_role {
            "" => attributes(&[&replica_name(id), &state.unwrap_or_default(), &situation]),
            role => attributes(&[&text::server(id.0), role, &situation]),
        };
        let (at, side) = self.layout.replica(side, (index, self.sides[side].len()));
        let mut captions = vec![name.clone()];
        if is_leader && status != Status::Crashed && self.layout.is_large() {
            captions.insert(0, attributes(&[&name, tr!("leader")]));
        }
        let value = cast::Value::new(content, fill.unwrap_or(Fill::Hollow));
        let radius = self.layout.radius;
        let body = NodeBody { at, radius, captions, side, value, status, was_down, is_leader };
        let name = report.endpoint_name(id);
        Actor { id, target: report.actor(id), name, label, symbol, body: Body::Node(body) }
    }

    /// Returns the client of a request. The leaf writes its outcome, which is wider than its room.
    fn client(&self, exchange: &Exchange, side: usize) -> Actor {
        let (report, id) = (&self.tree.at.report, exchange.request.id.client);
        let (room, color) = (self.layout.client(side), Color::Ink);
        let body = Body::Client(ClientBody { room, captions: vec![], outcome: vec![], color });
        let (name, label) = (report.endpoint_name(id), self.describe(exchange));
        Actor { id, target: report.actor(id), name, label, symbol: "client", body }
    }

    /// Returns the name of a request, with its outcome if it has begun.
    pub fn describe(&self, Exchange { request, home, .. }: &Exchange) -> String {
        let (sites, client) = (self.tree.at.params.texts.sites(), request.id.client);
        let name =
            followed::name(request, sites.region_name_of(sites.request_origin(client, *home)));
        let [outcome, _] = self.moment.outcome(request).activity;
        if outcome.is_empty() { name } else { tr!("{name}: {outcome}") }
    }

    /// Returns the messages in flight, and the lost messages of each side's latest request.
    fn messages(&self) -> Vec<Transit> {
        let mut transits = Vec::<Transit>::new();
        for exchange in self.moment.begun().iter().rev() {
            let is_latest =
                (0..2).any(|side| self.latest(side).is_some_and(|it| it.due == exchange.due));
            if !is_latest && exchange.end < self.moment.time {
                continue;
            }
            let keys = exchange.key_messages();
            for logged in &exchange.messages {
                let LoggedMessage { id, from, to, sent, loss, purpose, .. } = *logged;
                let (ended, is_lost) = (logged.ended.unwrap_or(sent), loss.is_some());
                let is_write = matches!(purpose, Purpose::Write(_) | Purpose::Copy(_));
                let is_over = ended <= self.moment.time;
                let role = match loss {
                    // A small leaf has room for only the cross of a message that the partition has stopped.
                    Some(LossReason::Cut) if is_over && !(is_write && self.layout.is_high()) => {
                        Role::Watched
                    }
                    _ if is_write || is_lost || keys.contains(&logged) => Role::Followed,
                    _ => Role::Routine,
                };
                if transits.iter().all(|it| it.id != id) {
                    let ends = (from, to);
                    transits.push(Transit { id, ends, sent, ended, loss, role, symbol: "" });
                }
            }
        }
        transits
    }

    /// Returns the token of a message. A word would hide the replicas of one side, so only a
    /// message between the sides has one.
    fn token(&self, id: u32) -> cast::Value {
        let mut found = self.moment.begun().iter().rev().filter_map(|exchange| {
            Some((&exchange.request, exchange.messages.iter().find(|it| it.id == id)?))
        });
        let Some((request, logged)) = found.next() else { return cast::Value::default() };
        let purpose = match logged.purpose.within(Some(request.op)) {
            Purpose::Heartbeat if is_read(request) => Purpose::Confirmation,
            purpose => purpose,
        };
        let mut token = message_token(purpose, &self.moment.replay.operations, self.moment.time);
        let ends = [logged.from, logged.to];
        let crosses = self.sides.iter().all(|side| ends.iter().any(|it| side.contains(*it)));
        if !crosses && !self.layout.is_large() {
            token.text.clear();
        }
        token
    }
}

/// Adds the hit regions of a control run's messages in flight, by which a cue names them.
fn add_control_messages(network: &Network<'_>, control: Option<usize>, scene: &mut Scene) {
    for it in network.messages.iter().filter(|it| (it.sent..it.ended).contains(&network.now)) {
        let Some((start, end)) = network.line(it.ends.0, it.ends.1) else { continue };
        let share = cast::progress(it.sent, it.ended, network.now);
        let at = start.lerp(end, if it.loss.is_some() { share / 2.0 } else { share });
        let label = tr!("Message in the run of another leaf");
        scene.add_hit(Hit::pointer_only(
            message_target(control, it.id),
            label,
            Rect::around(at, 9.0, 9.0),
        ));
    }
}
