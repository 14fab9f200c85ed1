//! The rows of an operator, which a click on it in the scene shows in place of its node's menu.

use crate::algorithm::operator_tree::operator_details;
use crate::panel::Panel;
use lesson::tree::Operator;
use session::{Action, Inspect};
use sim::NodeId;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The rows of the operator with the index `shown`, below a list that leads to the others.
pub fn operator_rows(panel: &Panel, node: NodeId, shown: usize) -> Html {
    let (trace, event) = (&panel.session.trace, panel.session.cursor());
    let operators = trace.tree(event).operators;
    let onchange = panel.send.reform(move |event: Event| {
        let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        Action::Inspect(Inspect::OperatorRows(node, index.max(0) as usize))
    });
    let option = |(index, it): (usize, &Operator)| {
        let indent = "\u{a0}\u{a0}".repeat(it.depth.into());
        let place =
            if it.location.is_empty() { String::new() } else { format!(" · {}", it.location) };
        html! { <option selected={index == shown}>{ indent }{ &it.label }{ place }</option> }
    };
    let details = |it| operator_details(it, &trace.operator_detail(event, shown));
    html! {
        <>
            <select aria-label="Operator" data-test="shown-operator" {onchange}>
                { for operators.iter().enumerate().map(option) }</select>
            { for operators.get(shown).map(details) }
        </>
    }
}
