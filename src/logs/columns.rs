//! Decides what each column of a log means, such as the host, the time or the event's text.
//!
//! JSON fields and the capture groups of a regular expression count as columns too. The meaning is
//! inferred from a column's name if possible, and otherwise from its contents. The user can
//! override the result.

use super::direction::{Role, is_in, prefix, role_of_field, role_of_text, words};
use super::entry::{excerpt, is_blank, parse_clock};
use super::notes::Notes;
use super::table::{Row, Table};
use super::time_slices::yield_now;
use super::times::{TimeFormat, time_format};
use crate::sim::sorted::SortedSet;

/// The meaning of a column.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// The event's text.
    Event,
    /// The host at which the event happened.
    Host,
    /// The timestamp.
    Time,
    /// A vector clock.
    Clock,
    /// A message ID, which pairs a send with its receipts.
    Message,
    /// A request ID. Consecutive events of one request at different hosts are joined by arrows.
    Request,
    /// The host that receives a message. A row that has one usually stands for the whole message,
    /// and becomes a send event and a receive event.
    Receiver,
    /// A field that is only displayed.
    Other,
}

/// Known column names, as space-separated lists in [`normalize`]d form. Among names with the same
/// meaning, an earlier one is more reliable.
const NAMES: &[(&str, Meaning)] = &[
    ("event text description log what action activity eventname", Meaning::Event),
    ("host node process service server hostname nodeid nid nodename hostid", Meaning::Host),
    ("pod podname instance instanceid replica replicaid serverid processid", Meaning::Host),
    ("thread source container containername machine machinename actor", Meaning::Host),
    ("servicename app appname application component logger", Meaning::Host),
    ("from sender src producer name", Meaning::Host),
    ("clock vectorclock vclock vc vectortime", Meaning::Clock),
    ("time timestamp datetime ts when date t asctime eventtime logtime", Meaning::Time),
    ("timegenerated realtimetimestamp timeunixnano sentat createdat instant", Meaning::Time),
    ("messageid msgid correlationid mid", Meaning::Message),
    ("requestid reqid traceid xrequestid", Meaning::Request),
    ("to receiver recipient dst dest destination target consumer", Meaning::Receiver),
];

/// Ambiguous column names. Such a column normally holds the event's text. If another column has the
/// text, this one may hold a message ID instead.
pub(super) const AMBIGUOUS_NAMES: [&str; 2] = ["message", "msg"];
/// Fallback names for the column with the event's text, used only if no column has a better name.
const FALLBACK_EVENT_NAMES: &str = "renderedmessage mt messagetemplate body content line payload \
    type eventtype request operation op method command";
pub(super) const SENDERS: [&str; 5] = ["from", "sender", "src", "source", "producer"];
pub(super) const RECEIVERS: [&str; 6] =
    ["to", "receiver", "recipient", "dst", "dest", "destination"];
/// Number of rows that are sampled to classify a column.
const SAMPLE: usize = 200;

/// The columns of a log, with their meanings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Columns {
    names: Vec<String>,
    meanings: Vec<Meaning>,
}

impl Columns {
    /// Returns the name and meaning of each column.
    pub fn all(&self) -> impl Iterator<Item = (&str, Meaning)> {
        self.names.iter().map(String::as_str).zip(self.meanings.iter().copied())
    }

    /// Returns the index of the first column with this meaning.
    pub fn index_of(&self, meaning: Meaning) -> Option<usize> {
        self.meanings.iter().position(|it| *it == meaning)
    }

    /// Gives `meaning` to the column at `index`, if any, and takes it from all other columns.
    pub fn choose(&mut self, meaning: Meaning, index: Option<usize>) {
        for (at, it) in self.meanings.iter_mut().enumerate() {
            if Some(at) == index {
                *it = meaning;
            } else if *it == meaning {
                *it = Meaning::Other;
            }
        }
    }

    pub(super) fn get(&self, at: usize) -> Option<(&str, Meaning)> {
        Some((self.names.get(at)?, self.meanings[at]))
    }

