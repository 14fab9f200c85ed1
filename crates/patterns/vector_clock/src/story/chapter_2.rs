//! Chapter 2: vector clocks tell concurrent copies from newer ones, and a merge keeps every like.

use super::endings::{AFTER_EXCHANGE, final_count, verdict};
use super::facts::{Arrival, Facts, Like, S2};
use super::phrases::{
    all_servers, inset, keeps_later, likes_from, likes_from_are, marked, named, one_server, owned,
    phones_show, plural, tally,
};
use super::split_run::AFTER_SPLIT;
use crate::Merge;
use crate::engine::algorithm::Line;
use crate::engine::feed::VersionOrder;
use crate::engine::message::Note;
use crate::engine::slot::{code, likes, server};
use crate::scene::cue::COMPARE;
use lesson::kit::words::{capitalize, count_in_words, english_list};
use lesson::telling::{Question, Telling, ToldPart, intern_all, intern_label};

pub(super) fn pattern(facts: &Facts, story: &mut Telling) -> Option<()> {
    counters(facts, story);
    likes_are_counted(facts, story)?;
    let last = facts.last_like()?;

    let copy = facts.exchange(last.event)?;
    let is_first_news = [(copy.sender, &copy.theirs), (copy.receiver, &copy.mine)]
        .iter()
        .all(|(id, version)| version.clock.counts().entries().all(|(it, _)| it.server == *id));
    (is_first_news && !copy.theirs.known.is_empty()).then_some(())?;
    travels(facts, story, copy, copy.sent.max(last.event));
    facts.run.settings.is_enabled(Line::ByEntry).then_some(())?;
    compare(facts, story, copy);
    first_merge(facts, story, copy);

    let back = facts.reply(copy)?;
    catch_up(facts, story, back)?;
    let is_repeat = |it: &&Arrival| it.order == VersionOrder::Same && it.receiver == copy.receiver;
    let again = facts.arrivals.iter().filter(is_repeat).find(|it| it.sent > back.event);
    if let Some(again) = again {
        repeat(facts, story, again);
    }
    let end = facts.all_heard(again.unwrap_or(back).event)?;
    if again.is_some() {
        final_count(facts, story, end, &result(facts, end));
    } else {
        let part = story.part("spread", end, AFTER_EXCHANGE);
        part.say(result(facts, end)).focus(all_servers(facts));
    }
    if facts.rule() != Merge::PerSlotMax {
        verdict(facts, story, end, 3);
    }
    if facts.run.settings.gossip_period().is_some() {
        story.offer(AFTER_SPLIT);
    }
    Some(())
}

fn counters(facts: &Facts, story: &mut Telling) {
    let part = story.part("counters", 0, "One entry for each server").focus(all_servers(facts));
    part.say(
        "Users like a post on different servers. Every like must count. Each server keeps a \
         vector clock: one number, or entry, per server.",
    );
    if !facts.run.settings.is_enabled(Line::OwnEntry) {
        part.say("But a rule is switched off, so every server counts its likes in [[S1]].");
        return;
    }
    part.say("[[S1]] counts likes made on [[Server 1]],").say(if facts.is_pair() {
        "and [[S2]] on [[Server 2]]."
    } else {
        "[[S2]] on [[Server 2]], and so on."
    });
}

/// Tells the likes, as long as no copy arrives between them.
fn likes_are_counted(facts: &Facts, story: &mut Telling) -> Option<()> {
    let is_early = |like: &&Like| facts.arrivals.iter().all(|copy| copy.event > like.event);
    let first = facts.likes.first().filter(is_early)?;
    own_entry(facts, story, first);
    if facts.run.settings.users == 2 {
        let part = story.part("other-entry", first.event, "Meanwhile, on Server 2");
        part.focus(inset(facts, S2)).say(format!(
            "With Users set to 2, [[User {}]] gives the only like. [[Server 2]] has not heard of \
             it yet, so its clock is still {}.",
            first.user,
            facts.version(S2, first.event).vector(),
        ));
        return Some(());
    }
    let second = facts.likes.get(1).filter(is_early)?;
    (first.server != second.server && first.server.max(second.server) == S2).then_some(())?;
    other_entry(facts, story, first, second);
    let last = facts.last_like().filter(is_early)?;
    if last.event > second.event {
        more_likes(facts, story, last);
    }
    Some(())
}

fn own_entry(facts: &Facts, story: &mut Telling, like: &Like) {
    let (title, entry) = if facts.run.settings.is_enabled(Line::OwnEntry) {
        ("A server counts in its own entry", "its own entry")
    } else {
        ("A server counts in the shared entry", "the shared entry")
    };
    let part = story.part("own-entry", like.event, title);
    part.focus(one_server(like.server)).say(format!(
        "[[User {}]] likes the post. {} adds one to {entry} and answers right away. Its \
         clock is now {}.",
        like.user,
        marked(like.server),
        like.version.vector(),
    ));
    if facts.rule() == Merge::LastWriterWins {
        part.say(format!(
            "For Last write wins, its count also gets a timestamp: {}.",
            like.written
        ));
    }
}

