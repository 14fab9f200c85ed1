//! Restores the cluster's state after any event, so that the user can seek and step back. Stores a
//! snapshot (a key frame) at regular intervals, and replays the events since the preceding one.
//!
//! A user usually steps forward one event at a time, and each step needs the states before and
//! after its event. So the two most recently used states are cached. To reach the next event, the
//! older of the two is advanced in place, which avoids copying a state.

use crate::draw::{DraggableSettingLine, Item, Room, Scene};
use crate::lesson::Lesson;
use crate::lesson::chart::{Chart, Distribution, ReplayCursor};
use crate::lesson::inspect::{Card, NodeState};
use crate::lesson::outline::NodeGroupOutline;
use crate::lesson::phrase::Phrase;
use crate::lesson::story::Moment;
use crate::lesson::telling::AnyStory;
use crate::lesson::tree::{OperatorDetail, Tree};
use crate::lesson::{SceneOptions, Shot, has_scene};
use crate::run::trace::{StateQueries, Trace};
use sim::fault::{AppliedMessageFault, Intervention};
use sim::random::Random;
use sim::search::hash;
use sim::sorted::SortedSet;
use sim::time::{LocalTime, NodeId, Span, Time};
use sim::world::{Event, Outcome, Status, World};
use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;

/// Minimum number of events between key frames.
const KEY_FRAME_INTERVAL_MIN: usize = 128;
/// Events between key frames, per node. A large cluster has large key frames, so it stores them
/// less often.
const KEY_FRAME_INTERVAL_PER_NODE: usize = 5;

/// An event, with its time and its random draws.
type Logged<L> = (Option<Event<L>>, Time, Vec<u32>);

/// The events from one key frame to the next.
#[derive(Clone)]
struct Segment<L: Lesson> {
    /// The state after the first of the events.
    key_frame: Rc<World<L>>,
    log: Vec<Logged<L>>,
}

/// The data for replay: key frames, and every event with its time and its random draws.
#[derive(Clone)]
pub(crate) struct Replay<L: Lesson> {
    pub(crate) lesson: L,
    /// The traces of a live run share these.
    segments: Vec<Rc<Segment<L>>>,
    /// Number of events.
    length: usize,
    /// Every message fault with its event.
    pub(crate) disturbances: Vec<(u32, AppliedMessageFault)>,
    /// Every planned command, with its index in `Trace::interventions` and its node.
    pub(crate) commands: Vec<(u32, NodeId, L::Command)>,
    /// Every note with its event and node. Recorded only if the pattern draws scenes.
    notes: Vec<(u32, NodeId, L::Note)>,
    /// The content of every message. Recorded only if the pattern draws scenes.
    payloads: Vec<L::Message>,
    /// Up to two recently used states, each with the index of the last event applied to it. The
    /// most recently used one is last.
    recent: RefCell<Vec<(usize, Rc<World<L>>)>>,
}

impl<L: Lesson> Replay<L> {
    pub(super) fn new(lesson: L) -> Replay<L> {
        let (notes, payloads, recent) = (Vec::new(), Vec::new(), RefCell::default());
        let (segments, disturbances) = (Vec::new(), Vec::new());
        Replay {
            lesson,
            segments,
            length: 0,
            disturbances,
            commands: Vec::new(),
            notes,
            payloads,
            recent,
        }
    }

    /// Keeps the intervention with this index in `Trace::interventions`, if it is a command.
    pub(super) fn plan(&mut self, index: u32, intervention: &Intervention<L>) {
        if let Intervention::Command(node, command) = intervention {
            self.commands.push((index, *node, command.clone()));
        }
    }

    /// Records a step. `disturbances` holds all message faults up to and including that step.
    pub(super) fn record(
        &mut self,
        moment: &Moment<'_, L>,
        disturbances: &[(u32, AppliedMessageFault)],
    ) {
        self.disturbances.extend_from_slice(&disturbances[self.disturbances.len()..]);
        let (step, after) = (moment.step, moment.world);
        if has_scene::<L>() {
            self.notes.extend(moment.notes().map(|(node, note)| (step.index, node, note.clone())));
            let sent = &moment.envelopes[self.payloads.len()..];
            self.payloads.extend(sent.iter().map(|envelope| envelope.message.clone()));
        }
        let event = step.event.clone().filter(|_| step.may_have_changed_world());
        let interval = key_frame_interval(after);
        if self.length.is_multiple_of(interval) {
            let key_frame = Rc::new(after.clone());
            self.segments.push(Rc::new(Segment { key_frame, log: Vec::new() }));
        }
        let segment = Rc::make_mut(&mut self.segments[self.length / interval]);
        segment.log.push((event, step.time, step.applied.rolls.clone()));
        self.length += 1;
    }

