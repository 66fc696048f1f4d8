//! Parsing of a `bivalent` code block: its link, its options and its steps.
//!
//! The first line is a link that identifies a run, such as `cap?n=5`. Options follow, one
//! `key = value` per line. An HTML list of captioned steps, called a story, may end the block.
//! Alternatively, the first line is `story = "FILE.toml"`, and that file supplies the link and the
//! steps. In HTML output, the block becomes a `<bivalent-figure>`, called "the element" below.
//!
//! Any other line after the link is a statement of a scenario. The block without its options and
//! steps is then that scenario's text.

use crate::error::BlockError;
use crate::mistakes;
use crate::steps::{self, BlockStep};
use catalogue::ENTRIES;
use figure::sketch::{VIEW as SKETCH, pair_view, split_titles};
use figure::{Entry, Figure};
use params::Link;

/// The parsed contents of a `bivalent` code block.
#[derive(Clone, Debug, Default)]
pub struct Block {
    /// The line number of the link, or of the option `story` if the block has no link.
    pub line: usize,
    /// The link that identifies the run. With a story file, it is empty until that file is read.
    pub link: String,
    /// The scenario's text, if the block has statements. Blank lines replace the options.
    pub scenario: Option<String>,
    /// True if the scenario's compiled link names single messages by numbers that stay fixed.
    pub uses_message_numbers: bool,
    /// The options, in the author's order.
    pub options: Vec<BlockOption>,
    /// The steps of the story. Empty if the block has no story.
    pub steps: Vec<BlockStep>,
    /// The JSON of the author's translations, if the list of steps has them.
    pub translation: Option<String>,
    /// The figure's number, if the book numbers its figures.
    pub number: Option<String>,
    /// The likely mistakes in the statements and in the values of the options.
    pub warnings: Vec<BlockError>,
}

/// One `key = value` line of a block.
#[derive(Clone, Debug)]
pub struct BlockOption {
    /// The line number.
    pub line: usize,
    /// The key.
    pub key: &'static str,
    /// The value. It is empty for a switch that is on, and `false` for a switch that is off.
    pub value: String,
}

/// The options that the preprocessor itself uses. All others are attributes of the element.
const PREPROCESSOR_OPTIONS: [&str; 8] =
    ["caption", "legend", "instruction", "expect", "label", "story", "image-at", "perform"];

/// The options whose values are prose, in which a backslash may belong to a formula.
const PROSE_OPTIONS: [&str; 5] = ["caption", "legend", "instruction", "alt", "titles"];

/// The attributes that are on or off.
const SWITCHES: [&str; 6] = ["autoplay", "controls", "compact", "opening", "bare", "repeat"];

/// The switches that book.toml can also turn on, for all blocks.
pub const BOOK_SWITCHES: [&str; 3] = ["perform", "live-caption", "no-chart"];

/// The entry among a book's switches that turns `perform` off in every block that does not set it.
pub const KEEP_TIMES: &str = "perform = false";

/// The keys that release 0.6.0 lacked. One of its statements may start with such a word, as a name.
const LATER_KEYS: [&str; 5] = ["perform", "live-caption", "no-chart", "goal", "legend"];

/// The attributes that take one of a few values.
const CHOICES: [(&str, &[&str]); 3] = [
    ("moment", &["poster", "start"]),
    ("reveal", &["interaction", "sight"]),
    ("theme", &["auto", "light", "dark"]),
];

/// The attributes that take any text.
const TEXT_ATTRIBUTES: [&str; 15] = [
    "against",
    "observer",
    "titles",
    "view",
    "verdicts",
    "params",
    "ranges",
    "goal",
    "transport",
    "actions",
    "steps",
    "clock",
    "names",
    "alt",
    "language",
];

