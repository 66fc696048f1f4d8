//! The *opening* of a diagram: the run, the moment and the view that the option `opening` selects.
//! It never changes after a release. The page starts with it, unless the lesson has a newer start.

use crate::lessons::{Example, Step};
use params::Link;

/// The keys that mark a link as a complete run: the format's version, and compressed settings.
const COMPLETE_RUN_KEYS: [&str; 2] = ["v", "z"];

/// The key of the election timeout. Pages start with its value `auto`, which no opening has.
const ELECTION_TIMEOUT: &str = "et";

/// Returns the link to the opening of the diagram with this id.
///
/// # Panics
/// The diagram has no lesson file.
#[must_use]
pub fn opening_link(id: &str) -> Link {
    let mut link = link_to(crate::lessons::of(id).opening_example());
    link.pairs.retain(|(key, value)| key != ELECTION_TIMEOUT || value != params::AUTO_TEXT);
    link
}

/// Returns the link that the diagram's page shows if its address has no query.
///
/// # Panics
/// The diagram has no lesson file.
#[must_use]
pub fn page_link(id: &str) -> Link {
    link_to(crate::lessons::of(id).first_example())
}

fn link_to(example: &Example) -> Link {
    let Step { link, at, view, .. } = example.opening();
    Link { moment: Some(at.as_us()), view, ..Link::parse(&link).0 }
}

/// Completes a link or an address with those keys of its diagram's opening that it does not set.
/// `web/js/element/opening.js` follows the same rule.
///
/// Returns `None` if the diagram is unknown, or if the link is a complete run. Such a link leaves
/// out the keys that have their default values, so the opening's keys would change its run.
#[must_use]
pub fn with_opening(link: &str) -> Option<String> {
    let diagram = Link::parse(link).0.diagram;
    let id = crate::lessons::ids().find(|id| *id == diagram)?;
    let address = link.trim().split('#').next().unwrap_or_default();
    let (path, query) = address.split_once('?').unwrap_or((address, ""));
    let is_complete = Link::keys_in(query).any(|key| COMPLETE_RUN_KEYS.contains(&key.as_str()));
    (!is_complete).then(|| format!("{path}?{}", opening_link(id).query_with(query)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bare_id_becomes_the_opening() {
        for id in crate::lessons::ids() {
            assert_eq!(with_opening(id), Some(opening_link(id).to_string()));
        }
    }

    #[test]
    fn an_opening_keeps_the_fixed_election_timeout_that_its_page_has_given_up() {
        for id in ["cap", "guardian"] {
            assert_eq!(
                link_to(crate::lessons::of(id).opening_example())
                    .to_string()
                    .replace("&et=auto", ""),
                opening_link(id).to_string()
            );
            assert_ne!(page_link(id), opening_link(id));
        }
    }

    #[test]
    fn the_keys_of_the_link_replace_those_of_the_opening() {
        let address = with_opening("https://example.org/cap/?mode=cp&t=0.5#sweep").expect("a link");
        let (link, warnings) = Link::parse(&address);
        assert!(address.starts_with("https://example.org/cap/?v=1&") && warnings.is_empty());
        let modes: Vec<_> = link.pairs.iter().filter(|(key, _)| key == "mode").collect();
        assert_eq!(modes, [&("mode".to_owned(), "cp".to_owned())]);
        assert_eq!((link.moment, link.ev), (Some(500_000), opening_link("cap").ev));
    }

    #[test]
    fn a_complete_run_and_an_unknown_diagram_have_no_opening() {
        assert_eq!(
            ["cap?v=1&mode=cp", "cap?z#z=eJwr", "nowhere"].map(with_opening),
            [const { None }; 3]
        );
    }
}
