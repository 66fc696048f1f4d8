//! External interventions in a run, and their text codes.
//!
//! The `ev` key of a shareable link lists them as `CODE@SECONDS`, separated by commas. For example,
//! `xA@2.5,rA@4` crashes server A after 2.5 seconds and restarts it after 4.

use crate::{BlockedLinks, MsgId};
use machine::{NodeId, NodeSet, Time, command};
use std::fmt;

/// An external action on a run, such as a crash or a partition.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Intervention {
    /// `xA`: crashes a process. Only its disk survives.
    Crash(NodeId),
    /// `rA`: restarts a process from its disk. `wA`: restarts it from an empty disk.
    Restart {
        /// The process to restart.
        node: NodeId,
        /// True if the disk was lost.
        wiped: bool,
    },
    /// `zA`: pauses a process. Its events wait until it resumes.
    Pause(NodeId),
    /// `aA`: resumes a paused process.
    Resume(NodeId),
    /// `gA-80`: sets the speed of a process's clock.
    ClockRate {
        /// The process that owns the clock.
        node: NodeId,
        /// The speed as a percentage of the clock's original speed.
        percent: u16,
    },
    /// `pAB.C`: partitions the network into these groups, plus one group of all other processes.
    Partition(Vec<NodeSet>),
    /// `oAB`: blocks messages from the first process to the second.
    CutOneWay(NodeId, NodeId),
    /// `kAB`: blocks messages between two processes in both directions.
    CutLink(NodeId, NodeId),
    /// `mAB`: heals the link between two processes in both directions.
    HealLink(NodeId, NodeId),
    /// `h`: heals all links.
    Heal,
    /// `d4711`: drops a message.
    Drop(MsgId),
    /// `l4711-200`: delays a message. The code gives the delay in milliseconds.
    Delay {
        /// The message to delay.
        id: MsgId,
        /// The extra delay.
        by: Time,
    },
    /// `e4711`: delivers a message immediately.
    Deliver(MsgId),
    /// `ic1-3`: sends a command to a process. `ic1B-3` [addresses](command) it to a server.
    Command {
        /// The process that receives the command.
        node: NodeId,
        /// The command code, which the machine defines.
        code: u32,
    },
    /// `qAB`: holds back the messages from the first process to the second, including those in flight.
    Hold(NodeId, NodeId),
    /// `uAB`: ends a hold. The held messages arrive in the order in which they were sent.
    Release(NodeId, NodeId),
    /// `tA`: makes a server's election timer expire now.
    Timeout(NodeId),
}

impl Intervention {
    /// Returns true if this intervention blocks or heals links.
    #[must_use]
    pub fn changes_connectivity(&self) -> bool {
        use Intervention::{CutLink, CutOneWay, Heal, HealLink, Partition};
        matches!(self, Partition(_) | CutOneWay(..) | CutLink(..) | HealLink(..) | Heal)
    }

    /// Applies this intervention to the blocked links. Each side of a partition includes the
    /// processes that are colocated with its members.
    pub(crate) fn apply_to_links(
        &self,
        blocked: &mut BlockedLinks,
        with_colocated: impl Fn(NodeSet) -> NodeSet,
    ) {
        match self {
            Self::Partition(groups) => {
                groups.iter().for_each(|&group| blocked.partition(with_colocated(group)));
            }
            Self::CutOneWay(from, to) => blocked.block(*from, *to),
            Self::CutLink(a, b) => {
                blocked.block(*a, *b);
                blocked.block(*b, *a);
            }
            Self::HealLink(a, b) => {
                blocked.unblock(*a, *b);
                blocked.unblock(*b, *a);
            }
            Self::Heal => blocked.heal(),
            _ => debug_assert!(false, "not a connectivity change: {self:?}"),
        }
    }
}

/// An intervention with its time, written as `xA@2.5`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Input {
    /// The time of the intervention.
    pub at: Time,
    /// The intervention.
    pub intervention: Intervention,
}

/// The naming scheme of a system's processes: servers `A`, `B`, ..., then clients `c1`, `c2`, ...
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeNames {
    /// The number of servers.
    pub servers: u8,
    /// The total number of processes.
    pub nodes: u8,
}

/// An error in an intervention code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CodeError {
    /// The code is not a valid intervention.
    Unreadable(String),
    /// The code names a process that does not exist.
    NoSuchProcess(String),
    /// The time is missing or invalid.
    NoTime(String),
    /// The code names a client in place of a server, or a server in place of a client.
    WrongProcess(String),
    /// The number of interventions that were ignored because they exceed [`INPUTS_MAX`].
    TooMany(usize),
}

