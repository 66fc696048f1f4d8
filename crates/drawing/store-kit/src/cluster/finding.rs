//! The main result of a store's run. It is decided once, and every text only puts it into words.

use super::analysis::{ClientOperation, Tally};
use super::config::Run;
use super::elections::Elections;
use super::explanation::explain_failure;
use super::record::{Failure, StoreEvent};
use super::report::ClusterReport;
use super::store::ObservableStore;
use super::{latest_write, text};
use figure::{Explanation, Headline, Reason, Tone, sentences};
use i18n::tr;
use machine::{NodeSet, Time};
use params::Parameters;
use protocols::store::client::{Op, Outcome};
use scene::number;

/// The largest number of characters in a caption.
const CAPTION_MAX: usize = 145;

/// The largest number of characters in the sentence of a result.
const SENTENCE_MAX: usize = 105;

/// The number of one-way delays after which the messages of a finished request have arrived.
const SETTLING_DELAYS: u64 = 3;

/// The largest number of failed requests whose causes are examined.
const CANDIDATES_MAX: usize = 8;

/// The main result of a store's run up to some time. Each `usize` is an index into
/// [`ClusterReport::operations`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoreFinding {
    /// The history is not linearizable.
    NotLinearizable {
        /// The time of the violation.
        at: Time,
        /// The read that returned an old or forged value, if one read is to blame.
        read: Option<usize>,
        /// The operation that had finished before that read began, and contradicts it.
        earlier: Option<usize>,
    },
    /// A running replica has failed to answer this request, which is the latest of its kind.
    NotAvailable(usize),
    /// The history is linearizable, and this is the latest read that returned a value.
    Linearizable(usize),
    /// No read has returned a value. This one was lost, or its replica was down, which does not
    /// count against availability.
    ReadLost(usize),
    /// No read has ended.
    NoRead,
    /// The history has not been checked up to this time.
    Unchecked,
}

impl StoreFinding {
    /// Decides the result. A violation of linearizability precedes one of availability.
    pub fn of(report: &ClusterReport<'_>) -> Self {
        let operations = report.operations();
        if let Some(violation) = report.linearizability_violation() {
            let mut witness = violation.ops.iter().map(|op| *op as usize);
            let (earlier, read) = match witness.find(|op| report.is_forged(&operations[*op])) {
                Some(forged) => (None, Some(forged)),
                None => violation.ordered_pair(operations).unzip(),
            };
            return Self::NotLinearizable { at: violation.violated_at, read, earlier };
        }
        if let Some(request) = report.last_failure_at_live_replica() {
            return Self::NotAvailable(request);
        }
        if !report.linearizability().holds_or_waits() {
            return Self::Unchecked;
        }
        let answered = report.last_ended(&|it| matches!(it.outcome, Some(Outcome::Read(..))));
        let lost = || report.last_ended(&|it| matches!(it.op, Op::Read(_))).map(Self::ReadLost);
        answered.map(Self::Linearizable).or_else(lost).unwrap_or(Self::NoRead)
    }

    /// Returns each finding about a failure that applies, including those that [`Self::of`] hides.
    pub fn failures(report: &ClusterReport<'_>) -> Vec<Self> {
        let anomaly = report.violates_linearizability().then(|| Self::of(report));
        let timed_out = |it: &ClientOperation| {
            matches!((it.op, it.outcome), (Op::Read(_), Some(Outcome::Unknown)))
        };
        let lost = report.last_ended(&timed_out).filter(|_| !report.has_answered_read());
        let unavailable = report.last_failure_at_live_replica().map(Self::NotAvailable);
        [anomaly, unavailable, lost.map(Self::ReadLost)].into_iter().flatten().collect()
    }

    /// Returns the index of the request that the finding is about.
    pub fn request(self) -> Option<usize> {
        match self {
            Self::NotLinearizable { read, .. } => read,
            Self::NotAvailable(it) | Self::Linearizable(it) | Self::ReadLost(it) => Some(it),
            Self::NoRead | Self::Unchecked => None,
        }
    }

