//! An embedded figure in a phone's column, under a zoom plugin, and in print on a slow machine.

use crate::host_page::{
    SAVE_DATA, eval_on_figure, open_in_column, serve_host_page, wait_until_true,
};
use crate::reader::Reader;
use serde_json::json;
use suite::browser::{Browser, Capability, Screen, Theme};

const VIEWPORT: &str = "<meta name=viewport content='width=device-width'>";

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_iframe_fits_a_phone_and_may_open_the_full_page() {
    let reader = Reader::new(Screen::PHONE, Theme::Light, "cap/?t=1");
    reader.press_named("Share");
    let code =
        reader.wait_for("the code", "return document.querySelector('[aria-label=iframe]')?.value");
    let body = format!("{VIEWPORT}{}", code.as_str().expect("the code"));
    reader.open(&serve_host_page("style-src 'unsafe-inline'", &body));
    let right =
        reader.number("return document.querySelector('iframe').getBoundingClientRect().right");
    assert!((300.0..=f64::from(Screen::PHONE.width)).contains(&right), "{right}");
    let sandbox = reader.run("return [...document.querySelector('iframe').sandbox]", &[]);
    assert_eq!(sandbox, json!(["allow-scripts", "allow-popups", "allow-popups-to-escape-sandbox"]));
    assert_eq!(reader.run("return document.querySelector('iframe').allow", &[]), "clipboard-write");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_poster_survives_a_link_around_it() {
    let image = "<img slot=poster alt=Replicas src=\"data:image/svg+xml,\
        <svg xmlns='http://www.w3.org/2000/svg' width='1600' height='900'/>\">";
    let figure = |poster: &str| {
        format!(
            "<bivalent-figure src='quorums?n=3&t=1' reveal=interaction>{poster}</bivalent-figure>"
        )
    };
    let browser = Browser::start(Screen::PHONE, Theme::Light);
    let body =
        [VIEWPORT, &figure(&format!("<a href=#zoom>{image}</a>")), &figure(image), &figure(image)];
    browser.open(&serve_host_page("img-src data:", &body.concat()));
    let plugin = "const image = document.images[1], link = document.createElement('a'); \
                  image.replaceWith(link); link.append(image)";
    browser.run(plugin, &[]);
    let are_alike = "const sizes = [...document.images].map(it => it.checkVisibility() && `${it.width}x${it.height}`); \
                     return sizes[2] && sizes.every(size => size === sizes[2])";
    browser.wait_for("three equal posters", are_alike);
    eval_on_figure(&browser, "void await figure.start()");
    wait_until_true(&browser, "shown('.hits button').length && !shown('.poster').length");
    if !Capability::PrintMedia.is_supported() {
        return;
    }
    browser.emulate_print();
    let print = "(dispatchEvent(new Event('beforeprint')), \
                 [document.images[0], inside('canvas')].map(el => el.checkVisibility()))";
    assert_eq!(eval_on_figure(&browser, print), json!([true, false]));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_unfinished_picture_is_printed_as_a_notice() {
    if !Capability::PrintMedia.is_supported() {
        return;
    }
    let figure = "<p style='height:5000px'></p><bivalent-figure bare src='frontier?v=1&panes=summary&seed=77'></bivalent-figure>";
    let browser = open_in_column(
        Screen::DESKTOP,
        &format!(
            "{SAVE_DATA}{figure}<script nonce=test type=module>document.querySelector('bivalent-figure').start()</script>"
        ),
    );
    browser.emulate_print();
    // On this clock, the time that print may take is over after a few slices of work.
    let print = || {
        let script = "(window.time = 1e9, performance.now = () => (time += 100), dispatchEvent(new Event('beforeprint')), \
             window.shown = [inside('.unfinished')?.checkVisibility() ?? false, getComputedStyle(inside('canvas')).visibility], \
             dispatchEvent(new Event('afterprint')), [...shown, inside('.unfinished')])";
        eval_on_figure(&browser, script)
    };
    assert_eq!(print(), json!([true, "hidden", null]));
    eval_on_figure(&browser, "void (delete performance.now, figure.scrollIntoView())");
    wait_until_true(&browser, "!figure.figure.working");
    assert_eq!(print(), json!([false, "visible", null]));
}
