//! The example run next to the triangle: one vertical line for each process, with time running
//! down. Where there is no room for it, one row shows the current state of each process.

use super::{Picture, write_lines};
use crate::flp_triangle::claim::Witness;
use crate::flp_triangle::protocol::Protocol;
use crate::flp_triangle::report::ReportInput;
use crate::flp_triangle::text;
use crate::kit::agreement::{EventKind, ObservableConsensus as _, Record};
use crate::kit::target::AgreementTarget;
use figure::RunTarget;
use machine::{NodeId, NodeSet, Time};
use protocols::consensus::Note;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token, metrics};

const LABEL: TextStyle = TextStyle::new(13.0).middle();
const HALF_TAG: f32 = 11.0;

/// The text in a box on a process's line, in a long and a short form, and its legend symbol.
struct Tag {
    long: String,
    short: String,
    symbol: &'static str,
}

impl Tag {
    fn value(value: u8) -> Self {
        Self { long: format!("value {value}"), short: value.to_string(), symbol: "value" }
    }

    fn of(event: &EventKind) -> Option<Self> {
        let (long, short, symbol) = match event {
            EventKind::Noted(Note::Adopted(value)) => return Some(Self::value(*value)),
            EventKind::Noted(Note::Decided(value)) => {
                (format!("decides {value}"), value.to_string(), "decision")
            }
            EventKind::Crashed => ("crashes".to_owned(), "×".to_owned(), "crash"),
            EventKind::Restarted => ("restarts".to_owned(), "up".to_owned(), "value"),
            EventKind::Noted(_) => return None,
        };
        Some(Self { long, short, symbol })
    }

    /// Returns the box around `at` and the longest text that fits into `room`.
    fn fit(&self, at: Point, room: f32) -> (Rect, &str) {
        let text = if room >= 63.0 { &self.long } else { &self.short };
        let half =
            metrics::text_width(text, LABEL.font) / 2.0 + if room < 72.0 { 3.0 } else { 5.0 };
        (Rect::around(at, half.max(HALF_TAG), HALF_TAG), text)
    }

    fn draw(&self, scene: &mut Scene, at: Point, room: f32) -> Rect {
        let (rect, text) = self.fit(at, room);
        scene.rect(rect, 6.0, tag_style(self.symbol));
        let token = if self.symbol == "decision" { Token::Night } else { Token::Ink };
        scene.text_middle(at, text, LABEL.token(token));
        rect
    }
}

/// Returns the style of the box with this legend symbol.
pub fn tag_style(symbol: &str) -> Style {
    let plain = Style::stroke(Token::Ink, 1.25).filled(Token::Surface);
    match symbol {
        "decision" => plain.filled(Token::Yellow),
        "crash" => plain.outlined(Token::Gray, 1.5).dashed(),
        _ => plain,
    }
}

fn report<'a>(picture: &Picture<'a>) -> ReportInput<'a> {
    ReportInput { params: picture.params, run: picture.run, now: picture.run.playhead().now() }
}

/// Draws the current state of each process in one row, with the run's outcome below it.
pub fn draw_summary(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (story, report) = (text::story(picture.params, picture.run), report(picture));
    let record = story.record();
    let room = area.w / record.proposals.len() as f32;
    for node in NodeSet::first(record.proposals.len()).iter() {
        let events = record.events_until(report.now).iter().filter(|it| it.node == node);
        let tags = events.filter_map(|it| Tag::of(&it.what));
        let latest = tags.reduce(|old, new| if old.symbol == "decision" { old } else { new });
        let input = record.proposals[node.index()].unwrap_or_default();
        let mut tag = latest.unwrap_or_else(|| Tag::value(input));
        tag.long = format!("{node}: {}", tag.long);
        let at = Point::new(area.x + room * (node.index() as f32 + 0.5), area.y + 18.0);
        let rect = tag.draw(scene, at, room - 16.0);
        let name = node.to_string();
        let hit = Hit::new(RunTarget::Process(&name), story.describe_process(node), rect);
        scene.add_hit(hit.symbol(tag.symbol));
    }
    let at = Point::new(area.center().x, area.y + 44.0);
    write_lines(scene, at, &report.annotation(), LABEL.bold(), area.w);
}

