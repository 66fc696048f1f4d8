//! Completes a scenario's link with the settings that its statements need.

use crate::cast::{self, Cast};
use crate::characters::excerpt;
use crate::directory;
use crate::error::{ScenarioError, intended};
use crate::protocol::{self, COMMIT_LINK, PAXOS_LINK, RAFT_LINK};
use crate::roles::Role;
use crate::statement::{Event, Line, Scenario, Statement};
use crate::stores::{self, DIAGRAMS, Entries};
use figure::sketch::{NODES_MAX, SEQUENCE_VIEW};
use figure::stepper::{Layout, Protocol, Stepper};
use figure::{Entry, FIRST_VERSION, Figure, Former};
use i18n::tr;
use machine::{NodeId, Time};
use params::{Detail, InvalidValue, Link, Spec, Version};
use std::collections::BTreeMap;

/// The settings with which little happens besides the statements. Stored scenarios rely on them.
pub const DEFAULTS: [(&str, &str); 8] = [
    ("pace", "manual"),
    ("part", "none"),
    ("jitter", "0"),
    ("values", "ordered"),
    ("tries", "1"),
    ("sloppy", "off"),
    ("sync", "0"),
    ("timeout", "60s"),
];

/// The setting with which each consensus diagram waits for the statements, after the diagram's id.
pub const MANUAL: [(&str, &str, &str); 2] =
    [("flp-triangle", "protocol", "paxos"), ("layers", "start", "manual")];

/// The link key of the time from which the network loses messages at random.
pub const LOSS_START: &str = "loss-from";

/// The shortest election timeout in latencies. With less, a slow network keeps deposing its leaders.
const ELECTION_LATENCIES: u64 = 5;

/// The unit to which the length of a run is rounded up.
const LENGTH_UNIT: Time = Time::ms(10);

/// The server for each line in which a role gives a client its home, by the line's number.
pub type RoleHomes = BTreeMap<usize, NodeId>;

/// A scenario's link while it is being completed. The author's own settings always stay.
pub struct Settings {
    /// The link.
    pub link: Link,
    entry: &'static Entry,
    line: usize,
}

impl Settings {
    /// Returns the settings of a scenario, its names, and its run at time zero. It adds a guess to
    /// `role_homes` for each line that is missing there.
    pub fn prepare(
        scenario: &Scenario,
        entries: Entries<'_>,
        role_homes: &mut RoleHomes,
    ) -> Result<(Self, Cast, Box<dyn Stepper>), ScenarioError> {
        let entry = entry(scenario, entries)?;
        let link = stores::without_example(scenario.link.clone(), entry);
        let mut settings = Self { entry, link, line: scenario.link_line };
        // Only the main picture has panes.
        let has_panes = !settings.link.panes.is_empty();
        let view = if has_panes { settings.entry.views[0].id } else { SEQUENCE_VIEW.id };
        settings.link.view.get_or_insert_with(|| view.to_owned());
        if MANUAL.iter().any(|it| it.0 == settings.entry.id) {
            return settings.prepare_consensus(scenario);
        }
        for (key, value) in DEFAULTS {
            settings.add(key, value);
        }
        protocol::check(&scenario.statements, Protocol::Store)
            .or_else(|error| settings.open().and(Err(error)))?;
        if scenario.statements.iter().any(Line::is_timeout) {
            settings.add("elections", "manual");
        }
        // The diagram's own placement applies to each client that names no server.
        let clients = cast::clients(scenario)?;
        let mut probe = Self { link: settings.link.clone(), ..settings };
        probe.add("clients", &clients.len().max(1).to_string());
        let layout = probe.start()?.layout();
        let cast = Cast::new(scenario, clients, &layout, settings.spec("keys").is_some())?;
        settings.add("keys", &cast.key_count().to_string());
        if let Some(spec) = settings.spec("et").filter(|_| layout.has_election_timers) {
            let timeout = (layout.latency * ELECTION_LATENCIES).as_us().max(spec.default);
            settings.add("et", &spec.text(spec.clamp(timeout)));
        }
        if !settings.is_set("users") {
            settings.add("homes", &homes(scenario, &cast, &layout, role_homes)?);
        }
        let stepper = settings.start()?;
        Ok((settings, cast, stepper))
    }

