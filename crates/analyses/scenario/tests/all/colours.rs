//! The colours of values. A colour has a meaning within its figure, such as "the newest
//! value", so the chapter must give a word the same role in all of its figures.

use crate::labels::resting_picture;
use crate::{compiled, replay};
use figure::sketch::{Fill, Sketch};
use figure::{Frame, MAIN_VIEW};
use params::Link;
use scene::{Color, Item, Point, Scene, Style};
use std::collections::BTreeMap;

const WORDS: [&str; 4] = ["tea", "milk", "juice", "water"];

/// Returns the link of a block, with the names of its option `names`.
fn address(block: &str) -> String {
    let mut lines = block.lines().filter(|it| !it.is_empty());
    let is_option = |line: &str| line.contains(" = ") || (!line.contains(' ') && line != "heal");
    let first = lines.next().expect("a link");
    let statements = Vec::from_iter(lines.take_while(|it| !is_option(it) || *it == "show"));
    let link = match statements.join("\n") {
        text if text.is_empty() => first.to_owned(),
        text => compiled(&format!("{first}\n{text}")).link,
    };
    let link = Link::parse(&link).0;
    let names = block.lines().find_map(|it| it.strip_prefix("names = "));
    let keys = names.map(|it| format!("names={}", it.trim_matches('"')));
    format!("{}?{}", link.diagram, link.query_with(&keys.unwrap_or_default()))
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_named_value_has_one_colour_in_the_whole_chapter() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../content/chapter");
    let paths =
        std::fs::read_dir(folder).expect("the chapter").map(|it| it.expect("a file").path());
    let mut colours: BTreeMap<&str, Option<Color>> = BTreeMap::new();
    for path in paths.filter(|it| it.extension().is_some_and(|it| it == "md")) {
        let text = std::fs::read_to_string(path).expect("a text");
        for block in text.split("```bivalent\n").skip(1).filter_map(|it| it.split("```").next()) {
            if !block.split(|it: char| !it.is_alphabetic()).any(|it| WORDS.contains(&it)) {
                continue;
            }
            let figure = replay(&address(block));
            let sketch = &figure.sheet().expect(block).runs[0].1;
            let looks = sketch.actors.iter().flat_map(|it| &it.looks).map(|(_, it)| &it.value);
            // Siblings have colours of their own, whatever their words.
            if looks.clone().any(|it| it.text.contains(" | ")) {
                assert_own_looks(sketch);
                continue;
            }
            for word in WORDS {
                let mut circles = looks.clone().filter(|it| it.text == word).peekable();
                let Some(first) = circles.peek().copied() else { continue };
                // A consensus value has a tint even while it is hollow, and a store's first value has none.
                let filled = circles.find(|it| it.fill != Fill::Hollow);
                let colour = filled.map(figure::sketch::Value::color).or(first.tint);
                assert_eq!(*colours.entry(word).or_insert(colour), colour, "{word} in\n{block}");
            }
        }
    }
    assert_eq!(colours["tea"], Some(Color::Blue));
}

/// The example of Dynamo's paper, in which D3 and D4 are concurrent and D5 supersedes both.
fn dynamo(keys: &str) -> Sketch {
    sketch(&format!(
        "cap?n=3&r=3&w=1&detail=brief&{keys}; Alice writes D1 at A; Alice writes D2 at A; \
         partition A | B | C; Bob writes D3 at B; wait 0ms; Carol writes D4 at C; heal; \
         Alice reads at A; Alice writes D5 at A"
    ))
}

fn sketch(text: &str) -> Sketch {
    replay(&compiled(text).link).sheet().expect("a sketch").runs[0].1.clone()
}

/// Returns the text and the fill of a node's circle, just before the request with an index begins.
fn circle_before(sketch: &Sketch, request: usize, node: usize) -> (&str, Fill) {
    let look = sketch.actors[node].look(sketch.requests[request].begun).expect("a look");
    (&look.value.text, look.value.fill)
}

/// Asserts that no two values are filled with the same colour. A circle with siblings is no value.
#[track_caller]
fn assert_own_looks(sketch: &Sketch) {
    let looks = sketch.actors.iter().flat_map(|it| &it.looks).map(|(_, it)| &it.value);
    let mut owners = BTreeMap::new();
    for value in looks.filter(|it| it.fill != Fill::Hollow && !it.text.contains(" | ")) {
        assert_eq!(*owners.entry(value.color() as u8).or_insert(&value.text), &value.text);
    }
}

#[test]
fn siblings_are_newest_values_until_a_write_supersedes_them() {
    let sketch = dynamo("repair=off");
    let circles = [0, 1, 2].map(|node| circle_before(&sketch, 5, node));
    assert_eq!(circles, [("D2", Fill::Hollow), ("D3", Fill::Solid), ("D4", Fill::Solid)]);
    assert_own_looks(&sketch);
    // Only the words about the blue value, D5, are blue.
    let results = sketch.requests.iter().map(|it| it.result.as_ref().expect("a result").color);
    assert_eq!(Vec::from_iter(results), [&[Color::Ink; 5][..], &[Color::Blue]].concat());
    for (node, text) in [(1, "D3"), (2, "D4")] {
        let looks = &sketch.actors[node].looks;
        let (_, last) = looks.iter().rfind(|it| it.1.value.text == text).expect("a look");
        assert_eq!(last.value.fill, Fill::Hollow, "{text}");
    }
}

