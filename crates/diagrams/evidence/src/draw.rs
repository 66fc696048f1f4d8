//! Lays out the views, and draws each lease as a bar in its holder's lane, with a mark per action.
//!
//! *Evidence* is a lease, or the votes that elected a Raft leader. The file has three parts: the
//! symbols and their legend, [`Picture`], which selects a view, and [`LeaseLanes`], which draws the
//! view "All leases". That view has a lane for each replica and, under a lock, two more lanes for
//! the lock service and the storage.

mod states;
mod timeline;
mod trust;

use super::diagram::Evidence;
use super::params::Validator;
use super::target::EvidenceTarget;
use super::{ViewId, lifetime, text};
use consistency::analysis::evidence::{ActionKind, ActionRecord, EvidenceKind, Ledger, State};
use diagram_kit::bars;
use diagram_kit::lanes::{self, SpaceTime};
use diagram_kit::parts::label::{first_fit, try_fit};
use diagram_kit::parts::symbols::{self, MIDDLE, symbol};
use diagram_kit::parts::text::{attributes, replica};
use figure::Pane;
use figure::names::node::marked;
use figure::panes::SUMMARY;
use figure::{Frame, LEGEND_SAMPLE_SIZE, LegendSymbol, RunTarget};
use i18n::tr;
use machine::{NodeId, Time};
use scene::layout::Lanes;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};
pub use states::LABELS;
use store_kit::cluster::{DrawContext, Outage, shared_view};

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    Pane::new("stage", tr!(const "Timeline"), (330.0, 290.0)).about(
        tr!(const "A timeline shows the leases of the replicas, and their writes to the storage."),
    ),
    Pane {
        is_default: false,
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 290.0))
            .about(tr!(const "A lease passes through the states of a state machine."))
    },
];

/// The legend symbols that this diagram adds to those of a cluster.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("made", tr!(const "granted: the grant has not reached the holder"), |scene| {
        draw_bar(scene, LEGEND_BAR, State::Issued);
    }),
    symbol("checked", tr!(const "received by the holder, but not used yet"), |scene| {
        draw_bar(scene, LEGEND_BAR, State::Checked);
    }),
    symbol("active", tr!(const "active evidence: a lease, votes or heartbeats"), |scene| {
        draw_bar(scene, LEGEND_BAR, State::Active);
    }),
    symbol("expiring", tr!(const "expiring: ends soon unless it is renewed"), |scene| {
        draw_bar(scene, LEGEND_BAR, State::Expiring);
    }),
    symbol("expired", tr!(const "expired, and still relied on"), |scene| {
        draw_bar(scene, LEGEND_BAR, State::Expired);
    }),
    symbol("renewed", tr!(const "renewed"), |scene| draw_renewal(scene, MIDDLE.offset(0.0, -3.0))),
    symbol("revoked", tr!(const "revoked: returned before its expiry"), |scene| {
        draw_bar(scene, LEGEND_BAR, State::Revoked);
    }),
    symbol("superseded", tr!(const "superseded by a later term, and still relied on"), |scene| {
        draw_bar(scene, LEGEND_BAR, State::Superseded);
    }),
    symbol("promise", tr!(const "lease as the lock service sees it"), |scene| {
        scene.rect(LEGEND_BAR, BAR_RADIUS, GRANT);
    }),
    symbol("acted", tr!(const "action under a lease: a read, a write or a load"), |scene| {
        draw_action_mark(scene, MIDDLE, ActionKind::Write, false);
    }),
    symbol("late", tr!(const "action on an expired lease"), |scene| {
        draw_action_mark(scene, MIDDLE, ActionKind::Write, true);
    }),
    symbol("fenced", tr!(const "request rejected because of its fencing token"), symbols::lost),
    symbol("lasting", tr!(const "evidence that never expires: stored writes and votes"), |scene| {
        draw_permanent_evidence(scene, LEGEND_BAR, tr!("stored writes"));
    }),
];

const LEGEND_BAR: Rect =
    Rect { x: 2.0, y: 3.0, w: LEGEND_SAMPLE_SIZE.0 - 4.0, h: LEGEND_SAMPLE_SIZE.1 - 6.0 };
