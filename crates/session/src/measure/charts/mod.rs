//! Describes each chart of Measure once, for the screen, its saved file and its link.

pub mod comparison;
pub mod figures;
pub mod survey;
pub mod values;

use crate::Session;
use crate::text::{time, with_period};
use lesson::link::Link;
use lesson::pluralize;
use lesson::run::trace::InterventionSource;
use measure::wording::broken_rules;
use view::handout::{Block, Handout};
use view::narration::is_intervention;

/// Maximum number of requests and faults that a note lists.
const INTERVENTIONS_MAX: usize = 8;

/// The words around a chart's figures.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Description {
    pub title: String,
    /// The conditions that a reader would not expect, such as a broken rule.
    pub warnings: Vec<String>,
    /// The paragraph that says what the chart shows.
    pub lead: String,
    /// The remarks on its figures.
    pub notes: Vec<String>,
    /// The conditions of its runs, which the screen folds away.
    pub method: Vec<String>,
}

impl Description {
    /// Returns the file that has these words around `blocks`, or around `records` in a CSV.
    fn handout(&self, blocks: Vec<Block>, records: Vec<Vec<String>>) -> Handout {
        let above = self.warnings.iter().cloned().map(Block::Warning);
        let blocks = above.chain([Block::Paragraph(self.lead.clone())]).chain(blocks).collect();
        let notes = [&self.notes[..], &self.method].concat();
        Handout { title: self.title.clone(), blocks, notes, records, ..Handout::default() }
    }
}

/// Returns the warning about the rules that repeats of the learner's run break on purpose. `varied`
/// is the setting that differs between them, whose values name themselves.
pub fn own_broken_rules(session: &Session, varied: Option<&str>) -> Option<String> {
    let (params, mut link) = (&session.declared.params, session.link.run_inputs());
    link.params.retain(|(name, _)| Some(name.as_str()) != varied);
    broken_rules(params, &params.resolve(&link.params).0)
}

/// Lists the requests and faults of the session's run that `links` have, or returns `""` if they
/// have none. It lists nothing if they differ, or have others.
fn interventions_note(session: &Session, links: &[Link]) -> String {
    let (own, trace) = (&session.link, &session.trace);
    let Some(Link { interventions: kept, .. }) = links.first() else { return String::new() };
    let is_repeat = |it: &Link| it.interventions == *kept && it.skipped_lines == own.skipped_lines;
    if !links.iter().all(is_repeat) || !kept.iter().all(|it| own.interventions.contains(it)) {
        return "The runs have the events that the lab plays for their value.".to_string();
    }
    let is_kept = |index: u32| match trace.interventions[index as usize].source {
        InterventionSource::Link(at) => {
            own.interventions.get(at as usize).is_none_or(|text| kept.contains(text))
        }
        InterventionSource::Script(_) | InterventionSource::Given(_) => true,
    };
    let all = trace.records.iter().filter(|it| is_intervention(it));
    let all = Vec::from_iter(all.filter(|it| it.intervention.is_none_or(is_kept)));
    let mut note = String::new();
    for record in all.iter().take(INTERVENTIONS_MAX) {
        note += &format!(" At {}: {}", time(record.time), with_period(&record.text));
    }
    if all.len() > INTERVENTIONS_MAX {
        let rest = (all.len() - INTERVENTIONS_MAX) as u32;
        note += &format!(" The link has {}.", pluralize(rest, "more intervention"));
    }
    if all.is_empty() { note } else { format!("The run that is repeated.{note}") }
}
