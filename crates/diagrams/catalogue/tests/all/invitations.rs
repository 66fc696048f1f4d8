//! Every diagram's opening picture invites a first click, and every invitation does what it says.

use crate::first_screen::{SIZES, draw};
use crate::helpers::{assert_none, finish, open, selected};
use crate::lessons::{self, Invitation, Step};
use figure::{Action, Figure};
use scene::{Item, Rect, Scene, Segment};

/// Returns an item that `rect` covers. The test's geometry is coarser than the placement's, and
/// independent of it.
fn covered(scene: &Scene, rect: Rect) -> Option<&Item> {
    scene.items.iter().find(|item| match **item {
        Item::Text { font, .. } => {
            let area = scene.area_of(std::slice::from_ref(item)).expect("a text's area");
            area.inset(font.size / 2.0 + 2.0, font.size / 2.0 + 2.0).overlaps(rect)
        }
        Item::Mark { at, size, .. } => rect.distance(at) < size,
        Item::Circle { center, radius, style } => {
            style.fill.is_some() && rect.distance(center) < radius
        }
        Item::Line { from, to, .. } => {
            (0..=200_u8).any(|step| rect.contains(from.lerp(to, f32::from(step) / 200.0)))
        }
        Item::Rect { rect: other, style, .. } => {
            style.stroke.is_some() && other.overlaps(rect) && !other.covers(rect)
        }
        Item::Path { path, style } if style.stroke.is_some() => {
            scene.segments[path.start as usize..path.end as usize].iter().any(
                |it| matches!(*it, Segment::Line(to) | Segment::Cubic(.., to) if rect.contains(to)),
            )
        }
        _ => false,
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
        let note = &lesson.invitation.as_ref().expect(entry.id).touch;
        assert!(says(note, "tap"), "{note}");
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
fn the_invitation_covers_nothing_and_its_object_offers_the_action_at_every_width() {
    let mut problems = Vec::new();
    for entry in selected() {
        let lesson = lessons::of(entry.id);
        let Invitation { target, text, touch, .. } = lesson.invitation.as_ref().expect(entry.id);
        // These actions depend on the object's state.
        let verb =
            ["crash", "read", "cut", "drop", "deliver"].into_iter().find(|it| text.ends_with(it));
        let opening = lesson.first_example().opening();
        let mut figure = open(&opening.link);
        finish(&mut figure);
        figure.seek(opening.at);
        for (size, text) in SIZES.into_iter().flat_map(|size| [(size, text), (size, touch)]) {
            let scene = draw(&mut figure, 0, size);
            let mut report =
                |problem| problems.push(format!("{} at {size:?}: {problem}", entry.id));
            let place = |target| figure::guidance::invitation(&figure, &scene, target, text);
            let Some((hit, callout)) = place(target) else {
                let targets = scene.hits.iter().map(|hit| hit.target.as_str());
                let usable: Vec<_> = targets.filter(|other| place(other).is_some()).collect();
                report(format!("not {target}, but {usable:?}"));
                continue;
            };
            if let Some(item) = covered(&scene, callout.rect) {
                report(format!("it covers {item:?}"));
            }
            let menu: Vec<_> =
                figure.menu(&hit.target).iter().map(|it| it.label.to_lowercase()).collect();
            if verb.is_some_and(|verb| menu.iter().all(|label| !label.contains(verb))) {
                report(format!("{text:?} points at {}, which offers {menu:?}", hit.label));
            }
        }
    }
    assert_none(&problems);
}

/// Returns the action of an invitation's button, as web/js/figure/invitation.js derives it.
fn action_of(figure: &Figure, scene: &Scene, invitation: &Invitation) -> Result<Action, String> {
    let Invitation { target, text, does, .. } = invitation;
    if does.contains('=') {
        return Ok(Action::Set(does.clone()));
    } else if !does.is_empty() {
        let ev = figure.link(false).ev;
        return Ok(Action::Set(format!("ev={ev}{}{does}", if ev.is_empty() { "" } else { "," })));
    }
    let placed = figure::guidance::invitation(figure, scene, target, text);
    let menu = figure.menu(&placed.ok_or("its object is missing")?.0.target);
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
