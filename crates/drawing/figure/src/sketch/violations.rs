//! Marks the events that violate a guarantee. A mark is a red remark of a node, or the red result of
//! a request.

use super::{Actor, Ending, Look, Sketch, Status};
use crate::{Verdict, VerdictStatus};
use machine::Time;
use scene::Color;

impl Actor {
    /// Returns the actor's remark, if that remark begins at a time.
    fn new_remark(&self, at: Time) -> Option<&(String, Color)> {
        let mut changes = self.looks.array_windows();
        changes.find_map(|[(_, old), (since, new)]| {
            new.remark.as_ref().filter(|_| *since == at && old.remark != new.remark)
        })
    }

    fn has_new_red_remark(&self, at: Time) -> bool {
        self.new_remark(at).is_some_and(|(_, color)| *color == Color::Red)
    }

    /// Returns the index of the look that begins at a time, after adding one if there is none. A
    /// fault of that instant follows the event, so it keeps a look of its own.
    fn look_from(&mut self, at: Time) -> Option<usize> {
        let first = self.looks.partition_point(|(since, _)| *since < at);
        let is_own = |(since, look): &(Time, Look)| *since == at && look.status == Status::Running;
        if let Some(offset) = self.looks[first..].iter().position(is_own) {
            return Some(first + offset);
        }
        let (_, look) = self.looks[..first].last()?;
        self.looks.insert(first, (at, look.clone()));
        Some(first)
    }

    /// Shows a red remark from `at` on, until the actor has another remark or status. If it
    /// replaces no remark, a new value ends it too.
    fn show_violation(&mut self, at: Time, text: &str) {
        let Some(first) = self.look_from(at) else { return };
        let own = self.looks[first].1.clone();
        let continues = |look: &Look| {
            (&look.remark, look.status) == (&own.remark, own.status)
                && (own.remark.is_some() || look.value.text == own.value.text)
        };
        for (_, look) in self.looks[first..].iter_mut().take_while(|(_, it)| continues(it)) {
            look.remark = Some((text.to_owned(), Color::Red));
        }
    }
}

impl Sketch {
    /// Returns true if a red remark begins at a time, or if a request then has a red result.
    #[must_use]
    pub fn has_red_mark(&self, at: Time) -> bool {
        let mut results = self.requests.iter().filter_map(|it| it.result.as_ref());
        results.any(|it| (it.at, it.color) == (at, Color::Red))
            || self.actors.iter().any(|actor| actor.has_new_red_remark(at))
    }

    /// Marks a node's event as a violation. A red remark of that event takes precedence over `text`.
    pub fn mark_node(&mut self, node: usize, at: Time, text: &str) {
        let Some(actor) = self.actors.get_mut(node).filter(|_| at <= self.end) else { return };
        if !actor.has_new_red_remark(at) {
            actor.show_violation(at, text);
        }
        self.violations.push((node, at));
    }

    /// Marks the result of a request as a violation, unless it is red already. `reword` adds the
    /// violation to the words for that result.
    pub fn mark_request(&mut self, index: usize, reword: &dyn Fn(&str) -> String) {
        let Some(request) = self.requests.get_mut(index) else { return };
        let Some(result) = request.result.as_mut().filter(|it| it.color != Color::Red) else {
            return;
        };
        (result.text, result.color) = (reword(&result.text), Color::Red);
        let client = &mut self.actors[request.client];
        if let Some(text) = client.new_remark(result.at).map(|(text, _)| reword(text)) {
            client.show_violation(result.at, &text);
        }
    }

    /// Marks the event at which a safety property was violated, unless it has a mark. A verdict
    /// without a time is about the nodes' final decisions.
    pub fn mark_verdict(&mut self, verdict: &Verdict) {
        if verdict.status != VerdictStatus::Violated {
            return;
        }
        let nodes = &self.actors[..self.node_count()];
        let changes = nodes.iter().flat_map(|it| it.looks.array_windows());
        let remarks = changes.filter(|[(_, old), (_, new)]| old.remark != new.remark);
        let last = remarks.filter(|[_, (_, new)]| new.remark.is_some()).map(|[_, (at, _)]| *at);
        let Some(at) = verdict.since.or(last.max()).filter(|at| !self.has_red_mark(*at)) else {
            return;
        };
        let ends = |it: &super::Request| it.result.as_ref().is_some_and(|result| result.at == at);
        let label = &verdict.label;
        if let Some(index) = self.requests.iter().position(ends) {
            self.mark_request(index, &|request| i18n::tr!("{request}: {label}"));
        } else if let Some(node) = self.acting_node(at) {
            let text = match self.actors[node].new_remark(at) {
                Some((request, _)) => i18n::tr!("{request}: {label}"),
                None => label.clone(),
            };
            self.mark_node(node, at, &text);
        }
    }

    /// Returns the actor that has a new remark at a time, or else another change, or else a message.
    fn acting_node(&self, at: Time) -> Option<usize> {
        let changes = |actor: &Actor| actor.looks.iter().any(|(since, _)| *since == at);
        let mut arrivals = self.messages.iter().filter(|it| it.ending == Ending::Delivered);
        let remarked = self.actors.iter().rposition(|it| it.new_remark(at).is_some());
        remarked
            .or_else(|| self.actors.iter().rposition(changes))
            .or_else(|| arrivals.rfind(|it| it.ended == at).map(|it| it.to))
    }
}
