//! Parses and prints the graph of services in the form that links use, such as
//! `cache:token,router:3:4,causal,causal:99.9%`.
//!
//! Commas separate the services, and colons separate a service's kind from its options. A bare
//! number names a callee, counted from 1. Without one, a service other than a store calls the next
//! service. The code counts services from 0.

use figure::sentences;
use i18n::tr;
use machine::{Ratio, Time};
use params::{Spec, TextSpec, percent, secs};
use protocols::store::services::{Flag, SERVICES_MAX, STORES_MAX};

/// The kind of a service. Comparisons rely on the order: first the services that only forward
/// calls, then the caches, and then the stores.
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
    ReadAtomic,
    Snapshot,
}

/// The kinds with their keywords in links, in the order of their declaration.
pub const KINDS: [(ServiceKind, &str); 13] = [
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
    (ServiceKind::ReadAtomic, "read-atomic"),
    (ServiceKind::Snapshot, "snapshot"),
];

/// The flags with their keywords in links.
pub const FLAGS: [(Flag, &str); 4] = [
    (Flag::Token, "token"),
    (Flag::Fallback, "fallback"),
    (Flag::Rekey, "rekey"),
    (Flag::Anonymous, "anonymous"),
];

/// The syntax and range of a service's availability.
pub const AVAILABILITY_SPEC: Spec =
    Spec::new("chain", "", params::Kind::Share, percent(100)).step(1);
/// The syntax and range of a cache lifetime, a staleness bound or an expiry.
const AGE_SPEC: Spec =
    Spec::new("chain", "", params::Kind::Duration, secs(1)).range(10_000..=secs(60));
/// The prefix of the time at which credentials expire.
const EXPIRES: &str = "expires-";
/// The largest number of paths from the clients to the stores. A request may take all at once.
pub const PATHS_MAX: u32 = 32;

impl ServiceKind {
    fn keyword(self) -> &'static str {
        let (_, keyword) = KINDS[self as usize];
        keyword
    }

    pub fn is_store(self) -> bool {
        self >= Self::Store
    }

    /// Returns true if a flag applies to this kind.
    pub fn supports(self, flag: Flag) -> bool {
        let is_cache = matches!(self, Self::Cache | Self::Behind);
        match flag {
            Flag::Token => is_cache || self.is_store(),
            Flag::Fallback => is_cache,
            Flag::Rekey | Flag::Anonymous => matches!(self, Self::Gateway | Self::Router),
        }
    }
}

/// A service as a link specifies it.
#[derive(Clone, Debug, PartialEq)]
pub struct ServiceSpec {
    pub kind: ServiceKind,
    /// The cache's lifetime or the store's staleness bound, if the link gives one.
    pub age: Option<Time>,
    /// The time from which a gateway rejects the clients' credentials.
    pub expiry: Option<Time>,
    pub availability: Ratio,
    /// A bit set of [`Flag`]s.
    pub flags: u8,
    /// The indices of the services that this service calls.
    pub calls: Vec<u8>,
}

impl ServiceSpec {
    pub fn new(kind: ServiceKind, calls: &[u8]) -> Self {
        Self {
            kind,
            age: None,
            expiry: None,
            availability: Ratio::ONE,
            flags: 0,
            calls: calls.to_vec(),
        }
    }

    /// Adds a call to `callee`, unless the service already calls it.
    pub fn add_call(&mut self, callee: u8) {
        if !self.calls.contains(&callee) {
            self.calls.push(callee);
        }
    }

    /// Appends the service's flags, expiry and availability in link notation.
    pub fn append_options(&self, fields: &mut Vec<String>) {
        for (_, keyword) in FLAGS.iter().filter(|(flag, _)| self.flags & *flag as u8 != 0) {
            fields.push((*keyword).to_owned());
        }
        fields.extend(self.expiry.map(|at| format!("{EXPIRES}{}", AGE_SPEC.text(at.into()))));
        if self.availability < Ratio::ONE {
            fields.push(AVAILABILITY_SPEC.text(self.availability.into()));
        }
    }

