//! Adds durations to a sketch. Its pictures show the order of events, so without durations a change
//! of the latency would change nothing in them.

use super::{Actor, Look, Sketch, Status};
use i18n::tr;
use machine::Time;
use scene::{Color, number};

/// The link keys that set the latency.
pub const LATENCY_KEYS: [&str; 2] = ["lat", "scale"];

/// Returns a duration for a label. A label that wraps keeps the number with its unit.
#[must_use]
pub fn duration_text(duration: Time) -> String {
    number::duration(duration.as_us()).replace(' ', "\u{a0}")
}

/// Adds a duration to the words for a result, unless they state it. The words for a red result end
/// with its fault, so the duration follows in brackets.
fn add_duration(text: &mut String, color: Color, time: &str) {
    if !text.contains(time) {
        let request = &*text;
        *text = match color {
            Color::Red => tr!("{request} ({time})"),
            _ => tr!("{request} in {time}"),
        };
    }
}

impl Actor {
    /// Returns the index of the last look after `start` that differs from its predecessor.
    fn last_change(&self, start: Time, differs: fn(&Look, &Look) -> bool) -> Option<usize> {
        let is_change = |[(_, old), (at, new)]: &[(Time, Look); 2]| {
            *at > start && new.status == Status::Running && differs(old, new)
        };
        self.looks.array_windows().rposition(is_change).map(|index| index + 1)
    }
}

impl Sketch {
    /// States the duration of each request. Without requests, it states how long after the first
    /// message each node gets its last value, or else its last remark.
    pub fn show_durations(&mut self) {
        for request in &mut self.requests {
            let Some(result) = &mut request.result else { continue };
            let time = duration_text(result.at - request.begun);
            add_duration(&mut result.text, result.color, &time);
            let looks = self.actors[request.client].looks.iter_mut();
            let mut remarks = looks.filter(|(at, _)| *at == result.at);
            if let Some((text, color)) = remarks.next().and_then(|(_, it)| it.remark.as_mut()) {
                add_duration(text, *color, &time);
            }
        }
        let has_request = self.requests.iter().any(|it| it.begun >= self.start);
        let first = self.messages.iter().map(|it| it.sent).find(|at| *at >= self.start);
        if let Some(first) = first.filter(|_| !has_request)
            && !self.show_times(first, |old, new| old.value != new.value)
        {
            self.show_times(first, |old, new| new.remark.is_some() && old.remark != new.remark);
        }
    }

    /// Adds the time since `first` to each actor's last change of one kind. Returns false if no
    /// actor has such a change.
    fn show_times(&mut self, first: Time, differs: fn(&Look, &Look) -> bool) -> bool {
        let mut has_change = false;
        for actor in &mut self.actors {
            let Some(index) = actor.last_change(first, differs) else { continue };
            let (at, Look { state, .. }) = actor.looks[index].clone();
            let time = duration_text(at - first);
            let timed = match &*state {
                "" => tr!("after {time}"),
                state => tr!("{state}, after {time}"),
            };
            let looks = actor.looks[index..].iter_mut().map(|(_, look)| look);
            looks.take_while(|it| it.state == state).for_each(|it| it.state.clone_from(&timed));
            has_change = true;
        }
        has_change
    }
}
