//! `Grader` loads the lecturer's files and grades a class, in small steps that keep the page
//! responsive. It rejects PDFs and archives, and may take a student's name from a file name. It
//! warns about missing answer keys, practice-only exercises, and a list whose IDs match no hand-in.

use crate::compare::other_variants::VariantSearch;
use crate::hand_in::LINES_MAX;
use crate::identify::id_owners::Owners;
use crate::identify::joining::Strays;
use crate::identify::places::Source;
use crate::identify::uploaded::Uploaded;
use crate::judge::code::check_name;
use crate::judge::entry::{Entry, Task};
use crate::judge::exercise::Judge;
use crate::links::{LINKS_MAX, wrapped};
use crate::list::identity::is_same_id;
use crate::list::{HandIn, List};
use crate::read::{Challenges, UNREAD_FILE, is_web_page};
use crate::{BYTES_MAX, Plan, Policy};
use course::catalog::Catalog;
use course::challenge;
use course::exercise::assignment::{base_name, is_assignment, normalize_id, practice_reason};
use course::worksheet::{Kind, Submission};
use lesson::link::Link;
use lesson::run::trace::NodeInfo;
use sim::sorted::SortedMap;
use std::collections::VecDeque;

/// Number of CSV records that are read in one step.
const RECORDS_PER_STEP: usize = 50;
/// Number of hand-ins to sample when testing whether the list's student IDs match the IDs in the
/// links.
const SAMPLE: usize = 200;

/// Maximum size of a file that is named after its student, in bytes.
const NAMELESS_MAX: usize = 1 << 20;

/// The source of the student IDs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Ids {
    /// Detect the column that holds the IDs. If there is none, take them from the text around each
    /// link.
    #[default]
    Detect,
    /// The column with this heading.
    Column(String),
    /// The whole list is the work of the student with this ID. For a group, separate the members'
    /// IDs by commas.
    Student(String),
}

#[derive(Copy, Clone)]
enum Phase {
    Reading,
    /// Finding the student for whom each hand-in was made.
    Matching,
    Judging,
    /// Looking for copies among the answers to the task with this index.
    Comparing(usize),
    /// Trying the failed hand-ins for the task with this index on the classmates' variants.
    Searching(usize),
}

/// A grading pass over one list of hand-ins.
pub struct Grader {
    /// The lecturer's requests. A change applies from the next [`Grader::gradebook`] on.
    pub policy: Policy,
    pub(crate) plan: Plan,
    pub(crate) tasks: Vec<Task>,
    pub(crate) list: List,
    pub(crate) id_column: Option<usize>,
    /// The columns of the list that may be meant for totals or feedback.
    pub(crate) result_columns: Vec<usize>,
    /// Whether the student ID in a worksheet hand-in must match the ID that the list has for that
    /// row.
    pub(crate) checks_ids: bool,
    /// The results, one for each entry of the list.
    pub(crate) entries: Vec<Entry>,
    /// The index of each student, by `Identity::key`.
    pub(crate) students: SortedMap<String, usize>,
    pub(crate) warnings: Vec<String>,
    pub(crate) owners: Owners,
    pub(crate) ids: Ids,
    /// The programs that the caller has yet to take for testing.
    pub(crate) untested: Vec<Link>,
    /// All challenges, if any is graded.
    pub(crate) challenges: Challenges,
    /// The students' own files, which follow the lists.
    pub(crate) uploaded: Vec<Uploaded>,
    pub(crate) strays: Strays,
    /// A sentence for each file that is not graded.
    pub(crate) reports: Vec<String>,
    /// The origin of each list, in order.
    pub(crate) sources: Vec<Source>,
    pub(crate) is_for_page: bool,
    cast: Vec<NodeInfo>,
    /// The files that are still to be read.
    pub(crate) files: VecDeque<String>,
    /// The file that is being read.
    text: Option<String>,
    search: VariantSearch,
    phase: Phase,
}

