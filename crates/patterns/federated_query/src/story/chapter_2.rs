//! Chapter 2: a federated query reads the sources directly.

use super::chapters::{ENGINE, SCREEN};
use super::durations::{age, bound, seconds};
use super::facts::feed::{Feed, Price};
use super::facts::query::{Order, Origin, Query, asked, sent_by};
use super::facts::{first_note, is_central};
use super::live_price::{self, LIVE_PRICE};
use super::{Run, first_query, market};
use crate::Federation;
use crate::engine::answer::Consistency;
use crate::engine::message::Note;
use crate::scene::cue::{CLOSE_UP, FEED, JOIN, LATENCY, PRICE, RESULT, ROWS};
use crate::scene::format::price as dollars;
use crate::text::{rounded_rest, short_duration};
use lesson::Switch;
use lesson::draw::Color;
use lesson::kit::words::{english_list, number_in_words, pluralize};
use lesson::telling::{Plot, Question, Telling, ToldPart, intern_label};
use sim::Span;
use sim::sorted::sort_by_key;

const STAKES: &str = "A [[manager]] trades shares, so an old price costs her money.";

pub(super) const PATTERN: Plot<Federation> =
    Plot::new("The pattern", "", tell).cues(&[CLOSE_UP]).further(&[LIVE_PRICE]);

const USUAL_WAIT: Question = Question {
    text: "The four sub-queries take 34, 34, 30 and 32\u{a0}ms. How long does the engine wait in \
           all?",
    options: &["34\u{a0}ms", "68\u{a0}ms", "130\u{a0}ms"],
};
const ANY_WAIT: Question = Question {
    text: "How long does the engine wait for its sub-queries in all?",
    options: &["As long as the slowest one takes", "As long as all their times added up"],
};
const PRIMARYS_PRICE: &str = "A result with the primary's price";
const OLD_PRICE: &str = "A full result with the old price";
const NEXT_RESULT: Question = Question {
    text: "The manager sends the same query again. What does she get?",
    options: &[PRIMARYS_PRICE, "A result without Feed B", OLD_PRICE],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if !run.settings.is_sellable() {
        return None;
    }
    let first = if is_central(run) { from_copy(run, story) } else { from_sources(run, story) };
    if let Some(first) = &first {
        first_query::over_bound(run, story, first);
    }
    let feed = Feed::find(run)?;
    market::fall(run, story, "falls-behind", &feed);
    // A slow first query may end after the fall.
    sort_by_key(&mut story.parts, |part| part.event);
    let query = Query::find(run, 2)?;
    let price = feed.price_in(run, &query)?;
    let mut part = market::next_result(run, "stale-result", &feed, &query, &price)?;
    ask_for_price(part.keep_cues(), &feed, &query, &price);
    cost_of_sale(run, &mut part, &price);
    story.parts.push(part);
    if price.is_stale && price.origin == Origin::Replica {
        story.offer(live_price::ID);
        catches_up(run, story, &feed);
    }
    first.map(|_| ())
}

/// Tells the third result, if the stale replica has caught up by then.
fn catches_up(run: &Run, story: &mut Telling, feed: &Feed) -> Option<()> {
    let query = Query::find(run, 3)?;
    let price = feed.price_in(run, &query)?;
    let is_repaired = !feed.at(run, query.received)?.is_cut && price.origin == Origin::Replica;
    if price.is_stale || !is_repaired || story.parts.last()?.event >= query.received {
        return None;
    }
    let part = story.part("catches-up", query.received, "The replica catches up");
    let shown = market::marked(part, price.shown, feed.color);
    let quality = if price.shown == price.live { "the live" } else { "the lower price," };
    part.focus(SCREEN).cues(&[FEED, PRICE, RESULT]).keep_cues().say(format!(
        "The connection works again, and an update repairs the {}. The next result shows {} at \
         {quality} {shown}. A central copy would stay stale until it is made again.",
        feed.replica, feed.symbol
    ));
    Some(())
}

/// Tells the first query if it reads a central copy.
fn from_copy<'r>(run: &Run<'r>, story: &mut Telling) -> Option<Query<'r>> {
    let part = story.part("data-stays", run.trace.opening_event, "A central copy").focus(ENGINE);
    part.say(STAKES).say(
        "With “Central copy” on, a [[central database]] copies all sources every 10 seconds and \
         answers her queries.",
    );
    part.say(first_query::slow_copy(run));
    let query = Query::find(run, 1).filter(|it| it.is_sound(run) && it.sub_queries.is_empty())?;
    let wait = short_duration(query.wait(run));
    let age = age(run, query.answer.age());
    sum(story, &query)?.cues(&[RESULT]).say(format!(
        "No source was asked, so the [[manager]] waited {wait}. But the copy is already {age} old."
    ));
    Some(query)
}

