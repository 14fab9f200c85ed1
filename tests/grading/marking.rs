//! Tests points and comments given by hand: what they stay with, their exports, the marking's file,
//! and the storage that tabs share.

use crate::grading::uploads::{self, BAD, GOOD, NUMBERS};
use crate::grading::worksheets::sheet;
use crate::grading::{RIGHT, STALE, WRONG, graded, records, totals};
use course::worksheet::{Answer, Kind, Submission, Worksheet};
use grading::marking::{
    Attachment, MarkedGradebook, Marking, MarkingSession, Marks, SaveStatus, Store,
};
use grading::{Grader, Ids, Plan, Repeats, Student, TargetColumns, Upload};
use lesson::link::Link;
use serde_json::{Value, json};
use session::code_grading::Tested;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

/// The index of the written question among the graded items of [`sheet`].
const WHY: usize = 3;

#[derive(Default)]
struct Memory {
    entries: RefCell<BTreeMap<String, String>>,
    is_full: Cell<bool>,
}

impl Store for Memory {
    fn get(&self, key: &str) -> Option<String> {
        self.entries.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, text: Option<&str>) -> bool {
        match text {
            Some(_) if self.is_full.get() => return false,
            Some(text) => self.entries.borrow_mut().insert(key.into(), text.into()),
            None => self.entries.borrow_mut().remove(key),
        };
        true
    }
}

fn row(sheet: &Worksheet, name: &str, id: &str, text: &str) -> String {
    let mut submission = Submission { student_id: id.to_string(), ..Submission::new(sheet) };
    (submission.answers[2], submission.answers[4]) = (Answer::Choice(0), Answer::Text(text.into()));
    format!("{name},{id},#{}\n", submission.to_link())
}

/// Returns a marking of `sheet` for students given as name, ID and written answer.
fn class(sheet: &Worksheet, students: &[(&str, &str, &str)]) -> Marking {
    let rows: String = students.iter().map(|(name, id, text)| row(sheet, name, id, text)).collect();
    let mut marking = Marking::default();
    marking.inputs.worksheet_or_links = sheet.to_file();
    marking.inputs.pasted_hand_ins = format!("Name,Student ID,Link\n{rows}").into();
    marking
}

fn two() -> Marking {
    class(&sheet(), &[("Ada", "s1", "Overlap"), ("Ben", "s2", "Luck")])
}

fn grader(Marking { inputs, .. }: &Marking) -> Grader {
    graded(&inputs.worksheet_or_links, &inputs.pasted_hand_ins, inputs.id_source.clone())
        .expect("a valid list")
}

fn marked(marking: &mut Marking) -> MarkedGradebook {
    let grader = grader(marking);
    marking.marks.apply(&grader, grader.repeats(marking.inputs.repeats))
}

fn give(marking: &mut Marking, answer: (usize, usize), points: &str, comment: &str) {
    marked(marking).edit(&mut marking.marks, answer, |mark| {
        (mark.points, mark.comment) = (points.to_string(), comment.to_string());
    });
}

/// Returns each student's comments as one text.
fn comments(marking: &mut Marking) -> Vec<String> {
    let marked = marked(marking);
    (0..marked.book.students.len()).map(|at| marked.comments(&marking.marks, at).concat()).collect()
}

#[test]
fn marks_follow_their_answers_through_late_hand_ins_a_new_order_and_corrected_keys() {
    let mut first = two();
    give(&mut first, (0, WHY), "1,5", "Good");
    give(&mut first, (1, WHY), "0.5", "Why?");
    let mut corrected = sheet();
    corrected.items[2].kind = Kind::Choice { options: vec!["2".into(), "3".into()], key: Some(0) };
    let students =
        [("Cy", "s3", "Overlap"), ("Ben Okafor", "s2", "Luck"), ("Ada", "s1", "Overlap")];
    let mut later = Marking { marks: first.marks, ..class(&corrected, &students) };
    assert_eq!(comments(&mut later), ["", "Why?", "Good"]);
    let result = marked(&mut later);
    assert_eq!((totals(&result.book), result.unmatched_marks), (vec![1.0, 1.5, 2.5], 0));
    give(&mut later, (1, WHY), "", "");
    later.inputs.id_source = Ids::Column("Name".to_string());
    assert_eq!(comments(&mut later), ["", "", "Good"]);
}

