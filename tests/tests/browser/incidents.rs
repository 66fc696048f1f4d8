//! The pages of the incidents.

use content::incidents;
use content::story::Story;
use suite::browser::{Browser, Screen, Theme, key};
use suite::site;

/// Waits until a story's figure is visible and shows the story's first caption.
fn wait_for_story(browser: &Browser, story: &Story) {
    let script = format!(
        "const figure = document.querySelector('#{} bivalent-figure'); \
         figure.scrollIntoView({{ block: 'nearest' }}); \
         const caption = figure.shadowRoot?.querySelector('.caption.authored'); \
         return caption?.checkVisibility() && caption.textContent.includes({:?})",
        story.id, story.steps[0].caption
    );
    browser.wait_for(&format!("the first step of the {}", story.id), &script);
}

fn is_visible(browser: &Browser, css: &str) -> bool {
    browser.run(&format!("return document.querySelector('{css}').checkVisibility()"), &[]) == true
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_switch_replays_an_incident_with_its_fix() {
    let incident = incidents::all().iter().find(|it| it.id == "redlock-2016").expect("an incident");
    for (screen, theme, fix_replaces_failure) in
        [(Screen::DESKTOP, Theme::Light, true), (Screen::PHONE, Theme::Dark, false)]
    {
        let browser = Browser::start(screen, theme);
        browser.open(&format!("{}incidents/", site::url()));
        assert_eq!(browser.accessibility_violations(), [""; 0]);
        browser.click(&format!("a[href='./{}/']", incident.id));
        browser.wait_for("the switch", "return document.getElementById('apply-fix') !== null");
        wait_for_story(&browser, &incident.failure);
        assert!(is_visible(&browser, "#failure .simulated") && !is_visible(&browser, "#fix"));

        browser.run("document.getElementById('apply-fix').focus()", &[]);
        browser.press(key::SPACE);
        wait_for_story(&browser, &incident.fix);
        assert_eq!(is_visible(&browser, "#failure"), !fix_replaces_failure);
        assert_eq!(browser.accessibility_violations(), [""; 0]);
        assert!(browser.number("return document.documentElement.scrollWidth - innerWidth") <= 0.0);

        // The address keeps the switch on.
        browser.reload();
        wait_for_story(&browser, &incident.fix);
        browser.click("#apply-fix");
        wait_for_story(&browser, &incident.failure);
        assert!(!is_visible(&browser, "#fix") && !browser.address().contains('#'));
        assert_eq!(browser.console_errors(), [""; 0]);
    }
}
