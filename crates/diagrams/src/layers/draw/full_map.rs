//! The full map: all limits, design patterns and protocols side by side, under a list of the
//! assumptions. Only the edges of the chosen limit or the selected node are drawn. A small frame
//! lists one layer at a time.

use super::card::FlowLayout;
use super::{CHIP, MapView, ROW_HEIGHT, SMALL, button, edge_style, frame, node_box, status, wire};
use crate::layers::map::{EDGES, Layer, MapNode, NODES};
use crate::layers::overview::SWITCHES;
use crate::layers::params::assumption_label;
use crate::layers::route::{applies, missing};
use crate::layers::summary::{short_title, title};
use crate::layers::target::LayersTarget;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, TextStyle};

/// The number of rows of a layer. The protocols fill two columns.
const ROWS: usize = 11;
/// The height of the card below the map.
const CARD_HEIGHT: f32 = 97.0;
const HEADING: TextStyle = TextStyle::new(13.0).bold();

fn nodes_of(layer: usize) -> impl Iterator<Item = &'static MapNode> + Clone {
    NODES.iter().filter(move |node| node.layer as usize == layer)
}

/// Returns the cell of each node of a layer. With `is_staggered`, a second column is half a row
/// lower, so that its edges pass between the boxes of the first.
fn cells(area: Rect, layer: usize, is_staggered: bool) -> Vec<(&'static MapNode, Rect)> {
    let columns = nodes_of(layer).count().div_ceil(ROWS);
    let shift = if is_staggered && columns > 1 { area.h / (2 * ROWS + 1) as f32 } else { 0.0 };
    let cell = |index: usize| {
        let (row, column) = (index / columns, index % columns);
        let area = Rect { y: area.y + shift * column as f32, h: area.h - shift, ..area };
        area.row(row, ROWS, 0.0).column(column, columns, if is_staggered { 9.0 } else { 4.0 })
    };
    nodes_of(layer).enumerate().map(|(index, node)| (node, cell(index))).collect()
}

