//! Drives the stages in small steps that keep the page responsive, and holds their results.

use crate::compare::{Comparing, Findings};
use crate::identify::Class;
use crate::judge::entry::{Entry, Judging};
use crate::judge::{Judged, code};
use crate::list::List;
use crate::list::names::Name;
use crate::marking::SuspectedCopy;
use crate::read::{Expected, Pack, Reading, Wanted};
use crate::task::Task;
use crate::{
    ExaminedUpload, FilledClassList, Gradebook, Ids, ImportReport, Plan, Policy, Repeats, Student,
    TargetColumns,
};
use course::catalog::Catalog;
use course::challenge::{self, Tested};
use course::exercise::assignment::{base_name, normalize_id};
use course::worksheet::Kind;
use lesson::link::Link;
use lesson::run::trace::NodeInfo;

enum Stage {
    /// Has the nodes that links may name, from the first step on.
    Reading(Box<Reading>, Option<Vec<NodeInfo>>),
    Identifying,
    Judging,
    Comparing(Comparing),
    Done,
}

/// A grading pass over one list of hand-ins. Its results are ready once [`Grader::advance`] has
/// finished.
pub struct Grader {
    /// The lecturer's requests. A change applies from the next [`Grader::gradebook`] on.
    pub policy: Policy,
    pub(crate) plan: Plan,
    tasks: Vec<Task>,
    ids: Ids,
    is_for_page: bool,
    stage: Stage,
    /// Empty until the lists are read.
    pub(crate) class: Class,
    /// The programs that the caller has yet to take for testing.
    untested: Vec<Link>,
    entries: Vec<Entry>,
    findings: Findings,
}

impl Grader {
    /// Creates a grader. The engines of [`Plan::patterns`] must be loaded. The error is a message
    /// for the user.
    pub fn new(catalog: &Catalog, plan: Plan, ids: Ids) -> Result<Grader, String> {
        if let Ids::Student(members) = &ids {
            members.split(',').try_for_each(|id| normalize_id(id).map(drop))?;
        }
        let tasks = Task::all(catalog, &plan)?;
        let reading = Reading::new(expected(catalog, &tasks, &ids));
        Ok(Grader {
            policy: Policy::default(),
            plan,
            tasks,
            ids,
            is_for_page: false,
            stage: Stage::Reading(Box::new(reading), None),
            class: Class::default(),
            untested: Vec::new(),
            entries: Vec::new(),
            findings: Findings::default(),
        })
    }

    /// Words flags, remarks and warnings for the page. Call it before [`Grader::advance`].
    pub fn use_page_wording(&mut self) {
        self.is_for_page = true;
    }

    /// Appends to the list of hand-ins. Call it before [`Grader::advance`].
    pub fn load(&mut self, list: String) {
        if let Stage::Reading(reading, _) = &mut self.stage {
            reading.load(list);
        }
    }

    /// Appends the hand-ins in `uploads`, and returns a sentence for each file that is not graded.
    /// The gradebook has those among its warnings. Call this once, after [`Grader::load`].
    pub fn load_files(
        &mut self,
        uploads: &[ExaminedUpload],
        pack: Pack,
    ) -> Result<Vec<String>, String> {
        match &mut self.stage {
            Stage::Reading(reading, _) => reading.load_files(uploads, pack),
            _ => Err("the grading has already begun".to_string()),
        }
    }

    /// Does one step of the work, and returns whether there is more. The error is a message for
    /// the user.
    pub fn advance(&mut self, catalog: &Catalog) -> Result<bool, String> {
        let Grader { plan, tasks, class, entries, .. } = self;
        match &mut self.stage {
            Stage::Reading(reading, cast) => {
                let judges = tasks.iter().filter_map(|task| task.judge.as_ref());
                let cast =
                    cast.get_or_insert_with(|| judges.flat_map(|it| it.cast(catalog)).collect());
                if !reading.advance(cast)? {
                    let column = self.ids.column_in(&reading.result.list)?;
                    let submissions = std::mem::take(&mut reading.result);
                    *class = Class::new(submissions, self.ids.clone(), column)
                        .with_id_checks(tasks.iter().map(|task| &task.item));
                    class.is_for_page = self.is_for_page;
                    class.warnings.splice(..0, tasks.iter().filter_map(|it| it.warning(catalog)));
                    self.untested = code::programs(&class.list, tasks);
                    self.stage = Stage::Identifying;
                }
            }
            Stage::Identifying => {
                if !class.advance() {
                    self.stage = Stage::Judging;
                }
            }
            Stage::Judging if entries.len() < class.list.hand_ins.len() => {
                entries.push(Judging { plan, tasks, class, at: entries.len() }.judge(catalog));
            }
            Stage::Judging => self.stage = Stage::Comparing(Comparing::new(self.judged())),
            Stage::Comparing(comparing) => {
                if !comparing.advance(Judged { plan, tasks, class, entries }, catalog) {
                    self.findings = std::mem::take(&mut comparing.result);
                    self.stage = Stage::Done;
                }
            }
            Stage::Done => return Ok(false),
        }
        Ok(true)
    }

    /// Returns the links whose code must be tested, each with only a challenge, code and the
    /// lecturer's test. Call this after every [`Grader::advance`], and pass all results to
    /// [`Grader::record_test`] before the next. Code without a result is left to the lecturer.
    pub fn take_untested(&mut self) -> Vec<Link> {
        std::mem::take(&mut self.untested)
    }

