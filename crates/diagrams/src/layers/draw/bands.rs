//! The main picture: one path through three horizontal bands, from the assumptions and a limit
//! through its design patterns to their implementations.
//!
//! The picture is a tree. The top band has one limit, such as FLP, with its assumptions to its
//! left. The middle band has the limit's patterns, and the bottom band has the implementations that
//! fit below each. A node that the user's assumptions rule out is dashed, as are the lines to it.

use super::{COLOURS, LAYER_SYMBOL_IDS, MapView, TITLES};
use crate::kit::parts::label::first_fit;
use crate::layers::map::{EDGES, Edge, Layer, MapNode, Relation};
use crate::layers::path::Path;
use crate::layers::route::{Requirement, applies, assumptions, missing};
use crate::layers::summary::{known_use, summary, title};
use crate::layers::target::LayersTarget;
use figure::run::Run as _;
use machine::Time;
use scene::metrics::{ellipsize, text_width, wrap};
use scene::{Hit, Point, Rect, Scene, Style, TextStyle, Token};

// The indices of the bands, from top to bottom. Every array of three follows this order.
const LIMIT: usize = Layer::Limit as usize;
const PATTERNS: usize = Layer::Pattern as usize;
const IMPLEMENTATIONS: usize = Layer::Implementation as usize;

/// The explanation under the title of each band.
const SUBTITLES: [&str; 3] =
    ["Theorems and physics", "Ways to live with the limit", "Protocols that use a pattern"];
/// The width below which the titles of the bands go above or below the boxes.
const NARROW: f32 = 600.0;
/// The height below which a frame uses small text.
const SHORT_FRAME: f32 = 400.0;
/// The minimum width and height of a frame that uses large text.
const LARGE_FRAME_WIDTH: f32 = 890.0;
const LARGE_FRAME_HEIGHT: f32 = 450.0;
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
const KNOWN_USE_WIDTH: f32 = 200.0;
const KNOWN_USE_HEIGHT: f32 = 88.0;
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
    text_size: f32,
    /// The maximum number of boxes in a row.
    capacity: usize,
    /// True if the frame has no room for a column of titles.
    narrow: bool,
}

impl Layout {
    /// Draws the three bands with their titles, and returns the layout of their contents.
    fn draw_bands(bounds: Rect, scene: &mut Scene) -> Self {
        let narrow = bounds.w < NARROW;
        let is_large = bounds.w >= LARGE_FRAME_WIDTH && bounds.h >= LARGE_FRAME_HEIGHT;
        let roomy = if is_large { LARGE_TEXT } else { MEDIUM_TEXT };
        let text_size = if narrow || bounds.h < SHORT_FRAME { SMALL_TEXT } else { roomy };
        let area = bounds.inset(if narrow { 3.0 } else { 12.0 }, if narrow { 0.0 } else { 4.0 });
        let borders = if narrow { NARROW_BORDERS } else { WIDE_BORDERS };
        let rows = [LIMIT, PATTERNS, IMPLEMENTATIONS].map(|layer| {
            let (from, to) = (borders[layer] * area.h, borders[layer + 1] * area.h);
            let band = Rect { y: area.y + from, h: to - from, ..area }.inset(0.0, 2.5);
            scene.rect(band, RADIUS, Style::fill(COLOURS[layer]).alpha(BAND_ALPHAS[layer]));
            if narrow {
                // The last title goes below its boxes, because lines arrive from above.
                let y = if layer == IMPLEMENTATIONS { band.bottom() - 11.0 } else { band.y + 10.0 };
                let style = TextStyle::new(text_size).bold();
                scene.text_middle(Point::new(band.x + 7.0, y), TITLES[layer], style);
                let (above, below) = NARROW_PADDING[layer];
                let row = band.inset(4.0, 0.0).split_top(above).1;
                return row.split_top((row.h - below).max(0.0)).0;
            }
            let (label, row) = band.split_left(text_size * TITLE_COLUMN_EM);
            let top = Point::new(label.x + 14.0, label.center().y - text_size * 1.1);
            scene.text_middle(top, TITLES[layer], TextStyle::new(text_size + 2.0).bold());
            let style = TextStyle::new(text_size.min(14.0)).muted();
            for (line, text) in
                (1..).zip(wrap(SUBTITLES[layer], style.font, text_size * SUBTITLE_EM))
            {
                scene.text_middle(
                    top.offset(0.0, 4.0 + text_size * 1.25 * line as f32),
                    text,
                    style,
                );
            }
            let (above, below) = WIDE_PADDING[layer];
            let h = row.h * (1.0 - above - below);
            Rect::new(row.x, row.y + row.h * above, (row.w - 8.0).max(0.0), h)
        });
        let box_width = if narrow { NARROW_BOX_WIDTH } else { text_size * BOX_EM };
        Self {
            rows,
            text_size,
            narrow,
            capacity: ((rows[IMPLEMENTATIONS].w / box_width) as usize).max(2),
        }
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
        let (row, assumptions_width) = (self.rows[LIMIT], self.text_size * ASSUMPTIONS_EM);
        let narrowest = patterns.iter().map(|rect| rect.w).fold(row.w, f32::min);
        for rect in &mut *patterns {
            *rect = rect.inset((rect.w - narrowest) / 2.0, 0.0);
        }
        let [first, last] = [patterns.first(), patterns.last()].map(|rect| *rect.unwrap_or(&row));
        let middle = first.center().lerp(last.center(), 0.5).x;
        let room = 2.0 * (middle - row.x - assumptions_width);
        let w = room
            .clamp(self.text_size * LIMIT_MIN_EM, self.text_size * LIMIT_MAX_EM)
            .min(row.w - assumptions_width);
        let centred_x = middle - w / 2.0;
        let (leftmost, rightmost) = (row.x + assumptions_width, row.right() - w);
        let x = centred_x.min(rightmost).max(leftmost);
        self.rows[LIMIT] = Rect { x, w, ..row };
        Rect { x: x - assumptions_width, w: assumptions_width, ..row }
    }

