//! The reason for each rule of the algorithm.

/// The id of each line that can be switched off, and why the line is needed.
pub const RULES: &[(&str, &str)] = &[
    (
        "check-stock",
        "It stops a warehouse from shipping what it knows is gone. Two warehouses can still ship \
         the same last item; only reserved shares prevent that (O'Neil 1986).",
    ),
    (
        "say-what-you-read",
        "Only the author knows what was read, so Dynamo asks for this context with every write \
         (DeCandia and others 2007).",
    ),
    (
        "number-once",
        "A number that is used twice makes a new write look like an old one. The database Riak \
         lost data this way (riak_kv issue 679, 2013).",
    ),
    (
        "keep-entries",
        "Without its entry, a vector no longer includes the older version. Dynamo drops the oldest \
         entries and accepts false conflicts (DeCandia and others 2007).",
    ),
    (
        "replace-what-was-read",
        "An author can replace only what it has seen. Everything else is the work of another \
         person (Almeida and others 2014).",
    ),
    (
        "send-again",
        "A message can be lost, so a warehouse repeats its record until each of the others has it \
         (Demers and others 1987).",
    ),
    (
        "by-entry",
        "A sum hides which warehouse has written: [1, 0] and [0, 1] both make 1. Only entry by \
         entry does the conflict show (Parker and others 1983).",
    ),
    (
        "keep-both",
        "If a clock picks the winner, confirmed writes disappear without an error. The database \
         Riak lost many in tests with this setting (Kingsbury 2013).",
    ),
    (
        "movements-once",
        "Totals cannot be merged, but movements with a unique name can, like checks with a number \
         (Helland and Campbell 2009).",
    ),
    (
        "same-for-all",
        "Every warehouse resolves a conflict alone, so the rule must give the same result \
         everywhere. Bayou demands this of its merge procedures (Terry and others 1995).",
    ),
    (
        "book-once",
        "A network may deliver a message twice. The number of the request tells that it is \
         the same movement (Helland 2012).",
    ),
];
