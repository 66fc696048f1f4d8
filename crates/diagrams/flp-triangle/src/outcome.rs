//! Puts the result of a run into words.

use super::claim::Witness;
use super::competition::{self, Chosen, MIDDLE};
use super::crashes::has_own_crash;
use super::finding::{Finding, Progress, Safety, stalled_since, unsafe_headline};
use super::measure::sampled_length;
use super::narration::{HELD_VOTE, held_vote, rule};
use super::report::ReportInput;
use super::{text, voters};
use diagram_kit::agreement::{DECIDED, EventKind, actor, headline_without_survivors};
use diagram_kit::parts::text::{paragraph, series};
use diagram_kit::voters::{rest, rule_sentence};
use figure::curves::Unit;
use figure::names::node::marked;
use figure::run::Run as _;
use figure::{
    Cure, Explanation, Fact, FactKind, Headline, Outcome, OutcomeKind, Reason, RunTarget, Tone,
    sentences,
};
use i18n::tr;
use machine::{NodeSet, Time};
use scene::Target;
use scene::number::duration;

/// Returns the tone and the caveat of a run that reaches consensus. A run that was meant to show a
/// violation has then only missed it, which is no success.
fn assess_consensus(witness: Witness, has_losses: bool) -> (Tone, &'static str) {
    match witness {
        Witness::Coin if has_losses => (Tone::Measured, ""),
        Witness::Unsafe | Witness::WaitOne => {
            (Tone::Measured, tr!("Other runs choose two values."))
        }
        Witness::Impossible | Witness::Undecided | Witness::Duel => {
            (Tone::Measured, tr!("Other runs never end."))
        }
        Witness::Adoption => (Tone::Holds, tr!("Other runs never end.")),
        _ => (Tone::Holds, ""),
    }
}

/// The words for a finding.
pub struct TriangleOutcome<'a> {
    finding: Finding,
    report: ReportInput<'a>,
}

impl<'a> TriangleOutcome<'a> {
    /// Decides the finding of a run.
    pub fn new(report: ReportInput<'a>) -> Self {
        Self { finding: Finding::of(&report), report }
    }

    fn chosen(&self) -> Option<Chosen> {
        competition::chosen(self.report.run, self.report.now)
    }

    /// Describes the first step that broke a rule of Paxos, if two values have been chosen.
    fn double_choice(&self) -> Option<String> {
        let run = self.report.run;
        let choices @ [_, second] = competition::conflicting_choices(run, self.report.now)?;
        let breach = competition::steps_until(run, second.at).iter().find_map(competition::breach);
        Some(paragraph(&[&breach.unwrap_or_default(), &competition::describe_choices(choices)]))
    }

    /// States the finding in one sentence.
    fn event(&self) -> String {
        let Finding { safety, progress, waiting, .. } = &self.finding;
        let (names, count) = (series(waiting.iter().map(marked).collect()), waiting.len());
        let total = self.report.params.processes;
        match (safety, progress) {
            (Safety::Disagreement(it) | Safety::DoubleChoice(it) | Safety::Invalid(it), _) => {
                it.explanation.clone()
            }
            (_, Progress::Decided(at)) => {
                tr!("Every running process decided within {time}.", time = text::ms(*at))
            }
            (_, Progress::AllCrashed) => headline_without_survivors().sentence,
            (_, Progress::Stalled) => {
                tr!("{names} waits forever." | "{names} wait forever." % count)
            }
            (_, Progress::NoMajority) => tr!("Only one of the {total} processes is running."
                | "Only {count} of the {total} processes are running." % count),
            _ => tr!("{names} has not decided yet." | "{names} have not decided yet." % count),
        }
    }

    /// Returns the rule of the protocol that accounts for the finding.
    fn rule(&self) -> String {
        let text = match (&self.finding.safety, self.finding.progress) {
            (Safety::Holds, Progress::Stalled) if self.loss_count() > 0 => {
                tr!("This protocol never resends the messages that the network has lost.")
            }
            (Safety::Holds, Progress::Stalled) if self.crash_count() > 0 => {
                tr!("No message is in flight, and a crashed process sends no more.")
            }
            (Safety::Holds, Progress::Stalled) => {
                tr!("No message is in flight, and this protocol never resends one.")
            }
            (Safety::Holds, Progress::NoMajority) => {
                tr!("Paxos needs a majority to choose a value.")
            }
            _ => match voters::rule(self.report.params) {
                Some(rule) => return rule_sentence(rule),
                None => rule(self.report.witness()),
            },
        };
        text.to_owned()
    }

