//! The quiz on anti-patterns. Each step tests a common claim with a run.

use super::{TourStep, ask};
use crate::reference::{runs, sources};

/// All steps of the quiz.
pub const QUIZ: &[TourStep] = &[
    TourStep {
        id: "impossible",
        title: "“FLP says that consensus is impossible”",
        story: "Three processes run Paxos. Their messages are erratic at first, and on time later.",
        predict: "Do they reach consensus?",
        choices: &["Yes", "No"],
        right: 0,
        run: runs::ON_TIME,
        lesson: "FLP rules out a guarantee of termination for deterministic protocols if messages may be late without end. It says nothing against deciding once they are on time.",
        question: ask(
            "What should you say instead?",
            "Our protocol is always safe, and makes progress when a majority can talk on time.",
        ),
        source: sources::DLS,
    },
    TourStep {
        id: "pick-two",
        title: "“We picked C and A”",
        story: "A team runs a linearizable store and has decided against partitions. The network is cut all the same.",
        predict: "Is every request answered?",
        choices: &["Yes", "No"],
        right: 1,
        run: runs::REFUSED,
        lesson: "Nobody chooses whether the network is cut. You choose which promise breaks while it is.",
        question: ask(
            "What should you say instead?",
            "During a cut these operations are refused on the smaller side, and those may return old values.",
        ),
        source: sources::GILBERT_LYNCH,
    },
    TourStep {
        id: "longer-timeout",
        title: "“Just raise the timeout”",
        story: "Healthy machines were suspected, so the timeout is now five seconds. Then B really crashes.",
        predict: "How long does it take until somebody notices?",
        choices: &["A heartbeat or two", "About five seconds"],
        right: 1,
        run: runs::PATIENT,
        lesson: "A timeout trades wrong suspicions against slow detection. No value removes both.",
        question: ask(
            "What should you do instead?",
            "Make a wrong suspicion harmless, by quorums and fencing. Then choose the timeout by what each kind of mistake costs.",
        ),
        source: sources::CHEN,
    },
    TourStep {
        id: "a-bug",
        title: "“It hung, so it is broken”",
        story: "Three of five Raft replicas freeze for 47 seconds, and the cluster serves nobody. Then they come back.",
        predict: "Has it given a wrong answer, before or after?",
        choices: &["Yes", "No"],
        right: 1,
        run: runs::HANG_IS_SAFE,
        lesson: "Without a majority, waiting is the only safe thing to do. The fault to look for is what froze three machines at once.",
        question: ask(
            "What should you look at first?",
            "Whether the leader heard a majority during the hang, and what the silent replicas have in common.",
        ),
        source: sources::ONGARO,
    },
    TourStep {
        id: "quorums-meet",
        title: "“R + W > N is strong consistency”",
        story: "Of three replicas, two answer each read and two store each write. Two clients read, one after the other, while a write is under way.",
        predict: "Can the second read return an older value than the first?",
        choices: &["Yes", "No: the quorums meet"],
        right: 0,
        run: runs::INVERSION,
        lesson: "Quorums that meet cover writes that have finished. One read can see an unfinished write and the next one miss it, unless the first writes it back.",
        question: ask(
            "What should you say instead of \"strong\"?",
            "The name of the guarantee and its scope, such as \"linearizable for each key\". A checker can test that.",
        ),
        source: sources::ABD,
    },
    TourStep {
        id: "last-writer",
        title: "“The last writer wins, so nothing conflicts”",
        story: "Both sides of a cut accept writes. Afterwards the replicas keep the value with the latest timestamp.",
        predict: "Can a write vanish that was acknowledged, and that no later writer had seen?",
        choices: &["Yes", "No"],
        right: 0,
        run: runs::DISCARDED,
        lesson: "The conflict is still there. The rule settles it by discarding one side without telling anybody.",
        question: ask(
            "What can you do instead?",
            "Keep both versions for the application to merge, or use a data type that merges by itself.",
        ),
        source: sources::DYNAMO,
    },
];
