//! The search index, and the button that opens the search. `static/search-match.js` searches the
//! index in the browser.
//!
//! `--pages` writes the index to a file. A development build has no such step, so there the page
//! calls [`index`] itself.
//!
//! `texts/not_covered.txt` lists common topics that the lab does not teach. Each line has a name,
//! the words that find it, the nearest pattern, and what that pattern has in common with it.
//!
//! `texts/synonyms.txt` has the words that people type and the lab does not use. Its lines are
//! lists of phrases, under one of these headings:
//!
//! - `# synonym`: the field's terms for what the lab calls otherwise. A piece of the titles that
//!   they find follows, and then the pattern of those titles.
//! - `# names NAME`: the abbreviations and products of a pattern. Beside other words, they stand
//!   for the pattern, as its title does. A product has only one pattern.
//! - `# topics NAME`: the industries, use cases and symptoms of a pattern or a page.
//! - `# cues KIND`: the words that ask for a pattern's `story`, `summary`, interview `questions`
//!   or `pseudocode`.
//!
//! If a query misses its place, add it to `tests/guide/search/cases.txt`, and a short phrase to
//! `texts/synonyms.txt`. A longer query that contains the phrase is then found too.
//! `static/search-rules.js` decides the ranking, and `cargo xtask test search` runs the cases.

mod labels;
mod pseudocode;
mod settings;

use super::comparisons::Comparison;
use super::header::FOR_TEACHERS;
use super::home::entries;
use super::interview::{Place, Question, questions_of};
use super::read::{ChartLink, Item, sections};
use super::reasons::{self, Explanation};
use super::recap::part_link;
use super::text_lessons::{self, TextLesson};
use super::write::strip_citations;
use super::{Page, closing, designs};
use challenges::texts::{CARDS, Card, task_texts};
use course::catalog::{Catalog, CatalogEntry};
use course::exercise::parse_all;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::storyboard::{Chapter, Part};
use maud::{Html, html};
use serde_json::{Value, json};
use session::page_names::TEACHERS;

const NOT_COVERED: &str = include_str!("texts/not_covered.txt");
const SYNONYMS: &str = include_str!("texts/synonyms.txt");

/// The button's icon, as SVG path data on a 16 × 16 grid.
pub const ICON: &str = "M7 2.5a4.5 4.5 0 1 0 .01 0zM10.3 10.3L14 14";

/// Renders a button that opens the search. `static/search-button.js` handles its clicks.
pub(crate) fn button(label: &str) -> Html {
    html! {
        button.button.search-button data-live=".top .search-button" aria-haspopup="dialog"
            aria-keyshortcuts="Control+K Meta+K" aria-label=(label) {
            svg.icon viewBox="0 0 16 16" aria-hidden="true" { path d=(ICON) {} }
            span { (label) }
            kbd aria-hidden="true" {}
        }
    }
}

/// A search result. The fields are described in `static/search-corpus.js`.
#[derive(Default)]
struct Entry {
    kind: &'static str,
    title: String,
    place: String,
    keywords: Vec<String>,
    names: Vec<String>,
    topics: Vec<String>,
    cues: Vec<String>,
    passages: Vec<String>,
    link: String,
    focus: Option<String>,
}

impl Entry {
    fn new(kind: &'static str, title: &str, link: &str) -> Entry {
        let link = Link::parse(link).to_url_safe();
        Entry { kind, title: title.to_string(), link, ..Entry::default() }
    }

    /// Makes the link open a tab of the drawer. A [`Link`] has no such part.
    fn in_tab(mut self, tab: &str) -> Entry {
        let separator = if self.link.contains('?') { '&' } else { '?' };
        self.link = format!("{}{separator}tab={tab}", self.link);
        self
    }

