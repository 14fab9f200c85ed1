//! Decides what the page reports about the code, from the latest test and the run on the stage.

use super::playback::is_case;
use super::testing::Testing;
use challenges::FirstViolation;
use challenges::check::{Cost, Verdict};
use challenges::guarantees::NO_ERROR;
use challenges::history::Exhibit;
use session::Session;

/// Kinds of request and fault, each with its count.
pub type Tried = Vec<(&'static str, u32)>;

#[derive(Clone, PartialEq)]
pub enum Outcome {
    None,
    /// A test is running and has found no failure.
    Testing(Tried),
    /// The test could not be loaded.
    Lost,
    Passed {
        runs: u32,
        tried: Tried,
        costs: Vec<Cost>,
    },
    Failed(Finding),
    /// A case that failed before does not fail with this code.
    CasePasses,
}

/// A failure as the page shows it.
#[derive(Clone, PartialEq)]
pub struct Finding {
    pub heading: String,
    pub title: String,
    /// The title of the broken guarantee. An error, a budget or a limit has none.
    pub guarantee: Option<&'static str>,
    pub exhibits: Vec<Exhibit>,
    pub text: String,
    /// The line of an error in the code.
    pub line: Option<u32>,
    /// The numbers of requests and faults, if the test has shortened this run.
    pub size: Option<(u32, u32)>,
}

/// The two versions of the code.
#[derive(Copy, Clone)]
pub struct Sources<'s> {
    /// The code of the run on the stage.
    pub running: &'s str,
    /// The code in the editor.
    pub shown: &'s str,
}

/// Returns the run's failure, unless it lies in a future that the learner has not seen.
pub fn revealed<'f>(
    session: &Session,
    failure: Option<&'f FirstViolation>,
) -> Option<&'f FirstViolation> {
    let is_reached = |time| session.live().is_some_and(|clock| clock.latest_reached >= time);
    failure.filter(|failure| is_case(&session.link) || is_reached(failure.decisive_time))
}

impl Outcome {
    /// `failure` is the run's revealed failure.
    pub fn of(
        session: &Session,
        failure: Option<&FirstViolation>,
        testing: Option<&Testing>,
        sources: Sources<'_>,
    ) -> Outcome {
        let finding = finding(session, failure, testing, sources);
        let current = testing.filter(|testing| *testing.source == *sources.shown);
        match (current, finding) {
            (Some(it), _) if it.is_lost => Outcome::Lost,
            (Some(it), _) if it.is_running() && it.test.failure().is_none() => {
                Outcome::Testing(it.test.counts_by_kind())
            }
            (_, Some(finding)) => Outcome::Failed(finding),
            (Some(it), None) if it.is_running() => Outcome::Testing(it.test.counts_by_kind()),
            _ => {
                match current.and_then(|it| Some((it.test.verdict()?, it.test.counts_by_kind()))) {
                    Some((Verdict::Passed { runs, costs }, tried)) => {
                        Outcome::Passed { runs, tried, costs }
                    }
                    _ if is_case(&session.link) && !session.link.interventions.is_empty() => {
                        Outcome::CasePasses
                    }
                    _ => Outcome::None,
                }
            }
        }
    }
}

fn finding(
    session: &Session,
    failure: Option<&FirstViolation>,
    testing: Option<&Testing>,
    sources: Sources<'_>,
) -> Option<Finding> {
    let tested = testing.filter(|testing| *testing.source == *sources.running);
    let failed = tested.and_then(|testing| testing.test.failure());
    let failed = failed.filter(|failed| failed.link.interventions == session.link.interventions);
    let violation = failure.map(|failure| &failure.violation);
    let (id, title, exhibits, text) = match (failed, violation) {
        (Some(it), _) => (&*it.guarantee, &it.title, &it.exhibits, &it.text),
        (None, Some(it)) => (it.guarantee, &it.title, &it.exhibits, &it.text),
        (None, None) => return None,
    };
    let heading = match failed {
        _ if sources.running != sources.shown => "Failed before your edit".to_string(),
        _ if violation.is_some_and(|it| it.guarantee == NO_ERROR) => {
            "Error in the code".to_string()
        }
        Some(failed) => failed.heading(),
        None if is_case(&session.link) => "This case fails".to_string(),
        None => "A guarantee broke in this run".to_string(),
    };
    let broken = session.trace.verdicts.iter().find(|it| it.name == id && id != NO_ERROR);
    Some(Finding {
        heading,
        title: title.clone(),
        guarantee: broken.map(|it| it.title),
        exhibits: exhibits.clone(),
        text: text.clone(),
        line: violation.and_then(|it| it.line),
        size: failed.filter(|_| failure.is_some()).map(|it| (it.requests, it.faults)),
    })
}