    /// Infers the meanings of a table's columns. Adds a note for each meaning that is guessed from
    /// a column's contents instead of its name.
    pub(super) async fn infer(table: &Table, notes: &mut Notes) -> Columns {
        let mut columns = Columns { meanings: meanings(&table.names), names: table.names.clone() };
        let step = table.rows.len().div_ceil(SAMPLE).max(1) | 1;
        let sample = Sample(table.rows.iter().step_by(step).collect());
        columns.check_clock(&sample, notes);
        columns.find_time(&sample, notes).await;
        match table.host {
            Some(host) => columns.choose(Meaning::Host, Some(host)),
            None => columns.improve_host(&table.rows, &sample),
        }
        yield_now().await;
        columns.guess_missing(&sample, notes);
        if columns.is_named(Meaning::Message, &AMBIGUOUS_NAMES) && !columns.has_ids(&sample) {
            columns.choose(Meaning::Message, None);
        }
        columns.check_journal(notes);
        // Prefer the more exact sources of arrows. Receivers are used only if there are no clocks
        // and the host column names the sender. Request IDs are the last resort.
        if columns.has_any(&[Meaning::Clock]) || !columns.is_named(Meaning::Host, &SENDERS) {
            columns.choose(Meaning::Receiver, None);
        }
        if columns.has_any(&[Meaning::Clock, Meaning::Message, Meaning::Receiver]) {
            columns.choose(Meaning::Request, None);
        }
        columns
    }

    fn has_any(&self, meanings: &[Meaning]) -> bool {
        meanings.iter().any(|meaning| self.meanings.contains(meaning))
    }

    fn is_named(&self, meaning: Meaning, names: &[&str]) -> bool {
        self.index_of(meaning).is_some_and(|at| names.contains(&leaf(&self.names[at]).as_str()))
    }

    fn indexes_of(&self, meaning: Meaning) -> Vec<usize> {
        (0..self.names.len()).filter(|at| self.meanings[*at] == meaning).collect()
    }

    /// Ignores the clock column if it holds something other than vector clocks, such as Lamport
    /// clocks or timestamps.
    fn check_clock(&mut self, sample: &Sample<'_>, notes: &mut Notes) {
        let Some(at) = self.index_of(Meaning::Clock) else { return };
        if sample.values(at).next().is_some()
            && !sample.values(at).any(|it| parse_clock(it).is_some())
        {
            self.choose(Meaning::Clock, None);
            notes.add_general(format!(
                "The column “{}” does not hold vector clocks such as {{\"a\":1}}, so it gives no \
                 arrows.",
                excerpt(&self.names[at])
            ));
        }
    }

    /// Ignores the `MESSAGE_ID` of systemd's journal, which identifies a type of event and not a
    /// message between hosts.
    fn check_journal(&mut self, notes: &mut Notes) {
        let has = |name: &str| self.names.iter().any(|it| it == name);
        if self.index_of(Meaning::Message).is_some_and(|at| self.names[at] == "MESSAGE_ID")
            && ["__REALTIME_TIMESTAMP", "__CURSOR", "_HOSTNAME"].into_iter().any(has)
        {
            self.choose(Meaning::Message, None);
            notes.add_general(
                "In a journal, “MESSAGE_ID” is a type of event, so it gives no arrows.",
            );
        }
    }

