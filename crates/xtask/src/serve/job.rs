//! The builds of `cargo xtask serve`, and the sources on which each depends.

use anyhow::Result;
use std::path::{Path, PathBuf};
use xtask::site::{self, BuildMode, Stage};

/// One build. Of several pending jobs, the one that is declared first runs first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, clap::ValueEnum)]
pub(crate) enum Job {
    /// Renews only the scripts and styles.
    Scripts,
    /// Renews the diagrams' module, and keeps the pages.
    Module,
    Pages,
    Posters,
    Checkers,
    Images,
    Optimised,
    /// Makes the site work offline again after new scripts.
    ServiceWorker,
}

impl Job {
    /// The jobs that build a draft from nothing, one for each [`Stage`].
    pub(super) const STAGES: [Self; 5] =
        [Self::Pages, Self::Posters, Self::Checkers, Self::Images, Self::Optimised];

    /// Returns the jobs whose results depend on a file, given its path within the checkout.
    pub(super) fn after_edit(file: &Path) -> Vec<Self> {
        let is_in = |folders: &[&str]| folders.iter().any(|folder| file.starts_with(folder));
        if is_in(&["web/js", "web/css"]) {
            vec![Self::Scripts, Self::ServiceWorker]
        } else if is_in(&["content", "crates/site", "docs"]) {
            Self::STAGES.into()
        } else if is_in(&["web/npm", "web/types"]) || file.iter().any(|name| name == "tests") {
            Vec::new()
        } else {
            [&[Self::Module][..], &Self::STAGES].concat()
        }
    }

    /// Returns the job's name in the terminal, and what it does.
    pub(super) fn description(self) -> (&'static str, &'static str) {
        match self {
            Self::Scripts => ("Update", "bundling the scripts and styles"),
            Self::Module => ("Update", "compiling the diagrams"),
            Self::Pages => {
                ("Stage 1 of 5", "building the pages and the live diagrams, unoptimised")
            }
            Self::Posters => ("Stage 2 of 5", "drawing the pictures of the front page"),
            Self::Checkers => ("Stage 3 of 5", "building the modules of the pages try/ and check/"),
            Self::Images => ("Stage 4 of 5", "drawing the images and precomputing the results"),
            Self::Optimised => ("Stage 5 of 5", "optimising the modules"),
            Self::ServiceWorker => ("Update", "listing the files for offline use"),
        }
    }

    /// Returns the folder that holds the job's draft, given the server's folder.
    pub(super) fn output(self, folder: &Path) -> PathBuf {
        // The tests open the draft with the images, so it goes where they find it.
        if self == Self::Images { site::tested_draft() } else { folder.join("staging") }
    }

    /// Builds the job's draft. This is the work of the child process.
    pub(crate) fn run(self, only: Option<&str>, folder: &Path) -> Result<()> {
        let (served, output) = (served_folder(folder), self.output(folder));
        match self {
            Self::Scripts => site::renew_scripts(&served, &output),
            Self::Module => site::renew_diagrams(&served, &output),
            Self::Pages => site::write_draft(Stage::Diagrams, only, &output),
            Self::Posters => site::write_draft(Stage::Posters, only, &output),
            Self::Checkers => site::write_draft(Stage::Checkers, only, &output),
            Self::Images => site::build(BuildMode::Draft(only)),
            Self::Optimised => site::write_draft(Stage::Optimised, only, &output),
            // The previous job has left its draft in this folder.
            Self::ServiceWorker => site::restore_service_worker(&output),
        }
    }
}

/// Returns the folder that is served, given the server's folder.
pub(super) fn served_folder(folder: &Path) -> PathBuf {
    folder.join("root")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_edit_is_served_first_and_renews_only_the_pages_that_depend_on_it() {
        let cases = [
            ("web/js/pages/page.js", Some(Job::Scripts), false),
            ("web/css/style.css", Some(Job::Scripts), false),
            ("crates/diagrams/hol/src/draw.rs", Some(Job::Module), true),
            ("Cargo.lock", Some(Job::Module), true),
            ("content/lessons/hol.toml", Some(Job::Pages), true),
            ("crates/site/templates/base.html", Some(Job::Pages), true),
            ("crates/diagrams/catalogue/tests/all/hol.rs", None, false),
        ];
        for (file, first, renews_pages) in cases {
            let jobs = Job::after_edit(file.as_ref());
            assert_eq!(jobs.iter().min(), first.as_ref(), "{file}");
            assert_eq!(Job::STAGES.map(|stage| jobs.contains(&stage)), [renews_pages; 5], "{file}");
        }
    }
}
