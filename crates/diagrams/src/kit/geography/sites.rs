//! The regions that the reader chooses, and the network between them.

use crate::kit::cluster::NetworkModel;
use crate::kit::target::MapTarget;
use figure::{Action, MenuItem, RunTarget};
use geo::{Matrix, Medium, Region, Topology};
use machine::{NodeId, Ratio, Time};
use params::{TextParams, TextSpec, Warning, choice};
use protocols::latency::Latency;
use scene::Target;
use scene::number;
use sim::{Delay, Network};

choice! {
    /// The regions that there are.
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
        Planet "planet" => "the planet",
        /// Round-trip times of your own, pasted under "Your own round-trip times".
        Own "own" => "yours",
    }
}

/// Most replicas that a reader can place.
pub const SERVERS_MAX: usize = 7;

/// Where the replicas stand at first on the planet.
const USUAL: [&str; 3] = ["iad", "dub", "sin"];

/// The region parameters of a link, and the placement that results from them.
#[derive(Clone, Debug, PartialEq)]
pub struct Regions {
    own: Option<Matrix>,
    /// The region ids for the replicas, the leader, the reader's client and all clients. A string
    /// is empty if the link does not set it.
    named: [String; 4],
    sites: Sites,
}

impl Default for Regions {
    fn default() -> Self {
        let sites = Sites::usual(Topology::Planet.matrix());
        Self { own: None, named: Default::default(), sites }
    }
}

impl TextParams for Regions {
    const ALL: &'static [TextSpec] = &[
        TextSpec {
            id: "rtt",
            help: "round-trip times of your own, for `net=own`: each region's name and, in milliseconds, its round trips to those before it, `Oslo,Rome,41,Delhi,140,120`.",
        },
        TextSpec { id: "in", help: "the regions with a replica, by their ids: `iad.dub.sin`." },
        TextSpec { id: "lead", help: "the region whose replica leads first: `iad`." },
        TextSpec { id: "from", help: "the region that you ask from: `sin`." },
        TextSpec {
            id: "users",
            help: "the regions that users ask from, where that is not beside the replicas: `iad.tyo`.",
        },
    ];

    fn text(&self, index: usize) -> Option<String> {
        match index {
            0 => self.own.as_ref().map(Matrix::to_link),
            _ => Some(self.named[index - 1].clone()).filter(|named| !named.is_empty()),
        }
    }

    fn parse_text(&mut self, index: usize, text: &str) -> Result<(), String> {
        if index > 0 {
            self.named[index - 1] = text.trim().to_owned();
            return Ok(());
        }
        let (own, issues) = Matrix::from_link(text);
        self.own = own;
        if issues.is_empty() { Ok(()) } else { Err(issues.join(" ")) }
    }
}

impl Regions {
    /// Returns the resulting placement.
    pub fn sites(&self) -> &Sites {
        &self.sites
    }

    /// Returns true if the reader has supplied round-trip times.
    pub fn has_own(&self) -> bool {
        self.own.is_some()
    }

    /// Reads pasted round-trip times and returns a message with the number of regions accepted.
    ///
    /// # Errors
    /// Returns a message that lists the ignored parts, or explains why nothing was accepted.
    pub fn paste(&mut self, text: &str) -> Result<String, String> {
        let (own, issues) = Matrix::from_table(text);
        let Some(own) = own else { return Err(issues.join(" ")) };
        let count = own.regions().len();
        self.own = Some(own);
        self.named = Default::default();
        let taken = format!("Regions taken: {count}.");
        if issues.is_empty() { Ok(taken) } else { Err(format!("{} {taken}", issues.join(" "))) }
    }

