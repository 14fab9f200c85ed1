//! Hash tables for interning, which stores each distinct value once, under an integer id. Their
//! hash function, `FastHasher`, must not change, because the digests in shared links depend on it.
//!
//! The model checkers use interning to save space and time. They visit hundreds of thousands of
//! states, but these are made of only a few thousand distinct parts. A state is represented by its
//! key, the list of its parts' ids, so there are only a few bytes to store, hash and compare.
//!
//! For example, a state with two nodes is stored as five ids, such as `[17, 4, 230, 51, 9]`. The
//! first two are for the nodes. The third is for the history, which is the record that the checked
//! guarantees read. The fourth is for the messages in flight. The last is for the counts of
//! commands and faults used so far.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A fast non-cryptographic hasher: one rotation and one multiplication per word. Its input is not
/// adversarial, and values with equal hashes are compared in full.
#[derive(Default)]
pub struct FastHasher(u64);

impl FastHasher {
    #[cfg_attr(not(target_arch = "wasm32"), inline)]
    fn mix(&mut self, word: u64) {
        self.0 = (self.0.rotate_left(5) ^ word).wrapping_mul(0x517c_c1b7_2722_0a95);
    }
}

// Digests call these for every field, from other crates. The page saves the bytes of inlining.
impl Hasher for FastHasher {
    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.mix(u64::from_le_bytes(*word));
        }
        if !rest.is_empty() {
            self.mix(rest.iter().rfold(0, |word, byte| word << 8 | u64::from(*byte)));
        }
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline)]
    fn write_u8(&mut self, value: u8) {
        self.mix(u64::from(value));
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline)]
    fn write_u16(&mut self, value: u16) {
        self.mix(u64::from(value));
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline)]
    fn write_u32(&mut self, value: u32) {
        self.mix(u64::from(value));
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline)]
    fn write_u64(&mut self, value: u64) {
        self.mix(value);
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline)]
    fn write_usize(&mut self, value: usize) {
        self.mix(value as u64);
    }

    fn finish(&self) -> u64 {
        // The multiplication in `mix` leaves only the high bits well mixed. The tables select
        // buckets by the low bits, so fold the high bits into them.
        let mixed = (self.0 ^ (self.0 >> 32)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        mixed ^ (mixed >> 29)
    }
}

/// Returns the hash of `value`. The digests in shared links depend on this function, so its output
/// must never change.
pub fn hash(value: &(impl Hash + ?Sized)) -> u64 {
    let mut hasher = FastHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}

/// Hashes the key of an interned state.
pub(super) fn hash_key(key: &[u32]) -> u64 {
    let mut hasher = FastHasher::default();
    key.iter().for_each(|number| hasher.write_u32(*number));
    hasher.finish()
}

/// Compares two keys, one `u32` at a time. That is faster in WebAssembly than `==` on slices, which
/// compares byte by byte. If one slice is longer, its extra ids are ignored.
pub(super) fn keys_equal(one: &[u32], other: &[u32]) -> bool {
    one.iter().zip(other).all(|(one, other)| one == other)
}

/// Hashes the address of `item`.
fn address_hash<T>(item: &Rc<T>) -> u64 {
    hash(&Rc::as_ptr(item).addr())
}

/// The id that marks an empty bucket.
const NONE: u32 = u32::MAX;

/// A key of an `IdTable`.
trait Key: Copy + Default + Eq {
    /// Returns the hash that selects the first bucket to probe. All of its bits must be well mixed.
    fn bucket_hash(self) -> usize;
}

/// A `u32` key is already a truncated hash.
impl Key for u32 {
    fn bucket_hash(self) -> usize {
        self as usize
    }
}

impl Key for (u32, u32) {
    fn bucket_hash(self) -> usize {
        let mut hasher = FastHasher::default();
        hasher.mix(u64::from(self.0) << 32 | u64::from(self.1));
        hasher.finish() as usize
    }
}

/// An open-addressing hash table of ids, with linear probing. Entries are never removed, so a
/// lookup usually reads one cache line.
struct IdTable<K> {
    /// Pairs of a key and an id. The length is a power of two, and the table grows when it is
    /// two-thirds full.
    buckets: Vec<(K, u32)>,
    len: u32,
}

impl<K: Key> Default for IdTable<K> {
    fn default() -> Self {
        IdTable { buckets: vec![(K::default(), NONE); 64], len: 0 }
    }
}

impl<K: Key> IdTable<K> {
    /// Finds the id under `key` that satisfies `is_match`. Returns its bucket and the id, or the
    /// first empty bucket and `None`.
    #[inline(always)]
    fn probe(&self, key: K, is_match: impl Fn(u32) -> bool) -> (usize, Option<u32>) {
        let mut at = key.bucket_hash();
        loop {
            at &= self.buckets.len() - 1;
            match self.buckets[at] {
                (_, NONE) => return (at, None),
                (other, id) if other == key && is_match(id) => return (at, Some(id)),
                _ => at += 1,
            }
        }
    }

    /// Inserts an id, and grows the table if needed.
    fn add(&mut self, key: K, id: u32) {
        assert!(id < NONE, "ran out of state ids");
        if self.len as usize > self.buckets.len() / 3 * 2 {
            let larger = vec![(K::default(), NONE); 2 * self.buckets.len()];
            let all = std::mem::replace(&mut self.buckets, larger).into_iter();
            all.filter(|(_, id)| *id != NONE).for_each(|entry| self.put(entry));
        }
        self.put((key, id));
        self.len += 1;
    }

    #[inline(always)]
    fn put(&mut self, (key, id): (K, u32)) {
        let (free, _) = self.probe(key, |_| false);
        self.buckets[free] = (key, id);
    }
}

