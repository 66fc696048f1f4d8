//! Figures whose links carry the text of a scenario: their modules, their controls and their captions.

use crate::host_page::{eval_on_figure, open_in_column, show_in_column};
use crate::live_captions::follow;
use crate::reader::Reader;
use crate::sketches::step;
use crate::story_exports::story_path;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::json;
use suite::browser::{Browser, Screen};

const TEXT: &str = "cap?nodes=2&r=1&w=1
Alice writes 1 at A
hold messages from A to B
Alice writes 2 at A
Bob reads at B
expect Bob reads 1";

/// An expression for the names of the modules that a page has imported.
const MODULES: &str = "performance.getEntriesByType('resource')\
    .flatMap(it => /modules\\/(cap[a-z-]*)\\.js/.exec(it.name)?.[1] ?? []).sort().join()";

fn plain_link() -> String {
    scenario::compile(TEXT, catalogue::ENTRIES).expect("a scenario").link
}

pub(crate) fn link() -> String {
    scenario::with_text(&plain_link(), TEXT).expect("a short text")
}

/// Returns the link with its text in the compressed part.
fn packed_link(browser: &Browser) -> String {
    let link = link();
    let (plain, text) = link.split_once("&scenario=").expect("a text");
    let script = "const stream = new Blob([arguments[0]]).stream().pipeThrough(new CompressionStream('deflate')); \
                  return [...new Uint8Array(await new Response(stream).arrayBuffer())]";
    let bytes = browser.run_async(script, &[json!(format!("scenario={text}"))]);
    let bytes: Vec<u8> = serde_json::from_value(bytes).expect("bytes");
    format!("{plain}&z#z={}", URL_SAFE_NO_PAD.encode(bytes))
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_caption_stays_while_the_expectations_hold() {
    let body = format!(
        "<a id=slow href='fig:?lat=300ms'>Slow</a><bivalent-figure bare params=lat,r src='{}'>\
         <span slot=caption>Bob's read is stale.</span></bivalent-figure>",
        link()
    );
    let steps = [
        ("0", "seconds(figure) > 0 && seconds(figure) < 0.5"),
        ("slide('lat', '500ms')", "shown('.reset').length && seconds(figure) > 1"),
        ("0", "figure.figure.report.scenario && !dimmed() && !sentence()"),
        ("slide('r', '2')", "sentence().includes('Bob') && isHidden()"),
        ("figure.names = 'c2:Eve', await figure.start()", "sentence().includes('Eve')"),
        ("inside('.reset').click()", "!sentence() && !isHidden() && seconds(figure) < 0.5"),
        ("slow.click()", "figure.link().includes('scenario=') && seconds(figure) > 0.6"),
        ("0", "slow.ariaPressed === 'true' && !dimmed()"),
    ];
    follow(&body, &steps);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn an_edited_link_is_performed_unless_perform_is_off() {
    let link = scenario::permalink(&plain_link(), TEXT, catalogue::ENTRIES).expect("a short text");
    let element = |attributes: &str| {
        format!("<bivalent-figure bare src='{link}&lat=500ms' {attributes}></bivalent-figure>")
    };
    let is_performed = "seconds(figure) > 1 && figure.figure.report.scenario && !sentence()";
    follow(&element(""), &[("0", is_performed)]);
    let ev = params::Link::parse(&link).0.ev;
    let keeps_times = format!("['lat=500ms', 'ev={ev}&'].every(it => figure.link().includes(it))");
    follow(&element("perform=false"), &[("0", &keeps_times)]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_scenario_of_consensus_follows_its_slider() {
    for (first, action, decision) in [
        ("flp-triangle?protocol=paxos&n=3", "A proposes X", "X"),
        ("layers?show=commit", "A starts the transaction", "commit"),
    ] {
        let text = format!("{first}&lat=20ms\n{action}\nwait 300ms\nexpect B decides {decision}");
        let plain = scenario::compile(&text, catalogue::ENTRIES).expect("a scenario").link;
        let body = format!(
            "<bivalent-figure bare params=lat src='{}'>\
             <span slot=caption>B decides soon.</span></bivalent-figure>",
            scenario::with_text(&plain, &text).expect("a short text")
        );
        let steps = [
            ("0", "figure.figure.module.endsWith('-scenario') && seconds(figure) > 0"),
            ("slide('lat', '30ms')", "figure.figure.report.scenario && !dimmed() && !sentence()"),
            ("slide('lat', '200ms')", "sentence().includes('Now B decides later.') && isHidden()"),
            ("inside('.reset').click()", "!sentence() && !isHidden()"),
        ];
        follow(&body, &steps);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_action_ends_the_scenario_until_undo() {
    let body = format!("<bivalent-figure controls src='{}'></bivalent-figure>", link());
    let steps = [
        ("0", "figure.figure.notes"),
        ("slide('r', '2')", "sentence().includes('Bob')"),
        ("figure.figure.act({ kind: 'intervene', code: 'xA' })", "!sentence()"),
        ("0", "!figure.link().includes('scenario=')"),
        ("figure.figure.notes.edits.undo()", "sentence().includes('Bob')"),
    ];
    follow(&body, &steps);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn only_an_element_with_a_text_loads_the_compiler() {
    let (plain, link) = (plain_link(), link());
    let element =
        |attributes: &str| format!("<bivalent-figure bare {attributes}></bivalent-figure>");
    let browser = open_in_column(Screen::DESKTOP, &element(&format!("src='{plain}'")));
    assert_eq!(eval_on_figure(&browser, MODULES), "cap");
    for attributes in [
        format!("src='{link}'"),
        format!("src='{}'", packed_link(&browser)),
        format!("src='{plain}' observer=B against='{link}'"),
    ] {
        show_in_column(&browser, &element(&attributes));
        assert_eq!(eval_on_figure(&browser, MODULES), "cap-scenario", "{attributes}");
    }
    show_in_column(&browser, &element(&format!("src='{link}' perform=false")));
    assert_eq!(eval_on_figure(&browser, MODULES), "cap");
    let (_, text) = link.split_once("&scenario=").expect("a text");
    show_in_column(&browser, &element(&format!("src='partitions?scenario={text}'")));
    step(&browser, "0", "figure.figure.player && figure.figure.module === 'partitions'");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_page_says_the_deviation_before_its_own_explanation() {
    let path = |link: &str| link.replacen('?', "/?", 1);
    let reader = Reader::without_motion(&path(&plain_link()));
    assert_eq!(reader.run(&format!("return {MODULES}"), &[]), "cap");
    for page in [path(&link()), path(&packed_link(&reader)), story_path(&link())] {
        reader.open_page(&page);
        assert_eq!(reader.run(&format!("return {MODULES}"), &[]), "cap,cap-scenario", "{page}");
    }
    reader.open_page(&path(&link()));
    reader.type_param("read quorum R", "2");
    let caption = "document.querySelector('.caption .serif').textContent";
    reader.wait_for("the deviation", &format!("return {caption}.startsWith('Now Bob')"));
    reader.assert_no_errors("after the change");
}
