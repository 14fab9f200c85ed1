//! The pattern's settings, with their options, ranges and defaults. They determine how many
//! followers must acknowledge a write, and how often the leader resends its log. The labels and
//! help texts are in `text/settings.rs`.

use super::text::SETTINGS;
use crate::engine::algorithm;
use crate::engine::algorithm::Line;
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::{Group, Latency, Param, Value, Values, choice};
use sim::{Lines, Span};

settings! {
    /// The pattern with its settings.
    pub struct LeaderFollower with SETTINGS {
        /// The acknowledgments that the leader waits for before it confirms a write.
        replication: Replication;
        /// The node that answers a read, and whether it must first have all that the user wrote or
        /// saw.
        reads: Reads;
        /// The mean time that a change takes to get from the leader to a follower.
        lag: Span, range(|_| (10_000, 5_000_000)), default(|_| Value::Span(Span::ms(200)));
        /// Number of nodes, including the leader.
        nodes: u16, range(|_| (2, 5)), default(|_| Value::Number(3));
        /// The distribution of the lag.
        latency: Latency, group(Group::Network), default(|_| Value::Choice("uniform"));
        /// The time that a user waits for a reply.
        timeout: Span, group(Group::More), range(|_| (100_000, 60_000_000)),
            default(|_| Value::Span(Span::seconds(2)));
        /// The scripted commands and faults.
        workload: Workload, group(Group::More);
    }
    and {
        /// The rules that the `off` setting switches off.
        off: Lines = Param::off(algorithm::RULE_OPTIONS), |it| off::<Line>(&algorithm::RULES, it);
    }
    so {
        /// The run's seed, from which the `writes` workload draws its moment of failure.
        seed: u64 = |it: &Values| it.number("seed").unsigned_abs();
        /// Whether the network neither loses nor duplicates messages. The formulas that predict the
        /// metrics assume this.
        is_reliable: bool = |it: &Values| it.count("loss") == 0 && it.count("dup") == 0;
    }
}

choice! {
    /// The acknowledgments that the leader waits for before it confirms a write.
    pub(crate) enum Replication {
        Async = "async", "asynchronous: the leader confirms at once";
        Semi = "semi", "semi-synchronous: the leader waits for one follower";
        Sync = "sync", "synchronous: the leader waits for every follower";
    }
}

choice! {
    /// The node that answers a read, and whether it must first have all that the user wrote or saw.
    pub(crate) enum Reads {
        Session = "session", "a node answers once it has all that the user wrote or saw";
        Any = "any", "any node answers at once";
        Leader = "leader", "every read goes to the leader";
    }
}

choice! {
    /// The scripted commands and faults.
    pub(crate) enum Workload {
        Story = "story", "Ana saves, and both users reload while one follower is slow";
        Reload = "reload", "Ana saves, and then reloads at a random follower";
        Writes = "writes", "Ana keeps saving until the leader is cut off and replaced";
    }
}

/// Returns the timeouts within which a follower can acknowledge a change. With a constant lag, it
/// does so even before the leader resends.
pub(super) fn working_timeout(values: &Values) -> (i64, i64) {
    let lag = values.span("lag").0.cast_signed();
    let least = match values.choice("latency") {
        Latency::Constant => 2 * lag + 40_000,
        Latency::Uniform => (2 * lag).max(160_000),
        Latency::Exponential => 5 * lag + 40_000,
    };
    (least, i64::MAX)
}

impl LeaderFollower {
    /// Returns the number of followers.
    pub(super) fn followers(&self) -> u16 {
        self.nodes - 1
    }

    /// Returns the number of followers that must have a write before it is confirmed.
    pub(super) fn acks_needed(&self) -> u16 {
        match self.replication {
            Replication::Async => 0,
            Replication::Semi => 1,
            Replication::Sync => self.followers(),
        }
    }

    /// Returns the time after which the leader sends an unacknowledged log again.
    pub(super) fn resend_interval(&self) -> Span {
        Span(self.timeout.0 / 2)
    }
}
