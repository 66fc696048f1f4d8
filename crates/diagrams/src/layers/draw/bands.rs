//! The main picture: one path through three horizontal bands, from the assumptions and a limit
//! through its design patterns to their implementations.

use super::{COLOURS, MapView, SYMBOLS, TITLES};
use crate::kit::parts::label::first_fit;
use crate::layers::map::{EDGES, Edge, Layer, MapNode, Relation};
use crate::layers::path::Path;
use crate::layers::route::{applies, assumptions, missing};
use crate::layers::summary::{known_use, summary, title};
use crate::layers::target::LayersTarget;
use figure::run::Run as _;
use machine::Time;
use scene::metrics::{ellipsize, text_width, wrap};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

/// The explanation under the title of each band.
const SUBTITLES: [&str; 3] =
    ["Theorems and physics", "Ways to live with the limit", "Protocols that use a pattern"];
/// The width below which the titles of the bands go above or below the boxes.
const NARROW: f32 = 600.0;
/// The height below which a frame uses small text.
const SHORT_FRAME: f32 = 400.0;
/// The minimum width and height of a frame that uses large text.
const LARGE_FRAME: (f32, f32) = (890.0, 450.0);
const SMALL_TEXT: f32 = 13.0;
const MEDIUM_TEXT: f32 = 15.0;
const LARGE_TEXT: f32 = 16.0;

/// The borders of the bands, as fractions of the frame's height.
const NARROW_BORDERS: [f32; 4] = [0.0, 0.33, 0.66, 1.0];
const WIDE_BORDERS: [f32; 4] = [0.0, 0.33, 0.63, 1.0];
/// The space above and below the boxes of each band in a narrow frame, in pixels.
const NARROW_PADDING: [(f32, f32); 3] = [(23.0, 6.0), (40.0, 3.0), (19.0, 21.0)];
/// The same space in a wide frame, as fractions of the band's height.
const WIDE_PADDING: [(f32, f32); 3] = [(0.09, 0.2), (0.25, 0.08), (0.24, 0.07)];

// Widths in a wide frame, as multiples of the text size.
const TITLE_COLUMN_EM: f32 = 11.4;
const SUBTITLE_EM: f32 = 8.5;
const ASSUMPTIONS_EM: f32 = 11.6;
const LIMIT_MIN_EM: f32 = 19.0;
const LIMIT_MAX_EM: f32 = 25.0;
const BOX_EM: f32 = 11.0;

/// The width reserved for each implementation in a narrow frame.
const NARROW_BOX_WIDTH: f32 = 110.0;
/// The width below which a box has minimal padding.
const TIGHT_BOX: f32 = 122.0;
/// The width above which a box uses larger text.
const WIDE_BOX: f32 = 170.0;
/// The width and height above which a box also names a well-known use.
const KNOWN_USE_BOX: (f32, f32) = (200.0, 88.0);
/// The box width above which the arrow to an implementation has a label.
const USED_BY_MIN_WIDTH: f32 = 104.0;
/// The minimum distance between a corner of a box and a line that leaves the box.
const CORNER_CLEARANCE: f32 = 12.0;
/// The length of the arrow from an assumption to the limit.
const ASSUMPTION_ARROW: f32 = 30.0;
/// The maximum vertical distance between the centres of two assumptions.
const ASSUMPTION_PITCH_MAX: f32 = 32.0;
/// The height above which two assumptions leave room for a heading.
const HEADING_MIN_HEIGHT: f32 = 85.0;

/// The corner radius of bands and boxes.
const RADIUS: f32 = 8.0;
const ARROWHEAD: f32 = 5.0;
/// The outline width of a node that is selected, narrated or found by the search.
const HIGHLIGHT_WIDTH: f32 = 3.5;
/// The opacity of each layer's band and of its boxes.
const BAND_ALPHAS: [u8; 3] = [16, 22, 24];
const BOX_ALPHAS: [u8; 3] = [36, 45, 45];
/// The opacity of the cover over a node that the narration has not reached.
const VEIL_ALPHA: u8 = 140;

const SMALL: TextStyle = TextStyle::new(SMALL_TEXT);
const LINE: Style = Style::stroke(Token::Ink, 1.75);
/// The outline of a node that the assumptions rule out, and the lines that lead to it.
const RULED_OUT: Style = Style::stroke(Token::Gray, 1.25).dashed();

/// The positions and text sizes for one size of frame.
struct Layout {
    /// The area for the boxes of each band.
    rows: [Rect; 3],
    /// The size of ordinary text. Titles are larger if there is room.
    size: f32,
    /// The maximum number of boxes in a row.
    capacity: usize,
    /// True if the frame has no room for a column of titles.
    narrow: bool,
}

