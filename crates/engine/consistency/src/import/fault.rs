//! The faults that Jepsen's nemesis injected during a test.
//!
//! The nemesis is the process that injects faults. Its operations have free-form names (`f`), such
//! as `start-partition` or `kill-master`. [`faults`] splits each name into words, guesses an
//! [`Action`] from the verb, and applies it to the faults that are still open. An open fault has a
//! name and a target. An empty target means all nodes. An empty name comes from a plain `start`.

use super::progress::ProgressReporter;
use super::reader::Reader;
use super::result::displayed;
use super::{EventType, LoadError, Value};
use std::collections::{BTreeMap, BTreeSet};

/// A fault, such as a partition, from its start until it was healed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// A short name, such as `partition` or `kill`.
    pub name: String,
    /// The nemesis's description of the fault, such as the affected nodes. It may be empty.
    pub detail: String,
    /// The node whose clock is wrong, if this is a clock fault and the history names its node.
    pub node: Option<String>,
    /// The number of client events that precede the start of the fault.
    pub start: usize,
    /// The number of client events that precede the end of the fault, or `None` if the fault is
    /// never healed. It equals `start` for a momentary fault.
    pub end: Option<usize>,
    /// The line on which the fault starts.
    pub line: usize,
    /// The line on which the fault ends.
    pub end_line: Option<usize>,
}

/// The maximum number of characters in the name and in the detail of a fault.
const NAME_MAX: usize = 32;
const DETAIL_MAX: usize = 120;

/// The maximum number of nodes whose clocks one operation changes separately.
const NODES_MAX: usize = 64;

/// One event of the nemesis.
pub(super) struct NemesisEvent {
    kind: Option<EventType>,
    f: String,
    detail: String,
    /// The nodes that an operation on clocks names. It is empty for other operations.
    pub(super) nodes: Vec<String>,
    /// The number of client events that precede the event.
    position: usize,
    line: usize,
}

impl NemesisEvent {
    pub(super) fn new(
        kind: Option<EventType>,
        f: &str,
        detail: &str,
        (position, line): (usize, usize),
    ) -> Self {
        let f = f.chars().take(NAME_MAX).collect();
        let mut event = Self {
            kind,
            f,
            detail: displayed(detail, DETAIL_MAX),
            nodes: Vec::new(),
            position,
            line,
        };
        if event.words().iter().any(|word| is_clock(word) || word == "reset" || word == "time") {
            event.nodes = nodes_in(detail).unwrap_or_default();
        }
        event
    }

    /// Returns the words of the operation's name, such as `start` and `partition`.
    fn words(&self) -> Vec<String> {
        let words = self.f.split(|letter: char| !letter.is_alphanumeric());
        words.filter(|word| !word.is_empty()).map(str::to_ascii_lowercase).collect()
    }
}

/// Returns the nodes that a value names: the keys of a map, the items of a list, or a single node.
/// Returns `None` if any of them does not look like the name of a node.
fn nodes_in(value: &str) -> Option<Vec<String>> {
    let mut bytes = Vec::new();
    Reader::edn(value).pack(&mut bytes).ok()?;
    let name = |value: Value<'_>| {
        let name = value.as_str()?;
        let is_numbered = name.starts_with(char::is_alphabetic) && name.contains(char::is_numeric);
        let is_host = matches!(value, Value::Text(_)) && !NOT_NODES.contains(&name);
        (is_numbered || is_host).then(|| displayed(name, 2 * NAME_MAX))
    };
    let nodes: BTreeSet<String> = match Value::at(&bytes) {
        Value::Map(items) => items.pairs().map(|(node, _)| name(node)).collect::<Option<_>>()?,
        Value::Seq(items) | Value::Set(items) => items.map(name).collect::<Option<_>>()?,
        single => [name(single)?].into(),
    };
    (nodes.len() <= NODES_MAX).then(|| nodes.into_iter().collect())
}

/// Returns true for a word in the name of an operation on clocks.
fn is_clock(word: &str) -> bool {
    matches!(word, "clock" | "clocks" | "bump" | "strobe" | "skew")
}

/// Strings in the value of an operation on clocks that are not names of nodes.
const NOT_NODES: [&str; 6] = ["", "all", "delta", "node", "nodes", "offset"];
/// The verbs that correct a clock, in addition to [`STOPS`] and [`HEALS`].
const SYNCS: [&str; 4] = ["sync", "resync", "fix", "unskew"];
const KILLS: [&str; 3] = ["kill", "crash", "terminate"];
const PAUSES: [&str; 4] = ["pause", "freeze", "suspend", "hammer"];
const RESUMES: [&str; 4] = ["resume", "unpause", "unfreeze", "thaw"];
const RESTARTS: [&str; 3] = ["restart", "revive", "reboot"];
const STARTS: [&str; 2] = ["start", "begin"];
const STOPS: [&str; 2] = ["stop", "end"];
const HEALS: [&str; 6] = ["heal", "recover", "repair", "restore", "reconnect", "reset"];
const PARTITIONS: [&str; 5] = ["partition", "isolate", "split", "cut", "disconnect"];
/// Words for a server. Starting a server heals a fault, and stopping a server is a fault.
const SERVERS: [&str; 7] = ["node", "nodes", "db", "server", "process", "master", "tserver"];

