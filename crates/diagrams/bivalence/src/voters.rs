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
pub use run::VotingRun;
pub use state::SYMBOLS;
pub use tree::LABELS;

use crate::draw::ExplanationTab;
use crate::order::Settings;
use crate::{ENTRY, ViewId};
use diagram_kit::voters::RoundPicture;
use figure::diagram::{Diagram, Preserved, RunAt, RunPlan};
use figure::panes::{Pane, SUMMARY};
use figure::{Account, Entry, Fingerprint, Frame, Objects, Outcome};
use finding::VotingOutcome;
use i18n::tr;
use params::Warning;
use proof::Proof;
use queries::Query;
use scene::{Color, Playback, Scene, Style};

const STAGE: &str = "stage";
const WITH_VOTERS: Option<(&str, &str)> = Some(("protocol", "voters"));

/// The panes of the main picture. The other protocols have only the summary, and only on request.
pub const PANES: &[Pane] = &[
    Pane { when: WITH_VOTERS, ..Pane::new(STAGE, tr!(const "One round"), (305.0, 250.0)) }.about(
        tr!(const "Four voters exchange their votes, and each adopts the majority of those that it counts."),
    ),
    Pane { default_when: WITH_VOTERS, ..Pane::new(SUMMARY, tr!(const "Tree"), (305.0, 260.0)) }.about(
        tr!(const "A tree has the states of the run, and branches to states that allow only one decision."),
    ),
];

/// The diagram with the four voters.
pub struct FourVoters {
    /// The step of the proof that replaces the run's picture and result.
    proof: Option<Proof>,
}

impl Diagram for FourVoters {
    const ENTRY: &'static Entry = &ENTRY;
    type Params = Settings;
    type Run = VotingRun;

    fn notation(_: &Settings) -> MoveNotation {
        MoveNotation
    }

    fn build_run(plan: RunPlan<'_, Self>) -> VotingRun {
        let game = run::Game::of(&plan.params.values);
        // A step of the proof has its own runs, and nothing to play.
        let rounds = if plan.params.texts.proof.is_some() { 0 } else { game.rounds };
        VotingRun::new(run::Game { rounds, ..game }, plan.inputs)
    }

    fn new(settings: &Settings) -> Self {
        let step = settings.texts.proof.filter(|_| settings.values.has_voters());
        Self { proof: step.and_then(Proof::new) }
    }

    fn fingerprint(_: &Settings, run: &VotingRun) -> Fingerprint {
        run.fingerprint()
    }

    /// Removes the keys that only the other protocols can follow.
    fn normalize(settings: &mut Settings) -> Vec<Warning> {
        use ExplanationTab::{Moments, Orders, Starts};
        let texts = &mut settings.texts;
        let proof = texts.proof.take_if(|it| !matches!(it, Starts | Moments | Orders)).map(|_| {
            ("proof", tr!("The four voters have only these steps of the proof: starts, moments and orders."))
        });
        let order = (!std::mem::take(&mut texts.order).is_empty()).then(|| {
            ("order", tr!("The four voters take their late votes from the key ev, such as lAC@0."))
        });
        let warning = |(key, text): (&str, &str)| Warning::adjustment(key, text);
        proof.into_iter().chain(order).map(warning).collect()
    }

    /// Discards the reader's choices when the votes or their chooser change, as the other protocols do.
    fn preserved_on_change(before: &Settings, after: &Settings) -> Preserved {
        let game = |it: &Settings| (it.values.votes, it.values.chooser, it.values.seed);
        if game(before) == game(after) { Preserved::Inputs } else { Preserved::Nothing }
    }

    fn on_new_run(&mut self, settings: &Settings) {
        *self = Self::new(settings);
    }

    fn intervention_label(_: &Settings, input: &Move) -> String {
        input.label()
    }

    fn draw(&mut self, at: RunAt<'_, Self>, frame: Frame, play: Playback<'_>, scene: &mut Scene) {
        scene.rect(scene.bounds(), 0.0, Style::fill(Color::Surface));
        if let Some(proof) = &self.proof {
            return proof.draw(scene);
        }
        let (run, now, followed) = (at.run, at.now, at.params.values.followed.voter());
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

    fn outcome<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Outcome + 'a> {
        match &self.proof {
            Some(proof) => Box::new(proof),
            None => Box::new(VotingOutcome::of(at.run, at.now)),
        }
    }

    fn account<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Account + 'a> {
        Box::new(Query { at, proof: self.proof.as_ref() })
    }

    fn objects<'a>(&'a self, at: RunAt<'a, Self>) -> Box<dyn Objects + 'a> {
        Box::new(Query { at, proof: self.proof.as_ref() })
    }
}
