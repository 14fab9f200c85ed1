//! Reads from a file's path whose work it is, and for which challenge. These are the layouts:
//!
//! ```text
//! lovelaceada_LATE_101_9001_server-1.js               Canvas, also …_101_link.html
//! lovelace_ada101_question_7_9001_server.js           a quiz in Canvas
//! LATE_anon_aB3xQ_9001_server.js                      anonymous marking in Canvas
//! Ada Lovelace_123_assignsubmission_file/server.js    Moodle, also without the folder
//! Ada Lovelace/server.js                              a folder for each student
//! s1001.js                                            a file for each student
//! ```

use crate::list::identity::comparable_id;
use crate::list::roster::{Platform, Sender};
use course::exercise::assignment::normalize_id;

/// Words in the names of files and folders that say nothing about a student.
const COMMON_WORDS: &str = "server servers node main index app script code program source src lib \
    js javascript solution solutions answer answers submission submissions upload uploads download \
    downloads file files hand in ins handin handins link text homework hw assignment lab exercise \
    ex challenge task problem question item part worksheet sheet work my mine final new old fix \
    fixed copy of the draft attempt try version test tests helper helpers util utils starter \
    template example reference untitled document notes readme late section group class week \
    students list links monday tuesday wednesday thursday friday";
/// Follows the student's name and number in a path from Moodle.
pub(super) const MOODLE: &str = "_assignsubmission_";
/// Length of the code that Canvas gives a student for anonymous marking.
const ANONYMOUS_ID_LENGTH: usize = 5;
const SEPARATORS: [char; 6] = [' ', '_', '-', '.', '(', ')'];

/// Maximum number of words of a file's name in which students' names are sought.
const WORDS_MAX: usize = 12;

/// Each challenge's name in links, and its title.
pub(crate) type Challenges = &'static [(&'static str, &'static str)];

impl Sender {
    /// Returns the student with this name or ID. Equal names in other `folders` are other students.
    pub(super) fn called(text: &str, folders: &[&str]) -> Sender {
        let is_id = !text.contains(' ') && text.contains(|c: char| c == '@' || c.is_numeric());
        match normalize_id(text).ok().filter(|_| is_id) {
            Some(id) => {
                let key = comparable_id(&id).to_string();
                Sender { key, id: Some(text.to_string()), ..Sender::default() }
            }
            None => {
                let key = [folders, &[text]].concat().join("/").to_lowercase();
                Sender { key, name: text.to_string(), ..Sender::default() }
            }
        }
    }

    fn on_platform(platform: Platform, name: &str, id: Option<&str>) -> Sender {
        let key = format!("{name}\t{}", id.unwrap_or_default());
        let id = id.map(str::to_string);
        Sender { key, name: name.to_string(), id, platform: Some(platform), serial: 0 }
    }
}

/// Returns the name of the file at `path` without its extension, and the extension.
pub(super) fn split_extension(path: &str) -> (&str, &str) {
    let name = path.rsplit('/').next().unwrap_or_default();
    name.rsplit_once('.').unwrap_or((name, ""))
}

