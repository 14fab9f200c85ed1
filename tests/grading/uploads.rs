//! Tests grading the students' own files, in the layouts of learning platforms.

use crate::grading::command::folder;
use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{RIGHT, STALE, flagged, records, totals, warns_of};
use challenges::{challenge_of, source_of};
use grading::{Gradebook, Grader, Ids, Plan, Repeats, Upload};
use patternscope::patterns::catalog;
use session::code_grading::{Tested, pack_for_link};
use std::process::Command;

pub const NUMBERS: &str = "write?challenge=order-numbers&test=2";
pub const GOOD: &str = r#"disk = { n: 0 };
on("take", (msg) => {
  disk.n += 1;
  reply(msg, { number: disk.n * 3 + nodes.indexOf(me) });
});
"#;
pub const BAD: &str = r#"memory = { n: 0 };
on("take", (msg) => {
  memory.n += 1;
  reply(msg, { number: memory.n * 3 + nodes.indexOf(me) });
});
"#;

/// Grades `files`. Of all code, only [`GOOD`] passes, in any layout.
pub fn graded(tasks: &str, ids: Ids, files: &[(&str, &str)]) -> Grader {
    let catalog = catalog();
    let mut grader = Grader::new(&catalog, Plan::parse(tasks).unwrap(), ids).unwrap();
    let upload =
        |(path, text): &(&str, &str)| Upload { path: path.to_string(), text: Ok(text.to_string()) };
    let uploads: Vec<_> = files.iter().map(upload).map(Upload::examine).collect();
    grader.load_files(&uploads, pack_for_link).unwrap();
    while grader.advance(&catalog).unwrap() {
        for link in grader.take_untested() {
            let source = source_of(&link).unwrap().unwrap();
            let has_passed = source.split_whitespace().eq(GOOD.split_whitespace());
            let costs = challenge_of(&link).name().to_string();
            grader.record_test(&link, &Tested { has_passed, costs, ..Tested::default() });
        }
    }
    grader
}

pub fn book(tasks: &str, files: &[(&str, &str)]) -> Gradebook {
    graded(tasks, Ids::Detect, files).gradebook(Repeats::Best)
}

/// Returns `NAME|ID|POINTS` for each student, with `?` for an ungraded item.
pub fn rows(book: &Gradebook) -> Vec<String> {
    let text = |points: Option<f64>| points.map_or("?".to_string(), |it| it.to_string());
    let rows = book.students.iter().map(|it| {
        let points: String = it.grades.iter().map(|it| text(it.points)).collect();
        format!("{}|{}|{points}", it.name, it.id)
    });
    rows.collect()
}

#[test]
fn each_layout_gives_one_row_per_student() {
    for (good, bad, expected) in [
        ("studenta_101_9001_server.js", "studentb_102_9002_server.js", "studenta|101 studentb|102"),
        ("lee_101_9001_a_b-1.mjs", "lee_LATE_102_9002_server.txt", "lee|101 lee|102"),
        ("al101_question_7_81_a.js", "bo102_question_7_82_a.js", "al|101 bo|102"),
        (
            "A Li_12_assignsubmission_file_/server.js",
            "A Li_13_assignsubmission_file/src/server.cjs",
            "A Li|12 A Li|13",
        ),
        (
            "A Li_12_assignsubmission_file_server.js",
            "B Ng_13_assignsubmission_file_server.js",
            "A Li|12 B Ng|13",
        ),
        ("Ada Li/mine/idea.js", "Ben Ng/server.js", "Ada Li| Ben Ng|"),
        ("section1/Ada/server.js", "section2/Ada/server.js", "Ada| Ada|"),
        ("s1/server.js", "s2/server.js", "|s1 |s2"),
        ("hw3_s1001 (2).js", "s1002-order_numbers.js", "|s1001 |s1002"),
        ("a.li@example.edu.js", "test@example.edu.txt", "|a.li@example.edu |test@example.edu"),
        ("Max Q.js", "Max V.js", "Max Q| Max V|"),
        ("Al/server.js", "Bo/order_numbers_1_2_final.js", "Al| Bo|"),
        ("ada.js", "student_2.js", "ada| |student_2"),
    ] {
        for parent in ["", "Autumn/cs_101_2026_x/"] {
            let [good, bad, litter, feedback] =
                [good, bad, "__MACOSX/ada_1_2_a.js", "Cy_3_assignfeedback_file/a.js"]
                    .map(|it| format!("{parent}{it}"));
            let files = [(&*bad, BAD), (&litter, BAD), (&feedback, BAD), (&good, GOOD)];
            let book = book(NUMBERS, &files);
            let students = book.students.iter().map(|it| format!("{}|{}", it.name, it.id));
            let students = students.collect::<Vec<_>>().join(" ");
            assert_eq!((students.as_str(), totals(&book)), (expected, vec![1.0, 0.0]), "{good}");
            assert_eq!(book.warnings, [""; 0]);
        }
    }
}

