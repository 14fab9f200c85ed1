//! Checks that no sentence relies on a rule that is off. `reliances.txt` lists the passages that
//! are true only while a rule is on.

use super::{Falsehood, Text};
use lesson::SceneOptions;
use lesson::draw::Room;
use lesson::run::Trace;

/// A passage that relies on a rule.
#[derive(Copy, Clone, Debug, PartialEq)]
pub(super) struct Reliance {
    pub(super) rule: &'static str,
    pub(super) passage: &'static str,
}

pub(super) fn reliances(pattern: &str) -> Vec<Reliance> {
    let lines = include_str!("reliances.txt").lines();
    let section = lines.skip_while(|line| line.strip_prefix("# ") != Some(pattern)).skip(1);
    let rows = section.map_while(|line| line.split_once(" | "));
    rows.flat_map(|(rules, passage)| rules.split(' ').map(move |rule| Reliance { rule, passage }))
        .collect()
}

/// Returns the status line above the scene at the end of the run.
pub(super) fn status_line(trace: &Trace) -> String {
    let scene =
        trace.state_queries().scene(trace, trace.last(), Room::Wide, &SceneOptions::default());
    scene.and_then(|scene| scene.verdict_line).map(|(line, _)| line).unwrap_or_default()
}

pub(super) fn check(trace: &Trace, texts: &[Text<'_>]) -> Vec<Falsehood> {
    let mut all = reliances(trace.pattern);
    all.retain(|it| trace.algorithm.line(it.rule).is_some_and(|line| trace.algorithm.is_off(line)));
    if all.is_empty() {
        return Vec::new();
    }
    let status = status_line(trace);
    let find = |Reliance { rule, passage }| {
        let mut all = texts.iter().map(|text| text.words).chain([status.as_str()]);
        let text = all.find(|words| words.contains(passage))?.to_string();
        Some(Falsehood { why: format!("“{passage}” relies on {rule}, which is off"), text })
    };
    all.into_iter().filter_map(find).collect()
}
