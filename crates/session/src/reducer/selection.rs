//! Changes the view state, and writes it into the link: the selection, the comparison, the cut of
//! **Check a snapshot**, the logical clocks and a teacher's notes.

use crate::opening::target_text;
use crate::teaching::notes::{NO_STORY, NOTES_MAX, Note, parse};
use crate::{Action, Inspect, Select, SelectionKind, Session};
use lesson::link::Link;
use lesson::run::cut::Cut;
use sim::time::NodeId;
use view::Target;

impl Session {
    pub(crate) fn with_selection(mut self, target: Option<Target>) -> Session {
        let keeps_comparison = self.selection.keeps_comparison(target);
        self.selection.select(target);
        self.link.select = target.map(|target| target_text::text(&self.trace, target));
        self.report.withdraw("select");
        if keeps_comparison { self } else { self.with_compared(None) }
    }

    pub(super) fn with_selection_of(self, earlier: &Session) -> Session {
        let text = earlier.link.select.as_ref();
        let selected = text.and_then(|text| target_text::read(&self.trace, text));
        self.with_selection(selected)
    }

    pub(crate) fn with_compared_event(mut self, event: Option<u32>) -> Session {
        if event.is_some() && !matches!(self.selected(), Some(Target::Event(_))) {
            let here = Target::Event(self.cursor());
            self = self.with_selection(Some(here));
        }
        self.with_compared(event.map(Target::Event))
    }

    pub(crate) fn with_compared(mut self, target: Option<Target>) -> Session {
        self.selection.compare(target);
        self.link.with = target.map(|target| target_text::text(&self.trace, target));
        self.report.withdraw("with");
        self
    }

    pub(crate) fn with_compared_node(self, node: NodeId, other: Option<NodeId>) -> Session {
        let other = other.filter(|other| *other != node).map(Target::Node);
        self.with_selection(Some(Target::Node(node))).with_compared(other)
    }

    /// Selects the next node or the next message in flight, and wraps around after the last.
    pub(crate) fn select_next(self, kind: SelectionKind) -> Session {
        let all: Vec<Target> = match kind {
            SelectionKind::Message => {
                self.trace.in_flight(self.cursor()).map(|(id, _)| Target::Message(id)).collect()
            }
            SelectionKind::Node => {
                (0..).map(NodeId).take(self.trace.cast.len()).map(Target::Node).collect()
            }
        };
        let now = all.iter().position(|target| Some(*target) == self.selected());
        let next = now.map_or(0, |now| (now + 1) % all.len());
        match all.get(next) {
            Some(target) => self.with_selection(Some(*target)),
            None => self,
        }
    }

    pub(crate) fn with_cut(mut self, cut: Option<Cut>) -> Session {
        self.link.diagram_cut = cut.as_ref().map(Cut::text);
        self.selection.set_cut(cut);
        self.report.withdraw("cut");
        self
    }

    /// Places a cut at the current event, or removes the cut if there is one.
    pub(crate) fn with_cut_toggled(self) -> Session {
        let cut = self.selection.cut().is_none().then(|| Cut::at(&self.trace, self.cursor()));
        self.with_cut(cut)
    }

    pub(crate) fn with_clocks(mut self, is_shown: bool) -> Session {
        let is_shown = is_shown && !self.trace.clock_nodes().is_empty();
        self.link.show_clocks = is_shown.then(|| "1".to_string());
        self.report.withdraw("clocks");
        self
    }

    /// Replaces the session's notes, and drops its reason.
    pub(crate) fn with_notes(mut self, notes: &[Note]) -> Session {
        let origin = self.link.origin().map(String::from);
        let is_found = self.story().follows_found_run_story();
        self.link.notes.retain(|text| {
            let names_finding = is_found && text.starts_with(fault_search::FINDING_NOTE_PREFIX);
            text == NO_STORY || names_finding
        });
        self.link = self.link.with_origin(origin);
        self.link.notes.extend(notes.iter().take(NOTES_MAX).map(Note::to_link_text));
        self.reading.set_notes(parse(&self.link.notes, self.trace.last()).0);
        self
    }

    /// Returns this session, whose run replaced that of `before`, without the selection, comparison
    /// or cut that the new run lacks.
    pub(crate) fn without_lost_view(mut self, before: &Session) -> Session {
        let Link { select, with, diagram_cut, .. } = &mut self.link;
        for (name, part) in [("select", select), ("with", with), ("cut", diagram_cut)] {
            let complaint = self.report.complaint_about(name);
            if complaint.is_some() && complaint != before.report.complaint_about(name) {
                self.report.withdraw(name);
                *part = None;
            }
        }
        self
    }

    /// Returns this session, whose trace was replaced, without a selection, a comparison or a cut
    /// that the new trace lacks.
    pub(crate) fn without_stale_view(mut self) -> Session {
        if self.is_stale(&Action::Select(Select::Target(self.selected()))) {
            self = self.with_selection(None);
        }
        if self.is_stale(&Action::Inspect(Inspect::CompareEvents(self.selection.compared_event())))
        {
            self = self.with_compared(None);
        }
        if self.is_stale(&Action::Inspect(Inspect::Cut(self.selection.cut().cloned()))) {
            self = self.with_cut(None);
        }
        self
    }
}
