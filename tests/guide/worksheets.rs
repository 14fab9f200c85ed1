//! Tests the ready-made worksheets. Every item must open. Each answer key, model answer and note
//! makes a claim, which a run in `worksheet_claims.txt` must show.

use crate::guide::{facts, opening_event};
use course::catalog::Catalog;
use course::exercise::assignment::is_practice_only;
use course::worksheet::{Item, Kind, Worksheet};
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::trace::Trace;
use patternscope::guide::read::{ExampleRun, sections};
use session::Session;
use std::sync::LazyLock;
use test_catalog::{builtin_worksheets, catalog, is_complete};

static CLAIMS: LazyLock<String> = LazyLock::new(|| crate::pattern_data("worksheet_claims.txt"));

/// Returns the ready-made worksheet that starts with a chapter of `lesson`.
fn ready(lesson: &dyn AnyLesson) -> Option<Worksheet> {
    let mut all =
        builtin_worksheets().map(|file| Worksheet::from_file(file).expect("a valid file"));
    let name = lesson.about().name;
    let is_own = |sheet: &Worksheet| sheet.items[0].link().is_some_and(|it| it.pattern == name);
    let sheet = all.find(is_own);
    assert!(sheet.is_some() || !is_complete(name), "{name} has no ready worksheet");
    sheet
}

fn open(catalog: &Catalog, item: &Item) -> Option<Session> {
    let link = catalog.normalize(item.link_for("s123")?);
    Some(Session::open(catalog, link).expect("a known pattern"))
}

#[test]
fn every_item_of_a_ready_worksheet_opens() {
    let catalog = catalog();
    for lesson in catalog.iter() {
        let Some(sheet) = ready(lesson) else { continue };
        for item in &sheet.items {
            let Some(session) = open(&catalog, item) else { continue };
            let title = item.title.as_str();
            assert_eq!(item.unknown_target_error(&catalog), None, "{title}");
            assert!(session.trace.complaints.is_empty(), "{title}");
            match &item.kind {
                Kind::Chapter(_) => assert_eq!(session.chapter().map(|it| it.1.title), Some(title)),
                Kind::Run(link) => {
                    assert_eq!(session.reading.notes().len(), link.notes.len(), "{title}")
                }
                _ => {
                    let id = session.link.exercise.as_deref().expect("a built-in exercise");
                    assert!(!is_practice_only(lesson.tables().exercises, id), "{title}");
                    assert_eq!(session.exercise().map(|it| it.title.as_str()), Some(title));
                    assert!(
                        session.teaching().attempt().is_some_and(|it| !it.is_solved()),
                        "{title}"
                    );
                }
            }
        }
    }
}

/// Returns the keys, model answers and notes of `item`.
fn claims(catalog: &Catalog, item: &Item) -> Vec<String> {
    match &item.kind {
        Kind::Choice { options, key } => vec![options[key.expect("a key")].clone()],
        Kind::Text { key } => vec![key.clone()],
        _ => {
            let session = open(catalog, item).expect("an item with a link");
            session.reading.notes().iter().map(|note| note.text.clone()).collect()
        }
    }
}

/// Checks one of the guide's facts, or `promises ID` or `does-not-promise ID` for a guarantee.
fn false_facts(trace: &Trace, at: u32, fact: &str) -> Vec<String> {
    let Some((verb @ ("promises" | "does-not-promise"), id)) = fact.split_once(' ') else {
        return facts::false_facts(trace, at, fact);
    };
    let verdict = trace.verdicts.iter().find(|it| it.id == Some(id)).expect("a guarantee");
    let is_wrong = verdict.promised.is_ok() != (verb == "promises");
    is_wrong.then(|| format!("{fact}: {:?}", verdict.promised)).into_iter().collect()
}

#[test]
fn runs_show_what_the_keys_and_notes_of_ready_worksheets_claim() {
    let (catalog, sections) = (catalog(), sections(&CLAIMS));
    let mut errors = Vec::new();
    for lesson in catalog.iter() {
        let name = lesson.about().name;
        let Some(sheet) = ready(lesson) else { continue };
        let checked = &sections.iter().find(|it| it.kind == name).expect("a section").items;
        let claimed: Vec<String> =
            sheet.items.iter().flat_map(|item| claims(&catalog, item)).collect();
        assert_eq!(claimed, checked.iter().map(|item| item.part(0)).collect::<Vec<_>>(), "{name}");
        assert!(checked.iter().all(|item| !item.shown.is_empty()), "{name}: a claim has no run");
        for ExampleRun { link: text, facts } in checked.iter().flat_map(|item| &item.shown) {
            let link = Link::parse(text);
            let trace = lesson.run(&link);
            let at = opening_event(&trace, &link);
            let why = facts.split(';').flat_map(|fact| false_facts(&trace, at, fact.trim()));
            let why = why.chain(trace.complaints.iter().map(ToString::to_string));
            errors.extend(why.map(|why| format!("{text}\n  {why}")));
        }
    }
    assert!(errors.is_empty(), "\n{}", errors.join("\n"));
}
