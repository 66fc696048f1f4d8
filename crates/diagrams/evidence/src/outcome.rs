//! Puts the finding into words: the result, "Why?", the caption and the cure.

use super::delay::{Delay, Stage};
use super::diagram::{Evidence, IN_TIME};
use super::finding::{Finding, Safeguard, unanswered_request};
use super::hindrance::Hindrance;
use super::late_append::LateAppend;
use super::params::{Params, Validator};
use super::target::EvidenceTarget;
use super::{cause, failure, narration, pause};
use consistency::analysis::evidence::{ActionKind, EvidenceKind, Ledger};
use figure::names::node::marked;
use figure::{Cause, Explanation, Headline, Outcome, OutcomeKind, Reason, Tone};
use i18n::tr;
use machine::Time;
use scene::Target;
use scene::number::duration;
use store_kit::cluster::elections::Elections;
use store_kit::cluster::explanation::{cure, do_elections_fail, explain_failure, raise_duration};
use store_kit::cluster::{ClusterAt, ClusterReport, Purpose};

/// The number of round trips for which a lease must last to be useful: one to obtain it, one to
/// load the data, and two for requests and a renewal.
const USEFUL_ROUND_TRIPS: u64 = 4;

/// A finding, with the run that it refers to.
pub struct LeaseOutcome<'a> {
    at: ClusterAt<'a, Evidence>,
    ledger: Ledger,
    finding: Finding,
}

impl<'a> LeaseOutcome<'a> {
    /// Decides the finding of a run.
    pub fn of(at: ClusterAt<'a, Evidence>) -> Self {
        let ledger = at.report.evidence();
        Self { finding: Finding::of(at.params, &at.report, &ledger), at, ledger }
    }

    /// Describes a late action. With fencing, a read takes effect when the storage allows it.
    fn late_headline(&self, index: usize) -> Headline {
        let action = &self.ledger.actions[index];
        let late = action.late.unwrap_or(Time::ZERO);
        let (holder, delay) =
            (marked(self.ledger.evidence[action.evidence].holder), duration(late.as_us()));
        let title = match action.act.kind {
            ActionKind::Write => tr!("Late write accepted"),
            ActionKind::Read => tr!("Read on an expired lease"),
            ActionKind::Load => tr!("Load on an expired lease"),
        };
        let sentence = match action.act.kind {
            _ if late == Time::ZERO => tr!("{holder} acted just after its lease had ended."),
            ActionKind::Write => {
                tr!("The storage accepted {holder}'s write, although the lease had ended {delay} \
                     earlier.")
            }
            ActionKind::Read if action.act.shared => {
                tr!("The storage allowed {holder}'s read, although the lease had ended {delay} \
                     earlier.")
            }
            ActionKind::Read => {
                tr!("{holder} answered a read, although the lease had ended {delay} earlier.")
            }
            ActionKind::Load => {
                tr!("{holder} loaded the data, although the lease had ended {delay} earlier.")
            }
        };
        let headline = Headline::new(Tone::Violated, title, sentence);
        match action.act.kind {
            ActionKind::Write => headline.termed(tr!("Expired lease")),
            ActionKind::Read | ActionKind::Load => {
                headline.plainly(tr!("A replica acted too late"))
            }
        }
    }

    /// Describes a scripted write that is still travelling to the storage after its lease has ended.
    fn pending_headline(&self) -> Option<Headline> {
        let (params, report) = (self.at.params, &self.at.report);
        if params.is_raft() || report.now >= params.length {
            return None;
        }
        let write =
            report.record.messages.sent_during(Time::ZERO, report.now).iter().rfind(|it| {
                matches!(it.purpose, Purpose::Copy(_))
                    && it.to == params.storage()
                    && it.ended.is_none_or(|at| report.now < at)
            })?;
        self.ledger.evidence.iter().rfind(|it| it.holder == write.from)?.end_time()?;
        let holder = marked(write.from);
        let sentence =
            tr!("{holder}'s lease has ended, but its write is on the way to the storage.");
        Some(Headline::new(Tone::Waiting, tr!("The lease has ended"), sentence))
    }

