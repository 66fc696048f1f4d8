//! Lays out the views, and draws the table of guarantees with the upper bound, the composed value
//! and the measured value of each axis.
//!
//! An *axis* is one kind of guarantee, on which the value 0 promises nothing. The *upper bound* is
//! the value of the weakest service, and the *composed* value is that of the whole chain. Where the
//! second is lower, a red *badge* opens an example that shows why.

use super::canvas::{self, Canvas};
use super::compose::Composition;
use super::diagram::Guarantees;
use super::lanes::Lanes;
use super::lattice::Axis;
use super::target::ChainTarget;
use super::{ViewId, ages, result, trips};
use diagram_kit::parts::symbols::{MIDDLE, check_or_cross, symbol};
use figure::{Frame, LEGEND_SAMPLE_SIZE, LegendSymbol};
use i18n::tr;
use scene::layout::Span::Share;
use scene::{Color, Hit, Point, Rect, Scene, Shape, Style, TextStyle};
use store_kit::cluster::shared_view::{CLUSTER, MESSAGES};
use store_kit::cluster::{ClusterReport, DrawContext, Narrator};

/// The legend symbols that this diagram adds to those of a cluster.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("part", tr!(const "service"), |scene| scene.rect(BOX, 4.0, canvas::CARD)),
    symbol("lifetime", tr!(const "time left until a cached value expires"), |scene| {
        diagram_kit::cast::timer(scene, (MIDDLE, 2.5), 0.7, Color::Yellow);
    }),
    symbol("edit", tr!(const "button: + inserts a service, − removes one"), |scene| {
        scene.text_middle(MIDDLE, "+", TextStyle::new(13.0).middle().muted());
    }),
    symbol("tool", tr!(const "tool: drag it onto a service"), |scene| {
        scene.rect(BOX, 7.0, canvas::TOOL);
    }),
    symbol(
        "capsule",
        tr!(const "context of a call (token, key, identity); filled during the call"),
        |scene| {
            canvas::draw_capsule(scene, MIDDLE, Color::Cyan, false);
        },
    ),
    symbol("stripped", tr!(const "context without the client's key or identity"), |scene| {
        canvas::draw_capsule(scene, MIDDLE, Color::Red, false);
    }),
    symbol("preserved", tr!(const "guarantee preserved"), |scene| {
        Preservation::Preserved.draw(scene, MIDDLE);
    }),
    symbol("degraded", tr!(const "guarantee weakened"), |scene| {
        Preservation::Degraded.draw(scene, MIDDLE);
    }),
    symbol("forfeited", tr!(const "guarantee lost"), |scene| {
        Preservation::Lost.draw(scene, MIDDLE);
    }),
    symbol("free", tr!(const "guarantee that no store offers"), |scene| {
        Preservation::NotOffered.draw(scene, MIDDLE);
    }),
    symbol("below", tr!(const "weaker than any one service, as a counterexample shows"), |scene| {
        draw_badge(scene, MIDDLE);
    }),
];

const BOX: Rect =
    Rect { x: 2.0, y: 2.0, w: LEGEND_SAMPLE_SIZE.0 - 4.0, h: LEGEND_SAMPLE_SIZE.1 - 4.0 };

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
            Self::NotOffered => scene.mark(at, Shape::Circle, 1.5, Style::fill(Color::Gray)),
            Self::Degraded => {
                let yellow = Style::fill(Color::Yellow).outlined(Color::Ink, 1.0);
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
    let (name, offered, remaining) = (axis.label(), axis.text(offered), axis.text(remaining));
    let status = match state {
        Preservation::Preserved => tr!("{name} preserved"),
        Preservation::Degraded => tr!("{name} weakened"),
        Preservation::Lost => tr!("{name} lost"),
        Preservation::NotOffered => tr!("{name} not offered"),
    };
    (state.symbol(), tr!("{status}: {offered} at the stores, {remaining} at the clients"))
}

fn draw_badge(scene: &mut Scene, at: Point) {
    scene.circle(at, 7.5, Style::fill(Color::Red));
    scene.text_middle(at, "!", TextStyle::new(12.0).bold().middle().color(Color::Surface));
}

