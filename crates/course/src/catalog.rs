//! The catalog of patterns. It finds a link's pattern by name, title or alias, ignoring case and
//! punctuation. Names and titles may be singular or plural. An unknown name gets an error with "did
//! you mean …?".

use crate::exercise::assignment::{base_name, is_assignment};
use crate::exercise::{self, Exercise};
use lesson::link::Link;
use lesson::link::complaint::Complaint;
use lesson::link::spelling::{comparison_key, correct_typo, find_equivalent};
use lesson::run::trace::Trace;
use lesson::{About, AnyLesson, Experiment, Lesson, LessonAdapter, split_point};
use std::cell::RefCell;

// A story needs no code for exercises, so the page loads it later.
split_point!(
    "later__read_exercise",
    fn read_exercise(catalog: &Catalog, link: &Link) -> Option<Exercise> = Catalog::read_exercise
);
split_point!(
    "later__run_in",
    fn run_in(exercise: &Exercise, link: &Link) -> Link = Exercise::attempt_link
);

/// A catalog entry: a pattern's summary, and a function that returns its lesson. In the page, the
/// lesson's code may not be loaded yet.
pub struct CatalogEntry {
    /// The pattern's metadata.
    pub about: About,
    /// The pattern's experiments.
    pub experiments: &'static [Experiment],
    /// Pairs of an alias and the link query that it implies, such as `detector=swim`.
    pub aliases: &'static [(&'static str, &'static str)],
    /// The pattern's exercises, in the format that [`exercise`] parses.
    pub exercises_txt: &'static str,
    lesson: fn() -> &'static dyn AnyLesson,
}

impl CatalogEntry {
    /// Creates the entry for `L`, whose lesson is obtained by calling `lesson`.
    pub fn lazy<L: Lesson>(lesson: fn() -> &'static dyn AnyLesson) -> CatalogEntry {
        let experiments = const { L::TABLES.experiments };
        let exercises_txt = const { L::TABLES.exercises };
        CatalogEntry { about: L::about(), experiments, aliases: &[], exercises_txt, lesson }
    }

    /// Drops the details: the pattern's simplifications, trade-offs, sources and experiments. They
    /// are displayed only after the pattern has been opened, so the page loads them with the
    /// pattern's code.
    #[inline]
    pub fn without_details(self) -> CatalogEntry {
        let about = About { omitted: "", trade_offs: &[], sources: &[], ..self.about };
        CatalogEntry { about, experiments: &[], ..self }
    }

    /// Sets the aliases, each with the settings that it implies, if any.
    #[inline]
    pub fn with_aliases(self, aliases: &'static [(&'static str, &'static str)]) -> CatalogEntry {
        CatalogEntry { aliases, ..self }
    }

    /// Drops the exercises. In the page, they load with the lesson.
    #[inline]
    pub fn without_exercises(self) -> CatalogEntry {
        CatalogEntry { exercises_txt: "", ..self }
    }

    /// Creates the entry for `L`.
    pub fn new<L: Lesson>() -> CatalogEntry {
        CatalogEntry::lazy::<L>(|| const { &LessonAdapter::<L>::new() })
    }
}

/// All patterns, in the order in which they were registered.
pub struct Catalog {
    entries: Vec<CatalogEntry>,
    /// An entry that only its exact name finds, and that no list includes.
    unlisted: Option<CatalogEntry>,
    /// A link and its trace, which `cache_trace` stored for the next call of `run`.
    prefetched: RefCell<Option<(Link, Trace)>>,
}

impl Catalog {
    /// Creates a catalog from its entries.
    pub fn new(entries: Vec<CatalogEntry>) -> Catalog {
        Catalog { entries, unlisted: None, prefetched: RefCell::new(None) }
    }

    /// Adds an entry that links can open, but that is not listed as a pattern.
    pub fn with_unlisted(self, entry: CatalogEntry) -> Catalog {
        Catalog { unlisted: Some(entry), ..self }
    }

    /// Returns the trace of `link`, or `None` if the pattern is unknown. If `cache_trace` has
    /// stored a trace of the same run, that trace is reused. Otherwise the link is simulated.
    pub fn run(&self, link: &Link) -> Option<Trace> {
        let lesson = self.get(&link.pattern)?;
        Some(self.take_cached(link).unwrap_or_else(|| lesson.run(link)))
    }

    /// Empties the cache, and returns its trace if that is the run of `link`.
    pub fn take_cached(&self, link: &Link) -> Option<Trace> {
        Some(self.prefetched.take().filter(|(known, _)| known.same_run(link))?.1)
    }

    /// Caches the trace of `link` for the next call of `run`.
    pub fn cache_trace(&self, link: &Link, trace: Trace) {
        self.prefetched.replace(Some((link.run_inputs(), trace)));
    }

