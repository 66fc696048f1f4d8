//! The view that illustrates the definition of linearizability. Each request is a bar with the
//! *instant* at which it takes effect, above the single copy that these instants imply.
//!
//! The horizontal axis counts invocations and responses, because only their order matters.

use consistency::{RegisterChecker, RegisterOp, Status};
use diagram_kit::parts::label::try_fit;
use figure::RunTarget;
use i18n::tr;
use machine::{NodeId, Progress, Time};
use protocols::store::client::{Op, Outcome, Value};
use scene::history::{self, Bar, Painter};
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Dash, Hit, Point, Rect, Scene, Style, TEXT, metrics};
use store_kit::cluster::{ClientOperation, ClusterReport, NEVER_WRITTEN, SHOWN_KEY, text};

/// The largest number of requests in the picture.
const REQUESTS_MAX: usize = 6;
const WIDTH_MAX: f32 = 720.0;
const LANE_HEIGHT_MAX: f32 = 84.0;
const NAME_WIDTH: f32 = 62.0;
/// The height of the single copy, and of the note below it.
const ROW_HEIGHT: f32 = 36.0;

/// A request, with its positions on the axis.
struct Request<'a> {
    /// The index among all operations of the run.
    index: usize,
    operation: &'a ClientOperation,
    begin: u64,
    end: u64,
    /// The outcome, unless the request is pending at the end of the picture.
    outcome: Option<Outcome>,
    instant: Option<f32>,
    /// True for a read that contradicts the writes and the earlier reads.
    is_impossible: bool,
}

/// The first requests for the shown key.
struct Excerpt<'a> {
    requests: Vec<Request<'a>>,
    /// The time of the first request that is left out.
    cutoff: Option<Time>,
    length: u64,
}

impl<'a> Excerpt<'a> {
    fn new(operations: &'a [ClientOperation]) -> Self {
        let mut all = operations.iter().enumerate().filter(|(_, it)| it.op.key() == SHOWN_KEY);
        let shown: Vec<_> = all.by_ref().take(REQUESTS_MAX).collect();
        let cutoff = all.next().map(|(_, it)| it.invoked);
        let (mut requests, mut events) = (Vec::new(), Vec::new());
        for (rank, (index, operation)) in shown.into_iter().enumerate() {
            let outcome = operation.ended_by(cutoff.unwrap_or(Time::MAX));
            let ended = outcome.and(operation.ended).unwrap_or(Time::MAX);
            events.extend([(operation.invoked, rank, false), (ended, rank, true)]);
            let (begin, end, instant, is_impossible) = (0, 0, None, false);
            requests.push(Request {
                index,
                operation,
                begin,
                end,
                outcome,
                instant,
                is_impossible,
            });
        }
        machine::sort(&mut events);
        for (position, (_, rank, is_end)) in (0..).zip(&events) {
            let request = &mut requests[*rank];
            *(if *is_end { &mut request.end } else { &mut request.begin }) = position;
        }
        let mut excerpt = Self { requests, cutoff, length: events.len() as u64 };
        excerpt.place_instants();
        excerpt
    }

    fn place_instants(&mut self) {
        let mut order = Vec::new();
        for last in 0..self.requests.len() {
            match self.linearize(last) {
                Some(found) => order = found,
                None => self.requests[last].is_impossible = true,
            }
        }
        // The instants between the same two events share that interval evenly.
        for group in order.chunk_by(|a, b| a.1 == b.1) {
            for (place, (rank, interval)) in group.iter().enumerate() {
                let share = (place + 1) as f32 / (group.len() + 1) as f32;
                self.requests[*rank].instant = Some(*interval as f32 + share);
            }
        }
    }

    /// Orders all writes, and the possible reads up to the request `last`. Returns each request's
    /// rank with the position of the event before its instant, or `None` if no order exists.
    fn linearize(&self, last: usize) -> Option<Vec<(usize, u64)>> {
        let mut checker = RegisterChecker::default();
        let mut ranks = Vec::new();
        let mut ids = [0; REQUESTS_MAX];
        for position in 0..self.length {
            let rank =
                self.requests.iter().position(|it| [it.begin, it.end].contains(&position))?;
            let (request, at) = (&self.requests[rank], Time::us(position));
            let op = match (request.operation.op, request.outcome) {
                (_, Some(Outcome::Refused)) => continue,
                (Op::Write(_, value), _) => RegisterOp::Write(value),
                (_, Some(Outcome::Read(value, _))) if rank <= last && !request.is_impossible => {
                    RegisterOp::Read(value)
                }
                _ => continue,
            };
            if position == request.begin {
                ids[rank] = checker.invoke(at, rank as u32, 0, op);
                ranks.push(rank);
            } else if matches!(request.outcome, None | Some(Outcome::Unknown)) {
                checker.info(ids[rank], at);
            } else {
                checker.ok(ids[rank], at, op);
            }
        }
        while checker.advance(1_000) == Progress::Working {}
        let points = checker.points().into_iter().map(|it| (ranks[it.op as usize], it.at.as_us()));
        (checker.status() != Status::Violated).then(|| points.collect())
    }