    /// Resolves the region ids against the available regions and computes the placement. Returns a
    /// warning for each value that cannot be used.
    pub fn normalize(
        &mut self,
        spread: Spread,
        jitter: Ratio,
        users: ClientPlacement,
    ) -> Vec<Warning> {
        let mut issues = Vec::new();
        let mut issue = |at: usize, message| {
            issues.push(Warning { key: Self::ALL[at].id.to_owned(), message });
        };
        let matrix = self.matrix(spread).unwrap_or_else(|| {
            issue(0, "There are no round-trip times of yours yet: the planet is shown.".to_owned());
            Topology::Planet.matrix()
        });
        let mut sites = Sites::usual(matrix);
        let mut find = |at: usize| {
            let mut found = Vec::new();
            for name in self.named[at - 1].split('.').filter(|name| !name.is_empty()) {
                match sites.matrix.find(name) {
                    Some(region) if found.contains(&region) => {}
                    Some(region) if found.len() < SERVERS_MAX => found.push(region),
                    Some(_) => issue(at, format!("{name} is left out: at most {SERVERS_MAX}.")),
                    None => issue(at, format!("{name} is none of these regions, and is left out.")),
                }
            }
            found
        };
        let (replicas, named_users) = (find(1), find(4));
        let usual = sites.servers.clone();
        if !replicas.is_empty() {
            sites.place(replicas);
        }
        if !named_users.is_empty() {
            sites.clients = named_users;
        } else if users == ClientPlacement::Usual {
            sites.clients = usual;
        }
        sites.from = sites.clients.len() - 1;
        let region = |name: &String| sites.matrix.find(name).filter(|_| !name.is_empty());
        let [leader, from] = [1, 2].map(|at| region(&self.named[at]));
        match leader.map(|region| sites.servers.iter().position(|server| *server == region)) {
            Some(Some(server)) => sites.leader = server,
            None if self.named[1].is_empty() => {}
            _ => issue(2, format!("There is no replica in {}.", self.named[1])),
        }
        match from {
            Some(region) => sites.ask_from(region),
            None if self.named[2].is_empty() => {}
            None => issue(3, format!("{} is none of these regions.", self.named[2])),
        }
        sites.jitter = jitter;
        self.named = sites.named(users);
        self.sites = sites;
        issues
    }

    fn matrix(&self, spread: Spread) -> Option<Matrix> {
        let topology = match spread {
            Spread::Zone => Topology::Zone,
            Spread::Region => Topology::Region,
            Spread::Continent => Topology::Continent,
            Spread::Continents => Topology::Continents,
            Spread::Planet => Topology::Planet,
            Spread::Own => return self.own.clone(),
        };
        Some(topology.matrix())
    }
}

/// The placement of clients when the link does not specify one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientPlacement {
    /// In the regions of the replicas.
    Beside,
    /// In the default regions, regardless of where the replicas are.
    Usual,
}

/// The placement of replicas and clients in regions. By default a region has at most one replica,
/// each replica has a client next to it, and the reader's client may be in another region.
#[derive(Clone, Debug, PartialEq)]
pub struct Sites {
    /// The available regions and the round-trip times between them.
    pub matrix: Matrix,
    /// The region of each replica.
    pub servers: Vec<usize>,
    /// The initial leader, as an index into `servers`.
    pub leader: usize,
    /// The region of each client.
    pub clients: Vec<usize>,
    /// The reader's client, as an index into `clients`.
    pub from: usize,
    /// The jitter, as a fraction of each delay.
    jitter: Ratio,
}

impl Sites {
    /// The replicas that stand there where nothing was said.
    fn usual(matrix: Matrix) -> Self {
        let known: Vec<usize> = USUAL.iter().filter_map(|id| matrix.find(id)).collect();
        let all = (0..matrix.regions().len().min(5)).collect();
        let servers = if known.len() == USUAL.len() { known } else { all };
        let (clients, jitter) = (Vec::new(), Ratio::ZERO);
        let mut sites = Self { matrix, servers: Vec::new(), leader: 0, clients, from: 0, jitter };
        sites.place(servers);
        sites
    }

    /// Places `servers` replicas in the matrix's regions in round-robin order, and spreads
    /// `clients` clients evenly over the replicas.
    pub fn round_robin(matrix: Matrix, (servers, clients): (usize, usize), jitter: Ratio) -> Self {
        let regions = matrix.regions().len();
        let clients = (0..clients).map(|client| client * servers / clients % regions).collect();
        let servers = (0..servers).map(|server| server % regions).collect();
        Self { matrix, servers, leader: 0, clients, from: 0, jitter }
    }

    /// Puts the replicas there; the first leads, and the reader asks at the last.
    fn place(&mut self, servers: Vec<usize>) {
        (self.leader, self.from) = (0, servers.len() - 1);
        self.clients.clone_from(&servers);
        self.servers = servers;
    }

    /// Moves the replicas to `regions`, and makes the first one the leader. Clients do not move.
    pub fn move_replicas(&mut self, regions: &[usize]) {
        self.leader = 0;
        self.servers = regions.to_vec();
    }

