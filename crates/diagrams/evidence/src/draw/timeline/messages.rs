//! Draws the messages between the replicas' lanes and the storage's lane.
//!
//! A message travels at the playhead, along the way on which its arrow appears after the arrival.
//! A *prepared* write has passed its holder's lease check, and waits in that holder's buffer.

use super::Timeline;
use crate::diagram::StoreMsg;
use crate::finding::lease_in_use;
use crate::params::Validator;
use crate::values::value;
use diagram_kit::cast::{
    Fill, Line, MESSAGE_RADIUS, Message, Value, cross, faint_dot, half_width, progress, token,
};
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Op, WireMessage};
use protocols::store::lock::PeerMessage;
use scene::label::{extent, is_free, try_fit};
use scene::{Color, Hit, Rect, Scene, Style, Target, TextStyle};
use sim::LossReason;
use store_kit::cluster::param_groups::Pace;
use store_kit::cluster::text::assignment;
use store_kit::cluster::{ClientOperation, ClusterReport, LoggedMessage, Purpose};

/// The number of recent requests among which prepared writes are sought.
const RECENT_REQUESTS: usize = 4;
/// The smallest distance between two crosses.
const CROSS_SPACING: f32 = 8.0;
/// The share of the way to the storage after which a lost write ends.
const LOSS_SHARE: f32 = 0.6;
/// The distance between a mark's outline or centre and its label.
const LABEL_GAP: f32 = 8.0;
/// The distance of a lost renewal's label from its bar, beyond the labels of the other renewals.
const RENEWAL_LABEL_DISTANCE: f32 = 36.0;

