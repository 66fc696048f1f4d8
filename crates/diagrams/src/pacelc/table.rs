//! Draws the chart of all stores: a row of bars for each, with its results and its yearly cost.

use super::auxiliary::Auxiliary;
use super::class::{self, LEAVES, PA_EC, PA_EL, PC_EC, PC_EL, PacelcClass};
use super::experiment::Shares;
use super::measurements::Measurement;
use super::params::Settings;
use super::target::PacelcTarget;
use super::text_alternative::percent;
use crate::kit::setups::Setup;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, number};

/// The wordings of each column's heading, and the colour of its bars.
const COLUMNS: [([&str; 2], Token); 4] = [
    (["Median latency", "Time"], Token::Orange),
    (["Failed requests", "Failed"], Token::Red),
    (["Stale reads", "Stale"], Token::Red),
    (["Cost per year", "Cost"], Token::Gray),
];

/// The wordings of the headings above those, each with its first and its last column.
const CONDITIONS: [(&[&str], usize, usize); 3] = [
    (&["Without a partition", "No partition", "Normally", "Else"], 0, 0),
    (&["During a partition that cuts off the leader", "During a partition", "Partition"], 1, 2),
    (&["At example prices", "Example prices", "Yearly"], 3, 3),
];

/// The row height below which the headings of the classes are left out.
const ROW_HEIGHT_MIN: f32 = 14.0;
/// The least room in which a bar is drawn beside its number.
const BAR_ROOM_MIN: f32 = 10.0;

/// The length of a bar, in the unit of its column, and its label.
type Cell = (f64, String);

/// A store with its latest results.
struct Row<'a> {
    store: Setup,
    class: PacelcClass,
    measurement: Option<&'a Measurement>,
    /// False while the store is being measured with the present settings.
    is_current: bool,
    cells: Option<[Cell; 4]>,
}

/// Draws one row for each store, grouped by class.
pub fn draw(settings: &Settings, auxiliary: &Auxiliary, area: Rect, scene: &mut Scene) {
    let rows = Vec::from_iter(class::listed(settings.store).map(|store| {
        let measurement = auxiliary.latest(store);
        Row {
            store,
            class: measurement.map_or_else(|| class::intended(store), Measurement::class_or_design),
            measurement,
            is_current: auxiliary.of(store).is_some(),
            cells: measurement.map(|measurement| cells(measurement, settings)),
        }
    }));
    let longest = [0, 1, 2, 3].map(|column| {
        rows.iter().filter_map(|row| Some(row.cells.as_ref()?[column].0)).fold(0.0, f64::max)
    });
    // The two shares have one scale.
    let share = longest[1].max(longest[2]);
    let scales = [longest[0], share, share, longest[3]];
    let inner = area.inset(if area.is_narrow() { 4.0 } else { 12.0 }, 5.0);
    let [header, body] = inner.rows([Fixed(36.0), Share(1.0)], 2.0);
    let has_headings = body.h >= ROW_HEIGHT_MIN * (rows.len() + LEAVES.len()) as f32;
    let count = rows.len() + if has_headings { LEAVES.len() } else { 0 };
    let text = TextStyle::new(if body.h / count as f32 >= 18.0 { 13.0 } else { 12.0 });
    draw_header(header, text, scene);
    let mut lines = (0..count).map(|index| body.row(index, count, 0.0));
    for class in LEAVES {
        if has_headings && let Some(line) = lines.next() {
            let rule = Point::new(line.x, line.y + 1.0);
            scene.line(rule, rule.offset(line.w, 0.0), Style::stroke(Token::Line, 1.0));
            scene.fit_text(Rect { y: line.y + 1.5, ..line }, &[heading(class)], text.bold());
        }
        for (row, line) in rows.iter().filter(|row| row.class == class).zip(&mut lines) {
            if row.store == settings.store && !scene.print {
                scene.rect(line, 3.0, Style::fill(Token::Gray).alpha(36));
            }
            row.draw(line, scales, text, scene);
            let details =
                row.measurement.filter(|_| row.is_current).map(|it| describe(it, settings));
            let label = format!(
                "{}: {}",
                row.store.label(),
                details.as_deref().unwrap_or("being measured")
            );
            scene.add_hit(Hit::new(PacelcTarget::Store(row.store.id()), label, line));
        }
    }
}

/// Divides a line into the room for the store's name and the four columns.
fn divide(line: Rect) -> (Rect, [Rect; 4]) {
    // In a narrow line, the cost has only its number.
    let (name, cost, gap) = match line.is_narrow() {
        true => (Share(2.35), Share(0.64), 4.0),
        false => (Share(1.5), Share(1.0), 12.0),
    };
    let [name, columns @ ..] = line.columns([name, Share(1.0), Share(1.0), Share(1.0), cost], gap);
    (name, columns)
}

