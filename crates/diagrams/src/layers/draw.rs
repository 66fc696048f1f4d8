//! Draws the map as three layers side by side with their edges. A small frame shows one layer at a
//! time as a list. The main picture is in `bands`.

mod bands;
mod card;

use super::focus::Settings;
use super::map::{EDGES, Layer, MapNode, NODES, Relation};
use super::route::{Route, applies, assumptions};
use super::target::LayersTarget;
use super::workbench::{self, Phase};
use crate::kit::agreement::{glyph, horizontal_line};
use crate::kit::parts::symbols::{MIDDLE, symbol};
use figure::{LEGEND_SAMPLE_SIZE, LegendSymbol};
use machine::Time;
use scene::metrics::{ellipsize, text_width, wrap};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The legend symbols of the map, and of the workbench's messages and Byzantine processes.
pub const SIGNS: &[LegendSymbol] = &[
    symbol("truth", "limit: a theorem, physics or a definition", |s| {
        node_box(s, BOX, Layer::Limit, true);
    }),
    symbol("design", "design pattern", |s| node_box(s, BOX, Layer::Pattern, true)),
    symbol("running", "implementation", |s| node_box(s, BOX, Layer::Implementation, true)),
    symbol("gone", "ruled out by the assumptions", |s| node_box(s, BOX, Layer::Limit, false)),
    symbol("forces", "forces this pattern or an alternative", |s| {
        horizontal_line(s, edge(Relation::Forces));
    }),
    symbol("enables", "enables", |s| horizontal_line(s, edge(Relation::Enables))),
    symbol("escapes", "is escaped by changing an assumption or a requirement", |s| {
        horizontal_line(s, edge(Relation::Escapes));
    }),
    symbol("classifies", "classifies", |s| horizontal_line(s, edge(Relation::Classifies))),
    symbol("assumed", "assumption (struck out if it is not made)", |s| s.rect(BOX, 7.0, CHIP)),
    symbol("band", "round or view", |s| s.rect(BOX, 0.0, glyph::BAND)),
    symbol("liar", "Byzantine node, which may send false messages", |s| {
        glyph::byzantine(s, MIDDLE, 5.0);
    }),
    symbol("more", "value 2 or 3", |s| glyph::held_value(s, MIDDLE, 2)),
    symbol("proposal", "proposal, update or decision", |s| workbench::PROPOSAL.sample(s)),
    symbol("checkpoint", "stable checkpoint: the log up to this request is discarded", |s| {
        glyph::checkpoint(s, MIDDLE, 2);
    }),
    symbol("vote", "vote", |s| workbench::VOTE.sample(s)),
    symbol("proof", "certificate (collected votes)", |s| workbench::PROOF.sample(s)),
    symbol("ask", "request for a vote, a view change, a coin, updates or a share", |s| {
        workbench::OTHER.sample(s);
    }),
    symbol(Phase::Collecting.symbol_id(), "coordinator, waiting for votes", |s| {
        phase_box(s, Phase::Collecting);
    }),
    symbol(Phase::Prepared.symbol_id(), "prepared: voted yes, and waits for the decision", |s| {
        phase_box(s, Phase::Prepared);
    }),
    symbol(Phase::Blocked.symbol_id(), "blocked: prepared, and the coordinator is down", |s| {
        phase_box(s, Phase::Blocked);
    }),
    symbol(Phase::Committed.symbol_id(), "committed", |s| phase_box(s, Phase::Committed)),
    symbol(Phase::Aborted.symbol_id(), "aborted", |s| phase_box(s, Phase::Aborted)),
];

const BOX: Rect =
    Rect { x: 2.0, y: 2.0, w: LEGEND_SAMPLE_SIZE.0 - 4.0, h: LEGEND_SAMPLE_SIZE.1 - 4.0 };