    fn prepare_consensus(
        mut self,
        scenario: &Scenario,
    ) -> Result<(Self, Cast, Box<dyn Stepper>), ScenarioError> {
        self.link = with_manual_start(self.link, self.entry);
        self.link.detail.get_or_insert(Detail::Brief);
        // Two-phase commit would ignore this key, or refuse its value without naming the right key.
        if let Some(nodes) = self.value("n").filter(|_| self.is_commit()) {
            let count = nodes.parse::<u8>().ok().filter(|it| (3..=6).contains(it));
            let corrected = count.map(|count| {
                let mut link = scenario.link.clone();
                link.pairs.retain(|(key, _)| !key.trim().eq_ignore_ascii_case("n"));
                link.pairs.push(("participants".to_owned(), (count - 1).to_string()));
                link
            });
            let message = tr!(
                "In a scenario of two-phase commit, the setting participants replaces n. It does \
                 not count the coordinator."
            );
            return Err(link_error(scenario, message.to_owned(), corrected));
        }
        let (stepper, figure) = (self.start()?, self.open()?);
        let is_ignored =
            |it: &&Spec| self.is_set(it.id) && !it.applies(|id| figure.param_value(id));
        if let Some(spec) = self.entry.specs.iter().find(is_ignored).filter(|_| self.is_commit()) {
            return Err(self.error(tr!(
                "The setting {key} has no effect on a scenario of two-phase commit. Remove it.",
                key = spec.id
            )));
        }
        let layout = stepper.layout();
        protocol::check(&scenario.statements, layout.protocol)?;
        let cast = Cast::new(scenario, Vec::new(), &layout, false)?;
        Ok((self, cast, stepper))
    }

    /// Checks a scenario's link, whatever its statements are.
    pub fn check(scenario: &Scenario, entries: Entries<'_>) -> Result<(), ScenarioError> {
        let alone = Scenario { statements: Vec::new(), ..scenario.clone() };
        Self::prepare(&alone, entries, &mut RoleHomes::new()).map(drop)
    }