    /// Returns the id of the verdict on the property that the finding is about.
    pub fn property(self) -> Option<&'static str> {
        match self {
            Self::NotLinearizable { .. } | Self::Linearizable(_) => Some("linearizable"),
            Self::NotAvailable(_) | Self::ReadLost(_) => Some("available"),
            Self::NoRead | Self::Unchecked => None,
        }
    }

    /// Returns the result.
    pub fn headline(self, report: &ClusterReport<'_>) -> Headline {
        let (linearizable, total) = (report.linearizability(), report.shown_total());
        let answered = total.answered;
        let untested = |tone, title: &str| Headline::new(tone, title, &linearizable.explanation);
        let headline = match self {
            Self::NotLinearizable { at, read, earlier } => {
                let stale = earlier.zip(read).and_then(|pair| describe_stale_read(report, pair));
                let plain = match (&stale, earlier, read) {
                    (Some(_), ..) => tr!("A read was stale"),
                    (None, None, Some(_)) => tr!("A read got a forged value"),
                    _ => tr!("No order fits the reads"),
                };
                let sentence = stale.unwrap_or_else(|| {
                    let at = number::seconds(at.as_us(), 2);
                    tr!(
                        "From {at} s on, no order of the operations explains what the clients read."
                    )
                });
                Headline::new(Tone::Violated, tr!("Not linearizable"), sentence).plainly(plain)
            }
            Self::NotAvailable(last) => {
                // A history in which no read has returned a value has tested nothing.
                let is_tested = linearizable.holds_or_waits() && report.has_answered_read();
                let request = &report.operations()[last];
                let remarks = describe_missing_leader(report, request).into_iter();
                let sentence = remarks
                    .fold(describe_failures(total, is_tested), |text, it| with_remark(text, &it));
                let sentence = report.noting_open_requests(sentence);
                let is_past = has_recovered(report) && report.is_stopped_by_partition(request);
                let title = if is_past {
                    tr!("Not available until the heal")
                } else {
                    tr!("Not available")
                };
                let plain = match request.outcome {
                    Some(Outcome::Refused) => tr!("A request was refused"),
                    _ => tr!("A request timed out"),
                };
                let headline = Headline::new(Tone::Violated, title, sentence);
                return headline.plainly(plain).explained_by("available");
            }
            Self::Linearizable(_) => {
                let sentence =
                    tr!("The store answered {answered} of {count} request, with no stale read."
                        | "The store answered {answered} of {count} requests, with no stale read."
                            % total.begun());
                let sentence = report.noting_open_requests(sentence);
                Headline::new(Tone::Holds, tr!("Linearizable so far"), sentence)
                    .plainly(tr!("No read was stale"))
            }
            Self::ReadLost(_) => untested(Tone::Measured, tr!("The read got no answer")),
            Self::NoRead => latest_write::headline(report)
                .unwrap_or_else(|| untested(Tone::Waiting, tr!("Waiting for a read"))),
            Self::Unchecked => untested(Tone::Waiting, tr!("No result yet")),
        };
        headline.explained_by(linearizable.id)
    }

    /// Returns the answer to "Why?".
    pub fn reason(self, report: &ClusterReport<'_>) -> Option<Reason> {
        let request = self.request()?;
        let targets = report.operation_targets(request);
        match self {
            Self::NotLinearizable { .. } => report.stale_read_reason(request),
            Self::NotAvailable(_) => report.failure_reason(request),
            Self::Linearizable(_) => {
                let mut outcomes = report.operations().iter().map(|it| it.ended_by(report.now));
                let text = if outcomes.any(|it| matches!(it, Some(Outcome::Read(_, 2..)))) {
                    tr!(
                        "Every read so far included the value of the latest finished write, or of a \
                         write in progress. Of conflicting values, the check uses the one written last."
                    )
                } else {
                    tr!(
                        "Every read so far returned the value of the latest finished write, or of a \
                         write in progress. One copy of the data could have given the same answers."
                    )
                };
                Some(Reason::new("linearizable", text, targets))
            }
            Self::ReadLost(_) => {
                let text =
                    tr!("No store can answer a client that has lost contact with its replica.");
                let cause = report.cause(&report.operations()[request]);
                Some(Reason::new("request-timed-out", text, targets).because(cause))
            }
            Self::NoRead | Self::Unchecked => None,
        }
    }

    /// Returns the time at which the picture shows the finding completely.
    pub fn moment(self, report: &ClusterReport<'_>) -> Option<Time> {
        let decided = match self {
            Self::NotLinearizable { at, .. } => at,
            _ => report.operations()[self.request()?].ended?,
        };
        Some(report.settled_after(decided))
    }

    /// Like [`Self::moment`], but prefers a picture with the partition. Steady traffic also fails
    /// during the recovery from a partition, and those failures are not the point of the run, unless
    /// a setting has caused them.
    pub fn moment_in_partition<S: ObservableStore>(
        self,
        params: &impl Parameters,
        run: &Run<S>,
        report: &ClusterReport<'_>,
    ) -> Option<Time> {
        let is_cut = |at| report.record.connectivity_at(at).is_partitioned;
        let moment = self.moment(report)?;
        if !matches!(self, Self::NotAvailable(_)) || is_cut(moment) {
            return Some(moment);
        }
        let mut failures = report.failures_at_live_replicas();
        failures.retain(|it| it.ended.is_some_and(is_cut));
        machine::sort_by_key(&mut failures, |it| it.ended);
        let mut latest = failures.iter().rev().take(CANDIDATES_MAX);
        let is_explained =
            || self.most_surprising(params, run, report).explanation(params, run, report).is_some();
        let stopped = latest.find(|it| report.is_stopped_by_partition(it));
        let ended = stopped.filter(|_| !is_explained()).and_then(|it| it.ended);
        Some(ended.map_or(moment, |at| report.settled_after(at)))
    }

    /// Returns the caption at the finding's moment: the response to its request, and the cause.
    pub fn caption(self, report: &ClusterReport<'_>) -> String {
        let response = self.request().and_then(|it| report.caption(&report.operations()[it]));
        match (self, response) {
            (Self::Linearizable(read), Some(response)) => {
                // The read seems stale if it returns the older of the last two writes.
                let writes =
                    report.operations()[..read].iter().filter(|it| matches!(it.op, Op::Write(..)));
                let note = if writes
                    .rev()
                    .take(2)
                    .any(|it| it.ended_by(report.now) == Some(Outcome::Unknown))
                {
                    tr!("No read is stale: a write that timed out may take effect late, or never.")
                } else {
                    tr!("No read has missed a finished write.")
                };
                sentences(&response, note)
            }
            (_, response) => response.unwrap_or_else(|| self.headline(report).sentence),
        }
    }

    /// Returns the finding to explain. If the partition has stopped this finding's request, but a
    /// setting has made another request fail, the reader must learn about that setting.
    #[must_use]
    pub fn most_surprising<S: ObservableStore>(
        self,
        params: &impl Parameters,
        run: &Run<S>,
        report: &ClusterReport<'_>,
    ) -> Self {
        let operations = report.operations();
        if !matches!(self, Self::NotAvailable(it) if report.is_stopped_by_partition(&operations[it]))
        {
            return self;
        }
        let mut failures = report.failures_at_live_replicas();
        failures.retain(|it| !report.is_stopped_by_partition(it));
        let mut latest = failures.iter().rev().take(CANDIDATES_MAX);
        let other = latest.find(|it| explain_failure(params, run, report, it).is_some());
        let index = other.and_then(|other| operations.iter().rposition(|it| it.id == other.id));
        index.map_or(self, Self::NotAvailable)
    }

    /// Returns the setting that made the finding's request fail.
    pub fn explanation<S: ObservableStore>(
        self,
        params: &impl Parameters,
        run: &Run<S>,
        report: &ClusterReport<'_>,
    ) -> Option<Explanation> {
        let (Self::NotAvailable(request) | Self::ReadLost(request)) = self else { return None };
        explain_failure(params, run, report, &report.operations()[request])
    }
}

