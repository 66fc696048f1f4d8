//! Draws the tab "All levels": a bar for each set of replicas that a request can wait for.
//!
//! A *route* is such a set. Its row lists the ways of reading and writing that take the route, and
//! its bar belongs to the first of them.

use super::bars::{Bar, FOOTER_HEIGHT, Scale, Source};
use super::costs::{Costs, Strategy};
use super::params::{AckPolicy, ConsistencyLevel as L, Params};
use super::{names, real};
use Strategy::{Read, Transaction, Write, WriteEPaxos, WriteLocal, WriteRegister};
use diagram_kit::parts::label::try_fit;
use i18n::{tr, translate};
use machine::NodeId;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Playback, Point, Rect, Scene, Style, TextStyle};
use store_kit::geography::{ROUTE, Sites};

/// The title of a route, a summary of its strategies for narrow pictures, and those strategies.
const ROUTES: [(&str, &str, &[Strategy]); 7] = [
    (
        tr!(const "One replica"),
        tr!(const "Weak reads and local writes"),
        &[
            Read(L::Eventual),
            Read(L::MonotonicReads),
            Read(L::ReadYourWrites),
            Read(L::Prefix),
            Read(L::Causal),
            Read(L::Sequential),
            Read(L::Snapshot),
            WriteLocal,
        ],
    ),
    (
        tr!(const "The next update to arrive"),
        tr!(const "Reads, stale up to a limit"),
        &[Read(L::Bounded)],
    ),
    (
        tr!(const "The nearest majority"),
        tr!(const "Fresh reads without a leader"),
        &[Read(L::Register), Read(L::EPaxos), WriteEPaxos],
    ),
    (
        tr!(const "The leader alone"),
        tr!(const "Fresh reads, with a lease"),
        &[Read(L::Lease), Read(L::Primary), Write(AckPolicy::Leader)],
    ),
    (
        tr!(const "The leader, then a majority"),
        tr!(const "Fresh reads, and safe writes"),
        &[
            Read(L::ReadIndex),
            Read(L::Log),
            Transaction { writes: false },
            Write(AckPolicy::Majority),
        ],
    ),
    (
        tr!(const "The nearest majority, twice"),
        tr!(const "Writes without a leader"),
        &[WriteRegister],
    ),
    (
        tr!(const "The leader, a majority twice"),
        tr!(const "Transactions that write"),
        &[Transaction { writes: true }],
    ),
];
/// The share by which a strategy's latency may differ from its row's bar without being stated.
const DEVIATION_MAX: f64 = 0.03;
const NOTE: TextStyle = TextStyle::new(12.0).muted();
const TITLE_HEIGHT: f32 = 17.0;
const LINE_HEIGHT: f32 = 15.0;

/// A text in the list below a route's title: a heading, or the name of a strategy with its bar.
struct Word {
    text: String,
    bar: Option<Bar>,
    /// The position within the list.
    rect: Rect,
}

/// Draws the chart into `area`, and returns its scale.
pub fn draw(
    params: &Params,
    costs: &Costs,
    area: Rect,
    play: Playback<'_>,
    scene: &mut Scene,
) -> Scale {
    let narrow = area.is_narrow();
    let rows = ROUTES.map(|(.., strategies)| {
        strategies.iter().map(|it| Bar::of(*it, params, costs)).collect::<Vec<_>>()
    });
    scene.is_provisional |= rows.iter().flatten().any(|bar| bar.awaits(costs));
    let footer = if params.values.latency_target().is_some() { FOOTER_HEIGHT } else { 4.0 };
    let inner = area.inset(if narrow { 10.0 } else { 16.0 }, 2.0);
    let points = real::measurements(params);
    let key = Fixed(real::key_height(&points, narrow));
    let [header, body, _, key] = inner.rows([Fixed(24.0), Share(1.0), Fixed(footer), key], 0.0);
    let [texts, tracks] = body.columns([Share(if narrow { 1.15 } else { 1.9 }), Share(1.0)], 10.0);
    let has_prediction = rows.iter().flatten().any(|bar| bar.source == Source::Formula);
    let region = params.texts.sites().own_region_name();
    let median = tr!("Median of many from {region}, without faults");
    let wordings: &[&str] = if has_prediction {
        &[tr!("~ marks a prediction"), ""]
    } else {
        &[&median, tr!("Median of many, without faults"), tr!("Median of many")]
    };
    draw_header(header, [(texts, &[tr!("The request waits for")]), (tracks, wordings)], scene);
    let scale =
        Scale::new("all-levels", tracks, &rows.each_ref().map(|bars| bars[0]), params, play);
    let lists = rows.each_ref().map(|bars| match narrow {
        true => Vec::new(),
        false => list(bars, texts.w, (!scene.print).then_some(params)),
    });
    let height =
        |words: &[Word]| TITLE_HEIGHT + words.last().map_or(LINE_HEIGHT, |it| it.rect.bottom());
    let padding = (body.h - lists.iter().map(|it| height(it)).sum::<f32>()) / ROUTES.len() as f32;
    let mut y = body.y;
    for (((title, summary, _), bars), words) in ROUTES.into_iter().zip(&rows).zip(lists) {
        let cell = Rect { y, h: (height(&words) + padding).max(0.0), ..body };
        let rule = Style::stroke(Color::Line, 1.0).alpha(130);
        scene.line(Point::new(cell.x, y), Point::new(cell.right(), y), rule);
        let line = Rect { y: y + padding / 2.0, h: TITLE_HEIGHT, ..texts };
        let style = if narrow { TextStyle::new(13.0) } else { TextStyle::new(14.0).bold() };
        let end = Point::new(
            scene.fit_text(line, &[translate(title)], style).right() + 8.0,
            line.center().y,
        );
        if narrow {
            let below = Rect { y: line.bottom(), h: LINE_HEIGHT, ..line };
            scene.fit_text(below, &[translate(summary)], NOTE);
        } else if bars[0].strategy == Read(L::Bounded) {
            let note = tr!("the wait varies from read to read");
            let times = costs.of(bars[0].strategy).and_then(|cost| cost.own);
            if times.is_some_and(|(p50, p99)| p99 - p50 > params.values.jitter.of(p50)) {
                try_fit(scene, line, end, &[note], TextStyle::new(13.0).muted());
            }
        } else if !params.values.clients_move {
            let regions = regions(bars[0].strategy, params.texts.sites());
            try_fit(scene, line, end, &[&regions], TextStyle::new(13.0).color(ROUTE));
        }
        scale.draw(&bars[0], cell, None, scene);
        scene.add_hit(bars[0].hit(params, cell));
        real::draw_points(&points, bars, &scale, cell.center().y, scene);
        for Word { text, bar, rect } in words {
            let rect = Rect { x: line.x + rect.x, y: line.bottom() + rect.y, ..rect };
            let style = if bar.is_some() { NOTE } else { NOTE.color(Color::Ink) };
            scene.fit_text(rect, &[&text], style);
            if let Some(bar) = bar.filter(|bar| bar.strategy != bars[0].strategy) {
                scene.add_hit(bar.hit(params, rect));
            }
        }
        y = cell.bottom();
    }
    scale.label_target(body, scene);
    real::draw_key(&points, key, scene);
    scale
}

