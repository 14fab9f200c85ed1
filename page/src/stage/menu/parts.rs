//! The tiles, lines and footer that the menus of nodes and messages share.

use super::node::commands;
use super::{Form, Menu};
use crate::free_play::icons::{CLOCK, COPY, DISK, glyph, outline, tone};
use crate::stage::choices::{Choice, Effect, perform};
use crate::widgets::icon::icon;
use crate::widgets::node_picker::nodes;
use lesson::live::{ActionStyle, AnyIntervention};
use session::Session;
use sim::fault::MessageFault;
use sim::{NodeId, Time};
use yew::prelude::*;

impl Menu<'_> {
    /// Returns the callback that closes the menu and makes an intervention, at `time` or else now.
    pub(super) fn perform(&self, time: Option<Time>) -> Callback<AnyIntervention> {
        let (panel, effect) = (self.panel.clone(), self.effect);
        Callback::from(move |intervention| perform(&panel, effect, &intervention, time))
    }

    /// The tiles of the faults and repairs of `subject`.
    pub(super) fn tiles(&self, choices: Vec<Choice>, subject: &str) -> Html {
        let tile = |choice: Choice| {
            let sign = match choice.intervention {
                AnyIntervention::MessageFault(_, MessageFault::Drop) => icon("cross"),
                AnyIntervention::MessageFault(_, MessageFault::Duplicate) => outline(COPY),
                _ => glyph(choice.style),
            };
            let class = classes!(
                tone(choice.style),
                (choice.intervention == AnyIntervention::Heal).then_some("whole")
            );
            self.button(choice, subject, class, sign)
        };
        html! {
            if !choices.is_empty() {
                { branch_note(&self.panel.session, self.effect) }
                <div class="menu-tiles">{ for choices.into_iter().map(tile) }</div>
            }
        }
    }

    /// A line of the list that acts at once.
    pub(super) fn line(&self, choice: Choice, subject: &str) -> Html {
        self.button(choice, subject, Classes::new(), html! {})
    }

    fn button(&self, choice: Choice, subject: &str, class: Classes, sign: Html) -> Html {
        let spoken = choice.spoken(subject);
        let Choice { label, test_id, intervention, time, .. } = choice;
        let onclick = self.perform(time).reform(move |_: MouseEvent| intervention.clone());
        html! {
            <button class={classes!("choice", class)} data-test={test_id} aria-label={spoken}
                {onclick}>{ sign }{ label }</button>
        }
    }

    /// The line of the list, or the button of the footer, that opens `form`.
    pub(super) fn opener(&self, form: Form, subject: &str) -> Html {
        let (class, sign) = match form {
            Form::Clock => ("quiet", outline(CLOCK)),
            Form::Disk => ("quiet", outline(DISK)),
            Form::Command(_) | Form::Delay => ("choice opens", icon("next")),
        };
        html! {
            <button {class} name={form.opener()} data-test={form.opener()}
                aria-label={format!("{}: {subject}", form.title())}
                onclick={self.open.reform(move |_: MouseEvent| Some(form))}>
                { sign }{ form.title() }</button>
        }
    }

    /// The footer, with **Show state** and the buttons that open `forms`.
    pub(super) fn footer(&self, forms: &[Form], subject: &str) -> Html {
        html! {
            <div class="menu-foot">
                <button class="quiet" data-test="show-state" onclick={&self.inspect}
                    aria-label={format!("Show state: {subject}")}>
                    { glyph(ActionStyle::Read) }{ "Show state" }</button>
                { for forms.iter().map(|form| self.opener(*form, subject)) }
            </div>
        }
    }
}

pub(super) fn list(lines: Vec<Html>) -> Html {
    html! { if !lines.is_empty() { <div class="menu-list">{ for lines }</div> } }
}

pub(super) fn note(text: &str) -> Html {
    html! { <p class="menu-note">{ text }</p> }
}

/// Says that a fault leads to free play, as it does outside a chapter.
pub(super) fn branch_note(session: &Session, effect: Effect) -> Html {
    let branches = effect == Effect::Branch && !session.story().keeps_faults_in_story();
    html! { if branches { { note("Faults open Free play") } } }
}

/// Explains why an exercise offers no action for the selected node or message.
pub(super) fn nothing_allowed(session: &Session) -> Html {
    let takes_command = |node: &NodeId| !commands(session, *node).is_empty();
    let text = match nodes(&session.trace).filter(takes_command).collect::<Vec<_>>()[..] {
        _ if session.teaching().is_budget_spent() => {
            "No interventions left. Remove one first.".to_string()
        }
        [only] => format!("This exercise allows nothing here. Click {}.", session.trace.name(only)),
        _ => "This exercise allows nothing here.".to_string(),
    };
    html! { <p class="menu-note" data-test="nothing-allowed">{ text }</p> }
}
