//! Sends every kind of action to every kind of session, with ids of earlier runs and ids that no
//! run has. Nothing may panic, and the session may refer only to what its run has. Each step has
//! only the chunks that the page would have loaded for it.

mod edits;
mod input;
mod render;

use crate::patterns::catalog;
use crate::{Action, Select, Session, UndoHistory, ViewOptions};
use challenges::Challenge;
use course::catalog::Catalog;
use input::Input;
use lesson::draw::Room;
use lesson::link::Link;
use lesson::live::Dice;
use std::panic::{AssertUnwindSafe, catch_unwind};
use test_catalog::chunks::with_only;

/// Number of earlier sessions from which ids are taken.
const EARLIER_MAX: usize = 4;

struct Walk {
    catalog: Catalog,
    session: Session,
    /// The sessions of earlier runs, beginning with one of another pattern.
    earlier: Vec<Session>,
    undo: UndoHistory,
    dice: Dice,
    /// The chunks of the links so far. The session may return to one of those links.
    chunks: Vec<String>,
    /// The actions so far, for the message of a failure.
    log: Vec<String>,
}

impl Walk {
    fn new(session: Session, seed: u64) -> Walk {
        let catalog = catalog();
        let mut dice = Dice::new(seed, 0, 0);
        let other = dice.pick(catalog.listed()).expect("a pattern").about.name;
        let mut undo = UndoHistory::default();
        undo.record_visit(None, &session, None);
        Walk {
            earlier: vec![super::open(other)],
            chunks: chunks_to_open(&catalog, &session.link),
            log: vec![format!("seed {seed}, from {}", session.link)],
            catalog,
            session,
            undo,
            dice,
        }
    }

    /// Sends each kind of action once, in a random order and among other input.
    fn run(&mut self) {
        let mut kinds: Vec<usize> = (0..self.input().actions().len()).collect();
        while !kinds.is_empty() {
            let kind = kinds.swap_remove(self.dice.between(0, kinds.len() as u64 - 1) as usize);
            let action = self.input().actions().swap_remove(kind);
            self.apply(action);
            let other = match self.dice.between(0, 11) {
                0 => self.undo.undo(&self.session).map(|link| Action::Open(link.into())),
                1 => self.undo.redo(&self.session).map(|link| Action::Open(link.into())),
                2 => Some(self.input().setting()),
                3 | 4 => self.input().click(),
                5 => Some(Action::Select(Select::Target(Some(self.input().target())))),
                6 => self.input().demonstration(),
                _ => None,
            };
            other.into_iter().for_each(|action| self.apply(action));
        }
    }

    fn input(&mut self) -> Input<'_> {
        let source = self.dice.pick(&self.earlier).filter(|_| self.dice.one_in(2));
        let source = source.unwrap_or(&self.session);
        Input { session: &self.session, source, dice: &mut self.dice }
    }

    fn apply(&mut self, action: impl Into<Action>) {
        let action = action.into();
        self.log.push(if let Action::Open(link) = &action {
            format!("Open({link})")
        } else {
            format!("{action:?}")
        });
        if let Action::Open(link) | Action::Visit(link) = &action {
            self.chunks.extend(chunks_to_open(&self.catalog, link));
        }
        let chunks = [self.chunks.clone(), action.chunks()].concat();
        let next = with_only(chunks.clone(), || {
            // The page asks this first, to compute a long run in slices.
            self.session.rerun_link(&action);
            let next = self.session.update(&self.catalog, action.clone());
            self.undo.record_action((&self.session, &next), &action, 0.0);
            next
        });
        let before = std::mem::replace(&mut self.session, next);
        if !before.link.same_run(&self.session.link) {
            self.earlier.truncate(EARLIER_MAX - 1);
            self.earlier.insert(1, before);
        }
        with_only(chunks, || render::render(&mut self.input()));
        render::cards(&self.session);
    }
}

fn chunks_to_open(catalog: &Catalog, link: &Link) -> Vec<String> {
    [crate::chunks::of_run(link), crate::chunks::of_story(catalog, link)].concat()
}

/// Takes the `steps`, and returns the actions up to the first panic, if there is one.
fn failure(mut walk: Walk, steps: impl FnOnce(&mut Walk)) -> Option<String> {
    catch_unwind(AssertUnwindSafe(|| steps(&mut walk))).err()?;
    Some(format!("at {}: {}", walk.session.link, walk.log.join("; ")))
}

/// Walks once or more from each of `starts`.
fn check(starts: &[Session]) {
    let rounds = effort::by_level(1, 1, 20);
    let all = (0..).zip(starts.iter().cycle().take(rounds * starts.len()));
    let walks = all.flat_map(|(seed, start)| {
        let rooms = (3 * seed..).zip([None, Some(Room::Wide), Some(Room::Narrow)]);
        rooms.map(|(seed, room)| {
            Walk::new(start.clone().seen_as(ViewOptions { room, ..ViewOptions::default() }), seed)
        })
    });
    let failures: Vec<String> = walks.filter_map(|walk| failure(walk, Walk::run)).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

/// Checks the link that `start` gives for each pattern that has one.
fn check_patterns(start: fn(&dyn lesson::AnyLesson) -> Option<Link>) {
    let catalog = catalog();
    let open = |link| Session::open(&catalog, link).expect("a session");
    let links = effort::thin(5, catalog.iter().filter_map(start));
    check(&links.into_iter().map(open).collect::<Vec<_>>());
}

#[test]
fn in_a_story() {
    check_patterns(|lesson| Some(Link::of(lesson.about().name)));
}

#[test]
fn in_an_experiment() {
    check_patterns(|lesson| {
        Some(lesson.tables().experiments.first()?.opening_link(lesson.about().name))
    });
}

#[test]
fn in_an_exercise() {
    check_patterns(|lesson| {
        let name = lesson.about().name;
        let exercise =
            course::exercise::parse_all(name, lesson.tables().exercises).into_iter().next()?;
        Some(Link { exercise: Some(exercise.id), ..Link::of(name) })
    });
}

#[test]
fn in_free_play() {
    check_patterns(|lesson| Some(lesson.free_play()));
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn in_a_challenge_in_quickjs() {
    script::native::install_from_checkout().expect("an engine");
    let open = |challenge: &Challenge| {
        let starter = challenges::texts::task_texts(challenge.name()).expect("a task").starter_code;
        let link = challenges::new_run_link(*challenge, starter);
        Session::open(&catalog(), link).expect("a session")
    };
    check(&Challenge::ALL.iter().map(open).collect::<Vec<_>>());
}

#[test]
fn in_an_imported_log() {
    let text = "host,event,msg_id\na,sends,m1\nb,receives,m1\nb,sends,m2\nc,starts,\n";
    let log = patternscope::logs::read_guessing_columns(text).expect("a log");
    check(&vec![Session::of_log(log.executions[0].trace.clone()); 4]);
}
