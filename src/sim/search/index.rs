//! What has been met before: things under numbers, found by their hashes.
//!
//! ```text
//! Node 1 is #17 · Node 2 is #4 · history #230 · mail #51 · spent #9   =   [17, 4, 230, 51, 9]
//! ```
//!
//! Hundreds of thousands of states are made of a few thousand parts. Each part is kept once, and a
//! state is the numbers of its parts: some bytes to keep, to hash and to compare.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A fast hasher: one rotation, one product for every word. Nobody chooses what is hashed here in
/// order to do harm, and what has equal hashes is compared.
#[derive(Default)]
pub struct Quick(u64);

impl Quick {
    fn mix(&mut self, word: u64) {
        self.0 = (self.0.rotate_left(5) ^ word).wrapping_mul(0x517c_c1b7_2722_0a95);
    }
}

impl Hasher for Quick {
    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.mix(u64::from_le_bytes(*word));
        }
        if !rest.is_empty() {
            self.mix(rest.iter().rfold(0, |word, byte| word << 8 | u64::from(*byte)));
        }
    }

    fn write_u8(&mut self, value: u8) {
        self.mix(u64::from(value));
    }

    fn write_u16(&mut self, value: u16) {
        self.mix(u64::from(value));
    }

    fn write_u32(&mut self, value: u32) {
        self.mix(u64::from(value));
    }

    fn write_u64(&mut self, value: u64) {
        self.mix(value);
    }

    fn write_usize(&mut self, value: usize) {
        self.mix(value as u64);
    }

    fn finish(&self) -> u64 {
        // The high bits of a product are the good ones, and tables look at the low ones, too.
        let mixed = (self.0 ^ (self.0 >> 32)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        mixed ^ (mixed >> 29)
    }
}

/// The hash of `of`. Digests are made of it, so it never changes.
pub fn hash(of: &(impl Hash + ?Sized)) -> u64 {
    let mut hasher = Quick::default();
    of.hash(&mut hasher);
    hasher.finish()
}

/// The hash of a state in numbers.
pub(super) fn hash_of_numbers(numbers: &[u32]) -> u64 {
    let mut hasher = Quick::default();
    numbers.iter().for_each(|number| hasher.write_u32(*number));
    hasher.finish()
}

/// Whether two states of one space are the same. In WebAssembly `==` would go byte by byte.
pub(super) fn same(one: &[u32], other: &[u32]) -> bool {
    one.iter().zip(other).all(|(one, other)| one == other)
}

/// A hash of where `item` is.
fn place<T>(item: &Rc<T>) -> u64 {
    hash(&Rc::as_ptr(item).addr())
}

/// No number: a place that is free.
const NONE: u32 = u32::MAX;

/// What a number is filed under.
trait Key: Copy + Default + Eq {
    /// Where to look first; any bits of it are as good as the others.
    fn home(self) -> usize;
}

/// A part of a hash.
impl Key for u32 {
    fn home(self) -> usize {
        self as usize
    }
}

impl Key for (u32, u32) {
    fn home(self) -> usize {
        let mut hasher = Quick::default();
        hasher.mix(u64::from(self.0) << 32 | u64::from(self.1));
        hasher.finish() as usize
    }
}

/// Numbers, each at the first free place from the home of its key. Nothing is ever taken out, so a
/// look reads one line of the cache.
struct Filed<K> {
    /// A power of two of them, at least a third of which are free.
    places: Vec<(K, u32)>,
    len: u32,
}

impl<K: Key> Default for Filed<K> {
    fn default() -> Self {
        Filed { places: vec![(K::default(), NONE); 64], len: 0 }
    }
}

impl<K: Key> Filed<K> {
    /// The place of the number under `key` for which `is_it` is true, or else a free one; and the
    /// number there.
    #[inline(always)]
    fn look(&self, key: K, is_it: impl Fn(u32) -> bool) -> (usize, Option<u32>) {
        let mut at = key.home();
        loop {
            at &= self.places.len() - 1;
            match self.places[at] {
                (_, NONE) => return (at, None),
                (other, number) if other == key && is_it(number) => return (at, Some(number)),
                _ => at += 1,
            }
        }
    }