    /// Chooses the column or columns that hold the time. The best is a column that is named like a
    /// time and holds full timestamps. If there is none, the contents of the unassigned columns are
    /// searched. If the named column has only the time of day, that search looks for the date.
    async fn find_time(&mut self, sample: &Sample<'_>, notes: &mut Notes) {
        let named = self.indexes_of(Meaning::Time);
        let formats: Vec<TimeFormat> = named.iter().map(|at| sample.time_format(*at)).collect();
        if let Some(whole) =
            formats.iter().position(|it| [TimeFormat::DateAndTime, TimeFormat::Epoch].contains(it))
        {
            return self.choose(Meaning::Time, Some(named[whole]));
        }
        let mut wanted = match formats[..] {
            [] => vec![TimeFormat::DateAndTime, TimeFormat::Epoch, TimeFormat::TimeOfDay],
            [TimeFormat::Date] => {
                vec![TimeFormat::DateAndTime, TimeFormat::Epoch, TimeFormat::TimeOfDay]
            }
            [TimeFormat::TimeOfDay] => vec![TimeFormat::Date],
            // The column that is named like a time holds something else, perhaps a duration. Look
            // for a full timestamp in another column.
            [TimeFormat::Other] => vec![TimeFormat::DateAndTime],
            _ => return,
        };
        let mut candidates = Vec::new();
        for at in self.indexes_of(Meaning::Other) {
            yield_now().await;
            let has = |list: &str| words(&self.names[at]).any(|word| is_in(word, list));
            let has_time_name =
                has("time timestamp ts at date epoch created millis nanos micros unix");
            match sample.time_format(at) {
                _ if has("expires expiry deadline due until birth duration elapsed latency") => {}
                TimeFormat::Epoch if !has_time_name => {}
                format => candidates.push((format, at)),
            }
        }
        let find = |format: &TimeFormat| candidates.iter().find(|it| it.0 == *format).copied();
        let mut is_found = false;
        while let Some((format, at)) = wanted.iter().find_map(find) {
            if matches!(format, TimeFormat::DateAndTime | TimeFormat::Epoch) {
                self.choose(Meaning::Time, None);
            }
            self.meanings[at] = Meaning::Time;
            is_found = true;
            let lacks_date = format == TimeFormat::TimeOfDay && formats.is_empty();
            wanted = if lacks_date { vec![TimeFormat::Date] } else { Vec::new() };
        }
        let name = |at: &usize| excerpt(&self.names[*at]);
        match &self.indexes_of(Meaning::Time).iter().map(name).collect::<Vec<String>>()[..] {
            _ if !is_found => {}
            [name] => notes.add_general(format!(
                "The column “{name}” holds times, so events are ordered by it."
            )),
            names => notes.add_general(format!(
                "The columns “{}” together give the time, so events are ordered by them.",
                names.join("” and “")
            )),
        }
    }

    /// Switches to another column that is named like a host, if the current host column is mostly
    /// empty or has the same value in every row.
    fn improve_host(&mut self, rows: &[Row], sample: &Sample<'_>) {
        let Some(host) = self.index_of(Meaning::Host) else { return };
        let varies = |at: usize| rows.windows(2).any(|two| two[0].cell(at) != two[1].cell(at));
        let is_sparse = 2 * sample.values(host).count() < sample.0.len();
        if !is_sparse && (varies(host) || self.is_named(Meaning::Host, &SENDERS)) {
            return;
        }
        let ranked = self.indexes_of(Meaning::Other).into_iter().filter_map(|at| {
            let (meaning, rank) = rank(&self.names[at])?;
            let is_full = sample.values(at).count() == sample.0.len();
            let is_peer = SENDERS[..3].contains(&leaf(&self.names[at]).as_str());
            (meaning == Meaning::Host && is_full && !is_peer).then_some((rank, at))
        });
        if let Some((_, at)) = ranked.filter(|(_, at)| is_sparse || varies(*at)).min() {
            self.choose(Meaning::Host, Some(at));
        }
    }

