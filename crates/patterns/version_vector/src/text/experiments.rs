//! The titles of the experiments and sweeps, their hints on what to watch for, and the headings
//! that group the experiments. The runs themselves are in `../experiments.rs`.

use crate::lesson::{Phrase, phrase};

// Experiments: titles and what to watch for.

pub const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "conflict",
        "Two warehouses write separately, and their records conflict",
        "Watch Warehouse B compare [2, 0, 0] with its own [0, 1, 0]. Each counts a write that the \
         other lacks, so Warehouse B keeps both versions.",
    ),
    phrase(
        "conflict-dotted",
        "With dots, the same conflict is found",
        "The record has one vector for all its versions, and a dot names each version after its \
         write: A.2 and B.1.",
    ),
    phrase(
        "parker",
        "Two network partitions lead to one conflict",
        "The example of Parker and others (1983). Warehouse C takes A's record without a conflict, \
         because it had written nothing. Watch 140 ms, when all have written: [3, 0, 0, 0] and \
         [2, 0, 1, 0] are in conflict.",
    ),
    phrase(
        "newer",
        "A record that includes the other one replaces it",
        "Warehouse C has [2, 0, 0] when [2, 1, 0] arrives. It is larger in one entry and smaller \
         in none, so there is no conflict between the two. Warehouse C then writes at [2, 1, 1].",
    ),
    phrase(
        "dynamo",
        "The example of the Dynamo paper ends with one version",
        "Warehouses B and C both write on top of what Warehouse A wrote: [2, 1, 0] and [2, 0, 1] \
         are in conflict. Warehouse A has read both when it writes again, at [3, 1, 1].",
    ),
    phrase(
        "merge",
        "Merging keeps every movement",
        "Neither 130 nor 60 is right, nor is their sum. The opening stock of 100 and all three \
         movements make 90. After Warehouse C has shipped 25, the stock is 65.",
    ),
    phrase(
        "merge-by-hand",
        "A person merges two versions",
        "No rule decides here, so the record shows 130 or 60. Watch Warehouse C at 100 ms: a \
         person merges the movements, and the new version replaces both.",
    ),
    phrase(
        "count-shelves",
        "A person counts the shelves and corrects the stock",
        "The movements make 90, but there are 88 items on the shelves. The difference is recorded \
         as one more movement, so later movements still add up.",
    ),
    phrase(
        "priority",
        "If Warehouse A has priority, a shipment is ignored",
        "All warehouses show 130, the version of Warehouse A. The 40 items that Warehouse B has \
         shipped are still counted, even after Warehouse C writes on top of 130.",
    ),
    phrase(
        "highest",
        "If the highest stock wins, a shipment is ignored",
        "130 is higher than 60, so the shipment of 40 does not count. The record shows items that \
         have left the warehouse.",
    ),
    phrase(
        "keep-one",
        "A person keeps one version and gives up the other",
        "Watch Warehouse B at 100 ms. A person keeps B.1 with 60 items, and the 30 items that \
         Warehouse A received no longer count.",
    ),
    phrase(
        "clock-ahead",
        "With last write wins, a wrong clock loses writes",
        "The clock of Warehouse B is an hour ahead, so its shipment beats the later delivery at \
         Warehouse A. Watch Warehouse C ship 25 items: its write looks older and is dropped at \
         once.",
    ),
    phrase(
        "clocks-right",
        "With last write wins, accurate clocks lose a write, too",
        "Warehouse A's second delivery came 4 ms after Warehouse B's shipment and knew nothing of \
         it. Watch the records meet: the later time wins, and the shipment is gone.",
    ),
    phrase(
        "split",
        "Both sides of a partition keep accepting writes",
        "Warehouses A and B cannot reach Warehouses C and D. Watch the records after 600 ms, when \
         all connections work again: first they are in conflict, then all four show 95.",
    ),
    phrase(
        "clerks",
        "Two clerks write at one warehouse, and one write is lost",
        "Both clerks have read the opening stock. Clerk 2's write is at [2, 0], which includes \
         [1, 0]. So it replaces Clerk 1's write, which Clerk 2 had not read.",
    ),
    phrase(
        "clerks-dotted",
        "With dots, the writes of both clerks are kept",
        "Clerk 2 says what it had read, and A.1 is not part of it. So A.1 and A.2 are both kept, \
         and the stock is 80.",
    ),
    phrase(
        "blind",
        "Blind writes add siblings until a clerk reads",
        "Clerk 1 writes three times without reading the record, which leaves three versions. Then \
         it reads them, and its next write replaces all three.",
    ),
    phrase(
        "no-context",
        "If writes carry no context, siblings pile up",
        "No write replaces another one, so the story ends with four versions of the record.",
    ),
    phrase(
        "seven-warehouses",
        "With seven warehouses, a vector has seven entries",
        "State shows the bytes of vectors in a record: 12 for each warehouse. Set the number of \
         warehouses to 2 and compare.",
    ),
    phrase(
        "pruned",
        "A pruned vector reports a false conflict",
        "Warehouse C wrote on top of B's version, but its vector keeps two entries and has dropped \
         A's. Watch Warehouse B compare [0, 1, 1] with its own [1, 1, 0].",
    ),
    phrase(
        "often",
        "Six warehouses that sync every 100 ms send many messages",
        "State shows the messages and bytes that syncs take. Set Sync to 1s, or the number of \
         warehouses to 2, and compare.",
    ),
    phrase(
        "last-piece",
        "Two warehouses ship the same last item",
        "One item is left, and the network is split. Both warehouses see the item in their own \
         record and ship it. Afterwards the stock is −1: no vector can prevent that.",
    ),
    phrase(
        "movements-once",
        "Broken rule: the stocks of both versions are added",
        "130 and 60 both include the opening stock of 100. Watch Warehouse B show 190, which \
         counts it twice.",
    ),
    phrase(
        "replace-what-was-read",
        "Broken rule: a write replaces what was not read",
        "Clerk 2 had not read Clerk 1's write. Watch Clerk 2's write arrive at Warehouse A: it \
         replaces the other one all the same, even with dots.",
    ),
    phrase(
        "same-for-all",
        "Broken rule: each warehouse prefers its own version",
        "Warehouses A and B hold the same two versions. Watch them show different stocks: 130 and \
         60.",
    ),
    phrase(
        "by-entry",
        "Broken rule: vectors are compared by their sums",
        "[2, 0, 0] has a larger sum than [0, 1, 0], so it counts as newer. Watch Warehouse B drop \
         its own shipment.",
    ),
];

