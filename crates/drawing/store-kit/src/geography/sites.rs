//! The placement of replicas and clients in regions, and the network between them.
//!
//! A region is an index into the matrix of round-trip times. The *own* client is the one that
//! represents the reader. Replicas have the lowest process ids, and clients follow.

use super::ClientPlacement;
use super::conditions::UNSCALED;
use crate::cluster::NetworkModel;
use crate::cluster::param_groups::Elections;
use diagram_kit::target::MapTarget;
use figure::{Action, MenuItem, RunTarget};
use geo::{Matrix, Medium};
use i18n::{tr, translate};
use machine::{NodeId, Ratio, Time};
use protocols::latency::Latency;
use scene::Target;
use scene::number;
use sim::{Delay, Network};

/// The largest number of replicas that a reader can place.
pub const SERVERS_MAX: usize = 7;

/// The number of replicas below which the menu removes none.
const SERVERS_MIN: usize = 2;

/// The largest default number of replicas in a topology that lacks the default regions.
const DEFAULT_SERVERS_MAX: usize = 5;

/// The default regions of the replicas in the worldwide topology.
const DEFAULT_REGIONS: [&str; 3] = ["iad", "dub", "sin"];

/// The placement of replicas and clients in regions. By default a region has at most one replica,
/// each replica has a client next to it, and the reader's client may be in another region.
#[derive(Clone, Debug, PartialEq)]
pub struct Sites {
    /// The available regions and the unscaled round-trip times between them.
    pub matrix: Matrix,
    /// The region of each replica.
    pub servers: Vec<usize>,
    /// The initial leader, as an index into `servers`.
    pub leader: usize,
    /// The region of each client.
    pub clients: Vec<usize>,
    /// The reader's client, as an index into `clients`.
    pub own_client_index: usize,
    /// The jitter, as a fraction of each delay.
    pub(super) jitter: Ratio,
    /// The factor on every delay, where [`UNSCALED`] means 1.
    pub(super) scale: u64,
    /// The share of messages that are lost.
    pub(super) loss: Ratio,
    /// The time from which messages are lost.
    pub(super) loss_start: Time,
    /// The rule by which elections start.
    pub elections: Elections,
    /// True if each client is tied to a replica, so that the reader cannot move it.
    pub(super) has_fixed_clients: bool,
}

impl Sites {
    /// Returns the default placement, which uses the `preferred` regions if all are available.
    pub(super) fn default_placement(matrix: Matrix, preferred: &[&str]) -> Self {
        let ids = if preferred.is_empty() { &DEFAULT_REGIONS } else { preferred };
        let known: Vec<usize> = ids.iter().filter_map(|id| matrix.find(id)).collect();
        let first_regions = (0..matrix.regions().len().min(DEFAULT_SERVERS_MAX)).collect();
        let servers = if known.len() == ids.len() { known } else { first_regions };
        // Start without replicas or clients.
        let mut sites = Self::round_robin(matrix, (0, 0), Ratio::ZERO);
        sites.place_replicas(servers);
        sites
    }

    /// Places `servers` replicas in the matrix's regions in round-robin order, and spreads
    /// `clients` clients evenly over the replicas.
    pub fn round_robin(matrix: Matrix, (servers, clients): (usize, usize), jitter: Ratio) -> Self {
        let regions = matrix.regions().len();
        let home_replica = |client| client * servers / clients;
        let clients = (0..clients).map(|client| home_replica(client) % regions).collect();
        let servers = (0..servers).map(|server| server % regions).collect();
        Self {
            matrix,
            servers,
            leader: 0,
            clients,
            own_client_index: 0,
            jitter,
            scale: UNSCALED,
            loss: Ratio::ZERO,
            loss_start: Time::ZERO,
            elections: Elections::Automatic,
            has_fixed_clients: false,
        }
    }

    /// Places the replicas. The first is the leader, and the reader's client is next to the last.
    pub(super) fn place_replicas(&mut self, servers: Vec<usize>) {
        (self.leader, self.own_client_index) = (0, servers.len() - 1);
        self.clients.clone_from(&servers);
        self.servers = servers;
    }

