//! The examples for the map and the workbench. Their narration is in `steps`.

mod steps;

use figure::Preset;

/// The examples, in menu order.
pub static PRESETS: &[Preset] = &[
    Preset::new("cap", "From CAP to Raft, and to Dynamo", "async=off&from=cap", steps::CAP)
        .with_question(
            0,
            "The network is cut. What can a store do?",
            &[
                ("refuse, or answer with what may be old", "refuse (CP)"),
                ("neither, if it is well made", "nothing"),
            ],
        ),
    Preset::new("coins", "Out of FLP by a coin", "det=off&loss=off", steps::COINS).with_question(
        0,
        "Which design does that leave?",
        &[("timeouts", "timeouts:"), ("a coin", "coins:")],
    ),
    Preset::new("liars", "Among liars", "lie=on&from=liars&faulty=quarter", steps::LIARS)
        .with_question(
            0,
            "What still works among liars?",
            &[("majorities", "majorities:"), ("larger quorums", "outvote liars:")],
        ),
    Preset::new(
        "pbft",
        "PBFT: its leader says 1 to some and 0 to others",
        "show=pbft",
        steps::PBFT,
    )
    .with_question(
        2,
        "Time runs out, and B will lead. What will be decided?",
        &[("0, which most accepted", "B decides 0"), ("1, which B was told", "B decides 1")],
    ),
    Preset::new("few", "One vote too few: two differ", "show=pbft&quorum=small", steps::FEW)
        .with_question(
            0,
            "B was told 1, C and D were told 0. What will B decide?",
            &[("1", "B decides 1"), ("0", "B decides 0"), ("nothing", "B begins view")],
        ),
    super::pbft_log::PRESET,
    Preset::new(
        "hotstuff",
        "HotStuff: all votes go to the leader",
        "show=hotstuff&f=0",
        steps::HOTSTUFF,
    )
    .with_question(
        1,
        "Who will know the decision first?",
        &[("the leader", "A decides"), ("the others", "B decides")],
    ),
    Preset::new(
        "chained",
        "HotStuff in a chain: three views decide",
        "show=hotstuff&views=chained&f=0",
        steps::CHAINED,
    )
    .with_question(
        1,
        "Who will know the decision first?",
        &[("D, who counts the third votes", "D decides"), ("A, who proposed it", "A decides")],
    ),
    Preset::new(
        "row",
        "A chain that a single liar breaks",
        "show=hotstuff&views=chained&how=silent&wait=2",
        steps::ROW,
    )
    .with_question(
        0,
        "Others will lead again. Will they decide?",
        &[("yes", "decides 1"), ("no, the same happens again", "begins view 5")],
    ),
    Preset::new(
        "broadcast",
        "A broadcast by a liar reaches all alike",
        "show=bracha",
        steps::BROADCAST,
    )
    .with_question(
        1,
        "B was told 1 by A. What will it take for A's value?",
        &[("1, as it was told", "B delivers 1"), ("0, as the others were told", "B delivers 0")],
    ),
    Preset::new("coin", "Agreement without any clock", "show=coin", steps::COIN).with_question(
        1,
        "The coin will say 1. Will C decide?",
        &[("yes", "C decides"), ("not yet", "C adopts 1")],
    ),
    Preset::new(
        "shown",
        "A coin that is shown too early",
        "show=coin&sched=adversary&len=40",
        steps::SHOWN,
    ),
    Preset::new("rabin", "Rabin's dealt coins", "show=rabin&n=11", steps::RABIN),
    Preset::new("local", "Coins that each tosses alone", "show=local&f=0", steps::LOCAL)
        .with_question(
            1,
            "A, C and D tossed a 1, and B a 0. Will they decide now?",
            &[("yes", "decides 1"), ("no, they toss again", "sees a coin")],
        ),
    Preset::new("early", "Few crashes, few rounds", "show=flood", steps::EARLY).with_question(
        0,
        "Who will decide first?",
        &[("C, which has missed nobody", "C decides 0"), ("A and B", "A decides")],
    ),
    Preset::new(
        "sets",
        "Two values may be decided, and three are",
        "show=flood&k=2&n=7&rounds=1",
        steps::SETS,
    )
    .with_question(
        0,
        "D heard of the 1 and E of the 0. What will A decide?",
        &[("2, which is all it knows", "A decides 2"), ("0, which is the least", "A decides 0")],
    ),
    Preset::new(
        "chain",
        "Proof of work: a decision is undone",
        "show=chain&n=5&f=2&len=45&seed=1",
        steps::CHAIN,
    )
    .with_question(
        1,
        "B, C and D have decided 0. Can that still be undone?",
        &[("yes, with luck", "B decides 1"), ("no, all the honest agree", "not possible")],
    ),
    Preset::new(
        "selfish",
        "Selfish mining pays",
        "show=chain&n=5&f=2&attack=selfish&len=120",
        steps::SELFISH,
    ),
    Preset::new("gossip", "A rumour among thirty", "show=gossip&n=30&meet=push", steps::GOSSIP)
        .with_question(
            1,
            "Half of them know it. Will all know after four more rounds?",
            &[("yes", "all know it"), ("no", "hears of it")],
        ),
    Preset::new("close", "Close, though not equal", "show=close&n=6", steps::CLOSE).with_question(
        1,
        "A lies to all, and nobody knows how late messages may be. Will the others come close?",
        &[("yes", "has its last value"), ("no", "crashes")],
    ),
    Preset::new("data", "A counter that all change at once", "show=data", steps::DATA)
        .with_question(
            2,
            "Messages cross, and nobody is in charge. Will all have the same number?",
            &[("yes", "has all updates"), ("no", "crashes")],
        ),
    Preset::new("twice", "The same counter, added up", "show=data&join=off", steps::TWICE)
        .with_question(
            0,
            "All will have had the same updates. Will they have the same number?",
            &[("yes", "crashes"), ("no", "has all updates")],
        ),
    Preset::new("text", "A text that all write at once", "show=data&type=list", steps::TEXT)
        .with_question(
            1,
            "Nobody says whose letters come first. Will all have the same text?",
            &[("yes", "has all updates"), ("no", "crashes")],
        ),
    Preset::new("cart", "A cart needs no coordination", "show=data&type=set&by=ops", steps::CART),
    Preset::new(
        "overdrawn",
        "A balance does: the bank is overdrawn",
        "show=bank&pay=merge",
        steps::OVERDRAWN,
    ),
    Preset::new(
        "escrow",
        "Escrow: ask only when your share is used up",
        "show=bank",
        steps::ESCROW,
    ),
    Preset::new(
        "clocks",
        "What clocks know of before and after",
        "show=data&seed=8",
        steps::CLOCKS,
    ),
];
