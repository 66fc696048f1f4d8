//! Parameter declarations, and the encoding of their values in links.
//!
//! A parameter is declared once. Its control, link key, flag, reference entry and tests derive from
//! that declaration. This crate never depends on a diagram or a protocol. It never rejects a link:
//! it clamps or ignores an invalid value and returns a [`Warning`].
//!
//! A [`Spec`] describes one parameter. The macro [`params!`] declares a struct of parameters, which
//! other structs can embed as a group. [`WithTexts`] adds text parameters to such a struct, and a
//! [`Link`] carries the values. All numbers are integers, and none exceeds [`LARGEST`].
//!
//! The labels, headings, help texts and units of a declaration are message keys, although they are
//! written without `tr!`. [`Spec::translated`] and [`Spec::display`] translate them.

mod declaration;
mod derived;
mod group;
mod invalid;
mod link;
mod nearest;
mod parameters;
#[cfg(not(target_arch = "wasm32"))]
mod reference;
mod server_list;
mod spec;
mod text;
mod text_params;
mod values;
mod warning;

pub use derived::{fixed_default, is_key_of, value_in};
#[doc(hidden)]
pub use group::{index_of, visible_count, visible_positions, visible_specs, with_heading};
#[doc(hidden)]
pub use i18n::translate;
pub use link::{Detail, LENGTH, Link, PAIRS, ScenarioText, ShortHash, Version};
pub use nearest::nearest;
pub use parameters::Parameters;
#[cfg(not(target_arch = "wasm32"))]
pub use reference::reference;
pub use server_list::{ChoiceOrServers, ServerList};
pub use spec::{
    AUTO, Kind, LARGEST, Opt, Scale, Spec, check, check_options, ms, percent, rate, secs, us,
};
pub use text::{AUTO_TEXT, InvalidValue, parse_duration_us};
pub use text_params::{TextParams, TextSpec, WithTexts};
pub use values::{common_keys, find, from_pairs, nearest_key, to_pairs};
pub use warning::{Warning, WarningKind};
