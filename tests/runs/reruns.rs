//! Tests the runs with which **Measure** repeats the learner's own.

use lesson::Plot;
use lesson::link::Link;
use measure::survey::Survey;
use measure::variants::{ComparisonLine, VariantComparison};
use session::{Session, Set};
use test_catalog::catalog;

fn open(text: &str) -> Session {
    Session::open(&catalog(), Link::parse(text)).expect("a known pattern")
}

fn compared(session: &Session, name: &'static str) -> VariantComparison {
    let (lesson, settings) =
        (catalog().get(session.trace.pattern).expect("a pattern"), session.settings());
    let rerun = |text: Option<&str>| settings.rerun_with(name, text);
    let all = VariantComparison::following(None, lesson, &settings.measured_link(), name, &rerun);
    let mut all = all.expect("several values");
    while all.advance(lesson) {}
    all
}

fn line(all: &VariantComparison, label: &str) -> ComparisonLine {
    all.lines().into_iter().find(|line| line.label == label).expect(label)
}

fn texts(line: &ComparisonLine) -> Vec<&str> {
    line.cells.iter().flatten().map(|cell| cell.text.as_str()).collect()
}

fn chapter_2(w: &str) -> Session {
    open("quorum?note=chapter.2").update(&catalog(), Set::Param("w", Some(w.to_string())))
}

fn surveyed(session: &Session) -> Survey {
    let (lesson, settings) =
        (catalog().get(session.trace.pattern).expect("a pattern"), session.settings());
    let mut survey = Survey::new(lesson, &settings.measured_link(), Some("w"), 20)
        .with_row_links(|name, text| settings.survey_row(name, text));
    while survey.advance(lesson) {}
    survey
}

#[test]
fn other_seeds_leave_out_the_delays_that_the_story_added() {
    let means = |survey: &Survey| -> Vec<Option<f64>> {
        let plot = Plot::of("write_latency_ms");
        survey.rows().map(|row| row.summary(&plot).map(|it| it.mean)).collect()
    };
    let lesson = catalog().get("quorum").expect("a pattern");
    let mut plain = Survey::new(lesson, &Link::of("quorum"), Some("w"), 20);
    while plain.advance(lesson) {}
    assert!(!chapter_2("2").link.interventions.is_empty(), "the story delays messages");
    for w in ["1", "2", "3", "5"] {
        assert_eq!(means(&surveyed(&chapter_2(w))), means(&plain), "W = {w}");
    }
    assert_eq!(means(&plain)[4], None, "a clinic is down");
    let note = plain.missing_note(lesson, "write_latency_ms").expect("a reason");
    assert!(note.contains("no write was confirmed") && note.contains("20 of 20"), "{note}");
    assert_eq!(plain.missing_note(lesson, "writes"), None);
}

#[test]
fn each_value_has_the_run_that_choosing_it_opens() {
    let usual = compared(&chapter_2("3"), "w");
    for w in ["1", "2", "5"] {
        let session = chapter_2(w);
        let all = compared(&session, "w");
        assert_eq!(all.lines(), usual.lines(), "W = {w}");
        assert!(usual.all.iter().any(|it| it.link.same_run(&session.link)), "W = {w}");
    }
    let is_slowed = |it| usual.remarks(it).iter().any(|remark| remark.contains("story slows"));
    assert_eq!(
        usual.all.iter().map(is_slowed).collect::<Vec<_>>(),
        [true, true, false, false, false]
    );
    assert!(line(&usual, "Write latency, ms").missing_reason.is_some());
}

#[test]
fn the_readers_own_faults_stay_in_every_row() {
    let session = open("quorum?note=chapter.2&do=0.delay.A-B.1.40ms")
        .update(&catalog(), Set::Param("w", Some("2".to_string())));
    let row = session.settings().survey_row("w", "1").expect("a run");
    assert_eq!(row.interventions, ["0.delay.A-B.1.40ms"]);
}

#[test]
fn free_play_is_compared_over_its_whole_length() {
    let run = "failure-detector?workload=empty&delay=400ms&sigma_min=200ms&live=on&pause=3s\
               &do=12.8s.gc.S1.3000~18s.stop.S2";
    let all = compared(&open(&format!("{run}&at=24s")), "model");
    let found = line(&all, "Crashes that were found");
    assert_eq!(texts(&found)[..2], ["1", "1"]);
    let end = |at: &str| {
        let link = open(&format!("{run}&at={at}")).settings().measured_link();
        lesson::live::shown_time(&link).expect("an end").0 / 1_000_000
    };
    assert_eq!(end("1s"), end("24s"));
    assert!(end("200s") >= 200);
}

#[test]
fn a_learner_gets_plain_words_and_the_command_the_checkers() {
    let all = compared(&open("quorum?r=1&w=1"), "w");
    let lines = all.lines();
    assert!(
        lines.iter().flat_map(texts).all(|it| !it.contains("holds") && !it.contains("guaranteed"))
    );
    assert!(all.to_string().contains("not guaranteed"));
}
