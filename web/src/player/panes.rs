//! The player's methods for the panes of the main picture.

use super::{Player, parse_targets};
use crate::js::{to_js, to_js_or_undefined};
use figure::Frame;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
impl Player {
    /// Returns the panes among which an author can choose.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.PaneChoice[]")]
    pub fn pane_choices(&self) -> JsValue {
        to_js(&self.figure.pane_choices())
    }

    /// Returns the warnings for the author of the labels, about this frame and about a phone.
    pub fn label_warnings(&mut self) -> Vec<String> {
        self.figure.label_warnings(self.frame).into_iter().map(|it| it.message).collect()
    }

    /// Chooses the panes, from a value of the link key `panes`. Returns the problem with it, if any.
    #[wasm_bindgen(unchecked_return_type = "wire.Issue | undefined")]
    pub fn set_panes(&mut self, ids: &str) -> JsValue {
        to_js_or_undefined(self.figure.set_panes(ids).err().as_ref())
    }

    /// Decides whether the panes that do not fit get tabs. By default, the picture is scaled down.
    pub fn set_pane_tabs(&mut self, has_tabs: bool) {
        self.figure.set_pane_tabs(has_tabs);
    }

    /// Decides whether the panes outside the default picture get tabs, as on a page.
    pub fn offer_other_panes(&mut self, offers_others: bool) {
        self.figure.offer_other_panes(offers_others);
    }

    /// Returns the smallest height at which the present view shows all its panes, if it has panes.
    #[must_use]
    pub fn stacked_height(&self, width: f32) -> Option<f32> {
        self.figure.stacked_height(self.frame.view, width)
    }

    /// Returns the tabs of the main picture, whichever view is open. A single tab is left out.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.PaneTab[]")]
    pub fn pane_tabs(&self) -> JsValue {
        to_js(&self.figure.pane_tabs(Frame { view: figure::MAIN_VIEW, ..self.frame }))
    }

    /// Opens the tab that has the pane with this id.
    pub fn open_pane(&mut self, id: &str) {
        self.figure.open_pane(id);
    }

    /// Opens the tab of the picture that draws most of the targets.
    pub fn open_pane_with(&mut self, targets: Vec<String>) {
        self.figure.open_pane_with(&parse_targets(targets), self.frame);
    }
}
