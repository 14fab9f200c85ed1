//! The ways between a story and free play. Acting on a story branches off into a live run that has
//! the story's settings and past, but none of its later commands and faults. Each side remembers
//! where the learner left the other.

use super::free_play::time_text;
use crate::reducer::on_demand;
use crate::{ActingView, SPEEDS, Session};
use lesson::link::Link;
use lesson::link::intervention::split_time;
use lesson::live::{self, ActionStyle, FeedItem, LIVE_MODE_PARAM, Outcome};
use lesson::run::trace::InterventionSource;
use sim::time::Time;
use what_if::parse_timed_skip;

/// A branch plays so slowly that its whole story would take this long on the screen, in ms.
const STORY_MS: u64 = 12_000;
/// The speed, in percent, for a story that is too quick even at the lowest of `SPEEDS`.
pub const CRAWL_SPEED_PERCENT: u16 = 10;

const GREETING: &str = "Free play took over from the story.";
const GREETING_DETAIL: &str = "The story’s later requests and faults do not happen here.";

impl<'s> ActingView<'s> {
    /// Returns this run without its last action, if that action branched off from `story`.
    pub(crate) fn before_branch_from(self, story: &Session) -> Option<Link> {
        let stem = (self.live().is_some() && story.live().is_none() && story.acting().can_branch())
            .then(|| (on_demand::later().live_until_now)(story))?;
        let mut link = self.link().clone();
        link.interventions.pop()?;
        link.same_run(&stem).then_some(stem)
    }

    /// Whether acting on the scene leads to free play. Otherwise it changes this run.
    pub fn can_branch(self) -> bool {
        self.follows_story() && !self.embedded() && !self.trace().is_imported()
    }

    /// Returns the live link whose run equals this one up to `event`, and has no commands or faults
    /// after it.
    pub fn live_link_until(self, event: u32) -> Link {
        let now = self.trace().record(event).time;
        let mut link =
            Link { cursor_event: Some(time_text(now)), ..Link::of(&self.link().pattern) };
        link.params.clone_from(&self.link().params);
        let mut is_script_used = false;
        for planned in &self.trace().interventions {
            // A command that waits at a paused node has been given, though its event comes later.
            let is_past = planned.event.is_some_and(|at| at <= event)
                || planned.time.is_some_and(|time| time < now) && !planned.skipped;
            match planned.source {
                InterventionSource::Script(line) if is_past => {
                    is_script_used = true;
                    let is_own =
                        |skip: &&String| parse_timed_skip(skip).is_some_and(|it| it.0 == line);
                    link.skipped_lines
                        .extend(self.link().skipped_lines.iter().filter(is_own).cloned());
                }
                InterventionSource::Script(line) => link.skipped_lines.push(line.to_string()),
                _ if !is_past => {}
                InterventionSource::Given(index) => {
                    link.interventions.push(self.link().given_interventions[index as usize].clone())
                }
                InterventionSource::Link(index) => {
                    link.interventions.push(self.link().interventions[index as usize].clone())
                }
            }
        }
        if !is_script_used {
            link.skipped_lines = vec!["all".to_string()];
        }
        link.with_param(LIVE_MODE_PARAM.0, Some(LIVE_MODE_PARAM.1))
    }

    /// Returns the link that branches off at the cursor, with `intervention` at `time`.
    pub fn branch_link(self, time: Time, intervention: &str) -> Link {
        let mut link = self.live_link_until(self.cursor());
        link.interventions.push(format!("{}.{intervention}", time.exact()));
        link
    }

