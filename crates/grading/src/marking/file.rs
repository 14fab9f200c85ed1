//! The JSON format of a marking. A file has the inputs and the marks. A device keeps them as two
//! such documents, so that typing a comment does not rewrite the hand-ins.

use super::class::Owner;
use super::marks::{Key, Mark};
use super::{Attachment, Marking, MarkingInputs, Marks};
use crate::plan::with_first_test;
use crate::{BYTES_MAX, Ids, Repeats, TargetColumns};
use course::unknown_fields::UnknownFields;
use serde_json::{Value, json};

/// Maximum size of a marking's file, in bytes.
const FILE_MAX: usize = 2 * BYTES_MAX;

const FORMAT: &str = "patternscope-marking";
const VERSION: u64 = 1;
const DAMAGED: &str = "it is damaged or incomplete";
/// The field that says that a challenge's plain link has the latest test. Without it, the marking
/// was made with the first.
const LATEST_TEST: &str = "latest_test";
/// The field that says that the lecturer has chosen no rule for repeated hand-ins. Without it, the
/// stored rule stays.
const DEFAULT_REPEATS: &str = "default_repeats";
/// The fields that identify a mark.
const IDS: &[&str] = &["student", "item", "answer"];

impl Marking {
    /// Whether `text` starts like a marking's file.
    pub fn is_file(text: &str) -> bool {
        let start = &text[..text.floor_char_boundary(100)];
        start.trim_start().starts_with('{') && start.contains(FORMAT)
    }

    pub fn to_file(&self) -> String {
        let mut unknown = self.inputs.unknown_fields.clone();
        unknown.merge(&self.marks.unknown);
        write(json!({ "inputs": self.inputs.to_json(), "marks": self.marks.to_json() }), &unknown)
    }

    /// Returns an error if a file of `size` bytes is too large to open.
    pub fn check_size(size: usize) -> Result<(), String> {
        if size > FILE_MAX {
            return Err(format!("it is larger than {} MB", FILE_MAX >> 20));
        }
        Ok(())
    }

    /// Parses a marking's file. The error says what is wrong with "it".
    pub fn from_file(text: &str) -> Result<Marking, String> {
        Marking::check_size(text.len())?;
        let json = read(text)?;
        let parts = MarkingInputs::from_document(&json).zip(Marks::from_document(&json));
        let (inputs, marks) = parts.ok_or(DAMAGED)?;
        Ok(Marking { inputs, marks })
    }
}

/// Returns a document with these parts. It starts with the format's name.
fn write(mut parts: Value, unknown: &UnknownFields) -> String {
    unknown.restore(&mut parts, IDS);
    let mut text = format!("{{\"format\":\"{FORMAT}\",\"version\":{VERSION}");
    for (name, part) in parts.as_object().into_iter().flatten() {
        text += &format!(",\n{}:{part}", json!(name));
    }
    text + "}\n"
}

/// Parses a document, and checks its format and version.
pub(super) fn read(text: &str) -> Result<Value, &'static str> {
    let json: Value = serde_json::from_str(text).unwrap_or_default();
    match (json["format"] == FORMAT, json["version"].as_u64()) {
        (true, Some(VERSION)) => Ok(json),
        (true, Some(version)) if version > VERSION => {
            Err("it was saved by a newer version of the lab")
        }
        _ if Marking::is_file(text) => Err(DAMAGED),
        _ => Err("it is not a saved marking"),
    }
}

/// Returns the unknown fields of `document` itself and of its part `name`, which parses as `part`.
fn unknown_fields(document: &Value, name: &str, part: Value) -> UnknownFields {
    let mut known = json!({ "format": null, "version": null, "inputs": null, "marks": null });
    known[name] = part;
    UnknownFields::find(document, &known, IDS)
}

fn text(json: &Value) -> Option<String> {
    json.as_str().map(str::to_string)
}

impl MarkingInputs {
    pub(super) fn to_document(&self) -> String {
        write(json!({ "inputs": self.to_json() }), &self.unknown_fields)
    }

    pub(super) fn from_document(document: &Value) -> Option<MarkingInputs> {
        let inputs = MarkingInputs::from_json(&document["inputs"])?;
        Some(MarkingInputs {
            unknown_fields: unknown_fields(document, "inputs", inputs.to_json()),
            ..inputs
        })
    }

