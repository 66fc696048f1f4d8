//! Starts a module whose figures perform scenarios. This file is not in the library, because every
//! module would then read all diagrams when it is linked.

use figure::Entry;

/// Registers the module's diagrams, and makes each figure follow the scenario in its link.
pub fn run(entries: Vec<&'static Entry>) {
    figure::linking::SCENARIOS.include();
    #[cfg(target_arch = "wasm32")]
    scenario::set_normalizer(|text, form| js_sys::JsString::from(text).normalize(form).into());
    scenario::perform_edited_links();
    bivalent_web::after_opening(|figure, link| figure.follow_scenario(link, scenario::performer));
    bivalent_web::run(entries);
}
