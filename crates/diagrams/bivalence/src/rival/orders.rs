//! The decisive step of the FLP proof as one picture, without anything to paint: one node gets two
//! messages in either order and stays silent, so the others decide the same in both runs.

use super::VERDICT;
use super::claims::order_titles;
use super::inboxes;
use super::runs::Comparison;
use crate::game::nodes;
use crate::painting::Paint;
use crate::puzzle::Puzzle;
use crate::sketch::name;
use diagram_kit::agreement::notation::bit;
use figure::{Headline, MenuItem, Metric, TextAlternative, Tone, Verdict, VerdictStatus};
use i18n::tr;
use machine::NodeId;
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Glide, Rect, Scene, TEXT, Target, TextStyle};

/// The largest size of the picture.
const WIDTH_MAX: f32 = 540.0;
const HEIGHT_MAX: f32 = 330.0;

/// The runs "m, then k" and "k, then m", in which both messages go to the same node.
pub struct Orders {
    comparison: Comparison,
    /// The receiver of m and k.
    silent: NodeId,
    /// The nodes that go on without it.
    others: [NodeId; 2],
    /// The value that they decide in both runs.
    decision: u8,
}

impl Orders {
    /// Executes both runs, from the first row of the column.
    pub fn new() -> Option<Self> {
        let comparison = Comparison::of_orders(0).filter(Comparison::refutes_jump)?;
        let silent = comparison.silent?;
        let mut others = nodes().filter(|node| *node != silent);
        let others = [others.next()?, others.next()?];
        let decision = comparison.runs[0].decision(others[0])?;
        Some(Self { comparison, silent, others, decision })
    }

    fn conclusion(&self) -> String {
        tr!("Both runs decide {value}, so one claim is false.", value = bit(self.decision))
    }
}

impl Puzzle for Orders {
    fn draw(&self, area: Rect, _: Glide, scene: &mut Scene) {
        let area = area.centered((area.w - 6.0).min(WIDTH_MAX), area.h.min(HEIGHT_MAX));
        let (line, inbox) = (Fixed(24.0), Share(1.0));
        let spans = [line, line, inbox, Fixed(34.0), inbox, inbox, Fixed(34.0)];
        let [titles, claims, receiver, sequel, upper, lower, foot] = area.rows(spans, 4.0);
        for (side, title) in order_titles().iter().enumerate() {
            let room = inboxes::sides(titles)[side];
            scene.fit_text(room, &[title], TextStyle::new(15.0).bold().middle());
            inboxes::draw_claim(scene, inboxes::sides(claims)[side], Some(Paint::VALUES[side]));
        }
        inboxes::draw_row(&self.comparison, scene, receiver, self.silent);
        let [first, second] = self.others.map(name);
        let text =
            tr!("From here on, {first} and {second} get only each other's votes and reports.");
        scene.fit_text(sequel, &[&text], TEXT.middle());
        for (node, row) in self.others.into_iter().zip([upper, lower]) {
            inboxes::draw_row(&self.comparison, scene, row, node);
        }
        scene.fit_text(foot, &[&self.conclusion()], TEXT.bold().middle().color(Color::Red));
    }

    fn headline(&self) -> Headline {
        let sentence = super::order_refutation(&name(self.silent));
        Headline::new(Tone::Violated, tr!("Two orders, one decision"), sentence)
            .explained_by(VERDICT)
    }

    fn verdicts(&self) -> Vec<Verdict> {
        let label = tr!("claims refuted");
        vec![Verdict::new(VERDICT, label, VerdictStatus::Violated, self.conclusion())]
    }

    fn metrics(&self) -> Vec<Metric> {
        vec![super::alike_metric(Some(&self.comparison))]
    }

    fn text_alternative(&self) -> TextAlternative {
        let claims = tr!("The claims are that “m, then k” forces 0, and “k, then m” forces 1.");
        let caption = figure::sentences(claims, &self.conclusion());
        super::inbox_table(&self.comparison, order_titles(), caption)
    }

    fn click(&self, _target: &Target) -> Option<MenuItem> {
        None
    }
}
