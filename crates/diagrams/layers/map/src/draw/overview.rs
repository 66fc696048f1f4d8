//! The panes of the main picture: the assumptions, three *bands* with the chosen limit, its design
//! patterns and their protocols, and the stage. The stage runs the highlighted protocol, and the
//! outcome of each run stays below its protocol.

use super::circuit::{Circuit, PLAIN, wire};
use super::{MapView, OFF, TITLES, assumption_hit, faded, frame, stage, three_layers};
use crate::branch::{Branch, companion, contains};
use crate::demonstration::Demonstration;
use crate::focus::Settings;
use crate::map::{EDGES, Edge, Layer};
use crate::overview::{SWITCHES, switched_limit};
use crate::route::{applies, assumptions};
use figure::Pane;
use figure::panes::{Place, SUMMARY};
use i18n::{tr, translate};
use layers_shared::params::assumption_key;
use layers_shared::target::LayersTarget;
use scene::label::try_fit;
use scene::layout::Span::Share;
use scene::metrics::text_width;
use scene::{Color, Hit, Playback, Point, Rect, Scene, Style};

/// The width of a band's title, and the height of a band that has its title above the boxes.
const TITLE_WIDTH: f32 = 66.0;
const TALL_BAND_MIN: f32 = 70.0;
/// The height of an outcome.
const OUTCOME_HEIGHT: f32 = 16.0;
const LIGHT: Style = Style::stroke(Color::Gray, 1.25);
const HEAVY: Style = Style::stroke(Color::Ink, 2.25);

/// Declares a pane of the map. The workbench and the scripted runs have none.
const fn pane(id: &'static str, label: &'static str, size_min: (f32, f32)) -> Pane {
    Pane { when: Some(("show", "map")), ..Pane::new(id, label, size_min) }
}

const ASSUMPTIONS: Pane = Pane {
    place: Place::Above(28.0),
    group_label: BANDS.label,
    ..pane("assumptions", tr!(const "Assumptions"), (330.0, 52.0))
        .about(tr!(const "Five switches choose the assumptions about the system."))
};

const BANDS: Pane = pane("bands", tr!(const "Layers"), (305.0, 200.0))
    .about(tr!(const "A limit leads to design patterns, and each pattern to a protocol."));

const STAGE: Pane = pane("stage", tr!(const "Example run"), (305.0, 200.0))
    .about(tr!(const "A few nodes run one of the protocols."));

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    ASSUMPTIONS,
    BANDS,
    STAGE,
    Pane {
        is_default: false,
        ..pane(SUMMARY, tr!(const "Summary"), (330.0, 290.0))
            .about(tr!(const "Limits constrain design patterns, which enable protocols."))
    },
];

impl MapView<'_> {
    /// Draws the chosen panes. `earlier` holds the settings before the last change.
    pub fn draw_main(&self, earlier: &Settings, play: Playback<'_>, scene: &mut Scene) {
        let demonstration = self.route.demonstration(self.params);
        let mut circuit = Circuit::new(self, scene);
        (circuit.change, circuit.is_down) = ((earlier, play.glide.change), true);
        // Print cannot play one run after the other.
        let has_all_runs = scene.print && scene.pane(STAGE.id).is_some_and(|it| it.h >= 330.0);
        let acts = match demonstration.act_at(self.now) {
            Some(act) if !has_all_runs => std::slice::from_ref(act),
            _ => &demonstration.acts,
        };
        let mut lit: Vec<_> = acts.iter().flat_map(|act| act.branch).collect();
        lit.extend(demonstration.branches.iter().map(|it| it[0]));
        lit.extend(self.params.texts.node());
        if acts.is_empty() {
            let is_meant =
                |it: &&Branch| contains(it, self.route.nodes[0]) && applies(self.params, it[2]);
            lit.extend(demonstration.branches.iter().find(is_meant).into_iter().flatten());
        }
        circuit.lit = Some(lit);
        let mut switches = Vec::new();
        scene.draw_panes(&mut |pane, scene| {
            if pane.id == ASSUMPTIONS.id {
                let height = if pane.is_band { 28.0 } else { ASSUMPTIONS.size_min.1 };
                let cells = circuit.draw_switches(scene, pane.area.centered(pane.area.w, height));
                // In two rows, the wires of the upper switches would cross the lower ones.
                switches = if pane.is_band { cells } else { Vec::new() };
            } else if pane.id == BANDS.id {
                circuit.draw_bands(scene, demonstration, pane.area);
                circuit.draw_premises(scene, &switches);
            } else if pane.id == SUMMARY {
                let branch = demonstration.act_at(self.now).map(|act| &act.branch);
                three_layers::draw(self.params, branch.or(demonstration.branches.first()), scene);
            } else if acts.is_empty() {
                let text = tr!("No small run fits here. Select a box, and run its example.");
                scene.fit_text(pane.area.inset(24.0, 0.0), &[text], PLAIN.middle().muted());
                scene.add_hit(Hit::pointer_only(LayersTarget::Preview, text, pane.area));
            } else {
                for (row, act) in acts.iter().enumerate() {
                    let room = pane.area.row(row, acts.len(), 10.0);
                    stage::draw(self.params, act, demonstration.time(self.now), room, play, scene);
                }
            }
        });
    }
}

