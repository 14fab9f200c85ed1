//! The runs that follow chapters 1 and 3: a lost update, the two remedies for write skew, and a
//! phantom. The reader can change their settings too.

use super::facts::{Attempt, Race, RaceResult, Reaction};
use super::{Run, deadlock, two_sales};
use crate::Isolation;
use crate::engine::protocol::{ANA, BEN};
use crate::settings::Level;
use lesson::telling::{Further, Question, Telling};

pub(super) const ONE_LEVEL_UP: &str = "one-level-up";
pub(super) const STRICTEST_LEVEL: &str = "strictest-level";
pub(super) const LOCKS_INSTEAD: &str = "locks-instead";
pub(super) const NEW_ROWS: &str = "new-rows";

pub(super) const AFTER_PROBLEM: &[Further<Isolation>] = &[Further::new(
    ONE_LEVEL_UP,
    14,
    "See read committed",
    "level=read-committed&skip=all\
     &do=100ms.sell.A.adults.2~200ms.sell.B.adults.2~300ms.commit.A~400ms.commit.B",
    one_level_up,
)
.opening_with("This is a new run, with the same sales at read committed.")];

pub(super) const AFTER_LIMIT: &[Further<Isolation>] = &[
    Further::new(
        STRICTEST_LEVEL,
        18,
        "See it at serializable",
        "level=serializable&skip=all&do=100ms.read.A.all~200ms.read.B.all\
         ~300ms.sell.A.kids.2~400ms.sell.B.adults.2~500ms.commit.A~600ms.commit.B",
        strictest_level,
    )
    .opening_with("This is a new run, with the same sales at serializable."),
    Further::new(
        LOCKS_INSTEAD,
        18,
        "See it with locked reads",
        "level=read-committed&for_update=on&skip=all&do=100ms.read.A.all~200ms.read.B.all\
         ~300ms.sell.A.kids.2~400ms.sell.B.adults.2~500ms.commit.A~600ms.commit.B",
        locks_instead,
    )
    .opening_with("This is a new run, in which both clerks lock the rows that they read."),
    Further::new(
        NEW_ROWS,
        18,
        "See what locks miss",
        "level=read-committed&for_update=on&skip=all&do=100ms.read.A.all~200ms.read.B.all\
         ~300ms.sell.A.dogs.2~400ms.sell.B.cats.2~500ms.commit.A~600ms.commit.B",
        new_rows,
    )
    .opening_with("This is a new run, in which the clerks sell new kinds of tickets."),
    deadlock::TWO_LOCKS,
];

const RECORDED_ADULTS: Question = Question {
    text: "Both commit. How many adults are recorded?",
    options: &["3 adults", "5 adults", "7 adults"],
};

fn one_level_up(run: &Run, story: &mut Telling) -> Option<()> {
    let title = (run.settings.0.level == Level::ReadCommitted).then_some("One level up");
    let has_waited = both_read(run, story, title).is_some();
    let sales = Race::find(run)?;
    if !has_waited || title.is_none() || sales.result != RaceResult::LostUpdate {
        return race(run, story, ONE_LEVEL_UP, title.filter(|_| !has_waited));
    }
    story
        .part(ONE_LEVEL_UP, sales.at, "Ben's write continues")
        .focus(&["database"])
        .say("The lock only delayed [[Ben]], so his 5 replaces [[Ana]]'s 5.")
        .say("The rows total 6, but 8 tickets are sold. This is a lost update.")
        .answer_question(RECORDED_ADULTS, "5 adults", "Ben computed his value before waiting.");
    Some(())
}

fn both_read(run: &Run, story: &mut Telling, title: Option<&'static str>) -> Option<()> {
    let level = run.settings.0.level;
    let ben = Attempt::first(run, BEN);
    Attempt::first(run, ANA).saw_free_seats().and(ben.saw_free_seats())?;
    let at = ben.write_waits.filter(|_| level.hides_uncommitted())?;
    story
        .part("both-read", at, title.unwrap_or("Both clerks read"))
        .focus(&["view-A", "view-B"])
        .say(if level.has_snapshots() { "A snapshot" } else { "Read committed" })
        .say("hides unfinished work, so both clerks read 3 adults and compute 5.")
        .say("[[Ben]]'s UPDATE waits for [[Ana]]'s lock.");
    Some(())
}

fn strictest_level(run: &Run, story: &mut Telling) -> Option<()> {
    let title = (run.settings.0.level == Level::Serializable).then_some("The strictest level");
    race(run, story, STRICTEST_LEVEL, title)
}

fn locks_instead(run: &Run, story: &mut Telling) -> Option<()> {
    race(run, story, LOCKS_INSTEAD, run.settings.0.for_update.then_some("Locks instead"))
}

fn new_rows(run: &Run, story: &mut Telling) -> Option<()> {
    let race = Race::find(run)?;
    let part = story.part(NEW_ROWS, race.at, "Rows that do not exist yet").focus(&["database"]);
    part.say("Pets need seats too, in new rows.");
    let has_waited = Attempt::first(run, BEN).read_waits.is_some();
    part.say(match race.result {
        RaceResult::WriteSkew if has_waited => {
            "[[Ben]]'s read waits, but covers only rows that existed when it began. He misses \
             [[Ana]]'s dogs, a phantom, and overbooks."
        }
        RaceResult::WriteSkew if !run.settings.0.for_update => {
            "With “Lock reads” off, neither clerk waits. [[Ben]] misses [[Ana]]'s dogs, a phantom \
             row, and overbooks."
        }
        RaceResult::CyclePrevented => {
            "Serializable also tracks the rows that a read did not find. It notices that [[Ben]] \
             missed [[Ana]]'s dogs, and aborts his transaction."
        }
        _ => return None,
    });
    if run.settings.0.level != Level::Serializable {
        part.say("Serializable would abort him.");
    }
    if let Some(Reaction::GivesUp(_)) = Reaction::find(run) {
        part.say(two_sales::WITHOUT_RETRY);
    }
    Some(())
}

/// Tells two sales in one part. `title` is `None` if the reader has taken away what it names.
fn race(
    run: &Run,
    story: &mut Telling,
    id: &'static str,
    title: Option<&'static str>,
) -> Option<()> {
    let race = Race::find(run)?;
    let part = story.part(id, race.at, title.unwrap_or("Two sales at once"));
    let is_unlocked = matches!(race.result, RaceResult::WriteSkew | RaceResult::CyclePrevented);
    if id == LOCKS_INSTEAD && is_unlocked {
        part.say("With “Lock reads” off, neither clerk waits.");
    }
    two_sales::result(run, part, &race);
    if let Some(Reaction::GivesUp(_)) = Reaction::find(run).filter(|_| race.is_aborted()) {
        part.say(two_sales::WITHOUT_RETRY);
    }
    Some(())
}
