//! Chapter 2: a miss fills the cache, a crowd gets hits, and a write deletes the copy.

use super::facts::copy::{Contents, Lifetime};
use super::facts::crowd::{Crowd, Load};
use super::facts::second_look::{Finds, SecondLook};
use super::facts::steps::{Fill, Notice, Sale, miss, scripted_read};
use super::{Run, no_cache};
use crate::Caching;
use crate::engine::algorithm::Line;
use crate::engine::database::FIRST_PRICE;
use crate::engine::protocol::{DATABASE, SERVER_A};
use lesson::live::duration;
use lesson::telling::{Plot, Question, Telling};

pub(super) const STAKES: &str =
    "[[Ana]] and [[Ben]] shop online, and expect the right price without a wait.";

pub(super) const PATTERN: Plot<Caching> = Plot::new("The pattern", "", tell);

const QUERIES: Question = Question {
    text: "Now 8 shoppers ask Server B. How many queries reach the database?",
    options: &["8 queries", "1 query", "0 queries"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if !run.settings.cache {
        return no_cache::pattern(run, story);
    }
    shared_cache(story);
    let before = before_the_sale(run, story);
    from_the_sale_on(run, story).and(before)
}

fn before_the_sale(run: &Run, story: &mut Telling) -> Option<()> {
    let first_read = scripted_read(run, SERVER_A, 0)?;
    ask_the_cache(run, story, miss(run, &first_read)?);
    fills_the_cache(story, &Fill::find(run, &first_read)?)?;
    crowd_arrives(run, story, &Crowd::find(run)?)
}

fn from_the_sale_on(run: &Run, story: &mut Telling) -> Option<()> {
    let sale = Sale::find(run)?;
    sale_begins(run, story, &sale)?;
    let look = SecondLook::find(run, &sale)?;
    looks_again(story, &look);
    if let Some(lifetime) = look.lifetime {
        copy_expires(run, story, &sale, &look, lifetime);
    }
    Some(())
}

fn shared_cache(story: &mut Telling) {
    story.part("shared-cache", 0, "The shop adds a cache").focus(&["cache"]).say(STAKES).say(
        "A [[cache]] keeps copies in memory, where reads are quick. The bottom panel will compare \
         its copy with the [[database]]'s price.",
    );
}

fn ask_the_cache(run: &Run, story: &mut Telling, missed: u32) {
    let part = story.part("ask-the-cache", missed, "Ask the cache first").focus(&["cache"]).say(
        "[[Ana]] opens the page, and [[Server A]] asks the [[cache]] with a Get. The cache has no \
         price yet, so her read is a miss.",
    );
    if run.settings.leases {
        part.say("With “Leases” on, the miss grants a [[lease]]: a token that permits one fill.");
    }
}

fn fills_the_cache(story: &mut Telling, fill: &Fill) -> Option<()> {
    let stored = fill.arrived.filter(|_| fill.is_stored)?;
    story
        .part("fills-the-cache", stored, "The server fills the cache")
        .focus(&["cache"])
        .say(
            "[[Server A]] queries the [[database]] and leaves a copy in the [[cache]] with a Set. \
             This is called cache-aside.",
        )
        .detail(
            "The cache never talks to the database, so the servers can go on without it. A \
             read-through cache would fetch the price itself.",
        );
    Some(())
}

fn crowd_arrives(run: &Run, story: &mut Telling, crowd: &Crowd) -> Option<()> {
    let (shortest, longest) = crowd.waits().filter(|_| matches!(crowd.load, Load::Hits { .. }))?;
    let bound = if shortest == longest { "" } else { "at most " };
    let wait = duration(longest);
    let rest = if run.crash_or_pause(DATABASE, crowd.at).is_some() {
        "is not needed"
    } else {
        "stays idle"
    };
    story
        .part("crowd-arrives", crowd.at, "The crowd arrives")
        .focus(&["cache"])
        .say(format!(
            "All 8 reads find the copy in the [[cache]]. Each of these [[hits]] takes \
             {bound}{wait}, and the [[database]] {rest}."
        ))
        .answer_question(QUERIES, "0 queries", "Both servers share the cache.");
    Some(())
}

fn sale_begins(run: &Run, story: &mut Telling, sale: &Sale) -> Option<()> {
    let effect = match sale.contents {
        Contents::Copy(FIRST_PRICE) => ", which makes the copy [[stale]]".to_string(),
        Contents::Expired(ttl) => format!(", but the copy's lifetime of {ttl} is already over"),
        Contents::Copy(_) | Contents::Empty => return None,
    };
    let is_fill_untold = story.parts.iter().all(|it| it.id != "fills-the-cache");
    let part = story.part("sale-begins", sale.at, "A sale begins").focus(&["cache"]);
    let has_refilled = |it: Crowd| matches!(it.load, Load::Stampede { .. }) && it.at < sale.at;
    if is_fill_untold && Crowd::find(run).is_some_and(has_refilled) {
        part.say("Meanwhile, 8 shoppers' reads have filled the [[cache]].");
    }
    part.say(format!("[[Server B]] saves $30 in the [[database]]{effect}."));
    part.say(match sale.notice {
        Some(Notice::Delete) if matches!(sale.contents, Contents::Expired(_)) => {
            "So the server's Delete finds nothing to remove."
        }
        Some(Notice::Delete) if !run.settings.is_on(Line::DbFirst) => {
            "This time, it has sent Delete without waiting for Saved. By luck, the Delete \
             arrives after the write."
        }
        Some(Notice::Delete) => "So it deletes the copy. This is called invalidation.",
        Some(Notice::Update) => {
            "With “On a write” set to update, the server puts the new price in the [[cache]]."
        }
        None => "With “On a write” set to nothing, the server does not tell the [[cache]].",
    });
    Some(())
}

fn looks_again(story: &mut Telling, look: &SecondLook) {
    let part = story.part("looks-again", look.at, "Ana looks again").focus(&["server-A"]);
    part.say(match look.finds {
        Finds::UpdatedCopy => "Her read finds the updated copy, so she sees $30 without a query.",
        Finds::StaleCopy => {
            "Her read finds the [[stale]] copy, so she sees $40 although the price is now $30."
        }
        Finds::Nothing { refills: true } => {
            "Her read misses, so [[Server A]] fetches $30 and fills the cache again."
        }
        Finds::Nothing { refills: false } => "Her read misses, so [[Server A]] fetches $30.",
    });
    if look.is_lucky {
        part.say("That is luck: the lifetime is so short that the old copy expired in time.");
    }
}

fn copy_expires(
    run: &Run,
    story: &mut Telling,
    sale: &Sale,
    look: &SecondLook,
    lifetime: Lifetime,
) {
    let expiry = lifetime.expiry();
    // The copy can expire while its Hit is on the way to Ana.
    let at = expiry.map_or(look.at, |expiry| expiry.max(look.at));
    let part = story.part("copy-expires", at, "The copy's lifetime").focus(&["timeline"]);
    match lifetime {
        Lifetime::Expires { ttl, age, .. } if age == ttl => {
            part.say(format!("The copy expires after {ttl}, its time to live (TTL)."))
        }
        Lifetime::Expires { ttl, age, .. } => part.say(format!(
            "The copy expires after {}, although its time to live (TTL) is {ttl}.",
            duration(age)
        )),
        Lifetime::NoTtl => part.say("With “Lifetime (TTL)” set to off, the copy never expires."),
        Lifetime::Unenforced => part.say("With expiry switched off, the copy never expires."),
    };
    let risk = match sale.notice {
        Some(Notice::Delete) => "If a Delete is ever lost",
        Some(Notice::Update) => "If an Update is ever lost",
        None => "Because the [[cache]] hears of no write",
    };
    let limit = match (expiry, sale.notice) {
        (Some(_), Some(_)) => "this",
        (Some(_), None) => "only this",
        (None, _) => "nothing",
    };
    part.say(format!("{risk}, {limit} limits how long shoppers see a [[stale]] price."));
    if let (Finds::StaleCopy, Some(expiry)) = (look.finds, expiry) {
        part.say(format!(
            "This copy was stale for {}.",
            duration(run.time_between(sale.saved, expiry))
        ));
    }
}
