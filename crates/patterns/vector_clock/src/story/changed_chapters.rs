//! Adapts the chapters' scripts to the users and the merge rule.

use crate::Merge;
use crate::lesson::Values;
use crate::settings::USERS;

/// Returns the script of the first or third chapter in which every user but the author likes the
/// post. The second chapter has the default script, which already depends on the users.
pub(crate) fn script(chapter: usize, values: &Values) -> Option<String> {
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
