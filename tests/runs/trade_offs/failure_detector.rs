//! The gains, prices, pictures and needs of the failure detectors.

use super::subject;
use testing::trade_offs::Subject;

fn detectors() -> Subject {
    subject("failure-detector")
}

#[test]
fn each_step_up_has_its_gain_and_price_and_each_step_down_the_reverse() {
    let patience = ["false-alarm", "crash"];
    for (query, name, values, [gain, price]) in [
        ("", "phi", "0.5 0.6 8 15.9 16", patience),
        ("model=logistic&window=5", "phi", "15.9 16", patience),
        ("model=exponential", "phi", "0.5 0.6 16", patience),
        ("heartbeat=50ms&pause=1s&action=alert", "phi", "8 8.1", patience),
        ("delay=400ms&sigma_min=200ms&off=sigma-floor", "phi", "8 8.1", patience),
        ("model=timeout", "timeout", "10ms 1.1s 5s 5.1s 600s", patience),
        ("model=adaptive", "margin", "0 1 2000", patience),
        ("", "model", "normal adaptive timeout exponential", patience),
        ("", "alert", "0.5 7.9 8", ["alerts", "warning"]),
        ("detector=swim", "k", "0 1 5 6", ["detour", "load"]),
        ("", "detector", "phi swim", ["watcher", "speed"]),
    ] {
        for step in values.split(' ').collect::<Vec<_>>().windows(2) {
            let rows = |from, to| detectors().rows(query, name, from, to);
            assert_eq!(rows(step[0], step[1]), [gain, price], "{query} {name} {step:?}");
            assert_eq!(rows(step[1], step[0]), [price, gain], "{query} {name} {step:?}");
        }
    }
    let too_long = detectors().rows("model=timeout&heartbeat=50ms", "timeout", "5s", "600s");
    assert!(too_long[0].contains("silent for longer"), "{too_long:?}");
    assert_eq!(detectors().rows("detector=swim", "members", "8", "9"), ["load"]);
}

#[test]
fn an_effect_that_other_settings_cancel_is_not_claimed() {
    for (query, name, from, to, reason) in [
        ("detector=swim", "k", "6", "7", "with 8 members, only 6 can be asked"),
        ("detector=swim&probe=everybody", "k", "0", "3", "heartbeats instead of pings"),
        ("mistake=acts-on-alert", "phi", "8", "16", "**Broken rule**"),
        ("model=timeout", "timeout", "100ms", "1s", "up to the 1"),
    ] {
        let gain = &detectors().rows(query, name, from, to)[0];
        assert!(gain.starts_with("Nothing") && gain.contains(reason), "{gain}");
    }
}

/// Returns the figures in two columns for the settings of each need.
fn needs(query: &str, name: &str, columns: [&str; 2]) -> Vec<[f64; 2]> {
    let (sheet, all) = detectors().measured(query, name, 2);
    let figures = |cell: usize| {
        columns.map(|id| sheet.measured_figure(cell, id, &all).and_then(|it| it.value).expect(id))
    };
    // A need with a second setting has no cell. Of two needs for one cell, the first counts.
    let mut marked: Vec<_> = sheet.use_case_options.iter().filter_map(|need| need.cell).collect();
    marked.dedup();
    marked.into_iter().map(figures).collect()
}

#[test]
fn the_first_need_is_quick_or_cheap_and_the_others_are_calm() {
    for (query, name, cost, alarms_max) in [
        ("", "phi", "detection", 0.2),
        ("model=exponential", "phi", "detection", 0.2),
        ("model=timeout", "timeout", "detection", 0.2),
        ("model=adaptive", "margin", "detection", 0.2),
        ("detector=swim", "k", "load", 5.0),
    ] {
        let all = needs(query, name, [cost, "false_alarms"]);
        let is_ordered = all.len() > 1 && all.windows(2).all(|it| it[0][0] < it[1][0]);
        let is_calm = all[1..].iter().all(|[_, alarms]| *alarms < alarms_max);
        assert!(is_ordered && is_calm && all[0][1] > 2.0 * alarms_max, "{name}: {all:?}");
    }
}

#[test]
fn only_the_monitor_misses_a_crash_while_a_watcher_is_down() {
    let (sheet, all) = detectors().measured("", "detector", 1);
    let missed =
        [0, 1].map(|cell| sheet.measured_figure(cell, "missed", &all).expect("measured").text);
    assert_eq!(missed, ["100%", "0%"]);
}
