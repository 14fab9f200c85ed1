//! One module per challenge, with its [`Definition`]. No other code tells the challenges apart. The
//! modules share the imports of this one.

mod charge_once;
mod election;
mod failure_detector;
mod fenced_lease;
mod gossip;
mod like_counter;
mod order_numbers;
mod own_writes;
mod register;
mod replicated_log;
mod ship_once;
mod transfer;

pub(crate) use election::Terms;
pub(crate) use fenced_lease::stored;

use crate::challenge::{Challenge, ChallengeSpec, Feature, Kind};
use crate::check::costs::Costs;
use crate::check::costs::Measure::{DiskWrites, Lines, Messages, Wait};
use crate::check::workloads::{
    CHANGE, Plan, Planned, READ, Workload, changes, one_of, reads, request,
};
use crate::guarantees::*;
use crate::history::{Exhibit, History, Outcome, Request, Violation};
use crate::json::show;
use crate::judges::*;
use crate::requests::{RequestArg, RequestKind, at, number, word};
use crate::texts::TaskTexts;
use crate::texts::phrases::{clock, money};
use lesson::draw::things::Outfit;
use lesson::live::ActionStyle;
use serde_json::Value;
use sim::{NodeId, Span, Status, Time};

/// Everything about a challenge except its card.
struct Definition {
    spec: ChallengeSpec,
    judge: Judge,
    controls: Controls,
    plan: Plan,
    task: TaskTexts,
}

/// The looks and the fault buttons of a challenge's live run.
pub(crate) struct Controls {
    pub(crate) cut: Cut,
    /// Whether there is a button that pauses a server.
    pub(crate) has_pause: bool,
    pub(crate) outfit: Outfit,
    /// Formats the number in a field with this name, if it has a unit.
    pub(crate) quantity: fn(&str, i64) -> Option<String>,
}

/// The effect of the button for a fault of the network.
pub(crate) enum Cut {
    /// Splits off these servers.
    Off(&'static [NodeId]),
    /// Splits off the leader, or else the server of the latest request.
    Leader,
    /// Loses a message from one node to another. The text is the button's label.
    Lose(&'static str, NodeId, NodeId),
}

const COUNT: usize = Challenge::ALL.len();

const fn definition(challenge: Challenge) -> Definition {
    match challenge {
        Challenge::OrderNumbers => order_numbers::DEFINITION,
        Challenge::ChargeOnce => charge_once::DEFINITION,
        Challenge::ShipOnce => ship_once::DEFINITION,
        Challenge::LikeCounter => like_counter::DEFINITION,
        Challenge::Gossip => gossip::DEFINITION,
        Challenge::FailureDetector => failure_detector::DEFINITION,
        Challenge::OwnWrites => own_writes::DEFINITION,
        Challenge::FencedLease => fenced_lease::DEFINITION,
        Challenge::Register => register::DEFINITION,
        Challenge::Transfer => transfer::DEFINITION,
        Challenge::Election => election::DEFINITION,
        Challenge::ReplicatedLog => replicated_log::DEFINITION,
    }
}

/// Defines an accessor for each part of a definition. Each part gets its own table at compile time,
/// so that a page loads only the parts that it uses.
macro_rules! parts {
    ($($vis:vis $part:ident: $Part:ty;)+) => {
        impl Challenge {$(
            $vis fn $part(self) -> &'static $Part {
                static ALL: [$Part; COUNT] = {
                    let mut all = [const { definition(Challenge::ALL[0]).$part }; COUNT];
                    let mut index = 1;
                    while index < COUNT {
                        all[index] = definition(Challenge::ALL[index]).$part;
                        index += 1;
                    }
                    all
                };
                &ALL[self as usize]
            }
        )+}
    };
}

parts! {
    pub spec: ChallengeSpec;
    pub(crate) judge: Judge;
    pub(crate) controls: Controls;
    pub(crate) plan: Plan;
    pub(crate) task: TaskTexts;
}

/// Returns the servers of one kind, from a title and their letters.
macro_rules! servers {
    ($kind:literal, $title:literal: $($letter:ident)+) => {
        &[$((concat!($title, " ", stringify!($letter)), $kind)),+]
    };
}
use servers;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

const NETWORK: (ActionStyle, &str) = (
    ActionStyle::NetworkFault,
    "Messages between servers get lost, arrive late or arrive twice, and the network splits, for \
     up to 20\u{a0}s.",
);
const CRASHES: (ActionStyle, &str) = (
    ActionStyle::Crash,
    "Servers crash, even between two sends, and restart up to 20\u{a0}s later.",
);
const DEATH: (ActionStyle, &str) = (ActionStyle::Crash, "One server may fail for good.");
const CLOCKS: (ActionStyle, &str) =
    (ActionStyle::Pause, "The servers’ clocks show different times.");
const PAUSES: (ActionStyle, &str) = (ActionStyle::Pause, "Servers pause and resume.");
const IDS: (ActionStyle, &str) =
    (ActionStyle::Request, "A request’s id is unique, but can be any number.");
const ALWAYS_ANSWERS: &str =
    "A running server’s answer arrives within 100\u{a0}ms of the request, even in a split.";
