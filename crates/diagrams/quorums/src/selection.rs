//! Selects the read quorum and the write quorum that the pictures show.

use super::diagram::Register;
use super::gathering::{Gathering, is_write};
use super::overlap::is_scripted;
use super::params::QuorumKind;
use super::replies::{self, UsedQuorums};
use machine::NodeSet;
use protocols::quorum::QuorumPair;
use protocols::store::client::{Op, WireMessage};
use protocols::store::register::PeerMessage;
use store_kit::cluster::{ClientOperation, ClusterReport, DrawContext};

/// A quorum in a picture.
#[derive(Clone, Copy)]
pub struct ShownQuorum<'a> {
    /// The replicas in the quorum.
    pub members: NodeSet,
    /// The operation that used the quorum, or `None` if the quorum is only an example.
    pub operation: Option<&'a ClientOperation>,
}

/// Returns the progress of a script's latest read and latest write. A new write replaces a finished
/// read, and a finished read is paired with the write that it had to see.
pub fn gatherings<'a>(
    context: &DrawContext<'_, Register>,
    report: &'a ClusterReport<'a>,
) -> [Option<Gathering<'a>>; 2] {
    if !is_scripted(context) {
        return [None, None];
    }
    let begun = || report.operations().iter().rev().filter(|it| it.invoked <= report.now);
    let write = begun().find(|it| is_write(it));
    let read = begun()
        .find(|it| !is_write(it))
        .filter(|read| write.is_none_or(|it| read.ended_by(it.invoked).is_none()));
    let used =
        read.filter(|it| it.answered_by(report.now)).and_then(|it| UsedQuorums::of(report, it));
    let write = used.and_then(|used| begun().find(|it| it.id == used.write_id)).or(write);
    [read, write].map(|request| Some(Gathering::of(report, request?)))
}

/// Returns the read quorum and the write quorum of recent requests, or examples if there is no
/// recent write.
pub fn shown<'a>(
    context: &DrawContext<'_, Register>,
    operations: &'a [ClientOperation],
    gatherings: &[Option<Gathering<'a>>; 2],
) -> [Option<ShownQuorum<'a>>; 2] {
    let gathered =
        |it: &Gathering<'a>| ShownQuorum { members: it.members(), operation: Some(it.request) };
    let quorums = match gatherings {
        [None, None] => used(context, operations),
        _ => gatherings.each_ref().map(|it| it.as_ref().map(gathered)),
    };
    match quorums {
        [read, None] => {
            let [example_read, example_write] = example(context);
            [read.or(example_read), example_write]
        }
        used => used,
    }
}

/// Returns the quorum of the latest read, and the quorum of the last write that finished before
/// that read began. Without such a pair, it returns only the quorum of the latest write, or else
/// only that of the latest read.
fn used<'a>(
    context: &DrawContext<'_, Register>,
    operations: &'a [ClientOperation],
) -> [Option<ShownQuorum<'a>>; 2] {
    let now = context.run.playhead().now();
    let is_recent = |operation: &&ClientOperation| is_in_trail(context, operation);
    let answered = || {
        operations.iter().rev().take_while(is_recent).filter(|operation| operation.answered_by(now))
    };
    let writes = || answered().filter(|operation| matches!(operation.op, Op::Write(..)));
    let read = answered().find(|operation| matches!(operation.op, Op::Read(_)));
    let pair = read.and_then(|read| {
        let write = writes().find(|write| write.answered_by(read.invoked))?;
        Some([Some(quorum_of(context, read)?), Some(quorum_of(context, write)?)])
    });
    pair.unwrap_or_else(|| match writes().next().and_then(|write| quorum_of(context, write)) {
        None => [read.and_then(|read| quorum_of(context, read)), None],
        write => [None, write],
    })
}

/// Returns true if the run still keeps all messages of an operation.
fn is_in_trail(context: &DrawContext<'_, Register>, operation: &ClientOperation) -> bool {
    operation.invoked + context.run.trail().span() >= context.run.playhead().now()
}

/// Returns a read quorum and a write quorum with the smallest possible overlap.
fn example(context: &DrawContext<'_, Register>) -> [Option<ShownQuorum<'static>>; 2] {
    let settings = &context.params.values;
    let first = |count: u64| NodeSet::first(count as usize);
    let pair = if settings.system == QuorumKind::Counts {
        // The last R replicas and the first W overlap least.
        let read = first(settings.replicas)
            .minus(first(settings.replicas.saturating_sub(settings.read_quorum)));
        Some(QuorumPair { read, write: first(settings.write_quorum) })
    } else {
        context.params.texts.analysis().smallest_overlap
    };
    let shown = |members| Some(ShownQuorum { members, operation: None });
    pair.map_or([None; 2], |pair| [shown(pair.read), shown(pair.write)])
}

/// Returns the recorded quorum of an operation. For a read without one, it returns the coordinator
/// and the first replicas to answer, up to a full quorum.
fn quorum_of<'a>(
    context: &DrawContext<'_, Register>,
    operation: &'a ClientOperation,
) -> Option<ShownQuorum<'a>> {
    let (run, analysis) = (context.run, context.params.texts.analysis());
    let report = context.monitor.report(run, run.playhead().now());
    if let Some((_, members)) = replies::quorum(&report, operation) {
        return Some(ShownQuorum { members, operation: Some(operation) });
    }
    if !is_in_trail(context, operation) {
        return None;
    }
    let answers = run.trail().messages().filter(|message| match message.msg {
        WireMessage::Peer(PeerMessage::Answer { op, .. }) => op == operation.id,
        _ => false,
    });
    let mut answers = answers.filter(|message| message.lost.is_none());
    let mut members = NodeSet::default();
    members.insert(run.setup().colocated_with[operation.id.client.index()]);
    while !analysis.reads.is_quorum(members) {
        members.insert(answers.next()?.from);
    }
    Some(ShownQuorum { members, operation: Some(operation) })
}
