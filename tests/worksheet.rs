//! Tests the worksheet formats: files, links and hand-ins preserve all text, and damaged or
//! oversized input is rejected.

use course::exercise::assignment::reference_solution;
use course::worksheet::limits::{FILE_BYTES_MAX, ITEMS_MAX, TEXT_CHARS_MAX};
use course::worksheet::{Answer, Item, Kind, Submission, Worksheet};
use lesson::link::{Link, encode};
use patternscope::guide::text_lessons::worksheet::shown_title;
use patternscope::patterns::catalog_with_exercises;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use session::Session;

const FILE: &str = "\
worksheet 1
title Week 3
text Two lines,
|
| with a gap.

chapter quorum?r=1&w=1
title The problem

run quorum?note=3.Why+wait%3F
title A run

exercise quorum?exercise=stale-read.assigned
title Stale read
points 3

choice How many of 5?
option 2
right 3

question Why?
text One sentence.
answer Majorities overlap.
points 2
";

/// The links for `FILE` and for a hand-in, in format version 1. Students keep such links, so never
/// change these constants.
const LINK: &str = "\
    /worksheet?v=1&title=Week+3&text=Two+lines%2C%0A%0Awith+a+gap.\
    &chapter=quorum%3Fr%3D1%26w%3D1&title=The+problem\
    &run=quorum%3Fnote%3D3.Why%2Bwait%253F&title=A+run\
    &exercise=quorum%3Fexercise%3Dstale-read.assigned&title=Stale+read&points=3\
    &choice=How+many+of+5%3F&option=2&option=3\
    &question=Why%3F&text=One+sentence.&points=2&end=9c60c3a0";
const HAND_IN: &str = "\
    /worksheet?hand-in=1&sheet=cef84b0e&id=s1&name=Zo%C3%AB&seen=1&blank=1\
    &solution=quorum%3Fexercise%3Dstale-read.id.s1%26do%3D40ms.read.B&chose=2\
    &wrote=R+%2B+W+%3E+N%2C%0Aso+%E2%80%9Cthey%E2%80%9D+overlap.&end=05";

fn sheet() -> Worksheet {
    Worksheet::from_file(FILE).expect("a valid file")
}

fn submission() -> Submission {
    let solution = Link::parse("quorum?exercise=stale-read.id.s1&do=40ms.read.B");
    let answers = vec![
        Answer::Seen,
        Answer::Blank,
        Answer::Solution(Box::new(solution)),
        Answer::Choice(1),
        Answer::Text("R + W > N,\nso “they” overlap.".to_string()),
    ];
    Submission {
        student_id: "s1".into(), name: "Zoë".into(), answers, ..Submission::new(&sheet())
    }
}

#[test]
fn version_1_reads_and_writes_unchanged() {
    assert_eq!(sheet().to_file(), FILE);
    assert_eq!(sheet().points(), 6);
    assert_eq!([sheet().to_link(), submission().to_link()], [LINK, HAND_IN]);
    assert_eq!(Worksheet::from_link(LINK), Ok(sheet().without_keys()));
    assert_eq!(Submission::from_link(HAND_IN), Ok(submission()));
    assert!(submission().is_for(&sheet()));
    let windows = format!("\u{feff}# Mine\r\n{}", FILE.replace('\n', "\r\n"));
    let text = export::encoding::decode(windows.as_bytes()).text;
    assert_eq!(Worksheet::from_file(&text), Ok(sheet()));
}

#[test]
fn field_names_may_have_capitals_or_a_colon() {
    let plain = "worksheet 1\ntitle A\nchoice How many?\noption 2\nright 3\npoints 2";
    let typed = "Worksheet 1\nTITLE: A\nChoice How many?\nOption 2\nRight: 3\nPoints 2";
    assert!(Worksheet::is_file(typed) && !Worksheet::is_file("Worksheet 1\nName,Link"));
    assert_eq!(
        Worksheet::from_file(typed).expect(typed),
        Worksheet::from_file(plain).expect(plain)
    );
}

