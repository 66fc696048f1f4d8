//! The questions that every puzzle answers. A puzzle takes the place of the run in a figure's
//! result, checks, metrics and text alternative.

use figure::{Headline, MenuItem, Metric, Outcome, OutcomeKind, Reason, TextAlternative, Verdict};
use machine::Time;
use scene::{Glide, Rect, Scene, Target};

/// A puzzle with the reader's present painting.
pub trait Puzzle {
    /// Draws the puzzle.
    fn draw(&self, area: Rect, glide: Glide, scene: &mut Scene);
    /// Returns the result.
    fn headline(&self) -> Headline;
    /// Returns the caption.
    fn caption(&self) -> String {
        self.headline().sentence
    }
    /// Returns the checks of the painting.
    fn verdicts(&self) -> Vec<Verdict>;
    /// Returns the counts that the picture shows.
    fn metrics(&self) -> Vec<Metric>;
    /// Returns the picture as a table.
    fn text_alternative(&self) -> TextAlternative;
    /// Returns the action of a click on a target.
    fn click(&self, target: &Target) -> Option<MenuItem>;
}

impl Outcome for Box<dyn Puzzle + '_> {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&Puzzle::headline(&**self).tone)
    }

    fn headline(&self) -> Headline {
        Puzzle::headline(&**self)
    }

    fn moment(&self) -> Option<Time> {
        Some(Time::ZERO)
    }

    fn caption(&self) -> String {
        Puzzle::caption(&**self)
    }

    fn reason(&self) -> Option<Reason> {
        None
    }
}