impl ClusterReport<'_> {
    /// Adds the number of open requests to a result's sentence that counts all requests.
    pub fn noting_open_requests(&self, sentence: String) -> String {
        match self.total().pending {
            0 => sentence,
            open => with_remark(
                sentence,
                &tr!("{count} request is still waiting."
                    | "{count} requests are still waiting." % open),
            ),
        }
    }

    /// Returns the index of the selected operation that was the last to end by `now`.
    pub fn last_ended(&self, is_selected: &dyn Fn(&ClientOperation) -> bool) -> Option<usize> {
        let all = self.operations().iter().enumerate();
        let ended = all.filter(|(_, it)| it.ended_by(self.now).is_some() && is_selected(it));
        ended.max_by_key(|(_, it)| it.ended).map(|(index, _)| index)
    }

    /// Returns the index of the last failure that counts against availability.
    fn last_failure_at_live_replica(&self) -> Option<usize> {
        let last = self.failures_at_live_replicas().into_iter().max_by_key(|it| it.ended)?;
        self.operations().iter().rposition(|it| it.id == last.id)
    }

    /// Returns the time at which the messages around an event at `at` have arrived. It precedes
    /// the next request, response, fault, repair or new leader, and does not depend on `now`.
    pub fn settled_after(&self, at: Time) -> Time {
        use diagram_kit::record::EventKind::{
            ConnectivityChanged, Crashed, Noted, Paused, Released, Restarted, Resumed,
        };
        let latency = self.network.delays.iter().map(sim::Delay::typical).max();
        let settled = (at + latency.unwrap_or(Time::ZERO) * SETTLING_DELAYS).min(self.end);
        let request = self.record.history.iter().map(|(time, _)| *time).find(|time| *time > at);
        let change = self.record.events.iter().find(|it| {
            it.at > at
                && matches!(
                    it.kind,
                    Noted(StoreEvent::BecameLeader(_))
                        | ConnectivityChanged
                        | Crashed
                        | Paused
                        | Released(_)
                        | Restarted(_)
                        | Resumed
                )
        });
        let next = request.into_iter().chain(change.map(|it| it.at));
        next.map(|time| time.saturating_sub(Time::ms(1))).fold(settled, Time::min).max(at)
    }

    /// Describes the response to a request with its causes, briefly enough for a caption. A
    /// successful write has no caption.
    pub fn caption(&self, request: &ClientOperation) -> Option<String> {
        self.with_brief_causes(&self.response(request)?.text, request)
    }

    /// Appends as many causes of a request to `response` as fit into a caption.
    pub(super) fn with_brief_causes(
        &self,
        response: &str,
        request: &ClientOperation,
    ) -> Option<String> {
        let causes = self.causes(request);
        // The faults matter more than the first cause, which is their effect at a replica.
        let mut wordings = (0..=causes.len()).map(|skipped| {
            causes[skipped..]
                .iter()
                .fold(response.to_owned(), |text, it| sentences(&text, &it.sentence))
        });
        wordings.find(|text| fits_caption(text))
    }
}

