//! The main picture: the same run without a safety mechanism (the *guard*) and with it.
//!
//! Three cards describe the invariant, its threat and the mechanism. Below them, each run has a
//! panel with its verdict, a row of replicas and the clients. The user acts on the *main run*,
//! which is outlined. The other panel shows the *control run*, in which the mechanism is toggled.

use super::cards;
use super::config::{Store, byzantine};
use super::control_run::{ControlRun, retarget};
use super::diagram::{Guardian, invariant_verdict};
use super::draw::NARROW_WIDTH;
use super::params::{Guard, Params};
use super::target::GuardianTarget;
use super::violation::{self, usual_invariant, violated_invariant};
use crate::kit::cluster::text::assignment;
use crate::kit::cluster::{ClientOperation, ClusterMonitor, DrawContext, Run, process_name};
use crate::kit::parts::label::{first_fit, labelled_box};
use crate::kit::replica_row::{self, ReplicaRow, latest_operation, result_labels};
use crate::kit::row_traffic::RowTraffic;
use figure::{RunTarget, VerdictStatus};
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::{Op, Outcome};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

const SMALL: TextStyle = TextStyle::new(13.0);
/// The picture height from which the gap below the cards is larger.
const TALL_HEIGHT: f32 = 400.0;
/// The panel height below which the parts of a panel move closer together.
const COMPACT_PANEL_HEIGHT: f32 = 290.0;
/// The width of a client's box, as a share of the panel's width.
const CLIENT_WIDTH_SHARE: f32 = 0.41;

/// Draws the picture into the whole scene. Returns the layout of the main run's replicas.
pub fn draw(
    context: &DrawContext<'_, Guardian>,
    control: &ControlRun,
    scene: &mut Scene,
) -> Option<ReplicaRow> {
    let params = context.params;
    let (narrow, tall) = (scene.width < NARROW_WIDTH, scene.height >= TALL_HEIGHT);
    let (margin, half_gap) = if narrow { (6.0, 2.0) } else { (16.0, 8.0) };
    let area = scene.bounds().inset(margin, 6.0);
    let (top, rest) = area.split_top(cards::HEIGHT);
    let gap_below_cards = if tall && !narrow { 14.0 } else { 6.0 };
    let below = rest.split_top(gap_below_cards).1;
    let now = context.monitor.snapshot().at;
    let violated_in = |(monitor, run): (&ClusterMonitor, &Run<Store>)| {
        violated_invariant(params.guard, &monitor.report(run, monitor.snapshot().at))
    };
    let invariant = violated_in((context.monitor, context.run))
        .or_else(|| violated_in(control.computed_until(now)?));
    cards::draw(params, invariant.unwrap_or_else(|| usual_invariant(params.guard)), top, scene);
    let panels = if narrow {
        let half = Rect { h: (below.h / 2.0 - half_gap).max(0.0), ..below };
        [half, Rect { y: below.bottom() - half.h, ..half }]
    } else {
        let half = Rect { w: below.w / 2.0 - half_gap, ..below };
        [half, Rect { x: below.right() - half.w, ..half }]
    };
    let mut row = None;
    for (on, area) in [false, true].into_iter().zip(panels) {
        let panel = Panel { params, on, area, narrow };
        let is_selected = on == params.on && !scene.print;
        let (token, width) = if is_selected { (Token::Ink, 2.5) } else { (Token::Gray, 1.0) };
        scene.rect(area, 10.0, Style::stroke(token, width));
        if on == params.on {
            row = Some(panel.draw(context.monitor, context.run, scene));
        } else if let Some((monitor, run)) = control.computed_until(now) {
            // Clicks in this panel must not act on the main run.
            let first_hit = scene.hits.len();
            panel.draw(monitor, run, scene);
            retarget(&mut scene.hits[first_hit..]);
        } else {
            first_fit(scene, area, area.center(), &["Computing this run…"], SMALL.muted().middle());
        }
    }
    row
}

/// One of the two runs.
struct Panel<'a> {
    params: &'a Params,
    /// True if the run has the mechanism.
    on: bool,
    area: Rect,
    narrow: bool,
}

