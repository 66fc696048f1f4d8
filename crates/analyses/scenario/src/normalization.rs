//! Unicode normalization. WebAssembly borrows it from its host, which saves 28 KB of tables, or
//! almost 3 % of the page `write/`.

/// Converts a text to the normalization form `NFC` or `NFD`.
pub type Normalizer = fn(text: &str, form: &str) -> String;

#[cfg(target_arch = "wasm32")]
static NORMALIZER: std::sync::OnceLock<Normalizer> = std::sync::OnceLock::new();

/// Sets the host's normalization. A WebAssembly module must do so before it reads a scenario.
#[cfg(target_arch = "wasm32")]
pub fn set_normalizer(normalizer: Normalizer) {
    NORMALIZER.get_or_init(|| normalizer);
}

#[cfg(target_arch = "wasm32")]
fn normalizer() -> Normalizer {
    *NORMALIZER.get().expect("the module has called `set_normalizer`")
}

#[cfg(not(target_arch = "wasm32"))]
fn normalizer() -> Normalizer {
    use unicode_normalization::UnicodeNormalization;
    |text, form| if form == "NFC" { text.nfc().collect() } else { text.nfd().collect() }
}

/// Replaces the characters of a text's decomposed form, and composes the result.
pub fn map_decomposed(text: &str, replace: impl Fn(char) -> char) -> String {
    let normalize = normalizer();
    let replaced: String = normalize(text, "NFD").chars().map(replace).collect();
    normalize(&replaced, "NFC")
}