/// Assigns sequential ids from 0 and finds them by hash. The caller stores the values.
#[derive(Default)]
pub(super) struct Index(IdTable<u32>);

impl Index {
    /// Returns the number of ids assigned.
    pub(super) fn len(&self) -> u32 {
        self.0.len
    }

    /// Returns the id that has this hash and satisfies `is_match`.
    pub(super) fn find(&self, hash: u64, is_match: impl Fn(u32) -> bool) -> Option<u32> {
        self.0.probe(hash as u32, is_match).1
    }

    /// Forgets all ids, but keeps the capacity.
    #[cfg(not(target_arch = "wasm32"))]
    pub(super) fn clear(&mut self) {
        self.0.buckets.fill((0, NONE));
        self.0.len = 0;
    }

    /// Assigns the next id to a value with this hash.
    pub(super) fn add(&mut self, hash: u64) -> u32 {
        let id = self.len();
        self.0.add(hash as u32, id);
        id
    }
}

/// A map from pairs of ids to ids.
#[derive(Default)]
pub(super) struct PairMap(IdTable<(u32, u32)>);

impl PairMap {
    /// Returns the id stored for `(a, b)`.
    #[inline(always)]
    pub(super) fn get(&self, a: u32, b: u32) -> Option<u32> {
        self.0.probe((a, b), |_| true).1
    }

    /// Stores an id for `(a, b)`, replacing any previous one.
    pub(super) fn insert(&mut self, a: u32, b: u32, id: u32) {
        match self.0.probe((a, b), |_| true) {
            (at, Some(_)) => self.0.buckets[at].1 = id,
            (_, None) => self.0.add((a, b), id),
        }
    }
}

/// Stores each distinct value once, under a sequential id.
pub(super) struct Interner<T> {
    index: Index,
    /// A second index, keyed by address. An `Rc` that came from this interner is found without
    /// hashing its value.
    by_address: Index,
    all: Vec<Rc<T>>,
}

impl<T: Eq + Hash> Interner<T> {
    pub(super) fn new() -> Self {
        Interner { index: Index::default(), by_address: Index::default(), all: Vec::new() }
    }

    /// Returns the id of `item`, and assigns one if the value is new. `previous` is the id that
    /// this part had in the previous state. Usually the part is unchanged, so a pointer comparison
    /// with that entry is enough.
    pub(super) fn intern(&mut self, item: &Rc<T>, previous: Option<u32>) -> u32 {
        let all = &self.all;
        let is_match = |id: u32| Rc::ptr_eq(&all[id as usize], item);
        if let Some(previous) = previous.filter(|previous| is_match(*previous)) {
            return previous;
        }
        let address = address_hash(item);
        // The interner keeps a clone of each `Rc` that it stores. So an `Rc` with a single owner
        // cannot be stored here, and the lookup by address can be skipped.
        let known = Some(item).filter(|item| Rc::strong_count(item) > 1);
        if let Some(id) = known.and_then(|_| self.by_address.find(address, is_match)) {
            return id;
        }
        let hash = hash(item);
        let known = self.index.find(hash, |id| all[id as usize] == *item);
        known.unwrap_or_else(|| {
            self.all.push(Rc::clone(item));
            self.by_address.add(address);
            self.index.add(hash)
        })
    }

    /// Returns the value with this id.
    pub(super) fn get(&self, id: u32) -> Rc<T> {
        Rc::clone(&self.all[id as usize])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_values_share_an_id_despite_hash_collisions() {
        let mut index = Index::default();
        let values = ["a", "b", "c"];
        for hash in [7, 7, 9] {
            index.add(hash);
        }
        let find = |hash, thing| index.find(hash, |number| values[number as usize] == thing);
        assert_eq!([find(7, "a"), find(7, "b"), find(9, "c")], [Some(0), Some(1), Some(2)]);
        assert_eq!([find(7, "c"), find(9, "a"), find(8, "a")], [None; 3]);

        let mut table = Interner::new();
        let (one, same, other) = (Rc::new("one"), Rc::new("one"), Rc::new("other"));
        assert_eq!([&one, &same, &other].map(|item| table.intern(item, None)), [0, 0, 1]);
        assert_eq!([&one, &same, &other].map(|item| table.intern(item, Some(0))), [0, 0, 1]);
        assert_eq!((table.index.len(), *table.get(1)), (2, "other"));
    }

    #[test]
    fn nothing_is_lost_when_tables_grow() {
        let (mut index, mut pairs) = (Index::default(), PairMap::default());
        // Many hashes collide, and their probe sequences wrap around the end of the table.
        let crowded = |number: u32| u64::MAX - u64::from(number % 3);
        for number in 0..1_000 {
            assert_eq!(index.add(crowded(number)), number);
            pairs.insert(NONE - number % 7, number / 7, 0);
            pairs.insert(NONE - number % 7, number / 7, number);
        }
        for number in 0..1_100 {
            let known = Some(number).filter(|number| *number < 1_000);
            assert_eq!(index.find(crowded(number), |other| other == number), known);
            assert_eq!(pairs.get(NONE - number % 7, number / 7), known);
        }
    }

    #[test]
    fn hashes_differ_in_all_their_bits() {
        let hashes: Vec<u64> = (0..4_096_u32).map(|number| hash(&[number, 3, 1])).collect();
        for bit in 0..64 {
            let set = hashes.iter().filter(|hash| *hash >> bit & 1 == 1).count();
            assert!((1_700..2_400).contains(&set), "bit {bit} is set in {set} of 4096");
        }
    }
}
