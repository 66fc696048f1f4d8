//! `bivalent capsule`: validates context capsules, in which a service reports its mode to a caller.
//!
//! A service's capsule holds the capsule of its callee under `calls`, and the chain ends with a
//! replica's capsule or with a [claim]. A replica's *evidence* is `heard`, the members that it has
//! heard from.

mod claim;
mod schema;

use crate::ExitStatus;
use crate::input_file::read_input;
use anyhow::{Context, Result};
use serde_json::Value;
use std::io::Write;
use time::OffsetDateTime;

/// Validate context capsules and check that their evidence supports their mode
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    /// A file with one or more capsules, each a JSON object; - reads standard input
    file: String,

    /// Check that no evidence has expired by this time, such as 2025-10-01T12:00:00Z
    #[arg(long, value_name = "TIME", value_parser = claim::parse_time)]
    at: Option<OffsetDateTime>,
}

const NOTES: &str = "\
A context capsule is a JSON object in which a service or replica reports its current mode. It must
match the schema in static/context-capsule.schema.json, which the site also publishes. A replica
that claims target mode (normal operation) must have heard from a majority of the members. In every
mode, the list \"heard\" must include the replica itself and must not be longer than \"members\".

A capsule may instead name an \"invariant\" and its \"evidence\". Each of these checks runs if the
capsule has its fields:
  - evidence.signatures has at least evidence.quorum_size distinct entries.
  - Neither exceeds evidence.members, and a quorum in the mode Target is a majority.
  - evidence.epoch equals boundary.epoch.
  - evidence.expiration has not passed by the time of --at. The command never reads the clock.
Only the form of the signatures, \"fallback\", \"trace\" and \"obligations\" is checked.

The exit status is 1 if any capsule fails these checks.

Examples:
  bivalent capsule answer.json
  bivalent capsule answer.json --at 2025-10-01T11:59:00Z
  echo '{\"replica\": \"D\", \"mode\": \"target\", \"since\": 2, \"heard\": [\"D\", \"E\"], \"members\": 5}' |
    bivalent capsule -";

/// Checks every capsule in the input file.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    let text = read_input(&args.file, &args.file)?;
    check(&text, args.at, out).with_context(|| args.file.clone())
}

fn check(text: &str, now: Option<OffsetDateTime>, out: &mut dyn Write) -> Result<ExitStatus> {
    let (mut count, mut status) = (0, ExitStatus::Holds);
    for capsule in serde_json::Deserializer::from_str(text).into_iter::<Value>() {
        count += 1;
        let capsule = capsule.with_context(|| format!("capsule {count} is not valid JSON"))?;
        let mut problems = schema::violations(&capsule, "");
        if problems.is_empty() {
            problems = evidence_problems(&capsule, now);
        }
        for problem in &problems {
            writeln!(out, "✗ capsule {count}: {problem}")?;
            status = ExitStatus::Violated;
        }
        if problems.is_empty() {
            writeln!(out, "✓ capsule {count}")?;
        }
    }
    anyhow::ensure!(
        count > 0,
        "the input is empty; expected at least one capsule as a JSON object"
    );
    Ok(status)
}

/// Returns the problems of a capsule's evidence. The capsule must match the schema.
fn evidence_problems(capsule: &Value, now: Option<OffsetDateTime>) -> Vec<String> {
    match capsule.get("calls") {
        // Only the end of the chain has evidence.
        Some(calls) => evidence_problems(calls, now),
        None if capsule.get("invariant").is_some() => claim::problems(capsule, now),
        None => Vec::from_iter(replica_problem(capsule)),
    }
}

