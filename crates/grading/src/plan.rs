//! Parses what the lecturer asks to grade: either a worksheet or a list of up to 63 exercises. A
//! mix of the two is rejected, and so is a student's hand-in. Each listed exercise is worth the
//! default points from `crates/course/src/worksheet/item.rs`. The limit is in `links/mod.rs`.
//! A challenge's link has the test that students see, unless it names another.

use crate::Repeats;
use crate::links::{LINKS_MAX, find_all};
use crate::list::List;
use course::catalog::Catalog;
use course::challenge;
use course::exercise::assignment::base_name;
use course::worksheet::{Item, Kind, Submission, Worksheet};
use lesson::link::Link;

/// The tasks to grade.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    pub(crate) sheet: Worksheet,
    /// The hash by which hand-ins identify the worksheet, or `None` if the plan is a list of
    /// exercises.
    pub(crate) fingerprint: Option<String>,
}

impl Plan {
    /// Parses a worksheet's file or link, or links to exercises. The error is a message for the
    /// user.
    pub fn parse(text: &str) -> Result<Plan, String> {
        Plan::from_parts(&[text.to_string()])
    }

    /// Like [`Plan::parse`], for several texts.
    pub fn from_parts(texts: &[String]) -> Result<Plan, String> {
        let mut links = Vec::new();
        for text in texts {
            if Worksheet::is_file(text) || Worksheet::is_link(text) {
                if texts.len() > 1 {
                    return Err("a worksheet is graded by itself, without other exercises".into());
                }
                let read = if Worksheet::is_file(text) {
                    Worksheet::from_file
                } else {
                    Worksheet::from_link
                };
                let sheet =
                    read(text).map_err(|why| format!("the worksheet cannot be read: {why}"))?;
                return Ok(Plan { fingerprint: Some(sheet.fingerprint()), sheet });
            }
            if Submission::is_link(text) {
                return Err(
                    "the link is a student's hand-in, but grading needs the worksheet".into()
                );
            }
            links.extend(links_in(text));
        }
        if links.len() >= LINKS_MAX {
            return Err(format!("at most {} exercises can be graded at once", LINKS_MAX - 1));
        }
        let mut items: Vec<Item> = Vec::new();
        for link in links {
            let item = Item::new("", Kind::Exercise(link)).with_latest_test();
            if !items.contains(&item) {
                items.push(item);
            }
        }
        Ok(Plan { sheet: Worksheet { items, ..Worksheet::default() }, fingerprint: None })
    }

    /// Whether `text` starts as a class list does, with a column of names or IDs.
    pub fn is_class_list(text: &str) -> bool {
        let mut list = List::default();
        list.read(text, &[], 10);
        !Worksheet::is_file(text)
            && list.columns.len() > 1
            && list.columns.iter().any(|column| column.is_identifying())
    }

    /// Whether the file `text` adds to this plan, as opposed to holding hand-ins. It does if it has
    /// only unsolved links to other exercises, or if it is a worksheet.
    pub fn is_extended_by(&self, catalog: &Catalog, text: &str) -> bool {
        let name = |link: &Link| {
            let link = catalog.resolve_alias(link.clone());
            (link.pattern, link.exercise.as_deref().map(base_name).map(str::to_string), link.goal)
        };
        let is_task = |text: &str| {
            let link = Link::parse(text);
            let is_solution = !link.interventions.is_empty()
                || link.exercise.is_some() && !link.params.is_empty();
            let is_known =
                self.sheet.items.iter().filter_map(Item::link).any(|it| name(it) == name(&link));
            !is_solution && !is_known && (link.exercise.is_some() || link.goal.is_some())
        };
        let links = find_all(text);
        let has_only_tasks =
            !links.is_empty() && links.into_iter().all(|span| is_task(&text[span]));
        self.fingerprint.is_none()
            && (Worksheet::is_file(text) || has_only_tasks && !Plan::is_class_list(text))
    }

    /// Returns the names of the patterns whose engines grading needs.
    pub fn patterns(&self, catalog: &Catalog) -> Vec<&'static str> {
        let exercises = self.sheet.items.iter().filter(|item| item.kind.is_graded());
        let links = exercises.filter_map(Item::link).map(|it| catalog.resolve_alias(it.clone()));
        let names: Vec<String> = links.map(|link| link.pattern).collect();
        let all = catalog.listed().iter().map(|listed| listed.about.name);
        all.chain([challenge::PATTERN_NAME])
            .filter(|name| names.iter().any(|it| it == name))
            .collect()
    }

    /// Returns the rule for repeated hand-ins unless the lecturer chooses one. If there are
    /// choices, the best hand-in would reward a student who tries every option.
    pub(crate) fn default_repeats(&self) -> Repeats {
        let has_choices = self.sheet.items.iter().any(|it| matches!(it.kind, Kind::Choice { .. }));
        if has_choices { Repeats::Last } else { Repeats::Best }
    }

    /// Prefixes `sentence` with an item's `number`, unless a single exercise is being graded.
    pub(crate) fn with_item_number(&self, number: usize, sentence: &str) -> String {
        if self.is_single() { sentence.to_string() } else { format!("Item {number}: {sentence}") }
    }

    /// Whether this is one exercise, as opposed to several or a worksheet.
    pub(crate) fn is_single(&self) -> bool {
        self.fingerprint.is_none() && self.sheet.items.len() == 1
    }
}

fn links_in(text: &str) -> Vec<Link> {
    // If there is at most one link, parse the whole text, because `Link::parse` repairs spaces and
    // line breaks within a link.
    match find_all(text).as_slice() {
        [] | [_] => vec![Link::parse(text)],
        spans => spans.iter().map(|span| Link::parse(&text[span.clone()])).collect(),
    }
}

/// Returns the links in `text` with the first test for each challenge that names none, or `None` if
/// there is no such challenge.
pub(crate) fn with_first_test(text: &str) -> Option<String> {
    if Worksheet::is_file(text) || Worksheet::is_link(text) {
        return None;
    }
    let links = links_in(text);
    let pinned = |link: &Link| challenge::with_stated_test(link.clone()).to_url_safe();
    let lines: Vec<String> = links.iter().map(|link| format!("#{}", pinned(link))).collect();
    links.iter().any(challenge::lacks_test).then(|| lines.join("\n"))
}
