//! Calls the command for a test.

use serde_json::Value;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// What a call of the command came to.
pub struct Called {
    pub status: i32,
    pub out: String,
    pub err: String,
}

impl Called {
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.out).expect("one object")
    }
}

pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Calls the command in the project's folder.
pub fn call(words: &[&str], input: &[u8]) -> Called {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.args(words).current_dir(root());
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the command starts");
    // A command that needs no input closes it unread.
    let _ = child.stdin.take().expect("piped").write_all(input);
    let output = child.wait_with_output().expect("the command ends");
    Called {
        status: output.status.code().expect("an exit status"),
        out: String::from_utf8(output.stdout).expect("text"),
        err: String::from_utf8(output.stderr).expect("text"),
    }
}

/// Calls the command with words as in a shell without quotes.
pub fn bivalent(line: &str) -> Called {
    call(&line.split_whitespace().collect::<Vec<_>>(), b"")
}

/// A folder of this test's own, empty.
pub fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder");
    folder
}
