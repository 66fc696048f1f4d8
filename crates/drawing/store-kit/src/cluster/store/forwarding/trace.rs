//! The wording of traces for an enum of stores.
//!
//! Programs read traces, so the wording is fixed and always English.

/// Implements `Traced` for an enum of stores, as a part of `forward_observable_store!`.
#[doc(hidden)]
#[macro_export]
macro_rules! forward_traced {
    ($name:ident { $($variant:ident($store:ty),)+ }) => {
        impl Traced for $name {
            fn trace_message(message: &StoreMsg) -> String {
                match message {
                    $(StoreMsg::$variant(message) => <$store as Traced>::trace_message(message),)+
                }
            }

            fn trace_note(node: NodeId, note: &StoreNote) -> Option<String> {
                match note {
                    $(StoreNote::$variant(note) => <$store as Traced>::trace_note(node, note),)+
                }
            }
        }
    };
}
