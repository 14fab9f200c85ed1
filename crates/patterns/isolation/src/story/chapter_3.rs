//! Chapter 3: two sales write different rows, so snapshots let both commit (write skew).

use super::deadlock::WAIT_CYCLE;
use super::facts::{Attempt, Race, RaceResult};
use super::further_runs::{AFTER_LIMIT, LOCKS_INSTEAD, NEW_ROWS, STRICTEST_LEVEL};
use super::{Run, two_sales};
use crate::Isolation;
use crate::engine::algorithm::Line;
use crate::engine::protocol::{ANA, BEN};
use crate::settings::Level;
use lesson::telling::{Plot, Question, Telling};

pub(super) const LIMIT: Plot<Isolation> =
    Plot::new("Where it breaks", QUERY, tell).further(AFTER_LIMIT);

const QUERY: &str = "skip=all&do=100ms.read.A.all~200ms.read.B.all\
    ~300ms.sell.A.kids.2~400ms.sell.B.adults.2~500ms.commit.A~600ms.commit.B";

const SALES: Question =
    Question { text: "Which sales commit?", options: &["Both", "Only Ana's", "Neither"] };

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    story.part("one-limit", 0, "One limit, two rows").focus(&["database"]).say(
        "Adults and kids share the 6 seats, but only the clerks know that. Each clerk reads both \
         rows to count the free seats, and then writes one row.",
    );
    different_rows(run, story)?;
    let race = Race::find(run)?;
    let part = story.part("both-finish", race.at, "Both clerks finish");
    two_sales::result(run, part, &race);
    if race.result == RaceResult::WriteSkew {
        let reason = match run.settings.0.level {
            Level::Snapshot if !run.settings.0.off.intersects(Line::FirstWins.into()) => {
                "Snapshot isolation rejects only writes to the same row."
            }
            _ => "Nothing compares one clerk's read with the other's write.",
        };
        part.answer_question(SALES, "Both", reason);
        story.offer(STRICTEST_LEVEL);
        story.offer(LOCKS_INSTEAD);
        story.offer(NEW_ROWS);
        story.offer(WAIT_CYCLE);
        return Some(());
    }
    part.answer_question(SALES, "Only Ana's", "She commits first, and then the boat is full.");
    if race.is_aborted() {
        two_sales::next_step(run, story, "after-abort")?;
    }
    Some(())
}

fn different_rows(run: &Run, story: &mut Telling) -> Option<()> {
    let ben = Attempt::first(run, BEN);
    let at = Attempt::first(run, ANA).saved?.max(ben.read_waits.or(ben.saved)?);
    let part = story.part("different-rows", at, "Two different rows").focus(&["database"]);
    if ben.read_waits.is_some() {
        part.say(
            "This time [[Ana]] sells to kids, and [[Ben]] expects adults. But with “Lock reads” \
             on, her read has locked both rows, so he has to wait.",
        );
    } else {
        part.say(
            "This time [[Ana]] sells to kids and [[Ben]] to adults, so neither waits for a lock.",
        );
        part.say(
            "Each arrow between their faces says who would have to go first if they took turns.",
        );
    }
    Some(())
}
