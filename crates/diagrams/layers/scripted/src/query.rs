//! Answers a figure's questions about a scripted run.

use super::journal::{self, Journal, ScriptWording};
use super::{Script, sketch};
use diagram_kit::trace::Tracer;
use figure::run::SimRun;
use figure::sketch::{Detail, Sketch};
use figure::{Account, Cue, CueKind, LogLine, Metric, TextAlternative, Verdict};
use i18n::tr;
use layers_shared::steps;
use machine::{NodeId, Time};

/// A run up to one time.
pub(super) struct Query<'a, S: Script> {
    pub run: &'a SimRun<S, Journal<S>>,
    pub now: Time,
}

impl<S: Script> Query<'_, S> {
    fn script(&self) -> &S {
        &self.run.setup().machine
    }

    fn notes(&self) -> Vec<(Time, NodeId, S::Note)> {
        journal::notes(self.run.record(), self.now)
    }

    /// Returns a sentence for each fault and each note up to a time, in order.
    fn events(&self, until: Time) -> Vec<Cue> {
        let (script, record) = (self.script(), self.run.record());
        let mut cues = journal::fault_cues(record, script.names(), until);
        cues.extend(record.notes_until(until).map(|(at, node, note)| script.cue(at, node, note)));
        machine::sort_by_key(&mut cues, |cue| cue.at);
        cues
    }
}

impl<S: Script> Account for Query<'_, S> {
    fn verdicts(&self) -> Vec<Verdict> {
        self.script().verdicts(&self.notes())
    }

    fn metrics(&self) -> Vec<Metric> {
        self.script().metrics(&self.notes())
    }

    fn text_alternative(&self) -> TextAlternative {
        TextAlternative {
            caption: self.script().introduction(),
            header: [tr!("time"), tr!("event")].map(str::to_owned).into(),
            rows: self.events(self.now).into_iter().map(|it| vec![steps(it.at), it.text]).collect(),
        }
    }

    fn narrate(&self) -> Vec<Cue> {
        let mut cues = self.events(self.now);
        cues.insert(0, Cue::new(CueKind::Introduction, Time::ZERO, self.script().introduction()));
        let conclusion = self.script().conclusion(&self.notes());
        if let Some(at) = conclusion.moment {
            cues.retain(|cue| cue.at != at);
            cues.push(Cue::new(CueKind::Done, at, conclusion.headline.sentence).outcome());
        }
        cues
    }

    fn log_lines(&self, (after, until): (Time, Time)) -> Vec<LogLine> {
        let cues = self.events(until).into_iter().filter(|cue| cue.at > after);
        cues.map(|cue| LogLine::new(cue.at, cue.text.trim_end_matches(['.', '。']))).collect()
    }

    fn sketch(&self, _detail: Detail) -> Option<Sketch> {
        let mut sketch = sketch::record(self.run.setup(), self.now);
        self.script().add_requests(&self.notes(), &mut sketch);
        Some(sketch)
    }

    fn trace(&self, each: &mut dyn FnMut(&figure::TraceEvent)) {
        figure::linking::EXPORTS.require();
        self.run.replay(&mut Tracer(ScriptWording(self.script().names()), each));
    }
}
