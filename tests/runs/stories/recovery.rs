//! Checks the controls of a fault's loop: the main button's offer, the card's colors, and the click
//! on a wire. Each pattern's `outages.txt` has the stories themselves.

use super::changes::{at, ids};
use super::open;
use lesson::draw::Room;
use session::what_if::Trend;
use session::{Action, Edit, Move, Session};
use test_catalog::{catalog, is_example};
use testing::page::{play_out, send};

const STUCK_BANK: &str = "2pc?chapter=2&do=29544us.crash.C";
const STALE_CLINIC: &str = "quorum?chapter=2&do=0.crash.B";

fn last_part(session: &Session) -> Session {
    let last = session.trace.parts.iter().filter_map(|part| part.trigger_event).max().unwrap();
    session.update(&catalog(), Move::To(last))
}

fn label(session: &Session) -> Option<&'static str> {
    session.story().offer().map(|offer| offer.label)
}

/// Presses the main button at the last part, and reads on to the new run's last part.
fn taken(session: &Session) -> Session {
    last_part(&open(last_part(session).update(&catalog(), Edit::TakeOffer).link))
}

#[test]
fn the_main_button_names_the_repair_at_the_last_part_in_any_pattern() {
    for (link, expected) in [
        (STUCK_BANK, "Restart the coordinator"),
        ("2pc?chapter=2&do=10ms.split.N1", "Reconnect Node 1"),
        ("quorum?chapter=2&do=0.crash.B~0.crash.C", "Repair all"),
        ("quorum?chapter=2&do=0.pause.B", "Resume Clinic B"),
        ("lease?chapter=2&do=2500ms.crash.A", "Restart Node A"),
    ] {
        assert_eq!(label(&at(link)), None, "{link}");
        assert_eq!(label(&last_part(&at(link))), Some(expected), "{link}");
    }
    assert_eq!(label(&last_part(&at("2pc?chapter=2"))), None);
    assert_eq!(label(&last_part(&at("2pc?chapter=2&do=0.drop.C-N1.1"))), None);
}

#[test]
fn a_press_plays_on_to_the_restart() {
    let stuck = last_part(&at(STUCK_BANK));
    let restarted = play_out(&catalog(), send(&catalog(), &stuck, Edit::TakeOffer));
    assert_eq!(restarted.story().part().unwrap().title, "The coordinator restarts");
    assert!(restarted.link.interventions[1].ends_with(".restart.C"), "{}", restarted.link);
}

#[test]
fn a_stale_clinic_gets_its_restart_and_then_one_read() {
    let restarted = taken(&at(STALE_CLINIC));
    assert_eq!(label(&restarted), Some("Open the chart at Clinic B"));
    assert_eq!(restarted.story().offer().unwrap().skip_label, "Skip the read");
    let card = restarted.story().what_if().unwrap();
    assert!(card.broken_guarantee.is_none() && !card.has_recovered(&restarted));
    let is_broken = |it: &Session| what_if::broken_verdicts(&it.trace).next().is_some();
    assert!(is_broken(&restarted), "the read has nothing to restore");

    let read = taken(&restarted);
    assert_eq!(label(&read), None);
    assert!(!is_broken(&read) && read.story().what_if().unwrap().has_recovered(&read));
}

#[test]
fn a_result_that_only_comes_later_is_not_worse() {
    let recovered = taken(&at("2pc?chapter=2&do=60ms.crash.N1"));
    let card = recovered.story().what_if().unwrap();
    let trends: Vec<Trend> = card.rows.iter().map(|row| row.trend).collect();
    assert!(trends.contains(&Trend::Later) && !trends.contains(&Trend::Worse), "{:?}", card.rows);
    assert!(card.has_recovered(&recovered));
}

#[test]
fn the_card_offers_no_repair_in_the_instant_of_the_fault() {
    let before = at("2pc?chapter=2&at=6");
    let crashed = send(&catalog(), &before, Edit::Add("crash.C".into()));
    assert_eq!(crashed.story().repair_label(), None);
    assert_eq!(last_part(&crashed).story().repair_label().unwrap(), "Restart the coordinator");
}

