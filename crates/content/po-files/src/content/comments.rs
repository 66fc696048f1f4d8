//! Finds and translates the comments of a challenge's scripts.
//!
//! A message is a run of lines that hold only a comment, without their `//`. Its translation has
//! the same number of lines, so every line of code keeps its text and its number.

use super::translate_text;

const MARK: &str = "// ";

/// Returns the text of a line that holds only a comment.
fn comment(line: &str) -> Option<&str> {
    line.trim_start().strip_prefix(MARK)
}

/// Splits a script into comments, each with its key, and single lines of code.
fn parts<'a>(lines: &'a [&'a str]) -> impl Iterator<Item = (&'a [&'a str], Option<String>)> {
    lines.chunk_by(|first, second| comment(first).and(comment(second)).is_some()).map(|part| {
        let texts: Option<Vec<_>> = part.iter().map(|line| comment(line)).collect();
        (part, texts.map(|texts| texts.join("\n")))
    })
}

/// Returns the keys of the comments in their order, with repeats.
pub fn texts(script: &str) -> Vec<String> {
    let lines: Vec<_> = script.lines().collect();
    parts(&lines).filter_map(|(_, key)| key).collect()
}

/// Translates each comment in its place. A comment stays English if its translation would move code.
pub fn translate(script: &str) -> String {
    let lines: Vec<_> = script.lines().collect();
    let mut translated = Vec::new();
    for (part, key) in parts(&lines) {
        let text = key.and_then(|key| {
            let text = translate_text(&key);
            check(&key, &text).is_ok().then_some(text)
        });
        let Some(text) = text else {
            translated.extend(part.iter().map(|line| (*line).to_owned()));
            continue;
        };
        for (line, text) in part.iter().zip(text.split('\n')) {
            let indentation = &line[..line.len() - line.trim_start().len()];
            translated.push(format!("{indentation}{MARK}{text}"));
        }
    }
    translated.join("\n") + if script.ends_with('\n') { "\n" } else { "" }
}

/// Checks that a translation has the same line breaks as the English text.
pub fn check(english: &str, translation: &str) -> Result<(), String> {
    // An editor may end a line, and so a comment, at any of these characters.
    let is_break = |char: char| matches!(char, '\n' | '\r' | '\u{85}' | '\u{2028}' | '\u{2029}');
    if english.matches(is_break).eq(translation.matches(is_break)) {
        return Ok(());
    }
    Err("the translation must have as many lines as the English text".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Translation;

    const SCRIPT: &str =
        "// One\n// two.\nfn f() {\n    // Three.\n    g(\"// Three.\");\n\n    // Four.\n}\n";

    #[test]
    fn adjacent_comment_lines_are_one_text() {
        assert_eq!(texts(SCRIPT), ["One\ntwo.", "Three.", "Four."]);
        assert_eq!(translate(&SCRIPT.replace('\n', "\r\n")), SCRIPT);
    }

    #[test]
    fn a_translation_neither_adds_code_nor_moves_it() {
        for wrong in ["四\nh();", "四\rh();", "四\u{2028}h();"] {
            let mut translation = Translation::empty("zh").expect("a language");
            let pairs = [("One\ntwo.", "一\n二。"), ("Three.", "三。"), ("Four.", wrong)];
            translation.messages.extend(pairs.map(|(key, text)| (key.to_owned(), text.to_owned())));
            i18n::set_catalogue(Some(translation.catalogue()));
            let expected =
                SCRIPT.replace("One\n// two.", "一\n// 二。").replacen("Three.", "三。", 1);
            assert_eq!(translate(SCRIPT), expected);
        }
        i18n::set_catalogue(None);
    }
}
