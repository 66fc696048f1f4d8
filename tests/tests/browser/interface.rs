//! The site and the element keep the recorded interface. Additions pass; removals and changes fail.

use crate::host_page::{eval_on_figure, open_host_page, wait_for_live_figures, wait_until_true};
use crate::reader::Reader;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use suite::browser::{Browser, Screen, Theme};
use suite::interface::{missing_fields, recorded, recorded_entries, strings};
use suite::site;
use xtask::tools::{command, run};

/// Returns the addresses of the pictures that a site lacks because it is a draft, which draws only
/// those of `cap`.
fn undrawn_pictures(folder: &Path) -> Vec<String> {
    if xtask::site::has_module(&folder.join(site::assets_path(folder)), "all") {
        return Vec::new();
    }
    let catalogue = fs::read_to_string(folder.join("catalogue.json")).expect("the catalogue");
    let catalogue: Value = serde_json::from_str(&catalogue).expect("JSON");
    let examples = catalogue["stills"].as_object().expect("the images").values();
    let examples = examples.map(|path| path.as_str().expect("a path").to_owned());
    let cards = catalogue::ENTRIES.iter().map(|entry| format!("{}/card.png", entry.id));
    let steps = content::tours::all_steps().filter(|it| !it.step.link.starts_with("cap?"));
    let steps = steps.map(|it| format!("tours/stills/{}.svg", it.id));
    examples.chain(cards).chain(steps).filter(|path| !path.starts_with("cap/")).collect()
}

#[test]
#[ignore = "needs the built site: cargo xtask test"]
fn the_site_keeps_its_addresses() {
    let dist = site::folder();
    let undrawn = undrawn_pictures(&dist);
    for address in strings(recorded("addresses")) {
        let path = dist.join(address);
        let is_there = path.is_file() || path.join("index.html").is_file();
        assert!(is_there || undrawn.iter().any(|it| it == address), "{address} is gone");
    }
    for (file, fields) in recorded_entries("site json") {
        let text = fs::read_to_string(dist.join(file)).expect(file);
        assert_eq!(missing_fields(fields, &text), [""; 0], "{file}");
    }
}

#[test]
#[ignore = "needs the packed release: cargo xtask test"]
fn the_npm_package_keeps_its_entry_points() {
    let project = Path::new(env!("CARGO_TARGET_TMPDIR")).join("npm-entry-points");
    let package = project.join("node_modules/bivalent-figure");
    drop(fs::remove_dir_all(&project));
    fs::create_dir_all(&package).expect("a folder");
    let archive = format!("bivalent-figure-{}.tgz", env!("CARGO_PKG_VERSION"));
    let mut tar = command("tar");
    tar.current_dir(&package).args(["--strip-components=1", "-xzf"]);
    run(tar.arg(xtask::tested_release().join(archive))).expect("the package");
    let record = include_str!("../../compatibility/npm.json");
    let mut node = command("node");
    node.current_dir(&project).args(["--input-type=module", "-e", include_str!("entry-points.js")]);
    run(node.arg(record)).expect("every entry point resolves");
}

