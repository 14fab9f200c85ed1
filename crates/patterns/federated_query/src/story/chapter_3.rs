//! Chapter 3: a source can be stale or missing.

use super::chapters::{ENGINE, SCREEN};
use super::durations::{age, bound, seconds};
use super::facts::feed::Feed;
use super::facts::is_central;
use super::facts::query::{Order, Origin, Query, asked, sent_by};
use super::market::{self, marked};
use super::{Run, first_query};
use crate::engine::algorithm::Line;
use crate::engine::message::Why;
use crate::scene::cue::{BOUND, CLOSE_UP, FEED, LATENCY, PRICE, RESULT};
use crate::text::short_duration;
use crate::{Federation, Moment};
use lesson::draw::Color;
use lesson::telling::{Plot, Question, Telling, ToldPart, intern_all};
use sim::{Span, Time};

pub(super) const LIMIT: Plot<Federation> =
    Plot::new("Where it breaks", "freshness=3s&do=7.5s.crash.FB1", tell).cues(&[CLOSE_UP, FEED]);

/// The last moment before the chapter's own crash.
const BEFORE_CRASH: Time = Time(7_499_999);

const OLD_PRICES: &str = "A full result with old prices";
const PARTIAL: &str = "A result marked as partial";
const LAST_RESULT: Question = Question {
    text: "Neither Feed B's primary nor its replica can send fresh prices. What does the manager \
           get?",
    options: &[OLD_PRICES, PARTIAL, "No result at all"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    let it = run.settings;
    // The chapter is about a bound on a replica's age, which a common moment replaces.
    if !it.is_sellable() || it.replicas == 1 || it.cut == Moment::Common {
        return None;
    }
    set_bound(run, story);
    if let Some(first) = Query::find(run, 1).filter(|it| Some(it.received) < asked(run, 2)) {
        first_query::second_attempt(run, story, &first);
        first_query::over_bound(run, story, &first);
    }
    let feed = Feed::find(run)?;
    falls_behind(run, story, &feed);
    let next = asked(run, 3).unwrap_or(u32::MAX);
    let second = Query::find(run, 2).filter(|it| it.received < next);
    if let Some(second) = &second {
        at_replica(run, story, &feed, second);
        second_result(run, story, &feed, second);
    }
    let third = Query::find(run, 3)?;
    if !feed.at(run, third.asked)?.is_primary_down {
        return None;
    }
    if third.answer.absent.is_empty() {
        return stale_but_complete(run, story, &feed, &third);
    }
    if waits_for_primary(run, story, &feed, second.as_ref(), &third).is_none() {
        crash(run, story, &feed, third.asked).say("so it cannot answer the next query.");
        return None;
    }
    partial_result(run, story, &feed, &third)
}

/// Returns the age that a healthy replica's data reaches before its next update arrives.
fn usual_age(run: &Run) -> Span {
    Span(run.settings.tick.0 + run.settings.lag.0)
}

/// Returns the cue of the chart that shows how stale the feed's data is.
fn chart(run: &Run) -> &'static [&'static str] {
    if run.settings.freshness.is_none() || is_central(run) { &[PRICE] } else { &[BOUND] }
}

fn set_bound(run: &Run, story: &mut Telling) {
    let part =
        story.part("set-bound", run.trace.opening_event, "Set a freshness bound").focus(ENGINE);
    if is_central(run) {
        part.title = "A central copy instead";
        part.say("With “Central copy” on, queries read a copy that is made every 10 seconds.");
        match bound(run) {
            Some(bound) => part.say(format!(
                "The [[freshness bound]] of {bound} can flag older data, but never refreshes it."
            )),
            None => part.say("No [[freshness bound]] limits the age of its data."),
        };
        part.say(first_query::slow_copy(run));
        return;
    }
    let Some(bound) = bound(run) else {
        part.title = "No freshness bound";
        part.say(
            "A [[freshness bound]] would limit the age of the data. It is off in this run, so a \
             replica answers however old its data is.",
        );
        return;
    };
    part.cues(&[BOUND]).say(format!(
        "This time every sub-query carries a [[freshness bound]]: the data must be at most {bound} \
         old."
    ));
    part.say(if run.settings.freshness < Some(usual_age(run)) {
        let usual = seconds(usual_age(run));
        format!("Even a healthy replica can miss that, because its data gets up to {usual} old.")
    } else {
        let tick = seconds(run.settings.tick);
        format!("A replica normally gets an update every {tick}, so it meets the bound.")
    });
}