#[test]
fn a_stored_marking_keeps_the_test_and_the_marks_of_a_challenges_plain_link() {
    const PLAIN: &str = "write?challenge=order-numbers";
    let mut marking = Marking::default();
    marking.inputs.worksheet_or_links = format!("{PLAIN}&test=1");
    marking.inputs.pasted_hand_ins = format!("Ada #/{PLAIN}&code=1abc").into();
    give(&mut marking, (0, 0), "0.5", "Half");
    let mut old = Marking::from_file(&marking.to_file().replace("&test=1", "")).unwrap();
    assert!(marked(&mut old).book.items[0].1.uses_legacy_test());
    assert_eq!(
        (totals(&marked(&mut old).book), comments(&mut old)),
        (vec![0.5], vec!["Half".into()])
    );

    marking.inputs.worksheet_or_links = PLAIN.to_string();
    let mut new = Marking::from_file(&marking.to_file()).unwrap();
    assert_eq!(new.inputs, marking.inputs);
    assert!(!marked(&mut new).book.items[0].1.uses_legacy_test());
}

#[test]
fn invalid_points_hold_their_student_back_until_they_are_corrected() {
    let mut marking = Marking::default();
    marking.inputs.worksheet_or_links = STALE.to_string();
    marking.inputs.pasted_hand_ins = format!("Name,Link,Grade\nAda,{WRONG},\nBen,{RIGHT},").into();
    let grader = grader(&marking);
    let mut marked = marking.marks.apply(&grader, Repeats::Best);
    for (typed, expected) in
        [("0.125", None), ("0.5", Some("0.5")), ("2", None), ("x", None), (" ", Some("0"))]
    {
        marked.edit(&mut marking.marks, (0, 0), |mark| mark.points = typed.to_string());
        let book = &marked.book;
        let filled = grader.filled_list(book, &grader.moodle_targets(), &|_| String::new());
        let rows = records(&filled.expect("a list").csv);
        assert_eq!(rows.iter().find(|it| it[0] == "Ada").map(|it| &*it[1]), expected, "{typed}");
        assert_eq!(book.students[0].total_text().as_deref(), expected, "{typed}");
        assert_eq!(book.students[0].ungraded_count(), usize::from(expected.is_none()));
        assert_eq!(
            book.invalid_points_warning().is_some_and(|it| it.contains("Ada")),
            expected.is_none()
        );
    }
}

/// Each comment in these markings is the answer or the link that it was given for.
#[test]
fn the_markings_of_0_12_open_with_all_their_marks() {
    for file in include_str!("inputs/markings-0.12.0.jsonl").lines() {
        let Marking { inputs, mut marks } = Marking::from_file(file).expect("a marking");
        let files: Vec<(&str, &str)> =
            inputs.files.iter().map(|it| (&*it.path, it.text.as_deref().unwrap())).collect();
        let grader = uploads::graded(&inputs.worksheet_or_links, Ids::Detect, &files);
        let marked = marks.apply(&grader, grader.repeats(inputs.repeats));
        let has_mark = |(at, student): &(usize, &Student)| {
            let grade = student.grades.last().expect("an item");
            marked.comments(&marks, *at).concat() == format!("{}{}", grade.answer, grade.link)
                && grade.points == Some(0.5)
        };
        let count = marked.book.students.iter().enumerate().filter(has_mark).count();
        assert_eq!((count, marked.unmatched_marks), (2, 0), "{files:?}");
    }
}

#[test]
fn a_mark_is_reported_and_not_applied_to_another_answer_or_worksheet() {
    let mut first = two();
    give(&mut first, (0, WHY), "2", "Good");
    let mut changed =
        Marking { marks: first.marks, ..class(&sheet(), &[("Ada", "s1", "No idea")]) };
    let result = marked(&mut changed);
    assert_eq!((result.book.students[0].grades[WHY].points, result.unmatched_marks), (None, 1));
    assert_eq!(result.outdated_mark(0, WHY).map(|mark| mark.comment.as_str()), Some("Good"));
    let other = Worksheet { title: "Week 2".to_string(), ..sheet() };
    changed.inputs = class(&other, &[("Ada", "s1", "Overlap")]).inputs;
    assert_eq!(
        (comments(&mut changed), marked(&mut changed).unmatched_marks),
        (vec![String::new()], 1)
    );
    changed.inputs = first.inputs;
    assert_eq!(comments(&mut changed), ["Good", ""]);
}

