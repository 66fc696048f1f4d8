//! The shaded region of a quorum in the main picture, with its label.
//!
//! A region is a rounded rectangle around neighbouring members. If the members are not all
//! neighbours, it has several *parts*, which a line joins. Each part reaches beyond the row of
//! replicas to enclose its messages: above for writes, and below for reads. The *band* outside it
//! holds the label and the reply slots.

use super::draw::{READ, WRITE};
use super::gathering::Gathering;
use super::selection::ShownQuorum;
use super::target::QuorumTarget;
use diagram_kit::cast::{self, slots, slots_width};
use machine::{NodeId, NodeSet, Time};
use scene::{Color, Hit, Point, Rect, Scene, Style, TextStyle, metrics};
use store_kit::replica_row::ReplicaRow;

/// The side margins of a region, as shares of a replica's column. They leave room for the line of
/// a partition, and differ so that the two outlines do not coincide.
const WRITE_MARGIN: f32 = 0.05;
pub const READ_MARGIN: f32 = 0.085;
const CORNER_RADIUS: f32 = 18.0;
/// The distance from a label to the nearest outline or line.
const LABEL_GAP: f32 = 7.0;
/// The distance from the slots to the line of a client, which lets a token pass.
const TOKEN_GAP: f32 = 32.0;

/// A quorum, placed in the picture.
pub struct Region<'a> {
    pub quorum: ShownQuorum<'a>,
    pub is_write: bool,
    pub row: ReplicaRow,
    /// The band, across the whole picture.
    pub band: Rect,
    /// The progress of a scripted request, and the time of the picture.
    pub gathering: Option<&'a Gathering<'a>>,
    pub now: Time,
    /// The number of reply slots, and the contents of the filled ones.
    pub slots: (usize, Vec<cast::Value>),
}

/// Returns the columns of each group of neighbours among `members`, from left to right.
pub fn neighbours(row: ReplicaRow, members: NodeSet) -> Vec<Rect> {
    let indices: Vec<usize> = members.iter().map(NodeId::index).collect();
    let span = |group: &[usize]| row.column(group[0]).union(row.column(group[group.len() - 1]));
    indices.chunk_by(|a, b| a + 1 == *b).map(span).collect()
}

/// Returns the widest part of `room` that none of the vertical `lines` crosses, with a margin.
pub fn widest_between(room: Rect, lines: &[f32]) -> Rect {
    let starts = lines.iter().copied().filter(|x| *x > room.x && *x < room.right());
    let part = |x: f32| {
        let end = lines.iter().copied().filter(|end| *end > x).fold(room.right(), f32::min);
        Rect { x, w: end - x, ..room }
    };
    let widest = starts.map(part).fold(part(room.x), |a, b| if b.w > a.w { b } else { a });
    widest.inset(LABEL_GAP.min(widest.w / 2.0), 0.0)
}

