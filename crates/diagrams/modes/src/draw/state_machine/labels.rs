//! The labels of the state machine that an author can rename.
//!
//! The built-in promises and triggers follow the settings, so their texts here only describe them.

use crate::params::Policy;
use crate::periods::{DEGRADED, NORMAL, RECOVERY};
use figure::panes::Label;
use i18n::tr;

const NORMAL_LABEL: Label = Label { id: "normal", text: tr!(const "Normal (Target)") };
pub const CP_LABEL: Label = Label { id: "degraded-cp", text: tr!(const "Degraded (CP)") };
pub const AP_LABEL: Label = Label { id: "degraded-ap", text: tr!(const "Degraded (AP)") };
const RECOVERY_LABEL: Label = Label { id: "recovery", text: tr!(const "Recovery") };
const FLOOR_LABEL: Label = Label { id: "floor", text: tr!(const "Floor (whole system)") };

const NORMAL_NOTE: Label = Label { id: "normal-note", text: tr!(const "answers with a majority") };
const CP_NOTE: Label = Label { id: "degraded-cp-note", text: tr!(const "refuses requests") };
const AP_NOTE: Label = Label { id: "degraded-ap-note", text: tr!(const "answers, maybe stale") };
const RECOVERY_NOTE: Label = Label { id: "recovery-note", text: tr!(const "catches up") };
const FLOOR_NOTE: Label =
    Label { id: "floor-note", text: tr!(const "with CP, safe but unavailable") };

pub const TO_DEGRADED: Label = Label { id: "to-degraded", text: tr!(const "timeout") };
pub const FROM_DEGRADED: Label = Label { id: "from-degraded", text: tr!(const "hears a majority") };
pub const RELAPSE: Label = Label { id: "back-to-degraded", text: tr!(const "loses the majority") };
pub const TO_NORMAL: Label = Label { id: "to-normal", text: tr!(const "caught up") };
pub const TO_FLOOR: Label = Label { id: "to-floor", text: tr!(const "no side has a majority") };
pub const FROM_FLOOR: Label = Label { id: "from-floor", text: tr!(const "a majority recovers") };
pub const CHOICE: Label = Label { id: "to-degraded-note", text: tr!(const "CP or AP by design") };
pub const HEALS: Label = Label { id: "from-degraded-note", text: tr!(const "(partition heals)") };

/// All labels.
pub const LABELS: &[Label] = &[
    NORMAL_LABEL,
    CP_LABEL,
    AP_LABEL,
    RECOVERY_LABEL,
    FLOOR_LABEL,
    NORMAL_NOTE,
    CP_NOTE,
    AP_NOTE,
    RECOVERY_NOTE,
    FLOOR_NOTE,
    TO_DEGRADED,
    CHOICE,
    FROM_DEGRADED,
    HEALS,
    RELAPSE,
    TO_NORMAL,
    TO_FLOOR,
    FROM_FLOOR,
];

/// Returns the labels of a state's name and of its promise.
pub fn of_state(mode: usize, policy: Policy) -> [Label; 2] {
    match (mode, policy) {
        (NORMAL, _) => [NORMAL_LABEL, NORMAL_NOTE],
        (DEGRADED, Policy::Cp) => [CP_LABEL, CP_NOTE],
        (DEGRADED, Policy::Ap) => [AP_LABEL, AP_NOTE],
        (RECOVERY, _) => [RECOVERY_LABEL, RECOVERY_NOTE],
        _ => [FLOOR_LABEL, FLOOR_NOTE],
    }
}
