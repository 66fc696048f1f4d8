//! Lays out the views, and draws the table of guarantees with the upper bound, the composed value
//! and the measured value of each axis.
//!
//! An *axis* is one kind of guarantee, on which the value 0 promises nothing. The *upper bound* is
//! the value of the weakest service, and the *composed* value is that of the whole chain. Where the
//! second is lower, a red *badge* opens an example that shows why.

use super::canvas::{self, Canvas};
use super::compose::Composition;
use super::diagram::{Guarantees, request_counts};
use super::lanes::Lanes;
use super::lattice::{Axis, within};
use super::target::ChainTarget;
use super::trips;
use crate::kit::cluster::{ClusterDiagram, ClusterReport, DrawContext, Narrator};
use crate::kit::parts::symbols::{MIDDLE, check_or_cross, symbol};
use crate::kit::parts::text::capitalize;
use figure::{Frame, LEGEND_SAMPLE_SIZE, LegendSymbol};
use machine::Time;
use scene::{Hit, Point, Rect, Scene, Shape, Style, TextStyle, Token};

/// The legend symbols that this diagram adds to those of a cluster.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("part", "service", |scene| scene.rect(BOX, 4.0, canvas::CARD)),
    symbol("tool", "tool: drag it onto a service", |scene| scene.rect(BOX, 7.0, canvas::TOOL)),
    symbol(
        "capsule",
        "context of a call (token, key, identity); filled during the call",
        |scene| {
            canvas::draw_capsule(scene, MIDDLE, Token::Cyan, false);
        },
    ),
    symbol("stripped", "context without the client's key or identity", |scene| {
        canvas::draw_capsule(scene, MIDDLE, Token::Red, false);
    }),
    symbol("preserved", "guarantee preserved", |scene| Preservation::Preserved.draw(scene, MIDDLE)),
    symbol("degraded", "guarantee weakened", |scene| Preservation::Degraded.draw(scene, MIDDLE)),
    symbol("forfeited", "guarantee lost", |scene| Preservation::Lost.draw(scene, MIDDLE)),
    symbol("free", "guarantee that no store offers", |scene| {
        Preservation::NotOffered.draw(scene, MIDDLE);
    }),
    symbol("below", "weaker than any one service, as a counterexample shows", |scene| {
        draw_badge(scene, MIDDLE);
    }),
];

const BOX: Rect =
    Rect { x: 2.0, y: 2.0, w: LEGEND_SAMPLE_SIZE.0 - 4.0, h: LEGEND_SAMPLE_SIZE.1 - 4.0 };

// The indices of the views. The shared views start at `CLUSTER_VIEW`.
const LANES_VIEW: usize = 0;
const EDITOR_VIEW: usize = 1;
const TABLE_VIEW: usize = 2;
const CLUSTER_VIEW: usize = 3;
const HISTORY_VIEW: usize = 5;

/// The width below which a view uses its layout for phones.
pub const NARROW_WIDTH: f32 = 560.0;
/// The width that the table needs when all views are drawn together.
const TABLE_WIDTH: f32 = 300.0;
/// The left edge of each column, as a share of the table's width.
const COLUMN_STARTS: [f32; 4] = [0.0, 0.29, 0.575, 0.85];
const HEADER_HEIGHT: f32 = 36.0;
const BOTTOM_MARGIN: f32 = 8.0;

/// The effect of composition on one of the stores' guarantees.
#[derive(Clone, Copy)]
pub enum Preservation {
    Preserved,
    Degraded,
    Lost,
    NotOffered,
}

impl Preservation {
    /// Compares the value that the stores offer with the value that is left.
    pub fn of(offered: u32, remaining: u32, axis: Axis) -> Self {
        match (offered, remaining) {
            (0, _) => Self::NotOffered,
            (_, 0) => Self::Lost,
            _ if axis.at_most(offered, remaining) => Self::Preserved,
            _ => Self::Degraded,
        }
    }

