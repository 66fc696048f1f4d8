//! Maps an author's words for servers, clients, keys and values to the ids of a run.

use crate::characters::excerpt;
use crate::error::{ScenarioError, intended};
use crate::parse::spelled;
use crate::protocol::{OUTCOMES, PROPOSALS_MAX};
use crate::roles::{Role, Roles};
use crate::statement::{Line, Request, Scenario};
use crate::stores::KEYS;
use figure::Server;
use figure::names::{LENGTH_MAX, Names};
use figure::sketch::CLIENTS_MAX;
use figure::stepper::{Layout, Protocol};
use i18n::tr;
use machine::NodeId;
use params::Link;
use scene::target::Field;
use sim::NodeNames;

/// The author's words in one scenario.
pub struct Cast {
    /// The ids of the servers and the clients.
    pub ids: NodeNames,
    /// The names in the scenario's link, together with those that the statements give.
    pub names: Names,
    /// The servers that the roles mean in the present line.
    pub roles: Roles,
    clients: Vec<String>,
    /// The word for each of the [`KEYS`] that is in use.
    keys: [Option<String>; KEYS.len()],
    /// Each written or proposed value with its word.
    values: Vec<(u32, String)>,
    /// True if the first of the values comes from `stored=on`.
    pub has_stored_value: bool,
}

/// Returns the clients in the order of their first requests.
pub fn clients(scenario: &Scenario) -> Result<Vec<String>, ScenarioError> {
    let mut clients: Vec<String> = Vec::new();
    for (line, Request { client, .. }) in requests(scenario) {
        if clients.iter().any(|known| known.eq_ignore_ascii_case(client)) {
            continue;
        }
        check_name(line, client)?;
        if clients.len() == CLIENTS_MAX {
            let message = tr!("A scenario can have at most {limit} clients.", limit = CLIENTS_MAX);
            return Err(misspelled(line, message, client, &clients));
        }
        clients.push(client.clone());
    }
    Ok(clients)
}

/// Returns an error that suggests the name of which `word` is a misspelling, if there is one.
fn misspelled(line: &Line, message: String, word: &str, names: &[String]) -> ScenarioError {
    let meant = intended(word, names.iter().map(String::as_str)).map(spelled);
    line.wrong_word(message, &spelled(word), meant.as_deref())
}

fn requests(scenario: &Scenario) -> impl Iterator<Item = (&Line, &Request)> {
    scenario.statements.iter().filter_map(|line| Some((line, line.request()?)))
}

/// Fails unless a link can carry the name unchanged.
fn check_name(line: &Line, name: &str) -> Result<(), ScenarioError> {
    let link = Link { names: format!("A:{name}"), ..Link::default() };
    let read_back = Names::parse(&Link::parse(&link.to_string()).0.names, &mut Vec::new());
    if read_back.name_of("A") == Some(name) {
        return Ok(());
    }
    let message = tr!(
        "A link cannot carry \"{name}\". A name or a value has at most {limit} characters, and no \
         comma or control character.",
        name = excerpt(name),
        limit = LENGTH_MAX
    );
    Err(line.error(message))
}

impl Cast {
    /// Declares the clients and the keys of a scenario. Without `has_keys`, the store has one key.
    pub fn new(
        scenario: &Scenario,
        clients: Vec<String>,
        layout: &Layout,
        has_keys: bool,
    ) -> Result<Self, ScenarioError> {
        let servers = layout.names.servers;
        let ids = NodeNames { servers, nodes: servers + clients.len() as u8 };
        let mut names = Names::parse(&scenario.link.names, &mut Vec::new());
        for (client, node) in clients.iter().zip(servers..) {
            names.rename(&ids.name(NodeId(node)), client);
        }
        let has_stored_value = layout.has_initial_write;
        let stored = has_stored_value.then(|| (1, names.shown("1").to_owned()));
        let mut values = Vec::from_iter(stored);
        if layout.protocol == Protocol::TwoPhaseCommit {
            values.extend((0..).zip(OUTCOMES.map(str::to_owned)));
        }
        let roles = Roles::new(layout.replicas, NodeId(0));
        let mut cast =
            Self { ids, names, roles, clients, keys: Default::default(), values, has_stored_value };
        // The keys that go by their ids come first, so that a named key takes none of those ids.
        for (_, request) in requests(scenario) {
            let word = request.key.as_deref().or(request.value.as_ref().map(|_| KEYS[0]));
            if let Some(index) = word.and_then(|word| cast.find_key(word)) {
                cast.keys[index] = word.map(str::to_owned);
            }
        }
        for (line, request) in requests(scenario) {
            let name = &request.client;
            if cast.find_server(name).is_some() || Role::named(name).is_some() {
                return Err(line.error(tr!("{name} is a server. Only a client reads and writes.")));
            }
            cast.declare_key(line, request, if has_keys { KEYS.len() } else { 1 })?;
        }
        Ok(cast)
    }

