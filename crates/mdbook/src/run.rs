//! The computed runs of a block, and the check of its options against them.

use crate::block::{Block, BlockOption, link_from_address};
use crate::claim::Claim;
use crate::controls;
use crate::error::BlockError;
use crate::output::OutputTarget;
use crate::ranges;
use crate::word_address::setting_keys;
use catalogue::ENTRIES;
use content::lessons::{self, Unmet};
use figure::{Action, Figure, image, second_link};
use machine::Time;
use params::{Link, Warning};
use std::collections::btree_map::{BTreeMap, Entry};

/// The runs of a block.
pub struct Runs {
    /// The run of the block's link.
    pub first: Run,
    /// The run of the option `against`.
    pub second: Option<Run>,
}

impl Runs {
    /// Computes the runs of a block.
    pub fn of(block: &Block) -> Result<Self, BlockError> {
        let first = Run::new(&block.shown_link(&block.link), &block.names())
            .map_err(|message| BlockError::new(block.line, message))?;
        let second = block.option("against").map(|against| {
            link_from_address(&second_link(&block.shown_link(&block.link), &against.value))
                .and_then(|link| first.comparison_run(&block.shown_link(&link)))
                .map_err(|message| BlockError::new(against.line, format!("against: {message}")))
        });
        Ok(Self { second: second.transpose()?, first })
    }

    /// Computes both runs with some link keys replaced, as in `loss=20%&n=3`.
    pub fn variant(&self, overrides: &str) -> Result<Self, String> {
        let vary = |run: &Run| run.variant(overrides);
        Ok(Self { first: vary(&self.first)?, second: self.second.as_ref().map(vary).transpose()? })
    }

    /// Returns one run for each picture. With an observer, the first run also draws the second.
    pub fn into_shown(self, block: &Block) -> Result<Vec<Run>, BlockError> {
        match (self, block.option("observer")) {
            (Self { mut first, second: Some(second) }, Some(observer)) => {
                let titles = block.value("titles").unwrap_or_default();
                first.figure.pair_with(second.figure, &observer.value, titles);
                image::run_to_end(&mut first.figure);
                let error = |reason| BlockError::new(observer.line, format!("observer: {reason}"));
                first.figure.sheet().map_err(error)?;
                Ok(vec![first])
            }
            (Self { first, second }, _) => Ok([first].into_iter().chain(second).collect()),
        }
    }

    /// Returns the warnings of a variant that concern the keys in its `overrides`. The page does not
    /// report that another setting has made an intervention ineffective either.
    pub fn warnings_about(&self, overrides: &str) -> Vec<String> {
        let all = [&self.first].into_iter().chain(&self.second).flat_map(|run| &run.warnings);
        let own = all.filter(|it| setting_keys(overrides).any(|key| key == it.key));
        own.map(|it| format!("with {overrides}: {}", it.message)).collect()
    }

    /// Checks the option `ranges` against each run that has sliders.
    pub fn check_ranges(&self, block: &Block) -> Result<(), String> {
        let second = self.second.iter().filter(|_| block.option("observer").is_none());
        let text = block.value("ranges").unwrap_or_default();
        [&self.first].into_iter().chain(second).try_for_each(|run| ranges::check(text, &run.figure))
    }

    /// Reports the runs' warnings, and checks the block's claims and the ids in its other options.
    /// An unknown id still allows a figure, so it is a warning.
    pub fn check_options(
        &mut self,
        block: &Block,
        book: OutputTarget<'_>,
    ) -> Result<(), BlockError> {
        let second = self.second.as_ref().zip(block.option("against").map(|it| it.line));
        for (run, line) in [(&self.first, block.line)].into_iter().chain(second) {
            let located = |it: &Warning| BlockError::new(line, &it.message);
            book.warn(run.warnings.iter().map(located))?;
        }
        if let Some(hints) = book.hints {
            let second = self.second.as_ref().map(|run| &run.figure);
            hints.borrow_mut().extend(controls::hidden(block, &self.first.figure, second));
        }
        let mut variants = BTreeMap::new();
        for option in &block.options {
            let at_line = |message| BlockError::new(option.line, message);
            if option.key == "expect" {
                let in_claim = |message| at_line(format!("expect: {message}"));
                let claim = Claim::parse(&option.value).map_err(in_claim)?;
                let checked = self.check_claim(&claim, block, &mut variants);
                if let Some(runs) = variants.get(claim.overrides) {
                    book.warn(runs.warnings_about(claim.overrides).into_iter().map(in_claim))?;
                }
                if let Err(unmet) = checked {
                    let error = BlockError { is_false_claim: true, ..in_claim(unmet.message) };
                    if !unmet.is_warning {
                        return Err(error);
                    }
                    book.warn([error])?;
                }
            } else if option.key == "ranges" {
                self.check_ranges(block).map_err(at_line)?;
            } else if let Err(message) = self.first.check_option_ids(option) {
                book.warn([at_line(message)])?;
            }
        }
        Ok(())
    }

