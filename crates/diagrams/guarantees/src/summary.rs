//! The summary: a column for each service's vector, and a last column for their meet. The services
//! are those of the run, unless the link has an author's own vectors.

use super::draw::Preservation;
use super::lanes::Lanes;
use super::lattice::{Axis, FRESH, Vector};
use super::notation::{self, NamedVector};
use super::result;
use super::target::ChainTarget;
use diagram_kit::parts::text::attributes;
use diagram_kit::summary::{self, draw_arrow, draw_label, draw_wordings};
use figure::panes::Label;
use i18n::{tr, translate};
use scene::metrics::text_width;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Style, TextStyle};
use std::ops::Range;
use store_kit::cluster::draw_fault_note;

/// The labels that an author can rename. The first ones name the rows, in the order of [`Axis::ALL`].
pub const LABELS: &[Label] = &[
    Label { id: "scope", text: tr!(const "Scope") },
    Label { id: "order", text: tr!(const "Order") },
    Label { id: "visibility", text: tr!(const "Visibility") },
    Label { id: "recency", text: tr!(const "Recency") },
    Label { id: "idempotence", text: tr!(const "Idempotence") },
    Label { id: "authentication", text: tr!(const "Authentication") },
    Label { id: "availability", text: tr!(const "Availability") },
    SERVICES[0],
    SERVICES[1],
    SERVICES[2],
    MEET,
    RULE,
    MEASURED,
];

const SERVICES: [Label; 3] = [
    Label { id: "first-service", text: tr!(const "the first service's name") },
    Label { id: "second-service", text: tr!(const "the second service's name") },
    Label { id: "third-service", text: tr!(const "the third service's name") },
];
const MEET: Label = Label { id: "meet", text: tr!(const "At best") };
const RULE: Label = Label {
    id: "meet-rule",
    text: tr!(const "Services are rated alone. A formula, the meet, takes each row's weakest. Staleness and downtime add."),
};
const MEASURED: Label =
    Label { id: "measured", text: tr!(const "Worst result in a simulated run") };

/// The smallest width of a column with its gap. The services that have no room share the last one.
const COLUMN_WIDTH_MIN: f32 = 80.0;
/// The smallest width at which the rows' names are beside the columns, and not above each row.
const WIDE: f32 = 500.0;
const NOTE: TextStyle = TextStyle::new(13.0).middle().muted();

/// The services from left to right.
struct Table<'a> {
    /// Each service's name, with true if an arrow leads to it from the service before.
    services: Vec<(String, bool)>,
    axes: Vec<Axis>,
    /// Returns the value that a range of services leaves, and its state if any service offers it.
    cell: &'a dyn Fn(Range<usize>, Axis) -> (String, Option<Preservation>),
}

/// Draws the summary into the present pane.
pub fn draw(picture: &Lanes<'_>, vectors: &[NamedVector], scene: &mut Scene) {
    let (mut area, report) = (summary::area(scene), picture.report);
    if !vectors.is_empty() {
        let name = |(letter, it): (char, &NamedVector)| {
            (if it.name.is_empty() { tr!("Service {letter}") } else { it.name.clone() }, true)
        };
        let (services, axes) = (('A'..).zip(vectors).map(name).collect(), Axis::ALL[..6].to_vec());
        let cell = &|range, axis| own_cell(vectors, range, axis);
        return Table { services, axes, cell }.draw(area, scene);
    }
    let (graph, whole) = (picture.canvas.graph, &picture.canvas.composed[0]);
    if !MEASURED.is_hidden(scene) {
        let failures = result::shortfall(picture.diagram, whole, report, Axis::Availability);
        let value = [&*result::staleness_text(report), &failures.unwrap_or_default()];
        let line =
            tr!("{label}: {value}", label = MEASURED.shown(scene), value = attributes(&value));
        area = draw_footnote(&line, draw_fault_note(report, area, scene), scene);
    }
    let own = Vec::from_iter(graph.standalone.iter().rev().map(|it| it.1));
    let name = |it| (graph.box_label(it, 1), graph.service(it).calls.contains(&(it + 1)));
    let services = (0..own.len() as u8).rev().map(name).collect();
    // Parallel services raise the availability above their meet, so that row would be wrong.
    let is_bounded = |axis| own.iter().all(|it| it[axis] >= whole.upper_bound[axis]);
    let axes = Axis::ALL.into_iter().filter(|it| whole.offers(*it) && is_bounded(*it)).collect();
    let meet = |top, range: Range<usize>| own[range].iter().copied().fold(top, Vector::meet);
    let cell = &|range: Range<usize>, axis: Axis| {
        let level = match axis {
            Axis::Recency if range.len() == own.len() => graph.recency(0),
            Axis::Recency | Axis::Availability => meet(Vector::TOP, range)[axis],
            // A gateway passes on no more than the stores offer.
            _ => meet(whole.offered, range)[axis],
        };
        let text = match (axis, level) {
            (Axis::Idempotence | Axis::Auth, 1) => tr!("yes").to_owned(),
            (Axis::Recency, 1..) if level < FRESH && area.w < WIDE => {
                format!("≤ {}", axis.text(level))
            }
            (Axis::Recency, 1..) if level < FRESH => {
                tr!("≤\u{a0}{age} stale", age = axis.text(level))
            }
            _ => axis.text(level),
        };
        (text, Some(Preservation::of(whole.offered[axis], level, axis)))
    };
    Table { services, axes, cell }.draw(area, scene);
}

