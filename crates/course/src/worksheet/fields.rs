//! Converts a worksheet to and from a flat list of named fields. Both the worksheet's file and its
//! link store that list. Values are trimmed, and control characters are removed. Errors include an
//! unknown, misplaced or repeated field, a question with two right answers, and a wrong format
//! version.
//!
//! | Field | Meaning |
//! |---|---|
//! | `chapter`, `run`, `exercise` | Starts an item with this link |
//! | `choice`, `question` | Starts a multiple-choice or free-text item with this question |
//! | `title`, `text` | Heading and instructions of the current item, or else of the worksheet |
//! | `id-label` | The label of the field for the student ID. It precedes the items |
//! | `assessed` | Withholds hints and explanations, unless it is `no`. It precedes the items |
//! | `option`, `right` | An answer to choose; `right` also marks the answer as correct |
//! | `answer` | The model answer to a free-text question |
//! | `points` | The item's points, 1 if omitted |

use super::item::unsolved;
use super::limits::{ITEMS_MAX, OPTIONS_MAX, POINTS_MAX};
use super::{Item, Kind, VERSION, Worksheet};
use lesson::link::Link;

/// The names of all fields.
pub(super) const NAMES: [&str; 13] = [
    "chapter", "run", "exercise", "choice", "question", "title", "text", "id-label", "option",
    "right", "answer", "points", "assessed",
];

