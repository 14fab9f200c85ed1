//! The question "Is this your own computer?", which stands beside everything that a person can
//! write. Once it is answered, a line says where work is kept and offers a change.

use crate::app::reopen;
use crate::browser::{Watcher, adopt_styles, focus, is_present};
use crate::owner::tab;
use crate::save::save_text;
use saved_work::ownership::{Area, Computer, HiddenWork, MoveError};
use yew::html::Scope;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Called when the answer has changed, in any tab. Other work may now be shown.
    pub onchange: Callback<()>,
    /// Set if the work holds answer keys or grades. Holds any button that saves it as a file.
    #[prop_or_default]
    pub secret: Option<Html>,
    /// A sentence to add on a shared computer.
    #[prop_or_default]
    pub if_shared: &'static str,
}

pub enum Msg {
    Answer(Computer),
    /// Another tab may have answered.
    Follow,
    /// Save the hidden work in this store.
    Save(Area),
    /// Ask whether to delete it, or stop asking.
    Confirm(Option<Area>),
    Delete(Area),
}

pub struct AskComputer {
    computer: Option<Computer>,
    error: Option<MoveError>,
    deleting: Option<Area>,
    status: String,
    /// Whether the focus was on a button that the next render removes.
    has_lost_focus: bool,
    _watcher: Watcher,
}

