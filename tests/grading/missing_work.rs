//! Tests that missing work gets 0 only on request, and that feedback agrees with the import.

use crate::grading::classes::{
    EXTENDED, NAMES, NOTHING, SUBMITTED, ZEROS, default_grades, grader, grades, import, moodle,
    stored_grades,
};
use crate::grading::command::{folder, grade, run};
use crate::grading::import::{GRADEBOOK, WORKSHEET_HEAD, column, fill, fill_with, warns};
use crate::grading::uploads::graded;
use crate::grading::{RIGHT, STALE, WRONG, records};
use grading::{Ids, Policy, Repeats, TargetColumns};

#[test]
fn missing_work_is_left_out_and_named_whatever_the_dates_say() {
    let dated = "Identifier,Full name,Status,Allow submissions from,Due date,Cut-off date,Grade,\
        Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade)\n\
        Participant 1,Ada,Submitted,,\"Friday, 1 February 2036, 5:00 PM\",,,1.00,Yes,9:10,-\n\
        Participant 2,Ben,No submission,,\"Friday, 1 February 2036, 5:00 PM\",,,1.00,Yes,-,-";
    let overdue = "No submission - Assignment is overdue by: 2 days";
    let finnish = "Tunniste,Nimi,Tila,Alkaen,Määräpäivä,Viimeistään,Grade,Enintään,Muutettavissa,\
        Palautettu,Arvioitu\nOsallistuja 1,Ada,x,,2. marraskuuta 2026,,,1,Kyllä,9:10,-\n\
        Osallistuja 2,Ben,x,,2. marraskuuta 2026,,,1,Kyllä,-,-";
    let lists = [NOTHING, overdue].map(|it| moodle("1", &[[SUBMITTED, "", ""], [it, "", ""]]));
    for list in [dated, &dated.replace("2036", "2020"), finnish, &lists[0], &lists[1]] {
        let mut grader = grader(STALE, list, &[(0, "a.txt", RIGHT)]);
        let filled = import(&mut grader, Policy::default());
        assert_eq!(column(&filled, "Grade"), ["1"], "{list}");
        assert!(warns(&filled, &["“Ben”", "no work"]), "{:?}", filled.report);
        let filled = import(&mut grader, ZEROS);
        assert_eq!(grades(&filled), ["Ada=1", "Ben=0"], "{list}");
        assert!(warns(&filled, &["“Ben”", "grade is 0"]), "{:?}", filled.report);
    }
    let filled = fill(STALE, GRADEBOOK, &[("finchada_101_1_a.txt", RIGHT)], ["Lab (6)", ""]);
    assert_eq!(column(&filled, "Student"), ["Ada Finch"]);
}

#[test]
fn an_extension_holds_back_a_requested_zero_in_any_language() {
    for (heading, status) in [
        ("Status", "No submission - Extension granted until: Monday, 1 February 2027, 9:00 AM"),
        ("Status", "Draft (not submitted) - Extension granted"),
        ("Estado", "Sin entrega - Plazo ampliado hasta: lunes, 12 de octubre de 2026, 09:00"),
        ("状態", "提出なし - 次の日時まで延長が許可されました: 2027年 02月 1日"),
    ] {
        let list = format!(
            "{}\nParticipant 1,Al,\"{status}\",,1,Yes,-,-,\n\
             Participant 2,Bo,\"{status}\",,1,Yes,-,-,\n\
             Participant 3,Cy,No submission - Assignment is overdue by: 2 days,,1,Yes,-,-,",
            WORKSHEET_HEAD.replace("Status", heading)
        );
        let files = [("class.csv", list.as_str()), ("Bo_2_assignsubmission_file/a.txt", RIGHT)];
        let mut grader = graded(STALE, Ids::Detect, &files);
        let filled = import(&mut grader, ZEROS);
        assert_eq!(stored_grades(&filled), [(1, 1.0), (2, 0.0)], "{status}");
        assert!(warns(&filled, &["Al", "extension"]) && warns(&filled, &["Cy", "grade is 0"]));
        assert_eq!(grader.gradebook(Repeats::Best).students[0].total_text(), None);
    }
}

#[test]
fn a_due_date_of_a_students_own_holds_back_a_zero_in_any_language() {
    let english = "Identifier,Full name,Status,Allow submissions from,Due date,Cut-off date,Grade,\
        Maximum grade,Grade can be changed,Last modified (submission),Last modified (grade)";
    let finnish = "Tunniste,Nimi,Tila,Alkaen,Määräpäivä,Viimeistään,Grade,Enintään,Muutettavissa,\
        Palautettu,Arvioitu";
    for head in [english, finnish] {
        for (days, expected) in [(&[9, 23, 9][..], &["Ada=0", "Cy=0"][..]), (&[9, 23], &[])] {
            let row = |((at, name), day)| {
                format!("\nParticipant {at},{name},x,,{day}.1.2027 9:00,,,1,Yes,-,-")
            };
            let rows: String = (1..).zip(NAMES).zip(days).map(row).collect();
            let filled = import(&mut grader(STALE, &format!("{head}{rows}"), &[]), ZEROS);
            assert!(
                grades(&filled) == expected && warns(&filled, &["“Ben”", "due date"]),
                "{head}"
            );
        }
    }
}

