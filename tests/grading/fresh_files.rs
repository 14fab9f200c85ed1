//! Tests adding a file to a marking that already has one with the same path.

use crate::grading::worksheets::hand_in;
use course::exercise::gradebook::marking::{Attachment, Earlier, MarkingInputs};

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
        assert_eq!(inputs.attach(file(path, "Friday")), Earlier::Replaced);
        assert_eq!(inputs.attach(file(path, "Friday")), Earlier::Absent);
        assert_eq!(inputs.files, [file(path, "Friday"), other]);
    }
}

#[test]
fn an_unreadable_file_replaces_nothing() {
    let (path, old) = ("Ada/server.js", file("Ada/server.js", "Monday"));
    let failed = Attachment { path: path.to_string(), text: Err("it is locked".to_string()) };
    let mut inputs = inputs(std::slice::from_ref(&old));
    for new in [failed, file(path, "PK\u{3}\u{4}"), file(path, "")] {
        assert_eq!(inputs.attach(new.clone()), Earlier::Kept);
        assert_eq!(inputs.files, [old.clone(), new]);
    }
    inputs.attach(file(path, "Friday"));
    assert_eq!(inputs.files, [file(path, "Friday")]);
}

#[test]
fn two_students_hand_ins_with_one_name_both_stay() {
    let [ada, bo, again] = [("s1", 0), ("s2", 0), ("s1", 1)]
        .map(|(id, choice)| file("hand-in.txt", &hand_in(id, [choice, 0], "")));
    let mut inputs = inputs(&[ada]);
    assert_eq!(inputs.attach(bo.clone()), Earlier::Kept);
    assert_eq!(inputs.attach(again.clone()), Earlier::Replaced);
    assert_eq!(inputs.files, [again, bo]);
}