    /// Returns the effect of the property that the protocol gives up.
    fn lesson(&self) -> String {
        let text = match self.report.witness() {
            _ if self.finding.progress == Progress::OutOfTime
                && self.finding.safety.violation().is_none() =>
            {
                tr!("The run ends before the protocol has finished.")
            }
            Witness::AfterGst | Witness::Rounds | Witness::Timeouts if !self.is_failure() => {
                tr!(
                    "Once delays are bounded, an adversary cannot make a slow process look crashed."
                )
            }
            Witness::Coin => tr!("An adversary can delay votes, but it cannot control the coins."),
            Witness::WaitAll => {
                tr!(
                    "Waiting for every vote outlasts any delay, but one crash can block the others."
                )
            }
            Witness::WaitOne => tr!("Processes that hear different votes can decide differently."),
            Witness::AlwaysZero => tr!("Agreement is trivial if the votes may be ignored."),
            Witness::AfterGst
            | Witness::Rounds
            | Witness::Timeouts
            | Witness::Undecided
            | Witness::Impossible
            | Witness::Adoption
            | Witness::Duel
            | Witness::Unsafe
            | Witness::Manual
            | Witness::ManualUnsafe => return self.rule(),
        };
        text.to_owned()
    }

    /// States the conditions of the network that have slowed the run down.
    fn hindrances(&self) -> String {
        let (gst, count) = (self.report.params.gst, self.loss_count());
        let unbounded = (self.report.witness() == Witness::AfterGst && gst > Time::ZERO)
            .then(|| tr!("Delays are unbounded for the first {gst}.", gst = duration(gst.as_us())));
        let losses = (count > 0).then(|| {
            tr!("The network has lost one message."
                | "The network has lost {count} messages." % count)
        });
        paragraph(&[&unbounded.unwrap_or_default(), &losses.unwrap_or_default()])
    }

    /// Counts the messages that the network has lost.
    fn loss_count(&self) -> usize {
        self.report.record().random_losses(self.report.now)
    }

    /// Returns true if the protocol guarantees a better result in a run without extra faults.
    fn is_failure(&self) -> bool {
        match self.finding.safety {
            Safety::Holds => self.finding.progress == Progress::Stalled,
            _ => self.report.witness() == Witness::Rounds,
        }
    }

    /// Counts the crashed processes. A crash after the last message has changed nothing.
    fn crash_count(&self) -> usize {
        let (record, now) = (self.report.record(), self.report.now);
        record.down_at(record.silent_since().map_or(now, |at| at.min(now))).len()
    }

    /// Returns the rule that a failed run has broken, if it has more crashes than its protocol tolerates.
    fn exceeded_tolerance(&self) -> Option<String> {
        let (params, crashes) = (self.report.params, self.crash_count());
        match self.report.witness() {
            _ if !self.is_failure() => None,
            Witness::WaitAll => (params.silent_crashes && crashes > 0).then(|| {
                tr!("Each process waits for every input, so a process that crashes before sending \
                     its input blocks all the others.")
                .to_owned()
            }),
            _ => (crashes > 1).then(|| {
                let total = params.processes;
                tr!("One of {total} processes crashes, but this protocol tolerates only one crash."
                    | "{count} of {total} processes crash, but this protocol tolerates only one \
                       crash."
                        % crashes)
            }),
        }
    }

