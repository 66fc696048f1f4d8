//! The view `lanes` of a run, shared by the stores and the consensus protocols. Each process
//! has a named lane. Bands on a lane show its roles and requests, and messages are labelled arrows.
//!
//! Time runs to the right, and each arrow grows with the playhead. A *hit* is a region that the
//! reader can point at. This module turns times into positions, and [`scene::space_time`] paints.

use super::lanes::{self, LOST, MessageStyle};
use super::parts::label::try_fit;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use scene::layout::Lanes;
use scene::space_time::{self, Arrow, Painter, Rank};
use scene::{Hit, Point, Rect, Scene, Style, TEXT};

/// The largest number of messages to draw. More would form a grey field, so they are sampled.
const LINES_MAX: usize = 600;
/// The number of latest messages that may get a label. Finding a label can be slow.
const LABELLED_MAX: usize = 64;

/// A message between two lanes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Message {
    /// The message id.
    pub id: u32,
    /// The sender and the receiver.
    pub ends: (NodeId, NodeId),
    /// The send time.
    pub sent: Time,
    /// The time of arrival or loss, which may be in the future.
    pub until: Time,
    /// True if the message was or will be lost. Its arrow then stops short of the receiver.
    pub lost: bool,
    /// The style of the arrow.
    pub style: MessageStyle,
}

/// A period in which a process has a role or waits for a request.
pub struct Band {
    /// The process.
    pub node: NodeId,
    /// The start and the end of the period.
    pub period: (Time, Time),
    /// The wordings of the label, longest first.
    pub texts: Vec<String>,
    /// The outline, whose colour also tints the band.
    pub outline: Style,
    /// The band's hit region. The diagram sets its rectangle.
    pub hit: Hit,
}

/// One drawing of the view.
pub struct LanesView {
    /// The lanes and their time window.
    pub lanes: Lanes,
    /// The lane of each process, if it has one.
    pub lane_of: Vec<Option<usize>>,
    /// The time of the playhead.
    pub now: Time,
    /// The messages in the window, apart from routine messages.
    pub messages: Vec<Message>,
    /// The bands, in order of their start on each lane.
    pub bands: Vec<Band>,
}

impl LanesView {
    /// Returns the point on a process's lane at time `at`, if the process has a lane.
    pub fn position(&self, node: NodeId, at: Time) -> Option<Point> {
        let lane = self.lane_of[node.index()]?;
        Some(Point::new(self.lanes.x(at.as_us()), self.lanes.y(lane)))
    }

