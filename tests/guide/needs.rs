//! Compares the guide's links to **What do you need?** with the charts that have those cards.

use lesson::Kind;
use lesson::link::Link;
use patternscope::guide::write::UrlContext;
use patternscope::guide::{Page, needs, pages, reasons, summary};
use patternscope::patterns::{catalog, trade_offs};
use session::page_names::COMPARISON_IDS;
use session::{Session, SharedView};

/// Returns the settings of the chart of `setting` in `run`, if that chart has cards.
fn settings_with_cards(run: &Link, setting: &'static str) -> Option<Vec<&'static str>> {
    let params = catalog().get(&run.pattern)?.params();
    let values = params.resolve(&run.params).0;
    params.get(setting).filter(|param| param.applies(&values))?;
    let picture = (trade_offs(&run.pattern).setting(setting)?.picture)(&values);
    let names = picture.grid_axis_settings.map_or(vec![setting], Vec::from);
    (!picture.use_cases.is_empty()).then_some(names)
}

/// Returns the pattern's default run, and one for each option of each of its menus.
fn designs(pattern: &str) -> Vec<Link> {
    let mut all = vec![Link::of(pattern)];
    for param in catalog().get(pattern).expect(pattern).params().iter() {
        let Kind::Choice(options) = param.kind else { continue };
        let with = |(word, _): &(&str, &str)| Link::of(pattern).with_param(param.name, Some(word));
        all.extend(options.iter().map(with));
    }
    all
}

/// Returns the pattern and the setting of each link to **All values** in `markup`.
fn linked_charts(markup: &str) -> Vec<(String, String)> {
    let addresses = markup.split("href=\"").skip(1).filter_map(|rest| rest.split('"').next());
    let chart = |address: &str| {
        let (text, view) = SharedView::split(&address.replace("&amp;", "&"));
        let setting = view.tab?.strip_prefix("measure.values-")?.to_string();
        Some((Link::parse(&text).pattern, setting))
    };
    addresses.filter_map(chart).collect()
}

#[test]
fn every_listed_chart_has_cards_and_is_linked_from_comparisons_or_its_patterns_problems() {
    for chart in needs::charts() {
        let session = Session::open(&catalog(), chart.run.clone()).expect(chart.label);
        assert_eq!(session.complaints().count(), 0, "{}", chart.label);
        assert!(settings_with_cards(&chart.run, chart.setting).is_some(), "{}", chart.label);
        for id in chart.linked_from {
            let is_problem = reasons::explanation(id).is_some() && id.contains(&chart.run.pattern);
            assert!(is_problem || COMPARISON_IDS.contains(&id), "{id}");
        }
    }
}

#[test]
fn the_summary_and_the_chooser_link_to_every_chart_that_has_cards() {
    let catalog = catalog();
    for context in [UrlContext::Lab, UrlContext::Document] {
        let chooser = linked_charts(&pages::page(Page::Which, &catalog, context).into_string());
        for pattern in catalog.listed().iter().map(|listed| listed.about.name) {
            let summary =
                linked_charts(&summary::essentials(&catalog, pattern, context).into_string());
            assert!(summary.iter().all(|(linked, _)| linked == pattern), "{pattern}");
            for run in designs(pattern) {
                let settings = trade_offs(pattern).settings.iter();
                for names in settings.filter_map(|it| settings_with_cards(&run, it.name)) {
                    let is_it = |it: &(String, String)| it.0 == pattern && names.contains(&&*it.1);
                    assert!(
                        summary.iter().any(is_it) && chooser.iter().any(is_it),
                        "src/guide/texts/needs.txt lacks {names:?} of {run}"
                    );
                }
            }
        }
    }
}
