//! The pattern's title and the text of **About**: the idea, its trade-offs, what the model leaves
//! out, and its sources.

use lesson::About;
use lesson::kit::tables::{advantage, citation, disadvantage};

pub(crate) const ABOUT: About = About {
    name: "message-queue",
    title: "Message queues",
    scenario: "Orders and parcels",
    idea: "A log keeps work until a consumer can do it, and a flag records the progress. If \
           the flag moves early, a crash loses work. If it moves late, a crash repeats work.",
    omitted: "The broker has no replicas, and keeps its records forever. Several groups, batches, \
              transactions, and queues that acknowledge single messages are left out. Kafka's \
              consumers track their own position, commit periodically by default, and can commit \
              before they give up a partition. Its classic protocol rejects every older \
              generation, and ours only for partitions that have moved. Its consumer groups leave \
              dead letters to the application.",
    trade_offs: &[
        disadvantage(
            1,
            "A crash loses work if the offset is committed first, and repeats work otherwise.",
        ),
        advantage(2, "Partitions let consumers work in parallel, but only one for each partition."),
    ],
    sources: &[citation("Apache Kafka", "KafkaConsumer, API documentation", 2015)],
};
