//! The view `lanes` of a run, shared by the stores and the consensus protocols. Each process
//! has a named lane. Bands on a lane show its roles and requests, and messages are labelled arrows.
//!
//! Time runs to the right, and each arrow grows with the playhead. A *hit* is a region that the
//! reader can point at.

use super::lanes::{self, HAIRLINE, LOSS_GAP, LOST, MessageStyle, SpaceTime};
use super::parts::label::try_fit;
use super::parts::pill::pill;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Time};
use scene::{Color, Hit, Point, Rect, Scene, Style, metrics};

pub use scene::TEXT;

/// The number of latest messages that may get a label. Finding a label can be slow.
const LABELLED_MAX: usize = 64;
/// The area of the lanes, in square pixels, that each label needs for the arrows to stay visible.
const AREA_PER_LABEL: f32 = 11_000.0;
/// The distance within which equal messages share one label.
const REPEAT_DISTANCE: f32 = 45.0;
/// The largest number of lanes at which different senders never share a label.
const FEW_LANES: usize = 3;
/// The distance within which a label could be mistaken for that of another arrow.
const AMBIGUOUS_DISTANCE: f32 = 12.0;
/// The height that a lane's name needs. If lanes are lower, only some of them are named.
const NAME_HEIGHT: f32 = 15.0;
/// The smallest half height of a name's box that gets an outline.
const OUTLINED_HALF_HEIGHT: f32 = 9.0;
/// The smallest lane height that has room for three rows of labels.
const TALL_LANE: f32 = 80.0;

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

/// The geometry of a message.
#[derive(Clone, Copy)]
struct Arrow<'a> {
    message: &'a Message,
    from: Point,
    to: Point,
    /// The end of the part that the message has travelled by the playhead.
    tip: Point,
}

/// One drawing of the view.
pub struct LanesView {
    /// The lanes and their time window.
    pub plot: SpaceTime,
    /// The messages in the window, apart from routine messages.
    pub messages: Vec<Message>,
    /// The bands, in order of their start on each lane.
    pub bands: Vec<Band>,
}

impl LanesView {
    /// Draws a lane's line, and its name in a box of `width` from `left`. Returns the box.
    pub fn draw_lane(
        &self,
        scene: &mut Scene,
        (lane, left, width): (usize, f32, f32),
        name: &str,
        is_client: bool,
    ) -> Rect {
        let lanes = &self.plot.lanes;
        let y = lanes.y(lane);
        let half_height = (lanes.height() / 2.0 - 1.0).clamp(0.5, 13.0);
        let line = if is_client { HAIRLINE.dotted() } else { HAIRLINE };
        scene.line(Point::new(lanes.rect.x, y), Point::new(lanes.rect.right(), y), line);
        let name_box = Rect::new(left, y - half_height, width, 2.0 * half_height);
        if half_height >= OUTLINED_HALF_HEIGHT {
            let outline = Style::stroke(Color::Ink, if is_client { 1.0 } else { 1.5 });
            scene.rect(name_box, if is_client { 4.0 } else { half_height }, outline);
        }
        let lanes_per_name = (NAME_HEIGHT / lanes.height()).ceil().max(1.0) as usize;
        if lane.is_multiple_of(lanes_per_name) {
            let style = if is_client { TEXT } else { TEXT.bold() };
            scene.text_middle(name_box.center(), name, style.middle());
        }
        name_box
    }

    /// Draws the playhead, the arrows and the bands.
    pub fn draw_arrows_and_bands(&self, scene: &mut Scene) {
        let (lanes, rect) = (&self.plot.lanes, self.plot.lanes.rect);
        if self.plot.now.as_us() <= lanes.to_us {
            lanes::playhead(scene, lanes, self.plot.now);
        }
        let arrows = self.arrows();
        scene.clip(Rect { x: rect.x - 3.0, w: rect.w + 6.0, ..rect }, |scene| {
            for arrow in &arrows {
                scene.line(arrow.from, arrow.tip, arrow.message.style.line);
            }
            for arrow in &arrows {
                let (style, is_lost) = (arrow.message.style, self.has_been_lost(arrow.message));
                lanes::draw_arrow_end(scene, (arrow.from, arrow.tip), style.line, is_lost);
            }
        });
        self.draw_bands(scene);
        for arrow in &arrows {
            self.add_hit(scene, arrow);
        }
    }

