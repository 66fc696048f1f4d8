//! The animation of a story, which is a list of captioned moments in runs of one diagram.

use super::caption::Caption;
use super::layout::Layout;
use super::{Format, Part, Shot, Slides, is_timeless};
use crate::{LinkError, open};
use figure::image;
use i18n::{tr, translate};
use machine::Time;
use serde::Deserialize;

/// The longest time that playback takes from one step to the next, as in a live figure.
const PLAYING_MS_MAX: u32 = 3_500;
/// The time to think about a question after reading it.
const THINKING_MS: u32 = 3_000;

/// The reason why a story has no animation.
#[derive(Debug, thiserror::Error)]
pub enum StoryError {
    /// The JSON is not a story.
    #[error("{}", tr!("the story cannot be read: {problem}", problem = .0))]
    Malformed(#[from] serde_json::Error),
    /// The list of steps is empty.
    #[error("{}", tr!("the story has no step"))]
    Empty,
    /// A step's link names no known diagram.
    #[error(transparent)]
    NoDiagram(#[from] LinkError),
}

/// The parts of a story that its animation shows.
#[derive(Debug, Deserialize)]
pub struct Story {
    title: String,
    /// The ids of the verdicts that replace the result, separated by commas, or `none`.
    verdicts: Option<String>,
    steps: Vec<Step>,
}

#[derive(Debug, Deserialize)]
struct Step {
    link: String,
    /// The moment in microseconds.
    at: u64,
    view: Option<String>,
    #[serde(skip)]
    zoom: Option<f32>,
    highlight: Vec<String>,
    caption: String,
    /// The caption in parts of one style each, unless it is plain.
    spans: Option<Vec<Span>>,
    question: Option<Question>,
}

#[derive(Debug, Deserialize)]
struct Span {
    text: String,
    em: Option<bool>,
    strong: Option<bool>,
}

#[derive(Debug, Deserialize)]
struct Question {
    text: String,
    answers: Vec<String>,
    correct: String,
    /// One reply to each answer, which may be empty.
    feedback: Option<Vec<String>>,
}

/// A text that a step shows, and the pause after it has been read, in milliseconds.
type Card = (Caption, u32);

impl Story {
    /// Reads a story in the JSON form that a link holds.
    ///
    /// # Errors
    /// Fails if the JSON is not a story.
    pub fn from_json(json: &str) -> Result<Self, StoryError> {
        Ok(serde_json::from_str(json)?)
    }

    /// Gives each step's time axis a span, as in [`figure::Frame::zoom`]. The JSON form has none.
    pub fn set_zooms(&mut self, zooms: impl IntoIterator<Item = f32>) {
        self.steps.iter_mut().zip(zooms).for_each(|(step, zoom)| step.zoom = Some(zoom));
    }

    fn verdict_ids(&self) -> Option<Vec<String>> {
        let ids = self.verdicts.as_ref()?.split([',', ' ']);
        Some(ids.filter(|id| !["", "none"].contains(id)).map(str::to_owned).collect())
    }
}

impl Step {
    /// Returns the link that opens the step's run with the panes of its view.
    fn link_to_open(&self) -> Result<String, LinkError> {
        let (link, _warnings) = params::Link::parse(&self.link);
        link.check_version().map_err(LinkError::UnknownVersion)?;
        Ok(open::entry(&link.diagram)?.link_for_view(link, self.view.as_deref()).to_string())
    }

    /// Returns the caption, followed by the question and its answer if the step has them.
    fn cards(&self) -> Vec<Card> {
        let add = |caption: Caption, span: &Span| {
            caption.with(&span.text, [span.em, span.strong].contains(&Some(true)))
        };
        let caption = match self.spans.as_deref() {
            None | Some([]) => Caption::plain(&self.caption),
            Some(spans) => spans.iter().fold(Caption::default(), add),
        };
        let Some(Question { text, answers, correct, feedback }) = &self.question else {
            return vec![(caption, 0)];
        };
        let prompt = Caption::default().with(text, true).with_break();
        let choices = prompt.clone().with(&answers.join(" • "), false);
        let mut answer =
            prompt.with(tr!("The answer is:"), false).with(" ", false).with(correct, true);
        let mut replies = answers.iter().zip(feedback.iter().flatten());
        if let Some((_, reply)) = replies.find(|(it, reply)| *it == correct && !reply.is_empty()) {
            answer = answer.with_break().with(reply, false);
        }
        vec![(caption, 0), (choices, THINKING_MS), (answer, 0)]
    }
}

impl Slides {
    /// Computes a story's runs, and animates it. As a live figure does, the animation opens on the
    /// first step. It plays the run up to each later step, and holds a step while its texts are read.
    ///
    /// # Errors
    /// Fails if the story has no step, or if a step names no known diagram.
    pub fn of_story(story: &Story, format: &Format<'_>) -> Result<Self, StoryError> {
        let (mut links, mut runs, mut shots) = (Vec::new(), Vec::new(), Vec::new());
        for (number, step) in (1..).zip(&story.steps) {
            let link = step.link_to_open()?;
            let run = links.iter().position(|known| *known == link).unwrap_or(links.len());
            if run == links.len() {
                let (mut figure, _warnings) = open::link(&link)?;
                image::run_to_end(&mut figure);
                links.push(link);
                runs.push(figure);
            }
            shots.push(Shot {
                run,
                view: runs[run]
                    .entry()
                    .view_index(step.view.as_deref())
                    .unwrap_or(figure::MAIN_VIEW),
                zoom: step.zoom.unwrap_or(1.0),
                at: Time::us(step.at).min(runs[run].end()),
                highlight: step.highlight.clone(),
                number: tr!("{number} of {total}", total = story.steps.len()),
            });
        }
        let entry = runs.first().ok_or(StoryError::Empty)?.entry();
        let cards_by_step: Vec<Vec<Card>> = story.steps.iter().map(Step::cards).collect();
        let captions = cards_by_step.iter().flatten().map(|(caption, _)| caption);
        let verdicts = story.verdict_ids();
        let words = story.title.split(scene::metrics::is_breaking_space);
        let title: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
        let mut slides = Self {
            title: if title.is_empty() {
                translate(entry.title).to_owned()
            } else {
                title.join(" ")
            },
            layout: Layout::new(
                format,
                captions,
                verdicts.as_ref().is_none_or(|it| !it.is_empty()),
            ),
            verdicts,
            runs,
            frame_ms: format.frame_ms_for(PLAYING_MS_MAX.saturating_mul(shots.len() as u32)),
            frames: Vec::new(),
        };
        for (index, (shot, cards)) in shots.iter().zip(&cards_by_step).enumerate() {
            if let Some(previous) = shots[..index].last() {
                let (caption, _) = &cards[0];
                slides.play_between(previous, shot, caption);
            }
            for (caption, pause_ms) in cards {
                slides.hold(shot, slides.layout.band.pages(caption), *pause_ms);
            }
        }
        Ok(slides)
    }

    /// Plays up to a step: from the previous step if that leads there, or else from the run's start.
    fn play_between(&mut self, previous: &Shot, shot: &Shot, caption: &Caption) {
        let continues = previous.run == shot.run && previous.at <= shot.at;
        let from = if continues { previous.at } else { Time::ZERO };
        if from == shot.at || is_timeless(self.entry(), shot.view) {
            return;
        }
        let narration = self.runs[shot.run].narration_of(shot.view);
        let part = Part { narration: &narration, from, to: shot.at };
        let pages = self.layout.band.pages(caption);
        self.play(shot, part, &pages[..1], part.duration_ms().min(PLAYING_MS_MAX));
    }
}