    /// Whether this is an entry or an interview question of `pattern` whose title contains `piece`.
    fn is_about(&self, piece: &str, pattern: &str) -> bool {
        if !self.title.to_lowercase().contains(&piece.to_lowercase()) {
            return false;
        }
        let is_its_question = self.link.contains(&format!("?question={pattern}."));
        is_its_question || Link::parse(&self.link).pattern == pattern
    }

    fn json(self) -> Value {
        let Entry { kind, title, place, keywords, names, topics, cues, mut passages, link, focus } =
            self;
        passages.retain(|passage| !passage.is_empty());
        let mut json = json!({
            "kind": kind, "title": title, "place": place, "keywords": keywords,
            "passages": passages, "link": link,
        });
        for (name, phrases) in [("names", names), ("topics", topics), ("cues", cues)] {
            if !phrases.is_empty() {
                json[name] = phrases.into();
            }
        }
        if let Some(selector) = focus {
            json["focus"] = selector.into();
        }
        json
    }
}

/// Returns the index as JSON. The code of every pattern must be loaded.
pub fn index(catalog: &Catalog) -> String {
    Value::from_iter(all(catalog).into_iter().map(Entry::json)).to_string()
}

fn all(catalog: &Catalog) -> Vec<Entry> {
    let mut all = not_covered(catalog);
    all.extend(reasons::terms().iter().map(term));
    all.extend(questions(designs::TOPIC, designs::TITLE));
    for card in entries() {
        let Some(listed) = find(catalog, card.pattern) else { continue };
        let Some(lesson) = catalog.get(card.pattern) else { continue };
        let chapters = lesson.storyboard().map_or(&[][..], |storyboard| storyboard.chapters);
        all.push(pattern(listed, &card));
        all.push(summary(listed));
        all.extend(practice(card.pattern, listed.about.title));
        all.extend(settings::of(lesson));
        all.extend(parts(listed, chapters));
        all.extend(experiments(lesson));
        all.extend(labels::of(catalog, lesson).into_iter().map(|it| label(listed, it)));
        all.extend(exercises(listed));
        all.extend(questions(card.pattern, listed.about.title));
        all.extend(run_table(listed));
        all.extend(charts(listed));
        all.extend(code(lesson));
    }
    for lesson in text_lessons::all() {
        all.extend(lesson_parts(lesson));
        all.extend(practice(lesson.name, lesson.title));
        all.extend(questions(lesson.name, lesson.title));
    }
    all.extend(CARDS.iter().map(challenge));
    all.extend(Page::all().into_iter().map(page));
    all.push(whole_systems());
    all.push(for_teachers());
    all.push(break_it());
    all.push(clock_example());
    all.extend(reasons::problems().iter().map(problem));
    let synonyms = sections(SYNONYMS).into_iter().filter(|section| section.kind == "synonym");
    for line in synonyms.flat_map(|section| section.items) {
        for entry in all.iter_mut().filter(|it| it.is_about(line.part(1), line.part(2))) {
            entry.keywords.extend(comma_separated(line.part(0)));
        }
    }
    all
}

fn find<'c>(catalog: &'c Catalog, pattern: &str) -> Option<&'c CatalogEntry> {
    catalog.listed().iter().find(|listed| listed.about.name == pattern)
}

fn comma_separated(text: &str) -> Vec<String> {
    text.split(", ").filter(|word| !word.is_empty()).map(str::to_string).collect()
}

/// Returns the phrases below the heading `# KIND ID` of `synonyms.txt`.
fn phrases(kind: &str, id: &str) -> Vec<String> {
    let own = sections(SYNONYMS).into_iter().filter(|it| it.kind == kind && it.id == id);
    own.flat_map(|section| section.items).flat_map(|line| comma_separated(line.part(0))).collect()
}

