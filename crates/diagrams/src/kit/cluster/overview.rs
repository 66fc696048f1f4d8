//! The cluster as part of a larger picture, and the store's main result.

use super::analysis::{ClientOperation, connectivity_at};
use super::config::Run;
use super::draw::large_cluster;
use super::monitor::ClusterMonitor;
use super::report::ClusterReport;
use super::store::ObservableStore;
use super::text;
use crate::kit::parts::text::earlier_by;
use figure::{Headline, Tone, VerdictStatus};
use machine::NodeSet;
use protocols::store::client::{Op, Outcome};
use scene::{Rect, Scene, number};

impl ClusterMonitor {
    /// Draws the large cluster into `area`. The loop gesture applies to this drawing.
    pub fn draw_large_cluster<S: ObservableStore>(
        &mut self,
        run: &Run<S>,
        area: Rect,
        scene: &mut Scene,
    ) {
        self.layout =
            self.with_view_input(run, 1.0, |input| large_cluster::draw(input, area, scene));
    }

    /// Returns the operations that have begun on a minority side of the present partition, if
    /// another side has a majority.
    pub fn minority_operations<S: ObservableStore>(
        &self,
        run: &Run<S>,
    ) -> impl Iterator<Item = &ClientOperation> {
        let (snapshot, record) = (self.snapshot(), &run.record().record);
        let (network, voters) = (connectivity_at(record, snapshot.at), snapshot.voters());
        let is_majority = |side: &&NodeSet| 2 * side.intersection(voters).len() > voters.len();
        let majority = network.components.iter().find(is_majority);
        let minority =
            majority.map_or_else(NodeSet::default, |it| snapshot.all_servers().minus(*it));
        let (all, since) = (self.analysis.operations(), network.at);
        let begun = &all[..all.partition_point(|it| it.invoked <= snapshot.at)];
        let recent = begun.iter().rev().take_while(move |it| it.invoked >= since);
        recent.filter(move |it| minority.contains(snapshot.nodes[it.id.client.index()].home))
    }

    /// Draws the cluster into `area`, above the strip of its clients' operations.
    pub fn draw_with_history<S: ObservableStore>(
        &mut self,
        run: &Run<S>,
        (area, zoom): (Rect, f32),
        scene: &mut Scene,
    ) {
        self.layout = self.with_view_input(run, zoom, |input| input.draw_with_history(area, scene));
    }
}

impl ClusterReport<'_> {
    /// Returns the main result of a store: a violation of linearizability, or else of
    /// availability, or else the number of requests that were answered correctly.
    pub fn headline(&self) -> Headline {
        let (linearizable, available) = (self.linearizability(), self.availability());
        if let Some(sentence) = self.violation_sentence() {
            return Headline::of(&linearizable, "Not linearizable", sentence);
        }
        let (total, holds) = (self.total(), linearizable.status == VerdictStatus::Holds);
        if available.status == VerdictStatus::Violated {
            // The picture also shows the requests that were lost on the way to their replica.
            let timed_out = total.unanswered + total.lost_in_network;
            let (failed, ended) =
                (total.refused + timed_out, total.ended() + total.lost_in_network);
            let verb = if failed == 1 { "was" } else { "were" };
            let timeouts = if timed_out > 0 { " or timed out" } else { "" };
            // A history without an answer is linearizable, but that says nothing about the store.
            let is_tested = holds && failed < ended;
            let rest = if is_tested { ", but the history is still linearizable" } else { "" };
            let requests = match ended {
                1 => "The first request".to_owned(),
                _ => format!("{failed} of {ended} requests"),
            };
            let sentence = format!("{requests} {verb} refused{timeouts}{rest}.");
            return Headline::of(&available, "Not available", sentence);
        }
        if !holds {
            return Headline::of(&linearizable, "No result yet", &linearizable.explanation);
        }
        if linearizable.waiting {
            let waiting =
                Headline::new(Tone::Waiting, "Waiting for a read", &linearizable.explanation);
            return waiting.explained_by(linearizable.id);
        }
        let (answered, ended) = (total.answered, total.ended() + total.lost_in_network);
        let sentence =
            format!("The store answered {answered} of {ended} requests, with no stale read.");
        Headline::of(&linearizable, "Linearizable so far", sentence)
    }

    /// Describes the violation of linearizability in one sentence, if there is one.
    fn violation_sentence(&self) -> Option<String> {
        let (violation, operations) = (self.linearizability_violation()?, self.operations());
        let stale_read = || {
            let (earlier, later) = violation.ordered_pair(operations)?;
            let (earlier, later) = (&operations[earlier], &operations[later]);
            let (Op::Read(key), Outcome::Read(value, _)) = (later.op, later.outcome?) else {
                return None;
            };
            let (subject, newer) = match (earlier.op, earlier.outcome?) {
                (Op::Write(_, newer), _) => ("the write", newer),
                (_, Outcome::Read(newer, _)) => ("a read of", newer),
                _ => return None,
            };
            let when = earlier_by(later.invoked - earlier.ended?);
            let client = text::client(self.names, later.id.client);
            let (old, new) = (text::assignment(key, value), text::assignment(key, newer));
            (value != newer).then(|| {
                format!("{client} read {old}, although {subject} {new} had finished {when}.")
            })
        };
        Some(stale_read().unwrap_or_else(|| {
            let at = number::seconds(violation.violated_at.as_us(), 2);
            format!("From {at} s on, no order of the operations explains what the clients read.")
        }))
    }
}
