//! Chapter 3: a slow fill stores a stale price, and a crowd misses at once.

use super::facts::copy::{Contents, Lifetime};
use super::facts::crowd::{Crowd, Load};
use super::facts::race::{BensRead, Fate, LateSet, Sees, delayed_fill, overtaking_sale};
use super::facts::steps::{Fill, LeaseFate, Notice, Sale};
use super::further_runs::{CROWD_WITH_LEASES, FILL_WITH_LEASES, FURTHER_RUNS};
use super::{Run, no_cache};
use crate::Caching;
use crate::engine::algorithm::Line;
use lesson::live::duration;
use lesson::telling::{Plot, Question, Telling};

pub(super) const LIMIT: Plot<Caching> =
    Plot::new("Where it breaks", QUERY, tell).further(FURTHER_RUNS);

const QUERY: &str =
    "skip=all&do=0.delay.A-C.2.500ms~100ms.read.A~400ms.write.B.30~1s.read.B~7s.rush.A.8";

const BENS_PRICE: Question = Question {
    text: "The Set arrives, then Ben reads. What does he see?",
    options: &["$30", "$40", "An error"],
};
const QUERIES: Question = Question {
    text: "The copy expires, then 8 shoppers arrive at once. How many queries follow?",
    options: &["0 queries", "1 query", "8 queries"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if !run.settings.cache {
        return no_cache::limit(run, story);
    }
    sale_again(story);
    let race = race(run, story);
    let crowd = Crowd::find(run)?;
    if matches!(crowd.load, Load::Stampede { .. }) {
        story.offer(CROWD_WITH_LEASES);
    }
    // Only the race says which price the hits find.
    if race.is_none() && matches!(crowd.load, Load::Hits { .. }) {
        return None;
    }
    crowd_arrives(run, story, &crowd).and(race)
}

fn race(run: &Run, story: &mut Telling) -> Option<()> {
    let fill = delayed_fill(run)?;
    slow_fill(run, story, &fill);
    let sale = overtaking_sale(run, &fill)?;
    sale_overtakes(story, &sale);
    let set = LateSet::find(run, &fill, &sale)?;
    if matches!(set.fate, Fate::Undoes(_)) {
        story.offer(FILL_WITH_LEASES);
    }
    ben_opens(story, &set, &BensRead::find(run, &set)?);
    Some(())
}

fn sale_again(story: &mut Telling) {
    story.part("sale-again", 0, "The same sale again").focus(&["cache"]).say(
        "The [[cache]] is empty, and the price is $40. This time, the sale is due a moment after \
         [[Ana]] asks [[Server A]] for the page.",
    );
}

fn slow_fill(run: &Run, story: &mut Telling, fill: &Fill) {
    let part = story.part("slow-fill", fill.sent, "A slow fill").focus(&["server-A"]).say(
        "[[Server A]] reads $40 from the [[database]], but its Set is delayed on the way to the \
         [[cache]].",
    );
    if run.settings.leases {
        part.say("With “Leases” on, the Set carries a [[lease]]: a token that permits one fill.");
    }
}

fn sale_overtakes(story: &mut Telling, sale: &Sale) {
    let part = story.part("sale-overtakes", sale.at, "The sale overtakes it").focus(&["cache"]);
    part.say(match sale.notice {
        Some(Notice::Delete) => {
            "[[Server B]] saves $30 and sends Delete. The [[cache]] is still empty, so there is \
             nothing to remove."
        }
        Some(Notice::Update) => {
            "[[Server B]] saves $30. With “On a write” set to update, it sends Update, so the \
             [[cache]] has $30 too."
        }
        None => {
            "[[Server B]] saves $30. With “On a write” set to nothing, it does not tell the \
             [[cache]]."
        }
    });
    match sale.lease {
        Some(LeaseFate::Revoked) => part.say("The cache revokes the [[lease]] of [[Server A]]."),
        Some(LeaseFate::Spared) => {
            part.say("A Delete now revokes nothing, so the [[lease]] stays valid.")
        }
        Some(LeaseFate::Untouched) | None => part,
    };
}

fn ben_opens(story: &mut Telling, set: &LateSet, ben: &BensRead) {
    let part = story.part("ben-opens", ben.at, "Ben opens the page").focus(&["cache", "timeline"]);
    match set.fate {
        Fate::Undoes(Notice::Delete) => part
            .say("The Set arrived after the Delete, so the [[cache]] stored $40.")
            .answer_question(BENS_PRICE, "$40", "The cache does not remember the Delete."),
        Fate::Undoes(Notice::Update) => part
            .say("The Set arrived after the Update, so the [[cache]] replaced $30 with $40.")
            .answer_question(BENS_PRICE, "$40", "The cache keeps the price that arrives last."),
        Fate::Unopposed => part
            .say("The [[cache]] stored the $40 of the Set, and never heard of the sale.")
            .answer_question(BENS_PRICE, "$40", "Only the database has the new price."),
        Fate::StillLeased => part
            .say("Nothing revoked the [[lease]] of [[Server A]], so the [[cache]] stored $40.")
            .answer_question(BENS_PRICE, "$40", "The cache accepts any Set whose token is valid."),
        Fate::Unchecked => part
            .say("The [[cache]] no longer checks tokens, so it stored $40 anyway.")
            .answer_question(
                BENS_PRICE,
                "$40",
                "Revoking a token helps only if the cache checks it.",
            ),
        Fate::Rejected(_) => part
            .say("The Set arrived with a revoked [[lease]], so the [[cache]] rejected its $40.")
            .answer_question(
                BENS_PRICE,
                "$30",
                "The cache stores a Set only if its token is valid.",
            ),
    };
    part.say(bens_page(&ben.sees));
    if matches!(set.fate, Fate::Undoes(_)) && ben.is_faultless {
        part.detail(
            "No message was lost, and no node made a mistake. Server A read the price before the \
             write, but stored it afterward. The cache cannot tell that from an up-to-date Set.",
        );
    }
}

fn bens_page(sees: &Sees) -> &'static str {
    match sees {
        Sees::Stale(Some(Lifetime::Expires { .. })) => {
            "[[Ben]] sees a [[stale]] price, and it stays until the copy expires."
        }
        Sees::Stale(Some(Lifetime::NoTtl)) => {
            "[[Ben]] sees a [[stale]] price, and no TTL will remove it."
        }
        Sees::Stale(Some(Lifetime::Unenforced) | None) => "[[Ben]] sees a [[stale]] price.",
        Sees::UpdatedCopy => "[[Ben]] sees the $30 that the Update left there.",
        Sees::Database(Contents::Expired(_)) => {
            "The updated copy has expired, so [[Ben]] gets $30 from the [[database]]."
        }
        Sees::Database(_) => "[[Ben]] gets $30 from the [[database]].",
    }
}

