//! Decides the diagram's main result: the rank of the user's design.
//!
//! A design *beats* another if it is clearly better on one axis of the chart and at least tied on
//! the other. The *rivals* of the user's design are the measured designs that it competes with:
//! only the linearizable ones, if it is linearizable itself.

use super::designs::Designs;
use super::diagram::Frontier;
use super::measurement::{Coverage, Measurement};
use super::params::{Axis, Params};
use super::reason;
use super::trials::Period;
use figure::{Explanation, Headline, Outcome, OutcomeKind, Reason, Tone, VerdictStatus, sentences};
use i18n::tr;
use machine::Time;
use scene::chart::format_short;
use std::cell::Ref;
use store_kit::cluster::{ClusterAt, ClusterDiagram, ClusterReport};

/// The time at which the playhead rests.
const MOMENT: Time = Time::s(3);
/// The number of characters for which a result's sentence has room.
const SENTENCE_MAX: usize = 105;

/// The rank of the user's design among the measured designs.
#[derive(Clone, Copy)]
pub enum Finding<'a> {
    /// The user's design is not measured yet.
    Unmeasured,
    /// Random faults decide which designs look best.
    TooNoisy,
    /// Random faults make reads and writes fail in the user's design, and in this many others.
    TimedOut(usize),
    /// The runs lack the requests for the user's value on this axis.
    Missing(Axis),
    /// The second design beats the first, which is the user's.
    Behind(&'a Measurement, &'a Measurement),
    /// No design beats the user's so far, but some are not measured yet.
    Unbeaten,
    /// A request got no answer, so the user's value on this axis is only a lower bound.
    Unanswered(Axis),
    /// Another design has far better means, but the confidence intervals overlap.
    Undecided,
    /// None of this many rivals beats the user's design.
    OnFrontier(usize),
}

impl<'a> Finding<'a> {
    /// Ranks the user's design.
    pub fn of(params: &Params, designs: &'a Designs) -> Self {
        let axes = params.values.axes();
        let Some(user_design) = designs.user_design() else { return Self::Unmeasured };
        let rivals = || designs.rivals(axes, user_design.linearizable);
        if params.values.is_too_noisy() {
            timed_out_with(user_design, params, designs).map_or(Self::TooNoisy, Self::TimedOut)
        } else if let Some(axis) =
            axes.into_iter().find(|axis| user_design.value_or_bound(*axis).is_none())
        {
            Self::Missing(axis)
        } else if let Some(better) = designs.better(axes) {
            Self::Behind(user_design, better)
        } else if !designs.are_all_measured() {
            Self::Unbeaten
        } else if let Some(axis) = axes.into_iter().find(|axis| user_design.is_lower_bound(*axis)) {
            Self::Unanswered(axis)
        } else if rivals().any(|rival| rival.dominates_widely_on_means(user_design, axes)) {
            Self::Undecided
        } else {
            // The user's design is one of the rivals.
            Self::OnFrontier(rivals().count() - 1)
        }
    }
}

/// Returns the number of comparable designs that share the user's point at the timeout on both
/// axes, if most of them do.
fn timed_out_with(user_design: &Measurement, params: &Params, designs: &Designs) -> Option<usize> {
    let (axes, timeout) = (params.values.axes(), params.values.clients.timeout.as_ms_f64());
    let is_at_timeout = |design: &&Measurement| {
        axes.iter().all(|it| design.is_lower_bound(*it) && design.value(*it) >= 0.999 * timeout)
    };
    let comparable = || {
        designs
            .measured()
            .filter(|it| it.is_plottable(axes) && (it.linearizable || !user_design.linearizable))
    };
    let others = comparable().filter(is_at_timeout).count().saturating_sub(1);
    (is_at_timeout(&user_design) && 2 * others > comparable().count()).then_some(others)
}

