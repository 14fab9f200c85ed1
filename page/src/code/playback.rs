//! Plays a challenge's run. The clock stops at the step to blame for a failure. A *case*, which is
//! a run that a test found, replays from its start and skips the stretches with only heartbeats.
//! On its way, it rests at a repeated message that has caused the failure.

use crate::browser::pause;
use crate::by_address::ByAddress;
use crate::context::PlayContext;
use crate::free_play::Clock;
use crate::stage::Props as Run;
use crate::widgets::experiment::use_experiment;
use crate::widgets::player::reduced_motion;
use challenges::{FirstViolation, RepeatedHandling, challenge_of, notable_events, with_code};
use fault_search::FINDING_NOTE_PREFIX;
use lesson::link::Link;
use lesson::link::intervention::split_time;
use lesson::live::shown_time;
use lesson::run::Trace;
use session::{Action, Edit, Live, Move, Pace, Play, SPEEDS, Session};
use sim::{Span, Time};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// How long before and after each notable event a replay shows the run, in µs.
const LEAD_US: u64 = 15_000;
/// The preferred length of a replay on the screen, in ms.
const REPLAY_MS: u64 = 10_000;
/// How long a replay rests at the cause of its failure, in ms.
const REST_MS: f64 = 3_500.0;
/// How long a case runs on after its last action, so that a failure of progress is found.
const AFTERMATH: Span = Span(3_000_000);
/// How much of that time the replay of a passing case shows.
const SHOWN_AFTERMATH: Span = Span(100_000);

/// Whether `link` is a case.
pub fn is_case(link: &Link) -> bool {
    link.notes.iter().any(|note| note.starts_with(FINDING_NOTE_PREFIX))
}

/// Returns the failure of `trace`. If the wrong answer was delayed, playback stops at its arrival,
/// because the events in between are part of the failure.
pub fn failure_of(trace: &Trace) -> Option<FirstViolation> {
    let failure = challenges::first_failure(trace)?;
    let arrival = trace.record(failure.detection_event).time;
    if arrival.since(failure.decisive_time).0 <= LEAD_US {
        return Some(failure);
    }
    Some(FirstViolation {
        decisive_event: failure.detection_event,
        decisive_time: arrival,
        ..failure
    })
}

/// Returns the last event that the list and the diagram show. A failing run ends with its failure,
/// until the learner plays on.
pub fn end_of(session: &Session, failure: Option<&FirstViolation>) -> u32 {
    let present = session.live().map_or(Time(0), |clock| clock.latest_reached);
    let is_end = |it: &&FirstViolation| {
        session.cursor() <= it.detection_event
            && (is_case(&session.link) || present <= it.violation.time)
    };
    failure.filter(is_end).map_or_else(|| session.trace.event_at(present), |it| it.detection_event)
}

/// Returns the case that repeats the failing run of `session` with `source`.
pub fn case_with(session: &Session, failure: &FirstViolation, source: &str) -> Link {
    let notes = vec![format!("{FINDING_NOTE_PREFIX}{}", failure.violation.guarantee)];
    let cursor_event = Some(time_text(failure.violation.time));
    with_code(Link { notes, cursor_event, ..session.link.run_inputs() }, source)
}

/// Returns `link` with a time that lies after any failure, if it is a case. A case may have been
/// shared in the middle of its replay, or fail later with other code.
pub fn with_aftermath(link: Link) -> Link {
    if !is_case(&link) {
        return link;
    }
    let times = link.interventions.iter().filter_map(|text| Some(split_time(text)?.0));
    let end = times.max().unwrap_or_default().after(AFTERMATH);
    Link { cursor_event: Some(time_text(end.max(shown_time(&link).unwrap_or_default()))), ..link }
}

/// Formats a time for `at`, which needs a unit and so cannot be zero.
fn time_text(time: Time) -> String {
    time.max(Time(1)).exact().to_string()
}

/// The callbacks that control the run.
pub struct Playback {
    pub clock: Rc<Clock>,
    /// Sends an action at the time on the screen.
    pub send: Callback<Action>,
    pub replay: Callback<()>,
}

#[derive(Clone)]
struct Latest {
    session: Rc<Session>,
    failure: Rc<Option<FirstViolation>>,
    /// The events that a replay shows. Empty unless the run is a case.
    notable: Rc<Vec<u32>>,
    /// The event of the failure's cause, if a replay rests there.
    cause: Option<u32>,
    /// Whether the run last changed because the learner acted on it.
    has_acted: bool,
}

impl Latest {
    /// Returns the event at which playback stops.
    fn stop(&self) -> Option<u32> {
        let Latest { session, failure, .. } = self;
        let end = || {
            let run = session.trace.live().filter(|_| is_case(&session.link) && !self.has_acted)?;
            Some(session.trace.event_at(run.last_action_time.after(SHOWN_AFTERMATH)))
        };
        (**failure).as_ref().map(|failure| failure.decisive_event).or_else(end)
    }

    /// Returns the action that moves the clock on to about `time`.
    fn advance(&self, time: Time) -> Action {
        let (trace, cursor) = (&self.session.trace, self.session.cursor());
        let Some(stop) = self.stop().filter(|stop| *stop > cursor && self.session.is_playing())
        else {
            return Action::Live(Live::Advance(time));
        };
        let rest = self.cause.filter(|it| !self.has_acted && cursor < *it && *it < stop);
        let stop = rest.unwrap_or(stop);
        if trace.record(stop).time <= time {
            return Action::Move(Move::To(stop));
        }
        let (past, ahead) = self.notable.split_at(self.notable.partition_point(|it| *it <= cursor));
        let is_idle = past.last().is_some_and(|it| time.since(trace.record(*it).time).0 > LEAD_US);
        let skips = is_idle && !self.has_acted;
        let next = ahead.first().map_or(stop, |event| stop.min(*event));
        let before_next = Time(trace.record(next).time.0.saturating_sub(LEAD_US));
        Action::Live(Live::Advance(if skips { time.max(before_next) } else { time }))
    }

