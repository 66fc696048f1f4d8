//! A story that was valid in a release stays valid, and a false claim never passes.

use crate::call::{Output, call, folder, root, upgraded_story, with_version_1};
use catalogue::ENTRIES;
use content::lessons;
use content::story::{self, ProblemKind};
use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;
use std::sync::Mutex;
use std::{env, fs};

/// Stories of version 0.2.0 whose highlights version 0.3.0 no longer draws.
const REDRAWN: &str = "tests/compatibility/files-0.2.0/stories/redrawn.toml";

/// The words that an upgrade step removes from an expected result, because no read had tested them.
const UNTESTED_CLAIM: &str = ", but the history is still linearizable";

/// The kinds of recorded files, by release.
const FOLDERS: [(&str, &[&str]); 8] = [
    ("0.2.0", &["stories", "incidents", "lessons"]),
    ("0.3.0", &["stories", "incidents"]),
    ("0.4.0", &["stories", "incidents"]),
    ("0.5.0", &["stories"]),
    ("0.6.0", &["incidents"]),
    ("0.8.0", &["stories", "incidents", "lessons"]),
    ("0.9.0", &["lessons"]),
    ("0.10.0", &["stories", "incidents", "lessons"]),
];

/// Returns each story in the recorded files of a kind, with the name of its file. Other tests play
/// `content/`, so a story that is still there word for word is left out. So is a story whose version
/// and text are among those `seen` in earlier releases.
fn recorded_stories(
    release: &str,
    kind: &str,
    seen: &mut BTreeSet<(Option<String>, String)>,
) -> Vec<(String, story::Story)> {
    let mut stories = Vec::new();
    let folder = root().join(format!("tests/compatibility/files-{release}/{kind}"));
    let files = fs::read_dir(folder).expect(kind).map(|file| file.expect("a file"));
    for file in files.filter(|file| file.path().extension().is_some_and(|it| it == "toml")) {
        let name = format!("{release}/{kind}/{}", file.file_name().display());
        let text = fs::read_to_string(file.path()).expect(&name).replace(UNTESTED_CLAIM, "");
        let current = root().join("content").join(kind).join(file.file_name());
        let current = fs::read_to_string(current).unwrap_or_default();
        let version = text.lines().find(|line| line.starts_with("version")).map(str::to_owned);
        let sources = text.split("[[examples]]").skip(1);
        for (story, source) in
            story::parse(&with_version_1(&text)).expect(&name).into_iter().zip(sources)
        {
            // The tasks of a lesson follow its last example.
            let source = source.split("[[tasks]]").next().unwrap_or(source);
            if !current.contains(source) && seen.insert((version.clone(), source.to_owned())) {
                stories.push((name.clone(), story));
            }
        }
    }
    stories
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn the_recorded_story_lesson_and_incident_files_are_valid() {
    let errors = Mutex::new(Vec::new());
    let check = |(name, story): (String, story::Story)| {
        let problems = story.play(ENTRIES, |_| {}).unwrap_or_else(|problem| vec![problem]);
        let found = problems.iter().filter(|problem| problem.kind == ProblemKind::Error);
        errors.lock().expect("no panic").extend(found.map(|problem| format!("{name}:{problem}")));
    };
    let mut seen = BTreeSet::new();
    rayon_core::scope(|scope| {
        for (release, kinds) in FOLDERS {
            for story in kinds.iter().flat_map(|kind| recorded_stories(release, kind, &mut seen)) {
                if sampling::includes_diagram(
                    &params::Link::parse(&story.1.steps[0].link).0.diagram,
                ) {
                    scope.spawn(|_| check(story));
                }
            }
        }
    });
    let errors = errors.into_inner().expect("no panic");
    assert!(errors.is_empty(), "{}", errors.join("\n"));
}

#[test]
fn a_highlight_that_is_not_drawn_is_a_warning_even_in_a_strict_check() {
    let file = upgraded_story(REDRAWN, "redrawn-story");
    let Output { status, err, .. } = call(&["story", "check", &file, "--strict"], b"");
    assert_eq!(status, 0, "{err}");
    assert!(
        err.lines().all(|line| line.starts_with("warning: ") && line.contains(": highlight: "))
    );
    assert!(err.contains("\"control:down\" is not shown; the controls are "), "{err}");
    assert!(err.contains("does not have \"o:54\"; it has: "), "{err}");
    for (flag, status) in [("--strict", 0), ("--strict-highlights", 1)] {
        let embed = call(&["story", "embed", &file, "--example", "operation", flag], b"");
        assert_eq!(embed.status, status, "{}", embed.err);
        assert!(embed.out.contains("data-highlight=\"o:54\""), "{}", embed.out);
    }
}

#[test]
fn myst_builds_a_story_with_a_highlight_that_is_not_drawn_and_warns() {
    let script = r#"
        const { default: plugin } = await import(process.argv[1]);
        const messages = [];
        const file = { path: "page.md", message: (text) => messages[messages.push({ text }) - 1] };
        const body = '<ol slot="steps"><li>One.</li><li data-highlight="n:A n:Z">Two.</li></ol>';
        const context = { parseMyst: () => ({ children: [] }) };
        const nodes = plugin.directives[0].run({ arg: "https://example.org/cap/?len=1s", body }, file, context);
        console.log(JSON.stringify({ nodes: nodes.length, messages }));"#;
    let commands = Path::new(env!("CARGO_BIN_EXE_bivalent")).with_file_name("");
    let path = env::var_os("PATH").unwrap_or_default();
    let path = env::join_paths([commands].into_iter().chain(env::split_paths(&path)));
    let mut node = Command::new("node");
    node.current_dir(folder("myst-highlight")).env("PATH", path.expect("a search path"));
    node.args(["--input-type=module", "-e", script]).arg(root().join("static/myst.mjs"));
    let output = node.output().expect("Node.js");
    let result: serde_json::Value = serde_json::from_slice(&output.stdout)
        .unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)));
    let [message] = &result["messages"].as_array().expect("messages")[..] else {
        panic!("{result}")
    };
    let warning = "bivalent: step 2: highlight: this picture does not have \"n:Z\"";
    assert!(message["text"].as_str().is_some_and(|text| text.starts_with(warning)), "{result}");
    assert!(result["nodes"] == 2 && message["fatal"].is_null(), "{result}");
}

