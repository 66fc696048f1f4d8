//! The labels of the state machine that an author can rename.
//!
//! The built-in wordings follow the settings and the room, so their texts here only describe them.

use figure::panes::Label;
use i18n::tr;

/// The names of the six boxes, then their notes, the six arrows, and the statuses of a lease.
pub const LABELS: &[Label] = &[
    Label { id: "granted", text: tr!(const "1. Granted (Generated)") },
    Label { id: "received", text: tr!(const "2. Received (Validated)") },
    Label { id: "expiring", text: tr!(const "4. Expiring") },
    Label { id: "active", text: tr!(const "3. Active") },
    Label { id: "expired", text: tr!(const "5. Expired") },
    Label { id: "revoked", text: tr!(const "Revoked") },
    Label { id: "granted-note", text: tr!(const "on its way to the holder") },
    Label { id: "received-note", text: tr!(const "not used yet") },
    Label { id: "expiring-note", text: tr!(const "renewal is overdue") },
    Label { id: "active-note", text: tr!(const "the holder may act") },
    Label { id: "expired-note", text: tr!(const "the holder must not act") },
    Label { id: "revoked-note", text: tr!(const "taken back early") },
    Label { id: "to-received", text: tr!(const "the lease arrives") },
    Label { id: "to-active", text: tr!(const "first use") },
    Label { id: "to-expiring", text: tr!(const "not renewed") },
    Label { id: "renewed", text: tr!(const "the lease is renewed") },
    Label { id: "to-expired", text: tr!(const "time is up") },
    Label { id: "to-revoked", text: tr!(const "the lease is recalled") },
    USED_LATE,
    REJECTED,
    RELIED_ON,
    ENDED,
    UNLIMITED,
];

/// The index of the first note in [`LABELS`], and that of the first arrow.
pub const NOTES: usize = 6;
pub const ARROWS: usize = 12;

pub const USED_LATE: Label = Label { id: "used-late", text: tr!(const "used too late") };
pub const REJECTED: Label = Label { id: "rejected", text: tr!(const "the storage rejected it") };
pub const RELIED_ON: Label = Label { id: "relied-on", text: tr!(const "still in use") };
pub const ENDED: Label = Label { id: "ended", text: tr!(const "the lease has ended") };
pub const UNLIMITED: Label = Label { id: "unlimited", text: tr!(const "has no time limit") };
