//! The sentences and parts with which more than one chapter ends: the final count, and the verdict
//! on the merge rule.

use super::facts::{Arrival, Facts, S1};
use super::phrases::{all_phones, all_servers, likes_from, likes_from_are, marked};
use crate::Merge;
use crate::engine::feed::VersionOrder;
use crate::engine::slot::likes;
use lesson::telling::Telling;

pub(super) const AFTER_EXCHANGE: &str = "The count after the exchange";
pub(super) const SAFE_TITLE: &str = "A safe merge counts each like once";

/// Returns what `back`, the answer to a merge that has displaced likes, does to its receiver.
pub(super) fn loss(facts: &Facts, back: &Arrival) -> String {
    let receiver = marked(back.receiver);
    if back.merged.counted != back.mine.counted {
        let lost = likes_from_are(back.dropped());
        return format!(
            "{receiver} replaces its count with the later one, so {lost} [[overwritten]]."
        );
    }
    let lost = likes_from(facts.likers.without(back.merged.counted));
    let action =
        if back.dropped().is_empty() { "gets its own count back" } else { "keeps its own count" };
    format!("{receiver} {action}, without {lost}.")
}

/// Says `result` in the last part if every server knows of every like by then, or else in a part
/// of its own at `end`.
pub(super) fn final_count(facts: &Facts, story: &mut Telling, end: u32, result: &str) {
    if let Some(last) = story.parts.last_mut().filter(|last| last.event == end) {
        last.say(result);
        return;
    }
    let clock = facts.version(S1, end).vector();
    story
        .part("spread", end, "The remaining copies arrive")
        .say(format!("More copies arrive, until every server has the clock {clock}."))
        .say(result)
        .focus(all_phones(facts));
}

/// Returns the sentence that tells the clocks' job from that of the merge rule.
pub(super) fn division_of_labor(facts: &Facts) -> String {
    let has_conflict = facts.arrivals.iter().any(|copy| copy.order == VersionOrder::Concurrent);
    let job = if has_conflict { "detect concurrent copies" } else { "tell which copy is newer" };
    format!("Vector clocks {job}, but the merge rule decides the count.")
}

/// Returns why an unsafe rule has given the right count.
pub(super) fn luck(facts: &Facts) -> &'static str {
    if facts.rule() == Merge::Add {
        "The right count is luck: Add totals never had to merge two copies that share a like."
    } else {
        "The right count is luck: no two servers wrote at once, so Last write wins had nothing to \
         throw away."
    }
}

/// Judges the merge rule by the counts at `end`. With `users_to_try` users, the chapter's script
/// has likes on two servers.
pub(super) fn verdict(facts: &Facts, story: &mut Telling, end: u32, users_to_try: u16) {
    const COST: &str = "What a safe merge costs";
    let settings = facts.run.settings;
    let part = story.part("merge-rule", end, COST).focus(all_servers(facts));
    match facts.rule() {
        Merge::PerSlotMax => part.say(format!(
            "Max of each is safe because a like stays in one entry, however often copies are \
             merged. The price is size: a copy carries {} entries, one per server, where a counter \
             without clocks needs one number.",
            settings.servers,
        )),
        Merge::SetOfUsers => part.say(
            "A set is safe because it holds each name once, however often copies are merged. The \
             price is size: a post with a million likes carries a million names in every copy.",
        ),
        _ if facts.is_exact(end) => {
            part.title = "Is this merge safe?";
            part.say(luck(facts)).focus(all_phones(facts));
            if settings.users < users_to_try {
                part.say(format!(
                    "Set Users to {users_to_try} to test it with likes on two servers."
                ));
            }
            part
        }
        rule => {
            let counts = settings.ids().map(|id| facts.version(id, end).count);
            let effect =
                if rule == Merge::Add { "counts each like only once" } else { "keeps every like" };
            part.title = SAFE_TITLE;
            part.say(division_of_labor(facts)).focus(all_phones(facts)).say(format!(
                "Set Merge to Max of each, which {effect}. That gives [[{}]] instead of {}.",
                likes(facts.given()),
                counts.max().unwrap_or_default(),
            ))
        }
    };
}
