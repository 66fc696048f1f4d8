//! The cluster in a panel of the main picture: a ring of replicas between their clients.
//!
//! The *tag* beside a replica has its role, and the one fact about it that the mechanism concerns,
//! such as its term, its token or the error of its clock.

use super::comparison::Panel;
use super::config::{StoreState, byzantine};
use super::evidence::Act;
use super::params::Guard;
use super::ring::{CLIENT_HEIGHT_MIN, Ring};
use super::traffic::Traffic;
use super::violation;
use diagram_kit::cast::{self, Client, Fill, Node, Side, Status};
use diagram_kit::parts::label::{extent, is_free};
use diagram_kit::parts::text::{attributes, replica};
use figure::names::node::marked;
use figure::{Verdict, VerdictStatus};
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Outcome, Value};
use protocols::store::register::FORGED;
use scene::number::duration;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, TextStyle};
use sim::LossReason;
use store_kit::cluster::client_box::{ClientBox, latest_operation};
use store_kit::cluster::text::{self, assignment};
use store_kit::cluster::{
    self, ClientOperation, ClusterReport, NEVER_WRITTEN, Role, SHOWN_KEY, newest_value,
    process_name,
};
use store_kit::replica_row::status;

const TEXT: TextStyle = TextStyle::new(13.0);

/// A position at which a label may start, end or have its middle.
type Place = (Point, Anchor);

/// The cluster of one run at the playhead.
pub struct ClusterView<'a> {
    /// The run.
    pub panel: &'a Panel<'a>,
    /// The report on the run.
    pub report: &'a ClusterReport<'a>,
    /// The verdict on its invariant.
    pub verdict: &'a Verdict,
}

