//! Every diagram's opening picture invites a first click.

use crate::first_screen::{SIZES, draw};
use crate::helpers::{assert_none, finish, open, selected};

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_invitation_has_a_clickable_object_and_room_at_every_width() {
    let mut problems = Vec::new();
    for entry in selected() {
        let lesson = lessons::of(entry.id);
        let lessons::Invitation { target, text } = lesson.invitation.as_ref().expect(entry.id);
        let opening = lesson.first_example().opening();
        let mut figure = open(&opening.link);
        finish(&mut figure);
        figure.seek(opening.at);
        for size in SIZES {
            let scene = draw(&mut figure, 0, size);
            let place = |target| figure::guidance::invitation(&figure, &scene, target, text);
            if place(target).is_none() {
                let targets = scene.hits.iter().map(|hit| hit.target.as_str());
                let usable: Vec<_> = targets.filter(|other| place(other).is_some()).collect();
                problems.push(format!("{} at {size:?}: not {target}, but {usable:?}", entry.id));
            }
        }
    }
    assert_none(&problems);
}
