//! Arranges the views, and draws the charts that compare the kinds of evidence.
//!
//! *Evidence* is a sign that a node is alive, such as a heartbeat. Every chart has the evidence's
//! lifetime on its x axis.

use super::costs::{self, Cost, Costs};
use super::diagram::EvidenceCost;
use super::narration::MeasuredRun;
use super::params::EvidenceKind;
use super::target::CostTarget;
use super::trade_off::{self, DragHandle, draw_cheapest, draw_selected};
use super::{ViewId, rankings, strip, summary};
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use figure::panes::{Place, SUMMARY};
use figure::{Frame, LegendSymbol, Pane};
use i18n::tr;
use scene::chart::{Axis, LineChart, Sample, Series, SeriesStyle, format_short};
use scene::{Beat, Color, Rect, Scene, Shape, Style};
use store_kit::cluster::{DrawContext, shared_view};

/// The legend symbols that this diagram adds to those of the cluster.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("yours", tr!(const "selected lifetime"), |scene| draw_selected(scene, MIDDLE, 8.0)),
    symbol("cheapest", tr!(const "cheapest lifetime"), |scene| draw_cheapest(scene, MIDDLE)),
    symbol("elsewhere", tr!(const "documented setting of a real system"), |scene| {
        rankings::draw_real_system_mark(scene, MIDDLE);
    }),
    symbol("lifetime", tr!(const "time left in the lifetime"), |scene| {
        diagram_kit::cast::timer(scene, (MIDDLE, 3.0), 0.7, Color::Blue);
    }),
];

/// The pane of the strip.
pub const STAGE: Pane = Pane {
    place: Place::Above(116.0),
    ..Pane::new("stage", tr!(const "Measured run"), (290.0, 116.0))
        .about(tr!(const "A node renews its evidence until it crashes, and the others then wait."))
};

const CHART: Pane = Pane::new("chart", tr!(const "Yearly cost"), (290.0, 158.0))
    .about(tr!(const "The costs of messages and of downtime add up to a U-shaped curve."));

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    STAGE,
    CHART,
    Pane {
        is_default: false,
        controls: &["life", "kind"],
        moves: false,
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 290.0))
            .about(tr!(const "Kinds of evidence are points in a chart of their cost and lifetime."))
    },
];

/// The smallest value that is plotted, because a logarithmic axis cannot show zero.
const LOG_FLOOR: f64 = 0.01;
/// The smallest height at which a chart has a legend.
const LEGEND_HEIGHT_MIN: f32 = 240.0;

/// A function that selects one value of a measurement.
type ValueSelector<'a> = &'a dyn Fn(&Cost) -> Option<f64>;

/// The data that the views draw.
pub struct Charts<'a> {
    /// The measurements.
    pub costs: &'a Costs,
    /// The time of the playhead.
    pub playhead: machine::Time,
    /// The run and the views that all cluster diagrams share.
    pub context: DrawContext<'a, EvidenceCost>,
}

impl Charts<'_> {
    /// Draws the view that `frame` requests. Returns the draggable point if it is drawn.
    pub fn draw(mut self, frame: Frame, scene: &mut Scene) -> Option<DragHandle> {
        let (view, area, zoom) = (ViewId::of(frame), scene.bounds(), frame.zoom);
        scene.rect(area, 0.0, Style::fill(Color::Surface));
        let params = self.context.params;
        match view {
            ViewId::TradeOff => {
                return self.draw_panes(scene);
            }
            ViewId::Rate => {
                let rate = |cost: &Cost| Some(cost.rate.max(LOG_FLOOR));
                self.draw_kinds(area, scene, tr!("Messages per second"), &rate);
            }
            ViewId::Downtime => {
                let seconds =
                    |cost: &Cost| cost.downtime.map(|time| time.as_s_f64().max(LOG_FLOOR));
                self.draw_kinds(area, scene, tr!("Downtime after a crash (s)"), &seconds);
            }
            ViewId::Systems => rankings::draw_systems(params, self.costs, area, scene),
            ViewId::Methods => rankings::draw_kinds(params, self.costs, area, scene),
            ViewId::Messages => {
                // The emphasis belongs to the measured run, which only the main picture shows.
                self.context.play.beat = Beat::NONE;
                self.context.draw_view(shared_view::MESSAGES, area, zoom, scene);
            }
        }
        None
    }

    fn draw_panes(&self, scene: &mut Scene) -> Option<DragHandle> {
        let (params, costs, mut handle) = (self.context.params, self.costs, None);
        let run = MeasuredRun { params, cost: costs.selected(params), run: &costs.excerpt(params) };
        scene.draw_panes(&mut |pane, scene| {
            if pane.id == STAGE.id {
                strip::draw(run, self.playhead, pane.area, self.context.play, scene);
            } else if pane.id == CHART.id {
                let shares = strip::shares(run, self.playhead);
                handle = Some(trade_off::draw(params, costs, shares, pane.area, scene));
            } else {
                summary::draw(params, costs, scene);
            }
        });
        handle
    }

    /// Draws one measured value of every kind of evidence against the lifetime.
    fn draw_kinds(&self, area: Rect, scene: &mut Scene, title: &str, value: ValueSelector<'_>) {
        scene.is_provisional |= self.costs.missing(self.context.params).is_some();
        let mut series = self.series(value);
        let x = side_by_side(&costs::lifetimes(self.context.params), &mut series);
        if area.h < LEGEND_HEIGHT_MIN {
            // A legend would leave no room for the points, which have tooltips.
            for series in &mut series {
                series.name.clear();
            }
        }
        let values = series.iter().flat_map(|series| &series.samples).filter_map(|sample| sample.y);
        let range = values.fold((0.1, 30.0), |(low, high), y| (y.min(low), y.max(high)));
        let y = Axis::log(title, range, 5);
        let selected = EvidenceKind::ALL.iter().position(|it| *it == self.context.params.kind);
        let chart = LineChart { x: &x, y: &y, note: "", series: &series, rules: &[], selected };
        chart.draw(scene, area.inset(14.0, 10.0));
    }

    /// Returns a series of the usable points of each kind, and a series of all unusable points.
    fn series(&self, value: ValueSelector<'_>) -> Vec<Series> {
        let (mut series, mut unusable) = (Vec::new(), Vec::new());
        for kind in EvidenceKind::ALL {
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
            let (color, shape) = kind.marker();
            let name = kind.label().to_owned();
            series.push(Series { name, trace: SeriesStyle::Points, shape, color, samples });
        }
        if unusable.is_empty() {
            return series;
        }
        series.push(Series {
            name: tr!("too short for the latency").to_owned(),
            trace: SeriesStyle::Cloud,
            shape: Shape::Cross,
            color: Color::Red,
            samples: unusable,
        });
        series
    }
}

/// Moves the samples to an axis with one category for each lifetime, and returns that axis. The
/// kinds are side by side there, so those with the same value do not hide each other.
fn side_by_side(lifetimes: &[machine::Time], series: &mut [Series]) -> Axis {
    for sample in series.iter_mut().flat_map(|series| &mut series.samples) {
        sample.x = lifetimes.partition_point(|it| it.as_s_f64() < sample.x) as f64;
    }
    let names = lifetimes.iter().map(|it| format_short(it.as_s_f64()));
    Axis::named(tr!("Lifetime (s)"), names)
}
