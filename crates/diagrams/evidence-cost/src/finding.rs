//! Decides how the selected lifetime compares with the cheapest, and puts that into words.

use super::costs::{self, Cost, Costs, dollars};
use super::params::Params;
use super::{reason, suspicions};
use figure::curves::Unit;
use figure::{Cure, Explanation, Headline, Outcome, OutcomeKind, Reason, Tone, sentences};
use i18n::tr;
use machine::{Ratio, Time};
use scene::number::duration;

/// The largest number of renewals per lifetime.
const RENEWALS_MAX: u64 = 7;
/// The longest lifetime that a link can set, in seconds.
const LINK_LIFETIME_MAX: f64 = 600.0;

/// The assessment of the selected lifetime. A `total` is its yearly cost in dollars.
#[derive(Clone, Copy)]
enum Finding {
    /// The timeout can expire before a reply arrives.
    Unusable,
    /// The network loses every message.
    NoMessages,
    /// The run never recovered from its crash.
    Undetected,
    /// A live node is suspected for so large a share of the time that the cost is no guide.
    Suspected { total: f64, share: f64 },
    /// Message loss causes most of the cost, and the cheapest lifetime still costs `lowest`.
    Lossy { total: f64, lowest: f64 },
    /// The lifetime has a cost, and the cheapest one lasts `cheapest` seconds.
    Priced { total: f64, cheapest: Option<(f64, Fit)> },
}

impl Finding {
    /// Assesses a lifetime that costs `total`. The lifetime is the lesser cause if its best choice
    /// saves less than half of the cost, whereas a network without loss saves two thirds.
    fn of_price(params: &Params, costs: &Costs, total: f64) -> Self {
        let Some((seconds, best)) = costs.cheapest(params, params.kind) else {
            return Self::Priced { total, cheapest: None };
        };
        let lossless = costs.selected(params).total(&without_loss(params));
        if let Some(lowest) = best.total(params).filter(|it| *it > total / 2.0)
            && lossless.is_some_and(|it| it < total / 3.0)
        {
            return Self::Lossy { total, lowest: lowest.min(total) };
        }
        let fit = match seconds < params.lifetime.as_s_f64() {
            _ if costs.is_near_cheapest(params) => Fit::Near,
            true => Fit::TooLong,
            false => Fit::TooShort,
        };
        Self::Priced { total, cheapest: Some((seconds, fit)) }
    }

    /// Returns the yearly cost of the selected lifetime, if it has one.
    fn total(self) -> Option<f64> {
        match self {
            Self::Suspected { total, .. }
            | Self::Lossy { total, .. }
            | Self::Priced { total, .. } => Some(total),
            Self::Unusable | Self::NoMessages | Self::Undetected => None,
        }
    }
}

fn without_loss(params: &Params) -> Params {
    let mut lossless = params.clone();
    lossless.network.loss = Ratio::ZERO;
    lossless
}

/// The position of the selected lifetime relative to the cheapest.
#[derive(Clone, Copy)]
enum Fit {
    TooShort,
    Near,
    TooLong,
}

/// A finding, with the measurements that it refers to.
pub struct CostOutcome<'a> {
    params: &'a Params,
    costs: &'a Costs,
    finding: Finding,
}

impl<'a> CostOutcome<'a> {
    /// Decides the finding, which is the same at every time of the run.
    pub fn of(params: &'a Params, costs: &'a Costs) -> Self {
        let selected = costs.selected(params);
        let finding = match selected.total(params) {
            _ if !selected.usable => Finding::Unusable,
            _ if params.network.loss == Ratio::ONE => Finding::NoMessages,
            None => Finding::Undetected,
            Some(total) => match suspicions::excessive_share(params) {
                Some(share) => Finding::Suspected { total, share },
                None => Finding::of_price(params, costs, total),
            },
        };
        Self { params, costs, finding }
    }

    /// Returns the yearly cost of the false suspicions, if it is at least a quarter of the total.
    fn large_suspicion_cost(&self) -> Option<f64> {
        let cost = self.costs.selected(self.params).suspicion_cost(self.params);
        (cost >= self.finding.total()? / 4.0).then_some(cost)
    }

