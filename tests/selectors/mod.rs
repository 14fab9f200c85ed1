//! Parses the selectors of a table with its pattern's names. The page accepts any name, so the
//! tests of each kind of table call this.

pub mod vocabulary;

use lesson::link::Link;
use lesson::link::spelling::did_you_mean;
use lesson::select::{Condition, KEYS, Key, Selector};
use lesson::{Algorithm, AnyLesson};
use session::evidence::{CauseTemplate, Clause};
use std::path::Path;
use vocabulary::{Noun, Vocabulary};

/// The words that only a cause template has.
const RELATIONS: [&str; 5] = ["before", "during", "after", "of", "like"];

/// A kind of table.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum Layout {
    Narration,
    Stops,
    Causes,
    /// The facts behind a link of the guide.
    Guide,
}

impl Layout {
    /// Returns the selectors in `line`, or its first invalid word.
    fn parse(self, line: &'static str) -> Result<Vec<Selector<'static>>, &'static str> {
        let algorithm = &Algorithm::default();
        let selector = |text: &'static str| Selector::parse(text.split_whitespace(), algorithm);
        let cell = |index| line.split('|').nth(index).unwrap_or_default().trim();
        Ok(match self {
            Layout::Narration => vec![selector(cell(1))?],
            Layout::Stops => vec![Clause::parse(cell(0), &[], algorithm)?.selector],
            Layout::Causes => {
                let clauses = CauseTemplate::parse(line, algorithm)?.clauses;
                clauses.into_iter().map(|it| it.selector).collect()
            }
            Layout::Guide => {
                crate::guide::facts::selectors(line).map(selector).collect::<Result<_, _>>()?
            }
        })
    }

    /// Returns the sets of names that may follow `key`, or `None` if this table lacks that key.
    fn nouns(self, key: Key) -> Option<&'static [Noun]> {
        Some(match key {
            Key::Kind => &[Noun::Kind],
            Key::Fault => &[Noun::Fault],
            Key::Fact => &[Noun::Fact],
            Key::Has if self == Layout::Narration => &[Noun::Condition],
            Key::Has => &[Noun::Condition, Noun::DerivedFact],
            Key::Sends | Key::Gets | Key::Loses | Key::Meets => &[Noun::Message],
            Key::At | Key::From | Key::To => &[Noun::Node],
            Key::With => &[Noun::Label],
            Key::Line | Key::Reaches | Key::Off => &[Noun::Line],
            Key::Breaks => &[Noun::Guarantee],
            Key::Crashes | Key::Void | Key::Start | Key::End => &[],
            Key::Part if self == Layout::Stops => &[Noun::Part],
            Key::Part => return None,
            _ if self != Layout::Causes => return None,
            Key::Failure => &[Noun::Guarantee],
            Key::My | Key::Given => &[Noun::Verb],
            Key::Set => &[Noun::Setting],
            Key::Over | Key::Under => &[Noun::Metric],
            Key::Differs | Key::Unpromised | Key::Unsent | Key::Unintended => &[],
        })
    }

    /// Checks the selectors in `line`. The error names the first mistake.
    pub fn check(self, line: &'static str, vocabulary: &mut Vocabulary<'_>) -> Result<(), String> {
        let selectors = self.parse(line).map_err(|word| {
            let key = word.trim_start_matches('!').split('=').next().unwrap_or_default();
            if RELATIONS.contains(&key) {
                return format!("`{word}` needs an earlier clause with a match, and a selector");
            }
            let keys = KEYS.iter().filter(|it| self.nouns(it.1).is_some()).map(|it| it.0);
            unknown(word, key, keys.chain(RELATIONS.into_iter().filter(|_| self == Layout::Causes)))
        })?;
        let mut conditions = selectors.iter().flat_map(|it| &it.conditions);
        conditions.try_for_each(|condition| self.check_values(condition, vocabulary))
    }

    fn check_values(self, it: &Condition<'_>, all: &mut Vocabulary<'_>) -> Result<(), String> {
        let word = it.source;
        let nouns = self.nouns(it.key).ok_or(format!("`{word}` is not for this kind of table"))?;
        let may_be_any = matches!(nouns, [] | [Noun::Fact | Noun::Message | Noun::Guarantee]);
        if it.values.is_empty() && !may_be_any {
            return Err(format!("`{word}` needs a value"));
        }
        if !it.values.is_empty() && nouns.is_empty() {
            return Err(format!("`{word}` takes no value"));
        }
        match it.values.iter().find(|value| !all.knows(nouns, value)) {
            Some(value) => Err(unknown(word, value, all.names(nouns))),
            None => Ok(()),
        }
    }

    /// Returns the mistakes in the table at `path`, if there is one. `links` are runs with rare
    /// names.
    pub fn errors(self, lesson: &dyn AnyLesson, path: &Path, links: Vec<Link>) -> Vec<String> {
        let mut vocabulary = Vocabulary::of(lesson, links);
        let is_row = |(_, line): &(_, &str)| !line.is_empty() && !line.starts_with(['#', '[']);
        let error =
            |(place, line)| Some(format!("{place}: {}", self.check(line, &mut vocabulary).err()?));
        placed_lines(path).filter(is_row).filter_map(error).collect()
    }
}

