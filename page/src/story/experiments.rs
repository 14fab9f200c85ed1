//! Lists a pattern's experiments. An experiment is a prepared run that demonstrates one thing. A
//! few appear under "Try these first", and then all follow by topic. "Start from an experiment"
//! unfolds the list in the left column. While an experiment is open, its title is above the story.

use super::about;
use crate::browser::href;
use crate::drawer::{on_show, use_drawer};
use crate::header::{Browse, ListKind};
use crate::measure::place;
use crate::panel::Panel;
use crate::widgets::icon::icon;
use lesson::split::Chunk;
use lesson::{Experiment, ExperimentPurpose, chunk};
use patternscope::patterns::catalog;
use session::experiment_link;
use std::cell::Cell;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Number of experiments that are suggested.
const SUGGESTED: usize = 3;

thread_local! {
    /// Whether the list has just been folded, so that the button in its place takes the focus.
    static WAS_FOLDED: Cell<bool> = const { Cell::new(false) };
}

#[derive(Properties, PartialEq)]
pub struct FoldProps {
    /// Number of experiments.
    pub count: usize,
    #[prop_or_default]
    pub is_open: bool,
}

/// The row that unfolds the list, or folds it again.
#[component]
pub fn ExperimentsFold(&FoldProps { count, is_open }: &FoldProps) -> Html {
    let button = use_node_ref();
    use_effect_with(button.clone(), move |button| {
        if WAS_FOLDED.take() || is_open {
            let _ = button.cast::<HtmlElement>().map(|button| button.focus());
        }
    });
    let Some(Browse(browse)) = use_context::<Browse>() else { return html! {} };
    let onclick = browse.reform(move |_: MouseEvent| {
        WAS_FOLDED.set(is_open);
        (!is_open).then_some(ListKind::Experiments)
    });
    html! {
        <button ref={button} class="fold-row to-start" data-test="experiments"
            aria-expanded={is_open.to_string()} {onclick}>
            <span>{ "Start from an experiment" }</span><small>{ count }</small>{ icon("down") }
        </button>
    }
}

/// Returns the address that opens an experiment.
fn href_of(panel: &Panel, experiment: &Experiment) -> String {
    let lesson = catalog().get(panel.session.declared.about.name);
    lesson.map(|lesson| href(&experiment_link(lesson, experiment))).unwrap_or_default()
}

fn is_current(panel: &Panel, experiment: &Experiment) -> bool {
    panel.session.story().original_experiment().is_some_and(|own| own.id == experiment.id)
}

#[derive(Properties, PartialEq)]
struct SweepProps {
    name: &'static str,
}

/// The button below a hint that names a sweep.
#[component]
fn SweepButton(SweepProps { name }: &SweepProps) -> Html {
    let Some(drawer) = use_drawer() else { return html! {} };
    let onclick = on_show(&drawer, place::of(place::sweep_id(name)));
    html! {
        <p><button class="inline" data-test="to-sweep" {onclick}>{ "Go to the sweep" }</button></p>
    }
}

/// The title of the current experiment and its hint about what to watch for, shown above the story.
/// Every run outside the chapters waits for this chunk.
pub const HEADING: Chunk<fn(&Panel) -> Html> =
    chunk!("narration__experiment", fn(&Panel) -> Html, current_experiment);

fn current_experiment(panel: &Panel) -> Html {
    let Some(experiment) = panel.session.story().original_experiment() else { return html! {} };
    // The title and the hint may be false of a changed run.
    let is_changed = panel.session.story().is_changed();
    let free_play = panel.session.settings().free_play_link().map(|link| href(&link));
    let lesson = catalog().get(panel.session.declared.about.name);
    let sweeps = lesson.map_or(&[][..], |lesson| lesson.tables().sweeps);
    let named = sweeps.iter().find(|sweep| experiment.watch.contains(sweep.title));
    html! {
        <section class="what-if" aria-label="Experiment" data-test="what-if">
            <p class="kind">{ "Experiment" }
                if let Some(part) = panel.session.story().detour_origin() {
                    <a href={href(part)} data-test="end-detour">
                        { panel.session.story().way_back_label() }</a>
                } else {
                    <a href={free_play} data-test="to-free-play">{ "Play freely" }</a>
                }
            </p>
            if is_changed {
                <p data-test="changed-experiment">{ "You have changed “" }
                    <a href={href_of(panel, experiment)}>
                        { experiment.title }</a>{ "”." }</p>
            } else {
                <h2>{ experiment.title }</h2>
                <p data-test="watch">{ experiment.watch }</p>
            }
            if let Some(sweep) = named.filter(|_| !is_changed) {
                <SweepButton name={sweep.name} />
            }
        </section>
    }
}

fn link(panel: &Panel, experiment: &Experiment) -> Html {
    let href = href_of(panel, experiment);
    let is_current = is_current(panel, experiment);
    html! { <ExperimentLink {href} title={experiment.title} {is_current} /> }
}

#[derive(Properties, PartialEq)]
struct LinkProps {
    href: String,
    title: &'static str,
    is_current: bool,
}

