//! Tests downloads from Canvas and Moodle, each with the class list that the platform exports.

use crate::grading::uploads::{BAD, GOOD, NUMBERS, book, rows};
use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{RIGHT, STALE, WRONG, flagged, totals, warns_of};
use course::worksheet::Worksheet;
use grading::Gradebook;

pub const CANVAS: &str = "Student,ID,SIS User ID,SIS Login ID,Section,Lab 3 (77),\
    Current Score\n    Points Possible,,,,,1.00,(read only)\n\
    \"Finch, Ada\",101,s1001,afinch,DS 1,,\n\
    \"Wren, Bo\",102,s1002,bwren,DS 1,,\n";
pub const MOODLE: &str = "\u{feff}Identifier,Full name,Email address,Status,Grade,Maximum Grade,\
    Last modified (grade),Feedback comments\n\
    Participant 4711,Ada Finch,ada@example.edu,x,,1.00,-,\n\
    Participant 4712,Bo Wren,bo@example.edu,x,,1.00,-,\n";
pub const ADA: &str = "Ada Finch_4711_assignsubmission_file/server.js";
pub const BO: &str = "Bo Wren_4712_assignsubmission_file/server.js";

/// Grades a folder with `list`, if there is one, and with `files` in `submissions`.
fn download(tasks: &str, list: &str, files: &[(&str, &str)]) -> Gradebook {
    let paths: Vec<String> = files.iter().map(|it| format!("lab/submissions/{}", it.0)).collect();
    let files = paths.iter().zip(files).map(|(path, file)| (path.as_str(), file.1));
    let list = (!list.is_empty()).then_some(("lab/class.csv", list));
    book(tasks, &list.into_iter().chain(files).collect::<Vec<_>>())
}

/// Returns the points of all students, with `?` for an ungraded item.
fn points(book: &Gradebook) -> String {
    rows(book).iter().filter_map(|row| row.rsplit('|').next()).collect::<Vec<_>>().join(" ")
}

fn text_entry(link: &str) -> String {
    let link = link.replace('&', "&amp;");
    format!(
        "<!DOCTYPE html>\n<html>\n<head>\n<title>Lab 3: </title>\n</head>\n<body>\n\
         <h1>Lab 3: </h1>\n<div style=\"width: 600px;\">\n\
         <p><a href=\"{link}\">{link}</a></p>\n</div>\n</body>\n</html>"
    )
}

#[test]
fn moodles_worksheet_joins_in_any_language() {
    for (head, label) in [
        ("Identifier,Full name,Email address,Status,Grade", "Participant "),
        ("ID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung", "Teilnehmer/in"),
        ("Identifiant,Nom complet,Adresse de courriel,Statut,Note", "Participant"),
        ("Identificatie,Volledige naam,E-mailadres,Status,Cijfer", "Deelnemer "),
        ("Azonosító,Teljes név,Drótposta,Állapot,Pont", "Résztvevő "),
        ("标识符,全名,邮件,状态,成绩", "参与者"),
    ] {
        let list = format!("{head}\n{label}4711,Ada Finch,a@x,x,\n{label}4712,Bo Wren,b@x,x,\n");
        let book = download(NUMBERS, &list, &[(ADA, GOOD), (BO, BAD)]);
        assert!(points(&book) == "1 0" && !warns_of(&book, "server.js"), "{book:?}");
    }
}

#[test]
fn a_list_needs_only_names_or_only_numbers() {
    for list in [
        "Name,ID\nAda Finch,s1001\nBo Wren,s1002",
        "Name,ID\nFinch Ada,1\nWren Bo,2",
        "Name,ID\n,4711\n,4712",
    ] {
        assert_eq!(points(&download(NUMBERS, list, &[(ADA, GOOD), (BO, BAD)])), "1 0");
    }
}