    /// Moves the replicas to `regions`, and makes the first one the leader. Clients do not move.
    pub fn move_replicas(&mut self, regions: &[usize]) {
        self.leader = 0;
        self.servers = regions.to_vec();
    }

    /// Makes the client in `region` the reader's client, and adds one if the region has none.
    pub(super) fn place_own_client(&mut self, region: usize) {
        let known = self.clients.iter().position(|client| *client == region);
        self.own_client_index = known.unwrap_or(self.clients.len());
        if known.is_none() {
            self.clients.push(region);
        }
    }

    /// Returns a client's home replica, which is the nearest one.
    pub fn home(&self, client: usize) -> NodeId {
        let nearest = self.matrix.nearest(self.clients[client], &self.servers)[0];
        let server = self.servers.iter().position(|server| *server == nearest);
        NodeId(server.unwrap_or_default() as u8)
    }

    /// Returns a client's read and write latency. `closed_form` assumes a client next to its home
    /// replica, so its result is corrected for the client's actual distance.
    pub fn latency(&self, client: usize, closed_form: impl Fn(NodeId) -> Latency) -> Latency {
        let home = self.home(client);
        let local = self.round_trip(home, home);
        let actual = self.client_round_trip(client, home);
        let Latency { read, write } = closed_form(home);
        Latency { read: read - local + actual, write: write - local + actual }
    }

    /// Returns the round-trip time between a client and a replica.
    pub fn client_round_trip(&self, client: usize, server: NodeId) -> Time {
        self.region_round_trip(self.clients[client], self.servers[server.index()])
    }

    /// Returns the scaled one-way delay between two regions.
    pub fn one_way(&self, from: usize, to: usize) -> Time {
        Time::us(self.matrix.one_way(from, to).as_us() * self.scale / UNSCALED)
    }

    /// Returns the scaled round-trip time between two regions.
    pub fn region_round_trip(&self, a: usize, b: usize) -> Time {
        self.one_way(a, b) + self.one_way(b, a)
    }

    /// Returns the same placement on a network that loses no messages.
    pub fn without_loss(&self) -> Self {
        Self { loss: Ratio::ZERO, ..self.clone() }
    }

    /// Returns the process id of the reader's client.
    pub fn own_client(&self) -> NodeId {
        NodeId((self.servers.len() + self.own_client_index) as u8)
    }

    /// Returns the link's values for the replicas, the leader, the reader's client and all clients.
    /// A value is empty if it is the default, so that the link can omit it.
    pub(super) fn region_ids(
        &self,
        client_placement: ClientPlacement,
        preferred: &[&str],
    ) -> [String; 4] {
        let default = Self::default_placement(self.matrix.clone(), preferred);
        let id = |region: usize| self.matrix.regions()[region].id.clone();
        let ids = |regions: &[usize]| {
            regions.iter().map(|region| id(*region)).collect::<Vec<_>>().join(".")
        };
        let replicas = ids(&self.servers);
        // The placement of the clients if the link named only the reader's region.
        let implied_clients = if client_placement == ClientPlacement::DefaultRegions {
            &default.servers
        } else {
            &self.servers
        };
        let mut implied = Self { clients: implied_clients.clone(), ..default.clone() };
        implied.place_own_client(self.clients[self.own_client_index]);
        let clients_are_implied = implied.clients == self.clients;
        // By default, the reader's client is the last one that the link lists or implies.
        let listed_clients = if clients_are_implied { implied_clients } else { &self.clients };
        let default_own_client = listed_clients.len() - 1;
        let unless = |is_default: bool, text: String| if is_default { String::new() } else { text };
        [
            unless(default.servers == self.servers, replicas),
            unless(self.leader == 0, id(self.servers[self.leader])),
            unless(
                self.own_client_index == default_own_client,
                id(self.clients[self.own_client_index]),
            ),
            unless(clients_are_implied, ids(&self.clients)),
        ]
    }

    /// Returns the region of a replica or a client.
    pub fn region_of(&self, node: NodeId) -> usize {
        let client = || self.clients[node.index() - self.servers.len()];
        self.servers.get(node.index()).copied().unwrap_or_else(client)
    }