impl fmt::Display for CodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unreadable(code) => write!(f, "\"{code}\" is no intervention"),
            Self::NoSuchProcess(code) => write!(f, "\"{code}\" names a process that is not there"),
            Self::WrongProcess(code) => write!(f, "\"{code}\" cannot be done to that process"),
            Self::TooMany(rest) => write!(f, "{rest} interventions after the first {INPUTS_MAX}"),
            Self::NoTime(code) => write!(f, "\"{code}\" does not end in @ and a time in seconds"),
        }
    }
}

/// The maximum number of interventions in one link.
pub const INPUTS_MAX: usize = 1_000;

/// The speeds that a code may give to a clock, as percentages.
pub const CLOCK_PERCENTS: std::ops::RangeInclusive<u16> = 10..=1_000;

impl NodeNames {
    /// Returns the name of a process.
    #[must_use]
    pub fn name(self, node: NodeId) -> String {
        if node.0 < self.servers {
            node.to_string()
        } else {
            format!("c{}", node.0 - self.servers + 1)
        }
    }

    /// Returns the code of an intervention.
    #[must_use]
    pub fn write(self, intervention: &Intervention) -> String {
        let name = |node: &NodeId| self.name(*node);
        match intervention {
            Intervention::Crash(node) => format!("x{}", name(node)),
            Intervention::Restart { node, wiped: false } => format!("r{}", name(node)),
            Intervention::Restart { node, wiped: true } => format!("w{}", name(node)),
            Intervention::Pause(node) => format!("z{}", name(node)),
            Intervention::Resume(node) => format!("a{}", name(node)),
            Intervention::ClockRate { node, percent } => format!("g{}-{percent}", name(node)),
            Intervention::Partition(groups) => {
                let group =
                    |set: &NodeSet| set.iter().map(|node| self.name(node)).collect::<String>();
                format!("p{}", groups.iter().map(group).collect::<Vec<_>>().join("."))
            }
            Intervention::CutOneWay(a, b) => format!("o{}{}", name(a), name(b)),
            Intervention::CutLink(a, b) => format!("k{}{}", name(a), name(b)),
            Intervention::HealLink(a, b) => format!("m{}{}", name(a), name(b)),
            Intervention::Heal => "h".to_owned(),
            Intervention::Drop(id) => format!("d{}", id.0),
            Intervention::Delay { id, by } => format!("l{}-{}", id.0, by.as_us().div_ceil(1_000)),
            Intervention::Deliver(id) => format!("e{}", id.0),
            Intervention::Command { node, code } => match command::split(*code) {
                (code, Some(server)) if node.0 >= self.servers => {
                    format!("i{}{}-{code}", name(node), name(&server))
                }
                _ => format!("i{}-{code}", name(node)),
            },
            Intervention::Hold(a, b) => format!("q{}{}", name(a), name(b)),
            Intervention::Release(a, b) => format!("u{}{}", name(a), name(b)),
            Intervention::Timeout(node) => format!("t{}", name(node)),
        }
    }

    /// Parses an intervention code.
    ///
    /// # Errors
    /// Fails if the code is invalid, or names an unknown process or the wrong kind of process.
    pub fn read(self, code: &str) -> Result<Intervention, CodeError> {
        let invalid = || CodeError::Unreadable(code.to_owned());
        let mut chars = code.chars();
        let kind = chars.next().ok_or_else(invalid)?;
        let rest = chars.as_str();
        let message = || rest.parse().map(MsgId).map_err(|_| invalid());
        Ok(match kind {
            'x' => Intervention::Crash(self.read_node(code, rest)?),
            'r' => Intervention::Restart { node: self.read_node(code, rest)?, wiped: false },
            'w' => Intervention::Restart { node: self.read_server(code, rest)?, wiped: true },
            't' => Intervention::Timeout(self.read_server(code, rest)?),
            'z' => Intervention::Pause(self.read_node(code, rest)?),
            'a' => Intervention::Resume(self.read_node(code, rest)?),
            'p' => Intervention::Partition(self.read_groups(code, rest)?),
            'o' | 'k' | 'm' | 'q' | 'u' => {
                let (a, b) = self.read_pair(code, rest)?;
                match kind {
                    'o' => Intervention::CutOneWay(a, b),
                    'k' => Intervention::CutLink(a, b),
                    'q' => Intervention::Hold(a, b),
                    'u' => Intervention::Release(a, b),
                    _ => Intervention::HealLink(a, b),
                }
            }
            'h' if rest.is_empty() => Intervention::Heal,
            'd' => Intervention::Drop(message()?),
            'e' => Intervention::Deliver(message()?),
            'l' => {
                let (id, by) = rest.split_once('-').ok_or_else(invalid)?;
                let by: u32 = by.parse().map_err(|_| invalid())?;
                let id = id.parse().map(MsgId).map_err(|_| invalid())?;
                Intervention::Delay { id, by: Time::ms(by.into()) }
            }
            'i' => self.read_command(code, rest)?,
            'g' => {
                let (node, number) = rest.split_once('-').ok_or_else(invalid)?;
                let node = self.read_node(code, node)?;
                let percent = number.parse().ok().filter(|it| CLOCK_PERCENTS.contains(it));
                Intervention::ClockRate { node, percent: percent.ok_or_else(invalid)? }
            }
            _ => return Err(invalid()),
        })
    }

