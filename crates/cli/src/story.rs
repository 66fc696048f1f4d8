//! `bivalent story`: checks a story file, and turns it into pictures or HTML.
//!
//! A *story* is an author's list of steps. Each step shows one moment of a simulated run with a
//! caption, and may have *expectations*: facts or wording that the run must show at that moment.
//! *Playing* a story computes each step's run and checks those expectations.

mod embed;
mod html;
mod link;
mod messages;
mod render;

use crate::progress::Step;
use crate::{ExitStatus, input_file, terminal, text};
use anyhow::{Context, Result, anyhow, bail};
use catalogue::ENTRIES;
use content::lessons::Observed;
use content::story::locale::Locale;
use content::story::{self, Problem, ProblemKind, ReachedStep, Story};
use figure::{Report, Verdict};
use std::io::Write;
use std::path::{Path, PathBuf};

/// Check a story, or turn it into pictures or HTML
#[derive(clap::Args)]
#[command(after_help = NOTES)]
pub struct Args {
    #[command(subcommand)]
    action: Action,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Run a story, print its steps and check its expectations
    Check(CheckArgs),
    /// Write a numbered picture of each step, and an animation
    Render(render::Args),
    /// Print the HTML that shows a story in a page
    Embed(embed::Args),
    /// Print the link that opens a story in a browser
    Link(link::Args),
    /// Write one HTML file with the live story, which works offline
    Html(html::Args),
    /// Write a PO file with the texts to translate for a story's language
    Messages(messages::Args),
}

const NOTES: &str = "\
A story is a TOML file with captioned steps. \"Make a story\" in a diagram's Share dialog writes
one. An invalid file gives status 3, with the file and the line. An expected fact that is false
gives status 1. In `check`, so do expected wording that is not found and a likely mistake, such as
an unused name or a missing version that matters, unless you pass --no-strict. The other actions
warn about these, unless you pass --strict. A highlight that is not drawn gives a warning, or
status 1 with --strict-highlights.
Run `bivalent story ACTION --help` for the options of an action.

Examples:
  bivalent story check raft.toml
  bivalent story render raft.toml -o pictures
  bivalent story link raft.toml --base https://example.org/bivalent/
  bivalent story html raft.toml -o raft.html
  bivalent story messages raft.toml --lang de
  bivalent story embed raft.toml --base /bivalent/ --images pictures";

#[derive(clap::Args)]
struct StoryFile {
    /// The story file, or - for standard input
    file: String,
    /// The id of the story to use, if the file has several
    #[arg(long, value_name = "ID")]
    example: Option<String>,
    /// Treat warnings as failures, except those about highlights
    #[arg(long)]
    strict: bool,
    /// Treat a highlight that is not drawn as a failure
    #[arg(long)]
    strict_highlights: bool,
}

#[derive(clap::Args)]
struct CheckArgs {
    #[command(flatten)]
    source: StoryFile,
    /// Also print the facts at each step, as expectations to copy into the file
    #[arg(long)]
    facts: bool,
    /// Only warn about outdated wording and likely mistakes
    #[arg(long, overrides_with = "strict")]
    no_strict: bool,
}

/// Runs the action.
pub fn run(args: &Args, out: &mut dyn Write) -> Result<ExitStatus> {
    match &args.action {
        Action::Check(args) => check(args, out),
        Action::Render(args) => render::run(args, out),
        Action::Html(args) => html::run(args, out),
        Action::Embed(args) => embed::run(args, out),
        Action::Link(args) => link::run(args, out),
        Action::Messages(args) => messages::run(args, out),
    }
}

fn check(args: &CheckArgs, out: &mut dyn Write) -> Result<ExitStatus> {
    let CheckArgs { source, facts, no_strict } = args;
    let (mut worst, mut has_warnings) = (Outcome::Met, false);
    for mut story in source.stories()? {
        // The report is English, so that its texts can be copied into expectations.
        let locale = story.locale.take();
        let mut report = format!("{}\n", one_line(&story.title));
        let problems = source.problems(&story, |step| {
            report += &summary(&story, &step);
            if *facts {
                let observed = Observed { figure: step.figure, since: step.since, log: &step.log };
                report.extend(observed.facts().iter().map(|line| format!("     {line}\n")));
            }
        });
        write!(out, "{report}")?;
        out.flush()?;
        // An error is returned only now, so that the steps before it are still printed.
        let problems = [problems?, story.idle_controls(ENTRIES)].concat();
        has_warnings |= problems.iter().any(|problem| problem.kind == ProblemKind::Warning);
        worst = worst.max(source.report(problems, !no_strict));
        if let Some(locale) = locale {
            // A partial translation claims nothing false, so it fails only on request.
            worst = worst.max(source.report(messages::warnings(&story, &locale)?, source.strict));
        }
    }
    match worst {
        Outcome::Met => writeln!(out, "All steps are valid, and all expectations are met.")?,
        Outcome::Warned => writeln!(out, "All steps are valid, but there are warnings.")?,
        Outcome::Failed if has_warnings && !no_strict => terminal::print_stderr(
            "note: with --no-strict, outdated wording and likely mistakes are only warnings\n",
        ),
        Outcome::Failed => {}
    }
    Ok(worst.status())
}

/// The result of comparing a story's expectations with its runs, from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Outcome {
    Met,
    Warned,
    Failed,
}

impl Outcome {
    fn status(self) -> ExitStatus {
        if self == Self::Failed { ExitStatus::Violated } else { ExitStatus::Holds }
    }
}

/// The largest number of event log lines that are printed for a step.
const LOG_LINES_MAX: usize = 25;