    /// Guesses the event and host columns if no name identifies them. The event column is the one
    /// with the most letters.
    ///
    /// The host column is the first one that looks like host names: it is always filled, it holds
    /// no log levels, and its values vary but also repeat.
    fn guess_missing(&mut self, sample: &Sample<'_>, notes: &mut Notes) {
        let letters = |at: &usize| {
            let text = sample.values(*at).flat_map(|it| prefix(it).chars());
            text.filter(|c| c.is_alphabetic()).count()
        };
        let is_level = |at: &usize| {
            is_in(&leaf(&self.names[*at]), "level lvl severity levelname stream")
                || sample.values(*at).any(|it| is_in(it, "info debug warn warning error"))
        };
        let recurs = |at: &usize| {
            let is_full = sample.values(*at).count() == sample.0.len();
            is_full && !is_level(at) && (2..sample.0.len()).contains(&sample.distinct(*at))
        };
        let mut free = self.indexes_of(Meaning::Other);
        let varying: Vec<usize> =
            free.iter().copied().filter(|at| sample.distinct(*at) > 1).collect();
        // A column with the same value in every row makes a useless event text, so prefer the
        // varying columns. If the host column is still unknown, one of them must be left for it.
        let has_choice = varying.len() > usize::from(self.index_of(Meaning::Host).is_none());
        let event = if has_choice { &varying } else { &free }.iter().copied().max_by_key(letters);
        let event = event.filter(|_| self.index_of(Meaning::Event).is_none());
        free.retain(|at| Some(*at) != event);
        let host = free
            .iter()
            .copied()
            .find(recurs)
            .or_else(|| free.iter().copied().find(|at| !is_level(at)));
        let host = host.filter(|_| self.index_of(Meaning::Host).is_none());
        for (meaning, word, at) in [(Meaning::Host, "host", host), (Meaning::Event, "event", event)]
        {
            let Some(at) = at else { continue };
            self.choose(meaning, Some(at));
            notes.add_general(format!(
                "No column is named for the {word}, so “{}” is used. That is a guess.",
                excerpt(&self.names[at])
            ));
        }
    }

    /// Whether the column called "message" or "msg" holds message IDs instead of free text. Free
    /// text must not produce arrows: two hosts that both log "connection refused" have not
    /// exchanged a message.
    fn has_ids(&self, sample: &Sample<'_>) -> bool {
        let (Some(at), Some(event)) =
            (self.index_of(Meaning::Message), self.index_of(Meaning::Event))
        else {
            return false;
        };
        let filled = sample.values(at).count();
        let hosts = self.index_of(Meaning::Host).map_or(1, |host| sample.distinct(host));
        if filled == sample.0.len() && filled > hosts.max(2) && sample.distinct(at) == 1 {
            return false;
        }
        let has_direction = |row: &&&Row| {
            let mut fields = row.cells.iter().map(|(at, it)| role_of_field(&self.names[*at], it));
            role_of_text(row.cell(event)) != Role::Unknown || fields.any(|it| it != Role::Unknown)
        };
        let rows = sample.0.iter().filter(|row| !is_blank(row.cell(at)));
        let is_id = |it: &str| !it.contains(' ') && it.contains(|c: char| c.is_ascii_digit());
        2 * rows.filter(has_direction).count() >= filled || sample.values(at).all(is_id)
    }
}

/// A sample of a table's rows, taken at regular intervals.
struct Sample<'t>(Vec<&'t Row>);

impl Sample<'_> {
    fn values(&self, at: usize) -> impl Iterator<Item = &str> {
        self.0.iter().map(move |row| row.cell(at)).filter(|cell| !is_blank(cell))
    }

    fn distinct(&self, at: usize) -> usize {
        self.values(at).collect::<SortedSet<&str>>().len()
    }

    /// Returns the time format that column `at` has in at least two thirds of the sampled rows, or
    /// `TimeFormat::Other` if there is none.
    fn time_format(&self, at: usize) -> TimeFormat {
        let formats: Vec<TimeFormat> = self.values(at).map(|it| time_format(prefix(it))).collect();
        let count = |format: &TimeFormat| formats.iter().filter(|it| *it == format).count();
        let all =
            [TimeFormat::DateAndTime, TimeFormat::Epoch, TimeFormat::TimeOfDay, TimeFormat::Date];
        all.into_iter().find(|it| 3 * count(it) >= 2 * self.0.len()).unwrap_or(TimeFormat::Other)
    }
}

