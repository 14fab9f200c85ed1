//! Chapter 3: two copies that share a like test the merge rule. Adding totals counts it twice.

use super::endings::{
    AFTER_EXCHANGE, SAFE_TITLE, division_of_labor, final_count, loss, luck, verdict,
};
use super::facts::{Arrival, Facts, Like, S1, S2};
use super::phrases::{
    all_phones, inset, keeps_later, likes_from, marked, named, opening_count, owned, plural, tally,
};
use crate::Merge;
use crate::engine::algorithm::Line;
use crate::engine::feed::VersionOrder;
use crate::engine::slot::{likes, server};
use crate::scene::cue;
use lesson::kit::words::number_in_words;
use lesson::telling::{Question, Telling, ToldPart, intern_all, intern_label};
use sim::SortedSet;

/// The id of the further run.
pub(super) const SAFE_MERGE: &str = "safe-merge";
/// Maximum number of likes that fit into the inset that announces them.
const SETUP_LIKES_MAX: usize = 4;

pub(super) fn limit(facts: &Facts, story: &mut Telling) -> Option<()> {
    setup(facts, story);
    facts.run.settings.is_enabled(Line::KeepLarger).then_some(())?;
    let accepted = i128::from(facts.run.end.world.history().likes());
    if facts.arrivals.iter().any(|copy| copy.merged.count > accepted) {
        story.offer(SAFE_MERGE);
    }
    let first = facts.likes.first().filter(|like| like.server == S1)?;
    let mut ready = first.event;
    if let Some(told) = first_copy(facts) {
        shared_like(facts, story, first, told);
        ready = told.event;
    }
    ready = ready.max(facts.last_like()?.event);
    further_likes(facts, story, first, ready);
    let copy = tested_copy(facts)?;
    let part = tested_merge(facts, story, "counted-twice", copy);
    if facts.exchange(ready).is_some_and(|next| next.event == copy.event) {
        answer(facts, part, copy);
    }
    if copy.merged.count > facts.given() {
        return Some(());
    }
    let end = after_exchange(facts, story, copy)?;
    verdict(facts, story, end, 4);
    Some(())
}

/// Tells the further run, in which the reader can choose any rule.
pub(super) fn safe_merge(facts: &Facts, story: &mut Telling) -> Option<()> {
    let copy = tested_copy(facts)?;
    let count = copy.merged.count;
    let method = match facts.rule() {
        Merge::PerSlotMax => Some("Taking the maximum of each entry"),
        Merge::SetOfUsers => Some("Joining the lists of users"),
        Merge::LastWriterWins | Merge::Add => None,
    };
    let part = if let Some(method) = method.filter(|_| copy.order != VersionOrder::Same) {
        story
            .part(SAFE_MERGE, copy.event, SAFE_TITLE)
            .focus(inset(facts, copy.receiver))
            .cues(&[cue::SAFE_MERGE])
            .say(division_of_labor(facts))
            .say(format!(
                "{method} counts {} like only once. That gives [[{}]] instead of {}.",
                owned(copy.shared()),
                likes(count),
                copy.mine.count + copy.theirs.count,
            ))
    } else {
        tested_merge(facts, story, SAFE_MERGE, copy)
    };
    if count != facts.given() {
        part.say(format!("The count is {count}, but Max of each gives {}.", facts.given()));
    } else if method.is_none() {
        part.say(luck(facts));
    }
    part.detail(
        "Concurrent copies of the same data are also called a conflict. Some data can be merged in \
         any order, even twice, with the same result. Such data is called a CRDT (conflict-free \
         replicated data type). This like count, merged by maximum, is one.",
    );
    Some(())
}

/// Returns the copy that brings the first like to the other server, before any further like.
fn first_copy<'f>(facts: &'f Facts) -> Option<&'f Arrival> {
    let like = facts.likes.first()?;
    let copy = facts.exchange(like.event)?;
    let is_alone = facts.likes.get(1).is_none_or(|next| next.event > copy.event);
    (is_alone && copy.order == VersionOrder::Newer).then_some(copy)
}

/// Returns the copy that brings all likes together. It shares only the first with its receiver.
fn tested_copy<'f>(facts: &'f Facts) -> Option<&'f Arrival> {
    let first = facts.likes.first()?;
    let told = facts.exchange(first.event)?;
    let copy = facts.exchange(facts.likes.last()?.event.max(told.event))?;
    let has_news = copy.merged.known != copy.mine.known || facts.given() == 1;
    let is_complete = copy.merged.known == facts.likers;
    let counts_once = copy.mine.count + copy.theirs.count == facts.given() + 1;
    (has_news && is_complete && counts_once && copy.shared() == first.version.known).then_some(copy)
}

