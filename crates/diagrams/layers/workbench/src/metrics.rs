//! The metrics of a workbench run, with the lower bounds and published figures to compare them
//! with.

use crate::Workbench;
use figure::Metric;
use i18n::tr;
use layers_shared::STEP;
use machine::Time;
use protocols::byzantine::max_faulty;

/// Returns the metric for the number of signatures.
pub fn signatures_sent(signatures: u64) -> Metric {
    Metric::count("signatures", tr!("signatures sent"), signatures)
}

/// Converts a time to a number of steps.
pub fn in_steps(time: Time) -> f64 {
    time.as_us() as f64 / STEP.as_us() as f64
}

impl Workbench<'_> {
    /// Returns the metrics of the run.
    pub fn metrics(self) -> Vec<Metric> {
        let record = self.record();
        let ended = record.last_decision_time(self.now);
        let (messages, signatures) = record.cost(ended.unwrap_or(self.now));
        let senders_note =
            if record.byzantine.is_empty() { "" } else { tr!("from honest processes") };
        let label = tr!("time until all decided");
        let time = if self.params.is_manual() {
            Metric::ms("duration", label, ended.map(|at| self.since_start(at).as_us() as f64))
        } else {
            Metric::new("steps", label, ended.map(in_steps)).unit(tr!("steps")).decimals(1)
        };
        let mut metrics = vec![
            time,
            Metric::count("messages", tr!("messages sent"), messages).note(senders_note),
        ];
        metrics.extend((self.subject().metrics)(self, signatures));
        metrics
    }

    /// Returns the number of processes that have finished, under this label.
    pub(super) fn informed(self, label: &'static str) -> Metric {
        Metric::count("heard", label, self.decision_count() as u64)
    }

    /// Returns the cost of agreement: the normal case, the protocol's `own` metrics, and the rounds.
    /// The normal case is a message count and a note on its duration, both derived from the
    /// protocol's description.
    pub(super) fn costs(
        self,
        normal_case: Option<(u64, &'static str)>,
        own: Vec<Metric>,
    ) -> Vec<Metric> {
        let usual = normal_case.map(|(messages, note)| {
            Metric::count("usual", tr!("messages without faults"), messages).note(note)
        });
        let round = self.record().rounds(self.now).map(f64::from);
        let rounds = Metric::new("rounds", tr!("latest view or round"), round);
        usual.into_iter().chain(own).chain([rounds]).collect()
    }

    /// Returns the signatures sent with their published complexity, and the lower bounds. These apply
    /// to deterministic protocols that always terminate.
    pub(super) fn with_lower_bounds(
        self,
        signatures: u64,
        complexity: &'static str,
    ) -> Vec<Metric> {
        let n = self.params.processes;
        // The number of Byzantine processes that n processes tolerate.
        let f = max_faulty(n as usize) as u64;
        vec![
            signatures_sent(signatures).note(complexity),
            // In some run, honest processes send n(f + 1)/4 signatures (Dolev & Reischuk 1985,
            // theorem 1). The bound counts every signer, so a protocol that combines them into
            // threshold signatures can send fewer.
            Metric::count(
                "least-signed",
                tr!("lower bound on signatures"),
                (n * (f + 1)).div_ceil(4),
            )
            .note(tr!("worst case, not combined")),
            // Every other process must receive a message, and some run has more than (f/2)²
            // messages (Dolev & Reischuk 1985).
            Metric::count(
                "least",
                tr!("worst-case lower bound on messages"),
                (n - 1).max(f * f / 4 + 1),
            ),
        ]
    }
}
