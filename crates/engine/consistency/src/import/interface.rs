//! Names the options of a check in messages: as flags in the command, and as controls in the page.

use i18n::tr;

/// The program in which the user sets the options.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interface {
    /// The command `bivalent judge`.
    Command,
    /// The page `check/`.
    Page,
}

/// An option that a message may name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    /// The model.
    Model,
    /// The initial state.
    Init,
    /// The source of the order of events.
    Order,
    /// The field that holds the key.
    Key,
    /// The result of a refused operation.
    Refusal,
    /// The meaning of a read of nil.
    NilReads,
    /// The isolation level.
    Isolation,
}

impl Setting {
    /// Returns the flag of the command, and the label of the page's control.
    fn names(self) -> (&'static str, &'static str) {
        match self {
            Self::Model => ("--model", tr!("Model")),
            Self::Init => ("--init", tr!("Initial value")),
            Self::Order => ("--order", tr!("Order of events")),
            Self::Key => ("--key", tr!("Key field")),
            Self::Refusal => ("--refusal", tr!("Result of a refusal")),
            Self::NilReads => ("--nil-reads", tr!("Reads of nil")),
            Self::Isolation => ("--isolation", tr!("Isolation level")),
        }
    }
}

impl Interface {
    /// Names an option, such as `--init` or `“Initial value”`.
    #[must_use]
    pub fn name(self, setting: Setting) -> String {
        let (flag, control) = setting.names();
        match self {
            Self::Command => flag.to_owned(),
            Self::Page => tr!("control" => "“{control}”"),
        }
    }

    /// Names an option with a value, such as `--model set` or `“Model: set”`. The value of a flag is
    /// quoted for a shell.
    #[must_use]
    pub fn choice(self, setting: Setting, value: &str) -> String {
        let (flag, control) = setting.names();
        let is_plain = value.chars().all(|it| it.is_alphanumeric() || "-_.:".contains(it));
        match self {
            Self::Command if is_plain => format!("{flag} {value}"),
            Self::Command => format!("{flag} '{}'", value.replace('\'', r"'\''")),
            Self::Page => tr!("control" => "“{control}: {value}”"),
        }
    }

    pub(super) fn model(self, name: &str) -> String {
        self.choice(Setting::Model, name)
    }
}