    /// Checks a claim against these runs, or against the variant that the claim names. `variants`
    /// keeps those runs for the block's other claims.
    fn check_claim(
        &mut self,
        claim: &Claim<'_>,
        block: &Block,
        variants: &mut BTreeMap<String, Self>,
    ) -> Result<(), Unmet> {
        let check = |Self { first, second }: &mut Self| {
            claim.check(&mut first.figure, second.as_mut().map(|run| &mut run.figure), block)
        };
        let with_keys = |unmet: Unmet| Unmet {
            message: format!("with {}: {}", claim.overrides, unmet.message),
            ..unmet
        };
        if claim.overrides.is_empty() {
            return check(self);
        }
        if claim.only_moment().is_some() {
            return check(self).map_err(with_keys);
        }
        let runs = match variants.entry(claim.overrides.to_owned()) {
            Entry::Occupied(cached) => cached.into_mut(),
            Entry::Vacant(slot) => {
                slot.insert(Self { first: self.first.variant(claim.overrides)?, second: None })
            }
        };
        // The keys of a claim about the first run need not fit the second.
        if claim.needs_second_run() && runs.second.is_none() {
            runs.second = self.second.as_ref().map(|it| it.variant(claim.overrides)).transpose()?;
        }
        check(runs).map_err(with_keys)
    }
}

/// A completely computed run.
pub struct Run {
    /// The figure that holds the run.
    pub figure: Figure,
    /// The author's link, with the block's names for nodes, clients and keys.
    pub link: Link,
    /// The warnings that only the computed run reveals, such as an intervention without effect.
    warnings: Vec<Warning>,
}

impl Run {
    /// Computes the run of a link. `names`, unless empty, replaces the link's own names. An
    /// invalid link, a run that exceeds a limit and a wrong fingerprint are errors.
    fn new(link_text: &str, names: &str) -> Result<Self, String> {
        let (mut link, mut warnings) = Link::parse(link_text);
        if !names.is_empty() {
            names.clone_into(&mut link.names);
        }
        let Some(entry) = ENTRIES.iter().find(|entry| entry.id == link.diagram) else {
            let ids = ENTRIES.iter().map(|entry| entry.id).collect::<Vec<_>>().join(", ");
            return Err(format!("unknown diagram {:?}; expected one of {ids}", link.diagram));
        };
        let mut figure = entry.open(&link);
        figure.follow_scenario(&link, scenario::performer);
        warnings.extend(figure.take_warnings());
        warnings.extend(image::run_to_end(&mut figure));
        warnings.extend(figure.replay_warning().cloned());
        if let Some(warning) = warnings.first() {
            return Err(format!("{link_text}: {}: {}", warning.key, warning.message));
        }
        Ok(Self { warnings: figure.take_warnings(), figure, link })
    }

    fn variant(&self, overrides: &str) -> Result<Self, String> {
        // The moment belongs to the original run. The variant may be shorter.
        let link = Link { moment: None, ..self.link.clone() };
        let link = self.performed(&link, overrides).unwrap_or(link).to_string();
        Self::new(&second_link(&link, &format!("&{overrides}")), "")
    }

    /// Returns the link that a reader gets by changing the settings in `overrides`, if the figure
    /// then performs the scenario of `link` again.
    fn performed(&self, link: &Link, overrides: &str) -> Option<Link> {
        let changes = Link::parse(&format!("{}?{overrides}", link.diagram)).0.pairs;
        let replaces_statements = Link::keys_in(overrides).any(|key| key == "ev");
        if link.scenario.is_none() || changes.is_empty() || replaces_statements {
            return None;
        }
        let mut figure = self.figure.entry().open(link);
        figure.follow_scenario(link, scenario::performer);
        // The caller reports an invalid setting, when it applies the overrides to the result.
        _ = figure.apply_action(&Action::Set(Link { pairs: changes, ..Link::default() }.query()));
        let Link { pairs, ev, since, .. } = figure.link(false);
        Some(Link { pairs, ev, since, ..link.clone() })
    }

