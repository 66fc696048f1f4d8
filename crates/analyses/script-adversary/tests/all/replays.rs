//! The words, the pictures and the moves of replayed runs.

use crate::{challenge, start};
use challenge_format::{Challenge, Faults, Partitions};
use content::challenges::CHALLENGES;
use scene::Item;
use scene_checks::{Legibility, Validate};
use script_adversary::{Attack, Replay, Report, RunKind, RunReport, ScriptLink, Status};

const SIZES: [(f32, f32); 2] = [(640.0, 300.0), (340.0, 260.0)];

pub fn replay(challenge: &Challenge, script: &str, run: &str) -> Replay {
    let (challenge, script) = (challenge.clone(), script.to_owned());
    Replay::of_link(&ScriptLink { challenge, script, run: run.to_owned(), stall: None }).expect(run)
}

/// Returns the run as the page receives it.
pub fn play(replay: &Replay) -> RunReport {
    Report::of_replay(replay).runs.remove(0)
}

fn of_start(id: &str, start_id: &str, run: &str) -> Replay {
    replay(challenge(id), start(id, start_id), run)
}

pub fn assert_legible(replay: &Replay) {
    let end = replay.moments.len() - 1;
    for step in (0..=end).rev().step_by(1 + end / 12) {
        for size in SIZES {
            let (scene, run) = (replay.draw(step, size), &replay.link.run);
            assert_eq!(scene.illegible_texts(13.0), [""; 0], "{run}, step {step}");
            assert_eq!(scene.validate(), Ok(()), "{run}, step {step}");
        }
    }
}

fn texts(replay: &Replay, step: usize, size: (f32, f32)) -> Vec<String> {
    let text = |item| if let Item::Text { text, .. } = item { Some(text) } else { None };
    replay.draw(step, size).items.into_iter().filter_map(text).collect()
}

fn assert_ends(replay: &Replay, ending: &str) {
    assert!(replay.cause.ends_with(ending), "{}", replay.cause);
}

/// Returns a built-in challenge with five nodes and every fault.
fn harsh(id: &str) -> Challenge {
    let partitions = Partitions::Temporary;
    let faults = Faults { crashes: 2, restarts: true, partitions, loss: true, duplication: true };
    Challenge { nodes: 5, faults, is_built_in: false, ..challenge(id).clone() }
}

#[test]
fn a_played_run_is_lost_or_unknown_and_never_searched() {
    let open = Report::of_replay(&of_start("cap", "local-reads", "i2.w0-1-1.d2-0.d3-0"));
    assert_eq!((open.status, open.runs[0].kind), (Status::Unknown, RunKind::Played));
    assert!(open.runs[0].moves.iter().any(|it| it.step == "r2-2" && it.label == "Read x at C"));
    let lost = Report::of_replay(&of_start("cap", "local-reads", "i2.w0-1-1.d2-0.d3-0.r2-2"));
    assert_eq!((lost.status, lost.runs[0].kind), (Status::Lost, RunKind::Violation));
    assert_eq!(lost.runs[0].moves, []);
    assert!(lost.goals.iter().chain(&open.goals).all(|goal| !goal.is_searched));
    let search = Attack::new(challenge("cap"), start("cap", "leader")).expect("a script");
    assert!(search.finish().0.goals.iter().all(|goal| goal.is_searched));
}

#[test]
fn every_move_is_legal_and_every_played_run_is_legible() {
    let harsh = ["gossip", "consensus"].map(harsh);
    for (seed, challenge) in CHALLENGES.iter().chain(&harsh).enumerate() {
        let script = challenge.solution.as_ref().unwrap_or(&challenge.starts[0].script);
        let mut current = replay(challenge, script, "");
        for turn in 0..30 {
            let RunReport { moves, mut steps, moments, .. } = play(&current);
            let pending = moments[turn].pending.len();
            assert!(moves.iter().all(|it| it.event.is_none_or(|index| index < pending)));
            let deliveries = moves.iter().filter(|it| it.step.starts_with('d'));
            let mut deliveries: Vec<_> = deliveries.map(|it| it.step.clone()).collect();
            let mut handles: Vec<_> =
                current.handles(SIZES[1]).into_iter().map(|it| it.step).collect();
            deliveries.sort();
            handles.sort();
            assert_eq!(handles, deliveries);
            let draw = machine::hash_words(&[seed as u32, turn as u32]) as usize;
            let Some(next) = moves.get(draw % moves.len().max(1)) else { break };
            steps.push(next.step.clone());
            current = replay(challenge, script, &steps.join("."));
        }
        assert_legible(&current);
    }
}

