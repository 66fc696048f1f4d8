//! The main picture: three *bands*, with limits, their design patterns and their protocols.
//!
//! Playback follows the chosen limit down its wires, and runs each protocol below that protocol's
//! box. The neighbours stay pale, and show that other limits have the same three layers.

use super::circuit::{Circuit, PLAIN};
use super::grid::Grid;
use super::{COLOURS, MapView, TITLES, assumption_hit, frame, stage, three_layers};
use crate::branch::{companion, contains};
use crate::demonstration::{Act, Demonstration};
use crate::focus::Settings;
use crate::map::{EDGES, Edge};
use crate::route::assumptions;
use diagram_kit::summary::{CORNER_RADIUS, draw_arrow};
use figure::Pane;
use figure::panes::{RetiredPane, SUMMARY};
use i18n::{tr, translate};
use layers_shared::target::LayersTarget;
use scene::{Anchor, Color, Hit, Playback, Point, Rect, Scene, Style};

const LIGHT: Style = Style::stroke(Color::Gray, 1.25);
const HEAVY: Style = Style::stroke(Color::Ink, 2.25);
const PAPER: Style = Style::fill(Color::Surface);
const RELATIONS: &str = tr!(const "Limits constrain design patterns, which enable protocols.");

/// Declares a pane of the map. The workbench and the scripted runs have none.
const fn pane(id: &'static str, label: &'static str) -> Pane {
    Pane { when: Some(("show", "map")), ..Pane::new(id, label, (330.0, 290.0)) }
}

const BANDS: Pane = pane("bands", tr!(const "Layers")).about(tr!(
    const "Limits lead to design patterns, and patterns to protocols. A few nodes run the \
           protocols of the chosen limit."
));

/// The panes, in the order of their tabs.
pub const PANES: &[Pane] = &[
    BANDS,
    Pane {
        is_default: false,
        controls: &["from", "loss"],
        moves: false,
        ..pane(SUMMARY, tr!(const "Summary")).about(RELATIONS)
    },
];

/// The ids of the deleted panes, with their successors.
pub const RETIRED_PANES: &[RetiredPane] = &[("assumptions", &[BANDS.id]), ("stage", &[BANDS.id])];

impl MapView<'_> {
    /// Draws the chosen panes. `earlier` holds the settings before the last change.
    pub fn draw_main(&self, earlier: &Settings, play: Playback<'_>, scene: &mut Scene) {
        let demonstration = self.route.demonstration(self.params);
        scene.draw_panes(&mut |pane, scene| {
            if pane.id == SUMMARY {
                return three_layers::draw(self.params, demonstration, scene);
            }
            let grid = Grid::new(demonstration, pane.area);
            let mut circuit = Circuit::new(self, scene);
            circuit.change = (earlier, play.glide.change);
            circuit.add_grid(&grid, demonstration);
            circuit.draw_bands(&grid, scene);
            circuit.draw_wires(&grid, demonstration, scene);
            for act in &demonstration.acts {
                circuit.draw_act(&grid, (demonstration, act), play, scene);
            }
            circuit.draw_boxes(demonstration, scene);
        });
    }
}

