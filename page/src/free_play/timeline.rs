//! The controls of free play's playback bar: pause and step, the clock's state and speed, and a
//! timeline that rewinds the run and marks the feed's entries.

use super::icons::{glyph, tone};
use crate::panel::Panel;
use crate::playback_controls::{buttons, play_button};
use crate::text::prose;
use crate::widgets::live_region::timeline_speech;
use crate::widgets::size::use_size;
use lesson::live::{ActionStyle, LiveRun, duration};
use lesson::run::trace::RecordKind;
use session::{Action, CRAWL_SPEED_PERCENT, Live, LiveClock, Move, Pace, Play, SPEEDS, Session};
use sim::{Span, Time};
use view::format_length;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Maximum number of marks. The newest are kept.
const MARKS_MAX: usize = 24;
/// Minimum distance between the centers of two marks, in CSS pixels.
const MARK_PX: f64 = 21.0;
/// Number of positions on the timeline.
const STEPS: u64 = 1_000;
const REPLAY_RULE: &str = "Changing a setting replays your actions.";

/// A state of the clock other than "Live" and "Paused", with its label and its CSS class.
#[derive(Copy, Clone)]
pub enum State {
    /// Shown in place of "Live".
    Running(&'static str, &'static str),
    /// Shown at any time, even after a rewind.
    Fixed(&'static str, &'static str),
}

/// The controls in a single row, for a challenge or a projector. `last` ends the row.
pub fn compact(panel: &Panel, special: Option<State>, last: Html) -> Html {
    let class = classes!("live-timeline", (!panel.session.is_playing()).then_some("paused"));
    html! {
        <footer {class} aria-label="Playback">
            <div class="buttons">{ play_button(panel) }</div>
            { clock_controls(panel, special, Html::default()) }
            { last }
        </footer>
    }
}

/// The controls of the page. `news` takes the place of the usual sentence.
pub fn controls(panel: &Panel, special: Option<State>, news: Option<Html>) -> Html {
    let sentence = news.unwrap_or_else(|| usual_sentence(&panel.session));
    html! { <>{ buttons(panel) }{ clock_controls(panel, special, sentence) }</> }
}

/// Says how a paused run goes on. `test` is the hint's test id.
pub fn play_hint(session: &Session, test: &'static str) -> Html {
    html! {
        if !session.is_playing() && !session.acting().has_reached_limit() {
            <b class="play-hint" data-test={test}>{ "Press Play, or step to the next change. " }</b>
        }
    }
}

/// The event at which the run is paused, or else the hint and the rule about replays. After a step,
/// the subtitle has the event.
fn usual_sentence(session: &Session) -> Html {
    let event = stepped_event(session);
    html! {
        <>
            <span class={session.playback().is_live_after_step().then_some("hidden")}
                aria-live="polite"
                data-test="stepped-event">{ event.map(prose) }</span>
            if event.is_none() && !session.playback().is_live_after_step() {
                { play_hint(session, "play-hint") }
                <span data-test="replay-rule">{ REPLAY_RULE }</span>
            }
        </>
    }
}

/// Describes the event at which the clock is paused, unless it is an action, which the feed tells.
fn stepped_event(session: &Session) -> Option<&str> {
    let record = session.trace.record(session.cursor());
    let is_action = matches!(record.kind, RecordKind::Command | RecordKind::Fault);
    let is_reached =
        record.time == session.intervention_time() && record.time > session.acting().live_start();
    (!session.is_playing() && is_reached && !is_action).then_some(record.text.as_str())
}

fn clock_controls(panel: &Panel, special: Option<State>, sentence: Html) -> Html {
    let session = &panel.session;
    let (Some(run), Some(clock)) = (session.trace.live(), session.live()) else { return html! {} };
    html! {
        <>
            <div class="caption">
                <p class="time" data-test="time" data-us={clock.now.0.to_string()}>
                    { duration(Span(clock.now.0)) }</p>
                { state(panel, clock, special) }
                <p class="sentence">{ sentence }</p>
            </div>
            { speed(panel, "speed") }
            { scrubber(panel, run, clock) }
        </>
    }
}

/// The clock's state, or the way back from the past.
fn state(panel: &Panel, clock: LiveClock, special: Option<State>) -> Html {
    let (send, is_playing) = (panel.send.clone(), panel.session.is_playing());
    let back_to_live = move |_: MouseEvent| {
        send.emit(Action::Move(Move::End));
        if !is_playing {
            send.emit(Action::Play(Play::Toggle));
        }
    };
    let (label, color) = match special {
        Some(State::Fixed(label, color)) => (label, color),
        _ if !is_playing => ("Paused", "soft"),
        Some(State::Running(label, color)) => (label, color),
        None => ("Live", "tone-good"),
    };
    html! {
        if clock.is_rewound() && !matches!(special, Some(State::Fixed(..))) {
            <button class="button small" data-test="back-to-live" onclick={back_to_live}>
                { "Back to live" }</button>
        } else {
            <span class={classes!("live-state", color)} data-test="state">{ label }</span>
        }
    }
}

