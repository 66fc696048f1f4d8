//! The third tour: evidence, composition and operation.

use super::{Tour, TourStep, ask};
use crate::reference::{runs, sources};

pub const TOUR: Tour = Tour {
    id: "mastery",
    title: "Mastery",
    about: "Build and operate: leases and fencing, retries, caches, modes, and a design that no other beats.",
    stops: STOPS,
    transfer: [
        ask(
            "A job holds a lock with a lease while it writes a file. How do you keep a paused job from overwriting its successor's work?",
            "Have the file store check a fencing token, or make the write conditional on the version that the job read.",
        ),
        ask(
            "A browser, a content network and a server each cache a price for a minute. How old can the price be, and what must the checkout do?",
            "Three minutes, unless the age is passed along. The checkout must read the price from the store itself.",
        ),
        ask(
            "A company issues door badges that are valid for a year. What does it choose when its doors check them without a network?",
            "Doors that work during an outage, at the price of trusting a revoked badge for up to a year. Shorter lifetimes cut that exposure and cost more renewals.",
        ),
    ],
};

const STOPS: &[TourStep] = &[
    TourStep {
        id: "lease",
        title: "Evidence expires",
        story: "Asking a majority for every read is slow. So replica A holds a lease: a lock that is its own for one second. A measures that second by counting timer ticks. Then A is paused for two seconds. Another replica takes over and accepts a write. When A resumes, a read is waiting for it.",
        predict: "What does A do?",
        choices: &["It notices that the lease is over", "It answers from its memory"],
        right: 1,
        run: runs::OVERSLEPT,
        lesson: "No ticks were counted during the pause, so A believes that its lease is still valid, and returns a stale value. A lease is safe only if the holder's clock keeps running while the holder is paused.",
        question: ask(
            "Would it help to check a clock that keeps running during the pause, just before answering?",
            "Yes, for a read. A would see that its lease has expired, and would not answer. A pause after the check does no harm either: the value was current at the check, and the read had already begun.",
        ),
        source: sources::GRAY_CHERITON,
    },
    TourStep {
        id: "late-write",
        title: "A write can arrive late",
        story: "Now A has a clock that keeps running during a pause. A checks its lease, finds it valid, and prepares a write to a separate storage server. Before the write leaves, A is paused for two seconds. Another replica takes over and writes a newer value. Then A resumes.",
        predict: "What happens to A's write?",
        choices: &["It is dropped, because the lease has expired", "The storage accepts it"],
        right: 1,
        run: runs::LATE_WRITE,
        lesson: "A's check was correct when A made it. But a write takes effect when it reaches the storage, and the storage knows nothing about the lease. The late write overwrites the newer value.",
        question: ask(
            "Would it help to check the clock once more, just before sending the write?",
            "No. The pause can fall between that check and the sending. The network can also delay the write after it has left.",
        ),
        source: sources::CHUBBY,
    },
    TourStep {
        id: "fencing",
        title: "Check where it matters",
        story: "The write and the pause are the same. Now each lease has a number, its fencing token. Every read and write goes to the storage with that token, and the storage remembers the highest one.",
        predict: "Does the storage accept A's late write?",
        choices: &["Yes: A's lease was valid when A checked it", "No: A's token is too old"],
        right: 1,
        run: runs::FENCED,
        lesson: "A's write is as late as before, but the storage has already seen a higher token. The storage checks the token in the same step in which it acts, and needs no clock.",
        question: ask(
            "What does fencing cost here?",
            "A round trip to the storage for every read, and a storage that can compare tokens.",
        ),
        source: sources::CHUBBY,
    },
    TourStep {
        id: "retry",
        title: "A retry is a second request",
        story: "A client writes to a Raft cluster. The acknowledgement is lost, so the client asks again. In between another client overwrites the value. The servers do not remember which requests they have applied.",
        predict: "Does the store still behave like a single copy?",
        choices: &["Yes: writing the same value twice is harmless", "No: the old value comes back"],
        right: 1,
        run: runs::TWICE.seen_in("history"),
        lesson: "Raft orders whatever it is given, also the same request twice. Servers must record each request's id together with its effect.",
        question: ask(
            "Why must the record and the effect be stored in one step?",
            "A crash between the two would leave an effect without a record, which is then repeated, or a record without an effect, which is then lost.",
        ),
        source: sources::ONGARO,
    },
    TourStep {
        id: "cache",
        title: "The weakest part decides",
        story: "Your store is linearizable, and you put a cache in front of it. One client reads a value, overwrites it, and reads it again.",
        predict: "Does the client see its own write?",
        choices: &["No: it sees the value before", "Yes: the store is linearizable"],
        right: 0,
        run: runs::FORGETFUL,
        lesson: "The second read never reaches the store. A chain of services promises no more than its weakest part, unless it passes on evidence that makes up for it.",
        question: ask(
            "How can the client get its guarantee back and keep the cache?",
            "It sends the version of its last write with each read, and the cache answers only if its copy is at least that new.",
        ),
        source: sources::TERRY,
    },
    TourStep {
        id: "ages",
        title: "Ages add up",
        story: "Now two caches stand in a row. One keeps a value for 0.8 s, the other for 1 s.",
        predict: "How old can an answer be?",
        choices: &["At most 0.8 s", "At most 1 s", "More than 1 s"],
        right: 2,
        run: runs::TWO_CACHES,
        lesson: "The outer cache can fetch a value just before the inner one drops it, and then keep it for its own full time. The whole is worse than its weakest part.",
        question: ask(
            "How do you keep the whole chain under one second?",
            "Pass each value's age along with it, as the Age header of HTTP does, so that no cache starts counting from zero.",
        ),
        source: sources::RFC_9111,
    },
    TourStep {
        id: "mode",
        title: "Modes follow beliefs",
        story: "These replicas have a plan for a cut: one that no longer hears a majority changes to a degraded mode and refuses at once. The network is cut after one second.",
        predict: "When do the replicas on the smaller side change their mode?",
        choices: &["At the moment of the cut", "When their timeout has run out"],
        right: 1,
        run: runs::MODE_LATE,
        lesson: "A replica sees silence, never the cut. Until its timeout ends, both sides are in their normal mode. So safety must rest on quorums. Modes only make failure quick and clear.",
        question: ask(
            "What should an operator's board show beside each mode?",
            "The evidence for it: whom the replica hears, and how long ago it heard them.",
        ),
        source: sources::CHEN,
    },
    TourStep {
        id: "streams",
        title: "Order only what needs it",
        story: "Four independent streams share one connection, and one packet of 60 is lost. TCP delivers all bytes in one order, and 20 % of the frames are late. QUIC keeps an order within each stream only.",
        predict: "How many frames are late over QUIC?",
        choices: &["None", "About 5 %", "20 % as well"],
        right: 1,
        run: runs::QUIC_LATE,
        lesson: "Only the stream that lost the packet waits for it. Every order that you promise is something to wait for, in a transport as in a database.",
        question: ask(
            "When does QUIC gain nothing from this?",
            "With a single stream, or when the streams depend on each other, as compressed headers can.",
        ),
        source: sources::RFC_9000,
    },
    TourStep {
        id: "frontier",
        title: "Your design on the frontier",
        story: "You want cheap writes, so any two of five replicas may store a write, and any four may elect a leader. The figure runs many other designs beside yours, which is the yellow diamond.",
        predict: "Does a linearizable design in the figure need fewer replicas for one purpose, and no more for the other?",
        choices: &["Yes: plain majorities", "No: one number falls only if the other rises"],
        right: 1,
        run: runs::FRONTIER,
        lesson: "Every election quorum must overlap every write quorum. If any set of the right size is a quorum, the two sizes must therefore add up to more than five. Yours add up to six, which is the minimum. The designs in the red area use smaller sizes, and are not linearizable. The bound does not cover systems such as grids, in which only certain sets are quorums. An impossibility result tells you when to stop searching and start choosing.",
        question: ask(
            "What have you paid for the cheaper writes?",
            "If the leader and one more replica fail, no new leader can be elected. Majorities would survive that.",
        ),
        source: sources::HOWARD,
    },
];