impl Circuit<'_> {
    /// Draws the assumptions in rows at the top of `area`, and returns their cells.
    fn draw_switches(&self, scene: &mut Scene, area: Rect) -> Vec<Rect> {
        let (label, height) = (tr!("Assuming:"), if scene.is_narrow() { 25.0 } else { 28.0 });
        let mut cell = Rect::new(area.x, area.y, text_width(label, PLAIN.font) + 3.0, height);
        scene.fit_text(cell, &[label], PLAIN.muted());
        let mut cells = Vec::new();
        for switch in &SWITCHES {
            let name = translate(switch.names[usize::from(area.w < 790.0)]);
            cell = Rect { x: cell.right(), w: text_width(name, PLAIN.font) + 22.0, ..cell };
            if cell.right() > area.right() {
                (cell.x, cell.y) = (area.x, cell.bottom());
            }
            let assumes = |params: &Settings| params.values.assumes(switch.assumption);
            let (level, pill) = (self.level(0, &assumes), cell.inset(2.5, 2.0));
            scene.rect(pill, pill.h / 2.0, OFF);
            let solid = Style::fill(Color::Ink).outlined(Color::Ink, 1.25);
            scene.rect(pill, pill.h / 2.0, faded(solid, level));
            let ink = if level > 0.5 { Color::Surface } else { Color::Muted };
            scene.text_middle(pill.center(), name, PLAIN.middle().color(ink));
            let key = assumption_key(switch.assumption, true);
            let hit = assumption_hit(key, assumes(self.map.params), cell).symbol("assumed");
            scene.add_hit(Hit { focusable: true, ..hit });
            cells.push(cell);
        }
        cells
    }

    /// Draws a wire to each limit that applies from the assumptions that it needs.
    fn draw_premises(&self, scene: &mut Scene, cells: &[Rect]) {
        let params = self.map.params;
        let limits = self.boxes.iter().filter(|(node, _)| node.layer == Layer::Limit);
        for (limit, rect) in limits.filter(|(node, _)| applies(params, node)) {
            let needs = assumptions(params, limit);
            for (switch, cell) in SWITCHES.iter().zip(cells) {
                if needs.iter().any(|need| need.condition == Some((switch.assumption, true))) {
                    let from = Point::new(cell.center().x, cell.bottom() - 2.0);
                    let tip = rect.inset(rect.w / 5.0, 0.0).nearest(from);
                    wire(
                        scene,
                        [from, tip],
                        true,
                        (if limit.id == self.limit.id { HEAVY } else { LIGHT }, 1.0),
                    );
                }
            }
        }
    }

    fn draw_bands(&mut self, scene: &mut Scene, demonstration: &Demonstration, area: Rect) {
        let titles =
            [0, 1, 2].map(|layer| self.add_band(scene, &demonstration.branches, layer, area));
        let is_shown = |edge: &&Edge| {
            demonstration
                .branches
                .iter()
                .any(|it| contains(it, edge.from()) && contains(it, edge.to()))
        };
        let edges: Vec<_> = EDGES.iter().filter(is_shown).collect();
        self.companion = demonstration.branches.iter().find_map(|it| Some((it[2], companion(it)?)));
        self.add_folded_hits(scene, &edges, titles);
        let buttons = [
            (LayersTarget::Applicable(0), tr!("limits that apply")),
            (LayersTarget::Applicable(1), tr!("usable design patterns")),
            (LayersTarget::More(self.limit.id), tr!("All protocols for this limit")),
        ];
        for ((target, label), rect) in buttons.into_iter().zip(titles) {
            // A crowded band has no room for its title.
            scene
                .add_hit(Hit { focusable: rect.w >= TITLE_WIDTH, ..Hit::new(target, label, rect) });
        }
        self.draw_edges(scene, &edges, &|edge| {
            if self.is_highlighted(edge.to()) { HEAVY } else { LIGHT }
        });
        for &(node, rect) in &self.boxes {
            scene.rect(rect, 5.0, Style::fill(Color::Surface));
            self.draw_node(scene, node, rect);
        }
        for act in demonstration.ended_acts(self.map.now) {
            let Some(rect) = self.box_of(act.branch[2]) else {
                continue;
            };
            let (text, color) = &act.preview.outcome;
            let room = Rect { y: rect.bottom(), h: area.bottom() - rect.bottom(), ..rect };
            let style = if rect.w < 150.0 { PLAIN.bold() } else { self.name };
            let brief = if act.preview.written.is_some() { "" } else { tr!("done") };
            scene.fit_text(room.inset(-4.0, 0.0), &[text, brief], style.middle().color(*color));
        }
        let narrated = demonstration.node_at(self.map.now).filter(|_| !scene.print);
        if let Some(rect) = narrated.or(self.map.params.texts.node()).and_then(|it| self.box_of(it))
        {
            frame(scene, rect);
        }
    }

    /// Draws the background and the title of a layer, and places its boxes. Returns the title's room.
    fn add_band(&mut self, scene: &mut Scene, all: &[Branch], layer: usize, area: Rect) -> Rect {
        let band = area.split_top(area.h - OUTCOME_HEIGHT).0.row(layer, 3, 3.0);
        let h = band.h + if layer == 2 { OUTCOME_HEIGHT } else { 0.0 };
        scene.rect(Rect { h, ..band }, 6.0, Style::fill(Color::Gray).alpha(20));
        let inner = band.inset(6.0, 3.0);
        let (title, row) = if band.h >= TALL_BAND_MIN {
            let (top, rest) = inner.split_top(20.0);
            (Rect { w: TITLE_WIDTH, ..top }, rest.centered(rest.w, (rest.h - 8.0).min(68.0)))
        } else {
            inner.split_left(if all.len() > 2 { 1.0 } else { TITLE_WIDTH })
        };
        let (at, style) = (Point::new(title.x, title.center().y), PLAIN.muted());
        try_fit(scene, title, at, &[translate(TITLES[layer])], style);
        let gap = if self.is_either_or() { 26.0 } else { 6.0 };
        for (column, branch) in all.iter().enumerate() {
            let cell = row.column(column, all.len(), gap);
            match self.boxes.last_mut() {
                Some((node, rect)) if node.id == branch[layer].id => *rect = rect.union(cell),
                _ => self.boxes.push((branch[layer], cell)),
            }
        }
        // The caption names a limit that an assumption has switched, even if it has no branch.
        if let ([(_, own)], Some((other, _))) =
            (&mut self.boxes[..], switched_limit(self.map.params, self.limit))
        {
            let [left, right] = row.columns([Share(1.8), Share(1.0)], 8.0);
            *own = left;
            self.boxes.push((other, right));
        }
        title
    }
}
