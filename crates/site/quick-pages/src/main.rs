//! Writes the site's pages without their images, or only the diagrams' posters, for the first stages
//! of `cargo xtask serve`.
//!
//! This is a WebAssembly program, so that it shares the compiled diagrams with the draft's module.
//! Its *host*, `web/tools/quick-pages.mjs`, runs it in Node.js once for each language. It has plain
//! imports, because wasm-bindgen would take seconds to process so large a program.

#[cfg(any(target_arch = "wasm32", clippy))]
mod host;

#[cfg(any(target_arch = "wasm32", clippy))]
fn main() {
    std::panic::set_hook(Box::new(|panic| host::exit(&panic.to_string())));
    figure::linking::SCENARIOS.include();
    figure::linking::EXPORTS.include();
    #[cfg(target_arch = "wasm32")]
    scenario::set_normalizer(|text, form| {
        use unicode_normalization::UnicodeNormalization;
        if form == "NFC" { text.nfc().collect() } else { text.nfd().collect() }
    });
    let build =
        if host::wants_posters() { site::build_quick_posters } else { site::build_quick_pages };
    if let Err(error) = build(&host::HostFolder, host::language()) {
        host::exit(&format!("{error:#}"));
    }
}

#[cfg(not(any(target_arch = "wasm32", clippy)))]
fn main() -> anyhow::Result<()> {
    anyhow::bail!("this program runs only as WebAssembly: use `bivalent site`")
}
