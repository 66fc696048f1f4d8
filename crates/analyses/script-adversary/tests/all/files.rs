//! Challenge files, which are a stored format.

use crate::{attack_with_budget, challenge};
use challenge_format::{Challenge, Faults, Goal, Partitions, Timing};
use content::challenges::{CHALLENGES, parse};
use script_adversary::{Attack, Replay, ScriptLink, Status, limits};

/// The required keys, in lines 1 to 4.
fn file(workload: &str, rest: &str) -> String {
    format!("id = 'mine'\ntitle = 'Mine'\ngoal = 'Win.'\nworkload = '{workload}'\n{rest}")
}

fn read(workload: &str, rest: &str) -> Challenge {
    parse(&file(workload, rest)).expect(rest)
}

fn problems(text: &str) -> Vec<String> {
    parse(text).expect_err(text).iter().map(ToString::to_string).collect()
}

#[test]
fn a_stored_file_and_its_link_open_whole() {
    let stored = parse(include_str!("../stored/challenge-v1.toml")).expect("a challenge");
    let partitions = Partitions::Temporary;
    let faults = Faults { crashes: 2, restarts: true, partitions, loss: true, duplication: true };
    let timing = Timing { timers: true, max_delay_ms: Some(20), calm: true };
    assert_eq!((stored.nodes, stored.faults, stored.timing), (5, faults, timing));
    assert_eq!(stored.goals, [Goal::Linearizable, Goal::Converges, Goal::Answers]);
    assert_eq!((&*stored.title, stored.hints.len()), ("Survive <everything>", 2));
    let starts: Vec<_> = stored.starts.iter().map(|it| (&*it.id, &*it.title)).collect();
    assert_eq!(starts, [("local", "One copy each"), ("start-2", "Starting point 2")]);

    let text = include_str!("../stored/challenge-v1.link");
    let link = ScriptLink::parse(text, &*CHALLENGES).expect("a link");
    assert_eq!(link.script, stored.starts[0].script);
    assert_eq!(link.challenge, Challenge { solution: None, ..stored });
    let replay = Replay::of_link(&link).expect("a legal run");
    assert_eq!((replay.goal(), replay.line), (Some(Goal::Linearizable), 3));
}

#[test]
fn four_keys_make_a_challenge() {
    for (workload, like, handler) in [
        ("register", "register", "fn on_read("),
        ("set", "gossip", "fn on_write("),
        ("consensus", "rounds", "fn on_propose("),
    ] {
        let mine = read(workload, "");
        assert_eq!((mine.nodes, &mine.goals), (3, &challenge(like).goals));
        assert_eq!(mine.rules, mine.model().standard_rules());
        let script = &mine.starts[0].script;
        assert!(script.contains(handler) && !script.contains("on_restart"), "{script}");
        assert_eq!(attack_with_budget(&mine, script, 1).0.status, Status::Lost);
    }
    let mine = read("set", "faults.restarts = true\ntiming.timers = false");
    let script = &mine.starts[0].script;
    assert!(script.contains("on_restart") && !script.contains("on_timer"), "{script}");
    assert!(Attack::new(&mine, script).is_ok());
}

#[test]
fn a_theorem_brings_the_link_to_its_proof() {
    assert_eq!(read("register", "faults.partitions = 'permanent'").proof, challenge("cap").proof);
    assert_eq!(read("consensus", "faults.crashes = 1").proof, challenge("flp").proof);
    assert_eq!(read("consensus", "").proof, None);
}

#[test]
fn only_an_unchanged_copy_may_have_a_built_in_id() {
    let text = include_str!("../../../../../content/challenges/gossip.toml");
    let from_windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    assert_eq!(parse(&from_windows).as_ref(), Ok(challenge("gossip")));
    let changed = problems(&text.replace("nodes = 3", "nodes = 4"));
    assert!(changed[0].starts_with("1: A different, built-in challenge"), "{changed:?}");
}

