//! The targets that the user can point at, and their descriptions.

use super::claim::Assumption;
use super::corners::KeptCorners;
use super::params::Params;
use super::report::ReportInput;
use super::run::Run;
use super::text::{self, ms};
use super::voters;
use diagram_kit::parts::text::paragraph;
use diagram_kit::target::AgreementTarget;
use figure::RunTarget;
use i18n::tr;
use machine::Time;
use scene::target::Field;
use scene::{Target, targets};

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum TriangleTarget {
        /// An assumption that can be switched on or off.
        Assumption(Assumption) = "a",
        /// An edge or the middle of the triangle, by the bits of the corners that it keeps.
        Position(u8) = "s",
        /// The result that applies to the current assumptions.
        Claim = "claim",
        /// The majority that has promised one ballot (phase 1) or has chosen a value (phase 2).
        Majority(u8) = "majority",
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
        let is_held = params.has_adversary() && extra_delay > Time::ZERO;
        let (description, delay) = (narrator.describe(target)?, ms(extra_delay));
        let note =
            if is_held { tr!("The adversary delayed it by {delay}.") } else { String::new() };
        return Some(paragraph(&[&description, &note]));
    }
    if target.decode() == Some(AgreementTarget::BeforeGst) {
        return Some(tr!(
            "Before the global stabilization time, {gst}, messages may take any time. After it \
             each takes at most {delay}. No process knows this time.",
            gst = ms(params.gst),
            delay = ms(params.latency)
        ));
    }
    match target.decode() {
        Some(TriangleTarget::Assumption(assumption)) => {
            let is_requirement = matches!(assumption, Assumption::Safety | Assumption::Liveness);
            let definition = assumption.meaning();
            Some(match (assumption.holds(params), is_requirement) {
                (true, true) => tr!("Required: {definition}"),
                (true, false) => tr!("Assumed: {definition}"),
                _ => tr!("Given up: {definition}"),
            })
        }
        Some(TriangleTarget::Majority(_)) => Some(
            tr!(
                "A majority is more than half of the processes. Any two majorities share a process."
            )
            .to_owned(),
        ),
        Some(TriangleTarget::Position(position)) => {
            let position = KeptCorners(position);
            let title = voters::claim(&position.of(params)).title;
            Some(text::titled(position.label(), title))
        }
        Some(TriangleTarget::Claim) => {
            let claim = voters::claim(params);
            let statement = text::titled(claim.title, claim.sentence);
            let note = ReportInput { params, run, now: run.playhead().now() }.guarantee_note();
            Some(paragraph(&[&tr!("{statement} ({source})", source = claim.source), note]))
        }
        _ => narrator.describe(target),
    }
}
