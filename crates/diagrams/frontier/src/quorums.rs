//! The diagram's start: the 25 quorum sizes of one store with five replicas.
//!
//! A *writer* in Seattle waits for its W nearest replicas. As soon as its write is confirmed, a
//! *reader* in Frankfurt waits for its R nearest. These two requests are the *story* of every run.
//!
//! - `story` builds the run of one design, and `grid` has the runs of all 25 without faults.
//! - `finding` decides the result, and `narration` describes the story.
//! - `row` draws the replicas with their quorums, and `chart` draws the designs.

mod chart;
mod finding;
mod grid;
mod narration;
mod row;
mod story;

pub use finding::QuorumOutcome;
pub use grid::GridCache;
pub use narration::narrate;
pub use story::{build_run, config};

use self::grid::Grid;
use self::story::{REPLICAS, Sizes, Story};
use crate::diagram::Frontier;
use crate::params::{Axis, Params, SEARCH_CRASHES_MAX, SEARCH_LOSS_MAX, Settings};
use crate::picture::{CHART, STAGE};
use crate::store::StoreKind;
use crate::target::FrontierTarget;
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use figure::curves::Sample;
use figure::{Action, LegendSymbol, MenuItem, Metric};
use i18n::{tr, translate};
use machine::{Ratio, Time};
use params::TextParams as _;
use scene::{Rect, Scene, Target};
use store_kit::cluster::param_groups::Faults;
use store_kit::cluster::{ClusterAt, DrawContext};
use store_kit::geography::{Regions, Spread};

/// The names of the two measured times, in the order of the axes.
pub const LATENCY_LABELS: [&str; 2] = [tr!(const "read latency"), tr!(const "write latency")];

/// The legend symbols that the search lacks.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("write-quorum", tr!(const "write quorum"), |scene| {
        scene.rect(Rect::around(MIDDLE, 11.0, 6.0), 6.0, row::WRITE);
    }),
    symbol("read-quorum", tr!(const "read quorum"), |scene| {
        scene.rect(Rect::around(MIDDLE, 11.0, 6.0), 6.0, row::READ);
    }),
    symbol("disjoint", tr!(const "design whose quorums do not overlap"), |scene| {
        scene.circle(MIDDLE, 3.0, chart::DISJOINT);
    }),
];

/// The regions of the replicas and of the two clients, by their link keys.
const PLACEMENT: [(&str, &str); 4] =
    [("in", "sea.iad.dub.lon.fra"), ("users", "sea.fra"), ("lead", ""), ("from", "")];

/// The share of the summary's height that the row of replicas takes, and the limits of that height.
const ROW_SHARE: f32 = 0.29;
const ROW_HEIGHT: (f32, f32) = (96.0, 140.0);
/// The largest height of the row in a pane of its own.
const STAGE_HEIGHT_MAX: f32 = 250.0;

/// Sets the regions and the axes, which are the same for all 25 designs.
pub fn fix_scene(params: &mut Params) {
    let settings = &mut params.values;
    (settings.spread, settings.x, settings.y) = (Spread::Continents, Axis::Read, Axis::Write);
    for (index, spec) in Regions::ALL.iter().enumerate() {
        if let Some((_, regions)) = PLACEMENT.iter().find(|(id, _)| *id == spec.id) {
            _ = params.texts.parse_text(index, regions);
        }
    }
}

/// Opens the search if a change concerns one of its settings, so that no typed key is ignored. The
/// fault sliders then move into their shorter ranges.
pub fn propagate_change(before: &Params, after: &mut Params) {
    let (old, new) = (&before.values, &mut after.values);
    if !old.compares_quorums() {
        return;
    }
    let shared_changes = Settings {
        write_quorum: new.write_quorum,
        read_quorum: new.read_quorum,
        network: new.network.clone(),
        faults: Faults { partition: old.faults.partition, ..new.faults },
        seed: new.seed,
        ..old.clone()
    };
    if *new == shared_changes && after.texts == before.texts {
        return;
    }
    if new.compares_quorums() {
        new.store = StoreKind::Lease;
    }
    if new.network.loss == old.network.loss {
        new.network.loss = new.network.loss.min(Ratio::ppm(SEARCH_LOSS_MAX as u32));
    }
    if new.faults.crashes == old.faults.crashes {
        new.faults.crashes = new.faults.crashes.min(SEARCH_CRASHES_MAX);
    }
}

/// Draws the panes. The summary has the row above the chart, and a view without panes has the chart.
pub fn draw(context: &DrawContext<'_, Frontier>, grid: &Grid, scene: &mut Scene) {
    // The only view without panes ignores the playhead.
    let now = if scene.panes.is_empty() { Time::MAX } else { context.monitor.snapshot().at };
    let report = &context.monitor.report(context.run, now);
    let draw_chart =
        |area, scene: &mut Scene| chart::draw(context.params, grid, report, area, scene);
    if scene.panes.is_empty() {
        draw_chart(scene.bounds().inset(8.0, 8.0), scene);
    }
    scene.draw_panes(&mut |pane, scene| {
        let area = pane.area;
        // In a small summary, the key to an author's points takes the room of the row.
        if pane.id == CHART.id
            || (pane.id != STAGE.id && chart::has_key(scene) && !scene.is_roomy())
        {
            draw_chart(area, scene);
        } else if pane.id == STAGE.id {
            let height = area.h.min(STAGE_HEIGHT_MAX).min(area.w * 0.42);
            row::draw(context, report, area.centered(area.w, height), scene);
        } else {
            let (top, rest) =
                area.split_top((area.h * ROW_SHARE).clamp(ROW_HEIGHT.0, ROW_HEIGHT.1));
            row::draw(context, report, top, scene);
            draw_chart(rest.split_top(area.h * 0.012).1, scene);
        }
    });
}

/// Returns the action for a design in the chart.
pub fn menu(target: &Target) -> Option<MenuItem> {
    let FrontierTarget::Design(number) = target.decode()? else { return None };
    let sizes = Sizes::all().find(|it| it.number() == number)?;
    Some(MenuItem::direct(Action::Set(sizes.query()), tr!("Make this your design")))
}

/// Returns the times of the story's read and write, the quorum sizes and the stale reads.
pub fn metrics(at: ClusterAt<'_, Frontier>) -> Vec<Metric> {
    let (report, sizes) = (&at.report, Sizes::of(&at.params.values));
    let story = Story::of(report);
    let time = |axis: Axis, index: usize, request| {
        let latency = story::latency(request, report.now).map(figure::metric::us);
        Metric::ms(axis.metric_id(), translate(LATENCY_LABELS[index]), latency).decimals(1)
    };
    let share = |axis: Axis, size: u8| {
        Metric::percent(axis.metric_id(), axis.label(), (size.into(), REPLICAS.into()))
            .note(tr!("configured"))
    };
    let mut metrics = vec![
        time(Axis::Read, 0, story.read),
        time(Axis::Write, 1, story.write),
        share(Axis::WriteQuorum, sizes.write),
        share(Axis::ReadQuorum, sizes.read),
        Metric::count("tried", tr!("designs measured"), Sizes::all().count() as u64),
    ];
    metrics.extend(report.metrics().into_iter().filter(|metric| metric.id == "stale"));
    metrics
}

/// Returns the times of the read and of the write in a run with the random faults of `params`.
pub fn sample(params: &Params) -> Sample {
    let rehearsal = story::rehearse(&mut story::setup(params, Sizes::of(&params.values)));
    [rehearsal.read, rehearsal.write].map(|time| time.map(Time::as_ms_f64)).to_vec()
}
