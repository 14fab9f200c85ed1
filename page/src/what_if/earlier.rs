//! The card's final result, below a closing part that plays another run.

use super::heading::heading;
use super::table::Table;
use crate::browser::href;
use crate::by_address::ByAddress;
use crate::free_play::icons::{LEFT_ARROW, outline};
use crate::panel::Panel;
use patternscope::patterns::catalog;
use std::rc::Rc;
use yew::prelude::*;

#[component]
pub fn Earlier(panel: &Panel) -> Html {
    let earlier = use_memo(ByAddress(panel.session.trace.clone()), |_| {
        let session = panel.session.story().earlier_what_if_at_end(&catalog())?;
        Some((Rc::new(session.story().what_if()?), Rc::new(session)))
    });
    let Some((card, session)) = &*earlier else { return html! {} };
    let panel = Panel { session: session.clone(), send: panel.send.clone() };
    html! {
        <section class="fault-card earlier" aria-label="What if" data-test="earlier-what-if">
            <div class="fault-head">
                <h2>{ "Your earlier run" }</h2>
                <ul>{ for card.headings.iter().map(|it| heading(session, it)) }</ul>
                <p class="fault-summary">{ for card.changed_count_text() }</p>
            </div>
            if !card.rows.is_empty() {
                <Table {panel} card={ByAddress(card.clone())} />
            }
            <div class="fault-remark">
                <a class="quiet" href={href(&session.link)}>
                    { outline(LEFT_ARROW) }{ "Return to your run" }</a>
            </div>
        </section>
    }
}
