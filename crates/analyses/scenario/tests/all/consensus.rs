//! The statements of Paxos and two-phase commit, and the start of the picture.

use crate::{compiled, error, link, met, performed, replay};

const PAXOS: &str = "flp-triangle?protocol=paxos&n=3";
const COMMIT: &str = "layers?show=commit";
const START: &str = "layers?show=commit; A starts the transaction";

#[test]
fn paxos_needs_a_majority_and_retries_only_when_told() {
    for lines in [
        "expect no decision; B proposes tea; expect A decides tea; expect termination: holds",
        "partition A; A proposes X; heal; wait 5s; expect no decision; A proposes X; \
         expect C decides X; expect event: round node=A number=4",
        "B pauses; C crashes; A proposes X; expect A decides nothing; B resumes; \
         until A decides; expect event: adopt node=A value=X; expect validity: holds",
        "hold accepts from A to B C; A proposes X; expect no decision; release; expect C decides X",
        "lose the next decision from A to C; A proposes X; expect C decides nothing; \
         C proposes Y; expect C decides X",
        "A proposes X; C proposes Y; expect event: adopt node=C value=X; \
         expect event: accepted node=B ballot=1 value=X; expect event: promise node=B; wait 100s; show",
        "hold promises from B C to A; A proposes X; expect no decision; release; expect B decides X",
        "hold accepted from B C to A; A proposes X; expect no decision; release; expect B decides X",
    ] {
        met(&format!("{PAXOS}; {lines}"));
    }
    met("flp-triangle?protocol=paxos&n=5; partition A B; A proposes X; expect no decision; \
         E proposes Y; expect C decides Y");
    met("flp-triangle?paxos=adopt; A proposes X; expect C decides X");
}

#[test]
fn paxos_loses_agreement_without_a_rule_or_a_disk() {
    let adoption = "cut A and C; hold decisions from A to B; A proposes X; C proposes Y";
    let promise = "cut A and C; hold accepts from A to B; hold decisions from C to B; \
                   A proposes X; C proposes Y; release A to B";
    for (rule, lines) in [("adoption", adoption), ("promise", promise)] {
        met(&format!("{PAXOS}; {lines}; expect agreement: holds"));
        met(&format!("{PAXOS}&without={rule}; {lines}; expect agreement: violated"));
    }
    let restart = format!("{PAXOS}; cut A and C; A proposes X; B crashes; B restarts");
    met(&format!("{restart}; C proposes Y; expect C decides X"));
    met(&format!("{restart} empty; C proposes Y; expect C decides Y; expect agreement: violated"));
}

#[test]
fn proposals_are_numbered_by_their_first_use() {
    let text = format!("{PAXOS}; partition A | B; B proposes 2; A proposes 1; heal; B proposes 2");
    assert_eq!(link(&text).names, "1:2,2:1");
    assert!(performed(&text).decisions.iter().map(|it| it.value).eq([1; 3]));
}

#[test]
fn two_phase_commit_follows_the_votes_the_timeouts_and_the_log() {
    for lines in [
        "expect C decides commit; expect event: decide value=commit; expect termination: holds",
        "B votes no; C votes no; expect A decides abort; expect event: decide value=abort",
        "until C receives a prepare from A; A crashes; B times out; expect no decision; \
         expect termination: unknown; A restarts; expect B decides abort",
        "until C receives a prepare from A; A crashes; wait 1s; expect termination: violated",
        "until A decides; A crashes; wait 1s; expect C decides Commit",
    ] {
        met(&format!("{START}; {lines}"));
    }
    for lines in [
        "C votes no; A starts the transaction; until B decides; expect B decides abort",
        "lose the next vote from C to A; A starts the transaction; expect no decision; \
         A times out; expect C decides abort",
        "lose the next commit from A to C; A starts the transaction; expect C decides nothing; \
         C times out; expect C decides commit",
        "hold decisions from A to C; A starts the transaction; expect C decides nothing",
        "hold decisions from A to C; B votes no; A starts the transaction; expect C decides nothing",
        "hold aborts from A to C; A starts the transaction; expect C decides commit; wait 1s; show",
    ] {
        met(&format!("{COMMIT}; {lines}"));
    }
    met("layers?show=commit&participants=5; F votes no; A starts the transaction; \
         expect E decides abort");
}

