//! Compares the adversary of the FLP triangle with the graph of all schedules.

use catalogue::ENTRIES;
use checked_models::ben_or::{self, BenOrSystem};
use figure::{TraceEvent, TraceKind};
use model_checker::valency::Valencies;
use model_checker::{Action, Limits, Model, Search, Successors};
use params::Link;
use protocols::consensus::ben_or::Coin;

/// Returns the message arrivals of a run, in order.
fn arrivals(link: &str) -> Vec<TraceEvent> {
    let (link, _) = Link::parse_stored(link);
    let entry = ENTRIES.iter().find(|entry| entry.id == link.diagram).expect("a diagram");
    let mut figure = entry.open(&link);
    while figure.work(10_000) {}
    let mut arrived = Vec::new();
    figure.trace(&mut |event| {
        if event.kind == TraceKind::Arrived {
            arrived.push(event.clone());
        }
    });
    arrived
}

/// Reduces a message to its kind and value, such as `R1`. The round is dropped because the graph
/// numbers rounds relative to the slowest process.
fn without_round(text: &str) -> String {
    let kind = text.chars().next().expect("a message");
    let value = text.split(", ").nth(1).expect("a value").chars().next();
    format!("{kind}{}", value.expect("a value"))
}

/// Replays the adversary's run of `n` processes in the model, and asserts `is_bivalent` for each
/// configuration. Returns the numbers of messages that were read and that arrived too late.
fn follow(
    (n, length): (u8, &str),
    mut system: BenOrSystem,
    mut is_bivalent: impl FnMut(&mut BenOrSystem, &[u32]) -> bool,
) -> (u32, u32) {
    let mut out = Successors::default();
    system.initial(&mut out);
    // The first n / 2 + 1 processes propose 1. The input bits index the initial states.
    let inputs = (0..n).fold(0, |bits, node| bits << 1 | usize::from(node < n / 2 + 1));
    let mut state = out.state(inputs).to_vec();
    assert!(is_bivalent(&mut system, &state), "the start is not bivalent");
    let (mut read, mut late) = (0, 0);
    for event in arrivals(&format!("flp-triangle?n={n}&len={length}")) {
        let message = event.message.expect("a message");
        let text = event.text.split_once(' ').expect("a verb").1;
        let text = text.splitn(3, ' ').nth(2).expect("a payload");
        out.clear();
        system.expand(&state, &mut out);
        let found = (0..out.len()).find(|&action| match system.action(&state, action as u32) {
            Action::Deliver { from, to, msg, .. } => {
                let same = without_round(&msg.to_string()) == without_round(text);
                same && from.to_string() == message.from && to.to_string() == message.to
            }
            _ => false,
        });
        let Some(action) = found else {
            // The message arrived too late to be read, and changes nothing.
            late += 1;
            continue;
        };
        state = out.state(action).to_vec();
        assert!(is_bivalent(&mut system, &state), "{} decides the run of {n}", event.text);
        read += 1;
    }
    (read, late)
}

/// Asserts that in each phase, each receiver reads all but one of the other processes' messages.
fn assert_all_but_one_read(n: u8, (read, late): (u32, u32), phases: u32) {
    let (receiver_phases, n) = (u32::from(n) * phases, u32::from(n));
    assert!(
        read >= receiver_phases * (n - 2) && late >= receiver_phases,
        "{n}: {read} read, {late} late"
    );
    assert!(read.abs_diff(late * (n - 2)) <= 2 * n * (n - 2), "{n}: {read} read, {late} late");
}

/// With three or four processes the whole graph is known, so valencies are exact.
#[test]
#[ignore = "slow: cargo xtask test"]
fn every_configuration_of_the_adversarys_run_is_bivalent() {
    for n in [3, 4] {
        let system = ben_or::system(n, 1, Coin::Zero).until_decided();
        let search = Search::new(system, Limits::keeping_states(1_000_000)).run_to_end();
        assert!(search.graph().is_complete());
        let valencies = Valencies::of(search.graph());
        // A state's encoding is valid only for the system that produced it.
        let system = search.model().clone();
        let counts = follow((n, "2s"), system, |_, state| {
            valencies.is_bivalent(search.number(state).expect("a state of the graph"))
        });
        assert_all_but_one_read(n, counts, 90);
    }
}

/// With five or more processes, the graph has over twelve million states. However, two runs with
/// different decisions prove a configuration bivalent, so the test tries random runs. Every
/// predecessor of a bivalent configuration is bivalent, so only the last round remains unproven.
#[test]
#[ignore = "slow: cargo xtask test"]
fn the_adversarys_run_stays_bivalent_with_five_to_seven_processes() {
    for n in [5, 6, 7] {
        let system = ben_or::system(n, 1, Coin::Zero).until_decided();
        let mut visited = Vec::new();
        let counts = follow((n, "300ms"), system, |system, state| {
            visited.push((system.clone(), state.to_vec()));
            true
        });
        assert_all_but_one_read(n, counts, 12);
        let last = visited.into_iter().rev().take(2 * usize::from(n * (n - 2)));
        let mut bivalent =
            last.map(|(mut system, state)| random_runs_decide_both(&mut system, &state));
        assert!(bivalent.any(|both| both), "{n}");
    }
}

/// Returns true if some random run from a configuration decides 0 and some run decides 1.
fn random_runs_decide_both(system: &mut BenOrSystem, state: &[u32]) -> bool {
    let (mut decided, mut out) = (0, Successors::default());
    (0..300u32).any(|seed| {
        let mut state = state.to_vec();
        for step in 0u32.. {
            decided |= system.inspect(&state).decided;
            out.clear();
            system.expand(&state, &mut out);
            if out.is_empty() {
                break;
            }
            let choice = machine::stable_hash(&(seed, step)) % out.len() as u64;
            state = out.state(choice as usize).to_vec();
        }
        decided == 0b11
    })
}
