//! A pattern's page. It tracks the open panel, the diagram's "Enlarge" and "Hide" buttons, and
//! whether to show the whole algorithm or only the running handler. Phones also get tabs and the
//! running line of code. `static/scene.css` sizes, places and hides the page's regions.
//!
//! On a wide screen, the regions are arranged like this:
//!
//! ```text
//! ┌──────────────────────────────────────────────────────────────────┐
//! │ top bar: story, experiments, free play            present, share │
//! ├────────────┬─────────────────────────────────────────────────────┤
//! │ current    │ key settings                              tool menu │
//! │ story part │ stage                                               │
//! │            │ caption                                             │
//! │ code       │ diagram                                             │
//! │ back, next │ playback controls                                   │
//! └────────────┴─────────────────────────────────────────────────────┘
//! ```
//!
//! The stage is the picture of the nodes, and the caption describes the current event. A small
//! screen always shows the stage and the playback controls, with one other region between them.

use super::algorithm::Listing;
use super::code;
use super::deferred_redraw::{Deferred, Region};
use super::diagram::Diagram;
use super::embedded::embedded;
use super::free_play;
use super::header::{ListKind, Modes, header};
use super::panel::{Memo, Panel};
use super::panels::{DefaultView, Panels, Tool};
use super::playback_controls::playback_controls;
use super::present;
use super::presenter::Presenter;
use super::stage::caption::caption_with;
use super::stage::{Props, Stage, lanes_style, mechanism_class};
use super::story::Column;
use super::story::experiments::OpenMeasure;
use super::story::question::use_answer_keys;
use super::widgets::experiment::use_experiment;
use super::widgets::icon::icon;
use super::widgets::node_picker::node_lists;
use crate::browser::matches_media;
use crate::chunks::when_loaded;
use crate::lazy::{CHUNK, Lazy, LazyView, lazy, trade_off};
use crate::trade_offs;
use patternscope::session::Action;
use std::rc::Rc;
use yew::prelude::*;

