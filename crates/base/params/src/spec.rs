//! The description of a parameter.
//!
//! A parameter is set by its *control*, such as a slider, or by a *link*, such as `cap?n=5`. A link
//! may allow more values than the control does.

mod checks;
mod nouns;

pub(crate) use checks::str_eq;
pub use checks::{check, check_options};

use crate::ServerList;
use i18n::translate;
use serde::Serialize;
use std::ops::RangeInclusive;

/// The largest value of any parameter, 2^53 - 1. JavaScript numbers are doubles, which cannot
/// represent every larger integer.
pub const LARGEST: u64 = (1 << 53) - 1;

/// The value `auto` of a parameter that [allows it](Spec::auto). The diagram then derives the
/// setting from other settings.
pub const AUTO: u64 = 0;

/// The description of one parameter.
///
/// Values are `u64` in the unit of the [`Kind`]. [`crate::params!`] generates specs. The methods
/// that return `Self` implement the options of that macro.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spec {
    /// The key in a link. It consists of `a-z`, `0-9` and `-`, and never changes.
    pub id: &'static str,
    /// The display name, which may change.
    pub label: &'static str,
    /// The help text and its source, taken from the field's doc comment.
    pub help: &'static str,
    /// The type of the values.
    pub kind: Kind,
    /// The message key of the unit of a count or a rate, with its singular if it has one.
    pub unit_key: &'static str,
    /// The default value.
    pub default: u64,
    /// The smallest value that the control offers.
    pub min: u64,
    /// The smallest value that a link or typed text may set. It is at most `min`.
    pub link_min: u64,
    /// The smallest value other than 0 of an interval that 0 turns off. It is 0 for other parameters.
    pub interval_min: u64,
    /// The largest value that the control offers.
    pub max: u64,
    /// The largest value that a link or typed text may set. It is at least `max`.
    pub link_max: u64,
    /// The increment of one key press on a linear control. Values between steps are also valid.
    pub step: u64,
    /// The mapping from the control's position to values.
    pub scale: Scale,
    /// The condition for showing the control: another parameter's id and its required value in link
    /// form. Alternative values are separated by `|`, as in `pbft|hotstuff`.
    pub when: Option<(&'static str, &'static str)>,
    /// Further conditions, each of which shows the control even if `when` is not met.
    pub or_when: &'static [(&'static str, &'static str)],
    /// A parameter and its value that hide the control even if another condition is met.
    pub unless: Option<(&'static str, &'static str)>,
    /// Conditions that together make the parameter *idle*: it cannot affect the run, like the start
    /// of a partition that is not scheduled. Unlike `when`, they only shorten a page's list of
    /// settings. An author can still show the control.
    pub idle: &'static [(&'static str, &'static str)],
    /// True if a page lists the parameter under "Advanced settings".
    pub advanced: bool,
    /// True if a page shows no control, unless its link has changed the value.
    pub unlisted: bool,
    /// A parameter, its value, and a default. If a link writes that value, this default replaces the
    /// [derived](crate::Parameters::derived_default) one.
    pub fixed_by: Option<(&'static str, &'static str, u64)>,
    /// The heading that the control appears under. Empty for the diagram's own parameters.
    pub group: &'static str,
    /// True if the struct that embeds the group hides this parameter. A hidden parameter has no
    /// link key and keeps its value.
    pub hidden: bool,
    /// True if the parameter injects a fault. Its smallest value or first option disables the
    /// fault.
    pub fault: bool,
    /// True if the parameter is a rate in percent that is displayed as a factor: 400 as "4×".
    pub factor: bool,
    /// True if a link may give a [`ServerList`] in place of an option of this choice.
    pub takes_servers: bool,
    /// True if the parameter also takes the value [`AUTO`], which lies below its range.
    pub takes_auto: bool,
    /// The options of a choice that its diagram's page offers, if it offers only some. A button sets
    /// its first value, and is also pressed for those after a `|`.
    pub buttons: &'static [&'static str],
}

/// The type and unit of a parameter's values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A number of things.
    Count {
        /// The counted noun, as a plural ("servers", "retries"). `spec/nouns.rs` lists its singular.
        unit: &'static str,
    },
    /// Microseconds. Written `250us`, `20ms`, `1.5s`, `2min`; a bare number is milliseconds.
    Duration,
    /// Parts per million. Written in percent: `0.5%`; a bare number is percent.
    Share,
    /// A rate in thousandths of its unit. Written `0.5`.
    Rate {
        /// The unit, such as "operations/s".
        unit: &'static str,
    },
    /// 0 or 1. Written `off` and `on`.
    Switch,
    /// An index into the options. Written as the option's id.
    Choice(&'static [Opt]),
    /// Any number up to [`LARGEST`].
    Seed,
}

/// One option of a choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub struct Opt {
    /// The value in a link, which never changes.
    pub id: &'static str,
    /// The display name.
    pub label: &'static str,
    /// The help text, taken from the variant's doc comment.
    #[serde(skip)]
    pub help: &'static str,
}

