//! Opens links, and decides whether a warning about a link is printed or refuses it.

use crate::progress::Step;
use crate::terminal;
use anyhow::{Result, ensure};
use figure::{Entry, Figure, image};
use params::{Link, Spec, Warning, WarningKind};

/// The rule for the warnings about one link.
///
/// A typed link is refused if its run would differ from its text. A link with `v=1` or `v=2`
/// may have been shared or stored, so it always runs.
#[derive(Default)]
pub struct Policy {
    is_versioned: bool,
    /// The keys that were typed as changes to another link.
    typed_keys: Vec<String>,
}

impl Policy {
    /// Returns the policy for a link as the user has given it.
    pub fn of(link: &str) -> Self {
        Self { is_versioned: Link::is_versioned(link), typed_keys: Vec::new() }
    }

    /// Returns the policy for the second link of a pair, which may list only its changes to `first`.
    pub fn of_second(first: &str, second: &str) -> Self {
        if figure::second_link(first, second) == second {
            return Self::of(second);
        }
        Self { typed_keys: Link::keys_in(second.trim()).collect(), ..Self::of(first) }
    }

    fn refuses(&self, warning: &Warning) -> bool {
        let is_typed = |key: &String| key.eq_ignore_ascii_case(&warning.key);
        warning.kind != WarningKind::Remark
            && (!self.is_versioned || self.typed_keys.iter().any(is_typed))
    }

    /// Prints warnings on standard error.
    ///
    /// # Errors
    /// One of the warnings refuses the link.
    pub fn report(&self, warnings: &[Warning]) -> Result<()> {
        let refusals = warnings.iter().filter(|warning| self.refuses(warning));
        let reasons: String = refusals.map(|it| format!("  {}\n", it.message)).collect();
        ensure!(
            reasons.is_empty(),
            "the link was not run, because it cannot run as written:\n{reasons}Correct the link."
        );
        warnings.iter().for_each(print_warning);
        Ok(())
    }

    /// Opens a link, and reports and returns its warnings.
    ///
    /// # Errors
    /// The link names no known diagram, or is refused.
    pub fn open(&self, link: &str) -> Result<(Figure, Vec<Warning>)> {
        let (figure, mut warnings) = lab::open::link(link)?;
        let mut unused = unused_keys(&figure, &Link::parse(link).0);
        unused.retain(|it| self.refuses(it) && warnings.iter().all(|known| known.key != it.key));
        warnings.extend(unused);
        let retired = figure.retired_labels().into_iter();
        warnings.extend(retired.map(|it| Warning::remark("names", it.message)));
        warnings.extend(figure.edit_deviation().map(|it| Warning::remark("scenario", it)));
        self.report(&warnings)?;
        Ok((figure, warnings))
    }

    /// Checks the link of a sweep's setting for values that its other settings replace.
    ///
    /// # Errors
    /// The link is refused.
    pub fn check_setting(&self, entry: &Entry, link: &Link) -> Result<()> {
        if self.is_versioned { Ok(()) } else { self.report(&unused_keys(&entry.open(link), link)) }
    }

    /// Computes and checks the whole run, with the auxiliary runs that `view` can show. Reports and
    /// returns the warnings that this reveals, such as an intervention without effect.
    ///
    /// # Errors
    /// The link is refused.
    pub fn complete(&self, figure: &mut Figure, view: usize) -> Result<Vec<Warning>> {
        simulate(figure, || false);
        if !figure.entry().is_sketch(view) {
            simulate_auxiliary_runs(figure);
        }
        let mut warnings = Vec::from_iter(image::run_for_view(figure, view));
        warnings.extend(figure.take_warnings());
        self.report(&warnings)?;
        Ok(warnings)
    }

    /// Reports the warnings of a run, for a command that does not need the auxiliary runs. The run
    /// is computed until it ends, or until `is_interrupted` returns true.
    ///
    /// # Errors
    /// The link is refused.
    pub fn check(&self, figure: &mut Figure, is_interrupted: impl Fn() -> bool) -> Result<()> {
        simulate(figure, is_interrupted);
        self.report(&figure.take_warnings())
    }
}

/// Computes and checks the main run, until it ends or `is_interrupted` returns true.
fn simulate(figure: &mut Figure, is_interrupted: impl Fn() -> bool) {
    let step = Step::start("Simulating the run");
    while !is_interrupted() && figure.work(image::SLICE) {
        let (computed, end) = (figure.computed_until(), figure.end());
        if computed < end {
            step.share(computed.as_us() as f64 / end.as_us() as f64);
        } else {
            step.turn_to("Checking the run");
        }
    }
}

/// Computes the auxiliary runs. Only a diagram with many of them divides them into work items.
fn simulate_auxiliary_runs(figure: &mut Figure) {
    let (step, mut all) = (Step::start("Simulating the runs of the charts"), 0);
    while figure.work_auxiliary(image::SLICE) {
        let pending = figure.work_items().map_or(0, |it| it.next_pending(usize::MAX).len());
        if pending > 0 {
            all = pending.max(all);
            step.count(all - pending, all);
        }
    }
}

/// Computes the sampled runs of the view "Many runs".
pub fn sample_curves(figure: &mut Figure) {
    let (step, entry) = (Step::start("Simulating many runs"), figure.entry());
    let Some(curves) = figure.curves() else { return };
    let all = curves.queued();
    while curves.compute_next(entry) {
        step.count(all - curves.queued(), all);
    }
}

/// Returns a warning for each valid value that another setting has replaced, and for an unknown
/// `curve`. A page needs no such warnings, because its controls show the values in use.
fn unused_keys(figure: &Figure, link: &Link) -> Vec<Warning> {
    let specs = figure.entry().specs;
    let replaced = |(key, text): &(String, String)| {
        let spec: &Spec = &specs[params::find(specs, key).ok()?];
        let (id, used) = (spec.id, figure.param_value(spec.id)?);
        let asked = spec.text(spec.parse_strict(text).ok()?);
        (asked != used && spec.affects_run(|id| figure.param_value(id))).then(|| {
            Warning::adjustment(
                id,
                format!("The other settings replace {id}={asked} with {id}={used}."),
            )
        })
    };
    let curve = link.curve.as_ref().and_then(|id| params::find(specs, id).err());
    let curve = curve.map(|it| Warning::adjustment("curve", format!("curve: {}", it.message)));
    link.pairs.iter().filter_map(replaced).chain(curve).collect()
}

/// Prints a warning on standard error.
pub fn print_warning(warning: &Warning) {
    terminal::print_stderr(&format!("note: {}\n", warning.message));
}
