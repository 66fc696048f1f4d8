//! Every work that reader-facing text cites is in `content/reference/sources.toml`.

use content::reference::{self, Source};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use xtask::root;

/// The folders with text for readers.
const FOLDERS: &[&str] = &[
    "content",
    "crates/diagrams",
    "crates/drawing/diagram-kit",
    "crates/drawing/store-kit",
    "crates/diagrams/database-models",
    "crates/base/geo/src",
    "crates/engine/checked-models/src",
];

/// The extensions of the files with such text. A PO file only repeats English texts that are
/// checked in their own files, and it may keep outdated ones.
const EXTENSIONS: [&str; 3] = ["md", "rs", "toml"];

/// Capitalised words that precede a year in a date.
const DATE_WORDS: &str = "January February March April May June July August September October \
                          November December In Since The Until";

fn files(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).expect("a folder").map(|it| it.expect("an entry").path());
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// Returns the string literals and the `///` comments of a Rust or TOML file. The comments include
/// the help texts of parameters. Consecutive comment lines form one text.
fn texts(mut code: &str) -> Vec<String> {
    let mut texts = Vec::new();
    while let Some(character) = code.chars().next() {
        let mut text = String::new();
        if code.starts_with("///") {
            while let Some(rest) = code.strip_prefix("///") {
                let (line, rest) = rest.split_once('\n').unwrap_or((rest, ""));
                text.push_str(line);
                code = rest.trim_start();
            }
        } else if code.starts_with("//") {
            code = code.split_once('\n').map_or("", |(_, rest)| rest);
        } else if let Some(rest) = code.strip_prefix("'\"'") {
            code = rest;
        } else if let Some(rest) = code.strip_prefix('"') {
            (text, code) = string_literal(rest);
        } else {
            code = &code[character.len_utf8()..];
        }
        texts.extend(Some(text).filter(|text| !text.is_empty()));
    }
    texts
}

/// Reads up to the closing quote, and returns the text and the remaining code. An escape other than
/// `\u{..}` becomes a space.
fn string_literal(code: &str) -> (String, &str) {
    let (mut text, mut characters) = (String::new(), code.chars());
    while let Some(character) = characters.next().filter(|character| *character != '"') {
        if character != '\\' {
            text.push(character);
        } else if characters.as_str().starts_with("u{") {
            let digits: String = characters.by_ref().skip(2).take_while(|it| *it != '}').collect();
            text.extend(u32::from_str_radix(&digits, 16).ok().and_then(char::from_u32));
        } else {
            characters.next();
            text.push(' ');
        }
    }
    (text, characters.as_str())
}

/// Removes the punctuation around a word, and a possessive ending.
fn bare(word: &str) -> &str {
    word.trim_matches(|character: char| !character.is_alphanumeric()).trim_end_matches("'s")
}

fn is_year(word: &str) -> bool {
    word.len() == 4 && word.parse().is_ok_and(|year: u16| (1900..2100).contains(&year))
}

/// Returns the names at the end of `words`. They are the authors and the venue of a citation if a
/// year follows.
fn names_at_end<'a>(words: &[&'a str]) -> Vec<&'a str> {
    let mut names = Vec::new();
    for (distance, word) in words.iter().rev().enumerate() {
        let is_name = bare(word).starts_with(char::is_uppercase);
        // A number with a dot is the version of a product, as in "Kubernetes 1.30, 2024".
        let is_number = word.starts_with(|it: char| it.is_ascii_digit()) && !word.contains('.');
        let is_volume = is_number && word.ends_with(',');
        let is_connective =
            ["et", "al"].contains(&bare(word)) || distance > 0 && ["&", "and"].contains(word);
        let ends_clause = word.ends_with([';', ':', '.', ')', ']']) && !is_connective;
        if ends_clause || !(is_name || is_volume || is_connective) {
            break;
        }
        if is_name {
            names.insert(0, bare(word));
        }
        if word.starts_with(['(', '[']) {
            break;
        }
    }
    names
}

