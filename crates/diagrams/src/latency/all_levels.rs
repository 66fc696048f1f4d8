//! Draws the tab "All levels": a bar for each way of reading or writing, in groups by guarantee.

use super::bars::{Bar, FOOTER_HEIGHT, Row, Scale, Source};
use super::costs::{Costs, Strategy};
use super::params::{ConsistencyLevel, Params};
use scene::layout::Span::{Fixed, Share};
use scene::{Rect, Scene, TextStyle};

/// The height from which a row explains its name in a second line.
const NOTED_ROW_HEIGHT: f32 = 28.0;

/// The wordings of a heading, and the test for the strategies below it.
type Group = (&'static [&'static str], fn(Strategy) -> bool);

/// The groups in each of the two columns.
const COLUMNS: [&[Group]; 2] = [
    &[(
        &["Reads that may be stale", "May be stale"],
        |it| matches!(it, Strategy::Read(level) if !level.is_linearizable()),
    )],
    &[
        (
            &["Reads that are never stale", "Never stale"],
            |it| matches!(it, Strategy::Read(level) if level.is_linearizable()),
        ),
        (&["Writes and transactions", "Writes"], |it| !matches!(it, Strategy::Read(_))),
    ],
];

/// Draws the chart into `area`, and returns the scales of its columns.
pub fn draw(params: &Params, costs: &Costs, area: Rect, scene: &mut Scene) -> Vec<Scale> {
    let narrow = area.is_narrow();
    let mut bars: Vec<Bar> = Strategy::all().map(|it| Bar::of(it, params, costs)).collect();
    // The sequential level is last in its menu, but belongs after the causal one.
    let position = |level| bars.iter().position(|bar| bar.strategy == Strategy::Read(level));
    if let Some((causal, sequential)) =
        position(ConsistencyLevel::Causal).zip(position(ConsistencyLevel::Sequential))
    {
        bars[causal + 1..=sequential].rotate_right(1);
    }
    let footer = if params.values.latency_target().is_some() { FOOTER_HEIGHT } else { 4.0 };
    let inner = area.inset(if narrow { 8.0 } else { 16.0 }, 2.0);
    let spans = [Fixed(if narrow { 18.0 } else { 26.0 }), Share(1.0), Fixed(footer)];
    let [title_area, body, _] = inner.rows(spans, 0.0);
    let region = params.texts.sites().own_region_name();
    let title = match bars.iter().any(|bar| bar.source == Source::Formula) {
        true => format!("Median latency from {region} (~ marks a prediction)"),
        false => format!("Median latency from {region}, without faults"),
    };
    scene.fit_text(title_area, &[&title], TextStyle::new(13.0).muted());
    let mut scales = Vec::new();
    for (index, groups) in COLUMNS.into_iter().enumerate() {
        let column = body.column(index, 2, if narrow { 16.0 } else { 28.0 });
        let names_width = (column.w * 0.38).max(140.0);
        let [names, tracks, _] =
            column.columns([Fixed(names_width), Share(1.0), Fixed(34.0)], 16.0);
        let scale = Scale::new(if narrow { column } else { tracks }, &bars, params);
        let members = |group: &Group| bars.iter().filter(|bar| group.1(bar.strategy)).count();
        let heading_height = if narrow { 20.0 } else { 28.0 };
        let count: usize = groups.iter().map(members).sum();
        let row_height = (column.h - heading_height * groups.len() as f32).max(0.0) / count as f32;
        let mut rest = column;
        let mut next = |height| {
            let (cell, below) = rest.split_top(height);
            rest = below;
            cell
        };
        for (heading, is_member) in groups {
            let style = TextStyle::new(if narrow { 13.0 } else { 15.0 }).bold();
            scene.fit_text(next(heading_height), heading, style);
            for bar in bars.iter().filter(|bar| is_member(bar.strategy)) {
                scale.draw(bar, &row(next(row_height), names.w, narrow), None, params, scene);
            }
        }
        scale.label_target(column, scene);
        scales.push(scale);
    }
    scales
}

/// Divides a row. In a narrow picture, the bar is below the name and the value.
fn row(cell: Rect, name_width: f32, narrow: bool) -> Row {
    let is_brief = [true; 2];
    if narrow {
        let [line, _] = cell.centered(cell.w, 21.0).rows([Fixed(14.0), Share(1.0)], 0.0);
        let [name, value] = line.columns([Share(1.0), Fixed(47.0)], 0.0);
        return Row {
            cell,
            name,
            note: None,
            value: Some(value),
            is_brief,
            text: TextStyle::new(11.5),
        };
    }
    let (texts, text) = (Rect { w: name_width, ..cell }, TextStyle::new(13.0));
    if cell.h < NOTED_ROW_HEIGHT {
        return Row {
            cell,
            name: texts.centered(texts.w, 16.0),
            note: None,
            value: None,
            is_brief,
            text,
        };
    }
    let [name, note] = texts.centered(texts.w, 28.0).rows([Share(1.0), Share(1.0)], 0.0);
    Row { cell, name, note: Some(note), value: None, is_brief, text }
}
