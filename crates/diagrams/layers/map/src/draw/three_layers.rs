//! The summary: three bands that list their items. Lines join the chosen limit to its patterns and
//! their implementations.

use super::COLOURS;
use crate::demonstration::Demonstration;
use crate::focus::Settings;
use crate::latency_choice::wording;
use crate::map::MapNode;
use crate::path::is_unneeded;
use crate::route::{applies, listed, missing};
use crate::summary::title;
use diagram_kit::summary::{
    self, draw_arrow, draw_box, draw_label, draw_name_and_note, outline_choice,
};
use figure::panes::Label;
use i18n::tr;
use layers_shared::target::LayersTarget;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The labels that an author can rename. Each band has its name, its note, its items, and the arrow
/// below it.
pub const LABELS: &[Label] = &[
    Label { id: "limits", text: tr!(const "Limits") },
    Label { id: "limit-note", text: tr!(const "within their models") },
    Label {
        id: "limit-examples",
        text: tr!(const "No global “now”|Slow looks like crashed|Speed of light|FLP|CAP|PACELC"),
    },
    Label { id: "constrains", text: tr!(const "constrain") },
    Label { id: "patterns", text: tr!(const "Design patterns") },
    Label { id: "pattern-note", text: tr!(const "your choices") },
    Label {
        id: "pattern-examples",
        text: tr!(const "Degrade openly|Timeouts|Majorities|Leases|Stay consistent (CP)|Stay available (AP)"),
    },
    Label { id: "enables", text: tr!(const "enable") },
    Label { id: "protocols", text: tr!(const "Implementation") },
    Label { id: "protocol-note", text: tr!(const "replaceable") },
    Label {
        id: "protocol-examples",
        text: tr!(const "Vector clocks|Circuit breakers|CRDTs|Paxos|Raft|Dynamo"),
    },
    LIFTED,
];
const LIFTED: Label =
    Label { id: "lifted", text: tr!(const "The chosen limit does not apply. Missing assumption") };

/// The words that name a node in an item, apart from its id.
const ALIASES: [(&str, &str); 6] = [
    ("silence", "slow"),
    ("refuse", "cp"),
    ("answer", "ap"),
    ("majorities", "majority"),
    ("data", "crdts"),
    ("clocks", "vector"),
];

/// The smallest width at which a band has all its items in one row.
const WIDE: f32 = 600.0;
const SMALL: TextStyle = TextStyle::new(13.0);