    /// Returns the reason why the late action with this index took effect.
    fn late_reason(&self, index: usize) -> Option<Reason> {
        let action = &self.ledger.actions[index];
        let (lease, at) = (&self.ledger.evidence[action.evidence], action.at);
        let (holder, late) = (marked(lease.holder), duration(action.late?.as_us()));
        let has_fencing = self.at.params.checks == Validator::Storage;
        let (text, cause) = if action.act.shared {
            let text =
                tr!("The storage handled {holder}'s request {late} after its lease had ended.");
            let sentence = if has_fencing {
                tr!(
                    "The storage had no reason to reject it, because it had not seen a higher token \
                 yet."
                )
            } else {
                tr!(
                    "The storage had no reason to reject it, because it knows nothing about leases."
                )
            };
            (text, Cause::new(cause::accepted(lease, at, has_fencing), sentence))
        } else {
            let text = tr!("{holder} answered from its memory {late} after its lease had ended.");
            let sentence = tr!("By its own clock, the lease was still valid.");
            (text, Cause::new(cause::unaware(lease, at), sentence))
        };
        let targets = [EvidenceTarget::Act(index), EvidenceTarget::Lease(action.evidence)];
        let reason = Reason::new("late-action", text, targets.map(Into::into).into());
        let delay =
            Delay::of(&self.at, &self.ledger, action).map(|it| it.cause(&self.ledger, action));
        Some(reason.because(Some(cause.rests_on(at))).because(delay))
    }

    /// Narrates a late action, after the resend or the pause that has delayed it, if any.
    fn late_caption(&self, index: usize) -> String {
        let (Self { at, ledger, .. }, action) = (self, &self.ledger.actions[index]);
        let lease = &ledger.evidence[action.evidence];
        let effect = narration::action_cue(at.params, &at.report, ledger, action).text;
        if Delay::of(at, ledger, action).is_some_and(|it| it.stage == Stage::Resent) {
            let resend = tr!("{holder} resends a lost write.", holder = marked(lease.holder));
            return figure::sentences(&resend, &effect);
        }
        let mut pauses = at
            .report
            .record
            .outages(action.at + Time::us(1))
            .into_iter()
            .filter(|it| !it.is_crash && it.to <= action.at);
        let Some(pause) =
            pauses.find(|it| lease.end_time().is_some_and(|end| it.covers(lease.holder, end)))
        else {
            return effect;
        };
        let (holder, pause) = (marked(lease.holder), duration((pause.to - pause.from).as_us()));
        figure::sentences(&tr!("{holder}'s pause of {pause} outlasts its lease."), &effect)
    }

    /// Describes a run without a late action that leaves the request with this index unanswered.
    fn unanswered_headline(&self, index: usize, safeguard: Safeguard) -> Headline {
        let request = failure::describe(&self.at.report, &self.at.report.operations()[index]);
        if safeguard != Safeguard::ShortPause {
            return Headline::new(Tone::Measured, tr!("A request got no answer"), request);
        }
        let sentence = figure::sentences(tr!("No write was late."), &request);
        Headline::new(Tone::Measured, tr!("The lease outlasts the pause"), sentence)
    }

    /// Returns true if the paused replica has received a write by `now`, and has neither refused it
    /// nor sent it to the storage.
    fn has_unsent_write(&self, now: Time) -> bool {
        let sent = self.at.report.record.messages.sent_during(Time::ZERO, now);
        sent.iter().any(|request| {
            let Purpose::Write(value) = request.purpose else { return false };
            let has_arrived = request.loss.is_none() && request.ended.is_some_and(|at| at <= now);
            let is_handled = sent
                .iter()
                .any(|it| it.cause == Some(request.id) || it.purpose == Purpose::Copy(value));
            request.to == pause::REPLICA && has_arrived && !is_handled
        })
    }

