//! Diagram 14, from truth to code. It shows a map with three layers: *truths* (theorems, physical
//! limits and definitions), the designs that cope with them, and the protocols that implement those
//! designs. The user changes the assumptions and sees which nodes of the map still apply.
//!
//! Every node links to a run that demonstrates it. Protocols without a diagram of their own, such
//! as PBFT and HotStuff, run here in a second view, the *workbench*. The map's content is in
//! `chapter::layers`.
//!
//! The map:
//!
//! - `route` determines which nodes apply, and the route from a truth to its implementations.
//! - `focus` holds the selected node and the search text. `navigation` handles clicks and tasks.
//! - `draw` draws the map and lists the legend symbols. `target` names its clickable parts.
//!
//! The workbench:
//!
//! - `protocol` combines the protocols into one state machine.
//! - `normalize` corrects incompatible parameters. `setup` builds the simulation, and `schedule`
//!   adds the network, the adversaries and the crashes.
//! - `workbench` draws, checks and measures the run. `pbft_log` adds the checks for PBFT with
//!   several requests, and `attacks` measures many attacks on the longest chain.
//!
//! For both views, `params` and `presets` declare the parameters and examples, `run` holds either
//! kind of run, and `diagram` implements the `Diagram` trait.

mod attacks;
mod diagram;
mod draw;
mod focus;
mod navigation;
mod normalize;
mod params;
mod pbft_log;
mod presets;
mod protocol;
mod route;
mod run;
mod schedule;
mod setup;
mod target;
mod workbench;

use crate::kit::agreement;
use figure::{Clock, Entry, LegendSymbol, Task, View, concat_legends, told, words};
use presets::PRESETS;

/// The diagram's catalogue entry: its title, tasks, examples, legend and views.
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
            words: "Make FLP disappear in four different ways, one at a time.",
            hints: [
                "It speaks of consensus by deterministic protocols, of crashes, and of messages that may take any time.",
                "Switch asynchrony, crashes and determinism off and on again, each alone. Then select “a weaker problem”.",
            ],
        },
        Task {
            id: "stays",
            words: "Select a limit that none of the eight assumptions removes.",
            hints: [
                "Look for a truth without assumptions beside its name.",
                "Select the speed of light.",
            ],
        },
        Task {
            id: "code",
            words: "Go from a truth to code in three taps.",
            hints: [
                "Follow the edges: a truth, a design, an implementation.",
                "Tap FLP, then timeouts, then HotStuff.",
            ],
        },
        Task {
            id: "confused",
            words: "Select two truths in a row that are often both called physics, though only one is.",
            hints: [
                "A theorem falls with its assumptions; physics does not.",
                "Select FLP, and then the speed of light.",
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
    claims: diagram::CLAIMS,
    models: &["pbft", "hotstuff", "bracha", "broadcast", "flood-min", "epaxos", "crdt"],
    views: &[View { id: "map", label: "Map" }],
    legend: &SIGNS,
    ..Entry::of::<diagram::Layers>("layers", 14)
};

static SIGNS: [LegendSymbol; draw::SIGNS.len() + agreement::SIGNS.len()] = {
    let mut all: [LegendSymbol; _] = concat_legends(draw::SIGNS, agreement::SIGNS);
    // Messages are lost here in more ways than by a crash.
    let mut at = 0;
    while !all[at].id.eq_ignore_ascii_case(crate::kit::lanes::LOST) {
        at += 1;
    }
    all[at].name = words("lost, or not sent as its sender crashed");
    all
};
