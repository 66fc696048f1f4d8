//! `bivalent run`: simulates the run of a link and checks its properties.
//!
//! A *link* names a diagram and its settings, and determines one run. A *figure* computes that run
//! and reports a *verdict* for each property: holds, violated or unknown.

use crate::parsers::{self, RunLength};
use crate::text::{self, Align, table, wrapped};
use crate::{ExitStatus, open};
use anyhow::{Result, anyhow, bail};
use figure::{Clock, Figure, Headline, Metric, Report, TextAlternative, Verdict, VerdictStatus};
use lab::narration::Transcript;
use lab::{history, shown, trace};
use machine::{Time, stable_hash};
use params::{Link, Warning};
use serde::Serialize;
use std::io::{self, Write};

/// Simulate a link's run and check its properties
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// A link such as cap or cap?n=7&seed=3, or the full URL of a diagram's page
    link: String,
    /// The length of the run: 20s, 1.5s, 200ms. A bare number means seconds,
    /// or steps in a diagram that counts steps
    #[arg(long, verbatim_doc_comment, value_name = "TIME", value_parser = parsers::run_length, allow_hyphen_values = true)]
    until: Option<RunLength>,
    /// Base the exit status on this verdict only
    #[arg(long, value_name = "ID")]
    verdict: Option<String>,
    /// Print the result as one JSON object
    #[arg(long, group = "form")]
    json: bool,
    /// Print every event of the run in order, one per line. --trace=json prints
    /// one JSON object per line. --trace=shiviz prints a log with vector clocks
    /// for the ShiViz visualizer
    #[arg(long, group = "form", value_name = "FORM", verbatim_doc_comment, hide_possible_values = true, num_args = 0..=1,
          require_equals = true, default_missing_value = "text",
          value_parser = parsers::one_of(&trace::FORMATS))]
    trace: Option<trace::TraceFormat>,
    /// Print the history of client operations as edn (Jepsen), json or csv.
    /// `bivalent judge` reads all three formats
    #[arg(long, group = "form", value_name = "FORM", verbatim_doc_comment,
          hide_possible_values = true, value_parser = parsers::one_of(&history::FORMATS))]
    history: Option<history::HistoryFormat>,
    /// Print the captions that narrate the run, and the answer to "Why?". With
    /// --json, each has its time, its kind, its causes and the events it rests on
    #[arg(long, verbatim_doc_comment, conflicts_with_all = ["trace", "history"])]
    narration: bool,
}

const NOTES: &str = "\
A link with an unknown key or an invalid value is refused with status 3. A permalink, which has
the key v, always runs. It gets the nearest valid settings, and a warning for each change or for a
fingerprint (fp) that does not match.

Without --verdict, the exit status is 1 if any verdict is violated. It is 2 if no verdict is
violated but the first verdict, which is the diagram's main property, is unknown, or if a limit has
left the run incomplete. A property that the run has not tested is unknown.

Examples:
  bivalent run 'cap?example=none&seed=7' --until 20s
  bivalent run 'cap?example=raft-write' --verdict linearizable
  bivalent run 'bivalence?example=chance' --until 40
  bivalent run cap --json | jq -r .hash
  bivalent run 'cap?mode=cp' --narration
  bivalent run cap --trace | grep 'lost'
  bivalent run cap --trace=shiviz > cap.log
  bivalent run cap --history edn > cap.edn";

/// Simulates the run and prints it in the requested format.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let policy = open::Policy::of(&args.link);
    let (mut figure, mut warnings) = policy.open(&args.link)?;
    let mut until = Time::MAX;
    if let Some(length) = args.until {
        let (requested_end, warning) = set_length(&mut figure, length)?;
        until = requested_end;
        warning.iter().for_each(open::print_warning);
        warnings.extend(warning);
    }
    warnings.extend(policy.complete(&mut figure, figure::MAIN_VIEW)?);
    figure.seek(until.min(figure.end()));
    let report = shown::report(&figure);
    let is_incomplete = figure.is_incomplete_at(figure.now());
    let status = exit_status(&report, args.verdict.as_deref(), is_incomplete)?;
    let view = figure.entry().view_index(Link::parse(&args.link).0.view.as_deref());
    let transcript =
        args.narration.then(|| Transcript::of(&figure, view.unwrap_or(figure::MAIN_VIEW)));
    if let Some(format) = args.trace {
        write_lines(out, |line| trace::write(&figure, format, line))?;
    } else if let Some(format) = args.history {
        let events = shown::history(&figure)?;
        write_lines(out, |line| history::write(&events, format, line))?;
    } else if args.json {
        let json = RunJson { transcript, ..RunJson::of(&mut figure, &report, &warnings) };
        writeln!(out, "{}", serde_json::to_string(&json)?)?;
    } else if let Some(transcript) = transcript {
        write!(out, "{}", format_narration(&transcript, &report.headline))?;
    } else {
        write!(out, "{}", format_report(&mut figure, &report))?;
    }
    Ok(status)
}

