//! The cluster in a panel of the main picture: a row of replicas above their clients.
//!
//! The *tag* above a replica has its role, and the one fact about it that the mechanism concerns,
//! such as its term, its token or the error of its clock.

use super::comparison::Panel;
use super::config::{StoreState, byzantine};
use super::evidence::Act;
use super::params::Guard;
use super::violation;
use diagram_kit::cast::{self, Fill, Node, Side, node_radius};
use diagram_kit::parts::label::try_fit;
use diagram_kit::parts::text::{attributes, replica};
use diagram_kit::target::ClusterTarget;
use figure::names::node::marked;
use figure::{RunTarget, Verdict, VerdictStatus};
use i18n::tr;
use machine::{NodeId, NodeSet};
use protocols::store::client::{Op, Outcome, Value};
use protocols::store::register::FORGED;
use scene::layout::Span::{Fixed, Share};
use scene::number::duration;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};
use store_kit::cluster::client_box::latest_operation;
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::text::{self, assignment};
use store_kit::cluster::{
    self, ClientOperation, ClusterReport, NEVER_WRITTEN, Role, SHOWN_KEY, process_name,
};
use store_kit::replica_row::{ReplicaRow, status};
use store_kit::row_traffic::RowTraffic;

const TEXT: TextStyle = TextStyle::new(13.0).middle();
const TAG_HEIGHT: f32 = 15.0;
/// The height of the gap below the replicas from which messages get labels.
const LABELLED_GAP: f32 = 31.0;
/// The radius from which a replica has room for a word or a forged value.
const WORD_RADIUS: f32 = 25.0;
/// The width from which a tag calls one of two leaders a rival.
const RIVAL_WIDTH: f32 = 90.0;
/// The largest width of a client's box.
const CLIENT_WIDTH: f32 = 196.0;
/// The same in a narrow picture.
const NARROW_CLIENT_WIDTH: f32 = 140.0;
/// The same on a phone, where two clients leave room for the note that invites a click.
const PHONE_CLIENT_WIDTH: f32 = 124.0;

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
    /// Draws the cluster, and returns the layout of the replicas.
    pub fn draw(&self, area: Rect, scene: &mut Scene) -> ReplicaRow {
        let Panel { monitor, run, .. } = *self.panel;
        let snapshot = monitor.snapshot();
        let client_ids = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers());
        // Three requests need a second line, which gives their order.
        let is_ordered = client_ids.len() > 2;
        let (gap, clients_height) = match area.h {
            _ if client_ids.is_empty() => (area.h * 0.15, 0.0),
            ..95.0 => (6.0, 20.0),
            ..125.0 if is_ordered && !scene.is_narrow() => (15.0, 34.0),
            ..125.0 => (20.0, 22.0),
            _ => (LABELLED_GAP, if is_ordered { 36.0 } else { 26.0 }),
        };
        let spans = [Fixed(TAG_HEIGHT), Share(1.0), Fixed(gap), Fixed(clients_height)];
        let [tags, circles, gap, strip] = area.rows(spans, 0.0);
        let count = snapshot.servers;
        let radius =
            node_radius(scene, (circles.h / 2.0).min(circles.w / count as f32 * 0.26).max(1.0));
        let row = ReplicaRow { area: circles, count, radius };
        let width_max = match (scene.is_narrow(), gap.h < TAG_HEIGHT) {
            (true, true) => PHONE_CLIENT_WIDTH,
            (true, false) => NARROW_CLIENT_WIDTH,
            (false, _) => CLIENT_WIDTH,
        };
        let mut clients = row.place_clients(monitor, client_ids, strip, width_max);
        // An idle client is only there to be clicked.
        clients.retain_mut(|(id, rect)| {
            let is_idle = latest_operation(self.report.operations(), *id, snapshot.at).is_none();
            *rect = if is_idle { rect.centered(74.0, 22.0) } else { *rect };
            !(is_idle && scene.print)
        });
        let lane = gap.center().y;
        // Each partition adds one hit region, which gives its position.
        let first_hit = scene.hits.len();
        let sides = tags.union(circles);
        // A zigzag keeps clear of the name to its right.
        let span = Rect { x: sides.x - radius / 3.0, h: sides.h + gap.h - 2.0, ..sides };
        let failed_links =
            ReplicaRow { area: span, ..row }.draw_partitions(monitor, self.report.record, scene);
        let partitions: Vec<_> =
            scene.hits[first_hit..].iter().map(|hit| hit.rect.center().x).collect();
        shade_sides(Rect { h: sides.h + 3.0, ..sides }, &partitions, scene);
        let traffic = RowTraffic { monitor, row, clients: &clients, lane, name_height: 0.0 };
        traffic.draw_client_links(scene);
        let failed_links: Vec<_> =
            failed_links.iter().map(|link| draw_failed_link(&row, *link, lane, scene)).collect();
        self.draw_clients(&clients, scene);
        self.draw_replicas(&row, scene);
        // The threat's card also names the fault, so a crowded picture can do without these labels.
        let red = TEXT.token(Token::Red);
        for at in failed_links.into_iter().flatten() {
            try_fit(scene, circles, at, &[tr!("link down")], red);
        }
        if !self.panel.is_still {
            traffic.draw_recent_losses(&|_| true, scene);
            traffic.draw_messages(run, &|_| true, &|_| gap.h >= LABELLED_GAP, scene);
        }
        row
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

    /// Draws the tag of a replica. Returns its longest wording, and the replica's legend symbol.
    fn draw_tag(&self, id: NodeId, room: Rect, scene: &mut Scene) -> (String, &'static str) {
        let Panel { params, monitor, run, attempt, .. } = *self.panel;
        let server = &monitor.snapshot().nodes[id.index()].server;
        let is_byzantine = byzantine(params).contains(id);
        let is_about_majority = params.guard == Guard::Majority;
        let is_blocked =
            attempt.is_some_and(|it| it.actor == id && it.is_taken(self.report.now) == Some(false));
        let leaders = monitor.snapshot().all_servers().iter().filter(|id| {
            let is_up = run.playhead().state(*id).is_some();
            is_up && monitor.snapshot().nodes[id.index()].server.role == Role::Leader
        });
        let is_rival = is_about_majority && room.w >= RIVAL_WIDTH && leaders.count() > 1;
        let (role, symbol) = match server.role {
            _ if run.playhead().state(id).is_none() => (tr!("crashed"), "crashed"),
            _ if run.playhead().paused(id) => (tr!("paused"), "paused"),
            _ if is_byzantine => (tr!("Byzantine"), "replica"),
            _ if !server.special_role.is_empty() => (server.special_role, "replica"),
            Role::Leader if params.guard == Guard::Fencing => (tr!("holder"), "leader"),
            Role::Leader if is_rival => (tr!("rival leader"), "leader"),
            Role::Leader => (tr!("leader"), "leader"),
            _ if is_about_majority && is_blocked => (tr!("unelected"), "replica"),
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
            "leader" if is_rival => tr!("rival"),
            "replica" if is_lock_service => tr!("short for lock service" => "lock"),
            _ => "",
        };
        let is_red =
            is_byzantine || is_wrong_leader || is_dissenter || self.is_revived(server.value);
        let style = if is_red { TEXT.token(Token::Red) } else { TEXT };
        let fault = if is_wrong_leader && !violation::is_split(self.verdict) { &*fact } else { "" };
        scene.fit_text(room, &[&tag, &with_role(&brief), fault, role, short_role], style);
        (tag, symbol)
    }

    /// Draws the replicas. The tags come first, so that the names avoid them.
    fn draw_replicas(&self, row: &ReplicaRow, scene: &mut Scene) {
        let room = |id: NodeId| {
            let column = row.column(id.index()).inset(0.5, 0.0);
            Rect { y: column.center().y - row.radius - TAG_HEIGHT, h: TAG_HEIGHT, ..column }
        };
        let tags: Vec<_> = NodeSet::first(row.count)
            .iter()
            .map(|id| (id, self.draw_tag(id, room(id), scene)))
            .collect();
        for (id, (tag, symbol)) in &tags {
            self.draw_replica(row, *id, (tag, symbol), scene);
        }
    }

    fn draw_replica(
        &self,
        row: &ReplicaRow,
        id: NodeId,
        (tag, symbol): (&str, &'static str),
        scene: &mut Scene,
    ) {
        let Panel { params, monitor, run, .. } = *self.panel;
        let server = &monitor.snapshot().nodes[id.index()].server;
        let value =
            if server.has_value { assignment(SHOWN_KEY, server.value) } else { String::new() };
        let is_small = row.radius < WORD_RADIUS;
        let shown = match server.value {
            _ if !server.has_value || self.report.operations().is_empty() => String::new(),
            // A replica applies only committed entries, so "empty" would seem to deny its log.
            NEVER_WRITTEN if is_small || params.guard == Guard::OwnTerm => "–".to_owned(),
            forged if is_small && forged == FORGED.value => tr!("fake").to_owned(),
            stored => text::value_or(stored, tr!("value" => "empty")),
        };
        let is_newest = server.has_value && self.panel.newest.contains(&Some(server.value));
        let name = id.to_string();
        let node = Node {
            target: self.report.actor(id),
            name: &name,
            value: cast::Value::new(shown, if is_newest { Fill::Solid } else { Fill::Hollow }),
            status: status(run, id, byzantine(params)),
            was_down: false,
        };
        let rect = row.draw_node(scene, id, &node, Side::Left);
        let label = attributes(&[&replica(id), tag, &value, &monitor.situation(run, id)]);
        scene.add_hit(Hit::new(RunTarget::Process(&name), label, rect).symbol(symbol));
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

    /// Returns the wordings of a request and its outcome, longest first.
    fn request_labels(&self, operation: &ClientOperation) -> [String; 3] {
        let now = self.report.now;
        let data = |value| assignment(operation.op.key(), value);
        let stamp = self.panel.attempts.stamp(operation.id, now).map(|it| it.as_us() / 1000);
        let [long, brief, _] = text::operation_labels(operation, now);
        let [long, medium] = match (operation.op, operation.ended_by(now), stamp) {
            (Op::Write(_, value), _, Some(stamp)) => {
                let data = data(value);
                [tr!("{data}, timestamp {stamp}"), tr!("{data}, stamp {stamp}")]
            }
            (Op::Write(_, value), None, _) => {
                [0, 1].map(|_| tr!("writing {value}", value = data(value)))
            }
            (Op::Write(_, value), Some(Outcome::Written), _) => {
                let value = data(value);
                [tr!("write {value} confirmed"), tr!("wrote {value}")]
            }
            (Op::Write(_, value), Some(Outcome::Refused), _) => {
                [tr!("write {value} refused", value = data(value)), long]
            }
            (_, Some(Outcome::Read(value, _)), _)
                if value == FORGED.value || !self.is_victim(operation) =>
            {
                let short = text::value_or(value, tr!("value" => "empty"));
                let label = |value| tr!("result" => "read {value}");
                return [data(value), data(value), short].map(label);
            }
            (_, Some(Outcome::Read(value, _)), _) if operation.stale.is_some() => {
                [long, tr!("stale {value}", value = data(value))]
            }
            (_, Some(_), _) if operation.inversion.is_some() => [long, brief.clone()],
            _ => [long.clone(), long],
        };
        [long, medium, brief]
    }

    /// Draws each client with its latest request. The requests of a script also show their order.
    fn draw_clients(&self, clients: &[(NodeId, Rect)], scene: &mut Scene) {
        let (&Panel { params, run, .. }, now) = (self.panel, self.report.now);
        let latest_of = |id| latest_operation(self.report.operations(), id, now);
        let latest: Vec<_> = clients.iter().filter_map(|(id, _)| latest_of(*id)).collect();
        for &(id, rect) in clients {
            let (name, operation) = (self.report.name(id), latest_of(id));
            let idle = || [tr!("idle"); 3].map(str::to_owned);
            let labels = operation.map_or_else(idle, |it| self.request_labels(it));
            let labels = labels.each_ref().map(String::as_str);
            let is_wrong = operation.is_some_and(|it| self.is_victim(it));
            let (token, width) = match operation {
                None => (Token::Muted, 0.75),
                _ if is_wrong => (Token::Red, 2.5),
                _ => (Token::Ink, 1.0),
            };
            scene.rect(rect, 5.0, Style::stroke(token, width).filled(Token::Surface));
            let (inner, style) = (rect.inset(1.0, 1.0), TEXT.token(token));
            let number = (id.index() + 1 - self.report.servers()).to_string();
            if operation.is_none() {
                scene.fit_text(inner, &[&name, &number], style);
            } else if inner.h < 30.0 {
                let named = labels.map(|value| tr!("{label}: {value}", label = name));
                let stale_named = if is_wrong { &named[2] } else { "" };
                let wordings = [&named[0], &named[1], stale_named, labels[1], labels[2], &number];
                scene.fit_text(inner, &wordings, style);
            } else {
                let is_scripted = params.clients.pace == Pace::Manual && latest.len() > 1;
                let ordered =
                    operation.filter(|_| is_scripted).map(|it| heading(&name, it, &latest));
                let (upper, lower) = (inner.row(0, 2, 0.0), inner.row(1, 2, 0.0));
                scene.fit_text(
                    upper,
                    &[&ordered.unwrap_or_default(), &name, &number],
                    style.bold(),
                );
                let is_read = operation.is_some_and(|it| matches!(it.op, Op::Read(_)));
                let verb =
                    if is_read { tr!("request" => "read") } else { tr!("request" => "write") };
                scene.fit_text(lower, &[&labels[..], &[verb]].concat(), style);
            }
            let server = operation.map_or(self.report.home(id), |it| self.report.receiver(it));
            let (short, home) = (process_name(run, id), marked(server));
            let label = attributes(&[&name, &tr!("connected to {home}"), labels[0]]);
            scene.add_hit(Hit::new(RunTarget::Process(&short), label, rect).symbol("client"));
        }
    }
}

/// Shades each side of the partitions, which are at these horizontal positions.
fn shade_sides(area: Rect, partitions: &[f32], scene: &mut Scene) {
    let starts = [area.x].into_iter().chain(partitions.iter().map(|x| x + 8.0));
    let ends = partitions.iter().map(|x| x - 8.0).chain([area.right()]);
    for (x, end) in starts.zip(ends).filter(|(x, end)| x < end) {
        scene.rect(Rect { x, w: end - x, ..area }, 8.0, Style::fill(Token::Gray).alpha(26));
    }
}

/// Names a client, and the position in time of its request among the `latest` requests.
fn heading(client: &str, request: &ClientOperation, latest: &[&ClientOperation]) -> String {
    let earlier = || latest.iter().filter(|other| other.invoked < request.invoked);
    match earlier().max_by_key(|other| other.invoked) {
        None => tr!("First: {client}"),
        Some(previous) if previous.ended_by(request.invoked).is_none() => {
            tr!("Meanwhile: {client}")
        }
        _ if latest.len() > 2 && earlier().count() + 1 == latest.len() => tr!("Last: {client}"),
        _ => tr!("Then: {client}"),
    }
}

/// Draws a failed link with a cross: straight between neighbours, and otherwise below the row.
/// Returns the position of its label, if it has room for one.
fn draw_failed_link(
    row: &ReplicaRow,
    [a, b]: [NodeId; 2],
    lane: f32,
    scene: &mut Scene,
) -> Option<Point> {
    let [from, to] = [a, b].map(|id| row.column(id.index()));
    let is_straight = a.0 + 1 == b.0;
    let (y, bend) = (if is_straight { from.center().y } else { lane }, from.w * 0.35);
    let bends = [from.center().x + bend, to.center().x - bend].map(|x| Point::new(x, y));
    let line = [from.center(), bends[0], bends[1], to.center()];
    scene.path().polyline(line).draw(Style::stroke(Token::Red, 1.25).dashed());
    let cross = Point::new(from.right(), y);
    cast::cross(scene, cross);
    let label = tr!("Failed link {from}–{to}", from = marked(a), to = marked(b));
    let rect = Rect::around(cross, 8.0, 8.0);
    scene.add_hit(Hit::pointer_only(ClusterTarget::Partition, label, rect));
    (is_straight && from.w - 2.0 * row.radius > 58.0).then_some(cross.offset(0.0, -14.0))
}
