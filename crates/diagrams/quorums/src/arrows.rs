//! The marks that a scripted request leaves in the main picture: the arrows along which its value
//! travelled, and the contents of its reply slots. It also finds the lost messages.

use super::gathering::{Gathering, is_write};
use diagram_kit::cast::{self, Fill, progress};
use i18n::tr;
use machine::{NodeId, NodeSet, Time};
use protocols::store::client::Outcome;
use scene::{Color, Scene, TextStyle, metrics};
use sim::LossReason;
use store_kit::cluster::{ClusterReport, LoggedMessage, Purpose, Reply, newest_value, text};
use store_kit::row_traffic::RowTraffic;

/// The width of the widest text that fits into a slot.
const SLOT_TEXT_WIDTH: f32 = 11.0;

fn link(message: &LoggedMessage) -> [NodeId; 2] {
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
                    is_awaited
                        || self.replies.iter().any(|reply| self.message_of(reply) == Some(it))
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

    /// Returns the first message that each link has lost by `now`, for each reason.
    pub fn first_losses(&self, now: Time) -> Vec<&LoggedMessage> {
        let mut lost: Vec<&LoggedMessage> = Vec::new();
        for it in self.messages.iter().filter(|it| it.loss.is_some() && it.ended <= Some(now)) {
            if lost.iter().all(|earlier| (link(earlier), earlier.loss) != (link(it), it.loss)) {
                lost.push(it);
            }
        }
        lost
    }

    /// Names the fault that has stopped most of the request's undelivered messages, with all links or
    /// replicas at which that fault has struck.
    pub fn fault_label(&self, report: &ClusterReport<'_>) -> Option<String> {
        let mut losses = self.first_losses(report.now);
        let ended = self.messages.iter().filter(|it| it.ended <= Some(report.now));
        let reasons = ended.filter_map(|it| it.loss);
        let count_of = |reason: &LossReason| reasons.clone().filter(|it| it == reason).count();
        let reason = reasons.clone().max_by_key(count_of)?;
        losses.retain(|it| it.loss == Some(reason));
        let count = losses.len();
        Some(match reason {
            LossReason::Random | LossReason::Dropped | LossReason::Full | LossReason::Queue => {
                tr!("Loss on {count} link" | "Loss on {count} links" % count)
            }
            LossReason::Cut => tr!("Blocked on {count} link" | "Blocked on {count} links" % count),
            LossReason::Down => {
                let down: NodeSet = losses.iter().map(|it| it.to).collect();
                let names = report.group(down);
                tr!("{names} was down" | "{names} were down" % down.len())
            }
        })
    }

    /// Returns the contents of the filled slots: the value that each member has confirmed or
    /// reported. A slot is only shaded if its value is too long.
    pub fn slots(&self, report: &ClusterReport<'_>) -> Vec<cast::Value> {
        let newest = newest_value(report.operations(), report.now);
        let slot = |reply: &Reply| {
            let fits = |text: &String| {
                metrics::text_width(text, TextStyle::new(13.0).font) <= SLOT_TEXT_WIDTH
            };
            match (Some(text::value_or(reply.value, "–")).filter(fits), Some(reply.value) == newest)
            {
                (text, true) => cast::Value::new(text.unwrap_or_default(), Fill::Solid),
                (Some(text), false) => cast::Value::new(text, Fill::Hollow),
                (None, false) => {
                    cast::Value { tint: Some(Color::Gray), ..cast::Value::new("", Fill::Pale) }
                }
            }
        };
        self.replies.iter().map(slot).collect()
    }
}