impl Region<'_> {
    /// Returns the vertical position of the edge that faces the band.
    fn edge(&self) -> f32 {
        if self.is_write { self.band.bottom() } else { self.band.y }
    }

    /// Returns the widths by which a group of neighbours has yet to grow to the left and the right.
    fn missing_widths(&self, group: &[NodeId]) -> [f32; 2] {
        let Some(it) = self.gathering else { return [0.0; 2] };
        let missing = |id: &NodeId| (1.0 - it.grown_share(*id, self.now)) * self.row.column(0).w;
        let left = group.iter().filter(|id| **id < it.coordinator).map(missing);
        let right = group.iter().rev().filter(|id| **id > it.coordinator).map(missing);
        [left.take_while(|width| *width > 0.0).sum(), right.take_while(|width| *width > 0.0).sum()]
    }

    fn parts(&self) -> Vec<Rect> {
        let margin = self.row.column(0).w * if self.is_write { WRITE_MARGIN } else { READ_MARGIN };
        let members: Vec<NodeId> = self.quorum.members.iter().collect();
        let part = |(group, columns): (&[NodeId], Rect)| {
            let whole =
                columns.union(Rect { y: self.edge(), h: 0.0, ..columns }).inset(margin, 0.0);
            let [left, right] = self.missing_widths(group);
            Rect { x: whole.x + left, w: whole.w - left - right, ..whole }
        };
        let groups = members.chunk_by(|a, b| a.0 + 1 == b.0);
        groups
            .zip(neighbours(self.row, self.quorum.members))
            .map(part)
            .filter(|it| it.w > 0.0)
            .collect()
    }

    /// Draws the region, its slots and the first of `wordings` that fits between the vertical
    /// `lines` in the band.
    pub fn draw(&self, scene: &mut Scene, wordings: &[&str], lines: &[f32]) {
        let (outline, symbol) =
            if self.is_write { (WRITE, "write-quorum") } else { (READ, "read-quorum") };
        let (parts, color) = (self.parts(), outline.stroke.unwrap_or(Color::Ink));
        for part in &parts {
            let radius = CORNER_RADIUS.min(part.w / 2.0);
            scene.rect(*part, radius, Style::fill(color).alpha(28));
            scene.rect(*part, radius, outline);
        }
        for pair in parts.windows(2) {
            let [from, to] = [pair[0], pair[1]].map(|it| Point::new(it.center().x, self.edge()));
            scene.line(from, to, outline);
        }
        let extent = parts.into_iter().reduce(Rect::union);
        let coordinator = self.gathering.map(|it| self.row.column(it.coordinator.index()));
        let anchor = coordinator.or(extent).unwrap_or(self.band).center().x;
        let style = TextStyle::new(if scene.is_narrow() { 13.0 } else { 15.0 }).bold().color(color);
        let label = self.draw_label(scene, (wordings, style), anchor, lines);
        let hit =
            Hit::pointer_only(QuorumTarget::Caption(symbol), wordings[0], extent.unwrap_or(label));
        scene.add_hit(hit.symbol(symbol));
    }

    /// Draws the label and the slots as near to `anchor` as the `lines` allow.
    fn draw_label(
        &self,
        scene: &mut Scene,
        (wordings, style): (&[&str], TextStyle),
        anchor: f32,
        lines: &[f32],
    ) -> Rect {
        let width = |text: &str| metrics::text_width(text, style.font) + 1.0;
        let choose = |count: usize, gap: f32| {
            let row = if count == 0 { 0.0 } else { slots_width(count) + LABEL_GAP };
            wordings.iter().find_map(|text| {
                let place = |gap| self.place(width(text) + row, gap, anchor, lines);
                Some((*text, count, place(gap).or_else(|| place(LABEL_GAP))?))
            })
        };
        let Some((text, count, block)) =
            choose(self.slots.0, TOKEN_GAP).or_else(|| choose(0, LABEL_GAP))
        else {
            return scene.fit_text(self.band, wordings, style);
        };
        let half = slots_width(count) / 2.0;
        let (label_x, slots_x) = if block.center().x < anchor {
            (block.x, block.right() - half)
        } else {
            (block.right() - width(text), block.x + half)
        };
        let y = block.center().y;
        scene.text_middle(Point::new(label_x, y), text, style);
        slots(scene, Point::new(slots_x, y), count, &self.slots.1);
        block
    }

    /// Returns the part of the band with this width that is nearest to `anchor`, and that keeps a
    /// gap to the `lines`.
    fn place(&self, width: f32, gap: f32, anchor: f32, lines: &[f32]) -> Option<Rect> {
        let starts = lines.iter().map(|x| x + gap).chain([self.band.x]);
        let blocks = starts.filter_map(|start| {
            let ends = lines.iter().filter(|x| **x + gap > start).map(|x| x - gap);
            let last = ends.fold(self.band.right(), f32::min) - width;
            (start <= last).then(|| Rect {
                x: (anchor - width / 2.0).max(start).min(last),
                w: width,
                ..self.band
            })
        });
        // Of two equally near places, the one towards the middle is next to more of the quorum.
        let anchor = anchor + (self.band.center().x - anchor).signum();
        blocks.min_by_key(|it| (it.center().x - anchor).abs() as u32)
    }
}
