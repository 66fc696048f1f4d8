//! Handles clicks on the map, and tracks which tasks the user has completed with them.

use super::focus::Settings;
use super::map::{Layer, MapNode, map_node};
use super::params::{RouteStart, Subject};
use super::path::Path;
use super::route::{applies, is_weaker};
use super::target::LayersTarget;
use figure::{Action, MenuItem};
use params::Parameters;
use scene::Target;

/// The maximum number of search results in the menu.
const RESULTS_MAX: usize = 4;
/// The label of the action that opens the run of a node.
const RUN_LABEL: &str = "Run the example";

/// The user's navigation state since the figure was opened.
#[derive(Default)]
pub struct Navigation {
    /// The layer selected in the list view.
    pub tab: Option<usize>,
    /// The last three selections, oldest first.
    selected: [Option<&'static MapNode>; 3],
    /// For each of the four ways around FLP, true once the user has applied it alone.
    escapes: [bool; 4],
}

fn node_applies(params: &Settings, id: &str) -> bool {
    map_node(id).is_some_and(|node| applies(params, node))
}

impl Navigation {
    /// Records the selection and the ways around FLP in new settings.
    pub fn observe(&mut self, params: &Settings) {
        let (set, new) = (&params.values, params.texts.node());
        if new.map(|it| it.id) != self.selected[2].map(|it| it.id) {
            (self.selected, self.tab) = ([self.selected[1], self.selected[2], new], None);
        }
        let escapes = [
            !set.asynchrony,
            !set.crashes && !set.byzantine_faults,
            !set.determinism,
            is_weaker(params),
        ];
        if escapes.iter().filter(|taken| **taken).count() == 1 {
            self.escapes.iter_mut().zip(escapes).for_each(|(found, taken)| *found |= taken);
        }
    }

    /// Returns the number of ways around FLP that the user has found.
    pub fn escapes(&self) -> u64 {
        self.escapes.iter().filter(|found| **found).count() as u64
    }

    /// Returns the id of each task on the map, with true if it is complete.
    pub fn tasks(&self, params: &Settings) -> Vec<(&'static str, bool)> {
        let (map, [first, before, last]) = (params.values.show == Subject::Map, self.selected);
        let leads = |from: Option<&MapNode>, to: Option<&MapNode>| {
            from.zip(to).is_some_and(|(from, to)| from.edges().any(|edge| edge.to().id == to.id))
        };
        let always_applies = |it: &MapNode| {
            it.layer == Layer::Limit && it.kind != "definition" && it.needs[0].is_empty()
        };
        let pair = [before, last].map(|it| it.map_or("", |it| it.id));
        vec![
            ("escape", self.escapes() == 4),
            ("stays", last.is_some_and(always_applies)),
            ("code", leads(first, before) && leads(before, last)),
            (
                "confused",
                pair.contains(&"light") && (pair.contains(&"flp") || pair.contains(&"cap")),
            ),
            ("neither", map && !node_applies(params, "flp") && !node_applies(params, "cap")),
            ("liars", map && params.values.byzantine_faults && !node_applies(params, "liars")),
        ]
    }

    /// Returns the actions for a target of the map.
    pub fn menu(&self, params: &Settings, target: &Target) -> Option<Vec<MenuItem>> {
        if target.is_empty() {
            let offered = params.values.show == Subject::Map && params.texts.find.is_empty();
            let node = params.texts.node().filter(|_| offered)?;
            return Some(vec![MenuItem::in_menu(run(params, node), RUN_LABEL)]);
        }
        let action = match target.decode()? {
            LayersTarget::More(_) => {
                return Some(Path::new(params).implementations.into_iter().map(go_to).collect());
            }
            LayersTarget::Layer(index) => Action::ChangeView(index.to_string()),
            LayersTarget::Choice(id, index) => {
                choices(params, map_node(id)?).into_iter().nth(index)?.action
            }
            LayersTarget::Place(id) if params.texts.node().is_some_and(|it| it.id == id) => {
                match self.tab {
                    Some(_) => Action::ChangeView("card".to_owned()),
                    None => return Some(choices(params, map_node(id)?)),
                }
            }
            // Selecting a workbench protocol starts its run immediately.
            LayersTarget::Place(id) => match map_node(id).map(|it| (it.layer, run(params, it)))? {
                (Layer::Implementation, run @ Action::Set(_)) => run,
                _ => select(id),
            },
            _ => return None,
        };
        Some(vec![MenuItem::direct(action, "Select this item")])
    }
}

/// Returns a menu item for each of the first search results.
pub fn results(params: &Settings) -> Vec<MenuItem> {
    let found = params.texts.found().into_iter().take(RESULTS_MAX);
    found.map(go_to).collect()
}

fn go_to(node: &MapNode) -> MenuItem {
    MenuItem::in_menu(select(node.id), format!("Go to {}", node.name))
}

fn select(id: &str) -> Action {
    Action::Set(format!("show=map&at={id}"))
}

/// Returns the action that opens a node's example, on the workbench or in another diagram.
fn run(params: &Settings, node: &MapNode) -> Action {
    if !node.run.starts_with("layers?") {
        return Action::Open(node.run.to_owned());
    }
    let change = params.values.for_example(node.run).diff_query(&params.values);
    Action::Set(format!("{change}&at={}", node.id))
}

/// Returns the actions for a node: its run, the table rows that mention it, and its path.
fn choices(params: &Settings, node: &MapNode) -> Vec<MenuItem> {
    let mut all = vec![MenuItem::in_menu(run(params, node), RUN_LABEL)];
    for row in node.mentions() {
        all.push(MenuItem::in_menu(
            Action::Open(format!("chapter?#{}-{}", row.table_id, row.row_id)),
            row.label(),
        ));
    }
    if RouteStart::ALL.iter().any(|limit| limit.id() == node.id) {
        all.push(MenuItem::in_menu(
            Action::Set(format!("at=&from={}", node.id)),
            "Start the path here",
        ));
    }
    all
}
