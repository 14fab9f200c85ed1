//! The story's prediction questions, and the condition under which each answer is right. Their text
//! is in `wording/questions.rs`.

use super::wording::questions as text;
use super::{
    Now, compared, count_error, expected_likes_at, knowing_receiver, pushed, reply_ahead, version,
};
use crate::VectorClocks;
use crate::engine::feed::VersionOrder;
use crate::engine::message::{Comparison, Early, Note};
use crate::engine::slot::PostClock;
use lesson::narration::Question;
use sim::NodeId;
use std::cmp::Ordering;

type Asked = Option<Question<VectorClocks>>;

/// A copy of the post on its way to one server.
#[derive(Clone)]
struct SentCopy {
    from: NodeId,
    to: NodeId,
    version: PostClock,
}

impl SentCopy {
    /// Returns the receiver's comparison, if the copy arrives in this step.
    fn arrival<'m>(&self, now: &Now<'m>) -> Option<&'m Comparison> {
        let (node, it) = compared(now)?;
        (node == self.to && it.from == self.from && it.theirs == self.version).then_some(it)
    }

    /// Whether the copy arrives or may be lost in this step. A later copy must not stand in for it.
    fn is_over(&self, now: &Now) -> bool {
        let is_lost =
            now.lost_message().is_some_and(|(from, to, _)| (from, to) == (self.from, self.to));
        is_lost || self.arrival(now).is_some()
    }
}

/// Asks how a receiver compares the copy that is being sent, once two servers have counted likes
/// concurrently.
pub(crate) fn which_is_newer(now: &Now) -> Asked {
    let (from, receivers, sent) = pushed(now).filter(|(.., sent)| !sent.counts().is_empty())?;
    now.world.history().first_concurrent()?;
    let has_counted = |id: &&NodeId| !version(now, **id).counts().is_empty();
    let to = *receivers.iter().find(has_counted).or(receivers.first())?;
    let copy = SentCopy { from, to, version: sent.clone() };
    let finds = |order: VersionOrder| {
        let copy = copy.clone();
        move |now: &Now| copy.arrival(now).filter(|it| it.found == order).map(text::compared)
    };
    let question = Question::new(text::which_is_newer(to))
        .answer(text::THE_RECEIVERS, finds(VersionOrder::Older))
        .answer(text::THE_SENDERS, finds(VersionOrder::Newer))
        .answer(text::NEITHER, finds(VersionOrder::Concurrent))
        .answer(text::THE_SAME, finds(VersionOrder::Same));
    Some(question.closing_when(move |now| copy.is_over(now)))
}

/// Asks for the count at the sender of a concurrent copy, when it next receives a newer one.
pub(crate) fn how_many_likes(now: &Now) -> Asked {
    let server = compared(now)?.1.from;
    let shows = move |error: Ordering| {
        move |now: &Now| {
            let it = newer_at(now, server).filter(|_| count_error(now) == Some(error))?;
            Some(text::count(server, it, expected_likes_at(&it.clock, now)?))
        }
    };
    let question = Question::new(text::how_many_likes(server))
        .answer(text::TOO_FEW, shows(Ordering::Less))
        .answer(text::EACH_ONCE, shows(Ordering::Equal))
        .answer(text::TOO_MANY, shows(Ordering::Greater));
    Some(question.closing_when(move |now| newer_at(now, server).is_some()))
}

fn newer_at<'m>(now: &Now<'m>, server: NodeId) -> Option<&'m Comparison> {
    let (node, it) = compared(now)?;
    (node == server && it.found == VersionOrder::Newer).then_some(it)
}

/// Asks what a copy does to a server that already knows everything in it.
pub(crate) fn what_changes(now: &Now) -> Asked {
    let (from, to, sent) = knowing_receiver(now)?;
    let copy = SentCopy { from, to, version: sent.clone() };
    let changes = |change: Ordering| {
        let copy = copy.clone();
        move |now: &Now| {
            let it = copy.arrival(now).filter(|it| it.mine.counts().covers(it.theirs.counts()))?;
            (it.count.cmp(&it.had) == change).then(|| match change {
                Ordering::Equal => text::NOTHING_NEW.to_string(),
                _ => text::changed(to, it),
            })
        }
    };
    let question = Question::new(text::what_changes(to))
        .answer(text::NOTHING, changes(Ordering::Equal))
        .answer(text::SOME_ADDED, changes(Ordering::Greater))
        .answer(text::SOME_LOST, changes(Ordering::Less));
    Some(question.closing_when(move |now| copy.is_over(now)))
}

/// Asks what a server that lacks a comment does with the reply that has just been written.
pub(crate) fn early_reply(now: &Now) -> Asked {
    let (_, reply, server) = reply_ahead(now)?;
    let (dot, parent) = (reply.dot, reply.answers?);
    let shows = move |now: &Now, dot| now.world.node(server).feed.thread.shows(&dot);
    let is_shown = move |wanted: Early| {
        move |now: &Now| {
            now.notes().find_map(|(node, note)| match note {
                Note::Shown { comment, early }
                    if (node, comment.dot, *early) == (server, dot, wanted) =>
                {
                    Some(match early {
                        Early::Yes => text::UNCHECKED.to_string(),
                        Early::No => text::in_order(node, comment),
                    })
                }
                _ => None,
            })
        }
    };
    let is_held = move |now: &Now| {
        now.notes().find_map(|(node, note)| match note {
            Note::HeldBack { comment, .. } if (node, comment.dot) == (server, dot) => {
                Some(text::CHECKED.to_string())
            }
            _ => None,
        })
    };
    let question = Question::new(text::early_reply(server))
        .answer(text::SHOWS_AT_ONCE, is_shown(Early::Yes))
        .answer(text::HOLDS_BACK, move |now| is_held(now).filter(|_| !shows(now, parent)))
        .answer(text::COMMENT_FIRST, is_shown(Early::No));
    Some(question.closing_when(move |now| shows(now, dot) || is_held(now).is_some()))
}
