//! The query engine's cache of sub-query results (the setting `cache`): when its rows expire, how
//! many entries it holds, and which entry is evicted.
//!
//! A cache key consists of the source, the version of the source's data, and the SQL of the
//! sub-query.

use super::message::SubId;
use super::query_engine::{CacheEntry, Engine, Reply};
use super::split::Request;
use crate::Federation;
use lesson::Switch;
use sim::{Context, LocalTime, Span};
use std::rc::Rc;

/// Maximum number of cached sub-queries.
pub(crate) const CACHE_CAPACITY: usize = 64;

impl Federation {
    /// Records a reply from `source`: updates the highest data version seen from that source, and
    /// adds the reply's latency to the source's samples.
    pub(crate) fn record_reply(&self, node: &mut Engine, source: u8, reply: &Reply, latency: Span) {
        let known = node.versions.entry(source).or_insert(0);
        *known = (*known).max(reply.version);
        self.record_latency(node, source, latency);
    }

    pub(crate) fn cache_rows(&self, node: &mut Engine, id: SubId, reply: &Reply, now: LocalTime) {
        // With `centralised` on, queries read the central copy of the tables and never the cache.
        let Some(ttl) = self.cache.filter(|_| self.centralised == Switch::Off) else { return };
        let Some(running) = node.running.get(&id.query) else { return };
        let query = &running.sub_queries[id.sub_query as usize].query;
        let key = (query.source, reply.version, query.text.clone());
        let reply = Reply { is_cached: true, ..reply.clone() };
        node.cache.insert(key, CacheEntry { reply, inserted_at: now });
        if node.cache.len() > CACHE_CAPACITY {
            evict(node, ttl, now);
        }
    }

    /// Returns usable rows for a sub-query from the cache or the central copy, if there are any.
    /// Query number 0 refreshes the central copy, so it reads from neither.
    pub(crate) fn cached_rows(
        &self,
        node: &Engine,
        number: u32,
        query: &Rc<Request>,
        io: &Context<'_, Self>,
    ) -> Option<Reply> {
        if self.centralised == Switch::On && number > 0 {
            return self.read_copies(node, query);
        }
        let ttl = self.cache.filter(|_| number > 0)?;
        // Look up only the highest version seen so far, so that rows of older versions never match.
        let version = node.versions.get(&query.source).copied().unwrap_or(0);
        let key = (query.source, version, query.text.clone());
        let entry = node.cache.get(&key)?;
        let bound = node.running.get(&number).map(|running| running.bound).unwrap_or_default();
        let fresh =
            self.freshness.is_none_or(|max_age| self.age_of(&entry.reply, io.now()) <= max_age);
        let is_within_ttl = io.monotonic_now().since(entry.inserted_at) <= ttl;
        (is_within_ttl && fresh && bound.at.is_none()).then(|| entry.reply.clone())
    }
}

/// Evicts an entry that no query can use any more, because it has expired or its source has a newer
/// version. If there is none, evicts the oldest entry.
fn evict(node: &mut Engine, ttl: Span, now: LocalTime) {
    let useless = node.cache.iter().find(|((source, version, _), entry)| {
        now.since(entry.inserted_at) > ttl || node.versions.get(source) != Some(version)
    });
    let oldest = || node.cache.iter().min_by_key(|(_, entry)| entry.inserted_at);
    if let Some(key) = useless.or_else(oldest).map(|(key, _)| key.clone()) {
        node.cache.remove(&key);
    }
}
