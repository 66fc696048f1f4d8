//! Linked words: Markdown links to `fig:TARGETS?SETTINGS#LABEL`, whose title is a look.
//!
//! A word highlights objects of a figure, or changes its settings. Without a label, it refers to
//! the next figure of its chapter.

use crate::block::Block;
use crate::error::BlockError;
use crate::output::OutputTarget;
use crate::run::{Run, Runs, require_one_of};
use figure::Frame;
use figure::image::BOOK_SIZE;
use lessons::story::locale::in_english;
use machine::Time;
use params::Link;
use pulldown_cmark::{Event, LinkType, Options, Parser, Tag, TagEnd};
use scene::Scene;
use std::collections::BTreeSet;
use std::fmt::Write;
use std::ops::Range;

const LOOKS: [&str; 6] = ["node", "observer", "new", "old", "pending", "fault"];

/// One link. The parts that it lacks are empty.
struct Word {
    line: usize,
    /// The byte ranges of the whole link and of its text.
    range: Range<usize>,
    text: Range<usize>,
    targets: Vec<String>,
    settings: String,
    label: String,
    look: String,
}

impl Word {
    fn error(&self, message: &str) -> BlockError {
        BlockError::new(self.line, format!("fig: {message}"))
    }

    /// Checks the word's form, and returns the index of its figure.
    fn figure_among(&self, figures: &[Block]) -> Result<usize, String> {
        if !self.look.is_empty() {
            require_one_of("the look", &self.look, &LOOKS)?;
        } else if self.targets.is_empty() && self.settings.is_empty() {
            return Err("expected a target or a setting, as in fig:n:B or fig:?lat=200ms".into());
        }
        if self.label.is_empty() {
            let next = figures.iter().position(|block| block.line > self.line);
            return next.ok_or("no figure follows in this chapter; name one with #LABEL".into());
        }
        let named = figures.iter().position(|block| block.value("label") == Some(&self.label));
        named.ok_or_else(|| format!("no figure in this chapter has the label {}", self.label))
    }

    fn start_tag(&self, is_live: bool) -> String {
        if !is_live {
            let look = if self.look.is_empty() { "word" } else { &self.look };
            return format!("<span class=\"bivalent-{}\">", svg::escape(look));
        }
        let mut tag = format!("<span data-figure=\"{}\"", svg::escape(&self.label));
        let targets = self.targets.join(" ");
        for (name, value) in
            [("highlight", &targets), ("set", &self.settings), ("look", &self.look)]
        {
            if !value.is_empty() {
                // A bar would end a table's cell.
                _ = write!(tag, " data-{name}=\"{}\"", svg::escape(value).replace('|', "&#124;"));
            }
        }
        tag + ">"
    }
}

fn find(chapter: &str) -> Vec<Word> {
    let options = Options::ENABLE_FOOTNOTES | Options::ENABLE_TABLES;
    let mut events = Parser::new_ext(chapter, options).into_offset_iter();
    let mut words = Vec::new();
    while let Some((event, mut range)) = events.next() {
        let Event::Start(Tag::Link { dest_url, title, link_type, .. }) = event else { continue };
        let Some(address) = dest_url.strip_prefix("fig:") else { continue };
        if link_type == LinkType::Collapsed && chapter[range.end..].starts_with("[]") {
            range.end += "[]".len();
        }
        let (address, label) = address.split_once('#').unwrap_or((address, ""));
        let (targets, settings) = address.split_once('?').unwrap_or((address, ""));
        // A request has the target `value:?`, whose question mark would start the settings.
        let targets = targets.replace("%3F", "?");
        let inside = events.by_ref().take_while(|(event, _)| *event != Event::End(TagEnd::Link));
        let start = range.start + 1;
        words.push(Word {
            line: chapter[..start].matches('\n').count() + 1,
            range,
            text: start..inside.last().map_or(start, |(_, last)| last.end),
            targets: targets
                .split([',', ' '])
                .filter(|it| !it.is_empty())
                .map(Into::into)
                .collect(),
            settings: settings.to_owned(),
            label: label.to_owned(),
            look: title.to_string(),
        });
    }
    words
}

/// Replaces each word with a `<span>`. Unless the figures are live, that has only a class.
pub fn expand(chapter: &str, is_live: bool) -> String {
    let (mut out, mut copied_until) = (String::new(), 0);
    for word in find(chapter) {
        let (before, tag) = (&chapter[copied_until..word.range.start], word.start_tag(is_live));
        _ = write!(out, "{before}{tag}{}</span>", &chapter[word.text]);
        copied_until = word.range.end;
    }
    out + &chapter[copied_until..]
}

