//! The wording of traces for the enums of several stores.
//!
//! Programs read traces, so the wording is fixed and always English.

use crate::cluster::trace::Traced;
use machine::NodeId;
use protocols::store::any::{Either, OneOfFive, OneOfFour, OneOfSix, OneOfThree};

/// Implements the trait for an enum of stores, given each variant's type parameter.
macro_rules! impl_traced {
    ($wrapper:ident: $($variant:ident $store:ident),+) => {
        impl<$($store: Traced),+> Traced for $wrapper<$($store),+> {
            fn trace_message(message: &Self::Peer) -> String {
                match message {
                    $($wrapper::$variant(message) => $store::trace_message(message),)+
                }
            }

            fn trace_note(node: NodeId, note: &Self::Note) -> Option<String> {
                match note {
                    $($wrapper::$variant(note) => $store::trace_note(node, note),)+
                }
            }
        }
    };
}

impl_traced!(Either: Left L, Right R);
impl_traced!(OneOfThree: First A, Second B, Third C);
impl_traced!(OneOfFour: First A, Second B, Third C, Fourth D);
impl_traced!(OneOfFive: First A, Second B, Third C, Fourth D, Fifth E);
impl_traced!(OneOfSix: First A, Second B, Third C, Fourth D, Fifth E, Sixth F);