impl ClusterView<'_> {
    /// Draws the cluster, and returns the centres of the replicas.
    pub fn draw(&self, area: Rect, scene: &mut Scene) -> Vec<Point> {
        let (snapshot, report) = (self.panel.monitor.snapshot(), self.report);
        let servers = snapshot.all_servers();
        let clients = NodeSet::first(snapshot.nodes.len()).minus(servers);
        let homes: Vec<_> = clients.iter().map(|id| report.home(id)).collect();
        let mut ring = Ring::new(scene, area, servers.len(), &homes);
        let network = report.record.connectivity_changes.iter().rfind(|it| it.at <= report.now);
        let (sides, changed) = network.map(|it| (&it.components[..], it.at)).unwrap_or_default();
        ring.partition(sides);
        let traffic = Traffic { panel: self.panel, report, ring: &ring, changed };
        let losses = self.panel.episode.losses(report);
        traffic.draw_links(scene);
        clients.iter().for_each(|id| self.draw_client(&ring, id, scene));
        for id in servers.iter() {
            let was_down = losses.iter().any(|it| (it.to, it.loss) == (id, Some(LossReason::Down)));
            self.draw_replica(&ring, id, was_down, scene);
        }
        servers.iter().for_each(|id| self.draw_tag(&ring, id, scene));
        traffic.draw_losses(&losses, scene);
        traffic.draw_messages(scene);
        ring.centers
    }

    /// Returns two wordings of the fact about a replica that the mechanism concerns.
    fn fact(&self, id: NodeId) -> Option<[String; 2]> {
        let Panel { params, monitor, run, attempt, .. } = *self.panel;
        let same = |text: String| [text.clone(), text];
        Some(match (params.guard, cluster::server(run.playhead(), id)?) {
            (Guard::CommitWait, _) => {
                let offset = run.setup().clocks[id.index()].offset_us;
                let error = duration(offset.unsigned_abs());
                if offset > 0 {
                    [tr!("clock {error} fast"), format!("+{error}")]
                } else {
                    [tr!("clock {error} slow"), format!("−{error}")]
                }
            }
            (Guard::Dependencies, StoreState::Lazy(state)) => {
                let other = state.entries().iter().rfind(|entry| entry.key != SHOWN_KEY)?;
                same(assignment(other.key, other.value))
            }
            (Guard::Tombstones, StoreState::Lazy(state)) => match state.entry(SHOWN_KEY)?.value {
                NEVER_WRITTEN => same(tr!("tombstone").to_owned()),
                value => self.is_revived(value).then(|| same(tr!("revived").to_owned()))?,
            },
            (Guard::Pbft, _) if !byzantine(params).contains(id) => {
                let server = &monitor.snapshot().nodes[id.index()].server;
                [server.version.clone(), server.short_version.clone()]
            }
            (Guard::Fencing, _) => {
                let server = &monitor.snapshot().nodes[id.index()].server;
                (server.role == Role::Leader).then(|| same(server.version.clone()))?
            }
            (Guard::OwnTerm, StoreState::Raft(state)) => {
                let (index, term) = attempt?.inherited.filter(|it| it.0 >= state.log().base())?;
                if state.log().term_at(index) == Some(term) {
                    [tr!("has entry {index}"), tr!("entry {index}")]
                } else {
                    [tr!("lacks entry {index}"), tr!("no entry {index}")]
                }
            }
            (Guard::Membership, StoreState::Raft(state)) => {
                let mut everyone = monitor.snapshot().all_servers().iter();
                let removed = marked(everyone.find(|other| !state.members().is_voter(*other))?);
                [tr!("excludes {removed}"), tr!("drops {removed}")]
            }
            (guard, StoreState::Raft(state))
                if guard == Guard::Vote || violation::is_split(self.verdict) =>
            {
                same(tr!("term {term}", term = state.term()))
            }
            _ => return None,
        })
    }

    /// Returns true if this deleted value has come back.
    fn is_revived(&self, value: Value) -> bool {
        self.panel.revived == Some(value)
    }

    /// Returns the role of a leader, which tells it apart from a leader of another term.
    fn leader_title(&self, id: NodeId) -> &'static str {
        let nodes = &self.panel.monitor.snapshot().nodes;
        let term = |id: NodeId| match cluster::server(self.panel.run.playhead(), id)? {
            StoreState::Raft(state) if nodes[id.index()].server.role == Role::Leader => {
                Some(state.term())
            }
            _ => None,
        };
        let terms = || NodeSet::first(self.report.servers()).iter().filter_map(term);
        if term(id) < terms().max() {
            tr!("old leader")
        } else if term(id) > terms().min() {
            tr!("new leader")
        } else {
            tr!("leader")
        }
    }

    /// Draws the tag of a replica if it has room, and adds the replica's hit region.
    fn draw_tag(&self, ring: &Ring, id: NodeId, scene: &mut Scene) {
        let Panel { params, monitor, run, attempt, .. } = *self.panel;
        let server = &monitor.snapshot().nodes[id.index()].server;
        let is_byzantine = byzantine(params).contains(id);
        let (role, symbol) = match server.role {
            _ if run.playhead().state(id).is_none() => (tr!("crashed"), "crashed"),
            _ if run.playhead().paused(id) => (tr!("paused"), "paused"),
            _ if is_byzantine => (tr!("Byzantine"), "replica"),
            _ if !server.special_role.is_empty() => (server.special_role, "replica"),
            Role::Leader if params.guard == Guard::Fencing => (tr!("holder"), "leader"),
            // In a flat ring, a longer tag would cover the path of the messages.
            Role::Leader if ring.is_flat() => (tr!("leader"), "leader"),
            Role::Leader => (self.leader_title(id), "leader"),
            _ => ("", "replica"),
        };
        let is_wrong_leader = violation::wrong_leader(self.verdict, self.report) == Some(id);
        let is_dissenter = self.verdict.status == VerdictStatus::Violated
            && attempt.is_some_and(|it| (it.act, it.actor) == (Act::Decide, id));
        let lacking = || [tr!("lacked an entry"), tr!("incomplete")].map(str::to_owned);
        let [fact, brief] = self.fact(id).or(is_wrong_leader.then(lacking)).unwrap_or_default();
        let with_role = |fact: &str| attributes(&[role, fact]);
        let tag = with_role(&fact);
        let is_lock_service = params.guard == Guard::Fencing && u64::from(id.0) == params.replicas;
        let short_role = match symbol {
            _ if is_lock_service => tr!("short for lock service" => "lock"),
            "leader" if params.guard != Guard::Fencing => tr!("leader"),
            _ => "",
        };
        let is_red =
            is_byzantine || is_wrong_leader || is_dissenter || self.is_revived(server.value);
        let style = if is_red { TEXT.color(Color::Red) } else { TEXT };
        let fault = if is_wrong_leader && !violation::is_split(self.verdict) { &*fact } else { "" };
        let wordings = [&*tag, fault, &with_role(&brief), &brief, role, short_role];
        // A short tag beside the name is clearer than a long one among the links.
        let places = tag_places(ring, id);
        if ring.is_flat() || annotate(ring, &places[..2], &wordings, style, scene).is_none() {
            annotate(ring, &places, &wordings, style, scene);
        }
        let value =
            if server.has_value { assignment(SHOWN_KEY, server.value) } else { String::new() };
        let label = attributes(&[&replica(id), &tag, &value, &monitor.situation(run, id)]);
        scene.add_hit(Hit::new(self.report.actor(id), label, ring.body(id)).symbol(symbol));
    }

    /// Returns the last value in a replica's log that it does not know to be committed.
    fn uncommitted(&self, id: NodeId) -> Option<Value> {
        let StoreState::Raft(state) = cluster::server(self.panel.run.playhead(), id)? else {
            return None;
        };
        let writes = (state.commit_index() + 1..=state.last_index())
            .filter_map(|index| state.log().entry(index)?.command);
        writes.rev().find(|write| write.key == SHOWN_KEY).map(|write| write.value)
    }

    /// Returns a replica's value. Its fill depends only on the replicas of its own run.
    fn value(&self, id: NodeId) -> cast::Value {
        let Panel { params, monitor, .. } = *self.panel;
        let server = &monitor.snapshot().nodes[id.index()].server;
        let is_newest = newest_value(self.report.operations(), self.report.now)
            == Some(server.value)
            && !self.panel.is_old(server.value);
        let fill = if is_newest { Fill::Solid } else { Fill::Hollow };
        if params.guard == Guard::Pbft {
            let mut decisions = self.panel.attempts.begun(self.report.now);
            let own = decisions.find(|it| it.actor == id && it.taken_at().is_some());
            return cast::Value::new(
                own.map(|it| it.result.to_string()).unwrap_or_default(),
                Fill::Hollow,
            );
        }
        match self.uncommitted(id).filter(|value| params.is_manual() && *value != server.value) {
            _ if !server.has_value || self.report.operations().is_empty() => cast::Value::default(),
            Some(value) => cast::Value::new(text::value(value), Fill::Pale),
            None if server.value == FORGED.value => cast::Value::new(tr!("fake"), fill),
            None => cast::Value::new(text::value_or(server.value, "–"), fill),
        }
    }

    fn draw_replica(&self, ring: &Ring, id: NodeId, was_down: bool, scene: &mut Scene) {
        let (name, body) = (id.to_string(), ring.body(id));
        let mut node = Node {
            target: self.panel.own(self.report.actor(id)),
            name: &name,
            value: self.value(id),
            status: status(self.panel.run, id, byzantine(self.panel.params)),
            was_down,
        };
        let style = TEXT.middle();
        let width = extent(body.center(), &node.value.text, style);
        if width.w > body.w + 4.0 || !is_free(scene, width) {
            node.value.text.clear();
        }
        cast::node_body(scene, body, &node.value, node.status);
        let (x, y) = outward(ring, id);
        let [outer, inner] =
            if x < 0.0 { [Side::Left, Side::Right] } else { [Side::Right, Side::Left] };
        let [far, near] =
            if y < 0.0 { [Side::Above, Side::Below] } else { [Side::Below, Side::Above] };
        // A name beside a replica keeps clear of the link to its client.
        let (body, sides) = if ring.is_flat() {
            (Rect { y: body.y + 7.0 * y, ..body }, [outer, inner, far, near])
        } else {
            (body, [far, outer, inner, near])
        };
        if !node.draw_name(scene, body, &sides, &|rect| ring.has_room(rect)) {
            scene.report_dropped(&[&name]);
        }
    }

    /// Returns true if a read is a victim of the violated invariant. Some stores allow stale reads.
    fn is_victim(&self, operation: &ClientOperation) -> bool {
        let Some(Outcome::Read(value, _)) = operation.ended_by(self.report.now) else {
            return false;
        };
        let Some(since) = self.verdict.since else { return false };
        let is_wrong = operation.is_old_read() || operation.ended == Some(since);
        operation.ended >= Some(since) && (is_wrong || self.is_revived(value))
    }

    /// Returns a client's latest request of the episode, and its outcome.
    fn activity(&self, id: NodeId) -> (Option<&ClientOperation>, ClientBox) {
        let (operations, now) = (self.report.operations(), self.report.now);
        let latest =
            latest_operation(operations, id, now).filter(|it| self.panel.episode.follows(it, now));
        let mut client = ClientBox::new(if latest.is_some() { operations } else { &[] }, id, now);
        if let Some(read) = latest
            && let Some(Outcome::Read(value, _)) = read.ended_by(now)
        {
            if self.is_victim(read) {
                client.color = Color::Red;
            } else if read.is_old_read() || self.panel.is_old(value) {
                client.color = Color::Ink;
            }
        }
        (latest, client)
    }

    /// Draws a client with the outcome of its latest request, and the timestamp of a write.
    fn draw_client(&self, ring: &Ring, id: NodeId, scene: &mut Scene) {
        let (name, short) = (self.report.name(id), process_name(self.panel.run, id));
        let (mut room, body) = (ring.clients[id.index() - ring.centers.len()], ring.body(id));
        let ((request, client), (x, y)) = (self.activity(id), outward(ring, id));
        let (outcome, color) = (&client.activity.each_ref().map(String::as_str), client.color);
        let stamp = request.and_then(|it| self.panel.attempts.stamp(it.id, self.report.now));
        let stamp =
            stamp.map(|it| tr!("stamp {stamp}", stamp = it.as_us() / 1000)).unwrap_or_default();
        let inward = |by: f32| [(body.center().offset(0.0, -y * by), Anchor::Middle)];
        if room.h >= CLIENT_HEIGHT_MIN {
            let target = self.panel.own(self.report.actor(id));
            Client { target, names: &[&name, &short], outcome, color, status: Status::Running }
                .draw(scene, room);
            annotate(ring, &inward(room.h / 2.0 + 6.0), &[&stamp], TEXT, scene);
        } else {
            cast::person(scene, body.center(), body.h / 2.0, Status::Running);
            let beside = [(body.center().offset(x * 22.0, 0.0), Anchor::Middle)];
            annotate(ring, &beside, &[&short], TEXT.muted(), scene);
            let wordings = [&stamp, outcome[0], outcome[1]];
            let text = annotate(ring, &inward(18.0), &wordings, TEXT.bold().color(color), scene);
            room = room.union(text.unwrap_or(room));
        }
        let server = request.map_or(self.report.home(id), |it| self.report.receiver(it));
        let label = attributes(&[&client.label(&name, server), &stamp]);
        scene.add_hit(Hit::new(self.report.actor(id), label, room).symbol("client"));
    }
}

