//! Scrolls the pseudocode listing to the running line. Also renders the buttons that scroll to the
//! code of a role, such as the coordinator.

use super::{Code, Msg};
use patternscope::lesson::algorithm::{Line, Row};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// Renders a button for each role in the algorithm, which scrolls to that role's code. The button
/// is marked if one of the role's lines is in `off`.
pub(super) fn roles(ctx: &Context<Code>, off: &[&Line]) -> Html {
    let rows = &ctx.props().panel.session.trace.algorithm.rows;
    let button = |(at, row): (usize, &Row)| {
        let Row::Role(role, _) = row else { return None };
        let mut role_lines = rows[at + 1..].iter().map_while(|row| match row {
            Row::Line(line) => Some(line),
            Row::Role(..) => None,
        });
        let has_off = role_lines.any(|line| off.iter().any(|it| std::ptr::eq(*it, line)));
        let onclick = ctx.link().callback(move |_: MouseEvent| Msg::ScrollToRole(at));
        Some(html! {
            <button data-test="role" {onclick}>
                { role }
                if has_off {
                    <span class="tone-bad">{ " · rule off" }</span>
                }
            </button>
        })
    };
    let buttons: Vec<Html> = rows.iter().enumerate().filter_map(button).collect();
    html! {
        if buttons.len() > 1 {
            <div class="roles" role="group" aria-label="Go to a role">{ for buttons.into_iter() }
            </div>
        }
    }
}

impl Code {
    pub(super) fn scroll_to_row(&self, row: usize) {
        let Some(list) = self.list.cast::<HtmlElement>() else { return };
        let found = list.query_selector(&format!(":scope > :nth-child({})", row + 1));
        if let Some(row) = found.ok().flatten().and_then(|it| it.dyn_into::<HtmlElement>().ok()) {
            list.set_scroll_top(row.offset_top() - list.offset_top());
        }
    }

    /// Scrolls to the main line, unless it is already in view or the list is hidden.
    pub(super) fn reveal(&mut self, main: Option<&Line>) {
        let list = self.list.cast::<HtmlElement>().filter(|list| list.client_height() > 0);
        let Some(list) = list else { return };
        self.revealed_line = main.map(|line| line.number.clone());
        let find = |selector| list.query_selector(selector).ok().flatten();
        let line = find(".line.subject").or_else(|| find(".line.now"));
        if let Some(line) = line.and_then(|line| line.dyn_into::<HtmlElement>().ok()) {
            let (top, height) = (line.offset_top() - list.offset_top(), list.client_height());
            let visible = list.scroll_top()..=list.scroll_top() + height - line.offset_height();
            if !visible.contains(&top) {
                list.set_scroll_top(top - height / 3);
            }
        }
    }
}