impl Panel<'_> {
    /// Draws the run under its result, and returns the layout of the replicas.
    fn draw(&self, monitor: &ClusterMonitor, run: &Run<Store>, scene: &mut Scene) -> ReplicaRow {
        let (inner, [header_height, gap_above, gap_below, clients_height]) = match self.area.h {
            _ if self.narrow => (self.area.inset(8.0, 2.0), [20.0, 14.0, 24.0, 20.0]),
            ..COMPACT_PANEL_HEIGHT => (self.area.inset(8.0, 7.0), [40.0, 20.0, 44.0, 36.0]),
            _ => (self.area.inset(12.0, 12.0), [58.0, 40.0, 56.0, 52.0]),
        };
        let (header, body) = inner.split_top(header_height);
        self.draw_result(monitor, run, header, scene);
        let (label_strip, body) = body.split_top(gap_above);
        let (area, rest) = body.split_top((body.h - gap_below - clients_height).max(0.0));
        let (_, client_strip) = rest.split_top(gap_below);
        let snapshot = monitor.snapshot();
        let count = snapshot.servers;
        let radius = replica_radius(area, count);
        let row = ReplicaRow { area, count, radius, tags_stale: false };
        let mut clients = Vec::new();
        if self.narrow {
            list_clients(monitor, run, client_strip, scene);
        } else {
            let client_ids = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers());
            clients = row.place_clients(
                monitor,
                client_ids,
                client_strip,
                client_strip.w * CLIENT_WIDTH_SHARE,
            );
            draw_clients(monitor, run, (self.params.guard, &clients), scene);
        }
        let lane_gap = if self.narrow { 13.0 } else { 24.0 };
        let lane = area.center().y + radius + lane_gap;
        let traffic = RowTraffic { monitor, row, clients: &clients, lane, listener: None };
        traffic.draw_client_links(scene);
        // Each partition adds one hit region, which gives its position.
        let first_hit = scene.hits.len();
        let failed_links = row.draw_partitions(monitor, scene);
        let partition_x = scene.hits.get(first_hit).map(|hit| hit.rect.center().x);
        let is_split_in_two = scene.hits.len() == first_hit + 1 && failed_links.is_empty();
        let flights = traffic.draw_paths(scene);
        row.draw(monitor, run, byzantine(self.params), scene);
        let style = TextStyle::new(14.0).bold().token(Token::Red);
        let (y, bounds) = (label_strip.bottom() - 10.0, label_strip.inset(0.0, -1.0));
        if let Some(x) = partition_x {
            first_fit(scene, bounds, Point::new(x, y), &["partition"], style.middle());
            // With fencing tokens the nodes have different roles, and a majority means nothing.
            // With membership changes, a majority depends on the configuration.
            let has_majority = !matches!(self.params.guard, Guard::Fencing | Guard::Membership);
            if is_split_in_two && !self.narrow && has_majority {
                label_sides(&row, x, scene);
            }
        }
        if !failed_links.is_empty() {
            let texts = replica_row::failed_link_labels(&failed_links);
            first_fit(
                scene,
                bounds,
                Point::new(label_strip.x + 3.0, y),
                &[&texts[0], &texts[1]],
                style,
            );
        }
        traffic.draw_labels(run, &flights, scene);
        row
    }

    /// Draws the run's title and the verdict on its invariant.
    fn draw_result(
        &self,
        monitor: &ClusterMonitor,
        run: &Run<Store>,
        area: Rect,
        scene: &mut Scene,
    ) {
        /// The space for the check or cross before the result.
        const MARK_INDENT: f32 = 19.0;
        // In a narrow picture, the result is on the title's line, at its right end.
        const RESULT_WIDTH: f32 = 120.0;
        const RESULT_WIDTH_WITH_MARK: f32 = 138.0;

        let report = monitor.report(run, monitor.snapshot().at);
        let verdict = invariant_verdict(self.params.guard, &report);
        let (result, mark, token) = match verdict.status {
            VerdictStatus::Violated => ("Invariant violated", Some(Shape::Cross), Token::Red),
            VerdictStatus::Holds if !verdict.waiting => {
                ("Invariant holds", Some(Shape::Check), Token::Blue)
            }
            _ => ("Not tested yet", None, Token::Muted),
        };
        let is_violated = verdict.status == VerdictStatus::Violated;
        let holds = verdict.status == VerdictStatus::Holds && !verdict.waiting;
        let detail = if is_violated {
            format!(": {}", violation::describe(&verdict, &report))
        } else if holds && report.operations().iter().any(|it| has_failed(it, report.now)) {
            ", but a request failed".to_owned()
        } else {
            String::new()
        };
        let size = if area.h > 50.0 { 16.0 } else { 14.0 };
        let preposition = if self.on { "With" } else { "Without" };
        let style = TextStyle::new(size).bold();
        let titles = [
            format!("{preposition} {}", self.params.guard.label()),
            format!("{preposition} the mechanism"),
        ];
        let line = |share: f32| Point::new(area.x + 3.0, area.y + area.h * share);
        let (title_at, result_at) = if self.narrow {
            (line(0.5), Point::new(area.right() - RESULT_WIDTH, area.center().y))
        } else {
            (line(0.29), line(0.72).offset(MARK_INDENT, 0.0))
        };
        let bounds =
            if self.narrow { Rect { w: area.w - RESULT_WIDTH_WITH_MARK, ..area } } else { area };
        first_fit(scene, bounds, title_at, &[&titles[0], &titles[1]], style);
        let style = TextStyle::new(size - 1.0).bold().token(token);
        let result_at = if mark.is_none() && !self.narrow {
            result_at.offset(-MARK_INDENT, 0.0)
        } else {
            result_at
        };
        let brief = violation::time_in_logs(&verdict)
            .map(|at| format!("Invariant violated in the logs at {at} s"));
        let texts = [&*format!("{result}{detail}"), brief.as_deref().unwrap_or(result), result];
        let Some(rect) = first_fit(scene, area, result_at, &texts, style) else { return };
        let mark_center = result_at.offset(-12.0, 0.0);
        if let Some(shape) = mark {
            scene.mark(mark_center, shape, 5.0, Style::stroke(token, 2.25));
        }
        let rect = rect.union(Rect::around(mark_center, 7.0, 7.0));
        scene.add_hit(Hit::pointer_only(
            GuardianTarget::verdict(self.on),
            verdict.explanation,
            rect,
        ));
    }
}