/// The page of a pattern.
#[component]
pub fn Page(props: &Props) -> Html {
    // The selected tab on a small screen.
    let active_tab = use_state(|| "story");
    let open = use_state(|| None::<Tool>);
    let browsing = use_state(|| None::<ListKind>);
    let presenting = use_state(|| false);
    let (shows_diagram, hides_scene) = (use_state(|| false), use_state(|| false));
    let is_editing = use_state(|| false);
    let diagram = use_state(|| "auto");
    // Whether the user chose to see the whole algorithm (`true`) or only the running handler. Until
    // they choose, the whole algorithm is shown only while a rule is off.
    let chosen_code = use_state(|| None::<bool>);
    let session = &props.session;
    let panel = props.panel();
    // Chapters and exercises show only the running handler even while a rule is off, because they
    // need the left column for their own text.
    let shows_switches = session.breaks_a_rule() && session.chapter().is_none();
    let is_whole = chosen_code.unwrap_or(shows_switches && session.exercise.is_none());
    let experiment = use_experiment(&session.link);
    {
        // Close the list of experiments or exercises when the run changes, as it does when the user
        // picks one.
        let browsing = browsing.setter();
        use_effect_with(experiment, move |_| browsing.set(None));
    }
    let is_showing = session.showing().is_some();
    // The lists and the editor need the left column, which a demonstration turns off.
    let close = (is_showing && (browsing.is_some() || *is_editing)).then(|| props.send.clone());
    use_effect_with(close, |close| close.iter().for_each(|send| send.emit(Action::Show(None))));
    let has_values = session.shown_values.is_some();
    {
        // All values and a panel need the same room, so each closes the other.
        let (close, active_tab, send) = (open.setter(), active_tab.setter(), props.send.clone());
        use_effect_with(has_values, move |has_values| {
            if *has_values {
                close.set(None);
                active_tab.set("story");
            }
        });
        use_effect_with(open.is_some(), move |is_open| {
            if *is_open && has_values {
                send.emit(Action::ShowValues(None));
            }
        });
    }
    let inspect = {
        let (open, active_tab) = (open.setter(), active_tab.setter());
        use_callback((), move |(), ()| {
            open.set(Some(Tool::Inspect));
            active_tab.set("more");
        })
    };
    let measure = {
        let (open, active_tab) = (open.setter(), active_tab.setter());
        use_callback((), move |(), ()| {
            open.set(Some(Tool::Measure));
            active_tab.set("more");
        })
    };
    let choose_code =
        use_callback(chosen_code.setter(), |is_whole, chosen| chosen.set(Some(is_whole)));
    let open_editor = {
        let (is_editing, open, browsing, active_tab) =
            (is_editing.setter(), open.setter(), browsing.setter(), active_tab.setter());
        use_callback((), move |(), ()| {
            is_editing.set(true);
            open.set(None);
            browsing.set(None);
            active_tab.set("story");
        })
    };
    let close_editor = use_callback(is_editing.setter(), |(), is_editing| is_editing.set(false));
    // On a small screen, an open panel would hide the next mode.
    let leave_tools = use_callback((open.setter(), active_tab.setter()), |(), (open, tab)| {
        if matches_media("(max-width: 959px)") {
            open.set(None);
            tab.set("story");
        }
    });
    use_effect_with((session.live.is_some(), leave_tools.clone()), |(_, leave)| leave.emit(()));
    let browse = {
        let (browsing, close) = (browsing.setter(), close_editor.clone());
        use_callback((), move |on, ()| {
            leave_tools.emit(());
            close.emit(());
            browsing.set(on);
        })
    };
    let present = use_callback(presenting.setter(), |(), presenting| {
        // The page stays until the mode's code is there. `Lazy` reports a failed download.
        let presenting = presenting.clone();
        when_loaded(CHUNK, move |_| presenting.set(true));
    });
    let modes = Modes { browsing: *browsing, browse, present, open_editor };
    let top = use_callback(modes, |panel: Panel, modes| header(&panel, modes));
    let top = html! { <Deferred panel={panel.clone()} region={Region::Code} view={top} /> };
    let show = use_callback(open.setter(), |which, open| open.set(which));
    let panels = use_callback((*open, show), |panel: Panel, (open, show)| {
        html! { <Panels {panel} open={*open} show={show.clone()} /> }
    });
    use_answer_keys(session, &panel);
    // A session that is opened anew has yet to learn that it is presented.
    let news = (session.is_presented() != *presenting).then(|| (props.send.clone(), *presenting));
    use_effect(move || news.iter().for_each(|(send, it)| send.emit(Action::Present(*it))));
    let props = Props { inspect, ..props.clone() };
    if let Some(part) = session.embed() {
        return embedded(&props, part);
    }
    if session.link.pattern == code::PATTERN {
        return code::draw(&props);
    }
    let leave = {
        let states = [&presenting, &shows_diagram, &hides_scene].map(UseStateHandle::setter);
        Callback::from(move |()| states.iter().for_each(|state| state.set(false)))
    };
    let presenter = Presenter { leave, shows_diagram, hides_scene };
    if session.live.is_some() && !(*presenting && is_showing) {
        let list = browsing.map(|list| list_of(list, &panel));
        let (open, presenter) = (open.clone(), presenting.then_some(presenter));
        let props = free_play::Props { run: props, top, list, open, presenter };
        return html! { <Lazy view={LazyView::FreePlay(Rc::new(props))} /> };
    }
    if *presenting {
        let view = LazyView::Present(Rc::new(present::Props { run: props, presenter }));
        // Keyed, so that it does not inherit the loading state of free play's chunk.
        return html! { <><Lazy key="present" {view} /></> };
    }
    // Both Prepare and Settings list the recorded run's interventions.
    let props = Props { is_editing: *is_editing || *open == Some(Tool::Settings), ..props };
    let base = DefaultView::of(session);
    let has_chart = !session.trace.charts.is_empty();
    let shows_story = browsing.is_none() && !*is_editing;
    if session.is_closed() && shows_story && !is_showing {
        return html! {
            <div class="lab closed">{ top }{ lazy(LazyView::Closing, &panel) }</div>
        };
    }
    let has_listing = base == DefaultView::Listing;
    // These panels open beside the run, below their buttons.
    let is_docked = open.is_some_and(|tool| !matches!(tool, Tool::Algorithm | Tool::Measure));
    let has_bar = session.exercise.is_some() && !session.gestures().is_empty() && !*is_editing;
    let lab = classes!(
        "lab",
        has_chart.then_some("charted"),
        has_listing.then_some("staged"),
        (has_listing && session.storyboard().is_some()).then_some("scenic"),
        (session.part().is_some() && shows_story).then_some("chaptered"),
        is_editing.then_some("preparing"),
        (has_listing && is_docked).then_some("docked"),
        has_bar.then_some("solving"),
        is_showing.then_some("showing"),
        (has_values && !is_showing).then_some("valued"),
        mechanism_class(session),
    );
    let has_question = session.question().is_some() && !*is_editing;
    let tab = |(name, label): (&'static str, &'static str)| {
        let (is_active, active_tab, open, open_tool) =
            (*active_tab == name, active_tab.setter(), open.setter(), *open);
        let onclick = move |_: MouseEvent| {
            active_tab.set(name);
            open.set(match name {
                "more" => open_tool.filter(|it| *it != Tool::Algorithm).or(Some(Tool::Settings)),
                _ => None,
            });
        };
        let class = classes!("tab", (has_question && name == "story").then_some("asks"));
        html! {
            <button {class} aria-pressed={is_active.to_string()} data-test={format!("tab-{name}")}
                {onclick}>{ label }</button>
        }
    };
    let column = if *is_editing { "Prepare" } else { "Story" };
    let tabs = [
        Some(("story", if has_question { "Question" } else { column })),
        has_listing.then_some(("code", "Code")),
        Some(("diagram", "Diagram")),
        has_chart.then_some(("chart", "Chart")),
        Some(("more", "Tools")),
    ];
    let opened = open.map(|open| open.label_and_id().1);
    html! {
        <div class={lab} data-room={*active_tab} data-panel={opened} style={lanes_style(session)}
            data-code={if is_whole { "whole" } else { "handler" }} data-diagram={*diagram}>
            { top }
            <aside class="left" aria-label={column}>
                { match *browsing {
                    Some(list) => list_of(list, &panel),
                    None if *is_editing => html! {
                        <Lazy view={LazyView::Editor(panel.clone(), close_editor)} />
                    },
                    None => html! {
                        <ContextProvider<OpenMeasure> context={OpenMeasure(measure)}>
                            <Column ..panel.clone() />
                        </ContextProvider<OpenMeasure>>
                    },
                } }
                if has_listing {
                    <div class="side base" hidden={!shows_story && *active_tab != "code"}>
                        <Listing panel={panel.clone()} shown={*active_tab == "code"} {is_whole}
                            set_whole={choose_code} />
                    </div>
                }
            </aside>
            if is_showing {
                { trade_off(trade_offs::Part::ShowMe, &panel) }
            } else {
                <main class="middle">
                    <Stage ..props.clone() />
                    if has_bar { { lazy(LazyView::ExerciseBar, &panel) } }
                    { caption_with(&panel, diagram_size(&diagram)) }
                    if has_values {
                        { trade_off(trade_offs::Part::AllValues, &panel) }
                    } else {
                        <Diagram ..props.clone() />
                    }
                </main>
            }
            <Deferred panel={panel.clone()} region={Region::Story} view={panels} />
            { lazy(LazyView::Print, &panel) }
            <Memo panel={panel.clone()} view={node_lists as fn(&Panel) -> Html} />
            { running_line(&panel, &active_tab) }
            <nav class="tabs" aria-label="Rooms">{ for tabs.into_iter().flatten().map(tab) }</nav>
            { playback_controls(&panel) }
        </div>
    }
}