impl Circuit<'_> {
    /// Takes the boxes of a grid, and lights the nodes that playback has reached.
    fn add_grid(&mut self, grid: &Grid, demonstration: &Demonstration) {
        let mut lit: Vec<_> = demonstration.branches.iter().map(|it| it[0]).collect();
        lit.extend(self.map.params.texts.node());
        for branch in &demonstration.followed {
            let progress = demonstration.progress(branch, self.map.now);
            lit.extend((1..3).filter(|it| progress[it - 1] >= 1.0).map(|it| branch[it]));
        }
        (self.lit, self.is_down) = (Some(lit), true);
        self.boxes.clone_from(&grid.boxes);
        self.companion = demonstration.branches.iter().find_map(|it| Some((it[2], companion(it)?)));
        // A run shows the meaning of its pattern and its protocol.
        self.terse = demonstration.neighbours.concat();
        self.terse.extend(demonstration.acts.iter().flat_map(|act| &act.branch[1..]));
    }

    /// Draws the bands with their titles, and the relation between each band and the next.
    fn draw_bands(&self, grid: &Grid, scene: &mut Scene) {
        let relations = [tr!("limits and patterns" => "force"), tr!("implemented by")];
        for (layer, (band, title)) in grid.bands.iter().zip(grid.titles).enumerate() {
            scene.rect(
                *band,
                CORNER_RADIUS,
                Style::fill(COLOURS[layer]).alpha([22, 26, 44][layer]),
            );
            let style = if grid.has_margin { scene.typography().heading } else { PLAIN.muted() };
            scene.fit_text(title, &[translate(TITLES[layer])], style.anchor(Anchor::Start));
            if let Some(next) = grid.bands.get(layer + 1).filter(|_| grid.has_margin) {
                let gap = Rect { y: band.bottom(), h: next.y - band.bottom(), ..title };
                let [tail, tip] =
                    [gap.y + 3.0, gap.bottom() - 3.0].map(|y| Point::new(gap.x + 4.0, y));
                draw_arrow(scene, tail, tip);
                let target = LayersTarget::Applicable(layer + 1);
                scene.add_hit(Hit::pointer_only(target, translate(RELATIONS), gap));
                scene.fit_text(
                    Rect { x: gap.x + 16.0, w: gap.w + 24.0, ..gap },
                    &[relations[layer]],
                    PLAIN,
                );
            }
        }
    }

    /// Draws the wires, and a dot on each wire that playback is following.
    fn draw_wires(&self, grid: &Grid, demonstration: &Demonstration, scene: &mut Scene) {
        let is_shown = |edge: &&Edge| {
            grid.columns.iter().any(|it| contains(it, edge.from()) && contains(it, edge.to()))
        };
        let edges: Vec<_> = EDGES.iter().filter(is_shown).collect();
        self.add_folded_hits(scene, &edges, grid.titles);
        let buttons = [
            (LayersTarget::Applicable(0), tr!("limits that apply")),
            (LayersTarget::Applicable(1), tr!("usable design patterns")),
            (LayersTarget::More(self.limit.id), tr!("All protocols for this limit")),
        ];
        for ((target, label), rect) in buttons.into_iter().zip(grid.titles) {
            scene.add_hit(Hit::new(target, label, rect));
        }
        self.draw_edges(scene, &edges, &|edge| {
            if self.is_highlighted(edge.to()) { HEAVY } else { LIGHT }
        });
        for branch in &demonstration.followed {
            let progress = demonstration.progress(branch, self.map.now);
            for (nodes, share) in branch.array_windows().zip(progress) {
                if let [Some(from), Some(to)] = nodes.map(|node| self.box_of(node))
                    && share > 0.0
                    && share < 1.0
                {
                    let [start, tip] = self.wire_ends(from, to);
                    scene.line(start, start.lerp(tip, share), HEAVY);
                    scene.circle(start.lerp(tip, share), 5.0, Style::fill(Color::Ink));
                }
            }
        }
    }

    /// Draws a run on a card below its protocol. Runs that share a card take turns on it, and
    /// leave their outcomes below their protocols.
    fn draw_act(
        &self,
        grid: &Grid,
        (demonstration, act): (&Demonstration, &Act),
        play: Playback<'_>,
        scene: &mut Scene,
    ) {
        let Some(rect) = self.box_of(act.branch[2]) else { return };
        let (params, now) = (self.map.params, demonstration.time(self.map.now));
        let is_current = demonstration.act_at(self.map.now).is_some_and(|it| std::ptr::eq(it, act));
        let card = grid.card(rect);
        if is_current || !grid.shares_card {
            scene.rect(card, 6.0, PAPER);
            scene.rect(Rect { h: card.y + 12.0 - rect.y, ..rect }, 6.0, PAPER);
            stage::draw(params, act, now, card.inset(4.0, 2.0), is_current.then_some(play), scene);
        }
        if grid.shares_card && act.preview.sketch.end <= now {
            let (text, color) = &act.preview.outcome;
            let room = Rect { y: rect.bottom(), h: card.y - rect.bottom(), ..rect };
            let brief = if act.preview.is_store { "" } else { tr!("done") };
            scene.fit_text(
                room.inset(-6.0, 0.0),
                &[text, brief],
                PLAIN.bold().middle().color(*color),
            );
        }
    }

    /// Draws the nodes. A highlight of one of the chosen limit's assumptions frames its box, which
    /// hides that region from the pointer.
    fn draw_boxes(&self, demonstration: &Demonstration, scene: &mut Scene) {
        let params = self.map.params;
        if let Some(rect) = self.box_of(self.limit) {
            for need in assumptions(params, self.limit) {
                scene.add_hit(assumption_hit(need.key, need.is_met, rect));
            }
        }
        for &(node, rect) in &self.boxes {
            scene.rect(rect, 5.0, PAPER);
            self.draw_node(scene, node, rect);
        }
        let narrated = demonstration.node_at(self.map.now).filter(|_| !scene.print);
        if let Some(rect) = narrated.or(params.texts.node()).and_then(|it| self.box_of(it)) {
            frame(scene, rect);
        }
    }
}
