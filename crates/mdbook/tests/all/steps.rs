//! The parser of steps, on the fixtures that the element and the MyST plugin must also pass.

use mdbook_bivalent::{BlockStep, parse_steps};
use serde_json::{Value, json};

fn cases() -> Vec<Value> {
    let file: Value =
        serde_json::from_str(include_str!("../../../../tests/steps.json")).expect("JSON");
    file["cases"].as_array().expect("a list").clone()
}

/// Returns steps in the form of the fixtures, which leave out empty fields.
fn as_fixture(steps: &[BlockStep]) -> Value {
    let convert = |BlockStep { step, .. }: &BlockStep| {
        let mut value = json!(step);
        let fields = value.as_object_mut().expect("an object");
        fields.retain(|_, field| *field != "" && *field != json!([]));
        value
    };
    steps.iter().map(convert).collect()
}

#[test]
fn the_parser_agrees_with_the_fixtures() {
    for case in cases() {
        let (name, parsed) = (&case["name"], parse_steps(case["html"].as_str().expect("HTML"), 1));
        match case["error"].as_str() {
            Some(expected) => {
                let message = parsed.expect_err(expected).message;
                assert!(message.contains(expected), "{name}: {message}");
            }
            None => {
                assert_eq!(parsed.map(|it| as_fixture(&it)), Ok(case["steps"].clone()), "{name}");
            }
        }
    }
}

#[test]
fn written_steps_are_read_back_unchanged() {
    for case in cases().iter().filter(|case| case["error"].is_null()) {
        let steps = parse_steps(case["html"].as_str().expect("HTML"), 1).expect("valid steps");
        let item = |it: &BlockStep| it.html("");
        let html =
            format!("<ol slot=\"steps\">{}</ol>", steps.iter().map(item).collect::<String>());
        assert_eq!(parse_steps(&html, 1).map(|it| as_fixture(&it)), Ok(case["steps"].clone()));
    }
}

#[test]
fn a_live_figure_keeps_the_markup_of_a_formula() {
    let html = "<ol slot=steps><li>2<sup onclick=f()>n<script>f()</script></sup> and \
                <math>\n\n<mfrac linethickness=0><mi>n</mi><mo>&lt;</mo></mfrac></math></ol>";
    let item = parse_steps(html, 1).expect("a step")[0].html("");
    let expected = ">2<sup>n</sup> and \
                    <math><mfrac linethickness=\"0\"><mi>n</mi><mo>&lt;</mo></mfrac></math></li>";
    assert!(item.ends_with(expected), "{item}");
}

#[test]
fn an_unclosed_superscript_still_builds() {
    let steps = parse_steps("<ol slot=steps><li>One<sup>.</li><li>Two.</li></ol>", 1);
    assert_eq!(steps.map(|steps| steps.len()), Ok(2));
}
