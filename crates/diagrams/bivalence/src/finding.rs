//! Decides the result of a run, and puts it into words. A *threat* is a possible delivery that
//! would settle the outcome.

use super::game::{PROCESSES, Payload, name};
use super::narration::avoidance;
use super::params::{CoinRule, Params, Player, Protocol};
use super::play::{Chooser, Threat, only_value};
use super::protocol::Msg;
use super::report::ReportInput;
use super::snapshot::BOTH_DECIDED;
use super::target::BivalenceTarget;
use super::text::{self, message_name};
use figure::{
    Cause, Cure, Explanation, Fact, FactKind, Headline, Outcome, OutcomeKind, Reason, Tone,
    Verdict, VerdictStatus, sentences,
};
use i18n::tr;
use machine::Time;
use model_checker::valency::Valency;
use protocols::consensus::naive::Input;

/// The result of a run so far.
enum Finding {
    /// Processes have decided both values.
    Disagreement,
    /// The decided value was not an input.
    Invalid(Verdict),
    /// The picture shows the moments for m. At the selected one, m follows `wait` other deliveries
    /// and leaves this valency.
    Moment { wait: u32, valency: Valency },
    /// The first process decided `value` after `step` deliveries.
    Decided { step: u32, value: u8 },
    /// No process has decided, and no delivery is possible.
    Blocked,
    /// No process has decided, but at most one value is left.
    Settled(Option<u8>),
    /// Both values are possible. This has the latest threat that the adversary avoids, with its step.
    Bivalent(Option<(u32, Threat)>),
}

/// Returns the latest threat up to `step`, if the adversary has avoided one since it took over.
fn latest_threat(report: &ReportInput<'_>, step: u32) -> Option<(u32, Threat)> {
    let end = (step + 1).min(report.run.len());
    let other = report.run.turns[..end as usize].iter().rposition(|it| it.by != Chooser::Adversary);
    let threats = report.avoided_threats(other.map_or(0, |index| index as u32 + 1), end);
    threats.last().copied().filter(|_| threats[0].0 < step)
}

/// The outcome while the state graph is incomplete, and no run exists.
pub struct Searching;

impl Outcome for Searching {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::default()
    }

    fn headline(&self) -> Headline {
        let sentence = tr!("The search of all message orders is still running.");
        Headline::new(Tone::Waiting, tr!("Searching"), sentence)
    }

    fn moment(&self) -> Option<Time> {
        None
    }

    fn reason(&self) -> Option<Reason> {
        None
    }
}

/// The words for a finding.
pub struct RunOutcome<'a> {
    finding: Finding,
    /// The first step that had the present valency.
    since: u32,
    report: ReportInput<'a>,
}

impl<'a> RunOutcome<'a> {
    /// Decides the finding of a run.
    pub fn new(report: ReportInput<'a>) -> Self {
        let (now, valency, validity) = (report.now, report.valency(report.now), report.validity());
        let finding = match report.first_decision() {
            _ if report.state_graph.decided(report.run.state(now)) == BOTH_DECIDED => {
                Finding::Disagreement
            }
            _ if validity.status == VerdictStatus::Violated => Finding::Invalid(validity),
            _ if let Some((wait, valency)) = report.selected_moment() => {
                Finding::Moment { wait, valency }
            }
            Some((step, value)) => Finding::Decided { step, value },
            None if report.is_blocked() => Finding::Blocked,
            None if valency == Valency::Bivalent => Finding::Bivalent(latest_threat(&report, now)),
            None => Finding::Settled(only_value(valency)),
        };
        let since = (0..now).find(|step| report.valency(*step) == valency).unwrap_or(now);
        Self { finding, since, report }
    }

    fn can_run_forever(&self) -> bool {
        let ReportInput { state_graph, params, run, now, .. } = self.report;
        !params.has_coin_or_oracle() && state_graph.fair_cycle_length(run.state(now)).is_some()
    }