    fn spec(&self, key: &str) -> Option<&'static Spec> {
        self.entry.specs.iter().find(|spec| spec.id == key)
    }

    fn value(&self, key: &str) -> Option<&str> {
        let pair = self.link.pairs.iter().find(|(it, _)| it.trim().eq_ignore_ascii_case(key));
        pair.map(|(_, value)| value.as_str())
    }

    fn is_set(&self, key: &str) -> bool {
        self.value(key).is_some()
    }

    fn is_commit(&self) -> bool {
        self.value("show").is_some_and(|it| it.trim().eq_ignore_ascii_case("commit"))
    }

    /// Returns true if the link selects a product, whose defaults replace those of the diagram.
    fn has_product(&self) -> bool {
        self.value("db").is_some_and(|product| product != "none")
    }

    /// Adds a setting, if the diagram has it with another default, and the author has not set it.
    fn add(&mut self, key: &str, value: &str) {
        let is_needed = match self.spec(key) {
            Some(spec) => self.has_product() || spec.parse_strict(value).ok() != Some(spec.default),
            None => self.entry.texts.iter().any(|text| text.id == key),
        };
        if is_needed && !self.is_set(key) {
            self.link.pairs.push((key.to_owned(), value.to_owned()));
        }
    }

    /// Returns true if the link has the key [`LOSS_START`].
    pub fn has_loss_start(&self) -> bool {
        self.is_set(LOSS_START)
    }

    /// Replaces the time from which the network loses messages at random.
    pub fn set_loss_start(&mut self, at: Time) {
        let spec = self.spec(LOSS_START).expect("every diagram with scenarios has this key");
        self.link.pairs.retain(|(key, _)| key != LOSS_START);
        self.link.pairs.push((LOSS_START.to_owned(), spec.text(at.as_us())));
    }

    /// Returns an error in the link's line.
    pub fn error(&self, message: impl Into<String>) -> ScenarioError {
        ScenarioError::new(self.line, message)
    }

    /// Opens the link, without computing its run. A warning is an error.
    pub fn open(&self) -> Result<Figure, ScenarioError> {
        let figure = self.entry.open(&Link { moment: None, since: None, ..self.link.clone() });
        match figure.warnings().first() {
            Some(warning) => {
                // A warning about a value also names its replacement, but nothing runs here.
                let spec = self.entry.specs.iter().find(|it| it.id == warning.key);
                let pair = self.link.pairs.iter().rfind(|(key, _)| *key == warning.key);
                let invalid = spec.zip(pair).and_then(|(spec, (_, text))| {
                    let error = spec.parse_strict(text).err()?;
                    (error == InvalidValue::Malformed).then(|| spec.describe_invalid(text, error))
                });
                Err(self.error(invalid.as_ref().unwrap_or(&warning.message)))
            }
            None => Ok(figure),
        }
    }

    fn start(&self) -> Result<Box<dyn Stepper>, ScenarioError> {
        let stepper = self.open()?.stepper().ok_or_else(|| {
            self.error(tr!(
                "The protocol of this link takes no scenario. Start with {paxos} for Paxos, with \
                 {commit} for two-phase commit, or with {raft} for Raft.",
                paxos = PAXOS_LINK,
                commit = COMMIT_LINK,
                raft = RAFT_LINK
            ))
        })?;
        let view = self.entry.view_index(self.link.view.as_deref()).unwrap_or(figure::MAIN_VIEW);
        if self.entry.is_sketch(view) && usize::from(stepper.layout().names.servers) > NODES_MAX {
            return Err(self.error(tr!(
                "This view draws at most {limit} servers. Use fewer servers, or add view=lanes.",
                limit = NODES_MAX
            )));
        }
        Ok(stepper)
    }

    /// Returns the length of the longest run, if the protocol is Paxos.
    pub fn length_max(&self) -> Option<Time> {
        let spec =
            self.spec("len").filter(|_| protocol::of_diagram(self.entry.id) == Protocol::Paxos);
        spec.map(|it| Time::us(it.clamp(u64::MAX)))
    }

    /// Removes a length that is too short for a scenario that lasts until `end`.
    pub fn allow_length(&mut self, end: Time) {
        let spec = self.spec("len").expect("a store and Paxos have a length");
        self.link.pairs.retain(|(key, text)| key != "len" || spec.parse(text, 0).0 >= end.as_us());
    }

    /// Makes the run last for `margin` after the scenario's `end`, and returns the run's length.
    pub fn fit_length(&mut self, end: Time, margin: Time) -> Result<Time, ScenarioError> {
        let spec = self.spec("len").expect("a store and Paxos have a length");
        let end = end.max(Time::us(self.link.moment.unwrap_or(0)));
        let fitted = spec.clamp((end + margin).as_us().next_multiple_of(LENGTH_UNIT.as_us()));
        let length = Time::us(self.value("len").map_or(fitted, |text| spec.parse(text, fitted).0));
        if length < end {
            return Err(self.error(tr!(
                "The scenario lasts {end} s, but the run ends at {length} s. Remove len and t \
                 from the link."
            )));
        }
        self.add("len", &spec.text(fitted));
        Ok(length)
    }

    /// Returns the finished link. The lanes show the whole run, unless the author has set `zoom`.
    pub fn address(&self, zoom: Option<&str>) -> Result<String, ScenarioError> {
        let mut link = self.link.clone();
        let zoom = zoom.or((link.view.as_deref() == Some("lanes")).then_some("all"));
        link.pairs.extend(zoom.map(|zoom| ("zoom".to_owned(), zoom.to_owned())));
        let address = link.to_string();
        if address.len() > params::LENGTH {
            let size = params::LENGTH / 1024;
            return Err(self.error(tr!("The scenario's link would be longer than {size} KB.")));
        }
        Ok(address)
    }
}