impl Grader {
    /// Creates a grader. The engines of [`Plan::patterns`] must be loaded. The error is a message
    /// for the user.
    pub fn new(catalog: &Catalog, plan: Plan, ids: Ids) -> Result<Grader, String> {
        if let Ids::Student(members) = &ids {
            members.split(',').try_for_each(|id| normalize_id(id).map(drop))?;
        }
        let (mut tasks, mut warnings) = (Vec::new(), Vec::new());
        for (number, item) in (1..).zip(&plan.sheet.items).filter(|(_, it)| it.kind.is_graded()) {
            let exercise = item.link().filter(|link| challenge::name(link).is_none());
            let checked = item.link().map_or(Ok(()), |link| check_name(catalog, link));
            let judge =
                checked.and_then(|()| exercise.map(|it| Judge::new(catalog, it)).transpose());
            let (judge, defect) = match judge {
                Ok(judge) => (judge, None),
                Err(why) if plan.is_single() => return Err(why),
                Err(why) if plan.fingerprint.is_none() => {
                    return Err(format!("item {number}: {why}"));
                }
                // Correcting the link would make another worksheet, which no hand-in answers.
                Err(why) => (None, Some(format!("Item {number} cannot be graded: {why}."))),
            };
            let mut task =
                Task { number, item: item.clone(), judge, defect, tests: SortedMap::new() };
            if let Some(name) = task.challenge().filter(|_| item.title.is_empty()) {
                task.item.title = challenge::title(name);
            }
            if let Some(exercise) =
                task.judge.as_ref().map(|it| &it.exercise).filter(|_| item.title.is_empty())
            {
                task.item.title =
                    if exercise.is_custom() { "Your exercise" } else { &exercise.title }
                        .to_string();
            }
            warnings.extend(task_warning(catalog, &task));
            tasks.push(task);
        }
        if tasks.is_empty() {
            return Err("the worksheet has no exercise or question to grade".to_string());
        }
        let has_challenge = tasks.iter().any(|task| task.challenge().is_some());
        Ok(Grader {
            policy: Policy::default(),
            plan,
            tasks,
            list: List::default(),
            id_column: None,
            result_columns: Vec::new(),
            checks_ids: false,
            entries: Vec::new(),
            students: SortedMap::new(),
            warnings,
            owners: Owners::default(),
            ids,
            untested: Vec::new(),
            challenges: if has_challenge { challenge::all(catalog) } else { &[] },
            uploaded: Vec::new(),
            strays: Strays::default(),
            reports: Vec::new(),
            sources: Vec::new(),
            is_for_page: false,
            cast: Vec::new(),
            files: VecDeque::new(),
            text: None,
            search: VariantSearch::default(),
            phase: Phase::Reading,
        })
    }

    /// Appends to the list of hand-ins. Call it before [`Grader::advance`].
    pub fn load(&mut self, list: String) {
        match self.files.back_mut() {
            Some(text) if text.trim().is_empty() => *text = list,
            Some(text) => {
                if !text.ends_with(['\n', '\r']) {
                    text.push('\n');
                }
                text.push_str(&list);
            }
            None => self.files.push_back(list),
        }
        self.sources.resize(self.files.len(), Source::default());
    }

    /// Appends `text`, the content of the file called `name`, to the list of hand-ins. If the file
    /// holds nothing but links to exercises, its name without the extension is taken as the
    /// student's name. The error is a message for the user.
    pub fn load_file(&mut self, name: &str, text: &str) -> Result<(), String> {
        check_is_plain_text(name, text)?;
        if self.files.back().is_some_and(|it| !it.trim().is_empty()) {
            self.files.push_back(String::new());
        }
        let joined = wrapped::rejoin(&text[..text.floor_char_boundary(NAMELESS_MAX)]);
        let words: Vec<&str> = joined.split_whitespace().take(LINKS_MAX + 1).collect();
        // `--challenge` prints a link without a site.
        let starts = ["http", "write?"];
        let is_link = |word: &&str| {
            starts.iter().any(|start| word.starts_with(start)) && !Submission::is_link(word)
        };
        let is_nameless = text.len() <= NAMELESS_MAX
            && (1..=LINKS_MAX).contains(&words.len())
            && words.iter().all(is_link);
        let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
        self.load(if is_nameless {
            format!("{stem} {}", words.join(" "))
        } else {
            text.to_string()
        });
        Ok(())
    }

