//! Short lists of servers, such as `A.B.A`, which fit into the value of one parameter.

use std::fmt;

/// The values below this one are the options of a choice, and the others are lists.
const FIRST: u64 = 1 << 8;
/// The bits for one server. They hold its index plus one, so that zero ends the list.
const BITS: usize = 7;
const MASK: u64 = (1 << BITS) - 1;

/// A list of at most [`Self::LENGTH_MAX`] servers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ServerList(u64);

impl ServerList {
    /// The largest length of a list.
    pub const LENGTH_MAX: usize = 6;

    /// Parses names that are separated by full stops, in either case. `A1` follows `Z`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let mut bits = 0;
        for (position, name) in text.split('.').enumerate() {
            let index = match *name.trim().to_ascii_uppercase().as_bytes() {
                _ if position == Self::LENGTH_MAX => return None,
                [letter @ b'A'..=b'Z'] => letter - b'A',
                [letter @ b'A'..=b'Z', round @ b'1'..=b'3'] => letter - b'A' + 26 * (round - b'0'),
                _ => return None,
            };
            bits |= u64::from(index + 1) << (BITS * position);
        }
        Some(Self(bits))
    }

    /// Iterates over the indices of the servers.
    pub fn iter(self) -> impl Iterator<Item = u8> {
        let fields = (0..Self::LENGTH_MAX).map(move |it| (self.0 >> (BITS * it) & MASK) as u8);
        fields.map_while(|field| field.checked_sub(1))
    }

    /// Returns the length of the list.
    #[must_use]
    pub fn len(self) -> usize {
        self.iter().count()
    }

    /// Returns true if the list has no servers.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.len() == 0
    }

    /// Returns the list that a parameter's value stands for, if any.
    pub(crate) fn from_value(value: u64) -> Option<Self> {
        let list = Self(value / FIRST);
        (value.is_multiple_of(FIRST) && !list.is_empty()).then_some(list)
    }

    /// Returns the list as a parameter's value.
    #[must_use]
    pub fn value(self) -> u64 {
        self.0 * FIRST
    }
}

impl fmt::Display for ServerList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (position, index) in self.iter().enumerate() {
            write!(f, "{}{}", if position > 0 { "." } else { "" }, char::from(b'A' + index % 26))?;
            if index >= 26 {
                write!(f, "{}", index / 26)?;
            }
        }
        Ok(())
    }
}

/// The field of a parameter that is declared as `ChoiceOrServers(C)`. Its control offers the
/// options of `C`, and a link may give a list of servers instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChoiceOrServers<C> {
    /// One of the options.
    Choice(C),
    /// A list, which is not empty.
    Servers(ServerList),
}

impl<C> ChoiceOrServers<C> {
    /// Decodes a parameter's value. `option` returns the option with an index.
    pub fn from_value(value: u64, option: fn(u64) -> C) -> Self {
        ServerList::from_value(value).map_or_else(|| Self::Choice(option(value)), Self::Servers)
    }
}
