//! The chapter's page `read/`: its download size, its layout, and its static images.

use crate::reader::strings;
use flate2::{Compression, read::GzEncoder};
use serde_json::json;
use std::path::Path;
use std::{fs, io};
use suite::book::OPEN_FOLDS;
use suite::browser::{Browser, BrowserConfig, Screen, Theme, key};
use suite::site;
use xtask::engine::Engine;

/// Returns the size of a file after `gzip -9`.
pub fn gzipped_size(file: &Path) -> u64 {
    let file = fs::File::open(file).expect("a file of the site");
    io::copy(&mut GzEncoder::new(file, Compression::best()), &mut io::sink()).expect("a size")
}

/// Starts a browser at the top of the chapter.
pub fn open(config: &BrowserConfig) -> Browser {
    let browser = Browser::start_with(config);
    browser.open(&format!("{}read/", site::url()));
    browser
}

/// Checks that no figure in a fold has started, or has fetched its static image.
pub fn assert_folds_have_loaded_nothing(browser: &Browser) {
    let loaded =
        "const hasImage = (it) => arguments[0] && it.querySelector('img').naturalWidth > 0;
        return [...document.querySelectorAll('details bivalent-figure')]
            .filter((it) => it.figure || hasImage(it)).map((it) => it.src)";
    // WebKit fetches no image for print, so the page fetches all of them beforehand.
    let has_lazy_images = Engine::selected() != Engine::WebKit;
    assert_eq!(strings(&browser.run(loaded, &[json!(has_lazy_images)])), [""; 0]);
}

