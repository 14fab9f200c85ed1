//! Reads the files that the lecturer chooses on the grading page, and rejects them if their total
//! size is too large. Also names and saves the files that the lecturer downloads, such as
//! `grades.csv`. The code in `src/exercise/gradebook/` sets the size limit and writes the contents
//! of the downloads.

use super::{Grading, Msg, State};
use crate::browser::read_file;
use crate::save::save_text;
use patternscope::encoding::text_of;
use patternscope::exercise::gradebook::BYTES_MAX;
use web_sys::File;
use yew::prelude::*;

/// A file that can be saved.
#[derive(Copy, Clone)]
pub enum Export {
    /// One row per student.
    Students,
    /// One row per hand-in.
    HandIns,
    /// Gradescope's results for the student with this index.
    Gradescope(usize),
}

impl Grading {
    pub(super) fn read(&mut self, ctx: &Context<Self>, files: Vec<File>) -> Result<(), String> {
        self.error = None;
        let known: usize = self.inputs.files.iter().map(|file| file.text.len()).sum();
        if known as f64 + files.iter().map(|file| file.size()).sum::<f64>() > BYTES_MAX as f64 {
            return Err(format!("the files are larger than {} MB together", BYTES_MAX >> 20));
        }
        for file in files {
            let (link, position, name) = (ctx.link().clone(), self.files_chosen, file.name());
            self.files_chosen += 1;
            read_file(&file, move |bytes| {
                let read = |bytes: Vec<u8>| Msg::Read(position, name, text_of(&bytes));
                link.send_message(bytes.map_or_else(Msg::Unreadable, read));
            });
        }
        Ok(())
    }

    pub(super) fn save(&mut self, export: Export) {
        let State::Done(grader, book) = &self.state else { return };
        self.save_status = match export {
            Export::Students => save_text("grades.csv", "text/csv", &book.csv()),
            Export::HandIns => {
                save_text("marks.csv", "text/csv", &grader.hand_ins_csv().unwrap_or_default())
            }
            Export::Gradescope(at) => {
                save_text("results.json", "application/json", &book.gradescope(at))
            }
        };
    }
}
