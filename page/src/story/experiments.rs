//! Experiments: prepared runs that each show one thing, a link each.

use super::about::about;
use crate::address::href;
use crate::panel::Panel;
use patternscope::lesson::{Link, Preset, Shows};
use patternscope::patterns::catalog;
use yew::prelude::*;

/// So many are offered at the end of a story.
const BEST: usize = 4;

/// The link of an experiment.
pub fn link(pattern: &str, preset: &Preset) -> Link {
    Link::parse(&format!("{pattern}?{}", preset.link))
}

/// The experiment that is shown, if it is one of them.
pub(super) fn current(panel: &Panel) -> Option<&'static Preset> {
    let declared = &panel.session.declared;
    let here = panel.session.link.experiment();
    let own = |preset: &&Preset| link(declared.about.name, preset).experiment() == here;
    declared.presets.iter().find(own)
}

/// What this experiment is there to show, above the story: who came by its link sees no list.
/// The default story is what it is, also where it shows a claim.
pub fn what_if(panel: &Panel) -> Html {
    let story = Link::of(panel.session.declared.about.name);
    let told = current(panel).filter(|_| panel.session.link.experiment() != story);
    let told = told.filter(|_| panel.session.chapter().is_none());
    let Some(preset) = told else { return html! {} };
    html! {
        <section class="what-if" aria-label="Experiment" data-test="what-if">
            <p class="kind">{ "Experiment" }</p>
            <h2>{ preset.title }</h2>
            <p data-test="watch">{ preset.watch }</p>
            <p><a href={format!("#{story}")} data-test="default-story">{ "Back to the story" }</a>
            </p>
        </section>
    }
}

fn item(panel: &Panel, preset: &'static Preset) -> Html {
    let is_here = current(panel).is_some_and(|own| std::ptr::eq(own, preset));
    let href = href(&link(panel.session.declared.about.name, preset));
    html! {
        <li>
            <a {href} data-test="preset" aria-current={is_here.then_some("true")}>
                { preset.title }</a>
        </li>
    }
}

/// The first few, for who has come to the end of the story.
pub fn best(panel: &Panel) -> Html {
    let own = current(panel);
    let other = |preset: &&'static Preset| {
        !preset.link.is_empty() && !own.is_some_and(|own| std::ptr::eq(own, *preset))
    };
    let all = panel.session.declared.presets.iter().filter(other).take(BEST);
    html! { <ul class="links">{ for all.map(|preset| item(panel, preset)) }</ul> }
}

/// The experiments before the first topic, and the others under their headings.
fn topics(panel: &Panel) -> (&'static [Preset], Vec<Html>) {
    let declared = &panel.session.declared;
    let (mut before, mut all) = (declared.presets, Vec::new());
    let Some(lesson) = catalog().get(declared.about.name) else { return (before, all) };
    for topic in lesson.topics().iter().rev() {
        let first = lesson.experiment(topic.id).map(|preset| preset.title);
        let Some(at) = before.iter().position(|it| Some(it.title) == first) else { continue };
        all.push(html! {
            <>
                <h3 data-test="topic">{ topic.title }</h3>
                <p class="hint">{ topic.text }</p>
                <ul class="links">{ for before[at..].iter().map(|it| item(panel, it)) }</ul>
            </>
        });
        before = &before[..at];
    }
    all.reverse();
    (before, all)
}

/// All of them, what the pattern claims first; and what the pattern is.
pub fn experiments(panel: &Panel) -> Html {
    let declared = &panel.session.declared;
    let (plain, topics) = topics(panel);
    let group = |title: &'static str, mistakes: bool| {
        let of_group = |preset: &&Preset| (preset.shows == Shows::Mistake) == mistakes;
        let all: Vec<&'static Preset> = plain.iter().filter(of_group).collect();
        html! {
            if !all.is_empty() {
                <h3>{ title }</h3>
                <ul class="links">{ for all.into_iter().map(|preset| item(panel, preset)) }</ul>
            }
        }
    };
    let story = Link::of(declared.about.name);
    html! {
        <div class="column" data-test="presets">
            <div class="telling">
                <h2>{ "Experiments" }</h2>
                <p>{ "Each is a run that shows one thing. Open one, and watch what is different." }
                </p>
            </div>
            if panel.session.link.experiment() != story {
                <p><a href={format!("#{story}")}>{ "Back to the story" }</a></p>
            }
            { group("What the pattern claims", false) }
            { group("Broken rules", true) }
            { for topics }
            { about(panel) }
        </div>
    }
}