/// Compares the meet of some of an author's vectors with the best value of its row.
fn own_cell(
    all: &[NamedVector],
    range: Range<usize>,
    axis: Axis,
) -> (String, Option<Preservation>) {
    let best = all.iter().fold(0, |best, it| axis.join(best, it.values[axis as usize].level));
    let value = notation::meet(&all[range], axis);
    let state = match Preservation::of(best, value.level, axis) {
        // The narrowest scope still has one object.
        Preservation::Lost if axis == Axis::Scope => Preservation::Degraded,
        state => state,
    };
    (value.text, (best > 0).then_some(state))
}

/// Draws a text at the bottom of `area`, and returns the rest.
fn draw_footnote(text: &str, area: Rect, scene: &mut Scene) -> Rect {
    let lines_max = if area.h < 300.0 { 2.0 } else { 3.0 };
    let height = NOTE.font.wrapped_height(text, area.w).min(lines_max * NOTE.font.line_height());
    let (rest, room) = area.split_top(area.h - height - if text.is_empty() { 0.0 } else { 6.0 });
    scene.fit_text(room, &[text], NOTE);
    rest
}

impl Table<'_> {
    fn draw(mut self, area: Rect, scene: &mut Scene) {
        self.axes.retain(|it| !LABELS[*it as usize].is_hidden(scene));
        let (area, style) =
            (draw_footnote(&RULE.shown(scene), area, scene), scene.typography().label);
        let (is_wide, count) = (area.w >= WIDE, self.services.len());
        let (gap, padding, margin) = if is_wide { (20.0, 7.0, 7.6) } else { (12.0, 2.0, 0.0) };
        let (names, grid) = area.split_left(margin * style.font.size);
        let last = count.min(((grid.w / COLUMN_WIDTH_MIN) as usize).max(2) - 1);
        if last < count {
            self.services[last - 1].0 = tr!("{count} more", count = count + 1 - last);
        }
        self.services.splice(last.., [(translate(MEET.text).to_owned(), false)]);
        let place = |index| grid.column(index, last + 1, gap);
        let label = |index| if index == last { Some(&MEET) } else { SERVICES.get(index) };
        let height = |index: usize| {
            let name = label(index).and_then(|it| it.renamed(scene));
            style.bold().font.wrapped_height(name.unwrap_or(&self.services[index].0), place(0).w)
        };
        let heading = (0..=last).map(height).fold(0.0, f32::max).min(area.h / 5.0);
        let (heading, body) = area.inset(0.0, padding).split_top(heading);
        let name_height = if is_wide { 0.0 } else { style.font.size + 2.0 };
        let row = |it| body.split_top(padding).1.row(it, self.axes.len(), padding / 2.0 + 2.0);
        for (index, &axis) in self.axes.iter().enumerate() {
            let above = Rect { w: place(last).x - area.x, h: name_height, ..row(index) };
            let room = if is_wide { Rect { w: names.w - 6.0, ..row(index) } } else { above };
            draw_label(scene, room, (&LABELS[axis as usize], &[]), style.anchor(Anchor::Start));
            scene.add_hit(Hit::pointer_only(
                ChainTarget::Row(axis as u8),
                axis.title(),
                row(index),
            ));
        }
        for (index, (name, is_called)) in self.services.iter().enumerate() {
            let (frame, is_meet) = (place(index), index == last);
            let room = Rect { y: heading.y, h: heading.h, ..frame };
            match label(index) {
                Some(label) => draw_wordings(scene, room, (label, &[name]), style.bold()),
                None => scene.fit_text(room, &[name], style.bold()),
            };
            let joint =
                Point::new(frame.x - gap / 2.0, if is_wide { frame } else { room }.center().y);
            if is_meet {
                scene.text_middle(joint, "=", style.bold());
                scene.rect(frame, 8.0, Style::stroke(Color::Ink, 1.5));
            } else if is_wide {
                scene.rect(frame, 8.0, Style::stroke(Color::Line, 1.5));
            }
            if index > 0 && *is_called {
                draw_arrow(scene, joint.offset(-7.0, 0.0), joint.offset(7.0, 0.0));
            }
            let range =
                if is_meet { 0 } else { index }..if index + 1 < last { index + 1 } else { count };
            let Rect { x, w, .. } =
                frame.inset(if is_wide || is_meet { padding } else { 0.0 }, 0.0);
            for (number, &axis) in self.axes.iter().enumerate() {
                let rect = Rect { x, w, ..row(number).split_top(name_height).1 };
                draw_cell((self.cell)(range.clone(), axis), rect, is_meet, scene);
            }
        }
    }
}

fn draw_cell(
    (text, state): (String, Option<Preservation>),
    rect: Rect,
    is_bold: bool,
    scene: &mut Scene,
) {
    let fill = match state {
        Some(Preservation::Preserved) => Style::fill(Color::Green).alpha(44),
        Some(Preservation::Degraded) => Style::fill(Color::Yellow).alpha(80),
        Some(Preservation::Lost) => Style::fill(Color::Red).alpha(48),
        None => Style::fill(Color::Gray).alpha(36),
    };
    scene.rect(rect, 6.0, fill);
    let style = if is_bold { scene.typography().label.bold() } else { scene.typography().label };
    let fits = text_width(&text, style.font) < rect.w;
    scene.fit_text(rect, &[&text], if fits { style } else { NOTE.color(Color::Ink) });
}