impl Layout {
    /// Draws the three bands with their titles, and returns the layout of their contents.
    fn draw_bands(all: Rect, scene: &mut Scene) -> Self {
        let narrow = all.w < NARROW;
        let is_large = all.w >= LARGE_FRAME.0 && all.h >= LARGE_FRAME.1;
        let roomy = if is_large { LARGE_TEXT } else { MEDIUM_TEXT };
        let size = if narrow || all.h < SHORT_FRAME { SMALL_TEXT } else { roomy };
        let area = all.inset(if narrow { 3.0 } else { 12.0 }, if narrow { 0.0 } else { 4.0 });
        let borders = if narrow { NARROW_BORDERS } else { WIDE_BORDERS };
        let rows = [0, 1, 2].map(|layer| {
            let (from, to) = (borders[layer] * area.h, borders[layer + 1] * area.h);
            let band = Rect { y: area.y + from, h: to - from, ..area }.inset(0.0, 2.5);
            scene.rect(band, RADIUS, Style::fill(COLOURS[layer]).alpha(BAND_ALPHAS[layer]));
            if narrow {
                // The last title goes below its boxes, because lines arrive from above.
                let y = if layer == 2 { band.bottom() - 11.0 } else { band.y + 10.0 };
                let style = TextStyle::new(size).bold();
                scene.text_middle(Point::new(band.x + 7.0, y), TITLES[layer], style);
                let (above, below) = NARROW_PADDING[layer];
                let row = band.inset(4.0, 0.0).split_top(above).1;
                return row.split_top((row.h - below).max(0.0)).0;
            }
            let (label, row) = band.split_left(size * TITLE_COLUMN_EM);
            let top = Point::new(label.x + 14.0, label.center().y - size * 1.1);
            scene.text_middle(top, TITLES[layer], TextStyle::new(size + 2.0).bold());
            let style = TextStyle::new(size.min(14.0)).muted();
            for (line, text) in (1..).zip(wrap(SUBTITLES[layer], style.font, size * SUBTITLE_EM)) {
                scene.text_middle(top.offset(0.0, 4.0 + size * 1.25 * line as f32), text, style);
            }
            let (above, below) = WIDE_PADDING[layer];
            let h = row.h * (1.0 - above - below);
            Rect::new(row.x, row.y + row.h * above, (row.w - 8.0).max(0.0), h)
        });
        let box_width = if narrow { NARROW_BOX_WIDTH } else { size * BOX_EM };
        Self { rows, size, narrow, capacity: ((rows[2].w / box_width) as usize).max(2) }
    }

    /// Returns the box that covers `span` of a row's `count` columns, starting at column `index`.
    fn cell(&self, row: usize, (index, span): (usize, usize), count: usize) -> Rect {
        let row = self.rows[row];
        let width = row.w / count as f32;
        let cell = Rect { x: row.x + width * index as f32, w: width * span as f32, ..row };
        cell.inset((width * 0.04 - 1.5).max(0.0), 0.0)
    }

    /// Narrows the patterns to the same width, and centres the limit above them as far as its
    /// assumptions leave room. Returns the area for those assumptions.
    fn centre_tree(&mut self, patterns: &mut [Rect]) -> Rect {
        let (row, assumptions_width) = (self.rows[0], self.size * ASSUMPTIONS_EM);
        let narrowest = patterns.iter().map(|it| it.w).fold(row.w, f32::min);
        for rect in &mut *patterns {
            *rect = rect.inset((rect.w - narrowest) / 2.0, 0.0);
        }
        let [first, last] = [patterns.first(), patterns.last()].map(|it| *it.unwrap_or(&row));
        let middle = first.center().lerp(last.center(), 0.5).x;
        let room = 2.0 * (middle - row.x - assumptions_width);
        let w = room
            .clamp(self.size * LIMIT_MIN_EM, self.size * LIMIT_MAX_EM)
            .min(row.w - assumptions_width);
        let x = (middle - w / 2.0).min(row.right() - w).max(row.x + assumptions_width);
        self.rows[0] = Rect { x, w, ..row };
        Rect { x: x - assumptions_width, w: assumptions_width, ..row }
    }

