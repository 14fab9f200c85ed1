//! The labels and help texts of the settings.

use crate::lesson::{Phrase, phrase};

pub(crate) const SETTINGS: &[Phrase] = &[
    phrase("keys", "Idempotency keys", "Whether every attempt at a purchase carries the same key"),
    phrase("attempts", "Attempts", "How many requests a phone sends before it gives up"),
    phrase("backoff", "Backoff", "How long a phone waits between a timeout and its retry"),
    phrase("timeout", "Timeout", "How long a phone waits for a reply"),
    phrase("work", "Time to charge", "How long the service works on one request"),
    phrase("key_ttl", "Key lifetime", "How long the service keeps a key; off means forever"),
    phrase("customers", "Customers", "How many customers pay at the same moment, including Ana"),
    phrase("workload", "Workload", "What happens without any intervention of yours"),
];
