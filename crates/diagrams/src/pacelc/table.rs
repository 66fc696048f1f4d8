//! Draws the table of all stores, with the results of their test runs and their yearly cost.

use super::auxiliary::Auxiliary;
use super::class::{self, LEAVES};
use super::cost::Cost;
use super::experiment::Shares;
use super::measurements::Measurement;
use super::params::Settings;
use super::target::PacelcTarget;
use super::text_alternative::percent;
use crate::kit::parts::label::first_fit;
use crate::kit::setups::Setup;
use figure::VerdictStatus;
use scene::metrics::ellipsize;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, number};

/// The two heading lines of each column, and the column's width in the wide and narrow layouts, as
/// a share of the table's width. The narrow layout omits the columns without a width.
const COLUMNS: [([&str; 2], [f32; 2]); 8] = [
    (["", "Store"], [0.215, 0.54]),
    (["Modelled", "on"], [0.165, 0.0]),
    (["Measured", "class"], [0.085, 0.21]),
    (["Median", "request"], [0.07, 0.0]),
    (["Failed requests", "in a partition"], [0.13, 0.0]),
    (["Stale reads", "in a partition"], [0.13, 0.0]),
    (["Tests were", "linearizable"], [0.095, 0.0]),
    (["Yearly cost,", "million $"], [0.11, 0.25]),
];

/// The width below which the table uses its narrow layout.
const NARROW_WIDTH: f32 = 800.0;
const HEADER_HEIGHT: f32 = 36.0;
const ROW_HEIGHT_MAX: f32 = 36.0;
/// The row height below which the text is smaller.
const ROW_HEIGHT_CRAMPED: f32 = 22.0;

/// The note that reconciles the classes with the columns of failed requests and stale reads.
const NOTE: &str = "The class is a priority, not a guarantee: PA can still fail requests, and PC/EL allows stale reads at all times.";
const NOTE_HEIGHT: f32 = 22.0;

/// Draws one row for each store, grouped by the class that the store is designed for.
pub fn draw(settings: &Settings, auxiliary: &Auxiliary, area: Rect, scene: &mut Scene) {
    let inner = area.inset(12.0, 8.0);
    let narrow = inner.w < NARROW_WIDTH;
    let rows = class::listed(settings.store).count();
    let body = inner.h - HEADER_HEIGHT;
    let has_note = !narrow && body - NOTE_HEIGHT >= ROW_HEIGHT_CRAMPED * rows as f32;
    let body = if has_note { body - NOTE_HEIGHT } else { body };
    let row_height = (body / rows as f32).clamp(1.0, ROW_HEIGHT_MAX);
    let is_cramped = row_height < ROW_HEIGHT_CRAMPED || inner.w < 400.0;
    let text = TextStyle::new(if is_cramped { 12.0 } else { 13.0 });
    let draw_row = |y: f32, cells: [&str; 8], style: TextStyle, scene: &mut Scene| {
        let mut x = inner.x + 4.0;
        for (cell, (_, [wide_share, narrow_share])) in cells.into_iter().zip(COLUMNS) {
            let width = inner.w * if narrow { narrow_share } else { wide_share };
            if width > 0.0 && !cell.is_empty() {
                let cell = ellipsize(cell, style.font, width - 4.0);
                scene.text_middle(Point::new(x, y), cell, style);
            }
            x += width;
        }
    };
    draw_row(inner.y + 8.0, COLUMNS.map(|([upper, _], _)| upper), text.muted(), scene);
    draw_row(inner.y + 24.0, COLUMNS.map(|([_, lower], _)| lower), text.muted(), scene);
    let mut y = inner.y + HEADER_HEIGHT;
    for group_class in LEAVES {
        let rule = Style::stroke(Token::Line, 1.0);
        scene.line(Point::new(inner.x, y), Point::new(inner.right(), y), rule);
        for store in
            class::listed(settings.store).filter(|store| class::intended(*store) == group_class)
        {
            let rect = Rect::new(inner.x, y, inner.w, row_height);
            let measurement = auxiliary.of(store);
            let chosen = store == settings.store;
            if chosen {
                scene.rect(rect, 0.0, Style::fill(Token::Gray).alpha(40));
            }
            let results = measurement.map(|measurement| results(measurement, settings));
            // The cells of the results show an ellipsis until the store has been measured.
            let mut cells = ["\u{2026}"; 8];
            (cells[0], cells[1]) = (store.label(), product(store));
            for (cell, result) in cells[2..].iter_mut().zip(results.iter().flatten()) {
                *cell = result;
            }
            draw_row(rect.center().y, cells, if chosen { text.bold() } else { text }, scene);
            let details = measurement.map_or_else(
                || "being measured".to_owned(),
                |measurement| describe(measurement, settings),
            );
            let label = format!("{}: {details}", store.label());
            scene.add_hit(Hit::new(PacelcTarget::Store(store.id()), label, rect));
            y += row_height;
        }
    }
    if has_note {
        let at = Point::new(inner.x + 4.0, y + NOTE_HEIGHT / 2.0);
        first_fit(scene, area, at, &[NOTE], text.muted());
    }
}

/// Returns the product whose replication mechanism a store models, if there is one.
fn product(store: Setup) -> &'static str {
    match store {
        Setup::Log => "etcd",
        Setup::Lease => "CockroachDB",
        Setup::CassandraQuorum => "Cassandra QUORUM",
        Setup::Follower => "DynamoDB",
        Setup::Timeline => "PNUTS",
        Setup::Cosmos => "Cosmos DB",
        Setup::Leader => "MongoDB w:1",
        Setup::CassandraOne => "Cassandra ONE",
        Setup::Dynamo => "Dynamo, Riak",
        Setup::Kafka => "Kafka",
        Setup::Spanner => "Spanner",
        _ => "",
    }
}

/// Returns the cells that follow the store's name and product.
fn results(measurement: &Measurement, settings: &Settings) -> [String; 6] {
    let dash = || "\u{2013}".to_owned();
    let share =
        |field: fn(Shares) -> f64| measurement.overall.map(field).map_or_else(dash, percent);
    let linearizable = match measurement.class().map(|_| measurement.linearizable) {
        Some(VerdictStatus::Holds) => "yes",
        Some(VerdictStatus::Violated) => "no",
        _ => "not tested",
    };
    [
        measurement.class().map_or("not tested", class::name).to_owned(),
        measurement.latency.map_or_else(dash, |[median, _]| number::duration(median.as_us())),
        share(|shares| shares.failed),
        share(|shares| shares.stale),
        linearizable.to_owned(),
        measurement.cost(settings).map_or_else(dash, Cost::text),
    ]
}

/// Describes all results of a store, for its tooltip.
fn describe(measurement: &Measurement, settings: &Settings) -> String {
    let latency = measurement.latency.map(|times| times.map(|time| number::duration(time.as_us())));
    let latency = latency.map(|[median, p90]| format!("median latency {median}, p90 {p90}; "));
    let cost = measurement.cost(settings).map(|cost| cost.text() + " million $ a year");
    let [majority, minority] = measurement.sides;
    format!(
        "{}minority side {}; majority side {}; {}. The tests cut off the leader's region, and a quorum can be on either side",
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
