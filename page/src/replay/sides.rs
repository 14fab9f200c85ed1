//! The sides of a playback, each with its label, its scene and its outcome, and their subtitle. A
//! narrow window shows one side with a switch, and so does a run that needs the whole width. The
//! switch follows the side that acts.

use super::clock::Clock;
use super::scene::{self, SideView};
use super::staging::Staged;
use crate::browser::href;
use crate::by_address::ByAddress;
use crate::text::prose;
use crate::widgets::icon::icon;
use crate::widgets::live_region::Announcement;
use session::trade_offs::{DemonstrationRun, Playback, PlaybackKind, SIDE_LABELS};
use yew::prelude::*;

/// Time in ms that a text must rest before a screen reader is told, so that a drag is silent.
const ANNOUNCE_AFTER_MS: u32 = 250;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub clock: Clock,
    pub staged: Staged,
}

#[component]
pub fn Sides(props @ Props { clock, staged }: &Props) -> Html {
    let (playback, position) = (&*clock.playback.0, clock.position);
    let sides = || playback.demonstration.runs.iter().enumerate();
    let (has_ended, is_pair) = (position >= playback.stop_position, sides().len() > 1);
    let is_change = playback.kind == PlaybackKind::SettingChange;
    let actor = playback.acting_side(position);
    // The reader's choice holds until another side acts.
    let occasion = (ByAddress(playback.demonstration.clone()), actor);
    let switched = use_state(|| None);
    let chosen = match &*switched {
        Some((of, index)) if *of == occasion => *index,
        _ => actor.unwrap_or(if is_change && has_ended { sides().len() - 1 } else { 0 }),
    };
    let option = |(index, side): (usize, &DemonstrationRun)| {
        let (switched, occasion) = (switched.setter(), occasion.clone());
        let ending = if is_change { &side.outcome.timeline_label } else { &side.outcome.text };
        html! {
            <button aria-pressed={(index == chosen).to_string()}
                data-test={format!("show-switch-{index}")}
                onclick={move |_: MouseEvent| switched.set(Some((occasion.clone(), index)))}>
                <span>{ name(playback, index) }{ " " }<b>{ &side.label }</b></span>
                if playback.is_outcome_revealed(index, position) { <small>{ ending }</small> }
            </button>
        }
    };
    let class = classes!("show-sides", (is_pair && staged.is_alone).then_some("switched"));
    html! {
        <>
            <div {class} ref={staged.area.clone()}>
                { for sides().map(|(index, _)| side(props, index, chosen)) }</div>
            if is_pair {
                <div class="show-switch" role="group" aria-label="Side">
                    { for sides().map(option) }</div>
            }
            { subtitle(clock) }
            <Announcement text={spoken(clock)} test="show-status" delay_ms={ANNOUNCE_AFTER_MS} />
        </>
    }
}

/// Returns what a screen reader hears: the outcomes at the stop, and elsewhere the subtitle of a
/// step. Subtitles that go by during playback are not announced.
fn spoken(clock: &Clock) -> String {
    let (playback, position) = (&*clock.playback.0, clock.position);
    let has_ended =
        position == playback.stop_position || clock.is_playing && position > playback.stop_position;
    let outcomes = if has_ended { outcomes(playback) } else { String::new() };
    if clock.is_playing || !outcomes.is_empty() {
        return outcomes;
    }
    let words = words(clock);
    // Other playbacks open at their start.
    if words.is_empty() && position == 0.0 && playback.kind == PlaybackKind::SettingChange {
        return "At the start.".to_string();
    }
    match speaker(clock) {
        Some(speaker) => format!("{speaker}: {words}"),
        None => words,
    }
}

fn outcomes(playback: &Playback) -> String {
    let told = |(index, side): (usize, &DemonstrationRun)| {
        let name = name(playback, index).map_or_else(String::new, |name| format!("{name}, "));
        format!("{name}{}: {} ", side.label, side.outcome.text)
    };
    let sides = playback.demonstration.runs.iter().enumerate();
    sides.filter(|(_, side)| !side.outcome.text.is_empty()).map(told).collect()
}

