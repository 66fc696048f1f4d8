//! Draws a wall: a column for each run, and across the columns a row of bricks for each node.
//!
//! The *head* of a column shows the run's number, and the run as a triangle of nodes, or as a
//! stack if the wall is narrow. If the wall is too low for either, it shows only the proposals.

mod footer;
mod nodes;

use super::cell::{self, Cell};
use crate::painting::PuzzleTarget;
use crate::wall::run::NODES;
use crate::wall::{Brick, PaintedWall, Wall, WallKind, WallTarget, text};
use figure::names::node::marked;
use i18n::tr;
use machine::NodeId;
use scene::{Color, Glide, Hit, Rect, Scene, Shape, Style, TEXT, TextStyle};

/// The heights of the title, of a run's number, and of the row of results.
const TITLE: f32 = 20.0;
const NUMBER: f32 = 20.0;
const RESULTS: f32 = 22.0;
/// The heights of a run as a triangle, as a stack, and as a line of proposals.
const TRIANGLE: f32 = 86.0;
const STACK: f32 = 100.0;
const LINE: f32 = 18.0;
/// The smallest width of a column with a triangle.
const TRIANGLE_WIDTH: f32 = 72.0;
/// The range of the height of a row of bricks, with its joint.
const ROW_MIN: f32 = 39.0;
const ROW_MAX: f32 = 52.0;
/// The space above and below a triangle or a stack.
const HEAD_PADDING: f32 = 4.0;
/// The gap between two bricks.
const JOINT: f32 = 4.0;

/// The way in which the head of a column shows its run.
#[derive(Clone, Copy, PartialEq)]
enum Head {
    Triangle,
    Stack,
    Line,
}

impl Head {
    /// Returns the height, without the run's number.
    fn height(self) -> f32 {
        match self {
            Self::Triangle => TRIANGLE,
            Self::Stack => STACK,
            Self::Line => LINE,
        }
    }
}

/// The rectangle of all bricks, which the runs and the nodes divide evenly.
#[derive(Clone, Copy)]
struct Grid {
    rect: Rect,
    runs: usize,
    joint: f32,
}

impl Grid {
    /// Returns the part of the grid that belongs to one run.
    fn column(self, run: usize) -> Rect {
        let w = self.rect.w / self.runs as f32;
        Rect { x: self.rect.x + w * run as f32, w, ..self.rect }.inset(self.joint / 2.0, 0.0)
    }

    /// Returns the place of a node's brick, if the brick spans only one run.
    fn place(self, run: usize, node: NodeId) -> Rect {
        let h = self.rect.h / NODES.len() as f32;
        let y = self.rect.y + h * f32::from(node.0);
        Rect { y, h, ..self.column(run) }.inset(0.0, self.joint / 2.0)
    }

    fn brick(self, brick: &Brick) -> Rect {
        self.place(brick.runs.start, brick.node).union(self.place(brick.runs.end - 1, brick.node))
    }
}

/// Draws a wall in the middle of an area.
pub fn draw(painted: &PaintedWall<'_>, area: Rect, glide: Glide, scene: &mut Scene) {
    let (wall, area) = (painted.wall, area.inset(4.0, 2.0));
    if wall.kind == WallKind::Bricks {
        return draw_introduction(wall, area, scene);
    }
    let (width, names) = (area.w.min(860.0), 18.0);
    let is_wide = (width - names) / wall.runs.len() as f32 >= TRIANGLE_WIDTH;
    let footer = footer::height(painted, is_wide, scene.print);
    let spare = area.h - (NUMBER + RESULTS + footer);
    let (title, head) = match spare - 3.0 * ROW_MIN {
        room if is_wide && room >= TRIANGLE => (0.0, Head::Triangle),
        room if room >= STACK => (0.0, Head::Stack),
        _ => (TITLE, Head::Line),
    };
    let rows = 3.0 * ((spare - title - head.height()) / 3.0).clamp(ROW_MIN, ROW_MAX);
    let above = title + NUMBER + head.height();
    let height = above + rows + RESULTS + footer;
    let top = area.y + ((area.h - height) / 2.0).max(0.0);
    let frame = Rect::new(area.center().x - width / 2.0, top, width, height);
    let rect = Rect::new(frame.x + names, top + above, width - names, rows);
    let grid = Grid { rect, runs: wall.runs.len(), joint: JOINT };
    if head == Head::Line {
        let [a, b, c] = NODES.map(marked);
        let title = tr!("The proposals of {a}, {b} and {c} in each run");
        scene.fit_text(Rect { y: top, h: TITLE - 2.0, ..rect }, &[&title], TEXT.muted().middle());
    }
    (0..grid.runs).for_each(|run| draw_column(painted, grid, (run, head), scene));
    for node in NODES {
        let room = Rect { x: frame.x, w: names, ..grid.place(0, node) };
        scene.fit_text(room, &[&marked(node)], TextStyle::new(15.0).bold());
        if head == Head::Stack {
            let stack = Rect { y: rect.y - STACK, h: STACK, ..room }.inset(0.0, HEAD_PADDING);
            let y = nodes::stack_place(stack, node).y - 8.0;
            scene.fit_text(Rect { y, h: 16.0, ..room }, &[&marked(node)], TEXT.muted());
        }
    }
    // The columns come after the bricks in the keyboard's order.
    let columns = std::mem::take(&mut scene.hits);
    for (index, brick) in wall.bricks.iter().enumerate() {
        let paint = brick.paint(&painted.painting);
        let wordings = text::knowledge(brick, wall.kind);
        let detail: Vec<&str> = wordings.iter().map(String::as_str).collect();
        let target = brick.free.map_or(PuzzleTarget::Fixed(index), PuzzleTarget::Free);
        let (name, title) = (text::brick(brick, paint), text::decision(paint));
        let cell = Cell { target, paint, name, title, detail: &detail };
        cell::draw(scene, grid.brick(brick), &cell, painted.paintings);
    }
    scene.hits.extend(columns);
    if footer > 0.0 {
        footer::draw(painted, frame.split_top(height - footer).1, is_wide, glide, scene);
    }
}

