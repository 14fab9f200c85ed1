//! Tests a row about later requests by adding those requests to the run.

use super::Subject;
use lesson::AnyLesson;
use lesson::link::Link;
use lesson::run::Trace;
use lesson::telling::{Outcome, Row};
use session::Session;
use sim::{Span, Time};

/// The words that make a row about the end of a run a forecast.
const FUTURE_WORDS: [&str; 8] =
    ["can", "cannot", "could", "would", "will", "further", "later", "next"];

/// The test of the rows whose keys begin with `key`.
pub struct Forecast {
    pub key: &'static str,
    /// Makes the requests that the row is about. If they do not bear it out, says what they got.
    pub check: fn(&Sequel) -> Result<(), String>,
}

/// A finished run with a forecast, which a test may continue.
pub struct Sequel<'s> {
    pub outcome: &'s Outcome,
    pub row: &'s Row,
    pub trace: &'s Trace,
    pub link: &'s Link,
    lesson: &'static dyn AnyLesson,
}

impl Sequel<'_> {
    /// Returns the time of the first added request, just after the run's last event.
    pub fn start(&self) -> Time {
        self.trace.record(self.trace.last()).time.after(Span(1))
    }

    /// Returns the run with these requests, such as `read.A`, added at intervals of `gap`.
    #[track_caller]
    pub fn with(&self, requests: &[&str], gap: Span) -> Trace {
        let mut link = self.link.clone();
        let mut time = self.start();
        for request in requests {
            link.interventions.push(format!("{}.{request}", time.exact()));
            time = time.after(gap);
        }
        let trace = self.lesson.run(&link);
        assert_eq!(trace.complaints, self.trace.complaints, "{link}");
        trace
    }
}

impl Subject {
    /// Tests `outcome` if it is a forecast, and then returns the key of its test.
    pub(super) fn test_forecast(
        &self,
        session: &Session,
        outcome: &Outcome,
    ) -> Result<Option<&'static str>, String> {
        let Some(row) = &outcome.row else { return Ok(None) };
        let Some(forecast) = self.forecasts.iter().find(|it| row.key.starts_with(it.key)) else {
            let text = format!("{} {} {}", row.subject, row.cell_text, outcome.whole_result())
                .to_lowercase();
            let mut words = text.split(|letter: char| !letter.is_alphabetic());
            if row.is_final_state && words.any(|word| FUTURE_WORDS.contains(&word)) {
                return Err(format!("the forecast {} has no test", row.key));
            }
            return Ok(None);
        };
        let sequel = Sequel {
            outcome,
            row,
            trace: &session.trace,
            link: &session.link,
            lesson: self.lesson(),
        };
        (forecast.check)(&sequel).map_err(|got| format!("the forecast fails: {got}"))?;
        Ok(Some(forecast.key))
    }
}
