//! The questions of the interview page, their order and follow-ups, and the page's address.

use super::home::entries;
use super::read::{Item, Section, sections};
use super::whiteboard::Whiteboard;
use super::{Page, closing, designs, plan, text_lessons};
use course::catalog::Catalog;
use lesson::link::Link;
use saved_work::progress::{Point, Progress};
use sim::sorted::sort_by_key;

/// The reworded sentences of each answer. A line has a sentence's first words, and its original.
pub const REWORDED: &str = include_str!("texts/reworded.txt");

/// A question with its model answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The name of a lesson, or [`designs::TOPIC`].
    pub topic: &'static str,
    pub section: Section<'static>,
}

impl Question {
    /// Returns the question with this [id](Question::id).
    pub fn named(id: &str) -> Option<Question> {
        let topic = topics().into_iter().find(|topic| id.split('.').next() == Some(topic))?;
        let mut all = ["ask", "senior"].into_iter().flat_map(|kind| questions_of(topic, kind));
        all.find(|question| question.id() == id)
    }

    /// Returns the question's key in links and in the saved progress.
    pub fn id(&self) -> String {
        format!("{}.{}", self.topic, self.section.id)
    }

    /// Returns the key of each sentence of the answer. A [reworded](REWORDED) sentence keeps the
    /// key of its original, and with it the saved ticks.
    pub fn points(&self) -> Vec<Point> {
        let id = self.id();
        let reworded = sections(REWORDED).into_iter().find(|it| it.id == id).unwrap_or_default();
        let point = |item: &Item<'static>| {
            let entry = reworded.items.iter().find(|it| item.part(0).starts_with(it.part(0)));
            let original = entry.map_or(item.part(0), |it| it.part(1));
            Point::new(original, item.shown.first().map(|run| run.link))
        };
        self.section.items.iter().map(point).collect()
    }

    /// Whether it asks for a whole design, and is not one of its follow-ups.
    pub fn is_design(&self) -> bool {
        self.topic == designs::TOPIC && self.section.kind == "ask"
    }

    /// Returns a design question's diagram at the sentence with index `point`, or the finished one.
    pub fn whiteboard(&self, point: Option<usize>) -> Option<Whiteboard> {
        if self.is_design() { Whiteboard::of(self.section.id, point) } else { None }
    }

    /// Returns the senior questions of the patterns in the answer. An answer that combines patterns
    /// gets only the last one of each. A design has its own.
    pub fn follow_ups(&self) -> Vec<Question> {
        if self.topic == designs::TOPIC {
            return self.follow_ups_of_design();
        }
        let patterns = designs::patterns(&self.section);
        let seniors = patterns.iter().map(|pattern| questions_of(pattern, "senior"));
        if patterns.len() > 1 {
            seniors.filter_map(|mut all| all.pop()).filter(|other| other != self).collect()
        } else {
            seniors.flatten().filter(|other| other != self).collect()
        }
    }

    fn follow_ups_of_design(&self) -> Vec<Question> {
        let mut ids = designs::questions().into_iter().map(|design| design.id);
        let Some(design) = ids.find(|id| self.section.id.starts_with(id)) else {
            return Vec::new();
        };
        let mut all = questions_of(designs::TOPIC, "senior");
        all.retain(|other| other.section.id.starts_with(design) && other != self);
        all
    }
}

/// Returns the topics, starting with whole systems.
pub fn topics() -> Vec<&'static str> {
    let patterns = entries().into_iter().map(|it| it.pattern);
    let lessons = patterns.chain(text_lessons::NAMES.iter().copied());
    [designs::TOPIC].into_iter().chain(lessons).collect()
}

/// Returns the heading of a topic.
pub fn title(catalog: &Catalog, topic: &str) -> &'static str {
    let listed = catalog.listed().iter().find(|it| it.about.name == topic);
    let title = listed.map(|it| it.about.title).or_else(|| Some(Page::named(topic)?.title()));
    title.unwrap_or(designs::TITLE)
}

/// Returns a topic's questions of one kind, which is `ask` or `senior`.
pub fn questions_of(topic: &'static str, kind: &str) -> Vec<Question> {
    let all = match text_lessons::named(topic) {
        Some(lesson) => lesson.questions(),
        None if topic == designs::TOPIC => designs::with_follow_ups(),
        None => closing(topic),
    };
    let all = all.into_iter().filter(|section| section.kind == kind);
    all.map(|section| Question { topic, section }).collect()
}

/// Returns the questions to practice for `topic`. Without one, interleaves those of all topics,
/// in the order of the seven-day plan.
pub fn questions(topic: &str) -> Vec<Question> {
    let order = plan::order();
    let mut all = topics();
    sort_by_key(&mut all, |it| order.iter().position(|name| name == it).unwrap_or(order.len()));
    let chosen = all.into_iter().filter(|it| topic.is_empty() || *it == topic);
    let lists: Vec<_> = chosen.map(|topic| questions_of(topic, "ask")).collect();
    let rounds = lists.iter().map(Vec::len).max().unwrap_or(0);
    let round = |at: usize| lists.iter().filter_map(move |list| list.get(at).cloned());
    (0..rounds).flat_map(round).collect()
}

