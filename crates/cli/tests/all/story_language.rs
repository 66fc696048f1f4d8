//! Stories and pictures in another language than English.

use crate::call::{Output, folder};
use crate::manual::between;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::Value;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

const STORY: &str = include_str!("story_language/preis.toml");
const PO: &str = include_str!("story_language/preis.de.po");

/// A folder with a story and its PO file, which are not in the command's current folder.
struct Project(PathBuf);

impl Project {
    fn new(name: &str, story: &str, po: &str) -> Self {
        let project = Self(folder(&format!("language-{name}")));
        fs::create_dir(project.0.join("src")).expect("a folder");
        project.write("src/preis.toml", story);
        project.write("src/preis.de.po", po);
        project
    }

    fn write(&self, file: &str, text: &str) {
        fs::write(self.0.join(file), text).expect(file);
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.0.join(file)).expect(file)
    }

    fn command(&self, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.current_dir(&self.0).args(line.split(' '));
        command
    }

    fn call(&self, line: &str) -> Output {
        let output = self.command(line).output().expect("the command starts");
        let [out, err] =
            [output.stdout, output.stderr].map(|it| String::from_utf8(it).expect("text"));
        Output { status: output.status.code().expect("a status"), out, err }
    }

    /// Runs an action on the story, and returns its output. It must have no warning.
    fn story(&self, action: &str) -> String {
        let Output { status, out, err } = self.call(&format!("story {action} src/preis.toml"));
        assert_eq!((status, &*err), (0, ""), "{action}");
        out
    }
}

fn assert_has(text: &str, parts: &[&str]) {
    parts.iter().for_each(|part| assert!(text.contains(part), "{part}: {text}"));
}

/// Returns the JSON of the story in a link.
pub fn story_in(link: &str) -> Value {
    let data = URL_SAFE_NO_PAD.decode(link.trim().split_once("#story=").expect("a story").1);
    let json = miniz_oxide::inflate::decompress_to_vec_zlib(&data.expect("Base64")).expect("zlib");
    serde_json::from_slice(&json).expect("JSON")
}