/// The effect of an operation of the nemesis on the faults.
enum Action {
    /// Starts a fault with a name and a target, such as `kill` and `master`.
    Start(String, String),
    /// Ends the faults with a name. An empty target matches all of them.
    End(String, String),
    /// Ends the faults of the network and those without a name, or else all faults.
    Heal,
    /// Makes the clocks of the operation's nodes wrong until they are reset.
    BumpClocks,
    /// Makes those clocks oscillate while the operation runs.
    StrobeClocks,
    /// Corrects those clocks, and ends the faults with the given name.
    ResetClocks(String),
    Momentary(String),
    Nothing,
}

/// The faults so far.
#[derive(Default)]
struct Tracker {
    faults: Vec<Fault>,
    /// The indices of the faults that have not ended, by name and target.
    open: BTreeMap<(String, String), Vec<usize>>,
    /// The targets that are killed anywhere in the history. An empty target stands for all nodes.
    killed: BTreeSet<String>,
    /// True if the history has a plain `stop`, so that a plain `start` may start a fault.
    has_plain_stop: bool,
}

/// If `words` has one of the `verbs`, returns the other words: `master` for `kill-master`.
fn object_of(words: &[String], verbs: &[&str]) -> Option<String> {
    let verb = words.iter().position(|word| verbs.contains(&word.as_str()))?;
    Some([&words[..verb], &words[verb + 1..]].concat().join("-"))
}

/// Returns the name of the faults that `start-SUBJECT` starts.
fn family(subject: &str) -> String {
    let has = |names: &[&str]| names.iter().any(|name| subject.contains(name));
    let known = [
        (&["partition", "isolate", "split"][..], "partition"),
        (&KILLS, "kill"),
        (&PAUSES, "pause"),
    ];
    known.iter().find(|(names, _)| has(names)).map_or(subject, |(_, name)| name).to_owned()
}

/// Infers the name of the fault that a plain `start` starts from the event's detail.
fn infer_name(detail: &str) -> &'static str {
    let detail = detail.to_ascii_lowercase();
    let keywords = [
        ("isolated", "partition"),
        ("cut off", "partition"),
        ("partition", "partition"),
        ("kill", "kill"),
        ("pause", "pause"),
    ];
    keywords
        .into_iter()
        .find(|(keyword, _)| detail.contains(keyword))
        .map_or("fault", |(_, name)| name)
}

/// Returns the effect of an operation on clocks. A pair such as `start-skew` and `stop-skew` keeps
/// its own name.
fn clock_action(words: &[String]) -> Option<Action> {
    let has = |word: &str| words.iter().any(|other| other == word);
    if words == ["reset"] || (has("reset") && has("time")) {
        return Some(Action::ResetClocks("time".to_owned()));
    }
    if !words.iter().any(|word| is_clock(word)) || object_of(words, &STARTS).is_some() {
        return None;
    }
    let reset = [&STOPS[..], &HEALS, &SYNCS].into_iter().find_map(|verbs| object_of(words, verbs));
    Some(match reset {
        Some(subject) => Action::ResetClocks(family(&subject)),
        None if has("check") => Action::Nothing,
        None if has("strobe") => Action::StrobeClocks,
        None => Action::BumpClocks,
    })
}

impl Tracker {
    fn is_open(&self, name: &str) -> bool {
        let first = self.open.range((name.to_owned(), String::new())..).next();
        first.is_some_and(|((other, _), _)| other == name)
    }

    fn action(&self, words: &[String]) -> Action {
        let kill = || "kill".to_owned();
        let pause = || "pause".to_owned();
        let is_server = |target: &str| SERVERS.contains(&target) || self.killed.contains(target);
        if let Some(subject) = object_of(words, &STARTS) {
            return match &*subject {
                // A plain `start` restarts killed nodes. Otherwise it starts a fault, unless the
                // history seems to use it only as the counterpart of `kill`.
                "" if self.is_open("kill") => Action::End(kill(), subject),
                "" if self.has_plain_stop || self.killed.is_empty() => {
                    Action::Start(String::new(), String::new())
                }
                "" => Action::Nothing,
                target if is_server(target) => Action::End(kill(), subject),
                _ => Action::Start(family(&subject), String::new()),
            };
        }
        if let Some(subject) = object_of(words, &STOPS) {
            return match &*subject {
                "" => Action::Heal,
                target if is_server(target) => Action::Start(kill(), subject),
                _ => Action::End(family(&subject), String::new()),
            };
        }
        if let Some(subject) = object_of(words, &HEALS) {
            return match &*subject {
                "" | "all" | "net" | "network" => Action::Heal,
                target if is_server(target) => Action::End(kill(), subject),
                _ => Action::End(family(&subject), String::new()),
            };
        }
        match object_of(words, &RESTARTS) {
            Some(target) if self.is_open("kill") => Action::End(kill(), target),
            Some(_) => Action::Momentary("restart".to_owned()),
            None if let Some(target) = object_of(words, &RESUMES) => Action::End(pause(), target),
            None if let Some(target) = object_of(words, &KILLS) => Action::Start(kill(), target),
            None if let Some(target) = object_of(words, &PAUSES) => Action::Start(pause(), target),
            None if object_of(words, &PARTITIONS).is_some() => {
                Action::Start(family("partition"), String::new())
            }
            None if words.is_empty() || words[0] == "check" => Action::Nothing,
            None => Action::Momentary(words.join("-")),
        }
    }

