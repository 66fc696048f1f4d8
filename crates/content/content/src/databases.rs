//! Reads `content/databases/`: one file for each product, and the folder `scenarios`.

use database_format::{Catalogue, Product, Scenario};
use po_files::content;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::sync::LazyLock;

const PRODUCTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/databases.rs"));
const FAMILIES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/databases-scenarios.rs"));

/// The record of real servers, which every catalogue includes.
const RECORD: &str = include_str!("../../../../static/real-clusters.tsv");

static BUILT_IN: LazyLock<(Catalogue, Vec<String>)> = LazyLock::new(|| parse(PRODUCTS, FAMILIES));

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Family {
    scenarios: Vec<Scenario>,
}

/// Returns the built-in data, without any file that has [`problems`].
#[must_use]
pub fn catalogue() -> &'static Catalogue {
    &BUILT_IN.0
}

/// Returns the mistakes in the built-in files. The tests require that there are none.
#[must_use]
pub fn problems() -> &'static [String] {
    &BUILT_IN.1
}

/// Parses files, each given as its name without the extension and its text. Returns the contents of
/// the valid files, and a message for each other file.
pub fn parse<S: AsRef<str>>(products: &[(S, S)], families: &[(S, S)]) -> (Catalogue, Vec<String>) {
    let (mut catalogue, mut problems) = (Catalogue::default(), Vec::new());
    for (id, text) in products.iter().map(|(id, text)| (id.as_ref(), text.as_ref())) {
        let result = product(id, text).map(|product| catalogue.products.push(product));
        problems.extend(result.err().map(|error| format!("{id}.toml: {error}")));
    }
    for (id, text) in families.iter().map(|(id, text)| (id.as_ref(), text.as_ref())) {
        match read(text) {
            Ok(Family { scenarios }) => _ = catalogue.families.insert(id.to_owned(), scenarios),
            Err(error) => problems.push(format!("scenarios/{id}.toml: {error}")),
        }
    }
    match database_format::Record::parse(RECORD) {
        Ok(record) => catalogue.real = record,
        Err(error) => problems.push(format!("real-clusters.tsv: {error}")),
    }
    (catalogue, problems)
}

fn product(id: &str, text: &str) -> Result<Product, String> {
    let product = Product { id: id.to_owned(), ..read(text)? };
    let mistakes = product.mistakes();
    if mistakes.is_empty() { Ok(product) } else { Err(mistakes.join("; ")) }
}

fn read<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    content::parse(text).map_err(|error| error.to_string())
}
