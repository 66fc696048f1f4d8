//! Declares the panes and the legend, and selects the painter of a view.
//!
//! *Evidence* is a lease, or the votes that elected a Raft leader.

mod labels;
mod states;
mod timeline;

use super::ViewId;
use super::diagram::Evidence;
use consistency::analysis::evidence::Ledger;
use diagram_kit::bars::draw_box;
use diagram_kit::parts::symbols::{self, MIDDLE, symbol};
use figure::panes::SUMMARY;
use figure::{Frame, LEGEND_SAMPLE_SIZE, LegendSymbol, Pane};
use i18n::tr;
pub use labels::LABELS;
use machine::Time;
use scene::{Color, Rect, Scene, Style};
use store_kit::cluster::{DrawContext, shared_view};

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    Pane::new("stage", tr!(const "Timeline"), (330.0, 290.0)).about(
        tr!(const "A timeline shows the leases of the replicas, and their writes to the storage."),
    ),
    Pane {
        is_default: false,
        controls: &["lease", "pause", "loss"],
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 290.0))
            .about(tr!(const "A lease passes through the states of a state machine."))
    },
];

/// The legend symbols that this diagram adds to those of a cluster.
pub const LEGEND: &[LegendSymbol] = &[
    symbol("made", tr!(const "granted: the grant has not reached the holder"), |scene| {
        draw_box(scene, LEGEND_BAR, Color::Gray);
    }),
    symbol("checked", tr!(const "received by the holder, but not used yet"), |scene| {
        draw_box(scene, LEGEND_BAR, Color::Gray);
    }),
    symbol("active", tr!(const "active evidence: a lease, votes or heartbeats"), |scene| {
        draw_box(scene, LEGEND_BAR, Color::Green);
    }),
    symbol("expiring", tr!(const "expiring: ends soon unless it is renewed"), |scene| {
        draw_box(scene, LEGEND_BAR, Color::Yellow);
    }),
    symbol("expired", tr!(const "expired, and still relied on"), |scene| {
        draw_box(scene, LEGEND_BAR, Color::Red);
    }),
    symbol("revoked", tr!(const "revoked: returned before its expiry"), |scene| {
        draw_box(scene, LEGEND_BAR, Color::Red);
    }),
    symbol("superseded", tr!(const "superseded by a later term, and still relied on"), |scene| {
        draw_box(scene, LEGEND_BAR, Color::Red);
    }),
    symbol("acted", tr!(const "action under a lease: a read, a write or a load"), |scene| {
        draw_action_sample(scene, Color::Ink);
    }),
    symbol("late", tr!(const "action on an expired lease"), |scene| {
        draw_action_sample(scene, Color::Red);
    }),
    symbol("fenced", tr!(const "request rejected because of its fencing token"), symbols::lost),
];

const LEGEND_BAR: Rect =
    Rect { x: 2.0, y: 3.0, w: LEGEND_SAMPLE_SIZE.0 - 4.0, h: LEGEND_SAMPLE_SIZE.1 - 6.0 };

/// Draws the arrow of an action, as it appears in the legend.
fn draw_action_sample(scene: &mut Scene, color: Color) {
    let (tail, tip) = (MIDDLE.offset(0.0, -6.0), MIDDLE.offset(0.0, 6.0));
    scene.line(tail, MIDDLE, Style::stroke(color, 1.5));
    scene.arrow_head(tail, tip, 6.0, Style::fill(color));
}

/// The data that the views draw.
pub struct Picture<'a> {
    /// The run and the views that all cluster diagrams share.
    pub context: DrawContext<'a, Evidence>,
    /// The recorded evidence and actions.
    pub ledger: &'a Ledger,
    /// The same for the whole run, as far as it has been computed.
    pub whole_run: &'a Ledger,
    /// The time at the playhead.
    pub now: Time,
}

/// The zoom of the messages, whose usual span is much shorter than a lease.
const MESSAGE_ZOOM: f32 = 4.0;

impl Picture<'_> {
    /// Draws the view that `frame` asks for.
    pub fn draw(mut self, frame: Frame, scene: &mut Scene) {
        let bounds = Rect::new(0.0, 0.0, frame.width, frame.height);
        scene.rect(bounds, 0.0, Style::fill(Color::Surface));
        match ViewId::of(frame) {
            ViewId::Timeline => scene.draw_panes(&mut |pane, scene| match pane.id {
                SUMMARY => states::draw(&self, pane.area, scene),
                _ => timeline::draw(&self, pane.area, frame.zoom, scene),
            }),
            ViewId::Messages => {
                let zoom = frame.zoom * MESSAGE_ZOOM;
                self.context.draw_view(shared_view::MESSAGES, bounds, zoom, scene);
            }
        }
    }

    /// Returns true if the replicas elect a leader instead of using a lock.
    fn is_raft(&self) -> bool {
        self.context.params.is_raft()
    }
}
