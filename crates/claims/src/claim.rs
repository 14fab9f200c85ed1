//! `Claim`, a run with assertions that can be chained. A failure prints the run's link.

use lesson::draw::Room;
use lesson::link::Link;
use lesson::run::trace::{Trace, VerdictStatus};
use lesson::{AnyLesson, SceneOptions};
use testing::{Tested, metric, scenes, support, times_of};

/// A run, and the moment of it that the claims about the scene refer to.
pub struct Claim {
    lesson: &'static dyn AnyLesson,
    link: Link,
    trace: Trace,
    /// The event of a part, or `None` for the end of the run.
    event: Option<u32>,
    direction: SceneOptions,
}

impl Claim {
    /// Runs a link query.
    #[track_caller]
    pub fn link<L: Tested>(query: &str) -> Claim {
        Claim::run(L::erased(), support::link(L::erased(), query))
    }

    /// Runs the experiment `id`.
    #[track_caller]
    pub fn experiment<L: Tested>(id: &str) -> Claim {
        Claim::link::<L>(testing::experiment::<L>(id))
    }

    /// Runs the chapter or the further run of the part `id`, and shows that part's scene.
    #[track_caller]
    pub fn part<L: Tested>(id: &str) -> Claim {
        for chapter in L::erased().storyboard().expect("a storyboard").chapters {
            if let Some(part) = chapter.parts.iter().find(|part| part.id == id) {
                let (query, event) = scenes::moment(chapter, part);
                let cues = [chapter.cues, part.cues].concat();
                let direction = SceneOptions { cues, ..SceneOptions::default() };
                return Claim { event: Some(event), direction, ..Claim::link::<L>(query) };
            }
        }
        panic!("no part is called {id}")
    }

    #[track_caller]
    fn run(lesson: &'static dyn AnyLesson, link: Link) -> Claim {
        let trace = lesson.run(&link);
        assert_eq!(trace.complaints, [], "{link}");
        Claim { lesson, link, trace, event: None, direction: SceneOptions::default() }
    }

    /// Runs the same link with other settings, such as `ttl=1s&leases=on`.
    #[track_caller]
    pub fn with(&self, settings: &str) -> Claim {
        let mut link = self.link.clone();
        for setting in settings.split('&') {
            let (name, value) = setting.split_once('=').expect("a name and a value");
            link = link.with_param(name, Some(value));
        }
        Claim::run(self.lesson, link)
    }

    /// Returns the run, for any other assertion.
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// Asserts the values of these metrics.
    #[track_caller]
    pub fn metrics(&self, expected: &[(&str, u32)]) -> &Claim {
        for (name, value) in expected {
            assert_eq!(metric(&self.trace, name), Some(f64::from(*value)), "{name}: {}", self.link);
        }
        self
    }

    /// Asserts that exactly these guarantees break, in the order of their declaration.
    #[track_caller]
    pub fn breaks(&self, expected: &[&str]) -> &Claim {
        let all = self.trace.verdicts.iter();
        let broken = all.filter(|it| matches!(it.status, VerdictStatus::Broken(..)));
        assert_eq!(broken.map(|it| it.name).collect::<Vec<_>>(), expected, "{}", self.link);
        self
    }

    /// Asserts the time of every note with this fact, in milliseconds.
    #[track_caller]
    pub fn times(&self, fact: &str, expected: &[u64]) -> &Claim {
        let times: Vec<u64> = times_of(&self.trace, fact).iter().map(|it| it.0 / 1_000).collect();
        assert_eq!(times, expected, "{fact}: {}", self.link);
        self
    }

    /// Asserts the number of notes with this fact.
    #[track_caller]
    pub fn count(&self, fact: &str, expected: usize) -> &Claim {
        assert_eq!(times_of(&self.trace, fact).len(), expected, "{fact}: {}", self.link);
        self
    }

    /// Asserts that the part stops at the `nth` note with this fact, counted from 1, and at this
    /// time. A failure prints the event of that note.
    #[track_caller]
    pub fn stops_at(&self, fact: &str, nth: usize, ms: u64) -> &Claim {
        let records = (0..).zip(&self.trace.records);
        let notes = records.flat_map(|(event, it)| it.notes.iter().map(move |note| (event, note)));
        let event = notes.filter(|(_, note)| note.fact_id == fact).nth(nth - 1).map(|it| it.0);
        let found = event.map(|event| (event, self.trace.record(event).time.0 / 1_000));
        assert_eq!(found, Some((self.event(), ms)), "event and time of {fact}: {}", self.link);
        self
    }

    /// Asserts that the wide scene has each of these texts.
    #[track_caller]
    pub fn shows(&self, expected: &[&str]) -> &Claim {
        let texts = self.texts();
        for text in expected {
            assert!(texts.iter().any(|it| it == text), "no {text:?} in {texts:?}: {}", self.link);
        }
        self
    }

    /// Asserts that the wide scene has none of these texts.
    #[track_caller]
    pub fn hides(&self, unexpected: &[&str]) -> &Claim {
        let texts = self.texts();
        for text in unexpected {
            assert!(texts.iter().all(|it| it != text), "{text:?} in {texts:?}: {}", self.link);
        }
        self
    }

    fn event(&self) -> u32 {
        self.event.unwrap_or(self.trace.last())
    }

    fn texts(&self) -> Vec<String> {
        let scene = view::stage::scene(&self.trace, self.event(), Room::Wide, &self.direction);
        scenes::texts(&scene.expect("a scene"))
    }
}
