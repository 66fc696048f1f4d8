//! Parses and prints the graph of services in the form that links use, such as
//! `cache:token,router:3:4,causal,causal:99.9%`.

use machine::{Ratio, Time};
use params::{Spec, TextParams, TextSpec, help, percent, secs};
use protocols::store::services::{Flag, SERVICES_MAX, STORES_MAX};

/// The kind of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd)]
pub enum ServiceKind {
    Gateway,
    Router,
    Cache,
    /// A cache whose lifetime is the parameter `behind`.
    Behind,
    /// A store whose level is the parameter `store`.
    Store,
    Linearizable,
    Serializable,
    Sequential,
    Causal,
    Bounded,
    Eventual,
}

/// The kinds with their words, in the order of their declaration.
pub const KINDS: [(ServiceKind, &str); 11] = [
    (ServiceKind::Gateway, "gateway"),
    (ServiceKind::Router, "router"),
    (ServiceKind::Cache, "cache"),
    (ServiceKind::Behind, "behind"),
    (ServiceKind::Store, "store"),
    (ServiceKind::Linearizable, "linearizable"),
    (ServiceKind::Serializable, "serializable"),
    (ServiceKind::Sequential, "sequential"),
    (ServiceKind::Causal, "causal"),
    (ServiceKind::Bounded, "bounded"),
    (ServiceKind::Eventual, "eventual"),
];

/// The flags with their words.
pub const FLAGS: [(Flag, &str); 4] = [
    (Flag::Token, "token"),
    (Flag::Fallback, "fallback"),
    (Flag::Rekey, "rekey"),
    (Flag::Anonymous, "anonymous"),
];

/// Reads and writes a service's availability.
pub const UP: Spec = Spec::new("chain", "", params::Kind::Share, percent(100)).step(1);
/// Reads and writes a lifetime or a bound on staleness.
const AGE: Spec = Spec::new("chain", "", params::Kind::Duration, secs(1)).range(10_000..=secs(60));
/// The most ways from the clients to a store: a request may take all at once.
pub const PATHS_MAX: u32 = 32;

impl ServiceKind {
    pub fn word(self) -> &'static str {
        KINDS[self as usize].1
    }

    pub fn is_store(self) -> bool {
        self >= Self::Store
    }

    /// Whether a flag means anything for this kind.
    pub fn takes(self, flag: Flag) -> bool {
        match flag {
            Flag::Token => self >= Self::Cache,
            Flag::Fallback => self >= Self::Cache && !self.is_store(),
            Flag::Rekey | Flag::Anonymous => self < Self::Cache,
        }
    }
}

/// A service as a link specifies it.
#[derive(Clone, Debug, PartialEq)]
pub struct ServiceSpec {
    pub kind: ServiceKind,
    /// The cache's lifetime or the store's staleness bound, if the link gives one.
    pub age: Option<Time>,
    pub up: Ratio,
    pub flags: u8,
    pub calls: Vec<u8>,
}

impl ServiceSpec {
    pub fn new(kind: ServiceKind, calls: &[u8]) -> Self {
        Self { kind, age: None, up: Ratio::ONE, flags: 0, calls: calls.to_vec() }
    }

    /// Adds a call, unless it is there.
    pub fn call(&mut self, callee: u8) {
        if !self.calls.contains(&callee) {
            self.calls.push(callee);
        }
    }

    /// Appends the words for its flags and its availability.
    pub fn options(&self, words: &mut Vec<String>) {
        for (_, word) in FLAGS.iter().filter(|flag| self.flags & flag.0 as u8 != 0) {
            words.push((*word).to_owned());
        }
        if self.up < Ratio::ONE {
            words.push(UP.text(self.up.into()));
        }
    }

    /// Applies an option that follows the kind. Returns `None` if the option is invalid.
    fn take(&mut self, word: &str, services: usize) -> Option<()> {
        let number = |spec: &Spec| {
            let (value, issue) = spec.parse(word, spec.default);
            issue.is_none().then_some(value)
        };
        if let Some((flag, _)) = FLAGS.iter().find(|flag| flag.1 == word) {
            self.flags |= self.kind.takes(*flag).then_some(*flag as u8)?;
        } else if let Ok(callee) = word.parse::<usize>() {
            let can = (1..=services).contains(&callee) && !self.kind.is_store();
            self.call(can.then_some(callee as u8)? - 1);
        } else if word.ends_with('%') {
            self.up = number(&UP)?.into();
        } else {
            let ages = matches!(
                self.kind,
                ServiceKind::Cache | ServiceKind::Behind | ServiceKind::Bounded
            );
            self.age = Some(number(&AGE).filter(|_| ages)?.into());
        }
        Some(())
    }
}

/// The services of a graph. Clients call the first. The list is empty if the link gives no graph.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chain(pub Vec<ServiceSpec>);

