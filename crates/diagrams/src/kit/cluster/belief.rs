//! What servers took to be true of the network, and what was.

use super::judge::wiring_at;
use super::record::What;
use super::report::Known;
use machine::{NodeId, NodeSet, Time};
use protocols::store::modes::Mode;
use protocols::store::modes::breaker::Fate;

impl Known<'_> {
    /// Each change of a server's mode by the moment, in order of time, with whom it heard then.
    pub fn modes(&self) -> impl Iterator<Item = (Time, NodeId, Mode, NodeSet)> {
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments.filter_map(|one| match one.what {
            What::Entered(mode, heard) => Some((one.at, one.node, mode, heard)),
            _ => None,
        })
    }

    /// Each change of a service in front of a server by the moment, in order of time.
    pub fn calls(&self) -> impl Iterator<Item = (Time, NodeId, u8, Mode)> {
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments.filter_map(|one| match one.what {
            What::Called(at, mode) => Some((one.at, one.node, at, mode)),
            _ => None,
        })
    }

    /// How many calls have had a fate by the moment.
    pub fn gated(&self, fate: Fate) -> u64 {
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments
            .filter(|one| matches!(&one.what, What::Tended(words) if words == fate.words()))
            .count() as u64
    }

    /// When somebody could reach others than before: the network was cut or mended, a process crashed or came
    /// back. In order of time, up to the moment.
    pub fn turns(&self) -> impl Iterator<Item = Time> {
        let turned =
            |what: &What| matches!(what, What::Rewired | What::Crashed | What::Restarted(_));
        let moments = self.record.moments.iter().take_while(|one| one.at <= self.now);
        moments.filter(move |one| turned(&one.what)).map(|one| one.at)
    }

    /// The servers that a server can reach at a moment, itself among them; none if it is down.
    pub fn reach(&self, server: NodeId, at: Time) -> NodeSet {
        let mut up = NodeSet::first(self.servers());
        for moment in self.record.moments.iter().take_while(|one| one.at <= at) {
            match moment.what {
                What::Crashed => up.remove(moment.node),
                What::Restarted(_) => _ = up.insert(moment.node),
                _ => {}
            }
        }
        let sides = wiring_at(self.record, at).components.iter();
        let side = sides.copied().find(|side| side.contains(server)).unwrap_or_default();
        if up.contains(server) {
            side.minus(NodeSet::first(self.servers()).minus(up))
        } else {
            NodeSet::default()
        }
    }

    /// The longest time from when a leader crashed or stood still until another server `doubted` it.
    pub fn trusted(&self, doubted: &[(Time, NodeId)]) -> Option<Time> {
        let mut leader = None;
        let mut longest = None;
        for moment in self.record.moments.iter().take_while(|one| one.at <= self.now) {
            match moment.what {
                What::Led(_) => leader = Some(moment.node),
                What::Crashed | What::Paused if leader == Some(moment.node) => {
                    let doubt =
                        doubted.iter().find(|(at, by)| *at > moment.at && *by != moment.node);
                    longest = longest.max(doubt.map(|(at, _)| *at - moment.at));
                }
                _ => {}
            }
        }
        longest
    }

    /// How many servers there are.
    pub fn servers(&self) -> usize {
        self.names.servers.into()
    }
}
