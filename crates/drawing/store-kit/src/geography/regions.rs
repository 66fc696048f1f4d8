//! The link parameters that choose regions, and the placement that results from them.

use super::conditions::Conditions;
use super::sites::{SERVERS_MAX, Sites};
use crate::cluster::param_groups::Elections;
use geo::{Matrix, Topology};
use i18n::tr;
use machine::Ratio;
use params::{TextParams, TextSpec, Warning, choice};

choice! {
    /// The set of available regions.
    pub enum Spread {
        /// Five racks of one zone, 0.3 ms apart (illustrative).
        Zone "zone" => "one zone",
        /// Three zones of one region, 1 ms apart (illustrative).
        Region "region" => "one region",
        /// Dublin, London and Frankfurt (measured).
        Continent "continent" => "one continent",
        /// Three places in Europe and two in North America (measured).
        Continents "continents" => "two continents",
        /// Eleven regions on six continents (measured).
        Planet "planet" => "worldwide",
        /// The round-trip times that you pasted under "Your own round-trip times".
        Own "own" => "your own",
    }
}

/// The indices of the parameters in [`Regions::ALL`].
const MATRIX: usize = 0;
const REPLICAS: usize = 1;
const LEADER: usize = 2;
const OWN_CLIENT: usize = 3;
const CLIENTS: usize = 4;

/// Returns a parameter's index in [`Regions::region_ids`], which has no slot for the matrix.
fn slot(parameter: usize) -> usize {
    parameter - REPLICAS
}

/// The region parameters of a link, and the placement that results from them.
#[derive(Clone, Debug, PartialEq)]
pub struct Regions {
    custom_matrix: Option<Matrix>,
    /// The region ids for the replicas, the leader, the reader's client and all clients. A string
    /// is empty if the link does not set it.
    region_ids: [String; 4],
    /// The ids of the replicas' default regions, if they differ from the usual ones.
    preferred: &'static [&'static str],
    sites: Sites,
}

impl Default for Regions {
    fn default() -> Self {
        let sites = Sites::default_placement(Topology::Planet.matrix(), &[]);
        Self { custom_matrix: None, region_ids: Default::default(), preferred: &[], sites }
    }
}

impl TextParams for Regions {
    const ALL: &'static [TextSpec] = &[
        TextSpec {
            id: "rtt",
            help: tr!(
                const "your own round-trip times, for `net=own`. Each region's name is followed \
                       by its round-trip times to the earlier regions, in milliseconds: \
                       `Oslo,Rome,41,Delhi,140,120`."
            ),
        },
        TextSpec {
            id: "in",
            help: tr!(const "the regions with a replica, by their ids: `iad.dub.sin`."),
        },
        TextSpec { id: "lead", help: tr!(const "the region of the initial leader: `iad`.") },
        TextSpec { id: "from", help: tr!(const "the region of your own client: `sin`.") },
        TextSpec {
            id: "users",
            help: tr!(
                const "the regions of the clients, if they differ from the regions of the \
                       replicas: `iad.tyo`."
            ),
        },
    ];

    fn text(&self, index: usize) -> Option<String> {
        match index {
            MATRIX => self.custom_matrix.as_ref().map(Matrix::to_link),
            _ => Some(self.region_ids[slot(index)].clone()).filter(|ids| !ids.is_empty()),
        }
    }

    fn parse_text(&mut self, index: usize, text: &str) -> Result<(), String> {
        if index != MATRIX {
            self.region_ids[slot(index)] = text.trim().to_owned();
            return Ok(());
        }
        let (custom_matrix, warnings) = Matrix::from_link(text);
        self.custom_matrix = custom_matrix;
        if warnings.is_empty() { Ok(()) } else { Err(warnings.join(" ")) }
    }
}

impl Regions {
    /// Returns the resulting placement.
    pub fn sites(&self) -> &Sites {
        &self.sites
    }