    /// Puts the reader's client into a region.
    fn ask_from(&mut self, region: usize) {
        let known = self.clients.iter().position(|client| *client == region);
        self.from = known.unwrap_or(self.clients.len());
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

    /// Returns a client's read and write latency. `of` is a closed form for a client next to its
    /// home replica, and the result is corrected for the client's actual distance.
    pub fn latency(&self, client: usize, of: impl Fn(NodeId) -> Latency) -> Latency {
        let home = self.home(client);
        let beside = self.round_trip(home, home);
        let (way, Latency { read, write }) = (self.client_round_trip(client, home), of(home));
        Latency { read: read - beside + way, write: write - beside + way }
    }

    /// Returns the round-trip time between a client and a replica.
    pub fn client_round_trip(&self, client: usize, server: NodeId) -> Time {
        let regions = (self.clients[client], self.servers[server.index()]);
        Time::us(self.matrix.round_trip(regions.0, regions.1).as_us())
    }

    /// Returns the process id of the reader's client.
    pub fn own_client(&self) -> NodeId {
        NodeId((self.servers.len() + self.from) as u8)
    }

    /// What a link has to name: replicas, leader and client where they are not the usual ones.
    fn named(&self, users: ClientPlacement) -> [String; 4] {
        let usual = Self::usual(self.matrix.clone());
        let id = |region: usize| self.matrix.regions()[region].id.clone();
        let ids = |regions: &[usize]| {
            regions.iter().map(|region| id(*region)).collect::<Vec<_>>().join(".")
        };
        let all = ids(&self.servers);
        // Whether the users are where they would be if only the reader's own region was named.
        let together = if users == ClientPlacement::Usual { &usual.servers } else { &self.servers };
        let mut plain = Self { clients: together.clone(), ..usual.clone() };
        plain.ask_from(self.clients[self.from]);
        let beside = plain.clients == self.clients;
        let last = if beside { together.len() } else { self.clients.len() } - 1;
        let unless = |usual: bool, text: String| if usual { String::new() } else { text };
        [
            unless(usual.servers == self.servers, all),
            unless(self.leader == 0, id(self.servers[self.leader])),
            unless(self.from == last, id(self.clients[self.from])),
            unless(beside, ids(&self.clients)),
        ]
    }

    /// Returns the name of a replica's region.
    pub fn region_name(&self, server: usize) -> &str {
        &self.matrix.regions()[self.servers[server]].name
    }

    /// Returns the name of the region of the reader's client.
    pub fn own_region_name(&self) -> &str {
        &self.matrix.regions()[self.clients[self.from]].name
    }

    /// Returns the round-trip time between two replicas. If `a` equals `b`, this is the time
    /// between the replica and a client in its region.
    pub fn round_trip(&self, a: NodeId, b: NodeId) -> Time {
        let [a, b] = [a, b].map(|node| self.servers[node.index()]);
        Time::us(self.matrix.round_trip(a, b).as_us())
    }

    /// Returns the longest round-trip time between replicas.
    pub fn diameter(&self) -> Time {
        let all = || (0..self.servers.len() as u8).map(NodeId);
        all().flat_map(|a| all().map(move |b| self.round_trip(a, b))).max().unwrap_or(Time::ZERO)
    }

    /// Returns the one-way delay between the two clients that are farthest apart.
    pub fn max_client_delay(&self) -> Time {
        let ways = self.clients.iter().flat_map(|a| self.clients.iter().map(move |b| (*a, *b)));
        let delays = ways.map(|(a, b)| Time::us(self.matrix.one_way(a, b).as_us()));
        delays.max().unwrap_or(Time::ZERO)
    }

    /// Returns the same placement with messages travelling at the speed of light in fibre, if all
    /// regions have coordinates.
    pub fn at_light_speed(&self) -> Option<Self> {
        Some(Self { matrix: self.matrix.at_light_speed(Medium::Fibre)?, ..self.clone() })
    }

    /// Returns the round-trip time of light in fibre between the reader's client and the leader, if
    /// both regions have coordinates.
    pub fn light_round_trip(&self) -> Option<Time> {
        let (from, leader) = (self.clients[self.from], self.servers[self.leader]);
        let one_way = self.matrix.min_delay(from, leader, Medium::Fibre)?;
        Some(Time::us(one_way.rtt().as_us()))
    }

    /// The region that a target stands for: one by itself (`r:4`), or that of a replica (`n:B`).
    fn region(&self, target: &Target) -> Option<usize> {
        match (target.decode(), target.decode()) {
            (Some(MapTarget::Region(at)), _) => (at < self.matrix.regions().len()).then_some(at),
            (_, Some(RunTarget::Process(name))) => {
                let letter = name.bytes().next()?.checked_sub(b'A')?;
                self.servers.get(usize::from(letter)).copied().filter(|_| name.len() == 1)
            }
            _ => None,
        }
    }

    /// Describes a region and its round-trip time from the reader's client.
    pub fn describe(&self, target: &Target) -> Option<String> {
        let region = self.region(target)?;
        let far = self.matrix.round_trip(self.clients[self.from], region).as_us();
        let (far, from) = (number::duration(far), self.own_region_name());
        Some(format!("{}: {far} from {from} and back", self.matrix.regions()[region].name))
    }

    /// Returns the actions for a region.
    pub fn menu(&self, target: &Target) -> Vec<MenuItem> {
        let Some(region) = self.region(target) else { return Vec::new() };
        let Region { id, name, .. } = &self.matrix.regions()[region];
        let offer = |query, label| MenuItem::in_menu(Action::Set(query), label);
        let mut choices = Vec::new();
        let server = self.servers.iter().position(|server| *server == region);
        if server.is_some_and(|server| server != self.leader) {
            choices.push(offer(format!("lead={id}"), format!("Lead from {name}")));
        }
        if self.clients[self.from] != region {
            choices.push(offer(format!("from={id}"), format!("Ask from {name}")));
        }
        if let Some(query) = self.toggled(region) {
            let verb =
                if server.is_some() { "Take the replica out of" } else { "Put a replica into" };
            choices.push(offer(query, format!("{verb} {name}")));
        }
        choices
    }

    /// The query that puts a replica into a region, or takes it away.
    fn toggled(&self, region: usize) -> Option<String> {
        let mut servers = self.servers.clone();
        match servers.iter().position(|server| *server == region) {
            Some(at) if servers.len() > 2 => _ = servers.remove(at),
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

    fn network(&self, servers: usize, clients: usize) -> Network {
        let mut places = self.servers.clone();
        let mut place_of = |region: usize| {
            places.iter().position(|place| *place == region).unwrap_or_else(|| {
                places.push(region);
                places.len() - 1
            })
        };
        let of_clients: Vec<usize> = self.clients.iter().map(|region| place_of(*region)).collect();
        let count = places.len();
        let one_way = |link: usize| {
            let (from, to) = (places[link / count], places[link % count]);
            let delay = Time::us(self.matrix.one_way(from, to).as_us());
            match self.jitter.of(delay) {
                Time::ZERO => Delay::Fixed(delay),
                spread => Delay::Uniform(delay - spread, delay + spread),
            }
        };
        let place = |node: usize| if node < servers { node } else { of_clients[node - servers] };
        let all = servers + clients;
        let kind = |link: usize| (place(link / all) * count + place(link % all)) as u8;
        Network {
            delays: (0..count * count).map(one_way).collect(),
            kinds: (0..all * all).map(kind).collect(),
            ..Network::uniform(Delay::Fixed(Time::ZERO))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn taken(texts: &[(usize, &str)], spread: Spread) -> (Regions, Vec<String>) {
        let mut regions = Regions::default();
        for (index, text) in texts {
            regions.parse_text(*index, text).expect("it can be read");
        }
        let issues = regions.normalize(spread, Ratio::ZERO, ClientPlacement::Beside);
        (regions, issues.into_iter().map(|issue| issue.message).collect())
    }

    #[test]
    fn regions_are_named_in_a_link_only_where_they_are_not_the_usual_ones() {
        let (regions, issues) = taken(&[], Spread::Planet);
        assert_eq!((regions.text(1), issues.len()), (None, 0));
        assert_eq!(
            (regions.sites.region_name(0), regions.sites.region_name(2)),
            ("Virginia", "Singapore")
        );
        let (regions, _) = taken(&[(1, "tyo.syd.fra"), (2, "syd"), (3, "fra")], Spread::Planet);
        let texts = [1, 2, 3].map(|index| regions.text(index).unwrap_or_default());
        assert_eq!(texts, ["tyo.syd.fra", "syd", ""]);
        assert_eq!((regions.sites.leader, regions.sites.from), (1, 2));
    }

    #[test]
    fn what_is_not_there_is_said_and_the_rest_is_kept() {
        let (regions, issues) = taken(&[(1, "dub.atlantis.lon"), (2, "iad")], Spread::Continent);
        assert_eq!(regions.sites.servers.len(), 2);
        assert_eq!(issues.len(), 2, "{issues:?}");
        let (regions, issues) = taken(&[], Spread::Own);
        assert_eq!((regions.sites.matrix.regions().len(), issues.len()), (11, 1));
    }

    #[test]
    fn a_pasted_matrix_goes_into_the_link() {
        let mut regions = Regions::default();
        let said = regions.paste("\tOslo\tRome\nOslo\t1\t41\nRome\t41\t1").expect("a matrix");
        assert_eq!(said, "Regions taken: 2.");
        regions.normalize(Spread::Own, Ratio::ZERO, ClientPlacement::Beside);
        assert_eq!(regions.sites.diameter(), Time::ms(41));
        let text = regions.text(0).expect("it fits into a link");
        let (again, _) = taken(&[(0, &text)], Spread::Own);
        assert_eq!(again.sites.diameter(), Time::ms(41));
    }
}
