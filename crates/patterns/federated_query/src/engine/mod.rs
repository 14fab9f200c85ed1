//! The protocol of federated queries. There are three roles:
//!
//! - The portfolio *manager* sends `Ask` to the query engine. She can also send `Sell` to a price
//!   feed's primary, which replies with `Sold`.
//! - The *query engine* splits the query into sub-queries, and sends each as a `Query` to one node
//!   of a source. It combines the replies, and returns an `Answer`.
//! - A *source* holds the clients' positions (portfolio databases), prices (feeds) or risk profiles
//!   (Analytics). Its nodes reply with `Rows`, or with `TooOld` if their data is too stale. Its
//!   primary updates its replicas with `Replicate`.
//!
//! A result must equal that of a single database with the data that the sources read. It counts no
//! source twice, and names every source that is missing or older than the freshness bound.
//!
//! Read `message.rs`, `manager.rs`, `query_engine.rs`, `source.rs` and `answer.rs` first.
//! `failover.rs`, `hedging.rs`, `cache.rs` and `central_copy.rs` extend the query engine.
//! `protocol.rs` connects the roles to the simulator, and `algorithm.rs` has the rules that can be
//! switched off.
//!
//! The database code is independent of simulated time. `relation/mod.rs` introduces its tables and
//! expressions, and `plan/mod.rs` its planner. `split.rs` turns a plan into sub-queries that can be
//! sent as messages.

pub mod algorithm;
pub(crate) mod answer;
pub(crate) mod cache;
pub(crate) mod cast;
pub(crate) mod central_copy;
pub(crate) mod commands;
pub(crate) mod corrections;
pub mod data;
pub(crate) mod evaluation_cache;
pub(crate) mod failover;
pub(crate) mod fingerprint;
pub(crate) mod formats;
pub(crate) mod hedging;
pub(crate) mod manager;
pub(crate) mod message;
pub mod plan;
pub(crate) mod planner_options;
pub(crate) mod prices;
pub(crate) mod protocol;
pub mod queries;
pub(crate) mod query_engine;
pub mod relation;
pub(crate) mod relevance;
pub(crate) mod source;
pub(crate) mod split;
pub mod sql;
pub(crate) mod stale_catalog;
