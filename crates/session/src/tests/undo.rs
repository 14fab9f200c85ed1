//! Tests of undo, of modes, and of who gets the credit for a task.

use super::open;
use crate::patterns::catalog;
use crate::{Action, AuthorshipTracker, Edit, Live, Move, Read, Session, Set, UndoHistory};
use lesson::link::Link;
use sim::Span;

/// A session with its steps, driven as the page does it.
struct Tab {
    session: Session,
    undo: UndoHistory,
    credit: AuthorshipTracker,
    now_ms: f64,
}

impl Tab {
    fn open(link: &str) -> Tab {
        Tab::reopen(open(link), UndoHistory::default(), AuthorshipTracker::default())
    }

    fn reopen(session: Session, mut undo: UndoHistory, mut credit: AuthorshipTracker) -> Tab {
        undo.record_visit(None, &session, None);
        credit.record_run_change(None, &session, None);
        Tab { session, undo, credit, now_ms: 0.0 }
    }

    fn playing(pattern: &str) -> Tab {
        Tab::open(&catalog().get(pattern).expect("a pattern").free_play().to_string())
    }

    fn reloaded(&self) -> Tab {
        let (undo, credit) =
            (UndoHistory::read(&self.undo.text()), AuthorshipTracker::read(&self.credit.text()));
        Tab::reopen(open(&self.session.address().to_string()), undo, credit)
    }

    fn apply(&mut self, action: impl Into<Action>) {
        let action = action.into();
        let next = self.session.update(&catalog(), action.clone());
        self.now_ms += 100.0;
        self.undo.record_action((&self.session, &next), &action, self.now_ms);
        if !next.link.same_run(&self.session.link) {
            self.credit.record_run_change(Some(&self.session), &next, Some(&action));
        }
        self.session = next;
    }

    fn go(&mut self, link: Option<Link>) {
        self.apply(Action::Open(link.expect("a link").into()));
    }

    fn act(&mut self, text: &str) {
        self.apply(Edit::Add(text.to_string()));
    }

    fn set(&mut self, name: &'static str, text: &str) {
        self.apply(Set::Param(name, Some(text.to_string())));
    }

    fn wait(&mut self, ms: u64) {
        self.session.transport.set_playing(true);
        self.apply(Live::Advance(self.session.intervention_time().after(Span(ms * 1_000))));
    }

    fn undo(&mut self) {
        let link = self.undo.undo(&self.session);
        self.go(link);
    }

    fn redo(&mut self) {
        let link = self.undo.redo(&self.session);
        self.go(link);
    }

    fn can_undo(&self) -> bool {
        self.undo.can_undo(&self.session)
    }

    /// Returns the numbers of ticked tasks and of tasks to save.
    fn tasks(&self) -> (usize, usize) {
        let authors = self.credit.authors(&self.session);
        let count = |first| self.session.acting().tasks_completed_from(first).len();
        (count(authors.first_human_action), authors.first_learner_action.map_or(0, count))
    }
}

#[test]
fn undo_returns_to_the_moment_of_an_action_and_redo_to_the_present() {
    let mut tab = Tab::playing("quorum");
    tab.wait(50);
    let before = tab.session.link.clone();
    assert!(!tab.can_undo(), "time is no change");
    tab.act("crash.B");
    tab.wait(50);
    let after = tab.session.link.clone();
    tab.undo();
    assert_eq!((&tab.session.link, tab.can_undo()), (&before, false));
    tab.redo();
    assert_eq!(tab.session.link, after);
    tab.undo();
    tab.act("crash.C");
    assert!(!tab.undo.can_redo());
}

#[test]
fn a_drag_is_one_step_however_slow_it_is() {
    let mut tab = Tab::open("quorum");
    tab.undo.record_pointer_down(0.0);
    for value in ["4", "3", "2", "1"] {
        tab.now_ms += 5_000.0;
        tab.set("w", value);
    }
    tab.undo.record_pointer_up();
    tab.now_ms += 5_000.0;
    tab.set("w", "5");
    tab.undo();
    assert_eq!(tab.session.link.param("w"), Some("1"));
    tab.undo();
    assert_eq!((tab.session.link.param("w"), tab.can_undo()), (None, false));
}