    /// Stores the result for a link from [`Grader::take_untested`].
    pub fn record_test(&mut self, link: &Link, tested: &Tested) {
        self.tasks.iter_mut().for_each(|task| task.record_test(link, tested));
    }

    /// Returns the number of entries graded so far, and the number of entries read so far.
    pub fn progress(&self) -> (usize, usize) {
        (self.entries.len(), self.list().hand_ins.len())
    }

    /// Returns the headings of the list's columns that may hold student IDs.
    pub fn headings(&self) -> impl Iterator<Item = &str> {
        let own = self.list().columns.iter().filter(|it| it.is_about_student() && !it.is_added);
        own.map(|column| column.heading.as_str()).filter(|heading| !heading.is_empty())
    }

    fn list(&self) -> &List {
        match &self.stage {
            Stage::Reading(reading, _) => &reading.result.list,
            _ => &self.class.list,
        }
    }

    fn judged(&self) -> Judged<'_> {
        Judged { plan: &self.plan, tasks: &self.tasks, class: &self.class, entries: &self.entries }
    }

    /// Returns the worksheet's title, which is empty for a list of exercises.
    pub fn title(&self) -> &str {
        &self.plan.sheet.title
    }

    /// Names the hand-in that starts on `line`: "ada.js", "line 3 of class.csv" or "line 3".
    pub fn hand_in_location(&self, line: u32) -> String {
        self.class.hand_in_location(line)
    }

    /// Returns the rule that the lecturer has `chosen`, or else the last hand-in for a worksheet
    /// with choices, and the best for anything else.
    pub fn repeats(&self, chosen: Option<Repeats>) -> Repeats {
        chosen.unwrap_or_else(|| self.plan.default_repeats())
    }

    /// Returns the grades. `repeats` says which of a student's hand-ins counts. Calling this again
    /// with another value runs no simulation.
    pub fn gradebook(&self, repeats: Repeats) -> Gradebook {
        self.judged().gradebook(&self.findings, repeats, self.policy)
    }

    /// Whether `hand_ins_csv` returns a table, which it does only if a single exercise is graded.
    pub fn has_hand_ins_csv(&self) -> bool {
        self.plan.is_single()
    }

    /// Returns a CSV file with one row per hand-in, or `None` unless a single exercise is graded.
    pub fn hand_ins_csv(&self) -> Option<String> {
        self.judged().hand_ins_csv(&self.findings)
    }

    /// Returns the flagged pairs that involve the answer of `student` to the item with this index.
    pub fn flagged_pairs(&self, student: &Student, item: usize) -> Vec<SuspectedCopy<'_>> {
        self.judged().flagged_pairs(&self.findings, student, item)
    }

    /// Returns the headings of the list's columns that are worth offering for results.
    pub fn target_headings(&self) -> impl Iterator<Item = &str> {
        self.class.target_headings()
    }

    /// Returns the columns of Moodle's grading worksheet, as far as the list has them.
    pub fn moodle_targets(&self) -> TargetColumns {
        self.class.moodle_targets()
    }

    /// Returns the table of the list that has the `targets`, with the results from `book` in them.
    /// `feedback` returns the text for the student with an index. The error is a message for the
    /// user.
    pub fn filled_list(
        &self,
        book: &Gradebook,
        targets: &TargetColumns,
        feedback: &dyn Fn(usize) -> String,
    ) -> Result<FilledClassList, String> {
        Ok(self.class.import(book, targets, self.policy, feedback)?.filled_list())
    }

    /// Like [`Grader::filled_list`], without writing the files.
    pub fn import_report(
        &self,
        book: &Gradebook,
        targets: &TargetColumns,
        feedback: &dyn Fn(usize) -> String,
    ) -> Result<ImportReport, String> {
        Ok(self.class.import(book, targets, self.policy, feedback)?.report())
    }

    /// Returns, for each student, the sentence that replaces the points in their feedback, if any.
    /// `feedback` is as for [`Grader::filled_list`].
    pub fn feedback_notices(
        &self,
        book: &Gradebook,
        targets: &TargetColumns,
        feedback: &dyn Fn(usize) -> String,
    ) -> Vec<Option<&'static str>> {
        let import = self.class.import(book, targets, self.policy, feedback);
        self.class.feedback_notices(book, import.ok().as_ref())
    }
}

fn expected(catalog: &Catalog, tasks: &[Task], ids: &Ids) -> Expected {
    let wanted = |task: &Task| match (task.challenge(), &task.judge, &task.item.kind) {
        (Some(name), ..) => Wanted::Code(name.to_string()),
        (_, Some(_), _) => Wanted::Run,
        (.., Kind::Text { .. }) => Wanted::Text,
        _ => Wanted::Other,
    };
    let exercises = tasks.iter().filter_map(|task| Some(&task.judge.as_ref()?.exercise));
    let names = exercises.flat_map(|it| [base_name(&it.id), &it.start.pattern]);
    let has_challenge = tasks.iter().any(|task| task.challenge().is_some());
    Expected {
        tasks: tasks.iter().map(wanted).collect(),
        exercise_names: names.map(Name::new).collect(),
        challenges: if has_challenge { challenge::all(catalog) } else { &[] },
        is_one_student: matches!(ids, Ids::Student(_)),
    }
}
