//! `bivalent try`.

use crate::call::{bivalent, call, folder};
use script_adversary::ScriptLink;
use serde_json::{Value, json};
use std::fs;

#[test]
fn each_outcome_has_its_exit_status() {
    let solution = content::challenges::CHALLENGES[4].solution.as_deref().expect("a solution");
    let cases = [
        (solution, "120s", 0, "won"),
        ("fn on_propose(value) { decide(value); }", "120s", 1, "lost"),
        (solution, "0s", 2, "unknown"),
        ("\nfn on_propose(value) { loop { } }", "120s", 3, "invalid"),
    ];
    for (script, timeout, status, outcome) in cases {
        let output =
            call(&["try", "rounds", "-", "--json", "--timeout", timeout], script.as_bytes());
        assert_eq!(
            (output.status, &output.json()["status"]),
            (status, &outcome.into()),
            "{script}"
        );
    }
}

#[test]
fn a_defeat_lists_its_steps_and_a_link() {
    let out = call(&["try", "flp", "-"], b"\xef\xbb\xbffn on_propose(v) {\r\n decide(v); }").out;
    assert!(out.contains("Violated: Nodes agree\n   1  Node A proposes"), "{out}");
    assert!(out.contains("Line 2 makes B decide") && out.contains("Replay: try/#v=1&"), "{out}");
}

const CHALLENGE: &str = "id = 'mine'\ntitle = 'Mine'\ngoal = 'Agree.'\nworkload = 'consensus'\n";
const SELFISH: &str = "fn on_propose(value) { decide(value); }";

/// Writes files into a new folder, and returns their paths.
fn write<const N: usize>(name: &str, files: [(&str, &str); N]) -> [String; N] {
    let folder = folder(name);
    files.map(|(name, text)| {
        fs::write(folder.join(name), text).expect("a file");
        folder.join(name).display().to_string()
    })
}

#[test]
fn a_class_gets_one_line_for_each_script_and_the_highest_status() {
    let files = [("mine.toml", CHALLENGE), ("ann.rhai", SELFISH), ("bo.rhai", "\nfn start( {")];
    let [challenge, ann, bo] = write("try-class", files);
    let missing = ann.replace("ann.rhai", "x\n.rhai");
    let output = call(&["try", &challenge, &missing, &bo, &ann], b"");
    let rows: Vec<&str> = output.out.lines().collect();
    assert_eq!((output.status, rows.len()), (3, 3), "{}", output.out);
    assert!(rows[0].contains("x\u{fffd}.rhai   invalid  "), "{}", rows[0]);
    assert!(rows[1].starts_with(&format!("{bo}   invalid  line 2")), "{}", rows[1]);
    assert_eq!(rows[2], format!("{ann}  lost     Violated: Nodes agree"));

    let output = call(&["try", &challenge, &ann, &missing, "--json"], b"");
    let parse = |line| serde_json::from_str::<Value>(line).expect("one object");
    let lines: Vec<Value> = output.out.lines().map(parse).collect();
    let fields = |line: &Value| json!([line["file"], line["challenge"], line["status"]]);
    assert_eq!(fields(&lines[0]), json!([ann, "mine", "lost"]));
    assert_eq!(fields(&lines[1]), json!([missing, "mine", "invalid"]));
    assert_eq!(call(&["try", &challenge, &ann, "-"], SELFISH.as_bytes()).status, 1);
}

#[test]
fn a_mistake_in_a_challenge_file_names_its_line() {
    for (line, expected) in [
        ("node = 4", "-:5: The key `node` is unknown. Did you mean `nodes`?"),
        ("nodes = 9\nfaults.partitions = 'permanent'\ntiming.calm = true", "\nbivalent: -:6: "),
        ("hints = [“Wait.”]", "-:5: “ is a curly quote"),
        ("```", "-:5: this line is a Markdown fence"),
        ("id = 'again'", "-:5: This line is not valid TOML: duplicate key"),
    ] {
        let output = call(&["try", "-", "--link"], format!("{CHALLENGE}{line}\n").as_bytes());
        assert!(output.status == 3 && output.err.contains(expected), "{line}: {}", output.err);
    }
}

