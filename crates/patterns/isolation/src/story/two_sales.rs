//! The words for each way in which two sales of the last seats can end. Chapters 2 and 3 and three
//! further runs share them, because the settings can turn one's ending into another's.

use super::Run;
use super::facts::{Race, RaceResult, Reaction};
use crate::settings::Level;
use lesson::live::duration;
use lesson::telling::{Telling, ToldPart};
use sim::Span;

pub(super) const NEXT_STEP: &str = "Ben's next step";
pub(super) const ROW_HAS_CHANGED: &str =
    "The row has changed since [[Ben]]'s snapshot, so the database aborts his transaction.";
pub(super) const WITHOUT_RETRY: &str =
    "With “Retry” off, [[Ben]] ends with an error, and never learns that the boat is full.";

pub(super) fn with_level(run: &Run) -> String {
    format!("With “Level” set to {}", run.settings.0.level.name())
}

/// Tells the result of `race`, and the setting that caused it.
pub(super) fn result(run: &Run, part: &mut ToldPart, race: &Race) {
    match race.result {
        RaceResult::LostUpdate => lost_update(run, part),
        RaceResult::WriteSkew => write_skew(run, part),
        RaceResult::WriteRejected => part
            .focus(&["database"])
            .say(format!("{}, only the first of two writers of a row commits.", with_level(run)))
            .say(ROW_HAS_CHANGED),
        RaceResult::ReadRejected => part
            .focus(&["view-B"])
            .say("[[Ben]]'s locked read waits until [[Ana]] commits.")
            .say(format!("{}, he may not lock a row that has changed", with_level(run)))
            .say("since his first statement, so the database aborts his transaction."),
        RaceResult::CyclePrevented => part.focus(&["order"]).say(
            "Serializable allows only results that taking turns could give. The database tracks \
             reads, finds both missed writes, and aborts [[Ben]]'s transaction.",
        ),
        RaceResult::Waited(wait) => waited(run, part, wait),
        RaceResult::LuckyDirtyRead => part
            .focus(&["view-B"])
            .say(format!("{}, [[Ben]] counts Ana's unfinished sale", with_level(run)))
            .say("and turns 2 customers away. That is right only by luck: this time she commits."),
    };
}

fn waited<'p>(run: &Run, part: &'p mut ToldPart, wait: Span) -> &'p mut ToldPart {
    let level = run.settings.0.level;
    part.focus(&["view-B"])
        .say("SELECT FOR UPDATE (“Lock reads”) locks the rows it reads.")
        .say(format!("[[Ben]] waits {}, then finds the boat full.", duration(wait)));
    if level.has_snapshots() {
        return part;
    }
    part.detail(format!(
        "At {}, Ben sees Ana's sale once he has the locks. A snapshot would be outdated by then, \
         so the database would abort his transaction.",
        level.name()
    ))
}

fn lost_update<'p>(run: &Run, part: &'p mut ToldPart) -> &'p mut ToldPart {
    part.focus(&["database"])
        .say(why_overwritten(run))
        .say("Both clerks read 3 adults, sell 2 and write 5.")
        .say("The rows total 5 + 1, but 8 tickets are sold. This is a lost update.")
}

pub(super) fn why_overwritten(run: &Run) -> String {
    let cause = if run.settings.0.level.has_snapshots() {
        "In this run".to_string()
    } else {
        with_level(run)
    };
    format!("{cause}, nothing checks whether the row has changed.")
}

fn write_skew<'p>(run: &Run, part: &'p mut ToldPart) -> &'p mut ToldPart {
    part.focus(&["order"]).say("Both counted 4 tickets but wrote different rows, so");
    match run.settings.0.level {
        Level::Snapshot => part.say("snapshots let"),
        Level::Serializable => part.say("with missed writes ignored,"),
        level => part.say(format!("{} lets", level.name())),
    };
    part.say(
        "both commit: 8 tickets. Taking turns, one clerk would have seen the other's sale, but \
         neither did. This cycle is write skew.",
    );
    part.detail(
        "A clerk who missed a sale has to come before it. That is true of both, so the arrows form \
         a cycle, and no order fits. The database noticed nothing, because no row had two writers.",
    )
}

/// Adds the part that follows the abort of Ben's transaction.
pub(super) fn next_step(run: &Run, story: &mut Telling, id: &'static str) -> Option<()> {
    let (at, reaction) = match Reaction::find(run)? {
        Reaction::FindsBoatFull(at) => {
            (at, "[[Ben]] retries with a new snapshot and finds the boat full.")
        }
        Reaction::GivesUp(at) => (at, WITHOUT_RETRY),
    };
    story.part(id, at, NEXT_STEP).focus(&["view-B"]).say(reaction).say("Every ticket has a seat.");
    Some(())
}
