//! Plans one run, or two side by side, as a row of turns. While two runs do the same, they move
//! together. Playback rests where they first differ, and then each run goes its own way, one after
//! the other, so that the eye never has to follow two things.
//!
//! `fork.rs` finds where the runs differ, `key_events.rs` the events that tell why, and `twin.rs`
//! lets the second run move along with the first.

mod fork;
mod key_events;
mod twin;

use super::clip::{Clip, Kind};
use super::plan::{Goal, Way};
use super::sentences::reading_ms;
use super::viewed::Viewed;
use crate::draw::Scene;
use fork::Shared;
use std::rc::Rc;

/// The limits for a way. The time by which a key event's subtitle outlasts a usual move is added.
const BRIEF_WAY_MAX_MS: f64 = 10_000.0;
const FULL_WAY_MAX_MS: f64 = 18_000.0;
const USUAL_MOVE_MS: f64 = 2_000.0;

const FORK: &str = "Here the two runs begin to differ.";
const NO_FORK: &str = "The two runs play one after the other.";
const SECOND_RUN: &str = "The other run starts from the same moment.";

/// The events of one run that are played.
pub(crate) struct Stretch<'r> {
    pub run: Viewed<'r>,
    /// The event after which it begins.
    pub start: u32,
    /// The event at which playback first stops.
    pub stop: u32,
    /// The event of its outcome, which is not before `stop`.
    pub end: u32,
    pub detail: Detail,
    /// Whether its picture shows what the nodes report.
    pub shows_reports: bool,
}

/// A time in which one run moves, or all of them, or none.
pub(crate) struct Turn {
    pub ms: f64,
    /// The index of the run that has the reader's attention, unless all have it.
    pub actor: Option<usize>,
    pub subtitle: Option<Rc<str>>,
    /// The full description of its move, for a reader who steps.
    pub sentence: Option<String>,
    /// The part of each run in it.
    pub roles: Vec<Role>,
}

/// The part of one run in a turn.
#[derive(Clone)]
pub(crate) struct Role {
    /// The event at the end of the turn.
    pub event: u32,
    /// The picture at the end of the turn.
    pub picture: Option<Rc<Scene>>,
    /// The clip that it plays, unless it rests.
    pub clip: Option<Clip>,
}

/// The detail in which a run is told.
#[derive(Copy, Clone, PartialEq, Eq)]
pub(crate) enum Detail {
    /// With each request and its outcome.
    Full,
    /// With little more than what tells it from the other run.
    Brief,
}

/// The turns of some runs so far.
pub(crate) struct Script<'s> {
    stretches: &'s [Stretch<'s>],
    /// The last shared event of each of two runs.
    forks: [u32; 2],
    /// Each run at rest after the latest turn.
    resting: Vec<Role>,
    pub turns: Vec<Turn>,
}

impl Turn {
    /// Returns the clip that sets its pace.
    pub fn clip(&self) -> Option<&Clip> {
        self.roles.iter().find_map(|role| role.clip.as_ref())
    }

    /// Whether **Step** stops between this turn and the `next`. It plays a wait together with its
    /// move, and a fast-forward as a whole.
    pub fn ends_step(&self, next: &Turn) -> bool {
        let kinds = [self, next].map(|turn| turn.clip().map(|clip| &clip.kind));
        !matches!(kinds, [Some(Kind::Wait), _] | [Some(Kind::FastForward), Some(Kind::FastForward)])
    }
}

