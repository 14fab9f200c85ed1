//! A pattern's page. It chooses the layout: the frame of `frame.rs`, an embed, a presentation, a
//! challenge or the summary. It also owns what the modes share, such as the drawer's state.

use super::embedded;
use super::frame::{Regions, frame};
use super::header::{Browse, ListKind, Modes, header};
use super::panel::Panel;
use super::playback_controls::playback_bar;
use super::presenter::Presenter;
use super::stage::broken_guarantee::VerdictBanner;
use super::stage::subtitle::SubtitleAfterScene;
use super::stage::{Props, Stage, mechanism_class, narrator_class};
use super::story::Column;
use super::story::question::use_answer_keys;
use super::widgets::experiment::use_experiment;
use super::widgets::scroll::scroll_to_top;
use super::{code, free_play, present};
use crate::chunks::{LATER, Wait};
use crate::drawer::{Change, Drawer, Tab, use_linked_place, use_needed_tab, use_new_drawer};
use crate::lazy::{Lazy, LazyView, lazy};
use crate::measure::place::{uncovering, use_requested_values};
use crate::schedule::redraw::{Deferred, Region, use_after_scene};
use crate::shortcuts::intercept;
use session::{Action, Embed, Move, Pace, Session, Show};
use std::rc::Rc;
use yew::prelude::*;

/// The content that replaces the mode's own in the left column.
#[derive(Copy, Clone, PartialEq)]
enum Aside {
    List(ListKind),
    /// The editor of notes and exercises.
    Editor,
}

/// The page of a pattern.
#[component]
pub fn Page(props: &Props) -> Html {
    let (session, panel) = (&props.session, props.panel());
    // On a phone, this class rearranges the story and the subtitle, so it changes with them.
    let narrator = narrator_class(&use_after_scene(session));
    let drawer = use_new_drawer();
    let aside = use_aside(&panel);
    let presenting = use_state(|| false);
    let (shows_diagram, hides_scene) = (use_state(|| false), use_state(|| false));
    let shows_settings = use_state(|| false);
    use_move_on(session, *aside, &drawer);
    use_needed_tab(session, &drawer);
    use_requested_values(&panel, &drawer);
    let inspect = use_callback(drawer.dispatcher(), |(), drawer| {
        drawer.dispatch(Change::Show(Tab::State.into()));
    });
    let browse = use_callback(aside.setter(), |list: Option<_>, it| it.set(list.map(Aside::List)));
    let open_editor = use_callback(aside.setter(), |(), aside| aside.set(Some(Aside::Editor)));
    let close_editor = use_callback(aside.setter(), |(), aside| aside.set(None));
    let wait = use_mut_ref(|| None);
    let present = use_callback(presenting.setter(), move |(), presenting| {
        // The page stays until the mode's code is there, because that code has the way back.
        let presenting = presenting.clone();
        let begin = Callback::from(move |()| presenting.set(true));
        wait.replace(Some(Wait::new(vec![LATER.to_string()], begin)));
    });
    // After the other hooks of the drawer, because a link's tab outranks them.
    use_linked_place(&drawer, &present);
    let browsing = match *aside {
        Some(Aside::List(list)) => Some(list),
        _ => None,
    };
    let modes = Modes { browsing, browse: browse.clone(), present, open_editor };
    let top = use_callback(modes, |panel: Panel, modes| header(&panel, modes));
    let top = html! { <Deferred panel={panel.clone()} region={Region::Code} view={top} /> };
    use_answer_keys(&panel);
    use_effect_with(view_of(session), |_| scroll_to_top());
    // A session that is opened anew has yet to learn that it is presented.
    let news = (session.transport.is_presented() != *presenting)
        .then(|| (props.send.clone(), *presenting));
    use_effect(move || {
        news.iter().for_each(|(send, it)| send.emit(Action::Pace(Pace::Present(*it))))
    });
    props.player.set_shows_events(match session.embed() {
        Some(part) => matches!(part, Embed::Run | Embed::Code),
        None if *presenting => *shows_diagram,
        None => matches!(drawer.tab(), Some(Tab::Diagram | Tab::Algorithm | Tab::State)),
    });
    if let Some(part) = session.embed() {
        return embedded::CHUNK.require()(props, part);
    }
    if session.link.pattern == code::PATTERN_NAME {
        return code::draw(props);
    }
    let leave = {
        let states = [&presenting, &shows_diagram, &hides_scene, &shows_settings];
        let states = states.map(UseStateHandle::setter);
        Callback::from(move |()| states.iter().for_each(|state| state.set(false)))
    };
    let presenter = Presenter { leave, shows_diagram, hides_scene, shows_settings };
    let is_showing = session.settings().demonstration_spec().is_some();
    let is_live = session.live().is_some() && !(*presenting && is_showing);
    let send = if *presenting { uncovering(&panel) } else { props.send.clone() };
    if *presenting && !is_live {
        let run = Props { send, ..props.clone() };
        let view = LazyView::Present(Rc::new(present::Props { run, presenter }));
        // Keyed, so that it does not inherit the loading state of free play's chunk.
        return html! { <><Lazy key="present" {view} /></> };
    }
    let run = Props { inspect, send, ..props.clone() };
    if *presenting {
        let props = free_play::Props { run, top, list: None, presenter: Some(presenter) };
        return html! { <Lazy view={LazyView::FreePlay(Rc::new(props))} /> };
    }
    let page = if is_live {
        let list = browsing.map(|list| list_of(list, &panel));
        let props = free_play::Props { run, top, list, presenter: None };
        html! { <Lazy view={LazyView::FreePlay(Rc::new(props))} /> }
    } else if session.story().shows_closing_page() && aside.is_none() && !is_showing {
        html! { <div class="lab closed">{ top }{ lazy(LazyView::Summary, &panel) }</div> }
    } else {
        let left = match *aside {
            Some(Aside::List(list)) => list_of(list, &panel),
            Some(Aside::Editor) => html! { <Lazy view={LazyView::Editor(panel, close_editor)} /> },
            None => html! { <Column ..panel /> },
        };
        recorded(run, &drawer, (*aside, narrator), (top, left))
    };
    html! {
        <ContextProvider<Drawer> context={drawer}>
            <ContextProvider<Browse> context={Browse(browse)}>{ page }</ContextProvider<Browse>>
        </ContextProvider<Drawer>>
    }
}

