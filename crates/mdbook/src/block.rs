//! Parsing of a `bivalent` code block, and checking of its run against the expected verdicts.

use diagrams::ENTRIES;
use figure::VerdictStatus;
use figure::{Figure, image};
use params::Link;

/// The parsed contents of a `bivalent` code block.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Block {
    /// The link that identifies the run.
    pub link: String,
    /// The caption below the figure. Empty if the block has none.
    pub caption: String,
    /// Further attributes of the `<bivalent-figure>` element, with their values.
    pub attributes: Vec<(&'static str, String)>,
    /// The `expect` options, each with its line number.
    expect: Vec<(usize, String)>,
}

/// An error in a block, with its position in the chapter.
#[derive(Debug, PartialEq, Eq)]
pub struct BlockError {
    /// The line number, starting at 1.
    pub line: usize,
    /// The error message.
    pub message: String,
}

/// Options without a value, and those that take one of a few.
const OPTIONS: [(&str, &[&str]); 4] = [
    ("autoplay", &[]),
    ("controls", &[]),
    ("reveal", &["interaction", "sight"]),
    ("theme", &["auto", "light", "dark"]),
];

/// Options that take names, as on the element.
const NAMED: [&str; 8] =
    ["against", "view", "verdicts", "params", "transport", "actions", "steps", "clock"];

impl Block {
    /// Parses a block whose body starts at line number `first`.
    ///
    /// # Errors
    /// Fails if the link is missing, or if an option is unknown, repeated or malformed.
    pub fn read(body: &str, first: usize) -> Result<Self, BlockError> {
        let mut block = Self::default();
        let lines = body.lines().enumerate().map(|(at, line)| (first + at, line.trim()));
        let mut lines = lines.filter(|(_, line)| !line.is_empty());
        let wrong = "a bivalent block must begin with a link, such as cap?n=5&seed=7";
        let (_, link) =
            lines.next().ok_or_else(|| BlockError { line: first, message: wrong.to_owned() })?;
        block.link = bare(link);
        for (line, option) in lines {
            block.option(line, option).map_err(|message| BlockError { line, message })?;
        }
        Ok(block)
    }

    fn option(&mut self, line: usize, option: &str) -> Result<(), String> {
        let (key, value) = match option.split_once('=') {
            Some((key, value)) => (key.trim(), Some(unquoted(value.trim())?)),
            None => (option, None),
        };
        let is_given = self.attributes.iter().any(|(name, _)| *name == key);
        if is_given || key == "caption" && !self.caption.is_empty() {
            return Err(format!("{key} is given twice"));
        }
        match (key, value.as_deref()) {
            ("caption", Some(value)) => value.clone_into(&mut self.caption),
            ("expect", Some(value)) => self.expect.push((line, value.to_owned())),
            ("caption" | "expect", None) => {
                return Err(format!("{key} needs a value: {key} = \"...\""));
            }
            (key, Some(names)) if NAMED.contains(&key) => {
                let name = NAMED.into_iter().find(|name| *name == key).unwrap_or_default();
                self.attributes.push((name, names.to_owned()));
            }
            (key, value) => {
                let known = OPTIONS.iter().find(|(name, _)| *name == key);
                let Some((name, values)) = known else {
                    let names = "caption, expect, autoplay, controls, reveal, theme";
                    let named = NAMED.join(", ");
                    return Err(format!(
                        "unknown option {key:?}; expected one of {names}, {named}"
                    ));
                };
                let value = value.unwrap_or_default();
                if !(values.is_empty() && value.is_empty() || values.contains(&value)) {
                    let takes =
                        if values.is_empty() { "no value".to_owned() } else { values.join(", ") };
                    return Err(format!("invalid value {value:?} for {key}; expected {takes}"));
                }
                self.attributes.push((name, value.to_owned()));
            }
        }
        Ok(())
    }

    /// Simulates the run and checks the expected verdicts. Returns the figure, positioned at the
    /// time that the static image should show.
    ///
    /// # Errors
    /// Fails if the link names an unknown diagram or causes a warning, or if an expectation is not
    /// met.
    pub fn run(&self, first: usize) -> Result<Box<dyn Figure>, BlockError> {
        let at_link = |message: String| BlockError { line: first, message };
        let (link, mut issues) = Link::parse(&self.link);
        let entry = ENTRIES.iter().find(|entry| entry.id == link.diagram);
        let Some(entry) = entry else {
            let ids = ENTRIES.iter().map(|entry| entry.id).collect::<Vec<_>>().join(", ");
            return Err(at_link(format!(
                "unknown diagram {:?}; expected one of {ids}",
                link.diagram
            )));
        };
        let mut figure = entry.open(&link);
        issues.extend_from_slice(figure.warnings());
        issues.extend(image::run_to_end(figure.as_mut()));
        issues.extend(figure.replay_warning().cloned());
        if let Some(issue) = issues.first() {
            return Err(at_link(format!("{}: {}: {}", self.link, issue.key, issue.message)));
        }
        figure.seek(figure.end());
        self.keeps(figure.as_ref())?;
        let moment = link.moment.map(machine::Time::us);
        figure.seek(moment.unwrap_or_else(|| figure.representative_time()));
        Ok(figure)
    }

    /// Returns a block for the comparison run that the `against` option names, if there is one.
    pub fn against(&self) -> Option<Self> {
        let (_, link) = self.attributes.iter().find(|(name, _)| *name == "against")?;
        Some(Self { link: bare(link), ..Self::default() })
    }

    fn keeps(&self, figure: &dyn Figure) -> Result<(), BlockError> {
        let verdicts = figure.report().verdicts;
        for (line, claim) in &self.expect {
            let wrong = |message: String| Err(BlockError { line: *line, message });
            let (id, expected) = claim.split_once(':').unwrap_or((claim, ""));
            let (id, expected) = (id.trim(), expected.trim());
            let Some(verdict) = verdicts.iter().find(|verdict| verdict.id == id) else {
                let ids = verdicts.iter().map(|verdict| verdict.id).collect::<Vec<_>>().join(", ");
                return wrong(format!(
                    "expect: this run has no verdict {id:?}; expected one of {ids}"
                ));
            };
            if !["holds", "violated", "unknown"].contains(&expected) {
                return wrong(format!(
                    "expect: invalid status {expected:?} for {id}; expected holds, violated or \
                     unknown"
                ));
            }
            let found = word(verdict.standing);
            if found != expected {
                return wrong(format!(
                    "expect: {id}: expected {expected}, found {found}: {}",
                    verdict.why
                ));
            }
        }
        Ok(())
    }
}

/// A link without the address of a site before it.
fn bare(link: &str) -> String {
    let (path, query) = link.split_at(link.find('?').unwrap_or(link.len()));
    let id = path.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
    format!("{id}{query}")
}

fn word(standing: VerdictStatus) -> &'static str {
    match standing {
        VerdictStatus::Holds => "holds",
        VerdictStatus::Violated => "violated",
        VerdictStatus::Unknown => "unknown",
    }
}

/// A value between quotation marks, in which a backslash keeps the character after it, or as it stands.
fn unquoted(value: &str) -> Result<String, String> {
    let Some(rest) = value.strip_prefix('"') else { return Ok(value.to_owned()) };
    let (mut text, mut chars) = (String::new(), rest.chars());
    loop {
        match chars.next() {
            Some('"') if chars.as_str().is_empty() => return Ok(text),
            Some('"') => return Err(format!("{value} has text after its closing quote")),
            Some('\\') => text.extend(chars.next()),
            Some(char) => text.push(char),
            None => return Err(format!("{value} has no closing quote")),
        }
    }
}
