//! The text of SWIM's guarantees, including their preconditions, violations and model checks.

use super::member;
use crate::engine::swim::member_status::{Incarnation, MemberStatus};
use crate::kit::words::pluralize;
use crate::lesson::phrase::phrase_by_id;
use crate::lesson::{Phrase, phrase};
use crate::sim::{NodeId, Span};

// Guarantees: the statement and explanation of each.

pub const GUARANTEES: &[Phrase] = &[
    phrase(
        "owner",
        "Only a member itself raises its incarnation",
        "No member knows of an incarnation that its owner has not reached.",
    ),
    phrase(
        "suicide",
        "No member declares itself dead",
        "Only others do. A member that hears that it is dead starts as a new instance.",
    ),
    phrase(
        "forward",
        "News about a member only goes forward",
        "The order is alive 0, suspect 0, alive 1, suspect 1 and so on, then dead, then the next \
         instance. So news may come late, twice and in any order.",
    ),
    phrase(
        "refutes",
        "A member that hears that it is suspected refutes it at once",
        "In the very step in which it hears of the suspicion, it raises its incarnation.",
    ),
    phrase(
        "lives",
        "No instance number is used twice",
        "The number is on the disk before any other member hears of it. So after any crash the \
         next one is higher.",
    ),
    phrase(
        "time",
        "No member is declared dead before its time to refute is over",
        "On the clock of the member that declares it dead, the suspicion has lasted for the \
         multiplier times the period at least.",
    ),
    phrase(
        "wait",
        "Within 2n − 1 periods each member is pinged by each other",
        "Members go through rounds in random order. So two pings of one member by the same other \
         are never further apart than two rounds, however often members come and go.",
    ),
    phrase(
        "hasty",
        "No member is suspected because another one was paused",
        "A member that was paused has missed answers. That proves nothing about the others.",
    ),
    phrase(
        "learn",
        "In the end all members that are up know of every crash",
        "Every member that has been up and undisturbed for long enough after a crash takes the \
         crashed one for dead. If no news comes, its own pings tell.",
    ),
    phrase(
        "soon",
        "All members soon know that a crashed one was declared dead",
        "That takes no longer than log₂ n periods, as long as each member passes the news on.",
    ),
    phrase(
        "reunited",
        "In the end connected members know each other",
        "After a partition each side has declared the other one dead. Members that can reach each \
         other again take each other for alive again.",
    ),
    phrase(
        "live",
        "No live member is declared dead (accuracy)",
        "A member that is slow or cut off looks like one that has crashed (Fischer, Lynch and \
         Paterson 1985; Chandra and Toueg 1996).",
    ),
];

/// The guarantees' names in exports, unchanged since the first release.
pub const EXPORTED: &[(&str, &str)] = &[
    ("owner", "Only its owner raises an incarnation"),
    ("suicide", "Nobody declares itself dead"),
    ("forward", "What is known of a member only goes forward"),
    ("refutes", "Who hears that it is suspected refutes at once"),
    ("lives", "No life begins twice"),
    ("time", "Nobody is declared dead before its time to refute is up"),
    ("wait", "Within 2n − 1 periods everybody is probed by everybody"),
    ("hasty", "No member is suspected because another one was paused"),
    ("learn", "In the end everybody that is up knows of every crash"),
    ("soon", "All members soon know that a crashed one was declared dead"),
    ("reunited", "In the end connected members know each other"),
    ("live", "No live member is declared dead"),
];

/// Reasons why a guarantee does not apply to these settings or cannot be evaluated in this run.
pub mod unless {
    use super::{NodeId, Span, member, pluralize};

    pub const NO_PROBES: &str = "no member is pinged: heartbeats go to all";
    pub const NO_TIME: &str = "there is no time to refute: a member that does not answer is dead";
    pub const AT_RANDOM: &str = "at random, a member may wait for any time";
    pub const UNPROBED: &str = "at random, a crashed member may never be pinged";
    pub const BY_CHANCE: &str =
        "members may be paused, messages may be lost, and chance decides which members meet";
    pub(crate) const NO_GOSSIP: &str = "members do not pass news on";
    pub(crate) const HEARTBEATS_LOST: &str = "heartbeats may be lost or late";
    pub(crate) const NO_RETURN: &str = "a member that was declared dead cannot return";
    pub(crate) const DEAD_UNPROBED: &str = "members never ping one that they list as dead";
    pub const IMPOSSIBLE: &str = "a slow member cannot be told from a crashed one";
    pub const NO_MEMBER: &str = "no member is running at the end";
    pub const NO_PAIR: &str = "no two running members are connected at the end";

