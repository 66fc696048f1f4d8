//! Finds the figures whose last picture no claim describes. The chapter may have none.
//!
//! A claim without `t` is checked at the end of the run, but a figure may rest long before that. Its
//! text can then promise a result that the reader never sees.

use crate::block::{BOOK_SWITCHES, Block};
use crate::claim::Claim;
use crate::error::BlockError;
use crate::run::{Run, Runs};
use crate::{expansion, markdown, statements};
use machine::Time;
use std::fs;

/// Returns an error for each figure that plays, unless it has a claim `with t=…` at the moment on
/// which it rests, and that claim is false at the start of the run.
///
/// Every block must begin with a link, and gets all [`BOOK_SWITCHES`]. Only [`expand`](crate::expand)
/// checks that the claims are true.
fn unclaimed_endings(chapter: &str) -> Vec<BlockError> {
    let blocks = expansion::blocks(markdown::parser(chapter, true)).into_iter();
    blocks
        .filter_map(|(range, body)| check(&body, markdown::line_at(chapter, range.start) + 1).err())
        .collect()
}

fn check(body: &str, line: usize) -> Result<(), BlockError> {
    let mut block = Block::read(body, line)?;
    block.inherit(&BOOK_SWITCHES);
    statements::compile(&mut block, line)?;
    let starts_itself = block.switch("repeat").or(block.switch("autoplay")).is_some();
    if block.value("transport") == Some("none") && !starts_itself {
        return Ok(());
    }
    let mut runs = Runs::of(&block)?;
    let claimed = claimed_moments(&block, &mut runs);
    let error = |message| BlockError::new(line, message);
    let rest = resting_moment(&block, &runs.into_shown(&block)?[0]).map_err(error)?;
    let problem = if claimed.contains(&(rest, true)) {
        return Ok(());
    } else if claimed.contains(&(rest, false)) {
        "each claim about that moment already holds at the start".to_owned()
    } else {
        format!("no claim \"with t={rest}s: ...\" states its result")
    };
    Err(error(format!("the figure rests at {rest} s, but {problem}")))
}

/// Returns the time of each claim about the block's own runs, and true if it is false at their start.
fn claimed_moments(block: &Block, Runs { first, second }: &mut Runs) -> Vec<(Time, bool)> {
    let options = block.options.iter().filter(|option| option.key == "expect");
    let claims = options.filter_map(|option| Claim::parse(&option.value).ok());
    claims
        .filter_map(|mut claim| {
            let moment = claim.only_moment()?;
            claim.overrides = "t=0";
            let second = second.as_mut().map(|run| &mut run.figure);
            Some((moment, claim.check(&mut first.figure, second, block).is_err()))
        })
        .collect()
}

/// Returns the end of a figure's cycle. A figure without a cycle waits at its link's time, or else
/// plays to the end of its run.
fn resting_moment(block: &Block, run: &Run) -> Result<Time, String> {
    if block.switch("bare").or(block.switch("repeat")).or(block.option("observer")).is_some() {
        return Ok(run.figure.cycle(run.view_index()?).time_after(u32::MAX));
    }
    Ok(run.figure.opened().moment.map_or(Time::MAX, Time::us).min(run.figure.end()))
}

#[test]
fn a_figure_that_plays_needs_a_claim_about_a_change_at_its_resting_moment() {
    let link = "cap?nodes=1&stored=on&clients=2&pace=manual&part=none&ev=ic1-1@1,ic2-0@1.1&t=1.2";
    for (option, is_enough) in [
        ("expect = \"with t=1.2s: event: read node=c2 value=2\"", true),
        ("transport = \"none\"", true),
        ("expect = \"event: read node=c2 value=2\"", false),
        ("expect = \"with t=1.3s: event: read node=c2 value=2\"", false),
        ("expect = \"with t=1.2s&lat=5ms: event: read node=c2 value=2\"", false),
        ("expect = \"with t=1.2s: metric stale: = 0\"", false),
    ] {
        let errors = unclaimed_endings(&format!("```bivalent\n{link}\nbare\n{option}\n```\n"));
        assert_eq!(errors.is_empty(), is_enough, "{option}");
        assert!(errors.iter().all(|it| it.line == 2 && it.message.contains("rests at 1.2 s")));
    }
}

/// The test `every_expectation_of_the_chapter_is_met` checks that these claims are true.
#[test]
fn every_figure_that_plays_ends_on_a_claim() {
    // These figures play an auxiliary run, which no claim can see, next to a result that is constant.
    let constant = ["evidence-cost?example=none&life=10s&", "layers?async=off&from=cap&"];
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../content/chapter");
    let read = |file: &str| fs::read_to_string(format!("{folder}/{file}")).expect(file);
    let summary = read("SUMMARY.md");
    let files: Vec<_> = summary.split(['(', ')']).filter(|it| it.ends_with(".md")).collect();
    assert!(!files.is_empty());
    let mut unclaimed = Vec::new();
    for file in files {
        let text = read(file);
        for error in unclaimed_endings(&text) {
            let link = text.lines().nth(error.line - 1).unwrap_or_default();
            let is_constant = constant.iter().any(|start| link.starts_with(start));
            if !(is_constant && error.message.ends_with("already holds at the start")) {
                unclaimed.push(format!("{file}:{}: {}", error.line, error.message));
            }
        }
    }
    assert!(unclaimed.is_empty(), "{}", unclaimed.join("\n"));
}
