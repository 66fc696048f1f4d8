//! The targets that the user can point at, and their descriptions.

use super::claim::{Assumption, Witness};
use super::draw::KnobPosition;
use super::params::Params;
use super::run::Run;
use super::text::{self, ms};
use crate::kit::target::AgreementTarget;
use figure::RunTarget;
use machine::Time;
use scene::target::Field;
use scene::{Target, targets};

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum TriangleTarget {
        /// An assumption that can be switched on or off.
        Assumption(Assumption) = "a",
        /// A position of the knob, by the bits of the corners that it keeps.
        Position(u8) = "s",
        /// The result that applies to the current assumptions.
        Claim = "claim",
        /// The knob that selects the corners.
        Knob = "knob",
    }
}

impl Field<'_> for Assumption {
    fn write(&self, out: &mut String) {
        out.push_str(self.id());
    }

    fn read(text: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|assumption| assumption.id() == text)
    }
}

/// Returns the full description of a target.
pub fn describe(params: &Params, run: &Run, target: &Target) -> Option<String> {
    let narrator = text::narrator(params, run);
    if let Some(RunTarget::Message(id)) = target.decode() {
        let message = narrator.message(id)?;
        let extra_delay = (message.until - message.sent).saturating_sub(params.latency);
        let is_held = Witness::of(params).has_adversary() && extra_delay > Time::ZERO;
        let reason = match is_held {
            true => format!(
                " The adversary delayed it by {}, so its receiver continues without it.",
                ms(extra_delay)
            ),
            false => String::new(),
        };
        return Some(narrator.describe(target)? + &reason);
    }
    if target.decode() == Some(AgreementTarget::BeforeGst) {
        return Some(format!(
            "Before the global stabilization time, {}, messages may take any time. After it each takes at most {}. No process knows this time.",
            ms(params.gst),
            ms(params.latency)
        ));
    }
    match target.decode() {
        Some(TriangleTarget::Assumption(assumption)) => {
            let is_requirement = matches!(assumption, Assumption::Safety | Assumption::Liveness);
            let state = match (assumption.holds(params), is_requirement) {
                (true, true) => "Required",
                (true, false) => "Assumed",
                _ => "Given up",
            };
            Some(format!("{state}: {}", assumption.meaning()))
        }
        Some(TriangleTarget::Position(position)) => {
            let position = KnobPosition(position);
            let title = Witness::of(&position.of(params)).claim().title;
            Some(format!("{}. {title}", position.label()))
        }
        Some(TriangleTarget::Claim) => {
            let claim = Witness::of(params).claim();
            Some(format!("{}. {} ({})", claim.title, claim.sentence, claim.source))
        }
        _ => narrator.describe(target),
    }
}
