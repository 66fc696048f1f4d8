//! The view "Logs": a table with a row for each replica. Its columns are the entries of the logs
//! or, if the store has no logs, the writes whose values a replica may store.
//!
//! A row has the replica's name and role, then its cells, then a remark such as its commit index.
//! A legend below the table explains the cells. A list of texts has alternatives, longest first.

mod columns;
mod versions;

use super::entries::{describe_log, entry_labels, term_label};
use super::{ViewInput, server, state_symbol, target};
use crate::cluster::record::{EventKind, StoreEvent};
use crate::cluster::snapshot::{ProcessStatus, ProcessView};
use crate::cluster::store::{EntryContent, LogEntry, LogView, Role};
use crate::cluster::text_alternative::role_name;
use diagram_kit::cast::{self, Fill, Node, Status};
use diagram_kit::lanes::HAIRLINE;
use diagram_kit::parts::label::{first_fit, try_fit};
use diagram_kit::parts::text::attributes;
use diagram_kit::target::ClusterTarget;
use figure::sentences;
use i18n::{tr, translate};
use machine::NodeId;
use protocols::store::client::Op;
use protocols::store::reason::Reason;
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, metrics, number};

const SMALL: TextStyle = TextStyle::new(13.0);

/// The heights of the column headers and of the legend, and the range of a row's height.
const HEADER_HEIGHT: f32 = 38.0;
const LEGEND_HEIGHT: f32 = 26.0;
const ROW_MIN: f32 = 22.0;
const ROW_MAX: f32 = 64.0;

/// The width of the cells' area below which nothing is drawn.
const GRID_WIDTH_MIN: f32 = 40.0;
const CELL_MARGIN: f32 = 3.0;
const CELL_HEIGHT_MAX: f32 = 44.0;
/// The width before the first column, for the ellipsis that stands for earlier columns.
const ELLIPSIS_WIDTH: f32 = 14.0;

/// The distances from the cells to the remarks, and to the middle of the legend.
const REMARK_GAP: f32 = 12.0;
const LEGEND_OFFSET: f32 = 16.0;

/// The distance between two lines of text, and the height of a box that can hold both.
const LINE_HEIGHT: f32 = 16.0;
const TWO_LINES_HEIGHT: f32 = 33.0;

struct Table<'a> {
    input: &'a ViewInput<'a>,
    area: Rect,
    /// The area of the cells. The names are to its left, and the remarks to its right.
    grid: Rect,
    /// The replicas that have a row.
    rows: Vec<NodeId>,
    row_height: f32,
    columns: usize,
    /// The width before the first column. It is zero unless earlier columns are left out.
    indent: f32,
}

/// Draws the view in the middle of `area`.
pub fn draw(input: &ViewInput<'_>, area: Rect, scene: &mut Scene) {
    let snapshot = input.snapshot;
    let (names_width, remarks_width) = if area.is_narrow() { (98.0, 0.0) } else { (160.0, 170.0) };
    // A narrow legend of logs wraps.
    let legend_height =
        LEGEND_HEIGHT + if area.is_narrow() && snapshot.has_logs { LINE_HEIGHT } else { 0.0 };
    let (width, height) =
        (area.w - names_width - remarks_width, area.h - HEADER_HEIGHT - legend_height);
    if width < GRID_WIDTH_MIN || height < ROW_MIN {
        return;
    }
    let is_replica = |id: &NodeId| {
        let node = &snapshot.nodes[id.index()];
        node.log.is_some() || node.server.special_role.is_empty()
    };
    let mut rows: Vec<NodeId> = snapshot.all_servers().iter().filter(is_replica).collect();
    let total = rows.len();
    rows.truncate((height / ROW_MIN) as usize);
    let row_height = (height / rows.len().max(1) as f32).min(ROW_MAX);
    let rows_height = row_height * rows.len() as f32;
    scene.spare_height = height - rows_height;
    let area = area.inset(0.0, scene.spare_height / 2.0);
    let grid = Rect::new(area.x + names_width, area.y + HEADER_HEIGHT, width, rows_height);
    let (columns, has_earlier) = columns::count(input, width);
    let indent = if has_earlier { ELLIPSIS_WIDTH } else { 0.0 };
    let table = Table { input, area, grid, rows, row_height, columns, indent };
    (0..table.rows.len()).for_each(|row| table.draw_name(scene, row));
    let legend =
        if snapshot.has_logs { table.draw_logs(scene) } else { table.draw_versions(scene) };
    if table.rows.len() < total {
        let text = tr!("{count} more replica is not shown."
            | "{count} more replicas are not shown." % total - table.rows.len());
        let at = Point::new(area.x, grid.bottom() + LEGEND_OFFSET);
        first_fit(scene, area, at, &[&text], SMALL.muted());
    } else {
        table.draw_legend(scene, &legend);
    }
}

