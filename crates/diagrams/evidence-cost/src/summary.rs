//! The summary: kinds of evidence on logarithmic axes of cost and lifetime. Both axes break before
//! the evidence that no run can measure.

use super::costs::Costs;
use super::params::{EvidenceKind, Params};
use super::target::CostTarget;
use diagram_kit::plot::Plot;
use diagram_kit::summary::{self, draw_callout, find_room, mark_this_run, this_run_size};
use figure::panes::Label;
use i18n::tr;
use machine::Time;
use scene::metrics::text_width;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Style};

const HEARTBEAT: Label = Label { id: "heartbeat", text: tr!(const "Heartbeat") };
const LEASE: Label = Label { id: "lease", text: tr!(const "Lease") };
const CERTIFICATE: Label = Label { id: "certificate", text: tr!(const "Expiring certificate") };
const TLS: Label = Label { id: "tls", text: tr!(const "TLS certificate (2026)") };
const PROOF: Label = Label { id: "proof", text: tr!(const "Proof (FLP)") };

/// The labels that an author can rename.
pub const LABELS: &[Label] = &[HEARTBEAT, LEASE, CERTIFICATE, TLS, PROOF];

/// The measured kinds, each with its lifetime unless it is the selected one.
const KINDS: [(EvidenceKind, Time, Label); 3] = [
    (EvidenceKind::All, Time::ms(300), HEARTBEAT),
    (EvidenceKind::Lease, Time::s(10), LEASE),
    (EvidenceKind::Certificate, Time::s(30), CERTIFICATE),
];

/// The longest validity of a public TLS certificate from March 2026 to March 2027, in seconds.
/// [CA/Browser Forum, ballot SC-081]
const TLS_LIFETIME: f64 = 200.0 * DAY;
const DAY: f64 = 86_400.0;
/// The share of each axis before its break.
const SCALE_SHARE: f64 = 0.8;
/// The position of the part beyond a break.
const BEYOND: f64 = 0.94;
const MEASURED: Style = Style::fill(Color::Blue);
const CITED: Style = Style::stroke(Color::Blue, 1.75).filled(Color::Surface);
const RADIUS: f32 = 5.5;

/// Returns the position of a number of messages, from 1 to 100.
fn cost_share(messages: f64) -> f64 {
    0.04 + (SCALE_SHARE - 0.1) * libm::log10(messages.clamp(1.0, 100.0)) / 2.0
}

/// Returns the position of a lifetime in seconds, from 0.1 s to a year.
fn lifetime_share(seconds: f64) -> f64 {
    0.03 + (SCALE_SHARE - 0.03) * libm::log10(seconds * 10.0) / libm::log10(3650.0 * DAY)
}

/// Returns the measured number of messages with which one node's evidence is renewed once.
fn messages_per_renewal(params: &Params, costs: &Costs, kind: EvidenceKind, lifetime: Time) -> f64 {
    use EvidenceKind::{All, Ring, Swim};
    let monitored = if matches!(kind, All | Ring | Swim) { params.replicas } else { 1 };
    costs.get(params, kind, lifetime).rate * lifetime.as_s_f64()
        / (params.renewals * monitored) as f64
}

