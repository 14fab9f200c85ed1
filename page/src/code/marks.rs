//! Chooses the lines that the editor marks: those of the handler on the stage, or after an edit
//! those that differ from the code of the run or have an error. `page/editor/marks.js` draws them.

use challenges::{Effect, HandlerReport};
use script::{Error, Warning};
use serde_json::{Value, json};

/// Maximum number of effects that are spelled out under one line.
const NOTES_MAX: usize = 3;
/// Maximum length of such a note, in characters.
const NOTE_CHARS: usize = 160;

/// The marks of the editor.
#[derive(PartialEq)]
pub struct Marks {
    pub json: String,
    /// The notes for a screen reader, each with its line.
    pub notes: Vec<String>,
    /// The line to scroll into view.
    pub focus: Option<u32>,
}

impl Marks {
    /// Marks the handler of `step`, its effects, its warnings and its error. `warnings` are those
    /// of the verdict.
    pub fn of_step(step: Option<&HandlerReport>, warnings: &[(u32, Warning)]) -> Marks {
        let own = step.iter().flat_map(|step| &step.warnings).filter(|it| !it.is_routine);
        let is_new = |it: &&Warning| own.clone().all(|other| other.line != it.line);
        let all = warnings.iter().map(|(_, it)| it).filter(is_new).chain(own.clone());
        let warn = |it: &Warning| mark(it.line, "warning", vec![it.text.replace('`', "'")]);
        let failed = step.and_then(|step| step.error.as_ref()?.line);
        let mut marks: Vec<Value> = all.filter(|it| Some(it.line) != failed).map(warn).collect();
        let Some(step) = step else { return Marks::new(marks, None) };
        let mut noted: Vec<(u32, &str, Vec<String>)> = Vec::new();
        for (line, effect) in &step.effects {
            match noted.iter_mut().find(|(other, ..)| other == line) {
                Some((.., notes)) => notes.push(effect_note(effect)),
                None => noted.push((*line, "effect", vec![effect_note(effect)])),
            }
        }
        let first_line = step.line_range.map(|(first, _)| first);
        if let Some(error) = &step.error {
            let line = error.line.or(first_line).unwrap_or(1);
            noted.push((line, "error", error_notes(error)));
        }
        let focus = noted.last().map(|(line, ..)| *line).or(first_line);
        let focus = own.clone().next().filter(|_| step.error.is_none()).map(|it| it.line).or(focus);
        let lines = step.line_range.into_iter().flat_map(|(first, last)| first..=last);
        let plain = lines.filter(|line| noted.iter().all(|(other, ..)| other != line));
        marks.extend(plain.map(|line| mark(line, "handler", Vec::new())));
        marks.extend(noted.into_iter().map(|(line, kind, notes)| mark(line, kind, notes)));
        Marks::new(marks, focus)
    }

    /// Marks the lines of `text` that `before` lacks, and the line of its `error`.
    pub fn of_edits(before: &str, text: &str, error: Option<&Error>) -> Marks {
        let (old, new): (Vec<&str>, Vec<&str>) = (before.lines().collect(), text.lines().collect());
        let start = old.iter().zip(&new).take_while(|(a, b)| a == b).count();
        let ends = old[start..].iter().rev().zip(new[start..].iter().rev());
        let end = ends.take_while(|(a, b)| a == b).count();
        let mut unmatched = old[start..old.len() - end].to_vec();
        let edited = (start..new.len() - end).filter(|index| {
            let twin = unmatched.iter().position(|line| *line == new[*index]);
            twin.map(|at| unmatched.swap_remove(at)).is_none()
        });
        let edited = edited.map(|index| mark(index as u32 + 1, "edited", Vec::new()));
        let error = error.map(|it| mark(it.line.unwrap_or(1), "error", error_notes(it)));
        Marks::new(edited.chain(error).collect(), None)
    }

    /// Scrolls to `line` instead, if there is one.
    pub fn focused(self, line: Option<u32>) -> Marks {
        Marks { focus: line.or(self.focus), ..self }
    }

    fn new(marks: Vec<Value>, focus: Option<u32>) -> Marks {
        let notes = marks.iter().flat_map(|mark| {
            let texts = mark["notes"].as_array().into_iter().flatten().filter_map(Value::as_str);
            texts.map(|text| format!("Line {}: {}", mark["line"], text.replace('`', "")))
        });
        Marks { notes: notes.collect(), json: Value::Array(marks).to_string(), focus }
    }
}

fn mark(line: u32, kind: &str, mut notes: Vec<String>) -> Value {
    if notes.len() > NOTES_MAX {
        let rest = notes.split_off(NOTES_MAX - 1);
        notes.push(format!("And {} more", rest.len()));
    }
    json!({ "line": line, "kind": kind, "notes": notes })
}

fn error_notes(error: &Error) -> Vec<String> {
    vec![error.message.replace('`', "'")]
}

/// Shortens the text of an effect, and marks a sent message as code.
fn effect_note(effect: &Effect) -> String {
    let plain = |text: &str| shortened(&text.replace('`', "'"), NOTE_CHARS);
    match effect {
        Effect::Sent { message, to } => {
            Effect::Sent { message: format!("`{}`", plain(message)), to: to.clone() }.to_string()
        }
        other => plain(&other.to_string()),
    }
}

/// Cuts `text` after this number of characters.
pub fn shortened(text: &str, chars: usize) -> String {
    match text.char_indices().nth(chars) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_string(),
    }
}