/// Checks the words of a chapter against its figures.
///
/// # Errors
/// Returns an error for each unknown figure, look or setting, and for each target that a sketch
/// never shows. In any other view, such a target is a highlight that is not drawn.
pub fn check(
    chapter: &str,
    figures: &[Block],
    book: OutputTarget<'_>,
) -> Result<(), Vec<BlockError>> {
    let (words, mut errors) = (find(chapter), Vec::new());
    let mut by_figure = vec![Vec::new(); figures.len()];
    for word in &words {
        match word.figure_among(figures) {
            Ok(index) => by_figure[index].push(word),
            Err(message) => errors.push(word.error(&message)),
        }
    }
    for (block, words) in figures.iter().zip(by_figure) {
        let is_drawn =
            book.page.is_none_or(|it| it.wants_images(&Link::parse(&block.link).0.diagram));
        if !words.is_empty() && is_drawn && book.checks_claims() {
            errors
                .extend(in_english(|| mistakes(block, &words, book)).unwrap_or_else(|it| vec![it]));
        }
    }
    errors.sort_by_key(|error| error.line);
    if errors.is_empty() { Ok(()) } else { Err(errors) }
}

/// Returns the mistakes in one figure's words. A target may need another word's settings.
fn mistakes(
    block: &Block,
    words: &[&Word],
    book: OutputTarget<'_>,
) -> Result<Vec<BlockError>, BlockError> {
    let runs = Runs::of(block)?;
    let entry = runs.first.figure.entry();
    let view = runs.first.view(block).map_err(|message| BlockError::new(block.line, message))?;
    let keys: Vec<_> = entry.specs.iter().map(|spec| spec.id).chain(["ev"]).collect();
    let vary = |settings: &str| {
        for pair in settings.split('&') {
            require_one_of("a setting", pair.split('=').next().unwrap_or_default(), &keys)?;
        }
        let shown = runs.variant(settings)?.into_shown(block).map_err(|it| it.message)?;
        shown[0].view(block).map(|_| shown)
    };
    let (mut errors, mut variants) = (Vec::new(), Vec::new());
    for word in words.iter().filter(|word| !word.settings.is_empty()) {
        match vary(&word.settings) {
            Ok(shown) => variants.extend(shown),
            Err(message) => errors.push(word.error(&message)),
        }
    }
    let is_outside = |target: &str| {
        target == "result" || target.strip_prefix("control:").is_some_and(|id| keys.contains(&id))
    };
    let is_missing =
        |target: &String, drawn: &BTreeSet<_>| !drawn.contains(target) && !is_outside(target);
    let mut drawn = BTreeSet::new();
    let mut scenes = runs
        .into_shown(block)?
        .into_iter()
        .chain(variants)
        .flat_map(|run| scenes(run, block, view));
    for (word, target) in
        words.iter().flat_map(|word| word.targets.iter().map(move |it| (word, it)))
    {
        while is_missing(target, &drawn)
            && let Some(scene) = scenes.next()
        {
            drawn.extend(scene.hits.iter().map(|hit| hit.target.as_str().to_owned()));
            let symbols = scene.hits.iter().filter(|hit| !hit.symbol.is_empty());
            drawn.extend(symbols.map(|hit| format!("sign:{}", hit.symbol)));
        }
        if is_missing(target, &drawn) {
            let drawn = drawn.iter().map(String::as_str).collect::<Vec<_>>().join(" ");
            let error = word.error(&format!("the figure never shows {target:?}; it has: {drawn}"));
            match book.highlight_warnings.filter(|_| !entry.is_sketch(view)) {
                Some(warnings) => warnings.borrow_mut().push(error),
                None => errors.push(error),
            }
        }
    }
    Ok(errors)
}

/// Draws a run at each change that the figure plays, and halfway between two changes.
fn scenes(
    Run { mut figure, .. }: Run,
    block: &Block,
    view: Option<usize>,
) -> impl Iterator<Item = Scene> {
    let pace = match figure.entry().is_sketch(view).then(|| figure.sheet()) {
        _ if block.switch("repeat").is_some() => figure.cycle(view).pace,
        Some(Ok(sheet)) => sheet.pace(sheet.end()),
        _ => figure.narration().pace,
    };
    let halfway =
        pace.array_windows().map(|[(a, _), (b, _)]| Time::us(a.as_us().midpoint(b.as_us())));
    let times: BTreeSet<_> =
        pace.iter().map(|(at, _)| *at).chain(halfway).chain([Time::ZERO]).collect();
    times.into_iter().map(move |at| {
        let (mut scene, (width, height)) = (Scene::default(), BOOK_SIZE);
        figure.seek(at);
        figure.draw(Frame { width, height, view, zoom: 1.0 }, &mut scene);
        scene
    })
}