#[test]
fn points_cannot_be_given_twice() {
    for first in [1, 2] {
        let file = format!("worksheet 1\ntitle A\nquestion Why?\npoints {first}\npoints 5");
        assert!(Worksheet::from_file(&file).is_err_and(|why| why.starts_with("line 5")));
    }
}

#[test]
fn the_manuals_example_is_valid() {
    let manual = include_str!("../docs/teaching-reference.md");
    let block = manual.split("```").find_map(|block| block.strip_prefix("text week-3.txt\n"));
    let sheet = Worksheet::from_file(block.expect("an example")).expect("a valid file");
    assert_eq!((sheet.items.len(), sheet.points()), (5, 6));
}

#[test]
fn the_students_link_does_not_depend_on_keys_or_solutions() {
    let other = FILE
        .replace("option 2\nright 3", "right 2\noption 3")
        .replace("Majorities overlap.", "Another answer.")
        .replace(".assigned", ".id.lecturer&r=2&do=40ms.read.B&at=7");
    assert_eq!(Worksheet::from_file(&other).map(|it| it.to_link()), Ok(sheet().to_link()));
    let solved = Link::parse("quorum?r=3&do=4ms.read.B&goal=keep.fresh&may=set.r:1~read.1");
    let start = Link::parse("quorum?r=1&goal=keep.fresh&may=set.r:1~read.1");
    assert_eq!(Kind::of_link(solved), Kind::Exercise(start));
}

#[test]
fn only_changes_to_what_is_asked_invalidate_hand_ins() {
    let is_valid = |from: &str, to: &str| {
        assert!(FILE.contains(from));
        submission().is_for(&Worksheet::from_file(&FILE.replace(from, to)).expect("a valid file"))
    };
    assert!(is_valid("points 3", "points 5"));
    assert!(is_valid("option 2\nright 3", "right 2\noption 3"));
    assert!(is_valid("One sentence.", "Two sentences."));
    assert!(!is_valid("option 2\nright 3", "right 3\noption 2"));
    assert!(!is_valid("stale-read", "lost-write"));
    assert!(!is_valid("question Why?", "question How?"));
    assert!(!is_valid("Week 3", "Week 4"));
}

/// Returns the URL of `link` as mail, chat and learning platforms deliver it.
fn delivered(link: &str) -> Vec<String> {
    let url = format!("https://lab.example.edu/#{link}");
    let wrapped = |text: &str, width: usize, gap: &str| {
        let lines = text.as_bytes().chunks(width).map(String::from_utf8_lossy);
        lines.collect::<Vec<_>>().join(gap)
    };
    vec![
        format!("Here it is: {url}. Thanks, Ada"),
        format!("<{url}>"),
        format!("[my work]({url})"),
        format!("<a href=\"{}\">link</a>", url.replace('&', "&amp;")),
        format!("Hello,\n{}\nAda", wrapped(&url, 72, "\r\n")),
        format!("> {}", wrapped(&url, 40, "\n> ")),
        wrapped(&url.replace('=', "=3D"), 75, "=\r\n"),
        url.replace('&', "\\&").replace('%', "\\%"),
        format!("https://safe.example.com/?url={}&data=05", encode(&url, "-.")),
        url,
    ]
}

#[test]
fn links_survive_mail_and_chat() {
    for text in delivered(LINK) {
        assert_eq!(Worksheet::from_link(&text), Ok(sheet().without_keys()), "{text}");
        assert!(Worksheet::is_link(&text) && !Submission::is_link(&text), "{text}");
    }
    for text in delivered(HAND_IN) {
        assert_eq!(Submission::from_link(&text), Ok(submission()), "{text}");
        assert!(Submission::is_link(&text) && !Worksheet::is_link(&text), "{text}");
    }
}

