//! The right column: the stage and controls of free play, and the strip that steps through the
//! calls of the learner's handlers.

use super::icons::{CODE, LEFT, RIGHT, outline};
use super::outcome::Outcome;
use super::pending;
use super::playback::is_case;
use super::result::banner;
use super::screen::{Command, Tab, View};
use crate::by_address::ByAddress;
use crate::free_play::icons::glyph;
use crate::free_play::{Clock, Framing, HELD, Part, StageProps, State, draw};
use crate::lazy::{Lazy, LazyView};
use crate::stage::Props as Run;
use crate::stage::scene::Fitted;
use crate::widgets::icon::icon;
use challenges::guarantees::NO_ERROR;
use challenges::scene::{frame, node_labels, show_server_tables};
use challenges::{
    FirstViolation, HandlerReport, RepeatedHandling, blamed_handler, challenge_of,
    handler_report_at,
};
use lesson::draw::text::MIN_FONT_SIZE;
use lesson::draw::{Rect, Room, Scene};
use lesson::live::{ActionStyle, duration};
use session::{Move, Session};
use sim::Span;
use std::rc::Rc;
use view::Target;
use yew::prelude::*;

/// Maximum number of events that are searched for a handler's call.
const SEARCH_MAX: usize = 60;
/// Maximum enlargement of the scene.
const SCALE_MAX: f64 = 1.5;
/// The scale at which a scene's smallest text has 12 CSS pixels.
const SCALE_MIN: f64 = 12.0 / MIN_FONT_SIZE;
/// The height of a scene's empty margins, which a low stage may cut off.
const SPARE: f64 = 4.0;

/// A call of a handler, with its event.
#[derive(PartialEq)]
pub struct Step {
    pub event: u32,
    pub call: HandlerReport,
}

/// Returns the latest call at or before the cursor. At a failure, returns the call that its verdict
/// is about.
#[hook]
pub fn use_step(session: &Session, failure: &Rc<Option<FirstViolation>>) -> Rc<Option<Step>> {
    let moment = (ByAddress(session.trace.clone()), session.cursor(), session.is_playing());
    use_memo(moment, |(trace, cursor, is_playing)| {
        let shown = (**failure)
            .as_ref()
            .filter(|it| [it.decisive_event, it.detection_event].contains(cursor));
        let blamed = shown.and_then(|failure| blamed_handler(&trace.0, failure));
        let blamed = blamed.map(|(event, call)| Step { event, call });
        let own = || Some(Step { event: *cursor, call: handler_report_at(&trace.0, *cursor)? });
        let chosen = blamed.or_else(|| (!is_playing).then(own)?);
        // Without an engine, no handler has run, and the code is not at fault.
        chosen.or_else(|| latest_step(session)).filter(|_| super::engine_error().is_none())
    })
}

/// Returns the latest call up to the cursor. Skips timers that did nothing, which fill long runs.
fn latest_step(session: &Session) -> Option<Step> {
    let (trace, challenge) = (&session.trace, challenge_of(&session.link));
    let at_server =
        |event: &u32| trace.record(*event).node.is_none_or(|it| challenge.is_server(it));
    (0..=session.cursor()).rev().filter(at_server).take(SEARCH_MAX).find_map(|event| {
        let call = handler_report_at(trace, event)?;
        (!call.is_idle || call.sender_and_fields.is_some() || call.error.is_some())
            .then_some(Step { event, call })
    })
}

fn fit(session: &Session, (width, height): (f64, f64)) -> Option<Fitted> {
    let scale = |room| (width / frame(room).width).min(height / (frame(room).height - SPARE));
    let room = Room::ALL.into_iter().find(|room| scale(*room) >= SCALE_MIN).unwrap_or(Room::Narrow);
    let mut scene = session.inspector().scene(room)?;
    show_selected_server(session, &mut scene);
    let scale = scale(room).min(SCALE_MAX);
    let frame = Rect::around(frame(room).center(), width / scale, height / scale);
    Some(Fitted { scene: Rc::new(scene), scale, frame })
}

