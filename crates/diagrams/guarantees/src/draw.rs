//! Selects the painter of a view, and declares the legend with the glyphs of the guarantees.
//!
//! An *axis* is one kind of guarantee, on which the value 0 promises nothing.

use super::canvas::Canvas;
use super::diagram::Guarantees;
use super::lanes::Lanes;
use super::lattice::Axis;
use super::{ViewId, ages, trips};
use diagram_kit::parts::symbols::{MIDDLE, check_or_cross, symbol};
use figure::{Frame, LEGEND_SAMPLE_SIZE, LegendSymbol};
use i18n::tr;
use scene::{Color, Point, Rect, Scene, Shape, Style};
use store_kit::cluster::shared_view::MESSAGES;
use store_kit::cluster::{DrawContext, Narrator};

/// The legend symbols that this diagram adds to those of a cluster.
pub const SYMBOLS: &[LegendSymbol] = &[
    symbol("part", tr!(const "service"), |scene| scene.rect(BOX, 4.0, CARD)),
    symbol("lifetime", tr!(const "time left until a cached value expires"), |scene| {
        diagram_kit::cast::timer(scene, (MIDDLE, 2.5), 0.7, Color::Yellow);
    }),
    symbol("edit", tr!(const "button that inserts a service"), |scene| {
        super::services::draw_plus(scene, MIDDLE);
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
];

const BOX: Rect =
    Rect { x: 2.0, y: 2.0, w: LEGEND_SAMPLE_SIZE.0 - 4.0, h: LEGEND_SAMPLE_SIZE.1 - 4.0 };
const CARD: Style = Style::stroke(Color::Blue, 1.5).filled(Color::Surface);

/// The effect of composition on one of the stores' guarantees.
#[derive(Clone, Copy)]
pub enum Preservation {
    Preserved,
    Degraded,
    Lost,
}

impl Preservation {
    /// Compares the value that the stores offer with the value that is left.
    pub fn of(offered: u32, remaining: u32, axis: Axis) -> Self {
        match (offered, remaining) {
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
        }
    }

    /// Draws the glyph.
    pub fn draw(self, scene: &mut Scene, at: Point) {
        match self {
            Self::Preserved => check_or_cross(scene, at, true),
            Self::Lost => check_or_cross(scene, at, false),
            Self::Degraded => {
                let yellow = Style::fill(Color::Yellow).outlined(Color::Ink, 1.0);
                scene.mark(at, Shape::TriangleDown, 4.5, yellow);
            }
        }
    }
}

/// Draws the view that `frame` requests.
pub fn draw(
    diagram: &Guarantees,
    context: DrawContext<'_, Guarantees>,
    frame: Frame,
    scene: &mut Scene,
) {
    let DrawContext { params, run, monitor, play } = context;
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
            let picture = Lanes { diagram, canvas, report, trips: &trips, trip };
            picture.draw(&params.texts.vectors, monitor, play, scene);
        }
        ViewId::Ages => {
            let report = &monitor.report(run, now);
            let trips = trips::followed(params, graph, &Narrator::new(run, report), report);
            ages::draw(&canvas, report, &trips, &mut diagram.holdings.borrow_mut(), scene);
        }
        ViewId::Messages => monitor.draw_view(run, (MESSAGES, bounds, frame.zoom), play, scene),
    }
}
