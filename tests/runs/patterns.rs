//! Tests the invariants that every current or future pattern must satisfy. No pattern is named
//! here.
//!
//! Experiments are drawn from a pattern's declared parameters and commands, and from every fault
//! that a user can cause. Each is written as a link and parsed again. A failure prints the whole
//! link, and `cargo run -- '<link>'` reproduces it.

use export::json::transcript;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::run::limits::EVENTS_MAX;
use lesson::run::trace::VerdictStatus;
use lesson::{AnyLesson, Experiment, ExperimentPurpose, Kind, Value, Values};
use measure::survey::Survey;
use measure::variants::VariantComparison;
use sim::{RunEndReason, Time};
use std::collections::BTreeSet;
use test_catalog::{catalog, complete, is_complete};
use testing::support::{
    Rules, check_invariants, event_limit, random_link, random_time, seeded_rng, stories,
    violated_guarantee, with_random_interventions,
};

/// Random experiments per pattern and kind of check, at full effort.
const DRAWS: u64 = 240;
/// Maximum number of interventions per experiment.
const INTERVENTIONS: u64 = 14;
/// Number of events compared to decide whether two links give the same run.
const COMPARED_EVENTS: u32 = 600;

/// A random experiment: one run without interventions, and one with them.
struct RandomRuns {
    base: Link,
    before: Trace,
    faulty: Link,
    after: Trace,
    /// Event limit of both runs.
    events_max: u32,
}

/// Draws random parameters, runs them without interventions, then runs them again with random
/// interventions.
fn random_runs(lesson: &dyn AnyLesson, rules: Rules, number: u64) -> RandomRuns {
    let (mut rng, events_max) = (seeded_rng(0xd2a3, number), event_limit(number));
    let base = random_link(lesson, rules, &mut rng);
    let before = lesson.run_within(&base, events_max);
    let faulty = with_random_interventions(lesson, &base, &before, INTERVENTIONS, &mut rng);
    let after = lesson.run_within(&faulty, events_max);
    RandomRuns { base, before, faulty, after, events_max }
}

impl RandomRuns {
    fn check(&self) {
        check(&self.base, &self.before, self.events_max);
        check(&self.faulty, &self.after, self.events_max);
    }
}

/// Asserts that a run is sound and within its limits, and that its link causes no complaint.
fn check(link: &Link, trace: &Trace, events_max: u32) {
    assert_eq!(trace.complaints, [], "{link}");
    assert_eq!(check_invariants(trace), Ok(()), "{link}");
    let full = trace.records.len() as u32 == events_max;
    assert_eq!(
        trace.end_reason == RunEndReason::EventLimit,
        full,
        "{link}: {:?}",
        trace.end_reason
    );
}

/// With all rules on, the guarantees hold under any faults.
fn check_guarantees(shard: u64) {
    for lesson in catalog().iter() {
        for number in effort::thin(6, (shard..effort::cases(DRAWS)).step_by(2)) {
            let drawn = random_runs(lesson, Rules::AllOn, number);
            drawn.check();
            for (link, trace) in [(&drawn.base, &drawn.before), (&drawn.faulty, &drawn.after)] {
                if let Some(broken) = violated_guarantee(trace) {
                    panic!("{link}\n{broken}");
                }
            }
        }
    }
}

// Split into two shards, so that two cores share the work.
#[test]
fn guarantees_hold_under_random_faults_shard_0() {
    check_guarantees(0);
}

#[test]
fn guarantees_hold_under_random_faults_shard_1() {
    check_guarantees(1);
}

#[test]
fn every_rule_breaks_the_guarantee_that_it_names() {
    for lesson in catalog().iter() {
        let mut rules = BTreeSet::new();
        for story in stories(lesson) {
            let algorithm = lesson.run_within(&story, 1).algorithm;
            let listed = algorithm.lines().filter_map(|line| line.rule);
            rules.extend(listed.map(|rule| (rule.line, rule.protected_guarantee, rule.run)));
        }
        for (line, guarantee, query) in rules {
            let is_broken = |query: &str| {
                let trace = lesson.run(&testing::support::link(lesson, query));
                matches!(testing::verdict_status(&trace, guarantee), VerdictStatus::Broken(..))
            };
            let name = lesson.about().name;
            assert!(!is_broken(query), "{name}: {guarantee} breaks although {line} is on");
            assert!(is_broken(&format!("{query}&off={line}")), "{name}: {line} is not needed");
        }
    }
}

/// With rules off, guarantees may be violated, but runs must still be sound.
#[test]
fn runs_with_mistakes_are_sound() {
    for lesson in catalog().iter() {
        for number in effort::thin(4, 1_000..1_000 + effort::cases(DRAWS / 3)) {
            random_runs(lesson, Rules::MaybeOff, number).check();
        }
    }
}

