//! The textbook notation for Paxos without a leader.
//!
//! A circle is an accepted value if it is pale, and a decision if it is solid. A proposal is only a
//! remark, because it binds no process. A brief sketch names a ballot in its prepare request. Its
//! promises and accept requests repeat the number only if the run has several ballots. It
//! has a circle for each acceptance, and a remark at the one that makes a value chosen.

use crate::competition::{breaks_promise, chosen, conflicting_choices, paxos_state, steps_until};
use crate::protocol::{Msg, Protocol};
use crate::run::Run;
use diagram_kit::agreement::notation::{bit, circle};
use diagram_kit::agreement::{ObservableConsensus as _, Step};
use diagram_kit::parts::text::attributes;
use figure::RunTarget;
use figure::sketch::{self, Detail, Ending, Fill, Look, Sketch, Status};
use i18n::tr;
use machine::Time;
use protocols::consensus::paxos::{Message, Paxos, State};
use protocols::consensus::{Bit, Consensus as _};
use scene::Color::{self, Ink, Red};

/// Returns the textbook name of a message, with the contents that no earlier label has.
pub fn label(message: Message) -> String {
    match message {
        Message::Prepare(ballot) => tr!("prepare {ballot}"),
        Message::Promise(_, None) => tr!("promise").to_owned(),
        Message::Promise(_, Some((ballot, value))) => {
            tr!("promise: {value} from {ballot}", value = bit(value))
        }
        Message::Accepted(..) => tr!("accepted").to_owned(),
        Message::Nack(ballot) => tr!("reject: promised {ballot}"),
        Message::Chosen(_) => tr!("decision").to_owned(),
        _ => Protocol::message_label(&Msg::Paxos(message)),
    }
}

/// Replaces the values and the remarks of all processes with those of their recorded steps.
pub fn redraw(sketch: &mut Sketch, run: &Run, detail: Detail) {
    let (record, steps) = (&run.record().record, steps_until(run, sketch.end));
    let first_decision = record.decisions(sketch.end).next().map(|(.., value)| value);
    let conflict = conflicting_choices(run, sketch.end).map(|[_, second]| second);
    let choices = [(chosen(run, sketch.end), Ink), (conflict, Red)];
    for (index, actor) in sketch.actors.iter_mut().enumerate() {
        let statuses = std::mem::take(&mut actor.looks);
        let mut statuses = statuses.iter().map(|(at, look)| (*at, look.status)).peekable();
        let mut steps = steps.iter().filter(|step| step.node.index() == index).peekable();
        let input = record.proposals[index];
        let mut lane = Lane {
            input,
            first_decision,
            proposed: None,
            contradicts_decision: false,
            detail,
            state: None,
            look: Look::default(),
        };
        loop {
            let times = [steps.peek().map(|step| step.at), statuses.peek().map(|(at, _)| *at)];
            let Some(at) = times.into_iter().flatten().min() else { break };
            while let Some(step) = steps.next_if(|step| step.at == at) {
                lane.follow(step);
            }
            for (choice, color) in choices.into_iter().filter(|_| detail.is_brief()) {
                if let Some(choice) = choice.filter(|it| (it.at, it.last.index()) == (at, index)) {
                    lane.mark_choice(choice.value, color);
                }
            }
            while let Some((_, status)) = statuses.next_if(|(since, _)| *since == at) {
                actor.show(at, lane.look.clone());
                lane.look.status = status;
                lane.look.remark.take_if(|_| status == Status::Crashed);
            }
            actor.show(at, lane.look.clone());
            let state = lane.state.filter(|_| detail.is_brief()).map(ballots);
            sketch.implied_states.extend(state.map(|it| (at, index, it)));
        }
    }
    if detail.is_brief() {
        if !detail.has_all_messages() {
            hide_idle_decisions(sketch);
            hide_doomed_copies(sketch);
        }
        name_ballots(sketch, steps);
    }
    let changes = sketch.actors.iter().flat_map(|actor| &actor.looks).map(|(at, _)| *at);
    let ends = sketch.messages.iter().map(|it| it.ended).filter(|at| *at <= sketch.end);
    let is_open = sketch.messages.iter().any(|it| it.ended > sketch.end);
    let last = changes.chain(ends).max().filter(|at| *at > Time::ZERO && !is_open);
    sketch.outcome = last.or(Some(sketch.end));
}

