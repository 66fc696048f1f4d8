//! The panes of the main picture: the services in a row, and the guarantees that change on the way through them.
//!
//! The stores are on the left and the clients on the right. Below the services, each guarantee that
//! changes has a *lane*, which is divided into *bands*: wide while the guarantee is intact, narrower
//! once it is weakened, and absent once it is lost. A band ends below the service that changes its
//! guarantee. A guarantee that the stores do not offer has an empty lane. The guarantees that the chain
//! keeps share one last lane.

use super::canvas::Canvas;
use super::diagram::Guarantees;
use super::draw::Preservation;
use super::lattice::Axis;
use super::layout::Layout;
use super::notation::NamedVector;
use super::result;
use super::summary;
use super::target::ChainTarget;
use super::traffic::draw_flights;
use super::trips::Trip;
use diagram_kit::parts::text::attributes;
use figure::Pane;
use figure::panes::{Place, SUMMARY};
use i18n::tr;
use scene::metrics::text_width;
use scene::{Color, Hit, Playback, Point, Rect, Scene, Style, TextStyle};
use store_kit::cluster::{ClusterMonitor, ClusterReport};

/// The guarantees from top to bottom, starting with those that a stale read violates.
const AXES: [Axis; 7] = {
    use Axis::{Auth, Availability, Idempotence, Order, Recency, Scope, Visibility};
    [Order, Recency, Scope, Availability, Idempotence, Auth, Visibility]
};

const SMALL: TextStyle = TextStyle::new(13.0);
/// The largest height of a lane, with the gap to the next.
const LANE_HEIGHT_MAX: f32 = 42.0;
/// The room for the glyph before a label.
const GLYPH_WIDTH: f32 = 24.0;

const STAGE: Pane = Pane::new("stage", tr!(const "Services"), (280.0, 140.0))
    .about(tr!(const "Requests pass from the clients through a chain of services to a store."));

/// The panes, in the order of their places.
pub const PANES: &[Pane] = &[
    STAGE,
    Pane {
        place: Place::Below,
        ..Pane::new("lanes", tr!(const "Guarantees"), (280.0, 130.0)).about(
            tr!(const "Each weakened guarantee has a lane, which narrows or ends at a service."),
        )
    },
    Pane {
        is_default: false,
        controls: &["cache", "store"],
        moves: false,
        ..Pane::new(SUMMARY, tr!(const "Summary"), (330.0, 290.0)).about(tr!(
            const "Each service has a column of guarantees. The last column is their meet: the weakest in each row."
        ))
    },
];

/// The data from which the main picture is drawn.
pub struct Lanes<'a> {
    pub diagram: &'a Guarantees,
    pub canvas: Canvas<'a>,
    pub report: &'a ClusterReport<'a>,
    /// The trips of the whole episode.
    pub trips: &'a [Trip<'a>],
    /// The request that the picture follows.
    pub trip: Option<&'a Trip<'a>>,
}

/// The guarantees, arranged in lanes.
struct Rows {
    area: Rect,
    /// The guarantees that the stores lack, that a service changes, or that the run has violated.
    changed: Vec<(Axis, Option<String>)>,
    kept: Vec<Axis>,
}

impl Rows {
    fn row(&self, index: usize) -> Rect {
        let count = self.changed.len() + usize::from(!self.kept.is_empty());
        let h = (self.area.h / count.max(1) as f32).min(LANE_HEIGHT_MAX);
        Rect { y: self.area.y + h * index as f32, h, ..self.area }
    }

    /// Joins each service to the last band that it ends.
    fn draw_joints(&self, layout: &Layout, scene: &mut Scene) {
        for (before, stage) in layout.stages.iter().zip(&layout.stages[1..]) {
            let changed =
                self.changed.iter().rposition(|(it, _)| before.vector[*it] != stage.vector[*it]);
            if let Some((index, service)) = changed.zip(stage.services.last()) {
                let (place, row) = (layout.place(*service), self.row(index));
                // On a phone, the line would cross the labels of the lanes above.
                let end = if layout.is_narrow { self.area.y } else { row.center().y };
                let [from, to] =
                    [place.label.bottom() + 2.0, end].map(|y| Point::new(place.center.x, y));
                scene.line(from, to, Style::stroke(Color::Gray, 1.0).dashed().alpha(150));
            }
        }
    }
}

