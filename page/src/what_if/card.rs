//! The card's frame, its remarks and its buttons. It stays open across parts, and folds only for
//! the card of a setting that has just changed.

use super::announcer::{Announcer, revealed_sentences};
use super::earlier::Earlier;
use super::heading::heading;
use super::scrolling::use_news_in_view;
use super::table::Table;
use crate::browser::{adopt_styles, href};
use crate::by_address::ByAddress;
use crate::free_play::icons::{LEFT_ARROW, glyph, outline};
use crate::panel::Panel;
use crate::text::prose;
use crate::widgets::icon::icon;
use course::catalog::Catalog;
use lesson::link::Link;
use lesson::live::ActionStyle;
use patternscope::patterns::catalog;
use session::what_if::{Remark, WhatIfCard};
use session::{Action, Session};
use std::rc::Rc;
use yew::prelude::*;

const CONTINUE: &str = "Continue in Free play";

#[component]
pub fn Card(panel: &Panel) -> Html {
    adopt_styles(include_str!("style.css"));
    let session = &panel.session;
    let card =
        use_memo(ByAddress(session.trace.clone()), |_| session.story().what_if().map(Rc::new));
    let is_folded = use_folding(session, card.as_deref());
    let is_open = !*is_folded;
    use_news_in_view(session, card.as_deref().filter(|_| is_open));
    let is_in_column = !session.transport.is_presented() && !session.embedded();
    let Some(card) = &*card else {
        let has_earlier = is_in_column && session.story().has_earlier_what_if();
        return html! { if has_earlier { <Earlier ..panel.clone() /> } };
    };
    let has_news =
        is_open && is_in_column && card.rows.iter().any(|row| row.is_newly_revealed(session));
    let class =
        classes!("fault-card", is_folded.then_some("folded"), has_news.then_some("has-news"));
    let explained = Vec::from_iter(card.explained_rows(session).iter().map(|row| row.key.clone()));
    let fold = is_folded.setter();
    let broken =
        card.broken_guarantee.as_ref().filter(|broken| session.story().card_reveals(broken.event));
    html! {
        <section {class} aria-label="What if" data-test="what-if-card">
            <div class="fault-head">
                <h2>
                    <button data-test="fold-what-if" aria-expanded={is_open.to_string()}
                        onclick={move |_: MouseEvent| fold.set(is_open)}>
                        { "What if" }{ icon(if is_open { "up" } else { "down" }) }</button>
                </h2>
                <ul>{ for card.headings.iter().map(|it| heading(session, it)) }</ul>
                <button class="quiet" data-test="undo-fault" onclick={on_undo(panel, card)}
                    title="Go back to the run as it was before your last change">
                    { card.undo_label() }</button>
                if let Some(summary) = card.changed_count_text(session)
                    .filter(|_| is_open && is_in_column) {
                    <p class="fault-summary" data-test="fault-summary">{ summary }</p>
                }
            </div>
            if is_open {
                if card.is_fault_late { { late_remark(panel, card) } }
                { luck_remark(session, card) }
                { for card.revealed_remarks(session).into_iter().map(remark) }
                if !card.rows.is_empty() {
                    <Table panel={panel.clone()} card={ByAddress(card.clone())} {explained} />
                }
                if let Some(broken) = broken {
                    <p class="fault-broken" data-test="now-broken">
                        { icon("cross") }
                        <span><b>{ "Now broken: " }</b>{ prose(&format!("“{}”", broken.title)) }
                        </span>
                    </p>
                    if let Some(remark) = &broken.remark {
                        <p class="fault-excuse">{ prose(remark) }</p>
                    }
                }
                { buttons(panel, card) }
            } else {
                // The current part leaves this cause to the card.
                for row in card.rows.iter()
                    .filter(|row| row.is_told_in_part && row.is_newly_revealed(session)) {
                    <p class="fault-remark fault-fate">{ prose(&row.cause) }</p>
                }
            }
            <Announcer sentences={revealed_sentences(session, card)} />
        </section>
    }
}

