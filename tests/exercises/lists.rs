//! Tests parsing lists of hand-ins in the formats that spreadsheets and learning platforms export.

use export::encoding::decode;
use grading::hand_in::{ExerciseGrader, Row, csv};
use lesson::link::Link;
use std::io::Write;
use std::process::{Command, Stdio};
use test_catalog::catalog;

const EXERCISE: &str = "quorum?exercise=sloppy-quorum";
/// Solutions with commas in the middle, with commas at the end, and without any.
const SOLUTIONS: [&str; 3] = [
    "1ms.split.A,D,E.B,C~60ms.read.B",
    "60ms.read.B~1ms.split.A,D,E",
    "1ms.split.A%2CD%2CE~60ms.read.B",
];
const MISS: &str = "60ms.read.B";

fn link(interventions: &str) -> String {
    format!("https://lab.example.edu/#/{EXERCISE}&do={interventions}")
}

fn rows_of(exercise: &str, list: &str) -> Vec<Row> {
    let catalog = catalog();
    let mut grader = ExerciseGrader::new(&catalog, &Link::parse(exercise)).expect(exercise);
    let hand_ins = grader.split_hand_ins(&decode(list.as_bytes()).text);
    hand_ins.iter().map(|hand_in| grader.grade_hand_in(&catalog, hand_in)).collect()
}

/// Returns the line, name and verdict of each row.
fn verdicts(list: &str) -> Vec<String> {
    let unbroken = crate::exercises::attempt(EXERCISE).unsolved_reason.expect("an unmet goal");
    let verdict = |row: &Row| match row.reason.as_str() {
        "" => "yes".to_string(),
        reason if reason == unbroken => "not broken".to_string(),
        reason => reason.split(':').next().unwrap_or_default().to_string(),
    };
    let rows = rows_of(EXERCISE, list);
    rows.iter().map(|row| format!("{} {}: {}", row.line, row.name, verdict(row))).collect()
}

#[test]
fn cells_around_the_link_do_not_change_it() {
    for (delimiter, end) in [(",", "\n"), (",", "\r"), (";", "\r\n"), ("\t", "\n")] {
        for (solution, quote) in SOLUTIONS.iter().flat_map(|it| [(it, ""), (it, "\"")]) {
            for after in ["0.0", "7", "A", "late", "", "2026-03-14 09:05"] {
                let row = |name: &str, interventions: &str| {
                    [name, &format!("{quote}{}{quote}", link(interventions)), after].join(delimiter)
                        + end
                };
                let rows = row("Zoë Quill", solution) + &row("Bo", MISS);
                let header = ["Name", "Your link", "Grade"].join(delimiter);
                let list = format!("\u{feff}{header}{end}{rows}");
                assert_eq!(verdicts(&list), ["2 Zoë Quill: yes", "3 Bo: not broken"], "{list}");
                assert_eq!(verdicts(&rows), ["1 Zoë Quill: yes", "2 Bo: not broken"], "{rows}");
            }
        }
    }
}

#[test]
fn a_header_decides_whether_a_cell_is_a_node_or_a_grade() {
    let list =
        format!("name,link,grade\nAnn,{},B\nBo,{},C", link(SOLUTIONS[1]), link("1ms.split.A"));
    let interventions: Vec<_> =
        rows_of(EXERCISE, &list).iter().map(|it| Link::parse(&it.link).interventions).collect();
    assert_eq!(interventions, [vec!["60ms.read.B", "1ms.split.A,D,E"], vec!["1ms.split.A"]]);
}

#[test]
fn other_commas_in_links_are_kept() {
    for (exercise, rest) in [
        ("version-vector?exercise=wrong-clock", "do=0.clock.A.3600s,100%25"),
        ("failure-detector?exercise=one-way", "do=2s.cut.M1,M2,M4,M5,M6,M7,M8-M3"),
        ("failure-detector?exercise=one-way", "do=2s.cut.M3-M1,M2,M4,M5,M6,M7,M8"),
        ("raft?exercise=majority", "do=400ms.crash.A,401ms.crash.B,402ms.crash.D"),
        ("quorum?exercise=choose-quorum", "r=3;w=3"),
        ("quorum?exercise=stale-read", "cut=1,2,1&do=40ms.read.B"),
        ("lease?exercise=slow-clock", "deadline=2,95s"),
    ] {
        for line in ["Ann,LINK,0.0,0", "Ann;LINK;5", "Ann LINK", "LINK,Ann", "Ann: (LINK)"] {
            let line =
                line.replace("LINK", &format!("https://lab.example.edu/#/{exercise}&{rest}"));
            let rows = rows_of(exercise, &line);
            assert!(rows[0].solved && rows[0].name == "Ann", "{line}: {rows:?}");
        }
    }
}