/// Returns the folders of `path`.
pub(super) fn folders(path: &str) -> Vec<&str> {
    let mut parts: Vec<&str> = path.split('/').collect();
    parts.pop();
    parts.retain(|part| !matches!(*part, "" | "." | ".."));
    parts
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns the student of a path from Canvas or Moodle, and the end of the path that the student
/// chose. The first `shared` folders are those of the whole class.
pub(super) fn on_platform(path: &str, shared: usize) -> Option<(Sender, String)> {
    let mut parts = folders(path);
    parts.extend(path.rsplit('/').next());
    let with_rest = |at: usize, (owner, own): (Sender, String)| {
        (owner, format!("{own}/{}", parts[at + 1..].join("/")))
    };
    let all = || parts.iter().enumerate();
    all().find_map(|(at, part)| Some(with_rest(at, moodle(part)?))).or_else(|| {
        let mut own = all().skip(shared.min(parts.len() - 1));
        own.find_map(|(at, part)| Some(with_rest(at, canvas(part)?)))
    })
}

fn moodle(part: &str) -> Option<(Sender, String)> {
    let (student, own) = part.split_once(MOODLE)?;
    // The default group has no number.
    let numbered = student.rsplit_once('_').filter(|(_, id)| is_number(id));
    let name = numbered.map_or(student, |it| it.0);
    Some((Sender::on_platform(Platform::Moodle, name, numbered.map(|it| it.1)), own.to_string()))
}

fn canvas(part: &str) -> Option<(Sender, String)> {
    let words: Vec<&str> = part.split('_').collect();
    if let ["LATE", "anon", id, rest @ ..] | ["anon", id, rest @ ..] = &words[..]
        && id.len() == ANONYMOUS_ID_LENGTH
        && let Some((serial, own)) = canvas_upload(rest)
    {
        let id = format!("anon_{id}");
        let owner = Sender { key: id.clone(), id: Some(id), ..Sender::default() };
        return Some((Sender { serial: serial.parse().unwrap_or(0), ..owner }, own));
    }
    let at = (1..words.len()).find(|at| is_number(words[*at]))?;
    let (name, id, rest) = match (&words[..at], &words[at + 1..]) {
        // A quiz has the student's number at the end of the name, and then the question's.
        (name, ["question", _, rest @ ..]) => (name.join("_"), words[at], rest),
        ([name @ .., last, "question"], rest) => {
            let (last, id) = last.split_at(last.trim_end_matches(char::is_numeric).len());
            ([name, &[last]].concat().join("_"), id, rest)
        }
        ([name @ .., "LATE" | "late"] | name, rest) => (name.join("_"), words[at], rest),
    };
    let (serial, own) = canvas_upload(rest)?;
    let is_year = id.starts_with("20") && (id.len() == 4 && serial.len() == 2 || id.len() == 8);
    // The name of Canvas's gradebook starts with the time of its export.
    let is_date = id.starts_with('0')
        || name.starts_with("20") && name.contains('-')
        || is_year && is_number(split_extension(&own).0);
    let is_plain = |word: &str| word.len() > 2 && is_common(word);
    let is_name = if words.contains(&"question") {
        !name.split('_').all(is_plain)
    } else {
        !name.split('_').any(is_plain)
    };
    // A group may be called “Group 1” or “Lab 1”, and only Canvas names a file `text.html`.
    let is_group = name.starts_with("group") || own.is_empty();
    let owner = Sender::on_platform(Platform::Canvas, &name, Some(id));
    let owner = Sender { serial: serial.parse().unwrap_or(0), ..owner };
    let is_sender = (is_name && name != "hw" || is_group) && !is_date && !id.is_empty();
    is_sender.then_some((owner, own))
}

/// Returns the number of an upload and the file's own name, from the `words` after the student's.
fn canvas_upload<'w>(words: &[&'w str]) -> Option<(&'w str, String)> {
    let is_entry = |word: &str| {
        word.ends_with(".html") && (word.starts_with("link") || word.starts_with("text"))
    };
    match words {
        [last] if is_entry(last) => Some(("0", String::new())),
        [serial, own @ ..] if is_number(serial) && !own.is_empty() => Some((serial, own.join("_"))),
        _ => None,
    }
}

/// Whether `text` has only words such as `server`, `hw3` and `1`.
fn is_common(text: &str) -> bool {
    text.to_lowercase().split(SEPARATORS).all(|word| {
        let letters = word.trim_end_matches(|c: char| c.is_ascii_digit());
        letters.is_empty() && word.len() < 2
            || matches!(letters, "q" | "v") && word.len() > 1
            || COMMON_WORDS.split(' ').any(|it| it == letters)
    })
}

/// Whether `text` is an address or a long number, which is hardly anything but a student's ID.
pub(super) fn is_plain_id(text: &str) -> bool {
    !text.contains(' ') && (text.contains('@') || text.matches(char::is_numeric).count() >= 3)
}

/// Whether `id` is an address or a student number, as opposed to `cs3410`, a year or a date.
pub(super) fn is_student_id(id: &str) -> bool {
    let digits = id.strip_prefix(char::is_alphabetic).unwrap_or(id);
    let is_number = digits.len() >= 4 && digits.chars().all(char::is_numeric);
    id.contains('@') || is_number && !digits.starts_with("20")
}

/// Returns the student that a folder is named after.
pub(super) fn in_folder_name(folder: &str, challenges: Challenges) -> Option<String> {
    let rest = without_challenges(folder, challenges).0;
    (is_number(&rest) || !is_common(&rest)).then_some(rest)
}

