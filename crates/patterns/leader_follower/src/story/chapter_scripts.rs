//! Adapts the scripts of chapter 3 and its further runs to the number of nodes, so that they cut
//! the leader off from every follower and name no node that is missing.

use crate::LeaderFollower;
use crate::engine::cast::{FIRST_LEADER, letter};

pub(super) fn limit(settings: &LeaderFollower) -> Option<String> {
    let followers = other_followers(settings)?;
    let last = letter(settings.last_replica());
    Some(format!(
        "skip=all&do=100ms.save.Ana.elm~240ms.cut.A-{followers}~250ms.crash.A~350ms.failover.M~\
         600ms.reload.Ana.{last}~700ms.heal~700ms.restart.A"
    ))
}

/// Lets the copy arrive if there is only one follower.
pub(super) fn second_copy(settings: &LeaderFollower) -> Option<String> {
    let script = "skip=all&do=100ms.save.Ana.elm~350ms.crash.A~400ms.failover.M~750ms.reload.Ana.B";
    (settings.followers() == 1).then(|| script.to_string())
}

pub(super) fn partition(settings: &LeaderFollower) -> Option<String> {
    let followers = other_followers(settings)?;
    let last = letter(settings.last_replica());
    Some(format!(
        "skip=all&do=50ms.cut.A-{followers}~100ms.save.Ana.elm~200ms.reload.Ana.{last}~\
         250ms.reload.Ben.B"
    ))
}

/// Returns the followers as a link lists them, unless they are the usual two.
fn other_followers(settings: &LeaderFollower) -> Option<String> {
    let all: Vec<String> = settings.peers(FIRST_LEADER).map(|id| letter(id).to_string()).collect();
    (all.len() != 2).then(|| all.join(","))
}
