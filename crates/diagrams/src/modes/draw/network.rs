//! Draws the middle of the main picture: the replicas in a row, with one replica's incoming
//! heartbeats above them and the clients below them.

use super::{COLOURS, Picture};
use crate::kit::cluster::{DrawContext, server};
use crate::kit::parts::label::first_fit;
use crate::kit::replica_row::{ReplicaRow, draw_client, failed_link_labels};
use crate::kit::row_traffic::RowTraffic;
use machine::{NodeId, NodeSet};
use scene::{Point, Rect, Scene, Style, TextStyle, Token};

const TEXT: TextStyle = TextStyle::new(13.0);
/// The height below which the rows move closer together.
const COMPACT_HEIGHT: f32 = 150.0;
const CLIENT_WIDTH: f32 = 190.0;

/// Draws the network into `area`, with the heartbeats that travel to `listener`.
pub fn draw(picture: &Picture<'_>, area: Rect, listener: NodeId, scene: &mut Scene) {
    let DrawContext { monitor, run, params } = &picture.context;
    let (snapshot, count) = (monitor.snapshot(), params.replicas as usize);
    let (space_above, space_below, client_height) =
        if area.h < COMPACT_HEIGHT { (33.0, 22.0, 20.0) } else { (42.0, 34.0, 26.0) };
    let (body, client_area) = area.split_top((area.h - client_height).max(0.0));
    let middle =
        Rect { y: body.y + space_above, h: (body.h - space_above - space_below).max(6.0), ..body };
    let fitting_radius = (middle.h / 2.0).min(area.w / count as f32 * 0.3);
    let radius = fitting_radius.clamp(3.0, 30.0);
    let row = ReplicaRow { area: middle, count, radius, tags_stale: false };
    let client_ids = NodeSet::first(snapshot.nodes.len()).minus(snapshot.all_servers());
    let clients = row.place_clients(monitor, client_ids, client_area, CLIENT_WIDTH);
    // The heartbeats travel at this height, above the replicas.
    let lane = middle.center().y - radius - space_above + 11.0;
    let traffic = RowTraffic { monitor, row, clients: &clients, lane, listener: Some(listener) };

    traffic.draw_client_links(scene);
    let full_height_row = ReplicaRow { area: body, ..row };
    let failed_links = full_height_row.draw_partitions(monitor, scene);
    let flights = traffic.draw_paths(scene);
    // Each running replica gets a ring in its mode's colour, and the number that it hears from.
    for id in snapshot.all_servers().iter() {
        let Some(state) = server(run.playhead(), id) else { continue };
        let (column, token) = (row.column(id.index()), COLOURS[state.mode() as usize]);
        scene.circle(column.center(), radius + 3.0, Style::stroke(token, 4.0));
        let (at, bounds) = (column.center().offset(radius + 8.0, 0.0), column.inset(3.0, -8.0));
        let heard = format!("{} of {count}", state.reachable().len());
        if first_fit(scene, bounds, at.offset(0.0, 8.0), &[&heard], TEXT.token(Token::Ink))
            .is_some()
        {
            first_fit(scene, bounds, at.offset(0.0, -8.0), &["hears"], TEXT.muted());
        }
    }
    row.draw(monitor, run, NodeSet::default(), scene);
    for &client in &clients {
        draw_client(monitor, run, client, scene);
    }
    if !failed_links.is_empty() {
        let [long, short] = failed_link_labels(&failed_links);
        let at = Point::new(area.right(), client_area.y - 9.0);
        first_fit(scene, area, at, &[&long, &short], TEXT.bold().token(Token::Red).end());
    }
    traffic.draw_labels(run, &flights, scene);
}
