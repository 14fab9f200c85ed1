//! Plays the challenges with their buttons, as the page does.

use crate::challenge::Challenge;
use crate::run_list::{Detail, RunEntries};
use crate::texts::task_texts;
use lesson::link::Link;
use lesson::run::Trace;
use sim::{Span, Time};
use std::rc::Rc;

/// A live run and the time on its screen.
pub(crate) struct Game {
    link: Link,
    pub(crate) trace: Rc<Trace>,
    pub(crate) now: Time,
}

impl Game {
    pub(crate) fn with_source(challenge: Challenge, source: &str) -> Game {
        script::native::install_from_checkout().expect("the engine");
        let link = crate::new_run_link(challenge, source);
        Game { trace: crate::lesson().run(&link).into(), link, now: Time(2_000) }
    }

    pub(crate) fn with_starter(challenge: Challenge) -> Game {
        Game::with_source(challenge, task_texts(challenge.name()).expect("a task").starter_code)
    }

    pub(crate) fn event(&self) -> u32 {
        self.trace.event_at(self.now)
    }

    pub(crate) fn wait(&mut self, ms: u64) -> &mut Game {
        self.now = self.now.after(Span::ms(ms));
        self.link.cursor_event = Some(self.now.exact().to_string());
        self.trace = self.trace.extend_live_run(&self.link).expect("the same past").into();
        assert_eq!(self.trace.complaints, [], "{:?}", self.link.interventions);
        self
    }

    pub(crate) fn act(&mut self, action: &str) -> &mut Game {
        self.link.interventions.push(format!("{}.{action}", self.now.exact()));
        self.wait(0)
    }

    pub(crate) fn press(&mut self, id: &str) -> &mut Game {
        let buttons = self.trace.live_buttons(self.event());
        let action = buttons.iter().find(|it| it.id == id).and_then(|it| it.action.as_ref());
        let action = action.unwrap_or_else(|| panic!("{id} cannot be pressed: {buttons:?}"));
        self.act(&action.text(&self.trace.cast))
    }

    /// Returns the titles and the details of the run's list so far.
    pub(crate) fn lines(&self) -> Vec<String> {
        use Detail::{Change, Effect, Error, Log, Text, Warning};
        let list = RunEntries::of(&self.trace).expect("a challenge");
        let text = |detail| match detail {
            Text(it) | Change(it) | Effect(it) | Log(it) | Error(it) => it,
            Warning(it) => it.to_string(),
        };
        let rows = (0..list.entry_count_until(self.event())).map(|index| list.row(index));
        rows.flat_map(|it| {
            [it.title_parts.concat()].into_iter().chain(it.details.into_iter().map(text))
        })
        .collect()
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn every_button_gets_an_entry_at_once() {
    for &challenge in Challenge::ALL {
        let first = Game::with_starter(challenge);
        for button in first.trace.live_buttons(first.event()).iter().filter(|it| it.id != "repair")
        {
            let lines = Game::with_starter(challenge).press(button.id).wait(1).lines();
            assert!(lines.len() > first.lines().len(), "{challenge:?} {}: {lines:?}", button.id);
        }
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn the_buttons_make_the_starter_charge_twice() {
    let mut game = Game::with_starter(Challenge::ChargeOnce);
    let lines = game.press("lose").press("pay").wait(300).press("total").wait(30).lines();
    assert!(crate::first_failure(&game.trace).is_some());
    let steps = [
        "total 0 → 40",
        "was lost",
        "A again",
        "Ana again",
        "total 40 → 80",
        "got pay_ok {receipt: 2",
        "got total_ok {total: 80",
    ];
    let places = steps.map(|text| lines.iter().position(|line| line.contains(text)));
    assert!(places[0].is_some() && places.is_sorted(), "{lines:#?}");
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn a_crash_and_a_split_list_the_messages_that_they_cost() {
    for fault in ["crash.C", "split.C"] {
        let lines =
            Game::with_starter(Challenge::LikeCounter).act(fault).press("like").wait(40).lines();
        let is_loss = |line: &String| line.starts_with("liked from Server A to Server C was lost");
        assert!(lines.iter().any(is_loss), "{lines:#?}");
    }
}

#[test]
#[ignore = "needs the JavaScript engine; run `cargo xtask test`"]
fn traffic_and_chaos_stay_within_what_the_judges_cover() {
    for &challenge in Challenge::ALL {
        let mut game = Game::with_starter(challenge);
        game.act("traffic.on").act("chaos.on").wait(600);
        let list = RunEntries::of(&game.trace).expect("a challenge");
        assert!(
            !list.fault_indexes(list.entry_count_until(game.event())).is_empty(),
            "{challenge:?}"
        );
        let found = game.trace.with_shot::<crate::ChallengeProtocol, _>(game.event(), |_, shot| {
            (shot.world.history().unjudged_reason, shot.world.history().requests.is_empty())
        });
        assert_eq!(found, Some((None, challenge.is_judged_by_state())), "{challenge:?}");
    }
}
