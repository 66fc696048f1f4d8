//! The summary: the chain from a threat to an action. Its last two links compare a complete
//! certificate with the evidence of the run.

use super::attempt::{AttemptView, DASHED, draw_tinted};
use super::cards::{ACTION, EVIDENCE, INVARIANT, MECHANISM, THREAT};
use super::chain;
use super::target::GuardianTarget;
use super::violation::Wording;
use diagram_kit::summary::{draw_arrow, draw_box, draw_label, draw_wordings};
use figure::VerdictStatus;
use figure::names::node::marked;
use figure::panes::Label;
use i18n::{tr, translate};
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Anchor, Color, Hit, Point, Rect, Scene, Style, TEXT};

/// The labels that an author can rename. Each link has its name and then its text, in the order of
/// the chain.
pub const LABELS: &[Label] = &[
    Label { id: "threat", text: tr!(const "Threat") },
    Label { id: "threat-text", text: tr!(const "A partition splits the network") },
    Label { id: "invariant", text: tr!(const "Invariant") },
    Label { id: "invariant-text", text: tr!(const "No read misses a confirmed write") },
    Label { id: "mechanism", text: tr!(const "Mechanism") },
    Label { id: "mechanism-text", text: tr!(const "Wait for a majority") },
    Label { id: "evidence", text: tr!(const "Evidence") },
    Label { id: "evidence-text", text: tr!(const "The servers that have agreed") },
    Label { id: "action", text: tr!(const "Action") },
    Label { id: "action-text", text: tr!(const "Confirm a write, or become leader") },
    HOLDS,
    VIOLATED,
    OFF,
    CERTIFICATE,
    INCOMPLETE,
    GATHERED,
    NO_EVIDENCE,
    AUTHORIZED,
    WITHHELD,
    UNAUTHORIZED,
    NOT_TAKEN,
];

const HOLDS: Label = Label { id: "holds", text: tr!(const "holds") };
const VIOLATED: Label = Label { id: "violated", text: tr!(const "violated") };
const OFF: Label = Label { id: "off", text: tr!(const "switched off") };
const CERTIFICATE: Label = Label { id: "certificate", text: tr!(const "Complete certificate") };
const INCOMPLETE: Label = Label { id: "incomplete", text: tr!(const "Incomplete certificate") };
const GATHERED: Label =
    Label { id: "gathered", text: tr!(const "A server's complete certificate") };
const NO_EVIDENCE: Label = Label { id: "no-evidence", text: tr!(const "None is needed yet") };
const AUTHORIZED: Label = Label { id: "authorized", text: tr!(const "Authorized") };
const WITHHELD: Label = Label { id: "withheld", text: tr!(const "Not authorized") };
const UNAUTHORIZED: Label = Label { id: "acts-anyway", text: tr!(const "Acts anyway") };
const NOT_TAKEN: Label = Label { id: "no-action", text: tr!(const "No action") };

/// The largest width of the chain.
const WIDTH_MAX: f32 = 600.0;

