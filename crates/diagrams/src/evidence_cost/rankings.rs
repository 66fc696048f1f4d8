//! Draws the two comparisons that have one row for each entry: the settings of real systems, and
//! the lowest cost of each kind of evidence.

use super::costs::{self, Costs, dollars};
use super::params::{EvidenceKind, Params};
use super::target::CostTarget;
use super::trade_off::draw_selected;
use crate::kit::bars::label_style;
use scene::layout::Span::{Fixed, Share};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, number};

/// The number of seconds in a day.
const DAY: f64 = 86_400.0;
/// The ranges of the logarithmic bars, in seconds and in messages per day.
const LIFETIMES: (f64, f64) = (0.05, 200.0 * DAY);
const DAILY_MESSAGES: (f64, f64) = (0.001, 2e7);

/// The documented setting of a real system.
struct RealSystem {
    /// The name in its target.
    id: &'static str,
    name: &'static str,
    evidence: &'static str,
    /// The lifetime in seconds.
    lifetime: f64,
    /// The number of messages per lifetime.
    messages: f64,
    source: &'static str,
}

const REAL_SYSTEMS: [RealSystem; 6] = [
    RealSystem {
        id: "etcd",
        name: "etcd",
        evidence: "heartbeat",
        lifetime: 1.0,
        messages: 20.0,
        source: "election timeout of 1 s, a heartbeat and its reply every 100 ms for each follower (defaults of etcd 3.5, 2021)",
    },
    RealSystem {
        id: "Kubernetes",
        name: "Kubernetes",
        evidence: "leader's lease",
        lifetime: 15.0,
        messages: 15.0,
        source: "a leader's lease of 15 s, renewed every 2 s with a reply (defaults of Kubernetes 1.30, 2024)",
    },
    RealSystem {
        id: "Spanner, Chubby",
        name: "Spanner",
        evidence: "leader's lease",
        lifetime: 10.0,
        messages: 2.0,
        source: "a leader's lease of 10 s (Corbett et al. 2012, sec. 2.1), or of 12 s (Burrows 2006, sec. 2.8)",
    },
    RealSystem {
        id: "Let's Encrypt, short-lived",
        name: "Let's Encrypt",
        evidence: "short certificate",
        lifetime: 6.0 * DAY,
        messages: 2.0,
        source: "certificate of 6 days (2025)",
    },
    RealSystem {
        id: "Let's Encrypt",
        name: "Let's Encrypt",
        evidence: "usual certificate",
        lifetime: 90.0 * DAY,
        messages: 2.0,
        source: "certificate of 90 days, the default in 2026",
    },
    RealSystem {
        id: "TLS, at most",
        name: "Any website",
        evidence: "longest certificate",
        lifetime: 200.0 * DAY,
        messages: 2.0,
        source: "certificate of 200 days, from 15 March 2026 (CA/B Forum, ballot SC-081v3)",
    },
];

/// Draws the mark at the end of a real system's bars.
pub fn draw_real_system_mark(scene: &mut Scene, at: Point) {
    scene.circle(at, 5.0, Style::fill(Token::Surface).outlined(Token::Ink, 1.5));
}

/// Formats a number of messages per day.
fn message_rate(daily: f64) -> String {
    match daily {
        ..1.0 => format!("1 in {} days", number::decimal(1.0 / daily, 0)),
        ..995_000.0 => format!("{} a day", scene::chart::format_short(costs::rounded(daily).0)),
        _ => format!("{} million a day", costs::format_rounded(daily / 1e6)),
    }
}

/// Divides a row into the columns for the messages, the name and the lifetime.
fn sides(row: Rect) -> [Rect; 3] {
    row.columns([Share(1.0), Fixed(if row.is_narrow() { 122.0 } else { 150.0 }), Share(1.0)], 2.0)
}

