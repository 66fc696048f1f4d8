//! The page `databases/`, where a reader chooses a product and gets six answers.

use crate::reader::{Reader, strings};
use content::databases::catalogue;
use database_answers::Report;
use serde_json::json;
use suite::browser::{BrowserConfig, Screen, Theme, key};
use suite::site;

/// An address as release 0.6.0 writes it. It must keep its meaning.
const RELEASED: &str = "databases/?db=mongodb&w=1&question=lost-write";

fn open(screen: Screen, theme: Theme, page: &str) -> Reader {
    let reader = Reader::blank(&BrowserConfig::new(screen, theme));
    visit(&reader, page);
    reader
}

fn visit(reader: &Reader, page: &str) {
    reader.open(&format!("{}{page}", site::url()));
    wait_until_drawn(reader);
}

fn wait_until_drawn(reader: &Reader) {
    reader.wait_for("the picture", "return !!document.querySelector('#picture[aria-busy=false]')");
}

fn report(product: &str, settings: &[(&str, &str)]) -> Report {
    let settings: Vec<_> = settings.iter().map(|it| (it.0.to_owned(), it.1.to_owned())).collect();
    database_answers::answer(catalogue(), product, &settings).expect("answers")
}

fn assert_shows(reader: &Reader, report: &Report) {
    wait_until_drawn(reader);
    let texts = |css: &str| {
        let script = "return [...document.querySelectorAll(arguments[0])] \
                      .map(it => it.matches('.label') ? it.textContent : it.lastChild.data)";
        strings(&reader.run(script, &[json!(css)]))
    };
    let (latency, others) = report.answers.split_last().expect("answers");
    let summaries = latency.deployments.iter().map(|it| it.summary.as_str());
    let labels: Vec<_> = others.iter().map(|it| it.label.as_str()).chain(summaries).collect();
    assert_eq!(texts("#questions :is(.label, b span)"), labels, "{}", report.link);
    let evidence: Vec<_> = report.answers.iter().map(|it| it.evidence.label.as_str()).collect();
    assert_eq!(texts("#questions .observed"), evidence, "{}", report.link);
}