#[test]
fn names_join_in_any_spelling() {
    for (listed, written) in [
        ("José Peña", "Jose\u{301} Pen\u{303}a"),
        ("김하늘", "\u{1100}\u{1175}\u{11b7}\u{1112}\u{1161}\u{1102}\u{1173}\u{11af}"),
        ("Seán O’Brien-Ng", "Sean OBrien Ng"),
        ("Søren Weiß", "SOREN WEISS"),
        ("Łukasz Nguyễn", "Nguyen Lukasz"),
        ("İpek Işık", "ipek isik"),
        ("王 伟", "王伟"),
        ("Xiao-Ming Li", "Li Xiaoming"),
        ("Zoë Müller-Ng", "müller-ngzoë"),
    ] {
        let list = format!("Name,Email\n{listed},a@x\nBo Wren,b@x");
        let path = ADA.replace("Ada Finch", written);
        let book = download(NUMBERS, &list, &[(&path, GOOD), (BO, BAD)]);
        assert_eq!((points(&book), book.warnings), ("1 0".to_string(), vec![]), "{listed}");
    }
}

#[test]
fn canvas_joins_by_number_whatever_it_does_to_accents() {
    let list = "Student,ID,SIS User ID\n\"García, José\",101,s1\n\"Müller, Zoë\",102,s2\n\
        \"Núñez, Inés\",103,s3\n\"王, 伟\",104,s4\n\"Smith, Bob\",105,s5\n\"Ng, Al\",106,s6";
    let paths = ["garciajose_101", "müllerzoë_102", "nezins_103", "wangwei_104", "smithbob_105"]
        .map(|it| format!("{it}_9001_server.js"));
    let book = download(NUMBERS, list, &paths.each_ref().map(|path| (path.as_str(), GOOD)));
    assert_eq!((points(&book), book.warnings), ("1 1 1 1 1 0".to_string(), vec![]));
}

#[test]
fn a_canvas_quiz_joins() {
    let files = [
        ("finch_ada101_question_7_9001_server.js", GOOD),
        ("wren_bo102_question_7_9002_server.js", BAD),
    ];
    let book = download(NUMBERS, CANVAS, &files);
    assert!(points(&book) == "1 0" && !warns_of(&book, "server.js"), "{book:?}");
}

#[test]
fn anonymous_marking_gives_one_row_per_student() {
    let code = [
        ("LATE_anon_Zk7mP_9003_server-1.js", BAD),
        ("anon_aB3xQ_9001_server.js", GOOD),
        ("anon_aB3xQ_9002_helpers.js", "function f() {\n}\n"),
    ];
    let (right, wrong) = (text_entry(RIGHT), text_entry(WRONG));
    let text = [("LATE_anon_Zk7mP_text.html", &*wrong), ("anon_aB3xQ_text.html", &right)];
    for book in [download(NUMBERS, "", &code), download(STALE, "", &text)] {
        assert_eq!(rows(&book), ["|anon_Zk7mP|0", "|anon_aB3xQ|1"]);
    }
    assert_eq!(points(&download(NUMBERS, CANVAS, &code)), "? ? 0 1");
    let blind = ADA.replace("Ada Finch", "Participant");
    assert_eq!(points(&download(NUMBERS, MOODLE, &[(&blind, GOOD)])), "1 0");
}

#[test]
fn a_canvas_group_counts_for_one_member_and_leaves_the_others_open() {
    let code = [("group1_101_9001_server.js", GOOD), ("owls_102_9002_server.js", BAD)];
    let (right, wrong) = (text_entry(RIGHT), text_entry(WRONG));
    let text = [("group1_101_text.html", &*right), ("group2_102_text.html", &wrong)];
    let longer = format!("{CANVAS}\"Lark, Cy\",103,s1003,clark,DS 1,,\n");
    for (tasks, files) in [(NUMBERS, code), (STALE, text)] {
        assert_eq!(points(&download(tasks, CANVAS, &files)), "1 0");
        let book = download(tasks, &longer, &files);
        assert_eq!(points(&book), "1 0 ?");
        assert!(warns_of(&book, files[0].0) && warns_of(&book, "Lark, Cy"), "{book:?}");
    }
    let grouped = "Student,ID,Group\nAda,101,Group 1\nBo,102,Owls\nCy,103,Group 1\nDi,104,";
    assert_eq!(points(&download(NUMBERS, grouped, &code)), "1 0 1 0");
}

