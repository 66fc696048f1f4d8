//! The legend and the link below a picture for print.
//!
//! The legend is a grid below a horizontal rule. Each entry has a *sample*, which is a small
//! drawing of a symbol, and the symbol's name.

use super::append_scene;
use crate::{LEGEND_SAMPLE_SIZE, LegendSymbol};
use i18n::tr;
use scene::metrics::{ellipsize, text_width, wrap};
use scene::{Address, Color, Hit, Item, Point, Rect, Scene, Shape, Style, TextStyle};
use std::mem::discriminant;

/// The distance of the legend and the link from the sides.
const MARGIN: f32 = 8.0;
/// The height of a line of text.
const LINE_HEIGHT: f32 = 14.0;
const LEGEND_TEXT: TextStyle = TextStyle::new(12.0);
/// The minimum width of a column of the legend.
const COLUMN_WIDTH_MIN: f32 = 250.0;
/// The space above and below the rule.
const ABOVE_RULE: f32 = 4.0;
const BELOW_RULE: f32 = 6.0;
/// The space between a sample and its name.
const SAMPLE_GAP: f32 = 6.0;
/// The space below each row of the legend, and the extra space below the last row.
const ROW_GAP: f32 = 7.0;
const BELOW_LEGEND: f32 = 2.0;
const LINK_TEXT: TextStyle = TextStyle::new(10.0);
/// The number of a link's lines for which every picture makes room.
const LINK_LINES: usize = 3;
/// The largest share of an exact height that a longer link takes.
const LINK_SHARE_MAX: f32 = 0.25;

/// Extends all scenes downwards by the same height: with a legend of those `symbols` that any of
/// them contains, and then with the link.
pub fn append_footers(scenes: &mut [Scene], symbols: &[LegendSymbol], link: Option<&PrintedLink>) {
    let in_use = |symbol: &LegendSymbol| {
        Some((symbol.label(), scenes.iter().find_map(|scene| drawn_sample(symbol, scene))?))
    };
    let mut drawn: Vec<_> = symbols.iter().filter_map(in_use).collect();
    drawn.dedup_by_key(|(name, _)| *name);
    for scene in scenes {
        append_legend(scene, &drawn);
        if let Some(link) = link {
            link.append_to(scene);
        }
    }
}

fn append_legend(scene: &mut Scene, drawn: &[(&str, Scene)]) {
    if drawn.is_empty() {
        return;
    }
    let width = scene.width - 2.0 * MARGIN;
    let mut y = scene.height + ABOVE_RULE;
    let rule = Style::stroke(Color::Line, 1.0);
    scene.line(Point::new(MARGIN, y), Point::new(MARGIN + width, y), rule);
    y += BELOW_RULE;
    let columns = (width / COLUMN_WIDTH_MIN).floor().max(1.0);
    let column_width = width / columns;
    let (sample_width, sample_height) = LEGEND_SAMPLE_SIZE;
    let indent = sample_width + SAMPLE_GAP;
    for row in drawn.chunks(columns as usize) {
        let mut row_lines = 1;
        for (column, (name, sample)) in row.iter().enumerate() {
            let corner = Point::new(MARGIN + column as f32 * column_width, y);
            append_scene(scene, Scene { hits: Vec::new(), ..sample.clone() }, corner);
            let name_lines = wrap(name, LEGEND_TEXT.font, column_width - indent - MARGIN);
            row_lines = row_lines.max(name_lines.len());
            for (line, text) in name_lines.into_iter().enumerate() {
                let at = corner.offset(indent, sample_height / 2.0 + line as f32 * LINE_HEIGHT);
                scene.text_middle(at, text, LEGEND_TEXT);
            }
        }
        y += row_lines as f32 * LINE_HEIGHT + ROW_GAP;
    }
    scene.height = y + BELOW_LEGEND;
}

/// Returns a symbol's sample, if the scene has an object with this symbol, and has the shapes and
/// colours of the sample. Another view may draw the same object differently from the sample.
fn drawn_sample(symbol: &LegendSymbol, scene: &Scene) -> Option<Scene> {
    if symbol.id.is_empty() {
        return sketch_sample(symbol, scene);
    }
    let is_present = |part| scene.items.iter().filter_map(appearance).any(|it| it == part);
    let sample = scene.hits.iter().any(|hit| hit.symbol == symbol.id).then(|| symbol.sample())?;
    sample.items.iter().filter_map(appearance).all(is_present).then_some(sample)
}

/// Returns the sample of a sketch's symbol, in the first colour of a value in which the scene has
/// all of its styles.
fn sketch_sample(symbol: &LegendSymbol, scene: &Scene) -> Option<Scene> {
    let mut items = scene.items.clone();
    let mut is_present = |part: &mut Item| {
        let (kind, style) = (discriminant(part), style_of(part).copied());
        items.iter_mut().any(|it| discriminant(it) == kind && style_of(it).copied() == style)
    };
    let tints = [Color::Blue, Color::Green, Color::Orange, Color::Purple, Color::Cyan];
    tints.into_iter().find_map(|tint| {
        let mut sample = symbol.sample();
        for style in sample.items.iter_mut().filter_map(style_of) {
            let tokens = style.fill.iter_mut().chain(&mut style.stroke);
            tokens.filter(|it| **it == Color::Blue).for_each(|it| *it = tint);
        }
        sample.items.iter_mut().all(&mut is_present).then_some(sample)
    })
}

