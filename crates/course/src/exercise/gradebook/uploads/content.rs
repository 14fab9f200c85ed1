//! Decides whether a file holds links, code or neither, and takes them out of Markdown and of the
//! HTML in which learning platforms save a text box.

use super::paths::split_extension;
use crate::challenge;
use crate::exercise::gradebook::marking::Marking;
use crate::exercise::hand_in::links::{FoundLink, LINKS_MAX, find_all};
use crate::exercise::hand_in::wrapped;
use crate::worksheet::{Submission, Worksheet};
use lesson::link::Link;

/// Maximum size of a student's own file, in bytes.
pub(super) const FILE_MAX: usize = 1 << 20;

const ARCHIVES: [&str; 6] = ["zip", "7z", "rar", "tar", "gz", "tgz"];
const SCRIPTS: [&str; 3] = ["js", "mjs", "cjs"];
const OTHER_CODE: [&str; 12] =
    ["ts", "mts", "tsx", "jsx", "py", "ipynb", "java", "c", "cpp", "cs", "go", "rs"];
const ENTITIES: [(&str, char); 6] =
    [("amp", '&'), ("lt", '<'), ("gt", '>'), ("quot", '"'), ("apos", '\''), ("nbsp", ' ')];

pub(super) enum Content {
    /// Text, with the links in it that may be a student's work.
    Text(Vec<FoundLink>),
    Code(String),
    /// Code that cannot be tested, with a clause that says why.
    BadCode(&'static str),
    /// A clause that says why the file was not read.
    Unread(String),
    /// A file that is not text, such as a PDF.
    Binary,
}

impl Content {
    pub(super) fn of(path: &str, text: &Result<String, String>) -> Content {
        let extension = split_extension(path).1.to_ascii_lowercase();
        let extension = extension.as_str();
        let text = match text {
            _ if ARCHIVES.contains(&extension) => {
                return Content::Unread("it is an archive, so unpack it first".to_string());
            }
            Err(why) => return Content::Unread(why.clone()),
            Ok(text) if is_binary(text) => return Content::Binary,
            Ok(text) if Worksheet::is_file(text) || Marking::is_file(text) => {
                return Content::Unread("it is a worksheet or a marking, not a hand-in".into());
            }
            Ok(text) => &text[..text.floor_char_boundary(FILE_MAX)],
        };
        let is_html = is_html(path, text);
        let plain = if is_html { without_tags(text) } else { text.to_string() };
        let is_script = SCRIPTS.contains(&extension);
        let mut links = links_in(&plain);
        if is_html {
            add_new(&mut links, links_in(&targets(text)));
        }
        let is_program = is_script && is_code(&plain);
        if OTHER_CODE.contains(&extension) {
            Content::BadCode("it is not JavaScript")
        } else if !links.is_empty() && !is_program
            || !is_script && (matches!(extension, "csv" | "tsv") || !is_code(&plain))
        {
            Content::Text(links)
        } else if is_html && text.contains("<pre") {
            let blocks = text.split("<pre").skip(1).filter_map(|it| it.split("</pre").next());
            only_block(blocks.map(|it| without_tags(&format!("<pre{it}"))).collect())
        } else {
            without_fences(plain)
        }
    }

    pub(super) fn is_code(&self) -> bool {
        matches!(self, Content::Code(_) | Content::BadCode(_))
    }

    pub(super) fn links(&self) -> &[FoundLink] {
        if let Content::Text(links) = self { links } else { &[] }
    }

    pub(super) fn has_work(&self) -> bool {
        self.is_code() || !self.links().is_empty()
    }
}

pub(super) fn is_html(path: &str, text: &str) -> bool {
    let extension = split_extension(path).1.to_ascii_lowercase();
    matches!(extension.as_str(), "html" | "htm") || is_web_page(text)
}

/// Whether `text` is a whole page of HTML, as opposed to a list with HTML in its cells.
pub(in crate::exercise::gradebook) fn is_web_page(text: &str) -> bool {
    let text = text.trim_start_matches('\u{feff}').trim_start();
    let start = text[..text.floor_char_boundary(20)].to_ascii_lowercase();
    start.starts_with("<!doctype html") || start.starts_with("<html")
}

pub(super) fn is_binary(text: &str) -> bool {
    text.contains('\0') || super::super::grader::check_is_plain_text("", text).is_err()
}

/// Whether `text` registers a handler.
pub(super) fn has_handler(text: &str) -> bool {
    let registers = |(at, _): (usize, &str)| {
        let argument = text[at + 2..].trim_start().strip_prefix('(').map(str::trim_start);
        !text[..at].ends_with(|c: char| c.is_alphanumeric() || c == '.')
            && argument.is_some_and(|it| it.starts_with(['"', '\'', '`', '“', '‘']))
            && (text.contains("=>") || text.contains("function"))
    };
    text.match_indices("on").any(registers)
}

/// Whether `text` has a handler or another JavaScript function.
fn is_code(text: &str) -> bool {
    has_handler(text)
        || text.contains(") => {")
        || text.lines().any(|line| line.trim_end().ends_with(") {"))
}

/// Returns the code in a Markdown fence, or all of `text` if its code is not in one.
fn without_fences(text: String) -> Content {
    let mut parts = vec![String::new()];
    for line in text.split_inclusive(['\n', '\r']) {
        if ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence)) {
            parts.push(String::new());
        } else if let Some(part) = parts.last_mut() {
            part.push_str(line);
        }
    }
    if parts.len() == 1 || parts.iter().step_by(2).any(|outside| is_code(outside)) {
        return Content::Code(text);
    }
    only_block(parts.into_iter().skip(1).step_by(2).collect())
}

