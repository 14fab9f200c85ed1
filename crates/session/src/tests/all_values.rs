//! Tests of the sheets of **All values** and of their measurement in rounds.

use super::*;
use crate::patterns::trade_offs;
use crate::trade_offs::{Measurements, SettingChart};

fn sheet(session: &Session, name: &str, assumed: &[(&str, &str)]) -> SettingChart {
    let assumed = assumed.iter().map(|it| (it.0.to_string(), it.1.to_string())).collect();
    session
        .trade_offs()
        .setting_chart(None, trade_offs(&session.link.pattern), name, &assumed)
        .expect("a picture")
}

#[test]
fn choosing_a_value_keeps_the_runs_of_its_picture() {
    for (link, name) in
        [("quorum", "w"), ("failure-detector", "phi"), ("two-phase-commit", "protocol")]
    {
        let (mut session, catalog) = (open(link), catalog());
        let first = sheet(&session, name, &[]);
        for cell in [0, first.cells.len() - 1] {
            let texts = first.cells[cell].settings.iter().map(|(_, text)| text.clone());
            let settings = first.setting_names.iter().copied().zip(texts).collect();
            session = session.update(&catalog, Set::Params(settings));
            let next = sheet(&session, name, &[]);
            assert_eq!(
                (next.current_cell, next.previous_cell),
                (Some(cell), first.current_cell),
                "{link}"
            );
            assert!(next.measurement_plans() == first.measurement_plans(), "{link}");
            let declared = trade_offs(&session.link.pattern);
            let faster =
                session.trade_offs().setting_chart(Some(&first), declared, name, &Vec::new());
            assert!(faster.is_some_and(|it| it.current_cell == next.current_cell
                && it.measurement_plans() == next.measurement_plans()));
        }
    }
}

#[test]
fn the_present_value_is_measured_with_the_settings_that_depend_on_it() {
    let sheet = sheet(&open("quorum?n=7&r=6"), "n", &[]);
    let reads: Vec<_> = sheet.cells.iter().filter_map(|cell| cell.numeric_value("r")).collect();
    assert_eq!(reads, [1, 2, 3, 4, 5, 6, 6, 6, 6]);
}

#[test]
fn an_assumption_keeps_offering_the_value_at_the_start() {
    let sheet = sheet(&open("quorum?delay=7ms"), "w", &[("delay", "20ms"), ("n", "3")]);
    let delay = sheet.assumption_controls.iter().find(|it| it.name == "delay").expect("a control");
    assert!(delay.options.iter().any(|(value, _)| value == "7ms"));
    assert_eq!(
        (delay.chosen.as_str(), sheet.changed_assumptions.len(), sheet.cells.len()),
        ("20ms", 1, 25)
    );
}

#[test]
fn the_rounds_run_each_seed_once() {
    let (probe, mut all) =
        (&sheet(&open("quorum"), "w", &[]).measurement_plans()[0], Measurements::default());
    all.measure(catalog().get("quorum").expect("a pattern"), probe, 3);
    let batches = (0..Measurements::ROUNDS).filter_map(|round| all.seeds_for_round(probe, round));
    assert!(batches.flat_map(|(first, last)| first..=last).eq(4..=probe.runs));
}

#[test]
fn opening_the_picture_does_not_pause_free_play() {
    let catalog = catalog();
    let playing = open("quorum?live=on&skip=all").playing_if(true);
    let next = playing.update(&catalog, Show::AllValues(Some("w")));
    assert!(next.is_playing() && next.changes.setting_in_all_values() == Some("w"));
}