#[test]
fn a_link_that_is_cut_off_or_damaged_is_refused() {
    for end in 0..LINK.len() {
        assert!(Worksheet::from_link(&LINK[..end]).is_err(), "{}", &LINK[..end]);
    }
    for end in 0..HAND_IN.len() {
        assert!(Submission::from_link(&HAND_IN[..end]).is_err(), "{}", &HAND_IN[..end]);
    }
    assert!(Worksheet::from_link(&LINK.replace("option=2", "option=4")).is_err());
    assert!(Submission::from_link(&HAND_IN.replace("&blank=1", "")).is_err());
    assert!(Submission::from_link(&HAND_IN.replace("chose=2", "chose=0")).is_err());
    assert!(Submission::from_link(&HAND_IN.replace("id=s1&", "id=&")).is_err());
    let newer = Worksheet::from_link(&LINK.replace("v=1", "v=2"));
    assert!(newer.is_err_and(|why| why.contains("version 2")));
}

#[test]
fn an_error_in_a_file_names_its_line_or_item() {
    for (from, to, location) in [
        ("points 3", "points many", "line 15:"),
        ("option 2", "right 2", "line 19:"),
        ("option 2", "opton 2", "line 18:"),
        ("title A run", "points 1", "line 11:"),
        ("text One sentence.", "option Yes", "line 22:"),
        ("points 3", "points 101", "item 3:"),
        ("option 2\n", "", "item 4:"),
        ("option 2", "option 3", "item 4:"),
        ("exercise=stale-read.assigned", "n=3", "item 3:"),
    ] {
        let why = Worksheet::from_file(&FILE.replace(from, to)).expect_err(to);
        assert!(why.starts_with(location), "{to}: {why}");
    }
}

#[test]
fn limits_are_inclusive_and_a_draft_over_them_is_kept() {
    let with = |count: usize, text: String| Worksheet {
        items: vec![Item::new(&text, Kind::Text { key: String::new() }); count],
        ..sheet()
    };
    let reads = |sheet: &Worksheet| {
        [Worksheet::from_file(&sheet.to_file()), Worksheet::from_link(&sheet.to_link())]
            .map(|it| it.is_ok())
    };
    assert_eq!(reads(&with(ITEMS_MAX, "Why?".into())), [true; 2]);
    assert_eq!(reads(&with(ITEMS_MAX + 1, "Why?".into())), [false; 2]);
    assert_eq!(reads(&with(1, "é".repeat(TEXT_CHARS_MAX))), [true; 2]);
    assert_eq!(reads(&with(ITEMS_MAX, "é".repeat(TEXT_CHARS_MAX))), [false; 2]);
    let long = with(1, "é".repeat(TEXT_CHARS_MAX + 1));
    assert_eq!(reads(&long), [false; 2]);
    assert_eq!(Worksheet::from_draft(&long.to_file()).as_ref(), Ok(&long));
    assert!(Worksheet::from_file(&format!("{FILE}{}", "\n".repeat(FILE_BYTES_MAX))).is_err());

    let mut work = submission();
    work.answers[4] = Answer::Text("x".repeat(TEXT_CHARS_MAX + 1));
    assert_eq!(work.problems().iter().map(|it| it.item).collect::<Vec<_>>(), [Some(4)]);
    assert!(Submission::from_link(&work.to_link()).is_err());
    work.answers[4] = Answer::Text("é".repeat(1_000_000));
    assert!(Submission::from_link(&work.to_link()).is_err());
    assert_eq!(Submission::from_draft(&work.to_link()), Ok(work));
}

#[test]
fn unknown_patterns_and_exercises_are_reported() {
    let catalog = catalog_with_exercises();
    let is_known = |link: &str| {
        Item::new("", Kind::of_link(Link::parse(link))).unknown_target_error(&catalog).is_none()
    };
    assert!(is_known("dynamo") && is_known("quorum?exercise=stale-read.assigned"));
    assert!(!is_known("pbft?n=3") && !is_known("quorum?exercise=none") && !is_known("glossary"));
}