    /// Returns the id of the legend symbol.
    pub fn symbol(self) -> &'static str {
        match self {
            Self::Preserved => "preserved",
            Self::Degraded => "degraded",
            Self::Lost => "forfeited",
            Self::NotOffered => "free",
        }
    }

    /// Draws the glyph.
    pub fn draw(self, scene: &mut Scene, at: Point) {
        match self {
            Self::Preserved => check_or_cross(scene, at, true),
            Self::Lost => check_or_cross(scene, at, false),
            Self::NotOffered => scene.mark(at, Shape::Circle, 1.5, Style::fill(Token::Gray)),
            Self::Degraded => {
                let yellow = Style::fill(Token::Yellow).outlined(Token::Ink, 1.0);
                scene.mark(at, Shape::TriangleDown, 4.5, yellow);
            }
        }
    }
}

/// Draws the glyph for a guarantee's state. Returns its legend symbol and a description.
fn draw_glyph(
    scene: &mut Scene,
    at: Point,
    composition: &Composition,
    axis: Axis,
) -> (&'static str, String) {
    let (offered, remaining) = (composition.offered[axis], composition.vector[axis]);
    let state = Preservation::of(offered, remaining, axis);
    state.draw(scene, at);
    let word = match state {
        Preservation::Preserved => "preserved",
        Preservation::Degraded => "weakened",
        Preservation::Lost => "lost",
        Preservation::NotOffered => "not offered",
    };
    let (name, offered, remaining) = (axis.label(), axis.text(offered), axis.text(remaining));
    (state.symbol(), format!("{name} {word}: {offered} at the stores, {remaining} at the clients"))
}

fn draw_badge(scene: &mut Scene, at: Point) {
    scene.circle(at, 7.5, Style::fill(Token::Red));
    scene.text_middle(at, "!", TextStyle::new(12.0).bold().middle().token(Token::Surface));
}

/// Draws the views that `frame` requests. Returns the rectangles of the tools and the services.
pub fn draw(
    diagram: &Guarantees,
    context: DrawContext<'_, Guarantees>,
    frame: Frame,
    scene: &mut Scene,
) -> Vec<Rect> {
    let DrawContext { params, run, monitor } = context;
    let (graph, composed) = diagram.computed(params);
    let mut rects = Vec::new();
    let bounds = Rect::new(0.0, 0.0, frame.width, frame.height);
    scene.rect(bounds, 0.0, Style::fill(Token::Surface));
    let now = run.playhead().now();
    let mut draw_view = |view: usize, area: Rect| match view {
        LANES_VIEW => {
            let report = &monitor.report(run, now);
            let names = Guarantees::config(params).names();
            let trips = trips::followed(params, graph, &Narrator::new(run, report), report);
            let trip = trips::shown(params, &trips, now);
            Lanes { diagram, canvas: Canvas { graph, composed, run }, report, names, trip }
                .draw(scene);
        }
        EDITOR_VIEW => rects = Canvas { graph, composed, run }.draw(area, scene),
        TABLE_VIEW => draw_table(diagram, &composed[0], &monitor.report(run, now), area, scene),
        _ => monitor.draw_view(run, (view - CLUSTER_VIEW, area, frame.zoom), scene),
    };
    if let Some(only) = frame.view {
        draw_view(only, bounds);
        return rects;
    }
    // Without a requested view, four views share the frame in two columns.
    let editor_width = (bounds.w * 0.6).min(bounds.w - TABLE_WIDTH).max(bounds.w / 2.0);
    let (editor_height, table_height) = (bounds.h * 0.6, bounds.h * 0.46);
    let (left, right) = bounds.split_left(editor_width.round());
    let (editor, history) = left.split_top(editor_height.round());
    let (table, cluster) = right.split_top(table_height.round());
    for (index, area) in [
        (EDITOR_VIEW, editor),
        (TABLE_VIEW, table),
        (CLUSTER_VIEW, cluster),
        (HISTORY_VIEW, history),
    ] {
        draw_view(index, area);
    }
    let hairline = Style::stroke(Token::Line, 1.25);
    for area in [history, cluster] {
        scene.line(Point::new(area.x, area.y), Point::new(area.right(), area.y), hairline);
    }
    scene.line(Point::new(cluster.x, 0.0), Point::new(cluster.x, bounds.h), hairline);
    rects
}