    /// Labels the latest messages, once for each broadcast. `label` returns a message's text, which
    /// is empty if it needs no label. Labels avoid all earlier text and the `occupied` rectangles.
    /// Returns those rectangles with the new labels.
    pub fn draw_labels(
        &self,
        scene: &mut Scene,
        mut occupied: Vec<Rect>,
        label: &dyn Fn(&Message) -> String,
    ) -> Vec<Rect> {
        let (rect, mut arrows) = (self.plot.lanes.rect, self.arrows());
        machine::sort_by_key(&mut arrows, |arrow| arrow.message.id);
        let crosses = arrows.iter().filter(|arrow| self.has_been_lost(arrow.message));
        occupied.extend(crosses.map(|arrow| Rect::around(arrow.to, 4.0, 3.0)));
        let arrows = &arrows[arrows.len().saturating_sub(LABELLED_MAX)..];
        let mut labelled: Vec<(&Arrow<'_>, String)> = Vec::new();
        // In a crowded picture, the newest messages are labelled first.
        let labels_max = (rect.w * rect.h / AREA_PER_LABEL) as usize + 2;
        let is_crowded = arrows.len() > 2 * labels_max;
        // A label that has no room in the middle of its arrow may start or end there.
        let sides: &[f32] = if is_crowded { &[0.0] } else { &[0.0, 1.0, -1.0] };
        for (side, index) in
            sides.iter().flat_map(|it| (0..arrows.len()).map(move |index| (it, index)))
        {
            let arrow = &arrows[if is_crowded { arrows.len() - 1 - index } else { index }];
            let text = label(arrow.message);
            let repeats = labelled.iter().any(|(other, other_text)| {
                *other_text == text && self.can_share_label(arrow, other)
            });
            if text.is_empty() || repeats {
                continue;
            }
            let half_width = metrics::text_width(&text, TEXT.bold().font) / 2.0 + 9.0;
            let color = arrow.message.style.line.stroke.unwrap_or(Color::Ink);
            let drawn = self.label_positions(arrow, arrows).into_iter().find_map(|at| {
                let at = at.offset(side * (half_width - 8.0), 0.0);
                let at =
                    Point::new(at.x.min(rect.right() - half_width).max(rect.x + half_width), at.y);
                let bounds = Rect::around(at, half_width, 11.0);
                let is_free =
                    rect.covers(bounds) && !occupied.iter().any(|other| other.overlaps(bounds));
                is_free.then(|| pill(scene, at, &text, color, false)).flatten()
            });
            if let Some(bounds) = drawn {
                occupied.push(bounds.inset(-3.0, -1.0));
                let hit = Hit::pointer_only(RunTarget::Message(arrow.message.id), &text, bounds);
                scene.add_hit(hit.symbol(arrow.message.style.symbol));
                labelled.push((arrow, text));
            }
            if labelled.len() == labels_max {
                break;
            }
        }
        occupied
    }

    /// Notes above the lanes how many messages are not drawn. `routine` counts the heartbeats and
    /// similar messages in the window.
    pub fn draw_omissions(&self, scene: &mut Scene, routine: usize) {
        let (long, short) = match (self.plot.sample_interval, routine) {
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
        let rect = self.plot.lanes.rect;
        let at = Point::new(rect.right(), rect.y - 9.0);
        try_fit(scene, scene.bounds(), at, &[&long, &short], TEXT.muted().end());
    }

    /// Returns true if two equal messages can share a label, because they leave at about the same
    /// time. Among few processes, each sender has its own label.
    fn can_share_label(&self, arrow: &Arrow<'_>, other: &Arrow<'_>) -> bool {
        let ((sender, _), (other_sender, _)) = (arrow.message.ends, other.message.ends);
        let senders_may_share = self.plot.lanes.count > FEW_LANES || sender == other_sender;
        senders_may_share && (arrow.from.x - other.from.x).abs() < REPEAT_DISTANCE
    }

    fn has_been_lost(&self, message: &Message) -> bool {
        message.lost && message.until <= self.plot.now
    }

    /// Returns the visible part of a band.
    fn band_rect(&self, band: &Band) -> Option<Rect> {
        let (lanes, (start, end)) = (&self.plot.lanes, band.period);
        let at = self.plot.position(band.node, start)?;
        let (left, right) = (at.x.max(lanes.rect.x), lanes.x(end.as_us()).min(lanes.rect.right()));
        let half_height = (lanes.height() * 0.25).clamp(1.0, 11.0);
        (left <= right).then(|| {
            Rect::new(left, at.y - half_height, (right - left).max(2.0), 2.0 * half_height)
        })
    }

    fn draw_bands(&self, scene: &mut Scene) {
        let placed = self.bands.iter().filter_map(|band| Some((band, self.band_rect(band)?)));
        let placed: Vec<(&Band, Rect)> = placed.collect();
        for &(band, rect) in &placed {
            let (radius, color) = (4.0_f32.min(rect.w / 2.0), band.outline.stroke);
            scene.rect(rect, radius, Style::fill(Color::Surface));
            scene.rect(rect, radius, Style::fill(color.unwrap_or(Color::Gray)).alpha(28));
            scene.rect(rect, radius, band.outline);
            scene.add_hit(Hit { rect, ..band.hit.clone() });
        }
        for &(band, rect) in placed.iter().filter(|(_, rect)| rect.h >= TEXT.font.size) {
            let fits = |text: &&String| metrics::text_width(text, TEXT.font) + 4.0 <= rect.w;
            let full_text = &band.texts[0];
            let width = metrics::text_width(full_text, TEXT.font) + 8.0;
            let before = Rect { x: rect.x - width - 1.0, w: width, ..rect };
            let has_room_before = self.plot.lanes.rect.covers(before)
                && placed.iter().all(|(_, other)| !other.overlaps(before));
            // The full wording goes before a short band, if the lane is empty there.
            let (text, at) = match band.texts.iter().find(fits) {
                Some(text) if text == full_text || !has_room_before => (text, rect.center()),
                None if !has_room_before => continue,
                _ => {
                    scene.rect(before, 0.0, Style::fill(Color::Surface).alpha(230));
                    (full_text, before.center())
                }
            };
            try_fit(scene, scene.bounds(), at, &[text], TEXT.middle());
        }
    }

    fn arrows(&self) -> Vec<Arrow<'_>> {
        let bands: Vec<Rect> = self.bands.iter().filter_map(|band| self.band_rect(band)).collect();
        // An arrow starts and ends at the edge of a band, which would otherwise hide its tip.
        let move_to_band_edge = |at: Point, direction: f32| {
            let band = bands.iter().find(|band| band.inset(-1.0, 0.0).contains(at));
            at.offset(0.0, band.map_or(0.0, |band| direction * band.h / 2.0))
        };
        let sampled = self
            .messages
            .iter()
            .filter(|message| message.id.is_multiple_of(self.plot.sample_interval));
        let arrows = sampled.filter_map(|message| {
            let (sender, receiver) = message.ends;
            let from = self.plot.position(sender, message.sent)?;
            let to = self.plot.position(receiver, message.until)?;
            let direction = (to.y - from.y).signum();
            // A lost message ends between two lanes, so that its cross is not taken for a crash.
            let loss_point = to.offset(0.0, -direction * self.plot.lanes.height() * LOSS_GAP);
            let to = if message.lost { loss_point } else { move_to_band_edge(to, -direction) };
            let from = move_to_band_edge(from, direction);
            let delay = (message.until - message.sent).as_us().max(1) as f32;
            let elapsed = self.plot.now.saturating_sub(message.sent).as_us() as f32;
            let share = if message.until <= self.plot.now { 1.0 } else { elapsed / delay };
            Some(Arrow { message, from, to, tip: from.lerp(to, share) })
        });
        arrows.collect()
    }

    /// Returns the points between two lanes that an arrow has passed. Points that lie on the arrow
    /// of another broadcast come last, because a label there could belong to either.
    fn label_positions(&self, arrow: &Arrow<'_>, all: &[Arrow<'_>]) -> Vec<Point> {
        let (lanes, rise) = (&self.plot.lanes, arrow.to.y - arrow.from.y);
        let offsets: &[f32] = if lanes.height() >= TALL_LANE { &[0.25, 0.5, 0.75] } else { &[0.5] };
        let heights = (0..lanes.count).flat_map(|lane| {
            offsets.iter().map(move |offset| lanes.y(lane) + lanes.height() * offset)
        });
        // The product is positive if `y` lies between the start and the tip, in either direction.
        let passed = heights.filter(|y| (y - arrow.from.y) * (arrow.tip.y - y) > 0.0);
        let points = passed.map(|y| arrow.from.lerp(arrow.to, (y - arrow.from.y) / rise));
        let mut points: Vec<Point> = points.filter(|at| at.x >= lanes.rect.x).collect();
        machine::sort_by_key(&mut points, |at| {
            let mut others = all.iter().filter(|other| other.from.distance(arrow.from) > 1.0);
            let is_ambiguous =
                others.any(|other| at.distance_to_line(other.from, other.to) < AMBIGUOUS_DISTANCE);
            (is_ambiguous, at.distance(arrow.from) as u32)
        });
        points
    }

    /// Adds a hit region for the visible part of an arrow.
    fn add_hit(&self, scene: &mut Scene, arrow: &Arrow<'_>) {
        let (rect, Arrow { message, from, tip, .. }) = (self.plot.lanes.rect, *arrow);
        if tip.x < rect.x || from.x > rect.right() {
            return;
        }
        let symbol = if self.has_been_lost(message) { LOST } else { message.style.symbol };
        // Cut off the part left of the lanes. The minimum width avoids a division by zero.
        let hidden_share = (rect.x - from.x).max(0.0) / (tip.x - from.x).max(0.001);
        let from = from.lerp(tip, hidden_share);
        let bounds = Rect::around(from.lerp(tip, 0.5), 3.0, 3.0);
        let hit = Hit::pointer_only(RunTarget::Message(message.id), tr!("message"), bounds);
        scene.add_hit(hit.symbol(symbol).along(from, tip));
    }
}