/// Hides the news of a decision if its receiver has decided already, is down or is cut off.
fn hide_idle_decisions(sketch: &mut Sketch) {
    let mut messages = std::mem::take(&mut sketch.messages);
    messages.retain(|it| {
        let receiver = sketch.actors[it.to].look(it.sent);
        let is_known = receiver.is_some_and(|look| look.value.fill == Fill::Solid);
        let is_cut_off = it.ending.is_lost() && sketch.cuts_at(it.sent).contains(&(it.from, it.to));
        let is_idle = is_known || is_cut_off || it.ending == Ending::Undeliverable;
        it.value.fill != Fill::Solid || !is_idle
    });
    sketch.messages = messages;
}

/// Hides the copies of a broadcast that cannot arrive, if it reaches a majority without them. Such a
/// copy goes to a crashed process, over a cut link, or over a link that holds all of its messages.
fn hide_doomed_copies(sketch: &mut Sketch) {
    let messages = std::mem::take(&mut sketch.messages);
    let is_doomed = |message: &sketch::Message| {
        let (link, sent) = ((message.from, message.to), message.sent);
        if message.ended > sketch.end && message.held.is_some() {
            return !messages.iter().any(|it| (it.from, it.to) == link && it.ended <= sketch.end);
        }
        let is_down =
            sketch.actors[link.1].look(sent).is_some_and(|it| it.status == Status::Crashed);
        message.ending != Ending::Delivered && (is_down || sketch.cuts_at(sent).contains(&link))
    };
    let mut shown = Vec::new();
    for broadcast in
        messages.chunk_by(|a, b| (a.from, a.sent, &a.contents) == (b.from, b.sent, &b.contents))
    {
        // The sender is part of the majority.
        let has_majority =
            broadcast.iter().filter(|it| !is_doomed(it)).count() >= sketch.actors.len() / 2;
        shown.extend(broadcast.iter().filter(|it| !(has_majority && is_doomed(it))).cloned());
    }
    sketch.messages = shown;
}

/// Adds the ballot to each promise and each accept request, if the run has several ballots.
fn name_ballots(sketch: &mut Sketch, steps: &[Step<Protocol>]) {
    let flights = steps.iter().flat_map(|step| &step.sent);
    let mut ballots = flights.clone().filter_map(|flight| match flight.msg {
        Msg::Paxos(Message::Prepare(ballot) | Message::Accept(ballot, _)) => Some(ballot),
        _ => None,
    });
    let first = ballots.next();
    if ballots.all(|ballot| Some(ballot) == first) {
        return;
    }
    // The sketch has some of the sent messages, in the same order.
    let mut messages = sketch.messages.iter_mut().peekable();
    for flight in flights {
        let target = RunTarget::Message(flight.id.0).into();
        let Some(message) = messages.next_if(|it| it.target == target) else { continue };
        message.contents = match flight.msg {
            Msg::Paxos(Message::Accept(ballot, value)) => {
                tr!("accept {ballot}: {value}", value = bit(value))
            }
            Msg::Paxos(Message::Promise(ballot, None)) => tr!("promise {ballot}"),
            Msg::Paxos(Message::Promise(ballot, Some((earlier, value)))) => {
                tr!("promise {ballot}: {value} from {earlier}", value = bit(value))
            }
            _ => continue,
        };
    }
}

/// Returns the promised ballot, and the ballot of the accepted value if that is a lower one.
fn ballots(state: &State) -> String {
    match (state.promised(), state.vote()) {
        (0, _) => String::new(),
        (number, Some((ballot, value))) if ballot < number => {
            tr!("ballot {number}, {value} from {ballot}", value = bit(value))
        }
        (number, _) => tr!("ballot {number}"),
    }
}

/// The appearance of one process after its latest step.
struct Lane<'a> {
    /// The value that the process proposes without being told to.
    input: Option<Bit>,
    /// The first decision of any process.
    first_decision: Option<Bit>,
    /// The value of the latest proposal, unless its remark has called it a retry.
    proposed: Option<Bit>,
    /// True if the process has accepted another value since its decision.
    contradicts_decision: bool,
    detail: Detail,
    state: Option<&'a State>,
    look: Look,
}

