//! Which column of a table, field of an object or group of an expression says what: by its name,
//! where that leaves a doubt by what stands in it, and in the end as the reader chooses.

use super::messages::says_direction;
use super::table::Row;
use super::times::times;
use crate::sim::sorted::SortedSet;

/// What a column says.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// What happened.
    Event,
    /// Where.
    Host,
    /// When.
    Time,
    /// A vector clock.
    Clock,
    /// What pairs a sending with its receipts.
    Message,
    /// The request that an event is a part of: it goes from host to host.
    Request,
    /// To whom the host sends: the row is a message, and so two events.
    Receiver,
    /// Something that is shown, and nothing more.
    Other,
}

/// What is known by which name, in lower case and without signs; the most usual first.
const NAMES: &[(&[&str], Meaning)] = &[
    (&["event", "text", "description", "log", "what", "action", "activity"], Meaning::Event),
    (&["host", "node", "process", "service", "server", "hostname"], Meaning::Host),
    (&["pod", "instance", "thread", "source", "container", "machine"], Meaning::Host),
    (&["servicename", "app", "application", "component", "logger"], Meaning::Host),
    (&["from", "sender", "src", "producer", "name"], Meaning::Host),
    (&["clock", "vectorclock", "vclock", "vc"], Meaning::Clock),
    (&["time", "timestamp", "date", "datetime", "when", "ts", "t"], Meaning::Time),
    (&["timems", "timeus", "times", "timens", "sentat", "createdat"], Meaning::Time),
    (&["messageid", "msgid", "correlationid", "mid"], Meaning::Message),
    (&["requestid", "reqid", "traceid", "xrequestid"], Meaning::Request),
    (
        &["to", "receiver", "recipient", "dst", "destination", "target", "consumer"],
        Meaning::Receiver,
    ),
];

/// Names for what happened, unless another column says that: then they may pair events.
const MESSAGE: [&str; 2] = ["message", "msg"];
/// Hosts that send to whom another column names.
const SENDERS: [&str; 5] = ["from", "sender", "src", "source", "producer"];
/// So many rows are looked at to tell what a column of an unknown name holds.
const SAMPLE: usize = 200;

/// How the columns of a log come by their meanings.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub(super) enum Reading<'c> {
    /// Host and event have names that are known, or it is no such log.
    Named,
    /// Whatever they are called.
    Guessed,
    /// As the reader says.
    Chosen(&'c Columns),
}

/// The columns of a log, and what is taken from each.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Columns {
    names: Vec<String>,
    meanings: Vec<Meaning>,
}

impl Columns {
    /// What columns of these names most likely say in these rows.
    pub(super) fn guess(names: &[String], rows: &[Row]) -> Columns {
        let names: Vec<String> = names.iter().map(|name| name.trim().to_string()).collect();
        let mut columns = Columns { meanings: meanings(&names), names };
        columns.fill(&rows[..rows.len().min(SAMPLE)]);
        if let Some(host) = columns.telling_host(rows) {
            columns.choose(Meaning::Host, Some(host));
        }
        if columns.is_called(Meaning::Message, &MESSAGE) && columns.is_prose(rows) {
            columns.choose(Meaning::Message, None);
        }
        // Of all that could give arrows, the most exact is taken.
        if columns.has_any(&[Meaning::Clock, Meaning::Message])
            || !columns.is_called(Meaning::Host, &SENDERS)
        {
            columns.choose(Meaning::Receiver, None);
        }
        if columns.has_any(&[Meaning::Clock, Meaning::Message, Meaning::Receiver]) {
            columns.choose(Meaning::Request, None);
        }
        columns
    }

    /// Every column: its name, and what is taken from it.
    pub fn all(&self) -> impl Iterator<Item = (&str, Meaning)> {
        self.names.iter().map(String::as_str).zip(self.meanings.iter().copied())
    }

    /// The place of the first column that says this.
    pub fn place(&self, meaning: Meaning) -> Option<usize> {
        self.meanings.iter().position(|it| *it == meaning)
    }

    /// Takes this from the column at `place` alone, or from none.
    pub fn choose(&mut self, meaning: Meaning, place: Option<usize>) {
        for (at, it) in self.meanings.iter_mut().enumerate() {
            if Some(at) == place {
                *it = meaning;
            } else if *it == meaning {
                *it = Meaning::Other;
            }
        }
    }

    fn has_any(&self, meanings: &[Meaning]) -> bool {
        meanings.iter().any(|meaning| self.meanings.contains(meaning))
    }

    fn is_called(&self, meaning: Meaning, names: &[&str]) -> bool {
        self.place(meaning).is_some_and(|at| names.contains(&plain(&self.names[at]).as_str()))
    }

