//! Arranges the views, and draws the charts that compare the kinds of evidence and real systems.
//!
//! *Evidence* is a sign that a node is alive, such as a heartbeat. Every chart has the evidence's
//! lifetime on its x axis.

use super::costs::{Cost, Costs};
use super::diagram::EvidenceCost;
use super::params::EvidenceKind;
use super::target::CostTarget;
use super::trade_off::{self, DragHandle, draw_cheapest, draw_selected};
use crate::kit::cluster::DrawContext;
use crate::kit::parts::symbols::{MIDDLE, symbol};
use figure::{Frame, LegendSymbol};
use scene::chart::{Axis, LineChart, Sample, Series, SeriesStyle};
use scene::layout::{LabelRequest, place_labels};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The legend symbols that this diagram adds to those of the cluster.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("yours", "selected lifetime", |scene| draw_selected(scene, MIDDLE)),
    symbol("cheapest", "cheapest lifetime", |scene| draw_cheapest(scene, MIDDLE)),
    symbol("elsewhere", "documented setting of a real system", |scene| {
        draw_real_system_mark(scene, MIDDLE);
    }),
];

const MARK_RADIUS: f32 = 4.5;

fn draw_real_system_mark(scene: &mut Scene, at: Point) {
    let style = Style::fill(Token::Surface).outlined(Token::Ink, 1.5);
    scene.mark(at, Shape::Circle, MARK_RADIUS, style);
}

// The indices of this diagram's views. The shared views start at `CLUSTER_VIEW`.
const TRADE_OFF_VIEW: usize = 0;
const RATE_VIEW: usize = 1;
const DOWNTIME_VIEW: usize = 2;
const SYSTEMS_VIEW: usize = 3;
const CLUSTER_VIEW: usize = 4;

/// The smallest value that is plotted, because a logarithmic axis cannot show zero.
const LOG_FLOOR: f64 = 0.01;
/// The smallest height at which a chart has a legend.
const LEGEND_HEIGHT_MIN: f32 = 240.0;

/// The number of seconds in a day.
const DAY: f64 = 86_400.0;
/// The longest lifetime in [`REAL_SYSTEMS`], in seconds.
const LONGEST_LIFETIME: f64 = 200.0 * DAY;
// The ranges of the axes in the chart of real systems. Lifetimes are in seconds.
const LIFETIME_MIN: f64 = 0.1;
const LIFETIME_MAX: f64 = 2e7;
const DAILY_MESSAGES_MIN: f64 = 1e-3;
const DAILY_MESSAGES_MAX: f64 = 1e9;

/// The settings of real systems: the name, the lifetime in seconds, the messages per lifetime, and
/// the source.
const REAL_SYSTEMS: [(&str, f64, f64, &str); 6] = [
    (
        "etcd",
        1.0,
        20.0,
        "election timeout of 1 s, a heartbeat and its reply every 100 ms for each follower (defaults of etcd 3.5, 2021)",
    ),
    (
        "Kubernetes",
        15.0,
        15.0,
        "a leader's lease of 15 s, renewed every 2 s with a reply (defaults of Kubernetes 1.30, 2024)",
    ),
    (
        "Spanner, Chubby",
        10.0,
        2.0,
        "a leader's lease of 10 s (Corbett et al. 2012, sec. 2.1), or of 12 s (Burrows 2006, sec. 2.8)",
    ),
    ("Let's Encrypt, short-lived", 6.0 * DAY, 2.0, "certificate of 6 days (2025)"),
    ("Let's Encrypt", 90.0 * DAY, 2.0, "certificate of 90 days, the default in 2026"),
    (
        "TLS, at most",
        LONGEST_LIFETIME,
        2.0,
        "certificate of 200 days, from 15 March 2026 (CA/B Forum, ballot SC-081v3)",
    ),
];

/// The position on the x axis at which the labels of short lifetimes start. It lies to the right
/// of the lifetimes that are always measured.
const LABEL_COLUMN_SECONDS: f64 = 60.0;

