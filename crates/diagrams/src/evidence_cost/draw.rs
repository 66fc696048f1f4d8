//! Draws two charts against the lifetime of evidence: its message rate, and how long it is still
//! trusted after a crash.

use super::costs::{self, Costs};
use super::diagram::EvidenceCost;
use super::params::EvidenceKind;
use super::target::CostTarget;
use crate::kit::cluster::DrawContext;
use crate::kit::parts::symbols::MIDDLE;
use figure::{Frame, LegendSymbol, words};
use machine::Time;
use scene::chart::{Axis, LineChart, Rule, Sample, Series, SeriesStyle};
use scene::layout::{LabelRequest, place_labels};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// What the diagram draws besides the signs of every cluster.
pub const SIGNS: &[LegendSymbol] = &[
    LegendSymbol { id: "yours", name: words("yours: drag it"), draw: |scene| own(scene, MIDDLE) },
    LegendSymbol {
        id: "elsewhere",
        name: words("evidence elsewhere, by its documentation"),
        draw: |scene| scene.mark(MIDDLE, ELSEWHERE.0, ELSEWHERE.1, ELSEWHERE.2),
    },
];

const ELSEWHERE: (Shape, f32, Style) =
    (Shape::Circle, 4.5, Style::fill(Token::Surface).outlined(Token::Ink, 1.5));

fn own(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Diamond, 8.0, Style::fill(Token::Yellow).outlined(Token::Ink, 1.75));
}

const DAY: f64 = 86_400.0;
/// The longest lifetime in [`IN_USE`], in seconds.
const LONGEST: f64 = 200.0 * DAY;
/// The most messages a day that the chart shows.
const TOP: f64 = 1e9;

/// Evidence in use: how long it lasts, in seconds, how many messages renew it in that time, and where that is
/// said.
const IN_USE: [(&str, f64, f64, &str); 6] = [
    (
        "etcd",
        1.0,
        20.0,
        "election timeout of 1 s, a heartbeat and its answer every 100 ms for each follower (defaults of etcd 3.5, 2021)",
    ),
    (
        "Kubernetes",
        15.0,
        15.0,
        "a leader's lease of 15 s, renewed every 2 s with an answer (defaults of Kubernetes 1.30, 2024)",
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
        LONGEST,
        2.0,
        "certificate of 200 days, from 15 March 2026 (CA/B Forum, ballot SC-081v3)",
    ),
];

/// The position of the user's draggable point, and the scale that converts a drag into a lifetime.
pub struct DragHandle {
    at: Point,
    /// The x coordinate of a lifetime of 1 s. `ten` is that of 10 s.
    second: f32,
    ten: f32,
}

/// How far from the point a hand may begin to drag it.
const GRIP: f32 = 16.0;

impl DragHandle {
    /// The lifetime that the point is dragged to, if a trail begins at it.
    pub fn dragged(&self, trail: &[Point]) -> Option<Time> {
        let (from, to) = (trail.first()?, trail.last()?);
        if self.at.distance(*from) > GRIP {
            return None;
        }
        let decades = f64::from((to.x - self.second) / (self.ten - self.second));
        let life = libm::pow(10.0, decades).clamp(0.1, 30.0);
        // Two digits are as fine as a hand is.
        let step = libm::pow(10.0, libm::floor(libm::log10(life)) - 1.0);
        Some(Time::us((libm::round(life / step) * step * 1e6) as u64))
    }
}

/// The lifetime in seconds at which the labels beside the measured curves start.
const LABEL_COLUMN: f64 = 60.0;

