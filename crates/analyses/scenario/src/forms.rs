//! The forms of the statements, and their fixed words.

use figure::stepper::{MessageClass, Protocol};
use i18n::{tr, translate};

/// The protocols that have a statement or a kind of message.
pub type Scope = &'static [Protocol];

pub const ALL: Scope = &[Protocol::Store, Protocol::Paxos, Protocol::TwoPhaseCommit];
pub const STORE: Scope = &[Protocol::Store];
pub const PAXOS: Scope = &[Protocol::Paxos];
pub const COMMIT: Scope = &[Protocol::TwoPhaseCommit];
pub const CONSENSUS: Scope = &[Protocol::Paxos, Protocol::TwoPhaseCommit];
pub const NOT_PAXOS: Scope = &[Protocol::Store, Protocol::TwoPhaseCommit];

/// The form of one statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Form {
    /// The word that identifies the statement.
    pub keyword: &'static str,
    /// The syntax, with placeholders in capitals and optional parts in brackets.
    pub syntax: &'static str,
    /// A valid line.
    pub example: &'static str,
    /// The protocols that have the statement.
    pub scope: Scope,
    help: &'static str,
}

impl Form {
    /// Returns the translated description of the statement.
    #[must_use]
    pub fn help(&self) -> &'static str {
        translate(self.help)
    }

    /// Returns a valid line with the messages, the verdicts and the values of a protocol.
    #[must_use]
    pub fn example_in(&self, protocol: Protocol) -> &'static str {
        match (self.syntax, protocol) {
            (_, Protocol::Store) => self.example,
            _ if self.keyword == "lose" => "lose the next prepare from A to B",
            ("until EVENT", _) => "until B receives a prepare from A",
            ("expect CLAIM", _) => "expect agreement: holds",
            ("expect SERVER decides VALUE", Protocol::TwoPhaseCommit) => "expect B decides commit",
            _ => self.example,
        }
    }
}

/// The forms of all statements.
pub const FORMS: [Form; 33] = [
    Form {
        keyword: "writes",
        syntax: "CLIENT writes VALUE [to KEY] [at SERVER]",
        example: "Alice writes 2 at A",
        scope: STORE,
        help: tr!(const "A client writes a new value."),
    },
    Form {
        keyword: "reads",
        syntax: "CLIENT reads [KEY] [at SERVER]",
        example: "Bob reads at B",
        scope: STORE,
        help: tr!(const "A client reads a value."),
    },
    Form {
        keyword: "proposes",
        syntax: "SERVER proposes VALUE",
        example: "A proposes X",
        scope: PAXOS,
        help: tr!(const "In Paxos, a node starts a new ballot with this value."),
    },
    Form {
        keyword: "starts",
        syntax: "SERVER starts the transaction",
        example: "A starts the transaction",
        scope: COMMIT,
        help: tr!(const "In two-phase commit, the coordinator asks the participants to prepare."),
    },
    Form {
        keyword: "votes",
        syntax: "SERVER votes no",
        example: "B votes no",
        scope: COMMIT,
        help: tr!(const "In two-phase commit, a participant refuses to commit."),
    },
    Form {
        keyword: "crashes",
        syntax: "SERVER crashes",
        example: "A crashes",
        scope: ALL,
        help: tr!(const "A server stops, and keeps only its disk."),
    },
    Form {
        keyword: "restarts",
        syntax: "SERVER restarts [empty]",
        example: "A restarts",
        scope: ALL,
        help: tr!(const "A crashed server starts again, with its disk or with an empty disk."),
    },
    Form {
        keyword: "pauses",
        syntax: "SERVER pauses",
        example: "A pauses",
        scope: ALL,
        help: tr!(const "A server does nothing until it resumes."),
    },
    Form {
        keyword: "resumes",
        syntax: "SERVER resumes",
        example: "A resumes",
        scope: ALL,
        help: tr!(const "A paused server continues."),
    },
    Form {
        keyword: "times",
        syntax: "SERVER times out",
        example: "A times out",
        scope: NOT_PAXOS,
        help: tr!(const "A server starts an election, or a node of two-phase commit stops waiting. No such timer then fires by itself."),
    },
    Form {
        keyword: "clock",
        syntax: "the clock of SERVER runs at PERCENTAGE",
        example: "the clock of A runs at 80%",
        scope: STORE,
        help: tr!(const "A server's clock and timers run slow or fast from now on."),
    },
    Form {
        keyword: "partition",
        syntax: "partition SERVERS | SERVERS",
        example: "partition A | B C",
        scope: ALL,
        help: tr!(const "The network splits into groups. This replaces all earlier cuts."),
    },
    Form {
        keyword: "cut",
        syntax: "cut SERVER to|and SERVERS",
        example: "cut A to B",
        scope: ALL,
        help: tr!(const "One link loses its messages, in one direction or in both."),
    },
    Form {
        keyword: "heal",
        syntax: "heal",
        example: "heal",
        scope: ALL,
        help: tr!(const "All partitions and cuts end."),
    },
    Form {
        keyword: "hold",
        syntax: "hold KINDS from SERVERS to SERVERS",
        example: "hold messages from A to B",
        scope: ALL,
        help: tr!(const "Messages wait in the network until they are released."),
    },
    Form {
        keyword: "release",
        syntax: "release [SERVER to SERVER]",
        example: "release",
        scope: ALL,
        help: tr!(const "The held messages arrive, and the hold ends."),
    },
    Form {
        keyword: "lose",
        syntax: "lose the next KIND from SERVER to SERVER",
        example: "lose the next update from A to B",
        scope: ALL,
        help: tr!(const "The network loses one message."),
    },
    Form {
        keyword: "wait",
        syntax: "wait DURATION",
        example: "wait 100ms",
        scope: ALL,
        help: tr!(const "The next line starts after this time."),
    },
    Form {
        keyword: "until",
        syntax: "until EVENT",
        example: "until B receives an update from A",
        scope: ALL,
        help: tr!(const "The next line starts when a server leads, acquires the lock or receives a message."),
    },
    Form {
        keyword: "until",
        syntax: "until another node leads",
        example: "until another node leads",
        scope: STORE,
        help: tr!(const "The next line starts when a new leader accepts writes."),
    },
    Form {
        keyword: "until",
        syntax: "until CLIENT is done",
        example: "until Alice is done",
        scope: STORE,
        help: tr!(const "The next line starts when the client's request has ended, with any outcome."),
    },
    Form {
        keyword: "until",
        syntax: "until SERVER decides",
        example: "until B decides",
        scope: CONSENSUS,
        help: tr!(const "The next line starts when a node of Paxos or two-phase commit has decided."),
    },
    Form {
        keyword: "start",
        syntax: "start the picture",
        example: "start the picture",
        scope: ALL,
        help: tr!(const "The earlier lines are preparation, and the picture shows only their result."),
    },
    Form {
        keyword: "note",
        syntax: "note at NAME: TEXT",
        example: "note at B: not replicated yet",
        scope: ALL,
        help: tr!(const "The picture shows your text at this point of a server's or a client's line."),
    },
    Form {
        keyword: "show",
        syntax: "show",
        example: "show",
        scope: ALL,
        help: tr!(const "The figure opens at this moment."),
    },
    Form {
        keyword: "expect",
        syntax: "expect CLIENT reads VALUE",
        example: "expect Bob reads 1",
        scope: STORE,
        help: tr!(const "The client's latest request must be a read that returned this value."),
    },
    Form {
        keyword: "expect",
        syntax: "expect SERVER decides VALUE",
        example: "expect B decides X",
        scope: CONSENSUS,
        help: tr!(const "The node must have decided this value, or commit, abort or nothing."),
    },
    Form {
        keyword: "expect",
        syntax: "expect no decision",
        example: "expect no decision",
        scope: CONSENSUS,
        help: tr!(const "Every node must still be undecided."),
    },
    Form {
        keyword: "expect",
        syntax: "expect CLIENT is waiting",
        example: "expect Alice is waiting",
        scope: STORE,
        help: tr!(const "The client's latest request must not have ended yet."),
    },
    Form {
        keyword: "expect",
        syntax: "expect SERVER is waiting",
        example: "expect B is waiting",
        scope: COMMIT,
        help: tr!(const "The node must be waiting for the votes or for the decision."),
    },
    Form {
        keyword: "expect",
        syntax: "expect SERVER stores VALUE [in KEY]",
        example: "expect A stores 2",
        scope: STORE,
        help: tr!(const "The server must have this value now, committed or not."),
    },
    Form {
        keyword: "expect",
        syntax: "expect SERVER stores VALUE",
        example: "expect B stores X",
        scope: PAXOS,
        help: tr!(const "The node's latest accepted value must be this value."),
    },
    Form {
        keyword: "expect",
        syntax: "expect CLAIM",
        example: "expect linearizable: violated",
        scope: ALL,
        help: tr!(const "A verdict must have this status, or an event must have happened."),
    },
];

