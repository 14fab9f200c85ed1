//! Fingerprints: hashes of node state that stay the same across versions of the lab.
//! `crates/lesson/src/run/digest.rs` combines them into the digest that shows whether a shared link
//! still reproduces its run.
//!
//! A derived `Hash` covers every field, so it changes whenever a type grows. That suits the model
//! checker, which must tell all states apart, but would invalidate stored links. A fingerprint
//! covers only the fields and variants that [`fingerprints!`] lists, in the order of that list.
//!
//! Those lists are frozen, because changing a list would change existing digests. When a type gets
//! a new field, do not add the field to the type's list. A new enum variant must be listed, and
//! goes at the end of the list.

use super::fault::{Fault, MessageFault};
use super::protocol::OpId;
use super::search::FastHasher;
use super::sorted::{SortedMap, SortedSet};
use super::time::{LocalTime, NodeId, Span, Time};
use super::vector::{Dot, LexicographicClock, VectorClock};
use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// A value with a hash that is the same in every version and on every platform.
pub trait Fingerprint {
    /// Feeds the value to `hasher`.
    fn feed(&self, hasher: &mut FastHasher);

    /// Feeds the items of a slice to `hasher`. Primitive types override this with
    /// `Hash::hash_slice`, which feeds a slice of integers as one run of bytes.
    fn feed_slice(items: &[Self], hasher: &mut FastHasher)
    where
        Self: Sized,
    {
        items.iter().for_each(|item| item.feed(hasher));
    }
}

/// Returns the fingerprint of `value`.
pub fn fingerprint(value: &impl Fingerprint) -> u64 {
    let mut hasher = FastHasher::default();
    value.feed(&mut hasher);
    hasher.finish()
}

/// Implements [`Fingerprint`] from lists of fields and variants. A struct's fields are listed by
/// name, or by position in a tuple struct. This input covers two structs and an enum:
///
/// ```text
/// struct Lock { holder, since }
/// struct Token { 0 }
/// enum State { Free, Held(lock), Lost { by } }
/// ```
///
/// A variant is identified by its position in the list, not in the enum's declaration. A type may
/// have more fields than are listed, but every variant must be listed.
#[macro_export]
macro_rules! fingerprints {
    ($($kind:ident $name:ident $(<$($param:ident $(: $bound:ident)?),+>)? { $($body:tt)* })*) => {$(
        impl$(<$($param: $crate::fingerprint::Fingerprint $(+ $bound)?),+>)?
            $crate::fingerprint::Fingerprint for $name$(<$($param),+>)?
        {
            fn feed(&self, hasher: &mut $crate::search::FastHasher) {
                $crate::fingerprint::fingerprints!(@$kind self hasher $($body)*);
            }
        }
    )*};
    (@struct $value:ident $hasher:ident $($field:tt),+ $(,)?) => {
        $($crate::fingerprint::Fingerprint::feed(&$value.$field, $hasher);)+
    };
    (@enum $value:ident $hasher:ident
        $($variant:ident $(($($item:ident),*))? $({ $($field:ident),* })?),+ $(,)?
    ) => {
        enum Tag { $($variant),+ }
        let tag = match $value { $(Self::$variant { .. } => Tag::$variant),+ };
        std::hash::Hasher::write_usize($hasher, tag as usize);
        match $value {$(
            Self::$variant $(($($item,)* ..))? $({ $($field,)* .. })? => {
                $($($crate::fingerprint::Fingerprint::feed($item, $hasher);)*)?
                $($($crate::fingerprint::Fingerprint::feed($field, $hasher);)*)?
            }
        )+}
    };
}
pub use fingerprints;

fingerprints! {
    struct NodeId { 0 }
    struct Time { 0 }
    struct LocalTime { 0 }
    struct Span { 0 }
    struct OpId { node, number }
    struct Dot<K> { participant, sequence_number }
    struct LexicographicClock<K: Ord> { 0 }
    struct VectorClock<K: Ord> { 0 }
    enum Fault {
        Crash(node),
        CrashAfter(node, messages),
        Restart(node),
        Pause(node),
        Resume(node),
        Cut(links),
        Heal,
        Clock(node, offset, rate),
        Disk(node, latency),
    }
    enum MessageFault { Drop, Duplicate, Hold, Deliver, Delay(span) }
}

// `usize` is omitted on purpose. It has 4 bytes on wasm32 and 8 natively, so a slice of them would
// hash differently.
macro_rules! primitives {
    ($($type:ty),*) => {$(
        impl Fingerprint for $type {
            fn feed(&self, hasher: &mut FastHasher) {
                self.hash(hasher);
            }

            fn feed_slice(items: &[$type], hasher: &mut FastHasher) {
                Hash::hash_slice(items, hasher);
            }
        }
    )*};
}
primitives!(bool, u8, u16, u32, u64, u128, i32, i64, i128, String);

