//! The element inside a host page: its keys, properties, theme and size, and the same in an iframe.

use crate::host_page::{
    eval_on_figure, open_host_page, open_in_column, open_share_dialog, wait_for_live_figures,
    wait_until_true,
};
use serde_json::json;
use suite::browser::{Browser, Screen, Theme, key};
use suite::site;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn handled_keys_do_not_reach_the_host() {
    let browser = open_host_page("<bivalent-figure src='cap?v=2&t=1' controls></bivalent-figure>");
    wait_until_true(&browser, "figure.figure?.notes && shown('.hits button').length");
    let listen = "window.heard = []; for (const type of ['keydown', 'keypress', 'keyup']) \
                  document.addEventListener(type, event => heard.push(`${type} ${event.key}`))";
    browser.run(listen, &[]);
    let press = |css: &str, keys: &[char]| {
        eval_on_figure(&browser, &format!("inside('{css}').focus()"));
        keys.iter().for_each(|&key| browser.press(key));
        assert_eq!(browser.run("return heard", &[]), json!([]), "{css}");
    };
    press(".play", &[key::RIGHT, '.', ',', key::SPACE, key::SPACE]);
    press(".track input", &[key::LEFT, key::HOME]);
    press(".bar [aria-expanded]", &[key::ENTER]);
    press(".speed select", &[key::RIGHT, key::ESCAPE]);
    press(".inspect > button", &[key::ENTER, key::DOWN, key::ESCAPE]);
    press("[role=tab]", &[key::RIGHT, key::LEFT]);
    wait_until_true(&browser, "shown('.hits [aria-label^=Replica]').length");
    press(".hits [aria-label^=Replica]", &[key::ENTER]);
    wait_until_true(&browser, "shown('.menu').length");
    press(".menu button", &[key::DOWN, key::RIGHT, key::ESCAPE]);
    open_share_dialog(&browser);
    press("dialog .copy input", &['n', key::LEFT, key::ESCAPE]);

    // A key that means nothing to the figure still belongs to the host.
    eval_on_figure(&browser, "inside('.play').focus()");
    browser.press('/');
    assert_eq!(browser.run("return heard", &[]), json!(["keydown /", "keypress /", "keyup /"]));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_documented_attribute_is_observed_and_reflected() {
    let manual = include_str!("../../../docs/embedding.md");
    let table = manual.split("### ").find(|part| part.starts_with("Attributes")).expect("a table");
    let mut names: Vec<_> =
        table.lines().filter_map(|line| line.strip_prefix("| `")?.split('`').next()).collect();
    names.sort_unstable();
    let browser = open_host_page("<bivalent-figure src='cap?v=2&t=1'></bivalent-figure>");
    wait_for_live_figures(&browser, 1);
    assert_eq!(
        eval_on_figure(&browser, "figure.constructor.observedAttributes.toSorted()"),
        json!(names)
    );
    assert_eq!(eval_on_figure(&browser, "Object.keys(figure)"), json!([]), "a field is public");

    // The properties are set before the element is upgraded.
    let upgrade = "const el = document.implementation.createHTMLDocument().createElement('bivalent-figure'); \
                   for (const name of arguments[0]) el[name] = name === 'perform' ? false : 'cap'; \
                   document.body.append(el); el.remove(); \
                   const lost = arguments[0].filter(name => !el.hasAttribute(name) || el[name] === (name === 'perform') || el[name] == null); \
                   for (const name of arguments[0]) el[name] = null; \
                   return [lost, el.getAttributeNames()]";
    assert_eq!(browser.run(upgrade, &[json!(names)]), json!([[], []]));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_live_figure_follows_its_properties() {
    let browser = open_in_column(
        Screen::DESKTOP,
        "<bivalent-figure src='cap?v=2&t=0.2' controls></bivalent-figure>",
    );
    wait_until_true(&browser, "figure.figure?.notes && shown('.acts button').length");
    let outline = "[...inside('.side').querySelectorAll('.row,.chips,.headline,.tools>*')]\
                   .map(el => [el.className, el.parentNode.className, el.hidden])";
    let initial_outline = eval_on_figure(&browser, outline);
    for (change, expected) in [
        ("view = 'lanes'", "figure.link(true) && figure.figure.stage.viewKeys().view === 'lanes'"),
        ("verdicts = 'available'", "shown('.chip').length === 1 && !shown('.headline').length"),
        ("params = 'lat,mode'", "shown('.row').length === 2"),
        ("params = 'lat'", "shown('.row').length === 1"),
        ("transport = 'none'", "!shown('.bar').length"),
        (
            "actions = 'cut'",
            "/actions unknown value \"cut\".*heal/.test(shown('.notice')[0]?.innerText)",
        ),
        ("actions = 'heal'", "!shown('.notice,.acts button').length"),
    ] {
        eval_on_figure(&browser, &format!("figure.{change}"));
        wait_until_true(&browser, expected);
    }
    let reset = "['view', 'verdicts', 'params', 'transport', 'actions'].forEach(name => figure[name] = null)";
    eval_on_figure(&browser, reset);
    wait_until_true(
        &browser,
        "shown('.headline,.bar,.tabs').length === 3 && !figure.figure.stage.view",
    );
    assert_eq!(eval_on_figure(&browser, outline), initial_outline);
    for (change, expected) in [
        ("autoplay = true", "seconds(figure) > 0.2"),
        ("autoplay = false", "shown('[aria-label=Play]').length"),
        ("src = 'hol'", "figure.figure?.entry.id === 'hol'"),
        ("against = 'hol?seed=2'", "shown('bivalent-figure').length === 2"),
        ("transport = 'play'", "shown('bivalent-figure[transport=play]').length === 2"),
    ] {
        eval_on_figure(&browser, &format!("figure.{change}"));
        wait_until_true(&browser, expected);
    }
    assert_eq!(browser.console_errors(), Vec::<String>::new());
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn new_names_keep_the_readers_run() {
    let browser =
        open_host_page("<bivalent-figure src='cap?v=2&t=1' names='A:Oslo'></bivalent-figure>");
    wait_until_true(&browser, "shown('.hits [aria-label*=Oslo]').length");
    eval_on_figure(&browser, "(figure.figure.set('n', '3'), figure.names = 'A:São Paulo')");
    wait_until_true(&browser, "shown('.hits [aria-label*=\"São Paulo\"]').length");
    eval_on_figure(&browser, "figure.names = null");
    wait_until_true(&browser, "figure.link(true) === 'cap?v=2&n=3&t=1'");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn every_offered_action_has_a_name_that_is_always_valid() {
    let browser = open_host_page("<bivalent-figure src=partitions></bivalent-figure>");
    let mut action_names = std::collections::BTreeSet::new();
    for link in suite::runs::links() {
        let figure = suite::runs::open(&link);
        for target in ["", "more-actions"] {
            let items = figure.menu(&scene::Target::parse(target));
            action_names
                .extend(items.iter().filter_map(|item| json!(item.id).as_str().map(str::to_owned)));
        }
    }
    assert!(action_names.contains("partition"), "{action_names:?}");
    wait_for_live_figures(&browser, 1);
    eval_on_figure(&browser, &format!("figure.actions = {}.join()", json!(action_names)));
    assert_eq!(eval_on_figure(&browser, "inside('.notice ul')?.textContent ?? ''"), json!(""));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_theme_follows_a_style_sheet_that_is_swapped_later() {
    let browser = open_in_column(
        Screen::DESKTOP,
        "<style id=dark media=none>body { background: #222; color: #eee }</style>\
         <bivalent-figure src='cap?v=2&t=1'></bivalent-figure>",
    );
    wait_until_true(&browser, "shown('[data-theme=light]').length");
    // The element looks again 200 ms after a change. Timers fire in order, so the swap comes later.
    let swap = "document.body.className = 'dark'; \
                setTimeout(() => document.getElementById('dark').media = 'all', 600)";
    browser.run(swap, &[]);
    wait_until_true(&browser, "shown('[data-theme=dark]').length");
    browser.run("document.getElementById('dark').sheet.disabled = true", &[]);
    wait_until_true(&browser, "shown('[data-theme=light]').length");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_figure_fits_a_column_and_a_slide_and_stays_sharp() {
    let figure =
        "<bivalent-figure src='cap?v=2&t=1'><span slot=caption>Caption</span></bivalent-figure>";
    let browser = open_in_column(Screen::DESKTOP, figure);
    wait_until_true(&browser, "shown('.hits button').length && figure.offsetHeight <= 520");
    for (height, controls) in [(380, false), (640, false), (420, true)] {
        let set = format!("figure.style.setProperty('--bivalent-height', '{height}px')");
        eval_on_figure(&browser, &format!("({set}, figure.controls = {controls})"));
        let gap = "figure.getBoundingClientRect().bottom - shown('.foot')[0].getBoundingClientRect().bottom";
        wait_until_true(
            &browser,
            &format!("figure.offsetHeight === {height} && Math.abs({gap}) < 1"),
        );
    }
    browser.run("document.querySelector('main').style.transform = 'scale(1.5)'", &[]);
    let canvas = "shown('canvas')[0]";
    wait_until_true(
        &browser,
        &format!("Math.abs({canvas}.width - {canvas}.getBoundingClientRect().width) < 2"),
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_figure_has_a_natural_width_and_shrinks_to_its_column() {
    let browser = open_in_column(Screen::DESKTOP, "<bivalent-figure src=cap></bivalent-figure>");
    let measure = "const main = document.querySelector('main'); \
        main.style.cssText = `width:${arguments[1]}px;max-width:none`; \
        main.innerHTML = arguments[0].replace('@', '<bivalent-figure src=cap reveal=interaction></bivalent-figure>'); \
        return main.querySelector('bivalent-figure').shadowRoot.querySelector('figure').offsetWidth";
    for (layout, widest) in [
        ("@", 1000),
        ("<div style='display:flex'><div style='flex:1'>@</div></div>", 1000),
        ("<div style='display:grid;grid-template-columns:1fr'><div>@</div></div>", 1000),
        ("<div style='display:flex;justify-content:center'>@</div>", 700),
        ("<div style='display:flex;flex-direction:column;align-items:center'>@</div>", 700),
        ("<figure style='width:fit-content;margin:auto'>@<figcaption>A</figcaption></figure>", 700),
        ("<figure style='display:table;margin:auto'>@</figure>", 700),
        ("<table style='border-spacing:0'><tr><td style='padding:0'>@</table>", 700),
        ("<style>bivalent-figure { display: block; float: left }</style>@", 700),
    ] {
        for column in [340, 1000] {
            let width = browser.run(measure, &[json!(layout), json!(column)]);
            assert_eq!(width, column.min(widest), "{layout} in {column} px");
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_small_comparison_is_compact() {
    let figure = "<bivalent-figure src='cap?v=2&mode=cp' against='cap?v=2&mode=ap' view=cluster transport=play></bivalent-figure>";
    let browser = open_in_column(Screen::DESKTOP, figure);
    wait_until_true(
        &browser,
        "figure.shadowRoot.querySelector('.differs td') && figure.offsetHeight <= 620",
    );
    eval_on_figure(&browser, "inside('summary').click()");
    wait_until_true(&browser, "shown('.differs').length");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_frame_takes_the_elements_options_and_fits_its_height() {
    let state = "const figure = document.querySelector('bivalent-figure'); \
                 const shown = css => figure.shadowRoot.querySelector(css).checkVisibility(); \
                 return figure.start().then(() => [figure.offsetHeight, document.documentElement.scrollHeight, \
                   shown('.notice'), shown('.bar'), figure.figure.stage.viewKeys().view ?? ''])";
    for (keys, height, bar, view) in [
        ("", 560, true, ""),
        ("&view=lanes", 400, true, "lanes"),
        ("&view=lanes&transport=none&verdicts=available&actions=none", 300, false, "lanes"),
    ] {
        let src = format!("{}cap/?embed&v=2&t=1{keys}", site::url());
        let browser =
            open_host_page(&format!("<iframe src='{src}' width=700 height={height}></iframe>"));
        browser
            .wait_for("its natural height", "return told.some(({ data }) => data?.height > 450)");
        assert_eq!(browser.in_frame("iframe", state), json!([height, height, false, bar, view]));
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_widget_and_its_model_follow_each_other() {
    let browser = open_host_page("");
    let render = "const { render } = (await imported(arguments[0], 'widget.js')).default; \
                  const values = new Map([['src', arguments[0] + 'cap/?v=2&n=3']]), listeners = {}; \
                  window.model = { listeners, get: key => values.get(key), on: (type, call) => listeners[type] = call, \
                    set(key, value) { values.set(key, value); listeners[`change:${key}`]() }, \
                    off() { throw new Error('not implemented yet') }, \
                    save_changes() { window.saved = values.get('src') } }; \
                  const el = document.createElement('div'); document.body.prepend(el); \
                  window.cleanUp = render({ model, el })";
    browser.run_async(render, &[site::url().into()]);
    wait_until_true(&browser, "figure.figure?.notes");
    let unfollowed =
        "figure.constructor.observedAttributes.filter(name => !model.listeners[`change:${name}`])";
    assert_eq!(eval_on_figure(&browser, unfollowed), json!([]));
    eval_on_figure(&browser, "(window.live = figure.figure).set('mode', 'cp')");
    assert_eq!(
        eval_on_figure(&browser, "saved"),
        json!(format!("{}cap/?v=2&mode=cp&n=3", site::url()))
    );
    assert_eq!(eval_on_figure(&browser, "figure.figure === live"), json!(true), "it started again");
    eval_on_figure(&browser, "model.set('src', figure.src)");
    wait_until_true(&browser, "figure.link() === 'cap?v=2&n=3'");
    eval_on_figure(
        &browser,
        "model.set('story', '<ol slot=steps><li data-t=1>A <b>step</b>.</li></ol>')",
    );
    wait_until_true(&browser, "shown('.caption')[0]?.innerText.includes('A step.')");
    assert_eq!(eval_on_figure(&browser, "(cleanUp(), figure.isConnected)"), json!(false));
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn define_loads_the_element_or_explains_why_not() {
    let browser = Browser::start(Screen::DESKTOP, Theme::Light);
    browser.open(&format!("{}docs/", site::url()));
    let source = include_str!("../../../web/npm/define.js").replace("export ", "");
    let script = format!(
        "{source}; const error = await define('../nowhere').catch(error => error.message); \
         await Promise.all([define('..'), define('..')]); \
         return [error.includes('/nowhere/bivalent.js'), Boolean(customElements.get(NAME))]"
    );
    assert_eq!(browser.run_async(&script, &[]), json!([true, true]));
}
