//! Checks that the default GIF of a chapter tells a whole thought.

use super::*;
use lesson::live::{ActionStyle, Button};
use lesson::run::fault_kinds::FaultKind;
use session::Move;
use session::footage::{FilmExtent, Segment};
use testing::free_play::Game;

fn film(link: &Link) -> Vec<Segment> {
    open(link.clone()).playback().film_segments(&catalog(), FilmExtent::Loop, Some(Room::Wide))
}

#[test]
fn a_default_film_is_short_and_ends_on_the_whole_text_of_a_part() {
    check_patterns(|lesson| {
        let mut faults = Vec::new();
        for link in chapters(lesson) {
            let film = film(&link);
            let ms: f64 = film.iter().map(|it| it.clip.ms()).sum();
            let last = film.last().unwrap();
            let text = last.session.story().panel_content().parts.last().unwrap().text.clone();
            let words = last.clip.subtitle.as_deref().unwrap_or_default();
            if ms > 25_000.0 || words != text {
                faults.push(format!("{link}: {ms:.0} ms, and ends on “{words}”"));
            }
        }
        faults
    });
}

#[test]
fn the_film_of_the_bank_runs_from_prepare_until_the_money_has_moved() {
    let film = film(&Link::parse("2pc?chapter=2"));
    let first = film[0].clip.end_scene().unwrap();
    assert!(first.visible_capsules().any(|it| it.content.label.contains("PREPARE")));
    let last = film.last().unwrap().clip.end_scene().unwrap();
    for (bank, balance) in [("bank-1", "$1,500"), ("bank-2", "$3,500")] {
        assert!(last.item(bank).unwrap().texts().iter().any(|it| it.content == balance));
    }
}

#[test]
fn a_slide_has_the_heading_of_the_page() {
    let crashed = open(Link::parse("2pc?chapter=2&do=37919us.pause.C"));
    let next =
        |it: &Session| (!it.story().ends_chapter()).then(|| it.update(&catalog(), Move::Part(1)));
    let mut results = 0;
    for session in std::iter::successors(Some(crashed), next).take(30) {
        let part = *session.story().panel_content().parts.last().unwrap();
        let (heading, text) = session.story().heading_and_text(part);
        let slide = session.playback().still_segment(&catalog(), Some(Room::Wide));
        let words = slide.clip.subtitle.as_deref().unwrap_or_default();
        assert_eq!(slide.title, heading);
        assert!(words.starts_with(text) && !words.contains(heading), "{words}");
        results += usize::from(heading != part.title);
    }
    assert!(results > 0);
}

/// Returns the default film of `game`, after checking its length.
fn live_film(game: &Game) -> Vec<Segment> {
    let film = film(&game.link);
    let ms: f64 = film.iter().map(|it| it.clip.ms()).sum();
    assert!(ms <= 24_000.0, "{}: {ms} ms", game.link);
    film
}

#[test]
fn the_film_of_free_play_starts_with_the_last_fault_however_long_ago() {
    check_patterns(|lesson| {
        let mut faults = Vec::new();
        if is_example(lesson.about().name) {
            return faults;
        }
        let is_fault = |it: &Button| {
            use ActionStyle::{Crash, NetworkFault, Pause};
            it.action.is_some() && matches!(it.style, Crash | Pause | NetworkFault)
        };
        let busy = || {
            let mut game = Game::open(catalog().get(lesson.about().name).unwrap(), "");
            if game.live().setup.traffic_interval_and_text.is_some() {
                game.start_traffic();
            }
            game.wait(6.0);
            game
        };
        for button in busy().buttons().into_iter().filter(is_fault) {
            let mut game = busy();
            let time = game.press(button.id).now;
            let film = live_film(game.wait(40.0));
            let (from, to) = (film[0].clip.from, film[film.len() - 1].clip.to);
            // A fault that only marks a message has no picture, so the film starts right after it.
            let starts_there =
                [from, from + 1].iter().any(|it| game.trace.record(*it).time == time);
            if !starts_there || to > game.event() {
                faults.push(format!("{}: events {from} to {to}", game.link));
            }
        }
        faults
    });
}

#[test]
fn the_film_of_a_crashed_leader_shows_the_election() {
    for has_traffic in [false, true] {
        let mut game = Game::open(catalog().get("state-machine-replication").unwrap(), "");
        if has_traffic {
            game.start_traffic();
        }
        let crash = game.wait(10.0).buttons().into_iter().find(|it| it.style == ActionStyle::Crash);
        let film = live_film(game.press(crash.unwrap().id).wait(60.0));
        let (from, to) = (film[0].clip.from, film[film.len() - 1].clip.to);
        assert_eq!(game.trace.fault_kind(from + 1), Some(FaultKind::Crash));
        let asks_for_vote = |event: u32| {
            let message = game.trace.record(event).message;
            message.is_some_and(|it| game.trace.messages[it as usize].label.starts_with("VOTE?"))
        };
        assert!((from..=to).any(asks_for_vote), "{}: events {from} to {to}", game.link);
        assert!(!(to + 20..game.event()).any(asks_for_vote), "the election is over");
    }
}
