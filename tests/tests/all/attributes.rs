//! The names of the element's attributes. An iframe's address mixes them with a link's keys, so the
//! two must differ.

use params::Link;
use std::collections::BTreeSet;
use suite::interface::{recorded, strings};

/// Returns the words in the string literals of a script's constant.
fn words(script: &'static str, constant: &str) -> BTreeSet<&'static str> {
    let (_, rest) = script.split_once(&format!("const {constant} =")).expect(constant);
    let (value, _) = rest.split_once(';').expect("the end of the statement");
    value.split('"').skip(1).step_by(2).flat_map(str::split_whitespace).collect()
}

fn attributes() -> BTreeSet<&'static str> {
    let script = include_str!("../../../web/js/element/attributes.js");
    ["ATTRIBUTES", "PARTS", "SWITCHES"].iter().flat_map(|list| words(script, list)).collect()
}

fn is_link_key(name: &str) -> bool {
    // The parser keeps the keys that all diagrams share out of `pairs`.
    let is_shared = Link::parse(&format!("cap?{name}=1")).0.pairs.is_empty();
    is_shared || catalogue::ENTRIES.iter().flat_map(|entry| entry.specs).any(|spec| spec.id == name)
}

#[test]
fn no_new_attribute_is_also_a_link_key() {
    assert!(is_link_key("loop") && is_link_key("play"));
    let both: Vec<_> = attributes().into_iter().filter(|name| is_link_key(name)).collect();
    // An iframe does not take the attribute `clock`. The other two mean the same in both places.
    assert_eq!(both, ["clock", "names", "view"]);
}

#[test]
fn the_widget_and_the_iframe_take_the_attributes() {
    let widget = words(include_str!("../../../web/js/element/widget.js"), "ATTRIBUTES");
    assert_eq!(widget, attributes());
    let iframe = include_str!("../../../web/js/pages/embed.js");
    let is_missing = |name: &&str| !iframe.contains(&format!("\"{name}\""));
    assert_eq!(attributes().into_iter().filter(is_missing).collect::<Vec<_>>(), ["clock", "steps"]);
}

#[test]
fn the_element_keeps_every_released_attribute() {
    for name in strings(recorded("attributes")) {
        assert!(attributes().contains(name), "{name} is gone");
    }
}

#[test]
fn the_myst_directive_keeps_every_released_option() {
    let script = "import plugin from './static/myst.mjs'; \
                  console.log(...Object.keys(plugin.directives[0].options))";
    let output = xtask::tools::command("node").args(["--input-type=module", "-e", script]).output();
    let output = output.expect("Node.js");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let options = String::from_utf8_lossy(&output.stdout);
    for name in strings(recorded("myst options")) {
        assert!(options.split_whitespace().any(|option| option == name), "{name} is gone");
    }
}