impl Block {
    /// Parses a block whose body starts at line number `first_line`.
    ///
    /// # Errors
    /// Fails if the link is missing, if an option is unknown, repeated or malformed, or if the
    /// steps are malformed.
    pub fn read(body: &str, first_line: usize) -> Result<Self, BlockError> {
        let mut block = Self { line: first_line, ..Self::default() };
        // An included file whose lines end with CR alone arrives as one line.
        let (first, rest) = body.split_once('\n').unwrap_or((body, ""));
        let body = format!("{}\n{rest}", first.trim_end().replace('\r', "\n"));
        let (mut scenario, mut has_statements) = (Vec::new(), false);
        for (index, text) in body.lines().enumerate() {
            // An included file may start with a byte order mark.
            let text = text.trim_start_matches('\u{feff}').trim();
            let line = first_line + index;
            let at_line = |message| BlockError::new(line, message);
            if text.starts_with('<') {
                // The list of steps takes the rest of the block.
                let html = body.lines().skip(index).collect::<Vec<_>>().join("\n");
                block.steps = steps::parse(&html, line)?;
                block.translation = steps::translation(&html);
                break;
            }
            scenario.push("");
            if text.is_empty() || text.starts_with('#') {
                continue;
            } else if text.eq_ignore_ascii_case("scenario:") {
                has_statements = true;
                continue;
            }
            let is_first = block.link.is_empty() && block.options.is_empty();
            if is_first {
                block.line = line;
            }
            let names_story_file = text.split('=').next().map(str::trim) == Some("story");
            if is_first && !names_story_file {
                mistakes::check_first_line(text).map_err(at_line)?;
                block.link = link_from_address(text).map_err(at_line)?;
                scenario[index] = text;
            } else if is_option(text) || (!has_statements && is_mistyped_option(text)) {
                block.add_option(line, text).map_err(at_line)?;
            } else {
                has_statements = has_statements || !is_blank(text);
                scenario[index] = text;
            }
        }
        block.scenario = has_statements.then(|| scenario.join("\n"));
        block.check_pair()?;
        let has_story = block.option("story").is_some() || !block.steps.is_empty();
        if let Some(opening) = block.switch("opening").filter(|_| has_story) {
            return Err(
                opening.error("opening cannot be combined with a story, which has its own run")
            );
        }
        match block.option("story") {
            Some(story) if !block.link.is_empty() || !block.steps.is_empty() => {
                let message = "a story file has its own link and steps; remove them from the block";
                Err(story.error(message))
            }
            None if block.link.is_empty() => {
                let message = "a bivalent block must begin with a link, such as cap?n=5&seed=7, \
                               or with story = \"FILE.toml\"";
                Err(BlockError::new(first_line, message))
            }
            _ => Ok(block),
        }
    }

    /// Returns the first option with this key.
    pub fn option(&self, key: &str) -> Option<&BlockOption> {
        self.options.iter().find(|option| option.key == key)
    }

    /// Returns the value of the option with this key, unless it is missing or empty.
    pub fn value(&self, key: &str) -> Option<&str> {
        self.option(key).map(|option| option.value.as_str()).filter(|value| !value.is_empty())
    }

    /// Returns a switch if it is on.
    pub fn switch(&self, key: &str) -> Option<&BlockOption> {
        self.option(key).filter(|option| option.value.is_empty())
    }

    /// Returns false for a bare figure without a caption or a legend of its own. It has no number either.
    pub fn has_caption(&self) -> bool {
        self.switch("bare").is_none() || self.value("caption").or(self.value("legend")).is_some()
    }

    /// Returns true for a small figure, which has only the controls that its options name.
    pub fn is_small(&self) -> bool {
        let parts = ["view", "verdicts", "params", "actions", "transport"];
        self.switch("bare").is_some() || parts.iter().any(|key| self.option(key).is_some())
    }

