//! The widths of texts with letters outside ASCII.

use scene::metrics::text_width;
use scene::{Font, Point, Scene, TextStyle};
use svg::{Options, to_svg};

const FONT: Font = Font { size: 1000.0, bold: false };

#[test]
fn accented_letters_have_the_widths_of_arial() {
    for (text, width) in
        [("Amélie", 3056.0), ("Ame\u{301}lie", 3056.0), ("Łódź", 2168.0), ("€", 556.0)]
    {
        assert!((text_width(text, FONT) - width).abs() < 0.5, "{text}");
    }
}

#[test]
fn only_a_measured_text_has_a_fixed_length() {
    for (text, has_length) in [("Oslo", true), ("Łódź", true), ("Київ", false), ("東京", false)]
    {
        let mut scene = Scene::default();
        scene.clear(200.0, 50.0);
        scene.text_middle(Point::new(10.0, 25.0), text, TextStyle::new(14.0));
        assert_eq!(
            to_svg(&scene, &Options::default()).contains("textLength"),
            has_length,
            "{text}"
        );
    }
}