/// An intervention at time t changes nothing before t.
#[test]
fn an_intervention_changes_nothing_before_it() {
    for lesson in catalog().iter() {
        for number in effort::thin(3, 2_000..2_000 + effort::cases(DRAWS / 2)) {
            let drawn = random_runs(lesson, Rules::MaybeOff, number);
            let (link, before) = (drawn.faulty, drawn.after);
            let mut rng = seeded_rng(0x9e1f, number);
            let commands = lesson.commands(&values(lesson, &link));
            let time = random_time(&before, &mut rng);
            let intervention = format!(
                "{time}{}",
                testing::support::random_intervention(&commands, &before, &mut rng)
            );
            let mut modified = link.clone();
            modified.interventions.push(intervention.clone());
            let after = lesson.run_within(&modified, drawn.events_max);
            let (at, _) =
                lesson::link::intervention::split_time(&intervention).expect("it has a time");
            assert_same_until(&modified, at, &before, &after);
        }
    }
}

fn values(lesson: &dyn AnyLesson, link: &Link) -> Values {
    lesson.params().resolve(&link.params).0
}

fn assert_same_until(link: &Link, at: Time, before: &Trace, after: &Trace) {
    let early = |trace: &Trace| trace.records.partition_point(|record| record.time < at);
    let (ours, theirs) = (early(before), early(after));
    // An intervention after the end of a run extends the run without changing its past.
    let is_after_end = at > before.record(before.last()).time;
    assert!(
        ours == theirs || (is_after_end && ours < theirs),
        "{link}: {ours} ≠ {theirs} before {at}"
    );
    for index in 0..ours {
        let (one, other) = (&before.records[index], &after.records[index]);
        let label = format!("{link}\nevent {index}, before {at}");
        assert_eq!(one.running_digest, other.running_digest, "{label}");
        assert_eq!(one.text, other.text, "{label}");
        assert_eq!(one.cause, other.cause, "{label}");
        assert_eq!(one.badge, other.badge, "{label}");
    }
}

#[test]
fn the_same_link_is_the_same_run() {
    for lesson in catalog().iter() {
        for number in effort::thin(2, 3_000..3_000 + effort::cases(DRAWS / 3)) {
            let drawn = random_runs(lesson, Rules::MaybeOff, number);
            let (link, once) = (drawn.faulty, drawn.after);
            let again = lesson.run_within(&Link::parse(&link.to_string()), drawn.events_max);
            assert_eq!(once.digest(), again.digest(), "{link}");
            assert_eq!(transcript(&link, &once), transcript(&link, &again), "{link}");
        }
    }
}

#[test]
fn in_a_complete_pattern_another_seed_usually_gives_another_run() {
    for lesson in complete() {
        let digests = (0..20).map(|seed| {
            lesson.run(&testing::support::link(lesson, &format!("seed={seed}"))).digest()
        });
        let distinct = digests.collect::<BTreeSet<u64>>().len();
        assert!(distinct > 10, "{}: {distinct} of 20 seeds differ", lesson.about().name);
    }
}

/// Setting a parameter that does not apply, or a choice that is not offered, leaves the run
/// unchanged.
#[test]
fn an_inapplicable_setting_does_not_change_the_run() {
    for lesson in catalog().iter() {
        let params = lesson.params();
        for number in 5_000..5_000 + effort::cases(DRAWS / 6) {
            let mut rng = seeded_rng(0x1d1e, number);
            let values = params.draw(&mut rng);
            let plain =
                Link { params: params.non_default_pairs(&values), ..Link::of(lesson.about().name) };
            let mut typed = plain.clone();
            for param in params.iter() {
                let value = param.draw(&mut rng, &values);
                let is_inapplicable =
                    !param.applies(&values) || !param.is_option_available(&values, value);
                // Skip a parameter that already has a non-default value: that choice does have an
                // effect.
                if is_inapplicable && values.get(param.name) == param.default_for(&values) {
                    typed = typed.with_param(param.name, Some(&param.text(value)));
                }
            }
            if typed.params == plain.params {
                continue;
            }
            let [one, other] =
                [&plain, &typed].map(|link| lesson.run_within(link, COMPARED_EVENTS));
            assert_eq!(one.digest(), other.digest(), "{plain}\n{typed}");
        }
    }
}

/// Links round-trip through `Display` and `parse`.
#[test]
fn links_round_trip_through_text() {
    for lesson in catalog().iter() {
        let mut links = stories(lesson);
        links.extend((4_000..4_000 + effort::cases(100)).map(|number| {
            let mut rng = seeded_rng(0xd2a3, number);
            let base = random_link(lesson, Rules::MaybeOff, &mut rng);
            // Interventions need a run from which to draw their nodes and messages.
            let prefix = lesson.run_within(&base, 200);
            let mut link =
                with_random_interventions(lesson, &base, &prefix, INTERVENTIONS, &mut rng);
            link.cursor_event = (number % 2 == 0).then(|| number.to_string());
            link.select = (number % 3 == 0).then(|| format!("event.{number}"));
            link.run = (number % 5 == 0).then(|| "3-aZ_-09".to_string());
            link
        }));
        for link in links {
            let text = link.to_string();
            assert_eq!(Link::parse(&text), link, "{text}");
            assert_eq!(Link::parse(&format!("#{text}")), link, "{text}");
            assert_eq!(Link::parse(text.trim_start_matches('/')), link, "{text}");
        }
    }
}