    /// Returns the diagram that the link names.
    pub fn entry(&self) -> Option<&'static Entry> {
        let diagram = Link::parse(&self.link).0.diagram;
        ENTRIES.iter().copied().find(|entry| entry.id == diagram)
    }

    /// Returns true if the figure has controls that change its run.
    pub fn has_controls(&self) -> bool {
        let lists_any = |key| self.option(key).is_some_and(|option| option.ids().next().is_some());
        !self.is_small()
            || self.switch("controls").is_some()
            || lists_any("params")
            || lists_any("actions")
    }

    /// Turns on each of these switches that affects this block, unless the block has set it.
    pub fn inherit(&mut self, switches: &[&'static str]) {
        for &key in switches {
            match key {
                KEEP_TIMES => self.set_default("perform", "false"),
                "perform" if self.scenario.is_some() => self.set_default(key, ""),
                "live-caption" if self.has_caption() => self.set_default(key, ""),
                "no-chart" if self.switch("bare").is_none() => self.set_default(key, ""),
                _ => {}
            }
        }
    }

    /// Adds an option, unless the block has it.
    pub fn set_default(&mut self, key: &'static str, value: &str) {
        if self.option(key).is_none() {
            self.options.push(BlockOption { line: self.line, key, value: value.to_owned() });
        }
    }

    /// Returns true if a change of settings keeps the times of the run that `link` opens. The two
    /// runs of a block stretch no script, but they perform their scenarios.
    pub fn keeps_times(&self, link: &Link) -> bool {
        if link.scenario.is_some() {
            return self.value("perform").is_some();
        }
        self.switch("perform").is_none() || self.option("against").is_some()
    }

    /// Returns the keys of the parameters in the option `params`, which may also have slider names.
    pub fn param_keys(&self, entry: &Entry) -> Option<Vec<&'static str>> {
        let specs = self.option("params")?.ids().flat_map(|word| entry.controls_named(word));
        Some(specs.map(|spec| spec.id).collect())
    }

    /// Checks that the options for two runs in one sketch fit together.
    fn check_pair(&self) -> Result<(), BlockError> {
        for (key, needed) in [("observer", "against"), ("titles", "observer")] {
            if let (Some(option), None) = (self.option(key), self.option(needed)) {
                return Err(option.error(format!("{key} needs the option {needed}")));
            }
        }
        match (self.option("observer"), self.option("view")) {
            (Some(_), Some(view)) if view.value != pair_view(Some(&view.value)) => {
                Err(view.error("observer needs the view sketch or sequence; remove view"))
            }
            _ => Ok(()),
        }
    }

    /// Returns the author's names for nodes, clients and keys, from the option or from the link.
    pub fn names(&self) -> String {
        self.value("names").map_or_else(|| Link::parse(&self.link).0.names, str::to_owned)
    }

    /// Returns the id of the selected view: the option `view` if the diagram has such a view, or
    /// else the link's view. The sketch is the default of a pair, and of most bare figures
    /// whose links choose no panes. `figure` has the block's first run.
    pub fn view(&self, figure: &Figure) -> Option<String> {
        let (entry, link) = (figure.entry(), figure.opened());
        let sketch = entry.sketch_view().map(|_| SKETCH.id.to_owned());
        if self.option("observer").is_some() {
            let requested = self.value("view").or(link.view.as_deref());
            return sketch.map(|_| pair_view(requested).to_owned());
        }
        let sketch = sketch.filter(|_| entry.bare_shows_sketch && link.panes.is_empty());
        let default = link.view.clone().or(self.switch("bare").and(sketch));
        let chosen = self.option("view").and_then(|option| option.ids().next());
        chosen.filter(|id| entry.view_index(Some(id)).is_ok()).map(str::to_owned).or(default)
    }

    /// Returns the options that become attributes of the element.
    pub fn attributes(&self) -> impl Iterator<Item = &BlockOption> {
        self.options.iter().filter(|option| {
            let is_off = is_switch(option.key) && option.value == "false";
            // Of all switches, only `perform` is on in an element that lacks it.
            if is_off {
                option.key == "perform"
            } else {
                !PREPROCESSOR_OPTIONS.contains(&option.key)
            }
        })
    }

    /// Returns a value without its quotes, and adds a warning if a part of it is lost.
    fn read_value(&mut self, line: usize, key: &str, text: &str) -> Result<String, String> {
        let value = unquoted(text, PROSE_OPTIONS.contains(&key))?;
        if value != unquoted(text, true)? {
            let message =
                format!(r"{key}: a single backslash has no meaning; remove it, or write \\");
            self.warnings.push(BlockError::new(line, message));
        }
        if key == "titles"
            && let (_, Some(warning)) = split_titles(&value)
        {
            self.warnings.push(BlockError::new(line, format!("titles: {}", warning.message)));
        }
        Ok(value)
    }

    fn add_option(&mut self, line: usize, text: &str) -> Result<(), String> {
        let (key, value) = match text.split_once('=') {
            Some((key, value)) => {
                (key.trim(), Some(self.read_value(line, key.trim(), value.trim())?))
            }
            None => (text, None),
        };
        let known_keys = known_keys();
        let Some(&key) = known_keys.iter().find(|known| **known == key) else {
            return Err(mistakes::unknown_option(text, &known_keys, &self.link, self.entry()));
        };
        let is_repeatable = key == "expect";
        if !is_repeatable && self.option(key).is_some() {
            return Err(format!("{key} is given twice"));
        }
        self.options.push(BlockOption { line, key, value: validate_value(key, value)? });
        Ok(())
    }
}

impl BlockOption {
    /// Returns an error at the option's line.
    pub fn error(&self, message: impl Into<String>) -> BlockError {
        BlockError::new(self.line, message)
    }

    /// Returns the ids in a value that is a list. The value `none` is an empty list. In `params`, a
    /// colon after an id starts its label, which ends at the next comma.
    pub fn ids(&self) -> impl Iterator<Item = &str> {
        let items = self.value.split(',').map(|item| item.split_once(':').map_or(item, |it| it.0));
        items.flat_map(|item| item.split(' ')).filter(|id| !["", "none"].contains(id))
    }
}

