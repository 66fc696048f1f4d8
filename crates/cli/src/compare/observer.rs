//! `bivalent compare --observer`: reports whether a node can tell two runs apart.

use super::Args;
use crate::open::Policy;
use crate::parsers::RunLength;
use crate::run::set_length;
use crate::{ExitStatus, open};
use anyhow::{Result, anyhow, bail, ensure};
use figure::knowledge::{Incomparable, InputKind, Observation};
use figure::{Clock, Figure, RunTarget, image, second_link};
use machine::{Time, stable_hash};
use params::Link;
use std::collections::BTreeSet;
use std::io::Write;

/// The keys of an iframe's address that only change how the figure looks. `opening` is not among
/// them, because it selects another run.
const DISPLAY_KEYS: [&str; 23] = [
    "actions",
    "against",
    "alt",
    "autoplay",
    "bare",
    "compact",
    "controls",
    "embed",
    "goal",
    "language",
    "live-caption",
    "moment",
    "no-chart",
    "observer",
    "params",
    "perform",
    "ranges",
    "repeat",
    "reveal",
    "theme",
    "titles",
    "transport",
    "verdicts",
];

/// Compares the runs for each observer. Prints nothing unless all comparisons are possible.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let (first, until) = compute(&args.one, &Policy::of(&args.one), args.until)?;
    let resolved = first.opened().to_string();
    let other = second_link(&resolved, &args.other);
    let (second, _) = compute(&other, &Policy::of_second(&args.one, &args.other), args.until)?;
    let (runs, clock) = ([&first, &second], first.clock());
    let [id, other_id] = runs.map(|run| run.entry().id);
    ensure!(id == other_id, lab::compare::Error::DifferentDiagrams(id, other_id));
    let observe = |node: &str| {
        first.observe(&second, node, until).map_err(|error| explain(&error, runs, &resolved, node))
    };
    let observations: Vec<_> =
        args.observer.iter().map(|node| observe(node.trim())).collect::<Result<_>>()?;
    let end = first.recorded_until().min(second.recorded_until());
    let until = until.unwrap_or(end);
    let status = if observations.iter().any(|it| it.difference.is_some()) {
        ExitStatus::Violated
    } else if until > end {
        bail!("--until: the shorter run ends at {}", moment(clock, end));
    } else if observations.iter().any(Observation::is_empty)
        || runs.iter().any(|run| run.is_incomplete_at(until))
    {
        ExitStatus::Unknown
    } else {
        ensure_readable(runs, [&args.one, &other])?;
        ExitStatus::Holds
    };
    for observation in &observations {
        let mut text = describe(observation, clock, until.min(end));
        scene::id_marks::unmark(&mut text);
        writeln!(out, "{text}")?;
    }
    if status == ExitStatus::Holds && trace_hash(&first, until) == trace_hash(&second, until) {
        writeln!(out, "Up to then, both runs have the same events at every node.")?;
    }
    Ok(status)
}

/// Fails if a difference between two permalinks was ignored, because the runs may then look the same only
/// because of a typing mistake.
fn ensure_readable([first, second]: [&Figure; 2], links: [&str; 2]) -> Result<()> {
    let [one, other] = links.map(|link| Link::parse(link).0);
    let mut keys = BTreeSet::from_iter(first.unreadable_differences(&one, &other));
    keys.extend(second.unreadable_differences(&other, &one));
    let entry = first.entry();
    let ids = || entry.parameter_ids();
    keys.retain(|key| !DISPLAY_KEYS.contains(&key.as_str()) || ids().any(|id| id == key));
    ensure!(
        keys.is_empty(),
        "the links differ in settings that could not be read: {}",
        Vec::from_iter(keys).join(", ")
    );
    Ok(())
}

/// Computes a link's run, which is extended if it ends before `until`. Also returns that time.
fn compute(
    link: &str,
    policy: &Policy,
    until: Option<RunLength>,
) -> Result<(Figure, Option<Time>)> {
    let (mut run, _) = policy.open(link)?;
    policy.complete(&mut run, figure::MAIN_VIEW)?;
    let mut end = None;
    if let Some(until) = until {
        let time = match (until, run.clock()) {
            (RunLength::Bare(count), _) => Time::s(count.min(u32::MAX.into())),
            (RunLength::Time(_), Clock::Steps(_)) => {
                bail!("--until: this diagram counts steps; expected a whole number")
            }
            (RunLength::Time(time), _) => time,
        };
        if time > run.computed_until() {
            set_length(&mut run, until)?.1.iter().for_each(open::print_warning);
            policy.check(&mut run, || false)?;
        }
        end = Some(time);
    }
    run.seek(run.end());
    Ok((run, end))
}

