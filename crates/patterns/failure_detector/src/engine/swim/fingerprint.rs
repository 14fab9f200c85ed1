//! The fields of SWIM members and messages that are hashed into a run's digest.
//!
//! A shared link carries the digest to verify that it still produces the same run, so existing
//! links depend on these lists. Do not add a new field to them, and add a new enum variant only at
//! the end.

use super::gossip::{Gossip, Update};
use super::member::{IndirectProbe, Member, Phase, Probe, Route, Suspicion};
use super::member_status::{Incarnation, MemberStatus, State};
use super::message::Message;
use super::probe_order::Round;
use sim::fingerprint::fingerprints;

fingerprints! {
    struct Member {
        incarnation, generation_on_disk, generation_in_writing, phase, roster, attended, round,
        periods, due, probe, indirect_probes, pings, gossip, suspicions,
    }
    enum Message {
        Ping { number, of, updates },
        Ack { number, by, of, updates },
        PingReq { number, target, updates },
        Join { of },
        Welcome { roster },
        Leave { of },
        Heartbeat { of },
    }
    struct Incarnation { generation, number }
    enum Phase { Starting, Joining(requests), In, Out }
    struct MemberStatus { state, incarnation }
    struct Round { order, next }
    struct Probe { target, generation, number, route }
    struct IndirectProbe { asker, number, period }
    struct Gossip { queue }
    struct Suspicion { began, accusers, wanted, least, most, forgiven }
    struct Update { about, status, by }
    enum State { Alive, Suspect, Dead, Left }
    enum Route { Direct, Indirect }
}