fn known_keys() -> Vec<&'static str> {
    let choices = CHOICES.map(|(key, _)| key);
    let mut keys = [&PREPROCESSOR_OPTIONS[..], &SWITCHES, &choices, &TEXT_ATTRIBUTES].concat();
    keys.extend(BOOK_SWITCHES.into_iter().filter(|key| !PREPROCESSOR_OPTIONS.contains(key)));
    keys
}

fn is_switch(key: &str) -> bool {
    SWITCHES.contains(&key) || BOOK_SWITCHES.contains(&key)
}

/// Returns true for an option's key alone, and for one word before `=`. No statement has these forms.
fn is_option(line: &str) -> bool {
    match line.split_once('=') {
        Some((key, _)) => key.trim().chars().all(|it| it.is_alphanumeric() || "-_".contains(it)),
        None => known_keys().contains(&line),
    }
}

/// Returns true for a line such as `bar` or `caption: Raft`, whose error should be about options.
fn is_mistyped_option(line: &str) -> bool {
    let is_key = |word| known_keys().contains(&word) && !LATER_KEYS.contains(&word);
    let is_label = |word: &str| line[word.len()..].starts_with(':');
    let resembles_option =
        line.split_once([' ', ':']).is_none_or(|(word, _)| is_key(word) || is_label(word));
    resembles_option && scenario::parse(&format!("cap\n{line}"), ENTRIES).is_err()
}

/// Returns true for a line that a scenario skips, such as one with only invisible characters.
fn is_blank(line: &str) -> bool {
    scenario::parse(&format!("cap\n{line}"), ENTRIES).is_ok_and(|it| it.statements.is_empty())
}

/// Checks the value of an option, and returns it in the form of [`BlockOption::value`].
fn validate_value(key: &str, value: Option<String>) -> Result<String, String> {
    let invalid = |value: &str, expected: &str| {
        Err(format!("invalid value {value:?} for {key}; expected {expected}"))
    };
    if is_switch(key) {
        return match value.as_deref().unwrap_or_default() {
            "" | "true" => Ok(String::new()),
            "false" => Ok("false".to_owned()),
            other => invalid(other, "true, false or no value"),
        };
    }
    let value = value.ok_or_else(|| format!("{key} needs a value: {key} = \"...\""))?;
    let is_id_char = |char: char| char.is_alphanumeric() || "-_:.".contains(char);
    match CHOICES.iter().find(|(name, _)| *name == key) {
        Some((_, values)) if !values.contains(&&*value) => invalid(&value, &values.join(", ")),
        _ if key == "label" && (value.is_empty() || !value.chars().all(is_id_char)) => {
            invalid(&value, "an id such as fig-raft")
        }
        _ if key == "language" => {
            po_files::tag::parse(&value).map_err(|it| format!("language: {it}"))
        }
        _ => Ok(value),
    }
}

/// Reduces an address to its link: `https://example.org/cap/?n=5` becomes `cap?n=5`. The fragment
/// is dropped, except for compressed settings (`z=...`), which move to the query.
///
/// # Errors
/// Fails if the fragment holds a story, which would otherwise be lost.
pub fn link_from_address(address: &str) -> Result<String, String> {
    let (page, fragment) = address.split_once('#').unwrap_or((address, ""));
    let in_fragment = |key| fragment.split('&').find(|piece| piece.starts_with(key));
    if in_fragment("story=").is_some() {
        let advice = "save the story as a file, and write story = \"FILE.toml\"";
        return Err(format!("this address holds a story; {advice}"));
    }
    let (path, query) = page.split_at(page.find('?').unwrap_or(page.len()));
    let diagram = Link::parse(path).0.diagram;
    let link = format!("{}{query}", if diagram.is_empty() { path } else { &diagram });
    let separator = if query.is_empty() { '?' } else { '&' };
    Ok(match in_fragment("z=") {
        Some(compressed) => format!("{link}{separator}{compressed}"),
        None => link,
    })
}

/// Removes the quotation marks around a value, if it has any. A backslash escapes a quote or a
/// backslash. Any other backslash is kept only in prose.
fn unquoted(value: &str, is_prose: bool) -> Result<String, String> {
    let Some(rest) = value.strip_prefix('"') else { return Ok(value.to_owned()) };
    let (mut text, mut chars) = (String::new(), rest.chars());
    loop {
        match chars.next() {
            Some('"') if chars.as_str().is_empty() => return Ok(text),
            Some('"') => return Err(format!("{value} has text after its closing quote")),
            Some('\\') if !is_prose || chars.as_str().starts_with(['"', '\\']) => {
                text.extend(chars.next());
            }
            Some(char) => text.push(char),
            None => return Err(format!("{value} has no closing quote")),
        }
    }
}
