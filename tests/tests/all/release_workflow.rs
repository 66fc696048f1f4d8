//! The GitHub workflows. The release workflow's script runs against a stub of GitHub's command `gh`.
//! The tests of the site's assembly are in `crates/xtask/src/release/pages.rs`.

use std::fs;
use std::process::Command;

const WORKFLOW: &str = include_str!("../../../.github/workflows/release.yml");

/// Runs the lines of the workflow from `start` up to `end`, and returns their output.
fn run(start: &str, end: &str, prelude: &str) -> String {
    let (_, rest) = WORKFLOW.split_once(start).expect(start);
    let (script, _) = rest.split_once(end).expect(end);
    let script = format!("{prelude}\n{start}{script}");
    let output = Command::new("bash").args(["-eo", "pipefail", "-c", &script]).output();
    let output = output.expect("bash starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[test]
fn a_tag_with_a_suffix_becomes_a_pre_release() {
    for (tag, flag) in [("v0.3.0", "--prerelease=false"), ("v0.3.0-rc.1", "--prerelease=true")] {
        let prelude = format!("TAG={tag}; sha256sum() {{ :; }}; gh() {{ echo \"$@\"; }}");
        let arguments = run("sha256sum --check", "\n\n", &prelude);
        assert!(arguments.contains(flag), "{arguments}");
    }
}

/// Returns the file name and the text of each workflow.
fn workflows() -> Vec<(String, String)> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../.github/workflows");
    let read = |file: fs::DirEntry| {
        let text = fs::read_to_string(file.path()).expect("a workflow");
        (file.file_name().to_string_lossy().into_owned(), text)
    };
    let files = fs::read_dir(folder).expect(folder).map(|file| file.expect("a file"));
    let is_workflow =
        |file: &fs::DirEntry| file.path().extension().is_some_and(|it| it == "yml" || it == "yaml");
    files.filter(is_workflow).map(read).collect()
}

#[test]
fn every_job_has_a_time_limit() {
    for (name, text) in workflows() {
        let count = |key: &str| text.matches(&format!("\n    {key}:")).count();
        assert!(count("runs-on") > 0, "{name} has no job");
        assert_eq!(count("timeout-minutes"), count("runs-on"), "a job of {name} has no time limit");
    }
}

#[test]
fn only_main_is_deployed_and_only_after_the_tests() {
    let mut deploying = workflows();
    deploying.retain(|(_, text)| text.contains("uses: actions/deploy-pages"));
    let [(name, text)] = &deploying[..] else { panic!("exactly one workflow must deploy") };
    assert!(text.contains("  site:\n    if: github.ref == 'refs/heads/main'\n"));
    assert!(text.contains("  deploy:\n    needs: [test, site]\n"));
    assert!(text.contains("run: cargo xtask test --only deployment-tests\n"));
    assert!(
        text.contains("cargo xtask test --only pages\n      - uses: actions/upload-pages-artifact"),
        "no step may come between the site's tests and its upload"
    );
    assert!(text.contains("  workflow_dispatch:\n"));
    assert!(WORKFLOW.contains(&format!("gh workflow run {name} --ref main")));
}

#[test]
fn a_separate_job_checks_the_download_sizes_of_a_pull_request() {
    let ci = include_str!("../../../.github/workflows/ci.yml");
    assert!(ci.contains("\n  pull_request:\n"));
    let (_, rest) = ci.split_once("\n  size:\n").expect("the job `size`");
    let job: Vec<_> = rest.lines().take_while(|line| line.starts_with("    ")).collect();
    assert!(job.contains(&"    if: github.event_name == 'pull_request'"), "{job:?}");
    assert!(job.contains(&"      - run: cargo xtask size"), "{job:?}");
    // A job that `deploy` needs must not be skipped on main.
    assert!(!ci.lines().any(|line| line.starts_with("    needs:") && line.contains("size")));
}
