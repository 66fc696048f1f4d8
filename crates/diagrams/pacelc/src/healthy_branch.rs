//! Narrates the healthy branch of a forked run, which plays before the partition.
//!
//! Its stage shows a control run, so the sentences come from that run's record.

use super::diagram::Pacelc;
use super::followed::{has_failed, latency};
use super::leaf_runs::LeafRuns;
use super::moment::Moment;
use super::narration::region;
use super::replay::Exchange;
use super::requests::HEALTHY;
use figure::{Cue, CueKind, sentences};
use i18n::tr;
use protocols::store::client::{Op, Outcome};
use store_kit::cluster::{ClusterAt, text};

/// Returns the cues of the write and the read. The main run narrates the reader's own requests.
pub fn narrate(at: ClusterAt<'_, Pacelc>, runs: &LeafRuns) -> Vec<Cue> {
    let (report, index, mut cues) = (&at.report, runs.choice(HEALTHY), Vec::new());
    let inputs = &at.run.setup().inputs;
    let exchanges = runs.of_leaf(index).exchanges.iter();
    for exchange in exchanges.filter(|it| inputs.iter().all(|input| input.at != it.due)) {
        let Exchange { request, home, .. } = exchange;
        let actors = [request.id.client, *home];
        let (region, home) = (region(at.params.texts.sites(), actors, true), report.name(*home));
        let actors = actors.map(|it| report.actor(it));
        let is_between_replicas = |from, to| usize::max(from, to) < report.servers();
        let asks_others = exchange
            .key_messages()
            .iter()
            .any(|it| is_between_replicas(it.from.index(), it.to.index()));
        let (kind, text) = match request.op {
            Op::Write(key, value) => {
                let value = text::assignment(key, value);
                (CueKind::Write, tr!("With no partition, a client in {region} writes {value}."))
            }
            Op::Read(_) if asks_others => (
                CueKind::Read,
                tr!("A client in {region} reads at {home}, which first asks another server."),
            ),
            Op::Read(_) => (CueKind::Read, tr!("A client in {region} reads at {home}.")),
        };
        let mut cue = Cue::new(kind, request.invoked, text).about(actors.clone());
        cue.starts_episode = cues.is_empty() && inputs.iter().all(|it| it.at >= request.invoked);
        let keys = exchange.emphasis(runs.control_number(index));
        cues.push(cue.showing(keys).until(request.ended.unwrap_or_default()));
        if let Some(ended) = request.ended.filter(|_| kind == CueKind::Read) {
            let (kind, text) = result(exchange, &Moment::new(runs, index, ended));
            let cue = Cue::new(kind, ended, text).about(actors);
            cues.push(cue.named(tr!("request" => "read")).outcome());
        }
    }
    cues
}

/// Returns the outcome of a read, at the `moment` of its end.
fn result(Exchange { request, .. }: &Exchange, moment: &Moment<'_>) -> (CueKind, String) {
    let took = scene::number::duration(latency(request).as_us());
    let is_concurrent = moment.write().is_some_and(|it| !it.request.answered_by(request.invoked));
    if has_failed(request) {
        let is_refused = request.outcome == Some(Outcome::Refused);
        let kind = if is_refused { CueKind::RequestRefused } else { CueKind::RequestTimedOut };
        (kind, tr!("Even with no partition, this read fails.").to_owned())
    } else if request.stale.is_some() {
        let is_late = moment.missed_copy().is_some_and(|(_, copy)| copy.loss.is_none());
        let cause = if is_late { tr!("The new value is still on its way.") } else { "" };
        (CueKind::StaleRead, sentences(&tr!("The read takes {took}, but it is stale."), cause))
    } else if is_concurrent {
        (
            CueKind::ReadResult,
            tr!("The read takes {took}. It began before the write was confirmed."),
        )
    } else {
        (CueKind::ReadResult, tr!("The read is fresh, and takes {took}."))
    }
}
