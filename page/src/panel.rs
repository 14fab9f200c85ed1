//! `Panel`, the Yew properties that every panel receives, and the helpers that panels share:
//! highlighting on hover, the "event 12" button that jumps to an event, and `Memo`, which avoids
//! redrawing a view on every step.

use session::{Action, Emphasis, Move, Select, Session};
use std::rc::Rc;
use view::Target;
use yew::prelude::*;

/// The properties of a panel.
#[derive(Properties, Clone, PartialEq)]
pub struct Panel {
    /// The open run and the user's position in it.
    pub session: Rc<Session>,
    /// Dispatches an action.
    pub send: Callback<Action>,
}

impl Panel {
    /// Returns a click handler that dispatches `action`.
    #[inline(always)]
    pub fn on(&self, action: impl Into<Action>) -> Callback<MouseEvent> {
        self.on_action(action.into())
    }

    /// Not generic, so that the page has one copy of the handler.
    fn on_action(&self, action: Action) -> Callback<MouseEvent> {
        let send = self.send.clone();
        Callback::from(move |_| send.emit(action.clone()))
    }
}

/// Linked highlighting for an element that represents a node, message or event. Hovering over the
/// element highlights its target in every view, and vice versa.
pub struct Highlight {
    pub enter: Callback<PointerEvent>,
    pub leave: Callback<PointerEvent>,
    pub class: Option<&'static str>,
}

impl Panel {
    /// Returns the highlighting for `target`. If `target` is `None`, the handlers do nothing.
    pub fn highlight(&self, target: Option<Target>) -> Highlight {
        let emphasis = target.and_then(|target| self.session.inspector().emphasis(target));
        let send = self.send.clone();
        let enter = Callback::from(move |event: PointerEvent| {
            if target.is_some() && event.pointer_type() == "mouse" {
                send.emit(Action::Select(Select::Hover(target)));
            }
        });
        let send = self.send.clone();
        let leave = Callback::from(move |_| {
            if target.is_some() {
                send.emit(Action::Select(Select::Hover(None)));
            }
        });
        let class = emphasis.map(|emphasis| match emphasis {
            Emphasis::Selected => "lit selected",
            Emphasis::Hovered => "lit",
        });
        Highlight { enter, leave, class }
    }
}

/// A button within a sentence, which goes to an event. `static/inline-buttons.js` handles its keys.
pub fn event_button(panel: &Panel, event: u32) -> Html {
    let Highlight { enter, leave, class } = panel.highlight(Some(Target::Event(event)));
    html! {
        <span class={classes!("inline", "mono", class)} role="button" tabindex="0"
            onclick={panel.on(Move::To(event))} onpointerenter={enter}
                onpointerleave={leave}>
            { format!("event {event}") }
        </span>
    }
}

/// The properties of `Memo`. `view` must not depend on the cursor or the selection, because it is
/// rendered again only when the trace or the settings change.
#[derive(Properties, Clone)]
pub struct MemoProps {
    pub panel: Panel,
    pub view: fn(&Panel) -> Html,
}

impl PartialEq for MemoProps {
    fn eq(&self, other: &MemoProps) -> bool {
        let (ours, others) = (&self.panel.session, &other.panel.session);
        std::ptr::fn_addr_eq(self.view, other.view)
            && Rc::ptr_eq(&ours.trace, &others.trace)
            && Rc::ptr_eq(&ours.declared, &others.declared)
            && ours.changes.rejected_value_reason() == others.changes.rejected_value_reason()
    }
}

/// Renders a view only when the trace or the settings change, and not on every step of playback.
#[component]
pub fn Memo(props: &MemoProps) -> Html {
    anchored((props.view)(&props.panel))
}

/// Puts an empty text before the content of a component that may render nothing.
///
/// Yew inserts a node before the first node of the next component. If that has none, Yew uses the
/// node that followed it in the previous render, and panics if this render has removed that node.
pub fn anchored(content: Html) -> Html {
    html! { <>{ "" }{ content }</> }
}