/// Draws the settings of real systems, each with a line to its label. The labels do not depend on
/// the measurements, so they stay in place while the curves are computed.
///
/// `to_point` converts a lifetime in seconds and a number of messages per second into a position.
fn draw_real_systems(scene: &mut Scene, rect: Rect, to_point: &dyn Fn(f64, f64) -> Point) {
    let text_style = TextStyle::new(13.0).middle();
    let points =
        REAL_SYSTEMS.map(|(_, lifetime, messages, _)| to_point(lifetime, messages / lifetime));
    let requests = REAL_SYSTEMS.map(|(name, lifetime, messages, _)| {
        // The label of a short lifetime goes right, that of a long one left, and the last below.
        let toward = match lifetime {
            ..LABEL_COLUMN_SECONDS => Point::new(1.0, 0.0),
            ..LONGEST_LIFETIME => Point::new(-1.0, 0.0),
            _ => Point::new(0.0, 1.0),
        };
        let anchor = to_point(lifetime.max(LABEL_COLUMN_SECONDS), messages / lifetime);
        LabelRequest::of_text(name, text_style.font, anchor).with_gap(MARK_RADIUS + 4.0, toward)
    });
    let occupied = points.map(|at| Rect::around(at, MARK_RADIUS, MARK_RADIUS));
    let top_left = to_point(LIFETIME_MIN, DAILY_MESSAGES_MAX / DAY);
    let bottom = to_point(LIFETIME_MAX, DAILY_MESSAGES_MIN / DAY).y;
    let area = Rect::new(top_left.x, top_left.y, rect.right() - top_left.x, bottom - top_left.y);
    let labels = place_labels(area, &requests, &occupied);
    for (((name, .., source), at), label) in REAL_SYSTEMS.iter().zip(points).zip(labels) {
        if let Some(label) = label {
            // The line ends at the nearest point of the label.
            let x = at.x.clamp(label.x - 2.0, label.right() + 2.0);
            let end = Point::new(x, at.y.clamp(label.y, label.bottom()));
            scene.line(at, end, Style::stroke(Token::Ink, 1.25));
            scene.text_middle(label.center(), *name, text_style);
        }
        draw_real_system_mark(scene, at);
        let tooltip = format!("{name}: {source}");
        let hit =
            Hit::pointer_only(CostTarget::RealSystem(name), tooltip, Rect::around(at, 7.0, 7.0));
        scene.add_hit(hit.symbol("elsewhere"));
    }
}

/// A function that selects one value of a measurement.
type ValueSelector<'a> = &'a dyn Fn(&Cost) -> Option<f64>;

/// The data that the views draw.
pub struct Charts<'a> {
    /// The measurements.
    pub costs: &'a Costs,
    /// The run and the views that all cluster diagrams share.
    pub context: DrawContext<'a, EvidenceCost>,
}

