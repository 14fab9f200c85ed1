//! The guide's links to the charts of Measure that have the cards **What do you need?**.
//!
//! `texts/needs.txt` lists these charts, so that the guide's chunk needs no pattern's trade-offs.
//! The fields of a line are a label, a run, the chart's setting, and the ids of the comparisons
//! and of the problems in "Which pattern when?" that link to it. A summary links to all charts of
//! its pattern. `tests/guide/needs.rs` compares the list with the charts.

use super::read::{Item, sections};
use super::write::UrlContext;
use lesson::link::Link;
use maud::{Html, html};

const NEEDS: &str = include_str!("texts/needs.txt");

/// A chart that recommends values for a setting.
pub struct Chart {
    /// The decision, such as "Choose R and W".
    pub label: &'static str,
    /// A run in which the setting applies.
    pub run: Link,
    /// The setting's name in links.
    pub setting: &'static str,
    /// The ids of the problems and comparisons that link to the chart.
    pub linked_from: Vec<&'static str>,
}

/// Returns the charts of all patterns.
pub fn charts() -> Vec<Chart> {
    let chart = |item: Item<'static>| Chart {
        label: item.part(0),
        run: Link::parse(item.part(1)),
        setting: item.part(2),
        linked_from: item.part(3).split_whitespace().collect(),
    };
    sections(NEEDS).into_iter().flat_map(|section| section.items).map(chart).collect()
}

/// Renders the links to the charts that are `wanted`, or nothing if there are none.
pub(super) fn links(context: UrlContext, wanted: impl Fn(&Chart) -> bool) -> Html {
    let charts: Vec<Chart> = charts().into_iter().filter(wanted).collect();
    html! {
        @if !charts.is_empty() {
            p.needs data-test="needs" {
                b { "What do you need?" }
                @for chart in &charts {
                    @let tab = format!("measure.values-{}", chart.setting);
                    " " a href=(context.run_in_tab(&chart.run, tab)) { (chart.label) }
                }
            }
        }
    }
}
