//! The player's methods for the experiment behind "Why?".

use super::Player;
use crate::js::to_js;
use figure::FaultTest;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
impl Player {
    /// Starts to test which faults cause the result at the playhead. Returns false if there is
    /// nothing to test.
    pub fn start_fault_test(&mut self) -> bool {
        self.fault_test = self.figure.fault_test();
        self.fault_test.is_some()
    }

    /// Does one short slice of the fault test. Returns true while work remains.
    pub fn work_on_fault_test(&mut self) -> bool {
        self.fault_test.as_mut().is_some_and(FaultTest::work)
    }

    /// Returns the results of the finished fault test.
    #[must_use]
    #[wasm_bindgen(unchecked_return_type = "wire.FaultReport")]
    pub fn fault_report(&self) -> JsValue {
        to_js(&self.fault_test.as_ref().map_or_default(FaultTest::report))
    }
}