    /// Returns the title and the sentence of a run without a test.
    fn describe(&self, hindrance: Hindrance) -> (&'static str, String) {
        let ClusterAt { params, report, .. } = &self.at;
        let (requests, replica) = (report.operations(), marked(pause::REPLICA));
        match hindrance {
            Hindrance::DownAtPause => (
                tr!("A crash prevents the pause"),
                tr!(
                    "{replica} had crashed and was still down when its pause was due, so this run \
                     skips the pause."
                ),
            ),
            Hindrance::CrashInPause(elapsed) if params.is_raft() => (
                tr!("A crash ends the pause"),
                tr!(
                    "{replica} crashed {elapsed} into its pause, so it never resumed in its old role.",
                    elapsed = duration(elapsed.as_us())
                ),
            ),
            Hindrance::CrashInPause(elapsed) if !self.has_unsent_write(pause::START + elapsed) => (
                tr!("A crash ends the pause"),
                tr!(
                    "{replica} crashed {elapsed} into its pause, so this run does not test a write \
                     after the pause.",
                    elapsed = duration(elapsed.as_us())
                ),
            ),
            Hindrance::CrashInPause(elapsed) => (
                tr!("A crash ends the pause"),
                tr!(
                    "{replica} crashed {elapsed} into its pause. The crash erased any write that \
                     {replica} had not sent yet.",
                    elapsed = duration(elapsed.as_us())
                ),
            ),
            Hindrance::ShortLease(_) => (
                tr!("The lease is too short"),
                tr!(
                    "A lease lasts {lease}, but obtaining or renewing it takes {trip}. No replica \
                     could serve a request.",
                    lease = duration(params.lease.as_us()),
                    trip = duration(params.network.latency.as_us() * 2)
                ),
            ),
            Hindrance::NotReady(_) => (
                tr!("The pause tests nothing"),
                tr!(
                    "A replica needs the lock and the stored data before it can act. {replica} did \
                     not have both when its pause began."
                ),
            ),
            Hindrance::NoWriteInPause(index)
                if let Some(loss) = failure::lost_preparation(params, report, &requests[index]) =>
            {
                let result = failure::describe(report, &requests[index]);
                (tr!("The first write failed"), figure::sentences(&result, &loss.sentence))
            }
            Hindrance::NoWriteInPause(_) => (
                tr!("The first write failed"),
                tr!("The write that {replica}'s pause would have delayed never reached the \
                     storage, so it could not be late."),
            ),
            Hindrance::NoWrite(_) => (
                tr!("Every write failed"),
                tr!("No write has succeeded, so this run does not test late writes.").to_owned(),
            ),
            Hindrance::NoRequest(_) => (
                tr!("Every request failed"),
                tr!("No request has taken effect, so none could be late.").to_owned(),
            ),
        }
    }

    /// Returns the write of a replaced leader that this safeguard has stopped.
    fn stopped_write(&self, safeguard: Safeguard) -> Option<LateAppend> {
        (safeguard == Safeguard::Majority).then(|| LateAppend::of(&self.at.report, &self.ledger))?
    }

    /// Returns the reason why no action was late.
    fn in_time_reason(&self, safeguard: Safeguard, targets: Vec<Target>) -> Reason {
        let reason = Reason::new("in-time", self.describe_safeguard(safeguard), targets);
        match self.stopped_write(safeguard) {
            Some(LateAppend { term, sent, .. }) => reason.stating(cause::unaware(&term, sent)),
            None => reason,
        }
    }

    fn describe_safeguard(&self, safeguard: Safeguard) -> String {
        let params = self.at.params;
        if let Some(LateAppend { term, .. }) = self.stopped_write(safeguard) {
            return tr!(
                "In Raft, the term is the fencing token. {holder}'s late write is rejected, because \
                 it comes from the old term {term}.",
                holder = marked(term.holder),
                term = term.epoch
            );
        }
        match safeguard {
            Safeguard::ShortPause => tr!(
                "{replica}'s pause of {pause} ends before its lease of {lease} expires. {replica} \
                 keeps the lease, and no write is late.",
                replica = marked(pause::REPLICA),
                pause = duration(params.pause.as_us()),
                lease = duration(params.lease.as_us())
            ),
            Safeguard::Majority if params.checks == Validator::Majority => {
                tr!("In Raft, the term is the fencing token. Each read and write needs a \
                     majority, which would reject a leader from an old term.")
                .to_owned()
            }
            Safeguard::Majority => {
                tr!("A majority rejects late writes, but a leader with a lease answers reads \
                     alone. In this run, no leader has done so after the end of its lease.")
                .to_owned()
            }
            Safeguard::None => {
                tr!("No read or write took effect after its lease had expired.").to_owned()
            }
        }
    }
}