    /// Resolves the region ids against the available regions and computes the placement. Returns a
    /// warning for each value that cannot be used.
    pub fn normalize(
        &mut self,
        spread: Spread,
        jitter: Ratio,
        client_placement: ClientPlacement,
    ) -> Vec<Warning> {
        let mut warnings = Vec::new();
        let mut warn = |index: usize, message: String| {
            warnings.push(Warning::adjustment(Self::ALL[index].id, message));
        };
        let matrix = self.matrix(spread).unwrap_or_else(|| {
            warn(
                MATRIX,
                tr!("You have not supplied round-trip times, so the figure uses the worldwide \
                     regions.")
                .to_owned(),
            );
            Topology::Planet.matrix()
        });
        let mut sites = Sites::default_placement(matrix, self.preferred);
        let mut find = |index: usize| {
            let mut found = Vec::new();
            for name in self.region_ids[slot(index)].split('.').filter(|name| !name.is_empty()) {
                match sites.matrix.find(name) {
                    Some(region) if found.contains(&region) => {}
                    Some(region) if found.len() < SERVERS_MAX => found.push(region),
                    Some(_) => warn(
                        index,
                        tr!("{name} does not fit, because the limit is {count} region."
                            | "{name} does not fit, because the limit is {count} regions."
                                % SERVERS_MAX),
                    ),
                    None => {
                        warn(index, tr!("{name} is not an available region."));
                    }
                }
            }
            found
        };
        let (replicas, clients) = (find(REPLICAS), find(CLIENTS));
        let default_regions = sites.servers.clone();
        if !replicas.is_empty() {
            sites.place_replicas(replicas);
        }
        if !clients.is_empty() {
            sites.clients = clients;
        } else if client_placement == ClientPlacement::DefaultRegions {
            sites.clients = default_regions;
        }
        sites.own_client_index = sites.clients.len() - 1;
        let region = |name: &String| sites.matrix.find(name).filter(|_| !name.is_empty());
        let [_, leader_id, own_client_id, _] = &self.region_ids;
        let [leader, own_client] = [leader_id, own_client_id].map(region);
        let replica_in = |region| sites.servers.iter().position(|server| *server == region);
        match leader.and_then(replica_in) {
            Some(server) => sites.leader = server,
            None if leader_id.is_empty() => {}
            None => warn(LEADER, tr!("There is no replica in {name}.", name = leader_id)),
        }
        match own_client {
            Some(region) => sites.place_own_client(region),
            None if own_client_id.is_empty() => {}
            None => {
                warn(OWN_CLIENT, tr!("{name} is not an available region.", name = own_client_id));
            }
        }
        sites.jitter = jitter;
        // Rewrite the link's values, without the ignored ids and the defaults.
        self.region_ids = sites.region_ids(client_placement, self.preferred);
        self.sites = sites;
        warnings
    }

    /// Sets the default regions of the replicas. An empty list restores the usual ones. Call this
    /// before [`Regions::set_replica_count`] and [`Regions::normalize`].
    pub fn prefer(&mut self, ids: &'static [&'static str]) {
        self.preferred = ids;
    }

    /// Returns true if the link names the region of any client.
    pub fn names_clients(&self) -> bool {
        self.region_ids[slot(OWN_CLIENT)..].iter().any(|ids| !ids.is_empty())
    }

    /// Selects `count` regions for the replicas: first the selected ones, and then other available
    /// ones. Call this before [`Regions::normalize`].
    pub fn set_replica_count(&mut self, spread: Spread, count: usize) {
        let matrix = self.matrix(spread).unwrap_or_else(|| Topology::Planet.matrix());
        let Sites { matrix, servers: defaults, .. } =
            Sites::default_placement(matrix, self.preferred);
        let names = self.region_ids[slot(REPLICAS)].split('.').filter(|name| !name.is_empty());
        let selected = names.clone().filter_map(|name| matrix.find(name));
        let mut ids = Vec::new();
        for region in selected.chain(defaults).chain(0..matrix.regions().len()) {
            let id = matrix.regions()[region].id.as_str();
            if ids.len() < count && !ids.contains(&id) {
                ids.push(id);
            }
        }
        // Unknown names stay, so that they get their warning.
        ids.extend(names.filter(|name| matrix.find(name).is_none()));
        self.region_ids[slot(REPLICAS)] = ids.join(".");
    }

    /// Returns the ids of the regions that are selected for the replicas, as a link writes them.
    pub fn replica_regions(&self) -> &str {
        &self.region_ids[slot(REPLICAS)]
    }

    /// Forgets the regions that are selected for the replicas.
    pub fn reset_replica_regions(&mut self) {
        self.region_ids[slot(REPLICAS)].clear();
    }

    /// Applies the latency and message loss sliders. Call this after [`Regions::normalize`].
    pub fn set_conditions(&mut self, conditions: &Conditions) {
        (self.sites.scale, self.sites.loss) = (conditions.scale, conditions.loss);
        self.sites.loss_start = conditions.loss_start;
    }

    /// Replaces the clients with one beside each of these replicas, of which the last is the
    /// reader's. Call this after [`Regions::normalize`].
    pub fn set_homes(&mut self, homes: &[usize]) {
        let sites = &mut self.sites;
        sites.clients = homes.iter().map(|home| sites.servers[*home]).collect();
        (sites.own_client_index, sites.has_fixed_clients) = (homes.len() - 1, true);
    }

    /// Sets the rule by which elections start. Call this after [`Regions::normalize`].
    pub fn set_elections(&mut self, elections: Elections) {
        self.sites.elections = elections;
    }

    fn matrix(&self, spread: Spread) -> Option<Matrix> {
        let topology = match spread {
            Spread::Zone => Topology::Zone,
            Spread::Region => Topology::Region,
            Spread::Continent => Topology::Continent,
            Spread::Continents => Topology::Continents,
            Spread::Planet => Topology::Planet,
            Spread::Own => return self.custom_matrix.clone(),
        };
        Some(topology.matrix())
    }
}