impl Charts<'_> {
    /// Draws the view that `frame` requests, or else the trade-off beside the cluster and the
    /// message rates. Returns the draggable point if it is drawn.
    pub fn draw(mut self, frame: Frame, scene: &mut Scene) -> Option<DragHandle> {
        let bounds = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(bounds, 0.0, Style::fill(Token::Surface));
        let Some(view) = frame.view else {
            let (trade_off_width, cluster_height) = (bounds.w * 0.58, bounds.h * 0.62);
            let (left, right) = bounds.split_left(trade_off_width.round());
            let (cluster, rates) = right.split_top(cluster_height.round());
            let drag_handle = self.draw_view(TRADE_OFF_VIEW, left, frame.zoom, scene);
            for (view, area) in [(RATE_VIEW, rates), (CLUSTER_VIEW, cluster)] {
                self.draw_view(view, area, frame.zoom, scene);
            }
            let hairline = Style::stroke(Token::Line, 1.25);
            scene.line(Point::new(right.x, 0.0), Point::new(right.x, bounds.h), hairline);
            scene.line(Point::new(rates.x, rates.y), Point::new(bounds.w, rates.y), hairline);
            return drag_handle;
        };
        self.draw_view(view, bounds, frame.zoom, scene)
    }

    fn draw_view(
        &mut self,
        view: usize,
        area: Rect,
        zoom: f32,
        scene: &mut Scene,
    ) -> Option<DragHandle> {
        match view {
            TRADE_OFF_VIEW => {
                return Some(trade_off::draw(self.context.params, self.costs, area, scene));
            }
            RATE_VIEW => {
                let rate = |cost: &Cost| Some(cost.rate.max(LOG_FLOOR));
                self.draw_kinds(area, scene, "Messages per second", &rate);
            }
            DOWNTIME_VIEW => {
                let seconds =
                    |cost: &Cost| cost.downtime.map(|time| time.as_s_f64().max(LOG_FLOOR));
                self.draw_kinds(area, scene, "Downtime after a crash (s)", &seconds);
            }
            SYSTEMS_VIEW => self.draw_systems(area, scene),
            view => {
                let DrawContext { run, monitor, .. } = &mut self.context;
                monitor.draw_view(run, (view - CLUSTER_VIEW, area, zoom), scene);
            }
        }
        None
    }

    /// Draws one measured value of every kind of evidence against the lifetime.
    fn draw_kinds(&self, area: Rect, scene: &mut Scene, title: &str, value: ValueSelector<'_>) {
        let mut series = self.series(EvidenceKind::ALL, value);
        if area.h < LEGEND_HEIGHT_MIN {
            // A legend would leave no room for the curves, which have tooltips.
            for series in &mut series {
                series.name.clear();
            }
        }
        let values = series.iter().flat_map(|series| &series.samples).filter_map(|sample| sample.y);
        let range = values.fold((0.1, 30.0), |(low, high), y| (y.min(low), y.max(high)));
        let x = Axis::log("Lifetime (s)", (0.1, 30.0), 6);
        let y = Axis::log(title, range, 5);
        let chart = LineChart { x: &x, y: &y, note: "", series: &series, rules: &[] };
        chart.draw(scene, area.inset(14.0, 10.0));
    }

    /// Draws the message rate of the selected kind next to the settings of real systems.
    fn draw_systems(&self, area: Rect, scene: &mut Scene) {
        let rect = area.inset(14.0, 10.0);
        let x_ticks = if area.w < 700.0 { 4 } else { 9 };
        let x = Axis::log("Lifetime (s)", (LIFETIME_MIN, LIFETIME_MAX), x_ticks);
        let y = Axis::log("Messages per day", (DAILY_MESSAGES_MIN, DAILY_MESSAGES_MAX), 7);
        let series = self.series(&[self.context.params.kind], &|cost| Some(cost.rate * DAY));
        let chart = LineChart { x: &x, y: &y, note: "", series: &series, rules: &[] };
        chart.draw(scene, rect);
        draw_real_systems(scene, rect, &|lifetime, rate| chart.point(rect, lifetime, rate * DAY));
    }

    /// Returns a curve through the usable points of each kind, and a series of all unusable points.
    fn series(&self, kinds: &[EvidenceKind], value: ValueSelector<'_>) -> Vec<Series> {
        let (mut series, mut unusable) = (Vec::new(), Vec::new());
        for kind in kinds {
            let mut samples = Vec::new();
            for cost in self.costs.cached_for_kind(self.context.params, *kind) {
                let destination = if cost.usable { &mut samples } else { &mut unusable };
                destination.push(Sample {
                    x: cost.lifetime.as_s_f64(),
                    y: value(&cost),
                    band: None,
                    label: cost.description(),
                    target: CostTarget::Cost(kind.id(), cost.lifetime.as_us() / 1_000).into(),
                });
            }
            let (token, shape) = kind.marker();
            let name = kind.label().to_owned();
            series.push(Series { name, trace: SeriesStyle::Points, shape, token, samples });
        }
        if unusable.is_empty() {
            return series;
        }
        series.push(Series {
            name: "too short for the latency".to_owned(),
            trace: SeriesStyle::Cloud,
            shape: Shape::Cross,
            token: Token::Red,
            samples: unusable,
        });
        series
    }
}
