//! Draws the summary: the states of the run from top to bottom, in one column for each valency.
//!
//! The tree grows by one state in each round. Every tie also has a branch to each side, where one
//! other late vote would have settled the outcome.

use super::finding::begun;
use super::run::VotingRun;
use super::state::{self, State};
use crate::target::BivalenceTarget;
use diagram_kit::agreement::actor;
use diagram_kit::cast;
use diagram_kit::summary::draw_label;
use diagram_kit::voters::glyph::{self, Row};
use diagram_kit::voters::{self, Round};
use figure::names::node::marked;
use figure::panes::Label;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::Bit;
use protocols::consensus::voters::valency::Valency;
use protocols::consensus::voters::{Rule, VOTERS};
use scene::layout::Span::{Fixed, Share};
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Style, TextStyle};

const NAMES: [Label; 3] = [
    Label { id: "zero-valent", text: tr!(const "0-valent") },
    Label { id: "bivalent", text: tr!(const "bivalent") },
    Label { id: "one-valent", text: tr!(const "1-valent") },
];
const NOTES: [Label; 3] = [
    Label { id: "zero-valent-note", text: tr!(const "only 0 can win") },
    Label { id: "bivalent-note", text: tr!(const "either can win") },
    Label { id: "one-valent-note", text: tr!(const "only 1 can win") },
];
/// The causes of the branches to 0 and to 1, and the two decisions.
const BRANCHES: [Label; 2] = [
    Label { id: "to-zero", text: tr!(const "a 1 becomes a 0") },
    Label { id: "to-one", text: tr!(const "a 0 becomes a 1") },
];
const DECISIONS: [Label; 2] = [
    Label { id: "decided-zero", text: tr!(const "0 is decided") },
    Label { id: "decided-one", text: tr!(const "1 is decided") },
];
const FOREVER: Label = Label { id: "forever", text: tr!(const "adversary, forever") };
const DIGITS: Label = Label { id: "digits", text: tr!(const "each digit is a vote") };

/// The labels that an author can rename.
pub const LABELS: &[Label] =
    [NAMES, NOTES, [BRANCHES[0], BRANCHES[1], DIGITS], [FOREVER, DECISIONS[0], DECISIONS[1]]]
        .as_flattened();

/// The valency of each column.
const COLUMNS: [Valency; 3] = [Valency::Only(0), Valency::Both, Valency::Only(1)];
/// The number of rows of states. Older states leave at the top.
const ROWS: usize = 4;
/// The largest size of the drawing.
const SIZE_MAX: (f32, f32) = (680.0, 440.0);

struct Tree<'a> {
    run: &'a VotingRun,
    now: Time,
    /// The part of the pane that has the states.
    area: Rect,
    radius: f32,
}

/// Draws the tree into the present pane.
pub fn draw(run: &VotingRun, now: Time, scene: &mut Scene) {
    let (text, bounds) =
        (scene.typography(), scene.bounds().inset(1.0, 1.0).centered(SIZE_MAX.0, SIZE_MAX.1));
    // An author's long texts get a second line.
    let height = |labels: [Label; 3], style: TextStyle| {
        let shown = labels.iter().filter(|it| !it.is_hidden(scene));
        let heights =
            shown.map(|it| style.font.wrapped_height(&it.shown(scene), bounds.w / 3.0 - 3.0));
        Fixed(heights.fold(0.0, f32::max).min(2.0 * style.font.line_height()))
    };
    let (names, notes, line) =
        (height(NAMES, text.heading), height(NOTES, text.note), text.note.font.line_height());
    let [names, notes, _, area, tail, footer] =
        bounds.rows([names, notes, Fixed(4.0), Share(1.0), Fixed(line + 8.0), Fixed(line)], 0.0);
    for index in 0..COLUMNS.len() {
        draw_label(scene, names.column(index, 3, 4.0), (&NAMES[index], &[]), text.heading);
        draw_label(scene, notes.column(index, 3, 4.0), (&NOTES[index], &[]), text.note);
    }
    let radius = Row::radius_max(area.w / 3.0 - 8.0, VOTERS).min(area.h / 22.0).clamp(8.5, 14.0);
    let tree = Tree { run, now, area, radius };
    let rounds = begun(run, now);
    tree.draw_footer(scene, footer, &rounds[1..]);
    let shown = &rounds[rounds.len().saturating_sub(ROWS)..];
    let states: Vec<State> = shown.iter().map(|round| tree.state(round)).collect();
    for (row, state) in states.iter().enumerate() {
        tree.draw_branches(scene, row, state, &shown[row]);
        tree.draw_step(scene, row, state, &shown[row]);
    }
    let draw = |(row, state): (usize, &State)| state.draw(scene, tree.place(row, state), radius);
    let rows = Vec::from_iter(states.iter().enumerate().map(draw));
    let (last, state) = (rows[rows.len() - 1], &states[states.len() - 1]);
    tree.draw_end(scene, state, rows.len(), [last.rect, tail]);
    // The picture may have no other place for the voters, whom the narration names.
    let is_alone = scene.panes.len() < 2;
    for voter in voters::all().filter(|_| is_alone) {
        let rect = Rect::around(last.slot(voter.index()), radius, radius);
        scene.add_hit(Hit::pointer_only(actor(voter), marked(voter), rect).symbol("vote"));
    }
}

