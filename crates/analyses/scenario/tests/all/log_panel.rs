//! The view `logs` shows each entry, or else an ellipsis.

use crate::labels::labels;
use crate::{met, replay};
use figure::Frame;
use scene::Scene;
use scene_checks::Legibility;

/// Returns the texts of the panel after some writes.
fn panel(first_lines: &str, writes: u8, width: f32) -> Vec<String> {
    let writes = (1..=writes).map(|value| format!("Ann writes {value} at A"));
    let text = format!("{first_lines}; {}", Vec::from_iter(writes).join("; "));
    let (mut figure, mut scene) = (replay(&met(&text).link), Scene::default());
    figure.seek(figure.end());
    let view = figure.entry().view_index(Some("logs")).expect("a view");
    figure.draw(Frame { width, height: 330.0, view, zoom: 1.0 }, &mut scene);
    assert_eq!(scene.illegible_texts(13.0), [""; 0], "{text} at {width}");
    labels(&scene).into_iter().map(|(text, _)| text).collect()
}

#[test]
fn a_log_has_one_column_for_each_entry_and_an_ellipsis_for_those_without_room() {
    for (writes, width, columns, ellipses) in
        [(4, 700.0, 5, 0), (4, 360.0, 5, 0), (5, 360.0, 5, 3), (9, 700.0, 6, 3)]
    {
        let texts = panel("cap?mode=cp&n=3; A times out", writes, width);
        let count = |start| texts.iter().filter(|it| it.starts_with(start)).count();
        assert_eq!([count("entry "), count("…")], [columns, ellipses], "{texts:?}");
    }
}

#[test]
fn a_table_of_writes_has_an_ellipsis_for_the_earlier_ones() {
    let has_ellipsis = |writes| panel("cap?n=3", writes, 360.0).iter().any(|it| it == "…");
    assert_eq!([3, 4].map(has_ellipsis), [false, true]);
}
