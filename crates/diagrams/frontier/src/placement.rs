//! Moves a replica or the leader of the user's design, from a region's menu on the map.

use diagram_kit::target::MapTarget;
use figure::{Action, MenuItem};
use i18n::tr;
use scene::Target;
use store_kit::geography::Sites;

/// Returns the action that takes replica number `server` to a region that has no replica.
fn move_action(sites: &Sites, server: usize, region: usize) -> Action {
    let mut servers = sites.servers.clone();
    servers[server] = region;
    let leader = servers[sites.leader];
    let id = |region: usize| sites.matrix.regions()[region].id.as_str();
    let ids: Vec<&str> = servers.into_iter().map(id).collect();
    Action::Set(format!("in={}&lead={}", ids.join("."), id(leader)))
}

/// Returns the actions for a region. Any replica can move to a region that has none.
pub fn menu(sites: &Sites, target: &Target) -> Vec<MenuItem> {
    let mut items = sites.menu(target);
    if let Some(MapTarget::Region(region)) = target.decode()
        && let Some(free) = sites.matrix.regions().get(region)
        && !sites.servers.contains(&region)
    {
        items.extend((0..sites.servers.len()).map(|server| {
            let (old, new) = (sites.region_name(server), free.label());
            let item = MenuItem::in_menu(
                move_action(sites, server, region),
                tr!("Move the {old} replica to {new}"),
            );
            if server == sites.leader { item } else { item.under_more() }
        }));
    }
    items
}
