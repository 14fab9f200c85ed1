//! The text of the SWIM story: each part's title and sentences.

pub(crate) mod ending;
pub(crate) mod questions;

use crate::engine::swim::member::Phase;
use crate::engine::swim::member_status::Incarnation;
use crate::engine::swim::{Config, Order};
use crate::text::swim::{member, members};
use lesson::kit::words::pluralize;
use lesson::{Phrase, phrase};
use sim::{NodeId, Span};

// Story parts: the title of each, and a hint for runs in which it does not occur. A part without a
// hint is listed only when it occurs.

pub(crate) const PARTS: &[Phrase] = &[
    phrase("group", "Members watch each other", ""),
    phrase("probe", "A member pings another one", "It takes a period in which members ping."),
    phrase("member-crash", "A member crashes", "Crash a member."),
    phrase(
        "ask-others",
        "Others are asked to try",
        "It takes a ping without an ack, and other members that can be asked.",
    ),
    phrase(
        "suspect",
        "A member is suspected",
        "It takes a member that answers neither a ping nor those of others.",
    ),
    phrase(
        "second",
        "A second suspicion",
        "It takes two members that get no answer, and news of that in time.",
    ),
    phrase(
        "dead",
        "A member is declared dead",
        "It takes a member that stays silent for too long.",
    ),
    phrase(
        "all-know",
        "The news reaches the last member",
        "It takes a death that every member in the group has heard of.",
    ),
    phrase(
        "new-instance",
        "A member starts again",
        "It takes a member that restarts, or that hears that it was declared dead.",
    ),
    phrase("joins", "A member is let in", "It takes a member that asks to join the group."),
    phrase("pause", "A member is paused", "Pause a member."),
    phrase("refutes", "The suspect answers", "It takes a suspect that raises its own incarnation."),
    phrase(
        "false-death",
        "A live member is declared dead",
        "It takes a live member that is paused or cut off for long enough.",
    ),
    phrase(
        "was-paused",
        "A member finds its own timer late",
        "It takes a member that was paused when it wanted to ping.",
    ),
];

pub(crate) fn group(config: &Config) -> String {
    let Config { members: n, period, probe, .. } = config;
    match probe {
        Order::Everybody => format!(
            "{n} members watch each other, without any pings: every {period} each one sends a \
             heartbeat to all {} others. That makes {} messages a period.",
            n - 1,
            u32::from(*n) * u32::from(n - 1)
        ),
        Order::RoundRobin | Order::Random => format!(
            "{n} members watch each other, without a monitor. Every {period} each of them pings \
             one other member. That makes {n} pings a period, so a member's load does not grow \
             with the group."
        ),
    }
}

pub(crate) fn probe(who: NodeId, target: NodeId, at_random: bool) -> String {
    let next = if at_random {
        "It chooses at random in every period, so the same member may come again."
    } else {
        "It takes the other members in turn, in a random order that it shuffles again after \
             each round."
    };
    format!("{} pings {}. {next}", member(who), member(target))
}

pub(crate) fn crash(who: NodeId, sends_heartbeats: bool) -> String {
    let who = member(who);
    if sends_heartbeats {
        format!(
            "{who} crashes, so its heartbeats stop. Each other member has to notice that by itself."
        )
    } else {
        format!(
            "{who} crashes, and no other member is told. They can notice it only when one of them \
             pings it and gets no answer."
        )
    }
}

pub(crate) fn asks_others(who: NodeId, target: NodeId, relays: &[NodeId]) -> String {
    let (who, target) = (member(who), member(target));
    let relays = match relays.len() {
        0..=2 => members(relays),
        count => format!("{count} other members"),
    };
    format!(
        "{target} has not answered within a third of the period. Perhaps only this connection is \
         broken, so {who} asks {relays} to ping it."
    )
}

/// The members that will learn of a suspicion.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Audience {
    /// All members, through updates piggybacked on pings and acks.
    Everybody,
    /// Only the suspect.
    Suspect,
    /// No other member.
    Nobody,
}

pub(crate) fn suspect(
    config: &Config,
    (who, about): (NodeId, NodeId),
    time: Span,
    audience: Audience,
) -> String {
    let (who, about) = (member(who), member(about));
    let dissemination = match audience {
        Audience::Everybody => "The news rides on pings and acks.",
        Audience::Suspect => "The news rides only on messages to the suspect itself.",
        Audience::Nobody => "No other member is told.",
    };
    let finding = match config.k {
        0 => format!("With no indirect pings, one missing ack makes {who} suspect {about}"),
        _ => format!("{who} got no answer from {about}, so it suspects a crash"),
    };
    format!("{finding}. The suspect has up to {time} to refute the suspicion. {dissemination}")
}

/// Describes a suspicion while the rule `refute` is off.
pub(crate) fn irrefutable(who: NodeId, about: NodeId, time: Span) -> String {
    format!(
        "{} got no answer from {}, so it suspects a crash. It waits {time} for a refutation, but \
         the rule that makes a suspect refute is off.",
        member(who),
        member(about)
    )
}

