//! The *beat* of a cue: its actors and its key messages, and the emphasis that follows from them.

use super::{Cue, Narration};
use machine::Time;
use scene::{Beat, Target};

/// The playing time in which a new object, such as a partition's zigzag, grows to its full size.
const GROWTH_MS: f32 = 900.0;

/// A message that a cue is about. It travels for about a second, while other messages are faint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyMessage {
    /// The target of the message's hit region in the main picture.
    pub target: Target,
    /// The time at which the message starts to move.
    pub sent: Time,
    /// The time of its arrival or loss.
    pub ended: Time,
}

impl Cue {
    /// Adds actors, which the main picture must draw while the sentence is shown.
    #[must_use]
    pub fn about<T: Into<Target>>(mut self, actors: impl IntoIterator<Item = T>) -> Self {
        self.actors.extend(actors.into_iter().map(Into::into));
        self
    }

    /// Adds key messages, and extends the cue until the last of them ends.
    #[must_use]
    pub fn showing(mut self, messages: impl IntoIterator<Item = KeyMessage>) -> Self {
        for message in messages.into_iter().filter(|it| it.ended > it.sent.max(self.at)) {
            self.until = self.until.max(message.ended);
            self.key_messages.push(message);
        }
        self
    }

    /// Makes this the first cue of the episode. The time before it is preparation, which playback
    /// skips.
    #[must_use]
    pub fn starting_episode(self) -> Self {
        Self { starts_episode: true, ..self }
    }
}

impl Narration {
    /// Returns the time at which the episode starts, after any preparation.
    #[must_use]
    pub fn episode_start(&self) -> Time {
        self.cues.first().filter(|cue| cue.starts_episode).map_or(Time::ZERO, |cue| cue.at)
    }

    /// Returns the emphasis of the picture at `now`.
    pub(crate) fn beat_at(&self, now: Time, is_playing: bool) -> Beat {
        let Some(cue) = self.cue_at(now) else { return Beat::default() };
        let unfinished = self.cues.iter().filter(|cue| (cue.at..cue.until).contains(&now));
        let messages = unfinished.flat_map(|cue| &cue.key_messages);
        let share = (self.ms_until(now) - self.ms_until(cue.at)) as f32 / GROWTH_MS;
        Beat {
            actors: cue.actors.clone(),
            key_messages: messages.map(|message| message.target.clone()).collect(),
            growth: (is_playing && share < 1.0).then_some((cue.at.as_us(), share)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::super::KEY_MESSAGE_MS;
    use super::*;
    use crate::{CueKind, RunTarget};

    fn message(id: u32, sent: u64, ended: u64) -> KeyMessage {
        let target = RunTarget::Message(id).into();
        KeyMessage { target, sent: Time::ms(sent), ended: Time::ms(ended) }
    }

    /// A fast request, a slow copy and a fast answer, between a preparation and a long sentence.
    fn write() -> Narration {
        let cue = |ms, text: &str| Cue::new(CueKind::Write, Time::ms(ms), text);
        let messages = [message(1, 100, 102), message(2, 102, 300), message(3, 300, 302)];
        let episode = cue(100, "Write.").showing(messages).starting_episode();
        Narration::new(vec![cue(0, "Elect."), episode, cue(500, &"a".repeat(300))], Time::s(1))
    }

    #[test]
    fn each_key_message_gets_the_same_time_after_the_preparation_is_skipped() {
        let narration = write();
        let reached = [100, 102, 300, 302].map(|ms| narration.ms_until(Time::ms(ms)));
        assert_eq!(reached, [0, 1, 2, 3].map(|count| 1 + count * KEY_MESSAGE_MS));
        assert_eq!((narration.episode_start(), narration.cues.len()), (Time::ms(100), 2));
        assert_eq!(narration.cue_at(Time::ms(50)).map(|cue| &*cue.text), Some("Elect."));
    }

    #[test]
    fn other_messages_are_faint_until_the_last_key_message_ends() {
        let is_faint =
            |id, ms| write().beat_at(Time::ms(ms), false).is_faint(&RunTarget::Message(id).into());
        assert_eq!([is_faint(2, 200), is_faint(9, 200), is_faint(9, 302)], [false, true, false]);
    }

    #[test]
    fn an_object_grows_only_during_playback() {
        let share = |is_playing| write().beat_at(Time::ms(101), is_playing).grown_share(100_000);
        assert!((0.4..0.6).contains(&share(true)) && share(false) >= 1.0);
    }
}
