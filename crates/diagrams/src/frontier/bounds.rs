//! Shades the regions of the chart in which no linearizable store can exist.

use super::diagram::least;
use super::params::{Axis, Params};
use super::target::FrontierTarget;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};
use std::ops::Range;

/// The background of the chart: the regions that impossibility results rule out.
pub struct ImpossibleRegions<'a> {
    /// The parameters.
    pub params: &'a Params,
    /// The ranges of the x and y axes.
    pub ranges: [Range<f64>; 2],
    /// The mapping from a pair of values to a point in the chart.
    pub place: &'a dyn Fn(f64, f64) -> Point,
}

/// An impossibility result: the target of its region and the tooltip that states it.
type Bound = (FrontierTarget, &'static str);

/// The label of a region: its position, and its second line, which names the main assumption.
pub type RegionLabel = (Point, &'static str);

const UNSURE: Bound = (
    FrontierTarget::UncertaintyBound,
    "No linearizable store: delays that are not certain by u cost a read u/4 at least and a write u/2 (Attiya & Welch 1994)",
);
const LIGHT: Bound = (
    FrontierTarget::LightBound,
    "No linearizable store on Earth: light in fibre takes as long between the farthest users",
);
const MESSAGE: Bound = (
    FrontierTarget::ProvedBound,
    "No linearizable store: reads and writes take together at least as long as a message between the farthest users (Lipton & Sandberg 1988); darker: as light in fibre",
);
const MEET: Bound = (
    FrontierTarget::ProvedBound,
    "No linearizable store with threshold quorums: if any R of N replicas can serve a read or elect a leader, and any W can store a write, overlap requires R + W > N. Grid quorums can be smaller (Gifford 1979; Howard, Malkhi & Spiegelman 2016)",
);
const LIARS: Bound = (
    FrontierTarget::ProvedBound,
    "No linearizable store if messages can be arbitrarily late: tolerating f Byzantine replicas requires more than 3f replicas, even with signed values (Martin, Alvisi & Dahlin 2002)",
);

impl ImpossibleRegions<'_> {
    /// Shades the regions, and returns the label of the main region if one is visible.
    pub fn draw(&self, scene: &mut Scene) -> Option<RegionLabel> {
        let axes = [self.params.set.x, self.params.set.y];
        let honest = axes.map(|by| if by == Axis::Honest { 200.0 / 3.0 } else { 0.0 });
        let honest = self.draw_below(scene, honest, LIARS);
        let (middle, assumption) = match axes {
            [Axis::Read, Axis::Write] | [Axis::Write, Axis::Read] => {
                (self.draw_time(scene), "can be here")
            }
            [Axis::Reads, Axis::Writes] | [Axis::Writes, Axis::Reads] => {
                (self.draw_sum(scene, 100.0, MEET), "with threshold quorums")
            }
            _ => (honest, "if messages can be late"),
        };
        Some((middle?, assumption))
    }

    /// However good the network is, light in fibre takes its time.
    fn draw_time(&self, scene: &mut Scene) -> Option<Point> {
        let (sites, set) = (self.params.told.sites(), &self.params.set);
        let ms = |time: machine::Time| time.as_us() as f64 / 1_000.0;
        let unsure = ms(set.jitter.of(sites.max_client_delay() * 2));
        let of = |by: Axis| if by == Axis::Read { unsure / 4.0 } else { unsure / 2.0 };
        self.draw_below(scene, [set.x, set.y].map(of), UNSURE);
        let light = sites.at_light_speed().map_or(0.0, |sites| ms(sites.max_client_delay()));
        self.draw_sum(scene, light, LIGHT);
        self.draw_sum(scene, least(self.params), MESSAGE)
    }

    /// Shades what is below a value by either axis; the middle of it.
    fn draw_below(
        &self,
        scene: &mut Scene,
        [right, up]: [f64; 2],
        (target, words): Bound,
    ) -> Option<Point> {
        let (mut shaded, [x, y]) = (None, &self.ranges);
        for (from, to) in [((x.start, y.end), (right, y.start)), ((x.start, up), (x.end, y.start))]
        {
            let (top, end) = ((self.place)(from.0, from.1), (self.place)(to.0, to.1));
            let rect = Rect::new(top.x, top.y, end.x - top.x, end.y - top.y);
            if rect.w.min(rect.h) >= 1.0 {
                scene.rect(rect, 0.0, SHADE);
                scene.add_hit(Hit::pointer_only(target, words, rect).symbol("proved"));
                shaded = Some(rect.center());
            }
        }
        shaded
    }

    /// Shades where both axes together come to less than that; the middle of it.
    fn draw_sum(&self, scene: &mut Scene, least: f64, (target, words): Bound) -> Option<Point> {
        let (first, low) = (self.ranges[0].start, self.ranges[1].start);
        if least - low <= first {
            return None;
        }
        // In 32 steps of one ratio: its fifth square root.
        let ratio = (0..5).fold((least - low) / first, |ratio: f64, _| ratio.sqrt());
        let values = std::iter::successors(Some(first), |value| Some(value * ratio));
        let curve: Vec<Point> =
            values.take(33).map(|value| (self.place)(value, least - value)).collect();
        let corner = (self.place)(first, low);
        scene.path().polyline(curve.iter().copied()).line_to(corner).close().draw(SHADE);
        let middle = corner.lerp(curve[curve.len() / 2], 0.5);
        let hit = Hit::pointer_only(target, words, Rect::around(middle, 60.0, 16.0));
        scene.add_hit(hit.symbol("proved"));
        Some(middle)
    }
}

const SHADE: Style = Style::fill(Token::Red).alpha(34);

/// Draws the label of a shaded region.
pub fn draw_label(scene: &mut Scene, (at, assumption): RegionLabel) {
    let (lettering, paper) = (TextStyle::new(11.5).middle(), Style::fill(Token::Surface));
    scene.rect(Rect::around(at.offset(0.0, 3.0), 68.0, 17.0), 3.0, paper.alpha(150));
    scene.text(at, "no linearizable store", lettering);
    scene.text(at.offset(0.0, 15.0), assumption, lettering);
}
