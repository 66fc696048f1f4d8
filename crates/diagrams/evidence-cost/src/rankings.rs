//! Draws the two comparisons that have one row for each entry: the settings of real systems, and
//! the lowest cost of each kind of evidence.

use super::costs::{self, Costs, dollars};
use super::params::{EvidenceKind, Params};
use super::target::CostTarget;
use super::trade_off::draw_selected;
use diagram_kit::bars::label_style;
use diagram_kit::parts::label::{extent, try_fit};
use diagram_kit::state_diagram::draw_arrow;
use i18n::{tr, translate};
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, number};

/// The number of seconds in a day.
const DAY: f64 = 86_400.0;
/// The range of the logarithmic axis, in seconds.
const LIFETIMES: (f64, f64) = (0.1, 365.0 * DAY);
/// The ticks of that axis, each with the keys of its wordings.
const TICKS: [(f64, [&str; 2]); 5] = [
    (1.0, [tr!(const "1 second"), tr!(const "1 s")]),
    (60.0, [tr!(const "1 minute"), tr!(const "1 min")]),
    (3_600.0, [tr!(const "1 hour"), tr!(const "1 h")]),
    (DAY, [tr!(const "1 day"), tr!(const "1 day")]),
    (365.0 * DAY, [tr!(const "1 year"), tr!(const "1 year")]),
];

/// The documented setting of a real system.
struct RealSystem {
    /// The name in its target.
    id: &'static str,
    /// The key of the name in its row.
    name: &'static str,
    /// The lifetime in seconds.
    lifetime: f64,
    /// The key of its description, with the source.
    description: &'static str,
}

const LEASES: [RealSystem; 3] = [
    RealSystem {
        id: "etcd",
        name: tr!(const "etcd"),
        lifetime: 1.0,
        description: tr!(
            const "etcd: election timeout of 1 s, a heartbeat and its reply every 100 ms for each \
                   follower (defaults of etcd 3.5, 2021)"
        ),
    },
    RealSystem {
        id: "Spanner, Chubby",
        name: tr!(const "Spanner"),
        lifetime: 10.0,
        description: tr!(
            const "Spanner: a leader's lease of 10 s (Corbett et al. 2012, sec. 2.1). Chubby: a \
                   client's session lease of 12 s (Burrows 2006, sec. 2.8)"
        ),
    },
    RealSystem {
        id: "Kubernetes",
        name: tr!(const "Kubernetes"),
        lifetime: 15.0,
        description: tr!(
            const "Kubernetes: a leader's lease of 15 s, renewed every 2 s with a reply (defaults \
                   of Kubernetes 1.30, 2024)"
        ),
    },
];

const CERTIFICATES: [RealSystem; 3] = [
    RealSystem {
        id: "Let's Encrypt, short-lived",
        name: tr!(const "Let's Encrypt, short"),
        lifetime: 6.0 * DAY,
        description: tr!(
            const "Let's Encrypt, short-lived: certificate of 6 days (2025)"
        ),
    },
    RealSystem {
        id: "Let's Encrypt",
        name: tr!(const "Let's Encrypt in 2026"),
        lifetime: 90.0 * DAY,
        description: tr!(
            const "Let's Encrypt: certificate of 90 days, the default in 2026; 64 days from 10 \
                   February 2027"
        ),
    },
    RealSystem {
        id: "TLS, at most",
        name: tr!(const "Maximum in 2026"),
        lifetime: 200.0 * DAY,
        description: tr!(
            const "TLS, at most: certificate of 200 days, from 15 March 2026; 100 days from 15 \
                   March 2027 (CA/B Forum, ballot SC-081v3)"
        ),
    },
];

/// Draws the mark of a real system's lifetime.
pub fn draw_real_system_mark(scene: &mut Scene, at: Point) {
    scene.circle(at, 6.0, Style::fill(Color::Ink));
}

/// Divides a row into the columns for the name and for the axis.
fn sides(row: Rect) -> [Rect; 2] {
    let (names, margin) = if row.is_narrow() { (128.0, 14.0) } else { (row.w * 0.23, 66.0) };
    let [name, axis, _] = row.columns([Fixed(names), Share(1.0), Fixed(margin)], 0.0);
    [name, axis]
}

