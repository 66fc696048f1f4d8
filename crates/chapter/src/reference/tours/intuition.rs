//! The first tour: why a correct system hangs, and what the obvious fixes cost.

use super::{Tour, TourStep, ask};
use crate::reference::{runs, sources};

pub const TOUR: Tour = Tour {
    id: "intuition",
    title: "Intuition",
    about: "Your database hung for 47 seconds. Try the obvious fixes, and see what each one costs. No prior knowledge is needed.",
    stops: STOPS,
    transfer: [
        ask(
            "A primary has one standby, which takes over after five seconds of silence. What can go wrong?",
            "The primary may be only slow or cut off. Then both accept writes. A third voter lets a majority decide which of the two may go on.",
        ),
        ask(
            "A payment request times out. Has the card been charged?",
            "You cannot know: the request or only its answer may be lost or late. Ask again with the same idempotency key, so that the charge happens once.",
        ),
        ask(
            "Two box offices sell seats for one hall, and the telephone between them fails. What can they do?",
            "One stops selling, or both sell and risk selling a seat twice. If they had divided the seats beforehand, each could go on until its share is gone.",
        ),
    ],
};

const STOPS: &[TourStep] = &[
    TourStep {
        id: "hang",
        title: "The database that hung",
        story: "Your database keeps its data on five machines, called replicas: A to E. Five seconds into this run three of them freeze, as a machine does while its disk stalls. They wake up 47 seconds later. A and B stay healthy, and both have all the data.",
        predict: "Will the clients, c1 to c3, be served in the meantime?",
        choices: &[
            "Yes: two healthy replicas are enough",
            "No: nobody is served until the others are back",
        ],
        right: 1,
        run: runs::HANG,
        lesson: "This database runs Raft, which acts only with a majority: three of five. A and B cannot tell whether the others are frozen, or cut off and accepting writes without them. So they wait. The hang is the protocol keeping your data right.",
        question: ask(
            "Why can A and B not even answer a read?",
            "If the other three were only cut off, they would be a majority and could have overwritten the value. To A and B the two cases look the same.",
        ),
        source: sources::ONGARO,
    },
    TourStep {
        id: "silence",
        title: "Slow, or dead?",
        story: "The first fix that comes to mind is to find out who is dead. Every machine sends a heartbeat every 100 ms, and suspects any other as soon as one is overdue. In this run nobody crashes and no message is lost. For a while, some are a little late.",
        predict: "How often will a healthy machine be suspected?",
        choices: &["Never: nobody crashes", "Once or twice", "More than a thousand times"],
        right: 2,
        run: runs::SUSPICIOUS,
        lesson: "A timeout measures silence, and a slow machine is as silent as a dead one. Unless you know how late a message can be, every timeout is a guess.",
        question: ask(
            "What does a timeout of ten seconds change?",
            "Wrong suspicions become rarer, and every real crash goes unnoticed for ten seconds. A message can still be later than that.",
        ),
        source: sources::CHANDRA_TOUEG,
    },
    TourStep {
        id: "wait-for-all",
        title: "Just ask everybody",
        story: "So do not guess who is dead. This store has three replicas, and acknowledges a write when all three have it. C crashes, and then the client c1 writes.",
        predict: "Will the write be acknowledged?",
        choices: &["Yes: two of three have it", "No: it waits for C in vain"],
        right: 1,
        run: runs::WAIT_FOR_ALL,
        lesson: "Waiting for everybody means that no replica misses an acknowledged write. But one crash stops all writes, so three machines fail more often than one would.",
        question: ask(
            "Each of ten machines is up 99 % of the time, independently. How often are all ten up?",
            "0.99 to the power of 10: about 90 % of the time.",
        ),
        source: sources::DYNAMO,
    },
    TourStep {
        id: "wait-for-one",
        title: "Then do not wait",
        story: "Try the opposite. Three processes must agree on 0 or 1. Each waits for just one other proposal, and decides the lesser of that and its own. Now one crash cannot stop anybody.",
        predict: "Will all who decide, decide the same?",
        choices: &["No: two decide differently", "Yes: all follow the same rule"],
        right: 0,
        run: runs::ALWAYS_DONE,
        lesson: "They follow the same rule, but they have heard different messages. Waiting for all was safe and could hang. This one always ends and can be wrong.",
        question: ask(
            "Which failure is easier to repair afterwards: no decision, or two?",
            "No decision: it can still be made. Two decisions may both have been acted on, and nothing that happens later takes that back.",
        ),
        source: sources::FLP,
    },
    TourStep {
        id: "majority",
        title: "Wait for most",
        story: "Between one and all lies a majority. Return to the five replicas. This time only two of them freeze, and then the client c1 writes through a healthy one.",
        predict: "Will the write be acknowledged?",
        choices: &["Yes: three of five are enough", "No: the other two must store it first"],
        right: 0,
        run: runs::TWO_FROZEN,
        lesson: "Any two majorities have a replica in common, so whoever asks a majority later meets one that has this write. Nobody needs to know whether D and E are slow or dead.",
        question: ask(
            "How many frozen replicas do six survive?",
            "Two, just as five do. A majority of six is four.",
        ),
        source: sources::ONGARO,
    },
    TourStep {
        id: "answer-anyway",
        title: "Answer anyway",
        story: "Suppose you would rather answer than hang. In this store every replica always answers. The network is cut in two. Client c1 overwrites a value on one side and is told that it worked. Afterwards c2 reads on the other side.",
        predict: "Which value will c2 read?",
        choices: &[
            "The new one: the write was acknowledged",
            "The old one",
            "None: it gets an error",
        ],
        right: 1,
        run: runs::STALE,
        lesson: "No message has crossed the cut, so nothing on c2's side can know of the write. The store no longer behaves like a single copy: it is not linearizable.",
        question: ask(
            "Name data for which this answer is acceptable, and data for which it is not.",
            "A count of likes may be a minute old. Whether the last seat is still free may not, if you sell the seat on that answer.",
        ),
        source: sources::GILBERT_LYNCH,
    },
    TourStep {
        id: "refuse",
        title: "The trade-off",
        story: "The clients, the write, the read and the cut are the same. The store runs Raft again.",
        predict: "What happens to c2's read now?",
        choices: &[
            "It returns the old value",
            "It returns the new value at once",
            "It gets no value while the cut lasts",
        ],
        right: 2,
        run: runs::REFUSED,
        lesson: "The side that is cut off can answer with what may be old, or not answer. No protocol has a third choice. This is the CAP theorem, and your 47 seconds were one of its two outcomes.",
        question: ask(
            "Must a whole system make the same choice for everything?",
            "No. Each operation can choose: refuse to sell the last seat, and still show the seating plan of a minute ago.",
        ),
        source: sources::GILBERT_LYNCH,
    },
];