/// Translates each message of a new PO file into capital letters.
fn in_capitals(po: &str) -> String {
    let (mut english, mut translated) = (String::new(), String::new());
    for line in po.lines() {
        match line.split_once(' ') {
            Some(("msgid" | "msgid_plural", text)) => {
                let parts = text.split_inclusive(['{', '}']);
                english = parts
                    .map(|it| if it.ends_with('}') { it.to_owned() } else { it.to_uppercase() })
                    .collect();
            }
            Some((keyword, "\"\"")) if keyword.starts_with("msgstr") => {
                translated += &format!("{keyword} {english}\n");
                continue;
            }
            _ => {}
        }
        translated += &format!("{line}\n");
    }
    translated
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn translating_the_written_file_leaves_no_english_in_the_pictures() {
    let names = STORY.lines().find(|line| line.starts_with("names")).expect("names");
    let story = STORY.replace(names, "names = { A = 'KÖLN', c1 = 'ANNA', x = 'PREIS' }");
    let project = Project::new("whole", &story, "");
    project.story("messages");
    let po = project.read("src/preis.de.po");
    let places = between(&po, "#: ", "\n");
    assert!((60..250).contains(&places.len()), "{}", places.len());
    assert_eq!((places[0], places[places.len() - 1]), ("picture", "after-a-change"));
    assert_has(&po, &["msgid \"Next\"", "msgid \"Show me\"", "msgid \"The answer is:\""]);
    assert!(!po.contains("Event log") && !po.contains("You chose"), "{po}");

    project.write("src/preis.de.po", &in_capitals(&po));
    assert_has(&project.story("check --strict"), &["Result: A read missed a write"]);
    for size in ["640x440", "360x300", "1200x600"] {
        project.story(&format!("render --no-animation --size {size}"));
        for svg in ["preis-1.svg", "preis-2.svg"].map(|file| project.read(file)) {
            let texts = svg.split("</text>").filter_map(|part| Some(part.rsplit_once('>')?.1));
            let text =
                texts.chain(between(&svg, "<desc>", "</desc>")).collect::<Vec<_>>().join(" ");
            let mut words = text.split(|c: char| !c.is_ascii_lowercase());
            assert!(text.contains("WRITE") && !words.any(|word| word.len() > 3), "{text}");
        }
    }
}

#[test]
#[ignore = "slow: cargo xtask test"]
fn a_reworded_message_is_a_warning_and_its_translation_is_kept() {
    let po = PO.replace("A read missed a write", "A read has missed a write");
    let project = Project::new("reworded", STORY, &po);
    let checked = project.call("story check src/preis.toml");
    assert_eq!(checked.status, 0);
    assert_has(
        &checked.err,
        &[
            "warning: src/preis.toml:6: messages that appear in English",
            "(1):\n  \"A read has missed a write\"",
        ],
    );
    // A figure without controls has far fewer runs in which to look for the old wording.
    project.write("src/preis.toml", &STORY.replace("language =", "controls = []\nlanguage ="));
    assert_eq!(project.call("story check src/preis.toml --strict").status, 1);
    project.story("messages");
    let kept = [
        "#, fuzzy",
        "msgid \"A read missed a write\"\nmsgstr \"Schreibzugriff verpasst\"",
        "msgid \"Question.\"\nmsgstr \"Frage.\"",
        "# Markup in a translation",
    ];
    assert_has(&project.read("src/preis.de.po"), &kept);
}

#[test]
fn every_output_has_the_translations_as_text() {
    let project = Project::new("outputs", STORY, PO);
    project.story("render --no-animation --strict");
    let svg = project.read("preis-2.svg");
    assert_has(&svg, &["veraltet gelesen: ", "&lt;b&gt;Riss", "Schreibzugriff verpasst"]);
    for host in ["", " --for docusaurus", " --for quarto"] {
        let markup = project.story(&format!("embed --images .{host}"));
        assert_has(
            &markup,
            &[" language=\"de\"", " data-translation=\"{&quot;language&quot;:&quot;de"],
        );
        assert!(!markup.contains("<b>"), "{markup}");
    }
    let quarto = project.story("embed --images . --for quarto");
    assert_has(
        &quarto,
        &["**\\*Schritt\\* 2.** Jürgen", "**Frage.** ", "**Antwort zu Schritt 1.** "],
    );

    let story = story_in(&project.story("link"));
    assert_eq!(
        [&story["language"], &story["translation"]["messages"]["Question."]],
        ["de", "Frage."]
    );

    project.story("render --no-animation --lang en");
    assert_has(&project.read("preis-2.svg"), &["A read missed a write"]);
    let rendered = project.call("render quorums?ev=pAB@0.3 --at 0.5s --lang src/preis.de.po");
    assert_has(&rendered.out, &["&lt;b&gt;Riss"]);
}

#[test]
fn an_offline_file_has_its_language_and_its_messages() {
    let project = Project::new("offline", STORY, PO);
    crate::story_html::write_site(&project.0.join("dist"), "cap");
    let link = STORY.lines().find(|line| line.starts_with("link")).expect("a link");
    let story = STORY
        .replace(link, "link = 'cap?v=1&len=1s'")
        .replace("expect.result", "alt")
        .replace("names", "# ");
    project.write("src/preis.toml", &story);
    project.story("html");
    let parts =
        ["<html lang=\"de\">", "<summary>Erstellt mit", "<p>&lt;i>Antwort&lt;/i> 1: 90 €</p>"];
    assert_has(&project.read("preis-offline.html"), &parts);

    project
        .write("src/preis.toml", &story.replace("\"de\"", "\"zh-Hans\"").replace("messages", "# "));
    project.story("html");
    let html = project.read("preis-offline.html");
    assert_has(&html, &["<html lang=\"zh-Hans\">", "Next&quot;:&quot;下"]);
}

#[test]
fn a_mistake_is_reported_with_its_file_and_line() {
    let large = format!("{PO}\nmsgid \"Play\"\nmsgstr \"{}\"\n", "a".repeat(33_000));
    for (story, po, message) in [
        (STORY.to_owned(), PO.replace("gelesen: {value}", "{wert}"), "preis.de.po:7: "),
        (STORY.to_owned(), PO.replace("Language: de", "Language: fr"), "language is \"fr\""),
        (STORY.replace("\"de\"", "\"Deutsch\""), PO.to_owned(), "preis.toml:5: language: "),
        (STORY.replace("preis.de", "other"), PO.to_owned(), "preis.toml:6: cannot read"),
        (STORY.to_owned(), large, "of which its translations take 33 KiB"),
    ] {
        let output = Project::new("mistakes", &story, &po).call("story link src/preis.toml");
        assert_eq!(output.status, 3, "{message}");
        assert_has(&output.err, &[message]);
    }
    let output = Project::new("mistakes", STORY, PO).call("render cap --lang de");
    assert_has(&output.err, &["is not built in", "zh-Hans"]);
}

#[test]
fn a_link_leaves_out_the_optional_translations_only_if_they_do_not_fit() {
    for (length, fits) in [(10, true), (33_000, false)] {
        let po = format!("{PO}\nmsgid \"Share this story\"\nmsgstr \"{}\"\n", "a".repeat(length));
        let output = Project::new("optional", STORY, &po).call("story link src/preis.toml");
        assert_eq!((output.status, output.err.contains("leaves out")), (0, !fits));
        let messages = &story_in(&output.out)["translation"]["messages"];
        assert_eq!(messages["Question."], "Frage.");
        assert_eq!(messages["Share this story"].is_string(), fits);
    }
}

#[test]
fn the_extension_of_a_translation_may_be_in_capitals() {
    let project = Project::new("capitals", &STORY.replace("preis.de.po", "DE.JSON"), "");
    project.write("DE.PO", PO);
    let output = project.call("render cap --lang DE.PO -o cap.svg");
    assert_eq!((output.status, &*output.err), (0, ""));
    assert_has(&project.read("cap.svg"), &["veraltet gelesen"]);

    let translation = po_files::Translation::parse(PO).expect("a translation");
    project.write("src/DE.JSON", &serde_json::json!(translation).to_string());
    assert_has(&project.call("story embed src/preis.toml").out, &["Schreibzugriff verpasst"]);
}

#[test]
fn bold_text_may_start_and_end_with_chinese_punctuation() {
    let story = "version = 1\n[[examples]]\ntitle = 'T'\nlink = 'cap?len=1s'\nmarkdown = true\n\
                 caption = '这就是**“过期读”**的根源，\\*不是\\*`读*。`'";
    let html = Project::new("bold", story, "").story("embed");
    assert_has(
        &html,
        &["这就是<strong>“过期读”</strong>的根源，&#42;不是&#42;<code>读&#42;。</code>"],
    );
}

#[test]
#[cfg(target_os = "linux")]
fn a_missing_font_is_named_for_the_language() {
    let project = Project::new("fonts", STORY, "msgid \"\"\nmsgstr \"Language: ja\\n\"\n");
    project.write(
        "fonts.conf",
        &format!("<fontconfig><dir>{}</dir></fontconfig>", project.0.display()),
    );
    for (language, font) in
        [("zh-Hans", "Noto Sans CJK SC"), ("src/preis.de.po", "Noto Sans CJK JP")]
    {
        let mut command =
            project.command(&format!("render cap?len=1s&names=A:東京 -o a.png --lang {language}"));
        let output = command.env("FONTCONFIG_FILE", project.0.join("fonts.conf")).output();
        let output = output.expect("the command starts");
        assert!(output.status.success());
        assert_has(&String::from_utf8_lossy(&output.stderr), &[font, "fonts-noto-cjk"]);
        let svg =
            project.command(&format!("render cap?len=1s&names=A:東京 --lang {language}")).output();
        assert_has(&String::from_utf8_lossy(&svg.expect("started").stdout), &[font, "xml:lang"]);
    }
}

#[test]
fn the_plural_formula_and_the_tag_of_a_gettext_file_reach_every_output() {
    let po = "msgid \"\"\nmsgstr \"Language: sr@latin\\n\"\n\
              \"Plural-Forms: nplurals=2; plural=n==1;\\n\"\n\
              msgid \"Blocked on {count} link\"\nmsgid_plural \"Blocked on {count} links\"\n\
              msgstr[0] \"SEVERAL {count}\"\nmsgstr[1] \"ONE {count}\"\n";
    let project = Project::new("formula", &STORY.replace("\"de\"", "\"sr_RS@latin\""), po);
    assert_has(
        &project.call("render quorums?ev=pAB@0.01,ic1-1@0.05&thrifty=off&t=0.5 --opening --lang src/preis.de.po").out,
        &["SEVERAL 3"],
    );
    let story = story_in(&project.story("link"));
    assert_eq!([&story["language"], &story["translation"]["formula"]], ["sr-Latn-RS", "n==1"]);
    assert_has(&project.story("embed"), &[" language=\"sr-Latn-RS\"", "&quot;n==1&quot;"]);
}

#[test]
fn a_regional_tag_finds_its_built_in_language_and_the_picture_is_searchable() {
    let project = Project::new("regions", STORY, PO);
    let picture = |tag: &str| project.call(&format!("render cap --lang {tag}")).out;
    assert_eq!(picture("en-US"), picture("en"));
    let chinese = picture("zh_CN");
    assert_has(&chinese, &["xml:lang=\"zh-CN\"", "客户端"]);
    assert!(!chinese.contains('\u{200b}') && !chinese.contains("。 "), "{chinese}");
}