fn falls_behind(run: &Run, story: &mut Telling, feed: &Feed) -> Option<()> {
    if is_central(run) {
        return market::fall(run, story, "behind-again", feed);
    }
    let Feed { name, replica, .. } = feed;
    let event = asked(run, 2)?;
    let (_, data_age) = feed.at(run, event)?.stale.filter(|_| feed.fall < event)?;
    let part = story.part("behind-again", event, "The replica falls behind again");
    part.focus(feed.keys).cues(chart(run));
    part.say(format!(
        "As before, the {replica} of [[{name}]] misses its updates while prices fall."
    ));
    part.say(age_at_query(run, data_age));
    Some(())
}

fn age_at_query(run: &Run, data_age: Span) -> String {
    format!("Its data is {} old when the [[manager]] sends her next query.", age(run, data_age))
}

fn at_replica(run: &Run, story: &mut Telling, feed: &Feed, query: &Query) {
    if let Some((event, text)) = replicas_reply(run, feed, query) {
        let part = story.part("too-old", event, "The sub-query reaches the replica");
        part.focus(&feed.keys[1..]).cues(chart(run)).keep_cues().say(text);
    }
}

/// Says whether the stale replica rejects its sub-query, if the engine hears from it.
fn replicas_reply(run: &Run, feed: &Feed, query: &Query) -> Option<(u32, String)> {
    let Feed { name, replica, .. } = feed;
    let sub_query = query.sub_query(feed.source)?;
    if let Some(retry) = sub_query.retry {
        let is_rejected = retry.why == Why::Rejected && run.settings.replica_of(retry.to) == 0;
        let text = format!(
            "The {replica} rejects the sub-query, because its data is {} old and the bound is {}. \
             The engine then sends the sub-query to the primary of [[{name}]].",
            age(run, sub_query.rejected_age.filter(|_| is_rejected)?),
            bound(run)?
        );
        return Some((retry.at, text));
    }
    query.read(feed.source)?;
    let cause = match run.settings.freshness {
        None => "no bound rules out its old data",
        Some(_) if run.settings.is_enabled(Line::RejectOld) => "its data is still within the bound",
        Some(_) => "it no longer checks its age",
    };
    let text = format!(
        "The {replica} answers, because {cause}. So the engine never asks the primary of \
         [[{name}]], which has the real price."
    );
    let served = sent_by(run, sub_query.ended)?;
    // The replica checks the bound when it begins to serve the sub-query.
    Some((run.trace.record(served).cause.unwrap_or(served), text))
}

fn second_result(run: &Run, story: &mut Telling, feed: &Feed, query: &Query) -> Option<()> {
    let price = feed.price_in(run, query)?;
    let is_rejected = query.sub_query(feed.source).is_some_and(|it| it.rejected_age.is_some());
    if price.origin != Origin::Primary || !is_rejected {
        let mut part = market::next_result(run, "from-primary", feed, query, &price)?;
        part.keep_cues();
        story.parts.push(part);
        return Some(());
    }
    let part = story.part("from-primary", query.received, "The primary answers");
    let shown = marked(part, price.shown, feed.color);
    let each = if run.settings.replicas > 2 { " per stale replica," } else { "" };
    part.focus(intern_all(["screen", feed.keys[0]])).cues(&[LATENCY, RESULT]).keep_cues().say(
        format!(
            "The primary of [[{}]] returns the real price, {shown}. Freshness costs an extra round \
             trip{each} and puts more load on the primary.",
            feed.name
        ),
    );
    part.say(market::aged_rows(query));
    Some(())
}

/// Begins the part about the crash, up to its first comma.
fn crash<'s>(run: &Run, story: &'s mut Telling, feed: &Feed, event: u32) -> &'s mut ToldPart {
    let part = story.part("primary-down", event, "The primary crashes").focus(feed.keys);
    if feed.at(run, run.trace.event_at(BEFORE_CRASH)).is_some_and(|it| it.is_primary_down) {
        part.title = "The primary is still down";
        return part.say(format!("The primary of [[{}]] stays down,", feed.name));
    }
    part.say(format!("The primary of [[{}]] crashes,", feed.name))
}

