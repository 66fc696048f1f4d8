//! Wrong protocols lose, and right ones win.

use crate::{attack, challenge, start};
use challenge_format::Goal;
use content::challenges::CHALLENGES;
use scene_checks::{Legibility, Validate};
use script_adversary::{Attack, Replay, ScriptLink, Status};

fn solution(challenge: &str) -> &'static str {
    crate::challenge(challenge).solution.as_deref().expect("a solution")
}

fn goals(challenge: &str, script: &str) -> Vec<Goal> {
    let (report, replays) = attack(challenge, script);
    assert_eq!(report.status, Status::Lost, "{}\n{script}", report.summary);
    replays.iter().filter_map(Replay::goal).collect()
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_starting_point_is_short_and_loses_in_a_legible_run_that_replays() {
    for challenge in CHALLENGES.iter().map(|it| &*it.id) {
        assert!((2..=3).contains(&crate::challenge(challenge).starts.len()));
        for start in &crate::challenge(challenge).starts {
            let name = format!("{}, {}", challenge, start.id);
            assert!(start.script.lines().count() <= 30, "{name}");
            let (report, replays) = attack(challenge, &start.script);
            assert_eq!(report.status, Status::Lost, "{name}: {}", report.summary);
            assert_eq!(report.runs[0].proof.is_some(), crate::challenge(challenge).proof.is_some());
            for replay in replays {
                let link =
                    ScriptLink::parse(&replay.link.to_string(), &*CHALLENGES).expect("a link");
                let repeated = Replay::of_link(&link).expect("the same run");
                assert_eq!((&repeated.moments, &repeated.cause), (&replay.moments, &replay.cause));
                for step in 0..replay.moments.len() {
                    for size in [(640.0, 300.0), (340.0, 260.0)] {
                        let scene = replay.draw(step, size);
                        assert_eq!(scene.illegible_texts(13.0), [""; 0], "{name}, step {step}");
                        assert_eq!(scene.validate(), Ok(()), "{name}, step {step}");
                    }
                }
            }
        }
    }
}

#[test]
fn local_reads_lose_by_the_proof_of_cap() {
    let (report, replays) = attack("cap", start("cap", "local-reads"));
    assert_eq!(report.title, "The adversary wins in 5 steps");
    assert_eq!(
        replays[0].cause,
        "Line 13 answers the read at C with x = 0. That value is stale, because the write x = 1 at \
         A had finished before this read began. C would have answered 1 if “store 1” from A had \
         arrived just before step 5. The partition drops that message in step 2."
    );
    assert_eq!(replays[0].line, 13);
    assert_eq!(replays[1].goal(), Some(Goal::Answers));
}

#[test]
fn a_run_that_never_ends_is_shown_as_a_fair_cycle() {
    let retries = r#"fn on_write(request, value) { on_timer(0); }
        fn on_read(request) { reply(request, 0); }
        fn on_timer(name) { broadcast("again"); set_timer(0, 50); }"#;
    let (_, replays) = attack("cap", retries);
    assert!(replays[0].cause.contains("can repeat forever"), "{}", replays[0].cause);
    let ping_pong =
        "fn on_propose(value) { broadcast(0); } fn on_message(from, it) { send(from, it); }";
    let (report, replays) = attack("flp", ping_pong);
    assert_eq!(replays[0].goal(), Some(Goal::Termination), "{report:?}");
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_solution_wins_and_names_its_complete_bounds() {
    for challenge in ["register", "converge", "rounds", "consensus", "gossip"] {
        let (report, _) = attack(challenge, solution(challenge));
        assert_eq!(report.status, Status::Won, "{report:?}");
        assert!(!report.complete.is_empty() && report.summary.contains("not a proof"));
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_solution_with_one_mistake_loses() {
    let version = "(this.version / 3 + 1) * 3 + me()";
    let mistakes = [
        ("register", version, "this.version + 1", Goal::Linearizable),
        ("register", version, "this.value", Goal::Linearizable),
        ("register", version, "m.id", Goal::Linearizable),
        ("register", "m.id != this.open ||", "this.open == () ||", Goal::Linearizable),
        ("register", " && m.version > this.version", "", Goal::Linearizable),
        (
            "register",
            "broadcast(#{ type: \"query\"",
            "send((me() + 1) % 3, #{ type: \"query\"",
            Goal::Answers,
        ),
        ("converge", version, "value", Goal::Converges),
        ("converge", "reply(request, this.x)", "reply(request, 0)", Goal::Converges),
        ("converge", "100);\n}\n\nfn on_message", "100);\n}\n\nfn unused", Goal::Converges),
        ("rounds", "\"decide\", 100", "\"decide\", 90", Goal::Agreement),
        ("rounds", "decide(this.smallest)", "decide(0)", Goal::Validity),
    ];
    for (challenge, right, wrong, goal) in mistakes {
        let script = solution(challenge)
            .replace(right, wrong)
            .replace("(m.id, this.value)", "(this.last, this.value)");
        let script =
            script.replace("this.open = request;", "this.open = request; this.last = request;");
        assert!(goals(challenge, &script).contains(&goal), "{wrong}");
    }
    assert_eq!(goals("cap", solution("register")), [Goal::Answers]);
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn a_request_counter_that_wraps_around_loses() {
    for modulus in [2, 4, 8, 16] {
        let counting = format!(
            "this.request = request; this.count = ((this.count ?? 0) + 1) % {modulus}; \
             this.open = this.count;"
        );
        let script = solution("register")
            .replace("this.open = request;", &counting)
            .replace("id: request", "id: this.open")
            .replace("reply(m.id,", "reply(this.request,");
        assert_eq!(goals("register", &script), [Goal::Linearizable], "modulo {modulus}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_search_without_a_verdict_is_never_a_win() {
    let counts = r#"fn start() { #{ count: 0 } }
        fn on_write(request, value) { set_timer(0, 1); }
        fn on_read(request) { set_timer(0, 1); }
        fn on_timer(name) { this.count += 1; set_timer(0, 1); }"#;
    assert_eq!(attack("register", counts).0.status, Status::Unknown);
    let mut stopped = Attack::new(challenge("rounds"), solution("rounds")).expect("a script");
    (0..500).for_each(|_| _ = stopped.work());
    assert_eq!(stopped.finish().0.status, Status::Unknown);
}

/// Returns a script from the folder `tests/scripts/`.
fn script(name: &str) -> String {
    let path = format!("{}/tests/scripts/{name}.rhai", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).expect(name)
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_mistake_that_needs_a_rare_order_loses() {
    for (challenge, name, goal) in [
        ("rounds", "floodset-forgotten-timer", Goal::Agreement),
        ("register", "abd-no-self-store", Goal::Linearizable),
        ("register", "abd-self-no-write-back", Goal::Linearizable),
        ("converge", "lww-read-repair", Goal::Converges),
        ("converge", "lww-tie-by-sender", Goal::Converges),
        ("converge", "lww-typo", Goal::Converges),
    ] {
        assert_eq!(goals(challenge, &script(&format!("review/{name}"))), [goal], "{name}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_mistake_in_a_textbook_protocol_loses() {
    let relabels = ("this.op.phase = 2;", "this.op.phase = 2; this.op.writer = me();");
    let cyclic_tie_break = (
        "m.time >= this.time",
        "m.time > this.time || \
        (m.time == this.time && m.node == (this.node + 1) % 3)",
    );
    let keeps_promise = ("this.promised = m.ballot; this.accepted", "this.accepted");
    for (challenge, name, (right, wrong), goal) in [
        ("register", "register/abd-retransmit", relabels, Goal::Linearizable),
        ("converge", "review/lww-tie-by-sender", cyclic_tie_break, Goal::Converges),
        ("flp", "review/paxos-flp", keeps_promise, Goal::Agreement),
    ] {
        assert!(script(name).contains(right), "{name}");
        assert_eq!(goals(challenge, &script(name).replace(right, wrong)), [goal], "{name}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn textbook_abd_is_searched_with_three_requests() {
    let (report, _) = attack("register", &script("register/abd-self-messages"));
    assert_eq!(report.status, Status::Won);
    let is_restricted = |bounds: &str| bounds.contains("messages to itself arriving at once");
    let three_requests = report.complete.iter().find(|it| it.contains("two consecutive reads"));
    assert!(three_requests.is_some_and(|bounds| is_restricted(bounds)), "{report:?}");
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn a_search_that_is_too_large_names_its_bounds_and_the_habit() {
    let logged =
        "fn on_message(from, m) { this.log = (this.log ?? []) + [from]; this.log.truncate(8);";
    let script = script("register/abd-self-messages").replace("fn on_message(from, m) {", logged);
    let (report, _) = attack("register", &script);
    assert_eq!(report.status, Status::Won, "{}", report.summary);
    assert!(report.unfinished.iter().all(|bounds| !report.complete.contains(bounds)));
    assert!(
        !report.unfinished.is_empty() && report.summary.contains("search reached runs with"),
        "{report:?}"
    );
    assert!(report.advice[0].starts_with("The field log "), "{:?}", report.advice);
    assert!(report.advice[1].contains("messages to itself"));
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_larger_budget_searches_more() {
    let [usual, larger] = [1, 2]
        .map(|budget| crate::attack_with_budget(challenge("rounds"), solution("rounds"), budget).0);
    assert_eq!([usual.status, larger.status], [Status::Won; 2]);
    assert!(larger.seeded_runs > usual.seeded_runs * 3 / 2);
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn a_timeout_that_doubles_before_the_network_is_calm_is_no_error() {
    let backoff =
        "this.delay = 2 * (this.delay ?? 100 * (me() + 1)); set_timer(\"lead\", this.delay);";
    let script = solution("consensus").replace("set_timer(\"lead\", 100 * (me() + 1));", backoff);
    assert_ne!(script, solution("consensus"));
    let (report, _) = attack("consensus", &script);
    assert_eq!(report.status, Status::Won, "{}", report.summary);
}