    /// Applies an option that follows the kind. Returns `None` if the option is invalid.
    fn apply_option(&mut self, option: &str, service_count: usize) -> Option<()> {
        let expiry = option.strip_prefix(EXPIRES);
        let number = |spec: &Spec| {
            let (value, warning) = spec.parse(expiry.unwrap_or(option), spec.default);
            warning.is_none().then_some(value)
        };
        if let Some((flag, _)) = FLAGS.iter().find(|(_, keyword)| *keyword == option) {
            self.flags |= self.kind.supports(*flag).then_some(*flag as u8)?;
        } else if expiry.is_some() {
            let is_gateway = self.kind == ServiceKind::Gateway;
            self.expiry = Some(number(&AGE_SPEC).filter(|_| is_gateway)?.into());
        } else if let Ok(callee) = option.parse::<usize>() {
            let is_valid = (1..=service_count).contains(&callee) && !self.kind.is_store();
            self.add_call(is_valid.then_some(callee as u8)? - 1);
        } else if option.ends_with('%') {
            self.availability = number(&AVAILABILITY_SPEC)?.into();
        } else {
            let has_age = matches!(
                self.kind,
                ServiceKind::Cache | ServiceKind::Behind | ServiceKind::Bounded
            );
            self.age = Some(number(&AGE_SPEC).filter(|_| has_age)?.into());
        }
        Some(())
    }
}

/// Appends a sentence to the warnings.
fn warn(warnings: &mut String, sentence: &str) {
    *warnings = sentences(warnings, sentence);
}

/// The services of a graph. Clients call the first. The list is empty if the link gives no graph.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chain(pub Vec<ServiceSpec>);

impl Chain {
    /// Parses the services without checking the graph, and appends a sentence to `warnings` for
    /// each correction. Returns `None` if there are too many services.
    fn parse(text: &str, warnings: &mut String) -> Option<Self> {
        let count = text.split(',').count();
        if count > SERVICES_MAX {
            return None;
        }
        let mut services = Vec::new();
        for definition in text.split(',') {
            let mut fields = definition.trim().split(':');
            let first = fields.next().unwrap_or_default();
            let kind = KINDS.iter().find(|(_, keyword)| *keyword == first).map(|(kind, _)| *kind);
            let number = services.len() + 1;
            if kind.is_none() {
                warn(
                    warnings,
                    &tr!("Service {number} has an unknown kind, so it became a gateway."),
                );
            }
            let mut service = ServiceSpec::new(kind.unwrap_or(ServiceKind::Gateway), &[]);
            let mut has_invalid_option = false;
            for option in fields {
                has_invalid_option |= service.apply_option(option, count).is_none();
            }
            if has_invalid_option {
                warn(warnings, &tr!("Service {number} has invalid options."));
            }
            if service.calls.is_empty() && !service.kind.is_store() && number < count {
                // This service's number, counted from 1, is the index of the next service.
                service.add_call(number as u8);
            }
            services.push(service);
        }
        Some(Self(services))
    }

    /// Returns `root` and the services that it reaches, with callers before their callees.
    pub fn reachable_from(&self, root: u8) -> Vec<u8> {
        // A depth-first search that lists the services in reverse postorder. `seen` is a bit set.
        fn visit(services: &[ServiceSpec], index: u8, seen: &mut u32, order: &mut Vec<u8>) {
            if *seen >> index & 1 == 0 {
                *seen |= 1 << index;
                for callee in services[usize::from(index)].calls.iter().rev() {
                    visit(services, *callee, seen, order);
                }
                order.insert(0, index);
            }
        }
        let mut order = Vec::new();
        visit(&self.0, root, &mut 0, &mut order);
        order
    }

    /// Breaks each cycle at a call that points backwards, and ends every path in a store.
    fn repair(&mut self, warnings: &mut String) {
        for index in (0..self.0.len()).rev() {
            let number = index + 1;
            for callee in std::mem::take(&mut self.0[index].calls) {
                if usize::from(callee) <= index
                    && self.reachable_from(callee).contains(&(index as u8))
                {
                    let to = callee + 1;
                    let text =
                        tr!("The call from {number} to {to} closes a cycle, so it was removed.");
                    warn(warnings, &text);
                } else {
                    self.0[index].add_call(callee);
                }
            }
            if self.0[index].calls.is_empty() && !self.0[index].kind.is_store() {
                let store = self.0.iter().position(|service| service.kind.is_store());
                let store = store
                    .unwrap_or_else(|| self.add(ServiceSpec::new(ServiceKind::Store, &[])).into());
                self.0[index].add_call(store as u8);
                warn(warnings, &tr!("Service {number} now calls a store."));
            }
        }
    }

