//! The objects in this diagram that a user can point at.

use figure::{Server, ServerPair};
use scene::targets;

targets! {
    /// The parts of the picture that only this diagram has.
    #[derive(Copy)]
    pub enum ModesTarget<'a> {
        /// A period of one caller, by server, caller and start in microseconds.
        Call(Server, u8, u64) = "call",
        /// A period in one mode, by server and start in microseconds.
        Period(Server, u64) = "span",
        /// A period of actual connectivity, by server and start in microseconds.
        Connectivity(Server, u64) = "truth",
        /// The guarantee of a mode, by the name of the mode.
        Promise(&'a str) = "promise",
        /// A mode in the state diagram, by name.
        State(&'a str) = "state",
        /// A transition of the state machine.
        Trigger = "trigger",
        /// The age of the last heartbeat that the first server has from the second.
        PeerTimer(ServerPair) = "news",
        /// The queue of the busy server.
        Queue = "queue",
        /// The request that is last in that queue at a time in microseconds.
        Waiting(u64) = "waiting",
        /// An outage of the busy server.
        Outage = "outage",
        /// A period in which the busy server's clients send no requests.
        Pause = "pause",
        /// The busy server's answers on their way to the clients.
        Answers = "answers",
        /// A circuit breaker on a client's link, or a period in which the busy server's is open.
        Breaker = "breaker",
        /// The label of a curve, by id.
        Curve(&'a str) = "curve",
    }
}
