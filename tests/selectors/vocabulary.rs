//! Collects the names that a pattern's selectors may use, from its declarations and its runs.

use lesson::AnyLesson;
use lesson::link::Link;
use lesson::select::{FAULTS, KINDS};
use std::collections::{BTreeMap, BTreeSet};
use testing::support::{Rules, VERBS, nemesis, stories};

/// The most random runs in which a name is looked for, and the most events of each.
pub const RANDOM_RUNS: u64 = 200;
pub const EVENTS_MAX: u32 = 600;

/// A set of names.
#[derive(Copy, Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Noun {
    Kind,
    Fault,
    Fact,
    Condition,
    DerivedFact,
    Message,
    /// The labels of messages and the interventions' texts, of which any part is a name.
    Label,
    Node,
    Line,
    Guarantee,
    Part,
    Metric,
    Verb,
    /// Each setting's name, alone and with each of its options or values.
    Setting,
}

/// The names in a pattern's runs. It simulates only as many runs as it needs to find a name.
pub struct Vocabulary<'l> {
    lesson: &'l dyn AnyLesson,
    /// The runs that it has not read, each with its limit of events.
    unread: Box<dyn Iterator<Item = (Link, u32)> + 'l>,
    names: BTreeMap<Noun, BTreeSet<String>>,
}

impl<'l> Vocabulary<'l> {
    /// Returns the names in the runs of `links`, of the experiments, and of random faults.
    pub fn of(lesson: &'l dyn AnyLesson, links: Vec<Link>) -> Vocabulary<'l> {
        let prepared = links.into_iter().chain(stories(lesson));
        let random = (0..RANDOM_RUNS).map(|it| nemesis::schedule(lesson, Rules::MaybeOff, it, 200));
        let unread = (prepared.map(|link| (link, lesson::run::limits::EVENTS_MAX)))
            .chain(random.map(|link| (link, EVENTS_MAX)));
        let mut all = Vocabulary { lesson, unread: Box::new(unread), names: BTreeMap::new() };
        all.add(Noun::Kind, KINDS.map(|it| it.0));
        all.add(Noun::Fault, FAULTS.map(|it| it.0));
        all.add(Noun::Verb, VERBS);
        for param in lesson.params().iter() {
            all.add(Noun::Setting, [param.name]);
            if let lesson::Kind::Choice(options) = param.kind {
                all.add(Noun::Setting, options.iter().map(|it| format!("{}:{}", param.name, it.0)));
            }
        }
        all
    }

    /// Whether one of `nouns` has `name`.
    pub fn knows(&mut self, nouns: &[Noun], name: &str) -> bool {
        let is_name = |own: &str| own == name || nouns == [Noun::Label] && own.contains(name);
        while !self.names(nouns).any(is_name) {
            let Some((link, limit)) = self.unread.next() else { return false };
            self.read(&link, limit);
        }
        true
    }

    /// Returns the names of `nouns` in the runs that it has read.
    pub fn names(&self, nouns: &[Noun]) -> impl Iterator<Item = &str> {
        nouns.iter().filter_map(|noun| self.names.get(noun)).flatten().map(String::as_str)
    }

    fn add(&mut self, noun: Noun, names: impl IntoIterator<Item = impl ToString>) {
        self.names.entry(noun).or_default().extend(names.into_iter().map(|it| it.to_string()));
    }

    fn read(&mut self, link: &Link, limit: u32) {
        let (trace, params) = (self.lesson.run_within(link, limit), self.lesson.params());
        let values = params.resolve(&link.params).0;
        self.add(Noun::Fact, trace.records.iter().flat_map(|it| &it.notes).map(|it| it.fact_id));
        self.add(Noun::Condition, trace.condition_names().unwrap_or_default());
        self.add(Noun::DerivedFact, trace.derived_facts().iter().map(|it| it.id));
        self.add(Noun::Message, trace.messages.iter().map(|it| it.type_name()));
        self.add(Noun::Label, trace.messages.iter().map(|it| it.label.replace(' ', "_")));
        self.add(Noun::Label, &link.interventions);
        self.add(Noun::Node, trace.cast.iter().map(|it| &it.code));
        self.add(Noun::Node, trace.cast.iter().map(|it| it.kind.replace(' ', "-")));
        self.add(Noun::Line, trace.algorithm.lines().map(|it| it.id));
        self.add(Noun::Guarantee, trace.verdicts.iter().map(|it| it.name));
        self.add(Noun::Part, trace.parts.iter().map(|it| it.name));
        self.add(Noun::Metric, trace.metrics.iter().map(|it| it.name));
        self.add(Noun::Verb, self.lesson.commands(&values).iter().map(|it| it.verb));
        let value = |it: &lesson::Param| format!("{}:{}", it.name, it.text(values.get(it.name)));
        self.add(Noun::Setting, params.iter().map(value));
    }
}