fn only_block(mut blocks: Vec<String>) -> Content {
    if blocks.iter().any(|block| is_code(block)) {
        blocks.retain(|block| is_code(block));
    }
    match blocks.pop() {
        Some(block) if blocks.is_empty() => Content::Code(block),
        _ => Content::BadCode("it has several blocks of code"),
    }
}

/// Returns the links to runs, to code and to hand-ins in `text`, without repeats.
fn links_in(text: &str) -> Vec<FoundLink> {
    let is_work = |found: &FoundLink| {
        let link = Link::parse(&found.text);
        Submission::is_link(&found.text)
            || challenge::hand_in(&link).is_some()
            || link.exercise.is_some()
            || link.goal.is_some()
            || !link.interventions.is_empty()
    };
    let (text, mut links, mut start) = (wrapped::rejoin(text), Vec::new(), 0);
    for line in text.split_inclusive(['\n', '\r']) {
        let found = find_all(line).into_iter();
        let found =
            found.map(|at| FoundLink::new(&line[at.clone()], &text[start + at.end..], None));
        add_new(&mut links, found.filter(is_work));
        start += line.len();
        if links.len() == LINKS_MAX {
            break;
        }
    }
    links
}

fn add_new(links: &mut Vec<FoundLink>, new: impl IntoIterator<Item = FoundLink>) {
    for link in new {
        links.retain(|old| !link.completes(old));
        if links.len() < LINKS_MAX && links.iter().all(|old| old.text != link.text) {
            links.push(link);
        }
    }
}

/// Returns the targets of the links in `html`, one on each line.
fn targets(html: &str) -> String {
    let starts = html.split("href=").skip(1).chain(html.split("; url=").skip(1));
    let targets = starts.filter_map(|it| it.trim_start_matches('"').split(['"', '>']).next());
    targets.map(|it| decode_entities(it) + "\n\n\n").collect()
}

/// Returns the text of `html`, without the title and the heading that a platform adds.
fn without_tags(html: &str) -> String {
    let mut pieces = html.split('<');
    let (mut text, mut is_hidden) = (pieces.next().unwrap_or_default().to_string(), false);
    for piece in pieces {
        let (tag, after) = piece.split_once('>').unwrap_or(("", piece));
        let name = tag.split([' ', '\n']).next().unwrap_or_default().to_ascii_lowercase();
        match name.trim_matches('/') {
            "title" | "h1" | "style" | "script" => is_hidden = !name.starts_with('/'),
            "br" | "p" | "div" | "li" | "pre" if !text.ends_with('\n') => text.push('\n'),
            _ => {}
        }
        if !is_hidden {
            text.push_str(after);
        }
    }
    decode_entities(text.trim()).replace('\u{a0}', " ")
}

fn decode_entities(text: &str) -> String {
    let character = |name: &str| match name.strip_prefix('#') {
        Some(number) => char::from_u32(match number.strip_prefix(['x', 'X']) {
            Some(digits) => u32::from_str_radix(digits, 16).ok()?,
            None => number.parse().ok()?,
        }),
        None => ENTITIES.iter().find(|it| it.0 == name).map(|it| it.1),
    };
    let mut pieces = text.split('&');
    let mut out = pieces.next().unwrap_or_default().to_string();
    for piece in pieces {
        let entity = piece.split_once(';').and_then(|(name, rest)| Some((character(name)?, rest)));
        let (first, rest) = entity.unwrap_or(('&', piece));
        out.push(first);
        out.push_str(rest);
    }
    out
}