/// Returns a link whose consensus protocol waits for the statements, unless the link says otherwise.
pub fn with_manual_start(link: Link, entry: &'static Entry) -> Link {
    let mut settings = Settings { link, entry, line: 0 };
    for (_, key, value) in MANUAL.into_iter().filter(|it| it.0 == entry.id) {
        // Each diagram has other protocols too, so the link must name this one.
        if settings.is_set("paxos") || settings.is_commit() {
            settings.add(key, value);
        }
    }
    settings.link
}

/// Returns the scenario's diagram, unless the link names another diagram or an unknown setting.
fn entry(scenario: &Scenario, entries: Entries<'_>) -> Result<&'static Entry, ScenarioError> {
    let Scenario { link, link_line, .. } = scenario;
    let (name, diagrams) = (excerpt(&link.diagram), DIAGRAMS.join(", "));
    if !directory::is_diagram(&link.diagram) {
        let meant = intended(&link.diagram, DIAGRAMS);
        let message = if meant.is_some() {
            tr!("\"{name}\" is not one of the diagrams that take scenarios: {diagrams}.")
        } else {
            tr!(
                "\"{name}\" is not one of the diagrams that take scenarios: {diagrams}. Start with \
                 {paxos} for Paxos, with {commit} for two-phase commit, or with {raft} for Raft.",
                paxos = PAXOS_LINK,
                commit = COMMIT_LINK,
                raft = RAFT_LINK
            )
        };
        let corrected = meant.map(|it| Link { diagram: it.to_owned(), ..link.clone() });
        return Err(link_error(scenario, message, corrected));
    }
    if !DIAGRAMS.contains(&link.diagram.as_str()) {
        let message = tr!(
            "The diagram {name} does not take scenarios. Start from one of its preset links, which \
             the manual's page diagram-{name} lists under \"Examples\". These diagrams take \
             scenarios: {diagrams}."
        );
        return Err(ScenarioError::new(*link_line, message));
    }
    let missing = || ScenarioError::new(*link_line, tr!("The diagram {name} is not loaded."));
    let entry = stores::entry(link, entries).ok_or_else(missing)?;
    if let Some(error) = wrong_size_key(scenario, entry) {
        return Err(error);
    }
    match link.pairs.iter().position(|(key, _)| !has_key(entry, key)) {
        Some(index) => Err(unknown_setting(scenario, entry, index)),
        None => Ok(entry),
    }
}

/// Returns the error for a number of servers that only the other of the keys `n` and `nodes` takes.
fn wrong_size_key(scenario: &Scenario, entry: &Entry) -> Option<ScenarioError> {
    let link = &scenario.link;
    let position = |id| link.pairs.iter().position(|(key, _)| params::is_key_of(key, id));
    let (index, typed, meant) = match (position("n"), position("nodes")) {
        (Some(index), None) => (index, "n", "nodes"),
        (None, Some(index)) => (index, "nodes", "n"),
        _ => return None,
    };
    let text = &link.pairs[index].1;
    let accepts = |id: &str| {
        let spec = entry.specs.iter().find(|it| it.id == id);
        let value = spec.and_then(|it| it.parse_strict(text).ok());
        let rules_out = |&(diagram, key, former): &(&str, &str, Former)| {
            (diagram, key) == (entry.id, id)
                && matches!(former, Former::Minimum(min) if value < Some(min))
        };
        value.is_some() && !(link.version == Version::First && FIRST_VERSION.iter().any(rules_out))
    };
    let count: u8 = text.trim().parse().ok().filter(|_| !accepts(typed) && accepts(meant))?;
    let mut corrected = link.clone();
    meant.clone_into(&mut corrected.pairs[index].0);
    let message = tr!("Write {meant}={count} instead of {typed}={count}.");
    Some(link_error(scenario, message, Some(corrected)))
}

fn keys(entry: &Entry) -> impl Iterator<Item = &'static str> {
    entry.specs.iter().map(|it| it.id).chain(entry.texts.iter().map(|it| it.id))
}

