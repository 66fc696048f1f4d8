//! Egalitarian Paxos: a replicated store without a leader (Moraru, Andersen and Kaminsky, SOSP 2013).
//!
//! Whichever server a client is at home at coordinates its command. It asks the others which
//! conflicting commands they know: if a fast quorum knows of the same ones, the command is committed
//! after one round trip; if not, a majority accepts the union, which takes another. Every server
//! executes what is committed after all that it depends on; commands that depend on each other go by
//! their names.
//!
//! Recovery is that of EPaxos* (Ryabinin, Gotsman and Sutra, "Making Democracy Work: Fixing and
//! Simplifying Egalitarian Paxos", OPODIS 2025), called *the paper* here and proved there: the published
//! one could decide differently from a fast path that it had not seen. As in the paper there are no
//! sequence numbers, and a command that may be recovered either way ends as a no-op; its coordinator
//! then proposes it anew.
//!
//! What differs from the paper:
//! - A client is answered once its command is executed, not once it is committed. ("EPaxos Revisited",
//!   Tollman, Park and Ousterhout, NSDI 2021, is about that difference.)
//! - Commands are numbered by key and coordinator, and dependencies are all up to a number of each
//!   coordinator: a superset of the paper's, which is as good.
//! - What a server knows is on its disk, so a crash is no more than a pause. A coordinator that comes
//!   back finishes its commands by recovery.
//! - Nothing is forgotten: a command takes 116 bytes at every server for good. A model has a handful of
//!   them, and a minute of five clients at ten a second 3,000: 350 KB. A store that runs for hours would
//!   have to drop what all servers have executed.

pub mod invariants;

mod log;
mod propose;
mod recover;

mod display;
mod execute;

pub use log::{Command, CommandId, Deps, Disk, Phase, Proposal, SERVERS_MAX};

use crate::latency;
use crate::store::client::{self, Key, OpId, Out, Server, ServerEvent};
use log::Session;
use machine::{NodeId, NodeSet, Time};
use recover::{Report, Validation};
use std::ops::RangeInclusive;

/// The number of a ballot for one command. Its coordinator has ballot 0; ballot `b` above belongs to
/// server `b - 1` modulo their number.
pub type Ballot = u32;

/// The configuration, the same at every server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EPaxos {
    /// How many servers there are, at most [`SERVERS_MAX`].
    pub servers: u8,
    /// How long no command of a key is executed, though there are some, before a server recovers
    /// those: well above the longest round trip.
    pub patience: RangeInclusive<Time>,
    /// How often each server may do that while it is up. (For an explorer, which needs an end.)
    pub recoveries_max: u32,
    /// Whether a command that came to nothing is proposed anew; otherwise it is refused.
    pub retries: bool,
}

impl EPaxos {
    /// So many servers, anywhere on the planet.
    #[must_use]
    pub fn new(servers: u8) -> Self {
        debug_assert!((1..=SERVERS_MAX).contains(&servers.into()), "1 to 9 servers");
        let patience = Time::ms(800)..=Time::ms(1_600);
        Self { servers, patience, recoveries_max: u32::MAX, retries: true }
    }

    /// How many servers accept a command on the slow path.
    #[must_use]
    pub fn majority(&self) -> usize {
        usize::from(self.servers) / 2 + 1
    }

    /// How many commit one on the fast path, the coordinator among them: F + ⌊(F + 1) / 2⌋ of 2F + 1.
    #[must_use]
    pub fn fast_quorum(&self) -> usize {
        usize::from(self.servers) - self.absent()
    }

    /// How many a fast quorum can do without: the paper's e.
    fn absent(&self) -> usize {
        let (n, f) = (usize::from(self.servers), usize::from(self.servers).saturating_sub(1) / 2);
        f.min((n - f).div_ceil(2))
    }

    /// How long a coordinator with these round trips to the servers takes to commit a command; with
    /// a conflict that some of the fast quorum know and others do not, a majority longer. Execution
    /// may wait longer still, for what the command depends on.
    #[must_use]
    pub fn commit_latency(&self, round_trips: &[Time], conflict: bool) -> Option<Time> {
        let fast = latency::wait(round_trips, |answered| answered.len() >= self.fast_quorum())?;
        if !conflict {
            return Some(fast);
        }
        let slow = latency::wait(round_trips, |answered| answered.len() >= self.majority())?;
        Some(fast + slow)
    }
}

