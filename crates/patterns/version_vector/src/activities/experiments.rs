//! The version vector experiments, each a link to a prepared run. Also has the sweeps, and the
//! defaults of **Compare settings** and **Many runs**. A sweep plots metrics over the values of one
//! setting.

use lesson::{AxisScale, Phrase, Plot, Setting, StudyDefaults, Sweep, phrase};
use pieces::{Experiment, Experiments, experiments};

/// The experiments: links that demonstrate the pattern's numbered claims, in claim order, followed
/// by links that each break one rule.
pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "conflict",
        "Two warehouses write separately, and their records conflict",
        "Watch Warehouse B compare [2, 0, 0] with its own [0, 1, 0]. Each counts a write that the \
         other lacks, so Warehouse B keeps both versions.",
        "sync=off&skip=all&do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~40ms.sync.A",
    ),
    Experiment::claim(
        1,
        "conflict-dotted",
        "With dots, the same conflict is found",
        "The record has one vector for all its versions, and a dot names each version after its \
         write: A.2 and B.1.",
        "scheme=dotted&sync=off&skip=all&do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~\
         40ms.sync.A",
    ),
    Experiment::claim(
        1,
        "parker",
        "Two network partitions lead to one conflict",
        "The example of Parker and others (1983). Warehouse C takes A's record without a conflict, \
         because it had written nothing. Watch the sync at 140\u{a0}ms, when A and C have both \
         written: [3, 0, 0, 0] and [2, 0, 1, 0] are in conflict.",
        "warehouses=4&sync=off&skip=all&do=2ms.split.A,B.C,D~10ms.receive.A.20~20ms.receive.A.10~\
         30ms.sync.A~60ms.heal~61ms.split.A.B,C.D~70ms.sync.B~100ms.ship.C.40~110ms.receive.A.5~\
         130ms.heal~140ms.sync.A",
    ),
    Experiment::claim(
        2,
        "newer",
        "A record that includes the other one replaces it",
        "Warehouse C has [2, 0, 0] when [2, 1, 0] arrives. It is larger in one entry and smaller \
         in none, so there is no conflict between the two.",
        "sync=off&skip=all&do=10ms.receive.A.20~14ms.ship.B.40~18ms.receive.A.10~40ms.sync.A~\
         70ms.sync.B~100ms.ship.C.25",
    ),
    Experiment::claim(
        2,
        "dynamo",
        "The example of the Dynamo paper ends with one version",
        "Warehouses B and C both write on top of what Warehouse A wrote: [2, 1, 0] and [2, 0, 1] \
         are in conflict. Warehouse A has read both when it writes again, at [3, 1, 1].",
        "sync=off&skip=all&do=10ms.receive.A.20~20ms.receive.A.10~30ms.sync.A~60ms.ship.B.40~\
         62ms.ship.C.25~80ms.sync.B~82ms.sync.C~120ms.receive.A.5~140ms.sync.A",
    ),
    Experiment::claim(
        3,
        "merge",
        "Merging keeps every movement",
        "Neither 130 nor 60 is right, nor is their sum. The opening stock of 100 and all three \
         movements make 90. After Warehouse C has shipped 25, the stock is 65.",
        "scheme=dotted",
    ),
    Experiment::claim(
        3,
        "merge-by-hand",
        "A person merges two versions",
        "No rule decides here, so the record shows 130 or 60. Watch Warehouse C at 100 ms: a \
         person merges the movements, and the new version replaces both.",
        "resolve=keep-siblings&skip=6~7~8&do=100ms.merge.C~120ms.sync.C",
    ),
    Experiment::claim(
        3,
        "count-shelves",
        "A person counts the shelves and corrects the stock",
        "The movements make 90, but there are 88 items on the shelves. The difference is recorded \
         as one more movement, so later movements still add up.",
        "resolve=keep-siblings&skip=6~7~8&do=100ms.count.B.88~120ms.sync.B~150ms.receive.A.10~\
         170ms.sync.A",
    ),
    Experiment::claim(
        4,
        "priority",
        "If Warehouse A has priority, a shipment is ignored",
        "All warehouses show 130, the version of Warehouse A. The stock still includes the 40 \
         items that Warehouse B has shipped, even after Warehouse C writes on top of 130.",
        "resolve=priority",
    ),
    Experiment::claim(
        4,
        "highest",
        "If the highest stock wins, a shipment is ignored",
        "130 is higher than 60, so the shipment of 40 does not count. The record shows items that \
         have left the warehouse.",
        "resolve=keep-highest",
    ),
    Experiment::claim(
        4,
        "keep-one",
        "A person keeps one version and gives up the other",
        "Watch Warehouse B at 100 ms. A person keeps B.1 with 60 items, and the 30 items that \
         Warehouse A received no longer count.",
        "resolve=keep-siblings&skip=6~7~8&do=100ms.pick.B.B.1~120ms.sync.B",
    ),
    Experiment::claim(
        5,
        "clock-ahead",
        "With last write wins, a wrong clock loses writes",
        "The clock of Warehouse B is an hour ahead, so its shipment beats the later delivery at \
         Warehouse A. Watch Warehouse C ship 25 items: its write looks older and is dropped at \
         once.",
        "scheme=last-writer-wins&do=1ms.clock.B.3600s,100%",
    ),
    Experiment::claim(
        5,
        "clocks-right",
        "With last write wins, accurate clocks lose a write, too",
        "Warehouse A's second delivery came 4 ms after Warehouse B's shipment and knew nothing of \
         it. Watch the records meet: the later time wins, and the shipment is gone.",
        "scheme=last-writer-wins",
    ),
    Experiment::claim(
        6,
        "split",
        "Both sides of a partition keep accepting writes",
        "Warehouses A and B cannot reach Warehouses C and D. Watch the records after 600 ms, when \
         all connections work again: first they are in conflict, then all four show 95.",
        "warehouses=4&sync=200ms&skip=all&do=2ms.split.A,B.C,D~10ms.receive.A.20~14ms.ship.C.30~\
         60ms.receive.B.10~80ms.ship.D.5~600ms.heal",
    ),
    Experiment::claim(
        7,
        "clerks",
        "Two clerks write at one warehouse, and one write is lost",
        "Both clerks have read the opening stock. Clerk 2's write is at [2, 0], which includes \
         [1, 0]. So it replaces Clerk 1's write, which Clerk 2 had not read.",
        "warehouses=2&clerks=2&sync=off&skip=all&do=10ms.look.K1.A~12ms.look.K2.A~\
         30ms.in.K1.A.20~44ms.out.K2.A.40~70ms.sync.A",
    ),
    Experiment::claim(
        7,
        "clerks-dotted",
        "With dots, the writes of both clerks are kept",
        "Clerk 2 says what was read, and A.1 is not part of it. So A.1 and A.2 are both kept, \
         and the stock is 80.",
        "scheme=dotted&warehouses=2&clerks=2&sync=off&skip=all&do=10ms.look.K1.A~12ms.look.K2.A~\
         30ms.in.K1.A.20~44ms.out.K2.A.40~70ms.sync.A",
    ),
    Experiment::claim(
        8,
        "blind",
        "Blind writes add siblings until a clerk reads",
        "Clerk 1 writes three times without reading the record, which leaves three versions. Then \
         the clerk reads them, and the next write replaces all three.",
        "scheme=dotted&warehouses=2&clerks=1&sync=off&skip=all&do=10ms.in.K1.A.10~30ms.in.K1.A.20~\
         50ms.out.K1.A.5~80ms.look.K1.A~100ms.out.K1.A.40",
    ),
    Experiment::claim(
        8,
        "no-context",
        "If writes carry no context, siblings pile up",
        "No write replaces another one, so the story ends with four versions of the record.",
        "scheme=dotted&context=omit",
    ),
    Experiment::claim(
        9,
        "seven-warehouses",
        "With seven warehouses, a vector has seven entries",
        "State shows the bytes of vectors in a record: 12 for each warehouse. Set the number of \
         warehouses to 2 and compare.",
        "warehouses=7&workload=busy&sync=200ms",
    ),
    Experiment::claim(
        9,
        "pruned",
        "A pruned vector reports a false conflict",
        "Warehouse C wrote on top of B's version, but its vector keeps two entries and has dropped \
         A's. Watch Warehouse B compare [0, 1, 1] with its own [1, 1, 0].",
        "prune=2&sync=off&skip=all&do=10ms.receive.A.20~20ms.sync.A~50ms.receive.B.10~60ms.sync.B~\
         90ms.ship.C.30~110ms.sync.C",
    ),
    Experiment::claim(
        10,
        "often",
        "Six warehouses that sync every 100 ms send many messages",
        "At the end of the run, State shows the messages and bytes that syncs took. Set “Sync \
         interval” to 1s, or the number of warehouses to 2, and compare.",
        "warehouses=6&workload=busy&sync=100ms",
    ),
    Experiment::claim(
        11,
        "last-piece",
        "Two warehouses ship the same last item",
        "One item is left, and the network is split. Both warehouses see the item in their own \
         record and ship it. Afterwards the stock is −1: no vector can prevent that.",
        "opening=1&sync=200ms&skip=all&do=2ms.split.A.B,C~10ms.ship.A.1~14ms.ship.B.1~100ms.heal",
    ),
    Experiment::mistake(
        "movements-once",
        "Broken rule: the stocks of both versions are added",
        "130 and 60 both include the opening stock of 100. Watch Warehouse B show 190, which \
         counts it twice.",
        "mistake=sum-stocks",
    ),
    Experiment::mistake(
        "replace-what-was-read",
        "Broken rule: a write replaces what was not read",
        "Clerk 2 had not read Clerk 1's write. Watch Clerk 2's write arrive at Warehouse A: it \
         replaces the other one all the same, even with dots.",
        "mistake=replace-all&scheme=dotted&warehouses=2&clerks=2&sync=off&skip=all&do=\
         10ms.look.K1.A~12ms.look.K2.A~30ms.in.K1.A.20~44ms.out.K2.A.40~70ms.sync.A",
    ),
    Experiment::mistake(
        "same-for-all",
        "Broken rule: each warehouse prefers its own version",
        "Warehouses A and B hold the same two versions. Watch them show different stocks: 130 and \
         60.",
        "mistake=prefer-own&skip=6~7~8",
    ),
    Experiment::mistake(
        "by-entry",
        "Broken rule: vectors are compared by their sums",
        "[2, 0, 0] has a larger sum than [0, 1, 0], so it counts as newer. Watch Warehouse B drop \
         its own shipment.",
        "mistake=compare-by-sum",
    ),
];

