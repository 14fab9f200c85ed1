//! The moving picture of free play, in which a single request can be followed.
//!
//! Items change over a moment, and the halo is on the node that acts. A labeled message leaves once
//! that change is over, keeps its label, and never flies faster than the eye can follow. The clock
//! slows down for a message that would otherwise arrive too early. Under Traffic and at higher
//! speeds, the clock keeps its pace instead.

use super::clip::Clip;
use super::displayed_run::ViewOptions;
use crate::{PlaybackView, Session};
use lesson::draw::{Capsule, CapsuleContent, CapsuleDetail, DeliveryProgress, Room, Scene};
use lesson::run::Trace;
use lesson::run::trace::{MessageOutcome, RecordKind};
use sim::Time;
use sim::sorted::{SortedMap, sort_by_key};
use std::rc::Rc;
use view::narration::{is_intervention, is_periodic};
use view::stage::{Effect, SceneRenderer, frame, highlight_actors};

/// Duration of the change of items at an event, and of a step back.
const CHANGE_MS: f64 = 260.0;
const STEP_BACK_MS: f64 = 700.0;
/// A change starts this far in, so that a click shows its effect at once.
const FRAME_MS: f64 = 16.0;
/// The shortest flight, and the least time in which a message would cross the room.
const FLIGHT_MS: f64 = 550.0;
const CROSSING_MS: f64 = 1_450.0;
/// Time for which the halo stays on a node that has acted.
const HALO_MS: f64 = 900.0;
/// The most messages with a label, and the most events with a halo.
const LABELED_MAX: usize = 10;
/// The fraction of its track at which a live scene draws a lost message.
const LOST_AT: f64 = 0.8;

const _: () = {
    assert!(FRAME_MS < CHANGE_MS, "a change must not be over when it starts");
    assert!(FLIGHT_MS < CROSSING_MS, "a long flight must take longer than a short one");
};

/// The state of the picture between two frames.
#[derive(Default)]
pub struct LivePicture {
    shown: Option<Scene>,
    /// The event that is shown, and its hash.
    position: Option<(u32, u64)>,
    /// The messages of this event and of later ones have yet to leave.
    first_new_event: u32,
    clip: Option<Rc<Clip>>,
    change: Option<Change>,
    /// The messages in the picture, by their ids.
    flights: SortedMap<u32, Flight>,
    /// The form of each type of message, as the first of them had room for.
    forms: SortedMap<String, CapsuleDetail>,
    /// The latest actions, each with the time for which its halo stays.
    actions: Vec<(Rc<Effect>, f64)>,
}

/// A transition to the current scene.
struct Change {
    kind: ChangeKind,
    from: Scene,
    elapsed_ms: f64,
}

#[derive(Copy, Clone, PartialEq, Eq)]
enum ChangeKind {
    /// The items change, while the messages fly on.
    Items,
    /// The session's clip plays.
    Step,
    StepBack,
}

struct Flight {
    content: CapsuleContent,
    form: CapsuleDetail,
    /// Whether it has a label, and is no routine.
    is_news: bool,
    /// The time until it leaves.
    wait_ms: f64,
    /// The least time for its whole track.
    least_ms: f64,
    fraction: f64,
    /// The time at which it arrives, if the clock has to wait for it.
    due: Option<Time>,
}

impl LivePicture {
    /// Takes in a new `session`, and starts the transition to it.
    pub fn transition_to(&mut self, session: &Session, viewing: ViewOptions) {
        let (trace, cursor) = (&session.trace, session.cursor());
        let position = (cursor, trace.record(cursor).running_digest);
        let (event, chain) = self.position.replace(position).unwrap_or(position);
        let is_same_past = event <= cursor && trace.record(event).running_digest == chain;
        let is_same_room = self.shown.as_ref().map(|scene| scene.room) == viewing.room;
        if !is_same_past || !is_same_room {
            self.forms.clear();
        }
        if !is_same_past || !is_same_room || !session.is_playing() {
            self.flights.clear();
            self.actions.clear();
            self.first_new_event = cursor + 1;
        } else if session.playback().paces_messages() {
            self.add_actions(session, event + 1, viewing);
        }
        let earlier_clip = std::mem::replace(&mut self.clip, session.clip().cloned());
        if self.clip.as_ref().map(Rc::as_ptr) != earlier_clip.as_ref().map(Rc::as_ptr) {
            self.change = None;
            if self.clip.is_some() {
                return self.begin(ChangeKind::Step);
            }
        }
        if (event, chain) != position && !viewing.reduces_motion {
            let is_step_back = session.playback().is_live_after_step() && cursor < event;
            self.begin(if is_step_back { ChangeKind::StepBack } else { ChangeKind::Items });
        }
    }

    /// Whether a transition is under way.
    pub fn is_changing(&self) -> bool {
        self.change.is_some()
    }

    /// Lets `ms` milliseconds pass for the transition, which goes on while the clock stands.
    pub fn advance_transition(&mut self, ms: f64) {
        if let Some(change) = &mut self.change {
            change.elapsed_ms += ms;
        }
    }