    /// Finds what no name has told: the time is what reads as one, the event what has most letters,
    /// and the host the first column whose few values come again and again.
    fn fill(&mut self, rows: &[Row]) {
        if self.place(Meaning::Host).and(self.place(Meaning::Event)).is_some() {
            return;
        }
        let cells = |at: usize| rows.iter().map(|row| row.cell(at)).collect::<Vec<&str>>();
        let is_time = |at: &usize| {
            let cells = cells(*at);
            cells.iter().all(|it| it.contains(':')) && times(&cells).all.iter().all(Option::is_some)
        };
        let length = |at: &usize| cells(*at).concat().chars().filter(|c| c.is_alphabetic()).count();
        let is_few = |at: &usize| {
            let values: SortedSet<&str> = cells(*at).into_iter().collect();
            !values.contains("") && (2..rows.len()).contains(&values.len())
        };
        for meaning in [Meaning::Time, Meaning::Event, Meaning::Host] {
            let is_free = |at: &usize| self.meanings[*at] == Meaning::Other;
            let mut free = (0..self.names.len()).filter(is_free);
            let found = match meaning {
                _ if self.meanings.contains(&meaning) => continue,
                Meaning::Time => free.find(is_time),
                Meaning::Event => free.max_by_key(length),
                _ => free.clone().find(is_few).or_else(|| free.next()),
            };
            self.choose(meaning, found);
        }
    }

    /// Where all services run on one machine, the column that tells them apart.
    fn telling_host(&self, rows: &[Row]) -> Option<usize> {
        let differs = |at: usize| rows.windows(2).any(|two| two[0].cell(at) != two[1].cell(at));
        self.place(Meaning::Host).filter(|at| !differs(*at))?;
        let hosts = self.names.iter().enumerate().filter_map(|(at, name)| match ranked(name)? {
            (Meaning::Host, rank) => Some((rank, at)),
            _ => None,
        });
        let is_full = |at: usize| rows.iter().all(|row| !row.cell(at).is_empty());
        hosts.filter(|(_, at)| is_full(*at) && differs(*at)).min().map(|(_, at)| at)
    }

    /// Whether messages are sentences, as “connection refused” is, and not names: two hosts that
    /// log the same one have not talked to each other.
    fn is_prose(&self, rows: &[Row]) -> bool {
        let Some(at) = self.place(Meaning::Message) else { return false };
        let said = || rows.iter().filter(|row| !row.cell(at).is_empty());
        let is_sent = |row: &&Row| {
            (0..row.cells.len()).any(|other| other != at && says_direction(row.cell(other)))
        };
        said().any(|row| row.cell(at).contains(' '))
            && 2 * said().filter(is_sent).count() < said().count()
    }
}

/// What a column of this name says, and how usual the name is for that: the lower, the more.
fn ranked(name: &str) -> Option<(Meaning, (usize, usize))> {
    let find = |name: &str, first: usize| {
        let name = plain(name);
        (first..).zip(NAMES).find_map(|(row, (names, meaning))| {
            Some((*meaning, (row, names.iter().position(|other| *other == name)?)))
        })
    };
    // Of a path such as `kubernetes.container.name` the end counts, after all plain names.
    let end = || name.trim_end_matches(".name").rsplit('.').next();
    find(name, 0).or_else(|| find(end()?, NAMES.len()))
}

/// What columns of these names say. Of several that say the same, the one with the most usual name
/// is taken, and the others are shown as they are.
pub(super) fn meanings<S: AsRef<str>>(names: &[S]) -> Vec<Meaning> {
    let plain: Vec<String> = names.iter().map(|name| plain(name.as_ref())).collect();
    let ranks: Vec<_> = names.iter().map(|name| ranked(name.as_ref())).collect();
    let chosen = |at: usize| {
        let Some((meaning, rank)) = ranks[at] else { return Meaning::Other };
        let is_better = |other: usize| {
            ranks[other].is_some_and(|(same, it)| same == meaning && (it, other) < (rank, at))
        };
        // A day and a time of day are one moment.
        let is_half = matches!(plain[at].as_str(), "date" | "time");
        match (0..ranks.len()).any(is_better) && !is_half {
            true => Meaning::Other,
            false => meaning,
        }
    };
    let mut all: Vec<Meaning> = (0..ranks.len()).map(chosen).collect();
    let message = MESSAGE.iter().find_map(|name| plain.iter().position(|it| it == name));
    let free = [Meaning::Event, Meaning::Message].into_iter().find(|it| !all.contains(it));
    if let (Some(at), Some(free)) = (message, free) {
        all[at] = free;
    }
    all
}

/// `@Time (ms)` as `timems`.
pub(super) fn plain(name: &str) -> String {
    name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}
