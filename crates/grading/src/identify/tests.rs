//! Tests whom the rows and files belong to, and whose the IDs in them are. No engine is needed.

use super::id_owners::Ownership;
use super::{Class, Ids};
use crate::read::tests::{LINK, LIST, link_for, read};

fn class(files: &[(&str, &str)]) -> Class {
    let mut class = Class::new(read(files), Ids::Detect, None);
    while class.advance() {}
    class
}

/// Returns the origins of each student's links.
fn work(class: &Class) -> Vec<String> {
    let origins = |entries: Vec<usize>| {
        let all = entries.iter().map(|at| &class.list.hand_ins[*at]);
        all.filter(|it| !it.links.is_empty())
            .map(|it| class.origin(it))
            .collect::<Vec<_>>()
            .join("+")
    };
    class.entries_by_student().into_iter().map(origins).collect()
}

#[test]
fn files_join_their_students_by_id_name_or_group_and_others_get_a_row() {
    let paths = ["S1001.txt", "Torr Ben.txt", "Blue/a.txt", "ben@x.edu.txt", "Eve.txt"];
    let class = class(&[&[("class.csv", LIST)], &paths.map(|it| (it, LINK))[..]].concat());
    assert_eq!(work(&class), ["S1001.txt", "ben@x.edu.txt+Torr Ben.txt", "Blue/a.txt", "Eve.txt"]);
    assert!(class.warnings.len() == 1 && class.warnings[0].contains("Eve.txt"));
}

#[test]
fn a_classmates_id_moves_no_work() {
    let class = class(&[("class.csv", LIST), ("s1002.txt", &link_for("s1001"))]);
    assert_eq!(work(&class), ["", "s1002.txt", ""]);
    assert!(class.ownership(3, "s1001") == Ownership::Foreign(0));
}

#[test]
fn moodles_online_text_counts_only_where_it_is_all_there_is() {
    let rows = (1..).zip(["Submitted", "Submitted", "Reopened", "Újranyitva"]);
    let rows =
        rows.map(|(at, status)| format!("\nParticipant {at},Name {at},{status},9:00,{LINK},-"));
    let list = "Identifier,Full name,Status,Last modified (submission),Online text,\
        Last modified (grade)"
        .to_string()
        + &rows.collect::<String>();
    let path = "Name 1_1_assignsubmission_onlinetext/onlinetext.html";
    let class = class(&[("class.csv", &list), (path, LINK)]);
    assert_eq!(work(&class), [path, "line 3 of class.csv", "", ""]);
}
