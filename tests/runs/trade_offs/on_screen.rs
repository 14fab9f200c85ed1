//! Checks the card against the run on the screen: the scene's figures, and the notice of a replay.

use lesson::draw::Room;
use lesson::link::Link;
use session::{Action, Edit, Live, Move, Play, Session, Set};
use sim::Time;
use test_catalog::{catalog, trade_offs};

fn after(session: &Session, action: impl Into<Action>) -> Session {
    session.update(&catalog(), action)
}

fn open(link: Link) -> Session {
    Session::open(&catalog(), link).expect("a pattern")
}

fn set(session: &Session, name: &'static str, value: &str) -> Session {
    after(session, Set::Param(name, Some(value.to_string())))
}

/// Returns free play after these actions, with a second after each.
fn played(pattern: &str, actions: &[&str]) -> Session {
    let link = catalog().get(pattern).expect("a pattern").free_play();
    actions.iter().fold(after(&open(link), Play::Toggle), |session, action| {
        let acted = after(&session, Edit::Add(action.to_string()));
        after(&acted, Live::Advance(Time(acted.intervention_time().0 + 1_000_000)))
    })
}

fn card(session: &Session) -> Vec<String> {
    let pair = session
        .trade_offs()
        .latest_settings_change(trade_offs(&session.link.pattern))
        .expect("a change");
    pair.claims().iter().map(|claim| pair.sentence(claim, session)).collect()
}

fn notice(session: &Session) -> Option<String> {
    session.trade_offs().replay_notice(trade_offs(&session.link.pattern))
}

#[test]
fn the_card_quotes_the_limit_that_the_scene_shows() {
    let story = open(Link::parse("failure-detector"));
    let starts = [0, 40, 80].map(|event| after(&story, Move::To(event)));
    for start in starts.into_iter().chain([played("failure-detector", &["jitter.S3"])]) {
        for (phi, row) in [("0.5", 0), ("3", 0), ("16", 1)] {
            let session = set(&start, "phi", phi);
            let verdict = session
                .inspector()
                .scene(Room::Wide)
                .and_then(|it| it.verdict_line)
                .expect("a verdict")
                .0;
            let limit = verdict.split_once(" after ").map(|(_, limit)| limit);
            let sentence = &card(&session)[row];
            assert_eq!(sentence.contains("here after"), limit.is_some(), "{verdict}: {sentence}");
            assert!(limit.is_none_or(|it| sentence.contains(it)), "{verdict}: {sentence}");
        }
    }
    assert!(
        card(&set(&story, "phi", "3"))[0].ends_with("1.77\u{a0}s of silence, not 2.40\u{a0}s.")
    );
}

#[test]
fn the_card_of_the_amount_starts_from_the_present_balance() {
    let sent = played("two-phase-commit", &["transfer.C.N1.N2.1000"]);
    for (amount, id) in [("1500", "balance"), ("2000", "rejected"), ("3000", "rejected")] {
        let session = set(&sent, "amount", amount);
        let pair = session
            .trade_offs()
            .latest_settings_change(trade_offs("two-phase-commit"))
            .expect("a change");
        let claim = &pair.claims()[0];
        assert_eq!(
            claim.demonstrated_effect.as_ref().map(|(_, effect)| effect.id),
            Some(id),
            "{amount}"
        );
        assert!(claim.text.contains("$1,500"), "{}", claim.text);
        assert!(pair.demonstration(claim).expect("two runs").title.contains("$1,500"));
    }
}

#[test]
fn a_larger_quorum_costs_a_wait_and_a_large_ring_admits_chance() {
    for (pattern, name, value, row, words) in [
        ("quorum", "r", "4", 1, "waits for 4 clinics"),
        ("quorum", "w", "5", 1, "waits for 5 clinics"),
        ("sharding", "vnodes", "256", 0, "12 carts"),
    ] {
        let sentence = &card(&set(&open(Link::parse(pattern)), name, value))[row];
        assert!(sentence.contains(words), "{sentence}");
    }
}

#[test]
fn a_better_outcome_does_not_hide_a_worse_one() {
    let split = played("quorum", &["split.D,E", "write.@doctor.latex", "read.D"]);
    let session = set(&split, "r", "2");
    let told = session
        .trade_offs()
        .compare_own_run(trade_offs("quorum"))
        .and_then(|it| it.sentence(&session));
    assert_eq!(told.as_deref(), Some("now no read fails, but a doctor saw an outdated chart."));
}

#[test]
fn only_free_play_with_a_past_announces_a_replay() {
    let split = played("quorum", &["split.D,E", "write.@doctor.latex", "read.D"]);
    let replayed = notice(&set(&split, "r", "2"));
    assert_eq!(replayed.as_deref(), Some("Your 3 actions were replayed with R = 2."));
    let sent = played("two-phase-commit", &["transfer.C.N1.N2.1000"]);
    let replayed = notice(&set(&sent, "amount", "2000"));
    assert_eq!(replayed.as_deref(), Some("Your action was replayed, with the same result."));
    let fresh = played("failure-detector", &[]);
    assert!(notice(&set(&after(&fresh, Live::Advance(Time(20_000_000))), "phi", "1")).is_some());
    for session in [fresh, open(Link::parse("failure-detector?at=40"))] {
        assert_eq!(notice(&set(&session, "phi", "1")), None);
    }
}

#[test]
fn a_replay_that_loses_an_order_says_so() {
    let link = "message-queue?live=on&skip=all&at=10.1s\
                &do=5.5597s.rush.S.6~6.233s.crash.P1~7.093s.rush.S.6~7.2597s.poison.S.Ana";
    let session = set(&open(Link::parse(link)), "commit", "before");
    assert!(notice(&session).is_some_and(|it| !it.contains("same")));
    let told = session
        .trade_offs()
        .compare_own_run(trade_offs("message-queue"))
        .and_then(|it| it.sentence(&session));
    assert_eq!(told.as_deref(), Some("now an order is lost."));
}

#[test]
fn results_are_not_the_same_if_they_differ_outside_the_feed_or_are_still_open() {
    for (pattern, actions, name, value) in [
        ("caching", &["browse.A.40", "write.B.30"][..], "on_write", "nothing"),
        ("caching", &["traffic.on"], "ttl", "500ms"),
        ("quorum", &["traffic.on"], "r", "1"),
        ("message-queue", &["crash.P1", "order.S.Ana"], "commit", "before"),
    ] {
        let session = set(&played(pattern, actions), name, value);
        assert!(notice(&session).is_some_and(|it| !it.contains("same")), "{}", session.link);
    }
}
