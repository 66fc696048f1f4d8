//! The latest request of the reader's client, and the texts that the map says about it.
//!
//! The *critical path* of a request is the chain of messages that its response waited for. A *leg*
//! is the part of that chain on one link between two regions.

use super::{ROUTE, Sites};
use crate::cluster::{
    Circumstance, ClientOperation, ClusterMonitor, MessageKind, ObservableStore, RecentMessage,
    Role, Run, StoreEvent,
};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome};
use protocols::store::reason::Obstacle;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Point, Rect, Scene, Style, TextStyle, number};
use sim::LossReason;

/// The largest number of legs that have a number and a description.
pub const LEGS_MAX: usize = 3;
/// Half the size of the room for a leg's number.
pub const BADGE_RADIUS: f32 = 9.0;

/// The messages of a critical path on one link.
pub struct Leg {
    /// The first message.
    pub first: RecentMessage,
    /// The number of messages, in both directions.
    pub messages: u64,
    /// The number of those messages that go against the direction of the first.
    replies: u64,
    time: Time,
}

impl Leg {
    /// Returns true if the leg is on the link between these nodes.
    pub fn joins(&self, (a, b): (NodeId, NodeId)) -> bool {
        self.first.ends == (a, b) || self.first.ends == (b, a)
    }

    fn has_only_round_trips(&self) -> bool {
        self.messages == 2 * self.replies
    }
}

/// One term of the sum below the map.
pub struct Term {
    /// The number of its leg, if it has one.
    pub number: Option<usize>,
    /// Its time.
    pub time: Time,
    /// The wordings of its description.
    pub wordings: [String; 2],
}

/// The latest request that has ended.
pub struct Trip<'a> {
    sites: &'a Sites,
    monitor: &'a ClusterMonitor,
    /// The request, unless it took a link that has been cut since.
    request: Option<ClientOperation>,
    /// The node from whose region the request started.
    origin: NodeId,
    /// The legs of the request, in the order of their first messages.
    pub legs: Vec<Leg>,
    /// True if the critical path reaches back to the client, so that it explains all waiting.
    is_complete: bool,
    /// True if no leader has been chosen since the request began.
    has_same_leader: bool,
    /// True if the request failed during the present partition, at a replica that lost a message
    /// on a cut link or that had no leader.
    is_cut_off: bool,
}

/// Returns the server that the intervention behind a request has named, if any.
fn named_server<S: ObservableStore>(run: &Run<S>, request: &ClientOperation) -> Option<NodeId> {
    run.setup().inputs.iter().find_map(|input| match input.intervention {
        sim::Intervention::Command { node, code }
            if (input.at, node) == (request.invoked, request.id.client) =>
        {
            machine::command::Request::from_code(code).server
        }
        _ => None,
    })
}