/// Returns true if a text is short enough for a caption.
pub fn fits_caption(text: &str) -> bool {
    length(text) <= CAPTION_MAX
}

/// Appends a remark to the sentence of a result, if both fit. The sentence must be true without it.
pub fn with_remark(sentence: String, remark: &str) -> String {
    Some(sentences(&sentence, remark)).filter(|it| length(it) <= SENTENCE_MAX).unwrap_or(sentence)
}

fn length(text: &str) -> usize {
    let mut plain = text.to_owned();
    scene::id_marks::unmark(&mut plain);
    plain.chars().count()
}

/// Returns true if the network has healed, and since then a request has succeeded, or the present
/// leader has been elected or has brought the replicas up to date.
fn has_recovered(report: &ClusterReport<'_>) -> bool {
    let (heal, now) = (report.record.connectivity_at(report.now), report.now);
    let is_later_success =
        |it: &ClientOperation| it.answered_by(now) && it.ended.is_some_and(|at| at > heal.at);
    let won_by = |at| Elections::of(report.record, at).won;
    let has_converged = |&(healed, converged): &(Time, Option<Time>)| {
        healed == heal.at && converged.is_some_and(|at| at <= now)
    };
    // Replicas that lack nothing, or that are down, converge without hearing from the leader.
    let has_reached_all = |leader| {
        let sent = report.record.messages.sent_during(heal.at, now).iter();
        let arrived =
            sent.filter(|it| it.from == leader && it.arrival().is_some_and(|at| at <= now));
        let unreached = NodeSet::first(report.servers()).minus(arrived.map(|it| it.to).collect());
        unreached.without(leader).is_empty()
    };
    let leads_all = |leader| {
        won_by(now) > won_by(heal.at)
            || report.record.heals.iter().any(has_converged) && has_reached_all(leader)
    };
    !heal.is_partitioned
        && (report.operations().iter().any(is_later_success)
            || report.leader_before(now).is_some_and(leads_all))
}

