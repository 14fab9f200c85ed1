//! Checks that the texts are complete, and that they agree with the starters.

use super::{API, CARDS, task_texts};

#[test]
fn every_starter_handles_the_requests_that_its_task_lists() {
    for card in &CARDS {
        let task = task_texts(card.name).expect(card.name);
        let requests = task.requests.iter().filter(|(request, _)| !request.ends_with("the store"));
        for (request, _) in requests {
            let kind = request.split(' ').next().unwrap_or_default();
            assert!(task.starter_code.contains(&format!("on(\"{kind}\"")), "{}: {kind}", card.name);
        }
    }
}

#[test]
fn every_code_span_is_closed() {
    let tasks = CARDS.iter().filter_map(|card| task_texts(card.name));
    let texts = tasks.flat_map(|it| [&[it.text][..], &it.hints, it.guarantees].concat());
    for text in texts.chain(API.iter().flat_map(|entry| [entry.summary, entry.details])) {
        assert!(text.matches('`').count().is_multiple_of(2), "{text}");
    }
}

#[test]
fn the_manual_describes_every_name_and_challenge() {
    let manual = include_str!("../../../../docs/write-it-yourself.md");
    let names = API.iter().map(|entry| entry.signature).chain(CARDS.iter().map(|card| card.name));
    for name in names {
        assert!(manual.contains(&format!("`{name}`")), "{name}");
    }
}