/// Draws the settings of real systems, each with a line to its label. The labels do not depend on
/// the measurements, so they stay in place while the curves are computed.
fn draw_in_use(scene: &mut Scene, rect: Rect, place: &dyn Fn(f64, f64) -> Point) {
    let (shape, size, style) = ELSEWHERE;
    let lettering = TextStyle::new(11.5).middle();
    let places = IN_USE.map(|(_, life, messages, _)| place(life, messages / life));
    let wishes = IN_USE.map(|(name, life, messages, _)| {
        let toward = match life {
            ..LABEL_COLUMN => Point::new(1.0, 0.0),
            ..LONGEST => Point::new(-1.0, 0.0),
            _ => Point::new(0.0, 1.0),
        };
        let anchor = place(life.max(LABEL_COLUMN), messages / life);
        LabelRequest::of_text(name, lettering.font, anchor).with_gap(size + 4.0, toward)
    });
    let taken = places.map(|at| Rect::around(at, size, size));
    let [top, foot] = [place(0.1, TOP / DAY), place(2e7, 1e-3 / DAY)];
    let area = Rect::new(top.x, top.y, rect.right() - top.x, foot.y - top.y);
    let labels = place_labels(area, &wishes, &taken);
    for (((name, .., source), at), label) in IN_USE.iter().zip(places).zip(labels) {
        if let Some(label) = label {
            let x = at.x.clamp(label.x - 2.0, label.right() + 2.0);
            let end = Point::new(x, at.y.clamp(label.y, label.bottom()));
            scene.line(at, end, Style::stroke(Token::Ink, 1.25));
            scene.text_middle(label.center(), *name, lettering);
        }
        scene.mark(at, shape, size, style);
        let words = format!("{name}: {source}");
        let hit = Hit::pointer_only(CostTarget::InUse(name), words, Rect::around(at, 7.0, 7.0));
        scene.add_hit(hit.symbol("elsewhere"));
    }
}

/// The data that the views draw.
pub struct Charts<'a> {
    /// The measurements.
    pub costs: &'a Costs,
    /// The run and the views that all cluster diagrams share.
    pub stage: DrawContext<'a, EvidenceCost>,
}