fn crowd_arrives(run: &Run, story: &mut Telling, crowd: &Crowd) -> Option<()> {
    let follows_expiry = matches!(crowd.contents, Contents::Expired(_));
    let title = if follows_expiry { "A crowd after expiry" } else { "A crowd arrives" };
    let no_copy = if follows_expiry { "The copy has expired" } else { "The [[cache]] is empty" };
    let is_asked = follows_expiry && story.parts.last().is_some_and(|it| it.id == "ben-opens");
    match crowd.load {
        Load::Stampede { fill } => {
            let part = story.part("stampede", crowd.at, title).focus(&["database"]).say(format!(
                "{no_copy}, and 8 reads miss before any can refill it. All of them query the \
                 [[database]]. This is a stampede."
            ));
            if let Some(fill) = fill.filter(|_| is_asked).map(duration) {
                let reason =
                    format!("A fill takes {fill}, and every read in that time misses too.");
                part.answer_question(QUERIES, "8 queries", reason);
            }
        }
        Load::OneLease { .. } => {
            let part = story.part("stampede", crowd.at, title).focus(&["database"]).say(format!(
                "{no_copy}, and 8 reads arrive. One gets the [[lease]] and queries the \
                 [[database]]. The other 7 wait, which prevents a stampede of 8 queries."
            ));
            if is_asked {
                part.answer_question(QUERIES, "1 query", "The cache grants one lease at a time.");
            }
        }
        Load::Hits { is_stale } => {
            let copy = why_unexpired(run);
            let prices =
                if is_stale { "But all 8 show the [[stale]] $40." } else { "All 8 show $30." };
            let part = story.part("stampede", crowd.at, "A crowd arrives");
            part.focus(&["server-A", "cache"]);
            part.say(format!("{copy}, so 8 reads hit it and the [[database]] stays idle."));
            part.say(prices);
        }
        Load::Uncached => return None,
    }
    Some(())
}

fn why_unexpired(run: &Run) -> String {
    match run.settings.ttl {
        _ if !run.settings.is_on(Line::Expire) => {
            "With expiry switched off, the copy never expires".to_string()
        }
        Some(ttl) => format!("With a lifetime of {ttl}, the copy has not expired yet"),
        None => "With “Lifetime (TTL)” set to off, the copy never expires".to_string(),
    }
}
