//! The reason for each rule of the algorithm.

/// The id of each line that can be switched off, and why the line is needed.
pub const RULES: &[(&str, &str)] = &[
    (
        "merge-clock",
        "Without it a message and its arrival look concurrent, and cause and effect cannot be told \
         apart (Fidge 1988, Mattern 1989).",
    ),
    (
        "count-events",
        "Two events with the same clock cannot be put in order. Counting every event is the first \
         rule of logical clocks (Lamport 1978).",
    ),
    (
        "own-entry",
        "If two servers both write 1 into one entry, the larger of the two is 1, and a like is \
         gone (Shapiro and others 2011).",
    ),
    (
        "count-apart",
        "A merge keeps the larger number, so a count that goes down comes back with the next one \
         (Shapiro and others 2011, PN-counter).",
    ),
    (
        "send-again",
        "A single message can be lost, so a server repeats its state until each neighbour has it \
         (Demers and others 1987).",
    ),
    (
        "by-entry",
        "A sum hides which server has counted: [1, 0] and [0, 1] both make 1. Only entry by entry \
         can a server see that neither is newer (Mattern 1989).",
    ),
    (
        "keep-larger",
        "The larger number of each entry comes out the same in any order, however often copies are \
         merged (Shapiro and others 2011).",
    ),
    (
        "ack-this-state",
        "An ACK says only that the neighbour has the copy that was sent. A like counted since then \
         still has to be sent (Almeida, Shoker and Baquero 2018).",
    ),
    (
        "new-entry",
        "A server that has forgotten its count starts lower, so its new likes look old. The \
         database Riak lost data this way (riak_kv issue 679, 2013).",
    ),
    (
        "show-in-order",
        "Messages overtake each other, so an answer can arrive before its question (Birman, \
         Schiper and Stephenson 1991).",
    ),
];