fn list_of(list: ListKind, panel: &Panel) -> Html {
    match list {
        ListKind::Experiments => lazy(LazyView::Experiments, panel),
        ListKind::Exercises => lazy(LazyView::Exercises, panel),
    }
}

/// The buttons that enlarge, hide and show the diagram. At the initial size, `auto`, the diagram is
/// hidden in a short window. Only the style sheet knows whether that is the case, so all buttons
/// are rendered, and CSS hides those that do not apply.
fn diagram_size(size: &UseStateHandle<&'static str>) -> Html {
    let button = |class: &'static str, label: &'static str, next: &'static str| {
        let size = size.setter();
        html! {
            <button {class} data-test={format!("diagram-{next}")}
                onclick={move |_: MouseEvent| size.set(next)}>{ label }</button>
        }
    };
    let (resize, resized) =
        if **size == "large" { ("Shrink", "small") } else { ("Enlarge", "large") };
    html! {
        <span class="diagram-size" role="group" aria-label="Diagram">
            { button("when-shown", resize, resized) }
            { button("when-shown", "Hide", "hidden") }
            { button("when-hidden", "Show diagram", "shown") }
        </span>
    }
}

/// A button with the algorithm's running line, shown below the story on a phone. Pressing it opens
/// the Code tab.
fn running_line(panel: &Panel, active_tab: &UseStateHandle<&'static str>) -> Html {
    let session = &panel.session;
    let Some(line) = session.line_now() else { return html! {} };
    let text = line.text(&session.declared.params, &session.declared.values);
    let active_tab = active_tab.setter();
    html! {
        <button class="now-line" data-test="now-line"
            onclick={move |_: MouseEvent| active_tab.set("code")}>
            { icon("right") }<span class="number">{ &line.number }</span><span>{ text }</span>
        </button>
    }
}
