//! The two puzzles of the FLP proof, in which the reader is a rival protocol that claims to decide
//! always.
//!
//! The reader paints the decision that each state of a chain forces. A *jump* is a pair of
//! neighbours with opposite decisions. Two real runs refute it, because the nodes that matter have
//! the same knowledge in both. A painting without a jump is not refuted, but neither is it proved.
//! [`Orders`] shows the decisive jump alone.

mod chain;
mod claims;
mod inboxes;
mod orders;
mod runs;

pub use claims::{Chain, Claims};
pub use orders::Orders;

use self::claims::Jump;
use self::runs::Comparison;
use super::game::nodes;
use super::painting::{Paint, PuzzleTarget};
use super::puzzle::Puzzle;
use super::sketch::name;
use figure::knowledge::Knowledge;
use figure::{
    Headline, MenuItem, Metric, TextAlternative, Tone, Verdict, VerdictStatus, sentences,
};
use i18n::tr;
use scene::{Glide, Rect, Scene, TEXT, Target};

/// The id of the verdict on the reader's claims.
const VERDICT: &str = "claims";

/// The largest size of the picture.
const WIDTH_MAX: f32 = 660.0;
const HEIGHT_MAX: f32 = 420.0;

/// Explains why the two claims of a jump contradict each other.
fn refutation(claims: &Claims<'_>, jump: &Jump) -> String {
    let receiver = |index: usize| name(jump.comparison.lettered[index].0.to);
    match (claims.chain, jump.comparison.silent.map(name)) {
        (Chain::Starts, Some(node)) => {
            let [first, second] = claims.titles(jump);
            tr!("The starts {first} and {second} differ only in {node}. If it stays silent, the \
                 others decide the same from both, so these two claims cannot both hold.")
        }
        (_, Some(node)) => order_refutation(&node),
        (_, None) => tr!(
            "{first} gets m and {second} gets k, so no node knows the order. Both runs end in the \
             same state, which cannot force both 0 and 1.",
            first = receiver(0),
            second = receiver(1)
        ),
    }
}

/// Explains why two orders of m and k cannot force opposite decisions, if one node gets both.
fn order_refutation(node: &str) -> String {
    tr!(
        "Only {node} knows the order of m and k. If it stays silent, the others decide the same in \
         both runs, so these two claims cannot both hold."
    )
}

/// Counts the nodes that cannot tell two runs apart.
fn alike_metric(comparison: Option<&Comparison>) -> Metric {
    let alike = comparison.map(|it| nodes().filter(|node| it.is_alike(*node)).count() as f64);
    Metric::new("alike", tr!("nodes that cannot tell the two runs apart"), alike)
}

/// Returns a table of each node's inboxes in the two runs with these titles.
fn inbox_table(
    comparison: &Comparison,
    [first, second]: [String; 2],
    caption: String,
) -> TextAlternative {
    let row = |node: machine::NodeId| {
        let [first, second] = &comparison.observations[node.index()].records;
        let sign = inboxes::sign_label(comparison.is_alike(node));
        vec![name(node), inbox_text(first), inbox_text(second), sign.to_owned()]
    };
    let header = vec![tr!("node").to_owned(), first, second, tr!("comparison").to_owned()];
    TextAlternative { caption, header, rows: nodes().map(row).collect() }
}

/// Lists a node's proposal, and its inputs after the two runs diverge.
fn inbox_text(record: &Knowledge) -> String {
    let listed = record.inputs.iter().filter(|it| it.is_listed);
    let inputs = record.inputs.iter().take(1).chain(listed);
    super::text::joined(inputs.map(|it| it.text.clone()).collect())
}

impl Puzzle for Claims<'_> {
    fn draw(&self, area: Rect, _: Glide, scene: &mut Scene) {
        let area = area.centered((area.w - 6.0).min(WIDTH_MAX), area.h.min(HEIGHT_MAX));
        let rest = chain::draw(self, scene, area.inset(0.0, 3.0));
        if let Some(jump) = self.jumps.first() {
            return inboxes::draw(self, jump, scene, rest);
        }
        let notice = tr!("Your claims have no jump between 0 and 1, so no runs are compared.");
        scene.fit_text(rest, &[notice], TEXT.muted().middle());
    }

    fn headline(&self) -> Headline {
        let headline = if let Some(jump) = self.jumps.first() {
            Headline::new(Tone::Violated, tr!("Your claims are refuted"), refutation(self, jump))
        } else if self.count(None) == 0 && self.count(Some(Paint::Bivalent)) > 0 {
            let sentence =
                tr!("No two neighbours force opposite decisions now. But you have admitted a \
                     bivalent start, and the adversary needs only one.");
            Headline::new(Tone::Measured, tr!("You admit a bivalent start"), sentence)
        } else {
            let sentence = tr!("Nothing is refuted so far. Paint the remaining cells.");
            Headline::new(Tone::Measured, tr!("Your claims are incomplete"), sentence)
        };
        headline.explained_by(VERDICT)
    }

    fn verdicts(&self) -> Vec<Verdict> {
        let (label, status) = if self.jumps.is_empty() {
            (tr!("claims not refuted"), VerdictStatus::Unknown)
        } else {
            (tr!("claims refuted"), VerdictStatus::Violated)
        };
        vec![Verdict::new(VERDICT, label, status, self.headline().sentence)]
    }

    fn metrics(&self) -> Vec<Metric> {
        vec![
            Metric::count("jumps", tr!("refuted jumps"), self.jumps.len() as u64),
            alike_metric(self.jumps.first().map(|jump| &jump.comparison)),
        ]
    }

    fn text_alternative(&self) -> TextAlternative {
        let claims = (0..self.paints.len()).map(|index| self.describe(index));
        let title = tr!("The picture shows your claims.").to_owned();
        let caption = claims.fold(title, |text, claim| sentences(&text, &claim));
        let Some(jump) = self.jumps.first() else {
            return TextAlternative { caption, ..TextAlternative::default() };
        };
        inbox_table(&jump.comparison, self.titles(jump), caption)
    }

    fn click(&self, target: &Target) -> Option<MenuItem> {
        let PuzzleTarget::Free(cell) = target.decode()? else { return None };
        self.paintings.click(cell, self.chain.rules())
    }
}
