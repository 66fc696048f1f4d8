//! The arrows of a panel's messages, and their words.
//!
//! Messages that take the same link at the same time are *twins*. Their arrows are parallel. The
//! first leaves in its column and the last arrives in its column, so no effect precedes its cause.

use super::barriers::Barrier;
use super::labels::{Label, Line, Placer, Subject};
use super::panel::Builder;
use super::styles;
use figure::sketch::{Ending, Fill, Message};
use i18n::tr;
use scene::space_time::LOSS_GAP;
use scene::{Color, Point, Rect, Style, TEXT};

/// The distance between a cross and the barrier or the crashed node's lane that stops its message.
const CROSS_GAP: f32 = 9.0;
/// The largest number of arrows that enter a row from an earlier one. The newest are drawn.
const ENTERING_MAX: usize = 40;

/// The distance between two twins along the lanes, and the largest from the first to the last.
const TWIN_GAP: f32 = 16.0;
const TWIN_SPREAD_MAX: f32 = 48.0;

/// Returns the distance from the first to the last of `count` twins.
pub fn twin_spread(count: usize) -> f32 {
    (TWIN_GAP * count.saturating_sub(1) as f32).min(TWIN_SPREAD_MAX)
}

/// The part of a message that is in a row.
pub struct Arrow {
    /// The message's index in its sketch.
    pub message: usize,
    pub line: Line,
    /// True if the message arrives or is lost in the row.
    pub ends: bool,
    pub style: Style,
}