impl Opt {
    /// Returns the option with its label and help text in the reader's language.
    #[must_use]
    pub fn translated(&self) -> Self {
        Self { label: translate(self.label), help: translate(self.help), ..*self }
    }
}

/// The mapping from a control's position to values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Scale {
    /// Equal distances correspond to equal differences.
    Linear,
    /// Equal distances correspond to equal ratios.
    Log,
}

impl Spec {
    /// Creates a spec with the widest range of its kind. A count, duration or rate must then be
    /// given a narrower range.
    #[must_use]
    pub const fn new(id: &'static str, help: &'static str, kind: Kind, default: u64) -> Self {
        let (max, step) = match kind {
            Kind::Count { .. } => (u64::MAX, 1),
            Kind::Duration => (u64::MAX, ms(1)),
            Kind::Share => (percent(100), percent(1)),
            Kind::Rate { .. } => (u64::MAX, rate(1)),
            Kind::Switch => (1, 1),
            Kind::Choice(options) => (options.len() as u64 - 1, 1),
            Kind::Seed => (LARGEST, 1),
        };
        Self {
            id,
            label: id,
            help: help.trim_ascii(),
            kind,
            unit_key: match kind {
                Kind::Count { unit } => nouns::key_of(unit),
                Kind::Rate { unit } => unit,
                _ => "",
            },
            default,
            min: 0,
            link_min: 0,
            interval_min: 0,
            max,
            link_max: max,
            step,
            scale: Scale::Linear,
            when: None,
            or_when: &[],
            unless: None,
            idle: &[],
            advanced: false,
            unlisted: false,
            fixed_by: None,
            group: "",
            hidden: false,
            fault: false,
            factor: false,
            takes_servers: false,
            takes_auto: false,
            buttons: &[],
        }
    }

    /// Sets the control's range (`in 3..=9`). The range also applies to links unless `link` widens
    /// it.
    #[must_use]
    pub const fn range(mut self, range: RangeInclusive<u64>) -> Self {
        // The two differ only if `link` has already set a limit, which then stays.
        if self.link_max == self.max {
            self.link_max = *range.end();
        }
        if self.link_min == self.min {
            self.link_min = *range.start();
        }
        self.min = *range.start();
        self.max = *range.end();
        self
    }

    /// Sets the largest value that a link may set (`link 101`).
    #[must_use]
    pub const fn link(mut self, max: u64) -> Self {
        self.link_max = max;
        self
    }

    /// Sets the smallest value that a link may set (`link_from 1`). It must follow the range.
    #[must_use]
    pub const fn link_from(mut self, min: u64) -> Self {
        self.link_min = min;
        self
    }

    /// Sets the minimum of an interval that 0 turns off (`interval ms(10)`). The work of a run grows
    /// without bound as an interval approaches 0.
    #[must_use]
    pub const fn interval(mut self, min: u64) -> Self {
        self.interval_min = min;
        self
    }

    /// Sets the increment of one key press (`step 2`).
    #[must_use]
    pub const fn step(mut self, step: u64) -> Self {
        self.step = step;
        self
    }

    /// Makes the control logarithmic (`log`).
    #[must_use]
    pub const fn log(mut self) -> Self {
        self.scale = Scale::Log;
        self
    }

    /// Sets the display name (`label "read quorum"`). The macro's default is the field's name.
    #[must_use]
    pub const fn label(mut self, label: &'static str) -> Self {
        self.label = label;
        self
    }

    /// Shows the control only while another parameter has a given value (`when ("mode", "ap")`).
    #[must_use]
    pub const fn when(mut self, condition: (&'static str, &'static str)) -> Self {
        self.when = Some(condition);
        self
    }

    /// Adds alternatives to the condition `when` (`or_when &[("db", "kafka")]`).
    #[must_use]
    pub const fn or_when(mut self, conditions: &'static [(&'static str, &'static str)]) -> Self {
        self.or_when = conditions;
        self
    }

    /// Hides the control while another parameter has a given value (`unless ("start", "manual")`).
    #[must_use]
    pub const fn unless(mut self, condition: (&'static str, &'static str)) -> Self {
        self.unless = Some(condition);
        self
    }

    /// Returns true if the parameter has no `when` condition or one of its conditions is met, and
    /// `unless` is not met.
    /// `value_of` returns the value of another parameter in link form.
    #[must_use]
    pub fn applies(&self, value_of: impl Fn(&str) -> Option<String>) -> bool {
        let is_met = |condition: &(&str, &str)| is_met(*condition, &value_of);
        (self.when.is_none() || self.when.iter().chain(self.or_when).any(is_met))
            && !self.unless.iter().any(is_met)
    }

    /// Declares that the parameter cannot affect the run while all these conditions are met
    /// (`idle &[("part", "none")]`). A condition may also name a number's value 0.
    #[must_use]
    pub const fn idle(mut self, conditions: &'static [(&'static str, &'static str)]) -> Self {
        self.idle = conditions;
        self
    }

