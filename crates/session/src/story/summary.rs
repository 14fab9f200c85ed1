//! The way into the tab Summary, which is the story's closing page, and the way back to the story.

use crate::{END, StoryView};
use lesson::link::Link;

/// Returns the link to the summary of `pattern`.
pub fn summary_link(pattern: &str) -> Link {
    Link { cursor_event: Some(END.to_string()), ..Link::of(pattern) }
}

impl StoryView<'_> {
    /// Returns the link to the part, with its settings, that the reader left for the summary.
    pub fn link_before_summary(self) -> Option<Link> {
        let left = self.left().changed_story_link().or(self.left().last_part_link())?;
        Some(Link { run: None, ..Link::clone(left) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use crate::{Action, Read, Session, Set};

    fn open(link: &str) -> Session {
        Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
    }

    fn visit(session: &Session, link: Link) -> Session {
        session.update(&catalog(), Action::Open(Box::new(link)))
    }

    fn summary_after(session: &Session) -> Session {
        let summary = visit(session, crate::summary_link("quorum"));
        assert!(summary.story().shows_closing_page() && !summary.story().is_changed());
        summary
    }

    #[test]
    fn the_story_resumes_at_the_part_and_with_the_settings_that_were_left() {
        for link in [
            "quorum?at=12",
            "quorum?chapter=1&at=2",
            "quorum?chapter=2&r=2&at=10",
            "quorum?skip=all&do=6ms.write.A.latex&at=5",
        ] {
            let story = open(link);
            let summary = summary_after(&summary_after(&story));
            let back = visit(&summary, summary.story().link_before_summary().expect(link));
            assert_eq!(back.link, story.link);
            assert_eq!(
                back.story().panel_content().stop_number,
                story.story().panel_content().stop_number,
                "{link}"
            );
        }
    }

    #[test]
    fn an_exercise_in_between_keeps_the_part() {
        let story = open("quorum?at=12");
        let exercise = visit(&story, Link::parse("quorum?exercise=stale-read"));
        assert!(exercise.exercise().is_some());
        assert_eq!(summary_after(&exercise).story().link_before_summary(), Some(story.link));
    }

    #[test]
    fn free_play_in_between_keeps_the_settings() {
        let story = open("quorum").update(&catalog(), Set::Param("r", Some("2".into())));
        let summary = summary_after(&story);
        let free = visit(&summary, summary.settings().free_play_link().expect("free play"));
        let back = free.update(&catalog(), Read::BackToStory);
        assert_eq!(back.link.param("r"), Some("2"));
    }

    #[test]
    fn a_reader_who_began_with_the_summary_has_no_part() {
        let summary = open("quorum?at=end");
        assert_eq!(summary_after(&summary).story().link_before_summary(), None);
        let exercise = visit(&summary, Link::parse("quorum?exercise=stale-read"));
        assert_eq!(summary_after(&exercise).story().link_before_summary(), None);
    }
}
