//! Changes between a chapter's own run and the further runs of its parts.

use crate::Session;
use crate::story::further_run::FurtherRun;
use crate::story::place::{StoryPlace, ToldChapter};
use lesson::link::Link;
use std::rc::Rc;

impl Session {
    /// Whether `link` is the further run that the current part offers as a button.
    pub(super) fn offers_further_run(&self, link: &Link) -> bool {
        let own = self.story().part().and_then(|part| part.further_run(&self.link.pattern));
        !self.story().is_further_run() && own.is_some_and(|(own, _)| own == *link)
    }

    /// Plays this newly opened further run from its start, as **Next part** and the part's own
    /// button do. Other actions go straight to its picture.
    pub(super) fn playing_further_run(self) -> Session {
        let run = self.place().further_run().filter(|run| run.start < run.first_part_event);
        let Some(FurtherRun { start, .. }) = run else { return self };
        let mut rewound = self.with_cursor(start).playing_if(true);
        rewound.playhead.restart_at(start);
        rewound.playhead.reveal_only(start);
        rewound
    }

    /// Returns this newly opened session. If it is a further run that follows a changed run of its
    /// chapter, it lists the parts of that run, and Back returns there.
    pub(crate) fn with_parts_of(mut self, earlier: &Session) -> Session {
        let StoryPlace::Further(ToldChapter { index, .. }, run) = *self.place() else {
            return self;
        };
        let changed = if earlier.place().chapter_index() == Some(index) {
            earlier.place().changed_chapter()
        } else {
            let left = earlier.left.chapters.get(&index);
            let left = left.filter(|left| left.link.same_run(&self.link));
            left.and_then(|left| left.place.changed_chapter())
        };
        let Some((chapter, written)) = changed.zip(self.story().written_chapter()) else {
            return self;
        };
        let first_part_index =
            chapter.telling.parts.iter().position(|it| it.original_index == Some(run.written_part));
        if let Some((first_part_index, trace)) = first_part_index.zip(Rc::get_mut(&mut self.trace))
        {
            let run = FurtherRun { first_part_index, ..run };
            trace.parts = run.story_parts(written, &chapter.telling);
            self.reading.set_place(StoryPlace::Further(chapter.clone(), run));
        }
        self
    }
}