/// Tells the crash and the last result, if a copy or the stale replica stands in for the primary.
fn stale_but_complete(run: &Run, story: &mut Telling, feed: &Feed, query: &Query) -> Option<()> {
    let price = feed.price_in(run, query).filter(|it| it.is_stale)?;
    let (_, data_age) = feed.at(run, query.asked)?.stale?;
    let (effect, holder, reason) = match price.origin {
        Origin::Copy => (
            "but the [[central database]] keeps running.",
            "the copy",
            "The query needs no source, because it reads only the copy.",
        ),
        Origin::Replica => (
            "so the replica cannot catch up.",
            "the replica",
            "Nothing rules out the stale replica, so the engine does not need the primary.",
        ),
        _ => return None,
    };
    crash(run, story, feed, query.asked)
        .cues(chart(run))
        .say(effect)
        .say(age_at_query(run, data_age));
    let part = story.part("partial-result", query.received, "The result after the crash");
    let shown = marked(part, price.shown, Color::Bad);
    let live = marked(part, price.live, feed.color);
    part.focus(SCREEN).cues(&[PRICE, RESULT]).keep_cues().say(format!(
        "The result is complete despite the crash, because {holder} answers. But its price for {} \
         is still {shown}, not {live}.",
        feed.symbol
    ));
    part.say(market::effect_of_bound(run, &price)).answer_question(LAST_RESULT, OLD_PRICES, reason);
    Some(())
}

fn waits_for_primary(
    run: &Run,
    story: &mut Telling,
    feed: &Feed,
    second: Option<&Query>,
    query: &Query,
) -> Option<()> {
    let sub_query = query.sub_query(feed.source)?;
    let retry = sub_query.retry.filter(|_| sub_query.rejected_age.is_some())?;
    let replies = query.sub_queries.iter().filter(|it| query.read(it.source).is_some());
    let replies = replies.map(|it| it.ended).filter(|event| *event < sub_query.ended);
    let event = replies.clone().fold(retry.at, u32::max);
    let earlier = second.and_then(|second| second.read(feed.source));
    let has_answered = earlier.is_some_and(|it| it.from != retry.to);
    let since = if has_answered { "now" } else { "still" };
    let part = crash(run, story, feed, event).cues(&[LATENCY]);
    part.say(format!("and its {} is {since} too old.", feed.replica));
    if Order::of(run) == Order::OneByOne {
        part.say(
            "The engine waits for the primary. With “One by one”, later sub-queries wait too.",
        );
    } else if (replies.count(), query.sub_queries.len()) == (3, 4) {
        part.say(format!(
            "Three sources answer the next query within {}, but the join waits for the fourth.",
            short_duration(run.time_between(query.planned, event))
        ));
    } else {
        part.say("In the next query, the join waits for this feed's rows.");
    }
    Some(())
}

fn partial_result(run: &Run, story: &mut Telling, feed: &Feed, query: &Query) -> Option<()> {
    if query.answer.absent.len() > 1 || query.read(feed.source).is_some() {
        return None;
    }
    let name = &feed.name;
    let it = run.settings;
    let held_at = |source: u8| it.holdings(source, it.client.into()).count();
    let holdings: usize = it.portfolios().into_iter().map(held_at).sum();
    let part = story.part("partial-result", query.received, "The engine stops waiting");
    part.focus(SCREEN).cues(&[LATENCY, RESULT]).keep_cues().say(format!(
        "After a {} timeout, the engine returns a partial result with {} of the {} holdings.",
        short_duration(run.settings.timeout),
        query.answer.rows.rows().len(),
        holdings
    ));
    if query.answer.missing.is_empty() {
        part.say("It names no missing source, so the total looks complete but is too low.");
        return Some(());
    }
    let reason = "The bound rules out the replica, and a timeout ends the wait for the primary. \
                  The engine joins the rows it has and names the missing source.";
    part.answer_question(LAST_RESULT, PARTIAL, reason);
    part.say(format!("It warns that [[{name}]] is [[missing]]."));
    // Under a stricter bound, a second replica could be too old as well.
    if run.settings.replicas == 2 && run.settings.freshness >= Some(usual_age(run)) {
        offer_second_replica(part);
    } else {
        part.say(market::aged_rows(query));
    }
    part.button("Leave the source out silently", "freshness=3s&off=say-missing&do=7.5s.crash.FB1");
    Some(())
}

fn offer_second_replica(part: &mut ToldPart) {
    part.say("A second replica with fresh data would have made the result complete.").detail(
        "If another replica has fresh data, the engine asks it, and the result is complete. The \
         worst choice is to leave a source out silently, because the total then looks complete \
         but is too low.",
    );
    part.button(
        "Play it with a second replica that stays fresh",
        "freshness=3s&replicas=3&skip=2~6&do=2.8s.cut.FB1-FB2~8.2s.crash.FB1",
    );
}