const GRANT: Style = Style::stroke(Color::Ink, 1.25).filled(Color::Surface);
/// The corner radius of a bar.
const BAR_RADIUS: f32 = 3.0;
/// Half the size of a mark's hit region.
const HIT_RADIUS: f32 = 7.0;

/// Draws a phase of a lease. The bar is hatched if the lease has ended.
fn draw_bar(scene: &mut Scene, rect: Rect, state: State) {
    let color = match state {
        State::Issued => Color::Line,
        State::Checked | State::Active | State::Renewed => Color::Green,
        State::Expiring => Color::Yellow,
        State::Expired => Color::Red,
        State::Revoked => Color::Orange,
        State::Superseded => Color::Purple,
    };
    let is_hatched = matches!(state, State::Expired | State::Superseded);
    if !is_hatched {
        let outline = if color == Color::Green { color } else { Color::Ink };
        let alpha = if state == State::Checked { 0 } else { 110 };
        scene.rect(rect, BAR_RADIUS, Style::fill(Color::Surface));
        scene.rect(rect, BAR_RADIUS, Style::fill(color).alpha(alpha));
        return scene.rect(rect, BAR_RADIUS, Style::stroke(outline, 1.25));
    }
    bars::draw_hatched_box(scene, rect, color);
}

/// Draws a renewal as a notch on the upper edge of a bar.
fn draw_renewal(scene: &mut Scene, at: Point) {
    scene.line(at.offset(0.0, -2.0), at.offset(0.0, 3.0), Style::stroke(Color::Ink, 1.5));
}

/// Draws the mark of an action. A `late` action, which used an expired lease, is red and crossed.
fn draw_action_mark(scene: &mut Scene, at: Point, kind: ActionKind, late: bool) {
    let shape = match kind {
        ActionKind::Load => Shape::Circle,
        ActionKind::Read => Shape::Diamond,
        ActionKind::Write => Shape::Square,
    };
    let (color, size) = if late { (Color::Red, 6.0) } else { (Color::Cyan, 4.0) };
    scene.mark(at, shape, size, Style::stroke(Color::Surface, 1.25).filled(color));
    if late {
        scene.mark(at, Shape::Cross, 2.5, Style::stroke(Color::Surface, 1.5));
    }
}

/// Draws evidence that never expires as an open-ended arrow.
fn draw_permanent_evidence(scene: &mut Scene, rect: Rect, label: &str) {
    let y = rect.center().y;
    let (from, to) = (Point::new(rect.x, y), Point::new(rect.right(), y));
    scene.line(from, to, Style::stroke(Color::Blue, 2.0));
    scene.arrow_head(from, to, 6.0, Style::fill(Color::Blue));
    scene.add_hit(Hit::pointer_only(EvidenceTarget::Stored, label, rect).symbol("lasting"));
}

/// The data that the views draw.
pub struct Picture<'a> {
    /// The run and the views that all cluster diagrams share.
    pub context: DrawContext<'a, Evidence>,
    /// The recorded evidence and actions.
    pub ledger: &'a Ledger,
    /// The same for the whole run, as far as it has been computed.
    pub whole_run: &'a Ledger,
    /// The time at the playhead.
    pub now: Time,
}

const TEXT: TextStyle = TextStyle::new(13.0);
/// The width of the lanes' names.
const NAMES_WIDTH: f32 = 96.0;
/// The space around the lanes, for the heading, the time axis and the last tick's label.
const HEADING_HEIGHT: f32 = 32.0;
const AXIS_HEIGHT: f32 = 24.0;
const RIGHT_MARGIN: f32 = 22.0;
/// The period that the lanes show, in lease durations.
const WINDOW_LEASES: u64 = 4;

/// The zoom of the messages, whose usual span is much shorter than a lease.
const MESSAGE_ZOOM: f32 = 4.0;
/// The largest number of actions that are drawn.
const ACTIONS_MAX: usize = 400;

