//! The pattern's settings, with their options, ranges and defaults. They determine how long retries
//! can go on (the retry window), and whether keys expire too soon. The backoff before each retry is
//! computed in `engine/phone.rs`.

use crate::engine::algorithm;
use crate::engine::algorithm::Line;
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::{Choice, Group, Param, Params, Phrase, Switch, Value, Values, choice, phrase};
use sim::{Lines, Span};

/// The default number of requests for one purchase.
pub(super) const DEFAULT_ATTEMPTS: u32 = 5;

const SETTINGS: &[Phrase] = &[
    phrase("keys", "Idempotency keys", "Whether every attempt at a purchase carries the same key"),
    phrase("attempts", "Attempts", "How many requests a phone sends before it gives up"),
    phrase("backoff", "Backoff", "How long a phone waits between a timeout and its retry"),
    phrase("timeout", "Timeout", "How long a phone waits for a reply"),
    phrase("work", "Time to charge", "How long the service works on one request"),
    phrase("key_ttl", "Key lifetime", "Whether the service forgets a key, and after how long"),
    phrase("customers", "Customers", "How many customers pay at the same moment, including Ana"),
    phrase("workload", "Scripted faults", "What happens without any intervention of yours"),
];

settings! {
    /// The pattern with its settings.
    pub struct Idempotency with SETTINGS {
        /// Whether requests carry idempotency keys.
        keys: bool, default(|_| Value::Choice(Switch::On.word()));
        /// Maximum number of requests for one purchase.
        attempts: u32, range(|_| (1, 20)), default(|_| Value::Number(DEFAULT_ATTEMPTS.into()));
        /// The sleep between a timeout and the retry.
        backoff: Backoff, default(|_| Value::Choice(Backoff::Jitter.word()));
        /// How long a phone waits for a reply.
        timeout: Span, range(|_| (100_000, 10_000_000)), default(|_| Value::Span(Span::seconds(1)));
        /// How long a charge takes.
        work: Span, range(|_| (10_000, 10_000_000)), default(|_| Value::Span(Span::ms(300)));
        /// How long the service keeps a key, or `None` for no limit.
        key_ttl: Option<Span>, range(|_| (1_000_000, 3_600_000_000)),
            default(|_| Value::Span(Span::seconds(60))),
                applies_when(|values| values.is_on("keys"));
        /// Number of customers, including Ana.
        customers: u32, range(|_| (1, 60)), default(|_| Value::Number(1));
        /// The scripted workload.
        workload: Workload, group(Group::More);
    }
    and {
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
    }
    so {
        /// The network's loss rate in thousandths. Only the formulas in `checks/theory.rs` read it.
        loss: u32 = |values: &Values| values.count("loss");
        /// The network's duplication rate in thousandths. Only `checks/theory.rs` reads it.
        duplication: u32 = |values: &Values| values.count("dup");
    }
}

choice! {
    /// The sleep between a timeout and the retry.
    pub enum Backoff {
        None = "none", "it retries at once";
        Doubling = "doubling", "it waits 1, 2, 4 and then always 8 seconds";
        Jitter = "jitter", "it waits a random time of up to 1, 2, 4 and then 8 seconds";
    }
}

choice! {
    /// The scripted workload.
    pub(crate) enum Workload {
        Scenario = "scenario", "Ana pays, and the first “Paid” is lost";
        Probe = "probe", "Ana pays, without any scripted fault";
    }
}

pub(super) fn params() -> Params {
    Idempotency::settings().working("key_ttl", lasting_ttls)
}

/// Returns the range of key lifetimes that outlast all retries, from a whole number of seconds.
fn lasting_ttls(values: &Values) -> (i64, i64) {
    let window = Idempotency::set(values).retry_window();
    (window.0.next_multiple_of(Span::seconds(1).0).cast_signed(), i64::MAX)
}

impl Idempotency {
    pub(super) fn is_on(&self, rule: Line) -> bool {
        !self.off.intersects(rule.into())
    }

    pub(super) fn has_retries(&self) -> bool {
        self.attempts > 1 && self.is_on(Line::Retry)
    }

    pub(super) fn has_crowd(&self) -> bool {
        self.customers > 1
    }

    /// Returns the longest time from the first attempt at a purchase to the last.
    pub(super) fn retry_window(&self) -> Span {
        let gap = |attempt| self.timeout.0 + self.backoff.limit(attempt).0;
        Span((1..self.attempts).map(gap).sum())
    }

    /// Returns how long keys are kept, but only if that is less than the retry window.
    pub(super) fn short_ttl(&self) -> Option<Span> {
        self.key_ttl.filter(|ttl| self.keys && *ttl < self.retry_window())
    }
}
