//! Fits a part of a narration into a playing time, by skipping sentences instead of hurrying them.
//!
//! A *passage* lasts from one cue to the next. Each sentence that stays gets its reading time, and
//! all passages share the remaining time in proportion to their usual pace.

use super::pace::scaled;
use super::{Cue, Narration};
use machine::Time;
use std::cmp::Reverse;
use std::ops::Range;

/// The percentage of the playing time that reading may take, if sentences must be skipped. The
/// events of those sentences happen in the rest.
const READING_PERCENT: u64 = 85;

struct Passage {
    times: Range<Time>,
    /// The playing time at the usual pace.
    usual_ms: u32,
    /// The reading time of its sentence, or zero if no sentence is shown.
    reading_ms: u32,
}

impl Passage {
    fn spare_ms(&self) -> u32 {
        self.usual_ms.saturating_sub(self.reading_ms)
    }
}

impl Narration {
    /// Returns the narration whose pace crosses the times `part` within `budget_ms`. It keeps all
    /// cues, and marks those that playback [skips](Cue::is_skipped).
    #[must_use]
    pub fn abridged(mut self, part: Range<Time>, budget_ms: u32) -> Self {
        let first = self.cues.partition_point(|cue| cue.at <= part.start).saturating_sub(1);
        let inside = first..self.cues.partition_point(|cue| cue.at < part.end).max(first);
        let mut passages = self.passages(&self.cues[inside.clone()], &part);
        let whole_ms: u32 = passages.iter().map(|it| it.reading_ms + it.spare_ms()).sum();
        if whole_ms > budget_ms {
            let mut left_ms = scaled(budget_ms, READING_PERCENT, 100);
            let is_last_kept = self.cues.get(inside.end).is_none_or(|next| next.at > part.end);
            for index in by_importance(&self.cues[inside.clone()], is_last_kept) {
                // The first passage has no cue.
                let reading_ms = &mut passages[index + 1].reading_ms;
                if index > 0 && *reading_ms > left_ms {
                    *reading_ms = 0;
                }
                left_ms = left_ms.saturating_sub(*reading_ms);
            }
        }
        for (index, cue) in self.cues.iter_mut().enumerate() {
            cue.is_skipped =
                !inside.contains(&index) || passages[index - first + 1].reading_ms == 0;
        }
        Self { pace: self.pace_of(&passages, budget_ms.min(whole_ms)), ..self }
    }

    /// Divides `part` into the time before the first of `cues`, and one passage for each cue.
    fn passages(&self, cues: &[Cue], part: &Range<Time>) -> Vec<Passage> {
        let starts = cues.iter().map(|cue| (cue.at.max(part.start), cue.reading_ms()));
        let ends = starts.clone().map(|(at, _)| at).chain([part.end]);
        let passage = |((start, reading_ms), end)| {
            let usual_ms = self.ms_until(end).saturating_sub(self.ms_until(start));
            Passage { times: start..end, usual_ms, reading_ms }
        };
        [(part.start, 0)].into_iter().chain(starts).zip(ends).map(passage).collect()
    }

    /// Returns the pace that plays consecutive passages in `total_ms`.
    fn pace_of(&self, passages: &[Passage], total_ms: u32) -> Vec<(Time, u32)> {
        let free_ms = total_ms.saturating_sub(passages.iter().map(|it| it.reading_ms).sum());
        let spare_ms: u32 = passages.iter().map(Passage::spare_ms).sum();
        let mut pace = vec![(passages[0].times.start, 0)];
        let mut elapsed = 0;
        for passage @ Passage { times, usual_ms, reading_ms } in passages {
            let given = reading_ms + scaled(free_ms, passage.spare_ms().into(), spare_ms.into());
            let start_ms = self.ms_until(times.start);
            let changes = self.pace.iter().filter(|(at, _)| times.contains(at));
            let changes = changes.map(|(at, ms)| {
                (*at, scaled(given, ms.saturating_sub(start_ms).into(), (*usual_ms).into()))
            });
            for (at, ms) in changes.chain([(times.end, given)]) {
                extend(&mut pace, at, elapsed + ms);
            }
            elapsed += given;
        }
        pace
    }
}

/// Adds a point to a pace, so that both of its columns still increase strictly.
fn extend(pace: &mut Vec<(Time, u32)>, at: Time, ms: u32) {
    match pace.as_mut_slice() {
        [.., (last_at, _)] if at <= *last_at => {}
        [_, .., (last_at, last_ms)] if ms <= *last_ms => *last_at = at,
        _ => pace.push((at, ms.max(1))),
    }
}

/// Returns the indices of `cues`, with the sentence that a reader needs most in front.
/// `is_last_kept` is true if the last sentence stays on the screen after the playback.
fn by_importance(cues: &[Cue], is_last_kept: bool) -> Vec<usize> {
    let mut indices: Vec<usize> = (0..cues.len()).collect();
    machine::sort_by_key(&mut indices, |&index| {
        let cue = &cues[index];
        let later_count = cues.len() - 1 - index;
        let is_repeated = cues[..index].iter().any(|earlier| earlier.kind == cue.kind);
        // The events just before the end explain the result.
        let is_distant = later_count > usize::from(is_last_kept);
        let is_minor = !cue.is_outcome && (is_repeated || cue.name.is_empty());
        // Every eighth cue precedes every fourth, and so on, which spreads the sentences evenly.
        let spacing = Reverse(later_count.trailing_zeros());
        (index > 0, is_last_kept && later_count == 0, is_repeated, is_distant, is_minor, spacing)
    });
    indices
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::CueKind::{self, Crash, Partition, Read, StaleRead};

    /// Returns a narration with one cue in each second, whose sentences each take 1.9 s to read.
    fn narration(kinds: &[CueKind]) -> Narration {
        let cue =
            |(second, kind): (u64, &CueKind)| Cue::new(*kind, Time::s(second), "a".repeat(50));
        Narration::new((0..).zip(kinds).map(cue).collect(), Time::s(kinds.len() as u64))
    }

    fn shown(narration: &Narration) -> Vec<CueKind> {
        narration.cues.iter().filter(|cue| !cue.is_skipped).map(|cue| cue.kind).collect()
    }

    #[test]
    fn repeated_sentences_are_skipped_first() {
        let kinds = [Partition, Crash, Crash, Crash, Read, Crash, StaleRead];
        let short = narration(&kinds).abridged(Time::ZERO..Time::s(6), 7_000);
        assert_eq!(shown(&short), [Partition, Crash, Read]);
        assert!((6_990..=7_000).contains(&short.duration_ms()), "{short:?}");
        assert!(short.ms_until(Time::s(5)) - short.ms_until(Time::s(4)) >= 1_900, "{short:?}");
    }

    #[test]
    fn a_part_that_fits_keeps_its_sentences_and_its_pace() {
        let whole = narration(&[Partition, Crash, Crash, Crash, Read, StaleRead]);
        let part = whole.clone().abridged(Time::s(3)..Time::s(5), 7_000);
        assert_eq!(shown(&part), [Crash, Read]);
        assert_eq!(part.duration_ms(), whole.ms_until(Time::s(5)) - whole.ms_until(Time::s(3)));
        assert_eq!(whole.abridged(Time::s(3)..Time::s(3), 7_000).duration_ms(), 0);
    }
}
