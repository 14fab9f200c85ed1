//! The time that a suspected SWIM member gets to refute the suspicion before it is declared dead.
//! This suspicion timeout starts at a maximum, and shrinks to a minimum as other members confirm
//! the suspicion. The handlers that start, confirm and time out a suspicion are here too.
//!
//! Below, m is the suspicion multiplier (the `suspicion` setting), n is the group size, and
//! `period` is the protocol period. C is the number of confirmations so far. K is the number of
//! confirmations that reduces the timeout to its minimum.
//!
//! ```text
//! min     = m · max(1, log10 n) · period
//! max     = 6 · min
//! timeout = max − (max − min) · ln(C + 1) / ln(K + 1)
//! ```
//!
//! The timeout is thus `max` with no confirmations, and reaches `min` with K confirmations. The
//! first confirmation shortens the timeout the most.
//!
//! The formula comes from Lifeguard, an extension of SWIM (Dadgar, Phillips and Currey 2017). The
//! constants are those of HashiCorp's memberlist library: the maximum is six times the minimum, and
//! K = m − 2. If the group is too small to provide K confirmations, the timeout starts at the
//! minimum. Rounding also follows memberlist, in two ways. First, log10 n is truncated to three
//! decimal places. Second, a timeout between the minimum and the maximum is truncated to whole
//! milliseconds.

use super::gossip::Update;
use super::member::Suspicion;
use super::member_status::{MemberStatus, State};
use super::message::{Note, Source, Timer};
use super::protocol::Handler;
use crate::engine::algorithm::Line;
use sim::sorted::SortedSet;
use sim::{NodeId, Span};

/// Ratio of the maximum timeout to the minimum timeout.
pub(crate) const MAX_TIMEOUT_MULTIPLIER: u64 = 6;

/// Returns the minimum suspicion timeout: m · max(1, log10 n) periods (memberlist's
/// `suspicionTimeout`).
pub(crate) fn min_timeout(multiplier: u32, members: u32, period: Span) -> Span {
    let scale = libm::log10(f64::from(members.max(1))).max(1.0);
    let thousandths = (scale * 1_000.0) as u64;
    Span(u64::from(multiplier) * thousandths * period.0 / 1_000)
}

/// Returns the maximum suspicion timeout.
pub(crate) fn max_timeout(multiplier: u32, members: u32, period: Span) -> Span {
    match confirmations(multiplier, members) {
        0 => min_timeout(multiplier, members, period),
        _ => min_timeout(multiplier, members, period).times(MAX_TIMEOUT_MULTIPLIER),
    }
}

/// Returns K, the number of independent confirmations that reduce the timeout to its minimum.
pub(crate) fn confirmations(multiplier: u32, members: u32) -> u32 {
    let wanted = multiplier.saturating_sub(2);
    // Neither the suspect nor its first accuser can confirm, which leaves `members` − 2 candidates.
    // If there are fewer candidates than `wanted`, no confirmations are expected.
    if members.saturating_sub(2) < wanted { 0 } else { wanted }
}

/// Returns the timeout, measured from the first suspicion. `confirmed` and `wanted` are C and K in
/// the module's formula. Subtracting the elapsed time gives memberlist's `remainingSuspicionTime`.
pub(crate) fn timeout(confirmed: u32, wanted: u32, min: Span, max: Span) -> Span {
    if confirmed >= wanted {
        return min;
    }
    let share = libm::log(f64::from(confirmed) + 1.0) / libm::log(f64::from(wanted) + 1.0);
    let us = max.0 as f64 - share * max.0.saturating_sub(min.0) as f64;
    Span::ms((us / 1_000.0) as u64).max(min)
}

impl Handler<'_, '_> {
    /// Handles a failed probe of `target`. `generation` is the number of the instance that was
    /// probed.
    pub(super) fn on_probe_failed(&mut self, target: NodeId, generation: u32) {
        let Some(known) = self.member.roster.get(&target).copied() else { return };
        let (incarnation, by) = (known.incarnation, self.io.me());
        if !known.is_living() || incarnation.generation != generation {
            return;
        }
        let has_time = self.detector.is_enabled(Line::TimeToRefute);
        let status = if has_time {
            MemberStatus::suspect(incarnation)
        } else {
            MemberStatus::dead(incarnation)
        };
        let update = Update { about: target, status, by };
        match known.state {
            State::Suspect if has_time => self.confirm_suspicion(update),
            _ => self.accept_update(update, Source::Silence),
        }
    }

    /// Starts the suspicion timeout for `about`, whose first accuser is `by`.
    pub(super) fn start_suspicion(&mut self, about: NodeId, by: NodeId) {
        self.line(Line::TimeToRefute);
        let (multiplier, period) = (self.config().suspicion, self.config().period);
        let group_size = self.member.group_size();
        let suspicion = Suspicion {
            began: self.io.monotonic_now(),
            accusers: SortedSet::from([by]),
            wanted: confirmations(multiplier, group_size),
            least: min_timeout(multiplier, group_size, period),
            most: max_timeout(multiplier, group_size, period),
            forgiven: Span(0),
        };
        self.arm(Timer::Suspicion(about), suspicion.timeout());
        self.member.suspicions.insert(about, suspicion);
    }

