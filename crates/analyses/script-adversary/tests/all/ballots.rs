//! Mistakes in Paxos that need three or four ballots. Each has a schedule that confirms it.

use crate::replays::{assert_legible, replay};
use crate::{attack, attack_with_budget, challenge, start};
use challenge_format::{Challenge, Faults, Goal};
use script_adversary::{Replay, Status};

const PAXOS: &str = include_str!("../scripts/review/paxos.rhai");

struct Mistake {
    /// The right and the wrong code.
    edits: &'static [(&'static str, &'static str)],
    schedule: &'static str,
}

const OLD_ACCEPTED: Mistake = Mistake {
    edits: &[("this.phase == 2 && m.b == this.ballot", "this.phase == 2")],
    schedule: "p0-0.p1-1.p2-1.d1-0.d4-0.d3-0.d6-0.d5-0.d8-0.d7-1.d7-0.d10-0.d12-0.d9-0.d6-2.d15-1.d16-0.d17-1.d18-0",
};

const OLD_PROMISE: Mistake = Mistake {
    edits: &[("this.phase == 1 && m.b == this.ballot", "this.phase == 1")],
    schedule: "p0-1.p1-0.p2-1.d3-0.d4-1.d5-1.d6-0.d7-1.d8-0.d9-1.d10-1.d11-0.d12-0.d13-0.d11-1.d5-0.d16-0.d17-0",
};

const MISTAKES: [Mistake; 10] = [
    // An old "accepted" counts as a promise.
    Mistake {
        edits: &[(
            r#"m.t == "promise" && this.phase == 1 && m.b == this.ballot"#,
            r#"this.phase == 1 && (m.t == "accepted" || (m.t == "promise" && m.b == this.ballot))"#,
        )],
        schedule: "p0-0.p1-1.p2-1.d3-0.d4-0.d5-1.d6-1.d7-0.d5-0.d9-1.d8-0.d11-0.d7-1.d10-0.d14-1.d15-0",
    },
    // An "accepted" is matched by its value instead of its ballot.
    Mistake {
        edits: &[
            (
                r#"send(from, #{ t: "accepted", b: m.b })"#,
                r#"send(from, #{ t: "accepted", v: m.v })"#,
            ),
            ("this.phase == 2 && m.b == this.ballot", "this.phase == 2 && m.v == this.value"),
        ],
        schedule: "p0-0.p1-0.p2-1.d3-0.d4-0.d5-1.d6-1.d5-0.d8-1.d7-1.d10-0.d11-0.d9-0.d7-0.d14-0.d11-1.d16-0.d17-0.d18-0.d19-0",
    },
    // An "accepted" from the leader's previous ballot still counts.
    Mistake {
        edits: &[(
            "this.phase == 2 && m.b == this.ballot",
            "this.phase == 2 && m.b >= this.ballot - nodes()",
        )],
        schedule: "p0-1.p1-0.p2-0.d1-0.d3-0.d5-0.d6-0.d4-0.d8-0.d9-0.d6-1.d11-0.d12-0.d10-0.d12-1.d15-1.d16-0.d17-1.d18-0",
    },
    // An old promise counts if it reports a value.
    Mistake {
        edits: &[(
            "this.phase == 1 && m.b == this.ballot",
            "this.phase == 1 && (m.b == this.ballot || m.ab > 0)",
        )],
        schedule: "p0-1.p1-0.p2-0.d1-0.d4-0.d5-0.d5-1.d7-0.d7-1.d9-0.d7-2.d8-1.d12-1.d13-0.d14-1.d15-0.d8-0.d17-1.d18-0",
    },
    // A leader stores an adopted value under its original ballot.
    Mistake {
        edits: &[(
            "if this.accept(this.ballot, this.value) { this.votes.push(me()); }",
            "if this.accept(this.ballot, this.value) { this.votes.push(me()); if this.best > 0 { this.disk.ab = this.best; } }",
        )],
        schedule: "p0-1.p1-0.p2-0.d1-0.d4-1.d5-0.d2-0.d7-1.d8-0.d4-2.d10-1.d11-0.d12-1.d7-2.d14-0.d15-0.d16-1.d17-0.d13-0",
    },
    // A second vote for the same leader keeps the first ballot.
    Mistake {
        edits: &[(
            "this.disk.ab = b;",
            "if this.disk.ab == 0 || b % nodes() != this.disk.ab % nodes() { this.disk.ab = b; }",
        )],
        schedule: "p0-0.p1-1.p2-1.d2-0.d1-0.d4-0.d5-1.d7-0.d8-1.d6-0.d6-1.d11-1.d12-0.d13-1.d14-0.d4-2.d16-1.d17-0.d18-1.d19-0",
    },
    // An old ballot is accepted if its leader also has the promise.
    Mistake {
        edits: &[(
            "if b < this.disk.promised {",
            "if b < this.disk.promised && b % nodes() != this.disk.promised % nodes() {",
        )],
        schedule: "p0-0.p1-1.p2-0.d2-0.d4-1.d5-0.d5-1.d7-1.d7-0.d9-0.d10-1.d8-1.d12-0.d13-0.d14-1.d6-1.d7-2.d8-0.d11-0.d14-0.d20-0",
    },
    // An old ballot is acknowledged if it has the stored value.
    Mistake {
        edits: &[(
            "if b < this.disk.promised { return false; }",
            "if b < this.disk.promised { return v == this.disk.av; }",
        )],
        schedule: "p0-0.p1-1.p2-0.d2-0.d4-0.d5-0.d5-1.d7-1.d8-0.d8-1.d10-1.d11-0.d11-1.d12-1.d13-0.d15-0.d14-0.d16-0.d18-0",
    },
    // A node stores only the first ballot that it accepts.
    Mistake {
        edits: &[("this.disk.ab = b;", "if this.disk.ab == 0 { this.disk.ab = b; }")],
        schedule: "p0-0.p1-1.p2-1.d1-0.d4-0.d5-0.d5-1.d7-1.d8-0.d8-1.d10-0.d11-0.d12-0.d11-1.d14-0.d15-0.d16-0.d17-0.d13-0",
    },
    // A promise reports the promised ballot instead of the accepted one.
    Mistake {
        edits: &[
            (
                "this.disk.promised = m.b;",
                "let seen = if this.disk.ab > 0 { this.disk.promised } else { 0 }; this.disk.promised = m.b;",
            ),
            ("ab: this.disk.ab,", "ab: seen,"),
        ],
        schedule: "p0-0.p1-1.p2-0.d3-0.d2-0.d5-0.d4-1.d6-0.d8-0.d7-0.d10-1.d11-0.d6-1.d7-1.d14-0.d15-0.d16-0.d17-0",
    },
];