fn other_entry(facts: &Facts, story: &mut Telling, first: &Like, like: &Like) {
    let title = if facts.is_pair() {
        "The other server does the same"
    } else {
        "Another server does the same"
    };
    let is_offline = facts.is_down(first.server, like.event);
    let both = if is_offline { "Both servers count" } else { "Both phones show" };
    story.part("other-entry", like.event, title).focus(inset(facts, like.server)).say(format!(
        "[[User {}]] likes the post on {}, whose clock becomes {}. {both} 1 like, but the clocks \
         show that these are different likes.",
        like.user,
        marked(like.server),
        like.version.vector(),
    ));
}

fn more_likes(facts: &Facts, story: &mut Telling, last: &Like) {
    let more = || facts.likes.iter().skip(2);
    let users: Vec<&str> = more().map(|like| like.user).collect();
    let used = facts.run.settings.ids().filter(|id| more().any(|like| like.server == *id));
    let numbers: Vec<String> = used.map(|id| (id.0 + 1).to_string()).collect();
    // The storyboard fixes the color of User D, who may be at another server here.
    let (title, subject) = match &users[..] {
        [user] => ("One more like", format!("User {user} also likes")),
        _ => ("More likes", format!("{} have also liked", named(&users))),
    };
    story.part("more-likes", last.event, title).focus(inset(facts, last.server)).say(format!(
        "{subject} the post, on Server{} {}. That makes {}, but each server knows only those in \
         its own entry.",
        plural(numbers.len()),
        english_list(&numbers),
        likes(facts.given()),
    ));
}

fn travels(facts: &Facts, story: &mut Telling, copy: &Arrival, event: u32) {
    let part = story.part("travels", event, "The clock travels with the count");
    let pushes = facts.run.events_with_note(|note| matches!(note, Note::Pushed { .. }));
    let is_retry = pushes.first().is_some_and(|first| *first < copy.sent);
    if is_retry && facts.arrivals.iter().all(|other| other.event > event) {
        part.say("An earlier copy has not arrived.");
    }
    let others =
        if facts.is_pair() { format!("[[{}]]", code(copy.receiver)) } else { "the others".into() };
    part.focus(one_server(copy.sender)).say(format!(
        "{} sends its count with the clock {}. The clock says: this copy has {} from [[{}]] and \
         none from {others}.",
        marked(copy.sender),
        copy.theirs.vector(),
        count_in_words(copy.theirs.known.len(), "like"),
        code(copy.sender),
    ));
}

fn compare(facts: &Facts, story: &mut Telling, copy: &Arrival) {
    let sender = server(copy.sender);
    let receiver = server(copy.receiver);
    let options =
        ["Neither of them", &format!("The one from {sender}"), &format!("The one at {receiver}")];
    let text = format!(
        "{receiver} has {} and receives {}. Which copy is newer?",
        copy.mine.vector(),
        copy.theirs.vector(),
    );
    let question = Question { text: intern_label(text), options: intern_all(options) };
    let part = story.part("compare", copy.event, "The two clocks are compared");
    part.focus(inset(facts, copy.receiver)).cues(&[COMPARE]).say(format!(
        "[[{receiver}]] compares the clocks entry by entry. Only [[{sender}]] has {} like{},",
        owned(copy.theirs.known),
        plural(copy.theirs.known.len()),
    ));
    let (answer, here) = if copy.order == VersionOrder::Concurrent {
        part.say(format!(
            "and only {receiver} has {}. Neither copy is newer, so they are called [[concurrent]].",
            owned(copy.mine.known),
        ));
        (options[0], "each clock is smaller in one entry")
    } else {
        part.say(
            "so its copy is [[newer]]. If each had a like that the other lacked, the copies would \
             be called concurrent.",
        );
        (options[1], "the received clock is ahead in one entry and behind in none")
    };
    let reason = format!("A newer copy must not be behind in any entry. Here, {here}.");
    part.answer_question(question, answer, reason).detail(
        "This clock counts only changes to the post, so it is also called a version vector. A \
         classic vector clock counts every event, including each send and receive. A receiver of \
         such a clock keeps the larger number in each entry. It then adds one to its own entry, \
         because receiving is an event too. One event came before another if its clock is smaller \
         in some entry and larger in none. The time of day plays no part.",
    );
}

fn first_merge(facts: &Facts, story: &mut Telling, copy: &Arrival) {
    let title = match facts.rule() {
        Merge::PerSlotMax => "Merge: the maximum of each entry",
        Merge::SetOfUsers => "Merge: the names from both copies",
        Merge::LastWriterWins => "Merge: the later count",
        Merge::Add => "Merge: the totals are added",
    };
    let part = story.part("maximum", copy.event, title).focus(inset(facts, copy.receiver));
    let receiver = marked(copy.receiver);
    let total = likes(copy.merged.count);
    let rule = match facts.rule() {
        Merge::PerSlotMax => return maximum(facts, part, copy),
        Merge::SetOfUsers => format!(
            "With Merge set to Set of users, each copy also lists who liked the post. {receiver} \
             joins the lists and counts the names: [[{total}]]."
        ),
        Merge::LastWriterWins if copy.dropped().is_empty() => format!(
            "With Merge set to Last write wins, {receiver} takes the only count written so far, \
             and shows [[{total}]]."
        ),
        Merge::LastWriterWins => keeps_later(copy),
        Merge::Add => format!(
            "With Merge set to Add totals, {receiver} shows {} + {} = [[{total}]]. Nothing counts \
             twice yet, because these copies share no like.",
            copy.theirs.count, copy.mine.count,
        ),
    };
    part.say(format!("The clock takes each entry’s maximum: {}.", copy.merged.vector())).say(rule);
}

