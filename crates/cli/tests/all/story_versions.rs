//! The key `version` of a story file decides what the file's links mean.

use crate::call::{Output, call, folder, root};
use catalogue::ENTRIES;
use content::story::{self, Story};
use figure::Figure;
use machine::Time;
use params::Link;
use std::path::Path;
use std::process::Command;
use std::{env, fs};

const STORY: &str = r#"[[examples]]
title = "A consistent store"
link = "cap?mode=cp"
caption = "The opening moment."
steps = [
  { at = "0s", caption = "The start." },
  { link = "cap?view=lanes&t=1", caption = "Another run." },
  { at = "0.5s", view = "cluster", caption = "Its own moment and view." },
]
"#;

fn with_version(version: &str) -> String {
    format!("version = {version}\n{STORY}")
}

fn resolved(file: &str) -> Story {
    let mut story = story::parse(file).expect("a story").remove(0);
    story.resolve(ENTRIES);
    story
}

fn open(link: &str) -> Figure {
    lab::open::link(link).expect(link).0
}

/// Returns the run, the moment and the view of each step.
fn steps(file: &str) -> Vec<(Link, Time, Option<String>)> {
    let steps = resolved(file).steps.into_iter();
    steps.map(|step| (open(&step.link).link(false), step.at, step.view)).collect()
}

fn step(link: &str, at: Time, view: Option<&str>) -> (Link, Time, Option<String>) {
    (open(link).link(false), at, view.map(str::to_owned))
}

#[test]
fn a_file_without_a_version_has_the_links_of_version_1_and_inherits_nothing() {
    let expected = [
        step("cap?v=1&mode=cp", Time::ZERO, None),
        step("cap?v=1&mode=cp", Time::ZERO, None),
        step("cap?v=1", Time::ZERO, None),
        step("cap?v=1", Time::ms(500), Some("cluster")),
    ];
    assert_eq!(steps(STORY), expected);
    assert_eq!(steps(&with_version("1")), expected);
}

#[test]
fn in_version_2_a_link_changes_the_start_and_gives_its_moment_and_its_view() {
    let moment = open("cap?mode=cp").opened().moment.map(Time::us).expect("the start's moment");
    assert!(moment > Time::ZERO);
    let expected = [
        step("cap?mode=cp", moment, None),
        step("cap?mode=cp", Time::ZERO, None),
        step("cap", Time::s(1), Some("lanes")),
        step("cap", Time::ms(500), Some("cluster")),
    ];
    assert_eq!(steps(&with_version("2")), expected);
    assert_ne!(expected[0].0, steps(STORY)[0].0);
    let without_opening = with_version("2").replace("caption = \"The opening moment.\"\n", "");
    assert_eq!(steps(&without_opening), expected[1..]);
}

#[test]
fn embed_code_has_permalinks_of_the_same_runs() {
    for (file, runs) in [
        (with_version("1"), ["cap?v=1&mode=cp", "cap?v=1"]),
        (with_version("2"), ["cap?mode=cp", "cap"]),
    ] {
        let Output { status, out, err } = call(&["story", "embed", "-"], file.as_bytes());
        assert_eq!((status, &*err), (0, ""));
        let links = out.split("src=\"cap").skip(1).filter_map(|rest| rest.split('"').next());
        let links: Vec<_> = links.map(|it| format!("cap{}", it.replace("&amp;", "&"))).collect();
        assert!(links.iter().all(|link| Link::is_versioned(link)), "{links:?}");
        let found: Vec<_> = links.iter().map(|link| open(link).link(false)).collect();
        assert_eq!(found, runs.map(|link| open(link).link(false)));
    }
}

