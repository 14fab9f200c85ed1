//! The SWIM settings, such as the number of members, with their ranges and defaults. Two values are
//! derived from the period: the ping timeout, and how late a timer may fire before a member
//! concludes that it was paused. Labels and help texts are in `text/swim/settings.rs`.

use crate::Detector;
use crate::engine::algorithm::{Line, RULES};
use crate::text::swim::{PROBE, SETTINGS};
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::{Group, Params, Value, Values, choice};
use sim::Span;

settings! {
    /// The SWIM settings.
    pub(crate) struct Config with SETTINGS {
        /// Number of members.
        members: u16, range(|_| (3, 200)), default(|_| Value::Number(8)), applies_when(uses_swim);
        /// The protocol period, in which each member sends one probe.
        period: Span, range(|_| (50_000, 60_000_000)),
            default(|_| Value::Span(Span::seconds(1))), applies_when(uses_swim);
        /// Number of members that are asked to probe indirectly.
        k: u32, range(|_| (0, 10)), default(|_| Value::Number(3)), applies_when(uses_swim);
        /// The suspicion multiplier. In a group of n, the minimum suspicion timeout is this value
        /// times max(1, log10 n) periods. With 0, members are declared dead without being suspected
        /// first.
        suspicion: u32, range(|_| (0, 20)), default(|_| Value::Number(4)), applies_when(uses_swim);
        /// The retransmit multiplier λ. In a group of n, each update is sent λ·⌈log10(n + 1)⌉
        /// times, so 0 disables gossip.
        gossip: u32, range(|_| (0, 20)), default(|_| Value::Number(4)), applies_when(uses_swim);
        /// The selection of probe targets.
        probe: Order, applies_when(uses_swim);
        /// Number of periods after which a member stops probing, or 0 for no limit.
        periods: u32, group(Group::More), range(|_| (0, 10_000)), default(|_| Value::Number(0)),
            applies_when(uses_swim);
    }
    and {}
    so {
        /// Lost messages per 1,000. Only the formulas that predict the metrics read this. The
        /// members do not.
        loss: u32 = |it: &Values| it.count("loss");
        /// Duplicated messages per 1,000.
        copies: u32 = |it: &Values| it.count("dup");
    }
}

choice! {
    /// The selection of probe targets.
    pub(crate) enum Order with PROBE {
        RoundRobin = "round-robin";
        Random = "random";
        Everybody = "everybody";
    }
}

fn uses_swim(values: &Values) -> bool {
    values.choice::<Detector>("detector") == Detector::Swim
}

/// Returns the SWIM parameters.
pub(crate) fn params() -> Params {
    Config::settings()
}

/// Reads the SWIM settings. Switching off a rule overrides the matching setting. For example,
/// `off=time-to-refute` sets `suspicion` to 0. This keeps derived values correct, such as the
/// suspicion timeout and the length of a run.
pub(crate) fn read(values: &Values) -> Config {
    let off = off::<Line>(&RULES, values);
    let unless = |line: Line, value: u32| if off.intersects(line.into()) { 0 } else { value };
    let config = Config::set(values);
    let probe = match config.probe {
        Order::RoundRobin if off.intersects(Line::ShuffledRound.into()) => Order::Random,
        probe => probe,
    };
    Config {
        k: unless(Line::AskOthers, config.k),
        suspicion: unless(Line::TimeToRefute, config.suspicion),
        gossip: unless(Line::SpreadNews, config.gossip),
        probe,
        ..config
    }
}

impl Config {
    /// Returns the ping timeout, after which indirect probes start. It is a third of the period,
    /// since the SWIM paper requires a period of at least three round trips.
    pub(crate) fn ping_timeout(&self) -> Span {
        Span(self.period.0 / 3)
    }

    /// Returns how late a timer may fire before the member concludes that it was paused.
    pub(crate) fn pause_tolerance(&self) -> Span {
        self.ping_timeout()
    }
}
