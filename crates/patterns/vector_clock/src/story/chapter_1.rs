//! Chapter 1: the later write displaces a like. Its words and its scene leave out the clocks.

use super::chapter_2;
use super::endings::{AFTER_EXCHANGE, loss};
use super::facts::{Arrival, Facts, Like, S1, S2};
use super::phrases::{
    all_servers, inset, likes_from_are, marked, one_server, opening_count, tally,
};
use crate::Merge;
use crate::engine::slot::{likes, server};
use lesson::kit::words::{english_list, number_in_words};
use lesson::telling::{Question, Telling, ToldPart, intern_all, intern_label};
use sim::Span;

pub(super) fn problem(facts: &Facts, story: &mut Telling) -> Option<()> {
    if facts.rule() != Merge::LastWriterWins {
        // The scene without clocks draws timestamps, which the other rules do not have.
        story.cues = &[];
        return chapter_2::pattern(facts, story);
    }
    one_post(facts, story);
    let last = facts.last_like()?;
    facts.arrivals.iter().all(|copy| copy.event > last.event).then_some(())?;
    likes_arrive(facts, story, last);

    let copy = facts.exchange(last.event)?;
    (copy.merged.known == facts.likers && copy.shared().is_empty()).then_some(())?;
    let part = later_write(story, copy)?;
    let back = facts.reply(copy)?;
    let end = facts.all_heard(back.event)?;
    answer(facts, part, last);
    after_exchange(facts, story, back, end);
    Some(())
}

fn one_post(facts: &Facts, story: &mut Telling) {
    let servers: Vec<String> = facts.run.settings.ids().map(marked).collect();
    let title = intern_label(format!("One post, {} servers", number_in_words(servers.len())));
    story.part("two-servers", 0, title).focus(all_servers(facts)).say(format!(
        "User A posts an update. {} each keep a copy, so every user gets a fast answer from a \
         server nearby.",
        english_list(&servers),
    ));
}

fn likes_arrive(facts: &Facts, story: &mut Telling, last: &Like) {
    let likes = facts.likes_by(last.event);
    let number = opening_count(likes.len());
    let title = match likes.len() {
        1 => "A single like",
        _ => intern_label(format!("{number} likes at almost the same time")),
    };
    let part = story.part("two-likes", last.event, title).focus(&["server-1", "server-2"]);
    let user = last.user;
    let place = marked(last.server);
    part.say(match likes {
        [_] => format!("[[User {user}]] likes User A's post on {place}."),
        [first, _] => {
            let is_on_time = facts.run.time_between(first.event, last.event) == Span::ms(2);
            let gap = if is_on_time { "Two milliseconds" } else { "A moment" };
            format!(
                "[[User {}]] likes the post on {}. {gap} later, [[User {user}]] likes it on \
                 {place}.",
                first.user,
                marked(first.server),
            )
        }
        _ => format!(
            "{number} users like the post, spread over two servers. The last is [[User {user}]], \
             on {place}."
        ),
    });
    let [one, two] = [S1, S2].map(|id| facts.version(id, last.event).count);
    part.say(if one == two && facts.is_pair() {
        format!("Each server counts {one}.")
    } else {
        format!("Server 1 counts {one}, and Server 2 counts {two}.")
    });
}

fn later_write<'t>(story: &'t mut Telling, copy: &Arrival) -> Option<&'t mut ToldPart> {
    let written = copy.theirs.written?;
    let receiver = marked(copy.receiver);
    let part = story.part("later-write", copy.event, "The later write wins");
    part.focus(one_server(copy.receiver))
        .say(format!("{} sends its count, written at {written}.", marked(copy.sender)));
    let Some(own) = copy.mine.written else {
        let text = format!("{receiver} has not written a count of its own, so it takes this one.");
        return Some(part.say(text));
    };
    let effect = if copy.merged.counted == copy.mine.counted {
        format!("{} ignores the count from {}", server(copy.receiver), server(copy.sender))
    } else {
        format!("{} [[overwritten]]", likes_from_are(copy.dropped()))
    };
    Some(part.say(format!(
        "{receiver} wrote its own count at {own}. The later write wins, so {effect}."
    )))
}

/// Lets `part` answer what the phones will show, which is the count that `last` has written.
fn answer(facts: &Facts, part: &mut ToldPart, last: &Like) {
    let kept = last.version.count;
    let writer = server(last.server);
    let phones = if facts.is_pair() { "both" } else { "every phone" };
    let right = format!("{} on {phones}", likes(kept));
    let wrong = likes(if kept == facts.given() { 0 } else { facts.given() });
    let question = Question {
        text: "The servers exchange counts and keep the one written last. What will the phones \
               show?",
        options: intern_all([&format!("{wrong} on {phones}"), "A different count on each", &right]),
    };
    if kept == facts.given() {
        let reason = format!("Only {writer} wrote a count, so its write is the last.");
        part.answer_question(question, &right, reason);
        return;
    }
    let wrote = if 2 * kept == facts.given() && facts.is_pair() {
        format!("Each server wrote a count of {kept}.")
    } else {
        format!("{writer} wrote last, with a count of {kept}.")
    };
    let reason = format!(
        "{wrote} Keeping either write throws the other away, however accurate the timestamps are."
    );
    part.answer_question(question, &right, reason);
}

fn after_exchange(facts: &Facts, story: &mut Telling, back: &Arrival, end: u32) {
    let part = story.part("lost-like", end, AFTER_EXCHANGE).focus(inset(facts, back.receiver));
    if facts.is_exact(end) {
        part.say(tally(facts, end)).say(
            "That is luck: no second write competed with this one. Set Users to 3 to see two \
             servers write at almost the same time.",
        );
    } else {
        part.say(loss(facts, back)).say(tally(facts, end));
    }
    part.detail(
        "A timestamp says only when a count was written, not which likes it includes. Timestamps \
         can also be wrong. If one server’s time is an hour ahead, its old count replaces every \
         newer count for an hour.",
    );
}
