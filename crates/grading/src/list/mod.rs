//! Parses a class list into rows, each with a student's name and links. The list can mix CSV
//! exports and pasted lines. Also picks the columns that the gradebook keeps. Limits the length of
//! a name, the number of columns and the number of lines before the header.

pub(crate) mod header;
pub(crate) mod headings;
pub(crate) mod id_column;
pub(crate) mod identity;
pub(crate) mod lecturers_links;
pub(crate) mod names;
pub(crate) mod ranges;
pub(crate) mod roster;
pub(crate) mod standing;
pub(crate) mod table;

use crate::identify::people::Double;
use crate::identify::uploaded::Uploaded;
use crate::links::{self, FoundLink, LINKS_MAX};
use export::csv::{Field, Reader, unescape_formula};
use header::{DELIMITERS, Header};
use headings::{IdKind, asks_for_work, id_kind, is_name_heading};
use lesson::run::trace::NodeInfo;
use roster::Sender;
use standing::Standing;
use std::slice::from_ref;
use table::Table;

/// Maximum length of a name, in characters.
const NAME_MAX: usize = 100;
/// Number of records, such as a title, that may precede the header.
const PREAMBLE_MAX: usize = 5;
/// Maximum number of columns that are kept.
const COLUMNS_MAX: usize = 200;

/// One entry of a list of hand-ins, not yet graded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandIn {
    /// The line on which the entry starts, from 1.
    pub(crate) line: u32,
    pub(crate) name: String,
    /// The part of `name` that identifies the student if the entry has no ID.
    pub(crate) label: String,
    pub(crate) links: Vec<FoundLink>,
    /// Whether the entry has a URL that is not a link to the lab.
    pub(crate) has_other_url: bool,
    /// The text of each cell with its links removed, in the order of [`List::columns`]. Empty if
    /// the entry is not a row of a table with a header.
    pub(crate) cells: Vec<String>,
    /// The cells that the list spells differently from `cells`, each with its column.
    pub(crate) originals: Vec<(usize, String)>,
    /// The text in the column of student IDs, if the list has one.
    pub(crate) id: Option<String>,
    /// A number that tells the student from other people who have this ID or name.
    pub(crate) namesake: usize,
    /// Whether another person has handed in work under the same ID.
    pub(crate) is_id_contested: bool,
    /// Another entry that has this one's ID or name, by its line.
    pub(crate) double: Option<(u32, Double)>,
    /// The student's own file, if the entry is one and not a row of a list.
    pub(crate) file: Option<Box<Uploaded>>,
    /// The index in [`List::tables`], if the entry is a row of a table with a header.
    pub(crate) table: Option<usize>,
    /// Whom the entry named, if it is a file or was joined to a row of the class list.
    pub(crate) sender: Option<Sender>,
    /// A sentence that says why the student may have work that was not graded.
    pub(crate) doubt: Option<&'static str>,
    pub(crate) standing: Standing,
}

impl HandIn {
    pub(crate) fn new(line: u32, name: String, links: Vec<FoundLink>) -> HandIn {
        HandIn {
            line,
            label: name.clone(),
            name,
            links,
            has_other_url: false,
            cells: Vec::new(),
            originals: Vec::new(),
            id: None,
            namesake: 0,
            is_id_contested: false,
            double: None,
            file: None,
            table: None,
            sender: None,
            doubt: None,
            standing: Standing::Unknown,
        }
    }

    pub(crate) fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map_or("", String::as_str)
    }

    /// Returns a cell as the list has it, with its links and spaces.
    pub(crate) fn original_cell(&self, column: usize) -> &str {
        self.originals.iter().find(|it| it.0 == column).map_or(self.cell(column), |it| &it.1)
    }
}

/// A column of the list.
#[derive(Clone, Debug, Default)]
pub(crate) struct Column {
    pub(crate) heading: String,
    /// The kind of ID in the column, going by its heading and content. Set by `List::take_ids`.
    pub(crate) id_kind: Option<IdKind>,
    /// Whether the heading says that the column holds names.
    has_names: bool,
    /// Whether the grader has added the column for the students' own files.
    pub(crate) is_added: bool,
    /// Number of cells with a link.
    pub(crate) links: usize,
    /// Number of cells that have text but no link.
    pub(crate) texts: usize,
}