#[test]
fn a_false_expectation_gives_the_actual_decision() {
    for (text, start) in [
        (
            format!("{PAXOS}; A proposes X; expect B decides Y"),
            "Expected the decision Y. B decides X at ",
        ),
        (format!("{PAXOS}; expect B decides Y"), "Expected the decision Y. B has not decided."),
        (
            format!("{START}; expect B decides abort"),
            "Expected the decision abort. B decides to commit at ",
        ),
        (format!("{START}; expect B decides nothing"), "Expected no decision. B decides to commit"),
        (format!("{START}; expect no decision"), "Expected no decision. A decides to commit"),
    ] {
        let compiled = compiled(&text);
        let result = compiled.unmet().next().and_then(|it| it.expectation.as_ref()).expect(&text);
        assert!(result.message.starts_with(start), "{}", result.message);
    }
}

#[test]
fn an_impossible_last_line_names_the_alternative() {
    let values =
        "partition A; A proposes 1; A proposes 2; A proposes 3; A proposes 4; A proposes 5";
    for (start, lines, part) in [
        (PAXOS, "Alice writes 1 at A", "SERVER proposes VALUE"),
        (PAXOS, "A times out", "Paxos has no statement"),
        (PAXOS, "the leader crashes", "no leader"),
        (PAXOS, "hold votes from A to B", "message, prepare, promise, accept, accepted, reject"),
        (PAXOS, "D proposes X", "The servers are: A, B, C."),
        (PAXOS, "A crashes; A proposes X", "not running"),
        (PAXOS, "partition A; A proposes X; until A decides", "reaches a majority"),
        (PAXOS, &format!("{values}; A proposes 1; A proposes 6"), "at most 5 different values"),
        (PAXOS, "expect X is chosen", "expect B decides X"),
        (PAXOS, "expect X is chosen", "expect event: accepted node=B ballot=1 value=X"),
        (COMMIT, "note B holds locks", "Try: note at B: holds locks"),
        ("cap?mode=cp", "until A steps down", "B leads, another node leads"),
        ("cap?n=3", "lose the next read from B to A", "\"message\" matches every message"),
        (PAXOS, "expect B wins", "expect SERVER decides VALUE"),
        (PAXOS, "lose the next nack from B to A", "Try: lose the next reject from B to A"),
        (PAXOS, "hold proposals from A to B", "kinds are: message, prepare, promise"),
        (COMMIT, "B votes yes", "yes by default"),
        (COMMIT, "The coordinator crashes", "Try: A crashes"),
        (START, "wait 1s; B times out", "already decided"),
        ("cap?mode=cp", "A becomes leader", "\"A times out\" starts an election"),
        ("cap?mode=cp", "expect A leads", "expect event: leader node=A"),
        ("cap?mode=cp", "until A becomes leader", "Try: until A leads"),
        ("cap?mode=cp", "lose the next AppendEntries from A to B", "kinds are: message, update"),
        (COMMIT, "A proposes X", "SERVER starts the transaction"),
        (COMMIT, "lose the next ack from B to A", "prepare, vote, commit, abort, decision"),
        (COMMIT, "B starts the transaction", "Only the coordinator, A"),
        (COMMIT, "A crashes; A restarts empty", "has no statement"),
        (COMMIT, "A votes no", "Only a participant"),
        (COMMIT, "A times out", "not waiting"),
        (COMMIT, "C crashes; A starts the transaction; until B decides", "time out"),
        (START, "A starts the transaction", "already started"),
        (START, "wait 1s; B votes no", "already voted"),
        (START, "expect B decides comit", "Try: expect B decides commit"),
        (START, "expect B commits", "Try: expect B decides commit"),
        (START, "expect B decides", "expect SERVER decides VALUE"),
        ("cap?n=3", "A proposes X", "flp-triangle?protocol=paxos"),
        ("cap?n=3", "expect no decision", "layers?show=commit"),
        ("cap?n=3", "hold prepares from A to B", "message, update, ack, vote, heartbeat"),
        ("cap?n=3", "A crashes; start the picture", "would be empty"),
        ("cap?n=3", "show; start the picture", "before the line with show"),
        ("cap?n=3", "start the picture; A crashes; start the picture", "only once"),
    ] {
        let text = format!("{start}; {lines}");
        let error = error(&text);
        assert_eq!(error.line, text.split("; ").count(), "{text}: {error}");
        assert!(error.explanation().contains(part), "{text}: {error}");
    }
    let error = error("layers?show=commit&n=3; A crashes");
    let corrected = Some("layers?show=commit&participants=2");
    assert_eq!((error.line, error.suggestion.as_deref()), (1, corrected));
}

