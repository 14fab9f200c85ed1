//! The bar above the lab while a student works on a worksheet, with "Next item" and a button for
//! leaving. It saves each finished item and each attempt, and says "Solution saved" or "Seen".
//! In practice, it says that nothing is handed in, and leads back to the worksheet.
//! It also gives **Test it** the item's version of a challenge's test.
//! `subject.rs` says when an item counts as solved or seen.

use super::Subject;
use crate::app::reopen;
use crate::browser::href;
use crate::code;
use crate::context::AppContext;
use crate::owner::tab;
use crate::widgets::icon::icon;
use challenges::check::Version;
use course::worksheet::{Submission, Worksheet};
use lesson::link::Link;
use patternscope::guide::text_lessons::worksheet::shown_title;
use saved_work::ownership::{RecordAnswerResult, item_link};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub context: AppContext,
    pub subject: Subject,
}

/// The bar. During playback it gets new properties at every event, so it looks up the current item
/// only when the run changes.
pub struct Bar {
    /// `None` if only another tab has it, or if the browser's storage was cleared.
    sheet: Option<Worksheet>,
    /// The worksheet's `href`.
    worksheet_href: String,
    /// The work of this tab's student, unless the tab has left the worksheet or has no student.
    work: Option<Submission>,
    /// The index of the item that the student opened last.
    opened: Option<usize>,
    /// The index of the item that the current run belongs to, if any.
    shown: Option<usize>,
    /// Whether the run came with its address, and is not saved.
    is_withheld: bool,
}

pub enum Msg {
    /// The student clicked a link in the bar. Holds the index of the item to go to. An index past
    /// the last item means the hand-in section.
    Go(Option<usize>),
    /// The code in this link has passed this version of its challenge's test.
    Passed(Box<Link>, Version),
    /// The code in the editor has changed.
    Edited,
    /// The student wants the run that came with the address as their answer.
    Save,
    Close,
}

impl Component for Bar {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Bar {
        let sheet = tab().sheet_to_return_to().and_then(|fingerprint| tab().sheet(&fingerprint));
        let worksheet_href =
            sheet.as_ref().map_or_else(String::new, |it| format!("#{}", it.to_link()));
        let mut bar = Bar {
            sheet,
            worksheet_href,
            work: None,
            opened: None,
            shown: None,
            is_withheld: false,
        };
        code::on_pass(ctx.link().callback(|(link, version)| Msg::Passed(Box::new(link), version)));
        code::on_edit(ctx.link().callback(|()| Msg::Edited));
        bar.locate(ctx);
        bar.record(ctx);
        bar
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let is_new_run = ctx.props().subject.differs_from(&old.subject);
        if is_new_run {
            self.locate(ctx);
        }
        // Decide whether the item may have just been finished. Moving the cursor cannot solve an
        // exercise. It can only finish an item that is to be watched to its end.
        let is_unread = |(sheet, at): (&Worksheet, usize)| {
            let is_blank = self.work.as_ref().is_some_and(|work| work.answers[at].is_blank());
            !sheet.items[at].kind.is_graded() && is_blank
        };
        let may_finish = is_new_run || self.sheet.as_ref().zip(self.shown).is_some_and(is_unread);
        let is_recorded = may_finish && self.record(ctx);
        is_new_run || is_recorded
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match (msg, &self.sheet) {
            _ if tab().is_work_removed() => false,
            (Msg::Go(item), Some(sheet)) => {
                tab().go_to_item(sheet, item);
                self.opened = item;
                // Do not render: that could change the clicked link's `href` before the browser
                // follows it.
                false
            }
            // The test may have started on an item with a weaker one.
            (Msg::Passed(_, Version::One), _) if self.test_version() != Version::One => false,
            (Msg::Passed(link, _), Some(sheet)) => {
                let Some((at, answer)) = self.shown.zip(tab().passed_answer(&link)) else {
                    return false;
                };
                tab().record_answer(sheet, at, answer);
                self.work = tab().submission(sheet);
                true
            }
            (Msg::Go(_) | Msg::Passed(..), None) => false,
            (Msg::Edited, _) => self.record(ctx),
            (Msg::Save, _) => {
                tab().claim_run();
                self.record(ctx)
            }
            (Msg::Close, _) => {
                self.close(ctx);
                true
            }
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        code::set_test_version(self.test_version());
    }

    fn destroy(&mut self, _: &Context<Self>) {
        code::set_test_version(Version::default());
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if tab().sheet_to_return_to().is_none() {
            return html! {};
        }
        let at = self.shown.or(self.opened);
        let go = |item: Option<usize>| ctx.link().callback(move |_: MouseEvent| Msg::Go(item));
        // The second half of a double click would hide the notice that the first one brought.
        let on_close =
            ctx.link().batch_callback(|it: MouseEvent| (it.detail() <= 1).then_some(Msg::Close));
        let place = if self.shown.is_some() { "on-item" } else { "off-item" };
        let close =
            if tab().student_sheet().is_some() { "Leave the worksheet" } else { "Close this bar" };
        html! {
            <nav class={classes!("worksheet-bar", place)} aria-label="Worksheet"
                data-test="worksheet-bar">
                if self.sheet.is_some() {
                    <a class="button back" href={self.worksheet_href.clone()} onclick={go(at)}
                        data-test="to-worksheet">{ icon("right") }
                        if self.shown.is_none() {
                            <span class="wide">{ "Back to the worksheet" }</span>
                            <span class="narrow">{ "Worksheet" }</span>
                        } else {
                            { "Worksheet" }
                        }
                    </a>
                }
                <p role="status" data-test="item-state">{ self.status(ctx) }</p>
                { at.and_then(|at| self.next_item(at + 1, go(Some(at + 1)))) }
                <button class="button square bare" aria-label={close} title={close}
                    data-test="leave-worksheet"
                    onclick={on_close}>{ icon("cross") }
                </button>
            </nav>
        }
    }
}

impl Bar {
    /// Returns the version of the current item's test, or else that of practice.
    fn test_version(&self) -> Version {
        match self.sheet.as_ref().zip(self.shown) {
            Some((sheet, at)) if sheet.items[at].uses_legacy_test() => Version::One,
            _ => Version::default(),
        }
    }

