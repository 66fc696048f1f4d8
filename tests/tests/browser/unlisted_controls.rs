//! The controls that only select a worse model.

use crate::reader::Reader;

#[test]
#[ignore = "needs the built site and a browser: cargo xtask test --full"]
fn a_worse_model_has_a_control_only_if_the_link_selects_it() {
    let row = |id: &str| format!("[data-see=\"control:{id}\"]");
    let reader = Reader::without_motion("modes/?v=2&mode=ap");
    reader.expand_sections();
    assert!(reader.is_shown(&row("hold")));
    assert!(!reader.is_shown(&row("catch-up")) && !reader.is_shown(&row("local")));

    reader.open_run("modes/?v=1&mode=ap");
    reader.expand_sections();
    assert!(reader.is_shown(&row("catch-up")) && reader.is_shown(&row("local")));
}