    fn to_json(&self) -> Value {
        let file = |Attachment { path, text }: &Attachment| match text {
            Ok(text) => json!([path, &**text]),
            Err(why) => json!([path, null, why]),
        };
        let files: Vec<Value> = self.files.iter().map(file).collect();
        let column = if let Ids::Column(heading) = &self.id_source { Some(heading) } else { None };
        let mut json = json!({
            "tasks": self.worksheet_or_links,
            "pasted": &*self.pasted_hand_ins,
            "files": files,
            "column": column,
            "repeats": self.repeats.unwrap_or(Repeats::Best).name(),
            "import": self.targets.as_ref().map(TargetColumns::to_json),
        });
        if self.repeats.is_none() {
            json[DEFAULT_REPEATS] = true.into();
        }
        if with_first_test(&self.worksheet_or_links).is_some() {
            json[LATEST_TEST] = true.into();
        }
        json
    }

    /// Also reads the inputs that versions 0.3 and 0.4 kept in the tab.
    pub(super) fn from_json(json: &Value) -> Option<MarkingInputs> {
        let file = |it: &Value| {
            let content = it[1].as_str().map(|it| Ok(it.into())).or(text(&it[2]).map(Err))?;
            Some(Attachment { path: text(&it[0])?, text: content })
        };
        let tasks = text(&json["tasks"])?;
        let repeats: Repeats = json["repeats"].as_str()?.parse().ok()?;
        let pinned = with_first_test(&tasks).filter(|_| json[LATEST_TEST] != true);
        Some(MarkingInputs {
            worksheet_or_links: pinned.unwrap_or(tasks),
            pasted_hand_ins: json["pasted"].as_str()?.into(),
            files: json["files"].as_array()?.iter().map(file).collect::<Option<_>>()?,
            id_source: text(&json["column"]).map_or(Ids::Detect, Ids::Column),
            repeats: Some(repeats)
                .filter(|it| *it != Repeats::Best || json[DEFAULT_REPEATS] != true),
            targets: TargetColumns::from_json(&json["import"]),
            unknown_fields: UnknownFields::default(),
        })
    }
}

impl TargetColumns {
    fn to_json(&self) -> Value {
        json!({ "total": self.total, "feedback": self.feedback })
    }

    fn from_json(json: &Value) -> Option<TargetColumns> {
        json.is_object().then(|| TargetColumns {
            total: text(&json["total"]),
            feedback: text(&json["feedback"]),
        })
    }
}

impl Marks {
    pub fn to_document(&self) -> String {
        write(json!({ "marks": self.to_json() }), &self.unknown)
    }

    /// Adds the marks in the result of [`Marks::to_document`], except where these are newer.
    pub fn merge_document(&mut self, text: &str) {
        if let Some(marks) = read(text).ok().as_ref().and_then(Marks::from_document) {
            self.merge(marks);
        }
    }

    pub(super) fn from_document(document: &Value) -> Option<Marks> {
        let marks = Marks::from_json(&document["marks"])?;
        Some(Marks { unknown: unknown_fields(document, "marks", marks.to_json()), ..marks })
    }

    fn to_json(&self) -> Value {
        let mark = |(Key { owner, item, answer }, mark): (&Key, &Mark)| {
            let mut json = json!({
                "student": [owner.id, owner.name, owner.work, owner.is_unique, owner.sender],
                "item": item,
                "answer": answer,
                "points": mark.points,
                "comment": mark.comment,
                "revision": mark.revision,
            });
            if let Some(listed) = &mark.listed {
                json["listed"] = listed.as_str().into();
            }
            json
        };
        self.all
            .iter()
            .map(mark)
            .chain(self.old.iter().map(|pair| json!([pair.0, pair.1])))
            .collect()
    }

    /// Also reads the points that versions 0.3 and 0.4 kept in the tab, as pairs of texts.
    pub(super) fn from_json(json: &Value) -> Option<Marks> {
        let mut marks = Marks::default();
        for it in json.as_array()? {
            if it.is_array() {
                marks.old.insert(text(&it[0])?, text(&it[1])?);
                continue;
            }
            let student = &it["student"];
            let owner = Owner {
                id: text(&student[0])?,
                name: text(&student[1])?,
                work: text(&student[2])?,
                is_unique: student[3].as_bool()?,
                sender: text(&student[4]).unwrap_or_default(),
            };
            let key = Key { owner, item: text(&it["item"])?, answer: text(&it["answer"])? };
            let (points, comment) = (text(&it["points"])?, text(&it["comment"])?);
            let revision = it["revision"].as_u64()?.try_into().ok()?;
            let listed = text(&it["listed"]);
            marks.all.insert(key, Mark { points, comment, revision, listed });
        }
        Some(marks)
    }
}