/// Returns remarks on a request that has found no leader, if none has been elected at all.
fn describe_missing_leader(report: &ClusterReport<'_>, request: &ClientOperation) -> Vec<String> {
    let failure = report.failure(request).filter(Failure::is_leaderless);
    let Some(failure) = failure.filter(|_| Elections::of(report.record, report.now).won == 0)
    else {
        return Vec::new();
    };
    let mut notes = report.record.notes_until(report.now);
    let delay = match notes.find(|it| matches!(it.2, StoreEvent::StartedElection(_))) {
        None => Some(tr!("No election has started.").to_owned()),
        Some((at, ..)) => (at > failure.at).then(|| {
            tr!("The first election began only at {at} s.", at = number::seconds(at.as_us(), 2))
        }),
    };
    [tr!("No leader has been elected.").to_owned()].into_iter().chain(delay).collect()
}

/// Describes the read `later`, which contradicts the finished operation `earlier`.
fn describe_stale_read(
    report: &ClusterReport<'_>,
    (earlier, later): (usize, usize),
) -> Option<String> {
    let (earlier, later) = (&report.operations()[earlier], &report.operations()[later]);
    let (Op::Read(key), Outcome::Read(old, _)) = (later.op, later.outcome?) else { return None };
    let (is_write, new) = match (earlier.op, earlier.outcome?) {
        (Op::Write(_, new), _) if new != old => (true, new),
        (_, Outcome::Read(new, _)) if new != old => (false, new),
        _ => return None,
    };
    let (client, gap) = (report.name(later.id.client), later.invoked - earlier.ended?);
    let (old, new) = (
        text::read_result(later),
        if is_write { text::assignment(key, new) } else { text::read_result(earlier) },
    );
    let duration = number::duration(gap.as_us());
    let is_empty = text::found_empty(later);
    let key = text::key(key);
    let empty = text::empty();
    Some(match (is_write, gap == Time::ZERO) {
        (true, false) if is_empty => {
            tr!("{client} found {key} {empty}, although the write {new} had finished {duration} \
                 earlier.")
        }
        (true, true) if is_empty => {
            tr!("{client} found {key} {empty}, although the write {new} had finished just before.")
        }
        (false, false) if is_empty => {
            tr!("{client} found {key} {empty}, although a read of {new} had finished {duration} \
                 earlier.")
        }
        (false, true) if is_empty => {
            tr!("{client} found {key} {empty}, although a read of {new} had finished just before.")
        }
        (true, false) => {
            tr!("{client} read {old}, although the write {new} had finished {duration} earlier.")
        }
        (true, true) => {
            tr!("{client} read {old}, although the write {new} had finished just before.")
        }
        (false, false) => {
            tr!("{client} read {old}, although a read of {new} had finished {duration} earlier.")
        }
        (false, true) => {
            tr!("{client} read {old}, although a read of {new} had finished just before.")
        }
    })
}

/// Counts the failed requests among all that have begun.
fn describe_failures(tally: Tally, is_linearizable: bool) -> String {
    let (failed, total) = (tally.failed(), tally.begun());
    match (failed > tally.refused, is_linearizable) {
        (false, _) if total == 1 => tr!("The first request was refused.").to_owned(),
        (true, _) if total == 1 => tr!("The first request timed out.").to_owned(),
        (false, false) => tr!("{count} of {total} requests was refused."
            | "{count} of {total} requests were refused." % failed),
        (true, false) => tr!("{count} of {total} requests was refused or timed out."
            | "{count} of {total} requests were refused or timed out." % failed),
        (false, true) => {
            tr!("{count} of {total} requests was refused, but the history is still linearizable."
                | "{count} of {total} requests were refused, but the history is still \
                   linearizable."
                    % failed)
        }
        (true, true) => {
            tr!("{count} of {total} requests was refused or timed out, but the history is still \
             linearizable."
                | "{count} of {total} requests were refused or timed out, but the history is \
                   still linearizable."
                    % failed)
        }
    }
}
