//! `bivalent capsule`: what a service tells its caller of its own mode, checked as the caller would.

mod schema;

use crate::Status;
use crate::text::text_of;
use anyhow::{Context, Result};
use serde_json::Value;
use std::io::Write;

/// Check context capsules: is all there, and does the evidence support the mode?
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Asked {
    /// A capsule, or several, each as one JSON object; - is standard input
    file: String,
}

const NOTES: &str = "\
What a capsule has to hold is in static/context-capsule.schema.json, which the site publishes too. A
replica that says it works as usual has to have heard more than half of all members.

Examples:
  bivalent capsule answer.json
  echo '{\"replica\": \"D\", \"mode\": \"target\", \"since\": 2, \"heard\": [\"D\", \"E\"], \"members\": 5}' |
    bivalent capsule -";

/// Checks the capsules of a file.
pub fn run(asked: &Asked, out: &mut dyn Write) -> Result<Status> {
    let text = text_of(&asked.file, &asked.file)?;
    check(&text, out).with_context(|| asked.file.clone())
}

fn check(text: &str, out: &mut dyn Write) -> Result<Status> {
    let (mut count, mut status) = (0, Status::Holds);
    for capsule in serde_json::Deserializer::from_str(text).into_iter::<Value>() {
        count += 1;
        let capsule = capsule.with_context(|| format!("capsule {count} is no JSON"))?;
        let mut wrong = schema::violations(&capsule, "");
        if wrong.is_empty() {
            wrong.extend(unsupported(&capsule));
        }
        for what in &wrong {
            writeln!(out, "✗ capsule {count}: {what}")?;
            status = Status::Violated;
        }
        if wrong.is_empty() {
            writeln!(out, "✓ capsule {count}")?;
        }
    }
    anyhow::ensure!(count > 0, "there is no capsule in it");
    Ok(status)
}

/// What a replica claims without having heard a majority.
fn unsupported(capsule: &Value) -> Option<String> {
    if let Some(calls) = capsule.get("calls") {
        return unsupported(calls);
    }
    let heard = capsule["heard"].as_array().map_or(0, Vec::len) as u64;
    let members = capsule["members"].as_f64()? as u64;
    let claims = capsule["mode"] == "target" && 2 * heard <= members;
    claims.then(|| {
        format!(
            "{} works as usual, and has heard {heard} of {members}: no majority",
            capsule["replica"]
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use figure::{Figure, Frame};
    use scene::Scene;

    fn checked(text: &str) -> (Status, String) {
        let mut out = Vec::new();
        let status = check(text, &mut out).expect("it is JSON");
        (status, String::from_utf8(out).expect("text"))
    }

    /// What the picture of modes tells of services in front of replicas, each moment of the example.
    #[test]
    fn capsules_of_a_run_are_valid() {
        let entry = diagrams::ENTRIES.iter().find(|entry| entry.id == "modes").expect("modes");
        let example = entry.presets.iter().find(|preset| preset.id == "chain").expect("chain");
        let link = format!("modes?{}", example.query);
        let mut figure: Box<dyn Figure> = entry.open(&params::Link::parse(&link).0);
        while figure.work(10_000) {}
        figure.seek(figure.end());
        let mut scene = Scene::default();
        figure.scene(Frame { width: 900.0, height: 480.0, view: None, zoom: 4.0 }, &mut scene);
        let capsules = scene.hits.iter().filter(|hit| hit.sign == "call");
        let capsules: Vec<&str> = capsules.map(|hit| hit.label.as_ref()).collect();
        assert!(capsules.iter().any(|one| one.contains(r#""mode":"half-open""#)), "{capsules:?}");
        let (status, said) = checked(&capsules.join("\n"));
        assert_eq!(status, Status::Holds, "{said}");
    }

    #[test]
    fn what_is_missing_is_named() {
        let replica = r#"{"replica":"D","mode":"target","since":2,"heard":["D","E"]"#;
        let (status, said) = checked(&format!("{replica}}}"));
        assert_eq!(
            (status, said.contains("\"members\" is a required property")),
            (Status::Violated, true),
            "{said}"
        );
        let (status, said) = checked(&format!("{replica},\"members\":5}}"));
        assert_eq!(
            (status, said.contains("heard 2 of 5: no majority")),
            (Status::Violated, true),
            "{said}"
        );
        assert_eq!(checked(&format!("{replica},\"members\":3}}")).0, Status::Holds);
        assert_eq!(checked(&format!("{replica},\"members\":5.0}}")).0, Status::Violated);
        let nested = format!(r#"{{"service":"D.1","mode":"open","since":1,"calls":{replica}}}}}"#);
        assert!(checked(&nested).1.contains("in /calls"));
        assert!(check("{", &mut Vec::new()).is_err());
    }
}