#[test]
fn each_mistake_names_its_line() {
    let long_script = format!("[[starts]]\nscript = '{}'\n", "x".repeat(20_001));
    let long_hint = format!("hints = [\n'a',\n'{}']", "x".repeat(2_001));
    let many_hints = format!("hints = [{}]", "'a',".repeat(31));
    let large = format!("[[starts]]\nscript = '{}'\n", "x".repeat(20_000)).repeat(3);
    for (rest, expected) in [
        ("\nnodes = ", "6: This line is not valid TOML"),
        ("clocks = 1\nversion = 2", "6: This file has version 2, and needs a newer release"),
        ("version = 0", "5: The first `version` is 1"),
        ("version = '1'", "5: `version` takes a whole number"),
        ("hint = ['a']", "5: The key `hint` is unknown. Did you mean `hints`?"),
        ("[timing]\nmax_delay = 5", "6: The key `max_delay` is unknown. Did you mean `max-delay"),
        ("faults.byzantine = 1", "5: The key `byzantine` is unknown. The keys here are crashes,"),
        ("loss = true", "5: `loss` belongs in the table `faults`"),
        ("[[starts]]\nscript = ''\nnodes = 4", "7: `nodes` belongs at the top of the file"),
        ("\n[[starts]]\ntitle = 'a'", "6: The key `script` is missing"),
        ("[starts]\nscript = ''", "5: Begin each starting point with the line [[starts]]"),
        ("hints = 'a'", "5: `hints` takes a list"),
        ("hints = [\n1]", "6: `hints` takes text"),
        ("faults = [1]", "5: `faults` takes a table"),
        ("faults.loss = 0.1", "5: `loss` takes true or false"),
        ("faults.partitions = true", "5: The values of `partitions` are \"none\","),
        ("faults.crashes = -1", "5: `crashes` is negative"),
        ("nodes = 2", "5: `nodes` must be from 3 to 5"),
        ("nodes = 6", "5: `nodes` must be from 3 to 5"),
        ("[faults]\ncrashes = 3", "6: `crashes` must be less than the number of nodes"),
        ("goals = []", "5: The `goals` of a register must include"),
        ("goals = ['answers']", "5: The `goals` of a register must include"),
        ("goals = ['converges',\n'validity']", "6: The `goals` of a register must include"),
        ("goals = ['converges', 'converges']", "5: `goals` lists a goal twice"),
        ("timing.calm = true\nfaults.partitions = 'permanent'", "6: A permanent partition"),
        ("goals = ['converges']\nfaults.partitions = 'permanent'", "6: A permanent partition"),
        ("timing.max-delay-ms = 0", "5: `max-delay-ms` must be from 1 to 1000000"),
        ("timing.max-delay-ms = 1_000_001", "5: `max-delay-ms` must be from 1 to 1000000"),
        ("faults.partitions = 'permanent'\nproof = '../x'", "6: `proof` must have 1 to 60"),
        ("proof = 'a-proof-in-one-run'", "5: `proof` links to the proof"),
        ("[[starts]]\nscript = ''\n[[starts]]\nscript = ''\nid = 'start-1'", "9: An earlier"),
        ("[[starts]]\nscript = ''\nid = 'solution'", "7: The id \"solution\" is reserved"),
        ("rules = [' ']", "5: A text in `rules` is empty"),
        (&long_script, "6: This script is longer than 20000 bytes"),
        (&long_hint, "7: A text in `hints` is longer than 2000 characters"),
        (&many_hints, "5: `hints` has more than 30 entries"),
        (&large, "5: The texts and the starting points together"),
    ] {
        let problems = problems(&file("register", rest));
        assert!(
            problems.len() == 1 && problems[0].starts_with(expected),
            "{expected}: {problems:?}"
        );
    }
    for id in ["", "Week 3", "week-", "a&b", &"x".repeat(61)] {
        assert!(problems(&file("set", "").replace("mine", id))[0].starts_with("1: `id` must"));
    }
    assert!(problems(&file("set", "goals = ['linearizable']"))[0].contains("of a set must"));
    assert!(problems(&file("consensus", "goals = []"))[0].contains("of consensus must"));
}