/// Returns a table cell for the run: a measured value, or whether the upper bound was kept.
fn measured_cell(
    diagram: &Guarantees,
    composition: &Composition,
    report: &ClusterReport<'_>,
    axis: Axis,
) -> String {
    let word = match axis {
        Axis::Recency => {
            let reads =
                report.operations().iter().filter(|operation| operation.answered_by(report.now));
            let ages = reads.filter_map(|operation| Some(operation.stale?.lag));
            return axis.text(within(ages.fold(Time::ZERO, Time::max)));
        }
        Axis::Availability => match request_counts(report) {
            (_, 0) => "–",
            // Parts per million, rounded down to a hundredth of a percent.
            (answered, ended) => return axis.text((answered * 10_000 / ended * 100) as u32),
        },
        _ if composition.upper_bound[axis] == 0 || diagram.findings.is_none() => "–",
        _ if diagram.bound_violation(axis, report.now).is_some() => "violated",
        _ if !report.has_answered_read() => "–",
        _ => "kept",
    };
    word.to_owned()
}

fn draw_table(
    diagram: &Guarantees,
    composition: &Composition,
    report: &ClusterReport<'_>,
    area: Rect,
    scene: &mut Scene,
) {
    let area = area.inset(if area.w < NARROW_WIDTH { 6.0 } else { 16.0 }, 0.0);
    let columns = COLUMN_STARTS.map(|share| area.x + area.w * share);
    let plain = TextStyle::new(match area.w {
        ..340.0 => 11.0,
        ..NARROW_WIDTH => 12.0,
        _ => 15.0,
    });
    let headers = ["Guarantee", "Weakest service", "Whole chain", "This run"];
    for (x, header) in columns.iter().zip(headers) {
        scene.text(Point::new(*x, area.y + 26.0), header, plain.muted());
    }
    let height = ((area.h - (HEADER_HEIGHT + BOTTOM_MARGIN)) / Axis::ALL.len() as f32).max(1.0);
    for (index, &axis) in Axis::ALL.iter().enumerate() {
        let row = Rect::new(area.x, area.y + HEADER_HEIGHT + height * index as f32, area.w, height);
        let rule = Style::stroke(Token::Line, 1.0);
        scene.line(Point::new(row.x, row.y), Point::new(row.right(), row.y), rule);
        let [name_at, bound_at, composed_at, measured_at] =
            columns.map(|x| Point::new(x, row.center().y));
        let violation = diagram.bound_violation(axis, report.now);
        let measured = measured_cell(diagram, composition, report, axis);
        let (symbol, description) =
            draw_glyph(scene, composed_at.offset(-10.0, 0.0), composition, axis);
        let label = format!(
            "{description}; this run: {}",
            violation.map_or(&measured, |violation| &violation.why)
        );
        scene.add_hit(Hit::pointer_only(ChainTarget::Row(index as u8), label, row).symbol(symbol));
        scene.text_middle(name_at, capitalize(axis.label()), plain.bold());
        scene.text_middle(bound_at, axis.text(composition.upper_bound[axis]), plain);
        scene.text_middle(composed_at, axis.text(composition.vector[axis]), plain);
        scene.text_middle(
            measured_at,
            measured,
            if violation.is_some() { plain.bold() } else { plain },
        );
        if composition.examples[index].is_some() {
            let at = measured_at.offset(-area.w * 0.05, 0.0);
            draw_badge(scene, at);
            let label =
                format!("Open the counterexample: {} is below the upper bound", axis.label());
            let hit_area = Rect::around(at, 12.0, 12.0);
            // Only the first badge of each example takes the keyboard focus.
            let repeated = composition.examples[..index].contains(&composition.examples[index]);
            let hit = if repeated { Hit::pointer_only } else { Hit::new };
            scene.add_hit(hit(ChainTarget::Badge(index as u8), label, hit_area).symbol("below"));
        }
    }
}