/// The placement of clients when the link does not specify one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientPlacement {
    /// In the regions of the replicas.
    WithReplicas,
    /// In the default regions, regardless of where the replicas are.
    DefaultRegions,
}

#[cfg(test)]
mod tests {
    use super::*;
    use machine::Time;

    fn normalized(texts: &[(usize, &str)], spread: Spread) -> (Regions, Vec<String>) {
        let mut regions = Regions::default();
        for (index, text) in texts {
            regions.parse_text(*index, text).expect("a valid text");
        }
        let warnings = regions.normalize(spread, Ratio::ZERO, ClientPlacement::WithReplicas);
        (regions, warnings.into_iter().map(|warning| warning.message).collect())
    }

    #[test]
    fn a_link_omits_default_regions() {
        let (regions, warnings) = normalized(&[], Spread::Planet);
        assert_eq!((regions.text(REPLICAS), warnings.len()), (None, 0));
        assert_eq!(
            (regions.sites.region_name(0), regions.sites.region_name(2)),
            ("Virginia", "Singapore")
        );
        let settings = [(REPLICAS, "tyo.syd.fra"), (LEADER, "syd"), (OWN_CLIENT, "fra")];
        let (regions, _) = normalized(&settings, Spread::Planet);
        let texts = settings.map(|(index, _)| regions.text(index).unwrap_or_default());
        assert_eq!(texts, ["tyo.syd.fra", "syd", ""]);
        assert_eq!((regions.sites.leader, regions.sites.own_client_index), (1, 2));
    }

    #[test]
    fn unknown_regions_cause_warnings_and_the_others_are_kept() {
        let (regions, warnings) =
            normalized(&[(REPLICAS, "dub.atlantis.lon"), (LEADER, "iad")], Spread::Continent);
        assert_eq!(regions.sites.servers.len(), 2);
        assert_eq!(warnings.len(), 2, "{warnings:?}");
        let (regions, warnings) = normalized(&[], Spread::Own);
        assert_eq!((regions.sites.matrix.regions().len(), warnings.len()), (11, 1));
    }

    #[test]
    fn a_custom_matrix_goes_into_the_link() {
        let (regions, _) = normalized(&[(MATRIX, "Oslo,Rome,41")], Spread::Own);
        assert_eq!(regions.sites.diameter(), Time::ms(41));
        let text = regions.text(MATRIX).expect("it fits into a link");
        let (reparsed, _) = normalized(&[(MATRIX, &text)], Spread::Own);
        assert_eq!(reparsed.sites.diameter(), Time::ms(41));
    }
}
