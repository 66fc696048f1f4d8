//! Draws the chart of all stores: a row of bars for each, with its results and its yearly cost.

use super::auxiliary::Auxiliary;
use super::class::{self, LEAVES, PA_EC, PA_EL, PC_EC, PC_EL, PacelcClass};
use super::experiment::Shares;
use super::measurements::Measurement;
use super::params::Settings;
use super::target::PacelcTarget;
use super::text_alternative::percent;
use database_models::Product;
use diagram_kit::cast::fills_page;
use i18n::{tr, translate};
use scene::layout::Span::Share;
use scene::metrics::text_width;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, number};
use store_kit::setups::Setup;

/// The wordings of each column's heading, and the colour of its bars.
const COLUMNS: [([&str; 2], Color); 4] = [
    ([tr!(const "Time per request"), tr!(const "Time")], Color::Orange),
    ([tr!(const "Failed requests"), tr!(const "Failed")], Color::Red),
    ([tr!(const "Stale reads"), tr!(const "Stale")], Color::Red),
    ([tr!(const "Harm per year"), tr!(const "Harm")], Color::Gray),
];

/// The wordings of the headings above those, each with its first and its last column.
const CONDITIONS: [(&[&str], usize, usize); 3] = [
    (
        &[
            tr!(const "Without a partition"),
            tr!(const "No partition"),
            tr!(const "Normally"),
            tr!(const "Else"),
        ],
        0,
        0,
    ),
    (&[tr!(const "During the partition"), tr!(const "Partition")], 1, 2),
    (&[tr!(const "At example prices"), tr!(const "Example prices"), tr!(const "Yearly")], 3, 3),
];

/// The stores that stand for their classes in a chart that is smaller than a page.
const TYPICAL: [Setup; 6] =
    [Setup::Log, Setup::Spanner, Setup::Cosmos, Setup::Leader, Setup::CassandraOne, Setup::Dynamo];

/// The row height below which the headings of the classes are left out.
const ROW_HEIGHT_MIN: f32 = 14.0;
/// The least room in which a bar is drawn beside its number.
const BAR_ROOM_MIN: f32 = 10.0;

/// The length of a bar, in the unit of its column, and its label.
type Cell = (f64, String);

/// A store with its latest results.
struct Row<'a> {
    store: Setup,
    names: [&'static str; 2],
    class: PacelcClass,
    measurement: Option<&'a Measurement>,
    /// False while the store is being measured with the present settings.
    is_current: bool,
    cells: Option<[Cell; 4]>,
}

/// Draws one row for each store, grouped by class.
pub fn draw(settings: &Settings, auxiliary: &Auxiliary, area: Rect, scene: &mut Scene) {
    scene.is_provisional |= settings.is_tested() && !auxiliary.is_complete();
    if settings.has_product() {
        return draw_product(settings, auxiliary, area, scene);
    }
    let rows =
        Vec::from_iter(class::listed(settings).map(|store| Row::of(store, settings, auxiliary)));
    let longest = [0, 1, 2, 3].map(|column| {
        rows.iter().filter_map(|row| Some(row.cells.as_ref()?[column].0)).fold(0.0, f64::max)
    });
    // The two shares have one scale.
    let share = longest[1].max(longest[2]);
    let scales = [longest[0], share, share, longest[3]];
    // A reader who changes the prices must see which store they make the cheapest.
    let cost = |row: &&Row<'_>| row.cells.as_ref().map_or(f64::MAX, |cells| cells[3].0);
    let has_own_prices = settings.without_prices() != *settings;
    let priced = rows.iter().filter(|row| has_own_prices && cost(row) > 0.0);
    let cheapest = priced.min_by(|a, b| cost(a).total_cmp(&cost(b))).map(|row| row.store);
    let has_all = fills_page(scene) && !scene.print;
    let is_shown = |row: &&Row<'_>| {
        has_all
            || TYPICAL.contains(&row.store)
            || [Some(settings.store), cheapest].contains(&Some(row.store))
    };
    let inner = area.inset(if area.is_narrow() { 8.0 } else { 12.0 }, 6.0);
    let shown = rows.iter().filter(is_shown).count();
    let body =
        draw_header(draw_selection_note(inner, [shown, rows.len()], scene), COLUMNS.len(), scene);
    let has_headings = body.h >= ROW_HEIGHT_MIN * (shown + LEAVES.len()) as f32;
    let count = shown + if has_headings { LEAVES.len() } else { 0 };
    let text = TextStyle::new(if body.h / count as f32 >= 18.0 { 13.0 } else { 12.0 });
    let mut lines = (0..count).map(|index| body.row(index, count, 0.0));
    for class in LEAVES {
        let members = || rows.iter().filter(|row| row.class == class);
        if has_headings && let Some(line) = lines.next() {
            let line = line.split_top((line.h - 22.0).max(0.0) * 0.6).1;
            let rule = Point::new(line.x, line.y + 1.0);
            scene.line(rule, rule.offset(line.w, 0.0), Style::stroke(Color::Line, 1.0));
            let room = Rect { y: line.y + 2.0, h: line.h.min(24.0), ..line };
            let (name, source) = (heading(class), class::name(class));
            scene.fit_text(room, &[&tr!("{name} ({source})"), name], text.bold());
        }
        let placed: Vec<_> = members().filter(is_shown).zip(&mut lines).collect();
        // The rows of a class stand for its other stores, whose targets lie beneath them.
        if let Some(group) = placed.iter().map(|(_, line)| *line).reduce(Rect::union) {
            for row in members().filter(|row| !is_shown(row)) {
                let target = PacelcTarget::Store(row.store.id());
                scene.add_hit(Hit::pointer_only(target, row.store.label(), group));
            }
        }
        for (row, line) in placed {
            if row.store == settings.store && !scene.print {
                scene.rect(line.centered(line.w, 24.0), 3.0, Style::fill(Color::Gray).alpha(36));
            }
            row.draw(line, &scales, text, scene);
            let details =
                row.measurement.filter(|_| row.is_current).map(|it| describe(it, settings));
            let details = details.as_deref().unwrap_or(tr!("being measured"));
            let label = tr!("{store}: {details}", store = row.store.label());
            scene.add_hit(Hit::new(PacelcTarget::Store(row.store.id()), label, line));
        }
    }
}

