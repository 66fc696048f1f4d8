//! Performs a link's scenario again, with the settings that a reader has chosen.
//!
//! A reader cannot correct the text. A statement that cannot be performed therefore ends the run,
//! where it would give an author an error.

use crate::claims;
use crate::deviation;
use crate::error::ScenarioError;
use crate::parse;
use crate::performance::Performance;
use crate::protocol;
use crate::resolve::{Extent, Losses, resolve};
use crate::settings::{DEFAULTS, LOSS_START, MANUAL, RoleHomes, Settings};
use crate::statement::{Scenario, Statement};
use figure::performer::{Performed, Performer};
use figure::{Entry, sentences};
use i18n::tr;
use machine::Time;
use params::Link;
use std::cell::OnceCell;

/// The link key of the election timeout.
const ELECTION_TIMEOUT: &str = "et";

/// The settings that depend on the run, unless the author or the reader has set them.
const DERIVED: [&str; 4] = [ELECTION_TIMEOUT, "homes", "len", LOSS_START];

/// The largest number of ever shorter parts of a scenario that are tried after the whole has failed.
const RETRIES_MAX: usize = 3;

/// Returns the performer of the text that an opened link carries, unless the text is no scenario of
/// the link's diagram. It computes no run itself.
#[must_use]
pub fn performer(entry: &'static Entry, opened: &Link) -> Option<Box<dyn Performer>> {
    let text = opened.scenario.as_ref()?.as_str();
    let scenario = parse(text, &[entry]).ok().or_else(|| parse::literal(text))?;
    let may_need_initial_write = Link::keys_in(&scenario.link.query()).any(|key| key == "stored")
        && scenario.statements.iter().any(|it| claims::may_need_initial_write(&it.statement));
    let (text, opened, original) = (text.to_owned(), opened.clone(), OnceCell::new());
    (parse::diagram(&text) == Some(entry.id)).then(|| {
        Box::new(Repetition { entry, text, opened, may_need_initial_write, original }) as _
    })
}

struct Repetition {
    entry: &'static Entry,
    text: String,
    opened: Link,
    /// False if the write of `stored=on` cannot meet an expectation. No run then precedes a change.
    may_need_initial_write: bool,
    original: OnceCell<Option<Original>>,
}

/// The scenario with its author's settings.
struct Original {
    scenario: Scenario,
    performance: Performance,
    /// The derived settings that are fixed by the text or by the opened link.
    fixed: Vec<&'static str>,
}

impl Performer for Repetition {
    fn perform(&self, wanted: &Link, own: &[String]) -> Option<Performed> {
        self.perform_change(&self.opened, wanted, own)
    }

    fn perform_edited(&self, edited: &Link) -> Option<Performed> {
        let written = Link::parse(&self.original()?.performance.compiled.link).0;
        let [before, after] = [&written, &self.opened].map(|link| self.entry.open(link));
        // `perform_original` has already decided whose election timeout it is.
        let is_own = |key: &&str| {
            *key != ELECTION_TIMEOUT && before.param_value(key) != after.param_value(key)
        };
        let own: Vec<_> = DERIVED.into_iter().filter(is_own).map(str::to_owned).collect();
        let mut performed = self.perform_change(&written, &self.opened, &own)?;
        let run = &mut performed.link;
        // A link that was shared after a slider had moved also has other times than the text.
        let count = |link: &Link| link.ev.split(',').count();
        let has_own_script = edited.ev != written.ev
            && (edited.is_edit_of(&written)
                || edited.is_edit_of(&Link { ev: run.ev.clone(), ..edited.clone() })
                || ![count(&written), count(run)].contains(&count(edited)));
        if edited.moment != written.moment {
            run.moment = edited.moment.or(run.moment);
        }
        // Only a typed length may cut the scenario short.
        if edited.is_edit_of(&written) && is_own(&"len") {
            run.pairs.retain(|(key, _)| key != "len");
            run.pairs.extend(after.param_value("len").map(|it| ("len".to_owned(), it)));
        }
        (!has_own_script).then_some(performed)
    }

    fn fails_as_written(&self) -> bool {
        self.may_need_initial_write
            && self.original().is_some_and(|original| {
                let compiled = &original.performance.compiled;
                compiled.unmet().next().is_none() && compiled.first_unshown().is_some()
            })
    }
}

impl Repetition {
    /// Performs the scenario after a person has changed the settings of `before` into those of `wanted`.
    fn perform_change(&self, before: &Link, wanted: &Link, own: &[String]) -> Option<Performed> {
        let original = self.original()?;
        let is_fixed = |key: &str| original.fixed.contains(&key) || own.iter().any(|it| it == key);
        let scenario = self.with_settings(&original.scenario, wanted, &is_fixed);
        let spares =
            !is_fixed(LOSS_START) && self.has_readers_loss(&original.scenario, before, wanted);
        let losses = if spares { Losses::AfterPreparation } else { Losses::AsWritten };
        let (run, stop) = self.perform_possible(scenario.clone(), losses, &original.performance);
        let outcome = run.as_ref().and_then(|it| deviation::describe(it, &original.performance));
        let deviation = match stop {
            Some(error) => Some(with_stop(outcome, &error, &scenario, run.as_ref())),
            None => outcome,
        };
        let empty =
            || Link { ev: String::new(), notes: String::new(), moment: None, ..wanted.clone() };
        let link = run.map_or_else(empty, |it| Link::parse(&it.compiled.link).0);
        Some(Performed { link, deviation })
    }

    fn original(&self) -> Option<&Original> {
        self.original.get_or_init(|| self.perform_original()).as_ref()
    }

