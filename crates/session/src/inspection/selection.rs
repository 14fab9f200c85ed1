//! Decides what a selection or a hover highlights, so that all views agree.

use crate::InspectorView;
use crate::reducer::stale_ids::exists;
use lesson::run::trace::MessageOutcome;
use sim::time::NodeId;
use view::Target;

/// The highlight of an item, which is the same in every view.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Emphasis {
    /// The item is selected, belongs to the selected item (see `Session::belongs`), or is compared
    /// with it.
    Selected,
    /// The item is hovered, or belongs to the hovered item.
    Hovered,
}

impl InspectorView<'_> {
    /// Returns the highlight of `target`, so that every view highlights the same items.
    pub fn emphasis(self, target: Target) -> Option<Emphasis> {
        let shows = |focus: Option<Target>| focus.is_some_and(|focus| self.belongs(target, focus));

        if shows(self.selected()) || self.selection().compared() == Some(target) {
            return Some(Emphasis::Selected);
        }
        shows(self.selection().hovered()).then_some(Emphasis::Hovered)
    }

    /// Whether `target` is highlighted along with `focus`. Every item belongs to itself. A message
    /// also highlights the events that send it and that deliver or lose it. An event also
    /// highlights its node and its message.
    fn belongs(self, target: Target, focus: Target) -> bool {
        let is_endpoint = |id: u32, event: u32| {
            let message = self.trace().messages.get(id as usize);
            message.is_some_and(|message| {
                let end = match message.outcome {
                    MessageOutcome::Arrived(event) | MessageOutcome::Lost(event, _) => Some(event),
                    MessageOutcome::InFlight(_) => None,
                };
                message.send_event == event || end == Some(event)
            })
        };
        match (focus, target) {
            _ if focus == target => true,
            (Target::Message(id), Target::Event(event)) => is_endpoint(id, event),
            (Target::Event(event), Target::Node(node)) => {
                self.trace().record(event).node == Some(node)
            }
            (Target::Event(event), Target::Message(id)) => {
                self.trace().record(event).message == Some(id)
            }
            _ => false,
        }
    }

    /// Whether the diagram shows logical clocks.
    pub fn shows_clocks(self) -> bool {
        self.link().show_clocks.as_deref() == Some("1") && !self.trace().clock_nodes().is_empty()
    }

    pub(crate) fn has_node(self, node: NodeId) -> bool {
        exists(self.trace(), Target::Node(node))
    }
}