/// Returns each student's comment on their code, and the number of marks that are not applied.
fn comments_on(marks: &mut Marks, files: &[(&str, &str)]) -> (Vec<String>, usize) {
    let marked = marks.apply(&uploads::graded(NUMBERS, Ids::Detect, files), Repeats::Best);
    let all = (0..marked.book.students.len()).map(|at| marked.comments(marks, at).concat());
    (all.collect(), marked.unmatched_marks)
}

/// Comments on each student's code. Returns those marks, and the same as version 0.5.0 saved them.
fn commented(files: &[(&str, &str)], comments: &[&str]) -> [Marks; 2] {
    let mut marking = Marking::default();
    let grader = uploads::graded(NUMBERS, Ids::Detect, files);
    let mut marked = marking.marks.apply(&grader, Repeats::Best);
    for (at, comment) in comments.iter().enumerate() {
        marked.edit(&mut marking.marks, (at, 0), |mark| mark.comment = comment.to_string());
    }
    let mut old: Value = serde_json::from_str(&marking.to_file()).expect("JSON");
    for mark in old["marks"].as_array_mut().expect("marks") {
        mark["student"].as_array_mut().expect("a student").truncate(4);
    }
    [marking.marks, Marking::from_file(&old.to_string()).expect("a marking").marks]
}

#[test]
fn marks_follow_their_files_when_a_class_list_is_added_changed_or_removed() {
    let lists = [
        "",
        "Identifier,Full name,ID number\nParticipant 7,Seán O’Brien,s1\nParticipant 8,Zoë Li,s2",
        "Name,Student ID\n\"O'Brien, Sean\",s2\n\"Li, Zoe\",s1",
    ];
    for paths in [
        ["Seán O’Brien_7_assignsubmission_file/a.js", "Zoë Li_8_assignsubmission_file/a.js"],
        ["Seán O’Brien/a.js", "Zoë Li/a.js"],
    ] {
        let files = |list| [("class.csv", list), (paths[0], GOOD), (paths[1], BAD)];
        for (before, after) in lists.into_iter().flat_map(|it| lists.map(|other| (it, other))) {
            for mut marks in commented(&files(before), &["Seán's", "Zoë's"]) {
                let expected = (vec!["Seán's".to_string(), "Zoë's".to_string()], 0);
                assert_eq!(comments_on(&mut marks, &files(after)), expected, "{before} {after}");
            }
        }
    }
}

/// Version 0.5.0 took the question's number for the student's.
#[test]
fn a_mark_from_a_quiz_that_was_misread_finds_its_file() {
    let files =
        ["finch_ada101_question_7_81_a.js", "wren_bo102_question_7_82_a.js"].map(|it| (it, GOOD));
    let [_, marks] = commented(&files, &["", "Bo's"]);
    let file = Marking { marks, ..Marking::default() }.to_file();
    let misread = file.replace("\"102\",\"wren_bo\"", "\"7\",\"wren_bo102_question\"");
    let mut marks = Marking::from_file(&misread).expect("a marking").marks;
    assert!(misread != file && comments_on(&mut marks, &files).0 == ["", "Bo's"]);
}

/// Version 0.6.0 read `Ada/answer.txt` as a line of a student called “Ada answer”.
#[test]
fn a_mark_for_a_link_in_a_students_folder_finds_its_file() {
    let list = format!("Ada answer {RIGHT}\nBen answer {RIGHT}");
    let mut marks = Marks::default();
    let mut old = marks.apply(&graded(STALE, &list, Ids::Detect).unwrap(), Repeats::Best);
    old.edit(&mut marks, (1, 0), |mark| mark.points = "0.5".to_string());
    let files = [("Ada/answer.txt", RIGHT), ("Ben/answer.txt", RIGHT)];
    let new = marks.apply(&uploads::graded(STALE, Ids::Detect, &files), Repeats::Best);
    assert_eq!(totals(&new.book), [1.0, 0.5]);
}

