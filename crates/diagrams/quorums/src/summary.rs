//! The summary: the run's two quorums and their overlap. The replicas are sorted by their quorums,
//! so that each quorum is one region.

use super::diagram::Register;
use super::draw::{READ, WRITE};
use super::target::QuorumTarget;
use super::{overlap, selection};
use diagram_kit::cast::{self, Fill, Status, Value};
use diagram_kit::summary::{self, describe_this_run, draw_label, draw_wordings, this_run_size};
use figure::panes::Label;
use i18n::tr;
use machine::{NodeId, NodeSet};
use scene::layout::Span::{Fixed, Share};
use scene::{Color, Hit, Rect, Scene, Style};
use store_kit::cluster::DrawContext;

const WRITE_QUORUM: Label = Label { id: "write-quorum", text: tr!(const "Write quorum") };
const READ_QUORUM: Label = Label { id: "read-quorum", text: tr!(const "Read quorum") };
const OVERLAP: Label =
    Label { id: "overlap", text: tr!(const "At least one replica is in both quorums.") };

/// The labels that an author can rename.
pub const LABELS: &[Label] = &[WRITE_QUORUM, READ_QUORUM, OVERLAP];

/// The smallest radius at which a replica has room for its name.
const NAMED_RADIUS_MIN: f32 = 11.0;

/// Draws the summary into the present pane.
pub fn draw(context: &DrawContext<'_, Register>, scene: &mut Scene) {
    let (area, text) = (summary::area(scene), scene.typography());
    let area = area.centered(area.w.min(640.0), area.h.min(0.62 * area.w).min(320.0));
    let report = &context.monitor.report(context.run, context.monitor.snapshot().at);
    let shown =
        selection::shown(context, report.operations(), &selection::gatherings(context, report));
    let [read, write] = shown.map(|quorum| quorum.map_or_default(|it| it.members));
    let mut replicas: Vec<NodeId> = context.monitor.snapshot().all_servers().iter().collect();
    // The members of a quorum become neighbours. The quorum with the earlier letters stays on the left.
    let starts_with_read = read.iter().next() < write.iter().next() && !read.is_empty();
    let (left, right) = if starts_with_read { (read, write) } else { (write, read) };
    machine::sort_by_key(&mut replicas, |id| {
        (!left.contains(*id), left.contains(*id) == right.contains(*id))
    });
    let line = Fixed(this_run_size(scene).1);
    let [rule, above, row, below, note] = area.rows([line, line, Share(1.0), line, line], 4.0);
    let column = |index| row.column(index, replicas.len(), 0.0);
    let span = |members: NodeSet| {
        let columns = replicas.iter().enumerate().filter(|(_, id)| members.contains(**id));
        columns.map(|(index, _)| column(index)).reduce(Rect::union)
    };
    let analysis = context.params.texts.analysis();
    let (has_read, has_write) = (analysis.reads.is_quorum(read), analysis.writes.is_quorum(write));
    let incomplete_write = (!has_write).then(|| tr!("Too few replies for a write quorum"));
    let incomplete_read = (!has_read).then(|| tr!("Too few replies for a read quorum"));
    for (members, (label, incomplete), band, (color, outline), shift) in [
        (write, (&WRITE_QUORUM, incomplete_write), above, (Color::Blue, WRITE), 0.0),
        (read, (&READ_QUORUM, incomplete_read), below, (Color::Cyan, READ), 0.14),
    ] {
        let Some(columns) = span(members) else { continue };
        let region = Rect { y: row.y + shift * row.h, h: 0.86 * row.h, ..columns.inset(2.0, 0.0) };
        scene.rect(region, 14.0, outline);
        let width = region.w.max(0.6 * area.w);
        let x = (region.center().x - width / 2.0).min(area.right() - width).max(area.x);
        let room = Rect { x, w: width, ..band };
        // An author's name is for a whole quorum.
        if let Some(incomplete) = incomplete {
            scene.fit_text(room, &[incomplete, tr!("Too few replies")], text.label.color(color));
        } else {
            scene.rect(region, 14.0, Style::fill(color).alpha(30));
            draw_label(scene, room, (label, &[]), text.heading.color(color));
        }
    }
    let (shared, radius) = (read.intersection(write), (0.34 * column(0).w).min(0.25 * row.h));
    for (index, id) in replicas.iter().enumerate() {
        let name = if radius >= NAMED_RADIUS_MIN { id.to_string() } else { String::new() };
        let value = Value::new(name, if shared.contains(*id) { Fill::Solid } else { Fill::Hollow });
        let body = Rect::around(column(index).center(), radius, radius);
        cast::node_body(scene, body, &value, Status::Running);
    }
    let wording = match shared.is_empty() {
        true => tr!("No replica is in both quorums."),
        false => i18n::translate(OVERLAP.text),
    };
    if has_read && has_write {
        draw_wordings(scene, note, (&OVERLAP, &[wording]), text.label);
    }
    if let Some((formula, _)) = overlap::rule(context.params) {
        describe_this_run(scene, rule, &[&formula]);
        scene.add_hit(Hit::pointer_only(QuorumTarget::Caption("rule"), formula, rule));
    }
}
