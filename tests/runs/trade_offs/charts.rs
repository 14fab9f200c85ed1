//! Checks what all pictures of **All values** have in common: a row does not depend on the value
//! that is set now, a broken rule is kept and named, and a missing figure has a reason.

use super::subject;
use lesson::link::Link;
use lesson::{AnyLesson, setting_change};
use session::trade_offs::{Setting, SettingChart};
use test_catalog::catalog;

/// Calls `visit` with each picture of each pattern, and a link under which it applies.
fn each_picture(mut visit: impl FnMut(&'static dyn AnyLesson, &Setting, Link)) {
    for name in catalog().iter().map(|lesson| lesson.about().name) {
        let subject = subject(name);
        for setting in subject.declared.settings {
            let query = subject.query_for(&Link::of(name), setting.name).expect("it applies");
            visit(subject.lesson, setting, Link::parse(&format!("{name}?{query}")));
        }
    }
}

fn chart(lesson: &dyn AnyLesson, setting: &Setting, wanted: &Link, link: &Link) -> SettingChart {
    SettingChart::new(lesson, setting, (wanted, [None, Some(link)]), &Vec::new())
        .expect("a picture")
}

/// Returns the runs of one cell.
fn runs(sheet: &SettingChart, settings: &[(String, String)]) -> Option<Vec<String>> {
    let cell = sheet.cells.iter().find(|it| it.settings == settings)?;
    let links = cell.columns.iter().flat_map(|column| cell.links(column, 1));
    Some(links.map(|link| link.to_string()).collect())
}

#[test]
fn a_row_has_the_same_runs_whichever_value_is_set() {
    let mut faults = Vec::new();
    each_picture(|lesson, setting, link| {
        let first = chart(lesson, setting, &link, &link);
        for chosen in [first.cells.first(), first.cells.last()].into_iter().flatten() {
            let changes: Vec<_> = chosen.settings.iter().map(|it| (&*it.0, Some(&*it.1))).collect();
            let set = setting_change::apply(lesson, (&link, &link), &changes).expect("a value");
            let second = chart(lesson, setting, &set.requested_settings, &set.link);
            let both =
                first.cells.iter().map(|it| [&first, &second].map(|of| runs(of, &it.settings)));
            // A value that is not listed has a row only while it is set.
            let differing = both.into_iter().find(|[before, now]| now.is_some() && before != now);
            faults.extend(differing.map(|it| format!("{} {}: {it:?}", set.link, setting.name)));
        }
    });
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_rule_that_is_off_stays_off_and_is_named() {
    each_picture(|lesson, setting, link| {
        let params = lesson.params();
        assert_eq!(chart(lesson, setting, &link, &link).broken_rules, None, "{link}");
        let algorithm = lesson.algorithm(&params.resolve(&link.params).0);
        let Some(rule) = algorithm.lines().find_map(|line| line.rule) else { return };
        let link = link.with_param("off", Some(rule.line));
        let sheet = chart(lesson, setting, &link, &link);
        assert!(sheet.broken_rules.as_ref().is_some_and(|it| it.contains(rule.line)), "{link}");
        assert!(sheet.use_case_options.is_empty(), "{link}");
        for plan in sheet.measurement_plans() {
            assert_eq!(plan.link.param("off"), Some(rule.line), "{}", plan.link);
        }
    });
}

#[test]
fn a_rule_that_is_off_shows_in_the_banks_table() {
    let (sheet, all) = subject("two-phase-commit").measured("off=never-guess", "protocol", 40);
    let found = sheet.measured_figure(sheet.current_cell.expect("a row"), "split", &all);
    assert!(found.and_then(|it| it.value).is_some_and(|share| share > 0.0));
}

#[test]
fn a_figure_that_no_run_has_is_explained() {
    let (sheet, all) = subject("lease").measured("off=step-down", "deadline", 1);
    let found = sheet.measured_figure(0, "margin", &all).expect("measured");
    assert_eq!((found.value, found.missing_share), (None, 1.0));
    let statements = subject("lease").lesson.tables().statements;
    let reason = statements.missing_reason("margin_ms").expect("a reason");
    assert!(sheet.notes(&all).iter().any(|note| note.contains(reason)));
}

#[test]
fn every_metric_that_a_run_can_lack_has_a_reason() {
    let mut faults = Vec::new();
    for lesson in catalog().iter().filter(|it| test_catalog::is_complete(it.about().name)) {
        let (name, tables) = (lesson.about().name, lesson.tables());
        let experiments = tables.experiments.iter().map(|it| it.opening_link(name));
        for link in experiments.chain([Link::of(name)]) {
            let idle = Link {
                interventions: Vec::new(),
                skipped_lines: vec!["all".into()],
                ..link.clone()
            };
            for metric in [link, idle].iter().flat_map(|it| lesson.measure(it).metrics) {
                let fault = format!("{name}: {}", metric.name);
                let has_reason = tables.statements.missing_reason(metric.name).is_some();
                if metric.value.is_none() && !has_reason && !faults.contains(&fault) {
                    faults.push(fault);
                }
            }
        }
    }
    assert_eq!(faults, [""; 0]);
}
