//! [`Selection`]: the items that the learner has singled out.

use lesson::run::cut::Cut;
use sim::NodeId;
use view::Target;

/// The selected, hovered and compared items, and the cut.
#[derive(Clone, Default, PartialEq)]
pub struct Selection {
    target: Option<Target>,
    hovered: Option<Target>,
    /// An event or a node, like `target`.
    compared: Option<Target>,
    cut: Option<Cut>,
    operator: Option<usize>,
}

impl Selection {
    /// Returns the selected item.
    pub fn target(&self) -> Option<Target> {
        self.target
    }

    /// Returns the item under the pointer.
    pub fn hovered(&self) -> Option<Target> {
        self.hovered
    }

    /// Returns the item that the selected one is compared with.
    pub fn compared(&self) -> Option<Target> {
        self.compared
    }

    /// Returns that item if it is an event.
    pub fn compared_event(&self) -> Option<u32> {
        if let Some(Target::Event(event)) = self.compared { Some(event) } else { None }
    }

    /// Returns that item if it is a node.
    pub fn compared_node(&self) -> Option<NodeId> {
        if let Some(Target::Node(node)) = self.compared { Some(node) } else { None }
    }

    /// Returns the line across the diagram's lanes that selects a global state.
    pub fn cut(&self) -> Option<&Cut> {
        self.cut.as_ref()
    }

    /// Returns the index of the operator whose rows are shown in place of the selected node's menu.
    pub fn operator(&self) -> Option<usize> {
        self.operator
    }

    /// Whether the selected item has a menu.
    pub(crate) fn has_menu(&self) -> bool {
        matches!(self.target, Some(Target::Node(_) | Target::Message(_)))
    }

    /// Whether a comparison goes on once `target` is selected.
    pub(crate) fn keeps_comparison(&self, target: Option<Target>) -> bool {
        let is_event = matches!(target, Some(Target::Event(_)));
        target.is_some() && target == self.target || is_event && self.compared_node().is_none()
    }

    pub(crate) fn select(&mut self, target: Option<Target>) {
        (self.target, self.operator) = (target, None);
    }

    pub(crate) fn hover(&mut self, target: Option<Target>) {
        self.hovered = target;
    }

    pub(crate) fn compare(&mut self, target: Option<Target>) {
        self.compared = target;
    }

    pub(crate) fn set_cut(&mut self, cut: Option<Cut>) {
        self.cut = cut;
    }

    pub(crate) fn show_operator(&mut self, index: usize) {
        self.operator = Some(index);
    }
}
