//! The messages about a text that is not an allowed value of a parameter.

use crate::text::quote;
use crate::{InvalidValue, Kind, Opt, Spec, nearest};
use i18n::{tr, translate};

impl Spec {
    /// Describes the error in `text`: `replicas: "200" is above the maximum`.
    #[must_use]
    pub fn describe_invalid(&self, text: &str, error: InvalidValue) -> String {
        let (label, text) = (translate(self.label), quote(text));
        match error {
            InvalidValue::TooSmall(_) => tr!("{label}: {text} is below the minimum"),
            InvalidValue::TooLarge(_) => tr!("{label}: {text} is above the maximum"),
            InvalidValue::TooPrecise(_) => tr!("{label}: {text} is too precise"),
            InvalidValue::Malformed => match self.kind {
                Kind::Count { .. } | Kind::Seed => tr!("{label}: {text} is not a whole number"),
                Kind::Duration => tr!("{label}: {text} is not a duration like 250us, 20ms or 1.5s"),
                Kind::Share => tr!("{label}: {text} is not a percentage like 2%"),
                Kind::Rate { .. } if self.factor => tr!("{label}: {text} is not a factor like 2x"),
                Kind::Rate { .. } => tr!("{label}: {text} is not a number like 0.5"),
                Kind::Switch => tr!("{label}: {text} is not on or off"),
                Kind::Choice(options) if self.takes_servers => tr!(
                    "{label}: {text} is neither one of {ids}, nor at most six servers like A.B.A",
                    ids = ids(options)
                ),
                Kind::Choice(options) => {
                    tr!("{label}: {text} is not one of {ids}", ids = ids(options))
                }
            },
        }
    }

    /// Describes the error in `typed`, and the `value` that is used instead or the nearest option.
    pub(crate) fn describe_correction(
        &self,
        typed: &str,
        error: InvalidValue,
        value: u64,
    ) -> String {
        let (label, text, value) = (translate(self.label), quote(typed), self.display(value));
        match error {
            InvalidValue::TooSmall(_) => {
                tr!("{label}: {text} is below the minimum; it was set to {value}.")
            }
            InvalidValue::TooLarge(_) => {
                tr!("{label}: {text} is above the maximum; it was set to {value}.")
            }
            InvalidValue::TooPrecise(_) => {
                tr!("{label}: {text} is too precise; it was rounded to {value}.")
            }
            InvalidValue::Malformed => match self.kind {
                Kind::Count { .. } | Kind::Seed => {
                    tr!("{label}: {text} is not a whole number; it stays {value}.")
                }
                Kind::Duration => tr!(
                    "{label}: {text} is not a duration like 250us, 20ms or 1.5s; it stays {value}."
                ),
                Kind::Share => {
                    tr!("{label}: {text} is not a percentage like 2%; it stays {value}.")
                }
                Kind::Rate { .. } if self.factor => {
                    tr!("{label}: {text} is not a factor like 2x; it stays {value}.")
                }
                Kind::Rate { .. } => {
                    tr!("{label}: {text} is not a number like 0.5; it stays {value}.")
                }
                Kind::Switch => tr!("{label}: {text} is not on or off; it stays {value}."),
                Kind::Choice(options) if self.takes_servers => tr!(
                    "{label}: {text} is neither one of {ids}, nor at most six servers like A.B.A; \
                     it stays {value}.",
                    ids = ids(options)
                ),
                Kind::Choice(options) => match nearest(typed, options.iter().map(|it| it.id)) {
                    Some(id) => tr!(
                        "{label}: {text} is not one of {ids}; did you mean {id}?",
                        ids = ids(options)
                    ),
                    None => tr!(
                        "{label}: {text} is not one of {ids}; it stays {value}.",
                        ids = ids(options)
                    ),
                },
            },
        }
    }
}

fn ids(options: &[Opt]) -> String {
    options.iter().map(|option| option.id).collect::<Vec<_>>().join(", ")
}
