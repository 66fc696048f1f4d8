//! Runs worth opening, and what is told of them.

use crate::figure::{Preset, Step, step};
use machine::Time;

/// In the order in which they are offered.
pub static PRESETS: &[Preset] = &[
    Preset::new("cap", "From CAP to Raft, and to Dynamo", "async=off&from=cap", CAP).asks(
        0,
        "The network is cut. What can a store do?",
        &[
            ("refuse, or answer with what may be old", "refuse (CP)"),
            ("neither, if it is well made", "nothing"),
        ],
    ),
    Preset::new("coins", "Out of FLP by a coin", "det=off", COINS).asks(
        0,
        "Which design does that leave?",
        &[("timeouts", "timeouts:"), ("a coin", "coins:")],
    ),
    Preset::new("liars", "Among liars", "lie=on&from=liars", LIARS).asks(
        0,
        "What still works among liars?",
        &[("majorities", "majorities:"), ("larger quorums", "outvote liars:")],
    ),
    Preset::new("pbft", "PBFT: its leader says 1 to some and 0 to others", "show=pbft", PBFT).asks(
        2,
        "Time runs out, and B will lead. What will be decided?",
        &[("0, which most accepted", "B decides 0"), ("1, which B was told", "B decides 1")],
    ),
    Preset::new("few", "One vote too few: two differ", "show=pbft&quorum=small", FEW).asks(
        0,
        "B was told 1, C and D were told 0. What will B decide?",
        &[("1", "B decides 1"), ("0", "B decides 0"), ("nothing", "B begins view")],
    ),
    super::log::PRESET,
    Preset::new("hotstuff", "HotStuff: all votes go to the leader", "show=hotstuff&f=0", HOTSTUFF)
        .asks(
            1,
            "Who will know the decision first?",
            &[("the leader", "A decides"), ("the others", "B decides")],
        ),
    Preset::new(
        "chained",
        "HotStuff in a chain: three views decide",
        "show=hotstuff&views=chained&f=0",
        CHAINED,
    )
    .asks(
        1,
        "Who will know the decision first?",
        &[("D, who counts the third votes", "D decides"), ("A, who proposed it", "A decides")],
    ),
    Preset::new(
        "row",
        "A chain that a single liar breaks",
        "show=hotstuff&views=chained&how=silent&wait=2",
        ROW,
    )
    .asks(
        0,
        "Others will lead again. Will they decide?",
        &[("yes", "decides 1"), ("no, the same happens again", "begins view 5")],
    ),
    Preset::new("broadcast", "A broadcast by a liar reaches all alike", "show=bracha", BROADCAST)
        .asks(
            1,
            "B was told 1 by A. What will it take for A's value?",
            &[
                ("1, as it was told", "B delivers 1"),
                ("0, as the others were told", "B delivers 0"),
            ],
        ),
    Preset::new("coin", "Agreement without any clock", "show=coin", COIN).asks(
        1,
        "The coin will say 1. Will C decide?",
        &[("yes", "C decides"), ("not yet", "C adopts 1")],
    ),
    Preset::new("local", "Coins that each tosses alone", "show=local&f=0", LOCAL).asks(
        1,
        "A, C and D tossed a 1, and B a 0. Will they decide now?",
        &[("yes", "decides 1"), ("no, they toss again", "sees a coin")],
    ),
    Preset::new("early", "Few crashes, few rounds", "show=flood", EARLY).asks(
        0,
        "Who will decide first?",
        &[("C, which has missed nobody", "C decides 0"), ("A and B", "A decides")],
    ),
    Preset::new(
        "sets",
        "Two values may be decided, and three are",
        "show=flood&k=2&n=7&rounds=1",
        SETS,
    )
    .asks(
        0,
        "D heard of the 1 and E of the 0. What will A decide?",
        &[("2, which is all it knows", "A decides 2"), ("0, which is the least", "A decides 0")],
    ),
    Preset::new(
        "chain",
        "Proof of work: a decision is undone",
        "show=chain&n=5&f=2&len=45&seed=1",
        CHAIN,
    )
    .asks(
        1,
        "B, C and D have decided 1. Can that still be undone?",
        &[("yes, with luck", "B decides 0"), ("no, all the honest agree", "not possible")],
    ),
    Preset::new("gossip", "A rumour among thirty", "show=gossip&n=30&meet=push", GOSSIP).asks(
        1,
        "Half of them know it. Will all know after four more rounds?",
        &[("yes", "all know it"), ("no", "hears of it")],
    ),
    Preset::new("close", "Close, though not equal", "show=close&n=6", CLOSE).asks(
        1,
        "A lies to all, and nobody knows how late messages may be. Will the others come close?",
        &[("yes", "has its last value"), ("no", "crashes")],
    ),
    Preset::new("data", "A counter that all change at once", "show=data", DATA).asks(
        2,
        "Messages cross, and nobody is in charge. Will all have the same number?",
        &[("yes", "has all updates"), ("no", "crashes")],
    ),
    Preset::new("twice", "The same counter, added up", "show=data&join=off", TWICE).asks(
        0,
        "All will have had the same updates. Will they have the same number?",
        &[("yes", "crashes"), ("no", "has all updates")],
    ),
    Preset::new("text", "A text that all write at once", "show=data&type=list", TEXT).asks(
        1,
        "Nobody says whose letters come first. Will all have the same text?",
        &[("yes", "has all updates"), ("no", "crashes")],
    ),
    Preset::new("clocks", "What clocks know of before and after", "show=data&seed=8", CLOCKS),
];

