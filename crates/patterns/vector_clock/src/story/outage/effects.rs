//! The effects of an outage: a like that is not accepted, one that is, and a copy that is lost or
//! never sent.

use super::Case;
use crate::Merge;
use crate::engine::message::{Body, Command};
use crate::engine::slot::server;
use crate::story::facts::Users;
use crate::story::phrases::{likes_from, marked, named, one_server};
use lesson::live::duration;
use lesson::telling::Telling;
use sim::NodeId;

/// The ids of the parts at which a story may stop, because only a repair can help.
pub(super) const IDS: &[&str] = &["refused", "lost-copy", "unsent-copy"];

impl Case<'_> {
    pub(super) fn tell_effects(&self, story: &mut Telling) {
        self.refused(story);
        self.accepted(story);
        if !self.lost_copy(story) {
            self.unsent_copy(story);
        }
    }

    fn refused(&self, story: &mut Telling) {
        let own = self.refusals.iter().filter(|it| self.outage.missed_commands.contains(&it.event));
        let Some(first) = own.clone().next() else { return };
        let part = story.outage_part("refused", first.event, "A like at a crashed server");
        part.focus(one_server(first.server)).say(format!(
            "User {} taps the heart, but {} is down. So that like is not accepted, and no server \
             knows of it.",
            first.user,
            marked(first.server)
        ));
    }

    /// Tells the likes after the fault that no written part tells.
    fn accepted(&self, story: &mut Telling) {
        let told = story.last_written_event();
        let mut likes = self.facts.likes.iter().filter(|it| it.event > told.max(self.outage.start));
        let users: Vec<&str> = likes.clone().map(|like| like.user).collect();
        let Some(last) = likes.next_back() else { return };
        let part = story.outage_part("accepted", last.event, "A like at a running server");
        part.focus(one_server(last.server)).say(match users[..] {
            [user] => format!("User {user} likes the post on {}.", marked(last.server)),
            _ => format!("{} like the post.", named(&users)),
        });
        part.say("A running server accepts a like at once, because it waits for no other server.");
    }

    /// Returns the likes that `sender` has after `event`, and `receiver` lacks.
    fn news(&self, sender: NodeId, receiver: NodeId, event: u32) -> Users {
        self.facts.version(sender, event).known.without(self.facts.version(receiver, event).known)
    }

    /// Tells the first lost copy with news for its receiver, and returns whether there is one.
    fn lost_copy(&self, story: &mut Telling) -> bool {
        let run = self.facts.run;
        let lost = self.outage.losses.iter().find_map(|event| {
            let index = run.trace.record(*event).message? as usize;
            let copy = &run.trace.messages[index];
            let carried = self.facts.version(copy.name.from, copy.send_event).known;
            let news = carried.without(self.facts.version(copy.name.to, *event).known);
            let is_copy = matches!(run.end.payloads[index].body, Body::State { .. });
            (is_copy && !news.is_empty()).then_some((*event, copy.name, news))
        });
        let Some((event, name, news)) = lost else { return false };
        let part = story.outage_part("lost-copy", event, "A copy is sent");
        // A server that keeps only the later count might have ignored this one.
        let effect = match self.facts.rule() {
            Merge::LastWriterWins => "does not get that count".to_string(),
            _ => format!("lacks {}", likes_from(news)),
        };
        let (sender, receiver) = (marked(name.from), marked(name.to));
        part.focus(one_server(name.to));
        part.say(format!("The copy from {sender} is lost, so {receiver} {effect}."));
        part.say(match run.settings.gossip_period() {
            _ if self.facts.is_down(name.from, event) => String::new(),
            Some(period) => format!(
                "{} gets no acknowledgment (ACK), so it tries again about every {}.",
                server(name.from),
                duration(period).replace(".00", "")
            ),
            None => "In this run, no server resends a lost copy by itself.".to_string(),
        });
        true
    }

    /// Tells the first copy with news that a crashed server was due to send.
    fn unsent_copy(&self, story: &mut Telling) {
        let run = self.facts.run;
        let unsent = run.orders().into_iter().find_map(|order| {
            let event = order.event.filter(|it| self.outage.missed_commands.contains(it))?;
            let lacking = run.settings.neighbours(order.node).into_iter();
            let mut lacking = lacking.map(|id| (id, self.news(order.node, id, event)));
            let (receiver, news) = lacking.find(|(_, news)| !news.is_empty())?;
            (*order.command == Command::Sync).then_some((event, order.node, receiver, news))
        });
        let Some((event, sender, receiver, news)) = unsent else { return };
        story.outage_part("unsent-copy", event, "A copy is due").focus(one_server(sender)).say(
            format!(
                "{} is down, so it cannot send its copy. {} still lacks {}.",
                marked(sender),
                marked(receiver),
                likes_from(news)
            ),
        );
    }
}
