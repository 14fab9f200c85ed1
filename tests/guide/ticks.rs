//! Checks that saved ticks stay with their sentences when an interview answer is edited.

use patternscope::guide::interview::{Question, REWORDED};
use patternscope::guide::read::sections;
use saved_work::progress::Reply;
use serde_json::{Value, json};

/// One reply to each question of 0.6.0, and to those on Paxos and isolation of 0.7.0, with every
/// sentence ticked in order.
const SAVED: &str = include_str!("saved_ticks.jsonl");

/// Returns the index of the sentence at which a saved tick is shown.
fn ticked_sentence(question: &Question, tick: &Value) -> Option<usize> {
    let saved = json!({ "question": question.id(), "ticks": [tick] });
    let reply: Reply = serde_json::from_value(saved).expect("a reply");
    let points = question.points();
    (0..points.len()).find(|at| reply.is_ticked(&points, *at))
}

#[test]
fn every_saved_tick_stays_with_its_sentence() {
    let mut lost = Vec::new();
    for line in SAVED.lines() {
        let reply: Value = serde_json::from_str(line).expect("JSON");
        let id = reply["question"].as_str().expect("an id");
        let question = Question::named(id).expect(id);
        for (at, tick) in reply["ticks"].as_array().expect("ticks").iter().enumerate() {
            // A match by run proves nothing, because another sentence may play that run now.
            let own = ticked_sentence(&question, &json!({ "words": tick["words"] }));
            if own.is_none() || ticked_sentence(&question, tick) != own {
                lost.push(format!("{id}, sentence {}", at + 1));
            }
        }
    }
    assert!(lost.is_empty(), "add to src/guide/texts/reworded.txt:\n{}", lost.join("\n"));
}

#[test]
fn every_rewording_names_one_sentence() {
    for section in sections(REWORDED) {
        let answer = Question::named(section.id).expect(section.id).section.items;
        for entry in &section.items {
            let named = answer.iter().filter(|it| it.part(0).starts_with(entry.part(0)));
            assert_eq!((named.count(), entry.parts.len()), (1, 2), "{}", entry.part(0));
        }
    }
}