#[test]
fn each_mode_keeps_its_steps_across_switches_and_reloads() {
    let mut tab = Tab::open("quorum");
    tab.act("crash.B");
    tab.go(tab.session.settings().free_play_link());
    assert!(!tab.can_undo());
    tab.act("crash.C");
    tab.go(Some(tab.session.acting().restart_link()));
    tab.apply(Read::BackToStory);
    tab.go(tab.session.settings().free_play_link());
    let mut tab = tab.reloaded();
    tab.undo();
    assert!(tab.session.link.interventions[0].ends_with("crash.C"), "Start over is undone");
    tab.apply(Read::BackToStory);
    tab.undo();
    assert!(tab.session.live().is_none() && tab.session.link.interventions[0].ends_with("crash.B"));
}

#[test]
fn a_reset_stays_in_its_experiment_or_exercise_and_can_be_undone() {
    let experiments = open("quorum").declared.experiments;
    let mut links = experiments.iter().map(|it| it.opening_link("quorum").to_string());
    let experiment =
        links.find(|link| open(link).story().experiment().is_some()).expect("an experiment");
    for link in [experiment.as_str(), "quorum?exercise=stale-read&do=40ms.read.B"] {
        let mut tab = Tab::open(link);
        let (mode, start) = (tab.undo.mode().clone(), tab.session.link.run_inputs());
        assert_ne!(mode, *Tab::open("quorum").undo.mode());
        tab.apply(Edit::Reset);
        tab.undo();
        assert_eq!(tab.session.link.run_inputs(), start);
        tab.redo();
        assert_eq!(*tab.undo.mode(), mode);
    }
}

#[test]
fn without_steps_undo_takes_back_the_last_action_of_a_live_link() {
    let mut tab = Tab::open("quorum?workload=empty&live=on&do=5ms.crash.B~9ms.crash.C&at=1s");
    tab.undo();
    assert_eq!(
        (tab.session.link.interventions.len(), tab.session.link.cursor_event.as_deref()),
        (1, Some("9ms"))
    );
    tab.undo();
    assert!(!tab.can_undo());
    tab.redo();
    tab.redo();
    assert_eq!(
        (tab.session.link.interventions.len(), tab.session.link.cursor_event.as_deref()),
        (2, Some("1s"))
    );
}

#[test]
fn the_action_that_branched_off_is_undone_within_free_play() {
    let mut tab = Tab::open("quorum?at=12");
    let stem = tab.session.acting().live_link_until(12);
    tab.go(Some(tab.session.acting().branch_link(tab.session.intervention_time(), "crash.B")));
    tab.undo();
    assert_eq!(tab.session.link, stem);
}

#[test]
fn only_a_link_to_another_run_of_the_same_mode_is_a_change() {
    let Tab { session, undo, .. } = Tab::open("quorum?at=12");
    let is_change = |link: &str| session.is_undoable_change(&Link::parse(link), undo.mode());
    assert!(is_change("quorum?seed=77"));
    for link in ["quorum?at=3", "lease", "quorum?live=on", "quorum?exercise=stale-read", ""] {
        assert!(!is_change(link), "{link}");
    }
}

#[test]
fn a_task_is_saved_only_for_the_learner_who_completed_it() {
    let mut tab = Tab::playing("state-machine-replication");
    tab.act("crash.@leader");
    tab.wait(2_000);
    assert_eq!(tab.tasks(), (1, 1));
    assert_eq!(tab.reloaded().tasks(), (1, 1));
    let mut other = Tab::open(&tab.session.share().to_string());
    assert_eq!(other.tasks(), (1, 0));
    other.act("heal");
    assert_eq!(other.tasks(), (1, 0));
}

#[test]
fn what_a_story_did_before_a_branch_completes_no_task() {
    let story = open("state-machine-replication");
    for chapter in story.storyboard().expect("a storyboard").chapters {
        let mut tab = Tab::open(&chapter.link(&story.link.pattern).to_string());
        tab.apply(Move::End);
        tab.go(Some(
            tab.session.acting().branch_link(tab.session.intervention_time(), "traffic.off"),
        ));
        assert_eq!(tab.tasks(), (0, 0), "{}", tab.session.link);
    }
}
