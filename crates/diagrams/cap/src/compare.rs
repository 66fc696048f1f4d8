//! The view that shows the consistent store and the available store under the same faults.

use super::diagram::{Cap, config_for};
use super::params::Mode;
use diagram_kit::target::ClusterTarget;
use figure::Tone;
use figure::run::Run as _;
use i18n::tr;
use scene::{Color, Rect, Scene, TextStyle};
use store_kit::cluster::{ClusterMonitor, ControlRun, DrawContext, Run, StoreFinding};
use store_kit::raft_or_dynamo::Store;

/// The largest number of events in the second run, which is computed at once.
pub const EVENTS_MAX: u64 = 100_000;

/// The run of the store that the reader has not chosen.
pub type OtherRun = ControlRun<Store>;

/// Returns the run of the other store. It is computed on first use and kept in `cache`.
pub fn other_run<'a>(
    cache: &'a mut Option<OtherRun>,
    context: &DrawContext<'_, Cap>,
) -> &'a mut OtherRun {
    let (params, main) = (context.params, context.run);
    // A new intervention invalidates the cached run.
    cache.take_if(|other| !other.is_for(main.inputs()));
    cache.get_or_insert_with(|| {
        let mode = if params.mode == Mode::Cp { Mode::Ap } else { Mode::Cp };
        let mut other = ControlRun::new(main.setup(), config_for(params, mode), EVENTS_MAX);
        while other.work(u32::MAX) {}
        other
    })
}

/// Draws both stores into `area`, one above the other.
pub fn draw(
    cache: &mut Option<OtherRun>,
    context: &mut DrawContext<'_, Cap>,
    area: Rect,
    scene: &mut Scene,
) {
    let (other, now) = (other_run(cache, context), context.run.now());
    other.seek(now);
    // A name in the upper picture must stay out of the lower one.
    scene.reserved.push(area.row(1, 2, 6.0));
    for (row, mode) in [Mode::Cp, Mode::Ap].into_iter().enumerate() {
        let half = area.row(row, 2, 6.0);
        if row == 1 {
            scene.reserved.retain(|it| *it != half);
        }
        if mode == context.params.mode {
            draw_store(context.monitor, context.run, mode, half, scene);
        } else if other.run.now() < now {
            // The other run reached `EVENTS_MAX` before the playhead.
            let text = [tr!("This run is too long to compare.")];
            scene.fit_text(half, &text, TextStyle::new(14.0).muted().middle());
        } else {
            // Interventions apply to the chosen store, so the other one only has tooltips.
            let own_hits = std::mem::take(&mut scene.hits);
            // The key messages belong to the chosen store too.
            let key_messages = std::mem::take(&mut scene.beat.key_messages);
            draw_store(&mut other.monitor, &other.run, mode, half, scene);
            scene.beat.key_messages = key_messages;
            for (index, hit) in scene.hits.iter_mut().enumerate() {
                (hit.target, hit.focusable) = (ClusterTarget::Compared(index).into(), false);
            }
            scene.hits.splice(..0, own_hits);
            if let Some(network) = scene.networks.last_mut() {
                network.is_main_run = false;
            }
        }
    }
}

/// Draws one store under its name and its result so far.
fn draw_store(
    monitor: &mut ClusterMonitor,
    run: &Run<Store>,
    mode: Mode,
    area: Rect,
    scene: &mut Scene,
) {
    let name = if mode == Mode::Cp { tr!("Consistent (CP)") } else { tr!("Available (AP)") };
    let style = TextStyle::new(if scene.is_narrow() { 14.0 } else { 16.0 });
    let (header, body) = area.split_top(style.font.line_height() + 2.0);
    let name = scene.fit_text_top(header, &[name], style.bold());
    let report = monitor.report(run, run.now());
    let result = StoreFinding::of(&report).headline(&report);
    if result.tone == Tone::Violated {
        let (_, room) = header.split_left(name.w + 12.0);
        scene.fit_text_top(room, &[&result.title], style.color(Color::Red));
    }
    monitor.draw_large_cluster(run, body, scene);
}