/// Releases up to 0.9.0 stored a bare id for a run that had only their defaults.
const BARE_DRAFT: &str =
    r#"{"steps":[{"link":"cap","at":1000000,"objects":[],"highlight":[],"caption":"Bare."}]}"#;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_story_link_and_a_draft_of_release_0_2_0_open() {
    let record = include_str!("../../compatibility/browser-0.2.0.json");
    let record: Value = serde_json::from_str(record).expect("JSON");
    let reader = Reader::on_desktop(record["story link"].as_str().expect("a link"));
    reader.wait_for_text(".byline", "A \"lost\" <write>");
    reader.wait_for_text(".caption .serif", "Paris leads.");
    reader.press_named("Next");
    reader.wait_for_text(".caption", "Who leads?");
    reader.press_named("Paris");
    reader.wait_for_text(".outcome", "Another");

    reader.run("Object.assign(localStorage, arguments[0])", &[record["storage"].clone()]);
    reader.open_page("hol/");
    reader.open_page("cap/");
    reader.press_named("Share");
    reader.wait_for_text("dialog", "Your own story");
    reader.press_named("Make a story");
    let fields = "[...document.querySelectorAll('.editor :is(input, textarea)')]";
    for text in ["A \"lost\" <write>", "Paris", "Paris is isolated.", "Who leads?", "A new leader."]
    {
        reader.wait_for(text, &format!("return {fields}.some(it => it.value === {})", json!(text)));
    }
    reader.run("localStorage['bivalent-story-cap'] = arguments[0]", &[json!(BARE_DRAFT)]);
    reader.reload();
    reader.wait_for_text(".cards", "Step 1, at 1.000 s");
    let code = reader.exported_text("Embed code");
    let released = suite::runs::open("cap?v=1").short_link(false).to_string();
    assert!(code.contains(&format!("src=\"{}\"", released.replace('&', "&amp;"))), "{code}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_place_in_the_chapter_that_release_0_7_0_stored_is_offered() {
    let record = include_str!("../../compatibility/browser-0.7.0.json");
    let record: Value = serde_json::from_str(record).expect("JSON");
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}docs/", site::url()));
    browser.run("Object.assign(localStorage, arguments[0])", &[record["storage"].clone()]);
    browser.open(&format!("{}read/", site::url()));
    let offer = "const link = document.querySelector('.resume a');
        return link.checkVisibility() && link.hash === '#can-you-make-them-agree'";
    browser.wait_for("the link to the stored place", offer);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_story_link_history_draft_and_host_query_of_release_0_10_0_open() {
    let record = include_str!("../../compatibility/browser-0.10.0.json");
    let record: Value = serde_json::from_str(record).expect("JSON");
    let text = |key: &str| record[key].as_str().expect(key);
    let reader = Reader::without_motion(text("story link"));
    reader.wait_for_text(".caption", "A partition cuts C off from A and B.");

    reader.run("Object.assign(localStorage, arguments[0])", &[record["storage"].clone()]);
    reader.open(&format!("{}check/", site::url()));
    reader.wait_for(
        "the stale read",
        "return document.querySelector('.headline[data-tone=violated]')",
    );
    let fields = "return [document.querySelector('#text').value.split('\\n').length, init.value]";
    assert_eq!(reader.run(fields, &[]), json!([4, "7"]));

    let figure = "<bivalent-figure id=fig-cap bare src='cap?panes=summary' params=latency,loss></bivalent-figure>";
    let page = crate::host_page::serve_host_page("style-src 'unsafe-inline'", figure);
    reader.open(&format!("{page}{}", text("host page's query")));
    wait_until_true(
        &reader,
        "['lat=120ms', 'loss=10%25'].every(it => figure.link()?.includes(it))",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_element_keeps_its_methods_events_parts_and_styles() {
    let browser = open_host_page(
        "<bivalent-figure src='cap?v=2&seed=3' reveal=interaction><b slot=caption>Caption</b></bivalent-figure>\
         <bivalent-figure src=nowhere reveal=interaction><i slot=poster>Poster</i></bivalent-figure>",
    );
    wait_until_true(&browser, "shown('[part~=start]').length && shown('[part~=poster]').length");
    wait_until_true(
        &browser,
        "[...document.querySelectorAll('[slot]')].every(el => el.assignedSlot)",
    );
    eval_on_figure(&browser, "figure.seek(2)");
    wait_for_live_figures(&browser, 1);
    for part in ["figure", "plate", "stage", "verdicts", "transport", "foot", "caption"] {
        wait_until_true(&browser, &format!("shown('[part~={part}]').length"));
    }
    wait_until_true(
        &browser,
        "figure.link(true) === 'cap?v=2&seed=3&t=2' && figure.link() === 'cap?v=2&seed=3'",
    );
    wait_until_true(
        &browser,
        "told.some(({ type, detail }) => type === 'verdict' && detail.id && detail.label && detail.standing && detail.since)",
    );
    eval_on_figure(&browser, "figure.step(true)");
    wait_until_true(&browser, "seconds(figure) > 2");
    eval_on_figure(&browser, "figure.play()");
    wait_until_true(&browser, "seconds(figure) > 2.05");
    eval_on_figure(&browser, "(figure.pause(), figure.setAttribute('controls', ''))");
    wait_until_true(&browser, "shown('[aria-label=Play]').length && shown('.acts button').length");
    eval_on_figure(&browser, "inside('.acts button').click()");
    wait_until_true(&browser, "event('change').detail.link.includes('&ev=')");
    browser.run("document.querySelector('[src=nowhere]').play()", &[]);
    wait_until_true(&browser, "event('error').detail.message.includes('nowhere')");
    for property in ["font", "accent", "ground"] {
        let rules = "figure.shadowRoot.adoptedStyleSheets.flatMap(sheet => [...sheet.cssRules])";
        wait_until_true(
            &browser,
            &format!("{rules}.some(rule => rule.cssText.includes('var(--bivalent-{property}'))"),
        );
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_element_keeps_its_attributes() {
    let cases = [
        ("autoplay", "seconds(figure) > 0"),
        ("controls theme=dark", "shown('.controls').length && shown('[data-theme=dark]').length"),
        (
            "view=lanes verdicts=available params=lat transport=none actions=none",
            "figure.figure.stage.viewKeys().view === 'lanes' && !shown('.tabs').length \
             && shown('.chip').length === 1 && shown('[data-see=\"control:lat\"]').length \
             && !shown('.bar button').length && !shown('.acts button').length",
        ),
        ("against='cap?mode=cp'", "shown('bivalent-figure').length === 2"),
        (
            "steps=p",
            "(document.querySelector('p').scrollIntoView({ block: 'center' }), seconds(figure) === 1.5)",
        ),
        (
            "clock=one",
            "(document.querySelector('#other').seek(2), figure.start(), seconds(figure) === 2)",
        ),
    ];
    for (attributes, expression) in cases {
        let browser = open_host_page(&format!(
            "<bivalent-figure src='cap?v=2&seed=3' {attributes}></bivalent-figure><p data-t=1.5>A step</p>\
             <bivalent-figure id=other src='cap?v=2&seed=4' clock=one reveal=interaction></bivalent-figure>"
        ));
        wait_for_live_figures(&browser, 1);
        wait_until_true(&browser, expression);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_frame_keeps_its_messages() {
    let frame = format!("{}cap/?embed&v=1&theme=dark&seed=3&t=1", site::url());
    let browser =
        open_host_page(&format!("<iframe src='{frame}' title=CAP width=700 height=800></iframe>"));
    browser.wait_for(
        "a height",
        "return told.some(({ type, data }) => type === 'bivalent:height' && data.height > 0)",
    );
    let messages = [
        (json!({ "type": "bivalent:seek", "seconds": 2 }), "figure.link(true).endsWith('&t=2')"),
        (
            json!({ "type": "bivalent:theme", "theme": "light" }),
            "figure.getAttribute('theme') === 'light'",
        ),
        (
            json!({ "type": "bivalent:play" }),
            "figure.shadowRoot.querySelector('[aria-label=Pause]')",
        ),
        (
            json!({ "type": "bivalent:pause" }),
            "figure.shadowRoot.querySelector('[aria-label=Play]')",
        ),
    ];
    for (message, expression) in messages {
        browser.run(
            "document.querySelector('iframe').contentWindow.postMessage(arguments[0], '*')",
            &[message],
        );
        let wait = format!(
            "const figure = document.querySelector('bivalent-figure'); \
             return new Promise(done => setInterval(() => {expression} && done(true), 20))"
        );
        assert_eq!(browser.in_frame("iframe", &wait), true, "{expression}");
    }
}
