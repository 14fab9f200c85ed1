//! A cause template, which is one line of a `causes.txt`: clauses that must all hold in a run, an
//! optional title, and the sentence to tell then.
//!
//! ```text
//! crashes, no fact=leads before=1 | {1.node} crashed at {1.time}, before any node led.
//! ```

use super::Search;
use super::clause::{Clause, index_of};
use lesson::kit::words::english_list;
use lesson::run::Trace;
use lesson::select::{Evidence, Match};
use lesson::template::{expand, placeholders};
use lesson::{Algorithm, SortedSet};
use sim::time::{NodeId, Span};

/// The start of a line that is told only if none of the lines that it follows is.
const ALTERNATIVE: &str = "or ";
/// The mark of the clause at whose event the sentence is told. The default is the first clause.
const MOMENT: char = '@';
const FIELDS: [&str; 10] =
    ["node", "from", "to", "time", "since", "text", "detail", "badge", "count", "nodes"];

/// A parsed line of a `causes.txt`.
pub struct CauseTemplate {
    /// Whether the line is an alternative to those above it.
    pub(crate) is_alternative: bool,
    pub clauses: Vec<Clause>,
    /// The index of the clause that gives the event.
    moment: usize,
    title: Option<&'static str>,
    sentence: &'static str,
}

/// A template's words for one run.
pub struct Told {
    pub event: u32,
    pub title: Option<&'static str>,
    pub text: String,
}

impl CauseTemplate {
    /// Parses `line`. The error is its first invalid word.
    pub fn parse(line: &'static str, algorithm: &Algorithm) -> Result<CauseTemplate, &'static str> {
        let rest = line.strip_prefix(ALTERNATIVE);
        let (condition, words) = rest.unwrap_or(line).split_once(" | ").ok_or(line)?;
        let (title, sentence) =
            words.split_once(" | ").map_or((None, words), |it| (Some(it.0), it.1));
        let (mut clauses, mut moment) = (Vec::new(), 0);
        for text in condition.split(", ") {
            if text.starts_with(MOMENT) {
                moment = clauses.len();
            }
            clauses.push(Clause::parse(text.trim_start_matches(MOMENT), &clauses, algorithm)?);
        }
        if let Some(invalid) = placeholders(sentence).find(|it| field_of(it, &clauses).is_none()) {
            return Err(invalid);
        }
        Ok(CauseTemplate { is_alternative: rest.is_some(), clauses, moment, title, sentence })
    }

    /// Returns the words, if the template fits the run.
    pub fn tell(&self, evidence: &Evidence<'_>) -> Option<Told> {
        let search = Search::run(&self.clauses, evidence)?;
        let text = expand(self.sentence, &|placeholder| {
            let (clause, field) = field_of(placeholder, &self.clauses)?;
            value(evidence.trace, &search, clause, field)
        })?;
        let event = search.match_of(self.moment).map_or(0, |it| it.event);
        Some(Told { event, title: self.title, text })
    }
}

/// Splits a placeholder such as `1.node` into the index of its clause and its field.
fn field_of<'p>(placeholder: &'p str, clauses: &[Clause]) -> Option<(usize, &'p str)> {
    let (number, field) = placeholder.split_once('.')?;
    FIELDS.contains(&field).then_some((index_of(number, clauses)?, field))
}

fn value(trace: &Trace, search: &Search<'_>, clause: usize, field: &str) -> Option<String> {
    let found = search.match_of(clause)?;
    let time = |it: &Match<'_>| trace.record(it.event).time;
    Some(match field {
        "node" => name(trace, found.node?),
        "from" => name(trace, found.from?),
        "to" => name(trace, found.to?),
        "time" => with_unit(Span(time(found).0)),
        "since" => with_unit(time(found).since(time(search.match_of(0)?))),
        "text" => {
            let title = |id: u32| trace.message_title(&trace.messages[id as usize]);
            found.message.map_or(found.text, title).to_string()
        }
        "detail" => found.label(trace).split(['(', ')']).nth(1)?.to_string(),
        "badge" => trace.state_queries().card(found.event, found.node?).badge,
        "count" => search.matches(clause).count().to_string(),
        _ => {
            let nodes: SortedSet<_> =
                search.matches(clause).filter_map(|(_, it)| it.node).collect();
            english_list(&nodes.iter().map(|node| name(trace, *node)).collect::<Vec<_>>())
        }
    })
}

/// Returns a name for the middle of a sentence: "Node A", but "the coordinator".
fn name(trace: &Trace, node: NodeId) -> String {
    let info = &trace.cast[node.index()];
    let role = info.name.to_ascii_lowercase();
    let is_role = role.ends_with(info.kind) && !role.contains('\'');
    if is_role { format!("the {role}") } else { info.name.clone() }
}

fn with_unit(span: Span) -> String {
    if span.0 == 0 { "0\u{a0}ms".to_string() } else { span.to_string() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_misspelled_word_fails_to_parse() {
        let error = |line| CauseTemplate::parse(line, &Algorithm::default()).err();
        assert_eq!(
            error("or last fact=leads at=A, @gets=ACK at=1 !after=1 | Title | {2.to}."),
            None
        );
        for (line, word) in [
            ("difers | A.", "difers"),
            ("crashes befor=1 | A.", "befor=1"),
            ("crashes before=1 | A.", "before=1"),
            ("no crashes, gets after=1 | A.", "after=1"),
            ("crashes, after=1 | A.", "after=1"),
            ("crashes | {1.nod}.", "1.nod"),
            ("crashes | {2.node}.", "2.node"),
        ] {
            assert_eq!(error(line), Some(word), "{line}");
        }
    }
}
