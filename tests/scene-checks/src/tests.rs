//! Tests of the validation of scenes.

use crate::Validate;
use scene::{Color, Hit, Item, Point, Rect, Scene, Shape, Style, Target, TextStyle};

fn validation_errors(draw: impl FnOnce(&mut Scene)) -> String {
    let mut scene = Scene::default();
    scene.clear(100.0, 50.0);
    draw(&mut scene);
    scene.validate().err().unwrap_or_default()
}

#[test]
fn a_valid_scene_has_no_problems() {
    let at = Point::new(50.0, 25.0);
    let errors = validation_errors(|scene| {
        scene.clip(Rect::new(0.0, 0.0, 100.0, 50.0), |scene| {
            scene.mark(at, Shape::Check, 5.0, Style::stroke(Color::Blue, 2.0));
            scene.text(Point::new(90.0, 25.0), "cut at the clip", TextStyle::new(12.0));
        });
        scene.path().move_to(at).line_to(Point::default()).draw(Style::stroke(Color::Ink, 1.25));
        scene.text_middle(at, "x=7", TextStyle::new(12.0).middle());
        scene.add_hit(Hit::new(Target::parse("n:A"), "Replica A", Rect::around(at, 23.0, 23.0)));
    });
    assert_eq!(errors, "");
}

#[test]
fn each_problem_is_reported() {
    let at = Point::new(50.0, 25.0);
    let ink = Style::stroke(Color::Ink, 1.25);
    assert!(validation_errors(|s| s.circle(at, f32::NAN, ink)).contains("not finite"));
    assert!(
        validation_errors(|s| s.line(at, at, Style::stroke(Color::Ink, 0.0)))
            .contains("without a width")
    );
    assert!(validation_errors(|s| s.path().line_to(at).draw(ink)).contains("start with a move"));
    assert!(validation_errors(|s| s.text(at, "x", TextStyle::new(10.0))).contains("under 11"));
    assert!(validation_errors(|s| s.text(at, " ", TextStyle::new(11.0))).contains("says nothing"));
    assert!(
        validation_errors(|s| s.text(at, "leader of term 9", TextStyle::new(11.0)))
            .contains("cut off")
    );
    assert!(validation_errors(|s| s.items.push(Item::EndClip)).contains("never started"));
    assert!(validation_errors(|s| s.items.push(Item::Clip(Rect::default()))).contains("never end"));
    assert!(
        validation_errors(|s| s.add_hit(Hit::new(Target::parse("n:A"), "", Rect::default())))
            .contains("no name")
    );
    assert!(
        validation_errors(|s| s.add_hit(Hit::new(
            Target::parse("n:A"),
            "A",
            Rect::around(at, 60.0, 9.0)
        )))
        .contains("not inside")
    );
}