/// Draws the settings of real systems, and below them those of the simulation. Each row has a bar
/// for its messages on the left, and one for its lifetime on the right.
pub fn draw_systems(params: &Params, costs: &Costs, area: Rect, scene: &mut Scene) {
    let (text, margin) = (label_style(scene), if area.is_narrow() { 4.0 } else { 16.0 });
    let spans = [Fixed(2.0 * text.font.line_height()), Share(6.0), Share(1.0)];
    let [header, systems, own] = area.inset(margin, margin / 2.0).rows(spans, margin / 2.0);
    let [left, middle, right] = sides(header);
    for (room, style, [title, long, short]) in [
        (
            left,
            text.end().token(Token::Blue),
            ["Messages", "a short lifetime needs many renewals", "for renewals"],
        ),
        (
            right,
            text.token(Token::Red),
            ["Lifetime", "a long lifetime hides a failure for longer", "until it expires"],
        ),
    ] {
        scene.fit_text(room.row(0, 2, 0.0), &[title], style.bold());
        scene.fit_text(room.row(1, 2, 0.0), &[long, short], style);
    }
    scene.fit_text(middle.row(1, 2, 0.0), &["(log scales)"], TextStyle::new(13.0).muted().middle());
    for (index, system) in REAL_SYSTEMS.iter().enumerate() {
        let row = systems.row(index, REAL_SYSTEMS.len(), 0.0);
        let values = (system.lifetime, system.messages / system.lifetime);
        for end in draw_row(scene, row, [system.name, system.evidence], values) {
            draw_real_system_mark(scene, end);
        }
        let label = format!("{}: {}", system.id, system.source);
        scene.add_hit(Hit::new(CostTarget::RealSystem(system.id), label, row).symbol("elsewhere"));
    }
    let (cost, hairline) = (costs.selected(params), Style::stroke(Token::Line, 1.25));
    scene.line(Point::new(own.x, own.y - 2.0), Point::new(own.right(), own.y - 2.0), hairline);
    let names = ["This simulation", params.kind.label()];
    for end in draw_row(scene, own, names, (cost.lifetime.as_s_f64(), cost.rate)) {
        draw_selected(scene, end, 6.0);
    }
    let target = CostTarget::Cost(cost.kind.id(), cost.lifetime.as_us() / 1_000);
    scene.add_hit(Hit::new(target, cost.description(), own).symbol("yours"));
}

/// Draws a row for a lifetime in seconds and a number of messages per second. Returns the ends of
/// its two bars.
fn draw_row(
    scene: &mut Scene,
    row: Rect,
    [name, kind]: [&str; 2],
    (lifetime, rate): (f64, f64),
) -> [Point; 2] {
    let text = label_style(scene);
    let [left, middle, right] = sides(row.centered(row.w, 2.0 * text.font.line_height()));
    scene.fit_text(middle.row(0, 2, 0.0), &[name], text.bold().middle());
    scene.fit_text(middle.row(1, 2, 0.0), &[kind], TextStyle::new(13.0).muted().middle());
    let duration = match lifetime {
        ..DAY => number::duration((lifetime * 1e6) as u64),
        _ => format!("{} days", number::decimal(lifetime / DAY, 0)),
    };
    scene.fit_text(left.row(0, 2, 0.0), &[&message_rate(rate * DAY)], text.end());
    scene.fit_text(right.row(0, 2, 0.0), &[&duration], text);
    let length = |value: f64, (low, high): (f64, f64)| {
        (left.w - 8.0) * (libm::log(value.clamp(low, high) / low) / libm::log(high / low)) as f32
    };
    let y = left.row(1, 2, 0.0).center().y;
    [
        (left.right(), -length(rate * DAY, DAILY_MESSAGES), Token::Blue),
        (right.x, length(lifetime, LIFETIMES), Token::Red),
    ]
    .map(|(x, dx, token)| {
        scene.line(Point::new(x, y), Point::new(x + dx, y), Style::stroke(token, 6.0));
        Point::new(x + dx, y)
    })
}

/// Draws one bar for each kind of evidence: its yearly cost at its cheapest lifetime. The cheapest
/// kind comes first.
pub fn draw_kinds(params: &Params, costs: &Costs, area: Rect, scene: &mut Scene) {
    let text = label_style(scene);
    let [title, rows] = area.inset(16.0, 8.0).rows([Fixed(24.0), Share(1.0)], 4.0);
    scene.fit_text(title, &["Lowest yearly cost of each method"], text.bold());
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
        let value = best.map_or("no usable lifetime".to_owned(), |(lifetime, cost)| {
            format!("{} at {} s", dollars(cost), costs::format_rounded(lifetime))
        });
        scene.fit_text(bars.row(0, 2, 0.0), &[&value], text);
        let w = best.map_or(0.0, |(_, cost)| (cost / highest) as f32 * bars.w);
        let fill = Style::fill(if is_selected { Token::Green } else { Token::Line });
        scene.rect(Rect { w, ..bars.row(1, 2, 4.0) }, 2.0, fill);
        let target = CostTarget::Cost(kind.id(), params.lifetime.as_us() / 1_000);
        scene.add_hit(Hit::new(
            target,
            format!("Lowest yearly cost with {}: {value}", kind.label()),
            row,
        ));
    }
}