fn style_of(item: &mut Item) -> Option<&mut Style> {
    match item {
        Item::Rect { style, .. }
        | Item::Circle { style, .. }
        | Item::Mark { style, .. }
        | Item::Line { style, .. }
        | Item::Path { style, .. } => Some(style),
        _ => None,
    }
}

/// Returns the shape of an item, which is `None` for a line or a path, and its first colour that is
/// not the background. Text, clips and series markers have no appearance.
fn appearance(item: &Item) -> Option<(Option<Shape>, Color)> {
    let (shape, style) = match item {
        Item::Rect { style, .. } => (Some(Shape::Square), style),
        Item::Circle { style, .. } => (Some(Shape::Circle), style),
        Item::Mark { shape, style, .. } => (Some(*shape), style),
        Item::Line { style, .. } | Item::Path { style, .. } => (None, style),
        _ => return None,
    };
    let color = style.fill.into_iter().chain(style.stroke).find(|color| *color != Color::Surface);
    Some((shape, color?))
}

/// A link in small print, broken into lines.
pub struct PrintedLink {
    address: String,
    lines: Vec<String>,
    /// The number of lines for which the picture makes room. Further lines enlarge the image.
    reserved_lines: usize,
}

impl PrintedLink {
    /// Breaks `address` into lines, to fit an image of this size. If the size is exact, a link
    /// that would crowd out the picture ends in an ellipsis.
    #[must_use]
    pub fn new(address: &str, (width, height): (f32, f32), is_size_exact: bool) -> Self {
        let width = width - 2.0 * MARGIN;
        let mut lines = break_link(address, &|line| text_width(line, LINK_TEXT.font) <= width);
        let room = if is_size_exact { (height * LINK_SHARE_MAX / LINE_HEIGHT) as usize } else { 0 };
        let reserved_lines = lines.len().min(room.max(LINK_LINES));
        if is_size_exact {
            let rest = lines.split_off(reserved_lines - 1).concat();
            lines.push(ellipsize(&rest, LINK_TEXT.font, width));
        }
        Self { address: address.to_owned(), lines, reserved_lines }
    }

    /// Returns the height that the picture gives up for the link below it.
    #[must_use]
    pub fn reserved_height(&self) -> f32 {
        LINE_HEIGHT * self.reserved_lines as f32
    }

    /// Extends the scene downwards with the link.
    fn append_to(&self, scene: &mut Scene) {
        let area = Rect::new(0.0, scene.height, scene.width, LINE_HEIGHT * self.lines.len() as f32);
        scene.height = area.bottom();
        for (line, text) in self.lines.iter().cloned().enumerate() {
            let middle = area.y + LINE_HEIGHT * (line as f32 + 0.5);
            scene.text_middle(Point::new(MARGIN, middle), text, LINK_TEXT.muted());
        }
        if svg::is_url(&self.address) {
            scene.add_hit(Hit::new(Address(&self.address), tr!("Open this run"), area));
        }
    }
}

/// Breaks a link where a space does not change its run, because a PDF reader may copy each line
/// break as a space. Lines end between keys. A key that is longer than a line breaks between its
/// items. Only a free text or a scenario's text has an item that is longer than a line.
fn break_link(address: &str, fits: &dyn Fn(&str) -> bool) -> Vec<String> {
    let pieces = address.split_inclusive('&').flat_map(|key| {
        let is_long = !fits(key);
        key.split_inclusive(move |it| is_long && it == ',')
    });
    let (mut lines, mut line) = (Vec::new(), String::new());
    for mut piece in pieces {
        if !line.is_empty() && !fits(&[&line, piece].concat()) {
            lines.push(std::mem::take(&mut line));
        }
        while !fits(piece)
            && let Some(end) = breaks(piece).take_while(|end| fits(&piece[..*end])).last()
        {
            lines.push(piece[..end].to_owned());
            piece = &piece[end..];
        }
        line.push_str(piece);
    }
    lines.push(line);
    lines
}

/// Returns the positions at which a text can break. None is inside an escaped character, or after
/// a hyphen, which a PDF reader would remove.
fn breaks(text: &str) -> impl Iterator<Item = usize> {
    text.char_indices().skip(1).map(|(offset, _)| offset).filter(|offset| {
        let (before, after) = text.split_at(*offset);
        let is_in_escape = before.bytes().rev().take(2).any(|it| it == b'%');
        // The further bytes of a character in UTF-8 range from %80 to %BF.
        let is_in_character = ["%8", "%9", "%A", "%B"].iter().any(|it| after.starts_with(it));
        !is_in_escape && !is_in_character && !before.ends_with('-')
    })
}
