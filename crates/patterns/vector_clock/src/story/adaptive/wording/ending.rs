//! The sentences of a story's last part.

use super::{all_servers, range_of_likes};
use crate::engine::slot::server;
use sim::NodeId;

/// Describes the unlikes that found no like to remove, each given with its server and user.
pub(crate) fn ignored_unlikes(all: &[(NodeId, &str)]) -> Option<String> {
    Some(match all {
        [] => return None,
        [(who, user)] => format!("{} had no like to remove for User {user}.", server(*who)),
        _ => format!("{} unlikes found no like to remove.", all.len()),
    })
}

/// Compares the counts of the running servers with the right one. `users` is the number of users
/// who like the post, from which even a correct counter can differ.
pub(crate) fn count(shown: &[i128], servers: u16, expected: i128, users: i128) -> String {
    let Some((&least, &most)) = shown.iter().min().zip(shown.iter().max()) else {
        return "No server is running.".to_string();
    };
    let who = match shown.len() {
        1 => "The only running server shows".to_string(),
        running if running < usize::from(servers) => "The running servers show".to_string(),
        _ if least < most => "The servers show".to_string(),
        _ => format!("{} show", all_servers(servers)),
    };
    let counts = range_of_likes(shown);
    if (least, most) != (expected, expected) {
        format!("{who} {counts}, but the right count is {expected}.")
    } else if users == expected {
        format!("{who} {counts}, which is the right count.")
    } else {
        format!("{who} {counts}. That counts clicks, while counting users would give {users}.")
    }
}