/// Shows the tables of the selected server, where the scene has room for only one server's.
fn show_selected_server(session: &Session, scene: &mut Scene) {
    if let Some(Target::Node(node)) = session.selected() {
        show_server_tables(scene, &session.trace, session.cursor(), node);
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub view: Rc<View>,
    pub run: Run,
    pub clock: Rc<Clock>,
}

#[component]
pub fn RunColumn(Props { view, run, clock }: &Props) -> Html {
    let is_held = use_state_eq(|| false);
    let set_held = use_callback(is_held.setter(), |is_held, state| state.set(is_held));
    let shows_diagram = use_state(|| false);
    if let Some(text) = pending::in_place_of_run() {
        return html! { <section class="write-run" aria-label="Run">{ text }</section> };
    }
    let framing = Some(Framing { fit, adjust: show_selected_server, labels: node_labels });
    let (run, clock) = (run.clone(), clock.clone());
    let stage = StageProps { run: run.clone(), clock, set_held, is_covered: false, framing };
    let state = if is_case(&run.session.link) {
        Some(State::Fixed("Replay", "write-replay"))
    } else {
        is_held.then_some(HELD)
    };
    let (toggle, is_shown) = (shows_diagram.setter(), *shows_diagram);
    let has_verdict = matches!(view.outcome, Outcome::Failed(_) | Outcome::CasePasses);
    html! {
        <section class="write-run" aria-label="Run">
            <div class="write-title">
                { status(view) }
                <button class="write-link" data-test="inspect"
                    onclick={view.on(Command::Show(Tab::Inspect))}>{ "Inspect" }</button>
                <button class="write-link" aria-expanded={is_shown.to_string()}
                    onclick={move |_: MouseEvent| toggle.set(!is_shown)}>{ "Diagram" }</button>
            </div>
            <div class="write-banner">if has_verdict { { banner(view) } }</div>
            <>{ draw(&Part::Stage(stage)) }</>
            { draw(&Part::ActionBar(&view.panel)) }
            if is_shown { <Lazy view={LazyView::Diagram(Run { fitted: Some(view.end), ..run })} /> }
            { strip(view) }
            { draw(&Part::Timeline(&view.panel, state)) }
        </section>
    }
}

/// The line above the stage.
fn status(view: &View) -> Html {
    let session = &view.panel.session;
    let at_failure = view.failure.as_ref().filter(|it| it.decisive_event == session.cursor());
    let pause = at_failure.map(pause_text).unwrap_or_default();
    let is_at_rest = |it: &&RepeatedHandling| it.event == session.cursor() && !session.is_playing();
    let repeat = (*view.repeat).as_ref().filter(is_at_rest).filter(|_| view.failure.is_some());
    let (class, mark, text) = match at_failure.filter(|_| !session.is_playing()) {
        _ if view.is_edited() => {
            ("tone-warn", Some("pencil"), "This run used your code before the edit.")
        }
        Some(it) if it.violation.guarantee == NO_ERROR => {
            ("tone-bad", Some("cross"), "The run stopped at the error.")
        }
        Some(_) => ("tone-bad", Some("cross"), pause.as_str()),
        None if let Some(it) = repeat => ("tone-warn", None, it.summary.as_str()),
        None if view.outcome == Outcome::CasePasses => {
            ("tone-good", Some("check"), "No guarantee broke in this run")
        }
        None if is_case(&session.link) => ("soft", None, "This is the run that failed."),
        None if session.acting().has_reached_limit() => {
            ("soft", None, "This run has reached the lab's limit.")
        }
        None if session.is_playing() => {
            ("soft", None, "The code is running. Try the buttons below.")
        }
        None => ("soft", None, "The run is paused."),
    };
    html! { <p {class} data-test="run-status">{ for mark.map(icon) }<span>{ text }</span></p> }
}

/// Relates the time on the clock to the time in the verdict.
fn pause_text(failure: &FirstViolation) -> String {
    let [now, found] =
        [failure.decisive_time, failure.violation.time].map(|it| duration(Span(it.0)));
    if failure.decisive_event != failure.detection_event {
        format!("Paused at {now}. The red message arrives at {found}.")
    } else if failure.decisive_time < failure.violation.time {
        format!("Paused at {now}, the last step before the deadline")
    } else {
        format!("Paused at {now}, when the guarantee broke")
    }
}

/// The strip with the latest call, and the buttons that go to the previous and the next one.
fn strip(view: &View) -> Html {
    let (session, step) = (&view.panel.session, (*view.step).as_ref());
    let (cursor, list) = (session.cursor(), &view.list.0);
    let back = list.handler_events().rfind(|event| *event < cursor);
    let on = list.handler_events().find(|event| *event > cursor);
    let button = |(label, test): (&'static str, &'static str), icon, event: Option<u32>| {
        html! {
            <button class="button square" aria-label={label} data-test={test}
                aria-disabled={event.is_none().to_string()}
                onclick={event.map(|event| view.panel.on(Move::To(event)))}>
                { outline(icon) }</button>
        }
    };
    let time = step.map(|it| duration(Span(session.trace.record(it.event).time.0)));
    let nothing = back.map_or("No handler has run yet.", |_| "No handler has acted lately.");
    let has_error = step.is_some_and(|step| step.call.error.is_some());
    html! {
        <div class={classes!("write-step", if has_error { "is-incident" } else { "is-request" })}
            data-test="step">
            <i>{ if has_error { glyph(ActionStyle::Incident) } else { outline(CODE) } }</i>
            <div>
                { step.map_or_else(|| html! { <p class="soft">{ nothing }</p> },
                    |step| describe(view, &step.call)) }
            </div>
            <time>{ time.map(|time| format!("ran at {time}")) }</time>
            { button(("Previous handler", "step-back"), LEFT, back) }
            { button(("Next handler", "step-on"), RIGHT, on) }
        </div>
    }
}

fn describe(view: &View, call: &HandlerReport) -> Html {
    let verb = if call.error.is_some() { "could not handle" } else { "handled" };
    let line = match &call.error {
        Some(error) => error.line,
        None => {
            call.effects.last().map(|(line, _)| *line).or(call.line_range.map(|(first, _)| first))
        }
    };
    let line = line.filter(|_| !view.is_edited()).map(|line| {
        html! {
            <button class="write-link" onclick={view.on(Command::GoToLine(line))}>
                { format!("Line {line}") }</button>
        }
    });
    html! {
        <>
            <p><b>{ format!("{} {verb} ", call.server_name) }<code>{ &call.handler_name }</code>
                { call.sender_and_fields.as_ref().map(|(sender, _)| format!(" from {sender}")) }
                    { "." }</b></p>
            <p>{ for line }{ match (&call.error, &call.sender_and_fields) {
                (Some(error), _) => html! { <code>{ &error.message }</code> },
                (None, Some((_, fields))) if fields != "{}" => html! {
                    <>{ "It got " }<code>{ fields }</code></>
                },
                _ => html! {},
            } }</p>
        </>
    }
}
