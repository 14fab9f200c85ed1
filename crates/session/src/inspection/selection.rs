//! Selects and compares nodes, events and messages. Also decides what a selection or a hover
//! highlights, so that all views agree.

use crate::opening::target_text;
use crate::{SelectionKind, Session};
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

impl Session {
    pub(crate) fn with_selection(mut self, target: Option<Target>) -> Session {
        let same = self.selected == target;
        (self.selected, self.shown_query_operator) = (target, None);
        self.link.select = target.map(|target| target_text::text(&self.trace, target));
        self.complaints.retain(|complaint| !complaint.part.starts_with("select="));
        match target {
            Some(_) if same => self,
            Some(Target::Event(_)) if self.compared_node.is_none() => self,
            _ => self.with_compared_event(None),
        }
    }

    pub(crate) fn with_compared_event(mut self, event: Option<u32>) -> Session {
        if event.is_some() && !matches!(self.selected, Some(Target::Event(_))) {
            let here = Target::Event(self.cursor);
            self = self.with_selection(Some(here));
        }
        self.compared_event = event;
        self.compared_node = None;
        let target = self.compared_event.map(Target::Event);
        self.link.with = target.map(|target| target_text::text(&self.trace, target));
        self.complaints.retain(|complaint| !complaint.part.starts_with("with="));
        self
    }

    pub(crate) fn with_compared_node(self, node: NodeId, other: Option<NodeId>) -> Session {
        let mut next = self.with_selection(Some(Target::Node(node))).with_compared_event(None);
        next.compared_node = other.filter(|other| *other != node);
        let target = next.compared_node.map(Target::Node);
        next.link.with = target.map(|target| target_text::text(&next.trace, target));
        next
    }

    /// Selects the next node or the next message in flight, and wraps around after the last.
    pub(crate) fn select_next(self, kind: SelectionKind) -> Session {
        let all: Vec<Target> = match kind {
            SelectionKind::Message => {
                self.trace.in_flight(self.cursor).map(|(id, _)| Target::Message(id)).collect()
            }
            SelectionKind::Node => {
                (0..).map(NodeId).take(self.trace.cast.len()).map(Target::Node).collect()
            }
        };
        let now = all.iter().position(|target| Some(*target) == self.selected);
        let next = now.map_or(0, |now| (now + 1) % all.len());
        match all.get(next) {
            Some(target) => self.with_selection(Some(*target)),
            None => self,
        }
    }

    /// Returns the highlight of `target`, so that every view highlights the same items.
    pub fn emphasis(&self, target: Target) -> Option<Emphasis> {
        let shows = |focus: Option<Target>| focus.is_some_and(|focus| self.belongs(target, focus));
        let with = self.compared_event.map(Target::Event).or(self.compared_node.map(Target::Node));
        if shows(self.selected) || with == Some(target) {
            return Some(Emphasis::Selected);
        }
        shows(self.hovered).then_some(Emphasis::Hovered)
    }

    /// Whether `target` is highlighted along with `focus`. Every item belongs to itself. A message
    /// also highlights the events that send it and that deliver or lose it. An event also
    /// highlights its node and its message.
    fn belongs(&self, target: Target, focus: Target) -> bool {
        let is_endpoint = |id: u32, event: u32| {
            let message = self.trace.messages.get(id as usize);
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
                self.trace.record(event).node == Some(node)
            }
            (Target::Event(event), Target::Message(id)) => {
                self.trace.record(event).message == Some(id)
            }
            _ => false,
        }
    }
}
