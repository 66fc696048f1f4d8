//! The ids of deleted views, which stored links, stories and scenarios may still name.

use crate::Entry;
use params::Link;

/// A deleted view and its successor. The successor must exist, because a chain is not followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Retired {
    /// The id of the deleted view.
    pub id: &'static str,
    /// The id of the view that opens in its place, or `None` for the main picture.
    pub view: Option<&'static str>,
    /// The id of the pane that the main picture then shows, unless the link has the key `panes`.
    pub pane: Option<&'static str>,
}

impl Retired {
    /// The id `all`, which every diagram accepts. It opens the main picture.
    const ALL: Self = Self { id: "all", view: None, pane: None };

    /// Makes the id of a deleted view open another view.
    #[must_use]
    pub const fn view(id: &'static str, view: &'static str) -> Self {
        Self { id, view: Some(view), pane: None }
    }

    /// Makes the id of a deleted view open the main picture with one pane.
    #[must_use]
    pub const fn pane(id: &'static str, pane: &'static str) -> Self {
        Self { id, view: None, pane: Some(pane) }
    }
}

impl Entry {
    /// Returns the deleted view with this id, if there is one.
    #[must_use]
    pub fn retired_view(&self, id: Option<&str>) -> Option<Retired> {
        self.retired.iter().copied().chain([Retired::ALL]).find(|it| Some(it.id) == id)
    }

    /// Returns the link to open for a view that is named outside the link, as in a story's step. A
    /// retired id moves into the link, because its successor may be a pane.
    #[must_use]
    pub fn link_for_view(&self, link: Link, id: Option<&str>) -> Link {
        match self.retired_view(id) {
            Some(retired) => Link { view: Some(retired.id.to_owned()), ..link },
            None => link,
        }
    }
}