/// Describes a step: its caption, the latest events before it, and the result that the story shows.
fn summary(
    story: &Story,
    ReachedStep { number, step, figure, log, .. }: &ReachedStep<'_>,
) -> String {
    let mut text = format!("{number}. At {} s: {}\n", step.at, one_line(&step.caption));
    let notable: Vec<_> = log.iter().filter(|line| !line.minor).collect();
    let skipped = notable.len().saturating_sub(LOG_LINES_MAX);
    if skipped > 0 {
        text += &format!("     ({})\n", text::pluralize(skipped as u64, "earlier event"));
    }
    for line in &notable[skipped..] {
        text += &format!("     {} s: {}\n", line.at, line.text);
    }
    let Report { headline, verdicts, .. } = figure.report();
    // A story shows either the verdicts that it lists, or the diagram's overall result.
    let Some(ids) = story.verdict_ids() else {
        return format!("{text}     Result: {}\n", headline.as_text());
    };
    for Verdict { id, label, explanation, .. } in
        verdicts.iter().filter(|verdict| ids.contains(&verdict.id))
    {
        text += &format!("     Verdict {id}: {label}. {explanation}\n");
    }
    text
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

impl StoryFile {
    fn name(&self) -> &str {
        input_file::name_of(&self.file)
    }

    /// Returns the selected stories with their translations.
    fn stories(&self) -> Result<Vec<Story>> {
        let mut stories = self.untranslated_stories()?;
        for story in stories.iter_mut().filter(|it| it.language.is_some() || it.messages.is_some())
        {
            let file = story.messages.as_deref().map(|it| self.sibling(it).display().to_string());
            let read = |file: &String| {
                input_file::read_input(file, file).with_context(|| {
                    let (name, line) = (self.name(), story.line_of("messages"));
                    format!("{name}:{line}: cannot read the messages, which story messages writes")
                })
            };
            let text = file.as_ref().map(read).transpose()?;
            let po = file.as_deref().zip(text.as_deref());
            let locale = Locale::new(story.language.as_deref(), po);
            story.locale = Some(locale.map_err(|message| anyhow!(message))?);
        }
        Ok(stories)
    }

    /// Resolves a path that starts at the story file's folder.
    fn sibling(&self, path: &str) -> PathBuf {
        Path::new(&self.file).parent().unwrap_or(Path::new("")).join(path)
    }

    /// Returns the file's stories, or the one that `--example` selects.
    fn untranslated_stories(&self) -> Result<Vec<Story>> {
        let name = self.name();
        let text = input_file::read_input(&self.file, name)?;
        let mut stories = story::parse(&text).map_err(|problem| anyhow!("{name}:{problem}"))?;
        if let Some(id) = &self.example {
            if stories.iter().all(|story| story.id != *id) {
                let suggestion = text::suggestion(id, stories.iter().map(|story| &*story.id));
                bail!("{name} has no story with the id {id:?}{suggestion}");
            }
            stories.retain(|story| story.id == *id);
        }
        stories.iter_mut().for_each(|story| story.resolve(ENTRIES));
        Ok(stories)
    }

    fn only_story(&self) -> Result<Story> {
        let mut stories = self.stories()?;
        if stories.len() > 1 {
            let (name, count) = (self.name(), stories.len());
            bail!("{name} has {count} stories; give each an id, and select one with --example ID");
        }
        // Parsing rejects a file without a story.
        Ok(stories.remove(0))
    }

    /// Returns the only story with permalinks, for an output that people keep.
    fn published_story(&self) -> Result<Story> {
        let mut story = self.only_story()?;
        story.pin_links(ENTRIES);
        Ok(story)
    }

    /// Returns the first part of the names of a story's pictures.
    fn stem(&self, story: &Story) -> String {
        let stem = Path::new(&self.file).file_stem().filter(|_| self.file != "-");
        let stem = stem.map_or("story".into(), |stem| stem.to_string_lossy());
        let is_safe = |c: char| c.is_alphanumeric() || c == '-';
        match self.example {
            Some(_) => format!("{stem}-{}", story.id.replace(|c| !is_safe(c), "_")),
            None => stem.into_owned(),
        }
    }

    /// Plays a story, and calls `visit` at each step. Reports warnings and unmet expectations on
    /// standard error.
    fn play(&self, story: &Story, visit: impl FnMut(ReachedStep<'_>)) -> Result<Outcome> {
        Ok(self.report(self.problems(story, visit)?, self.strict))
    }

    /// Plays a story, and returns its warnings and unmet expectations.
    fn problems(
        &self,
        story: &Story,
        mut visit: impl FnMut(ReachedStep<'_>),
    ) -> Result<Vec<Problem>> {
        let (step, mut done) = (Step::start("Playing the story's steps"), 0);
        let played = story.play(ENTRIES, |reached| {
            visit(reached);
            done += 1;
            step.count(done, story.steps.len());
        });
        played.map_err(|problem| anyhow!("{}:{problem}", self.name()))
    }

    /// Prints problems on standard error.
    fn report(&self, problems: Vec<Problem>, is_strict: bool) -> Outcome {
        let name = self.name();
        let mut worst = Outcome::Met;
        for problem in problems {
            let is_tolerated = match problem.kind {
                ProblemKind::Error => false,
                ProblemKind::Warning => !is_strict,
                ProblemKind::Hint => true,
                ProblemKind::Highlight => !self.strict_highlights,
            };
            let (outcome, prefix) =
                if is_tolerated { (Outcome::Warned, "warning: ") } else { (Outcome::Failed, "") };
            terminal::print_stderr(&format!("{prefix}{name}:{problem}\n"));
            worst = worst.max(outcome);
        }
        worst
    }
}