    /// Returns the entries, without loading any lesson.
    pub fn listed(&self) -> &[CatalogEntry] {
        &self.entries
    }

    /// Returns every lesson. The page uses [`Catalog::listed`] instead, because some lessons may
    /// not be loaded.
    pub fn iter(&self) -> impl Iterator<Item = &dyn AnyLesson> {
        self.entries.iter().map(|entry| (entry.lesson)())
    }

    /// Returns the lesson with this name or alias.
    pub fn get(&self, name: &str) -> Option<&'static dyn AnyLesson> {
        Some((self.lookup(name)?.0.lesson)())
    }

    /// Normalizes `link`. Replaces an alias with the pattern's name and the settings that the alias
    /// implies. If the link belongs to an exercise, also applies that exercise's setup. Returns
    /// `link` unchanged if the pattern is unknown.
    pub fn normalize(&self, link: Link) -> Link {
        let link = self.resolve_alias(link);
        match self.exercise(&link) {
            Some(exercise) => run_in(&exercise, &link),
            None => link,
        }
    }

    /// Replaces an alias with the pattern's name, as `normalize` does. It does not look up the
    /// link's exercise, so the pattern's code need not be loaded.
    pub fn resolve_alias(&self, link: Link) -> Link {
        let Some((entry, settings)) = self.lookup(&link.pattern) else { return link };
        if link.pattern == entry.about.name {
            return link;
        }
        let pairs = settings.split('&').filter_map(|pair| pair.split_once('='));
        let implied = pairs.filter(|(name, _)| link.param(name).is_none());
        let implied = implied.map(|(name, value)| (name.to_string(), value.to_string()));
        let params = implied.chain(link.params.iter().cloned()).collect();
        Link { pattern: entry.about.name.to_string(), params, ..link }
    }

    /// Returns the exercise that `link` names or defines inline.
    pub fn exercise(&self, link: &Link) -> Option<Exercise> {
        if link.exercise.is_none() && link.goal.is_none() {
            return None;
        }
        read_exercise(self, link)
    }

    fn read_exercise(&self, link: &Link) -> Option<Exercise> {
        match &link.exercise {
            Some(id) => {
                let entry = self.entries.iter().find(|it| it.about.name == link.pattern)?;
                let named =
                    |id| exercise::named(entry.about.name, (entry.lesson)().tables().exercises, id);
                // Without variants, an assignment is the plain exercise.
                named(id).or_else(|| named(base_name(id)).filter(|_| is_assignment(id)))
            }
            None => Some(Exercise::from_link(link)),
        }
    }

    /// Returns the pattern that `name` refers to, and the settings that the name implies.
    fn lookup(&self, name: &str) -> Option<(&CatalogEntry, &'static str)> {
        let mut all = self.entries.iter().chain(&self.unlisted);
        if let Some(entry) = all.find(|entry| entry.about.name == name) {
            return Some((entry, ""));
        }
        // Ignore case, punctuation and a plural s. Overlong names are rejected to save time.
        let stem = |word: &str| comparison_key(word).trim_end_matches('s').to_string();
        let has_name = |entry: &&CatalogEntry| {
            [entry.about.name, entry.about.title]
                .iter()
                .any(|candidate| stem(candidate) == stem(name))
        };
        let name = Some(name).filter(|name| name.len() < 200 && !stem(name).is_empty())?;
        if let Some(entry) = self.entries.iter().find(has_name) {
            return Some((entry, ""));
        }
        let alias_settings = |entry: &'_ CatalogEntry| {
            let word = find_equivalent(name, entry.aliases.iter().map(|(word, _)| *word))?;
            entry.aliases.iter().find(|(alias, _)| *alias == word).map(|(_, settings)| *settings)
        };
        let found = self.entries.iter().find_map(|entry| Some((entry, alias_settings(entry)?)));
        // Fall back to the last word of `name`. If the user pasted a sentence that ends with a
        // link, the whole sentence up to the `?` was parsed as the pattern's name.
        found.or_else(|| self.lookup(name.trim().rsplit_once(' ')?.1))
    }

    /// Returns the name or alias of which `name` is most likely a typo.
    pub fn closest_name(&self, name: &str) -> Option<&'static str> {
        let names = self.entries.iter().map(|entry| entry.about.name);
        let aliases =
            self.entries.iter().flat_map(|entry| entry.aliases.iter().map(|(word, _)| *word));
        correct_typo(name, names.chain(aliases))
    }

    /// Returns the complaint for an unknown pattern `name`.
    pub fn unknown_pattern_complaint(&self, name: &str) -> Complaint {
        let why = match self.closest_name(name) {
            Some(near) => format!("there is no pattern of this name; did you mean {near}?"),
            None => "there is no pattern of this name; here are those that work".to_string(),
        };
        Complaint::new(name, &why)
    }
}
