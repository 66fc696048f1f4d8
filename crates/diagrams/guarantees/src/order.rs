//! Answers "Why?" about a violation of sequential consistency or of serializability.
//!
//! Both guarantees allow stale reads. They require one order of all requests that explains every
//! result. The checker's *witness* is a set of requests that has no such order.

use super::compose::TRANSACTION_OPS;
use super::lattice::Axis;
use super::target::ChainTarget;
use figure::{Fact, FactKind, Reason, RunTarget, sentences};
use i18n::tr;
use protocols::store::client::{Op, Outcome};
use store_kit::cluster::text::{self, assignment};
use store_kit::cluster::{ClusterReport, PropertyViolation};

/// The largest number of pairs of requests that an answer describes.
const PAIRS_MAX: usize = 3;

/// Returns the reason for a violation of the order or of the visibility.
pub fn reason(axis: Axis, violation: &PropertyViolation, report: &ClusterReport<'_>) -> Reason {
    let id = |op: usize| report.operations()[op].id;
    let mut witness: Vec<usize> = violation.ops.iter().map(|op| *op as usize).collect();
    machine::sort_by_key(&mut witness, |op| (id(*op).client, *op));
    witness.dedup();
    let pairs =
        witness.windows(2).filter_map(|pair| describe_pair(axis, [pair[0], pair[1]], report));
    let pairs = Some(pairs.collect::<Vec<_>>()).filter(|pairs| pairs.len() <= PAIRS_MAX);
    let conclusion = tr!(
        "This guarantee allows stale reads, but no single order of the requests explains all the \
         results."
    );
    let text =
        pairs.iter().flatten().rfold(conclusion.to_owned(), |rest, pair| sentences(pair, &rest));
    let name = |op: &usize| format!("{}:{}", report.names.name(id(*op).client), id(*op).number);
    let fact = Fact::new(FactKind::NoSingleOrder).with("axis", axis.name());
    let fact = fact.with("operations", witness.iter().map(name).collect::<Vec<_>>().join(","));
    let mut targets = vec![ChainTarget::Row(axis as u8).into()];
    targets.extend(witness.iter().map(|op| scene::Target::from(RunTarget::Operation(*op))));
    Reason::new("no-single-order", text, targets).stating(fact).rests_on(violation.violated_at)
}

/// Describes two requests if the guarantee ties them together: those of one client for the order,
/// and the reads of one transaction for the visibility.
fn describe_pair(axis: Axis, pair: [usize; 2], report: &ClusterReport<'_>) -> Option<String> {
    let [earlier, later] = pair.map(|op| &report.operations()[op]);
    if earlier.id.client != later.id.client {
        return None;
    }
    let [first, second] = [earlier, later].map(|request| match (request.op, request.outcome) {
        (Op::Write(key, value), _) | (Op::Read(key), Some(Outcome::Read(value, _))) => {
            Some(assignment(key, value))
        }
        _ => None,
    });
    let (client, first, second) = (report.name(earlier.id.client), first?, second?);
    let [from, to] = [earlier, later].map(|request| (request.id.number - 1) / TRANSACTION_OPS);
    let key = text::key(later.op.key());
    let empty = text::empty();
    Some(match (axis, earlier.op, later.op) {
        (Axis::Visibility, Op::Read(_), Op::Read(_)) if from == to => {
            match text::found_empty(later) {
                true => tr!("In one transaction, {client} read {first} and found {key} {empty}."),
                false => tr!("{client} read {first} and {second} in one transaction."),
            }
        }
        (Axis::Visibility, ..) => return None,
        (_, Op::Read(_), _) if text::found_empty(later) && !text::found_empty(earlier) => {
            tr!("{client} read {first}, and then found {key} {empty}.")
        }
        (_, Op::Write(..), _) if text::found_empty(later) => {
            tr!("{client} wrote {first}, and then found {key} {empty}.")
        }
        (_, Op::Read(_), Op::Read(_)) => tr!("{client} read {first}, and then read {second}."),
        (_, Op::Read(_), Op::Write(..)) => tr!("{client} read {first}, and then wrote {second}."),
        (_, Op::Write(..), Op::Read(_)) => tr!("{client} wrote {first}, and then read {second}."),
        (_, Op::Write(..), Op::Write(..)) => {
            tr!("{client} wrote {first}, and then wrote {second}.")
        }
    })
}