/// Tells the first query if it is federated.
fn from_sources<'r>(run: &Run<'r>, story: &mut Telling) -> Option<Query<'r>> {
    data_stays(run, story);
    let query = Query::find(run, 1).filter(|it| it.wait(run) < run.settings.manager_timeout());
    let Some(query) = query else {
        // Later parts need this one's terms, even if the result never arrives.
        let (planned, _) = first_note(run, 0, &|it| matches!(it, Note::Planned { number: 1, .. }))?;
        if asked(run, 2).is_none_or(|second| planned < second) {
            split(run, story, planned);
        }
        return None;
    };
    split(run, story, query.planned);
    if !query.is_sound(run) || !query.is_uninterrupted(run) {
        return None;
    }
    let filtered = pushdown(run, story, &query)?;
    rows_return(run, story, &query, filtered);
    last_rows(run, story, &query);
    first_query::second_attempt(run, story, &query);
    join(run, story, &query)?;
    Some(query)
}

fn data_stays(run: &Run, story: &mut Telling) {
    let part = story.part("data-stays", run.trace.opening_event, "Leave the data where it is");
    part.focus(ENGINE).say(STAKES).say(
        "In a federated query, a [[query engine]] scans (reads) the data sources directly and \
         joins (combines) their rows.",
    );
    if let Some(bound) = bound(run) {
        part.say(format!("Your [[freshness bound]] asks for data at most {bound} old."));
    }
    if run.settings.replicas == 2 {
        part.detail(format!(
            "Each source runs on two machines. The primary has the live data. The replica has a \
             copy, which the primary updates every {}.",
            seconds(run.settings.tick)
        ));
    }
}

fn split(run: &Run, story: &mut Telling, planned: u32) {
    let it = run.settings;
    let title =
        intern_label(format!("One query becomes {}", number_in_words(it.split.parts.len())));
    let part = story.part("four-sub-queries", planned, title).focus(ENGINE);
    let count = it.split.queried.len();
    let all = if count > 2 && count == usize::from(it.sources) { "all " } else { "" };
    match Order::of(run) {
        Order::AtOnce => part.say(format!(
            "The engine sends a [[sub-query]] to {all}{} sources at once.",
            number_in_words(count)
        )),
        Order::OneByOne => {
            part.say("With “One by one”, the engine sends a [[sub-query]] to one source at a time.")
        }
        Order::InRounds => part.say(
            "The engine sends a [[sub-query]] for the holdings, then asks for only their prices.",
        ),
    };
    if it.replicas > 1 {
        let replicas =
            if it.replicas == 2 { "a replica that copies" } else { "replicas that copy" };
        part.say(format!("Each source has a primary with the live data, and {replicas} it."));
        part.say("Replicas are asked first, to spare the primaries.");
    }
    if !it.known.is_stale() {
        part.detail(
            "The engine's catalog lists which source holds which rows. A source that cannot have \
             any of the rows is skipped. Sending requests to many nodes and combining their \
             replies is also called scatter-gather.",
        );
    }
}

/// Tells which holdings the first portfolio database sends, and returns the part's event.
fn pushdown(run: &Run, story: &mut Telling, query: &Query) -> Option<u32> {
    let it = run.settings;
    let Federation { rows, client, .. } = it;
    let read = query.read(0)?;
    let first_reply = query.sub_queries.iter().map(|it| it.ended).min()?;
    let event = sent_by(run, query.sub_query(0)?.ended)?.max(first_reply - 1);
    let is_file = it.reads_file(read.sub_query.into());
    let part = story.part("pushdown", event, "The engine does the filtering").keep_cues();
    part.focus(if it.replica_of(read.from) == 0 { &["primary-0"] } else { &["replica-0-1"] });
    let whose = if it.portfolios().len() == 1 { "all" } else { "its" };
    let name = it.source_name(0);
    part.say(format!("[[{name}]] has {rows} rows, with the holdings of {whose} clients."));
    if is_file || it.pushdown == Switch::Off {
        let cause = if is_file { "A CSV file cannot filter" } else { "“Pushdown” is off" };
        part.say(format!(
            "{cause}, so it sends {} rows, and the engine picks out those of client {client}.",
            read.rows
        ));
        return Some(event);
    }
    part.title = "The sources do the filtering";
    part.cues(&[ROWS]).say(format!(
        "It sends only the {} of client {client}. Running a filter at the source is called \
         predicate pushdown.",
        pluralize(read.rows, "row")
    ));
    part.detail(
        "A source can also add up rows, or send only its top 5, instead of sending them all. For \
         an average, each source sends a sum and a count, because an average of averages would be \
         wrong.",
    );
    Some(event)
}

