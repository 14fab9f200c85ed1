//! Tests of adding entries to the chart: the example runs, the guarantee `complete` under random
//! faults, the limits on a doctor's text, and free play.

use super::{answers, lesson, part_text, run, run_experiment};
use crate::Quorum;
use crate::checks::guarantees::{COMPLETE, FRESH, LINEARIZABLE};
use crate::engine::chart::{self, ENTRIES_MAX};
use crate::engine::message::Note;
use lesson::draw::{Color, Room};
use lesson::link::Link;
use lesson::run::trace::VerdictStatus;
use lesson::{Arg, Lesson, SceneOptions};
use testing::free_play::Game;
use testing::support::nemesis::with_faults;
use testing::support::{Rules, random_link, seeded_rng, violated_guarantee};
use testing::{
    assert_holds, assert_no_violations, assert_violated, badges, experiment, metric, notes,
    promised, sentences_of, verdict_status,
};

const CALM: &str = "latency=constant&skip=all";

fn at_once(settings: &str) -> String {
    format!("{}&{settings}", experiment::<Quorum>("add-at-once"))
}

#[test]
fn claim_12_entries_that_are_added_in_turn_are_kept() {
    let trace = run_experiment("add-in-turn");
    assert_eq!(answers(experiment::<Quorum>("add-in-turn")), ["history: asthma, lab: anemia"]);
    assert_eq!(badges(&trace), ["v3"; 5]);
    assert_eq!(metric(&trace, "write_latency_ms"), Some(20.0));
    assert_holds(&trace, COMPLETE);
}

#[test]
fn claim_12_overlapping_quorums_lose_one_of_two_adds_at_once() {
    for query in ["write_back=off", "write_back=on", "r=5&w=5"].map(at_once) {
        let trace = run(&query);
        assert_eq!(answers(&query), ["prescription: iron"], "{query}");
        assert_eq!(metric(&trace, "writes"), Some(2.0));
        assert_holds(&trace, FRESH);
        assert_violated(&trace, COMPLETE);
        assert!(part_text(&trace, "answer").is_some_and(|it| it.contains("Two adds overlapped")));
    }
}

#[test]
fn the_story_says_which_of_two_charts_is_kept_and_why() {
    for (settings, part, kept) in [
        ("seed=1", "converged", "“iron”, because its timestamp is later"),
        ("write_back=on", "converged", "“iron”, because its clinic's letter comes later"),
        ("conflict=siblings", "converged", "keeps both"),
        ("do=1ms.clock.D.-1s,100%", "converged", "“asthma”, because its timestamp is later"),
        ("do=1ms.crash.E", "confirmed", "“iron”, because its timestamp is later"),
    ] {
        let query = match settings.strip_prefix("do=") {
            Some(intervention) => format!("{}~{intervention}", experiment::<Quorum>("add-at-once")),
            None => at_once(settings),
        };
        let trace = run(&query);
        let text = &trace.parts.iter().rfind(|it| it.name == part).expect(part).text;
        assert!(text.contains("numbered v2") && text.contains(kept), "{query}: {text}");
    }
}

#[test]
fn the_story_tells_an_allergy_that_an_overlapping_add_has_overwritten() {
    let trace = run(&format!("{CALM}&do=5ms.add.A.lab.anemia~12ms.write.D.latex"));
    assert!(part_text(&trace, "at-once").is_some_and(|it| it.starts_with("“latex”")));
}

#[test]
fn claim_12_siblings_keep_both_entries_and_a_later_add_merges_them() {
    let query = at_once("conflict=siblings");
    assert_eq!(answers(&query), ["history: asthma | prescription: iron"]);
    let merged = run_experiment("add-siblings");
    assert_eq!(badges(&merged), ["v3"; 5]);
    // Only linearizability breaks, because a single copy has no siblings.
    assert_violated(&merged, LINEARIZABLE);
    assert_eq!(merged.records.iter().flat_map(|record| &record.violated_guarantees).count(), 1);
    assert_holds(&merged, COMPLETE);
    let ending = part_text(&merged, "ending").expect("an ending");
    assert!(ending.contains("“history: asthma, prescription: iron, allergy: latex”"), "{ending}");
}

