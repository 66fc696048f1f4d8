//! The captions of an animation, and the band below the picture that shows them.
//!
//! A caption is wrapped to the band's width, and divided into *pages* if it has more lines than the
//! band holds. Its number appears at the right.

use figure::{Cue, CueKind};
use machine::Time;
use scene::metrics::{LINE_BREAK, is_breaking_space, mark_line_breaks, text_width};
use scene::{Color, Point, Rect, Scene, Style, TextStyle};

/// The distance of the text from the sides of a slide.
pub const MARGIN_X: f32 = 20.0;
/// The distance of the text from the top and bottom of the band.
const MARGIN_Y: f32 = 9.0;
/// The width of a slide as a multiple of the font size, which stays within the two limits below.
const SLIDE_WIDTH_EMS: f32 = 48.0;
const FONT_SIZE_MIN: f32 = 13.0;
const FONT_SIZE_MAX: f32 = 18.0;
const NUMBER_FONT_SIZE: f32 = 13.0;
/// The width that is kept free for a caption's number.
const NUMBER_WIDTH: f32 = 64.0;
/// The distance between lines, as a multiple of the font size.
const LINE_SPACING: f32 = 1.3;
/// The largest share of a slide's height that the lines of a caption take.
const HEIGHT_SHARE_MAX: f32 = 0.2;
/// The start of the Chinese, Japanese and Korean scripts.
const FIRST_EAST_ASIAN: char = '\u{2e80}';

#[derive(Clone, Copy)]
struct Glyph {
    character: char,
    is_bold: bool,
}

/// A text in which some words are bold.
#[derive(Clone, Default)]
pub struct Caption(Vec<Glyph>);

impl Caption {
    /// Creates a caption without bold words.
    pub fn plain(text: &str) -> Self {
        Self::default().with(text, false)
    }

    /// Appends text. Each run of white space becomes one space, but no-break spaces stay.
    pub fn with(mut self, text: &str, is_bold: bool) -> Self {
        let is_gap = |character| character == LINE_BREAK || is_breaking_space(character);
        for character in text.chars() {
            if !is_breaking_space(character) {
                self.0.push(Glyph { character, is_bold });
            } else if self.0.last().is_some_and(|last| !is_gap(last.character)) {
                self.0.push(Glyph { character: ' ', is_bold });
            }
        }
        self
    }

    /// Starts a new line.
    pub fn with_break(mut self) -> Self {
        self.0.push(Glyph { character: '\n', is_bold: false });
        self
    }
}

/// The lines of a caption that are shown together.
#[derive(Clone, Default)]
pub struct Page(Vec<Vec<Glyph>>);

impl Page {
    /// Returns the time that a reader needs for the page, in milliseconds.
    pub fn reading_ms(&self) -> u32 {
        // The narration's estimate depends only on the text, so any kind and time will do.
        Cue::new(CueKind::Caption, Time::ZERO, text_of(&self.0.concat())).reading_ms()
    }
}

/// The band below the picture. Its height is the same throughout an animation.
pub struct Band {
    font_size: f32,
    line_width: f32,
    lines_per_page: usize,
}

