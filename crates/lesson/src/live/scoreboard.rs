//! The scoreboard's part of the journal: its figures, and the waits of the latest requests. Counts
//! cover the whole run. Rates, typical values and the bars cover the latest requests.

use super::journal::Journal;
use super::wording::duration;
use crate::lesson::inspect::Tone;
use sim::sorted::sort_by_key;
use sim::time::{Span, Time};

/// The declaration of a figure on the scoreboard.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct ScoreSpec {
    /// A stable id.
    pub id: &'static str,
    /// The label.
    pub label: &'static str,
}

/// The value of a figure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Figure {
    /// The value is not known yet.
    None,
    /// A count.
    Count(u64),
    /// A duration.
    Span(Span),
    /// A duration that grows: its value at the given time, and that time.
    GrowingSpan(Span, Time),
    /// A rate: a part and the whole.
    Ratio(usize, usize),
    /// Any other text, such as "2 to 5".
    Text(String),
}

/// A figure with its tone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Score {
    /// The value.
    pub value: Figure,
    /// The tone.
    pub tone: Tone,
}

impl Score {
    /// Returns the figure as text at `now`, and a remark in small print.
    pub fn text_and_remark(&self, now: Time) -> (String, String) {
        let text = match &self.value {
            Figure::None | Figure::Ratio(_, 0) => "not yet".to_string(),
            Figure::Count(count) => count.to_string(),
            Figure::Span(span) => duration(*span),
            Figure::GrowingSpan(span, since) => duration(Span(span.0 + now.since(*since).0)),
            Figure::Ratio(part, whole) => {
                let percent = (200 * part + whole) / (2 * whole);
                return (format!("{percent}%"), format!("{part} of {whole}"));
            }
            Figure::Text(text) => text.clone(),
        };
        (text, String::new())
    }
}

/// A finished request.
#[derive(Copy, Clone, Debug, PartialEq, Eq)]
pub struct ScoredRequest {
    /// The time that its client waited.
    pub wait: Span,
    /// Whether it went wrong, for example by returning outdated data.
    pub is_bad: bool,
}

impl Journal {
    /// Number of requests that rates, typical values and the bars cover.
    pub const RECENT_REQUESTS: usize = 20;

    /// Sets a figure. The scoreboard shows those that `Setup::scores` lists.
    pub fn set_score(&mut self, name: ScoreSpec, value: Figure, tone: Tone) {
        let index = self.scores.iter().position(|(id, _)| *id == name.id).unwrap_or_else(|| {
            self.scores.push((name.id, Vec::new()));
            self.scores.len() - 1
        });
        let (score, changes) = (Score { value, tone }, &mut self.scores[index].1);
        if changes.last().is_none_or(|(_, last)| *last != score) {
            changes.push((self.event, score));
        }
    }

    /// Sets a figure to a count, which has `tone` unless it is zero.
    pub fn set_count(&mut self, name: ScoreSpec, count: u64, tone: Tone) {
        self.set_score(name, Figure::Count(count), if count == 0 { Tone::Plain } else { tone });
    }

    /// Records a finished request, which becomes a bar.
    pub fn record_request(&mut self, request: ScoredRequest) {
        self.requests.push((self.event, request));
    }

    /// Returns the median wait of the latest requests.
    pub fn median_wait(&self) -> Figure {
        let mut waits: Vec<Span> = self.requests_at(self.event).map(|it| it.wait).collect();
        sort_by_key(&mut waits, |wait| *wait);
        waits.get(waits.len() / 2).map_or(Figure::None, |wait| Figure::Span(*wait))
    }

    /// Returns the number of the latest requests that went wrong, and the number of all of them.
    pub fn recent_bad_and_total(&self) -> (usize, usize) {
        let recent = || self.requests_at(self.event);
        (recent().filter(|request| request.is_bad).count(), recent().count())
    }

    /// Returns the latest requests after `event`, oldest first.
    pub fn requests_at(&self, event: u32) -> impl Iterator<Item = ScoredRequest> {
        let end = self.requests.partition_point(|(at, _)| *at <= event);
        self.requests[end.saturating_sub(Journal::RECENT_REQUESTS)..end].iter().map(|(_, it)| *it)
    }

    /// Returns a figure after `event`.
    pub fn score_at(&self, name: ScoreSpec, event: u32) -> Score {
        let changes = self.scores.iter().find(|(id, _)| *id == name.id).map(|(_, all)| &all[..]);
        let changes = changes.unwrap_or_default();
        let past = &changes[..changes.partition_point(|(at, _)| *at <= event)];
        let none = || Score { value: Figure::None, tone: Tone::Plain };
        past.last().map_or_else(none, |(_, score)| score.clone())
    }
}