#[test]
#[ignore = "needs the production site and a browser: cargo xtask test --full"]
fn the_page_loads_its_figures_on_demand_and_resizes_them() {
    let server = site::serve(&site::folder());
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}read/", server.url()));
    let first = "const first = document.querySelector('bivalent-figure');
        first.scrollIntoView();
        return Boolean(first.figure?.player)";
    browser.wait_for("the first figure", first);
    browser.wait_for_frames();
    let has_all = server.served().iter().any(|file| file.ends_with("all_bg.wasm"));
    assert!(!has_all, "the first figure waits for the module of all diagrams");
    let early = "return [...document.querySelectorAll('bivalent-figure')]
        .filter((it) => it.figure && it.getBoundingClientRect().top > 2 * innerHeight).map((it) => it.src)";
    assert_eq!(strings(&browser.run(early, &[])), [""; 0], "these figures loaded too early");
    let last_poster =
        "return [...document.querySelectorAll('bivalent-figure img')].at(-1).naturalWidth";
    if Engine::selected() == Engine::WebKit {
        // WebKit fetches no image for print.
        browser.wait_for("the last poster", &format!("{last_poster} > 0"));
    } else {
        assert_eq!(browser.run(last_poster, &[]), 0, "the last poster loaded too early");
    }

    browser.load_all_figures();
    assert_folds_have_loaded_nothing(&browser);
    let poster = fs::read_to_string(site::folder().join("read/stills/1.svg")).expect("a poster");
    let parts = ["<text", "<desc", "aria-label"].map(|part| poster.contains(part));
    assert_eq!(parts, [true, false, false], "a poster holds only its picture");

    browser.run(OPEN_FOLDS, &[]);
    browser.load_all_figures();
    let idle = "return [...document.querySelectorAll('bivalent-figure')]
        .filter((it) => !it.figure?.player || it.matches('.static')).map((it) => it.src)";
    assert_eq!(strings(&browser.run(idle, &[])), [""; 0], "these figures are not live");
    assert_eq!(browser.console_errors(), [""; 0]);
    assert!(server.served().iter().any(|file| file.ends_with("all_bg.wasm")));
    assert_no_picture_is_stretched(&browser);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_text_stays_in_place_when_the_figures_load() {
    for (screen, theme) in [(Screen::DESKTOP, Theme::Dark), (Screen::PHONE, Theme::Light)] {
        let browser = open(&BrowserConfig::new(screen, theme));
        let observe = format!(
            "await customElements.whenDefined('bivalent-figure');
             {OPEN_FOLDS}
             const figures = [...document.querySelectorAll('bivalent-figure')];
             const before = figures.map((it) => it.offsetHeight);
             const moved = new Set();
             const compare = () => figures
                 .filter((it, at) => Math.abs(it.offsetHeight - before[at]) > 2)
                 .forEach((it) => moved.add(it.src));
             const sizes = new ResizeObserver(compare);
             figures.forEach((it) => sizes.observe(it));
             window.movedFigures = () => (compare(), [...moved])"
        );
        browser.run_async(&observe, &[]);
        browser.load_all_figures();
        assert_eq!(strings(&browser.run("return movedFigures()", &[])), [""; 0], "{screen:?}");
        let overflow = "return document.documentElement.scrollWidth - innerWidth";
        assert!(browser.number(overflow) <= 0.0, "{screen:?} scrolls sideways");
        assert_eq!(browser.accessibility_violations(), [""; 0], "{screen:?}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_margin_question_is_beside_the_end_of_its_section_or_after_it_on_a_phone() {
    let positions = "const questions = document.querySelectorAll('article > blockquote');
        return [...new Set([...questions].map((it) => {
            const [question, text] = [it, it.previousElementSibling].map((it) => it.getBoundingClientRect());
            if (question.top >= text.bottom) return 'after';
            const isLevel = Math.abs(question.bottom - text.bottom) < 30;
            return isLevel && question.left >= 0 && question.right <= text.left ? 'beside' : it.textContent;
        }))]";
    for (screen, position) in [(Screen::DESKTOP, "beside"), (Screen::PHONE, "after")] {
        let browser = open(&BrowserConfig::new(screen, Theme::Light));
        assert_eq!(strings(&browser.run(positions, &[])), [position]);
    }
}

/// Defines `live(element)`, which scrolls to a figure and waits for its run.
const LIVE: &str = "const live = async (it) => {
    do it.scrollIntoView(), await new Promise(requestAnimationFrame);
    while (!it.figure?.player || it.figure.working) };";

/// Records the announcements of the figure that a selector names, in `heard`.
const LISTEN: &str = "const element = document.querySelector(arguments[0]);
    await live(element);
    window.heard = [];
    const isHeard = (it) => it?.checkVisibility() && it.textContent && it.ariaLive !== 'off';
    const regions = (records) => records.map(({ target }) => target.closest('[role=status]'));
    new MutationObserver((records) => heard.push(...regions(records).filter(isHeard).map((it) => it.textContent)))
        .observe(element.shadowRoot, { subtree: true, childList: true });";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_first_section_has_few_tab_stops_and_a_phrase_announces_its_outcome() {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let browser = open(&BrowserConfig { reduced_motion: true, ..config });
    browser.wait_for("the skip link", "return document.querySelector('.skip-link') !== null");
    browser.press(key::TAB);
    assert_eq!(browser.text(":focus"), "Skip to the chapter's text");
    browser.press(key::ENTER);
    assert_eq!(browser.text(":focus"), "The database that hung");

    let load = format!(
        "{LIVE} const figures = [...document.querySelectorAll('article > div > [id^=bivalent-1-]')];
         for (const figure of figures) await live(figure);
         const names = figures.map(({{ shadowRoot: root }}) => {{
             const label = root.getElementById(root.querySelector('figure').getAttribute('aria-labelledby'));
             return label.ariaLabel ?? label.firstChild.assignedElements()[0].textContent }});
         document.querySelector('article h2 a').focus();
         return figures.length > 5 && new Set(names).size === figures.length"
    );
    assert_eq!(browser.run_async(&load, &[]), true, "each figure has its own name");
    let is_at_next = "return document.querySelectorAll('article h2')[1].matches(':focus-within')";
    // Each of the two figures with controls also has the button "Copy link".
    let stops = (1..=36 + 2).find(|_| {
        browser.press(key::TAB);
        browser.run(is_at_next, &[]) == true
    });
    assert!(stops.is_some(), "the first section has too many tab stops");

    browser.run_async(&format!("{LIVE} {LISTEN}"), &[json!("#bivalent-1-4")]);
    let hear = |what: &str| {
        browser.wait_for(what, "return heard.length > 0");
        browser.wait_for_frames();
        strings(&browser.run("return heard.splice(0)", &[]))
    };
    // The figure is out of view during the second press.
    for (latency, scroll, outcome) in [(20, "", "x = 2."), (200, "scrollTo(0, 0)", "old value")] {
        let phrase = format!("[data-figure=bivalent-1-4][data-set='lat={latency}ms']");
        browser.run(&format!("document.querySelector({phrase:?}).focus(); {scroll}"), &[]);
        browser.wait_for_frames();
        browser.press(key::ENTER);
        let heard = hear("the outcome");
        let has_both = heard[0].contains(&latency.to_string()) && heard[0].contains(outcome);
        assert!(heard.len() == 1 && has_both, "{heard:?}");
    }

    // The time slider replaces Play, and the status line of a small figure is heard.
    let slider =
        "document.querySelector('#bivalent-1-4').shadowRoot.querySelector('.progress input')";
    browser.run(&format!("{slider}.focus()"), &[]);
    browser.press(key::SPACE);
    assert_eq!(hear("the playback"), ["The figure is playing."]);
}