    /// Returns each value of the single copy with the position at which it begins, in order.
    fn values(&self) -> Vec<(f32, Value)> {
        let writes = self.requests.iter().filter_map(|it| match it.operation.op {
            Op::Write(_, value) => Some((it.instant?, value)),
            Op::Read(_) => None,
        });
        let mut values: Vec<_> = writes.collect();
        // Positive floats have the order of their bits.
        machine::sort_by_key(&mut values, |(instant, _)| instant.to_bits());
        values.insert(0, (-1.0, NEVER_WRITTEN));
        values
    }

    fn note(&self) -> String {
        let key = if self.requests.iter().any(|it| it.is_impossible) {
            tr!("No instant within a red bar explains its result.")
        } else {
            tr!("Each request takes effect at its dot.")
        };
        figure::sentences(key, self.cutoff.map_or("", |_| tr!("Later requests are not shown.")))
    }
}

/// Draws the view. With `is_stored`, it begins after the write of the initial value.
pub fn draw(report: &ClusterReport<'_>, is_stored: bool, area: Rect, scene: &mut Scene) {
    let excerpt = Excerpt::new(report.operations());
    let is_initial = |it: &Request<'_>| is_stored && it.end == 1 && it.instant.is_some();
    let requests: Vec<_> = excerpt.requests.iter().filter(|it| !is_initial(it)).collect();
    let Some(first) = requests.first() else {
        scene.fit_text(area, &[tr!("This run has no requests to show.")], TEXT.middle().muted());
        return;
    };
    let mut clients: Vec<NodeId> = requests.iter().map(|it| it.operation.id.client).collect();
    machine::sort(&mut clients);
    clients.dedup();
    let height = LANE_HEIGHT_MAX * clients.len() as f32 + 2.0 * ROW_HEIGHT;
    let area = area.centered(area.w.min(WIDTH_MAX), area.h.min(height));
    let [lanes, copy, note] = area.rows([Share(1.0), Fixed(ROW_HEIGHT), Fixed(ROW_HEIGHT)], 0.0);
    let (title, copy) = copy.split_left(NAME_WIDTH);
    let x = |position: f32| {
        let share = (position - first.begin as f32 + 0.5) / (excerpt.length - first.begin) as f32;
        copy.x + copy.w * share.clamp(0.0, 1.0)
    };
    scene.fit_text(title, &[tr!("Single copy")], TEXT.muted());
    scene.fit_text(note, &[&excerpt.note()], TEXT.middle().muted());
    draw_copy(scene, copy, &excerpt.values(), &x);
    // Without obstacles, a label hides the lines of the instants above it.
    let painter = Painter { area, obstacles: Vec::new() };
    for (index, client) in clients.iter().enumerate() {
        let lane = lanes.row(index, clients.len(), 0.0);
        let (y, name) = (lane.y + lane.h * 0.65, text::client(report.names, *client));
        painter.draw_name(scene, y, &name);
        history::draw_lane(scene, copy, y);
        for request in requests.iter().filter(|it| it.operation.id.client == *client) {
            let (left, h) = (x(request.begin as f32), (lane.h * 0.3).min(18.0));
            let bar = Rect::new(left, y - h / 2.0, x(request.end as f32) - left, h);
            draw_bar(scene, &painter, request, bar, excerpt.cutoff.unwrap_or(Time::MAX));
            if let Some(at) = request.instant.map(|instant| Point::new(x(instant), y)) {
                scene.line(at, Point::new(at.x, copy.y), Style::stroke(Color::Ink, 1.0).dashed());
                scene.circle(at, h * 0.3, Style::fill(Color::Ink));
            }
        }
    }
}

/// Draws the values of the single copy, of which the last is solid.
fn draw_copy(scene: &mut Scene, row: Rect, values: &[(f32, Value)], x: &dyn Fn(f32) -> f32) {
    for (index, (since, value)) in values.iter().enumerate() {
        let next = values.get(index + 1).map(|(until, _)| x(*until));
        let rect = Rect { x: x(*since), w: next.unwrap_or(row.right()) - x(*since), ..row };
        if rect.w > 0.0 {
            let fill = if next.is_none() { Color::Blue } else { Color::Surface };
            scene.rect(rect, 0.0, Style::stroke(Color::Ink, 1.0).filled(fill));
            let style = TEXT.bold().middle().color(scene::tokens::text_on(fill));
            let texts = [&*text::assignment(SHOWN_KEY, *value), &text::value_or(*value, "–")];
            try_fit(scene, rect, rect.center(), &texts, style);
        }
    }
}

fn draw_bar(scene: &mut Scene, painter: &Painter, request: &Request<'_>, rect: Rect, until: Time) {
    let color = if request.is_impossible { Color::Red } else { Color::Ink };
    let dash = if request.operation.answered_by(until) { Dash::Solid } else { Dash::Dashed };
    let style = Bar { rect, color, dash }.draw_box(scene, false).bold();
    let plain = ClientOperation { stale: None, inversion: None, ..request.operation.clone() };
    let labels = text::operation_labels(&plain, until);
    let wordings = labels.iter().map(String::as_str);
    let fitting = wordings.filter(|it| metrics::text_width(it, style.font) <= rect.w + 24.0);
    let above = Point::new(rect.center().x, rect.y - 11.0);
    painter.draw_label(scene, &Vec::from_iter(fitting), &[(above, style)]);
    scene.add_hit(Hit::pointer_only(RunTarget::Operation(request.index), &labels[0], rect));
}
