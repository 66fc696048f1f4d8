//! Simulation of a block's runs: checks the block against them, and draws its static images.
//!
//! A block's link, such as `cap?n=5`, identifies one deterministic run. The option `against` adds a
//! second run for comparison. Each option `expect` is a claim about the run, or about a variant of
//! it with some link keys overridden. A story adds one image for each of its steps.

use crate::block::{Block, BlockOption, link_from_address};
use crate::claim::{self, Claim};
use crate::error::BlockError;
use crate::output::OutputTarget;
use crate::story;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use diagrams::ENTRIES;
use figure::Figure;
use figure::image::{self, PrintOptions};
use i18n::translate;
use lessons::Unmet;
use lessons::story::locale::{in_english, is_translating};
use lessons::story::{ReachedStep, Story, print};
use machine::Time;
use params::Link;
use std::collections::btree_map::{BTreeMap, Entry};
use svg::Coloring;
use translations::east_asian::with_fonts;

/// The size of the image that an HTML page shows until the figure is live, in CSS pixels.
pub const POSTER_SIZE: (f32, f32) = (640.0, 360.0);

/// The index of a diagram's main picture among its views.
const MAIN_VIEW: Option<usize> = Some(0);

/// One static image.
pub struct Picture {
    /// The image's address, which is a data URL unless the book has a host page.
    pub url: String,
    /// The link to the image's run, with the run's fingerprint.
    pub link: Link,
    /// A description of the image, for a reader who cannot see it.
    pub description: String,
}

impl Picture {
    /// Draws a figure at its playhead.
    fn of(
        figure: &mut Figure,
        options: &PrintOptions,
        link: Link,
        book: OutputTarget<'_>,
        language: Option<&str>,
    ) -> Self {
        let svg = with_fonts(image::render_print(figure, options), language);
        Self {
            url: match book.page {
                Some(page) => page.add_image(svg),
                None => format!("data:image/svg+xml;base64,{}", STANDARD.encode(svg)),
            },
            link: Link { fingerprint: figure.permalink(false).fingerprint, ..link },
            description: print::unmarked(&figure::alt_text(figure, options.view, true)),
        }
    }
}

/// The static images of a block.
pub struct Pictures {
    /// The title of the diagram.
    pub title: String,
    /// The block's run, followed by the run of `against` if there is one.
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
        let diagram = Link::parse(&block.link).0.diagram;
        if let Some(entry) = ENTRIES.iter().find(|entry| entry.id == diagram)
            && book.page.is_some_and(|page| !page.wants_images(entry.id))
        {
            return Ok(Self {
                title: print::unmarked(translate(entry.title)),
                runs: Vec::new(),
                steps: Vec::new(),
            });
        }
        let mut style = PrintOptions::for_view(MAIN_VIEW, &block.link);
        if book.html {
            // The live picture, which has no title, replaces this one.
            (style.size, style.theme, style.has_title) = (POSTER_SIZE, Coloring::Auto, false);
        }
        let names = block.names();
        let block_error = |message| BlockError::new(block.line, message);
        let new_run = || Run::new(&block.shown_link(&block.link), &names).map_err(block_error);
        if is_translating() && book.checks_claims() {
            // Claims quote English texts, and a run keeps the texts that it has computed.
            in_english(|| new_run()?.check_options(block, book))?;
        }
        let mut run = new_run()?;
        if !is_translating() {
            run.check_options(block, book)?;
        }
        let (view, language) = (block.view(), block.value("language"));
        if let Err(message) = run.choose_curve(block) {
            let is_warning = true;
            claim::report(block_error(message), is_warning, book)?;
        }
        let prefers_example_moment = block.value("moment") == Some("poster");
        let draw_opening = |run: &mut Run| {
            run.seek_opening(prefers_example_moment);
            run.picture(view.as_deref(), &style, book, language)
        };
        let mut runs = vec![draw_opening(&mut run).map_err(block_error)?];
        if let Some(against) = block.option("against") {
            let picture = link_from_address(&against.value)
                .and_then(|link| run.comparison_run(&block.shown_link(&link)))
                .and_then(|mut other| draw_opening(&mut other));
            let against_error =
                |message| BlockError::new(against.line, format!("against: {message}"));
            runs.push(picture.map_err(against_error)?);
        }
        let mut steps = Vec::new();
        if let Some(story) = story {
            story::play(
                story,
                block,
                book,
                |ReachedStep { number, step, figure, view, .. }| {
                    let mut link = story.named_link(step);
                    (link.moment, link.view) = (Some(step.at.as_us()), step.view.clone());
                    let options = PrintOptions { view, has_title: false, ..style.clone() };
                    let mut picture = Picture::of(figure, &options, link, book, language);
                    let written = &block.steps[number - 1];
                    if let Some(alt) = written.alt.as_ref().or(written.step.alt.as_ref()) {
                        picture.description.clone_from(alt);
                    } else if written.step.question.is_some() {
                        picture.description =
                            print::unmarked(&figure::alt_text(figure, view, false));
                    }
                    steps.push(picture);
                },
            )?;
        }
        Ok(Self { title: print::unmarked(translate(run.figure.entry().title)), runs, steps })
    }
}

