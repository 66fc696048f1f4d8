//! Compares the suspicions so far with the classes of Chandra and Toueg 1996, section 2.
//!
//! A finite run can violate strong and weak accuracy. Completeness and eventual accuracy concern
//! the infinite future, so a run can only resemble them, and their verdicts are always unknown.

use super::record::ProcessEventKind;
use super::report::ReportInput;
use super::text;
use diagram_kit::parts::text::list;
use figure::{Claim, Headline, Metric, Tone, Verdict, VerdictStatus};
use i18n::{tr, translate};
use machine::{NodeId, NodeSet};
use sim::NodeNames;

pub const STRONG_ACCURACY: Claim = ("strong-accuracy", tr!(const "strong accuracy"));
pub const WEAK_ACCURACY: Claim = ("weak-accuracy", tr!(const "weak accuracy"));
pub const EVENTUAL: Claim = ("eventual", tr!(const "completeness and eventual accuracy"));

/// The name of the class for each [`Accuracy`], with weak and with strong completeness.
const CLASSES: [[&str; 2]; 4] = [["Q", "P"], ["W", "S"], ["◇Q", "◇P"], ["◇W", "◇S"]];

/// The first kind of accuracy that the run resembles.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Accuracy {
    Strong,
    Weak,
    EventualStrong,
    EventualWeak,
    AllSuspected,
}

/// The completeness and the accuracy of a run so far.
pub struct Classification {
    names: NodeNames,
    up: NodeSet,
    /// The crashed node that the fewest live nodes suspect, and those live nodes.
    crash: Option<(NodeId, NodeSet)>,
    /// The live nodes that no node has ever suspected.
    never_suspected: NodeSet,
    /// The live nodes that no node suspects now.
    trusted: NodeSet,
    accuracy: Accuracy,
}

impl Classification {
    /// Returns `None` outside the paper's model, in which crashes are final and some node survives.
    pub fn of(input: &ReportInput<'_>) -> Option<Self> {
        let (down, suspects) = (input.record.down_at(input.now), input.suspects());
        let up = NodeSet::first(suspects.len()).minus(down);
        let mut events = input.record.events_until(input.now).iter();
        if up.is_empty() || events.any(|it| matches!(it.kind, ProcessEventKind::Restarted(_))) {
            return None;
        }
        let aware = |of| up.iter().filter(|by| suspects[by.index()].contains(of)).collect();
        let crashes = down.iter().map(|of| -> (_, NodeSet) { (of, aware(of)) });
        let crash = crashes.min_by_key(|(_, aware)| aware.len());
        let wronged: NodeSet = input.mistakes().map(|it| it.note.node).collect();
        let never_suspected = up.minus(wronged);
        let trusted = suspects.iter().copied().fold(up, NodeSet::minus);
        let accuracy = match trusted.len() {
            _ if wronged.is_empty() => Accuracy::Strong,
            _ if !never_suspected.is_empty() => Accuracy::Weak,
            0 => Accuracy::AllSuspected,
            count if count == up.len() => Accuracy::EventualStrong,
            _ => Accuracy::EventualWeak,
        };
        Some(Self { names: input.params.names(), up, crash, never_suspected, trusted, accuracy })
    }

    /// Returns the class that the run resembles, once every crash is suspected by some node.
    pub fn class(&self) -> Option<&'static str> {
        let (_, aware) = self.crash.filter(|(_, aware)| !aware.is_empty())?;
        Some(CLASSES.get(self.accuracy as usize)?[usize::from(aware == self.up)])
    }

    /// Describes the completeness so far.
    pub fn completeness(&self) -> String {
        let Some((node, aware)) = self.crash else {
            return tr!("No node is down, so there is no crash to detect.").to_owned();
        };
        let (node, live) = (text::id(node), self.up.len());
        match aware.len() {
            0 => tr!("No node suspects the crashed node {node} yet."),
            count if count == live => {
                tr!("Like strong completeness: {count} of {live} live nodes suspects {node}."
                    | "Like strong completeness: {count} of {live} live nodes suspect {node}."
                        % count)
            }
            count => tr!("Like weak completeness: {count} of {live} live nodes suspects {node}."
                | "Like weak completeness: {count} of {live} live nodes suspect {node}." % count),
        }
    }

    /// Describes the accuracy so far.
    pub fn accuracy(&self) -> String {
        let nodes =
            if self.accuracy == Accuracy::Weak { self.never_suspected } else { self.trusted };
        let names = list(self.names, nodes);
        match self.accuracy {
            Accuracy::Strong => {
                tr!("Like strong accuracy: no live node was ever suspected.").into()
            }
            Accuracy::Weak => tr!("Like weak accuracy: {names} was never suspected."
                | "Like weak accuracy: {names} were never suspected." % nodes.len()),
            Accuracy::EventualStrong => {
                tr!("Like eventual strong accuracy: all live nodes are trusted again.").into()
            }
            Accuracy::EventualWeak => {
                tr!("Like eventual weak accuracy: all were suspected, but now {names} is not."
                    | "Like eventual weak accuracy: all were suspected, but now {names} are not."
                        % nodes.len())
            }
            Accuracy::AllSuspected => tr!("Every live node is suspected now.").into(),
        }
    }

    /// Returns the result.
    pub fn headline(&self) -> Headline {
        let title = match self.class() {
            Some(class) => tr!("Resembles class {class} so far"),
            None => tr!("No class is apparent yet").to_owned(),
        };
        let sentence = match self.accuracy {
            Accuracy::Strong => tr!("No class is ruled out. A finite run cannot prove a class."),
            Accuracy::Weak => tr!(
                "A false suspicion rules out a perfect detector (P). A finite run cannot prove a class."
            ),
            _ => tr!(
                "Each live node was suspected, which rules out P, S and W. A finite run cannot prove \
                 a class."
            ),
        };
        Headline::new(Tone::Measured, title, sentence)
    }

    /// Returns the verdicts, of which none ever holds.
    pub fn verdicts(&self) -> [Verdict; 3] {
        let verdict = |id, label: &str, status, reason: &str| Verdict {
            is_promised: false,
            ..Verdict::new(id, label, status, reason)
        };
        let open = tr!("The run has not violated this property, but a longer run might.");
        let perpetual = |(id, label): Claim, needed, violation| match self.accuracy > needed {
            true => verdict(id, translate(label), VerdictStatus::Violated, violation),
            false => verdict(id, translate(label), VerdictStatus::Unknown, open),
        };
        let one = tr!("A node was suspected while it was up.");
        let all = tr!("Each live node has been suspected at least once.");
        let eventual = tr!("A finite run can neither prove nor refute an eventual property.");
        [
            perpetual(STRONG_ACCURACY, Accuracy::Strong, one),
            perpetual(WEAK_ACCURACY, Accuracy::Weak, all),
            verdict(EVENTUAL.0, translate(EVENTUAL.1), VerdictStatus::Unknown, eventual),
        ]
    }

    /// Returns the metrics.
    pub fn metrics(&self) -> Vec<Metric> {
        let aware = self.crash.map(|(_, aware)| aware.len() as f64);
        let unsuspected = self.never_suspected.len() as u64;
        vec![
            Metric::new("aware", tr!("nodes that suspect the crashed node"), aware),
            Metric::count("unsuspected", tr!("live nodes never suspected"), unsuspected),
        ]
    }
}