fn not_covered(catalog: &Catalog) -> Vec<Entry> {
    let topics = sections(NOT_COVERED).into_iter().flat_map(|section| section.items);
    let entries = topics.filter_map(|topic| {
        let card = entries().into_iter().find(|card| card.pattern == topic.part(2))?;
        let nearest = find(catalog, card.pattern)?.about.title;
        let title = format!("{}: not taught in this lab", topic.part(0));
        Some(Entry {
            keywords: comma_separated(topic.part(1)),
            passages: vec![format!("The nearest lesson is {nearest}. {}", topic.part(3))],
            ..Entry::new("missing", &title, &card.start().to_string())
        })
    });
    entries.collect()
}

/// Returns an entry that opens the first example of `explanation`, or else its place on its page.
fn explained(kind: &'static str, explanation: &Explanation) -> Entry {
    let link = explanation.example().unwrap_or_else(|| explanation.entry_link());
    Entry { passages: vec![explanation.text.clone()], ..Entry::new(kind, explanation.title, &link) }
}

fn term(term: &Explanation) -> Entry {
    Entry { keywords: comma_separated(term.item.part(2)), ..explained("term", term) }
}

fn problem(problem: &Explanation) -> Entry {
    let mut entry = explained("guide", problem);
    entry.passages.push(format!("Used by {}.", strip_citations(problem.item.part(5))));
    Entry { place: Page::Which.title().to_string(), ..entry }
}

fn page(page: Page) -> Entry {
    let compared = Comparison::named(page.name());
    let kind = if compared.is_some() { "comparison" } else { "guide" };
    let mut passages = vec![strip_citations(page.description())];
    passages.extend(compared.iter().flat_map(Comparison::passages));
    let keywords = text_lessons::named(page.name()).map(|lesson| lesson.name.to_string());
    let entry = Entry::new(kind, page.title(), page.name());
    let topics = phrases("topics", page.name());
    Entry { passages, keywords: keywords.into_iter().collect(), topics, ..entry }
}

fn sentence(item: &Item<'_>) -> String {
    strip_citations(item.part(0))
}

fn clock_example() -> Entry {
    let text = "Type a diagram of hosts and messages, and see the vector clock and the Lamport \
                timestamp of each event, and which events are concurrent.";
    let entry = Entry::new("guide", "The clocks of your own diagram", reasons::CLOCK_EXAMPLE);
    Entry { passages: vec![text.to_string()], ..entry }
}

fn whole_systems() -> Entry {
    let place = Place { topic: designs::TOPIC.to_string(), ..Place::default() };
    let titles: Vec<&str> = designs::questions().iter().map(|it| it.title).collect();
    Entry {
        topics: phrases("topics", designs::TOPIC),
        cues: phrases("cues", "questions"),
        passages: vec![titles.join(" ")],
        ..Entry::new("guide", "Design a whole system", &place.link().to_string())
    }
}

fn for_teachers() -> Entry {
    let text = "Present a story in a lecture, build a worksheet for your class, and mark hand-ins.";
    let entry = Entry::new("guide", FOR_TEACHERS, TEACHERS);
    Entry { passages: vec![text.to_string()], topics: phrases("topics", TEACHERS), ..entry }
}

fn break_it() -> Entry {
    let text = "Let the lab find a short run that fails with your settings. Every pattern has this \
                button under Guarantees.";
    let entry = Entry::new("guide", "Break it", "quorum").in_tab("guarantees");
    Entry { passages: vec![text.to_string()], ..entry }
}

/// Returns a challenge's entry. Its hints are left out, because they give the solution away.
fn challenge(card: &Card) -> Entry {
    let task = task_texts(card.name).map_or("", |task| task.text).replace('`', "");
    Entry {
        place: Page::Challenges.title().to_string(),
        passages: vec![card.summary.to_string(), task],
        ..Entry::new("challenge", card.title, &super::challenges::link(card))
    }
}

fn text_of(part: &Part) -> String {
    part.text_segments().map(|(piece, _)| piece).collect()
}

