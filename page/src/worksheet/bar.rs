//! The bar above the lab while a student works on a worksheet, with "Next item" and a button for
//! leaving. It saves each finished item and each attempt, and says "Solution saved" or "Seen".
//! It also gives **Test it** the item's version of a challenge's test.
//! `crates/session/src/worksheet.rs` decides when an item counts as solved or seen.

use super::storage::{self, Slot};
use super::student::lab_link;
use super::{owner, students};
use crate::app::reopen;
use crate::browser::{hash, href};
use crate::code;
use crate::context::AppContext;
use crate::widgets::icon::icon;
use challenges::check::Version;
use patternscope::link::Link;
use patternscope::session::Session;
use patternscope::session::code_grading::{challenge_name, hand_in};
use patternscope::worksheet::{Answer, Kind, Sheet, Submission};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub context: AppContext,
    pub session: Rc<Session>,
}

/// The bar. During playback it gets new properties at every event, so it looks up the current item
/// only when the run changes.
pub struct Bar {
    sheet: Option<Sheet>,
    /// The worksheet's `href`.
    worksheet_href: String,
    submission: Submission,
    /// The index of the item that the student opened last.
    opened: Option<usize>,
    /// The index of the item that the current run belongs to, if any.
    shown: Option<usize>,
    /// Whether this browser tab has opened the worksheet or one of its items. The bar is hidden
    /// until then.
    is_own_tab: bool,
}

pub enum Msg {
    /// The student clicked a link in the bar. Holds the index of the item to go to. An index past
    /// the last item means the hand-in section.
    Go(Option<usize>),
    /// The code in this link has passed this version of its challenge's test.
    Passed(Box<Link>, Version),
    /// The code in the editor has changed.
    Edited,
    Close,
}

impl Component for Bar {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Bar {
        let fingerprint = owner::sheet().or_else(owner::active_sheet).unwrap_or_default();
        let tab = storage::tab().filter(|(it, _)| *it == fingerprint);
        let is_own_tab = tab.is_some() || owner::sheet().is_some();
        let (opened, sheet) = (tab.and_then(|(_, item)| item), storage::sheet(&fingerprint));
        // Earlier versions stored no tasks, so this entry may have been taken for practice.
        if let Some(sheet) = sheet.as_ref().filter(|_| Slot::Tasks(&fingerprint).get().is_none()) {
            students::publish(sheet);
            owner::end_practice();
            reopen(&hash());
        }
        let worksheet_href =
            sheet.as_ref().map_or_else(String::new, |it| format!("#{}", it.to_link()));
        let work = Submission::default();
        let mut bar =
            Bar { sheet, worksheet_href, submission: work, opened, shown: None, is_own_tab };
        code::on_pass(ctx.link().callback(|(link, version)| Msg::Passed(Box::new(link), version)));
        code::on_edit(ctx.link().callback(|()| Msg::Edited));
        bar.locate(ctx);
        bar.record(ctx);
        bar
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let (now, before) = (&ctx.props().session, &old.session);
        let is_new_run = !Rc::ptr_eq(&now.trace, &before.trace)
            || (&now.link.exercise, &now.link.goal, &now.link.may, &now.link.notes)
                != (&before.link.exercise, &before.link.goal, &before.link.may, &before.link.notes);
        if is_new_run {
            self.locate(ctx);
        }
        // Decide whether the item may have just been finished. Moving the cursor cannot solve an
        // exercise. It can only finish an item that is to be watched to its end.
        let is_unread = |(sheet, at): (&Sheet, usize)| {
            !sheet.items[at].kind.is_graded() && self.submission.answers[at].is_blank()
        };
        let may_finish = is_new_run || self.sheet.as_ref().zip(self.shown).is_some_and(is_unread);
        let is_recorded = may_finish && self.record(ctx);
        is_new_run || is_recorded
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match (msg, &self.sheet) {
            _ if owner::is_gone() => false,
            (Msg::Go(item), Some(sheet)) => {
                storage::activate(sheet, item);
                owner::end_practice();
                self.opened = item;
                // Do not render: that could change the clicked link's `href` before the browser
                // follows it.
                false
            }
            // The test may have started on an item with a weaker one.
            (Msg::Passed(_, Version::One), _) if self.test_version() != Version::One => false,
            (Msg::Passed(link, _), Some(sheet)) => {
                let (Some(at), Some(code)) = (self.shown, hand_in(&link)) else { return false };
                let answer = Answer::Solution(Box::new(code));
                storage::edit_submission(sheet, |work| work.record(sheet, at, answer));
                self.submission = storage::submission(sheet);
                true
            }
            (Msg::Passed(..), None) => false,
            (Msg::Edited, _) => self.record(ctx),
            _ => {
                storage::deactivate();
                // The student's work stays behind in the worksheet.
                if owner::sheet().is_some() {
                    let item = self.sheet.as_ref().zip(self.shown).map(|(it, at)| &it.items[at]);
                    let task = item.filter(|it| it.kind.is_graded());
                    let task = task.and_then(|it| it.link_for(&self.submission.student));
                    reopen(&href(&task.unwrap_or_else(|| ctx.props().session.address())));
                }
                self.sheet = None;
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
        let Some(sheet) = self.sheet.as_ref().filter(|_| self.is_own_tab) else { return html! {} };
        let at = self.shown.or(self.opened).filter(|at| *at < sheet.items.len());
        let go = |item: Option<usize>| ctx.link().callback(move |_: MouseEvent| Msg::Go(item));
        let is_done = self.shown.is_some_and(|at| self.submission.has_answered(sheet, at));
        let class = classes!("worksheet-bar", self.shown.map(|_| "on-item"));
        html! {
            <nav {class} aria-label="Worksheet" data-test="worksheet-bar">
                <a class="button back" href={self.worksheet_href.clone()} onclick={go(at)}
                    data-test="to-worksheet">{ icon("right") }{ "Worksheet" }</a>
                <p role="status" data-test="item-state">{ self.status(sheet, at) }</p>
                if let Some(next) = at.map(|at| at + 1) {
                    <a class={classes!("button", "onward", is_done.then_some("primary"))}
                        href={self.target(sheet, next)} onclick={go(Some(next))}
                        data-test="next-item">
                        { if next < sheet.items.len() { "Next item" } else { "Hand in" } }
                        { icon("right") }</a>
                }
                <button class="button square bare" aria-label="Leave the worksheet"
                    title="Leave the worksheet. Your answers stay." data-test="leave-worksheet"
                    onclick={ctx.link().callback(|_: MouseEvent| Msg::Close)}>{ icon("cross") }
                </button>
            </nav>
        }
    }
}

impl Bar {
    /// Returns the version of the current item's test, or else that of practice.
    fn test_version(&self) -> Version {
        match self.sheet.as_ref().zip(self.shown) {
            Some((sheet, at)) if sheet.items[at].has_first_test() => Version::One,
            _ => Version::default(),
        }
    }

