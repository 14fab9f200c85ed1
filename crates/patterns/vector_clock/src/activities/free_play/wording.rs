//! The feed of free play: the titles of the learner's commands, and the outcomes of actions.

use crate::engine::message::{Command, Comparison, MergeAction, Note};
use crate::engine::slot::{likes, server};
use crate::scene::fit_number;
use crate::settings::USERS;
use crate::{Disk, Merge, VectorClocks};
use lesson::kit::words::capitalize;
use lesson::live::{ScoreSpec, TryThisTask, duration};
use sim::fault::{Fault, MessageFault};
use sim::{NodeId, Protocol, Span, Status};

pub(crate) const GIVEN: ScoreSpec = ScoreSpec { id: "given", label: "Likes − unlikes" };
pub(crate) const LIKERS: ScoreSpec = ScoreSpec { id: "likers", label: "Users who like it" };
pub(crate) const SHOWN: ScoreSpec = ScoreSpec { id: "shown", label: "Likes shown" };
pub(crate) const ERROR: ScoreSpec = ScoreSpec { id: "error", label: "Lost or extra" };
pub(crate) const TIME_TO_AGREE: ScoreSpec = ScoreSpec { id: "agree", label: "Time to agree" };

pub(crate) const MAKE_CONCURRENT: TryThisTask = TryThisTask {
    id: "concurrent",
    title: "Make two copies concurrent",
    hint: "Press both Like buttons in quick succession, before the servers exchange their \
        copies.",
};
pub(crate) const AGREE_AFTER_SPLIT: TryThisTask = TryThisTask {
    id: "split",
    title: "Let the servers disagree in a split, then agree",
    hint: "Split the network and like on one server. Then repair everything, and wait until the \
        like has spread.",
};
pub(crate) const LOSE_LIKE: TryThisTask = TryThisTask {
    id: "lose",
    title: "Lose a like with another merge rule",
    hint: "Set Merge to Last write wins. Then press both Like buttons in quick succession, and \
        wait.",
};

pub(crate) const HELD_UP_BY_SPLIT: &str = "Held up by the split";
pub(crate) const IN_FLIGHT: &str = "On its way";
pub(crate) const NO_GOSSIP: &str = "Gossip is off, so click a connection to send a copy.";
pub(crate) const NOTHING_MISSED: &str = "No server has any likes to catch up on.";
pub(crate) const GONE: &str = "A change was erased before it spread, and no server has it now.";
pub(crate) const THIS_CLICK: &str = "this click";
pub(crate) const BACKLOG: &str = "the clicks that they missed";
pub(crate) const LIKE_LOST: &str = "A like was lost.";
pub(crate) const TOO_MANY: &str = "A server shows too many likes.";

fn all_servers(lesson: &VectorClocks) -> String {
    match lesson.servers {
        2 => "both servers".to_string(),
        servers => format!("all {servers} servers"),
    }
}

pub(crate) fn greeting(lesson: &VectorClocks) -> String {
    let all = capitalize(&all_servers(lesson));
    let gossip = lesson.gossip_period().map_or(String::new(), |period| {
        format!(" About every {}, each passes on its new likes (gossip).", duration(period))
    });
    let users = match lesson.users {
        2 => "User B".to_string(),
        3 => "User B or C".to_string(),
        users => format!("one of Users B to {}", USERS[usize::from(users) - 1]),
    };
    format!("{all} keep a copy of it.{gossip} Click {users} to like or unlike it.")
}

pub(crate) fn awaits_gossip(lesson: &VectorClocks) -> &'static str {
    match lesson.gossip_period() {
        Some(_) => "Waiting for the next gossip round",
        None => "Waiting for you to send a copy",
    }
}

pub(crate) fn held_up_by(id: NodeId, status: Status) -> String {
    let fault = if status == Status::Paused { "pause" } else { "crash" };
    format!("Held up by the {fault} of {}", server(id))
}

pub(crate) fn liked_again(lesson: &VectorClocks, user: &str) -> String {
    let result = match lesson.merge {
        Merge::SetOfUsers => "and a set of users counts each user once",
        _ => "but this merge rule counts clicks. Set of users would count the user once",
    };
    format!("User {user} already likes the post, {result}.")
}

pub(crate) fn unliked_without_like(user: &str) -> String {
    format!("User {user} does not like the post, but this merge rule counts every click.")
}

/// Returns the title of a command, which follows "You".
pub(crate) fn title(id: NodeId, command: &Command) -> String {
    let name = server(id);
    match command {
        Command::Like(user) => format!("liked the post as User {user} on {name}"),
        Command::Unlike(user) => format!("took back User {user}'s like on {name}"),
        Command::DoubleLike(user) => format!("double-clicked as User {user} on {name}"),
        Command::Comment { user, text } => format!("posted “{text}” as User {user} on {name}"),
        Command::Sync => format!("made {name} send its copy"),
    }
}

