//! The four voters in every order of their messages, for a bounded number of rounds.

use machine::{NodeId, NodeSet, Time};
use model_checker::valency::{Valencies, Valency as Searched};
use model_checker::{Disposition, Faults, Limits, Process, Search, System, View};
use protocols::consensus::voters::valency::{Position, Valency};
use protocols::consensus::voters::{Rule, State, VOTERS, Vote, Voters, Votes};

const TIMEOUT: Rule = Rule::Timeout(Time::s(1));

/// Lets each voter finish this number of rounds.
struct Rounds(u32);

fn round_of(state: &State) -> u32 {
    state.vote.map_or(u32::MAX, |vote| vote.round)
}

impl View<Voters> for Rounds {
    fn steps_read_inputs(&self) -> bool {
        false
    }

    fn disposition(&self, _: NodeId, state: &State, _: NodeId, vote: &Vote) -> Disposition {
        match vote.round {
            round if round > self.0 || round < round_of(state) => Disposition::Never,
            round if round > round_of(state) => Disposition::Later,
            _ => Disposition::Now,
        }
    }

    /// An earlier expiry has the effect of one at the third vote.
    fn may_time_out(&self, _: NodeId, state: &State, (): (), _: &[&Process<Voters>]) -> bool {
        state.counts.iter().sum::<u8>() == 3
    }

    fn decided(&self, _: NodeId, state: &State) -> Option<u8> {
        state.decided
    }
}

type Voting = Search<System<Voters, Rounds>>;

fn all_starts() -> Vec<Votes> {
    (0..16).map(|bits: u8| [3, 2, 1, 0].map(|shift| bits >> shift & 1)).collect()
}

fn search(rule: Rule, starts: &[Votes], rounds: u32, crashes: u8) -> Voting {
    let starts = starts.iter().map(|&inputs| Voters { rule, inputs }).collect();
    let faults = Faults { among: NodeSet::first(VOTERS), crashes, ..Faults::default() };
    let system = System::new(starts, VOTERS, Rounds(rounds)).with_faults(faults);
    let search = Search::new(system, Limits::keeping_states(5_000_000)).run_to_end();
    assert!(search.graph().is_complete());
    search
}

/// Returns true if some state has both decisions.
fn disagrees(search: &Voting) -> bool {
    (0..search.graph().states()).any(|state| search.graph().decided(state) == 0b11)
}

/// The voters are symmetric, so one start for each number of 1s stands for all.
const BY_COUNT: [Votes; 5] = [[0; 4], [0, 0, 0, 1], [0, 0, 1, 1], [0, 1, 1, 1], [1; 4]];

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn the_voters_agree_on_a_proposed_value_with_a_crash_and_with_the_timeout() {
    for (rule, rounds, crashes) in [(Rule::FirstThree, 3, 1), (TIMEOUT, 2, 1)] {
        let search = search(rule, &BY_COUNT, rounds, crashes);
        assert!(!disagrees(&search), "{rule:?}");
        let valencies = Valencies::of(search.graph());
        let reachable = search.starts().iter().map(|start| valencies.reachable(*start));
        assert_eq!(reachable.collect::<Vec<_>>(), [0b01, 0b01, 0b11, 0b10, 0b10], "{rule:?}");
    }
}

#[test]
fn deciding_at_once_can_disagree() {
    assert!(disagrees(&search(Rule::AtOnce, &[[0, 0, 1, 1]], 1, 0)));
    assert!(!disagrees(&search(Rule::FirstThree, &[[0, 0, 1, 1]], 1, 0)));
}

fn searched(valency: Searched) -> Valency {
    match valency {
        Searched::Zero => Valency::Only(0),
        Searched::One => Valency::Only(1),
        Searched::Bivalent => Valency::Both,
        _ => Valency::Neither,
    }
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn exactly_the_ties_among_the_sixteen_starts_are_bivalent() {
    let search = search(Rule::FirstThree, &all_starts(), 2, 0);
    let valencies = Valencies::of(search.graph());
    for (votes, start) in all_starts().into_iter().zip(search.starts()) {
        let expected = match votes.iter().sum::<u8>() {
            0 | 1 => Valency::Only(0),
            2 => Valency::Both,
            _ => Valency::Only(1),
        };
        assert_eq!(searched(valencies.of_state(*start)), expected, "{votes:?}");
        assert_eq!(Valency::between_rounds(votes.map(Some)), expected, "{votes:?}");
    }
}

/// Returns the voters' positions in round 1, unless one has already counted a later vote.
fn positions(search: &mut Voting, state: u32) -> Option<[Position; VOTERS]> {
    let words = search.state(state);
    let messages = search.model_mut().messages(&words);
    let mut positions = [Position::Crashed; VOTERS];
    for (index, process) in search.model().processes(&words).into_iter().enumerate() {
        let state = process.state()?;
        let waiting = [0, 1].map(|value| {
            let own = messages.iter().filter(|(_, to, ..)| to.index() == index);
            own.filter(|(_, _, vote, _)| *vote == Vote { round: 1, value }).count() as u8
        });
        positions[index] = match (state.vote?, state.counts.iter().sum::<u8>()) {
            (Vote { round: 1, .. }, _) => Position::Counting { counted: state.counts, waiting },
            (Vote { round: 2, value }, 1) => Position::Adopted(value),
            _ => return None,
        };
    }
    Some(positions)
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn the_valency_from_a_rounds_remaining_choices_is_that_of_the_search() {
    // A tie at the end of round 1 needs two more rounds to decide.
    let mut search = search(Rule::FirstThree, &BY_COUNT, 3, 0);
    let valencies = Valencies::of(search.graph());
    let mut compared = [0; 2];
    for state in 0..search.graph().states() {
        let Some(positions) = positions(&mut search, state) else { continue };
        let valency = Valency::within_round(positions);
        assert_eq!(valency, searched(valencies.of_state(state)), "{positions:?}");
        compared[usize::from(valency == Valency::Both)] += 1;
    }
    assert!(compared.iter().all(|count| *count > 100), "{compared:?}");
}