    /// Returns the link at which the learner left free play, if they have been there.
    pub fn last_free_play_link(self) -> Option<&'s Link> {
        self.left().free_play_link()
    }

    /// Returns the link at which the learner left the story for free play.
    pub(crate) fn left_story(self) -> Link {
        self.left()
            .changed_story_link()
            .map_or_else(|| self.story().story_link(), |link| Link::clone(link))
    }

    /// Returns at most `most` entries of free play's feed, newest first. In a branch, the story is
    /// named as the author of the interventions that came with it.
    pub fn feed(self, most: usize) -> Vec<FeedItem> {
        let Some(run) = self.trace().live() else { return Vec::new() };
        let feed = |most| run.journal.feed_at(self.cursor(), self.intervention_time(), most);
        if self.story().found_verdict().is_some() {
            return self.story().credit_others(feed(most));
        }
        // A link with nothing of a story but its settings may have begun in free play.
        let is_certain = self.has_story_past() || self.left().last_part_link().is_some();
        let Some(inherited) = self.free_play().inherited().filter(|_| is_certain) else {
            return feed(most);
        };
        let mut items = feed(usize::MAX);
        items.retain(|item| item.id > 0);
        let actions = items.iter_mut().rev().filter(|item| item.is_learner_action());
        for item in actions.take(inherited) {
            item.attribute_to("The story");
        }
        let own = items.iter().rposition(FeedItem::is_learner_action);
        if let Some(index) = own {
            let greeting = FeedItem {
                id: 0,
                time: items[index].time,
                style: ActionStyle::Notice,
                title: GREETING.into(),
                lines: vec![Outcome::Sentence(GREETING_DETAIL.into())],
                earlier_repeats: 0,
                learner_action: None,
            };
            items.insert(index + 1, greeting);
        }
        items.truncate(most);
        items
    }

    /// Whether this is a branch in which the story has made a request or a fault.
    pub(crate) fn has_story_past(self) -> bool {
        let plays_script = self.link().skipped_lines.iter().all(|skip| skip != "all");
        self.free_play().inherited().is_some_and(|count| count > 0 || plays_script)
    }

    /// Returns how many of a live link's interventions come from a story, if it is a branch.
    pub(crate) fn count_inherited(self) -> Option<usize> {
        let count = self.count_shared()?;
        let start = self.trace().live()?.setup.opens_at;
        // Before the clock has started, a button can repeat a story's request to the microsecond.
        let is_at_start =
            |intervention: &String| split_time(intervention).is_some_and(|(time, _)| time == start);
        let may_be_own = self.link().interventions[..count].iter().all(is_at_start);
        (!may_be_own || !self.has_setup_of_free_play()).then_some(count)
    }

    /// Returns how many of a live link's interventions are those of a chapter or experiment with
    /// the same settings. Returns `None` if there is no such run, or if nothing has been done.
    pub(crate) fn count_shared(self) -> Option<usize> {
        let Link { pattern, interventions, .. } = self.link();
        self.live().filter(|_| !interventions.is_empty())?;
        let chapters = self.storyboard().into_iter().flat_map(|storyboard| storyboard.chapters);
        let experiments =
            self.declared().experiments.iter().map(|experiment| experiment.opening_link(pattern));
        let prepared = chapters.map(|chapter| chapter.link(pattern)).chain(experiments);
        let shared = |story: Link| {
            interventions
                .iter()
                .take_while(|intervention| story.interventions.contains(intervention))
                .count()
        };
        prepared.filter(|story| has_settings_of(self.link(), story)).map(shared).max()
    }

    /// Whether this run starts as free play opens, with any further settings. A pattern's story
    /// may have the same ones.
    fn has_setup_of_free_play(self) -> bool {
        let Some(run) = self.trace().live() else { return false };
        let opening = live::opening_link(&self.link().pattern, run.setup.opening_query);
        self.link().skipped_lines == opening.skipped_lines
            && opening.params.iter().all(|param| self.link().params.contains(param))
    }

    /// Whether this live run continues `story`, the session before it.
    pub(crate) fn branches_from(self, story: &Session) -> bool {
        let interventions = &self.link().interventions;
        if !story.acting().can_branch()
            || interventions.is_empty()
            || !has_settings_of(self.link(), &story.link)
        {
            return false;
        }
        let is_continued = story.story().has_what_if()
            && interventions
                .iter()
                .all(|intervention| story.link.interventions.contains(intervention));
        is_continued || self.has_story_past() || self.before_branch_from(story).is_some()
    }

    /// Returns the link to this moment, without a selection, whose menu would open again.
    pub(crate) fn moment_link(self) -> Link {
        Link { select: None, with: None, run: None, ..self.link().clone() }
    }

    /// Returns the highest speed, up to the usual one, at which `story` can be followed. Its delays
    /// are often much shorter than those that free play's speed was chosen for.
    pub(crate) fn speed_to_follow(self, story: &Session) -> u16 {
        let Some(live::LiveRun { setup, .. }) = self.trace().live() else {
            return self.transport().speed();
        };
        let length = story.trace.record(story.trace.last()).time;
        let is_slow_enough = |speed: &u16| {
            *speed <= 100
                && setup.span_of_screen_ms(STORY_MS * u64::from(*speed) / 100).0 <= length.0
        };
        SPEEDS.into_iter().rfind(is_slow_enough).unwrap_or(CRAWL_SPEED_PERCENT)
    }
}

/// Whether the live link `link` has exactly the settings of `story`.
fn has_settings_of(link: &Link, story: &Link) -> bool {
    link.params.len() == story.params.len() + 1
        && story.params.iter().all(|param| link.params.contains(param))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;

    #[test]
    fn free_play_with_an_action_is_no_branch() {
        let catalog = catalog();
        for lesson in catalog.iter() {
            let mut link = lesson.free_play();
            let first = Session::open(&catalog, link.clone()).expect("a session");
            link.interventions.push(format!("20s.crash.{}", first.trace.cast[0].code));
            assert!(
                !Session::open(&catalog, link.clone()).unwrap().free_play.is_branch(),
                "{link}"
            );
        }
    }
}
