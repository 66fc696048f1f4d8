//! The options that add a second run to a sketch or a sequence.

use crate::open;
use anyhow::Result;
use figure::Figure;
use figure::sketch::split_titles;
use params::Link;

#[derive(clap::Args)]
pub struct PairArgs {
    /// Draw a second run below the first, as a sketch or a sequence. A value that
    /// starts with & lists only the keys that differ from the first link
    #[arg(long, verbatim_doc_comment, value_name = "LINK", requires = "observer")]
    against: Option<String>,
    /// The nodes whose inputs are compared in the two runs, such as B or B,C
    #[arg(long, value_name = "NODES", requires = "against")]
    observer: Option<String>,
    /// The titles of the two runs, separated by |. Write \| for a bar in a title
    #[arg(long, value_name = "TITLES", requires = "observer")]
    titles: Option<String>,
}

impl PairArgs {
    /// Returns the link of the second run, if there is one, and reports its warnings. `first` is
    /// the resolved link of the first run, and `typed` is that link as the user has given it.
    pub fn second_link(&self, first: &Link, typed: &str, opening: bool) -> Result<Option<Link>> {
        let Some(against) = &self.against else { return Ok(None) };
        let (_, warning) = split_titles(self.titles.as_deref().unwrap_or_default());
        warning.iter().for_each(open::print_warning);
        let link = super::on_start(&figure::second_link(&first.to_string(), against), opening);
        let policy = open::Policy::of_second(typed, against);
        let (mut figure, _) = policy.open(&link)?;
        policy.complete(&mut figure, figure::MAIN_VIEW)?;
        Ok(Some(figure.link(false)))
    }

    /// Adds the run of `second` to a figure of the same diagram.
    pub fn add_run(&self, figure: &mut Figure, second: &Link) {
        let [observers, titles] =
            [&self.observer, &self.titles].map(|it| it.as_deref().unwrap_or_default());
        figure.pair_with(figure.entry().open(second), observers, titles);
    }
}