/// Draws the view that `frame` requests. Returns the rectangles of the tools and the services.
pub fn draw(
    diagram: &Guarantees,
    context: DrawContext<'_, Guarantees>,
    frame: Frame,
    scene: &mut Scene,
) -> Vec<Rect> {
    let DrawContext { params, run, monitor } = context;
    let (graph, composed) = diagram.computed(params);
    let bounds = Rect::new(0.0, 0.0, frame.width, frame.height);
    scene.rect(bounds, 0.0, Style::fill(Color::Surface));
    let now = run.playhead().now();
    let canvas = Canvas { graph, composed, run };
    match ViewId::of(frame) {
        ViewId::Lanes => {
            let report = &monitor.report(run, now);
            let trips = trips::followed(params, graph, &Narrator::new(run, report), report);
            let trip = trips::shown(params, &trips, now);
            Lanes { diagram, canvas, report, trips: &trips, trip }.draw(monitor, scene);
        }
        ViewId::Ages => {
            let report = &monitor.report(run, now);
            let trips = trips::followed(params, graph, &Narrator::new(run, report), report);
            ages::draw(&canvas, report, &trips, &mut diagram.holdings.borrow_mut(), scene);
        }
        ViewId::Editor => return canvas.draw(bounds, scene),
        ViewId::Table => {
            draw_table(diagram, &composed[0], &monitor.report(run, now), bounds, scene);
        }
        ViewId::Cluster => monitor.draw_view(run, (CLUSTER, bounds, frame.zoom), scene),
        ViewId::Messages => monitor.draw_view(run, (MESSAGES, bounds, frame.zoom), scene),
    }
    Vec::new()
}

fn draw_table(
    diagram: &Guarantees,
    composition: &Composition,
    report: &ClusterReport<'_>,
    area: Rect,
    scene: &mut Scene,
) {
    let area = area.inset(if area.is_narrow() { 6.0 } else { 16.0 }, 0.0);
    let cells = |row: Rect| row.columns([Share(1.0), Share(1.0), Share(1.15), Share(1.1)], 2.0);
    let plain = TextStyle::new(if area.is_narrow() { 11.0 } else { 15.0 });
    let headers = [tr!("Guarantee"), tr!("Weakest service"), tr!("Whole chain"), tr!("This run")];
    for (cell, header) in cells(Rect { h: HEADER_HEIGHT, ..area }).into_iter().zip(headers) {
        scene.fit_text(cell, &[header], plain.muted());
    }
    let height = ((area.h - (HEADER_HEIGHT + BOTTOM_MARGIN)) / Axis::ALL.len() as f32).max(1.0);
    for (index, &axis) in Axis::ALL.iter().enumerate() {
        let row = Rect::new(area.x, area.y + HEADER_HEIGHT + height * index as f32, area.w, height);
        let rule = Style::stroke(Color::Line, 1.0);
        scene.line(Point::new(row.x, row.y), Point::new(row.right(), row.y), rule);
        let [name, bound, composed, run] = cells(row);
        let violation = diagram.bound_violation(axis, report.now);
        let measured = result::measure(diagram, composition, report, axis);
        let (glyph, value) = composed.split_left(14.0);
        let (symbol, description) = draw_glyph(scene, glyph.center(), composition, axis);
        let label = tr!(
            "{description}; this run: {result}",
            result = violation.map_or(&measured.text, |violation| &violation.why)
        );
        scene.add_hit(Hit::pointer_only(ChainTarget::Row(index as u8), label, row).symbol(symbol));
        scene.fit_text(name, &[axis.title()], plain.bold());
        scene.fit_text(bound, &[&axis.text(composition.upper_bound[axis])], plain);
        scene.fit_text(value, &[&axis.text(composition.vector[axis])], plain);
        let style = if measured.violated { plain.bold().color(Color::Red) } else { plain };
        scene.fit_text(run, &[&measured.text, &measured.brief], style);
        if composition.examples[index].is_some() {
            let at = Point::new(composed.right() - 9.0, row.center().y);
            draw_badge(scene, at);
            let label = tr!(
                "Open the counterexample: {name} is below the upper bound",
                name = axis.label()
            );
            let hit_area = Rect::around(at, 12.0, 12.0);
            // Only the first badge of each example takes the keyboard focus.
            let repeated = composition.examples[..index].contains(&composition.examples[index]);
            let hit = if repeated { Hit::pointer_only } else { Hit::new };
            scene.add_hit(hit(ChainTarget::Badge(index as u8), label, hit_area).symbol("below"));
        }
    }
}
