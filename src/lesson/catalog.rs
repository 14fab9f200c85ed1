//! Every lesson there is.

use super::lesson::{About, AnyLesson, Entry, Lesson, Preset};
use crate::exercise::{self, Exercise};
use crate::link::Link;
use crate::link::complaint::Complaint;
use crate::link::spelling::{fold, nearest, same};
use crate::run::trace::Trace;
use std::cell::RefCell;

/// A lesson in a catalog: what a table of contents says of it, and the way to the lesson itself,
/// which may be in a part of the program that is not there yet.
pub struct Listed {
    /// What it says of itself.
    pub about: About,
    /// Its what-ifs.
    pub presets: &'static [Preset],
    /// What else people call it, each with the settings that this stands for: `detector=swim`.
    pub also: &'static [(&'static str, &'static str)],
    /// Its exercises, as [`exercise`] reads them.
    pub exercises: &'static str,
    lesson: fn() -> &'static dyn AnyLesson,
}

impl Listed {
    /// `L`, found by `lesson`.
    pub fn found_by<L: Lesson>(lesson: fn() -> &'static dyn AnyLesson) -> Listed {
        let (about, presets, exercises) = (L::about(), L::presets(), L::exercises());
        Listed { about, presets, also: &[], exercises, lesson }
    }

    /// The same without what only an open lesson shows. In a page that comes with the lesson.
    pub fn in_short(self) -> Listed {
        let about = About { omitted: "", trade_offs: &[], sources: &[], ..self.about };
        Listed { about, presets: &[], ..self }
    }

    /// The same, also called by these words: each with the settings that it stands for, if any.
    pub fn also(self, also: &'static [(&'static str, &'static str)]) -> Listed {
        Listed { also, ..self }
    }

    /// The same without its exercises. In a page they come with the lesson.
    pub fn without_exercises(self) -> Listed {
        Listed { exercises: "", ..self }
    }

    /// `L`.
    pub fn new<L: Lesson>() -> Listed {
        Listed::found_by::<L>(|| const { &Entry::<L>::new() })
    }
}

/// Every lesson there is, in teaching order.
pub struct Catalog {
    listed: Vec<Listed>,
    /// A run that was derived before it is asked for.
    ahead: RefCell<Option<(Link, Trace)>>,
}

impl Catalog {
    /// A catalog of these.
    pub fn new(listed: Vec<Listed>) -> Catalog {
        Catalog { listed, ahead: RefCell::new(None) }
    }

    /// The run of `link`: the one that was derived ahead, if it is that. `None` when there is no
    /// lesson of this name.
    pub fn run(&self, link: &Link) -> Option<Trace> {
        let lesson = self.get(&link.pattern)?;
        let ahead = self.ahead.take().filter(|(known, _)| known.same_experiment(link));
        Some(ahead.map_or_else(|| lesson.run(link), |(_, trace)| trace))
    }

    /// Keeps the run of `link` for when it is asked for next.
    pub fn keep(&self, link: &Link, trace: Trace) {
        self.ahead.replace(Some((link.experiment(), trace)));
    }

    /// What a table of contents says of all of them.
    pub fn listed(&self) -> &[Listed] {
        &self.listed
    }

    /// All of them. In a page some may not be there yet: it asks [`Catalog::listed`].
    pub fn iter(&self) -> impl Iterator<Item = &dyn AnyLesson> {
        self.listed.iter().map(|listed| (listed.lesson)())
    }

    /// The one with this name in links, or that people call so.
    pub fn get(&self, name: &str) -> Option<&'static dyn AnyLesson> {
        Some((self.called(name)?.0.lesson)())
    }

    /// `link` with the name that its pattern declares, with the settings that the word for it
    /// stands for, and with what its exercise says. Unchanged when no pattern is called so.
    pub fn meant(&self, link: Link) -> Link {
        let link = self.called_by_name(link);
        match self.exercise(&link) {
            Some(exercise) => exercise.run(&link),
            None => link,
        }
    }

    /// The same without what its exercise says, so the pattern need not be there yet.
    pub fn called_by_name(&self, link: Link) -> Link {
        let Some((listed, settings)) = self.called(&link.pattern) else { return link };
        if link.pattern == listed.about.name {
            return link;
        }
        let pairs = settings.split('&').filter_map(|pair| pair.split_once('='));
        let unsaid = pairs.filter(|(name, _)| link.param(name).is_none());
        let unsaid = unsaid.map(|(name, value)| (name.to_string(), value.to_string()));
        let params = unsaid.chain(link.params.iter().cloned()).collect();
        Link { pattern: listed.about.name.to_string(), params, ..link }
    }

    /// The exercise that `link` names, or describes itself.
    pub fn exercise(&self, link: &Link) -> Option<Exercise> {
        match &link.exercise {
            Some(id) => {
                let listed = self.listed.iter().find(|it| it.about.name == link.pattern)?;
                exercise::named(listed.about.name, (listed.lesson)().exercises(), id)
            }
            None => link.goal.is_some().then(|| Exercise::said(link)),
        }
    }

    /// The pattern that is meant by `name`, and the settings that go with it.
    fn called(&self, name: &str) -> Option<(&Listed, &'static str)> {
        if let Some(listed) = self.listed.iter().find(|listed| listed.about.name == name) {
            return Some((listed, ""));
        }
        // A text longer than any name would only cost time.
        let one = |word: &str| fold(word).trim_end_matches('s').to_string();
        let own = |listed: &&Listed| {
            [listed.about.name, listed.about.title].iter().any(|own| one(own) == one(name))
        };
        let name = Some(name).filter(|name| name.len() < 200 && !one(name).is_empty())?;
        if let Some(listed) = self.listed.iter().find(own) {
            return Some((listed, ""));
        }
        let also = |listed: &'_ Listed| {
            let word = same(name, listed.also.iter().map(|(word, _)| *word))?;
            listed.also.iter().find(|(also, _)| *also == word).map(|(_, settings)| *settings)
        };
        let found = self.listed.iter().find_map(|listed| Some((listed, also(listed)?)));
        // Of a sentence that goes on with a link the last word is its pattern.
        found.or_else(|| self.called(name.trim().rsplit_once(' ')?.1))
    }

    /// The name that `name` is most likely a slip for.
    pub fn nearest(&self, name: &str) -> Option<&'static str> {
        let names = self.listed.iter().map(|listed| listed.about.name);
        let also = self.listed.iter().flat_map(|listed| listed.also.iter().map(|(word, _)| *word));
        nearest(name, names.chain(also))
    }

    /// What is told when no pattern is called `name`.
    pub fn unknown(&self, name: &str) -> Complaint {
        let why = match self.nearest(name) {
            Some(near) => format!("there is no pattern of this name; did you mean {near}?"),
            None => "there is no pattern of this name; here are those that work".to_string(),
        };
        Complaint::new(name, &why)
    }
}