#[test]
fn a_link_with_notes_keeps_the_reader_in_its_run() {
    assert_eq!(label(&last_part(&at(&format!("{STUCK_BANK}&note=3.Who+waits%3F")))), None);
}

#[test]
fn a_late_repair_keeps_the_written_parts_that_were_read() {
    let crashed = "lease?chapter=2&do=1844830us.crash.A";
    let repaired = ids(&at(&format!("{crashed}~9700ms.restart.A")));
    for id in ids(&at(crashed)).into_iter().filter(|id| *id != "outage-lasts") {
        assert!(repaired.contains(&id), "{id} is not in {repaired:?}");
    }
}

#[test]
fn the_printed_story_has_the_link_of_the_offer() {
    let story = at(STUCK_BANK).story().printed_story();
    let (_, rest) = story.split_once("Restart the coordinator: ").unwrap();
    let link = rest.lines().next().unwrap();
    assert!(at(link).link.same_run(&taken(&at(STUCK_BANK)).link), "{link}");
}

#[test]
fn every_wire_of_every_chapter_can_be_cut_and_reconnected_in_the_story() {
    let mut count = 0;
    for lesson in catalog().iter().filter(|it| !is_example(it.about().name)) {
        for chapter in lesson.storyboard().unwrap().chapters {
            let start = open(chapter.link(lesson.about().name));
            let scene = start.inspector().scene(Room::Wide).unwrap();
            let wires = scene.items.iter().filter_map(|it| start.acting().wire_ends(&it.key));
            for ends @ [one, other] in wires {
                let toggled = |from: &Session| {
                    let texts = from.acting().wire_toggle(ends).into_iter();
                    texts.fold(from.clone(), |it, fault| {
                        let action = Action::Edit(Edit::Add(fault.text(&it.trace.cast)));
                        send(&catalog(), &it, action)
                    })
                };
                let blocked = |it: &Session| {
                    let cuts = it.trace.state_queries().cut_connections(it.cursor());
                    [(one, other), (other, one)].map(|pair| cuts.contains(&pair))
                };
                if blocked(&start) != [false; 2] {
                    continue;
                }
                let cut = toggled(&start);
                assert!(cut.story().has_what_if() && blocked(&cut) == [true; 2], "{}", cut.link);
                assert_eq!(cut.story().what_if().unwrap().headings.len(), 1, "{}", cut.link);
                assert_eq!(blocked(&toggled(&cut)), [false; 2], "{}", cut.link);
                count += 1;
            }
        }
    }
    assert!(count >= 100, "only {count} wires");
}

#[test]
fn a_fault_is_told_with_its_true_cause_and_in_the_patterns_words() {
    for (link, told, untold) in [
        ("2pc?chapter=1&do=0.crash.N2", "has come from [[Node 2]]", "Earlier, "),
        ("sql?chapter=2&do=1.9s.crash.E", "engine is down", "Earlier, "),
        ("lease?chapter=2&do=5s.crash.S", "cannot write", "holds the lease in the end."),
        ("vc?chapter=2&do=0.crash.S2", "like is not accepted", "like is lost"),
        ("vc?chapter=2&servers=4&do=40ms.drop.S1-S3.1", "Why no result changes", "ms later"),
        ("vc?chapter=2&servers=3&do=48ms.drop.S3-S1.1", "Why no result changes", "another reply"),
        ("2pc?chapter=2&do=60ms.crash.N1", "own COMMIT record", "before COMMIT is on disk"),
        ("quorum?chapter=2&do=26ms.drop.A-D.2", "reply", "ReadReply"),
        (
            "2pc?chapter=2&do=60ms.crash.N1~1358ms.restart.N1",
            "Now: 2 locks, max 1.34 s",
            "unchanged",
        ),
    ] {
        let story = at(link).story().printed_story().replace('\u{a0}', " ");
        assert!(story.contains(told) && !story.contains(untold), "{link}: {story}");
    }
}
