//! The panes that a figure's main picture has, and their tabs.
//!
//! A picture is divided into tabs if its panes do not all fit. A page adds tabs for the *other panes*,
//! which are not part of its picture.

use super::Figure;
use crate::panes::{self, Layout, Pane, PaneChoice, PaneTab, SUMMARY};
use crate::{Frame, MAIN_VIEW};
use i18n::{tr, translate};
use params::{Link, Warning};
use scene::{PlacedPane, Scene, Target};

/// The step by which a picture is scaled down until its panes fit, and the smallest factor.
const SCALE_STEP: f32 = 0.98;
const SCALE_MIN: f32 = 0.1;

/// The reader's and the author's choices about the panes.
pub(super) struct PaneState {
    /// The ids in the link. Without any, the picture has its default panes.
    pub(super) chosen: Vec<&'static str>,
    /// The id of a pane of the open tab.
    open: &'static str,
    /// False if the picture must show all its panes at once.
    pub(super) has_tabs: bool,
    /// True if the other panes have tabs too, unless the link chooses the panes.
    pub(super) offers_others: bool,
    /// The factor by which the last picture was scaled down.
    pub(super) scale: f32,
}

impl PaneState {
    pub(super) fn new(chosen: Vec<&'static str>) -> Self {
        Self { chosen, open: "", has_tabs: true, offers_others: false, scale: 1.0 }
    }
}

/// The tabs of a frame. Those of the picture come first.
#[derive(Default)]
struct Tabs {
    panes: Vec<Vec<Pane>>,
    /// The number of tabs into which the picture is divided.
    picture_count: usize,
    /// The index of the tab that is open until another is chosen.
    initial: usize,
    open: usize,
}

fn is_same_group(pane: &Pane, next: &Pane) -> bool {
    pane.group_label == next.group_label
}

/// Returns the name of a tab with these panes, of which there is at least one.
fn tab_label(panes: &[Pane]) -> &'static str {
    let group = panes[0].group_label;
    let has_other_group = |pane: &Pane| ![pane.label, group].contains(&pane.group_label);
    match panes {
        [pane] => translate(pane.label),
        _ if panes.iter().any(has_other_group) => tr!("tab of several panes" => "Overview"),
        _ => translate(group),
    }
}

impl Figure {
    /// Returns the panes that exist under the present settings.
    fn available_panes(&self) -> Vec<Pane> {
        let applies =
            |(id, value): (&str, &str)| self.params.text(id).is_some_and(|it| it == value);
        let is_set = |key| self.param_value(key).is_some_and(|value| !value.is_empty());
        let is_replaced = self.entry.replaces_panes.is_some_and(is_set);
        let exists = |it: &&Pane| it.when.is_none_or(applies) && !it.unless.is_some_and(applies);
        let panes = self.entry.panes.iter().filter(|it| !is_replaced && exists(it));
        let is_default = |pane: &Pane| {
            let is_exception = pane.default_unless.iter().any(|it| it.iter().copied().all(applies));
            pane.is_default && pane.default_when.is_none_or(applies) && !is_exception
        };
        panes.map(|pane| Pane { is_default: is_default(pane), ..*pane }).collect()
    }

    /// Returns true if a pane exists under the present settings.
    pub(super) fn has_pane(&self, id: &str) -> bool {
        self.available_panes().iter().any(|pane| pane.id == id)
    }

    /// Returns the panes of the main picture, including those behind a tab.
    pub fn panes(&self) -> Vec<Pane> {
        let mut panes = self.available_panes();
        let is_chosen = |pane: &Pane| self.pane_state.chosen.contains(&pane.id);
        let has_choice = panes.iter().any(is_chosen);
        panes.retain(|pane| if has_choice { is_chosen(pane) } else { pane.is_default });
        panes
    }

