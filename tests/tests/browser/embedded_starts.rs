//! An embedded figure shows the start of its diagram's page, and its controls act as the page's do.

use crate::host_page::{eval_on_figure, open_in_column, show_in_column, wait_until_true};
use crate::reader::Reader;
use crate::sketches::step;
use content::lessons;
use figure::{Frame, image};
use params::Link;
use scene::Scene;
use serde_json::{Value, json};
use suite::browser::Screen;
use suite::runs;

/// The size at which the pictures are compared.
const SIZE: [f32; 2] = [816.0, 459.0];

/// A function that returns a player's permalink with the fingerprint and the moment, its panes, its
/// view and its drawn objects. A resize of the picture's `area` reveals the view.
const STATE: &str = "async (player, area, width, height) => {
    const view = await new Promise(found => {
      player.frame = (...frame) => found(frame[3]);
      area.style.width = '500px';
    });
    delete player.frame;
    while (player.work(10000));
    player.set_pane_tabs(false);
    player.frame(width, height, 1, view);
    const objects = new Set(player.targets().filter(it => !it.startsWith('sign:')));
    const panes = new URLSearchParams(player.link(false)).get('panes') ?? '';
    return [player.permalink(true), panes, view, [...objects].sort()] }";

/// Defines `enter`, which types a value into a slider's field, `choose`, which selects an option,
/// and `outcomes`, which describes the drawn objects.
const HELPERS: &str = "void Object.assign(window, { \
    enter: value => Object.assign(inside('.params [type=text]'), { value }).dispatchEvent(new Event('change')), \
    choose: value => inside(`.params [value=${value}]`).click(), \
    outcomes: () => figure.figure.call('objects').map(it => it.label).join(' ') })";

/// Returns the same values as [`STATE`], for the picture that the command draws.
fn native_state(id: &str) -> Value {
    let mut figure = runs::open(id);
    image::run_to_end(&mut figure);
    let Link { moment, view, panes, .. } = figure.opened().clone();
    figure.seek(machine::Time::us(moment.expect("the start's moment")));
    let view = figure.entry().view_index(view.as_deref()).expect("a view");
    let ([width, height], mut scene) = (SIZE, Scene::default());
    figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
    let mut objects: Vec<_> = scene.hits.iter().map(|hit| hit.target.as_str()).collect();
    objects.retain(|target| !target.starts_with("sign:"));
    objects.sort_unstable();
    objects.dedup();
    json!([figure.permalink(true).to_string(), panes, view, objects])
}

