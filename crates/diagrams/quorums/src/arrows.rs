//! The marks that a scripted request leaves in the main picture: the arrows along which its value
//! travelled, and the contents of its reply slots. It also finds the lost messages.

use super::gathering::{Gathering, Reply, is_write};
use diagram_kit::cast::{self, Fill, progress};
use protocols::store::client::{Op, Outcome, Value};
use scene::{Color, Scene, TextStyle, metrics};
use store_kit::cluster::{
    ClusterMonitor, ClusterReport, LoggedMessage, Purpose, SHOWN_KEY, newest_value, text,
};
use store_kit::row_traffic::RowTraffic;

/// The width of the widest text that fits into a slot.
const SLOT_TEXT_WIDTH: f32 = 11.0;

fn link(message: &LoggedMessage) -> [machine::NodeId; 2] {
    [message.from.min(message.to), message.from.max(message.to)]
}

impl Gathering<'_> {
    /// Draws an arrow behind each message that carries the value: from the writer through the
    /// coordinator to the replicas, or from the replicas through the coordinator to the reader.
    pub fn draw_arrows(
        &self,
        report: &ClusterReport<'_>,
        traffic: &RowTraffic<'_>,
        scene: &mut Scene,
    ) {
        let bold = (traffic.row.radius / 11.0).clamp(1.25, 2.5);
        let (is_write, mut drawn) = (is_write(self.request), Vec::new());
        for it in self.messages.iter().filter(|it| it.loss.is_none()) {
            let Some(ended) = it.ended else { continue };
            let has_arrow = match it.purpose {
                Purpose::Write(_) | Purpose::Copy(_) => is_write,
                Purpose::Found(_) if !is_write => {
                    let is_awaited =
                        report.now < ended && self.request.ended_by(report.now).is_none();
                    is_awaited || self.replies.iter().any(|reply| reply.message == Some(it))
                }
                purpose => matches!(purpose, Purpose::Response(Outcome::Read(..))),
            };
            let ends = (it.from, it.to);
            if has_arrow
                && !drawn.contains(&ends)
                && let Some(route) = traffic.route(ends)
            {
                drawn.push(ends);
                let is_newest = report.token(it).fill == Fill::Solid;
                let (color, width) =
                    if is_newest { (Color::Blue, bold) } else { (Color::Gray, 1.25) };
                route.draw_arrow(scene, progress(it.sent, ended, report.now), color, width);
            }
        }
    }

    /// Returns the first message that each link has lost by `now`.
    pub fn first_losses(&self, now: machine::Time) -> Vec<&LoggedMessage> {
        let mut lost: Vec<&LoggedMessage> = Vec::new();
        for it in self.messages.iter().filter(|it| it.loss.is_some() && it.ended <= Some(now)) {
            if lost.iter().all(|earlier| link(earlier) != link(it)) {
                lost.push(it);
            }
        }
        lost
    }

    /// Returns the contents of the filled slots: the value that each member has confirmed or
    /// reported. A slot is only shaded if its value is too long, or is no longer known.
    pub fn slots(&self, report: &ClusterReport<'_>, monitor: &ClusterMonitor) -> Vec<cast::Value> {
        let newest = newest_value(report.operations(), report.now);
        let slot = |reply: &Reply<'_>| {
            let value = self.value_of(reply, report, monitor);
            let fits = |text: &String| {
                metrics::text_width(text, TextStyle::new(13.0).font) <= SLOT_TEXT_WIDTH
            };
            match (
                value.map(|it| text::value_or(it, "–")).filter(fits),
                value.is_some() && value == newest,
            ) {
                (text, true) => cast::Value::new(text.unwrap_or_default(), Fill::Solid),
                (Some(text), false) => cast::Value::new(text, Fill::Hollow),
                (None, false) => {
                    cast::Value { tint: Some(Color::Gray), ..cast::Value::new("", Fill::Pale) }
                }
            }
        };
        self.replies.iter().map(slot).collect()
    }

    fn value_of(
        &self,
        reply: &Reply<'_>,
        report: &ClusterReport<'_>,
        monitor: &ClusterMonitor,
    ) -> Option<Value> {
        match (self.request.op, reply.message.map(|it| it.purpose)) {
            (Op::Write(_, value), _) | (_, Some(Purpose::Found(value))) => Some(value),
            // The coordinator's own reply is not a message. Its present value is the one that it
            // counted, unless it has handled a write or has crashed since.
            (Op::Read(key), _) => {
                let may_differ = report
                    .record
                    .messages
                    .sent_during(machine::Time::ZERO, report.now)
                    .iter()
                    .any(|it| {
                        let handled = if it.from == reply.from {
                            Some(it.sent)
                        } else {
                            it.ended.filter(|_| it.to == reply.from && it.loss.is_none())
                        };
                        matches!(it.purpose, Purpose::Copy(_) | Purpose::Response(Outcome::Written))
                            && handled.is_some_and(|at| (reply.at..=report.now).contains(&at))
                    });
                let has_crashed = report
                    .record
                    .outages(report.now)
                    .iter()
                    .any(|it| it.node == reply.from && it.from >= reply.at);
                let present = monitor.snapshot().nodes[reply.from.index()].server.value;
                (key == SHOWN_KEY && !may_differ && !has_crashed).then_some(present)
            }
        }
    }
}
