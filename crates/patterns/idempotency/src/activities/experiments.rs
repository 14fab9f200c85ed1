//! The idempotency experiments, such as the retry storm, the parameter sweeps of **Many runs**
//! and the defaults of **Measure**.
//!
//! An experiment is a prepared run that demonstrates a claim, or shows what breaks when one rule is
//! switched off.

use lesson::{AxisScale, Phrase, Plot, Setting, StudyDefaults, Sweep, phrase};
use pieces::{Experiment, Experiments, experiments};

pub(crate) const EXPERIMENTS: Experiments = experiments![
    Experiment::claim(
        1,
        "at-most-once",
        "With one attempt, a lost request is never charged",
        "Watch the phone at 1.1 s. Its only request was lost, so nothing is charged, and Ana \
         sees “Result unknown”.",
        "keys=off&attempts=1&skip=all&do=0.drop.Ana-S.1~100ms.pay.Ana",
    ),
    Experiment::claim(
        1,
        "paid-unknown",
        "With one attempt, a lost reply hides a charge",
        "Watch the phone at 1.1 s. It shows “Result unknown”, as it would after a lost request, \
         but this time Ana's card has been charged.",
        "keys=off&attempts=1&skip=all&do=0.drop.S-Ana.1~100ms.pay.Ana",
    ),
    Experiment::claim(
        2,
        "still-running",
        "A retry arrives while the first request is running",
        "Watch the service's memory. The charge takes 2.5 s, so two retries find their key there \
         and hear “Still running”. There is one charge.",
        "backoff=none&work=2.5s&skip=all&do=100ms.pay.Ana"
    ),
    Experiment::claim(
        3,
        "key-expires",
        "The key expires before the retry arrives",
        "Watch the stored key. The phone is paused for longer than the 60 s that keys are kept, \
         so its retry looks new and is charged again.",
        "skip=all&do=0.drop.S-Ana.1~100ms.pay.Ana~600ms.pause.Ana~90s.resume.Ana",
    ),
    Experiment::claim(
        4,
        "storm",
        "40 customers retry at once and cause a retry storm",
        "Watch the chart. The service runs 4 requests at a time, and all others come back \
         together. It takes 10 waves, 220 requests and 9.4 s until every customer has paid.",
        "attempts=20&backoff=none&key_ttl=off&customers=40&workload=probe",
    ),
    Experiment::claim(
        4,
        "waves",
        "Backoff alone moves the waves apart",
        "Watch the chart. Every phone waits equally long, so the waves stay waves. It still \
         takes 220 requests, and now 64.4 s.",
        "attempts=20&backoff=doubling&key_ttl=off&customers=40&workload=probe",
    ),
    Experiment::claim(
        4,
        "jitter",
        "Backoff with jitter dissolves the waves",
        "Watch the chart. Each phone waits a random time, so the retries do not come in waves. The \
         40 purchases take about half of the 220 requests that they need without jitter.",
        "attempts=20&key_ttl=off&customers=40&workload=probe"
    ),
    Experiment::claim(
        5,
        "order-twice",
        "The outbox sends an order twice",
        "Watch the warehouse at 1.5 s. Its ACK was lost, so OrderPaid arrives again. It knows \
         the charge's number and ships no second parcel.",
        "skip=all&do=0.drop.W-S.1~100ms.pay.Ana"
    ),
    Experiment::mistake(
        "new-key",
        "A retry with a new key is charged again",
        "Watch the key on the retry. The service has never seen it, so the retry looks like a \
         new purchase.",
        "off=same-key&skip=all&do=0.drop.S-Ana.1~100ms.pay.Ana"
    ),
    Experiment::mistake(
        "overlap",
        "Without a check for running keys, retries all run",
        "Watch the service's memory. No reply is stored yet when the retries arrive, so Ana is \
         charged three times without any fault.",
        "backoff=none&work=2.5s&off=in-progress&skip=all&do=100ms.pay.Ana"
    ),
    Experiment::mistake(
        "two-writes",
        "A key saved separately is lost in a crash",
        "Watch the database at 460 ms. The crash comes after the charge is saved and before its \
         key is, so the retry charges again.",
        "off=atomic&skip=all&do=100ms.pay.Ana~460ms.crash.S~800ms.restart.S"
    ),
    Experiment::mistake(
        "two-parcels",
        "A warehouse that forgets its orders ships twice",
        "Watch the warehouse at 1.5 s. Its ACK was lost, so OrderPaid arrives again, and a \
         second parcel leaves for one charge.",
        "off=ship-once&skip=all&do=0.drop.W-S.1~100ms.pay.Ana"
    ),
    Experiment::claim(
        5,
        "outbox-crash",
        "With an outbox, the order survives a crash",
        "Watch the outbox at 450 ms. The service crashes before it sends anything, but OrderPaid \
         is saved with the charge. It is sent after the restart, and the parcel ships.",
        "skip=all&do=100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S",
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

const LOSS_RATES: &[&str] = &["0%", "10%", "20%", "30%", "40%", "50%"];

pub(crate) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "requests",
        title: "How many requests does a purchase take?",
        watch: "An attempt succeeds only if both its request and its reply arrive. More attempts \
                cost few extra requests, and far more customers learn that they have paid.",
        claim_number: 1,
        base_query: "workload=probe",
        over: "loss",
        values: LOSS_RATES,
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "2 attempts", link: "attempts=2" },
            Setting { name: "5 attempts", link: "attempts=5" },
        ],
        plots: &[Plot::of("requests"), Plot::share("paid")],
        seeds: 200,
    },
    Sweep {
        name: "charges",
        title: "How often is the card charged?",
        watch: "The right number is 1. A single attempt falls below it, and retries without keys \
                rise above it. Retries with keys stay close to 1 and never exceed it.",
        claim_number: 2,
        base_query: "workload=probe",
        over: "loss",
        values: LOSS_RATES,
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "one attempt", link: "keys=off&attempts=1" },
            Setting { name: "retries without keys", link: "keys=off" },
            Setting { name: "retries with keys", link: "keys=on" },
        ],
        plots: &[Plot::of("charges")],
        seeds: 200,
    },
    Sweep {
        name: "load",
        title: "How much load do retries add?",
        watch: "Without jitter, requests grow with the square of the customers, and doubling only \
                adds time. Jitter has no closed form, but it needs far fewer requests.",
        claim_number: 4,
        base_query: "workload=probe&attempts=20&key_ttl=off",
        over: "customers",
        values: &["4", "12", "20", "40", "60"],
        x_scale: AxisScale::Linear,
        declared_series: &[
            Setting { name: "no backoff", link: "backoff=none" },
            Setting { name: "doubling", link: "backoff=doubling" },
            Setting { name: "jitter", link: "backoff=jitter" },
        ],
        plots: &[Plot::of("requests"), Plot::of("finish_ms")],
        seeds: 20,
    },
];

/// The defaults of **Measure**: the setting to compare, and the settings under which to measure.
pub(crate) const STUDY: StudyDefaults =
    StudyDefaults { compared_setting: Some("keys"), many_runs_query: "workload=probe" };