/// Formats a time in the diagram's unit. A diagram that counts steps has one in each second.
fn moment(clock: Clock, at: Time) -> String {
    match clock {
        Clock::Steps(name) => format!("{name} {at}"),
        Clock::Time => format!("{at} s"),
    }
}

fn describe(observation: &Observation, clock: Clock, until: Time) -> String {
    // The longer run may deliver its last input after the end of the shorter run.
    let last_inputs = observation.records.iter().filter_map(|record| record.inputs.last());
    let until = last_inputs.map(|input| input.at).fold(until, Time::max);
    let (record, until) = (&observation.records[0], moment(clock, until));
    let name = &record.name;
    if let Some(difference) = &observation.difference {
        let [first, second] = observation.records.each_ref().map(|record| {
            record.inputs.get(difference.index).map_or_else(
                || format!("no further input up to {until}"),
                |input| format!("{}, at {}", input.text, moment(clock, input.at)),
            )
        });
        return format!(
            "{name} can tell the runs apart. The first input that differs:\n  \
             first run:   {first}\n  second run:  {second}"
        );
    }
    if observation.is_empty() {
        return format!("{name} received no message and no request in either run up to {until}.");
    }
    let messages = record.inputs.iter().filter(|input| input.kind == InputKind::Message).count();
    let others = record.inputs.len() - messages - 1;
    format!(
        "{name} cannot tell the runs apart up to {until}.\n  It has the same initial state and \
         the same inputs (messages: {messages}, other inputs: {others})."
    )
}

fn trace_hash(run: &Figure, until: Time) -> u64 {
    let mut hash = 0;
    run.trace(&mut |event| {
        if event.at <= until {
            hash = stable_hash(&(hash, event.at, &event.text));
        }
    });
    hash
}

/// Adds the valid choices, or the settings at fault, to an error. `link` is that of the first run.
fn explain(error: &Incomparable, runs: [&Figure; 2], link: &str, node: &str) -> anyhow::Error {
    let (heading, items): (_, Vec<String>) = match error {
        Incomparable::UnknownNode(_) => {
            let [first, second] = runs.map(node_ids);
            ("Nodes of both runs", first.intersection(&second).cloned().collect())
        }
        Incomparable::NoRecord => {
            let sketched = catalogue::ENTRIES.iter().filter(|entry| entry.sketcher.is_some());
            ("Diagrams that record their protocol runs", sketched.map(|it| it.id.into()).collect())
        }
        Incomparable::DifferentPrograms => {
            ("Settings that differ", program_settings(runs, link, node))
        }
        Incomparable::TooLong(_) => return anyhow!("{error} Give an earlier time with --until."),
    };
    if items.is_empty() {
        anyhow!("{error}")
    } else {
        anyhow!("{error}\n{heading}: {}", items.join(", "))
    }
}

/// Returns the ids of a run's nodes and clients. A large run has no sketch, but a trace.
fn node_ids(run: &Figure) -> BTreeSet<String> {
    let mut ids = BTreeSet::new();
    let Ok(sheet) = run.sheet() else {
        run.trace(&mut |event| ids.extend(event.process.clone()));
        return ids;
    };
    for actor in sheet.runs.iter().flat_map(|(_, sketch)| &sketch.actors) {
        if let Some(RunTarget::Process(id)) = actor.target.decode() {
            ids.insert(id.to_owned());
        }
    }
    ids
}

/// Lists the differing settings that change the node's program by themselves, or else all of them.
fn program_settings(runs: [&Figure; 2], link: &str, node: &str) -> Vec<String> {
    let entry = runs[0].entry();
    let (mut decisive, mut others) = (Vec::new(), Vec::new());
    for id in entry.parameter_ids() {
        let [first, second] = runs.map(|run| run.param_value(id).unwrap_or_default());
        if first == second {
            continue;
        }
        let changed = lab::open::link(&second_link(link, &format!("&{id}={second}")));
        let is_decisive = changed.is_ok_and(|(mut run, _)| {
            while run.work(image::SLICE) {}
            runs[0].observe(&run, node, Some(Time::ZERO)).is_err()
        });
        let list = if is_decisive { &mut decisive } else { &mut others };
        list.push(format!("{id} ({first} and {second})"));
    }
    if decisive.is_empty() { others } else { decisive }
}