    /// Formats `inputs` as the value of a link's `ev` key.
    #[must_use]
    pub fn write_inputs(self, inputs: &[Input]) -> String {
        let write_input =
            |input: &Input| format!("{}@{}", self.write(&input.intervention), input.at);
        inputs.iter().map(write_input).collect::<Vec<_>>().join(",")
    }

    /// Parses the value of a link's `ev` key. Returns the valid inputs in chronological order, and
    /// the errors.
    #[must_use]
    pub fn read_inputs(self, text: &str) -> (Vec<Input>, Vec<CodeError>) {
        let (mut inputs, mut errors) = (Vec::new(), Vec::new());
        let mut items = text.split(',').filter(|item| !item.trim().is_empty());
        for item in items.by_ref().take(INPUTS_MAX) {
            match self.read_input(item.trim()) {
                Ok(input) => inputs.push(input),
                Err(error) => errors.push(error),
            }
        }
        let rest = items.count();
        if rest > 0 {
            errors.push(CodeError::TooMany(rest));
        }
        machine::sort_by_key(&mut inputs, |input: &Input| input.at);
        (inputs, errors)
    }

    fn read_input(self, item: &str) -> Result<Input, CodeError> {
        let no_time = || CodeError::NoTime(item.to_owned());
        let (code, time) = item.rsplit_once('@').ok_or_else(no_time)?;
        let at = read_seconds(time).ok_or_else(no_time)?;
        Ok(Input { at, intervention: self.read(code)? })
    }

    /// Parses one process name in `text`. Here and below, `code` is the whole code, for errors.
    fn read_node(self, code: &str, text: &str) -> Result<NodeId, CodeError> {
        match self.read_nodes(code, text)?.as_slice() {
            [node] => Ok(*node),
            _ => Err(CodeError::Unreadable(code.to_owned())),
        }
    }

    fn read_server(self, code: &str, text: &str) -> Result<NodeId, CodeError> {
        let node = self.read_node(code, text)?;
        if node.0 < self.servers { Ok(node) } else { Err(CodeError::WrongProcess(code.to_owned())) }
    }

    fn read_command(self, code: &str, text: &str) -> Result<Intervention, CodeError> {
        let invalid = || CodeError::Unreadable(code.to_owned());
        let (nodes, number) = text.split_once('-').ok_or_else(invalid)?;
        let nodes = self.read_nodes(code, nodes)?;
        let number: u32 = number.parse().map_err(|_| invalid())?;
        let (node, code) = match nodes[..] {
            [server] if server.0 < self.servers => (server, number),
            // A number alone never names a server. Its high bits do not affect the request.
            [client] => (client, command::split(number).0),
            [client, server] if client.0 < self.servers || server.0 >= self.servers => {
                return Err(CodeError::WrongProcess(code.to_owned()));
            }
            [client, server] if number <= command::CODE_MAX => {
                (client, command::addressed(number, server))
            }
            _ => return Err(invalid()),
        };
        Ok(Intervention::Command { node, code })
    }

    fn read_pair(self, code: &str, text: &str) -> Result<(NodeId, NodeId), CodeError> {
        match self.read_nodes(code, text)?.as_slice() {
            [a, b] if a != b => Ok((*a, *b)),
            _ => Err(CodeError::Unreadable(code.to_owned())),
        }
    }