#[test]
fn several_mistakes_are_reported_together() {
    let found = problems(&file("Register", "goals = ['linearisable']").replace("title", "titel"));
    let expected = [("2: ", "`title`?"), ("4: ", "\"register\"?"), ("5: ", "\"linearizable\"?")];
    assert_eq!(found.len(), expected.len(), "{found:?}");
    for (problem, (line, advice)) in found.iter().zip(expected) {
        assert!(problem.starts_with(line) && problem.ends_with(advice), "{problem}");
    }
    assert_eq!(problems("").len(), 4);
}

#[test]
fn a_file_has_the_limits_of_a_script() {
    assert_eq!(challenge_format::SCRIPT_BYTES, limits::SOURCE_BYTES);
    assert_eq!(i64::from(challenge_format::TIMER_MS), limits::TIMER_MS);
}

#[test]
fn the_standard_rules_follow_the_system_model() {
    for (rest, present, absent) in [
        ("", "A timer can expire at any time.", "crash"),
        ("timing.timers = false", "There are no timers.", "expire"),
        ("timing.max-delay-ms = 7", "from 0 to 7 ms", "any time"),
        (
            "timing = { max-delay-ms = 7, calm = true }",
            "calm, a message takes at most 7",
            "from 0 to",
        ),
        ("faults.crashes = 2", "at most 2 nodes are down", "restart"),
        ("faults.restarts = true", "gives up its open request", "stay down"),
        ("faults.partitions = 'permanent'", "cut one node off", "follow another"),
        ("nodes = 4\nfaults.partitions = 'temporary'", "up to 2 nodes", "never heals"),
        ("faults.partitions = 'temporary'", "even while a partition lasts", "calm"),
        ("faults.partitions = 'temporary'\ntiming.calm = true", "may wait", "even while"),
        ("faults.loss = true", "messages may be lost", "number of times"),
        ("goals = ['converges']", "The final reads", "must answer"),
    ] {
        let rules = read("register", rest).rules.join(" ");
        assert!(rules.contains(present) && !rules.contains(absent), "{rest}: {rules}");
    }
}

/// Returns the goals that a script violates, after checking that the links of its runs replay.
fn violated(challenge: &Challenge, script: &str) -> Vec<Goal> {
    let (report, _) = attack_with_budget(challenge, script, 1);
    let replay = |run: &script_adversary::RunReport| {
        let link = ScriptLink::parse(&run.link, &*CHALLENGES).expect("a link");
        Replay::of_link(&link).and_then(|replay| replay.goal()).expect(&run.cause)
    };
    report.runs.iter().map(replay).collect()
}

#[test]
fn a_restart_breaks_a_set_that_is_not_on_disk() {
    let script = challenge("gossip").solution.as_deref().expect("a solution");
    assert_eq!(violated(&read("set", "faults.restarts = true"), script), [Goal::Converges]);
}

#[test]
fn five_nodes_break_a_majority_of_two() {
    let script = challenge("register").solution.as_deref().expect("a solution");
    assert_eq!(violated(&read("register", "nodes = 5"), script), [Goal::Linearizable]);
}

#[test]
fn a_partition_before_the_calm_breaks_a_register_without_retries() {
    let script = challenge("register").solution.as_deref().expect("a solution");
    let mine = read("register", "faults.partitions = 'temporary'\ntiming.calm = true");
    assert_eq!(violated(&mine, script), [Goal::Answers]);
}

#[test]
fn the_largest_file_passes_the_check_of_the_page() {
    let start = |bytes| format!("[[starts]]\nscript = '{}'\n", "/".repeat(bytes));
    let starts = |last| [start(20_000), start(20_000), start(last)].concat();
    let challenge = read("register", &starts(19_996));
    let link = ScriptLink { challenge, script: String::new(), run: String::new(), stall: None };
    let opened = ScriptLink::parse(&link.to_string(), &[]).expect("a link");
    assert_eq!(opened.challenge.check(), Ok(()));
    assert!(problems(&file("register", &starts(19_997)))[0].contains("longer than 60000 bytes"));
}
