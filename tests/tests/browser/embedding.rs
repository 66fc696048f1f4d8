//! Figures in other people's pages: the element and the iframe.

use crate::host_page::{
    eval_on_figure, open_host_page, open_share_dialog, serve_host_page, wait_for_live_figures,
};
use crate::share::CAPTURE_DOWNLOADS;
use serde_json::{Value, json};
use suite::browser::{Browser, BrowserConfig, FRAMES, Screen, Theme};
use suite::site;

/// Returns the playhead time of the figure with this id in seconds, or -1 if it shows no time.
fn playhead(browser: &Browser, id: &str) -> f64 {
    let script = "return parseFloat(document.getElementById(arguments[0]).shadowRoot\
                  .querySelector('.time').textContent)";
    browser.run(script, &[json!(id)]).as_f64().unwrap_or(-1.0)
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn one_line_makes_a_figure_under_a_strict_policy() {
    let browser = open_host_page(
        "<bivalent-figure src='cap?v=2&mode=cp&n=7&t=2'><span slot=caption>Cut</span></bivalent-figure>",
    );
    wait_for_live_figures(&browser, 1);
    browser.wait_for(
        "its verdicts",
        "return told.some(({ type, detail }) => type === 'verdict' && detail.id && detail.standing)",
    );
    browser.wait_for(
        "its picture",
        "const { shadowRoot } = document.querySelector('bivalent-figure'); \
         return shadowRoot.querySelectorAll('.hits button[aria-label^=Replica]').length === 7",
    );
    assert_eq!(eval_on_figure(&browser, "figure.link()"), json!("cap?v=2&mode=cp&n=7"));
    assert_eq!(eval_on_figure(&browser, "inside('.stand').checkVisibility()"), json!(false));
    // The test defines the global `usual`, and the driver defines `ret_nodes`.
    let globals = "const known = [...usual, 'usual', 'ret_nodes']; \
                   return Object.keys(window).filter(key => !known.includes(key))";
    assert_eq!(browser.run(globals, &[]), json!([]));
    assert_eq!(browser.console_errors(), Vec::<String>::new());
    assert_eq!(browser.accessibility_violations(), Vec::<String>::new());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_embedded_figure_shares_links_to_the_site() {
    let browser = open_host_page("<bivalent-figure src='cap?v=2&mode=cp&t=2'></bivalent-figure>");
    open_share_dialog(&browser);
    let link = eval_on_figure(&browser, "inside('.copy input').value");
    let fp = suite::runs::fp("cap?v=2&mode=cp");
    assert_eq!(link, json!(format!("{}cap/?v=2&mode=cp&t=2&fp={fp}", site::url())));
    let page = eval_on_figure(&browser, "inside('dialog a:not([hreflang])').href");
    assert_eq!(page, json!(format!("{}cap/?v=2&mode=cp&t=2", site::url())));
    // The dialog's styles apply despite the page's strict policy.
    assert_eq!(
        eval_on_figure(&browser, "getComputedStyle(inside('.copy')).display"),
        json!("grid")
    );
    assert_eq!(browser.console_errors(), Vec::<String>::new());
    assert_eq!(browser.accessibility_violations(), Vec::<String>::new());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_embedded_figure_saves_files_with_or_without_workers() {
    let figure = "<bivalent-figure src='cap?v=2&len=2s&t=1'></bivalent-figure>";
    let save_svg = |extra_policy: &str| {
        let browser = Browser::start(Screen::DESKTOP, Theme::Light);
        browser.open(&serve_host_page(extra_policy, figure));
        open_share_dialog(&browser);
        browser.run(CAPTURE_DOWNLOADS, &[]);
        eval_on_figure(
            &browser,
            "[...inside('.keep').querySelectorAll('button')].find(el => el.textContent === 'SVG').click()",
        );
        browser
    };
    let status_matches = |pattern: &str| {
        format!(
            "return /{pattern}/.test(document.querySelector('bivalent-figure').shadowRoot\
             .querySelector('.progress [role=status]').textContent)"
        )
    };
    let browser = save_svg(&format!("worker-src blob: {}", site::url()));
    browser.wait_for("the file", &status_matches("^Saved cap.svg"));
    let drawn = browser.run_async("return files['cap.svg'].text()", &[]);
    assert!(drawn.as_str().is_some_and(|svg| svg.starts_with("<svg")), "{drawn}");
    assert_eq!(browser.console_errors(), Vec::<String>::new());

    // If the policy blocks workers, the page's thread writes the same file.
    let browser = save_svg("");
    browser.wait_for("the file", &status_matches("^Saved cap.svg"));
    assert_eq!(browser.run_async("return files['cap.svg'].text()", &[]), drawn);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_host_page_controls_a_figure_through_attributes_and_methods() {
    let browser =
        open_host_page("<bivalent-figure id=f src='cap?v=2&len=60s' theme=dark></bivalent-figure>");
    wait_for_live_figures(&browser, 1);
    let background = "getComputedStyle(inside('.plate')).backgroundColor";
    assert_eq!(eval_on_figure(&browser, background), json!("rgb(28, 32, 39)"));
    eval_on_figure(&browser, "figure.setAttribute('theme', 'light')");
    assert_eq!(eval_on_figure(&browser, background), json!("rgb(255, 255, 255)"));

    // Without `autoplay`, the figure is paused until the page calls `play`.
    browser.wait_for_frames();
    assert!(playhead(&browser, "f") <= 0.0, "playback started automatically");
    eval_on_figure(&browser, "await figure.play()");
    browser.wait_for(
        "time",
        "return parseFloat(document.getElementById('f').shadowRoot.querySelector('.time').textContent) > 0",
    );
    eval_on_figure(&browser, "(await figure.pause(), await figure.seek(3.5))");
    let time_text =
        "return document.getElementById('f').shadowRoot.querySelector('.time').textContent";
    browser.wait_for("the moment", &format!("{time_text} === '3.500 s'"));
    assert_eq!(eval_on_figure(&browser, "figure.link(true)"), json!("cap?v=2&len=60s&t=3.5"));
    eval_on_figure(&browser, "await figure.step()");
    browser.wait_for("a step", &format!("{time_text} !== '3.500 s'"));

    // The reader's change fires an event.
    eval_on_figure(&browser, "figure.setAttribute('controls', '')");
    eval_on_figure(&browser, "inside('.segments input[value=cp]').click()");
    browser.wait_for(
        "the change",
        "return told.some(({ type, detail }) => type === 'change' && /mode=cp/.test(detail.link))",
    );
    // A new `src` starts a new run. It may be a full URL, as a reader would copy it.
    let address = format!("figure.setAttribute('src', '{}cap/?v=2&n=3&t=1')", site::url());
    eval_on_figure(&browser, &address);
    wait_for_live_figures(&browser, 2);
    assert_eq!(eval_on_figure(&browser, "figure.link()"), json!("cap?v=2&n=3"));
    eval_on_figure(&browser, "figure.setAttribute('src', 'nowhere')");
    browser.wait_for(
        "the error",
        "return told.some(({ type, detail }) => type === 'error' && /no diagram \"nowhere\"; the diagrams are .*cap/.test(detail.message))",
    );
    // No broken image appears above the message.
    let poster = "return !document.querySelector('bivalent-figure').shadowRoot\
                  .querySelector('[part=poster]').checkVisibility()";
    browser.wait_for("no poster", poster);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn twenty_figures_share_one_module_and_pause_offscreen() {
    let figures = (0..20).map(|index| {
        format!("<bivalent-figure id=f{index} autoplay src='cap?v=2&len=60s&seed={index}'></bivalent-figure>")
    });
    let high_dpi = "<script nonce=test>Object.defineProperty(window, 'devicePixelRatio', { value: 2 })</script>";
    let browser = open_host_page(&(high_dpi.to_owned() + figures.collect::<String>().as_str()));
    let load_all = "for (const figure of document.querySelectorAll('bivalent-figure')) { \
         figure.scrollIntoView(); \
         while (!figure.shadowRoot.querySelector('.chip')) await new Promise(requestAnimationFrame); }";
    browser.run_async(load_all, &[]);
    wait_for_live_figures(&browser, 20);
    let modules = "return performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.wasm')).length";
    assert_eq!(browser.run(modules, &[]), json!(1));

    // The last figure is visible and plays. The first figure is paused.
    browser.wait_for_frames();
    let (first, last) = (playhead(&browser, "f0"), playhead(&browser, "f19"));
    let has_advanced = format!(
        "return parseFloat(document.getElementById('f19').shadowRoot.querySelector('.time').textContent) > {}",
        last + 0.05
    );
    browser.wait_for("the figure in sight to run", &has_advanced);
    assert!((playhead(&browser, "f0") - first).abs() < 1e-9, "an offscreen figure is playing");

    // An offscreen canvas has a low resolution, until it is printed or becomes visible again.
    let pixel_ratios = "return ['f0', 'f19'].map(id => document.getElementById(id).shadowRoot.querySelector('canvas'))\
                  .map(canvas => Math.round(canvas.width / canvas.clientWidth))";
    assert_eq!(browser.run(pixel_ratios, &[]), json!([1, 2]));
    browser.run("dispatchEvent(new Event('beforeprint'))", &[]);
    assert_eq!(browser.run(pixel_ratios, &[]), json!([2, 2]));
    browser.run("dispatchEvent(new Event('afterprint'))", &[]);
    assert_eq!(browser.run(pixel_ratios, &[]), json!([1, 2]));
    browser.run("document.getElementById('f0').scrollIntoView()", &[]);
    browser.wait_for(
        "the first figure's full resolution",
        &format!("return (() => {{ {pixel_ratios} }})()[0] === 2"),
    );
    assert_eq!(browser.console_errors(), Vec::<String>::new());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_figure_keeps_its_state_when_moved_or_reattached() {
    let browser = open_host_page(
        "<bivalent-figure id=f src='cap?v=2&n=7&t=2'></bivalent-figure><div id=end></div>",
    );
    wait_for_live_figures(&browser, 1);
    let is_at_two_seconds = "return document.getElementById('f')?.shadowRoot.querySelector('.time')?.textContent === '2.000 s'";
    browser.wait_for("its moment", is_at_two_seconds);

    // Moving the element, even into a shadow root, keeps its canvas.
    eval_on_figure(&browser, "window.kept = inside('canvas')");
    eval_on_figure(&browser, "document.getElementById('end').append(figure)");
    assert_eq!(eval_on_figure(&browser, "inside('canvas') === window.kept"), json!(true));
    eval_on_figure(
        &browser,
        "document.getElementById('end').attachShadow({ mode: 'open' }).append(window.figure = figure)",
    );
    let is_same_canvas = "return window.figure.shadowRoot.querySelector('canvas') === window.kept";
    assert_eq!(browser.run(is_same_canvas, &[]), json!(true));

    // Removing the element destroys the figure. Reattaching it restores the run and the playhead.
    browser.run("window.figure.remove()", &[]);
    browser.wait_for(
        "the canvas to be removed",
        "return !window.figure.shadowRoot.querySelector('canvas')",
    );
    browser.run("document.body.append(window.figure)", &[]);
    wait_for_live_figures(&browser, 2);
    browser.wait_for("its moment", is_at_two_seconds);
    assert_eq!(eval_on_figure(&browser, "figure.link(true)"), json!("cap?v=2&n=7&t=2"));
    assert_eq!(browser.console_errors(), Vec::<String>::new());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn reveal_on_interaction_shows_a_static_image_until_a_click() {
    let browser = open_host_page(
        "<bivalent-figure id=f src='cap?v=2&len=60s' reveal=interaction></bivalent-figure>",
    );
    let is_poster_loaded = "inside('.stand img').complete && inside('.stand img').naturalWidth > 0";
    browser.wait_for(
        "the static image",
        "return document.querySelector('bivalent-figure').shadowRoot.querySelector('img').naturalWidth > 0",
    );
    assert_eq!(eval_on_figure(&browser, is_poster_loaded), json!(true));
    let loaded = "return performance.getEntriesByType('resource').some(({ name }) => name.endsWith('.wasm'))";
    assert_eq!(browser.run(loaded, &[]), json!(false), "a module was loaded before the click");
    // A second copy of the script, from another address, changes nothing.
    // The test's helper finds the copy among the assets.
    browser.run_async("await imported(arguments[0], 'bivalent.js')", &[json!(site::url())]);
    eval_on_figure(&browser, "inside('.start').click()");
    wait_for_live_figures(&browser, 1);
    browser.wait_for(
        "time",
        "return parseFloat(document.getElementById('f').shadowRoot.querySelector('.time').textContent) > 0",
    );
    assert_eq!(browser.console_errors(), Vec::<String>::new());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn without_webassembly_the_static_image_stays_with_an_explanation() {
    let config = BrowserConfig::new(Screen::DESKTOP, Theme::Light);
    let browser = Browser::start_with(&BrowserConfig { wasm: false, ..config });
    browser.open(&serve_host_page("", "<bivalent-figure src='cap?v=2&n=7'></bivalent-figure>"));
    browser.wait_for(
        "the reason",
        "return document.querySelector('bivalent-figure').shadowRoot.querySelector('[role=alert]')\
         ?.innerText.includes('WebAssembly')",
    );
    assert_eq!(eval_on_figure(&browser, "inside('.stand img').checkVisibility()"), json!(true));
    assert_eq!(eval_on_figure(&browser, "figure.link()"), json!("cap?v=2&n=7"));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_frame_reports_its_height_and_accepts_only_valid_commands() {
    let site = site::url();
    let browser = open_host_page(&format!(
        "<iframe sandbox=allow-scripts width=700 height=200 title=Figure \
         src='{site}cap/?embed&v=2&theme=dark&mode=cp&t=1'></iframe>"
    ));
    let height = "const heights = told.filter(({ type }) => type === 'bivalent:height'); \
                  return heights.at(-1)?.data.height > 450 && heights.at(-1)";
    let height_message = browser.wait_for("its height", height);
    assert_eq!(height_message["origin"], json!("null"), "the frame is sandboxed");
    browser.run(
        "document.querySelector('iframe').height = arguments[0]",
        &[height_message["data"]["height"].clone()],
    );

    let in_frame = |script: &str| {
        browser.in_frame(
            "iframe",
            &format!("const figure = document.querySelector('bivalent-figure'); {script}"),
        )
    };
    // The first height may be the static image's, so wait until the figure is live.
    in_frame("return figure.start().then(Boolean)");
    let link = "return figure.link(true)";
    assert_eq!(in_frame(link), json!("cap?v=2&mode=cp&t=1"), "embed and theme are not parameters");
    let send = |message: Value| {
        browser.run(
            "document.querySelector('iframe').contentWindow.postMessage(arguments[0], '*')",
            &[message],
        );
    };
    // Invalid messages must have no effect.
    let garbage = [
        json!(null),
        json!(7),
        json!("bivalent:play"),
        json!({}),
        json!({ "type": "constructor" }),
        json!({ "type": "bivalent:seek", "seconds": "2" }),
        json!({ "type": "bivalent:seek", "seconds": -1 }),
        json!({ "type": "bivalent:theme", "theme": "pink" }),
        json!({ "type": "bivalent:set", "id": "n", "value": "3" }),
    ];
    // The frame's own listener comes first, so a counted message has been handled.
    in_frame("window.received = 0; addEventListener('message', () => window.received++)");
    let all_received = format!("return received === {}", garbage.len());
    garbage.into_iter().for_each(send);
    let wait_in_frame = |description: &str, script: &str| {
        browser.wait_until(description, || in_frame(script) == true);
    };
    let after_frames =
        |script: &str| in_frame(&format!("return {FRAMES}.then(() => {{ {script} }})"));
    wait_in_frame("the messages", &all_received);
    assert_eq!(after_frames(link), json!("cap?v=2&mode=cp&t=1"));
    assert_eq!(in_frame("return figure.getAttribute('theme')"), json!("dark"));
    send(json!({ "type": "bivalent:seek", "seconds": 2.5 }));
    send(json!({ "type": "bivalent:theme", "theme": "light" }));
    wait_in_frame("the seek", "return figure.link(true) === 'cap?v=2&mode=cp&t=2.5'");
    wait_in_frame("the theme", "return figure.getAttribute('theme') === 'light'");
    send(json!({ "type": "bivalent:play" }));
    wait_in_frame("playback", "return figure.link(true) !== 'cap?v=2&mode=cp&t=2.5'");
    send(json!({ "type": "bivalent:pause" }));
    wait_in_frame(
        "the pause",
        "return figure.shadowRoot.querySelector('.play').ariaLabel === 'Play'",
    );
    let paused_link = in_frame(link);
    assert_eq!(after_frames(link), paused_link, "it did not pause");
    let before_the_end = in_frame("return figure.figure.moment < figure.figure.call('end')");
    assert_eq!(before_the_end, true, "it played to the end");
    assert_eq!(browser.console_errors(), Vec::<String>::new());
}
