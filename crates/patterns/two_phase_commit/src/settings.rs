//! Two-phase commit's settings, with their options, ranges and defaults. The default vote timeout
//! and retry interval follow from how long messages and fsyncs take. Only some protocols allow
//! backup coordinators. The labels and help texts are in `text/settings.rs`.

use super::text::{MISTAKE, PROTOCOL, SETTINGS};
use crate::engine::algorithm::{self, Line};
use lesson::algorithm::off;
use lesson::kit::settings::{Setting, settings};
use lesson::phrase::phrase_by_id;
use lesson::{Choice, Group, Latency, Param, Value, Values, choice};
use sim::{Lines, Span};

settings! {
    /// The pattern with its settings.
    pub struct TwoPhaseCommit with SETTINGS {
        /// The commit protocol.
        variant as protocol: Variant, default(|_| Value::Choice(Variant::Basic.word())),
            aliases(&[
                ("basic", "2pc"),
                ("three-phase", "3pc"),
                ("three-phase", "three-phase commit"),
            ]);
        /// Number of participants, each with one account.
        participants: u16, range(|_| (2, 6)), default(|_| Value::Number(2));
        /// Number of scripted transfers that start at the same time.
        concurrent: u32, range(|_| (1, 4)), default(|_| Value::Number(1));
    }
    and {
        /// The amount of each scripted transfer, in dollars.
        amount: i64 = dollars_param("amount", |_| (1, 1_000_000), |_| Value::Number(1_000)),
            |it: &Values| it.number("amount");
        /// The initial balance of every account, in dollars.
        balance: i64 = dollars_param("balance", |_| (0, 1_000_000), |_| Value::Number(2_500)),
            |it: &Values| it.number("balance");
        /// The distribution of message delays.
        latency: Latency = Param::latency::<Latency>(), |it: &Values| it.choice("latency");
        /// The mean one-way delay.
        delay: Span = Param::delay(|_| Value::Span(Span::ms(10))), |it: &Values| it.span("delay");
        /// The duration of a forced write (fsync).
        force: Span = span_param("force").range(|_| (0, 1_000_000))
            .default(|_| Value::Span(Span::ms(10))), |it: &Values| it.span("force");
        /// The coordinator's timeout for votes.
        vote_timeout: Span =
            timeout_param("vote_timeout", |values| default_timeout(values, 20, 10)),
            |it: &Values| it.span("vote_timeout");
        /// The retry interval for unanswered requests.
        retry: Span = timeout_param("retry", |values| default_timeout(values, 8, 2)),
            |it: &Values| it.span("retry");
        /// Number of nodes that store the coordinator's decisions, including the coordinator.
        coordinators: u16 = <u16 as Setting>::param(phrase_by_id("coordinators", SETTINGS))
            .range(|_| (1, 5)).default(|_| Value::Number(1)).applies_when(can_be_replicated),
            |it: &Values| if can_be_replicated(it) {
                <u16 as Setting>::read(it, "coordinators")
            } else {
                1
            };
        /// The legacy way to switch off a rule, kept for old links. `off` can do the same.
        mistake: Mistake = Param::mistake::<Mistake>(), |it: &Values| it.choice("mistake");
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
    }
}

fn dollars_param(
    id: &str,
    range: fn(&Values) -> (i64, i64),
    default: fn(&Values) -> Value,
) -> Param {
    <u32 as Setting>::param(phrase_by_id(id, SETTINGS)).range(range).default(default)
}

/// Whether the chosen protocol supports a replicated coordinator. Only the basic and the
/// presumed-abort protocol support one. In the others, replication is useless: either the
/// participants can decide without the coordinator, or there is no vote to decide on.
fn can_be_replicated(values: &Values) -> bool {
    matches!(values.choice("protocol"), Variant::Basic | Variant::PresumedAbort)
}

fn span_param(id: &str) -> Param {
    <Span as Setting>::param(phrase_by_id(id, SETTINGS))
}

/// Returns a timeout parameter.
fn timeout_param(id: &str, default: fn(&Values) -> Value) -> Param {
    span_param(id).group(Group::More).range(|_| (1_000, 60_000_000)).default(default)
}

/// Returns the time that the given numbers of message delays and forced writes take on average,
/// clamped to the range of a timeout.
fn default_timeout(values: &Values, delays: u64, writes: u64) -> Value {
    let (delay, force) = (values.span("delay"), values.span("force"));
    Value::Span(Span((delay.0 * delays + force.0 * writes).clamp(1_000, 60_000_000)))
}

choice! {
    /// The commit protocol.
    pub(crate) enum Variant with PROTOCOL {
        None = "none";
        Basic = "basic";
        PresumedAbort = "presumed-abort";
        Cooperative = "cooperative";
        ThreePhase = "three-phase";
        Saga = "saga";
    }
}

choice! {
    /// A deliberately disabled rule. The `off` parameter can disable any rule of the algorithm.
    pub(crate) enum Mistake with MISTAKE {
        None = "none";
        VoteEarly = "vote-early";
        DecideAlone = "decide-alone";
        SendEarly = "send-early";
        ForgetPrepared = "forget-prepared";
        NoLocks = "no-locks";
    }
}
