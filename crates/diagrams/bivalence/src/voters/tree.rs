//! Draws the summary: the states of the run from top to bottom, in one column for each valency.
//!
//! The tree grows by one state in each round. Every tie also has a branch to each side, where one
//! other late vote would have settled the outcome.

use super::finding::begun;
use super::run::VotingRun;
use super::state::State;
use crate::target::BivalenceTarget;
use diagram_kit::agreement::actor;
use diagram_kit::agreement::notation::bit;
use diagram_kit::cast;
use diagram_kit::summary::{draw_label, mark_this_run, this_run_size};
use diagram_kit::voters::glyph::Row;
use diagram_kit::voters::{self, Round};
use figure::names::node::marked;
use figure::panes::Label;
use figure::run::Run as _;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::consensus::Bit;
use protocols::consensus::voters::valency::Valency;
use protocols::consensus::voters::{Rule, VOTERS};
use scene::layout::Span::{Fixed, Share};
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Style};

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
const FOREVER: Label = Label { id: "forever", text: tr!(const "adversary, forever") };

/// The labels that an author can rename.
pub const LABELS: &[Label] = &[NAMES[0], NAMES[1], NAMES[2], NOTES[0], NOTES[1], NOTES[2], FOREVER];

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
    let [name, note] = [text.heading, text.label].map(|it| it.font.line_height());
    let notes = Fixed(if NOTES[0].is_hidden(scene) { 0.0 } else { note });
    let [names, notes, _, area, tail] =
        bounds.rows([Fixed(name), notes, Fixed(4.0), Share(1.0), Fixed(note + 10.0)], 0.0);
    for index in 0..COLUMNS.len() {
        draw_label(scene, names.column(index, 3, 4.0), (&NAMES[index], &[]), text.heading);
        draw_label(scene, notes.column(index, 3, 4.0), (&NOTES[index], &[]), text.note);
    }
    let radius = Row::radius_max(area.w / 3.0 - 8.0, VOTERS).min(area.h / 22.0).clamp(8.5, 14.0);
    let tree = Tree { run, now, area, radius };
    let rounds = begun(run, now);
    let shown = &rounds[rounds.len().saturating_sub(ROWS)..];
    let states: Vec<State> = shown.iter().map(|round| tree.state(round)).collect();
    for (row, state) in states.iter().enumerate() {
        tree.draw_branches(scene, row, state, &shown[row]);
        tree.draw_step(scene, row, state, &shown[row]);
    }
    let rows: Vec<Row> = states
        .iter()
        .enumerate()
        .map(|(row, it)| it.draw(scene, tree.place(row, it), radius))
        .collect();
    let (last, state) = (rows[rows.len() - 1], &states[states.len() - 1]);
    tree.draw_end(scene, (last, state), (rows.len(), tail));
    // The picture may have no other place for the voters, whom the narration names.
    for voter in voters::all()
        .filter(|it| scene.hits.iter().all(|hit| hit.target != actor(*it)))
        .collect::<Vec<_>>()
    {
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
        let side = (to.x - from.x) * 0.25;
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
        let share = cast::progress(round.shown_from, end, self.now);
        self.draw_edge(scene, row, (state, &self.state(next)), (share, Style::stroke(color, 2.5)));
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
            let Some((voter, branch)) = branch(tie, value) else { continue };
            if next.is_some_and(|it| it.valency == branch.valency) {
                continue;
            }
            self.draw_edge(scene, row, (tie, &branch), (1.0, Style::stroke(Color::Gray, 1.25)));
            let rect = branch.draw(scene, self.place(row + 1, &branch), self.radius).rect;
            if row == 0 && scene.panes.len() == 1 && !NOTES[0].is_hidden(scene) {
                let (value, name) = (bit(1 - value), marked(voter));
                let [long, short] =
                    [tr!("voter {name} misses a {value}"), tr!("a {value} is late for {name}")];
                let room = Rect::around(
                    self.place(0, &branch),
                    self.area.w / 6.0 - 2.0,
                    rect.h / 2.0 + 3.0,
                );
                scene.fit_text(room, &[&long, &short], scene.typography().label);
            }
        }
    }

    /// Marks the latest state, which is in the last of `count` rows, and says what follows it.
    fn draw_end(
        &self,
        scene: &mut Scene,
        (last, state): (Row, &State),
        (count, tail): (usize, Rect),
    ) {
        let (rect, text) = (last.rect, scene.typography().label.bold());
        let below = if count == ROWS { tail } else { Rect { y: rect.bottom() + 2.0, ..tail } };
        let is_over = self.now >= self.run.computed_until();
        let decided = state
            .votes
            .into_iter()
            .zip(state.is_decided)
            .find_map(|(vote, is)| vote.filter(|_| is));
        let (width, height) = this_run_size(scene);
        let mut mark =
            Point::new(rect.center().x - width / 2.0 - 7.0, rect.bottom() + height / 2.0 + 2.0);
        if self.run.is_endless() && count == ROWS {
            let x = rect.center().x;
            scene.line(
                Point::new(x, rect.bottom() + 3.0),
                Point::new(x, below.bottom()),
                Style::stroke(Color::Red, 2.5).dotted(),
            );
            let (_, room) = below.split_left(x + 9.0 - below.x);
            draw_label(scene, room, (&FOREVER, &[]), text.color(Color::Red).anchor(Anchor::Start));
        } else if let Some(value) = decided.filter(|_| is_over) {
            let room = Rect::around(
                Point::new(rect.center().x, below.center().y),
                self.area.w / 6.0,
                below.h / 2.0,
            );
            scene.fit_text(
                room,
                &[&tr!("decides {value}", value = bit(value)), tr!("decides")],
                text,
            );
        }
        if state.valency != Valency::Both {
            // The middle column is empty beside a settled state.
            let side = if state.valency == Valency::Only(0) { 1.0 } else { -1.0 };
            mark = rect.center().offset(side * (rect.w / 2.0 + width / 2.0 + 5.0), 0.0);
        } else if count < ROWS {
            mark.x = rect.center().x;
        }
        mark_this_run(scene, mark);
    }
}

/// Returns the state after a tie in which one voter changes its vote to `value`, with that voter.
/// It does so if the vote of its only ally is late.
fn branch(tie: &State, value: Bit) -> Option<(NodeId, State)> {
    let mut others = voters::all().filter(|it| tie.votes[it.index()] == Some(1 - value));
    let voter = if value == 0 { others.last() } else { others.next() }?;
    let mut votes = tie.votes;
    votes[voter.index()] = Some(value);
    Some((voter, State::new(votes)))
}
