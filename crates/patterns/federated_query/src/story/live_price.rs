//! The further run of chapter 2, in which a federated query meets the fall of chapter 1.

use super::Run;
use super::facts::feed::Feed;
use super::facts::first_note;
use super::facts::query::{Origin, Query};
use super::market::marked;
use crate::Federation;
use crate::engine::message::Note;
use crate::scene::cue::{FEED, RESULT};
use lesson::draw::Color;
use lesson::telling::{Further, Telling};

pub(super) const ID: &str = "live-price";

pub(super) const LIVE_PRICE: Further<Federation> =
    Further::unplaced(ID, "See the market drop again", "replicas=1", tell)
        .before("falls-behind")
        .opening_with("This is a new run, without replicas. The market will drop as in chapter 1.")
        .starting_after(19);

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let feed = Feed::find(run)?;
    let price = feed.price_in(run, &Query::find(run, 2)?)?;
    let sold = first_note(run, 0, &|note| matches!(note, Note::Sold { .. }))?;
    let (event, &Note::Sold { expected, paid, .. }) = sold else { return None };
    let source = match price.origin {
        Origin::Primary => format!("Now the engine asks [[{}]] itself", feed.name),
        Origin::Copy => "With “Central copy” on, no source is asked".to_string(),
        _ => return None,
    };
    (expected == price.shown).then_some(())?;
    let part = story.part(ID, event, "The same drop, and a sale");
    let (kind, color) = if price.is_stale { ("old", Color::Bad) } else { ("right", feed.color) };
    let shown = marked(part, price.shown, color);
    let result = if paid == expected {
        "exactly what she expected".to_string()
    } else {
        format!("{} a share", marked(part, paid, feed.color))
    };
    part.focus(&["manager"]).cues(&[FEED, RESULT]).keep_cues().say(format!(
        "Prices fall by 8%, as in chapter 1. {source}, so the [[manager]] sees {}'s {kind} price, \
         {shown}. Her sale brings {result}.",
        feed.symbol
    ));
    Some(())
}
