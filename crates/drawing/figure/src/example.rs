//! The examples of a diagram, from which its links start.

use crate::Entry;
use machine::Time;
use params::{Link, Version};

/// The value of the link key `example` that selects the parameters' defaults.
pub const NO_EXAMPLE: &str = "none";

/// An example of a diagram's lesson, without its texts.
#[derive(Debug, PartialEq, Eq)]
pub struct Example {
    /// The value of the link key `example`.
    pub id: &'static str,
    /// The link with all the example's settings, its script and its panes.
    pub link: &'static str,
    /// The moment at which the example makes its point.
    pub at: Time,
    /// The id of the view. The default is the main picture.
    pub view: Option<&'static str>,
}

impl Example {
    /// Creates an example whose moment is in microseconds.
    #[must_use]
    pub const fn new(
        id: &'static str,
        link: &'static str,
        at_us: u64,
        view: Option<&'static str>,
    ) -> Self {
        Self { id, link, at: Time::us(at_us), view }
    }

    /// Returns the example's run as a permalink that names no example.
    #[must_use]
    pub fn run(&self) -> Link {
        Link { example: None, ..Link::parse(self.link).0.literal() }
    }

    /// Returns true if a value of the link key `panes` chooses the example's own panes.
    pub(crate) fn has_panes(&self, panes: &str) -> bool {
        let contains = |a: &str, b: &str| b.split(',').all(|id| a.split(',').any(|it| it == id));
        let own = self.run().panes;
        contains(&own, panes) && contains(panes, &own)
    }
}

impl Entry {
    /// Returns the example with this id.
    #[must_use]
    pub fn example(&self, id: &str) -> Option<&'static Example> {
        self.examples.iter().find(|example| example.id.eq_ignore_ascii_case(id.trim()))
    }

    /// Returns the shortest link to an example.
    #[must_use]
    pub fn link_to(&self, example: &Example) -> Link {
        let example = (self.examples.first() != Some(example)).then(|| example.id.to_owned());
        Link { diagram: self.id.to_owned(), version: Version::Typed, example, ..Link::default() }
    }

    /// Puts a typed link with its own script on top of the start, as the option `opening` does.
    /// Any other link already says where it starts.
    #[must_use]
    pub fn on_start(&self, link: Link) -> Link {
        if link.version != Version::Typed || link.example.is_some() || !link.has_own_script() {
            return link;
        }
        Link { example: self.examples.first().map(|start| start.id.to_owned()), ..link }
    }

    /// Like [`Self::on_start`], but the link stays as written, so that opening it reports its mistakes.
    #[must_use]
    pub fn text_on_start(&self, text: &str) -> String {
        let (link, _) = Link::parse(text);
        let added = link.example.is_none().then(|| self.on_start(link).example).flatten();
        added.map_or_else(|| text.to_owned(), |id| Link::text_with(text, &format!("example={id}")))
    }
}
