//! Keeps different people apart who have the same ID or name in a class list, and reports every
//! merge that rests on a guess.
//!
//! Rows with one ID are different people if their addresses, user names or names differ. A name
//! that abbreviates another, such as "Ada L." for "Ada Lovelace", is taken for the same person's.

use crate::list::headings::{IdKind, is_about_others, words};
use crate::list::id_column::{is_placeholder, is_timestamp};
use crate::list::identity::{comparable_id, is_time};
use crate::list::names::Name;
use crate::list::{HandIn, List};
use course::worksheet::Submission;
use sim::sorted::SortedMap;

/// Maximum number of people with one ID to whom a further row is compared.
pub(crate) const COMPARED_MAX: usize = 50;
/// Maximum number of IDs or names that one warning lists.
const LISTED_MAX: usize = 10;

/// The decision about two entries with this ID or name, whose other facts differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Double {
    Separate(String),
    Merged(String),
}

/// The facts in a row that tell its student from others with the same ID.
struct Person {
    name: Name,
    /// The addresses and user names, in the same order for all rows. Empty where a row has none.
    marks: Vec<String>,
}

impl Person {
    fn may_be(&self, other: &Person) -> bool {
        let agree =
            |(one, other): (&String, &String)| one == other || one.is_empty() || other.is_empty();
        self.marks.iter().zip(&other.marks).all(agree)
            && (self.name.abbreviates(&other.name) || other.name.abbreviates(&self.name))
    }

    fn has_other_name(&self, Person { name, .. }: &Person) -> bool {
        let is_reordered = self.name.is_within(name) && name.is_within(&self.name);
        let is_unknown = self.name.words().is_empty() || name.words().is_empty();
        self.name.differs_in_accents(name)
            || !(is_reordered || is_unknown || self.name.is_same(name))
    }

    /// Adds what another row of this person says.
    fn learn(&mut self, other: Person) {
        if self.name.abbreviates(&other.name) {
            self.name = other.name;
        }
        for (own, new) in self.marks.iter_mut().zip(other.marks).filter(|(own, _)| own.is_empty()) {
            *own = new;
        }
    }
}

/// A person and the indexes of their rows.
struct Group {
    person: Person,
    rows: Vec<usize>,
    /// The first row in which the name is written differently.
    renamed: Option<usize>,
}

impl List {
    /// Removes from each row's label what does not identify a student, such as a section or a time.
    /// A row whose name columns are empty gets no label.
    pub(crate) fn label_rows(&mut self) {
        let all = || 0..self.columns.len();
        let names: Vec<usize> = all().filter(|at| self.columns[*at].is_name()).collect();
        let is_other =
            |at: usize| is_about_others(&self.columns[at].heading) || self.is_response_number(at);
        let others: Vec<bool> = all().map(is_other).collect();
        for row in self.hand_ins.iter_mut().filter(|row| !row.cells.is_empty()) {
            if names.is_empty() {
                let cells = row.cells.iter().zip(&others);
                let noise = cells.filter(|(cell, is_other)| **is_other || is_timestamp(cell));
                let noise: Vec<String> = noise.flat_map(|(cell, _)| words(cell).take(50)).collect();
                let is_kept = |text: &&str| !words(text).all(|word| noise.contains(&word));
                row.label = row.name.split(' ').filter(is_kept).collect::<Vec<_>>().join(" ");
            } else if names.iter().all(|at| is_placeholder(row.cell(*at))) {
                row.label.clear();
            }
        }
    }

    /// Whether more than a quarter of the values in `column` repeat that of another person.
    pub(crate) fn is_shared(&self, column: usize) -> bool {
        let mut firsts: SortedMap<String, Person> = SortedMap::new();
        let (mut count, mut conflicts) = (0, 0);
        let trusts_labels = self.trusts_labels(Some(column));
        for row in self.sample() {
            let Some(id) = self.id_in(row, column) else { continue };
            let person = || self.person(row, if trusts_labels { &row.label } else { "" });
            count += 1;
            conflicts += usize::from(
                !firsts.entry(id.to_lowercase()).or_insert_with(person).may_be(&person()),
            );
        }
        4 * conflicts > count
    }

    /// Whether the labels of a table's rows are compared as names. Without a column of names, they
    /// may hold anything, which is better than nothing only if the IDs are doubtful too.
    fn trusts_labels(&self, id_column: Option<usize>) -> bool {
        self.has_names()
            || id_column.is_none_or(|at| self.columns[at].id_kind <= Some(IdKind::Plain))
    }

    pub(crate) fn has_names(&self) -> bool {
        self.columns.iter().any(|it| it.is_name())
    }

    fn person(&self, row: &HandIn, name: &str) -> Person {
        // Text that is only taken for a name may also hold an ID or a time.
        let is_sure = !row.cells.is_empty() && self.has_names();
        let is_name = |word: &&str| {
            is_sure || !word.contains(|c: char| c == '@' || c.is_numeric()) && !is_time(word)
        };
        let is_mark = |at: &usize| {
            matches!(self.columns[*at].id_kind, Some(IdKind::Address | IdKind::UserName))
        };
        let mark = |at: usize| self.id_in(row, at).unwrap_or_default().to_lowercase();
        Person {
            name: Name::new(&name.split_whitespace().filter(is_name).collect::<Vec<_>>().join(" ")),
            marks: (0..self.columns.len()).filter(is_mark).map(mark).collect(),
        }
    }