#[test]
fn a_groups_mark_reaches_each_member_and_can_then_differ() {
    let list = "Name,Email,Group\nAda,a@x,Owls\nBo,b@x,Owls\nCy,c@x,Larks";
    let files = [("Owls_7_assignsubmission_file/a.js", GOOD), ("class.csv", list)];
    for mut marks in commented(&files[..1], &["Both"]) {
        let grader = uploads::graded(NUMBERS, Ids::Detect, &files);
        let mut marked = marks.apply(&grader, Repeats::Best);
        marked.edit(&mut marks, (1, 0), |mark| mark.comment.push('!'));
        let (comments, unused) = comments_on(&mut marks, &files);
        assert_eq!((comments.join("|"), unused), ("Both|Both!|".to_string(), 0));
    }
}

#[test]
fn a_mark_for_no_answer_stays_when_that_is_left_ungraded() {
    let files = [("class.csv", "Name,Email\nAda,a@x"), ("server.js", GOOD)];
    for mut marks in commented(&files[..1], &["Excused"]) {
        assert_eq!(comments_on(&mut marks, &files), (vec!["Excused".to_string()], 0));
    }
}

#[test]
fn anonymous_rows_keep_their_own_marks() {
    let mut marking = Marking::default();
    (marking.inputs.worksheet_or_links, marking.inputs.pasted_hand_ins) =
        (STALE.to_string(), format!("{WRONG}\n{WRONG}\n{RIGHT}\n").into());
    give(&mut marking, (0, 0), "", "first");
    give(&mut marking, (2, 0), "", "right");
    marking.inputs.pasted_hand_ins = format!("{RIGHT}\n{WRONG}\n{WRONG}\n").into();
    assert_eq!(comments(&mut marking), ["right", "first", ""]);
}

#[test]
fn comments_reach_the_csv_the_results_and_the_feedback() {
    let mut marking = two();
    let before = marked(&mut marking);
    assert_eq!(before.csv(&marking.marks), before.book.csv());
    give(&mut marking, (1, WHY), "0.5", "=1+1\nSee me");
    let result = marked(&mut marking);
    let (table, plain) = (records(&result.csv(&marking.marks)), records(&result.book.csv()));
    for ((row, start), last) in table.iter().zip(plain).zip(["comment_5", "", "'=1+1\nSee me"]) {
        assert_eq!(*row, [start, vec![last.to_string()]].concat());
    }
    let comments = result.comments(&marking.marks, 1);
    let json: Value =
        serde_json::from_str(&result.book.gradescope_with_comments(1, &comments)).expect("JSON");
    assert!(json["tests"][WHY]["output"].as_str().is_some_and(|it| it.ends_with("See me")));
    let feedback = result.book.feedback(1, &comments, "Quorums", "");
    assert!(["Ben", "0.5 of 2", "Luck", "See me"].iter().all(|it| feedback.contains(it)));
    assert!(!feedback.contains("They overlap"), "{feedback}");
    let table =
        records(&result.book.feedback_csv(&[None; 2], &|at| format!("={at}\n\"Good\", Ben\n")));
    assert_eq!(table[0], ["Name", "Student ID", "total", "possible", "feedback"]);
    let [total, possible] = [result.book.students[1].total(), result.book.max_points().into()];
    let (total, possible) = (total.to_string(), possible.to_string());
    assert_eq!(table[2], ["Ben", "s2", &total, &possible, "'=1\n\"Good\", Ben"]);
}

