//! Claims about a pattern's runs, for its tests. A claim names a link, an experiment or a part of a
//! chapter, followed by the metrics, facts, verdicts and words of the scene that it must have.
//!
//! ```text
//! Claim::experiment::<Caching>("lifetime").metrics(&[("db_queries", 2)]).breaks(&["fresh"]);
//! ```

mod claim;

pub use claim::Claim;

use lesson::Rule;
use lesson::link::Link;
use lesson::run::trace::{Verdict, VerdictStatus};
use testing::support::{Rules, link, random_link, seeded_rng, with_random_interventions};
use testing::{Tested, is_upheld, measure_and_check, promised, rules, run};

/// Checks that random settings and faults break no promised guarantee. Each guarantee must be
/// promised and hold in more than `least` of the `runs`. Both numbers are those of the full effort.
///
/// `adjust` gets the settings and the number of each run before its faults are drawn.
#[track_caller]
pub fn check_random_faults<L: Tested>(runs: u64, least: u16, adjust: fn(Link, u64) -> Link) {
    let lesson = L::erased();
    let guarantees = lesson.tables().phrases.guarantees;
    let mut held: Vec<(&str, u32)> = guarantees.iter().map(|it| (it.id, 0)).collect();
    for number in 0..effort::cases(runs) {
        let mut rng = seeded_rng(0x1de3, number);
        let base = adjust(random_link(lesson, Rules::AllOn, &mut rng), number);
        let opening = lesson.run_within(&base, 60);
        let link = with_random_interventions(lesson, &base, &opening, 12, &mut rng);
        let run = measure_and_check::<L>(&link);
        for (guarantee, count) in &mut held {
            *count += u32::from(is_upheld(&run, guarantee));
        }
    }
    let least: u32 = effort::minimum(least);
    assert!(held.iter().all(|(_, count)| *count > least), "too few runs were judged: {held:?}");
}

/// Checks that the run of each rule breaks its guarantee only without the rule, that no fault
/// excuses this, and that the model checker finds the declared shortest run.
#[track_caller]
pub fn check_rules<L: Tested>(all: &[Rule]) {
    rules::every_rule_is_needed::<L>(all);
    for rule in all {
        let trace = run::<L>(&format!("{}&off={}", rule.run, rule.line));
        assert_eq!(promised(&trace, rule.protected_guarantee), Ok(()), "{}", rule.line);
    }
    rules::shortest_runs_are_found::<L>(all);
}

/// Checks that a fault excuses a violation only if it is the cause. In the run of each rule, with
/// that rule off, random faults are added. An excuse must then not hide a broken promise that shows
/// once all of them, or any one of them, are left out.
#[track_caller]
pub fn check_excuses<L: Tested>(all: &[Rule], runs: u64) {
    let lesson = L::erased();
    let mut excuses = 0;
    for (number, rule) in (0..effort::cases(runs)).zip(all.iter().cycle()) {
        let base = link(lesson, rule.run).with_param("off", Some(rule.line));
        let mut rng = seeded_rng(0xca05e, number);
        let mut faulty = with_random_interventions(lesson, &base, &lesson.run(&base), 8, &mut rng);
        let added = faulty.interventions.split_off(base.interventions.len());
        // With the rule's own fault that makes three, of which the recorder tries every subset.
        faulty
            .interventions
            .extend(added.into_iter().filter(|intervention| is_fault(intervention)).take(2));
        let mut milder = vec![Link { interventions: base.interventions.clone(), ..faulty.clone() }];
        for index in base.interventions.len()..faulty.interventions.len() {
            let mut without = faulty.clone();
            without.interventions.remove(index);
            milder.push(without);
        }
        let settings = lesson.guarantees(&lesson.params().resolve(&base.params).0);
        let verdicts = lesson.measure(&faulty).verdicts;
        for (index, verdict) in verdicts.iter().enumerate() {
            let Some(excuse) = verdict.promised.as_ref().err().filter(|_| is_broken(verdict))
            else {
                continue;
            };
            excuses += u32::from(settings[index].promised.is_ok());
            for other in &milder {
                let other_verdict = &lesson.measure(other).verdicts[index];
                let is_refuted = is_broken(other_verdict) && other_verdict.promised.is_ok();
                assert!(!is_refuted, "“{excuse}” in {faulty}\nbut it also breaks in {other}");
            }
        }
    }
    let least: u32 = effort::minimum(50);
    assert!(excuses >= least, "only {excuses} violations were excused");
}

fn is_fault(intervention: &str) -> bool {
    const VERBS: [&str; 9] =
        ["crash", "pause", "cut", "split", "clock", "drop", "dup", "hold", "delay"];
    intervention.split('.').any(|word| VERBS.contains(&word))
}

fn is_broken(verdict: &Verdict) -> bool {
    matches!(verdict.status, VerdictStatus::Broken(..))
}
