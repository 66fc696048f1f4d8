//! The narration of a run, and the automatic speed that follows from it.
//!
//! A diagram derives [`Cue`]s from its run. Each cue's sentence is shown for as long as it takes to
//! read, while the playhead crosses the events that it describes. The quiet time between two cues
//! passes quickly.
//!
//! There are two clocks: a [`Time`] is simulated time in the run, and a number of `ms` is real
//! playing time. The *pace* maps one to the other.

mod abridge;
mod beat;
mod pace;

pub use beat::KeyMessage;
pub use pace::KEY_MESSAGE_MS;

use crate::{Basis, Cause, CueKind, Fact};
use i18n::tr;
use machine::Time;
use scene::Target;
use scene::metrics::LINE_BREAK;
use serde::Serialize;

/// The reading time of one character, which is about 270 words a minute.
const MS_PER_CHARACTER: u32 = 38;

/// The number of Latin letters that are as wide as an East Asian character.
const IDEOGRAPH_WIDTH: usize = 2;

/// The number of Latin letters that take as long to read as an East Asian character.
const IDEOGRAPH_READING: usize = 5;
/// The shortest time for which a sentence is shown.
const SENTENCE_MS_MIN: u32 = 1_600;
/// The playing time above which optional cues are left out.
const TOTAL_MS_MAX: u32 = 20_000;
/// The number of attempts to reach that time while some optional cues remain.
const OPTIONAL_TRIES: usize = 16;
/// The longest text that two simultaneous cues may form together. It fills the caption's two lines.
const JOINED_MAX: usize = 150;
/// The largest number of cues. A run with more keeps an even selection.
const CUES_MAX: usize = 200;

/// Joins two texts of whole sentences, either of which may be empty.
#[must_use]
pub fn sentences(first: &str, second: &str) -> String {
    if first.is_empty() || second.is_empty() {
        return [first, second].concat();
    }
    tr!("two sentences" => "{first} {second}")
}

/// Returns the length of a text in Latin letters. An East Asian character counts as `ideograph`
/// letters.
fn length(text: &str, ideograph: usize) -> usize {
    let letters = |c: char| if c >= '\u{2e80}' { ideograph } else { usize::from(c != LINE_BREAK) };
    text.chars().map(letters).sum()
}

/// One sentence of a narration.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Cue {
    /// The kind of event.
    #[cfg_attr(feature = "types", ts(type = "string"))]
    pub kind: CueKind,
    /// The time from which the sentence is true.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub at: Time,
    /// The end of the events that the sentence describes, such as the arrival of its messages.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub until: Time,
    /// One or two short sentences in the present tense.
    pub text: String,
    /// The name of the moment on the playback bar, such as "read refused". Most cues have none.
    pub name: String,
    /// True if the cue ends a chain of events, so that playback after an action can pause here.
    pub is_outcome: bool,
    /// True if playback at the automatic speed has no time for the sentence. A paused figure shows it.
    pub is_skipped: bool,
    /// True if a long narration may leave the cue out.
    #[serde(skip)]
    pub is_optional: bool,
    /// The causes that the text states, and the events that it rests on.
    #[serde(skip)]
    pub basis: Basis,
    /// The objects in the main picture that the sentence is about.
    #[serde(skip)]
    pub actors: Vec<Target>,
    /// The messages that the reader should follow during the sentence.
    #[serde(skip)]
    pub key_messages: Vec<KeyMessage>,
    /// True if the time before the cue is preparation.
    #[serde(skip)]
    pub starts_episode: bool,
    /// True if the text reports the effect of random faults, so that the figure need not do so.
    #[serde(skip)]
    pub has_fault_remark: bool,
}

impl Cue {
    /// Creates a cue for an instant.
    pub fn new(kind: CueKind, at: Time, text: impl Into<String>) -> Self {
        Self::with_text(kind, at, text.into())
    }

