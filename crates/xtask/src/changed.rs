//! `cargo xtask test --changed`: runs the checks that a change can affect.
//!
//! Each changed file belongs to an [`Area`], and each area [needs](Need) some tests. The tests that
//! only diagrams need run with the variable `DIAGRAM`, which limits their loops to those diagrams.

mod area;
mod git;
mod packages;
mod selection;
mod test_source;

use self::area::Area;
use self::selection::{Need, Selection};
use crate::browser;
use crate::checks::{self, Coverage, NATIVE_TESTS, Step, StepTimer};
use crate::test_programs::{self, Program};
use crate::test_run::{Counts, TestRun, Tier};
use anyhow::Result;
use std::collections::BTreeMap;
use xtask::engine::Engine;
use xtask::site::{self, BuildMode};
use xtask::tools::{self, Requirement};

/// The number of browser tests from which the production site, which runs them faster, is worth building.
const DRAFT_TESTS_MAX: usize = 150;

/// Checks the differences between the working tree and its last common commit with `base`.
pub(crate) fn test(base: &str) -> Result<()> {
    let areas = changed_areas(base)?;
    if areas.is_empty() {
        println!(
            "Nothing differs from {base}. To check earlier commits, name a base, such as HEAD~1."
        );
        return Ok(());
    }
    for (area, files) in &areas {
        let others =
            if files.len() > 1 { format!(" and {} more", files.len() - 1) } else { String::new() };
        println!("{}{others}: {area}", files[0]);
    }
    if areas.contains_key(&Area::Unknown) {
        return checks::test(&[], Coverage { full: true, ..Coverage::default() });
    }
    let has_scripts = areas.values().flatten().any(|file| area::is_script(file));
    let selection = Selection::new(areas.into_keys().collect())?;
    let mut timer = StepTimer::start();
    tools::install(&[Requirement::Npm, Requirement::WasmTarget])?;
    for step in [Some(Step::Format), has_scripts.then_some(Step::Scripts), Some(Step::Lints)] {
        step.into_iter().try_for_each(|step| timer.run_step(step))?;
    }
    timer.run("native tests", || {
        let batches = selection.batches(&test_programs::build(NATIVE_TESTS)?)?;
        run_batches(&batches, &selection, |programs, variables| {
            let threads = tools::core_count();
            TestRun { kind: "changed", threads, tier: Tier::Full, filters: &[], variables }
                .run(programs)
        })
    })?;
    browser_tests(&selection, &mut timer)?;
    timer.finish();
    Ok(())
}

/// Returns the changed files of each area.
fn changed_areas(base: &str) -> Result<BTreeMap<Area, Vec<String>>> {
    let commit = git::common_commit(base)?;
    let mut areas = BTreeMap::<_, Vec<_>>::new();
    for file in git::changed_files(&commit)? {
        for area in Area::of_change(&file, &git::versions(&commit, &file)) {
            areas.entry(area).or_default().push(file.clone());
        }
    }
    Ok(areas)
}

fn browser_tests(selection: &Selection, timer: &mut StepTimer) -> Result<()> {
    let mut batches = selection.batches(&browser::programs()?)?;
    let count: usize =
        batches.iter().flat_map(|(_, programs)| programs).map(Program::retained_count).sum();
    if count == 0 {
        return Ok(());
    }
    browser::check_chromium()?;
    let uses_draft = count <= DRAFT_TESTS_MAX;
    let mode =
        if uses_draft { BuildMode::Draft(selection.only_diagram()) } else { BuildMode::Production };
    if !uses_draft {
        println!("\nThe change can affect {count} browser tests, so they use the production site.");
        tools::install(&[Requirement::Site, Requirement::Epub])?;
        for step in [Step::Site, Step::Size, Step::Types, Step::Html, Step::Release] {
            timer.run_step(step)?;
        }
        site::build(BuildMode::TESTED_DRAFT)?;
    } else {
        for program in batches.iter_mut().flat_map(|(_, programs)| programs) {
            browser::leave_out_production_tests(program)?;
        }
        timer.run("draft", || site::build(mode).map(|()| Counts::default()))?;
    }
    let folder = mode.folder();
    let tested_site = (site::VARIABLE, &*folder.to_string_lossy());
    timer.run("browser tests", || {
        run_batches(&batches, selection, |programs, variables| {
            let variables = [variables, &[tested_site]].concat();
            browser::run_programs(Engine::Chromium, Tier::Full, &[], &variables, programs)
        })
    })
}

/// Runs each batch of tests with its environment variables.
fn run_batches(
    batches: &[(Need, Vec<Program>)],
    selection: &Selection,
    run: impl Fn(&[Program], &[(&str, &str)]) -> Result<Counts>,
) -> Result<Counts> {
    let diagrams = selection.diagrams().collect::<Vec<_>>().join(",");
    let mut total = Counts::default();
    for (need, programs) in batches {
        let limit =
            (*need == Need::ForDiagrams).then_some((sampling::DIAGRAMS_VARIABLE, &*diagrams));
        if programs.iter().any(|program| program.retained_count() > 0) {
            total.passed += run(programs, limit.as_slice())?.passed;
        }
    }
    Ok(total)
}
