//! The site's Chinese pages: the language switch, the figures, the search and offline use.

use crate::reader::Reader;
use crate::static_host::{LIVE, StaticHost, store_whole_site, wait_for_download};
use content::lessons;
use suite::browser::{Browser, BrowserConfig, Screen, Theme};
use suite::site;

const TAG: &str = "zh-Hans";

const SWITCH: &str = ".top a[lang]";

/// Returns the Chinese translation of a text, as a page shows it. English is the fallback.
fn chinese(text: &str) -> String {
    let language = content::languages::find(TAG).expect("a built-in language");
    language.whole().messages.get(text).map_or(text, String::as_str).replace('\u{200b}', "")
}

/// Follows the language switch, and waits for the figure of the page in the language `tag`.
fn switch_to(reader: &Reader, tag: &str) {
    reader.click(SWITCH);
    reader.wait_for(tag, &format!("return document.documentElement.lang === '{tag}'"));
    reader.wait_for_figure();
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_switch_opens_the_same_moment_in_both_directions() {
    let reader = Reader::without_motion("cap/?mode=cp&seed=9&t=2.5#place");
    reader.wait_for_time("2.500");
    for (tag, folder) in [(TAG, "zh-Hans/"), ("en", "")] {
        switch_to(&reader, tag);
        reader.wait_for_time("2.500");
        let address = reader.address();
        assert!(address.starts_with(&format!("{}{folder}cap/?", site::url())), "{address}");
        for part in ["mode=cp", "seed=9", "t=2.5", "#place"] {
            assert!(address.contains(part), "{part} is not in {address}");
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_chinese_diagram_goes_live_with_chinese_texts() {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let reader = Reader::blank(&BrowserConfig { reduced_motion: true, ..config });
    reader.open_page("zh-Hans/cap/");
    assert_eq!(reader.text("h1"), chinese(catalogue::cap::ENTRY.title));
    reader.wait_for_text(".caption", &chinese(&lessons::of("cap").first_example().caption));
    // The module writes the result, and the scripts label the button.
    let result =
        r"return /\p{Script=Han}/u.test(document.querySelector('.headline b').textContent)";
    reader.wait_for("a Chinese result", result);
    assert_eq!(
        reader.run("return document.querySelector('.play').ariaLabel", &[]),
        chinese("Play")
    );
    reader.assert_no_errors("in Chinese");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_paste_box_of_a_chinese_page_answers_in_chinese() {
    let reader = Reader::on_desktop("zh-Hans/quorums/");
    reader.fill_paste_box("reads: A + B\nwrites: A*B");
    reader.wait_for_text(".samples", &chinese("The quorums are valid."));
    reader.assert_no_errors("with pasted quorums");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_header_with_the_switch_fits_the_narrowest_phone() {
    let browser = Browser::start(Screen::NARROW, Theme::Light);
    for page in ["cap/", "try/", "zh-Hans/cap/", "zh-Hans/try/"] {
        browser.open(&format!("{}{page}", site::url()));
        browser.wait_for("the buttons", "return !document.querySelector('#share')?.hidden");
        let overflow = "return document.querySelector('.top').scrollWidth - innerWidth";
        assert!(browser.number(overflow) <= 0.0, "the header of {page} is too wide");
        // WebKit's driver leaves out a text that is only for screen readers.
        let name = "const link = document.querySelector(arguments[0]); \
                    return link.checkVisibility() ? link.innerText : ''";
        assert_ne!(browser.run(name, &[SWITCH.into()]), "", "{page}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_chinese_search_finds_words_without_spaces_between_them() {
    let reader = Reader::without_motion("zh-Hans/");
    reader.type_into(".search input", "分区cap");
    reader.wait_for_text(".search ul", &chinese(catalogue::cap::ENTRY.title));
    let first = reader.run("return document.querySelector('.search ul a').href", &[]);
    assert_eq!(first, format!("{}zh-Hans/cap/", site::url()));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn only_a_visit_to_a_chinese_page_stores_the_chinese_pages() {
    let host = StaticHost::new("languages");
    let browser = host.open_with_service_worker("cap/");
    store_whole_site(&browser);
    let count = "const name = (await caches.keys()).find((it) => it.startsWith('bivalent-site')); \
                 const cache = await caches.open(name); \
                 return (await cache.keys()).filter(({ url }) => url.includes('/zh-Hans/')).length";
    assert_eq!(browser.run_async(count, &[]), 0);

    browser.open(&format!("{}zh-Hans/cap/", host.url));
    wait_for_download(&browser, "complete");
    host.disconnect();
    browser.open(&format!("{}zh-Hans/hol/", host.url));
    browser.wait_for("a figure", LIVE);
    let label = "return document.querySelector('.play').ariaLabel";
    let label = browser.run(label, &[]);
    assert!(label == chinese("Play") || label == chinese("Pause"), "{label}");

    let incident = &content::incidents::all()[0];
    browser.open(&format!("{}zh-Hans/incidents/{}/", host.url, incident.id));
    let is_chinese = format!(
        "const figure = document.querySelector('#failure bivalent-figure'); \
         figure.scrollIntoView(); \
         const text = (css) => figure.shadowRoot?.querySelector(css)?.textContent ?? ''; \
         return text('.caption.authored').includes({:?}) && text('.narrated').includes({:?}) \
             && document.getElementById('theme').textContent === {:?}",
        chinese(&incident.failure.steps[0].caption),
        chinese("step\u{4}Next"),
        chinese("Theme: automatic"),
    );
    browser.wait_for("a Chinese incident", &is_chinese);
}
