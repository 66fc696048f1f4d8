//! The cluster of the main picture: a ring of replicas between their clients.

use super::config::{StoreState, byzantine};
use super::evidence::Act;
use super::overview::MainRun;
use super::params::Guard;
use super::ring::Ring;
use super::tag::{Tag, annotate, outward};
use super::{traffic, violation};
use diagram_kit::cast::{self, Fill, Side};
use diagram_kit::network::{Actor, Body, ClientBody, Network, NodeBody};
use diagram_kit::parts::label::try_fit;
use diagram_kit::parts::text::{attributes, replica};
use figure::names::node::marked;
use figure::{Verdict, VerdictStatus};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Outcome, Value};
use protocols::store::register::FORGED;
use scene::metrics::text_width;
use scene::number::duration;
use scene::{Anchor, Color, Playback, Point, Rect, Scene, Style, TextStyle};
use sim::LossReason;
use store_kit::cluster::client_box::{ClientBox, latest_operation};
use store_kit::cluster::text::{self, assignment};
use store_kit::cluster::{
    self, ClientOperation, ClusterReport, NEVER_WRITTEN, Role, SHOWN_KEY, newest_value,
    process_name,
};
use store_kit::replica_row::status;

const TEXT: TextStyle = TextStyle::new(13.0);

/// The cluster of one run at the playhead.
pub struct ClusterView<'a> {
    /// The run.
    pub main: &'a MainRun<'a>,
    /// The report on the run.
    pub report: &'a ClusterReport<'a>,
    /// The verdict on its invariant.
    pub verdict: &'a Verdict,
}

