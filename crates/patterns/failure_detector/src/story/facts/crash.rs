//! The crash of Service 3 in chapter 2, and the failover that follows a crash.

use super::{Alarm, Facts, NEVER, S3};
use crate::engine::message::{Note, STANDBY, Site};
use sim::Span;

/// The standby has taken over the clients of a crashed service.
pub(crate) struct Takeover {
    pub(crate) at: u32,
    /// The time for which the clients had no answers.
    pub(crate) wait: Span,
}

impl Facts<'_> {
    /// Returns the event at which the process of Service 3 crashes.
    pub(crate) fn process_crash(&self) -> Option<u32> {
        self.first(0, &|by, note| by == S3 && *note == Note::Stopped)
    }

    /// Returns the takeover that `alarm` causes, unless the service is back before it.
    pub(crate) fn takeover(&self, crash: u32, alarm: &Alarm) -> Option<Takeover> {
        let service = alarm.service;
        let at = self.moved(service, Site::Standby, alarm.at)?;
        let back =
            self.first(crash, &|by, note| by == service && matches!(note, Note::Started { .. }));
        let is_needed = at < back.unwrap_or(NEVER) && !self.is_on_standby(service, crash);
        let takeover = Takeover { at, wait: self.run.time_between(crash, at) };
        (is_needed && self.can_answer(STANDBY, at)).then_some(takeover)
    }
}
