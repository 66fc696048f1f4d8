//! Passes the clients' history to the transaction checker, and puts its result into words.

use super::listed;
use crate::{Conclusion, Notes, Script as _, name};
use consistency::history::transactions::{IsolationChecker, IsolationLevel, Step};
use consistency::{History, Status};
use diagram_kit::parts::text;
use figure::{Claim, Cure, Explanation, Headline, OutcomeKind, Tone, Verdict, VerdictStatus};
use i18n::{tr, translate};
use layers_shared::params::{Anomaly, IsolationChoice};
use machine::{NodeId, Progress, Time};
use protocols::transaction::{Isolation, Note, Program, Transactions};

/// The claim of each level, from weak to strong.
pub const LEVEL_CLAIMS: [Claim; 4] = [
    ("read-committed", tr!(const "read committed")),
    ("read-atomic", tr!(const "read atomic")),
    ("snapshot-isolation", tr!(const "snapshot isolation")),
    ("serializability", tr!(const "serializability")),
];

/// Returns the steps of a client's transaction.
fn steps(notes: &Notes<Note>, client: NodeId) -> Vec<Step> {
    let mut steps = Vec::new();
    for (.., note) in notes.iter().filter(|it| it.1 == client) {
        match note {
            Note::Read(items) => steps.extend(items.iter().map(|it| Step::Read(it.0.into(), it.1))),
            Note::Writing(items) => {
                steps.extend(items.iter().map(|it| Step::Write(it.0.into(), it.1)));
            }
            _ => {}
        }
    }
    steps
}

/// Checks each level. An unfinished transaction may or may not have committed.
fn statuses(notes: &Notes<Note>) -> [Status; 4] {
    use IsolationLevel::{ReadAtomic, ReadCommitted, Serializable, SnapshotIsolation};
    let (mut history, mut ops) = (History::default(), [0; machine::NODES_MAX]);
    for &(at, client, ref note) in notes {
        let op = &mut ops[client.index()];
        match note {
            Note::Began => *op = history.invoke(at, client.0.into(), 0, steps(notes, client)),
            Note::Committed => history.ok(*op, at, steps(notes, client)),
            Note::Aborted(_) => history.fail(*op, at),
            _ => {}
        }
    }
    let mut checker = IsolationChecker::new(history).expect("no script writes a value twice");
    while checker.advance(1_000) == Progress::Working {}
    [ReadCommitted, ReadAtomic, SnapshotIsolation, Serializable].map(|it| checker.status(it))
}

/// The commit that completes an anomaly.
#[derive(Clone, Copy)]
pub struct Violation {
    pub at: Time,
    pub client: NodeId,
    anomaly: Anomaly,
}

/// Finds the first commit after which the checker reports a violation. In these scripts, the
/// weakest violated level identifies the anomaly.
pub fn violation(notes: &Notes<Note>) -> Option<Violation> {
    let mut commits = notes.iter().enumerate().filter(|(_, it)| it.2 == Note::Committed);
    commits.find_map(|(index, &(at, client, _))| {
        let weakest =
            statuses(&notes[..=index])[1..].iter().position(|it| *it == Status::Violated)?;
        Some(Violation { at, client, anomaly: Anomaly::ALL[weakest] })
    })
}

impl Violation {
    /// Adds the name of the anomaly to the label of a request.
    pub fn label(self, request: &str) -> String {
        match self.anomaly {
            Anomaly::FracturedRead => tr!("{request}: fractured read"),
            Anomaly::LostUpdate => tr!("{request}: lost update"),
            Anomaly::WriteSkew => tr!("{request}: write skew"),
        }
    }

    /// Returns the index of the weakest level that prevents the anomaly.
    fn level(self) -> usize {
        self.anomaly as usize + 1
    }

    fn headline(self, notes: &Notes<Note>) -> Headline {
        let (title, sentence) = match self.anomaly {
            Anomaly::FracturedRead => (
                tr!("Fractured read"),
                tr!("Client 2 reads {items}, which is only half of the other transaction.", items = last_read(notes)),
            ),
            Anomaly::LostUpdate => (
                tr!("Lost update"),
                tr!("Both clients read {items}, add to it and commit. One addition overwrites the other.", items = last_read(notes)),
            ),
            Anomaly::WriteSkew => (
                tr!("Write skew"),
                tr!("Only one of x and y may be set. Each client finds the other key unset, and both commit.").to_owned(),
            ),
        };
        Headline::new(Tone::Violated, title, sentence).explained_by(LEVEL_CLAIMS[self.level()].0)
    }
}

fn last_read(notes: &Notes<Note>) -> String {
    let read = |note: &Note| if let Note::Read(items) = note { Some(listed(items)) } else { None };
    notes.iter().rev().find_map(|it| read(&it.2)).unwrap_or_default()
}

fn unfinished(store: &Transactions, notes: &Notes<Note>) -> usize {
    store.clients.len()
        - notes.iter().filter(|it| matches!(it.2, Note::Committed | Note::Aborted(_))).count()
}