    /// Appends a service, and returns its index.
    pub fn add(&mut self, service: ServiceSpec) -> u8 {
        self.0.push(service);
        self.0.len() as u8 - 1
    }

    /// Returns the services that `root` reaches, renumbered so that each calls only later services.
    pub fn rooted_at(&self, root: u8) -> Self {
        let order = self.reachable_from(root);
        let mut sorted = Self::default();
        for index in &order {
            let mut service = self.0[usize::from(*index)].clone();
            for callee in &mut service.calls {
                *callee = order.iter().position(|index| index == callee).unwrap_or_default() as u8;
            }
            sorted.add(service);
        }
        sorted
    }

    /// Counts the paths from a service to the stores. The graph must have no cycle.
    fn count_paths(&self, index: u8) -> u32 {
        self.0[usize::from(index)]
            .calls
            .iter()
            .map(|callee| self.count_paths(*callee))
            .sum::<u32>()
            .max(1)
    }

    fn is_within_limits(&self) -> bool {
        let stores = self.0.iter().filter(|service| service.kind.is_store()).count();
        self.0.len() <= SERVICES_MAX && stores <= STORES_MAX && self.count_paths(0) <= PATHS_MAX
    }

    /// Formats the chain in link notation.
    pub fn to_link(&self) -> String {
        let mut definitions = Vec::new();
        for (next, service) in (1..).zip(&self.0) {
            let mut fields = vec![service.kind.keyword().to_owned()];
            if let Some(age) = service.age {
                fields.push(AGE_SPEC.text(age.into()));
            }
            service.append_options(&mut fields);
            // A single call to the next service is the default, and is left out.
            if service.calls != [next] {
                fields.extend(service.calls.iter().map(|callee| format!("{}", callee + 1)));
            }
            definitions.push(fields.join(":"));
        }
        definitions.join(",")
    }
}

/// The description of the key `chain`.
pub const SPEC: TextSpec = TextSpec {
    id: "chain",
    help: tr!(
        const "The services, numbered from 1 and separated by commas: \
         `cache:token,router:3:4,causal,causal:99.9%`. Clients call the first. Kinds: \
         `gateway`, `router`, `cache`, `behind`, `store` (these three follow the parameters \
         of their names), `linearizable`, `serializable`, `snapshot`, `read-atomic`, \
         `sequential`, `causal`, `bounded`, \
         `eventual`. After colons: the numbers of the services called (the next, if none is \
         given), a lifetime or bound (`800ms`), an availability (`99.9%`), `token` (caches, \
         stores), `fallback` (caches), `rekey` and `anonymous` (gateways, routers), and the \
         time at which credentials expire (`expires-2s`, gateways). A router \
         picks one callee by key; the others call all, and take the first success."
    ),
};

impl Chain {
    /// Replaces the chain, unless the new one is too large. A chain that needed corrections is
    /// applied too, and the error then lists those corrections.
    pub fn set(&mut self, text: &str) -> Result<(), String> {
        let too_large = tr!(
            "A chain has at most 12 services, 3 stores and 32 paths. The chain was not changed."
        );
        if text.is_empty() {
            self.0.clear();
            return Ok(());
        }
        let mut warnings = String::new();
        let mut parsed = Self::parse(text, &mut warnings).ok_or(too_large)?;
        parsed.repair(&mut warnings);
        *self = Some(parsed.rooted_at(0)).filter(Self::is_within_limits).ok_or(too_large)?;
        if self.0.len() < parsed.0.len() {
            warn(&mut warnings, tr!("Services that no request reaches were removed."));
        }
        if warnings.is_empty() { Ok(()) } else { Err(warnings) }
    }
}