impl Outcome for LeaseOutcome<'_> {
    fn kind(&self) -> OutcomeKind {
        let kind = OutcomeKind::of(&self.finding);
        match &self.finding {
            Finding::Untested(hindrance) => kind.and(hindrance),
            _ => kind,
        }
    }

    fn failures(&self) -> Vec<OutcomeKind> {
        let failures = Finding::failures(&self.at.report, &self.ledger);
        let unanswered =
            unanswered_request(&self.at.report).map(|it| Finding::Unanswered(it, Safeguard::None));
        failures.iter().flatten().chain(&unanswered).map(OutcomeKind::of).collect()
    }

    fn headline(&self) -> Headline {
        let headline = match self.finding {
            Finding::Late(index) => self.late_headline(index),
            Finding::Rejected { token: epoch, .. } => {
                let sentence = tr!(
                    "The storage rejected fencing token {epoch}, because it had seen a higher \
                         token."
                );
                return Headline::new(Tone::Holds, tr!("Late request rejected"), sentence)
                    .termed(tr!("Fencing"))
                    .explained_by("ascending");
            }
            Finding::TwoHolders { at, old, new } => {
                let (at, first, second) =
                    (duration(at.as_us()), marked(old.holder), marked(new.holder));
                let sentence = tr!("At {at}, {first} and {second} both relied on a lease.");
                return Headline::new(Tone::Violated, tr!("Two lease holders"), sentence)
                    .termed(tr!("Split brain"))
                    .explained_by("one-holder");
            }
            Finding::Unnoticed { lease, ended } => {
                let holder = marked(lease.holder);
                let ago = duration(self.at.report.now.saturating_sub(ended).as_us());
                let (title, sentence) = match lease.kind {
                    EvidenceKind::Votes => (
                        tr!("The term has ended"),
                        tr!("{holder}'s term ended {ago} ago, and {holder} has not noticed yet."),
                    ),
                    _ => (
                        tr!("The lease has ended"),
                        tr!("{holder}'s lease ended {ago} ago, and {holder} has not noticed yet."),
                    ),
                };
                let is_final = self.at.report.now >= self.at.params.length;
                Headline::new(
                    if is_final { Tone::Measured } else { Tone::Waiting },
                    title,
                    sentence,
                )
            }
            Finding::Untested(hindrance) => {
                let (title, sentence) = self.describe(hindrance);
                Headline::new(Tone::Measured, title, sentence)
            }
            Finding::Unanswered(index, guard) => return self.unanswered_headline(index, guard),
            Finding::Idle => {
                let sentence = tr!("No replica has acted on a lease or a vote yet.");
                Headline::new(Tone::Waiting, tr!("Waiting for an action"), sentence)
            }
            Finding::InTime(_) => {
                let sentence =
                    tr!("No replica has read or written after the end of its lease or term.");
                // A paused holder has overlapped with its successor, and may only have lacked a request.
                let tone =
                    if self.ledger.first_overlap.is_some() { Tone::Measured } else { Tone::Holds };
                self.pending_headline()
                    .unwrap_or_else(|| Headline::new(tone, tr!("No late action so far"), sentence))
            }
        };
        headline.explained_by(IN_TIME.0)
    }

    fn moment(&self) -> Option<Time> {
        self.finding.moment(self.at.params, &self.at.report, &self.ledger)
    }

    fn reason(&self) -> Option<Reason> {
        let latest = self.ledger.evidence.len().checked_sub(1);
        let latest = latest.map(|it| EvidenceTarget::Lease(it).into()).into_iter().collect();
        let (old, at, event) = match self.finding {
            Finding::Late(index) => return self.late_reason(index),
            Finding::Rejected { at, token } => {
                let text =
                    tr!("Each new lease has a higher token, and every request carries its token. \
                         The storage had already seen a higher token than {token}, so it knew \
                         that this lease had ended.");
                let reason =
                    Reason::new("token-rejected", text, vec![EvidenceTarget::Refused.into()]);
                return Some(reason.stating(cause::rejected((at, token))).rests_on(at));
            }
            Finding::InTime(safeguard) => {
                let has_request = self.ledger.actions.len() > self.ledger.count(ActionKind::Load);
                return has_request.then(|| self.in_time_reason(safeguard, latest));
            }
            Finding::Untested(hindrance) => {
                let reason = failure::reason(self.at.params, &self.at.report, hindrance.request()?);
                return Some(Reason { targets: latest, ..reason });
            }
            Finding::Unanswered(index, _) => {
                return Some(failure::reason(self.at.params, &self.at.report, index));
            }
            Finding::Idle => return None,
            Finding::TwoHolders { at, old, .. } => (old, at, at),
            Finding::Unnoticed { lease, ended } => (lease, self.at.report.now, ended),
        };
        let text = tr!("Each replica decides by its own clock and messages whether it may still \
                        act. The old holder had not noticed that its turn had ended.");
        Some(
            Reason::new("unnoticed-end", text, latest)
                .stating(cause::unaware(&old, at))
                .rests_on(event),
        )
    }

    fn explanation(&self) -> Option<Explanation> {
        let ClusterAt { params, run, report } = self.at;
        let explain =
            |index: usize| explain_failure(params, run, &report, &report.operations()[index]);
        let hindrance = match self.finding {
            Finding::Untested(hindrance) => hindrance,
            Finding::Unanswered(index, _) => return explain(index),
            _ => return None,
        };
        let lease = params.network.latency * 2 * USEFUL_ROUND_TRIPS;
        let settings = [("lease", lease), ("len", lease * 3)]
            .map(|(key, minimum)| raise_duration(params, key, minimum));
        let cure = cure(tr!("Lengthen the lease"), settings.into_iter().flatten());
        if let Some(cause) = describe_slow_votes(params, &self.at.report) {
            return Some(Explanation { cause, cure });
        }
        let is_short = matches!(hindrance, Hindrance::ShortLease(_));
        let failure = hindrance.request().filter(|_| params.is_raft()).and_then(explain);
        let (_, cause) = self.describe(hindrance);
        failure.or(Some(Explanation { cause, cure: cure.filter(|_| is_short) }))
    }

    fn caption(&self) -> String {
        match self.finding {
            Finding::Late(index) => self.late_caption(index),
            Finding::Rejected { token, .. } => {
                tr!("Each request carries the number of its lease, the fencing token. The storage \
                     rejects token {token}, because it has seen a higher token.")
            }
            Finding::InTime(safeguard)
            | Finding::Unanswered(_, safeguard @ Safeguard::ShortPause) => {
                self.describe_safeguard(safeguard)
            }
            Finding::Unanswered(index, _) => {
                let cause = self.at.report.cause(&self.at.report.operations()[index]);
                let cause = cause.map_or_default(|it| it.sentence);
                figure::sentences(&self.headline().sentence, &cause)
            }
            _ => self.explanation().map_or_else(|| self.headline().sentence, |it| it.cause),
        }
    }
}

/// Describes elections that fail because the lease, which sets their timeout, is too short.
fn describe_slow_votes(params: &Params, report: &ClusterReport<'_>) -> Option<String> {
    let round_trip = params.network.latency * 2;
    let is_slow =
        params.is_raft() && params.detector == Time::ZERO && round_trip * 2 >= params.lease;
    let has_no_leader =
        || round_trip >= params.lease && Elections::of(report.record, report.now).won == 0;
    (is_slow && (has_no_leader() || do_elections_fail(report))).then(|| {
        tr!(
            "A vote takes {trip} to come back, but the election timeout follows the lease of \
             {lease}. Candidates can give up before their votes arrive.",
            trip = duration(round_trip.as_us()),
            lease = duration(params.lease.as_us()),
        )
    })
}
