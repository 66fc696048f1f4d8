//! Each history in static/histories/ gets the verdict that static/README.md states, under the model
//! that the page selects for it.

use crate::call::root;
use std::fs;
use std::process::Command;

/// Returns the rows of the README's table: the file, the model, and true if the history is valid.
fn documented_examples() -> Vec<(String, String, bool)> {
    let readme = fs::read_to_string(root().join("static/README.md")).expect("a README");
    let (_, table) = readme.split_once("The examples:").expect("a table of examples");
    let rows = table.lines().filter(|line| line.starts_with("| `"));
    rows.map(|row| {
        let cells = row.split('|').map(str::trim).collect::<Vec<_>>();
        (cells[1].trim_matches('`').to_owned(), cells[2].to_owned(), cells[3] == "yes")
    })
    .collect()
}

#[test]
fn every_example_gets_its_documented_verdict() {
    for (file, model, holds) in documented_examples() {
        let path = root().join("static/histories").join(&file);
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        let output = command.arg("judge").arg(path).args(["--model", &model]).output();
        let output = output.expect("the command runs");
        let errors = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(i32::from(!holds)), "{file}: {errors}");
    }
}

#[test]
fn the_page_offers_every_example_under_its_model() {
    let file = "crates/site/src/pages/check.rs";
    let page = fs::read_to_string(root().join(file)).expect("the page's source");
    for (example, model, _) in documented_examples() {
        let offered = format!("(\"{example}\", \"{model}\", ");
        assert!(page.contains(&offered), "{file} does not offer {example} as {model}");
    }
    let files = fs::read_dir(root().join("static/histories")).expect("a folder").flatten();
    let files = files.filter(|file| !file.file_name().to_string_lossy().starts_with('.')).count();
    assert_eq!(
        documented_examples().len(),
        files,
        "static/README.md lists each file in static/histories/"
    );
}
