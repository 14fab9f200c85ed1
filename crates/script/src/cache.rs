//! A direct-mapped cache of the engine's answers. A collision replaces the older entry, so no
//! input can make a lookup slow.

use crate::wire::Answer;

const SLOT_BITS: u32 = 17;

/// The cache is emptied when its entries take about this much memory.
const BYTES_MAX: usize = 48 << 20;

/// Estimated memory of an entry apart from its texts.
const ENTRY_BYTES: usize = 256;

#[derive(Default)]
pub(crate) struct Cache {
    slots: Vec<Option<Box<Entry>>>,
    bytes: usize,
}

struct Entry {
    key: Box<str>,
    answer: Answer,
    bytes: usize,
}

impl Cache {
    pub(crate) fn get(&self, key: &str) -> Option<&Answer> {
        let entry = self.slots.get(slot(key))?.as_ref()?;
        (*entry.key == *key).then_some(&entry.answer)
    }

    /// Stores `answer`, whose texts have `answer_bytes` bytes.
    pub(crate) fn insert(&mut self, key: &str, answer: Answer, answer_bytes: usize) {
        if self.bytes > BYTES_MAX {
            *self = Self::default();
        }
        self.slots.resize_with(1 << SLOT_BITS, || None);
        let bytes = key.len() + answer_bytes + ENTRY_BYTES;
        let old = self.slots[slot(key)].replace(Box::new(Entry { key: key.into(), answer, bytes }));
        self.bytes = self.bytes + bytes - old.map_or(0, |entry| entry.bytes);
    }
}

/// Hashes `key` eight bytes at a time, with Fibonacci hashing.
fn slot(key: &str) -> usize {
    let mix = |hash: u64, word: u64| (hash.rotate_left(26) ^ word).wrapping_mul(0x9e3779b97f4a7c15);
    let (words, rest) = key.as_bytes().as_chunks::<8>();
    let mut hash = 0;
    for word in words {
        hash = mix(hash, u64::from_le_bytes(*word));
    }
    for &byte in rest {
        hash = mix(hash, byte.into());
    }
    (hash >> (64 - SLOT_BITS)) as usize
}