fn setup(facts: &Facts, story: &mut Telling) {
    let rule = facts.rule();
    let title = match rule {
        Merge::PerSlotMax => "The same clocks, another test",
        _ => "The same clocks, another merge",
    };
    let merges = facts.run.settings.is_enabled(Line::KeepLarger);
    let method = match rule {
        _ if !merges => "but a rule is switched off, so one copy replaces the other",
        Merge::PerSlotMax => "and merge two copies by taking the maximum of each entry",
        Merge::SetOfUsers => {
            "but each copy also lists who liked the post, and a merge joins the lists"
        }
        Merge::LastWriterWins => {
            "but this time they merge two copies by keeping the count written last"
        }
        Merge::Add => "but this time they merge two copies by adding their totals",
    };
    let likers = usize::from(facts.run.settings.users) - 1;
    let subject = if likers == 1 { "user is" } else { "users are" };
    let part = story.part("add-totals", 0, title).focus(inset(facts, S1)).say(format!(
        "{} {subject} about to like the post. The servers still compare vector clocks, {method}.",
        opening_count(likers),
    ));
    if merges && rule == Merge::Add && likers <= SETUP_LIKES_MAX {
        part.cues(&[cue::SETUP]);
    }
}

fn shared_like(facts: &Facts, story: &mut Telling, like: &Like, told: &Arrival) {
    let title = if facts.is_pair() {
        "A like that both servers know"
    } else {
        "A like that several servers know"
    };
    let part = story.part("shared-like", told.event, title);
    part.focus(inset(facts, told.receiver)).cues(&[cue::SEEN]).say(format!(
        "[[User {}]] likes the post, and {} tells {}. Both servers have now seen this like, and \
         both {} 1.",
        like.user,
        marked(told.sender),
        marked(told.receiver),
        show_or_count(facts, told.event),
    ));
}

/// Returns the verb for the first two servers' totals. A server that is down shows nothing.
fn show_or_count(facts: &Facts, event: u32) -> &'static str {
    if facts.is_down(S1, event) || facts.is_down(S2, event) { "count" } else { "show" }
}

fn further_likes(facts: &Facts, story: &mut Telling, first: &Like, event: u32) {
    let later = facts.likes_by(event).get(1..).unwrap_or_default();
    let part = story.part("two-more", event, "No further likes").focus(inset(facts, S1));
    let Some(last) = later.last() else {
        part.cues(&[cue::SEEN]).say(
            "With Users set to 2, no other user is left to like the post. [[Server 1]] is due to \
             send its copy again anyway.",
        );
        return;
    };
    part.title =
        intern_label(format!("{} more like{}", opening_count(later.len()), plural(later.len())));
    let users: Vec<&str> = later.iter().map(|like| like.user).collect();
    part.say(match &users[..] {
        [user] => format!(
            "With Users set to 3, only [[User {user}]] adds a like, on {}.",
            marked(last.server),
        ),
        [one, two] => {
            format!("[[User {one}]] and [[User {two}]] like the post on different servers.")
        }
        _ => format!("{} like the post on two servers.", named(&users)),
    });
    if facts.rule() == Merge::LastWriterWins && later.len() > 1 {
        part.say(format!("{} writes last.", marked(last.server)));
    }
    let [one, two] = [S1, S2].map(|id| facts.version(id, event).count);
    let verb = show_or_count(facts, event);
    part.say(if one == two && facts.is_pair() {
        format!("Each server now {verb}s {}.", likes(one))
    } else {
        format!("Server 1 now {verb}s {}, and Server 2 {verb}s {two}.", likes(one))
    });
    let unheard = first.version.known.without(facts.version(S2, event).known);
    if !unheard.is_empty() {
        part.say(format!("Server 2 still lacks the earlier like from [[User {}]].", first.user));
        return;
    }
    part.say(format!("In all, {} people have liked the post.", number_in_words(later.len() + 1)));
}

