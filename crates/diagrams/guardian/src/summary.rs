//! The summary: the chain from a threat to an action. Its last two links compare a complete
//! certificate with the evidence of the run.

use super::attempt::{AttemptView, draw_tinted};
use super::cards::{ACTION, EVIDENCE, INVARIANT, MECHANISM, THREAT};
use super::chain;
use super::target::GuardianTarget;
use super::violation::Wording;
use diagram_kit::summary::{
    self, draw_arrow, draw_box, draw_label, draw_wordings, mark_this_run, this_run_size,
};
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
    CERTIFICATE,
];

const CERTIFICATE: Label = Label { id: "certificate", text: tr!(const "Complete certificate") };

/// The largest width of the chain.
const WIDTH_MAX: f32 = 600.0;

/// Draws the summary of the main run into the present pane.
pub fn draw([threat, invariant]: [Wording; 2], view: &AttemptView<'_>, scene: &mut Scene) {
    let (area, text, chain) = (summary::area(scene), scene.typography(), chain::of(view.guard));
    let area = area.centered(area.w.min(WIDTH_MAX), area.h);
    let rows = area.rows([33.0, 33.0, 33.0, 77.0, 64.0].map(Share), area.h * 0.042);
    let mechanism = translate(chain.labels[MECHANISM]);
    let switched_off = tr!("{mechanism} (off in this run)");
    let links = [
        (THREAT, Color::Red, translate(threat[0])),
        (INVARIANT, Color::Blue, translate(invariant[0])),
        (MECHANISM, Color::Gray, if view.on { mechanism } else { &switched_off }),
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
        if link == MECHANISM && !view.on && !is_bare && label.renamed(scene).is_some() {
            let note = tr!("state of a mechanism" => "(off)");
            let (own, end) = rest.split_left(rest.w - text_width(note, style.font) - 2.0);
            scene.fit_text(end, &[note], style);
            rest = own;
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
    let (text, (mark_width, mark_height)) = (scene.typography(), this_run_size(scene));
    let title = Fixed(if CERTIFICATE.is_hidden(scene) { 0.0 } else { mark_height });
    let [[name, complete], [mark, own]] = evidence.map(|cell| cell.rows([title, Share(1.0)], 3.0));
    draw_label(scene, name, (&CERTIFICATE, &[]), text.label.anchor(Anchor::Start));
    view.draw_complete(complete, scene);
    mark_this_run(scene, Point::new(mark.x + mark_width / 2.0, mark.center().y));
    view.draw_evidence(own, Anchor::Start, scene);
    draw_tinted(scene, action[0], Color::Cyan, Color::Cyan);
    scene.fit_text(action[0], &[tr!("Authorized")], TEXT.bold().middle());
    let sentence = view.draw_action(action[1], scene);
    scene.add_hit(Hit::pointer_only(GuardianTarget::Action, sentence, action[1]));
}
