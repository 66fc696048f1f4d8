//! The metrics of a workbench run, with the lower bounds and published figures to compare them
//! with.

use super::Workbench;
use crate::protocol::State;
use check::analysis::{clocks, mining};
use diagram_kit::agreement::EventKind;
use figure::Metric;
use i18n::tr;
use layers_shared::STEP;
use layers_shared::params::{MiningAttack, Subject};
use machine::{NodeId, Time};
use protocols::byzantine::local_coin::LocalCoin;
use protocols::byzantine::max_faulty;
use protocols::consensus::Note;
use protocols::crdt::escrow;

/// The maximum number of messages whose order is compared.
const COMPARED_MESSAGES_MAX: usize = 200;

fn in_steps(time: Time) -> f64 {
    time.as_us() as f64 / STEP.as_us() as f64
}

fn percent(id: &'static str, label: &'static str, share: f64) -> Metric {
    Metric::new(id, label, Some(share * 100.0)).unit("%").decimals(2)
}

impl Workbench<'_> {
    /// Returns the metrics of the run.
    pub fn metrics(self) -> Vec<Metric> {
        let record = self.narrator().record();
        let ended = record.last_decision_time(self.now);
        let (messages, signatures) = record.cost(ended.unwrap_or(self.now));
        let senders_note =
            if record.byzantine.is_empty() { "" } else { tr!("from honest processes") };
        let informed =
            |label| Metric::count("heard", label, record.decisions(self.now).count() as u64);
        let mut metrics = vec![
            Metric::new("steps", tr!("time until all decided"), ended.map(in_steps))
                .unit(tr!("steps"))
                .decimals(1),
            Metric::count("messages", tr!("messages sent"), messages).note(senders_note),
        ];
        metrics.extend(match self.params.show {
            Subject::Gossip => {
                let n = self.params.processes as f64;
                // Push gossip informs all processes in about log2 n + ln n rounds (Pittel 1987).
                let expected = Metric::new(
                    "expected",
                    tr!("expected time for push gossip"),
                    Some(libm::log2(n) + libm::log(n)),
                );
                vec![
                    informed(tr!("processes with the rumour")),
                    expected.unit(tr!("steps")).decimals(1),
                ]
            }
            Subject::Data => [informed(tr!("replicas with all updates"))]
                .into_iter()
                .chain(self.clocks())
                .collect(),
            Subject::Chain => self.mining(),
            Subject::Bank => self.withdrawals(),
            Subject::Commit => self.commit_metrics(),
            Subject::Vote => Vec::new(),
            _ => self.costs(signatures),
        });
        if self.params.show == Subject::Cachin {
            let round = ended.map(|_| self.decision_round().into());
            metrics.push(Metric::new("decision-round", tr!("round of the last decision"), round));
        }
        let shares = self.shares_needed().filter(|_| self.params.lifecycle);
        metrics.extend(
            shares.map(|it| Metric::count("shares", tr!("shares that reveal a coin"), it as u64)),
        );
        metrics
    }

    /// Returns the latest round in which an honest process has decided, or 0.
    pub(super) fn decision_round(self) -> u32 {
        let record = self.narrator().record();
        let (mut rounds, mut latest) = (vec![0; record.proposals.len()], 0);
        for event in record.events_until(self.now) {
            match event.kind {
                EventKind::Noted(Note::EnteredRound(round)) => rounds[event.node.index()] = round,
                EventKind::Noted(Note::Decided(_)) => {
                    latest = rounds[event.node.index()].max(latest);
                }
                _ => {}
            }
        }
        latest
    }

    /// Returns the cost of agreement, with the published complexity and the lower bounds.
    fn costs(self, signatures: u64) -> Vec<Metric> {
        let params = self.params;
        let n = params.processes;
        // The number of Byzantine processes that n processes tolerate.
        let f = max_faulty(n as usize) as u64;
        let mut metrics = Vec::new();
        if let Some((messages, note)) = self.normal_case() {
            metrics
                .push(Metric::count("usual", tr!("messages without faults"), messages).note(note));
        }
        let signed = Metric::count("signatures", tr!("signatures sent"), signatures);
        match params.show {
            // The lower bounds apply to deterministic protocols that always terminate.
            Subject::Pbft | Subject::HotStuff => metrics.extend([
                signed.note(if params.show == Subject::Pbft {
                    tr!("paper: O(n²)")
                } else {
                    tr!("paper: O(n)")
                }),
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
            ]),
            Subject::Flood => {
                let crashes = self.narrator().record().crashes(self.now) as u64;
                // The number of different values that may be decided.
                let k = params.values;
                // With early decisions, k-set agreement takes at most ⌊crashes / k⌋ + 2 rounds
                // (Dolev, Reischuk & Strong 1990; Chaudhuri et al. 2000).
                let round_bound = if params.early { crashes / k + 2 } else { params.rounds };
                metrics.push(Metric::count(
                    "enough",
                    tr!("upper bound on rounds"),
                    round_bound.min(params.rounds),
                ));
            }
            // The formula for local coins assumes that an adversary orders the messages.
            Subject::Local if params.ordered => {
                let expected_rounds = LocalCoin::expected_rounds(n as usize);
                metrics.push(
                    Metric::new("coins", tr!("expected rounds"), Some(expected_rounds)).decimals(1),
                );
            }
            _ => metrics.push(signed),
        }
        let round = self.narrator().record().rounds(self.now).map(f64::from);
        metrics.push(Metric::new("rounds", tr!("latest view or round"), round));
        if self.params.has_log() {
            metrics.extend(self.checkpoints());
        }
        metrics
    }

    /// Returns the message count of the normal case and a note on its duration, both derived from
    /// the protocol's description.
    fn normal_case(self) -> Option<(u64, &'static str)> {
        let n = self.params.processes;
        match self.params.show {
            Subject::Pbft if self.params.has_log() => {
                Some((self.params.log_messages(), tr!("for all requests")))
            }
            // Pre-prepare, prepare by all but the leader, commit by all.
            Subject::Pbft => Some(((n - 1) + (n - 1) * (n - 1) + n * (n - 1), tr!("in 3 steps"))),
            // Four broadcasts from the leader, and three votes from each other replica.
            Subject::HotStuff => Some((7 * (n - 1), tr!("in 7 steps"))),
            // One broadcast from the sender, then echo and ready from all processes.
            Subject::Broadcast => Some(((n - 1) + 2 * n * (n - 1), tr!("in 3 steps"))),
            // Each process broadcasts a value and a coin share.
            Subject::Rabin => Some((2 * n * (n - 1), tr!("per round"))),
            _ => None,
        }
    }

    /// Returns the probabilities that describe the liveness and safety of the longest chain.
    fn mining(self) -> Vec<Metric> {
        let params = self.params;
        let attacker_share = params.byzantine as f64 / params.processes as f64;
        let depth = params.depth as u32;
        let steps_per_block = params.every as f64;
        let expected_honest_blocks = (1.0 - attacker_share) * in_steps(self.now) / steps_per_block;
        let confirmation = percent(
            "confirmed",
            tr!("probability of a decision by now"),
            // The cap keeps the display from rounding up to a certain 100 %.
            mining::confirmation_probability(expected_honest_blocks, depth).min(0.9999),
        );
        let attack_metrics = match params.mining {
            MiningAttack::Withhold => Self::double_spend_risks(attacker_share, depth),
            MiningAttack::Selfish => self.selfish_mining_shares(attacker_share),
        };
        [confirmation].into_iter().chain(attack_metrics).collect()
    }

    /// Returns the probability that a withheld chain reverses a decision (Rosenfeld 2012), and
    /// Nakamoto's estimate of it.
    fn double_spend_risks(attacker_share: f64, depth: u32) -> [Metric; 2] {
        let risk = |id, label, probability: f64| {
            percent(id, label, probability).decimals(if probability < 1e-3 { 6 } else { 2 })
        };
        [
            risk(
                "risk",
                tr!("probability of a reversal"),
                mining::double_spend_rosenfeld(attacker_share, depth),
            ),
            risk(
                "nakamoto",
                tr!("Nakamoto's estimate"),
                mining::double_spend_nakamoto(attacker_share, depth),
            ),
        ]
    }

    /// Returns the selfish miners' share of the blocks in an honest process's chain, and the share
    /// that their mining power predicts (Eyal & Sirer 2014, equation 8).
    fn selfish_mining_shares(self, attacker_share: f64) -> [Metric; 2] {
        // The attackers are taken alternately from both ends of the list of processes.
        let first_honest = NodeId(self.params.byzantine.div_ceil(2) as u8);
        let attacker_and_total_blocks = match self.run.playhead().state(first_honest) {
            Some(State::Chain(state)) => {
                (state.chain.by_attackers.into(), state.chain.length.into())
            }
            _ => (0, 0),
        };
        [
            Metric::percent(
                "theirs",
                tr!("attackers' share of this chain"),
                attacker_and_total_blocks,
            ),
            percent(
                "selfish",
                tr!("share predicted by Eyal and Sirer"),
                mining::selfish_mining_share(attacker_share),
            ),
        ]
    }

    fn withdrawals(self) -> Vec<Metric> {
        let sum = |id, label, count: fn(&escrow::State) -> u32| {
            Metric::count(id, label, self.branches().map(count).sum::<u32>().into())
        };
        vec![
            sum("paid", tr!("withdrawals paid"), |branch| branch.paid),
            sum("refused", tr!("withdrawals refused"), |branch| branch.refused),
            sum("waited", tr!("withdrawals that waited"), |branch| branch.waited),
        ]
    }

    /// Measures how well vector, Lamport and hybrid clocks order the run's events.
    fn clocks(self) -> [Metric; 3] {
        // Each message has a sender, a receiver, a send time and, if it arrived, an arrival time.
        let ended = self.run.trail().messages();
        let ended = ended.map(|message| {
            (
                message.from,
                message.to,
                message.sent,
                message.lost.is_none().then_some(message.ended),
            )
        });
        let in_flight = self
            .run
            .playhead()
            .in_flight_messages()
            .map(|message| (message.from, message.to, message.sent, None));
        let sent: Vec<clocks::MessageTimes> =
            ended.chain(in_flight).take(COMPARED_MESSAGES_MAX).collect();
        let read_clock = |node, now| self.run.setup().read_clock(node, now).time;
        let comparison = clocks::compare(self.params.processes as usize, &sent, &read_clock);
        let share = |id, label, clocks::PairCounts { correct, inverted }| {
            let unordered = comparison.pairs - correct - inverted;
            Metric::percent(id, label, (correct, comparison.pairs))
                .note(tr!("{inverted} wrong, {unordered} unordered"))
        };
        [
            share("caused", tr!("correctly ordered by vector clocks"), comparison.vector),
            share("lamport", tr!("correctly ordered by Lamport clocks"), comparison.lamport),
            share("hybrid", tr!("correctly ordered by hybrid clocks"), comparison.hybrid),
        ]
    }
}
