//! Checks that the default GIF of a chapter tells a whole thought.

use super::*;
use session::footage::{FilmExtent, Segment};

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
