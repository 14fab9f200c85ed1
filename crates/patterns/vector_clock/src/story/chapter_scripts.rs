//! Adapts the chapters' scripts to the users and the merge rule, so that every user but the author
//! likes the post. The second chapter has the default script, which already depends on the users.

use crate::settings::USERS;
use crate::{Merge, VectorClocks};

/// The sync that lets the servers agree after the merge that the third chapter tests.
const SYNC_BACK: &str = "~80ms.sync.S2";

pub(super) fn problem(settings: &VectorClocks) -> Option<String> {
    let users = likers(settings);
    let likes = in_turn(users, 10);
    (users.len() != 2).then(|| format!("skip=all&do={likes}30ms.sync.S1~50ms.sync.S2"))
}

pub(super) fn split(settings: &VectorClocks) -> Option<String> {
    let users = likers(settings);
    let likes = in_turn(users, 10);
    (users.len() != 2).then(|| format!("skip=all&do=5ms.split.S1~{likes}1300ms.heal"))
}

pub(super) fn limit(settings: &VectorClocks) -> Option<String> {
    let users = likers(settings);
    if settings.merge == Merge::Add {
        return shared_like(users, "").filter(|_| users.len() != 3);
    }
    shared_like(users, SYNC_BACK)
}

pub(super) fn safe_merge(settings: &VectorClocks) -> Option<String> {
    let users = likers(settings);
    shared_like(users, SYNC_BACK).filter(|_| users.len() != 3)
}

fn likers(settings: &VectorClocks) -> &'static [&'static str] {
    &USERS[1..usize::from(settings.users)]
}

/// Returns a script in which the last user's like spreads before the others like the post.
fn shared_like(users: &[&str], ending: &str) -> Option<String> {
    let (last, others) = users.split_last()?;
    let later = in_turn(others, 40);
    Some(format!("skip=all&do=10ms.like.S1.{last}~20ms.sync.S1~{later}60ms.sync.S1{ending}"))
}

/// Returns the likes of `users`, which alternate between the first two servers.
fn in_turn(users: &[&str], start_ms: usize) -> String {
    let like = |(at, user)| format!("{}ms.like.S{}.{user}~", start_ms + 2 * at, at % 2 + 1);
    users.iter().enumerate().map(like).collect()
}
