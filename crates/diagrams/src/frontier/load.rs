//! How much a request costs the busiest replica.

use crate::kit::cluster::{Cluster, Watched};
use machine::{NodeId, Time};
use protocols::store::client::Wire;
use sim::{Happening, MsgId, Observer};

/// Counts the messages that each replica receives and sends because clients ask: requests, answers, and all
/// that is sent in a step which such a message began. Heartbeats, elections and what replicas compare by
/// themselves begin with a timer, and are left out.
pub struct Load {
    /// When it stops counting.
    until: Time,
    /// Those that are under way.
    under_way: Vec<MsgId>,
    /// Whether the step under way began with one of them.
    caused: bool,
    requests: u32,
    /// By process.
    handled: Vec<u32>,
}

impl Load {
    /// Of so many servers, up to a moment.
    pub fn new(servers: usize, until: Time) -> Self {
        let handled = vec![0; servers];
        Self { until, under_way: Vec::new(), caused: false, requests: 0, handled }
    }

    /// Messages for each request at the busiest replica.
    pub fn at_the_busiest(&self) -> f64 {
        let most = self.handled.iter().max().copied().unwrap_or_default();
        f64::from(most) / f64::from(self.requests.max(1))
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

impl<S: Watched> Observer<Cluster<S>> for Load {
    fn see(&mut self, at: Time, what: &Happening<'_, Cluster<S>>) {
        if at >= self.until {
            return;
        }
        match what {
            Happening::Sent(flight) => {
                let asks = matches!(flight.msg, Wire::Request(..));
                self.requests += u32::from(asks);
                if asks || self.caused {
                    self.under_way.push(flight.id);
                    self.count(flight.from);
                }
            }
            Happening::Arrived(flight) => {
                self.caused = self.end(flight.id);
                if self.caused {
                    self.count(flight.to);
                }
            }
            Happening::Lost(flight, _) => _ = self.end(flight.id),
            Happening::TimedOut(..) => self.caused = false,
            _ => {}
        }
    }
}