impl Component for AskComputer {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> AskComputer {
        adopt_styles(include_str!("computer.css"));
        // The code and the replies of earlier versions are found only once they have moved.
        tab().migrate_progress();
        ctx.link().send_message(Msg::Follow);
        AskComputer {
            computer: tab().computer(),
            error: None,
            deleting: None,
            status: String::new(),
            has_lost_focus: false,
            _watcher: Watcher::new(ctx.link().callback(|()| Msg::Follow)),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Answer(computer) => {
                self.error = tab().set_computer(computer).err();
                (self.deleting, self.status) = Default::default();
                self.has_lost_focus = true;
                // Earlier work under the same ID may have taken the place of an empty start.
                tab().shown_redirect_address().iter().for_each(|it| reopen(it));
            }
            Msg::Follow => self.error = tab().follow_answer().err().or(self.error),
            Msg::Save(area) => {
                let file = tab().hidden_work_file(area);
                self.status = save_text("patternscope-work.json", "application/json", &file)
                    + " To open such a file, choose Read a file on the Exercises page.";
            }
            Msg::Confirm(area) => self.deleting = area,
            Msg::Delete(area) => {
                tab().delete_hidden_work(area);
                (self.deleting, self.error, self.has_lost_focus) = (None, None, true);
                let has_rest = tab().hidden_work().iter().any(|it| it.area == area);
                let rest = if has_rest { ", except for students’ answers" } else { "" };
                self.status = format!("The hidden work is deleted{rest}.");
            }
        }
        if std::mem::replace(&mut self.computer, tab().computer()) != self.computer {
            self.error = None;
            ctx.props().onchange.emit(());
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if std::mem::take(&mut self.has_lost_focus) && !is_present(":focus") {
            focus(".computer-answer > button:last-child, .computer-question button");
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (link, hidden) = (ctx.link(), tab().hidden_work());
        html! {
            <div class="computer">
                { match self.computer {
                    None => question(link, &hidden),
                    Some(computer) => answer(link, computer, ctx.props()),
                } }
                if let Some(error) = self.error {
                    <p class="notice warn" role="alert" data-test="computer-error">
                        { describe(error) }</p>
                }
                if self.computer.is_some() || self.error.is_some() {
                    { for hidden.iter().map(|it| self.hidden_notice(link, *it)) }
                }
                <p class="hint" role="status">{ &self.status }</p>
            </div>
        }
    }
}

fn button(onclick: Callback<MouseEvent>, test: &'static str, label: &'static str) -> Html {
    html! {
        <button type="button" class="button small" data-test={test} {onclick}>{ label }</button>
    }
}

fn question(link: &Scope<AskComputer>, hidden: &[HiddenWork]) -> Html {
    let answer = |computer| link.callback(move |_| Msg::Answer(computer));
    html! {
        <div class="computer-question" role="group" aria-labelledby="computer-question"
            aria-describedby="computer-help" data-test="ask-computer">
            <b id="computer-question">{ "Is this your own computer?" }</b>
            <span>
                { button(answer(Computer::Own), "own-computer", "Yes, it is my own") }
                { button(answer(Computer::Shared), "shared-computer", "No, it is shared") }
            </span>
            <p id="computer-help">
                if !hidden.is_empty() {
                    <b>{ "Work that was saved here before opens if you say yes. " }</b>
                }
                { "Your own computer keeps what you write, and anyone who uses this browser can \
                    open it. On a shared one, and until you answer, it ends with this tab. \
                    Progress through the stories stays either way." }</p>
        </div>
    }
}

fn answer(link: &Scope<AskComputer>, computer: Computer, props: &Props) -> Html {
    let file = props.secret.clone().filter(|_| tab().withholds_secrets());
    let (text, other, label) = match computer {
        Computer::Own if file.is_some() => (
            "Own computer, but other people can publish pages at this address, and those could \
             read what the browser keeps. So keys and grades end with this tab.",
            Computer::Shared,
            "Change to shared",
        ),
        Computer::Own => (
            "Own computer: this browser keeps your work, for anyone who uses it.",
            Computer::Shared,
            "Change to shared",
        ),
        Computer::Shared => {
            ("Shared computer: your work ends with this tab. ", Computer::Own, "Change to my own")
        }
    };
    let file = file.filter(|_| computer == Computer::Own);
    html! {
        <p class={classes!("computer-answer", file.is_some().then_some("notice warn"))}
            data-test="computer">
            <span role="status">{ text }
                if computer == Computer::Shared { { props.if_shared } }</span>
            { file.unwrap_or_default() }
            { button(link.callback(move |_| Msg::Answer(other)), "change-computer", label) }
        </p>
    }
}

impl AskComputer {
    fn hidden_notice(&self, link: &Scope<AskComputer>, hidden: HiddenWork) -> Html {
        let HiddenWork { area, is_available, needs_id } = hidden;
        let is_deleting = self.deleting == Some(area);
        let text = match (area, self.computer) {
            _ if is_deleting => "The hidden work may be another person’s. Delete it for good?",
            (Area::Tab, _) => {
                "This tab still has hidden work, which ends with it. Change to shared opens it."
            }
            (Area::Browser, Some(Computer::Own)) => {
                "This browser still keeps an earlier copy of keys or grades, which is hidden here."
            }
            (Area::Browser, _) => {
                "This browser still keeps hidden work, which may be another person’s. It opens if \
                 this is your own computer."
            }
        };
        // The second half of a double click must not confirm the first.
        let delete = link
            .batch_callback(move |it: MouseEvent| (it.detail() <= 1).then_some(Msg::Delete(area)));
        html! {
            <p class="notice warn" data-test="hidden-work">
                <span role="status">{ text }
                    if needs_id && !is_deleting {
                        { " To save or delete a student’s answers, first enter their ID on the \
                            worksheet." }
                    }
                </span>
                if is_deleting {
                    { button(link.callback(|_| Msg::Confirm(None)), "keep-hidden", "Cancel") }
                    { button(delete, "confirm-hidden", "Delete for good") }
                } else if is_available {
                    { button(link.callback(move |_| Msg::Save(area)), "save-hidden",
                        "Save it as a file") }
                    { button(link.callback(move |_| Msg::Confirm(Some(area))), "delete-hidden",
                        "Delete it") }
                }
            </p>
        }
    }
}

fn describe(error: MoveError) -> &'static str {
    match error {
        MoveError::NoRoom => "The browser has no room to move your work, so nothing has changed.",
        MoveError::Occupied => {
            "Your work would replace hidden work of the same kind, so nothing has changed. Save \
             one of the two as a file and delete it, and then choose again."
        }
    }
}