/// Returns a message if a replica's evidence is impossible, or does not support target mode.
fn replica_problem(capsule: &Value) -> Option<String> {
    let heard_names = capsule["heard"].as_array()?;
    let heard = heard_names.len() as u64;
    // In JSON Schema, 5.0 and 1e2 are integers.
    let members = capsule["members"].as_f64()? as u64;
    let problem = if heard > members {
        format!("has impossible evidence: it has heard from {heard} of {members} members")
    } else if !heard_names.contains(&capsule["replica"]) {
        "has impossible evidence: \"heard\" must include the replica itself".to_owned()
    } else if capsule["mode"] == "target" && 2 * heard <= members {
        format!(
            "claims target mode without a majority: it has heard from {heard} of {members} members"
        )
    } else {
        return None;
    };
    Some(format!("replica \"{}\" {problem}", input::quote(capsule["replica"].as_str()?)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use figure::{Figure, Frame};
    use scene::Scene;

    fn check_text(text: &str) -> (ExitStatus, String) {
        let mut out = Vec::new();
        let status = check(text, None, &mut out).expect("it is JSON");
        (status, String::from_utf8(out).expect("text"))
    }

    /// Checks the capsules that the example `chain` of the diagram `modes` shows on its calls.
    #[test]
    fn capsules_of_a_run_are_valid() {
        let entry = catalogue::ENTRIES.iter().find(|entry| entry.id == "modes").expect("modes");
        let example = content::lessons::of(entry.id)
            .examples
            .iter()
            .find(|example| example.id == "chain")
            .expect("chain");
        let mut figure: Figure = entry.open(&params::Link::parse(&example.link).0);
        while figure.work(10_000) {}
        figure.seek(figure.end());
        let mut scene = Scene::default();
        let view = entry.view_index(Some("modes")).expect("the timeline");
        figure.draw(Frame { width: 900.0, height: 480.0, view, zoom: 4.0 }, &mut scene);
        let capsules = scene.hits.iter().filter(|hit| hit.symbol == "call");
        let capsules: Vec<&str> = capsules.map(|hit| hit.label.as_ref()).collect();
        assert!(
            capsules.iter().any(|capsule| capsule.contains(r#""mode":"half-open""#)),
            "{capsules:?}"
        );
        let (status, output) = check_text(&capsules.join("\n"));
        assert_eq!(status, ExitStatus::Holds, "{output}");
    }

    #[test]
    fn evidence_must_be_possible_however_the_count_is_written() {
        for (heard, members, expected) in [
            (r#""D","E""#, "5.0", "2 of 5 members"),
            (r#""D","E""#, "1e2", "2 of 100 members"),
            (r#""D","E""#, "3.0", "✓"),
            (r#""D","E""#, "2.5", "expected an integer"),
            (r#""A","B","C","D""#, "3", "impossible evidence: it has heard from 4 of 3"),
            (r#""A","B""#, "3", "must include the replica itself"),
        ] {
            let (status, output) = check_text(&format!(
                r#"{{"replica":"D","mode":"target","since":2,"heard":[{heard}],"members":{members}}}"#
            ));
            assert!(output.contains(expected), "{output}");
            assert_eq!(status == ExitStatus::Holds, expected == "✓", "{output}");
        }
    }

    #[test]
    fn quoted_text_is_one_short_line() {
        let forged = format!("x\\n✓ capsule 2{}", "y".repeat(10_000));
        let rest = r#""mode":"target","since":2,"heard":["D"],"members":1"#;
        for first in [format!(r#""replica":"{forged}""#), format!(r#""replica":"D","{forged}":1"#)]
        {
            let (_, output) = check_text(&format!("{{{first},{rest}}}"));
            assert!(output.lines().count() == 1 && output.len() < 200, "{output}");
        }
    }

    #[test]
    fn a_missing_property_or_majority_is_reported() {
        let replica = r#"{"replica":"D","mode":"target","since":2,"heard":["D","E"]"#;
        let (status, output) = check_text(&format!("{replica}}}"));
        assert_eq!(
            (status, output.contains("\"members\" is a required property")),
            (ExitStatus::Violated, true),
            "{output}"
        );
        let (status, output) = check_text(&format!("{replica},\"members\":5}}"));
        assert_eq!(
            (status, output.contains("it has heard from 2 of 5 members")),
            (ExitStatus::Violated, true),
            "{output}"
        );
        assert_eq!(check_text(&format!("{replica},\"members\":3}}")).0, ExitStatus::Holds);
        assert_eq!(check_text(&format!("{replica},\"members\":5.0}}")).0, ExitStatus::Violated);
        let nested = format!(r#"{{"service":"D.1","mode":"open","since":1,"calls":{replica}}}}}"#);
        assert!(check_text(&nested).1.contains("in /calls"));
        assert!(check("{", None, &mut Vec::new()).is_err());
    }
}
