//! The monitor's drawing methods, which choose the time window and pass the run to the views.

use super::ClusterMonitor;
use crate::cluster::analysis::newest_value;
use crate::cluster::config::{self, Run, names};
use crate::cluster::draw::{Marks, ViewInput, server};
use crate::cluster::store::ObservableStore;
use diagram_kit::lanes::longest_span;
use diagram_kit::network::Actor;
use figure::View;
use figure::run::Run as _;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::Pace;
use scene::{Playback, Point, Rect, Scene};

/// The views that a cluster has by default: its replicas and its messages.
pub const VIEWS: &[View] = &[
    View::new("cluster", tr!(const "Cluster")).about(tr!(
        const "The servers and their clients exchange messages. The strip below shows each \
               client's requests over time."
    )),
    View::new("lanes", tr!(const "Messages")).about(tr!(
        const "Time runs to the right. Each arrow is a message, and a cross marks where a \
               message was lost."
    )),
];

/// The length of the shortest time window.
const WINDOW_MIN_US: u64 = 1_000;
/// The preferred length of the sequence diagram's window, in one-way message delays.
const MESSAGE_WINDOW_DELAYS: u64 = 14;

/// Returns the length of the views' time window: the default length scaled by `zoom`, but at most
/// the whole run.
fn zoomed_window<S: ObservableStore>(run: &Run<S>, zoom: f32, now: Time) -> Time {
    let default_us = run.trail().span().as_us() / config::TRAIL_WINDOWS;
    let end = run.known_end().unwrap_or_else(|| run.computed_until());
    let longest_us = longest_span(end, now).as_us().max(WINDOW_MIN_US);
    let zoomed_us = (default_us as f32 * zoom).min(longest_us as f32) as u64;
    Time::us(zoomed_us.max(WINDOW_MIN_US))
}

/// Returns the zoom factor at which the arrows of the sequence diagram have a readable slant.
fn message_zoom<S: ObservableStore>(run: &Run<S>) -> f32 {
    let span = config::latency(run) * MESSAGE_WINDOW_DELAYS;
    zoom_for_window(run, span).clamp(0.1, 1.0)
}

/// Returns the zoom factor at which the views of a run show `window` of time.
fn zoom_for_window<S: ObservableStore>(run: &Run<S>, window: Time) -> f32 {
    let default_us = run.trail().span().as_us() / config::TRAIL_WINDOWS;
    window.as_us() as f32 / default_us.max(1) as f32
}

impl ClusterMonitor {
    /// Draws a [`shared_view`](crate::cluster::shared_view) into `area`.
    pub fn draw_view<S: ObservableStore>(
        &mut self,
        run: &Run<S>,
        (view, area, zoom): (usize, Rect, f32),
        play: Playback<'_>,
        scene: &mut Scene,
    ) {
        self.draw_marked_view(run, (view, area, zoom), play, &|_, _| {}, scene);
    }

    /// Draws a view like [`Self::draw_view`], with the diagram's own marks on the replicas.
    pub fn draw_marked_view<S: ObservableStore>(
        &mut self,
        run: &Run<S>,
        (view, area, zoom): (usize, Rect, f32),
        play: Playback<'_>,
        marks: Marks<'_>,
        scene: &mut Scene,
    ) {
        let draw = |input: &ViewInput<'_>| {
            ViewInput { marks, ..*input }.draw_view(view, area, play, scene)
        };
        if let Some(layout) = self.with_view_input(run, zoom, draw) {
            self.layout = layout;
        }
    }

    /// Returns the servers at `positions` for the painter of networks, without captions.
    pub fn server_actors<S: ObservableStore>(
        &self,
        run: &Run<S>,
        (positions, radius): (&[Point], f32),
        scene: &mut Scene,
    ) -> Vec<Actor> {
        self.with_view_input(run, 1.0, |input| {
            let actor =
                |id: NodeId| server::actor(input, scene, (positions[id.index()], radius), id);
            self.snapshot.all_servers().iter().map(actor).collect()
        })
    }

    /// Marks the selected servers and the candidates at `positions`.
    pub fn mark_servers<S: ObservableStore>(
        &self,
        run: &Run<S>,
        (positions, radius): (&[Point], f32),
        scene: &mut Scene,
    ) {
        self.with_view_input(run, 1.0, |input| {
            for id in self.snapshot.all_servers().iter() {
                let circle = (positions[id.index()], radius);
                server::draw_selection(input, scene, circle, id);
                server::draw_candidate_mark(scene, circle, &self.snapshot.nodes[id.index()]);
            }
        });
    }

    /// Calls `draw` with the data that the views need.
    pub(in crate::cluster) fn with_view_input<S: ObservableStore, T>(
        &self,
        run: &Run<S>,
        zoom: f32,
        draw: impl FnOnce(&ViewInput<'_>) -> T,
    ) -> T {
        let record = &run.record().record;
        let (homes, voters) = (&run.setup().colocated_with, self.snapshot.voters());
        draw(&ViewInput {
            snapshot: &self.snapshot,
            record,
            analysis: &self.analysis,
            sides: &self.analysis.sides_at(record, homes, voters, self.snapshot.at),
            names: names(run),
            newest: newest_value(self.analysis.operations(), self.snapshot.at),
            is_scripted: run.setup().machine.workload.pace == Pace::Manual,
            selected: self.selected,
            window: zoomed_window(run, zoom, self.snapshot.at),
            message_window: zoomed_window(run, zoom * message_zoom(run), self.snapshot.at),
            zoomed: (zoom - 1.0).abs() > f32::EPSILON,
            messages_since: self.snapshot.at.saturating_sub(run.trail().span()),
            label: &|id| Self::message_label(run, id),
            token: &|id| self.message_token(run, id),
            marks: &|_, _| {},
        })
    }

    /// Returns the row under the most recently drawn cluster, in which a diagram may add a key.
    pub fn cluster_footer(&self) -> Rect {
        self.layout.footer
    }
}