    /// Returns true if the parameter has `idle` conditions, and all of them are met.
    /// `value_of` returns the value of another parameter in link form.
    #[must_use]
    pub fn is_idle(&self, value_of: impl Fn(&str) -> Option<String>) -> bool {
        !self.idle.is_empty() && self.idle.iter().all(|condition| is_met(*condition, &value_of))
    }

    /// Returns true if the parameter [applies](Self::applies) and is not [idle](Self::is_idle).
    #[must_use]
    pub fn affects_run(&self, value_of: impl Fn(&str) -> Option<String>) -> bool {
        self.applies(&value_of) && !self.is_idle(&value_of)
    }

    /// Marks a parameter that serves authors, or whose effect is hard to find (`advanced`).
    #[must_use]
    pub const fn advanced(mut self) -> Self {
        self.advanced = true;
        self
    }

    /// Marks a parameter whose other values only select a worse model (`unlisted`). It stays in links
    /// and in the reference.
    #[must_use]
    pub const fn unlisted(mut self) -> Self {
        (self.unlisted, self.advanced) = (true, true);
        self
    }

    /// Sets the default for a link that writes a value of another parameter
    /// (`fixed_by ("sloppy", "on", 3)`).
    #[must_use]
    pub const fn fixed_by(mut self, rule: (&'static str, &'static str, u64)) -> Self {
        self.fixed_by = Some(rule);
        self
    }

    /// Sets the heading that the control appears under (`group "Network"`).
    #[must_use]
    pub const fn group(mut self, group: &'static str) -> Self {
        self.group = group;
        self
    }

    /// Hides a parameter of an embedded group (`hide`).
    #[must_use]
    pub const fn hide(mut self) -> Self {
        self.hidden = true;
        self
    }

    /// Marks the parameter as a fault, which its smallest value or first option disables (`fault`).
    #[must_use]
    pub const fn fault(mut self) -> Self {
        self.fault = true;
        self
    }

    /// Displays a rate in percent as a factor (`factor`). Links keep the percentage.
    #[must_use]
    pub const fn factor(mut self) -> Self {
        self.factor = true;
        self
    }

    /// Also allows the value `auto`, which is stored as [`AUTO`] (`auto`).
    #[must_use]
    pub const fn auto(mut self) -> Self {
        self.takes_auto = true;
        self
    }

    /// Limits a page's control to [some options](Self::buttons) (`buttons &["live|none", "safe"]`).
    #[must_use]
    pub const fn buttons(mut self, buttons: &'static [&'static str]) -> Self {
        self.buttons = buttons;
        self
    }

    /// Overrides the default of a parameter in an embedded group (`= VALUE`).
    #[must_use]
    pub const fn preset(mut self, default: u64) -> Self {
        self.default = default;
        self
    }

    /// Returns the spec with its label, help text and heading in the reader's language.
    #[must_use]
    pub fn translated(&self) -> Self {
        let [label, help, group] = [self.label, self.help, self.group].map(translate);
        Self { label, help, group, ..*self }
    }

    /// Returns the largest value that an author's slider range may have. A fault's own slider may be
    /// gentle, so its range can be as wide as a link's.
    #[must_use]
    pub const fn range_max(&self) -> u64 {
        if self.fault { self.link_max } else { self.max }
    }

    /// Returns the allowed value nearest to `value`.
    #[must_use]
    pub fn clamp(&self, value: u64) -> u64 {
        let is_named = self.servers(value).is_some() || self.is_auto(value);
        let min = if value == 0 { self.link_min } else { self.link_min.max(self.interval_min) };
        if is_named { value } else { value.max(min).min(self.link_max) }
    }

    /// Returns true if `value` stands for `auto`.
    #[must_use]
    pub fn is_auto(&self, value: u64) -> bool {
        self.takes_auto && value == AUTO
    }

    /// Returns the list of servers that `value` stands for, if any.
    #[must_use]
    pub fn servers(&self, value: u64) -> Option<ServerList> {
        ServerList::from_value(value).filter(|_| self.takes_servers)
    }
}

/// Returns true if the parameter that a condition names has one of the condition's values.
fn is_met((id, allowed): (&str, &str), value_of: &dyn Fn(&str) -> Option<String>) -> bool {
    value_of(id).is_some_and(|value| allowed.split('|').any(|option| option == value))
}

/// Returns the duration value for `count` microseconds.
#[must_use]
pub const fn us(count: u64) -> u64 {
    count
}

/// Returns the duration value for `count` milliseconds.
#[must_use]
pub const fn ms(count: u64) -> u64 {
    count.saturating_mul(1_000)
}

/// Returns the duration value for `count` seconds.
#[must_use]
pub const fn secs(count: u64) -> u64 {
    count.saturating_mul(1_000_000)
}

/// Returns the share value for `count` percent.
#[must_use]
pub const fn percent(count: u64) -> u64 {
    count.saturating_mul(10_000)
}

/// Returns the rate value for `count` whole units.
#[must_use]
pub const fn rate(count: u64) -> u64 {
    count.saturating_mul(1_000)
}
