//! A wall as a puzzle: its result, its counts, its text alternative and its clicks.

use crate::painting::{Paint, PuzzleTarget};
use crate::puzzle::Puzzle;
use crate::wall::run::NODES;
use crate::wall::{Brick, PaintedWall, WallKind, WallTarget, text};
use figure::names::node::marked;
use figure::{Action, Headline, MenuItem, Metric, TextAlternative, Tone, Verdict, VerdictStatus};
use i18n::tr;
use scene::{Glide, Rect, Scene, Target};

/// The id of the wall's only check.
const AGREEMENT: &str = "agreement";

impl Puzzle for PaintedWall<'_> {
    fn draw(&self, area: Rect, glide: Glide, scene: &mut Scene) {
        crate::draw::wall::draw(self, area, glide, scene);
    }

    fn headline(&self) -> Headline {
        let (wall, runs) = (self.wall, self.wall.runs.len());
        let (count, total) = (wall.disagreements(&self.painting), wall.painting_count());
        if wall.kind == WallKind::Bricks {
            let node = marked(wall.first_to_tell());
            let sentence = tr!("Only {node} can tell the two runs apart.");
            return Headline::new(Tone::Measured, tr!("Two neighbouring runs"), sentence);
        }
        if count > 0 {
            let sentence = if self.tried(usize::MAX).len() == total && fewest(self) > 0 {
                tr!("You have tried all {total} paintings, and each of them breaks agreement.")
            } else if wall.kind == WallKind::OneRound && self.painting == wall.preset() {
                tr!("This painting is FloodMin. It breaks agreement in {count} of the {runs} runs.")
            } else {
                tr!("Your painting breaks agreement in {count} of the {runs} runs.")
            };
            let title = text::disagreements(count);
            return Headline::new(Tone::Violated, title, sentence).explained_by(AGREEMENT);
        }
        if self.painting.contains(&None) {
            let sentence =
                tr!("Give every free brick a decision, and the wall tests your painting.");
            return Headline::new(Tone::Waiting, tr!("The painting is unfinished"), sentence);
        }
        let sentence =
            tr!("A wall shows only some runs, so this does not prove a protocol correct.");
        Headline::new(Tone::Measured, tr!("These {runs} runs agree"), sentence)
    }

    /// Describes the played run, or else the first run whose nodes disagree. A screen reader
    /// announces only the caption, so it also has the number of such runs.
    fn caption(&self) -> String {
        let wall = self.wall;
        let conflict = |run: usize| {
            let decides = |paint| {
                let paint_of = |node| wall.brick(run, node)?.paint(&self.painting);
                NODES.into_iter().find(|node| paint_of(*node) == Some(paint)).map(marked)
            };
            let (first, second) = (decides(Paint::Zero)?, decides(Paint::One)?);
            let example = tr!(
                "In run {number}, {first} decides 0, but {second} decides 1.",
                number = run + 1
            );
            let count = wall.disagreements(&self.painting);
            let score =
                tr!("In all, {count} run disagrees." | "In all, {count} runs disagree." % count);
            Some(figure::sentences(&example, &score))
        };
        if let Some(index) = self.paintings.run {
            return text::run(&wall.runs[index], index);
        }
        match wall.kind {
            WallKind::Bricks => None,
            WallKind::TwoRounds if shared(self) == 0 => {
                Some(tr!("After two rounds, no brick spans two of these runs.").to_owned())
            }
            _ => (0..wall.runs.len()).find_map(conflict),
        }
        .unwrap_or_else(|| self.headline().sentence)
    }

    /// Agreement never holds, because the wall leaves most runs out.
    fn verdicts(&self) -> Vec<Verdict> {
        let Headline { tone, sentence, .. } = self.headline();
        let status =
            if tone == Tone::Violated { VerdictStatus::Violated } else { VerdictStatus::Unknown };
        let verdict = Verdict::new(AGREEMENT, tr!("agreement"), status, sentence);
        if self.wall.kind == WallKind::Bricks { Vec::new() } else { vec![verdict] }
    }

    fn metrics(&self) -> Vec<Metric> {
        let wall = self.wall;
        let metric = |id, label, count: usize| Metric::count(id, label, count as u64);
        let mut metrics = vec![
            metric("runs", tr!("runs"), wall.runs.len()),
            metric("bricks", tr!("bricks"), wall.bricks.len()),
            metric("shared", tr!("bricks that span several runs"), shared(self)),
        ];
        if wall.kind != WallKind::Bricks {
            metrics.extend([
                metric("free", tr!("free bricks"), wall.rules().cells),
                metric(
                    "disagreeing",
                    tr!("runs that disagree"),
                    wall.disagreements(&self.painting),
                ),
                metric("fewest", tr!("fewest runs that disagree, in any painting"), fewest(self)),
            ]);
        }
        metrics
    }

    fn text_alternative(&self) -> TextAlternative {
        let wall = self.wall;
        let is_painted = wall.kind != WallKind::Bricks;
        let describe = |brick: &Brick| {
            if is_painted {
                return text::brick(brick, brick.paint(&self.painting));
            }
            text::knowledge(brick, wall.kind).swap_remove(0)
        };
        let row = |(index, run)| {
            let mut row = vec![text::run(run, index)];
            let cell = |node| wall.brick(index, node).map_or(tr!("crashed").to_owned(), describe);
            row.extend(NODES.map(cell));
            let result = text::agreement(wall.agrees(index, &self.painting));
            row.extend(is_painted.then(|| result.to_owned()));
            row
        };
        let mut header = vec![tr!("Run").to_owned()];
        header.extend(NODES.map(marked));
        header.extend(is_painted.then(|| tr!("Result").to_owned()));
        let caption = tr!(
            "A wall of {runs} runs and {bricks} bricks. A brick spans the runs that its node \
             cannot tell apart.",
            runs = wall.runs.len(),
            bricks = wall.bricks.len()
        );
        TextAlternative { caption, header, rows: wall.runs.iter().enumerate().map(row).collect() }
    }

    fn click(&self, target: &Target) -> Option<MenuItem> {
        let (wall, paintings) = (self.wall, self.paintings);
        if let Some(PuzzleTarget::Free(cell)) = target.decode() {
            return paintings.click(cell, wall.rules());
        }
        let set = |query: &str| Action::Set(query.to_owned());
        let (action, label) = match (target.decode()?, wall.kind) {
            (_, WallKind::Bricks) => return None,
            (WallTarget::Column(number), _) if (1..=wall.runs.len()).contains(&number) => {
                (paintings.play(number - 1), tr!("Play this run"))
            }
            (WallTarget::Tried(number), WallKind::Exchange | WallKind::OneRound) => {
                (paintings.show(wall.painting(number)), tr!("Show this painting"))
            }
            (button, kind) => {
                let (_, label) = text::buttons(kind).into_iter().find(|it| it.0 == button)?;
                let action = match (button, kind) {
                    (WallTarget::Preset, _) => paintings.show(wall.preset()),
                    (_, WallKind::OneRound) => set("proof=two-rounds"),
                    _ => set("proof=one-round"),
                };
                (action, label)
            }
        };
        Some(MenuItem::direct(action, label))
    }
}

/// Returns the number of bricks that span several runs.
fn shared(painted: &PaintedWall<'_>) -> usize {
    painted.wall.bricks.iter().filter(|brick| brick.runs.len() > 1).count()
}

/// Returns the smallest number of runs in disagreement, over all paintings.
fn fewest(painted: &PaintedWall<'_>) -> usize {
    let wall = painted.wall;
    let counts =
        (0..wall.painting_count()).map(|number| wall.disagreements(&wall.painting(number)));
    counts.min().unwrap_or_default()
}
