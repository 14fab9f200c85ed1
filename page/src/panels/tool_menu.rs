//! The row of buttons that open and close the panels, such as Settings and Measure, in display
//! order. The Guarantees button carries a check mark or a cross.

use super::{DefaultView, Props, Tool};
use crate::break_it::warning;
use crate::widgets::icon::icon;
use patternscope::run::trace::Verdict;
use patternscope::session::Session;
use patternscope::session::verdict::Sign;
use yew::prelude::*;

/// The tool menu.
pub(super) fn tool_menu(Props { panel, open, show, .. }: &Props, base: DefaultView) -> Html {
    let tree = panel.session.trace.tree.map(Tool::Tree);
    let all = [Tool::Algorithm, Tool::Settings, Tool::Guarantees].into_iter().chain(tree);
    // Its comparisons and searches could solve an exercise.
    let is_withheld = panel.session.exercise.is_some() && crate::owner::tab().is_assessed();
    let all = all.chain([Tool::Inspect]).chain((!is_withheld).then_some(Tool::Measure));
    let button = |which: Tool| {
        let (title, word) = which.label_and_id();
        let title = if which == Tool::Algorithm { base.label() } else { title };
        let is_open = *open == Some(which);
        let onclick = show.reform(move |_: MouseEvent| (!is_open).then_some(which));
        html! {
            <button class={format!("to-{word}")} aria-expanded={is_open.to_string()}
                data-test={format!("panel-{word}")} {onclick}>
                { title }
                if which == Tool::Guarantees {
                    { status_icon(&panel.session) }
                }
            </button>
        }
    };
    html! { <nav class="menu" aria-label="Tools">{ for all.map(button) }</nav> }
}

/// An icon that shows whether any guarantee is broken so far, or is at risk.
fn status_icon(session: &Session) -> Html {
    let broken = |verdict: &Verdict| session.guarantee_status(verdict).sign == Sign::Broken;
    let is_broken = session.trace.verdicts.iter().any(broken);
    let (class, icon_name, word) = if is_broken {
        ("tone-bad", "cross", "one is broken")
    } else if session.lacks_promise() {
        ("tone-warn", "bar", "some are not promised here")
    } else if warning(session).is_some() {
        ("tone-warn", "bar", "a rule is off")
    } else {
        ("tone-good", "check", "none is broken")
    };
    html! { <span {class}>{ icon(icon_name) }<span class="hidden">{ word }</span></span> }
}
