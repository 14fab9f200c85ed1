//! The column names that are recognized in a log, such as `pod`, `timestamp` and `trace_id`, ranked
//! by how reliable they are. The name of a time column may include a unit, as in `time_ms`.

use super::Meaning;
use crate::words::{is_in, prefix, words};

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
pub(crate) const AMBIGUOUS_NAMES: [&str; 2] = ["message", "msg"];
/// Fallback names for the column with the event's text, used only if no column has a better name.
const FALLBACK_EVENT_NAMES: &str = "renderedmessage mt messagetemplate body content line payload \
    type eventtype request operation op method command";
/// Last words of unknown names that suggest a host, as in `logging_pod`.
const HOST_WORDS: &str = "host hostname node nodename pod podname server instance replica machine \
    container worker member broker agent device site rank me who";
/// Words that turn such a name into that of another machine, or of a quantity.
const PEER_WORDS: &str = "remote peer client target upstream downstream backend leader primary \
    master dest destination dst to from src source next prev previous other new old http request \
    req headers url user attr forwarded virtual max min per is has";
/// The fields that Elasticsearch, OpenSearch and Kibana add to each exported record.
const ENVELOPE_NAMES: [&str; 9] = [
    "_index",
    "_type",
    "_id",
    "_score",
    "_version",
    "_seq_no",
    "_primary_term",
    "_routing",
    "_ignored",
];
pub(crate) const SENDERS: [&str; 5] = ["from", "sender", "src", "source", "producer"];
pub(crate) const RECEIVERS: [&str; 6] =
    ["to", "receiver", "recipient", "dst", "dest", "destination"];

/// Returns the meaning that a column name suggests, and the name's rank. A lower rank is more
/// reliable. The rank is the name's row in `NAMES` and its position in that row. For a path such as
/// `kubernetes.pod`, a penalty is added to the row number.
pub(crate) fn rank(name: &str) -> Option<(Meaning, (usize, usize))> {
    let find = |name: &str, penalty: usize| {
        (penalty..).zip(NAMES).find_map(|(row, (names, meaning))| {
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

/// Whether a path describes a request, a user or an error instead of the logged event. For example,
/// `req.headers.host` is not the host that wrote the log. IDs such as `req.trace_id` are never
/// foreign.
fn is_foreign(path: &str) -> bool {
    let is_id = leaf(path).ends_with("id");
    let mut parents = path.rsplit('.').skip(1);
    !is_id && parents.any(|it| is_in(it, "headers req request http url user error err"))
}

/// Returns the unit in the name of a time column, such as `time_ms` or `Timestamp (ns)`.
pub(crate) fn unit_of(name: &str) -> Option<&'static str> {
    let name = leaf(name);
    let unit = ["timestamp", "time", "ts", "t"].iter().find_map(|it| name.strip_prefix(it));
    let unit = unit.filter(|it| !it.is_empty())?;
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
pub(crate) fn meanings<S: AsRef<str>>(names: &[S]) -> Vec<Meaning> {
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
        let found = (0..names.len()).filter(|at| leaves[*at] == wanted && !is_envelope(names, *at));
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

/// Whether column `at` describes the export instead of the event. Outside an export, a name such as
/// `_type` is the logger's own.
pub(super) fn is_envelope<S: AsRef<str>>(names: &[S], at: usize) -> bool {
    let marks_export =
        |name: &S| name.as_ref() == "_index" || name.as_ref().starts_with("_source.");
    ENVELOPE_NAMES.contains(&names[at].as_ref()) && names.iter().any(marks_export)
}

/// Whether `name` only hints at the event's text, as `type` does.
pub(super) fn is_fallback_event(name: &str) -> bool {
    rank(name).is_none() && is_in(&leaf(name), FALLBACK_EVENT_NAMES)
}

/// The degree to which a column's name suggests the event's text, from the lowest.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TextHint {
    None,
    /// A kind of event, as in `type`.
    Kind,
    /// A text that belongs to the event, as in `statement`.
    Detail,
    /// A name such as `record.message` or `log_text`.
    Clear,
}

pub(super) fn text_hint(name: &str) -> TextHint {
    let last = words(name).last().unwrap_or_default();
    if is_in(last, "message msg text") || matches!(rank(name), Some((Meaning::Event, _))) {
        TextHint::Clear
    } else if is_in(last, "body content line payload statement query sql detail details summary") {
        TextHint::Detail
    } else if is_fallback_event(name) {
        TextHint::Kind
    } else {
        TextHint::None
    }
}

/// Whether `name` clearly stands for an event's text, as `description` and `log_text` do.
pub(crate) fn names_text(name: &str) -> bool {
    text_hint(name) == TextHint::Clear
}

/// Whether `name` is not a known name, but hints at the host that wrote the record.
pub(super) fn hints_at_host(name: &str) -> bool {
    is_in(last_word(name), HOST_WORDS) && !names_peer(name) && rank(name).is_none()
}

pub(super) fn names_peer(name: &str) -> bool {
    words(name).any(|word| is_in(word, PEER_WORDS))
}

/// Returns the word that says what a column is about: `pod` for `logging_pod_name`.
pub(super) fn last_word(name: &str) -> &str {
    let is_suffix = |word: &str| is_in(word, "name id num number no nr index idx");
    words(name).filter(|word| !is_suffix(word)).last().unwrap_or(name)
}

/// Whether the field `path` is nested in an object called `parent`.
pub(super) fn is_inside(path: &str, parent: &str) -> bool {
    path.rsplit('.').skip(1).any(|it| it.eq_ignore_ascii_case(parent))
}

/// Whether these names identify both the host and the event.
pub(crate) fn are_known<S: AsRef<str>>(names: &[S]) -> bool {
    let all = meanings(names);
    all.contains(&Meaning::Host) && all.contains(&Meaning::Event)
}

/// Removes case and punctuation: `@Time (ms)` becomes `timems`.
fn normalize(name: &str) -> String {
    prefix(name).chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// Returns the normalized last segment of a path: `body.msg_id` becomes `msgid`.
pub(crate) fn leaf(name: &str) -> String {
    normalize(name.rsplit('.').next().unwrap_or(name))
}