/// Returns the log of a replica, whether it is running or has crashed.
fn any_log(node: &ProcessView) -> Option<&LogView> {
    node.log.as_ref().or(node.stored_log.as_ref())
}

/// The kinds of cell in a table: the message key of the meaning, the colour, and true for a filled
/// cell.
type Legend = Vec<(&'static str, Color, bool)>;

/// Returns true if the newest `leader` removes an entry of `log` on contact.
fn conflicts(log: &LogView, entry: &LogEntry, leader: Option<&LogView>) -> bool {
    leader.is_some_and(|leader| {
        let leader_entry = leader.entries.iter().find(|it| it.index == entry.index);
        // Past the end of the leader's log, an entry of an older term will be overwritten.
        let is_surplus = entry.index > leader.last && entry.term < leader.term;
        // A replica in a later term does not follow this leader.
        log.term <= leader.term && leader_entry.map_or(is_surplus, |it| it.term != entry.term)
    })
}

/// Draws the box of an entry that conflicts, and adds its kind to the legend.
fn draw_conflict(scene: &mut Scene, rect: Rect, is_committed: bool, legend: &mut Legend) {
    cast::entry_box(scene, rect, Color::Red, is_committed);
    let meaning =
        if is_committed { tr!(const "committed, but conflicts") } else { tr!(const "conflicts") };
    if !legend.contains(&(meaning, Color::Red, is_committed)) {
        legend.push((meaning, Color::Red, is_committed));
    }
}

impl Table<'_> {
    fn node(&self, row: usize) -> &ProcessView {
        &self.input.snapshot.nodes[self.rows[row].index()]
    }

    fn row(&self, row: usize) -> Rect {
        Rect { y: self.grid.y + self.row_height * row as f32, h: self.row_height, ..self.area }
    }

    fn cell(&self, row: usize, column: usize) -> Rect {
        let width = (self.grid.w - self.indent) / self.columns as f32;
        let x = self.grid.x + self.indent + width * (column as f32 + 0.5);
        let half_height = (self.row_height / 2.0 - CELL_MARGIN).min(CELL_HEIGHT_MAX / 2.0);
        let center = Point::new(x, self.row(row).center().y);
        Rect::around(center, width / 2.0 - CELL_MARGIN, half_height)
    }

    /// Writes two lines around `at`, or only the first if `rect` is low. Each line lists its
    /// wordings, longest first.
    fn draw_lines(scene: &mut Scene, rect: Rect, at: Point, lines: [(&[&str], TextStyle); 2]) {
        let [(first, first_style), (second, second_style)] = lines;
        let has_second = rect.h >= TWO_LINES_HEIGHT && second.iter().any(|text| !text.is_empty());
        let shift = if has_second { LINE_HEIGHT / 2.0 } else { 0.0 };
        first_fit(scene, rect, at.offset(0.0, -shift), first, first_style);
        if has_second {
            first_fit(scene, rect, at.offset(0.0, shift), second, second_style);
        }
    }

    /// Draws a row's replica with its role and term, and the rule above the row.
    fn draw_name(&self, scene: &mut Scene, row: usize) {
        let (id, node, rect) = (self.rows[row], self.node(row), self.row(row));
        scene.line(
            Point::new(rect.x, rect.y),
            Point::new(rect.right(), rect.y),
            HAIRLINE.alpha(60),
        );
        let radius_max = if self.area.is_narrow() { 12.0 } else { 17.0 };
        let radius = (self.row_height / 2.0 - 2.0).min(radius_max);
        let at = Point::new(rect.x + radius + 2.0, rect.center().y);
        // A log shows the values itself, and a fill beside the role would seem to mark the leader.
        let Node { mut value, status, .. } = server::node(self.input, id, "");
        if node.log.is_some() {
            value.fill = Fill::Hollow;
        }
        // The circle is the header of a row, so it has the name even after a crash.
        let ink = cast::disc(scene, Rect::around(at, radius, radius), &value);
        let ink = if status == Status::Crashed { Color::Gray } else { ink };
        let name = &self.input.names.name(id);
        try_fit(
            scene,
            Rect::around(at, radius, radius),
            at,
            &[name],
            TextStyle::new(13.0).bold().middle().color(ink),
        );
        let role = match (node.status, node.server.role) {
            (ProcessStatus::Running, Role::Peer | Role::Follower) => match node.server.special_role
            {
                "" if node.log.is_some() => tr!("follower"),
                "" => tr!("replica"),
                special_role => special_role,
            },
            _ => role_name(true, node),
        };
        let term = any_log(node).map(|log| term_label(log, log.term));
        let sides = self.input.sides;
        // The first side is the largest.
        let mut is_cut_off = sides.len() > 1 && !sides[0].side.contains(id);
        let mut at = at.offset(radius + 7.0, 0.0);
        let bounds = Rect { w: self.grid.x - rect.x, ..rect };
        let has_third_line = self.area.is_narrow() && rect.h >= TWO_LINES_HEIGHT + LINE_HEIGHT;
        if is_cut_off && has_third_line && term.is_some() {
            let below = at.offset(0.0, LINE_HEIGHT);
            first_fit(scene, bounds, below, &[tr!("cut off")], SMALL.color(Color::Red));
            (at.y, is_cut_off) = (at.y - LINE_HEIGHT / 2.0, false);
        }
        let (long, short) = match (term, is_cut_off) {
            (Some(term), true) => (attributes(&[&term, tr!("cut off")]), tr!("cut off").to_owned()),
            (None, true) => (String::new(), tr!("cut off").to_owned()),
            (term, false) => (String::new(), term.unwrap_or_default()),
        };
        let style = SMALL.color(if is_cut_off { Color::Red } else { Color::Muted });
        let lines: [(&[&str], TextStyle); 2] = [(&[role], SMALL), (&[&long, &short], style)];
        Self::draw_lines(scene, bounds, at, lines);
        let hit = Hit::new(target(self.input.names, id), server::label(self.input, id), bounds);
        scene.add_hit(hit.symbol(state_symbol(node)));
    }

    /// Writes the header of a column.
    fn draw_header(&self, scene: &mut Scene, column: usize, lines: [(&[&str], TextStyle); 2]) {
        let rect =
            Rect { y: self.area.y, h: HEADER_HEIGHT, ..self.cell(0, column) }.inset(-2.0, 0.0);
        Self::draw_lines(scene, rect, rect.center(), lines);
    }

    /// Writes a remark to the right of a row's cells. A narrow table has no column for remarks.
    fn draw_remark(&self, scene: &mut Scene, row: usize, lines: [(&[&str], TextStyle); 2]) {
        if self.area.is_narrow() {
            return;
        }
        let rect = self.row(row);
        Self::draw_lines(
            scene,
            rect,
            Point::new(self.grid.right() + REMARK_GAP, rect.center().y),
            lines,
        );
    }

    /// Writes the ellipsis that stands for the cells before `next`.
    fn draw_ellipsis(scene: &mut Scene, next: Rect) {
        let at = Point::new(next.x - ELLIPSIS_WIDTH / 2.0 - 2.0, next.center().y);
        scene.text_middle(at, "…", SMALL.muted().middle());
    }

    /// Writes a text in place of a row's cells.
    fn draw_placeholder(&self, scene: &mut Scene, row: usize, texts: &[&str]) {
        let at = Point::new(self.grid.x + 6.0, self.row(row).center().y);
        let down = [tr!("replica" => "down")];
        let texts = if self.node(row).status == ProcessStatus::Crashed { &down } else { texts };
        first_fit(scene, self.grid, at, texts, SMALL.muted());
    }

    fn draw_legend(&self, scene: &mut Scene, legend: &Legend) {
        let (indent, text_offset, item_spacing) = (10.0, 14.0, 36.0);
        let mut at = Point::new(self.area.x + indent, self.grid.bottom() + LEGEND_OFFSET);
        for &(meaning, color, filled) in legend {
            let meaning = translate(meaning);
            let width = metrics::text_width(meaning, SMALL.font);
            if at.x + text_offset + width > self.area.right() {
                at = Point::new(self.area.x + indent, at.y + LINE_HEIGHT);
            }
            let text_at = at.offset(text_offset, 0.0);
            if first_fit(scene, self.area, text_at, &[meaning], SMALL.muted()).is_some() {
                cast::entry_box(scene, Rect::around(at, 9.0, 6.0), color, filled);
            }
            at.x += width + item_spacing;
        }
    }

    /// Draws a column for each of the last indices of the longest log.
    fn draw_logs(&self, scene: &mut Scene) -> Legend {
        let nodes = &self.input.snapshot.nodes;
        let first = columns::last_index(self.input).saturating_sub(self.columns as u32) + 1;
        for (column, index) in (first..).take(self.columns).enumerate() {
            let texts = [&*tr!("entry {index}"), &*index.to_string()];
            self.draw_header(scene, column, [(&texts, SMALL.muted().middle()), (&[], SMALL)]);
        }
        let leaders = nodes.iter().filter(|node| node.server.role == Role::Leader);
        let leader = leaders.filter_map(|node| node.log.as_ref()).max_by_key(|log| log.term);
        let mut legend = vec![
            (tr!(const "known committed"), Color::Blue, true),
            (tr!(const "not known committed"), Color::Blue, false),
        ];
        for row in 0..self.rows.len() {
            match &self.node(row).log {
                Some(log) => self.draw_log(scene, (row, first), log, leader, &mut legend),
                None => self.draw_stored_log(scene, (row, first), leader, &mut legend),
            }
            // A snapshot can also have replaced the entries of the first columns.
            let mut entries = any_log(self.node(row)).into_iter().flat_map(|log| &log.entries);
            if let Some(entry) = entries.find(|it| it.index >= first).filter(|it| it.index > 1) {
                Self::draw_ellipsis(scene, self.cell(row, (entry.index - first) as usize));
            }
        }
        legend
    }

    /// Returns true if any server has executed the write in an entry, which proves its commit.
    fn is_executed(&self, entry: &LogEntry) -> bool {
        let EntryContent::Write(key, value) = entry.content else { return false };
        let operations = self.input.analysis.operations();
        let Some(write) = operations.iter().find(|it| it.op == Op::Write(key, value)) else {
            return false;
        };
        let (execution, now) = (Reason::Executed(write.id, entry.index), self.input.snapshot.at);
        self.input.record.reasons.iter().any(|(at, _, reason)| *at <= now && *reason == execution)
    }

    /// Draws a log from the index `first`. An entry is red if it conflicts with the log of the
    /// newest `leader`, which removes it on contact.
    fn draw_log(
        &self,
        scene: &mut Scene,
        (row, first): (usize, u32),
        log: &LogView,
        leader: Option<&LogView>,
        legend: &mut Legend,
    ) {
        let snapshot = self.installed_snapshot(self.rows[row]);
        if snapshot == Some(log.last) && log.entries.iter().all(|entry| entry.index < first) {
            let text = tr!("snapshot up to entry {index}", index = log.last);
            self.draw_placeholder(scene, row, &[&text, tr!("snapshot")]);
        } else if log.last < first {
            let text = tr!("ends at entry {index}", index = log.last);
            self.draw_placeholder(
                scene,
                row,
                &[if log.last == 0 { tr!("log" => "empty") } else { &text }],
            );
        }
        for entry in log.entries.iter().filter(|entry| entry.index >= first) {
            let rect = self.cell(row, (entry.index - first) as usize);
            let is_known = entry.index <= log.commit;
            if conflicts(log, entry, leader) {
                draw_conflict(scene, rect, is_known || self.is_executed(entry), legend);
            } else {
                cast::entry_box(scene, rect, Color::Blue, is_known);
            }
            let title = self.draw_entry_text(scene, rect, (log, entry), SMALL);
            let label = sentences(&title, &describe_log(log));
            scene.add_hit(Hit::pointer_only(ClusterTarget::Log, label, rect).symbol("log"));
            if entry.index == log.commit {
                // A bar after the entry marks the commit index.
                let top = Point::new(rect.right() + 3.0, rect.y - 2.0);
                scene.line(top, top.offset(0.0, rect.h + 4.0), Style::stroke(Color::Ink, 2.5));
            }
        }
        let commit = match log.commit {
            0 => tr!("knows of no commit").to_owned(),
            index => tr!("committed up to entry {index}"),
        };
        let (event, color) = match snapshot {
            Some(_) => (tr!("installed a snapshot").to_owned(), Color::Blue),
            None => (self.latest_truncation(self.rows[row]).unwrap_or_default(), Color::Red),
        };
        self.draw_remark(scene, row, [(&[&commit], SMALL), (&[&event], SMALL.color(color))]);
    }

    /// Draws the log on a crashed replica's disk from the index `first`, in grey. A committed
    /// entry that conflicts with the log of the newest `leader` is red.
    fn draw_stored_log(
        &self,
        scene: &mut Scene,
        (row, first): (usize, u32),
        leader: Option<&LogView>,
        legend: &mut Legend,
    ) {
        let Some(log) = self.node(row).stored_log.as_ref().filter(|log| log.last >= first) else {
            return self.draw_placeholder(scene, row, &[]);
        };
        for entry in log.entries.iter().filter(|entry| entry.index >= first) {
            let rect = self.cell(row, (entry.index - first) as usize);
            if conflicts(log, entry, leader) && self.is_executed(entry) {
                draw_conflict(scene, rect, true, legend);
            } else {
                scene.rect(rect, 3.0, Style::stroke(Color::Gray, 1.25).dotted());
            }
            let title = self.draw_entry_text(scene, rect, (log, entry), SMALL.muted());
            let label = sentences(&title, tr!("This entry is on the disk of a crashed replica."));
            scene.add_hit(Hit::pointer_only(ClusterTarget::Log, label, rect).symbol("log"));
        }
        self.draw_remark(scene, row, [(&[tr!("kept on disk")], SMALL.muted()), (&[], SMALL)]);
    }

    /// Writes the content and the term of an entry, and returns them as a sentence.
    fn draw_entry_text(
        &self,
        scene: &mut Scene,
        rect: Rect,
        (log, entry): (&LogView, &LogEntry),
        style: TextStyle,
    ) -> String {
        let [long, short] = entry_labels(self.input.names, entry.content);
        let term = term_label(log, entry.term);
        let number = entry.term.to_string();
        let lines: [(&[&str], TextStyle); 2] =
            [(&[&long, &short], style.bold().middle()), (&[&term, &number], style.middle())];
        Self::draw_lines(scene, rect, rect.center(), lines);
        tr!("Entry {index}, {term}: {content}.", index = entry.index, content = long)
    }

    /// Returns the last index of the snapshot that a replica has installed, unless the replica has
    /// truncated its log or lost its disk since.
    fn installed_snapshot(&self, id: NodeId) -> Option<u32> {
        let past = self.input.record.events_until(self.input.snapshot.at);
        let own = past.iter().rev().filter(|event| event.node == id).map(|event| &event.kind);
        own.take_while(|kind| {
            !matches!(kind, EventKind::Noted(StoreEvent::Truncated(_)) | EventKind::Restarted(true))
        })
        .find_map(|kind| kind.note()?.installed_snapshot())
    }

    /// Describes the last time that a replica removed entries from its log.
    fn latest_truncation(&self, id: NodeId) -> Option<String> {
        let past = self.input.record.events_until(self.input.snapshot.at);
        let event = past.iter().rfind(|event| {
            event.node == id && matches!(event.kind, EventKind::Noted(StoreEvent::Truncated(_)))
        })?;
        Some(tr!("truncated at {time} s", time = number::seconds(event.at.as_us(), 2)))
    }
}
