//! Draws all designs as a scatter plot, and highlights those on the Pareto frontier.

use super::bounds::{ImpossibleRegions, draw_label};
use super::designs::Designs;
use super::measurement::Measurement;
use super::params::{Axis as AxisChoice, Params};
use super::target::FrontierTarget;
use crate::kit::parts::symbols::MIDDLE;
use figure::{LegendSymbol, words};
use scene::chart::{Axis, LineChart, Sample, Series, SeriesStyle};
use scene::layout::{LabelRequest, place_labels};
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, number};
use std::ops::Range;

/// What the diagram draws besides the signs of every cluster and of the map.
pub const SIGNS: &[LegendSymbol] = &[
    LegendSymbol { id: "yours", name: words("your design"), draw: |scene| own(scene, MIDDLE) },
    LegendSymbol {
        id: "named",
        name: words("like a known product"),
        draw: |scene| scene.mark(MIDDLE, NAMED.0, NAMED.1, NAMED.2),
    },
    LegendSymbol {
        id: "design",
        name: words("design that others beat"),
        draw: |scene| scene.mark(MIDDLE, Shape::Circle, 1.8, BEATEN),
    },
    LegendSymbol {
        id: "unbeaten",
        name: words("design on the frontier"),
        draw: |scene| scene.mark(MIDDLE, Shape::Circle, 5.0, Style::fill(Token::Blue)),
    },
    LegendSymbol {
        id: "proved",
        name: words("ruled out under a theorem's assumptions; darker: by several"),
        draw: |scene| {
            scene.rect(Rect::around(MIDDLE, 12.0, 6.0), 0.0, Style::fill(Token::Red).alpha(40));
        },
    },
];

const BEATEN: Style = Style::fill(Token::Muted).alpha(130);
const NAMED: (Shape, f32, Style) =
    (Shape::Triangle, 6.5, Style::fill(Token::Surface).outlined(Token::Ink, 1.75));

fn own(scene: &mut Scene, at: Point) {
    scene.mark(at, Shape::Diamond, 8.0, Style::fill(Token::Yellow).outlined(Token::Ink, 1.75));
}

/// The chart of all designs.
pub struct Chart<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The designs.
    pub designs: &'a Designs,
}

/// Where values stand in a chart with two logarithmic axes; those beyond an axis stand at its end. Its
/// corners say that for thousands of points.
fn places(chart: &LineChart<'_>, rect: Rect) -> impl Fn(f64, f64) -> Point + use<> {
    let [x, y] = [chart.x, chart.y].map(Axis::range);
    let from = chart.point(rect, x.start, y.start);
    let to = chart.point(rect, x.end, y.end);
    let share = |value: f64, along: &Range<f64>| {
        let value = value.max(along.start).min(along.end);
        (libm::log(value / along.start) / libm::log(along.end / along.start)) as f32
    };
    move |right, up| {
        let (right, up) = (share(right, &x), share(up, &y));
        from.offset((to.x - from.x) * right, (to.y - from.y) * up)
    }
}

/// What is less is drawn as this much: a logarithmic axis has no zero.
const LEAST: f64 = 0.5;
/// Where the axis of honest replicas begins, in percent: below what is proved of them.
const HONEST: f64 = 50.0;

