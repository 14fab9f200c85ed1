//! The released `Beat::predict` of the story's parts, frozen for programs that call it. The lab
//! asks the questions of `story/adaptive/questions.rs` instead.

use crate::VectorClocks;
use crate::engine::feed::{Comment, VersionOrder};
use crate::engine::message::{Body, Early, Note};
use crate::engine::slot::PostClock;
use crate::kit::story::{Question, add_predictions};
use crate::lesson::Beat;
use crate::sim::NodeId;
use crate::story::adaptive::{Now, caught_up, compared, expected_likes_at};

pub(crate) fn with_predictions(beats: Vec<Beat<VectorClocks>>) -> Vec<Beat<VectorClocks>> {
    add_predictions(beats, |beat| match beat.title {
        "sends" => beat.asking(WHICH_IS_NEWER, both_have_counted, which_is_newer),
        "merge" => beat.asking(HOW_MANY_LIKES, |_| true, likes_after),
        "again" => beat.asking(WHAT_CHANGES, |_| true, what_changed),
        "overtakes" => beat.asking(EARLY_REPLY_QUESTION, has_reply_ahead_of_parent, reply_answer),
        _ => beat,
    })
}

const WHICH_IS_NEWER: Question = (
    "The first server to receive this copy compares it with its own. Which one will it find newer?",
    &["The receiver's", "The sender's", "Neither", "They are the same"],
);

/// Whether the earliest copy sent in this run contains a like, and two servers have counted likes
/// concurrently.
fn both_have_counted(now: &Now) -> bool {
    let has_likes = first_sent(now).is_some_and(|(_, sent)| !sent.counts().is_empty());
    has_likes && now.world.history().first_concurrent().is_some()
}

fn which_is_newer(now: &Now) -> Option<usize> {
    let (sender, sent) = first_sent(now)?;
    let (_, comparison) =
        compared(now).filter(|(_, it)| it.from == sender && it.theirs == *sent)?;
    Some(match comparison.found {
        VersionOrder::Older => 0,
        VersionOrder::Newer => 1,
        VersionOrder::Concurrent => 2,
        VersionOrder::Same => 3,
    })
}

/// Returns the sender and version of the first copy that was sent.
fn first_sent<'m>(now: &Now<'m>) -> Option<(NodeId, &'m PostClock)> {
    now.flights.iter().find_map(|envelope| match &envelope.message.body {
        Body::State { feed, .. } => Some((envelope.name.from, &feed.post.clock)),
        _ => None,
    })
}

const HOW_MANY_LIKES: Question = (
    "Later, a server receives a copy that is newer than its own. How many likes will it show then?",
    &[
        "Too few: some are lost",
        "All that it has heard of, each once",
        "Too many: some count twice",
    ],
);

fn likes_after(now: &Now) -> Option<usize> {
    let (_, comparison) = caught_up(now)?;
    Some(count_answer(comparison.count, expected_likes_at(&comparison.clock, now)?))
}

/// Returns the answer index for the like count `shown`: 0 if it is below `expected`, 1 if equal,
/// and 2 if above.
fn count_answer(shown: i128, expected: i128) -> usize {
    match shown.cmp(&expected) {
        std::cmp::Ordering::Less => 0,
        std::cmp::Ordering::Equal => 1,
        std::cmp::Ordering::Greater => 2,
    }
}

const WHAT_CHANGES: Question = (
    "The receiver already knows everything in this copy. What happens to its likes?",
    &["Nothing", "Some are added", "Some are lost"],
);

/// Returns the right answer to `WHAT_CHANGES`: 0 if the receiver's likes stay the same, 1 if
/// some are added, and 2 if some are lost.
fn what_changed(now: &Now) -> Option<usize> {
    let (_, comparison) = compared(now)?;
    if !comparison.mine.counts().covers(comparison.theirs.counts()) {
        return None;
    }
    Some(match count_answer(comparison.count, comparison.had) {
        0 => 2,
        1 => 0,
        _ => 1,
    })
}

const EARLY_REPLY_QUESTION: Question = (
    "A reply may arrive before the comment it answers. What will the server do?",
    &[
        "Show the reply at once",
        "Hold it back until the comment arrives",
        "Nothing special: the comment arrives first",
    ],
);

/// Whether a reply could still reach some server before its parent (the comment that it answers).
/// That is the case if one server shows the reply, while another running server shows neither.
fn has_reply_ahead_of_parent(now: &Now) -> bool {
    now.world.nodes().any(|(id, node)| {
        let shown_elsewhere = now.world.nodes().flat_map(|(_, other)| other.feed.thread.comments());
        let mut replies = shown_elsewhere.filter(|comment| comment.answers.is_some());
        now.world.is_up(id)
            && replies.any(|comment| {
                let thread = &node.feed.thread;
                !thread.shows(&comment.dot)
                    && comment.answers.is_some_and(|dot| !thread.shows(&dot))
            })
    })
}

/// Returns the right answer to `EARLY_REPLY_QUESTION`: 0 if the reply is shown before its
/// parent, 1 if it is held back, and 2 if the parent arrives first everywhere.
fn reply_answer(now: &Now) -> Option<usize> {
    now.notes().find_map(|(_, note)| match note {
        Note::Shown { comment, early } if is_asked_about(now, comment) => match early {
            Early::Yes => Some(0),
            // The reply arrived in order here, but it could still overtake its parent at another
            // server. Settle the question only once all running servers show it.
            Early::No => all_servers_show(now, comment).then_some(2),
        },
        Note::HeldBack { comment, .. } if is_asked_about(now, comment) => Some(1),
        _ => None,
    })
}

/// Whether the prediction question is about `reply`. It is about the earliest reply that some
/// running server had not shown before this event.
fn is_asked_about(now: &Now, reply: &Comment) -> bool {
    let replies = now.flights.iter().filter_map(|envelope| match &envelope.message.body {
        Body::Comment(comment) if comment.answers.is_some() => Some(comment),
        _ => None,
    });
    let mut open = replies.filter(|one| one.dot == reply.dot || !all_servers_show(now, one));
    reply.answers.is_some() && open.next().is_some_and(|first| first.dot == reply.dot)
}

/// Whether every running server shows `comment`.
fn all_servers_show(now: &Now, comment: &Comment) -> bool {
    let mut up = now.world.nodes().filter(|(id, _)| now.world.is_up(*id));
    up.all(|(_, node)| node.feed.thread.shows(&comment.dot))
}
