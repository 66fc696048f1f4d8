//! The attempts of the clients' requests, and the reports about each attempt.
//!
//! A client sends a request again after each timeout, so a request has one or more *attempts*. Each
//! report belongs to one attempt and has a time, so that a sentence cannot join the facts of two
//! attempts, or state a fact before it has happened.

use machine::{NodeId, OpId, Time};

/// One sending of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The request.
    pub request: OpId,
    /// The attempt's number within its request, from 1.
    pub number: u8,
    /// The server to which the client has sent it.
    pub server: NodeId,
    /// The send time.
    pub sent: Time,
}

/// The attempts of all requests, and the reports of type `R` about them.
#[derive(Clone, Debug)]
pub struct RequestLog<R> {
    attempts: Vec<Attempt>,
    /// The time, the request and the attempt's number of each report.
    reports: Vec<(Time, OpId, u8, R)>,
}

impl<R> Default for RequestLog<R> {
    fn default() -> Self {
        Self { attempts: Vec::new(), reports: Vec::new() }
    }
}

impl<R> RequestLog<R> {
    /// Records an attempt.
    pub fn add_attempt(&mut self, attempt: Attempt) {
        self.attempts.push(attempt);
    }

    /// Records a report about the attempt with this number.
    pub fn report(&mut self, at: Time, request: OpId, attempt: u8, report: R) {
        self.reports.push((at, request, attempt, report));
    }

    /// Returns the attempts that a request has made between two times, including both.
    pub fn attempts(
        &self,
        request: OpId,
        from: Time,
        to: Time,
    ) -> impl DoubleEndedIterator<Item = &Attempt> {
        let later = &self.attempts[self.attempts.partition_point(|it| it.sent < from)..];
        let period = &later[..later.partition_point(|it| it.sent <= to)];
        period.iter().filter(move |it| it.request == request)
    }

    /// Returns the latest attempt of any request of a client up to `now`.
    pub fn latest_attempt(&self, client: NodeId, now: Time) -> Option<&Attempt> {
        let past = &self.attempts[..self.attempts.partition_point(|it| it.sent <= now)];
        past.iter().rfind(|it| it.request.client == client)
    }

    /// Returns the reports about an attempt up to `now`.
    pub fn reports(
        &self,
        attempt: &Attempt,
        now: Time,
    ) -> impl DoubleEndedIterator<Item = &R> + use<'_, R> {
        let later = &self.reports[self.reports.partition_point(|it| it.0 < attempt.sent)..];
        let period = &later[..later.partition_point(|it| it.0 <= now)];
        let key = (attempt.request, attempt.number);
        period.iter().filter(move |it| (it.1, it.2) == key).map(|it| &it.3)
    }

    pub(super) fn position(&self) -> (usize, usize) {
        (self.attempts.len(), self.reports.len())
    }

    pub(super) fn rewind_to(&mut self, (attempts, reports): (usize, usize)) {
        self.attempts.truncate(attempts);
        self.reports.truncate(reports);
    }
}
