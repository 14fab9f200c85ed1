//! Tests that the sweeps of all patterns are well formed.

use lesson::{MetricKind, Setting, Sweep};
use measure::survey::Survey;
use std::collections::BTreeSet;
use test_catalog::catalog;

#[test]
fn every_sweep_can_be_measured() {
    for lesson in catalog().iter() {
        let (name, params) = (lesson.about().name, lesson.params());
        let claims: BTreeSet<u8> = lesson
            .tables()
            .experiments
            .iter()
            .filter_map(|experiment| match experiment.purpose {
                lesson::ExperimentPurpose::Claim(claim) => Some(claim),
                lesson::ExperimentPurpose::Mistake => None,
            })
            .collect();
        let mut names = BTreeSet::new();
        let measured = effort::thin(1, lesson.tables().sweeps.iter().map(|sweep| sweep.name));
        for sweep in lesson.tables().sweeps {
            let context = format!("{name}: {}", sweep.name);
            assert!(names.insert(sweep.name), "{context}: two of this name");
            assert!(
                claims.contains(&sweep.claim_number),
                "{context}: there is no claim {}",
                sweep.claim_number
            );
            assert!(sweep.title.len() > 10 && sweep.watch.ends_with('.'), "{context}");
            let settings = sweep.series();
            assert!((2..=Sweep::VALUES_MAX).contains(&sweep.values.len()), "{context}");
            assert!(settings.len() <= Sweep::SERIES_MAX, "{context}");
            assert!((1..=Sweep::PLOTS_MAX).contains(&sweep.plots.len()), "{context}");
            let runs = sweep.values.len() * settings.len() * sweep.seeds as usize;
            assert!(sweep.seeds >= 10 && runs <= Sweep::RUNS_MAX, "{context}: {runs} runs");
            let lines: BTreeSet<&str> = settings.iter().map(|setting| setting.name).collect();
            assert_eq!(lines.len(), settings.len(), "{context}: two lines of one name");
            if !measured.contains(&sweep.name) {
                continue;
            }
            let mut survey = Survey::from_sweep(lesson, &Sweep { seeds: 1, ..*sweep });
            while survey.advance(lesson) {}
            for row in effort::thin(3, survey.rows()) {
                let link = row.link(1);
                let (_, complaints) = params.resolve(&link.params);
                assert_eq!(complaints, [], "{context}: {link}");
                assert_eq!(lesson.run(&link).complaints, [], "{context}: {link}");
            }
            for plot in sweep.plots {
                let label = survey.label(plot.metric);
                assert!(!label.is_empty(), "{context}: nobody measures {}", plot.metric);
                let rows = survey.rows().filter_map(|row| row.samples.get(plot.metric));
                for value in rows.flat_map(|sample| &sample.figures) {
                    let share = *value == 0.0 || *value == 1.0;
                    assert!(share || plot.metric_kind == MetricKind::Amounts, "{context}: {value}");
                }
            }
        }
    }
}

/// Later parameters override earlier ones, and interventions accumulate.
#[test]
fn a_line_adds_to_the_base_link() {
    let sweep = Sweep {
        base_query: "n=3&w=2&do=1ms.crash.A",
        ..catalog().get("quorum").expect("it").tables().sweeps[0]
    };
    let setting = Setting { name: "", link: "w=1&r=2&do=2ms.restart.A&skip=1" };
    let link = sweep.link("quorum", &setting).to_string();
    assert_eq!(link, "/quorum?n=3&w=1&r=2&do=1ms.crash.A~2ms.restart.A&skip=1");
}
