//! The catalogues of a WebAssembly module. Figures in several languages can share one module,
//! because the scripts select a figure's catalogue before each call.

use i18n::Catalogue;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

thread_local! {
    static CATALOGUES: RefCell<Vec<&'static Catalogue>> = const { RefCell::new(Vec::new()) };
}

/// Reads the records of a catalogue, and returns its number, which is at least 1.
#[must_use]
#[wasm_bindgen]
pub fn load_catalogue(records: String) -> usize {
    CATALOGUES.with_borrow_mut(|catalogues| {
        catalogues.push(Catalogue::load(records));
        catalogues.len()
    })
}

/// Translates all later texts with the catalogue of this number. The number 0 selects English.
#[wasm_bindgen]
pub fn select_catalogue(number: usize) {
    let index = number.wrapping_sub(1);
    i18n::set_catalogue(CATALOGUES.with_borrow(|catalogues| catalogues.get(index).copied()));
}