    /// Describes how a run with faults differs from the protocol's usual run, if it does.
    fn deviation(&self) -> Option<String> {
        let witness = self.report.witness();
        let has_losses = self.loss_count() > 0;
        let loss = Unit::Percent.format(self.report.params.loss.as_f64() * 100.0);
        Some(match self.finding.progress {
            Progress::Decided(_) if witness.is_tied() => tr!(
                "The adversary lacks a vote that it needs to keep the tie, so this run ends. FLP \
                 needs only one run that never ends."
            )
            .to_owned(),
            Progress::Decided(_) if witness == Witness::Duel => tr!(
                "One proposer finishes its ballot before the other overtakes it. FLP needs only \
                 one run that never ends."
            )
            .to_owned(),
            Progress::Decided(_) if witness == Witness::Coin && has_losses => {
                tr!("By luck, the processes could decide without the lost messages. This protocol \
                 never resends one, and other runs stall.")
                .to_owned()
            }
            Progress::Stalled if witness.is_tied() && self.finding.value.is_some() => {
                tr!("The adversary's tie broke, so some processes decided. The others still wait, \
                 because a missing message is never resent.")
                .to_owned()
            }
            Progress::OutOfTime
                if has_losses && matches!(witness, Witness::AfterGst | Witness::Adoption) =>
            {
                tr!(
                    "The network loses {loss} of the messages, and Paxos can only retry its ballots. \
                 FLP assumes that every message arrives."
                )
            }
            progress if progress == Progress::NoMajority || self.is_failure() => {
                sentences(&self.event(), &self.rule())
            }
            _ => return None,
        })
    }

    /// Offers to remove all the faults that the sliders have added to the run.
    fn fault_cure(&self) -> Option<Cure> {
        let own = u64::from(has_own_crash(self.report.params));
        let has_crashes = self.report.params.crashes > own;
        let has_losses = self.loss_count() > 0;
        let (crashes, loss) = (("crashes", own.to_string()), ("loss", "0%".to_owned()));
        let (label, settings) = match (has_crashes, has_losses) {
            (true, true) => (tr!("Remove the added faults"), vec![crashes, loss]),
            (true, false) if own == 0 => (tr!("Crash no process"), vec![crashes]),
            (true, false) => (tr!("Crash only one process"), vec![crashes]),
            (false, true) => (tr!("Remove the message loss"), vec![loss]),
            (false, false) => return None,
        };
        Some(Cure { label, settings })
    }

    /// Explains an undecided run by its length, if it is too short for its latency.
    fn length_cause(&self) -> Option<String> {
        let params = self.report.params;
        // Paxos has time for three ballots in 20 latencies, so message loss explains a longer wait.
        let has_losses = self.loss_count() > 0;
        let needed =
            if has_losses { params.gst + params.latency * 20 } else { sampled_length(params) };
        let is_short = self.finding.progress == Progress::OutOfTime
            && params.length < needed
            && self.report.run.inputs().is_empty();
        let [delay, length, gst] =
            [params.latency, params.length, params.gst].map(|it| duration(it.as_us()));
        // With a fault, the latency alone may not have prevented the decision.
        is_short.then(|| match (self.loss_count(), self.crash_count()) {
            (losses @ 1.., _) => tr!(
                "The network has lost one message, and this run of {length} ends before the outcome \
                 is known."
                    | "The network has lost {count} messages, and this run of {length} ends before \
                       the outcome is known." % losses
            ),
            (0, _) if self.report.witness() == Witness::AfterGst => {
                tr!("Messages can take any time during the first {gst}, and up to {delay} after \
                     that. This run of {length} ends before the outcome is known.")
            }
            (0, crashes @ 1..) => tr!(
                "One process has crashed, and this run of {length} ends before the outcome is known."
                    | "{count} processes have crashed, and this run of {length} ends before the \
                       outcome is known." % crashes
            ),
            (0, 0) => tr!(
                "Each message takes about {delay}, so this run of {length} ends before the outcome \
                 is known."
            ),
        })
    }

    fn endless_reason(&self, since: Time, mut targets: Vec<Target>) -> Reason {
        if self.report.witness().is_competition() {
            let fact = Fact::new(FactKind::AcceptsRejected).with("node", MIDDLE);
            return Reason::new("endless-run", self.caption(), targets)
                .stating(fact)
                .rests_on(since);
        }
        let latency = self.report.params.latency;
        if self.report.params.voters {
            let text = tr!(
                "The late votes have restored the tie in every round. A voter cannot wait for its late \
                 vote, because the sender might have crashed."
            );
            return Reason::new("endless-run", text.to_owned(), targets)
                .stating(Fact::new(FactKind::CrashAllowed))
                .rests_on(since);
        }
        let flights = self.report.run.playhead().in_flight_messages();
        let held = flights.filter(|flight| flight.due - flight.sent > latency);
        targets.extend(held.map(|flight| Target::from(RunTarget::Message(flight.id.0))));
        let text = tr!(
            "In every round, the adversary holds back the vote that would give {name} a majority. \
             {name} must go on without it, because a slow process looks exactly like a crashed one.",
            name = marked(HELD_VOTE[1])
        );
        Reason::new("endless-run", text, targets).stating(held_vote()).rests_on(latency)
    }
}

