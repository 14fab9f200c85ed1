//! Records a live run. The recorder stands at the time that the screen shows. For each trace, a
//! copy of it runs ahead, so an action costs only the events after it.
//!
//! The simulation borrows its lesson, so both live in one suspended async function, `serve`.
//! `Server` passes it links and collects its traces.

use super::live_cursor::Cursor;
use super::{Recorder, SEED, new_simulation};
use crate::lesson::Lesson;
use crate::lesson::telling::link_params;
use crate::link::Link;
use crate::live::{self, Continue, LOOKAHEAD_S, LiveRun, Play, Typed};
use crate::run::incremental::{IncrementalRun, SharedProgress, retry_until_complete, yield_now};
use crate::run::limits::INTERVENTIONS_MAX;
use crate::run::past::Past;
use crate::run::trace::{InterventionSource, Trace};
use sim::simulation::RunEndReason;
use sim::time::Time;
use std::cell::{Cell, RefCell};
use std::marker::PhantomData;
use std::pin::Pin;
use std::rc::Rc;
use std::task::{Context, Waker};

#[derive(Default)]
struct Mailbox {
    request: Cell<Option<(Link, Past)>>,
    /// The reply. Its inner value is `None` if the link has another past.
    reply: Cell<Option<Option<Trace>>>,
    progress: SharedProgress,
}

struct Server {
    task: RefCell<Pin<Box<dyn Future<Output = ()>>>>,
    mailbox: Rc<Mailbox>,
}

/// Starts recording the live run of `link`, up to the given number of events.
pub fn start_live_recording<L: Lesson, P: Play<L>>(link: &Link, events: u32) -> IncrementalRun {
    let mailbox = Rc::new(Mailbox::default());
    let task = Box::pin(serve::<L, P>(link.clone(), events, mailbox.clone()));
    first_trace(Rc::new(Server { task: RefCell::new(task), mailbox }), link)
}

fn first_trace(server: Rc<Server>, link: &Link) -> IncrementalRun {
    server.mailbox.request.set(Some((link.clone(), Past::default())));
    let progress = server.mailbox.progress.clone();
    let run = async move {
        loop {
            if let Some(trace) = server.poll() {
                return trace.expect("a new recorder has no past");
            }
            yield_now().await;
        }
    };
    IncrementalRun::new(run, progress)
}

impl Server {
    /// Advances the recorder to its next yield point, and returns its reply if there is one.
    fn poll(self: &Rc<Self>) -> Option<Option<Trace>> {
        let _ = self.task.borrow_mut().as_mut().poll(&mut Context::from_waker(Waker::noop()));
        let mut reply = self.mailbox.reply.take()?;
        if let Some(live) = reply.as_mut().and_then(|trace| Rc::get_mut(trace.live.as_mut()?)) {
            live.recorder = Some(self.clone());
        }
        Some(reply)
    }
}

impl Continue for Server {
    fn trace(self: Rc<Self>, link: &Link, past: Past) -> Option<Trace> {
        self.mailbox.request.set(Some((link.clone(), past)));
        loop {
            if let Some(reply) = self.poll() {
                return reply;
            }
        }
    }
}

async fn serve<L: Lesson, P: Play<L>>(first: Link, events: u32, mailbox: Rc<Mailbox>) {
    let (values, complaints) = link_params::<L>().resolve(&first.params);
    let lesson = retry_until_complete(|| L::new(&values)).await;
    let mut recorder = Recorder::new(&lesson, &values);
    recorder.builder.complaints = complaints;
    let mut simulation = new_simulation(&lesson, &values, events);
    recorder.plan_script(&first, &mut simulation);
    let mut present = Cursor::<L, P>::new(recorder, simulation, values.number(SEED).unsigned_abs());
    loop {
        if let Some((link, past)) = mailbox.request.take() {
            let is_same = link.params == first.params && link.skipped_lines == first.skipped_lines;
            let trace = if is_same && present.adopt(&link) {
                Some(run_ahead(&mut present, &link, past, &mailbox.progress).await)
            } else {
                None
            };
            mailbox.reply.set(Some(trace));
        }
        yield_now().await;
    }
}

/// Moves `present` to the time that `link` shows, and returns a trace that reaches further.
async fn run_ahead<L: Lesson, P: Play<L>>(
    present: &mut Cursor<'_, L, P>,
    link: &Link,
    past: Past,
    progress: &SharedProgress,
) -> Trace {
    let shown = live::shown_time(link).unwrap_or(P::SETUP.opens_at).max(present.now);
    let last_action_time = present.schedule.last_listed();
    let horizon =
        shown.max(last_action_time).after(P::SETUP.span_of_screen_ms(LOOKAHEAD_S * 1_000));
    let report = |now: Time| progress.set(now.0 as f64 / horizon.0 as f64);
    present.advance(shown, &report).await;
    let mut ahead = present.fork(past.records);
    ahead.advance(horizon, &report).await;
    let Cursor { mut recorder, simulation, journal, now, limit, .. } = ahead;
    let setup = P::setup(recorder.lesson);
    recorder.report_untimed(link);
    let end = limit.unwrap_or(RunEndReason::TimeLimit);
    recorder.monitor.close(simulation.world(), end, recorder.builder.records.len() as u32 - 1);
    let (mut trace, replay) = recorder.finish_shared(simulation, end, past.messages);
    trace.live = Some(Rc::new(LiveRun {
        setup,
        traffic_version: 1 + u8::from(P::FIRST_TRAFFIC.is_some()),
        journal,
        simulated_until: now,
        last_action_time,
        reached_limit: limit.is_some(),
        controls: Box::new(Typed::<L, P>(replay, PhantomData)),
        recorder: None,
        past_events: present.recorder.builder.records.len(),
        past_messages: present.simulation.envelopes().len(),
        replaced: Cell::new(None),
    }));
    trace
}

impl<L: Lesson> Recorder<'_, L> {
    /// Reports the actions that the schedule left out: those without a time, and those beyond the
    /// limit.
    fn report_untimed(&mut self, link: &Link) {
        let all: Vec<_> = (0..).map(InterventionSource::Link).zip(&link.interventions).collect();
        for (source, text) in all.iter().take(INTERVENTIONS_MAX) {
            if crate::link::intervention::split_time(text).is_none() {
                let why = "it does not start with a time, as in 12ms.crash.A";
                self.builder.add_invalid(*source, text, why.to_string());
            }
        }
        self.builder.report_excess(&all);
    }
}
