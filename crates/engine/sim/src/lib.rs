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
mod observer;
mod queue;
mod rng;
mod setup;

pub use bottleneck::{Bottleneck, LossModel, PacketInfo};
pub use clock::Clock;
pub use intervention::{CLOCK_PERCENTS, CodeError, INPUTS_MAX, Input, Intervention, NodeNames};
pub use network::{
    BlockedLinks, DELAY_MAX, Delay, FaultWindow, LossReason, Network, UnstablePeriod,
};
pub use observer::{Observer, SimEvent};
pub use queue::{InFlightMessage, MsgId};
pub use rng::Rng;
pub use setup::{Limits, PlannedIntervention, RandomCrashes, Setup};
pub use timeline::{Recorder, Timeline};
pub use trail::{MessageRecord, Trail};
pub use world::{ProcessState, World};
