//! Parses the guide's text files. A file consists of headings, items and links. Each link opens a
//! run that demonstrates an item.
//!
//! This example has one line of each kind:
//!
//! ```text
//! # ask choose | How do you choose R and W?
//! R = 3 and W = 3 is the usual choice.
//! > quorum?at=20 | answered at D; E is down
//! @ Quorums during an outage | quorum?tab=measure.values-r~down:1
//! ```
//!
//! - A line that starts with `#` is a heading. It has a kind (`ask`), an id (`choose`) and, after
//!   the `|`, a title.
//! - A plain line is an item. If it has several fields, ` | ` separates them.
//! - A line that starts with `>` is a run that demonstrates the item above it. It has a link and,
//!   after the `|`, the facts that are expected of the run.
//! - A line that starts with `@` is a chart that measures the item above it, with its title and its
//!   address.
//!
//! `tests/guide` opens every run and checks its expected facts.

/// A heading and the items below it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Section<'t> {
    /// The kind of section, such as `ask`.
    pub kind: &'t str,
    /// A stable id, such as the key under which the page stores the reader's progress on an
    /// interview question. May be empty.
    pub id: &'t str,
    /// The title. May be empty.
    pub title: &'t str,
    /// The items.
    pub items: Vec<Item<'t>>,
}

/// A line of text, and the runs that demonstrate it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Item<'t> {
    /// The fields of the line. There is at least one.
    pub parts: Vec<&'t str>,
    /// The runs that demonstrate the line.
    pub shown: Vec<ExampleRun<'t>>,
    /// The chart that measures the line.
    pub chart: Option<ChartLink<'t>>,
}

/// A chart of the tab Measure.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct ChartLink<'t> {
    /// The text of the link, and the title of its search result.
    pub title: &'t str,
    /// The address without `#/`, in URL-safe form. It has `tab=`, so it is no `Link`.
    pub address: &'t str,
}

/// A run that demonstrates an item.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct ExampleRun<'t> {
    /// The run, as a link without `#/`.
    pub link: &'t str,
    /// The expected facts, which `tests/guide` checks.
    pub facts: &'t str,
}

impl<'t> Item<'t> {
    /// Returns the field at index `at`, or `""` if there is none.
    pub fn part(&self, at: usize) -> &'t str {
        self.parts.get(at).copied().unwrap_or_default()
    }
}

/// Parses `text` into sections. Lines before the first heading form a section with an empty kind.
pub fn sections(text: &str) -> Vec<Section<'_>> {
    let mut all = vec![Section::default()];
    for line in text.lines().map(str::trim).filter(|line| !line.is_empty()) {
        if let Some(heading) = line.strip_prefix("# ") {
            let (name, title) = heading.split_once(" | ").unwrap_or((heading, ""));
            let (kind, id) = name.split_once(' ').unwrap_or((name, ""));
            all.push(Section { kind, id, title, items: Vec::new() });
            continue;
        }
        let Some(section) = all.last_mut() else { continue };
        let chart = line.strip_prefix("@ ").and_then(|chart| chart.split_once(" | "));
        if let (Some((title, address)), Some(item)) = (chart, section.items.last_mut()) {
            item.chart = Some(ChartLink { title, address });
            continue;
        }
        match (line.strip_prefix("> "), section.items.last_mut()) {
            (Some(run), Some(item)) => {
                let (link, facts) = run.split_once(" | ").unwrap_or((run, ""));
                item.shown.push(ExampleRun { link, facts });
            }
            _ => section.items.push(Item {
                parts: line.split(" | ").map(str::trim).collect(),
                ..Item::default()
            }),
        }
    }
    all.retain(|section| !section.kind.is_empty() || !section.items.is_empty());
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sections_items_and_runs_are_parsed() {
        let text = "first\n\n# ask how | How?\nSo. | Or so.\n> quorum?at=2 | fact=saved; E is up\n\
                    > lease\n# use\n";
        let all = sections(text);
        assert_eq!(all.iter().map(|one| one.kind).collect::<Vec<_>>(), ["", "ask", "use"]);
        let item = &all[1].items[0];
        assert_eq!((all[1].id, all[1].title), ("how", "How?"));
        assert_eq!((item.part(0), item.part(1), item.part(2)), ("So.", "Or so.", ""));
        let shown = [
            ExampleRun { link: "quorum?at=2", facts: "fact=saved; E is up" },
            ExampleRun { link: "lease", facts: "" },
        ];
        assert_eq!(item.shown, shown);
        assert_eq!(sections(""), []);
    }
}
