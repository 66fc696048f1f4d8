//! Answers the questions of a sketch's replay from the [`Survey`] of the run.

use super::payload::{Kind, Payload};
use super::requests::{Ended, Wording};
use super::stores::{self, SketchedStore};
use super::survey::look_time;
use super::survey::{Activity, Past, Survey};
use crate::cluster::store::{Cluster, Msg, World};
use crate::cluster::{ClientOperation, text};
use diagram_kit::parts::text::name;
use diagram_kit::sketch::Labels;
use figure::sketch::{self, Look};
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome, Value, WireMessage};
use scene::Color;
use sim::{InFlightMessage, MsgId};

/// The labels of one run.
pub struct StoreLabels<'a, S> {
    store: &'a S,
    pub wording: Wording<'a>,
    /// The looks of each process, each with the time at which it begins and the value in its circle.
    looks: Vec<Vec<(Time, Look, Option<Value>)>>,
    /// The visible messages, in the order of their ids.
    visible: Vec<(MsgId, Payload)>,
}

impl<'a, S> StoreLabels<'a, S> {
    /// Creates the labels. The success of the `initial` write gets no remark.
    pub fn new(
        store: &'a S,
        survey: Survey<'_>,
        wording: Wording<'a>,
        initial: Option<&ClientOperation>,
    ) -> Self {
        let client_look = |(at, activity): (Time, Activity<'_>)| {
            let remark = match activity {
                Activity::Quiet => None,
                Activity::Waiting => Some((tr!("still waiting…").into(), Color::Muted)),
                Activity::Ended(it) if Some(it) == initial && it.answered_by(at) => None,
                Activity::Ended(operation) => {
                    let Ended { remark, color, .. } = wording.ended(operation);
                    Some((remark, color))
                }
            };
            (at, Look { remark, ..Look::default() }, None)
        };
        let looks = survey.processes.into_iter().map(|Past { mut looks, activities, .. }| {
            looks.extend(activities.into_iter().map(client_look));
            looks
        });
        let visible = survey.traffic.visible(wording.detail);
        Self { store, looks: looks.collect(), visible, wording }
    }

    fn payload(&self, id: MsgId) -> Option<Payload> {
        let index = self.visible.binary_search_by_key(&id, |it| it.0).ok()?;
        Some(self.wording.detail.payload(self.visible[index].1))
    }
}

impl<S: SketchedStore> Labels<Cluster<S>> for StoreLabels<'_, S> {
    fn look(&self, world: &World<S>, node: NodeId) -> Look {
        let looks = &self.looks[node.index()];
        let now = look_time(world.now(), world.state(node).is_none());
        let begun = &looks[..looks.partition_point(|(since, ..)| *since <= now)];
        let Some((_, look, value)) = begun.last() else { return Look::default() };
        let mut look = look.clone();
        look.value = self.wording.values.faded(look.value, *value, world.now());
        look
    }

    fn value(&self, message: &InFlightMessage<Msg<S>>) -> Option<sketch::Value> {
        let (payload, values) = (self.payload(message.id)?, &self.wording.values);
        Some(values.faded(payload.circle(values), payload.shown_value(values), message.sent))
    }

    fn contents(&self, message: &InFlightMessage<Msg<S>>) -> String {
        // The circle of a client's other messages shows all that they carry.
        if !matches!(message.msg, WireMessage::Peer(_) | WireMessage::Request(_, Op::Read(_), _)) {
            return String::new();
        }
        match (self.payload(message.id), &message.msg) {
            (Some(payload), _) => payload.contents(&self.wording.values),
            (None, WireMessage::Peer(routine)) => S::message_label(routine),
            (None, _) => String::new(),
        }
    }

    fn inbox_text(&self, from: NodeId, message: &Msg<S>) -> String {
        let report = self.wording.report;
        let value_text = |value| text::value_or(value, "\u{2013}");
        let contents = match message {
            WireMessage::Request(_, Op::Read(_), _) => return tr!("read request").into(),
            WireMessage::Request(_, Op::Write(_, value), _) => {
                return tr!("write {value}", value = value_text(*value));
            }
            WireMessage::Response(id, outcome, _) => {
                match report.analysis.checked_outcome(*id, *outcome) {
                    Outcome::Read(value, _) => value_text(value),
                    outcome => text::outcome_label(outcome),
                }
            }
            WireMessage::Peer(peer) => {
                // The receiver decides only whether a message is essential, so any will do.
                let payload = stores::payload(self.store, from, from, message);
                let (kind, siblings) = (payload.kind, payload.sibling_text(&self.wording.values));
                let value = kind.value().filter(|_| !matches!(kind, Kind::Write(_)));
                siblings.or(value.map(value_text)).unwrap_or_else(|| S::message_label(peer))
            }
        };
        tr!("{contents}, from {sender}", sender = name(report.names, from))
    }

    fn is_brief(&self) -> bool {
        self.wording.detail.level.is_brief()
    }

    fn reads_clock(&self) -> bool {
        self.store.reads_clock()
    }
}
