//! The monitor's guard against its own pauses and clock jumps, which would otherwise look as if
//! every service had stopped sending heartbeats. The tolerance for a late timer is in `monitor.rs`.
//!
//! A pause also distorts the gaps. Heartbeats wait in a *backlog* and are read all at once, so the
//! monitor sees one long gap, several gaps of zero, and then a short one. It keeps none of them.
//!
//! The monitor notices a pause by an overdue timer, by the end of its garbage collection, or by
//! reading two heartbeats of one service at once. A shorter pause looks like a network delay.

use super::algorithm::Line;
use super::message::{MONITOR, Note};
use super::monitor::{Monitor, TIMER_TOLERANCE};
use super::watch::{Corrected, Watch};
use crate::FailureDetector;
use lesson::Moment;
use sim::{Context, LocalTime, NodeId, Span};

impl Monitor {
    /// Whether a timer should have fired before `now`.
    fn is_overdue(&self, now: LocalTime) -> bool {
        let mut deadlines = self.watches.values().filter_map(|watch| watch.due);
        deadlines.any(|due| now.since(due) > TIMER_TOLERANCE)
    }

    /// Treats every heartbeat that is read in this instant as one that has waited.
    pub(crate) fn begin_backlog(&mut self, io: &Context<'_, FailureDetector>) {
        for watch in self.watches.values_mut() {
            watch.mended = Corrected::Yes;
        }
        self.read_clocks(io);
    }

    /// Whether a heartbeat that is read now has waited. The backlog is read in no time, and the
    /// first heartbeat after it clears its service's mark.
    pub(crate) fn is_reading_backlog(&self, io: &Context<'_, FailureDetector>) -> bool {
        let is_marked = |watch: &Watch| watch.mended == Corrected::Yes;
        io.monotonic_now() == self.ran
            && !self.watches.is_empty()
            && self.watches.values().all(is_marked)
    }
}

impl FailureDetector {
    /// Detects a clock jump, or a pause of the monitor, which shows as an overdue timer. The time
    /// since the monitor's last step then does not count as silence. Returns whether it made this
    /// correction. It makes none with the `own-pause` rule off.
    ///
    /// After a pause, timers are overdue and messages are waiting. In a real system the timer
    /// thread races with the receiving thread. Here the timers go first, which is the dangerous
    /// order: without this guard, the monitor suspects every service.
    pub(crate) fn correct_for_pause(
        &self,
        monitor: &mut Monitor,
        io: &mut Context<'_, Self>,
    ) -> bool {
        let (now, last_step) = (io.now(), monitor.seen);
        let overdue = monitor.is_overdue(now);
        // A forward jump must be handled at once, or it would later be mistaken for a pause.
        // Deadlines are recorded on the wall clock, but timers run on the monotonic clock. After
        // the jump, a timer that fires on time would therefore seem overdue.
        let elapsed = now.since(last_step);
        let really_elapsed = io.monotonic_now().since(monitor.ran);
        let jump = Span(elapsed.0.saturating_sub(really_elapsed.0));
        if !(overdue || now < last_step || jump > TIMER_TOLERANCE) {
            return false;
        }
        if !io.line(Line::OwnPause) {
            if overdue {
                self.check_thresholds(monitor, io);
            }
            return false;
        }
        io.note(if now < last_step {
            Note::SetBack { span: last_step.since(now) }
        } else if jump > TIMER_TOLERANCE {
            Note::SetForward { span: jump }
        } else {
            Note::Slept { span: elapsed }
        });
        // A clock jump alone makes no heartbeat wait.
        let now_without_jump = LocalTime(last_step.0.saturating_add_unsigned(really_elapsed.0));
        if monitor.is_overdue(now_without_jump) {
            monitor.begin_backlog(io);
        }
        let shift = now.0.saturating_sub(last_step.0);
        for (service, watch) in monitor.watches.iter_mut() {
            let Some(last) = &mut watch.last else { continue };
            last.0 = last.0.saturating_add(shift);
            watch.mended = Corrected::Yes;
            self.set_timers(watch, *service, io);
        }
        true
    }

    /// Detects a pause in which no timer became due, when the heartbeat `newest` of `service` is
    /// read together with the previous one. The gaps that ended in this instant have been recorded
    /// by then, so they are taken back.
    pub(crate) fn correct_for_backlog(
        &self,
        monitor: &mut Monitor,
        service: NodeId,
        newest: (u32, u32),
        io: &mut Context<'_, Self>,
    ) {
        let now = io.now();
        let Some(watch) = monitor.watches.get(&service) else { return };
        let is_bunched = watch.is_heard() && watch.last == Some(now) && newest > watch.newest;
        // The model checker's clock stands still, so all of its heartbeats arrive in one instant.
        let has_time_passed = io.monotonic_now() > LocalTime(0);
        if !is_bunched || !has_time_passed || watch.mended == Corrected::Yes {
            return;
        }
        if !self.fits_pause(monitor, watch, now) || !io.line(Line::OwnPause) {
            return;
        }
        for watch in monitor.watches.values_mut().filter(|watch| watch.last == Some(now)) {
            watch.gaps.forget_newest();
        }
        monitor.begin_backlog(io);
        for (service, watch) in monitor.watches.iter_mut() {
            self.set_timers(watch, *service, io);
        }
    }

    /// Whether a pause explains two simultaneous heartbeats at `watch`. A connection that speeds up
    /// can deliver two at once, too, but after a normal gap and while other services are heard.
    fn fits_pause(&self, monitor: &Monitor, watch: &Watch, now: LocalTime) -> bool {
        let half_interval = self.heartbeat.0 / 2;
        let is_normal = |gap: Span| gap.0.abs_diff(self.heartbeat.0) <= half_interval;
        let was_first = watch.newest.1 == 1;
        let follows_normal_gap = !was_first && watch.gaps.iter().last().is_some_and(is_normal);
        let mut silences = monitor.watches.values().filter_map(|other| other.silence(now));
        // A pause that holds up two heartbeats lasts about one interval or more.
        let during_pause = 1..self.heartbeat.0 * 3 / 4;
        let was_listening = silences.any(|silence| during_pause.contains(&silence.0));
        !follows_normal_gap && !was_listening
    }
}

/// Whether this step reads a backlog. Earlier releases recorded the gaps of its heartbeats.
pub(crate) fn reads_backlog(now: &Moment<'_, FailureDetector>) -> bool {
    let Some(monitor) = now.world.node(MONITOR).monitor() else { return false };
    let is_marked = |watch: &Watch| watch.mended == Corrected::Yes;
    now.notes().any(|(node, note)| match note {
        Note::Heard { service, .. } => monitor.watches.get(service).is_some_and(is_marked),
        Note::Awake => node == MONITOR && monitor.watches.values().any(is_marked),
        _ => false,
    })
}