/// Returns the [`questions`] of `topic`, and those of their follow-ups that went badly.
pub fn questions_to_ask(topic: &str, progress: &Progress) -> Vec<Question> {
    let mut all = questions(topic);
    let failed = progress.answers.iter().filter(|answer| !answer.well);
    for question in failed.filter_map(|answer| Question::named(&answer.question)) {
        let leads_there = |first: &Question| first.follow_ups().contains(&question);
        if question.section.kind == "senior" && all.iter().any(leads_there) {
            all.push(question);
        }
    }
    all
}

/// The state of the page. It is all in the address, so that Back and a reload restore it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// The topic to practice, or empty for all.
    pub topic: String,
    /// `None` asks the question that is due.
    pub question: Option<Question>,
    /// The question that this one follows up on.
    pub after: Option<Question>,
    /// `None` hides the model answer.
    pub shown: Option<Shown>,
}

/// The picture that accompanies the model answer.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Shown {
    /// The finished whiteboard of a design question.
    Design,
    /// A run, by the index of its sentence and its index among that sentence's runs.
    Run(usize, usize),
}

/// The value of `point` for [`Shown::Design`].
const ALL_POINTS: &str = "all";

impl Place {
    /// Reads an address. Also returns the parts that name nothing, which are ignored.
    pub fn read(link: &Link) -> (Place, Vec<String>) {
        let topic = link.param("topic").filter(|topic| topics().contains(topic));
        let question = link.param("question").and_then(Question::named);
        let after = link.param("after").and_then(Question::named);
        let point = link.param("point").and_then(|text| read_point(text, question.as_ref()?));
        let sentence =
            link.param("sentence").and_then(|text| read_sentence(text, question.as_ref()?));
        let found = [
            ("topic", topic.is_some()),
            ("question", question.is_some()),
            ("after", after.is_some()),
            ("point", point.is_some()),
            ("sentence", sentence.is_some()),
        ];
        let unknown = found.into_iter().filter_map(|(name, is_found)| {
            let value = link.param(name).filter(|value| !is_found && !value.is_empty())?;
            Some(format!("{name}={value}"))
        });
        let topic = topic.unwrap_or_default().to_string();
        (Place { topic, question, after, shown: sentence.or(point) }, unknown.collect())
    }

    pub fn link(&self) -> Link {
        let point = self.shown.map(|shown| match shown {
            Shown::Design => ALL_POINTS.to_string(),
            Shown::Run(point, 0) => (point + 1).to_string(),
            Shown::Run(point, run) => format!("{}.{}", point + 1, run + 1),
        });
        // In a design, `point` counts the sentences of 0.7.0.
        let is_design = self.question.as_ref().is_some_and(Question::is_design);
        let name =
            if is_design && self.shown != Some(Shown::Design) { "sentence" } else { "point" };
        Link::of(Page::Interview.name())
            .with_param("topic", Some(&*self.topic).filter(|topic| !topic.is_empty()))
            .with_param("question", self.question.as_ref().map(Question::id).as_deref())
            .with_param("after", self.after.as_ref().map(Question::id).as_deref())
            .with_param(name, point.as_deref())
    }

    /// Returns the place that asks `question`, with the same topic to practice.
    pub fn asking(&self, question: &Question) -> Place {
        Place { topic: self.topic.clone(), question: Some(question.clone()), ..Place::default() }
    }

    /// Returns the place that reveals the model answer.
    pub fn comparing(&self) -> Place {
        if self.question.as_ref().is_some_and(Question::is_design) {
            Place { shown: Some(Shown::Design), ..self.clone() }
        } else {
            self.watching(0, 0)
        }
    }

    /// Returns the place that plays a run of a sentence.
    pub fn watching(&self, point: usize, run: usize) -> Place {
        Place { shown: Some(Shown::Run(point, run)), ..self.clone() }
    }
}

/// Parses the value of `point`. For a design, that is [`ALL_POINTS`] or a number of 0.7.0.
fn read_point(text: &str, question: &Question) -> Option<Shown> {
    if !question.is_design() {
        return read_sentence(text, question);
    }
    if text == ALL_POINTS {
        return Some(Shown::Design);
    }
    let (old, run) = indexes(text)?;
    let point = designs::successor(question.section.id, old)?;
    // The new sentence may have fewer runs.
    let last_run = question.section.items[point].shown.len().checked_sub(1)?;
    Some(Shown::Run(point, run.min(last_run)))
}

fn read_sentence(text: &str, question: &Question) -> Option<Shown> {
    let (point, run) = indexes(text)?;
    question.section.items.get(point)?.shown.get(run)?;
    Some(Shown::Run(point, run))
}

/// Parses `SENTENCE` or `SENTENCE.RUN`, which count from 1.
fn indexes(text: &str) -> Option<(usize, usize)> {
    let index = |number: &str| number.parse::<usize>().ok()?.checked_sub(1);
    let (point, run) = text.split_once('.').unwrap_or((text, "1"));
    Some((index(point)?, index(run)?))
}
