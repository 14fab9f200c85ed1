//! The sides of a playback, each with its label, its scene and its outcome. A narrow window shows
//! one side with a switch, and so does a run that needs the whole width.

use super::clock::Clock;
use super::scene::{self, SideView, needs_width};
use crate::browser::href;
use crate::widgets::icon::icon;
use patternscope::session::clip::described;
use patternscope::session::trade_offs::{PlaybackKind, SIDES, Side};
use yew::prelude::*;

/// The length of a scene's transition in ms: the most while it plays, and after a step.
const PLAYING_MS: f64 = 1_600.0;
const STEP_MS: f64 = 700.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub clock: Clock,
    #[prop_or_default]
    pub view: Option<scene::View>,
}

#[component]
pub fn Sides(Props { clock, view }: &Props) -> Html {
    let (playback, position) = (&*clock.playback.0, clock.position);
    let sides = || playback.shown.sides.iter().enumerate();
    let (has_outcomes, is_pair) = (position >= playback.stop, sides().len() > 1);
    let is_change = playback.kind == PlaybackKind::Change;
    let is_alone =
        *use_memo(clock.playback.clone(), |_| !is_pair || sides().any(|it| needs_width(it.1)));
    let switched = use_state(|| None);
    let chosen = match &*switched {
        Some((of, index)) if *of == clock.playback => *index,
        _ if is_change => sides().len() - 1,
        _ => 0,
    };
    let name = |index: usize| match playback.kind {
        PlaybackKind::Change if is_pair => Some(SIDES[index]),
        PlaybackKind::Change => Some("One of the counted runs"),
        PlaybackKind::Excerpts => None,
    };
    let side = |(index, side): (usize, &Side)| {
        let rest = playback.rest(index, position).filter(|_| clock.is_playing);
        let rest = rest.map_or(STEP_MS, |ms| ms.min(PLAYING_MS));
        let moment = playback.moment(index, position);
        let duration_ms = rest * 100.0 / f64::from(clock.speed);
        let props =
            scene::Props { playback: clock.playback.clone(), index, is_alone, moment, duration_ms };
        let picture = match view {
            Some(view) => view.emit(props),
            None => html! { <SideView ..props /> },
        };
        let class = classes!(
            "show-side",
            (is_change && index == 1).then_some("now"),
            (index == chosen).then_some("chosen"),
            has_outcomes.then_some("ended"),
            side.is_worse.then_some("worse"),
        );
        html! {
            <section {class} data-test={format!("show-side-{index}")}>
                if let Some(name) = name(index) {
                    <h3>
                        <span>{ name }</span>{ " " }<b>{ &side.label }</b>
                        if playback.is_held(index, position) {
                            <small>{ " at " }{ playback.text(playback.outcomes[index]) }</small>
                        }
                    </h3>
                } else if !side.label.is_empty() {
                    <h3><b>{ &side.label }</b>{ open_link(side, moment.0) }</h3>
                }
                { picture }
                if is_pair && !is_change && !has_outcomes {
                    <p class="show-event">{ described(side.trace.record(moment.0)) }</p>
                } else if !side.outcome.text.is_empty() {
                    <p class="show-outcome" data-test={format!("show-outcome-{index}")}>
                        <span>{ &side.outcome.text }</span></p>
                }
            </section>
        }
    };
    let option = |(index, side): (usize, &Side)| {
        let (switched, of) = (switched.setter(), clock.playback.clone());
        let ending = if is_change { &side.outcome.mark } else { &side.outcome.text };
        html! {
            <button aria-pressed={(index == chosen).to_string()}
                data-test={format!("show-switch-{index}")}
                onclick={move |_: MouseEvent| switched.set(Some((of.clone(), index)))}>
                <span>{ name(index) }{ " " }<b>{ &side.label }</b></span>
                if has_outcomes { <small>{ ending }</small> }
            </button>
        }
    };
    let told = |(index, side): (usize, &Side)| {
        let name = name(index).map_or_else(String::new, |name| format!("{name}, "));
        format!("{name}{}: {} ", side.label, side.outcome.text)
    };
    let ended = sides().filter(|(_, side)| has_outcomes && !side.outcome.text.is_empty());
    html! {
        <>
            <div class={classes!("show-sides", (is_pair && is_alone).then_some("switched"))}>
                { for sides().map(side) }</div>
            if is_pair {
                <div class="show-switch" role="group" aria-label="Side">
                    { for sides().map(option) }</div>
            }
            <p class="hidden" role="status" data-test="show-status">
                { ended.map(told).collect::<String>() }</p>
        </>
    }
}

/// The link that opens a side's run in its own pattern, at `event`.
fn open_link(side: &Side, event: u32) -> Html {
    let mut link = side.link.clone();
    link.at = Some(event.to_string());
    html! {
        <a href={href(&link)} data-test="open-run"
            aria-label={format!("Open this run: {}", side.label)}>
            { "Open this run" }{ icon("right") }</a>
    }
}