impl Timeline<'_> {
    /// Draws the messages in flight and the prepared writes.
    pub(super) fn draw_messages(&self, scene: &mut Scene, report: &ClusterReport<'_>) {
        let (context, now) = (&self.picture.context, self.picture.now);
        for flight in context.run.playhead().in_flight_messages() {
            let (id, target) = (flight.id.0, Target::from(RunTarget::Message(flight.id.0)));
            let value = match flight.msg {
                WireMessage::Peer(StoreMsg::Lock(PeerMessage::Act(token, _, Some((key, new))))) => {
                    let value = assignment(key, new);
                    let is_fenced = context.params.checks == Validator::Storage;
                    Value::new(
                        if is_fenced { tr!("{value}, token {token}") } else { value },
                        Fill::Pale,
                    )
                }
                _ if context.play.beat.key_messages.contains(&target) => {
                    context.monitor.message_token(context.run, id)
                }
                _ => continue,
            };
            let is_reply = report.record.messages.get(id).is_some_and(|it| it.purpose.is_reply());
            let replica = if is_reply { flight.to } else { flight.from };
            let Some((near, far)) = self.way(replica, now, half_width(&value), scene) else {
                continue;
            };
            let (from, to) = if is_reply { (far, near) } else { (near, far) };
            let to = if flight.loss.is_some() { from.lerp(to, LOSS_SHARE) } else { to };
            let (share, message) =
                (progress(flight.sent, flight.apparent_due(now), now), Message { target, value });
            let rect = match context.params.clients.pace {
                Pace::Manual => message.draw(scene, (from, to), share, context.play.beat),
                _ => faint_dot(scene, from.lerp(to, share)),
            };
            scene.add_hit(Hit::pointer_only(message.target, message.value.text, rect));
        }
        let begun = report.operations().partition_point(|it| it.invoked <= now);
        for request in report.operations()[..begun].iter().rev().take(RECENT_REQUESTS) {
            self.draw_prepared(scene, report, request);
        }
    }

    /// Returns the way from a replica's bar to the storage's bar at a time. It keeps a `margin`
    /// from the lanes' heads and from the picture's right edge.
    fn way(&self, replica: NodeId, at: Time, margin: f32, scene: &Scene) -> Option<Line> {
        let mut from = self.point(replica, at)?;
        from.x = from.x.max(self.lanes.rect.x + margin).min(scene.width - margin - 1.0);
        Some(self.way_to_storage(from).into())
    }

    /// Returns the holder at which a scripted write is prepared.
    fn preparing_holder(
        &self,
        report: &ClusterReport<'_>,
        write: &ClientOperation,
    ) -> Option<NodeId> {
        let (picture, Op::Write(_, written)) = (self.picture, write.op) else { return None };
        let since = report.record.messages.sent_during(write.invoked, picture.now);
        let has_buffer = picture.context.params.buffer > Time::ZERO && !picture.is_raft();
        if !has_buffer || since.iter().any(|it| it.purpose == Purpose::Copy(written)) {
            return None;
        }
        let mut requests =
            since.iter().filter(|it| it.purpose == Purpose::Write(written) && it.loss.is_none());
        requests.find_map(|request| {
            let (holder, arrived) = (request.to, request.ended.filter(|at| *at <= picture.now)?);
            lease_in_use(picture.ledger, holder, arrived)?;
            // A holder that has not loaded the data refuses the write at once.
            let is_refused = since.iter().any(|it| it.cause == Some(request.id));
            let is_interrupted = self.outages.iter().filter(|it| it.node == holder).any(|it| {
                it.covers(holder, arrived)
                    || it.is_crash && (arrived..=picture.now).contains(&it.from)
            });
            (!is_refused && !is_interrupted).then_some(holder)
        })
    }

    /// Draws a prepared write at the start of its way, so that it moves along with the playhead.
    fn draw_prepared(
        &self,
        scene: &mut Scene,
        report: &ClusterReport<'_>,
        write: &ClientOperation,
    ) -> Option<()> {
        let holder = self.preparing_holder(report, write)?;
        let value = Value::new(value(write), Fill::Pale);
        let (from, to) = self.way(holder, self.picture.now, half_width(&value), scene)?;
        let body =
            Rect::around(from.toward(to, MESSAGE_RADIUS + 3.0), half_width(&value), MESSAGE_RADIUS);
        is_free(scene, body).then_some(())?;
        token(scene, body, &value);
        let at = body.center().offset(body.w / 2.0 + LABEL_GAP, 0.0);
        let wordings = [tr!("prepared, not sent yet"), tr!("not sent yet")];
        try_fit(scene, scene.bounds(), at, &wordings, self.text.muted()).map(drop)
    }

    /// Returns the replica that a lost message concerns, the position of its cross as a share of the
    /// way to the storage, and its label. A request counts only if no earlier attempt has arrived.
    fn loss(
        &self,
        earlier: &[LoggedMessage],
        message: &LoggedMessage,
    ) -> Option<(NodeId, f32, &'static str)> {
        let params = self.picture.context.params;
        let is_at_storage = !params.is_raft() && message.to == params.storage();
        message.loss.filter(|it| *it == LossReason::Random || is_at_storage)?;
        let is_renewal = || {
            !params.is_raft()
                && u64::from(message.to.0) == params.replicas
                && lease_in_use(self.picture.ledger, message.from, message.sent).is_some()
        };
        let has_arrived = |it: &LoggedMessage| {
            (it.purpose, it.to, it.loss) == (message.purpose, message.to, None)
        };
        match message.purpose {
            Purpose::Copy(_) => Some((message.from, LOSS_SHARE, tr!("lost write"))),
            Purpose::Write(_) if earlier.iter().any(has_arrived) => None,
            Purpose::Write(_) => Some((message.to, LOSS_SHARE / 2.0, tr!("lost request"))),
            _ => is_renewal().then(|| (message.from, 0.0, tr!("lost renewal"))),
        }
    }

    /// Marks the lost writes, requests and renewals in view, and labels one of each kind.
    pub(super) fn draw_losses(&self, scene: &mut Scene, report: &ClusterReport<'_>) {
        let (now, style) = (self.picture.now, TextStyle::new(13.0).color(Color::Red));
        let sent = report.record.messages.sent_during(Time::us(self.lanes.from_us), now);
        let losses = sent.iter().enumerate().filter_map(|(index, message)| {
            let (replica, share, label) = self.loss(&sent[..index], message)?;
            let (from, to) =
                self.way(replica, message.ended.filter(|at| *at <= now)?, 0.0, scene)?;
            let at = from.lerp(to, share);
            let anchor = if share > 0.0 { at } else { at.toward(to, RENEWAL_LABEL_DISTANCE) };
            is_free(scene, Rect::around(at, 3.0, 3.0)).then_some((at, anchor, label))
        });
        let mut losses: Vec<_> = losses.collect();
        losses.dedup_by(|(next, ..), (kept, ..)| next.distance(*kept) < CROSS_SPACING);
        let crosses: Vec<Rect> = losses.iter().map(|(at, ..)| cross(scene, *at)).collect();
        let mut labelled = Vec::new();
        for (mark, anchor, label) in losses {
            for (dx, style) in
                [(0.0, style.middle()), (-LABEL_GAP, style.end()), (LABEL_GAP, style)]
            {
                let at = anchor.offset(dx, 0.0);
                let rect = extent(at, label, style);
                let is_clear = !self.taken.iter().chain(&crosses).any(|it| it.overlaps(rect))
                    && !scene.hits.iter().any(|hit| hit.rect.overlaps(rect));
                if is_clear
                    && !labelled.contains(&label)
                    && try_fit(scene, self.lanes.rect, at, &[label], style).is_some()
                {
                    labelled.push(label);
                    let (from, to) = (mark, rect.nearest(mark));
                    if is_free(scene, Rect::around(from.lerp(to, 0.5), 1.0, 1.0)) && mark != anchor
                    {
                        scene.line(from, to, Style::stroke(Color::Red, 1.0));
                    }
                }
            }
        }
    }
}