fn has_key(entry: &Entry, key: &str) -> bool {
    keys(entry).any(|it| it.eq_ignore_ascii_case(key.trim()))
}

/// Returns the error for the link's pair with this index, whose key the diagram lacks.
fn unknown_setting(scenario: &Scenario, entry: &Entry, index: usize) -> ScenarioError {
    let (typed, value) = &scenario.link.pairs[index];
    let (key, diagram) = (excerpt(typed), entry.id);
    let owners = directory::owners(typed);
    let diagrams = DIAGRAMS.into_iter().filter(|id| owners.contains(id)).collect::<Vec<_>>();
    let message = if !diagrams.is_empty() {
        tr!(
            "The diagram {diagram} has no setting \"{key}\". Of the diagrams that take scenarios, \
             these have it: {diagrams}.",
            diagrams = diagrams.join(", ")
        )
    } else if value.is_empty() && !scenario.link.names.is_empty() {
        tr!("The diagram {diagram} has no setting \"{key}\". In a name, write %26 for &.")
    } else {
        tr!("The diagram {diagram} has no setting \"{key}\".")
    };
    let accepts = |id: &&str| {
        entry.specs.iter().find(|it| it.id == *id).is_none_or(|it| it.parse_strict(value).is_ok())
    };
    // A setting of another diagram is not a typing mistake.
    let meant = intended(typed.trim(), keys(entry).filter(accepts)).filter(|_| owners.is_empty());
    let corrected = meant.map(|id| {
        let mut link = scenario.link.clone();
        id.clone_into(&mut link.pairs[index].0);
        link
    });
    link_error(scenario, message, corrected)
}

fn link_error(scenario: &Scenario, message: String, corrected: Option<Link>) -> ScenarioError {
    let suggestion = corrected.map(|link| first_line(scenario, link));
    ScenarioError { suggestion, ..ScenarioError::new(scenario.link_line, message) }
}

/// Returns a scenario's first line with another link.
fn first_line(scenario: &Scenario, mut link: Link) -> String {
    link.pairs.extend(scenario.zoom.clone().map(|zoom| ("zoom".to_owned(), zoom)));
    link.to_string()
}

/// Returns the value of the key `homes`. A client's home is the first server that it names.
fn homes(
    scenario: &Scenario,
    cast: &Cast,
    layout: &Layout,
    role_homes: &mut RoleHomes,
) -> Result<String, ScenarioError> {
    let mut likely = cast.roles;
    let mut named = vec![None; cast.client_count().max(1)];
    for line in &scenario.statements {
        if line.statement == Statement::Until(Event::AnotherLeads) {
            likely.elect(likely.server(Role::Follower).unwrap_or(NodeId(0)));
        }
        if let Some(request) = line.request()
            && let Some(name) = &request.server
        {
            let client = cast.client(line, &request.client)?;
            let home = &mut named[usize::from(client.0 - layout.names.servers)];
            if let Some(role) = cast.role(name) {
                let guess = likely.server(role).unwrap_or(NodeId(0));
                home.get_or_insert_with(|| *role_homes.entry(line.number).or_insert(guess));
                continue;
            }
            let server = cast.server(line, name)?;
            if !layout.serving.contains(server) {
                return Err(line
                    .error(tr!("{name} takes no requests from clients."))
                    .for_more_servers());
            }
            home.get_or_insert(server);
        }
    }
    let mut usual = layout.homes.iter().copied().cycle();
    let homes = named.iter().map(|home| home.or(usual.next()).unwrap_or(NodeId(0)).to_string());
    Ok(homes.collect::<Vec<_>>().join("."))
}
