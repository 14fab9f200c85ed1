//! The card's frame, its remarks and its buttons. It is folded while the story's parts do the
//! telling, and opens on a click, or at the last part if the parts have only some results.

use super::announcer::{Announcer, open_sentences};
use super::earlier::Earlier;
use super::heading::heading;
use super::scrolling::use_news_in_view;
use super::table::Table;
use crate::browser::{adopt_styles, href};
use crate::by_address::ByAddress;
use crate::free_play::icons::{LEFT_ARROW, glyph, outline};
use crate::panel::Panel;
use crate::story::main_offer;
use crate::text::prose;
use crate::widgets::icon::icon;
use lesson::link::Link;
use lesson::live::ActionStyle;
use patternscope::patterns::catalog;
use session::what_if::{Remark, WhatIfCard};
use session::{Action, Edit, Play, Session};
use std::rc::Rc;
use yew::prelude::*;

const CONTINUE: &str = "Continue in Free play";

#[component]
pub fn Card(panel: &Panel) -> Html {
    adopt_styles(include_str!("style.css"));
    let session = &panel.session;
    let card =
        use_memo(ByAddress(session.trace.clone()), |_| session.story().what_if().map(Rc::new));
    let is_open = use_opening(session);
    use_news_in_view(session, card.is_some().then_some(*is_open));
    let is_in_column = !session.transport.is_presented() && !session.embedded();
    let Some(card) = &*card else {
        let has_earlier = is_in_column && session.story().has_earlier_what_if();
        return html! { if has_earlier { <Earlier ..panel.clone() /> } };
    };
    let has_recovered = card.has_recovered(session);
    let has_news = *is_open && is_in_column && card.rows.iter().any(|row| row.is_told_now(session));
    let class = classes!(
        "fault-card",
        (!*is_open).then_some("folded"),
        has_news.then_some("has-news"),
        has_recovered.then_some("recovered"),
    );
    let (open, is_open) = (is_open.setter(), *is_open);
    let summary = card.changed_count_text().filter(|_| is_open && is_in_column);
    let sentences = if is_open { open_sentences(session, card) } else { Vec::new() };
    html! {
        <section {class} aria-label="What if" data-test="what-if-card">
            <div class="fault-head">
                <h2>
                    <button data-test="fold-what-if" aria-expanded={is_open.to_string()}
                        onclick={move |_: MouseEvent| open.set(!is_open)}>
                        { "What if" }{ icon(if is_open { "up" } else { "down" }) }</button>
                </h2>
                <ul>{ for card.headings.iter().map(|it| heading(session, it)) }</ul>
                <button class="quiet" data-test="undo-fault" onclick={on_undo(panel, card)}
                    title="Go back to the run as it was before your last change">
                    { card.undo_label() }</button>
                if let Some(summary) = summary {
                    <p class="fault-summary" data-test="fault-summary">{ summary }</p>
                }
            </div>
            if is_open { { body(panel, card) } }
            { buttons(panel, is_open.then_some(card)) }
            <Announcer {sentences} />
        </section>
    }
}

/// Returns whether the card is open. The reader's choice lasts until the run changes, or until they
/// reach or leave a part at which it opens by itself.
#[hook]
fn use_opening(session: &Session) -> UseStateHandle<bool> {
    let opens = session.story().opens_what_if();
    let is_open = use_state_eq(|| opens);
    let open = is_open.setter();
    use_effect_with((ByAddress(session.trace.clone()), opens), move |_| open.set(opens));
    is_open
}

fn body(panel: &Panel, card: &Rc<WhatIfCard>) -> Html {
    let session = &panel.session;
    let explained = Vec::from_iter(card.explained_rows(session).iter().map(|row| row.key.clone()));
    html! {
        <>
            if card.is_fault_late { { late_remark(panel, card) } }
            { luck_remark(session, card) }
            { for card.untold_remarks(session).into_iter().map(remark) }
            if !card.rows.is_empty() {
                <Table panel={panel.clone()} card={ByAddress(card.clone())} {explained} />
            }
            if let Some(broken) = &card.broken_guarantee {
                <p class="fault-broken" data-test="now-broken">
                    { icon("cross") }
                    <span><b>{ "Now broken: " }</b>{ prose(&format!("“{}”", broken.title)) }</span>
                </p>
                if let Some(remark) = &broken.remark {
                    <p class="fault-excuse">{ prose(remark) }</p>
                }
            }
        </>
    }
}

fn on_undo(panel: &Panel, card: &Rc<WhatIfCard>) -> Callback<MouseEvent> {
    let (panel, card) = (panel.clone(), card.clone());
    Callback::from(move |_| {
        if let Some(action) = card.undo_action(&panel.session) {
            panel.send.emit(action);
        }
    })
}

/// Returns the handler that moves a late fault. Finding its link takes runs, so that waits for the
/// click.
fn on_move_earlier(panel: &Panel, card: &Rc<WhatIfCard>) -> Callback<MouseEvent> {
    let (panel, card) = (panel.clone(), card.clone());
    Callback::from(move |_| {
        if let Some(link) = card.link_with_earlier_fault(&catalog(), &panel.session) {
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
                    onclick={on_move_earlier(panel, card)}>
                    { outline(LEFT_ARROW) }{ "Try it before the last request" }</button>
            }
        </div>
    }
}

fn luck_remark(session: &Session, card: &WhatIfCard) -> Html {
    let Some(luck) = &card.harmless_rule_remark else { return html! {} };
    let link = Link { embed: session.link.embed.clone(), ..luck.counterexample.clone() };
    html! {
        <div class="fault-remark" data-test="luck">
            <p>{ luck.text }</p>
            <a class="quiet" href={href(&link)}>
                { "See a run that needs the rule" }{ glyph(ActionStyle::Request) }</a>
        </div>
    }
}

/// The repair, or the way past it if the main button has it. The `open` card leads to free play.
fn buttons(panel: &Panel, open: Option<&Rc<WhatIfCard>>) -> Html {
    let session = &panel.session;
    let repair = match main_offer(session) {
        // An embedded story ends with its last chapter.
        Some(_)
            if session.embedded()
                && session.story().next_chapter().is_none()
                && !session.story().has_next_part_elsewhere() =>
        {
            None
        }
        Some(offer) => Some(html! {
            <button class="quiet" data-test="skip-offer" onclick={panel.on(Play::NextPart)}>
                { offer.skip_label }</button>
        }),
        None => session.story().repair_label().map(|label| {
            html! {
                <button class="quiet repair" data-test="repair-fault"
                    onclick={panel.on(Edit::TakeOffer)}
                    title="End your faults at this moment. What has happened so far stays.">
                    { glyph(ActionStyle::Repair) }{ label }</button>
            }
        }),
    };
    // The column has no room for both labels in full.
    let label = if repair.is_some() { "Free play" } else { CONTINUE };
    let free_play = open.filter(|_| session.acting().can_branch()).map(|card| html! {
        <a class="quiet" data-test="continue-free" title={CONTINUE} aria-label={CONTINUE}
            href={href(&card.free_play_link(session))}>{ label }{ glyph(ActionStyle::Request) }</a>
    });
    html! {
        if repair.is_some() || free_play.is_some() {
            <div class="fault-foot">{ for repair }{ for free_play }</div>
        }
    }
}
