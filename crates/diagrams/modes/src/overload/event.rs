//! The events in the log of the busy server.

use super::change::Change;
use i18n::tr;
use protocols::store::modes::Mode;

/// An event of the log.
#[derive(Clone, Copy)]
pub enum Event {
    /// The conditions changed.
    Changed(Change),
    /// Requests began to fail (true), or stopped failing (false).
    Failing(bool),
    /// The circuit breaker closed (`Target`), opened (`Minority`) or became half-open (`Recovery`).
    Breaker(Mode),
}

impl Event {
    /// Returns the event's line in the event log.
    pub fn describe(self) -> String {
        let text = match self {
            Self::Changed(Change::Outage(true)) => tr!("the outage starts"),
            Self::Changed(Change::Outage(false)) => {
                tr!("the outage ends, and the delayed messages arrive")
            }
            Self::Changed(Change::Down(true)) => tr!("the server crashes and loses its queue"),
            Self::Changed(Change::Down(false)) => tr!("the server restarts"),
            Self::Changed(Change::Load(rate)) => {
                return tr!("the load changes to {rate} requests/s");
            }
            Self::Changed(Change::Capacity(rate)) => {
                return tr!("the capacity changes to {rate} requests/s");
            }
            Self::Failing(true) => tr!("requests start to fail"),
            Self::Failing(false) => tr!("requests succeed again"),
            Self::Breaker(Mode::Target) => tr!("the circuit breaker closes"),
            Self::Breaker(Mode::Minority) => tr!("the circuit breaker opens"),
            Self::Breaker(Mode::Recovery) => tr!("the circuit breaker is half-open"),
        };
        text.to_owned()
    }
}
