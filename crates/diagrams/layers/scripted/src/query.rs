//! Answers a figure's questions about a scripted run.

use super::journal::Journal;
use super::{Notes, Script, sketch};
use figure::run::SimRun;
use figure::sketch::{Detail, Sketch};
use figure::{Account, Cue, CueKind, LogLine, Metric, TextAlternative, Verdict};
use i18n::tr;
use layers_shared::steps;
use machine::Time;

/// A run up to one time.
pub(super) struct Query<'a, S: Script> {
    pub run: &'a SimRun<S, Journal<S::Note>>,
    pub now: Time,
}

impl<S: Script> Query<'_, S> {
    fn script(&self) -> &S {
        &self.run.setup().machine
    }

    fn notes(&self) -> &Notes<S::Note> {
        self.run.record().notes(self.now)
    }

    /// Returns a sentence for each fault and each note up to a time, in order.
    fn events(&self, until: Time) -> Vec<Cue> {
        let (script, journal) = (self.script(), self.run.record());
        let mut cues: Vec<Cue> =
            journal.fault_cues(script.names()).filter(|it| it.at <= until).collect();
        cues.extend(
            journal.notes(until).iter().map(|(at, node, note)| script.cue(*at, *node, note)),
        );
        machine::sort_by_key(&mut cues, |cue| cue.at);
        cues
    }
}

impl<S: Script> Account for Query<'_, S> {
    fn verdicts(&self) -> Vec<Verdict> {
        self.script().verdicts(self.notes())
    }

    fn metrics(&self) -> Vec<Metric> {
        self.script().metrics(self.notes())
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
        let conclusion = self.script().conclusion(self.notes());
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
        self.script().add_requests(self.notes(), &mut sketch);
        Some(sketch)
    }

    fn trace(&self, each: &mut dyn FnMut(&figure::TraceEvent)) {
        figure::linking::EXPORTS.require();
        self.run.replay(&mut super::journal::Tracer(self.script().names(), each));
    }
}