    /// Finds the item that the current run belongs to, and makes it this tab's current item.
    fn locate(&mut self, ctx: &Context<Self>) {
        let Some(sheet) = &self.sheet else { return };
        self.submission = storage::submission(sheet);
        let found =
            ctx.props().session.worksheet_item(sheet, &self.submission.student, self.opened);
        // Items count in any tab, because a student may open one in a new tab. Chapters count only
        // in the worksheet's own tab. Elsewhere, they are more likely an ordinary visit to the lab.
        let counts = |at: &usize| match sheet.items[*at].kind {
            Kind::Chapter(_) => self.is_own_tab,
            Kind::Exercise(_) => owner::sheet().is_some(),
            _ => true,
        };
        self.shown = found.filter(counts);
        if self.shown.is_some() {
            (self.opened, self.is_own_tab) = (self.shown, true);
            storage::activate(sheet, self.shown);
        }
    }

    /// Saves the answer to the current item if the student has solved it or reached its end,
    /// or else the attempt. Returns whether an answer was saved.
    fn record(&mut self, ctx: &Context<Self>) -> bool {
        let (Some(sheet), Some(at)) = (&self.sheet, self.shown) else { return false };
        if owner::is_gone() {
            return false;
        }
        let Props { context, session } = ctx.props();
        let answer =
            session.worksheet_answer(&context.catalog, &sheet.items[at], &self.submission.student);
        let attempt = || match challenge_name(&session.link) {
            Some(_) => code::attempt(&session.link),
            None => session.worksheet_attempt(),
        };
        let Some(answer) = answer.or_else(attempt) else { return false };
        storage::edit_submission(sheet, |work| {
            if !(answer.is_blank() && work.has_answered(sheet, at)) {
                work.record(sheet, at, answer);
            }
        });
        self.submission = storage::submission(sheet);
        true
    }

    /// Returns the `href` for the item at index `at`. It leads to the worksheet if the item has no
    /// link into the lab, or if it has instructions, which only the worksheet displays.
    fn target(&self, sheet: &Sheet, at: usize) -> String {
        let link =
            lab_link(sheet, &self.submission, at).filter(|_| sheet.items[at].text.is_empty());
        link.map_or_else(|| self.worksheet_href.clone(), |link| href(&link))
    }

    fn status(&self, sheet: &Sheet, at: Option<usize>) -> Html {
        let Some(at) = at else { return html! { <bdi class="name">{ &sheet.title }</bdi> } };
        let item = &sheet.items[at];
        if self.shown.is_none() {
            let text = match item.kind {
                Kind::Exercise(_) => format!("Not item {}, so nothing is saved", at + 1),
                _ => format!("You have left item {}", at + 1),
            };
            return html! { <span class="name soft">{ text }</span> };
        }
        html! {
            <>
                <b>{ format!("{} of {}", at + 1, sheet.items.len()) }</b>
                <bdi class="name wide">{ &item.title }</bdi>
                if self.submission.has_answered(sheet, at) {
                    <span class="state" data-test="recorded">{ icon("check") }
                        if item.kind.is_graded() {
                            <span class="wide">{ "Solution saved" }</span>
                            <span class="narrow">{ "Saved" }</span>
                        } else {
                            { "Seen" }
                        }
                    </span>
                } else if self.submission.has_attempted(sheet, at) {
                    <span class="soft wide" data-test="attempted">{ "Attempt saved" }</span>
                }
            </>
        }
    }
}
