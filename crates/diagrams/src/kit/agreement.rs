//! Runs of consensus protocols: recorded, told and drawn, the same for every diagram over one.
//!
//! A diagram makes its protocols one machine (`one_of`), which is `Shown`. `record` writes down who decided what,
//! `story` puts it in words and says what belongs together, `lanes` draws it in space and time.

pub mod glyph;
mod lanes;
mod legend;
mod record;
mod story;
#[cfg(feature = "files")]
mod trace;

use protocols::consensus::Consensus;
use std::fmt::Display;

pub use lanes::Lanes;
pub use legend::{SIGNS, across};
pub use record::{DECIDED, Ran, Record, VALID, What, Writer};
pub use story::{DECIDES, Story};
#[cfg(feature = "files")]
pub use trace::Tracer;

/// A consensus protocol as a page shows it.
pub trait Shown: Consensus<State: Display, Msg: Display> + 'static {
    /// What a process does that sees a coin, up to its value.
    const COIN: &'static str;

    /// What became of a message that was dropped.
    const DROPPED: &'static str = "not sent any more, as its sender crashed,";

    /// How many signatures a message carries.
    fn signatures(&self, msg: &Self::Msg) -> u32 {
        let _ = msg;
        0
    }

    /// Whether a message only says that its sender is alive.
    fn is_heartbeat(msg: &Self::Msg) -> bool {
        let _ = msg;
        false
    }

    /// What a message says, in words.
    fn message(msg: &Self::Msg) -> String {
        msg.to_string()
    }

    /// What a process that has not decided knows, in words.
    fn state(state: &Self::State) -> String {
        state.to_string()
    }

    /// The round that all processes have just begun, if it is the same, and a hash of how they stand.
    fn stand(world: &sim::World<Self>) -> Option<(u32, u64)> {
        let _ = world;
        None
    }
}
