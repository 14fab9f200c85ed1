//! Tests the relational engine against SQLite, centralized evaluation and known answers.

mod builtin_queries;
mod calcite;
mod derived;
mod engine;
mod federated_plans;
mod freshness;
mod lineage;
mod logic;
mod mistakes;
mod partitioning;
mod pushdown_cost;
mod random;
mod random_faults;
mod random_queries;
mod reports;
mod scott;
mod sqlite;
mod sqllogictest;
