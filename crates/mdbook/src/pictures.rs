//! Simulation of a block's runs: checks the block against them, and draws its static images.
//!
//! A block's link, such as `cap?n=5`, identifies one deterministic run. The option `against` adds a
//! second run for comparison. Each option `expect` is a claim about the run, or about a variant of
//! it with some link keys overridden. A story adds one image for each of its steps.

use crate::block::Block;
use crate::error::BlockError;
use crate::output::OutputTarget;
use crate::run::{Run, Runs};
use crate::story;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use content::story::locale::{in_english, is_translating};
use content::story::{ReachedStep, Story};
use figure::image::{self, Excerpt, PrintOptions};
use figure::{Figure, Frame};
use i18n::translate;
use params::Link;
use po_files::east_asian::with_fonts;
use scene::metrics::without_line_breaks;
use svg::Coloring;

/// The size of the image that an HTML page shows until the figure is live, in CSS pixels.
const POSTER_SIZE: (f32, f32) = (640.0, 360.0);

/// The smallest height of a bare figure's panes, which its poster reserves. `web/css/bare.css` has
/// the same number.
const BARE_HEIGHT: f32 = 340.0;

/// The width of an image for a phone, where a scaled poster's labels would be too small.
const PHONE_WIDTH: f32 = 350.0;

/// An SVG file.
pub struct Image {
    /// The address, which is a data URL unless the book has a host page.
    pub url: String,
    /// The width and height in CSS pixels.
    pub size: (f32, f32),
}

/// One static image.
pub struct Picture {
    /// The image at its usual width.
    pub image: Image,
    /// The image for a narrow screen. Only HTML has one: for a sketch, a sequence, or the panes of
    /// a bare figure.
    pub narrow: Option<Image>,
    /// The permalink to the image's run.
    pub link: Link,
    /// A description of the image, for a reader who cannot see it.
    pub description: String,
}

impl Picture {
    /// Draws a figure at its playhead. `link` is the figure's resolved link.
    fn of(
        figure: &mut Figure,
        options: &PrintOptions,
        link: Link,
        book: OutputTarget<'_>,
        block: &Block,
    ) -> Self {
        let is_sketch = figure.entry().is_sketch(options.view);
        figure.set_controls(&shown_controls(block, figure.entry()));
        // A poster reserves the height of its live figure, unless that would hide a scenario's start.
        let is_whole = !book.html || block.scenario.is_some() || link.scenario.is_some();
        let stacks_panes = block.switch("bare").is_some()
            && figure.stacked_height(options.view, PHONE_WIDTH).is_some();
        let mut excerpt = None;
        let mut draw = |width| {
            let height = if stacks_panes && book.html { BARE_HEIGHT } else { options.size.1 };
            let mut options = PrintOptions { size: (width, height), ..options.clone() };
            if is_whole {
                options.fit_height(figure);
                excerpt = excerpt.or(image::excerpt(figure, &options));
            } else {
                options.fit_page_height(figure);
            }
            let svg = with_fonts(image::render_print(figure, &options), block.value("language"));
            let url = match book.page {
                Some(page) => page.add_image(svg),
                None => format!("data:image/svg+xml;base64,{}", STANDARD.encode(svg)),
            };
            Image { url, size: options.size }
        };
        let image = draw(options.size.0);
        let narrow = ((is_sketch || stacks_panes) && book.html).then(|| draw(PHONE_WIDTH));
        // Any release may redraw a picture, so these warnings fail no book.
        if let Some(hints) = book.hints {
            let mut warnings = Vec::from_iter(in_english(|| excerpt.map(Excerpt::warning)));
            // A story checks the labels in its own steps.
            if block.steps.is_empty() {
                let (width, height) = image.size;
                let frame = Frame { width, height, view: options.view, zoom: options.zoom };
                warnings.extend(figure.label_warnings(frame).into_iter().map(|it| it.message));
            }
            hints.borrow_mut().extend(warnings.iter().map(|it| BlockError::new(block.line, it)));
        }
        Self {
            image,
            narrow,
            link: Link {
                fingerprint: figure.permalink(false).fingerprint,
                ..figure.shortened(link)
            },
            description: without_line_breaks(&figure::alt_text(figure, options.view, true)),
        }
    }

