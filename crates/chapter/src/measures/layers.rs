//! Definitions of the metrics and verdicts of the layered map and its workbench.

use super::Definitions;

/// The definitions of diagram 14, the layers.
pub const LAYERS: Definitions = &[
    (
        "checkpoint",
        "The last request after which a quorum announced the same state, as far as any honest replica knows. It is the low water mark: messages up to it are discarded. (Castro & Liskov 1999)",
    ),
    (
        "logged",
        "The most sequence numbers for which an honest replica holds messages. It refuses those beyond its high water mark, four above its stable checkpoint.",
    ),
    (
        "possible",
        "Whether some protocol on the map is sure to reach agreement under what is assumed.",
    ),
    (
        "agreement",
        "No two honest processes decide differently. What liars decide counts for nobody. (Pease, Shostak & Lamport 1980)",
    ),
    (
        "validity",
        "What is decided was proposed by an honest process. Where a liar may lead, it may propose what it likes, and the protocol promises no more than agreement.",
    ),
    (
        "termination",
        "Every honest process that is up decides in the end. A run that is cut short refutes nothing.",
    ),
    (
        "steps",
        "When the last honest process decided, in steps. A step is the longest time that a message takes once messages are on time, so this is how many messages had to wait for each other.",
    ),
    (
        "messages",
        "Messages that honest processes sent before the last of them decided, or up to now.",
    ),
    (
        "usual",
        "Messages from the first word to the last decision if nobody lies and all messages are on time, counted from the protocol's text.",
    ),
    (
        "risk",
        "The chance that what is decided is undone, if liars start one block ahead on a secret chain and messages take no time. It is never nothing, and certain once liars have half of all power. (Rosenfeld 2012, equation 1)",
    ),
    ("heard", "How many processes know all there is to know by now."),
    (
        "close",
        "Whether honest processes that have ended are within 1 of each other, and between the values that the honest began with. (Dolev et al. 1986)",
    ),
    (
        "convergence",
        "Whether any two processes that have had the same updates have the same data. (Shapiro et al. 2011, definition 2.2)",
    ),
    (
        "caused",
        "Of all pairs of events at different processes and moments: those that vector clocks order as time did. They are the pairs of which one can have caused the other. Of the rest they say nothing, so they are never wrong. The note counts the pairs that are ordered wrongly, and not at all. (Fidge 1988; Mattern 1989)",
    ),
    (
        "lamport",
        "The pairs that Lamport's clocks order as time did. An effect has a higher number than its cause, but a higher number proves neither an effect nor a later moment. (Lamport 1978)",
    ),
    (
        "hybrid",
        "The pairs that hybrid logical clocks order as time did. They go by physical clocks, unless a message shows that these are behind. So they are wrong only of events that know nothing of each other, and are closer than the clocks. (Kulkarni et al. 2014)",
    ),
    (
        "expected",
        "log2 n + ln n: about so many rounds it takes until all of n know, if who knows tells one other each round. (Pittel 1987)",
    ),
    (
        "coins",
        "How many rounds it takes on average if all are honest, and an adversary orders messages: until so many coins show the same by chance that no order can keep values apart. With a third of all that may lie, it grows exponentially in the number of processes; with a common coin it does not grow. (Bracha 1987)",
    ),
    (
        "signatures",
        "Signatures that these messages carried. Votes that are combined into one signature count as one. The paper's figure is for a correct leader. (Yin et al. 2019, table 1)",
    ),
    (
        "least",
        "Fewer messages cannot always do: every other process has to hear something, and among f liars a deterministic protocol has runs with more than (f/2)² messages, f being how many it can live with. (Dolev & Reischuk 1985)",
    ),
    (
        "rounds",
        "The highest view or round that any process has begun. Each view has another leader.",
    ),
    ("flp", "Whether the theorem of Fischer, Lynch and Paterson applies under what is assumed."),
    ("cap", "Whether the theorem of Gilbert and Lynch applies under what is assumed."),
    ("truths", "Truths of the map that apply under what is assumed."),
    ("designs", "Designs that are possible under what is assumed."),
    ("running", "Protocols that keep their promises under what is assumed."),
    ("escapes", "How many ways to make FLP disappear you have tried, each by itself."),
    (
        "totality",
        "If one honest process delivers, all do. It needs reliable channels, and fewer faulty processes than a third. (Bracha 1987)",
    ),
    (
        "least-signed",
        "n(f + 1)/4: a deterministic protocol that tolerates f liars has a run in which the honest send so many signatures. The bound counts every signer, so threshold signatures can be fewer. (Dolev & Reischuk 1985, theorem 1)",
    ),
    (
        "enough",
        "With f' crashes so far, all decide and stop by round f'/k + 2 if they may do so early, and never after the last round, f/k + 1. (Dolev, Reischuk & Strong 1990; Chaudhuri et al. 2000)",
    ),
    (
        "nakamoto",
        "The same chance, if the honest blocks took exactly their mean time. For deep blocks that is too low. (Nakamoto 2008, section 11)",
    ),
    (
        "undone",
        "The share of 10,000 more runs in which the attack succeeded. As in the closed forms, messages take no time. The attacker gives up when its chance is below 0.1 %, or after 1,000 blocks.",
    ),
    (
        "confirmed",
        "The chance that the honest miners have found enough blocks for a decision by now, forks and crashes apart. It never reaches 100 %, and is shown as 99.99 % at most.",
    ),
    ("theirs", "The share of blocks in the first honest miner's chain that attackers found."),
    ("earned", "The same share in 100 more runs of 1,000 blocks, in which messages take no time."),
    (
        "selfish",
        "The share of a long chain that selfish miners get if honest miners never take their side in a tie. It exceeds their share of power from a third on. (Eyal & Sirer 2014, equation 8)",
    ),
    (
        "covered",
        "Whether all branches together have paid no more than the opening balance. No merge can keep this without coordination. (Bailis et al. 2014)",
    ),
    ("paid", "Withdrawals of one unit that the branches have paid."),
    ("refused", "Withdrawals that a branch refused, as it found no money left."),
    (
        "waited",
        "Withdrawals for which a branch had to ask another one. These block while the network is cut.",
    ),
];
