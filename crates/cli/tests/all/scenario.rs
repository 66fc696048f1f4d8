//! `bivalent scenario`, the scenarios of the manual, and the stored texts of each release.

use crate::call::{Output, bivalent, call, folder, root};
use crate::manual::{pages, read, split};
use params::Link;
use std::fs;

const TEXT: &str = "# Lag\ncap?nodes=2&r=1&w=1\nZo\u{eb} writes 1 at A\nhold messages from A to B\n\
                    Zo\u{eb} writes 2 at A\nBob reads at B\nexpect Bob reads 1\n";

fn compile(text: impl AsRef<[u8]>) -> Output {
    call(&["scenario", "-"], text.as_ref())
}

fn compile_plain(text: impl AsRef<[u8]>) -> Output {
    call(&["scenario", "--plain", "-"], text.as_ref())
}

fn carried_text(link: &str) -> Option<String> {
    Link::parse(link.trim()).0.scenario.map(|text| text.as_str().to_owned())
}

#[test]
fn a_warning_names_its_line_and_keeps_the_status() {
    let output = compile("cap?n=3\nAlice writes 1 to cart\nBob reads cart\u{200b} at B\n");
    assert_eq!(output.status, 0);
    let warning = "warning: standard input:3: The invisible character U+200B";
    assert!(output.err.contains(warning), "{}", output.err);
}

#[test]
fn the_link_carries_the_text_without_its_comments_unless_it_is_plain() {
    let (link, plain) = (compile(TEXT).out, compile_plain(TEXT).out);
    assert_eq!(link.split_once("&scenario=").map(|(start, _)| start), Some(plain.trim()));
    assert_eq!(carried_text(&link).as_deref(), TEXT.trim().strip_prefix("# Lag\n"));
    // A text in the first line belongs to another scenario.
    let pair = link.trim().rsplit('&').nth(1).expect("a text");
    assert_eq!(compile_plain(TEXT.replace("&w=1", &format!("&w=1&{pair}"))).out, plain);
}

/// Returns a compiled link without `fp`, which cannot show an edit.
fn without_checksum(link: &str) -> &str {
    link.rsplit_once("&fp=").expect("a checksum").0
}

#[test]
fn a_link_without_a_checksum_keeps_its_times() {
    let (link, plain) = (compile(TEXT).out, compile_plain(TEXT).out);
    let link = without_checksum(&link);
    let story = folder("scenario-story").join("story.toml");
    for line in [
        "run LINK&lat=200ms --json",
        "render LINK",
        "compare LINK LINK&lat=200ms",
        "sweep LINK&lat=200ms --seeds 0..2 --csv",
        "shrink LINK",
        "story check STORY",
    ] {
        let [with_text, without] = [link.trim(), plain.trim()].map(|link| {
            let steps = "[[examples.steps]]\nat = '0.5s'\ncaption = 'Bob reads.'";
            let toml =
                format!("version = 2\n[[examples]]\ntitle = 'Lag'\nlink = '{link}'\n{steps}");
            fs::write(&story, toml).expect("a file");
            let expand = |arg: &str| {
                if arg == "STORY" { story.display().to_string() } else { arg.replace("LINK", link) }
            };
            let args: Vec<_> = line.split(' ').map(expand).collect();
            let output = call(&args.iter().map(String::as_str).collect::<Vec<_>>(), b"");
            assert!(output.status < 2, "{line}: {}", output.err);
            (output.status, output.out.replace(link, plain.trim()), output.err)
        });
        assert_eq!(with_text, without, "{line}");
    }
}

#[test]
fn a_damaged_text_gives_a_warning_and_the_same_run() {
    let link = compile(TEXT).out;
    let link = without_checksum(&link);
    let [whole, cut] = [0, 8].map(|lost| call(&["run", &link[..link.len() - lost]], b""));
    assert_eq!((cut.status, cut.out), (whole.status, whole.out));
    assert!(whole.err.is_empty() && cut.err.contains("damaged"), "{}", cut.err);
}

