//! The main picture: a circuit in which the assumptions are switches. They turn limits, design
//! patterns and protocols on and off. The path of the chosen limit stands out. A narrow picture has
//! only one other limit, and continues that path downwards.

use super::circuit::{Circuit, PLAIN, wire};
use super::{MapView, OFF, TITLES, assumption_hit, faded, frame};
use crate::focus::Settings;
use crate::map::{Layer, MapNode};
use crate::overview::{Overview, SWITCHES, Switch, switched_limit};
use crate::route::{applies, assumptions};
use i18n::{tr, translate};
use layers_shared::params::assumption_key;

use layers_shared::target::LayersTarget;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The height that a node needs at least, with the gap to the next.
const ROW_MIN: f32 = 44.0;
/// The room below the switches for the note that invites the first click.
const NOTE_HEIGHT: f32 = 24.0;
/// The size of a switch.
const SWITCH_WIDTH: f32 = 48.0;
const SWITCH_HEIGHT: f32 = 20.0;

impl MapView<'_> {
    /// Draws the map of the main picture. `earlier` holds the settings before the last change.
    pub fn draw_overview<'a>(&'a self, earlier: &'a Settings, scene: &mut Scene) -> Circuit<'a> {
        let mut circuit =
            Circuit { change: (earlier, scene.glide.change), ..Circuit::new(self, scene) };
        let area = scene.bounds().inset((scene.width * 0.016).max(6.0), 6.0);
        let [titles, body] = area.rows([Fixed(20.0), Share(1.0)], 3.0);
        let current = self.route.nodes[self.route.step_at(self.now)];
        let rows_max = if scene.is_narrow() { 0 } else { (body.h / ROW_MIN) as usize };
        let overview = Overview::new(self.params, current, rows_max);
        let title_room = |column: Rect| Rect { y: titles.y, h: titles.h, ..column };
        let style = TextStyle::new(circuit.name.font.size.min(14.0)).muted().middle();
        let (switches, more) = if scene.is_narrow() {
            let (top, rest) = body.split_top((body.h * 0.43).max(120.0));
            let [switches, limits] = top.columns([Share(1.13), Share(1.0)], 26.0);
            scene.fit_text(title_room(limits), &[translate(TITLES[0])], style);
            circuit.add_column(&[circuit.other_limit(&overview), circuit.limit], limits);
            circuit.add_rows(scene, &overview, rest);
            let y = circuit.boxes.last().map_or(rest.y, |(_, rect)| rect.y);
            (switches, Rect::new(rest.x, y - 24.0, 64.0, 24.0))
        } else {
            let shares =
                if scene.width < 670.0 { [1.2, 1.03, 1.05, 0.85] } else { [1.12, 1.12, 1.0, 1.0] };
            let [switches, columns @ ..] = body.columns(shares.map(Share), scene.width * 0.045);
            for ((nodes, column), title) in overview.columns.iter().zip(columns).zip(TITLES) {
                scene.fit_text(title_room(column), &[translate(title)], style);
                circuit.add_column(nodes, column);
            }
            (switches.split_top(switches.h - NOTE_HEIGHT).0, title_room(columns[2]))
        };
        scene.fit_text(title_room(switches), &[tr!("Assumptions")], style);
        let target = LayersTarget::More(circuit.limit.id);
        scene.add_hit(Hit::new(target, tr!("All protocols for this limit"), more));
        for (row, switch) in SWITCHES.iter().enumerate() {
            circuit.draw_switch(scene, switch, switches.row(row, SWITCHES.len(), 0.0));
        }
        circuit.draw_edges(scene, &overview, &|edge| circuit.wire_style(edge.from()));
        for &(node, rect) in &circuit.boxes {
            circuit.draw_node(scene, node, rect);
        }
        circuit.draw_playhead(scene);
        circuit
    }
}