/// Returns the verdict on each level. The store promises only the levels up to its own.
pub fn verdicts(store: &Transactions, notes: &Notes<Note>) -> Vec<Verdict> {
    let Conclusion { headline: Headline { sentence, .. }, moment, .. } = conclusion(store, notes);
    let verdict = |(level, status): (usize, Status)| {
        let (id, label) = (LEVEL_CLAIMS[level].0, translate(LEVEL_CLAIMS[level].1));
        let verdict = match status {
            Status::Holds => Verdict::new(
                id,
                label,
                VerdictStatus::Holds,
                tr!("The history has no anomaly that this level forbids."),
            ),
            Status::Violated => {
                Verdict::new(id, tr!("{label} is violated"), VerdictStatus::Violated, &sentence)
                    .since(moment)
            }
            Status::Unknown(_) => Verdict::new(id, label, VerdictStatus::Unknown, &sentence),
        };
        Verdict { is_promised: level <= store.isolation as usize, ..verdict }
            .waiting_unless(moment.is_some(), &sentence)
    };
    statuses(notes).into_iter().enumerate().map(verdict).collect()
}

/// Describes the part of a level's protocol that matters to the script.
fn mechanism(store: &Transactions) -> &'static str {
    match (store.isolation, store.clients[0].1) {
        (Isolation::ReadCommitted, Program::WriteBoth) => {
            tr!("Under read committed, each shard publishes its part of a transaction as soon as \
            that part arrives.")
        }
        (Isolation::ReadAtomic, Program::WriteBoth) => {
            tr!("Each value names the other keys that its transaction wrote. A reader that has \
            missed one fetches it in a second round.")
        }
        (Isolation::Snapshot | Isolation::Serializable, Program::WriteBoth) => {
            tr!("Both reads use one version from the sequencer. A shard answers only when it has \
            every write up to that version.")
        }
        (Isolation::Snapshot, _) => {
            tr!("Under snapshot isolation, the resolver checks that the keys that a transaction \
            writes are unchanged. It ignores the reads.")
        }
        (Isolation::Serializable, _) => {
            tr!("Under serializability, the resolver checks that the keys that a transaction has \
            read are unchanged.")
        }
        (Isolation::ReadCommitted | Isolation::ReadAtomic, _) => tr!(
            "At this isolation level, a transaction commits even if the values that it has read \
            have changed."
        ),
    }
}

/// Returns the title and the sentence for a finished run without an anomaly.
fn success(
    store: &Transactions,
    notes: &Notes<Note>,
    defence: Option<&(Time, NodeId, Note)>,
) -> (&'static str, String) {
    let items = last_read(notes);
    match (defence, store.clients[0].1) {
        (Some(&(_, client, Note::Aborted(key))), program) => {
            let (name, key) = (name(store.names(), client), text::key(key));
            let title = match program {
                Program::Add(_) => tr!("Lost update prevented"),
                Program::Claim(_) => tr!("Write skew prevented"),
                Program::WriteBoth | Program::ReadBoth => tr!("Fractured read prevented"),
            };
            (
                title,
                tr!(
                    "The resolver aborts 1 of the 2 transactions: {key} changed after the snapshot of {name}."
                ),
            )
        }
        (Some(_), _) => (
            tr!("Fractured read prevented"),
            tr!("Client 2 notices a missing write, and reads {items} in 2 rounds."),
        ),
        (None, Program::WriteBoth) => (
            tr!("No fractured read"),
            tr!("Client 2 reads {items}, and these values belong together."),
        ),
        (None, _) => (
            tr!("No anomaly in this run"),
            tr!("Both transactions commit, as if one had run after the other.").to_owned(),
        ),
    }
}

/// Decides the finding: an anomaly, unfinished transactions, or a serializable history.
pub(super) fn conclusion(store: &Transactions, notes: &Notes<Note>) -> Conclusion {
    let (cause, open) = (mechanism(store).to_owned(), unfinished(store, notes));
    let mechanism = |client| Some((cause.clone(), store.names().name(client)));
    if let Some(it) = violation(notes) {
        let settings = vec![("isolation", IsolationChoice::ALL[it.level()].id().to_owned())];
        let cure = Some(Cure { label: tr!("Raise the isolation level"), settings });
        return Conclusion {
            kind: OutcomeKind::of(&it.anomaly),
            headline: it.headline(notes),
            moment: Some(it.at),
            mechanism: mechanism(it.client),
            explanation: Some(Explanation { cause, cure }),
        };
    }
    let (Some(last), 0) = (notes.last(), open) else {
        let sentence = tr!("{count} transaction has not finished."
            | "{count} transactions have not finished." % open);
        let headline = Headline::new(Tone::Waiting, tr!("Transactions pending"), sentence);
        return Conclusion { headline, ..Conclusion::default() };
    };
    let defence = notes.iter().find(|it| matches!(it.2, Note::Aborted(_) | Note::Missed(_)));
    let ((title, sentence), (verdict, _)) =
        (success(store, notes, defence), LEVEL_CLAIMS[store.isolation as usize]);
    Conclusion {
        kind: OutcomeKind::default().with(defence.is_some()),
        headline: Headline::new(Tone::Holds, title, sentence).explained_by(verdict),
        moment: Some(last.0),
        mechanism: mechanism(defence.unwrap_or(last).1),
        explanation: None,
    }
}