    /// Draws the playhead, the arrows and the bands. The result can then label the arrows.
    pub fn draw_arrows_and_bands(&self, scene: &mut Scene) -> Arrows<'_> {
        let (lanes, interval) = (&self.lanes, self.sample_interval());
        if self.now.as_us() <= lanes.to_us {
            lanes::playhead(scene, lanes, self.now);
        }
        let (mut painter, mut messages) = (Painter::new(*lanes), Vec::new());
        for Band { node, period: (start, end), texts, outline, hit } in &self.bands {
            let Some(at) = self.position(*node, *start) else { continue };
            let (left, right) =
                (at.x.max(lanes.rect.x), lanes.x(end.as_us()).min(lanes.rect.right()));
            if left <= right {
                let (rect, texts) = (painter.band_rect(at.y, left, right), texts.clone());
                painter.bands.push(space_time::Band { rect, outline: *outline, texts, note: None });
                scene.add_hit(Hit { rect, ..hit.clone() });
            }
        }
        for message in self.messages.iter().filter(|it| it.id.is_multiple_of(interval)) {
            let Some(arrow) = self.arrow(&painter, message) else { continue };
            add_hit(scene, lanes.rect, message, &arrow);
            painter.arrows.push(arrow);
            messages.push(message);
        }
        painter.draw_arrows_and_bands(scene);
        Arrows { painter, messages }
    }

    /// Notes above the lanes how many messages are not drawn. `routine` counts the heartbeats and
    /// similar messages in the window.
    pub fn draw_omissions(&self, scene: &mut Scene, routine: usize) {
        let (long, short) = match (self.sample_interval(), routine) {
            (1, 0) => return,
            (1, count) => (
                tr!("{count} routine message is hidden"
                    | "{count} routine messages are hidden" % count),
                tr!("{count} hidden"),
            ),
            (interval, _) => {
                (tr!("1 message in {interval} is drawn"), tr!("1 in {interval} drawn"))
            }
        };
        let rect = self.lanes.rect;
        let at = Point::new(rect.right(), rect.y - 9.0);
        try_fit(scene, scene.bounds(), at, &[&long, &short], TEXT.muted().end());
    }

    /// Returns the number of which a message's id must be a multiple for the message to be drawn.
    fn sample_interval(&self) -> u32 {
        self.messages.len().div_ceil(LINES_MAX).max(1) as u32
    }

    /// Returns a message's arrow, as far as it has come, if both of its ends have lanes.
    fn arrow(&self, painter: &Painter, message: &Message) -> Option<Arrow> {
        let ((sender, receiver), now) = (message.ends, self.now);
        let from = self.position(sender, message.sent)?;
        let to = self.position(receiver, message.until)?;
        let delay = (message.until - message.sent).as_us().max(1) as f32;
        let elapsed = now.saturating_sub(message.sent).as_us() as f32;
        let has_ended = message.until <= now;
        Some(Arrow {
            share: if has_ended { 1.0 } else { elapsed / delay },
            is_lost: message.lost && has_ended,
            ..painter.arrow(from, to, !message.lost, message.style.line)
        })
    }
}

/// The arrows of a drawing, which still lack their labels.
pub struct Arrows<'a> {
    painter: Painter,
    /// The message of each arrow.
    messages: Vec<&'a Message>,
}

impl Arrows<'_> {
    /// Labels the latest messages, once for each broadcast. `label` returns a message's rank and its
    /// text, which is empty if it needs no label. Labels avoid all earlier text and `occupied`.
    pub fn draw_labels(
        self,
        scene: &mut Scene,
        occupied: Vec<Rect>,
        label: &dyn Fn(&Message) -> (Rank, String),
    ) {
        let Self { mut painter, messages } = self;
        let mut latest: Vec<usize> = (0..messages.len()).collect();
        machine::sort_by_key(&mut latest, |index| messages[*index].id);
        for &index in &latest[latest.len().saturating_sub(LABELLED_MAX)..] {
            let (rank, text) = label(messages[index]);
            painter.labels.push(painter.label_on(index, rank, text));
        }
        // In a crowded picture, the newest messages are labelled first.
        if painter.is_crowded() {
            painter.labels.reverse();
        }
        painter.occupied.extend(occupied);
        for (label, rect) in painter.draw_labels(scene, painter.lanes.rect) {
            let Some(message) = label.arrow.map(|index| messages[index]) else { continue };
            let hit = Hit::pointer_only(RunTarget::Message(message.id), &label.text, rect);
            scene.add_hit(hit.symbol(message.style.symbol));
        }
    }
}

/// Adds a hit region for the part of an arrow that lies between the sides of `lanes`.
fn add_hit(scene: &mut Scene, lanes: Rect, message: &Message, arrow: &Arrow) {
    let (from, tip) = (arrow.from, arrow.point(1.0));
    if tip.x < lanes.x || from.x > lanes.right() {
        return;
    }
    let symbol = if arrow.is_lost { LOST } else { message.style.symbol };
    // Cut off the part left of the lanes. The minimum width avoids a division by zero.
    let hidden_share = (lanes.x - from.x).max(0.0) / (tip.x - from.x).max(0.001);
    let from = from.lerp(tip, hidden_share);
    let bounds = Rect::around(from.lerp(tip, 0.5), 3.0, 3.0);
    let hit = Hit::pointer_only(RunTarget::Message(message.id), tr!("message"), bounds);
    scene.add_hit(hit.symbol(symbol).along(from, tip));
}