/// Draws the summary of the main run, whose verdict on the invariant has this `status`.
pub fn draw(
    [threat, invariant]: [Wording; 2],
    status: VerdictStatus,
    view: &AttemptView<'_>,
    area: Rect,
    scene: &mut Scene,
) {
    let (text, chain) = (scene.typography(), chain::of(view.guard));
    let area = area.centered(area.w.min(WIDTH_MAX), area.h);
    let rows = area.rows([33.0, 33.0, 33.0, 77.0, 64.0].map(Share), area.h * 0.042);
    let links = [
        (THREAT, Color::Red, translate(threat[0])),
        (INVARIANT, Color::Blue, translate(invariant[0])),
        (MECHANISM, Color::Gray, translate(chain.labels[MECHANISM])),
        (EVIDENCE, Color::Green, translate(chain.labels[EVIDENCE])),
        (ACTION, Color::Cyan, translate(chain.labels[ACTION])),
    ];
    let line = text.heading.font.line_height() + 7.0;
    for (index, (link, color, wording)) in links.into_iter().enumerate() {
        let row = rows[index];
        draw_box(scene, row, color);
        let header = Rect { h: if link < EVIDENCE { row.h } else { line }, ..row }.inset(8.0, 0.0);
        let [name, mut rest] =
            header.columns([Fixed(6.4 * text.heading.font.size), Share(1.0)], 4.0);
        let (label, style) = (&LABELS[2 * index + 1], text.label.anchor(Anchor::Start));
        let is_bare = label.is_hidden(scene);
        let (name, anchor) = if is_bare { (header, Anchor::Middle) } else { (name, Anchor::Start) };
        draw_label(scene, name, (&LABELS[2 * index], &[]), text.heading.anchor(anchor));
        let state = match (link, status) {
            (INVARIANT, VerdictStatus::Holds) => Some((&HOLDS, Color::Ink)),
            (INVARIANT, VerdictStatus::Violated) => Some((&VIOLATED, Color::Red)),
            (MECHANISM, _) if !view.on => Some((&OFF, Color::Red)),
            _ => None,
        };
        if let Some((state, color)) = state.filter(|_| !is_bare) {
            let style = text.label.bold().color(color).end();
            let width = (text_width(&state.shown(scene), style.font) + 1.0).min(rest.w / 2.0);
            let end;
            [rest, end] = rest.columns([Share(1.0), Fixed(width)], 4.0);
            draw_label(scene, end, (state, &[]), style);
        }
        draw_wordings(scene, rest, (label, &[wording]), style);
        scene.add_hit(Hit::pointer_only(GuardianTarget::Chain(link), wording, header));
        if link < EVIDENCE {
            let x = area.center().x;
            draw_arrow(scene, Point::new(x, row.bottom()), Point::new(x, rows[index + 1].y));
        }
    }
    let [evidence, action] = [3, 4].map(|index| {
        let cells = rows[index].split_top(line).1.inset(8.0, 0.0);
        Rect { h: cells.h - 5.0, ..cells }.columns([Share(1.0); 2], 10.0)
    });
    draw_cases(view, evidence, action, scene);
    for (cell, is_open) in action.into_iter().zip([true, view.is_taken()]) {
        let [tail, tip] = [rows[3].bottom(), rows[4].y].map(|y| Point::new(cell.center().x, y));
        if is_open {
            draw_arrow(scene, tail, tip);
        } else {
            let (gate, bar) = (tail.lerp(tip, 0.6), Style::stroke(Color::Ink, 3.0));
            scene.line(tail, gate, Style::stroke(Color::Ink, 1.5));
            scene.line(gate.offset(-12.0, 0.0), gate.offset(12.0, 0.0), bar);
        }
    }
}

/// Draws the evidence and the action of the complete certificate, and beside them those of the run.
fn draw_cases(view: &AttemptView<'_>, evidence: [Rect; 2], action: [Rect; 2], scene: &mut Scene) {
    let text = scene.typography();
    let (heading, title) = match view.attempt {
        Ok(attempt) if view.is_complete() => {
            (&GATHERED, tr!("{server}'s certificate", server = marked(attempt.actor)))
        }
        Ok(_) => (&INCOMPLETE, translate(INCOMPLETE.text).to_owned()),
        Err(reason) => (&NO_EVIDENCE, reason.to_owned()),
    };
    let is_bare = CERTIFICATE.is_hidden(scene) && heading.is_hidden(scene);
    let line = Fixed(if is_bare { 0.0 } else { text.label.font.line_height() });
    let [[left, complete], [right, own]] = evidence.map(|it| it.rows([line, Share(1.0)], 3.0));
    draw_label(scene, left, (&CERTIFICATE, &[]), text.label);
    view.draw_complete(complete, scene);
    draw_wordings(scene, right, (heading, &[&title]), text.label);
    view.draw_evidence(own, Anchor::Middle, scene);
    draw_tinted(scene, action[0], Color::Cyan, Color::Cyan);
    draw_label(scene, action[0], (&AUTHORIZED, &[]), TEXT.bold().middle());
    draw_action(view, action[1], scene);
}

/// Draws the run's action in a box of its own.
fn draw_action(view: &AttemptView<'_>, rect: Rect, scene: &mut Scene) {
    let ([status, _], (sentence, name)) = (view.status(), view.action());
    let (label, status, color) = match (view.is_taken(), view.is_complete()) {
        (true, true) => (&AUTHORIZED, status, Some(Color::Cyan)),
        (true, false) => (&UNAUTHORIZED, status, Some(Color::Red)),
        (false, false) if view.on && view.attempt.is_ok() => {
            (&WITHHELD, translate(WITHHELD.text), None)
        }
        (false, _) => (&NOT_TAKEN, status, None),
    };
    match color {
        Some(color) => draw_tinted(scene, rect, color, color),
        None => scene.rect(rect, 4.0, DASHED),
    }
    let detail = Fixed(if sentence.is_empty() { 0.0 } else { 16.0 });
    let [top, bottom] = rect.centered(rect.w - 4.0, 32.0).rows([Share(1.0), detail], 0.0);
    draw_wordings(scene, top, (label, &[status]), TEXT.bold().middle());
    scene.fit_text(bottom, &[&sentence], TEXT.middle());
    scene.add_hit(Hit::pointer_only(GuardianTarget::Action, name, rect));
}