    fn declare_key(
        &mut self,
        line: &Line,
        request: &Request,
        limit: usize,
    ) -> Result<(), ScenarioError> {
        let Some(name) = &request.key else { return Ok(()) };
        let client = spelled(&request.client);
        if self.find_server(name).is_some() && !name.starts_with(char::is_lowercase) {
            let suggestion = request.server.is_none().then(|| match &request.value {
                Some(value) => format!("{client} writes {} at {}", spelled(value), spelled(name)),
                None => format!("{client} reads at {}", spelled(name)),
            });
            let error = line.error(tr!("{name} is a server, and not a key."));
            return Err(ScenarioError { suggestion, ..error });
        }
        check_name(line, name)?;
        let known = self.find_key(name);
        let is_value = name.parse::<u64>().is_ok();
        if known.is_none() && request.value.is_none() && is_value {
            let message = tr!("A read cannot choose its result. Check the result with expect.");
            return Err(line.error(message));
        }
        let index = known.or_else(|| self.keys.iter().position(Option::is_none));
        let Some(index) = index.filter(|index| *index < limit) else {
            let message =
                tr!("This store has only one key." | "This store has only {count} keys." % limit);
            return Err(line.error(message));
        };
        if known.is_none() {
            self.keys[index] = Some(name.clone());
            self.names.rename(KEYS[index], name);
        }
        Ok(())
    }

    /// Returns the number of clients.
    pub fn client_count(&self) -> usize {
        self.clients.len()
    }

    /// Returns the number of keys that the store needs.
    pub fn key_count(&self) -> usize {
        self.keys.iter().rposition(Option::is_some).unwrap_or(0) + 1
    }

    fn find_key(&self, word: &str) -> Option<usize> {
        KEYS.iter().position(|id| id.eq_ignore_ascii_case(word) || self.names.shown(id) == word)
    }

    /// Returns the number of a request's key.
    pub fn key(&self, request: &Request) -> u8 {
        request.key.as_ref().and_then(|word| self.find_key(word)).unwrap_or(0) as u8
    }

    /// Returns the number of a key that the store has.
    pub fn used_key(&self, line: &Line, word: &str) -> Result<u8, ScenarioError> {
        let key = self.find_key(word).filter(|it| *it < self.key_count());
        key.map(|it| it as u8).ok_or_else(|| {
            let message = tr!("No client reads or writes the key \"{key}\".", key = excerpt(word));
            misspelled(line, message, word, &Vec::from_iter(self.keys.iter().flatten().cloned()))
        })
    }

    fn find_server(&self, word: &str) -> Option<NodeId> {
        let by_letter = Server::read(&word.to_ascii_uppercase()).map(|server| server.0);
        let by_name = || (0..self.ids.servers).map(NodeId).find(|node| self.name(*node) == word);
        by_letter.filter(|node| node.0 < self.ids.servers).or_else(by_name)
    }

    fn find_client(&self, word: &str) -> Option<NodeId> {
        let index = self.clients.iter().position(|it| it.eq_ignore_ascii_case(word))?;
        Some(NodeId(self.ids.servers + index as u8))
    }

    /// Returns the role that a word means, unless it is a server's own name.
    pub fn role(&self, word: &str) -> Option<Role> {
        Role::named(word).filter(|_| self.find_server(word).is_none())
    }