    /// Writes a title and its details in the middle of a box. A detail that does not fit is left
    /// out, and the last one has priority.
    fn draw_box_text(
        &self,
        scene: &mut Scene,
        rect: Rect,
        name: (&str, Token),
        details: &[(&str, bool)],
    ) {
        let width = rect.w - if rect.w < TIGHT_BOX { 6.0 } else { rect.w * 0.1 };
        let size = if rect.w > WIDE_BOX { self.size * 1.2 } else { self.size };
        let mut style = TextStyle::new(size).bold().middle().token(name.1);
        style.font.bold = name.0.split(' ').all(|word| text_width(word, style.font) <= width);
        let styled = |text: &str, style: TextStyle| {
            let lines = wrap(text, style.font, width).into_iter();
            lines.map(|line| (ellipsize(&line, style.font, width), style)).collect::<Vec<_>>()
        };
        let leading = |style: TextStyle| style.font.size * (1.2 + (self.size - SMALL_TEXT) * 0.1);
        let height = |lines: &[(String, TextStyle)]| -> f32 {
            lines.iter().map(|(_, style)| leading(*style)).sum()
        };
        let mut lines = styled(name.0, style);
        let title_lines = lines.len();
        for (text, muted) in details.iter().rev().filter(|it| !it.0.is_empty()) {
            let style =
                TextStyle::new(if rect.w > WIDE_BOX { self.size } else { SMALL_TEXT }).middle();
            let more = styled(text, if *muted { style.muted() } else { style });
            if height(&lines) + height(&more) <= rect.h {
                lines.splice(title_lines..title_lines, more);
            }
        }
        let mut y = rect.center().y - height(&lines) / 2.0;
        for (text, style) in lines {
            if y >= rect.y - 1.0 && y + leading(style) <= rect.bottom() + 1.0 {
                let at = Point::new(rect.center().x, y + leading(style) / 2.0);
                scene.text_middle(at, text, style);
            }
            y += leading(style);
        }
    }
}

fn top(rect: Rect) -> Point {
    Point::new(rect.center().x, rect.y)
}

fn bottom(rect: Rect) -> Point {
    Point::new(rect.center().x, rect.bottom())
}

/// Draws the last part of a line, from `from` to `tip`, with an arrowhead.
fn arrow(scene: &mut Scene, from: Point, tip: Point, possible: bool) {
    scene.line(from, tip.toward(from, ARROWHEAD), if possible { LINE } else { RULED_OUT });
    scene.arrow_head(
        from,
        tip,
        ARROWHEAD,
        Style::fill(if possible { Token::Ink } else { Token::Gray }),
    );
}

/// Makes an edge of the map a hit region along a line.
fn add_edge_hit(scene: &mut Scene, ends: (&MapNode, &MapNode), from: Point, to: Point) {
    let joins = |edge: &Edge| (edge.from().id, edge.to().id) == (ends.0.id, ends.1.id);
    let Some(index) = EDGES.iter().position(joins) else { return };
    let (target, label) = (LayersTarget::Edge(index), EDGES[index].sentence());
    scene.add_hit(Hit::pointer_only(target, label, Rect::around(to, 4.0, 4.0)).along(from, to));
}