    /// Draws the image that takes the place of a live run.
    fn of_run(
        run: &mut Run,
        block: &Block,
        style: &PrintOptions,
        book: OutputTarget<'_>,
    ) -> Result<Self, String> {
        let (entry, view) = (run.figure.entry(), run.view_index()?);
        run.seek_opening(block, view)?;
        let mut link = run.figure.opened().clone();
        // The link would otherwise open the main picture, which does not resemble these views.
        if entry.is_many_runs(view) || entry.is_sketch(view) {
            link.view.clone_from(&run.view);
        }
        let has_title = style.has_title && block.switch("bare").is_none();
        let options = PrintOptions { view, has_title, ..style.clone() };
        Ok(Self::of(&mut run.figure, &options, link, book, block))
    }

    /// Draws the image of a story's step.
    fn of_step(
        ReachedStep { number, step, figure, view, .. }: ReachedStep<'_>,
        block: &Block,
        style: &PrintOptions,
        book: OutputTarget<'_>,
    ) -> Self {
        let mut link = figure.opened().clone();
        (link.moment, link.view) = (Some(step.at.as_us()), step.view.clone());
        let options = PrintOptions { view, has_title: false, ..style.clone() };
        // The element looks for an `<img>` in each step.
        let mut picture = Self { narrow: None, ..Self::of(figure, &options, link, book, block) };
        let written = &block.steps[number - 1];
        if let Some(alt) = written.alt.as_ref().or(written.step.alt.as_ref()) {
            picture.description.clone_from(alt);
        } else if written.step.question.is_some() {
            picture.description = without_line_breaks(&figure::alt_text(figure, view, false));
        }
        picture
    }
}

/// Returns the ids of the parameters that have a control in a block's live figure.
/// `controlsOf` in `web/js/element/attributes.js` follows the same rule.
fn shown_controls(block: &Block, entry: &figure::Entry) -> Vec<&'static str> {
    match block.param_keys(entry) {
        Some(keys) => keys,
        None if block.is_small() => Vec::new(),
        None => entry.controls.to_vec(),
    }
}

/// The static images of a block.
pub struct Pictures {
    /// The title of the diagram.
    pub title: String,
    /// The block's run, followed by the run of `against` unless one sketch shows both.
    pub runs: Vec<Picture>,
    /// One image for each step.
    pub steps: Vec<Picture>,
}

impl Pictures {
    /// Checks a block and draws its images. Images for HTML follow the reader's theme.
    ///
    /// # Errors
    /// Fails if a link, an option or a step does not fit its run, or if an expectation is not met.
    pub fn of(
        block: &Block,
        story: Option<&Story>,
        book: OutputTarget<'_>,
    ) -> Result<Self, BlockError> {
        let title = |entry: &figure::Entry| without_line_breaks(translate(entry.title));
        if let Some(entry) = block.entry()
            && book.page.is_some_and(|page| !page.wants_images(entry.id))
        {
            return Ok(Self { title: title(entry), runs: Vec::new(), steps: Vec::new() });
        }
        let mut style = PrintOptions::for_view(figure::MAIN_VIEW, &block.link);
        if book.html {
            // The live picture, which has no title, replaces this one.
            (style.size, style.theme, style.has_title) = (POSTER_SIZE, Coloring::Auto, false);
        }
        let block_error = |message| BlockError::new(block.line, message);
        if is_translating() && book.checks_claims() {
            // Claims quote English texts, and a run keeps the texts that it has computed.
            in_english(|| Runs::of(block)?.check_options(block, book))?;
        }
        let mut runs = Runs::of(block)?;
        if !is_translating() {
            runs.check_options(block, book)?;
        }
        let entry = runs.first.figure.entry();
        if let Some(hints) = book.hints {
            let link = |run: &Run| Link { view: run.view.clone(), ..run.figure.opened().clone() };
            let links = match story {
                Some(story) => story.step_links(entry),
                None => [&runs.first].into_iter().chain(&runs.second).map(link).collect(),
            };
            hints.borrow_mut().extend(crate::controls::idle(block, entry, &links));
        }
        book.warn(runs.first.choose_curve(block).err().map(block_error))?;
        let draw = |mut run| Picture::of_run(&mut run, block, &style, book).map_err(block_error);
        let runs = runs.into_shown(block)?.into_iter().map(draw).collect::<Result<_, _>>()?;
        let mut steps = Vec::new();
        if let Some(story) = story {
            story::play(story, block, book, |it| {
                steps.push(Picture::of_step(it, block, &style, book));
            })?;
        }
        Ok(Self { title: title(entry), runs, steps })
    }
}