    /// Returns the segment of event `at`, and the event's index in it.
    fn locate(&self, at: usize) -> (&Segment<L>, usize) {
        let interval = key_frame_interval(&self.segments[0].key_frame);
        (&self.segments[at / interval], at % interval)
    }

    fn logged(&self, at: usize) -> &Logged<L> {
        let (segment, index) = self.locate(at);
        &segment.log[index]
    }

    /// Calls `read` with the state after event `at`.
    fn after<T>(&self, at: u32, read: impl FnOnce(&World<L>) -> T) -> T {
        read(&self.state(at))
    }

    /// Returns the state after event `at`, computing it by replay if necessary.
    fn state(&self, at: u32) -> Rc<World<L>> {
        let at = (at as usize).min(self.length - 1);
        let (segment, index) = self.locate(at);
        // A key frame stays out of the cache, so that reading the start does not evict a state.
        if index == 0 {
            return segment.key_frame.clone();
        }
        let (key_frame_event, mut recent) = (at - index, self.recent.borrow_mut());
        let found = recent.iter().position(|(event, _)| *event == at);
        // If a cached state lies between the key frame and `at`, start from that state. It leaves
        // fewer events to replay.
        let nearer = || recent.iter().position(|(event, _)| (key_frame_event..at).contains(event));
        let (mut event, mut world) = match found.or_else(nearer) {
            Some(index) => recent.remove(index),
            None => {
                if recent.len() > 1 {
                    recent.remove(0);
                }
                (key_frame_event, segment.key_frame.clone())
            }
        };
        while event < at {
            event += 1;
            self.apply(Rc::make_mut(&mut world), event);
        }
        recent.push((event, world.clone()));
        world
    }

    /// Applies event `at` to `world`, and returns whether it took effect.
    fn apply(&self, world: &mut World<L>, at: usize) -> bool {
        let (event, time, rolls) = self.logged(at);
        let has_effect = event.as_ref().is_some_and(|event| {
            let mut random = Random::Recorded(rolls.clone().into_iter());
            world.apply(&self.lesson, event, *time, &mut random).outcome == Outcome::TookEffect
        });
        let first = self.disturbances.partition_point(|(event, _)| (*event as usize) < at);
        let own = self.disturbances[first..].iter().take_while(|(event, _)| *event as usize == at);
        own.for_each(|(_, disturbance)| world.record_message_fault(*time, disturbance));
        has_effect
    }

    fn time(&self, at: u32) -> Time {
        self.logged((at as usize).min(self.length - 1)).1
    }

