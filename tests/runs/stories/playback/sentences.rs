//! Checks that the sentences of a chapter's events are short, and use the names in the picture.

use super::*;
use lesson::run::Trace;
use lesson::run::trace::Record;
use session::{Move, NarrationSource, Play, Subtitle};
use sim::NodeId;

const WORDS_MAX: usize = 25;

fn sentence(record: &Record) -> String {
    record.notes.iter().fold(record.text.clone(), |all, note| all + " " + &note.text)
}

#[test]
fn no_sentence_of_a_chapter_has_more_than_25_words() {
    check_patterns(|lesson| {
        let parts = lesson.storyboard().unwrap().chapters.iter().flat_map(|it| it.parts);
        let further = parts.filter_map(|part| Some(part.further_run(lesson.about().name)?.0));
        let mut faults = Vec::new();
        for link in chapters(lesson).into_iter().chain(further) {
            let trace = lesson.run(&link);
            let long = trace.records.iter().map(sentence);
            let long = long.filter(|text| text.split(' ').count() > WORDS_MAX);
            faults.extend(long.map(|text| format!("{link}: {text}")));
        }
        faults
    });
}

/// Returns the nodes that `text` names, but that `scene` does not show.
pub fn absent_names(scene: &Scene, trace: &Trace, text: &str) -> Vec<String> {
    let drawn: Vec<_> = scene.items.iter().flat_map(Item::texts).map(|it| &it.content).collect();
    let mut absent = Vec::new();
    for (node, info) in (0..).map(NodeId).zip(&trace.cast) {
        let is_shown = scene.node(node).is_some() || drawn.iter().any(|it| names(it, &info.name));
        if names(text, &info.name) && !is_shown {
            absent.push(format!("{} in “{text}”", info.name));
        }
    }
    absent
}

fn names(text: &str, name: &str) -> bool {
    let (text, name) = (text.to_lowercase(), name.to_lowercase());
    text.split(&name).skip(1).any(|rest| !rest.starts_with(char::is_alphanumeric))
}

#[test]
fn a_step_names_only_nodes_that_its_scene_shows() {
    check_patterns(|lesson| {
        let all = chapters(lesson).into_iter().flat_map(|link| steps(LAPTOP, &link));
        let absent = |step: Session| {
            let text = sentence(step.trace.record(step.cursor()));
            let names =
                absent_names(&step.inspector().scene(Room::Wide).unwrap(), &step.trace, &text);
            names.into_iter().map(move |name| format!("{}: {name}", step.link))
        };
        all.filter(|it| it.story().narration_source() == NarrationSource::Step)
            .flat_map(absent)
            .collect()
    });
}

#[test]
fn a_burst_of_reports_is_cut_short_but_keeps_each_kind() {
    let start = at("failure-detector?workload=empty&do=5200ms.freeze.M.5000");
    let events = 0..=start.trace.last();
    let burst = events.max_by_key(|event| start.trace.record(*event).notes.len()).unwrap();
    let session = press(&start, Move::To(burst));
    let all = &session.trace.record(burst).notes;
    let text = session.playback().event_sentence();
    let shown: Vec<_> = all.iter().filter(|note| text.contains(&note.text)).collect();
    let (_, omitted) = text.rsplit_once("(And ").unwrap();
    let omitted: usize = omitted.split(' ').next().unwrap().parse().unwrap();
    assert!(2 * omitted > all.len() && text.split(". ").count() < omitted);
    assert!(all.iter().all(|note| shown.iter().any(|it| it.fact_id == note.fact_id)));
}

#[test]
fn a_subtitle_sums_up_a_list_and_counts_what_it_names() {
    let text = |link: &str| super::ways::words(&at(link)).unwrap();
    assert_eq!(
        text("federated-query?chapter=1&at=59"),
        "The central database requests 8 tables to copy."
    );
    let repairs = text("quorum?chapter=2&at=21");
    assert!(names(&repairs, "Clinic D") && names(&repairs, "Clinic E"), "{repairs}");
    assert_ne!(press(&at("federated-query?chapter=2&replicas=1&at=48"), Play::Step).cursor(), 49);
    assert!(text("sharding?chapter=2&nodes=5&at=8").contains("no cart to move"));
}

#[test]
fn the_line_below_the_scene_does_not_repeat_a_part() {
    let start = at("quorum");
    assert_eq!(start.playback().subtitle(LAPTOP), Subtitle::NotStarted);
    let next = watch(&start, Action::Play(Play::NextPart)).1;
    assert_eq!(next.playback().subtitle(LAPTOP), Subtitle::Part);
}
