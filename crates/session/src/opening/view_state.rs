//! Reads the parts of a link that change only the view, such as `at=`, `select=` and `with=`. Warns
//! about invalid values and unknown exercises.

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
use lesson::run::cut::Cut;
use view::Target;

impl Session {
    /// Applies the link's view settings, and records a complaint for each invalid one.
    pub(crate) fn with_view_state(mut self) -> Session {
        self.link = canonical_view(&self.trace, self.link);
        self.report.complaints.clear();
        self.report.notices.clear();
        self.transport.drop_clips();
        if let (Some(id), None) = (&self.link.exercise, self.exercise()) {
            let why = (on_demand::later().unknown_exercise_message)(id);
            self.report.complain("exercise", id, &why);
        }
        let (notes, complaints) = notes::parse(&self.link.notes, self.trace.last());
        self.reading.set_notes(notes);
        self.report.complaints.extend(complaints);
        let is_named = self.lesson().and_then(|it| Origin::named_in_link(it, &self.link)).is_some();
        if let Some(note) = self.link.origin().filter(|_| !is_named) {
            let why = "this run has no such chapter or experiment, so the note is ignored";
            self.report.complain("note", note, why);
        }
        self.at_linked_moment().with_linked_selection().with_shown_change()
    }

    /// Moves to the moment that `at=` names, or else to the run's opening.
    fn at_linked_moment(mut self) -> Session {
        self.playhead.restart_at(self.teaching().opening());
        if let Some(word @ (AT_SETUP | INTRO)) = self.link.cursor_event.as_deref() {
            // Replace the word with the event number that it stands for, so that a link shared
            // from here always opens at that event. Omit `at` if the run opens there anyway.
            let setup = if word == AT_SETUP { self.story().setup() } else { self.story().intro() };
            self.link.cursor_event = (setup != self.cursor()).then(|| setup.to_string());
        }
        self = self.with_opening_clock();
        let (text, last) = (self.link.cursor_event.as_deref(), self.trace.last());
        let mut moment = (self.cursor(), 0);
        if let Some(text) = text.filter(|_| self.live().is_none()) {
            match event_under_way(text).map_or_else(|| text.parse::<u32>(), Ok) {
                Ok(at) if at <= last => moment = (at, self.story().sequels_at(at)),
                Ok(_) => {
                    let why = format!("the last event is {last}, so it is shown instead");
                    moment = (last, 0);
                    self.report.complain("at", text, &why);
                }
                Err(_) if text == END => moment = (last, 0),
                Err(_) => match self.story().parse_part(text) {
                    Some(part) => moment = part,
                    None => {
                        let why = "that is not the number of an event; the start is shown";
                        self.report.complain("at", text, why);
                    }
                },
            }
        }
        self.playhead.place_at(moment.0, moment.1);
        self.playhead.set_paused_midway(text.and_then(event_under_way).is_some());
        self
    }

    /// Reads the selection, the comparison and the cut, and checks `clocks=` and `embed=`.
    fn with_linked_selection(mut self) -> Session {
        let (whole_page, is_showing) = (self.embed().is_none(), self.settings().asks_to_show());
        let Session { link, trace, report, selection, .. } = &mut self;
        selection.select(link.select.as_ref().and_then(|text| target_text::read(trace, text)));
        if let Some(text) = link.select.as_ref().filter(|_| selection.target().is_none()) {
            let why = "there is no such node, event or message; nothing is selected";
            report.complain("select", text, why);
        }
        selection.compare(None);
        if let Some(text) = link.with.as_ref().filter(|_| !is_showing) {
            match (target_text::read(trace, text), selection.target()) {
                (other @ Some(Target::Event(_)), _)
                | (other @ Some(Target::Node(_)), Some(Target::Node(_))) => {
                    selection.compare(other)
                }
                _ => {
                    let why = "there is no such event or node; nothing is compared";
                    report.complain("with", text, why);
                }
            }
        }
        if let Some(text) = link.show_clocks.as_ref().filter(|text| *text != "1") {
            report.complain("clocks", text, "it must be 1; no clocks are shown");
        }
        if let Some(text) = link.embed.as_ref().filter(|_| whole_page) {
            let why = "it must be 1, story, code or chart; the whole page is shown";
            report.complain("embed", text, why);
        }
        selection.set_cut(link.diagram_cut.as_ref().and_then(|text| Cut::read(trace, text)));
        if let Some(text) = link.diagram_cut.as_ref().filter(|_| selection.cut().is_none()) {
            let why = "a cut needs one event number for each node; no cut is shown";
            report.complain("cut", text, why);
        }
        self
    }
}

/// Returns the reason why `id` names no exercise.
pub(crate) fn unknown_exercise(id: &str) -> String {
    let student = assignment::student_of(id).map(assignment::normalize_id);
    student
        .and_then(Result::err)
        .unwrap_or_else(|| "this pattern has no exercise of this name".into())
}
