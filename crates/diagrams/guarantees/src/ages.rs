//! The view `ages`: only the chain, as a timeline with the stores on top and the clients below.
//!
//! Each store and cache has a row, in which a bar is a value for as long as the service holds it.
//! Every replica has its own caches, so the rows and the reads are those of one replica.

use super::canvas::Canvas;
use super::holdings::{Holding, Holdings};
use super::target::ChainTarget;
use super::trips::{Source, Trip};
use super::worst_case;
use diagram_kit::parts::label::try_fit;
use i18n::tr;
use machine::{NodeId, Time};
use protocols::store::client::{Op, Outcome};
use protocols::store::services::Role;
use scene::number::duration;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle};
use store_kit::cluster::{ClusterReport, NEVER_WRITTEN, text};

const TEXT: TextStyle = TextStyle::new(13.0).middle();
const LINE_HEIGHT: f32 = 18.0;
/// The width from which a bar has room for a short name of its value.
const LABELLED_WIDTH_MIN: f32 = 26.0;
const ROW_HEIGHT_MAX: f32 = 96.0;
/// The room for the clients' line, two lines of labels and the staleness of a read.
const CLIENTS_HEIGHT: f32 = 96.0;

struct Timeline<'a> {
    canvas: &'a Canvas<'a>,
    /// The service of each row.
    services: Vec<u8>,
    /// The area of the services' bars.
    plot: Rect,
    start: Time,
    end: Time,
    now: Time,
}

