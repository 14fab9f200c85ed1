//! Plays a pattern's free play without a page, and checks what every pattern's free play must do.
//!
//! A script has one step per line: `press ID` (a button, or `traffic`), `click KEY` (an item of the
//! scene), `set NAME VALUE` or `wait SECONDS` (on the screen). The browser tests play the same
//! scripts.

use crate::support::violated_guarantee;
use lesson::draw::{Item, Room, Scene};
use lesson::link::Link;
use lesson::live::{ActionStyle, AnyIntervention, Button, ClickEffect, LiveRun, Outcome};
use lesson::run::Trace;
use lesson::{AnyLesson, setting_change};
use sim::Time;

/// A live run and the time on its screen.
pub struct Game {
    lesson: &'static dyn AnyLesson,
    /// The run's link.
    pub link: Link,
    /// The run.
    pub trace: Trace,
    /// The time on the screen.
    pub now: Time,
}

impl Game {
    /// Opens free play with further settings, such as `r=1&w=1`.
    pub fn open(lesson: &'static dyn AnyLesson, settings: &str) -> Game {
        let mut link = lesson.free_play();
        for (name, value) in Link::parse(&format!("?{settings}")).params {
            link = link.with_param(&name, Some(&value));
        }
        let trace = lesson.run(&link);
        assert_eq!(trace.complaints, [], "{link}");
        let now = trace.live().expect("a live run").setup.opens_at;
        Game { lesson, link, trace, now }
    }

    /// Returns the run's live data.
    pub fn live(&self) -> &LiveRun {
        self.trace.live().expect("a live run")
    }

    /// Returns the event on the screen.
    pub fn event(&self) -> u32 {
        self.trace.event_at(self.now)
    }

    fn update(&mut self) -> &mut Game {
        self.link.cursor_event = Some(self.now.exact().to_string());
        self.trace =
            self.trace.extend_live_run(&self.link).unwrap_or_else(|| self.lesson.run(&self.link));
        assert_eq!(self.trace.complaints, [], "{}", self.link);
        self
    }

    /// Lets `seconds` pass on the screen.
    pub fn wait(&mut self, seconds: f64) -> &mut Game {
        self.now = self.now.after(self.live().setup.span_of_screen_ms((seconds * 1_000.0) as u64));
        self.update()
    }

    /// Makes an intervention now.
    pub fn act(&mut self, action: &str) -> &mut Game {
        self.link.interventions.push(format!("{}.{action}", self.now.exact()));
        self.update()
    }

    fn apply(&mut self, intervention: &AnyIntervention) -> &mut Game {
        let text = intervention.text(&self.trace.cast);
        self.act(&text)
    }

    /// Turns Traffic on, as its switch does.
    pub fn start_traffic(&mut self) -> &mut Game {
        self.apply(&AnyIntervention::SetTraffic(Some(self.live().traffic_version)))
    }

    /// Changes a setting as its control does, which replays the run.
    #[track_caller]
    pub fn set(&mut self, name: &str, value: &str) -> &mut Game {
        let change = [(name, Some(value))];
        let applied = setting_change::apply(self.lesson, (&self.link, &self.link), &change);
        self.link = applied.expect(value).link;
        self.update()
    }

    /// Returns the action bar.
    pub fn buttons(&self) -> Vec<Button> {
        self.trace.live_buttons(self.event())
    }

    /// Presses an enabled button.
    #[track_caller]
    pub fn press(&mut self, id: &str) -> &mut Game {
        let buttons = self.buttons();
        let action = buttons.iter().find(|it| it.id == id).and_then(|it| it.action.as_ref());
        self.apply(action.unwrap_or_else(|| panic!("{id} cannot be pressed: {buttons:?}")))
    }

    /// Clicks an item of the scene that acts or changes a setting.
    #[track_caller]
    pub fn click(&mut self, key: &str) -> &mut Game {
        let clicks = self.clicks(Room::Wide);
        match clicks.iter().find(|(item, _)| item == key) {
            Some((_, ClickEffect::Intervention(_, action))) => self.apply(action),
            Some((_, ClickEffect::ChangeSetting(_, name, value))) => self.set(name, value),
            _ => panic!("a click on {key} does not act: {clicks:?}"),
        }
    }