/// An item's text, and the joined nodes that it names.
type Item = (String, Vec<&'static MapNode>);
type Boxes = Vec<(&'static MapNode, Rect)>;

/// Returns a band's items. A built-in list makes room for the joined `nodes` that it lacks.
fn items(label: &Label, nodes: &[&'static MapNode], scene: &Scene) -> Vec<Item> {
    let mut items = Vec::from_iter(label.items(scene).into_iter().map(|it| (it, Vec::new())));
    let own = label.renamed(scene);
    // A translated list has the order of the English one.
    let list = own.unwrap_or(label.text).to_lowercase();
    let position = |node: &MapNode| {
        let names = |word: &str| word == node.id || ALIASES.contains(&(node.id, word));
        let mut texts = list.split('|').filter(|it| !it.trim().is_empty()).take(items.len());
        texts.position(|it| it.split(|it: char| !it.is_alphanumeric()).any(names))
    };
    let positions = Vec::from_iter(nodes.iter().map(|it| position(it)));
    let mut free = (0..items.len()).filter(|it| own.is_none() && !positions.contains(&Some(*it)));
    for (node, position) in nodes.iter().zip(&positions) {
        if let Some(index) = position.or_else(|| free.next()) {
            items[index].1.push(*node);
            if position.is_none() || own.is_none() && wording(node).is_some() {
                title(node).clone_into(&mut items[index].0);
            }
        }
    }
    items
}

/// Draws the summary into the present pane.
pub fn draw(params: &Settings, demonstration: &Demonstration, scene: &mut Scene) {
    let (mut area, limit) = (summary::area(scene), demonstration.branches[0][0]);
    let is_live = |it: &&[&MapNode; 3]| {
        it[0].id == limit.id
            && applies(params, it[1])
            && applies(params, it[2])
            && !is_unneeded(params, limit, it[1])
    };
    let count_max = if area.w < WIDE { 2 } else { usize::MAX };
    let branches = Vec::from_iter(demonstration.followed.iter().filter(is_live).take(count_max));
    if scene.marks_choice && !applies(params, limit) && !LIFTED.is_hidden(scene) {
        let (label, value) = (LIFTED.shown(scene), listed(&missing(params, limit)));
        let (line, style) = (tr!("{label}: {value}"), scene.typography().label);
        let (rest, room) = area.split_top(area.h - style.font.wrapped_height(&line, area.w) - 4.0);
        scene.fit_text(room, &[&line], style);
        area = rest;
    }
    let gap = Fixed(if area.w < WIDE { 20.0 } else { 30.0 });
    let rows = area.rows([Share(1.0), gap, Share(1.0), gap, Share(1.0)], 0.0);
    let mut boxes = Vec::new();
    for (layer, labels) in LABELS.chunks(4).enumerate() {
        let mut nodes =
            if layer == 0 { vec![limit] } else { branches.iter().map(|it| it[layer]).collect() };
        nodes.dedup_by_key(|it| it.id);
        nodes.retain(|_| scene.marks_choice);
        // Yellow needs a second coat, or the items' white boxes would vanish in it.
        (0..=layer / 2).for_each(|_| draw_box(scene, rows[2 * layer], COLOURS[layer]));
        let mut items = items(&labels[2], &nodes, scene);
        if area.w < WIDE {
            // The joined items follow the order of their branches, so that no lines cross.
            let branch = |node: &&MapNode| nodes.iter().position(|it| it.id == node.id);
            machine::sort_by_key(&mut items, |it| it.1.first().and_then(branch));
        }
        boxes.extend(draw_band(labels, items, rows[2 * layer], scene));
        if let Some(gap) = rows.get(2 * layer + 1) {
            let [tail, tip] = [gap.y, gap.bottom()].map(|y| Point::new(gap.x + 24.0, y));
            draw_arrow(scene, tail, tip);
            let style = scene.typography().label.anchor(Anchor::Start);
            draw_label(scene, Rect { x: tip.x + 10.0, w: 124.0, ..*gap }, (&labels[3], &[]), style);
        }
    }
    let box_of = |node: &MapNode| boxes.iter().find(|it| it.0.id == node.id).map(|it| it.1);
    for nodes in branches.iter().flat_map(|it| it.array_windows()) {
        if let [Some(upper), Some(lower)] = nodes.map(box_of) {
            let [from, to] = [(upper, upper.bottom()), (lower, lower.y)]
                .map(|(it, y)| Point::new(it.center().x, y));
            let [a, b] = [from.x, to.x].map(|x| Point::new(x, f32::midpoint(from.y, to.y)));
            scene.path().move_to(from).cubic_to(a, b, to).draw(Style::stroke(Color::Ink, 2.0));
        }
    }
    for (node, rect) in boxes {
        match node.id == limit.id {
            true => outline_choice(scene, rect, 6.0),
            false => scene.rect(rect, 6.0, Style::stroke(Color::Ink, 1.25)),
        }
        scene.add_hit(Hit::pointer_only(LayersTarget::Node(node.id), title(node), rect));
    }
}

/// Draws a band's name and items, and returns the box of each joined node.
fn draw_band(labels: &[Label], mut items: Vec<Item>, band: Rect, scene: &mut Scene) -> Boxes {
    let mut room = band.inset(8.0, 5.0);
    if band.w >= WIDE || items.is_empty() {
        let (name, rest) = room.split_left(if items.is_empty() { room.w } else { 152.0 });
        draw_name_and_note(scene, Rect { w: name.w - 6.0, ..name }, &labels[0], &labels[1]);
        room = rest.inset(0.0, band.h * 0.08);
    } else {
        let plain = Vec::from_iter(items.extract_if(.., |it| it.1.is_empty()).map(|it| it.0));
        let (heading, rest) = room.split_top(17.0);
        let (heading, text) =
            (heading.split_left(room.w - 110.0 * items.len().min(1) as f32).0, scene.typography());
        let name =
            draw_label(scene, heading, (&labels[0], &[]), text.heading.anchor(Anchor::Start));
        draw_label(scene, heading.split_left(name.w + 6.0).1, (&labels[1], &[]), SMALL.muted());
        let (list, right) = rest.split_left(room.w - 74.0 * items.len() as f32);
        draw_list(&plain, list, scene);
        room = right.inset(0.0, 4.0);
    }
    let mut boxes = Vec::new();
    for (index, (text, nodes)) in items.iter().enumerate() {
        let rect = room.column(index, items.len(), 5.0);
        draw_item(text, rect, scene);
        boxes.extend(nodes.iter().map(|it| (*it, rect)));
    }
    boxes
}

fn draw_item(text: &str, rect: Rect, scene: &mut Scene) {
    scene.rect(rect, 6.0, Style::fill(Color::Surface));
    scene.fit_text(rect.inset(if rect.w > 80.0 { 4.0 } else { 1.0 }, 0.0), &[text], SMALL.middle());
}

/// Draws items in rows of small boxes, or as running text if `room` is too low for those.
fn draw_list(items: &[String], room: Rect, scene: &mut Scene) {
    let (mut x, mut rows, mut places) = (room.w, 0, Vec::new());
    for w in items.iter().map(|it| (text_width(it, SMALL.font) + 10.0).min(room.w - 4.0)) {
        if x + w > room.w - 4.0 {
            (x, rows) = (0.0, rows + 1);
        }
        places.push((room.x + x, w, rows - 1));
        x += w + 4.0;
    }
    if room.h < 17.0 * rows as f32 {
        scene.fit_text(room, &[&items.join(" • ")], SMALL);
        return;
    }
    let room = room.centered(room.w, 27.0 * rows as f32);
    for (text, (x, w, row)) in items.iter().zip(places) {
        draw_item(text, Rect { x, w, ..room.row(row, rows, 3.0) }, scene);
    }
}
