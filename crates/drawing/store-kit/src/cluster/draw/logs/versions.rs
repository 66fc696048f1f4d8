//! The table of a store without logs, whose columns are the latest writes to the first key.

use super::{HEADER_HEIGHT, Legend, REMARK_GAP, SMALL, Table};
use crate::cluster::store::{NEVER_WRITTEN, SHOWN_KEY};
use crate::cluster::text;
use diagram_kit::cast::{self, Fill};
use diagram_kit::parts::label::first_fit;
use diagram_kit::target::ClusterTarget;
use i18n::tr;
use protocols::store::client::{Op, Outcome, Value};
use scene::{Hit, Point, Rect, Scene, TextStyle};

impl Table<'_> {
    /// Draws a column for each of the latest writes, with a cell for each replica that stores it.
    pub(super) fn draw_versions(&self, scene: &mut Scene) -> Legend {
        let (all, now) = (self.input.analysis.operations(), self.input.snapshot.at);
        let begun = all[..all.partition_point(|op| op.invoked <= now)].iter().rev();
        let writes = begun.filter_map(|it| match it.op {
            Op::Write(SHOWN_KEY, value) => Some((value, it.ended_by(now))),
            _ => None,
        });
        let mut writes: Vec<(Value, Option<Outcome>)> = writes.take(self.columns).collect();
        writes.reverse();
        for (column, (value, outcome)) in writes.iter().enumerate() {
            let state = match outcome {
                None => tr!("in progress"),
                Some(Outcome::Written) => tr!("finished"),
                Some(Outcome::Refused) => tr!("refused"),
                Some(_) => tr!("timed out"),
            };
            let short = text::assignment(SHOWN_KEY, *value);
            let long = tr!("write {assignment}", assignment = short);
            let lines: [(&[&str], TextStyle); 2] =
                [(&[&long, &short], SMALL.bold().middle()), (&[state], SMALL.muted().middle())];
            self.draw_header(scene, column, lines);
        }
        if self.indent > 0.0 {
            Self::draw_ellipsis(
                scene,
                Rect { y: self.area.y, h: HEADER_HEIGHT, ..self.cell(0, 0) },
            );
        }
        let values: Vec<Value> = writes.iter().map(|(value, _)| *value).collect();
        (0..self.rows.len()).for_each(|row| self.draw_stored(scene, row, &values));
        Vec::new()
    }

    /// Draws the values that a replica stores, in the columns of their writes.
    fn draw_stored(&self, scene: &mut Scene, row: usize, values: &[Value]) {
        let (node, now) = (self.node(row), self.input.snapshot.at);
        let server = &node.server;
        let is_stored = |value: &Value| {
            (server.has_value && *value == server.value) || node.siblings.contains(value)
        };
        let is_stale = server.has_value && self.input.analysis.is_stale(server.value, now);
        for (column, value) in values.iter().enumerate().filter(|(_, value)| is_stored(value)) {
            let (rect, text) = (self.cell(row, column), text::assignment(SHOWN_KEY, *value));
            let fill = if Some(*value) == self.input.newest { Fill::Solid } else { Fill::Hollow };
            let ink = cast::disc(scene, rect, &cast::Value::new("", fill));
            let style = SMALL.middle().color(ink);
            let note = if server.siblings > 1 {
                tr!("concurrent")
            } else if is_stale {
                tr!("stale")
            } else {
                ""
            };
            let lines: [(&[&str], TextStyle); 2] = [(&[&text], style.bold()), (&[note], style)];
            Self::draw_lines(scene, rect, rect.center(), lines);
            let hit = Hit::pointer_only(
                ClusterTarget::Value,
                tr!("{assignment}: stored", assignment = text),
                rect,
            );
            scene.add_hit(hit.symbol("version"));
        }
        if !values.iter().any(is_stored) {
            let older = tr!(
                "older value: {assignment}",
                assignment = text::assignment(SHOWN_KEY, server.value)
            );
            let text = if server.value == NEVER_WRITTEN {
                text::value_or(NEVER_WRITTEN, tr!("no value"))
            } else {
                older
            };
            self.draw_placeholder(scene, row, &[&text]);
        }
        if self.area.is_narrow() {
            return;
        }
        let at = Point::new(self.grid.right() + REMARK_GAP, self.row(row).center().y);
        let texts = [&*tr!("version {version}", version = server.version), &server.version];
        let texts = if server.version_needs_label { &texts[..] } else { &texts[1..] };
        if let Some(bounds) = first_fit(scene, self.area, at, texts, SMALL.muted()) {
            let label =
                tr!("{name}: {meaning}", name = server.version, meaning = server.version_help);
            scene.add_hit(
                Hit::pointer_only(ClusterTarget::Version, label, bounds).symbol("version"),
            );
        }
    }
}
