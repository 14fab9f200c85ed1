//! A pattern's page: the story and the code on the left, and the run beside them.
//!
//! ```text
//! ┌ top: story, experiments, free play · present, share ─────────────┐
//! │ part of   │ key settings                               tool menu │
//! │ the story │ stage                                                │
//! │           │ caption                                              │
//! │ code      │ diagram                                              │
//! │ back next │ transport                                            │
//! └──────────────────────────────────────────────────────────────────┘
//! ```
//!
//! Small screens keep the stage and the transport, and show one other region between them.

use super::algorithm::Listing;
use super::diagram::Diagram;
use super::header::{Choice, Modes, header};
use super::panel::{Memo, Panel};
use super::panels::{Base, Panels, Which};
use super::present::Present;
use super::stage::caption::{caption, caption_with};
use super::stage::{Props, Stage, hides_mechanism, lanes};
use super::story::{self, Column};
use super::transport::transport;
use super::widgets::forms::node_lists;
use super::widgets::icon::icon;
use crate::lazy::{Part, lazy};
use patternscope::session::{Embed, Guess, Session};
use yew::prelude::*;

/// The page of a pattern.
#[component]
pub fn Page(props: &Props) -> Html {
    let room = use_state(|| "story");
    let open = use_state(|| None::<Which>);
    let browsing = use_state(|| None::<Choice>);
    let presenting = use_state(|| false);
    let diagram = use_state(|| "auto");
    // Until the reader chooses, the whole algorithm is open where its switches matter.
    let chosen_code = use_state(|| None::<bool>);
    let session = &props.session;
    let panel = props.panel();
    let is_whole = chosen_code.unwrap_or(session.story.is_some() || session.breaks_a_rule());
    {
        // Close the list once the user has chosen an experiment.
        let browsing = browsing.setter();
        let experiment = session.link.experiment();
        use_effect_with(experiment, move |_| browsing.set(None));
    }
    let inspect = {
        let (open, room) = (open.setter(), room.setter());
        use_callback((), move |(), ()| {
            open.set(Some(Which::Inspect));
            room.set("more");
        })
    };
    let choose_code =
        use_callback(chosen_code.setter(), |is_whole, chosen| chosen.set(Some(is_whole)));
    use_answers(session, &panel);
    let props = Props { inspect, ..props.clone() };
    if let Some(part) = session.embed() {
        return embedded(&props, part);
    }
    let leave = {
        let presenting = presenting.setter();
        Callback::from(move |()| presenting.set(false))
    };
    if *presenting {
        return html! { <Present run={props} {leave} /> };
    }
    let base = Base::of(session);
    let charted = !session.trace.charts.is_empty();
    let show = {
        let open = open.setter();
        Callback::from(move |which| open.set(which))
    };
    let modes = Modes {
        browsing: *browsing,
        browse: Callback::from({
            let (browsing, room) = (browsing.setter(), room.setter());
            move |on| {
                browsing.set(on);
                room.set("story");
            }
        }),
        present: Callback::from({
            let presenting = presenting.setter();
            move |()| presenting.set(true)
        }),
    };
    if session.is_closed() && browsing.is_none() {
        return html! {
            <div class="lab closed">{ header(&panel, &modes) }{ lazy(Part::Closing, &panel) }</div>
        };
    }
    let is_staged = base == Base::Listing;
    let lab = classes!(
        "lab",
        charted.then_some("charted"),
        is_staged.then_some("staged"),
        (is_staged && session.storyboard().is_some()).then_some("scenic"),
        (session.part().is_some() && browsing.is_none()).then_some("chaptered"),
        hides_mechanism(session),
    );
    let asked = session.question().is_some();
    let tab = |(name, label): (&'static str, &'static str)| {
        let (here, room, open, now) = (*room == name, room.setter(), open.setter(), *open);
        let onclick = move |_: MouseEvent| {
            room.set(name);
            open.set(match name {
                "more" => now.filter(|it| *it != Which::Algorithm).or(Some(Which::Settings)),
                _ => None,
            });
        };
        let class = classes!("tab", (asked && name == "story").then_some("asks"));
        html! {
            <button {class} aria-pressed={here.to_string()} data-test={format!("tab-{name}")}
                {onclick}>{ label }</button>
        }
    };
    let rooms = [
        Some(("story", if asked { "Question" } else { "Story" })),
        is_staged.then_some(("code", "Code")),
        Some(("diagram", "Diagram")),
        charted.then_some(("chart", "Chart")),
        Some(("more", "More")),
    ];
    let opened = open.map(|open| open.words().1);
    html! {
        <div class={lab} data-room={*room} data-panel={opened} style={lanes(session)}
            data-code={if is_whole { "whole" } else { "handler" }} data-diagram={*diagram}>
            { header(&panel, &modes) }
            <aside class="left" aria-label="Story">
                { match *browsing {
                    Some(Choice::Experiments) => lazy(Part::Experiments, &panel),
                    Some(Choice::Exercises) => lazy(Part::Exercises, &panel),
                    None => html! { <Column ..panel.clone() /> },
                } }
                if is_staged {
                    <div class="side base" hidden={browsing.is_some() && *room != "code"}>
                        <Listing panel={panel.clone()} shown={*room == "code"} {is_whole}
                            choose={choose_code} />
                    </div>
                }
            </aside>
            <main class="middle">
                <Stage ..props.clone() />
                { caption_with(&panel, diagram_size(&diagram)) }
                <Diagram ..props.clone() />
            </main>
            <Panels panel={panel.clone()} open={*open} {show} />
            { lazy(Part::Print, &panel) }
            <Memo panel={panel.clone()} part={node_lists as fn(&Panel) -> Html} />
            { line_now(&panel, &room) }
            <nav class="tabs" aria-label="Rooms">{ for rooms.into_iter().flatten().map(tab) }</nav>
            { transport(&panel) }
        </div>
    }
}

