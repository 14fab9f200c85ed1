//! The idempotency experiments, such as the retry storm, the parameter sweeps of **Many runs**
//! and the defaults of **Measure**. The titles and hints are in `text/experiments.rs`.
//!
//! An experiment is a prepared run that demonstrates a claim, or shows what breaks when one rule is
//! switched off.

use super::text;
use crate::kit::tables::Experiments;
use crate::lesson::{Plot, Preset, Setting, Spacing, Study, Sweep};

const EXPERIMENTS: Experiments = Experiments(text::EXPERIMENTS);

pub(super) const PRESETS: &[Preset] = &[
    EXPERIMENTS.claim(
        1,
        "at-most-once",
        "keys=off&attempts=1&skip=all&do=0.drop.Ana-S.1~100ms.pay.Ana",
    ),
    EXPERIMENTS.claim(
        1,
        "paid-unknown",
        "keys=off&attempts=1&skip=all&do=0.drop.S-Ana.1~100ms.pay.Ana",
    ),
    EXPERIMENTS.claim(2, "still-running", "backoff=none&work=2.5s&skip=all&do=100ms.pay.Ana"),
    EXPERIMENTS.claim(
        3,
        "key-expires",
        "skip=all&do=0.drop.S-Ana.1~100ms.pay.Ana~600ms.pause.Ana~90s.resume.Ana",
    ),
    EXPERIMENTS.claim(
        4,
        "storm",
        "attempts=20&backoff=none&key_ttl=off&customers=40&workload=probe",
    ),
    EXPERIMENTS.claim(
        4,
        "waves",
        "attempts=20&backoff=doubling&key_ttl=off&customers=40&workload=probe",
    ),
    EXPERIMENTS.claim(4, "jitter", "attempts=20&key_ttl=off&customers=40&workload=probe"),
    EXPERIMENTS.claim(5, "order-twice", "skip=all&do=0.drop.W-S.1~100ms.pay.Ana"),
    EXPERIMENTS.broken("new-key", "off=same-key&skip=all&do=0.drop.S-Ana.1~100ms.pay.Ana"),
    EXPERIMENTS
        .broken("overlap", "backoff=none&work=2.5s&off=in-progress&skip=all&do=100ms.pay.Ana"),
    EXPERIMENTS
        .broken("two-writes", "off=atomic&skip=all&do=100ms.pay.Ana~460ms.crash.S~800ms.restart.S"),
    EXPERIMENTS.broken("two-parcels", "off=ship-once&skip=all&do=0.drop.W-S.1~100ms.pay.Ana"),
    EXPERIMENTS.claim(
        5,
        "outbox-crash",
        "skip=all&do=100ms.pay.Ana~200ms.crash.S.0~800ms.restart.S",
    ),
];

const LOSS_RATES: &[&str] = &["0%", "10%", "20%", "30%", "40%", "50%"];

pub(super) const SWEEPS: &[Sweep] = &[
    Sweep {
        name: "requests",
        title: "How many requests does a purchase take?",
        watch: "An attempt succeeds only if both its request and its reply arrive. More attempts \
                cost few extra requests, and far more customers learn that they have paid.",
        claim: 1,
        base: "workload=probe",
        over: "loss",
        values: LOSS_RATES,
        spacing: Spacing::Linear,
        lines: &[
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
        claim: 2,
        base: "workload=probe",
        over: "loss",
        values: LOSS_RATES,
        spacing: Spacing::Linear,
        lines: &[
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
        claim: 4,
        base: "workload=probe&attempts=20&key_ttl=off",
        over: "customers",
        values: &["4", "12", "20", "40", "60"],
        spacing: Spacing::Linear,
        lines: &[
            Setting { name: "no backoff", link: "backoff=none" },
            Setting { name: "doubling", link: "backoff=doubling" },
            Setting { name: "jitter", link: "backoff=jitter" },
        ],
        plots: &[Plot::of("requests"), Plot::of("finish_ms")],
        seeds: 20,
    },
];

/// Returns the defaults of **Measure**: the setting to compare, and the settings under which to
/// measure.
pub(super) fn study() -> Study {
    Study { compare: Some("keys"), measure: "workload=probe" }
}