    fn perform_original(&self) -> Option<Original> {
        let (scenario, performance) = crate::read_and_perform(&self.text, &[self.entry]).ok()?;
        let is_written = |key: &&str| Link::keys_in(&scenario.link.query()).any(|it| it == *key);
        let mut fixed: Vec<_> = DERIVED.into_iter().filter(is_written).collect();
        // A timeout that the compiler has chosen neither for the text nor for this link is a person's.
        let timeout = |link: &Link| self.entry.open(link).param_value(ELECTION_TIMEOUT);
        let as_opened = self.with_settings(&scenario, &self.opened, &|key| fixed.contains(&key));
        let derived = Settings::prepare(&as_opened, &[self.entry], &mut RoleHomes::new()).ok();
        let mut links = derived
            .map(|it| it.0.link)
            .into_iter()
            .chain([Link::parse(&performance.compiled.link).0]);
        if links.all(|link| timeout(&link) != timeout(&self.opened)) {
            fixed.push(ELECTION_TIMEOUT);
        }
        Some(Original { scenario, performance, fixed })
    }

    /// Returns true if a reader has chosen the message loss of `wanted`, either in this figure or in
    /// the one from which the link `before` was shared.
    fn has_readers_loss(&self, written: &Scenario, before: &Link, wanted: &Link) -> bool {
        let key = protocol::loss_key(protocol::of_diagram(self.entry.id));
        let spec = self.entry.specs.iter().find(|it| it.id == key);
        let loss = |link: &Link| {
            let pair = link.pairs.iter().rfind(|(id, _)| id.trim().eq_ignore_ascii_case(key));
            spec.zip(pair).map_or(0, |(spec, (_, text))| spec.parse(text, 0).0)
        };
        // A link that has message loss without the key must keep its run.
        let was_spared = before.pairs.iter().any(|(id, _)| id == LOSS_START);
        ![0, loss(&written.link)].contains(&loss(wanted))
            && (was_spared || loss(wanted) != loss(before))
    }

    /// Returns a scenario with the settings of a link, except for the derived ones that are not fixed.
    fn with_settings(
        &self,
        scenario: &Scenario,
        wanted: &Link,
        is_fixed: &dyn Fn(&str) -> bool,
    ) -> Scenario {
        let figure = self.entry.open(wanted);
        // A link omits a diagram's default, for which the compiler would substitute its own.
        let manual = MANUAL.into_iter().filter(|it| it.0 == self.entry.id).map(|it| it.1);
        let explicit = DEFAULTS.map(|(key, _)| key).into_iter().chain(DERIVED).chain(manual);
        // Writing `sloppy=on` would change the default of `copies`.
        let explicit = explicit.chain(["copies"]);
        let mut pairs = wanted.pairs.clone();
        for key in explicit {
            pairs.retain(|(id, _)| id != key);
            let value =
                figure.param_value(key).filter(|_| !DERIVED.contains(&key) || is_fixed(key));
            pairs.extend(value.map(|value| (key.to_owned(), value)));
        }
        // The figure chooses its own view, and this one has no limit on the number of servers.
        let view = Some(self.entry.views[0].id.to_owned());
        // The pairs have the defaults of their own link's version, which need not be the text's.
        let (version, example) = (wanted.version, None);
        let link = Link { version, example, pairs, view, moment: None, ..scenario.link.clone() };
        Scenario { link, ..scenario.clone() }
    }

    /// Returns the run of the statements that can be performed, and the error that ends them.
    fn perform_possible(
        &self,
        mut scenario: Scenario,
        losses: Losses,
        original: &Performance,
    ) -> (Option<Performance>, Option<ScenarioError>) {
        let (mut count, mut stop) = (scenario.statements.len(), None::<ScenarioError>);
        for retries in 0.. {
            let extent = if stop.is_none() { Extent::Fitted } else { Extent::First(count) };
            let error = match resolve(&scenario, &[self.entry], extent, losses) {
                Ok(run) => return (Some(run), stop),
                Err(_) if count == 0 && stop.is_some() => break,
                Err(error) => error,
            };
            let before = scenario.statements.partition_point(|it| it.number < error.line);
            let failed = scenario.statements.get_mut(before).filter(|it| it.number == error.line);
            count = match failed.filter(|_| stop.is_none()).map(|it| &mut it.statement) {
                // The later statements are possible even if a `lose` finds no message.
                Some(Statement::Lose(_)) => count,
                // The picture goes on for a while, and so shows what happens in place of the event.
                Some(statement @ Statement::Until(_)) => {
                    let line = &original.compiled.lines[before];
                    *statement = Statement::Wait(Time::us(2 * (line.end_us - line.start_us)));
                    before + 1
                }
                _ if retries < RETRIES_MAX => before.min(count.saturating_sub(1)),
                _ => 0,
            };
            // The first error remains the reason if only the replacement of its line has failed.
            if stop.as_ref().is_none_or(|it| it.line != error.line) {
                stop = Some(error);
            }
        }
        (None, stop)
    }
}

/// Adds the reason why a statement has failed to the sentences about the `outcome` of a run.
fn with_stop(
    outcome: Option<String>,
    error: &ScenarioError,
    scenario: &Scenario,
    run: Option<&Performance>,
) -> String {
    let reason = match &error.obstacle {
        Some(obstacle) => obstacle.as_str(),
        None if error.line == scenario.link_line => {
            return tr!("The story cannot start with these settings.").to_owned();
        }
        None => tr!("The next step is not possible with these settings."),
    };
    let outcome = outcome.unwrap_or_default();
    let facts = sentences(&outcome, if outcome.contains(reason) { "" } else { reason });
    let is_whole = run.is_some_and(|it| it.compiled.lines.len() == scenario.statements.len());
    sentences(&facts, if is_whole { "" } else { tr!("The story stops there.") })
}