#[test]
fn a_cell_may_hold_several_lines_or_html() {
    let (yes, no) = (link(SOLUTIONS[0]), link(MISS));
    let html = yes.replace('&', "&amp;");
    let list = format!(
        "Full name,Online text\r\n\
         \"Quill, Zoë\",\"Is this \"\"right\"\"?\n{yes}\nThanks\"\r\n\
         Bo,{no}\r\n\
         Cy,<p>{html}&nbsp;</p>\r\n\
         Di,\"<p><a href=\"\"{html}\"\">my run</a></p>\"\r\n\
         ,\r\n\
         Ed,\"Sorry,\r\nno time\"\r\n"
    );
    let expected = ["2 Quill, Zoë: yes", "5 Bo: not broken", "6 Cy: yes", "7 Di: yes"];
    assert_eq!(verdicts(&list), [&expected[..], &["9 Ed: no link found"]].concat());
    assert_eq!(verdicts(&format!("Ann,\"Here:\n{yes}\nThanks\"")), ["1 Ann: yes"]);
    assert_eq!(verdicts(&format!("Name;Text;ID\nAnn;{html}&nbsp;;7")), ["2 Ann: yes"]);
}

#[test]
fn headers_are_skipped_and_students_without_a_link_are_not() {
    let yes = link(SOLUTIONS[0]);
    let task = format!("https://lab.example.edu/#/{EXERCISE}");
    for (list, expected) in [
        (format!("Ann,no idea\nBo,{yes}"), &["1 Ann no idea: no link found", "2 Bo: yes"][..]),
        (format!("Ann,Link\nBo,{yes}"), &["1 Ann Link: no link found", "2 Bo: yes"]),
        (format!("sep=;\nNachname;Vorname;Abgabe\nLi;Bo;{yes}"), &["3 Li Bo: yes"]),
        (format!("Opiskelija,Tunnus,Vastaus\nBo,47,{yes}"), &["2 Bo 47: yes"]),
        (format!("id,8812: Solve {task},name\n47,{yes},Bo"), &["2 Bo: yes"]),
        (format!("Week 3\nname,link\nBo,{yes}"), &["1 Week 3: no link found", "3 Bo: yes"]),
        (format!("name,url\nAnn,{yes}\n\u{feff}name,url\nBo,{yes}"), &["2 Ann: yes", "4 Bo: yes"]),
    ] {
        assert_eq!(verdicts(&list), expected, "{list}");
    }
}

#[test]
fn a_stray_quote_does_not_swallow_the_next_student() {
    let yes = link(SOLUTIONS[0]);
    let list = format!("Ann,\"{yes}\nBo,\"{yes}\"\n\"Cy {yes}\nDi {yes}");
    assert_eq!(verdicts(&list), ["1 Ann: yes", "2 Bo: yes", "3 Cy: yes", "4 Di: yes"]);
}

#[test]
fn of_several_links_the_one_for_the_exercise_is_graded() {
    let (yes, no) = (link(SOLUTIONS[0]), link(MISS));
    let other = "https://lab.example.edu/#/quorum?exercise=stale-read&do=40ms.read.B";
    let list = format!(
        "Ann,{other},{yes},1\nBo #/{EXERCISE} #/{EXERCISE}&do={}\nCy,{no},{yes}",
        SOLUTIONS[0]
    );
    assert_eq!(verdicts(&list), ["1 Ann: yes", "2 Bo: yes", "3 Cy: yes"]);
}

#[test]
fn saved_grades_can_be_graded_again() {
    let list =
        format!("name,link\n＝Ann,{}\n\"Li, \"\"Bo\"\"\",{}\nCy,", link(SOLUTIONS[1]), link(MISS));
    let rows = rows_of(EXERCISE, &list);
    let saved = csv(&rows);
    assert!(saved.contains("\n2,'＝Ann,yes,"), "{saved}");
    assert_eq!(rows_of(EXERCISE, &saved), rows);
}

#[test]
fn long_runs_of_delimiters_get_one_row() {
    let repeats = effort::by_level(3_000, 30_000, 30_000);
    for filler in [",", ",A", ",1ms.heal", ",\"", ";a=1", "http://", "?", "&amp;", ",#/"] {
        let list = format!("Ann,{}{}", link("1ms.split.A"), filler.repeat(repeats));
        assert_eq!(rows_of(EXERCISE, &list).len(), 1, "{filler}");
    }
}

#[test]
fn the_command_reads_csv_from_standard_input() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_patternscope"));
    command.args(["--grade", EXERCISE, "-"]).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command.spawn().expect("the command starts");
    let list = format!("name,id,answer,score\rZoë,47,{},0.0\r", link(SOLUTIONS[2]));
    child.stdin.take().expect("an input").write_all(list.as_bytes()).expect("the list is written");
    let output = child.wait_with_output().expect("the command ends").stdout;
    let output = String::from_utf8(output).expect("UTF-8");
    let lines: Vec<&str> = output.lines().collect();
    assert!(lines.len() == 2 && lines[0].starts_with("line,"), "{output}");
    assert!(lines[1].starts_with("2,Zoë,yes,2,"), "{output}");
}
