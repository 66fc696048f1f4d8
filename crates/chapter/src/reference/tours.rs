//! The learning spiral as three tours, and the anti-patterns as a quiz. Both are made of stops.

mod intuition;
mod mastery;
mod quiz;
mod understanding;

use super::{Run, Source};
pub use quiz::QUIZ;

/// The three passes through the chapter.
pub const TOURS: &[Tour] = &[intuition::TOUR, understanding::TOUR, mastery::TOUR];

/// A sequence of stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tour {
    /// Stable id.
    pub id: &'static str,
    /// Its heading.
    pub title: &'static str,
    /// Who it is for, and where it leads.
    pub about: &'static str,
    /// Its stops, in order.
    pub stops: &'static [Stop],
    /// The transfer tests that close it, in the order of [`DISTANCES`].
    pub transfer: [Question; 3],
}

/// How far each transfer test is from what a tour has shown.
pub const DISTANCES: [&str; 3] = ["Near", "Medium", "Far"];

/// A story, a prediction, and the run that settles it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    /// Stable id, unique among all stops: links and a reader's progress name it.
    pub id: &'static str,
    /// Its heading.
    pub title: &'static str,
    /// The situation.
    pub story: &'static str,
    /// What the reader predicts before the run.
    pub predict: &'static str,
    /// The predictions on offer.
    pub choices: &'static [&'static str],
    /// The index of the one that says what [`Run::shows`].
    pub right: usize,
    /// The run.
    pub run: Run,
    /// Why it turns out so.
    pub lesson: &'static str,
    /// One question to think about afterwards.
    pub question: Question,
    /// Where it was shown.
    pub source: Source,
}

/// An open question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Question {
    /// What is asked.
    pub words: &'static str,
    /// A good answer.
    pub answer: &'static str,
}

const fn ask(words: &'static str, answer: &'static str) -> Question {
    Question { words, answer }
}

/// The stops of all tours, then those of the quiz.
pub fn stops() -> impl Iterator<Item = &'static Stop> {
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
        for Stop { id, choices, right, .. } in stops() {
            assert!(ids.insert(id) && choices.len() > 1 && *right < choices.len(), "{id}");
        }
    }
}
