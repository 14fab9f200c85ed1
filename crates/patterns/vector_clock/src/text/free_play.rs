//! The feed of free play: the titles of the learner's commands, and the outcomes of actions.

use crate::kit::words::capitalize;
use crate::live::{ScoreName, Task, duration};
use crate::message::{Command, Comparison, MergeAction, Note};
use crate::scene::fit_number;
use crate::sim::fault::{Fault, MessageFault};
use crate::sim::{NodeId, Span};
use crate::slot::{likes, server};
use crate::{Disk, Merge, VectorClocks};

pub const GIVEN: ScoreName = ScoreName { id: "given", label: "Likes given" };
pub const SHOWN: ScoreName = ScoreName { id: "shown", label: "Likes shown" };
pub const LOST: ScoreName = ScoreName { id: "lost", label: "Likes lost" };
pub const TIME_TO_AGREE: ScoreName = ScoreName { id: "agree", label: "Time to agree" };

pub const MAKE_CONCURRENT: Task = Task {
    id: "concurrent",
    title: "Make two likes concurrent",
    hint: "Like on Server 1, then on Server 2 before the first like arrives there. Wait until the \
        servers compare their copies.",
};
pub const AGREE_AFTER_SPLIT: Task = Task {
    id: "split",
    title: "Let the servers disagree in a split, then agree",
    hint: "Split the network and like on one server. Then repair everything, and wait until the \
        like has spread.",
};
pub const LOSE_LIKE: Task = Task {
    id: "lose",
    title: "Lose a like with another merge rule",
    hint: "Set Merge to “Last write wins”. Then like on Server 1 and on Server 2 in quick \
        succession, and wait.",
};

pub const SPREADING: &str = "Some server has been behind";
pub const IN_FLIGHT: &str = "On its way";
pub const NO_GOSSIP: &str = "Gossip is off, so click a connection to send a copy.";
pub const NOTHING_MISSED: &str = "No server has any likes to catch up on.";
pub const GONE: &str = "A change was erased before it spread, and no server has it now.";
pub const THIS_CLICK: &str = "this click";
pub const BACKLOG: &str = "the clicks that they missed";
pub const LIKE_LOST: &str = "A like was lost.";

fn all_servers(lesson: &VectorClocks) -> String {
    match lesson.servers {
        2 => "both servers".to_string(),
        servers => format!("all {servers} servers"),
    }
}

pub fn greeting(lesson: &VectorClocks) -> String {
    let all = capitalize(&all_servers(lesson));
    format!("{all} keep a copy of it, and each accepts likes on its own.")
}

/// Returns the title of a command, which follows "You".
pub fn title(id: NodeId, command: &Command) -> String {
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
pub fn fault(lesson: &VectorClocks, fault: &Fault) -> Option<String> {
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

pub fn message_fault(lesson: &VectorClocks, to: NodeId, fate: MessageFault) -> String {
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

pub fn unreachable(id: NodeId) -> String {
    format!("{} is down, so nothing happened.", server(id))
}

pub fn not_liked(id: NodeId, user: &str) -> String {
    format!("{} has no like from User {user}, so there is nothing to undo.", server(id))
}

/// Reports the end of a copy's journey. `note` is the receiver's comparison, if the copy arrived.
pub fn synced(to: NodeId, note: Option<&Note>) -> String {
    match note {
        Some(note) => format!("{} received it. {note}", server(to)),
        None => format!("The copy for {} was lost.", server(to)),
    }
}

pub fn concurrent(id: NodeId, found: &Comparison) -> String {
    let result = match found.merges {
        MergeAction::By(Merge::PerSlotMax | Merge::SetOfUsers) => "so the clicks of both count",
        MergeAction::By(Merge::LastWriterWins) => "but kept only the later count",
        MergeAction::By(Merge::Add) => "and added the two totals",
        MergeAction::Replaces => "but overwrote its own copy",
    };
    format!("{} found {} and {} concurrent, {result}.", server(id), found.mine, found.theirs)
}

pub fn comment_spread(lesson: &VectorClocks, wait: Span) -> String {
    format!("After {}, {} have the comment.", duration(wait), all_servers(lesson))
}

/// Reports that every server has `what` after `wait`. `agreed` is their count, if they all show the
/// same, and `due` is the correct count, unless later clicks are still spreading.
pub fn likes_spread(
    lesson: &VectorClocks,
    (wait, what): (Span, &str),
    agreed: Option<i128>,
    due: Option<i128>,
) -> String {
    let start = format!("After {}, {}", duration(wait), all_servers(lesson));
    match (agreed, due) {
        (Some(count), Some(due)) if count != due => {
            format!("{start} show {}, but users have given {due}.", likes(count))
        }
        (Some(count), _) => format!("{start} show {}.", likes(count)),
        (None, _) => format!("{start} have {what}."),
    }
}

pub fn too_few(id: NodeId, count: i128, given: i128) -> String {
    let (name, count) = (server(id), likes(count));
    format!("Users have given {given}, but {name} has {count} and no other copy is newer.")
}

/// Formats a range of like counts for the scoreboard: "2" or "2 to 5".
pub fn range(least: i128, most: i128) -> String {
    let [least, most] = [least, most].map(|count| fit_number(count, 48.0));
    if least == most { least } else { format!("{least} to {most}") }
}
