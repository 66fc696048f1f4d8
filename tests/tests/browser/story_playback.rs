//! A story in the live figure: its markup, its choice of parts, its feedback and its mistakes. Also
//! the moment at which an element opens.

use crate::host_page::{
    eval_on_figure, open_host_page, open_in_column, wait_for_live_figures, wait_until_true,
};
use crate::reader::Reader;
use content::lessons;
use params::Link;
use sampling::cases;
use serde_json::{Value, json};
use suite::browser::{Browser, Screen, Theme};
use suite::site;

const QUESTION: &str = "<p data-question>Lost?</p>\
    <ul><li data-feedback='It reached <A>.'>Yes</li><li data-correct>No</li></ul>";

/// Returns the fragment of a link to a story with one step. Each argument adds fields.
fn fragment(story: Value, step: Value) -> String {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}docs/", site::url()));
    let encode = "const [base, story, own] = arguments; \
        const { encodeStory } = await imported(base, 'story-link.js'); \
        const step = { link: 'cap', at: 1e6, highlight: [], caption: 'Linked.', ...own }; \
        return encodeStory({ title: 'Mine', steps: [step], ...story })";
    let data = browser.run_async(encode, &[site::url().into(), story, step]);
    format!("#story={}", data.as_str().expect("a story"))
}