impl<'a> Lane<'a> {
    fn follow(&mut self, step: &'a Step<Protocol>) {
        let Some(state) = paxos_state(&step.state) else { return };
        let Some(before) = self.state.replace(state) else { return };
        let decision = Paxos::decision(state);
        let accepted = state.vote().map(|(_, value)| circle(value, Fill::Pale));
        let decided = decision.map(|value| circle(value, Fill::Solid));
        // A process that has decided still accepts values, and another value needs its own circle.
        let is_contrary = state.vote().map(|(_, value)| value) != decision;
        self.contradicts_decision = decision.is_some()
            && decision == Paxos::decision(before)
            && is_contrary
            && (self.contradicts_decision || state.vote() != before.vote());
        let decided = decided.filter(|_| !self.contradicts_decision);
        self.look.value = decided.or(accepted).unwrap_or_default();
        let remark = self.remark(step, before, state);
        let ends_ballot = before.attempt().is_some() && state.attempt().is_none();
        let is_outdated = ends_ballot || (self.detail.is_brief() && state.vote() != before.vote());
        if remark.is_some() || is_outdated || decision != Paxos::decision(before) {
            self.look.remark = remark;
        }
        if self.detail.is_brief() {
            self.look.version = state.vote().map_or(0, |(ballot, _)| ballot);
            let hidden = decision.filter(|_| self.contradicts_decision).map(bit);
            self.look.state = hidden.map_or_default(|value| tr!("has decided {value}"));
        } else {
            let number = state.promised();
            self.look.state = if number > 0 { tr!("ballot {number}") } else { String::new() };
        }
    }

    /// Adds to the remark of the latest acceptance that it has completed a majority.
    fn mark_choice(&mut self, value: Bit, color: Color) {
        let (earlier, color) = self.look.remark.take().unwrap_or((String::new(), color));
        let choice = tr!("{value} is chosen", value = bit(value));
        self.look.remark = Some((attributes(&[&earlier, &choice]), color));
    }

    /// Returns the words for a step, unless its arrows and its circle show all of it.
    fn remark(
        &mut self,
        step: &Step<Protocol>,
        old: &State,
        new: &State,
    ) -> Option<(String, Color)> {
        let [known, decision] = [old, new].map(Paxos::decision);
        let own = new.commanded().or(self.input);
        let sent = step.sent.first().and_then(|flight| match flight.msg {
            Msg::Paxos(message) => Some(message),
            _ => None,
        });
        let reported = new.reported_vote().map(|(_, value)| value);
        let accepted = |state: &State| state.vote().map(|(_, value)| value);
        Some(match (sent, decision) {
            _ if new.promised() < old.promised() || decision < known => {
                (tr!("empty disk").to_owned(), Red)
            }
            _ if breaks_promise(step).is_some() => (tr!("breaks its promise").to_owned(), Red),
            (Some(Message::Prepare(_)), _) => {
                // A sequence marks only a new remark, so successive proposals alternate their words.
                let is_retry = self.proposed.take() == own;
                self.proposed = own.filter(|_| !is_retry);
                let value = bit(own?);
                (
                    if is_retry { tr!("proposes {value} again") } else { tr!("proposes {value}") },
                    Ink,
                )
            }
            (Some(Message::Accept(_, value)), _) if own != Some(value) => {
                (tr!("adopts {value}", value = bit(value)), Ink)
            }
            (Some(Message::Accept(_, value)), _) => match reported.filter(|it| *it != value) {
                Some(other) => (tr!("ignores {value}", value = bit(other)), Red),
                // No arrow brings the value that a proposer accepts from itself.
                None if self.detail.is_brief() && accepted(old) != accepted(new) => {
                    (tr!("accepts {value}", value = bit(value)), Ink)
                }
                None => return None,
            },
            (_, Some(value)) if known.is_none() => {
                let differs = decision != self.first_decision;
                let is_news = differs || sent.is_some() || !self.detail.is_brief();
                let text = is_news.then(|| tr!("decides {value}", value = bit(value)))?;
                (text, if differs { Red } else { Ink })
            }
            (Some(Message::Chosen(value)), Some(known)) if old.attempt().is_some() => {
                match value == known {
                    true => (tr!("{value} is chosen again", value = bit(value)), Ink),
                    false => (tr!("{value} is chosen too", value = bit(value)), Red),
                }
            }
            _ => return None,
        })
    }
}