#[test]
fn a_stored_link_keeps_its_text_and_is_performed_again() {
    let record = read("tests/compatibility/link-with-text.txt");
    let (address, text) = record.trim().split_once('\n').expect("a link and its text");
    assert_eq!(carried_text(address).as_deref(), Some(text));
    let (link, warnings) = Link::parse(address);
    let (mut figure, _) = lab::open::link(address).expect("a diagram");
    figure.follow_scenario(&link, scenario::performer);
    assert!(warnings.is_empty() && figure.link(false).ev == link.ev);
    assert!(figure.adjust("lat", "500ms").warning.is_none());
    assert_ne!(figure.link(false).ev, link.ev);
    assert!(figure.report().scenario.is_some_and(|status| status.deviation.is_none()));
}

#[test]
fn the_link_is_the_only_output_and_replays_the_scenario() {
    let Output { status, out, err } = compile(TEXT);
    assert_eq!((status, out.lines().count()), (0, 1), "{err}");
    let replay = call(&["run", out.trim(), "--verdict", "linearizable"], b"");
    assert_eq!((replay.status, replay.err.as_str()), (1, ""));
    let read = err.lines().find(|row| row.ends_with("Bob reads at B")).expect(&err);
    let columns: Vec<_> = read.split_whitespace().collect();
    assert!(columns[0] == "6" && out.contains(&format!("-0@{}", columns[1])), "{read}\n{out}");
}

#[test]
fn every_false_expectation_is_reported_beside_the_link() {
    let output = compile(format!("{TEXT}expect Bob reads 2\nexpect linearizable: holds"));
    let start = output.out.split_once("&scenario=").map(|(start, _)| start);
    assert_eq!((output.status, start), (1, Some(compile_plain(TEXT).out.trim())));
    let reported = [7, 8, 9].map(|line| output.err.contains(&format!("standard input:{line}: ")));
    assert_eq!(reported, [false, true, true], "{}", output.err);
}

#[test]
fn invalid_input_gives_status_3_and_no_link() {
    for (output, parts) in [
        (compile(format!("{TEXT}Bob raeds at A")), ["standard input:8: ", "Bob reads at A"]),
        (compile(""), ["standard input:1: ", "link"]),
        (compile(format!("cap\n{}", "wait 1ms\n".repeat(501))), ["standard input:", "500"]),
        (compile(format!("{TEXT}{}", "#".repeat(1 << 16))), ["standard input: ", "64 KiB"]),
        (bivalent("scenario missing.txt"), ["missing.txt: ", "No such file"]),
    ] {
        assert_eq!((output.status, output.out.as_str()), (3, ""), "{}", output.err);
        assert!(parts.iter().all(|part| output.err.contains(part)), "{}", output.err);
    }
}

#[test]
fn a_warning_changes_neither_the_link_nor_the_status() {
    let hidden = TEXT.replace("Bob reads at B", "Bob reads at B\u{200b}");
    let Output { status, out, err } = compile_plain(&hidden);
    assert_eq!((status, out), (0, compile_plain(TEXT).out));
    for err in [err, compile(format!("{hidden}heal")).err] {
        assert!(err.contains("warning: standard input:6: ") && err.contains("U+200B"), "{err}");
    }
}

#[test]
fn the_encoding_and_the_line_ends_make_no_difference() {
    let windows = format!("\u{feff}{}", TEXT.replace('\n', "\r\n"));
    let utf_16 = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let latin_1 = TEXT.chars().map(|char| char as u8).collect();
    let link = compile(TEXT).out;
    for bytes in [windows.into_bytes(), utf_16, latin_1, TEXT.replace('\n', "\r").into_bytes()] {
        let output = compile(bytes);
        assert_eq!((output.status, &output.out), (0, &link), "{}", output.err);
    }
}

