//! A hash table that assigns consecutive numbers to keys. Joins, grouping and DISTINCT use this
//! table.
//!
//! A key is a tuple of values, and keys are numbered from 0 in order of insertion. The table uses
//! open addressing with a load factor of at most 1/2. The hash is the same on every platform.
//!
//! This table treats two NULLs as equal, but a SQL join does not. A join must therefore first
//! filter out keys that contain NULL.

use super::value::Value;

/// A set of keys, numbered in order of insertion.
#[derive(Clone, Debug, Default)]
pub(crate) struct Index {
    /// The hash slots. Each holds a key's index plus 1, or 0 if empty. The length is a power of
    /// two.
    slots: Vec<u32>,
    hashes: Vec<u32>,
    /// The values of all keys, concatenated in order of insertion. All keys have the same length.
    values: Vec<Value>,
}

impl Index {
    /// Returns the number of keys.
    pub(crate) fn len(&self) -> usize {
        self.hashes.len()
    }

    /// Returns the values of the key at this index.
    pub(crate) fn key(&self, number: usize) -> &[Value] {
        let width = self.values.len().checked_div(self.len()).unwrap_or(0);
        &self.values[number * width..(number + 1) * width]
    }

    /// Returns the index of this key, if it is present.
    pub(crate) fn find(&self, key: &[Value]) -> Option<usize> {
        if self.slots.is_empty() {
            return None;
        }
        self.slots[self.slot(hash(key), key)].checked_sub(1).map(|number| number as usize)
    }

    /// Returns the index of this key, inserting the key if it is new.
    pub(crate) fn intern(&mut self, key: &[Value]) -> usize {
        if self.slots.len() < 2 * (self.len() + 1) {
            self.grow();
        }
        let hash = hash(key);
        let slot = self.slot(hash, key);
        if self.slots[slot] == 0 {
            self.hashes.push(hash);
            self.values.extend_from_slice(key);
            self.slots[slot] = self.hashes.len() as u32;
        }
        self.slots[slot] as usize - 1
    }

    /// Returns the slot that holds this key, or the empty slot where it belongs.
    fn slot(&self, hash: u32, key: &[Value]) -> usize {
        let mask = self.slots.len() - 1;
        let mut at = hash as usize & mask;
        loop {
            match self.slots[at] as usize {
                0 => return at,
                taken if self.hashes[taken - 1] == hash && self.key(taken - 1) == key => return at,
                _ => at = (at + 1) & mask,
            }
        }
    }

    fn grow(&mut self) {
        let size = (self.slots.len() * 2).max(16);
        self.slots = vec![0; size];
        for (number, hash) in (1..).zip(&self.hashes) {
            let mut at = *hash as usize & (size - 1);
            while self.slots[at] != 0 {
                at = (at + 1) & (size - 1);
            }
            self.slots[at] = number;
        }
    }
}

/// Hashes a key by mixing in each 64-bit word with a multiplication.
fn hash(key: &[Value]) -> u32 {
    let mut state: u64 = 0x9e37_79b9_7f4a_7c15;
    let mut mix = |word: u64| {
        state = (state ^ word).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        state ^= state >> 29;
    };
    for value in key {
        match value {
            Value::Null => mix(1),
            Value::Boolean(truth) => mix(2 + u64::from(*truth)),
            Value::Integer(number) | Value::Time(number) => mix(*number as u64),
            Value::Decimal(number) => mix(number.0 as u64),
            Value::Text(text) => {
                for bytes in text.as_bytes().chunks(8) {
                    mix(bytes.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)));
                }
                mix(text.len() as u64);
            }
        }
    }
    (state >> 32) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_keys_have_one_number() {
        let mut index = Index::default();
        for round in 0..2 {
            for number in 0..1_000_i64 {
                let key =
                    [Value::from(number / 2), Value::from(format!("k{}", number % 2).as_str())];
                let at = usize::try_from(number).unwrap();
                assert_eq!(index.intern(&key), at, "round {round}");
                assert_eq!((index.find(&key), index.key(at)), (Some(at), &key[..]));
            }
        }
        assert_eq!(index.len(), 1_000);
        assert_eq!(index.find(&[Value::Null, Value::Null]), None);
    }

    #[test]
    fn empty_keys_are_equal() {
        let mut index = Index::default();
        assert_eq!(index.find(&[]), None);
        assert_eq!((index.intern(&[]), index.intern(&[]), index.find(&[])), (0, 0, Some(0)));
    }

    #[test]
    fn null_is_a_key() {
        let mut index = Index::default();
        assert_eq!(index.intern(&[Value::Null]), 0);
        assert_eq!(index.intern(&[Value::from(0)]), 1);
        assert_eq!(index.intern(&[Value::Null]), 0);
    }
}
