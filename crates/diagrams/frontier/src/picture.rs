//! The panes, and the picture of the search: its chart or its summary.

use super::draw::Chart;
use super::params::{Params, QUORUMS};
use super::summary;
use figure::Pane;
use figure::panes::{RetiredPane, SUMMARY};
use i18n::tr;
use scene::Scene;

/// The chart. The summary of the quorum sizes contains it, so it needs no tab.
pub const CHART: Pane = Pane {
    default_unless: &[&[QUORUMS]],
    has_tab: false,
    ..Pane::new("chart", tr!(const "Chart"), (290.0, 200.0)).about(
        tr!(const "Each design is a dot in a chart of two costs, and the best form a frontier."),
    )
};

/// The row of replicas, which the summary of the quorum sizes also contains.
pub const STAGE: Pane = Pane {
    when: Some(QUORUMS),
    is_default: false,
    has_tab: false,
    ..Pane::new("replicas", tr!(const "Replicas"), (290.0, 140.0))
        .about(tr!(const "The messages of a request travel between the replicas of one design."))
};

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    CHART,
    STAGE,
    Pane {
        default_when: Some(QUORUMS),
        controls: &["w", "r", "loss"],
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 290.0)).about(tr!(
            const "The times of reads and writes have three zones: impossible, the frontier, and \
                   trivial."
        ))
    },
];

/// The deleted panes, with their successors.
pub const RETIRED_PANES: &[RetiredPane] = &[("stage", &[CHART.id]), ("rival", &[CHART.id])];

/// A drawn chart, which the frames of a playback reuse because it has thousands of dots.
struct DrawnChart {
    params: Params,
    /// The number of measured designs, and the values of the user's.
    inputs: (usize, [Option<f64>; 2]),
    scene: Scene,
}

/// The state that the search's picture keeps between frames.
#[derive(Default)]
pub struct Picture {
    chart: Option<DrawnChart>,
}

impl Picture {
    /// Draws the picture into an empty scene.
    pub fn draw(&mut self, chart: &Chart<'_>, is_playing: bool, scene: &mut Scene) {
        // The chart is the first pane, so the scene that a playback reuses has no other.
        scene.draw_panes(&mut |pane, scene| match pane.id {
            SUMMARY => summary::draw(chart.params, chart.designs, scene),
            _ => self.draw_chart(chart, is_playing, scene),
        });
    }

    fn draw_chart(&mut self, chart: &Chart<'_>, is_playing: bool, scene: &mut Scene) {
        let inputs = (chart.designs.measured().count(), chart.user_values);
        let is_current = |it: &&DrawnChart| {
            is_playing
                && (&it.params, it.inputs, &it.scene.panes, it.scene.print)
                    == (chart.params, inputs, &scene.panes, scene.print)
        };
        if let Some(drawn) = self.chart.as_ref().filter(is_current) {
            scene.items.clone_from(&drawn.scene.items);
            scene.segments.clone_from(&drawn.scene.segments);
            scene.hits.clone_from(&drawn.scene.hits);
            return;
        }
        chart.draw(scene.bounds(), scene);
        self.chart = is_playing.then(|| DrawnChart {
            params: chart.params.clone(),
            inputs,
            scene: scene.clone(),
        });
    }
}
