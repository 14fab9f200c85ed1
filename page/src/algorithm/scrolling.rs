//! Scrolls the pseudocode listing to the running line. Also renders the buttons that scroll to the
//! code of a role, such as the coordinator.

use super::{Code, Msg};
use lesson::algorithm::{Line, Row};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The space to keep between a revealed line and the edge of the list, in CSS pixels.
const MARGIN: i32 = 8;

/// Renders a button for each role in the algorithm, which scrolls to that role's code. The button
/// is marked if one of the role's lines is in `off`.
pub(super) fn roles(ctx: &Context<Code>, off: &[&Line]) -> Html {
    let rows = &ctx.props().session.trace.algorithm.rows;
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
            list.set_scroll_top(row.offset_top());
        }
    }

    /// Scrolls to the main line's handler, unless it is in view. Of a handler that is too long, it
    /// shows the part with that line. A listing that opens with a rule off shows that rule.
    pub(super) fn reveal(&mut self, main: Option<&Line>) -> Option<()> {
        let list = self.list.cast::<HtmlElement>().filter(|list| list.client_height() > 0)?;
        self.revealed_line = main.map(|line| line.number.clone());
        let find = |css| list.query_selector(css).ok()??.dyn_into::<HtmlElement>().ok();
        let (shown_top, height) = (list.scroll_top(), list.client_height());
        let has_opened = std::mem::replace(&mut self.has_opened, true);
        if let Some(off) = find(".line.off").filter(|_| !has_opened) {
            list.set_scroll_top(off.offset_top() - height / 3);
            return Some(());
        }
        let line = find(".line.subject").or_else(|| find(".line.now"))?;
        // The next lines show what follows from this one, so they need room too.
        let bottom = line.offset_top() + line.offset_height() + height / 6;
        let top = (find(".line.in-handler")?.offset_top() - MARGIN).max(bottom + MARGIN - height);
        if top < shown_top || bottom > shown_top + height {
            list.set_scroll_top(top);
        }
        Some(())
    }
}