/// Describes a second suspicion of the same member. `by` raised it, and `who` learns of it. These
/// two may be the same member.
pub(crate) fn second_suspicion(who: NodeId, by: NodeId, about: NodeId, left: Span) -> String {
    let about = member(about);
    let found = if who == by {
        format!(
            "{} had heard that {about} is suspected, and now its own ping gets no answer either.",
            member(who)
        )
    } else {
        format!("{} hears that {} got no answer from {about} either.", member(who), member(by))
    };
    let left = match left {
        Span(0) => ", and it is already over".to_string(),
        _ => format!(", with {left} left"),
    };
    format!("{found} Two members are rarely both wrong, so the time to refute gets shorter{left}.")
}

/// Whether the rule `later-wins` orders the news about a member.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum UpdateOrder {
    /// The rule is on.
    LaterWins,
    /// The rule is off.
    Unordered,
}

pub(crate) fn unrefuted(who: NodeId, about: NodeId, after: Span, order: UpdateOrder) -> String {
    let finality = match order {
        UpdateOrder::LaterWins => " That is final for this instance: no other news overrides it.",
        UpdateOrder::Unordered => "",
    };
    format!(
        "No refutation of {} has reached {} for {after}, so it declares the suspect \
         dead.{finality}",
        member(about),
        member(who)
    )
}

pub(crate) fn dead_at_once(who: NodeId, about: NodeId) -> String {
    format!(
        "{} got no answer from {}, and there is no time to refute. So it declares that member dead \
         at once.",
        member(who),
        member(about)
    )
}

pub(crate) fn missed(who: NodeId, about: NodeId, periods: u32) -> String {
    format!(
        "{} has heard nothing from {} for more than {periods} periods, so it declares that member \
         dead.",
        member(who),
        member(about)
    )
}

/// Describes the moment at which all members know of a death. `periods` is the number of periods
/// since `about` crashed, or `None` if it is not down.
pub(crate) fn all_know(about: NodeId, periods: Option<u64>) -> String {
    let since =
        periods.map(|periods| format!(", {} after the crash", pluralize(periods, "period")));
    format!(
        "No other running member of the group lists {} as alive any more{}.",
        member(about),
        since.unwrap_or_default()
    )
}

/// Describes a new instance. A member that is in the group at that moment has not restarted, but
/// has heard of its own death.
pub(crate) fn new_instance(
    who: NodeId,
    phase: Phase,
    generation: u32,
    order: UpdateOrder,
) -> String {
    let safety = match order {
        UpdateOrder::LaterWins => " News of its earlier instances cannot harm it any more.",
        UpdateOrder::Unordered => "",
    };
    let cause = if phase == Phase::In { " was declared dead, so it" } else { "" };
    format!(
        "{}{cause} starts as instance {generation}, a number that it has saved to its disk \
         first.{safety}",
        member(who)
    )
}

pub(crate) fn joins(who: NodeId, about: NodeId, audience: Audience, order: Order) -> String {
    let dissemination = match (audience, order) {
        (Audience::Everybody, Order::RoundRobin) => {
            " The news rides on pings and acks, and a member that hears it adds it to its round."
        }
        (Audience::Everybody, _) => " The news rides on pings and acks.",
        (Audience::Suspect | Audience::Nobody, _) => "",
    };
    format!(
        "{} lets {} in and sends it its list of members.{dissemination}",
        member(who),
        member(about)
    )
}

pub(crate) fn pause(who: NodeId) -> String {
    format!(
        "{} is paused, as if it collected garbage. Its messages wait, and the others cannot tell \
         this from a crash.",
        member(who)
    )
}

/// Describes how a suspect refutes the suspicion by raising its incarnation.
pub(crate) fn refutes(who: NodeId, of: Incarnation, ack_clears_suspicion: bool) -> String {
    let why = if ack_clears_suspicion {
        ""
    } else {
        " An ack alone would not clear it: only a higher incarnation does."
    };
    format!(
        "{0} hears that it is suspected. It raises its incarnation to {of} and says that it is \
         alive.{why}",
        member(who)
    )
}

pub(crate) fn refutes_too_late(who: NodeId, of: Incarnation) -> String {
    format!(
        "{} raises its incarnation to {of} and says that it is alive. That comes too late, because \
         it has been declared dead, and no incarnation overrides that.",
        member(who)
    )
}

pub(crate) fn false_death(who: NodeId, about: NodeId) -> String {
    format!(
        "{} has declared {} dead, although it is alive. A detector can make that rare, but cannot \
         rule it out.",
        member(who),
        member(about)
    )
}

pub(crate) fn was_paused(who: NodeId, late: Span) -> String {
    format!(
        "By its own clock {0} is {late} late, as after a pause. An answer that it missed proves \
         nothing about the others, so {0} suspects no other member for it.",
        member(who)
    )
}