/// Draws the run with its title, its messages and its outcome.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    let (witness, report) = (Witness::of(picture.params), report(picture));
    let size = if area.w > 300.0 { 15.0 } else { 13.0 };
    let (bold, middle) = (TextStyle::new(size).bold().middle(), area.center().x);
    let title = format!("One run of {}", witness.protocol_name());
    let mut y = write_lines(scene, Point::new(middle, area.y + 10.0), &title, bold, area.w);
    let (note, token) = match report.outside_model() {
        Some(note) => (note, Token::Ink),
        None if witness.is_adversarys() => ("An adversary delays the red messages", Token::Red),
        None => (witness.method(), Token::Muted),
    };
    let style = TextStyle::new(size.min(14.0)).middle().token(token);
    y = write_lines(scene, Point::new(middle, y), note, style, area.w);
    let plot = Rect::new(area.x + 66.0, y + 44.0, area.w - 66.0, area.bottom() - y - 94.0);
    let chart = Chart::new(picture, plot);
    chart.draw_processes(scene);
    chart.draw_messages(scene);
    chart.draw_times(scene, area.x);
    chart.draw_tags(scene);
    let at = Point::new(middle, area.bottom() - 16.0);
    write_lines(scene, at, &report.annotation(), bold, area.w + 20.0);
}

/// The layout of the processes' lines, which show the interval `from..=to` of the run.
struct Chart<'a> {
    picture: &'a Picture<'a>,
    record: &'a Record,
    rect: Rect,
    from: Time,
    to: Time,
    window: Time,
}

impl<'a> Chart<'a> {
    /// Shows the whole run if it is short, and otherwise the latest period with any activity.
    fn new(picture: &'a Picture<'a>, rect: Rect) -> Self {
        let story = text::story(picture.params, picture.run);
        let (record, latency) = (story.record(), picture.params.latency);
        let active = story.messages().map(|it| it.until);
        let last = active.chain(record.moments.last().map(|it| it.at)).max().unwrap_or(Time::ZERO);
        let to = picture.run.playhead().now().min(record.end_time().unwrap_or(last));
        let adversary = Witness::of(picture.params).is_adversarys();
        let longest = if adversary { latency * 41 / 10 } else { latency * 24 };
        let window = record.end_time().unwrap_or(latency * 8).max(latency).min(longest);
        // The adversary's rounds last two latencies, so the window begins with a round.
        let round = latency.as_us().max(1) * 2;
        let from = Time::us(to.saturating_sub(window).as_us().div_ceil(round) * round);
        Self { picture, record, rect, from, to, window }
    }

    fn room(&self) -> f32 {
        self.rect.w / self.record.proposals.len() as f32
    }

    fn point(&self, node: NodeId, at: Time) -> Point {
        let elapsed = at.as_us() as f32 - self.from.as_us() as f32;
        let y = self.rect.y + self.rect.h * elapsed / self.window.as_us().max(1) as f32;
        Point::new(self.rect.x + self.room() * (node.index() as f32 + 0.5), y)
    }

    fn draw_processes(&self, scene: &mut Scene) {
        let story = text::story(self.picture.params, self.picture.run);
        for node in NodeSet::first(self.record.proposals.len()).iter() {
            let (top, name) = (self.point(node, self.from), node.to_string());
            scene.line(top, top.offset(0.0, self.rect.h), Style::stroke(Token::Line, 2.0));
            let label = if self.room() > 72.0 { format!("Process {name}") } else { name.clone() };
            let at = top.offset(0.0, -26.0);
            scene.text_middle(at, label, LABEL.bold());
            let rect = Rect::around(at, (self.room() / 2.0).clamp(1.0, 36.0), 13.0);
            let hit = Hit::new(RunTarget::Process(&name), story.describe_process(node), rect);
            scene.add_hit(hit.symbol("process"));
        }
    }