    /// Applies an operation of the nemesis, given its invocation and its completion. A fault lasts
    /// from the invocation that starts it to the completion that ends it.
    fn apply(&mut self, invocation: &NemesisEvent, completion: &NemesisEvent) {
        let detail =
            if completion.detail.is_empty() { &invocation.detail } else { &completion.detail };
        let (start, line) = (invocation.position, invocation.line);
        let fault = |name: &str| {
            let (name, detail) = (name.to_owned(), detail.clone());
            Fault { name, detail, node: None, start, end: None, line, end_line: None }
        };
        let nodes = if completion.nodes.is_empty() { &invocation.nodes } else { &completion.nodes };
        // One fault for each node, or a single fault if no node is named.
        let clock_nodes = nodes.iter().cloned().map(Some).chain(nodes.is_empty().then_some(None));
        let clock_faults = clock_nodes.map(|node| Fault { node, ..fault("clock") });
        let words = invocation.words();
        match clock_action(&words).unwrap_or_else(|| self.action(&words)) {
            Action::BumpClocks => {
                for fault in clock_faults {
                    let key = (fault.name.clone(), fault.node.clone().unwrap_or_default());
                    self.open.entry(key).or_default().push(self.faults.len());
                    self.faults.push(fault);
                }
            }
            Action::StrobeClocks => {
                let (end, end_line) = (Some(completion.position), Some(completion.line));
                self.faults.extend(clock_faults.map(|fault| Fault { end, end_line, ..fault }));
            }
            Action::ResetClocks(subject) => {
                let is_reset = |target: &str| {
                    target.is_empty() || nodes.is_empty() || nodes.iter().any(|it| it == target)
                };
                self.end(completion, &|name, target| {
                    (name == "clock" || name == subject) && is_reset(target)
                });
            }
            Action::Start(name, target) => {
                self.faults.push(fault(if name.is_empty() { infer_name(detail) } else { &name }));
                self.open.entry((name, target)).or_default().push(self.faults.len() - 1);
            }
            Action::End(name, target) => {
                let matches =
                    |other: &str| other == target || other.is_empty() || target.is_empty();
                self.end(completion, &|open_name, open_target| {
                    open_name == name && matches(open_target)
                });
            }
            Action::Heal => {
                if !self.end(completion, &|name, _| matches!(name, "" | "partition")) {
                    self.end(completion, &|_, _| true);
                }
            }
            Action::Momentary(name) => {
                self.faults.push(Fault { end: Some(start), end_line: Some(line), ..fault(&name) });
            }
            Action::Nothing => {}
        }
    }

    /// Ends the faults whose name and target match. Returns true if there was one.
    fn end(&mut self, event: &NemesisEvent, matches: &dyn Fn(&str, &str) -> bool) -> bool {
        let count = self.open.len();
        self.open.retain(|(name, target), indices| {
            let ends = matches(name, target);
            if ends {
                for &index in &*indices {
                    self.faults[index].end = Some(event.position);
                    self.faults[index].end_line = Some(event.line);
                }
            }
            !ends
        });
        self.open.len() < count
    }
}

/// Finds the faults. Jepsen logs each operation of the nemesis as two events with the same name,
/// and other tools log one.
pub(super) fn faults(
    mut events: &[NemesisEvent],
    progress: &mut ProgressReporter<'_>,
) -> Result<Vec<Fault>, LoadError> {
    let mut tracker = Tracker::default();
    // The meaning of `start` and `stop` depends on the other operations, so survey them first.
    for event in events {
        progress.tick(10)?;
        let words = event.words();
        let is_plain = object_of(&words, &STARTS).or(object_of(&words, &STOPS)).is_none();
        tracker.killed.extend(object_of(&words, &KILLS).filter(|_| is_plain));
        tracker.has_plain_stop |= words == ["stop"];
    }
    while let [first, rest @ ..] = events {
        progress.tick(20 + tracker.open.len())?;
        let may_be_invocation = !matches!(first.kind, Some(EventType::Ok | EventType::Fail));
        let completes = |next: &&NemesisEvent| {
            let has_same_nodes =
                first.nodes.is_empty() || next.nodes.is_empty() || first.nodes == next.nodes;
            may_be_invocation
                && next.f == first.f
                && next.kind != Some(EventType::Invoke)
                && has_same_nodes
        };
        let completion = rest.first().filter(completes);
        events = &rest[usize::from(completion.is_some())..];
        let last = completion.unwrap_or(first);
        if last.kind != Some(EventType::Fail) {
            tracker.apply(first, last);
        }
    }
    Ok(tracker.faults)
}
