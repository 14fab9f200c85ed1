//! Tests writing the results into the class list's own columns.

use crate::grading::classes::ZEROS;
use crate::grading::command::{folder, grade, run};
use crate::grading::downloads::{ADA, BO, CANVAS, MOODLE};
use crate::grading::uploads::{BAD, GOOD, NUMBERS, graded};
use crate::grading::worksheets::{hand_in, sheet};
use crate::grading::{RIGHT, STALE, WRONG, records};
use grading::{FilledClassList, Ids, Policy, Repeats, TargetColumns};

pub const GRADEBOOK: &str = "Student,ID,SIS User ID,SIS Login ID,Section,Essay (5),Lab (6),Score\n\
    ,,,,,Manual Posting,Manual Posting,\n    Points Possible,,,,,20.00,10.00,(read only)\n\
    Ada Finch,101,s1,af,A,,,\nBo Wren,102,s2,bw,A,-1.00,,\n\
    Cy Lark,103,s3,cl,A,17.00,EX,85.00\nDi Teal,104,s4,dt,A,15.00,9.00,80.00\n";
pub const WORKSHEET_HEAD: &str = "Identifier,Full name,Status,Grade,Maximum Grade,\
    Grade can be changed,Last modified (submission),Last modified (grade),Feedback comments";
const FEEDBACK: &str = "R+W<N & W>=2\nGood";

/// Fills in the total and the feedback under `headings`. An empty heading stands for no column.
pub fn fill(
    tasks: &str,
    list: &str,
    files: &[(&str, &str)],
    headings: [&str; 2],
) -> FilledClassList {
    fill_with(Policy::default(), tasks, list, files, headings).expect("a list")
}

pub fn fill_with(
    policy: Policy,
    tasks: &str,
    list: &str,
    files: &[(&str, &str)],
    headings: [&str; 2],
) -> Result<FilledClassList, String> {
    let mut grader = graded(tasks, Ids::Detect, &[&[("class.csv", list)], files].concat());
    grader.policy = policy;
    let [total, feedback] = headings.map(|it| (!it.is_empty()).then(|| it.to_string()));
    let book = grader.gradebook(Repeats::Best);
    grader.filled_list(&book, &TargetColumns { total, feedback }, &|_| FEEDBACK.into())
}

/// Returns the cells under `heading`, in both files.
pub fn column(filled: &FilledClassList, heading: &str) -> Vec<String> {
    let cells = |file: &String| {
        let rows = records(file);
        let at = rows[0].iter().position(|it| it == heading).expect(heading);
        rows[1..].iter().map(|row| row[at].clone()).collect::<Vec<_>>()
    };
    std::iter::once(&filled.csv).chain(&filled.second_csv).flat_map(cells).collect()
}

/// Whether one warning has all `facts`.
pub fn warns(filled: &FilledClassList, facts: &[&str]) -> bool {
    filled.report.warnings.iter().any(|warning| facts.iter().all(|it| warning.contains(it)))
}

#[test]
fn moodles_worksheet_gets_totals_and_feedback_in_the_columns_that_moodle_needs() {
    let grader = graded(NUMBERS, Ids::Detect, &[("class.csv", MOODLE), (ADA, GOOD), (BO, BAD)]);
    let feedback = |_| "Très bien.\n- mention atomicity\n=1+1\n".to_string();
    let book = grader.gradebook(Repeats::Best);
    let filled = grader.filled_list(&book, &grader.moodle_targets(), &feedback).expect("a list");
    let html = "Très bien.<br>- mention atomicity<br>=1+1";
    let expected = [
        ["Identifier", "Grade", "Last modified (grade)", "Feedback comments"],
        ["Participant 4711", "1", "-", html],
        ["Participant 4712", "0.000001", "-", html],
    ];
    assert_eq!(records(&filled.csv), expected);
    assert!(filled.report.warnings.is_empty() && filled.report.summary.contains("0.000001"));
}