impl<'s> Script<'s> {
    /// Plans all runs up to their stops. They first rest for `lead_ms`.
    pub fn until_stop(stretches: &'s [Stretch<'s>], lead_ms: f64) -> Script<'s> {
        let at_start =
            |it: &Stretch| Role { event: it.start, picture: it.run.placed(it.start), clip: None };
        let resting: Vec<Role> = stretches.iter().map(at_start).collect();
        let roles = resting.clone();
        let lead = Turn { ms: lead_ms, actor: None, subtitle: None, sentence: None, roles };
        let mut script = Script { stretches, forks: [0, 0], resting, turns: vec![lead] };
        match stretches {
            [first, second] => script.add_pair([first, second]),
            _ => script.add_own_way(0, stretches[0].stop),
        }
        script
    }

    /// Lets each run go on from its stop to its outcome.
    pub fn add_tails(&mut self) {
        for (index, stretch) in self.stretches.iter().enumerate() {
            self.add_own_way(index, stretch.end);
        }
    }

    fn add_pair(&mut self, pair: [&Stretch; 2]) {
        let shared = Shared::of(pair);
        let has_shared_way = shared.has_step(&pair[0].run);
        if has_shared_way {
            self.add_shared_way(pair, &shared);
        }
        self.forks = [0, 1].map(|index| self.resting[index].event);
        let goes_on = [0, 1].map(|index| self.forks[index] < pair[index].stop);
        if goes_on == [true, true] {
            self.add_statement(None, if has_shared_way { FORK } else { NO_FORK });
            self.add_own_way(0, pair[0].stop);
            self.add_statement(Some(1), SECOND_RUN);
        } else {
            self.add_own_way(0, pair[0].stop);
        }
        self.add_own_way(1, pair[1].stop);
    }

    /// Plays the first run by its plan, while the second moves along.
    fn add_shared_way(&mut self, [first, second]: [&Stretch; 2], shared: &Shared) {
        let end = shared.end();
        let key_events = key_events::of_shared_way(first, end);
        for clip in self.plan(0, end, key_events) {
            let events = (shared.counterpart(clip.from), shared.counterpart(clip.to));
            let twin = second.run.twin(&clip, events, self.resting[1].picture.as_ref());
            let sentence = key_events::shared_sentence([(first, clip.to), (second, events.1)]);
            let mut clips = vec![(0, clip)];
            clips.extend(twin.map(|twin| (1, twin)));
            self.add_move(None, sentence, clips);
        }
    }

    /// Plays the run with this index up to the event `end`, while any other rests.
    fn add_own_way(&mut self, index: usize, end: u32) {
        let (stretch, start) = (&self.stretches[index], self.resting[index].event);
        let is_pair = self.stretches.len() == 2;
        let other = is_pair.then(|| (&self.stretches[1 - index], self.forks[1 - index]));
        let key_events = key_events::of_own_way(stretch, (start, end), other);
        for clip in self.plan(index, end, key_events) {
            let sentence = key_events::full_sentence(stretch, clip.to);
            self.add_move(is_pair.then_some(index), sentence, vec![(index, clip)]);
        }
    }

    fn plan(&self, index: usize, end: u32, key_events: Vec<(u32, String)>) -> Vec<Clip> {
        let Role { event, picture, .. } = &self.resting[index];
        let stretch = &self.stretches[index];
        let way = Way::new(stretch.run.clone(), *event, end);
        let mut max_ms =
            if stretch.detail == Detail::Full { FULL_WAY_MAX_MS } else { BRIEF_WAY_MAX_MS };
        for (_, words) in &key_events {
            max_ms += (reading_ms(words) - USUAL_MOVE_MS).max(0.0);
        }
        let (before, goal) = (picture.clone(), Some(Goal::default()));
        Way { before, goal, key_events, max_ms, ..way }.plan()
    }

    fn add_statement(&mut self, actor: Option<usize>, words: &str) {
        let (subtitle, roles) = (Some(words.into()), self.resting.clone());
        self.turns.push(Turn { ms: reading_ms(words), actor, subtitle, sentence: None, roles });
    }

    /// Adds a turn as long as the longest of `clips`, with the subtitle of the first. Each clip
    /// comes with the index of its run.
    fn add_move(&mut self, actor: Option<usize>, sentence: String, clips: Vec<(usize, Clip)>) {
        let ms = clips.iter().map(|(_, clip)| clip.ms()).fold(0.0, f64::max);
        let subtitle = clips[0].1.subtitle.clone();
        let sentence = (clips[0].1.kind == Kind::Move).then_some(sentence);
        let mut roles = self.resting.clone();
        for (index, clip) in clips {
            let resting = Role { event: clip.cursor(), picture: clip.end().cloned(), clip: None };
            roles[index] = Role { clip: Some(clip), ..resting.clone() };
            self.resting[index] = resting;
        }
        self.turns.push(Turn { ms, actor, subtitle, sentence, roles });
    }
}