#[test]
fn a_pasted_link_becomes_the_right_kind_of_item() {
    let catalog = catalog_with_exercises();
    let kind = |link: &str| Item::from_link(&catalog, Link::parse(link)).map(|it| it.kind.label());
    assert_eq!(kind("https://lab.example.edu/#/quorum"), Ok("Chapter"));
    assert_eq!(kind("quorum?note=3.Why"), Ok("Run"));
    assert_eq!(kind("dynamo?n=4"), Ok("Run"));
    assert_eq!(kind("quorum?exercise=stale-read&do=40ms.read.B"), Ok("Exercise"));
    assert_eq!(kind("quorum?goal=break.fresh&may=read.1"), Ok("Exercise"));
    for wrong in ["", "hello", LINK, "quorum?n=many", "quorum?exercise=none", "quorum?goal=win"] {
        assert!(kind(wrong).is_err(), "{wrong}");
    }
}

#[test]
fn a_pasted_link_needs_no_title_of_its_own() {
    let catalog = catalog_with_exercises();
    for link in ["quorum?note=3.Why", "quorum?n=4", "quorum?goal=break.fresh&may=read.1"] {
        let item = Item::from_link(&catalog, Link::parse(link)).expect("an item");
        assert!(item.title.starts_with("Quorum"), "{link} is titled {:?}", item.title);
    }
}

#[test]
fn the_id_label_is_in_the_file_and_the_link_but_not_in_the_fingerprint() {
    let labeled = Worksheet { id_label: "University email".to_string(), ..sheet() };
    assert_eq!(Worksheet::from_file(&labeled.to_file()).as_ref(), Ok(&labeled));
    assert_eq!(Worksheet::from_link(&labeled.to_link()), Ok(labeled.without_keys()));
    assert_eq!(labeled.fingerprint(), sheet().fingerprint());
    assert!(Worksheet::from_file(&format!("{FILE}id-label Email")).is_err());
    assert_eq!(Worksheet { id_label: "x".repeat(121), ..sheet() }.problems().len(), 1);
}

#[test]
fn being_assessed_is_in_the_file_and_under_the_checksum_but_not_in_the_fingerprint() {
    let with = |line: &str| Worksheet::from_file(&FILE.replace("title Week 3", line));
    let assessed = with("Assessed:\ntitle Week 3").expect("a worksheet");
    assert!(assessed.is_assessed && assessed.without_keys().is_assessed);
    assert_eq!(assessed, Worksheet { is_assessed: true, ..sheet() });
    assert_eq!(assessed.fingerprint(), sheet().fingerprint());
    assert_eq!(Worksheet::from_file(&assessed.to_file()).as_ref(), Ok(&assessed));
    assert_eq!(Worksheet::from_link(&assessed.to_link()), Ok(assessed.without_keys()));
    assert_eq!(assessed.to_file().replace("assessed yes\n", ""), sheet().to_file());
    assert!(Worksheet::from_link(&assessed.to_link().replace("&assessed=yes", "")).is_err());
    assert_eq!(with("title Week 3\nassessed no"), Worksheet::from_file(FILE));
    assert!(with("title Week 3\nassessed maybe").is_err());
    assert!(Worksheet::from_file(&format!("{FILE}assessed yes")).is_err());
}

#[test]
fn the_introduction_does_not_decide_whether_a_sheet_is_assessed() {
    for intro in ["", "This worksheet is assessed.\nGood luck.", &"x".repeat(TEXT_CHARS_MAX)] {
        for is_assessed in [false, true] {
            let sheet = Worksheet { intro: intro.to_string(), is_assessed, ..sheet() };
            assert_eq!(Worksheet::from_link(&sheet.to_link()), Ok(sheet.without_keys()));
            assert_eq!(Worksheet::from_file(&sheet.to_file()), Ok(sheet));
        }
    }
}

#[test]
fn a_file_reads_alike_with_any_line_ends() {
    for end in ["\r", "\r\n"] {
        let text = format!("# A comment.\n{FILE}").replace('\n', end);
        assert!(Worksheet::is_file(&text));
        assert_eq!(Worksheet::from_file(&text), Ok(sheet()));
        let wrong = format!("{FILE}opton A");
        assert_eq!(Worksheet::from_file(&wrong.replace('\n', end)), Worksheet::from_file(&wrong));
        let link = sheet().to_link();
        let wrapped = format!("> {}{end}> {}{end}", &link[..60], &link[60..]);
        assert_eq!(Worksheet::from_link(&wrapped), Ok(sheet().without_keys()));
    }
}