fn pattern(listed: &CatalogEntry, card: &super::home::Entry) -> Entry {
    let passages = vec![card.hook.to_string(), listed.about.idea.to_string()];
    let aliases = listed.aliases.iter().map(|(alias, _)| *alias).chain([card.pattern]);
    let entry = Entry::new("pattern", listed.about.title, &card.start().to_string());
    let mut topics = phrases("topics", card.pattern);
    topics.push(listed.about.scenario.to_string());
    let names = phrases("names", card.pattern);
    let keywords = aliases.map(str::to_string).collect();
    Entry { keywords, names, topics, cues: phrases("cues", "story"), passages, ..entry }
}

/// Returns a pattern's summary, which is found by each line but those of its questions.
fn summary(listed: &CatalogEntry) -> Entry {
    let about = listed.about;
    let mut passages = Vec::new();
    for section in closing(about.name) {
        let whole = |item: &Item<'_>| strip_citations(&item.parts.join(": "));
        let lines = section.items.iter().map(whole);
        match section.kind {
            "definition" | "advantages" | "limits" | "figures" => passages.extend(lines),
            "use" => passages.extend(lines.map(|line| format!("Use it when {line}."))),
            "wrong" => passages.extend(lines.map(|line| format!("“{}” {line}", section.title))),
            _ => {}
        }
    }
    passages.push("The one-minute answer, when to use it, its advantages and its limits.".into());
    let title = format!("Summary: {}", about.title);
    let entry = Entry::new("summary", &title, &session::summary_link(about.name).to_string());
    Entry { cues: phrases("cues", "summary"), passages, ..entry }
}

/// Returns the table of runs in a pattern's summary, which is found by its rows and columns.
fn run_table(listed: &CatalogEntry) -> Option<Entry> {
    let about = listed.about;
    let table = closing(about.name).into_iter().find(|section| section.kind == "table")?;
    let headings = table.items.iter().filter(|item| matches!(item.part(0), "column" | "row"));
    let headings: Vec<&str> = headings.map(|item| item.part(1)).collect();
    Some(Entry {
        place: about.title.to_string(),
        passages: vec![headings.join(" · ")],
        ..Entry::new("guide", table.title, &session::summary_link(about.name).to_string())
    })
}

/// Returns the charts that a pattern's summary links to, each with its first sentence there.
fn charts(listed: &CatalogEntry) -> Vec<Entry> {
    let mut all: Vec<Entry> = Vec::new();
    for item in closing(listed.about.name).iter().flat_map(|section| &section.items) {
        let is_new = |chart: &ChartLink<'_>| all.iter().all(|it| it.title != chart.title);
        let Some(chart) = item.chart.filter(is_new) else { continue };
        all.push(Entry {
            place: format!("{}, Measure", listed.about.title),
            passages: vec![sentence(item)],
            link: format!("/{}", chart.address),
            ..Entry::new("guide", chart.title, chart.address)
        });
    }
    all
}

/// Returns a pattern's pseudocode, and each name in it.
fn code(lesson: &dyn AnyLesson) -> Vec<Entry> {
    let about = lesson.about();
    let name = |name: pseudocode::Name| Entry {
        place: about.title.to_string(),
        passages: vec![name.lines.join(" · ")],
        ..Entry::new("code", &name.text, &name.link.to_url_safe()).in_tab("algorithm")
    };
    let title = format!("Pseudocode: {}", about.title);
    let listing = Entry {
        cues: phrases("cues", "pseudocode"),
        passages: vec!["The listing, which marks the lines that each event runs.".to_string()],
        ..Entry::new("code", &title, about.name).in_tab("algorithm")
    };
    [listing].into_iter().chain(pseudocode::names(lesson).into_iter().map(name)).collect()
}

/// Returns the entry that starts the interview questions of a lesson.
fn practice(topic: &'static str, title: &str) -> Option<Entry> {
    let first = questions_of(topic, "ask").into_iter().next()?;
    let link = Place { topic: topic.to_string(), ..Place::default() }.asking(&first).link();
    Some(Entry {
        cues: phrases("cues", "questions"),
        passages: vec!["Answer each question aloud, and compare with a model answer.".to_string()],
        ..Entry::new("question", &format!("Interview questions: {title}"), &link.to_string())
    })
}

