//! The sentences that narrate the run of the user's design in the search.

use super::diagram::Frontier;
use super::target::FrontierTarget;
use figure::run::Run as _;
use figure::{Cue, CueKind, sentences};
use i18n::tr;
use machine::Time;
use scene::Target;
use store_kit::cluster::{ClusterAt, Narrator};

/// Returns the cues. Playback skips the steady traffic before the first fault or intervention.
pub fn narrate(at: ClusterAt<'_, Frontier>) -> Vec<Cue> {
    let (sites, report) = (at.params.texts.sites(), &at.report);
    let narrator = Narrator::new(at.run, report);
    let mut cues = narrator.faults();
    if !cues.is_empty() || !at.run.inputs().is_empty() {
        cues.extend(narrator.requests());
    }
    if let Some(first) = cues.iter_mut().min_by_key(|cue| cue.at) {
        first.starts_episode = true;
    }
    let first_request = report.operations().first().map_or(Time::ZERO, |it| it.invoked);
    cues.extend(narrator.elections().into_iter().filter(|cue| cue.at > first_request));
    let (replicas, users) = (sites.servers.len(), sites.clients.len());
    let text = sentences(
        &tr!("Your design has one replica." | "Your design has {count} replicas." % replicas),
        &tr!("It serves users in one region." | "It serves users in {count} regions." % users),
    );
    let design: Target = FrontierTarget::UserDesign.into();
    cues.push(Cue::new(CueKind::Introduction, Time::ZERO, text).about([design]));
    cues
}