    /// Calls `draw` with the `Shot` of event `at`, which has the states before and after that
    /// event.
    pub(crate) fn with_shot<T>(
        &self,
        trace: &Trace,
        at: u32,
        direction: &SceneOptions,
        draw: impl FnOnce(&Shot<'_, L>) -> T,
    ) -> T {
        self.with_shot_at(trace, (at, trace.record(at).time), direction, draw)
    }

    /// Like `with_shot`, for a time `now` between event `at` and the next one.
    pub(crate) fn with_shot_at<T>(
        &self,
        trace: &Trace,
        (at, now): (u32, Time),
        direction: &SceneOptions,
        draw: impl FnOnce(&Shot<'_, L>) -> T,
    ) -> T {
        let (before, world) = (&*self.state(at.saturating_sub(1)), &*self.state(at));
        let (notes, payloads) = (self.notes.as_slice(), self.payloads.as_slice());
        draw(&Shot { event: at, now, world, before, trace, direction, notes, payloads })
    }

    fn draw(&self, shot: &Shot<'_, L>, room: Room) -> Option<Scene> {
        if has_scene::<L>() { self.lesson.scene(shot, room) } else { None }
    }

    fn with_badge(&self, world: &World<L>, id: NodeId, card: Card) -> Card {
        let (badge, badge_tone) = self.lesson.badge(world, id);
        Card { badge, badge_tone, ..card }
    }
}

impl Trace {
    /// Returns the typed data, if this is a run of `L`.
    pub(crate) fn replay<L: Lesson>(&self) -> Option<&Replay<L>> {
        self.state_queries().as_any()?.downcast_ref()
    }

    /// Calls `read` with the pattern and the typed state at `event`. Returns `None` if this is not
    /// a run of `L`.
    pub fn with_shot<L: Lesson, T>(
        &self,
        event: u32,
        read: impl FnOnce(&L, &Shot<'_, L>) -> T,
    ) -> Option<T> {
        self.with_directed_shot(event, &SceneOptions::default(), read)
    }

    /// Like [`with_shot`](Self::with_shot), with the cues and the focus of `direction`.
    pub(crate) fn with_directed_shot<L: Lesson, T>(
        &self,
        event: u32,
        direction: &SceneOptions,
        read: impl FnOnce(&L, &Shot<'_, L>) -> T,
    ) -> Option<T> {
        let replay = self.replay::<L>()?;
        let event = event.min(self.last());
        Some(replay.with_shot(self, event, direction, |shot| read(&replay.lesson, shot)))
    }
}

fn key_frame_interval<L: Lesson>(world: &World<L>) -> usize {
    KEY_FRAME_INTERVAL_MIN.max(KEY_FRAME_INTERVAL_PER_NODE * world.slots().len())
}

/// A cursor that replays a run forward, one event at a time.
struct Walker<'p, L: Lesson> {
    replay: &'p Replay<L>,
    world: World<L>,
    /// The last event that was applied to `world`.
    at: usize,
}

impl<L: Lesson> Walker<'_, L> {
    /// Returns the next event, if it affects the world.
    fn next(&self) -> Option<&Event<L>> {
        let next = Some(self.at + 1).filter(|next| *next < self.replay.length)?;
        self.replay.logged(next).0.as_ref()
    }
}

impl<L: Lesson> ReplayCursor for Walker<'_, L> {
    fn step(&mut self) -> bool {
        if self.at + 1 == self.replay.length {
            return false;
        }
        self.at += 1;
        self.replay.apply(&mut self.world, self.at)
    }

    fn sample(&self, chart: &str, line: usize, now: Time) -> Option<f64> {
        (const { L::CHARTS.sample })(&self.replay.lesson, chart, line, &self.world, now)
    }

    fn may_jump_next(&self, chart: &str, line: usize) -> bool {
        self.next().is_some_and(|event| (const { L::CHARTS.may_jump })(chart, line, event))
    }

    fn next_tick_line(&self, chart: &str) -> Option<usize> {
        (const { L::CHARTS.tick })(chart, self.next()?)
    }
}

impl<L: Lesson> StateQueries for Replay<L> {
    fn cards(&self, at: u32) -> Vec<Card> {
        self.after(at, |world| {
            let ids = world.nodes().map(|(id, _)| id);
            ids.map(|id| self.with_badge(world, id, self.lesson.card(world, id))).collect()
        })
    }

    fn brief_cards(&self, at: u32) -> Vec<Card> {
        self.after(at, |world| {
            let ids = world.nodes().map(|(id, _)| id);
            ids.map(|id| {
                self.with_badge(world, id, (const { L::STAGE.brief_card })(&self.lesson, world, id))
            })
            .collect()
        })
    }

    fn card(&self, at: u32, node: NodeId) -> Card {
        self.after(at, |world| self.with_badge(world, node, self.lesson.card(world, node)))
    }

    fn node_states(&self, at: u32, node: NodeId) -> Vec<NodeState> {
        self.after(at, |world| (const { L::DIAGRAM.node_states })(&self.lesson, world, node))
    }

    fn max_command_argument(&self, at: u32, node: NodeId, verb: &str) -> Option<i64> {
        self.after(at, |world| (const { L::CONTROLS.max_number })(&self.lesson, world, node, verb))
    }

    fn statuses(&self, at: u32) -> Vec<Status> {
        self.after(at, |world| world.slots().iter().map(|slot| slot.status).collect())
    }

    fn clocks(&self, at: u32) -> Vec<LocalTime> {
        let now = self.time(at);
        self.after(at, |world| world.slots().iter().map(|slot| slot.clock.local(now)).collect())
    }

    fn fsync_latencies(&self, at: u32) -> Vec<Option<Span>> {
        self.after(at, |world| world.slots().iter().map(|slot| slot.fsync_latency).collect())
    }