impl Builder<'_> {
    /// Returns the arrows, which begin and end at the edges of `solids`.
    pub fn arrows(&self, solids: &[Rect], barriers: &[Barrier]) -> Vec<Arrow> {
        let (mut arrows, mut entering) = (Vec::new(), 0);
        for (index, message) in self.sketch.messages.iter().enumerate().rev() {
            if !self.axis.shows(message.sent, message.ended) {
                continue;
            }
            let [sent, ended] = [message.sent, message.ended].map(|at| self.axis.x(at));
            // A message that only passes through the row, or begins the next round, would be clutter.
            let is_passing = sent.is_none() && self.sketch.requests.is_empty();
            let begins_round = self.is_last
                && self.sketch.requests.is_empty()
                && message.sent == self.axis.until()
                && message.ended <= self.sketch.end;
            if ended.is_none() && (is_passing || begins_round) {
                continue;
            }
            entering += usize::from(sent.is_none());
            if entering > ENTERING_MAX {
                break;
            }
            let (start, goal) = (self.y(message.from), self.y(message.to));
            let short_by = |distance: f32| goal - distance.copysign(goal - start);
            let waiting = short_by(LOSS_GAP * self.grid.pitch);
            let end = match message.ending {
                Ending::Delivered | Ending::Ignored => goal,
                Ending::Undeliverable => short_by(CROSS_GAP),
                Ending::Lost(_) => self.stopping_barrier(message, barriers).map_or(waiting, |y| {
                    y - CROSS_GAP.min(self.grid.pitch / 6.0).copysign(goal - start)
                }),
            };
            let passing = if message.ending.is_lost() { start.midpoint(end) } else { waiting };
            let from = sent.map_or(Point::new(0.0, passing), |x| Point::new(x, start));
            let to = ended.map_or(Point::new(self.length, passing), |x| Point::new(x, end));
            let style = self.arrow_style(message);
            arrows.push(Arrow { message: index, line: (from, to), ends: ended.is_some(), style });
        }
        arrows.reverse();
        let lines: Vec<Line> = arrows.iter().map(|it| self.apart_from_twins(it, &arrows)).collect();
        for (arrow, (from, to)) in arrows.iter_mut().zip(lines) {
            arrow.line = (leave(solids, from, to), leave(solids, to, from));
        }
        arrows
    }

    /// Returns an arrow's line, moved away from the others that have the same one. Only the copies
    /// of a broadcast that one barrier stops keep their common line.
    fn apart_from_twins(&self, arrow: &Arrow, arrows: &[Arrow]) -> Line {
        let (from, to) = arrow.line;
        let twins = arrows.iter().filter(|it| it.line == arrow.line);
        let messages = twins.clone().map(|it| &self.sketch.messages[it.message]);
        let mut pairs = messages.clone().zip(messages.skip(1));
        if pairs.all(|(a, b)| a.contents == b.contents && a.to != b.to) {
            return arrow.line;
        }
        let count = twins.clone().count();
        let rank = twins.filter(|it| it.message < arrow.message).count();
        let spread = twin_spread(count).min(to.x - from.x);
        let later = spread * rank as f32 / (count - 1) as f32;
        (from.offset(later, 0.0), to.offset(later - spread, 0.0))
    }

    fn arrow_style(&self, message: &Message) -> Style {
        let requests = self.sketch.requests.iter().filter(|request| request.client == message.to);
        let result = requests.filter_map(|it| it.result.as_ref()).find(|it| it.at == message.ended);
        let color = match result {
            Some(result) if result.color == Color::Red => Color::Red,
            _ if self.sketch.violations.contains(&(message.to, message.ended)) => Color::Red,
            _ if message.value.fill == Fill::Hollow => Color::Muted,
            _ => message.value.color(),
        };
        let style = styles::arrow(color);
        // Under a scheduler every message waits for its turn, so only one with a label is held back.
        if message.held.is_some() && !message.label.is_empty() { style.dashed() } else { style }
    }

    /// Labels the arrows. Equal messages share a label if they are in flight together, and have the
    /// same sender or the same receiver, unless a message with other contents is among them.
    /// Twins that differ have labels of their own.
    pub fn label_arrows(&self, arrows: &[Arrow], placer: &mut Placer<'_>) {
        let mut groups: Vec<(String, &Arrow, Vec<Line>)> = Vec::new();
        for arrow in arrows {
            let message = &self.sketch.messages[arrow.message];
            let text = self.words(message);
            let others = arrows.iter().map(|it| &self.sketch.messages[it.message]);
            let mut rivals = others.filter(|it| {
                (it.sent < message.ended && message.sent < it.ended && !self.has_bar(it))
                    && (&it.contents, &it.value.text) != (&message.contents, &message.value.text)
            });
            let shares_sender = !rivals.clone().any(|it| {
                (it.from, it.sent) == (message.from, message.sent) && it.to != message.to
            });
            let shares_receiver = !rivals.any(|it| it.to == message.to && it.from != message.from);
            let is_like = |other: &Message| {
                message.sent < other.ended
                    && ![message, other].iter().any(|it| self.has_different_twin(it, arrows))
                    && ((message.from == other.from && (shares_sender || message.to == other.to))
                        || (message.to == other.to && shares_receiver))
            };
            let mut equal = groups.iter_mut().filter(|(other, ..)| *other == text);
            match equal.rfind(|(_, first, _)| is_like(&self.sketch.messages[first.message])) {
                Some((.., lines)) => lines.push(arrow.line),
                None if text.is_empty() => {}
                None => groups.push((text, arrow, vec![arrow.line])),
            }
        }
        for (text, arrow, lines) in groups {
            let message = &self.sketch.messages[arrow.message];
            let is_blue = arrow.style.stroke == Some(Color::Blue);
            let style = if is_blue { TEXT.color(Color::Blue) } else { TEXT.muted() };
            let label = Label::new(&text, style, self.times(message.sent, message.ended));
            placer.place(label, &Subject::Lines(&lines));
        }
    }

    fn has_different_twin(&self, message: &Message, arrows: &[Arrow]) -> bool {
        let course = |it: &Message| (it.from, it.to, it.sent, it.ended);
        let mut others = arrows.iter().map(|it| &self.sketch.messages[it.message]);
        others.any(|it| course(it) == course(message) && it.contents != message.contents)
    }

    /// Returns true if a message belongs to a client whose requests are bars.
    fn has_bar(&self, message: &Message) -> bool {
        !self.sketch.requests.is_empty()
            && [message.from, message.to].iter().any(|it| self.sketch.actors[*it].home.is_some())
    }

    /// Returns a message's label. It omits contents that a bar already shows.
    fn words(&self, message: &Message) -> String {
        let contents = match &*message.contents {
            _ if self.has_bar(message) => "",
            "" => &message.value.text,
            contents => contents,
        };
        let is_ignored = message.ending == Ending::Ignored;
        let label = match &*message.label {
            "" if is_ignored => tr!("ignored").to_owned(),
            label if is_ignored => tr!("{label}: ignored"),
            label => label.to_owned(),
        };
        match (contents.is_empty(), label.is_empty()) {
            (true, _) => label,
            (false, true) => contents.to_owned(),
            (false, false) => tr!("{contents} ({label})"),
        }
    }
}

/// Returns the point at which a line from `at` towards `goal` leaves the symbols around `at`.
fn leave(solids: &[Rect], at: Point, goal: Point) -> Point {
    let around = solids.iter().filter(|solid| solid.contains(at));
    let mut distance = 0.0;
    for solid in around {
        // Every symbol has round ends, so it is the area within a radius of its middle line.
        let radius = solid.w.min(solid.h) / 2.0;
        let middle = solid.inset(radius, radius);
        while distance < at.distance(goal) / 2.0
            && middle.distance(at.toward(goal, distance)) <= radius
        {
            distance += 1.0;
        }
    }
    at.toward(goal, distance)
}
