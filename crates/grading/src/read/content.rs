//! Decides whether a file holds links, code or neither, and takes them out of Markdown and of the
//! HTML in which learning platforms save a text box. Also notes what it has to leave unread.

use super::paths::split_extension;
use crate::links::html::Page;
use crate::links::{FoundLink, LINKS_MAX, find_all, wrapped};
use crate::marking::Marking;
use course::challenge;
use course::worksheet::Worksheet;
use lesson::link::Link;

/// Maximum size of a student's own file, in bytes.
const FILE_MAX: usize = 1 << 20;

const ARCHIVES: [&str; 6] = ["zip", "7z", "rar", "tar", "gz", "tgz"];
const SCRIPTS: [&str; 3] = ["js", "mjs", "cjs"];
const OTHER_CODE: [&str; 12] =
    ["ts", "mts", "tsx", "jsx", "py", "ipynb", "java", "c", "cpp", "cs", "go", "rs"];
/// Names of the files of a JavaScript project that never hold work, without their extensions.
const PROJECT_FILES: &str = "package package-lock npm-shrinkwrap pnpm-lock yarn bun deno tsconfig \
    jsconfig license licence";

/// The part of a file that may hold work, but is not judged.
#[derive(Copy, Clone)]
pub(super) struct Rest {
    pub(crate) work: Work,
    /// A clause that says what was left out.
    pub(crate) why: &'static str,
}

/// A kind of work.
#[derive(Copy, Clone)]
pub(crate) enum Work {
    Code,
    /// Solutions to exercises.
    Runs,
    Any,
}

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
    /// A worksheet or a marking.
    Lecturers,
}

impl Content {
    pub(crate) fn of(path: &str, text: Result<&str, &str>) -> (Content, Option<Rest>) {
        let (name, extension) = split_extension(path);
        let extension = extension.to_ascii_lowercase();
        let content = match text {
            _ if ARCHIVES.contains(&extension.as_str()) => {
                Content::Unread("it is an archive, so unpack it first".to_string())
            }
            _ if PROJECT_FILES.split(' ').any(|it| it.eq_ignore_ascii_case(name))
                && matches!(extension.as_str(), "" | "json" | "yaml" | "lock" | "lockb") =>
            {
                Content::Text(Vec::new())
            }
            Err(why) => Content::Unread(why.to_string()),
            Ok(text) if is_binary(text) => Content::Binary,
            Ok(text) if Worksheet::is_file(text) || Marking::is_file(text) => Content::Lecturers,
            Ok(text) => return Content::of_text(path, &extension, text),
        };
        (content, None)
    }

    fn of_text(path: &str, extension: &str, whole: &str) -> (Content, Option<Rest>) {
        let text = &whole[..whole.floor_char_boundary(FILE_MAX)];
        let page = if is_html(path, text) {
            Page::read(text)
        } else {
            Page { text: text.to_string(), ..Page::default() }
        };
        let mut links = Links::default();
        links.read(&page.text);
        page.targets.iter().for_each(|target| links.read_target(target));
        let (is_script, is_rich_text) = (SCRIPTS.contains(&extension), text.starts_with("{\\rtf"));
        let is_text = if is_script {
            !links.work.is_empty() && !is_code(&page.text)
        } else {
            !links.work.is_empty() || matches!(extension, "csv" | "tsv") || !is_code(&page.text)
        };
        let is_text = is_rich_text || is_text && !OTHER_CODE.contains(&extension);
        let rests = [
            (whole.len() > FILE_MAX, Work::Any, "it is larger than 1 MB"),
            (is_rich_text, Work::Any, "it is in Rich Text Format"),
            (page.has_media, Work::Any, "it shows a picture or another file"),
            (links.is_cut_short, Work::Any, "it has too many links"),
            (
                is_text && links.has_other(),
                Work::Any,
                "it has an address that is not a link to a run",
            ),
            (is_text && has_handler(&page.text), Work::Code, "it has code beside its links"),
            (!is_text && !links.work.is_empty(), links.kind(), "it has links in its code"),
        ];
        let rest = rests.into_iter().find(|it| it.0).map(|(_, work, why)| Rest { work, why });
        let content = if is_text {
            Content::Text(links.work)
        } else if OTHER_CODE.contains(&extension) {
            Content::BadCode("it is not JavaScript")
        } else {
            code_in(page)
        };
        (content, rest)
    }

    pub(crate) fn is_code(&self) -> bool {
        matches!(self, Content::Code(_) | Content::BadCode(_))
    }

    pub(crate) fn links(&self) -> &[FoundLink] {
        if let Content::Text(links) = self { links } else { &[] }
    }

    pub(crate) fn has_work(&self) -> bool {
        self.is_code() || !self.links().is_empty()
    }
}

pub(crate) fn is_html(path: &str, text: &str) -> bool {
    let extension = split_extension(path).1.to_ascii_lowercase();
    matches!(extension.as_str(), "html" | "htm") || is_web_page(text)
}