    pub fn paused(watcher: NodeId, who: NodeId) -> String {
        format!("{} is paused and has not found out about {}", member(watcher), member(who))
    }

    pub fn wrong_clock(watcher: NodeId, who: NodeId) -> String {
        let (watcher, who) = (member(watcher), member(who));
        format!("{watcher} has not found out about {who}, and its clock runs at a wrong rate")
    }

    pub fn undeclared(who: NodeId) -> String {
        format!("{} crashed, but was not declared dead while it was down", member(who))
    }

    pub fn still_spreading(who: NodeId) -> String {
        format!("the run ended before all members knew that {} was declared dead", member(who))
    }

    pub fn stops(periods: u32) -> String {
        format!("members stop after {}", pluralize(periods, "period"))
    }

    pub fn too_early(watcher: NodeId, who: NodeId, bound: Span) -> String {
        let (watcher, who) = (member(watcher), member(who));
        format!("{watcher} has had less than {bound} to find out about {who}")
    }
}

/// Descriptions of violated guarantees.
pub mod broken {
    use super::{Incarnation, MemberStatus, NodeId, Span, member, pluralize};

    pub fn owner((who, about, is, own): &(NodeId, NodeId, MemberStatus, Incarnation)) -> String {
        let (who, about) = (member(*who), member(*about));
        format!("{who} takes {about} for {is}, but {about} itself is only at {own}")
    }

    pub fn suicide(who: NodeId) -> String {
        format!("{} takes itself for dead", member(who))
    }

    pub fn forward((who, about, was, is): &(NodeId, NodeId, MemberStatus, MemberStatus)) -> String {
        format!("{} takes {} for {was}, and later for {is}", member(*who), member(*about))
    }

    pub fn refutes(who: NodeId) -> String {
        format!("{} hears that it is suspected and does nothing", member(who))
    }

    pub fn lives(who: NodeId, life: u32) -> String {
        format!("{} starts as instance {life} again", member(who))
    }

    pub fn time(who: NodeId, about: NodeId, after: Span, min_timeout: Span) -> String {
        let (who, about) = (member(who), member(about));
        format!("{who} declares {about} dead after {after}, but it had {min_timeout} at least")
    }

    pub fn wait(by: NodeId, who: NodeId, waited: u32, limit: u32) -> String {
        let (by, who) = (member(by), member(who));
        format!("{who} has waited for {waited} periods to be pinged by {by}; {limit} are allowed")
    }

    pub fn hasty(who: NodeId, about: NodeId) -> String {
        format!("{} was paused itself, and blames {} for it", member(who), member(about))
    }

    pub fn learn(who: NodeId, about: NodeId, is: MemberStatus) -> String {
        format!("{} still takes {} for {is}", member(who), member(about))
    }

    pub fn soon(who: NodeId, periods: u64) -> String {
        format!(
            "{} after {} was declared dead, some members do not know it yet",
            pluralize(periods, "period"),
            member(who)
        )
    }

    pub fn reunited(one: NodeId, other: NodeId) -> String {
        let (one, other) = (member(one), member(other));
        format!("{one} can reach {other}, but does not take it for alive")
    }

    pub fn live(who: NodeId, about: NodeId) -> String {
        format!("{} declares {} dead, although it is alive", member(who), member(about))
    }
}

// Titles of the model checks.

pub const CHECKS: &[Phrase] = &[
    phrase("lives", "SWIM: after any crashes, no instance number comes twice", ""),
    phrase("forward", "SWIM: in any order, news only goes forward", ""),
    phrase("own-incarnation", "Broken rule: any member may raise an incarnation", ""),
    phrase("refute", "Broken rule: a suspicion is not refuted", ""),
    phrase("later-wins", "Broken rule: old news clears a suspicion", ""),
    phrase("new-instance", "Broken rule: a member returns under its old number", ""),
];

/// Returns the title of the model check `id`.
pub const fn check(id: &str) -> &'static str {
    phrase_by_id(id, CHECKS).title
}
