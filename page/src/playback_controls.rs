//! The playback bar: a timeline with a limited number of marks for faults and violations, play and
//! step buttons, the current time, the speed, and the drawer's button. An embedded run gets "Open
//! in patternscope" instead. The available speeds are in `crates/session/src/playback/mod.rs`.

use crate::browser::href;
use crate::drawer::DrawerButton;
use crate::panel::Panel;
use crate::stage::subtitle::time;
use crate::widgets::icon::icon;
use crate::widgets::live_region::timeline_speech;
use crate::widgets::undo::UndoButton;
use lesson::SortedSet;
use lesson::run::trace::RecordKind;
use patternscope::guide::offered_links::full_page;
use session::{Action, Move, Pace, Play, SPEEDS, Session};
use view::format_length;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// Maximum number of marks on the scrubber. More could not be told apart.
const MARKS_MAX: usize = 240;

/// The playback bar of the frame.
pub fn playback_bar(panel: &Panel) -> Html {
    html! {
        <footer class="transport recorded" aria-label="Playback">
            { scrubber(panel) }
            { buttons(panel) }
            { time(&panel.session) }
            if offers_undo(&panel.session) {
                <UndoButton />
            }
            { speed(panel, "speed") }
            <DrawerButton />
        </footer>
    }
}

/// Whether the bar has Undo. After a changed setting or a fault a card has it, and in a run as
/// the story opens it, the last step was only the move to that run.
fn offers_undo(session: &Session) -> bool {
    let is_offered = session.story().detour_origin().is_some() && !session.story().is_changed();
    let is_written = session.story().is_unchanged_original() || is_offered;
    !session.settings().has_changed_setting() && !session.story().has_what_if() && !is_written
}

/// The playback bar of an embedded run.
pub fn embedded_bar(panel: &Panel) -> Html {
    html! {
        <footer class="transport" aria-label="Playback">
            { buttons(panel) }
            { speed(panel, "speed") }
            { scrubber(panel) }
            <a class="button small" href={href(&full_page(&panel.session))} target="_blank"
                rel="noopener" data-test="whole-page">{ "Open in patternscope" }</a>
        </footer>
    }
}

/// The button that plays and pauses.
pub fn play_button(panel: &Panel) -> Html {
    let (label, name) =
        if panel.session.transport.can_pause() { ("Pause", "pause") } else { ("Play", "play") };
    html! {
        <button class="button play" aria-label={label} title={label} data-test="play"
            onclick={panel.on(Play::Toggle)}>{ icon(name) }<span>{ label }</span></button>
    }
}

/// The buttons that play, pause and step.
pub fn buttons(panel: &Panel) -> Html {
    html! { <div class="buttons">{ play_button(panel) }{ step_buttons(panel, "") }</div> }
}

/// The buttons that step. `modifier` precedes the arrow keys in their tooltips.
pub fn step_buttons(panel: &Panel, modifier: &str) -> Html {
    let has_earlier = panel.session.acting().can_step_back();
    let has_later = panel.session.acting().can_step_forward();
    html! {
        <>
            <button class="button back" aria-label="Step back"
                title={format!("One step back: {modifier}←")}
                data-test="back" aria-disabled={(!has_earlier).then_some("true")}
                onclick={has_earlier.then(|| panel.on(Play::StepBack))}>
                { icon("previous") }</button>
            <button class="button forward" aria-label="Step forward"
                title={format!("One step on: {modifier}→")}
                data-test="forward" aria-disabled={(!has_later).then_some("true")}
                onclick={has_later.then(|| panel.on(Play::Step))}>
                <span>{ "Step" }</span>{ icon("next") }</button>
        </>
    }
}

/// The list of speeds. `test` is its test id.
pub fn speed(panel: &Panel, test: &'static str) -> Html {
    speed_list(
        panel.session.transport.speed(),
        test,
        panel.send.reform(|it| Action::Pace(Pace::Speed(it))),
    )
}

/// Like [`speed`], for any clock.
pub fn speed_list(current: u16, test: &'static str, set: Callback<u16>) -> Html {
    let onchange = set.reform(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        select.value().parse().unwrap_or(100)
    });
    let option = |speed: u16| {
        let text = format!("{} speed", speed_factor(speed));
        html! { <option value={speed.to_string()} selected={speed == current}>{ text }</option> }
    };
    html! {
        <select class="speed" aria-label="Speed" data-test={test} {onchange}>
            { for SPEEDS.into_iter().map(option) }
        </select>
    }
}

/// Formats a speed in percent as a factor, such as "½×".
pub fn speed_factor(speed: u16) -> String {
    match speed {
        25 => "¼×".to_string(),
        50 => "½×".to_string(),
        _ => format!("{}×", speed / 100),
    }
}

fn scrubber(panel: &Panel) -> Html {
    let session = &panel.session;
    let (cursor, last) = (session.cursor(), session.trace.last());
    let oninput = panel.send.reform(|event: InputEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        Action::Move(Move::To(input.value().parse().unwrap_or(0)))
    });
    // Set `--done` on the input, not on its parent, or every step would restyle all the marks.
    let done = format!("--done:{}%", percent(cursor, last));
    let text = format!("event {cursor} of {last}: {}", session.trace.record(cursor).text);
    let (now, text) = timeline_speech((!session.transport.can_pause()).then_some(text));
    html! {
        <div class="scrub">
            <input type="range" style={done} min="0" max={last.to_string()} step="1"
                value={cursor.to_string()} {oninput} aria-label="Event" aria-valuetext={text}
                aria-valuenow={now} data-test="scrub" />
            <Marks all={marks(session)} {last} />
            <p class="where" data-test="position">{ format!("event {cursor} / {last}") }</p>
        </div>
    }
}

fn percent(event: u32, last: u32) -> String {
    format_length(f64::from(event) * 100.0 / f64::from(last.max(1)))
}

#[derive(Properties, PartialEq)]
struct MarksProps {
    /// The event index and the CSS class of each mark.
    all: Vec<(u32, &'static str)>,
    last: u32,
}

/// The marks on the scrubber. They are a separate component because they rarely change during
/// playback.
#[component]
fn Marks(MarksProps { all, last }: &MarksProps) -> Html {
    let mark = |&(at, class): &(u32, &'static str)| {
        html! { <i {class} style={format!("left:{}%", percent(at, *last))}></i> }
    };
    html! { <div class="marks" aria-hidden="true">{ for all.iter().map(mark) }</div> }
}

/// Returns the scrubber's marks: the violations and faults that the reader has reached, and a
/// teacher's notes.
fn marks(session: &Session) -> Vec<(u32, &'static str)> {
    let trace = &session.trace;
    let last_visible = session.story().last_revealed_event().unwrap_or(trace.last());
    let notes: Vec<u32> = session.reading.notes().iter().map(|note| note.event).collect();
    let kind = |at: u32| {
        let record = trace.record(at);
        let stays_broken =
            |it: &u32| !session.story().will_restore(trace.verdicts[*it as usize].name);
        if at <= last_visible && record.violated_guarantees.iter().any(stays_broken) {
            Some("break")
        } else if at <= last_visible && record.kind == RecordKind::Fault {
            Some("fault")
        } else {
            notes.contains(&at).then_some("beat")
        }
    };
    let mut candidates: SortedSet<u32> =
        trace.faults_and_violations().iter().copied().take(MARKS_MAX).collect();
    candidates.extend(notes.iter().copied().filter(|at| *at <= trace.last()));
    let all = candidates.into_iter().filter_map(|at| Some((at, kind(at)?)));
    all.take(MARKS_MAX).collect()
}