#[test]
fn the_page_names_the_file_or_the_list_that_a_hand_in_came_from() {
    let (catalog, sheet) = (patternscope::patterns::catalog(), sheet());
    let text = "Any two majorities of the same five replicas have at least one member in common";
    let own = |name: &str| {
        let student_id = format!("{name}@uni.edu");
        let mut own = Submission { student_id, name: name.into(), ..Submission::new(&sheet) };
        own.answers[4] = Answer::Text(text.into());
        (
            format!("hand-in-{name}-uni-edu.txt"),
            format!("https://lab.example.edu/#{}", own.to_link()),
        )
    };
    let grade = |pasted: &str, files: &[(String, String)]| {
        let plan = Plan::parse(&sheet.to_file()).expect("a worksheet");
        let mut grader = Grader::new(&catalog, plan, Ids::Detect).expect("a grader");
        grader.use_page_wording();
        grader.load(pasted.to_string());
        let upload = |(path, text)| Upload { path, text: Ok(text) }.examine();
        let uploads: Vec<_> = files.iter().cloned().map(upload).collect();
        grader.load_files(&uploads, |_| None).expect("text files");
        while grader.advance(&catalog).expect("a valid list") {}
        (grader.gradebook(Repeats::Best), grader)
    };
    let (book, _) = grade("", &[own("ada"), own("ben")]);
    assert!(
        book.students[1].cheating_flags[0].ends_with("that of ada (hand-in-ada-uni-edu.txt)."),
        "{book:?}"
    );
    assert!(book.warnings.iter().any(|it| it.starts_with("The names and IDs are")), "{book:?}");
    assert_eq!(book.students[0].feedback_file(), "feedback-ada@uni.edu.txt");

    let list =
        class(&sheet, &[("Cy", "s3", ""), ("Di", "s4", "")]).inputs.pasted_hand_ins.to_string();
    let (book, grader) =
        grade(&two().inputs.pasted_hand_ins, &[("late.csv".into(), list), own("ada")]);
    let places: Vec<String> =
        book.students.iter().map(|it| grader.hand_in_location(it.line)).collect();
    assert_eq!(places[1..3], ["line 3 of the list", "line 2 of late.csv"]);
    assert_eq!(places[4], "hand-in-ada-uni-edu.txt");
    assert!(book.warnings.iter().any(|it| it.starts_with("Some hand-ins are known")), "{book:?}");
}

#[test]
fn a_copy_can_be_compared_but_its_feedback_names_no_classmate() {
    let text = "Any two majorities of the same five replicas have at least one member in common";
    let mut marking = class(&sheet(), &[("Ada", "s1", text), ("Ben", "s2", text)]);
    let forged = row(&sheet(), "Eve", "s1", "Mine").replacen("s1", "s3", 1);
    marking.inputs.pasted_hand_ins = format!("{}{forged}", marking.inputs.pasted_hand_ins).into();
    let (grader, book) = (grader(&marking), marked(&mut marking).book);
    for (at, classmate) in [(0, "Ben"), (1, "Ada"), (2, "Ada")] {
        let pairs = grader.flagged_pairs(&book.students[at], WHY);
        assert!(pairs.len() == 1 && pairs[0].classmate.starts_with(classmate));
        assert_eq!(pairs[0].classmate_grade.answer, text);
        let feedback = book.feedback(at, &[""; 4], "", "");
        assert!(!feedback.contains(classmate) && !feedback.contains("s1"), "{feedback}");
    }
}

#[test]
fn a_file_opens_whole_or_not_at_all() {
    let mut marking = two();
    give(&mut marking, (0, WHY), "2", "Très \"bien\"");
    for text in [Ok("let a;".into()), Err("it could not be read".to_string())] {
        marking.inputs.attach(vec![Attachment { path: "uploads/ada.js".to_string(), text }]);
    }
    let file = marking.to_file();
    assert!(Marking::is_file(&file));
    assert_eq!(Marking::from_file(&file), Ok(marking));
    for (text, why) in [
        (&file[..file.len() - 9], "damaged"),
        (&file.replace("\"comment\"", "\"remark\""), "damaged"),
        (&file.replace("\"version\":1", "\"version\":2"), "newer"),
        ("Name,Link", "not a saved marking"),
    ] {
        assert!(Marking::from_file(text).is_err_and(|it| it.contains(why)), "{why}");
    }
    assert!(Marking::check_size(200 << 20).is_err());
}