const CHIP: Style = Style::fill(Token::Gray).alpha(36);
const SMALL: TextStyle = TextStyle::new(11.0);
const TITLES: [&str; 3] = ["Limits", "Design patterns", "Implementations"];
/// The colour and the legend symbol of each layer.
const COLOURS: [Token; 3] = [Token::Blue, Token::Green, Token::Yellow];
const SYMBOLS: [&str; 3] = ["truth", "design", "running"];
/// The minimum height of a tap target, the height of the titles, and the most rows in a column.
const ROW: f32 = 24.0;
const HEADER_HEIGHT: f32 = 26.0;
const ROWS: usize = 11;
/// The line height of a node's name.
const LINE_HEIGHT: f32 = 14.0;
/// The left edge and the width of each layer's column, as fractions of the map's width.
const COLUMNS: [(f32, f32); 3] = [(0.0, 0.35), (0.43, 0.165), (0.675, 0.325)];
/// The preferred and the minimum height of the card below the full map.
const CARD_HEIGHT: f32 = 104.0;
const CARD_MIN_HEIGHT: f32 = 62.0;

fn edge(relation: Relation) -> Style {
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

/// Draws an assumption, struck out unless it is `assumed`. `at` is the middle of its left edge.
fn chip(scene: &mut Scene, at: Point, (text, assumed): (&str, bool)) -> Rect {
    let rect = Rect::new(at.x, at.y - 7.5, chip_width(text), 15.0);
    scene.rect(rect, 7.0, CHIP);
    scene.text_middle(rect.center(), text, SMALL.middle().muted());
    if !assumed {
        scene.line(
            at.offset(3.0, 0.0),
            at.offset(rect.w - 3.0, 0.0),
            Style::stroke(Token::Red, 1.0),
        );
    }
    let label = format!("{text}: {}assumed", if assumed { "" } else { "not " });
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
    for (at, title) in TITLES.into_iter().enumerate() {
        let cell = Rect::new(area.x + area.w / 3.0 * at as f32, area.y, area.w / 3.0, 32.0);
        if at == layer {
            scene.rect(cell.inset(1.0, 2.0), 5.0, CHIP.alpha(70));
        }
        button(scene, cell, LayersTarget::Layer(at), title);
    }
}

/// Returns the cells for the nodes of a layer, row by row.
fn cells(
    area: Rect,
    layer: usize,
    columns: usize,
) -> impl Iterator<Item = (&'static MapNode, Rect)> {
    let nodes = NODES.iter().filter(move |node| node.layer as usize == layer);
    let (w, h) = (area.w / columns as f32, area.h / nodes.clone().count().div_ceil(columns) as f32);
    nodes.enumerate().map(move |(at, node)| {
        (
            node,
            Rect::new(area.x + (at % columns) as f32 * w, area.y + (at / columns) as f32 * h, w, h),
        )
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
    pub fn draw(&self, all: Rect, tab: Option<usize>, scene: &mut Scene) {
        let (all, min_height) = (all.inset(10.0, 4.0), HEADER_HEIGHT + ROW * ROWS as f32);
        let selected = self.params.texts.node().is_some();
        let min_width = if scene.print { 620.0 } else { 680.0 };
        if all.w >= min_width && all.h >= min_height + if selected { CARD_MIN_HEIGHT } else { 0.0 }
        {
            let (map, footer) = all.split_top((all.h - CARD_HEIGHT).max(min_height));
            self.draw_layers(scene, map);
            return self.draw_card(scene, footer.split_top(4.0).1, false);
        }
        let (header, body) = all.split_top(34.0);
        let layer = tab.unwrap_or(self.route.nodes[0].layer as usize);
        if scene.print {
            scene.text_middle(header.center(), TITLES[layer], TextStyle::new(13.0).bold().middle());
        } else {
            draw_tabs(scene, header, layer);
        }
        if selected && tab.is_none() {
            return self.draw_card(scene, body, true);
        }
        let columns = cells(body, layer, 1).count().div_ceil(((body.h / ROW) as usize).max(1));
        cells(body, layer, columns).for_each(|(node, cell)| self.draw_map_node(scene, node, cell));
    }

    fn draw_layers(&self, scene: &mut Scene, area: Rect) {
        let mut all = Vec::new();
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
            all.extend(cells(column, layer, 1 + layer / 2));
        }
        self.draw_edges(scene, &all, area.x + 0.68 * area.w);
        all.into_iter().for_each(|(node, cell)| self.draw_map_node(scene, node, cell));
    }

    fn is_on_route(&self, node: &MapNode) -> bool {
        self.route.nodes.iter().any(|other| other.id == node.id)
    }

    /// Draws the edges, emphasizing the route. Edges to nodes right of `last_column_x` pass
    /// between rows.
    fn draw_edges(&self, scene: &mut Scene, cells: &[(&MapNode, Rect)], last_column_x: f32) {
        let current = self.route.nodes[0].id;
        for (index, map_edge) in EDGES.iter().enumerate() {
            let ((from, start), (to, end)) = (cells[map_edge.ends.0], cells[map_edge.ends.1]);
            let emphasized = from.id == current
                || to.id == current
                || self.is_on_route(from) && self.is_on_route(to);
            let (a, entry) = (
                Point::new(start.right() - 3.0, start.center().y),
                Point::new(end.x + 3.0, end.center().y),
            );
            let b = if end.x > last_column_x {
                Point::new(last_column_x - 4.0, end.bottom())
            } else {
                entry
            };
            let bend = (b.x - a.x) / 2.0;
            let mut path =
                scene.path().move_to(a).cubic_to(a.offset(bend, 0.0), b.offset(-bend, 0.0), b);
            if end.x > last_column_x {
                let corner = Point::new(end.x + 2.0, b.y);
                path = path.line_to(corner.offset(-8.0, 0.0)).cubic_to(
                    corner,
                    entry.offset(-5.0, 0.0),
                    entry,
                );
            }
            path.draw(edge(map_edge.relation).alpha(if emphasized { 255 } else { 20 }));
            let hit = Hit::pointer_only(
                LayersTarget::Edge(index),
                map_edge.sentence(),
                Rect::around(a.lerp(b, 0.5), 4.0, 4.0),
            );
            scene.add_hit(hit.along(a, b).symbol(map_edge.relation.verb()));
        }
    }

    fn draw_map_node(&self, scene: &mut Scene, node: &MapNode, cell: Rect) {
        let (possible, rect) =
            (applies(self.params, node), cell.inset(3.0, (cell.h * 0.085).min(6.0)));
        let (current, focus) = (self.route.nodes[0].id == node.id, &self.params.texts);
        if focus.finds(node) {
            scene.rect(rect, 4.0, Style::fill(Token::Orange).alpha(70));
        }
        node_box(scene, rect, node.layer, possible);
        if current {
            scene.rect(rect, 4.0, Style::stroke(Token::Ink, 2.0));
        }
        let style = TextStyle::new(if rect.w < 125.0 {
            11.0
        } else if rect.w < 146.0 {
            12.0
        } else {
            13.0
        });
        let is_long = text_width(node.name, style.font) > rect.w - 11.0;
        let style = if is_long { SMALL } else { style };
        let style = if possible { style } else { style.muted() };
        let mut lines = wrap(node.name, style.font, rect.w - 11.0);
        if LINE_HEIGHT * lines.len() as f32 > rect.h + 2.0 {
            lines = vec![ellipsize(node.name, style.font, rect.w - 11.0)];
        }
        let top = rect.center().y - (lines.len() as f32 - 1.0) * 7.0;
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
        let symbol = if possible { SYMBOLS[node.layer as usize] } else { "gone" };
        let label = format!("{}: {}", node.name, node.statement);
        scene.add_hit(Hit::new(LayersTarget::Place(node.id), label, cell).symbol(symbol));
    }

    /// Draws a limit's assumptions, or its kind if it has none or they do not fit.
    fn draw_assumption_chips(&self, scene: &mut Scene, node: &MapNode, room: Rect) {
        let mut chips = assumptions(self.params, node);
        let width =
            |chips: &[(&str, bool)]| chips.iter().map(|it| chip_width(it.0) + 3.0).sum::<f32>();
        if width(&chips) > room.w {
            chips.retain(|it| !it.1);
        }
        let mut at = Point::new(room.right() - width(&chips), room.center().y);
        if !chips.is_empty() && at.x >= room.x {
            chips.into_iter().for_each(|it| at.x += chip(scene, at, it).w + 3.0);
        } else if chip_width(node.kind) < room.w {
            scene.text_middle(Point::new(room.right() - 8.0, at.y), node.kind, SMALL.end().muted());
        }
    }
}
