//! Turns the files of one student or group into entries of the list. A task is held if a file, or a
//! part of one, that is not judged may answer it.

use super::content::{Content, Work, calls_on, has_handler};
use super::paths::{self, without_challenges};
use super::{File, Pack, Reading, UNREAD_FILE, Wanted, count_distinct, skipped};
use crate::identify::uploaded::{Held, Uploaded};
use crate::links::FoundLink;
use course::challenge;

pub(crate) fn hold(tasks: impl IntoIterator<Item = usize>) -> Vec<Held> {
    tasks.into_iter().map(|task| Held { task, reason: UNREAD_FILE }).collect()
}

/// Whether `file` has a handler and is no README.
fn is_program(file: &File) -> bool {
    matches!(file.content, Content::Code(code) if has_handler(code))
        && !paths::split_extension(file.path).0.to_lowercase().contains("readme")
}

impl Wanted {
    fn challenge(&self) -> Option<&str> {
        if let Wanted::Code(name) = self { Some(name) } else { None }
    }
}

impl Reading {
    /// Adds an entry for each of a student's `files` that has work, or else one without links. Each
    /// member of a group gets those entries.
    pub(super) fn load_student(&mut self, files: &[File], pack: Pack) {
        let Some(owner) = &files[0].owner else { return };
        let entry = |file: &File, links| Uploaded {
            sender: owner.clone(),
            key: owner.key.clone(),
            id: owner.id.clone(),
            path: file.path.to_string(),
            sequence: paths::sequence(file.path),
            links,
            ..Uploaded::default()
        };
        let (mut entries, mut remarks, mut held) = (Vec::new(), Vec::new(), Vec::new());
        for file in files {
            let path = file.path;
            held.extend(self.tasks_left_by(file));
            if let Some(File { path: program, .. }) = self.program_in_place_of(file, files) {
                remarks.push(format!("The file {path} was skipped in favor of {program}."));
                if matches!(file.content, Content::Code(code) if calls_on(code)) {
                    held.extend(self.challenges_for(file));
                }
                continue;
            }
            match self.work_in(file, pack) {
                Ok(links) => {
                    entries.push(entry(file, links));
                    let rest = file.rest.iter().filter(|_| !self.tasks_left_by(file).is_empty());
                    remarks.extend(
                        rest.map(|it| {
                            format!("The file {path} was graded only in part: {}.", it.why)
                        }),
                    );
                }
                Err((report, tasks)) => {
                    remarks.push(report);
                    held.extend(tasks);
                }
            }
        }
        if entries.is_empty() {
            entries.push(entry(&files[0], Vec::new()));
            if held.is_empty() {
                held.extend(0..self.expected.tasks.len());
            }
        }
        self.result.reports.extend(remarks.iter().cloned());
        (entries[0].remarks, entries[0].held) = (remarks, hold(held));
        let submitters = &files[0].submitters;
        let known_ids: Vec<String> = submitters.iter().flat_map(|it| it.ids.clone()).collect();
        for sender in submitters.iter().map(|it| &it.sender) {
            self.result.files.extend(entries.iter().map(|it| it.of_member(sender, &known_ids)));
        }
        if submitters.is_empty() {
            self.result.files.append(&mut entries);
        }
    }

    /// Returns the program among `files` for which `file` is only a test or a note. Those must not
    /// count as a later hand-in.
    fn program_in_place_of<'f>(&self, file: &File, files: &'f [File]) -> Option<&'f File<'f>> {
        if !matches!(file.content, Content::Code(_)) || is_program(file) {
            return None;
        }
        let own = self.challenges_named_by(file);
        files.iter().filter(|it| is_program(it)).rfind(|program| {
            let named = self.challenges_named_by(program);
            own.is_empty() || named.is_empty() || own == named
        })
    }

    fn tasks_where(&self, fits: impl Fn(&Wanted) -> bool) -> Vec<usize> {
        (0..self.expected.tasks.len()).filter(|at| fits(&self.expected.tasks[*at])).collect()
    }

    /// Returns the indexes of the tasks that the unread part of `file` may answer.
    pub(super) fn tasks_left_by(&self, file: &File) -> Vec<usize> {
        match file.rest.map(|it| it.work) {
            Some(Work::Code) => self.challenges_for(file),
            Some(Work::Runs) => self.tasks_where(|task| *task == Wanted::Run),
            None if matches!(file.content, Content::Text(links) if links.is_empty()) => {
                let has_words = file.text.split_whitespace().nth(2).is_some();
                self.tasks_where(|it| has_words && *it == Wanted::Text)
            }
            Some(Work::Any) | None => self.tasks_where(|_| file.has_unread_part()),
        }
    }

    /// Returns the challenges in the name of `file`, or else in that of its nearest folder.
    fn challenges_named_by(&self, file: &File) -> Vec<&'static str> {
        let mut named =
            file.own_part.rsplit('/').map(|it| without_challenges(it, self.expected.challenges).1);
        named.find(|names| !names.is_empty()).unwrap_or_default()
    }

    /// Returns the indexes of the tasks that the code in `file` may answer.
    fn challenges_for(&self, file: &File) -> Vec<usize> {
        let named = self.challenges_named_by(file);
        self.tasks_where(|task| {
            task.challenge().is_some_and(|name| named.is_empty() || named.contains(&name))
        })
    }

    /// Returns the links for a student's file. The error has a report, and the indexes of the
    /// tasks that its code may answer.
    fn work_in(&self, file: &File, pack: Pack) -> Result<Vec<FoundLink>, (String, Vec<usize>)> {
        let report = |why: &str| format!("The file {} was not graded: {why}.", file.path);
        let code = match file.content {
            Content::Text(links) if !links.is_empty() => return Ok(links.clone()),
            Content::Text(_) | Content::Unread(_) | Content::Binary | Content::Lecturers => {
                return Err((skipped(file), Vec::new()));
            }
            Content::BadCode(why) => Err(*why),
            Content::Code(code) => Ok(code),
        };
        let (named, fitting) = (self.challenges_named_by(file), self.challenges_for(file));
        let names = || fitting.iter().filter_map(|at| self.expected.tasks[*at].challenge());
        let why = match (names().next(), code) {
            (None, _) if named.is_empty() => "it is code, but no challenge is being graded".into(),
            (None, _) => format!("the challenge “{}” is not being graded", named[0]),
            (_, Err(why)) => why.to_string(),
            (Some(name), _) if named.len() > 1 || count_distinct(names()) > 1 => format!(
                "it is not clear which challenge it is for. Put one challenge's name into the \
                 file's, as in {name}.js"
            ),
            (Some(name), Ok(code)) => match pack(code) {
                Some(code) => {
                    return Ok(vec![FoundLink::new(&challenge::address(name, &code), "", None)]);
                }
                None => "the code is longer than 16 KB".to_string(),
            },
        };
        Err((report(&why), fitting))
    }
}
