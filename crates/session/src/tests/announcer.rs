//! Tests what a screen reader hears of a story.

use super::{open, send};
use crate::announcer::{Focus, Heard, Surroundings};
use crate::{Action, Guess, Play, Read, Session, Set};

/// A session, and the live region that follows it.
struct Listener {
    session: Session,
    heard: Heard,
    surroundings: Surroundings,
}

impl Listener {
    fn at(link: &str) -> Listener {
        let session = open(link);
        let heard = Heard::all_of(&session);
        Listener { session, heard, surroundings: Surroundings::default() }
    }

    /// Shows `session`, and returns the text that is spoken, if there is a new one.
    fn show(&mut self, session: Session) -> Option<String> {
        let before = self.heard.text().to_string();
        self.heard.follow(&session, self.surroundings);
        self.session = session;
        Some(self.heard.text().to_string()).filter(|text| !text.is_empty() && *text != before)
    }

    /// Applies `action` and lets its clips play. Returns all that is spoken meanwhile.
    fn press(&mut self, action: impl Into<Action>) -> Vec<String> {
        let mut spoken = Vec::from_iter(self.show(send(&self.session, action)));
        while self.session.clip().is_some() {
            spoken
                .extend(self.show(send(&self.session, self.session.transport.action_after_clip())));
        }
        spoken
    }

    /// Goes on to the next question, and returns the announcement that asks it.
    fn reach_question(&mut self) -> String {
        for _ in 0..self.session.story().stops().len() {
            let spoken = self.press(Play::NextPart);
            if self.session.story().question().is_some() {
                return spoken.last().expect("an announcement").clone();
            }
        }
        panic!("{} asks nothing", self.session.link);
    }

    fn heading(&self) -> String {
        let page = self.session.story().panel_content();
        self.session.story().heading_and_text(page.parts[0]).0.to_string()
    }
}

#[test]
fn playback_is_confirmed_and_only_the_part_at_its_end_is_read() {
    let mut listener = Listener::at("quorum?at=13");
    let spoken = listener.press(Play::NextPart);
    assert!(spoken.len() == 2 && spoken[0] == "Playing.", "{spoken:#?}");
    assert!(spoken[1].starts_with(&listener.heading()), "{spoken:#?}");
    assert_eq!(listener.show(listener.session.clone()), None, "a part is read once");
}

#[test]
fn a_step_reads_its_event_and_its_line_only_beside_the_algorithm() {
    for shows_code in [false, true] {
        let mut listener = Listener::at("quorum?at=12");
        listener.surroundings.shows_code = shows_code;
        let spoken = listener.press(Play::Step).concat();
        let line = &listener.session.inspector().highlighted_line().expect("a line runs").number;
        assert!(spoken.contains(&listener.session.playback().event_sentence()), "{spoken}");
        assert_eq!(spoken.contains(&format!("Line {line} runs")), shows_code, "{spoken}");
    }
}

#[test]
fn a_question_has_its_options_and_the_way_to_them_from_the_focus() {
    for (focus, skips, has_way) in [
        (Focus::NextButton, true, true),
        (Focus::PlaybackBar, false, true),
        (Focus::Elsewhere, false, false),
    ] {
        let mut listener = Listener::at("quorum?at=10");
        listener.surroundings.focus = focus;
        let spoken = listener.reach_question();
        let (_, question) = listener.session.story().question().expect("a question");
        assert!(question.options.iter().all(|option| spoken.contains(option)), "{spoken}");
        assert_eq!(spoken.contains("skips the question"), skips, "{spoken}");
        assert_eq!(spoken.contains("The answers follow"), has_way, "{spoken}");
    }
}

#[test]
fn an_answer_is_confirmed_at_once() {
    let mut listener = Listener::at("quorum?at=10");
    listener.surroundings.focus = Focus::NextButton;
    listener.reach_question();
    let (part, question) = listener.session.story().question().expect("a question");
    let (answer, option) =
        (Action::Read(Read::Guess(part.name, Guess::Chose(1))), question.options[1]);
    let spoken = listener.press(answer);
    assert!(spoken[0].contains(&format!("You chose “{option}”.")), "{spoken:#?}");
    assert!(!spoken[0].contains("Shift+Tab"), "{spoken:#?}");
}

#[test]
fn a_changed_setting_is_left_to_its_card() {
    let spoken = Listener::at("quorum?at=20").press(Set::Param("r", Some("4".into())));
    assert_eq!(spoken, [""; 0]);
}

#[test]
fn another_pattern_or_an_exercise_empties_the_region() {
    for link in ["paxos", "quorum?exercise=stale-read"] {
        let mut listener = Listener::at("quorum");
        listener.press(Play::NextPart);
        assert_ne!(listener.heard.text(), "");
        listener.show(open(link));
        assert_eq!(listener.heard.text(), "", "{link}");
    }
}