    /// Finds the item that the current run belongs to, and makes it this tab's current item.
    fn locate(&mut self, ctx: &Context<Self>) {
        let Some(sheet) = &self.sheet else { return };
        let position = tab().worksheet_position().filter(|(it, _)| *it == sheet.fingerprint());
        let is_student = tab().student_sheet().is_some();
        // After the storage was cleared, the student stays until they type or go on.
        let saved = tab().submission(sheet).or_else(|| self.work.take().filter(|_| is_student));
        self.work = saved.filter(|_| is_student || position.is_some());
        self.opened = position.and_then(|(_, item)| item).filter(|at| *at < sheet.items.len());
        let work = self.work.as_ref().filter(|_| is_student);
        let subject = &ctx.props().subject;
        self.shown = work.and_then(|it| subject.item(sheet, &it.student_id, self.opened));
        self.is_withheld = false;
        if self.shown.is_some() {
            self.opened = self.shown;
            tab().activate(sheet, self.shown);
        }
    }

    /// Returns the worksheet, the student's work and the index of the current item.
    fn item(&self) -> Option<(&Worksheet, &Submission, usize)> {
        Some((self.sheet.as_ref()?, self.work.as_ref()?, self.shown?))
    }

    /// Saves the answer to the current item if the student has solved it or reached its end,
    /// or else the attempt. Returns whether there was one.
    fn record(&mut self, ctx: &Context<Self>) -> bool {
        let Some((sheet, work, at)) = self.item() else { return false };
        let Props { context, subject } = ctx.props();
        let answer = subject.answer(&context.catalog, &sheet.items[at], &work.student_id);
        let Some(answer) = answer else { return false };
        let recorded = tab().record_answer(sheet, at, answer);
        self.work = tab().submission(sheet);
        self.is_withheld = recorded == RecordAnswerResult::AwaitingClaim;
        true
    }

    /// Leaves the student's work behind for practice. In practice, hides the bar.
    fn close(&self, ctx: &Context<Self>) {
        if tab().student_sheet().is_none() {
            return tab().dismiss_worksheet();
        }
        tab().turn_to_practice();
        let graded = self.item().filter(|(sheet, _, at)| sheet.items[*at].kind.is_graded());
        let task = graded.and_then(|(sheet, work, at)| sheet.items[at].link_for(&work.student_id));
        let link = task.unwrap_or_else(|| tab().public_link(ctx.props().subject.address()));
        reopen(&href(&link));
    }

    /// The link to the item at index `next`. It leads to the worksheet if the item has no link into
    /// the lab, or if it has instructions, which only the worksheet displays.
    fn next_item(&self, next: usize, onclick: Callback<MouseEvent>) -> Option<Html> {
        let (sheet, work) = self.sheet.as_ref().zip(self.work.as_ref())?;
        let link = item_link(sheet, work, next).filter(|_| sheet.items[next].text.is_empty());
        let link = link.map(|link| tab().public_link(link));
        let href = link.map_or_else(|| self.worksheet_href.clone(), |link| href(&link));
        let is_done = self.shown.is_some_and(|at| work.has_answered(sheet, at));
        Some(html! {
            <a class={classes!("button", "onward", is_done.then_some("primary"))} {href} {onclick}
                data-test="next-item">
                { if next < sheet.items.len() { "Next item" } else { "Hand in" } }
                { icon("right") }</a>
        })
    }

    fn status(&self, ctx: &Context<Self>) -> Html {
        let Some((sheet, work, at)) = self.item() else { return self.practice_notice() };
        let item = &sheet.items[at];
        html! {
            <>
                <b>{ format!("{} of {}", at + 1, sheet.items.len()) }</b>
                <bdi class="name wide">{ shown_title(&ctx.props().context.catalog, item) }</bdi>
                if self.is_withheld {
                    <span class="soft wide">{ "This run came with the link" }</span>
                    <button class="button" data-test="save-run"
                        onclick={ctx.link().callback(|_: MouseEvent| Msg::Save)}>
                        <span class="wide">{ "Save it as my answer" }</span>
                        <span class="narrow">{ "Save" }</span></button>
                } else if work.has_answered(sheet, at) {
                    <span class="state" data-test="recorded">{ icon("check") }
                        if item.kind.is_graded() {
                            <span class="wide">{ "Solution saved" }</span>
                            <span class="narrow">{ "Saved" }</span>
                        } else {
                            { "Seen" }
                        }
                    </span>
                } else if work.has_attempted(sheet, at) {
                    <span class="soft wide" data-test="attempted">{ "Attempt saved" }</span>
                }
            </>
        }
    }

    fn practice_notice(&self) -> Html {
        html! {
            <span class="name" data-test="practice">
                <b class="wide">{ "This is practice and will not be handed in." }</b>
                <b class="narrow">{ "Practice does not count." }</b>
                if self.sheet.is_none() {
                    { " Return to your worksheet’s tab, or open its link again." }
                } else {
                    <span class="wide">{ " Your answers in the worksheet are unchanged." }</span>
                }
            </span>
        }
    }
}
