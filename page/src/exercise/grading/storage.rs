//! Keeps the grading form's inputs, and the points that the lecturer has entered by hand, until the
//! browser tab is closed. Inputs that are larger than `STORED_MAX` do not survive a reload.
//!
//! The inputs and points stay in memory while the user visits other pages. To survive a reload,
//! they are also written to `sessionStorage` if they fit. They are never written to `localStorage`,
//! because they are student data.

use super::manual_points::ManualPoints;
use crate::browser::window;
use patternscope::exercise::gradebook::{Ids, Repeats};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::Storage;

const INPUTS_KEY: &str = "patternscope-grading-inputs";
const POINTS_KEY: &str = "patternscope-grading-points";
/// Maximum size of the inputs in `sessionStorage`, in bytes. It leaves room for the points.
const STORED_MAX: usize = 2 << 20;

thread_local! {
    static INPUTS: RefCell<Option<Inputs>> = const { RefCell::new(None) };
    static POINTS: RefCell<Option<ManualPoints>> = const { RefCell::new(None) };
}

/// A file of hand-ins.
#[derive(Clone)]
pub(super) struct Attachment {
    /// The file's position in the order in which the user chose the files. The list is sorted by
    /// it, because the browser may finish reading the files in any order.
    pub(super) position: usize,
    pub(super) name: String,
    pub(super) text: Rc<str>,
}

/// Everything that is needed to grade the class again.
#[derive(Clone, Default)]
pub(super) struct Inputs {
    /// The exercise in the grading page's address when that page was last opened. May be empty.
    pub(super) opened_with: String,
    pub(super) tasks: String,
    pub(super) pasted: Rc<str>,
    pub(super) files: Vec<Attachment>,
    pub(super) ids: Ids,
    pub(super) repeats: Repeats,
    /// Whether the grades were shown, so that they are shown again on return.
    pub(super) is_graded: bool,
}

impl Inputs {
    /// Returns the inputs that this tab has kept.
    pub(super) fn load() -> Inputs {
        let from_storage = || Inputs::from_json(&read(INPUTS_KEY)?);
        INPUTS.with_borrow(Clone::clone).or_else(from_storage).unwrap_or_default()
    }

    /// Keeps the inputs, and returns whether they will survive a reload.
    pub(super) fn store(&self) -> bool {
        INPUTS.set(Some(self.clone()));
        let size = self.size();
        write(INPUTS_KEY, (1..=STORED_MAX).contains(&size).then(|| self.to_json())) || size == 0
    }

    /// Returns the size of the texts and files, in bytes.
    pub(super) fn size(&self) -> usize {
        let files: usize = self.files.iter().map(|it| it.name.len() + it.text.len()).sum();
        self.tasks.len() + self.pasted.len() + files
    }

    fn to_json(&self) -> Value {
        let files: Vec<Value> = self.files.iter().map(|it| json!([it.name, &*it.text])).collect();
        let column = if let Ids::Column(heading) = &self.ids { Some(heading) } else { None };
        json!({
            "opened_with": self.opened_with,
            "tasks": self.tasks,
            "pasted": &*self.pasted,
            "files": files,
            "column": column,
            "repeats": self.repeats.name(),
            "is_graded": self.is_graded,
        })
    }

    fn from_json(json: &Value) -> Option<Inputs> {
        let file = |(position, file): (usize, &Value)| {
            let (name, text) = (file[0].as_str()?.into(), file[1].as_str()?.into());
            Some(Attachment { position, name, text })
        };
        Some(Inputs {
            opened_with: json["opened_with"].as_str()?.into(),
            tasks: json["tasks"].as_str()?.into(),
            pasted: json["pasted"].as_str()?.into(),
            files: json["files"].as_array()?.iter().enumerate().map(file).collect::<Option<_>>()?,
            ids: json["column"].as_str().map_or(Ids::Detect, |it| Ids::Column(it.into())),
            repeats: json["repeats"].as_str()?.parse().ok()?,
            is_graded: json["is_graded"].as_bool()?,
        })
    }
}

impl ManualPoints {
    /// Returns the points that this tab has kept.
    pub(super) fn load() -> ManualPoints {
        POINTS.with_borrow(Clone::clone).unwrap_or_else(|| {
            let (mut points, json) =
                (ManualPoints::default(), read(POINTS_KEY).unwrap_or_default());
            for pair in json.as_array().into_iter().flatten() {
                if let (Some(key), Some(typed)) = (pair[0].as_str(), pair[1].as_str()) {
                    points.0.insert(key.to_string(), typed.to_string());
                }
            }
            points
        })
    }

    /// Keeps the points, and returns whether they will survive a reload.
    pub(super) fn store(&self) -> bool {
        POINTS.set(Some(self.clone()));
        let pairs = || self.0.iter().map(|(key, typed)| json!([key, typed])).collect();
        write(POINTS_KEY, (!self.0.is_empty()).then(pairs)) || self.0.is_empty()
    }
}

fn storage() -> Option<Storage> {
    window().session_storage().ok()?
}

fn read(key: &str) -> Option<Value> {
    serde_json::from_str(&storage()?.get_item(key).ok()??).ok()
}

/// Stores `json`, and returns whether it did. If nothing is stored, the old value is removed, so
/// that a reload never brings back outdated work.
fn write(key: &str, json: Option<Value>) -> bool {
    let Some(storage) = storage() else { return false };
    let is_stored = json.is_some_and(|json| storage.set_item(key, &json.to_string()).is_ok());
    if !is_stored {
        let _ = storage.remove_item(key);
    }
    is_stored
}