    /// Explains why the adversary has nothing to keep open, and offers bivalent inputs if any exist.
    fn fixed_start(&self) -> Explanation {
        let graph = self.report.state_graph;
        let is_bivalent = |inputs: &u32| graph.valency(graph.start(*inputs)) == Valency::Bivalent;
        let Some(start) = (0..1 << PROCESSES).find(is_bivalent) else {
            let cause = tr!(
                "No inputs are bivalent under this rule. It does not refute FLP, because one crash \
                 can keep it from deciding."
            );
            return Explanation { cause: cause.to_owned(), cure: None };
        };
        let cause = tr!(
            "Under this rule, the inputs {inputs} fix the outcome. FLP needs only one bivalent \
             start, such as {bivalent}.",
            inputs = text::inputs(self.report.run.inputs),
            bivalent = text::inputs(start),
        );
        let settings = vec![("inputs", format!("{start:03b}"))];
        Explanation { cause, cure: Some(Cure { label: tr!("Use bivalent inputs"), settings }) }
    }

    /// Explains two different decisions by a process that decided 1 without receiving a 0.
    fn disagreement(&self) -> Reason {
        let report = &self.report;
        let text = report.describe_outcomes(report.now);
        let zero = Payload::Message(Msg::Naive(Input(0)));
        let cause = (1..=report.now).find_map(|step| {
            let (node, _) = report.decision(step).filter(|(_, value)| *value == 1)?;
            let mut deliveries =
                report.run.turns[..step as usize].iter().map(|turn| &turn.delivery);
            deliveries.all(|it| it.to != node || it.payload != zero).then(|| {
                let process = name(node);
                let sentence =
                    tr!("Process {process} decided 1 before any input 0 had reached it.");
                let fact = Fact::new(FactKind::InputMissed).with("node", process);
                Cause::new(fact, sentence).rests_on(Time::s(step.into()))
            })
        });
        Reason::new("disagreement", text, Vec::new()).because(cause)
    }
}