#[test]
fn every_scenario_in_the_manual_meets_its_expectations() {
    for page in pages().into_iter().chain(["README.md".to_owned()]) {
        for block in split(&read(&page)).1.iter().filter(|block| block.info == "scenario") {
            let output = compile(block.lines.join("\n"));
            assert_eq!(output.status, 0, "{page}: {:?}: {}", block.lines, output.err);
        }
    }
}

#[test]
fn the_readme_shows_the_picture_of_its_scenario() {
    let readme = read("README.md");
    let blocks = split(&readme).1;
    let block = blocks.iter().find(|block| block.info == "scenario").expect("a scenario");
    let link = compile_plain(block.lines.join("\n")).out;
    let picture = call(&["render", link.trim(), "--size", "700", "--no-link"], b"");
    assert_eq!((picture.status, picture.err.as_str()), (0, ""));
    assert!(readme.contains("](docs/scenario.svg)"));
    expect_test::expect_file![root().join("docs/scenario.svg")].assert_eq(&picture.out);
}

#[test]
fn the_manual_has_every_example_under_its_name() {
    let page = read("docs/scenarios.md");
    for example in content::scenarios::all() {
        let (_, section) =
            page.split_once(&format!("\n### {}\n", example.title)).expect(example.id);
        assert_eq!(split(section).1[0].lines.join("\n"), example.text.trim_end());
    }
}

#[test]
fn released_scenarios_still_meet_their_expectations() {
    let releases = fs::read_dir(root().join("tests/compatibility")).expect("the records");
    let folders = releases.flatten().flat_map(|it| fs::read_dir(it.path().join("scenarios")));
    let files: Vec<_> = folders.flatten().flatten().map(|file| file.path()).collect();
    assert!(!files.is_empty());
    let corpus =
        ["0.6.0", "0.7.0", "0.8.0"].map(|it| read(&format!("tests/compatibility/links-{it}.tsv")));
    let links = corpus.iter().flat_map(|lines| lines.lines()).flat_map(|it| it.split('\t').next());
    let plain: Vec<_> = links.flat_map(|link| link.split("&scenario=").next()).collect();
    for file in files {
        let path = file.to_str().expect("a path in UTF-8");
        // The upgrade step adds `v=1` to the first line.
        let output = compile_plain(scenario::stored_text(&fs::read_to_string(path).expect(path)));
        assert_eq!(output.status, 0, "{path}: {}", output.err);
        assert!(plain.contains(&output.out.trim()), "{path}: {}", output.out);
    }
}

/// The test `corpus` replays the runs of these links.
#[test]
fn every_released_link_keeps_its_text_and_is_performed_again() {
    let releases = ["0.7.0", "0.8.0"];
    let corpus = releases.map(|it| read(&format!("tests/compatibility/links-{it}.tsv"))).concat();
    let links = corpus.lines().flat_map(|line| line.split('\t').next());
    let mut texts = Vec::new();
    for address in links.filter(|link| link.contains("&scenario=")) {
        let (link, warnings) = Link::parse(address);
        assert!(warnings.is_empty(), "{address}: {warnings:?}");
        let (mut figure, _) = lab::open::link(address).expect(address);
        figure.follow_scenario(&link, scenario::performer);
        assert!(figure.adjust("seed", "99").warning.is_none(), "{address}");
        assert!(figure.report().scenario.is_some(), "{address} is not performed again");
        texts.push(carried_text(address).expect(address));
    }
    let statements = |text: &str| -> Vec<String> {
        text.lines()
            .filter(|it| !it.is_empty() && !it.starts_with('#'))
            .map(str::to_owned)
            .collect()
    };
    let carried: Vec<_> = texts.iter().map(|text| statements(text)).collect();
    let folders =
        releases.map(|it| root().join(format!("tests/compatibility/files-{it}/scenarios")));
    let files = folders.iter().flat_map(|folder| fs::read_dir(folder).expect("the texts"));
    for file in files.flatten().map(|file| file.path()) {
        let text = fs::read_to_string(&file).expect("a text");
        assert!(carried.contains(&statements(&text)), "no link carries {}", file.display());
    }
}