impl<'a> Trip<'a> {
    /// Finds the request at the playhead.
    pub fn latest<S: ObservableStore>(
        sites: &'a Sites,
        run: &Run<S>,
        monitor: &'a ClusterMonitor,
    ) -> Self {
        let (snapshot, client) = (monitor.snapshot(), sites.own_client());
        let has_ended =
            |it: &&ClientOperation| it.id.client == client && it.ended_by(snapshot.at).is_some();
        let report = monitor.report(run, snapshot.at);
        let mut request = report.operations().iter().rfind(has_ended);
        let answered = request.filter(|it| it.answered_by(snapshot.at));
        let mut path = answered.map_or_default(|it| monitor.critical_path(run, it));
        if path.iter().any(|it| snapshot.blocked_links.is_blocked(it.ends.0, it.ends.1)) {
            (request, path) = (None, Vec::new());
        }
        let invoked = request.map_or(Time::MAX, |it| it.invoked);
        let is_complete = path.first().is_some_and(|it| (it.ends.0, it.sent) == (client, invoked));
        let mut recent =
            report.record.notes_until(snapshot.at).rev().take_while(|it| it.0 >= invoked);
        let has_same_leader =
            !recent.any(|it| matches!(it.2, StoreEvent::BecameLeader(_) | StoreEvent::InSync(_)));
        let network = report.record.connectivity_at(snapshot.at);
        let failure =
            request.and_then(|it| report.record.request(it, it.ended?).blamed().map(|it| it.1));
        let is_cut_off = failure.is_some_and(|failure| {
            let lacks_leader = matches!(
                failure.circumstance,
                Circumstance::Lost(_, LossReason::Cut)
                    | Circumstance::Obstacle(
                        Obstacle::NoLeader(_) | Obstacle::SuspectsMaster(_),
                        _
                    )
            ) || request
                .is_some_and(|request| report.is_stopped_by_partition(request));
            let asked =
                report.record.requests.latest_attempt(client, failure.at).map(|it| it.server);
            lacks_leader && failure.at >= network.at && Some(failure.node) == asked
        });
        let named = request.and_then(|request| named_server(run, request));
        let origin = named.map_or(client, |server| sites.request_origin(client, server));
        path.retain(|it| origin == client || (it.ends.0 != client && it.ends.1 != client));
        let mut legs: Vec<Leg> = Vec::new();
        for first in path.into_iter().filter(|it| sites.is_between_regions(it.ends)) {
            let time = first.ended - first.sent;
            match legs.iter_mut().find(|leg| leg.joins(first.ends)) {
                Some(leg) => {
                    (leg.messages, leg.time) = (leg.messages + 1, leg.time + time);
                    leg.replies += u64::from(first.ends != leg.first.ends);
                }
                None => legs.push(Leg { first, messages: 1, replies: 0, time }),
            }
        }
        Self {
            sites,
            monitor,
            request: request.cloned(),
            origin,
            legs,
            is_complete,
            has_same_leader,
            is_cut_off,
        }
    }

    fn is_leader(&self, node: NodeId) -> bool {
        self.monitor.snapshot().nodes[node.index()].server.role == Role::Leader
    }

    /// Returns true if the request has failed.
    pub fn has_failed(&self) -> bool {
        self.request.as_ref().is_some_and(|it| !it.answered_by(self.monitor.snapshot().at))
    }

    /// Returns the leader, if the request has failed because its replica can reach no leader.
    pub fn unreachable_leader(&self) -> Option<NodeId> {
        let home = self.sites.home(self.sites.own_client_index);
        let leaders =
            || self.monitor.snapshot().all_servers().iter().filter(|it| self.is_leader(*it));
        let are_all_blocked =
            leaders().all(|it| self.monitor.snapshot().blocked_links.is_blocked(home, it));
        leaders().next().filter(|_| are_all_blocked && self.is_cut_off)
    }

    fn time(&self) -> Time {
        self.request.as_ref().and_then(|it| Some(it.ended? - it.invoked)).unwrap_or_default()
    }

    /// Returns the label of the request, with its outcome. That is the total time if `is_timed`.
    pub fn label(&self, is_timed: bool) -> String {
        let region = self.sites.region_name_of(self.origin);
        let Some(request) = &self.request else { return tr!("You are in {region}") };
        let name = match request.op {
            Op::Read(_) => tr!("Read from {region}"),
            Op::Write(..) => tr!("Write from {region}"),
        };
        let outcome = match request.outcome {
            Some(Outcome::Refused) => tr!("refused").to_owned(),
            _ if self.has_failed() => tr!("timed out").to_owned(),
            _ if request.stale.is_some() => tr!("stale").to_owned(),
            _ if request.inversion.is_some() => tr!("older").to_owned(),
            _ if is_timed => number::duration(self.time().as_us()),
            _ => tr!("usual round trips").to_owned(),
        };
        tr!("{name}: {outcome}")
    }

