//! The blocks that an author writes before reading the manual. Each builds, or says what to write.

use crate::sketches::HTML;
use mdbook_bivalent::expand;

fn build(body: &str) -> Result<String, String> {
    let built = expand(&format!("```bivalent\n{body}\n```\n"), HTML);
    built.map_err(|mut errors| errors.remove(0).message)
}

#[test]
fn a_short_link_builds() {
    for body in ["cap", "hol?loss=5%", "cap?mode=CP", "cap?lat=100ms"] {
        assert!(build(body).expect(body).contains(&format!(" src=\"{body}\"")), "{body}");
    }
}

#[test]
fn a_wrong_guess_names_its_correction() {
    for (body, advice) in [
        ("cap?latency=100ms", "did you mean lat?"),
        ("diagram: cap\nlatency: 100ms", "write cap instead of diagram: cap"),
        ("figure = \"cap\"", "write cap instead"),
        ("cap\nlatency: 100ms", "add ?lat=100ms to it"),
        ("cap?mode=cp\nlatency = 100ms", "add &lat=100ms to it"),
        ("cap\ncaption: My caption", "write caption = \"My caption\""),
        ("cap\nlegend: A ring leads", "write legend = \"A ring leads\""),
        ("cap\ncaptoin = Five", "did you mean \"caption\"?"),
        ("cap\nsliders = latency", "did you mean \"params\"?"),
        ("cap\nparams = latancy", "did you mean lat?"),
        ("cap\nranges = latancy:1ms..9ms", "did you mean \"latency\"?"),
        ("cap\nview = clutser", "did you mean \"cluster\"?"),
        ("cap?mode=cpp", "did you mean cp?"),
        ("flp", "did you mean \"flp-triangle\"?"),
        ("quorum?nodes=5", "did you mean \"quorums\"?"),
        ("3", "did you mean \"cap\"?"),
        ("pacelc?choice=PC/EL", " (p), "),
        ("partitions?failure-rate=10%", "message loss (base), node crashes (crashes)."),
    ] {
        let message = build(body).expect_err(body);
        assert!(message.contains(advice) && !message.contains("ignor"), "{body}: {message}");
    }
}

#[test]
fn a_message_that_stops_the_build_calls_nothing_ignored() {
    let too_long = format!("cap?names={}", "x".repeat(70_000));
    for body in [
        "cap?detail=some",
        "cap?scenario=damaged",
        "cap?notes=A",
        "cap?names=A",
        "cap?since=2&t=1",
        "cap?since=99&t=99",
        "cap\nview = \"clu\\ster\"",
        "bivalence?paint=x",
        "bivalence?order=what",
        "latency?in=atlantis",
        &too_long,
    ] {
        let message = build(body).map(drop).expect_err(body);
        assert!(!message.contains("ignor"), "{message}");
    }
}

#[test]
fn a_control_can_have_the_authors_label() {
    let block = |params: &str| build(&format!("cap\nbare\nparams = \"{params}\""));
    let html = block("mode, latency: <b>Distance</b> to the replica,loss").expect("valid labels");
    let attribute = " params=\"mode, latency: &lt;b&gt;Distance&lt;/b&gt; to the replica,loss\"";
    assert!(html.contains(attribute), "{html}");
    for (params, unknown) in [("lta:Distance", "lta"), ("lat:Distance, oneway", "oneway")] {
        let message = block(params).expect_err(params);
        assert!(message.contains(unknown), "{message}");
    }
}

#[test]
fn params_and_ranges_take_the_slider_names() {
    for (link, range) in [
        ("cap", "latency:10ms..200ms"),
        ("pacelc", "latency:50..200"),
        ("partitions", "loss:0%..10%"),
        ("hol", "latency:1..20"),
        ("hol?mode=window", "latency:10ms..500ms"),
    ] {
        let body = format!("{link}\nbare\nparams = latency,loss\nranges = {range}");
        assert!(build(&body).expect(&body).contains(" params=\"latency,loss\""), "{body}");
    }
    let twice = build("cap\nranges = latency:10ms..200ms,lat:1ms..90ms").expect_err("two ranges");
    assert!(twice.contains("lat has two ranges"), "{twice}");
}
