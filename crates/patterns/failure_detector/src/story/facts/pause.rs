//! The pause of Service 3 in chapter 3 and its further runs.

use super::{Alarm, Facts, NEVER, Outage, S3, Trouble, gaps_in};
use crate::engine::message::{GapHandling, Level, Note};
use sim::Span;

/// The end of the silence that a pause has caused.
#[derive(Copy, Clone)]
pub(crate) enum PauseEnd<'r> {
    DeclaredDead(Alarm<'r>),
    /// A heartbeat arrives at event `at`, after a `gap` that is within the monitor's `limit`.
    Spared {
        at: u32,
        gap: Span,
        limit: Span,
        was: Level,
    },
}

impl PauseEnd<'_> {
    pub(crate) fn at(&self) -> u32 {
        match self {
            PauseEnd::DeclaredDead(alarm) => alarm.at,
            PauseEnd::Spared { at, .. } => *at,
        }
    }

    /// Returns the silence that the monitor allows.
    pub(crate) fn limit(&self) -> Span {
        match self {
            PauseEnd::DeclaredDead(alarm) => alarm.silence,
            PauseEnd::Spared { limit, .. } => *limit,
        }
    }
}

impl<'r> Facts<'r> {
    /// Returns the garbage collection of Service 3, and its planned length.
    pub(crate) fn collection(&self) -> Option<(Outage, Span)> {
        let (from, length) = self.run.notes(0).iter().find_map(|(at, by, note)| match note {
            Note::Collecting { span } if *by == S3 => Some((*at, *span)),
            _ => None,
        })?;
        Some((*self.outages.iter().find(|it| it.from == from)?, length))
    }

    /// Returns `None` unless the pause, which is to last for `length`, explains the silence.
    pub(crate) fn pause_end(&self, pause: &Outage, length: Span) -> Option<PauseEnd<'r>> {
        let heard = self.next_heartbeat_of(S3, pause.to);
        let back = heard.map_or(NEVER, |(at, _)| at);
        let end = match self.alarm_about(S3, 0).filter(|alarm| alarm.at < back) {
            Some(alarm) => PauseEnd::DeclaredDead(self.is_punctual(&alarm).then_some(alarm)?),
            None => {
                let (at, &Note::Heard { gap, learning: GapHandling::Learns, was, .. }) = heard?
                else {
                    return None;
                };
                let limit =
                    self.limit(&self.run.with_world_before(at, |world| gaps_in(world, S3))?);
                (gap <= limit).then_some(PauseEnd::Spared { at, gap, limit, was })?
            }
        };
        let longest = length.0 + self.settings.delay.0 + self.wobble().0;
        let is_explained = self.trouble(S3, pause.from, end.at()) == Some(Trouble::Pause)
            && pause.from < end.at()
            && self.run.time_between(pause.from, end.at()).0 <= longest;
        is_explained.then_some(end)
    }
}
