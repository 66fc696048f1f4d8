//! Runs the shell examples of the README and the manual. `docs/contributing.md` has the rules.

use crate::call::{folder, root};
use crate::manual::{between, pages, read, split};
use std::path::Path;
use std::process::{Command, Stdio};

/// Ends the script if `bivalent` refuses its input or crashes, even in the middle of a pipeline.
const PRELUDE: &str = r#"bivalent() {
    command bivalent "$@"
    status=$?
    [ $status -lt 3 ] || kill $$
    return $status
}"#;

/// One command of an `sh` block, with its continuation lines or its here-document.
struct Example {
    script: String,
    /// False in a block that is marked `sh no-run`.
    is_runnable: bool,
}

impl Example {
    /// Returns the first line without its comment.
    fn command(&self) -> &str {
        let line = self.script.lines().next().unwrap_or_default();
        line.split_once(" # ").map_or(line, |(command, _)| command).trim()
    }

    fn expected_status(&self) -> i32 {
        match self.script.rsplit_once("# exits with ") {
            None => 0,
            Some((_, "1")) => 1,
            Some((_, "2")) => 2,
            Some(_) => panic!("an example may only exit with 1 or 2: {}", self.script),
        }
    }
}

fn examples(markdown: &str) -> Vec<Example> {
    let mut examples = Vec::new();
    for block in split(markdown).1 {
        let is_runnable = match block.info {
            "sh" => true,
            "sh no-run" => false,
            "" | "bash" | "shell" | "console" => panic!("mark this block `sh`: {:?}", block.lines),
            _ => continue,
        };
        let mut lines = block.lines.into_iter();
        while let Some(first) = lines.find(|line| !line.is_empty() && !line.starts_with('#')) {
            let mut script = first.to_owned();
            let has_document = first.ends_with("<<'EOF'");
            while script.ends_with('\\') || (has_document && !script.ends_with("\nEOF")) {
                script = format!("{script}\n{}", lines.next().expect(first));
            }
            examples.push(Example { script, is_runnable });
        }
    }
    examples
}

fn documents() -> Vec<String> {
    ["README.md".to_owned()].into_iter().chain(pages()).collect()
}

/// Runs `sh` in `dir` with the built command on its path, and checks the exit status.
fn assert_status(page: &str, dir: &Path, args: &[&str], expected: i32) {
    let bin = Path::new(env!("CARGO_BIN_EXE_bivalent")).with_file_name("");
    let path = format!("{}:{}", bin.display(), std::env::var("PATH").unwrap_or_default());
    let mut sh = Command::new("sh");
    sh.args(args).current_dir(dir).env("PATH", path).stdin(Stdio::null());
    let output = sh.output().expect("sh starts");
    let (script, errors) = (args[args.len() - 1], String::from_utf8_lossy(&output.stderr));
    assert_eq!(output.status.code(), Some(expected), "{page}:\n{script}\n{errors}");
}

#[test]
#[ignore = "slow: cargo xtask test --full"]
fn shell_examples_exit_as_documented() {
    for page in documents() {
        let dir = folder("manual-examples");
        for example in examples(&read(&page)) {
            let command = example.command();
            if example.is_runnable && !command.starts_with("cargo ") {
                let script = format!("{PRELUDE}\n{}", example.script);
                assert_status(&page, &dir, &["-c", &script], example.expected_status());
                continue;
            }
            assert_status(&page, &dir, &["-n", "-c", &example.script], 0);
            if command.starts_with("bivalent ") {
                // The arguments before `--help` are still parsed.
                assert_status(&page, &dir, &["-c", &format!("{command} --help")], 0);
            }
        }
    }
}

/// Checks the commands in `sh` blocks and in inline code. Running them would build the project.
#[test]
fn cargo_examples_name_existing_tasks_and_paths() {
    for page in documents() {
        let markdown = read(&page);
        let (examples, prose) = (examples(&markdown), split(&markdown).0.join(" "));
        let inline = prose.split('`').skip(1).step_by(2);
        for command in examples.iter().map(Example::command).chain(inline) {
            let words = command.split_whitespace().skip_while(|word| word.contains('='));
            if let ["cargo", args @ ..] = &words.collect::<Vec<_>>()[..] {
                assert!(is_valid_cargo_call(args), "{page}: {command}");
            }
        }
    }
}

fn is_valid_cargo_call(args: &[&str]) -> bool {
    let exists = |path: String| root().join(path).exists();
    match args {
        [] | ["xtask"] | ["install", "--locked", "--git", "URL", "bivalent"] => true,
        ["xtask", task, args @ ..] => is_valid_task(task, args),
        ["install", "--locked", "--path", path] => exists(format!("{path}/src/main.rs")),
        ["run", "--example", name] => exists(format!("tests/examples/{name}.rs")),
        ["run", "--release", "-p", package, "--example", name]
        | ["run", "-p", package, "--example", name, "--", ..] => {
            let example = format!("{}/examples/{name}", package_folder(package));
            exists(format!("{example}.rs")) || exists(format!("{example}/main.rs"))
        }
        ["test", "-p", "bivalent", "--test", "all", args @ ..] => has_tests("crates/cli", args),
        ["test", "-p", package, "--test", "all", args @ ..] => {
            has_tests(&package_folder(package), args)
        }
        ["test", "--test", "all", args @ ..] => has_tests("tests", args),
        _ => false,
    }
}

/// Returns the folder of a library, as the workspace's manifest states it.
fn package_folder(package: &str) -> String {
    let start = format!("\n{package} = {{ path = \"");
    let folder = between(&read("Cargo.toml"), &start, "\"").concat();
    assert!(!folder.is_empty(), "the workspace has no library {package}");
    folder
}

/// Returns true if the filter in `args`, if there is one, starts with a module of tests.
fn has_tests(package: &str, args: &[&str]) -> bool {
    let filters = args.iter().take_while(|arg| **arg != "--");
    let mut modules = filters.filter_map(|filter| filter.split("::").next());
    modules.all(|module| root().join(format!("{package}/tests/all/{module}.rs")).exists())
}

/// Looks up a task, its flags and its steps in the source of `cargo xtask`.
fn is_valid_task(task: &str, args: &[&str]) -> bool {
    let (main, checks) = (read("crates/xtask/src/task.rs"), read("crates/xtask/src/checks.rs"));
    let (main, checks) = (main.to_lowercase(), checks.to_lowercase());
    let fields = between(&main, &format!("\n    {task} {{"), "}").concat();
    let is_task = !fields.is_empty() || main.contains(&format!("\n    {task},"));
    let is_flag =
        |flag: &str| flag == "help" || fields.contains(&format!(" {}: ", flag.replace('-', "_")));
    let only = args.windows(2).filter(|pair| pair[0] == "--only");
    let mut steps = only.flat_map(|pair| pair[1].split(','));
    is_task
        && args.iter().filter_map(|arg| arg.strip_prefix("--")).all(is_flag)
        && steps.all(|step| checks.contains(&format!("\n    {},", step.replace('-', ""))))
}

#[test]
fn wrong_cargo_examples_are_detected() {
    for wrong in ["xtask deploy", "xtask serve --into x", "xtask test --only lint", "test -p x"] {
        assert!(!is_valid_cargo_call(&wrong.split(' ').collect::<Vec<_>>()), "{wrong}");
    }
}
