//! The computed runs of a block, and the check of its options against them.

use crate::block::{Block, BlockOption, link_from_address};
use crate::claim::Claim;
use crate::controls;
use crate::error::BlockError;
use crate::mistakes::{require_one_of, unknown_setting};
use crate::output::OutputTarget;
use crate::ranges;
use crate::word_address::setting_keys;
use catalogue::ENTRIES;
use content::lessons::{self, Unmet};
use figure::{Figure, image, second_link};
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
        let first = Run::new(&block.link, &block.names(), &[], block)
            .map_err(|message| BlockError::new(block.line, message))?;
        let second = block.option("against").map(|against| {
            link_from_address(&second_link(&first.figure.opened().to_string(), &against.value))
                .and_then(|link| first.comparison_run(&link, &against.value, block))
                .map_err(|message| against.error(format!("against: {message}")))
        });
        Ok(Self { second: second.transpose()?, first })
    }

    /// Computes both runs after a reader has made the changes `overrides`, as in `loss=20%&n=3`.
    pub fn variant(&self, overrides: &str, block: &Block) -> Result<Self, String> {
        let vary = |run: &Run| run.variant(overrides, block);
        Ok(Self { first: vary(&self.first)?, second: self.second.as_ref().map(vary).transpose()? })
    }

    /// Returns one run for each picture. With an observer, the first run also draws the second.
    pub fn into_shown(self, block: &Block) -> Result<Vec<Run>, BlockError> {
        match (self, block.option("observer")) {
            (Self { mut first, second: Some(second) }, Some(observer)) => {
                let titles = block.value("titles").unwrap_or_default();
                first.figure.pair_with(second.figure, &observer.value, titles);
                image::run_to_end(&mut first.figure);
                first.figure.sheet().map_err(|it| observer.error(format!("observer: {it}")))?;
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
            if option.key == "expect" {
                let in_claim = |message| option.error(format!("expect: {message}"));
                let claim = Claim::parse(&option.value).map_err(in_claim)?;
                let checked = self.check_claim(&claim, block, &mut variants);
                if let Some(runs) = variants.get(claim.overrides) {
                    book.warn(runs.warnings_about(claim.overrides).into_iter().map(in_claim))?;
                }
                if let Err(unmet) = checked {
                    let error = in_claim(unmet.message);
                    if !unmet.is_warning {
                        return Err(error);
                    }
                    book.warn([error])?;
                }
            } else if option.key == "ranges" {
                self.check_ranges(block).map_err(|message| option.error(message))?;
            } else if let Err(message) = self.first.check_option_ids(option) {
                book.warn([option.error(message)])?;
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
                let first = self.first.variant(claim.overrides, block)?;
                slot.insert(Self { first, second: None })
            }
        };
        // The keys of a claim about the first run need not fit the second.
        if claim.needs_second_run() && runs.second.is_none() {
            let second = self.second.as_ref().map(|it| it.variant(claim.overrides, block));
            runs.second = second.transpose()?;
        }
        check(runs).map_err(with_keys)
    }
}

/// A completely computed run.
pub struct Run {
    /// The figure that holds the run.
    pub figure: Figure,
    /// The id of the view in which the block shows the run, unless that is the main picture.
    pub view: Option<String>,
    /// The link from which the figure was opened, with the block's names for nodes, clients and keys.
    link: Link,
    /// The warnings that only the computed run reveals, such as an intervention without effect.
    warnings: Vec<Warning>,
}

impl Run {
    /// Computes the run of a link. `names`, unless empty, replaces the link's own names. An
    /// invalid link, a run that exceeds a limit and a wrong fingerprint are errors, unless the warning
    /// concerns one of the `inherited` keys, which the link has from another run's example.
    fn new(
        link_text: &str,
        names: &str,
        inherited: &[&str],
        block: &Block,
    ) -> Result<Self, String> {
        let (mut link, mut warnings) = Link::parse(link_text);
        link.check_version().map_err(|message| format!("{link_text}: v: {message}"))?;
        if !names.is_empty() {
            names.clone_into(&mut link.names);
        }
        let entry = ENTRIES.iter().find(|entry| entry.id == link.diagram);
        let entry = entry.ok_or_else(|| figure::unknown_diagram(ENTRIES, &link.diagram))?;
        if block.switch("opening").is_some() {
            link = entry.on_start(link);
        }
        let view = block.option("view").and_then(|option| option.ids().next());
        let mut link = entry.link_for_view(link, view);
        if block.keeps_times(&link) {
            link.edited_from = None;
        }
        let mut figure = open(entry, &link);
        warnings.extend(figure.take_warnings());
        warnings.extend(image::run_to_end(&mut figure));
        warnings.extend(figure.replay_warning().cloned());
        let is_own = |warning: &Warning| !inherited.contains(&warning.key.as_str());
        if let Some(warning) = warnings.into_iter().find(is_own) {
            return Err(format!("{link_text}: {}: {}", warning.key, warning.message));
        }
        let warnings = figure.take_warnings().into_iter().filter(is_own).collect();
        Ok(Self { warnings, view: block.view(&figure), figure, link })
    }

