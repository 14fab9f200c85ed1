//! Keeps the texts of the chapters true when the learner changes a setting above the scene. A part
//! stays only if its claims hold at its moment, with other words where they have to change.

use crate::Caching;
use crate::engine::message::{Note, Source};
use crate::engine::protocol::{SERVER_A, SERVER_B, cache, database};
use crate::lesson::Shot;
use crate::lesson::retelling::{Retellings, Retold};
use crate::settings::OnWrite;
use crate::sim::{OpId, Span};

type Now<'s> = Shot<'s, Caching>;

pub const RETELLINGS: Retellings = Retellings {
    retell: |part, trace, event| trace.with_shot(event, |it, now| retell(it, part, now))?,
    // These parts stop at another kind of event under some settings.
    self_placed: &["sale-begins", "looks-again", "sale-overtakes", "stampede"],
    layout_cues: &[],
};

fn retell(settings: &Caching, part: &str, now: &Now) -> Option<Retold> {
    let told = Retold::new();
    let note = now.note_now(|_, note| Some(*note));
    let tally = now.world.history().tally.0;
    let count = |fact| now.notes().iter().filter(|it| it.2.describe().fact == fact).count();
    match part {
        // No setting above the scene changes a run up to these parts.
        "online-shop" | "popular-product" | "queries-line-up" | "anas-turn" | "shared-cache"
        | "ask-the-cache" | "fills-the-cache" | "sale-again" | "slow-fill" => {
            Some(told.quiz_if(true))
        }
        "crowd-arrives" => told.when(tally.hits == 8),
        "sale-begins" => sale_begins(settings, now, note?),
        "looks-again" => looks_again(note?),
        "copy-expires" => {
            let is_delete = settings.on_write == OnWrite::Delete;
            let told = told.swap("5 s", settings.ttl?);
            Some(told.swap_if(!is_delete, "If a Delete is ever lost, this", "This"))
        }
        "sale-overtakes" => sale_overtakes(settings, note?),
        "ben-opens" => ben_opens(settings, now, note?),
        "stampede" => stampede(now, count("waits")),
        "fill-with-leases" => {
            let told = told.swap_if(count("updated") > 0, "Delete revokes", "Update revokes");
            told.when(tally.rejected_sets == 1)
        }
        "crowd-with-leases" => told.when(count("waits") == 7 && tally.queries == 1),
        _ => None,
    }
}

fn sale_begins(settings: &Caching, now: &Now, note: Note) -> Option<Retold> {
    const STALE: &str = ", which makes the copy [[stale]]. So it deletes the copy. This is called \
                         invalidation.";
    let action = match (settings.on_write, note) {
        (_, Note::Deleted(_, Some(_))) => return Some(Retold::new()),
        (_, Note::Deleted(_, None)) => "sends Delete",
        (_, Note::Updated(..)) => "sends the new price in an Update",
        (OnWrite::Nothing, Note::Confirmed(..)) => "tells the [[cache]] nothing",
        _ => return None,
    };
    let copy = match (cache(now.before)?.entry, settings.on_write) {
        (None, _) => "The copy of $40 has already expired.",
        (_, OnWrite::Update) => "That replaces the [[stale]] copy.",
        _ => "The copy is now [[stale]], and it stays.",
    };
    Some(Retold::new().swap(STALE, format!(", and {action}. {copy}")))
}

fn looks_again(note: Note) -> Option<Retold> {
    const MISSES: &str = "Her read misses, so [[Server A]] fetches $30 and fills the cache again.";
    match note {
        Note::Stored(price) if price.dollars == 30 => Some(Retold::new()),
        Note::Shown(read, price, Source::Cache) if read.at == SERVER_A => {
            let copy = if price.dollars == 30 { "updated" } else { "[[stale]]" };
            let hits = format!("Her read finds the {copy} copy, so [[Server A]] shows ${price}.");
            Some(Retold::new().swap(MISSES, hits))
        }
        _ => None,
    }
}

fn sale_overtakes(settings: &Caching, note: Note) -> Option<Retold> {
    const DELETES: &str =
        "sends Delete. The [[cache]] is still empty, so there is nothing to remove.";
    let told = Retold::new();
    match (settings.on_write, note) {
        (_, Note::Deleted(_, None)) => Some(told.quiz_if(!settings.leases)),
        (_, Note::Updated(..)) => Some(told.swap(DELETES, "sends Update to the [[cache]].")),
        (OnWrite::Nothing, Note::Confirmed(..)) => {
            Some(told.swap(DELETES, "tells the [[cache]] nothing."))
        }
        _ => None,
    }
}

fn ben_opens(settings: &Caching, now: &Now, note: Note) -> Option<Retold> {
    const STALE: &str = "so the [[cache]] stored $40. [[Ben]] sees a [[stale]] price, and it stays \
                         until the copy expires.";
    let Note::Shown(OpId { at: SERVER_B, .. }, price, _) = note else { return None };
    let told = match settings.on_write {
        OnWrite::Delete => Retold::new(),
        OnWrite::Update => Retold::new().swap("after the Delete", "after the Update"),
        OnWrite::Nothing => Retold::new().swap("after the Delete", "after the sale began"),
    };
    if now.world.history().tally.0.rejected_sets > 0 {
        let rejected = "which had revoked its token. So the [[cache]] rejected it, and [[Ben]] \
                        sees $30.";
        return told.swap(STALE, rejected).detail_if(false).when(price.dollars == 30);
    }
    let told = told.swap_if(
        settings.ttl.is_none(),
        "it stays until the copy expires",
        "no TTL removes it",
    );
    let expires_in_time = settings.ttl.is_some_and(|ttl| ttl < Span::seconds(6));
    told.quiz_if(expires_in_time && !settings.leases).when(price.dollars == 40)
}

fn stampede(now: &Now, waits: usize) -> Option<Retold> {
    const STAMPEDE: &str = "The copy has expired, and 8 reads miss before any can refill it. All \
                            of them query the [[database]]. This is a stampede.";
    let history = now.world.history();
    let text = if database(now.world).queue.len() == 8 {
        return Some(Retold::new());
    } else if waits == 7 {
        "The copy has expired, and 8 reads arrive. Only one gets the [[lease]] and queries the \
         [[database]]. The other 7 are told to wait."
    } else if history.tally.0.hits < 8 || history.reads.values().any(|it| it.outcome.is_none()) {
        return None;
    } else if history.stale_read.is_some() {
        "The copy has not expired, so 8 more reads hit it. The [[database]] stays idle, but all 8 \
         shoppers see the [[stale]] price."
    } else {
        "The copy has not expired, so 8 more reads hit it, and the [[database]] stays idle."
    };
    Some(Retold::new().swap(STAMPEDE, text).swap("A crowd after expiry", "A crowd arrives"))
}
