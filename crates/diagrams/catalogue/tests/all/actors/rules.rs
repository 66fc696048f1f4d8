//! The rules that tie each sentence of a narration to the main picture.

use crate::first_screen::{PAGE_SIZES, draw_tabs, networks_in_tabs};
use figure::narration::KEY_MESSAGE_MS;
use figure::{Cue, Figure, KeyMessage};
use machine::Time;
use scene::{Rect, Scene, Target};

/// The picture's size on a desktop and on a phone.
const SIZES: [(f32, f32); 2] = [(902.0, 460.0), (358.0, 330.0)];

/// The distance in pixels by which a key message must move between two samples.
const MOVE_MIN: f32 = 1.5;

fn draw(figure: &mut Figure, at: Time, size: (f32, f32)) -> Vec<Scene> {
    figure.seek(at);
    draw_tabs(figure, 0, size)
}

/// Returns an object's place in the first tab that draws it.
fn place(tabs: &[Scene], target: &Target) -> Option<Rect> {
    tabs.iter().find_map(|scene| {
        let hit = scene.hits.iter().rfind(|hit| hit.target == *target)?;
        scene.bounds().overlaps(hit.rect).then_some(hit.rect)
    })
}

/// Returns times near the start, in the middle and near the end of a period.
fn samples(from: Time, to: Time) -> [Time; 3] {
    [1, 5, 9].map(|tenths| from + to.saturating_sub(from) * tenths / 10)
}

fn missing_actors(figure: &mut Figure, cue: &Cue, next: Time, size: (f32, f32)) -> Vec<String> {
    let mut problems = Vec::new();
    for at in samples(cue.at, next) {
        let tabs = draw(figure, at, size);
        let missing = cue.actors.iter().filter(|actor| place(&tabs, actor).is_none());
        problems.extend(missing.map(|actor| format!("{actor} is not drawn at {at} s")));
    }
    problems
}

fn picture_problems(figure: &mut Figure, cue: &Cue, next: Time, size: (f32, f32)) -> Vec<String> {
    let mut problems = missing_actors(figure, cue, next, size);
    for KeyMessage { target, sent, ended } in &cue.key_messages {
        let times = samples(cue.at.max(*sent), figure.end().min(*ended));
        match times.map(|at| place(&draw(figure, at, size), target).map(Rect::center)) {
            [Some(a), Some(b), Some(c)] if a.distance(b).min(b.distance(c)) >= MOVE_MIN => {}
            places => problems.push(format!("{target} does not move: {places:?} at {times:?}")),
        }
    }
    problems
}

/// Plays a computed run, and returns each cue without an actor, or with one that no pane draws.
pub fn actor_problems(figure: &mut Figure) -> Vec<String> {
    let (cues, end) = (figure.narration().cues, figure.end());
    let mut problems = Vec::new();
    for (index, cue) in cues.iter().enumerate() {
        let next = cues.get(index + 1).map_or(end, |next| next.at);
        let missing = PAGE_SIZES.into_iter().find_map(|size| {
            let problem = missing_actors(figure, cue, next, size).into_iter().next()?;
            Some(format!("{} px, {problem}", size.0))
        });
        let problem = missing.or_else(|| cue.actors.is_empty().then(|| "no actor".to_owned()));
        problems.extend(problem.map(|problem| format!("{:?}: {problem}", cue.text)));
    }
    problems
}

/// Plays a computed run, and returns each way in which its picture fails to perform a cue.
pub fn problems(figure: &mut Figure) -> Vec<String> {
    let (narration, end) = (figure.narration(), figure.end());
    let mut problems = Vec::new();
    // A run of no steps, such as one that waits for the reader, has no message to show.
    // Neither has a limit of `layers` that no small run fits, for which the picture draws no network,
    // nor has the search of `frontier`, which is a chart.
    let is_search = figure.entry().id == "frontier" && figure.panes()[0].id == "chart";
    let has_run = !is_search
        && (figure.entry().id != "layers" || {
            figure.seek(end);
            !networks_in_tabs(figure, SIZES[0]).is_empty()
        });
    if end > Time::ZERO && has_run && narration.cues.iter().all(|cue| cue.key_messages.is_empty()) {
        problems.push("no cue has a key message".to_owned());
    }
    for (index, cue) in narration.cues.iter().enumerate() {
        let next = narration.cues.get(index + 1).map_or(end, |next| next.at);
        let mut found = Vec::from_iter(cue.actors.is_empty().then(|| "no actor".to_owned()));
        for KeyMessage { target, sent, ended } in &cue.key_messages {
            let ms = narration.ms_until(*ended) - narration.ms_until(*sent);
            if cue.at <= *sent && *ended <= end && ms < KEY_MESSAGE_MS * 9 / 10 {
                found.push(format!("{target} travels for only {ms} ms"));
            }
        }
        for size in SIZES {
            let at_size = picture_problems(figure, cue, next, size).into_iter();
            found.extend(at_size.map(|problem| format!("{} px, {problem}", size.0)));
        }
        problems.extend(found.iter().map(|problem| format!("{:?}: {problem}", cue.text)));
    }
    problems
}