impl Picture<'_> {
    /// Draws the view that `frame` asks for.
    pub fn draw(mut self, frame: Frame, scene: &mut Scene) {
        let bounds = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(bounds, 0.0, Style::fill(Color::Surface));
        self.draw_view(ViewId::of(frame), bounds, frame.zoom, scene);
    }

    /// Returns the length of the period in the lanes.
    fn window(&self, zoom: f32) -> Time {
        let window = (self.context.params.lease * WINDOW_LEASES).as_us() as f32 * zoom;
        let longest = lanes::longest_span(self.context.params.length, self.now);
        Time::us(window as u64).min(longest).max(Time::ms(1))
    }

    fn draw_view(&mut self, view: ViewId, area: Rect, zoom: f32, scene: &mut Scene) {
        let run = self.context.run;
        match view {
            ViewId::Timeline => scene.draw_panes(&mut |pane, scene| match pane.id {
                SUMMARY => states::draw(self, pane.area, scene),
                _ => timeline::draw(self, pane.area, zoom, scene),
            }),
            ViewId::States => states::draw(self, area, scene),
            ViewId::Leases => self.draw_lanes(area, self.window(zoom), scene),
            ViewId::Cluster => {
                self.context.monitor.draw_view(run, (shared_view::CLUSTER, area, zoom), scene);
            }
            ViewId::Messages => {
                let zoom = zoom * MESSAGE_ZOOM;
                self.context.monitor.draw_view(run, (shared_view::MESSAGES, area, zoom), scene);
            }
        }
    }

    fn draw_lanes(&self, area: Rect, window: Time, scene: &mut Scene) {
        let is_raft = self.is_raft();
        let heading = if self.context.params.checks == Validator::Majority {
            tr!("Votes and heartbeats")
        } else {
            tr!("Leases as granted and as used")
        };
        first_fit(scene, area, Point::new(area.x + 16.0, area.y + 16.0), &[heading], TEXT.muted());
        let rect = Rect::new(
            area.x + NAMES_WIDTH,
            area.y + HEADING_HEIGHT,
            (area.w - NAMES_WIDTH - RIGHT_MARGIN).max(1.0),
            (area.h - (HEADING_HEIGHT + AXIS_HEIGHT)).max(1.0),
        );
        let (from, to) = lanes::span(self.now, window);
        let count = self.context.params.servers() as usize;
        let lanes = Lanes { rect, count, from_us: from.as_us(), to_us: to.as_us() };
        SpaceTime::new(lanes, Vec::new(), self.now, 0).draw_axis(scene, area);
        let bar_height = (lanes.height() * 0.45).min(32.0);
        let plot = LeaseLanes { picture: self, lanes, bar_height };
        plot.draw_names(scene);
        scene.clip(Rect { x: rect.x - 3.0, w: rect.w + 6.0, ..rect }, |scene| {
            if is_raft {
                plot.draw_trust(scene);
            }
            (0..self.ledger.evidence.len()).for_each(|index| plot.draw_evidence(scene, index));
            plot.draw_renewals(scene);
            plot.draw_outages(scene);
            if !is_raft {
                plot.draw_storage(scene);
            }
            plot.draw_actions(scene);
        });
        lanes::playhead(scene, &lanes, self.now);
    }

    /// Returns true if the replicas elect a leader instead of using a lock.
    fn is_raft(&self) -> bool {
        self.context.params.is_raft()
    }
}

/// The data and geometry for drawing the lanes.
struct LeaseLanes<'a> {
    picture: &'a Picture<'a>,
    lanes: Lanes,
    bar_height: f32,
}