/// Experiments open without a complaint, are sound, and show every claim that a trade-off cites.
#[test]
fn experiments_run_and_cover_every_claim() {
    for lesson in catalog().iter() {
        let (about, experiments) = (lesson.about(), lesson.tables().experiments);
        for link in stories(lesson) {
            check(&link, &lesson.run(&link), EVENTS_MAX);
        }
        let claim = |experiment: &Experiment| match experiment.purpose {
            ExperimentPurpose::Claim(claim) => Some(claim),
            ExperimentPurpose::Mistake => None,
        };
        let shown: BTreeSet<u8> = experiments.iter().filter_map(claim).collect();
        for trade_off in about.trade_offs {
            let cited =
                format!("{}: “{}” cites {}", about.name, trade_off.text, trade_off.claim_number);
            assert!(shown.contains(&trade_off.claim_number), "{cited}");
        }
        let last = shown.iter().max().copied().unwrap_or(0);
        let missing: Vec<u8> = (1..=last).filter(|claim| !shown.contains(claim)).collect();
        assert!(missing.is_empty(), "{}: {missing:?} are claims without an experiment", about.name);
        let mistakes = experiments
            .iter()
            .filter(|experiment| experiment.purpose == ExperimentPurpose::Mistake)
            .count();
        assert!(mistakes >= 2 || !is_complete(about.name), "{}: {mistakes} mistakes", about.name);
        let titles: BTreeSet<&str> =
            experiments.iter().map(|experiment| experiment.title).collect();
        assert_eq!(titles.len(), experiments.len(), "{}: two experiments of one title", about.name);
        let ids: BTreeSet<&str> = experiments.iter().map(|experiment| experiment.id).collect();
        assert_eq!(ids.len(), experiments.len(), "{}: two experiments with one id", about.name);
    }
}

/// The comparisons and measurements that a pattern suggests exist and parse without a complaint.
#[test]
fn suggested_comparisons_and_measurements_are_valid() {
    for lesson in catalog().iter() {
        let (study, name) = (lesson.tables().study, lesson.about().name);
        if let Some(bare) = Survey::workload_link(&Link::of(name), study.many_runs_query) {
            check(&bare, &lesson.run(&bare), EVENTS_MAX);
        }
        assert!(study.many_runs_query.is_empty() || study.many_runs_query.contains('='), "{name}");
        if study.compared_setting.is_none() && !is_complete(name) {
            continue;
        }
        let params = lesson.params();
        let first = VariantComparison::default_param(
            &params,
            &params.resolve(&[]).0,
            study.compared_setting,
        )
        .expect("something to compare");
        let mut variants = VariantComparison::new(lesson, &Link::of(name), first)
            .unwrap_or_else(|| panic!("{name} has no choice of {first}"));
        while variants.advance(lesson) {}
        let differing = variants.lines().iter().filter(|line| line.differs).count();
        assert!(differing > 0, "{name}: every {first} comes to the same");
    }
}

/// Defaults, choices, bounds and random values round-trip through their text.
#[test]
fn parameters_are_read_back_from_their_text() {
    for lesson in catalog().iter() {
        let params = lesson.params();
        for number in 0..effort::cases(200) {
            let values = params.draw(&mut seeded_rng(0xface, number));
            let (read, complaints) = params.resolve(&params.non_default_pairs(&values));
            assert_eq!((read, complaints), (values.clone(), Vec::new()));
            for param in params.iter() {
                let round_trip = |value| param.parse(&param.text(value), &values);
                let default = param.default_for(&values);
                let label = format!("{}.{} beside {values:?}", lesson.about().name, param.name);
                assert_eq!(round_trip(default), Ok(default), "{label}");
                match param.kind {
                    Kind::Choice(words) => {
                        for (word, about) in words {
                            assert!(param.parse(word, &values).is_ok(), "{label}: {word}");
                            assert!(!about.is_empty(), "{label}: {word} means something");
                        }
                    }
                    Kind::Subset(words) => {
                        let all = Value::Subset((1 << words.len()) - 1);
                        assert_eq!(round_trip(all), Ok(all), "{label}");
                        assert!(param.parse("nothing~such", &values).is_err(), "{label}");
                    }
                    Kind::Number { .. } | Kind::Span => {
                        let (least, most) = param.range_for(&values);
                        assert!(least <= most, "{label}: {least} > {most}");
                        for bound in [param.value_from_amount(least), param.value_from_amount(most)]
                        {
                            assert_eq!(round_trip(bound), Ok(bound), "{label}");
                        }
                        for beyond in [least.checked_sub(1), most.checked_add(1)] {
                            let Some(beyond) = beyond.filter(|amount| *amount >= 0) else {
                                continue;
                            };
                            // For a parameter that can be off, 0 means off.
                            let is_off = param.can_be_off && beyond == 0;
                            let read = round_trip(param.value_from_amount(beyond));
                            let is_right =
                                if is_off { read == Ok(Value::Off) } else { read.is_err() };
                            assert!(is_right, "{label}: {beyond} is read as {read:?}");
                        }
                    }
                }
            }
        }
    }
}
