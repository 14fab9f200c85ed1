//! The metric of a run.

use crate::SequenceNumber;
use crate::engine::protocol::SERVER;
use lesson::{Metric, Run};

pub fn metrics(run: &Run<'_, SequenceNumber>) -> Vec<Metric> {
    let behind = run.world.nodes().filter(|(_, it)| it.number < run.world.node(SERVER).number);
    vec![Metric::new("behind", "Screens that are behind", Some(behind.count() as f64))]
}