    /// Returns the ids of the chosen panes that exist under the present settings.
    pub(super) fn existing_choice(&self) -> Vec<&'static str> {
        let ids = self.available_panes().into_iter().map(|pane| pane.id);
        ids.filter(|id| self.pane_state.chosen.contains(id)).collect()
    }

    /// Returns a warning if a chosen pane does not exist under the present settings.
    pub(super) fn missing_panes_warning(&self) -> Option<Warning> {
        let mut missing = self.pane_state.chosen.clone();
        let existing = self.existing_choice();
        missing.retain(|id| !existing.contains(id));
        (!missing.is_empty()).then(|| {
            let ids = missing.join(", ");
            let message = tr!("These panes cannot appear, because the other settings select a \
                               picture without them: {ids}.");
            Warning::adjustment("panes", message)
        })
    }

    /// Returns the panes that the link or the reader has chosen in place of the default picture.
    pub fn chosen_panes(&self) -> Vec<Pane> {
        if !self.pane_state.chosen.is_empty() {
            return self.panes();
        }
        let others = self.other_panes();
        let mut groups = others.chunk_by(is_same_group);
        let open = groups.find(|group| group.iter().any(|it| it.id == self.pane_state.open));
        open.unwrap_or_default().to_vec()
    }

    /// Returns true if the figure shows the default picture of a page.
    fn offers_other_panes(&self) -> bool {
        let PaneState { has_tabs, offers_others, .. } = self.pane_state;
        has_tabs && offers_others && self.existing_choice().is_empty()
    }

    /// Returns the other panes that have tabs. A picture that is drawn whole has none.
    fn other_panes(&self) -> Vec<Pane> {
        let mut panes = if self.offers_other_panes() { self.available_panes() } else { Vec::new() };
        let has_picture = panes.iter().any(|pane| pane.is_default);
        panes.retain(|pane| has_picture && pane.has_tab && !pane.is_default);
        panes
    }

    /// Returns the panes among which an author can choose.
    pub fn pane_choices(&self) -> Vec<PaneChoice> {
        let shown = self.panes();
        let choice = |pane: Pane| PaneChoice {
            id: pane.id,
            label: translate(pane.label),
            is_chosen: shown.contains(&pane),
            controls: self.entry.control_names(pane.controls),
            moves: pane.moves,
        };
        self.available_panes().into_iter().map(choice).collect()
    }

    /// Chooses the panes, from a value of the link key `panes`. An empty one restores the default.
    ///
    /// # Errors
    /// Returns a warning if a pane is unknown. The known ones are still chosen.
    pub fn set_panes(&mut self, ids: &str) -> Result<(), Warning> {
        let mut warnings = Vec::new();
        self.pane_state.chosen = panes::parse(ids, self.entry, &mut warnings);
        warnings.pop().map_or(Ok(()), Err)
    }

    /// Chooses the panes that the query of a change names, if it has the key `panes`. Returns true
    /// if it has no other key, so that the run stays as it is.
    pub(super) fn follow_panes_in(&mut self, query: &str) -> Result<bool, Warning> {
        if Link::keys_in(query).all(|key| key != "panes") {
            return Ok(false);
        }
        self.set_panes(&Link::parse(query).0.panes)?;
        Ok(Link::keys_in(query).all(|key| key == "panes"))
    }

    /// Decides whether panes that do not fit get tabs. Without tabs, the picture is scaled down
    /// unless it has its [stacked height](Self::stacked_height).
    pub fn set_pane_tabs(&mut self, has_tabs: bool) {
        self.pane_state.has_tabs = has_tabs;
    }

    /// Decides whether the other panes get tabs beside the default picture, as on a page.
    pub fn offer_other_panes(&mut self, offers_others: bool) {
        self.pane_state.offers_others = offers_others;
    }

    /// Returns the smallest height at which a view shows all its panes, if it has panes.
    pub fn stacked_height(&self, view: usize, width: f32) -> Option<f32> {
        let panes = self.panes();
        (view == MAIN_VIEW && !panes.is_empty())
            .then(|| Layout::new(&panes, &self.available_panes(), width).height_min().ceil())
    }

    /// Returns the tabs of a frame. A single tab is left out.
    pub fn pane_tabs(&self, frame: Frame) -> Vec<PaneTab> {
        let Tabs { panes: tabs, picture_count, initial, open } = self.tabs(frame);
        let tab = |(index, panes): (usize, &Vec<Pane>)| PaneTab {
            label: match (index, picture_count) {
                // The view's name does not describe a pane that only some settings open on.
                (0, 1) if matches!(panes[..], [Pane { default_when: Some(_), .. }]) => {
                    tab_label(panes)
                }
                (0, 1) => translate(self.entry.views[MAIN_VIEW].label),
                _ => tab_label(panes),
            },
            panes: panes.iter().map(|pane| pane.id).collect(),
            is_in_picture: index < picture_count,
            is_initial: index == initial,
            is_open: index == open,
        };
        tabs.iter().filter(|_| tabs.len() > 1).enumerate().map(tab).collect()
    }

    /// Opens the tab that has the pane with this id. An unknown id opens the initial tab.
    pub fn open_pane(&mut self, id: &str) {
        self.pane_state.open =
            self.entry.panes.iter().find(|it| it.id == id).map_or("", |it| it.id);
    }

    /// Opens the tab of the picture that draws most of the targets. The open tab stays if no other
    /// draws more.
    pub fn open_pane_with(&mut self, targets: &[Target], frame: Frame) {
        let targets: Vec<Target> = targets.iter().map(|it| self.resolved(it)).collect();
        let (mut scene, mut best) = (Scene::default(), ((0, true), self.pane_state.open));
        for tab in self.pane_tabs(frame).into_iter().filter(|it| it.is_in_picture || it.is_open) {
            self.pane_state.open = tab.panes[0];
            self.draw(frame, &mut scene);
            let is_drawn = |target: &&Target| scene.hits.iter().any(|hit| hit.matches(target));
            let rank = (targets.iter().filter(is_drawn).count(), tab.is_open);
            if rank > best.0 {
                best = (rank, tab.panes[0]);
            }
        }
        self.pane_state.open = best.1;
    }

    fn tabs(&self, frame: Frame) -> Tabs {
        let picture = self.panes();
        if picture.is_empty() || frame.view != MAIN_VIEW {
            return Tabs::default();
        } else if !self.pane_state.has_tabs {
            return Tabs { panes: vec![picture], picture_count: 1, ..Tabs::default() };
        }
        let (declared, size) = (self.available_panes(), (frame.width, frame.height));
        let mut panes = Layout::tabs(&picture, &declared, size);
        let picture_count = panes.len();
        for group in self.other_panes().chunk_by(is_same_group) {
            panes.extend(Layout::tabs(group, &declared, size));
        }
        let index_of = |id: &str| panes.iter().position(|tab| tab.iter().any(|it| it.id == id));
        // A page that must divide its picture opens on the part that makes most sense alone.
        let is_initial = |index: &usize| *index < picture_count && self.offers_other_panes();
        let initial = index_of(SUMMARY).filter(is_initial).unwrap_or(0);
        let open = index_of(self.pane_state.open).unwrap_or(initial);
        Tabs { panes, picture_count, initial, open }
    }

    /// Returns the factor by which a frame is scaled down, and the places of its panes before that.
    pub(super) fn place_panes(&self, frame: Frame) -> (f32, Vec<PlacedPane>) {
        let tabs = self.tabs(frame);
        let Some(panes) = tabs.panes.get(tabs.open) else { return (1.0, Vec::new()) };
        let (declared, mut scale) = (self.available_panes(), 1.0);
        loop {
            let (width, height) = (frame.width / scale, frame.height / scale);
            let layout = Layout::new(panes, &declared, width);
            if layout.fits(height) || scale < SCALE_MIN {
                return (scale, layout.place(height));
            }
            scale *= SCALE_STEP;
        }
    }
}
