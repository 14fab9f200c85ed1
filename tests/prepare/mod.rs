//! Tests preparing a run for students: notes, hiding the story, and custom exercises.

mod exercises;
mod notes;

use lesson::link::Link;
use session::draft::{Draft, DraftReview, DraftTraces, Drafts};
use session::{Action, Move, Session};
use test_catalog::catalog;

/// A run in which the last intervention, a read, returns stale data.
const STALE: &str = "quorum?n=3&r=1&w=1&latency=constant&skip=all\
    &do=1ms.split.A.B,C~5ms.write.A.penicillin~40ms.read.B";

fn open(link: &str) -> Session {
    Session::open(&catalog(), Link::parse(link)).expect("a known pattern")
}

/// A simulated author with the form open. Keeps the run and the draft in sync, as the page does.
struct Author {
    session: Session,
    drafts: Drafts,
}

impl Author {
    fn new(link: &str) -> Author {
        let mut author = Author { session: open(link), drafts: Drafts::default() };
        if let Some(run) = author.drafts.reopen(&author.session) {
            author.visit(run);
        }
        author.settle();
        author
    }

    fn settle(&mut self) {
        self.drafts.follow(&self.session);
        if let Some(link) = self.drafts.annotate(&self.session) {
            self.session = self.session.update(&catalog(), Action::Open(Box::new(link)));
            self.drafts.follow(&self.session);
        }
        assert_eq!(self.drafts.annotate(&self.session), None, "one round is enough");
    }

    fn apply(&mut self, action: impl Into<Action>) {
        self.session = self.session.update(&catalog(), action);
        self.settle();
    }

    fn visit(&mut self, link: Link) {
        self.apply(Action::Open(Box::new(Link::parse(&link.to_url_safe()))));
    }

    fn edit(&mut self, change: impl FnOnce(&mut Draft, &Session)) {
        change(&mut self.drafts.current, &self.session);
        self.settle();
    }

    fn note(&mut self, event: u32, text: &str) {
        self.apply(Move::To(event));
        self.edit(|draft, session| {
            draft.new_note = text.to_string();
            draft.add_note(session);
        });
    }

    fn texts(&self) -> Vec<&str> {
        self.drafts.current.notes(&self.session.trace).iter().map(|it| it.text.as_str()).collect()
    }

    fn review(&self) -> DraftReview {
        let draft = &self.drafts.current;
        draft.review(&self.session, &DraftTraces::new(&catalog(), draft, &self.session))
    }

    fn link(&self) -> Link {
        self.review().link.expect("a valid draft")
    }

    /// Opens the prepared link, which must have no errors.
    fn student(&self) -> Session {
        let student = open(&self.link().to_url_safe());
        assert_eq!(student.complaints().count(), 0, "{}", student.link);
        student
    }
}