    fn with_text(kind: CueKind, at: Time, text: String) -> Self {
        Self {
            kind,
            at,
            until: at,
            text,
            name: String::new(),
            is_outcome: false,
            is_skipped: false,
            is_optional: false,
            basis: Basis::default(),
            actors: Vec::new(),
            key_messages: Vec::new(),
            starts_episode: false,
            has_fault_remark: false,
        }
    }

    /// Appends the sentence of a recorded cause, if there is one.
    #[must_use]
    pub fn because(mut self, cause: Option<Cause>) -> Self {
        if let Some(cause) = cause {
            cause.append_to(&mut self.text, &mut self.basis);
        }
        self
    }

    /// Declares a recorded cause that the text already states.
    #[must_use]
    pub fn stating(mut self, cause: Fact) -> Self {
        self.basis.causes.push(cause);
        self
    }

    /// Adds the time of an event that the text rests on.
    #[must_use]
    pub fn rests_on(mut self, at: Time) -> Self {
        self.basis.events.push(at);
        self
    }

    /// Extends the cue, so that the playhead moves slowly until `until` while the sentence is read.
    #[must_use]
    pub fn until(self, until: Time) -> Self {
        let until = self.key_messages.iter().map(|it| it.ended).fold(until.max(self.at), Time::max);
        Self { until, ..self }
    }

    /// Names the moment on the playback bar, in one to three words.
    #[must_use]
    pub fn named(self, name: impl Into<String>) -> Self {
        Self { name: name.into(), ..self }
    }

    /// Marks the cue as an [outcome](Self::is_outcome).
    #[must_use]
    pub fn outcome(self) -> Self {
        Self { is_outcome: true, ..self }
    }

    /// Marks the cue as [optional](Self::is_optional).
    #[must_use]
    pub fn optional(self) -> Self {
        Self { is_optional: true, ..self }
    }

    /// Returns the time that a reader needs for the sentence, in milliseconds.
    #[must_use]
    pub fn reading_ms(&self) -> u32 {
        (length(&self.text, IDEOGRAPH_READING) as u32 * MS_PER_CHARACTER).max(SENTENCE_MS_MIN)
    }

    /// Adds a cue of the same instant. If both texts do not fit, the later one remains, except that
    /// an optional text never replaces a required one.
    fn absorb(&mut self, later: &mut Self) {
        let fits = [&self.text, &later.text]
            .map(|text| length(text, IDEOGRAPH_WIDTH))
            .iter()
            .sum::<usize>()
            < JOINED_MAX;
        if fits && self.text != later.text {
            self.text = sentences(&self.text, &later.text);
            self.basis.extend(std::mem::take(&mut later.basis));
            if !later.name.is_empty() {
                self.kind = later.kind;
            }
        } else if self.is_optional || !later.is_optional {
            (self.kind, self.basis) = (later.kind, std::mem::take(&mut later.basis));
            self.text = std::mem::take(&mut later.text);
        }
        if !later.name.is_empty() {
            self.name = std::mem::take(&mut later.name);
        }
        self.until = self.until.max(later.until);
        self.actors.append(&mut later.actors);
        self.key_messages.append(&mut later.key_messages);
        self.starts_episode |= later.starts_episode;
        self.has_fault_remark |= later.has_fault_remark;
        self.is_outcome |= later.is_outcome;
        self.is_optional &= later.is_optional;
    }
}

/// The narration of the computed part of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Narration {
    /// The cues, in strictly increasing order of time.
    pub cues: Vec<Cue>,
    /// The cues before the [start of the episode](Self::episode_start), which playback skips.
    #[serde(skip)]
    pub preparation: Vec<Cue>,
    /// Times in the run, each with the milliseconds after which automatic playback reaches it.
    /// Both increase strictly, and the speed is constant between two entries.
    #[cfg_attr(feature = "types", ts(type = "[number, number][]"))]
    pub pace: Vec<(Time, u32)>,
}