/// Whether `text` is a whole page of HTML, as opposed to a list with HTML in its cells.
pub(crate) fn is_web_page(text: &str) -> bool {
    let text = text.trim_start();
    let start = text[..text.floor_char_boundary(20)].to_ascii_lowercase();
    start.starts_with("<!doctype html") || start.starts_with("<html")
}

pub(crate) fn is_binary(text: &str) -> bool {
    text.contains('\0') || super::check_is_plain_text("", text).is_err()
}

/// Returns the text after the opening parenthesis of each call of `on`.
fn arguments_of_on(text: &str) -> impl Iterator<Item = &str> {
    text.match_indices("on").filter_map(|(at, _)| {
        let is_whole = !text[..at].ends_with(|c: char| c.is_alphanumeric() || c == '.');
        Some(text[at + 2..].trim_start().strip_prefix('(').filter(|_| is_whole)?.trim_start())
    })
}

/// Whether `code` may register a handler, even if not in the usual way.
pub(super) fn calls_on(code: &str) -> bool {
    arguments_of_on(code).next().is_some()
}

/// Whether `text` registers a handler.
pub(super) fn has_handler(text: &str) -> bool {
    arguments_of_on(text).any(|it| it.starts_with(['"', '\'', '`', '“', '‘']))
        && (text.contains("=>") || text.contains("function"))
}

/// Whether `text` has a handler or another JavaScript function.
fn is_code(text: &str) -> bool {
    has_handler(text)
        || text.contains(") => {")
        || text.lines().any(|line| line.trim_end().ends_with(") {"))
}

/// Returns the code in the listings of `page`, or else in its paragraphs, or else in all its text.
fn code_in(page: Page) -> Content {
    let Page { text, paragraphs, mut listings, .. } = page;
    // An editor may make a listing of each line.
    if listings.iter().all(|it| !it.trim().contains('\n')) {
        listings = vec![listings.join("\n")];
    }
    if listings.iter().any(|it| is_code(it)) {
        only_block(listings)
    } else if is_code(&paragraphs) {
        without_fences(paragraphs.trim().to_string())
    } else {
        without_fences(text)
    }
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

/// The addresses in a file.
#[derive(Default)]
struct Links {
    /// The links to runs, to code and to hand-ins, without repeats.
    work: Vec<FoundLink>,
    /// The first few addresses that lead to no work in the lab.
    others: Vec<String>,
    /// Whether the file has more links than were read.
    is_cut_short: bool,
}

impl Links {
    fn read(&mut self, text: &str) {
        let (text, mut start) = (wrapped::rejoin(text), 0);
        for line in text.split_inclusive(['\n', '\r']) {
            if self.is_cut_short {
                return;
            }
            let mut end = 0;
            for at in find_all(line) {
                self.note_others(&line[end..at.start]);
                self.add(FoundLink::new(&line[at.clone()], &text[start + at.end..], None));
                end = at.end;
            }
            self.note_others(&line[end..]);
            self.is_cut_short |= !find_all(&line[end..]).is_empty();
            start += line.len();
        }
    }

    /// Reads the target of a web page's link, which may be a file on the platform's own site.
    fn read_target(&mut self, target: &str) {
        self.read(target);
        if target.starts_with('/') && find_all(target).is_empty() {
            self.others.push(target.to_string());
        }
    }

    fn note_others(&mut self, text: &str) {
        let addresses = text.split_whitespace().filter_map(|it| Some(it.split_once("://")?.1));
        let room = LINKS_MAX.saturating_sub(self.others.len());
        self.others.extend(addresses.take(room).map(str::to_string));
    }

    fn add(&mut self, found: FoundLink) {
        let link = Link::parse(&found.text);
        let is_work = found.is_submission
            || challenge::hand_in(&link).is_some()
            || link.exercise.is_some()
            || link.goal.is_some()
            || !link.interventions.is_empty();
        if is_work {
            self.work.retain(|old| !found.completes(old));
            self.is_cut_short |= self.work.len() == LINKS_MAX;
            let is_new = self.work.iter().all(|old| old.text != found.text);
            self.work.extend((is_new && !self.is_cut_short).then_some(found));
        } else if !found.text.trim_end_matches('=').contains('=') && self.others.len() < LINKS_MAX {
            // It may have been cut off before the name of its exercise.
            self.others.push(found.text);
        }
    }

    /// Whether an address may lead to more work, unlike a link's shortened label.
    fn has_other(&self) -> bool {
        let is_label = |text: &str| {
            self.work.iter().any(|link| link.text.contains(text.trim_end_matches(['.', '…'])))
        };
        !self.others.iter().all(|it| is_label(it))
    }

    fn kind(&self) -> Work {
        let is_run =
            |it: &FoundLink| !it.is_submission && challenge::name(&Link::parse(&it.text)).is_none();
        if self.work.iter().all(is_run) { Work::Runs } else { Work::Any }
    }
}
