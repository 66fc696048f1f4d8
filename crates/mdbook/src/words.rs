//! Linked words: Markdown or HTML links to `fig:TARGETS?SETTINGS#LABEL`, whose title is a look.
//!
//! A word highlights objects of a figure, or changes its settings. Without a label, it refers to
//! the next figure of its chapter.

use crate::block::Block;
use crate::error::BlockError;
use crate::markdown::{self, Edit, line_at};
use crate::mistakes::{require_one_of, unknown_setting};
use crate::output::OutputTarget;
use crate::run::{Run, Runs};
use crate::statements::NUMBERS_WARNING;
use crate::steps::attribute;
use crate::word_address::{WordAddress, setting_keys};
use content::story::locale::in_english;
use figure::image::BOOK_SIZE;
use figure::{Figure, Frame};
use html5ever::tokenizer::{Tag as HtmlTag, TagKind};
use machine::Time;
use params::Link;
use pulldown_cmark::{Event, LinkType, Parser, Tag, TagEnd};
use scene::{Color, Scene, Target};
use std::collections::BTreeSet;
use std::fmt::Write;
use std::ops::Range;

const LOOKS: [&str; 10] = [
    "node",
    "observer",
    "new",
    "old",
    "pending",
    "fault",
    "decided-0",
    "decided-1",
    "pending-0",
    "pending-1",
];

/// One link.
struct Word {
    line: usize,
    /// The byte range of the markup before the link's text.
    start: Range<usize>,
    form: Form,
    address: WordAddress,
    look: String,
}

enum Form {
    /// A Markdown link, with the byte range of the markup after its text.
    Markdown(Range<usize>),
    /// An `<a>`, with its start tag.
    Html(HtmlTag),
}

impl Word {
    fn error(&self, message: &str) -> BlockError {
        BlockError::new(self.line, format!("fig: {message}"))
    }

    /// Reports a mistake, and returns it if it is an error. The browser also checks an `<a>`, so its
    /// mistakes are warnings.
    fn report(&self, message: &str, book: OutputTarget<'_>) -> Option<BlockError> {
        match self.form {
            Form::Markdown(_) => Some(self.error(message)),
            Form::Html(_) => book.warn([self.error(message)]).err(),
        }
    }

    /// Returns a warning if the word is blue, although its value is green or orange in the sketch. Only
    /// a live figure can correct that colour.
    fn wrong_color(&self, figure: &Figure) -> Option<BlockError> {
        let stem = match self.look.as_str() {
            "new" => "decided",
            "pending" => "pending",
            _ => return None,
        };
        let value = self.address.targets.iter().find_map(|it| it.strip_prefix("value:"))?;
        let number = match figure.sheet().ok()?.tint_of(value)? {
            Color::Green => 0,
            Color::Orange => 1,
            _ => return None,
        };
        Some(self.error(&format!("the value {value} is not blue; use the look {stem}-{number}")))
    }

    /// Returns the start tag. An `<a>` keeps its name and its other attributes, as in the browser.
    fn start_tag(&self, is_live: bool) -> String {
        let (name, own) = match &self.form {
            Form::Markdown(_) => ("span", &[][..]),
            Form::Html(tag) => ("a", &tag.attrs[..]),
        };
        let mut attributes: Vec<_> =
            own.iter().map(|it| (&*it.name.local, it.value.to_string())).collect();
        attributes.retain(|(key, _)| !["href", "title", "target"].contains(key));
        let WordAddress { targets, settings, figure } = &self.address;
        if is_live {
            let optional = [
                ("data-highlight", targets.join(" ")),
                ("data-set", settings.clone()),
                ("data-look", self.look.clone()),
            ];
            attributes.push(("data-figure", figure.clone()));
            attributes.extend(optional.into_iter().filter(|(_, value)| !value.is_empty()));
        } else {
            let class =
                format!("bivalent-{}", if self.look.is_empty() { "word" } else { &self.look });
            match attributes.iter_mut().find(|(key, _)| *key == "class") {
                Some((_, classes)) => *classes = format!("{classes} {class}"),
                None => attributes.push(("class", class)),
            }
        }
        let mut tag = format!("<{name}");
        for (key, value) in attributes {
            // A bar would end a table's cell, and a new line would end a quotation.
            let value = svg::escape(&value).replace('|', "&#124;").replace('\n', " ");
            _ = write!(tag, " {key}=\"{value}\"");
        }
        tag + ">"
    }
}

fn markdown_words(chapter: &str, parser: Parser<'_>) -> Vec<Word> {
    let mut events = parser.into_offset_iter();
    let mut words = Vec::new();
    while let Some((event, mut range)) = events.next() {
        let Event::Start(Tag::Link { dest_url, title, link_type, .. }) = event else { continue };
        let Some(address) = WordAddress::parse(&dest_url) else { continue };
        if link_type == LinkType::Collapsed && chapter[range.end..].starts_with("[]") {
            range.end += "[]".len();
        }
        let inside = events.by_ref().take_while(|(event, _)| *event != Event::End(TagEnd::Link));
        let start = range.start..range.start + 1;
        let form = Form::Markdown(inside.last().map_or(start.end, |(_, last)| last.end)..range.end);
        let (line, look) = (line_at(chapter, range.start), title.to_string());
        words.push(Word { line, start, form, address, look });
    }
    words
}

