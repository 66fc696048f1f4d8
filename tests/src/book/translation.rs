//! The chapter as a book in another language.

use super::{BuiltBook, anchor, chapter_source};
use content::languages::Language;
use i18n::translate_content;
use mdbook_driver::config::Config;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The fonts of a language whose letters the English book's fonts lack.
struct Fonts {
    language: &'static str,
    /// The families that the PDF needs, for its text and for its pictures.
    families: [&'static str; 2],
    /// The Debian package that has these families.
    package: &'static str,
    /// The punctuation marks that Latin fonts also have, but draw too narrow, as a CSS range.
    punctuation: &'static str,
    /// The style rules that the script needs.
    rules: &'static str,
}

const FONTS: [Fonts; 1] = [Fonts {
    language: "zh-Hans",
    families: ["Noto Serif CJK SC", "Noto Sans CJK SC"],
    package: "fonts-noto-cjk",
    punctuation: "U+2014,U+201C-201D,U+2026",
    // Chinese has no italics. The references are English.
    rules: "body{line-height:1.7}\nem{font-style:normal;font-weight:600}\n\
            img~a em{font-weight:inherit}\n\
            #references~ul em{font-style:italic;font-weight:inherit}\n",
}];

/// The folder within the book's output folder that receives the translated source.
const SOURCE_FOLDER: &str = "source";

impl BuiltBook {
    /// Translates the chapter's sections in `files`, and builds them into the folder `dir`.
    ///
    /// # Panics
    /// Panics if the build fails.
    pub fn translated_chapter(
        dir: PathBuf,
        base: &str,
        language: &Language,
        files: &[String],
    ) -> Self {
        let source = dir.join(SOURCE_FOLDER);
        fs::create_dir_all(&source).expect("a folder");
        let previous = i18n::set_catalogue(Some(language.whole().catalogue()));
        write_sections(&source, language, files);
        write_style_sheets(&source, language);
        i18n::set_catalogue(previous);
        let book = Self::build(dir, &source, base);
        assert!(book.succeeded, "{}", book.preprocessor_log());
        book
    }

    /// Converts the translated chapter to `chapter.epub`, which uses the reader's own fonts.
    ///
    /// # Panics
    /// Panics if Pandoc fails.
    pub fn write_translated_epub(&self) {
        // The extension `attributes` reads the ids of the headings. Pandoc's search for bare
        // addresses would hide the emphasis between a link and the next space.
        let format = "--from=gfm+smart+attributes-autolink_bare_uris";
        self.run_pandoc(&self.dir.join(SOURCE_FOLDER), &[format]);
    }

    /// Prints the translated chapter to `chapter.pdf`, after [`Self::write_translated_epub`].
    ///
    /// # Errors
    /// Returns a message that names the font to install, if the language needs one that is missing.
    ///
    /// # Panics
    /// Panics if Chromium fails.
    pub fn write_translated_pdf(&self, language: &Language) -> Result<(), String> {
        if let Some(Fonts { families, package, .. }) = fonts(language)
            && let Some(family) = families.iter().find(|family| !is_installed(family))
        {
            return Err(format!(
                "The {} PDF was not written, because `fc-list` does not find the font {family}. \
                 Install that font and fontconfig. On Debian or Ubuntu, run `apt install {package} \
                 fontconfig`.",
                language.tag
            ));
        }
        self.print_pdf();
        Ok(())
    }
}

fn fonts(language: &Language) -> Option<&'static Fonts> {
    FONTS.iter().find(|fonts| fonts.language == language.tag)
}

fn is_installed(family: &str) -> bool {
    Command::new("fc-list").arg(family).output().is_ok_and(|output| !output.stdout.is_empty())
}

fn read_source(file: &str) -> String {
    fs::read_to_string(chapter_source().join(file)).expect("a file of the chapter")
}

/// Writes the translated sections, the summary and `book.toml`.
fn write_sections(source: &Path, language: &Language, files: &[String]) {
    let config = Config::from_disk(chapter_source().join("book.toml")).expect("book.toml");
    let english_title = config.book.title.unwrap_or_default();
    let title = translate_content(&english_title).replace('\u{200b}', "");
    let mut summary = format!("# {title}\n\n");
    for file in files {
        let english = read_source(file);
        let text = po_files::chapter::translate(&english);
        let heading = text.lines().next().unwrap_or_default().trim_start_matches("# ");
        _ = writeln!(summary, "- [{heading}]({file})");
        let text = with_translated_links(&with_english_ids(&text, &english), language);
        fs::write(source.join(file), text).expect("a file");
    }
    let notice = [
        "A language model wrote this translation, and no native speaker has reviewed it.",
        "How to correct the translation",
    ];
    let [notice, link] = notice.map(translate_content);
    let first = source.join(&files[0]);
    let text = fs::read_to_string(&first).expect("the first section");
    let notice = format!("\n\n> {notice} [{link}](../docs/translating/)\n\n");
    fs::write(first, text.replacen("\n\n", &notice, 1)).expect("a file");
    fs::write(source.join("SUMMARY.md"), summary).expect("a file");

    let setting = format!("language = {:?}", language.tag);
    let settings = read_source("book.toml")
        .replace(&format!("{english_title:?}"), &serde_json::json!(title).to_string())
        .replace("language = \"en\"", &setting)
        .replace("[preprocessor.bivalent]", &format!("[preprocessor.bivalent]\n{setting}"));
    fs::write(source.join("book.toml"), settings).expect("a file");
}

/// Gives each heading of a translated section the id of its original, so that links still work.
fn with_english_ids(text: &str, english: &str) -> String {
    let title = |line: &'_ str| {
        let (marks, title) = line.split_once(' ')?;
        ["#", "##", "###"].contains(&marks).then(|| anchor(title))
    };
    let mut ids = english.lines().filter_map(title);
    let mut out = String::new();
    for line in text.lines() {
        _ = match title(line).and_then(|_| ids.next()) {
            Some(id) => writeln!(out, "{line} {{#{id}}}"),
            None => writeln!(out, "{line}"),
        };
    }
    out
}

/// Makes each link to the site lead to the translated page, if there is one.
fn with_translated_links(text: &str, language: &Language) -> String {
    const LINK: &str = "](../";
    let mut pieces = text.split(LINK);
    let mut out = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let address = piece.split(')').next().unwrap_or_default();
        let folder =
            site::versions::folder(site::versions::is_translated(address).then_some(language));
        _ = write!(out, "{LINK}{folder}{piece}");
    }
    out
}

/// Writes the script, and the English style sheets with the language's label for folds and its fonts.
fn write_style_sheets(source: &Path, language: &Language) {
    let label = translate_content("Optional").replace(['"', '\\', '\n', '\u{200b}'], "");
    for file in ["book.css", "folds.js", "tab-stops.js"] {
        fs::write(source.join(file), read_source(file)).expect("a file");
    }
    for file in ["epub.css", "print.css"] {
        let mut css = read_source(file).replace("\"Optional\"", &format!("\"{label}\""));
        // The notice is a quotation, and its link must be visible on paper too.
        css += "blockquote a{text-decoration:underline}\n";
        if let Some(Fonts { families: [family, _], punctuation, rules, .. }) = fonts(language) {
            css += rules;
            if file == "print.css" {
                _ = writeln!(
                    css,
                    "@font-face{{font-family:Marks;src:local({family:?});unicode-range:{punctuation}}}\n\
                     body{{font-family:Marks,\"Liberation Serif\",{family:?},serif}}"
                );
            }
        }
        fs::write(source.join(file), css).expect("a file");
    }
}
