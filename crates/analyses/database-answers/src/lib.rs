//! Answers questions about a database product from runs of its model.
//!
//! A [`Configuration`] is a product with one value for each setting. It runs the scenarios of the
//! product's family, and checks each client history for an *anomaly*, such as a stale read. Only a
//! run gives the answer "Yes". "No" also needs the vendor's promise, because a few runs prove nothing.
//!
//! The caller supplies the [`Catalogue`], so that a WebAssembly module contains no content.

mod anomaly;
mod answers;
mod approximation;
mod configuration;
mod doubts;
mod error;
mod evidence;
mod measurement;
mod names;
mod pasted;
mod remedy;
mod report;
mod risks;
mod runs;
mod sentence;
mod severity;
mod wording;

pub use anomaly::{Anomaly, client_history, find_anomaly};
pub use configuration::{Configuration, assignments};
pub use database_format::*;
pub use error::{Error, ErrorKind};
pub use measurement::cut_off_outcome;
pub use pasted::{INPUT_MAX, read_arguments, read_text, restore_doubts};
pub use report::*;
pub use wording::question_text;

/// The diagram that runs the models of all products.
const MODELS: scenario::Entries<'static> = &[&catalogue::pacelc::ENTRY];

/// Answers all questions about a product. The settings are pairs of the vendor's names and values.
///
/// # Errors
/// The product or a setting is unknown or refused, or a scenario gives no answer.
pub fn answer(
    catalogue: &Catalogue,
    product: &str,
    settings: &[(String, String)],
) -> Result<Report, Error> {
    Configuration::new(catalogue, product, settings)?.report()
}