impl MapView<'_> {
    /// Draws the full map. A small frame lists the layer `tab`, or else that of the route's start.
    pub fn draw_full_map(&self, tab: Option<usize>, scene: &mut Scene) {
        let is_narrow = scene.is_narrow();
        let area = scene.bounds().inset(if is_narrow { 4.0 } else { 10.0 }, 2.0);
        let has_selection = self.params.texts.node().is_some();
        let has_room_for_card = area.h >= ROW_HEIGHT * (ROWS + 3) as f32 + CARD_HEIGHT;
        if !is_narrow && (has_room_for_card || !has_selection) {
            let card_height = if has_room_for_card { CARD_HEIGHT } else { 0.0 };
            let card_height = if scene.print && !has_selection { 0.0 } else { card_height };
            let (map, card) = area.split_top(area.h - card_height);
            let body = self.draw_assumptions(scene, map);
            self.draw_layers(scene, body);
            if card_height > 0.0 {
                self.draw_card(scene, card.split_top(8.0).1, false);
            }
            return;
        }
        let layer = tab.unwrap_or(self.route.nodes[0].layer as usize);
        let shows_card = has_selection && tab.is_none();
        let area = if shows_card { area } else { self.draw_assumptions(scene, area) };
        let (header, body) = area.split_top(30.0);
        if scene.print {
            scene.fit_text(header, &[&self.headings(layer)[0]], HEADING.middle());
        } else {
            scene.rect(header.column(layer, 3, 0.0).inset(1.0, 2.0), 5.0, CHIP);
            for index in 0..3 {
                let (cell, [_, label]) = (header.column(index, 3, 0.0), self.headings(index));
                button(scene, cell, LayersTarget::Layer(index), &label);
            }
        }
        if shows_card {
            return self.draw_card(scene, body, true);
        }
        for (node, cell) in cells(body, layer, false) {
            self.draw_map_node(scene, node, cell);
        }
    }

    /// Counts the nodes of a layer that apply, in a heading and in the label of a tab.
    fn headings(&self, layer: usize) -> [String; 2] {
        let on = nodes_of(layer).filter(|node| applies(self.params, node)).count();
        let all = nodes_of(layer).count();
        match layer {
            0 => [format!("{on} of {all} limits apply"), format!("Limits: {on} of {all}")],
            1 => [format!("{on} patterns help"), format!("Patterns: {on} of {all}")],
            _ => [format!("{on} of {all} protocols work"), format!("Protocols: {on} of {all}")],
        }
    }

    /// Lists the assumptions at the top of `area`, and returns the rest of it.
    fn draw_assumptions(&self, scene: &mut Scene, area: Rect) -> Rect {
        let (size, height) = if scene.is_narrow() { (12.0, 15.0) } else { (13.0, 22.0) };
        let (style, mut flow) = (TextStyle::new(size), FlowLayout::new(area));
        let width = text_width("Assuming:", style.bold().font);
        flow.text(scene, "Assuming:".to_owned(), (width, height), style.bold());
        for (index, switch) in SWITCHES.iter().enumerate() {
            let label =
                assumption_label(switch.assumption, self.params.values.assumes(switch.assumption));
            let text = if index + 1 < SWITCHES.len() { format!("{label},") } else { label.into() };
            let width = text_width(&text, style.font);
            flow.text(scene, text, (width, height), style);
            let target = LayersTarget::Assumption(label);
            let hit = Hit::pointer_only(target, format!("{label}: assumed"), flow.last);
            scene.add_hit(hit.symbol("assumed"));
        }
        area.split_top(flow.last.bottom() + 2.0 - area.y).1
    }

    fn draw_layers(&self, scene: &mut Scene, area: Rect) {
        let [titles, body] = area.rows([Fixed(20.0), Share(1.0)], 2.0);
        let columns = body.columns([Share(2.35), Share(1.1), Share(2.0)], area.w * 0.04);
        // `NODES` is sorted by layer, so this list has the same indices, which the edges use.
        let mut node_cells = Vec::new();
        for (layer, column) in columns.into_iter().enumerate() {
            let room = Rect { y: titles.y, h: titles.h, w: column.w + 20.0, ..column };
            scene.fit_text(room, &[&self.headings(layer)[0]], HEADING);
            node_cells.extend(cells(column, layer, true));
        }
        let is_on_route = |node: &MapNode| self.route.nodes.iter().any(|it| it.id == node.id);
        for (index, edge) in EDGES.iter().enumerate() {
            let ((from, from_cell), (to, to_cell)) =
                (node_cells[edge.ends.0], node_cells[edge.ends.1]);
            let hit = |rect| {
                Hit::pointer_only(LayersTarget::Edge(index), edge.sentence(), rect)
                    .symbol(edge.relation.verb())
            };
            let is_current = [from.id, to.id].contains(&self.route.nodes[0].id);
            if is_current || (is_on_route(from) && is_on_route(to)) {
                let start = Point::new(from_cell.right(), from_cell.center().y);
                let tip = Point::new(to_cell.x, to_cell.center().y);
                let gap = (start.x, columns[to.layer as usize].x);
                let level = if edge.is_live(self.params) { 1.0 } else { 0.0 };
                wire(scene, [start, tip], gap, (edge_style(edge.relation), level));
                scene.add_hit(
                    hit(Rect::around(tip, 4.0, 4.0)).along(start, Point::new(gap.1, tip.y)),
                );
            } else {
                // The node hides this region from the pointer, but a highlight frames it.
                scene.add_hit(hit(to_cell));
            }
        }
        for (node, cell) in node_cells {
            self.draw_map_node(scene, node, cell);
        }
    }

    /// Draws a node with its name. A wide box adds its meaning, or the assumption that it lacks.
    fn draw_map_node(&self, scene: &mut Scene, node: &MapNode, cell: Rect) {
        let rect = cell.inset(
            0.0,
            if scene.is_narrow() { 1.5 } else { (cell.h - 22.0).clamp(3.0, 7.0) / 2.0 },
        );
        let lacks = missing(self.params, node);
        let ink = node_box(scene, rect, node.layer, if lacks.is_empty() { 1.0 } else { 0.0 });
        if node.id == self.route.nodes[0].id && !scene.is_narrow() {
            frame(scene, rect.inset(0.5, 0.5), 1.0);
        }
        let name = if node.name.starts_with(char::is_uppercase) {
            node.name.to_owned()
        } else {
            title(node)
        };
        let room = rect.inset(4.0, 0.0);
        let has_detail = node.layer == Layer::Limit || rect.w > 300.0;
        let [name_room, detail] =
            if has_detail { room.columns([Share(0.39), Share(0.61)], 2.0) } else { [room; 2] };
        let size = if scene.is_narrow() || scene.width > 800.0 { 12.5 } else { SMALL.font.size };
        scene.fit_text(name_room, &[&name, short_title(node)], TextStyle::new(size).token(ink));
        if has_detail {
            let style = TextStyle::new(size).token(ink);
            scene.fit_text(detail, &[&status(self.params, node)], style);
            for label in lacks.into_iter().take(1) {
                let hit = Hit::pointer_only(
                    LayersTarget::Assumption(label),
                    format!("{label}: not assumed"),
                    detail,
                );
                scene.add_hit(hit);
            }
        }
        self.finish_node(scene, node, rect, cell);
    }
}
