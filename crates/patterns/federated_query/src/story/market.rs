//! The parts that the chapters share about the fall in prices, and about the result after it.

use super::Run;
use super::chapters::SCREEN;
use super::durations::{age, bound};
use super::facts::feed::{Feed, Price};
use super::facts::is_central;
use super::facts::query::{Origin, Query};
use crate::engine::algorithm::Line;
use crate::engine::message::Why;
use crate::scene::cue::{FEED, LATENCY, PRICE, RESULT};
use crate::scene::format::price as dollars;
use lesson::draw::Color;
use lesson::kit::words::number_in_words;
use lesson::telling::{Telling, ToldPart, intern_all};

/// Returns an amount as a marked word, and gives it `color` in `part`.
pub(super) fn marked(part: &mut ToldPart, cents: i64, color: Color) -> String {
    part.color_word(dollars(cents), color);
    format!("[[{}]]", dollars(cents))
}

/// Tells the fall, and the price in the copy or the replica that misses it.
pub(super) fn fall(run: &Run, story: &mut Telling, id: &'static str, feed: &Feed) -> Option<()> {
    let Feed { name, symbol, replica, .. } = feed;
    let state = feed.at(run, feed.fall)?;
    if !is_central(run) && run.settings.replicas > 1 {
        let (old, _) = state.stale.filter(|_| state.is_cut)?;
        let part = story.part(id, feed.fall, "A replica falls behind");
        let live = marked(part, state.live, feed.color);
        let old = marked(part, old, Color::Bad);
        part.focus(feed.keys).cues(&[FEED, PRICE]).say(format!(
            "The connection between {name}'s primary and its {replica} is cut, so the replica \
             gets no more updates. {symbol} falls to {live}, but the replica still says {old}."
        ));
        return Some(());
    }
    if is_central(run) && state.stale.is_none() {
        return None;
    }
    let part = story.part(id, feed.fall, "The market drops");
    let has_result = Query::find(run, 1).is_some_and(|first| first.received < feed.fall);
    let is_cut = state.is_cut && run.settings.replicas > 1;
    // The part has room for only one of the two.
    let tells_result = has_result && !is_cut;
    part.say(if tells_result { "The manager has her first result. Then the" } else { "The" });
    let role = match run.settings.feeds().len() {
        1 => "the only price source".to_string(),
        feeds => format!("one of {} price sources", number_in_words(feeds)),
    };
    let live = marked(part, state.live, feed.color);
    part.say(format!("prices at [[{name}]], {role}, fall by 8%. {symbol} now trades at {live},"));
    if let Some((old, _)) = state.stale {
        let old = marked(part, old, Color::Bad);
        part.focus(intern_all([feed.keys[0], "inset"])).cues(&[FEED, PRICE]);
        part.say(format!("but the copy is stale: it still says {old}."));
    } else {
        part.focus(&feed.keys[..1]).cues(&[FEED]).say("but the feed has no copy to go stale.");
    }
    if is_cut {
        part.say(format!("The feed's {replica} is also cut off from its primary."));
    }
    Some(())
}

