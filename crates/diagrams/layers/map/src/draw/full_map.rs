//! The full map: a list of the limits, in which the chosen one is *unfolded* into its design
//! patterns and protocols. Buttons list all nodes of one layer instead. A frame without room for the
//! unfolded limit shows such a list, or the card of the selected node.

use super::card::FlowLayout;
use super::circuit::{Circuit, PLAIN};
use super::{
    CHIP, MapView, ROW_HEIGHT, TITLES, assumption_hit, button, edge_style, frame, node_box, status,
};
use crate::latency_choice::worded;
use crate::map::{Layer, MapNode, NODES};
use crate::overview::{Overview, SWITCHES};
use crate::route::{applies, missing};
use crate::summary::{short_title, title};
use i18n::{tr, translate};
use layers_shared::params::assumption_key;
use layers_shared::target::LayersTarget;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Rect, Scene, TextStyle};

/// The number of rows of a list. The protocols fill two columns.
const ROWS: usize = 11;
/// The height of the card below the map.
const CARD_HEIGHT: f32 = 97.0;
/// The height that the unfolded limit needs beside the list, and below it.
const WIDE_HEIGHT_MIN: f32 = 320.0;
const NARROW_HEIGHT_MIN: f32 = 390.0;

fn nodes_of(layer: usize) -> impl Iterator<Item = &'static MapNode> {
    NODES.iter().filter(move |node| node.layer as usize == layer)
}