#[test]
fn code_and_links_are_taken_out_of_fences_and_html() {
    let escaped = GOOD.replace('>', "&gt;").replace('"', "&#34;").replace("  ", "&nbsp; ");
    let page = |body: &str| format!("<html><title>Lab: Al</title><h1>Lab: Al</h1>{body}</html>");
    let link = RIGHT.replace('&', "&amp;");
    for (name, text, points) in [
        ("al_1_2_a.txt", format!("Here it is:\n```js\n{GOOD}```\nBye\n```\nPassed\n```"), "10"),
        ("al_1_2_a.js", format!("```\r\n{GOOD}```"), "10"),
        ("al_1_2_a.md", format!("```\n{GOOD}```\n```\n{BAD}```"), "?0"),
        ("al_1_text.html", page(&format!("<p>{}</p>", escaped.replace('\n', "<br>"))), "10"),
        ("al_1_text.html", page(&format!("<p>Mine:</p><pre><code>{escaped}</code></pre>")), "10"),
        ("al_LATE_1_link.html", page(&format!("<a href=\"{link}\">Click Here</a>")), "01"),
        ("al_1_assignsubmission_onlinetext_/onlinetext.html", format!("<p>Hi</p>{link}"), "01"),
    ] {
        let book = book(&format!("{NUMBERS}\n{STALE}"), &[(name, &text)]);
        assert_eq!(rows(&book), [format!("al|1|{points}")], "{text}");
    }
}

#[test]
fn a_file_that_cannot_be_used_is_named_and_costs_nobody_else() {
    let long = GOOD.repeat(200);
    let files = [
        ("all/al_101_1_server.js", GOOD),
        ("all/bo_102_2_server.js", &long),
        ("all/cy_103_3_work.zip", "PK\u{3}\u{4}"),
        ("all/di_104_4_server.py", "print(1)"),
        ("all/ed_105_5_gossip.js", GOOD),
        ("all/server.js", GOOD),
        ("all/helpful.js", GOOD),
        ("all/README.txt", "Week 3\nDue on Friday"),
    ];
    let grader = graded(NUMBERS, Ids::Detect, &files);
    let book = grader.gradebook(Repeats::Best);
    assert_eq!(rows(&book), ["al|101|1", "bo|102|?", "cy|103|?", "di|104|?", "ed|105|?"]);
    assert!(files[1..].iter().all(|(path, _)| warns_of(&book, path)), "{:?}", book.warnings);
    assert!(warns_of(&book, "unpack"));
    let table = records(grader.hand_ins_csv().unwrap().trim_start_matches('\u{feff}'));
    let solved: Vec<&str> = table.iter().map(|row| row[2].as_str()).collect();
    assert_eq!(solved, ["solved", "yes", "", "", "", ""]);

    let groups = [("blue/al/a.js", GOOD), ("blue/bo/a.js", GOOD), ("cy/a.js", GOOD)];
    assert_eq!(rows(&self::book(NUMBERS, &groups)), ["cy||1"]);
    assert!(warns_of(&self::book(STALE, &[("s1001.js", GOOD)]), "no challenge"));
}

#[test]
fn among_several_challenges_a_file_must_name_one() {
    let files = [
        ("al_101_1_OrderNumbers.js", GOOD),
        ("al_101_2_gossip-1.js", BAD),
        ("gossip_102_3_server.js", GOOD),
        ("gossip/s1003.js", GOOD),
        ("order-numbers/s1003.js", GOOD),
    ];
    let book = book(&format!("{NUMBERS}\nwrite?challenge=gossip&test=2"), &files);
    assert_eq!(rows(&book), ["al|101|10", "gossip|102|??", "|s1003|11"]);
    assert!(warns_of(&book, files[2].0) && book.students[2].grades[1].reason.contains("gossip"));
}

#[test]
fn several_files_of_a_student_are_repeats() {
    for (ids, first, last) in [
        (Ids::Detect, "al_101_999_z.js", "al_LATE_101_1000_a.js"),
        (Ids::Detect, "s1001/server.js", "s1001/server-2.js"),
        (Ids::Student("al".to_string()), "server-2.js", "server-10.js"),
    ] {
        let grader = graded(NUMBERS, ids, &[(last, BAD), (first, GOOD)]);
        let all = [Repeats::Best, Repeats::First, Repeats::Last];
        assert_eq!(all.map(|it| totals(&grader.gradebook(it))), [[1.0], [1.0], [0.0]], "{first}");
    }
}

