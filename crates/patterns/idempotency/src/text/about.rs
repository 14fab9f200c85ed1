//! Holds the pattern's title and the text of **About**: the idea, its trade-offs, what the model
//! leaves out, and the cited sources.

use lesson::About;
use lesson::kit::tables::{advantage, citation, disadvantage};

pub(crate) const ABOUT: About = About {
    name: "idempotency",
    title: "Retries and idempotency",
    scenario: "Card payments",
    idea: "A sender cannot tell a lost request from a lost reply, so it repeats the request. An \
           idempotency key lets the receiver recognize the repeat. The message may arrive many \
           times, but its effect happens once.",
    omitted: "A charge is a row in the service's own database; a call to a bank would need a key \
              of its own. There is one copy of the service. Declined cards, a key reused with \
              another amount, message brokers, retry budgets and circuit breakers are left out. \
              Rejecting a request costs nothing, so a retry storm never slows the service down. \
              Real systems often keep keys for a day or more.",
    trade_offs: &[
        advantage(1, "Retries make up for lost messages, which a single attempt cannot."),
        advantage(2, "With keys, a request can be repeated safely, even while the first one runs."),
        disadvantage(
            3,
            "Keys take space, and a retry that comes after its key has expired runs again.",
        ),
        disadvantage(
            4,
            "Retries add load when the service is busiest, unless backoff and jitter spread it.",
        ),
        disadvantage(
            5,
            "An outbox delivers at least once, so its receiver must recognize repeats too.",
        ),
    ],
    sources: &[
        citation("Birrell, Nelson", "Implementing remote procedure calls", 1984),
        citation("Helland", "Idempotence is not a medical condition", 2012),
        citation("Brooker", "Exponential backoff and jitter", 2015),
    ],
};
