//! Finds the file and the line from which a line of a chapter came.
//!
//! mdBook passes only the text that earlier preprocessors have written. This module therefore reads
//! the chapter's files again, follows each `{{#include}}`, and matches the lines by their text.

use std::fs;
use std::path::{Path, PathBuf};

/// mdBook's limit on nested includes.
const DEPTH_MAX: usize = 10;

/// The source lines of one chapter.
pub struct SourceMap<'a> {
    file: &'a Path,
    chapter: &'a str,
    lines: Vec<SourceLine>,
}

struct SourceLine {
    file: PathBuf,
    number: usize,
    text: String,
}

impl<'a> SourceMap<'a> {
    /// Reads the sources of the text `chapter`, whose `file` is relative to the folder `root`.
    #[must_use]
    pub fn read(root: &Path, file: &'a Path, chapter: &'a str) -> Self {
        let mut lines = read_lines(root, file, "");
        if !lines.iter().map(|line| &line.text).eq(chapter.lines()) {
            lines = with_includes(root, lines, 0);
        }
        Self { file, chapter, lines }
    }

    /// Returns `FILE:LINE` for a line of the chapter. If another preprocessor has written that
    /// line, the result says that its number is not that of the file.
    #[must_use]
    pub fn location(&self, line: usize) -> String {
        let text = self.chapter.lines().nth(line.saturating_sub(1)).unwrap_or_default();
        let copies: Vec<_> =
            (1..).zip(self.chapter.lines()).filter(|(_, it)| *it == text).collect();
        let sources: Vec<_> = self.lines.iter().filter(|it| it.text == text).collect();
        match copies.iter().position(|(number, _)| *number == line) {
            Some(index) if copies.len() == sources.len() => {
                format!("{}:{}", sources[index].file.display(), sources[index].number)
            }
            _ if self.lines.is_empty() => format!("{}:{line}", self.file.display()),
            _ => format!("{}:{line} (after preprocessing)", self.file.display()),
        }
    }
}

/// Reads a `part` of a file: a line, a range such as `2:10`, an anchor, or everything if it is empty.
fn read_lines(root: &Path, file: &Path, part: &str) -> Vec<SourceLine> {
    let text = fs::read_to_string(root.join(file)).unwrap_or_default();
    let lines = (1..)
        .zip(text.trim_start_matches('\u{feff}').lines())
        .map(|(number, text)| SourceLine { file: file.to_owned(), number, text: text.to_owned() });
    let (first, last) = part.split_once(':').unwrap_or((part, part));
    if first.chars().all(|char| char.is_ascii_digit()) {
        let range = first.parse().unwrap_or(1)..=last.parse().unwrap_or(usize::MAX);
        return lines.filter(|line| range.contains(&line.number)).collect();
    }
    let has = |line: &SourceLine, mark: &str| {
        let ends_name = |char: char| !char.is_alphanumeric() && !"_-".contains(char);
        line.text.split_once(mark).and_then(|(_, rest)| rest.trim().split(ends_name).next())
            == Some(first)
    };
    lines.skip_while(|it| !has(it, "ANCHOR:")).take_while(|it| !has(it, "ANCHOR_END:")).collect()
}

/// Replaces each line that has an `{{#include}}` with the included lines.
fn with_includes(root: &Path, lines: Vec<SourceLine>, depth: usize) -> Vec<SourceLine> {
    let included = |line: &SourceLine| {
        let (before, rest) = line.text.split_once("{{")?;
        let (argument, after) = rest.trim_start().strip_prefix("#include")?.split_once("}}")?;
        if before.ends_with('\\') || depth == DEPTH_MAX {
            return None;
        }
        let (name, part) = argument.trim().split_once(':').unwrap_or((argument.trim(), ""));
        let mut lines = read_lines(root, &line.file.parent()?.join(name), part);
        lines = with_includes(root, lines, depth + 1);
        lines.first_mut()?.text.insert_str(0, before);
        lines.last_mut()?.text.push_str(after);
        Some(lines)
    };
    lines.into_iter().flat_map(|line| included(&line).unwrap_or_else(|| vec![line])).collect()
}
