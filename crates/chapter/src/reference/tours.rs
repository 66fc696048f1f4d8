//! Three guided tours of increasing depth, and a quiz on anti-patterns. Both consist of tour steps.

mod intuition;
mod mastery;
mod quiz;
mod understanding;

use super::{Run, Source};
pub use quiz::QUIZ;

/// The three passes through the chapter.
pub const TOURS: &[Tour] = &[intuition::TOUR, understanding::TOUR, mastery::TOUR];

/// A guided tour, which is a sequence of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tour {
    /// Stable id.
    pub id: &'static str,
    /// The heading.
    pub title: &'static str,
    /// The audience and the goal of the tour.
    pub about: &'static str,
    /// The steps, in order.
    pub stops: &'static [TourStep],
    /// The transfer questions at the end of the tour, in the order of [`DISTANCES`].
    pub transfer: [Question; 3],
}

/// The distance of each transfer question from the material of its tour.
pub const DISTANCES: [&str; 3] = ["Near", "Medium", "Far"];

/// One step of a tour: a story, a prediction, and the run that tests the prediction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TourStep {
    /// Stable id, unique among all steps. Links and the reader's saved progress refer to it.
    pub id: &'static str,
    /// The heading.
    pub title: &'static str,
    /// The situation.
    pub story: &'static str,
    /// The question that the reader answers before the run.
    pub predict: &'static str,
    /// The answers that the reader can choose from.
    pub choices: &'static [&'static str],
    /// The index of the correct answer, which matches [`Run::shows`].
    pub right: usize,
    /// The run.
    pub run: Run,
    /// The explanation of the result.
    pub lesson: &'static str,
    /// One question to think about afterwards.
    pub question: Question,
    /// The source of the lesson.
    pub source: Source,
}

/// An open question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Question {
    /// The text of the question.
    pub words: &'static str,
    /// A model answer.
    pub answer: &'static str,
}

const fn ask(words: &'static str, answer: &'static str) -> Question {
    Question { words, answer }
}

/// Iterates over the steps of all tours, followed by the steps of the quiz.
pub fn all_steps() -> impl Iterator<Item = &'static TourStep> {
    TOURS.iter().flat_map(|tour| tour.stops).chain(QUIZ)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn a_tour_has_six_to_ten_stops_each_with_its_own_id_and_a_right_choice() {
        assert!(TOURS.iter().all(|tour| (6..=10).contains(&tour.stops.len())));
        let mut ids: BTreeSet<_> = TOURS.iter().map(|tour| tour.id).collect();
        for TourStep { id, choices, right, .. } in all_steps() {
            assert!(ids.insert(id) && choices.len() > 1 && *right < choices.len(), "{id}");
        }
    }
}