    /// Records that another member confirms a suspicion. Shortens the timeout, and gossips the
    /// confirmation.
    pub(super) fn confirm_suspicion(&mut self, update: Update) {
        let Update { about, by, .. } = update;
        let (now, tolerance) = (self.io.monotonic_now(), self.config().pause_tolerance());
        let Some(suspicion) = self.member.suspicions.get_mut(&about) else { return };
        let due = suspicion.timeout().min(now.since(suspicion.began));
        if suspicion.confirmations() >= suspicion.wanted || !suspicion.accusers.insert(by) {
            return;
        }
        // Do not let the confirmation move the deadline far into the past. The timer would seem
        // late, and this member would wrongly conclude that it had been paused. Extend the deadline
        // to the current time, but not beyond the old deadline.
        let timeout = suspicion.timeout();
        if now.since(suspicion.began).0 > timeout.0.saturating_add(tolerance.0) {
            suspicion.forgiven.0 += due.0.saturating_sub(timeout.0);
        }
        let (confirmations, left) = (suspicion.confirmations(), suspicion.left(now));
        self.line(Line::TimeToRefute);
        self.member.gossip.enqueue(update);
        self.arm(Timer::Suspicion(about), left);
        self.note(Note::Confirmed { about, by, confirmations, left });
    }

    /// Declares a suspect dead when its suspicion timeout expires. If this member was paused, it
    /// gives the suspect one more period instead.
    pub(super) fn on_suspicion_timeout(&mut self, about: NodeId) {
        let (now, period) = (self.io.monotonic_now(), self.config().period);
        let Some(suspicion) = self.member.suspicions.get(&about) else { return };
        let after = now.since(suspicion.began);
        let late = Span(after.0.saturating_sub(suspicion.timeout().0));
        if self.was_paused(late) {
            // The refutation may be among the messages that queued up while this member was paused.
            if let Some(suspicion) = self.member.suspicions.get_mut(&about) {
                suspicion.forgiven = Span(suspicion.forgiven.0 + late.0 + period.0);
            }
            self.arm(Timer::Suspicion(about), period);
            return;
        }
        self.line(Line::DeclareDead);
        let incarnation = self.member.roster[&about].incarnation;
        let update = Update { about, status: MemberStatus::dead(incarnation), by: self.io.me() };
        self.accept_update(update, Source::Unrefuted(after));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The cases of memberlist's `TestUtil_SuspicionTimeout`.
    #[test]
    fn the_minimum_timeout_is_logarithmic_in_the_group_size() {
        for (members, ms) in
            [(5, 1_000), (10, 1_000), (50, 1_698), (100, 2_000), (500, 2_698), (1_000, 3_000)]
        {
            assert_eq!(min_timeout(3, members, Span::seconds(1)), Span::ms(ms * 3), "{members}");
        }
        assert_eq!(min_timeout(0, 8, Span::seconds(1)), Span(0));
    }

    /// memberlist's `TestSuspicion_remainingSuspicionTime`. Elapsed and remaining times are in ms.
    #[test]
    fn confirmations_shorten_the_timeout() {
        let (min, max) = (Span::seconds(2), Span::seconds(30));
        for (confirmed, elapsed, left) in [
            (0, 0, 30_000),
            (1, 2_000, 14_000),
            (2, 3_000, 4_810),
            (3, 4_000, -2_000),
            (4, 5_000, -3_000),
            (5, 10_000, -8_000),
        ] {
            let timeout = timeout(confirmed, 3, min, max).0 as i64;
            assert_eq!(timeout - elapsed * 1_000, left * 1_000, "{confirmed}");
        }
        // The cases of memberlist's `TestSuspicion_Timer`, which uses a real clock and therefore a
        // tolerance of 25 ms.
        let (min, max) = (Span::ms(500), Span::seconds(2));
        for (confirmed, ms) in [(0, 2_000), (1, 1_250), (2, 810), (3, 500)] {
            let found = timeout(confirmed, 3, min, max);
            assert!(found.0.abs_diff(ms * 1_000) < 25_000, "{confirmed}: {found}");
        }
        assert_eq!(timeout(0, 0, min, max), min, "nobody can confirm");
    }

    #[test]
    fn small_groups_need_no_confirmations() {
        for (multiplier, members, wanted) in
            [(4, 3, 0), (4, 4, 2), (4, 200, 2), (5, 4, 0), (5, 5, 3), (2, 8, 0), (0, 8, 0)]
        {
            assert_eq!(confirmations(multiplier, members), wanted, "{multiplier} {members}");
        }
        let second = Span::seconds(1);
        assert_eq!(max_timeout(4, 3, second), min_timeout(4, 3, second));
        assert_eq!(max_timeout(4, 8, second), Span::seconds(24));
    }
}
