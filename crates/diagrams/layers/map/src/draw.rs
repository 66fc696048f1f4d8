//! Draws the map: its legend symbols, and the parts that the main picture and the full map share.
//!
//! The layers hold limits such as FLP, design patterns, and protocols, and arrays of three follow
//! that order. A node that applies is solid, and one that does not is dashed. The *route* is the
//! sequence of nodes that the event log lists, and a *card* describes its first node.

mod bands;
mod card;
mod circuit;
mod full_map;
mod grid;
mod stage;
mod three_layers;

pub use bands::{PANES, RETIRED_PANES};
pub use three_layers::LABELS;

use super::focus::Settings;
use super::map::{Assumption, Layer, MapNode, Relation};
use super::route::{Route, applies, missing, only_stalls};
use super::summary::gist;
use diagram_kit::agreement::{glyph, horizontal_line};
use diagram_kit::parts::symbols::{MIDDLE, symbol};
use figure::{LEGEND_SAMPLE_SIZE, LegendSymbol};
use i18n::{tr, translate};
use layers_shared::target::LayersTarget;
use layers_workbench::{self as workbench, Phase};
use machine::Time;
use scene::{Color, Hit, Rect, Scene, Style, TextStyle, tokens};

/// The legend symbols of the map, and of the workbench's messages and Byzantine processes.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("truth", tr!(const "limit: a theorem, physics or a definition"), |scene| {
        node_box(scene, BOX, Layer::Limit, 1.0, true);
    }),
    symbol("design", tr!(const "design pattern"), |scene| {
        _ = node_box(scene, BOX, Layer::Pattern, 1.0, true);
    }),
    symbol("running", tr!(const "protocol"), |scene| {
        node_box(scene, BOX, Layer::Implementation, 1.0, true);
    }),
    symbol("gone", tr!(const "switched off by the assumptions"), |scene| {
        node_box(scene, BOX, Layer::Limit, 0.0, true);
    }),
    symbol("forces", tr!(const "forces this pattern or an alternative"), |scene| {
        horizontal_line(scene, edge_style(Relation::Forces));
    }),
    symbol("enables", tr!(const "enables"), |scene| {
        horizontal_line(scene, edge_style(Relation::Enables));
    }),
    symbol(
        "escapes",
        tr!(const "is escaped by changing an assumption or a requirement"),
        |scene| {
            horizontal_line(scene, edge_style(Relation::Escapes));
        },
    ),
    symbol("classifies", tr!(const "classifies"), |scene| {
        horizontal_line(scene, edge_style(Relation::Classifies));
    }),
    symbol("assumed", tr!(const "assumption"), |scene| {
        scene.rect(BOX, 7.0, Style::fill(Color::Ink));
    }),
    symbol("band", tr!(const "round or view"), |scene| scene.rect(BOX, 0.0, glyph::BAND)),
    symbol("liar", tr!(const "Byzantine node, which may send false messages"), |scene| {
        glyph::byzantine(scene, MIDDLE, 5.0);
    }),
    symbol("more", tr!(const "value 2 or 3"), |scene| glyph::held_value(scene, MIDDLE, 2)),
    symbol("proposal", tr!(const "proposal, update or decision"), |scene| {
        workbench::PROPOSAL.sample(scene);
    }),
    symbol(
        "checkpoint",
        tr!(const "stable checkpoint: the log up to this request is discarded"),
        |scene| {
            glyph::checkpoint(scene, MIDDLE, 2);
        },
    ),
    symbol("vote", tr!(const "vote"), |scene| workbench::VOTE.sample(scene)),
    symbol("proof", tr!(const "certificate (collected votes)"), |scene| {
        workbench::PROOF.sample(scene);
    }),
    symbol(
        "ask",
        tr!(const "request for a vote, a view change, a coin, updates or a share"),
        |scene| {
            workbench::OTHER.sample(scene);
        },
    ),
    symbol(Phase::Collecting.symbol_id(), tr!(const "coordinator, waiting for votes"), |scene| {
        phase_box(scene, Phase::Collecting);
    }),
    symbol(
        Phase::Prepared.symbol_id(),
        tr!(const "prepared: voted yes, and waits for the decision"),
        |scene| {
            phase_box(scene, Phase::Prepared);
        },
    ),
    symbol(
        Phase::Blocked.symbol_id(),
        tr!(const "blocked: prepared, and cannot reach the coordinator"),
        |scene| {
            phase_box(scene, Phase::Blocked);
        },
    ),
    symbol(Phase::Committed.symbol_id(), tr!(const "committed"), |scene| {
        phase_box(scene, Phase::Committed);
    }),
    symbol(Phase::Aborted.symbol_id(), tr!(const "aborted"), |scene| {
        phase_box(scene, Phase::Aborted);
    }),
];

const BOX: Rect =
    Rect { x: 2.0, y: 2.0, w: LEGEND_SAMPLE_SIZE.0 - 4.0, h: LEGEND_SAMPLE_SIZE.1 - 4.0 };
