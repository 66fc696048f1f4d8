//! The look of a server, which follows only from its own state and its own past.

use super::detail::Detail;
use super::logs;
use super::payload::{Tag, skew_text};
use super::values::Values;
use crate::cluster::store::{EntryContent, LogEntry, LogView, NEVER_WRITTEN, SHOWN_KEY};
use crate::cluster::text;
use diagram_kit::parts::text::attributes;
use figure::sketch::{self, Fill, Look, Status};
use i18n::{tr, translate};
use machine::NodeId;
use protocols::consensus::Bit;
use protocols::store::client::{Key, Value};
use protocols::store::dynamo::Versions;
use scene::Color;

/// The role of a server that orders the writes.
pub const LEADER: (&str, Color) = (tr!(const "leader"), Color::Ink);

/// The role of a server that asks for votes.
pub const CANDIDATE: (&str, Color) = (tr!(const "candidate"), Color::Muted);

/// The role of a server that asks whether it would get the votes.
pub const PRE_CANDIDATE: (&str, Color) = (tr!(const "pre-candidate"), Color::Muted);

/// The registers that a sketch shows: x, y and z. Each key is its own index.
pub const KEYS: [Key; 3] = [SHOWN_KEY, 1, 2];

/// The part of a server's state that a sketch shows.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct NodeState {
    /// The concurrent values of the first register. A server that is no replica has none.
    pub values: Vec<Value>,
    /// The values of the next registers.
    pub other_values: [Value; 2],
    /// The versions of each register, if the store keeps siblings. They are no part of a look.
    pub versions: Vec<Versions>,
    /// For each register, true if the server leads it. Most stores have one leader for all.
    pub led_keys: Option<[bool; 3]>,
    /// The term and the candidate of the server's vote for another server.
    pub vote: Option<(u32, NodeId)>,
    /// The decision in a consensus protocol.
    pub decision: Option<Bit>,
    /// The key of the word for the server's role, with its colour.
    pub role: Option<(&'static str, Color)>,
    /// The state by which the server decides between leaders or between writes.
    pub tag: Option<Tag>,
    /// The end of the server's log.
    pub log: Option<LogView>,
    /// True if the server keeps a Raft log.
    pub has_raft_log: bool,
    /// True if the look has the boxes of the log.
    pub shows_log: bool,
    /// True if the server is Byzantine.
    pub is_byzantine: bool,
}

impl NodeState {
    /// Returns a register's last value in the log, if the server does not know it to be committed.
    fn uncommitted(&self, key: Key) -> Option<Value> {
        self.log.as_ref()?.uncommitted(key)
    }

    /// Returns the value of a duplicate entry that the log of `earlier` does not have.
    fn new_duplicate(&self, earlier: &Self) -> Option<Value> {
        let (log, known) = (self.log.as_ref()?, &earlier.log.as_ref()?.entries);
        let is_new = |it: &&LogEntry| log.duplicates.contains(&it.index) && !known.contains(it);
        match log.entries.iter().rfind(is_new)?.content {
            EntryContent::Write(_, value) => Some(value),
            _ => None,
        }
    }

    /// Returns the latest values of a register, of which only the first register can have several.
    pub fn held(&self, key: Key) -> Vec<Value> {
        let mut values = match (self.uncommitted(key), usize::from(key).checked_sub(1)) {
            (Some(value), _) => vec![value],
            (None, Some(index)) => vec![self.other_values[index]],
            (None, None) => self.values.clone(),
        };
        values.retain(|it| *it != NEVER_WRITTEN);
        values
    }

    /// Returns the last value that the log of `earlier` has and that this log has dropped.
    fn overwritten(&self, earlier: &Self) -> Option<Value> {
        let log = self.log.as_ref()?;
        let is_dropped = |old: &LogEntry| {
            old.index > log.last
                || log.entries.iter().any(|new| new.index == old.index && new != old)
        };
        earlier.log.as_ref()?.entries.iter().rev().find_map(|entry| match entry.content {
            EntryContent::Write(_, value) if is_dropped(entry) => Some(value),
            _ => None,
        })
    }

    /// Returns the boxes of the log, if the sketch shows it.
    fn boxes(&self, values: &Values, detail: Detail) -> Option<sketch::Log> {
        let log = self.log.as_ref().filter(|_| self.shows_log)?;
        let boxes = logs::boxes(log, detail.first_no_op, values);
        Some(sketch::Log { is_requested: detail.lists_logs() && !boxes.is_empty(), ..boxes })
    }
}