/// Returns the student that a file is named after: `s1001` for `hw3_s1001 (2).js`.
pub(super) fn in_file_name(path: &str, challenges: Challenges) -> Option<String> {
    let rest = without_challenges(split_extension(path).0, challenges).0;
    let separators = if rest.contains('@') { &SEPARATORS[..2] } else { &SEPARATORS[..] };
    let mut rest = rest.as_str();
    while let Some((_, after)) = rest.split_once(separators).filter(|it| is_word(it.0)) {
        rest = after;
    }
    while let Some((before, last)) = rest.rsplit_once(separators) {
        // A digit may count a student's files, or else tell `student_1` from `student_2`.
        let is_count = is_common(last) && is_plain_id(before.trim_end_matches([' ', '(']));
        if !is_word(last) && !is_count {
            break;
        }
        rest = before;
    }
    (!is_common(rest)).then(|| rest.to_string())
}

/// Returns each run of words in a file's name that may be a student's name or ID.
pub(super) fn in_parts_of_file_name(path: &str, challenges: Challenges) -> Vec<String> {
    let is_telling = |it: &&str| is_plain_id(it) || it.contains(char::is_alphabetic);
    let phrases = phrases(split_extension(path).0).into_iter().filter(is_telling);
    phrases.filter_map(|it| in_folder_name(it, challenges)).collect()
}

/// Returns each run of consecutive words in `text`.
fn phrases(text: &str) -> Vec<&str> {
    let (mut words, mut start) = (Vec::new(), 0);
    for word in text.split(SEPARATORS) {
        words.extend((!word.is_empty()).then_some((start, start + word.len())));
        start += word.len() + 1;
    }
    words.truncate(WORDS_MAX);
    let pairs = (0..words.len()).flat_map(|first| (first..words.len()).map(move |it| (first, it)));
    pairs.map(|(first, last)| &text[words[first].0..words[last].1]).collect()
}

fn is_word(text: &str) -> bool {
    is_common(text) && !is_number(text)
}

/// Removes the names and titles of challenges from `text`, however their words are joined. Returns
/// the rest, and the names of those challenges.
pub(super) fn without_challenges(text: &str, all: Challenges) -> (String, Vec<&'static str>) {
    let (mut text, mut found) = (text.to_string(), Vec::new());
    for (name, title) in all {
        for gap in ["-", "_", " ", ""] {
            for spelling in [title, name].map(|it| it.to_lowercase().replace(['-', ' '], gap)) {
                let lower = text.to_ascii_lowercase();
                let is_whole = |at: &usize| {
                    !lower[..*at].ends_with(char::is_alphabetic)
                        && !text[at + spelling.len()..].starts_with(char::is_lowercase)
                        && !lower[at + spelling.len()..].starts_with('@')
                };
                if let Some(at) = lower.match_indices(&spelling).map(|it| it.0).find(is_whole) {
                    text.replace_range(at..at + spelling.len(), "");
                    found.extend((!found.contains(name)).then_some(*name));
                }
            }
        }
    }
    (text.trim_matches(&SEPARATORS[..4]).to_string(), found)
}

/// Returns a text that is the same for a student's files whose order is known: those that Canvas
/// has numbered, and those whose paths differ only in a count, as `a.txt` and `a (2).txt` do.
pub(super) fn sequence(path: &str) -> String {
    if on_platform(path, !0).is_some_and(|it| it.0.serial > 0) {
        return "/".to_string();
    }
    let without_count = |word| {
        let letters = str::trim_end_matches(word, |c: char| c.is_ascii_digit());
        if word.len() - letters.len() <= 2 { letters } else { word }
    };
    let (name, extension) = split_extension(path);
    let words = name.split(SEPARATORS).map(without_count).filter(|it| !matches!(*it, "" | "v"));
    format!("{}/{}.{extension}", folders(path).join("/"), words.collect::<Vec<_>>().join(" "))
}

/// Returns a key that puts `server` before `server-2`, and that before `server-10`.
pub(super) fn order(path: &str) -> Vec<(usize, String)> {
    let name = format!("{}/{}", folders(path).join("/"), split_extension(path).0);
    let chunks = name.as_bytes().chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit());
    let key = |chunk: &[u8]| {
        let digits = if chunk[0].is_ascii_digit() { chunk.len() } else { 0 };
        (digits, String::from_utf8_lossy(chunk).into_owned())
    };
    chunks.map(key).collect()
}

pub(super) fn common_length<'p>(mut paths: impl Iterator<Item = Vec<&'p str>>) -> usize {
    let first = paths.next().unwrap_or_default();
    let lengths = paths.map(|it| it.iter().zip(&first).take_while(|(a, b)| a == b).count());
    lengths.min().unwrap_or(first.len())
}
