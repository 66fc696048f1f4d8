//! The summary: kinds of evidence on logarithmic axes of cost and lifetime, between the two prices
//! of a lifetime. Both axes break before the evidence that no run can measure.

use super::costs::{Cost, Costs};
use super::params::EvidenceKind::{self, All, Certificate, Lease, Reads, Ring, Swim};
use super::params::Params;
use super::target::CostTarget;
use diagram_kit::plot::Plot;
use diagram_kit::summary::{self, draw_callout, draw_label, outline_choice};
use figure::panes::Label;
use i18n::tr;
use machine::Time;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Style, TextStyle, number};

const HEARTBEAT: Label = Label { id: "heartbeat", text: tr!(const "Heartbeat") };
const LEASE: Label = Label { id: "lease", text: tr!(const "Lease") };
const CERTIFICATE: Label =
    Label { id: "certificate", text: tr!(const "Expiring quorum certificate") };
const TLS: Label = Label { id: "tls", text: tr!(const "TLS certificate (2026)") };
const PROOF: Label = Label { id: "proof", text: tr!(const "Proof (FLP)") };
const LONG: Label =
    Label { id: "long-lived", text: tr!(const "Long-lived: may stay trusted when it is false") };
const SHORT: Label =
    Label { id: "short-lived", text: tr!(const "Short-lived: must be renewed often") };
const PRICES: Label =
    Label { id: "prices", text: tr!(const "the two prices of the chosen lifetime") };
const X_AXIS: Label = Label { id: "cost-axis", text: tr!(const "Messages to generate it once") };
const Y_AXIS: Label = Label { id: "lifetime-axis", text: tr!(const "Lifetime") };
const OTHER: Label = Label { id: "other-costs", text: tr!(const "other costs") };
const FOREVER: Label = Label { id: "forever", text: tr!(const "forever") };
const RUN: Label = Label { id: "measured", text: tr!(const "measured without loss") };
const FACT: Label = Label { id: "known-fact", text: tr!(const "known fact") };

/// The labels that an author can rename.
pub const LABELS: &[Label] = &[
    HEARTBEAT,
    LEASE,
    CERTIFICATE,
    TLS,
    PROOF,
    LONG,
    SHORT,
    PRICES,
    X_AXIS,
    Y_AXIS,
    OTHER,
    FOREVER,
    RUN,
    FACT,
];

/// The measured kinds, each with its lifetime unless it is the selected one.
const KINDS: [(EvidenceKind, Time, Label); 3] = [
    (All, Time::ms(500), HEARTBEAT),
    (Lease, Time::s(10), LEASE),
    (Certificate, Time::s(600), CERTIFICATE),
];

/// The longest validity of a public TLS certificate from March 2026 to March 2027, in seconds.
/// [CA/Browser Forum, ballot SC-081]
const TLS_LIFETIME: f64 = 200.0 * DAY;
const DAY: f64 = 86_400.0;
/// The positions of the break of each axis, and of the part beyond it.
const BREAK: [f64; 2] = [0.78, 0.895];
const BEYOND: [f64; 2] = [0.9, 0.96];
const MEASURED: Style = Style::fill(Color::Blue);
const CITED: Style = Style::stroke(Color::Blue, 1.75).filled(Color::Surface);
const RADIUS: f32 = 6.0;
const NOTE: TextStyle = TextStyle::new(13.0).middle().muted();

/// Returns the position of a lifetime in seconds, from 0.1 s to a year.
fn lifetime_share(seconds: f64) -> f64 {
    0.16 + 0.69 * libm::log10(seconds * 10.0) / libm::log10(3650.0 * DAY)
}

/// Returns the measured number of messages with which one node's evidence is renewed once.
fn messages_per_renewal(params: &Params, cost: &Cost) -> f64 {
    let monitored = if matches!(cost.kind, All | Ring | Swim) { params.replicas } else { 1 };
    cost.rate * cost.lifetime.as_s_f64() / (params.renewals * monitored) as f64
}

