//! Defines `Context`, a node's interface to the simulator. A node uses it to send messages, set
//! timers, force writes to disk (fsync), read its clock and draw random values.

use super::{Effect, Protocol};
use crate::lines::Lines;
use crate::random::Random;
use crate::time::{Clock, LocalTime, NodeId, Span, Time};

/// A node's interface to the simulator.
pub struct Context<'a, P: Protocol> {
    me: NodeId,
    now: LocalTime,
    monotonic_now: LocalTime,
    random: &'a mut Random,
    /// The effects requested so far. Each is paired with this node's id, because
    /// [`Applied`](crate::Applied) stores them that way.
    effects: Vec<(NodeId, Effect<P>)>,
    rolls: Vec<u32>,
    off: Lines,
    lines: Lines,
}

impl<'a, P: Protocol> Context<'a, P> {
    /// Creates a context for testing a single handler at the node `me`. Its wall clock and its
    /// monotonic clock both read `now`.
    pub fn new(me: NodeId, now: LocalTime, random: &'a mut Random) -> Self {
        let (off, lines) = (Lines::NONE, Lines::NONE);
        Context {
            me,
            now,
            monotonic_now: now,
            random,
            effects: Vec::new(),
            rolls: Vec::new(),
            off,
            lines,
        }
    }

    /// Creates the context that the world uses for one step of `me` at true time `now`.
    pub(crate) fn at(
        protocol: &P,
        me: NodeId,
        clock: &Clock,
        now: Time,
        random: &'a mut Random,
    ) -> Self {
        let (monotonic_now, off) = (clock.monotonic(now), protocol.switched_off());
        Context { monotonic_now, off, ..Context::new(me, clock.local(now), random) }
    }

    /// Returns the requested effects in order, and the random values that were drawn.
    pub fn into_effects_and_rolls(self) -> (Vec<Effect<P>>, Vec<u32>) {
        (self.effects.into_iter().map(|(_, effect)| effect).collect(), self.rolls)
    }

    /// Like `into_effects_and_rolls`, but pairs each effect with this node's id.
    pub(crate) fn into_effects(self) -> (Vec<(NodeId, Effect<P>)>, Vec<u32>) {
        (self.effects, self.rolls)
    }

    /// Marks a pseudocode line as reached, which highlights it in the lab. Returns false if the
    /// learner has switched the line off; the caller must then skip the line's action.
    pub fn line(&mut self, line: impl Into<Lines>) -> bool {
        let line = line.into();
        self.lines = self.lines.with(line);
        !self.off.intersects(line)
    }

    /// Returns the lines that this step has reached so far, including those that are switched off.
    pub fn lines(&self) -> Lines {
        self.lines
    }

    /// Returns this node's id.
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// Returns this node's wall-clock time, which may be wrong.
    pub fn now(&self) -> LocalTime {
        self.now
    }

    /// Returns this node's monotonic time. Use it for durations: it does not jump when the clock is
    /// set. It does drift with the clock's rate.
    pub fn monotonic_now(&self) -> LocalTime {
        self.monotonic_now
    }

    /// Returns a random integer from `0` to `sides − 1`. This is the only source of randomness that
    /// a protocol may use.
    pub fn roll(&mut self, sides: u32) -> u32 {
        let value = self.random.roll(sides);
        self.rolls.push(value);
        value
    }

    fn push_effect(&mut self, effect: Effect<P>) {
        self.effects.push((self.me, effect));
    }

    /// Sends `message` to `to`.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.push_effect(Effect::Send { to, message });
    }

    /// Sets `timer` to fire after `wait` on this node's monotonic clock.
    pub fn arm(&mut self, timer: P::Timer, wait: Span) {
        self.arm_between(timer, wait, wait);
    }

    /// Sets `timer` to fire at a random time between `least` and `most` from now.
    pub fn arm_between(&mut self, timer: P::Timer, least: Span, most: Span) {
        self.push_effect(Effect::SetTimer { timer, least, most });
    }

    /// Cancels `timer`.
    pub fn disarm(&mut self, timer: P::Timer) {
        self.push_effect(Effect::CancelTimer(timer));
    }

    /// Requests an fsync, identified by `token`. Tokens must be unique among a node's
    /// pending writes.
    pub fn force(&mut self, token: u64) {
        self.push_effect(Effect::Fsync(token));
    }

    /// Reports something that happened in this step, for the protocol's history and the captions.
    /// Other nodes do not see it.
    pub fn note(&mut self, note: P::Note) {
        self.push_effect(Effect::Note(note));
    }
}