fn draw_header(area: Rect, text: TextStyle, scene: &mut Scene) {
    let [(title, upper), (note, lower)] = [0, 1].map(|index| divide(area.row(index, 2, 0.0)));
    let style = TextStyle::new(if area.is_narrow() { text.font.size } else { 15.0 }).bold();
    scene.fit_text(title, &["Every design has a price", "No design is free", "Prices"], style);
    scene.fit_text(note, &["Simulated models"], text.muted());
    for (wordings, first, last) in CONDITIONS {
        scene.fit_text(upper[first].union(upper[last]), wordings, text.muted());
    }
    for ((wordings, _), room) in COLUMNS.into_iter().zip(lower) {
        scene.fit_text(room, &wordings, text.bold());
    }
}

impl Row<'_> {
    /// Draws the name and the bars. A value in `scales` fills its column.
    fn draw(&self, line: Rect, scales: [f64; 4], text: TextStyle, scene: &mut Scene) {
        let (room, columns) = divide(line);
        scene.fit_text(room.split_left(8.0).1, &[class::store_name(self.store)], text);
        let Some(cells) = &self.cells else {
            scene.fit_text(columns[0].union(columns[3]), &["being measured"], text.muted());
            return;
        };
        for (index, (value, label)) in cells.iter().enumerate() {
            let (column, (_, token)) = (columns[index], COLUMNS[index]);
            let (widest, gap) = if line.is_narrow() { ("00 ms", 2.0) } else { ("000 ms", 5.0) };
            let reserved = text_width(widest, text.font).max(text_width(label, text.font)) + gap;
            let mut room = column;
            if *value > 0.0 && column.w - reserved >= BAR_ROOM_MIN {
                let w = ((column.w - reserved) * (value / scales[index]) as f32).max(1.5);
                let style = Style::fill(token).alpha(if self.is_current { 255 } else { 80 });
                scene.rect(Rect { w, ..column.centered(column.w, line.h * 0.55) }, 0.0, style);
                room = column.split_left(w + gap).1;
            }
            let is_strong = *value > 0.0 && self.is_current;
            scene.fit_text(room, &[label], if is_strong { text } else { text.muted() });
        }
    }
}

/// Returns the heading of the stores of a class.
fn heading(class: PacelcClass) -> &'static str {
    match class {
        PC_EC => "Consistency first (PC/EC)",
        PC_EL => "Fast reads that can be stale (PC/EL)",
        PA_EC => "Consistent until a partition (PA/EC)",
        PA_EL => "Availability first (PA/EL)",
    }
}

/// Returns the results of a store, in the order of [`COLUMNS`].
fn cells(measurement: &Measurement, settings: &Settings) -> [Cell; 4] {
    let latency = measurement
        .latency
        .map(|[median, _]| (median.as_s_f64(), number::duration(median.as_us())));
    let share =
        |field: fn(Shares) -> f64| measurement.overall.map(field).map(|it| (it, percent(it)));
    let cost = measurement.cost(settings).map(|cost| {
        let decimals = cost.decimals().min(if cost.mean < 0.1 { 2 } else { 1 });
        (cost.mean, format!("${}M", number::decimal(cost.mean, decimals)))
    });
    [latency, share(|it| it.failed), share(|it| it.stale), cost]
        .map(|cell| cell.unwrap_or_else(|| (0.0, "\u{2013}".to_owned())))
}

/// Describes all results of a store, for its tooltip.
fn describe(measurement: &Measurement, settings: &Settings) -> String {
    let latency = measurement.latency.map(|times| times.map(|time| number::duration(time.as_us())));
    let latency = latency.map(|[median, p90]| format!("median latency {median}, p90 {p90}; "));
    let cost = measurement.cost(settings).map(|cost| cost.text() + " million $ a year");
    let [majority, minority] = measurement.sides;
    let class = measurement.class().map(|class| format!("behaved as {}; ", class::name(class)));
    format!(
        "{}{}minority side {}; majority side {}; {}. The tests cut off the leader's region, and a quorum can be on either side",
        class.unwrap_or_default(),
        latency.unwrap_or_default(),
        outcomes(minority),
        outcomes(majority),
        cost.as_deref().unwrap_or("class not tested"),
    )
}

/// Describes the outcomes on one side of the partition.
fn outcomes(side: Option<Shares>) -> String {
    let Some(side) = side else { return "without requests".to_owned() };
    let lost =
        if side.lost > 0.0 { format!(", {} lost", percent(side.lost)) } else { String::new() };
    format!("{} refused, {} stale{lost}", percent(side.failed), percent(side.stale))
}