#[test]
fn two_siblings_are_both_solid_unless_the_last_writer_wins() {
    for (keys, first) in [("", Fill::Solid), ("&merge=lww", Fill::Hollow)] {
        let sketch = sketch(&format!(
            "cap?nodes=2&r=1&w=1&detail=brief{keys}; partition A | B; Alice writes milk at A; \
             Bob writes eggs at B; Carol reads at B"
        ));
        let circles = [0, 1].map(|node| circle_before(&sketch, 2, node));
        assert_eq!(circles, [("milk", first), ("eggs", Fill::Solid)]);
        assert_own_looks(&sketch);
    }
}

const SPLIT_BRAIN: &str = "cap?n=3&r=1&w=1&detail=brief; partition A B | C; \
    Alice writes commit to T1 at A; Bob writes abort to T1 at C; expect B stores commit in T1; \
    expect C stores abort in T1";

/// Returns the styles of the boxes and circles under the first text that is `word`, lowest first.
fn styles_under(scene: &Scene, word: &str) -> Vec<Style> {
    let mut texts = scene.items.iter().filter_map(|item| match item {
        Item::Text { at, text, .. } if text == word => Some(*at),
        _ => None,
    });
    let under = |at: Point| {
        Vec::from_iter(scene.items.iter().filter_map(|item| match *item {
            Item::Rect { rect, style, .. } if rect.contains(at) && rect.w < 120.0 => Some(style),
            _ => None,
        }))
    };
    under(texts.next().expect(word))
}

#[test]
fn the_values_of_a_split_brain_differ_in_every_picture_even_without_colour() {
    let mut figure = replay(&compiled(SPLIT_BRAIN).link);
    for id in ["sketch", "sequence"] {
        let view = figure.entry().view_index(Some(id)).expect(id);
        let scene = resting_picture(&mut figure, view, 700.0);
        let [commit, abort] = ["commit", "abort"].map(|word| styles_under(&scene, word));
        assert_eq!([commit[0].fill, abort[0].fill], [Color::Orange, Color::Blue].map(Some), "{id}");
        // A ring in the background's colour shows in both themes.
        let has_ring = |it: &[Style]| it.iter().any(|it| it.stroke == Some(Color::Surface));
        assert_eq!([has_ring(&commit), has_ring(&abort)], [true, false], "{id}");
    }
    // The linked words of a text get these colours.
    let sheet = figure.sheet().expect("a sketch");
    assert_eq!(["commit", "abort"].map(|word| sheet.tint_of(word)), [Some(Color::Orange), None]);

    // The main picture and the caption fill only the newest value.
    figure.seek(figure.end());
    let chips = Vec::from_iter(figure.report().values.into_iter().map(|it| it.text));
    assert_eq!(chips, ["T1 = abort"]);
    let frame = Frame { width: 880.0, height: 480.0, view: MAIN_VIEW, zoom: 1.0 };
    let mut scene = Scene::default();
    figure.draw(frame, &mut scene);
    let is_blue = |word| styles_under(&scene, word).iter().any(|it| it.fill == Some(Color::Blue));
    assert_eq!(["commit", "abort"].map(is_blue), [false, true]);
}

#[test]
fn a_message_names_all_its_siblings() {
    let sketch = dynamo("repair=on");
    let messages = sketch.messages.iter().filter(|it| it.value.text == "D3 | D4");
    let labels = Vec::from_iter(messages.map(|it| &*it.contents));
    // The answer to the client has no words beside its circle.
    assert_eq!(labels.iter().filter(|it| it.is_empty()).count(), 1, "{labels:?}");
    assert_eq!(labels.iter().filter(|it| **it == "repair: D3 | D4").count(), 2, "{labels:?}");
}

#[test]
fn a_conflicting_no_op_has_a_box_at_its_mark() {
    for detail in ["brief", "logs", "full"] {
        let sketch = sketch(&format!(
            "guardian?guard=up-to-date&n=3&detail={detail}; A times out; partition A B | C; \
             Alice writes 1 at A; A crashes; heal; C times out; wait 200ms"
        ));
        let mut looks = sketch.actors.iter().flat_map(|it| &it.looks).map(|it| &it.1);
        let marked = looks
            .rfind(|it| it.remark.as_ref().is_some_and(|it| it.0 == "applies a conflicting entry"));
        let entry = marked.expect(detail).log.entries.last().expect(detail);
        assert_eq!((&*entry.value.text, entry.term), ("no-op", 2), "{detail}");
    }
}
