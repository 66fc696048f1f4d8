//! Draws the cluster view, and marks the in-sync replica set if the store has one.

use super::diagram::Pacelc;
use super::target::PacelcTarget;
use diagram_kit::parts::label::first_fit;
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use figure::LegendSymbol;
use i18n::tr;
use machine::NodeSet;
use protocols::store::client::{Process, ProcessDisk};
use scene::label::is_free;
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

/// Returns the centre of a replica's badge. It is at a corner, because names and tags are at the
/// sides, and it faces away from the other processes, to which messages travel.
fn badge_place(scene: &Scene, replica: Point, (all, radius): (&[Point], f32)) -> Point {
    let reach = (0.75 * radius).max(2.0 * BADGE_RADIUS);
    let corners = [(1.0, -1.0), (-1.0, -1.0), (1.0, 1.0), (-1.0, 1.0)];
    let corners = corners.map(|(x, y)| replica.offset(x * reach, y * reach));
    let is_clear = |at: &Point| is_free(scene, Rect::around(*at, BADGE_RADIUS, BADGE_RADIUS));
    let remoteness = |at: &Point| all.iter().map(|it| it.distance(*at)).sum::<f32>() as u32;
    corners.into_iter().max_by_key(|at| (is_clear(at), remoteness(at))).unwrap_or(replica)
}

/// Draws the view into the whole scene.
pub fn draw(context: &mut DrawContext<'_, Pacelc>, zoom: f32, scene: &mut Scene) {
    let area = scene.bounds();
    scene.rect(area, 0.0, Style::fill(Color::Surface));
    let members = in_sync_set(context.run);
    let label = tr!("The in-sync replica set, as the controller has recorded it");
    let hit = |rect| Hit::pointer_only(PacelcTarget::InSync, label, rect).symbol("in-sync");
    let marks = |scene: &mut Scene, layout: (&[Point], f32)| {
        for member in members.iter().flat_map(|it| it.iter()) {
            let badge = draw_badge(badge_place(scene, layout.0[member.index()], layout), scene);
            scene.add_hit(hit(badge));
        }
    };
    let view = (shared_view::CLUSTER, area, zoom);
    context.monitor.draw_marked_view(context.run, view, context.play, &marks, scene);
    if members.is_none() {
        return;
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