    fn clicks(&self, room: Room) -> Vec<(String, ClickEffect)> {
        let scene = self.scene(room);
        scene.map_or_else(Vec::new, |scene| self.trace.live_click_effects(self.event(), &scene))
    }

    /// Returns the effect of each child of the scene's item `parent` that has one.
    #[track_caller]
    pub fn part_clicks(&self, room: Room, parent: &str) -> Vec<ClickEffect> {
        let (scene, mut parts) = (self.scene(room).expect("a scene"), Scene::new(room));
        let part = |child: &Item| Item::new(format!("/{parent}/{}/", child.key), child.bounds);
        parts.items.extend(scene.item(parent).expect(parent).children.iter().map(part));
        self.trace.live_click_effects(self.event(), &parts).into_iter().map(|(_, it)| it).collect()
    }

    /// Returns the pattern's own lines in the menu of the node with this code.
    #[track_caller]
    pub fn menu(&self, code: &str) -> Vec<ClickEffect> {
        self.trace.live_menu(self.event(), self.trace.node_by_code(code).expect(code))
    }

    /// Plays a script.
    #[track_caller]
    pub fn play(&mut self, script: &str) -> &mut Game {
        for line in script.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
            match line.split(' ').collect::<Vec<_>>()[..] {
                ["press", "traffic"] => self.start_traffic(),
                ["press", id] => self.press(id),
                ["click", key] => self.click(key),
                ["set", name, value] => self.set(name, value),
                ["wait", seconds] => self.wait(seconds.parse().expect("seconds")),
                _ => panic!("unknown step: {line}"),
            };
        }
        self
    }

    /// Returns the scene.
    pub fn scene(&self, room: Room) -> Option<Scene> {
        self.trace.live_scene(self.event(), self.now, room)
    }

    /// Returns whether each task is complete.
    pub fn tasks(&self) -> Vec<bool> {
        let (LiveRun { setup, journal, .. }, event) = (self.live(), self.event());
        setup
            .tasks
            .iter()
            .map(|it| journal.completion_event(*it).is_some_and(|at| at <= event))
            .collect()
    }

    /// Returns the text of the scoreboard's figure with this id.
    #[track_caller]
    pub fn score(&self, id: &str) -> String {
        let (_, score) = self.live().scores_at(self.event()).find(|(it, _)| it.id == id).expect(id);
        score.text_and_remark(self.now).0.replace('\u{a0}', " ")
    }

    /// Returns the line beside the settings.
    #[track_caller]
    pub fn verdict(&self) -> String {
        self.scene(Room::Wide).and_then(|scene| scene.verdict_line).expect("a verdict").0
    }

    /// Returns each entry of the feed as one line, oldest first.
    pub fn feed(&self) -> Vec<String> {
        let feed = self.live().journal.feed_at(self.event(), self.now, usize::MAX);
        let lines = feed.iter().rev().map(|item| {
            let outcomes = item.lines.iter().map(|outcome| match outcome {
                Outcome::Sentence(text) => format!(" / {text}"),
                Outcome::Pending(state, _) => format!(" / {state} …"),
            });
            format!("{}{}", item.title, outcomes.collect::<String>()).replace('\u{a0}', " ")
        });
        lines.collect()
    }

    #[track_caller]
    fn assert_layout(&self, room: Room) {
        let problems = self.scene(room).map_or_else(Vec::new, |scene| scene.layout_problems());
        assert_eq!(problems, [""; 0], "{room:?}: {}", self.link);
    }
}