/// The linked words of a chapter.
pub struct Words {
    all: Vec<Word>,
    /// The last line of each `<bivalent-figure>` that the author wrote in HTML.
    element_lines: Vec<usize>,
    /// The ids in the author's HTML.
    ids: Vec<String>,
}

impl Words {
    /// Finds the words outside code.
    pub fn find(chapter: &str, book: OutputTarget<'_>) -> Self {
        let parser = || markdown::parser(chapter, book.definition_lists);
        let mut all = markdown_words(chapter, parser());
        let (mut element_lines, mut ids) = (Vec::new(), Vec::new());
        for (start, tag) in markdown::html_tags(parser()) {
            ids.extend(attribute(&tag, "id"));
            let href = attribute(&tag, "href").filter(|_| &*tag.name == "a");
            if let Some(address) = href.as_deref().and_then(WordAddress::parse) {
                let line = line_at(chapter, start.start);
                let look = attribute(&tag, "title").unwrap_or_default();
                all.push(Word { line, start, form: Form::Html(tag), address, look });
            } else if &*tag.name == "bivalent-figure" && tag.kind == TagKind::EndTag {
                element_lines.push(line_at(chapter, start.start));
            }
        }
        Self { all, element_lines, ids }
    }

    /// Returns the ids for the chapter's figures, or none if it has no linked word. They skip the
    /// author's own ids, so an anchor can take the place of a removed figure.
    pub fn figure_ids(&self, chapter_number: usize) -> Box<dyn Iterator<Item = String>> {
        let last = if self.all.is_empty() { 0 } else { usize::MAX };
        let ids = (1..=last).map(move |number| format!("bivalent-{chapter_number}-{number}"));
        let taken = self.ids.clone();
        Box::new(ids.filter(move |id| !taken.contains(id)))
    }

    /// Returns true if a word changes the settings of `block`, which follows the figures `earlier`.
    pub fn change_settings_of(&self, block: &Block, earlier: &[Block]) -> bool {
        let figures = || earlier.iter().chain([block]);
        let mut phrases = self.all.iter().filter(|word| !word.address.settings.is_empty());
        phrases.any(|word| self.figure_of(word, figures()) == Ok(Some(earlier.len())))
    }

    /// Returns the edits that replace the links. Unless the figures are live, a word gets only a class.
    pub fn edits(&self, is_live: bool) -> Vec<Edit> {
        let mut edits = Vec::new();
        for word in &self.all {
            edits.push((word.start.clone(), word.start_tag(is_live)));
            if let Form::Markdown(end) = &word.form {
                edits.push((end.clone(), "</span>".to_owned()));
            }
        }
        edits
    }

    /// Checks each word against its figure, and gives it that figure's id. The browser could not
    /// find the figure by its position, because mdBook moves footnotes.
    ///
    /// # Errors
    /// Returns an error for each unknown figure, look or setting. A target that the figure never
    /// shows is a highlight that is not drawn, because a later release may redraw any picture.
    pub fn bind(
        &mut self,
        figures: &[Block],
        book: OutputTarget<'_>,
    ) -> Result<(), Vec<BlockError>> {
        let found: Vec<_> =
            self.all.iter().map(|word| self.figure_of(word, figures.iter())).collect();
        let (mut by_figure, mut errors) = (vec![Vec::new(); figures.len()], Vec::new());
        for (word, found) in self.all.iter_mut().zip(found) {
            match found {
                Ok(Some(index)) => {
                    word.address.figure = figures[index].value("id").unwrap_or_default().into();
                    by_figure[index].push(&*word);
                }
                Ok(None) => {}
                Err(message) => errors.extend(word.report(&message, book)),
            }
        }
        for (block, words) in figures.iter().zip(by_figure) {
            let is_drawn =
                book.page.is_none_or(|it| it.wants_images(&Link::parse(&block.link).0.diagram));
            if !words.is_empty() && is_drawn && book.checks_claims() {
                let found = in_english(|| mistakes(block, &words, book));
                errors.extend(found.unwrap_or_else(|error| vec![error]));
            }
        }
        errors.sort_by_key(|error| error.line);
        if errors.is_empty() { Ok(()) } else { Err(errors) }
    }