static CHAIN: &[Step] = &[
    step(
        Time::ms(1_900),
        "Finding a block is luck, and whoever finds one adds it to the longest chain. B found the first, and it says 1.",
        &["n:B"],
    ),
    step(
        Time::s(23),
        "Three blocks deep counts as decided. But A and E have two fifths of all power, and build another chain in secret, which says 0.",
        &["sign:decided", "n:A", "n:E", "control:deep"],
    ),
    step(
        Time::ms(38_700),
        "They were lucky, and showed four blocks against three. The longest chain counts, so B, C and D drop 1 and decide 0.",
        &["verdict:agreement", "readout:risk"],
    ),
];

static GOSSIP: &[Step] = &[
    step(
        Time::ms(1_900),
        "A knows something. Whoever knows it when a round begins tells another one, picked at random.",
        &["n:A"],
    ),
    step(
        Time::s(5),
        "At first the number of those who know nearly doubles with each round.",
        &["readout:heard"],
    ),
    step(
        Time::s(9),
        "Now most who are told know it already, and the last are found by luck alone.",
        &["readout:heard", "readout:expected", "control:meet"],
    ),
];

static PBFT: &[Step] = &[
    step(
        Time::ms(900),
        "Four processes are to agree, and A leads. But A lies: it proposes 1 to B, and 0 to C and D.",
        &["n:A"],
    ),
    step(
        Time::ms(1_900),
        "B, C and D tell all what they were told. Three words for one value, the leader's included, are a quorum.",
        &["n:B", "n:C", "n:D"],
    ),
    step(
        Time::ms(8_000),
        "C and D have a quorum for 0. B has none, so too few can confirm it, and all wait for the leader.",
        &["n:C", "n:D", "verdict:termination"],
    ),
    step(
        Time::s(13),
        "C and D showed B what they had seen, so B had to propose 0. The lie cost time and messages, but not agreement.",
        &["verdict:agreement", "readout:steps"],
    ),
];

static FEW: &[Step] = &[
    step(
        Time::ms(900),
        "The same lie, but here two votes decide, not three. And A will vote for both values.",
        &["control:quorum", "n:A"],
    ),
    step(
        Time::s(3),
        "B counted A and itself for 1, and C and D have decided 0. Two sets of two need not share an honest process.",
        &["n:B", "verdict:agreement"],
    ),
];

static HOTSTUFF: &[Step] = &[
    step(
        Time::ms(1_900),
        "A proposes 1, and all vote to A alone: three messages, where in PBFT all tell all.",
        &["n:A"],
    ),
    step(
        Time::ms(4_900),
        "A shows the votes to all, combined into one signature, and they vote again. They will vote three times.",
        &["sign:proof"],
    ),
    step(
        Time::s(6),
        "A has the third quorum, so 1 is decided, whoever leads next.",
        &["n:A", "sign:decided"],
    ),
    step(
        Time::s(7),
        "All know it: seven steps, where PBFT takes three. The more processes there are, the more messages it saves.",
        &["readout:messages", "control:n"],
    ),
];

