//! The part of the `wasm-bindgen` command that Trunk and `cargo xtask` use.
//!
//! The official package also compiles a test runner with an HTTP server and a TLS client, which
//! takes most of its build time. This program calls the same library with the same defaults. Only
//! the option `--sort-functions MODULE`, which reorders a finished module, is its own.

mod function_order;
mod similarity;

use anyhow::{Context, Result, bail, ensure};
use std::fs;
use std::mem::ManuallyDrop;
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let mut bindgen = Bindgen::new();
    bindgen.web(true)?.typescript(true).omit_default_module_path(false);
    let mut out_dir = None;
    let mut args = std::env::args().skip(1);
    while let Some(arg) = args.next() {
        let (option, inline) = arg.split_once('=').map_or((&*arg, None), |(a, b)| (a, Some(b)));
        let mut value = || {
            let value = inline.map(str::to_owned).or_else(|| args.next());
            value.with_context(|| format!("{option} needs a value"))
        };
        match option {
            "--version" => {
                // `cargo xtask` installs this program again if the last word differs from its own.
                println!("wasm-bindgen {} revision-8", env!("CARGO_PKG_VERSION"));
                return Ok(());
            }
            "--target" => ensure!(value()? == "web", "only --target web is supported"),
            "--out-dir" => out_dir = Some(value()?),
            "--out-name" => _ = bindgen.out_name(&value()?),
            "--no-typescript" => _ = bindgen.typescript(false),
            "--remove-name-section" => _ = bindgen.remove_name_section(true),
            "--sort-functions" => {
                let module = value()?;
                return Ok(fs::write(&module, function_order::sorted(&fs::read(&module)?)?)?);
            }
            _ if arg.starts_with('-') => bail!("the option {option} is not supported"),
            _ => _ = bindgen.input_path(&arg),
        }
    }
    let out_dir = out_dir.context("--out-dir is missing")?;
    // Freeing a large module would only delay the exit.
    ManuallyDrop::new(bindgen.generate_output()?).emit(&out_dir)
}