    /// Groups the rows by `Identity::key`, and then by person.
    fn groups(&self, id_column: Option<usize>) -> SortedMap<String, Vec<Group>> {
        let mut all: SortedMap<String, Vec<Group>> = SortedMap::new();
        let trusts_labels = self.trusts_labels(id_column);
        for (at, row) in self.hand_ins.iter().enumerate().skip(self.preamble) {
            let identity = row.identity();
            let mut person = if identity.is_claimed {
                let sheet = row.links.iter().find_map(|it| Submission::from_link(&it.text).ok());
                self.person(row, &sheet.unwrap_or_default().name)
            } else {
                self.person(
                    row,
                    if trusts_labels || row.cells.is_empty() { &row.label } else { "" },
                )
            };
            // If the list has only a name, the ID in the link tells two students of that name
            // apart.
            let is_name =
                row.id.is_none() && !identity.key.contains(|c: char| c == '@' || c.is_numeric());
            let claimed = is_name.then(|| row.claim()).flatten().unwrap_or_default();
            person.marks.push(comparable_id(&claimed).to_string());

            let groups = all.entry(identity.key).or_default();
            let mut fitting =
                groups.iter_mut().take(COMPARED_MAX).filter(|it| it.person.may_be(&person));
            match (fitting.next(), fitting.next()) {
                (Some(group), None) => {
                    if group.person.has_other_name(&person) {
                        group.renamed.get_or_insert(at);
                    }
                    group.person.learn(person);
                    group.rows.push(at);
                }
                _ => groups.push(Group { person, rows: vec![at], renamed: None }),
            }
        }
        all
    }

    /// Separates different people with the same ID or name. Flags their rows, and warns of them and
    /// of the rows that were merged on little evidence. Call it after [`List::take_ids`].
    pub(crate) fn separate_people(&mut self, id_column: Option<usize>) {
        let (mut shared, mut renamed, mut by_name) = (Vec::new(), Vec::new(), Vec::new());
        let mut anonymous = 0;
        if !self.has_names() {
            // Equal answers to a form's other questions are no sign of the same student.
            let is_unknown = |row: &&mut HandIn| {
                row.id.is_none() && !row.cells.is_empty() && !row.label.is_empty()
            };
            for row in self.hand_ins.iter_mut().filter(is_unknown) {
                row.namesake = row.line as usize;
                anonymous += 1;
            }
        }
        self.recognize_user_names(id_column);
        self.unify_spellings();
        for (key, groups) in self.groups(id_column).iter() {
            let first = &self.hand_ins[groups[0].rows[0]];
            let name = first.id.clone().unwrap_or(key.clone());
            let is_name = first.id.is_none()
                && (key.contains(' ') || !key.contains(|c: char| c == '@' || c.is_numeric()));
            anonymous += usize::from(key.starts_with('\n'));
            let has_links =
                |rows: &[usize]| rows.iter().any(|at| !self.hand_ins[*at].links.is_empty());
            if is_name && groups.iter().any(|it| it.rows.len() > 1) {
                by_name.push(name.clone());
            }
            if groups.len() > 1 {
                let is_contested = groups.iter().filter(|it| has_links(&it.rows)).count() > 1;
                for (number, group) in groups.iter().enumerate() {
                    let other = self.hand_ins[groups[usize::from(number == 0)].rows[0]].line;
                    for at in &group.rows {
                        let row = &mut self.hand_ins[*at];
                        (row.namesake, row.is_id_contested) = (number, is_contested);
                        row.double = Some((other, Double::Separate(name.clone())));
                    }
                }
                shared.push(name.clone());
            }
            for (first, at) in groups.iter().filter_map(|it| Some((it.rows[0], it.renamed?))) {
                let line = self.hand_ins[first].line;
                self.hand_ins[at].double = Some((line, Double::Merged(name.clone())));
                renamed.push(name.clone());
            }
        }
        self.warn_of(
            &shared,
            "Rows with the same ID or name seem to be different students, so they were not merged",
        );
        self.warn_of(
            &renamed,
            "Rows with the same ID were merged, although their names differ a little",
        );
        self.warn_of(
            &by_name,
            "Rows without an ID were merged by name, which two students may share",
        );
        if anonymous > 1 {
            self.warnings.push(format!(
                "No name or ID was found in {anonymous} rows, so each counts as a student of its \
                 own, even if it is a repeated hand-in."
            ));
        }
    }

    pub(super) fn warn_of(&mut self, all: &[String], sentence: &str) {
        if !all.is_empty() {
            self.warnings.push(format!("{sentence}: {}.", abridged(all)));
        }
    }
}

/// Quotes all `names`.
pub(crate) fn quoted(names: &[String]) -> String {
    format!("“{}”", names.join("”, “"))
}

/// Quotes the first few `names`, and counts the others.
pub(crate) fn abridged(names: &[String]) -> String {
    let (listed, more) = names.split_at(names.len().min(LISTED_MAX));
    let listed = quoted(listed);
    if more.is_empty() { listed } else { format!("{listed} and {} more", more.len()) }
}