/// The list of speeds. `test` is its test id.
pub fn speed(panel: &Panel, test: &'static str) -> Html {
    let Some(run) = panel.session.trace.live() else { return html! {} };
    html! {
        <Speed slowdown_tenths={run.setup.slowdown_tenths}
            percent={panel.session.acting().clock_speed()}
            send={panel.send.clone()} {test} />
    }
}

#[derive(Properties, PartialEq)]
struct SpeedProps {
    slowdown_tenths: u64,
    percent: u16,
    send: Callback<Action>,
    test: &'static str,
}

#[component]
fn Speed(SpeedProps { slowdown_tenths, percent, send, test }: &SpeedProps) -> Html {
    let onchange = send.reform(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        Action::Pace(Pace::Speed(select.value().parse().unwrap_or(100)))
    });
    let option = |speed: u16| {
        let slowdown = *slowdown_tenths as f64 * 10.0 / f64::from(speed);
        let text = match slowdown {
            ..0.95 => format!("{}× faster", format_length(1.0 / slowdown)),
            ..1.05 => "Real time".to_string(),
            _ => format!("{}× slower", format_length(slowdown)),
        };
        html! { <option value={speed.to_string()} selected={speed == *percent}>{ text }</option> }
    };
    html! {
        <select class="speed" aria-label="Speed" data-test={*test} {onchange}>
            { for [CRAWL_SPEED_PERCENT].into_iter().chain(SPEEDS).map(option) }
        </select>
    }
}

fn scrubber(panel: &Panel, run: &LiveRun, clock: LiveClock) -> Html {
    let start = panel.session.acting().live_start();
    let length = clock.latest_reached.since(start).0;
    let step_of = |time: Time| (time.since(start).0 * STEPS).checked_div(length).unwrap_or(STEPS);
    let oninput = panel.send.reform(move |event: InputEvent| {
        let step: u64 =
            event.target_unchecked_into::<HtmlInputElement>().value().parse().unwrap_or(0);
        Action::Live(Live::Seek(Time(start.0 + length * step / STEPS)))
    });
    let marks = run.journal.timeline_marks(clock.latest_reached).rev().take(MARKS_MAX);
    let marks: Vec<_> = marks.map(|(time, style)| (step_of(time), style)).collect();
    let done = format!("--done:{}%", percent(step_of(clock.now)));
    let resting_at = (!panel.session.is_playing()).then(|| duration(Span(clock.now.0)));
    let (now, spoken) = timeline_speech(resting_at);
    html! {
        <div class="scrub">
            <input type="range" style={done} min="0" step="5"
                max={STEPS.to_string()} value={step_of(clock.now).to_string()} {oninput}
                aria-label="Time" aria-valuenow={now} aria-valuetext={spoken} data-test="scrub" />
            <Marks {marks} />
        </div>
    }
}

fn percent(step: u64) -> String {
    format_length(step as f64 * 100.0 / STEPS as f64)
}

#[derive(Properties, PartialEq)]
struct MarksProps {
    /// The position and the look of each mark, newest first.
    marks: Vec<(u64, ActionStyle)>,
}

#[component]
fn Marks(MarksProps { marks }: &MarksProps) -> Html {
    let root = use_node_ref();
    let marks = spaced(marks, use_size(&root).0).into_iter();
    let marks = marks.map(|(step, look)| html! { <Mark {step} {look} /> });
    html! { <div ref={root} class="live-marks" aria-hidden="true">{ for marks }</div> }
}

/// Returns marks that do not overlap on a timeline of this width. Incidents are kept first, then
/// faults, and among equals the oldest, so that a new mark does not displace one of its kind.
fn spaced(marks: &[(u64, ActionStyle)], width: f64) -> Vec<(u64, ActionStyle)> {
    let rank = |style| ["is-incident", "is-fault"].iter().position(|it| *it == tone(style));
    let is_apart = |a: u64, b: u64| a.abs_diff(b) as f64 * width >= MARK_PX * STEPS as f64;
    let mut kept: Vec<(u64, ActionStyle)> = Vec::new();
    for wanted in [Some(0), Some(1), None] {
        for &(step, style) in marks.iter().rev().filter(|(_, style)| rank(*style) == wanted) {
            if kept.iter().all(|(other, _)| is_apart(step, *other)) {
                kept.push((step, style));
            }
        }
    }
    kept
}

#[derive(Properties, PartialEq)]
struct MarkProps {
    step: u64,
    look: ActionStyle,
}

/// A mark. Late in a run, only a few of them move at a time.
#[component]
fn Mark(MarkProps { step, look }: &MarkProps) -> Html {
    let place = format!("left:{}%", percent(*step));
    html! { <i class={tone(*look)} style={place}>{ glyph(*look) }</i> }
}