/// Returns the horizontal and the vertical direction from the ring's middle to a process, as signs.
fn outward(ring: &Ring, id: NodeId) -> (f32, f32) {
    let (at, middle) = (ring.body(id).center(), ring.area.center());
    ((at.x - middle.x - 1.0).signum(), (at.y - middle.y - 1.0).signum())
}

/// Returns the places for a replica's tag, best first: beside its name, or else around its circle.
fn tag_places(ring: &Ring, id: NodeId) -> [Place; 8] {
    let (at, (x, y), radius) = (ring.centers[id.index()], outward(ring, id), ring.radius);
    let beside =
        |dx: f32, dy: f32| (at.offset(dx, dy), if dx < 0.0 { Anchor::End } else { Anchor::Start });
    let (row, rim) = (y * (radius + 13.5), radius + 4.0);
    [
        beside(x * 10.0, row),
        beside(-x * 10.0, row),
        beside(-x * rim, y * 8.0),
        beside(x * rim, y * 8.0),
        beside(x * (rim + 12.0), y * 8.0),
        beside(x * 4.0, -y * (rim + 4.0)),
        beside(-x * rim, -y * 8.0),
        (at.offset(0.0, -y * (rim + 4.0)), Anchor::Middle),
    ]
}

/// Draws the first wording that has room at one of `places`, and returns its rectangle.
fn annotate(
    ring: &Ring,
    places: &[Place],
    wordings: &[&str],
    style: TextStyle,
    scene: &mut Scene,
) -> Option<Rect> {
    for text in wordings.iter().filter(|text| !text.is_empty()) {
        for &(at, anchor) in places {
            let rect = extent(at, text, style.anchor(anchor));
            if ring.has_room(rect) && !ring.is_cut(rect) && is_free(scene, rect) {
                scene.text_middle(at, *text, style.anchor(anchor));
                return Some(rect);
            }
        }
    }
    None
}