/// Returns the meaning that a column name suggests, and the name's rank. A lower rank is more
/// reliable. The rank is the name's row in `NAMES` and its position in that row. For a nested name,
/// a penalty is added to the row number.
pub(super) fn rank(name: &str) -> Option<(Meaning, (usize, usize))> {
    let find = |name: &str, first: usize| {
        (first..).zip(NAMES).find_map(|(row, (names, meaning))| {
            Some((*meaning, (row, names.split(' ').position(|other| other == name)?)))
        })
    };
    let with_unit = || unit_of(name).map(|_| (Meaning::Time, (NAMES.len(), 0)));
    // A path is matched by its last segment, ignoring a final `.name`, so
    // `kubernetes.container.name` matches "container". Shallow paths rank before deep ones.
    let path = name.trim_end_matches(".name");
    let depth = name.matches('.').count();
    let by_path = || find(&leaf(path), depth * NAMES.len()).filter(|_| !is_foreign(path));
    find(&normalize(name), 0).or_else(with_unit).or_else(by_path)
}

/// Whether a path describes a request, a user or an error instead of the logged event, as
/// `req.headers.host` does. A path that ends in "id" is exempt.
fn is_foreign(path: &str) -> bool {
    let is_id = leaf(path).ends_with("id");
    let mut parents = path.rsplit('.').skip(1);
    !is_id && parents.any(|it| is_in(it, "headers req request http url user error err"))
}

/// Returns the unit in the name of a time column, such as `time_ms` or `Timestamp (ns)`.
pub(super) fn unit_of(name: &str) -> Option<&'static str> {
    let name = leaf(name);
    let unit = ["timestamp", "time", "ts", "t"].iter().find_map(|it| name.strip_prefix(it))?;
    let units = [
        ("ns", "ns nanos nano"),
        ("us", "us µs micros"),
        ("ms", "ms millis"),
        ("s", "s sec secs seconds"),
    ];
    units.into_iter().find(|(_, names)| is_in(unit, names) && name != "timestamps").map(|it| it.0)
}

/// Returns the meanings of these column names. If several have the same meaning, the most reliable
/// name gets it.
pub(super) fn meanings<S: AsRef<str>>(names: &[S]) -> Vec<Meaning> {
    let leaves: Vec<String> = names.iter().map(|name| leaf(name.as_ref())).collect();
    let ranks: Vec<_> = names.iter().map(|name| rank(name.as_ref())).collect();
    let chosen = |at: usize| {
        let Some((meaning, rank)) = ranks[at] else { return Meaning::Other };
        let is_better = |other: usize| {
            ranks[other].is_some_and(|(same, it)| same == meaning && (it, other) < (rank, at))
        };
        // A "date" column keeps its meaning even if there is a better time column, because the
        // better column may hold only the time of day.
        let is_date = normalize(names[at].as_ref()) == "date";
        if !is_date && (0..ranks.len()).any(is_better) { Meaning::Other } else { meaning }
    };
    let mut all: Vec<Meaning> = (0..ranks.len()).map(chosen).collect();
    let shallowest = |wanted: &str| {
        let found = (0..names.len()).filter(|at| leaves[*at] == wanted);
        found.min_by_key(|at| names[*at].as_ref().matches('.').count())
    };
    let message = AMBIGUOUS_NAMES.into_iter().filter_map(shallowest);
    let message = message.min_by_key(|at| names[*at].as_ref().contains('.'));
    let free = [Meaning::Event, Meaning::Message].into_iter().find(|it| !all.contains(it));
    if let (Some(at), Some(free)) = (message, free) {
        all[at] = free;
    } else if free == Some(Meaning::Event)
        && let Some(at) = FALLBACK_EVENT_NAMES.split(' ').find_map(shallowest)
    {
        all[at] = Meaning::Event;
    }
    all
}

/// Whether these names identify both the host and the event.
pub(super) fn are_known<S: AsRef<str>>(names: &[S]) -> bool {
    let all = meanings(names);
    all.contains(&Meaning::Host) && all.contains(&Meaning::Event)
}

/// Removes case and punctuation: `@Time (ms)` becomes `timems`.
fn normalize(name: &str) -> String {
    prefix(name).chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// Returns the normalized last segment of a path: `body.msg_id` becomes `msgid`.
pub(super) fn leaf(name: &str) -> String {
    normalize(name.rsplit('.').next().unwrap_or(name))
}
