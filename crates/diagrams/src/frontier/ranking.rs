//! The rank of the user's design, with the verdict, the result and the explanation that report it.

use super::designs::Designs;
use super::diagram::FOUND;
use super::measurement::Measurement;
use super::params::{Axis, Params};
use figure::{Cure, Explanation, Headline, Tone, Verdict, VerdictStatus};
use machine::{Ratio, Time};
use scene::chart::format_short;
use scene::number::duration;

/// The number of runs that a cure asks for, which is the largest that a design can have.
const MANY_RUNS: u64 = 9;

/// The rank of the user's design among the measured designs.
#[derive(Clone, Copy)]
pub enum Rank<'a> {
    /// The user's design is not measured yet.
    Unmeasured,
    /// Random faults decide which designs look best.
    LeftToChance,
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

impl<'a> Rank<'a> {
    /// Ranks the user's design.
    pub fn of(params: &Params, designs: &'a Designs) -> Self {
        let axes = params.set.axes();
        let Some(own) = designs.own() else { return Self::Unmeasured };
        let rivals = || designs.rivals(axes, own.linearizable);
        if params.set.is_left_to_chance() {
            Self::LeftToChance
        } else if let Some(axis) = axes.into_iter().find(|axis| own.at_least(*axis).is_none()) {
            Self::Missing(axis)
        } else if let Some(better) = designs.better(axes) {
            Self::Behind(own, better)
        } else if designs.progress().is_some() {
            Self::Unbeaten
        } else if let Some(axis) = axes.into_iter().find(|axis| own.is_lower_bound(*axis)) {
            Self::Unanswered(axis)
        } else if rivals().any(|rival| rival.looks_better(own, axes)) {
            Self::Undecided
        } else {
            Self::OnFrontier(rivals().count() - 1)
        }
    }

    /// Returns the title and the sentence for a design that the runs cannot rank.
    fn obstacle(self, params: &Params) -> Option<(&'static str, String)> {
        let runs = match params.set.runs {
            1 => "1 run".to_owned(),
            count => format!("{count} runs"),
        };
        Some(match self {
            Self::LeftToChance => (
                "Too noisy to rank",
                format!("With random faults, luck decides which design looks best in {runs}."),
            ),
            Self::Undecided => (
                "Too noisy to rank",
                format!(
                    "Another design looks better, but in {runs} the difference could be chance."
                ),
            ),
            Self::Missing(axis) => (
                "Too few data to rank",
                format!("In {runs}, too few requests finished to measure your {}.", axis.label()),
            ),
            Self::Unanswered(axis) => (
                "Too slow to rank",
                format!(
                    "Your {} is unknown, because a request got no answer within {}.",
                    axis.label(),
                    duration(params.set.clients.timeout.as_us())
                ),
            ),
            Self::Unmeasured | Self::Behind(..) | Self::Unbeaten | Self::OnFrontier(_) => {
                return None;
            }
        })
    }

    /// Returns the verdict on whether the user's design is on the frontier.
    pub fn verdict(self, params: &Params, designs: &Designs) -> Verdict {
        let verdict =
            |label: &str, standing, why: String| Verdict::new(FOUND.0, label, standing, why);
        if let Some((title, why)) = self.obstacle(params) {
            return verdict(&title.to_lowercase(), VerdictStatus::Unknown, why);
        }
        let unbeaten = |so_far: &str| {
            let is_linearizable = designs.own().is_some_and(|own| own.linearizable);
            let none = if is_linearizable { "no linearizable design" } else { "none" };
            format!(
                "Of the {} designs measured{so_far}, {none} is clearly better on one axis and at \
                 least tied on the other.",
                designs.measured().count()
            )
        };
        match self {
            Self::Behind(_, better) => {
                let what = better.plan.in_words(&params.told.sites().matrix);
                let why = format!(
                    "Another design is better on one axis and at least tied on the other: {what}."
                );
                verdict("behind the frontier", VerdictStatus::Violated, why)
            }
            Self::OnFrontier(_) => verdict(FOUND.1, VerdictStatus::Holds, unbeaten("")),
            Self::Unbeaten => {
                verdict("unbeaten so far", VerdictStatus::Unknown, unbeaten(" so far"))
            }
            _ => {
                let why = "Your design is being measured.".to_owned();
                verdict("frontier: being measured", VerdictStatus::Unknown, why)
            }
        }
    }