/// Notes at the bottom of `area` that only some stores have a row. Returns the rest of `area`.
fn draw_selection_note(area: Rect, [shown, total]: [usize; 2], scene: &mut Scene) -> Rect {
    if shown == total {
        return area;
    }
    let (rest, line) = area.split_top(area.h - 18.0);
    let short = tr!("{shown} of {total} stores are shown.");
    let long = figure::sentences(&short, tr!("A wider picture has all."));
    let wordings = [&*long, &short];
    scene.fit_text(line, &wordings[usize::from(scene.print)..], scene.typography().note);
    rest
}

/// Draws the selected product's row, which has no price.
fn draw_product(settings: &Settings, auxiliary: &Auxiliary, area: Rect, scene: &mut Scene) {
    let (text, mut room) = (TextStyle::new(13.0), area.inset(8.0, 6.0));
    if settings.is_tested() {
        let (line, rest) = draw_header(room, COLUMNS.len() - 1, scene).split_top(32.0);
        let row = Row::of(settings.store, settings, auxiliary);
        let latency = row.cells.as_ref().map_or(1.0, |cells| cells[0].0);
        row.draw(line, &[latency, 1.0, 1.0], text, scene);
        room = rest;
    }
    let note = tr!("A product is tested separately, and has no price.");
    let hint = i18n::by_pointer(
        tr!("Click here to compare mechanisms."),
        tr!("Tap here to compare mechanisms."),
    );
    let invitation = if scene.print { "" } else { hint };
    let note = &*figure::sentences(note, invitation);
    let rect = scene.fit_text(room.split_top(48.0).0, &[note], text.muted());
    scene.add_hit(Hit::new(PacelcTarget::Product(Product::None.id()), note, rect));
}

/// Divides a line into the room for the store's name and the four columns.
fn divide(line: Rect) -> (Rect, [Rect; 4]) {
    // In a narrow line, the cost has only its number.
    let (name, cost, gap) = match line.is_narrow() {
        true => (Share(1.4), Share(0.64), 4.0),
        false => (Share(1.25), Share(1.0), 12.0),
    };
    let [name, columns @ ..] = line.columns([name, Share(1.0), Share(1.0), Share(1.0), cost], gap);
    (name, columns)
}

/// Draws the headings of the first `columns` columns, and returns the rest of `area`.
fn draw_header(area: Rect, columns: usize, scene: &mut Scene) -> Rect {
    let text = TextStyle::new(13.0);
    let (header, body) = area.split_top(36.0);
    let [(_, upper), (_, lower)] = [0, 1].map(|index| divide(header.row(index, 2, 0.0)));
    for (wordings, first, last) in CONDITIONS.into_iter().filter(|(.., last)| *last < columns) {
        let wordings = Vec::from_iter(wordings.iter().copied().map(translate));
        // The gap between narrow columns is too small to separate two headings.
        let room = upper[first].union(upper[last]);
        let gap = if area.is_narrow() && last < COLUMNS.len() - 1 { 12.0 } else { 0.0 };
        scene.fit_text(room.split_left(room.w - gap).0, &wordings, text.muted());
    }
    for ((wordings, _), room) in COLUMNS.into_iter().zip(lower).take(columns) {
        scene.fit_text(room, &wordings.map(translate), text.bold());
    }
    body
}