/// Asserts that `script` presses every button and completes every task, that no task is complete
/// without it, and that its link opens the same run.
#[track_caller]
pub fn check_script(lesson: &'static dyn AnyLesson, script: &str) {
    let mut game = Game::open(lesson, "");
    for button in game.buttons() {
        let step = format!("press {}", button.id);
        assert!(script.lines().any(|line| line == step), "the script lacks “{step}”");
    }
    let mut idle = Game::open(lesson, "");
    if idle.wait(30.0).live().setup.traffic_interval_and_text.is_some() {
        idle.start_traffic().wait(30.0);
    }
    idle.act("chaos.on").wait(120.0).act("chaos.off").wait(40.0);
    assert!(!idle.tasks().contains(&true), "a task completes itself: {:#?}", idle.feed());
    assert_eq!(game.play(script).tasks(), [true; 3], "{:#?}", game.feed());
    let reopened = Game { trace: lesson.run(&game.link), link: game.link.clone(), ..game };
    assert_eq!((reopened.trace.digest(), reopened.feed()), (game.trace.digest(), game.feed()));
}

/// A setting, two of its values, and a script. The script's steps are separated by `; `, and may
/// begin with `set` steps that make the setting apply.
pub type Contrast = (&'static str, [&'static str; 2], &'static str);

/// Asserts that each setting above the scene has two values for which the same presses give
/// different scoreboards. Without a scoreboard, the scene's verdict has to differ.
#[track_caller]
pub fn check_settings(lesson: &'static dyn AnyLesson, contrasts: &[Contrast]) {
    for (name, _) in lesson.storyboard().expect("a storyboard").shown_settings {
        assert!(contrasts.iter().any(|it| it.0 == *name), "{name} has no contrast");
    }
    for (name, values, script) in contrasts {
        let [first, second] = values.map(|value| {
            let steps: Vec<&str> = script.split("; ").collect();
            let (settings, presses) =
                steps.split_at(steps.partition_point(|it| it.starts_with("set ")));
            let mut game = Game::open(lesson, "");
            game.play(&settings.join("\n")).set(name, value).play(&presses.join("\n"));
            if game.live().setup.scores.is_empty() {
                return vec![game.verdict()];
            }
            game.live().setup.scores.iter().map(|it| game.score(it.id)).collect::<Vec<_>>()
        });
        assert_ne!(first, second, "{name} is {values:?}");
    }
}

/// Asserts that every enabled button and every click works and gets an entry in the feed, and that
/// every request has an outcome after a while.
#[track_caller]
pub fn check_controls(lesson: &'static dyn AnyLesson, settings: &str) {
    let first = Game::open(lesson, settings);
    let buttons = first.buttons().into_iter().filter_map(|button| button.action);
    let clicks = first.clicks(Room::Wide).into_iter().filter_map(|(_, click)| match click {
        ClickEffect::Intervention(_, action) => Some(action),
        _ => None,
    });
    for action in buttons.chain(clicks) {
        let mut game = Game::open(lesson, settings);
        game.apply(&action).wait(30.0);
        let feed = game.live().journal.feed_at(game.event(), game.now, usize::MAX);
        let own = feed.iter().find(|item| item.is_learner_action());
        let is_told = own.is_some_and(|it| it.style != ActionStyle::Notice && !it.lines.is_empty());
        assert!(is_told, "{action:?} has no outcome: {:#?}", game.feed());
    }
}

/// Plays two minutes of Traffic and Chaos with each of `seeds`. Asserts that no promised guarantee
/// breaks, and that the scene passes the layout check.
#[track_caller]
pub fn check_chaos(lesson: &'static dyn AnyLesson, settings: &str, seeds: u64) {
    for seed in 1..=seeds {
        let mut game = Game::open(lesson, &format!("{settings}&seed={seed}"));
        let start = game.now;
        if game.live().setup.traffic_interval_and_text.is_some() {
            game.start_traffic();
        }
        let end = game.act("chaos.on").wait(120.0).now;
        assert_eq!(violated_guarantee(&game.trace), None, "{}", game.link);
        let is_chaos = |entry: &String| entry.starts_with("Chaos ");
        assert!(game.feed().iter().any(is_chaos), "Chaos did nothing: {}", game.link);
        for (sample, room) in (0..12).zip(Room::ALL.into_iter().cycle().skip(seed as usize)) {
            game.now = Time(start.0 + end.since(start).0 * (7 * sample + seed % 7) / 84);
            game.link.cursor_event = Some(game.now.exact().to_string());
            game.assert_layout(room);
        }
    }
}
