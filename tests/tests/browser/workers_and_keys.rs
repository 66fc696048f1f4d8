//! Features whose Web Worker is offline or forbidden, and controls that must not swallow keys.

use crate::host_page::open_host_page;
use crate::reader::Reader;
use crate::static_host::StaticHost;
use serde_json::json;
use suite::browser::{BrowserConfig, Screen, Theme, key};
use suite::site;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn on_a_phone_the_challenges_are_legible_and_work_offline_after_one_visit() {
    let host = StaticHost::new("try-offline");
    let reader = Reader::blank(&BrowserConfig::new(Screen::PHONE, Theme::Light));
    // The page starts its Web Worker before any service worker exists.
    reader.open(&format!("{}try/", host.url));
    let size = "const line = document.getElementById('editor').shadowRoot?.querySelector('.cm-line'); \
                return line && [getComputedStyle(line).fontSize, matchMedia('(pointer:coarse)').matches]";
    let size = reader.wait_for("the editor", size);
    assert_eq!(size[0], if size[1] == true { "16px" } else { "13px" });
    for file in ["try-page.js", "modules/challenge.js", "modules/challenge_bg.wasm"] {
        let address = format!("{}{}{file}", host.url, host.assets_path());
        reader.wait_for(file, &format!("return caches.match({address:?}).then(Boolean)"));
    }
    reader.wait_for("the service worker", "return navigator.serviceWorker.controller !== null");
    host.disconnect();
    reader.open(&format!("{}try/", host.url));
    reader.wait_for_text("#headline", "The adversary is ready");
    reader.press_named("Find a run that breaks it");
    reader.wait_for_text("#headline", "The adversary wins in 5 steps");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_sandboxed_frame_compares_two_runs_like_a_frame_with_workers() {
    let address = format!(
        "{}cap/?embed&v=1&mode=cp&len=2s&against=cap%3Fv%3D1%26mode%3Dap%26len%3D2s",
        site::url()
    );
    let browser = open_host_page(&format!(
        "<iframe id=sandboxed sandbox=allow-scripts width=700 src='{address}'></iframe>\
         <iframe id=plain width=700 src='{address}'></iframe>"
    ));
    let script = "const root = document.querySelector('bivalent-figure')?.shadowRoot; \
                  return root?.querySelector('.differs td') && \
                    ['.parting', '.differs'].map((css) => root.querySelector(css).textContent)";
    let [sandboxed, plain] = ["#sandboxed", "#plain"].map(|frame| {
        browser.wait_until(frame, || browser.in_frame(frame, script).is_array());
        browser.in_frame(frame, script)
    });
    assert!(plain[0].to_string().contains("The runs have different events"), "{plain}");
    assert!(plain[0].to_string().contains("Second run: "), "an author's pair names the events");
    assert_eq!(sandboxed, plain);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn no_control_of_the_story_editor_swallows_keys() {
    let reader = Reader::on_desktop("cap/?mode=cp&len=2s&t=1#editor");
    reader.wait_for("the editor", "return document.querySelector('.editor .value input')");
    reader.expand_sections();
    let field = "document.querySelector('.editor .value input')";
    reader.run(&format!("{field}.focus(); {field}.select()"), &[]);
    for pressed in ['4', '1', key::UP] {
        reader.press(pressed);
    }
    assert_eq!(reader.run(&format!("return {field}.value"), &[]), "42");
    reader.press(key::TAB);
    assert_eq!(reader.run("return document.activeElement.textContent", &[]), "Name this value");
    reader.run(&format!("{field}.focus()"), &[]);
    reader.press(key::ENTER);
    assert_eq!(reader.run("return document.activeElement.dataset.id", &[]), "42");

    let traps = "const tab = () => new KeyboardEvent('keydown', { key: 'Tab', bubbles: true, cancelable: true }); \
                 return [...document.querySelectorAll('body *')] \
                   .filter((el) => !el.dispatchEvent(tab())).map((el) => el.outerHTML)";
    assert_eq!(reader.run(traps, &[]), json!([]));
}