#[test]
fn the_command_fills_in_only_final_results_of_listed_students() {
    let files = [
        ("class.csv", CANVAS),
        ("finchada_101_1_a.txt", RIGHT),
        ("wrenbo_102_2_a.pdf", "%PDF-1.7"),
        ("larkcy_103_3_a.txt", RIGHT),
    ];
    let folder = folder("import", &files);
    let output = run(&folder, &[STALE, ".", "--total-column", "lab 3 (77)"]);
    let mut expected = records(CANVAS);
    expected.remove(1);
    expected.retain(|row| row[0] != "Wren, Bo");
    expected.iter_mut().for_each(|row| row.truncate(6));
    expected[1][5] = "1".to_string();
    assert_eq!(records(&String::from_utf8_lossy(&output.stdout)), expected);
    let log = String::from_utf8_lossy(&output.stderr);
    assert!(log.contains("leaves out “Wren, Bo”") && log.contains("leaves out “larkcy”"));
    for column in ["SIS User ID", "Student", "Section", "Lab 4"] {
        let result = grade(&folder, &[STALE, ".", "--feedback-column", column]);
        assert!(result.is_err_and(|why| why.contains(column)), "{column}");
    }
}

#[test]
fn canvas_gets_only_its_identity_columns_and_students_without_work_keep_their_grades() {
    let worksheet = sheet().to_file();
    let answers = hand_in("s1", [1, 0], "");
    let european = GRADEBOOK.replace(',', ";").replace('.', ",");
    for (tasks, work, total) in
        [(STALE, RIGHT, "10"), (NUMBERS, GOOD, "10"), (&worksheet, &answers, "7.5")]
    {
        for list in [GRADEBOOK, &european] {
            let files = [("finchada_101_1_a.txt", work)];
            let filled = fill_with(ZEROS, tasks, list, &files, ["Lab (6)", ""]).expect("a list");
            assert_eq!(records(&filled.csv)[0][4..], ["Section", "Lab (6)"]);
            assert_eq!(column(&filled, "Lab (6)"), [total, "0"]);
            assert_eq!(column(&filled, "Student"), ["Ada Finch", "Bo Wren"]);
            assert!(warns(&filled, &["Cy Lark", "Di Teal"]), "{:?}", filled.report.warnings);
        }
    }
    let list = "LastName,FirstName,ID,Group,SIS Login ID,Section,Notes,Lab\n\
                Points Possible,,,,,,,1\nLi,Al,1,x,al,A,+2 d,";
    let head = records(&fill(STALE, list, &[], ["Lab", ""]).csv)[0].join(",");
    assert_eq!(head, "LastName,FirstName,ID,SIS Login ID,Section,Lab");
}

#[test]
fn an_excuse_outlasts_a_hand_in() {
    let filled = fill(STALE, GRADEBOOK, &[("larkcy_103_1_a.txt", WRONG)], ["Lab (6)", ""]);
    assert!(!filled.csv.contains("Cy Lark") && warns(&filled, &["Cy Lark", "excused"]));
}

#[test]
fn late_work_changes_no_other_row_of_moodles_worksheet() {
    let list = format!(
        "{WORKSHEET_HEAD}\n\
         Participant 1,Al,Submitted for grading - Graded,1.00,1.00,Yes,9:00,9:30,Well done.\n\
         Participant 2,Bo,Submitted for grading,,1.00,Yes,-,-,\n\
         Participant 3,Cy,Leadva,,1.00,Yes,9:00,-,\n\
         Participant 4,Di,No submission,,1.00,Yes,-,-,\" <p>See {RIGHT}\nand ask</p>\"\n\
         Participant 5,Ed,No submission,,1.00,Yes,-,-,\n\
         Participant 6,Flo,Submitted for grading,,1.00,Yes,9:00,-,\n"
    );
    let files = [("Flo_6_assignsubmission_file/a.txt", RIGHT)];
    for (total, expected) in [("Grade", ["0.000001", "1"]), ("", ["", ""])] {
        let filled = fill_with(ZEROS, STALE, &list, &files, [total, "Feedback comments"]).unwrap();
        assert_eq!(column(&filled, "Identifier"), ["Participant 5", "Participant 6"]);
        assert_eq!(column(&filled, "Grade"), expected);
        assert_eq!(column(&filled, "Feedback comments")[1], "R+W&lt;N &amp; W&gt;&#61;2<br>Good");
        assert!(warns(&filled, &["Al", "Di"]) && warns(&filled, &["Bo", "Cy"]));
    }
}

#[test]
fn other_lists_keep_their_names_and_ids_and_get_plain_feedback() {
    let list = "Student,ID,Login,Section,Lab,Penalty,Notes,End-of-Line Indicator\n\
                Ada,student001,+ada x,A,,-2.00,,#";
    let filled = fill(STALE, list, &[("Ada.txt", RIGHT)], ["Lab", "Notes"]);
    assert_eq!(records(&filled.csv)[1], ["Ada", "student001", "'+ada x", "1", FEEDBACK, "#"]);
    assert!(filled.report.warnings.len() == 1 && warns(&filled, &["Login", "Ada"]));
}

