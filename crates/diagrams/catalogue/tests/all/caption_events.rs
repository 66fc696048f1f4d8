//! In every diagram, each caption of the narration belongs to one event of the trace, and predicts
//! nothing.
//!
//! A caption's *event* happens at the caption's time, or at an earlier time on which the caption
//! rests. It has the caption's kind, and concerns a process that the caption names. `stated_events.rs`
//! checks the further nodes and the counts in each sentence.

use crate::helpers::{assert_none, selected};
use crate::random_runs::{bounded_run, example_links, random_link};
use crate::stated_events::starts::drawn;
use figure::{Cue, CueKind, Figure, TraceEvent, TraceKind};
use machine::Time;
use std::collections::BTreeMap;

/// The number of runs of each diagram with a reader's faults, and again with random faults, with all
/// seeds.
const RUNS: u32 = 95;
/// The words of a forecast.
const FORECASTS: [&str; 4] = [" will ", " is about to ", " is going to ", " soon "];

/// The kinds of captions that describe the system or its present state, and no event.
const STATES: &[CueKind] = &[
    CueKind::Introduction,
    CueKind::Opening,
    CueKind::Start,
    CueKind::Blocked,
    CueKind::Unaware,
    CueKind::Threat,
    CueKind::ThreatAvoided,
    CueKind::Done,
    CueKind::MoreLosses,
    CueKind::SuspicionsRepeat,
    CueKind::RequestsFail,
    CueKind::RequestsSucceed,
    CueKind::RequestsStopped,
    CueKind::NoSuccess,
    CueKind::TcpStall,
    CueKind::QuicStall,
];
/// The words of such a caption of another kind.
const STATE_WORDS: [&str; 3] = [" would ", " can win ", " is still waiting "];

/// The kinds of events that no trace lists, because no process takes a step: a lease runs out, the
/// settings change a link, or the scheduler delays or picks a message.
const UNTRACED: &[CueKind] = &[
    CueKind::LeaseExpired,
    CueKind::FaultBegins,
    CueKind::FaultEnds,
    CueKind::LinksChange,
    CueKind::DelaysBounded,
    CueKind::MessageDelayed,
    CueKind::VoteHeld,
    CueKind::Delivery,
];

/// The kinds of captions whose event has a particular kind in the trace.
const TRACE_KINDS: [(CueKind, TraceKind); 10] = [
    (CueKind::Crash, TraceKind::Crash),
    (CueKind::Restart, TraceKind::Restart),
    (CueKind::Pause, TraceKind::Pause),
    (CueKind::Resume, TraceKind::Resume),
    (CueKind::Partition, TraceKind::Network),
    (CueKind::Heal, TraceKind::Network),
    (CueKind::PacketLost, TraceKind::Lost),
    (CueKind::CorrectSuspicion, TraceKind::Suspected),
    (CueKind::FalseSuspicion, TraceKind::Suspected),
    (CueKind::Trust, TraceKind::Trusted),
];

/// Returns the ids of the servers and of the clients that a caption names.
fn named_processes(text: &str) -> [Vec<String>; 2] {
    let words: Vec<_> = text.split(|it: char| !it.is_alphanumeric()).collect();
    let is_server = |word: &str| matches!(word.as_bytes(), [b'A'..=b'Z'] | [b'p', b'1'..=b'9']);
    // "A" alone may be the article.
    let mut servers: Vec<_> = words.iter().filter(|it| is_server(it)).collect();
    if servers.iter().all(|it| **it == "A") && (text.starts_with("A ") || text.contains(". A ")) {
        servers.clear();
    }
    let clients = words.array_windows().filter(|[word, _]| *word == "Client");
    [
        servers.into_iter().map(|it| (*it).to_owned()).collect(),
        clients.map(|[_, number]| format!("c{number}")).collect(),
    ]
}

/// Returns true if an event of the trace can be the one that a caption reports.
fn is_event_of(cue: &Cue, event: &TraceEvent) -> bool {
    let is_timely = event.at == cue.at || event.at < cue.at && cue.basis.events.contains(&event.at);
    if !is_timely || TRACE_KINDS.iter().any(|it| it.0 == cue.kind && it.1 != event.kind) {
        return false;
    }
    let ends = event.message.iter().flat_map(|it| [&it.from, &it.to]);
    let parties: Vec<_> = event.process.iter().chain(ends).collect();
    let [servers, clients] = named_processes(&cue.text);
    // A picture without clients names a request by its replica.
    let is_unnamed_client = event.kind == TraceKind::Client && clients.is_empty();
    parties.is_empty()
        || is_unnamed_client
        || servers.is_empty() && clients.is_empty()
        || parties.iter().any(|it| servers.contains(it) || clients.contains(it))
}

/// Returns true if an event of the busy server can be the one that a caption reports. Its picture and
/// its captions follow samples, so the event has happened since the previous sample.
fn is_sampled_event_of(cue: &Cue, event: &TraceEvent) -> bool {
    let words = match cue.kind {
        CueKind::Crash => "the server crashes",
        CueKind::Restart => "the server restarts",
        CueKind::BreakerOpens => "the circuit breaker opens",
        _ => return false,
    };
    event.text.starts_with(words) && event.at <= cue.at && cue.at <= event.at + Time::ms(100)
}

/// Checks a computed run, and keeps the first problem of each kind of caption.
fn check(mut figure: Figure, problems: &mut BTreeMap<String, String>) {
    let mut trace = Vec::new();
    figure.seek(figure.end());
    figure.trace(&mut |event| trace.push(event.clone()));
    // A main picture may show auxiliary runs, whereas the view of the messages shows the traced run.
    let traced_view = figure.entry().view_index(Some("lanes")).unwrap_or(figure::MAIN_VIEW);
    for view in [figure::MAIN_VIEW, traced_view] {
        let narration = figure.narration_of(view);
        for mut cue in [narration.preparation, narration.cues].concat() {
            scene::id_marks::unmark(&mut cue.text);
            let has = |words: &[&str]| words.iter().any(|it| cue.text.contains(it));
            let is_state = STATES.contains(&cue.kind) || has(&STATE_WORDS);
            let is_traced =
                view == traced_view && !trace.is_empty() && !UNTRACED.contains(&cue.kind);
            let is_reported = |it| is_event_of(&cue, it) || is_sampled_event_of(&cue, it);
            let problem = if has(&FORECASTS) {
                "forecast"
            } else if is_traced && !is_state && !trace.iter().any(is_reported) {
                "no such event"
            } else {
                continue;
            };
            let key = format!("{problem}: {} in {}", cue.kind.id(), figure.entry().id);
            let place = || format!("{}&t={}: {}", figure.link(false), cue.at, cue.text);
            problems.entry(key).or_insert_with(place);
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn each_caption_reports_an_event_of_the_trace_and_no_forecast() {
    let mut problems = BTreeMap::new();
    for entry in selected() {
        let seeds = 0..sampling::scaled(RUNS);
        let random = seeds.clone().map(|seed| random_link(entry, seed));
        for link in example_links(entry).into_iter().chain(random) {
            check(bounded_run(entry, &link), &mut problems);
        }
        seeds.for_each(|seed| check(drawn(entry, seed), &mut problems));
    }
    assert_none(&Vec::from_iter(problems.iter().map(|(key, place)| format!("{key}: {place}"))));
}
