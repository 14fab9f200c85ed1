//! Chapter 1: without a cache, every read waits for the database.

use super::Run;
use super::facts::crowd::{Crowd, Load};
use super::facts::requests::Read;
use super::no_cache::idle_leases;
use crate::Caching;
use crate::engine::message::Source;
use lesson::live::duration;
use lesson::telling::{Plot, Question, Telling};
use sim::Span;

pub(super) const PROBLEM: Plot<Caching> =
    Plot::new("The problem", "cache=off&skip=all&do=100ms.rush.A.8", tell)
        .hiding_settings(&["ttl", "on_write", "leases"]);

const ANAS_WAIT: Question = Question {
    text: "Ana's query is the last of the 8. How long does she wait in all?",
    options: &["About 100\u{a0}ms", "About 400\u{a0}ms", "About 800\u{a0}ms"],
};

fn tell(run: &Run, story: &mut Telling) -> Option<()> {
    online_shop(run, story);
    let crowd = Crowd::find(run)?;
    // The scene lets Ana speak for her server's newest read.
    let ana = crowd.reads.last()?;
    popular_product(story, &crowd)?;
    if matches!(crowd.load, Load::OneLease { .. }) {
        return anas_turn_with_leases(story, &crowd, ana);
    }
    queries_line_up(story, &crowd, ana)?;
    anas_turn(story, &crowd, ana)
}

fn online_shop(run: &Run, story: &mut Telling) {
    let part = story.part("online-shop", 0, "An online shop");
    part.say("[[Ana]] and [[Ben]] shop on two web servers.");
    if run.settings.cache {
        part.focus(&["cache"]).say(
            "With “Cache” set to on, a server asks the [[cache]] for a product's price before it \
             asks the [[database]]. But the cache starts empty.",
        );
    } else {
        part.focus(&["database"]).say(
            "Whenever a shopper opens a product's page, the server reads its price from the \
             [[database]].",
        );
        part.say(idle_leases(run));
    }
}

fn popular_product(story: &mut Telling, crowd: &Crowd) -> Option<()> {
    let load = match crowd.load {
        Load::Uncached => "[[Server A]] asks the [[database]] for the price 8 times.",
        Load::Stampede { .. } => {
            "All 8 reads miss before any can fill the [[cache]], so [[Server A]] still asks the \
             [[database]] 8 times."
        }
        Load::OneLease { .. } => {
            "Only one read gets a [[lease]], the permission to fill the [[cache]]. The others \
             wait, so [[Server A]] asks the [[database]] once."
        }
        Load::Hits { .. } => return None,
    };
    let part = story.part("popular-product", crowd.at, "One popular product").focus(&["server-A"]);
    part.say("[[Ana]] and 7 other shoppers open the same page.").say(load);
    Some(())
}

fn queries_line_up(story: &mut Telling, crowd: &Crowd, ana: &Read) -> Option<()> {
    let answered = crowd.line.iter().filter_map(|id| {
        crowd.reads.iter().find(|read| read.id == *id && read.result.is_ok()).map(|it| it.ended)
    });
    // Two results show the pace, and that they are alike.
    let second_result = answered.take(2).max()?;
    let at = second_result.min(ana.ended).max(crowd.at);
    story.part("queries-line-up", at, "The queries line up").focus(&["database"]).say(
        "The [[database]] runs one query at a time, and each takes 100\u{a0}ms. Every result is \
         the same $40.",
    );
    Some(())
}

fn anas_turn(story: &mut Telling, crowd: &Crowd, ana: &Read) -> Option<()> {
    let page = ana.result.ok()?;
    let wait = duration(page.wait);
    let place = crowd.line.iter().position(|id| *id == ana.id)? + 1;
    let part = story.part("anas-turn", ana.ended.max(crowd.at), "Ana's turn").focus(&["server-A"]);
    if place < crowd.line.len() {
        part.say(format!("[[Ana]] waits {wait}. By luck, her query was number {place} of the 8."));
        return Some(());
    }
    part.say(format!(
        "[[Ana]] waits {wait} for a price that the [[database]] has already looked up 7 times."
    ));
    if (Span::ms(700)..Span::ms(900)).contains(&page.wait) {
        let reason = "Her query starts only when the other 7 are done.";
        part.answer_question(ANAS_WAIT, "About 800\u{a0}ms", reason);
    }
    Some(())
}

fn anas_turn_with_leases(story: &mut Telling, crowd: &Crowd, ana: &Read) -> Option<()> {
    let page = ana.result.ok().filter(|page| page.source == Source::Cache)?;
    let wait = duration(page.wait);
    let part = story.part("anas-turn", ana.ended.max(crowd.at), "Ana's turn").focus(&["server-A"]);
    part.say(format!(
        "[[Ana]] waits {wait}. When her read asks again, the [[cache]] has a copy of the price."
    ));
    Some(())
}
