//! Pictures for print: one view without its controls, with an optional legend and link.

use super::{PrintedLink, append_scene, footer, replay_url, scene_to_svg};
use crate::panes::{Pane, SUMMARY};
use crate::sketch::Medium;
use crate::{Figure, Frame, MAIN_VIEW};
use scene::{Color, Playback, Point, Rect, Scene, Style, TextStyle};
use svg::Coloring;

/// The default size in CSS pixels. At a width of 12 cm, a main picture's labels are about 7 pt.
pub const BOOK_SIZE: (f32, f32) = (640.0, 440.0);

/// The height of the title's row, and the smallest height of the picture below it.
const TITLE_HEIGHT: f32 = 28.0;
const TITLED_HEIGHT_MIN: f32 = 300.0;

/// The options of a picture for print.
#[derive(Clone, Debug, PartialEq)]
pub struct PrintOptions {
    /// The view's index from [`Entry::view_index`](crate::Entry::view_index).
    pub view: usize,
    /// The width and height in CSS pixels. A legend adds to the height.
    pub size: (f32, f32),
    /// True if the link must fit into `size`. Otherwise a long link adds to the height.
    pub is_size_exact: bool,
    /// The source of the colours.
    pub theme: Coloring,
    /// The span of the time axis, as a multiple of its default span. See [`span_from`](super::span_from).
    pub zoom: f32,
    /// True to write the title of the result above a main picture, which then has no caption.
    pub has_title: bool,
    /// True to explain the symbols of the picture below it.
    pub legend: bool,
    /// The link to print below the picture, if any.
    pub link: Option<String>,
    /// True for a moving frame of an animation. See [`Playback::is_playing`].
    pub is_playing: bool,
}

impl Default for PrintOptions {
    fn default() -> Self {
        Self {
            view: MAIN_VIEW,
            size: BOOK_SIZE,
            is_size_exact: false,
            theme: Coloring::Light,
            zoom: 1.0,
            has_title: false,
            legend: false,
            link: None,
            is_playing: false,
        }
    }
}

impl PrintOptions {
    /// Returns the default options for a view, with the `zoom` that the link `opened` asks for.
    #[must_use]
    pub fn for_view(view: usize, opened: &str) -> Self {
        Self { view, has_title: true, zoom: zoom_in_link(opened), ..Self::default() }
    }

    /// Gives a sketch or a sequence the height of its whole run, with room for the link below it.
    /// A sequence above [`PRINT_HEIGHT_MAX`](crate::sketch::PRINT_HEIGHT_MAX) gets the height of one page.
    pub fn fit_height(&mut self, figure: &Figure) {
        self.set_picture_height(figure.height_on(Medium::Print, self.view, self.size.0));
        self.make_room_for_panes(figure);
    }

    /// Like [`fit_height`](Self::fit_height), but with the height of a live figure, in which a long
    /// sequence shows one page at a time.
    pub fn fit_page_height(&mut self, figure: &Figure) {
        self.set_picture_height(figure.needed_height(self.view, self.size.0));
        self.make_room_for_panes(figure);
    }

    /// Raises the height of a main picture whose panes would otherwise be scaled down, unless the
    /// size is exact.
    pub fn make_room_for_panes(&mut self, figure: &Figure) {
        if self.is_size_exact {
            return;
        }
        let (usual, title) = (self.size.1, if self.is_titled(figure) { TITLE_HEIGHT } else { 0.0 });
        self.set_picture_height(figure.stacked_height(self.view, self.size.0).map(|it| it + title));
        self.size.1 = self.size.1.max(usual);
    }

    /// Returns true if the picture gets the run's result as its title. A summary alone is about the
    /// whole theorem, so one run's result would mislead there.
    fn is_titled(&self, figure: &Figure) -> bool {
        let is_summary = matches!(figure.panes()[..], [Pane { id: SUMMARY, .. }]);
        self.has_title && self.view == MAIN_VIEW && !is_summary
    }

    fn set_picture_height(&mut self, height: Option<f32>) {
        let Some(height) = height else { return };
        let link = self.link.as_deref().map(|link| PrintedLink::new(link, self.size, false));
        self.size.1 = height + link.map_or(0.0, |link| link.reserved_height());
    }

