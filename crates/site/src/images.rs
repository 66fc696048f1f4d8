//! The site's static SVG images and their paths.

use content::lessons::Example;
use content::tours::TourStep;
use figure::image::{render_poster, render_svg, render_thumbnail};
use figure::{Entry, Figure, Frame, MAIN_VIEW};
use i18n::translate;
use po_files::east_asian;
use scene::metrics::without_line_breaks;
use scene::{Scene, TextStyle};
use svg::Coloring;

/// The width and height of a static image, in CSS pixels.
pub const POSTER_SIZE: (u16, u16) = (816, 459);

/// The size of a diagram's poster for phones, which is that of the live picture on a screen 390 px wide.
pub const NARROW_POSTER_SIZE: (u16, u16) = (368, 330);

/// The file name of that poster, in the diagram's folder.
pub const NARROW_POSTER: &str = "poster-narrow.svg";

/// The size of a diagram's picture on the front page, where it is shown at about this size.
pub const THUMBNAIL_SIZE: (u16, u16) = (360, 310);

/// The file name of that picture, in the diagram's folder.
pub const THUMBNAIL: &str = "thumbnail.svg";

/// The name of the folders that hold the images of examples, tour steps and incidents.
pub const FOLDER: &str = "stills";

/// The diagrams whose static images and precomputed results a build writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection<'a> {
    /// All diagrams.
    All,
    /// The diagram with this id. The others get a page and a rough poster.
    Only(&'a str),
    /// No diagram, so the build computes no run. Each poster shows only the diagram's title.
    Nothing,
}

impl Selection<'_> {
    /// Returns true if the diagram with this id is selected.
    pub(crate) fn includes(self, id: &str) -> bool {
        self == Selection::All || self == Selection::Only(id)
    }
}

/// Returns the path of an example's image within the site.
pub fn example_path(entry: &Entry, example: &Example) -> String {
    format!("{}/{FOLDER}/{}.svg", entry.id, example.id)
}

/// Returns the path of the image of a diagram's start within the site.
pub fn default_path(entry: &Entry) -> String {
    format!("{}/default.svg", entry.id)
}

/// Returns the path of a tour step's image within the site.
pub fn step_path(step: &TourStep) -> String {
    format!("tours/{FOLDER}/{}.svg", step.id)
}

/// Draws one view of a run at its playhead. The default is the main picture.
pub fn poster(figure: &mut Figure, view: Option<&str>) -> String {
    let view = figure.entry().view_index(view).unwrap_or(MAIN_VIEW);
    render_svg(figure, frame(view, POSTER_SIZE), Coloring::Auto)
}

/// Draws the main picture of a run at its playhead, as a phone shows it at first.
pub fn narrow_poster(figure: &mut Figure) -> String {
    render_poster(figure, frame(MAIN_VIEW, NARROW_POSTER_SIZE), Coloring::Auto)
}

/// Draws the summary of a run, for the diagram's card on the front page.
pub fn thumbnail(figure: &mut Figure) -> String {
    render_thumbnail(figure, frame(MAIN_VIEW, THUMBNAIL_SIZE), Coloring::Auto)
}

fn frame(view: usize, (width, height): (u16, u16)) -> Frame {
    Frame { width: width.into(), height: height.into(), view, zoom: 1.0 }
}

/// Adapts an SVG image to a translated page, where loading its fonts delays the live figure. Each
/// mark for a line break switches the font, and hinted text needs a font for each displayed size.
pub fn in_language(image: &str, tag: &str) -> String {
    let image = without_line_breaks(image);
    let image = image.replacen(" text{", " text{text-rendering:geometricPrecision;", 1);
    east_asian::with_fonts(image, Some(tag))
}

/// Draws the diagram's title, as a placeholder for runs that have no static image.
pub fn cover(entry: &Entry) -> String {
    let (title, purpose) = (translate(entry.title), translate(entry.purpose));
    let mut scene = Scene::default();
    scene.clear(POSTER_SIZE.0.into(), POSTER_SIZE.1.into());
    scene.text(scene.bounds().center(), title, TextStyle::new(34.0).bold().middle());
    let theme = Coloring::Auto;
    svg::to_svg(&scene, &svg::Options { theme, title, description: purpose, standalone: true })
}