/// Returns the position of a lifetime in the middle of a row.
fn position(row: Rect, lifetime: f64) -> Point {
    let ([_, axis], (low, high)) = (sides(row), LIFETIMES);
    let share = libm::log(lifetime.max(low).min(high) / low) / libm::log(high / low);
    Point::new(axis.x + axis.w * share as f32, axis.center().y)
}

/// Draws the lifetimes of real systems on one axis, in two groups. The first includes the
/// simulation.
pub fn draw_systems(params: &Params, costs: &Costs, area: Rect, scene: &mut Scene) {
    let (text, margin) = (label_style(scene), if area.is_narrow() { 8.0 } else { 18.0 });
    let area = area.inset(margin, 8.0);
    let [leases, certificates, axis] =
        area.rows([Share(5.0), Share(4.0), Fixed(64.0)], area.h * 0.02);
    let groups = [
        (leases, 5, &LEASES, tr!("Leases and heartbeats")),
        (certificates, 4, &CERTIFICATES, tr!("Website certificates")),
    ];
    for (group, rows, systems, title) in groups {
        let heading = group.row(0, rows, 0.0).centered(group.w, text.font.line_height() + 6.0);
        scene.rect(heading, 4.0, Style::fill(Color::Gray).alpha(26));
        scene.fit_text(heading.inset(6.0, 3.0), &[title], text.bold());
        for (lifetime, _) in TICKS {
            let x = position(group, lifetime).x;
            let grid = Style::stroke(Color::Line, 1.0);
            scene.line(
                Point::new(x, heading.bottom()),
                Point::new(x, group.bottom() + area.h * 0.02),
                grid,
            );
        }
        for (index, system) in systems.iter().enumerate() {
            let row = group.row(index + 1, rows, 0.0);
            let at = draw_row(scene, row, translate(system.name), system.lifetime);
            draw_real_system_mark(scene, at);
            let label = translate(system.description);
            scene.add_hit(
                Hit::new(CostTarget::RealSystem(system.id), label, row).symbol("elsewhere"),
            );
        }
    }
    let (cost, own) = (costs.selected(params), leases.row(4, 5, 0.0));
    let at = draw_row(scene, own, tr!("This simulation"), cost.lifetime.as_s_f64());
    draw_selected(scene, at, 7.0);
    let target = CostTarget::Cost(cost.kind.id(), cost.lifetime.as_us() / 1_000);
    scene.add_hit(Hit::new(target, cost.description(), own).symbol("yours"));
    draw_axis(scene, axis);
}

/// Draws a row's name and its lifetime in seconds, and returns the position for its mark.
fn draw_row(scene: &mut Scene, row: Rect, name: &str, lifetime: f64) -> Point {
    let (text, [names, axis], at) = (label_style(scene), sides(row), position(row, lifetime));
    scene.fit_text(Rect { x: names.x + 6.0, w: names.w - 6.0, ..names }, &[name], text);
    scene.line(Point::new(axis.x, at.y), at, Style::stroke(Color::Muted, 1.25).dotted());
    let duration = match lifetime {
        ..DAY => number::duration((lifetime * 1e6) as u64),
        _ => tr!("{count} day" | "{count} days" % libm::round(lifetime / DAY) as u64),
    };
    let is_left = row.is_narrow() && lifetime >= DAY;
    let (dx, style) = if is_left { (-11.0, text.bold().end()) } else { (12.0, text.bold()) };
    let backdrop = extent(at.offset(dx, 0.0), &duration, style).inset(-4.0, -2.0);
    scene.rect(backdrop, 0.0, Style::fill(Color::Surface));
    scene.text_middle(at.offset(dx, 0.0), duration, style);
    at
}

