//! Draws a step of the proof: its situation at the top, and one column for each of its two runs.

use super::{COMPARED, PIVOT, Proof, STARTS, Step};
use crate::target::BivalenceTarget;
use crate::voters::state::{self, State};
use diagram_kit::agreement::notation::bit;
use diagram_kit::cast::Fill;
use diagram_kit::parts::text::series;
use diagram_kit::state_diagram::draw_arrow;
use diagram_kit::voters;
use diagram_kit::voters::glyph::{self, Row};
use figure::names::node::marked;
use i18n::tr;
use protocols::consensus::voters::VOTERS;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};

/// The largest size of the drawing.
const SIZE_MAX: (f32, f32) = (640.0, 400.0);
/// The height of a line of text, and the radius of a vote.
const LINE: f32 = 18.0;
const RADIUS: f32 = 11.0;
const ROW: f32 = 2.0 * RADIUS + 6.0;
const TEXT: TextStyle = TextStyle::new(14.0).middle();

impl Proof {
    /// Draws the step into the whole scene.
    pub fn draw(&self, scene: &mut Scene) {
        let height = if self.step == Step::Moments { 290.0 } else { SIZE_MAX.1 };
        let area = scene.bounds().inset(6.0, 4.0).centered(SIZE_MAX.0, height);
        let top_height = if self.step == Step::Starts {
            2.0 * LINE + ROW + 10.0
        } else {
            2.0 * LINE + ROW + 4.0
        };
        let rest = if self.step == Step::Moments { Fixed(0.0) } else { Share(1.0) };
        let heard_height = if self.step == Step::Moments { 0.0 } else { 2.0 * LINE + ROW };
        let [top, fork, states, names, silence, heard] = area.rows(
            [
                Fixed(top_height),
                Share(1.1),
                Fixed(ROW),
                Fixed(LINE + 2.0),
                rest,
                Fixed(heard_height),
            ],
            0.0,
        );
        let tails = if self.step == Step::Starts {
            draw_starts(scene, top)
        } else {
            self.draw_pivot(scene, top)
        };
        for (run, tail) in tails.into_iter().enumerate() {
            let cell = |row: Rect| row.column(run, 2, 24.0);
            // The arrow keeps clear of the pivot's letter.
            let shift =
                if self.step == Step::Moments { 0.0 } else { [3.4 * RADIUS, -2.0 * RADIUS][run] };
            let tip = Point::new(cell(states).center().x + shift, states.y);
            draw_arrow(scene, &[tail, tip], Color::Muted);
            if self.step != Step::Starts {
                let (left, right) = cell(fork).split_left(tail.lerp(tip, 0.45).x - cell(fork).x);
                let (room, style) = if run == 0 {
                    (left, TEXT.end())
                } else {
                    (right, TEXT.anchor(scene::Anchor::Start))
                };
                scene.fit_text(
                    room.inset(10.0, 0.0).split_top(fork.h * 0.7).0,
                    &[&self.title(run)],
                    style.bold(),
                );
            }
            self.draw_state(scene, run, (cell(states), cell(names)));
            if self.step != Step::Moments {
                self.draw_silence(scene, run, (cell(silence), cell(heard)));
            }
        }
        if self.step != Step::Moments {
            let sign = if self.alike.len() == VOTERS - 1 { "=" } else { "≠" };
            let at = Point::new(area.center().x, heard.y + LINE + ROW / 2.0);
            scene.text_middle(at, sign, TextStyle::new(24.0).bold().middle());
        }
    }

    /// Draws the moment at which only the pivot has not finished. Returns the tails of the two arrows.
    fn draw_pivot(&self, scene: &mut Scene, area: Rect) -> [Point; 2] {
        let [titles, letters, row] = area.rows([Fixed(LINE), Fixed(LINE), Share(1.0)], 0.0);
        let cell = |rect: Rect, index| {
            rect.centered(420.0, rect.h).columns([Share(1.1), Share(0.95), Share(0.8)], 4.0)[index]
        };
        let (name, (heard, waiting), votes) =
            (marked(PIVOT), Self::pivots_votes(), self.state(0).votes);
        let texts =
            [tr!("Next votes").to_owned(), tr!("{name} has heard"), tr!("Waiting").to_owned()];
        for (index, text) in texts.iter().enumerate() {
            scene.fit_text(cell(titles, index), &[text], TEXT);
        }
        let state = Row::new(cell(row, 0).center(), VOTERS, RADIUS);
        state.draw_outline(scene, state::color(self.valency_before()), 2.0);
        for voter in voters::all() {
            let at = state.slot(voter.index());
            scene.text_middle(
                Point::new(at.x, letters.center().y),
                voter.to_string(),
                TEXT.muted(),
            );
            match votes[voter.index()].filter(|_| voter != PIVOT) {
                Some(value) => glyph::vote(scene, at, RADIUS, (value, Fill::Pale)),
                None => scene.text_middle(at, "?", TEXT.bold()),
            }
        }
        let inbox = Row::new(cell(row, 1).center(), 3, RADIUS);
        inbox.draw_slots(scene);
        for (index, value) in heard.into_iter().enumerate() {
            glyph::vote(scene, inbox.slot(index), RADIUS, (value, Fill::Pale));
        }
        for ((letter, value), side) in ["m", "k"].into_iter().zip(waiting).zip([-1.0, 1.0]) {
            let at = cell(row, 2).center().offset(side * (RADIUS + 5.0), 0.0);
            scene.text_middle(Point::new(at.x, letters.center().y), letter, TEXT.bold());
            glyph::vote(scene, at, RADIUS, (value, Fill::Pale));
        }
        let label =
            tr!("{label}: {value}", label = texts[0], value = state::name(self.valency_before()));
        scene.add_hit(
            Hit::pointer_only(BivalenceTarget::Valency("both"), label, state.rect).symbol("tie"),
        );
        [-14.0, 14.0].map(|dx| Point::new(area.center().x + dx, area.bottom() + 2.0))
    }

