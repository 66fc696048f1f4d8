//! The labels of the triangle that an author can rename. Each outcome has its own.

use figure::panes::Label;
use i18n::tr;

const fn label(id: &'static str, text: &'static str) -> Label {
    Label { id, text }
}

/// The top, left and right corners. Each has its name and its meaning, the name of the edge that gives
/// it up, and the four voters' rule on that edge.
pub const CORNER_TEXTS: [[Label; 4]; 3] = [
    [
        label("safety", tr!(const "Safety")),
        label("safety-note", tr!(const "one proposal wins")),
        label("no-safety", tr!(const "Give up safety")),
        label("no-safety-note", tr!(const "decide at once")),
    ],
    [
        label("liveness", tr!(const "Liveness")),
        label("liveness-note", tr!(const "everyone decides")),
        label("no-liveness", tr!(const "Give up liveness")),
        label("no-liveness-note", tr!(const "decide if 3 agree")),
    ],
    [
        label("asynchrony", tr!(const "Asynchrony")),
        label("asynchrony-note", tr!(const "no delay limit")),
        label("no-asynchrony", tr!(const "Assume a delay limit")),
        label("no-asynchrony-note", tr!(const "wait for late votes")),
    ],
];
pub const MIDDLE: Label = label("impossible", tr!(const "all three: impossible"));
pub const CONDITIONS: Label =
    label("impossible-note", tr!(const "if deterministic and crash-tolerant"));
pub const LUCKY: Label = label("not-guaranteed", tr!(const "all three: not guaranteed"));
pub const COINS: Label = label("coins", tr!(const "Toss coins"));
pub const NO_CRASH: Label = label("no-crash", tr!(const "Assume no crash"));
pub const POSSIBLE: Label = label("possible", tr!(const "all three: possible"));
pub const VOID: Label = label("no-guarantee", tr!(const "No guarantee with these faults"));
pub const LATE_VOTE: Label = label("late", tr!(const "late"));
pub const ONE_CRASH: Label = label("one-crash", tr!(const "With one crash"));

pub const TWO_VALUES: Label = label("two-values", tr!(const "two values win"));
pub const INVALID: Label = label("not-valid", tr!(const "not valid"));
pub const DECIDED: Label = label("decided", tr!(const "all decide"));
pub const REST_DECIDED: Label = label("rest-decided", tr!(const "the rest decide"));
pub const ENDLESS: Label = label("never-decides", tr!(const "never decides"));
pub const STALLED: Label = label("stalled", tr!(const "stalled"));
pub const UNDECIDED: Label = label("undecided", tr!(const "undecided"));

pub const LABELS: &[Label] = [
    CORNER_TEXTS[0],
    CORNER_TEXTS[1],
    CORNER_TEXTS[2],
    [MIDDLE, CONDITIONS, LUCKY, LATE_VOTE],
    [COINS, NO_CRASH, POSSIBLE, VOID],
    [TWO_VALUES, INVALID, DECIDED, REST_DECIDED],
    [ENDLESS, STALLED, UNDECIDED, ONE_CRASH],
]
.as_flattened();
