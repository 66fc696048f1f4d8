//! The ids of deleted views, which stored links, stories and scenarios may still name.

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
    pub(crate) const ALL: Self = Self { id: "all", view: None, pane: None };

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
