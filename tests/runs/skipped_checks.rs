//! Runs the checks that the page skips while their rule is on, against the correct protocol.
//!
//! A check reads the rules from the settings that it is given. So each random run has all rules on,
//! and is judged twice: with its own settings, and with a copy in which the rule is off.

use lesson::Lesson;
use lesson::link::Link;
use lesson::run::watch;
use patternscope::patterns::federated_query::Federation;
use patternscope::patterns::federated_query::algorithm::Line::ProveFirst;
use patternscope::patterns::state_machine_replication::Raft;
use patternscope::patterns::state_machine_replication::algorithm::Line::EntryBefore;
use patternscope::patterns::vector_clock::VectorClocks;
use patternscope::patterns::vector_clock::algorithm::Line::NewEntry;
use patternscope::patterns::version_vector::VersionVectors;
use patternscope::patterns::version_vector::algorithm::Line::NumberOnce;
use testing::support::Rules;
use testing::support::nemesis::schedule;

/// Number of runs per pattern, at full effort.
const RUNS: u64 = 150;
/// Number of events that are judged in one run.
const EVENTS: u32 = 2_000;

/// Asserts that the full checks of `guarantees` find nothing in the run of `link` that the page
/// misses. Returns the number of times that one was run.
fn judge_in_full<L: Lesson>(link: &Link, switch_off: fn(&mut L), guarantees: &[&str]) -> u64 {
    let (values, _) = L::params().resolve(&link.params);
    let mut without_rule = L::new(&values);
    switch_off(&mut without_rule);
    let mut guarantee_checks = without_rule.guarantee_checks();
    guarantee_checks.retain(|it| guarantees.contains(&it.name));
    let mut count = 0;
    watch::<L>(link, |now| {
        if now.step.index >= EVENTS {
            return;
        }
        guarantee_checks.retain(|it| (it.holds)(now.protocol, now.world).is_ok());
        for guarantee in &guarantee_checks {
            let finding = (guarantee.holds)(&without_rule, now.world);
            assert_eq!(finding, Ok(()), "{} at event {} of {link}", guarantee.name, now.step.index);
            count += 1;
        }
    });
    count
}

fn assert_shortcut_hides_nothing<L: Lesson>(switch_off: fn(&mut L), guarantees: &[&str]) {
    let lesson = test_catalog::lesson_in(&L::about().name.replace('-', "_"));
    let links = (0..effort::cases(RUNS)).map(|seed| schedule(lesson, Rules::AllOn, seed, EVENTS));
    let count: u64 = links.map(|link| judge_in_full(&link, switch_off, guarantees)).sum();
    assert!(count >= effort::minimum::<u64>(1_000), "only {count} checks ran");
}

#[test]
fn raft_passes_the_comparison_of_every_entry() {
    let guarantees = ["complete", "matching", "same", "in_order", "durable"];
    assert_shortcut_hides_nothing::<Raft>(|it| it.off = EntryBefore.into(), &guarantees);
}

#[test]
fn a_reply_follows_the_very_comment_that_it_answers() {
    assert_shortcut_hides_nothing::<VectorClocks>(|it| it.off = NewEntry.into(), &["causal"]);
}

#[test]
fn the_laws_of_a_sync_cover_the_movements_too() {
    assert_shortcut_hides_nothing::<VersionVectors>(|it| it.off = NumberOnce.into(), &["laws"]);
}

#[test]
fn a_federated_query_overlooks_no_source() {
    assert_shortcut_hides_nothing::<Federation>(|it| it.off = ProveFirst.into(), &["said"]);
}
