//! Chapter 1: queries read a central copy of several sources' data, and the copy is out of date.

use super::Run;
use super::chapters::ENGINE;
use super::facts::feed::{Feed, Price};
use super::facts::query::{Origin, Query};
use super::facts::{first_note, is_central};
use super::market::{self, marked};
use crate::Federation;
use crate::engine::message::Note;
use crate::scene::cue::{CLOSE_UP, FEED, PRICE, RESULT};
use crate::scene::format::price as dollars;
use lesson::draw::Color;
use lesson::kit::words::{english_list, number_in_words};
use lesson::telling::{Plot, Question, Telling};
use sim::Span;

pub(super) const PROBLEM: Plot<Federation> =
    Plot::new("The problem", "centralised=on&replicas=1", tell)
        .cues(&[CLOSE_UP])
        .hiding_settings(&["execution", "freshness"])
        .hiding_mechanism();

const NEXT_PRICE: Question = Question {
    text: "The manager asks again 2.6\u{a0}s from now. Which price will she see for SAGE?",
    options: &["About $166", "Still $180.00", "None, only an error"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if !run.settings.is_sellable() {
        return None;
    }
    sources(run, story);
    let feed = Feed::find(run)?;
    market::fall(run, story, "market-drops", &feed);
    let query = Query::find(run, 2)?;
    let price = feed.price_in(run, &query)?;
    asks_again(run, story, &feed, &query, &price)?;
    sale(run, story, &feed, &price)
}

fn sources(run: &Run, story: &mut Telling) {
    let it = run.settings;
    let title = match it.sources {
        4 if is_central(run) => "Four systems, one copy",
        _ => "Data in several systems",
    };
    let symbols: Vec<&str> = it.shown.iter().filter_map(Option::as_deref).collect();
    let part = story.part("one-copy", run.trace.opening_event, title).focus(ENGINE).say(format!(
        "A [[manager]] wants the value of a client's holdings: shares with names such as {}. The \
         data is in {} systems, the sources.",
        english_list(&symbols),
        number_in_words(it.sources.into())
    ));
    if !is_central(run) {
        part.say("With “Central copy” off, a [[query engine]] asks them for every query.");
        return;
    }
    part.say("A [[central database]] copies all of it every 10 seconds.");
    let held = it.holdings(0, it.client.into()).count();
    if it.sources == 4 && held < it.rows as usize {
        part.detail(format!(
            "Portfolio DB lists the holdings, two feeds supply the prices, and Analytics has the \
             client's risk profile, which the query also asks for. A central database like this \
             is called a data warehouse. It suits heavy queries that run all day, because they \
             never reach the sources. But it also copies rows that no query needs: all {} \
             holdings, when this client has {held}.",
            it.rows
        ));
    }
}

fn asks_again(
    run: &Run,
    story: &mut Telling,
    feed: &Feed,
    query: &Query,
    price: &Price,
) -> Option<()> {
    let mut part = market::next_result(run, "from-the-copy", feed, query, price)?;
    part.title = "The manager asks again";
    let has_figures_of_question = (feed.symbol, price.shown) == ("SAGE", 18_000)
        && run.time_between(feed.fall, query.asked) == Span::ms(2_600);
    if price.origin == Origin::Copy && has_figures_of_question {
        let reason =
            "The query reads only the copy, and the next copy is still more than 3 seconds away.";
        part.answer_question(NEXT_PRICE, "Still $180.00", reason);
    }
    story.parts.push(part);
    Some(())
}

fn sale(run: &Run, story: &mut Telling, feed: &Feed, price: &Price) -> Option<()> {
    let sold = first_note(run, 0, &|note| matches!(note, Note::Sold { .. }))?;
    let (event, &Note::Sold { shares, ref symbol, expected, paid, .. }) = sold else { return None };
    if expected != price.shown || paid > expected {
        return None;
    }
    let part =
        story.part("costly-sale", event, "The manager sells").focus(&["manager"]).keep_cues();
    part.cues(&[FEED, RESULT]).say(format!("The [[manager]] sells {shares} shares of {symbol}."));
    let got = marked(part, paid, feed.color);
    if paid == expected {
        part.say(format!("She gets {got} per share, as her screen showed."));
        if !is_central(run) {
            part.say("She loses nothing, because her result came from the source and not a copy.");
        }
        return Some(());
    }
    let loss = dollars((expected - paid) * shares);
    let expected = marked(part, expected, Color::Bad);
    part.say(format!(
        "She expects {expected} per share but gets {got}, so the sale brings {loss} less than she \
         planned."
    ));
    if price.is_stale {
        part.cues(&[FEED, PRICE, RESULT]);
        part.say("A copy misses every change made after it was taken.");
    }
    Some(())
}
