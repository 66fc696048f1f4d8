//! Measures the load on the busiest replica, in messages per request.

use machine::{NodeId, Time};
use protocols::store::client::WireMessage;
use sim::{MsgId, Observer, SimEvent};
use store_kit::cluster::{Cluster, ObservableStore};

/// An observer that counts the messages each replica sends and receives on behalf of clients.
///
/// It counts requests, responses and every message sent while a counted message is handled.
/// Heartbeats, elections and anti-entropy start from a timer, so they are not counted.
pub struct LoadCounter {
    /// The time at which counting stops.
    until: Time,
    /// The counted messages that are in flight.
    in_flight: Vec<MsgId>,
    /// True if a counted message triggered the current step.
    is_client_work: bool,
    requests: u32,
    /// The number of messages sent and received by each server.
    handled: Vec<u32>,
}

impl LoadCounter {
    /// Creates a counter for `servers` servers that stops counting at `until`.
    pub fn new(servers: usize, until: Time) -> Self {
        let handled = vec![0; servers];
        Self { until, in_flight: Vec::new(), is_client_work: false, requests: 0, handled }
    }

    /// Returns the messages per request at the busiest replica, or `None` if there was no request.
    pub fn peak_load(&self) -> Option<f64> {
        let peak = self.handled.iter().max().copied().unwrap_or_default();
        (self.requests > 0).then(|| f64::from(peak) / f64::from(self.requests))
    }

    /// Counts a message at a server. Clients have higher ids, and are ignored.
    fn count(&mut self, node: NodeId) {
        if let Some(handled) = self.handled.get_mut(node.index()) {
            *handled += 1;
        }
    }

    /// Forgets a message that has arrived or was lost. Returns true if it was a counted message.
    fn remove_in_flight(&mut self, id: MsgId) -> bool {
        let index = self.in_flight.iter().position(|other| *other == id);
        index.map(|index| self.in_flight.swap_remove(index)).is_some()
    }
}

impl<S: ObservableStore> Observer<Cluster<S>> for LoadCounter {
    fn on_event(&mut self, at: Time, event: &SimEvent<'_, Cluster<S>>) {
        if at >= self.until {
            return;
        }
        match event {
            SimEvent::Sent(message) => {
                let is_request = matches!(message.msg, WireMessage::Request(..));
                self.requests += u32::from(is_request);
                if is_request || self.is_client_work {
                    self.in_flight.push(message.id);
                    self.count(message.from);
                }
            }
            SimEvent::Arrived(message) => {
                self.is_client_work = self.remove_in_flight(message.id);
                if self.is_client_work {
                    self.count(message.to);
                }
            }
            SimEvent::Lost(message, _) => _ = self.remove_in_flight(message.id),
            SimEvent::TimedOut(..) => self.is_client_work = false,
            _ => {}
        }
    }
}