impl Column {
    pub(crate) fn headed(heading: &str) -> Column {
        let (has_names, heading) = (is_name_heading(heading), heading.to_string());
        Column { heading, has_names, ..Column::default() }
    }

    /// Whether the column describes the students, as opposed to holding their work.
    pub(crate) fn is_about_student(&self) -> bool {
        let is_unused = self.heading.is_empty() && self.texts == 0;
        !is_unused && (self.links == 0 || self.links < self.texts && self.is_identifying())
    }

    /// Whether students hand in their work in this column, or are asked to.
    pub(crate) fn is_for_work(&self) -> bool {
        !self.is_about_student() || asks_for_work(&self.heading)
    }

    /// Whether the heading says that the column holds student names or IDs.
    pub(crate) fn is_identifying(&self) -> bool {
        self.is_name() || id_kind(&self.heading).is_some()
    }

    pub(crate) fn has_ids(&self) -> bool {
        self.id_kind.is_some()
    }

    pub(crate) fn is_name(&self) -> bool {
        self.has_names
    }
}

/// A list of hand-ins, which can be read a few records at a time.
#[derive(Default)]
pub(crate) struct List {
    /// The columns of all tables in the list. Columns with the same heading are merged.
    pub(crate) columns: Vec<Column>,
    /// For each header, the index in `columns` of each of its fields.
    pub(crate) tables: Vec<Vec<usize>>,
    pub(crate) hand_ins: Vec<HandIn>,
    /// The rows that describe the columns, such as “Points Possible”.
    pub(crate) summary_rows: Vec<HandIn>,
    /// Whether there is work that may be that of any student who has no other.
    pub(crate) has_unknown_work: bool,
    /// Number of entries at the start of `hand_ins` that come before the header, such as a title
    /// line.
    pub(crate) preamble: usize,
    /// Sentences about how the list was read.
    pub(crate) warnings: Vec<String>,
    /// The index in `hand_ins` of the first entry of the file that is being read.
    file_start: usize,
    header: Option<Header>,
    /// The index in `columns` of each field of `header`.
    column_indexes: Vec<usize>,
    bytes_read: usize,
    pub(crate) lines_read: u32,
}

impl List {
    /// Reads up to `count` more records of `text`, skipping headers and blank rows. Returns whether
    /// any text remains. The node codes in `cast` help to rejoin a link that was split at a comma.
    pub(crate) fn read(&mut self, text: &str, cast: &[NodeInfo], count: usize) -> bool {
        let mut reader = Reader::new(&text[self.bytes_read..]);
        reader.line_number += self.lines_read;
        for _ in 0..count {
            let start = reader.clone();
            let delimiters =
                self.header.as_ref().map_or(&DELIMITERS[..], |it| from_ref(&it.delimiter));
            let Some(fields) = reader.record(delimiters) else { break };
            if is_blank(&fields) || self.header.as_ref().is_some_and(|it| it.fields == fields) {
                continue;
            }
            match self.header_at(&start) {
                Some(header) => {
                    reader = start;
                    reader.record(&[header.delimiter]);
                    self.start_table(header);
                }
                None => {
                    // From the record's line break on.
                    let end = text.len() - reader.remaining();
                    let line = text[..end].trim_end_matches(['\r', '\n']);
                    self.push(start.line_number, &fields, &text[line.len()..], cast);
                }
            }
        }
        (self.bytes_read, self.lines_read) =
            (text.len() - reader.remaining(), reader.line_number - 1);
        reader.remaining() > 0
    }

    /// Prepares for reading another file, which has its own header or none. Line numbers continue.
    pub(crate) fn start_file(&mut self) {
        (self.header, self.bytes_read, self.file_start) = (None, 0, self.hand_ins.len());
        self.column_indexes.clear();
    }

    /// Appends a row that has only `links`, as a file of its own.
    pub(crate) fn push_links(&mut self, links: Vec<FoundLink>, doubt: Option<&'static str>) {
        self.lines_read += 1;
        self.hand_ins.push(HandIn { doubt, ..HandIn::new(self.lines_read, String::new(), links) });
    }

    /// Returns, for each of [`List::tables`], whether it lists the class, as opposed to hand-ins.
    /// Those are a platform's, and those without links.
    pub(crate) fn class_lists(&self) -> Vec<bool> {
        let mut all = vec![true; self.tables.len()];
        for table in
            self.hand_ins.iter().filter(|it| !it.links.is_empty()).filter_map(|it| it.table)
        {
            all[table] = false;
        }
        if all.contains(&false) {
            for table in Table::all(self).iter().filter(|it| it.platform.is_some()) {
                let tables = self.tables.iter().zip(&mut all);
                tables.for_each(|(columns, is_class)| *is_class |= columns == table.columns);
            }
        }
        all
    }