impl Narration {
    /// Orders a diagram's cues, and derives the pace of a run that ends at `end`.
    #[must_use]
    pub fn new(mut cues: Vec<Cue>, end: Time) -> Self {
        cues.retain(|cue| cue.at <= end);
        machine::sort_by_key(&mut cues, |cue| cue.at);
        let start = cues.iter().find(|cue| cue.starts_episode).map_or(Time::ZERO, |cue| cue.at);
        let episode = cues.split_off(cues.partition_point(|cue| cue.at < start));
        Self { preparation: Self::paced(cues, end).cues, ..Self::shortened(episode, end) }
    }

    /// Paces a sorted list of cues, without those that would make playback too long.
    fn shortened(mut cues: Vec<Cue>, end: Time) -> Self {
        // Remove optional cues one at a time, from the last. If a few removals are not enough,
        // remove all of them.
        for _ in 0..OPTIONAL_TRIES {
            let narration = Self::paced(cues.clone(), end);
            if narration.duration_ms() <= TOTAL_MS_MAX {
                return narration;
            }
            let Some(last) = cues.iter().rposition(|cue| cue.is_optional) else { break };
            cues.remove(last);
        }
        cues.retain(|cue| !cue.is_optional);
        let stride = cues.len().div_ceil(CUES_MAX).max(1);
        Self::paced(cues.into_iter().step_by(stride).collect(), end)
    }

    /// Joins the simultaneous cues of a sorted list, and computes the pace.
    fn paced(mut cues: Vec<Cue>, end: Time) -> Self {
        cues.dedup_by(|later, earlier| {
            let is_simultaneous = later.at == earlier.at;
            if is_simultaneous {
                earlier.absorb(later);
            }
            is_simultaneous
        });
        let pace = pace::of(&cues, end);
        Self { cues, preparation: Vec::new(), pace }
    }

    /// Makes playback skip the time before `start`, in which the narration must have no cue.
    pub(crate) fn starting_at(mut self, start: Time) -> Self {
        if start > Time::ZERO && self.pace.get(1).is_some_and(|(next, _)| *next > start) {
            self.pace.insert(1, (start, 1));
        }
        self
    }

    /// Returns the playing time of the whole run at the automatic speed, in milliseconds.
    #[must_use]
    pub fn duration_ms(&self) -> u32 {
        self.pace.last().map_or(0, |(_, ms)| *ms)
    }

    /// Returns the time that automatic playback shows after `ms` milliseconds.
    #[must_use]
    pub fn time_after(&self, ms: u32) -> Time {
        let is_unfinished =
            |stretch: &&[(Time, u32)]| matches!(stretch, [_, (_, to_ms)] if ms < *to_ms);
        let Some(&[(from, from_ms), (to, to_ms)]) = self.pace.windows(2).find(is_unfinished) else {
            return self.pace.last().map_or(Time::ZERO, |(time, _)| *time);
        };
        from + Time::us((to - from).as_us() * u64::from(ms - from_ms) / u64::from(to_ms - from_ms))
    }

    /// Returns the milliseconds after which automatic playback shows `time`.
    #[must_use]
    pub fn ms_until(&self, time: Time) -> u32 {
        let is_unfinished =
            |stretch: &&[(Time, u32)]| matches!(stretch, [_, (to, _)] if time < *to);
        let Some(&[(from, from_ms), (to, to_ms)]) = self.pace.windows(2).find(is_unfinished) else {
            return self.duration_ms();
        };
        let elapsed = time.saturating_sub(from);
        from_ms + pace::scaled(to_ms - from_ms, elapsed.as_us(), (to - from).as_us())
    }

    /// Returns the cue that describes the time `now`.
    #[must_use]
    pub fn cue_at(&self, now: Time) -> Option<&Cue> {
        self.preparation.iter().chain(&self.cues).rfind(|cue| cue.at <= now)
    }

