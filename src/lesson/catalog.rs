//! The catalog of patterns, with lookup by name or alias.

use super::{About, AnyLesson, Entry, Lesson, Preset};
use crate::exercise::{self, Exercise};
use crate::link::Link;
use crate::link::complaint::Complaint;
use crate::link::spelling::{fold, nearest, same};
use crate::run::trace::Trace;
use std::cell::RefCell;

/// A catalog entry: a pattern's summary, and a function that returns its lesson. In the page, the
/// lesson's code may not be loaded yet.
pub struct Listed {
    /// The pattern's metadata.
    pub about: About,
    /// The pattern's experiments.
    pub presets: &'static [Preset],
    /// Pairs of an alias and the link query that it implies, such as `detector=swim`.
    pub also: &'static [(&'static str, &'static str)],
    /// The pattern's exercises, in the format that [`exercise`] parses.
    pub exercises: &'static str,
    lesson: fn() -> &'static dyn AnyLesson,
}

impl Listed {
    /// Creates the entry for `L`, whose lesson is obtained by calling `lesson`.
    pub fn found_by<L: Lesson>(lesson: fn() -> &'static dyn AnyLesson) -> Listed {
        let (about, presets, exercises) = (L::about(), L::presets(), L::exercises());
        Listed { about, presets, also: &[], exercises, lesson }
    }

    /// Drops the details: the pattern's simplifications, trade-offs, sources and experiments. They
    /// are displayed only after the pattern has been opened, so the page loads them with the
    /// pattern's code.
    pub fn in_short(self) -> Listed {
        let about = About { omitted: "", trade_offs: &[], sources: &[], ..self.about };
        Listed { about, presets: &[], ..self }
    }

    /// Sets the aliases, each with the settings that it implies, if any.
    pub fn also(self, also: &'static [(&'static str, &'static str)]) -> Listed {
        Listed { also, ..self }
    }

    /// Drops the exercises. In the page, they load with the lesson.
    pub fn without_exercises(self) -> Listed {
        Listed { exercises: "", ..self }
    }

    /// Creates the entry for `L`.
    pub fn new<L: Lesson>() -> Listed {
        Listed::found_by::<L>(|| const { &Entry::<L>::new() })
    }
}

/// All patterns, in teaching order.
pub struct Catalog {
    listed: Vec<Listed>,
    /// A link and its trace, which `keep` stored for the next call of `run`.
    prefetched: RefCell<Option<(Link, Trace)>>,
}

impl Catalog {
    /// Creates a catalog from its entries.
    pub fn new(listed: Vec<Listed>) -> Catalog {
        Catalog { listed, prefetched: RefCell::new(None) }
    }

    /// Returns the trace of `link`, or `None` if the pattern is unknown. If `keep` has stored a
    /// trace of the same run, that trace is reused. Otherwise the link is simulated.
    pub fn run(&self, link: &Link) -> Option<Trace> {
        let lesson = self.get(&link.pattern)?;
        let prefetched = self.prefetched.take().filter(|(known, _)| known.same_experiment(link));
        Some(prefetched.map_or_else(|| lesson.run(link), |(_, trace)| trace))
    }

    /// Caches the trace of `link` for the next call of `run`.
    pub fn keep(&self, link: &Link, trace: Trace) {
        self.prefetched.replace(Some((link.experiment(), trace)));
    }

    /// Returns the entries, without loading any lesson.
    pub fn listed(&self) -> &[Listed] {
        &self.listed
    }

    /// Returns every lesson. The page uses [`Catalog::listed`] instead, because some lessons may
    /// not be loaded.
    pub fn iter(&self) -> impl Iterator<Item = &dyn AnyLesson> {
        self.listed.iter().map(|listed| (listed.lesson)())
    }

    /// Returns the lesson with this name or alias.
    pub fn get(&self, name: &str) -> Option<&'static dyn AnyLesson> {
        Some((self.lookup(name)?.0.lesson)())
    }

    /// Normalizes `link`. Replaces an alias with the pattern's name and the settings that the alias
    /// implies. If the link belongs to an exercise, also applies that exercise's setup. Returns
    /// `link` unchanged if the pattern is unknown.
    pub fn meant(&self, link: Link) -> Link {
        let link = self.called_by_name(link);
        match self.exercise(&link) {
            Some(exercise) => exercise.run(&link),
            None => link,
        }
    }

    /// Replaces an alias with the pattern's name, as `meant` does. It does not look up the link's
    /// exercise, so the pattern's code need not be loaded.
    pub fn called_by_name(&self, link: Link) -> Link {
        let Some((listed, settings)) = self.lookup(&link.pattern) else { return link };
        if link.pattern == listed.about.name {
            return link;
        }
        let pairs = settings.split('&').filter_map(|pair| pair.split_once('='));
        let implied = pairs.filter(|(name, _)| link.param(name).is_none());
        let implied = implied.map(|(name, value)| (name.to_string(), value.to_string()));
        let params = implied.chain(link.params.iter().cloned()).collect();
        Link { pattern: listed.about.name.to_string(), params, ..link }
    }

    /// Returns the exercise that `link` names or defines inline.
    pub fn exercise(&self, link: &Link) -> Option<Exercise> {
        match &link.exercise {
            Some(id) => {
                let listed = self.listed.iter().find(|it| it.about.name == link.pattern)?;
                exercise::named(listed.about.name, (listed.lesson)().exercises(), id)
            }
            None => link.goal.is_some().then(|| Exercise::said(link)),
        }
    }

    /// Returns the pattern that `name` refers to, and the settings that the name implies.
    fn lookup(&self, name: &str) -> Option<(&Listed, &'static str)> {
        if let Some(listed) = self.listed.iter().find(|listed| listed.about.name == name) {
            return Some((listed, ""));
        }
        // Ignore case, punctuation and a plural s. Overlong names are rejected to save time.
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
        // Fall back to the last word of `name`. If the user pasted a sentence that ends with a
        // link, the whole sentence up to the `?` was parsed as the pattern's name.
        found.or_else(|| self.lookup(name.trim().rsplit_once(' ')?.1))
    }

    /// Returns the name or alias of which `name` is most likely a typo.
    pub fn nearest(&self, name: &str) -> Option<&'static str> {
        let names = self.listed.iter().map(|listed| listed.about.name);
        let also = self.listed.iter().flat_map(|listed| listed.also.iter().map(|(word, _)| *word));
        nearest(name, names.chain(also))
    }

    /// Returns the complaint for an unknown pattern `name`.
    pub fn unknown(&self, name: &str) -> Complaint {
        let why = match self.nearest(name) {
            Some(near) => format!("there is no pattern of this name; did you mean {near}?"),
            None => "there is no pattern of this name; here are those that work".to_string(),
        };
        Complaint::new(name, &why)
    }
}