#[test]
fn chosen_columns_are_saved_and_a_file_without_them_opens() {
    let old = r#"{"format":"patternscope-marking","version":1,"marks":[],
        "inputs":{"column":"Login","files":[],"pasted":"a","repeats":"last","tasks":"b"}}"#;
    let mut marking = Marking::from_file(old).expect("a marking");
    assert_eq!(marking.inputs.id_source, Ids::Column("Login".into()));
    assert_eq!(marking.inputs.targets, None);
    for total in [Some("Lab 1 (501)".to_string()), None] {
        marking.inputs.targets = Some(TargetColumns { total, ..TargetColumns::default() });
        assert_eq!(Marking::from_file(&marking.to_file()).as_ref(), Ok(&marking));
    }
}

#[test]
fn merged_marks_keep_the_later_edit_of_each() {
    let mut saved = two();
    give(&mut saved, (0, WHY), "1", "First");
    let mut later = saved.clone();
    give(&mut later, (0, WHY), "2", "Second");
    give(&mut saved, (1, WHY), "1", "Only saved");
    for (mut own, other) in [(saved.clone(), &later), (later.clone(), &saved)] {
        own.marks.merge_document(&other.marks.to_document());
        assert_eq!(comments(&mut own), ["Second", "Only saved"]);
    }
}

fn desk_with(device: &Memory, marking: Marking) -> MarkingSession {
    let mut desk = MarkingSession::load(device);
    desk.replace(device, marking);
    desk
}

#[test]
fn two_tabs_merge_their_marks_and_ask_about_their_inputs() {
    let device = Memory::default();
    let (mut one, mut other) = (desk_with(&device, two()), MarkingSession::load(&device));
    for (desk, student, comment) in [(&mut one, 0, "One"), (&mut other, 1, "Other")] {
        give(&mut desk.marking, (student, WHY), "1", comment);
        desk.store_marks(&device);
    }
    assert_eq!(comments(&mut MarkingSession::load(&device).marking), ["One", "Other"]);
    give(&mut one.marking, (0, WHY), "", "");
    one.store_marks(&device);
    other.store_marks(&device);
    assert_eq!(comments(&mut MarkingSession::load(&device).marking), ["", "Other"]);

    other.marking.inputs.worksheet_or_links = STALE.to_string();
    other.store_inputs(&device);
    one.store_inputs(&device);
    assert_eq!(
        [one.save_status(), other.save_status()],
        [SaveStatus::ReplacedByOtherTab, SaveStatus::AllSaved]
    );
    assert_eq!(MarkingSession::load(&device).marking.inputs.worksheet_or_links, STALE);
    one.resolve_with_own_inputs(&device);
    assert_eq!(
        (one.save_status(), MarkingSession::load(&device).marking),
        (SaveStatus::AllSaved, one.marking.clone())
    );

    one.replace(&device, Marking::default());
    other.store_marks(&device);
    assert!(device.entries.borrow().is_empty());
    assert!(other.save_status() == SaveStatus::Cleared && !other.marking.is_empty());
}

#[test]
fn full_or_unreadable_storage_is_reported_and_left_as_it_was() {
    let device = Memory::default();
    let mut desk = desk_with(&device, two());
    device.is_full.set(true);
    give(&mut desk.marking, (0, WHY), "1", "Late");
    desk.store_marks(&device);
    assert_eq!(
        (desk.save_status(), MarkingSession::load(&device).marking),
        (SaveStatus::NoRoom, two())
    );
    device.is_full.set(false);
    desk.store_marks(&device);
    assert_eq!(desk.save_status(), SaveStatus::AllSaved);

    for text in device.entries.borrow_mut().values_mut() {
        *text = text.replace("\"version\":1", "\"version\":2");
    }
    let (newer, mut desk) = (device.entries.borrow().clone(), MarkingSession::load(&device));
    desk.marking = two();
    desk.store_inputs(&device);
    desk.store_marks(&device);
    assert_eq!((desk.save_status(), device.entries.take()), (SaveStatus::Unreadable, newer));
}

