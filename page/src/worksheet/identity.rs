//! The card "About you" of a student's worksheet. It asks whose computer this is, and for the ID.
//! The worksheet shows and takes answers only with an ID. The card then offers the name, a
//! correction of the ID and a change of student.

use super::controls::{sentence, text_field};
use crate::browser::focus;
use crate::computer::AskComputer;
use crate::owner::tab;
use course::worksheet::{Item, Submission, Worksheet};
use saved_work::ownership::{Computer, StrayWork};
use std::rc::Rc;
use yew::prelude::*;

/// The `id` of the form for the student ID, which the items' buttons also submit.
pub const ID_FORM: &str = "id-form";
const ID_FIELD: &str = "[data-field=student-id]";
const NAME_FIELD: &str = "[data-field=student-name]";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sheet: Rc<Worksheet>,
    /// The work of this tab's student, once there is one.
    pub work: Option<Submission>,
    pub set_name: Callback<String>,
    /// Called when the saved work has changed.
    pub reload: Callback<()>,
}

pub enum Msg {
    Type(String),
    Submit,
    Correct,
    Cancel,
    SignOut,
    Adopt,
    /// Add the work under the typed ID.
    Copy,
    /// The user has said whose computer this is.
    Answered,
}

#[derive(Default)]
pub struct Identity {
    typed: String,
    is_correcting: bool,
    error: Option<String>,
    /// The selector of the element to focus once it is there.
    focus: Option<&'static str>,
}

impl Component for Identity {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Identity {
        Identity::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let Props { sheet, work, reload, .. } = ctx.props();
        let result = match msg {
            Msg::Type(text) => {
                (self.typed, self.error) = (text, None);
                return true;
            }
            Msg::Correct => {
                self.typed = work.as_ref().map_or_else(String::new, |it| it.student_id.clone());
                (self.is_correcting, self.focus) = (true, Some(ID_FIELD));
                return true;
            }
            Msg::Answered => {
                tab().activate(sheet, None);
                (self.error, self.focus) = (None, work.is_none().then_some(ID_FIELD));
                reload.emit(());
                return true;
            }
            Msg::Submit if self.is_correcting => tab().correct_id(sheet, &self.typed),
            Msg::Submit => tab().sign_in(sheet, &self.typed),
            Msg::Cancel => Ok(()),
            Msg::SignOut => tab().sign_out(sheet),
            Msg::Adopt => tab().adopt_stray_work(sheet),
            Msg::Copy => tab().copy_work_of(sheet, &self.typed),
        };
        self.error = result.err();
        if self.error.is_some() {
            focus(ID_FIELD);
        } else {
            let field = if tab().submission(sheet).is_some() { NAME_FIELD } else { ID_FIELD };
            *self = Identity { focus: Some(field), ..Identity::default() };
            reload.emit(());
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        if old.work.is_some() && ctx.props().work.is_none() {
            *self = Identity { focus: Some(ID_FIELD), ..Identity::default() };
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.focus.take_if(|css| focus(css));
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { sheet, work, .. } = ctx.props();
        let label = if sheet.id_label.is_empty() { "Student ID" } else { &sheet.id_label };
        let is_own = tab().computer() == Some(Computer::Own);
        let hint = match work {
            None if is_own => "Enter your ID to start, or to continue your work in this browser.",
            None => "Enter your ID to start. Answers in another tab do not count in this one.",
            Some(_) if self.is_correcting => "Your answers and code move to the corrected ID.",
            Some(_) if !is_own => {
                "Each tab has its own answers, so work in this one, and hand in before you close \
                 it. Until then, anyone who enters your ID in it can open your work."
            }
            Some(_) => {
                "Your work stays in this browser after you hand it in, until you delete it. Anyone \
                 who enters your ID here can open it."
            }
        };
        html! {
            <section class="card" aria-label="About you">
                if work.is_none() { <h2>{ "Who is working?" }</h2> }
                <AskComputer onchange={ctx.link().callback(|()| Msg::Answered)} />
                { match work.as_ref().filter(|_| !self.is_correcting) {
                    Some(work) => student(ctx, label, work),
                    None => self.id_form(ctx, label),
                } }
                <p class="status error" role="alert" data-test="id-error">
                    { self.error.as_deref().map(sentence) }</p>
                <div class="status" role="status">{ self.stray_work(ctx) }</div>
                <p class="hint">{ hint }
                    if sheet.items.iter().any(Item::is_per_student) {
                        { " Your exercises depend on your ID, so check it before you start." }
                    }
                </p>
            </section>
        }
    }
}

fn on_click(ctx: &Context<Identity>, msg: fn() -> Msg) -> Callback<MouseEvent> {
    ctx.link().callback(move |_| msg())
}

impl Identity {
    fn id_form(&self, ctx: &Context<Self>, label: &str) -> Html {
        let onsubmit = ctx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            Msg::Submit
        });
        html! {
            <form id={ID_FORM} class="identity" {onsubmit}>
                { text_field(label, "student-id", &self.typed, &ctx.link().callback(Msg::Type)) }
                <p class="actions">
                    <button class="button primary" data-test="enter-id">
                        { if self.is_correcting { "Correct my ID" } else { "Continue" } }</button>
                    if self.is_correcting {
                        <button class="button" type="button"
                            onclick={on_click(ctx, || Msg::Cancel)}>
                            { "Cancel" }</button>
                    }
                </p>
            </form>
        }
    }

    fn stray_work(&self, ctx: &Context<Self>) -> Html {
        let (text, field, add): (_, _, fn() -> Msg) = match tab().stray_work(&ctx.props().sheet) {
            Some(StrayWork::Unclaimed) => (
                "This browser has other answers to this worksheet, saved under your ID or without \
                 an ID.",
                None,
                || Msg::Adopt,
            ),
            Some(StrayWork::SameName) if !self.is_correcting => {
                let set = ctx.link().callback(Msg::Type);
                (
                    "This browser has answers under the same name and another ID. If they are \
                     yours, enter that ID to add them. They also stay under that ID.",
                    Some(text_field("The other ID", "other-id", &self.typed, &set)),
                    || Msg::Copy,
                )
            }
            _ => return html! {},
        };
        html! {
            <p class="notice info" data-test="stray-work">
                <span>{ text }</span>
                { field }
                <button class="button small" data-test="adopt" onclick={on_click(ctx, add)}>
                    { "They are mine: add them" }</button>
            </p>
        }
    }
}

fn student(ctx: &Context<Identity>, label: &str, work: &Submission) -> Html {
    html! {
        <>
            <div class="identity">
                <p class="labeled">{ label }
                    <bdi data-test="own-id" translate="no">{ &work.student_id }</bdi></p>
                { text_field("Name", "student-name", &work.name, &ctx.props().set_name) }
            </div>
            <p class="actions">
                <button class="button" data-test="sign-out"
                    onclick={on_click(ctx, || Msg::SignOut)}>
                    { "Switch to another student" }</button>
                <button class="button" data-test="correct-id"
                    onclick={on_click(ctx, || Msg::Correct)}>{ "I mistyped my ID" }</button>
            </p>
        </>
    }
}