#[test]
fn tests_and_notes_beside_a_program_are_no_hand_ins() {
    let notes = format!("The starter was:\n```\n{BAD}```");
    let test = "process.on('exit', () => {});";
    let files = [("Main.js", GOOD), ("README.md", &notes), ("test.js", test)];
    let book = graded(NUMBERS, Ids::Student("al".to_string()), &files).gradebook(Repeats::Last);
    assert_eq!(totals(&book), [1.0]);
    assert!(warns_of(&book, "README.md") && warns_of(&book, "test.js"));
}

#[test]
fn files_join_their_students_rows_in_a_class_list() {
    for (list, good, bad, expected) in [
        (
            "Student,ID,SIS User ID\n\"Li, Wei\",7,s1\n\"Li, Wei\",8,s2\n\"Ng, Bo\",9,s3",
            "liwei_8_1_a.js",
            "other_9_2_a.js",
            "s1|0 s2|1 s3|0",
        ),
        (
            "Identifier,Full name,Email address\nParticipant 7,Al Li,a@x\nParticipant 8,Bo Ng,b@x",
            "Bo Ng_8_assignsubmission_file/a.js",
            "Al Li_7_assignsubmission_file/a.js",
            "a@x|0 b@x|1",
        ),
        (
            "Name,Student ID\nSeán O'Brien,s1\nWei Li,s2\nWei Li,s3",
            "obrienseán_7_1_a.js",
            "liwei_8_2_a.js",
            "s1|1 s2|0 s3|0",
        ),
        ("Name,Student ID\nAl Li,s1\nBo Ng,s2", "Bo Ng/a.js", "S1/a.js", "s1|0 s2|1"),
    ] {
        let book = book(NUMBERS, &[("class.csv", list), (good, GOOD), (bad, BAD)]);
        let rows = book.students.iter().map(|it| format!("{}|{}", it.id, it.total()));
        assert_eq!(rows.collect::<Vec<_>>().join(" "), expected);
    }
}

#[test]
fn a_markdown_link_leaves_the_text_around_it() {
    let list = format!("Al [s1] [my run]({RIGHT})\nBo [run]({RIGHT}) s2");
    let book = book(STALE, &[("list.txt", &list)]);
    assert_eq!(rows(&book), ["Al [s1]||1", "Bo s2||1"]);
}

#[test]
fn a_worksheets_hand_in_belongs_to_whoever_uploaded_it() {
    let [al, bo] = ["s1", "s2"].map(|id| format!("Dear all,\n{}\nBye", hand_in(id, [1, 0], "")));
    for (paths, expected, flags) in [
        (["al_1_7_a.txt", "bo_2_8_a.txt", "cy_3_9_a.txt"], [Some("6"), None, None], &[1, 2][..]),
        (["Al/a.txt", "Bo/a.txt", "Cy/a.txt"], [Some("6"), None, None], &[1, 2]),
        (["s1/a.txt", "s2/a.txt", "s3/a.txt"], [Some("6"), Some("6"), Some("0")], &[2]),
    ] {
        let book = book(&sheet().to_file(), &[(paths[0], &al), (paths[1], &bo), (paths[2], &bo)]);
        let totals: Vec<_> = book.students.iter().map(|it| it.total_text()).collect();
        assert_eq!(totals, expected.map(|it| it.map(str::to_string)), "{paths:?}");
        assert_eq!(flagged(&book), flags, "{paths:?}");
    }
}

#[test]
fn a_list_with_a_date_in_its_name_is_no_students_file() {
    let list = format!("Finch {RIGHT}\nWren {RIGHT}");
    for name in ["grades_2026_10_12.txt", "export_17_4_final.csv", "quiz_12_345_all.txt"] {
        assert_eq!(rows(&book(STALE, &[(name, &list)])), ["Finch||1", "Wren||1"]);
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_command_reads_a_folder_of_code_in_any_encoding_in_quickjs() {
    let folder = folder("uploads", &[("studentb_102_9002_server.js", BAD), (".DS_Store", "\0")]);
    let utf16: Vec<u8> =
        format!("\u{feff}{BAD}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    std::fs::write(folder.join("studentc_103_9003_server.txt"), utf16).unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_patternscope"));
    let output = command.args(["--gradebook", "--grade", NUMBERS]).arg(folder).output().unwrap();
    let table = records(&String::from_utf8_lossy(&output.stdout));
    let column = |name| table[0].iter().position(|it| it == name).unwrap();
    assert_eq!([&table[1][..2], &table[2][..2]], [["studentb", "102"], ["studentc", "103"]]);
    let reasons = [&table[1][column("reasons")], &table[2][column("reasons")]];
    assert!(table.len() == 3 && reasons[0] == reasons[1] && reasons[0].contains("Failed in run"));
}
