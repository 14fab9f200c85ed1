//! The id, flag and sentence of each note. The sentence follows the event's caption, which
//! `captions.rs` writes.

use super::events::comparison_kind;
use super::names::{
    actor, copy_summary, hides_clocks, last_write, missing_comments, named, servers,
};
use crate::engine::feed::VersionOrder;
use crate::engine::message::{Comparison, CountedClick, Early, MergeAction, Note};
use crate::engine::slot::{PostClock, likes};
use crate::{Disk, Merge, VectorClocks};
use lesson::kit::words::pluralize;
use lesson::{Caption, Tone, caption};
use pieces::{NoteKind, describe, fact};
use sim::{NodeId, World};

/// A sentence leaves a clock with more entries than this to the picture.
const ENTRIES_MAX: usize = 5;

/// Returns the sentence of a note, without clocks if the scene hides them.
pub(crate) fn note_sentence(
    settings: &VectorClocks,
    world: &World<VectorClocks>,
    note: &Note,
) -> Caption {
    match note {
        // Only the first half of a double click is outdated by the end of its step.
        Note::Liked(click) if click.clock != world.node(click.op.node).feed.post.clock => {
            caption!("Both clicks arrive.")
        }
        _ if !hides_clocks(settings) => note.caption(),
        Note::Liked(click) | Note::Unliked(click) => timed_click(world, click),
        Note::Pushed { to, count, comments, .. } => {
            sending("count", to, copy_summary(*count, *comments).into())
        }
        Note::Compared(Comparison { had, count, comments, .. }) => {
            let when = if had == count { "still" } else { "now" };
            caption!("It {when} shows {}.{}", likes(*count), new_comments(*comments))
        }
        Note::Booted { disk: Disk::Kept, .. } => caption!("Its disk still has its count."),
        Note::Booted { .. } => caption!("Its disk is empty, so it shows 0 likes."),
        _ => note.caption(),
    }
}

fn timed_click(world: &World<VectorClocks>, click: &CountedClick) -> Caption {
    let name = actor(click.op.node);
    let count = likes(click.count);
    let dot = (click.slot, click.clock.counts().get(click.slot));
    match last_write(&world.node(click.op.node).feed).filter(|it| (it.by, it.ordinal) == dot) {
        Some(write) => caption!("{name} counts {count} and notes the time, {}.", write.written),
        None => caption!("{name} stays at {count}, because the timestamp of that count wins."),
    }
}

describe! {
    impl Note as NoteKind with captions {
        Note::Liked(ref click) => fact("likes").completes(click.op),
            "{}", counting("raises", click);
        Note::Unliked(ref click) => fact("unlikes").completes(click.op),
            "{}", counting("notes that in", click);
        Note::NotLiked { ref user } => fact("nothing-to-undo"),
            "The server has no like from User {user}, so there is nothing to undo.";
        Note::Pushed { ref to, ref clock, comments: comments @ 1.., .. } if clock.sum() == 0 =>
            fact("sends").sending(&["sends"]),
            "{}", sending("copy", to, pluralize(comments, "comment").into());
        Note::Pushed { ref to, ref clock, count, comments } =>
            fact("sends").sending(&["sends"]),
            "{}",
            sending("copy", to, Caption::from(copy_summary(count, comments)) + with_clock(clock));
        Note::Compared(ref comparison) => comparison_kind(comparison), "{}", compared(comparison);
        Note::Commented { ref comment, ref to } =>
            fact(if comment.answers.is_some() { "replies" } else { "comments" })
                .sending(&["sends"]),
            "{} shows it below {} and sends it on.", actor(comment.dot.participant.server),
            to.clone().map_or(caption!("the post"), Caption::from);
        Note::Shown { ref comment, early: Early::No } => fact("shows"),
            "It shows {}.", named(comment);
        Note::Shown { ref comment, early: Early::Yes } =>
            fact("shows-early").flag("too early", Tone::Plain),
            "It shows {} although the comment it answers has not arrived.", named(comment);
        Note::HeldBack { ref comment, ref lacks } => fact("holds-back").flag("waits", Tone::Plain),
            "It holds back {} and waits for {}.", named(comment), missing_comments(lacks);
        Note::Booted { ref clock, disk: Disk::Kept, .. } => fact("restarts"),
            "Its disk still has its copy{}.", with_clock(clock);
        Note::Booted { slot, disk: Disk::Lost, .. } => fact("restarts"),
            "Its disk is empty, so it starts from 0 in {} entry, {slot}.",
            if slot.generation > 0 { "a new" } else { "its old" };
    }
}

