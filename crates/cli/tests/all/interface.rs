//! The command keeps the interface of release 0.1.0. Additions pass; removals and changes fail.

#[path = "../../../../tests/src/interface.rs"]
mod record;

use crate::call::{bivalent, call};
use record::{missing_fields, recorded, strings};

#[test]
fn every_command_keeps_its_flags() {
    for (command, flags) in recorded()["flags"].as_object().expect("commands") {
        let help = bivalent(&format!("{command} --help"));
        assert_eq!(help.status, 0, "{command}");
        // An option's line starts with its flags, and two spaces end them.
        let lines = help.out.lines().map(str::trim_start).filter(|line| line.starts_with('-'));
        let heads = lines.filter_map(|line| line.split("  ").next());
        let offered: Vec<&str> = heads.flat_map(|head| head.split([' ', ',', '['])).collect();
        for flag in strings(flags) {
            assert!(offered.contains(&flag), "{command} has lost {flag}");
        }
    }
}

#[test]
fn every_call_keeps_its_status_fields_and_columns() {
    for recorded in recorded()["calls"].as_array().expect("calls") {
        let args = strings(&recorded["args"]);
        let called = call(&args, recorded["stdin"].as_str().unwrap_or_default().as_bytes());
        assert_eq!(called.status, recorded["status"], "{args:?}: {}", called.err);
        if recorded["json"].is_array() {
            assert_eq!(missing_fields(&recorded["json"], &called.out), [""; 0], "{args:?}");
        }
        if let Some(columns) = recorded["columns"].as_str() {
            // Programs may read columns by position, so new columns come after the recorded ones.
            let header = called.out.lines().next().unwrap_or_default();
            let first: Vec<&str> = header.split(',').take(columns.split(',').count()).collect();
            assert_eq!(first.join(","), columns, "{args:?}");
        }
    }
}