/// Draws the summary into the present pane.
pub fn draw(params: &Params, costs: &Costs, scene: &mut Scene) {
    let (area, text) = (summary::area(scene), scene.typography());
    let (chart, key) = area.split_top(area.h - text.label.font.line_height() - 2.0);
    let is_bare = Label::THIS_RUN.is_hidden(scene);
    let mut plot = Plot::compact(if is_bare { area } else { chart }.split_left(14.0).1);
    draw_axes(&plot, scene);
    if !is_bare {
        draw_key(key, scene);
    }
    let mut measured: Vec<_> = KINDS
        .iter()
        .map(|(kind, lifetime, label)| (*kind, *lifetime, label.shown(scene)))
        .collect();
    match measured.iter_mut().find(|(kind, ..)| *kind == params.kind) {
        Some((_, lifetime, _)) => *lifetime = params.lifetime,
        None => measured.push((params.kind, params.lifetime, params.kind.label().to_owned())),
    }
    let point = |(kind, lifetime, name): (EvidenceKind, Time, String)| {
        let x = cost_share(messages_per_renewal(params, costs, kind, lifetime));
        (plot.point(x, lifetime_share(lifetime.as_s_f64())), name, Some(kind))
    };
    let mut points: Vec<_> = measured.into_iter().map(point).collect();
    points.push((plot.point(BEYOND, lifetime_share(TLS_LIFETIME)), TLS.shown(scene), None));
    points.push((plot.point(BEYOND, BEYOND), PROOF.shown(scene), None));
    for (at, _, kind) in &points {
        scene.circle(*at, RADIUS, if kind.is_some() { MEASURED } else { CITED });
        plot.occupied.push(Rect::around(*at, RADIUS, RADIUS));
    }
    for (at, name, kind) in points.iter().rev() {
        let toward =
            Point::new(if *kind == Some(EvidenceKind::Certificate) { 1.0 } else { -1.0 }, 0.0);
        draw_callout(scene, &mut plot, &[(name, text.label.bold())], &[*at], toward);
    }
    if let Some((at, name, _)) = points.iter().find(|(.., kind)| *kind == Some(params.kind)) {
        scene.add_hit(Hit::pointer_only(CostTarget::Selected, name, Rect::around(*at, 8.0, 8.0)));
        let size = this_run_size(scene);
        if !is_bare
            && let Some(room) = find_room(scene, &mut plot, size, &[*at], Point::new(1.0, 0.0))
        {
            mark_this_run(scene, room.center());
        }
    }
}

fn draw_axes(plot: &Plot, scene: &mut Scene) {
    plot.draw_axes(scene, tr!("Messages to generate it once"), tr!("Lifetime"));
    for messages in [1_u8, 10, 100] {
        plot.draw_tick(scene, true, cost_share(messages.into()), messages.to_string());
    }
    let (end, style) = (plot.point(1.0, 0.0).offset(18.0, 7.0), plot.text.muted().middle());
    let start = plot.point(SCALE_SHARE + 0.04, 0.0).x;
    let room = Rect::new(start, end.y, end.x - start, 16.0);
    scene.fit_text(room, &[tr!("other costs"), tr!("other")], style);
    for (seconds, label) in
        [(1.0, tr!("1 s")), (60.0, tr!("1 min")), (DAY, tr!("1 day")), (365.0 * DAY, tr!("1 year"))]
    {
        plot.draw_tick(scene, false, lifetime_share(seconds), label.to_owned());
    }
    plot.draw_tick(scene, false, BEYOND, tr!("forever").to_owned());
    let gap = f64::midpoint(SCALE_SHARE, BEYOND);
    for (at, along) in [
        (plot.point(gap - 0.03, 0.0), Point::new(1.0, 0.0)),
        (plot.point(0.0, gap), Point::new(0.0, 1.0)),
    ] {
        scene.rect(Rect::around(at, 2.5, 2.5), 0.0, Style::fill(Color::Surface));
        for end in [-2.5, 2.5].map(|by| at.offset(by * along.x, by * along.y)) {
            let (dx, dy) = (2.0 + 3.0 * along.y, -2.0 - 3.0 * along.x);
            scene.line(end.offset(-dx, -dy), end.offset(dx, dy), Style::stroke(Color::Ink, 1.25));
        }
    }
}

/// Explains the two kinds of point, below the chart.
fn draw_key(area: Rect, scene: &mut Scene) {
    let style = scene.typography().label.anchor(Anchor::Start);
    let entries = [(MEASURED, tr!("measured in a run")), (CITED, tr!("known fact"))];
    for (index, (mark, text)) in entries.into_iter().enumerate() {
        let cell = area.centered(area.w.min(400.0), area.h).column(index, 2, 4.0);
        let (symbol, room) =
            cell.centered(text_width(text, style.font) + 20.0, cell.h).split_left(18.0);
        scene.circle(symbol.center(), RADIUS, mark);
        scene.fit_text(room, &[text], style);
    }
}
