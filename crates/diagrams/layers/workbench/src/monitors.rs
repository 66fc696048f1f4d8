//! The properties that are checked in a workbench run, and their verdicts.
//!
//! The *workbench* simulates one protocol. A [`Claim`] is the id of a property, with its label for
//! when it holds. `waiting_unless` marks a verdict as not tested yet, as long as the run has had no
//! opportunity to violate the property.

use super::{Workbench, list};
use crate::protocol::{Protocol, State};
use crate::setup::{approximate_inputs, byzantine};
use crate::states;
use check::analysis::convergence::find_divergence;
use diagram_kit::agreement::{DECIDED, VALID};
use figure::names::node::marked;
use figure::{Claim, Verdict, VerdictStatus, sentences};
use i18n::{tr, translate};
use layers_shared::params::Subject;
use machine::{NodeId, NodeSet};
use protocols::byzantine::approximate::EPSILON;
use scene::number;

/// The claim that replicas with the same updates hold the same data.
pub const CONVERGENCE: Claim = ("convergence", tr!(const "same updates, same data"));
/// The claim that the final values of approximate agreement are within 1 of each other.
pub const CLOSENESS: Claim = ("close", tr!(const "all within 1 of each other"));
/// The claim that either all honest processes deliver a broadcast or none does.
pub const TOTALITY: Claim = ("totality", tr!(const "totality"));
/// The claim that the bank's balance is not negative.
pub const COVERED: Claim = ("covered", tr!(const "not overdrawn"));