#[test]
fn a_link_in_an_earlier_comment_replaces_no_grade() {
    let list = format!("Name,Lab,Notes\nAda,0,Compare {RIGHT}");
    let filled = fill(STALE, &list, &[], ["Lab", "Notes"]);
    assert!(records(&filled.csv).len() == 1 && warns(&filled, &["Ada"]));
}

#[test]
fn totals_are_scaled_to_the_stated_maximum_and_a_scale_is_refused() {
    let moodle = format!("{WORKSHEET_HEAD}\nParticipant 1,Ada Finch,x,,\"#\",Yes,-,-,");
    let finnish = moodle.replace("Maximum Grade", "Enintään").replace("Participant", "Osallistuja");
    let work = [("Ada Finch.txt", RIGHT)];
    let with =
        |list: &str, heading| fill_with(Policy::default(), STALE, list, &work, [heading, ""]);
    for (list, heading) in [
        (&*GRADEBOOK.replace("10.00", "\"#\""), "Lab (6)"),
        (&moodle, "Grade"),
        (&moodle.replace("Maximum Grade", "Scale"), "Grade"),
        (&finnish, "Grade"),
        ("Name,Quiz,Quiz - Max Points,Lab,Lab - Max Points\nAda Finch,,7,,\"#\"", "Lab"),
        ("Name,Lab,Out of\nAda Finch,,\"#\"", "Lab"),
        ("Name,Student ID,Lab\nMax points,,\"#\"\nAda Finch,s1,", "Lab"),
        ("Name,Lab\nPoints Possible,\"#\"\nAda Finch,", "Lab"),
    ] {
        for (range, total) in [("1,00", "1"), ("100.00", "100"), ("0,50", "0.5")] {
            let filled = with(&list.replace('#', range), heading).expect("a list");
            assert_eq!(column(&filled, heading), [total], "{list} {range}");
            assert_eq!(filled.report.summary.contains("scaled"), total != "1", "{list} {range}");
        }
        for (range, shown) in [("Fail\nPass", "Fail, Pass"), ("0.00", "0.00")] {
            let result = with(&list.replace('#', range), heading);
            assert!(result.is_err_and(|why| why.contains(shown)), "{list} {range}");
        }
    }
    for (heading, total) in [
        ("Lab [Total Pts: 25 Score] |77", "25"),
        ("Lab Points Grade <Numeric MaxPoints:12.5>", "12.5"),
        ("Lab (out of 20)", "20"),
        ("Lab (1 points)", "1"),
        ("Lab [15]", "1"),
        ("Out of class 2", "1"),
        ("Lab [Gesamtpunktzahl: 30 Punktzahl] |77", "30"),
        ("Lab Jan/27", "1"),
        ("Lab (501)", "1"),
        ("Lab 3/14", "1"),
    ] {
        let filled = with(&format!("Name,{heading}\nAda Finch,"), heading).expect("a list");
        assert_eq!(column(&filled, heading), [total], "{heading}");
    }
    for heading in ["Lab (max. 8)", "Lab/10.00", "Grade/10", "Lab 1 - 10 points", "Lab (%)"] {
        let result = with(&format!("Name,{heading}\nAda Finch,"), heading);
        assert!(result.is_err_and(|why| why.contains("“(out of ")), "{heading}");
    }
    for (list, heading, download) in [
        ("Name,Lab (Percentage)\nAda Finch,-", "Lab (Percentage)", "grading worksheet"),
        ("Name,Lab (Punkte),Geladen\nAda Finch,-,1799500000", "Lab (Punkte)", "grading worksheet"),
        ("Identifier,Full name,Grade\nParticipant 1,Ada Finch,", "Grade", "grading worksheet"),
        ("Student,ID,SIS User ID,Section,Lab\nAda Finch,1,s1,A,", "Lab", "Points Possible"),
    ] {
        assert!(with(list, heading).is_err_and(|why| why.contains(download)), "{list}");
    }
    for (heading, cells) in [
        ("Lab", ["B+", "7"]),
        ("Lab", ["pass", "fail"]),
        ("Assignment: Lab (Letter)", ["", ""]),
        ("Lab [Total Pts: 25 Letter]", ["", ""]),
    ] {
        let list = format!("Name,{heading}\nAda Finch,\nBo,{}\nCy,{}", cells[0], cells[1]);
        assert!(with(&list, heading).is_err_and(|why| why.contains("not take points")), "{list}");
    }
    assert!(with(&GRADEBOOK.replace("10.00", "\"1,000\""), "Lab (6)").is_err());
    let unstated = with("Name,Lab\nAda Finch,\nBo,late\nCy,1", "Lab").expect("a list");
    assert!(unstated.report.summary.contains("no maximum"), "{:?}", unstated.report);
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_commands_feedback_links_to_the_site_in_quickjs() {
    let folder = folder("import-site", &[("class.csv", MOODLE), (BO, BAD)]);
    let args = [NUMBERS, ".", "--feedback-column", "Feedback comments"];
    let with = |site| grade(&folder, &[&args[..], &["--site-url", site]].concat());
    let table = with("https://example.org/lab/#/quorum").expect("a table");
    assert!(table[1][3].contains(" https://example.org/lab/#/write?"), "{table:?}");
    assert!(with("example.org").is_err());
    assert!(String::from_utf8_lossy(&run(&folder, &args).stderr).contains("--site-url"));
}

#[test]
fn a_locked_grade_is_left_out_and_named_in_any_language() {
    for (heading, yes, no) in
        [("Grade can be changed", "Yes", "No"), ("Muutettavissa", "Kyllä", "Ei")]
    {
        let head = WORKSHEET_HEAD.replace("Grade can be changed", heading);
        let list =
            format!("{head}\nParticipant 1,Al,x,,1,{no},-,-,\nParticipant 2,Bo,x,,1,{yes},-,-,");
        let files = [("Al_1_assignsubmission_file/a.txt", RIGHT)];
        let filled = fill_with(ZEROS, STALE, &list, &files, ["Grade", ""]).expect("a list");
        assert_eq!(column(&filled, "Identifier"), ["Participant 2"]);
        assert!(warns(&filled, &["Al", "cannot be changed"]), "{:?}", filled.report.warnings);
    }
}

#[test]
fn an_ordinary_list_has_no_warning_and_offers_only_columns_for_results() {
    for (list, expected) in [
        (GRADEBOOK, ["Essay (5)", "Lab (6)"]),
        (MOODLE, ["Grade", "Feedback comments"]),
        ("Name,Email,Section,Group project,Notes\nAl,a@x,A,,", ["Group project", "Notes"]),
    ] {
        let grader = graded(STALE, Ids::Detect, &[("class.csv", list)]);
        assert_eq!(grader.target_headings().collect::<Vec<_>>(), expected);
        assert_eq!(grader.gradebook(Repeats::Best).warnings, [""; 0]);
    }
}

#[test]
fn a_file_that_is_named_by_a_user_name_counts_for_that_student() {
    let files = [("work/ALind.txt", RIGHT), ("work/broth2.txt", RIGHT), ("work/a.lind.txt", WRONG)];
    let rows = "Ada Lind,alind,,a@x\nBen Roth,broth2,,b@x\nAl Lind,a.lind,,l@x\nCy Ott,cott,,c@x";
    for last in ["Email", "Tutor"] {
        let filled = fill(STALE, &format!("Name,Username,Lab,{last}\n{rows}"), &files, ["Lab", ""]);
        assert_eq!(column(&filled, "Lab"), ["1", "1", "0"], "{last}");
        assert!(filled.report.warnings.len() == 1 && warns(&filled, &["out “Cy Ott”:"]));
    }
}

#[test]
fn a_typed_heading_matches_any_kind_of_space() {
    let plain = "Assignment: Lab 1 (Week 2)";
    for space in ["\u{a0}", "\u{202f}", "\u{3000}", "  ", "\t", " \u{200b}"] {
        let odd = plain.replacen(' ', space, 1);
        for (listed, typed) in [(odd.as_str(), plain), (plain, odd.as_str())] {
            let list = format!("Name,\"{listed}\",Link\nMira,-,{RIGHT}");
            assert_eq!(column(&fill(STALE, &list, &[], [typed, ""]), listed), ["1"], "{space:?}");
        }
        let both = format!("Name,\"{odd}\",{plain},Link\nMira,-,-,{RIGHT}");
        assert_eq!(column(&fill(STALE, &both, &[], [plain, ""]), plain), ["1"], "{space:?}");
    }
}