impl MapView<'_> {
    /// Draws the main picture.
    pub fn draw_path(&self, all: Rect, scene: &mut Scene) {
        let (path, mut layout) = (Path::new(self.params), Layout::draw_bands(all, scene));
        let columns = path.columns(self.params, layout.capacity);
        let count = columns.iter().map(|nodes| nodes.len().max(1)).sum();
        let (mut patterns, mut boxes, mut first) = (Vec::new(), Vec::new(), 0);
        for nodes in &columns {
            patterns.push(layout.cell(1, (first, nodes.len().max(1)), count));
            for (index, node) in (first..).zip(nodes) {
                boxes.push((patterns.len() - 1, *node, layout.cell(2, (index, 1), count)));
            }
            first += nodes.len().max(1);
        }
        if !layout.narrow {
            let area = layout.centre_tree(&mut patterns);
            self.draw_assumptions(scene, &layout, path.limit, area);
        }
        self.draw_branches(scene, &layout, &path, &patterns);
        self.draw_node(scene, &layout, path.limit, layout.rows[0]);
        for (edge, rect) in path.patterns.iter().zip(&patterns) {
            self.draw_node(scene, &layout, edge.to(), *rect);
        }
        for (index, node, rect) in &boxes {
            let (pattern, above, tip) = (path.patterns[*index].to(), patterns[*index], top(*rect));
            let possible = applies(self.params, pattern) && applies(self.params, node);
            let mut start = Point::new(tip.x, above.bottom());
            if (tip.x - above.center().x).abs() > above.w / 2.0 - CORNER_CLEARANCE {
                // The box is not below its pattern, so the line branches off a common stem.
                let stem_clearance = layout.size * 4.0 - 33.0;
                start.y = tip.y - stem_clearance;
                let fork = Point::new(above.center().x, start.y);
                let style = if possible { LINE } else { RULED_OUT };
                scene.line(bottom(above), fork, style);
                scene.line(fork, start, style);
            }
            arrow(scene, start, tip, possible);
            add_edge_hit(scene, (pattern, node), start, tip);
            if rect.w > USED_BY_MIN_WIDTH {
                let style = TextStyle::new(layout.size);
                let at = tip.offset(8.0, 17.0 - layout.size * 2.05);
                scene.text_middle(at, "used by", if possible { style } else { style.muted() });
            }
            self.draw_node(scene, &layout, node, *rect);
        }
        self.draw_other_limits(scene, &layout, &path);
        let hidden = path.implementations.len() - boxes.len();
        if hidden > 0 {
            let x = if layout.narrow { all.w - 124.0 } else { 26.0 };
            let rect = Rect::new(x, all.h - if layout.narrow { 25.0 } else { 30.0 }, 120.0, 24.0);
            let label = format!("{hidden} more not shown");
            scene.text_middle(Point::new(x, rect.center().y), label.as_str(), SMALL.muted());
            scene.add_hit(Hit::new(LayersTarget::More(path.limit.id), label, rect));
        }
    }

    /// Names the other limits that follow, so that an assumption has a visible effect even if the
    /// chosen limit does not depend on it.
    fn draw_other_limits(&self, scene: &mut Scene, layout: &Layout, path: &Path) {
        let (limit, wordings) = (layout.rows[0], path.other_limits(self.params));
        let wordings: Vec<&str> = wordings.iter().map(String::as_str).collect();
        if layout.narrow {
            let area = Rect::new(limit.x + 56.0, limit.y - 24.0, limit.w - 55.0, 24.0);
            let at = Point::new(limit.right(), limit.y - 13.0);
            first_fit(scene, area, at, &wordings, SMALL.end());
        } else {
            let area = Rect::new(24.0, limit.bottom(), limit.center().x - 32.0, 26.0);
            let at = Point::new(26.0, limit.bottom() + layout.size - 2.0);
            first_fit(scene, area, at, &wordings, SMALL);
        }
    }

    /// Draws the assumptions of a limit in `area`, each with an arrow to the area's right edge.
    fn draw_assumptions(&self, scene: &mut Scene, layout: &Layout, limit: &MapNode, area: Rect) {
        let (needs, style) = (assumptions(self.params, limit), TextStyle::new(layout.size));
        let (x, middle) = (area.x + (area.w - ASSUMPTION_ARROW) / 2.0, area.center().y);
        let pitch = (area.h / needs.len().max(1) as f32).min(ASSUMPTION_PITCH_MAX);
        let first = middle - pitch * (needs.len() as f32 - 1.0) / 2.0;
        if needs.is_empty() {
            return scene.text_middle(Point::new(x, middle), "Always applies", style.middle());
        }
        if needs.len() == 1 || (needs.len() == 2 && area.h > HEADING_MIN_HEIGHT) {
            let heading = if applies(self.params, limit) { "You assume" } else { "It needs" };
            scene.text_middle(Point::new(x, first - pitch * 0.6 - 8.0), heading, style.middle());
        }
        for (index, (text, assumed)) in needs.into_iter().enumerate() {
            let at = Point::new(x, first + pitch * index as f32);
            let rect = Rect::around(at, x - area.x, pitch * 0.44);
            let outline = if assumed { LINE } else { RULED_OUT };
            scene.rect(rect, rect.h / 2.0, outline.filled(Token::Surface));
            let style = if assumed { style } else { style.muted() };
            scene.text_middle(at, text, style.middle());
            arrow(scene, Point::new(rect.right(), at.y), Point::new(area.right(), at.y), assumed);
            let label = format!("{text}: {}assumed", if assumed { "" } else { "not " });
            scene.add_hit(Hit::pointer_only(LayersTarget::Assumption(text), label, rect));
        }
    }

    /// Draws the lines from the limit to its patterns, with the verbs that relate them.
    fn draw_branches(&self, scene: &mut Scene, layout: &Layout, path: &Path, patterns: &[Rect]) {
        let start = bottom(layout.rows[0]);
        let y = layout.rows[1].y - ((layout.rows[1].y - start.y) * 0.4).clamp(16.0, 26.0);
        let in_force = applies(self.params, path.limit);
        let relation = path.patterns.first().map(|edge| edge.relation);
        let uniform = path.patterns.iter().all(|edge| Some(edge.relation) == relation);
        let is_open = |edge: &Edge| {
            (in_force || edge.relation == Relation::Escapes) && applies(self.params, edge.to())
        };
        let any_open = path.patterns.iter().any(|edge| is_open(edge));
        let style = TextStyle::new(layout.size);
        let style = if any_open { style } else { style.muted() };
        scene.line(start, Point::new(start.x, y), if any_open { LINE } else { RULED_OUT });
        for (index, (edge, rect)) in path.patterns.iter().zip(patterns).enumerate() {
            let (tip, possible) = (top(*rect), is_open(edge));
            let corner = Point::new(tip.x, y);
            scene.line(Point::new(start.x, y), corner, if possible { LINE } else { RULED_OUT });
            arrow(scene, corner, tip, possible);
            add_edge_hit(scene, (path.limit, edge.to()), corner, tip);
            let verb = match edge.relation {
                Relation::Forces if uniform && !in_force => "would force",
                Relation::Forces if uniform && patterns.len() > 1 => "forces a choice",
                Relation::Escapes if uniform => "is escaped by",
                Relation::Escapes => "escaped by",
                other => other.verb(),
            };
            let midpoint = corner.lerp(tip, 0.5);
            match (uniform, index) {
                (true, 0) => {
                    // The verb stays clear of the border between the two bands.
                    let y = if layout.narrow { y - 11.0 } else { start.y + layout.size * 0.9 };
                    scene.text_middle(Point::new(start.x + 9.0, y), verb, style);
                }
                (true, _) => {}
                (false, 0) => scene.text_middle(midpoint.offset(9.0, 1.0), verb, style),
                (false, _) => scene.text_middle(midpoint.offset(-9.0, 1.0), verb, style.end()),
            }
        }
    }

    fn draw_node(&self, scene: &mut Scene, layout: &Layout, node: &MapNode, rect: Rect) {
        let (layer, unmet) = (node.layer as usize, missing(self.params, node));
        let possible = unmet.is_empty();
        scene.rect(rect, RADIUS, Style::fill(Token::Surface));
        if possible {
            scene.rect(rect, RADIUS, Style::fill(COLOURS[layer]).alpha(BOX_ALPHAS[layer]));
        }
        let outline = Style::stroke([Token::Blue, Token::Green, Token::Ink][layer], 1.75);
        scene.rect(rect, RADIUS, if possible { outline } else { RULED_OUT });
        // The playhead marks one node after another, until the route is complete.
        let is_playing = self.route.known_end().is_some_and(|end| self.now < end);
        let step = self.route.step_at(self.now);
        let current = is_playing && self.route.nodes[step].id == node.id;
        let focus = &self.params.texts;
        if current || focus.finds(node) || focus.node().is_some_and(|it| it.id == node.id) {
            scene.rect(
                rect,
                RADIUS,
                Style { width: HIGHLIGHT_WIDTH, ..if possible { outline } else { RULED_OUT } },
            );
        }
        let assumed: Vec<_> = assumptions(self.params, node).iter().map(|it| it.0).collect();
        let status = match (node.layer, unmet.first()) {
            (Layer::Limit, Some(_)) if !layout.narrow => "Does not apply".to_owned(),
            (Layer::Limit, Some(_)) => format!("Does not apply: it needs {}", unmet.join(", ")),
            (Layer::Limit, None) if !layout.narrow => String::new(),
            (Layer::Limit, None) if assumed.is_empty() => {
                "Applies under all assumptions".to_owned()
            }
            (Layer::Limit, None) => format!("You assume {}", assumed.join(", ")),
            (_, Some(assumption)) => format!("Needs {assumption}"),
            (_, None) if rect.w > KNOWN_USE_BOX.0 && rect.h > KNOWN_USE_BOX.1 => {
                known_use(node).to_owned()
            }
            (_, None) => String::new(),
        };
        let details = [(summary(node), !possible), (status.as_str(), true)];
        let details = &details[usize::from(!possible && node.layer != Layer::Limit)..];
        let ink = if possible { Token::Ink } else { Token::Muted };
        layout.draw_box_text(scene, rect, (&title(node), ink), details);
        // During playback, a node is pale until the narration reaches it.
        if self.now > Time::ZERO && self.route.nodes[step + 1..].iter().any(|it| it.id == node.id) {
            scene.rect(
                rect.inset(-1.0, -1.0),
                RADIUS,
                Style::fill(Token::Surface).alpha(VEIL_ALPHA),
            );
        }
        let label = format!("{}: {}", node.name, node.statement);
        let symbol = if possible { SYMBOLS[layer] } else { "gone" };
        scene.add_hit(Hit::new(LayersTarget::Place(node.id), label, rect).symbol(symbol));
    }
}