/// Returns true if a request had been refused or had timed out by `now`.
fn has_failed(operation: &ClientOperation, now: Time) -> bool {
    matches!(operation.ended_by(now), Some(Outcome::Refused | Outcome::Unknown))
}

/// Returns the radius of `count` replicas in a row. Where there is room, they are far enough apart
/// for a partition between them.
fn replica_radius(area: Rect, count: usize) -> f32 {
    let column_width = area.w / count as f32;
    let spaced_radius = column_width / 2.0 - 12.0;
    let crowded_radius = (column_width * 0.39).min(21.0);
    let radius_for_height = area.h / 2.0 - 1.0;
    spaced_radius.max(crowded_radius).min(radius_for_height).clamp(3.0, 40.0)
}

/// Labels the two sides of the partition at `x`, unless they are equally large.
fn label_sides(row: &ReplicaRow, x: f32, scene: &mut Scene) {
    const RISE_ABOVE_REPLICAS: f32 = 40.0;
    const BRACKET_INSET: f32 = 16.0;

    let (left, right) = row.area.split_left(x - row.area.x);
    if (left.w - right.w).abs() < 1.0 {
        return;
    }
    let y = (row.area.center().y - row.radius - RISE_ABOVE_REPLICAS).max(row.area.y - 10.0);
    for (side, other) in [(left, right), (right, left)] {
        let name = if side.w > other.w { "majority" } else { "minority" };
        let (at, bounds) = (Point::new(side.center().x, y), Rect { y: y - 10.0, h: 20.0, ..side });
        let style = TextStyle::new(14.0).middle();
        first_fit(scene, bounds.inset(6.0, 0.0), at, &[&format!("{name} side"), name], style);
        if y > row.area.y {
            let from = Point::new(side.x + BRACKET_INSET, y);
            let to = Point::new(side.right() - BRACKET_INSET, y);
            let bracket = [(from, 18.0), (from, 12.0), (to, 12.0), (to, 18.0)];
            let points = bracket.map(|(at, down)| at.offset(0.0, down));
            scene.path().polyline(points).draw(Style::stroke(Token::Gray, 1.25));
        }
    }
}

/// Returns the heading of a client whose request is at position `order` among `count`. Two requests
/// that test majority quorums also show their order.
fn request_heading(guard: Guard, (order, count): (usize, usize), client: &str) -> String {
    match (guard, order, count) {
        (Guard::Majority, 0, 2) => format!("First: {client}"),
        (Guard::Majority, 1, 2) => format!("Later: {client}"),
        _ => client.to_owned(),
    }
}

