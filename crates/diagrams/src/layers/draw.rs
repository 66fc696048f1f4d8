//! Draws the map as three layers side by side with their edges. A small frame shows one layer at a
//! time as a list. The main picture is in `bands`.
//!
//! The layers hold limits such as FLP, design patterns, and implementations, and arrays of three
//! follow that order. The *route* is the sequence of nodes that playback visits. A *card* describes
//! its first node, and a *chip* is the small label of one assumption.

mod bands;
mod card;

use super::focus::Settings;
use super::map::{EDGES, Layer, MapNode, NODES, Relation};
use super::route::{Requirement, Route, applies, assumptions};
use super::target::LayersTarget;
use super::workbench::{self, Phase};
use crate::kit::agreement::{glyph, horizontal_line};
use crate::kit::parts::symbols::{MIDDLE, symbol};
use figure::{LEGEND_SAMPLE_SIZE, LegendSymbol};
use machine::Time;
use scene::metrics::{ellipsize, text_width, wrap};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The legend symbols of the map, and of the workbench's messages and Byzantine processes.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("truth", "limit: a theorem, physics or a definition", |scene| {
        node_box(scene, BOX, Layer::Limit, true);
    }),
    symbol("design", "design pattern", |scene| node_box(scene, BOX, Layer::Pattern, true)),
    symbol("running", "implementation", |scene| node_box(scene, BOX, Layer::Implementation, true)),
    symbol("gone", "ruled out by the assumptions", |scene| {
        node_box(scene, BOX, Layer::Limit, false);
    }),
    symbol("forces", "forces this pattern or an alternative", |scene| {
        horizontal_line(scene, edge_style(Relation::Forces));
    }),
    symbol("enables", "enables", |scene| horizontal_line(scene, edge_style(Relation::Enables))),
    symbol("escapes", "is escaped by changing an assumption or a requirement", |scene| {
        horizontal_line(scene, edge_style(Relation::Escapes));
    }),
    symbol("classifies", "classifies", |scene| {
        horizontal_line(scene, edge_style(Relation::Classifies));
    }),
    symbol("assumed", "assumption (struck out if it is not made)", |scene| {
        scene.rect(BOX, 7.0, CHIP);
    }),
    symbol("band", "round or view", |scene| scene.rect(BOX, 0.0, glyph::BAND)),
    symbol("liar", "Byzantine node, which may send false messages", |scene| {
        glyph::byzantine(scene, MIDDLE, 5.0);
    }),
    symbol("more", "value 2 or 3", |scene| glyph::held_value(scene, MIDDLE, 2)),
    symbol("proposal", "proposal, update or decision", |scene| workbench::PROPOSAL.sample(scene)),
    symbol("checkpoint", "stable checkpoint: the log up to this request is discarded", |scene| {
        glyph::checkpoint(scene, MIDDLE, 2);
    }),
    symbol("vote", "vote", |scene| workbench::VOTE.sample(scene)),
    symbol("proof", "certificate (collected votes)", |scene| workbench::PROOF.sample(scene)),
    symbol("ask", "request for a vote, a view change, a coin, updates or a share", |scene| {
        workbench::OTHER.sample(scene);
    }),
    symbol(Phase::Collecting.symbol_id(), "coordinator, waiting for votes", |scene| {
        phase_box(scene, Phase::Collecting);
    }),
    symbol(
        Phase::Prepared.symbol_id(),
        "prepared: voted yes, and waits for the decision",
        |scene| {
            phase_box(scene, Phase::Prepared);
        },
    ),
    symbol(Phase::Blocked.symbol_id(), "blocked: prepared, and the coordinator is down", |scene| {
        phase_box(scene, Phase::Blocked);
    }),
    symbol(Phase::Committed.symbol_id(), "committed", |scene| phase_box(scene, Phase::Committed)),
    symbol(Phase::Aborted.symbol_id(), "aborted", |scene| phase_box(scene, Phase::Aborted)),
];

const BOX: Rect =
    Rect { x: 2.0, y: 2.0, w: LEGEND_SAMPLE_SIZE.0 - 4.0, h: LEGEND_SAMPLE_SIZE.1 - 4.0 };