impl Tree<'_> {
    /// Returns the state at the start of a round.
    fn state(&self, round: &Round) -> State {
        let rounds = self.run.rounds();
        let is_decided = std::array::from_fn(|index| {
            round.votes[index]
                .is_some_and(|(at, _)| rounds.decision(NodeId(index as u8), at).is_some())
        });
        State { is_decided, ..State::new(rounds.ballots(round)) }
    }

    fn place(&self, row: usize, state: &State) -> Point {
        let column = COLUMNS.iter().position(|it| *it == state.valency).unwrap_or(1);
        let half = Row::new(Point::default(), VOTERS, self.radius).rect.h / 2.0;
        let y = self.area.y + half + (self.area.h - 2.0 * half) * row as f32 / (ROWS - 1) as f32;
        Point::new(self.area.column(column, 3, 0.0).center().x, y)
    }

    /// Draws a share of the edge from a state to one in the next row.
    fn draw_edge(
        &self,
        scene: &mut Scene,
        row: usize,
        (from, to): (&State, &State),
        (share, style): (f32, Style),
    ) {
        let label = tr!("One round leads from {from} to {to}.", from = from.text(), to = to.text());
        let [from, to] = [self.place(row, from), self.place(row + 1, to)];
        let half = Row::new(from, VOTERS, self.radius).rect.h / 2.0 + 1.5;
        let side = 10.0 * self.radius * (to.x - from.x) / self.area.w;
        let (tail, tip) = (from.offset(side, half), to.offset(-side / 2.0, -half));
        let tip = tail.lerp(tip, share);
        if tail.distance(tip) > 8.0 {
            scene.line(tail, tip.toward(tail, 5.0), style);
            scene.arrow_head(tail, tip, 7.0, Style::fill(style.stroke.unwrap_or(Color::Ink)));
            let rect = Rect::around(tail.lerp(tip, 0.5), 4.0, 4.0);
            scene.add_hit(
                Hit::pointer_only(BivalenceTarget::Edge(row), label, rect).along(tail, tip),
            );
        }
    }

    /// Draws the run's own edge from a state, as far as its round has come.
    fn draw_step(&self, scene: &mut Scene, row: usize, state: &State, round: &Round) {
        let next = self.run.rounds().all.get(round.number as usize).filter(|_| row + 1 < ROWS);
        let (Some(next), Some(end)) = (next, round.finished_at()) else { return };
        let is_chosen =
            state.valency == Valency::Both && self.run.rounds().rule == Rule::FirstThree;
        let color =
            if is_chosen && self.run.color() == Color::Red { Color::Red } else { Color::Ink };
        let (share, next) = (cast::progress(round.shown_from, end, self.now), self.state(next));
        self.draw_edge(scene, row, (state, &next), (share, Style::stroke(color, 2.5)));
        // Without the picture of the round, the tree has the votes that arrive in time.
        let [from, to] = [self.place(row, state), self.place(row + 1, &next)]
            .map(|at| Row::new(at, VOTERS, self.radius));
        let is_shown = scene.panes.len() == 1 && 0.0 < share && share < 1.0;
        for vote in voters::all().filter(|_| is_shown).flat_map(|it| round.counted_by(it)) {
            let at = from.slot(vote.from.index()).lerp(to.slot(vote.to.index()), share);
            glyph::dot(scene, at, vote.purpose.value);
        }
    }

    /// Draws the two other futures of a tie, unless the run itself goes there. Voters that wait for the
    /// late vote have no such futures.
    fn draw_branches(&self, scene: &mut Scene, row: usize, tie: &State, round: &Round) {
        let rounds = self.run.rounds();
        if tie.valency != Valency::Both || row + 1 == ROWS || rounds.rule != Rule::FirstThree {
            return;
        }
        let next = rounds.all.get(round.number as usize).map(|it| self.state(it));
        for value in [0, 1] {
            let Some(branch) = branch(tie, value) else { continue };
            if next.is_some_and(|it| it.valency == branch.valency) {
                continue;
            }
            self.draw_edge(scene, row, (tie, &branch), (1.0, Style::stroke(Color::Gray, 1.25)));
            let rect = branch.draw(scene, self.place(row + 1, &branch), self.radius).rect;
            if row == 0 && scene.panes.len() == 1 {
                let (label, style) = (&BRANCHES[usize::from(value)], scene.typography().label);
                let at = self.place(0, &branch);
                let room = Rect::around(at, self.area.w / 6.0 - 2.0, rect.h / 2.0);
                let shorter = [tr!("a 1 is late"), tr!("a 0 is late")][usize::from(value)];
                draw_label(scene, room, (label, &[shorter]), style);
            }
        }
    }

    /// Says what follows the latest state, which is in the last of `count` rows.
    fn draw_end(&self, scene: &mut Scene, state: &State, count: usize, [rect, tail]: [Rect; 2]) {
        let (x, text) = (rect.center().x, scene.typography().label.bold());
        let below = if count == ROWS { tail } else { Rect { y: rect.bottom() + 2.0, ..tail } };
        let decided = (0..VOTERS).find_map(|it| state.votes[it].filter(|_| state.is_decided[it]));
        if self.run.is_endless() && count == ROWS {
            let [from, to] = [rect.bottom() + 3.0, below.bottom()].map(|y| Point::new(x, y));
            scene.line(from, to, Style::stroke(Color::Red, 2.5).dotted());
            let (_, room) = below.split_left(x + 9.0 - below.x);
            draw_label(scene, room, (&FOREVER, &[]), text.color(Color::Red).anchor(Anchor::Start));
        } else if let Some(value) = decided {
            let room = Rect { x: x - self.area.w / 6.0, w: self.area.w / 3.0, ..below };
            draw_label(scene, room, (&DECISIONS[usize::from(value)], &[]), text);
        }
    }

    /// Explains the digits, and draws one bead for each round. It has the colour of the state in `results`.
    fn draw_footer(&self, scene: &mut Scene, mut line: Rect, results: &[Round]) {
        let style = scene.typography().note.anchor(Anchor::Start);
        let count = self.run.game.rounds as usize;
        if scene.marks_choice || results.len() >= ROWS {
            let pitch = (line.w / 48.0).min(11.0);
            let (rest, beads) = line.split_left(line.w - pitch * count as f32);
            for index in 0..count {
                let valency = results.get(index).map(|it| self.state(it).valency);
                let style = Style::fill(valency.map_or(Color::Line, state::color));
                scene.circle(beads.column(index, count, 0.0).center(), pitch * 0.4, style);
            }
            let done = results.len();
            let text = tr!("{done} of {count} round" | "{done} of {count} rounds" % count);
            line.w = scene.fit_text(rest.inset(5.0, 0.0), &[&text], style.end()).x - line.x - 6.0;
        }
        draw_label(scene, line, (&DIGITS, &[]), style);
    }
}

/// Returns the state after a tie in which one voter changes its vote to `value`.
/// It does so if the vote of its only ally is late.
fn branch(tie: &State, value: Bit) -> Option<State> {
    let mut others = voters::all().filter(|it| tie.votes[it.index()] == Some(1 - value));
    let voter = if value == 0 { others.last() } else { others.next() }?;
    let mut votes = tie.votes;
    votes[voter.index()] = Some(value);
    Some(State::new(votes))
}
