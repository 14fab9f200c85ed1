//! [`Selection`]: the items that the learner has singled out, and the handlers that change them.

#![deny(clippy::wildcard_enum_match_arm, clippy::match_wildcard_for_single_variants)]

use super::cell_origin::last_cell_change;
use crate::opening::target_text;
use crate::reducer::stale_ids::{exists, is_cut_of};
use crate::{Inspect, LinkReport, Select, SelectionKind};
use lesson::link::Link;
use lesson::run::Trace;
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

    pub(crate) fn select(&mut self, target: Option<Target>) {
        (self.target, self.operator) = (target, None);
    }

    pub(crate) fn compare(&mut self, target: Option<Target>) {
        self.compared = target;
    }

    pub(crate) fn set_cut(&mut self, cut: Option<Cut>) {
        self.cut = cut;
    }
}

/// A selection, with the link that repeats it and the run that it refers to.
pub(crate) struct Selecting<'s> {
    pub selection: &'s mut Selection,
    pub link: &'s mut Link,
    pub report: &'s mut LinkReport,
    pub trace: &'s Trace,
    pub cursor: u32,
}

impl Selecting<'_> {
    /// Handles `action`. Returns `None` if it names an item that the run does not have.
    pub(crate) fn select(&mut self, action: Select) -> Option<()> {
        match action {
            Select::Target(Some(it)) | Select::Hover(Some(it)) if !exists(self.trace, it) => {
                return None;
            }
            Select::Target(target) => {
                self.set_target(target);
                self.set_compared(None);
            }
            Select::Hover(target) => self.selection.hovered = target,
            Select::ToggleClocks => {
                let shows = self.link.show_clocks.as_deref() != Some("1")
                    && !self.trace.clock_nodes().is_empty();
                self.link.show_clocks = shows.then(|| "1".to_string());
                self.report.withdraw("clocks");
            }
        }
        Some(())
    }

    /// Handles `action`, as [`select`](Self::select) does.
    pub(crate) fn inspect(&mut self, action: &Inspect) -> Option<()> {
        let (trace, cursor) = (self.trace, self.cursor);
        let known = |target| exists(trace, target).then_some(target);
        match *action {
            Inspect::CurrentEvent => self.select(Select::Target(Some(Target::Event(cursor))))?,
            Inspect::Next(kind) => self.select_next(kind),
            Inspect::CellOrigin(node, ref row, ref cell) => {
                known(Target::Node(node))?;
                if let Some(event) = last_cell_change(trace, cursor, node, row, cell) {
                    self.set_target(Some(Target::Event(event)));
                }
            }
            Inspect::OperatorRows(node, operator) => {
                self.set_target(Some(known(Target::Node(node))?));
                self.selection.operator = Some(operator);
            }
            Inspect::CompareEvents(None) => self.set_compared(None),
            Inspect::CompareEvents(Some(event)) => self.compare_event(known(Target::Event(event))?),
            Inspect::CompareWithCurrentEvent => self.compare_event(Target::Event(cursor)),
            Inspect::CompareNodes(node, other) => {
                known(Target::Node(other.unwrap_or(node)))?;
                self.set_target(Some(known(Target::Node(node))?));
                self.set_compared(other.filter(|other| *other != node).map(Target::Node));
            }
            Inspect::Cut(Some(ref cut)) if !is_cut_of(trace, cut) => return None,
            Inspect::Cut(ref cut) => self.set_cut(cut.clone()),
            Inspect::ToggleCut => {
                self.set_cut(self.selection.cut.is_none().then(|| Cut::at(trace, cursor)));
            }
        }
        Some(())
    }

    /// Selects `target`. A comparison goes on if the same item or another event is selected.
    pub(crate) fn set_target(&mut self, target: Option<Target>) {
        let is_event = matches!(target, Some(Target::Event(_)));
        let keeps_comparison = target.is_some() && target == self.selection.target
            || is_event && self.selection.compared_node().is_none();
        self.selection.select(target);
        self.link.select = target.map(|target| target_text::text(self.trace, target));
        self.report.withdraw("select");
        if !keeps_comparison {
            self.set_compared(None);
        }
    }

    pub(crate) fn set_compared(&mut self, target: Option<Target>) {
        self.selection.compared = target;
        self.link.with = target.map(|target| target_text::text(self.trace, target));
        self.report.withdraw("with");
    }

    pub(crate) fn set_cut(&mut self, cut: Option<Cut>) {
        self.link.diagram_cut = cut.as_ref().map(Cut::text);
        self.selection.cut = cut;
        self.report.withdraw("cut");
    }

    /// Drops the hovered item, and a selection, a comparison or a cut that a replaced trace lacks.
    pub(crate) fn drop_stale(&mut self) {
        self.selection.hovered = None;
        if self.selection.target.is_some_and(|it| !exists(self.trace, it)) {
            self.set_target(None);
        }
        if self.selection.compared_event().is_some_and(|it| it > self.trace.last()) {
            self.set_compared(None);
        }
        if self.selection.cut().is_some_and(|it| !is_cut_of(self.trace, it)) {
            self.set_cut(None);
        }
    }

    fn compare_event(&mut self, event: Target) {
        if !matches!(self.selection.target, Some(Target::Event(_))) {
            self.set_target(Some(Target::Event(self.cursor)));
        }
        self.set_compared(Some(event));
    }

    /// Selects the next node or the next message in flight, and wraps around after the last.
    fn select_next(&mut self, kind: SelectionKind) {
        let all: Vec<Target> = match kind {
            SelectionKind::Message => {
                self.trace.in_flight(self.cursor).map(|(id, _)| Target::Message(id)).collect()
            }
            SelectionKind::Node => {
                (0..).map(NodeId).take(self.trace.cast.len()).map(Target::Node).collect()
            }
        };
        let now = all.iter().position(|target| Some(*target) == self.selection.target);
        if let Some(target) = all.get(now.map_or(0, |now| (now + 1) % all.len())) {
            self.set_target(Some(*target));
        }
    }
}
