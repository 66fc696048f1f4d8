//! A map of a few entries, as a sorted list: a `BTreeMap` weighs some kilobytes in a page.

/// Entries in the order of their keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Table<V>(Vec<(u8, V)>);

impl<V: Copy + Default> Table<V> {
    /// The value of a key; the default if it has none.
    pub fn get(&self, key: u8) -> V {
        self.0.iter().find(|entry| entry.0 == key).map_or_else(V::default, |entry| entry.1)
    }

    pub fn set(&mut self, key: u8, value: V) {
        let at = self.0.iter().take_while(|entry| entry.0 < key).count();
        match self.0.get_mut(at).filter(|entry| entry.0 == key) {
            Some(entry) => entry.1 = value,
            None => self.0.insert(at, (key, value)),
        }
        debug_assert!(self.0.is_sorted_by(|a, b| a.0 < b.0), "one entry a key");
    }

    pub fn entries(&self) -> &[(u8, V)] {
        &self.0
    }
}