#[test]
fn a_link_carries_the_challenge_and_a_script() {
    let [challenge, script] = write("try-link", [("mine.toml", CHALLENGE), ("a.rhai", SELFISH)]);
    let mine = content::challenges::parse(CHALLENGE).expect("a challenge");
    let open = |address: &str| ScriptLink::parse(address, &[]).expect("a link");

    let address = call(&["try", &challenge, "--link"], b"").out;
    assert!(address.starts_with("/bivalent/try/#v=1&"), "{address}");
    assert_eq!(open(&address).script, mine.starts[0].script);

    let base = "https://example.org/my site";
    let address = call(&["try", &challenge, &script, "--link", "--base", base], b"").out;
    assert!(address.starts_with("https://example.org/my%20site/try/#"), "{address}");
    assert_eq!((open(&address).challenge, open(&address).script), (mine, SELFISH.to_owned()));
}

#[test]
fn printed_lines_follow_their_step_without_control_characters() {
    let script = br#"fn on_propose(value) { print("a\rb\x1b[2J"); decide(value); }"#;
    let out = call(&["try", "flp", "-", "--budget", "2"], script).out;
    let after_first_step = out.lines().skip_while(|line| !line.starts_with("   1  ")).nth(1);
    assert!(after_first_step.is_some_and(|line| line.starts_with("      | ")), "{out}");
    assert!(!out.contains(['\r', '\u{1b}']), "{out}");
}

#[test]
fn bad_arguments_are_refused() {
    for (arguments, expected) in [
        ("paxos -", "the challenges are cap, flp,"),
        ("missing.toml -", "missing.toml: "),
        ("cap missing.rhai", "missing.rhai: "),
        ("cap", "<FILE>"),
        ("cap - -", "only once"),
        ("cap - --budget 0", "from 1 to 100"),
        ("cap - --budget 101", "from 1 to 100"),
        ("cap --link --json", "cannot be used with"),
        ("cap --link a.rhai b.rhai", "at most one script"),
        ("cap --link --base x#y", "without ? or #"),
    ] {
        let output = bivalent(&format!("try {arguments}"));
        assert!(output.status == 3 && output.err.contains(expected), "{arguments}: {}", output.err);
    }
}

#[test]
fn the_help_names_every_challenge() {
    let help = bivalent("try --help").out;
    let line = help.lines().find(|line| line.contains("A TOML file")).expect("the argument");
    assert!(content::challenges::CHALLENGES.iter().all(|it| line.contains(&it.id)), "{line}");
}

#[test]
fn a_challenge_that_would_reach_students_damaged_gets_a_warning() {
    for (lines, expected) in [
        (r#"hints = ["Wait for $\frac{n}{2}$."]"#, r"-:5: the backslash in \frac"),
        ("[[starts]]\nscript = 'starter.rhai'", "-:6: this is the name of a file"),
        (
            "[[starts]]\r\nscript = '''\r\n\r\nfn start( {'''",
            "-:6: this script has an error in its line 2",
        ),
        ("solution = 'fn onPropose(v) {}'", "-:5: this script has an error in its line 1"),
    ] {
        let output = call(&["try", "-", "--link"], format!("{CHALLENGE}{lines}\n").as_bytes());
        assert_eq!((output.status, output.out.lines().count()), (0, 1), "{}", output.err);
        assert!(output.err.starts_with(&format!("warning: {expected}")), "{}", output.err);
    }
    assert_eq!(call(&["try", "-", "--link"], CHALLENGE.as_bytes()).err, "");
    let linked = call(&["try", "cap", "-", "--link"], b"fn start( {");
    assert!(linked.status == 0 && linked.err.starts_with("warning: -: line 1"), "{}", linked.err);
}

#[test]
fn a_win_says_once_how_far_the_search_went() {
    let solution = content::challenges::CHALLENGES[4].solution.as_deref().expect("a solution");
    let out = call(&["try", "rounds", "-"], solution.as_bytes()).out.replace('\n', " ");
    assert!(out.contains("The exhaustive search reached the last decision."), "{out}");
    assert!(!out.contains("completely"), "{out}");
}