fn parts(listed: &CatalogEntry, chapters: &[Chapter]) -> Vec<Entry> {
    let mut all = Vec::new();
    for (number, chapter) in (1..).zip(chapters) {
        all.extend(chapter.parts.iter().enumerate().map(|(index, part)| Entry {
            place: format!("{}, chapter {number}", listed.about.title),
            passages: vec![text_of(part), part.detail.to_string()],
            ..Entry::new(
                "part",
                part.title,
                &part_link(listed.about.name, chapter, index).to_url_safe(),
            )
        }));
    }
    all
}

fn lesson_parts(lesson: &TextLesson) -> impl Iterator<Item = Entry> {
    lesson.parts.iter().map(|part| Entry {
        place: format!("{}, part {}", lesson.title, part.number),
        keywords: part.teaches.iter().map(|word| word.to_string()).collect(),
        passages: [part.text, part.setup, part.detail].map(str::to_string).into(),
        ..Entry::new("part", part.title, &lesson.link(part.number).to_string())
    })
}

/// Returns the experiments. The first one under a heading is also found by that heading.
fn experiments(lesson: &dyn AnyLesson) -> impl Iterator<Item = Entry> {
    let about = lesson.about();
    lesson.tables().experiments.iter().filter(|experiment| !experiment.query.is_empty()).map(
        move |experiment| {
            let topic = lesson.tables().topics.iter().find(|topic| topic.id == experiment.id);
            Entry {
                place: about.title.to_string(),
                keywords: topic.iter().map(|topic| topic.title.to_string()).collect(),
                passages: vec![
                    experiment.watch.to_string(),
                    topic.map_or("", |it| it.text).to_string(),
                ],
                ..Entry::new(
                    "experiment",
                    experiment.title,
                    &session::experiment_link(lesson, experiment).to_url_safe(),
                )
            }
        },
    )
}

fn label(listed: &CatalogEntry, label: labels::Label) -> Entry {
    Entry {
        place: listed.about.title.to_string(),
        passages: vec![label.moment.to_string()],
        ..Entry::new("scene", &label.text, &label.link.to_url_safe())
    }
}

fn exercises(listed: &CatalogEntry) -> impl Iterator<Item = Entry> {
    let name = listed.about.name;
    parse_all(name, listed.exercises_txt).into_iter().map(move |exercise| {
        let known = (!exercise.standard_term.is_empty())
            .then(|| format!("Known as: {}.", exercise.standard_term));
        Entry {
            place: listed.about.title.to_string(),
            passages: vec![exercise.task, known.unwrap_or_default()],
            ..Entry::new("exercise", &exercise.title, &format!("{name}?exercise={}", exercise.id))
        }
    })
}