    /// Writes a title and its details in the middle of a box. Each detail is a text, with true if
    /// it is muted. A detail that does not fit is left out, and the last one has priority.
    fn draw_box_text(
        &self,
        scene: &mut Scene,
        rect: Rect,
        (name, colour): (&str, Token),
        details: &[(&str, bool)],
    ) {
        let width = rect.w - if rect.w < TIGHT_BOX { 6.0 } else { rect.w * 0.1 };
        let text_size = if rect.w > WIDE_BOX { self.text_size * 1.2 } else { self.text_size };
        let mut style = TextStyle::new(text_size).bold().middle().token(colour);
        // The title stays bold only if each of its words fits on a line.
        style.font.bold = name.split(' ').all(|word| text_width(word, style.font) <= width);
        let styled = |text: &str, style: TextStyle| {
            let lines = wrap(text, style.font, width).into_iter();
            lines.map(|line| (ellipsize(&line, style.font, width), style)).collect::<Vec<_>>()
        };
        let line_spacing = 1.2 + (self.text_size - SMALL_TEXT) * 0.1;
        let line_height = |style: TextStyle| style.font.size * line_spacing;
        let height = |lines: &[(String, TextStyle)]| -> f32 {
            lines.iter().map(|(_, style)| line_height(*style)).sum()
        };
        let mut lines = styled(name, style);
        let title_lines = lines.len();
        for (text, muted) in details.iter().rev().filter(|(text, _)| !text.is_empty()) {
            let style = TextStyle::new(if rect.w > WIDE_BOX { self.text_size } else { SMALL_TEXT })
                .middle();
            let detail_lines = styled(text, if *muted { style.muted() } else { style });
            if height(&lines) + height(&detail_lines) <= rect.h {
                // Inserting directly below the title restores the order of the details.
                lines.splice(title_lines..title_lines, detail_lines);
            }
        }
        let mut y = rect.center().y - height(&lines) / 2.0;
        for (text, style) in lines {
            if y >= rect.y - 1.0 && y + line_height(style) <= rect.bottom() + 1.0 {
                let at = Point::new(rect.center().x, y + line_height(style) / 2.0);
                scene.text_middle(at, text, style);
            }
            y += line_height(style);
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
fn arrow(scene: &mut Scene, from: Point, tip: Point, is_applicable: bool) {
    scene.line(from, tip.toward(from, ARROWHEAD), if is_applicable { LINE } else { RULED_OUT });
    scene.arrow_head(
        from,
        tip,
        ARROWHEAD,
        Style::fill(if is_applicable { Token::Ink } else { Token::Gray }),
    );
}

/// Makes an edge of the map a hit region along a line.
fn add_edge_hit(scene: &mut Scene, (upper, lower): (&MapNode, &MapNode), from: Point, to: Point) {
    let joins = |edge: &Edge| edge.from().id == upper.id && edge.to().id == lower.id;
    let Some(index) = EDGES.iter().position(joins) else { return };
    let (target, label) = (LayersTarget::Edge(index), EDGES[index].sentence());
    scene.add_hit(Hit::pointer_only(target, label, Rect::around(to, 4.0, 4.0)).along(from, to));
}

impl MapView<'_> {
    /// Draws the main picture.
    pub fn draw_path(&self, bounds: Rect, scene: &mut Scene) {
        let path = Path::new(self.params);
        let mut layout = Layout::draw_bands(bounds, scene);
        // Each implementation gets a column, and a pattern spans the columns of its
        // implementations.
        let by_pattern = path.columns(self.params, layout.capacity);
        let column_count = by_pattern.iter().map(|nodes| nodes.len().max(1)).sum();
        let (mut patterns, mut implementations) = (Vec::new(), Vec::new());
        let mut first_column = 0;
        for (pattern_index, nodes) in by_pattern.iter().enumerate() {
            let span = nodes.len().max(1);
            patterns.push(layout.cell(PATTERNS, (first_column, span), column_count));
            for (column, node) in (first_column..).zip(nodes) {
                let rect = layout.cell(IMPLEMENTATIONS, (column, 1), column_count);
                implementations.push((pattern_index, *node, rect));
            }
            first_column += span;
        }
        if !layout.narrow {
            let area = layout.centre_tree(&mut patterns);
            self.draw_assumptions(scene, &layout, path.limit, area);
        }
        self.draw_branches(scene, &layout, &path, &patterns);
        self.draw_node(scene, &layout, path.limit, layout.rows[LIMIT]);
        for (edge, rect) in path.patterns.iter().zip(&patterns) {
            self.draw_node(scene, &layout, edge.to(), *rect);
        }
        for (pattern_index, node, rect) in &implementations {
            let pattern = path.patterns[*pattern_index].to();
            let pattern_rect = patterns[*pattern_index];
            let tip = top(*rect);
            let is_applicable = applies(self.params, pattern) && applies(self.params, node);
            let mut start = Point::new(tip.x, pattern_rect.bottom());
            if (tip.x - pattern_rect.center().x).abs() > pattern_rect.w / 2.0 - CORNER_CLEARANCE {
                // The box is not below its pattern, so the line branches off a common stem.
                let stem_clearance = layout.text_size * 4.0 - 33.0;
                start.y = tip.y - stem_clearance;
                let fork = Point::new(pattern_rect.center().x, start.y);
                let style = if is_applicable { LINE } else { RULED_OUT };
                scene.line(bottom(pattern_rect), fork, style);
                scene.line(fork, start, style);
            }
            arrow(scene, start, tip, is_applicable);
            add_edge_hit(scene, (pattern, node), start, tip);
            if rect.w > USED_BY_MIN_WIDTH {
                let style = TextStyle::new(layout.text_size);
                let at = tip.offset(8.0, 17.0 - layout.text_size * 2.05);
                scene.text_middle(at, "used by", if is_applicable { style } else { style.muted() });
            }
            self.draw_node(scene, &layout, node, *rect);
        }
        self.draw_other_limits(scene, &layout, &path);
        let hidden = path.implementations.len() - implementations.len();
        if hidden > 0 {
            let x = if layout.narrow { bounds.w - 124.0 } else { 26.0 };
            let rect =
                Rect::new(x, bounds.h - if layout.narrow { 25.0 } else { 30.0 }, 120.0, 24.0);
            let label = format!("{hidden} more not shown");
            scene.text_middle(Point::new(x, rect.center().y), label.as_str(), SMALL.muted());
            scene.add_hit(Hit::new(LayersTarget::More(path.limit.id), label, rect));
        }
    }

    /// Names the other limits that follow, so that an assumption has a visible effect even if the
    /// chosen limit does not depend on it.
    fn draw_other_limits(&self, scene: &mut Scene, layout: &Layout, path: &Path) {
        let limit = layout.rows[LIMIT];
        let wordings = path.other_limits(self.params);
        let wordings: Vec<&str> = wordings.iter().map(String::as_str).collect();
        if layout.narrow {
            let area = Rect::new(limit.x + 56.0, limit.y - 24.0, limit.w - 55.0, 24.0);
            let at = Point::new(limit.right(), limit.y - 13.0);
            first_fit(scene, area, at, &wordings, SMALL.end());
        } else {
            let area = Rect::new(24.0, limit.bottom(), limit.center().x - 32.0, 26.0);
            let at = Point::new(26.0, limit.bottom() + layout.text_size - 2.0);
            first_fit(scene, area, at, &wordings, SMALL);
        }
    }

    /// Draws the assumptions of a limit in `area`, each with an arrow to the area's right edge.
    fn draw_assumptions(&self, scene: &mut Scene, layout: &Layout, limit: &MapNode, area: Rect) {
        let needs = assumptions(self.params, limit);
        let style = TextStyle::new(layout.text_size);
        let (x, middle) = (area.x + (area.w - ASSUMPTION_ARROW) / 2.0, area.center().y);
        let pitch = (area.h / needs.len().max(1) as f32).min(ASSUMPTION_PITCH_MAX);
        let first_y = middle - pitch * (needs.len() as f32 - 1.0) / 2.0;
        if needs.is_empty() {
            return scene.text_middle(Point::new(x, middle), "Always applies", style.middle());
        }
        if needs.len() == 1 || (needs.len() == 2 && area.h > HEADING_MIN_HEIGHT) {
            let heading = if applies(self.params, limit) { "You assume" } else { "It needs" };
            scene.text_middle(Point::new(x, first_y - pitch * 0.6 - 8.0), heading, style.middle());
        }
        for (index, Requirement { label: text, is_met }) in needs.into_iter().enumerate() {
            let at = Point::new(x, first_y + pitch * index as f32);
            let rect = Rect::around(at, x - area.x, pitch * 0.44);
            let outline = if is_met { LINE } else { RULED_OUT };
            scene.rect(rect, rect.h / 2.0, outline.filled(Token::Surface));
            let style = if is_met { style } else { style.muted() };
            scene.text_middle(at, text, style.middle());
            arrow(scene, Point::new(rect.right(), at.y), Point::new(area.right(), at.y), is_met);
            let label = format!("{text}: {}assumed", if is_met { "" } else { "not " });
            scene.add_hit(Hit::pointer_only(LayersTarget::Assumption(text), label, rect));
        }
    }

    /// Draws the lines from the limit to its patterns: a stem, a horizontal bar at `bar_y`, and an
    /// arrow to each pattern. A verb that all edges share goes at the stem, and others at the
    /// arrows.
    fn draw_branches(&self, scene: &mut Scene, layout: &Layout, path: &Path, patterns: &[Rect]) {
        let start = bottom(layout.rows[LIMIT]);
        let bar_y =
            layout.rows[PATTERNS].y - ((layout.rows[PATTERNS].y - start.y) * 0.4).clamp(16.0, 26.0);
        let limit_applies = applies(self.params, path.limit);
        let relation = path.patterns.first().map(|edge| edge.relation);
        let has_one_relation = path.patterns.iter().all(|edge| Some(edge.relation) == relation);
        // A pattern that escapes the limit is useful even if the limit does not apply.
        let is_open = |edge: &Edge| {
            (limit_applies || edge.relation == Relation::Escapes) && applies(self.params, edge.to())
        };
        let any_open = path.patterns.iter().any(|edge| is_open(edge));
        let style = TextStyle::new(layout.text_size);
        let style = if any_open { style } else { style.muted() };
        scene.line(start, Point::new(start.x, bar_y), if any_open { LINE } else { RULED_OUT });
        for (index, (edge, rect)) in path.patterns.iter().zip(patterns).enumerate() {
            let (tip, is_applicable) = (top(*rect), is_open(edge));
            let corner = Point::new(tip.x, bar_y);
            scene.line(
                Point::new(start.x, bar_y),
                corner,
                if is_applicable { LINE } else { RULED_OUT },
            );
            arrow(scene, corner, tip, is_applicable);
            add_edge_hit(scene, (path.limit, edge.to()), corner, tip);
            let verb = match edge.relation {
                Relation::Forces if has_one_relation && !limit_applies => "would force",
                Relation::Forces if has_one_relation && patterns.len() > 1 => "forces a choice",
                Relation::Escapes if has_one_relation && !limit_applies => "would be escaped by",
                Relation::Escapes if has_one_relation => "is escaped by",
                Relation::Escapes => "escaped by",
                other => other.verb(),
            };
            let midpoint = corner.lerp(tip, 0.5);
            match (has_one_relation, index) {
                (true, 0) => {
                    // The verb stays clear of the border between the two bands.
                    let y =
                        if layout.narrow { bar_y - 11.0 } else { start.y + layout.text_size * 0.9 };
                    scene.text_middle(Point::new(start.x + 9.0, y), verb, style);
                }
                (true, _) => {}
                (false, 0) => scene.text_middle(midpoint.offset(9.0, 1.0), verb, style),
                (false, _) => scene.text_middle(midpoint.offset(-9.0, 1.0), verb, style.end()),
            }
        }
    }

    fn draw_node(&self, scene: &mut Scene, layout: &Layout, node: &MapNode, rect: Rect) {
        let layer = node.layer as usize;
        let unmet = missing(self.params, node);
        let is_applicable = unmet.is_empty();
        scene.rect(rect, RADIUS, Style::fill(Token::Surface));
        if is_applicable {
            scene.rect(rect, RADIUS, Style::fill(COLOURS[layer]).alpha(BOX_ALPHAS[layer]));
        }
        let outline = Style::stroke([Token::Blue, Token::Green, Token::Ink][layer], 1.75);
        scene.rect(rect, RADIUS, if is_applicable { outline } else { RULED_OUT });
        // The playhead marks one node after another, until the route is complete.
        let is_playing = self.route.known_end().is_some_and(|end| self.now < end);
        let step = self.route.step_at(self.now);
        let is_narrated = is_playing && self.route.nodes[step].id == node.id;
        let focus = &self.params.texts;
        let is_selected = focus.node().is_some_and(|selected| selected.id == node.id);
        if is_narrated || is_selected || focus.matches_search(node) {
            scene.rect(
                rect,
                RADIUS,
                Style { width: HIGHLIGHT_WIDTH, ..if is_applicable { outline } else { RULED_OUT } },
            );
        }
        let assumed: Vec<_> =
            assumptions(self.params, node).iter().map(|requirement| requirement.label).collect();
        // A wide frame draws a limit's assumptions beside it, so only a narrow one lists them here.
        let status = match (node.layer, unmet.first()) {
            (Layer::Limit, Some(_)) if !layout.narrow => "Does not apply".to_owned(),
            (Layer::Limit, Some(_)) => format!("Does not apply: it needs {}", unmet.join(", ")),
            (Layer::Limit, None) if !layout.narrow => String::new(),
            (Layer::Limit, None) if assumed.is_empty() => {
                "Applies under all assumptions".to_owned()
            }
            (Layer::Limit, None) => format!("You assume {}", assumed.join(", ")),
            (_, Some(assumption)) => format!("Needs {assumption}"),
            (_, None) if rect.w > KNOWN_USE_WIDTH && rect.h > KNOWN_USE_HEIGHT => {
                known_use(node).to_owned()
            }
            (_, None) => String::new(),
        };
        let has_summary = is_applicable || node.layer == Layer::Limit;
        let summary = if has_summary { summary(node) } else { "" };
        let details = &[(summary, !is_applicable), (status.as_str(), true)];
        let ink = if is_applicable { Token::Ink } else { Token::Muted };
        layout.draw_box_text(scene, rect, (&title(node), ink), details);
        // During playback, a node is pale until the narration reaches it.
        if self.now > Time::ZERO
            && self.route.nodes[step + 1..].iter().any(|later| later.id == node.id)
        {
            scene.rect(
                rect.inset(-1.0, -1.0),
                RADIUS,
                Style::fill(Token::Surface).alpha(VEIL_ALPHA),
            );
        }
        let label = format!("{}: {}", node.name, node.statement);
        let symbol = if is_applicable { LAYER_SYMBOL_IDS[layer] } else { "gone" };
        scene.add_hit(Hit::new(LayersTarget::Node(node.id), label, rect).symbol(symbol));
    }
}