    /// Returns a term for each leg. If `is_timed`, they have the request's own times, and add up to
    /// its total. Otherwise, they have the usual times of their links.
    pub fn terms(&self, is_timed: bool) -> Vec<Term> {
        // The running sum is rounded, so that the rounded terms add up to the rounded total.
        let unit = if self.time() < Time::ms(10) { 100 } else { 1_000 };
        let round = |time: Time| Time::us((time.as_us() + unit / 2) / unit * unit);
        let (mut terms, mut sum) = (Vec::new(), Time::ZERO);
        for (index, leg) in self.legs.iter().take(LEGS_MAX).enumerate() {
            let [from, to] = <[NodeId; 2]>::from(leg.first.ends).map(|it| self.sites.region_of(it));
            let usual = self.sites.region_round_trip(from, to) * leg.messages / 2;
            let time = if is_timed { round(sum + leg.time) - round(sum) } else { usual };
            terms.push(Term { number: Some(index + 1), time, wordings: self.describe(leg) });
            sum += leg.time;
        }
        let time = round(self.time()).saturating_sub(round(sum));
        if is_timed && !terms.is_empty() && time > Time::ZERO {
            let wordings = match self.is_complete && self.legs.len() <= LEGS_MAX {
                true => [
                    tr!("Within {region}", region = self.sites.own_region_name()),
                    tr!("Local").to_owned(),
                ],
                false => [tr!("Other waiting"), tr!("Other")].map(str::to_owned),
            };
            terms.push(Term { number: None, time, wordings });
        }
        terms
    }

    fn describe(&self, leg: &Leg) -> [String; 2] {
        let (sender, receiver) = leg.first.ends;
        let [from, to] = [sender, receiver].map(|node| self.sites.region_name_of(node));
        let is_read = self.request.as_ref().is_some_and(|it| matches!(it.op, Op::Read(_)));
        let text = match leg.messages {
            1 => tr!("One way from {from} to {to}"),
            _ if !leg.has_only_round_trips() || leg.messages > 4 => tr!("Between {from} and {to}"),
            4 => tr!("{from} asks {to} twice"),
            _ if !self.has_same_leader => tr!("{from} asks {to}"),
            _ if self.is_leader(receiver) => tr!("{from} asks the leader in {to}"),
            _ if !self.is_leader(sender) => tr!("{from} asks {to}"),
            _ if is_read && leg.first.kind == MessageKind::Heartbeat => {
                tr!("{to} confirms that {from} still leads")
            }
            _ => tr!("The leader waits for {to} to confirm"),
        };
        [text, tr!("To {name}", name = to)]
    }
}

/// Draws the number of a leg in a square, because a number in a circle is a value.
pub fn draw_badge(number: usize, at: Point, scene: &mut Scene) {
    scene.rect(Rect::around(at, BADGE_RADIUS - 1.0, BADGE_RADIUS - 1.0), 2.0, Style::fill(ROUTE));
    let style = TextStyle::new(13.0).bold().middle().color(Color::Surface);
    scene.text_middle(at, number.to_string(), style);
}

/// Draws the terms side by side, or as a list if `area` is narrow.
pub fn draw_terms(terms: &[Term], area: Rect, scene: &mut Scene) {
    let count = terms.len().max(LEGS_MAX);
    for (index, term) in terms.iter().enumerate() {
        let (badge, time, text, style) = if area.is_narrow() {
            let spans = [Fixed(2.0 * BADGE_RADIUS), Share(1.0), Fixed(58.0)];
            let [badge, text, time] = area.row(index, count, 0.0).columns(spans, 5.0);
            (badge, time, text, TextStyle::new(13.0).end())
        } else {
            // A term without a leg has a short description.
            let width = area.w / (terms.len().max(LEGS_MAX) as f32 - 0.5);
            let cell = area.split_left(width * index as f32).1.split_left(width - 8.0).0;
            let [top, text] = cell.rows([Share(1.0), Fixed(18.0)], 0.0);
            let indent = if term.number.is_some() { 2.0 * BADGE_RADIUS + 6.0 } else { 0.0 };
            let (badge, time) = top.split_left(indent);
            (badge, time, text, TextStyle::new(17.0))
        };
        if let Some(number) = term.number {
            draw_badge(number, Point::new(badge.x + BADGE_RADIUS, badge.center().y), scene);
        }
        let color = if term.number.is_some() { ROUTE } else { Color::Ink };
        scene.fit_text(time, &[&number::duration(term.time.as_us())], style.bold().color(color));
        scene.fit_text(text, &term.wordings.each_ref().map(String::as_str), TextStyle::new(13.0));
    }
}