/// An event that a server's remark reports.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Incident {
    /// A leader has removed this value from the server's log.
    Overwritten(Value),
    /// The server has appended a repeated write of this value, which it will not apply.
    Duplicate(Value),
    /// The lock service has let a lease expire.
    LeaseExpired,
    /// The storage has rejected this fencing token.
    Fenced(u32),
    SteppedDown,
    /// A candidate has become a follower.
    Follows,
    /// A timeout has made the server a candidate. The flag is true if it already was one.
    TimedOut(bool),
    /// A candidate has received this number of votes, and needs that number.
    Tally(usize, usize),
}

/// The reason for a change of value that no message has just brought.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LocalChange {
    /// The server has taken the value from an earlier reply to its own query.
    ReadRepair,
    /// The server has received the value earlier.
    Applied(Value),
    /// The server no longer holds the value.
    Dropped(Value),
}

/// All that determines the look of one server.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Node {
    pub state: NodeState,
    /// The values that clients have asked the server to write, and that it has not confirmed.
    pub unconfirmed: Vec<Value>,
    /// The last value that a client has asked the server to write.
    pub last_write: Value,
    /// The last incident, until the server's role, tag or value changes.
    incident: Option<Incident>,
    /// The register that has changed last, which the circle shows.
    latest_key: Key,
    /// The reason for the last change of value, unless a message has brought it.
    pub local_change: Option<LocalChange>,
    /// True if the server has crashed.
    pub is_down: bool,
    /// True if the server has been without the leader's role since the clients started.
    pub has_followed: bool,
}

impl Node {
    /// Records the state after a step, and the incident that the server has noted in it.
    /// A step without an input message is a timeout or a start. Returns the change of the server's
    /// values, as if no message had brought it.
    pub fn update(
        &mut self,
        state: NodeState,
        noted: Option<Incident>,
        has_input: bool,
        detail: Detail,
    ) -> Option<LocalChange> {
        let change = self.change_to(&state, detail);
        let summary = |it: &NodeState| {
            (it.role, it.tag, it.vote, it.uncommitted(SHOWN_KEY).or(it.values.first().copied()))
        };
        if summary(&state) != summary(&self.state) {
            self.incident = None;
        }
        let overwritten = state.overwritten(&self.state).filter(|_| !self.is_down);
        let was_candidate = self.state.role == Some(CANDIDATE);
        let new_role = match state.role {
            None if self.state.role == Some(LEADER) => Some(Incident::SteppedDown),
            _ if !detail.is_brief_protocol() => None,
            None if was_candidate => Some(Incident::Follows),
            Some(CANDIDATE) if !has_input && state.tag != self.state.tag => {
                Some(Incident::TimedOut(was_candidate))
            }
            _ => None,
        };
        let duplicate = state.new_duplicate(&self.state).map(Incident::Duplicate);
        let noted = noted.or(overwritten.map(Incident::Overwritten)).or(duplicate);
        self.incident = noted.or(new_role).or(self.incident);
        // A server that restarts in the leader's role succeeds nobody.
        self.has_followed &= !(self.is_down && state.role == Some(LEADER));
        (self.state, self.is_down) = (state, false);
        change
    }

    /// Moves the circle to the register that differs in `state`, and returns the difference.
    fn change_to(&mut self, state: &NodeState, detail: Detail) -> Option<LocalChange> {
        let mut change = None;
        for key in KEYS.into_iter().rev() {
            let (old, new) = (self.state.held(key), state.held(key));
            let is_committed = self.state.uncommitted(key) != state.uncommitted(key);
            if old != new || (is_committed && detail.shows_commits && change.is_none()) {
                self.latest_key = key;
            }
            let gained = new.iter().find(|it| !old.contains(it)).copied();
            let lost = old.into_iter().find(|it| !new.contains(it));
            change = gained.map(LocalChange::Applied).or(change).or(lost.map(LocalChange::Dropped));
        }
        self.local_change.take_if(|_| change.is_some());
        // A restart has its own label.
        change.filter(|_| !self.is_down)
    }

    /// Records a crash. A server with a log on its disk keeps showing that log.
    pub fn crash(&mut self, log: Option<LogView>) {
        let state = match log {
            Some(log) => {
                // The disk does not record which entries are committed.
                let known = self.state.log.as_ref();
                let commit = known.map_or(0, |it| it.commit);
                let duplicates = known.map_or_default(|it| it.duplicates.clone());
                NodeState {
                    role: None,
                    tag: None,
                    led_keys: None,
                    log: Some(LogView { commit, duplicates, ..log }),
                    ..self.state.clone()
                }
            }
            None => NodeState::default(),
        };
        let latest_key = self.latest_key;
        *self = Self { state, latest_key, is_down: true, has_followed: true, ..Self::default() };
    }

