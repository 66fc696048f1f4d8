//! The colours of the chapter's values. A colour has a meaning within its figure, such as "the newest
//! value", so the chapter must give a word the same role in all of its figures.

use crate::{compiled, replay};
use figure::sketch::Fill;
use params::Link;
use scene::Token;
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
    let mut colours: BTreeMap<&str, Option<Token>> = BTreeMap::new();
    for path in paths.filter(|it| it.extension().is_some_and(|it| it == "md")) {
        let text = std::fs::read_to_string(path).expect("a text");
        for block in text.split("```bivalent\n").skip(1).filter_map(|it| it.split("```").next()) {
            if !block.split(|it: char| !it.is_alphabetic()).any(|it| WORDS.contains(&it)) {
                continue;
            }
            let figure = replay(&address(block));
            let sketch = &figure.sheet().expect(block).runs[0].1;
            let looks = sketch.actors.iter().flat_map(|it| &it.looks).map(|(_, it)| &it.value);
            for word in WORDS {
                let mut circles = looks.clone().filter(|it| it.text == word).peekable();
                let Some(first) = circles.peek().copied() else { continue };
                // A consensus value has a tint even while it is hollow, and a store's first value has none.
                let filled = circles.find(|it| it.fill != Fill::Hollow);
                let colour = filled.map(figure::sketch::Value::token).or(first.tint);
                assert_eq!(*colours.entry(word).or_insert(colour), colour, "{word} in\n{block}");
            }
        }
    }
    assert_eq!(colours["tea"], Some(Token::Blue));
}
