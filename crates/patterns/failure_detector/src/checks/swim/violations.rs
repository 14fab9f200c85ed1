//! The sentences that describe a violation of one of SWIM's guarantees, or say why it does not
//! apply.

use crate::engine::swim::member_status::{Incarnation, MemberStatus};
use crate::text::swim::member;
use lesson::kit::words::pluralize;
use sim::{NodeId, Span};

/// Reasons why a guarantee does not apply to these settings or cannot be evaluated in this run.
pub(crate) mod unless {
    use super::{NodeId, Span, member, pluralize};

    pub(crate) const NO_PROBES: &str = "no member is pinged: heartbeats go to all";
    pub(crate) const NO_NEWS: &str = "heartbeats to all carry no news about other members";
    pub(crate) const NO_INSTANCES: &str = "with heartbeats to all, instances are not numbered";
    pub(crate) const SHORT_PAUSE: &str = "the pause was too short for the member to notice it";
    pub(crate) const NO_TIME: &str =
        "there is no time to refute: a member that does not answer is dead";
    pub(crate) const AT_RANDOM: &str = "at random, a member may wait for any time";
    pub(crate) const UNPROBED: &str = "at random, a crashed member may never be pinged";
    pub(crate) const BY_CHANCE: &str =
        "members may be paused, messages may be lost, and chance decides which members meet";
    pub(crate) const NO_GOSSIP: &str = "members do not pass news on";
    pub(crate) const HEARTBEATS_LOST: &str = "heartbeats may be lost or late";
    pub(crate) const NO_RETURN: &str = "a member that was declared dead cannot return";
    pub(crate) const DEAD_UNPROBED: &str = "members never ping one that they list as dead";
    pub(crate) const IMPOSSIBLE: &str = "a slow member cannot be told from a crashed one";
    pub(crate) const NO_MEMBER: &str = "no member is running at the end";
    pub(crate) const NO_PAIR: &str = "no two running members are connected at the end";

    pub(crate) fn paused(watcher: NodeId, who: NodeId) -> String {
        format!("{} is paused and has not found out about {}", member(watcher), member(who))
    }

    pub(crate) fn wrong_clock(watcher: NodeId, who: NodeId) -> String {
        let (watcher, who) = (member(watcher), member(who));
        format!("{watcher} has not found out about {who}, and its clock runs at a wrong rate")
    }

    pub(crate) fn undeclared(who: NodeId) -> String {
        format!("{} crashed, but was not declared dead while it was down", member(who))
    }

    pub(crate) fn still_spreading(who: NodeId) -> String {
        format!("the run ended before all members knew that {} was declared dead", member(who))
    }

    pub(crate) fn stops(periods: u32) -> String {
        format!("members stop after {}", pluralize(periods, "period"))
    }

    pub(crate) fn too_early(watcher: NodeId, who: NodeId, bound: Span) -> String {
        let (watcher, who) = (member(watcher), member(who));
        format!("{watcher} has had less than {bound} to find out about {who}")
    }
}

/// Descriptions of violated guarantees.
pub(crate) mod broken {
    use super::{Incarnation, MemberStatus, NodeId, Span, member, pluralize};

    pub(crate) fn owner(
        (who, about, is, own): &(NodeId, NodeId, MemberStatus, Incarnation),
    ) -> String {
        let (who, about) = (member(*who), member(*about));
        format!("{who} takes {about} for {is}, but {about} itself is only at {own}")
    }

    pub(crate) fn suicide(who: NodeId) -> String {
        format!("{} takes itself for dead", member(who))
    }

    pub(crate) fn forward(
        (who, about, was, is): &(NodeId, NodeId, MemberStatus, MemberStatus),
    ) -> String {
        format!("{} takes {} for {was}, and later for {is}", member(*who), member(*about))
    }

    pub(crate) fn refutes(who: NodeId) -> String {
        format!("{} hears that it is suspected and does nothing", member(who))
    }

    pub(crate) fn lives(who: NodeId, generation: u32) -> String {
        format!("{} starts as instance {generation} again", member(who))
    }

    pub(crate) fn time(who: NodeId, about: NodeId, after: Span, min_timeout: Span) -> String {
        let (who, about) = (member(who), member(about));
        format!("{who} declares {about} dead after {after}, but it had {min_timeout} at least")
    }

    pub(crate) fn no_time(who: NodeId, about: NodeId) -> String {
        format!("{} declares {} dead without any time to refute", member(who), member(about))
    }

    pub(crate) fn wait(by: NodeId, who: NodeId, waited: u32, limit: u32) -> String {
        let (by, who) = (member(by), member(who));
        format!("{who} has waited for {waited} periods to be pinged by {by}; {limit} are allowed")
    }

    pub(crate) fn hasty(who: NodeId, about: NodeId) -> String {
        format!("{} was paused itself, and blames {} for it", member(who), member(about))
    }

    pub(crate) fn learn(who: NodeId, about: NodeId, is: MemberStatus) -> String {
        format!("{} still takes {} for {is}", member(who), member(about))
    }

    pub(crate) fn soon(who: NodeId, periods: u64) -> String {
        format!(
            "{} after {} was declared dead, some members do not know it yet",
            pluralize(periods, "period"),
            member(who)
        )
    }

    pub(crate) fn reunited(one: NodeId, other: NodeId) -> String {
        let (one, other) = (member(one), member(other));
        format!("{one} can reach {other}, but does not take it for alive")
    }

    pub(crate) fn live(who: NodeId, about: NodeId) -> String {
        format!("{} declares {} dead, although it is alive", member(who), member(about))
    }
}
