//! `bivalent story`, on the story in the manual.

use crate::call::{call, folder, with_version_1};
use crate::manual::read;
use std::fs;
use std::path::Path;
use std::process::Command;

fn manual_story() -> String {
    let page = read("docs/stories.md");
    let (_, rest) = page.split_once("<<'EOF'\n").expect("a story");
    rest.split_once("\nEOF").expect("its end").0.to_owned() + "\n"
}

/// Runs an action on a file in `dir`. Returns the exit status, standard output and standard error.
fn story(dir: &Path, file: impl AsRef<[u8]>, args: &[&str]) -> (i32, String, String) {
    fs::write(dir.join("raft.toml"), file).expect("a file");
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let output = command.current_dir(dir).arg("story").args(args).arg("raft.toml").output();
    let output = output.expect("the command starts");
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (output.status.code().expect("a status"), text(&output.stdout), text(&output.stderr))
}

#[test]
fn check_prints_the_steps_with_the_authors_names_in_any_encoding() {
    let (dir, text) = (folder("story-check"), manual_story());
    let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let utf_16 = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for file in [text.into_bytes(), windows.into_bytes(), utf_16] {
        let (status, out, errors) = story(&dir, file, &["check"]);
        assert_eq!((status, &*errors), (0, ""));
        assert!(
            out.contains("3. At 2.9 s: The others") && out.contains("Paris leads term 1"),
            "{out}"
        );
    }
}

#[test]
fn a_problem_has_its_status_file_and_line() {
    let dir = folder("story-problems");
    for (old, new, status, message) in [
        ("\"holds\"", "\"violated\"", 1, "raft.toml:21: verdict linearizable: expected violated"),
        ("node=B", "node=C", 1, "raft.toml:8: event: expected"),
        ("term=1", "term=1 at=0.3..0.7s", 1, "[\"leader node=B term=1 at=0.204461s\"]"),
        ("verdict.linearizable = \"holds", "event = \"leader node=B", 1, "raft.toml:21: event: "),
        ("verdict.linearizable = \"holds", "tone = \"measured", 1, "raft.toml:21: tone: expected"),
        ("verdict.linearizable", "tone = \"good\" #", 3, "raft.toml:24: invalid tone"),
        ("node=B", "B", 3, "raft.toml:12: expected an event such as"),
        ("highlight =", "hilight =", 3, "raft.toml:11: unknown field `hilight`"),
        ("\"0.9s\"", "0.9", 3, "raft.toml:15: expected a time with its unit"),
        ("\"2.9s\"", "\"9s\"", 3, "raft.toml:21: at: 9 s is after the end"),
        ("n:B", "n:Paris", 0, "raft.toml:8: highlight: this picture does not have \"n:Paris\""),
        ("correct = \"No", "correct = \"Never", 3, "raft.toml:14: question.correct"),
        ("at = \"0.9s\"", "link = \"hol\"", 3, "raft.toml:14: this step opens \"hol\""),
        ("at = \"0.9s\"", "view = \"map\"", 3, "raft.toml:14: view: cap has only"),
        ("n=3", "n=many", 3, "raft.toml:8: link: "),
        ("cap?", "cup?", 3, "raft.toml:8: unknown diagram"),
        ("A = ", "Oslo = ", 3, "raft.toml:3: names: "),
        ("\"Rome\"", "\"Rome, Italy\"", 3, "raft.toml:3: names: "),
        ("title = \"", "title = ", 3, "raft.toml:4: "),
    ] {
        let (actual_status, _, errors) =
            story(&dir, manual_story().replacen(old, new, 1), &["check"]);
        assert!(
            actual_status == status && errors.contains(message),
            "{new}: {actual_status}: {errors}"
        );
    }
    assert!(story(&dir, "", &["check"]).2.contains("raft.toml:1: the file has no story"));
}

#[test]
fn a_story_of_0_2_0_with_outdated_wording_is_shown_but_fails_the_check() {
    let dir = folder("story-reworded");
    let file = with_version_1(&read("tests/compatibility/files-0.2.0/book/reworded.toml"));
    let (status, _, errors) = story(&dir, &file, &["check"]);
    assert!(status == 1 && errors.contains("with --no-strict"), "{errors}");
    let link = ["link", "--base", "https://example.org/"];
    for args in [&["check", "--no-strict"][..], &["embed"], &link, &["render", "--no-animation"]] {
        let (status, _, errors) = story(&dir, &file, args);
        assert_eq!((status, errors.matches("warning: raft.toml:9: ").count()), (0, 4), "{errors}");
        let (status, _, errors) = story(&dir, &file, &[args, &["--strict"]].concat());
        assert!(status == 1 && !errors.contains("warning: "), "{errors}");
    }
    for (old, new) in [("\"holds\"", "\"violated\""), ("1 finished", "2 finished")] {
        assert_eq!(story(&dir, file.replace(old, new), &["check", "--no-strict"]).0, 1, "{new}");
    }
}