#[test]
fn the_example_in_an_error_is_valid_for_the_protocol() {
    for start in [PAXOS, COMMIT, "cap"] {
        for form in scenario::FORMS {
            let error = error(&format!("{start}; {} to to", form.keyword));
            let example = error.message.rsplit('"').nth(1).expect("an example");
            let result = scenario::compile(&format!("{start}\n{example}"), catalogue::ENTRIES);
            let problem = result.err().map_or_default(|it| it.message);
            let is_foreign = ["has no statement", "cannot select", "verdict", "not a statement"];
            assert!(!is_foreign.iter().any(|it| problem.contains(it)), "{start}: {problem}");
        }
    }
    assert_eq!(error(&format!("{COMMIT}; hold nacks from B to A")).suggestion, None);
}

#[test]
fn an_unsuitable_first_line_names_the_remedy() {
    for (text, part) in [
        ("paxos", "flp-triangle?protocol=paxos for Paxos"),
        ("raft?n=3", "cap?mode=cp for Raft"),
        ("2pc", "layers?show=commit for two-phase commit"),
        ("layers?show=commit&len=20", "setting len has no effect"),
        ("layers?show=commit&down=1", "setting down has no effect"),
    ] {
        assert!(error(text).message.contains(part), "{text}");
    }
    met("layers?show=commit&participants=3&lat=5ms&seed=2&sched=random");
}

#[test]
fn the_new_keywords_remain_names() {
    met("cap?n=3; start writes picture to prepare at A; no reads prepare; expect no reads picture");
}

#[test]
fn the_picture_starts_between_two_actions_and_keeps_the_run() {
    for (before, after) in [
        ("cap?n=3; Alice writes 1 at A", "Bob reads at B"),
        (&format!("{PAXOS}; partition A; A proposes X"), "C proposes Y"),
        (&format!("{COMMIT}; C crashes"), "A starts the transaction"),
    ] {
        let text = format!("{before}; start the picture; {after}");
        let (lines, since) = (met(&text).lines, link(&text).since.expect("a start"));
        let [.., preparation, _, action] = &lines[..] else { panic!("{text}") };
        assert!(preparation.end_us <= since && since < action.start_us, "{text}");
        let whole = met(&format!("{before}; {after}"));
        assert_eq!(replay(&met(&text).link).hash(), replay(&whole.link).hash());
    }
    let text = "cap?n=3; Alice writes 1 at A; wait 5ms; start the picture; A crashes";
    assert!(link(text).since.is_some_and(|it| it < met(text).lines[3].start_us));
}

#[test]
fn only_consensus_is_brief_by_default() {
    let details =
        [PAXOS, COMMIT, "layers?show=commit&detail=full", "cap"].map(|it| link(it).detail);
    assert_eq!(
        details.map(|it| it.map(params::Detail::id)),
        [Some("brief"), Some("brief"), Some("full"), None]
    );
}

#[test]
fn the_vocabulary_is_that_of_the_protocol() {
    let words = |text: &str| scenario::vocabulary(text, catalogue::ENTRIES);
    let (paxos, commit) = (words(&format!("{PAXOS}\nA proposes X")), words(COMMIT));
    assert_eq!([paxos.values.join(" "), commit.values.join(" ")], ["X", "abort commit"]);
    assert_eq!([paxos.servers.join(" "), commit.servers.join(" ")], ["A B C"; 2]);
    for (start, vocabulary) in [(PAXOS, paxos), (COMMIT, commit), ("cap", words("cap"))] {
        for form in scenario::FORMS {
            let result =
                scenario::compile(&format!("{start}\n{}", form.example), catalogue::ENTRIES);
            let is_refused = result.is_err_and(|it| it.message.contains("has no statement"));
            // Two protocols may have forms of their own for the same words.
            let shape = |syntax: &str| syntax.replace("CLIENT", "SERVER").replace(" [in KEY]", "");
            let is_offered =
                vocabulary.forms.iter().any(|it| shape(it.syntax) == shape(form.syntax));
            assert_ne!(is_offered, is_refused, "{start}: {}", form.syntax);
        }
    }
}

#[test]
fn the_time_limit_of_paxos_names_the_line_that_exceeds_it() {
    for (lines, line) in [
        ("A proposes X; wait 61s; B proposes Y", 3),
        ("wait 59990ms; A proposes X; expect A decides X", 3),
        ("A proposes X; wait 30s; wait 31s; wait 1s; B crashes", 4),
    ] {
        let error = error(&format!("{PAXOS}; {lines}"));
        assert_eq!((error.line, &*error.message), (line, "A scenario can last at most 60 s."));
    }
    met(&format!("{PAXOS}; A proposes X; wait 61s; expect B decides X"));
}
