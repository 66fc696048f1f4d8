//! The view that shows the consistent store and the available store under the same faults.

use super::diagram::{Cap, config_for};
use super::params::{Mode, Params};
use crate::kit::cluster::{ClusterMonitor, DrawContext, Run};
use crate::kit::parts::label::first_fit;
use crate::kit::target::ClusterTarget;
use figure::run::Run as _;
use protocols::store::any::Store;
use scene::{Point, Rect, Scene, TextStyle, Token};
use sim::{Input, Intervention};

/// The largest number of events in the second run, which is computed at once.
const EVENTS_MAX: u64 = 100_000;
/// The number of events that one call simulates.
const EVENTS_PER_SLICE: u32 = 10_000;
/// The width below which the stores are stacked, and the margins shrink.
pub const NARROW_WIDTH: f32 = 560.0;
/// The gap between two stores that are side by side.
const COLUMN_GAP: f32 = 28.0;
/// The smallest height at which a store gets the full overview instead of only its cluster.
const OVERVIEW_HEIGHT_MIN: f32 = 280.0;

/// The run of the store that the reader has not chosen.
pub struct OtherRun {
    /// The reader's interventions at the time that this run was computed.
    inputs: Vec<Input>,
    run: Run<Store>,
    monitor: ClusterMonitor,
}

impl OtherRun {
    fn new(params: &Params, inputs: &[Input]) -> Self {
        let mode = if params.mode == Mode::Cp { Mode::Ap } else { Mode::Cp };
        // A message id means a different message in the other store.
        let applies = |input: &&Input| {
            use Intervention::{Delay, Deliver, Drop};
            !matches!(input.intervention, Drop(_) | Delay { .. } | Deliver(_))
        };
        let shared = inputs.iter().filter(applies).cloned().collect();
        let mut run = config_for(params, mode).run(shared, EVENTS_MAX);
        let mut monitor = ClusterMonitor::new(params.replicas);
        while run.work(EVENTS_PER_SLICE) {}
        while monitor.check_run(&run, true) {}
        Self { inputs: inputs.to_vec(), run, monitor }
    }
}

/// Draws both stores into `area`, side by side or, if it is narrow, one above the other. The second
/// run is computed on first use and kept in `cache`.
pub fn draw(
    cache: &mut Option<OtherRun>,
    context: &mut DrawContext<'_, Cap>,
    (area, zoom): (Rect, f32),
    scene: &mut Scene,
) {
    let (inputs, now) = (context.run.inputs(), context.run.now());
    // A new intervention invalidates the cached run.
    cache.take_if(|other| other.inputs != inputs);
    let other = cache.get_or_insert_with(|| OtherRun::new(context.params, inputs));
    other.run.seek(now);
    other.monitor.sync_to_playhead(&other.run);
    let halves = if area.w < NARROW_WIDTH {
        let half = Rect { h: area.h / 2.0, ..area };
        [half, Rect { y: half.bottom(), ..half }]
    } else {
        let half = Rect { w: area.w / 2.0 - COLUMN_GAP / 2.0, ..area };
        [half, Rect { x: area.right() - half.w, ..half }]
    };
    for (mode, half) in [Mode::Cp, Mode::Ap].into_iter().zip(halves) {
        if mode == context.params.mode {
            draw_store(context.monitor, context.run, mode, (half, zoom), scene);
        } else if other.run.now() < now {
            // The other run reached `EVENTS_MAX` before the playhead.
            let text = ["This run is too long to compare."];
            first_fit(scene, half, half.center(), &text, TextStyle::new(14.0).muted().middle());
        } else {
            // Interventions apply to the chosen store, so the other one only has tooltips.
            let first_hit = scene.hits.len();
            draw_store(&mut other.monitor, &other.run, mode, (half, zoom), scene);
            for (index, hit) in scene.hits[first_hit..].iter_mut().enumerate() {
                (hit.target, hit.focusable) = (ClusterTarget::Compared(index).into(), false);
            }
        }
    }
}

/// Draws one store under a title that gives its result.
fn draw_store(
    monitor: &mut ClusterMonitor,
    run: &Run<Store>,
    mode: Mode,
    (area, zoom): (Rect, f32),
    scene: &mut Scene,
) {
    let (name, tint) = match mode {
        Mode::Cp => ("Consistent (CP)", Token::Blue),
        Mode::Ap => ("Available (AP)", Token::Green),
    };
    let result = monitor.report(run, run.now()).headline().title.to_lowercase();
    let is_tall = area.h >= OVERVIEW_HEIGHT_MIN;
    let (header_height, font_size) = if is_tall { (28.0, 16.0) } else { (20.0, 14.0) };
    let (header, body) = area.split_top(header_height);
    let at = Point::new(header.x + 1.0, header.center().y - 1.0);
    let style = TextStyle::new(font_size).bold();
    first_fit(scene, header, at, &[&format!("{name}: {result}"), name], style);
    if is_tall {
        monitor.draw_overview(run, (body, zoom), tint, scene);
    } else {
        monitor.draw_large_cluster(run, body, tint, scene);
    }
}