/// Sets the length of the run through the parameter `len`, if the diagram has that parameter.
/// Returns the requested end time, and a warning if the length could not be set as requested.
pub fn set_length(figure: &mut Figure, until: RunLength) -> Result<(Time, Option<Warning>)> {
    let seconds = |count: u64| Time::s(count.min(u64::from(u32::MAX)));
    // `length` is in the unit of `len`: steps or microseconds. In a diagram that counts steps, each
    // step takes one second of simulated time.
    let (length, end) = match (figure.clock(), until) {
        (Clock::Steps(_), RunLength::Bare(count)) => (count, seconds(count)),
        (Clock::Steps(name), RunLength::Time(_)) => {
            bail!(
                "--until: this diagram counts steps; expected a whole number (one {name} per step)"
            )
        }
        (_, RunLength::Time(until)) => (until.as_us(), until),
        (_, RunLength::Bare(count)) => (seconds(count).as_us(), seconds(count)),
    };
    // A run that counts time in a diagram that counts steps ends by itself.
    let has_length = figure.clock() == figure.entry().clock;
    let warning = match figure.entry().specs.iter().find(|spec| spec.id == "len" && has_length) {
        Some(spec) if length > spec.link_max => {
            bail!("--until: the maximum run length is {}", spec.display(spec.link_max));
        }
        Some(spec) => figure.set_param("len", &spec.text(length)).err(),
        None if end > figure.end() => {
            Some(Warning::remark("until", format!("This run ends at {} s.", figure.end())))
        }
        None => None,
    };
    Ok((end, warning))
}

/// Derives the exit status from the verdict `verdict_id`, or else by the rule in [`NOTES`].
fn exit_status(
    report: &Report,
    verdict_id: Option<&str>,
    is_incomplete: bool,
) -> Result<ExitStatus> {
    let verdicts = &report.verdicts;
    if let Some(id) = verdict_id {
        let selected = verdicts.iter().find(|verdict| verdict.id == id);
        let ids = || verdicts.iter().map(|verdict| verdict.id);
        let selected = selected.ok_or_else(|| {
            anyhow!("this run has no verdict {id:?}{}", text::suggestion(id, ids()))
        })?;
        return Ok(selected.status.into());
    }
    // A property that the configuration does not promise has no effect on the exit status.
    let is_promised_and =
        |status| move |verdict: &Verdict| verdict.is_promised && verdict.status == status;
    Ok(if verdicts.iter().any(is_promised_and(VerdictStatus::Violated)) {
        ExitStatus::Violated
    } else if is_incomplete || verdicts.first().is_some_and(is_promised_and(VerdictStatus::Unknown))
    {
        ExitStatus::Unknown
    } else {
        ExitStatus::Holds
    })
}

/// Writes each line that `produce` emits, and returns the first write error.
fn write_lines(out: &mut dyn Write, produce: impl FnOnce(&mut dyn FnMut(&str))) -> io::Result<()> {
    let mut result = Ok(());
    produce(&mut |line| {
        if result.is_ok() {
            result = writeln!(out, "{line}");
        }
    });
    result
}

/// The run that the link's picture shows.
struct ShownRun {
    /// The link, which names its view if the main picture shows another run.
    link: Link,
    hash: u64,
    events: u64,
    end: Time,
}

impl ShownRun {
    fn of(figure: &mut Figure) -> Self {
        let link = figure.short_link(false);
        if let Some(trace) = figure.view_trace() {
            let events: Vec<_> = trace.iter().map(|event| (event.at, &event.text)).collect();
            let end = trace.last().map_or(Time::ZERO, |event| event.at);
            return Self { link, hash: stable_hash(&events), events: trace.len() as u64, end };
        }
        let needs_view = |_: &String| figure.entry().open(&link).view_trace().is_some();
        let link = Link { view: figure.opened().view.clone().filter(needs_view), ..link };
        Self { link, hash: figure.hash(), events: figure.event_count(), end: figure.now() }
    }
}

