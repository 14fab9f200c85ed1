//! Holds the pattern's title and the text of **About**. That text explains the idea and its
//! trade-offs, says what the model leaves out, and cites the sources.

use lesson::About;
use lesson::kit::tables::{advantage, citation, disadvantage};

pub(crate) const ABOUT: About = About {
    name: "sharding",
    title: "Sharding and consistent hashing",
    scenario: "Shopping carts",
    idea: "A map gives every key one owner. A good map changes little when a node joins, and a \
           careful handoff keeps each key to one owner while it moves.",
    omitted: "Each cart has one copy, so there is no replication or failover, and the coordinator \
              is a single node. A cart is unavailable during its whole handoff, while many real \
              systems copy in the background. Key ranges, fixed slots, secondary indexes and \
              transactions across shards are left out. The remedies for a hot key are drawn but \
              not simulated. The story's hashes and ring points are chosen so that a fourth node \
              moves exactly the share that theory predicts. With Hashes set to random, the share \
              varies.",
    trade_offs: &[
        advantage(
            1,
            "On a ring, a node that joins or leaves moves only its own share of the keys.",
        ),
        advantage(2, "Virtual nodes even out the shares, and spread a move over many nodes."),
        advantage(3, "A handoff that is safe to repeat survives crashes and lost messages."),
        disadvantage(4, "Sharding adds no copies, so a node that is down takes its keys with it."),
        disadvantage(5, "One hot key overloads its node, however many nodes there are."),
    ],
    sources: &[
        citation("Karger and others", "Consistent hashing and random trees", 1997),
        citation("DeCandia and others", "Dynamo: Amazon's highly available key-value store", 2007),
    ],
};