/// Draws the view over the whole scene. It spans the followed `trips`.
pub fn draw(
    canvas: &Canvas<'_>,
    report: &ClusterReport<'_>,
    trips: &[Trip<'_>],
    holdings: &mut Holdings,
    scene: &mut Scene,
) {
    let is_read = |trip: &&Trip<'_>| matches!(trip.request.op, Op::Read(_));
    let latest = trips.iter().filter(is_read).rfind(|trip| trip.request.invoked <= report.now);
    let read = latest.or(trips.iter().find(is_read));
    let replica = read.map_or(NodeId(0), |trip| report.receiver(trip.request));
    let first = trips.first().map_or(Time::ZERO, |trip| trip.request.invoked);
    let last = trips.iter().map(|trip| trip.ended).max().unwrap_or(Time::s(1));
    let margin = (last - first) / 8;
    holdings.update(canvas, replica, last + margin);

    let mut services = Vec::from_iter((0..canvas.composed.len() as u8).rev());
    services.retain(|it| matches!(canvas.graph.service(*it).role, Role::Cache(_) | Role::Store(_)));
    let area = scene.bounds().inset(6.0, 4.0);
    let height = (area.h - CLIENTS_HEIGHT).max(0.0).min(ROW_HEIGHT_MAX * services.len() as f32);
    let rows = Rect { h: height, ..area.centered(area.w, height + CLIENTS_HEIGHT) };
    let (names, plot) = rows.split_left(if scene.is_narrow() { 84.0 } else { 136.0 });
    let (start, end) = (first.saturating_sub(margin / 3), holdings.end);
    let timeline = Timeline { canvas, services, plot, start, end, now: report.now.min(end) };
    timeline.draw_names(names, scene);

    let mut shown = Vec::from_iter(trips.iter().filter(|trip| trip.ended <= timeline.now));
    shown.retain(|trip| !is_read(trip) || report.receiver(trip.request) == replica);
    // The worst case's first write only prepares it, and would crowd out the second.
    let is_worst_case = !canvas.graph.services.direct_callers.is_empty();
    shown.retain(|trip| !is_worst_case || trip.request.invoked > first);
    if is_worst_case {
        timeline.draw_total(names, scene);
    }
    for trip in &shown {
        timeline.draw_arrow(trip, scene);
    }
    for &service in &timeline.services {
        let key = canvas.key(service);
        let mut ops = trips.iter().map(|trip| trip.request.op);
        let last_write = ops.rfind(|op| matches!(op, Op::Write(..)) && op.key() == key);
        for holding in &holdings.services[usize::from(service)] {
            let is_last = last_write == Some(Op::Write(key, holding.value));
            timeline.draw_bar(service, holding, is_last, scene);
        }
    }
    if let Some(trip) = shown.iter().rfind(|trip| trip.request.stale.is_some()) {
        timeline.draw_staleness(trip, scene);
    }
    // The worst case's earlier reads only fill the caches, whose bars show the same value.
    for (index, trip) in shown.iter().enumerate() {
        if !is_worst_case || !is_read(trip) || index + 1 == shown.len() {
            timeline.label_request(trip, scene);
        }
    }
}

/// Returns the colour of a request, which is red for a stale read or a failure.
fn color(trip: &Trip<'_>) -> Color {
    let is_correct = trip.request.stale.is_none() && trip.request.answered_by(trip.ended);
    if is_correct { Color::Ink } else { Color::Red }
}

impl Timeline<'_> {
    fn x(&self, at: Time) -> f32 {
        let since_start = |at: Time| at.saturating_sub(self.start).as_us() as f32;
        self.plot.x + self.plot.w * since_start(at) / since_start(self.end).max(1.0)
    }

    fn clients_y(&self) -> f32 {
        self.plot.bottom() + LINE_HEIGHT
    }

    /// Returns the strip in which a service's bars lie, if the service has a row.
    fn track(&self, service: u8) -> Option<Rect> {
        let index = self.services.iter().position(|it| *it == service)?;
        let row = self.plot.row(index, self.services.len(), 0.0);
        Some(row.centered(row.w, (row.h - 2.0).clamp(0.0, 2.0 * LINE_HEIGHT)))
    }

    /// Draws the name and the line of each row.
    fn draw_names(&self, column: Rect, scene: &mut Scene) {
        let line = |scene: &mut Scene, y| {
            let [from, to] = [self.plot.x, self.plot.right()].map(|x| Point::new(x, y));
            scene.line(from, to, Style::stroke(Color::Line, 1.25));
        };
        for (index, &service) in self.services.iter().enumerate() {
            let room = column.row(index, self.services.len(), 0.0);
            let name = self.canvas.graph.box_label(service, 1);
            let settings = self.canvas.setting_wordings(service);
            let settings = settings.each_ref().map(String::as_str);
            draw_lines(scene, room, &[(&[&name], TEXT.bold()), (&settings, TEXT.muted())]);
            scene.add_hit(self.canvas.service_hit(service, room));
            line(scene, room.center().y);
        }
        let room = Rect { y: self.plot.bottom(), h: 2.0 * LINE_HEIGHT, ..column };
        scene.fit_text(room, &[tr!("Requests")], TEXT.bold());
        line(scene, self.clients_y());
    }

    /// States the sum of the lifetimes below the names.
    fn draw_total(&self, column: Rect, scene: &mut Scene) {
        let total = duration(worst_case::total(self.canvas.graph).as_us());
        let y = self.clients_y() + 2.0 * LINE_HEIGHT + 3.0;
        let room = Rect { y, h: 2.0 * LINE_HEIGHT, ..column };
        let [long, short] = [tr!("Total lifetime: {total}"), tr!("Total: {total}")];
        scene.fit_text(room, &[&long, &short], TEXT.bold());
    }

    /// Draws a value up to the playhead. A cache's bar states how long the copy stayed, once it
    /// is gone. Until then, its age would look like a second lifetime.
    fn draw_bar(&self, service: u8, holding: &Holding, is_last: bool, scene: &mut Scene) {
        let is_cache = matches!(self.canvas.graph.service(service).role, Role::Cache(_));
        let until = holding.until.min(self.now);
        let (x, right) = (self.x(holding.from), self.x(until));
        let is_shown = x < right && (is_cache || holding.value != NEVER_WRITTEN);
        let Some(track) = self.track(service).filter(|_| is_shown) else { return };
        let bar = Rect { x, w: right - x, ..track };
        let (outline, fill) =
            if is_last { (Color::Blue, Color::Blue) } else { (Color::Ink, Color::Surface) };
        scene.rect(bar, 0.0, Style::stroke(outline, 1.5).filled(fill));
        if bar.w < LABELLED_WIDTH_MIN {
            return;
        }
        let value = crate::text::content(self.canvas.key(service), holding.value);
        let age = duration((until - holding.from).as_us());
        let full = if holding.until <= self.now {
            tr!("{value} for {age}")
        } else {
            tr!("{value}, still cached")
        };
        let wordings: [&str; 3] = [&full, &value, &text::value(holding.value)];
        let style = TEXT.color(scene::tokens::text_on(fill));
        try_fit(
            scene,
            bar.inset(2.0, 0.0),
            bar.center(),
            &wordings[usize::from(!is_cache)..],
            style,
        );
    }

    /// Draws a write up to its store, or a read's value down from the service that supplied it.
    fn draw_arrow(&self, trip: &Trip<'_>, scene: &mut Scene) {
        let (client, color) = (Point::new(self.x(trip.answered), self.clients_y()), color(trip));
        scene.circle(client, 3.0, Style::fill(color));
        let column = Rect::new(client.x - 4.0, self.plot.y, 8.0, client.y - self.plot.y);
        scene.add_hit(Hit::pointer_only(ChainTarget::Trip, trip.label(self.now), column));
        let has_value = !matches!(trip.source, Source::Error | Source::Unknown);
        let Some(track) = self.track(trip.service).filter(|_| has_value) else { return };
        let (service, stroke) = (Point::new(client.x, track.bottom()), Style::stroke(color, 1.5));
        let (from, to, stroke) = match trip.request.op {
            Op::Write(..) => (client, service, stroke.dashed()),
            Op::Read(_) => (service, client.offset(0.0, -3.0), stroke),
        };
        scene.line(from, to, stroke);
        scene.arrow_head(from, to, 8.0, Style::fill(color));
    }

    /// Labels a request in the first of two lines that has room.
    fn label_request(&self, trip: &Trip<'_>, scene: &mut Scene) {
        let words = match (trip.request.op, trip.request.outcome) {
            (Op::Write(_, value), Some(Outcome::Written)) => {
                tr!("write {value}", value = text::value(value))
            }
            (_, Some(Outcome::Read(value, _))) => {
                tr!("result" => "read {value}", value = text::value_or(value, tr!("value" => "empty")))
            }
            _ => trip.label(self.now),
        };
        for line in [1.0, 2.0] {
            let at = Point::new(self.x(trip.answered), self.clients_y() + line * LINE_HEIGHT - 2.0);
            if self.label_line(at, &words, color(trip), scene) {
                break;
            }
        }
    }

    fn label_line(&self, at: Point, words: &str, color: Color, scene: &mut Scene) -> bool {
        let room = Rect::new(0.0, at.y - LINE_HEIGHT / 2.0, self.plot.right(), LINE_HEIGHT);
        try_fit(scene, room, at, &[words], TEXT.color(color)).is_some()
    }

    /// Draws a bracket from the end of the write that a read has missed to the start of that read.
    fn draw_staleness(&self, trip: &Trip<'_>, scene: &mut Scene) {
        let Some(stale) = &trip.request.stale else { return };
        let (read, y) = (trip.request.invoked, self.clients_y() + 3.0 * LINE_HEIGHT - 2.0);
        let [from, to] = [read.saturating_sub(stale.lag), read].map(|at| Point::new(self.x(at), y));
        let corners = [from.offset(0.0, -6.0), from, to, to.offset(0.0, -6.0)];
        scene.path().polyline(corners).draw(Style::stroke(Color::Red, 1.5));
        let words = tr!("stale by {age}", age = duration(stale.lag.as_us()));
        self.label_line(from.lerp(to, 0.5).offset(0.0, 13.0), &words, Color::Red, scene);
    }
}

/// Draws lines of text in a box. A low box omits the last lines, which its tooltip still has.
fn draw_lines(scene: &mut Scene, rect: Rect, lines: &[(&[&str], TextStyle)]) {
    let lines = lines.iter().filter(|(texts, _)| texts.iter().any(|text| !text.is_empty()));
    let height = lines.clone().map(|(_, style)| style.font.line_height()).fold(1.0, f32::max);
    let count = lines.clone().count().min((rect.h / height) as usize);
    let block = rect.centered(
        (rect.w - if rect.w > 100.0 { 8.0 } else { 2.0 }).max(0.0),
        height * count as f32,
    );
    for (index, (texts, style)) in lines.take(count).enumerate() {
        scene.fit_text(block.row(index, count, 0.0), texts, style.middle());
    }
}