/// Returns a value that changes when another view replaces the page.
fn view_of(session: &Session) -> (String, Option<String>, [bool; 3]) {
    let exercise = session.exercise().map(|it| it.id.clone());
    let mode = [
        session.story().shows_closing_page(),
        session.settings().demonstration_spec().is_some(),
        session.live().is_some(),
    ];
    (session.link.pattern.clone(), exercise, mode)
}

/// Returns the content that replaces the left column's own, if there is any.
#[hook]
fn use_aside(panel: &Panel) -> UseStateHandle<Option<Aside>> {
    let aside = use_state_eq(|| None);
    // A list closes when the run changes, as it does when the user picks an entry.
    let experiment = use_experiment(&panel.session.link);
    use_effect_with(experiment, {
        let aside = aside.clone();
        move |_| {
            if matches!(*aside, Some(Aside::List(_))) {
                aside.set(None);
            }
        }
    });
    // The lists and the editor need the left column, which a demonstration turns off.
    let close = (panel.session.settings().demonstration_spec().is_some() && aside.is_some())
        .then(|| panel.send.clone());
    use_effect_with(close, |close| {
        close.iter().for_each(|send| send.emit(Action::Show(Show::Demonstration(None))))
    });
    aside
}

/// Uncovers the scene and the text when the left column has something new to read.
#[hook]
fn use_move_on(session: &Session, aside: Option<Aside>, drawer: &Drawer) {
    let mode = (session.trace.pattern, session.live().is_some(), session.link.exercise.clone());
    let shown = (mode, aside, session.story().shows_closing_page());
    let previous = use_mut_ref(|| shown.clone());
    // The keys for the previous and the next part do what Back and Next do.
    use_effect_with(drawer.dispatcher(), |drawer| {
        let drawer = drawer.clone();
        let listener = intercept(Callback::from(move |action| {
            if matches!(action, Action::Move(Move::Part(_))) {
                drawer.dispatch(Change::MoveOn);
            }
            false
        }));
        move || drop(listener)
    });
    let drawer = drawer.dispatcher();
    use_effect_with(shown, move |shown| {
        if previous.replace(shown.clone()) != *shown {
            drawer.dispatch(Change::MoveOn);
        }
    });
}

/// The frame of a story, an experiment or an exercise. `narrator` is a CSS class.
fn recorded(
    run: Props,
    drawer: &Drawer,
    (aside, narrator): (Option<Aside>, Option<&'static str>),
    (top, left): (Html, Html),
) -> Html {
    let is_preparing = aside == Some(Aside::Editor);
    // Both Prepare and **Requests and faults** list the recorded run's interventions.
    let run = Props { is_editing: is_preparing || drawer.shows_faults(), ..run };
    let (session, panel) = (&run.session, run.panel());
    let has_bar = session.exercise().is_some()
        && !session.acting().gesture_hints().is_empty()
        && !is_preparing;
    let class = classes!(
        (session.story().part().is_some() && aside.is_none()).then_some("chaptered"),
        is_preparing.then_some("preparing"),
        (session.exercise().is_some() && !is_preparing).then_some("solving"),
        (session.exercise().is_none() && drawer.is_wide()).then_some("wide-story"),
        mechanism_class(session),
        narrator,
    );
    let scene = html! {
        <>
            <Stage ..run.clone() />
            if has_bar {
                { lazy(LazyView::ExerciseBar, &panel) }
            }
            <SubtitleAfterScene run={run.clone()} viewing={run.player.viewing()} />
            <p class="stage-hint" data-test="tip">{ session.acting().gesture_hints().join(" ") }</p>
        </>
    };
    let has_verdict =
        session.exercise().is_none() && session.settings().demonstration_spec().is_none();
    let banner = Callback::from(|panel: Panel| html! { <VerdictBanner ..panel /> });
    let verdict = html! { <Deferred panel={panel.clone()} region={Region::Story} view={banner} /> };
    let left = html! { <>{ left } if has_verdict { { verdict } }</> };
    let label = if is_preparing { "Prepare" } else { "Story" };
    frame(&run, drawer, Regions { class, top, label, left, scene, playback: playback_bar(&panel) })
}

fn list_of(list: ListKind, panel: &Panel) -> Html {
    match list {
        ListKind::Experiments => lazy(LazyView::Experiments, panel),
        ListKind::Exercises => lazy(LazyView::Exercises, panel),
    }
}
