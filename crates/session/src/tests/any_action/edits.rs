//! Edits chapters that have faults, through the page's reducer. The other walks soon leave their
//! chapter, so they rarely reach the code that keeps it.

use super::{Walk, failure};
use crate::patterns::catalog;
use crate::tests::WIDE;
use crate::{Action, Edit, Move, Session};
use lesson::link::Link;
use std::mem::{Discriminant, discriminant};

/// Number of kinds of actions for which [`as_edit`] has a result.
const KINDS: usize = 7;

fn as_edit(action: Action) -> Option<Edit> {
    use Edit::{Add, AddTimed, DeliverAt, Remove, Replace, SetClock, SwitchLine};
    let Action::Edit(edit) = action else { return None };
    let is_fault = matches!(edit, Add(_) | AddTimed(_) | SetClock(..) | DeliverAt(..));
    (is_fault || matches!(edit, Replace(..) | Remove(_) | SwitchLine(..))).then_some(edit)
}

impl Walk {
    /// Makes each kind of edit to the first session, and then a second step. Adds the kinds that
    /// get a link of their own to `reached`.
    fn edit(&mut self, reached: &mut Vec<Discriminant<Edit>>) {
        let start = self.session.link.clone();
        self.earlier = vec![self.session.clone()];
        for edit in self.input().actions().into_iter().filter_map(as_edit) {
            let event = self.input().event();
            self.apply(Action::Open(start.clone().into()));
            self.apply(Action::Move(Move::To(event)));
            let kind = discriminant(&edit);
            if !reached.contains(&kind) {
                reached.extend(self.session.link_with_fault(&self.catalog, &edit).map(|_| kind));
            }
            self.apply(edit);
            let steps = self.second_steps();
            let step = self.input().any(&steps);
            self.apply(step);
        }
    }

    /// Returns the actions of the card's buttons, a change of a setting, and a further fault.
    fn second_steps(&mut self) -> Vec<Action> {
        let mut all =
            vec![self.input().setting(), Action::Edit(crate::Edit::Add(self.input().act()))];
        let Walk { session, catalog, .. } = &*self;
        let Some(card) = session.story().what_if() else { return all };
        all.push(Action::Edit(crate::Edit::TakeOffer));
        all.extend(
            card.link_with_earlier_fault(catalog, session).map(|it| Action::Open(it.into())),
        );
        all.extend(card.undo_action(session));
        all
    }
}

/// Returns each chapter of each pattern, with its first node down.
fn crashed_chapters() -> Vec<Session> {
    let catalog = catalog();
    let mut links = Vec::new();
    for lesson in catalog.iter() {
        let chapters = lesson.storyboard().map_or(&[][..], |it| it.chapters);
        links.extend(chapters.iter().map(|chapter| chapter.link(lesson.about().name)));
    }
    let crashed = |link: Link| {
        let start = Session::open(&catalog, link).expect("a session");
        start.update(&catalog, crate::Edit::Add(format!("crash.{}", start.trace.cast[0].code)))
    };
    effort::thin(15, links).into_iter().map(crashed).collect()
}

#[test]
fn in_a_chapter_with_faults() {
    // This link does not keep its stalled read yet, so any edit has to.
    let stalled = crate::tests::open("quorum?do=0.crash.A~0.pause.B~0.pause.C&note=chapter.2");
    let starts = [vec![stalled; 12], crashed_chapters()].concat();
    let count = effort::by_level(1, 1, 10) * starts.len();
    let mut reached = Vec::new();
    let mut failures = Vec::new();
    for (seed, start) in (0..).zip(starts.iter().cycle().take(count)) {
        let walk = Walk::new(start.clone().seen_as(WIDE), seed);
        failures.extend(failure(walk, |walk| walk.edit(&mut reached)));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
    assert_eq!(reached.len(), KINDS, "{reached:?}");
}