    fn cut_connections(&self, at: u32) -> SortedSet<(NodeId, NodeId)> {
        self.after(at, |world| world.cut_links().clone())
    }

    fn node_group_outlines(&self, at: u32) -> Vec<NodeGroupOutline> {
        self.after(at, |world| (const { L::STAGE.outlines })(&self.lesson, world))
    }

    fn digest(&self, at: u32) -> u64 {
        self.after(at, hash)
    }

    fn chart_values(&self, chart: &Chart, at: u32, now: Time) -> Vec<Option<f64>> {
        let lines = 0..chart.series.len();
        let value = |world: &World<L>, line| {
            (const { L::CHARTS.sample })(&self.lesson, chart.name, line, world, now)
        };
        self.after(at, |world| lines.map(|line| value(world, line)).collect())
    }

    fn distribution(&self, line: (&str, usize), at: u32, now: Time) -> Option<Distribution> {
        self.after(at, |world| {
            (const { L::CHARTS.distribution })(&self.lesson, line.0, line.1, world, now)
        })
    }

    fn tree(&self, at: u32) -> Tree {
        let now = self.time(at);
        self.after(at, |world| (const { L::QUERY_PLAN.tree })(&self.lesson, world, now))
    }

    fn operator_detail(&self, at: u32, operator: usize) -> OperatorDetail {
        let now = self.time(at);
        self.after(at, |world| {
            (const { L::QUERY_PLAN.operator })(&self.lesson, operator, world, now)
        })
    }

    fn scene(&self, trace: &Trace, at: u32, room: Room, direction: &SceneOptions) -> Option<Scene> {
        self.with_shot(trace, at, direction, |shot| self.draw(shot, room))
    }

    fn scene_at(
        &self,
        trace: &Trace,
        moment: (u32, Time),
        room: Room,
        direction: &SceneOptions,
    ) -> Option<Scene> {
        // The event is over, and so are the highlights of what it has changed.
        let draw = |shot: &Shot<'_, L>| self.draw(&Shot { before: shot.world, ..*shot }, room);
        self.with_shot_at(trace, moment, direction, draw)
    }

    fn draggable_setting_lines(
        &self,
        trace: &Trace,
        at: u32,
        scene: &Scene,
        direction: &SceneOptions,
    ) -> Vec<DraggableSettingLine> {
        self.with_shot(trace, at, direction, |shot| {
            (const { L::STAGE.setting_lines })(&self.lesson, shot, scene)
        })
    }

    fn poster(&self, trace: &Trace, at: u32) -> Vec<Item> {
        self.with_shot(trace, at, &SceneOptions::default(), |shot| self.lesson.poster(shot))
    }

    fn deciding_events(&self, trace: &Trace) -> Vec<(u32, Phrase)> {
        let direction = SceneOptions::default();
        self.with_shot(trace, trace.last(), &direction, |end| {
            (const { L::NARRATOR.deciding_events })(&self.lesson, end)
        })
    }

    fn narration_table_text(&self) -> &'static str {
        L::narration_table().rows()
    }

    fn has_condition(&self, trace: &Trace, at: u32, name: &str) -> bool {
        let holds = |shot: &Shot<'_, L>| (const { L::CONDITIONS.holds })(&self.lesson, shot, name);
        (const { !L::CONDITIONS.names.is_empty() })
            && self.with_shot(trace, at, &SceneOptions::default(), holds)
    }

    fn node_name(&self, trace: &Trace, at: u32, node: NodeId) -> Option<String> {
        if let Some(name) = L::narration_table().name(trace, at, node) {
            return Some(name);
        }
        // A person's noun names their device, which is right only for a fault.
        let is_person = trace.name_in_fault_text(node) != trace.name(node);
        let noun = L::story()?.noun_for_node(trace.name(node))?;
        (!is_person).then(|| noun.to_string())
    }

    fn failed_outcomes(&self, trace: &Trace) -> Vec<(u32, String)> {
        let direction = SceneOptions::default();
        self.with_shot(trace, trace.last(), &direction, |end| {
            (const { L::NARRATOR.failed_outcomes })(&self.lesson, end)
        })
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn replay_cursor(&self, at: u32) -> Box<dyn ReplayCursor + '_> {
        let world = self.after(at, World::clone);
        Box::new(Walker { replay: self, world, at: (at as usize).min(self.length - 1) })
    }
}
