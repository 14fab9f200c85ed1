//! The fields of node state and messages that are hashed into a run's digest.
//!
//! A shared link carries the digest to verify that it still produces the same run, so existing
//! links depend on these lists. Do not add a new field to them, and add a new enum variant only at
//! the end.

use super::dispatcher::{Gateway, Orchestrator};
use super::gaps::Gaps;
use super::message::{Level, LinkQuality, Message, Site};
use super::monitor::{Confirmed, Incident, Monitor, Order, Recovered};
use super::protocol::Node;
use super::service::{Process, Service};
use super::watch::{Corrected, Watch};
use sim::fingerprint::fingerprints;

fingerprints! {
    enum Node {
        Monitor(monitor),
        Gateway(gateway),
        Orchestrator(orchestrator),
        Standby,
        Service(service),
        Member(member),
    }
    struct Monitor { watches, cases, orders, seen, ran, inbox }
    struct Gateway { routes }
    struct Orchestrator { wanted, reported }
    struct Service { process, generation, beats, weather }
    struct Watch { last, newest, gaps, level, due, mended }
    struct Incident { generation, order, back }
    enum Message {
        Heartbeat { number, generation, weather },
        Route { service, to, order },
        Routed { service, to, order },
        Serve { service, order },
        Ready { service, order },
        Replace { service, generation },
        Start { after },
        Started { generation, weather },
        Swim(message),
    }
    enum Site { Own, Standby }
    enum Process { Running, Starting, Collecting, Stopped }
    enum LinkQuality { Calm, Slow, Jittery }
    struct Gaps { samples, sum, sum_of_squares }
    enum Level { Trusted, Alerted, Suspected }
    enum Corrected { No, Yes }
    struct Order { number, to, confirmed }
    enum Recovered { No, Yes }
    enum Confirmed { No, Yes }
}
