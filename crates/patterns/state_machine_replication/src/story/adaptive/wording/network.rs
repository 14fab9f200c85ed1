//! The story's wording for partitions, and for a leader that reaches too few nodes.

use crate::Replication;
use crate::engine::machine::Action;
use crate::engine::rules::majority;
use crate::text::{Cluster, node};
use sim::NodeId;

/// The cluster just after a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Partition {
    /// This leader reaches this many voters, including itself.
    Led(NodeId, usize, Cluster),
    /// No running node leads.
    Leaderless,
    /// This sensor reaches no node, and no connection between nodes is cut.
    Sensor(String),
    /// Without replication: a sensor, the number of listeners that it reaches, and their total.
    Unreplicated(String, usize, usize),
}

pub(crate) fn partition(effect: &Partition) -> String {
    let effect = match effect {
        Partition::Led(who, _, cluster) if cluster.size == 1 => {
            format!("{} needs no other node to commit, but a client must reach it.", node(*who))
        }
        Partition::Led(who, reached, cluster) => {
            let enough = if *reached < majority(cluster.size) { "not" } else { "still" };
            let (who, reached) = (node(*who), cluster.of(*reached));
            format!(
                "{who}, the leader, reaches {reached}, counting itself. That is {enough} a \
                     majority."
            )
        }
        Partition::Leaderless => {
            "No running node leads now, and a candidate can win only if it reaches a majority."
                .to_string()
        }
        Partition::Sensor(sensor) => {
            format!("{sensor} reaches no node now, but no connection between nodes is cut.")
        }
        Partition::Unreplicated(sensor, reached, 1) => {
            let reaches = if *reached == 0 { "cannot reach" } else { "still reaches" };
            format!("{sensor} {reaches} the one node that listens to it.")
        }
        Partition::Unreplicated(sensor, reached, listeners) => {
            format!("{sensor} reaches {reached} of the {listeners} nodes that listen to it.")
        }
    };
    format!("Messages are lost on every connection that is cut. {effect}")
}

pub(crate) fn heals(replication: Replication) -> String {
    let then = match replication {
        Replication::Raft => "A client that is still waiting keeps sending its request.",
        Replication::None => "Without replication, a node never gets the requests that it missed.",
    };
    format!("No connection is cut any longer. {then}")
}

pub(crate) fn stuck(
    who: NodeId,
    (action, index): (Action, u32),
    reached: usize,
    cluster: Cluster,
) -> String {
    format!(
        "{} has “{action}” as entry {index}, but reaches only {}, counting itself. The entry \
         cannot be committed until {} have it.",
        node(who),
        cluster.of(reached),
        majority(cluster.size)
    )
}
