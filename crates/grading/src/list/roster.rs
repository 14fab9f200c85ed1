//! Finds the student in a class list to whom a hand-in belongs: by the platform's number or an ID,
//! and then by a name that only one student has. `identify/joining.rs` acts on the result.

use super::headings::{IdKind, is_about_others, is_group_heading};
use super::id_column::platform_number;
use super::identity::comparable_id;
use super::names::Name;
use super::{Column, List};
use course::exercise::assignment::normalize_id;
use sim::sorted::SortedMap;
use std::cell::OnceCell;

const DISAGREE: &str = "its number or ID and its name do not point to the same student";
const SEVERAL: &str = "it fits several students in the class list";
const NAMESAKES: &str = "another student's hand-in has the same name";

/// A learning platform that puts its own number for a student into the names of files.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(crate) enum Platform {
    /// A group's file has the group's name, and the number of one member.
    Canvas,
    /// A group's file has the group's name and number.
    Moodle,
}

/// The student or group that a hand-in names, before it is joined to the class list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Sender {
    /// Equal for all files of one student.
    pub(crate) key: String,
    /// Empty if the path has only an ID.
    pub(crate) name: String,
    pub(crate) id: Option<String>,
    pub(crate) platform: Option<Platform>,
    /// A number that grows with the time of the upload, or 0.
    pub(crate) serial: u64,
}

impl Sender {
    fn number(&self) -> Option<&str> {
        self.platform.and(self.id.as_deref()).map(comparable_id)
    }
}

/// The result for a sender. A student is the index of their first row.
#[derive(Clone)]
pub(crate) enum Match {
    /// The number or ID is this student's.
    Id(usize),
    /// The name is that of this student, or of the group of these students.
    Name(Vec<usize>),
    /// The number is this student's. The name is nobody's, so it may be a group's.
    NumberOnly(usize),
    /// The students who may be meant, and a clause that says why that is not clear.
    Unclear(Vec<usize>, &'static str),
    /// Nothing fits, so any student may be meant.
    Unknown,
    /// The platform's number shows that the sender is not in the list.
    Outsider,
}

impl Match {
    /// Returns the students who are meant, or may be.
    pub(crate) fn students(self) -> Vec<usize> {
        match self {
            Match::Id(student) | Match::NumberOnly(student) => vec![student],
            Match::Name(students) | Match::Unclear(students, _) => students,
            Match::Unknown | Match::Outsider => Vec::new(),
        }
    }
}

/// The students who have each text.
#[derive(Default)]
struct Index(SortedMap<String, Vec<usize>>);

impl Index {
    fn add(&mut self, text: &str, student: usize) {
        if text.is_empty() {
            return;
        }
        let students = self.0.entry(text.to_string()).or_default();
        if let Err(at) = students.binary_search(&student) {
            students.insert(at, student);
        }
    }

    fn get(&self, text: &str) -> &[usize] {
        self.0.get(text).map_or(&[], Vec::as_slice)
    }
}

/// A column of the platform's numbers, and the senders' evidence that it is one.
#[derive(Default)]
struct Numbers {
    column: usize,
    index: Index,
    senders: usize,
    /// Number of senders whose number is in the column.
    found: usize,
    /// Number of those whose name is in the same row.
    agreements: usize,
    /// Number of senders whose name is in a row without their number.
    contradictions: usize,
}

impl Numbers {
    fn is_confirmed(&self) -> bool {
        self.agreements > 0 && self.agreements >= self.contradictions
    }

    /// Whether the column may have the platform's numbers, so that two numbers are two students.
    fn is_plausible(&self) -> bool {
        self.agreements > 0 || self.has_most()
    }

    fn has_most(&self) -> bool {
        self.found > 0 && 2 * self.found >= self.senders
    }

    /// Whether most files are named after students, as opposed to groups.
    fn has_individuals(&self) -> bool {
        2 * self.agreements > self.senders
    }