impl Lanes<'_> {
    /// Draws the chosen panes.
    pub fn draw(
        &self,
        vectors: &[NamedVector],
        monitor: &ClusterMonitor,
        play: Playback<'_>,
        scene: &mut Scene,
    ) {
        let mut staged = None;
        scene.draw_panes(&mut |pane, scene| {
            if pane.id == STAGE.id {
                let layout = staged.insert(Layout::new(self, scene));
                let flights = self.flights(layout);
                self.add_trip_hit(layout, scene);
                self.draw_services(layout, &flights, scene);
                self.draw_clients(layout, play.beat, scene);
                self.draw_replicas(layout, monitor, play, scene);
                draw_flights(&flights, play.beat, scene);
            } else if pane.id == SUMMARY {
                summary::draw(self, vectors, scene);
            } else if let Some(layout) = &staged {
                let rows = self.rows(layout, pane.area);
                rows.draw_joints(layout, scene);
                self.draw_lanes(layout, &rows, scene);
            } else {
                // Without the stage, a heading names the service at which a band ends.
                let (layout, (header, area)) =
                    (Layout::new(self, scene), pane.area.split_top(16.0));
                for (index, stage) in layout.stages.iter().enumerate() {
                    let names = stage
                        .services
                        .first()
                        .map(|it| self.canvas.graph.box_label(*it, stage.merged.len() + 1));
                    let room = Rect { y: header.y, h: header.h, ..layout.column(index) };
                    scene.fit_text(room, &[&names.unwrap_or_default()], SMALL.bold().middle());
                }
                self.draw_lanes(&layout, &self.rows(&layout, area), scene);
            }
        });
    }

    fn rows(&self, layout: &Layout, area: Rect) -> Rows {
        let whole = &self.canvas.composed[0];
        let mut rows = Rows { area, changed: Vec::new(), kept: Vec::new() };
        for axis in AXES.into_iter().filter(|it| whole.is_compared(*it)) {
            let shortfall = result::shortfall(self.diagram, whole, self.report, axis);
            let is_changed = layout.stages.iter().any(|it| it.vector[axis] != whole.offered[axis]);
            if !whole.offers(axis) || is_changed || shortfall.is_some() {
                rows.changed.push((axis, shortfall));
            } else {
                rows.kept.push(axis);
            }
        }
        rows
    }

    fn draw_lanes(&self, layout: &Layout, rows: &Rows, scene: &mut Scene) {
        for (index, (axis, shortfall)) in rows.changed.iter().enumerate() {
            let lane = name_lane(layout, axis.title(), rows.row(index), scene);
            self.draw_lane(layout, (*axis, shortfall.as_deref()), lane, scene);
        }
        if rows.kept.is_empty() {
            return;
        }
        let names = attributes(&rows.kept.iter().map(|it| it.label()).collect::<Vec<_>>());
        let (title, row) = (tr!("guarantees" => "Kept"), rows.row(rows.changed.len()));
        let named = tr!("{label}: {value}", label = title, value = names);
        let text = if layout.is_narrow { &named } else { &names };
        // A long list takes the room of the lanes that it replaces.
        let room = layout.right - layout.services.x - 2.0 * GLYPH_WIDTH;
        let height = layout.text.font.wrapped_height(text, room) + 10.0;
        let row = Rect { h: row.h.max(height).min(rows.area.bottom() - row.y), ..row };
        let lane = name_lane(layout, title, row, scene);
        let band = draw_band(lane, Preservation::Preserved, true, scene);
        Preservation::Preserved
            .draw(scene, Point::new(band.x + GLYPH_WIDTH / 2.0, band.center().y));
        scene.fit_text(band.split_left(GLYPH_WIDTH).1, &[text], layout.text);
        scene.add_hit(Hit::pointer_only(ChainTarget::Kept, named, lane).symbol("preserved"));
    }

    /// Draws a guarantee's lane, and a violation in the run that its bands do not predict.
    fn draw_lane(
        &self,
        layout: &Layout,
        (axis, shortfall): (Axis, Option<&str>),
        lane: Rect,
        scene: &mut Scene,
    ) {
        let whole = &self.canvas.composed[0];
        if !whole.offers(axis) {
            return draw_empty_lane(layout, axis, lane, scene);
        }
        let state = Preservation::of(whole.offered[axis], whole.vector[axis], axis);
        let is_kept = matches!(state, Preservation::Preserved);
        // The services' availability does not cover the faults of the network.
        let note = shortfall.filter(|_| is_kept || axis == Axis::Availability && !layout.is_narrow);
        let Some(brief) = note else {
            return self.draw_bands(layout, axis, (lane, lane.right()), scene);
        };
        // In the dark theme, red is illegible on a weakened band.
        let style = SMALL.bold().color(if is_kept { Color::Red } else { Color::Ink });
        let width = text_width(brief, style.font) + 2.0;
        let room = Rect { x: lane.right() - width - 18.0, w: width, ..lane };
        self.draw_bands(layout, axis, (lane, room.x), scene);
        scene.fit_text(room, &[brief], style.end());
    }

    /// Draws a lane, with labels that end before `label_end`. Consecutive stages with the same
    /// value share one band.
    fn draw_bands(
        &self,
        layout: &Layout,
        axis: Axis,
        (lane, label_end): (Rect, f32),
        scene: &mut Scene,
    ) {
        let (offered, name) = (self.canvas.composed[0].offered[axis], axis.title());
        let (mut next_stage, mut previous_value) = (0, offered);
        for group in layout.stages.chunk_by(|a, b| a.vector[axis] == b.vector[axis]) {
            let (is_first, value) = (next_stage == 0, group[0].vector[axis]);
            let x = if is_first { lane.x } else { layout.column(next_stage).center().x };
            next_stage += group.len();
            let is_last = next_stage == layout.stages.len();
            let end = if is_last { lane.right() } else { layout.column(next_stage).center().x };
            let rect = Rect { x, w: (end - x).max(0.0), ..lane };
            let state = Preservation::of(offered, value, axis);
            let (phrase, short) = match state {
                Preservation::Lost => {
                    (group[0].describe(axis).0, tr!("guarantee" => "lost").into())
                }
                _ => group[0].describe(axis),
            };
            let change = match state {
                _ if value > previous_value => tr!("Improved: {phrase}"),
                Preservation::Lost => tr!("Lost: {phrase}"),
                Preservation::Degraded => tr!("Weakened: {phrase}"),
                _ => phrase.clone(),
            };
            previous_value = value;
            let tooltip = tr!("guarantee and its state" => "{name}. {change}.");
            // The glyph and the position of a band show how and where its guarantee changes.
            let needs_phrase = value > 0 || group[0].has_example(axis);
            let mut texts =
                vec![if needs_phrase { &phrase } else { &short }.clone(), short.clone()];
            if is_first && layout.is_narrow {
                let named = |value: &str| tr!("{label}: {value}", label = name);
                texts = vec![named(&texts[0]), named(&short), name.to_owned()];
            }
            let band = draw_band(rect, state, is_last, scene);
            let band = Rect { w: band.w.min(label_end - x).max(0.0), ..band };
            label_band(band, state, &texts, layout.text, scene);
            // The last band takes the keyboard focus if the lane's menu has a counterexample.
            let focusable = is_last && self.canvas.composed[0].examples[axis as usize].is_some();
            let hit = Hit { focusable, ..Hit::new(ChainTarget::Row(axis as u8), tooltip, rect) };
            scene.add_hit(hit.symbol(state.symbol()));
        }
    }
}