    /// Returns the server with this letter, this role, or this name in the link.
    pub fn server(&self, line: &Line, word: &str) -> Result<NodeId, ScenarioError> {
        if let Some(role) = self.role(word) {
            return self.roles.server(role).ok_or_else(|| match role {
                Role::OldLeader => line.error(tr!(
                    "There is no old leader yet. Put \"until another node leads\" before this line."
                )).for_readers(tr!("No other server becomes the leader.")),
                _ => line.error(tr!("The store has too few replicas for \"{role}\".", role = word)).for_more_servers(),
            });
        }
        self.find_server(word).ok_or_else(|| {
            let all: Vec<_> = (0..self.ids.servers).map(|it| self.name(NodeId(it))).collect();
            let servers = all.join(", ");
            let name = excerpt(word);
            let message = tr!("\"{name}\" is not a server. The servers are: {servers}.");
            let has_noun = |it: &&str| it.split(' ').nth(1) == Some(&word.to_lowercase());
            match [Role::Leader, Role::Follower].map(Role::phrase).into_iter().find(has_noun) {
                None => misspelled(line, message, word, &all),
                role => line.wrong_word(message, word, role),
            }
            .for_more_servers()
        })
    }

    /// Returns the client with this name.
    pub fn client(&self, line: &Line, word: &str) -> Result<NodeId, ScenarioError> {
        self.find_client(word).ok_or_else(|| {
            let message = tr!("No client named \"{name}\" reads or writes.", name = excerpt(word));
            misspelled(line, message, word, &self.clients)
        })
    }

    /// Returns the client or the server with this name.
    pub fn process(&self, line: &Line, word: &str) -> Result<NodeId, ScenarioError> {
        self.find_client(word).map_or_else(|| self.server(line, word), Ok)
    }

    /// Returns the name that a reader sees for a server or a client.
    pub fn name(&self, node: NodeId) -> String {
        self.names.shown(&self.ids.name(node)).to_owned()
    }

    /// Gives the author's word to a value that the run has just written.
    pub fn declare_value(
        &mut self,
        line: &Line,
        value: u32,
        word: &str,
    ) -> Result<(), ScenarioError> {
        check_name(line, word)?;
        if self.values.iter().any(|(_, known)| known == word) {
            let message = tr!(
                "The store has already been given the value {value}. Each write needs a new value.",
                value = word
            );
            return Err(line.error(message));
        }
        self.values.push((value, word.to_owned()));
        self.names.rename(&value.to_string(), word);
        Ok(())
    }

    /// Returns the value of a proposal. Each new word gets the next number.
    pub fn declare_proposal(&mut self, line: &Line, word: &str) -> Result<u32, ScenarioError> {
        if let Some((value, _)) = self.values.iter().find(|(_, known)| known == word) {
            return Ok(*value);
        }
        if self.values.len() == PROPOSALS_MAX {
            let limit = PROPOSALS_MAX;
            return Err(line.error(tr!("A scenario can propose at most {limit} different values.")));
        }
        let value = self.values.len() as u32 + 1;
        self.declare_value(line, value, word).map(|()| value)
    }

    /// Returns the value that a word means: by its write, by its name in the link, or by its number
    /// if no statement has written it.
    pub fn value(&self, word: &str) -> Option<u32> {
        let written = self.values.iter().find(|(_, known)| known == word).map(|(value, _)| *value);
        let mut by_statements = self.values.iter().skip(self.has_stored_value.into());
        let by_number = word.parse().ok().filter(|it| by_statements.all(|(value, _)| value != it));
        let mut all = self.values.iter().map(|(value, _)| *value).chain([0]);
        written.or_else(|| all.find(|it| self.names.shown(&it.to_string()) == word)).or(by_number)
    }

    /// Returns the value of an event's field with the author's word replaced by its id.
    pub fn field_id(&self, field: &str, word: &str) -> String {
        let id = match field {
            "value" if word == "none" && self.value(word).is_none() => None,
            // No event has an empty value.
            "value" => Some(self.value(word).map_or_default(|it| it.to_string())),
            "key" => self.find_key(word).map(|index| KEYS[index].to_owned()),
            _ if word.parse::<u64>().is_ok() => None,
            _ => self.find_client(word).or(self.find_server(word)).map(|it| self.ids.name(it)),
        };
        id.unwrap_or_else(|| word.to_owned())
    }

    /// Returns the value of an event's field with its id replaced by the author's word.
    pub fn field_word(&self, field: &str, id: &str) -> String {
        let is_plain_number = field != "value" && id.parse::<u64>().is_ok();
        if is_plain_number { id } else { self.names.shown(id) }.to_owned()
    }
}
