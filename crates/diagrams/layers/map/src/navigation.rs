//! Handles clicks on the map, and tracks which tasks the user has completed with them.
//!
//! The map links limits, such as FLP, to design patterns and their implementations. A first click
//! selects a node, and a second offers its actions. A *task* is an exercise of the lesson.

use super::focus::Settings;
use super::map::{Layer, MapNode, NODES, map_node};
use super::overview::{LIMITS, SWITCHES};
use super::path::{Path, limit_above};
use super::route::{applies, selects_weaker_problem};
use figure::{Action, ActionId, MenuItem};
use i18n::tr;
use layers_shared::params::{RouteStart, Subject, assumption_key};
use layers_shared::target::LayersTarget;
use params::Parameters;
use scene::Target;

/// The maximum number of search results in the menu.
const RESULTS_MAX: usize = 4;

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
        let assumed = &params.values;
        let selection = params.texts.node();
        let [_, previous, latest] = self.selected;
        if selection.map(|node| node.id) != latest.map(|node| node.id) {
            self.selected = [previous, latest, selection];
            self.tab = None;
        }
        let escapes = [
            !assumed.asynchrony,
            !assumed.crashes && !assumed.byzantine_faults,
            !assumed.determinism,
            selects_weaker_problem(params),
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
        let shows_map = params.values.show == Subject::Map;
        let [oldest, previous, latest] = self.selected;
        let leads = |from: Option<&MapNode>, to: Option<&MapNode>| {
            from.zip(to).is_some_and(|(from, to)| from.edges().any(|edge| edge.to().id == to.id))
        };
        let always_applies = |node: &MapNode| {
            // PACELC is only a definition.
            node.layer == Layer::Limit && node.id != "pacelc" && node.needs[0].is_empty()
        };
        let last_two_ids = [previous, latest].map(|node| node.map_or("", |node| node.id));
        vec![
            ("escape", self.escapes() == 4),
            ("stays", latest.is_some_and(always_applies)),
            ("code", leads(oldest, previous) && leads(previous, latest)),
            (
                "confused",
                last_two_ids.contains(&"light")
                    && (last_two_ids.contains(&"flp") || last_two_ids.contains(&"cap")),
            ),
            ("neither", shows_map && !node_applies(params, "flp") && !node_applies(params, "cap")),
            (
                "liars",
                shows_map && params.values.byzantine_faults && !node_applies(params, "liars"),
            ),
        ]
    }

    /// Returns the actions for a target of the map.
    pub fn menu(&self, params: &Settings, target: &Target) -> Option<Vec<MenuItem>> {
        if target.is_empty() {
            let offered = params.values.show == Subject::Map && params.texts.search_text.is_empty();
            let node = params.texts.node().filter(|_| offered)?;
            let item = MenuItem::in_menu(example_action(params, node), tr!("Run the example"));
            return Some(vec![item.with_id(ActionId::RunExample)]);
        }
        let action = match target.decode()? {
            LayersTarget::More(_) => {
                return Some(
                    Path::new(params)
                        .implementations
                        .into_iter()
                        .map(|it| go_to(params, it))
                        .collect(),
                );
            }
            LayersTarget::Applicable(layer) => {
                let nodes =
                    NODES.iter().filter(|it| it.layer as usize == layer && applies(params, it));
                return Some(nodes.map(|it| go_to(params, it)).collect());
            }
            LayersTarget::Assumption(key) => {
                let names = |it| [true, false].map(|holds| assumption_key(it, holds));
                let switch = SWITCHES.iter().find(|it| names(it.assumption).contains(&key))?;
                let value = if params.values.assumes(switch.assumption) { "off" } else { "on" };
                let action = Action::Set(format!("{}={value}", switch.key));
                return Some(vec![MenuItem::direct(action, tr!("Change this assumption"))]);
            }
            LayersTarget::Layer(index) => Action::ChangeView(index.to_string()),
            LayersTarget::Choice(id, index) => {
                choices(params, map_node(id)?).into_iter().nth(index)?.action
            }
            LayersTarget::Node(id) if params.texts.node().is_some_and(|node| node.id == id) => {
                // The node is already selected. A list view switches to its card.
                match self.tab {
                    Some(_) => Action::ChangeView("card".to_owned()),
                    None => return Some(choices(params, map_node(id)?)),
                }
            }
            // Selecting a workbench protocol starts its run immediately.
            LayersTarget::Node(id) => {
                let node = map_node(id)?;
                match (node.layer, example_action(params, node)) {
                    (Layer::Implementation, action @ Action::Set(_)) => action,
                    _ => select(params, node, "show=map"),
                }
            }
            LayersTarget::Edge(_) | LayersTarget::Preview | LayersTarget::Transition(_) => {
                return None;
            }
        };
        Some(vec![MenuItem::direct(action, tr!("Select this item"))])
    }
}

/// Returns a menu item for each of the first search results.
pub fn search_results(params: &Settings) -> Vec<MenuItem> {
    let nodes = params.texts.search_results().into_iter().take(RESULTS_MAX);
    nodes.map(|node| go_to(params, node).with_id(ActionId::GoToResult)).collect()
}

fn go_to(params: &Settings, node: &MapNode) -> MenuItem {
    MenuItem::in_menu(select(params, node, "show=map"), tr!("Go to {name}", name = node.label()))
}

/// Returns the action that applies `change` and selects a node. The control "limit" follows the
/// selection, and the shown limit stays if it leads to the node.
fn select(params: &Settings, node: &MapNode, change: &str) -> Action {
    let limit = limit_above(Some(node), &[&[Path::new(params).limit.id][..], &LIMITS].concat());
    let start = RouteStart::ALL.iter().find(|start| start.id() == limit.id);
    let from = start.unwrap_or(&params.values.from).id();
    Action::Set(format!("{change}&at={}&from={from}", node.id))
}

/// Returns the action that opens a node's example, on the workbench or in another diagram.
fn example_action(params: &Settings, node: &MapNode) -> Action {
    if !node.run.starts_with("layers?") {
        return Action::Open(node.run.to_owned());
    }
    let change = params.values.for_example(node.run).diff_query(&params.values);
    select(params, node, &change)
}

/// Returns the actions for a node: its run, the table rows that mention it, and its path.
fn choices(params: &Settings, node: &MapNode) -> Vec<MenuItem> {
    let mut items = vec![MenuItem::in_menu(example_action(params, node), tr!("Run the example"))];
    for row in node.mentions() {
        items.push(MenuItem::in_menu(
            Action::Open(format!("chapter?#{}-{}", row.table_id, row.row_id)),
            row.label(),
        ));
    }
    if RouteStart::ALL.iter().any(|limit| limit.id() == node.id) {
        items.push(MenuItem::in_menu(
            Action::Set(format!("at=&from={}", node.id)),
            tr!("Start the path here"),
        ));
    }
    items
}
