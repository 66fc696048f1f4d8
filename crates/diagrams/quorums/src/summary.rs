//! The summary: the run's two quorums, their overlap and their outcomes. The replicas are sorted by their quorums,
//! so that each quorum is one region.

use super::diagram::Register;
use super::draw::{READ, WRITE};
use super::overlap;
use super::selection::{self, ShownQuorum};
use super::target::QuorumTarget;
use diagram_kit::cast::{self, Fill, Value};
use diagram_kit::summary::{self, draw_label};
use figure::panes::Label;
use i18n::tr;
use machine::NodeId;
use scene::label::try_fit;
use scene::layout::Span::{Fixed, Share};
use scene::metrics::text_width;
use scene::{Color, Hit, Rect, Scene, Style};
use store_kit::cluster::client_box::ClientBox;
use store_kit::cluster::{ClientOperation, DrawContext, draw_fault_note, newest_value, text};
use store_kit::replica_row::status;

/// The names of a whole write quorum, and of the replies that fall short of one.
const WRITES: [Label; 2] = [
    Label { id: "write-quorum", text: tr!(const "Write quorum") },
    Label { id: "no-write-quorum", text: tr!(const "Too few replies for a write quorum") },
];
const READS: [Label; 2] = [
    Label { id: "read-quorum", text: tr!(const "Read quorum") },
    Label { id: "no-read-quorum", text: tr!(const "Too few replies for a read quorum") },
];
const OVERLAP: Label =
    Label { id: "overlap", text: tr!(const "At least one replica is in both quorums.") };
const CHANCE: Label =
    Label { id: "chance", text: tr!(const "These quorums overlap, but others need not.") };
const DISJOINT: Label = Label { id: "disjoint", text: tr!(const "No replica is in both quorums.") };
const EARLY: Label =
    Label { id: "concurrent", text: tr!(const "The read began before the write was confirmed.") };

/// The labels that an author can rename.
pub const LABELS: &[Label] =
    &[WRITES[0], READS[0], OVERLAP, DISJOINT, CHANCE, EARLY, WRITES[1], READS[1]];

/// Draws the summary into the present pane.
pub fn draw(context: &DrawContext<'_, Register>, scene: &mut Scene) {
    let (area, text, snapshot) =
        (summary::area(scene), scene.typography(), context.monitor.snapshot());
    let report = &context.monitor.report(context.run, snapshot.at);
    let area = draw_fault_note(
        report,
        area.centered(area.w.min(640.0), area.h.min(0.85 * area.w).min(380.0)),
        scene,
    );
    let shown =
        selection::shown(context, report.operations(), &selection::gatherings(context, report));
    // An example of a quorum would pass for the outcome of a request.
    let has_begun = report.operations().first().is_some_and(|it| it.invoked <= report.now);
    let shown = shown.map(|quorum| quorum.filter(|it| it.operation.is_some() || !has_begun));
    let [read, write] = shown.map(|quorum| quorum.map_or_default(|it| it.members));
    let mut replicas: Vec<NodeId> = snapshot.all_servers().iter().collect();
    // The members of a quorum become neighbours. The quorum with the earlier letters stays on the left.
    let starts_with_read = read.iter().next() < write.iter().next() && !read.is_empty();
    let (left, right) = if starts_with_read { (read, write) } else { (write, read) };
    machine::sort_by_key(&mut replicas, |id| {
        (!left.contains(*id), left.contains(*id) == right.contains(*id))
    });
    let line = text.heading.font.line_height();
    let (one, two) = (Fixed(line), Fixed(2.0 * line));
    let [rule, above, row, below, note] = area.rows([one, two, Share(1.0), two, two], 4.0);
    let column = |index| row.column(index, replicas.len(), 0.0);
    let analysis = context.params.texts.analysis();
    let (has_read, has_write) = (analysis.reads.is_quorum(read), analysis.writes.is_quorum(write));
    for (quorum, [whole, short], is_whole, band, (color, outline), shift) in [
        (shown[1], &WRITES, has_write, above, (Color::Blue, WRITE), 0.0),
        (shown[0], &READS, has_read, below, (Color::Cyan, READ), 0.1),
    ] {
        let Some(ShownQuorum { members, operation }) = quorum else { continue };
        let columns = replicas.iter().enumerate().filter(|(_, id)| members.contains(**id));
        let span = columns.map(|it| column(it.0)).reduce(Rect::union);
        let region = Rect {
            y: row.y + shift * row.h,
            h: 0.9 * row.h,
            ..span.unwrap_or(row).inset(2.0, 0.0)
        };
        if span.is_some() {
            scene.rect(region, 14.0, outline);
            scene.rect(region, 14.0, Style::fill(color).alpha(if is_whole { 30 } else { 0 }));
        }
        let (label, style) = if is_whole { (whole, text.heading) } else { (short, text.label) };
        let width = text_width(&label.shown(scene), style.font).max(0.3 * area.w).min(area.w);
        let x = (region.center().x - width / 2.0).min(area.right() - width).max(area.x);
        let [name, outcome] = Rect { x, w: width, ..band }.rows([Share(1.0); 2], 0.0);
        draw_label(scene, name, (label, &[]), style.color(color));
        if let Some(request) = operation {
            let request = [ClientOperation { is_initial: false, ..request.clone() }];
            let client = ClientBox::new(&request, request[0].id.client, report.now);
            let color = if client.color == Color::Red { Color::Red } else { Color::Ink };
            scene.fit_text(outcome, &[&client.activity[0]], text.outcome.color(color));
        }
    }
    draw_replicas(context, &replicas, row, scene);
    let Some((formula, least)) = overlap::rule(context.params) else { return };
    scene.fit_text(rule, &[&formula], text.label.bold());
    scene.add_hit(Hit::pointer_only(QuorumTarget::Caption("rule"), formula, rule));
    let label = match shown.map(|quorum| quorum?.operation) {
        _ if !has_read || !has_write => return,
        [Some(read), Some(write)] if !write.answered_by(read.invoked) => EARLY,
        _ if read.intersection(write).is_empty() => DISJOINT,
        _ if least == 0 => CHANCE,
        _ => OVERLAP,
    };
    draw_label(scene, note, (&label, &[]), text.label);
}

/// Draws a row of replicas, each with its name and its present value.
fn draw_replicas(
    context: &DrawContext<'_, Register>,
    replicas: &[NodeId],
    row: Rect,
    scene: &mut Scene,
) {
    let (text, snapshot) = (scene.typography(), context.monitor.snapshot());
    let (report, line) =
        (context.monitor.report(context.run, snapshot.at), text.heading.font.line_height());
    let column = |index| row.column(index, replicas.len(), 0.0);
    let radius = (0.34 * column(0).w).min(0.2 * row.h);
    let newest = newest_value(report.operations(), report.now);
    for (index, id) in replicas.iter().enumerate() {
        let (stored, at) = (snapshot.nodes[id.index()].server.value, column(index).center());
        let fill = if Some(stored) == newest { Fill::Solid } else { Fill::Hollow };
        let (value, at) =
            (Value::new(text::value_or(stored, "–"), fill), at.offset(0.0, -0.4 * line));
        let status = status(context.run, *id, context.run.setup().machine.server.byzantine);
        cast::node_body(scene, Rect::around(at, radius, radius), &value, status);
        try_fit(
            scene,
            column(index),
            at.offset(0.0, radius + 0.55 * line),
            &[&id.to_string()],
            text.label,
        );
    }
}