struct Bibliography(&'static [Source]);

impl Bibliography {
    fn by_first_author(&self, author: &str) -> Vec<&'static Source> {
        let is_first = |source: &&Source| source.name.split(' ').next().map(bare) == Some(author);
        self.0.iter().filter(is_first).collect()
    }

    /// A work is identified by its first author and year. A single name may also be a word of its
    /// title or venue, as in "Dynamo (2007)".
    fn has(&self, names: &[&str], year: &str) -> bool {
        let is_of_year = |source: &&Source| source.name.contains(year);
        let mut works = names.iter().map(|name| self.by_first_author(name));
        if let Some(works) = works.find(|works| !works.is_empty()) {
            return works.iter().any(is_of_year);
        }
        let sources = self.0.iter().filter(is_of_year);
        let mut words = sources.flat_map(|it| it.title.split(' ').chain(it.venue.split(' ')));
        words.any(|word| names == [bare(word)])
    }

    /// Returns each citation in `text`, and true if its work is listed. A citation has one of the
    /// forms "Name 1996", "Name et al." and "RFC 9000".
    fn citations(&self, text: &str) -> Vec<(String, bool)> {
        let words: Vec<_> = text.split_whitespace().collect();
        let citation = |index: usize| {
            let (word, next) =
                (bare(words[index]), words.get(index + 1).map_or("", |next| bare(next)));
            if word == "RFC" && next.parse::<u16>().is_ok() {
                let name = format!("RFC {next}");
                let is_listed = self.0.iter().any(|source| source.name == name);
                return Some((name, is_listed));
            }
            if next == "et" && words.get(index + 2).is_some_and(|word| bare(word) == "al") {
                return Some((format!("{word} et al."), !self.by_first_author(word).is_empty()));
            }
            // The authors of an RFC are listed under its number.
            if !is_year(word) || words.get(index + 1) == Some(&"(RFC") {
                return None;
            }
            let names = names_at_end(&words[..index]);
            let is_date = DATE_WORDS.split(' ').any(|word| names.last() == Some(&word));
            let is_citation = !names.is_empty() && !is_date;
            is_citation.then(|| (format!("{} {word}", names.join(" ")), self.has(&names, word)))
        };
        (0..words.len()).filter_map(citation).collect()
    }
}

#[test]
fn every_cited_work_is_among_the_sources() {
    let bibliography = Bibliography(reference::sources());
    let (mut count, mut missing) = (0, BTreeSet::new());
    for file in FOLDERS.iter().flat_map(|folder| files(&root().join(folder))) {
        let is_text = EXTENSIONS.iter().any(|it| file.extension() == Some(it.as_ref()));
        let is_test = file.starts_with(root().join("crates/diagrams/catalogue/tests"));
        if !is_text || is_test || file.ends_with("reference/sources.toml") {
            continue;
        }
        let text =
            fs::read_to_string(&file).unwrap_or_else(|it| panic!("{}: {it}", file.display()));
        let texts = texts(&text);
        for (citation, is_listed) in texts.iter().flat_map(|text| bibliography.citations(text)) {
            count += 1;
            if !is_listed {
                missing.insert(format!("{citation}, in {}", file.display()));
            }
        }
    }
    assert!(missing.is_empty(), "add these works to content/reference/sources.toml: {missing:#?}");
    assert!(count > 500, "only {count} citations were found");
}

#[test]
fn the_scan_finds_each_form_of_citation() {
    let code = r#"
        /// A parameter's help. [Unlisted &
        /// Other 1991; Lynch 1996, sec. 6.2]
        let quote = '"'; // A comment is not for readers (Ignored 1999).
        f("Dynamo (2007) and Nobody et al. disagree (Fischer, Lynch & Paterson, JACM 1996).", 2000);
        f("See RFC 1, RFC 9000 and Most\u{e9}faoui \
           2015, measured in April 2024. (Stranger, OSDI 2012; Abadi, IEEE Computer 45(2), 2013)");
    "#;
    let bibliography = Bibliography(reference::sources());
    let found: Vec<_> = texts(code).iter().flat_map(|text| bibliography.citations(text)).collect();
    let expected = [
        ("Unlisted Other 1991", false),
        ("Lynch 1996", true),
        ("Dynamo 2007", true),
        ("Nobody et al.", false),
        ("Fischer Lynch Paterson JACM 1996", false),
        ("RFC 1", false),
        ("RFC 9000", true),
        ("Mostéfaoui 2015", true),
        ("Stranger OSDI 2012", false),
        ("Abadi IEEE Computer 2013", false),
    ];
    assert_eq!(found, expected.map(|(citation, is_listed)| (citation.to_owned(), is_listed)));
}

#[test]
fn no_source_is_listed_twice() {
    let names: Vec<_> = reference::sources().iter().map(|source| &source.name).collect();
    assert_eq!(names.windows(2).find(|pair| pair[0] == pair[1]), None);
}