    /// Files one more number.
    fn add(&mut self, key: K, number: u32) {
        assert!(number < NONE, "there are no more numbers");
        if self.len as usize > self.places.len() / 3 * 2 {
            let larger = vec![(K::default(), NONE); 2 * self.places.len()];
            let all = std::mem::replace(&mut self.places, larger).into_iter();
            all.filter(|(_, number)| *number != NONE).for_each(|filed| self.put(filed));
        }
        self.put((key, number));
        self.len += 1;
    }

    #[inline(always)]
    fn put(&mut self, (key, number): (K, u32)) {
        let (free, _) = self.look(key, |_| false);
        self.places[free] = (key, number);
    }
}

/// Numbers, from 0, by hash. Knows nothing of what is numbered.
#[derive(Default)]
pub(super) struct Index(Filed<u32>);

impl Index {
    /// How many numbers there are.
    pub(super) fn len(&self) -> u32 {
        self.0.len
    }

    /// The number with this hash for which `same` is true.
    pub(super) fn find(&self, hash: u64, same: impl Fn(u32) -> bool) -> Option<u32> {
        self.0.look(hash as u32, same).1
    }

    /// Gives what has this hash the next number.
    pub(super) fn add(&mut self, hash: u64) -> u32 {
        let number = self.len();
        self.0.add(hash as u32, number);
        number
    }
}

/// Numbers by pairs of numbers.
#[derive(Default)]
pub(super) struct Pairs(Filed<(u32, u32)>);

impl Pairs {
    /// The number of this pair.
    #[inline(always)]
    pub(super) fn get(&self, a: u32, b: u32) -> Option<u32> {
        self.0.look((a, b), |_| true).1
    }

    /// Gives this pair a number.
    pub(super) fn insert(&mut self, a: u32, b: u32, number: u32) {
        match self.0.look((a, b), |_| true) {
            (at, Some(_)) => self.0.places[at].1 = number,
            (_, None) => self.0.add((a, b), number),
        }
    }
}

/// Things under numbers, each once.
pub(super) struct Table<T> {
    index: Index,
    /// The same numbers by where the things are: who keeps what it was given finds it sooner.
    places: Index,
    all: Vec<Rc<T>>,
}

impl<T: Eq + Hash> Table<T> {
    pub(super) fn new() -> Self {
        Table { index: Index::default(), places: Index::default(), all: Vec::new() }
    }

    /// The number of `item`, a new one if it has none yet. Most often it is still the very one
    /// that has the number `was`.
    pub(super) fn number(&mut self, item: &Rc<T>, was: Option<u32>) -> u32 {
        let all = &self.all;
        let is_it = |number: u32| Rc::ptr_eq(&all[number as usize], item);
        if let Some(was) = was.filter(|was| is_it(*was)) {
            return was;
        }
        let place = place(item);
        // What nobody else keeps has not been here before.
        let known = Some(item).filter(|item| Rc::strong_count(item) > 1);
        if let Some(number) = known.and_then(|_| self.places.find(place, is_it)) {
            return number;
        }
        let hash = hash(item);
        let known = self.index.find(hash, |number| all[number as usize] == *item);
        known.unwrap_or_else(|| {
            self.all.push(Rc::clone(item));
            self.places.add(place);
            self.index.add(hash)
        })
    }

    /// What has this number.
    pub(super) fn get(&self, number: u32) -> Rc<T> {
        Rc::clone(&self.all[number as usize])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_equal_has_one_number_whatever_its_hash() {
        let mut index = Index::default();
        let things = ["a", "b", "c"];
        for hash in [7, 7, 9] {
            index.add(hash);
        }
        let find = |hash, thing| index.find(hash, |number| things[number as usize] == thing);
        assert_eq!([find(7, "a"), find(7, "b"), find(9, "c")], [Some(0), Some(1), Some(2)]);
        assert_eq!([find(7, "c"), find(9, "a"), find(8, "a")], [None; 3]);

        let mut table = Table::new();
        let (one, same, other) = (Rc::new("one"), Rc::new("one"), Rc::new("other"));
        assert_eq!([&one, &same, &other].map(|item| table.number(item, None)), [0, 0, 1]);
        assert_eq!([&one, &same, &other].map(|item| table.number(item, Some(0))), [0, 0, 1]);
        assert_eq!((table.index.len(), *table.get(1)), (2, "other"));
    }

    #[test]
    fn nothing_is_lost_when_tables_grow() {
        let (mut index, mut pairs) = (Index::default(), Pairs::default());
        // Many have the same hash, and their places run past the end of the table.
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
