//! The list of a run's handlers, requests and faults. It draws only the entries near the current
//! one, and folds each stretch of heartbeats into one row.

use super::icons::{DOWN, RIGHT, outline};
use super::outcome::{Finding, Outcome};
use super::result::count;
use super::screen::View;
use crate::by_address::ByAddress;
use crate::free_play::icons::{glyph, tone};
use crate::widgets::scroll::scroll_into_view;
use challenges::run_list::{Detail, RunEntries};
use lesson::live::duration;
use session::{Action, Move, Play};
use sim::Span;
use std::cmp::Ordering;
use std::ops::Range;
use yew::prelude::*;

/// Number of rows that are drawn on each side of the one in view.
const REACH: usize = 40;
/// Maximum number of lines of a row that is not the current one.
const LINES_MAX: usize = 8;
/// Maximum number of characters of such a line.
const CHARS_MAX: usize = 200;

enum Item {
    Entry(usize),
    /// The heading of these routine entries.
    Fold(Range<usize>),
}

impl Item {
    fn start(&self) -> usize {
        match self {
            Item::Entry(index) => *index,
            Item::Fold(group) => group.start,
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub view: View,
}

#[component]
pub fn Feed(Props { view }: &Props) -> Html {
    let (session, list) = (&view.panel.session, &view.list.0);
    // The first entry of each open fold.
    let opened = use_state(Vec::<usize>::new);
    // The entry to which the learner has browsed, with the cursor at that time.
    let browsed = use_state(|| None::<(u32, usize)>);
    let current = list.latest_entries_at(session.cursor().min(view.end));
    let own = browsed.filter(|(cursor, _)| *cursor == session.cursor()).map(|(_, index)| index);
    let mut items = Vec::new();
    for group in list.group_routine_entries(list.entry_count_until(view.end)) {
        let is_fold = list.is_routine(group.start);
        let is_open = !is_fold || opened.contains(&group.start);
        let has_current = !session.is_playing() && group.contains(&current.start);
        items.extend(is_fold.then(|| Item::Fold(group.clone())));
        let inner = if has_current { current.start..current.end.min(group.end) } else { 0..0 };
        let shown = if is_open { group } else { inner };
        items.extend(shown.map(Item::Entry));
    }
    let wanted = own.unwrap_or(current.start);
    let anchor = items.partition_point(|it| it.start() <= wanted).saturating_sub(1);
    let drawn = anchor.saturating_sub(REACH)..items.len().min(anchor + REACH);
    use_effect_with((wanted, items.len(), (view.is_folded, view.tab), view.list.clone()), |_| {
        scroll_into_view(".write-feed [data-anchor]", (30.0, 110.0));
    });
    let browse = |index: usize| {
        let (browsed, panel) = (browsed.setter(), view.panel.clone());
        Callback::from(move |_: MouseEvent| {
            browsed.set(Some((panel.session.cursor(), index)));
            if panel.session.is_playing() {
                panel.send.emit(Action::Play(Play::Toggle));
            }
        })
    };
    let place = |index| {
        if current.contains(&index) { Ordering::Equal } else { index.cmp(&current.start) }
    };
    let draw = |at: usize| match &items[at] {
        Item::Entry(index) => html! {
            <Entry key={*index} list={view.list.clone()} index={*index} is_anchor={at == anchor}
                place={place(*index)} send={view.panel.send.clone()} />
        },
        Item::Fold(group) => {
            let (start, opened, browse) = (group.start, opened.clone(), browse(group.start));
            let is_open = opened.contains(&start);
            let onclick = move |event| {
                let others = opened.iter().copied().filter(|it| *it != start);
                opened.set(others.chain((!is_open).then_some(start)).collect());
                browse.emit(event);
            };
            html! {
                <li key={format!("fold-{start}")} class="write-fold"
                    data-anchor={(at == anchor).then_some("")}>
                    <button aria-expanded={is_open.to_string()} data-test="routine" {onclick}>
                        { outline(if is_open { DOWN } else { RIGHT }) }
                        <span>{ counted(group.len() as u32, "routine step") }{ ": " }
                            { list.routine_group_summary(group.clone()) }</span>
                    </button>
                </li>
            }
        }
    };
    let more = |label: &'static str, at: Option<usize>| {
        let item = at.and_then(|at| items.get(at))?;
        Some(html! {
            <li key={label} class="write-fold">
                <button class="write-more" onclick={browse(item.start())}>{ label }</button></li>
        })
    };
    let earlier = more("Show earlier steps", drawn.start.checked_sub(1));
    let later = more("Show later steps", Some(drawn.end));
    let rows = earlier.into_iter().chain(drawn.map(draw)).chain(later);
    html! {
        <div class="write-feed">
            if let Outcome::Failed(Finding { size: Some((requests, faults)), .. }) = view.outcome {
                <h3>{ "The run, shortened" }<span>
                    { format!("{}, {}", counted(requests, "request"), counted(faults, "fault")) }
                </span></h3>
            }
            if items.is_empty() { <p class="soft">{ "No handler has run yet." }</p> }
            <ol class="live-feed" data-test="feed">{ for rows }</ol>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct EntryProps {
    list: ByAddress<RunEntries>,
    index: usize,
    /// The entry's place relative to the current step.
    place: Ordering,
    is_anchor: bool,
    send: Callback<Action>,
}

#[component]
fn Entry(EntryProps { list, index, place, is_anchor, send }: &EntryProps) -> Html {
    let row = use_memo((list.clone(), *index), |(list, index)| list.0.row(*index));
    let (lines, chars) =
        if place.is_eq() { (usize::MAX, usize::MAX) } else { (LINES_MAX, CHARS_MAX) };
    let short = |text: &str| super::marks::shortened(text, chars);
    let detail = |detail: &Detail| match detail {
        Detail::Text(text) => html! { <p>{ short(text) }</p> },
        Detail::Change(text) => html! { <p><code>{ short(text) }</code></p> },
        Detail::Effect(text) => html! { <p class="write-effect">{ short(text) }</p> },
        Detail::Log(text) => html! {
            <p class="write-log"><small>{ "log " }</small><code>{ short(text) }</code></p>
        },
        Detail::Warning(it) => html! {
            <p class={(!it.is_routine).then_some("write-warning")}>{ it.to_string() }</p>
        },
        Detail::Error(text) => html! { <p class="write-error">{ text }</p> },
    };
    let is_kept = |(at, it): &(usize, &Detail)| {
        *at < lines || matches!(it, Detail::Warning(_) | Detail::Error(_))
    };
    let kept: Vec<_> = row.details.iter().enumerate().filter(is_kept).collect();
    let (hidden, event) = (row.details.len() - kept.len(), row.event);
    let [before, code, after] = &row.title_parts;
    html! {
        <li class={classes!(tone(row.style), place.is_gt().then_some("is-ahead"))}
            aria-current={place.is_eq().then_some("step")} data-anchor={is_anchor.then_some("")}>
            <i>{ glyph(row.style) }</i>
            <b>{ before }if !code.is_empty() { <code>{ short(code) }</code> }{ after }</b>
            <button title="Go to this step"
                onclick={send.reform(move |_| Action::Move(Move::To(event)))}>
                { duration(Span(row.time.0)) }</button>
            <div>
                { for kept.into_iter().map(|(_, it)| detail(it)) }
                if hidden > 0 { <p>{ format!("Select this step to see {hidden} more.") }</p> }
            </div>
        </li>
    }
}

fn counted(number: u32, noun: &str) -> String {
    format!("{} {noun}{}", count(number), if number == 1 { "" } else { "s" })
}
