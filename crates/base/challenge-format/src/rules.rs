//! States the rules of a system model as text, for a challenge whose author has not written any.

use crate::model::{Goal, Partitions, SystemModel, Workload};
use i18n::tr;

impl SystemModel {
    /// Returns the rules that the adversary enforces, one or two sentences each.
    #[must_use]
    pub fn standard_rules(self) -> Vec<String> {
        let mut rules = vec![tr!("There are {nodes} nodes, numbered from 0.", nodes = self.nodes)];
        rules.extend(self.workload_rules().iter().map(|rule| (*rule).to_owned()));
        rules.extend(self.goals.iter().map(|goal| self.goal_rule(goal).to_owned()));
        rules.extend(self.timing_rules());
        rules.extend(self.node_rules());
        rules.extend(self.network_rules());
        rules
    }

    fn workload_rules(self) -> Vec<&'static str> {
        let data = match self.workload {
            Workload::Consensus => {
                return vec![tr!(
                    "Each running node proposes 0 or 1 before the first message arrives, and \
                     before any time passes."
                )];
            }
            Workload::Register => tr!("The register x starts at 0."),
            Workload::Set => tr!(
                "The set starts empty. A write adds a value. A read returns an array of written \
                 values, each at most once, in any order."
            ),
        };
        let clients =
            tr!("Each node has one client, which has one request open at a time. Request ids and \
             written values are distinct integers, in no particular order.");
        vec![data, clients]
    }

    fn goal_rule(self, goal: Goal) -> &'static str {
        match goal {
            Goal::Linearizable => {
                tr!("Linearizable means that one copy of x could have given all answers. In \
                 particular, a read must not return an older value than any write or read that \
                 finished before it began.")
            }
            Goal::Converges if self.workload == Workload::Set => tr!(
                "The final reads begin once the writes and the faults have ended, and the nodes \
                 have stopped or only repeat the same steps. Each running node must then return \
                 the same set, with every value whose write was acknowledged."
            ),
            Goal::Converges => tr!(
                "The final reads begin once the writes and the faults have ended, and the nodes \
                 have stopped or only repeat the same steps. Each running node must then return \
                 the same value, which must not be overwritten. An acknowledged write overwrites \
                 0, and the earlier acknowledged writes of the same client."
            ),
            Goal::Agreement => tr!("All decisions in a run must be equal."),
            Goal::Validity => tr!("A decided value must be one that was proposed."),
            Goal::Answers => tr!("A node that keeps running must answer every request."),
            Goal::Termination => tr!("Every node that keeps running must call decide."),
        }
    }

    fn timing_rules(self) -> Vec<String> {
        let (timing, mut rules) = (self.timing, Vec::new());
        let delays = match (timing.max_delay_ms, timing.calm) {
            (None, _) => tr!("Messages can take any time and overtake each other.").to_owned(),
            (Some(ms), false) => {
                tr!("A message takes from 0 to {ms} ms, so messages can overtake each other.")
            }
            (Some(ms), true) => tr!(
                "Messages can take any time and overtake each other. Once the network is calm, a \
                 message takes at most {ms} ms."
            ),
        };
        let timers = match (timing.max_delay_ms, timing.calm) {
            _ if !timing.timers => tr!("There are no timers."),
            (None, _) => tr!("A timer can expire at any time."),
            (Some(_), false) => tr!("Timers are exact."),
            (Some(_), true) => {
                tr!("A timer can expire at any time. Once the network is calm, timers are exact.")
            }
        };
        if timing.calm {
            let calm = match self.faults.crashes {
                0 => tr!(
                    "At some moment, the network becomes calm, and all faults end. The nodes are \
                     not told when, and they may wait until then."
                ),
                _ => tr!(
                    "At some moment, the network becomes calm, and all faults except crashes end. \
                     The nodes are not told when, and they may wait until then."
                ),
            };
            rules.push(calm.to_owned());
        }
        rules.extend([delays, timers.to_owned()]);
        rules
    }

    fn node_rules(self) -> Vec<String> {
        let mut rules = Vec::new();
        if self.faults.crashes > 0 {
            rules.push(tr!(
                "Any node may crash and stay down forever, but only one node is down at a time."
                | "Any node may crash and stay down forever, but at most {count} nodes are down \
                   at a time." % self.faults.crashes
            ));
            let messages = tr!(
                "A node that is down receives nothing. Any of its own messages that are still in \
                 flight may be lost."
            );
            rules.push(messages.to_owned());
        }
        if self.faults.restarts {
            let restart = tr!(
                "Any node may restart, even several times. It then runs start again, gets back \
                 its old this.disk, and runs on_restart. Its timers and the rest of its state are \
                 lost."
            );
            let input = match self.is_consensus() {
                true => tr!(
                    "A restarted node does not get its proposal again, and its earlier decision \
                     still counts."
                ),
                false => {
                    tr!("The client of a restarted node gives up its open request. An unanswered \
                     write may still take effect.")
                }
            };
            rules.extend([restart, input].map(str::to_owned));
        }
        rules
    }

    fn network_rules(self) -> Vec<String> {
        let (faults, mut rules) = (self.faults, Vec::new());
        let has_partitions = faults.partitions != Partitions::None;
        if has_partitions {
            rules.push(tr!(
                "A partition may cut one node off, and loses the messages that would cross."
                    | "A partition may cut up to {count} nodes off from the others, and loses the \
                   messages that would cross."
                        % self.nodes
                        / 2
            ));
        }
        let must_not_wait = self.liveness_goal().filter(|_| has_partitions && !self.timing.calm);
        let sentences = [
            (faults.partitions == Partitions::Permanent, tr!("The partition never heals.")),
            (
                faults.partitions == Partitions::Temporary,
                tr!("One partition can follow another. The nodes are not told when one heals."),
            ),
            (
                must_not_wait == Some(Goal::Answers),
                tr!("Requests must be answered on both sides, even while a partition lasts."),
            ),
            (
                must_not_wait == Some(Goal::Termination),
                tr!("The nodes must decide on both sides, even while a partition lasts."),
            ),
            (faults.loss, tr!("Any finite number of messages may be lost.")),
            (faults.duplication, tr!("A message may arrive any finite number of times.")),
            (true, tr!("There are no faults other than those that these rules name.")),
        ];
        let applicable = sentences.into_iter().filter(|(applies, _)| *applies);
        rules.extend(applicable.map(|(_, rule)| rule.to_owned()));
        rules
    }
}