    /// Returns the actions that replay the run up to its stop.
    fn replay(&self) -> Vec<Action> {
        let (trace, stop) = (&self.session.trace, self.stop().unwrap_or(self.session.cursor()));
        let Some(run) = trace.live().filter(|_| stop > 0) else {
            return vec![Action::Move(Move::To(0))];
        };
        let mut shown: Vec<u32> = (0..stop).collect();
        shown.retain(|event| self.notable.is_empty() || self.notable.binary_search(event).is_ok());
        shown.push(stop);
        let gap = |pair: &[u32]| trace.record(pair[1]).time.since(trace.record(pair[0]).time).0;
        let shown_us: u64 = shown.windows(2).map(|pair| gap(pair).min(2 * LEAD_US)).sum();
        let percent = (shown_us * 100 / run.setup.span_of_screen_ms(REPLAY_MS).0).max(100);
        let speed = SPEEDS.into_iter().find(|speed| u64::from(*speed) >= percent);
        let speed = speed.unwrap_or(SPEEDS[SPEEDS.len() - 1]);
        vec![
            Action::Move(Move::To(0)),
            Action::Pace(Pace::Speed(speed)),
            Action::Play(Play::Toggle),
        ]
    }

    /// Returns the actions with which a run starts when it opens or changes.
    fn opening(&self, context: PlayContext) -> Vec<Action> {
        let session = &self.session;
        let is_replay = is_case(&session.link) && !self.has_acted;
        if let Some(stop) = self.stop().filter(|_| is_replay) {
            // The timeline ends with the failure, and not with the aftermath.
            let found = (*self.failure).as_ref().map(|failure| failure.violation.time);
            let cursor_event = Some(time_text(found.unwrap_or(session.trace.record(stop).time)));
            let trim = Action::Open(Box::new(Link { cursor_event, ..session.link.clone() }));
            let rest =
                if reduced_motion() { vec![Action::Move(Move::To(stop))] } else { self.replay() };
            return [trim].into_iter().chain(rest).collect();
        }
        if self.stop() == Some(0) {
            return vec![Action::Move(Move::To(0))];
        }
        // Servers without clients act only every few hundred ms.
        let speed = if challenge_of(&session.link).is_judged_by_state() { 400 } else { 100 };
        let speed =
            session.link.interventions.is_empty().then_some(Action::Pace(Pace::Speed(speed)));
        let stays = session.is_playing() || context.is_waiting || reduced_motion();
        let play = (!stays).then_some(Action::Play(Play::Toggle));
        speed.into_iter().chain(play).collect()
    }
}

/// Lets a replay go on from the cause of its failure, unless the learner has taken over.
async fn resume_after_rest(latest: Weak<RefCell<Latest>>, send: Callback<Action>) {
    pause(REST_MS).await;
    let is_resting = latest.upgrade().is_some_and(|latest| {
        let Latest { session, cause, .. } = &*latest.borrow();
        !session.is_playing() && Some(session.cursor()) == *cause && session.selected().is_none()
    });
    if is_resting {
        send.emit(Action::Play(Play::Toggle));
    }
}

#[hook]
pub fn use_playback(
    run: &Run,
    failure: &Rc<Option<FirstViolation>>,
    repeat: &Option<RepeatedHandling>,
) -> Playback {
    let (session, failure) = (run.session.clone(), failure.clone());
    let case = is_case(&session.link).then(|| ByAddress(session.trace.clone()));
    let notable =
        use_memo(case, |it| it.as_ref().map_or_else(Vec::new, |it| notable_events(&it.0)));
    let cause = repeat.as_ref().filter(|_| is_case(&session.link)).map(|it| it.event);
    let current = Latest { session, failure, notable, cause, has_acted: false };
    let latest = use_mut_ref(|| current.clone());
    let is_acting = use_mut_ref(|| false);
    let has_acted = latest.borrow().has_acted;
    latest.replace(Latest { has_acted, ..current });
    let clock = use_memo((), |()| Clock::default());
    let send = use_callback((run.send.clone(), clock.clone()), {
        let (latest, is_acting) = (latest.clone(), is_acting.clone());
        move |action, (send, clock)| {
            *is_acting.borrow_mut() |= matches!(action, Action::Edit(Edit::Add(_)));
            let Action::Live(Live::Advance(time)) = action else {
                return clock.send_in_time(send, action);
            };
            let action = latest.borrow().advance(time);
            if let Action::Move(Move::To(event)) = action
                && Some(event) != latest.borrow().stop()
            {
                spawn_local(resume_after_rest(Rc::downgrade(&latest), send.clone()));
            }
            clock.send_in_time(send, action);
        }
    });
    let replay = use_callback(run.send.clone(), {
        let latest = latest.clone();
        move |(), send| {
            let actions = latest.borrow().replay();
            actions.into_iter().for_each(|action| send.emit(action));
        }
    });
    let experiment = use_experiment(&run.session.link);
    let context = use_context::<PlayContext>().unwrap_or_default();
    // A run without faults becomes a case without another change.
    use_effect_with((experiment, is_case(&run.session.link)), {
        let send = run.send.clone();
        move |_| {
            latest.borrow_mut().has_acted = is_acting.take();
            let actions = latest.borrow().opening(context);
            actions.into_iter().for_each(|action| send.emit(action));
        }
    });
    Playback { clock, send, replay }
}
