//! A whole state diagram, with the number of times that a run has entered each state.
//!
//! States lie on a grid of *cells*. Cells 0 to 2 form the upper row, and cells 3 to 5 the lower
//! row. A phone shows the rows as columns.

use super::draw_transition;
use crate::bars;
use crate::parts::text::attributes;
use figure::TextAlternative;
use i18n::tr;
use machine::Time;
use scene::number::duration;
use scene::{Color, Hit, Rect, Scene, Style, targets};

targets! {
    /// The parts of a [`Lifecycle`] that a reader can point at.
    #[derive(Copy)]
    pub enum LifecycleTarget {
        /// A state, by its first cell.
        State(usize) = "state",
        /// An arrow, by the cells of its tail and its tip.
        Transition(usize, usize) = "transition",
    }
}

/// One state of a [`Lifecycle`].
pub struct LifecycleState {
    /// The name of the state.
    pub name: &'static str,
    /// The meaning of the state, in a few words.
    pub meaning: String,
    /// The colour of the state, once the run has entered it.
    pub color: Color,
    /// The first and the last cell of the state's box.
    pub cells: [usize; 2],
    /// The times at which the run has entered the state.
    pub entries: Vec<Time>,
    /// True if the run is in this state now.
    pub is_current: bool,
}

impl LifecycleState {
    /// Returns a long and a short wording of the state's history.
    fn history(&self) -> [String; 2] {
        let (count, last) = (self.entries.len(), self.entries.last());
        let Some(time) = last.map(|at| duration(at.as_us())) else {
            return [tr!("not reached").to_owned(), String::new()];
        };
        if self.is_current {
            return [tr!("now (from {time})"), tr!("current state" => "now").to_owned()];
        }
        [
            tr!("once, at {time}" | "{count} times, last at {time}" % count),
            tr!("{count} time" | "{count} times" % count),
        ]
    }
}

/// The states through which one object of a run passes.
pub struct Lifecycle {
    /// The label of the object.
    pub subject: String,
    /// The states.
    pub states: Vec<LifecycleState>,
    /// The labelled arrows, each from one cell to an adjacent cell.
    pub arrows: Vec<(usize, usize, &'static str)>,
}

impl Lifecycle {
    /// Draws the state diagram into `area`.
    pub fn draw(&self, area: Rect, scene: &mut Scene) {
        let style = bars::label_style(scene);
        let line = style.font.line_height();
        let (head, grid) = area.inset(area.w * 0.015, 6.0).split_top(2.0 * line);
        scene.fit_text(head, &[&self.subject], style.middle().bold());
        let cell = |index: usize| {
            let cell = if area.is_narrow() {
                grid.row(index % 3, 3, 28.0).column(index / 3, 2, 70.0)
            } else {
                grid.column(index % 3, 3, area.w * 0.13).row(index / 3, 2, 48.0)
            };
            cell.centered(cell.w, cell.h.min(7.0 * line))
        };
        for &(from, to, label) in &self.arrows {
            let has_reverse = self.arrows.iter().any(|it| (it.1, it.0) == (from, to));
            let shift = if !has_reverse {
                -1.0
            } else if from < to {
                -6.0
            } else {
                6.0
            };
            let rect = draw_transition(scene, (cell(from), cell(to)), shift, &[label], style);
            let label = tr!("Change of state: {change}", change = label);
            scene.add_hit(Hit::pointer_only(LifecycleTarget::Transition(from, to), label, rect));
        }
        for state in &self.states {
            let rect = cell(state.cells[0]).union(cell(state.cells[1]));
            let (radius, mut style) = (bars::corner_radius(rect), style.middle());
            if state.entries.is_empty() {
                scene.rect(rect, radius, Style::stroke(Color::Gray, 1.25).dashed());
                style = style.muted();
            } else {
                bars::draw_box(scene, rect, state.color);
            }
            let text = rect.centered(rect.w - 8.0, (rect.h - 8.0).min(4.8 * line));
            let (name, rest) = text.split_top(line);
            let (meaning, history) = rest.split_top(rest.h - line);
            scene.fit_text(name, &[state.name], style.bold());
            scene.fit_text(meaning, &[&state.meaning], style);
            if state.is_current {
                scene.rect(rect, radius, Style::stroke(Color::Ink, 3.0));
                scene.rect(history.inset(0.0, -1.0), 6.0, Style::fill(Color::Ink));
                style = style.color(Color::Surface);
            }
            let [long, short] = state.history();
            scene.fit_text(history, &[&long, &short], style);
            let label = attributes(&[state.name, &state.meaning, &long]);
            scene.add_hit(Hit::new(LifecycleTarget::State(state.cells[0]), label, rect));
        }
    }

    /// Returns the states as a table.
    pub fn text_alternative(self) -> TextAlternative {
        let row = |state: LifecycleState| {
            let [history, _] = state.history();
            vec![state.name.to_owned(), state.meaning, history]
        };
        TextAlternative {
            caption: self.subject,
            header: [tr!("state"), tr!("description"), tr!("in this run")]
                .map(str::to_owned)
                .into(),
            rows: self.states.into_iter().map(row).collect(),
        }
    }
}
