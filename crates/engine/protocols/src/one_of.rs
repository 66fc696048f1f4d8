//! A macro that combines several protocols into one, which is selected at run time. A program then
//! contains only one instance of the simulator or the model checker.

mod consensus;
mod server;

/// Declares an enum of protocols, and the matching enums of their states, messages and other types.
/// All these enums have the same variants.
///
/// The enum implements a trait by *forwarding*: each method unwraps its arguments, calls the
/// selected protocol, and wraps the results. All processes run the same protocol, so the variants
/// of a protocol, its state and its events always match.
///
/// | Bound | Implemented traits | Other declared types |
/// |---|---|---|
/// | `Consensus` | `Machine`, `Consensus` | `State`, `Disk`, `Msg`, `Timer` |
/// | `Server` | `Server` | `StoreState`, `StoreDisk`, `StoreMsg`, `StoreTimer`, `StoreNote`, `StoreSession` |
///
/// These names are fixed, so a module can declare only one enum of each kind. After an enum of
/// stores, `with` may list macros that forward the traits of other crates.
///
/// ```text
/// one_of! {
///     /// Raft or Dynamo.
///     pub enum Store: Server {
///         Raft(Raft),
///         Dynamo(Dynamo),
///     }
///     with store_kit::forward_observable_store, store_kit::forward_sketched_store
/// }
/// ```
#[macro_export]
macro_rules! one_of {
    ($(#[$doc:meta])* pub enum $name:ident: Consensus $variants:tt) => {
        $crate::one_of! {
            @enums $(#[$doc])* $name, State, Disk, Msg, Timer;
            machine::Machine, Msg; $variants
        }
        $crate::forward_consensus!($name $variants);
    };
    ($(#[$doc:meta])* pub enum $name:ident: Server $variants:tt $(with $($forward:path),+)?) => {
        $crate::one_of! {
            @enums $(#[$doc])* $name, StoreState, StoreDisk, StoreMsg, StoreTimer;
            $crate::store::client::Server, Peer; $variants
        }
        $crate::forward_server!($name $variants);
        $($($forward!($name $variants);)+)?
    };
    // `$base` is the trait that declares the protocols' types, and `$base_msg` names its messages.
    (
        @enums $(#[$doc:meta])* $name:ident, $state:ident, $disk:ident, $msg:ident, $timer:ident;
        $base:path, $base_msg:ident; { $($variant:ident($protocol:ty),)+ }
    ) => {
        $(#[$doc])*
        #[derive(Clone, PartialEq)]
        #[allow(missing_docs)]
        pub enum $name { $($variant($protocol)),+ }

        /// The state of a process that is up.
        #[derive(Clone, PartialEq, Eq, Hash)]
        #[allow(missing_docs)]
        pub enum $state { $($variant(<$protocol as $base>::State)),+ }

        /// The state that survives a crash.
        #[derive(Clone, PartialEq, Eq, Hash, Default)]
        #[allow(missing_docs)]
        pub enum $disk {
            /// Nothing was ever written.
            #[default]
            Empty,
            $($variant(<$protocol as $base>::Disk)),+
        }

        /// A message between the protocol's processes.
        #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(missing_docs)]
        pub enum $msg { $($variant(<$protocol as $base>::$base_msg)),+ }

        /// A timer.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(missing_docs)]
        pub enum $timer { $($variant(<$protocol as $base>::Timer)),+ }
    };
}
