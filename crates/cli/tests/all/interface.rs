//! The command keeps the recorded interface. Additions pass; removals and changes fail.

#[path = "../../../../tests/src/interface.rs"]
mod record;

use crate::call::{bivalent, call, upgraded_story, with_version_1};
use record::{missing_fields, recorded, recorded_entries, strings};
use std::collections::BTreeMap;

/// Returns the help of each option of a command, by each of the option's flags.
fn options(command: &str) -> BTreeMap<String, String> {
    let help = bivalent(&format!("{command} --help"));
    assert_eq!(help.status, 0, "{command}");
    let lines: Vec<&str> = help.out.lines().map(str::trim_start).collect();
    let mut options = BTreeMap::new();
    for option in lines.chunk_by(|_, next| !next.starts_with('-') && !next.is_empty()) {
        // An option's line starts with its flags, and two spaces end them.
        let synopsis = option[0].split("  ").next().unwrap_or_default();
        let flags = synopsis.split([' ', ',', '[']).filter(|word| word.starts_with('-'));
        flags.for_each(|flag| _ = options.entry(flag.to_owned()).or_insert(option.join(" ")));
    }
    options
}

#[test]
fn every_command_keeps_its_flags_and_their_defaults() {
    for (command, flags) in recorded_entries("flags") {
        let current = options(command);
        for flag in strings(flags) {
            assert!(current.contains_key(flag), "{command} has lost {flag}");
        }
    }
    for (command, defaults) in recorded_entries("flag defaults") {
        let current = options(command);
        for (flag, default) in defaults.as_object().expect("flags") {
            let default = format!("[default: {}]", default.as_str().expect("a text"));
            assert!(current[flag].contains(&default), "{command} {flag} has lost {default}");
        }
    }
}

/// Applies an upgrade step to a recorded history: a set with a stale read needs a marked final read.
fn upgraded(input: &str) -> String {
    input.replace(":f :read, :value [1]}", ":f :read, :value [1], :final? true}")
}

#[test]
fn every_call_keeps_its_status_fields_and_columns() {
    for recorded in recorded("calls").as_array().expect("a list") {
        let mut args = strings(&recorded["args"]);
        let mut input = upgraded(recorded["stdin"].as_str().unwrap_or_default());
        let story;
        match args[..] {
            ["story", "check", "-", ..] => input = with_version_1(&input),
            ["story", "check", path, ..] => {
                story = upgraded_story(path, "interface-story");
                args[2] = &story;
            }
            _ => {}
        }
        let output = call(&args, input.as_bytes());
        assert_eq!(output.status, recorded["status"], "{args:?}: {}", output.err);
        if recorded["json"].is_array() {
            assert_eq!(missing_fields(&recorded["json"], &output.out), [""; 0], "{args:?}");
        }
        if let Some(text) = recorded["contains"].as_str() {
            assert!(output.out.contains(text), "{args:?} no longer prints {text}");
        }
        if let Some(columns) = recorded["columns"].as_str() {
            // Programs may read columns by position, so new columns come after the recorded ones.
            let header = output.out.lines().next().unwrap_or_default();
            let first: Vec<&str> = header.split(',').take(columns.split(',').count()).collect();
            assert_eq!(first.join(","), columns, "{args:?}");
        }
    }
}
