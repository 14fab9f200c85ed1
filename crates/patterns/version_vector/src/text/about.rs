//! The pattern's title and the text of **About**: the idea, its trade-offs, what the model leaves
//! out, and the sources.

use lesson::kit::tables::{advantage, citation, disadvantage};
use lesson::{About, TradeOff};

const TITLE: &str = "Version vectors";
const SCENARIO: &str = "Warehouse stock";
const IDEA: &str = "\
Two warehouses change the stock of the same item, and neither knows about the other's change. See \
how they detect the conflict when their records meet, and how to resolve it without losing a \
delivery.";
const OMITTED: &str = "\
There is one item, and the set of warehouses is fixed. People at a warehouse have always read all \
that its record holds; only clerks may write without that. A record is on disk as soon as it \
changes, and no disk is lost. Movements are kept forever and never folded into the opening stock. \
A clerk whose write is lost does not send it again.";

/// Each trade-off has a claim number, by which experiments and sweeps refer to it.
const TRADE_OFFS: &[TradeOff] = &[
    advantage(1, "Conflicts are detected, whatever the clocks say"),
    advantage(2, "A write on top of an earlier one is no conflict"),
    advantage(3, "Merging movements loses none of them"),
    advantage(6, "Every warehouse can write while it is cut off"),
    advantage(7, "With dots, two clerks can write through one warehouse"),
    disadvantage(4, "A rule that prefers one version drops the others"),
    disadvantage(5, "With clocks instead, confirmed writes are lost"),
    disadvantage(8, "Writes without the vector that was read pile up as siblings"),
    disadvantage(9, "Vectors grow with the warehouses, and pruned ones report false conflicts"),
    disadvantage(10, "Records are sent again and again"),
    disadvantage(11, "Vectors cannot stop two warehouses from selling the last item"),
];

pub(crate) const ABOUT: About = About {
    name: "version-vector",
    title: TITLE,
    scenario: SCENARIO,
    idea: IDEA,
    omitted: OMITTED,
    trade_offs: TRADE_OFFS,
    sources: &[
        citation(
            "Parker and others",
            "Detection of mutual inconsistency in distributed systems",
            1983,
        ),
        citation(
            "Demers and others",
            "Epidemic algorithms for replicated database maintenance",
            1987,
        ),
        citation("DeCandia and others", "Dynamo: Amazon's highly available key-value store", 2007),
        citation(
            "Preguiça, Baquero, Almeida, Fonte, Gonçalves",
            "Dotted version vectors: logical clocks for optimistic replication",
            2010,
        ),
        citation(
            "Shapiro, Preguiça, Baquero, Zawirski",
            "Conflict-free replicated data types",
            2011,
        ),
        citation(
            "Almeida, Baquero, Gonçalves, Preguiça, Fonte",
            "Scalable and accurate causality tracking for eventually consistent stores",
            2014,
        ),
    ],
};