    /// Returns the node from whose region a client's request starts. A client that has `named` a
    /// replica other than its home visits that replica's region.
    pub fn request_origin(&self, client: NodeId, named: NodeId) -> NodeId {
        if named == self.home(client.index() - self.servers.len()) { client } else { named }
    }

    /// Returns true if two nodes are in different regions.
    pub fn is_between_regions(&self, (a, b): (NodeId, NodeId)) -> bool {
        self.region_of(a) != self.region_of(b)
    }

    /// Returns the name of a replica's region.
    pub fn region_name(&self, server: usize) -> &str {
        self.matrix.regions()[self.servers[server]].label()
    }

    /// Returns the name of the region of a replica or a client.
    pub fn region_name_of(&self, node: NodeId) -> &str {
        self.matrix.regions()[self.region_of(node)].label()
    }

    /// Returns the name of the part of the world that a replica is in, if its region has
    /// coordinates and if some replica is elsewhere.
    pub fn continent(&self, server: usize) -> Option<&'static str> {
        const NAMES: [&str; 5] = [
            tr!(const "America"),
            tr!(const "Europe"),
            tr!(const "Africa"),
            tr!(const "Australia"),
            tr!(const "Asia"),
        ];
        self.continent_index(server).map(|index| translate(NAMES[index]))
    }

    /// Returns a number that identifies the [continent](Self::continent) of a replica.
    pub fn continent_index(&self, server: usize) -> Option<usize> {
        let index = |region: &usize| {
            let location = self.matrix.regions()[*region].coordinates?;
            Some(match (location.longitude, location.latitude) {
                (..-30.0, _) => 0,
                (..45.0, 35.0..) => 1,
                (..45.0, _) => 2,
                (_, ..-10.0) => 3,
                _ => 4,
            })
        };
        let own = index(&self.servers[server])?;
        self.servers.iter().any(|other| index(other) != Some(own)).then_some(own)
    }

    /// Returns the region of the reader's client.
    pub fn own_region(&self) -> usize {
        self.clients[self.own_client_index]
    }

    /// Returns the name of the region of the reader's client.
    pub fn own_region_name(&self) -> &str {
        self.matrix.regions()[self.own_region()].label()
    }

    /// Returns the round-trip time between two replicas. If `a` equals `b`, this is the time
    /// between the replica and a client in its region.
    pub fn round_trip(&self, a: NodeId, b: NodeId) -> Time {
        let [a, b] = [a, b].map(|node| self.servers[node.index()]);
        self.region_round_trip(a, b)
    }

    /// Returns the longest round-trip time between replicas.
    pub fn diameter(&self) -> Time {
        let all = || (0..self.servers.len() as u8).map(NodeId);
        all().flat_map(|a| all().map(move |b| self.round_trip(a, b))).max().unwrap_or(Time::ZERO)
    }

    /// Returns the one-way delay between the two clients that are farthest apart.
    pub fn max_client_delay(&self) -> Time {
        let pairs = self.clients.iter().flat_map(|a| self.clients.iter().map(move |b| (*a, *b)));
        let delays = pairs.map(|(a, b)| self.one_way(a, b));
        delays.max().unwrap_or(Time::ZERO)
    }

    /// Returns the same placement with messages travelling at the speed of light in fibre, if all
    /// regions have coordinates.
    pub fn at_light_speed(&self) -> Option<Self> {
        let matrix = self.matrix.at_light_speed(Medium::Fibre)?;
        Some(Self { matrix, scale: UNSCALED, ..self.clone() })
    }

    /// Returns the round-trip time of light in fibre between the reader's client and the leader, if
    /// both regions have coordinates.
    pub fn light_round_trip(&self) -> Option<Time> {
        let (from, leader) = (self.clients[self.own_client_index], self.servers[self.leader]);
        let one_way = self.matrix.min_delay(from, leader, Medium::Fibre)?;
        Some(Time::us(one_way.rtt().as_us()))
    }

    /// Returns the region that a target names, directly (`r:4`) or through its replica (`n:B`).
    fn region(&self, target: &Target) -> Option<usize> {
        match (target.decode(), target.decode()) {
            (Some(MapTarget::Region(index)), _) => {
                (index < self.matrix.regions().len()).then_some(index)
            }
            (_, Some(RunTarget::Process(name))) => {
                // Replicas are named A, B, C and so on.
                let server = name.bytes().next()?.checked_sub(b'A')?;
                self.servers.get(usize::from(server)).copied().filter(|_| name.len() == 1)
            }
            _ => None,
        }
    }

    /// Describes a region and its round-trip time from the reader's client.
    pub fn describe(&self, target: &Target) -> Option<String> {
        let region = self.region(target)?;
        let round_trip =
            self.region_round_trip(self.clients[self.own_client_index], region).as_us();
        let (round_trip, from) = (number::duration(round_trip), self.own_region_name());
        let name = self.matrix.regions()[region].label();
        Some(tr!("{name}: {round_trip} round trip from {from}"))
    }

    /// Returns the actions for a region.
    pub fn menu(&self, target: &Target) -> Vec<MenuItem> {
        let Some(region) = self.region(target) else { return Vec::new() };
        let (id, name) = (&self.matrix.regions()[region].id, self.matrix.regions()[region].label());
        let item = |query, label| MenuItem::in_menu(Action::Set(query), label);
        let mut items = Vec::new();
        let server = self.servers.iter().position(|server| *server == region);
        if server.is_some_and(|server| server != self.leader) {
            items.push(item(format!("lead={id}"), tr!("Move the leader to {name}")));
        }
        if self.clients[self.own_client_index] != region && !self.has_fixed_clients {
            items.push(item(format!("from={id}"), tr!("Move your client to {name}")));
        }
        if let Some(query) = self.toggle_replica_query(region) {
            items.push(match server {
                Some(_) => item(query, tr!("Remove the replica from {name}")).under_more(),
                None => item(query, tr!("Add a replica in {name}")),
            });
        }
        items
    }

    /// Returns the query that adds a replica to a region, or removes the region's replica.
    fn toggle_replica_query(&self, region: usize) -> Option<String> {
        let mut servers = self.servers.clone();
        match servers.iter().position(|server| *server == region) {
            Some(index) if servers.len() > SERVERS_MIN => _ = servers.remove(index),
            None if servers.len() < SERVERS_MAX => servers.push(region),
            _ => return None,
        }
        let ids = servers.iter().map(|server| self.matrix.regions()[*server].id.as_str());
        Some(format!("in={}", ids.collect::<Vec<_>>().join(".")))
    }
}

