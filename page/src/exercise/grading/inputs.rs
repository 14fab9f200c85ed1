//! Changes the marking's inputs: the typed texts, and the files that were read, which may be
//! hand-ins, a worksheet or a saved marking.

use super::form::Choice;
use super::storage::Browser;
use super::uploads::{self, Batch, Source, too_large};
use super::{Age, Grading, Msg, Question};
use course::worksheet::Worksheet;
use grading::marking::{Attachment, Earlier, Marking, MarkingInputs, SaveStatus};
use grading::{BYTES_MAX, Policy};
use std::ops::Range;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// A change in the form.
pub enum Input {
    /// The exercises or the worksheet were edited.
    Tasks(String),
    /// Use the exercise or worksheet that a notice offers.
    Offered(String),
    /// The pasted hand-ins were edited.
    Pasted(String),
    /// Files were chosen or dropped.
    Files(Choice, Vec<Source>),
    /// The files were read. The error is a message for the user.
    Read(Choice, Result<Batch, String>),
    /// Remove the files with these indexes.
    Remove(Range<usize>),
    /// Attach the files that were removed last.
    Restore,
}

impl Grading {
    /// Applies `input`. The error is a message for the user.
    pub(super) fn take_input(&mut self, ctx: &Context<Self>, input: Input) -> Result<(), String> {
        match input {
            Input::Tasks(text) => self.set_tasks(text),
            Input::Offered(text) => self.replace_tasks(text),
            Input::Pasted(text) => self.change(|inputs| inputs.pasted_hand_ins = text.into()),
            Input::Files(choice, sources) => {
                (self.error, self.reading) = (None, self.reading + 1);
                ctx.link().send_future(async move {
                    Msg::Input(Input::Read(choice, uploads::read(sources).await))
                });
            }
            Input::Read(choice, batch) => {
                self.reading -= 1;
                let Batch { files, note } = batch?;
                self.file_notes = Vec::from_iter(note);
                // The request was for the grades in the earlier list.
                self.policy.replaces_grades = false;
                self.apply_marks();
                self.take(ctx, choice, files)?;
            }
            Input::Remove(range) if range.end <= self.desk.marking.inputs.files.len() => {
                self.removed.push(self.desk.marking.inputs.files[range.clone()].to_vec());
                self.change(|inputs| drop(inputs.files.drain(range)));
            }
            Input::Remove(_) => {}
            Input::Restore => {
                let files = self.removed.pop().unwrap_or_default();
                self.change(|inputs| inputs.restore(files));
            }
        }
        Ok(())
    }

    pub(super) fn lacks_tasks(&self) -> bool {
        self.desk.marking.inputs.worksheet_or_links.trim().is_empty()
    }

    /// Puts the `exercise` that the user came from into an empty form, or else offers it.
    pub(super) fn offer_exercise(&mut self, exercise: &str) {
        if self.lacks_tasks() && !exercise.is_empty() && self.age == Age::Current {
            // A form that the link alone has filled is no work yet.
            let has_work = !self.desk.marking.is_empty();
            self.desk.marking.inputs.worksheet_or_links = exercise.to_string();
            if has_work {
                self.desk.store_inputs(&Browser::Device);
            }
        }
        let is_new = !self.desk.marking.inputs.worksheet_or_links.contains(exercise);
        self.offered = is_new.then(|| exercise.to_string());
    }

    /// Sets the tasks, after a question if the form has others. They may hold the only answer keys.
    fn replace_tasks(&mut self, text: String) {
        if self.lacks_tasks() || self.desk.marking.inputs.worksheet_or_links == text {
            self.set_tasks(text);
        } else {
            self.ask(Some(Question::Tasks(text)));
        }
    }

    pub(super) fn set_tasks(&mut self, text: String) {
        self.offered = None;
        if std::mem::take(&mut self.policy) != Policy::default() {
            self.apply_marks();
        }
        self.change(|inputs| inputs.worksheet_or_links = text);
    }

    /// Changes the inputs, and stores them.
    pub(super) fn change(&mut self, change: impl FnOnce(&mut MarkingInputs)) {
        let inputs = &mut self.desk.marking.inputs;
        let before = inputs.clone();
        change(inputs);
        if *inputs == before {
            return;
        }
        // These choices apply without grading again.
        let (repeats, targets) = (inputs.repeats, inputs.targets.clone());
        self.is_outdated |= *inputs != MarkingInputs { repeats, targets, ..before };
        self.desk.store_inputs(&Browser::Device);
        self.report();
    }

    /// Takes in `files`. One that cannot be used is an error, but does not hold up the others.
    fn take(
        &mut self,
        ctx: &Context<Self>,
        choice: Choice,
        files: Vec<Attachment>,
    ) -> Result<(), String> {
        if files.is_empty() {
            return Err("there are no files to read in what you chose".to_string());
        }
        let (mut result, mut inputs, mut opened) = (Ok(()), self.desk.marking.inputs.clone(), None);
        let (mut tasks, mut hand_ins) = (None, Vec::new());
        for file in files {
            // A folder holds students' uploads, which must not replace the lecturer's work.
            let (name, is_loose) = (&file.path, !file.path.contains('/'));
            match &file.text {
                Err(why) if is_loose => result = Err(format!("“{name}” was not opened: {why}")),
                Ok(text) if is_loose && (choice == Choice::Marking || Marking::is_file(text)) => {
                    match Marking::from_file(text) {
                        Ok(marking) => opened = Some((name.clone(), marking)),
                        Err(why) => result = Err(format!("“{name}” was not opened: {why}")),
                    }
                }
                Ok(text) if is_loose && Worksheet::is_file(text) => tasks = Some(text.to_string()),
                _ => hand_ins.push(file),
            }
        }
        let paths: Vec<String> = hand_ins.iter().map(|it| it.path.clone()).collect();
        let effects = inputs.attach(hand_ins);
        if inputs.size() > BYTES_MAX {
            return Err(too_large());
        }
        self.change(|it| *it = inputs);
        for (effect, start) in [
            (Earlier::Replaced, "Replaced the earlier file of the same name"),
            (Earlier::Kept, "Kept the earlier file of the same name too"),
        ] {
            let affected = paths.iter().zip(&effects).filter(|it| *it.1 == effect);
            self.file_notes.extend(note(start, affected.map(|it| it.0)));
        }
        if let Some(text) = tasks {
            self.replace_tasks(text);
        }
        if let Some((name, marking)) = opened {
            let own = &self.desk.marking;
            // In a conflict, the device has another marking than this tab.
            let has_conflict =
                !matches!(self.desk.save_status(), SaveStatus::AllSaved | SaveStatus::NoRoom);
            if has_conflict || !own.is_empty() && *own != marking {
                self.ask(Some(Question::Open(name, Box::new(marking))));
            } else {
                self.replace(ctx, marking);
            }
        }
        result
    }

    pub(super) fn show_pasted(&self) {
        if let Some(field) = self.pasted.cast::<HtmlTextAreaElement>() {
            field.set_value(&self.desk.marking.inputs.pasted_hand_ins);
        }
    }
}

/// Returns a sentence that names the first of `paths` after `start`, and counts the others.
fn note<'p>(start: &str, mut paths: impl Iterator<Item = &'p String>) -> Option<String> {
    let (first, others) = (paths.next()?, paths.count());
    let more = if others == 0 { String::new() } else { format!(" and {others} more") };
    Some(format!("{start}: “{first}”{more}."))
}