fn show(reader: &Reader, body: &str) {
    show_in_column(reader, body);
    eval_on_figure(reader, HELPERS);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn an_id_has_the_same_run_moment_and_picture_in_the_page_the_element_and_natively() {
    let reader = Reader::without_motion("cap/");
    let state =
        |player: &str, area: &str| format!("await ({STATE})({player}, {area}, ...{SIZE:?})");
    for figure::Entry { id, examples, .. } in runs::selected() {
        let native = native_state(id);
        reader.open_page(&format!("{id}/"));
        reader.wait_for_step(&lessons::of(id).first_example().opening());
        let of_page = reader.ask_player(&state("player", "document.querySelector('.area')"));
        assert_eq!(of_page, native, "the page of {id}");
        show(&reader, &format!("<bivalent-figure src={id}></bivalent-figure>"));
        let moment = examples[0].at.as_us();
        wait_until_true(&reader, &format!("figure.figure.call('now') === {moment}"));
        wait_until_true(&reader, "!figure.figure.playing && !shown('.notice').length");
        let of_element = eval_on_figure(&reader, &state("figure.figure.player", "inside('.area')"));
        assert_eq!(of_element, native, "the element of {id}");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test"]
fn the_majority_writes_at_every_latency_unless_the_figure_keeps_its_times() {
    const WRITES: &str = "Consistency (CP), Majority: wrote 2";
    let reader = Reader::without_motion("cap/");
    reader.open_page("cap/?panes=summary&mode=cp");
    let runs_of_page = ["5ms", "120ms", "250ms", "500ms"].map(|latency| {
        reader.type_param("latency", latency);
        let shows_write = format!("player.objects().some(it => it.label.includes('{WRITES}'))");
        reader.wait_until(latency, || reader.ask_player(&shows_write) == true);
        (latency, reader.ask_player("player.link(false)"))
    });
    let open = |attributes: &str| {
        let element = format!("src='cap?panes=summary' params=mode,latency no-chart {attributes}");
        show(&reader, &format!("<bivalent-figure {element}></bivalent-figure>"));
        step(&reader, "choose('cp')", &format!("outcomes().includes('{WRITES}')"));
    };
    for kind in ["bare", ""] {
        open(kind);
        for (latency, run) in &runs_of_page {
            let is_shown = format!("figure.figure.plain === {run} && !figure.figure.working");
            step(&reader, &format!("enter('{latency}')"), &is_shown);
            wait_until_true(&reader, &format!("outcomes().includes('{WRITES}')"));
        }
        open(&format!("{kind} perform=false"));
        let script = json!(runs::open("cap").opened().ev);
        let keeps_times =
            format!("new URLSearchParams(figure.figure.plain).get('ev') === {script}");
        step(
            &reader,
            "enter('250ms')",
            &format!("/lat=250ms/.test(figure.link()) && {keeps_times}"),
        );
        wait_until_true(&reader, &format!("outcomes() && !outcomes().includes('{WRITES}')"));
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn reset_and_a_restoring_phrase_return_to_the_opened_run() {
    let reader = Reader::without_motion("cap/");
    let phrases =
        "<a id=slow href='fig:?lat=400ms'>Slow</a> <a id=fast href='fig:?lat=120ms'>Fast</a>";
    let opened = runs::open("cap?mode=cp&lat=120ms");
    let seconds = opened.opened().moment.expect("a moment") as f64 / 1e6;
    let is_opened = format!(
        "figure.link() === {} && seconds(figure) === {seconds} && !shown('.reset').length",
        json!(opened.short_link(false).to_string())
    );
    let slow = json!(runs::open("cap?mode=cp&lat=400ms").short_link(false).to_string());
    let is_slow = format!(
        "figure.link() === {slow} && told.findLast(it => it.type === 'change').detail.link === {slow}"
    );
    for kind in ["bare", "bare repeat", "no-chart"] {
        let element = format!("src='cap?mode=cp&lat=120ms' params=latency {kind}");
        show(&reader, &format!("{phrases}<bivalent-figure {element}></bivalent-figure>"));
        wait_until_true(&reader, &format!("{is_opened} && fast.ariaPressed === 'true'"));
        for back in ["fast.click()", "inside('.reset').click()", "enter('120ms')"] {
            step(&reader, "slow.click()", &format!("{is_slow} && slow.ariaPressed === 'true'"));
            step(&reader, back, &format!("{is_opened} && fast.ariaPressed === 'true'"));
        }
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_attributes_apply_to_the_resolved_start() {
    let reader = Reader::without_motion("cap/");
    let view = "(it => it.stage.tabs.idOf(it.stage.view))";
    let halves = "shown('bivalent-figure').map(it => it.figure).filter(Boolean)";
    let script = json!(runs::open("cap?lat=200ms").opened().ev);
    let is_pair = format!(
        "{halves}.length === 2 && /lat=400ms/.test({halves}[1].plain) \
         && {halves}.every(it => new URLSearchParams(it.plain).get('ev') === {script})"
    );
    let both_are_sketches = format!("{halves}.map({view}).join() === 'sketch,sketch'");
    for (attributes, condition) in [
        ("src=quorums bare", format!("{view}(figure.figure) === 'sketch'")),
        ("src=quorums?panes=summary bare", "figure.figure.stage.view === 0".to_owned()),
        ("src=quorums bare against=&w=1", both_are_sketches),
        ("src=cap?lat=200ms against=&lat=400ms", is_pair),
        ("src=cap moment=poster", "seconds(figure) === 1.42".to_owned()),
        ("src=cap moment=start", "figure.figure.notes && seconds(figure) === 0".to_owned()),
        (
            "src=cap params=latncy",
            "/Did you mean \"latency\".*latency .lat./i.test(shown('.notice')[0]?.innerText)"
                .to_owned(),
        ),
    ] {
        show(&reader, &format!("<bivalent-figure {attributes}></bivalent-figure>"));
        wait_until_true(&reader, &condition);
    }
    step(
        &reader,
        "figure.src = 'quorum'",
        "/nearest match is \"quorums\"/.test(event('error')?.detail.message)",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn with_autoplay_a_start_plays_from_its_beginning() {
    // The listener runs before the first frame, so a slow machine cannot miss the beginning.
    let listen = "document.querySelector('bivalent-figure').addEventListener('ready', \
                  ({ target }) => window.first = [target.figure.moment, target.figure.playing])";
    let page = format!(
        "<bivalent-figure src=cap autoplay></bivalent-figure><script nonce=test>{listen}</script>"
    );
    let browser = open_in_column(Screen::DESKTOP, &page);
    assert_eq!(eval_on_figure(&browser, "first"), json!([0, true]));
    wait_until_true(&browser, "seconds(figure) > 0");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_element_shows_the_sentence_of_its_page() {
    let reader = Reader::without_motion("cap/");
    for query in ["?mode=cp", "?mode=cp&lat=120ms"] {
        let mut figure = runs::open(&format!("cap{query}"));
        image::run_to_end(&mut figure);
        let sentence = &figure.conclusion(figure.end());
        reader.open_page(&format!("cap/{query}"));
        reader.wait_for_text(".caption .serif", sentence);
        let of_page =
            reader.run("return document.querySelector('.caption .serif').textContent", &[]);
        show(&reader, &format!("<bivalent-figure src='cap{query}'></bivalent-figure>"));
        wait_until_true(&reader, &format!("shown('.summary')[0]?.textContent === {of_page}"));
    }
}
