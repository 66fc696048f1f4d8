//! The actions that a reader can take on a figure.

use machine::Time;
use params::Warning;
use serde::Serialize;

/// A reader's action, which changes either the run or the view of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", content = "code", rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum Action {
    /// An intervention at the playhead. The code is an item of a link's `ev`, without its time.
    Intervene(String),
    /// A change of parameters, as the pairs of a link's query: `n=5&loss=2%`. An `ev` pair replaces
    /// all interventions, so an empty `ev` removes them. The playhead then moves to the time `t`,
    /// or else to the start.
    Set(String),
    /// A change of the view that leaves the run unchanged. Each diagram defines its own codes.
    #[serde(rename = "look")]
    ChangeView(String),
    /// A move of the playhead to a time in microseconds.
    Seek(String),
    /// A link to another run, possibly of another diagram. The page opens it.
    Open(String),
    /// The id of an example in the diagram's lesson. The page opens it.
    Example(String),
    /// A change to one of the runs that are sampled for a curve. The code has the slider's value
    /// and then the seed: `loss=4%&seed=3`.
    Sample(String),
}

impl Action {
    /// Builds an action from the lower-case name of its kind and its code or query. Returns `None`
    /// for an unknown kind.
    #[must_use]
    pub fn from_kind(kind: &str, code: &str) -> Option<Self> {
        let code = code.to_owned();
        match kind {
            "intervene" => Some(Self::Intervene(code)),
            "set" => Some(Self::Set(code)),
            "look" => Some(Self::ChangeView(code)),
            "seek" => Some(Self::Seek(code)),
            "open" => Some(Self::Open(code)),
            "example" => Some(Self::Example(code)),
            "sample" => Some(Self::Sample(code)),
            _ => None,
        }
    }
}

/// The effects of a reader's change of a setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Adjustment {
    /// The problem with the value, if there is one.
    pub warning: Option<Warning>,
    /// The new time of the playhead, if the change has moved it.
    pub moment: Option<Time>,
}

/// The stable name of an action on a whole figure, in kebab case.
///
/// Pages select buttons by these names, with the attribute `actions`, so a released name never
/// changes. `web/js/element/actions.js` lists them too.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum ActionId {
    /// Partitions the network.
    Partition,
    /// Heals all links.
    Heal,
    /// Clears the selection of replicas.
    ClearSelection,
    /// Restores all properties in `flp-triangle`.
    RestoreProperties,
    /// Lets the adversary choose the deliveries in `bivalence`.
    LetAdversaryPlay,
    /// Delivers the messages of `bivalence` in random order.
    DeliverRandomly,
    /// Takes the shortest path to a decision in `bivalence`.
    TakeShortestPath,
    /// Shows the alternatives in the tree of `bivalence`.
    ShowAlternatives,
    /// Hides the alternatives in the tree of `bivalence`.
    HideAlternatives,
    /// Shows more of the path in `bivalence`.
    ShowMore,
    /// Shows less of the path in `bivalence`.
    ShowLess,
    /// Adds a cache to the chain of `guarantees`.
    AddCache,
    /// Removes a service from the chain of `guarantees`.
    RemoveService,
    /// Switches the mechanism of `guardian` on.
    SwitchOn,
    /// Switches the mechanism of `guardian` off.
    SwitchOff,
    /// Searches more seeds in `guardian`.
    SearchSeeds,
    /// Opens the smallest counterexample in `guardian`.
    OpenCounterexample,
    /// Shows a read inversion in `quorums`.
    ShowInversion,
    /// Clears the custom quorums in `quorums`.
    ClearQuorums,
    /// Drops a packet in `hol`.
    DropPacket,
    /// Starts an outage of the busy server in `modes`.
    StartOutage,
    /// Ends the outage of the busy server in `modes`.
    EndOutage,
    /// Changes the load on the busy server in `modes`.
    SetLoad,
    /// Selects a search result on the map of `layers`.
    GoToResult,
    /// Runs the example of the selected item in `layers`.
    RunExample,
    /// Returns to the map of `layers`.
    ReturnToMap,
}

/// The part of a menu that shows an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "types", derive(ts_rs::TS))]
pub enum MenuLevel {
    /// The few actions that most readers want, which the menu shows at once.
    First,
    /// The other actions, which the item "More" reveals.
    More,
}

/// The largest number of items on a menu's first level.
const FIRST_LEVEL_MAX: usize = 3;

/// Limits the first level of a menu to its earliest items. If the diagram has put no item there,
/// the earliest items of the menu move up.
pub(crate) fn limit_first_level(items: &mut [MenuItem]) {
    let is_empty = items.iter().all(|item| item.level == MenuLevel::More);
    let candidates = items.iter_mut().filter(|item| is_empty || item.level == MenuLevel::First);
    for (index, item) in candidates.enumerate() {
        item.level = if index < FIRST_LEVEL_MAX { MenuLevel::First } else { MenuLevel::More };
    }
}

/// An action that is available on a target in the picture.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Choice"))]
pub struct MenuItem {
    /// The action to apply.
    pub action: Action,
    /// The text of the button.
    pub label: String,
    /// True if a click on the target applies the action at once. Other items appear in a menu.
    pub direct: bool,
    /// The part of the menu that shows the item.
    pub level: MenuLevel,
    /// The stable name of the action. Every action on the whole figure has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "types", ts(optional))]
    pub id: Option<ActionId>,
}

impl MenuItem {
    /// Creates an item that appears in the target's menu.
    #[must_use]
    pub fn in_menu(action: Action, label: impl Into<String>) -> Self {
        Self { action, label: label.into(), direct: false, level: MenuLevel::First, id: None }
    }

    /// Creates an item that a click on the target applies at once.
    #[must_use]
    pub fn direct(action: Action, label: impl Into<String>) -> Self {
        Self { direct: true, ..Self::in_menu(action, label) }
    }

    /// Moves the item below "More".
    #[must_use]
    pub fn under_more(self) -> Self {
        Self { level: MenuLevel::More, ..self }
    }

    /// Gives the item its stable name.
    #[must_use]
    pub fn with_id(self, id: ActionId) -> Self {
        Self { id: Some(id), ..self }
    }
}

/// An intervention in a run, as the page lists it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "types", derive(ts_rs::TS), ts(rename = "Intervened"))]
pub struct InterventionRecord {
    /// The time of the intervention.
    #[cfg_attr(feature = "types", ts(type = "number"))]
    pub at: Time,
    /// The code of the intervention in link syntax.
    pub code: String,
    /// A description for the reader.
    pub label: String,
}
