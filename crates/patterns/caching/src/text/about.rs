//! The pattern's title and the text of **About**: the idea, its trade-offs, what the model leaves
//! out, and its sources.

use lesson::About;
use lesson::kit::tables::{advantage, citation, disadvantage};

pub(crate) const ABOUT: About = About {
    name: "caching",
    title: "Caching",
    scenario: "Product prices",
    idea: "A cache answers repeated reads from a copy, so the database works less. The copy can be \
           stale, and when it disappears, the load returns at once.",
    omitted: "There is one key, and so no LRU eviction. Write-behind, CDNs, several caches and \
              lagging replicas are left out. Real hits are far faster. Facebook issues one token \
              per key every 10\u{a0}s; here, a token expires after 1\u{a0}s, and a Delete frees \
              the lease at once.",
    trade_offs: &[
        advantage(1, "A longer lifetime spares the database more queries."),
        advantage(2, "Deletes may arrive in any order, which updates may not."),
        disadvantage(3, "If a Delete is lost, the copy stays stale until it expires."),
        disadvantage(
            4,
            "An empty cache sends every reader to the database, unless it grants leases.",
        ),
        disadvantage(5, "Readers have to wait for the lease holder, even if it has crashed."),
    ],
    sources: &[citation("Nishtala and others", "Scaling Memcache at Facebook", 2013)],
};
