//! Commands that tell a client which server to ask.
//!
//! Such a command is *addressed*. Its highest byte has a flag and the server, so its low bits
//! still give the operation.

use crate::NodeId;

const SERVER_SHIFT: u32 = 24;
const FLAG: u32 = 1 << 31;

/// The largest code that can be addressed to a server.
pub const CODE_MAX: u32 = (1 << SERVER_SHIFT) - 1;

/// Returns the command that makes a client send the request `code` to `server`.
#[must_use]
pub fn addressed(code: u32, server: NodeId) -> u32 {
    debug_assert!(code <= CODE_MAX, "the code {code} leaves no room for a server");
    FLAG | u32::from(server.0) << SERVER_SHIFT | code
}

/// Returns the code of a client's command, and its server if it is addressed.
#[must_use]
pub fn split(command: u32) -> (u32, Option<NodeId>) {
    match command & FLAG {
        0 => (command, None),
        _ => (command & CODE_MAX, Some(NodeId(((command & !FLAG) >> SERVER_SHIFT) as u8))),
    }
}
