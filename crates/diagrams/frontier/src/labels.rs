//! The labels that an author can rename, in the summaries of the quorum sizes and of the search.

use figure::panes::Label;
use i18n::tr;

pub const IMPOSSIBLE_ZONE: Label =
    Label { id: "impossible", text: tr!(const "Impossible if linearizable") };
/// The pictures state this rule with the time of that message.
pub const IMPOSSIBLE_RULE: Label =
    Label { id: "impossible-note", text: tr!(const "read + write < one message") };
pub const GAP: Label = Label { id: "gap", text: tr!(const "No design found") };
pub const FRONTIER: Label = Label { id: "frontier", text: tr!(const "Frontier") };
pub const TRIVIAL: Label = Label { id: "trivial", text: tr!(const "Trivial") };
pub const FASTER: Label = Label { id: "trivial-note", text: tr!(const "a faster design exists") };
pub const OWN_DESIGN: Label = Label { id: "design", text: tr!(const "Your design") };
pub const NO_ANSWER: Label = Label { id: "no-answer", text: tr!(const "A request got no answer") };
pub const AXIS_TITLES: [Label; 2] = [
    Label { id: "read-axis", text: tr!(const "Read (ms)") },
    Label { id: "write-axis", text: tr!(const "Write (ms)") },
];
/// The frontier's points, from the left. The inner three appear only if an author names one of them.
pub const POINTS: [Label; 5] = [
    Label { id: "read-one", text: tr!(const "read one, write all") },
    Label { id: "read-two", text: tr!(const "read two, write four") },
    Label { id: "read-three", text: tr!(const "read three, write three") },
    Label { id: "read-four", text: tr!(const "read four, write two") },
    Label { id: "read-all", text: tr!(const "read all, write one") },
];

pub const LABELS: &[Label] = [
    [IMPOSSIBLE_ZONE, IMPOSSIBLE_RULE, GAP, TRIVIAL, FASTER],
    [FRONTIER, OWN_DESIGN, NO_ANSWER, AXIS_TITLES[0], AXIS_TITLES[1]],
    POINTS,
]
.as_flattened();