impl Workbench<'_> {
    /// Returns the verdicts for the protocol's properties.
    pub fn verdicts(self) -> Vec<Verdict> {
        let mut verdicts = self.protocol_verdicts();
        if let Some(vacuous) = self.narrator().record().termination_without_survivors(self.now)
            && let Some(termination) = verdicts.iter_mut().find(|verdict| verdict.id == DECIDED.0)
        {
            *termination = vacuous;
        }
        verdicts
    }

    fn protocol_verdicts(self) -> Vec<Verdict> {
        let record = self.narrator().record();
        if matches!(self.params.show, Subject::Gossip | Subject::Data) {
            let (label, status, since) = match record.last_decision_time(self.now) {
                None => (tr!("updates still spreading"), VerdictStatus::Unknown, None),
                since => (tr!("all have every update"), VerdictStatus::Holds, since),
            };
            let explanation =
                tr!("Updates spread from peer to peer. No process learns when all have them.");
            let dissemination = Verdict::new(DECIDED.0, label, status, explanation).since(since);
            let convergence = (self.params.show == Subject::Data).then(|| self.convergence());
            return convergence.into_iter().chain([dissemination]).collect();
        }
        match &self.run.setup().machine {
            Protocol::Close(_) => vec![self.closeness(), self.termination()],
            Protocol::Bank(bank) => {
                let paid = self.branches().any(|branch| branch.paid > 0);
                let covered = covered(bank.balance(self.branches()))
                    .waiting_unless(paid, tr!("No branch has paid a withdrawal yet."));
                vec![covered, self.termination()]
            }
            Protocol::Commit(_) => self.commit_verdicts(),
            Protocol::Chain(_) => vec![self.finality(), self.validity(), self.termination()],
            Protocol::Broadcast(_) => {
                vec![self.agreement(), self.validity(), self.totality(), self.termination()]
            }
            _ => vec![self.agreement(), self.validity(), self.termination()],
        }
    }

    /// Returns the number of decisions of honest processes so far.
    fn decision_count(self) -> usize {
        self.narrator().record().decisions(self.now).count()
    }

    /// Returns the number of different values that honest processes have decided.
    pub(super) fn decided_values(self) -> usize {
        let mut values: Vec<_> =
            self.narrator().record().decisions(self.now).map(|(_, _, value)| value).collect();
        machine::sort(&mut values);
        values.dedup();
        values.len()
    }

    /// Checks agreement under proof of work, where it can be violated but is never certain.
    fn finality(self) -> Verdict {
        let verdict = self.agreement();
        if verdict.status == VerdictStatus::Violated {
            return verdict;
        }
        let explanation = tr!("No decision has been undone, but a longer chain can still appear.");
        Verdict::new(verdict.id, tr!("agreement so far"), VerdictStatus::Unknown, explanation)
    }

    /// Checks that all honest processes deliver if one does.
    fn totality(self) -> Verdict {
        let (record, world) = (self.narrator().record(), self.run.playhead());
        let waiting = record.undecided(self.now);
        let Some((_, first, _)) = record.decisions(self.now).next().filter(|_| !waiting.is_empty())
        else {
            let explanation = tr!("All honest processes that are up have delivered, or none has.");
            return Verdict::new(
                TOTALITY.0,
                translate(TOTALITY.1),
                VerdictStatus::Holds,
                explanation,
            )
            .waiting_unless(
                self.decision_count() > 0,
                tr!("No honest process has delivered yet."),
            );
        };
        // A paused process may still send or receive something when it resumes.
        let paused = NodeSet::first(world.size()).iter().any(|node| world.paused(node));
        let (name, others) = (marked(first), list(waiting));
        let (label, status, explanation) = if paused || world.in_flight() > 0 {
            let explanation = tr!("{name} has delivered. Still waiting to deliver: {others}.");
            (tr!("only some have delivered"), VerdictStatus::Unknown, explanation)
        } else {
            let explanation =
                tr!("{name} has delivered, but {others} has not, and no message is in flight."
                    | "{name} has delivered, but {others} have not, and no message is in flight."
                        % waiting.len());
            (tr!("no totality"), VerdictStatus::Violated, explanation)
        };
        Verdict::new(TOTALITY.0, label, status, explanation)
    }

    /// Checks that the number of distinct decisions is within the protocol's limit.
    fn agreement(self) -> Verdict {
        if self.params.has_log() {
            return self.log_agreement();
        }
        let record = self.narrator().record();
        let values = self.decided_values();
        let max = if self.params.show == Subject::Flood { self.params.values as usize } else { 1 };
        if max == 1 {
            return record.agreement(self.now);
        }
        let explanation = tr!("Distinct decisions: {values}. The limit is {max}.");
        if values > max {
            return Verdict::new(
                "agreement",
                tr!("no agreement"),
                VerdictStatus::Violated,
                explanation,
            );
        }
        Verdict::new("agreement", tr!("agreement"), VerdictStatus::Holds, explanation)
            .waiting_unless(
                self.decision_count() > max,
                tr!("Too few processes have decided to exceed the limit."),
            )
    }

    /// Checks that every decided value was proposed. A Byzantine leader may propose any value. A
    /// coin only chooses between values of honest processes, and a broadcast depends only on its
    /// sender.
    fn validity(self) -> Verdict {
        let record = self.narrator().record();
        let all = NodeSet::first(record.proposals.len());
        let honest = all.minus(record.byzantine);
        let proposed: Vec<_> = honest.iter().map(|node| record.proposals[node.index()]).collect();
        let any_value_valid = match self.params.show {
            Subject::Oral | Subject::Signed | Subject::Broadcast => {
                record.byzantine.contains(NodeId(0))
            }
            Subject::Coin | Subject::Rabin | Subject::Cachin | Subject::Local | Subject::Vote => {
                false
            }
            _ => !record.byzantine.is_empty(),
        };
        if any_value_valid {
            let explanation =
                tr!("A Byzantine node may propose any value, and that value may be decided.");
            return Verdict::new(VALID.0, translate(VALID.1), VerdictStatus::Holds, explanation)
                .waiting_unless(
                    self.decision_count() > 0,
                    tr!("No honest process has decided yet."),
                );
        }
        record.validity(self.now, &proposed)
    }

    fn termination(self) -> Verdict {
        let record = self.narrator().record();
        if let Some(at) = record.last_decision_time(self.now) {
            let explanation = tr!("Every honest process that is up has decided.");
            return Verdict::new(
                DECIDED.0,
                translate(DECIDED.1),
                VerdictStatus::Holds,
                explanation,
            )
            .since(Some(at));
        }
        let waiting = record.undecided(self.now);
        let explanation = tr!(
            "{names} has not decided yet. A finite run cannot refute termination."
                | "{names} have not decided yet. A finite run cannot refute termination."
                    % waiting.len(),
            names = list(waiting)
        );
        Verdict::new(DECIDED.0, tr!("not all have decided"), VerdictStatus::Unknown, explanation)
    }

    /// Checks that replicas with the same updates hold the same data.
    fn convergence(self) -> Verdict {
        let all = NodeSet::first(self.params.processes as usize);
        let replicas: Vec<_> =
            all.iter().filter_map(|node| Some((node, self.replica_data(node)?))).collect();
        let states: Vec<_> =
            replicas.iter().map(|(_, replica)| (&replica.seen, &replica.data)).collect();
        let Some((first, second)) = find_divergence(&states) else {
            let explanation =
                tr!("Replicas with the same updates hold the same data, regardless of \
                       order and duplication. (Shapiro et al. 2011)");
            return Verdict::new(
                CONVERGENCE.0,
                translate(CONVERGENCE.1),
                VerdictStatus::Holds,
                explanation,
            )
            .waiting_unless(
                self.decision_count() > 1,
                tr!("No two replicas have received all updates yet."),
            );
        };
        let [(a, a_data), (b, b_data)] = [first, second]
            .map(|index| (marked(replicas[index].0), states::data(&replicas[index].1.data)));
        let explanation =
            tr!("{a} has {a_data} and {b} has {b_data}, although both received the same updates.");
        Verdict::new(CONVERGENCE.0, tr!("no convergence"), VerdictStatus::Violated, explanation)
    }

    /// Checks that the honest outputs are close to each other and within the range of the honest
    /// inputs. All values are in hundredths.
    fn closeness(self) -> Verdict {
        let honest = NodeSet::first(self.params.processes as usize).minus(byzantine(self.params));
        let inputs = approximate_inputs(self.params);
        let inputs: Vec<u32> = honest.iter().map(|node| inputs[node.index()]).collect();
        let outputs = honest.iter().filter_map(|node| match self.run.playhead().state(node)? {
            State::Close(state) if state.is_done() => Some(state.now.value),
            _ => None,
        });
        let outputs: Vec<u32> = outputs.collect();
        let range = |values: &[u32]| (values.iter().min().copied(), values.iter().max().copied());
        let (input_min, input_max) = range(&inputs);
        let (output_min, output_max) = range(&outputs);
        let spread = output_max.zip(output_min).map_or(0, |(max, min)| max - min);
        let outside = !outputs.is_empty() && (output_min < input_min || output_max > input_max);
        let distance = number::decimal(f64::from(spread) / 100.0, 2);
        let finding = if outside {
            tr!(
                "The final values are {distance} apart, and outside the range of the honest inputs."
            )
        } else {
            tr!("The final values are {distance} apart, and within the range of the honest inputs.")
        };
        let guarantee = tr!(
            "Closeness is guaranteed if fewer than a fifth of the processes are Byzantine. (Dolev \
             et al. 1986)"
        );
        let explanation = sentences(&finding, guarantee);
        let verdict = |label, status| Verdict::new(CLOSENESS.0, label, status, explanation);
        if spread > EPSILON || outside {
            verdict(tr!("values not close"), VerdictStatus::Violated)
        } else {
            verdict(translate(CLOSENESS.1), VerdictStatus::Holds).waiting_unless(
                outputs.len() > 1,
                tr!("Fewer than two honest processes have finished."),
            )
        }
    }
}

/// Checks that the bank is not overdrawn.
fn covered(balance: i64) -> Verdict {
    let (label, status) = if balance < 0 {
        (tr!("overdrawn"), VerdictStatus::Violated)
    } else {
        (translate(COVERED.1), VerdictStatus::Holds)
    };
    let explanation = tr!("After all payments, the balance is {balance}.");
    Verdict::new(COVERED.0, label, status, explanation)
}
