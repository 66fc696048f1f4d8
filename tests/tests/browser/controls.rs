//! Invalid values in the controls are replaced by the nearest valid value, with an explanation.

use crate::reader::Reader;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_typed_value_is_applied_or_clamped_or_rejected_with_a_reason() {
    let reader = Reader::on_desktop("cap/?t=2");
    let before = reader.run_hash();
    assert_eq!(reader.type_param("latency", "soon"), "20 ms");
    reader.wait_for_text(".error", "it stays 20 ms");
    assert_eq!(reader.run_hash(), before, "an invalid value changed the run");
    reader.assert_no_errors("with an error beside a control");

    // A value out of range is clamped, with a message.
    assert_eq!(reader.type_param("replicas", "999"), "101");
    reader.wait_for_text(".error", "it was set to 101");
    assert_eq!(reader.type_param("replicas", "5"), "5");

    // A valid value is applied, even in another unit, and the message disappears.
    assert_eq!(reader.type_param("latency", "0,05 s"), "50 ms");
    reader.wait_for("no message", "return !document.querySelector('.error:not([hidden])')");
    assert_ne!(reader.run_hash(), before);
    reader.wait_for_text(".caption", "finds no value in x, which is a stale read");

    reader.press_named("Reset all settings");
    assert_eq!(reader.run_hash(), before);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_advanced_controls_depend_on_the_selected_store() {
    let reader = Reader::on_desktop("cap/?t=1");
    reader.wait_for_text(".sections", "Hinted handoff");
    reader.assert_no_errors("with all controls open");
    reader.press_named("consistent (CP)");
    reader.wait_for_verdict("one leader per term");
    reader.wait_for_text(".sections", "Pre-vote");
    reader.wait_for(
        "no control of the other store",
        "return !document.querySelector('.sections').innerText.includes('Hinted handoff')",
    );
    // A different seed gives a different run.
    let before = reader.run_hash();
    reader.press_named("Choose a random seed");
    assert_ne!(reader.run_hash(), before);
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn more_settings_follow_the_run_and_keep_the_result_in_view() {
    let row = |id: &str| format!("[data-see=\"control:{id}\"]");
    let reader = Reader::without_motion("cap/");
    reader.open_run("cap/?part=none&for=2s&ev=pDE@1");
    reader.expand_sections();
    assert!(!reader.is_shown(&row("at")), "no partition is scheduled");
    reader.wait_for_text(&format!(".advanced {}", row("for")), "no effect");
    reader.wait_for_text(&row("part"), "adds another");

    let schedule = "const menu = document.querySelector(arguments[0] + ' select'); \
                    menu.value = 'minority'; menu.dispatchEvent(new Event('change'))";
    reader.run(schedule, &[row("part").into()]);
    for id in ["at", "for"] {
        assert!(reader.is_shown(&format!(".listed {}", row(id))), "{id}");
    }
    reader.wait_for(
        "link syntax as code",
        "return document.querySelector('[data-see=\"control:homes\"] code')?.textContent === 'A.B.A'",
    );
    reader.wait_for(
        "the result above the end of the list",
        "const [side, result] = ['.side', '.headline'].map(css => document.querySelector(css)); \
         side.scrollTop = side.scrollHeight; \
         return side.scrollTop > 500 && \
           result.getBoundingClientRect().top >= side.getBoundingClientRect().top - 1",
    );
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn the_picture_changes_before_a_dragged_slider_is_released() {
    let reader = Reader::on_desktop("cap/?t=2");
    let before = reader.picture_hash();
    // A slider sends `input` while it is dragged, and `change` only when it is released.
    let drag = "const range = document.querySelector('[data-see=\"control:loss\"] [type=range]'); \
                range.value = range.max; \
                range.dispatchEvent(new Event('input'))";
    reader.run(drag, &[]);
    reader.wait_for_picture_change(&before);
    reader.wait_for("the new link", "return location.search.includes('loss=50')");
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_slider_that_returns_to_its_position_restores_the_opening() {
    const CAPTION: &str = "document.querySelector('.caption p.serif').textContent";
    let reader = Reader::without_motion("cap/");
    for (id, control) in [("cap", "lat"), ("partitions", "to"), ("latency", "scale")] {
        reader.open_page(&format!("{id}/"));
        let start = format!(
            "const [range, field] = document.querySelectorAll('[data-see=\"control:{control}\"] input');
            window.state = () => field.value + {CAPTION};
            window.opening = {{ state: state(), position: range.value }};
            window.slideTo = position => {{ range.value = position; range.dispatchEvent(new Event('input')); }};
            slideTo(range.max);"
        );
        reader.run(&start, &[]);
        reader.wait_for("another run", "return state() !== opening.state");
        reader.run("slideTo(opening.position)", &[]);
        reader.wait_for(id, "return state() === opening.state");
    }
}

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn resetting_all_settings_restores_the_opened_example() {
    const STATE: &str = "return ['.caption p.serif', '.time'].map(css => document.querySelector(css).textContent).join()";
    let reader = Reader::without_motion("cap/");
    for id in ["cap", "evidence", "quorums"] {
        reader.open_page(&format!("{id}/"));
        reader.wait_for(
            "the example",
            "return !!document.querySelector('.examples [aria-current=true]')",
        );
        reader.wait_for_frames();
        let (run, state) = (reader.run_hash(), reader.run(STATE, &[]));
        assert!(!reader.is_shown(".controls .end"), "{id} has nothing to reset");
        let move_sliders = "for (const range of document.querySelectorAll('.side > .controls .row:not([hidden]) [type=range]')) { \
                              range.value = range.max; range.dispatchEvent(new Event('input')); \
                              await new Promise(requestAnimationFrame) }";
        reader.run_async(move_sliders, &[]);
        reader.press_named("Reset all settings");
        reader.wait_for(id, &format!("{STATE} === {state}"));
        assert_eq!(reader.run_hash(), run, "{id}");
        assert!(!reader.is_shown(".controls .end"), "{id} is reset");
    }
}
