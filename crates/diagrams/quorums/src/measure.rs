//! The sampled runs, which test whether a read can miss a write.
//!
//! Steady traffic rarely shows a stale read, because a write usually reaches every replica soon
//! after its quorum. A script is therefore replaced with *trials*. In each trial, a partition keeps
//! a write on exactly W replicas, and a client on the other side then reads. The read is stale if
//! its side has R replicas, that is, if R + W ≤ N. Otherwise the partition heals, and the read
//! succeeds when it is retried.

use super::params::{Params, QuorumKind, ReplicaPlacement, Settings, WriteBack};
use figure::curves::Measure;
use i18n::tr;
use machine::command::Request;
use machine::{NodeId, NodeSet, Time};
use sim::{Input, Intervention};
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::sample;

/// The number of trials in a run.
const TRIALS: u64 = 3;
/// The time between the steps of a trial, besides the time that they may take.
const PAUSE: Time = Time::ms(50);
/// The longest run that a link allows.
const LONGEST: Time = Time::s(600);

fn has_trials(settings: &Settings) -> bool {
    settings.clients.pace == Pace::Manual
        && settings.system == QuorumKind::Counts
        && settings.placement == ReplicaPlacement::Even
}

/// Returns the measure: the shares of failed, stale and correct requests.
pub fn measure(params: &Params) -> Measure {
    let mut measure = sample::request_measure();
    if has_trials(&params.values) {
        measure.conditions = tr!(const "With each write kept on W replicas");
        measure.workload = tr!(const "Other runs that read after a finished write");
        measure.plots[0].note = tr!(const "A partition limits each write to W replicas. A read follows, and retries if blocked.");
        measure.remarks.retain(|remark| !remark.sliders.contains(&"lat"));
    }
    measure
}

/// Replaces a script's requests and network faults with the trials.
pub fn make_steady(params: &mut Params, inputs: &mut Vec<Input>) {
    use Intervention::{Crash, Pause, Restart, Resume};
    if !has_trials(&params.values) {
        return sample::make_steady(params.values.replicas, params, inputs);
    }
    let settings = &mut params.values;
    // A read that the partition blocks needs another attempt after the heal.
    settings.clients.tries = settings.clients.tries.max(2);
    // The partitions keep a write on W replicas even if it is retried.
    (settings.clients.count, settings.thrifty) = (2, false);
    // An initial write would overlap the first trial, and count as one more correct request.
    settings.is_stored = false;
    let (replicas, stores) = (settings.replicas as u8, settings.write_quorum as usize);
    // The first client is at replica 0, and the second one at the middle replica.
    let (writer, reader, reader_home) = (NodeId(replicas), NodeId(replicas + 1), replicas / 2);
    let others = (0..replicas).filter(|replica| *replica != reader_home);
    let side: NodeSet = others.take(stores).map(NodeId).collect();
    // Among several writers, a write first asks R replicas for their versions. If it needs the other
    // side for that, the partition starts when the answers are back, before the value arrives there.
    let must_ask = !settings.single_writer && settings.read_quorum > settings.write_quorum;
    let cut = if must_ask { settings.network.latency * 53 / 20 } else { Time::ZERO };
    let timeout = settings.clients.timeout;
    let step = timeout * settings.clients.tries + PAUSE;
    // If the read can finish on its own side, the partition outlasts all its attempts. Otherwise a
    // lost message would delay it until after the heal, and seem to prevent a stale read.
    let written_back =
        if settings.write_back == WriteBack::Never { 0 } else { settings.write_quorum };
    let can_finish =
        settings.read_quorum.max(written_back) + settings.write_quorum <= settings.replicas;
    let heal = if can_finish { step - PAUSE / 2 } else { timeout * 7 / 8 };
    settings.length = (PAUSE + step * (2 * TRIALS)).max(Time::s(1)).min(LONGEST);
    inputs.retain(|it| matches!(it.intervention, Crash(_) | Restart { .. } | Pause(_) | Resume(_)));
    let mut add = |at, intervention| {
        let index = inputs.partition_point(|input| input.at <= at);
        inputs.insert(index, Input { at, intervention });
    };
    for start in (0..TRIALS).map(|trial| PAUSE + step * (2 * trial)) {
        add(start, Intervention::Command { node: writer, code: Request::write(0).code() });
        add(start + step, Intervention::Command { node: reader, code: Request::read(0).code() });
        if stores < replicas.into() {
            add(start + cut.min(step), Intervention::Partition(vec![side]));
            add(start + step + heal, Intervention::Heal);
        }
    }
    inputs.retain(|input| input.at <= settings.length);
}
