//! Mistakes and limits of scripts.

use crate::attack;
use proptest::prelude::*;
use scene_checks::Validate;
use script_adversary::{Attack, ScriptError, Status};

/// Returns the error of a script whose second line is the body of `on_read`.
fn error(body: &str) -> ScriptError {
    let script = format!(
        "fn on_read(request) {{\n{body}\n}}\nfn deep(n) {{ deep(n + 1) }}\nfn get() {{ this.x }}\n\
         fn on_message(from, message) {{ broadcast(message); }}"
    );
    let (report, _) = attack("register", &script);
    assert_eq!(report.status, Status::Invalid, "{body}");
    report.error.expect("an error")
}

fn assert_errors(cases: &[(&str, u32, &str)]) {
    let wrong = cases.iter().filter_map(|(body, line, expected)| {
        let error = error(body);
        (error.line != *line || !error.message.contains(expected))
            .then(|| format!("{body}: {error}"))
    });
    assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn a_runaway_script_ends_with_its_limit_and_its_line() {
    assert_errors(&[
        ("loop { }", 1, "limit of 10000 operations"),
        ("deep(0);", 1, "limit of 12 levels"),
        ("let a = [1]; loop { a += a; }", 1, "limit of 1000 items"),
        ("let a = \"a\"; loop { a += a; }", 1, "limit of 1000 bytes"),
        ("for i in 0..20 { this = [this]; }", 1, "limit of 16 levels"),
        ("loop { send(0, 1); }", 2, "limit of 50 messages"),
        ("broadcast(1);", 6, "limit of 200"),
        ("sleep(1000);", 2, "cannot wait"),
        ("eval(\"1\");", 2, "eval"),
    ]);
}

#[test]
fn a_mistake_gets_its_line_and_advice() {
    assert_errors(&[
        ("send(0, { type: 1 });", 2, "with a # before"),
        ("var x = 1;", 2, "with let"),
        ("if request === 1 { }", 2, "Compare with =="),
        ("self.x = 1;", 2, "this, not self"),
        ("this.x = None;", 2, "Write ()"),
        ("send(0, 'hello');", 2, "double quotes"),
        ("this[request] = 1;", 2, "to_string()"),
        ("reply(request, [1].length);", 2, "len()"),
        ("get();", 5, "this.name()"),
        ("reply(request);", 2, "needs an integer"),
        ("reply(request + 1, 0);", 2, "did not receive"),
        ("send(3, 1);", 2, "no node 3"),
        ("decide(1);", 2, "no decisions"),
    ]);
    let message = |script| attack("flp", script).0.summary;
    assert_eq!(message("fn on_propose() {}"), "Write this handler as fn on_propose(value).");
    assert!(message("fn on_proposal(value) {}").starts_with("Nothing calls on_proposal."));
    assert_eq!(message("fn start() { set_timer(0, 1); }"), "This challenge has no timers.");
}

const STATEMENTS: [&str; 14] = [
    "broadcast(this.n);",
    "send(me(), #{ type: \"<b>\\n\" });",
    "send((me() + 1) % 3, [this.n]);",
    "this.n = (this.n + 1) % 3;",
    "this.n *= 99999999;",
    "set_timer(this.n, 50);",
    "this.last = a;",
    "if this.n == 1 { return; }",
    "if this.last != () { reply(this.last, this.n); }",
    "decide(this.n % 2);",
    "this.list += [this.list];",
    "reply(a, 0);",
    "throw this;",
    "",
];

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "slow: cargo xtask test"]
    fn any_script_gives_the_same_drawable_result_twice(
        challenge in prop::sample::select(content::challenges::CHALLENGES.iter().collect::<Vec<_>>()),
        bodies in prop::collection::vec(prop::collection::vec(prop::sample::select(&STATEMENTS[..]), 0..3), 5),
    ) {
        let signatures = ["on_write(a, b)", "on_read(a)", "on_propose(a)", "on_message(a, b)", "on_timer(a)"];
        let handlers = signatures.iter().zip(&bodies).map(|(signature, body)| format!("fn {signature} {{ {} }}\n", body.concat()));
        let script = handlers.collect::<String>() + "fn start() { #{ n: 0, list: [] } }";
        let result = || {
            let mut attack = Attack::new(challenge, &script).expect("a script");
            (0..200).for_each(|_| _ = attack.work());
            attack.finish()
        };
        let ((report, replays), (repeated, _)) = (result(), result());
        prop_assert_eq!(format!("{report:?}"), format!("{repeated:?}"));
        prop_assert_ne!(report.status, Status::Won);
        for replay in replays {
            prop_assert_eq!(replay.draw(usize::MAX, (600.0, 300.0)).validate(), Ok(()));
        }
    }
}
