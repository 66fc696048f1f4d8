//! Finds the source code of a test.

use std::fs;
use std::path::{Path, PathBuf};

/// The code that decides which diagrams and data a test uses.
#[derive(Default)]
pub(super) struct TestSource {
    /// The files of the test's module and of the modules around it, outermost first.
    pub(super) files: Vec<PathBuf>,
    /// The code of those files, without their comments and their other tests.
    pub(super) code: String,
    /// The code of the test's own function.
    pub(super) function: String,
}

impl TestSource {
    /// Reads the test with a name such as `a::b::c`, from a program whose modules are in `folder`.
    pub(super) fn read(folder: &Path, name: &str) -> Self {
        let (modules, function) = name.rsplit_once("::").unwrap_or(("", name));
        let (mut path, mut source) = (folder.to_owned(), Self::default());
        for module in modules.split("::") {
            path.push(module);
            for file in [path.with_extension("rs"), path.join("mod.rs")] {
                if let Ok(code) = fs::read_to_string(xtask::root().join(&file)) {
                    source.code += &without_other_tests(&code, function);
                    let rest = code.split_once(&format!("\nfn {function}(")).unwrap_or_default().1;
                    source.function += rest.split("\n}\n").next().unwrap_or_default();
                    source.files.push(file);
                }
            }
        }
        source
    }

    /// Returns the source without the helpers of its module.
    pub(super) fn without_helpers(&self) -> Self {
        Self { files: self.files.clone(), code: self.function.clone(), function: String::new() }
    }

    /// Returns true if the code has a word, outside any longer word or id.
    pub(super) fn mentions(&self, word: &str) -> bool {
        let is_in_word = |it: char| it.is_alphanumeric() || it == '_' || it == '-';
        self.code.match_indices(word).any(|(start, _)| {
            !self.code[..start].ends_with(is_in_word)
                && !self.code[start + word.len()..].starts_with(is_in_word)
        })
    }

    /// Returns true if the code has the id of a diagram at the start of a link or of a folder.
    pub(super) fn names_diagram(&self, id: &str) -> bool {
        let in_text = ["\"", "'", " ", "\\n"].iter().any(|before| {
            let is_quote = matches!(*before, "\"" | "'");
            let ends: &[&str] = if is_quote { &["\"", "'", "\\", ";", " "] } else { &["\"", " -"] };
            ends.iter().any(|after| self.code.contains(&format!("{before}{id}{after}")))
        });
        let module = id.replace('-', "_");
        let is_own_module = |file: &PathBuf| {
            let stem = file.file_stem().unwrap_or_default().to_string_lossy();
            stem == module || stem.starts_with(&format!("{module}_"))
        };
        in_text
            || ["?", "/"].iter().any(|after| self.code.contains(&format!("{id}{after}")))
            || self.files.first().is_some_and(is_own_module)
    }
}

/// Removes the comments of a formatted Rust file, and its top-level tests except one.
fn without_other_tests(code: &str, kept: &str) -> String {
    let signature = format!("\nfn {kept}(");
    let items = code.split_inclusive("\n}\n").map(|item| match item.split_once("#[test]\n") {
        Some((before, test))
            if !format!("\n{test}").contains(&signature) && !before.ends_with(' ') =>
        {
            before
        }
        _ => item,
    });
    let lines = items.flat_map(|item| item.split_inclusive('\n'));
    lines.filter(|line| !line.trim_start().starts_with("//")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const MODULE: &str = "//! Uses modes?n=3.\nconst START: &str = \"hol?cc=bbr\";\n\n\
        #[test]\n#[ignore]\nfn first() {\n    open(\"cap\");\n}\n\n\
        #[test]\nfn second() {\n    bivalent(\"run evidence-cost --json\");\n}\n";

    #[test]
    fn a_test_names_the_diagrams_of_its_own_code_and_of_its_helpers() {
        let named = |test| {
            let code = without_other_tests(MODULE, test);
            let source = TestSource {
                files: vec!["all/layers_map.rs".into()],
                code,
                ..TestSource::default()
            };
            let ids = ["cap", "evidence", "evidence-cost", "hol", "layers", "modes"];
            ids.into_iter().filter(|id| source.names_diagram(id)).collect::<Vec<_>>()
        };
        assert_eq!(named("first"), ["cap", "hol", "layers"]);
        assert_eq!(named("second"), ["evidence-cost", "hol", "layers"]);
    }
}
