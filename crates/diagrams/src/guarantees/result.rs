//! Measures each guarantee in the run, and summarizes the run in a headline.

use super::compose::{Composition, Graph};
use super::diagram::{CEILING, COMPOSED, Guarantees, OWN_WRITES, answered, by, first_violation};
use super::lattice::{Axis, FRESH, LINEARIZABLE, within};
use super::stages::offered_axes;
use crate::kit::cluster::ClusterReport;
use figure::{Headline, Tone, Verdict, VerdictStatus};
use machine::Time;
use scene::number;

/// The clients' observations about one guarantee, up to the playhead.
pub struct Measurement {
    /// A short phrase, such as `160 ms stale`.
    pub text: String,
    /// True if the clients got less than the stores offer.
    pub violated: bool,
}

/// Returns the greatest staleness of a read in microseconds, if any read was stale.
fn staleness(report: &ClusterReport<'_>) -> Option<u64> {
    let reads = report.operations().iter().filter(|it| it.answered_by(report.now));
    reads.filter_map(|it| Some(it.stale?.behind.as_us())).max()
}

/// Measures one guarantee.
pub fn measure(
    diagram: &Guarantees,
    whole: &Composition,
    report: &ClusterReport<'_>,
    axis: Axis,
) -> Measurement {
    let (below, (served, ended)) = (diagram.below(axis, report.now).is_some(), answered(report));
    let needs_read = !matches!(axis, Axis::Idempotence | Axis::Auth | Axis::Availability);
    let linearizable = axis == Axis::Order && whole.offered[axis] == LINEARIZABLE;
    let not_linearizable = report.linearizability_violation();
    let (text, violated) = match (axis, staleness(report)) {
        (Axis::Availability, _) if ended > 0 => {
            let text = match ended - served {
                0 => format!("{served} of {ended} requests answered"),
                failed => format!("{failed} of {ended} requests failed"),
            };
            return Measurement { text, violated: served < ended };
        }
        (Axis::Recency, Some(age)) => {
            let text = format!("{} stale", number::duration(age));
            return Measurement { text, violated: within(Time::us(age)) < whole.offered[axis] };
        }
        _ if linearizable && not_linearizable.is_some_and(|it| it.turned_at <= report.now) => {
            ("not linearizable", true)
        }
        _ if below => ("violated", true),
        _ if served == 0 || (needs_read && !report.has_answered_read()) => {
            ("not tested yet", false)
        }
        (Axis::Recency, None) => ("no stale read", false),
        _ if diagram.findings.is_none() => ("being checked", false),
        _ if whole.ceiling[axis] != whole.offered[axis] && !linearizable => ("not checked", false),
        _ => ("no violation", false),
    };
    Measurement { text: text.to_owned(), violated }
}

/// Returns the main result: the most serious loss that the run has shown.
pub fn headline(
    diagram: &Guarantees,
    (graph, whole): (&Graph, &Composition),
    report: &ClusterReport<'_>,
    verdicts: &[Verdict],
) -> Headline {
    let Some(findings) = &diagram.findings else {
        return Headline::new(
            Tone::Waiting,
            "No result yet",
            "The history is still being checked.",
        );
    };
    let (now, (served, ended)) = (report.now, answered(report));
    let stale = staleness(report).map(number::duration);
    for (claim, violations, title, subject) in [
        (COMPOSED, &findings.composed, "Composed guarantee violated", "The rules predict"),
        (CEILING, &findings.ceiling, "Weaker than any one service", "Every service offers"),
    ] {
        let Some((axis, found)) = first_violation(violations, now) else { continue };
        let bound = axis.text(whole.ceiling[axis]);
        let sentence = match (axis, &stale) {
            (Axis::Recency, Some(age)) if claim == CEILING && whole.ceiling[axis] < FRESH => {
                format!(
                    "A read was {age} stale, although no service alone allows more than {bound}."
                )
            }
            (Axis::Availability, _) if claim == CEILING => {
                format!(
                    "The weakest service is {bound} available, but {} of {ended} requests failed.",
                    ended - served
                )
            }
            _ => format!(
                "{subject} a guarantee of {}, but the chain violated it at {} s.",
                axis.label(),
                number::seconds(found.turned_at.as_us(), 2)
            ),
        };
        return Headline::new(Tone::Violated, title, sentence).explained_by(claim.0);
    }
    if !report.has_answered_read() {
        let sentence = "No read has returned a value yet.";
        return Headline::new(Tone::Waiting, "Waiting for a read", sentence)
            .explained_by(COMPOSED.0);
    }
    let axes = offered_axes(graph, whole);
    let is_kept = |axis: &&Axis| axis.at_most(whole.offered[**axis], whole.vector[**axis]);
    let (kept, all) = (axes.iter().filter(is_kept).count(), axes.len());
    let mut sentence = match &stale {
        Some(age) => format!("A client read a value that had been overwritten {age} earlier."),
        None => format!("No read was stale, and {served} of {ended} requests were answered."),
    };
    if kept == all {
        let title = format!("All {all} guarantees survive");
        return Headline::new(Tone::Holds, title, sentence).explained_by(COMPOSED.0);
    }
    let is_violated =
        |it: &Verdict| it.id == "linearizable" && it.standing == VerdictStatus::Violated;
    let (tone, verdict) = if by(&findings.own_writes, now).is_some() {
        sentence = stale.map_or(sentence, |age| {
            format!("A client missed its own write, and reads were up to {age} stale.")
        });
        (Tone::Violated, OWN_WRITES.0)
    } else if whole.offered[Axis::Order] == LINEARIZABLE && verdicts.iter().any(is_violated) {
        (Tone::Violated, "linearizable")
    } else {
        (Tone::Measured, COMPOSED.0)
    };
    let title = format!("{kept} of {all} guarantees survive{}", if kept == 1 { "s" } else { "" });
    Headline::new(tone, title, sentence).explained_by(verdict)
}