impl MapView<'_> {
    /// Draws the full map, or the list of the layer `tab`.
    pub fn draw_full_map(&self, tab: Option<usize>, scene: &mut Scene) {
        let area = scene.bounds().inset(if scene.is_narrow() { 6.0 } else { 12.0 }, 3.0);
        let has_selection = self.params.texts.node().is_some();
        let (map, card) = area.split_top(area.h - if has_selection { CARD_HEIGHT } else { 0.0 });
        let can_unfold = if scene.is_narrow() {
            !has_selection && map.h >= NARROW_HEIGHT_MIN
        } else {
            !has_selection || map.h >= WIDE_HEIGHT_MIN
        };
        if can_unfold && tab.is_none() {
            self.draw_unfolded(scene, map);
            if has_selection {
                self.draw_card(scene, card.split_top(6.0).1, false);
            }
            return;
        }
        let layer = tab.unwrap_or(self.route.nodes[0].layer as usize);
        let shows_card = has_selection && tab.is_none();
        let area = if shows_card { area } else { self.draw_assumptions(scene, area) };
        let (header, body) = area.split_top(30.0);
        if scene.print {
            scene.fit_text(header, &[&self.tab_label(layer)], PLAIN.bold().middle());
        } else {
            let (tabs, back) = header.split_left(header.w - if can_unfold { 40.0 } else { 0.0 });
            scene.rect(tabs.column(layer, 3, 0.0).inset(1.0, 2.0), 5.0, CHIP);
            for index in 0..3 {
                let cell = tabs.column(index, 3, 0.0);
                button(scene, cell, LayersTarget::Layer(index), &self.tab_label(index));
            }
            if can_unfold {
                // An index beyond the layers closes the list.
                button(
                    scene,
                    back,
                    LayersTarget::Layer(TITLES.len()),
                    tr!("closes a list" => "Back"),
                );
            }
        }
        if shows_card {
            return self.draw_card(scene, body, true);
        }
        let columns = nodes_of(layer).count().div_ceil(ROWS);
        for (index, node) in nodes_of(layer).enumerate() {
            let cell = body.row(index / columns, ROWS, 0.0).column(index % columns, columns, 4.0);
            self.draw_row(scene, node, cell, node.id == self.route.nodes[0].id);
        }
    }

    /// Counts the nodes of a layer that apply.
    fn count(&self, layer: usize) -> usize {
        nodes_of(layer).filter(|node| applies(self.params, node)).count()
    }

    fn tab_label(&self, layer: usize) -> String {
        let (title, total) = (translate(TITLES[layer]), nodes_of(layer).count());
        tr!("{title}: {count} of {total}", count = self.count(layer))
    }

    /// Lists the assumptions at the top of `area`, and returns the rest of it.
    fn draw_assumptions(&self, scene: &mut Scene, area: Rect) -> Rect {
        let (size, height) = if scene.is_narrow() { (12.0, 15.0) } else { (13.0, 20.0) };
        let style = TextStyle::new(size).muted();
        let mut flow = FlowLayout::new(area);
        let width = text_width(tr!("Assuming:"), style.font);
        flow.text(scene, tr!("Assuming:").to_owned(), (width, height), style);
        for (index, switch) in SWITCHES.iter().enumerate() {
            let key =
                assumption_key(switch.assumption, self.params.values.assumes(switch.assumption));
            let item = translate(key);
            let text =
                if index + 1 < SWITCHES.len() { tr!("list" => "{item},") } else { item.into() };
            let width = text_width(&text, style.font);
            flow.text(scene, text, (width, height), style);
            scene.add_hit(assumption_hit(key, true, flow.last).symbol("assumed"));
        }
        area.split_top(flow.last.bottom() + 6.0 - area.y).1
    }

    fn draw_unfolded(&self, scene: &mut Scene, area: Rect) {
        let (mut circuit, current) = (Circuit::new(self, scene), self.route.nodes[0]);
        let (overview, chosen) = (Overview::new(self.params, current), circuit.limit);
        let footer_height = if scene.print { 0.0 } else { ROW_HEIGHT };
        let [body, footer] =
            self.draw_assumptions(scene, area).rows([Share(1.0), Fixed(footer_height)], 6.0);
        let mut limits: Vec<_> = nodes_of(0).collect();
        let (list, buttons) = if scene.is_narrow() {
            limits.retain(|limit| limit.id != chosen.id && applies(self.params, limit));
            limits.push(chosen);
            let (list, rest) = body.split_top((limits.len() as f32 * 30.0).min(body.h - 146.0));
            circuit.add_rows(scene, &overview, rest);
            (list, [0, 1, 2].map(|layer| footer.column(layer, 3, 4.0)))
        } else {
            machine::sort_by_key(&mut limits, |limit| !applies(self.params, limit));
            let columns = body.columns([2.45, 1.1, 1.0].map(Share), body.w * 0.048);
            for layer in [1, 2] {
                let (top, cards) = columns[layer].split_top(22.0);
                scene.fit_text_top(top, &[translate(TITLES[layer])], PLAIN.muted().middle());
                circuit.add_column(&overview.columns[layer], cards);
            }
            (columns[0], columns.map(|column| Rect { y: footer.y, h: footer.h, ..column }))
        };
        let cards = circuit.boxes.clone();
        let rows =
            (0..).zip(&limits).map(|(row, limit)| (*limit, list.row(row, limits.len(), 0.0)));
        circuit.boxes.extend(rows.clone());
        circuit.add_folded_hits(scene, &overview.edges, buttons);
        circuit.draw_edges(scene, &overview.edges, &|edge| edge_style(edge.relation));
        for (limit, cell) in rows {
            self.draw_row(scene, limit, cell, limit.id == chosen.id);
        }
        for (node, rect) in cards {
            circuit.draw_node(scene, node, rect);
            if node.id == current.id {
                frame(scene, rect);
            }
        }
        if !scene.print {
            self.draw_footer(scene, buttons);
        }
    }

    /// Draws the buttons that list the layers. A wide map already lists all limits.
    fn draw_footer(&self, scene: &mut Scene, cells: [Rect; 3]) {
        let labels = [tr!("All limits"), tr!("All patterns"), tr!("All protocols")];
        for layer in usize::from(!scene.is_narrow())..3 {
            button(scene, cells[layer], LayersTarget::Layer(layer), labels[layer]);
        }
        if !scene.is_narrow() && self.params.texts.node().is_none() {
            self.draw_choices(scene, FlowLayout::new(cells[0]), false);
        }
    }

    /// Draws a node as a row of a list. A wide row adds its meaning, or the assumption that it lacks.
    fn draw_row(&self, scene: &mut Scene, node: &MapNode, cell: Rect, is_chosen: bool) {
        let rect = cell.inset(0.0, (cell.h * 0.07).min(2.5));
        let (node, lacks) = (worded(self.params, node), missing(self.params, node));
        let level = if lacks.is_empty() { 1.0 } else { 0.0 };
        let ink = node_box(scene, rect, node.layer, level, is_chosen);
        // A row has no room for the word "theorem".
        let name =
            if matches!(node.id, "flp" | "cap" | "calm") { node.label() } else { title(node) };
        let room = rect.inset(7.0, 0.0);
        let has_detail = node.layer == Layer::Limit || rect.w > 300.0;
        let [name_room, detail] =
            if has_detail { room.columns([Share(0.39), Share(0.61)], 2.0) } else { [room; 2] };
        let size = (rect.w / 27.5).clamp(11.0, 14.0);
        let style = TextStyle::new(if has_detail { size } else { 12.5 }).color(ink);
        let is_bold = has_detail && text_width(name, style.bold().font) <= name_room.w;
        scene.fit_text(
            name_room,
            &[name, short_title(node)],
            if is_bold { style.bold() } else { style },
        );
        if has_detail {
            scene.fit_text(detail, &[&status(self.params, node)], style);
            if let Some(lacking) = lacks.first() {
                scene.add_hit(assumption_hit(lacking.key, false, detail));
            }
        }
        self.finish_node(scene, node, rect, cell);
    }
}