#[test]
fn only_full_marks_are_imported_during_an_extension_or_for_a_draft() {
    let files = [(0, "a.txt", WRONG), (1, "a.txt", RIGHT)];
    let list = |status| moodle("1", &[[status, "", ""]; 2]);
    assert_eq!(default_grades(STALE, &list(EXTENDED), &files), ["Ben=1"]);
    let filled = import(&mut grader(STALE, &list(EXTENDED), &files), ZEROS);
    assert!(grades(&filled) == ["Ben=1"] && warns(&filled, &["“Ada” (0 here)", "extension"]));

    let drafts = list("Draft (not submitted)");
    assert_eq!(default_grades(STALE, &drafts, &files), ["Ben=1"]);
    assert_eq!(grades(&import(&mut grader(STALE, &drafts, &files), ZEROS)), ["Ada=0", "Ben=1"]);
}

#[test]
fn a_requested_zero_spares_whoever_the_list_speaks_for() {
    let list = "Name,Extension,Extended essay,Status,Lab\nAl,2 days,,,\nBo,no,7,,\nCy,,,,EX\n\
                Di,,,,9.00\nEd,,,Submitted,\nFlo,,,,Needs Grading";
    let both = Policy { zeroes_missing: true, replaces_grades: true };
    let filled = fill_with(both, STALE, list, &[], ["Lab", ""]).expect("a list");
    assert_eq!(records(&filled.csv)[1..], [["Bo", "0"]]);
}

#[test]
fn the_command_gives_missing_work_zero_only_on_request_and_names_everyone() {
    let rows: Vec<String> = (10..40).map(|id| format!("s{id},,")).collect();
    let list = format!("Student ID,Link,Lab\ns9,{RIGHT},\n{}", rows.join("\n"));
    let folder = folder("missing-work", &[("class.csv", &list)]);
    for (flag, heading) in [("--gradebook", "total"), ("--total-column=Lab", "Lab")] {
        for (request, zeros) in [(&[][..], 0), (&["--zero-missing"], 30)] {
            let args = [&[STALE, "class.csv", flag], request].concat();
            let log = String::from_utf8(run(&folder, &args).stderr).unwrap();
            assert!((10..40).all(|id| log.matches(&format!("s{id}")).count() == 1), "{log}");
            assert!(!log.contains("s9"), "{log}");
            let table = grade(&folder, &args).expect("a table");
            let at = table[0].iter().position(|it| it == heading).expect(heading);
            assert_eq!(table.iter().filter(|row| row[at] == "0").count(), zeros, "{args:?}");
        }
    }
    grade(&folder, &[STALE, "class.csv", "--gradescope", "results"]).expect("a table");
    assert_eq!(std::fs::read_dir(folder.join("results")).unwrap().count(), 1);
}

#[test]
fn feedback_states_only_the_points_that_are_imported() {
    let ada = ("finchada_101_1_a.txt", RIGHT);
    for (policy, total, work, expected) in [
        (Policy::default(), Some("Lab (6)"), ada, ["1", "", "", ""]),
        (Policy::default(), Some("Lab (6)"), ("tealdi_104_1_a.txt", RIGHT), ["", "", "", ""]),
        (ZEROS, Some("Lab (6)"), ada, ["1", "0", "", ""]),
        (ZEROS, Some("Lab (6)"), ("larkcy_103_1_a.txt", RIGHT), ["0", "0", "", ""]),
        (ZEROS, Some("Lab (6)"), ("wrenbo_102_1_a.pdf", "%PDF-1.7"), ["0", "", "", ""]),
        (ZEROS, None, ada, ["1", "", "", ""]),
    ] {
        let mut grader = graded(STALE, Ids::Detect, &[("class.csv", GRADEBOOK), work]);
        grader.policy = policy;
        let book = grader.gradebook(Repeats::Best);
        let targets = TargetColumns { total: total.map(str::to_string), feedback: None };
        let notices = grader.feedback_notices(&book, &targets, &|_| String::new());
        let feedback = |at: usize| book.feedback_with_notice(notices[at], at, &["See me"], "", "");
        let table = records(&book.feedback_csv(&notices, &feedback));
        assert_eq!(table.len(), 5);
        for (row, points) in table[1..].iter().zip(expected) {
            let [.., total, _, text] = &row[..] else { panic!("{row:?}") };
            assert_eq!(total, points, "{row:?}");
            assert_eq!(text.contains(&format!("{points} of 1")), !points.is_empty(), "{text}");
            assert!(text.contains("See me"), "{text}");
        }
    }
}

#[test]
fn a_requested_zero_spares_whoever_may_have_work_or_an_excuse_elsewhere() {
    let zeros = |list: &str, files: &[(&str, &str)]| {
        let filled = fill_with(ZEROS, STALE, list, files, ["Grade", ""]).expect("a list");
        records(&filled.csv)[1..].iter().map(|row| row[0].clone()).collect::<Vec<_>>()
    };
    let list = "Name,Student ID,Grade\nAda Quill,s1001,\nBen Torr,s1002,";
    assert_eq!(zeros(list, &[("submissions.zip", "PK\u{3}\u{4}")]), [""; 0]);
    assert_eq!(zeros(list, &[("work/s1002.txt", "It did not work.\nSorry.")]), ["Ada Quill"]);
    assert_eq!(zeros(list, &[("work/notes.txt", "Grade this\nAsk")]), ["Ada Quill", "Ben Torr"]);
    let list = "Name,Lab 1 extension,Excused,Status,Grade\nAl,2 days,,,\nBo,,yes,,\n\
                Cy,,,Turned in,\nDi,no,no,Not turned in,";
    assert_eq!(zeros(list, &[]), ["Di"]);
    let spanish = moodle("1", &[[NOTHING, "", "Hablamos"], [NOTHING, "", ""]]);
    let spanish = spanish.replace("Feedback comments", "Comentarios");
    assert_eq!(zeros(&spanish, &[]), ["Participant 2"]);
}