fn tested_merge<'t>(
    facts: &Facts,
    story: &'t mut Telling,
    id: &'static str,
    copy: &Arrival,
) -> &'t mut ToldPart {
    let receiver = marked(copy.receiver);
    let shared = likes_from(copy.shared());
    let total = likes(copy.merged.count);
    let part = story.part(id, copy.event, "The copy arrives again");
    part.focus(inset(facts, copy.receiver));
    if copy.order == VersionOrder::Same {
        return part.say(format!(
            "Both clocks are {}, so {receiver} skips the merge. It still counts {shared} once.",
            copy.mine.vector(),
        ));
    }
    let counts_once = |rule: &str| {
        format!(
            "Both copies include {shared}, but the merge rule {rule} counts it once. {receiver} \
             shows [[{total}]]."
        )
    };
    let (title, effect) = match facts.rule() {
        Merge::PerSlotMax => ("The maximum of each entry", counts_once("Max of each")),
        Merge::SetOfUsers => ("The lists are joined", counts_once("Set of users")),
        Merge::LastWriterWins if copy.dropped().is_empty() => (
            "The later write wins",
            format!(
                "With Merge set to Last write wins, {receiver} takes its count of {}, which \
                 includes every like.",
                copy.merged.count,
            ),
        ),
        Merge::LastWriterWins => ("The later write wins", keeps_later(copy)),
        Merge::Add => (
            "The totals are added",
            format!("But both totals include {shared}, so adding them [[counts it twice]]."),
        ),
    };
    let finding = match copy.order {
        VersionOrder::Concurrent => "[[concurrent]]",
        _ => "that the received copy is [[newer]]",
    };
    part.title = title;
    part.say(format!("The clocks correctly say {finding}.")).say(effect)
}

/// Lets `part` answer what the receiver of `copy` will show.
fn answer(facts: &Facts, part: &mut ToldPart, copy: &Arrival) {
    let Arrival { mine, theirs, merged, .. } = copy;
    let count = merged.count;
    let (action, reason) = match facts.rule() {
        _ if copy.order == VersionOrder::Same => {
            ("again", "A server merges a copy only if its clock shows something new.".to_string())
        }
        Merge::PerSlotMax => (
            "and takes each maximum",
            format!(
                "The maximum of {} and {} is {}, and its entries add up to {count}.",
                theirs.vector(),
                mine.vector(),
                merged.vector(),
            ),
        ),
        Merge::SetOfUsers => (
            "and joins the lists",
            format!(
                "{} name is on both lists, but the joined list has each name once.",
                owned(copy.shared()),
            ),
        ),
        Merge::LastWriterWins => (
            "and keeps the later count",
            format!(
                "The count written last is {count}. It is kept as it is, whatever the other count \
                 included."
            ),
        ),
        Merge::Add => (
            "and adds the totals",
            format!(
                "{} + {} = {count}. A total does not say which likes it contains, so the shared \
                 like is counted again.",
                theirs.count, mine.count,
            ),
        ),
    };
    let option = |shown: i128| {
        if shown == mine.count { format!("Still {}", likes(shown)) } else { likes(shown) }
    };
    let counts: SortedSet<i128> =
        [facts.given(), mine.count + theirs.count, count].into_iter().collect();
    let changed = counts.iter().copied().filter(|shown| *shown != mine.count);
    let text = format!(
        "{} receives the copy from {} {action}. What will it show?",
        server(copy.receiver),
        server(copy.sender),
    );
    let options = intern_all(changed.chain([mine.count]).map(option));
    part.answer_question(Question { text: intern_label(text), options }, &option(count), reason);
}

/// Tells how the merged copy spreads, and returns the event at which every server has it.
fn after_exchange(facts: &Facts, story: &mut Telling, copy: &Arrival) -> Option<u32> {
    if !copy.dropped().is_empty() {
        let back = facts.reply(copy).filter(|back| back.merged.known == facts.likers)?;
        let part = story.part("catch-up", back.event, AFTER_EXCHANGE);
        part.focus(inset(facts, back.receiver)).say(loss(facts, back));
        let end = facts.all_heard(back.event)?;
        final_count(facts, story, end, &tally(facts, end));
        return Some(end);
    }
    let end = facts.all_heard(copy.event)?;
    if copy.order == VersionOrder::Concurrent {
        story
            .part("catch-up", end, AFTER_EXCHANGE)
            .focus(all_phones(facts))
            .say(format!("{} passes the merged copy on.", marked(copy.receiver)))
            .say(tally(facts, end));
    }
    Some(end)
}
