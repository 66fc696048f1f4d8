//! Finds the part of a changed run that a replay shows.
//!
//! A *replay* plays a run again after the reader has changed a setting, so that the reader sees the
//! cause of the new result. It starts with the events that lead to the first outcome that differs
//! from the earlier run. Outcomes are compared by their kinds, because most changes move all times.

use super::Figure;
use crate::{Cue, CueKind, Narration};
use machine::Time;
use std::borrow::Cow;

impl Figure {
    /// Returns the time at which playback from the beginning starts, after any preparation.
    pub fn episode_start(&self) -> Time {
        self.current_narration().episode_start()
    }

    /// Returns the time from which a replay leads to the result at the time `result`. The run must be
    /// computed. If no outcome up to that time differs, the replay starts with the episode.
    pub fn replay_start(&self, result: Time) -> Time {
        let narration = self.current_narration();
        let difference = |earlier| first_difference(&narration.cues, earlier, result);
        let start = self.earlier_outcomes.as_deref().and_then(difference);
        start.unwrap_or(narration.episode_start()).max(self.picture_start()).min(result)
    }

    /// Returns the kinds of the run's outcomes in time order, once the run is computed.
    pub(super) fn outcome_kinds(&self) -> Option<Vec<CueKind>> {
        let narration = self.status.is_judged.then(|| self.current_narration())?;
        Some(narration.cues.iter().filter(|cue| cue.is_outcome).map(|cue| cue.kind).collect())
    }

    fn current_narration(&self) -> Cow<'_, Narration> {
        if self.status.is_judged {
            Cow::Borrowed(self.beats.get_or_init(|| self.narration()))
        } else {
            Cow::Owned(self.narration())
        }
    }
}

/// Returns the start of the events that lead to the first outcome that differs from `earlier`, if
/// there is such an outcome up to the time `result`.
fn first_difference(cues: &[Cue], earlier: &[CueKind], result: Time) -> Option<Time> {
    let mut earlier = earlier.iter();
    let differs = |cue: &Cue| cue.is_outcome && earlier.next() != Some(&cue.kind);
    let index = cues.iter().take_while(|cue| cue.at <= result).position(differs)?;
    let (before, outcome) = (&cues[..index], &cues[index]);
    // An outcome ends a chain of events, so the cues since the previous outcome lead to this one.
    let chain = before.iter().rev().take_while(|cue| !cue.is_outcome).last().or(before.last())?;
    // A slow request may have begun before that chain.
    let request = before.iter().find(|cue| cue.until >= outcome.at).unwrap_or(chain);
    let cause = outcome.basis.events.iter().copied().fold(chain.at.min(request.at), Time::min);
    before.iter().map(|cue| cue.at).rfind(|at| *at <= cause)
}

#[cfg(test)]
mod tests {
    use super::*;
    use CueKind::{Commit, Partition, Read, RequestRefused, StaleRead, Write};

    fn cue(kind: CueKind, ms: u64) -> Cue {
        Cue::new(kind, Time::ms(ms), "")
    }

    fn episode() -> Vec<Cue> {
        let (commit, refusal) = (cue(Commit, 30).outcome(), cue(RequestRefused, 60).outcome());
        vec![cue(Partition, 10), cue(Write, 20), commit, cue(Read, 40), refusal]
    }

    #[test]
    fn a_replay_starts_with_the_request_whose_outcome_differs() {
        let start = |earlier: &[CueKind], ms| first_difference(&episode(), earlier, Time::ms(ms));
        assert_eq!(start(&[Commit, StaleRead], 60), Some(Time::ms(40)));
        assert_eq!(start(&[Commit], 60), Some(Time::ms(40)));
        assert_eq!(start(&[RequestRefused, StaleRead], 60), Some(Time::ms(10)));
        assert_eq!(start(&[Commit, RequestRefused], 60), None);
        assert_eq!(start(&[Commit, StaleRead], 59), None);
    }

    #[test]
    fn a_replay_includes_a_slow_request_and_a_recorded_cause() {
        let start = |cues: &[Cue]| first_difference(cues, &[Commit], Time::s(1));
        let mut cues = episode();
        cues[1].until = Time::ms(60);
        assert_eq!(start(&cues), Some(Time::ms(20)));
        cues[4].basis.events.push(Time::ms(15));
        assert_eq!(start(&cues), Some(Time::ms(10)));
    }
}