/// Draws the axis at the top of `area`, and below it the drawback of each direction.
fn draw_axis(scene: &mut Scene, area: Rect) {
    let ([_, axis], small) = (sides(area), TextStyle::new(13.0));
    let line = Style::stroke(Color::Muted, 1.25);
    scene.line(Point::new(axis.x, area.y), Point::new(axis.right(), area.y), line);
    let [ticks, title, drawbacks] = [0, 1, 2].map(|index| area.row(index, 3, 0.0));
    for (lifetime, wordings) in TICKS {
        let (at, wording) =
            (position(ticks, lifetime), translate(wordings[usize::from(area.is_narrow())]));
        scene.line(Point::new(at.x, area.y), Point::new(at.x, area.y + 3.0), line);
        try_fit(scene, scene.bounds(), at.offset(0.0, 2.0), &[wording], small.muted().middle());
    }
    let (x, w) = if area.is_narrow() { (area.x, area.w) } else { (axis.x, axis.w) };
    let titles = [
        tr!("Lifetime: time until expiry without a renewal (log scale)"),
        tr!("Lifetime (log scale)"),
    ];
    scene.fit_text(Rect { x, w, ..title }, &titles, small.middle());
    let [left, right] =
        Rect { x, w, ..drawbacks }.inset(24.0, 0.0).columns([Share(2.0), Share(3.0)], 0.0);
    scene.fit_text(left, &[tr!("more renewals"), tr!("renewals")], small.color(Color::Blue));
    let late = [tr!("failures stay hidden longer"), tr!("slower to notice")];
    scene.fit_text(right, &late, small.color(Color::Red).end());
    let y = drawbacks.center().y;
    for (tail, tip, color) in [(x + 19.0, x, Color::Blue), (x + w - 19.0, x + w, Color::Red)] {
        draw_arrow(scene, &[Point::new(tail, y), Point::new(tip, y)], color);
    }
    let label =
        tr!("Short lifetimes need more renewals, and long lifetimes hide failures for longer");
    scene.add_hit(Hit::pointer_only(CostTarget::Drawbacks, label, Rect { x, w, ..drawbacks }));
}

/// Draws one bar for each kind of evidence: its yearly cost at its cheapest lifetime. The cheapest
/// kind comes first.
pub fn draw_kinds(params: &Params, costs: &Costs, area: Rect, scene: &mut Scene) {
    let text = label_style(scene);
    let [title, rows] = area.inset(16.0, 8.0).rows([Fixed(24.0), Share(1.0)], 4.0);
    scene.fit_text(title, &[tr!("Lowest yearly cost of each method")], text.bold());
    let cost_of = |best: Option<(f64, f64)>| best.map_or(f64::INFINITY, |(_, cost)| cost);
    // Each entry is a kind with its cheapest lifetime and that lifetime's cost, if any is usable.
    let mut ranking = Vec::new();
    for &kind in EvidenceKind::ALL {
        let best = costs.cheapest(params, kind);
        let best = best.and_then(|(_, best)| Some((best.lifetime.as_s_f64(), best.total(params)?)));
        let rank = ranking.partition_point(|&(_, other)| cost_of(other) <= cost_of(best));
        ranking.insert(rank, (kind, best));
    }
    let highest =
        ranking.iter().filter_map(|(_, best)| best.map(|(_, cost)| cost)).fold(1e-9, f64::max);
    for (index, &(kind, best)) in ranking.iter().enumerate() {
        let row =
            rows.row(index, ranking.len(), 0.0).centered(rows.w, 2.0 * text.font.line_height());
        let [names, bars] = row.columns([Fixed(13.5 * text.font.size), Share(1.0)], 8.0);
        let is_selected = kind == params.kind;
        scene.fit_text(
            names.row(0, 2, 0.0),
            &[kind.label()],
            if is_selected { text.bold() } else { text },
        );
        scene.fit_text(names.row(1, 2, 0.0), &[kind.summary()], TextStyle::new(13.0).muted());
        let value = best.map_or(tr!("no usable lifetime").to_owned(), |(lifetime, cost)| {
            let seconds = costs::format_rounded(lifetime);
            tr!("{price} at {seconds} s", price = dollars(cost))
        });
        scene.fit_text(bars.row(0, 2, 0.0), &[&value], text);
        let w = best.map_or(0.0, |(_, cost)| (cost / highest) as f32 * bars.w);
        let fill = Style::fill(if is_selected { Color::Green } else { Color::Line });
        scene.rect(Rect { w, ..bars.row(1, 2, 4.0) }, 2.0, fill);
        let target = CostTarget::Cost(kind.id(), params.lifetime.as_us() / 1_000);
        scene.add_hit(Hit::new(
            target,
            tr!("Lowest yearly cost with {method}: {value}", method = kind.label()),
            row,
        ));
    }
}