#[test]
fn the_tab_of_an_earlier_version_opens_with_its_points() {
    let (device, tab, inputs) = (Memory::default(), Memory::default(), two().inputs);
    let inputs = json!({ "opened_with": "", "tasks": inputs.worksheet_or_links,
        "pasted": &*inputs.pasted_hand_ins,
        "files": [], "column": null, "repeats": "best", "is_graded": true });
    tab.set("patternscope-grading-inputs", Some(&inputs.to_string()));
    tab.set("patternscope-grading-points", Some(r#"[["s2\nBen\n5. Why?\n\nLuck","1.5"]]"#));
    assert_eq!(MarkingSession::open(&device, &tab).save_status(), SaveStatus::AllSaved);
    assert!(tab.entries.borrow().is_empty());
    assert_eq!(totals(&marked(&mut MarkingSession::load(&device).marking).book), [0.0, 1.5]);
}

#[test]
fn resuming_tests_only_new_code() {
    let (device, task) = (Memory::default(), "write?challenge=order-numbers");
    let plan = Plan::parse(task).expect("a plan");
    let catalog = patternscope::patterns::catalog();
    let mut grader = Grader::new(&catalog, plan, Ids::Detect).expect("a grader");
    let links = ["a", "b"].map(|code| Link::parse(&format!("{task}&code={code}")));
    let mut desk = MarkingSession::load(&device);
    desk.record_test(&mut grader, &links[0], Tested::default());
    desk.store_tests(&device);
    assert_eq!(
        MarkingSession::load(&device).apply_cached_tests(&mut grader, links.to_vec()),
        links[1..]
    );
}

#[test]
fn unknown_fields_survive_a_file_the_device_and_an_edit() {
    let mut marking = two();
    give(&mut marking, (1, WHY), "1", "");
    for (before, after) in [("", ""), ("/inputs", "/inputs"), ("/marks/0", "/marks/1")] {
        let mut file: Value = serde_json::from_str(&marking.to_file()).expect("JSON");
        file.pointer_mut(before).expect("an object")["future"] = json!([1]);
        let device = Memory::default();
        MarkingSession::default()
            .replace(&device, Marking::from_file(&file.to_string()).expect("a marking"));
        let mut desk = MarkingSession::load(&device);
        (0..2).for_each(|student| give(&mut desk.marking, (student, WHY), "0", "Edited"));
        desk.store_marks(&device);
        let saved = MarkingSession::load(&device).marking.to_file();
        assert_eq!(saved.matches("future").count(), 1);
        let saved: Value = serde_json::from_str(&saved).expect("JSON");
        assert_eq!(saved.pointer(&format!("{after}/future")), Some(&json!([1])));
    }
}

#[test]
fn all_bullets_of_a_comment_look_the_same() {
    let book = marked(&mut two()).book;
    for (comment, expected) in [("- one\n- f(2)", "• one\n• f(2)"), ("- a\n- b", "- a\n- b")] {
        let feedback = |at| book.feedback(at, &[comment; 4], "", "");
        let table = records(&book.feedback_csv(&[None; 2], &feedback));
        assert!(table[1][4].contains(expected), "{table:?}");
    }
}

#[test]
fn points_from_0_11_stay_with_a_student_who_had_a_second_row_for_a_shortened_link() {
    let open = |pasted: String, name: &str, answer: &str, work: &str| {
        let file = json!({"format": "patternscope-marking", "version": 1,
            "inputs": {"column": null, "files": [], "pasted": pasted, "repeats": "best",
                "tasks": STALE},
            "marks": [{"answer": answer, "comment": "", "item": format!("/{STALE}"),
                "points": "0.5", "revision": 1, "student": ["", name, work, true, ""]}]});
        marked(&mut Marking::from_file(&file.to_string()).expect("a marking"))
    };
    let short = "Ada https://bit.ly/3a";
    let for_the_run =
        open(format!("{short}\nAda {WRONG}"), "Ada", "f243f11b16769c9b", "3a07d2dca2af4f43.1");
    assert_eq!((totals(&for_the_run.book), for_the_run.unmatched_marks), (vec![0.5], 0));
    let for_the_address =
        open(format!("Ada {WRONG}\n{short}"), short, "08547e07b5084555", "29d2ecd8343f49c1.1");
    assert_eq!(for_the_address.outdated_mark(0, 0).map(|it| it.points.as_str()), Some("0.5"));
}
