//! The nodes of a federated query run: a portfolio manager, the query engine, and each data
//! source's primary and replicas. Assigns their ids and their codes in links, such as `FB1`. The
//! nodes' display names are in `text/mod.rs`, and the sources' names are in `data.rs`.

use super::algorithm::{Line, switched_off};
use super::manager::Manager;
use super::query_engine::Engine;
use super::relation::Tables;
use super::source::Source;
use crate::{Federation, text};
use lesson::kit::names::letter;
use sim::NodeId;

/// The portfolio manager.
pub(crate) const MANAGER: NodeId = NodeId(0);
/// The federated engine.
pub(crate) const ENGINE: NodeId = NodeId(1);

/// A node's role and state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Node {
    /// The client that sends queries.
    Manager(Manager),
    /// The query engine.
    Engine(Engine),
    /// A primary or a replica of a data source.
    Source(Source),
}

impl Node {
    /// Returns the engine's state, if this node is the engine.
    pub(crate) fn engine(&self) -> Option<&Engine> {
        match self {
            Node::Engine(engine) => Some(engine),
            _ => None,
        }
    }

    /// Returns the source's state, if this node is a source.
    pub(crate) fn source(&self) -> Option<&Source> {
        match self {
            Node::Source(source) => Some(source),
            _ => None,
        }
    }
}

impl Federation {
    /// Returns whether this line of the algorithm is switched on.
    pub(crate) fn is_enabled(&self, line: Line) -> bool {
        !switched_off(self).intersects(line.into())
    }

    /// Returns the source that a node belongs to. The node must be a primary or a replica.
    pub(crate) fn source_of(&self, id: NodeId) -> u8 {
        (id.0.saturating_sub(2) / self.replicas) as u8
    }

    /// Returns a node's replica index within its source; 0 is the primary.
    pub(crate) fn replica_of(&self, id: NodeId) -> u16 {
        id.0.saturating_sub(2) % self.replicas
    }

    /// Returns the node with this replica index; 0 is the primary.
    pub(crate) fn replica(&self, source: u8, replica: u16) -> NodeId {
        NodeId(2 + u16::from(source) * self.replicas + replica)
    }

    /// Returns whether a source has this table.
    pub(crate) fn has_table(&self, source: u8, table: &str) -> bool {
        self.data.sources.get(source as usize).is_some_and(|it| it.table(table).is_some())
    }

    /// Returns whether a source is a market feed.
    pub(crate) fn is_feed(&self, source: u8) -> bool {
        self.has_table(source, "quotes")
    }

    /// Returns all sources, in order.
    pub(crate) fn all_sources(&self) -> impl Iterator<Item = u8> + use<> {
        0..self.sources as u8
    }

    /// Returns the market feeds, in order.
    pub(crate) fn feeds(&self) -> Vec<u8> {
        self.all_sources().filter(|source| self.is_feed(*source)).collect()
    }

    /// Returns the source that a node belongs to, if that source is a feed.
    pub(crate) fn feed_of(&self, id: NodeId) -> Option<u8> {
        Some(self.source_of(id)).filter(|source| self.is_feed(*source))
    }

    /// Returns the portfolio databases, in order.
    pub(crate) fn portfolios(&self) -> Vec<u8> {
        self.all_sources().filter(|source| self.has_table(*source, "positions")).collect()
    }

    /// Returns a source's code in links. A single portfolio is `P`, and several are `PA`, `PB` and
    /// so on. Feeds are `FA` and `FB`. Analytics is `R`, for risk.
    pub(crate) fn code(&self, source: u8) -> String {
        let index_in = |all: &[u8]| all.iter().position(|it| *it == source).map(|at| at as u16);
        let portfolios = self.portfolios();
        match (index_in(&portfolios), index_in(&self.feeds())) {
            (Some(_), _) if portfolios.len() == 1 => "P".to_string(),
            (Some(at), _) => format!("P{}", letter(at)),
            (None, Some(at)) => format!("F{}", letter(at)),
            (None, None) => "R".to_string(),
        }
    }

    /// Returns the name of a source.
    pub(crate) fn source_name(&self, source: u8) -> String {
        let known = self.data.catalog.sources.get(source as usize);
        known.map_or_else(|| text::NO_NAME.to_string(), |it| it.name.to_string())
    }

    /// Returns the name of a source for narrow spaces: "Portfolio 2" for "Portfolio DB 2".
    pub(crate) fn short_source_name(&self, source: u8) -> String {
        let portfolios = self.portfolios();
        match portfolios.iter().position(|it| *it == source) {
            Some(_) if portfolios.len() == 1 => text::PORTFOLIO.to_string(),
            Some(index) => format!("{} {}", text::PORTFOLIO, index + 1),
            None => self.source_name(source),
        }
    }

    /// Returns the names of these sources.
    pub(crate) fn names(&self, sources: &[u8]) -> Vec<String> {
        sources.iter().map(|source| self.source_name(*source)).collect()
    }

    /// Returns the name of a primary or a replica.
    pub(crate) fn node_name(&self, id: NodeId) -> String {
        text::replica(&self.source_name(self.source_of(id)), self.replica_of(id), self.replicas)
    }

    /// Returns the name of a primary or a replica, worded for use in a sentence.
    pub(crate) fn node_in_sentence(&self, id: NodeId) -> String {
        text::replica_in_sentence(
            &self.source_name(self.source_of(id)),
            self.replica_of(id),
            self.replicas,
        )
    }
}