/// Draws the lane of a guarantee that the stores do not offer.
fn draw_empty_lane(layout: &Layout, axis: Axis, lane: Rect, scene: &mut Scene) {
    let value = tr!("never promised");
    let named = tr!("{label}: {value}", label = axis.title());
    scene.rect(lane, 0.0, Style::stroke(Color::Gray, 1.0).dashed());
    let text = if layout.is_narrow { &named } else { value };
    scene.fit_text(lane.split_left(GLYPH_WIDTH).1, &[text], layout.text.muted());
    scene.add_hit(Hit::pointer_only(ChainTarget::Row(axis as u8), named, lane));
}

/// Writes the name of a lane to its left, unless the picture is narrow. Returns the lane's area.
fn name_lane(layout: &Layout, name: &str, row: Rect, scene: &mut Scene) -> Rect {
    let (room, lane) = row.inset(0.0, row.h * 0.07).split_left(layout.services.x - row.x);
    if !layout.is_narrow {
        scene.fit_text(room, &[name], layout.text.bold());
    }
    lane
}

/// Labels a band with its glyph and the longest wording that fits. A short band has only one of
/// the two.
fn label_band(
    band: Rect,
    state: Preservation,
    texts: &[String],
    style: TextStyle,
    scene: &mut Scene,
) {
    let style = if let Preservation::Lost = state { style.color(Color::Red) } else { style };
    let spare = band.w - text_width(&texts[texts.len() - 1], style.font);
    let indent = if spare > GLYPH_WIDTH { GLYPH_WIDTH } else { 4.0 };
    if spare > indent {
        scene.fit_text(
            band.split_left(indent).1,
            &texts.iter().map(String::as_str).collect::<Vec<_>>(),
            style,
        );
    }
    if spare > GLYPH_WIDTH || spare <= indent {
        state.draw(scene, Point::new(band.x + GLYPH_WIDTH / 2.0, band.center().y));
    }
}

/// Draws a band, and returns the room for its label. The last band ends in a point, towards the
/// clients.
fn draw_band(rect: Rect, state: Preservation, is_last: bool, scene: &mut Scene) -> Rect {
    let (rect, tint, outline) = match state {
        Preservation::Lost => return rect,
        Preservation::Degraded => {
            let narrowed = rect.centered(rect.w, (rect.h * 0.8).max(18.0));
            (narrowed, Style::fill(Color::Yellow).alpha(110), Color::Muted)
        }
        Preservation::Preserved => (rect, Style::fill(Color::Green).alpha(70), Color::Green),
    };
    let shoulder = rect.right() - if is_last { (rect.h * 0.35).min(rect.w).min(12.0) } else { 0.0 };
    let corners = [
        (rect.x, rect.y),
        (shoulder, rect.y),
        (rect.right(), rect.center().y),
        (shoulder, rect.bottom()),
        (rect.x, rect.bottom()),
    ];
    for style in [Style::fill(Color::Surface), tint, Style::stroke(outline, 1.5)] {
        scene.path().polyline(corners.map(|(x, y)| Point::new(x, y))).close().draw(style);
    }
    rect.centered(rect.w, (rect.h - 4.0).max(14.0)).split_left((shoulder - rect.x - 2.0).max(0.0)).0
}