    /// Returns the label of the selected point in the chart.
    pub fn label(&self) -> String {
        match self.finding {
            Finding::Unusable => tr!("too short for this latency").to_owned(),
            Finding::NoMessages => tr!("no message arrives").to_owned(),
            Finding::Undetected => tr!("crash not detected").to_owned(),
            Finding::Suspected { share, .. } => {
                tr!("suspected {share} of the time", share = Unit::Percent.format(share * 100.0))
            }
            Finding::Lossy { total, .. } | Finding::Priced { total, .. } => {
                tr!("about {cost}", cost = dollars(total))
            }
        }
    }
}

impl Outcome for CostOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        let kind = OutcomeKind::of(&self.finding);
        match &self.finding {
            Finding::Priced { cheapest: Some((_, fit)), .. } => kind.and(fit),
            _ => kind,
        }
    }

    fn magnitude(&self) -> Option<f64> {
        self.finding.total()
    }

    fn headline(&self) -> Headline {
        let lifetime = reason::lifetime(self.params);
        let (title, plain, sentence) = match self.finding {
            Finding::Unusable => (
                tr!("Too short for this latency"),
                tr!("Replies come too late"),
                tr!("With a lifetime of {lifetime}, the timeout can expire before a reply \
                     arrives."),
            ),
            Finding::NoMessages => (
                tr!("No message arrives"),
                tr!("Every renewal is lost"),
                tr!("Every renewal is lost, so a live node is suspected all the time.").to_owned(),
            ),
            Finding::Undetected => (
                tr!("Crash not detected"),
                tr!("The clients still wait"),
                tr!("The run with a lifetime of {lifetime} never recovered from its crash."),
            ),
            Finding::Suspected { share, .. } => (
                tr!("Too many renewals are lost"),
                tr!("A live node seems dead"),
                tr!(
                    "A live node is suspected {share} of the time, whatever the lifetime.",
                    share = Unit::Percent.format(share * 100.0)
                ),
            ),
            Finding::Lossy { total, lowest } => {
                let [cost, lowest] = [total, lowest].map(dollars);
                let sentence =
                    tr!("A lifetime of {lifetime} costs about {cost} a year. Even the cheapest \
                     lifetime costs {lowest}.");
                return Headline::new(
                    Tone::Measured,
                    tr!("Message loss drives the cost"),
                    sentence,
                )
                .plainly(tr!("Lost renewals cost most"));
            }
            Finding::Priced { total, cheapest } => {
                let cost = tr!(
                    "A lifetime of {lifetime} costs about {cost} a year.",
                    cost = dollars(total)
                );
                let Some((seconds, fit)) = cheapest else {
                    return Headline::new(Tone::Measured, tr!("Yearly cost"), cost);
                };
                let (title, plain) = match fit {
                    Fit::TooShort => (tr!("Lifetime too short"), tr!("Renewals cost too much")),
                    Fit::Near => (tr!("Near the lowest cost"), tr!("Little is left to save")),
                    Fit::TooLong => (tr!("Lifetime too long"), tr!("Waiting costs too much")),
                };
                // The caption then explains the false suspicions.
                let plain = match self.large_suspicion_cost() {
                    Some(_) => tr!("False suspicions are costly"),
                    None => plain,
                };
                let seconds = costs::format_rounded(seconds);
                let cheapest = tr!("The cheapest lifetime is {seconds}\u{a0}s.");
                return Headline::new(Tone::Measured, title, sentences(&cost, &cheapest))
                    .plainly(plain);
            }
        };
        Headline::new(Tone::Violated, title, sentence).plainly(plain)
    }

    fn moment(&self) -> Option<Time> {
        Some(self.params.run_length())
    }

    fn reason(&self) -> Option<Reason> {
        reason::reason(self.params, self.costs)
    }

    /// Explains an unusable lifetime, or a cost of which false suspicions are a large part.
    fn explanation(&self) -> Option<Explanation> {
        let Self { params, costs, finding } = *self;
        let selected = costs.selected(params);
        if matches!(finding, Finding::Unusable) {
            let [allowed, trip] =
                super::runs::reply_times(params, params.kind)?.map(|it| duration(it.as_us()));
            let cause = tr!(
                "A lifetime of {lifetime} leaves only {allowed} for the reply to a renewal, but a \
                 round trip can take {trip}.",
                lifetime = duration(params.lifetime.as_us()),
            );
            return Some(Explanation { cause, cure: use_cheapest(params, costs) });
        }
        let (total, suspicion_cost) = (finding.total()?, self.large_suspicion_cost()?);
        if selected.suspicion_cost(&without_loss(params)) > suspicion_cost / 2.0 {
            let cause = tr!(
                "Message delays vary, so some renewals arrive too late. The resulting false \
                 suspicions cost {cost} a year.",
                cost = dollars(suspicion_cost),
            );
            let cure = use_cheapest(params, costs).filter(|_| !costs.is_near_cheapest(params));
            return Some(Explanation { cause, cure });
        }
        let cause = tr!(
            "At {loss} message loss, renewals fail and a live node is suspected. With their \
             downtime, these false suspicions cost {cost} a year.",
            loss = Unit::Percent.format(params.network.loss.as_f64() * 100.0),
            cost = dollars(suspicion_cost),
        );
        // More renewals are a cure only if they end nearly all of the false suspicions.
        let is_cure = |&renewals: &u64| {
            selected.suspicion_cost(&Params { renewals, ..params.clone() }) < suspicion_cost / 10.0
        };
        let (label, key, value) = match better_renewals(params, selected, total).filter(is_cure) {
            Some(renewals) => (tr!("Add renewals per lifetime"), "renewals", renewals.to_string()),
            None => (tr!("Remove the message loss"), "loss", "0%".to_owned()),
        };
        let cure = Some(Cure { label, settings: vec![(key, value)] });
        Some(Explanation { cause, cure })
    }

    fn caption(&self) -> String {
        let lifetime = reason::lifetime(self.params);
        match (self.explanation(), self.finding) {
            (Some(explanation), _) => explanation.cause,
            (None, Finding::Priced { cheapest: Some((_, fit)), .. }) => match fit {
                Fit::TooShort => {
                    tr!("A lifetime of {lifetime} needs frequent renewals. The cheapest \
                         lifetime saves more on messages (blue) than it adds in downtime (red).")
                }
                Fit::Near => {
                    tr!("At these prices, {lifetime} is close to the cheapest lifetime. Shorter \
                         lifetimes cost more messages (blue), and longer ones more downtime \
                         (red).")
                }
                Fit::TooLong => {
                    let wait =
                        self.costs.selected(self.params).downtime_text().replace(' ', "\u{a0}");
                    tr!("After a crash, clients wait {wait} on average. The cheapest \
                         lifetime saves more downtime (red) than it costs in messages (blue).")
                }
            },
            _ => self.headline().sentence,
        }
    }
}