    /// Returns the time at which playback pauses to show the effect of an action at `from`. That is
    /// the end of the next outcome, or else of the next cue, or else a tenth of the run later.
    #[must_use]
    pub fn consequence(&self, from: Time) -> Time {
        let end = self.pace.last().map_or(from, |(time, _)| *time);
        let mut later = self.cues.iter().filter(|cue| cue.at >= from && cue.until > from);
        let cue = later.clone().find(|cue| cue.is_outcome).or_else(|| later.next());
        let Some(cue) = cue else { return end.min(from + Time::us(end.as_us() / 10)) };
        // The pause must show this cue's sentence, and not the next one.
        let next = self.cues.iter().find(|next| next.at > cue.at);
        next.map_or(cue.until, |next| cue.until.min(next.at - Time::us(1))).min(end)
    }
}

/// The plain answer to "Why?" about a figure's result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The stable id of the kind of answer, in kebab case, such as `stale-read`.
    pub kind: &'static str,
    /// The event that decided the result, and its cause if the run has recorded one.
    pub text: String,
    /// The objects in the main picture that the sentences are about.
    pub targets: Vec<Target>,
    /// The causes that the text states, and the events that it rests on.
    pub basis: Basis,
}

impl Reason {
    /// Creates an answer that highlights `targets`.
    pub fn new(kind: &'static str, text: impl Into<String>, targets: Vec<Target>) -> Self {
        Self { kind, text: text.into(), targets, basis: Basis::default() }
    }

    /// Appends the sentence of a recorded cause, if there is one.
    #[must_use]
    pub fn because(mut self, cause: Option<Cause>) -> Self {
        if let Some(cause) = cause {
            cause.append_to(&mut self.text, &mut self.basis);
        }
        self
    }

    /// Declares a recorded cause that the text already states.
    #[must_use]
    pub fn stating(mut self, cause: Fact) -> Self {
        self.basis.causes.push(cause);
        self
    }

    /// Adds the time of an event that the text rests on.
    #[must_use]
    pub fn rests_on(mut self, at: Time) -> Self {
        self.basis.events.push(at);
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cue(ms: u64, characters: usize) -> Cue {
        Cue::new(CueKind::Crash, Time::ms(ms), "a".repeat(characters))
    }

    #[test]
    fn sentences_get_their_reading_time_and_quiet_stretches_are_skipped() {
        let cues = vec![cue(40_000, 200).until(Time::ms(40_100)), cue(0, 100)];
        let narration = Narration::new(cues, Time::s(60));
        let pace = [(0, 0), (600, 3_800), (40_000, 4_100), (40_600, 11_700), (60_000, 12_000)];
        assert_eq!(narration.pace, pace.map(|(time, ms)| (Time::ms(time), ms)));
        assert_eq!(narration.time_after(1_900), Time::ms(300));
        assert_eq!(narration.time_after(99_000), Time::s(60));
    }

    #[test]
    fn a_short_narration_is_slowed_down_and_a_long_one_loses_its_optional_cues() {
        assert_eq!(Narration::new(Vec::new(), Time::s(1)).duration_ms(), pace::TOTAL_MS_MIN);
        let count = |characters| {
            let cues = vec![cue(0, characters), cue(10, characters).optional()];
            Narration::new(cues, Time::s(1)).cues.len()
        };
        assert_eq!((count(100), count(300)), (2, 1));
    }

    #[test]
    fn simultaneous_cues_are_joined() {
        let at = Time::ms(5);
        let cues = vec![
            Cue::new(CueKind::Crash, at, "A crashes."),
            Cue::new(CueKind::Crash, at, "B crashes.").named("crash"),
        ];
        let joined = Cue::new(CueKind::Crash, at, "A crashes. B crashes.").named("crash");
        assert_eq!(Narration::new(cues, Time::s(1)).cues, [joined]);
    }

    #[test]
    fn an_action_plays_to_the_next_outcome() {
        let cues = vec![cue(100, 9).outcome(), cue(200, 9), cue(300, 9).outcome(), cue(400, 9)];
        let narration = Narration::new(cues, Time::s(1));
        let consequence = |ms| narration.consequence(Time::ms(ms));
        assert_eq!([100, 300, 400, 950].map(consequence), [300, 400, 500, 1_000].map(Time::ms));
    }
}