/// Narrows the page while most of its figures are out of view, and then looks at each figure.
fn assert_no_picture_is_stretched(browser: &Browser) {
    browser.run("document.querySelector('main').style.maxWidth = '400px'", &[]);
    let stretched = "const frame = () => new Promise(requestAnimationFrame), stretched = [];
        await frame(), await frame();
        for (const figure of document.querySelectorAll('bivalent-figure')) {
            figure.scrollIntoView();
            while (!figure.figure?.seen) await frame();
            await frame(), await frame();
            const { width, height, clientWidth, clientHeight } = figure.shadowRoot.querySelector('.area canvas');
            if (Math.abs(width / height - clientWidth / clientHeight) > 0.01) stretched.push(figure.src);
        }
        return stretched";
    assert_eq!(strings(&browser.run_async(stretched, &[])), [""; 0]);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_reader_without_scripts_or_webassembly_gets_the_static_images() {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    for config in
        [BrowserConfig { scripts: false, ..config }, BrowserConfig { wasm: false, ..config }]
    {
        let browser = open(&config);
        browser.run(OPEN_FOLDS, &[]);
        for css in
            ["bivalent-figure[bare]", "bivalent-figure:not([bare])", "details bivalent-figure"]
        {
            let shown = format!(
                "const figure = document.querySelector('{css}');
                 figure.scrollIntoView();
                 const image = figure.querySelector('img');
                 return image.naturalWidth > 0 && image.checkVisibility() && image.width > 300"
            );
            browser.wait_for(&format!("the static image of {css}"), &shown);
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_small_figure_loads_its_texts_when_the_reader_first_uses_it() {
    let browser = open(&BrowserConfig::new(Screen::DESKTOP, Theme::Light));
    browser.run(OPEN_FOLDS, &[]);
    let element = "const element = document.querySelector('#fig-lease-cost bivalent-figure');";
    let start = "const figure = await element.start(); await figure.texts; \
                 return figure.notes != null && figure.examples.length === 0";
    assert_eq!(browser.run_async(&format!("{element} {start}"), &[]), true);
    let focus = "element.figure.root.dispatchEvent(new FocusEvent('focusin'))";
    browser.run(&format!("{element} {focus}"), &[]);
    browser
        .wait_for("the examples", &format!("{element} return element.figure.examples.length > 0"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_typed_count_fits_its_field() {
    let browser = open(&BrowserConfig::new(Screen::DESKTOP, Theme::Light));
    browser.run(OPEN_FOLDS, &[]);
    let overflow = "const element = document.querySelector('#fig-lease-cost bivalent-figure');
        element.scrollIntoView();
        const fields = element.shadowRoot?.querySelectorAll('.row.count [type=text]') ?? [];
        const field = [...fields].find((it) => it.checkVisibility());
        if (!field) return null;
        field.value = '2000';
        field.dispatchEvent(new Event('input'));
        return { pixels: field.scrollWidth - field.clientWidth }";
    // WebKit can report one pixel more than the digits need.
    let pixels = &browser.wait_for("the cost of downtime", overflow)["pixels"];
    assert!(pixels.as_u64().is_some_and(|pixels| pixels <= 1), "{pixels}");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_solved_exercise_survives_a_reload_until_it_is_reset() {
    let browser = open(&BrowserConfig::new(Screen::DESKTOP, Theme::Light));
    let exercise = "const figure = [...document.querySelectorAll('bivalent-figure[goal]')].at(-1);
        const find = (css) => figure.shadowRoot?.querySelector(css);
        figure.scrollIntoView();";
    let wait_for = |state: &str, condition: &str| {
        let script = format!("{exercise} return Boolean(figure.figure?.player && {condition})");
        browser.wait_for(state, &script);
    };
    wait_for("the exercise", "find('.row [type=range]')");
    let solve = "for (const id of ['w', 'r']) {
        const slider = find(`[data-see='control:${id}'] [type=range]`);
        Object.assign(slider, { value: 2 }).dispatchEvent(new Event('input'));
        await new Promise(requestAnimationFrame);
    }";
    browser.run_async(&format!("{exercise} {solve}"), &[]);
    wait_for("the solution", "find('.solved')");
    browser.reload();
    wait_for("the solution after a reload", "find('.solved')");
    browser.run(&format!("{exercise} find('.reset').click()"), &[]);
    browser.reload();
    wait_for("the author's run", "!figure.figure.working && find('.reset').hidden");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_footer_of_a_figure_with_controls_is_below_its_instruction() {
    for screen in [Screen::DESKTOP, Screen::PHONE] {
        let browser = open(&BrowserConfig::new(screen, Theme::Light));
        browser.run(OPEN_FOLDS, &[]);
        let gap = "const element = document.querySelector('#fig-lease-cost bivalent-figure');
            element.scrollIntoView();
            const box = (css) => element.shadowRoot?.querySelector(css)?.getBoundingClientRect();
            if (!box('.copy-link button')?.height) return null;
            return { pixels: box('.foot').top - box('figcaption').bottom }";
        let pixels = &browser.wait_for("the footer", gap)["pixels"];
        assert!(pixels.as_f64().is_some_and(|pixels| pixels >= -0.5), "{pixels}");
    }
}
