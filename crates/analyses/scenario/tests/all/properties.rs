//! Seeded property tests of the parser and the compiler.

use crate::replay;
use figure::FactKind;
use machine::Time;
use proptest::prelude::*;
use proptest::sample::select;
use scenario::{FORMS, compile, is_statement, parse};

/// Returns a statement's example in which one word is replaced.
fn damaged_line() -> impl Strategy<Value = String> {
    let word = prop_oneof![
        "\\PC{0,6}",
        "[\"“„'«»|:：#＃.,，= \u{200b}0-9A-C]{0,4}",
        select(scenario::vocabulary("", catalogue::ENTRIES).words)
    ];
    (select(&FORMS[..]), any::<prop::sample::Index>(), word).prop_map(|(form, index, word)| {
        let mut words: Vec<_> = form.example.split(' ').collect();
        *index.get_mut(&mut words) = &word;
        words.join(" ")
    })
}

fn statement() -> impl Strategy<Value = String> {
    prop_oneof![
        "(Al|Bo|Cy) writes [1-9][0-9]{2} at [ABC]",
        "(Al|Bo|Cy) reads at [ABC]",
        "(Al|Bo|Cy) reads at (the leader|a follower)",
        "the clock of [ABC] runs at (50|100|150)%",
        "[ABC] (crashes|restarts|pauses|resumes|times out)",
        "(hold|hold|lose the next) (message|update|ack) from [AB] to [ABC]",
        "release|heal|partition [ABC]|cut A to [BC]|wait [0-3]?[0-9]ms",
        "start the picture|expect (Al is waiting|[ABC] stores nothing)",
    ]
}

fn consensus_statement() -> impl Strategy<Value = String> {
    prop_oneof![
        "[ABC] proposes [XYZ]|A starts the transaction",
        "[ABC] proposes [XYZ]|[BC] votes no|[ABC] times out",
        "[ABC] (crashes|restarts|pauses|resumes)",
        "(hold|lose the next) (message|prepare|promise|accept|vote|decision) from [ABC] to [ABC]",
        "until [ABC] (decides|receives a message from [ABC])",
        "expect ([ABC] decides (X|commit|nothing)|[ABC] (is waiting|stores X)|no decision)",
        "release|heal|partition [ABC]|cut A to [BC]|wait [0-3]?[0-9]ms|start the picture|show",
    ]
}

proptest! {
    #[test]
    fn a_suggestion_for_any_line_is_a_statement(line in prop_oneof![damaged_line(), "[^\n]{0,30}"]) {
        let _ = compile(&line, catalogue::ENTRIES);
        if let Err(error) = parse(&format!("cap\n{line}"), catalogue::ENTRIES) {
            prop_assert_eq!(error.line, 2);
            prop_assert!(error.suggestion.as_deref().is_none_or(is_statement), "{}", error);
        }
    }

    #[test]
    fn decoration_changes_no_statement(line in prop_oneof![statement(), consensus_statement()], bullet in " {0,2}([-*+•] |[1-9][.)] )?", end in "\\.? ?(\r\n){0,2}") {
        let statement = |text: String| parse(&text, catalogue::ENTRIES).map(|it| it.statements[0].statement.clone());
        let decorated = statement(format!("\u{feff}cap\r\n{bullet}{line}{end}"))?;
        prop_assert_eq!(decorated, statement(format!("cap\n{line}"))?);
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// A link whose run differed from the compiler's would miss its messages, and warn of that.
    #[test]
    fn every_compiled_link_replays_without_warnings(
        link in "(cap\\?|cap\\?mode=cp&|quorums\\?|pacelc\\?store=timeline&|evidence\\?)n=3(&jitter=40%)?",
        mut lines in prop::collection::vec(statement(), 4..16),
    ) {
        loop {
            match compile(&format!("{link}\n{}", lines.join("\n")), catalogue::ENTRIES) {
                Ok(compiled) => break drop(replay(&compiled.link)),
                Err(error) => {
                    prop_assert!(!error.message.contains("do not end"), "{}", error);
                    lines.remove(error.line - 2);
                }
            }
        }
    }

    /// The replay must have the compiler's decisions, and no faults can make these differ.
    #[test]
    fn every_consensus_link_replays_the_same_decisions_and_keeps_agreement(
        link in "flp-triangle\\?protocol=paxos&n=[35]|layers\\?show=commit&participants=[23]",
        mut lines in prop::collection::vec(consensus_statement(), 4..20),
    ) {
        let run = loop {
            match scenario::perform(&format!("{link}\n{}", lines.join("\n")), catalogue::ENTRIES) {
                Ok(run) => break run,
                Err(error) => drop(lines.remove(error.line - 2)),
            }
        };
        let events = figure::claim::events(&replay(&run.compiled.link), Time::ZERO..=Time::MAX);
        let replayed = events.iter().filter(|(_, it)| it.kind == FactKind::Decide).map(|it| it.0);
        prop_assert!(replayed.eq(run.decisions.iter().map(|it| it.at)), "{:?}", run);
        prop_assert!(run.decisions.windows(2).all(|it| it[0].value == it[1].value), "{:?}", run);
    }
}
