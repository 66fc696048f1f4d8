//! Checks the expectations about a server's value and about a waiting client or participant.

use super::run::Watch;
use super::{Outcome, Resolver};
use crate::characters::excerpt;
use crate::compiled::{Actual, ExpectationResult};
use crate::deviation;
use crate::error::intended;
use crate::parse::spelled;
use crate::statement::Line;
use figure::names::value;
use figure::stepper::{MessageClass, Protocol, Reply};
use figure::{RunTarget, sentences};
use i18n::tr;
use machine::NodeId;

/// The number of keys whose values a picture shows in its servers.
const SHOWN_KEYS: u8 = 3;

impl Resolver<'_> {
    /// Checks that a client's latest request has not ended, or that a node of two-phase commit waits.
    pub(super) fn check_waiting(&mut self, line: &Line, name: &str) -> Outcome<ExpectationResult> {
        if self.run.layout.protocol == Protocol::TwoPhaseCommit {
            return self.check_waiting_node(line, name);
        }
        let node = self.cast.client(line, name).map_err(|error| {
            let message = tr!("{name} is a server. Only a client waits for an answer.");
            if self.cast.server(line, name).is_ok() { line.error(message) } else { error }
        })?;
        let client = self.cast.name(node);
        let latest = self.run.latest_operation(node).filter(|(_, it)| it.line.is_some());
        let Some((index, request)) = latest else {
            return Err(line.error(tr!("{client} has not made a request yet.")));
        };
        let at = request.ended.unwrap_or(request.invoked);
        let result = match request.reply {
            None => tr!("{client} has been waiting for an answer since {at} s."),
            Some(Reply::Written) => tr!("The write of {client} was confirmed at {at} s."),
            Some(Reply::Read(_) | Reply::Siblings) => {
                tr!("The read of {client} returned at {at} s.")
            }
            Some(Reply::Refused) => tr!("The store refused the request of {client} at {at} s."),
            Some(Reply::Unknown) => {
                tr!("The request of {client} ended without a result at {at} s.")
            }
        };
        let is_met = request.reply.is_none();
        self.mark(RunTarget::Operation(index));
        Ok(waiting(is_met, &client, result, Actual::Answer(index)))
    }

    /// The coordinator waits for the votes, and a participant that has voted waits for the decision.
    fn check_waiting_node(&mut self, line: &Line, server: &str) -> Outcome<ExpectationResult> {
        let node = self.server(line, server)?;
        let (name, has_voted) = (self.cast.name(node), self.run.voters.contains(node));
        if let Some(decision) = self.run.decision(node) {
            let result = self.describe_decision(decision);
            return Ok(waiting(false, &name, result, Actual::Decision(node)));
        }
        let mut sent = self.run.sent.iter();
        let has_asked = sent.any(|it| (it.from, it.class) == (node, Some(MessageClass::Prepare)));
        let is_up = self.run.stepper.is_up(node);
        let describe = |name: &str| match () {
            () if !is_up => tr!("{name} has crashed."),
            () if has_voted => tr!("{name} has voted yes, and waits for the decision."),
            () if has_asked => tr!("{name} waits for the votes."),
            () => tr!("{name} has not joined the transaction."),
        };
        let actual = Actual::Sentence(describe(&self.marked(node)));
        Ok(waiting(is_up && (has_voted || has_asked), &name, describe(&name), actual))
    }

    /// Checks that a server stores the value with this word, or else nothing.
    pub(super) fn check_stored(
        &mut self,
        line: &Line,
        server: &str,
        word: Option<&str>,
        key: Option<&str>,
    ) -> Outcome<ExpectationResult> {
        let node = self.server(line, server)?;
        // A value that no statement has written yet has no number. The initial value has the number 0.
        let expected = word.map_or(Ok(Some(0)), |it| self.stored_value(line, it))?;
        let key = self.stored_key(line, key, expected)?;
        let (name, stored) = (self.cast.name(node), self.run.stepper.stored_values(node, key));
        let is_met = stored.as_ref().zip(expected).is_some_and(|(stored, expected)| {
            stored.contains(&expected) || (expected == 0 && stored.is_empty())
        });
        let shown = |value: &u32| self.cast.names.shown(&value.to_string()).to_owned();
        let result = match stored.as_deref() {
            None => tr!("{name} has crashed. Check its value before the crash or after a restart."),
            Some([]) => tr!("{name} stores nothing."),
            Some([value]) => tr!("{name} stores {value}.", value = shown(value)),
            Some(values) => tr!(
                "{name} stores the conflicting values {values}.",
                values = values.iter().map(shown).collect::<Vec<_>>().join(", ")
            ),
        };
        let message = match word.map(excerpt) {
            _ if is_met => result,
            Some(expected) => tr!("Expected {expected}. {result}"),
            None => tr!("Expected nothing. {result}"),
        };
        let expected = expected.filter(|it| *it != 0);
        if let Some(value) = expected.filter(|_| !is_met) {
            let (server, statement) = (node, self.index);
            self.run.watches.push(Watch { server, key, value, statement, is_met: false });
        }
        let actual = self.missing_value(node, expected, stored.as_deref());
        Ok(ExpectationResult::new(is_met, message, Actual::Sentence(actual)))
    }

    /// Returns the number of an expected value, and fails if its word is misspelled.
    fn stored_value(&self, line: &Line, word: &str) -> Outcome<Option<u32>> {
        let written = self.statements.iter().filter_map(Line::new_value);
        let value = self.cast.value(word);
        if value.is_some() || written.clone().any(|it| it == word) {
            return Ok(value);
        }
        let mut words: Vec<_> = written.chain(["nothing"]).collect();
        words.dedup();
        let meant = intended(word, words).map(spelled);
        let message =
            tr!("No statement writes or proposes the value \"{value}\".", value = excerpt(word));
        Err(line.wrong_word(message, &spelled(word), meant.as_deref()))
    }

    /// Returns the key that the line names, or else the key to which the expected value was written.
    fn stored_key(&self, line: &Line, word: Option<&str>, value: Option<u32>) -> Outcome<u8> {
        let write = self.run.operations.iter().find(|it| value.is_some() && it.value == value);
        let key = match word {
            Some(word) => self.cast.used_key(line, word)?,
            None => write.map_or(0, |it| it.key as u8),
        };
        if key >= SHOWN_KEYS {
            return Err(line.error(tr!(
                "This line can check only the first {limit} keys, which the picture shows. Let a \
                 client read any other key.",
                limit = SHOWN_KEYS
            )));
        }
        Ok(key)
    }

    /// Tells a reader that a server has crashed, or has the `stored` values and not the expected one.
    fn missing_value(&self, node: NodeId, expected: Option<u32>, stored: Option<&[u32]>) -> String {
        let (name, marked) = (self.marked(node), |it: &u32| value::marked(&it.to_string()));
        match (expected.as_ref().map(marked), stored.map(|it| it.last().map(marked))) {
            (_, None) => tr!("{name} has crashed."),
            (Some(value), Some(Some(other))) => {
                tr!("Now {name} stores {other} instead of {value}.")
            }
            (Some(value), Some(None)) => tr!("{name} does not store {value}."),
            (None, Some(Some(value))) => tr!("Now {name} already stores {value}."),
            (None, Some(None)) => tr!("{name} stores nothing."),
        }
    }

    /// Corrects the reader's sentence about each expected value that a server got after its line.
    pub(super) fn report_late_values(&mut self) {
        for watch in self.run.watches.iter().filter(|it| it.is_met) {
            let (name, value) =
                (self.marked(watch.server), value::marked(&watch.value.to_string()));
            if let Some(result) = &mut self.lines[watch.statement].expectation {
                let late = sentences(&tr!("{name} stores {value}."), deviation::only_later());
                result.actual = Actual::Sentence(late);
            }
        }
    }
}

/// Returns the result of expecting that a process waits. `result` describes the run.
fn waiting(is_met: bool, name: &str, result: String, actual: Actual) -> ExpectationResult {
    let message = if is_met { result } else { tr!("Expected {name} to be waiting. {result}") };
    ExpectationResult::new(is_met, message, actual)
}
