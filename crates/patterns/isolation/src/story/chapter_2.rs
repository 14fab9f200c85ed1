//! Chapter 2: with snapshots, the second of two writers of one row is aborted, and counts again.

use super::Run;
use super::facts::{Attempt, Race, RaceResult};
use super::two_reads::{AFTER_PATTERN, ONE_MOMENT, SAME_QUERY, TWO_MOMENTS};
use super::two_sales::{self, NEXT_STEP, with_level};
use crate::Isolation;
use crate::engine::protocol::{ANA, BEN};
use crate::settings::Level;
use lesson::telling::{Plot, Question, Telling, ToldPart};

pub(super) const PATTERN: Plot<Isolation> =
    Plot::new("The pattern", "", tell).further(AFTER_PATTERN);

const BENS_WRITE: Question = Question {
    text: "Ana commits. What happens to Ben's write?",
    options: &["It saves 5", "It saves 7", "It is rejected"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    story.part("two-clerks", 0, "Two clerks, two free seats").focus(&["view-A", "view-B"]).say(
        "[[Ana]] and [[Ben]] sell boat tickets from one database, and must not overbook. Each \
         expects 2 adults who want the last 2 seats. The windows will show each clerk's SQL \
         statements and their results.",
    );
    let ana = Attempt::first(run, ANA);
    let ben = Attempt::first(run, BEN);
    same_sales(run, story, &ana, &ben)?;
    two_writers(run, story, &ana, &ben)?;
    let race = Race::find(run)?;
    match race.result {
        RaceResult::LostUpdate => return lost_update(run, story, &ben, &race),
        RaceResult::WriteRejected => rejected_write(run, story, &race),
        _ => two_sales::result(run, ana_commits(story, race.at), &race),
    }
    if race.is_aborted() {
        story.offer(ONE_MOMENT);
        story.offer(TWO_MOMENTS);
        story.offer(SAME_QUERY);
        two_sales::next_step(run, story, "next-step")?;
    }
    Some(())
}

fn same_sales(run: &Run, story: &mut Telling, ana: &Attempt, ben: &Attempt) -> Option<()> {
    let at = ana.saw_free_seats()?.max(ben.read_waits.or(ben.saw_free_seats())?);
    let part = story.part("same-sales", at, "Both sales begin").focus(&["view-A", "view-B"]);
    if ben.read_waits.is_some() {
        part.say(
            "With “Lock reads” on, [[Ana]]'s read locks the rows that it finds. She sees 2 free \
             seats, but [[Ben]]'s read has to wait for her.",
        );
        return Some(());
    }
    if run.settings.0.level.has_snapshots() {
        part.say(
            "Each transaction reads a snapshot: the rows as committed at its first statement.",
        )
        .detail(
            "For that, the database keeps several versions of each row, which is called \
             multi-version concurrency control (MVCC). A plain read then never waits.",
        );
    } else {
        part.say(format!("{}, a transaction gets no snapshot,", with_level(run)))
            .say("so the database does not remember which versions it began with.");
    }
    if run.settings.0.level == Level::Snapshot {
        part.say("PostgreSQL calls this repeatable read.");
    }
    part.say("Both clerks see 2 free seats.");
    Some(())
}

fn two_writers(run: &Run, story: &mut Telling, ana: &Attempt, ben: &Attempt) -> Option<()> {
    if ben.read_waits.is_some() {
        let at = ana.saved.filter(|at| ana.is_open_at(*at))?;
        story.part("two-writers", at, "One clerk at a time").focus(&["database"]).say(
            "[[Ana]] sells 2 seats, which adds a version of the row. [[Ben]] cannot sell yet, \
             because his read is still waiting.",
        );
        return Some(());
    }
    let readers = if run.settings.0.level.hides_uncommitted() {
        "Readers can still use the old version"
    } else {
        "Readers would already get the new version"
    };
    story
        .part("two-writers", ben.write_waits?, "Two writers, one row")
        .focus(&["database"])
        .say("[[Ana]]'s write adds a version and locks the row.")
        .say(format!("{readers}, but [[Ben]]'s write waits."));
    Some(())
}

fn ana_commits(story: &mut Telling, at: u32) -> &mut ToldPart {
    story.part("ana-commits", at, "Ana commits").focus(&["database"])
}

fn rejected_write(run: &Run, story: &mut Telling, race: &Race) {
    let part = ana_commits(story, race.at);
    part.say(two_sales::ROW_HAS_CHANGED);
    part.answer_question(
        BENS_WRITE,
        "It is rejected",
        "It would overwrite a sale that he never saw.",
    );
    if run.settings.0.level == Level::Serializable {
        part.say("Serializable changes nothing here, because snapshot already has this rule.");
    }
}

fn lost_update(run: &Run, story: &mut Telling, ben: &Attempt, race: &Race) -> Option<()> {
    ana_commits(story, ben.saved?)
        .say(two_sales::why_overwritten(run))
        .say("[[Ben]] gets the lock, and his 5 replaces [[Ana]]'s 5.")
        .answer_question(
            BENS_WRITE,
            "It saves 5",
            "He computed 3 + 2 before her sale was committed.",
        );
    story.part("next-step", race.at, NEXT_STEP).focus(&["database"]).say(
        "[[Ben]] commits too. The database counts 6 tickets, but 8 are sold, so his customers \
         stay on the pier. This is a lost update.",
    );
    Some(())
}