impl Chain {
    /// Reads services as they stand, and adds to `said` what was changed.
    fn read(text: &str, said: &mut String) -> Option<Self> {
        let (mut parts, count) = (Vec::new(), text.split(',').count());
        for service in (count <= SERVICES_MAX).then_some(text)?.split(',') {
            let mut words = service.trim().split(':');
            let first = words.next().unwrap_or_default();
            let kind = KINDS.iter().find(|kind| kind.1 == first).map(|kind| kind.0);
            let number = parts.len() + 1;
            if kind.is_none() {
                *said += &format!("Service {number} has an unknown kind, so it became a gateway. ");
            }
            let mut part = ServiceSpec::new(kind.unwrap_or(ServiceKind::Gateway), &[]);
            if words.filter(|word| part.take(word, count).is_none()).count() > 0 {
                *said += &format!("Invalid options of service {number} were ignored. ");
            }
            if part.calls.is_empty() && !part.kind.is_store() && number < count {
                part.call(number as u8);
            }
            parts.push(part);
        }
        Some(Self(parts))
    }

    /// The services that one reaches, itself first, and callers before callees.
    pub fn below(&self, top: u8) -> Vec<u8> {
        fn visit(parts: &[ServiceSpec], at: u8, seen: &mut u32, order: &mut Vec<u8>) {
            if *seen >> at & 1 == 0 {
                *seen |= 1 << at;
                for callee in parts[usize::from(at)].calls.iter().rev() {
                    visit(parts, *callee, seen, order);
                }
                order.insert(0, at);
            }
        }
        let mut order = Vec::new();
        visit(&self.0, top, &mut 0, &mut order);
        order
    }

    /// Breaks each cycle at a call that points backwards, and ends every path in a store.
    fn repair(&mut self, said: &mut String) {
        for at in (0..self.0.len()).rev() {
            let number = at + 1;
            for callee in std::mem::take(&mut self.0[at].calls) {
                if usize::from(callee) <= at && self.below(callee).contains(&(at as u8)) {
                    let to = callee + 1;
                    *said += &format!(
                        "The call from {number} to {to} closes a cycle, so it was removed. "
                    );
                } else {
                    self.0[at].call(callee);
                }
            }
            if self.0[at].calls.is_empty() && !self.0[at].kind.is_store() {
                let store = self.0.iter().position(|part| part.kind.is_store());
                let store = store
                    .unwrap_or_else(|| self.add(ServiceSpec::new(ServiceKind::Store, &[])).into());
                self.0[at].call(store as u8);
                *said += &format!("Service {number} now calls a store. ");
            }
        }
    }

    /// Appends a service, and returns its index.
    pub fn add(&mut self, part: ServiceSpec) -> u8 {
        self.0.push(part);
        self.0.len() as u8 - 1
    }

    /// The services that `top` reaches, renumbered so that each calls only later ones.
    pub fn from(&self, top: u8) -> Self {
        let (order, mut sorted) = (self.below(top), Self::default());
        for at in &order {
            let mut part = self.0[usize::from(*at)].clone();
            for callee in &mut part.calls {
                *callee = order.iter().position(|at| at == callee).unwrap_or_default() as u8;
            }
            sorted.add(part);
        }
        sorted
    }

    fn paths(&self, at: u8) -> u32 {
        self.0[usize::from(at)].calls.iter().map(|callee| self.paths(*callee)).sum::<u32>().max(1)
    }

    fn fits(&self) -> bool {
        let stores = self.0.iter().filter(|part| part.kind.is_store()).count();
        self.0.len() <= SERVICES_MAX && stores <= STORES_MAX && self.paths(0) <= PATHS_MAX
    }

    /// As in a link.
    pub fn write(&self) -> String {
        let mut services = Vec::new();
        for (next, part) in (1..).zip(&self.0) {
            let mut words = vec![part.kind.word().to_owned()];
            if let Some(age) = part.age {
                words.push(AGE.text(age.into()));
            }
            part.options(&mut words);
            for callee in part.calls.iter().filter(|_| part.calls != [next]) {
                words.push(format!("{}", callee + 1));
            }
            services.push(words.join(":"));
        }
        services.join(",")
    }
}

impl TextParams for Chain {
    const ALL: &'static [TextSpec] = &[TextSpec {
        id: "chain",
        help: help(
            "The services, numbered from 1 and separated by commas: \
             `cache:token,router:3:4,causal,causal:99.9%`. Clients call the first. Kinds: \
             `gateway`, `router`, `cache`, `behind`, `store` (these three follow the parameters \
             of their names), `linearizable`, `serializable`, `sequential`, `causal`, `bounded`, \
             `eventual`. After colons: the numbers of the services called (the next, if none is \
             given), a lifetime or bound (`800ms`), an availability (`99.9%`), `token` (caches, \
             stores), `fallback` (caches), `rekey` and `anonymous` (gateways, routers). A router \
             picks one callee by key; the others call all, and take the first success.",
        ),
    }];

    fn text(&self, _: usize) -> Option<String> {
        (!self.0.is_empty()).then(|| self.write())
    }

    fn parse_text(&mut self, _: usize, text: &str) -> Result<(), String> {
        const LARGE: &str =
            "A chain has at most 12 services, 3 stores and 32 paths. The chain was not changed.";
        if text.is_empty() {
            self.0.clear();
            return Ok(());
        }
        let mut said = String::new();
        let mut read = Self::read(text, &mut said).ok_or(LARGE)?;
        read.repair(&mut said);
        *self = Some(read.from(0)).filter(Self::fits).ok_or(LARGE)?;
        if self.0.len() < read.0.len() {
            said += "Services that no request reaches were removed. ";
        }
        said.pop().map_or(Ok(()), |_| Err(said))
    }
}
