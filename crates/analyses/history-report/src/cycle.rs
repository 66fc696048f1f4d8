//! Draws a dependency cycle as a column of transactions, with the reason for each edge.

use super::CheckedHistory;
use consistency::import::{AnomalyDescription, OpDescription};
use figure::VerdictStatus;
use i18n::tr;
use scene::{Color, Font, Point, Rect, Scene, Style, TextStyle, metrics};
use svg::Coloring;

// Sizes in CSS pixels. Each transaction is a box with padding around its text.
const BOX_WIDTH: f32 = 520.0;
const MARGIN: f32 = 12.0;
const PADDING_X: f32 = 10.0;
const PADDING_Y: f32 = 7.0;
const CORNER_RADIUS: f32 = 3.0;
const LINE_HEIGHT: f32 = 17.0;

/// The gap between two boxes, which holds an arrow and its reason.
const ARROW_HEIGHT: f32 = 40.0;
/// The distance from the corner of a box to the point where an arrow meets the box.
const ARROW_INSET: f32 = 16.0;
const ARROW_HEAD_SIZE: f32 = 5.0;
/// The position of a reason, relative to the start of its arrow.
const REASON_X: f32 = 12.0;
const REASON_Y: f32 = ARROW_HEIGHT / 2.0 - 3.0;
/// The closing edge turns right this far above the end of a normal arrow.
const TURN_OFFSET: f32 = 4.0;

const FONT: Font = Font { size: 12.5, bold: false };

impl CheckedHistory<'_> {
    /// Returns an SVG picture of the anomaly that decides the verdict, if it is a dependency cycle.
    pub(super) fn cycle_svg(&self) -> Option<String> {
        let anomaly = self.report.anomalies.first()?;
        let has_reason_per_op = anomaly.reasons.len() == anomaly.ops.len();
        if self.status() != VerdictStatus::Violated || !has_reason_per_op {
            return None;
        }
        let description = tr!(
            "{anomaly}: {reasons}.",
            anomaly = anomaly.name,
            reasons = anomaly.reasons.join("; ")
        );
        let options = svg::Options {
            theme: Coloring::Auto,
            title: tr!("Cycle of transactions"),
            description: &description,
            standalone: false,
        };
        Some(svg::to_svg(&draw(anomaly), &options))
    }
}

fn box_height(lines: &[String]) -> f32 {
    LINE_HEIGHT * lines.len() as f32 + 2.0 * PADDING_Y
}

fn draw(anomaly: &AnomalyDescription) -> Scene {
    let texts: Vec<Vec<String>> = anomaly.ops.iter().map(box_lines).collect();
    let heights = texts.iter().map(|lines| box_height(lines) + ARROW_HEIGHT);
    let mut scene = Scene::default();
    // The closing edge needs two more margins on the right.
    scene.clear(BOX_WIDTH + 4.0 * MARGIN, heights.sum::<f32>() + 2.0 * MARGIN);
    scene.rect(scene.bounds(), 0.0, Style::fill(Color::Surface));
    let style = Style::stroke(Color::Red, 1.75);
    let mut top = MARGIN;
    for (index, (lines, reason)) in texts.iter().zip(&anomaly.reasons).enumerate() {
        let rect = Rect::new(MARGIN, top, BOX_WIDTH, box_height(lines));
        scene.rect(rect, CORNER_RADIUS, style.filled(Color::Surface));
        for (row, line) in lines.iter().enumerate() {
            let text_style = TextStyle::new(FONT.size);
            let text_style = if row == 0 { text_style.bold() } else { text_style };
            let y = rect.y + PADDING_Y + LINE_HEIGHT * (row as f32 + 0.5);
            scene.text_middle(Point::new(rect.x + PADDING_X, y), line.clone(), text_style);
        }
        let from = Point::new(rect.x + ARROW_INSET, rect.bottom());
        let to = from.offset(0.0, ARROW_HEIGHT);
        if index + 1 < texts.len() {
            scene.line(from, to, style);
            scene.arrow_head(from, to, ARROW_HEAD_SIZE, style.filled(Color::Red));
        } else {
            draw_closing_edge(&mut scene, (from, to), style);
        }
        let position = from.offset(REASON_X, REASON_Y);
        scene.text_middle(position, reason.clone(), TextStyle::new(FONT.size).muted());
        top = to.y;
    }
    scene
}

/// Draws the edge from the last transaction back to the first, along the right side.
fn draw_closing_edge(scene: &mut Scene, (from, below): (Point, Point), style: Style) {
    let (right, end_y) = (MARGIN + BOX_WIDTH, MARGIN + ARROW_INSET);
    let corners = [
        from,
        Point::new(from.x, below.y - TURN_OFFSET),
        Point::new(right + 2.0 * MARGIN, below.y - TURN_OFFSET),
        Point::new(right + 2.0 * MARGIN, end_y),
        Point::new(right, end_y),
    ];
    scene.path().polyline(corners).draw(style);
    let [.., last_turn, tip] = corners;
    scene.arrow_head(last_turn, tip, ARROW_HEAD_SIZE, style.filled(Color::Red));
}

/// Returns the text of a transaction's box: its line number and process, and then its operations.
fn box_lines(op: &OpDescription) -> Vec<String> {
    let header = tr!("line {line}, process {process}", line = op.line, process = op.process);
    let steps = metrics::wrap(&op.text, FONT, BOX_WIDTH - 2.0 * PADDING_X);
    [vec![header], steps].concat()
}
