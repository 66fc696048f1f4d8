//! Performs the statements of Paxos and two-phase commit.

use super::{Outcome, Resolver};
use crate::characters::excerpt;
use crate::compiled::{Actual, ExpectationResult};
use crate::error::intended;
use crate::performance::Decision;
use crate::protocol::OUTCOMES;
use crate::statement::{Event, Line};
use figure::RunTarget;
use figure::stepper::Protocol;
use i18n::tr;
use machine::NodeId;
use sim::Intervention;

/// The coordinator of two-phase commit.
const COORDINATOR: NodeId = NodeId(0);

impl Resolver<'_> {
    pub(super) fn propose(&mut self, line: &Line, server: &str, word: &str) -> Outcome {
        let node = self.running_node(line, server)?;
        let code = self.cast.declare_proposal(line, word)?;
        self.run.act(Intervention::Command { node, code }, self.index);
        Ok(())
    }

    pub(super) fn start_transaction(&mut self, line: &Line, server: &str) -> Outcome {
        let node = self.running_node(line, server)?;
        if node != COORDINATOR {
            let name = self.cast.name(COORDINATOR);
            return Err(line.error(tr!("Only the coordinator, {name}, starts the transaction.")));
        }
        self.run.act(Intervention::Command { node, code: 1 }, self.index);
        if self.run.effects[self.index].messages.is_empty() {
            let message = tr!("The transaction has already started. A scenario has only one.");
            return Err(line.error(message));
        }
        Ok(())
    }

    pub(super) fn vote_no(&mut self, line: &Line, server: &str) -> Outcome {
        let node = self.running_node(line, server)?;
        let name = self.cast.name(node);
        if node == COORDINATOR {
            return Err(line.error(tr!("{name} is the coordinator. Only a participant votes.")));
        }
        if self.run.voters.contains(node) || self.run.decision(node).is_some() {
            return Err(line.error(tr!(
                "{name} has already voted or aborted. Put this line before the start of the transaction."
            )).for_readers(tr!("{name} has already voted or aborted.", name = self.marked(node))));
        }
        self.run.act(Intervention::Command { node, code: 0 }, self.index);
        Ok(())
    }

    /// Looks up a node that can act now.
    fn running_node(&mut self, line: &Line, server: &str) -> Outcome<NodeId> {
        let node = self.server(line, server)?;
        if self.run.stepper.is_up(node) && !self.run.stepper.is_paused(node) {
            return Ok(node);
        }
        let reason = |name: String| tr!("{name} cannot act, because it is not running.");
        Err(line.error(reason(self.cast.name(node))).for_readers(reason(self.marked(node))))
    }

    pub(super) fn until_decides(&mut self, line: &Line, server: &str) -> Outcome<String> {
        let node = self.server(line, server)?;
        self.wait_for(|run| run.decision(node).is_some());
        let name = self.cast.name(node);
        let message = match (self.run.decision(node), self.run.layout.protocol) {
            (Some(decision), _) => return Ok(self.describe_decision(decision)),
            (None, Protocol::Paxos) => tr!(
                "{name} does not decide. No node tries again by itself, so let a node that reaches \
                 a majority propose."
            ),
            (None, _) => tr!(
                "{name} does not decide. No timer fires by itself, so let a waiting node time out, \
                 or restart a crashed coordinator."
            ),
        };
        Err(line
            .error(message)
            .for_readers(self.missing_event(line, &Event::Decides(server.into()))?))
    }

    /// Checks that a node has decided the value with this word, or else nothing.
    pub(super) fn check_decision(
        &mut self,
        line: &Line,
        server: &str,
        word: Option<&str>,
    ) -> Outcome<ExpectationResult> {
        let node = self.server(line, server)?;
        let expected = word.map(|it| self.decision_value(line, it)).transpose()?;
        let decision = self.run.decision(node);
        let is_met = expected == decision.map(|it| Some(it.value));
        let undecided = || tr!("{name} has not decided.", name = self.cast.name(node));
        let result = decision.map_or_else(undecided, |it| self.describe_decision(it));
        Ok(expectation(is_met, word, result, Actual::Decision(node)))
    }

    pub(super) fn check_no_decision(&mut self) -> ExpectationResult {
        let Some(&first) = self.run.decisions.first() else {
            let result = tr!("No process has decided yet.");
            return expectation(true, None, result.to_owned(), Actual::Sentence(result.to_owned()));
        };
        self.mark(RunTarget::Process(&first.node.to_string()));
        expectation(false, None, self.describe_decision(first), Actual::Decision(first.node))
    }

    /// Returns the value that a word means, or `None` if no node has proposed it.
    fn decision_value(&self, line: &Line, word: &str) -> Outcome<Option<u32>> {
        if self.run.layout.protocol == Protocol::Paxos {
            return Ok(self.cast.value(word));
        }
        let value = OUTCOMES.iter().position(|it| it.eq_ignore_ascii_case(word));
        value.map(|it| Some(it as u32)).ok_or_else(|| {
            let message = tr!("In two-phase commit, a node decides commit, abort or nothing.");
            line.wrong_word(message.to_owned(), word, intended(word, OUTCOMES))
        })
    }

    pub(super) fn describe_decision(&self, Decision { node, value, at }: Decision) -> String {
        let name = self.cast.name(node);
        match (self.run.layout.protocol, value) {
            (Protocol::TwoPhaseCommit, 0) => tr!("{name} decides to abort at {at} s."),
            (Protocol::TwoPhaseCommit, _) => tr!("{name} decides to commit at {at} s."),
            _ => {
                let id = value.to_string();
                tr!("{name} decides {value} at {at} s.", value = self.cast.names.shown(&id))
            }
        }
    }
}

/// Returns the result of expecting the decision `word`, or none. `result` describes the run.
fn expectation(
    is_met: bool,
    word: Option<&str>,
    result: String,
    actual: Actual,
) -> ExpectationResult {
    let message = match word.map(excerpt) {
        _ if is_met => result,
        Some(expected) => tr!("Expected the decision {expected}. {result}"),
        None => tr!("Expected no decision. {result}"),
    };
    ExpectationResult::new(is_met, message, actual)
}