    /// Lets `ms` milliseconds pass for the messages. Returns the time that the running clock
    /// reaches from `now_us`, in µs.
    pub fn advance(&mut self, session: &Session, now_us: f64, ms: f64) -> f64 {
        let Some(run) = session.trace.live() else { return now_us };
        let speed = f64::from(session.acting().clock_speed()) / 100.0;
        let us_per_ms = speed * run.setup.span_of_screen_ms(1_000).0 as f64 / 1_000.0;
        let mut next_us = now_us + ms * us_per_ms;
        for flight in self.flights.values_mut() {
            let left_us = flight.due.map_or(0.0, |due| (due.0 as f64 - now_us).max(0.0));
            let needed_ms = flight.wait_ms + (1.0 - flight.fraction) * flight.least_ms;
            if flight.due.is_some() && needed_ms > ms {
                next_us = next_us.min(now_us + left_us * ms / needed_ms);
            }
            flight.advance(ms, needed_ms.max(left_us / us_per_ms));
        }
        self.fade_actions(ms);
        if !session.playback().paces_messages() {
            return next_us;
        }
        // A very short flight would begin and end between two frames.
        let trace = &*session.trace;
        let mut passed =
            trace.event_at(Time(now_us as u64)) + 1..=trace.event_at(Time(next_us as u64));
        let sending = passed.find(|event| sends_news(trace, *event));
        sending.map_or(next_us, |event| trace.record(event).time.0 as f64)
    }

    /// Returns the picture to draw for `target`, the scene of `session` at the time on the screen.
    pub fn frame(&mut self, session: &Session, target: &Scene) -> &Scene {
        let mut scene = target.clone();
        // A challenge draws its messages in its own way.
        if session.is_playing() && !session.playback().is_challenge() {
            self.place_messages(session, &mut scene);
            let effects: Vec<_> = self.actions.iter().map(|(effect, _)| effect.clone()).collect();
            highlight_actors(&mut scene, &effects);
        }
        self.first_new_event = session.cursor() + 1;
        self.change.take_if(|it| it.kind != ChangeKind::Step && it.share(session) >= 1.0);
        if let Some(change) = &self.change {
            scene = change.frame(session, scene);
        }
        self.shown.insert(scene)
    }

    fn begin(&mut self, kind: ChangeKind) {
        let Some(mut from) = self.shown.clone() else { return };
        if kind == ChangeKind::Items {
            from.capsules.clear();
        }
        self.change = Some(Change { kind, from, elapsed_ms: FRAME_MS });
    }

    /// Gives a halo to the interventions from the event `first` on, and to the events in which a
    /// message leaves or a labeled one arrives, unless that is routine.
    fn add_actions(&mut self, session: &Session, first: u32, viewing: ViewOptions) {
        let Some(room) = viewing.room else { return };
        let trace = &*session.trace;
        let camera = SceneRenderer {
            trace,
            room,
            options: &session.playback().step_direction(),
            painter: None,
        };
        let is_followed = |id: u32| self.flights.get(&id).is_some_and(|flight| flight.is_news);
        let interventions = |event: &u32| {
            let record = trace.record(*event);
            let lands =
                record.kind == RecordKind::Deliver && record.message.is_some_and(is_followed);
            lands || is_intervention(record) || sends_news(trace, *event)
        };
        let events = (first..=session.cursor()).rev().filter(interventions).take(LABELED_MAX);
        let effects: Vec<Effect> =
            events.filter_map(|event| camera.event_highlight(event)).collect();
        self.actions.extend(effects.into_iter().rev().map(|it| (Rc::new(it), HALO_MS)));
    }

    fn fade_actions(&mut self, ms: f64) {
        for (_, left_ms) in &mut self.actions {
            *left_ms -= ms;
        }
        let count = self.actions.len();
        self.actions.retain(|(_, left_ms)| *left_ms > 0.0);
        if self.actions.len() < count && self.change.is_none() {
            self.begin(ChangeKind::Items);
        }
    }

    fn place_messages(&mut self, session: &Session, scene: &mut Scene) {
        self.flights.retain(|id, _| scene.capsules.iter().any(|it| it.message.id == *id));
        for capsule in &scene.capsules {
            if !self.flights.contains_key(&capsule.message.id) {
                let flight = self.new_flight(session, scene, capsule);
                self.flights.insert(capsule.message.id, flight);
            }
        }
        let (trace, is_paced) = (&session.trace, session.playback().paces_messages());
        let cuts = trace.state_queries().cut_connections(session.cursor());
        for capsule in &mut scene.capsules {
            let Some(flight) = self.flights.get_mut(&capsule.message.id) else { continue };
            let message = &trace.messages[capsule.message.id as usize];
            let is_moving = matches!(capsule.message.progress, DeliveryProgress::Moving(_));
            let is_followed = is_paced && flight.is_news;
            flight.due = trace.message_end_time(message).filter(|_| is_followed && is_moving);
            if !is_followed {
                (flight.wait_ms, flight.fraction) = (0.0, capsule.track_fraction);
            }
            let is_stopped = !is_moving || cuts.contains(&(message.name.from, message.name.to));
            if matches!(message.outcome, MessageOutcome::Lost(..)) && !is_stopped {
                flight.place(capsule, LOST_AT);
            } else {
                flight.place(capsule, if is_stopped { capsule.track_fraction } else { 1.0 });
            }
        }
        // Dots pass under the labels.
        sort_by_key(&mut scene.capsules, |capsule| capsule.detail != CapsuleDetail::Dot);
    }

