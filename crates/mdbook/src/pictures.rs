//! Simulation of a block's runs: checks the block against them, and draws its static images.

use crate::block::{Block, BlockOption, bare};
use crate::error::BlockError;
use crate::story;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use diagrams::ENTRIES;
use figure::image::{self, PrintOptions};
use figure::{Figure, VerdictStatus};
use lessons::story::{ReachedStep, Story};
use machine::Time;
use params::Link;
use svg::Coloring;

/// The size of the image that an HTML page shows until the figure is live, in CSS pixels.
const POSTER: (f32, f32) = (640.0, 360.0);

/// One static image.
pub struct Picture {
    /// The image as a data URL.
    pub url: String,
    /// The link to the image's run, with the run's fingerprint.
    pub link: Link,
    /// A description of the image, for a reader who cannot see it.
    pub description: String,
}

impl Picture {
    /// Draws a figure at its playhead.
    fn of(figure: &mut dyn Figure, options: &PrintOptions, link: Link) -> Self {
        let svg = image::render_print(figure, options);
        Self {
            url: format!("data:image/svg+xml;base64,{}", STANDARD.encode(svg)),
            link: Link { fingerprint: figure.permalink(false).fingerprint, ..link },
            description: figure.text_alternative().caption,
        }
    }
}

/// The static images of a block.
pub struct Pictures {
    /// The title of the diagram.
    pub title: &'static str,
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
    pub fn of(block: &Block, story: Option<&Story>, html: bool) -> Result<Self, BlockError> {
        let mut style = PrintOptions::default();
        if html {
            (style.size, style.theme) = (POSTER, Coloring::Auto);
        }
        let names = block.names();
        let mut run =
            Run::new(&block.link, &names).map_err(|it| BlockError::new(block.line, it))?;
        for option in &block.options {
            run.check(option).map_err(|it| BlockError::new(option.line, it))?;
        }
        let view = block.view();
        let opening = |run: &mut Run| run.opening(view.as_deref(), &style);
        let mut runs = vec![opening(&mut run).map_err(|it| BlockError::new(block.line, it))?];
        if let Some(against) = block.option("against") {
            let other = run.other(&against.value).and_then(|mut other| opening(&mut other));
            runs.push(other.map_err(|it| BlockError::new(against.line, format!("against: {it}")))?);
        }
        let mut steps = Vec::new();
        if let Some(story) = story {
            story::play(story, block, |ReachedStep { step, figure, view, .. }| {
                let mut link = story.named_link(step);
                (link.moment, link.view) = (Some(step.at.as_us()), step.view.clone());
                steps.push(Picture::of(figure, &PrintOptions { view, ..style.clone() }, link));
            })?;
        }
        Ok(Self { title: run.figure.entry().title, runs, steps })
    }
}

/// A completely computed run.
struct Run {
    figure: Box<dyn Figure>,
    /// The author's link, with the block's names.
    link: Link,
}

impl Run {
    fn new(text: &str, names: &str) -> Result<Self, String> {
        let (mut link, mut warnings) = Link::parse(text);
        if !names.is_empty() {
            names.clone_into(&mut link.names);
        }
        let Some(entry) = ENTRIES.iter().find(|entry| entry.id == link.diagram) else {
            let ids = ENTRIES.iter().map(|entry| entry.id).collect::<Vec<_>>().join(", ");
            return Err(format!("unknown diagram {:?}; expected one of {ids}", link.diagram));
        };
        let mut figure = entry.open(&link);
        warnings.extend_from_slice(figure.warnings());
        warnings.extend(image::run_to_end(figure.as_mut()));
        warnings.extend(figure.replay_warning().cloned());
        if let Some(warning) = warnings.first() {
            return Err(format!("{text}: {}: {}", warning.key, warning.message));
        }
        figure.seek(figure.end());
        Ok(Self { figure, link })
    }

    /// Computes another run of the same diagram, with the same names.
    fn other(&self, address: &str) -> Result<Self, String> {
        let other = Self::new(&bare(address)?, &self.link.names)?;
        let (one, two) = (&self.link.diagram, &other.link.diagram);
        if one != two {
            let rule = "both runs must use the same diagram";
            return Err(format!("{one} and {two} are different diagrams; {rule}"));
        }
        Ok(other)
    }

    /// Checks an option against the end of the run.
    fn check(&self, option: &BlockOption) -> Result<(), String> {
        let entry = self.figure.entry();
        let known: Vec<_> = match option.key {
            "expect" => {
                return self.check_claim(&option.value).map_err(|it| format!("expect: {it}"));
            }
            "view" => entry.view_ids().collect(),
            "params" => entry.specs.iter().map(|spec| spec.id).collect(),
            "verdicts" => self.figure.report().verdicts.iter().map(|it| it.id).collect(),
            _ => return Ok(()),
        };
        option.ids().try_for_each(|id| one_of(option.key, id, &known))
    }

    fn check_claim(&self, claim: &str) -> Result<(), String> {
        let verdicts = self.figure.report().verdicts;
        let (id, expected) = claim.split_once(':').unwrap_or((claim, ""));
        let (id, expected) = (id.trim(), expected.trim());
        let Some(verdict) = verdicts.iter().find(|verdict| verdict.id == id) else {
            let ids = verdicts.iter().map(|verdict| verdict.id).collect::<Vec<_>>().join(", ");
            return Err(format!("this run has no verdict {id:?}; expected one of {ids}"));
        };
        if !["holds", "violated", "unknown"].contains(&expected) {
            let valid = "holds, violated or unknown";
            return Err(format!("invalid status {expected:?} for {id}; expected {valid}"));
        }
        let found = match verdict.standing {
            VerdictStatus::Holds => "holds",
            VerdictStatus::Violated => "violated",
            VerdictStatus::Unknown => "unknown",
        };
        if found != expected {
            return Err(format!("{id}: expected {expected}, found {found}: {}", verdict.why));
        }
        Ok(())
    }

    /// Draws the moment that the link names, or else the moment that makes the run's point.
    fn opening(&mut self, view: Option<&str>, style: &PrintOptions) -> Result<Picture, String> {
        let view = self.figure.entry().view_index(view.or(self.link.view.as_deref()));
        let options = PrintOptions { view: view.map_err(|it| it.message)?, ..style.clone() };
        let moment = self.link.moment.map(Time::us);
        self.figure.seek(moment.unwrap_or_else(|| self.figure.representative_time()));
        Ok(Picture::of(self.figure.as_mut(), &options, self.link.clone()))
    }
}

fn one_of(key: &str, id: &str, known: &[&str]) -> Result<(), String> {
    if known.contains(&id) {
        return Ok(());
    }
    Err(format!("invalid value {id:?} for {key}; expected one of {}", known.join(", ")))
}
