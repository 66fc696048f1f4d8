//! The scripts of the release workflow, run against a stub of GitHub's command `gh`.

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

#[test]
fn the_site_is_assembled_from_the_full_releases_in_version_order() {
    let prelude = "gh() { printf '%s\\n' v0.10.0-rc.1 v0.10.0 v0.2.1 v0.9.0; }";
    assert_eq!(run("gh release list", "> tags", prelude), "v0.2.1\nv0.9.0\nv0.10.0\n");
}