    /// Draws the state in which a run differs from the other, with its valency or with the claim about it.
    fn draw_state(&self, scene: &mut Scene, run: usize, (cell, below): (Rect, Rect)) {
        let state = self.state(run);
        if self.step == Step::Moments {
            state.draw(scene, cell.center(), RADIUS);
            scene.fit_text(below, &[state::name(state.valency)], TEXT.bold());
            return;
        }
        let row = state.draw_in(scene, Row::new(cell.center(), VOTERS, RADIUS), Color::Gray);
        let pivot = row.slot(PIVOT.index());
        scene.circle(pivot, RADIUS + 1.0, Style::stroke(Color::Ink, 2.5));
        scene.text_middle(
            pivot.offset(0.0, -ROW / 2.0 - LINE / 2.0),
            PIVOT.to_string(),
            TEXT.bold(),
        );
        let claim = tr!("supposedly forces {value}", value = bit(run as u8));
        scene.fit_text(below, &[&claim], TEXT);
    }

    /// Draws the rest of a run, in which the pivot is silent.
    fn draw_silence(&self, scene: &mut Scene, run: usize, (gap, cell): (Rect, Rect)) {
        let x = gap.center().x;
        draw_arrow(scene, &[Point::new(x, gap.y), Point::new(x, gap.bottom())], Color::Muted);
        let (text, style) =
            (tr!("{name} is silent", name = marked(PIVOT)), TEXT.anchor(scene::Anchor::Start));
        scene.fit_text(gap.split_left(gap.w / 2.0 + 7.0).1, &[&text], style);
        let [title, row, result] = cell.rows([Fixed(LINE), Share(1.0), Fixed(LINE)], 0.0);
        let names = series(voters::all().filter(|it| *it != PIVOT).map(marked).collect());
        scene.fit_text(title, &[&tr!("{names} hear"), tr!("The others hear")], TEXT);
        let inbox = Row::new(row.center(), 3, RADIUS);
        inbox.draw_slots(scene);
        for (index, value) in self.heard(run).into_iter().enumerate() {
            glyph::vote(scene, inbox.slot(index), RADIUS, (value, Fill::Pale));
        }
        let Some(value) = self.decision(run) else { return };
        let (text, style) = match usize::from(value) == run {
            true => (tr!("and later decide {value}", value = bit(value)), TEXT.bold()),
            false => (
                tr!("decide {value}: contradiction", value = bit(value)),
                TEXT.bold().color(Color::Red),
            ),
        };
        scene.fit_text(result, &[&text], style);
    }
}

/// Draws the five starts, each below the value that it is supposed to force. Returns the tails of the
/// arrows from the two that are compared.
fn draw_starts(scene: &mut Scene, area: Rect) -> [Point; 2] {
    let [title, _, forced, area] =
        area.rows([Fixed(LINE), Share(1.0), Fixed(LINE), Fixed(ROW + 2.0)], 0.0);
    scene.fit_text(title, &[tr!("Suppose, wrongly, that no start is bivalent")], TEXT.bold());
    let radius = Row::radius_max(area.w / STARTS.len() as f32 - 6.0, VOTERS).min(RADIUS);
    let cell = |index| area.column(index, STARTS.len(), 0.0);
    for (index, votes) in STARTS.into_iter().enumerate() {
        let (state, center) = (State::new(votes.map(Some)), cell(index).center());
        let claim = tr!("forces {value}?", value = bit(u8::from(index > COMPARED)));
        scene.fit_text(forced.column(index, STARTS.len(), 0.0), &[&claim], TEXT.muted());
        let outline =
            if [COMPARED, COMPARED + 1].contains(&index) { Color::Ink } else { Color::Gray };
        if radius >= glyph::DIGIT_RADIUS_MIN {
            state.draw_in(scene, Row::new(center, VOTERS, radius), outline);
        } else {
            Row::new(center, VOTERS, radius).draw_outline(scene, outline, 2.0);
            scene.text_middle(
                center,
                votes.map(|it| it.to_string()).join(" "),
                TextStyle::new(13.0).bold().middle(),
            );
        }
    }
    [COMPARED, COMPARED + 1].map(|index| cell(index).center().offset(0.0, radius + 5.0))
}