/// The list folds when the run changes. The link to the current run has to fold it by itself.
#[component]
fn ExperimentLink(LinkProps { href, title, is_current }: &LinkProps) -> Html {
    let browse = use_context::<Browse>().filter(|_| *is_current);
    let onclick = browse.map(|Browse(browse)| browse.reform(|_: MouseEvent| None));
    html! {
        <a href={href.clone()} data-test="preset" aria-current={is_current.then_some("true")}
            {onclick}>{ *title }</a>
    }
}

fn list<'p>(panel: &Panel, experiments: impl Iterator<Item = &'p Experiment>) -> Html {
    let item = |experiment| html! { <li>{ link(panel, experiment) }</li> };
    html! { <ul class="links">{ for experiments.map(item) }</ul> }
}

/// Returns the experiments that the pattern suggests, followed by all others.
fn ranked(panel: &Panel) -> Vec<&'static Experiment> {
    let session = &panel.session;
    let ids = session.storyboard().map_or(&[][..], |storyboard| storyboard.suggested_experiments);
    let lesson = catalog().get(session.declared.about.name);
    let mut all: Vec<&Experiment> = ids.iter().filter_map(|id| lesson?.experiment(id)).collect();
    for experiment in session.declared.experiments.iter().filter(|it| !it.query.is_empty()) {
        if !all.iter().any(|known| known.id == experiment.id) {
            all.push(experiment);
        }
    }
    all
}

/// Returns the experiment after the current one, if both are in one topic.
fn sequel(panel: &Panel) -> Option<&'static Experiment> {
    let (declared, current) = (&panel.session.declared, panel.session.story().experiment()?);
    let lesson = catalog().get(declared.about.name)?;
    let begins_topic = |experiment: &Experiment| {
        lesson.tables().topics.iter().any(|topic| topic.id == experiment.id)
    };
    let at = declared.experiments.iter().position(|experiment| experiment.id == current.id)?;
    let is_in_topic = declared.experiments[..=at].iter().any(begins_topic);
    declared.experiments.get(at + 1).filter(|next| is_in_topic && !begins_topic(next))
}

/// The experiments to try next, for the end of a story.
pub fn suggestions(panel: &Panel) -> Html {
    let next = sequel(panel);
    let is_other = |experiment: &&Experiment| {
        !is_current(panel, experiment) && next.is_none_or(|next| next.id != experiment.id)
    };
    list(panel, next.into_iter().chain(ranked(panel).into_iter().filter(is_other)).take(SUGGESTED))
}

/// A group of experiments, folded unless it holds the current one.
fn group(panel: &Panel, title: &str, hint: &str, experiments: &[&Experiment]) -> Html {
    let open = experiments.iter().any(|experiment| is_current(panel, experiment));
    html! {
        if !experiments.is_empty() {
            <details class="topic" {open}>
                <summary class="fold-row"><span data-test="topic">{ title }</span>
                    <small>{ experiments.len() }</small>{ icon("down") }</summary>
                if !hint.is_empty() {
                    <p class="hint">{ hint }</p>
                }
                { list(panel, experiments.iter().copied()) }
            </details>
        }
    }
}

/// Returns all experiments in groups, one for each topic. A topic has the id of the first
/// experiment in its group, and the group ends where the next one begins. Experiments before the
/// first topic form two more groups: "What the pattern claims" and "Broken rules".
fn groups(panel: &Panel) -> Vec<Html> {
    let declared = &panel.session.declared;
    let (mut ungrouped, mut all) = (declared.experiments, Vec::new());
    let Some(lesson) = catalog().get(declared.about.name) else { return all };
    for topic in lesson.tables().topics.iter().rev() {
        let Some(at) = ungrouped.iter().position(|it| it.id == topic.id) else { continue };
        all.push(group(
            panel,
            topic.title,
            topic.text,
            &ungrouped[at..].iter().collect::<Vec<_>>(),
        ));
        ungrouped = &ungrouped[..at];
    }
    let (broken, claims): (Vec<&Experiment>, Vec<&Experiment>) =
        ungrouped.iter().partition(|experiment| experiment.purpose == ExperimentPurpose::Mistake);
    all.push(group(panel, "Broken rules", "", &broken));
    all.push(group(panel, "What the pattern claims", "", &claims));
    all.reverse();
    all
}

/// The list of experiments, and a description of the pattern.
pub fn experiments(panel: &Panel) -> Html {
    html! {
        <div class="column with-fold" data-test="presets">
            <ExperimentsFold count={panel.session.declared.experiments.len()} is_open=true />
            <h2 class="list-title">{ "Try these first" }</h2>
            <div class="suggested" data-test="suggested">
                { list(panel, ranked(panel).into_iter().take(SUGGESTED)) }
            </div>
            <h2 class="list-title">{ "All experiments" }</h2>
            { for groups(panel).into_iter() }
            <details class="topic" data-test="about">
                <summary class="fold-row">
                    <span>{ "About this pattern, and sources" }</span>{ icon("down") }</summary>
                { about::description(panel) }
            </details>
        </div>
    }
}
