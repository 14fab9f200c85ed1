//! Reports the files that are not tied to a student, and keeps the totals open of all students whom
//! their paths name, as `s1001.pdf` and `Ada Lovelace - report.docx` do.

use super::paths::{self, folders, in_file_name, in_folder_name, is_plain_id};
use super::student_files::hold;
use super::{File, Reading, has_rows, skipped};
use crate::identify::uploaded::{SenderSet, Uploaded};
use crate::list::roster::{Roster, Sender};

/// Maximum number of words of a file's name in which students' names are sought.
const WORDS_MAX: usize = 12;

impl Reading {
    /// Handles the files without an owner: the `lists`, and the `others`, which are skipped. The
    /// first `shared` folders are those of the whole class. Call it after the students' own files.
    pub(super) fn load_strays(
        &mut self,
        lists: &[&File],
        others: &[&File],
        roster: &Roster,
        shared: usize,
    ) {
        for file in others {
            self.result.strays.have_work |= file.needs_owner();
            self.result.reports.push(if file.needs_owner() {
                format!(
                    "The file {} was not graded: it is not clear whose it is. Name it after the \
                     student's ID, or put it into a folder with that name.",
                    file.path
                )
            } else {
                skipped(file)
            });
        }
        let (mut unread, empty): (Vec<&File>, Vec<&File>) =
            others.iter().partition(|it| it.has_unread_part() || it.content.has_work());
        let is_personal = |it: &File| !it.is_class_list && !has_rows(it.path, it.text);
        unread.extend(lists.iter().filter(|it| it.has_unread_part() && is_personal(it)));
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
            self.result.strays.have_work |= !file.content.has_work() && is_nameless();
            senders.extend(named);
        }
        let named = SenderSet::new(&senders);
        for file in self.result.files.iter_mut().filter(|it| named.contains(&it.sender)) {
            file.held.extend(hold(0..self.expected.tasks.len()));
        }
        // A file without work shows only that its student has handed in something.
        let mut active: Vec<Sender> = lists.iter().flat_map(|it| self.named(it, shared)).collect();
        active.extend(self.result.files.iter().map(|it| it.sender.clone()));
        let active = SenderSet::new(&active);
        let notes = empty.iter().map(|file| self.named(file, shared));
        senders.extend(notes.filter(|all| !all.iter().any(|it| active.contains(it))).flatten());
        self.result.strays.senders.append(&mut senders);
    }

    /// Returns each student whom a folder of `file`, its name or a part of its name may mean.
    pub(super) fn named(&self, file: &File, shared: usize) -> Vec<Sender> {
        let folders = folders(file.path);
        let own = folders.iter().skip(shared.min(folders.len().saturating_sub(1)));
        let mut names: Vec<String> =
            own.filter_map(|it| in_folder_name(it, self.expected.challenges)).collect();
        names.extend(in_file_name(file.path, self.expected.challenges));
        let is_telling = |it: &&str| is_plain_id(it) || it.contains(char::is_alphabetic);
        let phrases = phrases(paths::split_extension(file.path).0).into_iter().filter(is_telling);
        names.extend(phrases.filter_map(|it| in_folder_name(it, self.expected.challenges)));
        names.iter().map(|name| Sender::called(name, &[])).collect()
    }
}

/// Returns each run of consecutive words in `text`.
fn phrases(text: &str) -> Vec<&str> {
    let (mut words, mut start) = (Vec::new(), 0);
    for word in text.split(paths::SEPARATORS) {
        words.extend((!word.is_empty()).then_some((start, start + word.len())));
        start += word.len() + 1;
    }
    words.truncate(WORDS_MAX);
    let pairs = (0..words.len()).flat_map(|first| (first..words.len()).map(move |it| (first, it)));
    pairs.map(|(first, last)| &text[words[first].0..words[last].1]).collect()
}
