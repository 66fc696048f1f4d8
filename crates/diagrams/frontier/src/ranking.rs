//! Words the rank of the user's design as the verdict, the result and the explanation.

use super::designs::Designs;
use super::diagram::ON_FRONTIER;
use super::finding::Finding;
use super::measurement::Measurement;
use super::params::{Axis, Params};
use figure::{Cure, Explanation, Headline, Tone, Verdict, VerdictStatus};
use i18n::{tr, translate};
use machine::{Ratio, Time};
use scene::chart::format_short;
use scene::number::duration;

/// The largest number of runs per design, which the [`Cure`] for an undecided rank selects.
const RUNS_MAX: u64 = 9;
/// The largest number of round trips that a request needs without faults or conflicts.
const ROUND_TRIPS_MAX: u64 = 4;

impl Finding<'_> {
    /// Returns the result's title, the verdict's label and the sentence for a design that the runs
    /// cannot rank.
    fn unranked_reason(self, params: &Params) -> Option<([&'static str; 2], String)> {
        let (runs, noisy) =
            (params.values.runs, [tr!("Too noisy to rank"), tr!("too noisy to rank")]);
        Some(match self {
            Self::TooNoisy => (
                noisy,
                tr!("With random faults, luck decides which design looks best in {count} run."
                    | "With random faults, luck decides which design looks best in {count} runs."
                        % runs),
            ),
            Self::TimedOut(others) => (
                [tr!("Too slow to rank"), tr!("too slow to rank")],
                tr!("Reads and writes fail in your design and in {count} other."
                    | "Reads and writes fail in your design and in {count} others." % others),
            ),
            Self::Undecided => (
                noisy,
                tr!("Another design looks better, but in {count} run the difference could be \
                     chance."
                    | "Another design looks better, but in {count} runs the difference could be \
                       chance."
                        % runs),
            ),
            Self::Missing(axis) => (
                [tr!("Too few data to rank"), tr!("too few data to rank")],
                tr!(
                    "In {count} run, too few requests finished to measure your {measure}."
                        | "In {count} runs, too few requests finished to measure your {measure}."
                            % runs,
                    measure = axis.label()
                ),
            ),
            Self::Unanswered(axis) => (
                [tr!("Too slow to rank"), tr!("too slow to rank")],
                tr!(
                    "Your {measure} is unknown, because a request failed or did not finish.",
                    measure = axis.label()
                ),
            ),
            Self::Unmeasured | Self::Behind(..) | Self::Unbeaten | Self::OnFrontier(_) => {
                return None;
            }
        })
    }

    /// Returns the verdict on whether the user's design is on the frontier.
    pub fn verdict(self, params: &Params, designs: &Designs) -> Verdict {
        let (id, holds_label) = ON_FRONTIER;
        let verdict =
            |label: &str, status, explanation: String| Verdict::new(id, label, status, explanation);
        if let Some(([_, label], explanation)) = self.unranked_reason(params) {
            return verdict(label, VerdictStatus::Unknown, explanation);
        }
        let unbeaten = || {
            let count = designs.measured().count();
            if designs.user_design().is_some_and(|design| design.linearizable) {
                tr!("Designs measured: {count}. No linearizable design among them is clearly \
                     better on one axis and at least tied on the other.")
            } else {
                tr!("Designs measured: {count}. None of them is clearly better on one axis and at \
                     least tied on the other.")
            }
        };
        match self {
            Self::Behind(_, better) => {
                let description = better.plan.description(&params.texts.sites().matrix);
                let explanation =
                    tr!("Another design is better on one axis and at least tied on the other: \
                     {description}.");
                verdict(tr!("behind the frontier"), VerdictStatus::Violated, explanation)
            }
            Self::OnFrontier(_) => {
                verdict(translate(holds_label), VerdictStatus::Holds, unbeaten())
            }
            Self::Unbeaten => verdict(tr!("unbeaten so far"), VerdictStatus::Unknown, unbeaten()),
            // Only `Unmeasured` is left, because the other ranks have an `unranked_reason`.
            _ => {
                let explanation = tr!("Your design is being measured.").to_owned();
                verdict(tr!("frontier: being measured"), VerdictStatus::Unknown, explanation)
            }
        }
    }

    /// Returns the result, or `None` while it depends on designs that are not measured yet.
    pub fn headline(self, params: &Params, designs: &Designs) -> Option<Headline> {
        let (tone, (title, sentence)) = match self {
            Self::Behind(user_design, better) => (
                Tone::Violated,
                (
                    tr!("Behind the frontier"),
                    describe_gain(user_design, better, params.values.axes()),
                ),
            ),
            Self::OnFrontier(count) => {
                let sentence = match designs.user_design()?.linearizable {
                    true => tr!(
                        "The only other linearizable design does not clearly beat yours. Equal \
                         designs share a dot."
                            | "None of the {count} other linearizable designs clearly beats yours. \
                               Equal designs share a dot."
                                % count
                    ),
                    false => {
                        tr!("The only other design does not clearly beat yours, but yours is not \
                         linearizable."
                            | "None of the {count} other designs clearly beats yours, but yours is \
                               not linearizable."
                                % count)
                    }
                };
                (Tone::Holds, (tr!("On the frontier"), sentence))
            }
            _ => {
                let ([title, _], sentence) = self.unranked_reason(params)?;
                (Tone::Measured, (title, sentence))
            }
        };
        Some(Headline::new(tone, title, sentence).explained_by(ON_FRONTIER.0))
    }

    /// Returns the reason why the design has no rank, has only a lower bound for its latency, or is
    /// beaten by a design that is not linearizable. A [`Cure`] offers settings that remove the
    /// cause.
    pub fn explanation(self, params: &Params, designs: &Designs) -> Option<Explanation> {
        let (settings, user_design) = (&params.values, designs.user_design()?);
        let sites = params.texts.sites();
        let round_trip = sites.diameter().max(sites.max_client_delay() * 2);
        let with_cure = |cause, label, changes| {
            Some(Explanation { cause, cure: Some(Cure { label, settings: changes }) })
        };
        match self {
            Self::TooNoisy | Self::TimedOut(_) => {
                let timeout = duration(settings.clients.timeout.as_us());
                let cause = if matches!(self, Self::TimedOut(_)) {
                    tr!("Random faults make requests fail in most designs. A failure counts as \
                         the timeout of {timeout}, so those designs share one point with yours.")
                } else if settings.network.loss > Ratio::ZERO {
                    tr!("One lost message can make a request wait for the whole timeout of \
                         {timeout}, even in the best design.")
                } else {
                    tr!("One crash can make a request wait for the whole timeout of {timeout}, \
                         even in the best design.")
                };
                let changes = vec![("loss", "0%".to_owned()), ("crash", "0".to_owned())];
                with_cure(cause, tr!("Remove the random faults"), changes)
            }
            // A request that fails on a fast network has another cause.
            _ if settings.axes().into_iter().any(|axis| user_design.is_lower_bound(axis))
                && round_trip * ROUND_TRIPS_MAX >= settings.clients.timeout =>
            {
                let cause = tr!(
                    "The longest direct round trip takes {trip}, and a request can need several. \
                     Clients wait only {timeout}.",
                    trip = duration(round_trip.as_us()),
                    timeout = duration(settings.clients.timeout.as_us())
                );
                let longer = (round_trip * 6).max(settings.clients.timeout * 2).min(Time::s(60));
                let changes = vec![("timeout", format!("{}s", longer.as_us().div_ceil(1_000_000)))];
                with_cure(cause, tr!("Raise the request timeout"), changes)
            }
            Self::Behind(_, better) if !better.linearizable => {
                let cause = tr!(
                    "Your store is not linearizable, so it competes with all designs. \
                             Green dots are not linearizable either, and can beat the yellow line."
                );
                Some(Explanation { cause: cause.to_owned(), cure: None })
            }
            Self::Undecided if settings.runs < RUNS_MAX => {
                let cause = tr!("The results vary so much between runs that the two designs' \
                             confidence intervals overlap.");
                with_cure(
                    cause.to_owned(),
                    tr!("Use more runs"),
                    vec![("runs", RUNS_MAX.to_string())],
                )
            }
            _ => None,
        }
    }
}

/// Describes the larger of the two improvements from `user_design` to `better`.
fn describe_gain(user_design: &Measurement, better: &Measurement, axes: [Axis; 2]) -> String {
    let gain =
        |axis| (user_design.value(axis) - better.value(axis)) / user_design.value(axis).max(1e-3);
    let [x, y] = axes;
    let axis = if gain(y) > gain(x) { y } else { x };
    let [from, to] = [user_design, better].map(|design| format_short(design.value(axis)));
    let (measure, unit) = (axis.label(), axis.unit());
    match user_design.is_lower_bound(axis) {
        true => tr!("A better design reduces the {measure} from at least {from} to {to} {unit}."),
        false => tr!("A better design reduces the {measure} from {from} to {to} {unit}."),
    }
}