#[test]
fn a_moodle_group_counts_for_the_members_that_the_list_names() {
    let list = "Identifier,Full name,Email address,Status,Group,Grade\n\
        Participant 4711,Ada Finch,a@x,x,Group A,\nParticipant 4712,Bo Wren,b@x,x,Group A,\n\
        Participant 7,Cy Lark,c@x,x,Default group,\n";
    let [group, default] =
        ["Group A_7", "Default group"].map(|it| format!("{it}_assignsubmission_file/server.js"));
    let files = [(&*group, GOOD), (&default, BAD)];
    let book = download(NUMBERS, list, &files);
    assert_eq!((points(&book), book.warnings), ("1 1 0".to_string(), vec![]));

    // The group's number is also Cy's.
    let book = download(NUMBERS, &list.replace(",Group,", ",Room,"), &files);
    assert_eq!(points(&book), "? ? ? 0");
    assert!(warns_of(&book, &group) && warns_of(&book, &default), "{book:?}");

    let text = "Any two majorities of the same five replicas have at least one member in common";
    let book = download(&sheet().to_file(), list, &[(&*group, &*hand_in("b@x", [1, 0], text))]);
    assert_eq!((totals(&book), flagged(&book)), (vec![6.0, 6.0, 0.0], vec![]));
}

#[test]
fn a_file_whose_number_and_name_disagree_is_not_graded() {
    let list = format!("{CANVAS}\"Lark, Cy\",103,s1003,clark,DS 1,,\n");
    let book = download(NUMBERS, &list, &[("finchada_102_9001_server.js", GOOD)]);
    assert!(points(&book) == "? ? 0" && warns_of(&book, "finchada_102"), "{book:?}");
    assert_eq!(book.students[0].total_text(), None);
}

#[test]
fn a_web_page_is_never_a_list() {
    let page = text_entry(RIGHT);
    for name in ["page.html", "page.HTM", "page.txt"] {
        assert_eq!(points(&book(STALE, &[(name, &page)])), "1");
    }
    let book = download(STALE, MOODLE, &[("text.html", &page), ("index.html", "<p>Week 3</p>")]);
    assert!(points(&book) == "? ?" && warns_of(&book, "text.html") && warns_of(&book, "index"));
    assert!(crate::grading::graded(STALE, &page, Default::default()).is_err());
}

#[test]
fn files_of_links_and_unreadable_files_are_matched_too() {
    let files = [("Finch Ada.txt", RIGHT), ("bwren.pdf", "%PDF-1.7"), ("slides.pdf", "%PDF-1.7")];
    let list = format!("{CANVAS}\"Lark, Cy\",103,s1003,clark,DS 1,,\n");
    assert_eq!(points(&download(STALE, &list, &files[..2])), "1 ? 0");
    assert_eq!(points(&download(STALE, &list, &files)), "1 ? ?");
    let book = download(STALE, CANVAS, &[("s1001.txt", RIGHT), ("Bob.txt", RIGHT)]);
    assert!(points(&book) == "1 ? 1" && warns_of(&book, "Bob"), "{book:?}");
}

#[test]
fn hand_ins_for_another_wording_are_ungraded_and_the_worksheet_is_no_list() {
    let reworded = Worksheet { title: "Quorum".to_string(), ..sheet() }.to_file();
    let files = [(ADA, &*hand_in("s1", [1, 0], "")), ("worksheet.txt", &reworded)];
    let book = download(&reworded, MOODLE, &files);
    assert_eq!(points(&book), "???? 0000");
    assert!(warns_of(&book, "another version") && warns_of(&book, "worksheet.txt"), "{book:?}");
}

