//! Tests quorum systems against their definitions.

use super::*;
use proptest::prelude::*;

/// Resolves single-letter names, where `a` is the first node.
fn letter(name: &str) -> Result<NodeId, String> {
    match name.as_bytes() {
        [letter @ b'a'..=b'h'] => Ok(NodeId(letter - b'a')),
        [letter @ b'A'..=b'H'] => Ok(NodeId(letter - b'A')),
        _ => Err(format!("there is no node {name}")),
    }
}

fn parse(text: &str) -> Result<QuorumSystem, ExpressionError> {
    QuorumSystem::parse(text, &mut letter)
}

fn read(text: &str) -> QuorumSystem {
    parse(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

/// Returns the minimal quorums as strings of node names.
fn listed(quorums: &QuorumSystem) -> Vec<String> {
    let minimal = quorums.minimal_quorums().expect("few");
    minimal.iter().map(|set| set.iter().map(|node| node.to_string()).collect()).collect()
}

fn set(bits: u32) -> NodeSet {
    (0..8).filter(|at| bits >> at & 1 == 1).map(NodeId).collect()
}

#[test]
fn common_notations_are_parsed() {
    for (text, expected) in [
        ("a*b + c*d", "AB CD"),
        ("(a+b)*(c+d)", "AC BC AD BD"),
        ("majority(a,b,c)", "AB AC BC"),
        ("2 of (a, b, c)", "AB AC BC"),
        ("3 of (2 a, b, c)", "AB AC"),
        ("2 of (2 of (a, b, c), d, a*b)", "AB ACD BCD"),
        ("a + a*b", "A"),
        ("Majority ( a ) ", "A"),
    ] {
        assert_eq!(listed(&read(text)).join(" "), expected, "{text}");
    }
}

#[test]
fn the_syntax_of_quoracle_is_accepted() {
    for (theirs, ours) in [
        ("choose(2, [a, b, c])", "2 of (a, b, c)"),
        ("majority([a, b, c,])", "majority(a, b, c)"),
        ("d * choose(1, [a*b, majority([a, c, e])])", "d * 1 of (a*b, majority(a, c, e))"),
    ] {
        assert_eq!(listed(&read(theirs)), listed(&read(ours)), "{theirs}");
    }
    for (text, column) in [("choose(4, [a, b])", 8), ("choose([a])", 8), ("majority([a, b)", 15)] {
        assert_eq!(parse(text).map_err(|error| error.column), Err(column), "{text}");
    }
}

#[test]
fn errors_have_a_message_and_a_column() {
    for (text, column, message) in [
        ("", 1, "expected a node or (, found the end of the expression"),
        ("a*b + ", 7, "expected a node or (, found the end of the expression"),
        ("a b", 3, "expected + or * before \"b\""),
        ("a + z9", 5, "there is no node z9"),
        ("(a + b", 7, "expected ), found the end of the expression"),
        ("a)", 2, "this closing parenthesis has no opening parenthesis"),
        ("4 of (a, b, c)", 3, "the threshold 4 exceeds the total number of votes, 3"),
        ("0 of (a)", 1, "a number of votes must be from 1 to 1000"),
        ("2 (a, b)", 3, "expected of, found ("),
        ("1a", 1, "\"1a\" is not a node name: put a name that begins with a digit in quotes"),
        ("é + ü*", 1, "there is no node é"),
    ] {
        let error = parse(text).expect_err(text);
        assert_eq!((error.column, &*error.problem.to_string()), (column, message), "{text}");
    }
    assert!(parse(&"(".repeat(60_000)).is_err());
}

#[test]
fn sizes_are_those_of_the_papers() {
    let least = |quorums: &QuorumSystem| quorums.minimal_quorums().expect("few")[0].len();
    for (nodes, faulty, size) in [(4, 1, 3), (7, 2, 5), (10, 3, 7)] {
        let quorums = QuorumSystem::dissemination(nodes, faulty);
        let shared = QuorumSystem::smallest_intersection(&quorums, &quorums)
            .expect("few")
            .intersection()
            .len();
        assert_eq!((least(&quorums), shared), (size, usize::from(faulty) + 1));
    }
    let masking = QuorumSystem::masking(5, 1);
    let shared =
        QuorumSystem::smallest_intersection(&masking, &masking).expect("few").intersection().len();
    assert_eq!((least(&masking), shared), (4, 3));
    for side in 2..=5 {
        let grid = QuorumSystem::grid(side, side);
        let minimal = grid.minimal_quorums().expect("few");
        assert_eq!(minimal.len(), usize::from(side * side));
        assert!(minimal.iter().all(|set| set.len() == usize::from(2 * side - 1)));
        assert!(
            !QuorumSystem::smallest_intersection(&grid, &grid)
                .expect("few")
                .intersection()
                .is_empty()
        );
    }
    assert_eq!(QuorumSystem::hierarchy(3, 3).minimal_quorums().map(|sets| sets.len()), Some(27));
    assert_eq!(QuorumSystem::majority(16).minimal_quorums().map(|sets| sets.len()), Some(11_440));
    assert_eq!(QuorumSystem::majority(30).minimal_quorums(), None);
}

#[test]
fn the_smallest_intersection_is_the_first_smallest_of_all_pairs() {
    let systems = [
        QuorumSystem::majority(9),
        QuorumSystem::at_least(7, 9),
        QuorumSystem::at_least(2, 4),
        QuorumSystem::grid(3, 3),
        QuorumSystem::hierarchy(3, 3),
        QuorumSystem::votes(6, &[1, 4, 1, 3, 1, 1]),
        QuorumSystem::votes(9, &[1, 1, 1, 1, 2, 5]),
    ];
    for (reads, writes) in systems.iter().flat_map(|a| systems.iter().map(move |b| (a, b))) {
        let [all_reads, all_writes] = [reads, writes].map(|it| it.minimal_quorums().expect("few"));
        let pairs = all_reads.iter().flat_map(|a| all_writes.iter().map(move |b| (*a, *b)));
        let found =
            QuorumSystem::smallest_intersection(reads, writes).map(|it| (it.read, it.write));
        assert_eq!(found, pairs.min_by_key(|(a, b)| a.intersection(*b).len()));
    }
}

#[test]
fn disjoint_quorums_are_found() {
    let (reads, writes) = (QuorumSystem::at_least(2, 5), QuorumSystem::at_least(3, 5));
    let pair = QuorumSystem::smallest_intersection(&reads, &writes).expect("few");
    assert!(pair.intersection().is_empty());
    assert!(reads.is_quorum(pair.read) && writes.is_quorum(pair.write));
    // Flexible Paxos: q1 + q2 = n + 1 is enough.
    assert_eq!(reads.dual(), QuorumSystem::at_least(4, 5));
}

/// Generates expressions over eight nodes, in which a node may appear more than once.
fn expression() -> impl Strategy<Value = String> {
    let node = (0u8..8).prop_map(|at| char::from(b'a' + at).to_string());
    node.prop_recursive(3, 16, 4, |inner| {
        let several = prop::collection::vec((1u32..4, inner), 1..5);
        (several, proptest::arbitrary::any::<prop::sample::Index>(), 0..3).prop_map(
            |(of, least, kind)| {
                let plain = of.iter().map(|(_, text)| format!("({text})")).collect::<Vec<_>>();
                let votes = of.iter().map(|(votes, text)| format!("{votes} ({text})"));
                let total: u32 = of.iter().map(|(votes, _)| votes).sum();
                match kind {
                    0 => plain.join(" + "),
                    1 => plain.join(" * "),
                    _ => {
                        let least = least.index(total as usize) + 1;
                        format!("{least} of ({})", votes.collect::<Vec<_>>().join(", "))
                    }
                }
            },
        )
    })
}

proptest! {
    #[test]
    fn minimal_quorums_and_duals_match_their_definitions(text in expression()) {
        let quorums = read(&text);
        let (minimal, dual) = (quorums.minimal_quorums().expect("few"), quorums.dual());
        for bits in 0..256 {
            let (nodes, others) = (set(bits), set(!bits & 255));
            let has = minimal.iter().any(|quorum| quorum.minus(nodes).is_empty());
            prop_assert_eq!(quorums.is_quorum(nodes), has);
            prop_assert_eq!(dual.is_quorum(nodes), !quorums.is_quorum(others));
        }
        for quorum in &minimal {
            for node in quorum.iter() {
                let mut less = *quorum;
                less.remove(node);
                prop_assert!(!quorums.is_quorum(less));
            }
        }
        let pair = QuorumSystem::smallest_intersection(&quorums, &dual).expect("few");
        prop_assert!(!pair.intersection().is_empty());
    }

    #[test]
    fn expressions_round_trip(text in expression()) {
        let quorums = read(&text);
        let again = read(&quorums.to_string());
        prop_assert_eq!(again.minimal_quorums(), quorums.minimal_quorums());
    }

    #[test]
    fn parsing_never_panics(text in "[ab12of(),+* ]{0,40}|.{0,40}") {
        let _ = parse(&text);
    }
}
