//! The quorum pattern's settings, such as N, R, W and the timeout, with their ranges and defaults.
//! Also derives whether quorums overlap, and whether versions carry timestamps. Labels and help
//! texts are in `text/settings.rs`. The retry interval of hinted handoff is in
//! `engine/hinted_handoff.rs`.

use super::Latency;
use super::text::{CONFLICT, CONTACT, HANDOFF, MISTAKE, SETTINGS, WORKLOAD};
use crate::engine::algorithm::{self, Line};
use crate::engine::message::OpKind;
use lesson::algorithm::off;
use lesson::kit::settings::settings;
use lesson::{Choice, Group, Param, Switch, Value, Values, choice};
use sim::{Lines, NodeId, Span};

settings! {
    /// The pattern with its settings.
    pub struct Quorum with SETTINGS {
        /// N, the number of replicas.
        n: u16, range(|_| (1, 9)), default(|_| Value::Number(5));
        /// R, the number of replies that a read waits for.
        r: u16, range(up_to_n), default(majority);
        /// W, the number of acknowledgments that a write waits for.
        w: u16, range(up_to_n), default(majority);
        /// Whether a read repairs the stale copies it finds.
        read_repair: bool, default(|_| Value::Choice(Switch::On.word()));
        /// Whether to use the ABD algorithm (Attiya, Bar-Noy, Dolev): a read writes its result back
        /// before it answers, and a write first asks for the newest version.
        write_back: bool;
        /// The handling of writes to unresponsive clinics.
        handoff: Handoff, aliases(&[("hints", "hinted handoff")]);
        /// The conflict resolution policy.
        conflict: Conflict;
        /// The mean interval between a clinic's anti-entropy exchanges, or `None` for no
        /// anti-entropy.
        anti_entropy: Option<Span>, range(|_| (5_000, 60_000_000));
        /// Number of doctors.
        clients: u16, group(Group::More), range(|_| (1, 4)), default(|_| Value::Number(2));
        /// The distribution of message delays.
        latency: Latency, group(Group::Network),
            default(|_| Value::Choice(Latency::Uniform.word()));
        /// The mean one-way delay of the constant, uniform and exponential distributions.
        delay: Span, group(Group::Network), range(|_| (100, 1_000_000)),
            default(|_| Value::Span(Span::ms(5)));
        /// The request timeout.
        timeout: Span, group(Group::More), range(|_| (1_000, 60_000_000)), default(default_timeout);
        /// Whether a request goes to all replicas or only to a quorum.
        contact: Contact, group(Group::More);
        /// The scripted workload.
        workload: Workload, group(Group::More);
        /// Number of consecutive writes before the read, with `workload=probe`.
        writes: u32, group(Group::More), range(|_| (1, 20)), default(|_| Value::Number(1)),
            applies_when(is_probe);
        /// Delay between the last write and the read in the probe workload.
        after: Span, group(Group::More), range(|_| (0, 60_000_000)),
            default(|_| Value::Span(Span(0))), applies_when(is_probe);
        /// The legacy form of `off`, kept for links from the first release. It disables one rule.
        mistake: Mistake, group(Group::Mistake);
    }
    and {
        /// Lines of the algorithm that are switched off.
        off: Lines = Param::off(algorithm::OFF_VALUES), |it| off::<Line>(&algorithm::RULES, it);
    }
}

fn majority(values: &Values) -> Value {
    Value::Number(values.number("n") / 2 + 1)
}

fn up_to_n(values: &Values) -> (i64, i64) {
    (1, values.number("n"))
}

fn default_timeout(values: &Values) -> Value {
    Value::Span(match values.choice("latency") {
        Latency::Constant | Latency::Uniform | Latency::Exponential => {
            values.span("delay").times(20)
        }
        _ => Span::seconds(10),
    })
}

/// Returns the timeouts that a request to healthy clinics almost never reaches.
pub(super) fn working_timeout(values: &Values) -> (i64, i64) {
    let Value::Span(usual) = default_timeout(values) else { unreachable!("a timeout is a span") };
    (usual.0.cast_signed() / 2, i64::MAX)
}

/// Returns the intervals at which one exchange is usually over before the next begins.
pub(super) fn working_anti_entropy(values: &Values) -> (i64, i64) {
    (values.span("delay").times(8).0.cast_signed(), i64::MAX)
}

fn is_probe(values: &Values) -> bool {
    values.choice::<Workload>("workload") == Workload::Probe
}

choice! {
    /// The handling of writes to unresponsive clinics (hinted handoff).
    pub enum Handoff with HANDOFF {
        Off = "off";
        Hints = "hints";
        Sloppy = "sloppy";
    }
}

choice! {
    /// The conflict resolution policy.
    pub enum Conflict with CONFLICT {
        LastWriterWins = "last-writer-wins";
        Siblings = "siblings";
    }
}

choice! {
    /// Whether a request goes to all replicas or only to a quorum.
    pub(crate) enum Contact with CONTACT {
        All = "all";
        Quorum = "quorum";
    }
}

choice! {
    /// The scripted workload.
    pub(crate) enum Workload with WORKLOAD {
        Scenario = "scenario";
        Probe = "probe";
        Busy = "busy";
        Empty = "empty";
    }
}

choice! {
    /// The rules that the legacy `mistake` setting can disable. The newer `off` can disable any.
    pub(crate) enum Mistake with MISTAKE {
        None = "none";
        CountDuplicates = "count-duplicates";
        FirstReply = "first-reply";
        ArrivalOrder = "arrival-order";
        Forgetful = "forgetful";
    }
}

impl Quorum {
    /// Whether versions carry timestamps in addition to counters.
    pub(super) fn uses_timestamps(&self) -> bool {
        !self.keeps_siblings() && !self.is_enabled(Line::AskFirst)
    }

    /// Whether concurrent values are all kept as siblings, instead of the last writer winning.
    pub(super) fn keeps_siblings(&self) -> bool {
        self.conflict == Conflict::Siblings
    }

    /// Whether this node is a replica rather than a fallback node.
    pub(crate) fn is_replica(&self, node: NodeId) -> bool {
        node.0 < self.n
    }

    /// Returns the N replicas.
    pub(crate) fn replicas(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.n).map(NodeId)
    }

    /// Returns the number of replicas that must answer a request of this kind.
    pub(super) fn replicas_needed(&self, kind: OpKind) -> u16 {
        let (r, w) = (self.replies_needed(), self.acks_needed().max(1));
        match kind {
            OpKind::Read if self.is_enabled(Line::WriteBack) => r.max(self.w),
            OpKind::Write if self.is_enabled(Line::AskFirst) => r.max(w),
            OpKind::Read => r,
            OpKind::Write => w,
        }
    }

    /// Returns the number of crashed replicas with which a request of this kind still succeeds. A
    /// request that goes only to a quorum can fail with a single one.
    pub(super) fn crashes_survived(&self, kind: OpKind) -> u16 {
        match self.contact {
            Contact::All => self.n - self.replicas_needed(kind),
            Contact::Quorum => 0,
        }
    }

    /// Whether every read quorum intersects every write quorum.
    pub(crate) fn quorums_overlap(&self) -> bool {
        self.r + self.w > self.n
    }
}
