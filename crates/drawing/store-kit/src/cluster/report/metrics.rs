//! The metrics that the store diagrams share.

use super::ClusterReport;
use crate::cluster::analysis::{ClientOperation, Tally};
use crate::cluster::elections::Elections;
use crate::cluster::record::EventKind;
use consistency::analysis::statistics::percentile;
use figure::Metric;
use figure::metric::us;
use i18n::tr;
use machine::{NodeId, Ratio, Time};
use protocols::store::client::Op;
use std::collections::BinaryHeap;

/// Returns the share of the requests that were answered.
fn answered_share(id: &'static str, label: &'static str, tally: Tally) -> Metric {
    Metric::percent(id, label, (tally.answered.into(), tally.ended().into()))
}

impl ClusterReport<'_> {
    /// Returns the standard metrics: availability, staleness, latency, elections and convergence.
    pub fn metrics(&self) -> Vec<Metric> {
        let total = self.total();
        let side_tallies = self.side_tallies();
        let larger =
            side_tallies.iter().fold(Tally::default(), |sum, (larger, _)| sum.plus(larger));
        let smaller =
            side_tallies.iter().fold(Tally::default(), |sum, (_, others)| sum.plus(others));
        let stale = self
            .analysis
            .operations()
            .iter()
            .filter(|operation| operation.answered_by(self.now))
            .filter_map(|operation| operation.stale);
        let oldest = stale.clone().map(|stale| stale.lag).max();
        let versions = stale.map(|stale| f64::from(stale.versions)).reduce(f64::max);
        let count = |id, label, count: u32| Metric::count(id, label, count.into());
        // A request that finds its replica down is not lost by the network.
        let astray = match self.record.events.iter().any(|it| it.kind == EventKind::Crashed) {
            true => tr!("requests lost or sent to a crashed replica"),
            false => tr!("requests lost in the network"),
        };
        let mut metrics = vec![
            answered_share("availability-larger", tr!("availability, larger side"), larger),
            answered_share("availability-smaller", tr!("availability, smaller side"), smaller),
            count("reads", tr!("reads answered"), total.reads),
            count("writes", tr!("writes acknowledged"), total.writes),
            count(
                "refused",
                tr!("requests refused or timed out"),
                total.refused + total.unanswered,
            ),
            count("stale", tr!("stale reads"), total.stale)
                .note(tr!("of {total}", total = total.reads)),
            count("lost", tr!("acknowledged writes lost"), self.lost_writes().len() as u32)
                .note(tr!("of {total}", total = total.writes)),
            count("astray", astray, total.lost_in_network),
            Metric::s("oldest", tr!("maximum staleness"), oldest).decimals(2),
            Metric::new("versions", tr!("maximum versions behind"), versions),
        ];
        self.push_latency_metrics(&mut metrics);
        if self.has_leaders {
            self.push_election_metrics(&mut metrics);
        }
        self.push_convergence_metric(&mut metrics);
        metrics
    }

    fn push_latency_metrics(&self, metrics: &mut Vec<Metric>) {
        let latencies = self.latencies(|_, _| true);
        let latency_at = |percent| percentile(&latencies, Ratio::percent(percent)).map(us);
        metrics.push(Metric::ms("p50", tr!("latency p50"), latency_at(50)).decimals(1));
        metrics.push(Metric::ms("p99", tr!("latency p99"), latency_at(99)).decimals(1));
    }

    fn push_election_metrics(&self, metrics: &mut Vec<Metric>) {
        let elections = Elections::of(self.record, self.now);
        let mean = |sum: u64, count: u64| (count > 0).then(|| sum as f64 / count as f64);
        metrics.push(Metric::count("elections", tr!("elections"), elections.candidacies));
        metrics.push(Metric::count("leaders", tr!("leaders elected"), elections.won));
        let terms = mean(elections.terms, elections.won);
        metrics.push(Metric::new("terms", tr!("terms per leader elected"), terms).decimals(2));
        metrics.push(Metric::count(
            "split-votes",
            tr!("terms without a leader"),
            elections.failed_terms,
        ));
        let leaderless = mean(elections.leaderless.as_us(), elections.crashes);
        metrics.push(Metric::ms("leaderless", tr!("time to replace a crashed leader"), leaderless));
    }

    fn push_convergence_metric(&self, metrics: &mut Vec<Metric>) {
        let healed = self
            .record
            .heals
            .iter()
            .rfind(|(_, converged)| converged.is_some_and(|converged| converged <= self.now));
        let duration = healed
            .and_then(|(healed, converged)| converged.map(|converged| us(converged - *healed)));
        metrics.push(Metric::ms("converge", tr!("time to converge"), duration));
    }

    /// Returns the latencies of the successful operations that `filter` selects, in ascending
    /// order.
    pub fn latencies(&self, filter: impl Fn(NodeId, Op) -> bool) -> Vec<Time> {
        self.durations(filter, |operation| operation.ended.map(|ended| ended - operation.invoked))
    }

    /// Applies `time` to each successful operation that `filter` selects, and returns the results
    /// in ascending order.
    pub fn durations(
        &self,
        filter: impl Fn(NodeId, Op) -> bool,
        time: impl Fn(&ClientOperation) -> Option<Time>,
    ) -> Vec<Time> {
        let answered =
            self.analysis.operations().iter().filter(|operation| operation.answered_by(self.now));
        let selected = answered.filter(|operation| filter(operation.id.client, operation.op));
        // Heapsort compiles to a tenth of the code of the standard library's other sorts.
        selected.filter_map(time).collect::<BinaryHeap<Time>>().into_sorted_vec()
    }
}
