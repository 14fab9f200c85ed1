//! The first heartbeat of Service 2 on the slow network, and what the monitor makes of it.

use super::{Alarm, Facts, NEVER, S2, gaps_in, is_close};
use crate::engine::gaps::Gaps;
use crate::engine::message::{GapHandling, Level, LinkQuality, Note};
use lesson::run::trace::MessageOutcome;
use sim::Span;

pub(crate) struct Delay<'r> {
    pub(crate) sent: u32,
    pub(crate) arrived: u32,
    /// The gap that this heartbeat ends.
    pub(crate) gap: Span,
    /// The gaps that the monitor knows before it arrives.
    pub(crate) known: Gaps,
    /// The gaps that the monitor knows afterward.
    pub(crate) learned: Gaps,
    /// The silence that causes a failover.
    pub(crate) limit: Span,
    pub(crate) reaction: Reaction<'r>,
    /// Whether the heartbeat is due so close to a threshold that the seed decides.
    pub(crate) is_luck: bool,
}

#[derive(Copy, Clone)]
pub(crate) enum Reaction<'r> {
    Nothing,
    Alert { at: u32, silence: Span },
    Failover(Alarm<'r>),
}

impl<'r> Facts<'r> {
    /// Returns the event at which the connection of Service 2 slows down.
    pub(crate) fn slowdown(&self) -> Option<u32> {
        self.first(0, &|by, note| by == S2 && *note == Note::Link { weather: LinkQuality::Slow })
    }

    /// Returns the event at which Service 2 first sends a heartbeat on the slow network.
    pub(crate) fn slow_heartbeat(&self, slowdown: u32) -> u32 {
        self.sent_heartbeat(S2, slowdown).map_or(NEVER, |it| it.send_event)
    }

    /// Returns `None` unless the slow network alone explains the silence of Service 2.
    pub(crate) fn delay(&self, slowdown: u32) -> Option<Delay<'r>> {
        let settings = self.settings;
        let heartbeat = self.sent_heartbeat(S2, slowdown)?;
        let sent = heartbeat.send_event;
        let MessageOutcome::Arrived(first_copy) = heartbeat.outcome else { return None };
        let (arrived, &Note::Heard { gap, learning, was, .. }) =
            self.next_heartbeat_of(S2, sent)?
        else {
            return None;
        };
        let expected = Span(settings.heartbeat.0 + settings.slow.0);
        let is_explained = arrived <= first_copy
            && settings.slow > self.wobble()
            && is_close(gap, expected, self.wobble())
            && matches!(learning, GapHandling::Learns | GapHandling::Outage)
            && self.trouble(S2, sent, arrived).is_none()
            && self.alarm_about(S2, 0).is_none_or(|alarm| alarm.at > sent)
            && self.fails_over_at_threshold();
        is_explained.then_some(())?;

        let (known, learned) =
            self.run.at(arrived, |shot| gaps_in(shot.before, S2).zip(gaps_in(shot.world, S2)))?;
        let limit = self.limit(&known);
        let alert = settings.alert_threshold().map_or(limit, |phi| settings.crossing(&known, phi));
        let reaction = match was {
            Level::Trusted if gap <= alert => Reaction::Nothing,
            Level::Alerted if gap <= limit => self.alert(sent, alert)?,
            Level::Suspected => {
                Reaction::Failover(self.alarm_about(S2, sent).filter(|it| self.is_punctual(it))?)
            }
            Level::Trusted | Level::Alerted => return None,
        };
        let is_luck = [alert, limit].iter().any(|it| is_close(*it, expected, self.wobble()));
        Some(Delay { sent, arrived, gap, known, learned, limit, reaction, is_luck })
    }

    /// Returns the next alert about Service 2, if it comes after the silence `due`.
    fn alert(&self, from: u32, due: Span) -> Option<Reaction<'r>> {
        let (at, silence) = self.run.find_note_from(from, |note| match note {
            Note::Alerted { service: S2, silence, .. } => Some(*silence),
            _ => None,
        })?;
        is_close(silence, due, Span::ms(5)).then_some(Reaction::Alert { at, silence })
    }
}
