//! Chapters 2 and 3 with the cache switched off. They then have the same steps in another order,
//! so each step takes the id of the part that it stands for.

use super::Run;
use super::chapter_2::STAKES;
use super::facts::crowd::Crowd;
use super::facts::requests::{Read, writes};
use super::facts::steps::scripted_read;
use crate::engine::protocol::{SERVER_A, SERVER_B, shopper};
use lesson::live::duration;
use lesson::telling::{Telling, ToldPart};

type Id = &'static str;

const NEVER_STALE: &str = "Without a cache, there is no copy that could be [[stale]].";

/// Tells chapter 2.
pub(super) fn pattern(run: &Run, story: &mut Telling) -> Option<()> {
    opening(run, story, "shared-cache");
    page(story, "ask-the-cache", "Ana opens the page", scripted_read(run, SERVER_A, 0)?)?;
    crowd(run, story, "crowd-arrives")?;
    sale(run, story, "sale-begins")?;
    let second_read = scripted_read(run, SERVER_A, 1)?;
    page(story, "looks-again", "Ana looks again", second_read)?.say(NEVER_STALE);
    Some(())
}

/// Tells chapter 3.
pub(super) fn limit(run: &Run, story: &mut Telling) -> Option<()> {
    opening(run, story, "sale-again");
    page(story, "slow-fill", "Ana opens the page", scripted_read(run, SERVER_A, 0)?)?;
    sale(run, story, "sale-overtakes")?;
    bens_read(run, story, "ben-opens")?;
    crowd(run, story, "stampede")
}

pub(super) fn idle_leases(run: &Run) -> &'static str {
    if run.settings.leases { "Leases change nothing here, because the cache is off." } else { "" }
}

fn opening(run: &Run, story: &mut Telling, id: Id) {
    let part = story.part(id, 0, "The shop without a cache").focus(&["database"]).say(STAKES);
    part.say(
        "With “Cache” set to off, the servers send every read to the [[database]], where the \
         price is $40.",
    );
    part.say(idle_leases(run));
}

fn page<'s>(
    story: &'s mut Telling,
    id: Id,
    title: &'static str,
    read: Read,
) -> Option<&'s mut ToldPart> {
    let page = read.result.ok()?;
    let name = shopper(read.id.node);
    let wait = duration(page.wait);
    let part = story.part(id, read.ended, title);
    part.focus(if read.id.node == SERVER_A { &["server-A"] } else { &["server-B"] });
    Some(part.say(format!("[[{name}]] gets ${} from the [[database]] after {wait}.", page.price)))
}

fn sale(run: &Run, story: &mut Telling, id: Id) -> Option<()> {
    let saved = writes(run.end).first()?.saved?;
    story.part(id, saved, "A sale begins").focus(&["database"]).say(
        "[[Server B]] saves $30 in the [[database]]. Every query that ends from now on returns \
         the new price.",
    );
    Some(())
}

pub(super) fn bens_read(run: &Run, story: &mut Telling, id: Id) -> Option<()> {
    // Server B's first request is the sale.
    page(story, id, "Ben opens the page", scripted_read(run, SERVER_B, 1)?)?.say(NEVER_STALE);
    Some(())
}

pub(super) fn crowd(run: &Run, story: &mut Telling, id: Id) -> Option<()> {
    let crowd = Crowd::find(run)?;
    let (_, longest) = crowd.waits()?;
    story.part(id, crowd.at, "A crowd arrives").focus(&["database"]).say(format!(
        "Without a cache, all 8 reads query the [[database]]. It runs one query at a time, so \
         the last shopper has to wait {}.",
        duration(longest)
    ));
    Some(())
}