/// A field's name and value.
pub(super) type Field = (&'static str, String);

/// Trims `text` and each line's end, and removes control characters other than line breaks. Tabs
/// become spaces.
pub(super) fn clean(text: &str) -> String {
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace('\t', " ");
    let text: String = text.chars().filter(|c| *c == '\n' || !c.is_control()).collect();
    text.trim().lines().map(str::trim_end).collect::<Vec<_>>().join("\n")
}

/// Returns the first 30 characters of `text` in quotation marks, for use in an error message.
pub(super) fn excerpt(text: &str) -> String {
    let start: String = text.chars().take(30).collect();
    if start.len() < text.len() { format!("“{start}…”") } else { format!("“{start}”") }
}

/// Checks the version number of a file or link.
pub(super) fn check_version(text: &str) -> Result<(), String> {
    match text.trim().parse::<u32>() {
        Ok(VERSION) => Ok(()),
        Ok(version) if version > VERSION => Err(format!(
            "format version {version} needs a newer patternscope; this one reads version {VERSION}"
        )),
        _ => Err(format!("{} is not a format version", excerpt(text))),
    }
}

/// Formats a link to the lab, without its leading slash, for use as a field's value.
pub(super) fn link_text(link: &Link) -> String {
    link.to_url_safe().trim_start_matches('/').to_string()
}

/// Returns the fields of `sheet` in groups: first its own, then one group for each item.
pub(super) fn groups(sheet: &Worksheet) -> Vec<Vec<Field>> {
    let heading = optional("title", &sheet.title).chain(optional("text", &sheet.intro));
    let assessed = sheet.is_assessed.then(|| ("assessed", "yes".to_string()));
    let heading = heading.chain(optional("id-label", &sheet.id_label)).chain(assessed).collect();
    std::iter::once(heading).chain(sheet.items.iter().map(item_fields)).collect()
}

fn optional(name: &'static str, text: &str) -> impl Iterator<Item = Field> + use<> {
    Some((name, clean(text))).filter(|(_, text)| !text.is_empty()).into_iter()
}

fn item_fields(item: &Item) -> Vec<Field> {
    let mut fields = vec![match &item.kind {
        Kind::Chapter(link) => ("chapter", link_text(link)),
        Kind::Run(link) => ("run", link_text(link)),
        Kind::Exercise(link) => ("exercise", link_text(link)),
        Kind::Choice { .. } => ("choice", clean(&item.title)),
        Kind::Text { .. } => ("question", clean(&item.title)),
    }];
    if item.link().is_some() {
        fields.extend(optional("title", &item.title));
    }
    fields.extend(optional("text", &item.text));
    match &item.kind {
        Kind::Choice { options, key } => {
            let name = |at: usize| if *key == Some(at) { "right" } else { "option" };
            fields.extend(options.iter().enumerate().map(|(at, text)| (name(at), clean(text))));
        }
        Kind::Text { key } => fields.extend(optional("answer", key)),
        _ => {}
    }
    if item.kind.is_graded() && item.points != 1 {
        fields.push(("points", item.points.to_string()));
    }
    fields
}

/// Adds one parsed field to `sheet`. Some fields start a new item. Any other field belongs to the
/// last item. If there are no items yet, it belongs to the worksheet itself.
pub(super) fn apply(sheet: &mut Worksheet, name: &str, value: &str) -> Result<(), String> {
    let value = clean(value);
    if let Some(item) = new_item(name, &value) {
        if sheet.items.len() == ITEMS_MAX {
            return Err(format!("a worksheet can have {ITEMS_MAX} items"));
        }
        sheet.items.push(item);
        return Ok(());
    }
    match (sheet.items.last_mut(), name) {
        (Some(item), _) => apply_to_item(item, name, value),
        (None, "title") => set_once(&mut sheet.title, name, value),
        (None, "text") => set_once(&mut sheet.intro, name, value),
        (None, "assessed") => set_assessed(sheet, &value),
        (None, "id-label") => set_once(&mut sheet.id_label, name, value),
        (None, _) => Err(misplaced(name)),
    }
}

fn set_assessed(sheet: &mut Worksheet, value: &str) -> Result<(), String> {
    match value.to_lowercase().as_str() {
        "" | "yes" => sheet.is_assessed = true,
        "no" if sheet.is_assessed => return Err("“assessed” is given twice".to_string()),
        "no" => {}
        _ => return Err("“assessed” must be yes or no".to_string()),
    }
    Ok(())
}

/// Returns the item that this field starts, if it starts one.
fn new_item(name: &str, value: &str) -> Option<Item> {
    let link = || Link::parse(value);
    Some(match name {
        "chapter" => Item::new("", Kind::Chapter(link())),
        "run" => Item::new("", Kind::Run(link())),
        "exercise" => Item::new("", Kind::Exercise(unsolved(link()))),
        "choice" => Item::new(value, Kind::Choice { options: Vec::new(), key: None }),
        "question" => Item::new(value, Kind::Text { key: String::new() }),
        _ => return None,
    })
}

fn apply_to_item(item: &mut Item, name: &str, value: String) -> Result<(), String> {
    match (name, &mut item.kind) {
        ("title", _) => set_once(&mut item.title, name, value),
        ("text", _) => set_once(&mut item.text, name, value),
        ("answer", Kind::Text { key }) => set_once(key, name, value),
        ("points", kind) if kind.is_graded() => {
            let why = |_| format!("points must be a whole number from 0 to {POINTS_MAX}");
            item.points = value.parse().map_err(why)?;
            Ok(())
        }
        ("points", _) => Err("a chapter or run cannot be checked, so it has no points".to_string()),
        ("right", Kind::Choice { key: Some(_), .. }) => {
            Err("a question can have only one right option".to_string())
        }
        ("option" | "right", Kind::Choice { options, key }) => {
            if options.len() == OPTIONS_MAX {
                return Err(format!("a question can have {OPTIONS_MAX} options"));
            }
            if name == "right" {
                *key = Some(options.len());
            }
            options.push(value);
            Ok(())
        }
        _ => Err(misplaced(name)),
    }
}

fn set_once(text: &mut String, name: &str, value: String) -> Result<(), String> {
    if !text.is_empty() {
        return Err(format!("“{name}” is given twice"));
    }
    *text = value;
    Ok(())
}

fn misplaced(name: &str) -> String {
    match name {
        "option" | "right" => format!("“{name}” must follow a “choice”"),
        "answer" => "“answer” must follow a “question”".to_string(),
        "id-label" | "assessed" => format!("“{name}” must come before the first item"),
        "points" => "“points” must follow an exercise or a question".to_string(),
        _ => format!("{} is not a field of a worksheet", excerpt(name)),
    }
}
