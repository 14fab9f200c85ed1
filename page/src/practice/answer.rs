//! The model answer: its points to tick, its whiteboard, the chosen point's run, and follow-ups.

use super::reply::ReplyHandle;
use crate::app::reopen;
use crate::browser::href;
use crate::context::AppContext;
use crate::lazy::{Lazy, LazyView};
use crate::owner::tab;
use crate::text::{prose, raw};
use crate::widgets::icon::icon;
use lesson::draw::Room;
use lesson::link::Link;
use patternscope::guide::interview::{Place, Question, Shown, title};
use patternscope::guide::read::Item;
use patternscope::guide::whiteboard::Whiteboard;
use patternscope::guide::write::{UrlContext, chart_link, strip_citations};
use yew::prelude::*;

/// A question whose answer is shown.
pub(super) struct Answer<'a> {
    pub context: &'a AppContext,
    pub place: &'a Place,
    pub question: &'a Question,
    pub reply: &'a ReplyHandle,
    pub shown: Shown,
    /// The layout of the whiteboard.
    pub room: Room,
    /// Counts the presses that play a run, so that the same run can start again.
    pub presses: &'a UseStateHandle<u32>,
}

impl Answer<'_> {
    fn play(&self, point: usize, run: usize) -> Callback<MouseEvent> {
        let address = href(&self.place.watching(point, run).link());
        let presses = self.presses.clone();
        let is_playing = self.shown == Shown::Run(point, run);
        Callback::from(
            move |_| {
                if is_playing { presses.set(*presses + 1) } else { reopen(&address) }
            },
        )
    }

    /// Renders the points. `picture` goes under the one that plays, or else above them all.
    pub(super) fn points(&self, picture: Option<Html>) -> Html {
        let (reply, points) = (self.reply.get(), self.question.points());
        let point = |(at, item): (usize, &Item<'static>)| {
            let (handle, keys, id) = (self.reply.clone(), points.clone(), self.question.id());
            let onchange = move |_: Event| {
                handle.change(|reply| {
                    reply.toggle(&keys, at);
                    tab().change_progress(|it| it.answered(&id, reply.went_well(&keys)));
                });
            };
            let is_playing = matches!(self.shown, Shown::Run(point, _) if point == at);
            let (sentence, label) = (prose(&strip_citations(item.part(0))), format!("point-{at}"));
            html! {
                <li class={is_playing.then_some("playing")}>
                    <label><input type="checkbox" checked={reply.is_ticked(&points, at)} {onchange}
                        aria-labelledby={label.clone()} data-test={format!("tick-{}", at + 1)} />
                    </label>
                    if item.shown.is_empty() {
                        <p id={label}>{ sentence }
                            <span class="soft">{ " (No run shows this.)" }</span></p>
                    } else {
                        <button id={label} aria-current={is_playing.then_some("true")}
                            data-test={format!("point-{}", at + 1)} onclick={self.play(at, 0)}>
                            <span>{ sentence }</span>{ icon("forward") }</button>
                    }
                    if item.chart.is_some() {
                        { raw(chart_link(UrlContext::Lab, item).into_string()) }
                    }
                    if is_playing { { picture.clone().unwrap_or_default() } }
                </li>
            }
        };
        let (ticked, count) = (reply.ticked(&points), points.len());
        html! {
            <>
                if self.shown == Shown::Design { { picture.clone().unwrap_or_default() } }
                <div class="practice-line">
                    <h2 class="practice-ticked" tabindex="-1" data-test="ticked">
                        { format!("Tick the points you made: {ticked} of {count}") }</h2>
                    <span>{ "Press a sentence to watch it" }</span>
                </div>
                <ul class="answer-points" data-test="one-minute">
                    { for self.question.section.items.iter().enumerate().map(point) }</ul>
            </>
        }
    }

    /// Renders the finished whiteboard, or the chosen point's run.
    pub(super) fn picture(&self) -> Html {
        match self.shown {
            Shown::Design => self.finished_design(),
            Shown::Run(point, run) => self.run(point, run),
        }
    }

    fn finished_design(&self) -> Html {
        let room = if self.room == Room::Narrow { Room::Narrow } else { Room::Wide };
        html! {
            if let Some(board) = self.question.whiteboard(None) {
                <section class="finished-design" data-test="finished-design">
                    <h2>{ "The finished diagram" }</h2>
                    <p>{ board.summary }</p>
                    { raw(board.markup(room).into_string()) }
                </section>
            }
        }
    }

    /// Renders a run, below the whiteboard as it is at that point.
    fn run(&self, point: usize, run: usize) -> Html {
        let board = self.question.whiteboard(Some(point));
        let aliases = board.as_ref().map(Whiteboard::aliases).unwrap_or_default();
        let runs = &self.question.section.items[point].shown;
        let link = Link::parse(runs[run].link);
        let choice = |at: usize| {
            html! {
                <button class="chip" aria-pressed={(at == run).to_string()}
                    data-test={format!("run-{}", at + 1)} onclick={self.play(point, at)}>
                    { format!("Run {}", at + 1) }</button>
            }
        };
        let view = LazyView::Replay(self.context.clone(), link.clone());
        html! {
            <section class={classes!("point-run", board.is_some().then_some("with-board"))}
                data-test="point-run">
                if let Some(board) = &board { { raw(board.markup(self.room).into_string()) } }
                <div class="practice-line">
                    <h2><b>{ format!("Point {}", point + 1) }</b>
                        if aliases.is_empty() {
                            { " · Example from " }{ title(&self.context.catalog, &link.pattern) }
                        } else {
                            { " · In this example," }{ for aliases.iter().map(alias) }
                        }
                    </h2>
                    if runs.len() > 1 { <p>{ for (0..runs.len()).map(choice) }</p> }
                    <a class="quiet" href={href(&link)} data-test="open-lesson">
                        { "Open the lesson" }{ icon("right") }</a>
                </div>
                // A key takes effect only in a list.
                <div><><Lazy key={**self.presses} {view} /></></div>
            </section>
        }
    }

    pub(super) fn follow_ups(&self) -> Html {
        let after = self.place.after.as_ref().unwrap_or(self.question);
        let item = |question: &Question| {
            let place = Place { after: Some(after.clone()), ..self.place.asking(question) };
            html! {
                <li><a href={href(&place.link())}>
                    { format!("“{}”", question.section.title) }{ icon("next") }</a></li>
            }
        };
        let mut all = self.question.follow_ups();
        all.retain(|question| question != after);
        html! {
            if !all.is_empty() {
                <section class="follow-ups" data-test="follow-ups">
                    <h2>{ "The interviewer follows up" }</h2>
                    <ul>{ for all.iter().map(item) }</ul>
                </section>
            }
        }
    }
}

/// Renders a name in the run, with the whiteboard's box that it stands for.
fn alias(&(in_run, on_board): &(&'static str, &'static str)) -> Html {
    html! { <>{ " " }<span class="alias">{ format!("{in_run} = ") }<b>{ on_board }</b></span></> }
}
