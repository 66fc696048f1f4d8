//! Measures the load on the busiest replica, in messages per request.

use crate::kit::cluster::{Cluster, ObservableStore};
use machine::{NodeId, Time};
use protocols::store::client::WireMessage;
use sim::{MsgId, Observer, SimEvent};

/// An observer that counts the messages each replica sends and receives on behalf of clients.
///
/// It counts requests, responses and every message sent while a counted message is handled.
/// Heartbeats, elections and anti-entropy start from a timer, so they are not counted.
pub struct LoadCounter {
    /// The time at which counting stops.
    until: Time,
    /// The counted messages that are in flight.
    under_way: Vec<MsgId>,
    /// True if a counted message triggered the current step.
    caused: bool,
    requests: u32,
    /// The number of messages sent and received by each server.
    handled: Vec<u32>,
}

impl LoadCounter {
    /// Creates a counter for `servers` servers that stops counting at `until`.
    pub fn new(servers: usize, until: Time) -> Self {
        let handled = vec![0; servers];
        Self { until, under_way: Vec::new(), caused: false, requests: 0, handled }
    }

    /// Messages for each request at the busiest replica, or `None` if there was no request.
    pub fn at_the_busiest(&self) -> Option<f64> {
        let most = self.handled.iter().max().copied().unwrap_or_default();
        (self.requests > 0).then(|| f64::from(most) / f64::from(self.requests))
    }

    fn count(&mut self, node: NodeId) {
        if let Some(handled) = self.handled.get_mut(node.index()) {
            *handled += 1;
        }
    }

    /// A message is no longer under way; whether clients caused it.
    fn end(&mut self, id: MsgId) -> bool {
        let at = self.under_way.iter().position(|other| *other == id);
        at.map(|at| self.under_way.swap_remove(at)).is_some()
    }
}

impl<S: ObservableStore> Observer<Cluster<S>> for LoadCounter {
    fn on_event(&mut self, at: Time, what: &SimEvent<'_, Cluster<S>>) {
        if at >= self.until {
            return;
        }
        match what {
            SimEvent::Sent(flight) => {
                let asks = matches!(flight.msg, WireMessage::Request(..));
                self.requests += u32::from(asks);
                if asks || self.caused {
                    self.under_way.push(flight.id);
                    self.count(flight.from);
                }
            }
            SimEvent::Arrived(flight) => {
                self.caused = self.end(flight.id);
                if self.caused {
                    self.count(flight.to);
                }
            }
            SimEvent::Lost(flight, _) => _ = self.end(flight.id),
            SimEvent::TimedOut(..) => self.caused = false,
            _ => {}
        }
    }
}