    /// Whether a number counts without a name that confirms it.
    fn is_trusted(&self, platform: Option<Platform>) -> bool {
        let fits_groups = self.contradictions == 0 && self.has_most();
        self.is_confirmed() || platform == Some(Platform::Canvas) && fits_groups
    }
}

/// The students of a class list, indexed by all that a hand-in may say about them.
pub(crate) struct Roster<'l> {
    list: &'l List,
    /// The index of each row, with its student.
    rows: Vec<(usize, usize)>,
    /// The texts in each student's rows that may be their name.
    names: SortedMap<usize, Vec<Name>>,
    by_id: Index,
    /// The other columns of IDs, such as an address beside a student number.
    by_other_id: Index,
    /// The columns that only look like IDs, under a heading such as “SID”.
    by_likely_id: Index,
    by_name: Index,
    by_group: Index,
    /// The single words of the names. It is built on first use.
    by_word: OnceCell<Index>,
}

impl<'l> Roster<'l> {
    /// Indexes all students of `list`.
    pub(crate) fn of(list: &'l List) -> Roster<'l> {
        Roster::new(list, &(list.preamble..list.hand_ins.len()).collect::<Vec<_>>())
    }

    /// Indexes the entries of `list` with the indexes `rows`.
    pub(crate) fn new(list: &'l List, rows: &[usize]) -> Roster<'l> {
        let (names, by_id, by_other_id, by_likely_id, by_name, by_group) = Default::default();
        let mut roster = Roster {
            list,
            rows: Vec::new(),
            names,
            by_id,
            by_other_id,
            by_likely_id,
            by_name,
            by_group,
            by_word: OnceCell::new(),
        };
        let columns = |is_wanted: &dyn Fn(&Column) -> bool| -> Vec<usize> {
            (0..list.columns.len()).filter(|at| is_wanted(&list.columns[*at])).collect()
        };
        let id_columns = columns(&|it| it.id_kind.is_some());
        let group_columns = columns(&|it| is_group_heading(&it.heading));
        // Under headings in an unknown language, any column may hold the names.
        let name_columns =
            columns(&|it| !list.has_names() && it.id_kind.is_none() && is_personal(it));
        let mut students = SortedMap::new();
        for at in rows {
            let row = &list.hand_ins[*at];
            let identity = row.identity();
            let student = *students.entry(identity.key).or_insert(*at);
            roster.rows.push((*at, student));
            roster.by_id.add(comparable_id(&identity.id.unwrap_or_default()), student);
            for id in id_columns.iter().filter_map(|it| normalize_id(row.cell(*it)).ok()) {
                roster.by_other_id.add(comparable_id(&id), student);
            }
            for column in &group_columns {
                roster.by_group.add(&Name::new(row.cell(*column)).key(), student);
            }
            let cells = name_columns.iter().map(|it| row.cell(*it)).filter(|it| !it.is_empty());
            for name in cells.chain([row.name.as_str()]).map(Name::new) {
                name.keys().for_each(|key| roster.by_name.add(&key, student));
                roster.names.entry(student).or_default().push(name);
            }
        }
        for column in columns(&|it| it.id_kind.is_none() && !it.is_name() && is_personal(it)) {
            roster.add_likely_ids(column);
        }
        roster
    }

    /// Indexes `column` if most of its cells look like IDs and differ from each other.
    fn add_likely_ids(&mut self, column: usize) {
        let mut ids = Index::default();
        let mut filled = SortedMap::new();
        for (row, student) in &self.rows {
            let Some(cell) = self.list.id_in(&self.list.hand_ins[*row], column) else { continue };
            filled.insert(*student, ());
            if looks_like_id(cell) {
                ids.add(comparable_id(&normalize_id(cell).unwrap_or_default()), *student);
            }
        }
        if 2 * ids.0.len() > filled.len() && !self.list.is_response_number(column) {
            for (id, students) in ids.0.iter() {
                students.iter().for_each(|student| self.by_likely_id.add(id, *student));
            }
        }
    }

    /// Returns the student, or the members of the group, whom a folder or a file is named after.
    pub(crate) fn students_of(&self, sender: &Sender) -> Vec<usize> {
        self.find(sender, &Numbers::default()).students()
    }

    /// Returns the match for each of `senders`, which are all that the class has.
    pub(crate) fn find_all(&self, senders: &[&Sender]) -> Vec<Match> {
        let mut distinct = SortedMap::new();
        for sender in senders {
            distinct.insert(sender.key.as_str(), *sender);
        }
        let distinct: Vec<&Sender> = distinct.into_values().collect();
        let numbers = self.numbers(&distinct);
        let mut matches = SortedMap::new();
        let mut claimants: SortedMap<usize, Vec<&str>> = SortedMap::new();
        for sender in distinct {
            let found = self.find(sender, &numbers);
            if let Match::Name(students) = &found {
                for student in students {
                    let person = sender.number().unwrap_or(&sender.key);
                    claimants.entry(*student).or_default().push(person);
                }
            }
            matches.insert(sender.key.as_str(), found);
        }
        let is_contested = |student: &usize| {
            claimants.get(student).is_some_and(|all| all.iter().any(|it| *it != all[0]))
        };
        let result = |sender: &&Sender| match matches.get(sender.key.as_str()) {
            Some(Match::Name(students)) if students.iter().any(is_contested) => {
                Match::Unclear(students.clone(), NAMESAKES)
            }
            found => found.cloned().unwrap_or(Match::Unknown),
        };
        senders.iter().map(result).collect()
    }

    fn find(&self, sender: &Sender, numbers: &Numbers) -> Match {
        let name = Name::new(&sender.name);
        let named = &self.with_name(&name)[..];
        let members = self.by_group.get(&name.key());
        let numbered = match sender.platform {
            Some(_) => numbers.index.get(sender.number().unwrap_or_default()),
            None => self.with_id_of(sender, &name),
        };
        let both: Vec<usize> = numbered.iter().copied().filter(|it| named.contains(it)).collect();
        if let [student] = both[..] {
            return Match::Id(student);
        }
        let unclear = |why| Match::Unclear([numbered, named, members].concat(), why);
        if !members.is_empty() {
            let has_stranger = sender.platform != Some(Platform::Moodle)
                && numbered.iter().any(|it| !members.contains(it));
            let is_clear = !has_stranger && (named.is_empty() || named == members);
            return if is_clear { Match::Name(members.to_vec()) } else { unclear(SEVERAL) };
        }
        let has_other_number = |student: usize| {
            let cell = self.list.hand_ins[student].cell(numbers.column);
            numbers.is_plausible() && sender.number().is_some() && platform_number(cell).is_some()
        };
        match (numbered, named) {
            ([], []) if sender.number().is_some() && numbers.has_individuals() => Match::Outsider,
            ([], []) => Match::Unknown,
            ([], [student]) if has_other_number(*student) => unclear(DISAGREE),
            ([], [student]) => Match::Name(vec![*student]),
            ([student], []) if sender.platform.is_none() => Match::Id(*student),
            ([student], []) if self.may_be(*student, &name, numbers) => Match::Id(*student),
            ([student], []) if numbers.is_trusted(sender.platform) => Match::NumberOnly(*student),
            ([_], _) => unclear(DISAGREE),
            _ => unclear(SEVERAL),
        }
    }

    /// Returns the students who have `id`. The list's own column of IDs counts before the others.
    pub(crate) fn with_id(&self, id: &str) -> &[usize] {
        let id = normalize_id(id).unwrap_or_default();
        let indexes = [&self.by_id, &self.by_other_id, &self.by_likely_id];
        let mut found = indexes.into_iter().map(|index| index.get(comparable_id(&id)));
        found.find(|students| !students.is_empty()).unwrap_or_default()
    }

    /// Like [`Roster::with_id`], for a sender whose `name` may stand in for an ID.
    fn with_id_of(&self, sender: &Sender, name: &Name) -> &[usize] {
        let id = sender.id.as_ref().unwrap_or(&sender.name);
        let students = self.with_id(id);
        // An ID has no spaces, so “Lin An” would find Li Nan's “linan”.
        let is_name = normalize_id(id) == normalize_id(&sender.name);
        let mut names = students.iter().flat_map(|it| self.names_of(*it));
        if is_name && names.any(|it| it.is_lookalike(name)) { &[] } else { students }
    }

    /// Returns the students whose name has this one of the [`Name::words`].
    pub(crate) fn with_word(&self, word: &str) -> &[usize] {
        let build = || {
            let mut index = Index::default();
            for (student, names) in self.names.iter() {
                names.iter().flat_map(Name::words).for_each(|word| index.add(word, *student));
            }
            index
        };
        self.by_word.get_or_init(build).get(word)
    }

    fn with_name(&self, name: &Name) -> Vec<usize> {
        let has_name = |student: &usize| self.names_of(*student).iter().any(|it| it.is_same(name));
        self.by_name.get(&name.key()).iter().copied().filter(has_name).collect()
    }

    fn names_of(&self, student: usize) -> &[Name] {
        self.names.get(&student).map_or(&[], Vec::as_slice)
    }

    /// Whether nothing in the name `written` speaks against the student who has its number.
    fn may_be(&self, student: usize, written: &Name, numbers: &Numbers) -> bool {
        let names = self.names_of(student);
        let row = &self.list.hand_ins[student];
        let cell = row.cell(numbers.column);
        // With anonymous marking, Moodle calls every student “Participant”.
        let is_anonymous =
            Name::new(cell.trim_end_matches(char::is_numeric)).key() == written.key();
        let is_nameless = self.list.name_of(row).is_empty() && numbers.agreements == 0;
        let may_be_transliterated = numbers.has_individuals()
            && names.iter().all(|name| name.is_latin() != written.is_latin());
        is_anonymous
            || is_nameless
            || may_be_transliterated
            || names.iter().any(|name| name.resembles(written))
    }

    /// Returns the column that fits the platform's numbers best.
    fn numbers(&self, senders: &[&Sender]) -> Numbers {
        let numbered = senders.iter().filter_map(|it| Some((it.number()?, Name::new(&it.name))));
        let senders: Vec<(&str, Name)> = numbered.collect();
        let columns = &self.list.columns;
        let candidates = (0..columns.len()).filter(|at| {
            !senders.is_empty() && is_personal(&columns[*at]) && !self.list.is_response_number(*at)
        });
        let is_plain = |it: &Numbers| columns[it.column].id_kind == Some(IdKind::Plain);
        let all = candidates.map(|column| self.numbers_in(column, &senders));
        let fitting = all.filter(|it| is_plain(it) || it.is_confirmed());
        fitting.max_by_key(|it| (it.agreements, it.found, is_plain(it))).unwrap_or_default()
    }

    fn numbers_in(&self, column: usize, senders: &[(&str, Name)]) -> Numbers {
        let mut numbers = Numbers { column, senders: senders.len(), ..Numbers::default() };
        for (row, student) in &self.rows {
            let number = platform_number(self.list.hand_ins[*row].cell(column));
            numbers.index.add(number.map_or("", |it| comparable_id(it.1)), *student);
        }
        for (number, name) in senders {
            let students = numbers.index.get(number);
            let mut names = students.iter().flat_map(|it| self.names_of(*it));
            let agrees = self.list.has_names() && names.clone().any(|it| it.resembles(name))
                || names.any(|it| it.is_same(name));
            let is_listed = !self.with_name(name).is_empty();
            numbers.found += usize::from(!students.is_empty());
            numbers.agreements += usize::from(agrees);
            numbers.contradictions += usize::from(is_listed && !agrees);
        }
        numbers
    }
}

fn is_personal(column: &Column) -> bool {
    column.is_about_student() && !is_about_others(&column.heading)
}

/// Whether `cell` may be a student number or a user name, as opposed to points or a word.
fn looks_like_id(cell: &str) -> bool {
    if cell.contains(' ') {
        false
    } else if cell.contains(char::is_alphabetic) {
        cell.contains(char::is_numeric) || !cell.contains(char::is_uppercase)
    } else {
        cell.len() >= 3 && !cell.contains(['.', ','])
    }
}
