//! Template variables that several pages use.

use super::Site;
use crate::images;
use crate::modules::LAB;
use crate::templates::{list, strings};
use content::lessons;
use content::reference::{Run, Source, source_named};
use content::tours::{Tour, TourStep, TransferQuestion};
use figure::Entry;
use i18n::translate;
use minijinja::{Value, context};

/// Converts a name to an HTML id.
pub fn slug(name: &str) -> String {
    let words =
        name.split(|character: char| !character.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_lowercase()
}

/// Describes a diagram for a link to its page.
pub fn diagram(&Entry { id, number, title, purpose, .. }: &Entry) -> Value {
    context! { id, number, title => translate(title), purpose => translate(purpose) }
}

/// Describes the figure that runs in a page. It opens with the diagram's first example.
pub fn live_figure(site: &Site<'_>, entry: &Entry) -> Value {
    context! {
        id => entry.id,
        module => if site.is_draft { LAB } else { entry.id },
        caption => &lessons::of(entry.id).first_example().caption,
    }
}

/// Describes a link to a run.
pub fn run(run: &Run) -> Value {
    context! { page => run.page(), sentence => &run.description }
}

/// Describes a cited publication.
pub fn source(source: &Source) -> Value {
    context! {
        id => slug(&source.name),
        name => &source.name,
        title => &source.title,
        venue => &source.venue,
        address => source.url(),
    }
}

/// Describes a tour with its steps and transfer questions.
pub fn tour(tour: &Tour) -> Value {
    let transfer = |TransferQuestion { distance, question, answer }: &TransferQuestion| {
        context! { distance, question, answer }
    };
    context! {
        id => &tour.id,
        title => &tour.title,
        about => &tour.about,
        steps => list(&tour.steps, step),
        transfer => list(&tour.transfer, transfer),
    }
}

/// Describes a step of a tour or of the quiz.
pub fn step(tour_step: &TourStep) -> Value {
    let TourStep { id, title, step, question, shows, explanation, follow_up, .. } = tour_step;
    let shows_verdict = tour_step.shows_verdict();
    context! {
        id,
        title,
        caption => &step.caption,
        question => &question.text,
        answers => strings(&question.answers),
        correct => tour_step.correct_index,
        link => &step.link,
        view => step.view.as_deref(),
        page => tour_step.page(),
        verdict => shows_verdict.then_some(shows.as_str()),
        metric => (!shows_verdict).then_some(shows.as_str()),
        image => images::step_path(tour_step),
        explanation,
        source => source_named(&tour_step.source).map(source),
        follow_up => context! { question => &follow_up.question, answer => &follow_up.answer },
    }
}