fn maximum(facts: &Facts, part: &mut ToldPart, copy: &Arrival) {
    let is_one_each = copy.merged.clock.slots().iter().all(|(_, count)| *count == 1);
    let sum = if is_one_each { "One like from each server makes" } else { "The entries add up to" };
    part.say(format!(
        "To merge the copies, {} keeps the larger number in each entry: {}. {sum} [[{}]].",
        marked(copy.receiver),
        copy.merged.vector(),
        likes(copy.merged.count),
    ));
    if facts.is_acknowledged(copy) {
        let sender = marked(copy.sender);
        part.say(format!("An acknowledgment (ACK) tells {sender} that its copy arrived."));
    }
}

fn catch_up(facts: &Facts, story: &mut Telling, back: &Arrival) -> Option<()> {
    let Arrival { mine, theirs, merged, .. } = back;
    let receiver = server(back.receiver);
    let recorded = merged.known.len() as i128;
    let effect = match back.order {
        VersionOrder::Same | VersionOrder::Older if facts.given() == 1 => {
            format!("{} had no like to add, so {receiver} learns nothing new.", server(back.sender))
        }
        VersionOrder::Same | VersionOrder::Older => return None,
        VersionOrder::Concurrent => format!(
            "These clocks are [[concurrent]] too, so {receiver} also merges the copies, and shows \
             {}.",
            likes(merged.count),
        ),
        VersionOrder::Newer if merged.count > recorded => format!(
            "That copy is [[newer]] and already includes {}. Add totals {}: {} + {} = {}.",
            likes_from(back.shared()),
            if back.shared().len() == 1 { "[[counts it twice]]" } else { "counts them twice" },
            theirs.count,
            mine.count,
            merged.count,
        ),
        VersionOrder::Newer if !back.dropped().is_empty() => format!(
            "That copy is [[newer]], but its count is only {}. {receiver} takes it, so {} \
             [[overwritten]].",
            theirs.count,
            likes_from_are(back.dropped()),
        ),
        VersionOrder::Newer if merged.count < recorded => format!(
            "That copy is [[newer]], but its count is still {}. The clock records {}, and Last \
             write wins has thrown {} of them away.",
            theirs.count,
            likes(recorded),
            recorded - merged.count,
        ),
        VersionOrder::Newer => format!(
            "The received clock has everything that its own has, plus {}. So that copy is \
             [[newer]], and {receiver} takes it.",
            count_in_words(theirs.known.without(mine.known).len(), "more like"),
        ),
    };
    story
        .part("catch-up", back.event, "A copy travels back")
        .focus(inset(facts, back.receiver))
        .say(format!("[[{receiver}]] has {} and receives {}.", mine.vector(), theirs.vector()))
        .say(effect)
        .detail(
            "A clock is newer if it is larger in some entry and smaller in none. This rule uses no \
             timestamps, so it works even when servers disagree about the time.",
        );
    Some(())
}

fn repeat(facts: &Facts, story: &mut Telling, copy: &Arrival) {
    let is_right = facts.run.settings.ids().all(|id| {
        let version = facts.version(id, copy.event);
        version.count == version.known.len() as i128
    });
    let effect = if is_right {
        "nothing is counted twice"
    } else {
        "it merges nothing, and the error stays"
    };
    let part = story.part("repeat", copy.event, "A repeat changes nothing");
    part.focus(inset(facts, copy.receiver))
        .say(format!(
            "{} receives {}, which it already has. The clocks are [[equal]], so {effect}.",
            marked(copy.receiver),
            copy.theirs.vector(),
        ))
        .detail(
            "The price of vector clocks is size: every message carries one entry for each server. \
             An entry must never go down, because the next merge would bring the larger number \
             back. So removed likes are counted in a second list and subtracted. A server that \
             loses its disk counts from 0 again. Other servers still hold its old, higher count, \
             which would hide its new likes. So it gets a new entry.",
        );
    if facts.all_heard(copy.event) != Some(copy.event) {
        part.say("Some likes have yet to reach every server.");
    }
}

/// Returns the sentence about the counts at `end`, when every server knows of every like.
fn result(facts: &Facts, end: u32) -> String {
    if !facts.is_exact(end) {
        return tally(facts, end);
    }
    format!(
        "{} [[{}]], and no user had to wait for the other server{}.",
        capitalize(phones_show(facts, end)),
        likes(facts.given()),
        plural(usize::from(facts.run.settings.servers) - 1),
    )
}