/// The singular and the plural for each class of messages, and the protocols that have it.
pub const CLASSES: [([&str; 2], Option<MessageClass>, Scope); 13] = [
    (["message", "messages"], None, ALL),
    (["update", "updates"], Some(MessageClass::Update), STORE),
    (["prepare", "prepares"], Some(MessageClass::Prepare), CONSENSUS),
    (["promise", "promises"], Some(MessageClass::Promise), PAXOS),
    (["accept", "accepts"], Some(MessageClass::Accept), PAXOS),
    (["accepted", "accepted"], Some(MessageClass::Accepted), PAXOS),
    (["reject", "rejects"], Some(MessageClass::Reject), PAXOS),
    (["ack", "acks"], Some(MessageClass::Ack), STORE),
    (["vote", "votes"], Some(MessageClass::Vote), NOT_PAXOS),
    (["heartbeat", "heartbeats"], Some(MessageClass::Heartbeat), STORE),
    (["commit", "commits"], Some(MessageClass::Commit), COMMIT),
    (["abort", "aborts"], Some(MessageClass::Abort), COMMIT),
    (["decision", "decisions"], Some(MessageClass::Decision), CONSENSUS),
];

/// The words between names. They are names themselves only in quotation marks.
pub const CONNECTIVES: [&str; 4] = ["at", "to", "from", "and"];

/// Returns the words that identify statements.
pub fn keywords() -> Vec<&'static str> {
    let mut keywords: Vec<_> = FORMS.iter().map(|form| form.keyword).chain(["out"]).collect();
    keywords.dedup();
    keywords
}

/// Returns all other fixed words.
pub fn words() -> Vec<&'static str> {
    let classes = CLASSES.iter().flat_map(|([singular, plural], ..)| [*plural, *singular]);
    let others = "the next a an empty leads acquires lock receives nothing event leader follower other \
                  old another node is done of runs decides stores in no transaction picture";
    let others = others.split(' ');
    CONNECTIVES.into_iter().chain(classes).chain(others).chain(figure::claim::STATUSES).collect()
}
