//! `bivalent messages`, in this checkout and in small ones that the tests create.

use crate::call::{bivalent, folder, root};
use catalogue::ENTRIES;
use content::lessons;
use figure::wire::Schema;
use figure::{Entry, Frame};
use params::Link;
use scene::{Scene, Target};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Returns the exit status, and both outputs with single spaces between their words.
fn messages(checkout: &Path, args: &str) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.arg("messages").args(args.split(' ')).current_dir(checkout);
    let output = command.output().expect("the command runs");
    let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("text");
    (output.status.code().expect("a status"), text.split_whitespace().collect::<Vec<_>>().join(" "))
}

fn write(checkout: &Path, path: &str, text: impl AsRef<[u8]>) {
    let file = checkout.join(path);
    fs::create_dir_all(file.parent().expect("a folder")).expect("a folder");
    fs::write(file, text).expect("a file");
}

const TEMPLATE: &str = "crates/site/templates/a.html";
const SITE_PO: &str = "content/translations/de/site.po";

/// Creates a checkout with one message in the domain `site`, and with its German translation.
fn checkout(name: &str, translation: &[u8]) -> PathBuf {
    let checkout = folder(name);
    write(&checkout, TEMPLATE, r#"{{ tr("Read the whole {page}.") }} {{ tr("Shared") }}"#);
    write(&checkout, "web/js/a.js", r#"tr("Shared")"#);
    let header = "msgid \"\"\nmsgstr \"Language: de_DE\\n\"\n";
    let entry = format!("{header}msgid \"Read the whole {{page}}.\"\nmsgstr \"");
    write(&checkout, SITE_PO, [entry.as_bytes(), translation, b"\"\n"].concat());
    checkout
}

#[test]
fn the_translations_of_this_checkout_are_valid() {
    let output = bivalent("messages check");
    assert_eq!(output.status, 0, "{}{}", output.out, output.err);
}

#[test]
fn a_reworded_text_becomes_fuzzy_and_fails_nothing() {
    let checkout = checkout("messages-reworded", b"Lies {page}.");
    let counts = |expected: &str| {
        let (status, table) = messages(&checkout, "coverage");
        assert!(status == 0 && table.contains(expected), "{table}");
        assert_eq!(messages(&checkout, "check").0, 0);
    };
    counts("site 1 0 0 0");
    counts("interface 0 0 1 0");
    write(&checkout, TEMPLATE, r#"{{ tr("Read the whole {chapter}.") }}"#);
    counts("site 0 0 1 1");
    assert_eq!(messages(&checkout, "update").0, 0);
    counts("site 0 1 0 0");
    assert_eq!(messages(&checkout, "update"), (0, String::new()));
}

#[test]
fn a_tour_is_not_extracted() {
    let checkout = checkout("messages-tour", b"");
    let tour = "title = 'Name'\nabout = 'Goal'\nsteps = [{ title = 'Step', caption = 'Step' }]";
    write(&checkout, "content/tours/a.toml", tour);
    assert_eq!(messages(&checkout, "update").0, 0);
    let po = fs::read_to_string(checkout.join(SITE_PO)).expect("a file");
    let has = |text: &str| po.contains(&format!("msgid \"{text}\""));
    assert_eq!(["Name", "Goal", "Step"].map(has), [false; 3]);
}

#[test]
fn a_mistake_names_its_file_and_line() {
    for (translation, problem) in [
        (
            &b"Lies {Seite}."[..],
            "the English text has no placeholder {Seite}; keep the English name, such as {page}",
        ),
        (b"{page} \xfcberfliegen", "the encoding is wrong; save the file as UTF-8"),
    ] {
        let checkout = checkout("messages-mistake", translation);
        assert_eq!(messages(&checkout, "check"), (1, format!("{SITE_PO}:4: {problem}")));
    }
}

#[test]
fn a_new_language_needs_a_well_formed_tag() {
    let checkout = checkout("messages-new", b"");
    assert_eq!(messages(&checkout, "update pt_br").0, 0);
    assert!(checkout.join("content/translations/pt-BR/cap.po").is_file());
    let (status, error) = messages(&checkout, "update german");
    assert!(status == 3 && error.contains("is not a language tag"), "{error}");
}

/// Returns the keys that `update` extracts from the Rust code of this checkout.
fn extracted_keys() -> BTreeSet<String> {
    let checkout = folder("messages-extracted");
    fs::create_dir_all(checkout.join("content/translations")).expect("a folder");
    let mut copy = Command::new("cp");
    assert!(
        copy.arg("-R").arg(root().join("crates")).arg(&checkout).status().expect("cp").success()
    );
    assert_eq!(messages(&checkout, "update ja").0, 0);
    let files = fs::read_dir(checkout.join("content/translations/ja")).expect("a folder");
    let paths = files.map(|file| file.expect("a file").path());
    let keys = |path: PathBuf| {
        // Only an entry with a translation has a status.
        let po = fs::read_to_string(path).expect("a file") + "\n";
        po_files::statuses(&po.replace(" \"\"\n\n", " \"X\"\n\n")).expect("valid").into_keys()
    };
    // The site never shows the translations of the tools.
    let is_shown = |path: &PathBuf| !path.ends_with("name.txt") && !path.ends_with("tools.po");
    paths.filter(is_shown).flat_map(keys).collect()
}

thread_local! {
    static LOOKED_UP: RefCell<BTreeSet<&'static str>> = RefCell::default();
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_key_that_the_examples_look_up_is_extracted() {
    let record = |key, _| {
        LOOKED_UP.with_borrow_mut(|keys| keys.insert(key));
        None
    };
    i18n::with_translator(record, || ENTRIES.iter().copied().for_each(show_examples));
    let (looked_up, extracted) = (LOOKED_UP.take(), extracted_keys());
    assert!(looked_up.len() > 2000, "{}", looked_up.len());
    // A formula, such as `n > 3f`, is the same in every language.
    let has_word = |key: &str| key.split(|it: char| !it.is_alphabetic()).any(|it| it.len() > 1);
    let is_missing = |key: &&str| has_word(key) && !extracted.contains(*key);
    assert_eq!(looked_up.into_iter().filter(is_missing).collect::<Vec<_>>(), [""; 0]);
}

/// Computes the texts of a diagram's controls, and those of each example at its opening moment.
fn show_examples(entry: &Entry) {
    let _ = Schema::of(entry);
    for spec in entry.specs {
        let _ = (spec.translated(), spec.display(spec.default));
    }
    for example in &lessons::of(entry.id).examples {
        let mut figure = entry.open(&Link::parse(&example.link).0);
        while figure.computed_until() < example.at && figure.work(10_000) {}
        figure.seek(example.at);
        let _ = (figure.report(), figure.narration(), figure.reason(), figure.take_log_lines());
        let _ = (figure.text_alternative(), figure.menu(&Target::default()));
        for (index, view) in entry.views.iter().enumerate() {
            let mut scene = Scene::default();
            figure.draw(Frame { width: 902.0, height: 460.0, view: index, zoom: 1.0 }, &mut scene);
            let _ = view.translated();
            for hit in scene.hits.iter().take(8) {
                let _ = (figure.describe(&hit.target), figure.menu(&hit.target));
            }
        }
    }
}
