//! The titles, hints and topics of the experiments.

use crate::lesson::{Phrase, phrase};

pub(crate) const EXPERIMENTS: &[Phrase] = &[
    phrase(
        "at-most-once",
        "With one attempt, a lost request is never charged",
        "Watch the phone at 1.1 s. Its only request was lost, so nothing is charged, and Ana \
         sees “Result unknown”.",
    ),
    phrase(
        "paid-unknown",
        "With one attempt, a lost reply hides a charge",
        "Watch the phone at 1.1 s. It shows “Result unknown”, as it would after a lost request, \
         but this time Ana's card has been charged.",
    ),
    phrase(
        "still-running",
        "A retry arrives while the first request is running",
        "Watch the service's memory. The charge takes 2.5 s, so two retries find their key there \
         and hear “Still running”. There is one charge.",
    ),
    phrase(
        "key-expires",
        "The key expires before the retry arrives",
        "Watch the stored key. The phone is paused for longer than the 60 s that keys are kept, \
         so its retry looks new and is charged again.",
    ),
    phrase(
        "storm",
        "40 customers retry at once and cause a retry storm",
        "Watch the chart. The service runs 4 requests at a time, and all others come back \
         together. It takes 10 waves, 220 requests and 9.4 s until every customer has paid.",
    ),
    phrase(
        "waves",
        "Backoff alone moves the waves apart",
        "Watch the chart. Every phone waits equally long, so the waves stay waves. It still \
         takes 220 requests, and now 64.4 s.",
    ),
    phrase(
        "jitter",
        "Backoff with jitter dissolves the waves",
        "Watch the chart. Each phone waits a random time, so the retries fill the gaps. The \
         same 40 purchases take about half of the storm's 220 requests.",
    ),
    phrase(
        "order-twice",
        "The outbox sends an order twice",
        "Watch the warehouse at 1.5 s. Its ACK was lost, so OrderPaid arrives again. It knows \
         the charge's number and ships no second parcel.",
    ),
    phrase(
        "new-key",
        "A retry with a new key is charged again",
        "Watch the key on the retry. The service has never seen it, so the retry looks like a \
         new purchase.",
    ),
    phrase(
        "overlap",
        "Without a check for running keys, retries all run",
        "Watch the service's memory. No reply is stored yet when the retries arrive, so Ana is \
         charged three times without any fault.",
    ),
    phrase(
        "two-writes",
        "A key saved separately is lost in a crash",
        "Watch the database at 460 ms. The crash comes after the charge is saved and before its \
         key is, so the retry charges again.",
    ),
    phrase(
        "two-parcels",
        "A warehouse that forgets its orders ships twice",
        "Watch the warehouse at 1.5 s. Its ACK was lost, so OrderPaid arrives again, and a \
         second parcel leaves for one charge.",
    ),
    phrase(
        "outbox-crash",
        "With an outbox, the order survives a crash",
        "Watch the outbox at 450 ms. The service crashes before it sends anything, but OrderPaid \
         is saved with the charge. It is sent after the restart, and the parcel ships.",
    ),
];

pub(crate) const TOPICS: &[Phrase] = &[
    phrase("at-most-once", "Without retries", "What a timeout does and does not tell the phone."),
    phrase("still-running", "Keys", "What a key protects against, and for how long."),
    phrase("storm", "Many customers", "How retries add load, and how to spread it."),
    phrase("order-twice", "The warehouse", "The same pattern, from the service to the warehouse."),
    phrase("new-key", "Broken rules", "What goes wrong when one rule is switched off."),
    phrase("outbox-crash", "The outbox", "How a saved message survives a crash."),
];