macro_rules! tuples {
    ($(($($param:ident $index:tt),*))*) => {$(
        impl<$($param: Fingerprint),*> Fingerprint for ($($param,)*) {
            fn feed(&self, hasher: &mut FastHasher) {
                $(self.$index.feed(hasher);)*
            }
        }
    )*};
}
tuples!((A 0, B 1) (A 0, B 1, C 2) (A 0, B 1, C 2, D 3));

macro_rules! pointers {
    ($($type:ty),*) => {$(
        impl<T: Fingerprint + ?Sized> Fingerprint for $type {
            fn feed(&self, hasher: &mut FastHasher) {
                T::feed(self, hasher);
            }
        }
    )*};
}
pointers!(&T, Box<T>, Rc<T>);

impl Fingerprint for str {
    fn feed(&self, hasher: &mut FastHasher) {
        self.hash(hasher);
    }
}

impl<T: Fingerprint> Fingerprint for Option<T> {
    fn feed(&self, hasher: &mut FastHasher) {
        self.is_some().feed(hasher);
        if let Some(value) = self {
            value.feed(hasher);
        }
    }
}

impl<T: Fingerprint> Fingerprint for [T] {
    fn feed(&self, hasher: &mut FastHasher) {
        hasher.write_usize(self.len());
        T::feed_slice(self, hasher);
    }
}

impl<T: Fingerprint, const N: usize> Fingerprint for [T; N] {
    fn feed(&self, hasher: &mut FastHasher) {
        self.as_slice().feed(hasher);
    }
}

impl<T: Fingerprint> Fingerprint for Vec<T> {
    fn feed(&self, hasher: &mut FastHasher) {
        self.as_slice().feed(hasher);
    }
}

impl<T: Fingerprint> Fingerprint for VecDeque<T> {
    fn feed(&self, hasher: &mut FastHasher) {
        // Feed the items one by one. The queue's two internal slices depend on its history, so
        // equal queues can split differently.
        hasher.write_usize(self.len());
        self.iter().for_each(|item| item.feed(hasher));
    }
}

impl<T: Fingerprint> Fingerprint for SortedSet<T> {
    fn feed(&self, hasher: &mut FastHasher) {
        self.iter().as_slice().feed(hasher);
    }
}

impl<K: Fingerprint, V: Fingerprint> Fingerprint for SortedMap<K, V> {
    fn feed(&self, hasher: &mut FastHasher) {
        hasher.write_usize(self.len());
        self.iter().for_each(|entry| entry.feed(hasher));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::search::hash;

    #[derive(Hash)]
    enum Before {
        Free,
        Held(NodeId),
        Lost { by: NodeId },
    }

    /// `Before` with a new first variant and a new field in each variant that has fields.
    #[derive(Hash)]
    enum After {
        New,
        Free,
        Held(NodeId, u32),
        Lost { at: u32, by: NodeId },
    }

    #[derive(Hash)]
    struct Grown {
        added: u32,
        state: After,
        count: u32,
    }

    fingerprints! {
        enum After { Free, Held(holder), Lost { by }, New }
        struct Grown { state, count }
    }

    #[test]
    fn new_fields_and_variants_leave_the_fingerprint_unchanged() {
        let node = NodeId(3);
        for (before, state) in [
            (Before::Free, After::Free),
            (Before::Held(node), After::Held(node, 9)),
            (Before::Lost { by: node }, After::Lost { at: 9, by: node }),
        ] {
            let (old, grown) = (hash(&(before, 7_u32)), Grown { added: 1, state, count: 7 });
            assert_eq!(fingerprint(&grown), old);
            assert_ne!(hash(&grown), old);
        }
        assert_ne!(fingerprint(&After::New), fingerprint(&After::Free));
    }

    /// Digests in released links were computed with `Hash`, so fingerprints must match it.
    #[test]
    fn containers_have_the_same_fingerprint_as_their_hash() {
        fn assert_same(value: impl Fingerprint + Hash) {
            assert_eq!(fingerprint(&value), hash(&value));
        }
        assert_same((vec![1_u8, 2, 3], [-1_i32, 2, 3], vec![NodeId(1), NodeId(2)]));
        assert_same((Some(-5_i128), None::<bool>, "φ".to_string(), Rc::<str>::from("text")));
        assert_same(VecDeque::from([1_u32, 2, 3]));
        assert_same([1_u32, 2, 3].into_iter().collect::<SortedSet<_>>());
        assert_same([(1_u8, 2_u8), (3, 4)].into_iter().collect::<SortedMap<_, _>>());
    }
}