const CHIP: Style = Style::fill(Token::Gray).alpha(36);
const SMALL: TextStyle = TextStyle::new(11.0);
const TITLES: [&str; 3] = ["Limits", "Design patterns", "Implementations"];
/// The colour and the legend symbol of each layer.
const COLOURS: [Token; 3] = [Token::Blue, Token::Green, Token::Yellow];
const LAYER_SYMBOL_IDS: [&str; 3] = ["truth", "design", "running"];
/// The height of a row, which is the minimum for a tap target.
const ROW_HEIGHT: f32 = 24.0;
const HEADER_HEIGHT: f32 = 26.0;
/// The number of rows in the longest column.
const ROWS_MAX: usize = 11;
/// The line height of a node's name.
const LINE_HEIGHT: f32 = 14.0;
/// The left edge and the width of each layer's column, as fractions of the map's width.
const COLUMNS: [(f32, f32); 3] = [(0.0, 0.35), (0.43, 0.165), (0.675, 0.325)];
/// The preferred and the minimum height of the card below the full map.
const CARD_HEIGHT: f32 = 104.0;
const CARD_MIN_HEIGHT: f32 = 62.0;

fn edge_style(relation: Relation) -> Style {
    match relation {
        Relation::Forces => Style::stroke(Token::Purple, 2.5),
        Relation::Enables => Style::stroke(Token::Ink, 1.25),
        Relation::Escapes => Style::stroke(Token::Orange, 1.75).dashed(),
        Relation::Classifies => Style::stroke(Token::Muted, 1.5).dotted(),
    }
}

fn node_box(scene: &mut Scene, rect: Rect, layer: Layer, applies: bool) {
    let outline = Style::stroke([Token::Blue, Token::Green, Token::Ink][layer as usize], 1.25);
    if !applies {
        return scene.rect(rect, 4.0, Style::stroke(Token::Gray, 1.0).dashed());
    }
    scene.rect(rect, 4.0, Style::fill(COLOURS[layer as usize]).alpha(40));
    scene.rect(rect, 4.0, outline);
}

fn phase_box(scene: &mut Scene, phase: Phase) {
    scene.rect(BOX, 4.0, phase.outline());
}

fn chip_width(text: &str) -> f32 {
    text_width(text, SMALL.font) + 10.0
}

/// Draws an assumption, struck out unless it is met. `at` is the middle of its left edge.
fn chip(scene: &mut Scene, at: Point, Requirement { label: text, is_met }: Requirement) -> Rect {
    let rect = Rect::new(at.x, at.y - 7.5, chip_width(text), 15.0);
    scene.rect(rect, 7.0, CHIP);
    scene.text_middle(rect.center(), text, SMALL.middle().muted());
    if !is_met {
        scene.line(
            at.offset(3.0, 0.0),
            at.offset(rect.w - 3.0, 0.0),
            Style::stroke(Token::Red, 1.0),
        );
    }
    let label = format!("{text}: {}assumed", if is_met { "" } else { "not " });
    scene.add_hit(Hit::pointer_only(LayersTarget::Assumption(text), label, rect).symbol("assumed"));
    rect
}

fn button(scene: &mut Scene, cell: Rect, target: LayersTarget<'_>, label: &str) {
    scene.rect(cell.inset(1.0, 2.0), 5.0, Style::stroke(Token::Muted, 1.0));
    scene.text_middle(cell.center(), ellipsize(label, SMALL.font, cell.w - 6.0), SMALL.middle());
    scene.add_hit(Hit::new(target, label, cell));
}

/// Draws a button for each layer, with the one for `layer` selected.
fn draw_tabs(scene: &mut Scene, area: Rect, layer: usize) {
    for (index, title) in TITLES.into_iter().enumerate() {
        let cell = Rect::new(area.x + area.w / 3.0 * index as f32, area.y, area.w / 3.0, 32.0);
        if index == layer {
            scene.rect(cell.inset(1.0, 2.0), 5.0, CHIP.alpha(70));
        }
        button(scene, cell, LayersTarget::Layer(index), title);
    }
}

