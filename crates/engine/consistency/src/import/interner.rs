//! Assigns numeric ids to the keys and values of a history.

use super::Value;
use super::packed::plain_integer;
use i18n::tr;
use std::collections::BTreeSet;

/// Integers from 0 up to this bound find their ids in an array rather than by hashing.
const DIRECT_MAX: i64 = 1 << 22;

/// A set of names with ids, which count from 0 in order of appearance.
#[derive(Clone, Debug, Default)]
pub(super) struct NameTable {
    /// All names, one after another. `ends` has the end of each.
    text: String,
    ends: Vec<u32>,
    /// A hash table with linear probing, and the number of names in it.
    slots: Vec<Slot>,
    hashed: usize,
    /// For each small integer, its id plus 1, or zero.
    direct: Vec<u32>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Slot {
    hash: u32,
    /// Zero in a free slot.
    id_plus_one: u32,
}

impl NameTable {
    /// Returns the number of names.
    pub(super) fn len(&self) -> usize {
        self.ends.len()
    }

    /// Returns the name with the given id.
    pub(super) fn name(&self, id: u32) -> &str {
        let start = id.checked_sub(1).map_or(0, |before| self.ends[before as usize]);
        &self.text[start as usize..self.ends[id as usize] as usize]
    }

    /// Returns all names in order of appearance.
    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        (0..self.len() as u32).map(|id| self.name(id))
    }

    /// Returns the id of a key. Keys are compared by [`Value::key_name`].
    pub(super) fn intern_key(&mut self, key: Value<'_>) -> u32 {
        match key {
            Value::Integer(number @ 0..DIRECT_MAX) => self.small_integer_id(number as usize),
            other => self.id(&other.key_name()),
        }
    }

    /// Returns the id of a value. Values are compared by [`Value::canonical`].
    pub(super) fn intern_value(&mut self, value: Value<'_>) -> u32 {
        match value {
            Value::Integer(number @ 0..DIRECT_MAX) => self.small_integer_id(number as usize),
            other => self.id(&other.canonical()),
        }
    }

    /// Returns the id of a name, and adds the name if it is new.
    pub(super) fn id(&mut self, name: &str) -> u32 {
        if let Some(number @ 0..DIRECT_MAX) = plain_integer(name.as_bytes()) {
            return self.small_integer_id(number as usize);
        }
        if 2 * self.hashed >= self.slots.len() {
            self.grow();
        }
        let hash = hash(name.as_bytes());
        let mask = self.slots.len() - 1;
        let mut index = hash as usize & mask;
        while let Some(id) = self.slots[index].id_plus_one.checked_sub(1) {
            if self.slots[index].hash == hash && self.name(id) == name {
                return id;
            }
            index = (index + 1) & mask;
        }
        self.text.push_str(name);
        self.ends.push(self.text.len() as u32);
        self.slots[index] = Slot { hash, id_plus_one: self.len() as u32 };
        self.hashed += 1;
        self.len() as u32 - 1
    }

    fn small_integer_id(&mut self, number: usize) -> u32 {
        if number >= self.direct.len() {
            self.direct.resize((number + 1).next_power_of_two(), 0);
        }
        if self.direct[number] == 0 {
            // The name is the number's decimal digits.
            for exponent in (0..=number.checked_ilog10().unwrap_or(0)).rev() {
                self.text
                    .push(char::from(b'0' + (number as u32 / 10_u32.pow(exponent) % 10) as u8));
            }
            self.ends.push(self.text.len() as u32);
            self.direct[number] = self.len() as u32;
        }
        self.direct[number] - 1
    }

    fn grow(&mut self) {
        let size = (2 * self.slots.len()).max(16);
        let old = std::mem::replace(&mut self.slots, vec![Slot::default(); size]);
        for slot in old.into_iter().filter(|slot| slot.id_plus_one != 0) {
            let mut index = slot.hash as usize & (size - 1);
            while self.slots[index].id_plus_one != 0 {
                index = (index + 1) & (size - 1);
            }
            self.slots[index] = slot;
        }
    }
}

/// FNV-1a, with a final multiplication that mixes the last bytes into the result.
fn hash(bytes: &[u8]) -> u32 {
    let mix = |hash: u64, &byte: &u8| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
    let hash = bytes.iter().fold(0xcbf2_9ce4_8422_2325, mix);
    (hash.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32) as u32
}

/// The numeric ids of keys and values, assigned in order of appearance. Nil has the value id 0.
#[derive(Default)]
pub(super) struct Interner {
    /// The keys. Operations without a key have the empty name.
    pub(super) keys: NameTable,
    values: NameTable,
    /// The registers that have an initial value.
    pub(super) given: BTreeSet<u32>,
}

impl Interner {
    pub(super) fn intern_key(&mut self, name: Option<Value<'_>>) -> u32 {
        self.keys.intern_key(name.unwrap_or(Value::Text("")))
    }

    pub(super) fn intern_value(&mut self, value: Value<'_>) -> Result<u32, String> {
        match value {
            Value::Nil => Ok(0),
            Value::Seq(_) | Value::Set(_) | Value::Map(_) => {
                Err(tr!("expected a number, a string, a keyword or nil, found {value}"))
            }
            _ => Ok(self.values.intern_value(value) + 1),
        }
    }

    /// Returns the text of the value with the given id.
    pub(super) fn value_name(&self, id: u32) -> &str {
        id.checked_sub(1).map_or("nil", |id| self.values.name(id))
    }

    /// Returns the initial values of a multi-register, given a map from names to values.
    pub(super) fn values(&mut self, map: Value<'_>) -> Result<Vec<u32>, String> {
        let items = match map {
            Value::Nil => return Ok(Vec::new()),
            Value::Map(items) => items,
            other => return Err(tr!("expected a map from names to values, found {other}")),
        };
        let mut init = Vec::new();
        for (name, value) in items.pairs() {
            let register = self.intern_key(Some(name)) as usize;
            let value = self.intern_value(value)?;
            init.resize(init.len().max(register + 1), 0);
            init[register] = value;
            if value != 0 {
                self.given.insert(register as u32);
            }
        }
        Ok(init)
    }
}