/// Returns the wordings of an operation's label, longest first, and their colour. The longest notes
/// staleness or the outcome of a write at its end.
fn request_labels(operation: &ClientOperation, now: Time) -> ([String; 3], Token) {
    let (mut labels, token) = result_labels(operation, now);
    if let (Op::Read(key), Some(Outcome::Read(value, _))) = (operation.op, operation.ended_by(now))
        && operation.stale.is_some()
    {
        labels[0] = format!("read {} (stale)", assignment(key, value));
    }
    if let Op::Write(key, value) = operation.op {
        let write = assignment(key, value);
        match operation.ended_by(now) {
            Some(Outcome::Refused) => labels[0] = format!("write {write} (refused)"),
            _ if operation.answered_by(now) => labels[0] = format!("write {write} (accepted)"),
            _ => {}
        }
    }
    (labels, token)
}

/// Returns each client's latest operation, in the order in which they began.
fn latest_operations(monitor: &ClusterMonitor, run: &Run<Store>) -> Vec<ClientOperation> {
    let snapshot = monitor.snapshot();
    let report = monitor.report(run, snapshot.at);
    let clients = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers());
    let latest =
        clients.iter().filter_map(|id| latest_operation(report.operations(), id, snapshot.at));
    let mut latest: Vec<ClientOperation> = latest.cloned().collect();
    machine::sort_by_key(&mut latest, |operation| operation.invoked.as_us());
    latest
}

/// Draws the clients, each with its latest request. A failed request violates no invariant, so it
/// is yellow instead of red.
fn draw_clients(
    monitor: &ClusterMonitor,
    run: &Run<Store>,
    (guard, clients): (Guard, &[(NodeId, Rect)]),
    scene: &mut Scene,
) {
    let (snapshot, latest) = (monitor.snapshot(), latest_operations(monitor, run));
    for &(id, rect) in clients {
        let Some(order) = latest.iter().position(|operation| operation.id.client == id) else {
            replica_row::draw_client(monitor, run, (id, rect), scene);
            continue;
        };
        let (labels, token) = request_labels(&latest[order], snapshot.at);
        let has_failed = has_failed(&latest[order], snapshot.at);
        let token = if has_failed { Token::Ink } else { token };
        scene.rect(rect, 6.0, Style::fill(Token::Surface));
        if has_failed {
            scene.rect(rect, 6.0, Style::fill(Token::Yellow).alpha(70));
        }
        let client = monitor.report(run, snapshot.at).name(id);
        let name = request_heading(guard, (order, latest.len()), &client);
        let short = process_name(run, id);
        let style = TextStyle::new(if rect.h < 42.0 { 13.0 } else { 14.0 }).token(token);
        let lines: [(&[&str], TextStyle); 2] = [
            (&[&name, &client, client.trim_start_matches("Client ")], style.bold()),
            (&labels.each_ref().map(String::as_str), style),
        ];
        labelled_box(scene, rect, Style::stroke(token, 1.5), &lines);
        let home = snapshot.nodes[id.index()].home;
        let label = format!("Client {short}, connected to {home}, {}", labels[0]);
        scene.add_hit(Hit::new(RunTarget::Process(&short), label, rect).symbol("client"));
    }
}

/// Lists each client's latest result in one line.
fn list_clients(monitor: &ClusterMonitor, run: &Run<Store>, area: Rect, scene: &mut Scene) {
    const GAP: f32 = 16.0;

    let (snapshot, operations) = (monitor.snapshot(), latest_operations(monitor, run));
    let mut rest = area;
    for latest in &operations {
        let id = latest.id.client;
        let (labels, token) = request_labels(latest, snapshot.at);
        let heading = monitor.report(run, snapshot.at).name(id);
        let texts = [0, 1].map(|index| format!("{heading}: {}", labels[index]));
        let style = if latest.answered_by(snapshot.at) { SMALL.token(token) } else { SMALL };
        let at = Point::new(rest.x + 3.0, rest.center().y);
        if let Some(rect) = first_fit(scene, rest, at, &[&texts[0], &texts[1]], style) {
            let name = process_name(run, id);
            scene.add_hit(Hit::new(RunTarget::Process(&name), &*texts[0], rect).symbol("client"));
            rest = rest.split_left(rect.w + GAP).1;
        }
    }
}
