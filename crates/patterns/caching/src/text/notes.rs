//! Completes the sentence of a note with what depends on the settings, and with what its node
//! cannot know: that a price is stale.

use crate::Caching;
use crate::checks::history::Outcome;
use crate::engine::algorithm::Line;
use crate::engine::message::{Note, Price};
use crate::engine::protocol::{cache, database};
use crate::settings::OnWrite;
use lesson::{Caption, caption};
use sim::World;

/// Returns the sentence for `note`.
pub(crate) fn sentence(settings: &Caching, world: &World<Caching>, note: &Note) -> Caption {
    let ending = match *note {
        Note::Reads(..) if !settings.cache => {
            return caption!("The server asks the database for the price with a Query.");
        }
        Note::Writes(..) if deletes_early(settings) => {
            caption!(", and Delete to the cache at once")
        }
        Note::Shown(_, price, _) if world.history().stale_read.is_some() => {
            staleness(world, price).into()
        }
        Note::Shown(read, ..) => match world.history().reads.get(&read).and_then(|it| it.outcome) {
            Some(Outcome::Shown { wait, .. }) => caption!(" after {wait}"),
            _ => Caption::EMPTY,
        },
        Note::Stored(price, _) | Note::Updated(_, price) => staleness(world, price).into(),
        Note::Saved(..) if cache(world).is_some_and(|it| it.entry.is_some()) => {
            caption!(". The cache's copy is now stale")
        }
        _ => Caption::EMPTY,
    };
    note.caption().continued(ending)
}

fn deletes_early(settings: &Caching) -> bool {
    settings.cache && settings.on_write == OnWrite::Delete && !settings.is_on(Line::DbFirst)
}

fn staleness(world: &World<Caching>, price: Price) -> &'static str {
    let newest = database(world).price;
    if price == newest {
        ""
    } else if price.dollars == newest.dollars {
        ". The amount is right, but older than the last write"
    } else {
        ". That price is stale"
    }
}
