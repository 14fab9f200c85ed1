//! Reports the files that are not tied to a student, and keeps the totals open of all students whom
//! their paths name, as `s1001.pdf` and `Ada Lovelace - report.docx` do.

use super::paths::{folders, in_file_name, in_folder_name, in_parts_of_file_name};
use super::student_files::hold;
use super::{File, Reading, skipped};
use crate::identify::uploaded::{SenderSet, Uploaded};
use crate::list::roster::{Roster, Sender};

impl Reading {
    /// Skips the `others`, which are neither lists nor a student's. The first `shared` folders are
    /// those of the whole class. Call it after the students' own files.
    pub(super) fn load_strays(&mut self, others: &[File], roster: &Roster, shared: usize) {
        for file in others {
            self.result.reports.push(if file.content.has_work() {
                format!(
                    "The file {} was not graded: it is not clear whose it is. Name it after the \
                     student's ID, or put it into a folder with that name.",
                    file.path
                )
            } else {
                skipped(file)
            });
        }
        let (unread, empty): (Vec<&File>, Vec<&File>) =
            others.iter().partition(|it| it.has_unread_part() || it.content.has_work());
        if self.expected.is_one_student {
            for file in unread {
                let held = hold(self.tasks_left_by(file));
                self.result.files.push(Uploaded {
                    path: file.path.into(),
                    held,
                    ..Uploaded::default()
                });
            }
            return;
        }
        let mut senders = Vec::new();
        for file in unread {
            let named = self.named(file, shared);
            // An archive or a scan that names nobody may be anybody's.
            let is_nameless = || named.iter().all(|it| roster.students_of(it).is_empty());
            if file.content.has_work() || is_nameless() {
                self.result.strays.with_work.push(file.path.to_string());
            }
            senders.extend(named);
        }
        let named = SenderSet::new(&senders);
        for file in self.result.files.iter_mut().filter(|it| named.contains(&it.sender)) {
            file.held.extend(hold(0..self.expected.tasks.len()));
        }
        // A file without work shows only that its student has handed in something.
        let active: Vec<Sender> = self.result.files.iter().map(|it| it.sender.clone()).collect();
        let active = SenderSet::new(&active);
        let notes = empty.iter().map(|file| self.named(file, shared));
        senders.extend(notes.filter(|all| !all.iter().any(|it| active.contains(it))).flatten());
        self.result.strays.senders.append(&mut senders);
    }

    /// Returns each student whom a folder of `file`, its name or a part of its name may mean.
    fn named(&self, file: &File, shared: usize) -> Vec<Sender> {
        let (folders, challenges) = (folders(file.path), self.expected.challenges);
        let own = folders.iter().skip(shared.min(folders.len().saturating_sub(1)));
        let mut names: Vec<String> = own.filter_map(|it| in_folder_name(it, challenges)).collect();
        names.extend(in_file_name(file.path, challenges));
        names.extend(in_parts_of_file_name(file.path, challenges));
        names.iter().map(|name| Sender::called(name, &[])).collect()
    }
}
