//! The shaded region of a quorum in the main picture, with its label.
//!
//! A region is a rounded rectangle around neighbouring members. If the members are not all
//! neighbours, it has several *parts*, which a line joins. Each part reaches beyond the row of
//! replicas into a *band*, which holds the label: above for writes, and below for reads.

use super::draw::{READ, WRITE};
use super::selection::ShownQuorum;
use super::target::QuorumTarget;
use machine::NodeSet;
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token, metrics};
use store_kit::replica_row::ReplicaRow;

/// The side margins of a region, as shares of a replica's column. They leave room for the line of
/// a partition, and differ so that the two outlines do not coincide.
const WRITE_MARGIN: f32 = 0.05;
pub const READ_MARGIN: f32 = 0.085;
const CORNER_RADIUS: f32 = 18.0;
/// The distance from a label to the nearest outline or line.
const LABEL_GAP: f32 = 7.0;

/// A quorum, placed in the picture.
pub struct Region<'a> {
    pub quorum: ShownQuorum<'a>,
    pub is_write: bool,
    pub row: ReplicaRow,
    /// The band, across the whole picture.
    pub band: Rect,
}

/// Returns the columns of each group of neighbours among `members`, from left to right.
pub fn neighbours(row: ReplicaRow, members: NodeSet) -> Vec<Rect> {
    let indices: Vec<usize> = members.iter().map(machine::NodeId::index).collect();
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
    fn parts(&self) -> Vec<Rect> {
        let margin = self.row.column(0).w * if self.is_write { WRITE_MARGIN } else { READ_MARGIN };
        let part = |columns: Rect| {
            columns.union(Rect { x: columns.x, w: columns.w, ..self.band }).inset(margin, 0.0)
        };
        neighbours(self.row, self.quorum.members).into_iter().map(part).collect()
    }

    /// Draws the region with the first of `wordings` that fits. The label avoids the vertical
    /// `lines` in the band, and goes beside a region that is too narrow for it.
    pub fn draw(&self, scene: &mut Scene, wordings: &[&str], lines: &[f32]) {
        let (outline, symbol) =
            if self.is_write { (WRITE, "write-quorum") } else { (READ, "read-quorum") };
        let (parts, token) = (self.parts(), outline.stroke.unwrap_or(Token::Ink));
        let Some(extent) = parts.iter().copied().reduce(Rect::union) else { return };
        for part in &parts {
            let radius = CORNER_RADIUS.min(part.w / 2.0);
            scene.rect(*part, radius, Style::fill(token).alpha(28));
            scene.rect(*part, radius, outline);
        }
        let y = self.band.center().y;
        for pair in parts.windows(2) {
            scene.line(Point::new(pair[0].right(), y), Point::new(pair[1].x, y), outline);
        }

        let style = TextStyle::new(if scene.is_narrow() { 13.0 } else { 15.0 }).bold().token(token);
        let room =
            |x: f32, right: f32| widest_between(Rect { x, w: right - x, ..self.band }, lines);
        let inside = parts.iter().map(|part| room(part.x, part.right()));
        let inside = inside.reduce(|a, b| if b.w > a.w { b } else { a }).unwrap_or(extent);
        let before = lines.iter().copied().filter(|x| *x < extent.x).fold(self.band.x, f32::max);
        let after = lines.iter().copied().filter(|x| *x > extent.right());
        let choices = [
            (inside, style.middle()),
            (room(extent.right(), after.fold(self.band.right(), f32::min)), style),
            (room(before, extent.x), style.end()),
        ];
        let choice = |text: &&str| {
            let width = metrics::text_width(text, style.font);
            choices.into_iter().find(|(room, _)| width <= room.w)
        };
        let (room, style) = wordings.iter().find_map(choice).unwrap_or(choices[0]);
        let line = room.centered(room.w, style.font.line_height());
        let label = scene.fit_text(line, wordings, style);
        let hit =
            Hit::pointer_only(QuorumTarget::Caption(symbol), wordings[0], extent.union(label));
        scene.add_hit(hit.symbol(symbol));
    }
}
