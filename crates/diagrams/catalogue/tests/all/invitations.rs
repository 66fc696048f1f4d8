//! Every diagram's page invites a first change, and every invitation does what it says.

use crate::first_screen::{SIZES, draw};
use crate::helpers::{assert_none, finish, open, selected};
use crate::lessons::{self, Invitation, Step};
use figure::{Action, Figure};
use scene::{Hit, Scene};

/// Returns the object that gets the ring, as web/js/figure/invitation.js finds it.
fn object<'a>(scene: &'a Scene, target: &str) -> Option<&'a Hit> {
    scene.hits.iter().find(|hit| {
        let rest = hit.target.as_str().strip_prefix(target);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(':'))
    })
}

#[test]
fn no_hint_asks_for_a_click_on_a_touch_screen() {
    let says = |text: &str, verb| text.to_lowercase().split(' ').any(|word| word == verb);
    for entry in catalogue::ENTRIES {
        i18n::set_touch(false);
        assert_eq!(entry.shown_hint(), entry.hint);
        i18n::set_touch(true);
        assert_eq!(says(entry.shown_hint(), "tap"), says(entry.hint, "click"), "{}", entry.id);
        let lesson = lessons::of(entry.id);
        let steps: Vec<_> = lesson.examples.iter().flat_map(lessons::Example::steps).collect();
        let invitations = steps.iter().flat_map(|step| &step.invitation);
        for Invitation { text, .. } in invitations.chain(&lesson.invitation) {
            assert!(!says(text, "click") && !says(text, "tap"), "{text}");
        }
        let tasks = lesson.tasks.iter().flat_map(|task| &task.hints).map(String::as_str);
        let views = entry.tabs().map(|view| view.about);
        let helps = entry.specs.iter().map(|spec| spec.help);
        for text in tasks.chain(views).chain(helps).chain([entry.shown_hint()]) {
            assert!(!says(text, "click"), "{text}");
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_opening_picture_has_the_object_of_the_invitation_at_every_width() {
    let mut problems = Vec::new();
    for entry in selected() {
        let lesson = lessons::of(entry.id);
        let Invitation { target, .. } = lesson.invitation.as_ref().expect(entry.id);
        let opening = lesson.first_example().opening();
        let mut figure = open(&opening.link);
        finish(&mut figure);
        figure.seek(opening.at);
        figure.offer_other_panes(true);
        for size in SIZES {
            if object(&draw(&mut figure, 0, size), target).is_none() {
                problems.push(format!("{} at {size:?} has no {target}", entry.id));
            }
        }
    }
    assert_none(&problems);
}

/// Returns the action of an invitation's button, as web/js/figure/invitation.js derives it.
fn action_of(figure: &Figure, scene: &Scene, invitation: &Invitation) -> Result<Action, String> {
    let Invitation { target, does, .. } = invitation;
    if does.contains('=') {
        return Ok(Action::Set(does.clone()));
    } else if !does.is_empty() {
        let ev = figure.link(false).ev;
        return Ok(Action::Set(format!("ev={ev}{}{does}", if ev.is_empty() { "" } else { "," })));
    }
    let menu = figure.menu(&object(scene, target).ok_or("its object is missing")?.target);
    let direct = menu.into_iter().find(|item| item.direct);
    direct.map(|item| item.action).ok_or_else(|| "it would only open a menu".to_owned())
}

/// Accepts an invitation at a step, and checks that the reader then sees something else.
fn accept(step: &Step, invitation: &Invitation) -> Result<(), String> {
    let mut figure = open(&step.link);
    finish(&mut figure);
    let view = figure.entry().view_index(step.view.as_deref()).unwrap_or(0);
    let look = |figure: &mut Figure, at| {
        figure.seek(at);
        (draw(figure, view, SIZES[0]), figure.report().headline.sentence)
    };
    let (scene, _) = look(&mut figure, step.at);
    let (link, action) = (figure.link(false), action_of(&figure, &scene, invitation)?);
    figure.apply_action(&action).map_err(|warning| warning.message)?;
    finish(&mut figure);
    let (changed, warnings) = params::Link::parse_stored(&figure.link(false).to_string());
    if let Some(warning) = warnings.first() {
        return Err(warning.message.clone());
    } else if changed == link {
        return Err("it changes nothing".to_owned());
    }
    let count = |ev: &str| ev.matches('@').count();
    let is_intervention = !invitation.does.contains('=') && !invitation.does.is_empty();
    if is_intervention && count(&changed.ev) != count(&link.ev) + count(&invitation.does) {
        return Err(format!("the run has only the interventions {}", changed.ev));
    }
    let mut unchanged = open(&step.link);
    finish(&mut unchanged);
    let differs = [step.at, figure.end()].into_iter().any(|at| {
        let (before, after) = (look(&mut unchanged, at), look(&mut figure, at));
        before.0.items != after.0.items || before.1 != after.1
    });
    if differs { Ok(()) } else { Err("the picture and the result stay the same".to_owned()) }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_invitation_applies_without_a_warning_and_changes_the_picture_or_the_result() {
    let mut problems = Vec::new();
    for entry in selected() {
        let lesson = lessons::of(entry.id);
        let invitation = lesson.invitation.clone();
        let opening = Step { invitation, ..lesson.first_example().opening() };
        for step in lesson.examples.iter().flat_map(lessons::Example::steps).chain([opening]) {
            let Some(invitation) = &step.invitation else { continue };
            if let Err(problem) = accept(&step, invitation) {
                problems.push(format!("{:?} at {}: {problem}", invitation.text, step.link));
            }
        }
    }
    assert_none(&problems);
}