/// A completely computed run.
struct Run {
    figure: Figure,
    /// The author's link, with the block's names for nodes, clients and keys.
    link: Link,
}

impl Run {
    /// Computes the run of a link. `names`, unless empty, replaces the link's own names. Any
    /// warning about the link or the run is an error.
    fn new(link_text: &str, names: &str) -> Result<Self, String> {
        let (mut link, mut warnings) = Link::parse(link_text);
        if !names.is_empty() {
            names.clone_into(&mut link.names);
        }
        let Some(entry) = ENTRIES.iter().find(|entry| entry.id == link.diagram) else {
            let ids = ENTRIES.iter().map(|entry| entry.id).collect::<Vec<_>>().join(", ");
            return Err(format!("unknown diagram {:?}; expected one of {ids}", link.diagram));
        };
        let mut figure = entry.open(&link);
        warnings.extend_from_slice(figure.warnings());
        warnings.extend(image::run_to_end(&mut figure));
        warnings.extend(figure.replay_warning().cloned());
        if let Some(warning) = warnings.first() {
            return Err(format!("{link_text}: {}: {}", warning.key, warning.message));
        }
        Ok(Self { figure, link })
    }

    /// Computes another run of the same diagram, with the same names.
    fn comparison_run(&self, link: &str) -> Result<Self, String> {
        let other = Self::new(link, &self.link.names)?;
        let (first, second) = (&self.link.diagram, &other.link.diagram);
        if first != second {
            let rule = "both runs must use the same diagram";
            return Err(format!("{first} and {second} are different diagrams; {rule}"));
        }
        Ok(other)
    }

    /// Checks the block's claims, and the ids in its other options. An unknown id is a warning.
    fn check_options(&mut self, block: &Block, book: OutputTarget<'_>) -> Result<(), BlockError> {
        let mut variants = BTreeMap::new();
        for option in &block.options {
            let at_line = |message| BlockError::new(option.line, message);
            if option.key == "expect" {
                if let Err(unmet) = self.check_claim(&option.value, &mut variants) {
                    let error = at_line(format!("expect: {}", unmet.message));
                    claim::report(error, unmet.is_warning, book)?;
                }
            } else if let Err(message) = self.check_option_ids(option) {
                let is_warning = true;
                claim::report(at_line(message), is_warning, book)?;
            }
        }
        Ok(())
    }

