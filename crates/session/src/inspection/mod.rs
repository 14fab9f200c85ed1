//! Describes the current event: its scene, the selection, the nodes' state, the pseudocode and the
//! status of each guarantee.

pub mod blame;
pub(crate) mod causality;
pub(crate) mod cell_origin;
pub mod columns;
pub(crate) mod pseudocode;
pub(crate) mod scene;
pub(crate) mod selection;
pub mod verdict;
pub(crate) mod state;
