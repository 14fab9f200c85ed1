//! Changes between a chapter's own run and the further runs of its parts.

use crate::story::further_run::FurtherRun;
use crate::story::place::{StoryPlace, ToldChapter};
use crate::{Action, Play, Session};
use course::catalog::Catalog;
use std::rc::Rc;

impl Session {
    /// Applies `action` if it opens another run of this chapter. **Next part** and the part's own
    /// button play a further run from its start. Other actions go straight to its picture.
    pub(crate) fn update_further_run(&self, catalog: &Catalog, action: &Action) -> Option<Session> {
        let (link, plays) = match action {
            Action::Open(link) => {
                let (own, _) = self.story().part()?.further_run(&self.link.pattern)?;
                let is_button = !self.story().is_further_run() && own == **link;
                (is_button.then_some(own)?, true)
            }
            _ => (
                self.story().part_elsewhere(action)?,
                matches!(action, Action::Play(Play::NextPart)),
            ),
        };
        let next = self.opened(catalog, link);
        Some(
            match next.place().further_run().filter(|run| plays && run.start < run.first_part_event)
            {
                Some(FurtherRun { start, .. }) => {
                    let mut rewound = next.with_cursor(start).playing_if(true);
                    rewound.playhead.restart_at(start);
                    rewound.playhead.reveal_only(start);
                    rewound
                }
                None => next,
            },
        )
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