/// Draws the summary into the present pane.
pub fn draw(params: &Params, costs: &Costs, scene: &mut Scene) {
    let (area, text, selected) = (summary::area(scene), scene.typography(), costs.selected(params));
    let name = |kind: EvidenceKind| {
        let label = KINDS.iter().find(|it| it.0 == kind);
        label.map_or_else(|| kind.label().to_owned(), |it| it.2.shown(scene))
    };
    let prices = || prices(&name(params.kind), params, &selected);
    let line = PRICES.renamed(scene).map_or_else(prices, str::to_owned);
    let others = KINDS.iter().filter(|it| it.0 != params.kind);
    let all = others.map(|it| costs.get(params, it.0, it.1)).chain([selected]);
    let measured = Vec::from_iter(all.filter(|it| it.usable).map(|it| (it, name(it.kind))));
    let height = text.label.font.wrapped_height(&line, area.w).min(area.h / 6.0);
    let (area, room) = area.split_top(area.h - height);
    scene.fit_text(room, &[&line], text.label);
    let mut plot = draw_frame(area, scene);
    let messages = measured.iter().map(|it| messages_per_renewal(params, &it.0));
    let (low, high) = messages.fold((3.0, 15.0), |(low, high), it| (it.min(low), it.max(high)));
    let cost_share = |it: f64| 0.04 + 0.68 * libm::log(it / low) / libm::log(high / low);
    for tick in
        [1, 3, 5, 10, 30, 100].into_iter().filter(|it| (low..=high).contains(&f64::from(*it)))
    {
        plot.draw_tick(scene, true, cost_share(tick.into()), tick.to_string());
    }
    let point = |(cost, name): (Cost, String)| {
        let x = cost_share(messages_per_renewal(params, &cost));
        (plot.point(x, lifetime_share(cost.lifetime.as_s_f64())), name, Some(cost.kind))
    };
    let mut points = Vec::from_iter(measured.into_iter().map(point));
    points.push((plot.point(BEYOND[0], lifetime_share(TLS_LIFETIME)), TLS.shown(scene), None));
    points.push((plot.point(BEYOND[0], BEYOND[1]), PROOF.shown(scene), None));
    points.retain(|it| !it.1.is_empty());
    for (at, _, kind) in &points {
        scene.circle(*at, RADIUS, if kind.is_some() { MEASURED } else { CITED });
        plot.occupied.push(Rect::around(*at, RADIUS + 2.0, RADIUS + 2.0));
    }
    for (at, name, kind) in points.iter().rev() {
        if *kind == Some(params.kind) {
            let ring = Rect::around(*at, RADIUS + 3.5, RADIUS + 3.5);
            outline_choice(scene, ring, RADIUS + 3.5);
            scene.add_hit(Hit::pointer_only(CostTarget::Selected, name, ring));
        }
        let toward = Point::new(if at.x < plot.point(0.4, 0.0).x { 1.0 } else { -1.0 }, 0.0);
        draw_callout(
            scene,
            &mut plot,
            &[(name, text.label.bold())],
            &[at.offset(3.0 * toward.x, 0.0)],
            toward,
        );
    }
}

/// States the two prices of the selected lifetime, or the reason why it has no point.
fn prices(name: &str, params: &Params, cost: &Cost) -> String {
    let duration = |parts: u64| number::duration((cost.lifetime / parts).as_us());
    let (lifetime, interval) = (duration(1), duration(params.renewals));
    let wait = cost.downtime_text().replace(' ', "\u{a0}");
    match (cost.usable, cost.downtime, cost.kind) {
        (false, ..) => tr!("{name} ({lifetime}): too short for this latency"),
        (true, None, _) => tr!("{name} ({lifetime}): renewed every {interval}"),
        (true, Some(_), All | Lease | Reads | Certificate) => {
            tr!("{name} ({lifetime}): renewed every {interval}, outlives a crash by {wait}")
        }
        // Most nodes hold no such evidence, and learn of the crash from other nodes.
        (true, Some(_), Ring | Swim) => {
            tr!("{name} ({lifetime}): renewed every {interval}, all know of a crash after {wait}")
        }
    }
}

