//! The phrases and the highlights that the chapters share.

use super::chapters::WORDS;
use super::facts::{Arrival, Facts, Users};
use crate::engine::slot::{likes, server};
use lesson::draw::Color;
use lesson::kit::words::{capitalize, english_list, number_in_words};
use lesson::telling::{ToldPart, intern_all};
use sim::{NodeId, SortedSet};

type Focus = &'static [&'static str];

/// Maximum number of servers that leave room for the inset on every screen.
const INSET_SERVERS_MAX: u16 = 4;

/// Returns the name of a server as a marked word.
pub(super) fn marked(id: NodeId) -> String {
    format!("[[{}]]", server(id))
}

/// Returns the ending of a regular noun for this count.
pub(super) fn plural(count: usize) -> &'static str {
    if count == 1 { "" } else { "s" }
}

/// Spells out a count at the start of a sentence.
pub(super) fn opening_count(count: usize) -> String {
    capitalize(&number_in_words(count))
}

/// Formats users as `[[User B]]` or `Users B and D`.
pub(super) fn named(users: &[&str]) -> String {
    match users {
        [user] => format!("[[User {user}]]"),
        _ => format!("Users {}", english_list(users)),
    }
}

/// Formats users as "B’s and D’s".
pub(super) fn owned(users: Users) -> String {
    let owners: Vec<String> = users.names().iter().map(|user| format!("{user}’s")).collect();
    english_list(&owners)
}

pub(super) fn likes_from(users: Users) -> String {
    format!("the like{} from {}", plural(users.len()), named(&users.names()))
}

/// Like [`likes_from`], followed by "is" or "are".
pub(super) fn likes_from_are(users: Users) -> String {
    format!("{} {}", likes_from(users), if users.len() == 1 { "is" } else { "are" })
}

/// Returns the subject and the verb for a count that the phones agree on.
pub(super) fn phones_show(facts: &Facts, event: u32) -> &'static str {
    if facts.run.settings.ids().any(|id| facts.is_down(id, event)) {
        "every connected phone shows"
    } else if facts.is_pair() {
        "both phones show"
    } else {
        "all phones show"
    }
}

/// Returns a sentence that sets the counts on the phones against the likes that users gave.
pub(super) fn tally(facts: &Facts, event: u32) -> String {
    let up = facts.run.settings.ids().filter(|id| !facts.is_down(*id, event));
    let counts: SortedSet<i128> = up.map(|id| facts.version(id, event).count).collect();
    let shown: Vec<String> = counts.iter().map(i128::to_string).collect();
    let (joint, phones) = match shown.len() {
        1 if counts.contains(&facts.given()) => ("and", phones_show(facts, event)),
        1 => ("but", phones_show(facts, event)),
        _ => ("but", "the phones disagree: they show"),
    };
    let people = if facts.given() == 1 { "person" } else { "people" };
    let number = opening_count(facts.likes.len());
    format!("{number} {people} liked the post, {joint} {phones} {}.", english_list(&shown))
}

/// Returns the timestamp that survives the merge of `copy`.
pub(super) fn kept_time(copy: &Arrival) -> String {
    copy.merged.written.map(|time| time.to_string()).unwrap_or_default()
}

/// Returns the sentences about a merge in which the later write displaces likes.
pub(super) fn keeps_later(copy: &Arrival) -> String {
    let is_ignored = copy.merged.counted == copy.mine.counted;
    let fate = if is_ignored { "left out" } else { "[[overwritten]]" };
    format!(
        "But with Merge set to Last write wins, {} keeps only the later count, written at {}. So \
         {} {fate}.",
        marked(copy.receiver),
        kept_time(copy),
        likes_from_are(copy.dropped()),
    )
}

/// Colors the marked users and counts of `part` that [`WORDS`] lacks.
pub(super) fn color_counts_and_users(facts: &Facts, part: &mut ToldPart) {
    for (count, like) in (1..).zip(&facts.likes) {
        let user = (format!("User {}", like.user), Color::Id(like.server.0));
        for (word, color) in [user, (likes(count), Color::Answer)] {
            let has_color = WORDS.iter().any(|listed| listed.text == word)
                || part.word_colors.iter().any(|(own, _)| *own == word);
            if !has_color && part.text_segments().any(|piece| piece == (word.as_str(), true)) {
                part.color_word(word, color);
            }
        }
    }
}

pub(super) fn one_server(id: NodeId) -> Focus {
    intern_all([format!("server-{}", id.0 + 1)])
}

pub(super) fn all_servers(facts: &Facts) -> Focus {
    intern_all(facts.run.settings.ids().map(|id| format!("server-{}", id.0 + 1)))
}

pub(super) fn all_phones(facts: &Facts) -> Focus {
    intern_all(facts.run.settings.ids().map(|id| format!("phone-{}", id.0 + 1)))
}

/// Highlights the inset, or else the server that it is about.
pub(super) fn inset(facts: &Facts, subject: NodeId) -> Focus {
    if facts.run.settings.servers <= INSET_SERVERS_MAX { &["inset"] } else { one_server(subject) }
}
