//! The layout of a slide. From the top, it has the title, the picture, the result and the caption.

use super::Format;
use super::caption::{Band, Caption, MARGIN_X, Page};
use figure::image::{BOOK_SIZE, PrintedLink, append_scene};
use figure::{Headline, Report, Tone, VerdictStatus};
use scene::metrics::{ellipsize, text_width};
use scene::{Color, Point, Rect, Scene, Style, TextStyle};

/// The size at which a slide is laid out. A larger slide enlarges this layout, so that its labels
/// can be read on a projector.
const LAYOUT_SIZE: (f32, f32) = (896.0, 504.0);

/// The heights of the title's and the result's rows, as multiples of the captions' font size.
const TITLE_HEIGHT_EMS: f32 = 1.9;
const RESULT_HEIGHT_EMS: f32 = 1.6;
/// The font size of the time and of the result's sentence.
const SMALL_FONT_SIZE: f32 = 13.0;
/// The width that is kept free for the time.
const TIME_WIDTH: f32 = 96.0;
/// The space between two texts in the result's row.
const GAP: f32 = 14.0;

/// The texts around the picture of one frame.
pub struct Texts<'a> {
    /// The title of the story or of the diagram.
    pub title: &'a str,
    /// The time of the picture.
    pub time: &'a str,
    /// The results at that time.
    pub report: &'a Report,
    /// The ids of the verdicts that replace the result.
    pub verdicts: Option<&'a [String]>,
    /// True to follow the result with its sentence. Otherwise only the caption has a sentence.
    pub explains_result: bool,
    /// The visible lines of the caption.
    pub page: &'a Page,
    /// The number of the caption.
    pub number: &'a str,
}

/// The sizes of a slide's parts, which are the same throughout an animation.
pub struct Layout {
    /// The band with the caption.
    pub band: Band,
    /// The size of the picture.
    pub picture_size: (f32, f32),
    /// The number of CSS pixels per layout unit.
    pub scale: f32,
    /// The link below the caption.
    pub link: Option<PrintedLink>,
    title_height: f32,
    result_height: f32,
    /// True if the slide has only its picture and its link.
    is_bare: bool,
}

impl Layout {
    /// Makes room for the longest of the captions, and for the result if the slides have one.
    pub fn new<'a>(
        format: &Format<'_>,
        captions: impl Iterator<Item = &'a Caption>,
        has_result: bool,
    ) -> Self {
        let (width, height) = format.size;
        let scale = (width / LAYOUT_SIZE.0).min(height / LAYOUT_SIZE.1).max(1.0);
        let (width, height) = (width / scale, height / scale);
        let band = Band::new((width, height), captions);
        let title_height = (TITLE_HEIGHT_EMS * band.font_size()).round();
        let result_height =
            if has_result { (RESULT_HEIGHT_EMS * band.font_size()).round() } else { 0.0 };
        let link =
            format.link.map(|it| PrintedLink::new(it, (width, height), format.is_size_exact));
        let link_height = link.as_ref().map_or(0.0, PrintedLink::reserved_height);
        let texts_height = title_height + result_height + band.height() + link_height;
        let picture_size = (width, height - texts_height);
        Self { band, picture_size, scale, link, title_height, result_height, is_bare: false }
    }

    /// Fills a slide with a picture. `height_at` returns the height that it needs at a width.
    pub fn bare(format: &Format<'_>, height_at: impl Fn(f32) -> f32) -> Self {
        let link_in = |size| format.link.map(|it| PrintedLink::new(it, size, format.is_size_exact));
        let link_height = |size| link_in(size).map_or(0.0, |link| link.reserved_height());
        let (width, height) = format.size;
        let needed = height_at(BOOK_SIZE.0) + link_height(BOOK_SIZE);
        let scale = (width / BOOK_SIZE.0).min(height / needed);
        let size = (width / scale, height / scale);
        let picture_size = (size.0, size.1 - link_height(size));
        let empty = Self::new(format, std::iter::empty(), false);
        Self { picture_size, scale, link: link_in(size), is_bare: true, ..empty }
    }

    /// Draws a slide around a picture of [`Layout::picture_size`].
    pub fn draw(&self, picture: Scene, texts: &Texts<'_>) -> Scene {
        if self.is_bare {
            return picture;
        }
        let (width, height) = self.picture_size;
        let title_row = Rect::new(0.0, 0.0, width, self.title_height);
        let result_row = Rect::new(0.0, title_row.bottom() + height, width, self.result_height);
        let mut scene = Scene { width, height: result_row.bottom(), ..Scene::default() };
        append_scene(&mut scene, picture, Point::new(0.0, title_row.bottom()));
        // The rows cover anything that the picture draws beyond its edges.
        for row in [title_row, result_row] {
            scene.rect(row, 0.0, Style::fill(Color::Surface));
        }
        let style = TextStyle::new(self.band.font_size()).bold();
        let title = ellipsize(texts.title, style.font, width - 2.0 * MARGIN_X - TIME_WIDTH);
        let y = title_row.center().y;
        scene.text_middle(Point::new(MARGIN_X, y), title, style);
        let time_style = TextStyle::new(SMALL_FONT_SIZE).muted().end();
        scene.text_middle(Point::new(width - MARGIN_X, y), texts.time, time_style);

        let mut cursor = Point::new(MARGIN_X, result_row.center().y);
        for (text, style) in self.results(texts) {
            let text = ellipsize(&text, style.font, width - MARGIN_X - cursor.x);
            let advance = text_width(&text, style.font) + GAP;
            scene.text_middle(cursor, text, style);
            cursor.x += advance;
        }
        self.band.append_to(&mut scene, texts.page, texts.number);
        scene
    }

    /// Returns the texts of the result's row: the result, or the verdicts that replace it.
    fn results(&self, texts: &Texts<'_>) -> Vec<(String, TextStyle)> {
        let style = TextStyle::new((self.band.font_size() - 2.0).max(SMALL_FONT_SIZE)).bold();
        let toned = |headline: &Headline| {
            let mut characters = headline.lines().0.chars();
            let initial = characters.next().into_iter().flat_map(char::to_uppercase);
            let title: String = initial.chain(characters).collect();
            let marked = |status| format!("{} {title}", crate::glyph(status));
            match headline.tone {
                Tone::Holds => (marked(VerdictStatus::Holds), style.color(Color::Blue)),
                Tone::Violated => (marked(VerdictStatus::Violated), style.color(Color::Red)),
                Tone::Waiting => (title, style.muted()),
                Tone::Measured => (title, style),
            }
        };
        let Report { headline, verdicts, .. } = texts.report;
        let Some(ids) = texts.verdicts else {
            let sentence = (headline.sentence.clone(), TextStyle::new(SMALL_FONT_SIZE));
            let sentence = texts.explains_result.then_some(sentence);
            return [toned(headline)].into_iter().chain(sentence).collect();
        };
        let chosen = verdicts.iter().filter(|verdict| ids.iter().any(|id| id == verdict.id));
        chosen.map(|verdict| toned(&Headline::of(verdict, &*verdict.label, ""))).collect()
    }
}