#[test]
fn a_claim_without_evidence_fails_the_check_but_the_story_is_shown() {
    let dir = folder("story-false-claims");
    let idle = "cap?mode=cp&pace=manual&part=none&len=2s";
    for (link, at, expectation, reason) in [
        ("cap?mode=ap&len=6s", 6, "result = 'Linearizable and available'", "Not linearizable"),
        (idle, 2, "verdict.linearizable = 'linearizable'", "expect waiting"),
        (&format!("{idle}&stored=on"), 2, "event = 'written'", "only the hidden write"),
    ] {
        let file = format!(
            "version = 1\n[[examples]]\ntitle = 'T'\nlink = '{link}'\nat = '{at}s'\ncaption = 'C'\n\
             expect.{expectation}"
        );
        for (args, expected) in
            [(&["check"][..], 1), (&["check", "--no-strict"], 0), (&["embed"], 0)]
        {
            let (status, _, errors) = story(&dir, &file, args);
            assert!(status == expected && errors.contains(reason), "{args:?}: {status}: {errors}");
        }
    }
}

#[test]
fn the_printed_facts_are_expectations_that_the_story_meets() {
    let dir = folder("story-facts");
    let (_, out, _) = story(&dir, manual_story(), &["check", "--facts"]);
    let facts = &out[out.rfind("expect.tone").expect(&out)..out.rfind("All steps").expect(&out)];
    assert!(facts.contains("\"read node=c2 value=3 at="), "{facts}");
    let file = manual_story().replace("expect.verdict.linearizable = \"holds\"", facts);
    let (status, _, errors) = story(&dir, file, &["check", "--strict"]);
    assert_eq!((status, &*errors), (0, ""));
}

#[test]
fn every_kind_of_event_in_the_manual_can_be_expected() {
    let file = "crates/cli/tests/all/events.toml";
    let checked = call(&["story", "check", file], b"");
    assert_eq!((checked.status, &*checked.err), (0, ""));
    let (events, page) = (read(file), read("docs/stories.md"));
    let table = page.split_once("| Kind |").and_then(|(_, rest)| rest.split("\n\n").next());
    for row in table.expect("the table of events").lines().skip(2) {
        let kinds = row.split('|').nth(1).expect(row).split('`').skip(1).step_by(2);
        for kind in kinds {
            let is_expected = |end| events.contains(&format!("\"{kind}{end}"));
            assert!(is_expected(' ') || is_expected('"'), "{file} lacks {kind}");
        }
    }
}

#[test]
fn render_writes_the_steps_as_pdf_on_request() {
    let dir = folder("story-render-pdf");
    let (status, out, errors) = story(&dir, manual_story(), &["render", "--pdf", "--no-animation"]);
    assert_eq!((status, &*errors, out.lines().count()), (0, "", 3));
    let picture = fs::read(dir.join("raft-3.pdf")).expect("a picture");
    assert!(picture.starts_with(b"%PDF-"));
    let (status, _, errors) = story(&dir, manual_story(), &["render", "--pdf", "--png"]);
    assert!(status != 0 && errors.contains("cannot be used with"), "{errors}");
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn render_writes_a_picture_of_each_step_and_an_animation() {
    let dir = folder("story-render");
    let (status, out, errors) = story(&dir, manual_story(), &["render", "-o", "out"]);
    assert_eq!((status, &*errors), (0, ""));
    assert_eq!(out, "out/raft-1.svg\nout/raft-2.svg\nout/raft-3.svg\nout/raft-animation.png\n");
    let picture = |number| fs::read_to_string(dir.join(format!("out/raft-{number}.svg")));
    let [first, second] = [1, 2].map(|number| picture(number).expect("a picture"));
    assert!(first.contains(">Paris<") && !first.contains(">partition<"), "{first}");
    assert!(second.contains(">partition<") && second.contains(">log<"), "{second}");
    let animation = fs::read(dir.join("out/raft-animation.png")).expect("an animation");
    assert_eq!(animation.windows(4).filter(|name| name == b"fcTL").count(), 50);

    let (status, _, errors) = story(&dir, manual_story(), &["render", "-o", "late", "--to", "9"]);
    assert!(status == 3 && errors.contains("too late") && !dir.join("late").exists(), "{errors}");
}

#[test]
fn embed_writes_captions_as_text() {
    let file = manual_story().replace("Paris leads. ", "<b>Paris</b> & ");
    let (status, out, _) = story(&folder("story-embed"), file, &["embed", "--images", "img/"]);
    assert_eq!(status, 0);
    for part in [
        " names=\"A:Oslo,B:Paris,C:Rome,c1:Alice,c2:Bob,x:balance\" compact=\"\">",
        "<li data-t=\"0.7s\" data-highlight=\"n:B\">&lt;b&gt;Paris&lt;/b&gt; &amp; Alice's",
        "<img src=\"img/raft-2.svg\" alt=",
        "<ul><li>Yes</li><li data-correct>No</li></ul>",
    ] {
        assert!(out.contains(part), "{part}: {out}");
    }
}
