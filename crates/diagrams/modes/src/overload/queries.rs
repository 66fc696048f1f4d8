//! Answers a figure's questions about a run of the busy server.

use super::run::LoadRun;
use super::{change, narration, report};
use figure::{Account, Cue, LogLine, Mark, MenuItem, Metric, Objects, TextAlternative, Verdict};
use machine::Time;
use scene::Target;

/// A run of the busy server up to one time.
pub struct ServerAt<'a> {
    pub run: &'a LoadRun,
    pub now: Time,
}

impl Account for ServerAt<'_> {
    fn verdicts(&self) -> Vec<Verdict> {
        vec![report::verdict(self.run, self.now)]
    }

    fn metrics(&self) -> Vec<Metric> {
        report::metrics(self.run, self.now)
    }

    /// All tasks are about the replicas.
    fn tasks(&self) -> Vec<(&'static str, bool)> {
        ["both", "time", "calm", "recover"].map(|id| (id, false)).to_vec()
    }

    fn text_alternative(&self) -> TextAlternative {
        report::text_alternative(self.run, self.now)
    }

    fn narrate(&self) -> Vec<Cue> {
        narration::narrate(self.run, self.now)
    }

    fn marks(&self) -> Vec<Mark> {
        report::marks(self.run, self.now)
    }

    fn log_lines(&self, (after, until): (Time, Time)) -> Vec<LogLine> {
        let events = self.run.log().iter().filter(|(at, _)| after < *at && *at <= until);
        events.map(|(at, event)| LogLine::new(*at, event.describe())).collect()
    }

    fn trace(&self, emit: &mut dyn FnMut(&figure::TraceEvent)) {
        figure::linking::EXPORTS.require();
        super::trace::trace(self.run, emit);
    }
}

impl Objects for ServerAt<'_> {
    fn menu(&self, target: &Target) -> Vec<MenuItem> {
        change::menu(self.run.params(), self.run.sample(self.now).conditions, target)
    }
}
