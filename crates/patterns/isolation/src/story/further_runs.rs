//! The runs that follow the chapters: a lost update, a snapshot without read skew, the two remedies
//! for write skew, and a phantom. The reader can change their settings too.

use super::Run;
use super::facts::{Attempt, Race, RaceResult, Reaction};
use super::two_sales::{self, with_level};
use crate::Isolation;
use crate::engine::note::End;
use crate::engine::protocol::{ANA, BEN};
use crate::engine::rows::Row;
use crate::lesson::telling::{Further, Telling};
use crate::settings::Level;

pub(super) const ONE_LEVEL_UP: &str = "one-level-up";
pub(super) const ONE_MOMENT: &str = "one-moment";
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
)];

pub(super) const AFTER_PATTERN: &[Further<Isolation>] = &[Further::new(
    ONE_MOMENT,
    17,
    "See two reads of one snapshot",
    "skip=all&do=100ms.read.A.adults~200ms.add.B.adults.-2~300ms.add.B.kids.2~400ms.commit.B\
     ~500ms.read.A.kids~600ms.commit.A",
    one_moment,
)];

/// The run of [`ONE_MOMENT`] at read committed, at Ana's second read.
const READ_SKEW: &str = "level=read-committed&skip=all\
    &do=100ms.read.A.adults~200ms.add.B.adults.-2~300ms.add.B.kids.2~400ms.commit.B\
    ~500ms.read.A.kids~600ms.commit.A&note=chapter.2.6&at=15";

pub(super) const AFTER_LIMIT: &[Further<Isolation>] = &[
    Further::new(
        STRICTEST_LEVEL,
        18,
        "See it at serializable",
        "level=serializable&skip=all&do=100ms.read.A.all~200ms.read.B.all\
         ~300ms.sell.A.kids.2~400ms.sell.B.adults.2~500ms.commit.A~600ms.commit.B",
        strictest_level,
    ),
    Further::new(
        LOCKS_INSTEAD,
        18,
        "See it with locked reads",
        "level=read-committed&for_update=on&skip=all&do=100ms.read.A.all~200ms.read.B.all\
         ~300ms.sell.A.kids.2~400ms.sell.B.adults.2~500ms.commit.A~600ms.commit.B",
        locks_instead,
    ),
    Further::new(
        NEW_ROWS,
        18,
        "See what locks miss",
        "level=read-committed&for_update=on&skip=all&do=100ms.read.A.all~200ms.read.B.all\
         ~300ms.sell.A.dogs.2~400ms.sell.B.cats.2~500ms.commit.A~600ms.commit.B",
        new_rows,
    ),
];

fn one_level_up(run: &Run, story: &mut Telling) -> Option<()> {
    let title = (run.settings.0.level == Level::ReadCommitted).then_some("One level up");
    race(run, story, ONE_LEVEL_UP, title)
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

fn one_moment(run: &Run, story: &mut Telling) -> Option<()> {
    const EXCHANGE: &str =
        "[[Ben]] turns 2 adult tickets into kids' tickets between [[Ana]]'s reads.";
    let ana = Attempt::first(run, ANA);
    let ben = Attempt::first(run, BEN);
    let at = ana.saw.filter(|_| ana.seen.get(Row::Adults) == 3)?;
    let is_between = ben.ended_as(End::Committed).is_some_and(|commit| commit < at);
    let text = match ana.seen.total() {
        4 if ben.read_waits.is_some() => "With “Lock reads” on, [[Ana]]'s first read locks the \
            adults. [[Ben]] has to wait before he can turn 2 of them into kids' tickets, so her \
            two reads total 4."
            .to_string(),
        4 if is_between && run.settings.0.level.has_snapshots() => format!(
            "{EXCHANGE} Her snapshot still totals 4. Read committed would count 6, which is read \
             skew."
        ),
        6 => format!(
            "{EXCHANGE} {}, she counts them twice, and gets 6 instead of 4. This is read skew.",
            with_level(run)
        ),
        _ => return None,
    };
    let is_skewed = ana.saw_free_seats().is_none();
    let title = if is_skewed { "Two reads, two moments" } else { "One moment for all reads" };
    let part = story.part(ONE_MOMENT, at, title).focus(&["view-A"]).say(text);
    if !is_skewed {
        part.button("See read skew", READ_SKEW);
    }
    Some(())
}