    /// Returns the result, or `None` while it depends on designs that are not measured yet.
    pub fn headline(self, params: &Params, designs: &Designs) -> Option<Headline> {
        let (tone, (title, sentence)) = match self {
            Self::Behind(own, better) => {
                (Tone::Violated, ("Behind the frontier", gain(own, better, params.set.axes())))
            }
            Self::OnFrontier(count) => {
                let sentence = match designs.own()?.linearizable {
                    true => format!(
                        "None of the {count} other linearizable designs clearly beats yours. Equal designs share a dot."
                    ),
                    false => format!(
                        "None of the {count} other designs clearly beats yours, but yours is not linearizable."
                    ),
                };
                (Tone::Holds, ("On the frontier", sentence))
            }
            _ => (Tone::Measured, self.obstacle(params)?),
        };
        Some(Headline::new(tone, title, sentence).explained_by(FOUND.0))
    }

    /// Returns the reason why the design has no rank, or only a lower bound for its latency.
    pub fn explanation(self, params: &Params, designs: &Designs) -> Option<Explanation> {
        let (set, own) = (&params.set, designs.own()?);
        let explained = |cause, label, settings| {
            Some(Explanation { cause, cure: Some(Cure { label, settings }) })
        };
        match self {
            Self::LeftToChance => {
                let fault = if set.network.loss > Ratio::ZERO { "lost message" } else { "crash" };
                let cause = format!(
                    "One {fault} can make a request wait for the whole timeout of {}, even in the best design.",
                    duration(set.clients.timeout.as_us())
                );
                let settings = vec![("loss", "0%".to_owned()), ("crash", "0".to_owned())];
                explained(cause, "Remove the random faults", settings)
            }
            _ if set.axes().into_iter().any(|axis| own.is_lower_bound(axis)) => {
                let sites = params.told.sites();
                let round_trip = sites.diameter().max(sites.max_client_delay() * 2);
                let cause = format!(
                    "The longest round trip takes {}, and a request can need several. Clients wait only {}.",
                    duration(round_trip.as_us()),
                    duration(set.clients.timeout.as_us())
                );
                let longer = (round_trip * 6).max(set.clients.timeout * 2).min(Time::s(60));
                let settings =
                    vec![("timeout", format!("{}s", longer.as_us().div_ceil(1_000_000)))];
                explained(cause, "Raise the request timeout", settings)
            }
            Self::Behind(_, better) if !better.linearizable => {
                let cause = "Your store is not linearizable, so it competes with all designs. \
                             Limits for linearizable stores do not bind the better one.";
                Some(Explanation { cause: cause.to_owned(), cure: None })
            }
            Self::Undecided if set.runs < MANY_RUNS => {
                let cause = "The results vary so much between runs that the two designs' \
                             confidence intervals overlap.";
                explained(cause.to_owned(), "Use more runs", vec![("runs", MANY_RUNS.to_string())])
            }
            _ => None,
        }
    }
}

/// Describes the larger of the two improvements from `own` to `better`.
fn gain(own: &Measurement, better: &Measurement, axes: [Axis; 2]) -> String {
    let gain = |axis| (own.value(axis) - better.value(axis)) / own.value(axis).max(1e-3);
    let axis = axes[usize::from(gain(axes[1]) > gain(axes[0]))];
    let [from, to] = [own, better].map(|one| format_short(one.value(axis)));
    let (label, unit) = (axis.label(), axis.unit());
    let over = if own.is_lower_bound(axis) { "at least " } else { "" };
    format!("A better design reduces the {label} from {over}{from} to {to} {unit}.")
}
