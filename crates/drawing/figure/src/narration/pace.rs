//! Derives the automatic speed from a run's cues.
//!
//! The run is divided into *stretches*, at the start and the end of each cue and each key message.
//! A stretch first gets the time that its key messages need. The stretches of a cue are then
//! slowed down together, until its sentence can be read. The quiet time between cues passes quickly.

use super::{Cue, KeyMessage};
use machine::Time;

/// The shortest playing time of a key message.
pub const KEY_MESSAGE_MS: u32 = 850;
/// The time in which the playhead crosses a quiet stretch.
const SKIP_MS: u32 = 300;
/// The shortest playing time of a run. A run with few cues is slowed down to this time.
pub const TOTAL_MS_MIN: u32 = 10_500;

/// Returns the [pace](super::Narration::pace) for cues in strictly increasing order of time.
pub fn of(cues: &[Cue], end: Time) -> Vec<(Time, u32)> {
    let mut pace = vec![(Time::ZERO, 0)];
    // Extends the playback by `ms`, in which the playhead moves on to `time`.
    let mut play_until = |time: Time, ms: u32| {
        let (last, elapsed) = pace[pace.len() - 1];
        if time > last {
            pace.push((time, elapsed + ms));
        }
    };
    // A key message can still travel when the next sentence begins.
    let mut messages: Vec<&KeyMessage> = Vec::new();
    for (index, cue) in cues.iter().enumerate() {
        let next = cues.get(index + 1).map_or(end, |next| next.at);
        play_until(cue.at, if cue.starts_episode { 1 } else { SKIP_MS });
        messages.extend(&cue.key_messages);
        messages.retain(|message| message.ended > cue.at);
        // Time advances slowly during a sentence about an instant, so that the picture keeps moving.
        let advance = Time::us(((next - cue.at).as_us() / 4).min(end.as_us() / 100).max(1));
        let last_arrival = messages.iter().map(|message| message.ended).max();
        let sentence_end = cue.until.max(last_arrival.unwrap_or(cue.at + advance)).min(next);
        let stretches = stretches((cue.at, sentence_end), &messages);
        let needed: u32 = stretches.iter().map(|(_, ms)| ms).sum();
        let given = needed.max(cue.reading_ms());
        for (time, ms) in stretches {
            play_until(time, scaled(ms, given.into(), needed.into()));
        }
    }
    play_until(end, SKIP_MS);
    let (_, total) = pace[pace.len() - 1];
    if total < TOTAL_MS_MIN {
        for (_, ms) in &mut pace {
            *ms = scaled(*ms, TOTAL_MS_MIN.into(), total.into());
        }
    }
    pace
}

/// Divides a period at the ends of its key messages. Returns the end of each stretch, with the
/// playing time that the stretch needs.
fn stretches((start, end): (Time, Time), messages: &[&KeyMessage]) -> Vec<(Time, u32)> {
    let ends = messages.iter().flat_map(|message| [message.sent, message.ended]);
    let mut times: Vec<Time> = ends.filter(|at| (start..end).contains(at)).collect();
    times.extend([start, end]);
    machine::sort(&mut times);
    times.dedup();
    let stretch = |pair: &[Time]| {
        let (from, to) = (pair[0], pair[1]);
        let travelling = messages.iter().filter(|it| it.sent <= from && to <= it.ended);
        // The fastest message sets the speed. A wait gets its share of one message's time.
        let whole = travelling.map(|it| it.ended - it.sent).min().unwrap_or(end - start);
        (to, scaled(KEY_MESSAGE_MS, (to - from).as_us(), whole.as_us()).max(1))
    };
    times.windows(2).map(stretch).collect()
}

/// Multiplies a playing time by a fraction.
pub fn scaled(ms: u32, numerator: u64, denominator: u64) -> u32 {
    (u64::from(ms) * numerator / denominator.max(1)) as u32
}