/// Returns the values of the user's design on the two axes. Until that design is measured, its
/// latencies come from the main run.
pub fn user_values(
    params: &Params,
    designs: &Designs,
    report: &ClusterReport<'_>,
) -> [Option<f64>; 2] {
    let settings = &params.values;
    if let Some(user_design) = designs.user_design() {
        return settings.axes().map(|axis| user_design.value_or_bound(axis));
    }
    if !settings.axes().into_iter().all(Axis::is_latency) {
        return [None; 2];
    }
    let history = report.history();
    let users = params.texts.sites().clients.len();
    // The main run may not be computed to its end yet.
    let until = history.ops().last().map_or(Time::ZERO, |last| last.invoked);
    let period = Period { ops: history.ops(), until, users, timeout: settings.clients.timeout };
    settings.axes().map(|axis| {
        let (slowest, coverage) = period.slowest(axis == Axis::Write);
        (coverage == Coverage::Complete).then_some(slowest)
    })
}

/// The source of a finding, which borrows from the designs.
pub struct FrontierOutcome<'a> {
    /// The main run.
    pub at: ClusterAt<'a, Frontier>,
    /// The designs.
    pub designs: Ref<'a, Designs>,
}

impl FrontierOutcome<'_> {
    fn finding(&self) -> Finding<'_> {
        Finding::of(self.at.params, &self.designs)
    }

    /// Reports a violation in the main run, whose interventions and partition the rank ignores.
    fn violation(&self) -> Option<String> {
        let ClusterAt { params, report, .. } = &self.at;
        let mut promised = [report.linearizability(), report.durability()].into_iter();
        let broken = promised
            .find(|it| it.status == VerdictStatus::Violated && Frontier::promises(params, it.id));
        if let Some(broken) = broken {
            return Some(tr!(
                "A check of this run has failed ({verdict}).",
                verdict = broken.label
            ));
        }
        let is_known = matches!(self.finding(), Finding::TimedOut(_) | Finding::Unanswered(_));
        (!is_known && report.availability().status == VerdictStatus::Violated)
            .then(|| tr!("This run also violates availability.").to_owned())
    }

    /// Returns the result without the violations of the main run.
    fn rank_headline(&self) -> Headline {
        let (params, designs) = (self.at.params, &*self.designs);
        if let Some(result) = self.finding().headline(params, designs) {
            return result;
        }
        // The rank is still open. Until then, the headline reports one value of the user's design,
        // preferably that on the vertical axis.
        let is_exact =
            |axis| designs.user_design().is_none_or(|design| !design.is_lower_bound(axis));
        let values =
            params.values.axes().into_iter().zip(user_values(params, designs, &self.at.report));
        let mut values =
            values.filter_map(|(axis, value)| Some((axis, value.filter(|_| is_exact(axis))?)));
        let others = designs.count() - 1;
        let sentence = match values.next_back() {
            Some((axis, value)) => {
                let (measure, value, unit) = (axis.label(), format_short(value), axis.unit());
                tr!("The {measure} of your design is {value} {unit}.")
            }
            None => tr!("Your design is being compared with one other."
                | "Your design is being compared with {count} others." % others),
        };
        let percent = designs.progress().unwrap_or(100);
        Headline::new(Tone::Waiting, tr!("Measuring: {percent} %"), sentence)
    }
}

impl Outcome for FrontierOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.finding())
    }

    fn headline(&self) -> Headline {
        let rank = self.rank_headline();
        let Some(violation) = self.violation() else { return rank };
        // The title states the rank, so its sentence can give way.
        let both = sentences(&rank.sentence, &violation);
        let sentence = if both.chars().count() <= SENTENCE_MAX { both } else { violation };
        Headline { sentence, ..rank }
    }

    fn moment(&self) -> Option<Time> {
        Some(MOMENT.min(self.at.params.values.length))
    }

    fn reason(&self) -> Option<Reason> {
        reason::reason(self.at.params, &self.designs, self.finding())
    }

    fn explanation(&self) -> Option<Explanation> {
        self.finding().explanation(self.at.params, &self.designs)
    }

    fn caption(&self) -> String {
        let result =
            || sentences(tr!("Each dot is a database design."), &self.rank_headline().sentence);
        self.explanation().map_or_else(result, |it| it.cause)
    }
}