/// Draws the two prices, the axes and the key. Returns the chart, without the ticks of the costs.
fn draw_frame(area: Rect, scene: &mut Scene) -> Plot {
    let (title, rest) = area.split_top(20.0);
    let (rest, below) = rest.split_top(rest.h - 46.0);
    let (margin, chart) = rest.split_left(52.0);
    let mut plot = Plot::over(chart);
    for (label, color, from, to) in
        [(LONG, Color::Red, BREAK[1] - 0.01, 0.55), (SHORT, Color::Blue, 0.0, 0.33)]
    {
        // Overlapping layers fade towards the middle of the chart.
        for step in 1..=7 {
            let [a, b] =
                [from, from + (to - from) * f64::from(step) / 7.0].map(|it| plot.point(0.0, it).y);
            scene.rect(
                Rect { y: a.min(b), h: (a - b).abs(), ..chart },
                0.0,
                Style::fill(color).alpha(5),
            );
        }
        let (style, room) = (scene.typography().label.color(color), chart.inset(7.0, 4.0));
        let h = style.font.wrapped_height(&label.shown(scene), room.w).min(chart.h / 6.0);
        let (y, anchor) = if label == LONG {
            (plot.point(0.0, 0.765).y, Anchor::Start)
        } else {
            (room.bottom() - h, Anchor::End)
        };
        plot.occupied.push(draw_label(
            scene,
            Rect { y, h, ..room },
            (&label, &[]),
            style.anchor(anchor),
        ));
    }
    let corners = [(0.0, 1.0), (0.0, 0.0), (1.0, 0.0)].map(|(x, y)| plot.point(x, y));
    scene.path().polyline(corners).draw(Style::stroke(Color::Muted, 1.25));
    let name = draw_label(scene, title.split_left(area.w - 262.0).0, (&Y_AXIS, &[]), plot.text);
    let (own, other) = below.split_left(plot.point(BREAK[0], 0.0).x - below.x);
    draw_label(
        scene,
        own.split_top(20.0).1.split_left(margin.w).1,
        (&X_AXIS, &[]),
        plot.text.middle(),
    );
    draw_label(scene, other.inset(0.0, 6.0), (&OTHER, &[]), NOTE);
    let top = Rect { y: plot.point(0.0, BEYOND[1]).y - 8.0, h: 16.0, w: margin.w - 7.0, ..margin };
    draw_label(scene, top, (&FOREVER, &[]), NOTE.end());
    for (seconds, label) in [
        (1.0, tr!("1 s")),
        (60.0, tr!("1 min")),
        (3600.0, tr!("1 hour")),
        (DAY, tr!("1 day")),
        (365.0 * DAY, tr!("1 year")),
    ] {
        plot.draw_tick(scene, false, lifetime_share(seconds), label.to_owned());
    }
    for (at, (x, y)) in
        [(plot.point(BREAK[0], 0.0), (1.0, 0.0)), (plot.point(0.0, BREAK[1]), (0.0, 1.0))]
    {
        scene.rect(Rect::around(at, 2.5, 2.5), 0.0, Style::fill(Color::Surface));
        for end in [-2.5, 2.5].map(|by| at.offset(by * x, by * y)) {
            let (dx, dy) = (2.0 + 3.0 * y, -2.0 - 3.0 * x);
            scene.line(end.offset(-dx, -dy), end.offset(dx, dy), Style::stroke(Color::Ink, 1.25));
        }
    }
    let (first, second) = title.split_left(name.w.max(60.0) + 8.0).1.split_left(165.0);
    for (cell, mark, label) in [(first, MEASURED, RUN), (second, CITED, FACT)] {
        let (symbol, room) = cell.split_left(18.0);
        if draw_label(scene, room, (&label, &[]), NOTE.anchor(Anchor::Start)).w > 0.0 {
            scene.circle(symbol.center().offset(-2.0, 0.0), 5.0, mark);
        }
    }
    plot
}
