//! The runs that follow chapter 2, in which Ben commits between two reads by Ana: read skew, a
//! nonrepeatable read and a phantom read, and the snapshot that prevents them.

use super::Run;
use super::facts::Attempt;
use crate::Isolation;
use crate::engine::note::End;
use crate::engine::protocol::{ANA, BEN};
use crate::engine::rows::Row;
use lesson::telling::{Further, Question, Telling};

pub(super) const ONE_MOMENT: &str = "one-moment";
pub(super) const TWO_MOMENTS: &str = "two-moments";
pub(super) const SAME_QUERY: &str = "same-query";

/// Ben exchanges two tickets between Ana's reads of the two rows.
macro_rules! exchange {
    () => {
        "skip=all&do=100ms.read.A.adults~200ms.add.B.adults.-2~300ms.add.B.kids.2~400ms.commit.B\
         ~500ms.read.A.kids~600ms.commit.A"
    };
}

pub(super) const AFTER_PATTERN: &[Further<Isolation>] = &[
    Further::new(ONE_MOMENT, 17, "See two reads of one snapshot", exchange!(), one_moment)
        .opening_with("This is a new run, in which Ben changes rows while Ana counts."),
    Further::unplaced(
        TWO_MOMENTS,
        "See read skew",
        concat!("level=read-committed&", exchange!()),
        |run, story| second_read(run, story, TWO_MOMENTS),
    )
    .opening_with("This is a new run, with the same statements at read committed."),
    Further::unplaced(
        SAME_QUERY,
        "See the same query twice",
        "level=read-committed&skip=all&do=100ms.read.A.all~200ms.add.B.adults.1\
         ~300ms.set.B.dogs.1~400ms.commit.B~500ms.read.A.all~600ms.commit.A",
        same_query,
    )
    .opening_with("This is a new run, in which Ana runs one query twice."),
];

const KIDS: Question =
    Question { text: "How many kids does Ana read?", options: &["1 kid", "3 kids"] };

fn one_moment(run: &Run, story: &mut Telling) -> Option<()> {
    if let Some(at) = commit_between_reads(run) {
        story.part("between-reads", at, "Between two reads").focus(&["view-A", "view-B"]).say(
            "[[Ana]] has read 3 adults. Then [[Ben]] turns 2 adult tickets into kids' tickets, \
             and commits.",
        );
    }
    second_read(run, story, ONE_MOMENT)
}

/// Returns the event at which Ben has committed, if Ana has read once by then and found 3 adults.
fn commit_between_reads(run: &Run) -> Option<u32> {
    let ben = Attempt::first(run, BEN);
    let committed = ben.ended_as(End::Committed)?;
    let reads = Attempt::first(run, ANA).reads;
    let &(first, counts) = reads.first()?;
    let second = reads.get(1).map_or(u32::MAX, |(event, _)| *event);
    let is_between = counts.get(Row::Adults) == 3 && (first..second).contains(&committed);
    is_between.then_some(ben.told.filter(|told| *told < second).unwrap_or(committed))
}

fn second_read(run: &Run, story: &mut Telling, id: &'static str) -> Option<()> {
    const CONSISTENT: &str = "One moment for all reads";
    let level = run.settings.0.level;
    let ana = Attempt::first(run, ANA);
    let at = ana.saw.filter(|_| ana.seen.get(Row::Adults) == 3)?;
    let part = match ana.seen.total() {
        4 if Attempt::first(run, BEN).read_waits.is_some() => story.part(id, at, CONSISTENT).say(
            "With “Lock reads” on, [[Ana]]'s first read locks the adults. [[Ben]] has to wait \
             before he can turn 2 of them into kids' tickets, so her two reads total 4.",
        ),
        4 if level.has_snapshots() && commit_between_reads(run).is_some() => story
            .part(id, at, CONSISTENT)
            .say("[[Ana]]'s snapshot still shows 1 kid, so she counts the correct total, 4.")
            .answer_question(KIDS, "1 kid", "Her snapshot predates his commit."),
        6 => story
            .part(id, at, "Two reads, two moments")
            .say(format!("At {}, [[Ana]] sees the old adults and the new kids.", level.name()))
            .say("She counts 6, but there were always 4. This is read skew.")
            .answer_question(KIDS, "3 kids", "Her second read comes after his commit."),
        _ => return None,
    };
    part.focus(&["view-A"]);
    Some(())
}

fn same_query(run: &Run, story: &mut Telling) -> Option<()> {
    let [(_, first), (at, second)] = Attempt::first(run, ANA).reads[..] else { return None };
    let part = story.part(SAME_QUERY, at, "The same query twice").focus(&["view-A"]);
    if first == second && Attempt::first(run, BEN).read_waits.is_some() {
        part.say(
            "With “Lock reads” on, [[Ana]]'s first query locks the rows that it finds. [[Ben]]'s \
             UPDATE has to wait, so her second query returns the same rows and values.",
        );
        return Some(());
    }
    commit_between_reads(run)?;
    part.say("[[Ana]] repeats her query after [[Ben]] commits.");
    if first == second && run.settings.0.level.has_snapshots() {
        part.say("Her snapshot returns the same rows and values both times.");
        return Some(());
    }
    let level = run.settings.0.level;
    part.say(format!("At {}, the adults have changed (a nonrepeatable read),", level.name()));
    part.say("and a new row has appeared (a phantom read).");
    if !level.has_snapshots() {
        part.say("A snapshot prevents both.");
    }
    [Row::Adults, Row::Dogs].into_iter().all(|row| first.get(row) < second.get(row)).then_some(())
}