    /// Makes a candidate show its votes. Returns false unless it is a candidate with this term.
    pub fn show_tally(&mut self, term: Option<Tag>) -> bool {
        let state = &self.state;
        let log = state.log.as_ref().filter(|_| state.role == Some(CANDIDATE) && state.tag == term);
        let Some((votes, needed)) = log.and_then(|it| it.quorum) else { return false };
        self.incident = Some(Incident::Tally(votes, needed));
        true
    }

    /// Returns the server's log, unless the server has crashed.
    pub fn running_log(&self) -> Option<&LogView> {
        self.state.log.as_ref().filter(|_| !self.is_down)
    }

    /// Returns the timestamp of the server's value.
    pub fn timestamp(&self) -> Option<Tag> {
        self.state.tag.filter(|tag| matches!(tag, Tag::Timestamp(_) | Tag::Lamport(..)))
    }

    /// Returns true if the server's last incident has removed a value from its log.
    pub fn has_rolled_back(&self) -> bool {
        matches!(self.incident, Some(Incident::Overwritten(_)))
    }

    /// Returns true if the server has a newer value than `returned`, but has not committed it.
    pub fn withholds(&self, returned: Value) -> bool {
        self.state.uncommitted(SHOWN_KEY).is_some_and(|value| value != returned)
    }

    /// Returns true if the server stores a value outside a log, which would record its commit.
    pub fn stores_without_log(&self, value: Value) -> bool {
        self.state.log.is_none() && self.state.values.contains(&value)
    }

    fn awaits_confirmation(&self, key: Key) -> bool {
        let is_unconfirmed = |value| self.unconfirmed.contains(value);
        self.state.log.is_none() && self.state.held(key).iter().any(is_unconfirmed)
    }

    /// Returns the value in the server's circle, if it has one.
    pub fn shown_value(&self, values: &Values) -> Option<Value> {
        values.latest(&self.state.held(self.latest_key))
    }

    fn circle(&self, key: Key, values: &Values, detail: Detail) -> sketch::Value {
        if let Some(bit) = self.state.decision {
            let tint = Some(if bit == 0 { Color::Green } else { Color::Orange });
            return sketch::Value { tint, ..sketch::Value::new(bit.to_string(), Fill::Solid) };
        }
        let held = self.state.held(key);
        let has_no_data = detail.is_brief_protocol() && values.is_empty();
        let is_replica = !self.state.values.is_empty() && !has_no_data;
        let shown = values.latest(&held).or(is_replica.then_some(NEVER_WRITTEN));
        let mut circle = shown.map_or_default(|value| values.circle(value));
        if key == SHOWN_KEY && self.state.values.len() > 1 {
            circle.text = values.siblings(&self.state.values);
        }
        let is_given = detail.is_concise() && shown.is_some_and(|value| values.is_initial(value));
        let is_stranded = shown.is_some_and(|value| values.stranded.contains(&value));
        let is_uncommitted = self.state.uncommitted(key).is_some();
        if detail.shows_commits
            && !is_given
            && (is_uncommitted || is_stranded || self.awaits_confirmation(key))
        {
            circle.fill = Fill::Pale;
        }
        circle
    }

    /// Names the written registers that the server leads, if each has its own leader.
    fn leadership(&self, values: &Values) -> Option<String> {
        let leads = self.state.led_keys?;
        let led = KEYS.into_iter().filter(|key| leads[usize::from(*key)] && values.is_used(*key));
        let keys = led.fold(String::new(), |list, key| attributes(&[&list, &text::key(key)]));
        (!keys.is_empty()).then(|| tr!("leader for {keys}"))
    }