impl LeaseLanes<'_> {
    fn x(&self, at: Time) -> f32 {
        self.lanes.x(at.as_us())
    }

    fn lock_service_lane(&self) -> usize {
        self.lanes.count - 2
    }

    fn storage_lane(&self) -> usize {
        self.lanes.count - 1
    }

    /// Returns the rectangle of a bar in a lane, or `None` if no part of it is visible.
    fn bar_rect(&self, lane: usize, (from, to): (Time, Time)) -> Option<Rect> {
        // A bar that continues outside the window extends past the clip, which hides its end.
        let overhang = 4.0;
        let left = self.x(from).max(self.lanes.rect.x - overhang);
        let right = self.x(to).min(self.lanes.rect.right() + overhang);
        let top = self.lanes.y(lane) - self.bar_height / 2.0;
        (from < to && left < right).then(|| Rect::new(left, top, right - left, self.bar_height))
    }

    fn draw_names(&self, scene: &mut Scene) {
        for lane in 0..self.lanes.count {
            let (y, rect) = (self.lanes.y(lane), self.lanes.rect);
            scene.line(
                Point::new(rect.x, y),
                Point::new(rect.right(), y),
                Style::stroke(Color::Line, 1.25),
            );
            let name = NodeId(lane as u8).to_string();
            let has_lock = !self.picture.is_raft();
            let label = if has_lock && lane == self.storage_lane() {
                tr!("Storage {name}", name = marked(NodeId(lane as u8)))
            } else if has_lock && lane == self.lock_service_lane() {
                tr!("Lock service").to_owned()
            } else {
                replica(NodeId(lane as u8))
            };
            let name_area = Rect::new(rect.x - NAMES_WIDTH, y - 12.0, NAMES_WIDTH - 6.0, 24.0);
            first_fit(
                scene,
                name_area,
                Point::new(rect.x - 8.0, y),
                &[&label, &name],
                TEXT.bold().end(),
            );
            scene.add_hit(Hit::pointer_only(RunTarget::Process(&name), label, name_area));
        }
    }

    /// Draws a lease as granted in the lock service's lane, and as used in the holder's lane. Votes
    /// get an arrow, because they never expire.
    fn draw_evidence(&self, scene: &mut Scene, index: usize) {
        let (evidence, now) = (&self.picture.ledger.evidence[index], self.picture.now);
        if evidence.kind != EvidenceKind::Lock {
            if let Some(rect) = self.bar_rect(evidence.holder.index(), (evidence.granted_at, now)) {
                let above = Rect { y: rect.y - 7.0, h: 6.0, ..rect };
                draw_permanent_evidence(
                    scene,
                    above,
                    tr!("Votes do not expire. No other replica can ever lead this term."),
                );
            }
        } else if let Some(rect) = self.bar_rect(
            self.lock_service_lane(),
            (evidence.granted_at, evidence.end_time().unwrap_or(now)),
        ) {
            scene.rect(rect, BAR_RADIUS, GRANT);
            let (holder, token) = (marked(evidence.holder), evidence.epoch);
            let short = attributes(&[&holder, &text::epoch(evidence)]);
            self.label_bar(scene, rect, &[&tr!("granted to {holder}, token {token}"), &short]);
            self.add_hit(scene, index, rect, (State::Issued, "promise"));
        }
        let warning = lifetime::warning(self.picture.context.params, evidence);
        for (state, from, to) in self.picture.ledger.lifecycle(index, warning, now) {
            let Some(rect) = self.bar_rect(evidence.holder.index(), (from, to)) else { continue };
            draw_bar(scene, rect, state);
            match state {
                State::Active | State::Checked => {
                    self.label_bar(scene, rect, &[&text::epoch(evidence)]);
                }
                State::Expiring => self.label_bar(scene, rect, &[text::state_name(state)]),
                _ => {}
            }
            self.add_hit(scene, index, rect, (state, text::state_symbol(state)));
        }
    }

    fn draw_renewals(&self, scene: &mut Scene) {
        let ledger = self.picture.ledger;
        let latest = ledger.renewals.iter().rev().take(ACTIONS_MAX);
        for &(time, index) in latest.take_while(|(time, _)| time.as_us() >= self.lanes.from_us) {
            let y = self.lanes.y(ledger.evidence[index].holder.index()) - self.bar_height / 2.0;
            let at = Point::new(self.x(time), y);
            draw_renewal(scene, at);
            self.add_hit(scene, index, Rect::around(at, 2.0, 3.0), (State::Renewed, "renewed"));
        }
    }

    /// Labels a bar, if one of the wordings fits.
    fn label_bar(&self, scene: &mut Scene, rect: Rect, wordings: &[&str]) {
        let at = Point::new(rect.x.max(self.lanes.rect.x) + 8.0, rect.center().y);
        try_fit(scene, rect.inset(2.0, -1.0), at, wordings, TEXT);
    }

    fn add_hit(
        &self,
        scene: &mut Scene,
        index: usize,
        rect: Rect,
        (state, symbol): (State, &'static str),
    ) {
        let label = text::name_in_state(&self.picture.ledger.evidence[index], state);
        scene.add_hit(Hit::pointer_only(EvidenceTarget::Lease(index), label, rect).symbol(symbol));
    }

    /// Marks the periods in which a process is paused or crashed.
    fn draw_outages(&self, scene: &mut Scene) {
        let outages = self.picture.context.run.record().record.outages(self.picture.now);
        for Outage { node, from, to, is_crash } in outages {
            if node.index() >= self.lanes.count {
                continue;
            }
            let Some(rect) = self.bar_rect(node.index(), (from, to)) else { continue };
            let (shape, symbol, status) = match is_crash {
                true => (Shape::Cross, "crashed", tr!("crashed")),
                false => (Shape::Bars, "paused", tr!("paused")),
            };
            // A thin rail above the bars spans the outage, with the symbol at its visible start.
            let rail = Rect { y: rect.y - 6.0, h: 3.0, ..rect };
            scene.rect(rail, 1.5, Style::fill(Color::Gray));
            let at = Point::new(self.x(from).max(self.lanes.rect.x + 6.0), rail.y + 1.5);
            let end = Point::new(rail.right(), at.y);
            scene.circle(at, 7.0, Style::fill(Color::Surface));
            scene.mark(at, shape, 4.0, Style::stroke(Color::Ink, 2.0));
            let hit = Hit::pointer_only(
                RunTarget::Process(&node.to_string()),
                attributes(&[&marked(node), status]),
                Rect::around(at, HIT_RADIUS, HIT_RADIUS),
            );
            scene.add_hit(hit.along(at, end).symbol(symbol));
        }
    }

    /// Draws the stored writes as lasting evidence, and a cross for each rejected request.
    fn draw_storage(&self, scene: &mut Scene) {
        let (lane, now, ledger) = (self.storage_lane(), self.picture.now, self.picture.ledger);
        let mut writes =
            ledger.actions.iter().filter(|action| action.act.kind == ActionKind::Write);
        if let Some(rect) = writes.next().and_then(|first| self.bar_rect(lane, (first.at, now))) {
            draw_permanent_evidence(
                scene,
                rect,
                tr!("A stored write is evidence that never expires."),
            );
        }
        for (time, epoch) in &ledger.refused {
            let at = Point::new(self.x(*time), self.lanes.y(lane));
            symbols::lost_at(at, scene);
            let label =
                tr!("The storage rejects token {epoch}, because it has seen a higher token.");
            let hit_area = Rect::around(at, HIT_RADIUS, HIT_RADIUS);
            scene.add_hit(
                Hit::pointer_only(EvidenceTarget::Refused, label, hit_area).symbol("fenced"),
            );
        }
    }

    fn draw_actions(&self, scene: &mut Scene) {
        let actions = &self.picture.ledger.actions;
        let first_visible =
            actions.partition_point(|action| action.at.as_us() < self.lanes.from_us);
        let first = first_visible.max(actions.len().saturating_sub(ACTIONS_MAX));
        for (index, action) in actions.iter().enumerate().skip(first) {
            let Some(at) = self.action_position(action) else { continue };
            let late = action.late.is_some();
            draw_action_mark(scene, at, action.act.kind, late);
            let label = text::describe_action(self.picture.ledger, action);
            let hit_area = Rect::around(at, HIT_RADIUS, HIT_RADIUS);
            let hit = Hit::pointer_only(EvidenceTarget::Act(index), label, hit_area);
            scene.add_hit(hit.symbol(if late { "late" } else { "acted" }));
        }
        if let Some(last) = actions[first..].iter().rfind(|action| action.late.is_some()) {
            self.label_late_action(scene, last);
        }
    }

    /// Returns the position of an action's mark, on the lower edge of its lease's bar.
    fn action_position(&self, action: &ActionRecord) -> Option<Point> {
        let lane = self.picture.ledger.evidence.get(action.evidence)?.holder.index();
        Some(Point::new(self.x(action.at), self.lanes.y(lane) + self.bar_height / 2.0))
    }

    /// Labels a late action on its left, or else on its right.
    fn label_late_action(&self, scene: &mut Scene, action: &ActionRecord) {
        let Some(at) = self.action_position(action) else { return };
        let texts = [tr!("action on an expired lease"), tr!("late action")];
        let (bounds, style) = (self.lanes.rect, TEXT.bold().color(Color::Red));
        if try_fit(scene, bounds, at.offset(-11.0, 10.0), &texts, style.end()).is_none() {
            first_fit(scene, bounds, at.offset(11.0, 10.0), &texts, style);
        }
    }
}