#[test]
fn a_write_replaces_the_chart_on_purpose_and_an_add_keeps_its_allergy() {
    for conflict in ["siblings", "last-writer-wins"] {
        let query = format!(
            "{CALM}&conflict={conflict}&\
             do=5ms.add.A.lab.anemia~40ms.write.B.latex~60ms.add.C.allergy.soy~99ms.read.D"
        );
        assert_eq!(answers(&query), ["allergy: latex, allergy: soy"]);
        assert_holds(&run(&query), COMPLETE);
    }
}

#[test]
fn a_full_chart_rejects_a_new_entry_and_keeps_the_others() {
    let adds = (0..=ENTRIES_MAX).map(|number| format!("{}ms.add.A.lab.test {number}", 30 * number));
    let adds = adds.collect::<Vec<_>>().join("~");
    let trace = run(&format!("n=1&{CALM}&do={adds}~2s.add.A.lab.test 0~3s.read.A"));
    assert_eq!(sentences_of(&trace, "chart-full").len(), 1);
    assert!(part_text(&trace, "ending").is_some_and(|it| it.contains("at most 32 entries")));
    assert_eq!(metric(&trace, "writes"), Some(ENTRIES_MAX as f64 + 1.0));
    assert_holds(&trace, COMPLETE);
    assert_no_violations(&trace);
}

#[test]
fn no_text_can_forge_an_entry() {
    let command = |verb, words: &[&str]| {
        let args: Vec<Arg> = words.iter().map(|word| Arg::Word(word.to_string())).collect();
        Quorum::new(&Quorum::params().resolve(&[]).0).command(verb, &args)
    };
    assert!(command("write", &["\u{1f}lab:x"]).is_err());
    for words in [["lab", "x\u{1f}allergy:y"], ["x-ray", "arm"], ["lab:x", "y"], ["lab", " "]] {
        assert!(command("add", &words).is_err(), "{words:?}");
    }
    let trace = run(&format!("{CALM}&do=5ms.add.A.Lab.1.5, allergy:none"));
    let rows = trace.state_queries().card(trace.last(), sim::NodeId(0)).rows;
    assert!(rows.iter().any(|it| it.name == "lab results" && it.value == "1.5, allergy:none"));
    assert!(rows.iter().all(|row| row.name != "allergies"));
}

/// Whether a read or an add lacks an entry that was confirmed before it began. The run must have no
/// plain write.
fn has_incomplete_read(link: &Link) -> bool {
    let (mut asked, mut confirmed, mut due) = (Vec::new(), Vec::new(), Vec::new());
    let text = link.to_string();
    notes::<Quorum>(text.split_once('?').expect("a query").1).into_iter().any(|(_, _, note)| {
        match note {
            Note::Asking { op, value, .. } => {
                asked.push((op, value));
                due.push((op, confirmed.clone()));
            }
            Note::Saved { op, .. } => {
                confirmed.extend(asked.iter().filter(|it| it.0 == op).cloned())
            }
            Note::Reading { op, .. } => due.push((op, confirmed.clone())),
            Note::Answered { op, copy, .. } | Note::WritingBack { op, copy, needs: 0 } => {
                let mut due = due.iter().filter(|it| it.0 == op).flat_map(|it| &it.1);
                let shown = chart::union(&copy);
                return due.any(|(_, value)| chart::entries(value).any(|it| !shown.contains(&it)));
            }
            _ => {}
        }
        false
    })
}

