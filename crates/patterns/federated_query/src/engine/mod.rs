//! The protocol of federated queries.

pub mod algorithm;
pub(crate) mod answer;
pub(crate) mod cache;
pub(crate) mod cast;
pub(crate) mod central_copy;
pub(crate) mod commands;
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
pub mod protocol;
pub mod queries;
pub(crate) mod query_engine;
pub mod relation;
pub(crate) mod relevance;
pub(crate) mod source;
pub(crate) mod split;
pub mod sql;
pub(crate) mod stale_catalog;