    fn remark(&self, values: &Values, detail: Detail) -> Option<(String, Color)> {
        let state = &self.state;
        let has_several_leaders = state.led_keys.is_some() && values.has_other_keys();
        let vote = state.vote.map(|(_, it)| tr!("votes for {node}", node = text::server(it.0)));
        let has_newer = |value| {
            let held = state.held(self.latest_key);
            held.iter().any(|it| values.latest(&[*it, value]) != Some(value))
        };
        Some(match (self.incident, state.role, state.tag) {
            (Some(Incident::Overwritten(value)), ..) if detail.is_product() => {
                (tr!("undoes {value}", value = values.word(value)), Color::Red)
            }
            // The entry that replaces the value may be a no-op, which a brief sketch hides.
            (Some(Incident::Overwritten(value)), ..)
                if detail.is_brief_protocol() && !has_newer(value) =>
            {
                (tr!("discards {value}", value = values.word(value)), Color::Red)
            }
            (Some(Incident::Overwritten(value)), ..) => {
                (tr!("{value} overwritten", value = values.word(value)), Color::Red)
            }
            (Some(Incident::Duplicate(value)), ..) => {
                (tr!("ignores duplicate {value}", value = values.word(value)), Color::Ink)
            }
            (Some(Incident::LeaseExpired), ..) => (tr!("old lease expired").into(), Color::Ink),
            (Some(Incident::Fenced(epoch)), ..) => match self.shown_value(values) {
                Some(value) => (
                    tr!("refuses token {epoch}, keeps {value}", value = values.word(value)),
                    Color::Blue,
                ),
                None => (tr!("refuses token {epoch}"), Color::Blue),
            },
            (Some(Incident::SteppedDown), ..) => (tr!("stepped down").into(), Color::Ink),
            (Some(Incident::Follows), ..) => (tr!("follower").into(), Color::Muted),
            (Some(Incident::Tally(votes, needed)), ..) => (
                tr!("{count} vote, needs {needed}" | "{count} votes, needs {needed}" % votes),
                Color::Red,
            ),
            // A sketch about logs has the term in the remark, which leaves room for the boxes.
            (Some(Incident::TimedOut(_)), _, Some(Tag::Term(term))) if detail.lists_logs() => {
                (tr!("times out, term {term}"), Color::Ink)
            }
            (Some(Incident::TimedOut(false)), ..) => (tr!("times out").into(), Color::Ink),
            (Some(Incident::TimedOut(true)), ..) => (tr!("times out again").into(), Color::Ink),
            (_, Some(CANDIDATE), Some(Tag::Term(term))) if detail.lists_logs() => {
                (tr!("candidate, term {term}"), CANDIDATE.1)
            }
            _ if has_several_leaders => (self.leadership(values)?, LEADER.1),
            (_, Some(LEADER), _) => (detail.leader(self.has_followed).into(), LEADER.1),
            (_, Some((role, color)), _) => (translate(role).into(), color),
            _ if vote.is_some() => (vote?, Color::Muted),
            _ if detail.shows_commits && self.awaits_confirmation(self.latest_key) => {
                (tr!("not confirmed").into(), Color::Muted)
            }
            _ => return None,
        })
    }

    /// Returns the look. The offset of the server's clock appears until there is a timestamp, and
    /// in a concise sketch until the initial value is replaced. A brief sketch of a protocol has a
    /// timestamp only at the server that the writer has asked.
    pub fn look(&self, values: &Values, offset_us: i64, detail: Detail) -> Look {
        let state = &self.state;
        let skew = || (offset_us != 0 && !self.is_down).then(|| skew_text(offset_us));
        let is_given = detail.is_concise() && state.values.iter().all(|it| values.is_initial(*it));
        let is_copy = detail.is_brief_protocol() && !state.values.contains(&self.last_write);
        let tag = state.tag.filter(|tag| match tag {
            Tag::Timestamp(_) | Tag::Lamport(..) => !is_given && !is_copy,
            Tag::Term(_) => !detail.lists_logs(),
            // The holder's own look has the lock and its token.
            Tag::Holder(_) | Tag::Token(_) => !detail.is_concise() || state.role.is_some(),
            _ => true,
        });
        let local_change = self.local_change.map(|change| match change {
            LocalChange::ReadRepair => tr!("read repair").to_owned(),
            LocalChange::Applied(value) => tr!("applies {value}", value = values.word(value)),
            LocalChange::Dropped(value) => tr!("discards {value}", value = values.word(value)),
        });
        let tag = tag.map(|tag| match (tag, self.incident) {
            (Tag::Term(term), Some(Incident::TimedOut(_) | Incident::Tally(..))) => {
                tr!("candidate, term {term}")
            }
            _ => tag.text(),
        });
        let log = state.boxes(values, detail);
        // After the first term, a candidate's log can cost it votes, even if it has no boxes.
        let is_successor = matches!(state.tag, Some(Tag::Term(2..)));
        let is_compared = detail.lists_logs() && state.role == Some(CANDIDATE) && is_successor;
        let is_empty =
            log.as_ref().is_some_and(sketch::Log::is_empty) && self.shown_value(values).is_none();
        let empty_log = (is_compared && is_empty && !values.is_empty()).then(|| tr!("empty log"));
        let parts = tag.or_else(skew).into_iter().chain(empty_log.map(str::to_owned));
        let others = KEYS.into_iter().filter(|it| *it != self.latest_key);
        let others = others.filter(|key| !state.held(*key).is_empty());
        Look {
            value: self.circle(self.latest_key, values, detail),
            other_values: others.map(|key| self.circle(key, values, detail)).collect(),
            status: if state.is_byzantine { Status::Byzantine } else { Status::Running },
            remark: self.remark(values, detail),
            state: parts
                .chain(local_change)
                .fold(String::new(), |text, part| attributes(&[&text, &part])),
            log: log.unwrap_or_default(),
            ..Look::default()
        }
    }
}
