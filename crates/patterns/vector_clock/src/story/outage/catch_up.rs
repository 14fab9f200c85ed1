//! Tells a restarted server's durable state, and the copies with which the servers catch up.
//! Without retries, the reader is offered the copy that is still missing.

use super::Case;
use crate::Merge;
use crate::engine::feed::VersionOrder;
use crate::engine::slot::{code, likes, server};
use crate::story::facts::{Arrival, Facts, Run};
use crate::story::phrases::{inset, likes_from, likes_from_are, marked, one_server};
use lesson::run::trace::FaultIntervalKind;
use lesson::telling::{Offer, Question, Telling, ToldPart, intern_all, intern_label};
use sim::{NodeId, SortedSet};

impl Case<'_> {
    /// Returns each restart and each repair of the network during the outage.
    fn returns(&self) -> Vec<(u32, Option<NodeId>)> {
        let intervals = self.facts.run.trace.fault_intervals.iter();
        let ended = intervals.filter(|it| it.start_event >= self.outage.start).filter_map(|it| {
            let node = if let FaultIntervalKind::Down(id) = it.kind { Some(id) } else { None };
            Some((it.end_event?, node))
        });
        ended.collect()
    }

    pub(super) fn tell_disks(&self, story: &mut Telling) {
        for (event, id) in self.returns() {
            let Some((id, part)) = id.zip(story.fault_part(event)) else { continue };
            let own = self.facts.version(id, event);
            let clock = if self.shows_clocks {
                format!(" with the clock {}", own.vector())
            } else {
                String::new()
            };
            part.focus(one_server(id)).text = format!(
                "Its disk holds {}{clock}. It does not know what any other server has counted \
                 meanwhile.",
                likes(own.count)
            )
            .into();
        }
    }

    /// Tells the first news for the absent servers after a return, and the first from them.
    pub(super) fn tell_catch_up(&self, story: &mut Telling) {
        let Some(back) = self.returns().iter().map(|(event, _)| *event).min() else { return };
        let is_absent = |id| self.outage.nodes.is_empty() || self.outage.nodes.contains(&id);
        let news = self
            .facts
            .arrivals
            .iter()
            .filter(|it| it.event > back && it.merged.known != it.mine.known);
        let first_in = news.clone().find(|it| is_absent(it.receiver));
        let first_out = news
            .clone()
            .find(|it| is_absent(it.sender) && Some(it.event) != first_in.map(|it| it.event));
        let is_first = |copy: &Arrival| {
            [first_in, first_out].iter().flatten().any(|it| it.event == copy.event)
        };
        let is_offered = |copy: &Arrival| {
            let first = news.clone().find(|it| it.sent == copy.sent);
            self.outage.requests.contains(&copy.sent)
                && first.is_some_and(|it| it.event == copy.event)
        };
        let written = story.written_events();
        for copy in news.clone().filter(|it| is_first(it) || is_offered(it)) {
            if !written.contains(&copy.event) {
                let title =
                    if self.shows_clocks { "The clocks are compared" } else { "A count arrives" };
                let part = story.outage_part("catches-up", copy.event, title);
                part.focus(inset(self.facts, copy.receiver)).say(self.comparison(copy));
                self.answer(part, copy);
            }
        }
    }

    fn comparison(&self, copy: &Arrival) -> String {
        let Arrival { mine, theirs, merged, .. } = copy;
        let receiver = marked(copy.receiver);
        let arrival = if self.shows_clocks {
            let order = match copy.order {
                VersionOrder::Concurrent => "The copies are [[concurrent]]",
                _ => "That copy is [[newer]]",
            };
            format!("{receiver} has {} and receives {}. {order}", mine.vector(), theirs.vector())
        } else {
            format!(
                "{receiver} receives the count from {}. The later write wins",
                marked(copy.sender)
            )
        };
        let (name, total) = (server(copy.receiver), likes(merged.count));
        let dropped = copy.dropped();
        let joint = if self.shows_clocks { "but only the later count is kept. So" } else { "so" };
        if !dropped.is_empty() {
            let fate = if merged.counted == mine.counted { "left out" } else { "[[overwritten]]" };
            format!("{arrival}, {joint} {} {fate}.", likes_from_are(dropped))
        } else if self.facts.rule() == Merge::LastWriterWins && merged.counted == mine.counted {
            format!("{arrival}. This count brings no new like, so {name} still shows {total}.")
        } else if self.facts.rule() == Merge::Add && !copy.shared().is_empty() {
            format!(
                "{arrival}, so {name} adds the totals and shows {total}. That counts {} again.",
                likes_from(copy.shared())
            )
        } else if copy.order == VersionOrder::Concurrent {
            format!("{arrival}, so {name} merges them and shows {total}.")
        } else {
            format!("{arrival}, so {name} takes it and shows {total}.")
        }
    }

    /// Lets `part` answer whether a refused like shows up, if `copy` brings every accepted one.
    fn answer(&self, part: &mut ToldPart, copy: &Arrival) {
        let mut refused = self.refusals.iter().filter(|it| it.server == copy.receiver);
        let given = self.facts.given();
        let is_safe = matches!(self.facts.rule(), Merge::PerSlotMax | Merge::SetOfUsers);
        let (Some(like), true) = (refused.next(), is_safe && copy.merged.count == given) else {
            return;
        };
        let all_taps = given + self.refusals.len() as i128;
        let counts: SortedSet<i128> = [copy.mine.count, given, all_taps].into_iter().collect();
        let text = format!(
            "User {} tapped while {} was down. How many likes will that server show next?",
            like.user,
            server(copy.receiver)
        );
        let options = intern_all(counts.iter().map(|count| likes(*count)));
        part.answer_question(
            Question { text: intern_label(text), options },
            &likes(given),
            "A copy brings every like that a server has accepted. No server has accepted that tap, \
             so no clock counts it.",
        );
    }

    /// Offers a copy if a server ends without likes that it has in the baseline.
    pub(super) fn missing_copy(&self) -> Option<Offer> {
        let (facts, settings) = (self.facts, self.facts.run.settings);
        let known = |id| facts.version(id, u32::MAX).known;
        let lacks_usual_likes = |usual: &Run| {
            let usual = Facts::find(usual);
            settings.ids().any(|id| {
                let missing = usual.version(id, u32::MAX).known.without(known(id));
                missing != missing.without(facts.likers)
            })
        };
        Run::read(self.outage.baseline, lacks_usual_likes)?.then_some(())?;
        let has_news = |id: &NodeId| {
            settings.neighbours(*id).into_iter().any(|it| !known(*id).without(known(it)).is_empty())
        };
        let sender = settings.ids().find(has_news)?;
        let label = format!("Send {}’s copy", server(sender));
        Some(Offer::request(label, "Skip the copy", format!("sync.{}", code(sender))))
    }
}
