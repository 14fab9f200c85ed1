//! The texts that a chapter shows when the reader switches off a rule.

use lesson::telling::RuleOffText;

pub(crate) static RULES_OFF: &[RuleOffText] = &[
    RuleOffText {
        line: "count-from-request",
        title: "The holder counts from the grant’s arrival",
        text: "The holder starts its countdown when the grant arrives, not when it asks. A quick \
               grant makes little difference. But after a long delay, the holder can still be \
               using a lease that has passed to another node.",
    },
    RuleOffText {
        line: "own-clock",
        title: "The lease ends at a time of day",
        text: "The grant names a time of day, and the holder uses the lease until its own clock \
               shows that time. That works while the clocks agree. A holder whose clock is behind \
               stops too late, when another node may have the lease.",
    },
    RuleOffText {
        line: "margin",
        title: "The holder leaves no safety margin",
        text: "The holder uses the lease for its full length instead of stopping early. That \
               works while all clocks run equally fast. If its clock is slow and it cannot renew, \
               it can still be using the lease when another node gets it.",
    },
    RuleOffText {
        line: "show-new-token",
        title: "A new holder does not announce its token",
        text: "A new holder loads the price without showing its token, so the store learns that \
               token only with its first write. If a former holder’s late write arrives before \
               then, the store accepts it, and the new holder’s copy is outdated.",
    },
    RuleOffText {
        line: "step-down",
        title: "The holder ignores its own deadline",
        text: "The holder goes on using the lease after its countdown ends. That does no harm \
               while it renews in time, or once it has crashed. But after a pause or a cut, it \
               can show an old price while another node holds the lease.",
    },
    RuleOffText {
        line: "check-first",
        title: "A node writes without checking its lease",
        text: "Any node that is asked to change the price sends the write, whether or not it \
               holds the lease. For the holder, that changes nothing. Another node’s write can \
               now be stopped only by the store’s token check.",
    },
    RuleOffText {
        line: "one-at-a-time",
        title: "Every node that asks gets a lease",
        text: "The coordinator grants a new lease even while another node holds one, and does not \
               tell that node. So whenever a second node asks, both act as the holder, and each \
               trusts its own copy of the price.",
    },
    RuleOffText {
        line: "growing-token",
        title: "Every lease gets the same token",
        text: "The token no longer grows with each new lease, so the store cannot tell a former \
               holder from the current one. That harms the price only if a former holder’s write \
               arrives late, because it can then overwrite a newer price.",
    },
    RuleOffText {
        line: "no-late-renewal",
        title: "The coordinator renews an expired lease",
        text: "The coordinator grants every renewal without checking who holds the lease. A \
               renewal that arrives in time works as before. But one that is delayed until \
               another node has taken over can leave two holders.",
    },
    RuleOffText {
        line: "wait-after-crash",
        title: "A restarted coordinator does not wait",
        text: "A coordinator that has forgotten the holder in a crash grants a new lease at once, \
               instead of waiting for the old one to expire. That matters only if the coordinator \
               restarts while a lease is in use: two nodes can then hold it.",
    },
    RuleOffText {
        line: "token-survives",
        title: "A crashed coordinator forgets its tokens",
        text: "The coordinator does not keep its highest token on disk. That matters only if the \
               coordinator crashes and restarts. It can then hand out a token again, so the store \
               cannot tell the new holder from a former one.",
    },
    RuleOffText {
        line: "reject-lower",
        title: "The store accepts outdated tokens",
        text: "The store saves a write even if it has seen a higher token. That does no harm \
               while only the current holder writes. But a former holder’s late write can now \
               overwrite a newer price.",
    },
];
