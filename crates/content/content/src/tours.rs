//! The guided tours and the quiz, as they are written in `content/tours/`.
//!
//! A tour step has the keys of a lesson's [`Step`], and a few more. The reader predicts the outcome
//! of a run, and then watches the whole run. The step's expectations apply to the end of the run.

use crate::lessons::{Question, Step};
use crate::reference::files::load;
use machine::Time;
use serde::Deserialize;
use std::sync::LazyLock;

static TOURS: LazyLock<[Tour; 3]> = LazyLock::new(|| {
    [load!("tours/intuition.toml"), load!("tours/understanding.toml"), load!("tours/mastery.toml")]
});

static QUIZ: LazyLock<Quiz> = LazyLock::new(|| load!("tours/quiz.toml"));

/// Returns the tours, from the easiest to the hardest.
#[must_use]
pub fn all() -> &'static [Tour] {
    &*TOURS
}

/// Returns the steps of the quiz. Each step tests a common claim with a run.
#[must_use]
pub fn quiz() -> &'static [TourStep] {
    &QUIZ.steps
}

/// Returns the steps of all tours, followed by the steps of the quiz.
pub fn all_steps() -> impl Iterator<Item = &'static TourStep> {
    all().iter().flat_map(|tour| &tour.steps).chain(quiz())
}

/// A guided tour: a sequence of steps, followed by questions that apply them to new cases.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Tour {
    /// Stable id. Links refer to it.
    pub id: String,
    /// The heading.
    pub title: String,
    /// The audience and the goal of the tour.
    pub about: String,
    /// The steps, in order.
    pub steps: Vec<TourStep>,
    /// The questions at the end of the tour.
    pub transfer: Vec<TransferQuestion>,
}

/// The contents of `content/tours/quiz.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Quiz {
    steps: Vec<TourStep>,
}

/// An open question that applies a tour to a new case.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TransferQuestion {
    /// The distance of the case from the tour's material: `Near`, `Medium` or `Far`. It is part of
    /// the question's anchor.
    pub distance: String,
    /// The question.
    pub question: String,
    /// A model answer.
    pub answer: String,
}

/// An open question that the reader considers after a step's run.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FollowUp {
    /// The question.
    pub question: String,
    /// A model answer.
    pub answer: String,
}

/// One step of a tour or of the quiz: a situation, a prediction, and the run that tests it.
#[derive(Debug, Deserialize)]
#[serde(try_from = "UncheckedStep")]
pub struct TourStep {
    /// Stable id, unique among all steps. Links and the reader's saved predictions refer to it.
    pub id: String,
    /// The heading.
    pub title: String,
    /// The run, its view and its expected results. The caption describes the situation.
    pub step: Step,
    /// The prediction that the reader makes before the run.
    pub question: Question,
    /// The position of the correct answer among the question's answers.
    pub correct_index: usize,
    /// The id of the expected verdict or metric that answers the question. The page displays it.
    pub shows: String,
    /// The explanation of the result.
    pub explanation: String,
    /// The source of the explanation, by its name in the reference's list of sources.
    pub source: String,
    /// The question that follows the explanation.
    pub follow_up: FollowUp,
}

impl TourStep {
    /// Returns true if [`Self::shows`] is the id of a verdict, and false if it is that of a metric.
    #[must_use]
    pub fn shows_verdict(&self) -> bool {
        self.step.expect.verdict.contains_key(&self.shows)
    }

    /// Returns the address of the diagram's page with this run, relative to the site.
    #[must_use]
    pub fn page(&self) -> String {
        let (id, query) = self.step.link.split_once('?').unwrap_or((&self.step.link, ""));
        // A link may have a literal percent sign, as in `loss=1%`, which a URL must escape.
        format!("{id}/?{}", query.replace('%', "%25"))
    }
}

/// A tour step as it is written in a file.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct UncheckedStep {
    id: String,
    title: String,
    question: Question,
    shows: String,
    explanation: String,
    source: String,
    follow_up: FollowUp,
    #[serde(flatten)]
    step: Step,
}

impl TryFrom<UncheckedStep> for TourStep {
    type Error = String;

    fn try_from(unchecked: UncheckedStep) -> Result<Self, String> {
        let UncheckedStep { id, title, question, shows, explanation, source, follow_up, step } =
            unchecked;
        let reject = |problem: &str| Err(format!("step {id}: {problem}"));
        if step.link.is_empty() {
            return reject("a tour step needs its own `link`");
        }
        if step.at != Time::ZERO || !step.highlight.is_empty() {
            return reject("a tour step plays its whole run, so it takes no `at` or `highlight`");
        }
        let shows_verdict = step.expect.verdict.contains_key(&shows);
        let shows_metric = step.expect.metric.contains_key(&shows);
        if shows_verdict == shows_metric {
            return reject("`shows` must name exactly one verdict or metric in `expect`");
        }
        let Some(correct_index) = question.answers.iter().position(|it| *it == question.correct)
        else {
            return reject("`question.correct` must be one of `question.answers`");
        };
        Ok(Self { id, title, step, question, correct_index, shows, explanation, source, follow_up })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STEP: &str = r#"
        id = "stale"
        title = "A stale read"
        link = "cap?mode=ap&loss=1%"
        caption = "The network is partitioned."
        question = { text = "Is a read stale?", answers = ["No", "Yes"], correct = "Yes" }
        expect.metric.stale = "> 0"
        shows = "stale"
        explanation = "The write cannot cross the partition."
        source = "Gilbert & Lynch 2002"
        follow-up = { question = "Is the store linearizable?", answer = "No." }
    "#;

    #[test]
    fn a_step_finds_its_correct_answer_and_its_page() {
        let step: TourStep = toml::from_str(STEP).expect("a valid step");
        assert_eq!((step.correct_index, step.shows_verdict()), (1, false));
        assert_eq!(step.page(), "cap/?mode=ap&loss=1%25");
    }

    #[test]
    fn a_mistake_in_a_step_is_reported() {
        for (old, new, message) in [
            ("caption =", "veiw = 'history'\ncaption =", "unknown field `veiw`"),
            ("caption =", "at = '1s'\ncaption =", "takes no `at`"),
            ("link =", "view =", "needs its own `link`"),
            ("shows = \"stale\"", "shows = 'reads'", "`shows` must name"),
            ("correct = \"Yes\"", "correct = 'yes'", "must be one of"),
        ] {
            let error = toml::from_str::<TourStep>(&STEP.replace(old, new)).expect_err(new);
            assert!(error.to_string().contains(message), "{error}");
        }
    }
}