/// Draws a run's background, its head, its result, and the hole that a crashed node leaves.
fn draw_column(
    painted: &PaintedWall<'_>,
    grid: Grid,
    (index, kind): (usize, Head),
    scene: &mut Scene,
) {
    let h = NUMBER + kind.height();
    let (run, bricks) = (&painted.wall.runs[index], grid.column(index).inset(1.0, 0.0));
    let head = Rect { y: bricks.y - h, h, ..bricks };
    let foot = Rect { y: bricks.bottom(), h: RESULTS, ..bricks };
    let agrees = painted.wall.agrees(index, &painted.painting);
    let (column, is_refuted) = (head.union(foot), agrees == Some(false));
    let tint = if is_refuted { Color::Red } else { Color::Gray };
    scene.rect(column, 7.0, Style::fill(tint).alpha(28));
    if painted.paintings.run == Some(index) {
        scene.rect(column, 7.0, Style::stroke(Color::Ink, 3.0));
    } else if is_refuted {
        scene.rect(column, 7.0, Style::stroke(Color::Red, 2.0));
    }
    let ((title, picture), number) = (head.split_top(NUMBER), index + 1);
    scene.fit_text(title, &[&tr!("run {number}"), &number.to_string()], TEXT.muted().middle());
    match kind {
        Head::Triangle => {
            let area = picture.inset(2.0, HEAD_PADDING);
            nodes::triangle(run, area, None, index == 0, scene);
        }
        Head::Stack => nodes::stack(run, picture.inset(0.0, HEAD_PADDING), scene),
        Head::Line => {
            let proposals = text::digits(run.proposals.map(Some), " ");
            scene.fit_text(picture, &[&proposals], TEXT.bold().middle());
        }
    }
    for node in NODES.into_iter().filter(|node| run.network.crashes(*node)) {
        let wordings = [tr!("crashed"), "\u{d7}"];
        scene.fit_text(grid.place(index, node).inset(0.0, 9.0), &wordings, TEXT.muted().middle());
    }
    let style = if is_refuted { TEXT.bold().color(Color::Red) } else { TEXT.muted() };
    match agrees {
        Some(false) if foot.w < 62.0 => {
            scene.mark(foot.center(), Shape::Cross, 5.0, Style::stroke(Color::Red, 2.5));
        }
        _ => _ = scene.fit_text(foot, &[text::agreement(agrees), "="], style.middle()),
    }
    let name = text::column(painted, index);
    scene.add_hit(Hit::pointer_only(WallTarget::Column(number), name.clone(), foot));
    scene.add_hit(Hit::new(WallTarget::Column(number), name, head.inset(-JOINT / 2.0, 0.0)));
}

/// Draws two runs with unpainted bricks, and says which nodes can tell the runs apart.
fn draw_introduction(wall: &Wall, area: Rect, scene: &mut Scene) {
    let area = area.centered(area.w.min(700.0), area.h.min(320.0));
    let is_wide = area.w >= 560.0;
    let (left, right) = if is_wide { (76.0, 90.0) } else { (18.0, 54.0) };
    let (heads, rect) = Rect { x: area.x + left, w: area.w - left - right, ..area }
        .split_top((area.h - 132.0).max(0.0));
    let (grid, node) = (Grid { rect, runs: wall.runs.len(), joint: JOINT }, wall.first_to_tell());
    for (index, run) in wall.runs.iter().enumerate() {
        let (title, head) = Rect { y: heads.y, h: heads.h, ..grid.column(index) }.split_top(26.0);
        scene.fit_text(
            title,
            &[&text::first_heard(run, node)],
            TextStyle::new(15.0).bold().middle(),
        );
        let head = head.centered(head.w.min(180.0), (head.h - 8.0).min(150.0));
        nodes::triangle(run, head.inset(4.0, 0.0), Some(node), true, scene);
    }
    for brick in &wall.bricks {
        let (place, is_shared) = (grid.brick(brick), brick.runs.len() > 1);
        if is_shared {
            scene.rect(place, 5.0, Style::fill(Color::Yellow));
        }
        scene.rect(place, 5.0, Style::stroke(Color::Ink, 1.25));
        let ink = if is_shared { Color::Night } else { Color::Ink };
        let wordings = text::knowledge(brick, wall.kind);
        scene.fit_text(
            place.inset(4.0, 0.0),
            &[&wordings[0]],
            TextStyle::new(14.0).middle().color(ink),
        );
        if brick.runs.start > 0 {
            continue;
        }
        let node = marked(brick.node);
        let room = Rect::new(area.x, place.center().y - 9.0, left - 4.0, 18.0);
        scene.fit_text(room, &[&tr!("{node} knows"), &node], TextStyle::new(14.0).end());
        let (label, style) = if is_shared {
            (tr!("cannot tell"), TEXT.bold())
        } else {
            (tr!("can tell"), TEXT.muted())
        };
        scene.fit_text(Rect { x: rect.right() + 6.0, w: right - 6.0, ..place }, &[label], style);
    }
}