/// Returns the interview questions of a topic. Each opens with its answer.
fn questions(topic: &'static str, place: &str) -> Vec<Entry> {
    let entry = |question: Question| {
        let link = Place::default().asking(&question).comparing().link();
        Entry {
            place: place.to_string(),
            passages: question.section.items.iter().map(sentence).collect(),
            ..Entry::new("question", question.section.title, &link.to_string())
        }
    };
    ["ask", "senior"].into_iter().flat_map(|kind| questions_of(topic, kind)).map(entry).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::patterns::catalog;
    use session::Session;
    use std::sync::LazyLock;

    static ALL: LazyLock<Vec<Entry>> = LazyLock::new(|| all(&catalog()));

    fn of_kind(kind: &str) -> impl Iterator<Item = &'static Entry> {
        ALL.iter().filter(move |entry| entry.kind == kind)
    }

    fn open(entry: &Entry) -> Session {
        Session::open(&catalog(), Link::parse(&entry.link)).expect("a pattern")
    }

    #[test]
    fn every_kind_is_indexed_and_every_link_names_a_pattern_or_a_page() {
        let catalog = catalog();
        let count = |kind: &str| of_kind(kind).count();
        assert_eq!(count("pattern"), catalog.listed().len());
        assert_eq!(count("summary"), catalog.listed().len());
        assert_eq!(count("challenge"), CARDS.len());
        assert_eq!(count("missing"), sections(NOT_COVERED)[0].items.len());
        assert_eq!(count("comparison"), session::page_names::COMPARISON_IDS.len());
        for kind in ["term", "part", "experiment", "scene", "exercise", "question", "guide", "code"]
        {
            assert!(count(kind) >= 20, "{} of {kind}", count(kind));
        }
        for Entry { link, passages, .. } in ALL.iter() {
            let name = Link::parse(link).pattern;
            let is_page = Page::named(&name).is_some() || name == TEACHERS;
            assert!(catalog.get(&name).is_some() || is_page, "{link}");
            assert!(!passages.concat().is_empty() && !passages.concat().contains("[["), "{link}");
        }
    }

    #[test]
    fn a_story_part_opens_at_itself() {
        for entry in of_kind("part").step_by(effort::by_level(5, 1, 1)) {
            let link = Link::parse(&entry.link);
            let title = match text_lessons::named(&link.pattern) {
                Some(it) => it.part(it.number_in(&link).expect("a part")).map(|part| part.title),
                None => open(entry).story().part().map(|part| part.title),
            };
            assert_eq!(title, Some(entry.title.as_str()));
        }
    }

    #[test]
    fn a_label_opens_at_a_scene_that_draws_it() {
        assert!(of_kind("scene").any(|entry| entry.title == "Event stream"));
        for entry in of_kind("scene").step_by(effort::by_level(10, 1, 1)) {
            let session = open(entry);
            let drawn =
                labels::names(&session.trace, session.cursor(), &session.story().scene_options());
            assert!(drawn.contains(&entry.title), "{} at {}", entry.title, entry.link);
            assert_eq!(session.complaints().count(), 0, "{}", entry.link);
        }
    }

    #[test]
    fn a_name_of_the_pseudocode_opens_a_listing_that_has_it() {
        assert!(of_kind("code").any(|entry| entry.title == "nextIndex"));
        for entry in of_kind("code").filter(|entry| entry.cues.is_empty()) {
            let session = open(entry);
            let declared = &session.declared;
            let listing = session.trace.algorithm.text(&declared.params, &declared.values);
            assert!(listing.contains(&entry.title), "{} at {}", entry.title, entry.link);
            assert!(entry.link.ends_with("tab=algorithm"), "{}", entry.link);
            assert_eq!(session.complaints().count(), 0, "{}", entry.link);
        }
    }

    #[test]
    fn a_question_opens_with_its_answer() {
        for entry in of_kind("question").filter(|entry| entry.cues.is_empty()) {
            let (place, unknown) = Place::read(&Link::parse(&entry.link));
            assert!(place.shown.is_some() && unknown.is_empty(), "{}", entry.link);
        }
    }

    #[test]
    fn every_topic_is_indexed_for_exactly_one_page() {
        let indexed: Vec<&String> =
            ALL.iter().flat_map(|entry| entry.topics.iter().chain(&entry.names)).collect();
        for section in sections(SYNONYMS).iter().filter(|it| matches!(it.kind, "names" | "topics"))
        {
            for topic in phrases(section.kind, section.id) {
                let count = indexed.iter().filter(|it| it.eq_ignore_ascii_case(&topic)).count();
                assert_eq!(count, 1, "{topic} of {}", section.id);
            }
        }
        assert!(of_kind("pattern").all(|entry| !entry.topics.is_empty()));
    }

    #[test]
    fn every_synonym_finds_something() {
        for line in &sections(SYNONYMS)[0].items {
            assert!(ALL.iter().any(|it| it.is_about(line.part(1), line.part(2))), "{line:?}");
        }
    }
}
