//! A file that the lecturer has chosen, and what can be known about it without the other files.
//! Ignores the files that systems leave behind, and rejects a PDF or an archive in place of a list.

use super::content::{Content, Rest, is_binary, is_html};
use super::gradescope::Submitter;
use super::paths::{self, common_length, folders, in_file_name};
use crate::Plan;
use crate::links::find_all;
use crate::list::roster::Sender;
use sim::sorted::SortedSet;

/// Names of files and folders that systems and tools leave behind, besides those with a dot first.
const IGNORED: [&str; 5] = ["__MACOSX", "Thumbs.db", "desktop.ini", "node_modules", "Icon\r"];

/// A file with hand-ins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Upload {
    /// The folders and the name, separated by `/`.
    pub path: String,
    /// The decoded content, or a clause that says why there is none.
    pub text: Result<String, String>,
}

impl Upload {
    /// Whether `path` is in or among the files that systems and tools leave in a folder.
    pub fn is_ignored(path: &str) -> bool {
        path.split('/').any(Upload::is_litter)
    }

    fn is_litter(name: &str) -> bool {
        name.starts_with('.') && !matches!(name, "." | "..")
            || name.starts_with("~$")
            || IGNORED.iter().any(|it| it.eq_ignore_ascii_case(name))
            // Moodle's folder for the lecturer's own feedback.
            || name.contains("_assignfeedback_")
    }

    /// Whether the file is neither code, a web page, nor a student's file from a learning platform.
    pub fn is_list(&self) -> bool {
        let (content, _) = Content::of(&self.path, self.text.as_deref().map_err(String::as_str));
        let is_own = paths::on_platform(&self.path, !0).is_some()
            && !is_table(&self.path)
            && !has_rows(&self.path, self.text.as_deref().unwrap_or_default());
        let is_html = is_html(&self.path, self.text.as_deref().unwrap_or_default());
        !content.is_code() && !is_html && !is_own
    }

    /// Whether the file was read, and is not binary.
    pub fn is_text(&self) -> bool {
        self.text.as_ref().is_ok_and(|text| !is_binary(text))
    }

    /// Frees the memory of a file that is not text.
    pub fn discard_if_binary(&mut self) {
        if self.text.as_ref().is_ok_and(|text| is_binary(text)) {
            self.text = Ok("\0".to_string());
        }
    }

    /// Finds out what the file holds. This is most of the work of loading a class, and the page
    /// can pause between two files.
    pub fn examine(self) -> ExaminedUpload {
        let (path, text) = (&self.path, self.text.as_deref().map_err(String::as_str));
        let (content, rest) = Content::of(path, text);
        let text = text.unwrap_or_default();
        let is_class_list = matches!(content, Content::Text(_))
            && !is_html(path, text)
            && (is_table(path) || Plan::is_class_list(text));
        ExaminedUpload { upload: self, content, rest, is_class_list }
    }
}

/// A file with hand-ins, and what can be known about it without the other files.
pub struct ExaminedUpload {
    pub(super) upload: Upload,
    content: Content,
    rest: Option<Rest>,
    is_class_list: bool,
}

pub(super) fn is_table(path: &str) -> bool {
    ["csv", "tsv"].iter().any(|it| paths::split_extension(path).1.eq_ignore_ascii_case(it))
}

/// Whether several lines have a link after other text, as in a list of students.
pub(super) fn has_rows(path: &str, text: &str) -> bool {
    let is_row = |line: &&str| {
        find_all(line).first().is_some_and(|link| line[..link.start].contains(char::is_alphabetic))
    };
    !is_html(path, text) && text.split(['\n', '\r']).filter(is_row).nth(1).is_some()
}

pub(super) struct File<'u> {
    pub(super) path: &'u str,
    pub(super) text: &'u str,
    pub(super) content: &'u Content,
    pub(super) rest: Option<Rest>,
    /// Whether it is read as a list. Until its place is known, whether it has a header or is CSV.
    pub(super) is_list: bool,
    pub(super) owner: Option<Sender>,
    /// All its students, if it is from Gradescope. The first is `owner`.
    pub(super) submitters: Vec<Submitter>,
    /// The part of the path that may name a challenge.
    pub(super) own_part: String,
}