/// Returns whether the card is folded. It makes room for a newer card until the next part, unless
/// every result is already revealed: a setting may have changed them, and no part may follow.
#[hook]
fn use_folding(session: &Session, card: Option<&WhatIfCard>) -> UseStateHandle<bool> {
    let run = ByAddress(session.trace.clone());
    let part = session.story().panel_content().stop_number;
    let changed_in = *use_memo(run.clone(), |_| part);
    let is_newer =
        session.settings().has_changed_setting() && !session.settings().has_later_fault_edits();
    let is_covered =
        card.is_none_or(|it| it.rows.iter().any(|row| !session.story().card_reveals(row.event)));
    let gives_way = is_newer && part == changed_in && is_covered;
    let is_folded = use_state_eq(|| gives_way);
    let fold = is_folded.setter();
    use_effect_with((run, gives_way), move |_| fold.set(gives_way));
    is_folded
}

fn on_undo(panel: &Panel, card: &Rc<WhatIfCard>) -> Callback<MouseEvent> {
    let (panel, card) = (panel.clone(), card.clone());
    Callback::from(move |_| {
        if let Some(action) = card.undo_action(&panel.session) {
            panel.send.emit(action);
        }
    })
}

/// Returns the handler that opens a link. Finding the link takes runs, so it waits for the click.
fn on_open(
    panel: &Panel,
    card: &Rc<WhatIfCard>,
    link: fn(&WhatIfCard, &Catalog, &Session) -> Option<Link>,
) -> Callback<MouseEvent> {
    let (panel, card) = (panel.clone(), card.clone());
    Callback::from(move |_| {
        if let Some(link) = link(&card, &catalog(), &panel.session) {
            panel.send.emit(Action::Open(link.into()));
        }
    })
}

fn remark(Remark { prefix: lead, text, .. }: &Remark) -> Html {
    html! {
        <p class="fault-remark fault-fate" data-test="fate">
            <b>{ *lead }</b>{ " " }{ prose(text) }
        </p>
    }
}

fn late_remark(panel: &Panel, card: &Rc<WhatIfCard>) -> Html {
    html! {
        <div class="fault-remark" data-test="late">
            <p>{ WhatIfCard::LATE_FAULT_REMARK }</p>
            if card.can_move_fault_earlier(&panel.session) {
                <button class="quiet" data-test="move-earlier"
                    onclick={on_open(panel, card, WhatIfCard::link_with_earlier_fault)}>
                    { outline(LEFT_ARROW) }{ "Try it before the last request" }</button>
            }
        </div>
    }
}

fn luck_remark(session: &Session, card: &WhatIfCard) -> Html {
    let Some(luck) = card.revealed_rule_remark(session) else { return html! {} };
    let link = Link { embed: session.link.embed.clone(), ..luck.counterexample.clone() };
    html! {
        <div class="fault-remark" data-test="luck">
            <p>{ luck.text }</p>
            <a class="quiet" href={href(&link)}>
                { "See a run that needs the rule" }{ glyph(ActionStyle::Request) }</a>
        </div>
    }
}

fn buttons(panel: &Panel, card: &Rc<WhatIfCard>) -> Html {
    let session = &panel.session;
    let can_repair = card.can_repair(session);
    // The column has no room for both labels in full.
    let label = if can_repair { "Free play" } else { CONTINUE };
    html! {
        if can_repair || session.acting().can_branch() {
            <div class="fault-foot">
                if can_repair {
                    <button class="quiet" data-test="repair-fault"
                        title="End your faults at this moment. What has happened so far stays."
                        onclick={on_open(panel, card, WhatIfCard::link_with_repairs)}>
                        { glyph(ActionStyle::Repair) }{ "Repair from here" }</button>
                }
                if session.acting().can_branch() {
                    <a class="quiet" data-test="continue-free" title={CONTINUE}
                        aria-label={CONTINUE} href={href(&card.free_play_link(session))}>
                        { label }{ glyph(ActionStyle::Request) }</a>
                }
            </div>
        }
    }
}
