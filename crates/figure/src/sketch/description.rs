//! A sketch in words, for assistive technology.

use super::{Actor, Sheet, Status};
use crate::sentences;
use i18n::tr;
use machine::Time;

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
        match &look.remark {
            Some((remark, _)) => tr!("{state} ({remark})"),
            None => state,
        }
    }
}

impl Sheet {
    /// Describes the picture at a time.
    #[must_use]
    pub fn description(&self, now: Time) -> String {
        let sentence = |caption: &str| tr!("title as a sentence" => "{caption}.");
        let mut parts = Vec::new();
        if now > self.end() {
            parts.push(tr!("The sketch ends at {time} s.", time = self.end()));
        }
        let now = now.min(self.end());
        for (title, sketch) in &self.runs {
            parts.extend((!title.is_empty()).then(|| sentence(title)));
            parts.extend(sketch.actors.iter().map(|actor| sentence(&actor.description(now))));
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
