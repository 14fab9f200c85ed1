//! Lists a pattern's experiments. An experiment is a prepared run that demonstrates one thing. A
//! few appear under "Try these first", and then all follow by topic. While one is open, its title
//! and "Back to the story" appear above the story.

use super::about::about;
use crate::browser::href;
use crate::drawer::{Tab, on_show, use_drawer};
use crate::panel::Panel;
use patternscope::lesson::{Preset, Shows};
use patternscope::patterns::catalog;
use patternscope::session::Action;
use yew::prelude::*;

/// Number of experiments that are suggested.
const SUGGESTED: usize = 3;

fn is_current(panel: &Panel, preset: &Preset) -> bool {
    panel.session.experiment().is_some_and(|own| std::ptr::eq(own, preset))
}

/// The button below a hint that names a sweep.
#[component]
fn SweepButton() -> Html {
    let Some(drawer) = use_drawer() else { return html! {} };
    let onclick = on_show(&drawer, Tab::Measure);
    html! {
        <p><button class="inline" data-test="to-sweep" {onclick}>{ "Go to the sweep" }</button></p>
    }
}

/// The title of the current experiment and its hint about what to watch for, shown above the story.
pub fn current_experiment(panel: &Panel) -> Html {
    let Some(preset) = panel.session.experiment() else { return html! {} };
    let story = panel.session.story_link();
    let lesson = catalog().get(panel.session.declared.about.name);
    let sweeps = lesson.map_or(&[][..], |lesson| lesson.sweeps());
    let names_sweep = sweeps.iter().any(|sweep| preset.watch.contains(sweep.title));
    html! {
        <section class="what-if" aria-label="Experiment" data-test="what-if">
            <p class="kind">{ "Experiment" }
                <a href={href(&story)} data-test="default-story">{ "Back to the story" }</a></p>
            <h2>{ preset.title }</h2>
            <p data-test="watch">{ preset.watch }</p>
            if names_sweep {
                <SweepButton />
            }
        </section>
    }
}

fn link(panel: &Panel, preset: &Preset) -> Html {
    let href = href(&preset.opening(panel.session.declared.about.name));
    html! {
        <a {href} data-test="preset" aria-current={is_current(panel, preset).then_some("true")}>
            { preset.title }</a>
    }
}

fn list<'p>(panel: &Panel, presets: impl Iterator<Item = &'p Preset>) -> Html {
    let item = |preset| html! { <li>{ link(panel, preset) }</li> };
    html! { <ul class="links">{ for presets.map(item) }</ul> }
}

/// Returns the experiments that the pattern suggests, followed by all others.
fn ranked(panel: &Panel) -> Vec<&'static Preset> {
    let session = &panel.session;
    let ids = session.storyboard().map_or(&[][..], |storyboard| storyboard.suggested);
    let lesson = catalog().get(session.declared.about.name);
    let mut all: Vec<&Preset> = ids.iter().filter_map(|id| lesson?.experiment(id)).collect();
    for preset in session.declared.presets.iter().filter(|preset| !preset.link.is_empty()) {
        if !all.iter().any(|known| std::ptr::eq(*known, preset)) {
            all.push(preset);
        }
    }
    all
}

/// Returns the experiment after the current one, if both are in one topic.
fn sequel(panel: &Panel) -> Option<&'static Preset> {
    let (declared, current) = (&panel.session.declared, panel.session.experiment()?);
    let lesson = catalog().get(declared.about.name)?;
    let begins_topic = |preset: &Preset| {
        let mut firsts = lesson.topics().iter().filter_map(|topic| lesson.experiment(topic.id));
        firsts.any(|first| first.title == preset.title)
    };
    let at = declared.presets.iter().position(|preset| preset.title == current.title)?;
    let is_in_topic = declared.presets[..=at].iter().any(begins_topic);
    declared.presets.get(at + 1).filter(|next| is_in_topic && !begins_topic(next))
}

/// The experiments to try next, for the end of a story.
pub fn suggestions(panel: &Panel) -> Html {
    let next = sequel(panel);
    let is_other = |preset: &&Preset| {
        !is_current(panel, preset) && next.is_none_or(|next| next.title != preset.title)
    };
    list(panel, next.into_iter().chain(ranked(panel).into_iter().filter(is_other)).take(SUGGESTED))
}

/// A group of experiments, folded unless it holds the current one.
fn group(panel: &Panel, title: &str, hint: &str, presets: &[&Preset]) -> Html {
    let open = presets.iter().any(|preset| is_current(panel, preset));
    html! {
        if !presets.is_empty() {
            <details class="topic" {open}>
                <summary><span data-test="topic">{ title }</span>
                    <span class="soft">{ presets.len() }</span></summary>
                if !hint.is_empty() {
                    <p class="hint">{ hint }</p>
                }
                { list(panel, presets.iter().copied()) }
            </details>
        }
    }
}

/// Returns all experiments in groups, one for each topic. A topic has the id of the first
/// experiment in its group, and the group ends where the next one begins. Experiments before the
/// first topic form two more groups: "What the pattern claims" and "Broken rules".
fn groups(panel: &Panel) -> Vec<Html> {
    let declared = &panel.session.declared;
    let (mut ungrouped, mut all) = (declared.presets, Vec::new());
    let Some(lesson) = catalog().get(declared.about.name) else { return all };
    for topic in lesson.topics().iter().rev() {
        let first = lesson.experiment(topic.id).map(|preset| preset.title);
        let Some(at) = ungrouped.iter().position(|it| Some(it.title) == first) else { continue };
        all.push(group(
            panel,
            topic.title,
            topic.text,
            &ungrouped[at..].iter().collect::<Vec<_>>(),
        ));
        ungrouped = &ungrouped[..at];
    }
    let (broken, claims): (Vec<&Preset>, Vec<&Preset>) =
        ungrouped.iter().partition(|preset| preset.shows == Shows::Mistake);
    all.push(group(panel, "Broken rules", "", &broken));
    all.push(group(panel, "What the pattern claims", "", &claims));
    all.reverse();
    all
}

/// The way from a list back to the story, unless the story's run is open. From free play, it keeps
/// the learner's settings.
pub fn back_to_story(panel: &Panel) -> Html {
    let (story, label) = (panel.session.story_link(), "Back to the story");
    html! {
        if panel.session.live.is_some() {
            <p><button class="inline" data-test="back-to-story"
                onclick={panel.on(Action::BackToStory)}>{ label }</button></p>
        } else if !panel.session.link.same_experiment(&story) {
            <p><a href={href(&story)}>{ label }</a></p>
        }
    }
}

/// The list of experiments, and a description of the pattern.
pub fn experiments(panel: &Panel) -> Html {
    let card = |preset: &Preset| {
        html! { <li>{ link(panel, preset) }<p class="hint">{ preset.watch }</p></li> }
    };
    html! {
        <div class="column" data-test="presets">
            <div class="telling"><h2>{ "Experiments" }</h2></div>
            { back_to_story(panel) }
            <h3>{ "Try these first" }</h3>
            <ul class="suggested" data-test="suggested">
                { for ranked(panel).into_iter().take(SUGGESTED).map(card) }
            </ul>
            <h3>{ "All experiments" }</h3>
            { for groups(panel).into_iter() }
            { about(panel) }
        </div>
    }
}
