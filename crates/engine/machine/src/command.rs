//! The commands that make a client of a store send a [`Request`].
//!
//! A command that names the server to ask is *addressed*. Its highest byte has a flag and the
//! server, so its low bits still give the operation.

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

/// A client's read or write of one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The number of the key.
    pub key: u8,
    /// True for a write, and false for a read.
    pub is_write: bool,
    /// The server to ask, or `None` for the client's usual server.
    pub server: Option<NodeId>,
}

impl Request {
    /// Returns a read of `key` at the client's usual server.
    #[must_use]
    pub const fn read(key: u8) -> Self {
        Self { key, is_write: false, server: None }
    }

    /// Returns a write of `key` at the client's usual server.
    #[must_use]
    pub const fn write(key: u8) -> Self {
        Self { key, is_write: true, server: None }
    }

    /// Returns the command's code: `2 * key`, plus one for a write. Links store this number.
    #[must_use]
    pub fn code(self) -> u32 {
        let code = 2 * u32::from(self.key) + u32::from(self.is_write);
        self.server.map_or(code, |server| addressed(code, server))
    }

    /// Decodes a command. Every number is a request, because keys wrap around after 255.
    #[must_use]
    pub fn from_code(command: u32) -> Self {
        let (code, server) = split(command);
        Self { key: (code / 2) as u8, is_write: code % 2 == 1, server }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_have_the_codes_of_released_links() {
        for (request, code) in [
            (Request::read(0), 0),
            (Request::write(0), 1),
            (Request::read(1), 2),
            (Request::write(255), 511),
            (Request { server: Some(NodeId(0)), ..Request::read(0) }, 0x8000_0000),
            (Request { server: Some(NodeId(2)), ..Request::write(1) }, 0x8200_0003),
        ] {
            assert_eq!(request.code(), code);
            assert_eq!(Request::from_code(code), request);
        }
    }

    #[test]
    fn a_key_above_255_wraps_around() {
        assert_eq!(Request::from_code(515), Request::write(1));
    }
}