impl Mistake {
    fn script(&self) -> String {
        self.edits.iter().fold(PAXOS.to_owned(), |script, (right, wrong)| {
            assert_eq!(script.matches(right).count(), 1, "{right}");
            script.replace(right, wrong)
        })
    }

    fn replay(&self) -> Replay {
        replay(challenge("consensus"), &self.script(), self.schedule)
    }

    fn assert_loses(&self) {
        let (report, replays) = attack("consensus", &self.script());
        assert_eq!(report.status, Status::Lost, "{:?}", self.edits);
        assert_eq!(replays[0].goal(), Some(Goal::Agreement), "{:?}", self.edits);
    }
}

#[test]
fn each_schedule_breaks_agreement_within_four_ballots() {
    let timer_line = PAXOS.lines().position(|line| line.starts_with("fn on_timer"));
    let timer_line = timer_line.expect("a handler") as u32 + 1;
    for mistake in MISTAKES.iter().chain([&OLD_ACCEPTED]) {
        let (run, name) = (mistake.replay(), mistake.edits[0].1);
        assert_eq!(run.goal(), Some(Goal::Agreement), "{name}");
        let ballots = run.moments.iter().filter(|it| it.lines.contains(&timer_line)).count();
        assert!((3..=4).contains(&ballots), "{name}: {ballots}");
        assert!(run.turning_point.is_some_and(|step| step < run.moments.len() - 1), "{name}");
        assert_legible(&run);
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn counting_an_accepted_from_an_earlier_ballot_loses() {
    OLD_ACCEPTED.assert_loses();
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn every_mistake_loses() {
    MISTAKES.iter().for_each(Mistake::assert_loses);
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn correct_paxos_wins_and_learns_how_far_the_search_went() {
    let (report, _) = attack("consensus", PAXOS);
    assert_eq!(report.status, Status::Won, "{}", report.summary);
    assert!(report.summary.contains("at most 1 timer expires early."), "{}", report.summary);
    let faults = Faults { restarts: true, duplication: true, ..Faults::default() };
    let goals = vec![Goal::Agreement, Goal::Validity];
    let harder = Challenge { nodes: 5, faults, goals, ..challenge("consensus").clone() };
    assert_eq!(attack_with_budget(&harder, PAXOS, 1).0.status, Status::Won);
}

#[test]
fn a_defeat_points_at_the_step_that_loses_a_chosen_value() {
    // In step 16, C counts B's promise for ballot 5, and so overlooks the decided value.
    let run = OLD_PROMISE.replay();
    assert_eq!(run.turning_point, Some(16));
    let opening = "C decides 1, but B has already decided 0. The turning point is step 16:";
    assert!(run.cause.starts_with(opening), "{}", run.cause);
    assert!(run.cause.ends_with("which B sent in step 5."), "{}", run.cause);
}

#[test]
fn a_defeat_names_a_decision_for_a_value_that_was_not_chosen() {
    let run = OLD_ACCEPTED.replay();
    assert_eq!(run.turning_point, Some(11));
    assert!(run.cause.contains("A nevertheless decides 0 in step 14."), "{}", run.cause);
    assert!(run.cause.ends_with("which B sent in step 9."), "{}", run.cause);
    let script = start("consensus", "take-over");
    let alone = replay(challenge("consensus"), script, "x2.p0-0.p1-1.d2-0.d3-0");
    assert_eq!(alone.turning_point, Some(4));
}
