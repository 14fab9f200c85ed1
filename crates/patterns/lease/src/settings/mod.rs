//! The lease pattern's settings, with their ranges, defaults and options, and the timeout for
//! writes and reads. The defaults of `renew`, `deadline` and `retry` are fractions of the lease
//! duration. Labels and help texts are in `text/settings.rs`.

pub(crate) mod working_ranges;

use super::text::{COORDINATION, COORDINATOR, MISTAKE, SETTINGS, WORKLOAD};
use crate::engine::algorithm::{self, Line};
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::phrase::phrase_by_id;
use lesson::{Choice, Group, Latency, Param, Switch, Value, Values, choice};
use sim::time::TRUE_RATE_PPM;
use sim::{Lines, Span};

settings! {
    /// The pattern with its settings.
    pub struct Lease with SETTINGS {
        /// Whether there are leases.
        coordination: Coordination;
        /// How long a coordinator reserves the lease for its holder, on the coordinator's own
        /// clock.
        lease: Span, range(|_| (500_000, 60_000_000)), default(|_| Value::Span(Span::seconds(5)));
        /// The renewal interval, measured from one request to the next.
        renew: Span, range(|it| within_the_lease(it, 1)),
            default(|it| Value::Span(percent_of(it, "lease", 40))),
            applies_when(leased);
        /// How long a holder uses its lease, on its own clock, counted from just before its
        /// request.
        deadline: Span, range(|it| within_the_lease(it, 2)),
            default(|it| Value::Span(percent_of(it, "lease", 66))),
            applies_when(leased);
        /// The timeout before a request is retried.
        retry: Span, group(Group::More), range(retry_range), default(default_retry),
            applies_when(leased);
        /// Number of nodes that serve the price.
        nodes: u16, range(|_| (2, 5)), default(|_| Value::Number(2));
        /// Whether the store rejects a write whose token is lower than one that it has already
        /// seen.
        fencing: bool, default(|_| Value::Choice(Switch::On.word())), applies_when(leased);
        /// The kind of coordinator.
        keeping as coordinator: Keeping, applies_when(leased);
        /// The time from a node's check that it holds the lease until it sends its write.
        work: Span, group(Group::More), range(|_| (0, 1_000_000)),
            default(|_| Value::Span(Span::ms(20))), applies_when(leased);
        /// The events that happen without user input: the story's script, or a random crash.
        workload: Workload, group(Group::More), applies_when(leased);
        /// The latency of an fsync.
        force: Span, group(Group::More), range(|_| (0, 1_000_000)),
            default(|_| Value::Span(Span::ms(10))), applies_when(durable);
    }
    and {
        /// The drift of Node A's clock, in parts per million. Positive is fast.
        skew_ppm: i32 = clock_param("skew", 4, "%", |_| (-500_000, 500_000)),
            |it: &Values| it.number("skew") as i32;
        /// The offset of Node A's clock, in microseconds. Positive is ahead.
        offset_us: i64 = clock_param("offset", 3, "s", |_| (-10_000, 10_000)),
            |it: &Values| it.number("offset") * 1_000;
        /// The distribution of network delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way network delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(20))), |it: &Values| it.span("delay");
        /// The legacy way to switch off a rule, kept so that old links work. `off` replaces it.
        mistake: Mistake = Param::mistake::<Mistake>().applies_when(leased)
            .options_available_when(is_applicable),
            |it: &Values| it.choice("mistake");
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES).applies_when(leased),
            |it| off::<Line>(&algorithm::RULES, it);
    }
}

/// Whether the settings use leases. Most other settings apply only if they do.
fn leased(values: &Values) -> bool {
    values.choice::<Coordination>("coordination") == Coordination::Lease
}

/// Whether leases are written to disk with fsync.
fn durable(values: &Values) -> bool {
    leased(values) && values.choice::<Keeping>("coordinator") == Keeping::Durable
}

/// Whether `mistake` breaks a rule that these settings use.
fn is_applicable(values: &Values, mistake: &str) -> bool {
    match Mistake::read(mistake) {
        Some(Mistake::NoWait) => !durable(values),
        Some(Mistake::LowerTokens) => values.is_on("fencing"),
        _ => true,
    }
}

/// Returns a percentage of the duration setting `id`. A setting can depend only on those that are
/// declared before it.
fn percent_of(values: &Values, id: &str, percent: u64) -> Span {
    Span((values.span(id).0 * percent / 100).max(1))
}

fn within_the_lease(values: &Values, least_percent: u64) -> (i64, i64) {
    (percent_of(values, "lease", least_percent).0 as i64, values.span("lease").0 as i64)
}

/// Returns the longest retry interval, in microseconds, that satisfies the rule of Kubernetes'
/// client-go library: deadline > 1.2 · retry.
fn longest_retry(values: &Values) -> u64 {
    (values.span("deadline").0 * 5 - 1) / 6
}

fn retry_range(values: &Values) -> (i64, i64) {
    (percent_of(values, "lease", 1).0 as i64, longest_retry(values) as i64)
}

fn default_retry(values: &Values) -> Value {
    let (least, most) = (percent_of(values, "lease", 1).0, longest_retry(values));
    Value::Span(Span((values.span("renew").0 / 4).clamp(least, most)))
}

/// Creates a parameter for Node A's clock.
fn clock_param(
    id: &str,
    decimals: u8,
    unit: &'static str,
    range: fn(&Values) -> (i64, i64),
) -> Param {
    let phrase = phrase_by_id(id, SETTINGS);
    let param = Param::number(phrase.id, phrase.title, decimals, unit).about(phrase.text);
    param.range(range).default(|_| Value::Number(0)).applies_when(leased)
}

choice! {
    /// Whether there are leases.
    pub(crate) enum Coordination with COORDINATION {
        Lease = "lease";
        None = "none";
    }
}

choice! {
    /// The kind of coordinator: in memory, on disk or replicated.
    pub(crate) enum Keeping with COORDINATOR {
        Single = "single";
        Durable = "durable";
        Replicated = "replicated";
    }
}

choice! {
    /// The events that happen without user input: the story's script, or a crash of the holder at a
    /// random moment.
    pub(crate) enum Workload with WORKLOAD {
        Story = "story";
        Crash = "crash";
    }
}

choice! {
    /// A value of the legacy `mistake` setting, which switches off one rule. `off` replaces it.
    pub(crate) enum Mistake with MISTAKE {
        None = "none";
        FromAnswer = "from-answer";
        WallClock = "wall-clock";
        NoWait = "no-wait";
        RenewExpired = "renew-expired";
        LowerTokens = "lower-tokens";
        SameToken = "same-token";
    }
}

impl Lease {
    /// Whether nodes use leases, which is false for `coordination=none`.
    pub(super) fn is_leased(&self) -> bool {
        self.coordination == Coordination::Lease
    }

    /// Returns the initial rate of Node A's clock, in parts per million.
    pub(crate) fn skewed_rate_ppm(&self) -> u32 {
        TRUE_RATE_PPM.saturating_add_signed(self.skew_ppm)
    }

    /// Returns the timeout for a client's write and for a trader's read.
    pub(crate) fn reply_timeout(&self) -> Span {
        self.delay.times(50).max(Span::ms(200))
    }
}
