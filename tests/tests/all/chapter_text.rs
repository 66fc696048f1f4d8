//! The source of the chapter, in `content/chapter/`: its length, its figures and its citations.
//!
//! The *main path* is everything outside the folds, with the titles of the folds.

use mdbook_bivalent::FigureCount;
use std::collections::BTreeSet;
use std::fs;
use suite::book::{BuiltBook, chapter_files, chapter_source, folder};

const EXERCISES: &str = "11-exercises.md";

fn section(file: &str) -> String {
    fs::read_to_string(chapter_source().join(file)).expect(file)
}

fn chapter() -> String {
    chapter_files().iter().map(|file| section(file) + "\n").collect()
}

/// Returns the pieces of the chapter between its code fences. Prose and code blocks alternate.
fn pieces() -> Vec<String> {
    chapter().split("```").map(str::to_owned).collect()
}

/// Returns a text without the section "References", and that section.
fn split_references(text: &str) -> (String, String) {
    let (before, rest) = text.split_once("\n## References\n").unwrap_or((text, ""));
    let (references, after) = rest.split_at(rest.find("\n#").unwrap_or(rest.len()));
    (format!("{before}{after}"), references.to_owned())
}

/// Returns the prose without the section "References", and that section.
fn prose_and_references() -> (String, String) {
    split_references(&pieces().into_iter().step_by(2).collect::<String>())
}

/// Returns the main path of a text, without the references.
fn main_path(markdown: &str) -> String {
    let path = without(markdown, "</summary>", "</details>").replace("<details>\n<summary>", "");
    split_references(&path).0
}

/// Returns the contents of the `bivalent` blocks, without their comments.
fn figures() -> Vec<String> {
    let blocks = pieces().into_iter().skip(1).step_by(2);
    let bodies = blocks.filter_map(|block| block.strip_prefix("bivalent\n").map(str::to_owned));
    let is_kept = |line: &&str| !line.starts_with(['#', '\n']);
    bodies.map(|body| body.split_inclusive('\n').filter(is_kept).collect()).collect()
}

/// Returns the quoted value of a block's option.
fn option<'a>(block: &'a str, key: &str) -> Option<&'a str> {
    block.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(" = \"")?.strip_suffix('"'))
}

/// Returns true for a line of a block that gives the figure's caption, or a part of it.
fn is_caption(line: &str) -> bool {
    line.starts_with("caption = ") || line.starts_with("legend = ")
}

/// Removes each part of a text from `open` to `close`.
fn without(text: &str, open: &str, close: &str) -> String {
    let mut parts = text.split(open);
    let mut kept = parts.next().unwrap_or_default().to_owned();
    kept.extend(parts.map(|part| part.split_once(close).map_or(part, |(_, rest)| rest)));
    kept
}

/// Counts the words of a text, without the addresses and titles of its links.
fn word_count(prose: &str) -> usize {
    let text = without(prose, "](", ")");
    text.split_whitespace().filter(|word| word.contains(char::is_alphanumeric)).count()
}

fn position_of(file: &str) -> usize {
    chapter_files().iter().position(|other| other == file).expect(file)
}

#[test]
fn cap_comes_before_flp() {
    assert!(position_of("04-cap.md") < position_of("03-flp.md"));
}

/// Returns the numbers of words before, between and after the figures of a text's main path.
fn gaps(markdown: &str) -> Vec<usize> {
    let (mut gaps, mut words) = (Vec::new(), 0);
    for (index, piece) in main_path(markdown).split("```").enumerate() {
        if index % 2 == 0 {
            words += word_count(piece);
        } else if piece.starts_with("bivalent\n") {
            gaps.push(std::mem::take(&mut words));
        }
    }
    gaps.push(words);
    gaps
}

#[test]
fn a_gap_counts_only_visible_prose_and_ends_only_at_a_figure() {
    let text = "One [two](a \"b\")\n```python\nx\n```\nthree\n```bivalent\ncap\nA crashes\n```\n\
                <details>\n<summary>Hint</summary>\n\nFolded\n\n```bivalent\ncap\n```\n\n\
                </details>\n\nfour";
    assert_eq!(gaps(text), [3, 2]);
}

#[test]
fn a_figure_comes_within_150_words_and_then_every_400_until_the_exercises() {
    let mut text = String::new();
    for file in &chapter_files()[..position_of(EXERCISES)] {
        // A gap continues from one section into the next.
        text += &section(file);
        let gaps = gaps(&text);
        assert!(gaps[0] <= 150, "{} words before the first figure", gaps[0]);
        assert!(gaps.iter().all(|words| *words <= 400), "the gaps to the end of {file}: {gaps:?}");
    }
}