impl Band {
    /// Makes room for the longest caption in a slide of this size, up to [`HEIGHT_SHARE_MAX`].
    pub fn new<'a>(
        (width, height): (f32, f32),
        captions: impl Iterator<Item = &'a Caption>,
    ) -> Self {
        let font_size = (width / SLIDE_WIDTH_EMS).clamp(FONT_SIZE_MIN, FONT_SIZE_MAX);
        let lines_max = (height * HEIGHT_SHARE_MAX / (font_size * LINE_SPACING)) as usize;
        let line_width = width - 2.0 * MARGIN_X - NUMBER_WIDTH;
        let tallest = Self { font_size, line_width, lines_per_page: lines_max };
        let lines_needed =
            captions.map(|caption| tallest.wrap(caption).len()).max().unwrap_or_default();
        Self { lines_per_page: lines_needed.min(lines_max).max(1), ..tallest }
    }

    /// Returns the size of the captions' font.
    pub fn font_size(&self) -> f32 {
        self.font_size
    }

    /// Returns the height.
    pub fn height(&self) -> f32 {
        (self.lines_per_page as f32 * self.font_size * LINE_SPACING + 2.0 * MARGIN_Y).ceil()
    }

    /// Divides a caption into pages that fit. There is at least one.
    pub fn pages(&self, caption: &Caption) -> Vec<Page> {
        let lines = self.wrap(caption);
        lines.chunks(self.lines_per_page).map(|lines| Page(lines.to_vec())).collect()
    }

    /// Extends a scene downwards with a page and its number, such as "2 of 5".
    pub fn append_to(&self, scene: &mut Scene, page: &Page, number: &str) {
        let area = Rect::new(0.0, scene.height, scene.width, self.height());
        scene.height = area.bottom();
        scene.rect(area, 0.0, Style::fill(Color::Surface));
        scene.rect(Rect { h: 1.0, ..area }, 0.0, Style::fill(Color::Line));
        let spacing = self.font_size * LINE_SPACING;
        let middle_y = area.center().y;
        let number_anchor = Point::new(area.right() - MARGIN_X, middle_y);
        scene.text_middle(number_anchor, number, TextStyle::new(NUMBER_FONT_SIZE).muted().end());
        let first_line_y = middle_y - spacing * (page.0.len() as f32 - 1.0) / 2.0;
        for (row, line) in page.0.iter().enumerate() {
            let mut cursor = Point::new(MARGIN_X, first_line_y + spacing * row as f32);
            for span in line.chunk_by(|a, b| a.is_bold == b.is_bold) {
                // SVG drops the spaces at both ends of a text, so a leading one becomes an offset.
                let indent = if span[0].character == ' ' { self.width(&span[..1]) } else { 0.0 };
                let (text, style) = (text_of(span), self.style(span[0]));
                scene.text_middle(cursor.offset(indent, 0.0), text.trim(), style);
                cursor.x += self.width(span);
            }
        }
    }

    fn style(&self, glyph: Glyph) -> TextStyle {
        let style = TextStyle::new(self.font_size);
        if glyph.is_bold { style.bold() } else { style }
    }

    fn width(&self, glyphs: &[Glyph]) -> f32 {
        // An East Asian font also draws the quotation marks in its text, and gives each a full em.
        let is_east_asian = glyphs
            .iter()
            .any(|glyph| glyph.character >= FIRST_EAST_ASIAN && glyph.character.is_alphabetic());
        let width = |glyph: &Glyph| match glyph.character {
            '‘' | '’' | '“' | '”' if is_east_asian => self.font_size,
            character => text_width(&String::from(character), self.style(*glyph).font),
        };
        glyphs.iter().map(width).sum()
    }

    /// Breaks a caption into lines: where its script allows, and otherwise between letters.
    fn wrap(&self, caption: &Caption) -> Vec<Vec<Glyph>> {
        let mut lines = Vec::new();
        for paragraph in caption.0.split(|glyph| glyph.character == '\n') {
            let (paragraph, breaks) = with_breaks(paragraph);
            let mut line_start = 0;
            // The index of the latest glyph that may start a line.
            let mut last_break = 0;
            for (index, glyph) in paragraph.iter().enumerate() {
                let follows_space = index > 0 && paragraph[index - 1].character == ' ';
                if follows_space || breaks.contains(&index) {
                    last_break = index;
                }
                let overflows = glyph.character != ' '
                    && self.width(&paragraph[line_start..=index]) > self.line_width;
                if overflows {
                    let end = if last_break > line_start { last_break } else { index };
                    lines.push(paragraph[line_start..end].to_vec());
                    line_start = end;
                }
            }
            lines.push(paragraph[line_start..].to_vec());
        }
        lines
    }
}

/// Returns a paragraph without its [`LINE_BREAK`] marks, and the indices of the glyphs that may start
/// a line although no space precedes them.
fn with_breaks(paragraph: &[Glyph]) -> (Vec<Glyph>, Vec<usize>) {
    let visible = paragraph.iter().filter(|glyph| glyph.character != LINE_BREAK);
    let mut breaks = Vec::new();
    for (index, character) in mark_line_breaks(&text_of(paragraph)).chars().enumerate() {
        if character == LINE_BREAK {
            breaks.push(index - breaks.len());
        }
    }
    (visible.copied().collect(), breaks)
}

fn text_of(glyphs: &[Glyph]) -> String {
    glyphs.iter().map(|glyph| glyph.character).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(text: &str, ems: u8) -> Vec<String> {
        let band = Band { font_size: 10.0, line_width: 10.0 * f32::from(ems), lines_per_page: 9 };
        band.wrap(&Caption::plain(text)).iter().map(|line| text_of(line)).collect()
    }

    #[test]
    fn chinese_punctuation_stays_with_its_word() {
        let text = "这就是“过期读”的根源。副本（北京）已崩溃，写入失败。";
        for ems in 3..20 {
            let lines = lines(text, ems);
            assert_eq!(lines.concat(), text);
            let is_torn = |line: &String| {
                line.starts_with(['。', '，', '）', '”']) || line.ends_with(['（', '“'])
            };
            assert!(!lines.iter().any(is_torn), "{lines:?}");
        }
    }

    #[test]
    fn a_quotation_mark_in_chinese_text_is_as_wide_as_a_character() {
        let band = Band { font_size: 10.0, line_width: 100.0, lines_per_page: 1 };
        assert_eq!(band.width(&Caption::plain("“过期读”").0).round() as u32, 50);
    }

    #[test]
    fn the_marks_of_a_translation_are_not_drawn() {
        assert_eq!(lines("副\u{200b}本\u{200b}已\u{200b}崩\u{200b}溃。", 5), ["副本已崩", "溃。"]);
    }

    #[test]
    fn an_east_asian_character_takes_as_long_to_read_as_five_letters() {
        let reading_ms = |text: String| Page(vec![Caption::plain(&text).0]).reading_ms();
        assert_eq!(reading_ms("读".repeat(40)), reading_ms("a".repeat(200)));
    }

    #[test]
    fn no_line_breaks_at_a_no_break_space() {
        assert_eq!(lines("garder «\u{a0}seul\u{a0}»", 5), ["garder ", "«\u{a0}seul\u{a0}»"]);
    }
}