impl Chart<'_> {
    fn axes(&self) -> [AxisChoice; 2] {
        [self.params.set.x, self.params.set.y]
    }

    /// Draws it.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let (done, all) = (self.designs.measured().count(), self.designs.count());
        let count = if done < all { format!("{done} OF {all}") } else { all.to_string() };
        scene.heading(area, &format!("{count} DESIGNS, EACH RUN; LESS IS BETTER"));
        let rect = Rect::new(area.x + 16.0, area.y + 36.0, area.w - 28.0, area.h - 44.0);
        let axes = self.axes().map(|by| {
            let values = self.designs.measured().map(|one| one.value(by).max(LEAST));
            // As wide from the first designs on as it will be.
            let usual = match by {
                AxisChoice::Honest => (HONEST, LEAST),
                AxisChoice::Read | AxisChoice::Write => (1.0, 1_000.0),
                _ => (f64::MAX, LEAST),
            };
            let (low, high) = values
                .fold(usual, |(low, high): (f64, f64), value| (low.min(value), high.max(value)));
            Axis::log(by.title(), (low.min(high), high), 6)
        });
        let series = [
            self.series("best of all found", false, (Token::Green, Shape::Square)),
            self.series("best linearizable found", true, (Token::Blue, Shape::Circle)),
        ];
        let chart = LineChart { x: &axes[0], y: &axes[1], note: "", series: &series, rules: &[] };
        let at = places(&chart, rect);
        let place = |one: &Measurement| {
            let [x, y] = self.axes().map(|by| one.value(by).max(LEAST));
            at(x, y)
        };
        // Below all else that can be pointed at.
        let cloud = "A design that others beat";
        scene.add_hit(Hit::pointer_only(FrontierTarget::Designs, cloud, rect).symbol("design"));
        let ranges = axes.each_ref().map(Axis::range);
        let proved = ImpossibleRegions { params: self.params, ranges, place: &at }.draw(scene);
        for one in self.designs.measured() {
            scene.mark(place(one), Shape::Circle, 1.8, BEATEN);
        }
        chart.draw(scene, rect);
        if let Some(proved) = proved {
            draw_label(scene, proved);
        }
        let unbeaten = series.iter().flat_map(|series| &series.samples);
        let marks = unbeaten.filter_map(|sample| Some(at(sample.x, sample.y?)));
        self.draw_named(scene, rect, &place, marks.collect());
        if let Some(mine) = self.designs.own() {
            let at = place(mine);
            own(scene, at);
            let label = format!("Your design: {}", self.in_words(mine));
            let hit = Hit::new(FrontierTarget::Yours, label, Rect::around(at, 9.0, 9.0));
            scene.add_hit(hit.symbol("yours"));
        }
    }

    /// The designs after known products, with what they are like, beside these other marks where there is
    /// room.
    fn draw_named(
        &self,
        scene: &mut Scene,
        area: Rect,
        place: &dyn Fn(&Measurement) -> Point,
        others: Vec<Point>,
    ) {
        let (shape, size, style) = NAMED;
        let lettering = TextStyle::new(11.5).middle();
        let named: Vec<_> =
            self.designs.named().map(|(name, one)| (name, one, place(one))).collect();
        let own = self.designs.own().map(place);
        let marks = named.iter().map(|named| named.2).chain(own).chain(others);
        let taken: Vec<Rect> = marks.map(|at| Rect::around(at, size, size)).collect();
        let wish = |(name, _, at): &(&str, &Measurement, Point)| {
            LabelRequest::of_text(name, lettering.font, *at)
                .with_gap(size + 6.0, Point::new(1.0, 0.0))
        };
        let wishes: Vec<LabelRequest> = named.iter().map(wish).collect();
        for ((name, one, at), label) in named.iter().zip(place_labels(area, &wishes, &taken)) {
            scene.mark(*at, shape, size, style);
            if let Some(label) = label {
                scene.rect(label, 3.0, Style::fill(Token::Surface).alpha(190));
                scene.text_middle(label.center(), *name, lettering);
            }
            let target = FrontierTarget::Design(self.designs.number(one));
            let words = format!("A design {name}: {}", self.in_words(one));
            scene.add_hit(Hit::new(target, words, Rect::around(*at, size, size)).symbol("named"));
        }
    }

    fn in_words(&self, one: &Measurement) -> String {
        let value = |by: AxisChoice| {
            format!("{} {} {}", by.label(), number::decimal(one.value(by), 1), by.unit())
        };
        let [x, y] = self.axes().map(value);
        format!("{}: {x}, {y}", one.plan.in_words(&self.params.told.sites().matrix))
    }

    fn series(&self, name: &str, linearizable: bool, look: (Token, Shape)) -> Series {
        let sample = |one: &Measurement| {
            let [x, y] = self.axes().map(|by| one.value(by).max(LEAST));
            let give = f64::from(one.values[self.params.set.y as usize].1);
            Sample {
                label: self.in_words(one),
                target: FrontierTarget::Design(self.designs.number(one)).into(),
                band: Some(((y - give).max(LEAST), y + give)),
                ..Sample::at(x, y)
            }
        };
        let frontier = self.designs.frontier(self.axes(), linearizable);
        let samples = frontier.into_iter().map(sample).collect();
        let ((token, shape), name) = (look, name.to_owned());
        Series { name, trace: SeriesStyle::Cloud, shape, token, samples }
    }
}
