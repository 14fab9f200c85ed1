//! Chapters 2 and 3 under a naive protocol, which has no ballots to tell of.

use super::Run;
use super::chapter_2::STAKES;
use super::facts::requests::Request;
use crate::engine::cast::{MIA, TOM};
use lesson::Choice;
use lesson::telling::Telling;

/// Writes a chapter's first and last part, with these ids.
pub(super) fn tell(run: &Run, story: &mut Telling, [first, last]: [&'static str; 2]) -> Option<()> {
    let word = run.settings.0.protocol.word();
    story.part(first, 0, "Only one phase").say(STAKES).say(format!(
        "With “Protocol” set to {word}, the robots send Accept without asking first. Each acceptor \
         keeps the {word} color it receives, and rejects nothing."
    ));
    both_halves(run, story, last)
}

/// Tells the car that this protocol leads to, if both robots paint.
pub(super) fn both_halves(run: &Run, story: &mut Telling, id: &'static str) -> Option<()> {
    let mia = Request::first(run.end, MIA)?;
    let tom = Request::first(run.end, TOM)?;
    let rear = mia.painted()?;
    let front = tom.painted()?;
    let word = run.settings.0.protocol.word();
    let part = story.part(id, mia.ended.max(tom.ended), "Both halves").focus(&["car"]);
    if rear == front {
        part.say(format!("With “Protocol” set to {word}, both robots paint [[{rear}]] this time."));
    } else {
        part.say(format!(
            "With “Protocol” set to {word}, each color gets a quorum. [[Mia]] paints [[{rear}]] \
             and [[Tom]] paints [[{front}]], so the car is ruined."
        ));
    }
    Some(())
}
