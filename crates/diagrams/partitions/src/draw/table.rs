//! Draws the table that compares every detector under every kind of fault.

use super::Picture;
use crate::table::{A, Cell, Scenario, note};
use crate::target::DetectorTarget;
use crate::text;
use i18n::tr;
use protocols::detector::estimate::Method;
use scene::chart::format_short;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle, metrics, number};

/// The space at the sides of the table and below it.
const MARGIN: f32 = 8.0;
/// The space above the table, for the heading and the note.
const TITLE_HEIGHT: f32 = 58.0;
/// The height of the column headings.
const HEADER_HEIGHT: f32 = 26.0;
/// The largest row height, and the height from which a tick fits below a cell's numbers.
const ROW_HEIGHT_MAX: f32 = 64.0;
const TALL_ROW: f32 = 46.0;

/// Draws the table into `area`.
pub fn draw(picture: &Picture<'_>, area: Rect, scene: &mut Scene) {
    scene.heading(
        area,
        &tr!("Each detector under each kind of fault at {node}", node = text::id(A)),
    );
    let text_style = TextStyle::new(11.0).muted();
    let (note_width, note_at) = (area.w - 28.0, Point::new(area.x + 16.0, area.y + 43.0));
    let text = metrics::ellipsize(&note(picture.params), text_style.font, note_width);
    scene.text(note_at, text, text_style);
    let names_width = (area.w * 0.18).min(112.0);
    let rect = Rect::new(
        area.x + names_width,
        area.y + TITLE_HEIGHT,
        area.w - names_width - MARGIN,
        area.h - (TITLE_HEIGHT + MARGIN),
    );
    let (columns, rows) = (Method::ALL.len() as f32, Scenario::ALL.len() as f32);
    let (width, height) = (rect.w / columns, ((rect.h - HEADER_HEIGHT) / rows).min(ROW_HEIGHT_MAX));
    for (index, method) in Method::ALL.into_iter().enumerate() {
        let is_selected = method == picture.params.method();
        let header = TextStyle::new(11.0).middle();
        let room = Rect {
            y: rect.y - 2.0,
            h: HEADER_HEIGHT + 2.0,
            ..rect.column(index, Method::ALL.len(), 0.0)
        };
        scene.fit_text(
            room,
            &[text::short(method)],
            if is_selected { header.bold() } else { header },
        );
    }
    for (index, scenario) in Scenario::ALL.into_iter().enumerate() {
        let y = rect.y + HEADER_HEIGHT + index as f32 * height;
        let line = Rect::new(area.x + MARGIN, y, area.w - 2.0 * MARGIN, height);
        draw_row_header(scenario, line, names_width - MARGIN, scene);
        let name = Rect::new(line.x, y, names_width - MARGIN, height);
        scene.add_hit(Hit::pointer_only(DetectorTarget::Row(index), scenario.label(), name));
        let Some((_, cells)) = picture.table.rows.get(index) else {
            let at = Point::new(rect.x + MARGIN, y + height / 2.0);
            scene.is_provisional = true;
            scene.text_middle(at, tr!("computing"), TextStyle::new(11.0).muted());
            continue;
        };
        for (column, cell) in cells.iter().enumerate() {
            let bounds = Rect::new(rect.x + column as f32 * width, y, width, height);
            draw_cell(scenario, cell, bounds, scene);
            let label = format!("{}, {}", scenario.label(), text::short(Method::ALL[column]));
            scene.add_hit(Hit::pointer_only(DetectorTarget::Cell(index, column), label, bounds));
        }
    }
}

fn draw_row_header(scenario: Scenario, line: Rect, width: f32, scene: &mut Scene) {
    let (color, shape) = scenario.marker();
    let style = Style::stroke(Color::Line, 1.25);
    scene.line(Point::new(line.x, line.y), Point::new(line.right(), line.y), style);
    let style = match shape {
        Shape::Arrow | Shape::Cross => Style::stroke(color, 2.0),
        _ => Style::fill(color).outlined(Color::Ink, 1.0),
    };
    // On a phone, the name needs the room of the marker.
    let marker_width = if scene.is_narrow() { 0.0 } else { 21.0 };
    let (marker, name) = Rect { w: width, ..line }.split_left(marker_width);
    if marker.w > 0.0 {
        scene.mark(marker.center(), shape, 4.5, style);
    }
    scene.fit_text(name, &[&scenario.label()], TextStyle::new(11.5));
}

/// Draws the time to the first suspicion above the rate of false suspicions. A tick means that the
/// monitoring node can tell this fault from all others.
fn draw_cell(scenario: Scenario, cell: &Cell, bounds: Rect, scene: &mut Scene) {
    let center = bounds.center();
    let detection_time = cell
        .detection_time
        .map_or_else(|| "\u{2013}".to_owned(), |at| number::duration(at.as_us()));
    // A suspicion in a healthy network is a mistake, so it is not emphasized.
    let text_style = TextStyle::new(12.0).middle();
    let text_style = if scenario == Scenario::Healthy { text_style } else { text_style.bold() };
    let half_line = 8.0;
    scene.text_middle(center.offset(0.0, -half_line), detection_time, text_style);
    let rate = tr!("{rate}/min", rate = format_short(cell.false_milli as f64 / 1e3));
    scene.text_middle(center.offset(0.0, half_line), rate, TextStyle::new(11.0).middle().muted());
    if cell.identifiable {
        // The tick goes below the numbers, or to their left if the row is too low.
        let at = if bounds.h < TALL_ROW {
            Point::new(bounds.x + 4.0, center.y)
        } else {
            Point::new(center.x, bounds.bottom() - 6.0)
        };
        scene.mark(at, Shape::Check, 4.0, Style::stroke(Color::Green, 2.0));
    }
}