/// Headings that group the experiments. A heading has the id of the first experiment in its group.
pub const TOPICS: &[Phrase] = &[
    phrase("conflict", "Detecting a conflict", "When is one version newer, and when is neither?"),
    phrase("merge", "Resolving a conflict", "A rule or a person turns siblings into one stock."),
    phrase(
        "clock-ahead",
        "Wrong clocks and partitions",
        "Timestamps lose writes, while vectors keep them even across a partition.",
    ),
    phrase(
        "clerks",
        "Several clerks at one warehouse",
        "One entry per warehouse cannot tell two clerks apart, but a dot can.",
    ),
    phrase(
        "seven-warehouses",
        "Costs and limits",
        "Vectors grow, syncs take messages, and neither prevents overselling.",
    ),
    phrase("movements-once", "Broken rules", "Each run leaves out one rule of the algorithm."),
];

/// The sweeps: titles and what to watch for.
pub const SWEEPS: &[Phrase] = &[
    phrase(
        "vectors",
        "How vectors grow with the number of warehouses",
        "Every warehouse records three movements. A vector has an entry of 12 bytes for each \
         warehouse that has written, and every sync carries it. A time of writing stays as small \
         as it is.",
    ),
    phrase(
        "pruning",
        "What it costs to drop entries of a vector",
        "Five warehouses, and vectors of 2 to 5 entries. What is dropped is forgotten, so versions \
         that were replaced come back as conflicts. Their vectors make the record larger, not \
         smaller.",
    ),
    phrase(
        "sync",
        "What more frequent syncs cost, and what they save",
        "Each sync sends the whole record to one other warehouse. With more warehouses there are \
         more syncs, and each is larger. With fewer syncs it takes longer until all agree.",
    ),
];