/// The output of `--json`. The field names are a stable format, which the manual describes.
#[derive(Serialize)]
struct RunJson<'a> {
    link: String,
    permalink: String,
    hash: String,
    fingerprint: Option<String>,
    events: u64,
    until: Time,
    /// False if a limit has stopped the run, or lost a request or a message, by `until`.
    complete: bool,
    result: &'a Headline,
    verdicts: Vec<VerdictJson<'a>>,
    /// The metrics.
    readout: &'a [Metric],
    table: TextAlternative,
    issues: &'a [Warning],
    #[serde(flatten)]
    transcript: Option<Transcript>,
}

#[derive(Serialize)]
struct VerdictJson<'a> {
    id: &'a str,
    verdict: VerdictStatus,
    label: &'a str,
    why: &'a str,
    /// The same explanation as `why` if the property is violated, and otherwise empty.
    witness: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    since: Option<Time>,
    /// True if the run's configuration promises the property.
    asked: bool,
    /// True if the verdict is unknown because the run has not tested the property.
    waiting: bool,
}

impl<'a> RunJson<'a> {
    fn of(figure: &mut Figure, report: &'a Report, warnings: &'a [Warning]) -> Self {
        let ShownRun { link, hash, events, .. } = ShownRun::of(figure);
        Self {
            permalink: Link { view: link.view.clone(), ..figure.permalink(false) }.to_string(),
            link: link.to_string(),
            hash: format!("{hash:016x}"),
            fingerprint: figure.fingerprint().map(|fingerprint| fingerprint.to_string()),
            events,
            until: figure.now(),
            complete: !figure.is_incomplete_at(figure.now()),
            result: &report.headline,
            verdicts: report.verdicts.iter().map(VerdictJson::of).collect(),
            readout: &report.metrics,
            table: figure.text_alternative(),
            issues: warnings,
            transcript: None,
        }
    }
}

impl<'a> VerdictJson<'a> {
    fn of(verdict: &'a Verdict) -> Self {
        let Verdict { id, label, status, explanation, since, is_promised, waiting } = verdict;
        let witness = if *status == VerdictStatus::Violated { explanation } else { "" };
        Self {
            id,
            verdict: *status,
            label,
            why: explanation,
            witness,
            since: *since,
            asked: *is_promised,
            waiting: *waiting,
        }
    }
}

/// Formats each cue on a line with its time, followed by the result and the answer to "Why?".
fn format_narration(transcript: &Transcript, headline: &Headline) -> String {
    let cues = transcript.narration.iter().map(|cue| format!("{} {}\n", cue.at, cue.text));
    let result = format!("\nResult: {}\n", headline.as_text());
    let why = transcript.why.iter().map(|why| format!("Why? {}\n", why.text));
    let notes = transcript.faults.notes.iter().map(|note| format!("{note}\n"));
    let sufficient = transcript.faults.sufficient.iter().map(|it| (&it.text, &it.link));
    let removals = transcript.faults.removals.iter().map(|it| (&it.text, &it.link));
    let runs = sufficient.chain(removals).map(|(text, link)| format!("{text}\n  {link}\n"));
    cues.chain([result]).chain(why).chain(notes).chain(runs).collect()
}

/// Formats the run's result, verdicts and metrics as text.
fn format_report(figure: &mut Figure, report: &Report) -> String {
    let ShownRun { link, hash, events, end } = ShownRun::of(figure);
    let mut out = format!("{link}\n{events} events in {end} s, hash {hash:016x}\n\n");
    out.push_str(&wrapped(&format!("Result: {}", report.headline.as_text()), 0));
    out.push('\n');
    for verdict in &report.verdicts {
        let since = verdict.since.map_or_default(|at| format!(", since {at} s"));
        out.push_str(&format!("{} {}{since}\n", lab::verdict_glyph(verdict), verdict.label));
        out.push_str(&wrapped(&verdict.explanation, 4));
    }
    out.push('\n');
    let row = |metric: &Metric| {
        // A metric without a value has no unit.
        let unit = metric.amount.map_or_default(|_| metric.unit_text());
        vec![metric.label.to_owned(), metric.text(), unit]
    };
    let rows: Vec<_> = report.metrics.iter().map(row).collect();
    out + table(&[Align::Left, Align::Right, Align::Left], &rows).as_str()
}