#[test]
fn a_variant_opens_near_its_action_unless_the_student_has_to_act_earlier() {
    let catalog = catalog_with_exercises();
    let open = |text: &str| Session::open(&catalog, Link::parse(text)).expect("a run");
    let link = "lease?exercise=worst-moment.id.ada%40example.edu";
    let late = open(link);
    let [first, last] = late.teaching().times_named_in_task()[..] else {
        panic!("{:?}", late.teaching().times_named_in_task())
    };
    assert_eq!((first.0, last.0), (45_000_000, 47_500_000));
    assert!(late.trace.record(late.cursor()).time < first);
    assert_eq!(late.trace.record(late.cursor() + 1).time, first);
    for (rest, cursor) in [("at=3", 3), ("do=46s.crash.A", late.cursor()), ("do=2s.crash.A", 0)] {
        assert_eq!(open(&format!("{link}&{rest}")).cursor(), cursor, "{rest}");
    }
    assert_eq!(open("failure-detector?exercise=slow-lesson.id.ada").cursor(), 0);
    assert_eq!(open("lease?exercise=amnesia.id.ada").teaching().times_named_in_task().len(), 2);
}

#[test]
fn an_exercise_opens_before_its_action_unless_a_request_at_its_end_solves_it() {
    let catalog = catalog_with_exercises();
    let mut at_the_end = Vec::new();
    for listed in catalog.listed().iter().filter(|it| test_catalog::is_complete(it.about.name)) {
        let pattern = listed.about.name;
        for exercise in course::exercise::parse_all(pattern, listed.exercises_txt) {
            for suffix in ["", ".1", ".id.ada"] {
                let link = format!("{pattern}?exercise={}{suffix}", exercise.id);
                let session = Session::open(&catalog, Link::parse(&link)).expect("a run");
                if session.cursor() > 0 && session.cursor() == session.trace.last() {
                    at_the_end.push(format!("{}{suffix}", exercise.id));
                }
            }
        }
    }
    assert_eq!(at_the_end, ["stale-read", "stale-read.1", "two-clerks"]);

    let link = "quorum?exercise=stale-read.id.ada";
    let open = |text: &str| Session::open(&catalog, Link::parse(text)).expect("a run");
    let variant = open(link);
    assert_eq!(
        [variant.trace.record(variant.cursor() + 1).time],
        variant.teaching().times_named_in_task()[..]
    );
    assert_eq!(open(&format!("{link}&at=20")).cursor(), 20);
    assert_eq!(open(&format!("{link}&do=1640ms.read.D")).cursor(), 0);
}

const CUSTOM: &str = "quorum?n=3&r=1&w=1&latency=constant&skip=all&\
                   given=1ms.split.A.B,C~5ms.write.A.latex&goal=break.fresh&may=read.1";

/// Returns the index of the worksheet item that the lab shows at `link`, and whether visiting
/// `link` answers the item.
fn visit(link: &str) -> Option<(usize, bool)> {
    let (catalog, mut sheet) = (catalog_with_exercises(), sheet());
    sheet.items.push(Item::new("Own", Kind::of_link(Link::parse(CUSTOM))));
    let session = Session::open(&catalog, Link::parse(link)).expect("a known pattern");
    let at = session.teaching().worksheet_item_index(&sheet, "S1", None)?;
    Some((at, session.teaching().worksheet_answer(&catalog, &sheet.items[at], "S1").is_some()))
}

#[test]
fn students_see_a_chapter_with_the_name_of_its_lesson() {
    let catalog = catalog_with_exercises();
    for (pattern, title, shown) in [
        ("paxos", "Where it breaks", "Paxos: Where it breaks"),
        ("paxos", "Read about Paxos", "Read about Paxos"),
        ("2pc", "The pattern", "Two-phase commit: The pattern"),
        ("consistency", "Stale reads", "Consistency and CAP: Stale reads"),
        ("unknown", "The pattern", "The pattern"),
    ] {
        let item = Item::new(title, Kind::Chapter(Link::of(pattern)));
        assert_eq!(shown_title(&catalog, &item), shown);
    }
    assert_eq!(shown_title(&catalog, &sheet().items[1]), "A run");
}

