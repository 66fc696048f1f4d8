//! The help of every command has an example, and fits a terminal of 100 columns.

use crate::call::{bivalent, root};
use std::fs;

#[test]
fn help_fits_100_columns_and_has_no_raw_unicode_escape() {
    let overview = bivalent("--help").out;
    let rows = overview.lines().skip_while(|line| *line != "Commands:").skip(1);
    let commands = rows.map_while(|row| row.split_whitespace().next());
    let mut calls: Vec<String> = commands.map(|command| format!("help {command}")).collect();
    assert!(calls.len() > 10, "{overview}");
    calls.extend(["--help", "explore --list"].map(str::to_owned));
    for call in calls {
        let help = bivalent(&call);
        assert_eq!(help.status, 0, "{call}: {}", help.err);
        for line in help.out.lines() {
            assert!(line.chars().count() <= 100, "{call}: {line}");
            assert!(!line.contains("\\u{"), "{call}: {line}");
        }
    }
}

#[test]
fn every_command_has_help_with_an_example() {
    let overview = bivalent("--help");
    assert_eq!(overview.status, 0);
    for command in ["list", "run", "judge", "explore", "quorum", "render", "site", "docs"] {
        assert!(overview.out.contains(&format!("\n  {command} ")), "{}", overview.out);
        let help = bivalent(&format!("{command} --help"));
        assert_eq!((help.status, help.err.as_str()), (0, ""));
        assert!(help.out.contains(&format!("Usage: bivalent {command}")), "{}", help.out);
        assert!(help.out.contains("\nExample"), "{}", help.out);
        assert!(help.out.lines().all(|line| line.chars().count() <= 100), "{}", help.out);
        assert_eq!(bivalent(&format!("help {command}")).out, help.out);
    }
}

#[test]
fn no_generated_table_shows_a_raw_unicode_escape() {
    for page in ["docs/diagrams.md", "docs/model-checking.md"] {
        let text = fs::read_to_string(root().join(page)).expect(page);
        assert!(!text.contains("\\u{"), "{page}: an escape in a doc comment is not interpreted");
    }
}
