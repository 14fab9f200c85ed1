//! The last part about an outage: the counts on the phones, and one lesson.

use super::Case;
use crate::Merge;
use crate::engine::slot::{likes, server};
use crate::story::phrases::{all_phones, phones_show, plural};
use lesson::kit::words::{capitalize, english_list};
use lesson::telling::{Telling, ToldPart};
use sim::NodeId;
use sim::SortedSet;

/// The ids of the written parts that tell the final counts.
const WITH_COUNTS: [&str; 4] = ["lost-like", "repeat", "spread", "merge-rule"];

impl Case<'_> {
    pub(super) fn ending(&self, story: &Telling, end: u32) -> Box<ToldPart> {
        let facts = self.facts;
        let mut news = facts.arrivals.iter().filter(|it| it.merged.known != it.mine.known);
        let last_like = facts.likes.last().map_or(0, |like| like.event);
        let event = news.next_back().map_or(0, |copy| copy.event).max(last_like).max(end);
        let mut part = self.outage.ending(event);
        part.focus(all_phones(facts));
        let told = WITH_COUNTS.iter().filter_map(|id| story.event_of(id)).max();
        if told.is_none_or(|at| at < event) {
            part.say(self.counts(event));
        } else if facts.is_exact(event) && self.refusals.is_empty() {
            part.say(format!("The {} has only delayed the count.", self.outage.noun));
        }
        let users: Vec<&str> = self.refusals.iter().map(|it| it.user).collect();
        if !users.is_empty() {
            let verb = if users.len() == 1 { "has" } else { "have" };
            part.say(format!(
                "User{} {} {verb} to tap again.",
                plural(users.len()),
                english_list(&users)
            ));
        }
        part.say(self.lesson(event));
        part
    }

    fn counts(&self, event: u32) -> String {
        let facts = self.facts;
        let counts: SortedSet<i128> =
            facts.run.settings.ids().map(|id| facts.version(id, event).count).collect();
        let shown: Vec<String> = counts.iter().map(i128::to_string).collect();
        let phones = if counts.len() == 1 { phones_show(facts, event) } else { "the phones show" };
        if facts.is_exact(event) {
            return format!("{} {}.", capitalize(phones), likes(facts.given()));
        }
        let knows_all = |id: &NodeId| facts.version(*id, event).known == facts.likers;
        let behind = facts.run.settings.ids().find(|id| !knows_all(id));
        format!(
            "The servers have accepted {}, but {phones} {}.{}",
            likes(facts.given()),
            english_list(&shown),
            behind.map(|id| format!(" {} still lacks a copy.", server(id))).unwrap_or_default()
        )
    }

    fn lesson(&self, event: u32) -> String {
        let (facts, noun) = (self.facts, self.outage.noun);
        let mut copies = facts.run.settings.ids().map(|id| facts.version(id, event));
        let is_distorted = copies.any(|copy| copy.count != copy.known.len() as i128);
        let has_caught_up = facts
            .arrivals
            .iter()
            .any(|it| it.event > self.outage.start && it.merged.known != it.mine.known);
        match facts.rule() {
            Merge::LastWriterWins if is_distorted => {
                format!(
                    "The {noun} itself lost no accepted like. A like is lost whenever only the \
                     later count is kept."
                )
            }
            Merge::Add if is_distorted => {
                format!(
                    "The {noun} itself lost no accepted like. Adding totals counts a like \
                     again."
                )
            }
            Merge::LastWriterWins if facts.given() > 0 => {
                "By luck, no two counts have competed, so none was thrown away.".to_string()
            }
            Merge::Add if facts.given() > 0 => {
                "By luck, no added totals have shared a like, so none counts twice.".to_string()
            }
            _ if has_caught_up && facts.is_exact(event) => {
                "The clocks showed what each server had missed, so every accepted like counts once."
                    .to_string()
            }
            _ => format!(
                "A server saves each like that it accepts, so the {noun} has lost none of those."
            ),
        }
    }
}