/// Phases of several decisions, one upon another.
static CHAINED: &[Step] = &[
    step(
        Time::ms(1_900),
        "Here a view has one round of votes, and the next leader counts them: what A has proposed, all vote for to B.",
        &["n:A", "n:B"],
    ),
    step(
        Time::ms(3_900),
        "B proposes 1 as well, and shows the votes for A's proposal. All vote to C, and C goes on in the same way.",
        &["sign:proof", "n:C"],
    ),
    step(
        Time::s(6),
        "Three views in a row have voted for 1, so it is decided. In use each view proposes something new, and so each completes a decision.",
        &["sign:decided", "control:views"],
    ),
];

/// What a chain asks of its leaders.
static ROW: &[Step] = &[
    step(
        Time::s(9),
        "B, C and D have led one view each, and all voted for 1 three times. But A is to count the last votes, and says nothing.",
        &["n:A"],
    ),
    step(
        Time::s(58),
        "Three views and whoever counts the last votes: that takes four honest leaders in a row, and here one in four lies. It helps if each leads for four views. (Giridharan et al. 2023)",
        &["verdict:termination", "control:views"],
    ),
];

static BROADCAST: &[Step] = &[
    step(Time::ms(900), "A sends its value to all, and lies: 1 to B, and 0 to C and D.", &["n:A"]),
    step(
        Time::ms(1_900),
        "B, C and D pass on what they were told. Nobody accepts a value as A's until enough others report the same.",
        &["n:B", "n:C", "n:D"],
    ),
    step(
        Time::s(3),
        "All have 0. Whatever A says, all honest processes take the same for its value, or none takes any.",
        &["sign:decided", "verdict:agreement"],
    ),
];

static COIN: &[Step] = &[
    step(
        Time::ms(900),
        "Nobody has a clock here, and A lies. Each tells its value, and will pass on what two others have told.",
        &["n:A"],
    ),
    step(
        Time::ms(2_900),
        "Each has named a value that most told. Now they open a coin that was dealt beforehand, and that no one of them could read.",
        &["n:B", "n:C", "n:D"],
    ),
    step(
        Time::s(3),
        "B and D had heard of 1 alone, as the coin says, and decide it. C had heard of both, and takes the coin's.",
        &["sign:decided", "n:C"],
    ),
    step(
        Time::s(6),
        "In the next round all say 1, and C decides as well. However late messages are, it ends with probability 1.",
        &["verdict:termination"],
    ),
];

/// Without a common coin.
static LOCAL: &[Step] = &[
    step(
        Time::s(4),
        "Each broadcasts its value reliably, and takes the value of most. An adversary orders messages, so that A and C hear more of 1, and B and D more of 0.",
        &["n:A", "n:B", "control:order"],
    ),
    step(
        Time::s(9),
        "No value was told by more than half of all, so each tosses a coin, which nobody else sees.",
        &["sign:zero", "sign:one"],
    ),
    step(
        Time::s(18),
        "Three coins fell alike, and then no order of messages can keep values apart. The more processes there are, the longer that takes; a common coin is one toss for all. (Bracha 1987)",
        &["sign:decided", "readout:coins", "control:n"],
    ),
];

/// As many rounds as it takes.
static EARLY: &[Step] = &[
    step(
        Time::ms(900),
        "In each round all tell all the least value that they know. D alone has a 0: it tells C, and crashes before it can tell A and B.",
        &["n:D", "n:C", "control:bad"],
    ),
    step(
        Time::ms(2_600),
        "C missed nobody in round 1, so nobody could know less. It told all in round 2, and decides 0.",
        &["sign:decided", "n:C"],
    ),
    step(
        Time::ms(3_800),
        "A and B decide a round later. Had three crashed one after the other, it would have taken four rounds; with one it took three. (Dolev, Reischuk & Strong 1990)",
        &["verdict:agreement", "control:early", "control:rounds"],
    ),
];

/// Agreement on a few values.
static SETS: &[Step] = &[
    step(
        Time::ms(900),
        "Here two different values may be decided. F alone has a 1 and G a 0; each tells one other, and crashes.",
        &["n:F", "n:G", "control:k"],
    ),
    step(
        Time::ms(1_300),
        "All decide after one round, and three values are left. It takes a round for every two crashes and one more. (Chaudhuri et al. 2000)",
        &["verdict:agreement", "control:rounds"],
    ),
];

