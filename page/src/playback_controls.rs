//! The playback bar: play and step buttons, speed menu, event counter, and a scrubber with a
//! limited number of marks for faults, violations and story parts. An embedded run also gets "Open
//! in patternscope". The available speeds are in `crates/session/src/playback.rs`.

use crate::browser::href;
use crate::panel::Panel;
use crate::story::next_button;
use crate::text;
use crate::widgets::icon::icon;
use crate::widgets::undo::Undo;
use patternscope::lesson::SortedSet;
use patternscope::link::Link;
use patternscope::run::trace::RecordKind;
use patternscope::session::{Action, SPEEDS, Session};
use patternscope::view::number;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The scrubber marks every event in runs of up to this many events.
const MARK_ALL: u32 = 80;
/// Maximum number of marks on the scrubber. More could not be told apart.
const MARKS_MAX: usize = 240;

/// The playback bar at the bottom of a pattern's page.
pub fn playback_controls(panel: &Panel) -> Html {
    let session = &panel.session;
    let (cursor, last) = (session.cursor, session.trace.last());
    let button = |label: &'static str, name: &'static str, action: Action, off: bool| {
        html! {
            <button class="round" aria-label={label} title={label} data-test={name}
                onclick={panel.on(action)} disabled={off}>{ icon(name) }</button>
        }
    };
    let (play, icon_name) = if session.playing { ("Pause", "pause") } else { ("Play", "play") };
    let now = session.trace.record(cursor).time;
    html! {
        <footer class="transport" aria-label="Transport">
            <div class="buttons">
                { button("To the start", "first", Action::Home, cursor == 0) }
                { button("Step back", "back", Action::Step(-1), cursor == 0) }
                <button class="round big" aria-label={play} title={play} data-test="play"
                    onclick={panel.on(Action::TogglePlay)}>{ icon(icon_name) }</button>
                { button("Step forward", "forward", Action::Step(1), cursor == last) }
                { button("To the end", "last", Action::End, cursor == last) }
            </div>
            if !session.embedded() {
                <Undo />
            }
            { speed(panel) }
            { scrubber(panel) }
            <p class="where mono" data-test="position">
                <span class="count">
                    <span class="word">{ "event " }</span>{ format!("{cursor} / {last}") }</span>
                <span class="clock">{ text::time(now) }</span>
            </p>
            if session.embedded() {
                <a class="button small" href={full_page_href(session)} target="_blank"
                    rel="noopener"
                    data-test="whole-page">{ "Open in patternscope" }</a>
            } else if session.exercise.is_none() {
                // Repeat the story's Next button here, because on a phone the story may be in a
                // hidden tab.
                { next_button(panel, "next-part") }
            }
        </footer>
    }
}

/// Returns the link to the full page at the current moment.
fn full_page_href(session: &Session) -> String {
    href(&Link { embed: None, ..session.link.clone() })
}

fn speed(panel: &Panel) -> Html {
    let onchange = panel.send.reform(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        Action::Speed(select.value().parse().unwrap_or(100))
    });
    let current = panel.session.speed;
    let option = |speed: u16| {
        let text = match speed {
            25 => "¼×".to_string(),
            50 => "½×".to_string(),
            _ => format!("{}×", speed / 100),
        };
        html! { <option value={speed.to_string()} selected={speed == current}>{ text }</option> }
    };
    html! {
        <select class="speed mono" aria-label="Speed" data-test="speed" {onchange}>
            { for SPEEDS.into_iter().map(option) }
        </select>
    }
}

fn scrubber(panel: &Panel) -> Html {
    let session = &panel.session;
    let (cursor, last) = (session.cursor, session.trace.last());
    let oninput = panel.send.reform(|event: InputEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        Action::Go(input.value().parse().unwrap_or(0))
    });
    // Set `--done` on the input, not on its parent, or every step would restyle all the marks.
    let done = format!("--done:{}%", percent(cursor, last));
    let text = format!("event {cursor} of {last}: {}", session.trace.record(cursor).text);
    html! {
        <div class="scrub">
            <input type="range" style={done} min="0" max={last.to_string()} step="1"
                value={cursor.to_string()} {oninput} aria-label="Event" aria-valuetext={text}
                data-test="scrub" />
            <Marks all={marks(session)} {last} />
        </div>
    }
}

fn percent(event: u32, last: u32) -> String {
    number(f64::from(event) * 100.0 / f64::from(last.max(1)))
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

/// Returns the scrubber's marks: violations, faults, story parts, and every event of a short run.
fn marks(session: &Session) -> Vec<(u32, &'static str)> {
    let trace = &session.trace;
    let last_visible = session.until().unwrap_or(trace.last());
    let parts = trace.beats.iter().filter_map(|part| part.at).filter(|_| !session.hides_story());
    let story_events: Vec<u32> = parts.chain(session.notes().iter().map(|note| note.at)).collect();
    let kind = |at: u32| {
        let record = trace.record(at);
        // Do not reveal violations that the reader has not reached.
        if at > last_visible {
            story_events.contains(&at).then_some("beat")
        } else if !record.breaks.is_empty() {
            Some("break")
        } else if record.kind == RecordKind::Fault {
            Some("fault")
        } else if story_events.contains(&at) {
            Some("beat")
        } else {
            (trace.last() <= MARK_ALL).then_some("event")
        }
    };
    let mut candidates: SortedSet<u32> = if trace.last() <= MARK_ALL {
        (0..=trace.last()).collect()
    } else {
        trace.faults_and_violations().iter().copied().take(MARKS_MAX).collect()
    };
    candidates.extend(story_events.iter().copied().filter(|at| *at <= trace.last()));
    let all = candidates.into_iter().filter_map(|at| Some((at, kind(at)?)));
    all.take(MARKS_MAX).collect()
}