/// What servers say to each other. Each message but [`Peer::Waiting`] is named as in the paper.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Peer {
    /// Here is a command; I know of these conflicts.
    PreAccept(CommandId, Command, Deps),
    /// I know of these.
    PreAcceptOk(CommandId, Deps),
    /// Vote for this in this ballot.
    Accept(CommandId, Ballot, Proposal),
    /// I have.
    AcceptOk(CommandId, Ballot),
    /// This is committed.
    Commit(CommandId, Proposal),
    /// I take this command over: promise to ignore lower ballots.
    Recover(CommandId, Ballot),
    /// It is promised; this is what I know.
    RecoverOk(CommandId, Ballot, Report),
    /// Could this command have been committed on the fast path with these dependencies?
    Validate(CommandId, Ballot, Command, Deps),
    /// These conflicting commands may speak against it; and whether a committed one does.
    ValidateOk(CommandId, Ballot, Vec<CommandId>, bool),
    /// The recovery of this command waits for others. So many servers know it as it was proposed.
    Waiting(CommandId, u8),
}

impl Peer {
    /// The command it is about.
    #[must_use]
    pub fn id(&self) -> CommandId {
        match self {
            Self::PreAccept(id, ..)
            | Self::PreAcceptOk(id, ..)
            | Self::Accept(id, ..)
            | Self::AcceptOk(id, ..)
            | Self::Commit(id, ..)
            | Self::Recover(id, ..)
            | Self::RecoverOk(id, ..)
            | Self::Validate(id, ..)
            | Self::ValidateOk(id, ..)
            | Self::Waiting(id, ..) => *id,
        }
    }
}

/// The timers of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// No command of the key was executed for long, though there are some.
    Stuck(Key),
}

/// What a server tells whoever watches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// It committed a command that it coordinates, on the fast path or not.
    Committed {
        /// Which.
        id: CommandId,
        /// Whether one round trip was enough.
        fast: bool,
    },
    /// It takes over a command.
    Recovers(CommandId),
    /// A command of its own came to nothing; it proposes it anew.
    ProposesAnew(CommandId),
}

/// A server while it is up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    disk: Disk,
    /// The commands it is about to get committed, in order.
    leads: Vec<Lead>,
    /// The keys whose timer runs, in order.
    watched: Vec<Key>,
    recoveries: u32,
}

/// A command that a server is about to get committed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Lead {
    id: CommandId,
    ballot: Ballot,
    step: Step,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Step {
    /// Others are asked for conflicts: who has answered, and all that they know of.
    PreAccept(NodeSet, Deps),
    /// They are asked for votes: who has voted.
    Accept(NodeSet),
    /// They are asked what they know: who has answered what.
    Recover(Vec<(NodeId, Report)>),
    /// They are asked whether the fast path can have been taken.
    Validate(Validation),
}

impl State {
    /// What it knows of all commands.
    #[must_use]
    pub fn log(&self) -> &Disk {
        &self.disk
    }

    /// Whether a message may as well be lost: it answers what is no longer asked, or it is about a
    /// command that this server knows to be committed, as its sender will.
    #[must_use]
    pub fn ignores(&self, peer: &Peer) -> bool {
        let id = peer.id();
        let instance = self.disk.instance(id);
        let leads = |ballot: Ballot, is: fn(&Step) -> bool| {
            self.leads.iter().any(|lead| lead.id == id && lead.ballot == ballot && is(&lead.step))
        };
        instance.is_committed()
            || match peer {
                Peer::PreAccept(..) => instance.ballot > 0 || instance.phase > Phase::PreAccepted,
                Peer::PreAcceptOk(..) => !leads(0, |step| matches!(step, Step::PreAccept(..))),
                Peer::AcceptOk(_, ballot) => {
                    !leads(*ballot, |step| matches!(step, Step::Accept(_)))
                }
                Peer::RecoverOk(_, ballot, _) => {
                    !leads(*ballot, |step| matches!(step, Step::Recover(_) | Step::Validate(_)))
                }
                Peer::ValidateOk(_, ballot, ..) => {
                    !leads(*ballot, |step| matches!(step, Step::Validate(_)))
                }
                Peer::Recover(_, ballot) => instance.ballot >= *ballot,
                Peer::Accept(_, ballot, _) | Peer::Validate(_, ballot, ..) => {
                    instance.ballot > *ballot
                }
                Peer::Waiting(_, alike) => instance.waits >= *alike,
                Peer::Commit(..) => false,
            }
    }

    /// How many commands it is about to get committed.
    #[must_use]
    pub fn in_progress(&self) -> usize {
        self.leads.len()
    }
}