#[test]
fn handles_are_apart_and_inside_the_picture() {
    let run = replay(&harsh("flp"), start("flp", "wait-for-all"), "p0-0.p1-1.p2-0.p3-1.p4-0");
    for size in SIZES {
        let handles = run.handles(size);
        assert_eq!(handles.len(), 20);
        for (index, a) in handles.iter().enumerate() {
            assert!(a.x + 12.0 <= size.0 && a.y + 12.0 <= size.1, "{a:?}");
            assert!(handles[..index].iter().all(|b| (a.x - b.x).hypot(a.y - b.y) >= 24.0), "{a:?}");
        }
    }
}

#[test]
fn a_phone_shows_the_whole_run_and_the_lost_message() {
    let run =
        of_start("rounds", "one-round", "p0-0.x0.p1-1.p2-1.d1-0.d4-1.l1-1.d3-1.t100.d3-2.d4-2");
    assert_ends(
        &run,
        "C would have decided 0 if “vote 0” from A had arrived just before step 11. That message \
         is lost in step 7, because A has crashed.",
    );
    let shown = texts(&run, 11, SIZES[1]);
    for text in ["input 0", "crashes", "vote 0", "decides 0", "line 13: decides 1", "100 ms"] {
        assert!(shown.iter().any(|it| it == text), "{text}: {shown:?}");
    }
}

#[test]
fn the_last_sentence_names_the_decisive_step() {
    let delayed = of_start("register", "local-reads", "w0-1-1.d1-1.d2-0.r1-2");
    assert_ends(&delayed, "A sends that message in step 1, but the adversary delays it.");
    let blocked = of_start("flp", "wait-for-all", "x0.p1-0.p2-0.d2-1.d3-1");
    assert_ends(&blocked, "A crashes in step 1, and no message from it reaches B.");
    let set = "fn start() { #{ all: [] } } fn on_read(request) { reply(request, this.all); }
        fn on_write(request, value) { this.all.push(value); send(1, value); reply(request); }
        fn on_message(from, value) { this.all.push(value); }";
    let twice = replay(challenge("gossip"), set, "w0-1-7.c1-0.d1-0.r1-2");
    assert_ends(&twice, "In step 3, B receives “7” from A again, and changes its state.");
    let lost = replay(challenge("gossip"), set, "w0-1-7.l1-0.s.r1-2");
    assert!(lost.cause.contains("with [], which lacks 7"), "{}", lost.cause);
    assert_ends(&lost, "The network loses that message in step 2.");
    let forgotten = replay(&harsh("gossip"), set, "w0-1-7.d1-0.u1.s.r1-2");
    assert_ends(&forgotten, "In step 3, B restarts, and does not get its old state back.");
}

#[test]
fn diverged_replicas_name_the_message_that_changed_nothing() {
    let script = "fn start() { #{ x: 0 } } fn on_read(request) { reply(request, this.x); }
        fn on_write(request, value) { this.x = value; send(1 - me(), value); reply(request); }
        fn on_message(from, value) { if this.x == 0 { this.x = value; } }";
    let run = replay(challenge("converge"), script, "w0-1-1.w1-2-2.d1-0.d2-0.s.r0-3.r1-4");
    assert_ends(&run, "In step 3, B receives 1 from A, and keeps its state #{x: 2}.");
}

