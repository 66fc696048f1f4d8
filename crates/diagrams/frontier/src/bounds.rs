//! The regions of the chart in which no linearizable store can exist.

use super::diagram::latency_bound_ms;
use super::params::{Axis, Params};
use super::target::FrontierTarget;
use i18n::{tr, translate};

/// A region that an impossibility result rules out.
pub struct Bound {
    /// The corners of the region, as values on the two axes. They run counterclockwise from the
    /// origin: three for a triangle, or six for an L shape along the axes.
    pub corners: Vec<[f64; 2]>,
    /// The label of the region, which names the main assumption. The latency bounds have none,
    /// because their label has a number from the run.
    pub label: Option<&'static str>,
    /// The target of the region.
    pub target: FrontierTarget,
    /// The tooltip, which states the result.
    pub statement: &'static str,
}

const UNCERTAINTY: &str = tr!(
    const "No linearizable store: if message delays are uncertain by u, a read takes at least u/4 \
           and a write at least u/2 (Attiya & Welch 1994)"
);
const LIGHT: &str = tr!(
    const "No linearizable store on Earth: light in fibre needs this long between the two most \
           distant users"
);
const MESSAGE: &str = tr!(
    const "No linearizable store: a read and a write together take at least as long as a message \
           between the two most distant users (Lipton & Sandberg 1988)"
);
const OVERLAP: &str = tr!(
    const "No linearizable store with threshold quorums: if any R of N replicas can serve a read \
           or elect a leader, and any W can store a write, overlap requires R + W > N. Grid \
           quorums can be smaller (Gifford 1979; Howard, Malkhi & Spiegelman 2016)"
);
const BYZANTINE: &str = tr!(
    const "No linearizable store if messages can be arbitrarily late: tolerating f Byzantine \
           replicas requires more than 3f replicas, even with signed values (Martin, Alvisi & \
           Dahlin 2002)"
);

/// Returns the impossible regions of a chart whose axes end at `ends`. The main region is first.
pub fn impossible_regions(params: &Params, ends: [f64; 2]) -> Vec<Bound> {
    let (sites, settings) = (params.texts.sites(), &params.values);
    let axes = [settings.x, settings.y];
    let sum_below = |sum| vec![[0.0, 0.0], [sum, 0.0], [0.0, sum]];
    let either_below = |[x, y]: [f64; 2]| {
        vec![[0.0, 0.0], [ends[0], 0.0], [ends[0], y], [x, y], [x, ends[1]], [0.0, ends[1]]]
    };
    let bound = |corners, label, target, statement| Bound {
        corners,
        label,
        target,
        statement: translate(statement),
    };
    let proved = FrontierTarget::ProvedBound;
    match axes {
        [Axis::Read, Axis::Write] | [Axis::Write, Axis::Read] => {
            let uncertainty = settings.jitter.of(sites.max_client_delay() * 2).as_ms_f64();
            let floors = axes.map(|axis| uncertainty / if axis == Axis::Read { 4.0 } else { 2.0 });
            let light = sites.at_light_speed().map_or(0.0, |it| it.max_client_delay().as_ms_f64());
            vec![
                bound(sum_below(latency_bound_ms(params)), None, proved, MESSAGE),
                bound(either_below(floors), None, FrontierTarget::UncertaintyBound, UNCERTAINTY),
                bound(sum_below(light), None, FrontierTarget::LightBound, LIGHT),
            ]
        }
        [Axis::ReadQuorum, Axis::WriteQuorum] | [Axis::WriteQuorum, Axis::ReadQuorum] => {
            let label = Some(tr!("Impossible\nwithout stale reads:\nquorums may not overlap"));
            vec![bound(sum_below(100.0), label, proved, OVERLAP)]
        }
        [Axis::Honest, _] | [_, Axis::Honest] => {
            let two_thirds_percent = 200.0 / 3.0;
            let floors =
                axes.map(|axis| if axis == Axis::Honest { two_thirds_percent } else { 0.0 });
            let label = Some(tr!("Impossible\nwithout wrong reads,\nif messages can be late"));
            vec![bound(either_below(floors), label, proved, BYZANTINE)]
        }
        _ => Vec::new(),
    }
}