#[test]
fn each_section_before_the_exercises_has_a_median_of_at_most_150_words_between_figures() {
    for file in &chapter_files()[..position_of(EXERCISES)] {
        let mut gaps = gaps(&section(file));
        gaps.sort_unstable();
        let middle_two = gaps[(gaps.len() - 1) / 2] + gaps[gaps.len() / 2];
        assert!(middle_two <= 2 * 150, "the gaps of {file}: {gaps:?}");
    }
}

/// The style sheets move every quotation that is one paragraph in italics into the margin.
#[test]
fn each_of_the_six_margin_questions_ends_a_section_of_the_main_path() {
    let text = without(&chapter(), "<details>", "</details>");
    let blocks: Vec<_> = text.split("\n\n").map(str::trim).filter(|it| !it.is_empty()).collect();
    let mut questions = Vec::new();
    for pair in blocks.windows(2).filter(|pair| pair[0].starts_with("> *")) {
        assert!(pair[0].ends_with("?*") && pair[1].starts_with('#'), "{pair:?}");
        questions.push(pair[0]);
    }
    assert_eq!(questions.len(), chapter().matches("\n\n> *").count(), "a question is folded");
    for subject in ["invariant", "act now", "uncertainty", "degrade", "boundary", "physics"] {
        let count = questions.iter().filter(|question| question.contains(subject)).count();
        assert_eq!(count, 1, "questions with {subject:?} among {questions:?}");
    }
}

#[test]
fn each_exercise_has_a_figure_to_try_and_then_a_folded_hint_and_answer() {
    let text = section(EXERCISES);
    let exercises: Vec<_> = text.split("\n### ").skip(1).collect();
    assert_eq!(exercises.len(), 3);
    for exercise in exercises {
        let exercise = exercise.split("\n## ").next().expect(exercise);
        let (_, rest) = exercise.split_once("```bivalent\n").expect(exercise);
        let (figure, rest) = rest.split_once("```").expect(exercise);
        assert!(option(figure, "params").is_some_and(|ids| ids != "none"), "no control: {figure}");
        assert!(option(figure, "instruction").is_some(), "no task: {figure}");
        assert!(figure.contains("\nexpect = \"with "), "no other design is checked: {figure}");
        let titles = rest.split("<summary>").skip(1).filter_map(|fold| fold.split('<').next());
        assert!(titles.collect::<Vec<_>>().ends_with(&["Hint", "Worked answer"]), "{exercise}");
    }
    assert!(text.contains("](../databases/)"), "the chapter does not lead to the databases");
}

/// The page and the books write a fold's title and its headings as HTML, without reading Markdown.
#[test]
fn every_fold_has_the_form_that_the_page_and_the_books_can_read() {
    for rest in chapter().split("<details").skip(1) {
        // A nested fold would leave the outer one without its end.
        let (fold, _) = rest.split_once("\n\n</details>\n\n").expect(rest);
        let (title, body) = fold.split_once("</summary>\n\n").expect(fold);
        let title = title.strip_prefix(">\n<summary>").expect(fold);
        let lines = body.split("```").step_by(2).flat_map(str::lines);
        for text in lines.filter(|line| line.starts_with('#')).chain([title]) {
            assert!(!text.contains(['*', '`', '<', '[', '\n']), "{text} is not plain text");
            assert!(!text.starts_with("# "), "the section {text} is folded");
        }
    }
}

/// Returns the link of a block. For a scenario, this is the compiled link.
fn link_of(block: &str) -> String {
    let is_option = |line: &str| {
        line.contains(" = ") || (!line.contains(' ') && !["heal", "release"].contains(&line))
    };
    let (link, rest) = block.split_once('\n').expect(block);
    let lines = rest.lines().take_while(|line| !line.starts_with('<'));
    let statements: Vec<_> = lines.filter(|line| !is_option(line)).collect();
    if statements.is_empty() {
        return link.to_owned();
    }
    scenario::compile(&format!("{link}\n{}", statements.join("\n")), catalogue::ENTRIES)
        .expect(block)
        .link
}

/// Translators get the option `names`, but neither links nor statements.
#[test]
fn every_name_in_a_figure_can_be_translated_unless_it_is_a_first_name() {
    let is_word = |name: &str| {
        name.matches(char::is_alphabetic).count() > 1
            && !["Alice", "Bob", "Carol", "Dave"].contains(&name)
    };
    let mut missing = Vec::new();
    for block in figures() {
        let listed = option(&block, "names").unwrap_or_default().split(',');
        let ids: Vec<_> = listed.filter_map(|item| item.trim().split(':').next()).collect();
        let names = params::Link::parse(&link_of(&block)).0.names;
        for (id, name) in names.split(',').filter_map(|item| item.split_once(':')) {
            if is_word(name) && !ids.contains(&id) {
                missing.push(format!("{id}:{name} in {}", block.lines().next().expect("a link")));
            }
        }
    }
    assert_eq!(missing, [""; 0], "add these to the option `names`");
}

