//! Exports a run's narration and its answer to "Why?", with the events that each text rests on.

use crate::trace::EventJson;
use figure::{Basis, Fact, FaultReport, FaultTest, Figure, TraceEvent};
use machine::Time;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The narration up to a figure's playhead. The field names are a stable format.
#[derive(Serialize)]
pub struct Transcript {
    /// The cues, in time order.
    pub narration: Vec<Statement>,
    /// The answer to "Why?" about the result at the playhead, if there is one.
    pub why: Option<Statement>,
    /// The faults that cause that result.
    pub faults: FaultReport,
}

/// A cue, or an answer to "Why?".
#[derive(Serialize)]
pub struct Statement {
    /// The time from which the text is true.
    pub at: Time,
    /// The stable id of the kind of statement.
    pub kind: &'static str,
    /// The text for the reader.
    pub text: String,
    /// The causes that the text states, each as its `kind` and its fields.
    causes: Vec<BTreeMap<&'static str, String>>,
    /// The events of the trace that the text rests on.
    events: Vec<EventJson>,
}

impl Transcript {
    /// Collects the narration of one view of a computed run.
    #[must_use]
    pub fn of(figure: &Figure, view: usize) -> Self {
        let (now, reason) = (figure.now(), figure.reason());
        let cues_of = |view| {
            let narration = figure.narration_of(view);
            [narration.preparation, narration.cues].concat()
        };
        // A main picture may show auxiliary runs, whereas the view "lanes" shows the traced run.
        let lanes = figure.entry().views.iter().position(|view| view.id == "lanes");
        let (mut cues, traced) = (cues_of(view), lanes.map(cues_of));
        cues.retain(|cue| cue.at <= now);
        for cue in &mut cues {
            if traced.as_ref().is_none_or(|traced| traced.contains(cue)) {
                cue.basis.events.push(cue.at);
            }
        }

        let bases = cues.iter().map(|cue| &cue.basis).chain(reason.iter().map(|it| &it.basis));
        let times: BTreeSet<Time> = bases.flat_map(|basis| basis.events.clone()).collect();
        let mut events: Vec<TraceEvent> = Vec::new();
        figure.trace(&mut |event| events.extend(times.contains(&event.at).then(|| event.clone())));

        let statement = |at, kind, text, basis: Basis| {
            let own_events = events.iter().filter(|event| basis.events.contains(&event.at));
            let events = own_events.map(EventJson::of).collect();
            Statement {
                at,
                kind,
                text,
                causes: basis.causes.into_iter().map(fields).collect(),
                events,
            }
        };
        let narration =
            cues.into_iter().map(|cue| statement(cue.at, cue.kind.id(), cue.text, cue.basis));
        let why = reason.map(|reason| statement(now, reason.kind, reason.text, reason.basis));
        let faults = figure.fault_test().map_or_default(FaultTest::finish);
        Self { narration: narration.collect(), why, faults }
    }
}

fn fields(fact: Fact) -> BTreeMap<&'static str, String> {
    fact.fields.into_iter().chain([("kind", fact.kind.id().to_owned())]).collect()
}
