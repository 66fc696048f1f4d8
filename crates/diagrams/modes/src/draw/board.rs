//! Draws the operator's dashboard, which shows only what the replicas themselves know.
//!
//! Each replica's row shows how recently it heard from the others, whether they form a quorum, and
//! its mode.

use super::draw_mode_bar;
use crate::diagram::{OperatingModes, duration_text};
use crate::periods;
use crate::target::ModesTarget;
use diagram_kit::parts::label::{first_fit, try_fit};
use diagram_kit::parts::symbols::check_or_cross;
use figure::{RunTarget, ServerPair};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::{client, modes};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};
use store_kit::cluster::text;
use store_kit::cluster::{DrawContext, server};

/// The width of the columns of quorum and mode together.
const STATUS_WIDTH: f32 = 160.0;
/// The distance from the quorum column to the mode column.
const MODE_OFFSET: f32 = 72.0;
// The top left corner of the grid of timers, and the margin at its other sides.
const GRID_LEFT: f32 = 36.0;
const GRID_TOP: f32 = 56.0;
const GRID_MARGIN: f32 = 8.0;
const SMALL: TextStyle = TextStyle::new(13.0);

/// Draws a timer's gauge, filled to the share `remaining`. An expired timer is dashed and red.
pub fn draw_gauge(scene: &mut Scene, rect: Rect, remaining: f32) {
    scene.rect(Rect { w: rect.w * remaining, ..rect }, 0.0, Style::fill(Color::Green).alpha(90));
    let expired = Style::stroke(Color::Red, 1.25).dashed();
    scene.rect(
        rect,
        0.0,
        if remaining > 0.0 { Style::stroke(Color::Muted, 1.25) } else { expired },
    );
}

/// Draws a row for each replica.
pub fn draw(context: &DrawContext<'_, OperatingModes>, area: Rect, scene: &mut Scene) {
    let titles = [
        tr!("Time left until each replica (row) gives up on each peer (column)"),
        tr!("Each replica (row) hears these peers"),
    ];
    first_fit(scene, area, Point::new(area.x + 16.0, area.y + 18.0), &titles, SMALL.muted());
    let (names_x, header_y) = (area.x + 22.0, area.y + 48.0);
    let status = Point::new(area.right() - STATUS_WIDTH, header_y);
    first_fit(scene, area, status, &[tr!("Hears")], SMALL.bold());
    first_fit(scene, area, status.offset(MODE_OFFSET, 0.0), &[tr!("Mode")], SMALL.bold());
    let count = context.params.replicas as u8;
    let width = (area.w - (GRID_LEFT + GRID_MARGIN) - STATUS_WIDTH) / f32::from(count);
    let height = (area.h - (GRID_TOP + GRID_MARGIN)) / f32::from(count);
    let cell = |row: u8, column: u8| {
        let (x, y) = (GRID_LEFT + width * f32::from(column), GRID_TOP + height * f32::from(row));
        Rect::new(area.x + x, area.y + y, width, height).inset(width * 0.1, height * 0.3)
    };
    for row in 0..count {
        let (replica, middle) = (NodeId(row), cell(row, row).center());
        // The replica's name labels both its row and its column.
        for at in [Point::new(names_x, middle.y), Point::new(middle.x, header_y)] {
            first_fit(scene, area, at, &[&text::server(row)], SMALL.bold().middle());
        }
        first_fit(scene, cell(row, row), middle, &[tr!("itself"), "–"], SMALL.muted().middle());
        for column in (0..count).filter(|column| *column != row) {
            draw_peer_timer(context, (replica, NodeId(column)), cell(row, column), scene);
        }
        draw_status(context, replica, Point::new(area.right() - STATUS_WIDTH, middle.y), scene);
    }
}

fn draw_peer_timer(
    context: &DrawContext<'_, OperatingModes>,
    (replica, peer): (NodeId, NodeId),
    rect: Rect,
    scene: &mut Scene,
) {
    let world = context.run.playhead();
    let deadline = world.timer(replica, client::Timer::Server(modes::Timer::PeerTimeout(peer)));
    let remaining = deadline.map_or(Time::ZERO, |deadline| deadline.saturating_sub(world.now()));
    draw_gauge(scene, rect, remaining.as_us() as f32 / context.params.detection.as_us() as f32);
    let (name, other, time) =
        (text::server(replica.0), text::server(peer.0), duration_text(remaining));
    let (label, shown, color) = if remaining == Time::ZERO {
        (tr!("{name} has no running timeout for {other}"), tr!("timed out"), Color::Red)
    } else {
        (
            tr!("{name}'s timeout for {other} expires in {time}"),
            tr!("state of a peer" => "heard"),
            Color::Ink,
        )
    };
    try_fit(scene, rect, rect.center(), &[shown], SMALL.middle().color(color));
    scene.add_hit(
        Hit::pointer_only(ModesTarget::PeerTimer(ServerPair(replica, peer)), label, rect)
            .symbol("news"),
    );
}

/// Draws the number of replicas that `replica` hears from, and its mode.
fn draw_status(
    context: &DrawContext<'_, OperatingModes>,
    replica: NodeId,
    at: Point,
    scene: &mut Scene,
) {
    let Some(state) = server(context.run.playhead(), replica) else {
        return scene.text_middle(at, tr!("down"), SMALL);
    };
    let (heard, total) = (state.reachable().len() as u64, context.params.replicas);
    let title = periods::title(state.mode() as usize);
    let hears_majority = 2 * heard > total;
    check_or_cross(scene, at.offset(6.0, 0.0), hears_majority);
    scene.text_middle(at.offset(18.0, 0.0), tr!("{heard} of {total}"), SMALL);
    let bar =
        Rect::new(at.x + MODE_OFFSET - 4.0, at.y - 11.0, STATUS_WIDTH - MODE_OFFSET - 2.0, 22.0);
    draw_mode_bar(scene, bar, state.mode() as usize, false);
    scene.text_middle(bar.center(), title, SMALL.middle());
    let rect = Rect::new(at.x - 4.0, at.y - 12.0, STATUS_WIDTH, 24.0);
    scene.add_hit(
        Hit::new(
            RunTarget::Process(&replica.to_string()),
            tr!(
                "{name} hears from {heard} of {count} replica: {title}"
                    | "{name} hears from {heard} of {count} replicas: {title}" % total,
                name = text::server(replica.0)
            ),
            rect,
        )
        .symbol(state.mode().name()),
    );
}