/// Returns the words before the label of a side.
pub fn name(playback: &Playback, index: usize) -> Option<&'static str> {
    match playback.kind {
        PlaybackKind::SettingChange if playback.demonstration.runs.len() > 1 => {
            Some(SIDE_LABELS[index])
        }
        PlaybackKind::SettingChange => Some("One of the counted runs"),
        PlaybackKind::Excerpts => None,
    }
}

/// The side with this `index`. `chosen` is the one that shows if there is no room for both.
fn side(Props { clock, staged }: &Props, index: usize, chosen: usize) -> Html {
    let (playback, position) = (&*clock.playback.0, clock.position);
    let side = &playback.demonstration.runs[index];
    let (event, _) = playback.event_and_time(index, position);
    let scene = playback.scene_at(index, position);
    let props = scene::Props { playback: clock.playback.clone(), index, event, scene };
    let picture = match &staged.view {
        _ if !staged.is_measured => html! { <div class="show-scene"></div> },
        Some(view) => view.show.emit(props),
        None => html! { <SideView ..props /> },
    };
    let is_idle = playback.is_side_waiting(index, position);
    let is_acting =
        playback.demonstration.runs.len() > 1 && playback.is_side_waiting(1 - index, position);
    let class = classes!(
        "show-side",
        (playback.kind == PlaybackKind::SettingChange && index == 1).then_some("now"),
        (index == chosen).then_some("chosen"),
        is_idle.then_some("idle"),
        is_acting.then_some("acting"),
        playback.is_outcome_revealed(index, position).then_some("arrived"),
        (position >= playback.stop_position).then_some("ended"),
        side.is_worse.then_some("worse"),
    );
    html! {
        <section {class} data-test={format!("show-side-{index}")}>
            if let Some(name) = name(playback, index) {
                <h3>
                    <span>{ name }</span>{ " " }<b>{ &side.label }</b>
                    if let Some(time) = playback.resting_time(index, position) {
                        <small>{ " at " }{ playback.format_time(time) }</small>
                    }
                </h3>
            } else if !side.label.is_empty() {
                <h3><b>{ &side.label }</b>{ open_link(side, event) }</h3>
            }
            { picture }
            if !side.outcome.text.is_empty() {
                <p class="show-outcome" data-test={format!("show-outcome-{index}")}>
                    <span>{ &side.outcome.text }</span></p>
            }
        </section>
    }
}

/// Returns the words about the current move.
pub fn words(clock: &Clock) -> String {
    clock.playback.0.subtitle(clock.position).unwrap_or_default()
}

/// Returns the name of the side that the subtitle is about, unless it is about both.
pub fn speaker(clock: &Clock) -> Option<&str> {
    let playback = &*clock.playback.0;
    let actor = playback.subtitled_side(clock.position)?;
    Some(name(playback, actor).unwrap_or(&playback.demonstration.runs[actor].label))
}

/// The subtitle below the sides.
fn subtitle(clock: &Clock) -> Html {
    let (playback, words) = (&*clock.playback.0, words(clock));
    let is_resting = clock.position == 0.0 || clock.position >= playback.end_position;
    html! {
        <section class={classes!("show-words", is_resting.then_some("resting"))}
            aria-label="What happened">
            <p>
                if let Some(speaker) = speaker(clock) {
                    <b data-test="speaker">{ speaker }</b>{ " " }
                }
                <span data-test="caption">{ prose(&words) }</span>
            </p>
        </section>
    }
}

/// The link that opens a side's run in its own pattern, at `event`.
fn open_link(side: &DemonstrationRun, event: u32) -> Html {
    let mut link = side.link.clone();
    link.cursor_event = Some(event.to_string());
    html! {
        <a href={href(&link)} data-test="open-run"
            aria-label={format!("Open this run: {}", side.label)}>
            { "Open this run" }{ icon("right") }</a>
    }
}
