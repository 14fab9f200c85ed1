//! Chapter 1: at read uncommitted, Ben turns customers away over a sale that Ana then undoes.

use super::Run;
use super::facts::Attempt;
use super::further_runs::{AFTER_PROBLEM, ONE_LEVEL_UP};
use super::two_sales::with_level;
use crate::Isolation;
use crate::engine::message::{Message, Statement};
use crate::engine::note::End;
use crate::engine::protocol::{ANA, BEN};
use lesson::live::duration;
use lesson::telling::{Plot, Question, Telling, ToldPart};

pub(super) const PROBLEM: Plot<Isolation> =
    Plot::new("The problem", QUERY, tell).further(AFTER_PROBLEM);

const QUERY: &str = "level=read-uncommitted&skip=all\
    &do=100ms.sell.A.kids.2~200ms.sell.B.adults.2~300ms.commit.B~400ms.rollback.A";

const DIRTY_COUNT: Question = Question {
    text: "This database hides nothing, and Ana has not committed. How many tickets does Ben \
           count?",
    options: &["4 tickets", "6 tickets", "8 tickets"],
};

const CLEAN_COUNT: Question = Question {
    text: "Ana has not committed. How many tickets does Ben count at this level?",
    ..DIRTY_COUNT
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    story.part("boat-trip", 0, "A boat trip").focus(&["database"]).say(
        "[[Ana]] and [[Ben]] sell tickets for a boat with 6 seats. Their database counts 3 adults \
         and 1 kid so far.",
    );
    let ana = Attempt::first(run, ANA);
    let ben = Attempt::first(run, BEN);
    story.part("last-seats", ana.saved?, "The last 2 seats").focus(&["view-A"]).say(
        "[[Ana]] sells them in a transaction: statements that become final together (commit) or \
         are undone together (roll back).",
    );
    let told = if ben.is_dirty {
        dirty_read(story, &ana, &ben)
    } else if ben.read_waits.is_some() {
        locked_read(run, story, &ana, &ben)
    } else {
        committed_read(run, story, &ana, &ben)
    };
    if told.is_none() {
        sends_rollback(run, story, &ben);
    }
    told
}

/// Tells why Ana rolls back, if a fault keeps the chapter from its own ending.
fn sends_rollback(run: &Run, story: &mut Telling, ben: &Attempt) -> Option<()> {
    let mut messages = run.trace.messages.iter().zip(run.end.payloads);
    let (rollback, _) = messages.find(|(it, content)| {
        it.name.from == ANA && matches!(content, Message::Statement(_, Statement::Rollback))
    })?;
    let at = rollback.send_event;
    story.parts.last().filter(|last| last.event < at)?;
    let part = story.part("sends-rollback", at, "The payment fails").focus(&["view-A"]);
    part.say("Her customers cannot pay, so [[Ana]] sends ROLLBACK to undo the sale.");
    if ben.is_dirty && ben.sold_out.is_some() {
        part.say("[[Ben]] has counted those uncommitted tickets, which is a dirty read.");
    }
    Some(())
}

fn dirty_read(story: &mut Telling, ana: &Attempt, ben: &Attempt) -> Option<()> {
    ben_counts(story, ben.sold_out?)
        .say("The isolation level decides what [[Ben]] sees.")
        .say("Read uncommitted shows Ana's unfinished sale, so he turns 2 customers away.")
        .say("The arrow between their faces shows who would go first if they took turns.")
        .answer_question(DIRTY_COUNT, "6 tickets", "He reads the newest versions.");
    story.offer(ONE_LEVEL_UP);
    card_declined(story, ana, ben.sold_out?)?.say(
        "Her customers cannot pay, so [[Ana]] rolls back, and 2 seats stay empty. [[Ben]] counted \
         tickets that were never committed, which is a dirty read.",
    );
    Some(())
}

fn locked_read(run: &Run, story: &mut Telling, ana: &Attempt, ben: &Attempt) -> Option<()> {
    let since = ben.read_waits?;
    ben_counts(story, since).say(
        "With “Lock reads” on, [[Ana]] has locked the rows that she read. [[Ben]] cannot count \
         until her transaction ends.",
    );
    let wait = duration(run.time_between(since, ana.ended?.0));
    card_declined(story, ana, ben.sold().and(ben.told)?)?.say(format!(
        "[[Ana]] rolls back. After waiting {wait}, [[Ben]] counts only the 4 committed tickets, \
         and his customers have the seats."
    ));
    Some(())
}

fn committed_read(run: &Run, story: &mut Telling, ana: &Attempt, ben: &Attempt) -> Option<()> {
    let is_hidden = run.settings.0.level.hides_uncommitted();
    let at = ben.saw_free_seats().filter(|at| is_hidden && ana.is_open_at(*at))?;
    ben_counts(story, at)
        .say(format!("{}, the database hides Ana's unfinished sale.", with_level(run)))
        .say("[[Ben]] sees only the 4 committed tickets, so he sells the same 2 seats.")
        .answer_question(CLEAN_COUNT, "4 tickets", "He reads only committed versions.");
    card_declined(story, ana, ben.sold()?)?.say(
        "[[Ana]] rolls back, and [[Ben]]'s customers have the seats. Counting her unfinished \
         sale, a dirty read, would have left those seats empty.",
    );
    Some(())
}

/// Starts the part about Ben's read. A slow reply can make Ana's part the later one.
fn ben_counts(story: &mut Telling, event: u32) -> &mut ToldPart {
    let at = story.parts.last().map_or(event, |last| last.event.max(event));
    story.part("ben-counts", at, "Ben counts").focus(&["view-B"])
}

/// Starts the part at which Ana has rolled back, and Ben's customers have their answer.
fn card_declined<'s>(
    story: &'s mut Telling,
    ana: &Attempt,
    bens_result: u32,
) -> Option<&'s mut ToldPart> {
    let undone = ana.ended_as(End::RolledBack)?;
    let at = ana.told.unwrap_or(undone).max(bens_result);
    Some(story.part("card-declined", at, "The payment fails").focus(&["view-B"]))
}
