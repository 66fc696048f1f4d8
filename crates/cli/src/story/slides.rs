//! The captioned animation of a story, for `bivalent story render --gif`.

use crate::render::caption::Caption;
use crate::render::options::{MAIN_VIEW, PictureArgs};
use crate::render::slides::{Outline, Part, Slides};
use anyhow::{Result, anyhow};
use diagrams::ENTRIES;
use lessons::Step;
use lessons::story::{ReachedStep, Story};
use machine::Time;

/// The longest time that playback takes from one step to the next, as in a live figure.
const PLAYING_MS_MAX: u32 = 3_500;
/// The time to think about a question after reading it.
const THINKING_MS: u32 = 3_000;

/// A text that a step shows, and the pause after it has been read, in milliseconds.
type Card = (Caption, u32);

/// Plays the run up to each step, and then holds the step's picture while its texts are read.
pub fn animate<'a>(story: &Story, args: &'a PictureArgs) -> Result<Slides<'a>> {
    let first = &story.steps[0];
    let mut figure = story.compute(ENTRIES, first).map_err(|message| anyhow!(message))?;
    figure.seek(Time::ZERO);
    let address =
        args.print_options(MAIN_VIEW, &first.link).replay_url(figure.as_ref(), &first.link);
    let cards_by_step: Vec<Vec<Card>> = story.steps.iter().map(cards_of).collect();
    let outline = Outline {
        entry: figure.entry(),
        captions: cards_by_step.iter().flatten().map(|(caption, _)| caption).collect(),
        playing_ms: PLAYING_MS_MAX.saturating_mul(cards_by_step.len() as u32),
        link: args.with_link.then_some(address),
    };
    let mut slides = Slides::new(args, outline)?;
    // `number` counts from 1. The figure is at the step's moment, and playback starts at `since`.
    let visit = |ReachedStep { number, step, figure, view, since, .. }: ReachedStep<'_>| {
        let options = args.print_options(view, &step.link);
        let cards = &cards_by_step[number - 1];
        slides.number = format!("{number} of {}", story.steps.len());
        // Draw the step's picture first, because playback clears its highlights.
        let highlighted = slides.draw(figure, &options);
        let previous = story.steps[..number - 1].last();
        let repeats_moment =
            previous.is_some_and(|previous| previous.link == step.link && previous.at == step.at);
        let tab = view.and_then(|view| figure.entry().tabs().nth(view));
        // Playback is skipped if the previous step shows the same moment, or if the view does not
        // change over time.
        if !repeats_moment && since < step.at && !tab.is_some_and(|tab| tab.timeless) {
            figure.set_highlights(Vec::new());
            let narration = figure.narration();
            let part = Part { narration: &narration, options: &options, from: since, to: step.at };
            let (step_caption, _) = &cards[0];
            let pages = slides.pages(step_caption);
            slides.play(figure, &part, &pages[..1], part.duration_ms().min(PLAYING_MS_MAX));
        }
        for (caption, pause_ms) in cards {
            let pages = slides.pages(caption);
            for (page_number, page) in (1..).zip(&pages) {
                let pause_ms = if page_number == pages.len() { *pause_ms } else { 0 };
                slides.hold(highlighted.clone(), page, page.reading_ms() + pause_ms);
            }
        }
    };
    story.play(ENTRIES, visit).map_err(|problem| anyhow!("{problem}"))?;
    Ok(slides)
}

/// Returns a step's caption, followed by its question and the answer if it has them.
fn cards_of(step: &Step) -> Vec<Card> {
    let empty = Caption::default;
    let caption = match &step.spans[..] {
        [] => empty().with(&step.caption, false),
        spans => spans
            .iter()
            .fold(empty(), |caption, span| caption.with(&span.text, span.em || span.strong)),
    };
    let Some(question) = &step.question else { return vec![(caption, 0)] };
    let prompt = empty().with(&question.text, true).with_break();
    let choices = prompt.clone().with(&question.answers.join(" • "), false);
    let mut answer = prompt.with("The answer is: ", false).with(&question.correct, true);
    if let Some(feedback) = question.feedback.get(&question.correct) {
        answer = answer.with_break().with(feedback, false);
    }
    vec![(caption, 0), (choices, THINKING_MS), (answer, 0)]
}