    /// Returns the [`replay_url`] of the run, with the view and the zoom of this picture.
    #[must_use]
    pub fn replay_url(&self, figure: &Figure, opened: &str) -> String {
        let mut url = replay_url(figure, opened);
        // The main picture is the default, so a link does not name it.
        let view = figure.entry().view_ids().nth(self.view).filter(|_| self.view != MAIN_VIEW);
        let zoom = match format!("{:.4}", self.zoom).trim_end_matches('0').trim_end_matches('.') {
            "1" => None,
            "inf" => Some("zoom=all".to_owned()),
            zoom => Some(format!("zoom={zoom}")),
        };
        let (opened_link, _warnings) = params::Link::parse(opened);
        let curve = opened_link.curve.filter(|id| {
            let entry = figure.entry();
            entry.is_many_runs(self.view) && entry.specs.iter().any(|spec| spec.id == id)
        });
        let curve = curve.map(|id| format!("curve={id}"));
        for pair in view.map(|id| format!("view={id}")).into_iter().chain(curve).chain(zoom) {
            url.push(if url.contains('?') { '&' } else { '?' });
            url.push_str(&pair);
        }
        url
    }
}

/// Reads a link's key `zoom` as a page does: `all`, or a factor from 1/64 to 64.
fn zoom_in_link(link: &str) -> f32 {
    let mut pairs = link.trim().split('#').next().unwrap_or_default().split(['?', '&', ';']);
    match pairs.find_map(|pair| pair.strip_prefix("zoom=")) {
        Some("all") => f32::INFINITY,
        text => text
            .and_then(|text| text.parse::<f32>().ok())
            .filter(|zoom| zoom.is_normal())
            .map_or(1.0, |zoom| zoom.clamp(1.0 / 64.0, 64.0)),
    }
}

/// Renders the run at the playhead, with its highlights, as a standalone SVG file for print.
pub fn render_print(figure: &mut Figure, options: &PrintOptions) -> String {
    let scene = print_scene(figure, options);
    let address = options.link.as_deref().unwrap_or_default();
    scene_to_svg(figure, (&scene, options.view), options.theme, address)
}

/// Draws the scene that [`render_print`] writes.
pub fn print_scene(figure: &mut Figure, options: &PrintOptions) -> Scene {
    let (width, height) = options.size;
    let link =
        options.link.as_deref().map(|it| PrintedLink::new(it, options.size, options.is_size_exact));
    let height = height - link.as_ref().map_or(0.0, PrintedLink::reserved_height);
    let mut scene = Scene { print: true, ..Scene::default() };
    super::complete_view(figure, options.view);
    let has_title = options.is_titled(figure) && height - TITLE_HEIGHT >= TITLED_HEIGHT_MIN;
    let height = if has_title { height - TITLE_HEIGHT } else { height };
    let frame = Frame { width, height, view: options.view, zoom: options.zoom };
    let play = Playback { is_playing: options.is_playing, ..Playback::PAUSED };
    figure.export_with(frame, play, &mut scene);
    if has_title {
        scene = titled(scene, figure.report().headline.lines().0);
    }
    let legend = if options.legend { figure.entry().legend_of(options.view) } else { &[] };
    footer::append_footers(std::slice::from_mut(&mut scene), legend, link.as_ref());
    scene
}

/// Returns the picture below a row with its title.
fn titled(mut picture: Scene, title: &str) -> Scene {
    let mut scene = Scene {
        width: picture.width,
        height: picture.height + TITLE_HEIGHT,
        print: true,
        time_axis: picture.time_axis,
        unfitted: std::mem::take(&mut picture.unfitted),
        ..Scene::default()
    };
    scene.rect(scene.bounds(), 0.0, Style::fill(Color::Surface));
    let row = Rect::new(8.0, 4.0, scene.width - 16.0, TITLE_HEIGHT - 4.0);
    scene.fit_text(row, &[title], TextStyle::new(16.0).bold().middle());
    append_scene(&mut scene, picture, Point::new(0.0, TITLE_HEIGHT));
    scene
}