impl ClusterView<'_> {
    /// Draws the cluster, and returns the centres of the replicas.
    pub fn draw(&self, area: Rect, play: Playback<'_>, scene: &mut Scene) -> Vec<Point> {
        let (snapshot, report) = (self.main.monitor.snapshot(), self.report);
        let servers = snapshot.all_servers();
        let clients = NodeSet::first(snapshot.nodes.len()).minus(servers);
        let homes: Vec<_> = clients.iter().map(|id| report.home(id)).collect();
        let ring = Ring::new(area, servers.len(), &homes, self.main.params.guard);
        let losses = self.main.episode.losses(report);
        let tags: Vec<Tag> = servers.iter().map(|id| self.tag(id)).collect();
        let was_down =
            |id| losses.iter().any(|it| (it.to, it.loss) == (id, Some(LossReason::Down)));
        // The painter makes room for an author's name, and for the note "was down".
        let has_names = !scene.names.is_empty();
        let is_named_apart = |id| has_names || was_down(id);
        let replicas = servers
            .iter()
            .zip(&tags)
            .map(|(id, tag)| self.replica(&ring, id, tag, [was_down(id), is_named_apart(id)]));
        let pairs = servers.iter().flat_map(|b| (0..b.0).map(move |a| (NodeId(a), b)));
        let changes = report.record.connectivity_changes.iter().map(|it| it.at);
        let network = Network {
            now: report.now,
            area,
            actors: clients.iter().map(|id| self.client(&ring, id)).chain(replicas).collect(),
            links: pairs
                .chain(clients.iter().map(|id| (snapshot.nodes[id.index()].receiver, id)))
                .collect(),
            is_blocked: &|from, to| snapshot.blocked_links.is_blocked(from, to),
            changed_at: changes.filter(|at| *at <= report.now).max().unwrap_or_default(),
            messages: traffic::transits(self.main, &losses, play.beat),
            token: &|id| traffic::token(self.main, report, id),
            names_partition: false,
            is_main_run: true,
            play,
        };
        network.draw(scene, &mut |scene| {
            for (id, tag) in servers.iter().zip(&tags) {
                let is_actor = play.beat.actors.contains(&report.actor(id));
                if is_named_apart(id) || !tag.draw_with_name(&ring, id, is_actor, scene) {
                    tag.draw_apart(&ring, id, scene);
                }
            }
            for (id, room) in clients.iter().zip(&ring.clients) {
                self.annotate_client(&ring, id, *room, scene);
            }
            self.annotate_link(&ring, scene);
        });
        ring.centers
    }

    /// Adds a client's timestamp, and its outcome if that is larger than the painter's.
    fn annotate_client(&self, ring: &Ring, id: NodeId, room: Rect, scene: &mut Scene) {
        if ring.has_large_outcome(room) {
            let (client, at) = (self.activity(id).1, room.center().offset(0.0, -33.0));
            let style = TextStyle::new(17.0).bold().middle().color(client.color);
            let wordings = client.activity.each_ref().map(String::as_str);
            try_fit(scene, room.inset(0.0, -4.0), at, &wordings, style);
        }
        let inward = room.center().offset(0.0, -outward(ring, id).1 * (room.h / 2.0 + 10.0));
        annotate(ring, &[(inward, Anchor::Middle)], &[&self.stamp(id)], ring.text(), scene);
    }

    /// Writes the delay and the losses of the link between B and C beside it, in a cluster of three.
    fn annotate_link(&self, ring: &Ring, scene: &mut Scene) {
        let (now, blocked) = (self.report.now, &self.main.monitor.snapshot().blocked_links);
        let &[_, b, c] = &ring.centers[..] else { return };
        if !self.main.params.is_manual() || blocked.is_blocked(NodeId(1), NodeId(2)) {
            return;
        }
        let ended = self.report.record.messages.sent_during(Time::ZERO, now).iter().filter(|it| {
            matches!((it.from.0, it.to.0), (1, 2) | (2, 1)) && it.ended.is_some_and(|at| at <= now)
        });
        let delay = ended.clone().find_map(|it| Some((it.arrival()? - it.sent).as_us()));
        let lost = ended.clone().filter(|it| it.loss == Some(LossReason::Random)).count();
        let losses = (lost > 0).then(|| tr!("{lost} of {sent} lost", sent = ended.count()));
        let (at, style) = (b.lerp(c, 0.5).offset(-7.0, 0.0), TEXT.muted());
        let right = (at.offset(14.0, -ring.radius / 2.0), Anchor::Start);
        annotate(ring, &[right], &[&losses.unwrap_or_default()], style, scene);
        let Some(delay) = delay else { return };
        if annotate(ring, &[(at, Anchor::End)], &[&duration(delay)], style, scene).is_some() {
            // The square root keeps the bar of a short delay visible.
            let w = 2.5 * ring.radius * (delay as f32 / 500_000.0).min(1.0).sqrt();
            scene.rect(Rect::new(at.x - w, at.y + 9.0, w, 4.0), 1.0, Style::fill(Color::Orange));
        }
    }

    /// Returns two wordings of the fact about a replica that the mechanism concerns.
    fn fact(&self, id: NodeId) -> Option<[String; 2]> {
        let MainRun { params, monitor, run, attempt, .. } = *self.main;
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
            (Guard::Vote, StoreState::Raft(state)) => {
                let term = tr!("term {term}", term = state.term());
                match state.voted_for().map(marked) {
                    Some(candidate) if state.voted_for() != Some(id) => {
                        let vote = tr!("voted for {candidate}");
                        [attributes(&[&term, &vote]), vote]
                    }
                    Some(_) => same(term),
                    None => [attributes(&[&term, tr!("no vote")]), tr!("no vote").to_owned()],
                }
            }
            (_, StoreState::Raft(state)) if violation::is_split(self.verdict) => {
                same(tr!("term {term}", term = state.term()))
            }
            _ => return None,
        })
    }

    /// Returns true if this deleted value has come back.
    fn is_revived(&self, value: Value) -> bool {
        self.main.revived == Some(value)
    }

    /// Returns the role of a leader, which tells it apart from a leader of another term.
    fn leader_title(&self, id: NodeId) -> &'static str {
        let nodes = &self.main.monitor.snapshot().nodes;
        let term = |id: NodeId| match cluster::server(self.main.run.playhead(), id)? {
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

    fn tag(&self, id: NodeId) -> Tag {
        let MainRun { params, monitor, run, attempt, .. } = *self.main;
        let server = &monitor.snapshot().nodes[id.index()].server;
        let is_byzantine = byzantine(params).contains(id);
        let (role, symbol) = match server.role {
            _ if run.playhead().state(id).is_none() => (tr!("crashed"), "crashed"),
            _ if run.playhead().paused(id) => (tr!("paused"), "paused"),
            _ if is_byzantine => (tr!("Byzantine"), "replica"),
            _ if !server.special_role.is_empty() => (server.special_role, "replica"),
            Role::Leader if params.guard == Guard::Fencing => (tr!("holder"), "leader"),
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
        let fault = if is_wrong_leader && !violation::is_split(self.verdict) { &*fact } else { "" };
        let wordings = [&*tag, fault, &with_role(&brief), &brief, role, short_role];
        Tag { wordings: wordings.map(str::to_owned), is_red, symbol }
    }

    /// Returns the last value in a replica's log that it does not know to be committed.
    fn uncommitted(&self, id: NodeId) -> Option<Value> {
        let StoreState::Raft(state) = cluster::server(self.main.run.playhead(), id)? else {
            return None;
        };
        let writes = (state.commit_index() + 1..=state.last_index())
            .filter_map(|index| state.log().entry(index)?.command);
        writes.rev().find(|write| write.key == SHOWN_KEY).map(|write| write.value)
    }

    /// Returns a replica's value.
    fn value(&self, id: NodeId) -> cast::Value {
        let MainRun { params, monitor, .. } = *self.main;
        let server = &monitor.snapshot().nodes[id.index()].server;
        let is_newest = newest_value(self.report.operations(), self.report.now)
            == Some(server.value)
            && !self.main.is_old(server.value);
        let fill = if is_newest { Fill::Solid } else { Fill::Hollow };
        if params.guard == Guard::Pbft {
            let mut decisions = self.main.attempts.begun(self.report.now);
            let own = decisions.find(|it| it.actor == id && it.taken_at().is_some());
            return cast::Value::new(own.map_or_default(|it| it.result.to_string()), Fill::Hollow);
        }
        match self.uncommitted(id).filter(|value| params.is_manual() && *value != server.value) {
            _ if !server.has_value || self.report.operations().is_empty() => cast::Value::default(),
            Some(value) => cast::Value::new(text::value(value), Fill::Pale),
            None if server.value == FORGED.value => cast::Value::new(tr!("fake"), fill),
            None => cast::Value::new(text::value_or(server.value, "–"), fill),
        }
    }

    fn replica(
        &self,
        ring: &Ring,
        id: NodeId,
        tag: &Tag,
        [was_down, is_named]: [bool; 2],
    ) -> Actor {
        let MainRun { params, monitor, run, .. } = *self.main;
        let (server, mut value) = (&monitor.snapshot().nodes[id.index()].server, self.value(id));
        if text_width(&value.text, TEXT.font) > 2.0 * ring.radius + 4.0 {
            value.text.clear();
        }
        let body = Body::Node(NodeBody {
            at: ring.centers[id.index()],
            radius: ring.radius,
            captions: Vec::from_iter(is_named.then(|| id.to_string())),
            side: if outward(ring, id).1 < 0.0 { Side::Above } else { Side::Below },
            value,
            status: status(run, id, byzantine(params)),
            was_down,
            is_leader: server.role == Role::Leader,
        });
        let stored =
            if server.has_value { assignment(SHOWN_KEY, server.value) } else { String::new() };
        let label =
            attributes(&[&replica(id), &tag.wordings[0], &stored, &monitor.situation(run, id)]);
        let (target, name) = (self.report.actor(id), self.report.name(id));
        Actor { id, target, name, label, symbol: tag.symbol, body }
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
            latest_operation(operations, id, now).filter(|it| self.main.episode.follows(it, now));
        let mut client = ClientBox::new(if latest.is_some() { operations } else { &[] }, id, now);
        if let Some(read) = latest
            && let Some(Outcome::Read(value, _)) = read.ended_by(now)
        {
            if self.is_victim(read) {
                client.color = Color::Red;
            } else if read.is_old_read() || self.main.is_old(value) {
                client.color = Color::Ink;
            }
        }
        (latest, client)
    }

    /// Returns the timestamp of a client's latest write, or an empty text.
    fn stamp(&self, id: NodeId) -> String {
        let stamp =
            self.activity(id).0.and_then(|it| self.main.attempts.stamp(it.id, self.report.now));
        stamp.map_or_default(|it| tr!("stamp {stamp}", stamp = it.as_us() / 1000))
    }

    /// Returns a client with the outcome of its latest request.
    fn client(&self, ring: &Ring, id: NodeId) -> Actor {
        let (name, (request, client)) = (self.report.name(id), self.activity(id));
        let server = request.map_or(self.report.home(id), |it| self.report.receiver(it));
        let label = attributes(&[&client.label(&name, server), &self.stamp(id)]);
        let room = ring.clients[id.index() - ring.centers.len()];
        let body = Body::Client(ClientBody {
            room,
            captions: vec![name.clone(), process_name(self.main.run, id)],
            outcome: if ring.has_large_outcome(room) {
                Vec::new()
            } else {
                client.activity.to_vec()
            },
            color: client.color,
        });
        Actor { id, target: self.report.actor(id), name, label, symbol: "client", body }
    }
}