    pub(crate) fn has_class_list(&self) -> bool {
        self.class_lists().contains(&true)
    }

    fn is_in_preamble(&self) -> bool {
        let entries = &self.hand_ins[self.file_start..];
        self.header.is_none()
            && entries.len() <= PREAMBLE_MAX
            && entries.iter().all(|it| it.links.is_empty())
    }

    fn header_at(&self, reader: &Reader<'_>) -> Option<Header> {
        let is_candidate =
            self.is_in_preamble() || Header::starts_table(&reader.clone().record(&DELIMITERS)?);
        is_candidate.then(|| Header::peek(reader))?
    }

    fn start_table(&mut self, header: Header) {
        if self.is_in_preamble() && self.file_start == 0 {
            self.preamble = self.hand_ins.len();
        }
        self.column_indexes.clear();
        for field in &header.fields {
            let heading = unescape_formula(&field.text);
            let heading = heading.trim();
            let is_same = |at: &usize| {
                self.columns[*at].heading.eq_ignore_ascii_case(heading)
                    && !self.column_indexes.contains(at)
            };
            let index = (0..self.columns.len()).find(is_same).unwrap_or(self.columns.len());
            if index == COLUMNS_MAX {
                break;
            }
            if index == self.columns.len() {
                self.columns.push(Column::headed(heading));
            }
            self.column_indexes.push(index);
        }
        self.tables.push(self.column_indexes.clone());
        self.header = Some(header);
    }

    fn push(&mut self, line: u32, fields: &[Field], after: &str, cast: &[NodeInfo]) {
        let (mut hand_in, rest) = parse_record(line, fields, after, self.header.as_ref(), cast);
        let is_row = rest.len() > 1 || self.column_indexes.len() == 1;
        for link in &mut hand_in.links {
            let field = link.column.filter(|_| is_row);
            link.column = field.and_then(|at| self.column_indexes.get(at).copied());
        }
        // Fill in the cells only for a row of the table. If the table has several columns, a line
        // without any delimiter was added by hand below it, and gets no cells.
        if is_row {
            hand_in.table = self.header.as_ref().map(|_| self.tables.len() - 1);
            hand_in.cells =
                vec![String::new(); self.column_indexes.iter().max().map_or(0, |it| it + 1)];
            for (index, Cell { original, text }) in self.column_indexes.iter().zip(rest) {
                let has_link = text != original;
                let column = &mut self.columns[*index];
                column.links += usize::from(has_link);
                column.texts += usize::from(!has_link && !text.trim().is_empty());
                hand_in.cells[*index] = unescape_formula(&text).trim().to_string();
                if hand_in.cells[*index] != original {
                    hand_in.originals.push((*index, original));
                }
            }
        }
        self.hand_ins.push(hand_in);
    }
}

/// Reads `text` as a single hand-in without a header; `None` if it is blank.
pub(crate) fn read_one(line: u32, text: &str, cast: &[NodeInfo]) -> Option<HandIn> {
    let fields = Reader::new(&text.trim().replace(['\r', '\n'], " ")).record(&DELIMITERS)?;
    (!is_blank(&fields)).then(|| parse_record(line, &fields, "", None, cast).0)
}

/// Whether a record is empty, or only Excel's `sep=;` directive or a Markdown fence.
fn is_blank(fields: &[Field]) -> bool {
    let is_empty = |field: &Field| field.text.chars().all(|c| c.is_whitespace() || c.is_control());
    let is_markup = |field: &Field| matches!(field.text.as_str(), "sep=" | "```" | "```csv");
    fields.iter().all(|field| is_empty(field) || is_markup(field))
}

/// A field of a record.
struct Cell {
    original: String,
    /// The text with the links removed.
    text: String,
}

