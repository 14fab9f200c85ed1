//! Checks that playback directs a recovery as it does a chapter, and stops for the repair.

use super::ways::words;
use super::*;
use session::footage::FilmExtent;
use session::{Edit, Play};

/// Presses the main button to the end of the outage. Returns the subtitles from the repair on.
fn subtitles_of_recovery(link: &str) -> Vec<String> {
    let (mut session, mut all, mut is_repaired) = (at(link), Vec::new(), false);
    while session.story().part().is_none_or(|part| part.id != "outage-cost") {
        let has_offer = session.story().offer().is_some();
        is_repaired |= has_offer;
        assert!(has_offer || !is_over(&session), "{} has no ending", session.link);
        let (clips, arrived) = watch(
            &session,
            if has_offer { Action::Edit(Edit::TakeOffer) } else { Action::Play(Play::NextPart) },
        );
        all.extend(clips.iter().filter(|_| is_repaired).filter_map(words));
        session = arrived;
    }
    all.dedup();
    all
}

#[test]
fn the_restart_and_the_catch_up_have_subtitles() {
    for (link, expected) in [
        ("2pc?chapter=2&do=29544us.crash.C", ["restarts", "ABORT"]),
        ("2pc?chapter=2&do=60ms.crash.N1", ["restarts", "COMMIT"]),
        ("vc?chapter=2&do=12ms.crash.S2", ["restarts", "cop"]),
        ("quorum?chapter=2&do=0.crash.B", ["restarts", "repair"]),
    ] {
        let subtitles = subtitles_of_recovery(link);
        let places = expected.map(|word| subtitles.iter().position(|it| it.contains(word)));
        assert!(places[0].is_some() && places[0] <= places[1], "{link}: {subtitles:#?}");
        assert!(subtitles.len() <= 16, "{link}: {subtitles:#?}");
    }
}

#[test]
fn play_and_a_film_stop_at_the_offer() {
    for link in ["2pc?chapter=2&do=60ms.crash.N1", "quorum?chapter=2&do=0.crash.B"] {
        let mut rest = watch(&at(link), Action::Play(Play::Toggle)).1;
        while rest.story().question().is_some() {
            rest =
                watch(&watch(&rest, Action::Play(Play::NextPart)).1, Action::Play(Play::Toggle)).1;
        }
        assert!(rest.story().offer().is_some(), "{}", rest.link);
        let film = at(link).playback().film_segments(&catalog(), FilmExtent::Whole, None);
        assert_eq!(film.last().unwrap().session.cursor(), rest.cursor(), "{link}");
    }
}
