//! Finds the places at which a film rests, each with its text. A part's text is shown only in the
//! run that it is about. The story's questions are left out, because a viewer cannot answer them.

use crate::{Move, NarrationSource, PlaybackView, Session, StoryView};
use course::catalog::Catalog;
use lesson::run::trace::{RecordKind, StoryPart};
use std::iter::successors;
use std::rc::Rc;

/// A place at which a film shows a text.
pub(super) struct TextStop {
    pub session: Rc<Session>,
    /// The title of the story's part, or `""`.
    pub title: &'static str,
    /// The first sentence of the text, if the page has it as the heading in place of the title.
    pub result: Option<String>,
    pub text: String,
}

impl TextStop {
    fn new(session: Session, title: &'static str, text: String) -> TextStop {
        TextStop { session: Rc::new(session.noting_midway()), title, result: None, text }
    }

    /// Returns the rest at `part`, with the text that the reader of `told` gets.
    fn at_part(session: Session, told: StoryView, part: &StoryPart) -> TextStop {
        let (heading, _) = told.heading_and_text(part);
        let result = (heading != part.title).then(|| heading.to_string());
        TextStop { result, ..TextStop::new(session, part.title, part.text.clone()) }
    }
}

impl<'s> PlaybackView<'s> {
    /// Returns the rests of the chapter or of the whole run, and the index of the reader's.
    pub(super) fn all_rests(self, catalog: &Catalog) -> (Vec<TextStop>, usize) {
        if self.has_chapter_to_film() {
            return self.chapter_rests(catalog);
        }
        let is_in_chapter = self.story().part().is_some();
        let parts = self.own_parts().filter_map(|part| part.trigger_event);
        let last_text = parts.chain(self.reading().notes().iter().map(|note| note.event)).max();
        let last = last_text.filter(|_| is_in_chapter).unwrap_or(self.trace().last());
        let rests = self.rests_between(self.trace().opening_event.min(last), last);
        let is_reached = |rest: &&TextStop| {
            let (cursor, pending_parts) =
                (rest.session.cursor(), rest.session.playhead.pending_parts());
            cursor < self.cursor()
                || cursor == self.cursor() && pending_parts >= self.playhead().pending_parts()
        };
        let reached = rests.iter().take_while(is_reached).count();
        let current =
            (reached + usize::from(self.story().is_between_parts())).clamp(1, rests.len()) - 1;
        (rests, current)
    }

    /// Returns the rest with the last text of this moment.
    pub(super) fn rest_here(self, catalog: &Catalog) -> TextStop {
        if self.has_chapter_to_film() && self.story().narration_source() == NarrationSource::Part {
            return part_rest(self.at_chapter_part(catalog));
        }
        let mut here = self.rests_at(self.cursor()).into_iter();
        let own = here
            .rfind(|rest| rest.session.playhead.pending_parts() == self.playhead().pending_parts());
        own.unwrap_or_else(|| self.event_rest(self.cursor()))
    }

    /// Returns the rests of this run from the event `from` to the event `to`, which both have one.
    /// Outside a chapter, so has each event that a viewer needs to be told about.
    pub(super) fn rests_between(self, from: u32, to: u32) -> Vec<TextStop> {
        let is_in_chapter = self.story().part().is_some();
        let mut all = Vec::new();
        for event in from..=to {
            let told = self.rests_at(event);
            let is_needed = [from, to].contains(&event) || !is_in_chapter && self.is_notable(event);
            if told.is_empty() && is_needed {
                all.push(self.event_rest(event));
            }
            all.extend(told);
        }
        all
    }

    /// A teacher's notes keep a film in their run, as they keep the reader.
    fn has_chapter_to_film(self) -> bool {
        self.story().part().is_some() && self.reading().notes().is_empty()
    }

    /// Goes back and on from the reader's part as the reader would, so that their changes stay.
    fn chapter_rests(self, catalog: &Catalog) -> (Vec<TextStop>, usize) {
        let here = self.at_chapter_part(catalog);
        let go = |from: &Session, by| {
            from.apply(catalog, &Move::Part(by).into()).seen_as(self.transport().view_options())
        };
        let back = |it: &Session| (it.story().parts_shown() > 1).then(|| go(it, -1));
        let on = |it: &Session| {
            (!it.story().ends_chapter() && it.story().offer().is_none()).then(|| go(it, 1))
        };
        let parts_max = self
            .trace()
            .parts
            .len()
            .max(self.story().written_chapter().map_or(0, |it| it.parts.len()));
        let mut all: Vec<Session> = successors(back(&here), back).take(parts_max).collect();
        all.reverse();
        let current = all.len();
        all.extend(successors(Some(here), on).take(parts_max));
        (all.into_iter().map(part_rest).collect(), current)
    }

    /// Returns the session at the current or the coming part, in the run that the part is about.
    fn at_chapter_part(self, catalog: &Catalog) -> Session {
        let index = self.story().panel_content().stop_number.saturating_sub(1);
        match self.story().link_to_other_run(index) {
            Some(link) => {
                self.session.opened(catalog, link).seen_as(self.transport().view_options())
            }
            None => self.at_own_part(&self.trace().parts[index]),
        }
    }

    fn at_own_part(self, part: &StoryPart) -> Session {
        let session = self.session.clone().with_cursor(part.trigger_event.unwrap_or(self.cursor()));
        let is_later = |other: &&StoryPart| {
            other.trigger_event == part.trigger_event && other.declared_index > part.declared_index
        };
        let later = self.trace().parts.iter().filter(is_later).count();
        if self.place().is_in_chapter() { session.with_pending_parts(later) } else { session }
    }

    /// Returns the story's parts that are about this run.
    fn own_parts(self) -> impl Iterator<Item = &'s StoryPart> {
        let is_own = move |part: &&StoryPart| {
            self.story().link_to_other_run(part.declared_index as usize).is_none()
        };
        self.story()
            .stops()
            .into_iter()
            .flat_map(|stop| stop.parts)
            .filter(move |_| self.follows_story())
            .filter(is_own)
    }

    /// Returns a rest for each part and each note at `event`.
    fn rests_at(self, event: u32) -> Vec<TextStop> {
        let mut all = Vec::new();
        if self.story().stops_at(event) {
            for part in self.own_parts().filter(|part| part.trigger_event == Some(event)) {
                all.push(TextStop::at_part(self.at_own_part(part), self.story(), part));
            }
        }
        for note in self.reading().notes().iter().filter(|note| note.event == event) {
            let text = format!("Note: {}", note.text);
            all.push(TextStop::new(self.session.clone().with_cursor(event), "", text));
        }
        all
    }

    /// Returns the rest that describes `event`, and the guarantee that it breaks.
    pub(super) fn event_rest(self, event: u32) -> TextStop {
        let session = self.session.clone().with_cursor(event);
        let text = match session.playback().violation_headline() {
            Some(headline) => format!("{} {headline}", session.playback().event_sentence()),
            None => session.playback().event_sentence(),
        };
        TextStop::new(session, "", text)
    }

    /// Whether `event` is a request, a fault or a violation. Without a story, a node's report
    /// counts too.
    fn is_notable(self, event: u32) -> bool {
        let record = self.trace().record(event);
        matches!(record.kind, RecordKind::Command | RecordKind::Fault)
            || !record.violated_guarantees.is_empty()
            || !self.follows_story() && !record.notes.is_empty()
    }
}

fn part_rest(session: Session) -> TextStop {
    let part = &session.trace.parts[session.story().parts_shown().saturating_sub(1)];
    TextStop::at_part(session.clone(), session.story(), part)
}
