//! Draws the cluster view, and marks the in-sync replica set if the store has one.

use super::diagram::Pacelc;
use super::target::PacelcTarget;
use diagram_kit::parts::label::first_fit;
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use figure::LegendSymbol;
use i18n::tr;
use machine::NodeSet;
use protocols::store::client::{Process, ProcessDisk};
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};
use sim::ProcessState;
use store_kit::cluster::shared_view;
use store_kit::cluster::{DrawContext, Run};
use store_kit::setups::{ProductStore, StoreDisk, StoreState};

/// The legend symbols that this view adds to those of the cluster.
pub const SYMBOLS: &[LegendSymbol] =
    &[symbol("in-sync", tr!(const "member of the in-sync replica set"), |scene| {
        _ = draw_badge(MIDDLE, scene);
    })];

const BADGE_RADIUS: f32 = 8.0;

/// Draws the mark of a member of the in-sync set, and returns its rectangle.
fn draw_badge(at: Point, scene: &mut Scene) -> Rect {
    scene.circle(at, BADGE_RADIUS, Style::fill(Color::Green).outlined(Color::Surface, 1.0));
    scene.mark(at, Shape::Check, 3.5, Style::stroke(Color::Surface, 2.0));
    Rect::around(at, BADGE_RADIUS, BADGE_RADIUS)
}

/// Draws the view into the whole scene.
pub fn draw(context: &mut DrawContext<'_, Pacelc>, zoom: f32, scene: &mut Scene) {
    let area = scene.bounds();
    scene.rect(area, 0.0, Style::fill(Color::Surface));
    context.draw_view(shared_view::CLUSTER, area, zoom, scene);
    let Some(members) = in_sync_set(context.run) else { return };
    let label = tr!("The in-sync replica set, as the controller has recorded it");
    let hit = |rect| Hit::pointer_only(PacelcTarget::InSync, label, rect).symbol("in-sync");
    let (positions, radius) = context.monitor.ring();
    for member in members.iter() {
        // The badge sits on the rim, below the label of the replica's role.
        let badge = draw_badge(positions[member.index()].offset(radius, -0.35 * radius), scene);
        scene.add_hit(hit(badge));
    }
    let footer = context.monitor.cluster_footer();
    let swatch = Point::new(footer.x + 8.0, footer.center().y + 1.0);
    let badge = draw_badge(swatch, scene);
    let texts = [tr!("Member of the in-sync set"), tr!("In sync")];
    let style = TextStyle::new(13.0);
    if let Some(rect) = first_fit(scene, area, swatch.offset(12.0, 0.0), &texts, style) {
        scene.add_hit(hit(rect.union(badge)));
    }
}

/// Returns the set on the controller's disk at the playhead, if the store has a controller.
fn in_sync_set(run: &Run<ProductStore>) -> Option<NodeSet> {
    let ProductStore::IsrLog(store) = &run.setup().machine.server else { return None };
    match run.playhead().process_state(store.controller) {
        ProcessState::Up(Process::Server(StoreState::IsrLog(state))) => {
            Some(state.disk.metadata.in_sync)
        }
        ProcessState::Down(ProcessDisk::Server(StoreDisk::IsrLog(disk))) => {
            Some(disk.metadata.in_sync)
        }
        _ => None,
    }
}