/// Draws the heading of each column.
fn draw_header(line: Rect, columns: [(Rect, &[&str]); 2], scene: &mut Scene) {
    let style = TextStyle::new(13.0).muted();
    for (column, heading) in columns {
        scene.fit_text(Rect { y: line.y, h: line.h, ..column }, heading, style);
    }
}

/// Returns the regions that the first strategy of a route asks, or nothing if other rows name them.
fn regions(strategy: Strategy, sites: &Sites) -> String {
    let home = sites.home(sites.own_client_index);
    let mut servers: Vec<usize> = (0..sites.servers.len()).collect();
    machine::sort_by_key(&mut servers, |it| sites.round_trip(home, NodeId(*it as u8)).as_us());
    let asked: &[usize] = match strategy {
        Read(L::Eventual) => &[home.index()],
        Read(L::Register) => &servers[..=servers.len() / 2],
        Read(L::Lease) => &[sites.leader],
        _ => &[],
    };
    asked.iter().map(|server| sites.region_name(*server)).collect::<Vec<_>>().join(" + ")
}

/// Lays out the names of a route's strategies in lines of this `width`, in groups by guarantee.
/// The read that `selection` uses is marked.
fn list(bars: &[Bar], width: f32, selection: Option<&Params>) -> Vec<Word> {
    let headings = [tr!("May be stale:"), tr!("Write:"), tr!("Never stale:")];
    let group_of = |bar: &Bar| match bar.strategy {
        Read(level) if !level.is_linearizable() => 0,
        strategy if strategy.writes() => 1,
        _ => 2,
    };
    let (mut words, mut x, mut y) = (Vec::new(), 0.0, 0.0);
    let ms = |bar: &Bar| bar.latency().unwrap_or_default().as_ms_f64();
    let usual = ms(&bars[0]);
    for group in bars.chunk_by(|a, b| group_of(a) == group_of(b)) {
        for (index, bar) in group.iter().enumerate() {
            let mut name = names::in_list(bar.strategy).to_owned();
            if (ms(bar) - usual).abs() > (usual * DEVIATION_MAX).max(0.5) {
                name = tr!("{name} ({time})", time = bar.measurement());
            }
            if selection.is_some_and(|it| bar.strategy == Read(it.values.level)) {
                name = tr!("{name} (selected)");
            }
            if index + 1 < group.len() {
                name = tr!("list item before another" => "{name},");
            }
            // A heading stays on the line of its first name.
            let first = (index == 0).then(|| (headings[group_of(bar)].to_owned(), None));
            let texts: Vec<_> = first.into_iter().chain([(name, Some(*bar))]).collect();
            let needed: f32 = texts.iter().map(|(text, _)| text_width(text, NOTE.font) + 4.0).sum();
            if x > 0.0 && x + needed > width {
                (x, y) = (0.0, y + LINE_HEIGHT);
            }
            for (text, bar) in texts {
                let rect = Rect::new(x, y, text_width(&text, NOTE.font), LINE_HEIGHT);
                x = rect.right() + 4.0;
                words.push(Word { text, bar, rect });
            }
        }
        x += 10.0;
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_strategy_has_one_route() {
        for strategy in Strategy::all() {
            let routes = ROUTES.iter().filter(|(.., members)| members.contains(&strategy));
            assert_eq!(routes.count(), 1, "{strategy:?}");
        }
    }
}
