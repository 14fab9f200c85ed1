//! Lists the fields of SWIM members and messages that go into a run's digest. The digest is a hash
//! of the run. A shared link carries the digest, so that the lab can verify that the link still
//! produces the same run.
//!
//! The digests in existing links depend on these lists. When a struct gains a field, do not list
//! that field here. When an enum gains a variant, list the variant last.

use super::gossip::{Gossip, Update};
use super::member::{IndirectProbe, Member, Phase, Probe, Route, Suspicion};
use super::member_status::{Incarnation, MemberStatus, State};
use super::message::Message;
use super::probe_order::Round;
use crate::sim::fingerprint::fingerprints;

fingerprints! {
    struct Member {
        incarnation, life_on_disk, life_in_writing, phase, roster, attended, round, periods, due,
        probe, errands, pings, gossip, suspicions,
    }
    enum Message {
        Ping { number, of, news },
        Ack { number, by, of, news },
        PingReq { number, target, news },
        Join { of },
        Welcome { roster },
        Leave { of },
        Heartbeat { of },
    }
    struct Incarnation { life, number }
    enum Phase { Starting, Joining(requests), In, Out }
    struct MemberStatus { state, incarnation }
    struct Round { order, next }
    struct Probe { target, life, number, route }
    struct IndirectProbe { asker, number, period }
    struct Gossip { queue }
    struct Suspicion { began, accusers, wanted, least, most, forgiven }
    struct Update { about, standing, by }
    enum State { Alive, Suspect, Dead, Left }
    enum Route { Straight, Around }
}