impl Outcome for RunOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        OutcomeKind::of(&self.finding)
    }

    fn headline(&self) -> Headline {
        let ReportInput { params, run, now, .. } = self.report;
        let deliveries = text::deliveries(now);
        let tone = if now == 0 { Tone::Waiting } else { Tone::Measured };
        let headline = match &self.finding {
            Finding::Disagreement => {
                let sentence = self.report.describe_outcomes(now);
                return Headline::new(Tone::Violated, tr!("Processes disagree"), sentence)
                    .termed(tr!("Safety fails"))
                    .explained_by("agreement");
            }
            Finding::Invalid(it) => {
                return Headline::of(it, tr!("Invalid decision"), &it.explanation)
                    .termed(tr!("Safety fails"));
            }
            Finding::Moment { wait, valency } => return describe_moment(*wait, *valency),
            Finding::Decided { step, value } => {
                let (deliveries, inputs) = (text::deliveries(*step), text::inputs(run.inputs));
                let decided = tr!("After {deliveries}, the first decision was {value}.");
                let fixed = match params.crashed_process().map(name) {
                    _ if self.since > 0 || params.protocol != Protocol::BenOr => String::new(),
                    Some(process) => {
                        tr!("With {process} crashed, the inputs {inputs} allowed no other value.")
                    }
                    None => tr!("The inputs {inputs} allowed no other value."),
                };
                // A protocol that ignores its inputs is valid only by luck.
                let is_trivial = params.protocol == Protocol::AlwaysZero;
                let tone = if is_trivial { Tone::Measured } else { Tone::Holds };
                Headline::new(tone, tr!("Decided {value}"), sentences(&decided, &fixed))
            }
            Finding::Blocked => {
                let sentence = tr!("After {deliveries}, the running processes wait forever.");
                Headline::new(Tone::Violated, tr!("Blocked"), sentence)
                    .plainly(tr!("They wait forever"))
            }
            Finding::Settled(value) => {
                let sentence = match value {
                    Some(0) => tr!("After {deliveries}, only 0 can be decided."),
                    Some(_) => tr!("After {deliveries}, only 1 can be decided."),
                    None => tr!("After {deliveries}, no decision is possible."),
                };
                let headline = Headline::new(tone, tr!("Not decided yet"), sentence);
                match value {
                    Some(value) => headline.termed(tr!("{value}-valent state")),
                    None => headline,
                }
            }
            Finding::Bivalent(_) => {
                let open = tr!("After {deliveries}, both decisions are possible.");
                let endless = if self.can_run_forever() {
                    tr!("A run without a decision exists.")
                } else {
                    ""
                };
                Headline::new(tone, tr!("Still bivalent"), sentences(&open, endless))
                    .plainly(tr!("Either value can win"))
            }
        };
        headline.explained_by("decided")
    }

    /// A run that the adversary keeps bivalent rests on its last threat. Any other run rests at its
    /// end, where a reader who chooses the deliveries continues.
    fn moment(&self) -> Option<Time> {
        let (report, end) = (&self.report, self.report.run.len());
        let is_kept_open = report.run.player == Player::Adversary
            && report.valency(end) == Valency::Bivalent
            && report.run.decided_at(report.state_graph).is_none();
        let threat = latest_threat(report, end).filter(|_| is_kept_open);
        Some(Time::s(threat.map_or(end, |(step, _)| step).into()))
    }

    fn reason(&self) -> Option<Reason> {
        if let Finding::Moment { wait, valency } = self.finding {
            let kind = if valency == Valency::Bivalent { "still-open" } else { "settled" };
            let search = tr!("A search has tried every order of the messages that can follow m.");
            let text = sentences(search, &self.headline().sentence);
            let targets = vec![BivalenceTarget::Moment(wait as usize).into()];
            return (valency != Valency::Unknown).then(|| Reason::new(kind, text, targets));
        }
        let (ReportInput { params, now, .. }, step) = (&self.report, self.since);
        let (valency, outcomes) = (self.report.valency(*now), self.report.describe_outcomes(*now));
        let answer = |kind, first: &str| Reason::new(kind, sentences(first, outcomes), Vec::new());
        let reason = match (&self.finding, only_value(valency), params.crashed_process().map(name))
        {
            (Finding::Disagreement, ..) => self.disagreement(),
            (&Finding::Bivalent(Some((step, threat))), ..) => {
                let (event, value) = (message_name(threat.pair.0, threat.pair.1), threat.value);
                let number = step + 1;
                let text = if step < *now {
                    tr!("As delivery {number}, “{event}” would have left only {value} possible, \
                         so the adversary picked another move.")
                } else {
                    tr!("As delivery {number}, “{event}” would leave only {value} possible, so \
                         the adversary picks another move.")
                };
                let lesson =
                    tr!("No process can wait for both others: one of them may have crashed.");
                let text = if self.can_run_forever() { sentences(&text, lesson) } else { text };
                Reason::new("adversary-avoids", text, Vec::new())
                    .stating(avoidance(step, threat))
                    .rests_on(Time::s(step.into()))
            }
            _ if valency == Valency::Bivalent => {
                answer("still-open", tr!("No delivery has settled the outcome so far."))
            }
            (.., Some(process)) if step == 0 => answer(
                "fixed-start",
                &tr!("With {process} crashed, the outcome was fixed from the start."),
            ),
            _ if step == 0 => answer("fixed-start", tr!("The outcome was fixed from the start.")),
            (_, Some(value), _) if !params.has_coin_or_oracle() => {
                answer("settled", &tr!("Delivery {step} settled the outcome."))
                    .stating(
                        Fact::new(FactKind::SettlingDelivery)
                            .with("step", step)
                            .with("value", value),
                    )
                    .rests_on(Time::s(step.into()))
            }
            // A coin toss or the stabilization may coincide with the delivery.
            _ => answer("settled", &tr!("The outcome has been settled since delivery {step}.")),
        };
        let steps =
            if step > 0 && only_value(valency).is_some() { [step - 1, step] } else { [*now, step] };
        let targets = steps.map(|step| BivalenceTarget::Configuration(step).into());
        Some(Reason { targets: targets.into(), ..reason })
    }

    fn explanation(&self) -> Option<Explanation> {
        let ReportInput { params, run, now, .. } = self.report;
        let is_unstable = params.stabilization_step().is_some_and(|step| now < step);
        let is_open = matches!(self.finding, Finding::Bivalent(_));
        // Only a coin that is revealed early helps the adversary.
        let keeps_open = params.protocol == Protocol::BenOr && params.toss == CoinRule::Early;
        match (run.player, describe_escape(params)) {
            _ if matches!(self.finding, Finding::Moment { .. }) => None,
            (Player::User, _) => None,
            (Player::Random, _) if params.has_rounds() => None,
            _ if is_unstable || is_open != keeps_open => None,
            (_, Some(cause)) => Some(Explanation { cause: cause.to_owned(), cure: None }),
            (_, None) => {
                (self.since == 0 && params.crashed_process().is_none()).then(|| self.fixed_start())
            }
        }
    }

    fn caption(&self) -> String {
        let ReportInput { state_graph, run, now, .. } = self.report;
        if let Some(explanation) = self.explanation() {
            return explanation.cause;
        }
        let scheduler = match (&self.finding, run.player, self.report.event_cue(now)) {
            (Finding::Blocked | Finding::Invalid(_) | Finding::Moment { .. }, ..) => "",
            (_, Player::User, Some(cue)) => return cue.text,
            (Finding::Bivalent(Some((step, Threat { pair, value }))), ..) if *step == now => {
                let threat = tr!(
                    "Next, “{event}” would leave only {value} possible, so the adversary picks \
                     another move.",
                    event = message_name(pair.0, pair.1)
                );
                let endless = if self.can_run_forever() {
                    tr!("It can do so forever, and still deliver every message.")
                } else {
                    ""
                };
                return sentences(&threat, endless);
            }
            (_, Player::Random, _) => tr!("The messages arrive in random order."),
            (Finding::Bivalent(_), ..) if state_graph.tosses_coins() => {
                tr!("The adversary picks the order of messages, but not the coin tosses.")
            }
            _ => "",
        };
        sentences(scheduler, &self.headline().sentence)
    }
}

