//! The form for a command's arguments in a node's menu. Words are chips or a list, and numbers are
//! steppers. Free text needs the drawer's form, `panels/add_form/request.rs`.

use crate::stage::arguments::{Argument, use_arguments};
use crate::text::capitalize;
use crate::widgets::stop_slider::stop_slider;
use lesson::live::AnyIntervention;
use lesson::run::Trace;
use lesson::{ArgKind, CommandSpec};
use session::Session;
use session::controls::slider_stops;
use sim::NodeId;
use std::rc::Rc;
use yew::prelude::*;

/// Maximum number of words that are shown as chips.
const CHIPS_MAX: usize = 4;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
    pub send: Callback<AnyIntervention>,
    pub spec: CommandSpec,
    pub node: NodeId,
}

#[component]
pub fn ArgumentForm(Props { session, send, spec, node }: &Props) -> Html {
    let arguments = use_arguments(session, spec, *node, Some(*node));
    let field = |argument: &Argument| {
        html! {
            <div class="menu-field">
                <span aria-hidden="true">{ capitalize(argument.spec.label) }</span>
                { control(&session.trace, argument) }
                if session.exercise().is_some() { { slider(argument) } }
            </div>
        }
    };
    html! {
        <form class="menu-form" data-test={format!("command-{}", spec.verb)}
            onsubmit={arguments.on_submit(send)}>
            { for arguments.all.iter().map(field) }
            <button class="button primary" data-test={format!("do-{}", spec.verb)}
                disabled={arguments.lacks_option()}>{ spec.label }</button>
        </form>
    }
}

fn control(trace: &Rc<Trace>, argument: &Argument) -> Html {
    match argument.spec.kind {
        ArgKind::Word(words @ [_, ..]) if words.len() <= CHIPS_MAX => chips(argument, words),
        ArgKind::Word([_, ..]) => argument.list(),
        ArgKind::Number(least, most, _) => stepper(trace, argument, (least, most)),
        _ => argument.field(trace, "menu"),
    }
}

/// The slider of a number. In an exercise, a number starts at its minimum, far from a useful value.
fn slider(argument: &Argument) -> Html {
    let ArgKind::Number(least, most, _) = argument.spec.kind else { return html! {} };
    let value = argument.text.trim().parse().unwrap_or(least);
    let set = argument.set.reform(|value: i64| value.to_string());
    stop_slider(argument.spec.label, slider_stops(least, most), value, &set)
}

fn chips(argument: &Argument, words: &[&'static str]) -> Html {
    let chip = |word: &'static str| {
        html! {
            <button class="chip" type="button" aria-pressed={(argument.text == word).to_string()}
                onclick={argument.set.reform(move |_: MouseEvent| word.to_string())}>
                { word }</button>
        }
    };
    html! {
        <div class="menu-chips" role="group" aria-label={argument.spec.label}>
            { for words.iter().copied().map(chip) }
        </div>
    }
}

fn stepper(trace: &Rc<Trace>, argument: &Argument, (least, most): (i64, i64)) -> Html {
    let value = argument.text.trim().parse::<i64>().ok();
    let step = |by: i64, sign: &'static str, verb: &str| {
        let next = value.unwrap_or(0).saturating_add(by).clamp(least, most);
        html! {
            <button type="button"
                aria-label={format!("{verb}: {}, now {}", argument.spec.label, argument.text)}
                aria-disabled={(Some(next) == value).then_some("true")}
                onclick={argument.set.reform(move |_: MouseEvent| next.to_string())}>
                { sign }</button>
        }
    };
    html! {
        <div class="stepper">
            { step(-1, "−", "Decrease") }
            { argument.field(trace, "menu") }
            { step(1, "+", "Increase") }
        </div>
    }
}