#[test]
fn every_figure_with_an_observer_checks_whether_the_runs_look_the_same() {
    let pairs: Vec<_> = figures().into_iter().filter(|it| it.contains("\nobserver = ")).collect();
    assert!(!pairs.is_empty(), "no figure has an observer");
    for pair in pairs {
        let claims = pair.lines().filter_map(|line| line.strip_prefix("expect = \""));
        let mut parts = claims.flat_map(|claim| claim.split(": "));
        let is_checked = parts.any(|part| matches!(part, "indistinguishable" | "distinguishable"));
        assert!(is_checked, "this figure does not compare its runs: {pair}");
    }
}

#[test]
fn the_main_path_has_at_most_7_000_words_and_67_figures() {
    let gaps = gaps(&chapter());
    let (words, figures) = (gaps.iter().sum::<usize>(), gaps.len() - 1);
    assert!((5_000..=7_000).contains(&words) && figures <= 67, "{words} words, {figures} figures");
}

#[test]
fn the_chapter_with_its_folds_has_11_000_to_15_000_words_and_at_least_115_figures() {
    let (words, figures) = (word_count(&prose_and_references().0), figures().len());
    assert!((11_000..=15_000).contains(&words), "{words} words");
    assert!(figures >= 115, "{figures} figures");
}

/// A figure links to its diagram's page, unless it is bare.
#[test]
fn every_diagram_is_one_click_from_the_main_path() {
    let path = main_path(&chapter());
    let blocks = path.split("```").filter_map(|piece| piece.strip_prefix("bivalent\n"));
    let framed = blocks.filter(|block| !block.contains("\nbare\n"));
    let shown: Vec<_> = framed.filter_map(|block| block.split(['?', '\n']).next()).collect();
    let is_far = |id: &&str| !shown.contains(id) && !path.contains(&format!("](../{id}/"));
    let far: Vec<_> = catalogue::ENTRIES.iter().map(|entry| entry.id).filter(is_far).collect();
    assert_eq!(far, [""; 0]);
}

/// A citation in the text.
#[derive(Debug)]
struct Citation {
    /// The words that may be the first author's surname. In "Later, Gilbert and Lynch (2002)", they
    /// are "Gilbert" and "Later".
    surnames: Vec<String>,
    year: String,
}

/// Returns true for a year such as `1985` or `1985b`.
fn is_year(word: &str) -> bool {
    let digits = word.strip_suffix(|c: char| c.is_ascii_lowercase()).unwrap_or(word);
    digits.parse().is_ok_and(|year: u16| (1900..2100).contains(&year))
}

/// Returns the candidates for the first surname in the list of authors that ends `text`.
fn first_surnames(text: &str) -> Vec<String> {
    let name = |word: &str| {
        let word = word.trim_end_matches(',').trim_end_matches("'s").trim_matches(['*', '[', '(']);
        let is_name = word.starts_with(char::is_uppercase) && word.ends_with(char::is_alphabetic);
        is_name.then(|| word.to_owned())
    };
    let is_particle = |word: &&str| ["van", "von", "de", "der"].contains(word);
    let words: Vec<_> =
        text.split_whitespace().rev().filter(|word| !is_particle(word)).take(9).collect();
    match words[..] {
        [last, "et", first, ..] if last.starts_with("al.") => name(first).into_iter().collect(),
        [last, "and", first, ref rest @ ..] if name(last).and(name(first)).is_some() => {
            let listed = rest.iter().map_while(|word| name(word).filter(|_| word.ends_with(',')));
            name(first).into_iter().chain(listed).collect()
        }
        [last, ..] => name(last).into_iter().collect(),
        [] => Vec::new(),
    }
}

/// Returns the citations of the forms "(A 1985; B and C 2002)" and "A et al. (1985)".
fn citations(text: &str) -> Vec<Citation> {
    let mut found = Vec::new();
    for (start, _) in text.match_indices('(') {
        let inside = text[start + 1..].split(['(', ')']).next().unwrap_or_default();
        for part in inside.split(';') {
            let words: Vec<_> = part.split_whitespace().collect();
            let bare = |word: &str| word.trim_end_matches([',', ']']).to_owned();
            let Some(first) = words.iter().position(|word| is_year(&bare(word))) else { continue };
            let authors = words[..first].join(" ");
            let surnames = first_surnames(if first == 0 { &text[..start] } else { &authors });
            let years =
                words[first..].iter().map(|word| bare(word)).take_while(|word| is_year(word));
            found.extend(years.map(|year| Citation { surnames: surnames.clone(), year }));
        }
    }
    found.retain(|citation| !citation.surnames.is_empty());
    found
}