    /// Whether any list has been loaded.
    pub(crate) fn has_text(&self) -> bool {
        self.files.iter().any(|text| !text.trim().is_empty())
    }

    /// Returns the headings of the list's columns that may hold student IDs.
    pub fn headings(&self) -> impl Iterator<Item = &str> {
        let own = self.list.columns.iter().filter(|it| it.is_about_student() && !it.is_added);
        own.map(|column| column.heading.as_str()).filter(|heading| !heading.is_empty())
    }

    /// Does one step of the work, and returns whether there is more. The error is a message for
    /// the user.
    pub fn advance(&mut self, catalog: &Catalog) -> Result<bool, String> {
        match self.phase {
            Phase::Reading => self.read(catalog)?,
            Phase::Matching => {
                if !self.owners.advance(&self.list) {
                    self.phase = Phase::Judging;
                }
            }
            Phase::Judging if self.entries.len() < self.list.hand_ins.len() => self.judge(catalog),
            Phase::Judging => {
                self.flag_ids();
                self.flag_padded_ids();
                self.phase = Phase::Comparing(0);
            }
            Phase::Comparing(task) if task < self.tasks.len() => {
                self.flag_copies(task);
                self.remark_on_extra_seeds(task);
                self.search = VariantSearch::default();
                self.phase = Phase::Searching(task);
            }
            Phase::Searching(task) => {
                let mut search = std::mem::take(&mut self.search);
                if !search.advance(self, catalog, task) {
                    self.phase = Phase::Comparing(task + 1);
                }
                self.search = search;
            }
            Phase::Comparing(_) => return Ok(false),
        }
        Ok(true)
    }

    /// Returns the number of entries graded so far, and the number of entries read so far.
    pub fn progress(&self) -> (usize, usize) {
        (self.entries.len(), self.list.hand_ins.len())
    }

    fn read(&mut self, catalog: &Catalog) -> Result<(), String> {
        if self.text.is_none() && self.files.iter().map(String::len).sum::<usize>() > BYTES_MAX {
            return Err(format!("the list is larger than {} MB", BYTES_MAX >> 20));
        }
        if self.files.front().is_some_and(|text| is_web_page(text)) {
            return Err("the list is a web page. Export it as CSV, or give it as a file that is \
                        named after its student"
                .to_string());
        }
        if self.cast.is_empty() {
            let judges = self.tasks.iter().filter_map(|task| task.judge.as_ref());
            self.cast = judges.flat_map(|judge| judge.cast(catalog)).collect();
        }
        let text = self.text.take().unwrap_or_else(|| {
            self.list.start_file();
            let at = self.sources.len() - self.files.len();
            if let Some(source) = self.sources.get_mut(at) {
                source.offset = self.list.lines_read;
            }
            wrapped::rejoin(&self.files.pop_front().unwrap_or_default())
        });
        self.text = self.list.read(&text, &self.cast, RECORDS_PER_STEP).then_some(text);
        if self.list.hand_ins.len() + self.uploaded.len() > LINES_MAX {
            return Err(format!("the list has more than {LINES_MAX} hand-ins"));
        }
        if self.text.is_none() && self.files.is_empty() {
            self.identify()?;
            self.find_untested();
            self.phase = Phase::Matching;
        }
        Ok(())
    }