    /// Checks a word's form, and returns the index of its figure. Returns `None` if the word refers
    /// to the author's own HTML, which only the browser can check.
    fn figure_of<'a>(
        &self,
        word: &Word,
        mut figures: impl Iterator<Item = &'a Block>,
    ) -> Result<Option<usize>, String> {
        let WordAddress { targets, settings, figure: label } = &word.address;
        if !word.look.is_empty() {
            require_one_of("the look", &word.look, &LOOKS)?;
        } else if targets.is_empty() && settings.is_empty() {
            return Err("expected a target or a setting, as in fig:n:B or fig:?lat=200ms".into());
        }
        if label.is_empty() {
            let blocks = figures.enumerate().map(|(index, block)| (block.line, Some(index)));
            let all = blocks.chain(self.element_lines.iter().map(|line| (*line, None)));
            let next = all.filter(|(line, _)| *line >= word.line).min().map(|(_, index)| index);
            return next.ok_or("no figure follows in this chapter; name one with #LABEL".into());
        }
        let named = figures.position(|block| block.value("label") == Some(label));
        if named.is_none() && (self.element_lines.is_empty() || !self.ids.contains(label)) {
            return Err(format!("no figure in this chapter has the label {label}"));
        }
        Ok(named)
    }
}

/// Returns the mistakes in one figure's words. A target may need another word's settings.
fn mistakes(
    block: &Block,
    words: &[&Word],
    book: OutputTarget<'_>,
) -> Result<Vec<BlockError>, BlockError> {
    let runs = Runs::of(block)?;
    let entry = runs.first.figure.entry();
    let view = runs.first.view_index().map_err(|message| BlockError::new(block.line, message))?;
    let keys: Vec<_> = entry.specs.iter().map(|spec| spec.id).chain(["ev", "panes"]).collect();
    let vary = |settings: &str| {
        if let Some(key) = setting_keys(settings).find(|key| !keys.contains(&key.as_str())) {
            return Err(unknown_setting("a setting", &key, entry));
        }
        let variant = runs.variant(settings, block)?;
        variant.check_ranges(block)?;
        let mut warnings = variant.warnings_about(settings);
        warnings.extend(block.uses_message_numbers.then(|| NUMBERS_WARNING.to_owned()));
        let shown = variant.into_shown(block).map_err(|it| it.message)?;
        shown[0].view_index().map(|_| (shown, warnings))
    };
    let (mut errors, mut variants) = (Vec::new(), Vec::new());
    for word in words.iter().filter(|word| !word.address.settings.is_empty()) {
        match vary(&word.address.settings) {
            Ok((shown, warnings)) => {
                variants.extend(shown);
                errors.extend(book.warn(warnings.iter().map(|it| word.error(it))).err());
            }
            Err(message) => errors.extend(word.report(&message, book)),
        }
    }
    if !book.html && entry.is_sketch(view) {
        let colors = words.iter().filter_map(|word| word.wrong_color(&runs.first.figure));
        errors.extend(book.warn(colors).err());
    }
    let is_outside = |target: &str| {
        target == "result" || target.strip_prefix("control:").is_some_and(|id| keys.contains(&id))
    };
    let is_missing =
        |target: &String, drawn: &BTreeSet<_>| !drawn.contains(target) && !is_outside(target);
    let mut drawn = BTreeSet::new();
    // A word may call a node or a client by the author's name for it.
    let resolved = |it: &String| runs.first.figure.resolved(&Target::parse(it)).as_str().to_owned();
    let targets =
        words.iter().flat_map(|word| word.address.targets.iter().map(move |it| (word, it)));
    let targets: Vec<_> = targets.map(|(word, it)| (word, resolved(it))).collect();
    let mut scenes = runs
        .into_shown(block)?
        .into_iter()
        .chain(variants)
        .flat_map(|run| scenes(run, block, view));
    for (word, target) in &targets {
        while is_missing(target, &drawn)
            && let Some(scene) = scenes.next()
        {
            drawn.extend(scene.hits.iter().map(|hit| hit.target.as_str().to_owned()));
            let symbols = scene.hits.iter().filter(|hit| !hit.symbol.is_empty());
            drawn.extend(symbols.map(|hit| format!("sign:{}", hit.symbol)));
        }
        if is_missing(target, &drawn) {
            let drawn = drawn.iter().map(String::as_str).collect::<Vec<_>>().join(" ");
            let message = format!("the figure never shows {target:?}; it has: {drawn}");
            match book.highlight_warnings {
                Some(warnings) => warnings.borrow_mut().push(word.error(&message)),
                None => errors.extend(word.report(&message, book)),
            }
        }
    }
    Ok(errors)
}

/// Draws a run at each change that the figure plays, and halfway between two changes.
fn scenes(Run { mut figure, .. }: Run, block: &Block, view: usize) -> impl Iterator<Item = Scene> {
    let pace = match figure.entry().is_sketch(view).then(|| figure.sheet()) {
        _ if block.switch("repeat").is_some() => figure.cycle(view).pace,
        Some(Ok(sheet)) => sheet.pace(sheet.end()),
        _ => figure.narration_of(view).pace,
    };
    let halfway =
        pace.array_windows().map(|[(a, _), (b, _)]| Time::us(a.as_us().midpoint(b.as_us())));
    let times: BTreeSet<_> =
        pace.iter().map(|(at, _)| *at).chain(halfway).chain([Time::ZERO]).collect();
    times.into_iter().map(move |at| {
        let (mut scene, (width, height)) = (Scene::default(), BOOK_SIZE);
        figure.seek(at);
        figure.draw_for_export(Frame { width, height, view, zoom: 1.0 }, &mut scene);
        scene
    })
}
