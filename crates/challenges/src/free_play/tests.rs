//! Plays the challenges with their buttons, as the page does.

use crate::challenge::Challenge;
use crate::link::Link;
use crate::live::Outcome;
use crate::run::Trace;
use crate::sim::{Span, Time};
use crate::texts::task;

/// A live run and the time on its screen.
pub(crate) struct Game {
    link: Link,
    pub(crate) trace: Trace,
    pub(crate) now: Time,
}

impl Game {
    pub(crate) fn with_source(challenge: Challenge, source: &str) -> Game {
        script::native::install_from_checkout().expect("the engine");
        let link = crate::opening_link(challenge, source);
        Game { trace: crate::lesson().run(&link), link, now: Time(2_000) }
    }

    pub(crate) fn with_starter(challenge: Challenge) -> Game {
        Game::with_source(challenge, task(challenge.name()).expect("a task").starter)
    }

    pub(crate) fn event(&self) -> u32 {
        self.trace.event_at(self.now)
    }

    pub(crate) fn wait(&mut self, ms: u64) -> &mut Game {
        self.now = self.now.after(Span::ms(ms));
        self.link.at = Some(self.now.exact().to_string());
        self.trace = self.trace.continued(&self.link).expect("the same past");
        assert_eq!(self.trace.complaints, [], "{:?}", self.link.acts);
        self
    }

    pub(crate) fn act(&mut self, action: &str) -> &mut Game {
        self.link.acts.push(format!("{}.{action}", self.now.exact()));
        self.wait(0)
    }

    pub(crate) fn press(&mut self, id: &str) -> &mut Game {
        let buttons = self.trace.live_buttons(self.event());
        let action = buttons.iter().find(|it| it.id == id).and_then(|it| it.action.as_ref());
        let action = action.unwrap_or_else(|| panic!("{id} cannot be pressed: {buttons:?}"));
        self.act(&action.text(&self.trace.cast))
    }

    /// Returns each entry of the feed as its lines, newest first.
    fn feed(&self) -> Vec<Vec<String>> {
        let journal = &self.trace.live().expect("a live run").journal;
        let entries = journal.feed_at(self.event(), self.now, usize::MAX).into_iter().map(|item| {
            let lines =
                item.outcomes.iter().map(|(Outcome::Told(it) | Outcome::Pending(it, _))| it);
            [&item.title].into_iter().chain(lines).map(|line| line.to_string()).collect()
        });
        entries.collect()
    }
}

#[test]
fn every_button_gets_an_entry_with_an_outcome() {
    for &challenge in Challenge::ALL {
        let first = Game::with_starter(challenge);
        for button in first.trace.live_buttons(first.event()).iter().filter(|it| it.id != "repair")
        {
            let feed = Game::with_starter(challenge).press(button.id).wait(120).feed();
            let own = feed.iter().find(|lines| lines[0].starts_with("You "));
            assert!(own.is_some_and(|it| it.len() > 1), "{challenge:?} {}: {feed:?}", button.id);
        }
    }
}

#[test]
fn the_buttons_make_the_starter_charge_twice() {
    let mut game = Game::with_starter(Challenge::ChargeOnce);
    let feed = game.press("lose").press("pay").wait(300).press("total").wait(30).feed();
    let has = |text: &str| feed.iter().flatten().any(|line| line.contains(text));
    assert!(has("It was pay_ok {receipt: 1}") && has("got total $80"), "{feed:#?}");
    assert!(crate::failure(&game.trace).is_some());
    let lines: Vec<&String> = feed.iter().rev().flatten().collect();
    let steps = ["total 0 → 40", "retried", "again", "total 40 → 80", "got receipt 2", "got total"];
    let places = steps.map(|text| lines.iter().position(|line| line.contains(text)));
    assert!(places[0].is_some() && places.is_sorted(), "{lines:#?}");
}

#[test]
fn a_crash_and_a_split_list_the_messages_that_they_cost() {
    for fault in ["crash.C", "split.C"] {
        let feed =
            Game::with_starter(Challenge::LikeCounter).act(fault).press("like").wait(40).feed();
        let is_loss = |lines: &Vec<String>| lines[0] == "Server C missed “liked” from Server A.";
        assert!(feed.iter().any(is_loss), "{feed:#?}");
    }
}

#[test]
fn traffic_and_chaos_stay_within_what_the_judges_cover() {
    for &challenge in Challenge::ALL {
        let mut game = Game::with_starter(challenge);
        let feed = game.act("traffic.on").act("chaos.on").wait(600).feed();
        assert!(feed.iter().any(|lines| lines[0].starts_with("Chaos ")), "{challenge:?}");
        let found = game.trace.with_shot::<crate::Scripted, _>(game.event(), |_, shot| {
            (shot.world.history().unjudged, shot.world.history().requests.is_empty())
        });
        assert_eq!(found, Some((None, challenge.is_watched())), "{challenge:?}");
    }
}