impl Server for EPaxos {
    type State = State;
    type Disk = Disk;
    type Peer = Peer;
    type Timer = Timer;
    type Note = Note;
    type Session = ();

    fn boot(&self, me: NodeId, disk: Disk, out: &mut dyn Out<Self>) -> State {
        debug_assert!(me.0 < self.servers, "{me} is no server");
        let mut state = State { disk, leads: Vec::new(), watched: Vec::new(), recoveries: 0 };
        let keys: Vec<Key> = state.disk.keys().collect();
        let mut turn = Turn { server: self, me, state: &mut state, out };
        keys.into_iter().for_each(|key| turn.watch(key, false));
        state
    }

    fn step(
        &self,
        me: NodeId,
        state: &mut State,
        event: ServerEvent<Self>,
        out: &mut dyn Out<Self>,
    ) {
        let mut turn = Turn { server: self, me, state, out };
        match event {
            ServerEvent::Request(op, what, ()) => turn.request(op, what),
            ServerEvent::Peer(from, peer) => turn.peer(from, peer),
            ServerEvent::Timeout(Timer::Stuck(key)) => turn.stuck(key),
            ServerEvent::Chosen(_) => {}
        }
    }

    fn crash(&self, state: State) -> Disk {
        state.disk
    }
}

type Turn<'a> = client::Turn<'a, EPaxos>;

impl Turn<'_> {
    fn peer(&mut self, from: NodeId, peer: Peer) {
        let key = peer.id().key;
        match peer {
            Peer::PreAccept(id, command, deps) => self.pre_accept(from, id, command, deps),
            Peer::PreAcceptOk(id, deps) => self.pre_accepted(from, id, deps),
            Peer::Accept(id, ballot, proposal) => self.accept(from, id, ballot, proposal),
            Peer::AcceptOk(id, ballot) => self.accepted(from, id, ballot),
            Peer::Commit(id, proposal) => self.commit(id, proposal),
            Peer::Recover(id, ballot) => self.promise(from, id, ballot),
            Peer::RecoverOk(id, ballot, report) => self.reported(from, id, ballot, report),
            Peer::Validate(id, ballot, command, deps) => {
                self.validate(from, id, ballot, (command, deps));
            }
            Peer::ValidateOk(id, ballot, doubts, refuted) => {
                self.validated(from, id, ballot, (doubts, refuted));
            }
            Peer::Waiting(id, alike) => self.others_wait(id, alike),
        }
        self.watch(key, false);
    }

    /// Runs the key's timer while there is something to execute, anew whenever something was.
    fn watch(&mut self, key: Key, progress: bool) {
        let (is_open, found) =
            (self.state.disk.is_open(key), self.state.watched.binary_search(&key));
        match found {
            Err(at) if is_open => self.state.watched.insert(at, key),
            Ok(_) if is_open && progress => {}
            Ok(at) if !is_open => {
                self.state.watched.remove(at);
                return self.out.cancel_timer(Timer::Stuck(key));
            }
            _ => return,
        }
        if self.state.recoveries < self.server.recoveries_max {
            self.out.set_timer(Timer::Stuck(key), self.server.patience.clone());
        }
    }

    /// The command that it gets committed in this ballot.
    fn lead(&self, id: CommandId, ballot: Ballot) -> Option<usize> {
        let at = self.state.leads.binary_search_by_key(&id, |lead| lead.id).ok()?;
        (self.state.leads[at].ballot == ballot).then_some(at)
    }

    /// Gets a command committed from now on, or in another way than before.
    fn take(&mut self, id: CommandId, ballot: Ballot, step: Step) {
        let lead = Lead { id, ballot, step };
        match self.state.leads.binary_search_by_key(&id, |lead| lead.id) {
            Ok(at) => self.state.leads[at] = lead,
            Err(at) => self.state.leads.insert(at, lead),
        }
        debug_assert!(self.state.leads.is_sorted_by(|a, b| a.id < b.id), "one lead a command");
    }

    /// Leaves a command to others, or to nobody: it is committed.
    fn leave(&mut self, id: CommandId) {
        self.state.leads.retain(|lead| lead.id != id);
    }

    fn session(&mut self, op: OpId) -> Option<&mut Session> {
        self.state.disk.sessions.iter_mut().find(|session| session.op == op)
    }

    fn others(&self) -> NodeSet {
        NodeSet::first(self.server.servers.into()).without(self.me)
    }

    fn send(&mut self, to: NodeSet, peer: &Peer) {
        to.iter().for_each(|server| self.out.send(server, peer.clone()));
    }
}