/// Waits for the event `error`, and returns its message.
fn error_message(browser: &Browser) -> String {
    let script = "return told.find(({ type }) => type === 'error')?.detail.message";
    browser.wait_for("the event error", script).as_str().expect("a message").to_owned()
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_element_reads_the_shared_fixtures() {
    let fixtures: Value = serde_json::from_str(include_str!("../../steps.json")).expect("JSON");
    let browser = open_host_page("");
    let show = "const figure = document.createElement('bivalent-figure'); \
        figure.setAttribute('src', 'cap?v=2&n=3'); \
        figure.innerHTML = arguments[0]; \
        document.querySelector('main').replaceChildren(figure); \
        told.length = 0; \
        const steps = (await figure.start()).guide.story?.steps ?? []; \
        const isGiven = (value) => value !== 'cap?v=2&n=3' && value?.length !== 0; \
        return JSON.stringify(steps, (key, value) => key && !isGiven(value) && isNaN(key) ? undefined : value)";
    for case in fixtures["cases"].as_array().expect("cases") {
        let read = browser.run_async(show, &[case["html"].clone()]);
        if let Some(cause) = case["error"].as_str() {
            let message = error_message(&browser);
            assert!(message.contains(cause), "{}: {message}", case["name"]);
            continue;
        }
        // The figure resolves a typed link, and writes it in full.
        let typed = "cap?mode=ap&seed=7";
        let resolved = suite::runs::open(typed).link(false).to_string();
        let expected = case["steps"].to_string().replace(typed, &resolved);
        let parse = |json: &str| serde_json::from_str::<Value>(json).expect("JSON");
        assert_eq!(parse(read.as_str().expect("steps")), parse(&expected), "{}", case["name"]);
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn an_answer_gets_its_feedback_and_fires_an_event() {
    for against in ["", "against='cap?mode=cp'"] {
        let browser = open_host_page(&format!(
            "<bivalent-figure src=cap {against}><ol slot=steps><li data-t=1>One.</li>\
             <li data-t=1>Two.{QUESTION}</li><li data-t=1>Three.</li></ol></bivalent-figure>"
        ));
        wait_for_live_figures(&browser, 1);
        let script = "const figure = document.querySelector('bivalent-figure'), answers = []; \
            figure.addEventListener('answer', ({ detail }) => answers.push(detail)); \
            const { el } = (await figure.start()).guide, outcomes = []; \
            for (const name of ['Next', 'Back', 'Next', 'Yes', 'Back', 'No', 'Back', 'Show me']) { \
              [...el.querySelectorAll('button')].find(it => it.checkVisibility() && it.innerText.trim() === name).click(); \
              const outcome = el.querySelector('.outcome'); \
              if (outcome.checkVisibility()) outcomes.push(outcome.innerText.trim()); \
            } return { answers, outcomes }";
        let answer = |answer: &str, correct: bool| json!({ "step": 2, "question": "Lost?", "answer": answer, "correct": correct });
        let outcomes = [
            "✕ The answer is: No. You chose “Yes”. It reached <A>.",
            "✓ Your prediction was right.",
            "✓ The answer is: No.",
        ];
        let answers = [answer("Yes", false), answer("No", true)];
        assert_eq!(
            browser.run_async(script, &[]),
            json!({ "answers": answers, "outcomes": outcomes })
        );
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_caption_shows_emphasis_and_only_safe_links() {
    let spans = json!([
        { "text": "<b>", "em": true, "strong": true },
        { "text": "partition", "href": "https://example.org/" },
        { "text": "!", "href": " JavaScript:void 0" },
    ]);
    let link = fragment(json!({}), json!({ "caption": "<b>partition!", "spans": spans }));
    let reader = Reader::on_desktop(&format!("cap/{link}"));
    reader.wait_for_text(".notice", "The link on \"!\" is left out.");
    assert_eq!(
        reader.run("return document.querySelector('.caption .serif').innerHTML", &[]),
        "<strong><em>&lt;b&gt;</em></strong><a href=\"https://example.org/\" target=\"_blank\" \
         rel=\"noopener noreferrer\">partition</a>!"
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_linked_story_chooses_its_verdicts_and_controls() {
    let parts = json!({ "verdicts": "no-lost-write", "controls": "n" });
    let link = fragment(parts, json!({ "highlight": ["result"] }));
    let parts = |root: &str| {
        format!(
            "[...{root}.querySelectorAll('.headline,.side>*>[data-see]')]\
             .filter(el => el.checkVisibility()).map(el => el.dataset.see).join(' ')"
        )
    };
    let chosen = "verdict:no-lost-write control:n";
    let reader = Reader::on_desktop(&format!("cap/{link}"));
    reader.wait_for(chosen, &format!("return {} === '{chosen}'", parts("document")));
    assert_eq!(reader.count(".chips.lit"), 1);
    // Leaving the story restores the page.
    reader.click(".notes .presets button");
    reader.press_named("Whole diagram");
    let usual = format!("return {}.startsWith('result control:mode')", parts("document"));
    reader.wait_for("the usual parts", &usual);

    let inside = parts("figure.shadowRoot");
    reader.open(&format!("{}cap/?embed{link}", site::url()));
    wait_until_true(&reader, &format!("figure?.shadowRoot && {inside} === '{chosen}'"));

    let browser = open_host_page(&format!("<bivalent-figure src='cap{link}'></bivalent-figure>"));
    wait_until_true(&browser, &format!("{inside} === '{chosen}'"));
    eval_on_figure(&browser, "figure.verdicts = 'linearizable'");
    wait_until_true(&browser, &format!("{inside} === 'verdict:linearizable control:n'"));
    wait_until_true(&browser, "figure.figure.guide.story.verdicts === 'linearizable'");
    eval_on_figure(&browser, "figure.verdicts = null");
    wait_until_true(&browser, &format!("{inside} === '{chosen}' && !event('error')"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_compact_story_has_no_buttons_and_no_task_is_reported() {
    let browser = open_host_page(
        "<bivalent-figure src=cap verdicts=linearizable params=mode compact><ol slot=steps>\
         <li data-t=3>One.</li></ol></bivalent-figure>",
    );
    wait_until_true(&browser, "shown('.caption').length && shown('.chip').length === 1");
    wait_until_true(
        &browser,
        "!shown('.deeds button,.jump,.speed,.bar .buttons>:not(.play)').length",
    );
    wait_until_true(&browser, "figure.figure.guide.story.controls === 'mode'");
    eval_on_figure(&browser, "inside('[value=cp]').click()");
    wait_until_true(&browser, "figure.figure.report.tasks.some(([, done]) => done)");
    wait_until_true(&browser, "!/done|task/i.test(shown('.root')[0].innerText)");
    eval_on_figure(&browser, "figure.actions = 'draw'");
    wait_until_true(&browser, "shown('.deeds button').length === 1");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn mistakes_are_reported_and_the_story_still_plays() {
    let browser = open_host_page(
        "<bivalent-figure src='cap?v=1&len=3s&names=B:Paris'><ol slot=steps>\
         <li data-t=700>One.</li><li data-at=0.9s>Two.</li>\
         <li data-t=1.7s data-highlight='n:Paris n:A sign:cut result control:mode'>Three.</li>\
         <li data-view=nowhere data-src='cap?n=many'>Four.</li><li data-v-1a2b>Five.</li>\
         </ol></bivalent-figure>",
    );
    let message = error_message(&browser);
    for cause in [
        "Step 1: Its time, 700.000 s, is after the end of the run at 3.000 s.",
        "Step 2: The attribute data-at is unknown. Write data-t.",
        "Step 4: The view is unknown. The views are: cluster",
        "Steps 4, 5: ",
    ] {
        assert!(message.contains(cause), "{cause} is not in: {message}");
    }
    assert!(!message.contains("data-v-") && !message.contains("n:Paris"), "{message}");
    wait_until_true(
        &browser,
        "shown('.notice li').length === 4 && /One/.test(shown('.caption')[0].innerText)",
    );
    eval_on_figure(&browser, "figure.querySelector('ol').innerHTML = '<li data-t=1>Fixed.</li>'");
    wait_until_true(
        &browser,
        "!shown('.notice').length && /Fixed/.test(shown('.caption')[0].innerText)",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_form_of_steps_reports_its_mistakes() {
    let linked = fragment(json!({ "verdicts": "lost", "controls": "size" }), json!({ "at": 9e6 }));
    let cases: [(&str, &str, &[&str]); 5] = [
        ("src=cap", "<ol><li>One.</li></ol>", &["<ol slot=\"steps\">"]),
        ("src=cap", "<div slot=steps><p data-t=1>One.</p></div>", &["<ol slot=\"steps\">"]),
        ("src=cap steps=p", "</bivalent-figure><p data-t=9>A<p data-at=1>B", &["end", "data-at"]),
        ("src='cap#story=AAAA'", "", &["damaged"]),
        (&format!("src='cap{linked}'"), "", &["end", "\"lost\"", "no-lost-write", "\"size\""]),
    ];
    for (attributes, content, causes) in cases {
        let browser =
            open_host_page(&format!("<bivalent-figure {attributes}>{content}</bivalent-figure>"));
        let message = error_message(&browser);
        assert!(causes.iter().all(|cause| message.contains(cause)), "{attributes}: {message}");
        wait_until_true(&browser, "shown('canvas').length && shown('.notice,.problem').length");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_attribute_moment_opens_the_moment_that_the_command_draws() {
    let browser = open_host_page("");
    browser.wait_for("the element", "return !!customElements.get('bivalent-figure')");
    // The figure is out of view, where it would compute nothing by itself.
    let open = "const figure = document.createElement('bivalent-figure'); \
        Object.assign(figure, arguments[0]); \
        figure.style.marginTop = '300vh'; \
        document.querySelector('main').replaceChildren(figure); \
        const live = await figure.start(); \
        await live.texts; \
        return live.moment";
    let moment = |properties: Value| browser.run_async(open, &[properties]).as_u64();
    let example = format!("{}&names=A:Oslo", lessons::of("cap").first_example().link);
    let defaults = catalogue::ENTRIES.iter().map(|entry| entry.id);
    for src in cases(defaults, 0).into_iter().chain(["cap?v=1&mode=cp&seed=7", &example]) {
        let link = Link::parse(src).0;
        let entry = catalogue::ENTRIES.iter().find(|entry| entry.id == link.diagram).expect(src);
        let mut figure = entry.open(&link);
        figure::image::run_to_end(&mut figure);
        let expected =
            figure.opened().moment.unwrap_or_else(|| lessons::opening_time(&figure).as_us());
        assert_eq!(moment(json!({ "src": src, "moment": "poster" })), Some(expected), "{src}");
    }
    assert_eq!(moment(json!({ "src": "cap?v=1&mode=cp&seed=7" })), Some(0));

    let browser =
        open_host_page("<bivalent-figure src='cap?t=0.5' moment=poster></bivalent-figure>");
    wait_until_true(&browser, "event('ready') && seconds(figure) === 0.5");
    browser.open(&format!("{}cap/?embed&v=1&mode=cp&seed=7&moment=poster", site::url()));
    wait_until_true(&browser, "figure?.figure && seconds(figure) > 1 && !shown('.notice').length");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_long_status_is_not_cut_off() {
    let browser = open_in_column(Screen::DESKTOP, "<bivalent-figure src=cap></bivalent-figure>");
    eval_on_figure(&browser, "figure.figure.status('A long event. '.repeat(20))");
    wait_until_true(&browser, "shown('.say')[0].scrollHeight <= shown('.say')[0].clientHeight");
}
