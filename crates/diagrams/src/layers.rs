//! Diagram 14, three layers: which truths apply under which assumptions, the designs that live with them, and the
//! protocols that run.
//!
//! The map itself is data (`chapter::layers`). A way leads from a truth to what runs, a place a step (`way`); every
//! place opens a run that shows it. Protocols that have no page of their own run here (`setup` makes them, `bench` shows
//! them).

mod bench;
mod draw;
mod figure;
mod log;
mod params;
mod presets;
mod protocol;
mod run;
mod setup;
mod way;

use crate::agreement;
use crate::figure::{Clock, Entry, Sign, Task, View, signs, told, words};
pub(crate) use params::Type;
use presets::PRESETS;
pub(crate) use setup::empty;

/// The diagram's entry.
pub static ENTRY: Entry = Entry {
    title: "From truth to code",
    purpose: words(
        "Some things are true whatever you build, others follow from what you assume. Change that, and see which truths fade and which designs become possible.",
    ),
    hint: "Click a place, a process or a message: see what can be done with it.",
    prompt: words(
        "Which of your system's limits are laws, and which are only assumptions that nobody has questioned?",
    ),
    choice: Some("show"),
    clock: Clock::Steps("step"),
    tasks: told(&[
        Task {
            id: "escape",
            words: "Make FLP disappear. There are three ways.",
            hints: [
                "It speaks of deterministic protocols, of crashes, and of messages that may take any time.",
                "Switch off asynchrony, crashes or determinism.",
            ],
        },
        Task {
            id: "neither",
            words: "Find assumptions under which neither FLP nor CAP applies.",
            hints: [
                "CAP speaks of networks that can be cut.",
                "Switch off lost messages, and one of the three that FLP needs.",
            ],
        },
        Task {
            id: "liars",
            words: "Live with liars, and with fewer than three honest processes to each.",
            hints: [
                "What is signed cannot be forged; that alone does not do it.",
                "Switch on liars and signatures, and switch off asynchrony.",
            ],
        },
        Task {
            id: "code",
            words: "Walk from a truth to something that runs.",
            hints: [
                "If a way ends early, too much is assumed against it.",
                "Begin at CAP, and play to the end.",
            ],
        },
        Task {
            id: "among",
            words: "Have a protocol agree though one of its processes lies.",
            hints: [
                "Four processes can live with one liar.",
                "Show PBFT above the picture, and play to the end.",
            ],
        },
        Task {
            id: "split",
            words: "Have two honest processes decide differently.",
            hints: [
                "It takes more liars than a third, or too few votes.",
                "Show PBFT, and have one vote too few decide.",
            ],
        },
    ]),
    presets: PRESETS,
    claims: figure::CLAIMS,
    models: &["pbft", "hotstuff", "bracha", "broadcast", "flood-min", "epaxos", "crdt"],
    views: &[View { id: "map", label: "Map" }],
    legend: &SIGNS,
    ..Entry::of::<figure::Layers>("layers", 14)
};

static SIGNS: [Sign; draw::SIGNS.len() + agreement::SIGNS.len()] =
    signs(draw::SIGNS, agreement::SIGNS);
