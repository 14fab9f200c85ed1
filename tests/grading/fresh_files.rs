//! Tests adding a file to a marking that already has one with the same path.

use crate::grading::worksheets::hand_in;
use grading::marking::{Attachment, Earlier, MarkingInputs};

fn file(path: &str, text: &str) -> Attachment {
    Attachment { path: path.to_string(), text: Ok(text.into()) }
}

fn inputs(files: &[Attachment]) -> MarkingInputs {
    MarkingInputs { files: files.to_vec(), ..MarkingInputs::default() }
}

#[test]
fn a_fresh_file_takes_the_place_of_every_earlier_version() {
    for path in ["class.csv", "server.js", "Ada/server.js"] {
        let other = file("Bo/server.js", "Monday");
        let mut inputs = inputs(&[file(path, "Monday"), other.clone(), file(path, "Tuesday")]);
        assert_eq!(inputs.attach(vec![file(path, "Friday")]), [Earlier::Replaced]);
        assert_eq!(inputs.attach(vec![file(path, "Friday")]), [Earlier::Absent]);
        assert_eq!(inputs.files, [file(path, "Friday"), other]);
    }
}

#[test]
fn an_unreadable_file_replaces_nothing() {
    let (path, old) = ("Ada/server.js", file("Ada/server.js", "Monday"));
    let failed = Attachment { path: path.to_string(), text: Err("it is locked".to_string()) };
    let mut inputs = inputs(std::slice::from_ref(&old));
    for new in [failed, file(path, "PK\u{3}\u{4}"), file(path, "")] {
        assert_eq!(inputs.attach(vec![new.clone()]), [Earlier::Kept]);
        assert_eq!(inputs.files, [old.clone(), new]);
    }
    inputs.attach(vec![file(path, "Friday")]);
    assert_eq!(inputs.files, [file(path, "Friday")]);
}

#[test]
fn two_students_hand_ins_with_one_name_both_stay() {
    let [ada, bo, again] = [("s1", 0), ("s2", 0), ("s1", 1)]
        .map(|(id, choice)| file("hand-in.txt", &hand_in(id, [choice, 0], "")));
    let mut inputs = inputs(&[ada]);
    assert_eq!(inputs.attach(vec![bo.clone()]), [Earlier::Kept]);
    assert_eq!(inputs.attach(vec![again.clone()]), [Earlier::Replaced]);
    assert_eq!(inputs.files, [again, bo]);
}

#[test]
fn the_files_of_one_choice_join_their_folders_in_order() {
    let old = |path| file(path, "Monday");
    let new = |path| file(path, "Friday");
    let mut inputs = inputs(&["b/2", "b/1", "list", "a/1"].map(old));
    let effects = inputs.attach(["c/2", "b/4", "note", "b/2", "c/1", "b/3"].map(new).to_vec());
    let (absent, replaced) = (Earlier::Absent, Earlier::Replaced);
    assert_eq!(effects, [absent, absent, absent, replaced, absent, absent]);
    assert_eq!(inputs.files[..4], [new("b/2"), old("b/1"), new("b/4"), new("b/3")]);
    assert_eq!(inputs.files[4..], [old("list"), old("a/1"), new("c/2"), new("c/1"), new("note")]);
}

#[test]
fn restoring_brings_back_every_file_but_those_with_a_newer_version() {
    let [ada, bo] = ["s1", "s2"].map(|id| file("hand-in.txt", &hand_in(id, [0, 0], "")));
    let newer = file("class.csv", "Friday");
    let mut inputs = inputs(std::slice::from_ref(&newer));
    inputs.restore(vec![ada.clone(), file("class.csv", "Monday"), bo.clone()]);
    assert_eq!(inputs.files, [newer, ada, bo]);
}
