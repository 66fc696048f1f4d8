//! The sliders for a network of real regions.

use machine::{Ratio, Time};
use params::{params, percent, rate, secs};

/// The value of [`Conditions::scale`] that leaves the round-trip times unchanged.
pub const UNSCALED: u64 = rate(100);

params! {
    /// The conditions on the links between regions.
    pub struct Conditions {
        /// The factor by which every measured or given round trip is multiplied. A link writes 4× as 400.
        "scale" scale: Rate("%") = UNSCALED, in rate(25)..=rate(400), log, factor, label "latency";
        /// The share of messages that are lost, between replicas and to clients alike.
        "loss" loss: Share = 0, in 0..=percent(50), link percent(100), label "message loss", fault;
        /// No message that is sent before this time is lost at random. A scenario's figure sets it to spare its preparation.
        "loss-from" loss_start: Duration = 0, in 0..=secs(60), link secs(3600), label "start of message loss", advanced, idle &[("loss", "0%")];
    }
}