#[test]
fn a_run_is_seen_at_its_last_note_or_its_end() {
    assert_eq!(visit("quorum?r=1&w=1"), Some((0, false)));
    assert_eq!(visit("quorum?r=1&w=1&at=end"), Some((0, true)));
    assert_eq!(visit("quorum?note=3.Why+wait%3F&at=2"), Some((1, false)));
    assert_eq!(visit("quorum?note=3.Why+wait%3F&at=3"), Some((1, true)));
    assert_eq!(visit("quorum?n=4"), None);
}

#[test]
fn only_a_solution_to_the_students_own_exercise_is_recorded() {
    let catalog = catalog_with_exercises();
    let solution = |student: &str| {
        let exercise = catalog.exercise(&sheet().items[2].link_for(student).expect("a link"));
        reference_solution(&exercise.expect("a variant")).expect("a solution").to_url_safe()
    };
    assert_eq!(visit("quorum?exercise=stale-read.id.s1"), Some((2, false)));
    assert_eq!(visit(&solution("s1")), Some((2, true)));
    assert_eq!(visit(&solution("s2")), None);
    let solved = format!("{CUSTOM}&do=40ms.read.B");
    assert_eq!(visit(&solved), Some((5, true)));
    assert_eq!(visit(&solved.replace("read.B", "read.A")), Some((5, false)));
    assert_eq!(visit(&solved.replace("break.fresh", "least.reads.1")), None);
    assert_eq!(visit(&solved.replace("latency=constant", "latency=uniform")), Some((5, false)));
}

#[test]
fn an_attempt_is_kept_until_a_solution_replaces_it() {
    let (catalog, sheet) = (catalog_with_exercises(), sheet());
    let attempt = |rest: &str| {
        let link = Link::parse(&format!("quorum?exercise=stale-read.id.s1{rest}"));
        Session::open(&catalog, link).expect("a known pattern").teaching().worksheet_attempt()
    };
    assert_eq!(attempt(""), None);
    let failed = attempt("&do=1ms.read.A").expect("an attempt");
    let mut work = Submission { student_id: "s1".into(), ..Submission::new(&sheet) };
    work.record(&sheet, 2, failed.clone());
    let mut work = Submission::from_link(&work.to_link()).expect("a valid hand-in");
    assert!(work.has_attempted(&sheet, 2) && !work.has_answered(&sheet, 2));
    work.record(&sheet, 2, submission().answers.remove(2));
    work.record(&sheet, 2, failed);
    assert!(work.has_answered(&sheet, 2) && !work.has_attempted(&sheet, 2));
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: effort::cases(200) as u32,
        rng_seed: RngSeed::Fixed(43),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn any_text_stays_text(
        pieces in prop::collection::vec(prop::sample::select(&[
            "&end=1", "&amp;", "%26", "%", "+", " x", "\nright y", "\n| z", "\n# z", "\n\n  z",
            "=3D", "<b>", "\"", ",", "\\", "~", "é", "😀", "\u{200b}",
            "https://a.example/#/worksheet?v=1",
        ][..]), 0..8),
    ) {
        let text = format!("{}.", pieces.concat().trim_start());
        let mut sheet = sheet();
        sheet.intro.clone_from(&text);
        let options = vec![text.clone(), "b".into()];
        sheet.items[3].kind = Kind::Choice { options, key: Some(0) };
        sheet.items[4].title.clone_from(&text);
        prop_assert_eq!(Worksheet::from_file(&sheet.to_file()), Ok(sheet.clone()));
        prop_assert_eq!(Worksheet::from_link(&sheet.to_link()), Ok(sheet.without_keys()));
        let work = Submission { answers: vec![Answer::Text(text)], ..submission() };
        prop_assert_eq!(Submission::from_link(&work.to_link()), Ok(work));
    }
}
