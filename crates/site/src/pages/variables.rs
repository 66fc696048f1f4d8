//! Template variables that several pages use.

use super::Site;
use crate::images;
use crate::modules::DRAFT_MODULE;
use crate::templates::{list, strings};
use chapter::reference::tours::{DISTANCES, Question, Tour, TourStep};
use chapter::reference::{Expectation, Run, Source};
use figure::Entry;
use lessons::Step;
use minijinja::{Value, context};
use params::Link;

/// Converts a name to an HTML id.
pub fn slug(name: &str) -> String {
    let words =
        name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_lowercase()
}

/// Describes a diagram for a link to its page.
pub fn diagram(&Entry { id, number, title, purpose, .. }: &Entry) -> Value {
    context! { id, number, title, purpose }
}

/// Describes the figure that runs in a page. It opens with the diagram's first example.
pub fn live_figure(site: &Site<'_>, entry: &Entry) -> Value {
    let Step { link, at, view, caption, .. } = lessons::of(entry.id).first_example().opening();
    let link = Link { moment: Some(at.as_us()), view, ..Link::parse(&link).0 }.to_string();
    context! {
        id => entry.id,
        module => if site.is_draft { DRAFT_MODULE } else { entry.id },
        query => link.split_once('?').map_or("", |(_, query)| query),
        caption,
    }
}

/// Describes a link to a run.
pub fn run(run: &Run) -> Value {
    context! { page => run.page(), sentence => run.sentence() }
}

/// Describes a cited publication.
pub fn source(source: &Source) -> Value {
    context! {
        id => slug(source.name),
        name => source.name,
        title => source.title,
        venue => source.place,
        address => source.url(),
    }
}

/// Describes a tour with its steps and transfer tests.
pub fn tour(tour: &Tour) -> Value {
    let test = |(distance, question): (&str, &Question)| {
        context! { distance, question => question.words, answer => question.answer }
    };
    context! {
        id => tour.id,
        title => tour.title,
        about => tour.about,
        stops => list(tour.stops, step),
        transfer => list(DISTANCES.into_iter().zip(&tour.transfer), test),
    }
}

/// Describes a step of a tour or of the quiz.
pub fn step(step: &TourStep) -> Value {
    let (verdict, metric) = match step.run.shows {
        Expectation::Holds(id) | Expectation::Violated(id) | Expectation::Says(id, _) => {
            (Some(id), None)
        }
        Expectation::Reads(id, _) => (None, Some(id)),
    };
    context! {
        id => step.id,
        title => step.title,
        story => step.story,
        predict => step.predict,
        choices => strings(step.choices),
        right => step.right,
        link => step.run.link,
        run => run(&step.run),
        verdict,
        metric,
        image => images::step_path(step),
        lesson => step.lesson,
        source => source(&step.source),
        question => step.question.words,
        answer => step.question.answer,
    }
}