/// In the attribute `params`, `loss` names the slider "Message loss", which has another key here.
#[test]
fn a_control_keeps_its_slider_where_a_slider_name_hides_its_key() {
    for (version, diagram, params) in [
        ("", "partitions", "link-loss,crashes"),
        ("version = 2", "partitions", "link-loss,crashes"),
        ("", "flp-triangle", "loss,crashes"),
    ] {
        let file = format!(
            "{version}\n[[examples]]\ntitle = 'Loss'\nlink = '{diagram}'\ncaption = 'One.'\n\
             controls = ['loss', 'crashes']"
        );
        let Output { status, out, err } = call(&["story", "embed", "-"], file.as_bytes());
        assert!(status == 0 && out.contains(&format!(" params=\"{params}\"")), "{out}{err}");
        assert!(resolved(&file).link_json().contains(r#""controls":"loss,crashes""#));
    }
}

#[test]
fn a_version_that_cannot_be_read_is_refused_with_its_line() {
    for (file, message) in [
        (with_version("3\nfuture = true"), "1: this file has version 3, and needs a newer release"),
        (with_version("\"2\""), "1: version takes the number 1 or 2"),
        (with_version("0"), "1: version takes the number 1 or 2"),
        (STORY.replace("title", "version = 2\ntitle"), "2: version belongs to the whole file"),
        (with_version("2").replace("mode=cp", "v=3"), "2: link: The link has version 3"),
        (with_version("2").replace("mode=cp", "mdoe=cp"), "2: link: "),
    ] {
        let Output { status, out, err } = call(&["story", "embed", "-"], file.as_bytes());
        assert!(status == 3 && out.is_empty(), "{file}: {err}");
        assert!(err.contains(&format!("standard input:{message}")), "{err}");
    }
}

fn one_step(link: &str, at: &str) -> String {
    format!("[[examples]]\ntitle = 'T'\nlink = '{link}'\n[[examples.steps]]\n{at}\ncaption = 'C'\n")
}

fn names_both_remedies(message: &str) -> bool {
    message.contains("write version = 1") && message.contains("or version = 2")
}

#[test]
fn a_missing_version_fails_the_check_if_a_link_now_means_something_else() {
    for file in [
        one_step("cap", "at = '1.3s'"),
        one_step("layers", "at = '0s'"),
        one_step("cap?v=1&len=1s&t=0.5", ""),
        one_step("cap?v=1&len=1s&view=lanes", "at = '0s'"),
        one_step("cap?v=1&len=1s", "at = '0s'\nlink = 'cap?len=1s'"),
    ] {
        let Output { status, out, err } = call(&["story", "check", "-"], file.as_bytes());
        assert!(status == 1 && !out.contains("All steps are valid"), "{file}: {out}");
        assert!(
            err.starts_with("standard input:4: version: ") && names_both_remedies(&err),
            "{err}"
        );
        for version in [1, 2] {
            let file = format!("version = {version}\n{file}");
            let Output { status, err, .. } = call(&["story", "check", "-"], file.as_bytes());
            assert_eq!((status, &*err), (0, ""), "{file}");
        }
    }
}

#[test]
fn a_story_whose_links_have_kept_their_meaning_needs_no_version() {
    for link in ["cap?v=1&len=1s", "cap?mode=cp&n=3&pace=manual&part=none&len=1s&ev=pB@0.8"] {
        let file = one_step(link, "at = '0.9s'");
        let Output { status, err, .. } = call(&["story", "check", "-"], file.as_bytes());
        assert_eq!((status, &*err), (0, ""), "{link}");
    }
}

#[test]
fn a_story_without_a_version_is_published_with_its_old_runs() {
    for action in ["embed", "link"] {
        let [missing, first] = [STORY.to_owned(), with_version("1")]
            .map(|file| call(&["story", action, "-"], file.as_bytes()));
        assert_eq!((missing.status, missing.out), (0, first.out));
        assert!(missing.err.starts_with("warning: ") && names_both_remedies(&missing.err));
    }
}

#[test]
fn a_link_that_only_version_2_accepts_gets_the_advice_about_the_version() {
    let file = one_step("cap?example=none&len=1s", "at = '0s'");
    let Output { status, err, .. } = call(&["story", "check", "-"], file.as_bytes());
    assert!(status == 3 && names_both_remedies(&err), "{err}");
}

#[test]
fn a_missing_version_fails_the_build_of_myst() {
    let script = r#"
        const { default: plugin } = await import(process.argv[1]);
        const messages = [];
        const file = { path: "page.md", message: (text) => messages[messages.push({ text }) - 1] };
        const data = { arg: "https://example.org/cap/", options: { story: "old.toml" } };
        plugin.directives[0].run(data, file, { parseMyst: () => ({ children: [] }) });
        console.log(messages.find((it) => it.fatal)?.text);"#;
    let project = folder("myst-version");
    fs::write(project.join("old.toml"), one_step("cap", "at = '1.3s'")).expect("a file");
    let commands = Path::new(env!("CARGO_BIN_EXE_bivalent")).with_file_name("");
    let path = env::var_os("PATH").unwrap_or_default();
    let path = env::join_paths([commands].into_iter().chain(env::split_paths(&path)));
    let mut node = Command::new("node");
    node.current_dir(project).env("PATH", path.expect("a search path"));
    node.args(["--input-type=module", "-e", script]).arg(root().join("static/myst.mjs"));
    let output = node.output().expect("Node.js");
    assert!(names_both_remedies(&String::from_utf8_lossy(&output.stdout)), "{output:?}");
}
