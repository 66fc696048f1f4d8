//! `bivalent compare`: two runs of one diagram, and what differs.

use crate::text::{Align, table, wrapped};
use crate::{Status, open};
use anyhow::Result;
use lab::compare::{Compare, Error};
use std::io::Write;

/// Compare two runs of one diagram
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Asked {
    /// What a page's address ends in, or the whole address: cap?mode=cp
    one: String,
    /// The other run
    other: String,
}

const NOTES: &str = "\
It prints the first event in which the two runs differ, and then every parameter, verdict and
measurement that is not the same in both. The status is 1 if anything differs.

Examples:
  bivalent compare 'cap?mode=cp' 'cap?mode=ap'
  bivalent compare 'cap?part=none' 'cap?part=none&ev=xA@0.5'";

/// Compares.
pub fn run(asked: &Asked, out: &mut dyn Write) -> Result<Status> {
    let begun = Compare::new([&asked.one, &asked.other]).map_err(|error| {
        let none = if let Error::NoDiagram(none) = &error { Some(none) } else { None };
        open::explained(&error, none)
    });
    let (mut compare, issues) = begun?;
    issues.iter().for_each(open::note);
    while compare.work() {}
    compare.replay_warnings().for_each(open::note);
    let parting = compare.parting();
    let mut differences = compare.differences();
    if parting.is_none() && differences.rows.is_empty() {
        writeln!(out, "The two runs are the same.")?;
        return Ok(Status::Holds);
    }
    if let Some(parting) = parting {
        let ended =
            |event: &str| if event.is_empty() { "it has ended".into() } else { event.to_owned() };
        writeln!(out, "The first event that differs:")?;
        for event in &parting.events {
            write!(out, "{}", wrapped(&ended(event), 2))?;
        }
        writeln!(out)?;
    }
    differences.rows.insert(0, differences.head);
    write!(out, "{}", table(&[Align::Left; 3], &differences.rows))?;
    Ok(Status::Violated)
}