fn counting(
    verb: &'static str,
    CountedClick { op, slot, clock, count, .. }: &CountedClick,
) -> Caption {
    let whose = if slot.server == op.node { "its own" } else { "the shared" };
    let shown = caption!("{}{}", likes(*count), with_clock(clock));
    caption!("{} {verb} {whose} entry, {slot}, and shows {shown}.", actor(op.node))
}

fn sending(noun: &'static str, to: &[NodeId], contents: Caption) -> Caption {
    let to = match to {
        [only] => actor(*only),
        [_, _, _, ..] => pluralize(to.len() as u64, "server").into(),
        _ => servers(to).into(),
    };
    caption!("It sends its {noun} to {to}: {contents}.")
}

fn is_short(clock: &PostClock) -> bool {
    let slots = clock.slots();
    slots.len() <= ENTRIES_MAX && slots.iter().all(|(slot, _)| slot.generation == 0)
}

fn with_clock(clock: &PostClock) -> Caption {
    if is_short(clock) && clock.sum() > 0 {
        caption!(" with the clock {clock}")
    } else {
        Caption::EMPTY
    }
}

fn new_comments(count: u32) -> Caption {
    if count == 0 { Caption::EMPTY } else { caption!(" {}", gains(count)) }
}

fn gains(comments: u32) -> Caption {
    caption!("It gains {}.", pluralize(comments, "comment"))
}

fn compared(comparison: &Comparison) -> Caption {
    let Comparison { mine, theirs, comments, count, .. } = comparison;
    if mine.sum() + theirs.sum() == 0 {
        // A run without likes draws no clocks.
        return if *comments == 0 { caption!("It finds nothing new.") } else { gains(*comments) };
    }
    let relation = relation(comparison);
    let finding = if is_short(mine) && is_short(theirs) && *comments == 0 {
        caption!("Clock {theirs} {relation} its own {mine}")
    } else {
        caption!("That copy's clock {relation} its own")
    };
    caption!("{finding}, {} {}.{}", consequence(comparison), likes(*count), new_comments(*comments))
}

fn relation(Comparison { found, mine, theirs, .. }: &Comparison) -> &'static str {
    let is_by_sum = theirs.relation(mine).is_none();
    match found {
        VersionOrder::Concurrent => "is concurrent with",
        VersionOrder::Same if is_by_sum => "has the same sum as",
        VersionOrder::Older if is_by_sum => "has a smaller sum than",
        VersionOrder::Newer if is_by_sum => "has a larger sum than",
        VersionOrder::Same => "equals",
        VersionOrder::Older => "is older than",
        VersionOrder::Newer => "is newer than",
    }
}

/// Returns the words that lead from the comparison to the resulting count.
fn consequence(comparison: &Comparison) -> &'static str {
    match (comparison.found, comparison.merges) {
        (VersionOrder::Same | VersionOrder::Older, _) => "so it stays at",
        (_, MergeAction::Replaces) => "and it overwrites its copy:",
        (_, MergeAction::By(Merge::LastWriterWins)) => "and the later timestamp wins:",
        (_, MergeAction::By(Merge::Add)) => "so it adds the totals:",
        (VersionOrder::Concurrent, _) => "so it merges them:",
        (VersionOrder::Newer, _) => "so it catches up:",
    }
}
