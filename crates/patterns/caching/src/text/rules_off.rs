//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "db-first",
        title: "A server deletes the copy too early",
        text: "A server now sends Delete together with its Write, without waiting until the price \
               is saved. That does harm only if the Write is slower than the Delete: a reader can \
               then refill the cache with the old price.",
    },
    RuleOffText {
        line: "wait",
        title: "The cache tells no reader to wait",
        text: "The cache now grants a lease for every miss, even while another reader is fetching \
               the price. If a crowd finds the cache empty, all its reads query the database and \
               wait in line there.",
    },
    RuleOffText {
        line: "check-token",
        title: "The cache stores any Set",
        text: "The cache no longer checks that the lease of a Set is still valid. If a slow Set \
               arrives after the price has changed, it puts the old price back.",
    },
    RuleOffText {
        line: "revoke",
        title: "A Delete revokes no lease",
        text: "A Delete still removes the copy, but leaves every lease valid. If a reader fetched \
               the price before the sale and its Set arrives after the Delete, the cache stores \
               the old price.",
    },
    RuleOffText {
        line: "lease-expiry",
        title: "A lease never expires",
        text: "The cache no longer ends an unused lease after 1\u{a0}s. If its holder crashes, \
               other readers keep waiting. If its Set is very slow, the cache may still accept a \
               price that was replaced long ago.",
    },
    RuleOffText {
        line: "expire",
        title: "The cache's copy never expires",
        text: "The cache now keeps a copy beyond its lifetime. That is harmless while the copy is \
               up to date. But a stale copy, left by a lost Delete or a late Set, can now stay \
               forever.",
    },
];
