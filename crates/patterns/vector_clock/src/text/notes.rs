//! The id, flag and sentence of each note. The sentence follows the event's caption, which
//! `captions.rs` writes.

use super::events::comparison_kind;
use super::names::{copy_summary, hides_clocks, last_write, missing_comments, named, servers};
use crate::engine::feed::VersionOrder;
use crate::engine::message::{Comparison, CountedClick, Early, MergeAction, Note};
use crate::engine::slot::{PostClock, likes, server};
use crate::{Disk, Merge, VectorClocks};
use lesson::Tone;
use lesson::kit::words::pluralize;
use pieces::{NoteKind, describe, fact};
use sim::{NodeId, World};
use std::fmt;

/// A sentence leaves a clock with more entries than this to the picture.
const ENTRIES_MAX: usize = 5;

/// Returns the sentence of a note, without clocks if the scene hides them.
pub(crate) fn note_sentence(
    settings: &VectorClocks,
    world: &World<VectorClocks>,
    note: &Note,
) -> String {
    match note {
        // Only the first half of a double click is outdated by the end of its step.
        Note::Liked(click) if click.clock != world.node(click.op.node).feed.post.clock => {
            "Both clicks arrive.".to_string()
        }
        _ if !hides_clocks(settings) => note.to_string(),
        Note::Liked(click) | Note::Unliked(click) => timed_click(world, click),
        Note::Pushed { to, count, comments, .. } => {
            sending("count", to, &copy_summary(*count, *comments))
        }
        Note::Compared(Comparison { had, count, comments, .. }) => {
            let when = if had == count { "still" } else { "now" };
            format!("It {when} shows {}.{}", likes(*count), new_comments(*comments))
        }
        Note::Booted { disk: Disk::Kept, .. } => "Its disk still has its count.".to_string(),
        Note::Booted { .. } => "Its disk is empty, so it shows 0 likes.".to_string(),
        _ => note.to_string(),
    }
}

fn timed_click(world: &World<VectorClocks>, click: &CountedClick) -> String {
    let name = server(click.op.node);
    let count = likes(click.count);
    let dot = (click.slot, click.clock.counts().get(click.slot));
    match last_write(&world.node(click.op.node).feed).filter(|it| (it.by, it.ordinal) == dot) {
        Some(write) => format!("{name} counts {count} and notes the time, {}.", write.written),
        None => format!("{name} stays at {count}, because the timestamp of that count wins."),
    }
}

describe! {
    impl Note as NoteKind {
        Note::Liked(ref click) => fact("likes").completes(click.op),
            "{}", counting("raises", click);
        Note::Unliked(ref click) => fact("unlikes").completes(click.op),
            "{}", counting("notes that in", click);
        Note::NotLiked { ref user } => fact("nothing-to-undo"),
            "The server has no like from User {user}, so there is nothing to undo.";
        Note::Pushed { ref to, ref clock, comments: comments @ 1.., .. } if clock.sum() == 0 =>
            fact("sends").sending(&["sends"]),
            "{}", sending("copy", to, &pluralize(comments, "comment"));
        Note::Pushed { ref to, ref clock, count, comments } =>
            fact("sends").sending(&["sends"]),
            "{}", sending("copy", to, &(copy_summary(count, comments) + &with_clock(clock)));
        Note::Compared(ref comparison) => comparison_kind(comparison), "{comparison}";
        Note::Commented { ref comment, ref to } =>
            fact(if comment.answers.is_some() { "replies" } else { "comments" })
                .sending(&["sends"]),
            "{} shows it below {} and sends it on.", server(comment.dot.participant.server),
            to.as_deref().unwrap_or("the post");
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

fn counting(verb: &str, CountedClick { op, slot, clock, count, .. }: &CountedClick) -> String {
    let whose = if slot.server == op.node { "its own" } else { "the shared" };
    let shown = likes(*count) + &with_clock(clock);
    format!("{} {verb} {whose} entry, {slot}, and shows {shown}.", server(op.node))
}

fn sending(noun: &str, to: &[NodeId], contents: &str) -> String {
    let to = if to.len() > 2 { pluralize(to.len() as u64, "server") } else { servers(to) };
    format!("It sends its {noun} to {to}: {contents}.")
}

fn is_short(clock: &PostClock) -> bool {
    let slots = clock.slots();
    slots.len() <= ENTRIES_MAX && slots.iter().all(|(slot, _)| slot.generation == 0)
}

fn with_clock(clock: &PostClock) -> String {
    if is_short(clock) && clock.sum() > 0 {
        format!(" with the clock {clock}")
    } else {
        String::new()
    }
}

fn new_comments(count: u32) -> String {
    if count == 0 { String::new() } else { format!(" It gains {}.", pluralize(count, "comment")) }
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Comparison { mine, theirs, .. } = self;
        let comments = new_comments(self.comments);
        if mine.sum() + theirs.sum() == 0 {
            // A run without likes draws no clocks.
            return f.write_str(comments.strip_prefix(' ').unwrap_or("It finds nothing new."));
        }
        let relation = relation(self);
        if is_short(mine) && is_short(theirs) && self.comments == 0 {
            write!(f, "Clock {theirs} {relation} its own {mine}")?;
        } else {
            write!(f, "That copy's clock {relation} its own")?;
        }
        write!(f, ", {} {}.{comments}", consequence(self), likes(self.count))
    }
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