/// A weaker problem.
static CLOSE: &[Step] = &[
    step(
        Time::ms(500),
        "Six processes begin with values from 0 to 100, and are to come close to each other. A lies: it tells some 100, and the others 0.",
        &["n:A", "n:F"],
    ),
    step(
        Time::s(2),
        "Each waits for four others, leaves out the lowest and the highest value, and takes a mean of the rest.",
        &["n:B", "n:C"],
    ),
    step(
        Time::ms(7_100),
        "All honest ones are within 1 of each other, with no clock and no coin. FLP forbids exact agreement; this is less, and it can be had. (Dolev et al. 1986)",
        &["verdict:close"],
    ),
];

/// No agreement is needed.
static DATA: &[Step] = &[
    step(
        Time::ms(1_500),
        "Four processes share a counter. Each changes it when it likes, and asks nobody. Under each name stands what it has.",
        &["n:A", "n:B", "n:C", "n:D"],
    ),
    step(
        Time::ms(3_200),
        "Once a round each tells another one all it has, and who hears it joins the two: for every process the larger count. So nothing counts twice.",
        &["control:join"],
    ),
    step(
        Time::ms(4_800),
        "D has all twelve updates. The others have another number for now.",
        &["n:D"],
    ),
    step(
        Time::ms(6_800),
        "Now all have the same number, in whatever order messages came. There was nothing to agree on. (Shapiro et al. 2011)",
        &["verdict:convergence"],
    ),
];

/// What a join is good for.
static TWICE: &[Step] = &[
    step(
        Time::ms(3_200),
        "Here a process adds what it hears to what it has. But it hears of the same updates again and again.",
        &["control:join"],
    ),
    step(
        Time::ms(6_800),
        "All have had the same twelve updates, and each has another number.",
        &["verdict:convergence"],
    ),
];

/// An order without agreement.
static TEXT: &[Step] = &[
    step(
        Time::s(2),
        "Four processes write in one text, all of them at its front. Under each name stands what it has.",
        &["n:A", "n:B", "n:C", "n:D"],
    ),
    step(
        Time::ms(3_200),
        "A letter is put after another letter, not at a position. Of two at one place that with the higher number comes first.",
        &["control:type"],
    ),
    step(
        Time::ms(6_800),
        "All have the same text. If letters were put at positions, each would have another one: switch joining off, and see. (Roh et al. 2011)",
        &["verdict:convergence", "control:join"],
    ),
];

/// What each kind of clock can tell.
static CLOCKS: &[Step] = &[step(
    Time::ms(6_800),
    "Which of two events came first? Vector clocks say so only if one can have caused the other, and are never wrong. Lamport's clocks and hybrid clocks order nearly all, and some of them wrongly.",
    &["readout:caused", "readout:lamport", "readout:hybrid", "control:skew"],
)];

static CAP: &[Step] = &[
    step(
        Time::ZERO,
        "CAP is a theorem about networks that can be cut. It applies as long as messages may be lost.",
        &["control:loss"],
    ),
    step(
        Time::s(2),
        "It leaves two designs: refuse, or answer with what may be old.",
        &["place:refuse", "place:answer"],
    ),
    step(
        Time::s(5),
        "And from these it is one step to what runs: Raft and Paxos on one side, Dynamo on the other. Click one to see it at work.",
        &["place:raft", "place:paxos", "place:dynamo"],
    ),
];

static COINS: &[Step] = &[
    step(
        Time::ZERO,
        "FLP speaks of deterministic protocols. Here a process may toss a coin, and the theorem fades.",
        &["place:flp", "verdict:flp", "control:det"],
    ),
    step(Time::s(2), "What is left is a protocol that ends with probability 1.", &["place:ben-or"]),
];

static LIARS: &[Step] = &[
    step(
        Time::ZERO,
        "Some processes lie. Majorities are no longer enough, and most protocols are out of the question.",
        &["place:liars", "place:majorities", "readout:running"],
    ),
    step(
        Time::s(2),
        "Quorums that share more honest replicas than there are liars still work.",
        &["place:byzantine"],
    ),
];