impl<'a> Row<'a> {
    fn of(store: Setup, settings: &Settings, auxiliary: &'a Auxiliary) -> Self {
        let measurement = auxiliary.latest(store);
        Self {
            store,
            names: if settings.has_product() {
                let name = settings.label_of(store);
                [name, name.split(' ').next().unwrap_or(name)]
            } else {
                class::store_names(store)
            },
            class: measurement
                .map_or_else(|| settings.design_of(store), Measurement::class_or_design),
            measurement,
            is_current: auxiliary.of(store).is_some(),
            cells: measurement.map(|measurement| cells(measurement, settings)),
        }
    }

    /// Draws the name, and a bar for each value in `scales`, which would fill its column.
    fn draw(&self, line: Rect, scales: &[f64], text: TextStyle, scene: &mut Scene) {
        let (room, columns) = divide(line);
        scene.fit_text(room.centered(room.w, 16.0).split_left(4.0).1, &self.names, text);
        let Some(cells) = &self.cells else {
            scene.fit_text(columns[0].union(columns[3]), &[tr!("being measured")], text.muted());
            return;
        };
        for (index, (value, label)) in cells.iter().enumerate().take(scales.len()) {
            let (column, (_, color)) = (columns[index], COLUMNS[index]);
            let (widest, gap) = if line.is_narrow() { ("00 ms", 3.0) } else { ("000 ms", 5.0) };
            let reserved = text_width(widest, text.font).max(text_width(label, text.font)) + gap;
            let mut room = column;
            if *value > 0.0 && column.w - reserved >= BAR_ROOM_MIN {
                let w = ((column.w - reserved) * (value / scales[index]) as f32).max(1.5);
                let style = Style::fill(color).alpha(if self.is_current { 255 } else { 80 });
                scene.rect(
                    Rect { w, ..column.centered(column.w, line.h.min(26.0) * 0.55) },
                    0.0,
                    style,
                );
                room = column.split_left(w + gap).1;
            }
            let is_strong = *value > 0.0 && self.is_current;
            scene.fit_text(room, &[label], if is_strong { text } else { text.muted() });
        }
    }
}

/// Returns the label of the stores of a class.
fn heading(class: PacelcClass) -> &'static str {
    match class {
        PC_EC => tr!("Always consistent"),
        PC_EL => tr!("Fast reads that can be stale"),
        PA_EC => tr!("Consistent until a partition"),
        PA_EL => tr!("Always available"),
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
        (cost.mean, tr!("${millions}M", millions = number::decimal(cost.mean, decimals)))
    });
    [latency, share(|it| it.failed), share(|it| it.stale), cost]
        .map(|cell| cell.unwrap_or_else(|| (0.0, "\u{2013}".to_owned())))
}

/// Describes all results of a store, for its tooltip.
fn describe(measurement: &Measurement, settings: &Settings) -> String {
    let latency = measurement.latency.map(|times| times.map(|time| number::duration(time.as_us())));
    let cost = measurement.cost(settings).map_or_else(
        || tr!("class not tested").to_owned(),
        |cost| tr!("{cost} million $ a year", cost = cost.text()),
    );
    let [majority, minority] = measurement.sides.map(outcomes);
    let labels = [
        measurement.class().map(|class| tr!("behaved as {class}", class = class::name(class))),
        latency.map(|[median, p90]| tr!("median latency {median}, p90 {p90}")),
        Some(tr!("minority side: {minority}")),
        Some(tr!("majority side: {majority}")),
        Some(cost),
    ];
    let results = labels
        .into_iter()
        .flatten()
        .reduce(|others, next| tr!("list of lists" => "{others}; {next}"));
    tr!(
        "{results}. The tests cut off the leader's region, and a quorum can be on either side.",
        results = results.unwrap_or_default()
    )
}

/// Lists the outcomes on one side of the partition.
fn outcomes(side: Option<Shares>) -> String {
    let Some(side) = side else { return tr!("no requests").to_owned() };
    let [failed, stale, lost] = [side.failed, side.stale, side.lost].map(percent);
    if side.lost > 0.0 {
        tr!("{failed} failed, {stale} stale, {lost} lost")
    } else {
        tr!("{failed} failed, {stale} stale")
    }
}