#[test]
fn complete_holds_under_faults_where_it_is_promised_and_breaks_only_if_an_entry_is_missing() {
    let (mut kept, mut broken) = (0, 0);
    effort::cover(120, |number| {
        let mut rng = seeded_rng(0xadd5, number);
        let rules = if number % 4 == 3 { Rules::MaybeOff } else { Rules::AllOn };
        let mut base = random_link(lesson(), rules, &mut rng).with_param("workload", Some("empty"));
        if number % 2 == 0 {
            base = base.with_param("conflict", Some("siblings")).with_param("r", None);
            base = base.with_param("w", None);
        }
        // Anti-entropy makes a run long, so only some runs have it, with small settings.
        base = base.with_param("anti_entropy", (number % 8 < 2).then_some("200ms"));
        for name in ["timeout", "delay", "latency"].into_iter().filter(|_| number % 8 < 2) {
            base = base.with_param(name, None);
        }
        base.interventions.push("0.add.A.lab.first".to_string());
        let link = with_faults(lesson(), &base, 1_000, &mut rng);
        let trace = lesson().run(&link);
        let is_broken = matches!(verdict_status(&trace, COMPLETE), VerdictStatus::Broken(..));
        assert_eq!(is_broken, has_incomplete_read(&link), "{link}");
        assert!(rules == Rules::MaybeOff || violated_guarantee(&trace).is_none(), "{link}");
        let is_tested = metric(&trace, "writes") > Some(1.0) && metric(&trace, "reads") > Some(0.0);
        kept += u32::from(is_tested && promised(&trace, COMPLETE).is_ok());
        broken += u32::from(is_broken);
        kept >= 5 && broken >= 2
    });
    assert!(kept >= 5 && broken >= 2, "{kept} and {broken}");
}

#[test]
fn free_play_tells_a_lost_entry_unless_siblings_keep_it() {
    let mut game = Game::open(lesson(), "latency=constant");
    game.play("press write\nwait 11\npress write\nwait 11\npress read\nwait 11");
    assert!(game.feed().join(" ").contains("“allergy: penicillin, allergy: latex”"));
    assert_eq!(game.play("press add\nwait 1.5\npress write\nwait 11").score("lost"), "1");
    assert!(game.feed().join(" ").contains("An earlier add at Clinic D"), "{:#?}", game.feed());
    let scene = game.play("press read\nwait 11").scene(Room::Wide).expect("a scene");
    let shapes = &scene.item("reader-speech").expect("a bubble").shapes;
    let struck = shapes.iter().filter(|it| it.as_text().is_some() && it.fill == Some(Color::Bad));
    assert_eq!(struck.count(), 1);
    assert_eq!(game.set("conflict", "siblings").score("lost"), "0");
}

#[test]
fn traffic_adds_entries_only_after_the_first_add() {
    let mut game = Game::open(lesson(), "latency=constant");
    assert_eq!(sentences_of(&game.start_traffic().wait(16.0).trace, "adds"), [""; 0]);
    game.press("add").wait(240.0);
    assert!(sentences_of(&game.trace, "adds").len() > ENTRIES_MAX);
    assert_eq!(game.score("failed"), "0");
}

#[test]
fn a_write_is_not_called_blocked_while_it_can_still_succeed() {
    let blocked = |interventions: &str| {
        let trace = run(&format!("w=5&{CALM}&do=0.write.A.latex~{interventions}"));
        let event = trace.interventions.iter().filter_map(|it| it.event).max().expect("a fault");
        let scene = view::stage::scene(&trace, event, Room::Wide, &SceneOptions::default());
        scene?.item("result-0").map(|it| it.texts()[0].content.clone())
    };
    assert_eq!(blocked("1ms.crash.E").as_deref(), Some("4 up, needs 5"));
    assert_eq!(blocked("1ms.crash.E~2ms.restart.E"), None);
    assert_eq!(blocked("7ms.crash.E"), None);
    assert_eq!(blocked("1ms.crash.E~20ms.crash.D").as_deref(), Some("3 up, needs 5"));
}