/// Returns the part about the price in the result of `query`, which follows the fall.
pub(super) fn next_result(
    run: &Run,
    id: &'static str,
    feed: &Feed,
    query: &Query,
    price: &Price,
) -> Option<ToldPart> {
    let mut part = ToldPart::new(id, query.received, "The next result");
    let symbol = feed.symbol;
    part.focus(SCREEN);
    if !price.is_stale {
        let shown = marked(&mut part, price.shown, feed.color);
        let has_retry = query.sub_query(feed.source).is_some_and(|it| it.retry.is_some());
        part.cues(if has_retry { &[FEED, LATENCY, RESULT] } else { &[FEED, RESULT] });
        let is_resent = query.wait(run) >= run.settings.manager_timeout();
        if is_resent && price.origin == Origin::Copy && query.answer.stale.is_empty() {
            part.say("Her second query got no result, so her laptop has sent it again.");
        }
        part.say(why_fresh(run, feed, query, price)?);
        part.say(format!("The [[manager]] sees {symbol}'s lower price, {shown}."));
        part.say(aged_rows(query));
        return Some(part);
    }
    let shown = marked(&mut part, price.shown, Color::Bad);
    let excess = Some(price.shown - price.live).filter(|cents| *cents > 0).map(dollars)?;
    part.cues(&[FEED, PRICE, RESULT]);
    if price.origin == Origin::Copy {
        let age = age(run, price.age);
        part.say(format!(
            "The [[central database]] answers from its copy, without asking any source. Its price \
             for {symbol}, {shown}, is {age} old and {excess} too high, so the total is wrong too."
        ));
        part.say(effect_of_bound(run, price));
    } else {
        let live = marked(&mut part, price.live, feed.color);
        part.say(format!("The result shows {symbol} at {shown}, although it trades at {live}."));
        part.say(why_stale(run, price)?);
    }
    Some(part)
}

/// Explains a warning on a result whose sources all met the bound.
pub(super) fn aged_rows(query: &Query) -> &'static str {
    if query.answer.stale.is_empty() {
        return "";
    }
    "The result is marked stale, because rows age past the bound during the query."
}

/// Says whether the bound warns of a price that it has not kept out.
pub(super) fn effect_of_bound(run: &Run, price: &Price) -> &'static str {
    match run.settings.freshness {
        Some(_) if price.is_marked => "The [[freshness bound]] only marks it as stale.",
        Some(_) => "The [[freshness bound]] lets it pass without a warning.",
        None => "",
    }
}

fn why_fresh(run: &Run, feed: &Feed, query: &Query, price: &Price) -> Option<String> {
    let Feed { name, replica, .. } = feed;
    let retry = query.sub_query(feed.source).and_then(|it| it.retry);
    Some(match (price.origin, retry.map(|it| it.why)) {
        (Origin::Copy, _) => {
            "By luck, the [[central database]] has made a new copy since the fall.".to_string()
        }
        (Origin::Snapshot, Some(Why::Rejected)) => format!(
            "The query asks for one common moment, which the {replica} has missed, so the primary \
             answers."
        ),
        (Origin::Primary, None) => {
            format!("With no copy or replica in between, the engine asks [[{name}]] itself.")
        }
        (Origin::Primary, Some(Why::Rejected)) => format!(
            "The {replica}'s data is older than the [[freshness bound]] of {}, so the primary \
             answers instead.",
            bound(run)?
        ),
        (Origin::Primary, Some(_)) => {
            // A bound would have kept the replica out anyway.
            let its = if run.settings.freshness.is_some() { "Its" } else { "By luck, its" };
            format!(
                "{name}'s prices have fallen. {its} stale {replica} times out, so the engine asks \
                 the primary."
            )
        }
        _ => return None,
    })
}

fn why_stale(run: &Run, price: &Price) -> Option<String> {
    let age = age(run, price.age);
    let effect = effect_of_bound(run, price);
    Some(match (price.origin, run.settings.freshness) {
        (Origin::Cache, _) => {
            format!("With “Cache” on, the engine reuses a price that is {age} old.")
        }
        (Origin::Replica, _) if !run.settings.is_enabled(Line::TimeAtSource) => format!(
            "The stale replica stamps its rows as new, so its price even seems \
             only {age} old."
        ),
        (Origin::Replica, None) => format!(
            "The only hint for the [[manager]] is the age beside the price, {age}. A stale \
             replica gives a stale result."
        ),
        (Origin::Replica, Some(limit)) if price.age <= limit => format!(
            "The replica's price is {age} old, but the [[freshness bound]] allows {}, so the \
             [[manager]] gets no warning about it.",
            bound(run)?
        ),
        (Origin::Replica, Some(_)) => {
            format!("The replica has answered, and by now its price is {age} old. {effect}")
        }
        _ => return None,
    })
}