/// Returns the distance from the top of the window to an edge of an element.
fn edge(reader: &Reader, css: &str, side: &str) -> f64 {
    reader.number(&format!("return document.querySelector('{css}').getBoundingClientRect().{side}"))
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn one_button_prevents_a_lost_write_and_shows_its_price() {
    let reader = open(Screen::DESKTOP, Theme::Light, RELEASED);
    let (weak, safe) = (report("mongodb", &[("w", "1")]), report("mongodb", &[]));
    assert_shows(&reader, &weak);
    reader.wait_for_text("#caption", &weak.answers[0].runs[0].sentence);
    assert!(edge(&reader, "#actions", "bottom") <= 800.0, "the buttons are below the first screen");
    let is_recorded = weak.answers[0].runs[0].real_version.is_some();
    assert_eq!(reader.count(".real"), usize::from(is_recorded));
    let lost = reader.picture_hash();

    reader.press_named("Try w: majority");
    assert_shows(&reader, &safe);
    reader.wait_for_picture_change(&lost);
    reader.wait_for_text("[value=lost-write]:focus", "was: Yes");
    reader.wait_for_text("#basis", &safe.answers[0].basis.as_ref().expect("a promise").text);
    assert_eq!(reader.count("[value=latency] .change"), 1, "the price is not marked");
    reader.assert_no_errors("after the change");

    reader.run("history.back()", &[]);
    reader.wait_for_text("#actions", "Try w: majority");
    assert_shows(&reader, &weak);
    assert!(reader.address().ends_with(RELEASED));

    reader.press_named("Share or embed");
    let element =
        reader.wait_for("code", "return document.querySelector('dialog textarea')?.value");
    let link = weak.answers[0].link.replace('&', "&amp;");
    assert!(element.as_str().expect("a text").contains(&link), "{element}");
    reader.press(key::ESCAPE);
    reader.press_named("Edit this scenario");
    reader.wait_for_text("#saved", "from a link");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_product_has_its_native_answers_and_the_last_choice_wins() {
    let reader = open(Screen::DESKTOP, Theme::Dark, "databases/?question=cut-off");
    let products = &catalogue().products;
    let click_all = "for (const link of document.querySelectorAll('#products a')) { \
                       link.click(); await new Promise(done => setTimeout(done)); }";
    reader.run_async(click_all, &[]);
    assert_shows(&reader, &report(&products.last().expect("a product").id, &[]));
    for product in products {
        reader.click(&format!("[data-id={}]", product.id));
        let report = report(&product.id, &[]);
        assert_shows(&reader, &report);
        reader.wait_for_text("#model", &report.reads);
        assert_eq!(reader.count(".change"), 0, "{} is compared with another product", product.id);
    }
    let first_region = reader.picture_hash();
    reader.click("#basis input:not(:checked)");
    reader.wait_for_picture_change(&first_region);
    assert_eq!(reader.count("#basis input:checked:focus"), 1);
    reader.assert_no_errors("with a cut-off region");

    visit(&reader, "databases/?db=etcd&question=stale-read");
    reader.run("document.querySelector('#actions select').focus()", &[]);
    reader.press(key::DOWN);
    reader.wait_for_text("#caption", &report("etcd", &[]).answers[1].runs[1].attempt);
    assert_eq!(reader.count("#actions select:focus"), 1);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_bad_address_and_a_refused_combination_get_their_reasons() {
    let reader = open(Screen::DESKTOP, Theme::Light, "databases/?db=oracle");
    reader.wait_for_text("#link-problem", "no model of “oracle”");
    visit(&reader, "databases/?db=mongodb&readConcern=linearizable&readPreference=secondary");
    reader.wait_for_text("#problem", "MongoDB refuses these settings");
    assert_eq!(reader.count("#questions b"), 0);
    reader.assert_no_errors("with a refusal");
    reader.click("#problem button");
    reader.wait_for_text("#actions", "Edit this scenario");
    assert_eq!(reader.count("#questions b"), 6);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_value_without_a_model_gets_advice_and_no_answers() {
    let page = "databases/?db=cassandra&consistency=EACH_QUORUM";
    let reader = open(Screen::DESKTOP, Theme::Light, page);
    reader.wait_for_text("#problem", "EACH_QUORUM equals QUORUM");
    let chosen = "return document.querySelector('[name=write]').selectedOptions[0].text";
    assert_eq!(reader.run(chosen, &[]), "EACH_QUORUM (not modelled)");
    reader.click("[value=stale-read]");
    reader.press_named("Try write: QUORUM");
    reader.wait_for_text("#problem h2", "for read");
    assert_eq!(reader.count("#questions b"), 0);
    reader.assert_no_errors("without answers");
    reader.press_named("Try read: QUORUM");
    assert_shows(&reader, &report("cassandra", &[("write", "QUORUM"), ("read", "QUORUM")]));
    assert_eq!(reader.count("#settings option:disabled"), 0);

    for page in ["databases/?db=mongodb&w=0", "databases/?db=kafka&acks=0"] {
        visit(&reader, page);
        reader.wait_for_text("#problem", "confirms nothing");
        assert_eq!(reader.count("#questions b"), 0);
    }
    visit(&reader, "databases/?db=cassandra&consistency=LOCAL_QUORUM");
    assert_shows(&reader, &report("cassandra", &[("consistency", "LOCAL_QUORUM")]));
    reader.wait_for_text("#remarks", "answered as QUORUM");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_pasted_address_gets_its_answers_and_leaves_no_secret_behind() {
    let reader = open(Screen::DESKTOP, Theme::Light, "databases/?db=etcd&question=latency");
    let submit = |options: &str| {
        let text = json!(format!("mongodb://ann:hunter2@db1/?{options}&replicaSet=hunter2"));
        reader.run("document.querySelector('dialog textarea:focus').value = arguments[0]", &[text]);
        reader.press_named("Use these settings");
    };
    reader.click("#paste");
    assert_eq!(reader.count("dialog textarea[autocomplete=off][spellcheck=false]"), 1);
    submit("w=0");
    reader.wait_for_text("dialog [role=alert]", "confirms nothing");
    reader.click("dialog textarea");
    submit("w=1");
    reader.wait_for_text("#pasted:focus", "Used for MongoDB: w=1.");
    assert_shows(&reader, &report("mongodb", &[("w", "1")]));
    assert!(reader.address().ends_with("?db=mongodb&w=1&question=latency"));
    let kept = "return JSON.stringify([document.documentElement.outerHTML, history.state, \
                localStorage, sessionStorage, [...document.querySelectorAll('textarea')].map(it => it.value)])";
    let kept = reader.run(kept, &[]).to_string();
    assert!(kept.contains("replicaSet") && !kept.contains("hunter2"));

    reader.click("#basis input:not(:checked)");
    reader.wait_for_text("#caption", "In three zones of one region");
    reader.click("[data-id=etcd]");
    assert!(!reader.is_shown("#pasted"));
    reader.assert_no_errors("after pasting");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_limit_precedes_the_answers_and_a_doubt_is_beside_its_answer() {
    let reader = open(Screen::DESKTOP, Theme::Light, "databases/?db=postgres");
    assert!(reader.text("#scope").contains("managed services"));
    assert!(edge(&reader, "#scope", "bottom") <= edge(&reader, "#questions", "top"));
    reader.click("#paste");
    let text = json!("min.insync.replicas=2\nprops.put(ACKS_CONFIG, level);");
    reader.run("document.querySelector('dialog textarea:focus').value = arguments[0]", &[text]);
    reader.press_named("Use these settings");
    reader.wait_for_text("[value=lost-write]", "line 2 could make it worse");
    reader.wait_for_text("#pasted", "Line 2 mentions acks");
    reader.wait_for_text("#basis", "Line 2 of the pasted configuration may give acks");
    assert!(!reader.text("[value=stale-read]").contains("line 2") && !reader.is_shown("#scope"));
    reader.assert_no_errors("after a doubt");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_doubt_outlasts_a_reload_and_another_cure_without_its_text() {
    const DOUBT: &str = "No; line 3 could make it worse";
    let reader = open(Screen::DESKTOP, Theme::Light, "databases/?db=etcd");
    reader.click("#paste");
    let text = "create(\"mongodb://ann:hunter2@db1/\");\nbuilder\n.writeConcern(WriteConcern.W1)";
    let paste = "document.querySelector('dialog textarea:focus').value = arguments[0]";
    reader.run(paste, &[json!(text)]);
    reader.press_named("Use these settings");
    reader.wait_for_text("[value=lost-write]", DOUBT);
    let page = "databases/?db=mongodb&doubt=w%3A3&question=lost-write";
    assert!(reader.address().ends_with(page), "{}", reader.address());

    visit(&reader, &page.replace("lost-write", "undone-read"));
    reader.wait_for_text("[value=lost-write]", DOUBT);
    reader.press_named("Try readConcern: majority");
    reader.wait_for_text("[value=undone-read]", "was: Yes");
    reader.wait_for_text("[value=lost-write]", DOUBT);
    reader.click("[data-id=etcd]");
    assert_shows(&reader, &report("etcd", &[]));
    reader.assert_no_errors("after a doubt has ended");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn only_the_verdict_of_a_long_answer_is_bold() {
    let reader = open(Screen::DESKTOP, Theme::Light, "databases/?db=postgres&synchronous_mode=on");
    assert_shows(&reader, &report("postgres", &[("synchronous_mode", "on")]));
    assert_eq!(reader.text("[value=lost-write] b"), "Possible");
    let label = |side| edge(&reader, "[value=lost-write] .label", side);
    assert!(label("bottom") - label("top") < 80.0, "the answer has more than four lines");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_phone_brings_the_chosen_picture_into_view_in_both_languages() {
    let captions = ["", "zh-Hans/"].map(|folder| {
        let reader = open(Screen::PHONE, Theme::Light, &format!("{folder}{RELEASED}"));
        assert!(edge(&reader, "#picture", "top") < 700.0, "no picture is on the first screen");
        reader.tap("[value=stale-read]");
        reader.wait_for("the answer", "return document.activeElement.id === 'answer'");
        assert!((0.0..100.0).contains(&edge(&reader, "#picture", "top")));
        assert!(reader.number("return document.documentElement.scrollWidth") <= 390.0);
        reader.assert_no_errors("on a phone");
        reader.text("#caption")
    });
    assert_ne!(captions[0], captions[1]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_front_page_the_search_and_the_table_lead_to_the_products() {
    let reader = Reader::without_motion("cap/");
    reader.open_page("");
    reader.wait_for_text("a[href$=\"databases/\"]", "Your database");
    for product in &catalogue().products {
        let search = "const field = document.querySelector('.search input'); \
                      field.value = arguments[0]; field.dispatchEvent(new Event('input'))";
        reader.run(search, &[json!(product.name)]);
        let first = "document.querySelector('.search li a')?.href";
        let script = format!("return {first}.endsWith('/databases/?db={}')", product.id);
        reader.wait_for(&product.name, &script);
    }
    reader.open(&format!("{}chapter/", site::url()));
    assert_eq!(reader.count("#systems-mongo [href$=\"databases/?db=mongodb\"]"), 1);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn without_scripts_the_page_has_the_answers_for_the_defaults() {
    let config = BrowserConfig::new(Screen::PHONE, Theme::Light);
    let reader = Reader::blank(&BrowserConfig { scripts: false, ..config });
    reader.open(&format!("{}databases/", site::url()));
    for answer in report("etcd", &[]).answers {
        reader.wait_for_text("#etcd dt", &format!("{} {}", answer.question, answer.label));
    }
}
