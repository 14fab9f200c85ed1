//! Collects the names that a pattern's cause templates may use, from its declarations and its runs.

use lesson::AnyLesson;
use lesson::link::Link;
use session::evidence::{Kind, Name};
use std::collections::BTreeSet;

/// The verbs of the faults and repairs that every pattern has.
const FAULT_VERBS: [&str; 14] = [
    "crash", "restart", "pause", "resume", "split", "cut", "heal", "clock", "disk", "drop", "dup",
    "delay", "hold", "deliver",
];

#[derive(Default)]
pub struct Vocabulary {
    facts: BTreeSet<&'static str>,
    messages: BTreeSet<String>,
    /// The labels of messages and the values of arguments, in which `with` searches.
    labels: BTreeSet<String>,
    nodes: BTreeSet<String>,
    lines: BTreeSet<&'static str>,
    guarantees: BTreeSet<&'static str>,
    metrics: BTreeSet<&'static str>,
    verbs: BTreeSet<&'static str>,
    /// Each setting's name, alone and with each of its options or values.
    settings: BTreeSet<String>,
}

impl Vocabulary {
    /// Returns the names in the runs of `links`.
    pub fn of(lesson: &dyn AnyLesson, links: impl Iterator<Item = Link>) -> Vocabulary {
        let (mut all, params) = (Vocabulary::default(), lesson.params());
        all.verbs.extend(FAULT_VERBS);
        for param in params.iter() {
            all.settings.insert(param.name.to_string());
            if let lesson::Kind::Choice(options) = param.kind {
                all.settings.extend(options.iter().map(|(it, _)| format!("{}={it}", param.name)));
            }
        }
        for link in links {
            let (trace, values) = (lesson.run(&link), params.resolve(&link.params).0);
            all.facts.extend(trace.records.iter().flat_map(|it| &it.notes).map(|it| it.fact_id));
            all.facts.extend(trace.derived_facts().iter().map(|it| it.id));
            for message in &trace.messages {
                all.messages.insert(message.type_name().to_string());
                all.labels.insert(message.label.clone());
            }
            all.labels.extend(link.interventions.iter().cloned());
            all.nodes.extend(trace.cast.iter().map(|it| it.code.clone()));
            all.lines.extend(trace.algorithm.lines().map(|it| it.id));
            all.guarantees.extend(trace.verdicts.iter().map(|it| it.name));
            all.metrics.extend(trace.metrics.iter().map(|it| it.name));
            all.verbs.extend(lesson.commands(&values).iter().map(|it| it.verb));
            let value =
                |it: &lesson::Param| format!("{}={}", it.name, it.text(values.get(it.name)));
            all.settings.extend(params.iter().map(value));
        }
        all
    }

    pub fn knows(&self, name: Name) -> bool {
        match name {
            Name::Node(code) => self.nodes.contains(code),
            Name::Label(part) => self.labels.iter().any(|label| label.contains(part)),
            Name::Id(Kind::Fact, id) => self.facts.contains(id),
            Name::Id(Kind::Sent | Kind::Got | Kind::Lost | Kind::Ended, id) => {
                self.messages.contains(id)
            }
            Name::Id(Kind::Line | Kind::Off, id) => self.lines.contains(id),
            Name::Id(Kind::Failure | Kind::Breaks, id) => self.guarantees.contains(id),
            Name::Id(Kind::Over | Kind::Under, id) => self.metrics.contains(id),
            Name::Id(Kind::My | Kind::Given, id) => self.verbs.contains(id),
            Name::Id(Kind::Set, id) => self.settings.contains(id),
            Name::Id(..) => false,
        }
    }
}
