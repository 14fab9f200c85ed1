//! Tests of ids that outlive their run.

use super::{after, open};
use crate::patterns::catalog;
use crate::{Action, Guess, Read, Select, Set};
use sim::NodeId;
use view::Target;

#[test]
fn a_click_on_a_clinic_that_is_gone_changes_nothing() {
    let smaller = after("quorum", &[Action::Set(Set::Param("n", Some("4".to_string())))]);
    let clinic_e = Some(Target::Node(NodeId(4)));
    for action in
        [Action::Select(Select::Target(clinic_e)), Action::Select(Select::Hover(clinic_e))]
    {
        assert!(smaller.update(&catalog(), action) == smaller);
    }
    let clinic_d = Some(Target::Node(NodeId(3)));
    assert_eq!(smaller.update(&catalog(), Select::Target(clinic_d)).selected(), clinic_d);
}

#[test]
fn an_answer_that_the_question_lacks_leaves_it_open() {
    let asked = open("quorum?at=12");
    let (part, question) = asked.story().question().expect("a question");
    let beyond = Action::Read(Read::Guess(part.name, Guess::Chose(question.options.len())));
    assert!(asked.update(&catalog(), beyond) == asked);
}
