//! reveal.js, which scales its slides and has its own keys.

use crate::project::{Project, snippet};
use crate::reader::Reader;
use suite::browser::key;

/// The current slide, and whether the overview or the black screen is shown.
const STATE: &str = "JSON.stringify(Reveal.getState())";

#[test]
#[ignore = "needs the hosts: cargo xtask test --hosts"]
fn a_story_fits_its_slide_and_is_printed() {
    let project = Project::new("reveal", "reveal");
    project.copy(&xtask::hosts::node_modules().join("reveal.js/dist"), "reveal");
    project.run(&snippet("reveal.js", "sh"));
    project.replace("index.html", "<!-- slide -->", &snippet("reveal.js", "html"));
    let served = project.serve(".");
    let reader = Reader::open(&served.url);
    let slide = "document.querySelector('.slides').getBoundingClientRect()";
    let fits = format!("box => box.top >= {slide}.top && box.bottom <= {slide}.bottom + 1");
    let parts = "[figure, shown('button.play')[0], shown('.caption')[0]]";
    let on_slide = format!("{parts}.map(el => el.getBoundingClientRect()).every({fits})");
    reader.wait_for("Play and the guide on the slide", &on_slide);
    let canvas = "shown('canvas')[0]";
    reader.wait_for(
        "a sharp picture",
        &format!("{canvas}.width + 1 >= {canvas}.getBoundingClientRect().width"),
    );
    reader.step_through_story();
    reader.wait_for("Play and the guide still on the slide", &on_slide);
    reader.assert_figure_captures_keys(STATE);
    reader.switch_to_dark_theme(&["#theme"]);
    reader.assert_host_handles_key(key::RIGHT, STATE);

    reader.browser.open(&format!("{}?print-pdf", served.url));
    let picture = "document.querySelector('.pdf-page #fig-raft .printed img[alt]')";
    let printed = format!("{picture}.checkVisibility() && {picture}.naturalWidth > 0");
    reader.wait_for(
        "the picture instead of the figure",
        &format!("{printed} && !figure.checkVisibility()"),
    );
}