/// Headings that group the experiments. A heading has the id of the first experiment in its group.
pub(crate) const TOPICS: &[Phrase] = &[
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

/// Sweeps over many seeds that measure vector growth and the costs of pruning and syncing.
pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "vectors",
        title: "How vectors grow with the number of warehouses",
        watch: "Every warehouse records three movements. A vector has an entry of 12 bytes for \
                each warehouse that has written, and every sync carries it. A time of writing \
                stays as small as it is.",
        claim_number: 9,
        base_query: "workload=busy&sync=200ms",
        over: "warehouses",
        values: &["2", "3", "4", "5", "6", "7"],
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "dotted", link: "scheme=dotted" },
            Setting { name: "version vector", link: "scheme=version-vector" },
            Setting { name: "last writer wins", link: "scheme=last-writer-wins" },
        ],
        plots: &[Plot::of("vector_bytes"), Plot::of("sync_vector_bytes")],
        seeds: 12,
    },
    Sweep {
        name: "pruning",
        title: "What it costs to drop entries of a vector",
        watch: "Five warehouses, and vectors of 2 to 5 entries. What is dropped is forgotten, so \
                versions that were replaced come back as conflicts. Their vectors make the record \
                larger, not smaller.",
        claim_number: 9,
        base_query: "workload=busy&sync=200ms&warehouses=5",
        over: "prune",
        values: &["2", "3", "4", "5", "off"],
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "dotted", link: "scheme=dotted" },
            Setting { name: "version vector", link: "scheme=version-vector" },
        ],
        plots: &[
            Plot::of("vector_bytes"),
            Plot::of("sync_vector_bytes"),
            Plot::of("false_conflicts"),
        ],
        seeds: 12,
    },
    Sweep {
        name: "sync",
        title: "What more frequent syncs cost, and what they save",
        watch: "Each sync sends the whole record to one other warehouse. With more warehouses \
                there are more syncs, and each is larger. With fewer syncs it takes longer until \
                all agree.",
        claim_number: 10,
        base_query: "workload=busy&scheme=dotted",
        over: "sync",
        values: &["100ms", "200ms", "500ms", "1s", "2s"],
        x_scale: AxisScale::Log,
        declared_series: &[
            Setting { name: "3 warehouses", link: "warehouses=3" },
            Setting { name: "4 warehouses", link: "warehouses=4" },
            Setting { name: "5 warehouses", link: "warehouses=5" },
        ],
        plots: &[Plot::of("sync_bytes"), Plot::of("converge_ms")],
        seeds: 12,
    },
];

/// The study: the setting to compare, and the settings under which to measure.
/// In the busy workload every warehouse writes, so the vectors grow to their full size.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("scheme"), many_runs_query: "workload=busy&sync=200ms" };
