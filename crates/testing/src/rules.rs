//! Test helpers that check a pattern's pseudocode against its engine. Some run must execute each
//! line. Switching off any rule must violate a guarantee.

use super::{Tested, link, promised, run, values, verdict_status};
use lesson::algorithm::LineEnum;
use lesson::run::trace::{Trace, VerdictStatus};
use lesson::{CheckResult, ExpectedResult, Lesson, Rule};
use sim::Lines;

/// Returns the lines that were executed anywhere in `trace`.
fn executed_lines(trace: &Trace) -> Lines {
    let reached =
        trace.records.iter().fold(Lines::NONE, |all, record| all.with(record.pseudocode_lines));
    reached.without(trace.algorithm.off)
}

/// Checks that every line of the pseudocode is executed in at least one run. `query` gives the
/// settings for which the pseudocode is generated. The runs are the default story, the experiments
/// and the links in `more`.
#[track_caller]
pub fn every_line_runs<L: Tested>(query: &str, more: &[&str]) {
    let experiments = L::TABLES.experiments.iter().map(|experiment| experiment.query);
    let runs = experiments.chain(more.iter().copied()).chain([""]);
    let ran = runs.fold(Lines::NONE, |all, link| all.with(executed_lines(&run::<L>(link))));
    let listed = run::<L>(query).algorithm;
    let missing: Vec<&str> =
        listed.lines().filter(|line| !ran.intersects(line.bit)).map(|line| line.id).collect();
    assert_eq!(missing, [""; 0], "no run lights them");
}

/// Checks that each rule's guarantee holds in the rule's example run, and is violated in that run
/// once the rule is switched off.
#[track_caller]
pub fn every_rule_is_needed<L: Tested>(rules: &[Rule]) {
    let mut problems = Vec::new();
    for Rule { line, protected_guarantee, run: link, .. } in rules {
        let (with, without) = (run::<L>(link), run::<L>(&format!("{link}&off={line}")));
        let broken =
            |trace| matches!(verdict_status(trace, protected_guarantee), VerdictStatus::Broken(..));
        if broken(&with) {
            problems.push(format!("{line}: {protected_guarantee} breaks all the same"));
        }
        if !broken(&without) {
            problems.push(format!("{line}: {protected_guarantee} holds without it"));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Checks that the faults in `harmless` excuse no violation that a switched-off rule causes.
#[track_caller]
pub fn no_rule_is_excused_by<L: Tested>(rules: &[Rule], harmless: &str) {
    let mut checked = 0;
    for Rule { line, protected_guarantee, run: query, .. } in rules {
        let plain = link::<L>(&format!("{query}&off={line}"));
        let mut faulty = plain.clone();
        faulty.interventions.extend(harmless.split('~').map(String::from));
        let faulty = L::erased().run(&faulty);
        let is_broken =
            matches!(verdict_status(&faulty, protected_guarantee), VerdictStatus::Broken(..));
        // Some rules belong to a variant of the pattern that lacks the nodes of `harmless`.
        if !is_broken || !faulty.complaints.is_empty() {
            continue;
        }
        let plain = L::erased().measure(&plain).verdicts;
        if plain
            .iter()
            .any(|verdict| verdict.name == *protected_guarantee && verdict.promised.is_ok())
        {
            assert_eq!(promised(&faulty, protected_guarantee), Ok(()), "{line}");
            checked += 1;
        }
    }
    assert!(checked > 0, "no rule breaks a promised guarantee despite {harmless}");
}

/// Runs each rule's model check, if it has one. The counterexample must have the declared length
/// and must open as a run.
#[track_caller]
pub fn shortest_runs_are_found<L: Tested>(rules: &[Rule]) {
    let mut problems = Vec::new();
    let checks = rules.iter().filter_map(|rule| Some((rule, rule.check?)));
    for (rule, check) in effort::thin(2, checks) {
        assert!(check.params.contains(&format!("off={}", rule.line)), "{}", rule.line);
        let checked = L::erased().check(&check).advance(u32::MAX);
        let moves = match &checked.found {
            Some(CheckResult::Broken(shown)) if shown.run.is_some() => shown.moves.len(),
            other => {
                problems.push(format!("{}: {other:?} among {} states", rule.line, checked.states));
                continue;
            }
        };
        if check.expected != ExpectedResult::BreaksInMoves(moves) {
            problems.push(format!("{}: {moves} moves, not {:?}", rule.line, check.expected));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Checks that the legacy way to switch a rule off, such as `mistake=vote-early`, gives the same
/// run as the current one, such as `off=log-then-vote`. Covers the default story and each query in
/// `more`.
#[track_caller]
pub fn check_legacy_links<L: Tested>(rules: &[Rule], more: &[&str]) {
    for rule in rules {
        let Some((name, value)) = rule.off else { continue };
        for more in more.iter().chain(&[""]) {
            let (old, new) =
                (format!("{name}={value}&{more}"), format!("off={}&{more}", rule.line));
            assert_eq!(run::<L>(&old).digest(), run::<L>(&new).digest(), "{old} and {new}");
        }
    }
}

/// Returns the ids of the lines that `event` executed, and the id of the line to highlight.
pub fn highlighted_lines(trace: &Trace, event: u32) -> (Vec<&str>, &str) {
    let (algorithm, lines) = (&trace.algorithm, trace.record(event).pseudocode_lines);
    let ran = algorithm.lines().filter(|line| lines.without(algorithm.off).intersects(line.bit));
    (ran.map(|line| line.id).collect(), algorithm.current_line(lines).map_or("", |line| line.id))
}

/// Returns the pseudocode as text, under the settings in `query`.
pub fn listing<L: Lesson>(query: &str) -> String {
    let values = L::params().resolve(&link::<L>(query).params).0;
    L::new(&values).algorithm().text(&L::params(), &values)
}

/// Checks that the pseudocode for the settings in `query` has exactly the lines `ids`. The ids are
/// separated by whitespace, in the order that exports use. Also checks that every line fits the
/// column beside the scene.
#[track_caller]
pub fn assert_lines<L: Lesson>(query: &str, ids: &str) {
    const COLUMNS: usize = 42;
    let values = values::<L>(query);
    let algorithm = L::new(&values).algorithm();
    let listed: Vec<&str> = algorithm.lines().map(|line| line.id).collect();
    assert_eq!(listed, ids.split_whitespace().collect::<Vec<_>>(), "{query}");
    for line in algorithm.all_lines() {
        let text = line.text(&L::params(), &values);
        assert!(2 * usize::from(line.depth) + text.chars().count() <= COLUMNS, "{text}");
    }
}

/// Like `assert_lines`, but expects the pseudocode to contain every line of `N`.
#[track_caller]
pub fn assert_every_line_listed<L: Lesson, N: LineEnum>(query: &str) {
    let ids: Vec<&str> = N::ALL.iter().map(|(_, id)| *id).collect();
    assert_lines::<L>(query, &ids.join(" "));
}
