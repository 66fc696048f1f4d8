//! The names of the models, and the detection of a history's model.

use super::loader::Loader;
use super::pairing::error_at;
use super::workload::abbreviated;
use super::{LoadError, Operations, Value, isolation, workload};
use i18n::tr;

/// The model that an imported history is checked against.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ModelName {
    /// The model is detected from the history's operations.
    Auto,
    /// Registers with `read` and `write`.
    Register,
    /// Registers with `read`, `write` and `cas`.
    CasRegister,
    /// Transactions (`txn`) over several registers.
    MultiRegister,
    /// A key-value store with `get`, `put` and `append`.
    Kv,
    /// Locks with `acquire` and `release`.
    Mutex,
    /// First-in-first-out queues with `enqueue`, `dequeue` and `drain`.
    FifoQueue,
    /// Queues whose elements may leave in any order.
    UnorderedQueue,
    /// Linearizable sets with `add` and `read`.
    Set,
    /// Eventually consistent grow-only sets with `add` and `read`.
    GSet,
    /// Maelstrom's broadcast, which is a grow-only set with `broadcast` and `read`.
    Broadcast,
    /// ID generators with `generate`. No ID may be returned twice.
    UniqueIds,
    /// Counters with `add` and `read`. A read must include every add that succeeded before it.
    Counter,
    /// Eventually consistent counters with `add` and `read`. No add is negative.
    GCounter,
    /// Eventually consistent counters with `add` and `read`. An add may be negative.
    PnCounter,
    /// A bank with `transfer` and `read`. Every read must show the same total, and no negative
    /// balance.
    Bank,
    /// A bank whose balances may be negative.
    BankOverdraft,
    /// Transactions (`txn`) that append to lists and read them. They are checked for isolation.
    ListAppend,
    /// Transactions (`txn`) that write and read registers. They are checked for isolation.
    RwRegister,
}

impl ModelName {
    /// All models, with their names on the command line.
    pub const ALL: [(&str, Self); 19] = [
        ("auto", Self::Auto),
        ("register", Self::Register),
        ("cas-register", Self::CasRegister),
        ("multi-register", Self::MultiRegister),
        ("kv", Self::Kv),
        ("mutex", Self::Mutex),
        ("fifo-queue", Self::FifoQueue),
        ("unordered-queue", Self::UnorderedQueue),
        ("set", Self::Set),
        ("g-set", Self::GSet),
        ("counter", Self::Counter),
        ("g-counter", Self::GCounter),
        ("pn-counter", Self::PnCounter),
        ("broadcast", Self::Broadcast),
        ("unique-ids", Self::UniqueIds),
        ("bank", Self::Bank),
        ("bank-overdraft", Self::BankOverdraft),
        ("list-append", Self::ListAppend),
        ("rw-register", Self::RwRegister),
    ];

    /// Returns the model's name on the command line.
    #[must_use]
    pub fn name(self) -> &'static str {
        Self::ALL.iter().find(|(_, model)| *model == self).map_or("", |(name, _)| name)
    }

    /// Returns true if the model is checked against an isolation level.
    #[must_use]
    pub fn has_levels(self) -> bool {
        matches!(self, Self::ListAppend | Self::RwRegister)
    }

    pub(super) fn is_register(self) -> bool {
        matches!(self, Self::Register | Self::CasRegister | Self::MultiRegister)
    }

    pub(super) fn is_counter(self) -> bool {
        matches!(self, Self::Counter | Self::GCounter | Self::PnCounter)
    }

    /// Returns true if the model is checked without searching for an order of the operations.
    #[must_use]
    pub fn is_workload(self) -> bool {
        matches!(
            self,
            Self::GSet
                | Self::Broadcast
                | Self::UniqueIds
                | Self::Counter
                | Self::GCounter
                | Self::PnCounter
                | Self::Bank
                | Self::BankOverdraft
        )
    }

    /// Returns true if the model is checked for linearizability.
    #[must_use]
    pub fn is_linearizability(self) -> bool {
        matches!(
            self,
            Self::Register
                | Self::CasRegister
                | Self::MultiRegister
                | Self::Kv
                | Self::Mutex
                | Self::FifoQueue
                | Self::UnorderedQueue
                | Self::Set
        )
    }
}

/// The operations of all models.
const OPERATIONS: &str = "read, write, cas, txn, get, put, append, acquire, release, enqueue, \
                          dequeue, drain, add, broadcast, generate, transfer";

/// Fails at the first operation that belongs to no model.
fn require_known(operations: &Operations) -> Result<(), LoadError> {
    let is_unknown = |f: &str| !OPERATIONS.split(", ").any(|known| known == f);
    if operations.events().operation_names().any(is_unknown)
        && let Some(op) = operations.iter().find(|op| is_unknown(op.f()))
    {
        let message = tr!(
            "no model has the operation {name}, so this workload cannot be checked; the models \
             have {known}",
            name = format!("{:?}", abbreviated(op.f())),
            known = OPERATIONS
        );
        return Err(error_at(op.invoke_event(), message).into());
    }
    Ok(())
}

/// Detects the model from the operations, and returns it with the reason. The reason is a clause
/// that follows "because". The default is a register.
pub(super) fn detect(loader: &mut Loader<'_, '_>) -> Result<(ModelName, String), LoadError> {
    require_known(loader.operations)?;
    for f in loader.operations.events().operation_names() {
        let model = match f {
            "txn" => return detect_transactions(loader),
            "cas" => ModelName::CasRegister,
            "get" | "put" | "append" => ModelName::Kv,
            "acquire" | "release" => ModelName::Mutex,
            "enqueue" | "dequeue" | "drain" => ModelName::FifoQueue,
            "transfer" => ModelName::Bank,
            "broadcast" => ModelName::Broadcast,
            "generate" => ModelName::UniqueIds,
            "add" => return workload::detect_adds(loader),
            _ => continue,
        };
        return Ok((model, tr!("the history has {f} operations")));
    }
    if workload::reads_balances(loader) {
        return Ok((ModelName::Bank, tr!("the reads return maps of balances").to_owned()));
    }
    Ok((ModelName::Register, tr!("the history has only reads and writes").to_owned()))
}

fn detect_transactions(loader: &mut Loader<'_, '_>) -> Result<(ModelName, String), LoadError> {
    let model = match isolation::model_of(loader)? {
        ModelName::RwRegister if loader.init != Value::Nil && loader.options.is_strict() => {
            let reason = tr!("the transactions use registers that have initial values");
            return Ok((ModelName::MultiRegister, reason.to_owned()));
        }
        // A multi-register can be checked only for strict serializability. For any other
        // level, let the rw-register loader fail: its error names the repeated write.
        ModelName::MultiRegister if !loader.options.is_strict() => ModelName::RwRegister,
        model => model,
    };
    let reason = match model {
        ModelName::ListAppend => tr!("the transactions append to lists or read them"),
        ModelName::MultiRegister => tr!("the transactions write the same value to a key twice"),
        _ => tr!("the transactions read and write registers"),
    };
    Ok((model, reason.to_owned()))
}

impl std::str::FromStr for ModelName {
    type Err = String;

    fn from_str(name: &str) -> Result<Self, String> {
        let known = Self::ALL.iter().find(|(known, _)| *known == name);
        known.map(|&(_, model)| model).ok_or_else(|| {
            let known = Self::ALL.map(|(known, _)| known).join(", ");
            tr!("unknown model {name}: expected one of {known}", name = format!("{name:?}"))
        })
    }
}