impl Circuit<'_> {
    /// Returns the limit to show beside the chosen one: the one in the caption, or else the first.
    fn other_limit(&self, overview: &Overview) -> &'static MapNode {
        let first = overview.columns[0].iter().copied().find(|limit| limit.id != self.limit.id);
        switched_limit(self.map.params, self.limit)
            .map(|(limit, _)| limit)
            .or(first)
            .unwrap_or(self.limit)
    }

    /// Returns the style of a node's wires, which are heavy on the path of the chosen limit.
    fn wire_style(&self, node: &MapNode) -> Style {
        if self.is_highlighted(node) {
            Style::stroke(Token::Ink, 2.25)
        } else {
            Style::stroke(Token::Gray, 1.25)
        }
    }

    /// Draws an assumption with its switch, and its lines to the limits that depend on it.
    fn draw_switch(&self, scene: &mut Scene, switch: &Switch, cell: Rect) {
        let assumes = |params: &Settings| params.values.assumes(switch.assumption);
        let (level, cell) = (self.level(0, &assumes), cell.centered(cell.w, 48.0));
        let (key, start) =
            (assumption_key(switch.assumption, true), Point::new(cell.right(), cell.center().y));
        for &(limit, rect) in self.boxes.iter().filter(|(node, _)| node.layer == Layer::Limit) {
            let needs = assumptions(self.map.params, limit);
            if needs.iter().filter_map(|need| need.condition).any(|it| it.0 == switch.assumption) {
                let line =
                    (self.wire_style(limit), self.level(0, &|params| applies(params, limit)));
                // Each line has its own input, on the side from which it comes.
                let input =
                    ((start.y - rect.center().y) * 0.22).max(-rect.h * 0.4).min(rect.h * 0.4);
                wire(scene, [start, Point::new(rect.x, rect.center().y + input)], false, line);
            }
        }
        let [words, track] = cell.columns([Share(1.0), Fixed(SWITCH_WIDTH)], 4.0);
        let style = PLAIN.token(if level > 0.5 { Token::Ink } else { Token::Muted });
        if scene.is_narrow() {
            scene.fit_text(words, &switch.names.map(translate), style);
        } else {
            let term = switch.term.filter(|_| scene.width > 800.0).map_or("", translate);
            self.draw_words(scene, words, (&switch.names.map(translate), term), style);
        }
        let track = track.centered(SWITCH_WIDTH, SWITCH_HEIGHT);
        scene.rect(track, track.h / 2.0, OFF);
        scene.rect(
            track,
            track.h / 2.0,
            faded(Style::fill(Token::Ink).outlined(Token::Ink, 1.25), level),
        );
        let (answer, ink) =
            if level > 0.5 { (tr!("yes"), Token::Surface) } else { (tr!("no"), Token::Muted) };
        // A printed switch has no knob, because it cannot be moved.
        let travel = if scene.print { 0.0 } else { (track.w - track.h) * (level - 0.5) };
        scene.text_middle(
            track.center().offset(-travel * 0.55, 0.0),
            answer,
            PLAIN.middle().token(ink),
        );
        if !scene.print {
            scene.circle(track.center().offset(travel, 0.0), 6.5, Style::fill(ink));
        }
        let hit = assumption_hit(key, assumes(self.map.params), cell).symbol("assumed");
        scene.add_hit(Hit { focusable: true, ..hit });
    }

    /// Frames the node that is selected or narrated. The frame glides from node to node, and fades
    /// at the end of the route.
    fn draw_playhead(&self, scene: &mut Scene) {
        let (route, lag) = (self.map.route, scene.glide.steps);
        let step = route.step_at(self.map.now);
        let Some(to) = self.box_of(route.nodes[step]) else { return };
        let previous = route.nodes.get(step.saturating_add_signed(-lag.signum() as isize));
        let from = previous.and_then(|node| self.box_of(node)).unwrap_or(to);
        let mix = |to: f32, from: f32| to + (from - to) * lag.abs();
        let middle = to.center().lerp(from.center(), lag.abs());
        let rect = Rect::around(middle, mix(to.w, from.w) / 2.0, mix(to.h, from.h) / 2.0);
        let is_over = step + 1 == route.nodes.len() && self.map.params.texts.node().is_none();
        let opacity = if is_over { lag.max(0.0) } else { 1.0 };
        if opacity > 0.0 && !(scene.print && self.map.params.texts.node().is_none()) {
            frame(scene, rect, opacity);
        }
    }
}
