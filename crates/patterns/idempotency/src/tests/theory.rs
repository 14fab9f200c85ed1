//! Tests the formulas that predict the metrics against averages over many runs.

use super::Idempotency;
use lesson::Lesson;
use measure::survey::Survey;
use testing::mean;

#[test]
fn every_mean_with_a_closed_form_is_within_its_interval() {
    let lesson = crate::tests::lesson();
    let compared = Idempotency::TABLES.sweeps.iter().map(|sweep| {
        let (mut survey, mut compared) = (Survey::from_sweep(lesson, sweep), 0);
        while survey.advance(lesson) {}
        for (row, plot) in survey.rows().flat_map(|row| sweep.plots.iter().map(move |it| (row, it)))
        {
            let Some(theory) = row.prediction_for(plot.metric) else { continue };
            let measured = row.summary(plot).expect("measured");
            // Among dozens of means, a few would miss their 95% confidence interval by chance, so
            // allow twice that interval. If an outcome never occurred in n runs, the interval has
            // no width. Then use the bound 3 / n, from the statistical rule of three.
            let tolerance = measured.margin().max(3.0 / f64::from(sweep.seeds));
            assert!(
                measured.contains(theory.mean, tolerance),
                "{} {}: {measured:?}, {theory:?}",
                sweep.name,
                row.value
            );
            compared += 1;
        }
        compared
    });
    assert_eq!(compared.collect::<Vec<_>>(), [24, 18, 20]);
}

#[test]
fn jitter_halves_the_requests_of_forty_customers() {
    let link = "workload=probe&attempts=20&key_ttl=off&customers=40";
    let requests = mean::<Idempotency>(link, "requests", 20);
    assert!((95.0..115.0).contains(&requests), "{requests}");
}
