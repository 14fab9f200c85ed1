//! SWIM, a failure detector without a central monitor. The members of a group probe each other with
//! pings, and piggyback membership updates on them. This file also sets how long a run continues
//! after the last intervention.
//!
//! Each update about a member carries a version number, called that member's *incarnation*. For
//! example, this is what happens when member M8, in incarnation 0, stops answering:
//!
//! 1. M1 sends PING to M8, and gets no answer.
//! 2. M1 sends PING-REQ to M4, to request that M4 ping M8. M4 gets no answer either.
//! 3. M1 suspects M8 in incarnation 0, and that update spreads by gossip.
//! 4. M8 either refutes the suspicion by announcing that it is alive in incarnation 1, or is
//!    declared dead.
//!
//! Each member probes one other member per protocol period, so the load on a member does not grow
//! with the group. For any group size, a crashed member is first probed within e/(e − 1) ≈ 1.58
//! periods on average (Das, Gupta and Motivala 2002).
//!
//! The time allowed for a refutation is the *suspicion timeout*. Its formula comes from Lifeguard,
//! an extension of SWIM (Dadgar, Phillips and Currey 2017), and its constants come from HashiCorp's
//! memberlist library.
//!
//! The lab does not model Lifeguard's "local health aware probing" or Lifeguard's negative
//! acknowledgments. Dead members stay in the membership list forever, so that they can be pinged
//! again. Only a joining member receives a full membership list, whereas memberlist also exchanges
//! full lists periodically.

pub(crate) mod all_to_all;
mod commands;
mod fingerprint;
pub(crate) mod gossip;
mod joining;
pub(crate) mod member;
pub(crate) mod member_status;
mod membership_updates;
pub(crate) mod message;
mod probe;
pub(crate) mod probe_order;
pub(crate) mod protocol;
mod refutation;
pub(crate) mod suspicion;

pub(crate) use crate::checks::swim::guarantees;
pub(crate) use crate::settings::swim::{Config, Order};
pub(crate) use member::Member;
pub(crate) use message::{Message, Note, ProbeOutcome, Source, Timer};
pub(crate) use protocol::Input;

pub(crate) use commands::commands;
pub(crate) use protocol::{boot, cast, step};

use crate::FailureDetector;
use sim::Span;

/// Returns the time to keep running after the last intervention, so that every member can detect a
/// crash.
pub(crate) fn settling_time(protocol: &FailureDetector) -> Span {
    let slack = protocol.swim.period.times(5);
    Span(guarantees::bound(&protocol.swim).0 + slack.0)
}