/// The background of the selected tab.
const CHIP: Style = Style::fill(Color::Gray).alpha(70);
/// The outline of a result of the search.
const FOUND: Style = Style::stroke(Color::Orange, 3.0);
const SMALL: TextStyle = TextStyle::new(11.0);
/// The title of each layer, its colour and its legend symbol.
const TITLES: [&str; 3] = [tr!(const "Limits"), tr!(const "Patterns"), tr!(const "Protocols")];
const COLOURS: [Color; 3] = [Color::Blue, Color::Green, Color::Yellow];
const LAYER_SYMBOL_IDS: [&str; 3] = ["truth", "design", "running"];
/// The height of a row, which is the minimum for a tap target.
const ROW_HEIGHT: f32 = 24.0;
/// The outline of a node that does not apply, and a line that carries nothing.
const OFF: Style = Style::stroke(Color::Gray, 1.0).dashed();

/// The data needed to draw the map at one step of the route.
pub struct MapView<'a> {
    /// The assumptions, the selected node and the search text.
    pub params: &'a Settings,
    /// The route through the map.
    pub route: &'a Route,
    /// The playhead.
    pub now: Time,
}

impl MapView<'_> {
    /// Marks a node's box if the search finds it, and makes `cell` its hit region.
    fn finish_node(&self, scene: &mut Scene, node: &MapNode, rect: Rect, cell: Rect) {
        if self.params.texts.matches_search(node) {
            scene.rect(rect, 5.0, FOUND);
        }
        let symbol =
            if applies(self.params, node) { LAYER_SYMBOL_IDS[node.layer as usize] } else { "gone" };
        let label = node.labelled_statement();
        scene.add_hit(Hit::new(LayersTarget::Node(node.id), label, cell).symbol(symbol));
    }
}

/// Returns the meaning of a node that applies, or else the first assumption that it lacks.
fn status(params: &Settings, node: &MapNode) -> String {
    let unmet = missing(params, node);
    if only_stalls(&unmet) {
        return tr!("Safe, but may stall").to_owned();
    }
    let Some(need) = unmet.iter().find(|need| !need.is_eventual) else {
        return gist(node).to_owned();
    };
    match need.condition {
        Some((Assumption::Asynchrony, true)) => tr!("Only with unbounded delays").to_owned(),
        Some((Assumption::Byzantine, true)) if node.layer != Layer::Limit => {
            tr!("For Byzantine nodes").to_owned()
        }
        Some((Assumption::Byzantine, true)) => tr!("Only with Byzantine nodes").to_owned(),
        Some((Assumption::FaultyBelow(parts), _)) => tr!("If under 1/{parts} fail"),
        _ if node.layer != Layer::Limit => {
            tr!("Needs {assumption}", assumption = translate(need.key))
        }
        _ => tr!("Only with {assumption}", assumption = translate(need.key)),
    }
}

/// Returns the hit region of an assumption, which `key` names.
fn assumption_hit(key: &'static str, is_assumed: bool, rect: Rect) -> Hit {
    let assumption = translate(key);
    let label =
        if is_assumed { tr!("{assumption}: assumed") } else { tr!("{assumption}: not assumed") };
    Hit::pointer_only(LayersTarget::Assumption(key), label, rect)
}

fn edge_style(relation: Relation) -> Style {
    match relation {
        Relation::Forces => Style::stroke(Color::Ink, 2.5),
        Relation::Enables => Style::stroke(Color::Ink, 1.5),
        Relation::Escapes => Style::stroke(Color::Green, 2.5),
        Relation::Classifies => Style::stroke(Color::Ink, 1.5).dotted(),
    }
}

/// Draws a node's box, from off at `level` 0 to on at 1. It is pale unless it `is_chosen`, that is,
/// on the path of the chosen limit. Returns the colour of its text.
fn node_box(scene: &mut Scene, rect: Rect, layer: Layer, level: f32, is_chosen: bool) -> Color {
    let colour = COLOURS[layer as usize];
    // Solid green is too dark for small text.
    let opacity = if is_chosen { [1.0, 0.35, 1.0] } else { [0.12, 0.17, 0.35] }[layer as usize];
    if level < 1.0 {
        scene.rect(rect, 5.0, OFF);
    }
    if level > 0.0 {
        scene.rect(rect, 5.0, faded(Style::fill(colour), level * opacity));
    }
    if level > 0.0 && is_chosen {
        let outline = if layer == Layer::Implementation { Color::Ink } else { colour };
        scene.rect(rect, 5.0, faded(Style::stroke(outline, 1.25), level));
    }
    match level {
        ..0.5 => Color::Muted,
        _ if opacity < 1.0 => Color::Ink,
        _ => tokens::text_on(colour),
    }
}

fn faded(style: Style, opacity: f32) -> Style {
    style.alpha((opacity * 255.0) as u8)
}

/// Frames the box of the node that is selected or narrated.
fn frame(scene: &mut Scene, rect: Rect) {
    scene.rect(rect.inset(-3.0, -3.0), 7.0, Style::stroke(Color::Ink, 1.75));
}

fn phase_box(scene: &mut Scene, phase: Phase) {
    scene.rect(BOX, 4.0, phase.outline());
}

fn button(scene: &mut Scene, cell: Rect, target: LayersTarget<'_>, label: &str) {
    scene.rect(cell.inset(1.0, 2.0), 5.0, Style::stroke(Color::Muted, 1.0));
    scene.fit_text(cell.inset(3.0, 2.0), &[label], SMALL.middle());
    scene.add_hit(Hit::new(target, label, cell));
}
