//! A deterministic discrete-event simulator. It runs any machine in virtual time over a modelled
//! network, and can seek to any point of a run.
//!
//! Every delay and loss is drawn from seeded generators, so the same seed and interventions give
//! the same run on every platform. The crate knows no specific protocol and checks no properties.

mod timeline;
mod trail;
mod world;

mod bottleneck;
mod clock;
mod intervention;
mod network;
mod queue;
mod rng;
mod setup;

pub use bottleneck::{Bottleneck, Losses, Parcel};
pub use clock::Clock;
pub use intervention::{BadCode, INPUTS_MAX, Input, Intervention, Names};
pub use network::{Cuts, DELAY_MAX, Delay, FaultWindow, Loss, Network, Unstable};
pub use queue::{Flight, MsgId};
pub use rng::Rng;
pub use setup::{Crashes, Limits, Planned, Setup};
pub use timeline::{Recorder, Timeline};
pub use trail::{Crossing, Trail};
pub use world::{Happening, Life, Observer, World};