/// Returns the cells for the nodes of a layer, row by row.
fn cells(
    area: Rect,
    layer: usize,
    columns: usize,
) -> impl Iterator<Item = (&'static MapNode, Rect)> {
    let nodes = NODES.iter().filter(move |node| node.layer as usize == layer);
    let rows = nodes.clone().count().div_ceil(columns);
    let (w, h) = (area.w / columns as f32, area.h / rows as f32);
    nodes.enumerate().map(move |(index, node)| {
        let (row, column) = (index / columns, index % columns);
        (node, Rect::new(area.x + column as f32 * w, area.y + row as f32 * h, w, h))
    })
}

/// The data needed to draw the map at one step of the route.
pub struct MapView<'a> {
    /// The assumptions, the selected node and the search text.
    pub params: &'a Settings,
    /// The route through the map.
    pub route: &'a Route,
    /// The playhead, which advances one node per second.
    pub now: Time,
}

impl MapView<'_> {
    /// Draws the full map. A small frame lists the layer `tab`, or else that of the route's start.
    pub fn draw(&self, bounds: Rect, tab: Option<usize>, scene: &mut Scene) {
        let area = bounds.inset(10.0, 4.0);
        let min_height = HEADER_HEIGHT + ROW_HEIGHT * ROWS_MAX as f32;
        let has_selection = self.params.texts.node().is_some();
        let min_width = if scene.print { 620.0 } else { 680.0 };
        let card_height = if has_selection { CARD_MIN_HEIGHT } else { 0.0 };
        if area.w >= min_width && area.h >= min_height + card_height {
            let (map, footer) = area.split_top((area.h - CARD_HEIGHT).max(min_height));
            self.draw_layers(scene, map);
            return self.draw_card(scene, footer.split_top(4.0).1, false);
        }
        let (header, body) = area.split_top(34.0);
        let layer = tab.unwrap_or(self.route.nodes[0].layer as usize);
        if scene.print {
            scene.text_middle(header.center(), TITLES[layer], TextStyle::new(13.0).bold().middle());
        } else {
            draw_tabs(scene, header, layer);
        }
        if has_selection && tab.is_none() {
            return self.draw_card(scene, body, true);
        }
        let node_count = NODES.iter().filter(|node| node.layer as usize == layer).count();
        let rows = ((body.h / ROW_HEIGHT) as usize).max(1);
        let columns = node_count.div_ceil(rows);
        cells(body, layer, columns).for_each(|(node, cell)| self.draw_map_node(scene, node, cell));
    }

    fn draw_layers(&self, scene: &mut Scene, area: Rect) {
        // `NODES` is sorted by layer, so this list has the same indices, which the edges use.
        let mut node_cells = Vec::new();
        for (layer, (left, width)) in COLUMNS.into_iter().enumerate() {
            let column = Rect::new(
                area.x + left * area.w,
                area.y + HEADER_HEIGHT,
                width * area.w,
                area.h - HEADER_HEIGHT,
            );
            let title = TITLES[layer];
            scene.text(
                Point::new(column.x + 3.0, area.y + 18.0),
                title,
                TextStyle::new(13.0).bold(),
            );
            let columns = if layer == Layer::Implementation as usize { 2 } else { 1 };
            node_cells.extend(cells(column, layer, columns));
        }
        self.draw_edges(scene, &node_cells, area.x + 0.68 * area.w);
        node_cells.into_iter().for_each(|(node, cell)| self.draw_map_node(scene, node, cell));
    }

    fn is_on_route(&self, node: &MapNode) -> bool {
        self.route.nodes.iter().any(|other| other.id == node.id)
    }

    /// Draws the edges, emphasizing the route. The last layer starts at about `last_layer_x` and
    /// has two columns. An edge to its second column passes between the rows of the first.
    fn draw_edges(&self, scene: &mut Scene, cells: &[(&MapNode, Rect)], last_layer_x: f32) {
        let current = self.route.nodes[0].id;
        for (index, map_edge) in EDGES.iter().enumerate() {
            let (from_index, to_index) = map_edge.ends;
            let (from, from_cell) = cells[from_index];
            let (to, to_cell) = cells[to_index];
            let touches_current = from.id == current || to.id == current;
            let emphasized = touches_current || (self.is_on_route(from) && self.is_on_route(to));
            let exit = Point::new(from_cell.right() - 3.0, from_cell.center().y);
            let entry = Point::new(to_cell.x + 3.0, to_cell.center().y);
            let is_in_second_column = to_cell.x > last_layer_x;
            let curve_end = if is_in_second_column {
                Point::new(last_layer_x - 4.0, to_cell.bottom())
            } else {
                entry
            };
            let bend = (curve_end.x - exit.x) / 2.0;
            let mut path = scene.path().move_to(exit).cubic_to(
                exit.offset(bend, 0.0),
                curve_end.offset(-bend, 0.0),
                curve_end,
            );
            if is_in_second_column {
                let corner = Point::new(to_cell.x + 2.0, curve_end.y);
                path = path.line_to(corner.offset(-8.0, 0.0)).cubic_to(
                    corner,
                    entry.offset(-5.0, 0.0),
                    entry,
                );
            }
            path.draw(edge_style(map_edge.relation).alpha(if emphasized { 255 } else { 20 }));
            let hit = Hit::pointer_only(
                LayersTarget::Edge(index),
                map_edge.sentence(),
                Rect::around(exit.lerp(curve_end, 0.5), 4.0, 4.0),
            );
            scene.add_hit(hit.along(exit, curve_end).symbol(map_edge.relation.verb()));
        }
    }

    fn draw_map_node(&self, scene: &mut Scene, node: &MapNode, cell: Rect) {
        let is_applicable = applies(self.params, node);
        let rect = cell.inset(3.0, (cell.h * 0.085).min(6.0));
        let is_current = self.route.nodes[0].id == node.id;
        if self.params.texts.matches_search(node) {
            scene.rect(rect, 4.0, Style::fill(Token::Orange).alpha(70));
        }
        node_box(scene, rect, node.layer, is_applicable);
        if is_current {
            scene.rect(rect, 4.0, Style::stroke(Token::Ink, 2.0));
        }
        let style = TextStyle::new(if rect.w < 125.0 {
            11.0
        } else if rect.w < 146.0 {
            12.0
        } else {
            13.0
        });
        let name_width = rect.w - 11.0;
        let is_long = text_width(node.name, style.font) > name_width;
        let style = if is_long { SMALL } else { style };
        let style = if is_applicable { style } else { style.muted() };
        let mut lines = wrap(node.name, style.font, name_width);
        if LINE_HEIGHT * lines.len() as f32 > rect.h + 2.0 {
            lines = vec![ellipsize(node.name, style.font, name_width)];
        }
        let top = rect.center().y - (lines.len() as f32 - 1.0) * (LINE_HEIGHT / 2.0);
        for (line, text) in lines.into_iter().enumerate() {
            scene.text_middle(
                Point::new(rect.x + 9.0, top + LINE_HEIGHT * line as f32),
                text,
                style,
            );
        }
        if node.layer == Layer::Limit {
            self.draw_assumption_chips(
                scene,
                node,
                rect.split_left(text_width(node.name, style.font) + 12.0).1,
            );
        }
        let symbol = if is_applicable { LAYER_SYMBOL_IDS[node.layer as usize] } else { "gone" };
        let label = format!("{}: {}", node.name, node.statement);
        scene.add_hit(Hit::new(LayersTarget::Node(node.id), label, cell).symbol(symbol));
    }

    /// Draws a limit's assumptions, or only the unmet ones if not all fit. If no chip can be drawn,
    /// it names the limit's kind instead.
    fn draw_assumption_chips(&self, scene: &mut Scene, node: &MapNode, room: Rect) {
        let mut requirements = assumptions(self.params, node);
        let width = |requirements: &[Requirement]| {
            requirements.iter().map(|requirement| chip_width(requirement.label) + 3.0).sum::<f32>()
        };
        if width(&requirements) > room.w {
            requirements.retain(|requirement| !requirement.is_met);
        }
        let mut at = Point::new(room.right() - width(&requirements), room.center().y);
        if !requirements.is_empty() && at.x >= room.x {
            for requirement in requirements {
                at.x += chip(scene, at, requirement).w + 3.0;
            }
        } else if chip_width(node.kind) < room.w {
            scene.text_middle(Point::new(room.right() - 8.0, at.y), node.kind, SMALL.end().muted());
        }
    }
}
