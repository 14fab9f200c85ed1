//! Lends the selection to its handlers, and carries it over to another run.

use crate::Session;
use crate::inspection::state::Selecting;
use crate::opening::target_text;
use lesson::link::Link;
use lesson::run::cut::Cut;
use view::Target;

impl Session {
    pub(super) fn selecting(&mut self) -> Selecting<'_> {
        let Session { selection, link, report, trace, playhead, .. } = self;
        Selecting { selection, link, report, trace, cursor: playhead.cursor() }
    }

    pub(super) fn with_selection(mut self, target: Option<Target>) -> Session {
        self.selecting().set_target(target);
        self
    }

    pub(super) fn with_cut(mut self, cut: Option<Cut>) -> Session {
        self.selecting().set_cut(cut);
        self
    }

    pub(super) fn with_selection_of(self, earlier: &Session) -> Session {
        let text = earlier.link.select.as_ref();
        let selected = text.and_then(|text| target_text::read(&self.trace, text));
        self.with_selection(selected)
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
}
