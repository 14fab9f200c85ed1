//! Tests the relational engine against SQLite, centralized evaluation and known answers.
#![cfg(not(target_arch = "wasm32"))]

mod calcite;
mod dearer;
mod derived;
mod engine;
mod fresh;
mod generated;
mod layout;
mod lineage;
mod logic;
mod logictest;
mod mistakes;
mod random;
mod scott;
mod shipped;
mod splits;
mod sqlite;
mod storms;
#[path = "../support/mod.rs"]
mod support;
mod tpch;