    fn new_flight(&mut self, session: &Session, scene: &Scene, capsule: &Capsule) -> Flight {
        let (trace, id) = (&session.trace, capsule.message.id);
        let labels =
            self.flights.values().filter(|flight| flight.form != CapsuleDetail::Dot).count();
        let form = if capsule.content.label.is_empty() || labels >= LABELED_MAX {
            CapsuleDetail::Dot
        } else {
            let type_of = |id: u32| trace.messages[id as usize].type_name();
            let fitting = || fitting_form(scene, |other| type_of(other) == type_of(id));
            *self.forms.entry(type_of(id).to_string()).or_insert_with(fitting)
        };
        let is_new = trace.messages[id as usize].send_event >= self.first_new_event;
        let crossing_ms = CROSSING_MS * capsule.track.length() / Room::Wide.area().width;
        Flight {
            content: capsule.content.clone(),
            form,
            is_news: form != CapsuleDetail::Dot && !is_routine_message(trace, id),
            wait_ms: if is_new { CHANGE_MS } else { 0.0 },
            least_ms: FLIGHT_MS.max(crossing_ms),
            fraction: if is_new { 0.0 } else { capsule.track_fraction },
            due: None,
        }
    }
}

impl Change {
    fn share(&self, session: &Session) -> f64 {
        let duration_ms = match self.kind {
            ChangeKind::Items => CHANGE_MS,
            ChangeKind::Step => session.transport.clip_ms(),
            ChangeKind::StepBack => STEP_BACK_MS,
        };
        self.elapsed_ms / duration_ms
    }

    fn frame(&self, session: &Session, mut scene: Scene) -> Scene {
        let share = self.share(session);
        match self.kind {
            ChangeKind::Items => {
                let capsules = std::mem::take(&mut scene.capsules);
                Scene { capsules, ..frame(&self.from, &scene, share) }
            }
            ChangeKind::Step => session.playback().clip_frame(&self.from, &scene, share),
            ChangeKind::StepBack => frame(&scene, &self.from, 1.0 - share),
        }
    }
}

impl Flight {
    /// Lets `ms` milliseconds pass of the `left_ms` until it arrives.
    fn advance(&mut self, ms: f64, left_ms: f64) {
        if self.wait_ms > 0.0 {
            self.wait_ms = (self.wait_ms - ms).max(0.0);
        } else {
            self.fraction += (1.0 - self.fraction) * ms / left_ms.max(ms);
        }
    }

    /// Gives `capsule` this flight's label and place. It stops at the fraction `end`, and only
    /// there shows whether it is lost or waits.
    fn place(&self, capsule: &mut Capsule, end: f64) {
        if self.fraction < end {
            capsule.message.progress = DeliveryProgress::Moving(self.fraction);
        }
        if matches!(capsule.message.progress, DeliveryProgress::Moving(_)) {
            capsule.content =
                CapsuleContent { color: capsule.content.color, ..self.content.clone() };
        }
        capsule.detail =
            if capsule.content.label.is_empty() { CapsuleDetail::Dot } else { self.form };
        capsule.track_fraction = self.fraction.min(end);
        if self.wait_ms > 0.0 {
            capsule.opacity = 0.0;
        }
    }
}

/// Whether `event` sends a message that neither is routine nor answers a routine one.
fn sends_news(trace: &Trace, event: u32) -> bool {
    let record = trace.record(event);
    let is_news = |id: &u32| !is_routine_message(trace, *id);
    record.sent.iter().any(is_news) && record.message.iter().all(is_news)
}

/// Whether the message `id` is background traffic, such as a heartbeat.
fn is_routine_message(trace: &Trace, id: u32) -> bool {
    let message = &trace.messages[id as usize];
    message.is_routine || is_periodic(trace, message.send_event)
}

/// Returns the longest form for which all chosen messages of `scene` have room together.
fn fitting_form(scene: &Scene, is_chosen: impl Fn(u32) -> bool) -> CapsuleDetail {
    let mut resting = scene.clone();
    resting.capsules.retain(|it| is_chosen(it.message.id) && !it.content.label.is_empty());
    for capsule in &mut resting.capsules {
        (capsule.detail, capsule.track_fraction) = (CapsuleDetail::Full, 0.5);
    }
    resting.place_capsules();
    if resting.capsules.iter().all(|it| it.detail == CapsuleDetail::Full) {
        CapsuleDetail::Full
    } else {
        CapsuleDetail::Short
    }
}

impl PlaybackView<'_> {
    /// Whether the clock of a live run waits for its messages.
    fn paces_messages(self) -> bool {
        let Some(run) = self.trace().live() else { return false };
        let [has_traffic, _] = run.journal.traffic_and_chaos_at(self.intervention_time());
        !has_traffic && self.acting().clock_speed() <= 100 && !self.is_challenge()
    }
}
