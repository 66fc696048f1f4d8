//! Chooses the messages of the stage, and their importance.

use super::{LABELLED_RADIUS_MIN, LINKED_MAX, Stage};
use crate::periods::{ModePeriod, mode_at};
use diagram_kit::cast::{self, Fill, Value};
use diagram_kit::lanes::LOST;
use diagram_kit::network::{Role, Transit};
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::modes::Mode;
use scene::Color;
use sim::LossReason;
use store_kit::cluster::client_box::latest_operation;
use store_kit::cluster::{LoggedMessage, MessageKind, Purpose};

impl Stage<'_> {
    /// Returns the token of a message. It has no word that would cover small replicas.
    pub(super) fn token(&self, id: u32) -> Value {
        let (report, monitor) = (&self.picture.report, self.picture.monitor);
        let logged = report.record.messages.get(id);
        let mut value = match logged {
            Some(it) if it.purpose == Purpose::Heartbeat => {
                Value { tint: Some(Color::Gray), ..Value::new(tr!("heartbeat"), Fill::Solid) }
            }
            Some(it) if it.ended.is_some_and(|at| at < report.now) => report.token(it),
            _ => monitor.message_token(self.picture.run, id),
        };
        if self.layout.radius < LABELLED_RADIUS_MIN
            && logged.is_some_and(|it| !self.has_client((it.from, it.to)))
            && cast::half_width(&value) > self.layout.radius
        {
            value.text.clear();
        }
        value
    }

    fn has_client(&self, (from, to): (NodeId, NodeId)) -> bool {
        from.max(to).index() >= self.picture.report.servers()
    }

    /// Returns true if a message of a script brings a write to a replica that is in recovery mode.
    fn is_catch_up(&self, id: u32) -> bool {
        self.picture.report.record.messages.get(id).is_some_and(|it| {
            matches!(it.purpose, Purpose::Copy(_) | Purpose::Handoff(_) | Purpose::Repair(_))
                && it.loss.is_none()
                && it.ended.is_some_and(|at| {
                    mode_at(&self.picture.whole_run, it.to, at.saturating_sub(Time::us(1)))
                        == Mode::Recovery
                })
        })
    }

    /// Returns true if a lost message explains why its client still waits, or has got no answer.
    fn explains_outcome(&self, lost: &LoggedMessage) -> bool {
        let report = &self.picture.report;
        let request = lost.operation.and_then(|id| {
            latest_operation(report.operations(), id.client, report.now).filter(|it| it.id == id)
        });
        request.is_some_and(|it| match lost.loss {
            Some(LossReason::Cut) => {
                self.watched.contains(lost.from) && it.ended_by(report.now).is_none()
            }
            _ => !it.answered_by(report.now),
        })
    }

    /// Returns the messages for the painter. A script's picture leaves out the heartbeats that
    /// arrive at replicas without a visible timer.
    pub(super) fn messages(&self) -> Vec<Transit> {
        let (report, snapshot) = (&self.picture.report, self.picture.monitor.snapshot());
        let is_key = |id| self.picture.play.beat.is_key(RunTarget::Message(id));
        let has_request =
            snapshot.in_flight.iter().any(|it| it.kind != MessageKind::Heartbeat && is_key(it.id));
        let mut messages = snapshot.transits(&|it, kind| {
            let is_in_flight = it.ended > report.now;
            if is_in_flight && (self.has_client(it.ends) || self.is_catch_up(it.id)) {
                Role::Followed
            } else if kind == MessageKind::Heartbeat
                && self.watched.contains(it.ends.1)
                && !(is_in_flight && has_request)
            {
                Role::Watched
            } else {
                Role::Routine
            }
        });
        let is_hidden = |id| {
            snapshot.in_flight.iter().find(|it| it.id == id).is_some_and(|it| {
                report.servers() > LINKED_MAX
                    || self.is_scripted
                        && it.loss.is_none()
                        && snapshot.is_routine(it.kind, it.ends, it.sent)
            })
        };
        // A crashed replica is explanation enough for the routine messages that it misses.
        let is_up = |id: NodeId| self.picture.current.get(id.index()).is_none_or(ModePeriod::is_up);
        messages.retain(|it| it.ended > report.now || is_up(it.ends.1) || is_key(it.id));
        let mut losses = report.record.episode_losses(report.operations(), report.now);
        losses.retain(|it| self.explains_outcome(it));
        messages.retain(|it| {
            let is_shown = it.role > Role::Routine || it.ended <= report.now || is_key(it.id);
            (is_shown || !is_hidden(it.id)) && losses.iter().all(|lost| lost.id != it.id)
        });
        messages.extend(losses.iter().map(|it| it.followed(LOST)));
        messages
    }
}