    fn draw_messages(&self, scene: &mut Scene) {
        let params = self.picture.params;
        let adversary = Witness::of(params).is_adversarys();
        for message in text::story(params, self.picture.run).messages() {
            let (sent, until) = (message.sent, message.until);
            if sent < self.from || sent >= self.to || Protocol::is_heartbeat(message.msg) {
                continue;
            }
            let start = self.point(message.ends.0, sent);
            let end = self.point(message.ends.1, until);
            let progress = (self.to - sent).as_us() as f32 / (until - sent).as_us().max(1) as f32;
            let tip = start.lerp(end, progress.min(if message.lost { 0.5 } else { 1.0 }));
            let (symbol, token, width) = if adversary && until - sent > params.latency {
                ("late", Token::Red, 1.5)
            } else {
                ("message", Token::Gray, 1.0)
            };
            let alpha = if symbol == "late" { 255 } else { 110 };
            scene.line(start, tip, Style::stroke(token, width).alpha(alpha));
            let lost = message.lost && progress >= 0.5;
            if lost {
                scene.mark(tip, Shape::Cross, 4.0, Style::stroke(Token::Ink, 1.5));
            } else if start.distance(tip) > 16.0 {
                scene.arrow_head(start, tip, 3.5, Style::fill(token).alpha(alpha));
            }
            let rect = Rect::around(start.lerp(tip, 0.5), 3.0, 3.0);
            let hit = Hit::pointer_only(RunTarget::Message(message.id), "message", rect);
            scene.add_hit(hit.along(start, tip).symbol(if lost { "lost" } else { symbol }));
        }
    }

    /// Labels the start, the rounds and the decisions with their times, where there is room.
    fn draw_times(&self, scene: &mut Scene, x: f32) {
        let paxos = Witness::of(self.picture.params) == Witness::AfterGst;
        let step = if paxos { "Ballot" } else { "Round" };
        let mut rows = Vec::new();
        rows.extend(self.record.decisions(self.to).map(|(at, ..)| (at, "Decision".to_owned())));
        if paxos {
            rows.push((self.picture.params.gst, "Timely".to_owned()));
        }
        let mut latest = 0;
        for event in self.record.events_until(self.to) {
            if let EventKind::Noted(Note::Began(round)) = event.what
                && round > latest
            {
                latest = round;
                rows.push((event.at, format!("{step} {round}")));
            }
        }
        rows.push((Time::ZERO, "Start".to_owned()));
        let mut taken: Vec<f32> = Vec::new();
        for (at, name) in rows.into_iter().filter(|(at, _)| (self.from..=self.to).contains(at)) {
            let y = self.point(NodeId(0), at).y;
            if taken.iter().all(|other| (other - y).abs() > 36.0) {
                taken.push(y);
                let style = TextStyle::new(13.0);
                scene.text_middle(Point::new(x, y - 7.0), name, style);
                let time = format!("{} ms", at.as_us() / 1_000);
                scene.text_middle(Point::new(x, y + 9.0), time, style.muted());
            }
        }
    }

    /// Draws the decisions and crashes, and then the values that do not overlap them.
    fn draw_tags(&self, scene: &mut Scene) {
        let story = text::story(self.picture.params, self.picture.run);
        let (mut taken, room): (Vec<Rect>, f32) = (Vec::new(), self.room());
        let is_free = |taken: &[Rect], rect: Rect| !taken.iter().any(|it| it.overlaps(rect));
        for values in [false, true] {
            for (index, event) in self.record.events_until(self.to).iter().enumerate() {
                let is_value = matches!(event.what, EventKind::Noted(Note::Adopted(_)));
                if is_value != values || (is_value && event.at < self.from) {
                    continue;
                }
                let Some(tag) = Tag::of(&event.what) else { continue };
                let mut at = self.point(event.node, event.at.max(self.from));
                if !is_value && !is_free(&taken, tag.fit(at, room).0) {
                    at.y += if at.y > self.rect.center().y { -24.0 } else { 24.0 };
                }
                if is_free(&taken, tag.fit(at, room).0) {
                    let rect = tag.draw(scene, at, room);
                    let label = story.describe_event(event.node, &event.what);
                    let hit = Hit::pointer_only(AgreementTarget::Event(index), label, rect);
                    scene.add_hit(hit.symbol(tag.symbol));
                    taken.push(rect);
                }
            }
        }
        for (node, input) in self.record.proposals.iter().enumerate() {
            let tag = Tag::value(input.unwrap_or_default());
            let at = self.point(NodeId(node as u8), self.from);
            if self.from == Time::ZERO && is_free(&taken, tag.fit(at, room).0) {
                tag.draw(scene, at, room);
            }
        }
    }
}