/// Explains what a fault means for the users. Returns `None` for a repair.
pub(crate) fn fault(lesson: &VectorClocks, fault: &Fault) -> Option<String> {
    let text = match fault {
        Fault::Restart(_) | Fault::Resume(_) | Fault::Heal => return None,
        Fault::Crash(_) if lesson.disk == Disk::Lost => {
            "Its users have no connection, and its copy of the post is lost with its disk."
        }
        Fault::Crash(_) => "Its users have no connection, but its copy is safe on its disk.",
        Fault::CrashAfter(..) => "Some of its next messages may never be sent.",
        Fault::Pause(_) => "Its users' clicks and its messages wait until it resumes.",
        Fault::Cut(_) => "Running servers still accept likes, but no copy crosses the cut.",
        Fault::Clock(..) if lesson.merge == Merge::LastWriterWins => {
            "Its timestamps change, and they decide which count wins a merge."
        }
        Fault::Clock(..) => "Vector clocks count events, so the time does not affect a merge.",
        Fault::Disk(..) => "Servers do not wait for their disks here, so nothing changes.",
    };
    Some(text.to_string())
}

pub(crate) fn message_fault(lesson: &VectorClocks, to: NodeId, fate: MessageFault) -> String {
    let name = server(to);
    match fate {
        MessageFault::Drop if lesson.gossip_period().is_some() => {
            format!("{name} never gets it, but gossip repeats a copy until it is acknowledged.")
        }
        MessageFault::Drop => format!("{name} never gets it, and no gossip makes up for that."),
        MessageFault::Duplicate => format!("A second one is on its way to {name}."),
        MessageFault::Hold => format!("{name} does not get it until you release it."),
        MessageFault::Deliver => format!("It reaches {name} without further delay."),
        MessageFault::Delay(span) => format!("It is now due at {name} in {}.", duration(span)),
    }
}

pub(crate) fn unreachable(id: NodeId) -> String {
    format!("{} is down, so nothing happened.", server(id))
}

pub(crate) fn not_liked(id: NodeId, user: &str) -> String {
    format!("{} has no like from User {user}, so there is nothing to undo.", server(id))
}

/// Reports the end of a copy's journey. `note` is the receiver's comparison, if the copy arrived.
pub(crate) fn synced(to: NodeId, note: Option<&Note>) -> String {
    match note {
        Some(note) => format!("{} received it. {note}", server(to)),
        None => format!("The copy for {} was lost.", server(to)),
    }
}

pub(crate) fn concurrent(id: NodeId, found: &Comparison) -> String {
    let result = match found.merges {
        MergeAction::By(Merge::PerSlotMax) => "so the clicks of both count",
        MergeAction::By(Merge::SetOfUsers) => "and merged the two sets of users",
        MergeAction::By(Merge::LastWriterWins) => "but kept only the later count",
        MergeAction::By(Merge::Add) => "and added the two totals",
        MergeAction::Replaces => "but overwrote its own copy",
    };
    format!("{} found {} and {} concurrent, {result}.", server(id), found.mine, found.theirs)
}

pub(crate) fn comment_spread(lesson: &VectorClocks, wait: Span) -> String {
    format!("After {}, {} have the comment.", duration(wait), all_servers(lesson))
}

/// Reports that every server has `what` after `wait`. `counts` are the least and the most likes
/// shown, if all servers run. `due` is the correct count, unless later clicks are still spreading.
pub(crate) fn likes_spread(
    lesson: &VectorClocks,
    (wait, what): (Span, &str),
    counts: Option<(i128, i128)>,
    due: Option<i128>,
) -> String {
    let start = format!("After {}, {}", duration(wait), all_servers(lesson));
    match (counts, due) {
        (Some((least, most)), Some(_)) if least < most => {
            format!("{start} have seen {what}, but they show {} likes.", range(least, most))
        }
        (Some((count, _)), Some(due)) if count != due => {
            format!("{start} show {}, but the right count is {due}.", short_likes(count))
        }
        (Some((count, _)), Some(_)) => format!("{start} show {}.", short_likes(count)),
        _ => format!("{start} have seen {what}."),
    }
}

fn short_likes(count: i128) -> String {
    if count == 1 { likes(count) } else { format!("{} likes", range(count, count)) }
}

/// Explains the wrong `count` of a server that has every click that still exists.
pub(crate) fn miscounted(lesson: &VectorClocks, id: NodeId, count: i128, due: i128) -> String {
    let reason = match lesson.merge {
        _ if lesson.disk == Disk::Lost || !lesson.switched_off().is_empty() => "",
        Merge::LastWriterWins => " Keeping the later count drops the other copy's clicks.",
        Merge::Add => " Adding totals counts again what both copies already had.",
        Merge::PerSlotMax | Merge::SetOfUsers => "",
    };
    format!("{} has {}, but the right count is {due}.{reason}", server(id), short_likes(count))
}

/// Formats the error of a like count for the scoreboard: "1 lost" or "3 extra".
pub(crate) fn error(error: i128) -> String {
    match error {
        0 => "0".to_string(),
        ..0 => format!("{} lost", -error),
        _ => format!("{} extra", range(error, error)),
    }
}

/// Formats a range of like counts for the scoreboard: "2" or "2 to 5".
pub(crate) fn range(least: i128, most: i128) -> String {
    let [least, most] = [least, most].map(|count| fit_number(count, 48.0));
    if least == most { least } else { format!("{least} to {most}") }
}
