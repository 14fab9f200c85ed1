//! Chapter 1: without a lease, two nodes show different prices.

use super::facts::requests::{Fate, Trade, Update};
use super::{Run, chapter_2};
use crate::Lease;
use crate::engine::roles::{A, B};
use crate::scene::cue;
use lesson::kit::words::{capitalize, number_in_words};
use lesson::telling::{Plot, Question, Telling, intern_label};

pub(super) const PROBLEM: Plot<Lease> =
    Plot::new("The problem", "coordination=none&latency=constant&skip=4~5~6", tell)
        .cues(&[cue::NO_HISTORY])
        .hiding_settings(&["lease"]);

const SECOND_PRICE: Question = Question {
    text: "Trader 2 now asks Node B. Which price will Trader 2 get?",
    options: &["$95", "None, because Node B waits for Node A", "$100"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    if run.settings.is_leased() {
        return chapter_2::first_holder(run, story);
    }
    two_nodes(run, story);
    let first = Trade::after(run, 0, A);
    price_drops(story, Update::find(run, A, 95)?, first);
    let first = first.filter(|it| it.paid == Some(95));
    let bought = first.map_or(0, |it| it.ended);
    let second = Trade::after(run, 0, B);
    let [first_title, second_title] = if second.is_some_and(|it| it.ended < bought) {
        ["Trader 1 buys", "Trader 2 has already bought"]
    } else {
        ["The first trader buys", "The second trader buys"]
    };
    if first.is_some() {
        story
            .part("first-trader", bought, first_title)
            .focus(&["trader-1"])
            .say("[[Trader 1]] asks [[Node A]] and buys 100 shares at $95.");
    }
    let second = second.filter(|it| it.missed_price(run) == Some(95))?;
    let part = story.part("second-trader", second.ended.max(bought), second_title);
    part.focus(&["trader-2"]).say(
        "[[Node B]] never heard of the change and still shows [[$100]]. [[Trader 2]] pays $500 \
             too much for the same 100 shares.",
    );
    first?;
    part.answer_question(
        SECOND_PRICE,
        "$100",
        "Node B answers from its own copy and has no way to know that the copy is outdated.",
    );
    Some(())
}

fn two_nodes(run: &Run, story: &mut Telling) {
    let count = usize::from(run.settings.nodes);
    let title = intern_label(format!("{} nodes, one stock", capitalize(&number_in_words(count))));
    let (nodes, any) = if count == 2 {
        ("[[Node A]] and [[Node B]]", "either")
    } else {
        ("the nodes", "any of them")
    };
    story.part("two-nodes", 0, title).focus(&["node-A", "node-B"]).say(format!(
        "A stock costs $100. To answer traders quickly, {nodes} each keep their own copy of the \
         price, and {any} may change it."
    ));
}

fn price_drops(story: &mut Telling, update: Update, next: Option<Trade>) {
    let is_saved = update.fate == Fate::Stored && next.is_none_or(|it| update.ended < it.ended);
    let (at, saves) =
        if is_saved { (update.ended, "saves it in") } else { (update.began, "sends it to") };
    story.part("price-drops", at, "The price drops").focus(&["node-A", "store"]).say(format!(
        "[[Node A]] sets the price to $95 and {saves} the [[store]]. [[Node B]] is never told."
    ));
}
