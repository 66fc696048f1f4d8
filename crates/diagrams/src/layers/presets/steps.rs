//! The narration steps of the examples.

use figure::{Step, step};
use machine::Time;

pub static CHAIN: &[Step] = &[
    step(
        Time::ms(1_900),
        "Finding a block is luck, and whoever finds one adds it to the longest chain. D found the first, and it says 0.",
        &["n:D"],
    ),
    step(
        Time::s(23),
        "Three blocks deep counts as decided. But A and E have two fifths of all power, and build another chain in secret, which says 1.",
        &["sign:decided", "n:A", "n:E", "control:deep"],
    ),
    step(
        Time::ms(31_500),
        "They were lucky, and showed four blocks against three. The longest chain counts, so B, C and D drop 0 and decide 1.",
        &["verdict:agreement", "readout:risk"],
    ),
];

pub static GOSSIP: &[Step] = &[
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

pub static PBFT: &[Step] = &[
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
        "The view-change messages showed B that 0 was prepared, so B had to propose 0. The lie cost time and messages, but not agreement.",
        &["verdict:agreement", "readout:steps"],
    ),
];

pub static FEW: &[Step] = &[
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

pub static HOTSTUFF: &[Step] = &[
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
pub static CHAINED: &[Step] = &[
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
pub static ROW: &[Step] = &[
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

pub static BROADCAST: &[Step] = &[
    step(Time::ms(900), "A sends its value to all, and lies: 1 to B, and 0 to C and D.", &["n:A"]),
    step(
        Time::ms(1_900),
        "B, C and D pass on what they were told. Nobody accepts a value as A's until enough others report the same.",
        &["n:B", "n:C", "n:D"],
    ),
    step(
        Time::s(3),
        "B, C and D deliver 0. With n > 3f and no lost messages, either all honest processes deliver the same value or none delivers.",
        &["sign:decided", "verdict:agreement"],
    ),
];

pub static COIN: &[Step] = &[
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
        "In the next round, all processes send 1, and C also decides. This version from 2014 can be stalled forever by an adversary that orders messages and reads the coin early. Binding the value first prevents that.",
        &["verdict:termination", "control:bound"],
    ),
];

/// Without a common coin.
pub static LOCAL: &[Step] = &[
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
pub static EARLY: &[Step] = &[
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
pub static SETS: &[Step] = &[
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
pub static CLOSE: &[Step] = &[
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
pub static DATA: &[Step] = &[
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
pub static TWICE: &[Step] = &[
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
pub static TEXT: &[Step] = &[
    step(
        Time::s(2),
        "Four processes edit one text concurrently. Each process's copy appears under its name.",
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
pub static CLOCKS: &[Step] = &[step(
    Time::ms(6_800),
    "Which of two events came first? Vector clocks say so only if one can have caused the other, and are never wrong. Lamport's clocks and hybrid clocks order nearly all, and some of them wrongly.",
    &["readout:caused", "readout:lamport", "readout:hybrid", "control:skew"],
)];

pub static CAP: &[Step] = &[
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

pub static COINS: &[Step] = &[
    step(
        Time::ZERO,
        "FLP speaks of deterministic protocols. Here a process may toss a coin, and the theorem fades.",
        &["place:flp", "verdict:flp", "control:det"],
    ),
    step(
        Time::s(3),
        "If no message is lost and a majority is correct, Ben-Or's protocol terminates with probability 1.",
        &["place:ben-or"],
    ),
];

pub static LIARS: &[Step] = &[
    step(
        Time::ZERO,
        "Some processes are Byzantine. Two majorities may now share only a Byzantine node, so protocols that tolerate only crashes fail.",
        &["place:liars", "place:majorities", "readout:running"],
    ),
    step(
        Time::s(2),
        "Larger quorums still work. With n > 4f, any two share f + 1 honest replicas, which outvote the f Byzantine nodes.",
        &["place:byzantine"],
    ),
];

pub static SHOWN: &[Step] = &[step(
    Time::ms(24_000),
    "A lies, and orders all messages. It reads each coin while D is still behind, and leads D to the other value, so nobody ever decides. Bind the value before the coin is shown, and the attack fails. (MacBrough 2018)",
    &["n:D", "control:bound", "verdict:termination"],
)];

pub static RABIN: &[Step] = &[step(
    Time::ms(4_000),
    "Each process counts votes, and only then does a dealt coin pick the threshold. With n > 10f, Byzantine nodes cannot split the others at both thresholds, so a few rounds are enough on average. (Rabin 1983)",
    &["sign:band", "readout:rounds"],
)];

pub static SELFISH: &[Step] = &[step(
    Time::ms(120_000),
    "A and E have 40 % of all power. They keep their lead secret and publish just in time to displace honest blocks, so they get about 48 % of a long chain. (Eyal & Sirer 2014)",
    &["n:A", "readout:earned", "readout:selfish"],
)];

pub static CART: &[Step] = &[step(
    Time::ms(6_800),
    "Four replicas add items to one cart and remove others, and nobody waits. A removal affects only the additions that it has seen, so all end with the same cart. (Shapiro et al. 2011)",
    &["verdict:convergence", "control:by"],
)];

pub static OVERDRAWN: &[Step] = &[step(
    Time::ms(4_000),
    "The balance was 8. Each branch paid only while it knew of money, but news takes a step, and together they paid too much. No merge can repair that. (Bailis et al. 2014)",
    &["verdict:covered", "control:pay"],
)];

pub static ESCROW: &[Step] = &[step(
    Time::ms(9_000),
    "Each branch owns 2 of the 8 and pays these at once. Only C and D need more and have to ask, and the account is never overdrawn. (O'Neil 1986)",
    &["verdict:covered", "readout:waited", "control:pay"],
)];