#[test]
fn rotating_states_are_not_called_settled() {
    let script = "fn start() { #{ x: 0 } } fn on_read(request) { reply(request, this.x); }
        fn on_write(request, value) { this.x = value; set_timer(0, 1); reply(request); }
        fn on_timer(name) { this.x = 1 - this.x; set_timer(0, 1); }";
    let run = replay(challenge("converge"), script, "w0-1-1.d1-0.d2-0.s.r0-2.r1-3");
    let sentence = &run.moments[4].sentence;
    assert!(sentence.starts_with("The states keep changing, but steps 2 to 3"), "{sentence}");
    assert!(!run.cause.contains("settled"), "{}", run.cause);
}

#[test]
fn repeated_reads_at_one_replica_do_not_show_agreement() {
    let run = "i0.w1-1-1.d2-1.h.s.r0-2.r0-3.r0-4";
    assert_eq!(play(&of_start("converge", "send-once", run)).kind, RunKind::Played);
    let diverged = of_start("converge", "send-once", &format!("{run}.r1-5"));
    assert!(diverged.cause.contains("x = 1, but A has answered x = 0"), "{}", diverged.cause);
}

#[test]
fn a_plain_bug_has_no_losses_and_no_note_about_crashes() {
    let run = play(&of_start("flp", "give-way", "p0-0.p1-1.p2-0.d2-0.d4-0.d5-0.d3-0"));
    assert!(run.moments[7].sentence.ends_with("A sends “decided 0” to B and C."));
    assert!(run.proof.is_some_and(|proof| !proof.contains("crash")), "{:?}", run.proof);
    let slow = play(&of_start("flp", "wait-for-majority", "p0-1.p1-0.p2-1.d2-1.d3-0"));
    assert!(slow.proof.is_some_and(|proof| proof.contains("a slow node from a crashed one")));
}

#[test]
fn a_node_can_contradict_itself() {
    let script = "fn on_propose(value) { decide(value); if me() == 1 { decide(1); } }";
    let challenge =
        Challenge { goals: vec![challenge_format::Goal::Agreement], ..challenge("flp").clone() };
    let run = replay(&challenge, script, "x0.p1-0");
    assert!(run.cause.contains("although B has already decided 0"), "{}", run.cause);
}

#[test]
fn prints_appear_at_the_start_and_in_the_step_that_fails() {
    let script = "fn start() { print(me()); #{} }
        fn on_write(request, value) { reply(request); }
        fn on_read(request) { print(\"before\"); throw \"oops\"; }";
    let run = play(&replay(challenge("cap"), script, "w0-1-1.r1-2"));
    let prints: Vec<_> = run.moments.iter().map(|moment| moment.prints.join("|")).collect();
    assert_eq!(prints, ["A: 0|B: 1|C: 2", "", "B: before"]);
    assert_eq!((run.kind, run.line), (RunKind::Error, 3));
}

#[test]
fn a_report_warns_about_a_function_that_nothing_calls() {
    let script = format!("{}\nfn helper() {{}}", start("cap", "leader"));
    let report = Report::of_replay(&replay(challenge("cap"), &script, ""));
    assert!(report.warnings.iter().any(|it| it.message.contains("helper")), "{report:?}");
}

#[test]
fn a_message_that_the_sender_has_missed_can_be_decisive() {
    let script = "fn start() { #{ x: 0 } }
        fn on_write(request, value) { send(2, #{ type: \"store\", value: value }); reply(request); }
        fn on_read(request) { send(2, #{ type: \"get\", id: request }); }
        fn on_message(from, m) {
            if m.type == \"store\" { this.x = m.value; }
            if m.type == \"get\" { send(from, #{ type: \"have\", id: m.id, value: this.x }); }
            if m.type == \"have\" { reply(m.id, m.value); }
        }";
    assert_ends(
        &replay(challenge("register"), script, "w0-1-1.r1-2.d2-0.d3-0"),
        "C would have sent B “have 1” instead of “have 0” if “store 1” from A had arrived just \
         before step 3. A sends that message in step 1, but the adversary delays it.",
    );
}
