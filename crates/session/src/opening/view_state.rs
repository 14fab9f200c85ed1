//! Reads the parts of a link that change only the view, such as `at=`, `select=` and `with=`. Warns
//! about invalid values and unknown exercises. Also toggles the logical clocks, and places the cut
//! of **Check a snapshot**.
//!
//! The cut is a line that divides the events into past and future. `inspection/selection.rs`
//! changes the selection, and `playback/mod.rs` moves the cursor.

use super::canonical_link::canonical_view;
use super::target_text;
use crate::reducer::on_demand;
use crate::story::coming_part::event_under_way;
use crate::story::experiments::INTRO;
use crate::story::origin::Origin;
use crate::teaching::notes;
use crate::{END, Session};
use course::exercise::assignment;
use lesson::AT_SETUP;
use lesson::link::{Complaint, Link};
use lesson::run::cut::Cut;
use view::Target;

impl Session {
    /// Applies the link's view settings, and records a complaint for each invalid one.
    pub(crate) fn with_view_state(mut self) -> Session {
        let last = self.trace.last();
        self.link = canonical_view(&self.trace, self.link);
        (self.cursor, self.previous_cursor) = (self.opening(), self.opening());
        (self.selected, self.compared_event, self.compared_node, self.cut) =
            (None, None, None, None);
        (self.pending_parts, self.shown_query_operator) = (0, None);
        self.is_paused_midway =
            self.link.cursor_event.as_deref().and_then(event_under_way).is_some();
        self.pacing.stop();
        self.complaints.clear();
        self.notices.clear();
        if let (Some(id), None) = (&self.link.exercise, &self.exercise) {
            let why = (on_demand::later().unknown_exercise_message)(id);
            self.complaints.push(Complaint::new(&format!("exercise={id}"), &why));
        }
        let (notes, complaints) = notes::parse(&self.link.notes, last);
        self.notes = notes;
        self.complaints.extend(complaints);
        let is_named = self.lesson.and_then(|it| Origin::named_in_link(it, &self.link)).is_some();
        if let Some(note) = self.link.origin().filter(|_| !is_named) {
            let why = "this run has no such chapter or experiment, so the note is ignored";
            self.complaints.push(Complaint::new(&format!("note={note}"), why));
        }
        if let Some(word @ (AT_SETUP | INTRO)) = self.link.cursor_event.as_deref() {
            // Replace the word with the event number that it stands for, so that a link shared
            // from here always opens at that event. Omit `at` if the run opens there anyway.
            let setup = if word == AT_SETUP { self.setup() } else { self.intro() };
            self.link.cursor_event = (setup != self.cursor).then(|| setup.to_string());
        }
        self = self.with_opening_clock();
        if let Some(text) = self.link.cursor_event.as_ref().filter(|_| self.live.is_none()) {
            let part = format!("at={text}");
            match event_under_way(text).map_or_else(|| text.parse::<u32>(), Ok) {
                Ok(at) if at <= last => {
                    (self.cursor, self.pending_parts) = (at, self.sequels_at(at))
                }
                Ok(_) => {
                    let why = format!("the last event is {last}, so it is shown instead");
                    self.cursor = last;
                    self.complaints.push(Complaint::new(&part, &why));
                }
                Err(_) if text == END => self.cursor = last,
                Err(_) => match self.parse_part(text) {
                    Some(moment) => (self.cursor, self.pending_parts) = moment,
                    None => {
                        let why = "that is not the number of an event; the start is shown";
                        self.complaints.push(Complaint::new(&part, why));
                    }
                },
            }
        }
        let (whole_page, is_showing) = (self.embed().is_none(), self.asks_to_show());
        let mut complain = |name: &str, text: &str, why: &str| {
            self.complaints.push(Complaint::new(&format!("{name}={text}"), why));
        };
        if let Some(text) = &self.link.select {
            self.selected = target_text::read(&self.trace, text);
            if self.selected.is_none() {
                let why = "there is no such node, event or message; nothing is selected";
                complain("select", text, why);
            }
        }
        if let Some(text) = self.link.with.as_ref().filter(|_| !is_showing) {
            match (target_text::read(&self.trace, text), self.selected) {
                (Some(Target::Event(event)), _) => self.compared_event = Some(event),
                (Some(Target::Node(other)), Some(Target::Node(_))) => {
                    self.compared_node = Some(other)
                }
                _ => complain("with", text, "there is no such event or node; nothing is compared"),
            }
        }
        if let Some(text) = self.link.show_clocks.as_ref().filter(|text| *text != "1") {
            complain("clocks", text, "it must be 1; no clocks are shown");
        }
        if let Some(text) = self.link.embed.as_ref().filter(|_| whole_page) {
            let why = "it must be 1, story, code or chart; the whole page is shown";
            complain("embed", text, why);
        }
        if let Some(text) = &self.link.diagram_cut {
            self.cut = Cut::read(&self.trace, text);
            if self.cut.is_none() {
                let why = "a cut needs one event number for each node; no cut is shown";
                complain("cut", text, why);
            }
        }
        self.furthest_seen = self.furthest_seen.max(self.cursor);
        self.with_shown_change()
    }

    /// Returns this session, whose run replaced that of `before`, without the selection, comparison
    /// or cut that the new run lacks.
    pub(crate) fn without_lost_view(mut self, before: &Session) -> Session {
        let Link { select, with, diagram_cut, .. } = &mut self.link;
        for (prefix, part) in [("select=", select), ("with=", with), ("cut=", diagram_cut)] {
            let is_lost =
                |it: &Complaint| it.part.starts_with(prefix) && !before.complaints.contains(it);
            if self.complaints.iter().any(is_lost) {
                self.complaints.retain(|it| !is_lost(it));
                *part = None;
            }
        }
        self
    }

    pub(crate) fn with_clocks(mut self, is_shown: bool) -> Session {
        let is_shown = is_shown && !self.trace.clock_nodes().is_empty();
        self.link.show_clocks = is_shown.then(|| "1".to_string());
        self.complaints.retain(|complaint| !complaint.part.starts_with("clocks="));
        self
    }

    /// Whether the diagram shows logical clocks.
    pub fn shows_clocks(&self) -> bool {
        self.link.show_clocks.as_deref() == Some("1") && !self.trace.clock_nodes().is_empty()
    }

    pub(crate) fn with_cut(mut self, cut: Option<Cut>) -> Session {
        self.link.diagram_cut = cut.as_ref().map(Cut::text);
        self.cut = cut;
        self.complaints.retain(|complaint| !complaint.part.starts_with("cut="));
        self
    }

    /// Places a cut at the current event, or removes the cut if there is one.
    pub(crate) fn with_cut_toggled(self) -> Session {
        let cut = self.cut.is_none().then(|| Cut::at(&self.trace, self.cursor));
        self.with_cut(cut)
    }
}

/// Returns the reason why `id` names no exercise.
pub(crate) fn unknown_exercise(id: &str) -> String {
    let student = assignment::student_of(id).map(assignment::normalize_id);
    student
        .and_then(Result::err)
        .unwrap_or_else(|| "this pattern has no exercise of this name".into())
}
