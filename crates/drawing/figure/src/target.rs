//! The kinds of [`Target`] that all diagrams share, and the fields that name processes.

use machine::NodeId;
use scene::target::Field;
use scene::{Target, targets};

targets! {
    /// The parts of a run.
    #[derive(Copy)]
    pub enum RunTarget<'a> {
        /// A process, by name: `A` for a server, `c1` for a client.
        Process(&'a str) = "n",
        /// A message, by id.
        Message(u32) = "m",
        /// A client operation, by its index in the history.
        Operation(usize) = "o",
        /// The link between two servers.
        Link(ServerPair) = "l",
        /// A verdict, by id.
        Verdict(&'a str) = "verdict",
        /// The playhead.
        Playhead = "now",
    }

    /// A highlight that shows the causes of an event.
    pub enum CausalTarget {
        /// A target in the causal past of the event. Everything outside that past is dimmed.
        Past(Target) = "past",
    }

    /// A highlight of a guided step.
    pub enum FocusTarget {
        /// A target that the step's caption is about. Its related targets are not highlighted.
        Focus(Target) = "focus",
    }
}

/// A server as a field of a target, written as its name: `A` to `Z`, then `A1`, and so on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Server(pub NodeId);

impl Field<'_> for Server {
    fn write(&self, out: &mut String) {
        out.push_str(&self.0.to_string());
    }

    fn read(text: &str) -> Option<Self> {
        let (letter, suffix) = match *text.as_bytes() {
            [letter @ b'A'..=b'Z'] => (letter, 0),
            [letter @ b'A'..=b'Z', digit @ b'1'..=b'9'] => (letter, digit - b'0'),
            _ => return None,
        };
        (letter - b'A').checked_add(26 * suffix).map(|index| Self(NodeId(index)))
    }
}

/// An ordered pair of servers as a field of a target, written as both names: `AB`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServerPair(pub NodeId, pub NodeId);

impl ServerPair {
    /// Returns both servers if they differ and exist in a cluster of `servers` servers.
    #[must_use]
    pub fn among(self, servers: u8) -> Option<(NodeId, NodeId)> {
        let Self(a, b) = self;
        (a != b && a.0 < servers && b.0 < servers).then_some((a, b))
    }
}

impl Field<'_> for ServerPair {
    fn write(&self, out: &mut String) {
        Server(self.0).write(out);
        Server(self.1).write(out);
    }

    fn read(text: &str) -> Option<Self> {
        let second_start = text.bytes().rposition(|byte| byte.is_ascii_uppercase())?;
        let (a, b) = text.split_at_checked(second_start)?;
        Some(Self(Server::read(a)?.0, Server::read(b)?.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_pair_of_servers_is_read_back() {
        for index in 0..=u8::MAX {
            let link = RunTarget::Link(ServerPair(NodeId(index), NodeId(u8::MAX - index)));
            assert_eq!(Target::from(link).decode(), Some(link));
        }
    }

    #[test]
    fn invalid_pairs_are_rejected() {
        for text in ["", "A", "ABC", "ab", "A0B", "AZ9", "A10B", "\u{e9}B"] {
            assert_eq!(ServerPair::read(text), None, "{text}");
        }
        let among_three = |a, b| ServerPair(NodeId(a), NodeId(b)).among(3).is_some();
        assert!(among_three(2, 0) && !among_three(1, 1) && !among_three(0, 3));
    }
}
