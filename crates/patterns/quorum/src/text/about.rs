//! Holds the pattern's title and the text of **About**. That text explains the idea and its
//! trade-offs, says what the model leaves out, and cites the sources.

use lesson::kit::tables::{advantage, citation, disadvantage};
use lesson::{About, TradeOff};

const TITLE: &str = "Quorum reads and writes";
const SCENARIO: &str = "Patient records";
const IDEA: &str = "\
A doctor records an allergy while one of five clinics is offline, and a colleague elsewhere opens \
the file a moment later. Choose how many clinics must answer, and find out when a read can be out \
of date.";
const OMITTED: &str = "\
There is one record, and the set of clinics is fixed. A copy is on disk when its message arrives: \
the forced write is part of the message's delay and is not counted among the costs. With \
siblings, a write replaces the versions that its clinic knows of, whether or not the doctor has \
read them. In Dynamo it replaces only what the client has read. A read never asks a stand-in, \
whereas Dynamo's reads go to the first N healthy nodes, as its writes do. An add takes the union \
of the entries that it has read, so it cannot remove an entry, and a chart holds at most 32.";

const TRADE_OFFS: &[TradeOff] = &[
    advantage(1, "Reads and writes succeed while some clinics are down or slow"),
    advantage(3, "If R + W > N, a read returns the latest confirmed write"),
    advantage(4, "R, W and N trade speed against up-to-date reads"),
    advantage(5, "Read repair updates the stale copies that a read finds"),
    disadvantage(2, "With too few clinics a request fails, and a failed write may still show up"),
    disadvantage(7, "A larger quorum waits for slower clinics"),
    disadvantage(8, "A sloppy quorum gives up the overlap"),
    disadvantage(9, "Of two writes at once, one is lost unless both are kept"),
    disadvantage(10, "Without write-back, the clinics do not behave like a single copy"),
    disadvantage(12, "Without siblings, an added entry can be lost although R + W > N"),
];

pub(crate) const ABOUT: About = About {
    name: "quorum",
    title: TITLE,
    scenario: SCENARIO,
    idea: IDEA,
    omitted: OMITTED,
    trade_offs: TRADE_OFFS,
    sources: &[
        citation("Gifford", "Weighted voting for replicated data", 1979),
        citation(
            "Attiya, Bar-Noy, Dolev",
            "Sharing memory robustly in message-passing systems",
            1995,
        ),
        citation(
            "Lynch, Shvartsman",
            "Robust emulation of shared memory using dynamic quorum-acknowledged broadcasts",
            1997,
        ),
        citation("DeCandia and others", "Dynamo: Amazon's highly available key-value store", 2007),
        citation(
            "Bailis, Venkataraman, Franklin, Hellerstein, Stoica",
            "Probabilistically bounded staleness for practical partial quorums",
            2012,
        ),
        citation("Wing, Gong", "Testing and verifying concurrent objects", 1993),
        citation("Lowe", "Testing for linearizability", 2017),
    ],
};
