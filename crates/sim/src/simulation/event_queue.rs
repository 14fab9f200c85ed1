//! The event queue: a min-heap ordered by time, then priority, then insertion order.
//!
//! The heap holds only keys of the form (time, priority, index). The index points into the vector
//! `items`, which holds the events in insertion order. For example, the key `(3 ms, Protocol, 4)`
//! says that `items[4]` is due at 3 ms.
//!
//! Deletion is lazy: canceling an item empties its entry in `items`. The item's key stays in the
//! heap, and is skipped when it reaches the top.

use super::SameTimePriority;
use crate::sorted::sort_by_key;
use crate::time::Time;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Due time, priority and insertion index.
pub(super) type Key = (Time, SameTimePriority, u64);

/// Initial capacity. It lets a short run finish without reallocating, which matters because **Many
/// runs** executes thousands of them.
pub(super) const INITIAL_CAPACITY: usize = 32;

#[derive(Clone)]
pub(super) struct EventQueue<T> {
    heap: BinaryHeap<Reverse<Key>>,
    items: Vec<Option<T>>,
}

impl<T> EventQueue<T> {
    pub(super) fn new() -> Self {
        EventQueue {
            heap: BinaryHeap::with_capacity(INITIAL_CAPACITY),
            items: Vec::with_capacity(INITIAL_CAPACITY),
        }
    }

    /// Removes all items.
    pub(super) fn clear(&mut self) {
        self.heap.clear();
        self.items.clear();
    }

    /// Schedules `item` and returns the key that cancels it.
    pub(super) fn schedule(&mut self, time: Time, priority: SameTimePriority, item: T) -> Key {
        let key = (time, priority, self.items.len() as u64);
        self.items.push(Some(item));
        self.heap.push(Reverse(key));
        key
    }

    /// Returns an item, if it is still scheduled.
    pub(super) fn get(&self, key: &Key) -> Option<&T> {
        self.items[key.2 as usize].as_ref()
    }

    /// Cancels an item, if it is still scheduled.
    pub(super) fn remove(&mut self, key: &Key) {
        self.items[key.2 as usize] = None;
    }

    /// Removes and returns the items that satisfy `wanted`, in insertion order.
    pub(super) fn take(&mut self, wanted: impl Fn(&T) -> bool) -> Vec<T> {
        let scheduled = self.heap.iter().map(|Reverse(key)| key.2 as usize);
        let wanted = |at: &usize| self.items[*at].as_ref().is_some_and(&wanted);
        let mut indices: Vec<usize> = scheduled.filter(wanted).collect();
        sort_by_key(&mut indices, |at| *at);
        indices.into_iter().filter_map(|at| self.items[at].take()).collect()
    }

    /// Returns the earliest item and its key, without removing it.
    pub(super) fn first(&mut self) -> Option<(Key, &T)> {
        while let Some(Reverse(key)) = self.heap.peek().copied() {
            if self.items[key.2 as usize].is_some() {
                return self.items[key.2 as usize].as_ref().map(|item| (key, item));
            }
            self.heap.pop();
        }
        None
    }

    /// Removes and returns the earliest item.
    pub(super) fn pop(&mut self) -> Option<(Key, T)> {
        while let Some(Reverse(key)) = self.heap.pop() {
            if let Some(item) = self.items[key.2 as usize].take() {
                return Some((key, item));
            }
        }
        None
    }

    /// Returns the time at which the latest item is due.
    pub(super) fn last_due(&self) -> Option<Time> {
        let keys = self.heap.iter().map(|Reverse(key)| key);
        keys.filter(|key| self.items[key.2 as usize].is_some()).map(|key| key.0).max()
    }

    /// Iterates over the scheduled items in no particular order.
    pub(super) fn items(&self) -> impl Iterator<Item = &T> {
        self.heap.iter().filter_map(|Reverse(key)| self.items[key.2 as usize].as_ref())
    }
}