/// Returns the result of delivering m after `wait` other deliveries.
fn describe_moment(wait: u32, valency: Valency) -> Headline {
    let deliveries = text::deliveries(wait);
    let (title, sentence) = match (only_value(valency), valency) {
        (Some(value), _) => (
            tr!("The message m forces {value}"),
            tr!("With a delay of {deliveries}, m leaves only {value} possible."),
        ),
        (_, Valency::Bivalent) => (
            tr!("Still bivalent").to_owned(),
            tr!("With a delay of {deliveries}, m leaves both decisions possible."),
        ),
        (_, Valency::Undecidable) => (
            tr!("Blocked").to_owned(),
            tr!("With a delay of {deliveries}, m leaves no decision possible."),
        ),
        _ => (
            tr!("Not decided yet").to_owned(),
            tr!("With a delay of {deliveries}, m leads to a state that was not searched."),
        ),
    };
    Headline::new(Tone::Measured, title, sentence)
}

/// Describes how the protocol escapes the theorem, or the property that it gives up. Returns `None`
/// for a protocol that the theorem covers.
fn describe_escape(params: &Params) -> Option<&'static str> {
    Some(match (params.protocol, params.toss) {
        (Protocol::BenOr, _) if params.clocks => {
            tr!("Once timeouts are reliable, each process waits for the votes of all running \
             processes, so the adversary can no longer hide a vote.")
        }
        (Protocol::BenOr, CoinRule::Local) => {
            tr!("A process that hears of no majority tosses its own coin. The adversary cannot \
                 control the coins, so a decision comes with probability 1.")
        }
        (Protocol::BenOr, CoinRule::Common) => {
            tr!("Processes that hear of no majority use one shared coin. The adversary learns it \
                 too late, so a decision comes with probability 1.")
        }
        (Protocol::BenOr, CoinRule::Early) => {
            tr!("The shared coin is revealed when a round begins, so the adversary can order that \
             round's votes to work against the coin.")
        }
        (Protocol::BenOr | Protocol::Voters, _) => return None,
        (Protocol::ChandraToueg, _) => {
            tr!("The failure detectors eventually stop suspecting one running process. The others \
             then wait for its proposal, and decide.")
        }
        (Protocol::WaitAll, _) => {
            tr!(
                "Each process waits for all inputs and decides the smallest. The order of messages \
             does not matter, but one crash blocks the others."
            )
        }
        (Protocol::WaitOne, _) => {
            tr!("Each process waits for one other input and decides the smaller of the two. No \
                 crash \
             blocks it, but two processes can disagree.")
        }
        (Protocol::AlwaysZero, _) => {
            tr!(
                "Each process decides 0, whatever the inputs are. That is not consensus, because 0 \
             wins even if no process proposed it."
            )
        }
    })
}