    fn read_groups(self, code: &str, text: &str) -> Result<Vec<NodeSet>, CodeError> {
        let group = |part| Ok(self.read_nodes(code, part)?.into_iter().collect::<NodeSet>());
        let groups: Vec<NodeSet> = text.split('.').map(group).collect::<Result<_, _>>()?;
        let servers = NodeSet::first(self.servers.into());
        let separates_no_servers = groups.iter().all(|group| group.union(servers) == *group);
        if separates_no_servers || groups.iter().any(|group| group.is_empty()) {
            return Err(CodeError::Unreadable(code.to_owned()));
        }
        Ok(groups)
    }

    /// Parses concatenated process names, such as `AB` or `A1c12`. Servers are `A` to `Z`, then
    /// `A1` to `Z1`, and so on. Clients count from `c1`.
    fn read_nodes(self, code: &str, text: &str) -> Result<Vec<NodeId>, CodeError> {
        let mut nodes = Vec::new();
        let mut chars = text.chars();
        while let Some(letter) = chars.next() {
            let tail = chars.as_str();
            chars = tail.trim_start_matches(|c: char| c.is_ascii_digit()).chars();
            let digit_count = tail.len() - chars.as_str().len();
            let number = || tail.get(..digit_count)?.parse::<u32>().ok();
            let alphabet_index = || letter as u32 - 'A' as u32;
            // The index among the servers, or among the clients.
            let index = match letter {
                'A'..='Z' if digit_count == 0 => Some(alphabet_index()),
                'A'..='Z' => number().filter(|n| *n < 10).map(|n| alphabet_index() + 26 * n),
                'c' => number().filter(|n| (1..256).contains(n)).map(|n| n - 1),
                _ => None,
            };
            let index = index.ok_or_else(|| CodeError::Unreadable(code.to_owned()))?;
            let (first, limit) =
                if letter == 'c' { (self.servers, self.nodes) } else { (0, self.servers) };
            let id = index + u32::from(first);
            if id >= u32::from(limit) {
                return Err(CodeError::NoSuchProcess(code.to_owned()));
            }
            nodes.push(NodeId(id as u8));
        }
        Ok(nodes)
    }
}

/// Parses seconds with at most six decimals, such as `12.48`.
fn read_seconds(text: &str) -> Option<Time> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    let is_valid = |part: &str| part.len() <= 6 && part.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !is_valid(whole) || !is_valid(fraction) {
        return None;
    }
    let micros = format!("{fraction:0<6}").parse::<u64>().ok()?;
    Some(Time::s(whole.parse().ok()?) + Time::us(micros))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const NAMES: NodeNames = NodeNames { servers: 30, nodes: 33 };

    #[test]
    fn codes_round_trip() {
        let text = "pAB@2.5,h@7,xC@7.25,rC@8,wD1@8,zE@8,aE@8,oAB@9,kAC@9,mAC@9,pA.BCc1@9.5,\
                    d4711@10,l4711-200@10,e4711@10.000001,ic1-3@11,iA-1@11,gB-80@12";
        let (inputs, errors) = NAMES.read_inputs(text);
        assert_eq!(errors, []);
        assert_eq!(NAMES.write_inputs(&inputs), text);
    }

    #[test]
    fn invalid_codes_are_reported_and_valid_codes_are_kept() {
        let (inputs, errors) =
            NAMES.read_inputs("xA@1,,xZ1@2,hh@3,xA,kAA@4,p@5,xA@-1,\u{e4}@1,h@2");
        assert_eq!(NAMES.write_inputs(&inputs), "xA@1,h@2");
        let messages: Vec<String> = errors.iter().map(ToString::to_string).collect();
        assert_eq!(messages[0], "\"xZ1\" names a process that is not there");
        assert_eq!(messages[2], "\"xA\" does not end in @ and a time in seconds");
        assert_eq!(messages.len(), 7);
    }

    #[test]
    fn excess_and_inapplicable_inputs_are_reported() {
        let (inputs, errors) = NAMES.read_inputs(&"h@1,".repeat(INPUTS_MAX + 3));
        assert_eq!((inputs.len(), errors), (INPUTS_MAX, vec![CodeError::TooMany(3)]));
        let (_, errors) = NAMES.read_inputs("wc1@1,gA-0@1");
        assert_eq!(errors.len(), 2, "only servers lose disks, and a clock's speed cannot be zero");
    }

    proptest! {
        #[test]
        fn arbitrary_text_parses_without_panic_and_round_trips(text in "[a-zA-Z0-9.@,\u{e4}-]{0,40}") {
            let (inputs, _) = NAMES.read_inputs(&text);
            let written = NAMES.write_inputs(&inputs);
            prop_assert_eq!(NAMES.read_inputs(&written), (inputs, vec![]));
        }
    }
}
