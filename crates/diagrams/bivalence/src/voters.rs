//! The four voters, with which the diagram's page starts. They run in the simulator, one round in
//! each second, and share only the parameters with the other protocols.
//!
//! - `moves` has the reader's choices, and `run` plays them together with the adversary's or chance's.
//! - `finding` decides the result, and `queries` answers a figure's other questions.
//! - `tree` draws the summary, with the states of `state`. `proof` has three steps of the FLP proof.

mod finding;
mod moves;
mod proof;
mod queries;
mod run;
mod state;
mod tree;

pub use moves::{Move, MoveNotation};
pub use proof::Proof;
pub use queries::Query;
pub use run::VotingRun;
pub use state::SYMBOLS;
pub use tree::LABELS;

use crate::ViewId;
use crate::draw::ExplanationTab;
use crate::order::Settings;
use diagram_kit::voters::RoundPicture;
use figure::panes::{Pane, SUMMARY};
use figure::{Frame, Outcome};
use finding::VotingOutcome;
use i18n::tr;
use params::Warning;
use scene::{Color, Playback, Scene, Style};

const STAGE: &str = "stage";
const WITH_VOTERS: Option<(&str, &str)> = Some(("protocol", "voters"));

/// The panes of the main picture. The other protocols have only the summary, and only on request.
pub const PANES: &[Pane] = &[
    Pane { when: WITH_VOTERS, ..Pane::new(STAGE, tr!(const "One round"), (305.0, 250.0)) }.about(
        tr!(const "Four voters exchange their votes, and each adopts the majority of those that it counts."),
    ),
    Pane {
        default_when: WITH_VOTERS,
        controls: &["timeout", "votes", "rounds"],
        ..Pane::new(SUMMARY, tr!(const "Tree"), (305.0, 260.0))
    }
    .about(
        tr!(const "A tree has the states of the run, and branches to states that allow only one decision."),
    ),
];

/// Plays the run that the settings and the reader's moves determine.
pub fn build_run(settings: &Settings, moves: Vec<Move>) -> VotingRun {
    let game = run::Game::of(&settings.values);
    // A step of the proof has its own runs, and nothing to play.
    let rounds = if settings.texts.proof.is_some() { 0 } else { game.rounds };
    VotingRun::new(run::Game { rounds, ..game }, moves)
}

/// Removes the keys that only the other protocols can follow.
pub fn normalize(settings: &mut Settings) -> Vec<Warning> {
    use ExplanationTab::{Moments, Orders, Starts};
    let texts = &mut settings.texts;
    let proof = texts.proof.take_if(|it| !matches!(it, Starts | Moments | Orders)).map(|_| {
        (
            "proof",
            tr!("The four voters have only these steps of the proof: starts, moments and orders."),
        )
    });
    let order = (!std::mem::take(&mut texts.order).is_empty()).then(|| {
        ("order", tr!("The four voters take their late votes from the key ev, such as lAC@0."))
    });
    let warning = |(key, text): (&str, &str)| Warning::adjustment(key, text);
    proof.into_iter().chain(order).map(warning).collect()
}

impl<'a> Query<'a> {
    /// Draws the step of the proof, or else the view that `frame` asks for.
    pub fn draw(&self, frame: Frame, play: Playback<'_>, scene: &mut Scene) {
        scene.rect(scene.bounds(), 0.0, Style::fill(Color::Surface));
        if let Some(proof) = self.proof {
            return proof.draw(scene);
        }
        let (run, now, followed) = (self.run, self.now, self.followed);
        let (rounds, late_color) = (run.rounds(), run.color());
        let round = RoundPicture { rounds, now, followed, late_color, play };
        match ViewId::of(frame) {
            ViewId::Path => scene.draw_panes(&mut |pane, scene| match pane.id {
                STAGE => round.draw(pane.area, scene),
                _ => tree::draw(run, now, scene),
            }),
            ViewId::Proof => tree::draw(run, now, scene),
        }
    }

    /// Returns the result of the step of the proof, or else that of the run.
    pub fn outcome(&self) -> Box<dyn Outcome + 'a> {
        match self.proof {
            Some(proof) => Box::new(proof),
            None => Box::new(VotingOutcome::of(self.run, self.now)),
        }
    }
}