/// Returns each line of the file at `path`, with its place, such as `src/stops.txt:7`.
pub fn placed_lines(path: &Path) -> impl Iterator<Item = (String, &'static str)> + use<> {
    let text: &str = std::fs::read_to_string(path).unwrap_or_default().leak();
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).canonicalize().expect("the project's folder");
    let path = path.canonicalize().unwrap_or_default();
    let name = path.strip_prefix(root).unwrap_or(&path).display().to_string();
    (1..).zip(text.lines()).map(move |(number, line)| (format!("{name}:{number}"), line.trim()))
}

/// Reports the `name` in `word`, with the nearest of the `known` ones, or else with a list of them.
fn unknown<'n>(word: &str, name: &str, known: impl Iterator<Item = &'n str>) -> String {
    const LISTED_MAX: usize = 60;
    let known: Vec<&str> = known.filter(|it| !it.is_empty()).collect();
    let mut advice = did_you_mean(name, known.iter().copied());
    if advice.is_empty() && known.len() <= LISTED_MAX {
        advice = format!(" (known: {})", known.join(", "));
    }
    format!("unknown name in `{word}`{advice}")
}

#[test]
fn a_mistyped_name_is_reported_with_the_nearest_right_one() {
    let catalog = test_catalog::catalog();
    let mut vocabulary = Vocabulary::of(catalog.get("quorum").unwrap(), Vec::new());
    for (layout, line, expected) in [
        (Layout::Narration, "key | fact=anwsered | A.", "(did you mean answered?)"),
        (Layout::Narration, "key | !gets=HAS/AKC | A.", "`gets=HAS/AKC` (did you mean ACK?)"),
        (Layout::Narration, "key | line=save-frist | A.", "(did you mean save-first?)"),
        (Layout::Narration, "key | has=conflcit | A.", "(did you mean conflict?)"),
        (Layout::Narration, "key | facts=answered | A.", "(did you mean fact?)"),
        (Layout::Narration, "key | kind=arrival | A.", "(known: command, deliver, "),
        (Layout::Narration, "key | has=reuses-version | A.", "unknown name"),
        (Layout::Stops, "fact=confirmed at=Z #2 | A | B.", "unknown name in `at=Z`"),
        (Layout::Stops, "set=w | A | B.", "is not for this kind of table"),
        (Layout::Stops, "crashes=A | A | B.", "takes no value"),
        (Layout::Stops, "line | A | B.", "needs a value"),
        (Layout::Causes, "failure=frseh | A.", "(did you mean fresh?)"),
        (Layout::Causes, "fault=crush | A.", "(did you mean crash?)"),
        (Layout::Causes, "set=answered | A.", "unknown name in `set=answered`"),
        (Layout::Causes, "crashes, gets befor=1 | A.", "(did you mean before?)"),
        (Layout::Causes, "crashes before=1 | A.", "needs an earlier clause"),
        (Layout::Guide, "E is down; never fact=confrimed", "(did you mean confirmed?)"),
    ] {
        let error = layout.check(line, &mut vocabulary).expect_err(line);
        assert!(error.contains(expected), "{line}: {error}");
    }
}

#[test]
fn a_mistake_is_reported_with_its_file_and_line() {
    // Paxos lacks the messages of the tutorial.
    let (catalog, table) = (test_catalog::catalog(), "src/text/narration.txt");
    let path = test_catalog::folder(test_catalog::EXAMPLE).join(table);
    let errors = Layout::Narration.errors(catalog.get("paxos").unwrap(), &path, Vec::new());
    assert!(errors[0].contains("narration.txt:2: unknown name in `meets=Update`"), "{errors:?}");
}