/// Offers the cheapest lifetime, if a link can set it.
fn use_cheapest(params: &Params, costs: &Costs) -> Option<Cure> {
    let (_, Cost { lifetime, .. }) = costs.cheapest(params, params.kind)?;
    (lifetime.as_s_f64() <= LINK_LIFETIME_MAX).then(|| Cure {
        label: tr!("Use the cheapest lifetime"),
        settings: vec![("life", format!("{}ms", lifetime.as_us() / 1_000))],
    })
}

/// Returns the number of renewals per lifetime that would cost least, if it saves a tenth or more.
fn better_renewals(params: &Params, selected: Cost, total: f64) -> Option<u64> {
    let estimate = |renewals: u64| {
        let changed = Params { renewals, ..params.clone() };
        let rate = selected.rate * renewals as f64 / params.renewals as f64;
        // A crash comes half an interval after a renewal, so more frequent renewals add at most
        // half of the current interval to the downtime.
        let downtime =
            selected.downtime.map(|downtime| downtime + params.lifetime / (params.renewals * 2));
        let usable = super::runs::is_usable(&changed, selected.kind);
        Some((renewals, Cost { rate, downtime, usable, ..selected }.total(&changed)?))
    };
    let estimates = (params.renewals + 1..=RENEWALS_MAX).filter_map(estimate);
    let (renewals, lowest_total) = estimates.min_by(|(_, a), (_, b)| a.total_cmp(b))?;
    (lowest_total < total * 0.9).then_some(renewals)
}