/// Tells the first moment from event `from` on at which two sources have answered, but not all.
fn rows_return(run: &Run, story: &mut Telling, query: &Query, from: u32) {
    let sources = &run.settings.split.queried;
    for event in from..query.answered {
        let mut answered = Vec::new();
        let mut awaited = Vec::new();
        for source in sources.iter().filter(|it| query.sub_query(**it).is_some()) {
            let is_open =
                query.sub_queries.iter().any(|it| it.source == *source && it.ended > event);
            let list = if is_open { &mut awaited } else { &mut answered };
            list.push(format!("[[{}]]", run.settings.source_name(*source)));
        }
        if answered.len() >= 2 {
            story.part("rows-return", event, "The rows come back").focus(ENGINE).say(format!(
                "{} have answered. The join needs the rows of all {} sources, so it still waits \
                 for {}.",
                english_list(&answered),
                number_in_words(answered.len() + awaited.len()),
                english_list(&awaited)
            ));
            return;
        }
    }
}

fn last_rows(run: &Run, story: &mut Telling, query: &Query) {
    let times = query.sub_queries.iter().map(|it| run.time_between(it.sent, it.ended).0);
    let wait = short_duration(run.time_between(query.planned, query.answered));
    let part = story.part("slowest", query.answered, "The last rows arrive");
    part.focus(ENGINE).cues(&[LATENCY]).color_word(wait.clone(), Color::Answer);
    match Order::of(run) {
        Order::AtOnce => {
            let is_usual = times.clone().map(|us| (us + 500) / 1_000).eq([34, 34, 30, 32]);
            let question = if is_usual { USUAL_WAIT } else { ANY_WAIT };
            let reason = "They run at the same time, and the join needs all of them, so the \
                          slowest one sets the time.";
            part.answer_question(question, question.options[0], reason).say(format!(
                "The sub-queries ran in parallel and took [[{wait}]]. One by one, they would take \
                 {}. A federated query is as slow as its slowest source.",
                short_duration(Span(times.sum()))
            ))
        }
        Order::OneByOne => {
            let reason = "Each one starts only when the one before it has ended.";
            part.answer_question(ANY_WAIT, ANY_WAIT.options[1], reason).say(format!(
                "The sub-queries ran one by one, so their times add up to [[{wait}]]. The slowest \
                 of them took only {}.",
                short_duration(Span(times.max().unwrap_or(0)))
            ))
        }
        Order::InRounds => part.say(format!(
            "The sub-queries took [[{wait}]], because those for prices had to wait for the \
             holdings. This is called a bind join."
        )),
    };
}

/// Begins the part about the first result.
fn sum<'s>(story: &'s mut Telling, query: &Query) -> Option<&'s mut ToldPart> {
    let total = dollars(query.answer.total?);
    let part = story.part("join-and-sum", query.received, "Join and sum");
    part.say(format!("The join matches each holding with its price, and the sum is {total}."));
    Some(part.focus(&["engine", "screen"]).keep_cues())
}

fn join(run: &Run, story: &mut Telling, query: &Query) -> Option<()> {
    let at_sources = run.time_between(query.planned, query.answered);
    let wait = short_duration(query.wait(run));
    let trip = short_duration(rounded_rest(query.wait(run), at_sources));
    let at_sources = short_duration(at_sources);
    let part = sum(story, query)?.cues(&[JOIN, RESULT]).say(format!(
        "The [[manager]] waited {wait}: [[{at_sources}]] for the sources, and {trip} for the trip \
         to the engine and back."
    ));
    part.color_word(at_sources, Color::Answer);
    if query.answer.consistency != Consistency::Consistent {
        part.button("Read all prices as of one moment", "moment=common").detail(
            "Each row says how old its price was when the engine read it. The prices come from \
             different moments, so the holdings may never have been worth exactly this total. If \
             the sources keep past versions, the engine can ask them all for the same past \
             moment. That result is consistent, but a little older.",
        );
    }
    Some(())
}

fn ask_for_price(part: &mut ToldPart, feed: &Feed, query: &Query, price: &Price) {
    let sub_query = query.sub_query(feed.source);
    let (option, reason) = match price.origin {
        Origin::Copy if price.is_stale => (OLD_PRICE, "No new copy has been made since the fall."),
        Origin::Replica if sub_query.is_some_and(|it| it.retry.is_none()) => (
            OLD_PRICE,
            "The replica is up and answers quickly, so the engine has no reason to ask the \
             primary.",
        ),
        Origin::Primary if sub_query.is_some_and(|it| it.rejected_age.is_some()) => {
            (PRIMARYS_PRICE, "A replica rejects a sub-query if its data is older than the bound.")
        }
        _ => return,
    };
    if NEXT_RESULT.options[1].ends_with(&feed.name) {
        part.answer_question(NEXT_RESULT, option, reason);
    }
}

fn cost_of_sale(run: &Run, part: &mut ToldPart, price: &Price) {
    let sale = first_note(run, part.event, &|note| matches!(note, Note::Sold { .. }));
    let Some((_, &Note::Sold { shares, expected, paid, .. })) = sale else { return };
    if price.is_stale && expected == price.shown && paid < expected {
        part.detail(format!(
            "If the manager now sells her {shares} shares, she gets {} less than her screen shows.",
            dollars((expected - paid) * shares)
        ));
        if price.origin == Origin::Replica {
            part.detail("The next chapter keeps such a replica out of the result.");
        }
    }
}