    /// Checks that the run has each id that an option names.
    fn check_option_ids(&mut self, option: &BlockOption) -> Result<(), String> {
        self.figure.seek(self.figure.end());
        let entry = self.figure.entry();
        let known: Vec<_> = match option.key {
            "view" if option.ids().all(|id| entry.view_index(Some(id)).is_ok()) => return Ok(()),
            "view" => entry.view_ids().collect(),
            "params" => entry.specs.iter().map(|spec| spec.id).collect(),
            "transport" => vec!["full", "play", "none"],
            "verdicts" => self.figure.report().verdicts.iter().map(|it| it.id).collect(),
            // The values of the other options are not checked against the run.
            _ => return Ok(()),
        };
        option.ids().try_for_each(|id| require_one_of(option.key, id, &known))
    }

    /// Sets up the view "Many runs", if the block selects it. That view enlarges the curve of one
    /// slider. Fails if the link's `curve` names a slider that the figure does not show.
    fn choose_curve(&mut self, block: &Block) -> Result<(), String> {
        let entry = self.figure.entry();
        if !entry.view_index(block.view().as_deref()).is_ok_and(|it| entry.is_many_runs(it)) {
            return Ok(());
        }
        let params = block.option("params").into_iter().flat_map(BlockOption::ids);
        self.figure.choose_curves(params.map(str::to_owned).collect());
        if self.figure.enlarged_curve().is_none() {
            // The option `params` gave no curve, so use the diagram's default controls.
            self.figure.choose_curves(entry.controls.iter().map(|id| (*id).to_owned()).collect());
        }
        match (self.link.curve.as_deref(), self.figure.enlarged_curve()) {
            (Some(requested), enlarged) if enlarged != Some(requested) => Err(format!(
                "curve: the figure has no slider {requested:?}; name a slider in params"
            )),
            _ => Ok(()),
        }
    }

    /// Checks a claim against this run, or against the variant that the claim names. `variants`
    /// keeps those runs for the block's other claims.
    fn check_claim(
        &mut self,
        text: &str,
        variants: &mut BTreeMap<String, Self>,
    ) -> Result<(), Unmet> {
        let claim = Claim::parse(text)?;
        let Some(link) = claim.variant_of(&self.link) else {
            return claim.check(&mut self.figure);
        };
        let checked = match variants.entry(link) {
            Entry::Occupied(cached) => claim.check(&mut cached.into_mut().figure),
            Entry::Vacant(slot) => {
                let run = Self::new(slot.key(), "")?;
                claim.check(&mut slot.insert(run).figure)
            }
        };
        checked.map_err(|unmet| Unmet {
            message: format!("with {}: {}", claim.overrides, unmet.message),
            ..unmet
        })
    }

    /// Seeks to the moment that the link names, or else to a representative moment. With
    /// `prefers_example_moment`, the run of a built-in example opens where that example does.
    fn seek_opening(&mut self, prefers_example_moment: bool) {
        let moment = match self.link.moment {
            Some(moment) => Time::us(moment),
            None if prefers_example_moment => lessons::opening_time(&self.figure),
            None => self.figure.representative_time(),
        };
        self.figure.seek(moment);
    }

    /// Draws the run at its playhead.
    fn picture(
        &mut self,
        view: Option<&str>,
        style: &PrintOptions,
        book: OutputTarget<'_>,
        language: Option<&str>,
    ) -> Result<Picture, String> {
        let view = self.figure.entry().view_index(view.or(self.link.view.as_deref()));
        let options = PrintOptions { view: view.map_err(|it| it.message)?, ..style.clone() };
        let mut link = self.link.clone();
        // The link would otherwise open the main picture, which shows the run but not its curve.
        if self.figure.entry().is_many_runs(options.view) {
            link.view = Some("runs".to_owned());
        }
        Ok(Picture::of(&mut self.figure, &options, link, book, language))
    }
}

fn require_one_of(key: &str, id: &str, known: &[&str]) -> Result<(), String> {
    if known.contains(&id) {
        return Ok(());
    }
    Err(format!("invalid value {id:?} for {key}; expected one of {}", known.join(", ")))
}