#[test]
fn no_spelling_of_a_status_lets_a_false_claim_pass() {
    let holding =
        ["Holds", "holds ", "HOLDS.", "hold", "hlods", "true", "linearizable", "Linearizable"];
    let violated = ["Violated", " violated", "violates", "voilated", "false", "Not linearizable"];
    let others = ["Unknown", "unkown", "Waiting", "wait"];
    // The read at 1 s is stale in the mode `ap`. In the mode `cp`, it is refused.
    for (mode, false_claims, true_claims) in
        [("ap", &holding[..], &violated[..]), ("cp", &violated, &holding)]
    {
        let claims = [false_claims, &others, true_claims, &["an earlier label"]].concat();
        let step = |claim: &&str| {
            format!(
                "{{ at = '2s', caption = 'A claim.', expect.verdict.linearizable = '{claim}' }},\n"
            )
        };
        let file = format!(
            "version = 1\n[[examples]]\ntitle = 'Claims'\nlink = 'cap?mode={mode}&pace=manual&clients=2&part=none\
             &len=2s&ev=ic1-0@0.4,pCD@0.5,ic1-1@0.6,ic2-0@1'\nsteps = [\n{}]",
            claims.iter().map(step).collect::<String>()
        );
        let arguments = ["story", "check", "-", "--no-strict"];
        let Output { status, err, .. } = call(&arguments, file.as_bytes());
        assert_eq!(status, 1, "{err}");
        let fails = |(_, line): &(&&str, usize)| {
            err.lines().any(|message| message.starts_with(&format!("standard input:{line}: ")))
        };
        let first_step_line = 6;
        let failed: Vec<_> =
            claims.iter().zip(first_step_line..).filter(fails).map(|(it, _)| *it).collect();
        assert_eq!(failed, [false_claims, &others].concat(), "{err}");
    }
}

#[test]
fn every_present_lesson_file_is_read_as_stories() {
    for id in ENTRIES.iter().map(|entry| entry.id) {
        let stories = story::parse(&crate::manual::read(&format!("content/lessons/{id}.toml")));
        assert_eq!(stories.expect(id).len(), lessons::of(id).examples.len(), "{id}");
    }
}