impl NetworkModel for Sites {
    fn latency(&self) -> Time {
        self.diameter() / 2
    }

    fn homes(&self) -> Vec<NodeId> {
        (0..self.clients.len()).map(|client| self.home(client)).collect()
    }

    fn elections(&self) -> Elections {
        self.elections
    }

    fn network(&self, servers: usize, clients: usize) -> Network {
        // Each replica is a site, and so is each region that has only clients. The network stores
        // one delay per pair of sites, and maps each pair of nodes to one of those delays.
        let mut sites = self.servers.clone();
        let mut site_of_region = |region: usize| {
            sites.iter().position(|site| *site == region).unwrap_or_else(|| {
                sites.push(region);
                sites.len() - 1
            })
        };
        let client_sites: Vec<usize> =
            self.clients.iter().map(|region| site_of_region(*region)).collect();
        let site_count = sites.len();
        // Both tables are row-major: a link has the index `from * count + to`.
        let one_way = |link: usize| {
            let (from, to) = (sites[link / site_count], sites[link % site_count]);
            let delay = self.one_way(from, to);
            match self.jitter.of(delay) {
                Time::ZERO => Delay::Fixed(delay),
                spread => Delay::Uniform(delay - spread, delay + spread),
            }
        };
        let site = |node: usize| if node < servers { node } else { client_sites[node - servers] };
        let node_count = servers + clients;
        let delay_index =
            |link: usize| (site(link / node_count) * site_count + site(link % node_count)) as u8;
        Network {
            delays: (0..site_count * site_count).map(one_way).collect(),
            kinds: (0..node_count * node_count).map(delay_index).collect(),
            loss: self.loss,
            loss_start: self.loss_start,
            ..Network::uniform(Delay::Fixed(Time::ZERO))
        }
    }
}