impl Charts<'_> {
    /// Draws the views that `frame` asks for; where the reader's own point stands, if it is drawn.
    pub fn draw(mut self, frame: Frame, scene: &mut Scene) -> Option<DragHandle> {
        let all = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(all, 0.0, Style::fill(Token::Surface));
        let Some(view) = frame.view else {
            let (left, right) = all.split_left((all.w * 0.58).round());
            let (cluster, dead) = right.split_top((all.h * 0.62).round());
            let scale = self.draw_view(0, left, frame.zoom, scene);
            for (view, area) in [(1, dead), (2, cluster)] {
                self.draw_view(view, area, frame.zoom, scene);
            }
            let hairline = Style::stroke(Token::Line, 1.25);
            scene.line(Point::new(right.x, 0.0), Point::new(right.x, all.h), hairline);
            scene.line(Point::new(dead.x, dead.y), Point::new(all.w, dead.y), hairline);
            return scale;
        };
        self.draw_view(view, all, frame.zoom, scene)
    }

    fn draw_view(
        &mut self,
        view: usize,
        area: Rect,
        zoom: f32,
        scene: &mut Scene,
    ) -> Option<DragHandle> {
        match view {
            0 => return self.draw_cost(area, scene),
            1 => self.draw_dead(area, scene),
            view => {
                let DrawContext { run, watch, .. } = &mut self.stage;
                watch.draw_view(run, (view - 2, area, zoom), scene);
            }
        }
        None
    }

    /// Messages a second over the lifetime.
    fn draw_cost(&self, area: Rect, scene: &mut Scene) -> Option<DragHandle> {
        scene.heading(area, "WHAT EVIDENCE COSTS");
        let rect = Rect::new(area.x + 16.0, area.y + 36.0, area.w - 28.0, area.h - 44.0);
        let params = self.stage.params;
        let x = Axis::log("evidence lasts, in seconds", (0.1, 2e7), 9);
        let y = Axis::log("messages a day, of all together", (1e-3, TOP), 7);
        let mut series = self.series(&|cost| Some(cost.rate * DAY));
        let best = self.costs.reference(params).zip(self.costs.cheapest_lifetime(params));
        for (times, name) in
            [(1.0, "equal cost: your least, \u{d7}10, \u{d7}100"), (10.0, ""), (100.0, "")]
        {
            // The legend lists these lines from the start, so that the chart keeps its size.
            series.push(Series {
                name: name.to_owned(),
                trace: SeriesStyle::Expected,
                shape: Shape::Circle,
                token: Token::Muted,
                samples: best.map_or_else(Vec::new, |best| self.as_dear(best, times)),
            });
        }
        let rules = best.map(|(_, best)| {
            Rule::Moment(best, format!("cheapest for you: {} s", costs::format_rounded(best)))
        });
        let chart = LineChart { x: &x, y: &y, note: "", series: &series, rules: rules.as_slice() };
        chart.draw(scene, rect);
        let place = |life: f64, rate: f64| chart.point(rect, life, rate * DAY);
        draw_in_use(scene, rect, &place);
        let own = self.costs.own(params)?;
        let at = place(own.life.as_s_f64(), own.rate);
        self::own(scene, at);
        let label = format!("Yours, {}", own.description());
        scene.add_hit(
            Hit::new(CostTarget::Yours, label, Rect::around(at, 9.0, 9.0)).symbol("yours"),
        );
        Some(DragHandle { at, second: place(1.0, 1.0).x, ten: place(10.0, 1.0).x })
    }

    /// How long it was believed after the crash, over the lifetime.
    fn draw_dead(&self, area: Rect, scene: &mut Scene) {
        scene.heading(area, "AND AFTER ITS SUBJECT HAS CRASHED");
        let rect = Rect::new(area.x + 16.0, area.y + 36.0, area.w - 28.0, area.h - 44.0);
        let x = Axis::log("evidence lasts, in seconds", (0.1, 30.0), 6);
        let y = Axis::log("believed for so many seconds more", (0.05, 60.0), 4);
        let dead = |cost: &costs::Cost| cost.dead.map(|dead| dead.as_s_f64().max(0.05));
        let mut series = self.series(&dead);
        series.iter_mut().for_each(|series| series.name.clear());
        LineChart { x: &x, y: &y, note: "", series: &series, rules: &[] }.draw(scene, rect);
    }

    /// Returns a curve through the usable points of each kind, and a series of all unusable points.
    fn series(&self, value: &dyn Fn(&costs::Cost) -> Option<f64>) -> Vec<Series> {
        let (mut all, mut unusable) = (Vec::new(), Vec::new());
        for kind in EvidenceKind::ALL {
            let mut samples = Vec::new();
            for cost in self.costs.of(*kind) {
                if cost.usable { &mut samples } else { &mut unusable }.push(Sample {
                    x: cost.life.as_s_f64(),
                    y: value(cost),
                    band: None,
                    label: cost.description(),
                    target: CostTarget::Cost(kind.id(), cost.life.as_us() / 1_000).into(),
                });
            }
            let ((token, shape), name) = (kind.look(), kind.label().to_owned());
            all.push(Series { name, trace: SeriesStyle::Points, shape, token, samples });
        }
        all.push(Series {
            name: "unusable".to_owned(),
            trace: SeriesStyle::Cloud,
            shape: Shape::Cross,
            token: Token::Red,
            samples: unusable,
        });
        all
    }

    /// Returns the line on which the yearly cost is `times` the lowest cost of the selected kind.
    fn as_dear(&self, (own, best): (&costs::Cost, f64), times: f64) -> Vec<Sample> {
        let params = self.stage.params;
        let life = own.life.as_s_f64();
        let dead = own.dead.map_or(0.0, Time::as_s_f64) / life;
        let least = times * costs::a_year(params, own.rate * life / best, dead * best);
        let sample = |step: u32| {
            let at = 0.1 * libm::pow(10.0, f64::from(step) / 8.0);
            let rate =
                (least - costs::a_year(params, 0.0, dead * at)) / costs::a_year(params, 1.0, 0.0);
            Sample { x: at, y: (rate > 1e-7).then_some(rate * DAY), ..Sample::default() }
        };
        (0..=66).map(sample).take_while(|sample| sample.y.is_some()).collect()
    }
}
