//! Calls the command for a test.

use serde_json::Value;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// The exit status, standard output and standard error of one call.
pub struct Output {
    pub status: i32,
    pub out: String,
    pub err: String,
}

impl Output {
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.out).expect("one object")
    }
}

pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Calls the command in the project's folder.
pub fn call(args: &[&str], input: &[u8]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.args(args).current_dir(root());
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the command starts");
    // The write may fail, because a command that needs no input exits without reading it.
    let _ = child.stdin.take().expect("piped").write_all(input);
    let output = child.wait_with_output().expect("the command ends");
    Output {
        status: output.status.code().expect("an exit status"),
        out: String::from_utf8(output.stdout).expect("text"),
        err: String::from_utf8(output.stderr).expect("text"),
    }
}

/// Calls the command with the arguments in `line`, which are split at white space.
pub fn bivalent(line: &str) -> Output {
    call(&line.split_whitespace().collect::<Vec<_>>(), b"")
}

/// Creates an empty temporary folder. Each test needs its own `name`.
pub fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder");
    folder
}

/// Copies the folder of a recorded story file into the temporary folder `name`, and takes the
/// upgrade step for a story without `version`. Returns the path of the file's copy.
pub fn upgraded_story(path: &str, name: &str) -> String {
    let (original, copy) = (root().join(path), folder(name));
    for file in fs::read_dir(original.parent().expect("a folder")).expect(path) {
        let file = file.expect("a file");
        fs::copy(file.path(), copy.join(file.file_name())).expect("a copy");
    }
    let copy = copy.join(original.file_name().expect("a name"));
    fs::write(&copy, with_version_1(&fs::read_to_string(original).expect(path))).expect("a file");
    copy.display().to_string()
}

/// Adds `version = 1` to a story file without a version. It shares the line of a first comment, so
/// that the other lines keep their numbers.
pub fn with_version_1(text: &str) -> String {
    if text.lines().any(|line| line.starts_with("version =")) {
        return text.to_owned();
    }
    let separator = if text.starts_with('#') { " " } else { "\n" };
    format!("version = 1{separator}{text}")
}
