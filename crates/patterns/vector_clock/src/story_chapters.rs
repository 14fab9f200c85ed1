//! Carries the chapters over to other values of the settings above the scene: which of their texts
//! are still true, and how their scripts change with the users and the merge rule.

use super::settings::USERS;
use super::story::{Now, compared, count};
use super::{Merge, VectorClocks};
use crate::lesson::Values;
use crate::lesson::narration::Narration;
use crate::sim::NodeId;

const S2: NodeId = NodeId(1);

/// Declares the chapters' texts that can replace general ones. Each condition may assume its
/// chapter's script.
pub(super) fn keep_texts(narration: Narration<VectorClocks>) -> Narration<VectorClocks> {
    narration
        .keeps("post", "two-servers", has_two_servers)
        .keeps("apart", "two-likes", |now| both_show(now, 1))
        .keeps("merge", "later-write", |now| merges(now, Merge::LastWriterWins, 2))
        .keeps("post", "counters", says_clock)
        .keeps("like", "own-entry", says_clock)
        .keeps("apart", "other-entry", |now| says_clock(now) && both_show(now, 1))
        .keeps("sends", "travels", has_two_likes)
        .keeps("clock", "compare", has_two_likes)
        .keeps("newer", "catch-up", |now| has_two_likes(now) && both_show(now, 2))
        .keeps("known", "repeat", |now| has_two_likes(now) && both_show(now, 2))
        .keeps("post", "add-totals", |now| {
            (now.protocol.merge, now.protocol.users) == (Merge::Add, 4)
        })
        .keeps("apart", "two-more", |now| now.protocol.users == 4 && both_show(now, 2))
        .keeps("merge", "counted-twice", |now| merges(now, Merge::Add, 3))
}

fn has_two_servers(now: &Now) -> bool {
    now.protocol.servers == 2
}

/// Whether the story can call a version vector a clock, as the second chapter does. With other
/// users, it has the general part about the vector clock, which is a different list.
fn says_clock(now: &Now) -> bool {
    has_two_servers(now) && now.protocol.users == 3
}

/// Whether Users B and C have each liked the post on one of two servers, and no other user has.
fn has_two_likes(now: &Now) -> bool {
    has_two_servers(now) && now.world.history().likes() == 2
}

fn both_show(now: &Now, likes: i128) -> bool {
    has_two_servers(now) && now.protocol.ids().all(|id| count(now, id) == likes)
}

/// Whether Server 2 merges a copy by `rule`, after users have given this many likes.
fn merges(now: &Now, rule: Merge, likes: u64) -> bool {
    (now.protocol.merge, now.world.history().likes()) == (rule, likes)
        && compared(now).is_some_and(|(node, _)| node == S2)
}

/// Returns the script of the first or third chapter in which every user but the author likes the
/// post. The second chapter has the default script, which already depends on the users.
pub(super) fn script(chapter: usize, values: &Values) -> Option<String> {
    let likes = |users: &[&str], start_ms: usize| -> String {
        let like = |(at, user)| format!("{}ms.like.S{}.{user}~", start_ms + 2 * at, at % 2 + 1);
        users.iter().enumerate().map(like).collect()
    };
    let users = &USERS[1..values.count("users") as usize];
    let (last, others) = users.split_last()?;
    // The other rules get the sync that lets the servers agree.
    let adds = values.choice::<Merge>("merge") == Merge::Add;
    let sync_back = if adds { "" } else { "~80ms.sync.S2" };
    let script = match chapter {
        0 if users.len() != 2 => format!("{}30ms.sync.S1~50ms.sync.S2", likes(users, 10)),
        2 if users.len() != 3 || !adds => {
            let later = likes(others, 40);
            format!("10ms.like.S1.{last}~20ms.sync.S1~{later}60ms.sync.S1{sync_back}")
        }
        _ => return None,
    };
    Some(format!("skip=all&do={script}"))
}