    /// Computes another run of the same diagram, with the same names.
    fn comparison_run(&self, link: &str) -> Result<Self, String> {
        let other = Self::new(link, &self.link.names)?;
        let (first, second) = (&self.link.diagram, &other.link.diagram);
        if first != second {
            let rule = "both runs must use the same diagram";
            return Err(format!("{first} and {second} are different diagrams; {rule}"));
        }
        Ok(other)
    }

    /// Checks that the run has each id that an option names.
    fn check_option_ids(&mut self, option: &BlockOption) -> Result<(), String> {
        self.figure.seek(self.figure.end());
        let entry = self.figure.entry();
        let known: Vec<_> = match option.key {
            "view" if option.ids().all(|id| entry.view_index(Some(id)).is_ok()) => return Ok(()),
            "view" => entry.view_ids().collect(),
            "params" => entry.specs.iter().map(|spec| spec.id).collect(),
            "transport" => vec!["full", "play", "none"],
            "verdicts" => self.figure.report().verdicts.iter().map(|it| it.id).collect(),
            // The values of the other options are not checked against the run.
            _ => return Ok(()),
        };
        option.ids().try_for_each(|id| require_one_of(option.key, id, &known))
    }

    /// Sets up the view "Many runs", if the block selects it. That view enlarges the curve of one
    /// slider. Fails if the link's `curve` names a slider that the figure does not show.
    pub fn choose_curve(&mut self, block: &Block) -> Result<(), String> {
        let entry = self.figure.entry();
        if !entry.view_index(block.view().as_deref()).is_ok_and(|it| entry.is_many_runs(it)) {
            return Ok(());
        }
        let params = block.option("params").into_iter().flat_map(BlockOption::ids);
        self.figure.choose_curves(params.map(str::to_owned).collect());
        if self.figure.enlarged_curve().is_none() {
            // The option `params` gave no curve, so use the diagram's default controls.
            self.figure.choose_curves(entry.controls.iter().map(|id| (*id).to_owned()).collect());
        }
        match (self.link.curve.as_deref(), self.figure.enlarged_curve()) {
            (Some(requested), enlarged) if enlarged != Some(requested) => Err(format!(
                "curve: the figure has no slider {requested:?}; name a slider in params"
            )),
            _ => Ok(()),
        }
    }

    /// Returns the index of the view in which a block shows this run.
    pub fn view(&self, block: &Block) -> Result<Option<usize>, String> {
        let (entry, id) = (self.figure.entry(), block.view().or_else(|| self.link.view.clone()));
        let view = entry.view_index(id.as_deref()).map_err(|it| it.message)?;
        if entry.is_sketch(view) {
            self.figure.sheet()?;
        }
        Ok(view)
    }

    /// Seeks to the moment of the static image. A repeating figure shows the moment on which it
    /// rests. With `moment = poster`, the run of a built-in example opens where that example does.
    pub fn seek_opening(&mut self, block: &Block, view: Option<usize>) -> Result<(), String> {
        if let Some(text) = block.value("image-at") {
            let at = params::parse_duration_us(text).map(Time::us).ok();
            let end = self.figure.end();
            let error =
                || format!("image-at: {text:?} is not a time in the run, from 0s to {end}s");
            self.figure.seek(at.filter(|at| *at <= end).ok_or_else(error)?);
            return Ok(());
        }
        let outcome = || self.figure.cycle(view).time_after(u32::MAX);
        let moment = match self.link.moment {
            _ if block.switch("repeat").is_some() => outcome(),
            Some(moment) => Time::us(moment),
            None if self.figure.entry().is_sketch(view) => outcome(),
            None if block.value("moment") == Some("poster") => lessons::opening_time(&self.figure),
            None => self.figure.representative_time(),
        };
        self.figure.seek(moment);
        Ok(())
    }
}

/// Fails with a list of the known ids, unless `id` is one of them.
pub fn require_one_of(key: &str, id: &str, known: &[&str]) -> Result<(), String> {
    if known.contains(&id) {
        return Ok(());
    }
    Err(format!("invalid value {id:?} for {key}; expected one of {}", known.join(", ")))
}
