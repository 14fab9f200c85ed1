//! The sharding pattern's settings, with their ranges and defaults. The story uses a small table of
//! fixed hashes. A run with more carts, nodes or virtual nodes than that table covers gets random
//! hashes. The labels and help texts are in `text/settings.rs`.

use super::text::SETTINGS;
use crate::engine::algorithm::{self, Line};
use crate::engine::placement::KEY_MAX;
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::{Choice, Group, Latency, Param, Params, Value, Values, choice};
use sim::{Lines, Span};

choice! {
    /// The function that maps a hash to a node.
    pub(super) enum Placement {
        Ring = "ring", "the next node clockwise on a ring (consistent hashing)";
        Mod = "mod", "the hash mod the number of nodes";
    }
}

choice! {
    /// The source of the hashes of carts, and of the nodes' positions on the ring.
    pub(super) enum Hashes {
        Story = "story", "fixed, from 0 to 99: for up to 4 nodes, 3 virtual nodes and 12 carts";
        Random = "random", "32 bits that depend on the seed; carts are numbered from 1";
    }
}

settings! {
    /// The values of the settings.
    pub(super) struct Settings with SETTINGS {
        placement: Placement;
        nodes: u16, range(|_| (2, 7)), default(|_| Value::Number(3));
        vnodes: u16, range(|_| (1, 256)), default(|_| Value::Number(3)), applies_when(has_ring);
        carts: u16, range(|_| (1, KEY_MAX.into())), default(|_| Value::Number(12));
        hashes: Hashes, group(Group::More),
            default(|it| Value::Choice(effective_hashes(it, Hashes::Story).word())),
            options_available_when(|it, word| word == Hashes::Random.word() || fits_story(it));
        traffic: u32, group(Group::More), range(|_| (0, 100)), default(|_| Value::Number(0));
    }
    and {
        /// The percentage of the traffic that asks for the hot cart.
        hot: u32 = hot_param(), |it: &Values| if has_traffic(it) { it.count("hot") } else { 0 };
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        off: Lines = Param::off(algorithm::RULE_OPTIONS), |it| off::<Line>(&algorithm::RULES, it);
        /// How long the app server waits for a reply.
        timeout: Span = timeout_param(), |it: &Values| it.span("timeout");
        /// The interval at which an unacknowledged map or handoff is sent again.
        resend: Span = resend_param(), |it: &Values| it.span("resend");
        /// Whether the app server answers the traffic's views of the hot cart from a cache.
        cache: bool = cache_param(), |it: &Values| has_traffic(it) && it.is_on("cache");
    }
}

impl Settings {
    pub(super) fn params() -> Params {
        Settings::settings()
    }

    /// Reads the settings and adjusts two of them. Without a ring, `vnodes` is 0. If the story has
    /// too few fixed hashes for these settings, `hashes` is `Random`.
    pub(super) fn new(values: &Values) -> Settings {
        let parsed = Settings::set(values);
        let vnodes = if has_ring(values) { parsed.vnodes } else { 0 };
        Settings { vnodes, hashes: effective_hashes(values, parsed.hashes), ..parsed }
    }

    /// Returns the interval at which the app server asks for the map while it waits for a silent
    /// node. It is well below the timeout, or the request would end before the first attempt.
    pub(super) fn fetch_interval(&self) -> Span {
        self.resend.min(Span(self.timeout.0 / 4))
    }
}

fn hot_param() -> Param {
    Param::number("hot", "Hot cart's share", 0, "%")
        .about("How much of the traffic asks for one cart; the rest visits all carts in turn")
        .group(Group::More)
        .range(|_| (0, 100))
        .default(|_| Value::Number(0))
        .applies_when(has_traffic)
}

fn cache_param() -> Param {
    Param::switch("cache", "Cache")
        .about("Whether the app server answers the traffic for the hot cart from its own copy")
        .group(Group::More)
        .applies_when(has_traffic)
}

fn timeout_param() -> Param {
    Param::span("timeout", "Timeout")
        .about("How long the app server waits for a reply before it gives up")
        .group(Group::More)
        .range(|_| (100_000, 5_000_000))
        .default(|_| Value::Span(Span::seconds(2)))
}

/// The minimum exceeds the mean round trip of a handoff. With less, a blocked move would always
/// have a message in flight, and its run would never come to rest.
fn resend_param() -> Param {
    Param::span("resend", "Resend after")
        .about("How long a sender waits before it repeats an unacknowledged map or handoff")
        .group(Group::More)
        .range(|_| (150_000, 2_000_000))
        .default(|_| Value::Span(Span::ms(500)))
}

fn has_ring(values: &Values) -> bool {
    values.choice::<Placement>("placement") == Placement::Ring
}

fn has_traffic(values: &Values) -> bool {
    values.number("traffic") > 0
}

/// Whether the story's fixed hashes suffice for this many carts, nodes and virtual nodes.
fn fits_story(values: &Values) -> bool {
    let has_points = !has_ring(values) || values.number("vnodes") <= 3;
    has_points && values.number("nodes") <= 4 && values.number("carts") <= 12
}

/// Returns `wanted`, or `Random` if the story has too few fixed hashes for these settings.
fn effective_hashes(values: &Values, wanted: Hashes) -> Hashes {
    if fits_story(values) { wanted } else { Hashes::Random }
}
