//! An author's project: the fixture in tests/hosts/, completed with code blocks from docs/books.md.

use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::{env, fs};
use suite::{book, site};

/// The address of the site in the manual's examples.
const EXAMPLE_SITE: &str = "https://example.org/bivalent";

/// A story whose texts are syntax in Markdown, MDX, Vue, Typst or LaTeX.
pub const AWKWARD_STORY: &str = include_str!("../../awkward-story.toml");

/// The plain text of that story's title, first caption and answers.
pub const AWKWARD_TEXTS: [&str; 7] = [
    "= {Two} *stars* & $1 or $2",
    "{{ x }} <b> a//b -- :tada: \\ é very bold `x` https://example.org/?a=1&b=@2.",
    "= 3",
    "+ 2",
    "[none]",
    "1. One",
    "a_b_ ~c~",
];

/// Returns the code blocks in one language from a section of docs/books.md, with the address of the
/// tests' own site.
pub fn snippets(section: &str, language: &str) -> Vec<String> {
    let manual = fs::read_to_string(xtask::root().join("docs/books.md")).expect("docs/books.md");
    let manual = manual.replace(EXAMPLE_SITE, site::url().trim_end_matches('/'));
    let (mut lines, mut heading, mut found) = (manual.lines(), "", Vec::new());
    while let Some(line) = lines.next() {
        heading = line.strip_prefix("## ").unwrap_or(heading);
        let info = line.trim_start_matches('`');
        let fence = &line[..line.len() - info.len()];
        if fence.len() >= 3 {
            let body: Vec<_> = lines.by_ref().take_while(|line| *line != fence).collect();
            found.extend((heading == section && info == language).then(|| body.join("\n") + "\n"));
        }
    }
    assert!(!found.is_empty(), "docs/books.md has no {language} block under {section}");
    found
}

/// Returns the first of [`snippets`].
pub fn snippet(section: &str, language: &str) -> String {
    snippets(section, language).remove(0)
}

/// A project in target/books/.
pub struct Project {
    pub dir: PathBuf,
}

impl Project {
    /// Copies a fixture to a folder called `name`, and writes the manual's story file into it.
    pub fn new(fixture: &str, name: &str) -> Self {
        let project = Self { dir: book::folder(name) };
        project.copy(&xtask::root().join("tests/hosts").join(fixture), ".");
        project.run(&snippet("Before you start", "sh"));
        project
    }

    /// Copies the contents of a folder into a folder of the project.
    pub fn copy(&self, from: &Path, to: &str) {
        let to = self.dir.join(to);
        fs::create_dir_all(&to).expect("a folder");
        xtask::tools::run(Command::new("cp").arg("-R").arg(from.join(".")).arg(to))
            .expect("a copy");
    }

    /// Links the hosts' npm packages into the project.
    pub fn link_packages(&self) {
        let packages = xtask::hosts::node_modules();
        self.run(&format!("mkdir node_modules && ln -s '{}'/* node_modules", packages.display()));
    }

    /// Runs a command of the conda environment, such as `quarto` or `typst`.
    pub fn run_in_conda(&self, command: &str) -> String {
        let prefix = xtask::hosts::conda_environment();
        self.run(&format!("micromamba run --prefix '{}' {command}", prefix.display()))
    }

    /// Adds text to the end of a file, which may be new.
    pub fn append(&self, file: &str, text: &str) {
        let opened = fs::File::options().create(true).append(true).open(self.dir.join(file));
        opened.and_then(|mut it| it.write_all(text.as_bytes())).expect(file);
    }

    pub fn read(&self, file: &str) -> String {
        fs::read_to_string(self.dir.join(file)).expect(file)
    }

    pub fn replace(&self, file: &str, old: &str, new: &str) {
        let text = self.read(file);
        assert!(text.contains(old), "{file} does not contain {old}");
        fs::write(self.dir.join(file), text.replace(old, new)).expect(file);
    }

    /// Runs a shell script that must succeed, and returns all its output.
    pub fn run(&self, script: &str) -> String {
        let (succeeded, output) = self.try_run(script);
        assert!(succeeded, "{script}\n{output}");
        output
    }

    /// Runs a shell script. Returns whether it succeeded, and all its output.
    pub fn try_run(&self, script: &str) -> (bool, String) {
        let output = self.command("sh").args(["-ec", script]).output().expect("sh");
        let Output { status, stdout, stderr } = output;
        (status.success(), String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned())
    }

    /// Serves a folder as a plain static host does, without the headers of `bivalent serve`.
    pub fn serve(&self, folder: &str) -> StaticServer {
        let mut python = self.command("python3");
        python.args(["-u", "-m", "http.server", "0", "--bind", "127.0.0.1", "--directory", folder]);
        let log = self.dir.with_extension("log");
        let requests = fs::File::create(&log).expect("a log");
        let server = python.stdout(Stdio::piped()).stderr(requests).spawn().expect("python3");
        let mut served = StaticServer { server, log, url: String::new() };
        let mut greeting = String::new();
        let stdout = served.server.stdout.as_mut().expect("a pipe");
        BufReader::new(stdout).read_line(&mut greeting).expect("a line");
        greeting.split(['(', ')']).nth(1).expect("an address").clone_into(&mut served.url);
        served
    }

    fn command(&self, program: &str) -> Command {
        let system = env::var_os("PATH").unwrap_or_default();
        let own = xtask::hosts::command_folders().into_iter().chain([site::commands()]);
        let path = env::join_paths(own.chain(env::split_paths(&system))).expect("a PATH");
        let mut command = Command::new(program);
        command.current_dir(&self.dir).env("PATH", path).stdin(Stdio::null());
        command
    }
}

/// A web server, which stops when it is dropped.
pub struct StaticServer {
    server: Child,
    log: PathBuf,
    /// The address, with a trailing slash.
    pub url: String,
}

impl StaticServer {
    /// Returns the log's line for each request so far that had this status, including those of workers.
    pub fn requests_with_status(&self, status: u16) -> Vec<String> {
        let log = fs::read_to_string(&self.log).expect("the log");
        let status = format!("\" {status} ");
        log.lines().filter(|line| line.contains(&status)).map(str::to_owned).collect()
    }
}

impl Drop for StaticServer {
    fn drop(&mut self) {
        drop(self.server.kill());
        drop(self.server.wait());
    }
}

/// Asserts that a text contains each of `parts`, in this order.
pub fn assert_in_order(text: &str, parts: &[&str]) {
    parts.iter().fold(text, |rest, part| {
        rest.split_once(part).unwrap_or_else(|| panic!("{part} is missing or misplaced: {text}")).1
    });
}

/// Returns the text of an HTML page, without its tags.
pub fn text_of(html: &str) -> String {
    let text: String = html.split('<').filter_map(|part| Some(part.split_once('>')?.1)).collect();
    let words = text.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
    words.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
}