impl Outcome for TriangleOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        match self.finding.safety.violation() {
            None => OutcomeKind::of(&Safety::Holds).and(&self.finding.progress),
            // A crash that keeps a process from learning its value does not change the violation.
            Some((verdict, _)) => OutcomeKind::of(&verdict.status).with(verdict.id),
        }
    }

    fn headline(&self) -> Headline {
        let (record, witness, now) = (self.report.record(), self.report.witness(), self.report.now);
        let (note, count) =
            (self.report.outside_model(), self.report.arrived(Time::ZERO, now).count());
        let sentence = sentences(&self.event(), note.unwrap_or_default());
        if let Some((verdict, title)) = self.finding.safety.violation() {
            return unsafe_headline(verdict, title, sentence);
        }
        let headline = match self.finding.progress {
            Progress::Endless(_) => {
                let sentence = match witness {
                    Witness::Duel | Witness::Unsafe => tr!(
                        "After one message and no crash, each proposer still overtakes the other."
                            | "After {count} messages and no crash, each proposer still overtakes \
                               the other."
                                % count
                    ),
                    _ => tr!(
                        "After one message and no crash, each round still repeats the one before."
                            | "After {count} messages and no crash, each round still repeats the \
                               one before."
                                % count
                    ),
                };
                Headline::new(Tone::Violated, tr!("No process ever decides"), sentence)
                    .termed(tr!("Liveness fails"))
            }
            Progress::Decided(_) if witness == Witness::WaitAll && record.crashes(now) > 0 => {
                let sentence = tr!(
                    "Every input was sent before the crash. An earlier crash would block the other \
                     processes forever."
                );
                Headline::new(Tone::Measured, tr!("Consensus only by luck"), sentence)
                    .plainly(tr!("They agreed, by luck"))
            }
            Progress::Decided(_) => {
                let (tone, caveat) = assess_consensus(witness, self.loss_count() > 0);
                let caveat = if note.is_none() { caveat } else { "" };
                Headline::new(tone, tr!("Consensus in this run"), sentences(&sentence, caveat))
                    .plainly(tr!("They reached agreement"))
            }
            Progress::AllCrashed => headline_without_survivors(),
            Progress::Stalled | Progress::NoMajority => {
                let term = if self.report.exceeds_theorem() {
                    tr!("Outside FLP's model")
                } else {
                    tr!("No consensus")
                };
                Headline::new(Tone::Measured, tr!("Stalled"), sentence).termed(term)
            }
            Progress::OutOfTime => {
                Headline::new(Tone::Measured, tr!("Undecided at the run's end"), sentence)
                    .termed(tr!("No consensus yet"))
            }
            Progress::Running | Progress::Idle => match self.chosen() {
                Some(Chosen { value, .. }) => {
                    Headline::new(Tone::Waiting, tr!("{value} is chosen"), sentence)
                }
                None => Headline::new(Tone::Waiting, tr!("No consensus yet"), sentence)
                    .plainly(tr!("Still undecided")),
            },
        };
        headline.explained_by(DECIDED.0)
    }

    fn moment(&self) -> Option<Time> {
        let (end, latency) = (self.report.run.known_end()?, self.report.params.latency);
        Some(match self.finding.progress {
            Progress::Running if matches!(self.finding.safety, Safety::Holds) => return None,
            // The next rejection of an accept request is on its way.
            Progress::Endless(since) if self.report.witness().is_competition() => {
                (since + latency * 29 / 5).min(end)
            }
            // The picture of the last round is complete.
            Progress::Endless(since) if self.report.params.voters => {
                let rounds = end.saturating_sub(rest(latency)).as_us() / latency.as_us();
                (latency * rounds + rest(latency)).max(since).min(end)
            }
            // The last round's held vote waits at the barrier, and the other vote has almost arrived.
            Progress::Endless(since) => {
                let (round, offset) = (latency * 2, latency * 17 / 20);
                (round * (end.saturating_sub(offset).as_us() / round.as_us()) + offset).max(since)
            }
            _ => stalled_since(&self.report, end).unwrap_or(end),
        })
    }

    fn reason(&self) -> Option<Reason> {
        let (record, now) = (self.report.record(), self.report.now);
        let targets = NodeSet::first(record.proposals.len()).iter().map(actor).collect();
        if let Some(text) = self.double_choice() {
            return Some(Reason::new("chosen-twice", text, targets));
        }
        let text = sentences(&self.event(), &self.rule());
        let has_restarted =
            record.events_until(now).iter().any(|it| matches!(it.kind, EventKind::Restarted(_)));
        let reason = match (self.finding.progress, self.chosen()) {
            (Progress::Endless(since), _) => self.endless_reason(since, targets),
            (Progress::NoMajority, _) => {
                let fact =
                    Fact::new(FactKind::MinorityRunning).with("count", self.finding.waiting.len());
                Reason::new("no-majority", text, targets)
                    .because(record.crash_cause(now))
                    .stating(fact)
            }
            (_, Some(choice @ Chosen { value, at, .. })) => {
                let (text, fact) = competition::choice_cause(choice);
                let overlap = match self.report.witness() {
                    Witness::Unsafe => {
                        tr!("With a rule disabled, the other value can be chosen too.").to_owned()
                    }
                    _ => tr!(
                        "Every later majority includes one of them, and its proposer must adopt {value}."
                    ),
                };
                Reason::new("chosen", sentences(&text, &overlap), targets)
                    .stating(fact)
                    .rests_on(at)
            }
            (Progress::Stalled, _) if self.is_failure() => {
                let restart = if has_restarted {
                    tr!("A restarted process takes no further part.")
                } else {
                    ""
                };
                Reason::new("stalled", paragraph(&[&text, restart]), targets)
            }
            (Progress::AllCrashed, _) if !self.is_failure() => {
                Reason::new("progress", self.event(), targets).because(record.crash_cause(now))
            }
            _ => {
                let text = paragraph(&[&self.event(), &self.hindrances(), &self.lesson()]);
                Reason::new("progress", text, targets)
            }
        };
        Some(reason.because(self.exceeded_tolerance().and(record.crash_cause(now))))
    }

    fn explanation(&self) -> Option<Explanation> {
        if let Some(cause) = self.double_choice() {
            let settings = vec![("without", "none".to_owned())];
            return Some(Explanation {
                cause,
                cure: Some(Cure { label: tr!("Restore the rule"), settings }),
            });
        }
        if let Some(cause) = self.length_cause() {
            let length =
                format!("{}ms", sampled_length(self.report.params).as_us().div_ceil(1_000));
            let cure = Cure { label: tr!("Lengthen the run"), settings: vec![("len", length)] };
            return Some(Explanation { cause, cure: Some(cure) });
        }
        let cause = self.exceeded_tolerance().or_else(|| self.deviation())?;
        Some(Explanation { cause, cure: Some(self.fault_cure()?) })
    }

    fn caption(&self) -> String {
        if let Some(caption) = self.report.voters_caption(&self.finding) {
            return caption;
        }
        let [sender, name] = HELD_VOTE.map(marked);
        match (self.finding.progress, self.report.witness()) {
            (Progress::Endless(_), Witness::Duel | Witness::Unsafe) => tr!(
                "{name} rejects every accept request, because it has just promised the other \
                 proposer's higher ballot. No value is ever chosen.",
                name = marked(MIDDLE)
            ),
            (Progress::Endless(_), Witness::Undecided) => tr!(
                "Without liveness, an endless run is allowed. The adversary delays {sender}'s vote \
                 in every round, but no process decides wrongly."
            ),
            (Progress::Endless(_), _) => tr!(
                "The processes vote to agree on 0 or 1. Messages take {delay}, but in every round an \
                 adversary delays the vote that would give {name} a majority.",
                delay = duration(self.report.params.latency.as_us())
            ),
            _ => self
                .explanation()
                .map_or_else(|| sentences(&self.event(), &self.rule()), |it| it.cause),
        }
    }
}
