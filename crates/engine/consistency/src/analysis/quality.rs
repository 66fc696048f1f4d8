//! Measures the quality of service of a failure detector from its output.
//!
//! The metrics follow W. Chen, S. Toueg and M. K. Aguilera, "On the Quality of Service of Failure
//! Detectors" (IEEE Transactions on Computers 51(5), 2002), section 2.3. An S-transition goes from
//! trust to suspicion, and a T-transition goes back to trust. Any suspicion of a process that is up
//! is a mistake.

use machine::Time;

/// The output of one process's detector about one monitored process, with the ground truth.
#[derive(Clone, Copy, Debug)]
pub struct DetectorTrace<'a> {
    /// The time of each change of output, and true if the new output is suspicion. The initial
    /// output is trust.
    pub transitions: &'a [(Time, bool)],
    /// The intervals in which the monitored process was up: a start time and, if it crashed, a
    /// crash time.
    pub up_intervals: &'a [(Time, Option<Time>)],
    /// The end of the observation.
    pub until: Time,
}

/// The quality-of-service metrics of a detector, accumulated over any number of process pairs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct QualityOfService {
    /// The number of mistakes, which are S-transitions about a process that is up.
    pub mistakes: u32,
    /// The mistake durations T_M: the time from each mistake to the T-transition that corrects it.
    pub durations: Vec<Time>,
    /// The detection times T_D: the time from each crash to the final S-transition. A suspicion
    /// that began before the crash detected nothing, so it has no entry. The paper counts it as 0.
    pub detections: Vec<Time>,
    /// The number of crashes that were not suspected in the end.
    pub missed: u32,
    /// The total time for which monitored processes were up, summed over all pairs.
    pub uptime: Time,
    /// The part of `uptime` for which the processes were suspected.
    pub falsely_suspected: Time,
}

impl QualityOfService {
    /// Adds the trace of one pair of processes.
    pub fn add(&mut self, pair: &DetectorTrace<'_>) {
        for (index, &(from, crash)) in pair.up_intervals.iter().enumerate() {
            if from >= pair.until {
                break;
            }
            let crash = crash.filter(|at| *at <= pair.until);
            debug_assert!(
                crash.is_none_or(|crash| crash >= from),
                "a process crashes only after it starts"
            );
            self.add_uptime(pair.transitions, from, crash.unwrap_or(pair.until));
            if let Some(crash) = crash {
                let restart =
                    pair.up_intervals.get(index + 1).map_or(pair.until, |(from, _)| *from);
                self.add_crash(pair.transitions, crash, restart.min(pair.until));
            }
        }
    }

    /// Accounts for an interval in which the monitored process was up.
    fn add_uptime(&mut self, transitions: &[(Time, bool)], from: Time, to: Time) {
        self.uptime += to.saturating_sub(from);
        let mut suspected_since = is_suspected_at(transitions, from).then_some(from);
        let mut began_while_up = false;
        for &(at, suspects) in transitions.iter().filter(|(at, _)| *at > from && *at <= to) {
            match (suspects, suspected_since) {
                (true, None) => {
                    self.mistakes += 1;
                    suspected_since = Some(at);
                    began_while_up = true;
                }
                (false, Some(begun)) => {
                    self.falsely_suspected += at - begun;
                    // A suspicion that was correct before a restart has no mistake duration.
                    self.durations.extend(began_while_up.then(|| at - begun));
                    suspected_since = None;
                }
                (true, Some(_)) | (false, None) => {}
            }
        }
        self.falsely_suspected +=
            suspected_since.map_or(Time::ZERO, |begun| to.saturating_sub(begun));
        debug_assert!(self.falsely_suspected <= self.uptime, "mistakes lie within the uptime");
    }

    /// Accounts for a crash, given the detector's output at `to`.
    fn add_crash(&mut self, transitions: &[(Time, bool)], crash: Time, to: Time) {
        debug_assert!(transitions.is_sorted_by_key(|(at, _)| *at), "transitions are in order");
        match transitions.iter().rev().find(|(at, _)| *at <= to) {
            Some(&(at, true)) => self.detections.extend((at > crash).then(|| at - crash)),
            _ => self.missed += 1,
        }
    }

    /// Returns the mistake rate λ_M, in mistakes per minute for one pair. Returns `None` if no time
    /// was observed.
    #[must_use]
    pub fn mistake_rate(&self) -> Option<f64> {
        let minutes = self.uptime.as_s_f64() / 60.0;
        (minutes > 0.0).then(|| f64::from(self.mistakes) / minutes)
    }