/// The buttons that enlarge, hide and show the diagram. Its size is `auto` at first, which hides it
/// in a low window, so the style sheet picks the buttons that apply.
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

/// The running line, shown below the story on a phone. It opens the whole algorithm.
fn line_now(panel: &Panel, room: &UseStateHandle<&'static str>) -> Html {
    let session = &panel.session;
    let Some(line) = session.line_now() else { return html! {} };
    let words = line.words(&session.declared.params, &session.declared.values);
    let room = room.setter();
    html! {
        <button class="now-line" data-test="now-line"
            onclick={move |_: MouseEvent| room.set("code")}>
            { icon("right") }<span class="number">{ &line.number }</span><span>{ words }</span>
        </button>
    }
}

/// Lets the digit keys answer the open question.
#[hook]
fn use_answers(session: &Session, panel: &Panel) {
    let asked = session.question().map(|(part, it)| (part.name, session.option_order(it)));
    let handler = use_callback((asked, panel.send.clone()), |key: String, (asked, send)| {
        let Some((name, order)) = asked else { return false };
        let chosen = key.parse::<usize>().ok().and_then(|digit| order.get(digit.checked_sub(1)?));
        if let Some(option) = chosen {
            send.emit(patternscope::session::Action::Guess(name, Guess::Chose(*option)));
        }
        chosen.is_some()
    });
    super::keys::use_keys(handler);
}

/// The layout for embedding in an iframe.
fn embedded(props: &Props, part: Embed) -> Html {
    let (session, panel) = (&props.session, props.panel());
    let scenic = session.storyboard().map(|_| "has-scene");
    let class = classes!("embedded", format!("part-{}", part.word()), scenic);
    // The story's frame shows the task in place of the story.
    let exercise = session.exercise.as_ref().filter(|_| part != Embed::Story);
    html! {
        <div {class} style={lanes(session)}>
            if let Some(exercise) = exercise {
                <section class="task" aria-label="Exercise" data-test="task">
                    <b>{ &exercise.title }{ ". " }</b>{ &exercise.task }
                </section>
            }
            <main class="middle">
                <h1 class="hidden">{ session.declared.about.title }</h1>
                <Stage ..props.clone() />
                { caption(&panel) }
                { match part {
                    Embed::Run | Embed::Chart => html! {
                        <>{ story::notes(&panel) }<Diagram ..props.clone() /></>
                    },
                    Embed::Story => html! {
                        <div class="column">{ story::current_part(&panel, &session.page()) }</div>
                    },
                    Embed::Code => html! { <Listing panel={panel.clone()} shown={true} /> },
                } }
            </main>
            { transport(&panel) }
        </div>
    }
}