    /// Returns those of the keys `ev` and `t` that come from the example, even after `changes`.
    fn inherited_keys(&self, changes: &str) -> Vec<&'static str> {
        let keys = [("ev", self.link.has_own_script()), ("t", self.link.moment.is_some())];
        let is_inherited = |&(key, is_own): &(&str, bool)| {
            !is_own && self.figure.example().is_some() && Link::keys_in(changes).all(|it| it != key)
        };
        keys.into_iter().filter(is_inherited).map(|(key, _)| key).collect()
    }

    /// Computes the run that a reader gets from a phrase with the keys `overrides`.
    fn variant(&self, overrides: &str, block: &Block) -> Result<Self, String> {
        let is_display =
            |pair: &&str| Link::keys_in(pair).any(|key| key != "ev" && Link::is_common_key(&key));
        let (display, changes): (Vec<_>, Vec<_>) = overrides.split('&').partition(is_display);
        if let Some(key) = setting_keys(overrides).find(|key| ["v", "example"].contains(&&**key)) {
            return Err(format!("{key}: a reader cannot change this key; write it in the link"));
        }
        let changed = self.changed_link(&changes.join("&"), block)?;
        // The moment belongs to the original run. The variant may be shorter.
        let link = Link { moment: None, names: self.link.names.clone(), ..changed }.to_string();
        let link = second_link(&link, &format!("&{}", display.join("&")));
        let run = Self::new(&link, "", &self.inherited_keys(overrides), block)?;
        Ok(Self { view: self.view.clone(), ..run })
    }

    /// Returns the link to the run after the figure's controls have made these changes.
    fn changed_link(&self, changes: &str, block: &Block) -> Result<Link, String> {
        if changes.is_empty() {
            return Ok(self.figure.opened().clone());
        }
        let shows_example = self.figure.example().is_some() && block.option("against").is_none();
        if let Some(link) = self.figure.subject_link(changes).filter(|_| shows_example) {
            return Ok(link);
        }
        let entry = self.figure.entry();
        let mut figure = open(entry, &self.link);
        if block.keeps_times(&self.link) {
            figure.keep_times();
        }
        // A reader changes a figure whose run is computed.
        while figure.work(image::SLICE) {}
        let is_own = |it: &Warning| !self.inherited_keys(changes).contains(&it.key.as_str());
        if let Some(warning) = figure.apply_phrase(changes).err().filter(is_own) {
            let Warning { key, message, .. } = entry.explain_unknown_key(warning);
            return Err(format!("with {changes}: {key}: {message}"));
        }
        Ok(figure.link(false))
    }

    /// Computes another run of the same diagram, with the same names and in the same view. `link`
    /// is the run that the option `against` selects.
    fn comparison_run(&self, link: &str, against: &str, block: &Block) -> Result<Self, String> {
        let lists_changes = second_link("", against) != against;
        let inherited = if lists_changes { self.inherited_keys(against) } else { Vec::new() };
        let other = Self::new(link, &self.link.names, &inherited, block)?;
        let (first, second) = (&self.link.diagram, &other.link.diagram);
        if first != second {
            let rule = "both runs must use the same diagram";
            return Err(format!("{first} and {second} are different diagrams; {rule}"));
        }
        Ok(Self { view: self.view.clone().or_else(|| other.figure.opened().view.clone()), ..other })
    }

    /// Checks that the run has each id that an option names.
    fn check_option_ids(&mut self, option: &BlockOption) -> Result<(), String> {
        self.figure.seek(self.figure.end());
        let entry = self.figure.entry();
        let known: Vec<_> = match option.key {
            "view" if option.ids().all(|id| entry.view_index(Some(id)).is_ok()) => return Ok(()),
            "view" => entry.view_ids().collect(),
            "params" => {
                let unknown = option.ids().find(|word| entry.controls_named(word).is_empty());
                return unknown.map_or(Ok(()), |word| Err(unknown_setting("params", word, entry)));
            }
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
        if !entry.view_index(self.view.as_deref()).is_ok_and(|it| entry.is_many_runs(it)) {
            return Ok(());
        }
        let params = block.param_keys(entry).unwrap_or_default();
        self.figure.choose_curves(params.into_iter().map(str::to_owned).collect());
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
    pub fn view_index(&self) -> Result<usize, String> {
        let entry = self.figure.entry();
        let view = entry.view_index(self.view.as_deref()).map_err(|it| it.message)?;
        if entry.is_sketch(view) {
            self.figure.sheet()?;
        }
        Ok(view)
    }

    /// Seeks to the moment of the static image. A repeating figure shows the moment on which it
    /// rests. With `moment = poster`, the run of a built-in example opens where that example does.
    pub fn seek_opening(&mut self, block: &Block, view: usize) -> Result<(), String> {
        if let Some(text) = block.value("image-at") {
            let at = params::parse_duration_us(text).map(Time::us).ok();
            let end = self.figure.end();
            let error =
                || format!("image-at: {text:?} is not a time in the run, from 0s to {end}s");
            self.figure.seek(at.filter(|at| *at <= end).ok_or_else(error)?);
            return Ok(());
        }
        let outcome = || self.figure.cycle(view).time_after(u32::MAX);
        let moment = match self.figure.opened().moment {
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

/// Opens a link as the element does.
fn open(entry: &figure::Entry, link: &Link) -> Figure {
    scenario::perform_edited_links();
    let mut figure = entry.open(link);
    figure.follow_scenario(link, scenario::performer);
    figure
}

#[cfg(test)]
mod tests;