/// Returns the last word of the first author's surname, and the year, of an entry such as
/// "Gilbert, S., and Lynch, N. (2002). Title".
fn surname_and_year(entry: &str) -> Option<(&str, &str)> {
    let surname = entry.split([',', '(']).next()?.split_whitespace().next_back()?;
    Some((surname.trim_end_matches('.'), entry.split(['(', ')']).find(|word| is_year(word))?))
}

#[test]
fn every_citation_has_a_reference_and_every_reference_is_cited() {
    let (prose, references) = prose_and_references();
    let entries =
        references.split("\n- ").skip(1).map(|entry| surname_and_year(entry).expect(entry));
    let (entries, mut uncited): (Vec<_>, BTreeSet<_>) = entries.map(|entry| (entry, entry)).unzip();
    assert!(!entries.is_empty(), "the chapter has no list under \"## References\"");
    assert_eq!(entries.len(), uncited.len(), "tell works apart as 1985a and 1985b: {entries:?}");
    let blocks: String = pieces().into_iter().skip(1).step_by(2).collect();
    let captions: Vec<_> = blocks.lines().filter(|line| is_caption(line)).collect();
    let mut unlisted = citations(&[prose, captions.join("\n")].concat());
    unlisted.retain(|Citation { surnames, year }| {
        let entry = surnames
            .iter()
            .find_map(|name| entries.iter().find(|entry| entry.0 == name && entry.1 == year));
        entry.inspect(|entry| _ = uncited.remove(*entry)).is_none()
    });
    assert!(unlisted.is_empty(), "these citations have no reference: {unlisted:?}");
    assert!(uncited.is_empty(), "these references are never cited: {uncited:?}");
}

#[test]
fn each_form_of_citation_is_found() {
    let text = "It holds (Lamport 1978, 1998; Gilbert and\nLynch 2002; see Fischer et al. 1985a). \
                Dwork, Lynch and Stockmeyer (1988) agree, and Abadi's (2012) rule and van Renesse \
                and Schneider (2004) do too, unlike the outage (in 2020) of [Raft](../cap/).";
    let found = citations(text)
        .into_iter()
        .map(|cited| format!("{} {}", cited.surnames.join("/"), cited.year));
    let expected = "Lamport 1978, Lamport 1998, Gilbert 2002, Fischer 1985a, Lynch/Dwork 1988, \
                    Abadi 2012, Renesse 2004";
    assert_eq!(found.collect::<Vec<_>>().join(", "), expected);
    assert_eq!(surname_and_year("van Renesse, R. (2004). Chains."), Some(("Renesse", "2004")));
}

#[test]
fn the_chapter_uses_every_diagram_and_every_figure_has_an_expectation() {
    let blocks = figures();
    let mut used = BTreeSet::new();
    for block in &blocks {
        // This matches the option `expect`, and a scenario's statement too.
        assert!(block.contains("\nexpect "), "this figure has no expectation: {block}");
        used.extend(block.split(['?', '\n']).next());
    }
    assert_eq!(used, catalogue::ENTRIES.iter().map(|entry| entry.id).collect());
}

/// On paper, a figure may move to the next page, so the text names each one by its number.
#[test]
fn the_text_refers_to_every_figure_by_its_number() {
    let (prose, _) = prose_and_references();
    // A bare figure without a caption has no number, and stays in its place.
    let has_number = |block: &str| !block.contains("\nbare\n") || block.lines().any(is_caption);
    let (count, mut before, mut links) = (FigureCount::default(), String::new(), BTreeSet::new());
    for [text, block] in pieces().as_chunks().0 {
        before += text;
        if let Some(label) = option(block, "label").filter(|_| has_number(block)) {
            let is_folded = before.rfind("<details") > before.rfind("</details>");
            links.insert(format!("Figure {}](#{label}", count.next(is_folded)));
        }
    }
    let starts = prose.match_indices("[Figure ").map(|(start, _)| &prose[start + 1..]);
    let found: BTreeSet<_> =
        starts.filter_map(|rest| Some(rest.split_once(')')?.0.to_owned())).collect();
    assert_eq!(found, links);
}

/// The site's page, the EPUB and the PDF join the sections, so an anchor must name one heading.
#[test]
fn no_two_headings_are_the_same() {
    let prose: String = pieces().into_iter().step_by(2).collect();
    let mut seen = BTreeSet::new();
    for heading in prose.lines().filter(|line| line.starts_with('#')) {
        assert!(seen.insert(heading.trim_start_matches('#').to_lowercase()), "{heading}");
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn every_expectation_of_the_chapter_is_met() {
    BuiltBook::chapter(folder("chapter-expectations"), "https://example.org");
}

#[test]
fn the_style_sheet_of_the_epub_has_nothing_that_epubcheck_rejects() {
    let css = section("epub.css");
    for form in [":has(", ":is(", "@bottom-", "@top-"] {
        assert!(!css.contains(form), "move {form} to print.css");
    }
}