/// Converts a CSV record into a hand-in and its cells. `after` is the text after the record. The
/// `column` of each link is the index of its field.
fn parse_record(
    line: u32,
    fields: &[Field],
    after: &str,
    header: Option<&Header>,
    cast: &[NodeInfo],
) -> (HandIn, Vec<Cell>) {
    let mut fields = links::rejoin(fields, header.map(|it| it.fields.len()), cast);
    let (mut links, mut has_link) = (Vec::<FoundLink>::new(), Vec::new());
    let originals: Vec<String> = fields.iter().map(unpadded).collect();
    let count = fields.len();
    for (at, field) in fields.iter_mut().enumerate() {
        let spans = links::find_all(&field.text);
        has_link.push(!spans.is_empty());
        for span in spans.iter().take(LINKS_MAX - links.len()) {
            let ends_record = span.end == field.text.len() && at + 1 == count && !field.is_quoted;
            let after = if ends_record { after } else { &field.text[span.end..] };
            let link = FoundLink::new(&field.text[span.clone()], after, Some(at));
            if field.text[..span.end].contains("](") {
                links.pop_if(|label| link.completes(label));
            }
            links.push(link);
        }
        let mut limit = field.text.len();
        for span in spans.into_iter().rev() {
            let text = &field.text[..span.end.min(limit)];
            let label = text.rfind("](").filter(|end| end + "](<".len() >= span.start);
            // The label of a Markdown link is taken for a name only if nothing precedes it.
            let has_name = |start: &usize| at > 0 || !text[..*start].trim().is_empty();
            let label = label.and_then(|end| text[..end].rfind('[')).filter(has_name);
            limit = label.unwrap_or(limit).min(span.start);
            field.text.replace_range(limit..text.len(), "");
        }
    }
    let has_other_url = fields.iter().any(|field| field.text.contains("://"));
    let link_column = has_link.iter().position(|it| *it);
    let name = header.map(|header| name_by_header(&fields, header)).filter(|it| !it.is_empty());
    let name = name.unwrap_or_else(|| name_around_link(&fields, link_column));
    let name = name.chars().take(NAME_MAX).collect();
    let cell = |(field, original): (Field, String)| Cell { original, text: unpadded(&field) };
    let rest = fields.into_iter().zip(originals).map(cell).collect();
    (HandIn { has_other_url, ..HandIn::new(line, name, links) }, rest)
}

/// Returns the text of `field` without the spaces that only set it off from a delimiter.
fn unpadded(field: &Field) -> String {
    if field.is_quoted { field.text.clone() } else { field.text.trim().to_string() }
}

fn name_by_header(fields: &[Field], header: &Header) -> String {
    let named = header.name_columns().into_iter().filter_map(|at| fields.get(at));
    let is_gap = |c: char| c.is_whitespace() || c.is_control();
    let texts: Vec<String> = named.map(|field| unescape_formula(&field.text)).collect();
    let words = texts.iter().flat_map(|text| text.split(is_gap));
    words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Guesses the student's name from the text around the link, for a row without a name column.
fn name_around_link(fields: &[Field], link_column: Option<usize>) -> String {
    let Some(at) = link_column else { return plain_words(fields) };
    let (before, own, after) = (&fields[..at], &fields[at], &fields[at + 1..]);
    let has_letters = |field: &&Field| field.text.contains(char::is_alphabetic);
    // In a quoted or HTML field, the text around the link is a message from the student, not a
    // name.
    let is_message = own.is_quoted || own.text.contains("</") || own.text.contains("&nbsp;");
    let mut parts: Vec<&Field> = before.iter().chain((!is_message).then_some(own)).collect();
    if after.first().is_some_and(|field| field.text.starts_with(' ')) {
        // A space after the delimiter suggests a line written by hand, in which the text after the
        // link is part of the name and not further columns.
        parts.extend(after);
    } else if !parts.iter().any(has_letters) {
        parts.extend(after.iter().filter(has_letters));
    }
    let name = plain_words(parts);
    if name.is_empty() { plain_words(fields) } else { name }
}

/// Joins the words of `fields`, without the punctuation between and around them.
fn plain_words<'f>(fields: impl IntoIterator<Item = &'f Field>) -> String {
    let is_separator =
        |c: char| c.is_whitespace() || c.is_control() || matches!(c, ',' | ';' | '|');
    let is_wrapper = |c: char| matches!(c, '<' | '>' | '"' | '“' | '”' | ':' | '(' | ')');
    let words = fields.into_iter().flat_map(|field| field.text.split(is_separator));
    let words = words.map(|word| word.trim_matches(is_wrapper)).filter(|word| !word.is_empty());
    words.take(NAME_MAX).collect::<Vec<_>>().join(" ")
}