#[test]
fn a_hand_in_with_links_only_to_other_work_is_left_ungraded() {
    let other = text_entry("https://lab.example.edu/#/two-phase-commit?exercise=blocked");
    let files = [("finchada_101_text.html", other.as_str())];
    for tasks in [STALE, NUMBERS] {
        let book = download(tasks, CANVAS, &files);
        assert_eq!(points(&book), "? 0");
        assert!(warns_of(&book, "Finch, Ada"), "{book:?}");
    }
}

#[test]
fn a_name_with_other_words_is_another_name() {
    for list in ["Name,Email\nLi Nan,a@x", "Name,Grade\nLi Nan,", "Name,Login\nLi Nan,linan"] {
        for path in ["Lin An.txt", "an-lin.txt", "Lin An_7_assignsubmission_file/a.txt"] {
            assert_eq!(points(&download(STALE, list, &[(path, RIGHT)])), "? 1", "{list} {path}");
        }
    }
    let files = [("Lin An.txt", RIGHT), ("Nan Li.txt", WRONG)];
    assert_eq!(points(&download(STALE, "Name,Email\nLi Nan,a@x\nLin An,b@x", &files)), "0 1");
}

#[test]
fn a_file_joins_by_an_id_under_an_unknown_heading() {
    let list =
        "Name,SID,Email,UNI,Quiz,Year\nAda,40017731,a@x,af21,17,2026\nBo,40017732,b@x,bw7,9,2026";
    for (tasks, path, work) in
        [(STALE, "40017731.txt", RIGHT), (STALE, "AF21.txt", RIGHT), (NUMBERS, "40017731.js", GOOD)]
    {
        assert_eq!(points(&download(tasks, list, &[(path, work)])), "1 0", "{path}");
    }
    for path in ["17.txt", "2026.txt"] {
        assert_eq!(points(&download(STALE, list, &[(path, RIGHT)])), "? ? 1", "{path}");
    }
}

#[test]
fn a_folder_names_the_owner_of_links_unless_its_files_name_students() {
    let list = "Name,Student ID\nAda Lovelace,1001\nBen Ott,1002";
    let names = ["Ada Lovelace||1", "Ben Ott||0"];
    for (right, wrong, expected) in [
        ("Ada Lovelace/answer.txt", "Ben Ott/answer.txt", names),
        ("Ada Lovelace/stale-read/link.txt", "Ben Ott/my idea.md", names),
        ("stale-read/Ada Lovelace.txt", "quorum/Ben Ott.txt", names),
        ("1001/answer.txt", "1002/link.txt", ["|1001|1", "|1002|0"]),
    ] {
        let files = [(right, RIGHT), (wrong, WRONG)];
        assert_eq!(rows(&download(STALE, "", &files)), expected);
        let book = download(STALE, list, &files);
        assert_eq!((points(&book), book.warnings), ("1 0".to_string(), vec![]), "{right}");
    }
    for (tasks, work) in [(STALE, RIGHT), (NUMBERS, GOOD)] {
        assert_eq!(points(&download(tasks, list, &[("Ben Ott/answer.txt", work)])), "0 1");
    }
    let files =
        [("Red/Ada Lovelace.txt", RIGHT), ("Blue/Ben Ott.txt", WRONG), ("Red/Cy.txt", RIGHT)];
    assert_eq!(points(&download(STALE, list, &files[..2])), "1 0");
    assert_eq!(rows(&download(STALE, "", &files)), [names[1], names[0], "Cy||1"]);
    let files = [("1001/first.txt", WRONG), ("1001/second.txt", RIGHT), ("1002/run.txt", WRONG)];
    assert_eq!(rows(&download(STALE, "", &files)), ["|1001|1", "|1002|0"]);
    let red = format!("Al {RIGHT}\nBo {WRONG}");
    let blue = format!("{RIGHT} Cy");
    let files = [("Red/answers.txt", &*red), ("Blue/answers.txt", &blue)];
    assert_eq!(rows(&download(STALE, "", &files)), ["Al||1", "Bo||0", "Cy||1"]);
}
