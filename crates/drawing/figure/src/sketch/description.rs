//! A sketch or a sequence in words, for assistive technology.

use super::{Actor, Message, Request, Sheet, Sketch, Status};
use crate::sentences;
use i18n::tr;
use machine::Time;
use sim::LossReason::{Cut, Down, Dropped, Full, Queue, Random};

/// The largest number of requests or messages that the description of a sequence lists for a run.
const LISTED_MAX: usize = 12;

impl Actor {
    /// Describes the actor at a time.
    #[must_use]
    pub fn description(&self, now: Time) -> String {
        let Some(look) = self.look(now) else { return self.name.clone() };
        let (name, value) = (&self.name, &look.value.text);
        let state = match look.status {
            Status::Crashed => tr!("{name}: crashed"),
            Status::Paused => tr!("{name}: paused"),
            Status::Byzantine => tr!("{name}: Byzantine"),
            Status::Running if value.is_empty() => name.clone(),
            Status::Running => tr!("{name}: {value}"),
        };
        let parts = [look.details(), look.log.description()];
        let parts = parts.iter().filter(|part| !part.is_empty());
        let state = parts.fold(state, |node, details| tr!("{node}, {details}"));
        match &look.remark {
            Some((remark, _)) => tr!("{state} ({remark})"),
            None => state,
        }
    }
}

fn sentence(caption: &str) -> String {
    tr!("title as a sentence" => "{caption}.")
}

/// Describes the last of some events, in order.
fn latest<T>(events: &[T], describe: impl Fn(&T) -> String) -> Vec<String> {
    let omitted = events.len().saturating_sub(LISTED_MAX);
    let note = (omitted > 0).then(|| tr!("Only the latest events are listed.").to_owned());
    note.into_iter().chain(events[omitted..].iter().map(describe)).collect()
}

impl Sketch {
    /// Describes the requests up to a time, or else the messages, and then the nodes at that time.
    fn history(&self, now: Time) -> Vec<String> {
        let is_shown = |at| (self.start..=now).contains(&at);
        let mut parts = if self.requests.is_empty() {
            let shown: Vec<_> = self.messages.iter().filter(|it| is_shown(it.sent)).collect();
            latest(&shown, |it| self.message_description(it, now))
        } else {
            let shown: Vec<_> = self.requests.iter().filter(|it| is_shown(it.begun)).collect();
            latest(&shown, |it| self.request_description(it, now))
        };
        let nodes = &self.actors[..self.node_count()];
        parts.extend(nodes.iter().map(|node| sentence(&node.description(now))));
        parts
    }

    fn request_description(&self, request: &Request, now: Time) -> String {
        let [client, node] = [request.client, request.server].map(|it| &self.actors[it].name);
        match request.result.as_ref().filter(|result| result.at <= now) {
            Some(result) => tr!("{client} at {node}: {request}.", request = result.text),
            None => tr!("{client} at {node}: {request} (pending).", request = request.text),
        }
    }

    fn message_description(&self, message: &Message, now: Time) -> String {
        let [from, to] = [message.from, message.to].map(|it| &self.actors[it].name);
        let texts = [&message.contents, &message.label, &message.value.text];
        let contents =
            texts.into_iter().find(|it| !it.is_empty()).map_or(tr!("a message"), String::as_str);
        match message.ending.loss() {
            _ if message.ended > now => tr!("{from} to {to}: {contents} (in transit)."),
            None => tr!("{from} to {to}: {contents}."),
            Some(Cut) => tr!("{from} to {to}: {contents} (blocked)."),
            Some(Down) => tr!("{from} to {to}: {contents} (receiver down)."),
            Some(Random | Dropped | Full | Queue) => tr!("{from} to {to}: {contents} (lost)."),
        }
    }
}

impl Sheet {
    /// Describes the sketch at a time.
    #[must_use]
    pub fn description(&self, now: Time) -> String {
        self.describe(now, |sketch, now| {
            sketch.actors.iter().map(|actor| sentence(&actor.description(now))).collect()
        })
    }

    /// Describes the sequence up to a time.
    #[must_use]
    pub fn sequence_description(&self, now: Time) -> String {
        self.describe(now, Sketch::history)
    }

    fn describe(&self, now: Time, describe_run: fn(&Sketch, Time) -> Vec<String>) -> String {
        let mut parts = Vec::new();
        if now > self.end() {
            parts.push(tr!("The sketch ends at {time} s.", time = self.end()));
        }
        let now = now.min(self.end());
        for (title, sketch) in &self.runs {
            parts.extend((!title.is_empty()).then(|| sentence(title)));
            parts.extend(describe_run(sketch, now));
            for note in sketch.notes.iter().filter(|it| it.at <= now) {
                let (name, text) = (&sketch.actors[note.actor].name, &note.text);
                parts.push(tr!("Note at {name}: \"{text}\"."));
            }
            if !sketch.cuts_at(now).is_empty() {
                parts.push(tr!("At least one link is cut.").to_owned());
            }
        }
        for observation in &self.observations {
            let name = &observation.records[0].name;
            parts.push(match observation.difference_by(now) {
                Some(_) => tr!("{name} can tell the runs apart."),
                None if observation.is_pending(now) => {
                    tr!("So far, {name} has received more inputs in one run than in the other.")
                }
                None => tr!("{name} cannot tell the runs apart."),
            });
        }
        parts.iter().fold(String::new(), |text, part| sentences(&text, part))
    }
}
