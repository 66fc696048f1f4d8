//! The first moments of a figure: the attribute `opening`, and the poster that precedes the live picture.

use crate::host_page::{eval_on_figure, open_in_column, wait_until_true};
use crate::reader::{Reader, strings};
use crate::story_exports::story_path;
use content::lessons;
use params::Link;
use serde_json::{Value, json};
use suite::browser::{BrowserConfig, Capability, Screen, Theme};
use suite::site;

/// A script that looks at the page's first figure in every frame. It records in `window.exposed` each
/// result that a reader can see, and each picture that no poster covers, as the result that belongs to it.
const WATCH: &str = "window.exposed = new Set();
    (function look() {
      const element = document.querySelector('bivalent-figure');
      const find = css => (element?.shadowRoot ?? document).querySelector(css);
      const result = find('.headline b');
      const isVisible = el => el?.checkVisibility({ opacityProperty: true, visibilityProperty: true });
      if (result && (isVisible(result) && result.textContent || !find('.area > .poster'))) exposed.add(result.textContent);
      if (isVisible(find('.loading img'))) window.sawPoster = true;
      requestAnimationFrame(look);
    })()";

/// Returns the permalink of a figure that has opened `link`, with its time.
fn normalized(link: &str) -> String {
    let figure = suite::runs::open(link);
    figure.shortened(Link { moment: figure.opened().moment, ..figure.link(false) }).to_string()
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_attribute_opening_puts_a_script_on_top_of_the_start() {
    let browser =
        open_in_column(Screen::DESKTOP, "<bivalent-figure src=cap opening></bivalent-figure>");
    let wait_for_link = |link: &str| {
        wait_until_true(&browser, &format!("figure?.link(true) === {}", json!(normalized(link))));
    };
    wait_for_link("cap");
    let on_start = format!("cap?example={}&ev=xA@1", lessons::of("cap").first_example().id);
    eval_on_figure(&browser, "figure.src = 'cap?ev=xA@1&t=1'");
    wait_for_link(&format!("{on_start}&t=1"));
    eval_on_figure(&browser, "figure.opening = false");
    wait_for_link("cap?example=none&ev=xA@1&t=1");
    browser.open(&format!("{}cap/?embed&opening&ev=xA@1", site::url()));
    wait_for_link(&on_start);
}

#[test]
#[ignore = "needs the production site and a browser: cargo xtask test --full"]
fn a_finished_poster_stays_while_precomputed_results_are_downloaded() {
    if !Capability::EarlyScripts.is_supported() {
        return;
    }
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let reader = Reader::blank(&BrowserConfig { reduced_motion: true, ..config });
    reader.before_each_page(WATCH);
    // `latency` needs auxiliary runs. The story's result is the opposite of that of the page's example.
    let story = story_path("cap?mode=cp&part=none&len=2s");
    for page in ["latency/", "latency/?embed", &story] {
        reader.open(&format!("{}{page}", site::url()));
        reader.wait_for("the live picture", "return exposed.size > 0");
        reader.wait_for_frames();
        let exposed = strings(&reader.run("return [...exposed]", &[]));
        let [result] = &exposed[..] else { panic!("{page} shows {exposed:?}") };
        assert!(!result.is_empty() && !result.starts_with("Measuring"), "{page} shows {result:?}");
    }
    assert_eq!(reader.run("return window.sawPoster", &[]), Value::Null, "a story has no poster");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn a_figure_draws_and_plays_while_it_still_computes() {
    // This browser samples no runs, so the view "Many runs" never becomes complete.
    let figure = "<bivalent-figure src='cap?v=2&t=1' view=runs params=lat><i slot=poster>Poster</i></bivalent-figure>";
    let browser = open_in_column(Screen::DESKTOP, figure);
    wait_until_true(&browser, "!figure.firstChild.checkVisibility() && !shown('.poster').length");
    if Capability::EarlyScripts.is_supported() {
        wait_until_true(&browser, "!figure.figure.working && shown('.computing').length");
    }
    // The auxiliary runs of this figure never end, but its view draws none of them.
    // Each run gets a new subclass of the module's player.
    let endless = "void (Object.getPrototypeOf(figure.figure.Player).prototype.work = () => true, \
                   figure.view = 'cluster', figure.src = 'cap?v=2&t=2', await figure.play())";
    eval_on_figure(&browser, endless);
    wait_until_true(
        &browser,
        "figure.figure.working && seconds(figure) > 2 && !shown('.computing,.poster').length",
    );
}