impl<'u> File<'u> {
    pub(super) fn new(examined: &'u ExaminedUpload) -> File<'u> {
        File {
            path: &examined.upload.path,
            text: examined.upload.text.as_deref().unwrap_or_default(),
            content: &examined.content,
            rest: examined.rest,
            is_list: examined.is_class_list,
            owner: None,
            submitters: Vec::new(),
            own_part: String::new(),
        }
    }

    /// Whether the file, or a part of it, may hold work that cannot be judged.
    pub(super) fn has_unread_part(&self) -> bool {
        self.rest.is_some() || matches!(self.content, Content::Unread(_) | Content::Binary)
    }

    pub(super) fn claims(&self) -> impl Iterator<Item = String> {
        self.content.links().iter().filter_map(|link| link.claim.clone())
    }

    pub(super) fn give_to(&mut self, owner: Sender) {
        (self.owner, self.is_list) = (Some(owner), false);
    }

    /// Returns the ID in the file's name, if that is the lab's own `hand-in-ID-TITLE.txt`. The name
    /// lacks the punctuation of an address, so the hand-in supplies that.
    pub(super) fn saved_for(&self) -> Option<String> {
        let name = paths::split_extension(self.path).0.strip_prefix("hand-in-")?;
        let words = |text: &str| -> Vec<String> {
            let words = text.split(|c: char| !c.is_alphanumeric()).filter(|it| !it.is_empty());
            words.map(str::to_lowercase).collect()
        };
        self.claims().find(|id| words(name).starts_with(&words(id)))
    }

    /// Whether it is plain text with links, and no list.
    pub(super) fn has_plain_links(&self) -> bool {
        self.content.has_work() && !self.needs_owner() && !self.is_list
    }

    pub(super) fn is_html(&self) -> bool {
        is_html(self.path, self.text)
    }

    /// Whether the file has work that cannot be read as a list, so its path must say whose it is.
    pub(super) fn needs_owner(&self) -> bool {
        self.content.is_code() || self.is_html() && self.content.has_work()
    }
}

/// Returns the files that are not ignored. A folder that all of them share is never ignored.
pub(super) fn without_litter(uploads: &[ExaminedUpload]) -> impl Iterator<Item = &ExaminedUpload> {
    let shared = common_length(uploads.iter().map(|it| folders(&it.upload.path)));
    uploads.iter().filter(move |ExaminedUpload { upload, .. }| {
        let name = upload.path.rsplit('/').next();
        !folders(&upload.path).into_iter().skip(shared).chain(name).any(Upload::is_litter)
    })
}

/// Whether two files with the same `path` are different students' work. They are if the path names
/// nobody, as a loose `hand-in.txt` does, and their links were made for different IDs.
pub(crate) fn are_of_different_students(path: &str, texts: [&str; 2]) -> bool {
    if path.contains('/') || in_file_name(path, &[]).is_some() {
        return false;
    }
    let [one, other]: [SortedSet<String>; 2] = texts.map(|text| {
        let (content, _) = Content::of(path, Ok(text));
        content.links().iter().filter_map(|link| link.claim.clone()).collect()
    });
    !one.is_empty() && !other.is_empty() && !one.iter().any(|id| other.contains(id))
}

/// Returns the report on a file without work.
pub(super) fn skipped(File { path, content, rest, .. }: &File) -> String {
    match content {
        Content::Text(_) if let Some(Rest { why, .. }) = rest => {
            format!("The file {path} was skipped: {why}.")
        }
        Content::Unread(why) => format!("The file {path} was skipped: {why}."),
        Content::Lecturers => {
            format!("The file {path} was skipped: it is a worksheet or a marking, not a hand-in.")
        }
        Content::Binary if path.ends_with(".txt") || is_table(path) => format!(
            "The file {path} could not be read as text, so it was skipped. It is {}.",
            export::encoding::NOT_TEXT
        ),
        Content::Binary => format!("The file {path} could not be read as text, so it was skipped."),
        _ => format!("The file {path} was skipped: no code or hand-in was found in it."),
    }
}

/// Rejects a spreadsheet, archive or PDF that was given in place of a text file.
pub fn check_is_plain_text(name: &str, text: &str) -> Result<(), String> {
    if ["PK\u{3}\u{4}", "%PDF-"].iter().any(|magic| text.starts_with(magic)) {
        return Err(format!("the file {name} is not text; export it as CSV, or unpack it first"));
    }
    export::encoding::check_is_text(name, text)
}