    /// Returns the ID among `members` for which the last hand-in was made, or else the first.
    fn author<'m>(&self, members: &'m str, files: &[Uploaded]) -> &'m str {
        let links = self.list.hand_ins.iter().flat_map(|it| &it.links);
        let links = links.chain(files.iter().flat_map(|it| &it.links));
        let member = |claim: String| {
            members.split(',').find(|it| normalize_id(it).is_ok_and(|id| is_same_id(&id, &claim)))
        };
        let author = links.rev().filter_map(|it| it.claim.clone()).find_map(member);
        author.or(members.split(',').next()).unwrap_or(members)
    }

    /// Gives each entry its student ID.
    fn identify(&mut self) -> Result<(), String> {
        self.list.drop_lecturers_links();
        let chosen = match &self.ids {
            Ids::Column(heading) => Some(self.list.column_named(heading)?),
            Ids::Detect | Ids::Student(_) => None,
        };
        let files = std::mem::take(&mut self.uploaded);
        if let Ids::Student(members) = &self.ids {
            self.list.assign_to(self.author(members, &files), files);
            if let [only] = self.list.hand_ins.as_mut_slice()
                && only.links.is_empty()
                && !self.reports.is_empty()
            {
                only.doubt = Some(UNREAD_FILE);
            }
        } else {
            self.id_column = self.list.take_ids(chosen);
            self.list.separate_people(self.id_column);
            let files = self.list.join(files, &self.strays);
            self.list.add_files(files, self.id_column);
        }
        self.list.read_standings();
        self.result_columns = self.find_result_columns();
        self.warnings.append(&mut self.list.warnings);
        let agrees = |hand_in: &HandIn| {
            let (identity, claim) = (hand_in.identity(), hand_in.claim()?);
            let is_listed = hand_in.file.as_ref().is_some_and(|file| file.is_id_listed);
            Some(is_listed || identity.id.is_some_and(|id| is_same_id(&id, &claim)))
        };
        let sample: Vec<bool> = self.list.hand_ins.iter().take(SAMPLE).filter_map(agrees).collect();
        let has_variants = self.tasks.iter().any(|task| task.item.is_per_student());
        self.checks_ids = has_variants || sample.contains(&true) || self.ids != Ids::Detect;
        let mut files = self.list.hand_ins.iter().filter_map(|it| it.file.as_ref());
        if has_variants && files.any(|file| file.entered_id.is_some()) {
            self.warnings.push(
                "The files' names do not have the IDs that the students entered, so those were \
                 trusted. Check the column “entered_id”."
                    .to_string(),
            );
        }
        if self.checks_ids && sample.len() > 1 && !sample.contains(&true) {
            self.warnings.push(
                "No hand-in was made for the ID in its row. The list needs a column with the IDs \
                 that the students entered."
                    .to_string(),
            );
        }
        Ok(())
    }
}

/// Rejects a spreadsheet, archive or PDF that was given in place of a text file.
pub fn check_is_plain_text(name: &str, text: &str) -> Result<(), String> {
    if ["PK\u{3}\u{4}", "%PDF-"].iter().any(|magic| text.starts_with(magic)) {
        return Err(format!("the file {name} is not text; export it as CSV, or unpack it first"));
    }
    export::encoding::check_is_text(name, text)
}

/// Returns a warning for the lecturer if `task` has no answer key, or is an assignment that is
/// meant for practice only.
fn task_warning(catalog: &Catalog, task: &Task) -> Option<String> {
    let number = task.number;
    if let Kind::Choice { key: None, .. } = task.item.kind {
        return Some(format!(
            "Item {number} has no answer key, so it is left to you. The worksheet's file has the \
             keys, but its link does not."
        ));
    }
    let exercise = &task.judge.as_ref()?.exercise;
    let text = catalog.get(&exercise.start.pattern)?.tables().exercises;
    let why =
        practice_reason(text, base_name(&exercise.id)).filter(|_| is_assignment(&exercise.id))?;
    Some(format!("Item {number} is meant for practice only. {why}"))
}