    /// Returns the mean mistake recurrence time E(T_MR) in microseconds, or `None` if there was no
    /// mistake.
    ///
    /// The result is 1/λ_M (theorem 1 of the paper). The mean of the fully observed intervals would
    /// be too short when mistakes are rare, because it excludes every interval longer than the run.
    #[must_use]
    pub fn mistake_recurrence_time(&self) -> Option<f64> {
        let mistakes = f64::from(self.mistakes);
        (self.mistakes > 0).then(|| self.uptime.as_us() as f64 / mistakes)
    }

    /// Returns the query accuracy P_A, the probability that a process that is up is trusted at a
    /// random time.
    ///
    /// The numerator is the time for which processes were up and trusted. The denominator is the
    /// time for which they were up and monitored. Both are in microseconds.
    #[must_use]
    pub fn query_accuracy(&self) -> (u64, u64) {
        (self.uptime.saturating_sub(self.falsely_suspected).as_us(), self.uptime.as_us())
    }
}

/// Returns true if the detector's output is suspicion at time `at`. Changes at exactly that time
/// are included.
#[must_use]
pub fn is_suspected_at(transitions: &[(Time, bool)], at: Time) -> bool {
    transitions.iter().rev().find(|(when, _)| *when <= at).is_some_and(|(_, suspects)| *suspects)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn s(times: &[u64]) -> Vec<Time> {
        times.iter().map(|at| Time::s(*at)).collect()
    }

    fn measured(
        transitions: &[(u64, bool)],
        lives: &[(u64, Option<u64>)],
        until: u64,
    ) -> QualityOfService {
        let transitions: Vec<_> =
            transitions.iter().map(|(at, suspects)| (Time::s(*at), *suspects)).collect();
        let lives: Vec<_> =
            lives.iter().map(|(at, end)| (Time::s(*at), end.map(Time::s))).collect();
        let mut quality = QualityOfService::default();
        quality.add(&DetectorTrace {
            transitions: &transitions,
            up_intervals: &lives,
            until: Time::s(until),
        });
        quality
    }

    /// Figure 2 of the paper, with numbers: q is up all the time; p suspects it twice.
    #[test]
    fn mistakes_are_counted_and_timed() {
        let transitions = [(10, true), (12, false), (26, true), (32, false)];
        let quality = measured(&transitions, &[(0, None)], 60);
        assert_eq!(quality.mistakes, 2);
        assert_eq!(quality.durations, s(&[2, 6]));
        assert_eq!(quality.mistake_rate(), Some(2.0), "two in a minute");
        assert_eq!(quality.mistake_recurrence_time(), Some(30e6), "not the 16 s between the two");
        // Suspected for 8 of 60 seconds.
        assert_eq!(quality.query_accuracy(), (52_000_000, 60_000_000));
        assert_eq!((quality.detections, quality.missed), (vec![], 0));
    }

    #[test]
    fn detection_is_the_last_suspicion_after_the_crash() {
        // Crash at 20; suspected, trusted once more because of a late message, then for good at 25.
        let transitions = [(21, true), (23, false), (25, true)];
        let quality = measured(&transitions, &[(0, Some(20))], 60);
        assert_eq!((quality.detections, quality.mistakes, quality.missed), (s(&[5]), 0, 0));
        assert_eq!((quality.uptime, quality.falsely_suspected), (Time::s(20), Time::ZERO));
    }

    #[test]
    fn a_transition_at_the_end_of_the_observation_counts() {
        assert_eq!(measured(&[(18, true)], &[(0, None)], 18).mistakes, 1);
        assert_eq!(measured(&[(22, true)], &[(0, Some(20))], 22).detections, s(&[2]));
    }

    #[test]
    fn a_crash_during_a_mistake_is_neither_detected_nor_missed() {
        let quality = measured(&[(18, true)], &[(0, Some(20))], 60);
        assert_eq!((quality.detections, quality.missed, quality.mistakes), (vec![], 0, 1));
        assert_eq!((quality.falsely_suspected, quality.durations), (Time::s(2), vec![]));
    }

    #[test]
    fn an_unsuspected_crash_is_missed_only_within_the_observation() {
        assert_eq!(measured(&[], &[(0, Some(20))], 60).missed, 1);
        assert_eq!(measured(&[(30, true), (40, false)], &[(0, Some(20))], 60).missed, 1);
        assert_eq!(measured(&[], &[(0, Some(20))], 10).missed, 0);
    }

    #[test]
    fn after_a_restart_the_old_suspicion_is_wrong_but_no_new_mistake() {
        // Down from 20 to 30, suspected from 22 to 31.
        let quality = measured(&[(22, true), (31, false)], &[(0, Some(20)), (30, None)], 60);
        assert_eq!((quality.detections, quality.mistakes), (s(&[2]), 0));
        assert_eq!((quality.falsely_suspected, quality.uptime), (Time::s(1), Time::s(50)));
    }
}
